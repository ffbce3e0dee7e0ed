<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ta" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>எழுதுவதற்கு %1-க்கு “home” இல்லை; ஒன்றைக் கொடுக்கவும் அல்லது பொதிகளை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>திட்டத்தில் கணுக்கள் இல்லை</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>திட்டத்தில் “%1” என்ற கணு இல்லை</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: இடையில் நின்ற செயல்படுத்தல் செயல்தவிர்க்கப்பட்டது</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>எதுவும் எழுதப்படவில்லை; சேவையகத்தை நிறுத்தவும் அல்லது --yes கொடுக்கவும்</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>காப்புப்பிரதி: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>இந்தக் கணினியின் எல்லாக் கணுக்களும் புதுப்பித்த நிலையில் உள்ளன</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>பிழைகள்: %1, எச்சரிக்கைகள்: %2, குறிப்புகள்: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: “%1” ஆதரிக்கப்படவில்லை; ஆதரிக்கப்படுபவற்றை `das-setup products` பட்டியலிடும்</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: தயாரிப்புத் தொகுப்பு குறிப்பிடப்படவில்லை; அதன் zip-ஐ அல்லது விரித்த கோப்புறையைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: %2-இல் எதுவும் எழுதப்படவில்லை</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: %1 என்ற சோதனை இல்லை; %2-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter 0 to 3600 seconds</source>
        <translation>--timeout: %1 என்பது 0 முதல் 3600 வரையிலான வினாடிகளின் எண்ணிக்கை அல்ல</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n கோப்பு</numerusform>
            <numerusform>%1  %2  %n கோப்புகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>எழுதப்பட்ட பிறகு திருத்தப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>எதுவும் மாற்றப்படவில்லை; --force பழைய கோப்புகளைத் திரும்ப வைத்து, திருத்தப்பட்டவற்றைக் காப்புப்பிரதியில் வைத்திருக்கும்</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>மீட்டமைக்க எதுவும் இல்லை</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: “%1” ஆதரிக்கப்படவில்லை; ஆதரிக்கப்படுபவற்றை `das-setup products` பட்டியலிடும்</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: “%1” அறியப்படாதது; fully-distributed, minimum-ha அல்லது custom-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1-க்கு %2 கிடையாது; %3-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: மாதிரித் தொகுப்பு ஒரு %1; --product-ஐ விட்டுவிடவும்</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>மற்றவர்களால் இந்தக் கோப்பைப் படிக்க அல்லது மாற்ற முடியும்; இதற்கு chmod 600-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>ஒரு object {...} ஆக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: மேற்கோள் குறிகளுக்குள் உள்ள உரையாக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: இரண்டு முறை உள்ளது</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>டெஸ்க்டாப்பின் சாவிக்கொத்துக்காகக் காத்திருக்கிறது; அதைத் திறக்க வேண்டியிருக்கலாம்.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 தேவை: --secrets FILE மூலம், %2-இல், அல்லது முனையத்தில் கேட்கும்போது கொடுக்கவும்</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: “%1” என்பது திட்டத்தில் உள்ள கணுவைக் கொண்ட NODE=FILE அல்ல</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: “%1” எந்தக் கோப்பையும் குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>WSO2 DAS அல்லது EI Analytics கிளஸ்டரை அமைக்கிறது.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>திறக்க வேண்டிய திட்டம்.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>ஒவ்வொரு பக்கத்தின் படத்தையும் எழுதிவிட்டு வெளியேறு.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: அப்படி ஒரு கோப்புறை இல்லை; முதலில் அங்கே தொகுப்பை விரிக்கவும்</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>மாற்றங்கள் கணக்கிடப்பட்ட பிறகு மாற்றப்பட்டுள்ளது; அவற்றை மீண்டும் பார்க்கவும்</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1, %2 இரண்டும் இங்கே எழுதும்; ஒவ்வொன்றுக்கும் தனி நிறுவல் கோப்புறை கொடுக்கவும்</translation>
    </message>
    <message>
        <source>an earlier deployment was interrupted; run das-setup restore first</source>
        <translation>முந்தைய செயல்படுத்தல் இங்கே இடையில் நின்றது; முதலில் das-setup restore-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>நிறுத்தப்பட்டது; எதுவும் எழுதப்படவில்லை</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>das-setup-இன் பட்டியல் அல்ல</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>வரி முறிவு உள்ள கோப்புப் பெயரை எழுத முடியாது; பெயரை மாற்றவும்</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>அகற்ற முடியவில்லை</translation>
    </message>
    <message>
        <source>was edited after an interrupted deployment; run das-setup restore here to see the differences</source>
        <translation>இங்கே ஒரு செயல்படுத்தல் இடையில் நின்ற பிறகு திருத்தப்பட்டுள்ளது; நிறுவல் கோப்புறையின் மீது das-setup restore-ஐ இயக்கி வேறுபாட்டைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>was edited after apply.sh deployed it; the deployed version is not available</source>
        <translation>apply.sh எழுதிய பிறகு திருத்தப்பட்டுள்ளது; apply.sh தான் எழுதுவதன் நகலை வைத்திருப்பதில்லை</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 என்பது FILE//XPATH,false வடிவில் இல்லை; வரியைத் திருத்தவும் அல்லது அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 குறிப்பிடும் %2 தொகுப்பில் இல்லை; ciphertool.sh பாதியில் நின்றுவிடும். வரியைத் திருத்தவும் அல்லது அகற்றவும்</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>%1-இன் பாதையைச் சரிபார்க்க முடியாது; உறுப்பு வரை படிப்படியாக இறங்கும் பாதையை எழுதவும்</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1-இன் பாதை %2-இல் எதையும் கண்டறியவில்லை; ciphertool.sh பாதியில் நின்றுவிடும். வரியைத் திருத்தவும் அல்லது அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>cipher-text.properties-இல் %1-க்கு வரி இல்லை: alias-ஏ கடவுச்சொல்லாகிவிடும். வரியைச் சேர்க்கவும் அல்லது alias-ஐ அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>cipher-tool.properties-இல் %1-க்கு வரி இல்லை; ciphertool.sh அங்கே நின்றுவிடும். வரியைச் சேர்க்கவும் அல்லது கடவுச்சொல்லை அகற்றவும்</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>%1-க்கும் மேற்பட்ட alias-கள் உள்ளன; அவற்றைச் சரிபார்க்க முடியாது</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 தொகுப்பில் இல்லை; அதன் வேலையைத் தொடக்கக் கட்டளை செய்கிறது</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 தொகுப்பில் இல்லை; கணுவில் அதில் இவற்றை அமைக்கவும்: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1-இல் ஏற்கெனவே குறியாக்கிய %2 கடவுச்சொற்கள் உள்ளன; அவை மாற்றப்படவில்லை. மாறிய கடவுச்சொல்லை ciphertool.sh -Dchange மூலம் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1-இல் ${ உள்ளது, அதைத் தயாரிப்பு மாற்றியமைத்துவிடும்; அது இல்லாத கடவுச்சொல்லைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1-இல் வரி முறிவு அல்லது கோப்புகளில் எழுத முடியாத எழுத்துக்குறி உள்ளது; அது இல்லாத ஒன்றைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>%1-க்கான கடவுச்சொல் காலியாக உள்ளது, Secure Vault-இல் அதை வைக்க முடியாது; ஒன்றைத் தேர்ந்தெடுக்கவும் அல்லது Secure Vault-ஐத் தவிர்க்கவும்</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>%1-க்கான கடவுச்சொல்லில் ] உள்ளது, அங்கே ciphertool.sh அதை வெட்டிவிடும்; அது இல்லாத ஒன்றைத் தேர்ந்தெடுக்கவும் அல்லது Secure Vault-ஐத் தவிர்க்கவும்</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>%1 MB-ஐ விடப் பெரியது; எந்த உள்ளமைவுக் கோப்பும் அவ்வளவு பெரிதாக இருக்காது</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>NUL பைட்டைக் கொண்டுள்ளது; இது உரைக் கோப்பு அல்ல</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>%1 விசை %2 வரிகளில் பல முறை உள்ளது; ஒன்றை மட்டும் விடவும்</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>properties கோப்பில் விசைகளும் மதிப்புகளும் மட்டுமே இருக்கும்</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>விசை குறிப்பிடப்படவில்லை</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>%1 விசை இல்லை</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 ஆனது %2 வரிகளில் பல முறை உள்ளது; ஒன்றை மட்டும் விடவும்</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 என்பது மாறியின் பெயர் அல்ல</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>%1-ஐத் தொடங்கும் java கட்டளை இல்லை</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 என்பது -Dname போன்ற Java விருப்பத்தேர்வு அல்ல</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>%1= எனத் தொடங்கும் வரி இல்லை</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>ஷெல் ஸ்கிரிப்ட்டில் மாறிகளும் Java விருப்பத்தேர்வுகளும் மட்டுமே இருக்கும்</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>%1-ஐச் சுற்றியுள்ள மேற்கோள் குறிகளால் அதன் மதிப்பு எதுவரை எனத் தெளிவாகவில்லை</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>%1-இன் புதிய மதிப்பில் வரி முறிவு உள்ளது</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>%1 குறிமுறை ஆதரிக்கப்படவில்லை; கோப்பை UTF-8 ஆகச் சேமிக்கவும்</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>பைட்டுகள் %1 அல்ல; கோப்பை அல்லது அதில் அறிவிக்கப்பட்ட குறிமுறையைத் திருத்தவும்</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>இரண்டு திருத்தங்கள் ஒன்றன்மீது ஒன்று அமைகின்றன, அல்லது ஒன்று உரைக்கு வெளியே உள்ளது</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>எழுத வேண்டிய ஓர் எழுத்துக்குறி %1 குறிமுறையில் இல்லை</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>internal subset உள்ள document type உள்ளது, அதைப் பாதுகாப்பாகத் திருத்த முடியாது; அதை எடுத்துவிடவும்</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>%1-க்கும் மேற்பட்ட பண்புக்கூறுகள் உள்ள tag உள்ளது</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 ஆனது %3 வரிகளில் %2 இடங்களுடன் பொருந்துகிறது; அவற்றை ஒன்றாக்கவும்</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>%1-உடன் எதுவும் பொருந்தவில்லை; %2 உள்ளது</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1-உடன் எதுவும் பொருந்தவில்லை</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 ஆனது %2-இன் உடன்பிறப்பு உறுப்பு அல்ல</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>எழுத வேண்டியது %1-உடன் பொருந்தவில்லை</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>%1 பாதை ஓர் உறுப்பைக் குறிப்பிட வேண்டும்</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>XML கோப்பில் Java விருப்பத்தேர்வுகள் இல்லை</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>புதிய மதிப்பில் XML-இல் எழுத முடியாத எழுத்துக்குறி உள்ளது</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>சேர்க்க வேண்டிய XML-இல் உள்ள ஒரு பெயர், கருத்துரை அல்லது CDATA பகுதியில் கோப்பின் குறிமுறையில் இல்லாத எழுத்துக்குறிகள் உள்ளன</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>%1 உறுப்பில் உரை உள்ளதால் அதற்குள் வேறு உறுப்பை வைக்க முடியாது</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>சேர்க்க வேண்டிய XML-இல் NUL பைட் உள்ளது</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>சேர்க்க வேண்டிய XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>சரியான வடிவிலுள்ள XML அல்ல: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>சரியான வடிவிலுள்ள XML அல்ல: &amp; அறியப்பட்ட எந்த entity-யையும் தொடங்கவில்லை; உரையில் அது &amp;amp; என எழுதப்படும்</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>உறுப்புகள் %1-க்கும் மேற்பட்ட நிலைகளில் உள்ளன</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>tag-இல் எழுதப்படாத பண்புக்கூறுகள் உள்ளன</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>பாதையின் முடிவு</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>உறுப்பின் பெயர்</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>மேற்கோளிட்ட மதிப்பு</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>முடிக்கும் மேற்கோள் குறி</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>பெயர்</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>%1 பாதை தவறு: %3-ஆம் நெடுவரிசையில் %2 எதிர்பார்க்கப்பட்டது</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>%1 உறுப்பில் வேறு உறுப்புகள் உள்ளதால் உரையை அமைக்க முடியாது</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: Secure Vault பயன்படுத்தினால், ஒவ்வொரு ஹோஸ்டிலும் கீஸ்டோரின் கடவுச்சொல்லை ciphertool.sh கேட்கும்; ஒவ்வொரு தொடக்கமும் கேட்கும்; பிளேபுக்குகளால் அதற்குப் பதிலளிக்க முடியாது; பொதிகளை ஏற்றுமதி செய்து இயக்கக் கையேட்டைப் பின்பற்றவும், அல்லது Secure Vault-ஐ முடக்கவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>“%1” என்ற கணு id-ஐக் கோப்பின் பெயராகப் பயன்படுத்த முடியாது; எழுத்துகள், இலக்கங்கள், - ஆகியவற்றைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>இரண்டு கணுக்களுக்கு “%1” என்ற பெயர் உள்ளது; ஒவ்வொன்றுக்கும் தனி id கொடுக்கவும்</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>இங்கே %1 காலியாக உள்ளது, ஆனால் எல்லாக் கணுக்களுக்குமான (%2) முழுத் தொகுப்புகளுக்கு %3 தேவை; இடம் ஏற்படுத்தவும் அல்லது வேறு கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>இதில் எழுத முடியவில்லை: %1; வேறு கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>அதை உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>அவ்விடத்தில் உள்ளது, ஆனால் கோப்புறை அல்ல; அதை அகற்றவும் அல்லது வேறு கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>அவ்விடத்தில் உள்ளது, ஆனால் கோப்பு அல்ல; அதை அகற்றவும் அல்லது வேறு கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>எழுத முடியவில்லை: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>படித்த பிறகு மாறிவிட்டது; மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>ஒரு கோப்புறை; முழுத் தொகுப்புகள் zip-இலிருந்து உருவாக்கப்படும்: பதிவிறக்கிய தொகுப்பின் zip-ஐ “source” ஆகக் குறிப்பிடவும், அல்லது மாற்றிய கோப்புகளை மட்டும் கொண்ட பொதிகளை எழுதவும்</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>zip-இல் சேர்க்க முடியவில்லை: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>எழுத முடியவில்லை</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>URL-இன் விருப்பத்தேர்வுகள்</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>இயக்கி வகுப்பு</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>Secure Vault பயன்பாடு</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2-இன் %1</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1-இல்</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>மற்ற %1 கணுக்களில்</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2 “%3”, ஆனால் %5 “%4”</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>அங்கே “%1” என எழுதவும், அல்லது இங்கே உள்ளதை மற்ற எல்லாவற்றிலும் எழுதவும்</translation>
    </message>
    <message>
        <source>All nodes must have the same.</source>
        <translation>எல்லாக் கணுக்களிலும் ஒன்றாகவே இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>“%1” என்பது திட்டத்தில் வைக்கக்கூடிய மதிப்பு அல்ல</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>தயாரிப்பும் இதை ஏற்காது, அல்லது தொடங்கும்போது தானே நிரப்பும்.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>அங்கே திருத்தவும், அல்லது திட்டத்தில் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 ஆனது %2 (%3)-ஐ உறுப்பினராகப் பட்டியலிடவில்லை</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>அந்தக் கணுவை மற்றவை வழியாக மட்டுமே கண்டறியும்.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>வேறு எந்தக் கணுவையும் அது பட்டியலிடவில்லை.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>உறுப்பினரைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 பட்டியலிடும் %2 உறுப்பினர் எந்த இல்லத்துக்கும் உரியதல்ல</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>அதன் நிறுவல் கோப்புறை கொடுக்கப்படவில்லை, அல்லது முகவரி தவறு.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>அதன் நிறுவல் கோப்புறையையும் இறக்குமதி செய்யவும், அல்லது உறுப்பினரை அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 தன்னையே (%2) உறுப்பினராகப் பட்டியலிடுகிறது</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>அந்த முகவரியில் வேறு எந்தக் கணுவும் கிடைக்காது.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>அதற்குப் பதில் மற்றக் கணுக்களைப் பட்டியலிடவும்</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 கமிட் செய்கிறது, %2-உம் கமிட் செய்கிறது</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>கமிட் செய்யும் இரண்டு கணுக்கள் ஒன்றின் மாற்றங்களை மற்றொன்று மேலெழுதும்.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>ஒன்றைத் தவிர எல்லாவற்றிலும் AutoCommit-ஐ false ஆக அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 ஆனது H2, அந்தக் கணுவில் மட்டும் உள்ள கோப்பு</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>அதில் உள்ளதை வேறு எந்தக் கணுவும் பார்க்க முடியாது.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: %2-இன் URL-இல் வழிகாட்டியின் இடக்குறி இன்னும் உள்ளது</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: %2-இன் URL jdbc:mysql://HOST:PORT/DATABASE வடிவில் இல்லை</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>திட்டத்தில் ஒரு MySQL சேவையகம் மட்டுமே இருக்கும்.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>அதற்குரிய மதிப்பை எழுதவும்</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>அதைத் திருத்தவும், அல்லது தரவுத்தளத்தைத் திட்டத்தில் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: %2-இன் URL அல்லது பயனர் பெட்டகத்தில் உள்ளது</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>கோப்பில் அதன் alias மட்டுமே உள்ளது.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>அதைத் திட்டத்தில் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: %2-இன் URL-இல் கடவுச்சொல் உள்ளது</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>திட்டம் அதைச் சேர்க்காது.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>URL-இலிருந்து அதை எடுக்கவும்; அதற்குத் தனி இடம் உள்ளது</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 பயன்படுத்தும் “%3” தரவுமூலம் அங்கே இல்லை</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>அது கருத்துரைக்குள் இருக்கலாம், அல்லது அதன் பெயர் வேறாக இருக்கலாம்.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>அங்கே உள்ள தரவுமூலத்தைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 எந்தத் தரவுமூலத்தையும் குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>அந்த உறுப்பு அங்கே இல்லை, அல்லது வேறு விதமாக எழுதப்பட்டுள்ளது.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>தரவுமூலத்தைக் குறிப்பிடவும்; எங்கே என `das-setup diff` காட்டும்</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 %2-ஐத் தன் சொந்தத் தரவுத்தளத்தில் வைத்துள்ளது</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>“%1”-ஐ இந்தக் கணுவின் பதிவகம் பயன்படுத்துகிறது.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>எல்லாக் கணுக்களும் பகிரும் தரவுமூலத்தைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: %2 தரவுமூலத்தை எந்தச் சேமிப்பகமும் பயன்படுத்தவில்லை</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>நிகழ்வுகள் HBase-க்குச் செல்லாது.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>analytics-config.xml-இல் அதைக் குறிப்பிடவும், அல்லது அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 HA பயன்முறையில் இயங்குகிறது, ஆனால் ரிசீவர் அல்ல</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>ரிசீவரிடமிருந்து செயலிலுள்ள (active) பங்கை அது எடுத்துக்கொள்ளக்கூடும்.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>அங்கே HA பயன்முறையை முடக்கவும்</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>வேறு இரண்டு ரிசீவர்களைப் போலவே %1-உம் HA பயன்முறையில் இயங்குகிறது</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>அது ஒவ்வொரு நிகழ்வையும் மீண்டும் ஒருமுறை வெளியிடும்.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 HA பயன்முறை இல்லாத ரிசீவர்</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>எந்தப் பயன்முறையும் இயக்கப்படவில்லை. அப்போது ஒவ்வொரு ரிசீவரும் ஒவ்வொரு நிகழ்வையும் வெளியிடும்.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>முதலில் இயக்கப்பட்டுள்ள பயன்முறை “%1”; முதலாவது மட்டுமே கணக்கில் கொள்ளப்படும். அப்போது ஒவ்வொரு ரிசீவரும் ஒவ்வொரு நிகழ்வையும் வெளியிடும்.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>HA பயன்முறையை இயக்கவும்; அதற்கு முன் வேறு பயன்முறை எதையும் இயக்க வேண்டாம்</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1-இல் %2 இல்லை</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>%1-இன் ஒவ்வொரு தொகுப்பிலும் அது உள்ளது.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>தொகுப்பிலிருந்து எடுக்கவும்</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 அங்கே இரண்டு முறை உள்ளது</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>தயாரிப்பு %1-ஆம் வரியில் உள்ளதைப் படிக்கும்.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>மற்றதை அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 ஆனது %2 தரவுமூலத்தை இரண்டு முறை வரையறுக்கிறது</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>முதலாவது %1-இல், %2-ஆம் வரியில் உள்ளது. அதன்பிறகு சேவையகம் வேறு தரவுமூலங்களை ஏற்றாது.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>அவற்றில் ஒன்றை அகற்றவும்</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 அதன் மதிப்பிலிருந்து பிரிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>முழு வரியும் எதுவும் கேட்காத ஒரு பெயராகக் கருதப்படும்.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>%1-க்குப் பின் ஓர் இடைவெளி விடவும்</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>%1 செய்யும் வேலை அதன் தொடக்கக் கட்டளையில் உள்ளது, நிறுவல் கோப்புறையில் இல்லை; அது %2 எனக் கொள்ளப்படுகிறது</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>விருப்பத்தேர்வு இன்றித் தொடங்கப்படும் கணு எல்லாவற்றையும் செய்யும்.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>திட்டத்தில் பங்குகளைத் திருத்தவும்</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 விரித்தபடியே உள்ள %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>கிளஸ்டருக்கான எதுவும் அதில் அமைக்கப்படவில்லை.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>அதை அமைக்கவும், அல்லது விட்டுவிடவும்</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>அதன் சொந்தப் பதிவகம்</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>பயனர் சேமிப்பகம்</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>ஏற்றிய பதிவகம்</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>அளவீடுகள்</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>செயலாக்கிய தரவு</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>கோப்புறை அல்ல; கணுவின் நிறுவல் கோப்புறையைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>%1, ஆனால் அதற்கு முந்தைய நிறுவல் கோப்புறைகள் %2; ஒரு கிளஸ்டருக்கு ஒரே தயாரிப்பு</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>இரண்டு முறை குறிப்பிடப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 ஆனது %2-ஐ ஏற்றவில்லை</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>பதிவகத்தின் அந்தப் பகுதியைத் தன்னிடமே வைத்துக்கொள்ளும்.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>ஏற்றத்தைச் சேர்க்கவும்; `das-setup diff` அதைக் காட்டும்</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: %2-இன் ஏற்றம் எந்தத் தரவுத்தளத்துக்கும் செல்லவில்லை</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>இரண்டுக்கும் ஒரே பெயரைக் கொடுக்கவும். இதற்கிடையில் கணு தன் சொந்தப் பதிவகத்தில் எழுதியது அங்கேயே இருக்கும்</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>dbConfig உள்ள எந்த remoteInstance-க்கும் “%1” என்ற id இல்லை.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>dataSource உள்ள எந்த dbConfig-க்கும் “%1” என்ற பெயர் இல்லை.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: cacheId ஆனது %2-இன் பயனரும் URL-உம் அல்ல</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>dbConfig உடன் இருக்கும்போது அதற்கு விளைவு இல்லை.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>இதில் bin/version.txt இல்லை: தொகுப்பின் zip-ஐ, அல்லது bin உள்ள கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 ஆனது Data Analytics Server-இன் அடுத்த தயாரிப்பு; அது வேறு கோப்புகளால் அமைக்கப்படுகிறது</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>%1-இன் பதிப்பு தெரியவில்லை</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1-க்கு ஆதரவு இல்லை</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%2 இல்லாத %1: இந்தத் தொகுப்பில் analytics சேவையகம் இல்லை</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>இது %1-இன் analytics கோப்புறை: இதை %2 ஆகக் கொண்டுள்ள தொகுப்பின் கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%2 இல்லாத %1: இந்தத் தொகுப்பில் integrator உள்ளது, ஆனால் analytics சேவையகம் இல்லை</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>இல்லை: bin உள்ள கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. ஆதரிக்கப்படுபவை: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>தொகுப்புக்கு உட்பட்ட பாதை அல்ல</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>தொகுப்பை விட்டு வெளியே செல்லும் குறியீட்டு இணைப்பு வழியாக அடையப்படுகிறது; கோப்பையே அங்கே வைக்கவும்</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>கோப்பு அல்ல; தயாரிப்புத் தொகுப்பில் இங்கே ஒரு கோப்பு இருக்கும்</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>%1 பைட்டுகள் உள்ளன; எந்த உள்ளமைவுக் கோப்பும் %2-ஐ விடப் பெரிதாக இருக்காது</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>மாதிரித் தொகுப்பு</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>தயாரிப்புத் தொகுப்பு குறிப்பிடப்படவில்லை: தொகுப்பின் zip-ஐ அல்லது அதை விரித்த கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>இல்லை: தயாரிப்புத் தொகுப்பின் zip-ஐ அல்லது அதை விரித்த கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>பைப் அல்லது சாதனம்: தயாரிப்புத் தொகுப்பின் zip-ஐ அல்லது அதை விரித்த கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>படிக்க முடியவில்லை: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>சேதமடைந்துள்ளது; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>“%1” உருப்படி கோப்பாகவும் கோப்புறையாகவும் உள்ளது; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>“%1” உருப்படி zip-இன் சொந்தக் கோப்புறைக்குள் இல்லை; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>“%1” உருப்படி இரண்டு முறை உள்ளது; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>zip ஆகத் திறக்க முடியவில்லை: %1; தொகுப்பின் zip-ஐ அல்லது அதை விரித்த கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>குறியாக்கப்பட்டுள்ளது; தொகுப்பைப் பதிவிறக்கியபடியே பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>படிக்க முடியவில்லை: %1; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>எண் மிகப் பெரியது</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>மிக ஆழமாக உள்ளமைந்துள்ளது</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>%1 MB-ஐ விடப் பெரியது; எந்தத் திட்டமும் அவ்வளவு பெரிதாக இருக்காது</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>செல்லுபடியான JSON அல்ல: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>அதில் NUL பைட் உள்ளது</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>மேற்கோள் குறிகளுக்குள் உள்ள உரையாக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>முழு எண்ணாக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>வரம்புக்கு வெளியே உள்ளது</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>true அல்லது false ஆக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>“%1” அறியப்படாதது; %2-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>பட்டியலாக [...] இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>இல்லை</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>இரண்டு முறை உள்ளது</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>திட்டத்தில் ஒருபோதும் கடவுச்சொல் இருக்காது; --secrets FILE அல்லது சூழல் மாறிகளைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>%1-க்கும் மேற்பட்ட கணுக்கள் உள்ள கிளஸ்டர் கையாளப்படாது</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>%1-இன் கடிகாரமும் இந்தக் கணினியின் கடிகாரமும் ஒத்துள்ளன</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>%1-இன் கடிகாரம் இந்தக் கணினியை விட %2 முன்னால் உள்ளது</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>%1-இன் கடிகாரம் இந்தக் கணினியை விட %2 பின்னால் உள்ளது</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>எல்லாக் கணினிகளின் கடிகாரங்களையும் ஒரே நேரச் சேவையகம் அமைக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>முதல் தொடக்கத்துக்கு முன் கடிகாரங்களைச் சரிசெய்யவும்: HBase ரீஜன் சேவையகங்களை ஏற்க மறுக்கும், நிகழ்வுகள் தவறான நேரத்தில் பதியும். எல்லாக் கணினிகளின் கடிகாரங்களையும் ஒரே நேரச் சேவையகம் அமைக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC-இன் frame அல்ல</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC-இன் பதில் அல்ல</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>துண்டிக்கப்பட்ட Hadoop RPC பதில்</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1, மேலும் %2</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase 0.96-ஐ விடப் பழையது: அதன் znode-களை DAS-ஆல் படிக்க முடியாது</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS-க்கு HBase 1.1.2 அல்லது அதற்குப் பிந்தையது தேவை</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase மிகப் பழையது</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase ZooKeeper-இல் %1-இல் பதிவாகியுள்ளது</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase தன் பதிப்பைத் தெரிவிக்கவில்லை</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 இங்கே %2, திட்டத்தில் %3</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase தன் கிளையன்ட்களை அனுப்பும் பெயர்களின் முகவரி இங்கே கிடைக்கவில்லை: %1</translation>
    </message>
    <message>
        <source>Add their addresses to the hosts table of the plan</source>
        <translation>அவற்றின் முகவரிகளைத் திட்டத்தின் ஹோஸ்ட் அட்டவணையில் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>பெயர்களின் முகவரி கிடைக்கவில்லை</translation>
    </message>
    <message>
        <source>Correct the hosts table of the plan, or the hosts file of this computer</source>
        <translation>திட்டத்தின் ஹோஸ்ட் அட்டவணையை, அல்லது இந்தக் கணினியின் hosts கோப்பைத் திருத்தவும்</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase-க்குச் செயலிலுள்ள master இல்லை</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>செயலிலுள்ள master %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase-க்கு ரீஜன் சேவையகம் இல்லை</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>நேரம் முடிந்துவிட்டது</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>HBase எங்கே இயங்குகிறது என்பதை ZooKeeper தெரிவிக்கவில்லை</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znode-கள்</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>பதிப்பு</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>பெயர்கள்</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>ரீஜன் சேவையகங்கள்</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>ZooKeeper-இன் பதிவுக் கோப்புகளைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper-இல் %1 இல்லை: HBase இதனுடன் ஒருபோதும் தொடங்கியதில்லை</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>இந்தக் குவோரத்துடன் HBase-ஐத் தொடங்கவும், அல்லது அது பயன்படுத்தும் குவோரத்தைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper-இல் %1 உள்ளது; DAS HBase-ஐத் தேடும் %2 இல்லை</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>ZooKeeper-இல் உள்ள %1-ஐப் படிக்க முடியவில்லை: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>குவோரத்தின் எந்த உறுப்பினரும் அமர்வு தரவில்லை: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 NameNode அல்ல: அது HTTP பேசுகிறது</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>வலைப் பக்கங்களின் போர்ட்டை அல்ல, fs.defaultFS-இன் போர்ட்டைக் கொடுக்கவும் (வழக்கமாக 8020 அல்லது 9000)</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 Kerberos-ஐக் கோருகிறது</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS அது இல்லாமல் HDFS-இல் உள்நுழைகிறது: hadoop.security.authentication simple ஆக உள்ள கிளஸ்டரைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 ஒரு Hadoop சேவையகம், ஆனால் NameNode அல்ல</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>core-site.xml-இல் உள்ள fs.defaultFS-இன் ஹோஸ்டையும் போர்ட்டையும் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 இன்னும் தொடங்கிக்கொண்டிருக்கிறது</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>ஒரு நிமிடத்தில் மீண்டும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 இணைப்பை மறுக்கிறது: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>NameNode-இன் பதிவுக் கோப்பைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>NameNode; தன் superuser-க்கு மட்டுமே பதிப்பைத் தெரிவிக்கும்</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Hadoop %1-இன் NameNode</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS-க்கு Hadoop 2.6.0 அல்லது அதற்குப் பிந்தையது தேவை</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>இது செயலிலுள்ள NameNode</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>இது %1 நிலையிலுள்ள NameNode: கோப்புகள் எதையும் வழங்காது</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>செயலிலுள்ள NameNode-ஐத் திட்டத்தில் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>செயலிலுள்ள NameNode மட்டுமே தெரிவிக்க முடியும்</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>NameNode தெரிவிக்கவில்லை: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode பாதுகாப்புப் பயன்முறையில் உள்ளது: இப்போது யாராலும் எழுத முடியாது</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>பாதுகாப்புப் பயன்முறை முடக்கத்தில் உள்ளது</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>அது பாதுகாப்புப் பயன்முறையை விட்டு வெளியேறும் முன் எந்தக் கணுவையும் தொடங்க வேண்டாம்: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 பிளாக்குகள் இல்லை, %2 சிதைந்துள்ளன</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>நின்றுள்ள DataNode-களைத் தொடங்கி, பின்னர் hdfs fsck /-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>%2-இல் %1 மட்டுமே காலியாக உள்ளது</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>DataNode-களில் இடத்தை அதிகரிக்கவும்</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>எந்த DataNode-உம் சேரவில்லை: இடம் இல்லை</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>DataNode-களைத் தொடங்கி, அவற்றின் பதிவுக் கோப்புகளைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%2-இல் %1 காலியாக உள்ளது</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>NameNode பிழையுடன் பதிலளிக்கிறது: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>சேவையகம்</translation>
    </message>
    <message>
        <source>State</source>
        <translation>நிலை</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>பாதுகாப்புப் பயன்முறை</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>கொள்ளளவு</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>போர்ட்டைச் சரிபார்க்கவும்: அது வலைப் பக்கங்களின் போர்ட் அல்ல; NameNode-இன் core-site.xml-இல் உள்ள fs.defaultFS-இன் போர்ட், வழக்கமாக 8020 அல்லது 9000</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 NameNode அல்ல: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>அது HBase பேசுகிறது</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 Hadoop IPC-இன் %2 பதிப்பைப் பேசுகிறது: அது Hadoop 2.1-ஐ விடப் பழையது</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>போர்ட்டைச் சரிபார்க்கவும்: ZooKeeper கிளையன்ட்கள் அதன் clientPort-உடன் இணைகின்றன, வழக்கமாக 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 யாருக்கும் சேவை வழங்காத ZooKeeper சேவையகம்: அதற்குக் குவோரம் இல்லை, அல்லது இன்னும் தொடங்கிக்கொண்டிருக்கிறது</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>மற்ற உறுப்பினர்களைத் தொடங்கி, அதன் zoo.cfg-இல் உள்ள server வரிகளைச் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ZooKeeper-இன் பதில் அல்ல</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>srvr-க்கு அது பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 ZooKeeper பேசவில்லை: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>குவோரத்தின் ஒரே உறுப்பினர் இது</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>%2 உறுப்பினர்களில் %1 இயங்கும்வரை குவோரம் நிலைக்கும்</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>ZooKeeper சேவையகம்</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>சேவையகம் பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>அந்த உறுப்பினரின் பதிவுக் கோப்பைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>அமர்வு இல்லை</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>அமர்வு தருகிறது: குவோரம் நிலைத்துள்ளது</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>அமர்வு தருகிறது</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>srvr கட்டளைக்கு அது பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>அது தனியாக இயங்குகிறது; மற்ற %1 உறுப்பினர்களைப் பற்றி எதுவும் அறியாது</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>ஒவ்வொரு உறுப்பினரின் zoo.cfg-இலும் எல்லா உறுப்பினர்களுக்கும் server வரி கொடுக்கவும், அல்லது திட்டத்தில் இதை மட்டும் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>அமர்வு</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>பங்கு</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>%1-க்காக ZooKeeper %2-க்குள் பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>%1-ஐப் படிக்க ZooKeeper அனுமதிக்கவில்லை</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper-ஆல் %1-ஐத் தர முடியவில்லை: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 என்பது ZooKeeper-க்கான முகவரி அல்ல</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 %2-க்குள் அமர்வு தரவில்லை</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>%1-க்காக resolver %2-க்குள் பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>இந்தக் கணினியில் %1-க்கு முகவரி கிடைக்கவில்லை</translation>
    </message>
    <message>
        <source>The name server does not respond for %1</source>
        <translation>%1-க்காக இந்தக் கணினியின் resolver பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>Each node gets the line “%1 %2” in its hosts file</source>
        <translation>பொதியின் hosts கோப்பிலிருந்து ஒவ்வொரு கணுவும் “%1 %2” என்ற வரியைப் பெறும்</translation>
    </message>
    <message>
        <source>Check the spelling, or add its address to the hosts table of the plan</source>
        <translation>எழுத்துப்பிழை உள்ளதா எனச் சரிபார்க்கவும், அல்லது அதன் முகவரியைத் திட்டத்தின் ஹோஸ்ட் அட்டவணையில் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>It is this computer itself</source>
        <translation>அது இந்தக் கணினியையே குறிக்கிறது</translation>
    </message>
    <message>
        <source>%1 is %2 in the plan, but resolves to %3 on this computer</source>
        <translation>%1-க்குத் திட்டத்தில் %2 உள்ளது, இந்தக் கணினியில் %3 கிடைக்கிறது</translation>
    </message>
    <message>
        <source>Correct the plan, or the hosts file or name server of this computer</source>
        <translation>அவற்றில் ஒன்று தவறு: திட்டத்தை, அல்லது இந்தக் கணினியின் hosts கோப்பை அல்லது பெயர்ச் சேவையகத்தைத் திருத்தவும்</translation>
    </message>
    <message>
        <source>%1 resolves to %2</source>
        <translation>%1-இன் முகவரி %2</translation>
    </message>
    <message>
        <source>Not tested: it does not resolve here</source>
        <translation>முயலவில்லை: இங்கே அதன் முகவரி கிடைக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 has no reverse DNS entry</source>
        <translation>%1-க்குப் பெயர் எதுவும் கிடைக்கவில்லை</translation>
    </message>
    <message>
        <source>HBase and HDFS need it. Add it to the name server, or add the line “%1 %2” to the hosts file of each host</source>
        <translation>HBase மற்றும் HDFS தங்கள் கணினிகளை இரு வழிகளிலும் தேடுகின்றன: பெயர்ச் சேவையகத்தில் reverse பதிவைச் சேர்க்கவும், அல்லது ஒவ்வொரு கணினியின் hosts கோப்பிலும் “%1 %2” என்ற வரியைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2, not %3</source>
        <translation>%1-க்குக் கிடைக்கும் பெயர் %2, %3 அல்ல</translation>
    </message>
    <message>
        <source>Put the name from the plan first in the hosts file, or in the reverse DNS entry</source>
        <translation>திட்டம் பயன்படுத்தும் பெயர் hosts கோப்பின் வரியில், அல்லது பெயர்ச் சேவையகத்தின் reverse பதிவில் முதலில் இருக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2</source>
        <translation>%1-க்குக் கிடைக்கும் பெயர் %2</translation>
    </message>
    <message>
        <source>In the plan, %1 has the loopback address %2</source>
        <translation>திட்டமே %1-க்கு %2 என்ற loopback முகவரியைக் கொடுக்கிறது</translation>
    </message>
    <message>
        <source>This is correct only if everything runs on one host</source>
        <translation>அது அதே கணினியை மட்டுமே அடையும்: எல்லாம் ஒரே கணினியில் இயங்கும்போது மட்டுமே இது சரி</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2 on this computer, but is %3 in the plan</source>
        <translation>இந்தக் கணினியில் %1-க்கு %2 என்ற loopback முகவரி கிடைக்கிறது; திட்டத்தில் %3 உள்ளது</translation>
    </message>
    <message>
        <source>Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts cannot reach its server</source>
        <translation>/etc/hosts-இல் உள்ள %1-இன் வரியை “%2 %1” என மாற்றவும்: அதிலிருந்து தன் முகவரியை எடுக்கும் சேவையகத்தை வேறு எதனாலும் அடைய முடியாது</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2</source>
        <translation>%1-இன் முகவரி %2 ஒரு loopback முகவரி</translation>
    </message>
    <message>
        <source>On each node, this is the node itself. Use a name or address that the others can reach</source>
        <translation>ஒவ்வொரு கணுவிலும் அது அந்தக் கணுவையே குறிக்கும்: மற்றவை அதை அடையும் பெயரை அல்லது முகவரியைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>It is not a loopback address</source>
        <translation>அது loopback முகவரி அல்ல</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>நிறுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>%2-இன் %1 போர்ட்களும் காலியாக உள்ளன</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 ஏற்கெனவே இயங்குகிறது (செயல்முறை %2): பயன்பாட்டில் உள்ளவை %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>அதன் கோப்புகள் மாற்றப்படும் முன் அதை நிறுத்தவும்</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>இந்தக் கணினியில் ஏதோ ஒன்று %1-இன் போர்ட்களைப் பயன்படுத்துகிறது: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>எது என “ss -ltnp” மூலம் பார்க்கவும்; அதை நிறுத்தவும், அல்லது %1-க்கு வேறு போர்ட்டை அல்லது போர்ட் ஆஃப்செட்டைக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>Name to address</source>
        <translation>பெயர் → முகவரி</translation>
    </message>
    <message>
        <source>Address to name</source>
        <translation>முகவரி → பெயர்</translation>
    </message>
    <message>
        <source>Loopback</source>
        <translation>Loopback</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>காலிப் போர்ட்கள்</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>ஹோஸ்ட்கள்</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>அதற்கு முன் உருவாக்கப்பட்டவை: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>URL விருப்பத்தேர்வுகள் குறியாக்கத்தைக் கோருகின்றன, ஆனால் சேவையகத்தில் அது இல்லை</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>திட்டம் இயக்கி வகுப்பைக் குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>com.mysql.jdbc.Driver-ஐ, அல்லது Connector/J 8 முதல் %1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1-இல் %2 வகுப்பு இல்லை</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%2-க்கு %1 மிகப் பழையது</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 %2-உடன் வேலை செய்யும்</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 %1-ஐ அனுமதிக்கவில்லை: தவறான பயனர் அல்லது கடவுச்சொல்</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>இரண்டையும் சரிபார்க்கவும்; இந்தக் கணினியிலிருந்து இந்தக் கணக்கு உள்நுழையலாமா எனவும் பார்க்கவும். சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 %2-இல் கடவுச்சொல் மூலம் உள்நுழைவதில்லை</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>கணக்கு அதன் சொந்தக் கணினியின் உள்நுழைவைப் பயன்படுத்துகிறது. கிளஸ்டருக்குக் கடவுச்சொல்லுடன் ஒரு பயனரை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>இந்தக் கணினியிலிருந்து யாரையும் %2 அனுமதிப்பதில்லை</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>எல்லாக் கணுக்களின் முகவரிகளுக்கும், சோதிக்க இந்தக் கணினியின் முகவரிக்கும் கணக்கை உருவாக்கவும்: CREATE USER &apos;name&apos;@&apos;address&apos;. சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>அதிகமான முறிந்த இணைப்புகளால் %2 இந்தக் கணினியைத் தடுத்துள்ளது</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>சேவையகத்தில் FLUSH HOSTS-ஐ இயக்கி, max_connect_errors-ஐ உயர்த்தவும்</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 மேலும் இணைப்புகளை ஏற்கவில்லை</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>max_connections-ஐ, அல்லது பயனரின் வரம்பை உயர்த்தவும். சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%2-இல் %1-க்கு அந்த உரிமை இல்லை: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>நிர்வாகி மூலம் உரிமை வழங்கவும்: GRANT ALL PRIVILEGES ON database.* TO அந்தப் பயனர்</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1-இன் கடவுச்சொல் பழைய வடிவில் உள்ளது, இப்போது அதை எதுவும் ஏற்பதில்லை</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>old_passwords=0 உடன் கடவுச்சொல்லை மீண்டும் அமைக்கவும்</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>%1-இன் கடவுச்சொல் காலாவதியாகிவிட்டது</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>ALTER USER மூலம் காலாவதியாகாத புதிய கடவுச்சொல்லை அமைக்கவும்</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>%1 கணக்கு பூட்டப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>ALTER USER ... ACCOUNT UNLOCK மூலம் பூட்டை நீக்கவும். சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 குறியாக்கிய இணைப்புகளை மட்டுமே ஏற்கிறது</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>URL விருப்பத்தேர்வுகளிலிருந்து useSSL=false-ஐ எடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 இங்கே கிடைக்காத முறையில் உள்நுழைகிறது: %3</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the package libmariadb3 here</source>
        <translation>கணக்குக்கு mysql_native_password அல்லது caching_sha2_password-ஐக் கொடுக்கவும். பின்னதற்கு libmariadb3 பேக்கேஜின் plugin-கள் இந்த நிரலுக்குத் தேவை</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>கடவுச்சொல்லை வெளிப்படுத்தக்கூடிய, அல்லது இங்கே அறியப்படாத முறையில் %1 உள்நுழைய வேண்டும் என %2 கோருகிறது</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>கணக்குக்கு mysql_native_password அல்லது caching_sha2_password-ஐக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>%1-இன் உள்நுழைவு இடையில் முறிந்தது: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password-க்குச் சேவையகத்தில் TLS அல்லது அதன் RSA விசை தேவை; அப்போது Connector/J-க்கு URL விருப்பத்தேர்வுகளில் allowPublicKeyRetrieval=true தேவை. அல்லது கணக்குக்கு mysql_native_password-ஐக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>%2-உடன் குறியாக்கிய இணைப்பு ஏற்படவில்லை: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>சேவையகத்தின் சான்றிதழையும் tls_version-ஐயும் சரிபார்க்கவும், அல்லது URL விருப்பத்தேர்வுகளில் useSSL=false-ஐ அமைக்கவும்</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 இப்போது தன் Galera கிளஸ்டரின் பகுதியாக இல்லை: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>அதை மீண்டும் சேர்க்கவும், அல்லது அந்தக் கிளஸ்டரின் வேறொரு கணுவைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 நிறுத்தப்பட்டுக்கொண்டிருக்கிறது</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>அதைத் தொடங்கி, மீண்டும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 மாற்றங்களை ஏற்கவில்லை: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>replica-வை அல்ல, முதன்மைச் சேவையகத்தைக் குறிப்பிடவும், அல்லது read_only-ஐ முடக்கவும்</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 பெயரை ஏற்கவில்லை: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>எழுத்துகள், இலக்கங்கள், அடிக்கோடுகள் ஆகியவற்றை மட்டும் பயன்படுத்தவும், அதிகபட்சம் 64</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 MySQL நெறிமுறையை மீறுகிறது: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>போர்ட்டையும், இங்கிருந்து சேவையகம் வரை இடையில் உள்ளதையும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 இணைப்பை மூடியது</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>சேவையகத்தின் பிழைப் பதிவைப் பார்க்கவும். இங்கே வந்த செய்தி: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>கடவுச்சொல் இல்லாமல் %1-ஐ %2 அனுமதிக்கவில்லை</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>கடவுச்சொல்லை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2-இன் செய்தி: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>சேவையகத்தின் கையேட்டில் %1 என்ற பிழையைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>குறியாக்கம்</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>உள்நுழைவு</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>தரவுத்தளங்கள்</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>உரிமைகள்</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>எழுத்துக்குறித் தொகுதிகள்</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>அமைப்புகள்</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>இணைப்புகள்</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>இயக்கி</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 பதிலளிக்கிறது: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>சேவையகத்தில் TLS-ஐ இயக்கவும், அல்லது URL விருப்பத்தேர்வுகளில் useSSL=false-ஐ அமைக்கவும்</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>URL விருப்பத்தேர்வுகள் குறியாக்கத்தைக் கேட்கின்றன, ஆனால் சேவையகத்தில் அது இல்லை: தரவு குறியாக்கமின்றிச் செல்கிறது</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>சேவையகத்தில் குறியாக்கம் இல்லை, கேட்கப்படவும் இல்லை</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>இணைப்பு அந்த நிலை வரை செல்லவில்லை</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>சேவையகத்தில் குறியாக்கம் உள்ளது; URL விருப்பத்தேர்வுகள் அதை முடக்குகின்றன</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>%1 மூலம் குறியாக்கப்பட்டது; இயக்கி சான்றிதழையும் சரிபார்க்கும், இந்தச் சோதனை அதைச் செய்யாது</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>ஒவ்வொரு கணுவிலும் Java-இன் டிரஸ்ட்ஸ்டோரில் அதை இறக்குமதி செய்யவும், அல்லது URL விருப்பத்தேர்வுகளில் verifyServerCertificate=false-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>%1 மூலம் குறியாக்கப்பட்டது; சான்றிதழ் சரிபார்க்கப்படவில்லை</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 குறியாக்கிய இணைப்பு வழியாக மட்டுமே உள்நுழையலாம்</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>உள்நுழைவு தேவை</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>குறியாக்கம் தேவை</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>தரவுத்தளங்கள் தேவை</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>சேவையகம் தேவை</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 மற்றும் %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>சேவையகத்தில் %1 உள்ளன; அது பெரிய/சிறிய எழுத்துகளை வேறுபடுத்துகிறது. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 இந்தச் சேவையகத்தில் ஒரே தரவுத்தளம்</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>அது பெரிய/சிறிய எழுத்துகளை வேறுபடுத்துவதில்லை (lower_case_table_names %1). வேறு வகையில் மாறுபடும் பெயர்களைக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%2 தரவுத்தளங்களில் %1 இல்லை அல்லது %3-க்குத் தெரியவில்லை; அவற்றை உருவாக்க அதற்கு உரிமை இல்லை: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>நிர்வாகி மூலம் das-setup databases-இன் SQL-ஐ இயக்கி, பின்னர் இதை இயக்கவும்: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%2 தரவுத்தளங்களில் %1 இல்லை: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 அவற்றை உருவாக்கலாம்: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>All %1 databases of the plan exist</source>
        <translation>திட்டத்தின் %1 தரவுத்தளங்களும் உள்ளன</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>ஒவ்வொரு தரவுத்தளத்திலும் அட்டவணைகளை உருவாக்கவும் பயன்படுத்தவும் %1-க்கு உரிமை உண்டு</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1-க்கு %3-இல் %2 உரிமை இல்லை</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>அவை ஒவ்வொன்றுக்கும்: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 கணுக்கள், ஒவ்வொன்றிலும் %3 இணைப்புகள் கொண்ட %2 pool-கள். </translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2, and others use %3</source>
        <translation>சேவையகம் %1 இணைப்புகளை அனுமதிக்கிறது, இந்தக் கிளஸ்டர் %2 திறக்கலாம், மற்றவை %3 வைத்துள்ளன</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>my.cnf-இல் max_connections-ஐ %1 ஆக அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1 can use %2 connections, but this cluster may open %3</source>
        <translation>%1 %2 இணைப்புகளை வைத்திருக்கலாம், இந்தக் கிளஸ்டர் %3 திறக்கலாம்</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>கணக்கின் MAX_USER_CONNECTIONS-ஐ %1 ஆக உயர்த்தவும்</translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2</source>
        <translation>சேவையகம் %1 இணைப்புகளை அனுமதிக்கிறது, இந்தக் கிளஸ்டர் %2 திறக்கலாம்</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>அதில் அட்டவணைகள் உருவாகும் முன்: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 ஆனது %2; இந்தப் பதிப்பின் ஸ்கிரிப்ட் latin1-க்காக எழுதப்பட்டது</translation>
    </message>
    <message>
        <source>The server belongs to a %1, which does not replicate the MyISAM tables of the stores</source>
        <translation>சேவையகம் ஒரு %1-இன் பகுதி: சேமிப்பகங்களின் MyISAM அட்டவணைகளையும், விசையற்ற அட்டவணைகளில் நீக்கங்களையும் அது நகலாக்காது</translation>
    </message>
    <message>
        <source>The server belongs to a %1, but some tables have no primary key</source>
        <translation>சேவையகம் ஒரு %1-இன் பகுதி; ஸ்கிரிப்ட்களின் சில அட்டவணைகளில் முதன்மை விசை இல்லை</translation>
    </message>
    <message>
        <source>Galera cluster</source>
        <translation>Galera கிளஸ்டர்</translation>
    </message>
    <message>
        <source>replication group</source>
        <translation>replication group</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>சாதாரண replica உள்ள சேவையகத்தைப் பயன்படுத்தவும், அல்லது எல்லாக் கணுக்களும் ஒரே உறுப்பினரைப் பயன்படுத்தச் செய்யவும்</translation>
    </message>
    <message>
        <source>The server rejects tables without a primary key, which the scripts contain</source>
        <translation>முதன்மை விசை இல்லாத அட்டவணைகளைச் சேவையகம் மறுக்கிறது, ஸ்கிரிப்ட்களில் அவை உள்ளன</translation>
    </message>
    <message>
        <source>Turn off sql_require_primary_key or innodb_force_primary_key</source>
        <translation>sql_require_primary_key அல்லது innodb_force_primary_key-ஐ முடக்கவும்</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>சேமிப்பகங்கள் பயன்படுத்தும் MyISAM-ஐச் சேவையகம் முடக்கியுள்ளது</translation>
    </message>
    <message>
        <source>Remove MyISAM from disabled_storage_engines</source>
        <translation>disabled_storage_engines-இலிருந்து MyISAM-ஐ எடுக்கவும்</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>சேவையகம் படிக்க மட்டும் (read-only) நிலையில் உள்ளது</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>சேவையகத்தின் கடிகாரம் இந்தக் கணினியை விட %1 முன்னால் உள்ளது</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>சேவையகத்தின் கடிகாரம் இந்தக் கணினியை விட %1 பின்னால் உள்ளது</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode-இல் NO_ZERO_DATE உள்ளது: dbscripts/mysql.sql, எனவே -Dsetup-உம், 1067 பிழையுடன் தோல்வியடையும்</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>முதல் தொடக்கத்துக்கு முன் %1-ஐக் கைமுறையாக இயக்கவும், -Dsetup இல்லாமல் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>முதல் தொடக்கத்துக்கு முன் SET SESSION sql_mode=&apos;&apos; உள்ள அமர்வில் %1-ஐக் கைமுறையாக இயக்கவும், அல்லது சேவையகத்தின் sql_mode-இலிருந்து NO_ZERO_DATE-ஐ எடுக்கவும்</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>எழுத்துக்குறித் தொகுதிகள் ஸ்கிரிப்ட்களுக்கும் சுட்டுகளுக்கும் பொருந்துகின்றன</translation>
    </message>
    <message>
        <source>The server settings are correct</source>
        <translation>sql_mode, பெரிய/சிறிய எழுத்து அமைப்பு, replication ஆகியவை தயாரிப்புக்குப் பொருந்துகின்றன</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>அட்டவணைகள் %1-இலிருந்து அல்லது -Dsetup-இலிருந்து வருகின்றன</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 MySQL சேவையகம் அல்ல: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>போர்ட்டைச் சரிபார்க்கவும்; MySQL-இன் இயல்பு போர்ட் 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 மிக மெதுவாகப் பதிலளிக்கிறது: %2-க்குள் முடியவில்லை</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>சேவையகத்தின் சுமையைச் சரிபார்க்கவும், அல்லது சோதனைக்குக் கூடுதல் நேரம் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 வி</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>முயலவில்லை</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 இணைப்பை மறுக்கிறது</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 %2-க்குள் பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1-ஐ அடைய முடியவில்லை: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 இணைப்பை ஏற்றபின் %2-க்கு எதுவும் அனுப்பவில்லை</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%2 பேசும் முன் %1 இணைப்பை மூடுகிறது</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>போர்ட்டைச் சரிபார்க்கவும்; சேவையகம் இயங்கி அந்த முகவரியில் இணைப்புகளை ஏற்கிறதா எனவும் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>ஃபயர்வாலையும் %1 முகவரியையும் சரிபார்க்கவும்; கணினி இயங்குகிறதா எனவும் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>போர்ட்டையும் சேவையகத்தின் சுமையையும் சரிபார்க்கவும், அல்லது சோதனைக்குக் கூடுதல் நேரம் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>போர்ட்டையும், சேவையகம் இந்தக் கணினியை அனுமதிக்கிறதா என்பதையும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>ஹோஸ்டையும் போர்ட்டையும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>அது %1 பேசுகிறது</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>அதன் பதில் “%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>அது வேறொரு நெறிமுறையின் பைட்டுகளை அனுப்பியது</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>அதை வழங்கியவரை இந்தக் கணினி நம்பவில்லை</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>அது வேறொரு ஹோஸ்ட் பெயருக்கு வழங்கப்பட்டது</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>அது காலாவதியாகிவிட்டது</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>அது இன்னும் செல்லுபடியாகவில்லை</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>அதைச் சரிபார்க்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>இந்தப் போர்ட்டுக்கு http:// பயன்படுத்தவும், அல்லது https பேசும் போர்ட்டைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>இந்தப் போர்ட்டுக்கு http:// பயன்படுத்தவும், அல்லது svnserve-இன் போர்ட்டைப் பயன்படுத்தவும், அது வழக்கமாக 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>இந்தப் போர்ட்டுக்கு svn:// பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>scheme-ஐயும் போர்ட்டையும் சரிபார்க்கவும்: svnserve வழக்கமாக 3690-இலும், வலைச் சேவையகங்கள் 80 மற்றும் 443-இலும் இணைப்புகளை ஏற்கும்</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 %2 பேசவில்லை: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>களஞ்சியம்</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>படித்தல்</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>கமிட் செய்தல்</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>சான்றிதழ்</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>கடிகாரம்</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>பயனர் கமிட் செய்யலாம்; சோதனை எதையும் கமிட் செய்யவில்லை</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>முயலவில்லை: நேரம் இல்லை</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>முயலவில்லை: Subversion சேவையகம் எதுவும் பதிலளிக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 பதிலளிக்கிறது</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>முயலவில்லை: நம்பிக்கையற்ற சேவையகத்துக்கு எதுவும் அனுப்பப்படாது</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>முயலவில்லை: உள்நுழையவில்லை</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>காணவில்லை: சேவையகம் எதையும் காட்டவில்லை</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>முயலவில்லை: படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>முயலவில்லை: களஞ்சியம் இல்லை</translation>
    </message>
    <message>
        <source>The user can read</source>
        <translation>பயனர் படிக்கலாம்</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>உள்நுழையாமல் யாரும் கமிட் செய்ய முடியாது</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>உள்நுழையாமல் யாரும் படிக்க முடியாது</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>களஞ்சியத்தின் பயனரையும் கடவுச்சொல்லையும் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 உள்நுழைகிறது, ஆனால் கமிட் செய்ய உரிமை இல்லை</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 உள்நுழைகிறது, ஆனால் படிக்க உரிமை இல்லை</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>களஞ்சியத்தின் கோப்புறைக்குப் படிக்கும் மற்றும் எழுதும் அணுகலை (rw) %1-க்குக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>%1-இல் களஞ்சியம் இல்லை</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>URL-இன் பாதையைச் சரிபார்க்கவும்: அது களஞ்சியத்தின் பெயரில் தொடங்கும்</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>வலைச் சேவையகம்; இந்த URL-இல் Subversion இல்லை: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>ஹோஸ்ட், போர்ட், பாதை ஆகியவற்றைச் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>சேவையகம் பிழையுடன் பதிலளிக்கிறது: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Subversion சேவையகத்தின் பதிவுக் கோப்பைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>%1-க்கு அணுகல் மறுக்கப்பட்டது: பயனர் அல்லது கடவுச்சொல் தவறு</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>பயனரையும் கடவுச்சொல்லையும் சரிபார்க்கவும்; இரண்டிலும் பெரிய, சிறிய எழுத்துகள் வேறுபடும்</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>சேவையகம் %1-க்குத் திருப்பிவிடுகிறது</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>அந்த URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>சான்றிதழ் நம்பகமானது</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>சான்றிதழ் நம்பகமானதல்ல: %1. உரியவர் %2, வழங்கியவர் %3, செல்லுபடி %4 முதல் %5 வரை, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>%1 ஆக உள்நுழைந்தது</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>சேவையகம் இதுவரை பயனரைக் கேட்கவில்லை</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>களஞ்சியம், திருத்தம் (revision) %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>சேவையகம் தன் பதிப்பைத் தெரிவிக்கவில்லை</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 அல்லது அதற்குப் பிந்தையது</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>சேவையகத்தைப் புதுப்பிக்கவும்</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>சேவையகம் தன் நேரத்தைத் தெரிவிக்கவில்லை</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>முயலவில்லை: முயல URL இல்லை</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh வேலை செய்யாது: சேவையகங்களின் Subversion கிளையன்ட் http, https, svn ஆகியவற்றைப் பேசும்</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>களஞ்சியத்தை https வழியாக வழங்கி, அந்த URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// ஒரு கணினியின் கோப்புறையைக் குறிக்கும்: ஒவ்வொரு கணுவும் தனித்தனிக் கோப்புறையைப் பயன்படுத்தும்</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>களஞ்சியத்தை https அல்லது svn வழியாக வழங்கி, அந்த URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>களஞ்சியத்தின் URL-இல் scheme இல்லை</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion-க்கு %1:// தெரியாது</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>http://, https:// அல்லது svn:// எனத் தொடங்கும் URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>இது URL அல்ல</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>உங்கள் களஞ்சியத்தின் URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>களஞ்சியத்தின் URL-இல் ஹோஸ்ட் இல்லை</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>இது மூல carbon.xml-இன் URL, இது எங்கும் செல்லாது</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>களஞ்சியத்தின் URL-இல் போர்ட் 0 உள்ளது</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>களஞ்சியத்தின் URL-இல் பயனர் உள்ளது</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>அதை அகற்றவும்: பயனருக்கும் கடவுச்சொல்லுக்கும் தனி இடங்கள் உள்ளன</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>கிளஸ்டர் உறுப்புரிமை (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>கோப்பு அல்ல; கோப்புறை, பைப் அல்லது சாதனம்</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>உரிய இடத்தில் வைக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>(no id)</source>
        <translation>(id இல்லை)</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>முகவரி இல்லை</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>ஆஃப்செட் %1</translation>
    </message>
    <message>
        <source>commits to Subversion</source>
        <translation>Subversion-இல் கமிட் செய்கிறது</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>முழுப் பகிர்வு</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>குறைந்தபட்ச உயர் கிடைப்புநிலை</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>தனிப்பயன்</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 கணு</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 கணுக்கள்</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 பிழை</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 பிழைகள்</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 எச்சரிக்கை</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 எச்சரிக்கைகள்</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 குறிப்பு</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 குறிப்புகள்</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>மேலும் %1</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>ரிசீவர்</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>இண்டெக்சர்</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>அனலைசர்</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>டாஷ்போர்டு</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>ரிசீவர்கள்</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>இண்டெக்சர்கள்</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>அனலைசர்கள்</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>டாஷ்போர்டுகள்</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>எல்லாப் பங்குகளும்</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>பங்கு இல்லை</translation>
    </message>
    <message>
        <source>Thrift %1</source>
        <translation>Thrift %1</translation>
    </message>
    <message>
        <source>Binary %1</source>
        <translation>Binary %1</translation>
    </message>
    <message>
        <source>Spark %1</source>
        <translation>Spark %1</translation>
    </message>
    <message>
        <source>Spark web UI %1</source>
        <translation>Spark பக்கங்கள் %1</translation>
    </message>
    <message>
        <source>Port offsets differ</source>
        <translation>போர்ட்கள் ஆஃப்செட்டால் வேறுபடும்</translation>
    </message>
    <message>
        <source>No additional ports</source>
        <translation>தனிப் போர்ட்கள் இல்லை</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a range: receiver1 to 80</comment>
        <translation>%1 முதல் %2 வரை</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>கிளஸ்டர்</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binary</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA ஒத்திசைவு</translation>
    </message>
    <message>
        <source>management</source>
        <translation>மேலாண்மை</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark பக்கங்கள்</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 தரவுத்தளம்</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 தரவுத்தளங்கள்</translation>
    </message>
    <message>
        <source>Cluster port %1</source>
        <translation>கிளஸ்டர் போர்ட் %1</translation>
    </message>
    <message>
        <source>Cluster ports %1 to %2</source>
        <translation>கிளஸ்டர் போர்ட்கள் %1 முதல் %2 வரை</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>இன்னும் கணுக்கள் இல்லை</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>கிளஸ்டர் %1</translation>
    </message>
    <message>
        <source>connection passed</source>
        <translation>இணைப்பு உறுதி</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>எச்சரிக்கை</translation>
    </message>
    <message>
        <source>error</source>
        <translation>பிழை</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>சோதிக்கவில்லை</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation>சேவைகள்: %1.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>சரி</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>உறுதி</translation>
    </message>
    <message>
        <source>all %1 services</source>
        <translation>%1 சேவைகளும்</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>எல்லாக் கணுக்களும்</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>சேவைகள்</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>custom அமைவடிவத்தைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>“%1” ஆதரிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup இந்தத் தயாரிப்பை ஆதரிக்காது.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1-க்கு %2 கிடையாது</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>அதன் வழிகாட்டிகள் வேறு அமைவடிவங்களை விவரிக்கின்றன.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>%1 அமைவடிவத்தைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>தயாரிப்புத் தொகுப்பு இல்லை</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>அதிலிருந்தே பொதிகள் உருவாக்கப்படும்.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>தொகுப்பின் கோப்புறையை அல்லது zip-ஐக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>கிளஸ்டரில் கணுக்கள் இல்லை</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>அதன் கணுக்களைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 மட்டுமே நன்கறிந்த உறுப்பினர்</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>அது நின்றிருக்கும்போது எந்தக் கணுவும் சேர முடியாது.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>இரண்டாவது கணுவைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Fewer than two %1 nodes are well-known members</source>
        <translation>நன்கறிந்த உறுப்பினர்களாக இருக்க வேண்டிய %1 கணுக்கள் இரண்டுக்கும் குறைவு</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>அவற்றில் ஒன்றும் இயங்காதபோது எந்தக் கணுவும் சேர முடியாது.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>ஒவ்வொரு கணுவும் மற்ற எல்லாவற்றையும் பட்டியலிடச் செய்யவும்</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>%1-இன் Spark executor-கள் Secure Vault இல்லாமல் அந்தக் கோப்பைப் படிக்கின்றன.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>சேவையகத்தின் கணக்கு மட்டுமே அந்தக் கோப்பைப் படிக்க அனுமதிக்கவும்</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>%1 கணுக்களில் ஒவ்வொன்றும் மற்ற எல்லாவற்றையும் பட்டியலிடுகிறது</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>ஒவ்வொரு புதிய கணுவும் எல்லாக் கணுக்களிலும் ஒரு கோப்பை மாற்றும். முதலில் தொடங்கும் ரிசீவர்கள் மட்டுமே நன்கறிந்த உறுப்பினர்களாக இருக்கலாம்: ஒரு கணு தொடங்கும்போது ஒரு ரிசீவராவது இயங்கினால், மற்றவை அவை வழியாக அறியப்படும்.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>ரிசீவர்களை மட்டும் பட்டியலிடவும்</translation>
    </message>
    <message>
        <source>No node is %1</source>
        <translation>எந்தக் கணுவும் %1 அல்ல</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>கிளஸ்டருக்கு ஒவ்வொரு பங்கும் குறைந்தது ஒருமுறை தேவை.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>ஒரு கணுவுக்கு %1 பங்கைக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1-க்குப் பங்கு இல்லை</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>அது தொடங்கும், ஆனால் எதுவும் செய்யாது.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>அது என்ன செய்ய வேண்டும் எனத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1-க்குப் பல பங்குகள் உள்ளன</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>முழுப் பகிர்வில் ஒவ்வொரு கணுவுக்கும் ஒரு பங்கு மட்டுமே.</translation>
    </message>
    <message>
        <source>Only one %1 node</source>
        <translation>ஒரே ஒரு %1 கணு உள்ளது</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>அது நின்றிருக்கும்போது அதன் வேலையை எதுவும் செய்யாது.</translation>
    </message>
    <message>
        <source>Add a second %1 node</source>
        <translation>இரண்டாவது %1-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>ஒரே ஒரு ரிசீவர் கணு உள்ளது</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>அது செயலிழந்தால் நிகழ்வுகள் இழக்கப்படும்.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>இரண்டாவது ரிசீவரைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>%1 ரிசீவர்கள்; HA பயன்முறையில் இரண்டு மட்டுமே</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1, %2 இரண்டும் event processor-ஐ HA பயன்முறையில் இயக்குகின்றன. மற்றவற்றில் அது single பயன்முறையிலேயே இருக்கும், எனவே நிகழ்நேர execution plan-கள் அங்கே ஒவ்வொரு நிகழ்வையும் மீண்டும் வெளியிடும்.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>இரண்டு ரிசீவர்களை மட்டும் வைக்கவும், அல்லது நிகழ்நேர execution plan-களை நிலைநிறுத்த வேண்டாம்</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%2 ஷார்டுகளுக்கு %1 இண்டெக்சர்கள்</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>ஷார்டு இல்லாத இண்டெக்சருக்கு வேலை இல்லை. முதல் தொடக்கத்துக்குப் பின் ஷார்டுகளின் எண்ணிக்கையை மாற்ற முடியாது.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>%1 இண்டெக்சர்களை மட்டும் வைக்கவும், அல்லது தயாரிப்புத் தொகுப்பின் analytics-config.xml-இல் shardCount-ஐ உயர்த்தவும்</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>குறைந்தபட்ச HA-இல் இரண்டு கணுக்கள், இந்தத் திட்டத்தில் %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1-க்கு நான்கு பங்குகளும் இல்லை</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>குறைந்தபட்ச HA-இல் ஒவ்வொரு கணுவும் எல்லாவற்றையும் செய்யும்.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>அதற்கு நான்கு பங்குகளையும் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>இரண்டு கணுக்களில் split brain அபாயம் உள்ளது</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>அவற்றுக்கு இடையிலான பிணையம் செயலிழந்தால், இரண்டும் செயலுக்கு வந்து ஒவ்வொரு நிகழ்வையும் இரண்டு முறை வெளியிடும்.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>பிணையம் செயலிழந்தபின் அவற்றில் ஒன்றை மறுதொடக்கம் செய்யவும்</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 ஆனது integrator-இன் போர்ட்களைக் கொண்டுள்ளது</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>தொகுப்பின் இரண்டு சேவையகங்களும் ஒரே கணினியில் இயங்க, அதில் ஆஃப்செட் %1 உள்ளது.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>ஆஃப்செட் %1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>கிளஸ்டருக்கு டொமைன் இல்லை</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>கணுக்கள் அதன் பெயரால் ஒன்றையொன்று கண்டறிகின்றன.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>wso2.das.domain-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>“%1” டொமைனில் இடைவெளிகள் உள்ளன</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>அது ஒரு குழுப் பெயர்; ஒவ்வொரு கணுவிலும் ஓர் இடைவெளி கூட மாறாமல் ஒன்றாக இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>இடைவெளிகளை அகற்றவும்</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>“%1” தரவுத்தளத்துக்குப் பெயர் இல்லை</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>நிகழ்வுச் சேமிப்பகத்துக்குத் தரவுத்தளம் இல்லை</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>மூல அமைப்பில் அது ஒவ்வொரு கணுவிலும் ஒரு கோப்பு; மற்றவை அதைப் பார்க்க முடியாது.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>“%1”-ஐத் தரவுத்தளப் பெயராகப் பயன்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>எழுத்துகள், இலக்கங்கள், அடிக்கோடு, இடைக்கோடு, $ ஆகியவற்றுக்கு மேற்கோள் குறி தேவையில்லை; அதிகபட்சம் 64.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1, %2 இரண்டும் ஒரே தரவுத்தளம்: %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>அது வேலை செய்யும், ஆனால் அவற்றைத் தனித்தனியாகக் காப்புப்பிரதி எடுக்கவோ நகர்த்தவோ காலி செய்யவோ முடியாது.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>அதன் முகவரியை அல்லது ஹோஸ்ட் பெயரை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>ஹோஸ்டை மட்டும் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>“%1” ஹோஸ்ட் அல்ல</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>ஹோஸ்ட் பெயரை அல்லது IP முகவரியை, போர்ட் இன்றி உள்ளிடவும்.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 ஒவ்வொரு கணுவிலும் வேறு கணினியைக் குறிக்கும்</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>கணுக்கள் அடையும் சேவையக முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 போர்ட் அல்ல</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>போர்ட்கள் 1 முதல் 65535 வரை.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>ஒவ்வொரு தரவுமூலமும் அதைக் கொண்டே உள்நுழைகிறது.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>URL விருப்பத்தேர்வுகளில் கடவுச்சொல் உள்ளது</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>அது திட்டத்திலும், ஒவ்வொரு வேறுபாட்டிலும், சேவையகங்களின் பதிவுகளிலும் இருக்கும்.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>அதை அகற்றவும்</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>URL விருப்பத்தேர்வுகள் “%1” எனத் தொடங்குகின்றன</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>URL-இன் “?” தானாகவே சேர்க்கப்படும்.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>URL விருப்பத்தேர்வுகளில் “&amp;amp;” உள்ளது</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>எழுதும்போது மதிப்புகள் escape செய்யப்படும்; இது இரண்டு முறை escape செய்யப்படும்.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>வெறும் &amp; பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>“%1” URL விருப்பத்தேர்வு அல்ல</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>விருப்பத்தேர்வுகள் key=value வடிவில் இருக்கும், பிரிப்பான் &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>அதைத் திருத்தவும் அல்லது அகற்றவும்</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 Connector/J-இன் வகுப்பு அல்ல</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>அது %1, Connector/J 8 முதல் %2.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>அது %1. பழைய பெயர் இன்னும் வேலை செய்யும், ஆனால் எச்சரிக்கையைப் பதிவு செய்யும்.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>எந்தத் தரவுமூலமும் திறக்காது.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>“%1” jar அல்ல</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J பெரும்பாலும் jar-ஐக் கொண்ட காப்பகமாகவே பதிவிறக்கப்படும்.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>jar-ஐயே குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1-க்கு id இல்லை</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>“%1”-ஐ id ஆகப் பயன்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>அதிகபட்சம் 64 எழுத்துகள், எண்கள், புள்ளிகள், அடிக்கோடுகள், இடைக்கோடுகள். எழுத்தில் அல்லது எண்ணில் தொடங்கவும்.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>அதற்கு %1 எனப் பெயரிடவும்</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>இரண்டு கணுக்களுக்கு %1 என்ற பெயர் உள்ளது</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>அவற்றின் பொதிகளுக்கு ஒரே பெயர் இருக்கும்.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>இரண்டாவதற்கு %1 எனப் பெயரிடவும்</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1-க்கு முகவரி இல்லை</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>இந்தக் கணுவை அடைய மற்றக் கணுக்களுக்கு Hazelcast அதையே கொடுக்கிறது.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>கணுவின் IPv4 முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1-க்கு %2 என்ற loopback முகவரி உள்ளது</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>இந்த முகவரியைப் பெறும் மற்ற ஒவ்வொரு கணுவும் தன்னையே அழைக்கும்.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>மற்றக் கணுக்கள் அதை அடையும் முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 தனியொரு கணுவின் முகவரி அல்ல</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>அது அப்படியே மற்றக் கணுக்களுக்குக் கொடுக்கப்படும், ஆனால் எங்கும் செல்லாது.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>கணுவின் சொந்த முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>“%1” IP முகவரி அல்ல</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1-க்கு ஹோஸ்ட் பெயர் இல்லை</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>பயனர்களும் கிளையன்ட்களும் கணுவை அடையும் பெயர் carbon.xml-இல் தேவை.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>அதன் முகவரியைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1-க்கு மேலாண்மை ஹோஸ்ட் பெயர் இல்லை</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>அது அதன் மேலாண்மைக் கன்சோலின் பெயர்.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>அதன் ஹோஸ்ட் பெயரைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>“%1” ஹோஸ்ட் பெயர் அல்ல</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>ஹோஸ்ட் பெயரில் எழுத்துகள், இலக்கங்கள், இடைக்கோடுகள், புள்ளிகள் இருக்கலாம்; scheme, போர்ட், அடிக்கோடு இருக்கக் கூடாது.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>ஹோஸ்ட் பெயரை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1, %2 இரண்டுக்கும் %3 என்ற ஹோஸ்ட் பெயர் உள்ளது</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1-க்கு நிறுவல் கோப்புறை இல்லை</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>அதன் தொகுப்பின் கோப்புறையை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>“%1” நிறுவல் கோப்புறை முழுப் பாதை அல்ல</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>ஸ்கிரிப்ட்களுக்கும் குறியீட்டு இணைப்புக்கும் முழுப் பாதை தேவை.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1, %2 இரண்டுக்கும் %3-இல் ஒரே நிறுவல் கோப்புறை உள்ளது</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>ஒவ்வொரு கணுவுக்கும் தனித் தொகுப்பு தேவை.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>ஒவ்வொரு கணுவுக்கும் தனிக் கோப்புறை கொடுக்கவும்</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1-க்குத் தரவுத்தளம் இல்லை</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>அதன் உள்ளகப் பதிவகமான WSO2_CARBON_DB-க்குத் தனித் தரவுத்தளம் தேவை.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1, %2 இரண்டும் %3 தரவுத்தளத்தைப் பகிர்கின்றன</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 பகிரப்பட்ட %2 தரவுத்தளத்தைத் தன்னுடையதாகப் பயன்படுத்துகிறது</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>அதன் உள்ளகப் பதிவகம் எல்லாக் கணுக்களும் பகிர்வதுடன் கலந்துவிடும்.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>தயாரிப்புத் தொகுப்பு</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>%1-இன் நிறுவல் கோப்புறை</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>தயாரிப்புத் தொகுப்பைப் பயன்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>தயாரிப்புத் தொகுப்பு %1, ஆனால் திட்டம் %2-க்கானது</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>ஒரு பதிப்பின் கோப்புகள் மற்றவற்றின் கோப்புகளிலிருந்து வேறுபடும்.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>திட்டத்தை %1-க்கு அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>தயாரிப்புத் தொகுப்பில் %1 இல்லை</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>கணுக்களுக்கு அதில் மாற்றங்கள் தேவை.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>தொகுப்பைப் பதிவிறக்கியபடியே பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>அதில் %1 உள்ளது.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>அதில் %1 இல்லை.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>%1-இன் நிறுவல் கோப்புறை %2-இன் தொகுப்பு அல்ல</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>தயாரிப்புத் தொகுப்பை அங்கே விரிக்கவும்</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>ஒருபோதும் இயங்காத தொகுப்பைப் பயன்படுத்தவும், அல்லது கோப்பை நீக்கவும்</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1, %2 இரண்டுக்கும் ஒரே கணு id உள்ளது</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1-இல் சேவையகம் இயங்குகிறது: செயல்முறை %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>சேவையகம் தொடங்கும்போது மட்டுமே தன் கோப்புகளைப் படிக்கும்.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>அதன் கோப்புகள் மாறும் முன் அதை நிறுத்தவும்</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 ஏற்கெனவே தொடங்கப்பட்டுள்ளது: அதில் wso2carbon.pid உள்ளது</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>அந்த இயக்கத்தின் தரவு அதில் இருக்கலாம்.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>ஒருபோதும் இயங்காத தொகுப்பைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1-இல் hazelcast.xml உள்ளது, அது இந்தத் திட்டத்தின் உறுப்பினர்களுக்குப் பதிலாகச் செயல்படும்</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>axis2.xml-இன் பிணைய அமைப்புகளுக்குப் பதில் சேவையகம் அதைப் படிக்கும்.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1-ஐ அகற்றவும்</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: %2 கோப்பும் ஏற்றப்படுகிறது, ஆனால் அது XML அல்ல</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: %2 கோப்பும் ஏற்றப்படுகிறது, அது %3-ஐ மீண்டும் வரையறுக்கிறது</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>சேவையகம் அந்தக் கோப்புறையின் ஒவ்வொரு *-datasources.xml-ஐயும் படிக்கும்; அத்தகைய பிழைக்குப் பின் வேறு தரவுமூலம் எதையும் படிக்காது.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>அதை அகற்றவும், அல்லது -datasources.xml என முடியாதபடி பெயரை மாற்றவும்</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>அதில் das-setup கோப்புறை உள்ளது</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>தயாரிப்புத் தொகுப்பு ஏற்கெனவே அமைக்கப்பட்டுள்ளது: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>திட்டம் மாற்றாவிட்டால் ஒவ்வொரு கணுவும் இந்த அமைப்புகளைப் பெறும்.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>அது இல்லாமல் சேவையகம் தொடங்கும், ஒரு பிழையைப் பதிவு செய்யும், எதையும் ஒத்திசைக்காது.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>காலியான போர்ட்டைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>%2-க்குப் போர்ட் %1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>கணுக்களை வெவ்வேறு கணினிகளில் வைக்கவும்</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>%2-க்கு ஆஃப்செட் %1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1, %2 இரண்டும் %3:%4-ஐப் பகிர்கின்றன</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast அவற்றில் ஒன்றை அடுத்த காலிப் போர்ட்டுக்கு நகர்த்தும்; மற்றக் கணுக்கள் அங்கே தேடுவதில்லை.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>போர்ட் ஆஃப்செட் %1 செல்லாது</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>ஆஃப்செட் 0 அல்லது அதற்கு மேல் இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>அது ஒரு போர்ட்டை %1-க்கு நகர்த்தும்; 65535 கடைசிப் போர்ட்.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 ஆனது %2-ஐ இரண்டு முறை திறக்கிறது</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>அதன் இரண்டு சேவைகளுக்கு அந்தப் போர்ட் தேவை.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1, %2 இரண்டும் %3-ஐத் திறக்கின்றன</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3, and further ports: %4</source>
        <translation>%1, %2 இரண்டும் %3-ஐயும் வேறு போர்ட்களையும் திறக்கின்றன: %4</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>கிளஸ்டர் போர்ட்டுக்கு அந்தக் கணினியின் வேறு எந்தச் சேவையும் பயன்படுத்தாத எண் தேவை; ஆஃப்செட் அதை நகர்த்தாது.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>அவை %1-இல் மோதுகின்றன. இரண்டாவதாகத் தொடங்குவது தோல்வியடையும். ஒரே கணினியில் உள்ள கணுக்களுக்கு வெவ்வேறு ஆஃப்செட்கள் தேவை.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>கணு %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark தன் எல்லா master-களுக்கும் காத்திருப்பதால், அது ஒருபோதும் தொடங்காது.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark-க்குக் குறைந்தது ஒரு master தேவை</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>காத்திருப்பு Spark master இல்லை</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>இரண்டுக்குப் போதுமான அனலைசர் கணுக்கள் உள்ளன.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>“%1” ஒரு முழுப் பாதை அல்ல</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>இணைப்பு ஒவ்வொரு அனலைசர் கணுவிலும் ஒரே இடத்தில் இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>அனலைசர் கணுக்களின் நிறுவல் கோப்புறைகள் வேறுபடுகின்றன</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark எல்லா இடங்களிலும் ஒரே பாதையைப் பயன்படுத்துகிறது: ஒவ்வோர் நிறுவல் கோப்புறைக்கும் ஒரு குறியீட்டு இணைப்பு.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 ஓர் நிறுவல் கோப்புறை</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>இணைப்பு அதன் இலக்கு உள்ள இடத்திலேயே இருக்க முடியாது.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1, %2 இரண்டும் %3-இல் ஒரே இணைப்பைப் பகிர்கின்றன</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>அது ஒரே ஓர் நிறுவல் கோப்புறையை மட்டுமே சுட்டுகிறது; இரு கணுக்களின் executor-களும் அதிலிருந்தே இயங்கும்.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>அனலைசர் கணுக்களை வெவ்வேறு கணினிகளில் வைக்கவும்</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>ZooKeeper குவோரம் காலியாக உள்ளது</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>HBase அதன் மூலமே கண்டறியப்படுகிறது; அது இல்லாவிட்டால் ஒவ்வொரு கணுவும் தன்னையே கேட்கும்.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>ZooKeeper ஹோஸ்ட்களை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>ஹோஸ்ட் பெயர்களை மட்டும் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>குவோரத்தில் ஹோஸ்ட்கள் மட்டுமே இருக்கும்; அவற்றின் போர்ட் தனி மதிப்பு.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>குவோரத்தில் ஒரு ஹோஸ்ட் இருமுறை உள்ளது</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>அதை ஒருமுறை மட்டும் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>%1 உறுப்பினர் கொண்ட குவோரம் இரட்டைப்படை</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>%1 உறுப்பினர் கொண்ட குவோரத்தைவிட அதிகச் செயலிழப்புகளை இது தாங்காது.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>ஏதேனும் ஹோஸ்ட் விடுபட்டுள்ளதா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>2181-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>host:port என உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>%1:60000-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>“%1” host:port வடிவில் இல்லை</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>NameNode-இன் hdfs://host:port-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS-க்கு முகவரி இல்லை</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 தன் சுட்டுத் தரவை அங்கே வைக்கிறது.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>hdfs://host:port என உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>hdfs://%1-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>“%1” hdfs://host:port வடிவில் இல்லை</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS பயன்படுத்தப்படவில்லை</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 தன் சுட்டுத் தரவைத் தன் சொந்த வட்டுகளில் வைக்கிறது.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>அதை விட்டுவிடவும்</translation>
    </message>
    <message>
        <source>%1 is not in the hosts table</source>
        <translation>%1 ஹோஸ்ட் அட்டவணையில் இல்லை</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>ஒவ்வொரு கணுவும் எல்லா Hadoop ஹோஸ்ட் பெயர்களின் முகவரிகளையும் DNS அல்லது தன் hosts கோப்பு மூலம் கண்டறிய வேண்டும்.</translation>
    </message>
    <message>
        <source>Add it to the hosts table, or to DNS</source>
        <translation>அதை அங்கே சேர்க்கவும், அல்லது DNS அதை அறிவதை உறுதிசெய்யவும்</translation>
    </message>
    <message>
        <source>A host name in the hosts table is missing</source>
        <translation>ஹோஸ்ட் அட்டவணையின் ஒரு வரியில் பெயர் இல்லை</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>அது hosts கோப்பைச் சிதைக்கும்.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>அந்த வரியை அகற்றவும்</translation>
    </message>
    <message>
        <source>The hosts table contains %1 twice</source>
        <translation>ஹோஸ்ட் அட்டவணையில் %1 இருமுறை உள்ளது</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>முதல் வரியே செல்லும்.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>இரண்டாம் வரியை அகற்றவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>“%1” ஒரு IPv4 முகவரி அல்ல</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>அது %1-ஐக் குறிக்கிறது.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>ஹோஸ்டின் முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>அந்தப் பெயரைத் தேடும் ஒவ்வொரு கணுவும் தன்னையே கேட்கும்.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>கணுக்கள் காணும் முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>கணுக்களை எதுவும் ஒத்திசைப்பதில்லை</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>ஒரு கணுவில் நிலைநிறுத்துவது மற்ற கணுக்களைச் சென்றடையாது.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>ஒவ்வொரு பயன்பாட்டையும் ஒவ்வொரு கணுவிலும் நிலைநிறுத்தவும், அல்லது Subversion-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>களஞ்சியத்திற்கு URL இல்லை</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>ஒரு Subversion களஞ்சியத்தின் URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>அது http://, https:// அல்லது svn:// எனத் தொடங்கும்.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>அதற்கு முன் http:// சேர்க்கவும்</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh இங்கே வேலை செய்யாது</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>சேவையகங்களின் Subversion கிளையன்ட் http, https, svn ஆகியவற்றை மட்டுமே அறியும்.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>களஞ்சியத்தின் URL ஓர் இடக்குறி</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>அது ஒரு வழிகாட்டியிலிருந்தோ தயாரிப்புத் தொகுப்பிலிருந்தோ வந்தது; எங்கும் இட்டுச் செல்லாது.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>பயனருக்கும் கடவுச்சொல்லுக்கும் தனி இடங்கள் உள்ளன; இங்கே இருந்தால் பதிவுகளிலும் வேறுபாடுகளிலும் தெரியும்.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>களஞ்சியத்திற்குப் பயனர் இல்லை</translation>
    </message>
    <message>
        <source>The node that commits needs a user with write access.</source>
        <translation>கமிட் செய்யும் கணு எழுதுகிறது; அதைச் சில களஞ்சியங்களே எவருக்கும் அனுமதிக்கும்.</translation>
    </message>
    <message>
        <source>Choose the node that commits</source>
        <translation>கமிட் செய்யும் கணுவைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Commit on %1</source>
        <translation>%1 கமிட் செய்யட்டும்</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>எந்தக் கணுவும் கமிட் செய்வதில்லை</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>சரியாக ஒரு கணுவே கமிட் செய்யும். வழக்கமாக ரிசீவர் கணு தேர்ந்தெடுக்கப்படும்.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>%1 என்ற பெயரில் கணு இல்லை</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>எனவே எதுவும் கமிட் செய்யாது.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 கமிட் செய்கிறது, ஆனால் அது ரிசீவர் கணு அல்ல</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>ரிசீவர் கணுக்கள் முதலில் தொடங்குகின்றன; எனவே கமிட் செய்யும் கணு அவற்றில் ஒன்றாக இருப்பதே சிறந்தது.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Subversion கிளையன்ட் எதுவும் குறிப்பிடப்படவில்லை</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>“%1”-இல் ${ உள்ளது</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>சேவையகம் ${name}-க்குப் பதில் ஒரு முறைமைப் பண்பை இடும்.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>மதிப்பையே உள்ளிடவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>“%1”-இல் @das-setup: உள்ளது</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>Ansible விநியோகம் அது உள்ள இடத்தில் கடவுச்சொற்களை இடும்.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>வேறு மதிப்பை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>ஒரு மதிப்பில் வரி முறிவு, கட்டுப்பாட்டு எழுத்துக்குறி அல்லது திசைக் குறி உள்ளது</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>அதை ஒரு கோப்பின் ஒரே வரியில் எழுத முடியாது, அல்லது அது வேறொன்றாகத் தோன்றும்.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>“%1”-ஐச் சுற்றி இடைவெளிகள் உள்ளன</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>சேவையகங்கள் அவற்றை மதிப்பின் பகுதியாகவே கொள்ளும்.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>அவற்றை அகற்றவும்</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>பதிவை இந்த வரியிலிருந்து படிக்கவும்</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>பதிவு இல்லை</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>நிறுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>%1 வி.யில் தொடங்கியது</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>ஒருங்கிணைப்பாளர்</translation>
    </message>
    <message>
        <source>stores running</source>
        <translation>சேமிப்பகங்கள் தயார்</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark master</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark worker</translation>
    </message>
    <message>
        <source>Spark client</source>
        <translation>Spark client</translation>
    </message>
    <message>
        <source>HA %1</source>
        <translation>HA %1</translation>
    </message>
    <message>
        <source>commits artifacts</source>
        <translation>ஆர்ட்டிஃபாக்ட்களை கமிட் செய்கிறது</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>தரவுத்தளத்தின் எழுத்துக்குறித் தொகுதி ஒரு சுட்டுக்கு அனுமதிக்கப்பட்டதைவிட அதிக பைட்டுகளை எடுக்கிறது</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>அதை நீக்கி, CHARACTER SET latin1 உடன் உருவாக்கி, தொகுப்பின் ஸ்கிரிப்டை மீண்டும் இயக்கவும்</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>MySQL 5.6-க்கான ஸ்கிரிப்ட் புதிய சேவையகத்தில் இயங்கியது</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>தரவுத்தளத்தை நீக்கி, மீண்டும் உருவாக்கி, இயக்கக் கையேடு சொல்வதுபோல் -Dsetup இல்லாமல் ஸ்கிரிப்டை இயக்கவும்</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>max_connections-ஐ உயர்த்தவும்: ஒவ்வொரு கணுவும் ஒவ்வொரு தரவுத்தளத்துடனும் சுமார் 50 இணைப்புகளைத் திறக்கும்</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>JDBC URL-இன் ஒரு விருப்பத்தேர்வு தரவுத்தளப் பெயராகக் கொள்ளப்பட்டது: “?” விடுபட்டுள்ளது</translation>
    </message>
    <message>
        <source>Deploy the plan again: das-setup apply</source>
        <translation>das-setup apply மூலம் URL-ஐ மீண்டும் எழுதவும்</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>ஒரு தரவுத்தளம் இல்லை</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>அதை உருவாக்கவும்: das-setup databases அதற்கான SQL-ஐக் காட்டும்</translation>
    </message>
    <message>
        <source>Test the connection with das-setup probe. Compare the datasource with cipher-text.properties</source>
        <translation>das-setup probe மூலம் கணக்கைச் சோதிக்கவும்; தரவுமூலத்தை cipher-text.properties உடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>Check address, port and firewall. Run das-setup probe on this node</source>
        <translation>இந்தக் கணுவில் das-setup probe-ஐ இயக்கி, அதன் முகவரி, போர்ட், ஃபயர்வாலைச் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>தரவுத்தள ஸ்கிரிப்டின் ஒரு கூற்று தோல்வியடைந்தது</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>அதன் கீழுள்ள காரணத்தைப் படிக்கவும்; பாதியில் நின்ற ஸ்கிரிப்டுக்குக் காலியான தரவுத்தளம் தேவை</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>ஒரு தரவுத்தளத்தின் அட்டவணைகளை உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>இயக்கக் கையேடு சொல்வதுபோல், காலியான தரவுத்தளத்தில் தொகுப்பின் ஸ்கிரிப்டைக் கைமுறையாக இயக்கவும்</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>ஒரு தரவுமூலத்தின் வழங்குநர் இயக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>analytics-datasources.xml-இல் வழங்குநரின் வரியைக் கருத்துரையிலிருந்து வெளியே எடுக்கவும்</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>ஒரு தரவுமூலக் கோப்பு சரியான XML அல்ல; பெரும்பாலும் URL-இல் தனியான &amp; காரணம். அதன் தரவுமூலங்கள் எதுவும் இல்லை</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>அந்த வரி குறிப்பிடும் கோப்பில் &amp;amp; என எழுதவும்</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>இரண்டு தரவுமூலங்களுக்கு ஒரே பெயர்</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>இரண்டாவதை அகற்றவும்; அது பெரும்பாலும் அசலின் அருகிலுள்ள *-datasources.xml நகல்</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>ஒரு தரவுமூலத்தின் வழங்குநரை ஏற்ற முடியவில்லை</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>கோப்பிலுள்ள வழங்குநர் வகுப்பை மூலக் கோப்புடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>ஒரு கோப்பின் தரவுமூலங்களை அமைக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>வரியின் முடிவிலுள்ள காரணத்தைப் படிக்கவும்</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>கணு தொடங்கியபோது HDFS பாதுகாப்புப் பயன்முறையில் இருந்தது</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>NameNode அதிலிருந்து வெளியேறும் வரை காத்திருந்து, கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>தரவுத்தளம் சேமிப்பகம் அறியாத பெயரைத் தெரிவிக்கிறது</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>MySQL Connector/J-ஐப் பயன்படுத்தவும்: MariaDB-இன் இயக்கி வேறு தயாரிப்புப் பெயரைத் தருகிறது</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>ஒரு சேமிப்பகத்தின் தரவுத்தளத்துடன் இணைக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Run das-setup probe on this node</source>
        <translation>வரியிலுள்ள SQL செய்தியைப் படிக்கவும்; இந்தக் கணுவில் das-setup probe-ஐ இயக்கிப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>HBase தரவுமூலம் சேமிப்பகம் எதிர்பார்ப்பதுபோல் வரையறுக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>அதைத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase-ஐ அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Run das-setup probe on this node</source>
        <translation>எல்லா HBase, ZooKeeper ஹோஸ்ட் பெயர்களுக்கும் இந்தக் கணுவில் முகவரி கிடைக்கிறதா எனப் பார்த்து, அங்கே das-setup probe-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>HDFS தரவுமூலம் கோப்பு முறைமை எதிர்பார்ப்பதுபோல் வரையறுக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS-ஐ அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Run das-setup probe on this node</source>
        <translation>இந்தக் கணுவில் das-setup probe மூலம் NameNode-இன் பெயரையும் போர்ட்டையும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>ஒரு பதிவுருச் சேமிப்பகத்தை உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>analytics-config.xml-ஐத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml குறிப்பிடும் முதன்மைச் சேமிப்பகம் இல்லை</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>ஒரு பதிவுருச் சேமிப்பகம் குறிப்பிடும் தரவுமூலம் இல்லை</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>analytics-config.xml, analytics-datasources.xml இரண்டிலும் உள்ள பெயர்களை ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>சேமிப்பகங்கள் தயாராக இல்லை; இருந்தும் சேவையகம் அவை இல்லாமலேயே தொடங்குகிறது</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>வரியின் முடிவிலுள்ள காரணத்தைப் படித்து, கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml குறிப்பிடும் தரவுமூலம் இல்லை</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>registry.xml-ஐ master-datasources.xml உடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>registry.xml கேட்கும் JNDI பெயர் எந்தத் தரவுமூலத்திற்கும் இல்லை</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml ஒரே instance-ஐ இருமுறை ஏற்றுகிறது</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>இரண்டாவதை அகற்றவும்</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>முந்தைய தொடக்கத்தின் ஏற்றம் அல்லது ஒரு வளம் கணுவின் சொந்தத் தரவுத்தளத்தில் தடையாக உள்ளது</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>கணுவின் சொந்தத் தரவுத்தளத்தில் அந்தப் பாதையில் உள்ளதை அகற்றவும், அல்லது காலியான ஒன்றுடன் தொடங்கவும்</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>ஓர் ஏற்றம் எந்த instance-ஐயும் குறிப்பிடவில்லை; அது புறக்கணிக்கப்படுகிறது</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>registry.xml-ஐத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>பயனர் சேமிப்பகம் தயாராக இல்லை; அது இல்லாமல் பலவும் தொடங்காது</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>பயனர் தரவுத்தளம், அதன் கணக்கு, அட்டவணைகள், இயக்கி ஆகியவற்றைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>இந்தக் கணு 127.0.0.1-இல் இருப்பதாக மற்ற கணுக்களுக்குச் சொல்லப்படுகிறது</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: das-setup apply</source>
        <translation>localMemberHost-ஐக் கணுவின் முகவரியாக அமைக்கவும்: das-setup apply அதைச் செய்யும்</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml-இல் உள்ள உறுப்பினர் முறை (membership scheme) அறியப்படாதது</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>membershipScheme-ஐ wka என அமைக்கவும்</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>கிளஸ்டரிங்கை அமைக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>அதன் கீழுள்ள காரணத்தைப் படிக்கவும்</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>மிகச் சில கணுக்களே எஞ்சியதால் கணு தன்னை நிறுத்திக்கொண்டது</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>இல்லாத கணுக்களைத் தொடங்கவும், அல்லது நிலையான குவோரத்தைக் குறைக்கவும்</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>தொடக்கத்தை முடிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>சேவையகம் தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 -Dsetup உடன் தொடங்கும்போது இதைப் பதிவுசெய்கிறது; இதனால் தீங்கில்லை</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>செய்வதற்கு எதுவுமில்லை</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>அதைப் பயன்படுத்துவதை நிறுத்தவும், அல்லது கணுவுக்கு வேறு போர்ட் ஆஃப்செட் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>JMX போர்ட் ஏற்கெனவே பயன்பாட்டில் உள்ளது</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Thrift நிகழ்வுகளுக்கான போர்ட் ஏற்கெனவே பயன்பாட்டில் உள்ளது</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>பைனரி நிகழ்வுகளுக்கான போர்ட் ஏற்கெனவே பயன்பாட்டில் உள்ளது</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>நிகழ்வு ஒத்திசைவுப் போர்ட் பயன்பாட்டில் உள்ளது, அல்லது அதன் முகவரி இந்தக் கணுவுடையது அல்ல</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml-இல் உள்ள eventSync-ஐக் கணுவின் முகவரியுடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>HA மேலாண்மைப் போர்ட் பயன்பாட்டில் உள்ளது, அல்லது அதன் முகவரி இந்தக் கணுவுடையது அல்ல</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml-இல் உள்ள management-ஐக் கணுவின் முகவரியுடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>ஒரு போர்ட் ஏற்கெனவே பயன்பாட்டில் உள்ளது</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml எந்தப் பயன்முறையையும் இயக்கவில்லை</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml மற்றக் கணுவுக்கு எங்கும் இட்டுச் செல்லாத முகவரியைத் தருகிறது</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>eventSync, management, presentation ஆகியவற்றின் ஹோஸ்ட் பெயர்களைக் கணுவின் முகவரியாக அமைக்கவும்</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>மாற்று நிலைக் கணு செயலில் உள்ள கணுவின் நிலையைப் பெறவில்லை</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>இரண்டுக்கும் இடையில் HA மேலாண்மைப் போர்ட்டைத் திறந்து, மாற்று நிலைக் கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>மற்றக் கணுவின் நிகழ்வு ஒத்திசைவுப் போர்ட் பதிலளிக்கவில்லை; அந்தக் கணு இயங்காதபோது இது எதிர்பார்த்ததே</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>அது இயங்கினால், இரண்டுக்கும் இடையில் போர்ட்டைத் திறக்கவும்</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>இந்தப் பதிப்பு carbon.spark.master-இன் மதிப்பை அறியாது</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>DAS 3.0.x-இல் local எனவும், பிந்தைய பதிப்புகளில் carbon எனவும் அமைக்கவும்</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark பயன்படுத்த வேண்டிய கிளஸ்டரிங் முடக்கப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>axis2.xml-இல் கிளஸ்டரிங்கை இயக்கவும்</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Spark-க்குக் கொடுக்கப்பட்ட குறியீட்டு இணைப்பு இல்லை</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>ஒவ்வொரு கணுவிலும் ஒரே பாதையில் இல்லத்திற்கான இணைப்பை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>எந்த அனலைசர் கணுவும் Spark master-ஐ இயக்கவில்லை</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>அனலைசர் கணுக்களை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>அனலைசர் அல்லாத கணுவில் ஒரு ஸ்கிரிப்ட் இயங்கவிருந்தது</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>அதை அனலைசர் கணுவில் இயக்கவும்; இந்தக் கணுவின் தொடக்கக் கட்டளையை இயக்கக் கையேட்டுடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>இந்தப் பதிப்பு “local” என்பதில் மட்டுமே தன் சொந்த Spark கிளஸ்டரை அமைக்கும்</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>carbon.spark.master-ஐ local என அமைக்கவும்</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>இந்தப் பதிப்பில் “local” இன்னும் வேலை செய்கிறது, ஆனால் “carbon” என்பதே சரி</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>carbon.spark.master-ஐ carbon என அமைக்கவும்</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Spark கிளஸ்டர் தயாராகும் முன் ஒரு ஸ்கிரிப்ட் இயங்க முயன்றது</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>இது நீடித்தால்: carbon.spark.master.count சொல்லும் எண்ணிக்கையில் அனலைசர் கணுக்களைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>ஒரு Spark worker தொடர்பிழந்தது</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>அந்த அனலைசர் கணு இயங்குகிறதா, அதன் நினைவகம் போதுமா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>ஓர் இண்டெக்சர் கணுவை அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>எல்லா இண்டெக்சர் கணுக்களும் இயங்கி, கிளஸ்டரில் உள்ளனவா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>வேறொரு கணுவும் கமிட் செய்கிறது</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>ஒரே ஒரு கணுவில் மட்டும் AutoCommit-ஐ true என அமைக்கவும்</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>SVNKit, Trilead jar-களை உரிய இடத்தில் வைத்து, மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>Deployment Synchronizer-க்குப் பயன்படுத்தக்கூடிய URL இல்லை</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>carbon.xml-இல் உள்ள DeploymentSynchronizer-ஐத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Subversion களஞ்சியத்தில் கோப்புறையை உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit with das-setup probe</source>
        <translation>கணக்கின் கமிட் செய்யும் உரிமையை das-setup probe மூலம் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Subversion-இலிருந்து ஆர்ட்டிஃபாக்ட்களைப் பெற முடியவில்லை</translation>
    </message>
    <message>
        <source>Test the user with das-setup probe. After a conflict, empty deployment/server and restart the server</source>
        <translation>das-setup probe மூலம் கணக்கைச் சோதிக்கவும்; முரண்பாடு இருந்தால் deployment/server-ஐக் காலியாக்கி மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>ஆர்ட்டிஃபாக்ட்களை Subversion-இல் கமிட் செய்ய முடியவில்லை</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>Deployment Synchronizer தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>Deployment Synchronizer-இன் ஓர் இயக்கம் தோல்வியடைந்தது</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Subversion அறியாத கோப்புகள் தடையாக உள்ளன</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>இது தொடர்ந்தால்: deployment/server-ஐ வேறிடத்திற்கு நகர்த்தி, மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>பதிவைப் படிக்க முடியவில்லை: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>பதிவு ஒரு கோப்பு அல்ல: அது ஒரு பைப் அல்லது சாதனம்</translation>
    </message>
    <message>
        <source>the log cannot be read</source>
        <translation>பதிவைப் படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>பதிவு இல்லை: %1</translation>
    </message>
    <message>
        <source>Start the node, or choose its log with --logs %1=FILE</source>
        <translation>கணுவைத் தொடங்கவும், அல்லது --logs %1=FILE மூலம் அதன் பதிவைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>பதிவில் சேவையகத்தின் வரி எதுவும் இல்லை</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>கணுவைத் தொடங்கவும், அல்லது --logs %1=FILE மூலம் அதன் wso2carbon.log-ஐக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The log does not contain the start of the server</source>
        <translation>பதிவு சேவையகம் தொடங்கிய பின்னரே ஆரம்பிக்கிறது; எனவே அதன் எல்லா வரிகளும் ஒரே இயக்கமாகக் கொள்ளப்படுகின்றன</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>பழைய wso2carbon.log.YYYY-MM-DD-ஐ அதன் அருகில் வைக்கவும்</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>தொடக்கம் %2 வகைப் பணிக்கான %1 சேவையகங்களுக்குக் காத்திருக்கிறது</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>தொடக்கம் %1-க்குக் காத்திருக்கிறது</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>இந்த வரிக்கு மேலுள்ள முதல் பிழையைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>தொடக்கம் முடியவில்லை</translation>
    </message>
    <message>
        <source>Wait for &quot;WSO2 Carbon started in&quot;, then verify again</source>
        <translation>“WSO2 Carbon started in” வரும் வரை காத்திருந்து, மீண்டும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>சேவையகம் நிறுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>Start it again</source>
        <translation>அதை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>கிளஸ்டரிங் முடக்கப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast %1-இலிருந்து உள்ளமைக்கப்படுகிறது; எனவே axis2.xml நடைமுறையில் இல்லை</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>hazelcast.xml அல்லது -Dhazelcast.config-ஐ அகற்றவும்</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>உறுப்பினர் முறை (membership scheme) %1, wka அல்ல: உறுப்பினர் பட்டியல் பயன்படுத்தப்படுவதில்லை</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>கிளஸ்டர் டொமைன் %1, %2 அல்ல: இது தனியொரு கிளஸ்டர்</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast %1 போர்ட்டில் இணைப்புகளை ஏற்கிறது; மற்றவை தேடும் %2-இல் அல்ல</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>%1 போர்ட் பயன்பாட்டில் இருந்தது, அல்லது axis2.xml வேறுபடுகிறது: போர்ட்டை விடுவித்து, das-setup diff மூலம் ஒப்பிட்டு, மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>இந்தக் கணு %2-இல் அல்லாமல் %1-இல் இருப்பதாக Hazelcast மற்றவற்றுக்குச் சொல்கிறது</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>இரண்டும் இயங்கினால், அவற்றுக்கிடையே பிணையம் துண்டிக்கப்பட்டுள்ளது: கிளஸ்டர் போர்ட்டை இரு திசைகளிலும் திறந்து, பின் அவற்றில் ஒன்றை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>%1 left the cluster at %2</source>
        <translation>%1 %2-க்கு வெளியேறியது, திரும்ப வரவில்லை</translation>
    </message>
    <message>
        <source>%1 lost the connection at %2</source>
        <translation>%1 அதை %2-க்கு இழந்தது</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>%1 உடன் ஒரே கிளஸ்டரில் இருப்பதை எந்தப் பதிவும் காட்டவில்லை</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>டொமைன், முகவரிகள், உறுப்பினர்களை ஒப்பிட்டு (das-setup diff), கிளஸ்டர் போர்ட்டை இரு திசைகளிலும் திறக்கவும்</translation>
    </message>
    <message>
        <source>Not verified with %1: a log is missing, or a server is still starting</source>
        <translation>%1 உடன் ஒரே கிளஸ்டரில் இருப்பது உறுதியாகவில்லை: ஒரு பதிவு இல்லை, அல்லது ஒரு தொடக்கம் முடியவில்லை</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 கிளஸ்டரில் உள்ளது, ஆனால் திட்டத்தின் கணு அல்ல</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>அதைத் திட்டத்தில் சேர்க்கவும், அல்லது அதற்கு வேறு டொமைன் கொடுக்கவும்; திட்டத்தின் ஒரு கணுவுக்குத் திட்டமிட்டதல்லாத முகவரியும் இருக்கலாம்</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>இது ஒருங்கிணைப்பாளர், %1-உம் அப்படியே: ஒன்றுக்கு மேற்பட்ட கிளஸ்டர்கள்</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>டொமைனையும் உறுப்பினர்களையும் ஒப்பிட்டு, கிளஸ்டர் போர்ட்டை இரு திசைகளிலும் திறந்து, பின் சிறிய கிளஸ்டரை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>இது தரவுச் சேவைக் குழுவின் தலைவராக %1-ஐக் குறிப்பிடுகிறது, %2 வேறொன்றைக் குறிப்பிடுகிறது: ஒன்றுக்கு மேற்பட்ட கிளஸ்டர்கள்</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>கணுவின் கோப்புகளைத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>the installation folder is missing in the plan</source>
        <translation>திட்டம் கணுவுக்கு நிறுவல் கோப்புறை எதையும் தரவில்லை</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 இல்லை</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark இந்தக் கணுவில் தனியாக இயங்குகிறது</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark தொடங்காத ஓர் அனலைசர்</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>அதன் தொடக்கக் கட்டளையை இயக்கக் கையேட்டுடன் ஒப்பிட்டு, மேலே பிழைகள் உள்ளனவா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark-ஐப் பயன்படுத்த முடியாது: எந்த அனலைசரும் client-ஐத் தொடங்கவில்லை; %2 master-களில் %1 இயங்குகின்றன</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>carbon.spark.master.count சொல்லும் எண்ணிக்கையில் அனலைசர்களை ஒரே கிளஸ்டரில் தொடங்கவும்</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>அனலைசர் அல்லாத கணுவில் ஒரு Spark master இயங்குகிறது</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>இயக்கக் கையேட்டிலுள்ள தொடக்கக் கட்டளையால் அதைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>இது சுட்டு இடுகிறது, ஆனால் இண்டெக்சர் அல்ல</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>சுட்டு இடாத ஓர் இண்டெக்சர்</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>நிகழ்வுகள் single பயன்முறையில் செயலாக்கப்படுகின்றன: ஒவ்வொரு ரிசீவரும் எல்லா முடிவுகளையும் வெளியிடும்</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>இது HA பயன்முறை நிகழ்வுச் செயலாக்கத்தில் செயலில் உள்ள அல்லது மாற்று நிலை உறுப்பினராக ஆகவில்லை</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>event-processor.xml-ஐத் திட்டத்துடன் ஒப்பிட்டு (das-setup diff), மேலே பிழைகள் உள்ளனவா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>இது செயலில் உள்ள உறுப்பினர், %1-உம் அப்படியே: முடிவுகள் இருமுறை வெளியிடப்படுகின்றன</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>இரண்டையும் ஒரே கிளஸ்டருக்குள் கொண்டுவந்து, பின் அவற்றில் ஒன்றை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Lost the event sync connection to %1</source>
        <translation>%1 உடனான நிகழ்வு ஒத்திசைவு இழக்கப்பட்டது</translation>
    </message>
    <message>
        <source>Start that node, and open its event sync port</source>
        <translation>அந்தக் கணு இயங்குகிறதா எனப் பார்த்து, அதன் நிகழ்வு ஒத்திசைவுப் போர்ட்டைத் திறக்கவும்</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>சேமிப்பகங்கள் தயாராக உள்ளதை எந்த வரியும் காட்டவில்லை</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>மேலே பிழைகள் உள்ளனவா எனப் பார்க்கவும்; செயலிழந்த சேமிப்பகம் தொடக்கத்தைத் தடுக்காது</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>பகிர்ந்த பதிவகம் எதுவும் ஏற்றப்படவில்லை</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>இது ஆர்ட்டிஃபாக்ட்களை கமிட் செய்கிறது; அதை %1 மட்டுமே செய்ய வேண்டும்</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>AutoCommit உள்ள ஒரு கணு</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: das-setup apply</source>
        <translation>இந்தக் கணுவில் AutoCommit-ஐ false என அமைக்கவும்: das-setup apply</translation>
    </message>
    <message>
        <source>No artifacts committed to Subversion yet</source>
        <translation>Subversion-இல் இன்னும் எதுவும் கமிட் செய்யப்படவில்லை</translation>
    </message>
    <message>
        <source>Normal until you deploy an artifact on this node</source>
        <translation>இங்கே முதல் ஆர்ட்டிஃபாக்ட் நிலைநிறுத்தப்படும் வரை இது எதிர்பார்த்ததே</translation>
    </message>
    <message>
        <source>, missing: %1</source>
        <translation>, இல்லாதவை: %1</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n முறை)</numerusform>
            <numerusform> (%n முறைகள்)</numerusform>
        </translation>
    </message>
    <message>
        <source>The printer %1 does not respond. Check that it is on, or export a PDF file.</source>
        <translation>%1 அச்சுப்பொறி பக்கத்தை ஏற்கவில்லை. அது இயங்குகிறதா எனப் பார்க்கவும், அல்லது PDF கோப்பாக ஏற்றுமதி செய்யவும்.</translation>
    </message>
    <message>
        <source>Printing on %1 was interrupted.</source>
        <translation>%1-இல் அச்சிடுவது இடையில் நின்றது.</translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>HBase-இன் ZooKeeper</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>பொதிகளை விநியோகிக்கும் inventory, மாறிகள், பிளேபுக்குகளை எழுது; கடவுச்சொல் எதையும் கேட்காது</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>எதை நிரப்ப வேண்டும், எதை இயக்க வேண்டும் என்பதைக் கோப்புறையிலுள்ள README.md கூறும்.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>எழுத வேண்டிய கோப்புறை; இல்லையெனில் உருவாக்கப்படும்</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>திட்டத்தின் நிறுவல் கோப்புறைகளில் எழுது: எல்லாவற்றிலும், அல்லது எதிலும் இல்லை</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>அங்கே இருந்தது ஒவ்வொரு நிறுவல் கோப்புறையின் das-setup-backup-இல் வைக்கப்படும். `das-setup check` பிழை காணும் திட்டம் ஏற்கப்படாது.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>இந்தக் கணு மட்டும்</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>நிறுவல் கோப்புறையில் சேவையகம் இயங்கினாலும் எழுது</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>ஒவ்வொரு கணுவுக்கும் ஒரு zip-ஐயும், முழுக் கிளஸ்டருக்கு ஒரு கோப்புறையையும் எழுது</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>zip-களில் கடவுச்சொற்கள் உள்ளன; எனவே நீங்கள் மட்டுமே அவற்றைப் படிக்க முடியும். ஒவ்வொன்றிலும் உள்ள das-setup/README.md அந்தக் கணுவின் நிர்வாகி செய்ய வேண்டியதையும், cluster/RUNBOOK.md கிளஸ்டரைத் தொடங்கும் முறையையும் கூறும்.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>ஒவ்வொரு zip-இலும் முழுத் தொகுப்பையும் வை; திட்டத்தின் source ஒரு zip ஆக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack and the installation folders</source>
        <translation>முழுக் கிளஸ்டரையும், அணுகக்கூடிய தொகுப்புகளையும் விதிகளின்படி சரிபார்</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>ஒவ்வொரு கண்டறிதலுக்கும் ஒரு வரி: தீவிரம், விதி, திட்டத்தில் உள்ள இடம், என்ன தவறு, என்ன செய்ய வேண்டும். வெளியேறும் குறியீடு 1: பிழை உள்ளது.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>இங்கே அறியப்படாதது: %1</translation>
    </message>
    <message>
        <source>a verb is missing</source>
        <translation>கட்டளை இல்லை</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1-க்கு ஒரு மதிப்பு தேவை</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>`%1`-ஐப் பார்க்கவும்.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>திட்டக் கோப்பு</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>கடவுச்சொற்கள் உள்ள JSON கோப்பு; அதன் உரிமையாளர் மட்டுமே படிக்கக்கூடியதாக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>Prints a JSON array</source>
        <translation>JSON array ஆக வெளியிடு</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>தரவுத்தளங்களை உருவாக்கும் SQL-ஐ வெளியிடு, அல்லது இல்லாதவற்றை உருவாக்கு</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>கிளஸ்டரை SVG கோப்பாக வரை</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>எழுத வேண்டிய SVG கோப்பு</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>மாறவுள்ளவற்றை unified diff ஆகக் காட்டு</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>apply எழுதியவற்றில்: மூலத்துக்கும் எழுதியதற்கும், எழுதியதற்கும் இப்போது உள்ளதற்கும் இடையிலான வேறுபாடு; பின்னர் ஒரு கோப்பு திருத்தப்பட்டிருந்தால் வெளியேறும் குறியீடு 1</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (இயல்பு: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>இந்த உதவியை வெளியிடு</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>பயன்பாடு: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>எடுத்துக்காட்டாக:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>வழக்கமான வரிசை:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>தொடங்குவதற்கான திட்டம்; அதைத் திருத்தவும்</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>அதில் என்ன தவறு</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>சேவைகள் பதிலளிக்கின்றனவா</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>மாறவுள்ள ஒவ்வொரு வரியும்</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>ஒவ்வொரு கணுவுக்கும் ஒரு zip</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>அவை ஒரே கிளஸ்டராக இணைந்துள்ளனவா</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>%1 கணக்கின் கடவுச்சொல்</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>சூழல் மாறிகள்:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>கடவுச்சொற்கள் --secrets கோப்பிலிருந்து, சூழல் மாறிகளிலிருந்து, அல்லது டெஸ்க்டாப்பின் சாவிக்கொத்திலிருந்து எடுக்கப்படும்; முனையத்தில் உங்களிடம் கேட்கப்படும்.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>வெளியேறும் குறியீடுகள்:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>முடிந்தது; எதுவும் கண்டறியப்படவில்லை</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>விடை “இல்லை”: பிழை, தோல்வியுற்ற சோதனை, அல்லது வேறுபாடு உள்ளது</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>கட்டளை வரி அல்லது திட்டம் தவறு; எதுவும் தொடப்படவில்லை</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>படிப்பது அல்லது எழுதுவது தோல்வியுற்றது; இருந்தவை அப்படியே உள்ளன</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>ஒரே திட்டக் கோப்பிலிருந்து WSO2 DAS அல்லது EI Analytics கிளஸ்டரை அமைக்கிறது: அதைச் சரிபார்த்து, மாறவுள்ள ஒவ்வொரு வரியையும் காட்டி, ஒவ்வொரு கணுவுக்கும் ஒரு பொதியை எழுதும்.</translation>
    </message>
    <message>
        <source>Verbs:</source>
        <translation>கட்டளைகள்:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>விருப்பத்தேர்வுகள்:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>பதிப்பை வெளியிடு</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>மேலும் அறிய: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>அளவுருக்கள்:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>அமைத்த நிறுவல் கோப்புறைகளைத் திட்டமாக மீண்டும் படித்து, அவை எங்கே முரண்படுகின்றன எனக் கூறு</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>பெரும்பாலான நிறுவல் கோப்புறைகள் கூறுவது திட்டத்தில் இடம்பெறும். கடவுச்சொல் எதுவும் படிக்கப்படாது. வெளியேறும் குறியீடு 1: பிழை உள்ளது.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>திட்டத்தை இந்தக் கோப்பில் எழுது</translation>
    </message>
    <message>
        <source>Prints one line for each test: status, service, target, result, fix. Exit code 1: a test failed.</source>
        <translation>ஒவ்வொரு சரிபார்ப்புக்கும் ஒரு வரி: நிலை, சோதனை, இலக்கு, கண்டறிந்தது, செய்ய வேண்டியது. வெளியேறும் குறியீடு 1: ஒரு சரிபார்ப்பு தோல்வியுற்றது.</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>ஒவ்வொரு இலக்கும் எடுத்துக்கொள்ளக்கூடிய வினாடிகள்</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>ஆதரிக்கப்படும் தயாரிப்புகளைப் பட்டியலிடு</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>ஒவ்வொன்றுக்கும் ஒரு வரி: திட்டத்தில் product ஆகக் குறிப்பிடும் id, தலைப்பு.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>ஒவ்வொரு profile-ஐயும் சரிபார்: விவரங்கள் அறியப்பட்டவையா, பாதைகள் செல்லுபடியாகின்றனவா, id-கள் தனித்துவமானவையா</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>கோப்புகளைக் கடைசி வரிசைப்படுத்தலுக்கு முன்பிருந்த நிலைக்கு மீட்டமை</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>வெளியேறும் குறியீடு 1: ஒரு கோப்பு பின்னர் திருத்தப்பட்டுள்ளது; வேறுபாடு வெளியிடப்படும், எதுவும் மாற்றப்படாது.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>நிறுவல் கோப்புறைகள்</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>நிறுவல் கோப்புறைகளின் காப்புப்பிரதிகளை மட்டும் பட்டியலிடு</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>பின்னர் திருத்தப்பட்ட கோப்புகளையும் மாற்றீடு செய்; அவை காப்புப்பிரதியில் வைக்கப்படும்</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>தொடங்குவதற்கான முழுமையான திட்டத்தை வெளியிடு</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>பின்னர் அதில் உங்கள் சொந்த ஹோஸ்ட்கள், முகவரிகள், பெயர்களை இடவும்.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha அல்லது custom; இயல்பாகத் தயாரிப்பின் முதல் அமைவடிவம்</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>`das-setup products` பட்டியலிடும் ஓர் id</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>திட்டத்தையும், அது செயல்படும் சிறிய மாதிரித் தொகுப்பையும் இந்தக் கோப்புறையில் எழுது</translation>
    </message>
    <message>
        <source>Verifies from the logs that all nodes have joined the cluster</source>
        <translation>ஒவ்வொரு கணுவின் wso2carbon.log-ஐயும் படி: எந்த உறுப்பினர்கள் சேர்ந்தன, என்ன பிழைகள் உள்ளன</translation>
    </message>
    <message>
        <source>Exit code 1: a node is missing, or a log contains errors. Exit code 3: a log cannot be read, or all logs are missing.</source>
        <translation>வெளியேறும் குறியீடு 1: ஓர் உறுப்பினர் இல்லை, அல்லது ஒரு பதிவில் பிழை உள்ளது. வெளியேறும் குறியீடு 3: ஒரு பதிவைப் படிக்க முடியவில்லை, அல்லது பதிவே இல்லை.</translation>
    </message>
    <message>
        <source>Reads this log instead of the one in the installation folder</source>
        <translation>கணுவின் நிறுவல் கோப்புறையில் இல்லாத பதிவு; அதன் அருகிலுள்ள பழைய பதிவுக் கோப்புகளும் படிக்கப்படும்</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>%1 கோப்புறையை உருவாக்க முடியவில்லை.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1-ஐ எழுத முடியவில்லை.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>திறக்க வேண்டிய பக்கம்: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>%1 என்ற பக்கம் இல்லை. பக்கங்கள்: %2.</translation>
    </message>
    <message>
        <source>belongs to another version of DAS Setup; install das-setup again</source>
        <translation>DAS Setup-இன் வேறொரு பதிப்பைச் சேர்ந்தது; das-setup-ஐ மீண்டும் நிறுவவும்</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>வெளியீட்டை முழுமையாக எழுத முடியவில்லை</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: முன்பு இருந்தவை இங்கே வைக்கப்பட்டுள்ளன</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>அது எது எனக் குறிப்பிடவும்: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>நிறுவல் கோப்புறைகளிலிருந்து தெரியாதபோது, தயாரிப்பு; `das-setup products` காட்டும் ஒரு id</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>ஒரு விசை அறியப்படாதது; %1, %2 ஆகியவற்றைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>; not all files were restored (%1): fix the cause, then run das-setup restore</source>
        <translation>; மேலும் எல்லாவற்றையும் மீட்டமைக்க முடியவில்லை (%1): காரணம் நீங்கியதும் das-setup restore அதைச் செய்யும்</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>சேதமடைந்துள்ளது: சேமித்த கோப்புகள் எதையும் அது குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>படிக்க முடியவில்லை; இதை அதன் உரிமையாளராக அல்லது root ஆக இயக்கவும்</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>வேறொரு das-setup (%2-இல் செயல்முறை %1) இந்த நிறுவல் கோப்புறையில் எழுதிக்கொண்டிருக்கிறது; அது முடிந்ததும் மீண்டும் முயலவும். அப்படி ஒரு செயல்முறை இல்லையெனில், %3-ஐ அகற்றவும்</translation>
    </message>
    <message>
        <source>; fix the cause, then run das-setup restore again</source>
        <translation>; காரணம் நீங்கியதும் das-setup restore-ஐ மீண்டும் இயக்கவும்</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>சேதமடைந்துள்ளது; எதுவும் உரிய இடத்தில் வைக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 அல்லது அதற்குப் பிந்தையது</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>ஒவ்வொரு பொதியையும் அதன் கணுவில் வைக்கவும்</translation>
    </message>
    <message>
        <source>Copy each zip to its node, then run this there. apply.sh keeps a backup.</source>
        <translation>zip-ஐ அங்கே நகலெடுத்து, இதை அங்கே இயக்கவும். apply.sh ஒவ்வொரு கோப்பையும் சரிபார்த்து, காப்புப்பிரதியை வைத்திருக்கும்.</translation>
    </message>
    <message>
        <source>Create the symbolic link</source>
        <translation>குறியீட்டு இணைப்பை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>கடவுச்சொற்களைக் குறியாக்கம் செய்யவும்</translation>
    </message>
    <message>
        <source>It asks for the keystore password.</source>
        <translation>இது கீஸ்டோரின் கடவுச்சொல்லைக் கேட்கும்.</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>ரிசீவரைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>ரிசீவர்களைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>அனலைசரைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>அனலைசர்களைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>இண்டெக்சரைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>இண்டெக்சர்களைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>டாஷ்போர்டைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>டாஷ்போர்டுகளைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1-ஐத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>%1-ஐயும் அதைப் போன்ற கணுக்களையும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>முந்தைய கணுக்கள் அனைத்தும் “WSO2 Carbon started in” எனப் பதிவு செய்த பிறகு.</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>முதலில் %1: அதுவே Subversion-இல் கோப்புறையை உருவாக்கும்.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>அவற்றுக்கு இடையே காத்திருக்க வேண்டாம்.</translation>
    </message>
    <message>
        <source>Each start needs the file password-tmp. See section 4 of the runbook.</source>
        <translation>ஒவ்வொரு தொடக்கத்துக்கும் password-tmp என்ற கோப்பு தேவை: இயக்கக் கையேட்டின் பகுதி 4.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>தரவுத்தளங்களை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>ஹோஸ்ட் பெயர்களைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Add them to /etc/hosts on every node, or to DNS.</source>
        <translation>ஒவ்வொரு கணுவிலும் /etc/hosts-இல், DNS அவற்றை அறியாவிட்டால்.</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>%1, %2 அல்ல</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 ஆனது Stream Processor-ஐ அடிப்படையாகக் கொண்டது: %2 பதிப்பு முதல், அதன் analytics-இல் Data Analytics Server-இன் கோப்புகள் எதுவும் இல்லை</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>“%1” என்பது Data Analytics Server அல்ல, அதைக் கொண்ட தயாரிப்பும் அல்ல</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>இந்தத் தொகுப்பு தன் பதிப்பைத் தெரிவிக்கவில்லை; அது இவற்றில் ஒன்றாக இருக்கலாம்: %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>பயனர்களும் அனுமதிகளும்</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>பகிர்ந்த பதிவகம்</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>அளவீடுகள்</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>செயலாக்கிய தரவு</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>நிகழ்வுகள்</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>நிகழ்வுச் சேமிப்பகம்</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>%1 ஆக இருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>HBase-இன் பதில் அல்ல</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 HBase பேசவில்லை: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>HBase-இன் பதிவுக் கோப்புகளைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS அது இல்லாமல் HBase-இல் உள்நுழைகிறது</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 இன்னும் சேவை வழங்கவில்லை: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>அதன் பதிவுக் கோப்பைப் பார்க்கவும்: HDFS பாதுகாப்புப் பயன்முறையில் இருக்கும்வரை HBase காத்திருக்கும்</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>HBase சேவையகங்களின் பெயர்களுக்கு முகவரி கிடைக்கிறது: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>அதைத் தொடங்கவும்: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>திட்டத்தில் %1 உள்ளது. DAS master-ஐ ZooKeeper மூலம் கண்டறியும்; திட்டத்தில் உள்ளதை ports.csv-உம் தரவுமூலமும் மட்டுமே குறிப்பிடும்</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>master-இன் பதிவுக் கோப்பைப் பார்க்கவும்: HDFS பாதுகாப்புப் பயன்முறையில் இருக்கும்வரை அது காத்திருக்கும்</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>அவற்றைத் தொடங்கவும். அவை ஏற்கெனவே இயங்கினால்: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase இன்னும் தொடங்கிக்கொண்டிருக்கிறது: அதன் catalogue-ஐ எந்தச் சேவையகமும் வழங்கவில்லை</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 ரீஜன் சேவையகம் சேவை வழங்குகிறது</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 ரீஜன் சேவையகங்கள் சேவை வழங்குகின்றன</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase Kerberos-ஐக் கோருகிறது</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS அது இல்லாமல் HBase-இல் உள்நுழைகிறது: hbase.security.authentication simple ஆக உள்ள HBase-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>தயாரிப்புத் தொகுப்பின் WSO2_ANALYTICS_RS_DB_HBASE தரவுமூலத்தில் zookeeper.znode.parent என்ற பண்பைச் சேர்க்கவும்; HBase அப்படியே இருக்கும்</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>HBase சேவையகத்தின் முகவரி அல்ல</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>அது HA nameservice எனில், செயலிலுள்ள NameNode-ஐ host:port எனக் குறிப்பிடவும்; failover ஏற்பட்டால் DAS நின்றுவிடும்</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>யார் எழுதலாம் என்பதை NameNode தெரிவிக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%2-இல் %1 எழுதலாம்</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>DAS தன் சுட்டுகளை வைக்கும் %2-இல் %1 மட்டுமே எழுதலாம்</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>ஒவ்வொரு கணுவிலும் DAS-ஐ %1 ஆக, அல்லது HADOOP_USER_NAME=%1 உடன் இயக்கவும்</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>%1 ஆக இதை இயக்கவும்; ACCOUNT என்பது ஒவ்வொரு கணுவிலும் DAS இயங்கும் கணக்கு: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>முயலவில்லை: NameNode-இன் வலைப் பக்கங்கள் அவற்றைக் குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>இணைப்புகளை ஏற்கின்றன: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>ஃபயர்வாலைத் திறக்கவும். 127.0.0.1 ஆகச் சேர்ந்த DataNode-இன் hosts கோப்பில் அந்த முகவரிக்கு அருகே அதன் சொந்தப் பெயர் உள்ளது: அதைத் திருத்தி, DataNode-ஐ மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>எழுதுதல்</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNode-கள்</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>MySQL Connector/J 5.1.49-ஐப் பயன்படுத்தவும்; அது MariaDB-க்கும் பொருந்தும்</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J-க்கு URL அளவுருக்கள் தேவை</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>URL விருப்பத்தேர்வுகளில் %1-ஐச் சேர்க்கவும், அல்லது MySQL Connector/J 5.1.49-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J வேலை செய்யும்</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Connector/J %1 அல்லது அதற்குப் பிந்தையதைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>URL விருப்பத்தேர்வுகளில் useSSL=false-ஐச் சேர்க்கவும், அல்லது Connector/J %1 அல்லது அதற்குப் பிந்தையதைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>எல்லா Connector/J பதிப்புகளாலும் %1-உடன் இணைய முடியாது</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>Java 8u291 முதல் ஏற்கும் எந்த TLS பதிப்பும் %1-இல் இல்லை</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>யாராவது ஒருமுறை உள்நுழையும் வரை, குறியாக்கம் இல்லாத %1 இணைப்பை இயக்கி மறுக்கும்</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>URL விருப்பத்தேர்வுகளில் allowPublicKeyRetrieval=true-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>சேவையகத்தில் குறியாக்கம் உள்ளது; URL விருப்பத்தேர்வுகள் கேட்டால் மட்டுமே Connector/J 5.1 அதைப் பயன்படுத்தும்</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Connector/J 5.1.49-ஐப் பயன்படுத்தவும்; URL விருப்பத்தேர்வுகளில் useSSL=false-க்குப் பதில் useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2-ஐ அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 ஆனது %2; அது மிக அகலமானது: அதன் அட்டவணைகள் %3 பிழையுடன் தோல்வியடையும்</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1-இல் அதன் அட்டவணைகளில் ஒரு பகுதி மட்டுமே உள்ளது: ஒரு ஸ்கிரிப்ட் அல்லது -Dsetup பாதியில் நின்றது</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>அதன் ஸ்கிரிப்டை இயக்கும் முன் %1-ஐ நீக்கி, மீண்டும் உருவாக்கவும்</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>பயனர் பெயர்களில் லத்தீன் எழுத்துகள் மட்டுமே சரியாகச் சேமிக்கப்படும். மற்ற எழுத்துகளுக்கு, அதில் அட்டவணைகள் உருவாகும் முன்: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>பயனர் பெயர்களில் லத்தீன் எழுத்துகள் மட்டுமே சரியாகச் சேமிக்கப்படும்: URL விருப்பத்தேர்வுகளில் characterEncoding=UTF-8-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>இன்னும் தரவுத்தளம் எதுவும் இல்லை; das-setup உருவாக்குபவை பொருத்தமான எழுத்துக்குறித் தொகுதியைப் பெறும்</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>களஞ்சியத்தில் ஏற்கெனவே கோப்புகள் உள்ளன: புதிய கணு அதே பெயர்களைக் கொண்ட தன் சொந்தக் கோப்புறைகளை இழக்கும்</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>புதிய கிளஸ்டருக்குக் காலியான கோப்புறையைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>The user can read. The node that commits creates %1</source>
        <translation>பயனர் படிக்கலாம்; கமிட் செய்யும் கணு %1-ஐ உருவாக்கும்</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, அல்லது இல்லாத கோப்புறையை அதற்காக உருவாக்கவும்: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>இருந்தும் கணுக்கள் அதை ஏற்கும்; இந்தச் சோதனை ஏற்காது. மீதியைச் சோதிக்க, அதை வழங்கியவரை இந்தக் கணினி நம்பும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: தயாரிப்புகளின் கிளையன்டுக்கு 1.7 அல்லது அதற்குப் பிந்தையது தேவை</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>எல்லாக் கணுக்களும் அதைப் பகிர்கின்றன; எனவே அது %1-இல் இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1-இல் MySQL இயக்கி இல்லை</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>அதன் manifest வேறொரு நூலகத்தைக் குறிப்பிடுகிறது.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 OSGi bundle அல்ல: சேவையகங்கள் அதைத் தவிர்த்துவிடும்</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>%1 இருந்தால் பெரிய நிகழ்வுகள் இழக்கப்படும்</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>%1 இருந்தால் எந்த நிகழ்வையும் சேமிக்க முடியாது</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>analytics தன் பதிவுருக்களை எழுதும்போது Connector/J 5.1 தோல்வியடையும்; 8 தோல்வியடையாது.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>விருப்பத்தேர்வை அகற்றவும்</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>அதற்கு Java 17 தேவை; இந்தச் சேவையகங்கள் 7 அல்லது 8-இல் இயங்குகின்றன.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>அது தெரிவிக்கும் தரவுத்தளத்துக்கான அமைப்புகள் analytics-க்குக் கிடைக்காது.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>MySQL Connector/J-ஐப் பயன்படுத்தவும்; அது MariaDB-க்கும் பொருந்தும்</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>அது தானாகத் தெரிவிக்கும் தரவுத்தளத்துக்கான அமைப்புகள் analytics-க்குக் கிடைக்காது. MySQL Connector/J MariaDB-க்கும் பொருந்தும்.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>Connector/J 8 மற்றும் அதற்குப் பிந்தையவற்றில் இயக்கி வகுப்பின் பெயர் வேறு</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>%1-இன் நிறுவல் கோப்புறையின் பாதையில் இடைவெளி உள்ளது</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>சேவையகத்தின் தொடக்க ஸ்கிரிப்ட் அங்கே எதையும் தொடங்காது, எதையும் தெரிவிக்கவும் செய்யாது.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>இடைவெளி இல்லாத பாதையிலுள்ள கோப்புறையில் தொகுப்பை விரிக்கவும்</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>ஒரே ID உள்ள கணுக்களை இன்டெக்சர்கள் ஒரே கணுவாகக் கருதும்.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>தயாரிப்புத் தொகுப்பு ஏற்கெனவே தொடங்கப்பட்டுள்ளது: அதன் கணு id (%1) எல்லாக் கணுக்களுக்கும் வந்துவிடும்</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>%2 தொடங்கும் முன் அதன் நிறுவல் கோப்புறையில் உள்ள %1-ஐ நீக்கவும்</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1-இல் %2 இயக்கி இல்லை</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>இந்தப் பதிப்பு தேடும் %2-இல் %1 jar இல்லை. அது இல்லாமல் எந்தத் தரவுமூலமும் திறக்காது.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>நிகழ்வுகள் %1-இல் உள்ளன.</translation>
    </message>
    <message>
        <source>Add it to the hosts table. For an HA nameservice, enter the active NameNode as hdfs://host:port</source>
        <translation>அதை அங்கே சேர்க்கவும். அது HA nameservice எனில், செயலிலுள்ள NameNode-ஐ hdfs://host:port எனக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>Add the missing logs</source>
        <translation>ஏற்கெனவே இயங்கும் கணுக்கள் மட்டுமே புதிதாகச் சேர்பவற்றைப் பதிவு செய்யும்: எல்லாப் பதிவுகளையும் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>இது பல container-களின் பதிவு, அவற்றில் %1-உம் ஒன்று: ஒவ்வொன்றின் பதிவையும் தனித்தனியாகச் சேமிக்கவும்</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark %1-இல் இணைப்புகளை ஏற்கிறது; அது கணினியின் வேறொரு முகவரி, %2 அல்ல</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>தொடக்கக் கட்டளைக்கு முன் SPARK_LOCAL_IP=%1 எனச் சேர்த்துக் கணுவைத் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>இந்தப் பதிப்பு கடைசியாக உருவான பிணைய இடைமுகத்தை எடுத்துக்கொள்ளும், எ.கா. docker0: அதை அகற்றவும்</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>இந்தத் தொகுப்பு %1, ஆனால் திட்டம் %2-க்கானது; மற்றத் தொகுப்பை அல்லது மற்றத் தயாரிப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>“%1” என்ற உருப்படி சேதமடைந்துள்ளது: %2; தொகுப்பை மீண்டும் பதிவிறக்கவும்</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>கணுவின் ஒரு வட்டு நிரம்பியுள்ளது</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>வலுக்கட்டாயமாக நிறுத்தப்பட்ட சேவையகம் ஒரு சுட்டில் தன் பூட்டை விட்டுச் சென்றது; அதன் பிறகு அந்தச் சுட்டு எழுதப்படவில்லை</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>ஓர் அட்டவணை இல்லை: தரவுத்தளத்தின் ஸ்கிரிப்ட் இயங்கவில்லை</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>JDBC URL-இன் விருப்பத்தேர்வுகளில் allowPublicKeyRetrieval=true-ஐச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>ஒரு தரவுமூலத்தின் pool-இல் உள்ள எல்லா இணைப்புகளும் பயன்பாட்டில் உள்ளன</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>-Dsetup உடன் தொடங்கும்போது, அட்டவணைகள் உருவாகும் முன் இது பதிவாகும்; இதனால் பாதிப்பு இல்லை</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>DataNode-கள் இயங்குகின்றனவா, மற்றவை அடையக்கூடிய முகவரிகளுடன் பதிவாகியுள்ளனவா, அவற்றின் போர்ட் திறந்துள்ளதா எனப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>rdbms-config.xml-ஐத் தொகுப்பில் உள்ளதுடன் ஒப்பிடவும்: புதிய தொகுப்பில் பழைய நகல் வைக்கப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>hosts கோப்பில் அந்தப் பெயரைத் திருத்தவும்; DAS 3.1.0 மற்றும் அதற்குப் பிந்தைய பதிப்புகளில் தொடக்கக் கட்டளைக்கு முன் SPARK_LOCAL_IP=ADDRESS எனவும் கொடுக்கலாம்</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>தரவுத்தளத்தை நீக்கி, CHARACTER SET latin1 உடன் உருவாக்கவும்</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase இன்னும் தொடங்கிக்கொண்டிருந்தது</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>இந்தச் சேவையகத்தின் கணக்கு எழுத HDFS அனுமதிக்கவில்லை</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>வட்டில் இடத்தைக் காலி செய்து, சேவையகத்தை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>/_data கோப்புறையை உருவாக்கி, அந்தக் கணக்குக்குக் கொடுக்கவும்; எல்லாக் கணுக்களும் ஒரே கணக்காக, அல்லது ஒரே HADOOP_USER_NAME உடன் இயங்க வேண்டும்</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 ஒரு விசையைக் கொண்டு கணக்கை உள்நுழையச் செய்கிறது; அந்த விசையைக் கேட்க இயக்கிக்கு அனுமதி இல்லை</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>செயலிலுள்ள NameNode-ஐத் திட்டத்தில் குறிப்பிட்டு, கோப்புகளை மீண்டும் எழுதி, கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>இந்தக் கணுவிலிருந்து HDFS-இன் எந்த DataNode-ஐயும் அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>இது தொடர்ந்தால் தவிர, எதுவும் செய்யத் தேவையில்லை</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>தரவுமூலத்தின் maxActive-ஐயும், அதனுடன் தரவுத்தளத்தின் max_connections-ஐயும் உயர்த்தவும்</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>இந்தக் கணக்கின் வரம்பை (nofile) உயர்த்தி, சேவையகத்தை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>இயக்கக் கையேடு சொல்வதுபோல், தொகுப்பின் ஸ்கிரிப்டை அந்தத் தரவுத்தளத்தில் இயக்கவும்</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark-ஆல் தன் சொந்த அட்டவணையில் எழுத முடியவில்லை: rdbms-config.xml-இல் நடைமுறையிலுள்ள பகுதியில் recordMergeQuery, recordInsertQuery ஆகியவை இல்லை</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>கணினியின் பெயருக்குக் கிடைக்கும் முகவரியை Spark எடுத்துக்கொள்கிறது, ஆனால் அந்த முகவரி கணினியில் இல்லை</translation>
    </message>
    <message>
        <source>Restart this node</source>
        <translation>இந்தக் கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>கணுவை நிறுத்தி, அந்த வரி குறிப்பிடும் write.lock-ஐ நீக்கி, கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>திட்டத்தில் உள்ள NameNode செயலிலுள்ளது அல்ல</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>சேவையகத்தின் கணக்கு தேவையான அளவு கோப்புகளைத் திறக்க அனுமதி இல்லை</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>சேவையகத்துக்கு நினைவகம் போதவில்லை; அதன் ஒரு பகுதி நின்றிருக்கலாம்</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>சேமிப்பகங்களின் அட்டவணைகள் utf8 அல்லது utf8mb4 தரவுத்தளத்தில் பொருந்தாது</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>வெளியேறிய ஓர் உறுப்பினரை இந்தக் கணு இன்னும் நம்பியுள்ளது; எனவே அதன் ஸ்கிரிப்ட்கள் தோல்வியடைகின்றன</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>அது அட்டவணைகளை வழங்கும் வரை காத்திருக்கவும் (HDFS பாதுகாப்புப் பயன்முறையில் இருக்கும்வரை வழங்காது); பின்னர் கணுவை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 தேவை: --secrets FILE மூலம், அல்லது முனையத்தில் கேட்கும்போது கொடுக்கவும்</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>வெளி Spark master</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would write &quot;%2&quot;</source>
        <translation>%1: `das-setup apply` “%2” என எழுதும்</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: `das-setup apply` “%2” என்பதை “%3” என மாற்றும்</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. அப்படியே விட்டால், நிறுவல் கோப்புறை இப்போதுபோலவே தொடர்ந்து செயல்படும்.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>திட்டத்தைச் செயல்படுத்தவும், அல்லது நிறுவல் கோப்புறையை அப்படியே விடவும்</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>எல்லாம் (%1)</translation>
    </message>
    <message>
        <source>the largest pool of %1</source>
        <translation>%1-இன் அதிகபட்ச pool</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>தரவுத்தளச் சேவையகத்தின் வகை</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>தரவுத்தளம்</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>மற்றக் கணுக்கள் அதைச் சேவையகத்தில் வைத்துள்ளன. இது வேலை செய்யும், ஆனால் கணுவுடன் சேர்ந்து இழக்கப்படும்.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>சேவையகத்தில் உள்ள தரவுத்தளத்தைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 ஆனது %2-ஐ இருமுறை ஏற்றுகிறது</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>முதலாவது %1-ஆம் வரியில் உள்ளது. இதனால் பதிவகம் தொடங்காது.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>இரண்டில் ஒன்றை அகற்றவும்</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>பகிர்ந்த configuration பதிவகம்</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>ஏற்றிய configuration பதிவகம்</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>குறைந்தது ஒன்றையாவது குறிப்பிட வேண்டும்</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>“%1”-ஐப் பெயராகப் பயன்படுத்த முடியாது; எழுத்துகள், இலக்கங்கள், -, _ ஆகியவற்றைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 அறியப்படாதது; இந்த நிரல் %2 வரையிலான பதிப்புகளைப் படிக்கும்</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>“%1” தரவுத்தளம் ஒவ்வொரு கணுவிலும் ஒரு தனிக் கோப்பு</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>அதைச் சேவையகத்தில் வைக்கவும்</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>%1 சேவையகத்துக்கு ஹோஸ்ட் இல்லை</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>கணுக்கள் பல கணினிகளில் உள்ளன; அவை ஒரே %1 சேவையகத்தைப் பகிர்கின்றன.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>%1 சேவையகத்துக்குப் பயனர் இல்லை</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>%1 jar குறிப்பிடப்படவில்லை</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>தொகுப்புகளில் %1 இயக்கி இல்லை. அது இல்லாமல் எந்தத் தரவுமூலமும் திறக்காது.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>%1 சேவையகத்துக்குச் சேவை (service) இல்லை</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>URL ஒரு சேவையை அல்லது SID-ஐக் குறிப்பிடும்.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>சேவைப் பெயரை அல்லது SID-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>எல்லாக் கணுக்களுக்கும் IP முகவரிகளை, அல்லது எல்லாவற்றுக்கும் DNS பெயர்களைப் பயன்படுத்தவும்.</translation>
    </message>
    <message>
        <source>This is correct only for a load balancer.</source>
        <translation>அது லோட் பேலன்சரின் பெயர் எனில் சரி; இல்லையெனில் அதிகபட்சம் அவற்றில் ஒன்றுக்கு மட்டுமே செல்லும்.</translation>
    </message>
    <message>
        <source>Enter a different host name for each node</source>
        <translation>ஒவ்வொரு கணுவுக்கும் தனி ஹோஸ்ட் பெயரைக் கொடுக்கவும், அல்லது அப்படியே விடவும்</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>சேவை</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>இருந்தும் எழுதவா?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>தரவுத்தளங்கள், ZooKeeper/HBase, HDFS, SVN, குறிப்பிட்ட ஹோஸ்ட்கள் ஆகியவற்றுடன் இணை; எதையும் மாற்றாது</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>இவை மட்டும், காற்புள்ளிகளால் பிரித்து: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running</source>
        <translation>நடைபெறும் படிக்குப் பின் நிற்கும்; இயங்கும் சேவையகங்கள் தொடர்ந்து இயங்கும்</translation>
    </message>
    <message>
        <source>Password for sudo on the nodes (may be empty)</source>
        <translation>கணுக்களில் sudo-க்கான கடவுச்சொல்; அது எதையும் கேட்காவிட்டால் காலியாக விடவும்</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>எதுவும் மாற்றப்படவில்லை; --yes இந்தக் கேள்விக்குப் பதிலளிக்கும்</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH and starts the nodes</source>
        <translation>Ansible மூலம் SSH வழியாகக் கணுக்களை அமைத்துத் தொடங்கு</translation>
    </message>
    <message>
        <source>The SSH user. Default: from your SSH configuration</source>
        <translation>உள்நுழைய வேண்டிய கணக்கு; இது இல்லாவிட்டால் SSH உள்ளமைவில் உள்ள கணக்கு</translation>
    </message>
    <message>
        <source>The user that runs the servers, if it is not the SSH user. Requires sudo</source>
        <translation>நிறுவல் கோப்புறைகளின் உரிமையாளராகவும் சேவையகங்களை இயக்குவதாகவும் உள்ள கணக்கு, அது வேறு எனில்; sudo மூலம் அதற்கு மாறும், கணுக்களின் பெயர்கள் அவற்றின் hosts கோப்புகளில் எழுதப்படும்</translation>
    </message>
    <message>
        <source>Settings for the playbooks, as in settings.yml of `das-setup ansible`</source>
        <translation>பிளேபுக்குகளுக்கான கூடுதல் அமைப்புகள், `das-setup ansible`-இன் settings.yml-இல் உள்ளதுபோல்</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Enter: அங்கே உள்ளபடியே)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>விழிப்பூட்டல்களுக்கான மின்னஞ்சல் சேவையகத்தைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>விழிப்பூட்டல்கள் மின்னஞ்சலில் செல்ல வேண்டுமானால், ஒவ்வொரு ரிசீவரிலும் %1-இல்: எல்லாவற்றிலும் ஒன்றாகவே, ஏனெனில் அவற்றை அனுப்பும் ரிசீவராக எதுவும் மாறலாம்.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>API Manager தன் நிகழ்வுகளை அனுப்பும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>API Manager-இன் ஒவ்வொரு கணுவிலும், repository/conf/api-manager.xml-இல்: &lt;Analytics&gt;-க்குள், இதே பெயர்களுடைய உறுப்புகளுக்குப் பதிலாக. கணக்கு API Manager-இன் சொந்த நிர்வாகி; analytics கணுக்கள் அதே கடவுச்சொல்லுடன் அவரை அறிந்திருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>API Manager புள்ளிவிவரங்களைப் படிக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>API Manager-இன் ஒவ்வொரு கணுவிலும், repository/conf/datasources/master-datasources.xml-இல்: அதே பெயருடைய தரவுமூலத்துக்குப் பதிலாக, தரவுத்தளத்தின் கடவுச்சொல்லுடன். பின்னர் API Manager-ஐ மீண்டும் தொடங்கவும்.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Identity Server தன் நிகழ்வுகளை அனுப்பும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Identity Server-இன் ஒவ்வொரு கணுவிலும், repository/deployment/server/eventpublishers-இல்: IsAnalytics-Publisher-wso2event-AuthenticationData.xml, IsAnalytics-Publisher-wso2event-SessionData.xml ஆகியவற்றில், அதே பெயருடைய பண்புக்குப் பதிலாக. அவற்றின் பயனர் பெயரும் கடவுச்சொல்லும் analytics கணுக்களில் உள்ள ஒரு கணக்கினுடையவை; வழங்கப்பட்டபடி admin.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Identity Server உள்நுழைவுகளையும் அமர்வுகளையும் தெரிவிக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Identity Server-இன் ஒவ்வொரு கணுவிலும், repository/conf/identity/identity.xml-இல்: இதே பெயர்களுடைய listener-களுக்குப் பதிலாக. பின்னர் Identity Server-ஐ மீண்டும் தொடங்கவும்.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>ESB தன் நிகழ்வுகளை அனுப்பும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>ESB-இன் ஒவ்வொரு கணுவிலும், repository/deployment/server/eventpublishers-இல்: MessageFlowConfigurationPublisher.xml, MessageFlowStatisticsPublisher.xml ஆகியவற்றில், அதே பெயருடைய பண்புக்குப் பதிலாக. அவற்றின் பயனர் பெயரும் கடவுச்சொல்லும் analytics கணுக்களில் உள்ள ஒரு கணக்கினுடையவை; வழங்கப்பட்டபடி admin.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>ESB புள்ளிவிவரங்களைச் சேகரிக்கும்படி செய்யவும்</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>ESB-இன் ஒவ்வொரு கணுவிலும், repository/conf/synapse.properties-இல்: அதே பெயருடைய வரிக்குப் பதிலாக. பின்னர் ESB-ஐ மீண்டும் தொடங்கவும்.</translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces. With two pairs, every event counts twice.</source>
        <translation>எல்லா முகவரிகளும் ஒரே சோடி அடைப்புக்குறிகளுக்குள் உள்ளன: இரண்டில் இருந்தால் ஒவ்வொரு கோரிக்கையும் இருமுறை எண்ணப்படும்.</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager-இன் புள்ளிவிவரங்கள்</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>API Manager-இன் புள்ளிவிவரங்கள்</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>IP முகவரிகளின் இடங்கள்</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>IP முகவரிகளின் இடங்கள்</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 பாதியில் நின்றது: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>திட்டம் %1 சேவையகத்தைக் குறிப்பிடவில்லை</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>அட்டவணைகள்: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>அவை காலியாக உள்ளன</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%2 தரவுத்தளங்களில் %1 இல்லை; அவற்றை உருவாக்க %3-க்கு உரிமை இல்லை: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>கணக்கும் தரவுத்தளங்களும் சோதிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>இங்கே Java-ஐ நிறுவி, திட்டத்தில் இயக்கி jar-ஐத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 இணைப்புகளை ஏற்கிறது</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1-க்கு இந்தக் கணினியில் உள்ளதை விடப் புதிய Java தேவை</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>கணுக்களின் Java-க்குப் பொருந்தும் இயக்கியைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 ஆனது %2-ஐ %3 ஆகத் திறக்கவில்லை: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>சேவையகங்கள் இதே இயக்கி, URL, கணக்கைப் பயன்படுத்தும்: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 ஆனது %2-ஐ %3-க்குள் திறக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 ஒவ்வொரு தரவுமூலத்தையும் திறக்கிறது: %2 %3</translation>
    </message>
    <message>
        <source>This requires the package %1</source>
        <translation>இதற்கு %1 பேக்கேஜ் தேவை</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>URL விருப்பத்தேர்வுகள் குறியாக்கத்தை முடக்குகின்றன</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>URL விருப்பத்தேர்வுகளில் sslrootcert மூலம் அதை வழங்கிய ஆணையத்தின் சான்றிதழைக் குறிப்பிடவும், அல்லது sslmode=require-ஐ அமைக்கவும்</translation>
    </message>
    <message>
        <source>Install the package %1, and test again</source>
        <translation>%1 பேக்கேஜை நிறுவி, மீண்டும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 அனுமதிக்கப்பட்டது</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 %2-இன் உள்நுழைவைத் தொடங்கிப் பின் பதிலளிக்கவில்லை: %3-க்குள் முடியவில்லை</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>சேவையகத்தின் சுமையையும், இந்தக் கணினிக்கும் சேவையகத்துக்கும் இடையில் உள்ளவற்றையும் சரிபார்க்கவும்; அல்லது சோதனைக்குக் கூடுதல் நேரம் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>%1-இலும் இதே சிக்கல் அல்லது அதைவிட மோசம்</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>%1 தரவுத்தளத்தில், அதன் உரிமையாளராக: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1-இல் %3-க்கு %2 schema இல்லை</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%2-இல் அட்டவணைகளை உருவாக்க %1-க்கு உரிமை இல்லை</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%4-இல் உள்ள %3 அட்டவணைகளில் %2-ஐப் படிக்கவும் எழுதவும் %1-க்கு உரிமை இல்லை</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>நிர்வாகி மூலம் das-setup databases-இன் SQL-ஐ, அல்லது ALTER ROLE %1 CREATEDB-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>%1-இல் பயனர் பெயர்களின் எழுத்துகள் இழக்கப்படும்</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>அவற்றில் அட்டவணைகள் உருவாகும் முன், ENCODING &apos;UTF8&apos; TEMPLATE template0 உடன் அவற்றை மீண்டும் உருவாக்கவும்</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>இன்னும் எந்தத் தரவுத்தளமும் இல்லை</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>standby-ஐ அல்ல, முதன்மைச் சேவையகத்தைக் குறிப்பிடவும்; அல்லது URL விருப்பத்தேர்வுகளில் targetServerType=primary-ஐச் சேர்க்கவும், இயக்கி அதைக் கண்டறியும்</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 ON CONFLICT-ஐ அறியாது; Spark-உம் நிகழ்வுச் சேமிப்பகமும் அதைக் கொண்டே அட்டவணைகளைப் புதுப்பிக்கின்றன</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>PostgreSQL 9.5 அல்லது அதற்குப் பிந்தையதைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported</source>
        <translation>PostgreSQL %1 தயாரிப்புக்குப் பொருந்தும்</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>standby சேவையகம்; இயக்கி அதைத் தவிர்த்துவிடும்</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>postgresql.conf-இல் max_connections-ஐ %1 ஆக அமைத்து, சேவையகத்தை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>கணுக்களில் Java 8 உடன் PostgreSQL JDBC 42.2.29-ஐப் பயன்படுத்தவும். Java 7-இல் எந்த இயக்கியாலும் முடியாது: அங்கே SET password_encryption = &apos;md5&apos; என இயக்கி, கணக்குக்குக் கடவுச்சொல்லை மீண்டும் கொடுத்து, pg_hba.conf-இல் md5 என எழுதவும்</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>ஒவ்வொரு இயக்கியும் இங்கே உள்நுழையும்</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>கணக்குக்கு SCRAM கடவுச்சொல் உள்ளது; எல்லா இயக்கிகளும் அதை அறியா</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 SCRAM கடவுச்சொற்களை அறியாது; கணக்குக்கு உள்ளது அத்தகையது</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 கணக்கின் SCRAM கடவுச்சொல்லுடன் உள்நுழைகிறது</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>அதற்குக் கணுக்களில் Java 8 தேவை</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 உள்நுழைய முடியாத role</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>நிர்வாகி மூலம் அதற்கு ALTER ROLE ... LOGIN-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>இந்தக் கணினியிலிருந்து %1-ஐ %2 அனுமதிக்கவில்லை</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>எல்லாக் கணுக்களின் முகவரிகளையும், சோதிக்க இந்தக் கணினியின் முகவரியையும் pg_hba.conf-இல் சேர்த்து, சேவையகத்தின் உள்ளமைவை மீண்டும் ஏற்றவும். சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>max_connections-ஐ, அல்லது கணக்கின் அல்லது தரவுத்தளத்தின் வரம்பை உயர்த்தவும். சேவையகத்தின் செய்தி: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 இப்போது யாரையும் ஏற்கவில்லை: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>அது தொடங்கும் வரை காத்திருந்து, மீண்டும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>நிர்வாகி மூலம் அதைச் செய்யவும், அல்லது அதற்கான உரிமையைப் பெறவும்</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>standby-ஐ அல்ல, முதன்மைச் சேவையகத்தைக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 கணக்கை அறியாது: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>முதலில் நிர்வாகி மூலம் அதை உருவாக்கவும்: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 PostgreSQL சேவையகம் அல்ல: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>போர்ட்டைச் சரிபார்க்கவும்; PostgreSQL-இன் இயல்பு போர்ட் 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>சேவையகத்தில் ssl-ஐ இயக்கவும், அல்லது URL விருப்பத்தேர்வுகளில் sslmode=prefer-ஐ அமைக்கவும்</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>%1-உடன் குறியாக்கிய இணைப்பு ஏற்படவில்லை: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>சேவையகத்தின் சான்றிதழையும் ssl_min_protocol_version-ஐயும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>வழியில் எவரும் படிக்கக்கூடிய வடிவில் %2-இன் கடவுச்சொல்லை %1 கேட்கிறது; அது அனுப்பப்படவில்லை</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>pg_hba.conf-இல் password-க்குப் பதிலாக scram-sha-256 அல்லது md5 என எழுதவும், அல்லது சேவையகத்தில் ssl-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>சேவையகத்தின் பிழைப் பதிவைப் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>இரண்டையும் சரிபார்க்கவும்; Windows உள்நுழைவுகளுடன் தன் சொந்த உள்நுழைவுகளையும் சேவையகம் ஏற்கிறதா எனவும் பார்க்கவும்</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>அங்கே அதை db_owner-இன் உறுப்பினராக்கவும்</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>நிர்வாகி மூலம் das-setup databases-இன் SQL-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>ஒவ்வொரு தரவுத்தளத்திலும் அட்டவணைகளை உருவாக்கக் கணக்குகளுக்கு உரிமை உண்டு</translation>
    </message>
    <message>
        <source>Install the packages %1, and test again</source>
        <translation>%1 பேக்கேஜ்களை நிறுவி, மீண்டும் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Java-உம், திட்டத்தில் இயக்கி jar-உம் தேவை</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible எதுவும் தெரிவிக்காமல் முடிவடைந்தது</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer; run `sudo apt install ansible-core`, or `pipx install ansible-core`</source>
        <translation>வேலையைச் செய்யும் Ansible இந்தக் கணினியில் நிறுவப்படவில்லை; `sudo apt install ansible-core` அல்லது `pipx install ansible-core`-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>Its host key has changed: find out why. If the new key is correct, run ssh-keygen -R with its address</source>
        <translation>அதன் ஹோஸ்ட் விசை முன்பிருந்ததல்ல: காரணத்தைக் கண்டறியவும்; அது சரியானால், அதன் முகவரியுடன் ssh-keygen -R-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>Sign in as a user who has your key there, and load the key with ssh-add</source>
        <translation>உங்கள் விசை அங்கே உள்ள கணக்காக உள்நுழையவும்; ssh-add மூலம் விசையை ஏற்றவும்</translation>
    </message>
    <message>
        <source>Enter the password for sudo</source>
        <translation>sudo கேட்கும் கடவுச்சொல்லைக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>%1-இல் %2-இன் கடவுச்சொற்கள் குறியாக்கமின்றியே இருக்கும்</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager-உம் எல்லாக் கணுக்களும் அதைப் பகிர்கின்றன; எனவே அது %1-இல் இருக்க வேண்டும்.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>கணுக்களின் configuration பதிவகம் /_system/config-க்குச் செல்கிறது</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>இங்கே நிகழ்வுகளை அனுப்பும் தயாரிப்பு தன் சொந்தப் பதிவகத்தை அங்கே வைக்கிறது: ஒரே தரவுத்தளத்தில் ஒன்று மற்றதன் பதிவகத்தை மாற்றிவிடும்.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1, %2 இரண்டும் வெவ்வேறு வழிகளில் மின்னஞ்சல் அனுப்பும்</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>செயலிலுள்ள ரிசீவர் விழிப்பூட்டல்களை அனுப்புகிறது; எந்த ரிசீவரும் அதுவாக மாறலாம்.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>இரண்டின் output-event-adapters.xml-இலும் ஒரே மின்னஞ்சல் சேவையகத்தை எழுதவும்</translation>
    </message>
    <message>
        <source>stores events</source>
        <translation>நிகழ்வுகளைச் சேமிக்கிறது</translation>
    </message>
    <message>
        <source>does not store events</source>
        <translation>நிகழ்வுகளை மற்றதிடம் விடுகிறது</translation>
    </message>
    <message>
        <source>Events are not stored: each receiver relies on the other</source>
        <translation>எந்தக் கணுவும் நிகழ்வுகளைச் சேமிக்கவில்லை: ஒவ்வொரு ரிசீவரும் அவற்றை மற்றதிடம் விடுகிறது</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>அதை நீக்கி, CHARACTER SET latin1 உடன் உருவாக்கவும்: அதன் அட்டவணைகள் சில நிமிடங்களில் தோன்றும்</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>மேலே தரவுமூலங்களின் பிழை உள்ளதா எனப் பார்த்து, stats-datasources.xml-ஐத் திட்டத்துடன் ஒப்பிடவும்: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>API Manager புள்ளிவிவரங்களின் தரவுத்தளம் latin1-இல் இல்லை; எனவே அதன் அட்டவணைகளை உருவாக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>API Manager புள்ளிவிவரங்களுக்கான தரவுத்தளத்தை Spark ஸ்கிரிப்ட்கள் கண்டறியவில்லை</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 தேவை, ஏனெனில் %2 அதைக் கொண்டு உள்நுழைகிறது: அதைத் தரவுத்தளங்கள் பக்கத்தில் உள்ளிடவும், அல்லது --secrets FILE மூலம் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>--create உடன்: அட்டவணைகள் இல்லாத தரவுத்தளங்களில் தொகுப்பின் ஸ்கிரிப்ட்களையும் இயக்கு</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>ஒப்படைப்பதற்காக, கிளஸ்டர் பற்றிய பக்கத்தை எழுது</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>அதில் வரைபடம், முகவரிகளும் போர்ட்களும் கொண்ட கணுக்கள், தரவுத்தளங்கள், சேவைகள், இந்தக் கணினியின் நிறுவல் கோப்புறைகளில் எப்போது என்ன எழுதப்பட்டது ஆகியவை உள்ளன. கடவுச்சொல் எதுவும் இல்லை.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>எழுத வேண்டிய HTML கோப்பு</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>இந்த %n ஹோஸ்டை SSH இன்னும் அறியவில்லை. அதை நம்பலாமா?</numerusform>
            <numerusform>இந்த %n ஹோஸ்ட்களை SSH இன்னும் அறியவில்லை. அவற்றை நம்பலாமா?</numerusform>
        </translation>
    </message>
    <message>
        <source>--dry-run cannot be used with --back</source>
        <translation>--dry-run விநியோகத்தைப் பற்றியே சொல்லும், --back பற்றி அல்ல</translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>கடைசி விநியோகம் மாற்றியவற்றை மீட்டமைக்கவா? அது தொடங்கிய சேவையகங்கள் நிற்கும்; முன்பே இயங்கியவை பழைய கோப்புகளுடன் மீண்டும் தொடங்கும்.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>எதுவும் மாற்றப்படவில்லை; --new-keys புதிய ஹோஸ்ட்களை நம்பும்</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>கணுக்களைப் பார்த்து, ஒவ்வொன்றிலும் என்ன செய்யப்படும் என்பதை அதே வரிசையில் சொல்ல மட்டும் செய்</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>ஒவ்வொரு கணுவும் தயாரா என்பதை அதிலிருந்தே பார்க்க மட்டும் செய்: Java, இடம், கடிகாரம், பெயர்கள், போர்ட்கள், வரம்புகள், மற்றக் கணுக்களையும் எல்லாச் சேவைகளையும் அடைகிறதா என்பது</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>தரவுத்தளங்களும் அட்டவணைகளும் உள்ளன: முதல் தொடக்கத்துக்கு முன் அவற்றை உருவாக்காதே</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>SSH இன்னும் அறியாத ஹோஸ்ட்களைக் கேட்காமலே நம்பு; மாறிய விசை எப்போதும் மறுக்கப்படும்</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>ஒருமுறை, cluster கோப்புறையில், %1 கிளையன்டும் ஏதேனும் ஓர் இல்லமும் உள்ள இடத்தில். இது அட்டவணைகளையும் உருவாக்கும்; கடவுச்சொல்லை ஒருமுறை கேட்கும்.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>இது ஒவ்வொரு சேவையகத்தையும் systemd சேவையாக்கும். அதன் அடுத்த தொடக்கத்திலிருந்து systemctl அதைத் தொடங்கும், நிறுத்தும்.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>அப்போது கீஸ்டோரின் கடவுச்சொல்லைக் கொடுக்க யாரும் இருக்கமாட்டார்கள்: அதை password-persist கோப்பில் வைக்கவும்.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>கணினி மறுதொடக்கமானதும் சேவையகங்களும் தொடங்கச் செய்யவும்</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>ஒவ்வொரு ரிசீவருக்கும் மாறி மாறி</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>பதிலளிக்கும் முதலாவதற்கு</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>நிகழ்வுகளை அனுப்பவும்</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>event publisher-இன், அல்லது உங்கள் சொந்த நிரலில் உள்ள DataPublisher-இன் receiver URL, அதன் நெறிமுறைப்படி. அதனுடன் கணுக்களில் உள்ள ஒரு கணக்கும் தேவை.</translation>
    </message>
    <message>
        <source>To use one name for all dashboards, enter it as both host names of each node. In %1, add proxyPort=&quot;443&quot; to the HTTPS connector of each node.</source>
        <translation>ஒரே பெயர் எல்லா டாஷ்போர்டுகளுக்கும் வழிநடத்த வேண்டும் எனில். திட்டத்தில் அந்தப் பெயரைக் கணுக்களுக்கு ஹோஸ்ட் பெயராகவும் மேலாண்மை ஹோஸ்ட் பெயராகவும் கொடுக்கவும்; அவை ஒவ்வொன்றிலும் %1-இல் உள்ள HTTPS போர்ட்டின் connector-க்கு proxyPort=&quot;443&quot; பண்புக்கூறைக் கொடுக்கவும்.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>டாஷ்போர்டுகளுக்கு முன்னால் nginx-ஐ வைக்கவும்</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>அல்லது HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>வேறு யாரோ அதன் அட்டவணைகளை உருவாக்குகிறார்; அது முடிந்ததும் மீண்டும் முயலவும்</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>அதில் அட்டவணைகளின் ஒரு பகுதி மட்டும் இருக்கலாம்: அதை நீக்கவும், அது மீண்டும் உருவாக்கப்படும்</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 அட்டவணைகளை உருவாக்க அனுமதிக்கும் schema அங்கே இல்லை</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>%n தரவுத்தளத்தின் அட்டவணைகள் உருவாக்கப்பட்டன</numerusform>
            <numerusform>%n தரவுத்தளங்களின் அட்டவணைகள் உருவாக்கப்பட்டன</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>தரவுத்தளங்களும் அட்டவணைகளும் உருவாக்கப்படுகின்றன</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 கிளஸ்டரை விட்டு நீங்கிவிடும்: கிளஸ்டரின் பெயர், அல்லது உறுப்பினர்கள் சந்திக்கும் முறை மாறுகிறது; பழைய, புதிய கிளஸ்டர்களின் சேவையகங்கள் ஒருபோதும் சந்திக்காது. எல்லாச் சேவையகங்களையும் நிறுத்தி, மீண்டும் விநியோகிக்கவும்</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>தொடங்கும்</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: அதன் சேவையகம் நிற்கும், அதன் கோப்புகள் தொகுப்பின் கோப்புகளாக மாறும்</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>பழைய கோப்புகளுடன் மீண்டும் தொடங்கும்</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>மீண்டும் தொடங்கும், அது தொடங்கப்படும் விதம் மாறுவதால்</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>மீண்டும் தொடங்கும்: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; அதுவரை வேறு எந்தக் கணுவும் அதன் வேலையைச் செய்யாது</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>அப்படியே தொடர்ந்து இயங்கும்</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>தொடர்ந்து இயங்கும், அடுத்த தொடக்கத்தில் %1-ஐப் படிக்கும்</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>மாற்றீடு செய்யப்படுகிறது</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>இனி திட்டத்தில் இல்லை</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>அப்படியே இருக்கும்</translation>
    </message>
    <message>
        <source>Its host key is unknown: sign in there once with ssh</source>
        <translation>இந்தக் கணினி அதன் ஹோஸ்ட் விசையை இன்னும் அறியவில்லை: ssh மூலம் அங்கே ஒருமுறை உள்நுழையவும்</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>அது பழைய கோப்புகளுடன் மீண்டும் இயங்குகிறது</translation>
    </message>
    <message>
        <source>cannot be reached; its server would join again later: stop it there</source>
        <translation>அடைய முடியவில்லை; அது திரும்ப வந்ததும் அதன் சேவையகம் மீண்டும் சேரும்: அதை அங்கேயே நிறுத்தவும்</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1-ஐப் படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>அது அங்கே இல்லை, அல்லது jar அல்ல.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>அதற்குப் பொதியை உருவாக்கலாம், ஆனால் இங்கிருந்து அதில் எதையும் எழுத முடியாது.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>%1-இன் நிறுவல் கோப்புறைகள்</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1-இல் %2 இயக்கி இல்லை</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>முழுப் பாதையை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The administrator still has the default password, admin: %1</source>
        <translation>நிர்வாகிக்கு இன்னும் தொகுப்பின் கடவுச்சொல்லே உள்ளது, admin: %1</translation>
    </message>
    <message>
        <source>Anyone could sign in to the management console.</source>
        <translation>அது எல்லோருக்கும் தெரியும்; அது கன்சோலையும் சேவையகங்கள் வைத்திருக்கும் அனைத்தையும் திறந்துவிடும்.</translation>
    </message>
    <message>
        <source>Before the first start, change it in AdminUser of user-mgt.xml on all nodes; later, also in the console</source>
        <translation>முதல் தொடக்கத்துக்கு முன், user-mgt.xml-இன் AdminUser-இல் வேறொன்றை எழுதவும், எல்லாக் கணுக்களிலும் ஒன்றே; பின்னர் எனில், கன்சோலிலும் மாற்றவும்</translation>
    </message>
    <message>
        <source>Create your own key, as described in RUNBOOK.md</source>
        <translation>RUNBOOK.md-இல் விவரித்தபடி உங்கள் சொந்தச் சாவியை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>The server still has the default private key: %1</source>
        <translation>சேவையகத்தின் தனிப்பட்ட விசை எல்லாத் தொகுப்புகளிலும் உள்ள அதே விசை: %1</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt its traffic or impersonate it.</source>
        <translation>தொகுப்பை வைத்திருக்கும் எவரும் குறியாக்கி அனுப்பப்படுபவற்றைப் படிக்கலாம், இந்தச் சேவையகம்போல் நடிக்கலாம்.</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon: %1</source>
        <translation>கீஸ்டோருக்கு இன்னும் தொகுப்பின் கடவுச்சொல்லே உள்ளது, wso2carbon: %1</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>அது எல்லோருக்கும் தெரியும்: கோப்பின் உரிமைகள் மட்டுமே விசையைப் பாதுகாக்கின்றன.</translation>
    </message>
    <message>
        <source>The certificate of the server has expired: %1</source>
        <translation>சேவையகத்தின் சான்றிதழ் காலாவதியாகிவிட்டது: %1</translation>
    </message>
    <message>
        <source>The certificate of the server expires within %1 days: %2</source>
        <translation>சேவையகத்தின் சான்றிதழ் %1 நாட்களுக்குள் காலாவதியாகும்: %2</translation>
    </message>
    <message>
        <source>Not in the cluster</source>
        <translation>மற்றவற்றுடன் ஒரே கிளஸ்டரில் இல்லை</translation>
    </message>
    <message>
        <source>Other errors</source>
        <translation>பிற பிழைகள்</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>ஆதரவுள்ள தயாரிப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>ஆதரிக்கப்படும் தயாரிப்பின் பொதியைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>HDFS-இல் குறியீடுகளின் கோப்புறையை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>ஒரு முறை, HDFS-இன் superuser ஆக, சேவையகங்களை இயக்கும் கணக்கிற்காக. அது ஒவ்வொரு கணுவிலும் ஒன்றாக இருக்க வேண்டும், அல்லது எல்லாவற்றுக்கும் HADOOP_USER_NAME அமைக்கப்பட வேண்டும்.</translation>
    </message>
    <message>
        <source>Only needed if apply.sh has no permission to create it. Run as root.</source>
        <translation>அதன் பயனருக்கு அனுமதி இருந்தால் apply.sh அதை அனலைசர்களில் உருவாக்கும்; இல்லையெனில் முதலில் root ஆக அதை உருவாக்கவும்.</translation>
    </message>
    <message>
        <source>SSH could not connect: run ssh with its address to see the reason</source>
        <translation>இணைப்பதற்கு முன்பே SSH நின்றுவிட்டது: அதன் முகவரியுடன் ssh-ஐ இயக்கவும், காரணத்தை அது சொல்லும்</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: திட்டத்தில் இப்போது அந்தப் பெயரில் எதுவும் இல்லாததால் மறுபெயரிடப்பட்டது</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%2-இல் உள்ள %1 அதன் நிர்வாகியிடம் விடப்படுகிறது; அவர் கீழுள்ள SQL-ஐ %3 எனச் சேமித்து இதை இயக்குவார்: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>`das-setup bundle`-இன் %1 அதையும் செய்யும், அட்டவணைகளையும் உருவாக்கும்</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>சேவையகத்தில் இல்லாதவற்றை உருவாக்கவும்; வேறு எதுவும் மாற்றப்படாது. Oracle, SQL Server ஆகியவற்றுக்கு அவற்றின் நிர்வாகிகள் இயக்க வேண்டியதைக் காட்டும்</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: அதற்கான குறியீட்டு இணைப்பு மட்டும் மாறியது</translation>
    </message>
    <message>
        <source>To start the stopped nodes again, run `das-setup rollout` with the previous plan</source>
        <translation>முந்தைய திட்டத்துடன் `das-setup rollout` நிறுத்தப்பட்டவற்றை மீண்டும் கொண்டுவரும்</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>%1-க்குக் குறியீட்டு இணைப்பை உருவாக்க முடியாது</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 அல்லது 8, சேவையகத்தை இயக்கும் கணக்குக்கான JAVA_HOME</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, விரிக்கப்பட்டு ஒருபோதும் தொடங்கப்படாதது</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2-இல் %1</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>ஒவ்வொரு கணுவையும் தயார்செய்யவும்</translation>
    </message>
    <message>
        <source>To see what is missing, copy the bundle to the node and run its check.sh.</source>
        <translation>எது இல்லை என்பதைக் காண, பொதியைக் கணுவுக்கு நகலெடுத்து அதன் check.sh-ஐ இயக்கவும்.</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>இவை நகல்கள் என்றால், நிறுவல் கோப்புறைகள் உள்ள இடங்களைத் திட்டத்தில் உள்ளிடவும்; இல்லையெனில் குறியீட்டு இணைப்பைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>%1-இன் தரவுத்தளங்களை அதன் நிர்வாகி பொதிகளில் உள்ள %2 மூலம் உருவாக்குவார். அவை உருவானதும், தரவுத்தளங்களை உருவாக்காமல் மீண்டும் விநியோகிக்கவும்</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>கடந்த விநியோகத்தில் நீக்கப்பட்டு நிறுத்தப்பட்டே உள்ளது: அதை மீண்டும் கொண்டுவர, அது உள்ள திட்டத்தை விநியோகிக்கவும்</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1-ஆல் Secure Vault-ஐப் பயன்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>அதன் ciphertool.sh-க்கு %1 தேவை, அது wso2/analytics/conf-இல் இல்லை.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Secure Vault-ஐத் தவிர்க்கவும்</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>analyzer-களை விட Spark master-கள் அதிகம்: %2-க்கு %1</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>மற்ற %2-இல் %1</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>%1 என்ற விதி இல்லை. எல்லா விதிகளையும் `das-setup explain` பட்டியலிடும்.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>check-இன் ஒரு விதியை விளக்கு, அல்லது எல்லா விதிகளையும் பட்டியலிடு</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>விதிக்கு அடிப்படையான தயாரிப்பு, தரவுத்தளம் அல்லது கிளையன்ட் எப்படிச் செயல்படுகிறது என்பதையும், அது எப்படித் தெரியவந்தது என்பதையும் காட்டும்.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>check காட்டும்படி ஒரு விதியின் id</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n கணு திட்டத்தில் இல்லை. அதன் சேவையகத்தை நிறுத்தி, அதன் அசல் கோப்புகளை மீட்டமைக்கவா?</numerusform>
            <numerusform>%n கணுக்கள் திட்டத்தில் இல்லை. அவற்றின் சேவையகங்களை நிறுத்தி, அவற்றின் அசல் கோப்புகளை மீட்டமைக்கவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>ஒரு கணுவையும் மாற்றும் முன் எல்லாக் கணுக்களும் பார்க்கப்படும். நிறுவல் கோப்புறை இல்லாத இடத்தில் தொகுப்பு விரிக்கப்படும். எல்லாக் கணுக்களும் அமைக்கப்படும், அல்லது எதுவும் அமைக்கப்படாது; இல்லாத தரவுத்தளங்களும் அட்டவணைகளும் உருவாக்கப்படும்; பின்னர் கணுக்கள் அவற்றின் வரிசையில் தொடங்கும். சேவையகங்கள் இயங்கினால், எந்தக் கணுவில் என்ன மாறும் என்று சொல்லி, தேவையானவற்றை ஒன்றன்பின் ஒன்றாக மீண்டும் தொடங்கும்; சேராத கணுவுக்கு அதன் பழைய கோப்புகள் திரும்பக் கிடைக்கும். திட்டத்தில் இனி இல்லாத கணுக்கள் நீங்கள் ஒப்புக்கொண்டதும் நிறுத்தப்படும். Ctrl-C நடைபெறும் படிக்குப் பின் நிறுத்தும்; அதே கட்டளை அங்கிருந்து தொடரும். வெளியேறும் குறியீடு 1: ஒரு கணு இறுதிவரை செல்லவில்லை; காரணம் அதன் வரியில் உள்ளது.</translation>
    </message>
    <message>
        <source>Skips the confirmation for --back and for removed nodes</source>
        <translation>முதலில் கேட்காதே: --back உடன், மற்றும் திட்டத்தில் இனி இல்லாத கணுக்கள் இருக்கும்போது</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>குறியீட்டு இணைப்பு; das-setup அங்கே அதை ஒருபோதும் உருவாக்காது; அதை அகற்றவும்</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>வேறொரு பயனருக்கு உரியது; அந்தப் பயனராக அல்லது root ஆக, அதை மட்டும் தனியாக எழுதவும்</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>%1-இன் பாதை %2-இல் வெவ்வேறு கடவுச்சொற்களைக் கண்டறிகிறது; ciphertool.sh ஒன்றை மட்டுமே வைத்திருக்கும். ஒவ்வொன்றுக்கும் ஒரு பாதையை எழுதவும்</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault-இல் இந்த ரகசியங்கள் இல்லை. அவை குறியாக்கமின்றியே இருக்கும்: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 Secure Vault-இல் %2 என உள்ளது; சேவையகம் தொடர்ந்து அங்கேயே தேடும். Secure Vault-ஐ இயக்கவும், `das-setup restore --force` மூலம் பழைய நிலைக்குத் திரும்பவும், அல்லது svns:secretAlias-ஐ அகற்றவும்</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>மற்றக் கணுக்களை முதன்முதலாகத் தொடங்கும் முன், %1 “Cluster initialization completed” எனப் பதிவு செய்யும் வரை காத்திருக்கவும்.</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>வேறொரு திட்டத்தின் (%1) கோப்புகள் உள்ளன; வேறு கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1-க்கு IPv6 முகவரி மட்டுமே உள்ளது; சேவையகங்கள் IPv4 உடன் இயங்குகின்றன</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>முதலில் குறியாக்கம் இருந்தது, இப்போது இல்லை</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 இப்போது %1-இன் கடவுச்சொல்லை முதலில் கேட்டதைவிடப் பலவீனமான முறையில் கேட்கிறது; அது அனுப்பப்படவில்லை</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>இது உங்கள் சேவையகம்தான் என உறுதிசெய்யவும். pg_hba.conf-இல் எல்லாத் தரவுத்தளங்களுக்கும் ஒரே முறையை எழுதவும்</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>வழியில் எவரும் படிக்கக்கூடிய கடவுச்சொல்லை %1 கேட்கிறது; அது அனுப்பப்படவில்லை</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>svnserve CRAM-MD5 அல்லது DIGEST-MD5-ஐ வழங்கும்படி செய்யவும், அல்லது https-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>பழைய கோப்புகளுடன் தொடர்ந்து இயங்கும்</translation>
    </message>
    <message>
        <source>Browsers show a warning. Clients that trust only its issuer cannot send events.</source>
        <translation>உலாவிகள் அதைப் பற்றி எச்சரிக்கும். அதை வழங்கியவரை மட்டும் நம்பும் கிளையன்ட்கள் நிகழ்வுகளை அனுப்பாது.</translation>
    </message>
    <message>
        <source>Then browsers show a warning, and clients that trust only its issuer cannot send events.</source>
        <translation>உலாவிகள் அதைப் பற்றி எச்சரிக்கத் தொடங்கும். அதை வழங்கியவரை மட்டும் நம்பும் கிளையன்ட்கள் நிகழ்வுகளை அனுப்பாமல் போகும்.</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 ஒரு IPv6 முகவரி; சேவையகங்கள் IPv4 உடன் மட்டுமே இயங்கும்</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>அவற்றின் தொடக்க ஸ்கிரிப்ட் -Djava.net.preferIPv4Stack=true என அமைக்கிறது.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>IPv4 முகவரியை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>வேறொரு சேவையகம் அதே நேரத்தில் காலியான பயனர் தரவுத்தளத்தை நிரப்பியது</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>இந்தச் சேவையகத்தை மீண்டும் தொடங்கவும்</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>அதைப் பயன்படுத்துவதை நிறுத்தி, சேவையகத்தை மீண்டும் தொடங்கவும், அல்லது கணுவுக்கு வேறு போர்ட் ஆஃப்செட் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>வலைப் போர்ட் ஏற்கெனவே பயன்பாட்டில் உள்ளது; அதனால் இந்தச் சேவையகத்தின் கன்சோலை யாராலும் அணுக முடியாது</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>மீட்டெடுக்கப்பட்ட காப்புப்பிரதிகளை அகற்று; அவற்றில் இன்னும் கடவுச்சொற்கள் உள்ளன</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>ஸ்கீமா</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 என்பது %2 இன் இயக்கி வகுப்பு, %3 இன் அல்ல</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>தரவுத்தளப் பயனரை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>களஞ்சியப் பயனரை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>வேறொரு வரிசைப்படுத்தல் முடியவில்லை (%1). இருந்தாலும் தொடரவா?</translation>
    </message>
    <message>
        <source>nothing was changed; --yes answers the question</source>
        <translation>எதுவும் மாறவில்லை; --yes கேள்விக்குப் பதிலளிக்கும்</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <translation>%1, %2 முதல்</translation>
    </message>
    <message>
        <source>Another deployment is running here: %1</source>
        <translation>இங்கே வேறொரு வரிசைப்படுத்தல் நடைபெறுகிறது: %1</translation>
    </message>
    <message>
        <source>is being checked</source>
        <translation>சரிபார்க்கப்படுகிறது</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>அதன் கோப்புகள் மாறும்</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>மாறிய கோப்புகளுடன் மறுதொடங்கும்</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>அதன் முந்தைய கோப்புகள் மீட்டமைக்கப்படும்</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>நின்று, முந்தைய கோப்புகள் மீட்டமைக்கப்படும்</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1-இல் “%2” உள்ளது, ஆனால் “%3” தேவை</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>அங்கே “%1” என அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. அதை %2 இலிருந்து பதிவிறக்கித் திட்டத்தில் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>இல்லாத jar கோப்புகளை Maven மூலம் பதிவிறக்கிச் சேர்க்கும்</translation>
    </message>
    <message>
        <source>Draws the flow of events in 16:9, for a presentation</source>
        <translation>விளக்கக்காட்சிக்காக நிகழ்வு ஓட்டத்தை 16:9 இல் வரையும்</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>ஒவ்வொரு ESB கணுவிலும் conf/synapse.properties இல் இந்த வரியை மாற்றவும். பின் ESB-ஐ மறுதொடக்கவும்.</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 ஒரு தனித்த சேவையகம்</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>கிளஸ்டரை உருவாக்க இரண்டாவது கணுவைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 கோரத்திற்கு மட்டுமே கணக்கிடப்படும்</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup இந்தச் சேவையகத்தையோ உறுப்பினர் பட்டியல்களையோ மாற்றாது.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>தரவுத்தள ஹோஸ்ட்</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>தரவுத்தள போர்ட்</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>தரவுத்தளப் பயனர்</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>பதிவிறக்கத்தின் checksum தவறானது</translation>
    </message>
    <message>
        <source>Maven is not installed on this computer</source>
        <translation>இந்தக் கணினியில் Maven நிறுவப்படவில்லை</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven தோல்வியடைந்தது. காரணம் அறிய இயக்கவும்: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>வெளியீட்டாளர்கள்</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>சேமிப்பகங்கள்</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>பலகைப் பயனர்கள்</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>புதிய கிளஸ்டருக்கு மட்டும் தனித் தரவுத்தளங்களைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup %1 தரவுத்தளங்களை நிர்வகிக்காது</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>%1 மட்டுமே பயன்படுத்தப்படும்</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>ஒரு ஹோஸ்ட் அல்லது %1 உள்ள JDBC URL-ஐ உள்ளிடவும்</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 சுய கையொப்பச் சான்றிதழ்களை மறுக்கும்</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>JDBC URL-இல் encrypt=true அல்லது encrypt=false சேர்க்கவும்</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>திட்டம் ஒவ்வொரு கணுவின் அமைப்புகளையும் வைத்திருக்கும். புதிய கணு சேராது.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>இந்த Oracle பதிப்புக்கு ஓர் அட்டவணைப் பெயர் மிக நீளமானது</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>தரவுத்தளச் சேவையகம் அணுகலை மறுத்தது: பயனர், கடவுச்சொல் அல்லது ஹோஸ்ட் தவறு, அல்லது Secure Vault உள்ளீடு இல்லை</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>README இன்படி இயக்கியின் jar-ஐச் சேர்த்துச் சேவையகத்தை மறுதொடக்கவும்</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>carbon.xml இன் KeyAlias-ஐ keytool -list உடன் ஒப்பிடவும்</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>செயலற்ற கணு தொடங்கும்போது பாதிப்பில்லை</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>சேவையகச் சான்றிதழைக் கிளையண்டின் client-truststore.jks இல் இறக்குமதி செய்யவும்</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Oracle இன் PROCESSES அளவுருவை அதிகரிக்கவும்</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>இணைப்பின் ஒரு பக்கம் மறுபக்கத்தின் சான்றிதழை நம்பவில்லை</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark நின்றுவிட்டது, எடுத்துக்காட்டாகத் தரவுத்தளச் செயலிழப்புக்குப் பின்</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>JDBC இயக்கி இல்லை</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>கணுவிலிருந்து தரவுத்தளச் சேவையகத்தை அடைய முடியவில்லை</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>தரவுத்தளச் சேவையகத்தில் இணைப்புகள் மிக அதிகம்</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>carbon.xml இன் விசை alias, keystore இல் இல்லாமல் இருக்கலாம்</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>சேவைப் பெயர் அல்லது SID, Oracle சேவையகத்தில் இல்லை</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Oracle 12.2 அல்லது பிந்தையதைப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>வெளியேறிய குறியீட்டாக்கிக்காக இந்தக் கணு காத்திருந்தது</translation>
    </message>
    <message>
        <source>Compares the plan with the snapshots, the installation folders on this computer, or the original files. Exit code 1: there are differences.</source>
        <translation>திட்டத்தை ஸ்னாப்ஷாட்கள், இந்தக் கணினியின் நிறுவல் கோப்புறைகள் அல்லது அசல் கோப்புகளுடன் ஒப்பிடும். வெளியேறும் குறியீடு 1: வேறுபாடுகள் உள்ளன.</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>தவிர்க்கப்பட்டது; %1 இந்தக் கேள்விக்குப் பதிலளிக்கும்: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>கிளஸ்டரின் மேலும் %n ஹோஸ்டில் உள்நுழையவா?</numerusform>
            <numerusform>கிளஸ்டரின் மேலும் %n ஹோஸ்ட்களில் உள்நுழையவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>%1-இல் sudo கடவுச்சொல்</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>தவிர்க்கப்பட்டது: %1-க்கு sudo கடவுச்சொல் அல்லது வேறு SSH பயனர் தேவை</translation>
    </message>
    <message>
        <source>USER@HOST of a node, or the installation folders or snapshots of all nodes</source>
        <translation>ஒரு கணுவின் USER@HOST, அல்லது எல்லாக் கணுக்களின் நிறுவல் கோப்புறைகள் அல்லது ஸ்னாப்ஷாட்கள்</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>கேட்காமல் மற்ற உறுப்பினர்களில் உள்நுழை</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>கணுவில் ஸ்னாப்ஷாட் எடுக்கும் ஸ்கிரிப்டை வெளியிடு</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>ஸ்னாப்ஷாட்டில் கடவுச்சொற்கள் இல்லாத உள்ளமைவு இருக்கும். `das-setup import` அதைப் படிக்கும்.</translation>
    </message>
    <message>
        <source>%1: %2 needs passwords that its snapshot lacks; run `das-setup apply` on the node</source>
        <translation>%1: ஸ்னாப்ஷாட்டில் இல்லாத கடவுச்சொற்கள் %2-க்குத் தேவை; கணுவில் `das-setup apply`-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1, %2-இன் அமைப்புகளை எடுக்கிறது, ஆனால் அதன் கோப்புகள் இந்தக் கணினியில் இல்லை; SSH வழியாக வரிசைப்படுத்தவும், அல்லது %2-இன் ஸ்னாப்ஷாட்டைக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>%1-இல் உள்ளபடி</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%2-இன் பங்குகள் வேறு என்பதால் %1 நகலெடுக்கப்படாது</translation>
    </message>
    <message>
        <source>%1 needs the passwords and keystores of %2; deploy over SSH, or create its snapshot with snapshot.sh --with-secrets</source>
        <translation>%1-க்கு %2-இன் கடவுச்சொற்களும் கீஸ்டோர்களும் தேவை; SSH வழியாக வரிசைப்படுத்தவும், அல்லது snapshot.sh --with-secrets மூலம் அதன் ஸ்னாப்ஷாட்டை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 ஏற்கனவே நிறுவப்பட்டுள்ளது; முழுத் தொகுப்பு இல்லாமல் பொதிகளை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 இயங்கவில்லை</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>அதைத் தொடங்கத் திட்டத்தை வரிசைப்படுத்தவும்</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>ஸ்னாப்ஷாட் முழுமையற்றது அல்லது திருத்தப்பட்டது; அதை மீண்டும் உருவாக்கவும்</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>பல சேவையகங்கள் உள்ளன; அவற்றில் ஒன்றின் கோப்புறையை snapshot.sh-க்குக் கொடுக்கவும்</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 தன் உள்ளமைவை இழந்துவிட்டது; அது அமைப்புகளை எடுக்க வேண்டிய கணுவைத் தேர்ந்தெடுக்கவும் (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 ஒரு புதிய கணு; தயாரிப்புத் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>உறுப்பினர் %1 இறக்குமதியாகவில்லை</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>அதன் முகவரியையும் உள்ளிட்டு மீண்டும் இறக்குமதி செய்யவும்</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>எந்தக் கணுவும் இறக்குமதியாகவில்லை</translation>
    </message>
    <message>
        <source>sent no snapshot in time</source>
        <translation>உரிய நேரத்தில் ஸ்னாப்ஷாட்டை அனுப்பவில்லை</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>பல கிளஸ்டர்களின் சேவையகங்களை இயக்குகிறது; அவற்றில் ஒன்றை உள்ளிடவும்: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>இந்தக் கிளஸ்டரின் சேவையகம் எதுவும் கிடைக்கவில்லை</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1, %2-இன் அமைப்புகளை எடுக்கிறது, ஆனால் அது மற்றொரு கணு அல்ல</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 அசல் கோப்புகளிலிருந்து தொடங்கும்</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>மற்ற கணுக்களின் கீஸ்டோர்கள், பயனர் சேமிப்பகங்கள், jar கோப்புகள் அதில் இருக்காது.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>%1-இன் அமைப்புகளை எடு</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>ஒவ்வொரு புதிய கணுவும் இயங்கும் ஒரு கணுவின் அமைப்புகளை எடுக்கச் செய்யவும் (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1-ஐத் தவிர்க்க முடியாது: ஒரு புதிய கணு அதன் அமைப்புகளை எடுக்கிறது</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>நிற்கும்</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>தரவுத்தளக் கடவுச்சொல் மாறுவதால் மற்ற அனைத்துடனும் சேர்ந்து மறுதொடங்கும்</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 வேறொரு ஹோஸ்டில் (%2) உள்ளது; SSH வழியாக வரிசைப்படுத்தவும், அல்லது பொதிகளை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>4g அல்லது 2048m போன்ற heap அளவை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>%1-ஐ விடக் குறைவாக இருந்தால் Java தொடங்காது; பெரிய heap அளவை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>ஒவ்வொரு பொதியின் README.md விவரிப்பது போல SVN கிளையன்ட் நூலகங்கள்</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>சேவையகம்(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>தரவுத்தளங்கள் இருக்கும் சேவையகத்தின் வகை. URL, இயக்கி, பெயர்கள், கூற்றுகள் அதைப் பின்பற்றும்.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>ஹோஸ்ட்(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>தரவுத்தளச் சேவையகத்தின் கணினி; ஒவ்வொரு தரவுமூலத்தின் URL-இலும் இடம்பெறும். ஒவ்வொரு கணுவும் இந்தப் பெயரில் அதை அடைய வேண்டும்: localhost என்றால் ஒவ்வொன்றும் தன் சொந்தச் சேவையகத்தைத் தேடும். செயலிழப்பில் பொறுப்பேற்கப் பல ஹோஸ்ட்கள் இருந்தால், காற்புள்ளிகளுடன் அடுத்தடுத்து எழுதவும்.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>போர்ட்(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>தரவுத்தளச் சேவையகத்தின் போர்ட்; அதே URL-களில் இடம்பெறும்.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>பயனர்(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>ஒவ்வொரு கணுவிலிருந்தும் இந்தத் தரவுத்தளங்களுக்கான எல்லா உரிமைகளும் தேவை.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>சேவை(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>சேவையகத்தின் listener அறிந்த சேவை; ஒவ்வொரு URL-இலும் இடம்பெறும். SID ஆனது :SID என எழுதப்படும்.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Instance(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>SQL Server-இன் பெயரிட்ட instance; ஒவ்வொரு URL-இலும் போர்ட்டுக்குப் பதிலாக இடம்பெறும். அந்தப் போர்ட்டில் உள்ளதற்குக் காலியாக விடவும்.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>ஒவ்வொரு தரவுமூலத்தின் JDBC URL, இயக்கியின் விருப்பத்தேர்வுகளுடன். அதில் கடவுச்சொல் இருக்கக் கூடாது.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>தரவுத்தளம்(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>நிகழ்வுகளின் தரவுத்தளம், analytics-datasources.xml-இல் WSO2_ANALYTICS_EVENT_STORE_DB-இன் URL-இல் உள்ளது.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase master(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>master-இன் பெயரும் போர்ட்டும்: analytics-datasources.xml-இல் hbase.master.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>இந்த எல்லா ஹோஸ்ட்களிலும் உள்ள போர்ட், வழக்கமாக 2181. analytics-datasources.xml-இல் hbase.zookeeper.property.clientPort-ஐ அமைக்கும்.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNode(&amp;E)</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, NameNode-இன் பெயர், போர்ட்: analytics-datasources.xml-இல் fs.default.name.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>தரவுக் கோப்புறை(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>analytics-datasources.xml-இல் உள்ள dfs.data.dir: Hadoop இயந்திரங்கள் HDFS-இன் தங்கள் பகுதியை வைக்கும் இடம், அவற்றின் சொந்த உள்ளமைவில் உள்ளபடி.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>களஞ்சிய URL(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>ஒவ்வொரு கணுவின் carbon.xml-இலும் உள்ள SvnUrl. அதை அடைய முடியாத கணுவுக்கு நிலைநிறுத்தியவற்றில் எதுவும் கிடைக்காது.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>பயனர்(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>ஒவ்வொரு கணுவின் carbon.xml-இலும் உள்ள SvnUser. எழுதும் உரிமை இல்லாவிட்டால் எதுவும் கமிட் செய்யப்படாது.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>குத்தகையாளர் id-ஐ URL-இல் சேர்(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>ஒவ்வொரு கணுவின் carbon.xml-இலும் உள்ள SvnUrlAppendTenantId. இது இல்லாவிட்டால் எல்லாக் குத்தகையாளர்களும் ஒரே கோப்புறையைப் பகிர்வார்கள்; அவர்களின் ஆர்ட்டிஃபாக்ட்கள் கலந்துவிடும்.</translation>
    </message>
    <message>
        <source>No&amp;de that commits</source>
        <translation>கமிட் செய்யும் கணு (&amp;G)</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>carbon.xml-இல் உள்ள AutoCommit: இந்தக் கணுவுக்கு இயக்கப்படும், மற்ற எல்லாவற்றுக்கும் முடக்கப்படும். இங்கே மட்டும் நிலைநிறுத்தவும்; வேறு கணுவில் நிலைநிறுத்தியது அங்கேயே இருந்துவிடும்.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>கிளஸ்டர் டொமைன்(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>ஒவ்வொரு கணுவின் axis2.xml-இலும் உள்ள கிளஸ்டரின் டொமைன். வேறு டொமைன் உள்ள கணு தொடங்கும், ஆனால் ஒருபோதும் சேராது.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>கடவுச்சொற்களை Secure Vault-இல் வை(&amp;V)</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>உள்ளமைவுக் கோப்புகளில் கடவுச்சொற்களுக்குப் பதிலாக alias-கள் இடம்பெறும். கணுவில் ciphertool.sh இயக்கப்படும்வரை அதன் சேவையகத்தால் அவற்றைப் படிக்க முடியாது.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark master-கள்(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>அனலைசர்களின் spark-defaults.conf-இல் உள்ள carbon.spark.master.count. இத்தனை அனலைசர்கள் இயங்கும்வரை Spark காத்திருக்கும்: எண் மிக அதிகமானால் அது ஒருபோதும் தொடங்காது.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>குறியீட்டு இணைப்பு(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>அனலைசர்களின் spark-defaults.conf-இல் உள்ள carbon.das.symbolic.link. இணைப்பு இல்லாவிட்டால் அல்லது வேறிடத்தைச் சுட்டினால், சேவையகத்தின் நிரலகங்களை Spark கண்டறியாது. எல்லா நிறுவல் கோப்புறைகளின் பாதையும் ஒன்றே என்றால் இதைக் காலியாக விடவும்.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>நிகழ்வுச் செயலாக்க நிலையைச் சேமி(&amp;E)</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>ரிசீவர்களின் event-processor.xml-இல் persistence-ஐ அமைக்கும். cep_persistence-இல் உள்ள கோப்புகளைச் சேவையகம் ஒருபோதும் நீக்காது.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>கணு</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>receiver1 போன்ற சிறு பெயர். இது பொதிக்கும், எல்லாப் பட்டியல்களிலும் கணுவுக்கும் பெயராகும்; தயாரிப்பின் எந்தக் கோப்பிலும் இடம்பெறாது.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>முகவரி</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>axis2.xml-இல் உள்ள localMemberHost; மற்ற எல்லாக் கணுக்களின் உறுப்பினர் பட்டியலிலும் ஒரு வரி. localhost அல்லது மற்றவை அடைய முடியாத முகவரி எனில், கணு தனித்தே இருக்கும்.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>கிளஸ்டர் போர்ட்</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>axis2.xml-இல் உள்ள localMemberPort; ஆஃப்செட் அதை மாற்றாது. எல்லாக் கணுக்களுக்கும் இடையே அது திறந்திருக்க வேண்டும்; ஒரே முகவரியில் உள்ள இரு கணுக்களுக்கு வெவ்வேறு போர்ட்கள் தேவை.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>போர்ட் ஆஃப்செட்</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>carbon.xml-இல் உள்ள Offset; சேவையகத்தின் போர்ட்களுடன் கூட்டப்படும். ஒரே கணினியில் உள்ள கணுக்களுக்கு, எந்த இரு போர்ட்களும் மோதாத ஆஃப்செட்கள் தேவை; இல்லையெனில் இரண்டாவது கணு தொடங்காது.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Heap அளவு</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>wso2server.sh-இல் -Xmx-ஐ அமைக்கும், எ.கா. 4g அல்லது 2048m. தற்போதைய அளவை வைத்திருக்கக் காலியாக விடவும்.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>ஹோஸ்ட் பெயர்</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>carbon.xml-இல் உள்ள HostName: பயனர்களும் கிளையன்ட்களும் பெறும் இணைப்புகளில் உள்ள பெயர். அதன் முகவரி கிடைக்காவிட்டால் அவை எங்கும் இட்டுச் செல்லாது.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>மேலாண்மை ஹோஸ்ட் பெயர்</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>carbon.xml-இல் உள்ள MgtHostName: மேலாண்மைக் கன்சோலின் பெயர்.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>தரவுத்தளம்</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>கணுவின் சொந்தப் பதிவகம்: master-datasources.xml-இல் WSO2_CARBON_DB. இரண்டு கணுக்கள் ஒரே தரவுத்தளத்தைப் பயன்படுத்தினால் ஒன்றின் பதிவகத்தை மற்றொன்று கெடுக்கும். “தரவுத்தளங்கள்” பக்கம் ஒவ்வொரு பதிவகத்தையும் அதன் நிறுவல் கோப்புறையில் வைத்திருக்கும் வரை இது பயன்படாது.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>நிறுவல் கோப்புறை</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>பிரித்த தயாரிப்புத் தொகுப்பு உள்ள, கணுவின் கோப்புறை (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>அமைப்புகளின் மூலம்</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>புதிய அல்லது இழந்த கணுவுக்கு: அதற்கு உள்ளமைவு, கீஸ்டோர்கள், jar கோப்புகளை வழங்கும் கணு.</translation>
    </message>
    <message>
        <source>Users: HTTPS %1</source>
        <translation>பயனர்கள்: HTTPS %1</translation>
    </message>
    <message>
        <source>Get them with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>&quot;jar பதிவிறக்கு&quot; அல்லது bundle --fetch-jars மூலம் அவற்றைப் பெறவும்</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>%1-இல் உள்ள SVN கிளையன்ட் நூலகங்களைப் பயன்படுத்து</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>%1-இன் heap அளவு செல்லாது: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>சேவையகத்தைத் தொடங்க Java-க்குக் குறைந்தது 256m தேவை.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1-க்கு SVN கிளையன்ட் நூலகங்கள் தேவை</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1-க்கு SVN கிளையன்ட் நூலகங்கள் தேவை</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>நிகழ்வுகளைப் பெற்றுச் சேமிக்கும்; -receiverNode உடன் தொடங்கப்படும்.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>சேமித்த நிகழ்வுகளைத் தேடக்கூடியவை ஆக்கும்; -indexerNode உடன் தொடங்கப்படும்.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Spark ஸ்கிரிப்ட்களை இயக்கும்; -analyzerNode உடன் தொடங்கப்படும்.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>முடிவுகளைப் பயனர்களுக்குக் காட்டும்.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>ஆஃப்செட்டிலிருந்து கணக்கிடப்பட்ட மேலாண்மைக் கன்சோலின் போர்ட்.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>“%1” ஓர் எண் அல்ல</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 கணக்கிடப்படுகிறது</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>“%1” yes-உம் அல்ல, no-உம் அல்ல</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>அங்கு .subversion கோப்புறையை உருவாக்கி, இந்தப் பயனரை அதன் உரிமையாளராக்கவும்</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>திட்டத்தில் இந்தக் கணுவின் heap அளவை அதிகரித்து, பின்னர் வரிசைப்படுத்தவும்</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>சேவையகப் பயனரின் முகப்புக் கோப்புறையில் SVN கிளையன்ட் எழுத முடியவில்லை</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: verify again in two minutes</source>
        <translation>எல்லா அட்டவணையாக்கிகளையும் தொடங்கவும். காத்திருக்கும்போது இந்தக் கணு புதிய உறுப்பினர்களைத் தாமதமாகப் பதிவு செய்யலாம்: இரண்டு நிமிடங்களில் மீண்டும் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>Lists the values that differ from another plan</source>
        <translation>வேறொரு திட்டத்திலிருந்து வேறுபடும் மதிப்புகளைப் பட்டியலிடும்</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>மற்ற அனைத்துடனும் சேர்ந்து மறுதொடக்கம் ஆகும்; தரவுத்தளம் முந்தைய கடவுச்சொல்லை ஏற்க வேண்டும்</translation>
    </message>
    <message>
        <source>Get %1 (%2) with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>&quot;jar பதிவிறக்கு&quot; அல்லது bundle --fetch-jars மூலம் %1 (%2) ஐப் பெறவும்</translation>
    </message>
    <message>
        <source>%1 is not on this computer, so its files and jars are not checked</source>
        <translation>%1 இந்தக் கணினியில் இல்லை; அதன் கோப்புகளும் JAR-களும் சரிபார்க்கப்படவில்லை</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 சேராது: திட்டம் axis2.xml இன் உறுப்பினர் அமைப்புகளை வைத்திருக்கிறது, அசல் கோப்பில் அவை இல்லை. அமைப்புகளை எடுக்க வேண்டிய கணுவைத் தேர்ந்தெடுக்கவும் (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>%2 இல் உள்ள தரவுமூலம் %1 மாற்றப்படாது; புதிய முகவரியையோ கடவுச்சொல்லையோ அங்கும் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8, சேவையகத்தை இயக்கும் கணக்குக்கான JAVA_HOME</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>%1, வரி %2 இலும்</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 அறிவிப்பது %2, ஆனால் பட்டியல்களில் %3 என உள்ளது</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>இந்த வரியையோ உறுப்பினர் பட்டியல்களையோ திருத்தவும்</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 இல் Data Analytics Server உள்ளது, ஆனால் இன்னும் ஆதரிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>புதிய கணுவுக்கு, அதன் அட்டவணைகளை உருவாக்கி இயக்கியைக் கைமுறையாகச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: axis2.xml இல் கிளஸ்டரின் உறுப்பினர் அமைப்புகள் இல்லை</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>கோரத்திற்குக் கணக்கிடப்படும் சேவையகம் திட்டத்தில் இல்லை</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>டொமைனையோ முகவரியையோ மாற்றினால், அங்கும் மாற்றவும்</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>ஏற்கெனவே இயங்கிய கணுக்கள் configuration பதிவகத்தைப் பழைய தரவுத்தளத்திலேயே வைத்திருக்கும்</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>உள்ளகப் பதிவகம் அந்த ஏற்றத்தை நினைவில் வைத்திருக்கும்.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>அசல் தொகுப்பைப் பயன்படுத்தவும். நிறுவப்பட்ட கணுக்களுக்கு அவற்றின் ஸ்னாப்ஷாட்களை இறக்குமதி செய்யவும்</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>ஒரு சான்றிதழ் காலாவதியாகிவிட்டது</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>ஒரு சான்றிதழ் வேறு ஹோஸ்ட் பெயருக்கு வழங்கப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>ஒரு ஸ்கிரிப்ட் இல்லாத நிகழ்வு அட்டவணையைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>ஒரு குறியீடு DB2 இன் பக்க அளவுக்கு மிக நீளமானது</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>சான்றிதழில் உள்ள பெயருடன் இணைக்கவும், அல்லது சான்றிதழை மாற்றவும்</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>32 K பக்க அளவுடன் தரவுத்தளத்தை உருவாக்கவும்</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>இரு ரிசீவர்களிலும் ஒரே செயலாக்கத் திட்டங்களை நிறுவவும்</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>அந்த அட்டவணையின் ஸ்ட்ரீமை நிறுவவும், அல்லது ஸ்கிரிப்டை அகற்றவும்</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>இந்த வரிக்குக் கீழுள்ள காரணத்தைப் படிக்கவும், அல்லது metrics.xml இல் JDBC அறிக்கையிடலை முடக்கவும்</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>keystore இலும் கிளையண்டுகளின் truststore-களிலும் அதை மாற்றவும்</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>அமைப்பில் உள்ள கடவுச்சொல்லை keytool -list மூலம் சோதிக்கவும்</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>தரவுத்தளம் அளவீடுகளை நிராகரித்தது. நிகழ்வுகள் பாதிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>மாற்று நிலைக் கணுவில் செயலில் உள்ள கணுவின் செயலாக்கத் திட்டங்கள் இல்லை</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>ஒரு keystore இன் கடவுச்சொல் தவறானது</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>பதிவகத்தால் அதன் தரவுத்தளத்தைப் பயன்படுத்த முடியவில்லை</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or run `das-setup apply` on its host</source>
        <translation>%1 முகவரி இல்லாத தனித்த சேவையகம்; ஒரு பொதியை உருவாக்கவும், அல்லது அதன் ஹோஸ்டில் `das-setup apply`-ஐ இயக்கவும்</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 இல்லை; --secrets FILE-ஐப் பயன்படுத்தவும்</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>இந்தப் பங்கின் மற்றக் கணுக்களைத் தொடங்கவும். அவை இயங்கினால், இதை மறுதொடக்கம் செய்யவும்</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>இன்று %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>நேற்று</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>உள்ளது</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>காலியாக உள்ளது</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>%n அட்டவணை உள்ளது</numerusform>
            <numerusform>%n அட்டவணைகள் உள்ளன</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>பின்னர் மாறியது</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>சோதிக்கிறது</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>இன்னும் இல்லை</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%2-இல் %1 இன்னும் இல்லை</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>எல்லாம் உள்ளன</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n பிழை</numerusform>
            <numerusform>%n பிழைகள்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n எச்சரிக்கை</numerusform>
            <numerusform>%n எச்சரிக்கைகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>முடிந்தது</translation>
    </message>
    <message>
        <source>running</source>
        <translation>இயங்குகிறது</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>பூட்டியது</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>தேவையில்லை</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>பார்க்கவில்லை</translation>
    </message>
    <message>
        <source>Today, %1</source>
        <translation>இன்று, %1</translation>
    </message>
    <message>
        <source>Yesterday, %1</source>
        <translation>நேற்று, %1</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>இன்று, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>நேற்று, %1</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>மீட்டமைக்கப்பட்டது</translation>
    </message>
    <message>
        <source>Restored to the files before %1</source>
        <translation>%1-க்கு முந்தைய கோப்புகளுக்கு மீட்டமைக்கப்பட்டது</translation>
    </message>
    <message>
        <source>First deployment</source>
        <translation>முதல் வரிசைப்படுத்தல்</translation>
    </message>
    <message>
        <source>Deployed with node bundles</source>
        <translation>கணுப் பொதிகளால் வரிசைப்படுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>Deployed on this computer</source>
        <translation>இந்தக் கணினியில் வரிசைப்படுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>Deployed on this computer: %1</source>
        <translation>இந்தக் கணினியில் வரிசைப்படுத்தப்பட்டது: %1</translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes over SSH</source>
        <translation>
            <numerusform>SSH வழியாக %n கணுவில் வரிசைப்படுத்தப்பட்டது</numerusform>
            <numerusform>SSH வழியாக %n கணுக்களில் வரிசைப்படுத்தப்பட்டது</numerusform>
        </translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>முந்தைய வரிசைப்படுத்தல் தடைபட்டது. முதலில் அதை மீட்டமைக்கவும்: மற்றத் தாவலில் “இந்தக் கணினியில்” என்பதைத் தேர்க</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1, அதன் URL மூலம்</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2-இல் %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections not tested</source>
        <translation>
            <numerusform>%n இணைப்பு சோதிக்கப்படவில்லை</numerusform>
            <numerusform>%n இணைப்புகள் சோதிக்கப்படவில்லை</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>சோதிக்கிறது, %2-இல் %1. நீங்கள் தொடர்ந்து பணியாற்றலாம்.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>%1-க்கு நடந்த சோதனைக்குப் பின் மாறியது</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>%1-க்கு நிறுத்தப்பட்டது. %2</translation>
    </message>
    <message>
        <source>Tested at %1 in %2. %3</source>
        <translation>%1-க்கு %2-இல் சோதிக்கப்பட்டது. %3</translation>
    </message>
    <message numerus="yes">
        <source>%n connections failed</source>
        <translation>
            <numerusform>%n இணைப்பு தோல்வி</numerusform>
            <numerusform>%n இணைப்புகள் தோல்வி</numerusform>
        </translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 இரண்டு முறை உள்ளது</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>“%1” ஒரு பங்கு அல்ல</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>பங்குகள்</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>தவிர்</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>நெடுவரிசை %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>வெற்றி</translation>
    </message>
    <message>
        <source>warned</source>
        <translation>எச்சரிக்கை</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>தோல்வி</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>தவிர்க்கப்பட்டது</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>சோதிக்கவில்லை: நிறுத்தப்பட்டது</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>காத்திருக்கிறது</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>%n தரவுத்தளத்தை உருவாக்கு...</numerusform>
            <numerusform>%n தரவுத்தளங்களை உருவாக்கு...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>அமைப்பை நகலெடு</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>இதுபோல் மேலும் %1</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 மி.வி.</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1-ஐ தயாரிப்புத் தொகுப்பாகப் பயன்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>தயாரிப்புத் தொகுப்பின் zip அல்லது கோப்புறையைத் தேர்ந்தெடுக்கவும். அது இல்லாமலும் தொடரலாம்.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>bin/version.txt மூலம் அறியப்பட்டது. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>இந்தத் தொகுப்பு எந்தப் பதிப்பு?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>அதன் கோப்புகள் பல பதிப்புகளுக்குப் பொருந்துகின்றன.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>இது %1-க்கும் மேற்பட்ட கணுக்களைக் குறிக்கிறது</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>ஓர் எண் விடுபட்டுள்ளது</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>வரம்புக்கு முடிவு இல்லை</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>வரம்பு தொடங்கும் முன்பே முடிகிறது: %1, %2-ஐ விடச் சிறியது</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>“]” அடைப்புக்குறிக்குத் தொடக்கம் இல்லை</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>“[” அடைப்புக்குறி மூடப்படவில்லை</translation>
    </message>
    <message>
        <source>no log chosen</source>
        <translation>பதிவு தேர்ந்தெடுக்கவில்லை</translation>
    </message>
    <message>
        <source>not a server log</source>
        <translation>சேவையகத்தின் பதிவு அல்ல</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>தொடங்குகிறது</translation>
    </message>
    <message>
        <source>started</source>
        <translation>தொடங்கியது</translation>
    </message>
    <message>
        <source>joined</source>
        <translation>சேர்ந்தது</translation>
    </message>
    <message>
        <source>read</source>
        <translation>படித்தது</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>படிக்கிறது</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>a count</comment>
        <translation>%2-இல் %1</translation>
    </message>
    <message>
        <source>  |  </source>
        <comment>between two clusters</comment>
        <translation>  |  </translation>
    </message>
    <message>
        <source>Cannot read the logs</source>
        <translation>எந்தப் பதிவையும் படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>%1 is not a server log.</source>
        <translation>%1-இல் சேவையகத்தின் வரி எதுவும் இல்லை.</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>இன்னும் தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>Start the nodes. If they run on other hosts, choose copies of their logs, or drop them here.</source>
        <translation>கணுக்களைத் தொடங்கவும். அவை வேறு ஹோஸ்ட்களில் இயங்கினால், பதிவுகளின் நகல்களைத் தேர்ந்தெடுக்கவும் அல்லது இங்கே விடவும்.</translation>
    </message>
    <message>
        <source>No logs found</source>
        <translation>பதிவு எதுவும் அறியப்படவில்லை</translation>
    </message>
    <message>
        <source>Choose each node&apos;s wso2carbon.log, or drop the files here.</source>
        <translation>ஒவ்வொரு கணுவின் wso2carbon.log-ஐயும் தேர்ந்தெடுக்கவும், அல்லது கோப்புகளை இங்கே இழுத்து விடவும்.</translation>
    </message>
    <message>
        <source>Missing: %1.</source>
        <translation>இல்லாதவை: %1.</translation>
    </message>
    <message>
        <source>The node has started</source>
        <translation>கணு தொடங்கிவிட்டது</translation>
    </message>
    <message>
        <source>The node has not started</source>
        <translation>கணு இன்னும் தொடங்கவில்லை</translation>
    </message>
    <message>
        <source>All %1 nodes have joined the cluster</source>
        <translation>எல்லா %1 கணுக்களும் ஒரே கிளஸ்டரில் உள்ளன</translation>
    </message>
    <message>
        <source>No nodes have joined yet</source>
        <translation>எந்த இரு கணுக்களும் இன்னும் ஒரே கிளஸ்டரில் இல்லை</translation>
    </message>
    <message>
        <source>Nothing to verify</source>
        <translation>சரிபார்க்க இன்னும் எதுவுமில்லை</translation>
    </message>
    <message>
        <source>The plan has no nodes.</source>
        <translation>திட்டத்தில் கணுக்கள் இல்லை.</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>பதிவுகளைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>Reading the log of %1</source>
        <translation>%1-இன் பதிவைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>You can keep working. Leaving this page stops reading.</source>
        <translation>நீங்கள் தொடர்ந்து பணியாற்றலாம். பக்கத்தை விட்டு நீங்கினால் படிப்பது நிற்கும்.</translation>
    </message>
    <message>
        <source>Logs not read</source>
        <translation>இன்னும் எதுவும் படிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>The nodes form more than one cluster</source>
        <translation>ஒன்று இருக்க வேண்டிய இடத்தில் பல கிளஸ்டர்கள் உள்ளன</translation>
    </message>
    <message>
        <source>No log chosen</source>
        <translation>பதிவு தேர்ந்தெடுக்கவில்லை</translation>
    </message>
    <message>
        <source>No node has started</source>
        <translation>இன்னும் எந்தக் கணுவும் தொடங்கவில்லை</translation>
    </message>
    <message numerus="yes">
        <source>%n errors in the cluster</source>
        <translation>
            <numerusform>கிளஸ்டரில் %n பிழை</numerusform>
            <numerusform>கிளஸ்டரில் %n பிழைகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>Errors are listed first.</source>
        <translation>தவறானவை முதலில் உள்ளன.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>தொடங்கியது</translation>
    </message>
    <message>
        <source>%1 of %2 joined</source>
        <translation>%2-இல் %1 சேர்ந்தன</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n warnings</source>
        <translation>
            <numerusform>%1, %n எச்சரிக்கை</numerusform>
            <numerusform>%1, %n எச்சரிக்கைகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>The logs are updated while this page is open.</source>
        <translation>இந்தப் பக்கம் திறந்திருக்கும்வரை பதிவுகள் கண்காணிக்கப்படும்.</translation>
    </message>
    <message>
        <source>No issues in the logs. They are updated while this page is open.</source>
        <translation>பதிவுகளில் தவறு எதுவும் இல்லை. இந்தப் பக்கம் திறந்திருக்கும்வரை அவை கண்காணிக்கப்படும்.</translation>
    </message>
    <message>
        <source>The node failed to start</source>
        <translation>கணுவின் தொடக்கம் தோல்வியடைந்தது</translation>
    </message>
    <message>
        <source>Failed to start</source>
        <translation>தொடக்கம் தோல்வி</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes have not joined the cluster</source>
        <translation>
            <numerusform>%1 கணுக்களில் %n கிளஸ்டரில் இல்லை</numerusform>
            <numerusform>%1 கணுக்களில் %n கிளஸ்டரில் இல்லை</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 missing</source>
        <translation>
            <numerusform>%1-இல் %n இல்லை</numerusform>
            <numerusform>%1-இல் %n இல்லை</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 have joined so far</source>
        <translation>இதுவரை %2-இல் %1 சேர்ந்துள்ளன</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>இன்னும் சரிபார்க்கவில்லை</translation>
    </message>
    <message>
        <source>More than one cluster</source>
        <translation>பல கிளஸ்டர்கள்</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>தொடக்கம் தோல்வி</translation>
    </message>
    <message>
        <source>Cannot copy the logs from the nodes</source>
        <translation>கணுக்களிலிருந்து பதிவுகளை நகலெடுக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>கிளஸ்டரில் இல்லை</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1, %2 இரண்டும் தரவு மூலம் %3-ஐப் பகிர்கின்றன; இரண்டுக்கும் ஒரே தரவுத்தளத்தையும் பயனரையும் தரவும்</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>%1-இல் உள்ள பயனர் சேமிப்பகம் மாற்றப்படவில்லை; புதிய முகவரி அல்லது கடவுச்சொல்லை அங்கும் உள்ளிடவும்</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>%1-இன் கடவுச்சொல் %2-இல் இருக்கும்; புதியதை அங்கே அமைக்கவும்</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1-இல் பழைய முகவரி %2 இன்னும் உள்ளது; அது இந்தக் கணுவைக் குறித்தால் அங்கே மாற்றவும்</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>கீஸ்டோர் %1 நகலெடுக்கப்படவில்லை; அதை %2-இலிருந்து நகலெடுக்கவும்</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>ஹோஸ்ட் %1 பயன்படுத்தப்படவில்லை</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>தரவுத்தளங்களுக்குச் சொந்த JDBC URL-கள் உள்ளன.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>அந்த URL-களில் ஹோஸ்டை மாற்றவும்</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>இங்கு -Xms எண் அல்ல; இந்தக் கோப்பில் heap அளவை மாற்றவும்</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>இந்தக் கோப்பு உரை அல்ல: இது முழுமையாக மாற்றீடு செய்யப்படும்.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>கோப்பின் வேறுபாடு</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>கோப்புகள்</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>பலகையைத் திற</translation>
    </message>
    <message>
        <source>Open console</source>
        <translation>கன்சோலைத் திற</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>வெளியீட்டாளர் அமைப்புகளை நகலெடு</translation>
    </message>
    <message>
        <source>Sign in as the AdminUser of user-mgt.xml: originally admin, with the password admin.</source>
        <translation>user-mgt.xml இன் AdminUser ஆக உள்நுழையவும்: தொடக்கத்தில் admin, கடவுச்சொல் admin.</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>தொகுப்பைப் படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>வேறு தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>ஆதரிக்கப்படாத தொகுப்பு</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>ஆதரவுள்ள தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>தொகுப்பின் பதிப்பு தெரியவில்லை</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>தொகுப்பின் பதிப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>தொகுப்பு காணப்படவில்லை</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>அட்டவணைகளை உருவாக்கும் %1 தொகுப்பில் இல்லை: பதிவிறக்கியபடியே முழுத் தொகுப்பை “source” ஆகக் குறிப்பிடவும்</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, எழுத்துக்குறி %2-இல்</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>கிளஸ்டர் உறுப்பினர்கள்</translation>
    </message>
    <message>
        <source>The number of other nodes in its cluster, according to all logs.</source>
        <translation>எல்லாப் பதிவுகளும் சேர்ந்து காட்டுவதன்படி, மற்றக் கணுக்களில் எத்தனை அதனுடன் ஒரே கிளஸ்டரில் உள்ளன.</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>அண்மைய செய்தி</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>இல்லை; அசல் தயாரிப்புத் தொகுப்பிலிருந்து அதை நகலெடுக்கவும்</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>சாதாரணக் கோப்பு அல்ல; அதற்குப் பதிலாக அசல் கோப்பை வைக்கவும்</translation>
    </message>
</context>
<context>
    <name>das::AddRangePopover</name>
    <message>
        <source>Roles</source>
        <translation>பங்குகள்</translation>
    </message>
    <message>
        <source>New nodes</source>
        <translation>சேர்க்கப்படவுள்ள கணுக்கள்</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>குறிப்புரை</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>Add nodes</source>
        <translation>கணுக்களைச் சேர்</translation>
    </message>
    <message numerus="yes">
        <source>Add %n nodes</source>
        <translation>
            <numerusform>%n கணுவைச் சேர்</numerusform>
            <numerusform>%n கணுக்களைச் சேர்</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 addresses for %2 nodes</source>
        <translation>%2 கணுக்களுக்கு %1 முகவரிகள்</translation>
    </message>
    <message>
        <source>%1 names for %2 nodes</source>
        <translation>%2 கணுக்களுக்கு %1 பெயர்கள்</translation>
    </message>
    <message>
        <source>%1 host names for %2 nodes</source>
        <translation>%2 கணுக்களுக்கு %1 ஹோஸ்ட் பெயர்கள்</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>முகவரி இன்னும் இல்லை</translation>
    </message>
    <message>
        <source>new host</source>
        <translation>புதிய கணினி</translation>
    </message>
    <message>
        <source>same host as %1</source>
        <translation>%1-இன் கணினி</translation>
    </message>
    <message>
        <source>%1 already exists</source>
        <translation>%1 ஏற்கெனவே உள்ளது</translation>
    </message>
    <message>
        <source>Write a range as [1-7], or as [01-12] to keep the zeros.</source>
        <translation>வரம்பு [1-7] என எழுதப்படும்; [01-12] தன் சுழியங்களைத் தக்கவைக்கும்.</translation>
    </message>
    <message>
        <source>Ports and port offsets are chosen without conflicts.</source>
        <translation>எதுவும் மோதாதபடி போர்ட்களும் ஆஃப்செட்களும் தேர்ந்தெடுக்கப்படும்.</translation>
    </message>
    <message>
        <source>Add nodes by range</source>
        <translation>வரம்பின்படி கணுக்களைச் சேர்</translation>
    </message>
    <message>
        <source>A&amp;ddresses</source>
        <translation>முகவரிகள்(&amp;D)</translation>
    </message>
    <message>
        <source>Na&amp;mes</source>
        <translation>பெயர்கள்(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Host names</source>
        <translation>ஹோஸ்ட் பெயர்கள்(&amp;H)</translation>
    </message>
    <message>
        <source>Enter one address per new node, or one for all.</source>
        <translation>ஒவ்வொரு புதிய கணுவுக்கும் ஒரு முகவரி, அல்லது எல்லாவற்றுக்கும் ஒரே கணினி.</translation>
    </message>
    <message>
        <source>Enter one name per new node, or one that counts up.</source>
        <translation>ஒவ்வொரு புதிய கணுவுக்கும் ஒரு பெயர், அல்லது எண் ஏறிச்செல்லும் ஒரு பெயர்.</translation>
    </message>
</context>
<context>
    <name>das::AllIssues</name>
    <message>
        <source>All issues</source>
        <translation>எல்லாச் சிக்கல்களும்</translation>
    </message>
</context>
<context>
    <name>das::AnsibleTarget</name>
    <message>
        <source>Files for Ansible</source>
        <translation>Ansible-க்கான கோப்புகள்</translation>
    </message>
    <message>
        <source>File</source>
        <translation>கோப்பு</translation>
    </message>
    <message>
        <source>Folder for the Ansible files</source>
        <translation>Ansible கோப்புகளுக்கான கோப்புறை</translation>
    </message>
    <message>
        <source>Inventory and playbooks that deploy the bundles, start the nodes and restore backups.</source>
        <translation>பொதிகளை விநியோகித்து, கணுக்களைத் தொடங்கி, பழைய நிலைக்கும் திரும்பும் inventory-உம் பிளேபுக்குகளும்.</translation>
    </message>
    <message>
        <source>&amp;Create Ansible files</source>
        <translation>Ansible கோப்புகளை உருவாக்கு(&amp;C)</translation>
    </message>
    <message>
        <source>They contain no passwords: enter those in the Ansible vault. Existing settings and vaults are kept.</source>
        <translation>அவற்றில் கடவுச்சொற்கள் இல்லை: Ansible vault-இல் உள்ளிடவும். இருக்கும் அமைப்புகளும் vault-களும் அப்படியே இருக்கும்.</translation>
    </message>
    <message>
        <source>In %1, %2. Follow the steps in README.md.</source>
        <translation>%1-இல், %2. படிகள் அங்குள்ள README.md-இல் உள்ளன.</translation>
    </message>
    <message>
        <source>The Ansible files were not created</source>
        <translation>Ansible கோப்புகள் உருவாக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Preparing host %1 of %2: %3</source>
        <translation>%2 ஹோஸ்ட்களில் %1-ஐத் தயாரிக்கிறது: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts</source>
        <translation>
            <numerusform>%n ஹோஸ்ட்</numerusform>
            <numerusform>%n ஹோஸ்ட்கள்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts will be created</source>
        <translation>
            <numerusform>%n ஹோஸ்டுக்கான Ansible கோப்புகள் உருவாக்கப்படும்</numerusform>
            <numerusform>%n ஹோஸ்ட்களுக்கான Ansible கோப்புகள் உருவாக்கப்படும்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts created</source>
        <translation>
            <numerusform>%n ஹோஸ்டுக்கான Ansible கோப்புகள் உருவாக்கப்பட்டன</numerusform>
            <numerusform>%n ஹோஸ்ட்களுக்கான Ansible கோப்புகள் உருவாக்கப்பட்டன</numerusform>
        </translation>
    </message>
    <message>
        <source>Ansible</source>
        <translation>Ansible</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>வரிசைப்படுத்திய எல்லாக் கோப்புகளும்</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>மீட்டமைக்கும் முன் சரிபார்க்கப்படும்</translation>
    </message>
    <message>
        <source>no files</source>
        <translation>கோப்புகள் இல்லை</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>கணு</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>மீட்டமைக்கும் கோப்புகள்</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>கோப்புகள்</translation>
    </message>
    <message>
        <source>Edited later</source>
        <translation>பின்னர் கைமுறையாகத் திருத்தியவை</translation>
    </message>
</context>
<context>
    <name>das::BackupsTarget</name>
    <message>
        <source>Backups</source>
        <translation>காப்புப்பிரதிகள்</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>உருவாக்கியது</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>வரிசைப்படுத்தல்</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>கணுக்கள்</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>கோப்புகள்</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>மீட்டமைக்கும் கணுக்கள்</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>மாற்றங்களைக் காட்டு(&amp;H)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>காப்புப்பிரதிகள் படிக்கப்படுகின்றன</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>காப்புப்பிரதிகளைப் படிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>No backups yet</source>
        <translation>இன்னும் காப்புப்பிரதிகள் இல்லை</translation>
    </message>
    <message>
        <source>Select a backup</source>
        <translation>காப்புப்பிரதியைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>The nodes already have these files</source>
        <translation>கணுக்களில் ஏற்கெனவே இந்தக் கோப்புகள் உள்ளன</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>மீட்டமைக்கும் கணுக்களைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Restore the newer backup first</source>
        <translation>முதலில் புதிய காப்புப்பிரதியை மீட்டமைக்கவும்</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>புதுப்பி(&amp;F)</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>ஒவ்வொரு வரிசைப்படுத்தலுக்கு முன்பும் DAS Setup காப்புப்பிரதியை உருவாக்கும்.</translation>
    </message>
    <message>
        <source>Select a backup, then the nodes to restore</source>
        <translation>காப்புப்பிரதியையும் பிறகு மீட்டமைக்கும் கணுக்களையும் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Files as they were before %1</source>
        <translation>%1-க்கு முன் இருந்தபடி கோப்புகள்</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>SSH வழியாக, முதலில் சேவையகங்கள் நிறுத்தப்படும். இதைச் செயல்தவிர்க்க மீண்டும் வரிசைப்படுத்தவும்.</translation>
    </message>
    <message>
        <source>The current files are kept in a backup, so you can undo this.</source>
        <translation>தற்போதைய கோப்புகள் காப்புப்பிரதியில் இருப்பதால் இதைச் செயல்தவிர்க்கலாம்.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1-இல் திருத்திய கோப்புகள் உள்ளன: %2. அவையும் மீட்டமைக்கப்படும்; திருத்தியவை das-setup-backup-இல் இருக்கும்.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>%1-ஐத் தவிர்(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>திருத்திய கணுக்களைத் தவிர்(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Restore nodes</source>
        <translation>கணுக்களை மீட்டமை(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %n nodes</source>
        <translation>
            <numerusform>%n கணுவை மீட்டமை(&amp;R)</numerusform>
            <numerusform>%n கணுக்களை மீட்டமை(&amp;R)</numerusform>
        </translation>
    </message>
    <message>
        <source>Restoring node %1 of %2</source>
        <translation>கணு %1 / %2 மீட்டமைக்கப்படுகிறது</translation>
    </message>
    <message>
        <source>The files of each node before a deployment.</source>
        <translation>வரிசைப்படுத்தலுக்கு முன் ஒவ்வொரு கணுவின் கோப்புகள்.</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>மீட்டமைக்கும் கோப்புகள்: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n கணு %1-க்கு முந்தைய கோப்புகளுக்கு மீட்டமைக்கப்பட்டது</numerusform>
            <numerusform>%n கணுக்கள் %1-க்கு முந்தைய கோப்புகளுக்கு மீட்டமைக்கப்பட்டன</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. Nothing was restored</source>
        <translation>நிறுத்தப்பட்டது. எதுவும் மீட்டமைக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>All nodes still have their current files.</source>
        <translation>எல்லாக் கணுக்களிலும் தற்போதைய கோப்புகளே உள்ளன.</translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>கணுக்கள் மீட்டமைக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>To undo this, restore the newest backup.</source>
        <translation>இதைச் செயல்தவிர்க்க, மிகப் புதிய காப்புப்பிரதியை மீட்டமைக்கவும்.</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Bundles</source>
        <translation>பொதிகள்</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>பொதி</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>பொதிகளுக்கான கோப்புறை</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>கணுப் பொதிகள்(&amp;L)</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>பொதிகளில் கடவுச்சொற்கள் உள்ளன. பாதுகாப்பான வழியில் மட்டும் பகிரவும்.</translation>
    </message>
    <message>
        <source>In %1, %2. They contain passwords. Share them only over a secure channel.</source>
        <translation>%1-இல், %2. அவற்றில் கடவுச்சொற்கள் உள்ளன. பாதுகாப்பான வழியில் மட்டும் பகிரவும்.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>பொதிகள் உருவாக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>%2 பொதிகளில் %1-ஐ உருவாக்குகிறது: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>அப்போது ஒவ்வொரு பொதியிலும் முழுச் சேவையகமும் இருக்கும்; வெற்றுக் கணினியில் அப்படியே விரிக்கலாம்.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>%n பொதியை உருவாக்கு(&amp;C)</numerusform>
            <numerusform>%n பொதிகளை உருவாக்கு(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n பொதி</numerusform>
            <numerusform>%n பொதிகள்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>%n பொதியும் cluster கோப்புறையும் உருவாக்கப்படும்</numerusform>
            <numerusform>%n பொதிகளும் cluster கோப்புறையும் உருவாக்கப்படும்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n பொதி உருவாக்கப்பட்டது</numerusform>
            <numerusform>%n பொதிகள் உருவாக்கப்பட்டன</numerusform>
        </translation>
    </message>
    <message>
        <source>One zip per node, or Ansible playbooks, for someone else to run.</source>
        <translation>ஒவ்வொரு கணுவுக்கும் ஒரு zip, அல்லது Ansible-க்கான பிளேபுக்குகள்; மற்றவர்கள் இயக்குவதற்கு.</translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>முழுத் தொகுப்புகள் (ஒவ்வொன்றும் %1)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>முழுத் தொகுப்புகள்: தொகுப்பின் zip தேவை</translation>
    </message>
    <message>
        <source>The nodes also need %1.</source>
        <translation>கணுக்களுக்கு %1 கூடத் தேவை.</translation>
    </message>
    <message>
        <source>Each zip configures one node. Unzip it there, and follow das-setup/README.md.</source>
        <translation>ஒவ்வொரு zip-உம் ஒரு கணுவை உள்ளமைக்கும். அதை அங்கே விரித்து, das-setup/README.md-ஐப் பின்பற்றவும்.</translation>
    </message>
    <message>
        <source>The order of the steps is in cluster/RUNBOOK.md.</source>
        <translation>படிகளின் வரிசை cluster/RUNBOOK.md-இல் உள்ளது.</translation>
    </message>
</context>
<context>
    <name>das::CausesView</name>
    <message>
        <source>Start the node, or choose its log file</source>
        <translation>கணுவைத் தொடங்கவும், அல்லது அதன் பதிவைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>இன்னும் பதிவு இல்லை</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, what is wrong</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>“%1” பக்கத்திற்குச் செல்</translation>
    </message>
    <message>
        <source>Issues in the logs</source>
        <translation>பதிவுகளில் உள்ள சிக்கல்கள்</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>மாற்றங்கள்</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n கோப்பு</numerusform>
            <numerusform>%n கோப்புகள்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n கணு</numerusform>
            <numerusform>%n கணுக்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>புதியது</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>மாற்றீடு</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
முன்பு: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesPage</name>
    <message>
        <source>Comparing</source>
        <translation>ஒப்பிடுகிறது</translation>
    </message>
    <message>
        <source>Not available yet</source>
        <translation>இன்னும் காண முடியாது</translation>
    </message>
    <message>
        <source>%1 files on %2 nodes</source>
        <translation>%2 கணுக்களில் %1 கோப்புகள்</translation>
    </message>
    <message>
        <source>The tree lists the changed files of each node, with the reason for each change. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. Passwords are hidden until you select Show passwords.</source>
        <translation>ஒவ்வொரு கணுவையும், அதில் மாறும் கோப்புகளையும், ஒவ்வொரு மாற்றத்தின் நோக்கத்தையும் மரம் பட்டியலிடுகிறது. F8 அடுத்த மாற்றத்திற்கும் Shift+F8 முந்தைய மாற்றத்திற்கும் கோப்புக்குக் கோப்பு செல்லும். Ctrl+F கணு, கோப்பு அல்லது மதிப்பைத் தேடும். “கடவுச்சொற்களைக் காட்டு” என்பதைத் தேர்வுசெய்யும் வரை கடவுச்சொற்கள் புள்ளிகளாகத் தெரியும்; பக்கத்தை விட்டு நீங்கினால் அவை மீண்டும் மறைக்கப்படும்.</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>கணு, கோப்பு அல்லது மதிப்பைத் தேடு</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>மரத்தின் ஒழுங்கு</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>கணு வாரியாக</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>கோப்பு வாரியாக</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation>கடவுச்சொற்களைக் காட்டு(&amp;W)</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>முந்தைய மாற்றம் (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>அடுத்த மாற்றம் (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>இந்தக் கோப்பின் வேறுபாட்டை நகலெடு</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>கோப்பின் வேறுபாடு</translation>
    </message>
    <message>
        <source>%1 nodes, %2 files, %3 lines</source>
        <translation>%1 கணுக்கள், %2 கோப்புகள், %3 வரிகள்</translation>
    </message>
    <message>
        <source>The changes are not available yet</source>
        <translation>மாற்றங்களை இன்னும் காட்ட முடியாது</translation>
    </message>
    <message>
        <source>Enter the %1 password on the Deploy page.</source>
        <translation>%1 கடவுச்சொல் இல்லை. வரிசைப்படுத்து பக்கத்தில் உள்ளிடலாம்.</translation>
    </message>
    <message>
        <source>Enter the %1 passwords on the Deploy page.</source>
        <translation>%1 கடவுச்சொற்கள் இல்லை. வரிசைப்படுத்து பக்கத்தில் உள்ளிடலாம்.</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1-இல்</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>இந்தக் கோப்பு சேர்க்கப்படுகிறது. இது உரை அல்ல: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>இந்தக் கோப்பு மாற்றீடு செய்யப்படுகிறது. இது உரை அல்ல.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>%2 மாற்றங்களில் %1</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>இந்த உரையைக் கொண்டவற்றை மட்டுமே மரத்தில் காட்டும். Enter மரத்திற்குச் செல்லும்; Escape எல்லாவற்றையும் மீண்டும் காட்டும்.</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>மாற்றங்களைக் கணு வாரியாக அல்லது கோப்பு வாரியாகத் தொகுக்கும்.</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>பக்கத்தை விட்டு வெளியேறினால் அவை மீண்டும் மறைக்கப்படும்.</translation>
    </message>
    <message>
        <source>Comparing with the product pack: %1 of %2 nodes</source>
        <translation>தயாரிப்புத் தொகுப்புடன் ஒப்பிடுகிறது: %2 கணுக்களில் %1</translation>
    </message>
    <message>
        <source>All changes to the files of the nodes. Nothing has been deployed yet.</source>
        <translation>கணுக்களின் கோப்புகளுக்கான எல்லா மாற்றங்களும். இன்னும் எதுவும் வரிசைப்படுத்தப்படவில்லை.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>“%1” பக்கத்திற்குச் செல்</translation>
    </message>
</context>
<context>
    <name>das::CommandBlock</name>
    <message>
        <source>the command of %1</source>
        <translation>%1-இன் கட்டளை</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>நகலெடு</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>%1-ஐ நகலெடு</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>நகலெடுக்கப்பட்டது</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>இணைப்பைச் சோதி(&amp;I)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>சோதனையை நிறுத்து(&amp;P)</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>மீண்டும் சோதி(&amp;I)</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>சோதிக்க இன்னும் எதுவுமில்லை</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>இணைப்பைச் சோதிக்கக் கடவுச்சொல்லை உள்ளிடவும்.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>இன்னும் சோதிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>எச்சரிக்கைகளுடன் வெற்றி.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>சில சோதனைகள் தவிர்க்கப்பட்டன.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>எல்லாச் சோதனைகளும் வெற்றி.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>நகலெடுக்கப்பட்டது: %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionResults</name>
    <message>
        <source>%1, %2: %3</source>
        <comment>title, word, what was found</comment>
        <translation>%1, %2: %3</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>தரவுத்தளப் பெயர் மாற்றம்</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>தரவுத்தளம்</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>JDBC URL-இல் தரவுத்தளத்தின் பெயர். ஒவ்வொரு நோக்கத்திற்கும் தனித் தரவுத்தளத்தைப் பயன்படுத்தவும்.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>ஒவ்வொரு கணுவிலும் H2 கோப்பு</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>செய்ய எதுவுமில்லை</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>நோக்கம்</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>இணைப்பு</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>அது உள்ள சேவையகம். பட்டியலிலிருந்து தேர்ந்தெடுக்க: Alt+Down.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>பயனர்</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>தரவுத்தளப் பயனர். Oracle-இல் இது அட்டவணைகளைக் கொண்ட schema.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>கடவுச்சொல்</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>அந்தக் கணக்கின் கடவுச்சொல். மேலுள்ளதே எனில் காலியாக விடவும். அது நினைவகத்தில் வைக்கப்படும்; திட்டத்தில் ஒருபோதும் இல்லை.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>நிலை</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>தரவுத்தளப் பயனர் மாற்றம்</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>மேலுள்ளதே</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>உள்ளூர் பதிவகம் (கணுவுக்கு ஒன்று)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>கணுவுக்கு ஒன்று</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>தரவுத்தள நகர்த்தல்</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>தரவுத்தளங்கள்</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>கடவுச்சொல்(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>%1-இல் %n தரவுத்தளத்தை உருவாக்கவா?</numerusform>
            <numerusform>%1-இல் %n தரவுத்தளங்களை உருவாக்கவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Nothing else changes on the server.</source>
        <translation>%1. சேவையகத்தில் வேறு எதுவும் மாற்றப்படாது.</translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>உருவாக்கு(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>தரவுத்தளங்களை உருவாக்குகிறது. நீங்கள் தொடர்ந்து பணியாற்றலாம்.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>கிளஸ்டரின் தரவுத்தளச் சேவையகங்களும் தரவுத்தளங்களும்.</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>இணைப்புகள்</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, %n சேவையகம்</numerusform>
            <numerusform>%1, %n சேவையகங்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 மற்றும் %2</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, then test the connection. The table lists the databases. Create creates those that are missing. If the databases are on several servers, add connections. Passwords are not saved in the plan, but you can save them in the keyring. Tests change nothing.</source>
        <translation>பெரும்பாலான கிளஸ்டர்களுக்கு ஒரு சேவையகம் போதும்: அதன் ஹோஸ்டையும் கடவுச்சொல்லையும் உள்ளிட்டுச் சோதிக்கவும். எது எந்தத் தரவுத்தளத்தில் வைக்கப்படும் என்பதை அட்டவணை காட்டும்; பெயர்களை மாற்றலாம், இல்லாதவற்றை “உருவாக்கு” உருவாக்கும். “இணைப்பு சேர்” பல சேவையகங்களில் உள்ள தரவுத்தளங்களுக்கானது. கடவுச்சொற்கள் நினைவகத்திலும், நீங்கள் கேட்டால் டெஸ்க்டாப்பின் சாவிக்கொத்திலும் வைக்கப்படும். சோதனை எதையும் மாற்றாது.</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>இதை அகற்று(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>அதில் உள்ளவை மற்றவற்றில் முதலாவதற்குச் செல்லும்</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>இணைப்பு சேர்(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>சில தரவுத்தளங்களுக்காக வேறொரு சேவையகத்துக்கு</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>ஒவ்வொரு தரவுத்தளத்திற்கும் தனிப் பயனர்(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>ஒவ்வொரு தரவுத்தளத்திற்கும் தனிப் பயனர். கடவுச்சொல் இல்லாத வரிசைகள் மேலுள்ளதைப் பயன்படுத்தும்.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>தனித் தரவுத்தளப் பயனர்கள்</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>எல்லாத் தரவுத்தளங்களுக்கும் ஒரே பயனர்</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>SQL-ஐக் காட்டு(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>தரவுத்தளங்களை உருவாக்கும் SQL</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>ஒவ்வொன்றும் நீங்கள் தேர்ந்தெடுக்கும் இணைப்பில்</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>Oracle-இல் ஒவ்வொரு தரவுத்தளமும் ஒரு பயனர் (schema)</translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes and roles page.</source>
        <translation>ஒவ்வொரு கணுவுக்கும் %1 போன்ற சொந்தப் பதிவகத் தரவுத்தளம் உள்ளது. அவற்றின் பெயர்கள் “கணுக்களும் பங்குகளும்” பக்கத்தில் உள்ளன.</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>மேலும் ஓர் இணைப்பு</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>இணைப்பு அகற்றல்</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>%n தரவுத்தளத்தை உருவாக்கவா?</numerusform>
            <numerusform>%n தரவுத்தளங்களை உருவாக்கவா?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>%n தரவுத்தளத்தை உருவாக்கு(&amp;C)...</numerusform>
            <numerusform>%n தரவுத்தளங்களை உருவாக்கு(&amp;C)...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>சோதனை எதையும் மாற்றாது.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n தரவுத்தளம் உருவாக்கப்பட்டது.</numerusform>
            <numerusform>%n தரவுத்தளங்கள் உருவாக்கப்பட்டன.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeployModel</name>
    <message>
        <source>waiting</source>
        <translation>காத்திருக்கிறது</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>நடைபெறுகிறது</translation>
    </message>
    <message>
        <source>done</source>
        <translation>முடிந்தது</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>தவிர்க்கப்பட்டது</translation>
    </message>
    <message>
        <source>State</source>
        <translation>நிலை</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>கோப்புகள்</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>வரிசைப்படுத்து</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>கணுக்களில் வரிசைப்படுத்தவும், அல்லது வேறொருவர் வரிசைப்படுத்தக் கோப்புகளை உருவாக்கவும்.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2-இல் %1</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, இன்று %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>தோல்வி</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>வரிசைப்படுத்தவில்லை</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>வரிசைப்படுத்தல் நடைபெறுகிறது</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>%1 கடவுச்சொல்லை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Enter the %1 passwords</source>
        <translation>%1 கடவுச்சொற்களை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>On this computer, DAS Setup changes the installation folders directly and keeps a backup. Either all nodes change or none. A node bundle is a zip with the changed files, a script that deploys them, and one that restores the previous files. The cluster folder contains the runbook and the SQL. Bundles contain passwords, so only you can read them.</source>
        <translation>இந்தக் கணினியில் DAS Setup நிறுவல் கோப்புறைகளை நேரடியாக மாற்றி, காப்புப்பிரதியை வைக்கும். எல்லாக் கணுக்களும் மாறும், அல்லது எதுவும் மாறாது. கணுப் பொதி என்பது மாறிய கோப்புகள், அவற்றை வரிசைப்படுத்தும் நிரல், முந்தையவற்றை மீட்டமைக்கும் நிரல் கொண்ட zip. cluster கோப்புறையில் கையேடும் SQL-உம் உள்ளன. பொதிகளில் கடவுச்சொற்கள் இருப்பதால் நீங்கள் மட்டுமே படிக்க முடியும்.</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Subversion கடவுச்சொல்(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>காட்டு(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>அடுத்து(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>மூடு(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>திட்டத்தில் %n பிழையைச் சரிசெய்க</numerusform>
            <numerusform>திட்டத்தில் %n பிழைகளைச் சரிசெய்க</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>&amp;%1 கடவுச்சொல்</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>வரிசைப்படுத்தத் திட்டத்தில் %n பிழையைச் சரிசெய்க</numerusform>
            <numerusform>வரிசைப்படுத்தத் திட்டத்தில் %n பிழைகளைச் சரிசெய்க</numerusform>
        </translation>
    </message>
    <message>
        <source>Create &amp;Ansible playbooks instead</source>
        <translation>Ansible-க்கான பிளேபுக்குகளாக(&amp;A)</translation>
    </message>
    <message>
        <source>Over SSH, Ansible on this computer configures all nodes or none, then starts them in order. It signs in with your SSH keys. You can stop and resume at any time.</source>
        <translation>SSH வழியாக, இந்தக் கணினியின் Ansible எல்லாக் கணுக்களையும் அமைக்கும் அல்லது எதையும் அமைக்காது; பிறகு வரிசைப்படி தொடங்கும். உங்கள் SSH சாவிகளால் உள்நுழையும். எப்போது வேண்டுமானாலும் நிறுத்தித் தொடரலாம்.</translation>
    </message>
    <message>
        <source>View</source>
        <translation>பக்கம் காட்டுபவை</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>காப்புப்பிரதிகள்</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>புதுப்பித்த நிலை</translation>
    </message>
    <message>
        <source>Backups (%1)</source>
        <translation>காப்புப்பிரதிகள் (%1)</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Open folder</source>
        <translation>கோப்புறையைத் திற(&amp;O)</translation>
    </message>
    <message>
        <source>Copy &amp;list</source>
        <translation>பட்டியலை நகலெடு(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>நிறுத்து(&amp;S)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>முன்னேற்றம்</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>நிறுத்தினால், தொடங்கியது எதுவும் எஞ்சி இருக்காது.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n கணு</numerusform>
            <numerusform>%n கணுக்கள்</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>வரிசைப்படுத்தலின்போது DAS Setup மூடப்பட்டது</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>தற்போதைய படி தானே முடியும்; சில நிமிடங்கள் ஆகலாம். பிறகு தொடர மீண்டும் வரிசைப்படுத்தவும்.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>%1-ஐத் திற(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>பின்னர்(&amp;L)</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>ஒரு கணுவில் நிலைநிறுத்துவது Subversion களஞ்சியம் வழியாக மற்றக் கணுக்களைச் சென்றடையும்.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>எதுவுமில்லை</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 கமிட் செய்கிறது</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>ஒரு கணு அதில் நிலைநிறுத்துவதை கமிட் செய்யும்; மற்றவை எல்லாம் ஒவ்வொரு நிமிடமும் அதைச் செக் அவுட் செய்யும். இரு கணுக்கள் கமிட் செய்தால் ஒன்றுக்கொன்று தடையாகும். கடவுச்சொல் நினைவகத்திலும், நீங்கள் கேட்டால் டெஸ்க்டாப்பின் சாவிக்கொத்திலும் வைக்கப்படும்.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>ஒரு கணு கமிட் செய்யும்; மற்றவை ஒவ்வொரு நிமிடமும் செக் அவுட் செய்யும்.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>எதுவுமில்லை(&amp;O)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>கடவுச்சொல்(&amp;W)</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SVN கிளையன்ட் நூலகங்கள்(&amp;L)</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>அவசியம்: இவை இல்லாமல் சேவையகங்கள் எதையும் ஒத்திசைக்காது.</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>கலைப்பொருட்களை இந்தக் கணுவில் வரிசைப்படுத்தவும். இது வழக்கமாக ரிசீவர்.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>எதுவும் கமிட் செய்யப்படவில்லை.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>Deployment Synchronizer மாற்றம்</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>SVN கிளையன்ட் நூலகத்தைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java காப்பகங்கள் (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>புதிய SVN கிளையன்ட் நூலகம்</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN கிளையன்ட் நூலகங்கள்</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>தேர்ந்தெடு(&amp;C)...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>சேர்க்க வேண்டிய SVN கிளையன்ட் நூலகத்தைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit, Trilead (jar கோப்புகள்). தயாரிப்புத் தொகுப்புகளில் இவை இல்லை.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>SVN கிளையன்ட் நூலகத்தை நீக்கல்</translation>
    </message>
    <message>
        <source>Fine to begin with: you deploy each artifact on every node.</source>
        <translation>தொடங்கப் போதும்: ஒவ்வொரு ஆர்ட்டிஃபாக்டையும் ஒவ்வொரு கணுவிலும் நீங்களே நிலைநிறுத்துவீர்கள்.</translation>
    </message>
</context>
<context>
    <name>das::DiagramToolBar</name>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>பொருத்து</translation>
    </message>
    <message>
        <source>Zoom: %1</source>
        <translation>பெரிதாக்கம்: %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>சோதனையை நிறுத்து(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>அனைத்தையும் சோதி(&amp;T)</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>முழுத் திட்டத்தின் இணைப்புகளையும் சோதி (Ctrl+T)</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>சிறிதாக்கு</translation>
    </message>
    <message>
        <source>Zoom of the drawing</source>
        <translation>வரைபடப் பெரிதாக்கம்</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>பெரிதாக்கு</translation>
    </message>
    <message>
        <source>Zoom out (Ctrl+-)</source>
        <translation>சிறிதாக்கு (Ctrl+-)</translation>
    </message>
    <message>
        <source>Zoom in (Ctrl++)</source>
        <translation>பெரிதாக்கு (Ctrl++)</translation>
    </message>
    <message>
        <source>&amp;Fit</source>
        <translation>பொருத்து(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>ஏற்றுமதி(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>அச்சிடு(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>SVG, வலைப்பக்கங்களுக்கும் திருத்திகளுக்கும்(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG, ஆவணங்களுக்கும் மின்னஞ்சலுக்கும்(&amp;P)...</translation>
    </message>
    <message>
        <source>P&amp;DF, for paper...</source>
        <translation>PDF, தாளுக்கு(&amp;D)...</translation>
    </message>
    <message>
        <source>View of the cluster</source>
        <translation>கிளஸ்டரின் காட்சி</translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation>வரைபடம்</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>அட்டவணை</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>கணுக்கள், தரவுத்தளங்களுடன், ஒப்படைப்பதற்கு</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>அறிக்கை, HTML ஆக(&amp;R)...</translation>
    </message>
    <message>
        <source>R&amp;eport as PDF...</source>
        <translation>அறிக்கை, PDF ஆக(&amp;E)...</translation>
    </message>
    <message>
        <source>PNG in &amp;16:9, for a presentation...</source>
        <translation>&amp;16:9 PNG, விளக்கக்காட்சிக்கு...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>கிளஸ்டரின் வரைபடம்</translation>
    </message>
    <message>
        <source>Selected: %1.</source>
        <translation>தேர்ந்தெடுத்தது: %1.</translation>
    </message>
    <message>
        <source>The Table tab shows the same data in rows.</source>
        <translation>அட்டவணை தத்தலில் இதே தகவல் வரிசைகளாக உள்ளது.</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>மூடும் முன் %1-இன் மாற்றங்களைச் சேமிக்கவா?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>சேமி(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>சேமிக்காமல் மூடு(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>தொடர்ந்து திருத்து(&amp;G)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>பயனர் வழிகாட்டி</translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>வரிகள் %1 முதல் %2 வரை</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>அனலைசர்களும் இண்டெக்சர்களும் படிக்கும் நிகழ்வுகளை ரிசீவர்கள் வைக்கும் இடம்.</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase, %n ZooKeeper</numerusform>
            <numerusform>HBase, %n ZooKeeper-கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase, சுட்டுக் கோப்புகள் HDFS-இல்(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>அதிக அளவிலான நிகழ்வுகளுக்கு. இயங்கும் Hadoop கிளஸ்டர் தேவை.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>முந்தைய பக்கத்தின் சேவையகத்தில் மேலும் ஒரு தரவுத்தளம்.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>ZooKeeper குவோரம்(&amp;Z)</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>ZooKeeper குவோரம் மாற்றம்</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>எதுவும் எழுதப்படவில்லை.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>நிகழ்வுச் சேமிப்பக மாற்றம்</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>analytics-datasources.xml-இல் hbase.zookeeper.quorum-ஐ அமைக்கும். ஹோஸ்ட்களைக் காற்புள்ளிகளால் பிரிக்கவும்.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase பெரிய அளவிலான நிகழ்வுகளுக்கானது; அதற்கு இயங்கும் Hadoop கிளஸ்டர் தேவை. அதன் ஹோஸ்ட்கள் பெயர்களால் பதிலளிக்கும்; ஒவ்வொரு கணுவும் அவற்றின் முகவரிகளைக் கண்டறிய வேண்டும். சோதனைக்கோ குறைவான நிகழ்வுகளுக்கோ %1 போதும்.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>எல்லாக் கணுக்களும் இதைப் பகிரும். முதல் தொடக்கத்தில் சேவையகங்கள் அட்டவணைகளை உருவாக்கும்.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Hadoop ஹோஸ்ட்கள் HDFS தரவை வைக்கும் கோப்புறை.</translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>தீர்ந்தது: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderTarget</name>
    <message>
        <source>new</source>
        <translation>புதியது</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation>%1-இல் உருவானதை மாற்றீடு செய்கிறது</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>அளவு</translation>
    </message>
    <message>
        <source>The files cannot be created yet</source>
        <translation>கோப்புகளை இன்னும் உருவாக்க முடியாது</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>காட்டு(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>கோப்புறை(&amp;F)</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation>தேர்ந்தெடு(&amp;E)...</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>நிறுத்தப்பட்டது. எதுவும் உருவாக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>கோப்புறை முன்பிருந்தபடியே உள்ளது.</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>இந்தக் கணினியில் கோப்புகள் உருவாக்கப்படும் இடம். எதுவும் தானாகக் கணுக்களுக்குச் செல்லாது.</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>கோப்புறையின் முழுப் பாதையை உள்ளிடவும்</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>அவற்றுக்கு இடம்விட்டவை பெயரின் இறுதியில் ~ உடன் வைக்கப்பட்டுள்ளன.</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>%1 மாற்றம்</translation>
    </message>
</context>
<context>
    <name>das::HomeRestore</name>
    <message>
        <source>and %1 more</source>
        <translation>மேலும் %1</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>அவற்றில் பழைய, புதிய கோப்புகள் கலந்திருக்கலாம். முந்தைய கோப்புகளை மீட்டமைக்கவும்.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>மீட்டமை(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>பின்னர்(&amp;L)</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>கோப்புகள் மீட்டமைக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>முந்தைய கோப்புகளை மீட்டமைத்தால், திருத்தியவை காப்புப்பிரதியில் இருக்கும்.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>இருந்தாலும் மீட்டமை(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>%n கணுவுக்கான வரிசைப்படுத்தல் தடைபட்டது</numerusform>
            <numerusform>%n கணுக்களுக்கான வரிசைப்படுத்தல் தடைபட்டது</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n கோப்பு எழுதப்பட்ட பிறகு திருத்தப்பட்டுள்ளது</numerusform>
            <numerusform>%n கோப்புகள் எழுதப்பட்ட பிறகு திருத்தப்பட்டுள்ளன</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>no installation folder in the plan</source>
        <translation>திட்டத்தில் நிறுவல் கோப்புறை இல்லை</translation>
    </message>
    <message>
        <source>not on this computer</source>
        <translation>இந்தக் கணினியில் இல்லை</translation>
    </message>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>முந்தைய வரிசைப்படுத்தல் தடைபட்டது</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>புதுப்பித்த நிலை</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>அங்கே ஒரு சேவையகம் இயங்குகிறது: செயல்முறை %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>மாற்றப்படும்</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>கணு</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>நிறுவல் கோப்புறை</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>கணுக்கள்</translation>
    </message>
    <message>
        <source>On this compu&amp;ter</source>
        <translation>இந்தக் கணினியில்(&amp;T)</translation>
    </message>
    <message>
        <source>Changes the installation folders on this computer and keeps a backup.</source>
        <translation>இந்தக் கணினியின் நிறுவல் கோப்புறைகளை மாற்றி, காப்புப்பிரதியை வைக்கும்.</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>நிறுவல் கோப்புறைகள் படிக்கப்படுகின்றன</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>கோப்புகள் மீட்டமைக்கப்படுகின்றன</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>முதலில் தடைபட்ட வரிசைப்படுத்தலை மீட்டமைக்கவும்</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>இந்தக் கணினியின் எல்லாக் கணுக்களும் புதுப்பித்த நிலையில் உள்ளன</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>முந்தைய வரிசைப்படுத்தல் தடைபட்டது</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>மீட்டமை(&amp;R)</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1-ஐ மாற்ற முடியாது</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>மீண்டும் பார்(&amp;L)</translation>
    </message>
    <message>
        <source>No node is installed on this computer</source>
        <translation>இந்தக் கணினியில் எந்தக் கணுவும் நிறுவப்படவில்லை</translation>
    </message>
    <message>
        <source>Check the installation folders on the Nodes and roles page. For other hosts, create bundles.</source>
        <translation>கணுக்களும் பங்குகளும் பக்கத்தில் நிறுவல் கோப்புறைகளைச் சரிபார்க்கவும். மற்ற ஹோஸ்ட்களுக்குப் பொதிகளை உருவாக்கவும்.</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>காட்டு(&amp;S)</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>புதுப்பித்த நிலை</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date.</source>
        <translation>இந்தக் கணினியின் எல்லாக் கணுக்களும் புதுப்பித்த நிலையில் உள்ளன.</translation>
    </message>
    <message>
        <source> %1 more are on other hosts.</source>
        <translation> திட்டத்தின் %1 பிற கணினிகளில் உள்ளன.</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>ஒவ்வொரு நிறுவல் கோப்புறையின் das-setup-backup-இலும் காப்புப்பிரதி வைக்கப்படும்.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>வரிசைப்படுத்து(&amp;D)</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, செயல்முறை %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. முதலில் அவற்றை நிறுத்தவும்: இயங்கும் சேவையகம் பழைய, புதிய மதிப்புகளை ஒன்றாகப் பயன்படுத்தும்.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>இருந்தாலும் தொடர்(&amp;C)</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>கணு %1 / %2 தயாராகிறது: %3</translation>
    </message>
    <message>
        <source>Stopped. Nothing was changed</source>
        <translation>நிறுத்தப்பட்டது. எதுவும் மாறவில்லை</translation>
    </message>
    <message>
        <source>All nodes still have their previous files.</source>
        <translation>எல்லாக் கணுக்களிலும் முந்தைய கோப்புகளே உள்ளன.</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>வரிசைப்படுத்தல் தோல்வியடைந்தது</translation>
    </message>
    <message>
        <source>%1 files changed. You can restore the previous files at any time.</source>
        <translation>%1 கோப்புகள் மாற்றப்பட்டன. முந்தைய கோப்புகளை எப்போது வேண்டுமானாலும் மீட்டமைக்கலாம்.</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>மீட்டமை(&amp;R)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n கணுவை மாற்ற முடியாது</numerusform>
            <numerusform>%n கணுக்களை மாற்ற முடியாது</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n கணுவில் பழைய, புதிய கோப்புகள் கலந்திருக்கலாம். முதலில் முந்தைய கோப்புகளை மீட்டமைக்கவும்.</numerusform>
            <numerusform>%n கணுக்களில் பழைய, புதிய கோப்புகள் கலந்திருக்கலாம். முதலில் முந்தைய கோப்புகளை மீட்டமைக்கவும்.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>%n கணு மாற்றப்படும்</numerusform>
            <numerusform>%n கணுக்கள் மாற்றப்படும்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>%n கணுவில் வரிசைப்படுத்து(&amp;D)</numerusform>
            <numerusform>%n கணுக்களில் வரிசைப்படுத்து(&amp;D)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n சேவையகம் இயங்குகிறது</numerusform>
            <numerusform>%n சேவையகங்கள் இயங்குகின்றன</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>%n கணுவில் வரிசைப்படுத்தப்பட்டது</numerusform>
            <numerusform>%n கணுக்களில் வரிசைப்படுத்தப்பட்டது</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>ஹோஸ்ட் மாற்றம்</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>%n புதிய ஹோஸ்ட்</numerusform>
            <numerusform>%n புதிய ஹோஸ்ட்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>ஒட்டிய ஹோஸ்ட்கள்</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>ஹோஸ்ட் அகற்றல்</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>ஹோஸ்ட்கள் அகற்றல்</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>பெயர்</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>முகவரி</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>சேவைகள்</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>ஹோஸ்டுக்கு Hadoop தரும் பெயர். இது ஒவ்வொரு பொதியின் hosts கோப்பிலும் இடம்பெறும்; இதன் முகவரியைக் கண்டறிய முடியாத கணு நிகழ்வுச் சேமிப்பகத்தை அடையாது.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>கணுக்கள் அடையும் வகையில் அந்த ஹோஸ்டின் முகவரி.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>ஹோஸ்ட் பெயர்கள்</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>இன்னும் ஹோஸ்ட் பெயர்கள் இல்லை</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>ஒவ்வொரு கணுவும் எல்லா Hadoop ஹோஸ்ட் பெயர்களின் முகவரிகளையும் DNS அல்லது தன் hosts கோப்பு மூலம் கண்டறிய வேண்டும்.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>ஒவ்வொரு கணுவும் இந்தப் பெயர்களைத் தீர்க்க வேண்டும். hosts கோப்புக்காக இயக்கக் கையேடு அவற்றைப் பட்டியலிடுகிறது.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>ஹோஸ்ட் சேர்(&amp;A)</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>ஒட்டு(&amp;T)</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>hosts கோப்பின் வரிகள், அல்லது விரிதாளின் பெயர்களும் முகவரிகளும்</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>அகற்று(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>விடுபட்ட %n பெயரைச் சேர்(&amp;M)</numerusform>
            <numerusform>விடுபட்ட %n பெயர்களைச் சேர்(&amp;M)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n குறிப்பு</numerusform>
            <numerusform>%n குறிப்புகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>சிக்கல்கள் இல்லை</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>இறக்குமதி முடிவுகள்</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>அனைத்தையும் நகலெடு(&amp;O)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>மூடு</translation>
    </message>
    <message>
        <source>Show &amp;topology</source>
        <translation>டோபாலஜியைக் காட்டு(&amp;T)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n கணு இறக்குமதியானது</numerusform>
            <numerusform>%n கணுக்கள் இறக்குமதியாயின</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. திட்டத்தைச் சரிபார்த்துச் சேமிக்கவும்.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup இந்த அமைப்புகளை நிர்வகிக்காது; ஒருபோதும் மாற்றாது.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>அமைப்பு</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>மதிப்பு</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>இடம்</translation>
    </message>
    <message>
        <source>File</source>
        <translation>கோப்பு</translation>
    </message>
    <message>
        <source>Not managed (%1)</source>
        <translation>நிர்வகிக்கப்படாதவை (%1)</translation>
    </message>
    <message>
        <source>Imported (%1)</source>
        <translation>திட்டத்தில் எடுத்தவை (%1)</translation>
    </message>
</context>
<context>
    <name>das::IssueStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>மேலும் %n</numerusform>
            <numerusform>மேலும் %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>%n சிக்கல்</numerusform>
            <numerusform>%n சிக்கல்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>இந்தப் பக்கத்தின் சிக்கல்கள்</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, %2-இல் முதலாவது</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>சிக்கல்கள்</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>இந்த jar கோப்புகளைப் பதிவிறக்கங்கள் கோப்புறையில் சேமிக்கவும்</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>உலாவியில் திற(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>jar பதிவிறக்கம்</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>ரத்துசெய் (%1/%2)</translation>
    </message>
    <message>
        <source>Download jars</source>
        <translation>jar பதிவிறக்கு</translation>
    </message>
</context>
<context>
    <name>das::LogsSummary</name>
    <message>
        <source>Logs read</source>
        <translation>பதிவுகள் படிக்கப்பட்டன</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>புதுப்பி(&amp;F)</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>கணு சேர்(&amp;A)</translation>
    </message>
    <message>
        <source>Add by &amp;range...</source>
        <translation>வரம்பு(&amp;R)...</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>தேர்ந்தெடுத்த கணுக்களுக்குப் பிரதி எடு</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>தேர்ந்தெடுத்த கணுக்களை அகற்று</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>மேலே நகர்த்து</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>கீழே நகர்த்து</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>எண்ணை உயர்த்திக் கீழே நிரப்பு</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>வரிசைகளை ஒட்டு</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>தேர்ந்தெடுத்த கலங்களை நகலெடு</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>கணு சேர்ப்பு</translation>
    </message>
    <message numerus="yes">
        <source>add %n nodes</source>
        <translation>
            <numerusform>%n கணு சேர்ப்பு</numerusform>
            <numerusform>%n கணுக்கள் சேர்ப்பு</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>%n கணுவின் பிரதி</numerusform>
            <numerusform>%n கணுக்களின் பிரதி</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>%1 அகற்றல்</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>%n கணு அகற்றல்</numerusform>
            <numerusform>%n கணுக்கள் அகற்றல்</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>%1 நகர்த்தல்</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>%n கணு நகர்த்தல்</numerusform>
            <numerusform>%n கணுக்கள் நகர்த்தல்</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>கீழே நிரப்பல்</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>%n வரிசை ஒட்டல்</numerusform>
            <numerusform>%n வரிசைகள் ஒட்டல்</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>%1 மாற்றம்</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>%n கணு மாற்றம்</numerusform>
            <numerusform>%n கணுக்கள் மாற்றம்</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>கணுக்கள் சரிபார்க்கப்படுகின்றன</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>கணுக்களைச் சரிபார்க்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>ஹோஸ்ட் சாவிகளை ஒப்பிட்டு நம்பவும்</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n கணுவை அடைய முடியவில்லை</numerusform>
            <numerusform>%n கணுக்களை அடைய முடியவில்லை</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>%n கணு சரிபார்க்கப்படுகிறது</numerusform>
            <numerusform>%n கணுக்கள் சரிபார்க்கப்படுகின்றன</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>ஒவ்வொரு கணுவின் தேவைகளையும் இணைப்புகளையும் சரிபார்க்கும். எதுவும் மாறாது.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>மீண்டும் பார்(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n அறியாத ஹோஸ்ட் சாவி</numerusform>
            <numerusform>%n அறியாத ஹோஸ்ட் சாவிகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>அட்டவணையின் கைரேகைகளை ஹோஸ்ட்களுடையவற்றோடு ஒப்பிடவும்.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>அவற்றை நம்பு(&amp;Y)</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>அந்தக் கணுக்களைத் தவிர்(&amp;O)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n கணுவில் சிக்கல்கள் உள்ளன</numerusform>
            <numerusform>%n கணுக்களில் சிக்கல்கள் உள்ளன</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>விவரங்களுக்கு ஒரு கணுவைத் தேர்ந்தெடுத்து Enter அழுத்தவும்.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n கணு தயார்</numerusform>
            <numerusform>%n கணுக்கள் தயார்</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>சேவையகங்கள் குழு குழுவாக, முந்தைய குழு சேர்ந்ததும் தொடங்கும்.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>அதற்குச் சுமார் %n நிமிடம் ஆகும்.</numerusform>
            <numerusform>அதற்குச் சுமார் %n நிமிடங்கள் ஆகும்.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>தொடரக் கணுக்களைச் சரிபார்க்கவும்</translation>
    </message>
    <message>
        <source>The nodes are not checked</source>
        <translation>கணுக்கள் சரிபார்க்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>கணுக்களைச் சரிபார்(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>கணுக்கள்</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>வரிசையை நகர்த்த அதன் எண்ணை இழுக்கவும்</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>%1 மாற்றம்</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2-இன் %1</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>One row per node. Select several rows to change them together.</source>
        <translation>ஒரு கணுவுக்கு ஒரு வரிசை. பல வரிசைகளை ஒன்றாக மாற்ற அவற்றைத் தேர்ந்தெடுக்கவும்.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>எதுவும் மாற்றப்படவில்லை.</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>இன்னும் கணுக்கள் இல்லை</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n கணு</numerusform>
            <numerusform>%n கணுக்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>ஒவ்வொரு சேவையகத்திற்கும் ஒரு வரிசை. முகவரி மற்ற எல்லாக் கணுக்களின் உறுப்பினர் பட்டியலிலும் இடம்பெறும்; எனவே localhost அல்லாமல், எல்லாம் அடையக்கூடிய ஒன்றைப் பயன்படுத்தவும். கிளஸ்டர் போர்ட் Hazelcast-உடையது; ஒரே முகவரியிலுள்ள இரு கணுக்களுக்கு வெவ்வேறு போர்ட்கள் தேவை. HTTPS 9443 போன்ற சேவையகப் போர்ட்களுடன் ஆஃப்செட் கூட்டப்படும். நிறுவல் கோப்புறை என்பது அந்தக் கணுவில் தயாரிப்பு விரிக்கப்படும் கோப்புறை. தேர்ந்தெடுத்த பல வரிசைகளில் ஒரே நேரத்தில் தட்டச்சு செய்யவும், அல்லது விரிதாளிலிருந்து ஒட்டவும்.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>பங்குகள்</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>பெயர்கள்</translation>
    </message>
    <message>
        <source>Add a node or a range of nodes, or paste rows from a spreadsheet.</source>
        <translation>ஒன்றைச் சேர்க்கவும், முகவரிகளின் வரம்பைச் சேர்க்கவும், அல்லது விரிதாளிலிருந்து வரிசைகளை ஒட்டவும்.</translation>
    </message>
    <message>
        <source>Test host names</source>
        <translation>பெயர்களைச் சோதி</translation>
    </message>
    <message>
        <source>Test whether this computer resolves the host names (Ctrl+T)</source>
        <translation>இந்தக் கணினி பெயர்களை அறியுமா என்பது (Ctrl+T)</translation>
    </message>
    <message>
        <source>View</source>
        <translation>பக்கம் காட்டுபவை</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>மேம்பட்டவை</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>மொத்தம் %n அனலைசர்</numerusform>
            <numerusform>மொத்தம் %n அனலைசர்கள்</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>கணுக்கள் ஒரே டொமைனின் உறுப்பினர்களுடன் மட்டுமே சேரும்.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>ஒன்று வேலை செய்யும், மற்றது பொறுப்பேற்கும். அனலைசர்களைவிட master-கள் அதிகமானால் Spark தொடங்காது.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>ஒவ்வொரு கணுவிலும் ஒரே பாதை; ஒவ்வொன்றும் தன் சொந்த நிறுவல் கோப்புறையைச் சுட்டும்.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>HA பயன்முறை ரிசீவர்கள் மறுதொடக்கத்திற்குப் பின் வினவல்களைத் தொடரும்.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>அமைவுக் கோப்புகளில் கடவுச்சொற்களை மறையாக்கும். ஒவ்வொரு தொடக்கத்திற்கும் கீஸ்டோர் கடவுச்சொல் தேவை.</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>தயாரிப்புத் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>வேறு பதிப்பின் தொகுப்பு</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>தயாரிப்புத் தொகுப்பு படிக்கப்படுகிறது</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>திட்டமிட்ட பதிப்பின் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>பதிவிறக்கியபடியே தயாரிப்புத் தொகுப்பு, கணுக்களில் இயங்கும் பதிப்பில்.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>WSO2 இன் zip அல்லது கோப்புறை</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>தயாரிப்புத் தொகுப்பு(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>zip-ஐத் தேர்ந்தெடு(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>கோப்புறை...</translation>
    </message>
    <message>
        <source>Use sample</source>
        <translation>மாதிரி</translation>
    </message>
    <message>
        <source>To try DAS Setup without a product pack, use the sample pack.</source>
        <translation>தயாரிப்புத் தொகுப்பு இல்லாமல் DAS Setup-ஐ முயல, மாதிரித் தொகுப்பைப் பயன்படுத்தவும்.</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>தயாரிப்புத் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip கோப்புகள் (*.zip);;எல்லாக் கோப்புகளும் (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>தயாரிப்புத் தொகுப்பின் கோப்புறையைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Cannot create the sample pack</source>
        <translation>மாதிரித் தொகுப்பு எழுதப்படவில்லை</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>தயாரிப்புத் தொகுப்புத் தேர்வு</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>அறியப்பட்டது</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>%1-ஐப் படிக்கிறது</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 அறியப்பட்டது</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>திட்டம் %1-க்கானது, ஆனால் தொகுப்பு %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>வேறு தொகுப்பைத் தேர்ந்தெடுக்கவும், அல்லது திட்டத்தில் பதிப்பை மாற்றவும்.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>%1-ஐப் பயன்படுத்து(&amp;U)</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>கடவுச்சொல்லை மறை</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>கடவுச்சொல்லைக் காட்டு</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>ஒவ்வொரு தரவு மூலத்திலும் அல்லது Secure Vault-இல் உள்ள கடவுச்சொல். திட்டத்தில் சேமிக்கப்படாது. காட்ட Ctrl+E அழுத்தவும்.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>carbon.xml அல்லது Secure Vault-இல் SvnPassword-ஐ அமைக்கும். திட்டத்தில் சேமிக்கப்படாது. காட்ட Ctrl+E அழுத்தவும்.</translation>
    </message>
</context>
<context>
    <name>das::PastePopover</name>
    <message>
        <source>Paste rows</source>
        <translation>வரிசைகளை ஒட்டு</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>முன்னோட்டம்</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>%n வரிசையை ஒட்டு</numerusform>
            <numerusform>%n வரிசைகளை ஒட்டு</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>நீங்கள் நகலெடுத்ததன் முதல் வரி நெடுவரிசைகளின் பெயர்களைக் கொண்டது. நீங்கள் சொல்லும்வரை எதுவும் மாறாது.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>ஒவ்வொரு நெடுவரிசையும் எங்கே செல்லும் என்பதை முதல் வரிசை சொல்கிறது. நீங்கள் சொல்லும்வரை எதுவும் மாறாது.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>அந்தக் கணுவை மாற்று(&amp;G)</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>புதிய பெயரில் சேர்(&amp;M)</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>சாய்வெழுத்து மதிப்புகள் பெயரிலிருந்தும் மற்றக் கணுக்களிலிருந்தும் உருவாக்கப்பட்டவை.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>செயல்</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>நெடுவரிசை</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>வருவித்தது</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>அப்படியே</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>தவிர்</translation>
    </message>
    <message>
        <source>New</source>
        <translation>புதியது</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>மாறும்</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>%1-ஐச் சேர், %2-ஐ மாற்று(&amp;D)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n கணுவை மாற்று(&amp;C)</numerusform>
            <numerusform>%n கணுக்களை மாற்று(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>%n கணுவைச் சேர்(&amp;D)</numerusform>
            <numerusform>%n கணுக்களைச் சேர்(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>ஒரு பெயர் ஏற்கெனவே இருந்தால்:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>ஒரு கணு ஏற்கெனவே உள்ள இடத்தில்:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>நீக்கு(&amp;M)</translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>திட்டங்கள் (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>திட்டத்தைத் திறக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>திட்டத்தைத் திற</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>திட்டத்தைச் சேமிக்க முடியவில்லை</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>திட்டத்தைச் சேமி</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>ஒரு புதிய திட்டம்</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1-இல் சேமிக்கப்படாத மாற்றங்கள் உள்ளன</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>அவை கோப்பில் எழுதப்படும் முன் நிரல் முடிவடைந்தது.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>மீட்டெடு(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>நிராகரி(&amp;D)</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 திறக்கப்பட்ட பிறகு வட்டில் மாற்றப்பட்டுள்ளது</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>சேமித்தால் இந்த மாற்றங்கள் மேலெழுதப்படும். இரண்டையும் வைத்திருக்க “இவ்வாறு சேமி” பயன்படுத்தவும்.</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>மாற்றீடு செய்(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>Compare with plan</source>
        <translation>திட்டத்துடன் ஒப்பிடு</translation>
    </message>
    <message>
        <source>%1 in this plan, %2 in the other</source>
        <translation>இந்தத் திட்டத்தில் %1, மற்றதில் %2</translation>
    </message>
    <message>
        <source>Values that differ: %1</source>
        <translation>வேறுபடும் மதிப்புகள்: %1</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>New plan</source>
        <translation>புதிய திட்டம்</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>மாறியது, சேமிக்கவில்லை</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>சேமித்தது: %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>இன்னும் சேமிக்கவில்லை</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>சேமிக்கப்பட்டது</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>திட்டத்தின் பெயரில் டொமைன்</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>ஆதரவுள்ள தயாரிப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>தயாரிப்புத் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>திட்டத்தில் கணுக்களைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
</context>
<context>
    <name>das::ProductChoice</name>
    <message>
        <source>Data Analytics Server</source>
        <translation>Data Analytics Server</translation>
    </message>
    <message>
        <source>Standalone analytics</source>
        <translation>தனித்து இயங்கும் analytics</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>வேறொரு தயாரிப்பின் analytics</translation>
    </message>
    <message>
        <source>Identity Server Analytics</source>
        <translation>Identity Server Analytics</translation>
    </message>
    <message>
        <source>ESB Analytics</source>
        <translation>ESB Analytics</translation>
    </message>
    <message>
        <source>Enterprise Integrator Analytics</source>
        <translation>Enterprise Integrator Analytics</translation>
    </message>
    <message>
        <source>Part of Enterprise Integrator</source>
        <translation>Enterprise Integrator-இன் பகுதி</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>தயாரிப்பு(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>பதிப்பு(&amp;V)</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>கணுக்களில் இயங்குவது. எந்தக் கோப்புகள் மாறும், கணுக்கள் வேலையை எப்படிப் பகிரலாம் என்பவற்றை அது தீர்மானிக்கும்.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>கணுக்களில் உள்ள பதிப்பு.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>தயாரிப்புத் தேர்வு</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>இருக்கும் கிளஸ்டரை இறக்குமதி செய்</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>படிக்கிறது. நீங்கள் தொடர்ந்து பணியாற்றலாம்.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>பெரும்பாலான கணுக்களின் மதிப்பைத் திட்டம் எடுக்கும். வேறுபாடுகள் மதிப்பாய்வுக்குப் பட்டியலிடப்படும்.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>இறக்குமதி செய்</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>%n கணுவை இறக்குமதி செய்</numerusform>
            <numerusform>%n கணுக்களை இறக்குமதி செய்</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>நிறுவல் கோப்புறைகள்</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>கோப்புறை சேர்(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup கணுக்களில் எதையும் மாற்றாது, கடவுச்சொற்களை இறக்குமதி செய்யாது.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>அல்லது ஒவ்வொரு கணுவின் நிறுவல் கோப்புறையையும் சேர்க்கவும். கோப்புறைகளையோ ஸ்னாப்ஷாட்களையோ இங்கே இழுத்து விடவும் செய்யலாம்.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>SSH பயனரும் ஒரு கணுவின் முகவரியும். மற்றவற்றை DAS Setup கண்டறியும். அதன் சேவையகம் நிறுத்தப்பட்டிருந்தால், கோப்புறையைச் சேர்க்கவும்: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>sudo கடவுச்சொல்</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>கணுக்களின் sudo கடவுச்சொல். அது சேமிக்கப்படாது.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>ஒரு கணு, SSH வழியாக(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>தவிர்(&amp;S)</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>%1-இல் sudo கடவுச்சொல்லை உள்ளிடவும்.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n அறியாத ஹோஸ்ட் சாவி. அதை நம்பலாமா?</numerusform>
            <numerusform>%n அறியாத ஹோஸ்ட் சாவிகள். அவற்றை நம்பலாமா?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>கிளஸ்டரின் மேலும் %n ஹோஸ்டில் உள்நுழையவா?</numerusform>
            <numerusform>கிளஸ்டரின் மேலும் %n ஹோஸ்ட்களில் உள்நுழையவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>USER@HOST-ஐ உள்ளிடவும், அல்லது ஒவ்வொரு கணுவுக்கும் ஒரு நிறுவல் கோப்புறையைச் சேர்க்கவும்.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>நம்பு</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>உள்நுழை</translation>
    </message>
</context>
<context>
    <name>das::RememberCheck</name>
    <message>
        <source>Save in &amp;keyring</source>
        <translation>சாவிக்கொத்தில் சேமி(&amp;K)</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>இந்தப் பயனருக்கும் சேவையகத்திற்கும் சேமிக்கப்படும்.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>சாவிக்கொத்து பூட்டப்பட்டுள்ளது அல்லது கிடைக்கவில்லை. கடவுச்சொல் சேமிக்கப்படவில்லை.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>கடவுச்சொல் சாவிக்கொத்தில் சேமிக்கப்படும், திட்டத்தில் அல்ல.</translation>
    </message>
    <message>
        <source>The password is not saved.</source>
        <translation>கடவுச்சொல் சேமிக்கப்படாது.</translation>
    </message>
</context>
<context>
    <name>das::RolloutModel</name>
    <message>
        <source>yes</source>
        <translation>ஆம்</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>தோல்வி</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>நடைபெறுகிறது</translation>
    </message>
    <message>
        <source>no</source>
        <translation>இல்லை</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>மீட்டமைக்கப்பட்டது</translation>
    </message>
    <message>
        <source>waits for group %1</source>
        <translation>குழு %1-க்குக் காத்திருக்கிறது</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>தொடக்கம்</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>கணு</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>அடைந்தது</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>அமைத்தது</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>தொடங்கியது</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>சேர்ந்தது</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>அண்மைய செய்தி</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>புதிய விசை: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>இனி கிளஸ்டரின் பகுதி அல்ல</translation>
    </message>
    <message>
        <source>Nodes with the same number start together, when those before have joined. Nodes without a number keep running.</source>
        <translation>ஒரே எண்ணுள்ள கணுக்கள், முந்தையவை சேர்ந்ததும் ஒன்றாகத் தொடங்கும். எண் இல்லாதவை தொடர்ந்து இயங்கும்.</translation>
    </message>
</context>
<context>
    <name>das::RolloutTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>SSH வழியாக</translation>
    </message>
    <message>
        <source>Copies the files, starts the servers in order, and waits until they join the cluster.</source>
        <translation>கோப்புகளை நகலெடுத்து, சேவையகங்களை வரிசையில் தொடங்கி, அவை சேர்வதைக் கவனிக்கும்.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>கணுக்கள்</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>திட்டத்தில் கணுக்களைச் சேர்க்கவும்</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>தயாரிப்புத் தொகுப்பைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Secure Vault உடன் கிடைக்காது</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>இந்தக் கணினியில் Ansible-ஐ நிறுவவும்</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>இந்தத் திட்டத்தை SSH வழியாக வரிசைப்படுத்த முடியாது</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>இந்தக் கணினியில் Ansible நிறுவப்படவில்லை</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>மீண்டும் பார்(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>%n கணு அமைக்கப்பட்டுத் தொடங்கப்படும்</numerusform>
            <numerusform>%n கணுக்கள் அமைக்கப்பட்டுத் தொடங்கப்படும்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>%n கணுவை மீட்டமைக்கவா?</numerusform>
            <numerusform>%n கணுக்களை மீட்டமைக்கவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>மீட்டமை(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>ரத்துசெய்</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>%n கணுவில் வரிசைப்படுத்து(&amp;D)</numerusform>
            <numerusform>%n கணுக்களில் வரிசைப்படுத்து(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>%1-இலிருந்து தொடர்(&amp;G)</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>நடைபெறும் படிக்குப் பின் நிற்கும்</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>சேவையகங்களை நிறுத்தி, கோப்புகளை மீட்டமைக்கிறது</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>கணுக்களை அமைக்கிறது</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>%2 குழுக்களில் %1-ஐத் தொடங்குகிறது</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>தற்போதைய படிக்குப் பின் நிற்கும். இயங்கும் சேவையகங்கள் தொடர்ந்து இயங்கும்.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>SSH பயனர்(&amp;E)</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>இங்குள்ள SSH அமைப்பின்படி</translation>
    </message>
    <message>
        <source>The user on the nodes who signs in with your SSH key. Leave it empty to use your SSH configuration.</source>
        <translation>உங்கள் SSH சாவியால் உள்நுழையும், கணுக்களின் பயனர். உங்கள் SSH அமைவைப் பயன்படுத்த வெறுமையாக விடவும்.</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>சேவையகங்களின் கணக்கு(&amp;V)</translation>
    </message>
    <message>
        <source>same as SSH user</source>
        <translation>SSH பயனரைப் போலவே</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo.</source>
        <translation>நிறுவல் கோப்புறைகளின் உரிமையாளரும் சேவையகங்களை இயக்குபவருமான பயனர். DAS Setup sudo மூலம் இவருக்கு மாறும்.</translation>
    </message>
    <message>
        <source>Pass&amp;word for sudo</source>
        <translation>sudo கடவுச்சொல்(&amp;W)</translation>
    </message>
    <message>
        <source>not required</source>
        <translation>எதுவும் கேட்கப்படாது</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>கணுக்களில் sudo கேட்கும் கடவுச்சொல். அது நினைவகத்தில் மட்டுமே வைக்கப்படும்.</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>எதுவும் தொடங்கப்படவில்லை</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n கணு ஒரே கிளஸ்டராக இயங்குகிறது</numerusform>
            <numerusform>%n கணுக்கள் ஒரே கிளஸ்டராக இயங்குகின்றன</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>ஒவ்வொரு கணுவிலும் காப்புப்பிரதி வைக்கப்படும்.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>எல்லாவற்றையும் மீட்டமை(&amp;P)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n கணு மீட்டமைக்கப்பட்டது</numerusform>
            <numerusform>%n கணுக்கள் மீட்டமைக்கப்பட்டன</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>அவற்றின் சேவையகங்கள் நிறுத்தப்பட்டுள்ளன.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>நிறுத்தப்பட்டது; %n கணு இயங்குகிறது</numerusform>
            <numerusform>நிறுத்தப்பட்டது; %n கணுக்கள் இயங்குகின்றன</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>அவை தொடர்ந்து இயங்கும். வரிசைப்படுத்தலை எப்போது வேண்டுமானாலும் தொடரலாம்.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n கணு இயங்குகிறது, அப்படியே இருக்கும்.</numerusform>
            <numerusform>%n கணுக்கள் இயங்குகின்றன, அப்படியே இருக்கும்.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n கணுவில் சிக்கல்கள் உள்ளன. இருந்தாலும் வரிசைப்படுத்தவா?</numerusform>
            <numerusform>%n கணுக்களில் சிக்கல்கள் உள்ளன. இருந்தாலும் வரிசைப்படுத்தவா?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>அவற்றின் சேவையகங்கள் தொடங்காமல் போகலாம், அல்லது ஒன்றையொன்று கண்டறியாமல் போகலாம்.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>வரிசைப்படுத்து(&amp;D)</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>மாற்றீடு செய்த ஒவ்வொரு கோப்பும் முன்பிருந்தபடியே ஆகும். தொடங்கப்பட்ட சேவையகங்கள் நிற்கும், முன்பே இயங்கியவை மீண்டும் தொடங்கும். பின்னர் யாராவது ஒரு கோப்பைத் திருத்தியிருந்தால், எதுவும் மாற்றப்படாது.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n கணுவை மாற்று(&amp;C)</numerusform>
            <numerusform>%n கணுக்களை மாற்று(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>%1-ஐ மாற்றுகிறது: %3-இல் %2</translation>
    </message>
    <message>
        <source>Create databases and ta&amp;bles</source>
        <translation>தரவுத்தளங்களையும் அட்டவணைகளையும் உருவாக்கு(&amp;E)</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>முதல் தொடக்கத்திற்கு முன் இல்லாத தரவுத்தளங்களையும் அட்டவணைகளையும் உருவாக்கும். இந்தக் கணினி தரவுத்தளச் சேவையகத்தை அடைய வேண்டும்.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>%n கணு மாறும்</numerusform>
            <numerusform>%n கணுக்கள் ஒன்றன்பின் ஒன்றாக மாறும்</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>அட்டவணை வரிசையைக் காட்டுகிறது. ஒவ்வொரு கணுவும் சேர்ந்த பிறகே அடுத்தது நிற்கும்.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>முன்பே இயங்கியவை பழைய கோப்புகளுடன் இயங்குகின்றன.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>மற்றக் கணுக்கள் இயங்குகின்றன, அப்படியே இருக்கும்.</translation>
    </message>
    <message>
        <source>S&amp;how log</source>
        <translation>பதிவைக் காட்டு(&amp;H)</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>வேறொரு வரிசைப்படுத்தல் முடியவில்லை: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>எதுவும் மாறவில்லை. யாராவது இப்போது வரிசைப்படுத்தினால் காத்திருக்கவும். இல்லையெனில் இந்த வரிசைப்படுத்தல் அதை மாற்றலாம்.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>இன்னும் சுமார் %n நிமிடம் உள்ளது.</numerusform>
            <numerusform>இன்னும் சுமார் %n நிமிடங்கள் உள்ளன.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::RunbookPage</name>
    <message>
        <source>Copy the whole runbook</source>
        <translation>முழு இயக்கக் கையேட்டையும் நகலெடு</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>அச்சிடு(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;Save as...</source>
        <translation>இவ்வாறு சேமி(&amp;S)...</translation>
    </message>
    <message>
        <source>Add nodes to see their start commands.</source>
        <translation>தொடக்கக் கட்டளைகளைக் காண கணுக்களைச் சேர்க்கவும்.</translation>
    </message>
    <message>
        <source>Choose a product to see the start commands.</source>
        <translation>தொடக்கக் கட்டளைகளைக் காண தயாரிப்பைத் தேர்ந்தெடுக்கவும்.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>கணுக்களைச் சேர்(&amp;N)</translation>
    </message>
    <message>
        <source>Choose the pro&amp;duct</source>
        <translation>தயாரிப்பைத் தேர்ந்தெடு(&amp;D)</translation>
    </message>
    <message>
        <source>Save the runbook</source>
        <translation>இயக்கக் கையேட்டைச் சேமி</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>The runbook was not saved</source>
        <translation>இயக்கக் கையேடு சேமிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Steps to install and start the cluster.</source>
        <translation>கிளஸ்டரை நிறுவித் தொடங்குவதற்கான படிகள்.</translation>
    </message>
    <message>
        <source>Copy &amp;runbook</source>
        <translation>கையேட்டை நகலெடு(&amp;R)</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%2-இல் %1 முடிந்தன</translation>
    </message>
    <message>
        <source>Run these commands in order, each on the node named beside it. DAS Setup does not run them. Tick off each step when it is done; the plan remembers it. Databases and Hadoop come before the first node, and the nodes of one role start together. The bundles contain the same runbook in cluster/RUNBOOK.md.</source>
        <translation>இவை இயக்கக் கையேட்டின் கட்டளைகள், அவற்றின் வரிசையில், இந்தத் திட்டத்தின் மதிப்புகளுடன். DAS Setup அவற்றில் எதையும் இயக்காது. ஒன்றை நகலெடுத்து, அதனருகில் குறிப்பிட்ட கணுவில் இயக்கி, அது முடிந்ததும் தொடரவும். வரிசை முக்கியம்: முதல் கணுவுக்கு முன் அட்டவணைகளும் Hadoop-உம் தயாராக வேண்டும்; ஒரே பங்குடைய கணுக்கள் ஒன்றாகத் தொடங்கும். குறியிட்டவை திட்டத்துடன் அப்படியே இருக்கும். முழு உரையும் பொதிகளின் cluster/RUNBOOK.md-இலும் உள்ளது.</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>தேவையில்லை</translation>
    </message>
</context>
<context>
    <name>das::SelectionPanel</name>
    <message>
        <source>Nothing selected</source>
        <translation>எதுவும் தேர்ந்தெடுக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Select a box to see its values. Press Enter to edit them.</source>
        <translation>மதிப்புகளைக் காண ஒரு பெட்டியைத் தேர்ந்தெடுக்கவும். அதன் பக்கத்திற்குச் செல்ல Enter அழுத்தவும்.</translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL அல்லது MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} என்பது கீழுள்ள அட்டவணையில் உள்ள பெயரைக் குறிக்கிறது.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;ஹோஸ்ட்&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;சேவை&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;தரவுத்தளம்&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>இயக்கியைத் தேர்ந்தெடு(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>எந்தத் தொகுப்பிலும் இல்லாத JDBC இயக்கியின் jar. இது ஒவ்வொரு நிறுவல் கோப்புறையிலும் இடம்பெறும்.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>ஹோஸ்ட், போர்ட் பயன்படுத்து(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>எல்லாப் பயனர்களுக்கும்</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>URL-ஐத் திருத்து(&amp;L)</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>இயக்கியின் விருப்பத்தேர்வுகளுக்கு, அல்லது URL-ஐ ஒட்ட</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>ஹோஸ்ட், போர்ட்டுக்கு மாற்றம்</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>தொகுப்பில் உள்ள இயக்கி</translation>
    </message>
    <message>
        <source>No JDBC driver. Recommended: %1</source>
        <translation>JDBC இயக்கி இல்லை. பரிந்துரை: %1</translation>
    </message>
    <message>
        <source>JDBC driver %1, in %2</source>
        <translation>இயக்கி %1, %2-இல்</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>இயக்கி jar-ஐத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java காப்பகங்கள் (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>இயக்கி jar மாற்றம்</translation>
    </message>
</context>
<context>
    <name>das::SetupWizard</name>
    <message>
        <source>%1[*] - DAS Setup</source>
        <translation>%1[*] - DAS Setup</translation>
    </message>
    <message>
        <source>DAS Setup %1</source>
        <translation>DAS Setup %1</translation>
    </message>
    <message>
        <source>Sets up clusters of WSO2 DAS and EI Analytics.</source>
        <translation>WSO2 DAS, EI Analytics கிளஸ்டர்களை அமைக்கிறது.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>புதிய திட்டம்(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>திட்டத்தைத் திற(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>அண்மைய திட்டத்தைத் திற(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>திட்டத்தைச் சேமி(&amp;S)</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>திட்டத்தை இவ்வாறு சேமி(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>உதவி(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>DAS Setup பற்றி(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>மூடு(&amp;C)</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>கணினி அமைப்பைப் போல(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>மொழி(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>வெளிர்(&amp;L)</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>அடர்(&amp;R)</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>தோற்றம்(&amp;P)</translation>
    </message>
    <message>
        <source>Co&amp;mpare with plan...</source>
        <translation>திட்டத்துடன் ஒப்பிடு(&amp;M)...</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>செயல்தவிர்</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>மீண்டும் செய்</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>திட்டம் %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 பிழைகள், %2 எச்சரிக்கைகள், %3 குறிப்புகள்</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>எல்லாச் சிக்கல்களும்</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Deployment Synchronizer</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>நகலெடு(&amp;Y)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>தரவுத்தளங்களை உருவாக்கும் கூற்றுகள்</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>SQL-ஐக் காண தயாரிப்பைத் தேர்ந்தெடுக்கவும்.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>தரவுத்தளங்களை உருவாக்க உரிமையுள்ள பயனராக இதை ஒருமுறை இயக்கவும். இதில் கடவுச்சொல் இல்லை.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>கூற்றுகள் கிளிப்போர்டில் உள்ளன.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>முழுப் பகிர்வு(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>ரிசீவர்கள், அனலைசர்கள், இண்டெக்சர்கள், ஒரு டாஷ்போர்டு ஆகியவை தனித்தனிக் கணுக்களில்.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>குறைந்தபட்ச உயர் கிடைப்புநிலை(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>ஒரே மாதிரியான இரண்டு கணுக்கள். ஒன்று செயலிழந்தால் மற்றது பொறுப்பேற்கும்.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>தனிப்பயன்(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>எத்தனை கணுக்களும், எந்தப் பங்குக் கலவையும்.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values (7 nodes)</source>
        <translation>மாதிரி மதிப்புகளை நிரப்பு (7 கணுக்கள்)(&amp;S)</translation>
    </message>
    <message>
        <source>The plan contains your own values.</source>
        <translation>திட்டத்தில் சொந்த மதிப்புகள் உள்ளன.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values</source>
        <translation>மாதிரி மதிப்புகளை நிரப்பு(&amp;S)</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>சிக்கல்களைக் காட்டு(&amp;H)</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>அண்மைய திட்டங்கள்</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>திட்டத்தைத் திற(&amp;O)...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>இருக்கும் கிளஸ்டரை இறக்குமதி செய்(&amp;I)...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>அமைவடிவத் தேர்வு</translation>
    </message>
    <message>
        <source>fill in sample values</source>
        <translation>மாதிரி மதிப்புகள் நிரப்பல்</translation>
    </message>
    <message>
        <source>remove sample values</source>
        <translation>மாதிரி மதிப்புகள் நீக்கம்</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>ஒரு கணுவின் நிறுவல் கோப்புறையைச் சேர்</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>இந்தத் திட்டம் %n நிறுவல் கோப்புறையிலிருந்து இறக்குமதியானது: %1.</numerusform>
            <numerusform>இந்தத் திட்டம் %n நிறுவல் கோப்புறைகளிலிருந்து இறக்குமதியானது: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Enters the nodes and hosts of WSO2&apos;s guide, to try DAS Setup.</source>
        <translation>அமைப்பை முயன்று பார்க்க, வழிகாட்டியின் கணுக்கள், ஹோஸ்ட்கள், பெயர்களைத் திட்டத்தில் இடும்.</translation>
    </message>
    <message>
        <source>Choose a product and a deployment pattern, or open an existing plan.</source>
        <translation>தயாரிப்பையும் வரிசைப்படுத்தல் வடிவத்தையும் தேர்ந்தெடுக்கவும், அல்லது இருக்கும் திட்டத்தைத் திறக்கவும்.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. The sample values come from WSO2&apos;s seven-node guide; use them only to try DAS Setup. A plan is one file without passwords. Open plan opens a saved plan. Import existing cluster creates a plan from installation folders that were configured by hand, and lists their differences. Another pattern does not overwrite the values that you have entered.</source>
        <translation>கணுக்களில் என்ன இயங்குகிறது என்பதைத் தேர்ந்தெடுக்கவும், அல்லது தொகுப்பிலிருந்து படிக்கவும்; பங்குகள் அவற்றில் எப்படிப் பரவும் என்பதையும் தேர்ந்தெடுக்கவும். இதற்குப் பின் வரும் ஒவ்வொரு பக்கமும் அந்தத் தேர்விலிருந்து தொடங்கும்; ஒவ்வொரு மதிப்பையும் பின்னரும் மாற்றலாம். மாதிரி மதிப்புகள் ஏழு கணு வழிகாட்டியினுடையவை: அவற்றை முயன்று பார்க்கவும், ஆனால் இயக்க வேண்டாம். திட்டம் என்பது கடவுச்சொற்கள் இல்லாத ஒரே கோப்பு; “திட்டத்தைத் திற” நீங்கள் சேமித்த ஒன்றைத் தொடரும். “இருக்கும் கிளஸ்டரைப் படி” கைமுறையாக அமைக்கப்பட்ட நிறுவல் கோப்புறைகளிலிருந்து ஒரு திட்டத்தை உருவாக்கி, அவற்றில் ஒன்றோடொன்று பொருந்தாதவற்றைப் பட்டியலிடும். திட்டத்தில் சொந்த மதிப்புகள் வந்த பின், வேறோர் அமைவடிவம் அவற்றை மாற்றாது.</translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>அல்லது இருக்கும் திட்டம் அல்லது கிளஸ்டரிலிருந்து தொடங்கவும்</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 இந்த வரிசைப்படுத்தல் வடிவத்தை ஆதரிக்காது.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>பதிவிறக்கிய தொகுப்பின் zip-ஐ, அல்லது அது விரிக்கப்பட்ட கோப்புறையை உள்ளிடவும். அது படிக்கப்படும், ஒருபோதும் மாற்றப்படாது. அது எந்தத் தயாரிப்பு என்பதை bin/version.txt சொல்கிறது; பொதிகள் எந்தக் கோப்புகளை மாற்றும் என்பதை அதுவே தீர்மானிக்கிறது. ஏற்கெனவே தொடங்கப்பட்ட தொகுப்பில் அந்த இயக்கத்தின் தரவு இருக்கும்; எடுத்துக்காட்டாக எல்லாக் கணுக்களும் பகிர நேரும் கணு id. தொகுப்பு இல்லாமல் ஒரு பதிப்புக்குத் திட்டமிடலாம்; பொதிகளுக்குத் தொகுப்பு தேவை.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>அண்மைய திட்டம்</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>தயாரிப்பு</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>கணுக்கள்</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>சேமிக்கப்பட்டது</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>படிகள்</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>நடப்பு</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Start</source>
        <translation>தொடக்கம்</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>தரவுத்தளங்கள்</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>நிகழ்வுச் சேமிப்பகம்</translation>
    </message>
    <message>
        <source>Nodes and roles</source>
        <translation>கணுக்களும் பங்குகளும்</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Deployment Synchronizer</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>டோபாலஜி</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>மாற்றங்கள்</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>வரிசைப்படுத்து</translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation>கையேடு</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>சரிபார்</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>“%1” பக்கம்</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>திட்டம்</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>மீளாய்வு</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>இயக்கு</translation>
    </message>
</context>
<context>
    <name>das::StepRow</name>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>&amp;Copy all %1</source>
        <translation>அனைத்தையும் (%1) நகலெடு(&amp;C)</translation>
    </message>
</context>
<context>
    <name>das::TopologyPage</name>
    <message>
        <source>Review the cluster before you deploy it.</source>
        <translation>வரிசைப்படுத்தும் முன் கிளஸ்டரைச் சரிபார்க்கவும்.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n கணு</numerusform>
            <numerusform>%n கணுக்கள்</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation>
            <numerusform>%n சேவை</numerusform>
            <numerusform>%n சேவைகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>The drawing shows the plan. Coloured boxes have issues: select a box to see them below. To change its values, press Enter or double-click. Arrow keys move between boxes, Ctrl+wheel zooms, F fits the drawing to the window. The Table tab shows the same data as text. Test all tests the connections to all services and changes nothing. Export creates an SVG, PNG or PDF file.</source>
        <translation>வரைபடம் திட்டத்திலிருந்து உருவாக்கப்படுகிறது; இங்கே எதுவும் உள்ளிடப்படாது. நிறமுள்ள பெட்டிக்கு ஒரு கண்டறிதல் உண்டு; பெட்டியைத் தேர்ந்தெடுத்தால் கீழுள்ள பலகம் அதைக் காட்டும். Enter அல்லது இரட்டைச் சொடுக்கு பெட்டியின் பக்கத்திற்குச் செல்லும். அம்பு விசைகள் பெட்டிக்குப் பெட்டி நகரும், Ctrl+சக்கரம் பெரிதாக்கும், F எல்லாவற்றையும் காட்டும். அட்டவணை தத்தலில் இதே தகவல் உரையாக உள்ளது. “அனைத்தையும் சோதி” திட்டம் குறிப்பிடும் எல்லாவற்றுடனும் இணையும், அங்கே எதையும் மாற்றாது; கண்டறிவது பெட்டிகளில் தெரியும். “ஏற்றுமதி” SVG, PNG அல்லது PDF-ஐ எழுதும்.</translation>
    </message>
    <message>
        <source>Printing</source>
        <translation>அச்சிடுகிறது</translation>
    </message>
    <message>
        <source>Sent to the printer</source>
        <translation>அச்சுப்பொறிக்கு அனுப்பப்பட்டது</translation>
    </message>
    <message>
        <source>The drawing cannot be printed</source>
        <translation>வரைபடத்தை அச்சிட முடியவில்லை</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>எதுவும் மாற்றப்படவில்லை.</translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation>%1 கடவுச்சொல் இல்லாமல் முடியாது: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation>கணுவுக்குச் செல்(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation>சேவைக்குச் செல்(&amp;G)</translation>
    </message>
    <message>
        <source>%1, used by %2.</source>
        <translation>%1, பயன்படுத்துவது: %2.</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>%1 %2 உருவாக்கியது, %3</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>%1 கோப்பு (*.%2)</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>வரைபடத்தை ஏற்றுமதி செய்</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>ஏற்றுமதி செய்கிறது</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>%1 ஆக ஏற்றுமதி செய்யப்பட்டது</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>அறிக்கையை ஏற்றுமதி செய்</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1-இல் எழுத முடியாது</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%2 நோக்கி %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation>
            <numerusform>%n இணைப்பு</numerusform>
            <numerusform>%n இணைப்புகள்</numerusform>
        </translation>
    </message>
    <message>
        <source>For the next reader of this plan</source>
        <translation>இந்தத் திட்டத்தை அடுத்துப் படிப்பவருக்கு</translation>
    </message>
    <message>
        <source>It is saved in the plan. Do not enter a password in it.</source>
        <translation>இது திட்டத்தில் சேமிக்கப்படும். இதில் கடவுச்சொல்லை உள்ளிட வேண்டாம்.</translation>
    </message>
    <message>
        <source>Re&amp;mark</source>
        <translation>குறிப்பு(&amp;M)</translation>
    </message>
    <message>
        <source>change of the remark</source>
        <translation>குறிப்பின் மாற்றம்</translation>
    </message>
</context>
<context>
    <name>das::TopologyTableView</name>
    <message>
        <source>Nodes and services of the cluster</source>
        <translation>கிளஸ்டரின் கணுக்களும் சேவைகளும்</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>பெயர்</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>முகவரி</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>போர்ட்கள்</translation>
    </message>
    <message>
        <source>Connects to</source>
        <translation>இணைவது</translation>
    </message>
    <message>
        <source>State</source>
        <translation>நிலை</translation>
    </message>
    <message>
        <source>Issue</source>
        <translation>சிக்கல்</translation>
    </message>
</context>
<context>
    <name>das::VerifyPage</name>
    <message>
        <source>Verify in the logs that all nodes have joined the cluster.</source>
        <translation>தொடங்கிய கணுக்கள் ஒரே கிளஸ்டராக உள்ளனவா என்பதை அவற்றின் பதிவுகளிலிருந்து காணலாம்.</translation>
    </message>
    <message>
        <source>Copy &amp;report</source>
        <translation>அறிக்கையை நகலெடு(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save report...</source>
        <translation>அறிக்கையைச் சேமி(&amp;S)...</translation>
    </message>
    <message>
        <source>Nodes and their logs</source>
        <translation>கணுக்களும் அவற்றின் பதிவுகளும்</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>இன்னும் கணுக்கள் இல்லை</translation>
    </message>
    <message>
        <source>Add nodes, deploy them and start them.</source>
        <translation>கணுக்களைச் சேர்த்து, வரிசைப்படுத்தி, தொடங்கவும்.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>கணுக்களைச் சேர்(&amp;N)</translation>
    </message>
    <message>
        <source>Use defau&amp;lt log</source>
        <translation>இயல்புப் பதிவைப் பயன்படுத்து(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;hoose log...</source>
        <translation>பதிவைத் தேர்ந்தெடு(&amp;H)...</translation>
    </message>
    <message>
        <source>Select a node first</source>
        <translation>முதலில் கணுவைத் தேர்ந்தெடுக்கவும்</translation>
    </message>
    <message>
        <source>The log of %1</source>
        <translation>%1-இன் பதிவு</translation>
    </message>
    <message>
        <source>Logs (wso2carbon.log* *.log);;All files (*)</source>
        <translation>பதிவுகள் (wso2carbon.log* *.log);;எல்லாக் கோப்புகளும் (*)</translation>
    </message>
    <message>
        <source>Which node does this log belong to?</source>
        <translation>இது எதன் பதிவு எனத் தெளிவாக இல்லை</translation>
    </message>
    <message>
        <source>%1

Drop the log on the row of its node.</source>
        <translation>%1

பதிவை அதன் கணுவின் வரிசையில் விடவும்.</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>அறிக்கையைச் சேமி</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>உரை (*.txt)</translation>
    </message>
    <message>
        <source>The report was not saved</source>
        <translation>அறிக்கை சேமிக்கப்படவில்லை</translation>
    </message>
    <message>
        <source>Start the nodes as described in the runbook. This page reads wso2carbon.log in each installation folder and updates while it is open. If nodes run on other hosts, copy their logs to this computer. Then select a node and press Space to choose its log, or drop the files on the table. Add the logs of all nodes: each log lists only the members that joined later. You can close DAS Setup at any time.</source>
        <translation>இயக்கக் கையேடு சொல்வதுபோல் கணுக்களைத் தொடங்கி, பின்னர் இங்கே பார்க்கவும். ஒவ்வொரு கணுவின் wso2carbon.log-உம், அதனருகில் சுழற்றி வைக்கப்பட்ட பழைய பதிவுகளும் அதன் நிறுவல் கோப்புறையிலிருந்து படிக்கப்படும்; இந்தப் பக்கம் திறந்திருக்கும்வரை கண்காணிக்கப்படும். நிறுவல் கோப்புறைகள் வேறு கணினிகளில் இருந்தால், பதிவுகளை இங்கே நகலெடுத்துத் தேர்ந்தெடுக்கவும்: ஒரு கணுவைத் தேர்ந்தெடுத்து Space-ஐ அழுத்தவும், அல்லது கோப்புகளை அட்டவணையில் இழுத்து விடவும். ஒரு கணு தனக்குப் பின் சேரும் உறுப்பினர்களை மட்டுமே பதிவுசெய்யும்; எனவே எவை ஒன்றாக உள்ளன என்பதைச் சொல்ல எல்லாப் பதிவுகளும் தேவை. DAS Setup-ஐ எப்போது வேண்டுமானாலும் மூடலாம்.</translation>
    </message>
    <message>
        <source>Select a node to choose its log.</source>
        <translation>ஒரு கணுவுக்கு வேறு பதிவைத் தேர்வு செய்ய அதைத் தேர்ந்தெடுக்கவும்.</translation>
    </message>
    <message>
        <source>%1 has no log.</source>
        <translation>%1-க்கு இன்னும் பதிவு இல்லை.</translation>
    </message>
    <message>
        <source>After a deployment over SSH, DAS Setup copies the logs from the nodes. Refresh copies them again.</source>
        <translation>இங்கிருந்து விநியோகித்த கிளஸ்டரின் பதிவுகள் SSH வழியாக நகலெடுக்கப்படும்; ஒவ்வொரு “மீண்டும் பார்” போதும் புதிதாக.</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>ஏன்?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1; நீங்கள் தொடரலாம்</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>பின்செல்(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>அடுத்து(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>மூடு(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>தொடர %n பிழையைச் சரிசெய்க</numerusform>
            <numerusform>தொடர %n பிழைகளைச் சரிசெய்க</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>மீளாய்வு(&amp;N)</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 மற்றக் கணுக்களுக்கு அப்படியே சொல்லப்படும்</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>டாஷ்போர்டு கணு ரிசீவர், அனலைசர், இண்டெக்சர் எதையும் இயக்காது</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Subversion கிளையன்டின் ஒரு நிரலகம்</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>எல்லாக் கணுக்களும் ஒரே configuration பதிவகத்தைக் காண்கின்றன</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>எல்லாக் கணுக்களும் ஒரே governance பதிவகத்தைக் காண்கின்றன</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>பைனரி நிகழ்வுகள் (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>பைனரி நிகழ்வுகள் (TLS), இங்கே பயனில் இல்லை</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>பைனரி நிகழ்வுகள்</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>பைனரி நிகழ்வுகள், இங்கே பயனில் இல்லை</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>இரு கணுக்களும்; வழிகாட்டியில் உள்ளபடி இரண்டிலும் பட்டியல் ஒன்றே</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>alias-களின் முன்னொட்டை அறிவிக்கிறது</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE HBase-இல் எழுதுகிறது</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO HBase-இல் எழுதுகிறது</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>களஞ்சியத்தில் ஒவ்வொரு குத்தகையாளருக்கும் தனிக் கோப்புறை உள்ளது</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>உட்பொதிந்த Kerberos, இயக்கப்பட்டிருந்தால்</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>உட்பொதிந்த LDAP, இயக்கப்பட்டிருந்தால்</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>கமிட் செய்யப்பட்டதை ஒவ்வொரு கணுவும் எடுத்துக்கொள்ளும்</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>கிளஸ்டரின் மற்ற எல்லாக் கணுக்களும்</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>சரியாக ஒரு கணுவே கமிட் செய்யும்</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA நிகழ்வு ஒத்திசைவு</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA மேலாண்மை</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, அதன் ZooKeeper குவோரம் மூலம் கண்டறியப்படுகிறது</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE HBase-இல் எழுதுகிறது</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>இதற்கு Storm கிளஸ்டர் தேவை; இது அதுவல்ல</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>இது HA-க்கு முன் உள்ளது; இயக்கப்பட்ட முதல் பயன்முறையே செல்லும்</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>JMX பதிவகம்</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>JMX சேவையகம்</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>ஒரே கணினியில் பல கணுக்கள் இயங்க இந்தக் கணுவின் போர்ட்களை மாற்றுகிறது</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>இரு ரிசீவர்களில் ஒன்று செயலில் இருக்கும், மற்றது பொறுப்பேற்கும்</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>ஒரு பயன்முறை இயக்கப்பட்டிருக்க வேண்டும்</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>ஒவ்வொரு கணுவிலும் நிறுவல் கோப்புறைக்கு ஒரே பாதை</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>HA பயன்முறையில் இரண்டு ரிசீவர்கள் மட்டுமே இயங்கும்</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>HBase தரவுமூலத்தைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>HDFS தரவுமூலத்தைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark application பக்கம்</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Spark பிளாக்குகள்</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Spark broadcast</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Spark வகுப்புகள்</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Spark driver</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Spark executor</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Spark கோப்புகள்</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் JDBC இயக்கியைக் கண்டறிகிறது</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் சேர்க்கப்பட்ட OSGi bundle-களைக் கண்டறிகிறது</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் தரவுக் கோப்புறையைக் கண்டறிகிறது</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் சேவையகத்தின் OSGi bundle-களைக் கண்டறிகிறது</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் சேவையகத்தின் நிரலகங்களைக் கண்டறிகிறது</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark history பக்கம்</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark master (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark master பக்கம்</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் உள்ளமைவைப் படிக்கிறது</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark, குறியீட்டு இணைப்பின் கீழ் உள்ளமைவைப் படிக்கிறது; load-spark-env-vars.sh-க்குப் பிறகு தொடக்க ஸ்கிரிப்ட் இதை மீண்டும் அமைப்பதால் இங்கே அமைக்கப்படுகிறது</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>இத்தனை master-கள் வந்ததும் Spark தொடங்கும்</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark worker பக்கம்</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark worker</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>HBase தரவுமூலம்</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>HDFS தரவுமூலம்</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Subversion கிளையன்ட்</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Subversion கடவுச்சொல்</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>Subversion கடவுச்சொல், ciphertool.sh அதைக் குறியாக்கம் செய்யும் வரை</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>தன்னைக் கண்டறிய இந்தக் கணு மற்றவற்றுக்குச் சொல்லும் முகவரி</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>பெட்டகம் கடவுச்சொல்லை வைத்திருக்கும் alias</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>அனலைசர்கள் Hazelcast மூலம் தம் சொந்த Spark கிளஸ்டரை அமைக்கின்றன</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>ஆர்ட்டிஃபாக்ட்கள் Subversion-இல் உள்ளன</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>நிகழ்வுச் சேமிப்பகத்தின் தரவுமூலம்</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>HDFS-இல் உள்ள சுட்டுத் தரவு</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>சுட்டுத் தரவின் தரவுமூலம்</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>கீழுள்ள உறுப்பினர் பட்டியல் wka உடன் மட்டுமே செல்லும்</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>இந்தக் கணுவின் மேலாண்மைக் கன்சோலின் பெயர்</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>பயனர்களும் கிளையன்ட்களும் இந்தக் கணுவை அடையும் பெயர்</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>சேவையகம் அதைத் தேடும் ஒரே alias</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>கிளஸ்டரில் இந்தக் கணுவின் போர்ட்; எந்த ஆஃப்செட்டும் அதை மாற்றாது</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>எல்லாக் கணுக்களும் ஏற்றும் பதிவகம்</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>ஏற்றங்கள் சுட்டும் பதிவகம்; அதன் cacheId, தரவுத்தளத்தின் user@URL</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>தயாரிப்புத் தொகுப்பின் 11000 Spark worker-இன் போர்ட்டும் ஆகும்</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>தயாரிப்புத் தொகுப்பின் வரியிலுள்ள பாதை எங்கும் இட்டுச் செல்லாது</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>எல்லாக் கணுக்களும் பகிரும் பயனர்களும் பங்குகளும்</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift அங்கீகாரம், இயக்கப்பட்டிருந்தால்</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Thrift நிகழ்வுகள் (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Thrift நிகழ்வுகள் (TLS), இங்கே பயனில் இல்லை</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift நிகழ்வுகள்</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift நிகழ்வுகள், இங்கே பயனில் இல்லை</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>கிளஸ்டரிங்கை இயக்குகிறது</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>பயனர்களும் பங்குகளும் பகிர்ந்த தரவுத்தளத்திலிருந்து வருகின்றன</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>வலைக் கன்சோலும் சேவைகளும் (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>வலைக் கன்சோலும் சேவைகளும் (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>ciphertool.sh alias-ஐக் கண்டறியும் இடம்</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>மற்ற ரிசீவர் நிலையைக் கேட்கும் இடம்</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>ஒத்திசைவில் இருக்க மற்ற ரிசீவர் நிகழ்வுகளை அனுப்பும் இடம்</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>கணுக்கள் தம் ஆர்ட்டிஃபாக்ட்களை Subversion மூலம் பகிருமா என்பது</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>இயங்கும் வினவல்களின் நிலை வட்டில் வைக்கப்படுமா என்பது</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>அத்தகைய கணுக்களின் எண்ணிக்கையைவிட அதிகமாக இருந்தால், தொடக்கம் முடிவடையாது</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE தரவுத்தளத்தில் எழுதுகிறது</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO தரவுத்தளத்தில் எழுதுகிறது</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase அதன் ZooKeeper குவோரம் மூலம் கண்டறியப்படுகிறது</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE தரவுத்தளத்தில் எழுதுகிறது</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>அது தரவுத்தளத்தின் பயனர், URL ஆகியவற்றிலிருந்து உருவாகிறது</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>HDFS-இன் NameNode</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>எல்லாக் கணுக்களும் ஏற்றும் configuration பதிவகம்</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>configuration பதிவகம் உள்ள தரவுத்தளம்</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>இயக்கி jar-க்குப் பொருந்தும் இயக்கி வகுப்பு</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>தரவுத்தளத்தின் இயக்கி</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>தரவுக் கோப்புறை</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>சுட்டுத் தரவு தரவுத்தளத்தில் உள்ளது</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>தரவுத்தளத்தின் கடவுச்சொல்</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>கடவுச்சொல், ciphertool.sh அதைக் குறியாக்கம் செய்யும் வரை</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>குவோரத்தின் போர்ட்</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>தரவுத்தளத்தின் பயனர்</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>கணுவின் சொந்த configuration பதிவகத்துக்கு என்ன ஆகும்</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>கணுவின் சொந்த governance பதிவகத்துக்கு என்ன ஆகும்</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>இந்த வகைச் சேவையகம் பதிலளிக்கும், எதையும் திறந்தபடி விடாத வினவல்</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>HBase தன் நிலையை ZooKeeper-இல் வைக்கும் இடம்</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>அதில் configuration பதிவகம் உள்ள இடம்</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>தரவுத்தளம் உள்ள இடம்</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>இரண்டாவது clustered index-ஐ SQL Server மறுக்கிறது</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>இரண்டாவது clustered index-ஐ SQL Server மறுக்கிறது: Spark ஸ்கிரிப்ட்களால் தங்கள் அட்டவணைகளை உருவாக்க முடியாது</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>இரண்டாவது clustered index-ஐ SQL Server மறுக்கிறது: நிகழ்வுகளுக்கு நேரத்தின் மீது index இருக்காது</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>ஏற்கெனவே உள்ள பதிவுருக்களை ஒரே முறையில் எழுதுகிறது, PostgreSQL 9.5 முதல்</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>சேவையகம் பயன்படுத்தக்கூடிய அதிகபட்ச நினைவகம்</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>HDFS முகவரி</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>HDFS தரவுக் கோப்புறை</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>Subversion களஞ்சியம்</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>Subversion பயனர்</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>HBase-இன் ZooKeeper znode</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>ZooKeeper போர்ட்</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>ZooKeeper குவோரம்</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>நிர்வாகி</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>கிளஸ்டர் டொமைன்</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>கீஸ்டோர்</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>மின்னஞ்சல் சேவையகம்</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>உறுப்பினர் முறை (membership scheme)</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>Spark master-களின் எண்ணிக்கை</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>HA பயன்முறையின் persistence</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>லோட் பேலன்சரின் போர்ட்</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>குறியீட்டு இணைப்பு</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>டிரஸ்ட்ஸ்டோர்</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>ஒவ்வொரு குத்தகையாளருக்கும் ஒரு கோப்புறையின் பயன்பாடு</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>பயனர் சேமிப்பகம்</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>Storm பயன்பாடு</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>சேமிப்பகத்தின் வகை</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>நகல்களின் எண்ணிக்கை</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>துண்டுகளின் எண்ணிக்கை</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>மவுண்டின் இலக்கு</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>Deployment Synchronizer-இன் பயன்பாடு</translation>
    </message>
</context>
</TS>
