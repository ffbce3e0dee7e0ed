<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="si" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 ට ලිවීමට “home” එකක් නැත; එකක් ලබා දෙන්න, නැතහොත් බන්ඩල සාදන්න</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>සැලැස්මේ නෝඩ නැත</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>සැලැස්මේ “%1” නමැති නෝඩයක් නැත</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: අතරමග නැවතුණු යෙදීමක් අහෝසි කරන ලදී</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>කිසිවක් ලිවුවේ නැත; සේවාදායකය නවත්වන්න, නැතහොත් --yes දෙන්න</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>උපස්ථය: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>මෙම පරිගණකයේ සියලු නෝඩ යාවත්කාලීනයි</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>දෝෂ: %1, අනතුරු ඇඟවීම්: %2, ඉඟි: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: “%1” සඳහා සහාය නැත; සහාය ඇති ඒවා `das-setup products` ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: නිෂ්පාදන ඇසුරුමක් දී නැත; එහි zip ගොනුව හෝ දිගහැරි ෆෝල්ඩරය දෙන්න</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: %2 වෙත කිසිවක් ලිවුවේ නැත</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: %1 නමින් පරීක්ෂාවක් නැත; %2 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter 0 to 3600 seconds</source>
        <translation>--timeout: %1 යනු 0 ත් 3600 ත් අතර තත්පර ගණනක් නොවේ</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  ගොනු %nක්</numerusform>
            <numerusform>%1  %2  ගොනු %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>ලියූ පසු සංස්කරණය කර ඇත</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>කිසිවක් වෙනස් කළේ නැත; --force මගින් පැරණි ගොනු ආපසු තබන අතර සංස්කරණය කළ ඒවා උපස්ථයේ තබා ගනී</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>ආපසු තැබීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: “%1” සඳහා සහාය නැත; සහාය ඇති ඒවා `das-setup products` ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: “%1” නොදනී; fully-distributed, minimum-ha හෝ custom භාවිත කරන්න</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 සඳහා %2 රටාව නැත; %3 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: නියැදි ඇසුරුම %1 වේ; --product නොදෙන්න</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>අන් අයට මෙම ගොනුව කියවීමට හෝ වෙනස් කිරීමට හැකිය; එයට chmod 600 යොදන්න</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>{...} ආකාරයේ වස්තුවක් විය යුතුය</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: උද්ධෘත ලකුණු තුළ පෙළක් විය යුතුය</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: දෙවරක් ඇත</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>වැඩතලයේ යතුරු වළල්ලේ ප්‍රතිචාරය ලැබෙන තෙක් රැඳී සිටී; එය අගුළු හැරීමට සිදු විය හැකිය.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 අවශ්‍යයි: --secrets FILE මගින්, %2 හි, හෝ විමසූ විට ටර්මිනලයේ ලබා දෙන්න</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: “%1” යනු සැලැස්මේ නෝඩයක් සහිත NODE=FILE ආකාරයක් නොවේ</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: “%1” හි ගොනුවක් නම් කර නැත</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>WSO2 DAS හෝ EI Analytics පොකුරක් පිහිටුවයි.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>විවෘත කළ යුතු සැලැස්ම.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>සෑම පිටුවකම රූපයක් ලියා පිට වේ.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: එවැනි ෆෝල්ඩරයක් නැත; පළමුව ඇසුරුම එහි දිගහරින්න</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>වෙනස්කම් ගණනය කළ පසු වෙනස් වී ඇත; ඒවා නැවත බලන්න</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 සහ %2 යන දෙකම මෙහි ලියනු ඇත; එක් එක් නෝඩයට වෙනම ස්ථාපන ෆෝල්ඩරයක් දෙන්න</translation>
    </message>
    <message>
        <source>an earlier deployment was interrupted; run das-setup restore first</source>
        <translation>පෙර යෙදීමක් මෙහි අතරමග නැවතී ඇත; පළමුව das-setup restore ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>නවත්වන ලදී; කිසිවක් ලිවුවේ නැත</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>das-setup හි ලැයිස්තුවක් නොවේ</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>පේළි බිඳුමක් සහිත ගොනු නාමයක් ලිවිය නොහැක; එය නැවත නම් කරන්න</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>ඉවත් කළ නොහැක</translation>
    </message>
    <message>
        <source>was edited after an interrupted deployment; run das-setup restore here to see the differences</source>
        <translation>මෙහි යෙදීමක් අතරමග නැවතුණු පසු සංස්කරණය කර ඇත; ස්ථාපන ෆෝල්ඩරයේ das-setup restore ධාවනය කර වෙනස බලන්න</translation>
    </message>
    <message>
        <source>was edited after apply.sh deployed it; the deployed version is not available</source>
        <translation>apply.sh එය ලියූ පසු සංස්කරණය කර ඇත; apply.sh තමන් ලියන දේවල පිටපතක් තබා නොගනී</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 හි FILE//XPATH,false ලෙස නැත; පේළිය නිවැරදි කරන්න, නැතහොත් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 යොමු වන %2 ඇසුරුමේ නැත; ciphertool.sh අතරමග නවතිනු ඇත. පේළිය නිවැරදි කරන්න, නැතහොත් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>%1 හි පෙත පරීක්ෂා කළ නොහැක; අංගය දක්වා පියවරෙන් පියවර යන පෙතක් ලියන්න</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 හි පෙත %2 තුළ කිසිවක් සොයා නොගනී; ciphertool.sh අතරමග නවතිනු ඇත. පේළිය නිවැරදි කරන්න, නැතහොත් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 සඳහා cipher-text.properties හි පේළියක් නැත: අන්වර්ථ නාමයම මුරපදය වනු ඇත. පේළියක් එක් කරන්න, නැතහොත් අන්වර්ථ නාමය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 සඳහා cipher-tool.properties හි පේළියක් නැත; ciphertool.sh එතැනදී නවතිනු ඇත. පේළියක් එක් කරන්න, නැතහොත් මුරපදය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>අන්වර්ථ නාම %1කට වඩා ඇත; ඒවා පරීක්ෂා කළ නොහැක</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 ඇසුරුමේ නැත; එහි කාර්යය ආරම්භක විධානයෙන් ඉටු වේ</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 ඇසුරුමේ නැත; නෝඩයේදී එහි මෙය සකසන්න: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 හි දැනටමත් සංකේතනය කළ මුරපද %2ක් ඇත; ඒවා තිබූ පරිදිම තැබිණි. වෙනස් වූ මුරපදයක් ciphertool.sh -Dchange වෙත දෙන්න</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 හි ${ අඩංගු වේ; නිෂ්පාදනය එය වෙනත් අගයකින් ප්‍රතිස්ථාපනය කරනු ඇත; එය නැති මුරපදයක් තෝරන්න</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 හි පේළි බිඳුමක් හෝ ගොනුවල ලිවිය නොහැකි වෙනත් අනුලකුණක් ඇත; එය නැති අගයක් තෝරන්න</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>%1 සඳහා වන මුරපදය හිස් ය, Secure Vault ට එය තබා ගත නොහැක; මුරපදයක් තෝරන්න, නැතහොත් Secure Vault භාවිත නොකරන්න</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>%1 සඳහා වන මුරපදයේ ] අඩංගු වේ, ciphertool.sh එය එතැනින් කපා දමයි; එය නැති මුරපදයක් තෝරන්න, නැතහොත් Secure Vault භාවිත නොකරන්න</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>MB %1 ට වඩා දිගයි; කිසිදු වින්‍යාස ගොනුවක් එතරම් දිග නොවේ</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>NUL බයිටයක් අඩංගු වේ; එය පෙළ ගොනුවක් නොවේ</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>%1 යතුර කිහිප වරක් ඇත, පේළි %2; ඉන් එකක් පමණක් ඉතිරි කරන්න</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>properties ගොනුවක ඇත්තේ යතුරු සහ අගයන් පමණි</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>යතුරක් නම් කර නැත</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>%1 යතුර නැත</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 කිහිප වරක් ඇත, පේළි %2; ඉන් එකක් පමණක් ඉතිරි කරන්න</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 යනු විචල්‍යයක නමක් නොවේ</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>%1 ආරම්භ කරන java විධානයක් නැත</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 යනු -Dname වැනි Java විකල්පයක් නොවේ</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>%1= ලෙස ඇරඹෙන පේළියක් නැත</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>shell ස්ක්‍රිප්ටයක ඇත්තේ විචල්‍ය සහ Java විකල්ප පමණි</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>%1 වටා ඇති උද්ධෘත ලකුණු නිසා එහි අගය අවසන් වන තැන අපැහැදිලිය</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>%1 හි නව අගයේ පේළි අවසානයක් ඇත</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>%1 කේතනයට සහාය නැත; ගොනුව UTF-8 ලෙස සුරකින්න</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>බයිට %1 නොවේ; ගොනුව හෝ එහි ප්‍රකාශිත කේතනය නිවැරදි කරන්න</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>සංස්කරණ දෙකක් එක මත එක වැටේ, නැතහොත් එකක් පෙළෙන් පිටත පිහිටයි</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>ලිවිය යුතු අනුලකුණක් %1 කේතනයේ නැත</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>අභ්‍යන්තර උපකුලකයක් සහිත ලේඛන වර්ගයක් (DOCTYPE) ඇත, එය ආරක්ෂිතව සංස්කරණය කළ නොහැක; එය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>උපලක්ෂණ %1 කට වඩා ඇති ටැගයක් අඩංගු වේ</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 ස්ථාන %2කට ගැළපේ, පේළි %3; ඒවා එකක් කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>%1 ට කිසිවක් නොගැළපේ; %2 තිබේ</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 ට කිසිවක් නොගැළපේ</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 යනු %2 හි සහෝදර අංගයක් නොවේ</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>ලිවිය යුතු දේ %1 ට නොගැළපේ</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>%1 පෙත අංගයක් නම් කළ යුතුය</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>XML ගොනුවක Java විකල්ප නැත</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>නව අගයේ XML හි තිබිය නොහැකි අනුලකුණක් ඇත</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>ඇතුළු කළ යුතු XML හි නමක, විවරණයක හෝ CDATA කොටසක, ගොනුවේ කේතනයේ නැති අනුලකුණු ඇත</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>%1 අංගයේ පෙළ ඇති බැවින් එයට අංගයක් එක් කළ නොහැක</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>ඇතුළු කළ යුතු XML හි NUL බයිටයක් ඇත</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>ඇතුළු කළ යුතු XML: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>නිසි ආකාරයේ XML නොවේ: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>නිසි ආකාරයේ XML නොවේ: &amp; ට පසුව දන්නා entity එකක් නැත; පෙළක එය &amp;amp; ලෙස ලියයි</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>අංග මට්ටම් %1කට වඩා ඇත</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>ටැගයේ ලියා නැති උපලක්ෂණ ඇත</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>පෙතේ අවසානය</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>අංගයක නම</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>උද්ධෘත අගයක්</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>වසන උද්ධෘත ලකුණක්</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>නමක්</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>%1 පෙත වැරදියි: %3 වන තීරුවේ තිබිය යුත්තේ %2 ය</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>%1 අංගය තුළ අංග ඇති බැවින් පෙළක් සැකසිය නොහැක</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: Secure Vault සමඟ ciphertool.sh එක් එක් ධාරකයේ යතුරු ගබඩාවේ මුරපදය විමසයි, සෑම ආරම්භයක්ම එසේ කරයි; playbook වලට එයට පිළිතුරු දිය නොහැක; බන්ඩල නිර්යාත කර මෙහෙයුම් අත්පොත අනුගමනය කරන්න, නැතහොත් Secure Vault අක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>“%1” නෝඩ හැඳුනුම ගොනු නාමයක් ලෙස යෙදිය නොහැක; අකුරු, ඉලක්කම් සහ - භාවිත කරන්න</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>නෝඩ දෙකක් “%1” ලෙස නම් කර ඇත; එක් එක් නෝඩයට වෙනම හැඳුනුමක් දෙන්න</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>මෙහි නිදහස් ඉඩ %1 කි, නමුත් සියලු නෝඩවල (%2) සම්පූර්ණ ඇසුරුම් සඳහා %3 ක් අවශ්‍යයි; ඉඩ සලසන්න, නැතහොත් වෙනත් ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>සෑදිය නොහැක</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>ලිවිය නොහැක: %1; වෙනත් ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>එය සෑදිය නොහැක</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>බාධාවක් වන අතර ෆෝල්ඩරයක් නොවේ; එය ඉවත් කරන්න, නැතහොත් වෙනත් ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>බාධාවක් වන අතර ගොනුවක් නොවේ; එය ඉවත් කරන්න, නැතහොත් වෙනත් ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>ලිවිය නොහැක: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>කියවූ පසු වෙනස් වී ඇත; නැවත අරඹන්න</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>ෆෝල්ඩරයකි; සම්පූර්ණ ඇසුරුම් සෑදෙන්නේ zip ගොනුවකිනි: බාගත කළ ඇසුරුමේ zip ගොනුව “source” ලෙස දෙන්න, නැතහොත් වෙනස් වූ ගොනුවල බන්ඩල ලියන්න</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>zip ගොනුවකට එක් කළ නොහැක: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>කියවිය නොහැක</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>ලිවිය නොහැක</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>URL හි විකල්ප</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>ධාවක පන්තිය</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>Secure Vault භාවිතය</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 හි %1</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1 හි</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>අනෙක් නෝඩ %1ක</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2 යනු “%3” ය, නමුත් %5 එය “%4” ය</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>එහි “%1” ලියන්න, නැතහොත් අනෙක් සියල්ලේ මෙහි ඇති දේ ලියන්න</translation>
    </message>
    <message>
        <source>All nodes must have the same.</source>
        <translation>සියලු නෝඩවල එකම අගය තිබිය යුතුය.</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>“%1” සැලැස්මක තිබිය හැකි අගයක් නොවේ</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>නිෂ්පාදනය ද එය පිළි නොගනී, නැතහොත් ආරම්භ වන විට එය පුරවයි.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>එහිදී නිවැරදි කරන්න, නැතහොත් සැලැස්මේ ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 හි සාමාජික ලැයිස්තුවේ %2 (%3) නැත</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>එම නෝඩය සොයා ගන්නේ අන් නෝඩ හරහා පමණි.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>එහි ලැයිස්තුවේ වෙනත් කිසිදු නෝඩයක් නැත.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>සාමාජිකයා එක් කරන්න</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 හි ලැයිස්තුවේ ඇති %2 සාමාජිකයා දී ඇති කිසිදු ස්ථාපන ෆෝල්ඩරයකට අයත් නොවේ</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>එහි ස්ථාපන ෆෝල්ඩරය දී නැත, නැතහොත් ලිපිනය වැරදිය.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>එහි ස්ථාපන ෆෝල්ඩරය ද ආයාත කරන්න, නැතහොත් සාමාජිකයා ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 තමන්ම (%2) සාමාජිකයෙකු ලෙස ලැයිස්තුගත කර ඇත</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>එම ලිපිනයෙන් වෙනත් නෝඩයක් හමු නොවේ.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>ඒ වෙනුවට අනෙක් නෝඩ ලැයිස්තුගත කරන්න</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 commit කරයි, %2 ද එසේ කරයි</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>commit කරන නෝඩ දෙකක් එකිනෙක ලියූ දේ මතින් ලියයි.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>එකක් හැර අනෙක් සියල්ලේ AutoCommit false ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 H2 වේ, එය එම නෝඩයේ පමණක් ඇති ගොනුවකි</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>එහි ඇති දේ වෙනත් නෝඩයකට නොපෙනේ.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: %2 හි URL හි තවමත් මාර්ගෝපදේශයේ ස්ථාන දරන්නක් ඇත</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: %2 හි URL jdbc:mysql://HOST:PORT/DATABASE ආකාරයේ නොවේ</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>සැලැස්මක ඇත්තේ එක් MySQL සේවාදායකයකි.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>එය වෙනුවට නියම අගය ලියන්න</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>එය නිවැරදි කරන්න, නැතහොත් දත්ත සමුදාය සැලැස්මේ ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: %2 හි URL එක හෝ පරිශීලකයා Secure Vault තුළ ඇත</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>ගොනුවේ ඇත්තේ එහි අන්වර්ථ නාමය පමණි.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>එය සැලැස්මේ ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: %2 හි URL හි මුරපදයක් ඇත</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>සැලැස්මට එය ඇතුළත් නොකෙරේ.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>එය URL වෙතින් ඉවත් කරන්න; එයට වෙනම තැනක් ඇත</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 භාවිත කරන “%3” දත්ත මූලාශ්‍රය එහි නැත</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>එය විවරණයක් තුළ හෝ වෙනත් නමකින් තිබිය හැකිය.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>පවතින දත්ත මූලාශ්‍රයක් නම් කරන්න</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 දත්ත මූලාශ්‍රයක් නම් නොකරයි</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>අංගය නැත, නැතහොත් වෙනත් අක්ෂර වින්‍යාසයකින් ලියා ඇත.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>දත්ත මූලාශ්‍රයක් නම් කරන්න; කොතැනදැයි `das-setup diff` පෙන්වයි</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 විසින් %2 තමන්ගේම දත්ත සමුදායක තබා ගනී</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>“%1” යනු මෙම නෝඩයේ රෙජිස්ට්‍රිය භාවිත කරන දත්ත මූලාශ්‍රයයි.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>සියලු නෝඩ බෙදාගන්නා දත්ත මූලාශ්‍රය නම් කරන්න</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: කිසිදු ගබඩාවක් %2 දත්ත මූලාශ්‍රය භාවිත නොකරයි</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>සිදුවීම් HBase වෙත නොයයි.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>එය analytics-config.xml හි නම් කරන්න, නැතහොත් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 HA ප්‍රකාරයේ ධාවනය වේ, නමුත් එය Receiver නෝඩයක් නොවේ</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>එය Receiver නෝඩයකින් සක්‍රිය භූමිකාව ලබා ගත හැකිය.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>එහි HA ප්‍රකාරය අක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 ද තවත් Receiver නෝඩ දෙකක් මෙන් HA ප්‍රකාරයේ ධාවනය වේ</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>එය සෑම සිදුවීමක්ම තවත් වරක් ප්‍රකාශ කරයි.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 HA ප්‍රකාරය නැති Receiver නෝඩයකි</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>කිසිදු ප්‍රකාරයක් සක්‍රිය කර නැත. එවිට සෑම Receiver නෝඩයක්ම සෑම සිදුවීමක්ම ප්‍රකාශ කරයි.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>සක්‍රිය කළ පළමු ප්‍රකාරය “%1” ය, බලපාන්නේ පළමුවැන්න පමණි. එවිට සෑම Receiver නෝඩයක්ම සෑම සිදුවීමක්ම ප්‍රකාශ කරයි.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>HA ප්‍රකාරය සක්‍රිය කරන්න, එයට පෙර කිසිදු ප්‍රකාරයක් සක්‍රිය නොකරන්න</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 හි %2 නැත</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>%1 හි සෑම ඇසුරුමකම එය ඇත.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>එය ඇසුරුමෙන් ගන්න</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 එහි දෙවරක් ඇත</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>නිෂ්පාදනය කියවන්නේ %1 වන පේළියේ එකයි.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>අනෙක ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 හි %2 දත්ත මූලාශ්‍රය දෙවරක් අර්ථ දක්වා ඇත</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>පළමුවැන්න %1 හි %2 වන පේළියේ ඇත. එවිට සේවාදායකය තවත් දත්ත මූලාශ්‍රයක් පූරණය නොකරයි.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>ඉන් එකක් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 එහි අගයෙන් වෙන් කර නැත</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>මුළු පේළියම කිසිවක් නොවිමසන නමක් ලෙස සලකයි.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>%1 ට පසුව හිස් තැනක් තබන්න</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>%1 කරන දේ ඇත්තේ එහි ආරම්භක විධානයේය, එය ස්ථාපන ෆෝල්ඩරයේ නැත; එය %2 ලෙස සලකනු ලැබේ</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>විකල්පයක් නොමැතිව ආරම්භ කළ නෝඩයක් සියල්ලම කරයි.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>සැලැස්මේ භූමිකා නිවැරදි කරන්න</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 යනු දිගහැරිය පරිදිම ඇති %2 ය</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>එහි පොකුරකට අදාළ කිසිවක් වින්‍යාස කර නැත.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>එය වින්‍යාස කරන්න, නැතහොත් අත හරින්න</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>එහිම රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>පරිශීලක ගබඩාව</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>සවි කළ රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>මිනුම්</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>සැකසූ දත්ත</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>ෆෝල්ඩරයක් නොවේ; නෝඩයක ස්ථාපන ෆෝල්ඩරය දෙන්න</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>%1 ය, නමුත් එයට පෙර ස්ථාපන ෆෝල්ඩර %2 ය; පොකුරකට ඇත්තේ එක් නිෂ්පාදනයකි</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>දෙවරක් නම් කර ඇත</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 විසින් %2 සවි කර නැත</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>එය රෙජිස්ට්‍රියේ එම කොටස තමන් ළඟම තබා ගනී.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>සවි කිරීම එක් කරන්න; `das-setup diff` එය පෙන්වයි</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: %2 හි සවි කිරීම කිසිදු දත්ත සමුදායකට යොමු නොවේ</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>දෙකටම එකම නම දෙන්න. නෝඩය මේ අතර තම රෙජිස්ට්‍රියට ලියූ දේ එහිම රැඳේ</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>dbConfig සහිත කිසිදු remoteInstance එකක “%1” හැඳුනුම නැත.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>dataSource සහිත කිසිදු dbConfig එකක “%1” නම නැත.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: cacheId යනු %2 හි පරිශීලකයා සහ URL නොවේ</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>dbConfig එකක් අසල එයට බලපෑමක් නැත.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>එහි bin/version.txt නැත: ඇසුරුමේ zip ගොනුව, නැතහොත් bin පිහිටි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 යනු Data Analytics Server හි අනුප්‍රාප්තිකයා වන අතර එය වින්‍යාස කරන්නේ වෙනත් ගොනු මගිනි</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>%1 හි අනුවාදය නොදනී</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 සඳහා සහාය නැත</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%2 නොමැති %1: මෙම ඇසුරුමේ විශ්ලේෂණ සේවාදායකය නැත</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>මෙය %1 හි විශ්ලේෂණ ෆෝල්ඩරයයි: ඇසුරුමේම ෆෝල්ඩරය තෝරන්න, එහි මෙය %2 ලෙස ඇත</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%2 නොමැති %1: මෙම ඇසුරුමේ integrator ඇත, නමුත් විශ්ලේෂණ සේවාදායකය නැත</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>නැත: bin පිහිටි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. සහාය ඇත්තේ: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>ඇසුරුම තුළ පිහිටි පෙතක් නොවේ</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>ඇසුරුමෙන් පිටතට යන සංකේත සබැඳියක් හරහා ළඟා වේ; ගොනුවම එහි තබන්න</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ගොනුවක් නොවේ; නිෂ්පාදන ඇසුරුමක මෙහි ගොනුවක් ඇත</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>බයිට %1ක් ඇත; කිසිදු වින්‍යාස ගොනුවක් %2 ට වඩා දිග නොවේ</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>නියැදි ඇසුරුම</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>නිෂ්පාදන ඇසුරුමක් දී නැත: ඇසුරුමේ zip ගොනුව හෝ දිගහැරි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>නොපවතී: නිෂ්පාදන ඇසුරුමේ zip ගොනුව හෝ දිගහැරි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>pipe එකක් හෝ උපාංගයකි: නිෂ්පාදන ඇසුරුමේ zip ගොනුව හෝ දිගහැරි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>කියවිය නොහැක: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>හානි වී ඇත; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>“%1” ඇතුළත් වීම ගොනුවක් මෙන්ම ෆෝල්ඩරයක් ද වේ; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>“%1” ඇතුළත් වීම zip ගොනුවේම ෆෝල්ඩරයෙන් පිටතට යයි; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>“%1” ඇතුළත් වීම දෙවරක් ඇත; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>zip ගොනුවක් ලෙස විවෘත කළ නොහැක: %1; ඇසුරුමේ zip ගොනුව හෝ දිගහැරි ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>සංකේතනය කර ඇත; ඇසුරුම බාගත කළ පරිදිම භාවිත කරන්න</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>කියවිය නොහැක: %1; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>අංකය විශාල වැඩියි</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>ඕනෑවට වඩා ගැඹුරට කැදලි කර ඇත</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>MB %1 ට වඩා දිගයි; කිසිදු සැලැස්මක් එතරම් දිග නොවේ</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>වලංගු JSON නොවේ: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>එහි NUL බයිටයක් ඇත</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>උද්ධෘත ලකුණු තුළ පෙළක් විය යුතුය</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>පූර්ණ සංඛ්‍යාවක් විය යුතුය</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>පරාසයෙන් පිටතය</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>true හෝ false විය යුතුය</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>“%1” නොදනී; %2 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>[...] ආකාරයේ ලැයිස්තුවක් විය යුතුය</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>නැත</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>දෙවරක් ඇත</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>සැලැස්මක කිසිදා මුරපදයක් නොතැබේ; --secrets FILE හෝ පරිසර විචල්‍ය භාවිත කරන්න</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>නෝඩ %1කට වඩා ඇති පොකුරක් භාර නොගනී</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>%1 හි සහ මෙම යන්ත්‍රයේ ඔරලෝසු එකඟ වේ</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>%1 හි ඔරලෝසුව මෙම යන්ත්‍රයේ ඔරලෝසුවට වඩා %2 ඉදිරියෙන්</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>%1 හි ඔරලෝසුව මෙම යන්ත්‍රයේ ඔරලෝසුවට වඩා %2 පිටුපසින්</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>සියලු යන්ත්‍රවල ඔරලෝසු එක් කාල සේවාදායකයකින් සකසන්න</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>පළමු ආරම්භයට පෙර ඔරලෝසු සකසන්න: නැතහොත් HBase විසින් region server ප්‍රතික්ෂේප කරන අතර සිදුවීම් වැරදි කාලයකට වැටේ. සියලු යන්ත්‍රවල ඔරලෝසු එක් කාල සේවාදායකයකින් සකසන්න</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC රාමුවක් නොවේ</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC පිළිතුරක් නොවේ</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>කැපී ගිය Hadoop RPC පිළිතුරකි</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 සහ තවත් %2ක්</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase 0.96 ට වඩා පැරණිය: එහි znode DAS ට කියවිය නොහැක</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS සඳහා HBase 1.1.2 හෝ ඊට පසු අනුවාදයක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase ඉතා පැරණිය</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase ZooKeeper හි %1 යටතේ ලියාපදිංචි වී ඇත</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase එහි අනුවාදය නොකියයි</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 මෙහි %2 ය, සැලැස්මේ %3 ය</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase එහි සේවාග්‍රාහකයන් යොමු කරන නම් මෙහි විසඳෙන්නේ නැත: %1</translation>
    </message>
    <message>
        <source>Add their addresses to the hosts table of the plan</source>
        <translation>ඒවායේ ලිපින සැලැස්මේ ධාරක වගුවේ දෙන්න</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>නම් විසඳෙන්නේ නැත</translation>
    </message>
    <message>
        <source>Correct the hosts table of the plan, or the hosts file of this computer</source>
        <translation>සැලැස්මේ ධාරක වගුව හෝ මෙම යන්ත්‍රයේ hosts ගොනුව නිවැරදි කරන්න</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase හි සක්‍රිය master එකක් නැත</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>සක්‍රිය master %1 ය</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase හි region server නැත</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>කාලය ඉතිරි නොවීය</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>HBase ධාවනය වන තැන ZooKeeper නොකියයි</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znode</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>අනුවාදය</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>නම්</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>Region server</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>ZooKeeper ලොග බලන්න</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper හි %1 නැත: HBase කිසිදා එය සමඟ ආරම්භ වී නැත</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>මෙම ගණපූරණය සමඟ HBase ආරම්භ කරන්න, නැතහොත් එය භාවිත කරන ගණපූරණය දෙන්න</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper හි ඇත්තේ %1 මිස DAS විසින් HBase සොයන %2 නොවේ</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>ZooKeeper හි %1 කියවිය නොහැක: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>ගණපූරණයේ කිසිදු සාමාජිකයෙක් සැසියක් නොදෙයි: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode පිළිතුරු නොදෙයි</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 NameNode එකක් නොවේ: එය HTTP භාවිත කරයි</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>වෙබ් පිටුවල තොට නොව fs.defaultFS හි තොට දෙන්න, සාමාන්‍යයෙන් 8020 හෝ 9000</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 සඳහා Kerberos අවශ්‍යයි</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS එය නොමැතිව HDFS වෙත පුරනය වේ: hadoop.security.authentication අගය simple වන පොකුරක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 Hadoop සේවාදායකයකි, නමුත් NameNode එකක් නොවේ</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>core-site.xml හි fs.defaultFS හි ධාරකය සහ තොට දෙන්න</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 තවමත් ආරම්භ වෙමින් පවතී</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>මිනිත්තුවකින් නැවත පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 සම්බන්ධතාව ප්‍රතික්ෂේප කරයි: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>NameNode හි ලොගය බලන්න</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>NameNode එකකි; එය තම අනුවාදය කියන්නේ superuser ට පමණි</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Hadoop %1 හි NameNode එකකි</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS සඳහා Hadoop 2.6.0 හෝ ඊට පසු අනුවාදයක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>එය සක්‍රිය NameNode එකයි</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>එය %1 තත්ත්වයේ පවතින NameNode එකකි: එය ගොනු සපයන්නේ නැත</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>සැලැස්මේ සක්‍රිය NameNode එක දෙන්න</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>එය කිව හැක්කේ සක්‍රිය NameNode එකට පමණි</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>NameNode එය නොකියයි: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode සුරක්ෂිත ප්‍රකාරයේ (safe mode) ඇත: දැන් කිසිවෙකුට ලිවිය නොහැක</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>සුරක්ෂිත ප්‍රකාරය අක්‍රියයි</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>එය සුරක්ෂිත ප්‍රකාරයෙන් ඉවත් වන තුරු කිසිදු නෝඩයක් ආරම්භ නොකරන්න: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>බ්ලොක් %1ක් නැති වී ඇත, %2ක් දූෂිතය</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>ධාවනය නොවන DataNode ආරම්භ කර, පසුව hdfs fsck / ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>%2 න් නිදහස් වන්නේ %1 පමණි</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>DataNode වලට ඉඩ එක් කරන්න</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>කිසිදු DataNode එකක් එක් වී නැත: ඉඩ නැත</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>DataNode ආරම්භ කර ඒවායේ ලොග බලන්න</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%2 න් %1 නිදහස්</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>NameNode දෝෂයකින් පිළිතුරු දෙයි: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>සේවාදායකය</translation>
    </message>
    <message>
        <source>State</source>
        <translation>තත්ත්වය</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>සුරක්ෂිත ප්‍රකාරය</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>ධාරිතාව</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>තොට පරීක්ෂා කරන්න: එය NameNode හි core-site.xml හි fs.defaultFS තොටයි, සාමාන්‍යයෙන් 8020 හෝ 9000; එහි වෙබ් පිටුවල තොට නොවේ</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 NameNode එකක් නොවේ: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>එය HBase භාවිත කරයි</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 භාවිත කරන්නේ Hadoop IPC අනුවාදය %2 ය: එය Hadoop 2.1 ට වඩා පැරණිය</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>තොට පරීක්ෂා කරන්න: ZooKeeper සේවාග්‍රාහකයන් සම්බන්ධ වන්නේ එහි clientPort වෙතය, සාමාන්‍යයෙන් 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 කිසිවෙකුට සේවය නොකරන ZooKeeper සේවාදායකයකි: එයට ගණපූරණයක් නැත, නැතහොත් තවමත් ආරම්භ වෙමින් පවතී</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>අනෙක් සාමාජිකයන් ආරම්භ කර, එහි zoo.cfg හි server පේළි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ZooKeeper පිළිතුරක් නොවේ</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>එය srvr ට පිළිතුරු නොදෙයි</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 ZooKeeper භාවිත නොකරයි: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>එය ගණපූරණයේ එකම සාමාජිකයාය</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>සාමාජිකයන් %2න් %1ක් ධාවනය වන තාක් ගණපූරණය පවතී</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>ZooKeeper සේවාදායකයකි</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>සේවාදායකය පිළිතුරු නොදෙයි</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>එම සාමාජිකයාගේ ලොගය බලන්න</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>සැසියක් නැත</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>සැසියක් දෙයි: ගණපූරණය පවතී</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>සැසියක් දෙයි</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>එය srvr විධානයට පිළිතුරු නොදෙයි</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>එය තනිව ධාවනය වන අතර අනෙක් සාමාජිකයන් %1 දෙනා ගැන කිසිවක් නොදනී</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>එක් එක් සාමාජිකයාගේ zoo.cfg හි සෑම සාමාජිකයෙකුටම server පේළියක් දෙන්න, නැතහොත් සැලැස්මේ මෙය පමණක් දෙන්න</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>සැසිය</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>භූමිකාව</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper %2 තුළ %1 සඳහා පිළිතුරු දුන්නේ නැත</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper %1 කියවීමට ඉඩ නොදෙයි</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper ට %1 දිය නොහැක: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 ZooKeeper සඳහා ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 %2 තුළ සැසියක් නොදෙයි</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>නාම විසඳුම %2 තුළ %1 සඳහා පිළිතුරු දුන්නේ නැත</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 මෙම යන්ත්‍රයේ විසඳෙන්නේ නැත</translation>
    </message>
    <message>
        <source>The name server does not respond for %1</source>
        <translation>මෙම යන්ත්‍රයේ නාම විසඳුම %1 සඳහා පිළිතුරු නොදෙයි</translation>
    </message>
    <message>
        <source>Each node gets the line “%1 %2” in its hosts file</source>
        <translation>බන්ඩලයේ hosts ගොනුවෙන් එක් එක් නෝඩයට “%1 %2” පේළිය ලැබේ</translation>
    </message>
    <message>
        <source>Check the spelling, or add its address to the hosts table of the plan</source>
        <translation>අක්ෂර වින්‍යාසය පරීක්ෂා කරන්න, නැතහොත් එහි ලිපිනය සැලැස්මේ ධාරක වගුවේ දෙන්න</translation>
    </message>
    <message>
        <source>It is this computer itself</source>
        <translation>එයින් අදහස් වන්නේ මෙම යන්ත්‍රයමය</translation>
    </message>
    <message>
        <source>%1 is %2 in the plan, but resolves to %3 on this computer</source>
        <translation>%1 සැලැස්මේ %2 ය, මෙම යන්ත්‍රයේ %3 ලෙස විසඳේ</translation>
    </message>
    <message>
        <source>Correct the plan, or the hosts file or name server of this computer</source>
        <translation>ඉන් එකක් වැරදිය: සැලැස්ම, නැතහොත් මෙම යන්ත්‍රයේ hosts ගොනුව හෝ නාම සේවාදායකය නිවැරදි කරන්න</translation>
    </message>
    <message>
        <source>%1 resolves to %2</source>
        <translation>%1 %2 ලෙස විසඳේ</translation>
    </message>
    <message>
        <source>Not tested: it does not resolve here</source>
        <translation>උත්සාහ කර නැත: එය මෙහි විසඳෙන්නේ නැත</translation>
    </message>
    <message>
        <source>%1 has no reverse DNS entry</source>
        <translation>%1 කිසිදු නමකට ආපසු යොමු නොවේ</translation>
    </message>
    <message>
        <source>HBase and HDFS need it. Add it to the name server, or add the line “%1 %2” to the hosts file of each host</source>
        <translation>HBase සහ HDFS තම යන්ත්‍ර දෙදිශාවටම සොයයි: නාම සේවාදායකයේ ප්‍රතිලෝම ඇතුළත් කිරීමක් දෙන්න, නැතහොත් එක් එක් යන්ත්‍රයේ hosts ගොනුවේ “%1 %2” පේළිය ලියන්න</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2, not %3</source>
        <translation>%1 ආපසු යොමු වන්නේ %2 වෙත මිස %3 වෙත නොවේ</translation>
    </message>
    <message>
        <source>Put the name from the plan first in the hosts file, or in the reverse DNS entry</source>
        <translation>සැලැස්ම භාවිත කරන නම hosts ගොනුවේ පේළියේ හෝ නාම සේවාදායකයේ ප්‍රතිලෝම ඇතුළත් කිරීමේ මුලින්ම තබන්න</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2</source>
        <translation>%1 %2 වෙත ආපසු යොමු වේ</translation>
    </message>
    <message>
        <source>In the plan, %1 has the loopback address %2</source>
        <translation>සැලැස්මම %1 ට ලූප්බැක් ලිපිනය %2 දෙයි</translation>
    </message>
    <message>
        <source>This is correct only if everything runs on one host</source>
        <translation>එය ළඟා වන්නේ එම යන්ත්‍රයටම පමණි: එය නිවැරදි වන්නේ සියල්ල එක් යන්ත්‍රයක ධාවනය වන විටය</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2 on this computer, but is %3 in the plan</source>
        <translation>%1 මෙම යන්ත්‍රයේ ලූප්බැක් ලිපිනය %2 ලෙස විසඳේ; සැලැස්මේ ඇත්තේ %3 ය</translation>
    </message>
    <message>
        <source>Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts cannot reach its server</source>
        <translation>/etc/hosts හි %1 පේළිය “%2 %1” මගින් ප්‍රතිස්ථාපනය කරන්න: එයින් තම ලිපිනය ගන්නා සේවාදායකයකට වෙන කිසිවෙකුට ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2</source>
        <translation>%1 ලූප්බැක් ලිපිනය %2 ලෙස විසඳේ</translation>
    </message>
    <message>
        <source>On each node, this is the node itself. Use a name or address that the others can reach</source>
        <translation>සෑම නෝඩයකම එයින් අදහස් වන්නේ එම නෝඩයමය: අන් අය එයට ළඟා වන නම හෝ ලිපිනය භාවිත කරන්න</translation>
    </message>
    <message>
        <source>It is not a loopback address</source>
        <translation>එය ලූප්බැක් ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>නවත්වා ඇත</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>%2 හි තොටවල් %1ම නිදහස්</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 දැනටමත් ධාවනය වේ (ක්‍රියාවලිය %2): භාවිතයේ ඇත්තේ %3 ය</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>එහි ගොනු ප්‍රතිස්ථාපනය කිරීමට පෙර එය නවත්වන්න</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>මෙම යන්ත්‍රයේ යමක් %1 හි තොටවල් භාවිත කරයි: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>ඒ කුමක්දැයි “ss -ltnp” මගින් බලන්න; එය නවත්වන්න, නැතහොත් %1 ට වෙනත් තොටක් හෝ ඔෆ්සෙට් අගයක් දෙන්න</translation>
    </message>
    <message>
        <source>Name to address</source>
        <translation>නමෙන් ලිපිනයට</translation>
    </message>
    <message>
        <source>Address to name</source>
        <translation>ලිපිනයෙන් නමට</translation>
    </message>
    <message>
        <source>Loopback</source>
        <translation>ලූප්බැක්</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>නිදහස් තොටවල්</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>ධාරක</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>එයට පෙර සාදන ලද ඒවා: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>URL විකල්ප සංකේතනය ඉල්ලා සිටී, නමුත් සේවාදායකය එය ලබා නොදෙයි</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>සැලැස්මේ ධාවක පන්තියක් නම් කර නැත</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>com.mysql.jdbc.Driver, නැතහොත් Connector/J 8 සිට %1 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 හි %2 පන්තිය නැත</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 %2 සඳහා ඉතා පැරණිය</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 %2 සමඟ ක්‍රියා කරයි</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 %1 ට ඇතුළු වීමට ඉඩ නොදෙයි: පරිශීලකයා හෝ මුරපදය වැරදිය</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>දෙකමත්, මෙම ගිණුමට මෙම යන්ත්‍රයෙන් පැමිණිය හැකි බවත් පරීක්ෂා කරන්න. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 %2 වෙත මුරපදයකින් පුරනය නොවේ</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>ගිණුම එහිම යන්ත්‍රයේ පුරනය භාවිත කරයි. පොකුර සඳහා මුරපදයක් සහිත පරිශීලකයෙකු සාදන්න</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 මෙම යන්ත්‍රයෙන් කිසිවෙකුට ඇතුළු වීමට ඉඩ නොදෙයි</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>සියලු නෝඩවල ලිපින සඳහාත්, පරීක්ෂා කිරීමට මෙම යන්ත්‍රයේ ලිපිනය සඳහාත් ගිණුම සාදන්න: CREATE USER &apos;name&apos;@&apos;address&apos;. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>බිඳුණු සම්බන්ධතා වැඩි වූ නිසා %2 මෙම යන්ත්‍රය අවහිර කරයි</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>සේවාදායකයේ FLUSH HOSTS ධාවනය කර, max_connect_errors වැඩි කරන්න</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 තවත් සම්බන්ධතා භාර නොගනී</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>max_connections හෝ පරිශීලකයාගේ සීමාව වැඩි කරන්න. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 ට %2 හි එය කිරීමට අවසර නැත: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>පරිපාලකයෙකු ලවා අවසරය ලබා ගන්න: GRANT ALL PRIVILEGES ON database.* TO පරිශීලකයා</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 ට ඇත්තේ තවදුරටත් කිසිවක් භාර නොගන්නා පැරණි ආකෘතියේ මුරපදයකි</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>old_passwords=0 සමඟ මුරපදය නැවත සකසන්න</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>%1 හි මුරපදය කල් ඉකුත් වී ඇත</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>ALTER USER මගින් කල් ඉකුත් නොවන නව මුරපදයක් සකසන්න</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>%1 ගිණුම අගුළු දමා ඇත</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>ALTER USER ... ACCOUNT UNLOCK මගින් අගුළු හරින්න. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 පිළිගන්නේ සංකේතනය කළ සම්බන්ධතා පමණි</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>URL විකල්පවලින් useSSL=false ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 පුරනය වන ක්‍රමය මෙහි නැත: %3</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the package libmariadb3 here</source>
        <translation>ගිණුමට mysql_native_password හෝ caching_sha2_password දෙන්න. දෙවැන්න සඳහා මෙම වැඩසටහනට libmariadb3 පැකේජයේ ප්ලගින අවශ්‍යයි</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 ට අවශ්‍ය වන්නේ මුරපදය හෙළි විය හැකි හෝ මෙහි නොදන්නා ක්‍රමයකින් %1 පුරනය වීමයි</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>ගිණුමට mysql_native_password හෝ caching_sha2_password දෙන්න</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>%1 හි පුරනය වීම අතරමග බිඳුණි: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password සමඟ සේවාදායකයට TLS හෝ එහි RSA යතුර අවශ්‍යයි; එවිට Connector/J ට URL විකල්ප අතර allowPublicKeyRetrieval=true අවශ්‍යයි. නැතහොත් ගිණුමට mysql_native_password දෙන්න</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>%2 වෙත සංකේතනය කළ සම්බන්ධතාවක් ඇති නොවීය: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>සේවාදායකයේ සහතිකය සහ tls_version පරීක්ෂා කරන්න, නැතහොත් URL විකල්ප අතර useSSL=false සකසන්න</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 දැන් එහි Galera පොකුරේ කොටසක් නොවේ: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>එය නැවත එක් වීමට සලස්වන්න, නැතහොත් එම පොකුරේ වෙනත් නෝඩයක් දෙන්න</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 වැසෙමින් පවතී</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>එය ආරම්භ කර නැවත පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 වෙනස්කම් භාර නොගනී: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>අනුරුවක් (replica) නොව ප්‍රාථමික සේවාදායකය දෙන්න, නැතහොත් read_only අක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 නම භාර නොගනී: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>අකුරු, ඉලක්කම් සහ යටි ඉරි තෝරන්න, උපරිමය 64</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 MySQL ප්‍රොටෝකෝලය කඩ කරයි: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>තොටත්, මෙතැනත් සේවාදායකයත් අතර ඇති දේත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 සම්බන්ධතාව වැසීය</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>සේවාදායකයේ දෝෂ ලොගය බලන්න. මෙහි එය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 මුරපදයක් නොමැතිව %1 ට ඇතුළු වීමට ඉඩ නොදෙයි</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>මුරපදය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 කියන්නේ: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>සේවාදායකයේ අත්පොතේ %1 දෝෂය බලන්න</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>සංකේතනය</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>පුරනය</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>දත්ත සමුදා</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>අවසර</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>අක්ෂර කට්ටල</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>සැකසුම්</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>සම්බන්ධතා</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>ධාවකය</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 පිළිතුරු දෙයි: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>සේවාදායකයේ TLS සක්‍රිය කරන්න, නැතහොත් URL විකල්ප අතර useSSL=false සකසන්න</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>URL විකල්ප ඉල්ලන සංකේතනය සේවාදායකය ලබා නොදෙයි: දත්ත සංකේතනය නොකර යයි</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>සේවාදායකය සංකේතනය ලබා නොදෙයි, එය ඉල්ලා ද නැත</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>සම්බන්ධතාව එතරම් දුරට ගියේ නැත</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>සේවාදායකය සංකේතනය ලබා දෙයි; URL විකල්ප එය අක්‍රිය කරයි</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>%1 මගින් සංකේතනය කර ඇත; ධාවකය සහතිකය ද පරීක්ෂා කරයි, මෙම පරීක්ෂාව එය නොකරයි</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>එක් එක් නෝඩයේ Java trust store වෙත එය ආයාත කරන්න, නැතහොත් URL විකල්පවලට verifyServerCertificate=false එක් කරන්න</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>%1 මගින් සංකේතනය කර ඇත; සහතිකය පරීක්ෂා නොකෙරේ</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 ට පුරනය විය හැක්කේ සංකේතනය කළ සම්බන්ධතාවකින් පමණි</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>පුරනය අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>සංකේතනය අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>දත්ත සමුදා අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>සේවාදායකය අවශ්‍යයි</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 සහ %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>සේවාදායකයේ %1 ඇති අතර එය ලොකු කුඩා අකුරු වෙන් කර හඳුනයි. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 මෙම සේවාදායකයේ එක් දත්ත සමුදායකි</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>එය ලොකු කුඩා අකුරු වෙන් කර නොහඳුනයි (lower_case_table_names %1 ය). වෙනත් අයුරකින් වෙනස් වන නම් දෙන්න</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>දත්ත සමුදා %2න් %1ක් නැත, නැතහොත් %3 ට නොපෙනේ; එයට ඒවා සෑදීමට අවසර නැත: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>පරිපාලකයෙකු ලවා das-setup databases හි SQL ධාවනය කරවන්න, ඉන්පසු: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>දත්ත සමුදා %2න් %1ක් නැත: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 ට ඒවා සෑදිය හැකිය: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>All %1 databases of the plan exist</source>
        <translation>සැලැස්මේ දත්ත සමුදා %1ම ඇත</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 ට සෑම දත්ත සමුදායකම වගු සෑදීමට සහ භාවිත කිරීමට හැකිය</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 ට %3 හි %2 අවසරය නැත</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>ඒ එක එකක් සඳහා: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>සම්බන්ධතා %3 බැගින් වූ පූල %2ක් සහිත නෝඩ %1ක්. </translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2, and others use %3</source>
        <translation>සේවාදායකය සම්බන්ධතා %1කට ඉඩ දෙයි, මෙම පොකුරට %2ක් විවෘත කළ හැකිය, අන් අය සතුව %3ක් ඇත</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>my.cnf හි max_connections %1 ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>%1 can use %2 connections, but this cluster may open %3</source>
        <translation>%1 ට සම්බන්ධතා %2ක් තිබිය හැකිය, මෙම පොකුරට %3ක් විවෘත කළ හැකිය</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>ගිණුමේ MAX_USER_CONNECTIONS %1 දක්වා වැඩි කරන්න</translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2</source>
        <translation>සේවාදායකය සම්බන්ධතා %1කට ඉඩ දෙයි, මෙම පොකුරට %2ක් විවෘත කළ හැකිය</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>එහි වගු ඇති වීමට පෙර: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 %2 වේ; මෙම අනුවාදයේ ස්ක්‍රිප්ටය සාදා ඇත්තේ latin1 සඳහාය</translation>
    </message>
    <message>
        <source>The server belongs to a %1, which does not replicate the MyISAM tables of the stores</source>
        <translation>සේවාදායකය %1 අයත් ය: එය ගබඩාවල MyISAM වගු හෝ යතුරක් නැති වගුවල මැකීම් අනුරූකරණය නොකරයි</translation>
    </message>
    <message>
        <source>The server belongs to a %1, but some tables have no primary key</source>
        <translation>සේවාදායකය %1 අයත් ය, එහිදී ස්ක්‍රිප්ටවල සමහර වගුවලට ප්‍රාථමික යතුරක් නැති වීම ගැටලුවකි</translation>
    </message>
    <message>
        <source>Galera cluster</source>
        <translation>Galera පොකුරකට</translation>
    </message>
    <message>
        <source>replication group</source>
        <translation>replication group එකකට</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>සරල අනුරුවක් සහිත සේවාදායකයක් භාවිත කරන්න, නැතහොත් සියලු නෝඩ එක් සාමාජිකයෙකු භාවිත කිරීමට සලස්වන්න</translation>
    </message>
    <message>
        <source>The server rejects tables without a primary key, which the scripts contain</source>
        <translation>ස්ක්‍රිප්ටවල ඇති, ප්‍රාථමික යතුරක් නැති වගු සේවාදායකය ප්‍රතික්ෂේප කරයි</translation>
    </message>
    <message>
        <source>Turn off sql_require_primary_key or innodb_force_primary_key</source>
        <translation>sql_require_primary_key හෝ innodb_force_primary_key අක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>ගබඩා භාවිත කරන MyISAM සේවාදායකය අබල කර ඇත</translation>
    </message>
    <message>
        <source>Remove MyISAM from disabled_storage_engines</source>
        <translation>disabled_storage_engines වෙතින් MyISAM ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>සේවාදායකය කියවීමට පමණි</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>සේවාදායකයේ ඔරලෝසුව මෙම යන්ත්‍රයේ ඔරලෝසුවට වඩා %1 ඉදිරියෙන්</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>සේවාදායකයේ ඔරලෝසුව මෙම යන්ත්‍රයේ ඔරලෝසුවට වඩා %1 පිටුපසින්</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode හි NO_ZERO_DATE ඇත: dbscripts/mysql.sql, ඒ නිසා -Dsetup ද, 1067 දෝෂයෙන් අසාර්ථක වේ</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>පළමු ආරම්භයට පෙර, -Dsetup නොමැතිව, %1 අතින් ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>පළමු ආරම්භයට පෙර SET SESSION sql_mode=&apos;&apos; සහිත සැසියක %1 අතින් ධාවනය කරන්න, නැතහොත් සේවාදායකයේ sql_mode වෙතින් NO_ZERO_DATE ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>අක්ෂර කට්ටල ස්ක්‍රිප්ටවලට සහ සුචිවලට ගැළපේ</translation>
    </message>
    <message>
        <source>The server settings are correct</source>
        <translation>sql_mode, ලොකු කුඩා අකුරු සැකසුම සහ අනුරූකරණය නිෂ්පාදනයට ගැළපේ</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>වගු %1 වෙතින්, නැතහොත් -Dsetup වෙතින් ලැබේ</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 MySQL සේවාදායකයක් නොවේ: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>තොට පරීක්ෂා කරන්න; MySQL හි පෙරනිමි තොට 3306 ය</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 ඉතා සෙමින් පිළිතුරු දෙයි: %2 තුළ අවසන් නොවීය</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>සේවාදායකයේ භාරය පරීක්ෂා කරන්න, නැතහොත් පරීක්ෂාවට වැඩි කාලයක් දෙන්න</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>තත්. %1</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>උත්සාහ කර නැත</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 සම්බන්ධතාව ප්‍රතික්ෂේප කරයි</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 %2 තුළ පිළිතුරු දුන්නේ නැත</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1 වෙත ළඟා විය නොහැක: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 සම්බන්ධතාව පිළිගෙන ඉන්පසු %2ක් කිසිවක් නොකියයි</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 %2 භාවිත කිරීමට පෙර සම්බන්ධතාව වසයි</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>තොටත්, සේවාදායකය ධාවනය වී එම ලිපිනයේ සවන් දෙන බවත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>ගිනි පවුරත්, යන්ත්‍රය ක්‍රියාත්මක බවත්, %1 ලිපිනයත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>තොට සහ සේවාදායකයේ භාරය පරීක්ෂා කරන්න, නැතහොත් පරීක්ෂාවට වැඩි කාලයක් දෙන්න</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>තොටත්, සේවාදායකය මෙම යන්ත්‍රයට ඉඩ දෙන්නේද යන්නත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>ධාරකය සහ තොට පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>එය %1 භාවිත කරයි</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>එය “%1” යැයි කීවේය</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>එය වෙනත් ප්‍රොටෝකෝලයක බයිට එවීය</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>එය නිකුත් කළේ මෙම යන්ත්‍රය විශ්වාස කරන අයෙකු නොවේ</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>එය නිකුත් කර ඇත්තේ වෙනත් ධාරක නාමයකටය</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>එය කල් ඉකුත් වී ඇත</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>එය තවම වලංගු නැත</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>එය සත්‍යාපනය කළ නොහැක</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>මෙම තොට සඳහා http://, නැතහොත් https භාවිත කරන තොට යොදන්න</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>මෙම තොට සඳහා http://, නැතහොත් svnserve හි තොට යොදන්න; එය සාමාන්‍යයෙන් 3690 ය</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>මෙම තොට සඳහා svn:// යොදන්න</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>ක්‍රමය (scheme) සහ තොට පරීක්ෂා කරන්න: සාමාන්‍යයෙන් svnserve සවන් දෙන්නේ 3690 හි ද වෙබ් සේවාදායක 80 සහ 443 හි ද වේ</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 %2 භාවිත නොකරයි: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>කෝෂ්ඨය</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>කියවීම</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>Commit කිරීම</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>සහතිකය</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>ඔරලෝසුව</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>පරිශීලකයාට commit කළ හැකිය; පරීක්ෂාව කිසිවක් commit කළේ නැත</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>උත්සාහ කර නැත: කාලය ඉතිරි නැත</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>උත්සාහ කර නැත: Subversion සේවාදායකයක් පිළිතුරු දුන්නේ නැත</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 පිළිතුරු දෙයි</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>උත්සාහ කර නැත: විශ්වාස නොකරන සේවාදායකයකට කිසිවක් නොයවයි</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>උත්සාහ කර නැත: පුරනය වී නැත</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>නොපෙනුණි: සේවාදායකය කිසිවක් නොපෙන්වයි</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>උත්සාහ කර නැත: කියවිය නොහැක</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>උත්සාහ කර නැත: කෝෂ්ඨයක් නැත</translation>
    </message>
    <message>
        <source>The user can read</source>
        <translation>පරිශීලකයාට කියවිය හැකිය</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>පුරනය නොවී කිසිවෙකුට commit කළ නොහැක</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>පුරනය නොවී කිසිවෙකුට කියවිය නොහැක</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>කෝෂ්ඨයේ පරිශීලකයෙකු සහ මුරපදය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 පුරනය වේ, නමුත් commit කිරීමට අවසර නැත</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 පුරනය වේ, නමුත් කියවීමට අවසර නැත</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>කෝෂ්ඨයේ ෆෝල්ඩරයට කියවීමේ සහ ලිවීමේ අවසරය (rw) %1 ට දෙන්න</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>%1 හි කෝෂ්ඨයක් නැත</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>URL හි පෙත පරීක්ෂා කරන්න: එය ආරම්භ වන්නේ කෝෂ්ඨයේ නමෙනි</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>වෙබ් සේවාදායකයකි, මෙම URL හි Subversion නැත: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>ධාරකය, තොට සහ පෙත පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>සේවාදායකය දෝෂයකින් පිළිතුරු දෙයි: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Subversion සේවාදායකයේ ලොගය බලන්න</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>%1 සඳහා ප්‍රවේශය ප්‍රතික්ෂේප විය: පරිශීලක හෝ මුරපදය වැරදියි</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>පරිශීලකයා සහ මුරපදය පරීක්ෂා කරන්න; දෙකේම ලොකු කුඩා අකුරු වෙනස් කොට සැලකේ</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>සේවාදායකය %1 වෙත යොමු කරයි</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>එම URL ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>සහතිකය විශ්වාසදායකය</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>සහතිකය විශ්වාසදායක නොවේ: %1. හිමිකරු %2, නිකුත් කරන්නා %3, වලංගු %4 සිට %5 දක්වා, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>%1 ලෙස පුරනය වී ඇත</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>සේවාදායකය මෙතෙක් පරිශීලකයෙකු විමසන්නේ නැත</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>%1 සංශෝධනයේ ඇති කෝෂ්ඨයකි</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>සේවාදායකය එහි අනුවාදය නොකියයි</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 හෝ ඊට පසු</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>සේවාදායකය යාවත්කාලීන කරන්න</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>සේවාදායකය එහි වේලාව නොකියයි</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>උත්සාහ කර නැත: උත්සාහ කිරීමට URL එකක් නැත</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh ක්‍රියා නොකරයි: සේවාදායකවල Subversion සේවාග්‍රාහකය භාවිත කරන්නේ http, https සහ svn ය</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>https හරහා කෝෂ්ඨය ලබා දී එම URL ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// නම් කරන්නේ එක් යන්ත්‍රයක ෆෝල්ඩරයකි: එවිට එක් එක් නෝඩයට තමන්ගේම කෝෂ්ඨයක් ඇති වේ</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>https හෝ svn හරහා කෝෂ්ඨය ලබා දී එම URL ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>කෝෂ්ඨයේ URL හි ක්‍රමයක් (scheme) නැත</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion %1:// නොහඳුනයි</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>http://, https:// හෝ svn:// ලෙස ආරම්භ වන URL එකක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>මෙය URL එකක් නොවේ</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>ඔබේ කෝෂ්ඨයේ URL ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>කෝෂ්ඨයේ URL හි ධාරකයක් නම් කර නැත</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>මෙය මුල් carbon.xml හි URL ය, එය කොහේවත් යොමු නොවේ</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>කෝෂ්ඨයේ URL හි තොට 0 ය</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>කෝෂ්ඨයේ URL හි පරිශීලකයෙකු ඇත</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>එය ඉවත් කරන්න: පරිශීලකයාට සහ මුරපදයට වෙනම තැන් ඇත</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>පොකුරු සාමාජිකත්වය (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ගොනුවක් නොව ෆෝල්ඩරයක්, pipe එකක් හෝ උපාංගයකි</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>නියමිත තැනට දැමිය නොහැක</translation>
    </message>
    <message>
        <source>(no id)</source>
        <translation>(හැඳුනුම නැත)</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>ලිපිනය නැත</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>ඔෆ්සෙට් %1</translation>
    </message>
    <message>
        <source>commits to Subversion</source>
        <translation>Subversion වෙත commit කරයි</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>සම්පූර්ණයෙන් බෙදූ</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>අවම ඉහළ සුලබතාව</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>අභිරුචි</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>නෝඩ 1</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>නෝඩ %1</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>දෝෂ 1</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>දෝෂ %1</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>අනතුරු ඇඟවීම් 1</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>අනතුරු ඇඟවීම් %1</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>ඉඟි 1</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>ඉඟි %1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>සහ තවත් %1ක්</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Receiver</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>Indexer</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>Analyzer</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>Receiver නෝඩ</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>Indexer නෝඩ</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>Analyzer නෝඩ</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>Dashboard නෝඩ</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>සියලු භූමිකා</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>භූමිකාවක් නැත</translation>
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
        <translation>Spark පිටු %1</translation>
    </message>
    <message>
        <source>Port offsets differ</source>
        <translation>ඔෆ්සෙට් අගය අනුව තොටවල් වෙනස් වේ</translation>
    </message>
    <message>
        <source>No additional ports</source>
        <translation>තමන්ගේම තොටවල් නැත</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a range: receiver1 to 80</comment>
        <translation>%1 සිට %2</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>පොකුර</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binary</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA සමමුහුර්තය</translation>
    </message>
    <message>
        <source>management</source>
        <translation>කළමනාකරණය</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark පිටු</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>දත්ත සමුදා 1</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>දත්ත සමුදා %1</translation>
    </message>
    <message>
        <source>Cluster port %1</source>
        <translation>පොකුරේ තොට %1</translation>
    </message>
    <message>
        <source>Cluster ports %1 to %2</source>
        <translation>පොකුරේ තොටවල් %1 සිට %2</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>තවම නෝඩ නැත</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>%1 පොකුර</translation>
    </message>
    <message>
        <source>connection passed</source>
        <translation>සම්බන්ධතාව තහවුරුයි</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>අනතුරු ඇඟවීම</translation>
    </message>
    <message>
        <source>error</source>
        <translation>දෝෂය</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>පරීක්ෂා කර නැත</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation>සේවා: %1.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>හරි</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>තහවුරුයි</translation>
    </message>
    <message>
        <source>all %1 services</source>
        <translation>සේවා %1ම</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>සියලු නෝඩ</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>සේවා</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>custom රටාව භාවිත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>“%1” සඳහා සහාය නැත</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup මෙම නිෂ්පාදනයට සහාය නොදක්වයි.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 සඳහා %2 රටාව නැත</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>එහි මාර්ගෝපදේශ විස්තර කරන්නේ වෙනත් රටා ය.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>%1 රටාව භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>නිෂ්පාදන ඇසුරුම නැත</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>බන්ඩල සාදන්නේ එයිනි.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>ඇසුරුමේ ෆෝල්ඩරය හෝ zip ගොනුව දෙන්න</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>පොකුරේ නෝඩ නැත</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>එහි නෝඩ එක් කරන්න</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>එකම ප්‍රකට සාමාජිකයා %1 ය</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>එය ක්‍රියාවිරහිතව ඇති විට කිසිදු නෝඩයකට එක් විය නොහැක.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>දෙවන නෝඩයක් එක් කරන්න</translation>
    </message>
    <message>
        <source>Fewer than two %1 nodes are well-known members</source>
        <translation>ප්‍රකට සාමාජිකයන් විය යුතු %1 නෝඩ දෙකකට වඩා අඩුය</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>ඉන් එකක්වත් ක්‍රියාත්මක නැති විට කිසිදු නෝඩයකට එක් විය නොහැක.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>සෑම නෝඩයකම අනෙක් සියල්ල ලැයිස්තුගත කරන්න</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>%1 හි Spark executor Secure Vault නොමැතිව එම ගොනුව කියවයි.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>එම ගොනුව කියවීමට සේවාදායකයේ ගිණුමට පමණක් ඉඩ දෙන්න</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>නෝඩ %1න් සෑම එකක්ම අනෙක් සියල්ල ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>සෑම නව නෝඩයක්ම ඒ සියල්ලේ ගොනුවක් වෙනස් කරයි. පළමුව ආරම්භ වන Receiver නෝඩ පමණක් ප්‍රකට සාමාජිකයන් විය හැකිය: නෝඩයක් ආරම්භ වන විට එක් Receiver නෝඩයක් හෝ ක්‍රියාත්මක නම් අනෙක් නෝඩ ඒවා හරහා දැනගනී.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Receiver නෝඩ පමණක් ලැයිස්තුගත කරන්න</translation>
    </message>
    <message>
        <source>No node is %1</source>
        <translation>%1 භූමිකාව ඇති නෝඩයක් නැත</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>පොකුරට සෑම භූමිකාවක්ම අවම වශයෙන් එක් වරක් අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>නෝඩයකට %1 භූමිකාව දෙන්න</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 ට භූමිකාවක් නැත</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>එය ආරම්භ වී කිසිවක් නොකරනු ඇත.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>එය කරන දේ තෝරන්න</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 ට භූමිකා කිහිපයක් ඇත</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>සම්පූර්ණයෙන් බෙදූ රටාවේ එක් නෝඩයකට එක් භූමිකාවකි.</translation>
    </message>
    <message>
        <source>Only one %1 node</source>
        <translation>%1 නෝඩ එකක් පමණි</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>එය ක්‍රියාවිරහිතව ඇති විට එහි කාර්යය කිසිවෙකු නොකරයි.</translation>
    </message>
    <message>
        <source>Add a second %1 node</source>
        <translation>දෙවන %1 නෝඩයක් එක් කරන්න</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Receiver නෝඩ එකක් පමණි</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>එය අසාර්ථක වුවහොත් සිදුවීම් නැති වේ.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>දෙවන Receiver නෝඩයක් එක් කරන්න</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>Receiver නෝඩ %1කි; HA ප්‍රකාරය හඳුනන්නේ දෙකකි</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 සහ %2 සිදුවීම් සකසනය HA ප්‍රකාරයේ ධාවනය කරයි. අනෙක් ඒවායේ එය තනි ප්‍රකාරයේ පවතින බැවින්, තත්‍ය කාලීන සැලසුම් (execution plan) එහිදී සෑම සිදුවීමක්ම නැවත ප්‍රකාශ කරයි.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Receiver නෝඩ දෙකක් තබා ගන්න, නැතහොත් තත්‍ය කාලීන සැලසුම් නොයොදවන්න</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>shard %2කට Indexer නෝඩ %1කි</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>shard එකක් නැති Indexer නෝඩයකට කිරීමට කිසිවක් නැත. පළමු ආරම්භයෙන් පසු shard ගණන වෙනස් කළ නොහැක.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Indexer නෝඩ %1ක් තබා ගන්න, නැතහොත් නිෂ්පාදන ඇසුරුමේ analytics-config.xml හි shardCount වැඩි කරන්න</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>අවම HA හි නෝඩ දෙකකි, මෙම සැලැස්මේ %1කි</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 ට භූමිකා හතරම නැත</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>අවම HA හි එක් එක් නෝඩය සියල්ලම කරයි.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>එයට භූමිකා හතරම දෙන්න</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>නෝඩ දෙකකට split brain අවදානමක් ඇත</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>ඒවා අතර ජාලය බිඳ වැටුණු විට, දෙකම සක්‍රිය වී සෑම සිදුවීමක්ම දෙවරක් ප්‍රකාශ කරයි.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>ජාල බිඳ වැටීමකින් පසු ඉන් එකක් නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 හි integrator හි තොටවල් ඇත</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>ඇසුරුමේ සේවාදායක දෙකම එක් යන්ත්‍රයක ධාවනය කළ හැකි වන ලෙස එහි ඔෆ්සෙට් අගය %1 ය.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>ඔෆ්සෙට් අගය %1 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>පොකුරට වසමක් නැත</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>නෝඩ එකිනෙක සොයා ගන්නේ එහි නමෙනි.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>wso2.das.domain භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>“%1” වසමේ හිස් තැන් ඇත</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>එය කණ්ඩායම් නාමයක් වන අතර, සෑම නෝඩයකම හිස් තැන් පවා වෙනස් නොවී එකම විය යුතුය.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>හිස් තැන් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>“%1” දත්ත සමුදායට නමක් නැත</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>සිදුවීම් ගබඩාවට දත්ත සමුදායක් නැත</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>මුල් එක එක් එක් නෝඩයේ ගොනුවකි, එය අනෙක් ඒවාට නොපෙනේ.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>“%1” දත්ත සමුදා නාමයක් විය නොහැක</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>උද්ධෘත කිරීම අවශ්‍ය නොවන්නේ අකුරු, ඉලක්කම්, යටි ඉරි, කෙටි ඉරි සහ $ ය, උපරිමය 64.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 සහ %2 එක් දත්ත සමුදායකි: %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>එය ක්‍රියා කරයි, නමුත් ඒවා තවදුරටත් එකින් එක උපස්ථ කිරීමට, ගෙන යාමට හෝ හිස් කිරීමට නොහැක.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>එහි ලිපිනය හෝ ධාරක නාමය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>ධාරකය පමණක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>“%1” ධාරකයක් නොවේ</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>ධාරක නාමයක් හෝ IP ලිපිනයක් තොට නැතිව ඇතුළත් කරන්න.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 යනු සෑම නෝඩයකදීම වෙනස් යන්ත්‍රයකි</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>නෝඩවලට පෙනෙන ආකාරයට සේවාදායකයේ ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 තොටක් නොවේ</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>තොටවල් 1 සිට 65535 දක්වා වේ.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>සෑම දත්ත මූලාශ්‍රයක්ම පුරනය වන්නේ එයිනි.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>URL විකල්පවල මුරපදයක් ඇත</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>එය සැලැස්මේ, සෑම diff එකකම සහ සේවාදායකවල ලොගවල දිස් වනු ඇත.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>එය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>URL විකල්ප “%1” ලෙස ආරම්භ වේ</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>URL හි “?” ඔබ වෙනුවෙන් එක් කෙරේ.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>URL විකල්පවල “&amp;amp;” ඇත</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>අගයන් ලියන විට escape කෙරේ; මෙය දෙවරක් escape වනු ඇත.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>සරල &amp; එකක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>“%1” URL විකල්පයක් නොවේ</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>විකල්ප key=value ආකාරයේ වේ; ඒවා යා කරන ලකුණ &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>එය නිවැරදි කරන්න, නැතහොත් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 Connector/J හි පන්තියක් නොවේ</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>එය %1 ය, Connector/J 8 සිට %2 ය.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>එය %1 ය. පැරණි නම තවමත් ක්‍රියා කරන අතර ලොගයේ අනතුරු ඇඟවීමක් ලියයි.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>කිසිදු දත්ත මූලාශ්‍රයක් විවෘත නොවනු ඇත.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>“%1” jar ගොනුවක් නොවේ</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J බොහෝ විට බාගත වන්නේ jar ගොනුව ඇතුළත් සංරක්ෂිතයක් ලෙසය.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>jar ගොනුවම දෙන්න</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 ට හැඳුනුමක් නැත</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>“%1” හැඳුනුමක් විය නොහැක</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>අකුරු, ඉලක්කම්, තිත්, යටි ඉරි සහ කෙටි ඉරි උපරිම 64ක් භාවිතා කරන්න. අකුරකින් හෝ ඉලක්කමකින් අරඹන්න.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>එය %1 ලෙස නම් කරන්න</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>නෝඩ දෙකක නම %1 ය</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>ඒවායේ බන්ඩලවලට එකම නමක් ලැබෙනු ඇත.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>දෙවැන්න %1 ලෙස නම් කරන්න</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 ට ලිපිනයක් නැත</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast මෙම නෝඩයට ළඟා වීමේ මාර්ගය ලෙස අනෙක් නෝඩවලට එය දෙයි.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>නෝඩයේ IPv4 ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 හි ඇත්තේ ලූප්බැක් ලිපිනය %2 ය</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>මෙම ලිපිනය ලැබෙන අනෙක් සෑම නෝඩයක්ම අමතන්නේ තමන්වමය.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>අනෙක් නෝඩ එයට ළඟා වන ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 එක් නෝඩයක ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>එය තිබෙන පරිදිම අනෙක් නෝඩවලට දෙන අතර කොහේවත් යොමු නොවේ.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>නෝඩයේම ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>“%1” IP ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 ට ධාරක නාමයක් නැත</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>පුද්ගලයන් සහ සේවාග්‍රාහකයන් නෝඩයට ළඟා වන නම carbon.xml හි තිබිය යුතුය.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>එහි ලිපිනය භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 ට කළමනාකරණ ධාරක නාමයක් නැත</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>එය එහි කළමනාකරණ කොන්සෝලයේ නමයි.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>එහි ධාරක නාමය භාවිත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>“%1” ධාරක නාමයක් නොවේ</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>ධාරක නාමයක අකුරු, ඉලක්කම්, කෙටි ඉරි සහ තිත් ඇත; ක්‍රමයක් (scheme), තොටක් හෝ යටි ඉරක් නැත.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>ධාරක නාමයක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 සහ %2 හි ධාරක නාමය %3 ය</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 ට ස්ථාපන ෆෝල්ඩරයක් නැත</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>එහි ඇසුරුමේ ෆෝල්ඩරය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>“%1” ස්ථාපන ෆෝල්ඩරය නිරපේක්ෂ පෙතක් නොවේ</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>ස්ක්‍රිප්ටවලට සහ සංකේත සබැඳියට සම්පූර්ණ පෙත අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%3 හි %1 සහ %2 ට ඇත්තේ එකම ස්ථාපන ෆෝල්ඩරයකි</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>එක් එක් නෝඩයට තමන්ගේම ඇසුරුමක් අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>එක් එක් නෝඩයට වෙනම ෆෝල්ඩරයක් දෙන්න</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 ට දත්ත සමුදායක් නැත</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>එහි ස්ථානීය රෙජිස්ට්‍රියට, WSO2_CARBON_DB, තමන්ගේම දත්ත සමුදායක් අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 සහ %2 දත්ත සමුදාය %3 බෙදාගනී</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 හවුල් දත්ත සමුදාය %2 තමන්ගේම එකක් ලෙස භාවිත කරයි</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>එහි ස්ථානීය රෙජිස්ට්‍රිය සියලු නෝඩ බෙදාගන්නා දේ සමඟ මිශ්‍ර වනු ඇත.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>නිෂ්පාදන ඇසුරුම</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>%1 හි ස්ථාපන ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>නිෂ්පාදන ඇසුරුම භාවිතා කළ නොහැක</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>නිෂ්පාදන ඇසුරුම %1 ය, නමුත් සැලැස්ම %2 සඳහාය</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>අනුවාදයක ගොනු අනෙක් අනුවාදවල ගොනුවලින් වෙනස් වේ.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>%1 සඳහා සැලසුම් කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමේ %1 නැත</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>නෝඩ සඳහා එය වෙනස් කළ යුතුය.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>ඇසුරුම බාගත කළ පරිදිම භාවිත කරන්න</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>එහි %1 ඇත.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>එහි %1 නැත.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>%1 හි ස්ථාපන ෆෝල්ඩරය %2 හි ඇසුරුමක් නොවේ</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>නිෂ්පාදන ඇසුරුම එහි දිගහරින්න</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>කිසිදා ධාවනය නොකළ ඇසුරුමක් භාවිත කරන්න, නැතහොත් ගොනුව මකන්න</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 සහ %2 ට ඇත්තේ එකම නෝඩ හැඳුනුමකි</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 හි ධාවනය වන සේවාදායකයක් ඇත: ක්‍රියාවලිය %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>සේවාදායකයක් එහි ගොනු කියවන්නේ ආරම්භයේදී පමණි.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>එහි ගොනු වෙනස් වීමට පෙර එය නවත්වන්න</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 ආරම්භ කර ඇත: එහි wso2carbon.pid ඇත</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>එම ධාවනයේ දත්ත එහි තිබිය හැකිය.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>කිසිදා ධාවනය නොකළ ඇසුරුමක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 හි hazelcast.xml එකක් ඇත, එය මෙම සැලැස්මේ සාමාජිකයන් අභිබවයි</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>සේවාදායකය axis2.xml හි ජාල සැකසුම් වෙනුවට එය කියවයි.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: %2 ද පූරණය වේ, එය XML නොවේ</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: %2 ද පූරණය වේ, එය %3 නැවත අර්ථ දක්වයි</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>සේවාදායකය එම ෆෝල්ඩරයේ සෑම *-datasources.xml ගොනුවක්ම කියවයි; එවැනි දෝෂයකින් පසු තවත් දත්ත මූලාශ්‍රයක් නොකියවයි.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>එය ඉවත් කරන්න, නැතහොත් -datasources.xml ලෙස අවසන් නොවන ලෙස නැවත නම් කරන්න</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>එහි das-setup ෆෝල්ඩරයක් ඇත</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>නිෂ්පාදන ඇසුරුම පෙර වින්‍යාස කර ඇත: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>සැලැස්ම ඒවා වෙනස් නොකරන්නේ නම් සෑම නෝඩයකටම මෙම සැකසුම් ලැබේ.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>එය නොමැතිව සේවාදායකය ආරම්භ වේ, එක් දෝෂයක් ලොගයේ ලියයි, කිසිවක් සමමුහුර්ත නොකරයි.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>නිදහස් තොටක් තෝරන්න</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>%2 සඳහා %1 තොට භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>නෝඩ වෙනස් යන්ත්‍රවල තබන්න</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>%2 සඳහා ඔෆ්සෙට් අගය %1 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 සහ %2 බෙදාගන්නේ %3:%4 ය</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast ඉන් එකක් ඊළඟ නිදහස් තොටට ගෙන යනු ඇත, අනෙක් නෝඩ එය එහි නොසොයයි.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>තොට ඔෆ්සෙට් %1 වලංගු නැත</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>ඔෆ්සෙට් අගයක් 0 හෝ වැඩි විය යුතුය.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>එය තොටක් %1 දක්වා ගෙන යනු ඇත; අවසාන තොට 65535 ය.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 %2 දෙවරක් විවෘත කරයි</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>එහි සේවා දෙකකට එම තොට අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 සහ %2 දෙකම %3 විවෘත කරයි</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3, and further ports: %4</source>
        <translation>%1 සහ %2 දෙකම %3 ද තවත් තොටවල් ද විවෘත කරයි: %4</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>පොකුරු තොට සඳහා යන්ත්‍රයේ වෙනත් කිසිදු සේවාවකට නැති අංකයක් අවශ්‍යයි; ඔෆ්සෙට් අගය එය වෙනස් නොකරයි.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>ඒවා %1 හි හමු වේ. දෙවනුව ආරම්භ වන එක අසාර්ථක වේ. එක් යන්ත්‍රයක ඇති නෝඩවලට වෙනස් ඔෆ්සෙට් අගයන් අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>%1 නෝඩය</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark එහි සියලු master එනතෙක් රැඳී සිටින බැවින් කිසිදා ආරම්භ නොවනු ඇත.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark සඳහා අවම වශයෙන් master එකක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>රැඳී සිටින Spark master කෙනෙක් නැත</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>දෙකකට ප්‍රමාණවත් තරම් Analyzer නෝඩ තිබේ.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>“%1” නිරපේක්ෂ පෙතක් නොවේ</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>සබැඳිය සෑම Analyzer නෝඩයකම එකම ස්ථානයේ තිබිය යුතුය.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Analyzer නෝඩවල ස්ථාපන ෆෝල්ඩර එකිනෙකට වෙනස්ය</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark සෑම තැනම එකම පෙතකින් ධාවනය වේ: එක් එක් ස්ථාපන ෆෝල්ඩරයට යොමු වන සංකේත සබැඳියකි.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 යනු ස්ථාපන ෆෝල්ඩරයකි</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>සබැඳියකට එහි ඉලක්කය ඇති තැනම තිබිය නොහැක.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 සහ %2 යන නෝඩ %3 හි එකම සබැඳිය බෙදාගනී</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>එය එක් ස්ථාපන ෆෝල්ඩරයකට පමණක් යොමු වේ; නෝඩ දෙකේම executor ධාවනය වන්නේ එයිනි.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>Analyzer නෝඩ වෙනස් යන්ත්‍රවල තබන්න</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>ZooKeeper ගණපූරණය හිස්ය</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>HBase සොයාගන්නේ එය හරහාය; එය නොමැති විට සෑම නෝඩයක්ම තමාගෙන්ම විමසයි.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>ZooKeeper ධාරක ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>ධාරක නාම පමණක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>ගණපූරණය ධාරක ලැයිස්තුගත කරයි; ඒවායේ තොට වෙනම අගයකි.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>ගණපූරණයේ ධාරකයක් දෙවරක් නම් කර ඇත</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>එය එක් වරක් පමණක් නම් කරන්න</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>ධාරක %1ක ගණපූරණයක් ඉරට්ටේය</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>එය ධාරක %1ක ගණපූරණයකට වඩා බිඳවැටීම් දරා නොගනී.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>ධාරකයක් අඩුදැයි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>2181 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>host:port ලෙස ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>%1:60000 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>“%1” host:port ආකාරයෙන් නැත</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>NameNode හි hdfs://host:port ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS සඳහා ලිපිනයක් නැත</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 එහි සුචි දත්ත තබාගන්නේ එහිය.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>hdfs://host:port ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>hdfs://%1 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>“%1” hdfs://host:port ආකාරයෙන් නැත</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS භාවිත නොවේ</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 එහි සුචි දත්ත තමාගේම තැටිවල තබාගනී.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>එය අත්හරින්න</translation>
    </message>
    <message>
        <source>%1 is not in the hosts table</source>
        <translation>%1 ධාරක වගුවේ නැත</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>සෑම නෝඩයක්ම සෑම Hadoop ධාරකයකම නම DNS හෝ තම hosts ගොනුව මගින් විසඳිය යුතුය.</translation>
    </message>
    <message>
        <source>Add it to the hosts table, or to DNS</source>
        <translation>එය එහි එක් කරන්න, නැතහොත් DNS එය දන්නා බව තහවුරු කරගන්න</translation>
    </message>
    <message>
        <source>A host name in the hosts table is missing</source>
        <translation>ධාරක වගුවේ පේළියක නමක් නැත</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>එය hosts ගොනුව බිඳ දමනු ඇත.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>පේළිය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The hosts table contains %1 twice</source>
        <translation>ධාරක වගුවේ %1 දෙවරක් ඇත</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>බලපාන්නේ පළමු පේළියයි.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>දෙවන පේළිය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>“%1” IPv4 ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>එය %1 සඳහා යෙදේ.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>ධාරකයේ ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>නම සොයන සෑම නෝඩයක්ම තමාගෙන්ම විමසනු ඇත.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>නෝඩවලට පෙනෙන ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>නෝඩ සමමුහුර්ත කරන කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>එක් නෝඩයක යොදවන දේ අනෙක් නෝඩවලට නොලැබේ.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>සෑම යෙදුමක්ම සෑම නෝඩයකම යොදවන්න, නැතහොත් Subversion භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>කෝෂ්ඨයට URL එකක් නැත</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Subversion කෝෂ්ඨයක URL එක ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>එය http://, https:// හෝ svn:// වලින් ආරම්භ වේ.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>එයට පෙර http:// යොදන්න</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh මෙහි ක්‍රියා නොකරයි</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>සේවාදායකවල Subversion සේවාග්‍රාහකය භාවිත කරන්නේ http, https සහ svn ය.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>කෝෂ්ඨයේ URL එක ස්ථාන දරන්නකි</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>එය මාර්ගෝපදේශයකින් හෝ නිෂ්පාදන ඇසුරුමෙන් පැමිණි එකකි; කිසිවකට යොමු නොවේ.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>පරිශීලක නාමයට සහ මුරපදයට වෙනම තැන් ඇත; මෙහි තැබුවහොත් ඒවා ලොගවල සහ diff වල පෙනෙනු ඇත.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>කෝෂ්ඨයට පරිශීලකයෙක් නැත</translation>
    </message>
    <message>
        <source>The node that commits needs a user with write access.</source>
        <translation>commit කරන නෝඩය කෝෂ්ඨයට ලියයි; එය ඕනෑම අයකුට කිරීමට ඉඩ දෙන කෝෂ්ඨ ඇත්තේ සුළු ප්‍රමාණයකි.</translation>
    </message>
    <message>
        <source>Choose the node that commits</source>
        <translation>commit කරන නෝඩය තෝරන්න</translation>
    </message>
    <message>
        <source>Commit on %1</source>
        <translation>%1 වෙත commit කිරීමට ඉඩ දෙන්න</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>කිසිදු නෝඩයක් commit නොකරයි</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>commit කරන්නේ හරියටම එක් නෝඩයකි. සාමාන්‍යයෙන් Receiver නෝඩයක් තෝරා ගැනේ.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>%1 නමින් නෝඩයක් නැත</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>එබැවින් කිසිදු නෝඩයක් commit නොකරනු ඇත.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 commit කරයි, එහෙත් එය Receiver නෝඩයක් නොවේ</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Receiver නෝඩ මුලින්ම ආරම්භ වේ; එබැවින් commit කරන නෝඩය ඉන් එකක් වීම වඩාත් සුදුසුය.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Subversion සේවාග්‍රාහකයක් නම් කර නැත</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>“%1” හි ${ අඩංගුය</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>සේවාදායකය ${name} වෙනුවට පද්ධති ගුණාංගයක් යොදයි.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>අගයම ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>“%1” හි @das-setup: අඩංගුය</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>Ansible මගින් බෙදාහැරීමේදී එය ඇති තැනට මුරපද ලියැවේ.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>වෙනත් අගයක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>අගයක පේළි බිඳුමක්, පාලන අනුලකුණක් හෝ දිශා සලකුණක් අඩංගුය</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>එය ගොනුවක එක් පේළියක ලිවිය නොහැක, නැතහොත් වෙනත් දෙයක් ලෙස පෙනෙනු ඇත.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>“%1” වටා හිස් තැන් ඇත</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>සේවාදායක ඒවා අගයේ කොටසක් ලෙස සලකයි.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>ඒවා ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>මෙම පේළියේ සිට ලොගය කියවන්න</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>ලොගයක් නැත</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>නවතා ඇත</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>තත්. %1කින් ආරම්භ විය</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>ආරම්භ කර නැත</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>සම්බන්ධීකාරක</translation>
    </message>
    <message>
        <source>stores running</source>
        <translation>ගබඩා සූදානම්</translation>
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
        <translation>artifact commit කරයි</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>දත්ත සමුදායේ අක්ෂර කට්ටලය සුචියකට තිබිය හැකි ප්‍රමාණයට වඩා බයිට ගනී</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>එය මකා CHARACTER SET latin1 සමඟ යළි සාදන්න; ඉන්පසු ඇසුරුමේ ස්ක්‍රිප්ටය නැවත ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>MySQL 5.6 සඳහා වන ස්ක්‍රිප්ටය වඩා නව සේවාදායකයක ධාවනය විය</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>දත්ත සමුදාය මකා යළි සාදන්න; ඉන්පසු මෙහෙයුම් අත්පොතේ පරිදි -Dsetup රහිතව ස්ක්‍රිප්ටය ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>max_connections වැඩි කරන්න: සෑම නෝඩයක්ම එක් එක් දත්ත සමුදායට සම්බන්ධතා 50ක් පමණ විවෘත කරයි</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>JDBC URL එකේ විකල්පයක් දත්ත සමුදායේ නම ලෙස ගැනිණි: “?” ලකුණ නැත</translation>
    </message>
    <message>
        <source>Deploy the plan again: das-setup apply</source>
        <translation>das-setup apply මගින් URL එක නැවත ලියන්න</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>දත්ත සමුදායක් නොපවතී</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>එය සාදන්න: das-setup databases මගින් SQL ප්‍රතිදානය කරයි</translation>
    </message>
    <message>
        <source>Test the connection with das-setup probe. Compare the datasource with cipher-text.properties</source>
        <translation>das-setup probe මගින් ගිණුම පරීක්ෂා කරන්න; දත්ත මූලාශ්‍රය cipher-text.properties සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>Check address, port and firewall. Run das-setup probe on this node</source>
        <translation>මෙම නෝඩයේ das-setup probe ධාවනය කර එහි ලිපිනය, තොට සහ ගිනි පවුර පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>දත්ත සමුදා ස්ක්‍රිප්ටයක ප්‍රකාශයක් අසාර්ථක විය</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>ඊට පහළින් ඇති හේතුව කියවන්න; අතරමග නැවතුණු ස්ක්‍රිප්ටයකට හිස් දත්ත සමුදායක් අවශ්‍යය</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>දත්ත සමුදායක වගු සෑදිය නොහැකි විය</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>මෙහෙයුම් අත්පොතේ පරිදි, හිස් දත්ත සමුදායක ඇසුරුමේ ස්ක්‍රිප්ටය අතින් ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>දත්ත මූලාශ්‍රයක සපයන්නා සක්‍රිය කර නැත</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>analytics-datasources.xml හි සපයන්නාගේ පේළිය විවරණයෙන් පිටතට ගන්න</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>දත්ත මූලාශ්‍ර ගොනුවක් නිසි ආකෘතියෙන් නැත, බොහෝ විට URL එකක තනි &amp; ලකුණක් නිසාය; එහි කිසිදු දත්ත මූලාශ්‍රයක් නොලැබේ</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>පේළියේ නම් කර ඇති ගොනුවේ &amp;amp; ලෙස ලියන්න</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>දත්ත මූලාශ්‍ර දෙකකට එකම නම ඇත</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>දෙවැන්න ඉවත් කරන්න; එය බොහෝ විට මුල් ගොනුව අසල ඇති *-datasources.xml පිටපතකි</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>දත්ත මූලාශ්‍රයක සපයන්නා පූරණය කළ නොහැකි විය</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>ගොනුවේ ඇති සපයන්නාගේ පන්තිය මුල් ගොනුව සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>ගොනුවක දත්ත මූලාශ්‍ර පිහිටුවිය නොහැකි විය</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>පේළිය අවසානයේ ඇති හේතුව කියවන්න</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>නෝඩය ආරම්භ වන විට HDFS සුරක්ෂිත ප්‍රකාරයේ තිබිණි</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>NameNode එයින් ඉවත් වන තෙක් රැඳී සිට, නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>දත්ත සමුදාය තමා හඳුන්වන්නේ ගබඩාව නොදන්නා නමකිනි</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>MySQL Connector/J භාවිත කරන්න: MariaDB හි ධාවකය වෙනත් නිෂ්පාදන නාමයක් දෙයි</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>ගබඩාවක දත්ත සමුදායට සම්බන්ධ විය නොහැකි විය</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Run das-setup probe on this node</source>
        <translation>පේළියේ ඇති SQL පණිවිඩය කියවන්න; මෙම නෝඩයේ das-setup probe උත්සාහ කරන්න</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>HBase දත්ත මූලාශ්‍රය ගබඩාව අපේක්ෂා කරන පරිදි අර්ථ දක්වා නැත</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>එය සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase වෙත ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Run das-setup probe on this node</source>
        <translation>සෑම HBase සහ ZooKeeper ධාරකයකම නම මෙම නෝඩයේ විසඳේදැයි පරීක්ෂා කර, එහි das-setup probe ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>HDFS දත්ත මූලාශ්‍රය ගොනු පද්ධතිය අපේක්ෂා කරන පරිදි අර්ථ දක්වා නැත</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS වෙත ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Run das-setup probe on this node</source>
        <translation>මෙම නෝඩයේ das-setup probe මගින් NameNode හි නම සහ තොට පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>රෙකෝඩ ගබඩාවක් සෑදිය නොහැකි විය</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>analytics-config.xml සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml හි නම් කර ඇති ප්‍රාථමික ගබඩාව නොපවතී</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>රෙකෝඩ ගබඩාවක නම් කර ඇති දත්ත මූලාශ්‍රය නොපවතී</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>analytics-config.xml සහ analytics-datasources.xml හි නම් සසඳන්න</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>ගබඩා සූදානම් නැත; එසේ වුවත් සේවාදායකය ඒවා රහිතව ආරම්භ වේ</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>පේළිය අවසානයේ ඇති හේතුව කියවා, නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml හි නම් කර ඇති දත්ත මූලාශ්‍රය නොපවතී</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>registry.xml master-datasources.xml සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>registry.xml ඉල්ලන JNDI නාමය කිසිදු දත්ත මූලාශ්‍රයකට නැත</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml එක් instance එකක් දෙවරක් සවි කරයි</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>දෙවැන්න ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>පෙර ආරම්භයක සවි කිරීමක් හෝ සම්පතක් නෝඩයේම දත්ත සමුදායේ බාධාවක්ව ඇත</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>නෝඩයේම දත්ත සමුදායේ එම පෙතෙහි ඇති දේ ඉවත් කරන්න, නැතහොත් හිස් එකකින් අරඹන්න</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>සවි කිරීමක instance එකක් නම් කර නැති බැවින් එය නොසලකා හැරේ</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>registry.xml සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>පරිශීලක ගබඩාව සූදානම් නැත; එය නොමැතිව බොහෝ දේ ආරම්භ නොවේ</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>පරිශීලක දත්ත සමුදාය, එහි ගිණුම, වගු සහ ධාවකය පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>අනෙක් නෝඩවලට මෙම නෝඩය 127.0.0.1 හි සොයන ලෙස දැනුම් දී ඇත</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: das-setup apply</source>
        <translation>localMemberHost සඳහා නෝඩයේ ලිපිනය යොදන්න: das-setup apply එය කරයි</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml හි නම් කර ඇති සාමාජිකත්ව ක්‍රමය නොපවතී</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>membershipScheme සඳහා wka යොදන්න</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>පොකුරුකරණය පිහිටුවිය නොහැකි විය</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>ඊට පහළින් ඇති හේතුව කියවන්න</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>ඉතිරි වූයේ ප්‍රමාණවත් නොවන නෝඩ ගණනක් බැවින් නෝඩය ස්වයංක්‍රීයව වැසී ගියේය</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>අඩු නෝඩ ආරම්භ කරන්න, නැතහොත් ස්ථිතික ගණපූරණය අඩු කරන්න</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>ආරම්භය සම්පූර්ණ කළ නොහැකි විය</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>සේවාදායකය ආරම්භ නොවීය</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 මෙය -Dsetup සමඟ ආරම්භ වන විට ලොග කරයි; එයින් හානියක් නැත</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>කිරීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>එය භාවිත කරන වැඩසටහන නවත්වන්න, නැතහොත් නෝඩයට වෙනත් තොට ඔෆ්සෙට් අගයක් දෙන්න</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>JMX තොට දැනටමත් භාවිතයේ ඇත</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Thrift සිදුවීම් සඳහා වන තොට දැනටමත් භාවිතයේ ඇත</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>Binary සිදුවීම් සඳහා වන තොට දැනටමත් භාවිතයේ ඇත</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>සිදුවීම් සමමුහුර්ත තොට දැනටමත් භාවිතයේ ඇත, නැතහොත් එහි ලිපිනය මෙම නෝඩයේ එකක් නොවේ</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml හි eventSync නෝඩයේ ලිපිනය සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>HA කළමනාකරණ තොට දැනටමත් භාවිතයේ ඇත, නැතහොත් එහි ලිපිනය මෙම නෝඩයේ එකක් නොවේ</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml හි management නෝඩයේ ලිපිනය සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>තොටක් දැනටමත් භාවිතයේ ඇත</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml කිසිදු ප්‍රකාරයක් සක්‍රිය නොකරයි</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml අනෙක් නෝඩයට දෙන්නේ කිසිවකට යොමු නොවන ලිපිනයකි</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>eventSync, management සහ presentation හි ධාරක නාම සඳහා නෝඩයේ ලිපිනය යොදන්න</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>නිෂ්ක්‍රිය නෝඩයට සක්‍රිය නෝඩයේ තත්ත්වය නොලැබිණි</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>දෙක අතර HA කළමනාකරණ තොට විවෘත කර, නිෂ්ක්‍රිය නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>අනෙක් නෝඩයේ සිදුවීම් සමමුහුර්ත තොට ප්‍රතිචාර නොදැක්වීය; එම නෝඩය ක්‍රියා නොකරන විට මෙය අපේක්ෂිතය</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>එය ක්‍රියාත්මක නම්, දෙක අතර තොට විවෘත කරන්න</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>මෙම අනුවාදය carbon.spark.master හි අගය හඳුනන්නේ නැත</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>DAS 3.0.x හි එයට local ද, පසු අනුවාදවල carbon ද යොදන්න</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark භාවිත කළ යුත්තේ පොකුරුකරණයයි, එහෙත් එය අක්‍රියයි</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>axis2.xml හි පොකුරුකරණය සක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Spark වෙත දී ඇති සංකේත සබැඳිය නොපවතී</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>සෑම නෝඩයකම එකම පෙතෙහි ස්ථාපන ෆෝල්ඩරයට සබැඳිය සාදන්න</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>කිසිදු Analyzer නෝඩයක Spark master එකක් ධාවනය නොවේ</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>Analyzer නෝඩ නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark ආරම්භ නොවීය</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Analyzer නොවන නෝඩයක ස්ක්‍රිප්ටයක් ධාවනය වීමට නියමිතව තිබිණි</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>එය Analyzer නෝඩයක ධාවනය කරන්න; මෙම නෝඩයේ ආරම්භක විධානය මෙහෙයුම් අත්පොත සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>මෙම අනුවාදය තමාගේම Spark පොකුරක් සාදන්නේ “local” සමඟ පමණි</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>carbon.spark.master සඳහා local යොදන්න</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>“local” මෙම අනුවාදයේ තවමත් ක්‍රියා කරයි, එහෙත් අදහස් කරන්නේ “carbon” ය</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>carbon.spark.master සඳහා carbon යොදන්න</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Spark පොකුර සූදානම් වීමට පෙර ස්ක්‍රිප්ටයක් ධාවනය වීමට උත්සාහ කළේය</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>එය එසේම පවතී නම්: carbon.spark.master.count හි සඳහන් ගණනට Analyzer නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Spark worker එකක් අහිමි විය</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>එම Analyzer නෝඩය ධාවනය වේද යන්න සහ එහි මතකය පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Indexer නෝඩයකට ළඟා විය නොහැකි විය</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>සියලු Indexer නෝඩ ධාවනය වේද සහ පොකුරේ ඇත්දැයි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>තවත් නෝඩයක් ද commit කරයි</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>AutoCommit සඳහා true යොදන්න, ඒ එක් නෝඩයක පමණි</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>SVNKit සහ Trilead jar ගොනු නියමිත තැන තබා නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>යෙදවුම් සමමුහුර්තකයට භාවිත කළ හැකි URL එකක් නැත</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>carbon.xml හි DeploymentSynchronizer සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Subversion කෝෂ්ඨයේ ෆෝල්ඩරය සෑදිය නොහැකි විය</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit with das-setup probe</source>
        <translation>das-setup probe මගින් ගිණුමට commit කිරීමේ අවසරය ඇත්දැයි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Subversion වෙතින් artifact ලබාගත නොහැකි විය</translation>
    </message>
    <message>
        <source>Test the user with das-setup probe. After a conflict, empty deployment/server and restart the server</source>
        <translation>das-setup probe මගින් ගිණුම පරීක්ෂා කරන්න; ගැටුමක් ඇත්නම්, deployment/server හිස් කර නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Subversion වෙත artifact commit කළ නොහැකි විය</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>යෙදවුම් සමමුහුර්තකය ආරම්භ නොවීය</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>යෙදවුම් සමමුහුර්තකයේ ධාවනයක් අසාර්ථක විය</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Subversion නොහඳුනන ගොනු බාධාවක්ව ඇත</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>එය දිගටම පවතී නම්: deployment/server ඉවතට ගෙන ගොස් නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>ලොගය කියවිය නොහැක: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>ලොගය ගොනුවක් නොවේ: pipe එකක් හෝ උපාංගයකි</translation>
    </message>
    <message>
        <source>the log cannot be read</source>
        <translation>ලොගය කියවිය නොහැක</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>ලොගයක් නැත: %1</translation>
    </message>
    <message>
        <source>Start the node, or choose its log with --logs %1=FILE</source>
        <translation>නෝඩය ආරම්භ කරන්න, නැතහොත් --logs %1=FILE මගින් එහි ලොගය දක්වන්න</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>ලොගයේ සේවාදායකයක පේළි කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>නෝඩය ආරම්භ කරන්න, නැතහොත් --logs %1=FILE මගින් එහි wso2carbon.log දක්වන්න</translation>
    </message>
    <message>
        <source>The log does not contain the start of the server</source>
        <translation>ලොගය පටන් ගන්නේ සේවාදායකය ආරම්භ වීමෙන් පසුවය; එබැවින් එහි සියලු පේළි එක් ධාවනයක් ලෙස සැලකේ</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>පැරණි wso2carbon.log.YYYY-MM-DD ගොනුව ඒ අසලම තබන්න</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>ආරම්භය %2 කාර්ය වර්ගයේ සේවාදායක %1ක් එන තෙක් රැඳී සිටී</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>ආරම්භය %1 එන තෙක් රැඳී සිටී</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>මෙම පේළියට ඉහළින් ඇති පළමු දෝෂය සොයන්න</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>ආරම්භය අවසන් නැත</translation>
    </message>
    <message>
        <source>Wait for &quot;WSO2 Carbon started in&quot;, then verify again</source>
        <translation>“WSO2 Carbon started in” දිස්වන තෙක් රැඳී සිට, නැවත සත්‍යාපනය කරන්න</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>සේවාදායකය නවතා ඇත</translation>
    </message>
    <message>
        <source>Start it again</source>
        <translation>එය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>පොකුරුකරණය අක්‍රියයි</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast වින්‍යාස වන්නේ %1 වෙතිනි; එබැවින් axis2.xml බල නොපායි</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>hazelcast.xml හෝ -Dhazelcast.config ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>සාමාජිකත්ව ක්‍රමය %1 මිස wka නොවේ: සාමාජික ලැයිස්තුව භාවිත නොවේ</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>පොකුරේ වසම %1 මිස %2 නොවේ: එය වෙනම පොකුරකි</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast සවන් දෙන්නේ %1 තොටේය; අනෙක් නෝඩ එය සොයන %2 තොටේ නොවේ</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>%1 තොට භාවිතයේ තිබිණි, නැතහොත් axis2.xml වෙනස්ය: තොට නිදහස් කර, das-setup diff මගින් සසඳා, නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast අනෙක් නෝඩවලට මෙම නෝඩය සොයන ලෙස දන්වන්නේ %1 හි මිස %2 හි නොවේ</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>දෙකම ධාවනය වේ නම්, ඒවා අතර ජාලය බිඳ වැටී ඇත: පොකුරේ තොට දෙපසටම විවෘත කර, ඉන් එකක් නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>%1 left the cluster at %2</source>
        <translation>%1 %2 ට ඉවත් වී ආපසු නොපැමිණියේය</translation>
    </message>
    <message>
        <source>%1 lost the connection at %2</source>
        <translation>%1 වෙතින් එය %2 ට අහිමි විය</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>එය %1 සමඟ එකම පොකුරේ ඇති බව කිසිදු ලොගයක නොපෙන්වයි</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>වසම, ලිපින සහ සාමාජිකයන් සසඳා (das-setup diff), පොකුරේ තොට දෙපසටම විවෘත කරන්න</translation>
    </message>
    <message>
        <source>Not verified with %1: a log is missing, or a server is still starting</source>
        <translation>%1 සමඟ එකම පොකුරේ ඇති බව තහවුරු නැත: ලොගයක් අඩුය, නැතහොත් ආරම්භයක් අවසන් නැත</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 පොකුරේ ඇත, එහෙත් සැලැස්මේ නෝඩයක් නොවේ</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>එය සැලැස්මට එක් කරන්න, නැතහොත් වෙනත් වසමක් දෙන්න; සැලැස්මේ නෝඩයකට සැලසුම් කළ එකට වඩා වෙනස් ලිපිනයක් තිබිය හැක</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>එය සම්බන්ධීකාරකයයි; %1 ද එසේය: පොකුරු එකකට වඩා ඇත</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>වසම සහ සාමාජිකයන් සසඳා, පොකුරේ තොට දෙපසටම විවෘත කර, කුඩා පොකුර නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>%2 ට වෙනස්ව, එය දත්ත සේවා කණ්ඩායමේ නායකයා ලෙස නම් කරන්නේ %1 ය: පොකුරු එකකට වඩා ඇත</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>නෝඩයේ ගොනු සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>the installation folder is missing in the plan</source>
        <translation>සැලැස්ම නෝඩයට ස්ථාපන ෆෝල්ඩරයක් නොදෙයි</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 නොපවතී</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark මෙම නෝඩයේ තනිව ධාවනය වේ</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark ආරම්භ නොවූ Analyzer නෝඩයකි</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>එහි ආරම්භක විධානය මෙහෙයුම් අත්පොත සමඟ සසඳා, ඉහළින් ඇති දෝෂ සොයන්න</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark භාවිත කළ නොහැක: කිසිදු Analyzer නෝඩයක් සේවාග්‍රාහකයක් ආරම්භ කළේ නැත; master %2න් %1ක් ක්‍රියාත්මකයි</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>එකම පොකුරේ, carbon.spark.master.count හි සඳහන් ගණනට Analyzer නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Analyzer නොවන නෝඩයක Spark master එකක් ධාවනය වේ</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>එය මෙහෙයුම් අත්පොතේ ආරම්භක විධානයෙන් ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>එය සුචිගත කරයි, එහෙත් Indexer නෝඩයක් නොවේ</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>සුචිගත නොකරන Indexer නෝඩයකි</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>සිදුවීම් සැකසෙන්නේ single ප්‍රකාරයේය: සෑම Receiver නෝඩයක්ම සෑම ප්‍රතිඵලයක්ම ප්‍රකාශ කරයි</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>එය HA ප්‍රකාරයේ සිදුවීම් සැකසීමේ සක්‍රිය හෝ නිෂ්ක්‍රිය සාමාජිකයකු නොවීය</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>event-processor.xml සැලැස්ම සමඟ සසඳා (das-setup diff), ඉහළින් ඇති දෝෂ සොයන්න</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>එය සක්‍රිය සාමාජිකයාය; %1 ද එසේය: ප්‍රතිඵල දෙවරක් ප්‍රකාශ වේ</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>දෙක එකම පොකුරකට ගෙන, ඉන් එකක් නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Lost the event sync connection to %1</source>
        <translation>%1 සමඟ සිදුවීම් සමමුහුර්තය අහිමි විය</translation>
    </message>
    <message>
        <source>Start that node, and open its event sync port</source>
        <translation>එම නෝඩය ධාවනය වේදැයි පරීක්ෂා කර, එහි සිදුවීම් සමමුහුර්ත තොට විවෘත කරන්න</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>ගබඩා සූදානම් බව පෙන්වන පේළියක් නැත</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>ඉහළින් ඇති දෝෂ සොයන්න; අසාර්ථක ගබඩාවක් ආරම්භය නතර නොකරයි</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>හවුල් රෙජිස්ට්‍රියක් සවි කර නැත</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>එය artifact commit කරයි; එය කළ යුත්තේ %1 පමණි</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>AutoCommit සහිත නෝඩයක්</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: das-setup apply</source>
        <translation>මෙම නෝඩයේ AutoCommit සඳහා false යොදන්න: das-setup apply</translation>
    </message>
    <message>
        <source>No artifacts committed to Subversion yet</source>
        <translation>තවම Subversion වෙත කිසිවක් commit කර නැත</translation>
    </message>
    <message>
        <source>Normal until you deploy an artifact on this node</source>
        <translation>මෙහි පළමු artifact යොදවන තෙක් මෙය අපේක්ෂිතය</translation>
    </message>
    <message>
        <source>, missing: %1</source>
        <translation>, අඩු: %1</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n වරක්)</numerusform>
            <numerusform> (%n වරක්)</numerusform>
        </translation>
    </message>
    <message>
        <source>The printer %1 does not respond. Check that it is on, or export a PDF file.</source>
        <translation>%1 මුද්‍රණ යන්ත්‍රය පිටුව භාර නොගනී. එය ක්‍රියාත්මකදැයි බලන්න, නැතහොත් PDF ගොනුවක් නිර්යාත කරන්න.</translation>
    </message>
    <message>
        <source>Printing on %1 was interrupted.</source>
        <translation>%1 හි මුද්‍රණය අතරමග නැවතිණි.</translation>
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
        <translation>HBase හි ZooKeeper</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>බන්ඩල බෙදාහරින inventory එකක්, විචල්‍ය සහ playbook ලියයි; මුරපද නොවිමසයි</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>පිරවිය යුතු දේ සහ ධාවනය කළ යුතු දේ එම ෆෝල්ඩරයේ README.md හි ඇත.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>ලිවිය යුතු ෆෝල්ඩරය; එය නැත්නම් සාදනු ලැබේ</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>සැලැස්මේ ස්ථාපන ෆෝල්ඩරවල ලියයි: සියල්ලේම, නැතහොත් කිසිවක නොවේ</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>තිබූ දේ එක් එක් ස්ථාපන ෆෝල්ඩරයේ das-setup-backup හි තබාගනී. `das-setup check` දෝෂයක් සොයාගන්නා සැලැස්මක් ප්‍රතික්ෂේප කෙරේ.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>මෙම නෝඩය පමණි</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>ස්ථාපන ෆෝල්ඩරයක සේවාදායකයක් ධාවනය වුවද ලියයි</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>එක් එක් නෝඩයට zip ගොනුවක් සහ මුළු පොකුරටම ෆෝල්ඩරයක් ලියයි</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>zip ගොනුවල මුරපද ඇති බැවින් ඒවා කියවිය හැක්කේ ඔබට පමණි. නෝඩයේ පරිපාලක කළ යුතු දේ එක් එක් zip ගොනුවේ das-setup/README.md හි ද, පොකුර ආරම්භ කරන ආකාරය cluster/RUNBOOK.md හි ද ඇත.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>එක් එක් zip ගොනුවට සම්පූර්ණ ඇසුරුම දමයි; සැලැස්මේ source යනු zip ගොනුවක් විය යුතුය</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack and the installation folders</source>
        <translation>මුළු පොකුරම සහ ළඟා විය හැකි ඇසුරුම් රීතිවලට අනුව පරීක්ෂා කරයි</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>එක් සොයාගැනීමකට එක් පේළියකි: බරපතළකම, රීතිය, සැලැස්මේ තැන, වැරැද්ද, කළ යුතු දේ. පිටවීමේ කේතය 1: දෝෂයක් ඇත.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>මෙහි නොදනී: %1</translation>
    </message>
    <message>
        <source>a verb is missing</source>
        <translation>විධානයක් නැත</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 ගන්නේ එක් අගයකි</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>`%1` බලන්න.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>සැලැස්ම් ගොනුව</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>මුරපද ඇති JSON ගොනුව; එය කියවිය හැක්කේ හිමිකරුට පමණක් විය යුතුය</translation>
    </message>
    <message>
        <source>Prints a JSON array</source>
        <translation>JSON අරාවක් ප්‍රතිදානය කරයි</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>දත්ත සමුදා සාදන SQL ප්‍රතිදානය කරයි, නැතහොත් නොමැති ඒවා සාදයි</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>පොකුර SVG ගොනුවක් ලෙස අඳියි</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>ලිවිය යුතු SVG ගොනුව</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>වෙනස් වන දේ unified diff එකක් ලෙස පෙන්වයි</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>apply ලියූ දේ ගැන: ලියූ දේ මුල් ඒවා සමඟ ද, දැන් ඇති දේ ලියූ ඒවා සමඟ ද සසඳයි; එතැන් සිට ගොනුවක් සංස්කරණය කර ඇත්නම් පිටවීමේ කේතය 1 වේ</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (පෙරනිමිය: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>මෙම උදව්ව පෙන්වයි</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>භාවිතය: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>නිදසුනක් ලෙස:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>සාමාන්‍ය අනුපිළිවෙළ:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>ආරම්භයට සැලැස්මක්; එය සංස්කරණය කරන්න</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>එහි වැරදි මොනවාද</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>සේවා පිළිතුරු දෙයිද</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>වෙනස් වන සෑම පේළියක්ම</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>එක් එක් නෝඩයට zip ගොනුවක්</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>ඒවා එකම පොකුරක් සාදයිද</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>%1 ගිණුමේ මුරපදය</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>පරිසර විචල්‍ය:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>මුරපද ගන්නේ --secrets හි ගොනුවෙන්, පරිසර විචල්‍යවලින්, හෝ වැඩතලයේ යතුරු වළල්ලෙනි; ටර්මිනලයකදී ඒවා ඔබෙන් විමසයි.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>පිටවීමේ කේත:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>අවසන්; කිසිවක් හමු නොවීය</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>පිළිතුර නැත යන්නයි: දෝෂයක් හමු විය, පරීක්ෂාවක් අසාර්ථක විය, හෝ වෙනසක් ඇත</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>විධානය හෝ සැලැස්ම වැරදිය; කිසිවකට අත තැබුවේ නැත</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>කියවීම හෝ ලිවීම අසාර්ථක විය; තිබූ දේ තවමත් එහි ඇත</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>එක් සැලැස්ම් ගොනුවකින් WSO2 DAS හෝ EI Analytics පොකුරක් පිහිටුවයි: එය පරීක්ෂා කරයි, වෙනස් වන සෑම පේළියක්ම පෙන්වයි, එක් එක් නෝඩයට බන්ඩලයක් ලියයි.</translation>
    </message>
    <message>
        <source>Verbs:</source>
        <translation>විධාන:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>විකල්ප:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>අනුවාදය පෙන්වයි</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>වැඩි විස්තර: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>පරාමිති:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>වින්‍යාස කළ ස්ථාපන ෆෝල්ඩර සැලැස්මකට ආපසු කියවා, ඒවා එකඟ නොවන තැන් පවසයි</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>බොහෝ ස්ථාපන ෆෝල්ඩරවල ඇති දේ සැලැස්මට යයි. මුරපද නොකියවයි. පිටවීමේ කේතය 1: දෝෂයක් ඇත.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>සැලැස්ම මෙම ගොනුවේ ලියයි</translation>
    </message>
    <message>
        <source>Prints one line for each test: status, service, target, result, fix. Exit code 1: a test failed.</source>
        <translation>එක් පරීක්ෂාවකට එක් පේළියකි: තත්ත්වය, පරීක්ෂාව, ඉලක්කය, හමු වූ දේ, කළ යුතු දේ. පිටවීමේ කේතය 1: පරීක්ෂාවක් අසාර්ථක විය.</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>එක් එක් ඉලක්කයට ගත හැකි තත්පර ගණන</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>සහාය ඇති නිෂ්පාදන ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>එකකට එක් පේළියකි: සැලැස්මක product ලෙස දක්වන හැඳුනුම සහ මාතෘකාව.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>සෑම පැතිකඩක්ම තහවුරු කරයි: කරුණු දන්නා බව, පෙත වලංගු බව, හැඳුනුම් අනන්‍ය බව</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>ගොනු අවසන් යෙදවීමට පෙර තිබූ තත්ත්වයට ප්‍රතිසාධනය කරයි</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>පිටවීමේ කේතය 1: එතැන් සිට ගොනුවක් සංස්කරණය කර ඇත; වෙනස පෙන්වන අතර කිසිවක් වෙනස් කළේ නැත.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>ස්ථාපන ෆෝල්ඩර</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>ස්ථාපන ෆෝල්ඩරවල උපස්ථ ලැයිස්තුගත කිරීම පමණි</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>එතැන් සිට සංස්කරණය කළ ගොනු ද ප්‍රතිස්ථාපනය කරයි; ඒවා උපස්ථයේ තබාගනී</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>ආරම්භයට සම්පූර්ණ සැලැස්මක් ප්‍රතිදානය කරයි</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>ඉන්පසු ඔබේම ධාරක, ලිපින සහ නම් එයට යොදන්න.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha හෝ custom; පෙරනිමිය නිෂ්පාදනයේ පළමුවැන්නයි</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>`das-setup products` ලැයිස්තුගත කරන හැඳුනුමක්</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>සැලැස්ම සහ එය ක්‍රියා කරන කුඩා නියැදි ඇසුරුමක් මෙම ෆෝල්ඩරයේ ලියයි</translation>
    </message>
    <message>
        <source>Verifies from the logs that all nodes have joined the cluster</source>
        <translation>එක් එක් නෝඩයේ wso2carbon.log කියවයි: එක් වූ සාමාජිකයන් සහ එහි ඇති දෝෂ</translation>
    </message>
    <message>
        <source>Exit code 1: a node is missing, or a log contains errors. Exit code 3: a log cannot be read, or all logs are missing.</source>
        <translation>පිටවීමේ කේතය 1: සාමාජිකයකු අඩුය, නැතහොත් ලොගයක දෝෂයක් ඇත. පිටවීමේ කේතය 3: ලොගයක් කියවිය නොහැක, නැතහොත් ලොග කිසිවක් නැත.</translation>
    </message>
    <message>
        <source>Reads this log instead of the one in the installation folder</source>
        <translation>නෝඩයේ ස්ථාපන ෆෝල්ඩරයේ නොමැති ලොගයක්; ඒ අසල ඇති එහි පැරණි ගොනු ද කියවයි</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>%1 ෆෝල්ඩරය සෑදිය නොහැක.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1 ලිවිය නොහැක.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>විවෘත කළ යුතු පිටුව: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>%1 නමින් පිටුවක් නැත. පිටු: %2.</translation>
    </message>
    <message>
        <source>belongs to another version of DAS Setup; install das-setup again</source>
        <translation>DAS Setup හි වෙනත් අනුවාදයකට අයත් ය; das-setup නැවත ස්ථාපනය කරන්න</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>ප්‍රතිදානය අවසානය දක්වා ලිවිය නොහැකි විය</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: පෙර තිබූ දේ මෙහි තබාගෙන ඇත</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>එය කුමක්දැයි දක්වන්න: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>ස්ථාපන ෆෝල්ඩරවලින් නොපෙනේ නම්, නිෂ්පාදනය; `das-setup products` හි හැඳුනුමක්</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>යතුරක් නොදනී; %1 සහ %2 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>; not all files were restored (%1): fix the cause, then run das-setup restore</source>
        <translation>; සියල්ල ආපසු තැබිය නොහැකි විය (%1): හේතුව ඉවත් වූ පසු das-setup restore එය කරයි</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>හානි වී ඇත: සුරැකි ගොනු කිසිවක් එහි නම් කර නැත</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>කියවිය නොහැක; මෙය එහි හිමිකරු ලෙස හෝ root ලෙස ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>වෙනත් das-setup එකක් (%2 හි %1 ක්‍රියාවලිය) මෙම ස්ථාපන ෆෝල්ඩරයට ලියමින් පවතී; එය අවසන් වූ පසු නැවත උත්සාහ කරන්න. එවැනි ක්‍රියාවලියක් නැත්නම් %3 ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>; fix the cause, then run das-setup restore again</source>
        <translation>; හේතුව ඉවත් වූ පසු das-setup restore නැවත ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>හානි වී ඇත; කිසිවක් නියමිත තැනට දැමුවේ නැත</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 හෝ ඊට පසු අනුවාදයක්</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>එක් එක් බන්ඩලය එහි නෝඩයේ තබන්න</translation>
    </message>
    <message>
        <source>Copy each zip to its node, then run this there. apply.sh keeps a backup.</source>
        <translation>zip ගොනුව නෝඩයට පිටපත් කර, ඉන්පසු මෙය එහි ධාවනය කරන්න. apply.sh සෑම ගොනුවක්ම පරීක්ෂා කර උපස්ථයක් තබාගනී.</translation>
    </message>
    <message>
        <source>Create the symbolic link</source>
        <translation>සංකේත සබැඳිය සාදන්න</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>මුරපද සංකේතනය කරන්න</translation>
    </message>
    <message>
        <source>It asks for the keystore password.</source>
        <translation>එය යතුරු ගබඩාවේ මුරපදය විමසයි.</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>Receiver නෝඩය ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>Receiver නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>Analyzer නෝඩය ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Analyzer නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>Indexer නෝඩය ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Indexer නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>Dashboard නෝඩය ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>Dashboard නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>%1 සහ ඒ හා සමාන නෝඩ ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>පෙර ආරම්භ කළ සියල්ලේ ලොගවල “WSO2 Carbon started in” දිස් වූ පසු.</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>පළමුව %1: Subversion හි ෆෝල්ඩරය සාදන්නේ එයයි.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>ඒවා අතර රැඳී නොසිටින්න.</translation>
    </message>
    <message>
        <source>Each start needs the file password-tmp. See section 4 of the runbook.</source>
        <translation>සෑම ආරම්භයකටම password-tmp ගොනුවක් අවශ්‍යයි: මෙහෙයුම් අත්පොතේ 4 වන කොටස.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>දත්ත සමුදා සාදන්න</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>ධාරක නාම එක් කරන්න</translation>
    </message>
    <message>
        <source>Add them to /etc/hosts on every node, or to DNS.</source>
        <translation>සෑම නෝඩයකම /etc/hosts වෙත; DNS ඒවා දන්නේ නම් අවශ්‍ය නැත.</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>%1 ය, %2 නොවේ</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 පදනම් වන්නේ Stream Processor මතය: %2 අනුවාදයේ සිට එහි විශ්ලේෂණ කොටසේ Data Analytics Server හි කිසිදු ගොනුවක් නැත</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>“%1” යනු Data Analytics Server හෝ එය අඩංගු නිෂ්පාදනයක් නොවේ</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>මෙම ඇසුරුම එහි අනුවාදය නොකියයි; එය %1 විය හැකිය</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>පරිශීලකයන් සහ අවසර</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>හවුල් රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>මිනුම්</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>සැකසූ දත්ත</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>සිදුවීම්</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>සිදුවීම් ගබඩාව</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>%1 විය යුතුය</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>HBase පිළිතුරක් නොවේ</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 HBase භාවිත නොකරයි: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>HBase ලොග බලන්න</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS එය නොමැතිව HBase වෙත පුරනය වේ</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 තවම සේවය නොකරයි: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>එහි ලොගය බලන්න: HDFS සුරක්ෂිත ප්‍රකාරයේ ඇති විට HBase රැඳී සිටී</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>HBase සේවාදායක නමින් හඳුනයි: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>එය ආරම්භ කරන්න: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>සැලැස්මේ ඇත්තේ %1 ය. DAS master සොයාගන්නේ ZooKeeper හරහාය; සැලැස්මේ master නම් කර ඇත්තේ ports.csv සහ දත්ත මූලාශ්‍රයේ පමණි</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>master හි ලොගය බලන්න: HDFS සුරක්ෂිත ප්‍රකාරයේ ඇති විට එය රැඳී සිටී</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>ඒවා ආරම්භ කරන්න. ඒවා ධාවනය වේ නම්: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase තවමත් ආරම්භ වෙමින් පවතී: එහි නාමාවලියට කිසිවෙකු සේවය නොකරයි</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>region server 1ක් සේවය කරයි</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>region server %1ක් සේවය කරයි</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase සඳහා Kerberos අවශ්‍යයි</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS එය නොමැතිව HBase වෙත පුරනය වේ: hbase.security.authentication අගය simple වන HBase එකක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමේ WSO2_ANALYTICS_RS_DB_HBASE දත්ත මූලාශ්‍රයට zookeeper.znode.parent ගුණාංගය එක් කරන්න; HBase තිබෙන පරිදිම පවතී</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>HBase සේවාදායකයක ලිපිනයක් නොවේ</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>එය HA nameservice එකක් නම්, සක්‍රිය NameNode එක host:port ලෙස දෙන්න; failover එකකදී DAS නවතී</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>ලිවීමට අවසර ඇත්තේ කාටදැයි NameNode නොකියයි</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 ට %2 හි ලිවිය හැකිය</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>DAS එහි සුචි තබාගන්නා %2 හි ලිවිය හැක්කේ %1 ට පමණි</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>සෑම නෝඩයකම DAS ධාවනය කරන්නේ %1 ලෙස හෝ HADOOP_USER_NAME=%1 සමඟ විය යුතුය</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>%1 ලෙස, සෑම නෝඩයකම DAS ධාවනය වන ගිණුම ACCOUNT වෙනුවට යොදා: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>උත්සාහ කර නැත: NameNode හි වෙබ් පිටු ඒවා නම් නොකරයි</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>සම්බන්ධතා පිළිගනී: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>ගිනි පවුර විවෘත කරන්න. 127.0.0.1 ලෙස එක් වූ DataNode එකක hosts ගොනුවේ එම ලිපිනය අසල එහිම නම ඇත: එය නිවැරදි කර DataNode එක නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>ලිවීම</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNode</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>MySQL Connector/J 5.1.49 භාවිත කරන්න; එය MariaDB සඳහා ද ක්‍රියා කරයි</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J සඳහා URL පරාමිති අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>URL විකල්පවලට %1 එක් කරන්න, නැතහොත් MySQL Connector/J 5.1.49 භාවිත කරන්න</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J ක්‍රියා කරයි</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Connector/J %1 හෝ ඊට පසු අනුවාදයක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>URL විකල්පවලට useSSL=false එක් කරන්න, නැතහොත් Connector/J %1 හෝ ඊට පසු අනුවාදයක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 සෑම Connector/J අනුවාදයකින්ම විවෘත නොවේ</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>8u291 සිට Java පිළිගන්නා TLS අනුවාදයක් %1 ලබා නොදෙයි</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>යමෙකු පුරනය වන තෙක්, සංකේතනය නොමැති විට ධාවකය %1 ප්‍රතික්ෂේප කරයි</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>URL විකල්පවලට allowPublicKeyRetrieval=true එක් කරන්න</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>සේවාදායකය සංකේතනය ලබා දෙයි; URL විකල්පවල එසේ දක්වා නැත්නම් Connector/J 5.1 එය භාවිත නොකරයි</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Connector/J 5.1.49 භාවිත කර, URL විකල්ප අතර useSSL=false වෙනුවට useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 යොදන්න</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 %2 වේ, එය පළල් වැඩිය: එහි වගු %3 දෝෂයෙන් අසාර්ථක වේ</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 හි ඇත්තේ එහි වගුවලින් කොටසක් පමණි: ස්ක්‍රිප්ටයක් හෝ -Dsetup අතරමග නැවතී ඇත</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>එහි ස්ක්‍රිප්ටය ධාවනය කිරීමට පෙර %1 මකා යළි සාදන්න</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>පරිශීලක නාමවල රැඳෙන්නේ ලතින් අකුරු පමණි. වෙනත් අකුරු සඳහා, එහි වගු ඇති වීමට පෙර: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>පරිශීලක නාමවල රැඳෙන්නේ ලතින් අකුරු පමණි: URL විකල්පවලට characterEncoding=UTF-8 එක් කරන්න</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>තවම දත්ත සමුදායක් නැත; das-setup සාදන ඒවාට ගැළපෙන අක්ෂර කට්ටලය ලැබේ</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>කෝෂ්ඨයේ දැනටමත් ගොනු ඇත: නව නෝඩයකට එම නම්ම ඇති තම ෆෝල්ඩර අහිමි වේ</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>නව පොකුරක් සඳහා හිස් ෆෝල්ඩරයක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The user can read. The node that commits creates %1</source>
        <translation>පරිශීලකයාට කියවිය හැකිය; %1 සාදන්නේ commit කරන නෝඩයයි</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, නැතහොත් ඒ සඳහා නොමැති ෆෝල්ඩරය සාදන්න: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>නෝඩ එය කෙසේ වුවත් පිළිගනී; මෙම පරීක්ෂාව නොපිළිගනී. ඉතිරිය පරීක්ෂා කිරීමට, එය නිකුත් කළ අය විශ්වාස කිරීමට මෙම යන්ත්‍රය සකසන්න</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: නිෂ්පාදනවල සේවාග්‍රාහකයට 1.7 හෝ ඊට පසු අනුවාදයක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>සියලු නෝඩ එය බෙදාගන්නා බැවින් එය %1 හි තිබිය යුතුය.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 හි MySQL ධාවකයක් නැත</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>එහි manifest ගොනුවේ නම් කර ඇත්තේ වෙනත් පුස්තකාලයකි.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 OSGi bundle එකක් නොවේ: සේවාදායක එය අත්හරියි</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>%1 සමඟ විශාල සිදුවීම් නැති වේ</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>%1 සමඟ කිසිදු සිදුවීමක් ගබඩා කළ නොහැක</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>විශ්ලේෂණ සේවාව එහි රෙකෝඩ ලියන විට Connector/J 5.1 අසාර්ථක වේ; 8 අසාර්ථක නොවේ.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>විකල්පය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>එයට Java 17 අවශ්‍යයි, නමුත් මෙම සේවාදායක ධාවනය වන්නේ 7 හෝ 8 මතය.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>එය වාර්තා කරන දත්ත සමුදාය සඳහා විශ්ලේෂණ සේවාවට සැකසුම් හමු නොවේ.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>MySQL Connector/J භාවිත කරන්න; එය MariaDB සඳහා ද ක්‍රියා කරයි</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>විකල්ප නොමැතිව එය වාර්තා කරන දත්ත සමුදාය සඳහා විශ්ලේෂණ සේවාවට සැකසුම් හමු නොවේ. MySQL Connector/J MariaDB සඳහා ද ක්‍රියා කරයි.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 එක් කරන්න</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>Connector/J 8 සහ ඊට පසු අනුවාදවල ධාවක පන්තිය ඇත්තේ වෙනත් නමකිනි</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>%1 හි ස්ථාපන ෆෝල්ඩරයේ පෙතෙහි හිස් තැනක් ඇත</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>සේවාදායකයේ දියත්කරනය එහි කිසිවක් ආරම්භ නොකරයි, කිසිවක් නොකියයි.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>හිස් තැන් නැති ෆෝල්ඩරයක ඇසුරුම දිගහරින්න</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>එකම ID ඇති නෝඩ Indexer එක නෝඩයක් ලෙස සලකයි.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>නිෂ්පාදන ඇසුරුම ආරම්භ කර ඇත: එහි නෝඩ හැඳුනුම වන %1 සෑම නෝඩයකම හැඳුනුම වනු ඇත</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>%2 ආරම්භ වීමට පෙර එහි ස්ථාපන ෆෝල්ඩරයේ %1 මකන්න</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 හි %2 ධාවකයක් නැත</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>මෙම අනුවාදය සොයන %2 හි %1 jar ගොනුවක් නැත. එය නොමැතිව කිසිදු දත්ත මූලාශ්‍රයක් විවෘත නොවේ.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>සිදුවීම් ඇත්තේ %1 හිය.</translation>
    </message>
    <message>
        <source>Add it to the hosts table. For an HA nameservice, enter the active NameNode as hdfs://host:port</source>
        <translation>එය එහි එක් කරන්න. එය HA nameservice එකක් නම්, සක්‍රිය NameNode එක hdfs://host:port ලෙස දෙන්න</translation>
    </message>
    <message>
        <source>Add the missing logs</source>
        <translation>එක් වන නෝඩ ලොග කරන්නේ දැනටමත් ධාවනය වන නෝඩ පමණි: සියලු ලොග දෙන්න</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>ලොගය container කිහිපයක එකකි, %1 ද ඒ අතර වේ: එක් එක් container එකේ ලොගය වෙන වෙනම සුරකින්න</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark සවන් දෙන්නේ %1 හිය; එය යන්ත්‍රයේ %2 නොවන වෙනත් ලිපිනයකි</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>ආරම්භක විධානයට පෙර SPARK_LOCAL_IP=%1 යොදා නෝඩය ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>මෙම අනුවාදය ගන්නේ අවසානයට සෑදූ ජාල අතුරුමුහුණතයි, නිදසුනක් ලෙස docker0: එය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>මෙම ඇසුරුම %1 ය, නමුත් සැලැස්ම %2 සඳහාය; අනෙක් ඇසුරුම හෝ අනෙක් නිෂ්පාදනය තෝරන්න</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>“%1” ඇතුළත් වීම හානි වී ඇත: %2; ඇසුරුම නැවත බාගත කරන්න</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>නෝඩයේ තැටියක් පිරී ඇත</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>බලෙන් නැවැත්වූ සේවාදායකයක අගුල සුචියක ඉතිරි වී ඇත; එතැන් සිට එම සුචියට කිසිවක් ලියැවෙන්නේ නැත</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>වගුවක් නොපවතී: දත්ත සමුදායේ ස්ක්‍රිප්ටය ධාවනය වී නැත</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>JDBC URL එකේ විකල්පවලට allowPublicKeyRetrieval=true එක් කරන්න</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>දත්ත මූලාශ්‍රයක පූලයේ සියලු සම්බන්ධතා භාවිතයේ ඇත</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>-Dsetup සමඟ ආරම්භ වන විට, වගු සෑදීමට පෙර මෙය ලොග වේ; එයින් හානියක් නැත</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>DataNode ධාවනය වන බවත්, අන් අයට ළඟා විය හැකි ලිපිනවලින් ඒවා ලියාපදිංචි වී ඇති බවත්, ඒවායේ තොට විවෘත බවත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>rdbms-config.xml ඇසුරුමේ ඇති එක සමඟ සසඳන්න: නව ඇසුරුමකට පැරණි පිටපතක් දමා ඇත</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>hosts ගොනුවේ එම නම නිවැරදි කරන්න; DAS 3.1.0 සහ පසු අනුවාදවල ආරම්භක විධානයට පෙර SPARK_LOCAL_IP=ADDRESS යෙදිය හැකිය</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>දත්ත සමුදාය මකා CHARACTER SET latin1 සමඟ යළි සාදන්න</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase තවමත් ආරම්භ වෙමින් තිබිණි</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS මෙම සේවාදායකයේ ගිණුමට ලිවීමට ඉඩ නොදෙයි</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>ඉඩ සාදා, සේවාදායකය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>/_data ෆෝල්ඩරය සාදා එම ගිණුමට දෙන්න; සියලු නෝඩ එකම ගිණුමකින් හෝ එකම HADOOP_USER_NAME සමඟ ධාවනය වේ</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 ගිණුමක් පුරනය කරන්නේ ධාවකයට ඉල්ලීමට අවසර නැති යතුරකිනි</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>සැලැස්මේ සක්‍රිය NameNode එක දී, ගොනු නැවත ලියා, නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>මෙම නෝඩයේ සිට HDFS හි කිසිදු DataNode එකකට ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>එය දිගටම පවතී නම් මිස, කිරීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>දත්ත මූලාශ්‍රයේ maxActive ද ඒ සමඟ දත්ත සමුදායේ max_connections ද වැඩි කරන්න</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>මෙම ගිණුමේ සීමාව (nofile) වැඩි කර, සේවාදායකය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>මෙහෙයුම් අත්පොතේ පරිදි, එම දත්ත සමුදායේ ඇසුරුමේ ස්ක්‍රිප්ටය ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark හට එහිම වගුවට ලිවිය නොහැක: rdbms-config.xml හි බලපාන කොටසේ recordMergeQuery සහ recordInsertQuery නැත</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark ගන්නේ යන්ත්‍රයේ නම යොමු වන ලිපිනයයි, නමුත් යන්ත්‍රයට එම ලිපිනය නැත</translation>
    </message>
    <message>
        <source>Restart this node</source>
        <translation>මෙම නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>නෝඩය නවත්වා, පේළියේ නම් කර ඇති write.lock මකා, එය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>සැලැස්මේ NameNode එක සක්‍රිය එක නොවේ</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>සේවාදායකයේ ගිණුමට අවශ්‍ය තරම් ගොනු විවෘත කිරීමට අවසර නැත</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>සේවාදායකයේ මතකය අවසන් විය; එහි කොටසක් නැවතී තිබිය හැකිය</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>ගබඩාවල වගු utf8 හෝ utf8mb4 දත්ත සමුදායකට නොගැළපේ</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>මෙම නෝඩය තවමත් ඉවත්ව ගිය සාමාජිකයෙකු මත රඳා සිටී; එබැවින් එහි ස්ක්‍රිප්ට අසාර්ථක වේ</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>එය වගු ලබා දෙන තෙක් රැඳී සිටින්න, HDFS සුරක්ෂිත ප්‍රකාරයේ ඇති විට එය එසේ නොකරයි; ඉන්පසු නෝඩය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 අවශ්‍යයි: --secrets FILE මගින්, හෝ විමසූ විට ටර්මිනලයේ ලබා දෙන්න</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>බාහිර Spark master</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would write &quot;%2&quot;</source>
        <translation>%1: `das-setup apply` මගින් “%2” ලියනු ඇත</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: `das-setup apply` මගින් “%2” යන්න “%3” ලෙස වෙනස් කරනු ඇත</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. තිබෙන පරිදි තැබුවහොත්, ස්ථාපන ෆෝල්ඩරය දැන් මෙන්ම දිගටම ක්‍රියා කරයි.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>සැලැස්ම යොදන්න, නැතහොත් ස්ථාපන ෆෝල්ඩරය තිබෙන පරිදි තබන්න</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>සියල්ල (%1)</translation>
    </message>
    <message>
        <source>the largest pool of %1</source>
        <translation>%1 හි විශාලතම පූලය</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>දත්ත සමුදා සේවාදායකයේ වර්ගය</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>දත්ත සමුදාය</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>අනෙක් නෝඩ එය තබාගන්නේ සේවාදායකයකය. මෙය ක්‍රියා කරයි, නමුත් නෝඩය සමඟ නැති වේ.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>සේවාදායකයේ දත්ත සමුදායක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 විසින් %2 දෙවරක් සවි කර ඇත</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>පළමුවැන්න %1 වන පේළියේ ඇත. එවිට රෙජිස්ට්‍රිය ආරම්භ නොවේ.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>දෙකෙන් එකක් ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>හවුල් configuration රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>සවි කළ configuration රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>අවම වශයෙන් එකක් නම් කළ යුතුය</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>“%1” නමක් ලෙස යෙදිය නොහැක; අකුරු, ඉලක්කම්, - සහ _ භාවිත කරන්න</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 නොදනී; මෙම වැඩසටහන කියවන්නේ %2 දක්වා අනුවාද පමණි</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>“%1” දත්ත සමුදාය එක් එක් නෝඩයේ වෙනම ගොනුවකි</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>එය සේවාදායකයේ තබන්න</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>%1 සේවාදායකයට ධාරකයක් නැත</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>නෝඩ යන්ත්‍ර කිහිපයක ඇති අතර එක් %1 සේවාදායකයක් බෙදාගනී.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>%1 සේවාදායකයට පරිශීලකයෙක් නැත</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>%1 jar ගොනුවක් නම් කර නැත</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>ඇසුරුම්වල %1 ධාවකයක් නැත. එය නොමැතිව කිසිදු දත්ත මූලාශ්‍රයක් විවෘත නොවේ.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>%1 සේවාදායකයට සේවාවක් (service) නැත</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>URL එකක සේවාවක් හෝ SID එකක් නම් කෙරේ.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>සේවා නාමය හෝ SID ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>සියලු නෝඩ සඳහා IP ලිපින හෝ සියල්ලට DNS නාම භාවිතා කරන්න.</translation>
    </message>
    <message>
        <source>This is correct only for a load balancer.</source>
        <translation>එය load balancer එකකට අයත් නම් නිවැරදිය; නැතහොත් එය යොමු වන්නේ උපරිම වශයෙන් ඉන් එකකට පමණි.</translation>
    </message>
    <message>
        <source>Enter a different host name for each node</source>
        <translation>එක් එක් නෝඩයට වෙනම ධාරක නාමයක් දෙන්න, නැතහොත් තිබෙන පරිදි තබන්න</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>සේවාව</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>කෙසේ වුවත් ලියන්නද?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>දත්ත සමුදා, ZooKeeper/HBase, HDFS, SVN සහ නම් කළ ධාරක වෙත සම්බන්ධ වෙයි; කිසිවක් වෙනස් නොකරයි</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>මේවා පමණි, කොමාවලින් වෙන් කර: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running</source>
        <translation>දැන් කෙරෙන පියවරෙන් පසු නවතී; ධාවනය වන සේවාදායක දිගටම ධාවනය වේ</translation>
    </message>
    <message>
        <source>Password for sudo on the nodes (may be empty)</source>
        <translation>නෝඩවල sudo සඳහා මුරපදය; එය නොඉල්ලන්නේ නම් හිස්ව තබන්න</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>කිසිවක් වෙනස් නොවීය; --yes ප්‍රශ්නයට පිළිතුරු දෙයි</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH and starts the nodes</source>
        <translation>SSH හරහා, Ansible මගින් නෝඩ වින්‍යාස කර ආරම්භ කරයි</translation>
    </message>
    <message>
        <source>The SSH user. Default: from your SSH configuration</source>
        <translation>පුරනය වන ගිණුම; එය නොමැතිව, SSH වින්‍යාසයේ ගිණුම</translation>
    </message>
    <message>
        <source>The user that runs the servers, if it is not the SSH user. Requires sudo</source>
        <translation>ස්ථාපන ෆෝල්ඩර හිමි සහ සේවාදායක ධාවනය කරන ගිණුම, එය වෙනත් එකක් නම්; එයට මාරු වන්නේ sudo මගිනි, නෝඩවල නම් ඒවායේ hosts ගොනුවලට ලියැවේ</translation>
    </message>
    <message>
        <source>Settings for the playbooks, as in settings.yml of `das-setup ansible`</source>
        <translation>playbook සඳහා තවත් අගයන්, `das-setup ansible` හි settings.yml හි මෙන්</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Enter: එහි තිබෙන පරිදි)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>ඇඟවීම් සඳහා තැපැල් සේවාදායකය දෙන්න</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>ඇඟවීම් විද්‍යුත් තැපෑලෙන් යැවිය යුතු නම්, සෑම Receiver නෝඩයකම, %1 හි: සියල්ලේම එකම අගයන්, මන්ද ඕනෑම එකක් ඒවා යවන නෝඩය විය හැකිය.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>API Manager එහි සිදුවීම් යවන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>API Manager හි සෑම නෝඩයකම, repository/conf/api-manager.xml හි: &lt;Analytics&gt; තුළ, මෙම නම් ඇති අංග වෙනුවට. ගිණුම API Manager හිම පරිපාලකයාය; විශ්ලේෂණ නෝඩ එම මුරපදයෙන්ම ඔහු හඳුනාගත යුතුය.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>API Manager සංඛ්‍යාලේඛන කියවන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>API Manager හි සෑම නෝඩයකම, repository/conf/datasources/master-datasources.xml හි: එම නම ඇති දත්ත මූලාශ්‍රය වෙනුවට, දත්ත සමුදායේ මුරපදය සමඟ. ඉන්පසු API Manager නැවත ආරම්භ කරන්න.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Identity Server එහි සිදුවීම් යවන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Identity Server හි සෑම නෝඩයකම, repository/deployment/server/eventpublishers හි: IsAnalytics-Publisher-wso2event-AuthenticationData.xml සහ IsAnalytics-Publisher-wso2event-SessionData.xml තුළ, එම නම ඇති ගුණාංගය වෙනුවට. ඒවායේ පරිශීලක නාමය සහ මුරපදය විශ්ලේෂණ නෝඩවල ගිණුමකට අයත් ය; නිෂ්පාදන ඇසුරුමේ එය admin ය.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Identity Server පුරනය වීම් සහ සැසි දන්වන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Identity Server හි සෑම නෝඩයකම, repository/conf/identity/identity.xml හි: මෙම නම් ඇති listener වෙනුවට. ඉන්පසු Identity Server නැවත ආරම්භ කරන්න.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>ESB එහි සිදුවීම් යවන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>ESB හි සෑම නෝඩයකම, repository/deployment/server/eventpublishers හි: MessageFlowConfigurationPublisher.xml සහ MessageFlowStatisticsPublisher.xml තුළ, එම නම ඇති ගුණාංගය වෙනුවට. ඒවායේ පරිශීලක නාමය සහ මුරපදය විශ්ලේෂණ නෝඩවල ගිණුමකට අයත් ය; නිෂ්පාදන ඇසුරුමේ එය admin ය.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>ESB සංඛ්‍යාලේඛන එකතු කරන ලෙස සකසන්න</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>ESB හි සෑම නෝඩයකම, repository/conf/synapse.properties හි: එම නම ඇති පේළිය වෙනුවට. ඉන්පසු ESB නැවත ආරම්භ කරන්න.</translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces. With two pairs, every event counts twice.</source>
        <translation>සියලු ලිපින එක් සඟල වරහන් යුගලයක ඇත: යුගල දෙකක තිබුණහොත් සෑම ඉල්ලීමක්ම දෙවරක් ගණන් ගැනේ.</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager හි සංඛ්‍යාලේඛන</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>API Manager හි සංඛ්‍යාලේඛන</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>IP ලිපිනවල ස්ථාන</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>IP ලිපිනවල ස්ථාන</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 අතරමග නැවතුණි: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>සැලැස්මේ %1 සේවාදායකයක් දී නැත</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>වගු: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>ඒවා හිස් ය</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>දත්ත සමුදා %2න් %1ක් නැත; %3 ට ඒවා සෑදීමට අවසර නැත: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>ගිණුම සහ දත්ත සමුදා උත්සාහ කර නැත</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>මෙහි Java ස්ථාපනය කර, සැලැස්මේ ධාවක jar ගොනුව තෝරන්න</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 සම්බන්ධතා පිළිගනී</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 ට මෙම යන්ත්‍රයේ ඇති Java වලට වඩා නව එකක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>නෝඩවල Java සඳහා ගැළපෙන ධාවකයක් තෝරන්න</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 %3 ලෙස %2 විවෘත නොකරයි: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>සේවාදායක භාවිත කරන්නේ එම ධාවකය, URL සහ ගිණුමමය: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 %3 තුළ %2 විවෘත නොකරයි</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 සෑම දත්ත මූලාශ්‍රයක්ම විවෘත කරයි: %2 %3</translation>
    </message>
    <message>
        <source>This requires the package %1</source>
        <translation>මෙයට %1 පැකේජය අවශ්‍යයි</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>URL විකල්ප සංකේතනය අක්‍රිය කරයි</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>URL විකල්ප අතර sslrootcert මගින් එය නිකුත් කළ අධිකාරියේ සහතිකය දෙන්න, නැතහොත් sslmode=require සකසන්න</translation>
    </message>
    <message>
        <source>Install the package %1, and test again</source>
        <translation>%1 පැකේජය ස්ථාපනය කර යළි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 ඇතුළු විය</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 %2 හි පුරනය වීම අරඹා, පසුව ප්‍රතිචාර නොදැක්වීය: %3 තුළ අවසන් නොවීය</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>සේවාදායකයේ භාරය සහ මෙතැන සිට සේවාදායකය දක්වා අතරමැද ඇති දේ පරීක්ෂා කරන්න; නැතහොත් පරීක්ෂාවට වැඩි කාලයක් දෙන්න</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>%1 හි ද එසේමය, නැතහොත් ඊටත් වඩා නරක ය</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>%1 දත්ත සමුදායේ, එහි හිමිකරු ලෙස: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 හි %3 සඳහා %2 schema එකක් නැත</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 ට %2 හි වගු සෑදීමට අවසර නැත</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 ට %4 හි වගු %3න් %2ක් කියවීමට සහ ලිවීමට අවසර නැත</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>පරිපාලකයෙකු ලවා das-setup databases හි SQL හෝ ALTER ROLE %1 CREATEDB ධාවනය කරවන්න</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>%1 හි පරිශීලක නාමවල අකුරු නැති වේ</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>ඒවායේ වගු ඇති වීමට පෙර, ENCODING &apos;UTF8&apos; TEMPLATE template0 සමඟ ඒවා යළි සාදන්න</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>තවම කිසිදු දත්ත සමුදායක් නැත</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>standby එකක් නොව ප්‍රාථමික සේවාදායකය දෙන්න; නැතහොත් URL විකල්පවලට targetServerType=primary එක් කරන්න, එවිට ධාවකය එය සොයා ගනී</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 ON CONFLICT නොදනී; Spark සහ සිදුවීම් ගබඩාව වගු යාවත්කාලීන කරන්නේ එයිනි</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>PostgreSQL 9.5 හෝ ඊට නව අනුවාදයක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported</source>
        <translation>PostgreSQL %1 නිෂ්පාදනයට ගැළපේ</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>standby සේවාදායකයකි, ධාවකය එය මඟ හරියි</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>postgresql.conf හි max_connections %1 ලෙස සකසා සේවාදායකය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>නෝඩවල Java 8 සමඟ PostgreSQL JDBC 42.2.29 භාවිත කරන්න. Java 7 හි කිසිදු ධාවකයක් ඊට නොගැළපේ: එහිදී SET password_encryption = &apos;md5&apos; ධාවනය කර, ගිණුමට එහි මුරපදය යළි දී, pg_hba.conf හි md5 ලියන්න</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>මෙහි ඕනෑම ධාවකයකට පුරනය විය හැකිය</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>ගිණුමට SCRAM මුරපදයක් ඇත; සෑම ධාවකයක්ම එය නොදනී</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 SCRAM මුරපද නොදනී, නමුත් ගිණුමට ඇත්තේ එවැන්නකි</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 ගිණුමේ SCRAM මුරපදයෙන් පුරනය වේ</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>එයට නෝඩවල Java 8 අවශ්‍යයි</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 යනු පුරනය නොවන role එකකි</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>පරිපාලකයෙකු ලවා ඒ සඳහා ALTER ROLE ... LOGIN ධාවනය කරවන්න</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 මෙම යන්ත්‍රයෙන් %1 ට ඇතුළු වීමට ඉඩ නොදෙයි</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>සියලු නෝඩවල ලිපින ද, පරීක්ෂා කිරීමට මෙම යන්ත්‍රයේ ලිපිනය ද pg_hba.conf වෙත එක් කර, සේවාදායකයේ වින්‍යාසය යළි පූරණය කරන්න. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>max_connections, නැතහොත් ගිණුමේ හෝ දත්ත සමුදායේ සීමාව වැඩි කරන්න. සේවාදායකය කියන්නේ: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 දැන් කිසිවෙකු භාර නොගනී: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>එය ආරම්භ වී අවසන් වන තෙක් රැඳී සිට, යළි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>පරිපාලකයෙකු ලවා එය කරවන්න, නැතහොත් අවසරය ලබා ගන්න</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>standby එකක් නොව ප්‍රාථමික සේවාදායකය දෙන්න</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 ගිණුම නොදනී: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>පළමුව පරිපාලකයෙකු ලවා එය සාදවා ගන්න: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 PostgreSQL සේවාදායකයක් නොවේ: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>තොට පරීක්ෂා කරන්න; PostgreSQL හි පෙරනිමි තොට 5432 ය</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>සේවාදායකයේ ssl සක්‍රිය කරන්න, නැතහොත් URL විකල්ප අතර sslmode=prefer සකසන්න</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>%1 වෙත සංකේතනය කළ සම්බන්ධතාවක් ඇති නොවීය: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>සේවාදායකයේ සහතිකය සහ ssl_min_protocol_version පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 ඉල්ලන්නේ %2 හි මුරපදය අතරමග ඕනෑම අයෙකුට කියවිය හැකි ලෙසය; එය යවා නැත</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>pg_hba.conf හි password වෙනුවට scram-sha-256 හෝ md5 ලියන්න, නැතහොත් සේවාදායකයේ ssl සක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>සේවාදායකයේ දෝෂ ලොගය බලන්න</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>දෙකමත්, සේවාදායකය Windows ගිණුම්වලට අමතරව තමන්ගේම ගිණුම් පිළිගන්නා බවත් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>එහි db_owner හි සාමාජිකයෙකු කරන්න</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>පරිපාලකයෙකු ලවා das-setup databases හි SQL ධාවනය කරවන්න</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>ගිණුම්වලට සෑම දත්ත සමුදායකම වගු සෑදිය හැකිය</translation>
    </message>
    <message>
        <source>Install the packages %1, and test again</source>
        <translation>%1 පැකේජ ස්ථාපනය කර යළි පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Java සහ සැලැස්මේ ධාවක jar ගොනුව අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible කිසිවක් නොපවසා අවසන් විය</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer; run `sudo apt install ansible-core`, or `pipx install ansible-core`</source>
        <translation>කාර්යය කරන Ansible මෙම පරිගණකයේ ස්ථාපනය කර නැත; `sudo apt install ansible-core` හෝ `pipx install ansible-core` ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>Its host key has changed: find out why. If the new key is correct, run ssh-keygen -R with its address</source>
        <translation>එහි ධාරක යතුර පෙර තිබූ එක නොවේ: හේතුව සොයන්න; එය නිවැරදි නම්, එහි ලිපිනය සමඟ ssh-keygen -R ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>Sign in as a user who has your key there, and load the key with ssh-add</source>
        <translation>එහි ඔබේ යතුර ඇති ගිණුමකින් පුරනය වී, ssh-add මගින් යතුර පූරණය කරන්න</translation>
    </message>
    <message>
        <source>Enter the password for sudo</source>
        <translation>sudo ඉල්ලන මුරපදය දෙන්න</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>%1 හි %2 තුළ ඇති මුරපද සරල පෙළ ලෙසම පවතී</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager සහ සියලු නෝඩ එය හවුලේ භාවිත කරයි, එබැවින් එය %1 හි තිබිය යුතුය.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>නෝඩවල වින්‍යාස රෙජිස්ට්‍රිය /_system/config වෙත යයි</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>මෙහි සිදුවීම් එවන නිෂ්පාදනය එහිම වින්‍යාසය තබා ගන්නේ එහිය: එකම දත්ත සමුදායක දෙක එකිනෙකෙහි දේ වෙනස් කරනු ඇත.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 සහ %2 විද්‍යුත් තැපැල් යවන්නේ වෙනස් ආකාරවලටය</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>ඇඟවීම් යවන්නේ සක්‍රිය Receiver නෝඩයයි; ඕනෑම එකක් එය විය හැකිය.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>දෙකේම output-event-adapters.xml හි එකම තැපැල් සේවාදායකය ලියන්න</translation>
    </message>
    <message>
        <source>stores events</source>
        <translation>සිදුවීම් ගබඩා කරයි</translation>
    </message>
    <message>
        <source>does not store events</source>
        <translation>සිදුවීම් අනෙකට භාර කරයි</translation>
    </message>
    <message>
        <source>Events are not stored: each receiver relies on the other</source>
        <translation>කිසිදු නෝඩයක් සිදුවීම් ගබඩා නොකරයි: සෑම Receiver නෝඩයක්ම ඒවා අනෙකට භාර කරයි</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>එය මකා CHARACTER SET latin1 සමඟ යළි සාදන්න: එහි වගු මිනිත්තු කිහිපයකට පසු ඇති වේ</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>ඉහළින් දත්ත මූලාශ්‍රවල දෝෂයක් සොයා, stats-datasources.xml සැලැස්ම සමඟ සසඳන්න: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>API Manager සංඛ්‍යාලේඛනවල දත්ත සමුදාය latin1 නොවේ; එබැවින් එහි වගු සෑදිය නොහැක</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Spark ස්ක්‍රිප්ටවලට API Manager සංඛ්‍යාලේඛන සඳහා දත්ත සමුදායක් හමු නොවේ</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%2 පුරනය වන්නේ %1 මගින් බැවින් එය අවශ්‍යයි: එය “දත්ත සමුදා” පිටුවේ ඇතුළත් කරන්න, නැතහොත් --secrets FILE මගින් දෙන්න</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>--create සමඟ: වගු නැති දත්ත සමුදාවල ඇසුරුමේ ස්ක්‍රිප්ට ද ධාවනය කරයි</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>භාර දීම සඳහා පොකුර ගැන පිටුවක් ලියයි</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>එහි රූපසටහන, ලිපින සහ තොට සහිත නෝඩ, දත්ත සමුදා සහ සේවා, මෙම යන්ත්‍රයේ ස්ථාපන ෆෝල්ඩරවලට ලියූ දේ සහ ලියූ වේලාව ඇත. එහි මුරපද නැත.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>ලිවිය යුතු HTML ගොනුව</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>SSH මෙම ධාරක %n තවම නොදනී. විශ්වාස කරන්නද?</numerusform>
            <numerusform>SSH මෙම ධාරක %n තවම නොදනී. විශ්වාස කරන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>--dry-run cannot be used with --back</source>
        <translation>--dry-run පවසන්නේ බෙදාහැරීමක් ගැනය, --back ගැන නොවේ</translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>අවසන් බෙදාහැරීම වෙනස් කළ දේ ආපසු තබන්නද? එය ආරම්භ කළ සේවාදායක නවතී; පෙර ධාවනය වූ ඒවා පැරණි ගොනු සමඟ නැවත ආරම්භ වේ.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>කිසිවක් වෙනස් කළේ නැත; --new-keys මගින් නව ධාරක විශ්වාස කරයි</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>නෝඩ පරීක්ෂා කර, එක් එක් නෝඩයේ කරනු ලබන දේ එම අනුපිළිවෙළින් පැවසීම පමණක් කරයි</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>එක් එක් නෝඩය සූදානම්ද යන්න එම නෝඩයේ සිටම පරීක්ෂා කිරීම පමණක් කරයි: Java, ඉඩ, ඔරලෝසුව, නම්, තොට, සීමා, සහ අනෙක් නෝඩවලට හා සියලු සේවාවලට ළඟා වේද යන්න</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>දත්ත සමුදා සහ වගු දැනටමත් ඇත: පළමු ආරම්භයට පෙර ඒවා නොසාදයි</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>SSH තවම නොදන්නා ධාරක නොවිමසා විශ්වාස කරයි; වෙනස් වූ යතුරක් සැමවිටම ප්‍රතික්ෂේප වේ</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>එක් වරක්, cluster ෆෝල්ඩරයේ, %1 සේවාග්‍රාහකය සහ ඕනෑම ස්ථාපන ෆෝල්ඩරයක් ඇති තැනක. එය වගු ද සාදයි, මුරපදය එක් වරක් විමසයි.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>මෙය එක් එක් සේවාදායකය systemd සේවාවක් බවට පත් කරයි. එහි ඊළඟ ආරම්භයේ සිට systemctl එය ආරම්භ කරයි, නවත්වයි.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>එවිට යතුරු ගබඩාවේ මුරපදය දීමට කිසිවෙකු නැත: එය password-persist ගොනුවක තබන්න.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>යන්ත්‍රය නැවත පණගැන්වූ විට සේවාදායක ද ආරම්භ වීමට සලස්වන්න</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>එක් එක් Receiver නෝඩයට මාරුවෙන් මාරුවට</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>පිළිතුරු දෙන පළමු එකට</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>සිදුවීම් යවන්න</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>event publisher එකක හෝ ඔබේම වැඩසටහනක ඇති DataPublisher හි receiver URL එක, එහි ප්‍රොටෝකෝලය අනුව. ඒ සමඟ නෝඩවල ගිණුමක් ද අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>To use one name for all dashboards, enter it as both host names of each node. In %1, add proxyPort=&quot;443&quot; to the HTTPS connector of each node.</source>
        <translation>එක් නමක් සියලු Dashboard නෝඩවලට යොමු විය යුතු විට. සැලැස්මේ එම නම නෝඩවලට ධාරක නාමය සහ කළමනාකරණ ධාරක නාමය ලෙස දෙන්න; ඒ එක් එක් නෝඩයේ %1 හි HTTPS තොටේ connector එකට proxyPort=&quot;443&quot; උපලක්ෂණය දෙන්න.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Dashboard නෝඩ ඉදිරියෙන් nginx තබන්න</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>නැතහොත් HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>වෙනත් අයෙකු එහි වගු සාදමින් සිටී; එය අවසන් වූ පසු නැවත උත්සාහ කරන්න</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>එහි වගුවලින් කොටසක් පමණක් තිබිය හැක: එය මකන්න, එවිට එය යළි සෑදේ</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 ට වගු සෑදිය හැකි schema එකක් එහි නැත</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>දත්ත සමුදා %nක වගු සාදන ලදී</numerusform>
            <numerusform>දත්ත සමුදා %nක වගු සාදන ලදී</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>දත්ත සමුදා සහ වගු සාදමින් පවතී</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 පොකුරෙන් ඉවත් වනු ඇත: පොකුරේ නම, හෝ සාමාජිකයන් හමු වන ආකාරය වෙනස් වේ; පැරණි සහ නව පොකුරේ සේවාදායක කිසිදා හමු නොවේ. සියලු සේවාදායක නවත්වා, නැවත බෙදාහරින්න</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>ආරම්භ වේ</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: එහි සේවාදායකය නවතී, එහි ගොනු ඇසුරුමේ ගොනු බවට පත් වේ</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>පැරණි ගොනු සමඟ නැවත ආරම්භ වේ</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>නැවත ආරම්භ වේ, එය ආරම්භ කරන ආකාරය වෙනස් වන බැවින්</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>නැවත ආරම්භ වේ: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; ඒ අතරතුර වෙනත් කිසිදු නෝඩයක් එහි කාර්යය නොකරයි</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>තිබෙන පරිදිම දිගටම ධාවනය වේ</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>දිගටම ධාවනය වේ, ඊළඟ ආරම්භයේදී %1 කියවයි</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>ප්‍රතිස්ථාපනය වේ</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>තවදුරටත් සැලැස්මේ නැත</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>තිබෙන පරිදිම පවතී</translation>
    </message>
    <message>
        <source>Its host key is unknown: sign in there once with ssh</source>
        <translation>මෙම පරිගණකය එහි ධාරක යතුර තවම නොදනී: ssh මගින් එහි එක් වරක් පුරනය වන්න</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>එය පැරණි ගොනු සමඟ නැවත ධාවනය වේ</translation>
    </message>
    <message>
        <source>cannot be reached; its server would join again later: stop it there</source>
        <translation>ළඟා විය නොහැක; එය යළි පැමිණි විට එහි සේවාදායකය නැවත එක් වේ: එය එහිදීම නවත්වන්න</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 කියවිය නොහැක</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>එය එහි නැත, නැතහොත් jar ගොනුවක් නොවේ.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>එයට බන්ඩලයක් සෑදිය හැක, එහෙත් මෙතැනින් එයට කිසිවක් ලිවිය නොහැක.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>%1 හි ස්ථාපන ෆෝල්ඩර</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 හි %2 ධාවකයක් නැත</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>සම්පූර්ණ පෙත ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The administrator still has the default password, admin: %1</source>
        <translation>පරිපාලකයාට තවමත් ඇත්තේ ඇසුරුමේ මුරපදයයි, admin: %1</translation>
    </message>
    <message>
        <source>Anyone could sign in to the management console.</source>
        <translation>සියලු දෙනා එය දනිති; එයින් කොන්සෝලය සහ සේවාදායක තබාගන්නා සියල්ල විවෘත වේ.</translation>
    </message>
    <message>
        <source>Before the first start, change it in AdminUser of user-mgt.xml on all nodes; later, also in the console</source>
        <translation>පළමු ආරම්භයට පෙර, user-mgt.xml හි AdminUser තුළ වෙනත් එකක් ලියන්න, සියලු නෝඩවල එකම එක; පසුව නම් එය කොන්සෝලයේ ද වෙනස් කරන්න</translation>
    </message>
    <message>
        <source>Create your own key, as described in RUNBOOK.md</source>
        <translation>RUNBOOK.md හි විස්තර කර ඇති පරිදි ඔබේම යතුරක් සාදන්න</translation>
    </message>
    <message>
        <source>The server still has the default private key: %1</source>
        <translation>සේවාදායකයේ පුද්ගලික යතුර සෑම ඇසුරුමකම ඇති එකමය: %1</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt its traffic or impersonate it.</source>
        <translation>ඇසුරුමක් ඇති ඕනෑම අයෙකුට සංකේතනය කර යවන දේ කියවිය හැක, මෙම සේවාදායකය ලෙස පෙනී සිටිය හැක.</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon: %1</source>
        <translation>යතුරු ගබඩාවට තවමත් ඇත්තේ ඇසුරුමේ මුරපදයයි, wso2carbon: %1</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>සියලු දෙනා එය දනිති: යතුර ආරක්ෂා කරන්නේ ගොනුවේ අවසර පමණි.</translation>
    </message>
    <message>
        <source>The certificate of the server has expired: %1</source>
        <translation>සේවාදායකයේ සහතිකය කල් ඉකුත් වී ඇත: %1</translation>
    </message>
    <message>
        <source>The certificate of the server expires within %1 days: %2</source>
        <translation>සේවාදායකයේ සහතිකය දින %1ක් ඇතුළත කල් ඉකුත් වේ: %2</translation>
    </message>
    <message>
        <source>Not in the cluster</source>
        <translation>අනෙක් ඒවා සමඟ එකම පොකුරේ නැත</translation>
    </message>
    <message>
        <source>Other errors</source>
        <translation>වෙනත් දෝෂ</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>සහාය දක්වන නිෂ්පාදනයක් තෝරන්න</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>සහාය දක්වන නිෂ්පාදනයක pack එක තෝරන්න</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>HDFS හි දර්ශකවල ෆෝල්ඩරය සාදන්න</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>HDFS හි superuser ලෙස එක් වරක්, සේවාදායක ධාවනය කරන ගිණුම සඳහා. එය සෑම නෝඩයකම එකම විය යුතුය; නැතහොත් සියල්ලටම HADOOP_USER_NAME සකසන්න.</translation>
    </message>
    <message>
        <source>Only needed if apply.sh has no permission to create it. Run as root.</source>
        <translation>එහි පරිශීලකයාට අවසර ඇත්නම් apply.sh එය analyzer නෝඩවල සාදයි; නැතහොත් root ලෙස එය පළමුව සාදන්න.</translation>
    </message>
    <message>
        <source>SSH could not connect: run ssh with its address to see the reason</source>
        <translation>සම්බන්ධ වීමට පෙර SSH නතර විය: එහි ලිපිනය සමඟ ssh ධාවනය කරන්න, එය හේතුව කියයි</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: සැලැස්මේ දැන් එම නමින් කිසිවක් නැති නිසා නම වෙනස් කරන ලදී</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%2 හි %1 එහි පරිපාලකයාට භාර ය; ඔහු පහත SQL %3 ලෙස සුරැක මෙය ධාවනය කරයි: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>`das-setup bundle` හි %1 ද එය කරයි, වගු ද සාදයි</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>සේවාදායකයේ අඩු දේ සාදන්න; එහි වෙන කිසිවක් වෙනස් නොවේ. Oracle සහ SQL Server සඳහා ඒවායේ පරිපාලකයන් ධාවනය කරන දේ පෙන්වයි</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: වෙනස් වූයේ එයට ඇති සංකේත සබැඳිය පමණි</translation>
    </message>
    <message>
        <source>To start the stopped nodes again, run `das-setup rollout` with the previous plan</source>
        <translation>පෙර සැලැස්ම සමඟ `das-setup rollout` ධාවනය කළ විට නවතා ඇති දේ නැවත පැමිණේ</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>%1 වෙත සංකේත සබැඳියක් සෑදිය නොහැක</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 හෝ 8, සහ සේවාදායකය ධාවනය කරන ගිණුම සඳහා JAVA_HOME</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, දිග හැර, කිසි දා ආරම්භ නොකළ</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2 හි %1</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>සෑම නෝඩයක්ම සූදානම් කරන්න</translation>
    </message>
    <message>
        <source>To see what is missing, copy the bundle to the node and run its check.sh.</source>
        <translation>අඩු දේ බැලීමට, බන්ඩලය නෝඩයට පිටපත් කර එහි check.sh ධාවනය කරන්න.</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>මේවා පිටපත් නම්, ස්ථාපන ෆෝල්ඩර ඇති තැන් සැලැස්මට ඇතුළත් කරන්න; නැතහොත් සංකේත සබැඳියක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>%1 හි දත්ත සමුදා සාදන්නේ එහි පරිපාලකයා ය, බන්ඩලවල %2 සමඟ. ඒවා ඇති වූ පසු, දත්ත සමුදා නොසාදා නැවත බෙදාහරින්න</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>අවසන් බෙදාහැරීමේදී ඉවත් කරන ලදී, නවතා ඇත: එය නැවත ගෙන ඒමට එය ඇති සැලැස්මක් බෙදාහරින්න</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 ට Secure Vault භාවිත කළ නොහැක</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>එහි ciphertool.sh ට %1 අවශ්‍ය ය, එය wso2/analytics/conf හි නැත.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Secure Vault භාවිත නොකරන්න</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Spark master ගණන analyzer ගණනට වැඩි ය: %2 සඳහා %1</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>අනෙක් %2න් %1</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>%1 නමින් රීතියක් නැත. `das-setup explain` සියලු රීති ලැයිස්තුගත කරයි.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>check හි රීතියක් පැහැදිලි කරයි, නැතහොත් සියලු රීති ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>රීතියට පදනම් වූ නිෂ්පාදනය, දත්ත සමුදාය හෝ සේවාග්‍රාහකය හැසිරෙන ආකාරය සහ එය දන්නේ කෙසේද යන්න පෙන්වයි.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>check පෙන්වන පරිදි රීතියක හැඳුනුම</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>නෝඩ %nක් සැලැස්මේ නැත. එහි සේවාදායකය නවත්වා, එහි මුල් ගොනු ආපසු තබන්නද?</numerusform>
            <numerusform>නෝඩ %nක් සැලැස්මේ නැත. ඒවායේ සේවාදායක නවත්වා, ඒවායේ මුල් ගොනු ආපසු තබන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>එක නෝඩයක් හෝ වෙනස් කිරීමට පෙර සියලු නෝඩ පරීක්ෂා කෙරේ. ස්ථාපන ෆෝල්ඩරයක් නැති තැන ඇසුරුම දිගහැරේ. සියලු නෝඩ වින්‍යාස කෙරේ, නැතහොත් කිසිවක් නොකෙරේ; නැති දත්ත සමුදා සහ වගු සෑදේ; ඉන්පසු නෝඩ අනුපිළිවෙළින් ආරම්භ වේ. සේවාදායක ධාවනය වේ නම්, කුමන නෝඩයේ කුමක් වෙනස් වේදැයි එය පවසා, අවශ්‍ය ඒවා එකින් එක නැවත ආරම්භ කරයි; පොකුරට එක් නොවන නෝඩයකට එහි පැරණි ගොනු ආපසු ලැබේ. සැලැස්මේ තවදුරටත් නැති නෝඩ ඔබ එකඟ වූ පසු නවත්වයි. Ctrl-C මගින් දැන් කෙරෙන පියවරෙන් පසු නවතී; එම විධානයම එතැන් සිට ඉදිරියට යයි. පිටවීමේ කේතය 1: නෝඩයක් අවසානය දක්වා ගියේ නැත; හේතුව එහි පේළියේ ඇත.</translation>
    </message>
    <message>
        <source>Skips the confirmation for --back and for removed nodes</source>
        <translation>පළමුව නොවිමසයි: --back සමඟ, සහ සැලැස්මේ තවදුරටත් නැති නෝඩ ඇති විට</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>සංකේත සබැඳියකි; das-setup කිසිවිටෙක එහි එවැන්නක් සාදන්නේ නැත; එය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>වෙනත් පරිශීලකයෙකුට අයත් ය; එම පරිශීලකයා ලෙස හෝ root ලෙස, එය පමණක් ලියන්න</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>%1 හි පෙත %2 තුළ එකිනෙකට වෙනස් මුරපද සොයා ගනී; ciphertool.sh තබා ගන්නේ එකක් පමණි. එක් එක් මුරපදයට වෙනම පෙතක් ලියන්න</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault තුළ මෙම රහස් නැත. ඒවා සරල පෙළ ලෙසම පවතී: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 Secure Vault තුළ %2 ලෙස ඇත; සේවාදායකය දිගටම එය එහි සොයනු ඇත. Secure Vault සක්‍රිය කරන්න, `das-setup restore --force` මගින් පෙර තත්ත්වයට යන්න, නැතහොත් svns:secretAlias ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>අනෙක් නෝඩ මුල්වරට ආරම්භ කිරීමට පෙර, %1 හි ලොගයේ “Cluster initialization completed” දිස් වන තෙක් රැඳී සිටින්න.</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>වෙනත් සැලැස්මක, %1 හි, ගොනු අඩංගු වේ; වෙනත් ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 ට ඇත්තේ IPv6 ලිපිනයක් පමණි; සේවාදායක ධාවනය වන්නේ IPv4 සමඟය</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>මුලින් සංකේතනය ලබා දුන් අතර දැන් ලබා නොදෙයි</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 දැන් %1 හි මුරපදය ඉල්ලන්නේ මුලින්ට වඩා දුර්වල ආකාරයකටය; එය යවා නැත</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>මෙය ඔබේ සේවාදායකය බව තහවුරු කරගන්න. pg_hba.conf හි සියලු දත්ත සමුදා සඳහා එකම ක්‍රමයක් ලියන්න</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 ඉල්ලන්නේ අතරමග ඕනෑම අයෙකුට කියවිය හැකි මුරපදයකි; එය යවා නැත</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>CRAM-MD5 හෝ DIGEST-MD5 ලබා දීමට svnserve සකසන්න, නැතහොත් https භාවිත කරන්න</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>පැරණි ගොනු සමඟ දිගටම ධාවනය වේ</translation>
    </message>
    <message>
        <source>Browsers show a warning. Clients that trust only its issuer cannot send events.</source>
        <translation>බ්‍රවුසර ඒ ගැන අනතුරු අඟවයි. එය නිකුත් කළ අය පමණක් විශ්වාස කරන සේවාග්‍රාහක සිදුවීම් නොයවයි.</translation>
    </message>
    <message>
        <source>Then browsers show a warning, and clients that trust only its issuer cannot send events.</source>
        <translation>බ්‍රවුසර ඒ ගැන අනතුරු අඟවනු ඇත. එය නිකුත් කළ අය පමණක් විශ්වාස කරන සේවාග්‍රාහක සිදුවීම් නොයවනු ඇත.</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 IPv6 ලිපිනයකි; සේවාදායක ධාවනය වන්නේ IPv4 සමඟ පමණි</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>ඒවායේ ආරම්භක ස්ක්‍රිප්ටය -Djava.net.preferIPv4Stack=true සකසයි.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>IPv4 ලිපිනය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>වෙනත් සේවාදායකයක් එම මොහොතේම හිස් පරිශීලක දත්ත සමුදාය පිරවීය</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>මෙම සේවාදායකය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>එය භාවිත කරන වැඩසටහන නවත්වා සේවාදායකය නැවත ආරම්භ කරන්න, නැතහොත් නෝඩයට වෙනත් තොට ඔෆ්සෙට් අගයක් දෙන්න</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>වෙබ් තොට දැනටමත් භාවිතයේ ඇත; එබැවින් කිසිවෙකුට මෙම සේවාදායකයේ කොන්සෝලයට ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>ප්‍රතිසාධනය කළ උපස්ථ ඉවත් කරන්න; ඒවායේ තවමත් මුරපද අඩංගු වේ</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>යෝජනා ක්‍රමය</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 යනු %2 හි ධාවක පන්තියයි, %3 හි නොවේ</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>දත්ත සමුදා පරිශීලක ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>කෝෂ්ඨයේ පරිශීලක ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>වෙනත් යෙදවීමක් අවසන් වී නැත (%1). කෙසේ වුවත් ඉදිරියට යන්නද?</translation>
    </message>
    <message>
        <source>nothing was changed; --yes answers the question</source>
        <translation>කිසිවක් වෙනස් නොවීය; --yes ප්‍රශ්නයට පිළිතුරු දෙයි</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <translation>%1, %2 සිට</translation>
    </message>
    <message>
        <source>Another deployment is running here: %1</source>
        <translation>මෙහි වෙනත් යෙදවීමක් සිදු වේ: %1</translation>
    </message>
    <message>
        <source>is being checked</source>
        <translation>පරීක්ෂා කෙරෙමින්</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>එහි ගොනු වෙනස් වේ</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>වෙනස් වූ ගොනු සමඟ නැවත ආරම්භ වේ</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>එහි පෙර ගොනු ප්‍රතිසාධනය වේ</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>නවතී, පෙර ගොනු ප්‍රතිසාධනය වේ</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 හි “%2” ඇත, නමුත් “%3” අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>එහි “%1” සකසන්න</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. එය %2 වෙතින් බාගෙන සැලැස්මට ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>නැති jar ගොනු Maven මගින් බාගෙන ඇතුළත් කරයි</translation>
    </message>
    <message>
        <source>Draws the flow of events in 16:9, for a presentation</source>
        <translation>ඉදිරිපත් කිරීමක් සඳහා සිදුවීම් ප්‍රවාහය 16:9 ලෙස අඳියි</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>සෑම ESB නෝඩයකම conf/synapse.properties හි මෙම පේළිය ප්‍රතිස්ථාපනය කරන්න. ඉන්පසු ESB යළි අරඹන්න.</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 තනි සේවාදායකයකි</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>පොකුරක් සෑදීමට දෙවන නෝඩයක් එක් කරන්න</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 ගණන් ගන්නේ ගණපූරණයට පමණි</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup මෙම සේවාදායකය හෝ සාමාජික ලැයිස්තු වෙනස් නොකරයි.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>දත්ත සමුදා ධාරකය</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>දත්ත සමුදා පෝට් එක</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>දත්ත සමුදා පරිශීලකයා</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>බාගැනීමේ checksum අගය වැරදියි</translation>
    </message>
    <message>
        <source>Maven is not installed on this computer</source>
        <translation>මෙම පරිගණකයේ Maven ස්ථාපනය කර නැත</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven අසාර්ථක විය. හේතුව බැලීමට ධාවනය කරන්න: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>ප්‍රකාශකයෝ</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>ගබඩා</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>පුවරු පරිශීලකයෝ</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>වෙනම දත්ත සමුදා නව පොකුරකට පමණක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup %1 දත්ත සමුදා කළමනාකරණය නොකරයි</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>භාවිත වන්නේ %1 පමණි</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>එක් ධාරකයක් හෝ %1 සහිත JDBC URL එකක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 ස්වයං-අත්සන් කළ සහතික ප්‍රතික්ෂේප කරයි</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>JDBC URL එකට encrypt=true හෝ encrypt=false එක් කරන්න</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>සැලැස්ම එක් එක් නෝඩයේ සැකසුම් තබා ගනී. නව නෝඩයක් එක් නොවනු ඇත.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>වගු නාමයක් මෙම Oracle අනුවාදයට දිග වැඩියි</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>දත්ත සමුදා සේවාදායකය ප්‍රවේශය ප්‍රතික්ෂේප කළා: පරිශීලකයා, මුරපදය හෝ ධාරකය වැරදියි, නැතහොත් Secure Vault සටහනක් නැත</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>README හි පරිදි ධාවකයේ jar ගොනුව එක් කර සේවාදායකය යළි අරඹන්න</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>carbon.xml හි KeyAlias, keytool -list සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>නිෂ්ක්‍රීය නෝඩය ඇරඹෙන අතරතුර හානියක් නැත</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>සේවාදායකයේ සහතිකය සේවාලාභියාගේ client-truststore.jks වෙත ආයාත කරන්න</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Oracle හි PROCESSES පරාමිතිය වැඩි කරන්න</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>සම්බන්ධතාවක එක් පසක් අනෙකාගේ සහතිකය විශ්වාස නොකරයි</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark නැවතී ඇත, උදාහරණයක් ලෙස දත්ත සමුදා බිඳවැටීමකින් පසු</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>JDBC ධාවකය නැත</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>නෝඩයේ සිට දත්ත සමුදා සේවාදායකය වෙත ළඟා විය නොහැක</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>දත්ත සමුදා සේවාදායකයේ සම්බන්ධතා වැඩියි</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>carbon.xml හි යතුරු අන්වර්ථ නාමය keystore හි නැති විය හැක</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>සේවා නාමය හෝ SID Oracle සේවාදායකයේ නැත</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Oracle 12.2 හෝ පසු අනුවාදයක් භාවිත කරන්න</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>මෙම නෝඩය ඉවත් වූ සුචිකාරකයක් එනතුරු රැඳී සිටියා</translation>
    </message>
    <message>
        <source>Compares the plan with the snapshots, the installation folders on this computer, or the original files. Exit code 1: there are differences.</source>
        <translation>සැලැස්ම ස්නැප්ෂොට්, මෙම යන්ත්‍රයේ ස්ථාපන ෆෝල්ඩර හෝ මුල් ගොනු සමඟ සසඳයි. පිටවීමේ කේතය 1: වෙනස්කම් ඇත.</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>මඟහැරිණි; %1 මෙම ප්‍රශ්නයට පිළිතුරු දෙයි: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>පොකුරේ තවත් ධාරක %nකට පුරනය වන්නද?</numerusform>
            <numerusform>පොකුරේ තවත් ධාරක %nකට පුරනය වන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>%1 හි sudo සඳහා මුරපදය</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>මඟහැරිණි: %1 සඳහා sudo මුරපදයක් හෝ වෙනත් SSH පරිශීලකයෙක් අවශ්‍යයි</translation>
    </message>
    <message>
        <source>USER@HOST of a node, or the installation folders or snapshots of all nodes</source>
        <translation>එක් නෝඩයක USER@HOST, නැතහොත් සියලු නෝඩවල ස්ථාපන ෆෝල්ඩර හෝ ස්නැප්ෂොට්</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>නොවිමසා අනෙක් සාමාජිකයන් වෙත පුරනය වෙයි</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>නෝඩයක ස්නැප්ෂොට් එකක් සාදන ස්ක්‍රිප්ටයක් පෙන්වයි</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>ස්නැප්ෂොට් එකක මුරපද රහිත වින්‍යාසය අඩංගු වේ. `das-setup import` එය කියවයි.</translation>
    </message>
    <message>
        <source>%1: %2 needs passwords that its snapshot lacks; run `das-setup apply` on the node</source>
        <translation>%1: %2 සඳහා ස්නැප්ෂොට් එකේ නැති මුරපද අවශ්‍යයි; නෝඩයේ `das-setup apply` ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 ගන්නේ %2 හි සැකසුම්ය, එහෙත් එහි ගොනු මෙම යන්ත්‍රයේ නැත; SSH හරහා යොදවන්න, නැතහොත් %2 හි ස්නැප්ෂොට් එකක් දෙන්න</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>%1 හි පරිදි</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%2 හි භූමිකා වෙනස් නිසා %1 පිටපත් නොකෙරේ</translation>
    </message>
    <message>
        <source>%1 needs the passwords and keystores of %2; deploy over SSH, or create its snapshot with snapshot.sh --with-secrets</source>
        <translation>%1 සඳහා %2 හි මුරපද සහ යතුරු ගබඩා අවශ්‍යයි; SSH හරහා යොදවන්න, නැතහොත් snapshot.sh --with-secrets මඟින් එහි ස්නැප්ෂොට් එක සාදන්න</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 දැනටමත් ස්ථාපනය කර ඇත; සම්පූර්ණ ඇසුරුම රහිතව බන්ඩල සාදන්න</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 ධාවනය නොවේ</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>එය ආරම්භ කිරීමට සැලැස්ම යොදවන්න</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>ස්නැප්ෂොට් එක අසම්පූර්ණයි හෝ සංස්කරණය කර ඇත; එය යළි සාදන්න</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>සේවාදායක කිහිපයක් අඩංගුයි; ඉන් එකක ෆෝල්ඩරය snapshot.sh වෙත දෙන්න</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 හි වින්‍යාසය නැති වී ඇත; එය සැකසුම් ගත යුතු නෝඩය තෝරන්න (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 නව නෝඩයකි; නිෂ්පාදන ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>%1 සාමාජිකයා ආයාත නොවීය</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>එහි ලිපිනයද ඇතුළත් කර යළි ආයාත කරන්න</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>කිසිදු නෝඩයක් ආයාත නොවීය</translation>
    </message>
    <message>
        <source>sent no snapshot in time</source>
        <translation>නියමිත වේලාවට ස්නැප්ෂොට් එකක් එව්වේ නැත</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>පොකුරු කිහිපයක සේවාදායක ධාවනය කරයි; ඉන් එකක් ඇතුළත් කරන්න: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>මෙම පොකුරේ කිසිදු සේවාදායකයක් හමු නොවීය</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 ගන්නේ %2 හි සැකසුම්ය, එහෙත් එය වෙනත් නෝඩයක් නොවේ</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 මුල් ගොනුවලින් ආරම්භ වනු ඇත</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>අනෙක් නෝඩවල යතුරු ගබඩා, පරිශීලක ගබඩා සහ jar එයට නොලැබෙනු ඇත.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>%1 හි සැකසුම් ගන්න</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>සෑම නව නෝඩයකටම ධාවනය වන නෝඩයක සැකසුම් ගැනීමට සලස්වන්න (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 මඟහැරිය නොහැක: නව නෝඩයක් එහි සැකසුම් ගනී</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>නවතී</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>දත්ත සමුදා මුරපදය වෙනස් වන නිසා අනෙක් සියල්ල සමඟ එකවර නැවත ආරම්භ වේ</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 ඇත්තේ වෙනත් ධාරකයක (%2) ය; SSH හරහා යොදවන්න, නැතහොත් බන්ඩල සාදන්න</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>4g හෝ 2048m වැනි heap ප්‍රමාණයක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>%1 ට අඩුවෙන් Java ආරම්භ නොවේ; විශාල heap ප්‍රමාණයක් ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>එක් එක් බන්ඩලයේ README.md විස්තර කරන පරිදි SVN සේවාග්‍රාහක පුස්තකාල</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>සේවාදායකය(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>දත්ත සමුදා ඇති සේවාදායක වර්ගය. URL, ධාවකය, නම් සහ විධාන එය අනුව වෙනස් වේ.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>ධාරකය(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>සෑම දත්ත මූලාශ්‍රයකම URL හි ඇති, දත්ත සමුදා සේවාදායකයේ යන්ත්‍රය. සෑම නෝඩයක්ම මෙම නමින් එයට ළඟා විය යුතුය: localhost යෙදුවහොත් එක් එක් නෝඩය තමන්ගේම සේවාදායකයක් සොයනු ඇත. fail-over සඳහා ධාරක කිහිපයක් ඇත්නම්, කොමා යොදා එකක් පසුපස එකක් ලියන්න.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>තොට(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>එම URL වලම ඇති, දත්ත සමුදා සේවාදායකයේ තොට.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>පරිශීලක(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>සෑම නෝඩයකින්ම මෙම දත්ත සමුදා සඳහා සියලු වරප්‍රසාද අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>සේවාව(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>සේවාදායකයේ listener දන්නා සේවාව, සෑම URL එකකම. SID එකක් ලියන්නේ :SID ලෙසය.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Instance(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>නම් කළ SQL Server instance එකක්, සෑම URL එකකම තොට වෙනුවට. එම තොටේ ඇති එක සඳහා හිස්ව තබන්න.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>සෑම දත්ත මූලාශ්‍රයකම JDBC URL එක, ධාවකයේ විකල්ප සමඟ. එහි මුරපදයක් නොතිබිය යුතුය.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>දත්ත සමුදාය(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>සිදුවීම් ඇති දත්ත සමුදාය, analytics-datasources.xml හි WSO2_ANALYTICS_EVENT_STORE_DB හි URL හි ඇති පරිදි.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase master(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>master හි නම සහ තොට: analytics-datasources.xml හි hbase.master.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>මෙම සියලු ධාරකවල තොට, සාමාන්‍යයෙන් 2181. analytics-datasources.xml හි hbase.zookeeper.property.clientPort සකසයි.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNode(&amp;E)</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, NameNode හි නම සහ තොට: analytics-datasources.xml හි fs.default.name.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>දත්ත ෆෝල්ඩරය(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>analytics-datasources.xml හි dfs.data.dir: Hadoop යන්ත්‍ර HDFS හි තම කොටස තබන තැන, ඒවායේම වින්‍යාසයේ ඇති පරිදි.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>කෝෂ්ඨයේ URL(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>සෑම නෝඩයකම carbon.xml හි SvnUrl. එයට ළඟා විය නොහැකි නෝඩයකට, යොදවන දෙයින් කිසිවක් නොලැබේ.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>පරිශීලක(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>සෑම නෝඩයකම carbon.xml හි SvnUser. ලිවීමේ අවසරය නොමැතිව කිසිවක් commit නොවේ.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>URL එකට tenant හැඳුනුම එක් කරන්න(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>සෑම නෝඩයකම carbon.xml හි SvnUrlAppendTenantId. එය නොමැතිව සියලු tenant එක් ෆෝල්ඩරයක් බෙදාගන්නා අතර ඔවුන්ගේ artifact මිශ්‍ර වේ.</translation>
    </message>
    <message>
        <source>No&amp;de that commits</source>
        <translation>commit කරන නෝඩය (&amp;G)</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>carbon.xml හි AutoCommit: මෙම නෝඩයේ සක්‍රියයි, අනෙක් සියල්ලේ අක්‍රියයි. යොදවන්න මෙහි පමණි; වෙනත් නෝඩයක යොදවන දේ එහිම රැඳේ.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>පොකුරේ වසම(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>සෑම නෝඩයකම axis2.xml හි පොකුරේ වසම. වෙනත් වසමක් ඇති නෝඩයක් ආරම්භ වුවද කිසිදා එක් නොවේ.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>මුරපද Secure Vault හි තබාගන්න(&amp;V)</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>වින්‍යාස ගොනුවලට මුරපද වෙනුවට අන්වර්ථ නාම ලැබේ. නෝඩයක ciphertool.sh ධාවනය කරන තෙක් එහි සේවාදායකයට ඒවා කියවිය නොහැක.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark master ගණන(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>Analyzer නෝඩවල spark-defaults.conf හි carbon.spark.master.count. මෙතරම් Analyzer නෝඩ ගණනක් ධාවනය වන තෙක් Spark රැඳී සිටී: අංකය වැඩි නම් එය කිසිදා ආරම්භ නොවේ.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>සංකේත සබැඳිය(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>Analyzer නෝඩවල spark-defaults.conf හි carbon.das.symbolic.link. සබැඳිය නැත්නම් හෝ වෙනත් තැනකට යොමු වේ නම්, Spark හට සේවාදායකයේ පුස්තකාල හමු නොවේ. සියලු ස්ථාපන ෆෝල්ඩරවල පෙත එකම නම් මෙය හිස්ව තබන්න.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>සිදුවීම් සැකසුම් තත්ත්වය සුරකින්න(&amp;E)</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Receiver වල event-processor.xml හි persistence සකසයි. සේවාදායකය cep_persistence හි ගොනු කිසිදා මකන්නේ නැත.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>නෝඩය</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>receiver1 වැනි කෙටි නමක්. එය සෑම ලැයිස්තුවකම බන්ඩලය සහ නෝඩය නම් කරයි; නිෂ්පාදනයේ කිසිදු ගොනුවක එය නැත.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>ලිපිනය</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>axis2.xml හි localMemberHost; අනෙක් සියලු නෝඩවල සාමාජික ලැයිස්තුවේ පේළියක් ද වේ. localhost හෝ අනෙක් නෝඩ ළඟා නොවන ලිපිනයක් නම් නෝඩය තනිව පවතී.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>පොකුරේ තොට</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>axis2.xml හි localMemberPort; ඔෆ්සෙට් අගය එය වෙනස් නොකරයි. එය සියලු නෝඩ අතර විවෘත විය යුතු අතර, එක් ලිපිනයක ඇති නෝඩ දෙකකට වෙනස් තොටවල් අවශ්‍යය.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>තොට ඔෆ්සෙට්</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>carbon.xml හි Offset; සේවාදායකයේ තොටවලට එකතු වේ. එක් යන්ත්‍රයක ඇති නෝඩවලට තොටවල් දෙකක් නොගැටෙන ඔෆ්සෙට් අගයන් අවශ්‍යය; නැතහොත් දෙවැන්න ආරම්භ නොවේ.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Heap ප්‍රමාණය</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>wso2server.sh හි -Xmx සකසයි, උදා: 4g හෝ 2048m. දැනට ඇති ප්‍රමාණය තබා ගැනීමට හිස්ව තබන්න.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>ධාරක නාමය</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>carbon.xml හි HostName: පුද්ගලයන්ට සහ සේවාග්‍රාහකයන්ට ලැබෙන සබැඳිවල නම. එය විසඳෙන්නේ නැති තැන සබැඳි කිසිවකට යොමු නොවේ.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>කළමනාකරණ ධාරක නාමය</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>carbon.xml හි MgtHostName: කළමනාකරණ කොන්සෝලයේ නම.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>දත්ත සමුදාය</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>නෝඩයේම රෙජිස්ට්‍රිය: master-datasources.xml හි WSO2_CARBON_DB. නෝඩ දෙකක් එක් දත්ත සමුදායක් භාවිත කළහොත් එකිනෙකාගේ රෙජිස්ට්‍රිය නරක් කරයි. “දත්ත සමුදා” පිටුව සෑම රෙජිස්ට්‍රියක්ම home හි තබන තාක් එය භාවිත නොවේ.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>ස්ථාපන ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>දිගහැරි නිෂ්පාදන ඇසුරුම ඇති නෝඩයේ ෆෝල්ඩරය (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>සැකසුම් මූලාශ්‍රය</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>නව හෝ නැති වූ නෝඩයක් සඳහා: එයට වින්‍යාසය, යතුරු ගබඩා සහ jar ලබා දෙන නෝඩය.</translation>
    </message>
    <message>
        <source>Users: HTTPS %1</source>
        <translation>පරිශීලකයන්: HTTPS %1</translation>
    </message>
    <message>
        <source>Get them with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>&quot;jar බාගන්න&quot; හෝ bundle --fetch-jars මගින් ඒවා ලබා ගන්න</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>%1 හි ඇති SVN සේවාග්‍රාහක පුස්තකාල භාවිත කරන්න</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>%1 හි heap ප්‍රමාණය වලංගු නැත: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>සේවාදායකය ආරම්භ කිරීමට Java ට අවම වශයෙන් 256m අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 සඳහා SVN සේවාග්‍රාහක පුස්තකාල අවශ්‍යයි</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 සඳහා SVN සේවාග්‍රාහක පුස්තකාල අවශ්‍යයි</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>සිදුවීම් ලබාගෙන ගබඩා කරයි; -receiverNode සමඟ ආරම්භ වේ.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>ගබඩා කළ සිදුවීම් සෙවිය හැකි කරයි; -indexerNode සමඟ ආරම්භ වේ.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Spark ස්ක්‍රිප්ට ධාවනය කරයි; -analyzerNode සමඟ ආරම්භ වේ.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>ප්‍රතිඵල පරිශීලකයන්ට පෙන්වයි.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>ඔෆ්සෙට් අගයෙන් ගණනය කළ කළමනාකරණ කොන්සෝලයේ තොට.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>“%1” අංකයක් නොවේ</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 ගණනය කෙරේ</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>“%1” යනු yes හෝ no නොවේ</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>එහි .subversion ෆෝල්ඩරය සාදා, මෙම පරිශීලකයා එහි හිමිකරු කරන්න</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>සැලැස්මේ මෙම නෝඩයේ heap ප්‍රමාණය වැඩි කර, පසුව යොදවන්න</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>SVN සේවාග්‍රාහකයට සේවාදායක පරිශීලකයාගේ මුල් ෆෝල්ඩරයට ලිවිය නොහැක</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: verify again in two minutes</source>
        <translation>සියලු සුචිකාරක ආරම්භ කරන්න. රැඳී සිටින අතරතුර මෙම නෝඩය නව සාමාජිකයන් ප්‍රමාද වී සටහන් කළ හැක: මිනිත්තු දෙකකින් නැවත තහවුරු කරන්න</translation>
    </message>
    <message>
        <source>Lists the values that differ from another plan</source>
        <translation>වෙනත් සැලැස්මකින් වෙනස් වන අගයන් ලැයිස්තුගත කරයි</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>අනෙක් සියල්ල සමඟ එකවර නැවත ආරම්භ වේ; දත්ත සමුදාය පෙර මුරපදය පිළිගත යුතුය</translation>
    </message>
    <message>
        <source>Get %1 (%2) with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>&quot;jar බාගන්න&quot; හෝ bundle --fetch-jars මගින් %1 (%2) ලබා ගන්න</translation>
    </message>
    <message>
        <source>%1 is not on this computer, so its files and jars are not checked</source>
        <translation>%1 මෙම පරිගණකයේ නැති නිසා එහි ගොනු සහ JAR පරීක්ෂා නොකෙරේ</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 සම්බන්ධ නොවනු ඇත: සැලැස්ම axis2.xml හි සාමාජිකත්ව සැකසුම් තබා ගන්නා නමුත් මුල් ගොනුවේ ඒවා නැත. සැකසුම් ගන්නා නෝඩය තෝරන්න (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>%2 හි %1 දත්ත මූලාශ්‍රය වෙනස් නොකෙරේ; නව ලිපිනය හෝ මුරපදය එහිද ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8, සහ සේවාදායකය ධාවනය කරන ගිණුම සඳහා JAVA_HOME</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>%1 හි %2 පේළියේද</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 නිවේදනය කරන්නේ %2 නමුත් ලැයිස්තුවල ඇත්තේ %3 ලෙසය</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>මෙම පේළිය හෝ සාමාජික ලැයිස්තු නිවැරදි කරන්න</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 හි Data Analytics Server ඇති නමුත් තවම සහාය නොදක්වයි</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>නව නෝඩයක් සඳහා එහි වගු සාදා ධාවකය අතින් එක් කරන්න</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: axis2.xml හි පොකුරේ සාමාජිකත්ව සැකසුම් නැත</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>ගණපූරණයට ගණන් ගන්නා සේවාදායකය සැලැස්මේ නැත</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>වසම හෝ ලිපිනයක් වෙනස් කරන්නේ නම්, එහිද වෙනස් කරන්න</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>ධාවනය වී ඇති නෝඩ වින්‍යාස රෙජිස්ට්‍රිය පැරණි දත්ත සමුදායේම තබා ගනී</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>දේශීය රෙජිස්ට්‍රිය සවි කිරීම මතක තබා ගනී.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>මුල් ඇසුරුම භාවිත කරන්න. ස්ථාපිත නෝඩ සඳහා ඒවායේ ස්නැප්ෂොට් ආයාත කරන්න</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>සහතිකයක් කල් ඉකුත් වී ඇත</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>සහතිකයක් වෙනත් ධාරක නාමයකට නිකුත් කර ඇත</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>ස්ක්‍රිප්ටයක් නොපවතින සිදුවීම් වගුවක් කියවයි</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>දර්ශකයක් DB2 හි පිටු ප්‍රමාණයට වඩා දිගය</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>සහතිකයේ ඇති නමෙන් සම්බන්ධ වන්න, නැතහොත් සහතිකය ප්‍රතිස්ථාපනය කරන්න</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>32 K පිටු ප්‍රමාණයකින් දත්ත සමුදාය සාදන්න</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Receiver නෝඩ දෙකෙහිම එකම ක්‍රියාත්මක සැලසුම් යොදන්න</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>එම වගුවේ ප්‍රවාහය යොදන්න, නැතහොත් ස්ක්‍රිප්ටය ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>මෙම පේළියට පහළින් ඇති හේතුව කියවන්න, නැතහොත් metrics.xml හි JDBC වාර්තාකරණය අක්‍රිය කරන්න</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>keystore හි සහ සේවාලාභීන්ගේ truststore වල එය ප්‍රතිස්ථාපනය කරන්න</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>වින්‍යාසයේ ඇති මුරපදය keytool -list මගින් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>දත්ත සමුදාය ප්‍රමිතික ප්‍රතික්ෂේප කළේය. සිදුවීම්වලට බලපෑමක් නැත</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>නිෂ්ක්‍රිය නෝඩයේ සක්‍රිය නෝඩයේ ක්‍රියාත්මක සැලසුම් නැත</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>keystore එකක මුරපදය වැරදියි</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>රෙජිස්ට්‍රියට එහි දත්ත සමුදාය භාවිත කළ නොහැක</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or run `das-setup apply` on its host</source>
        <translation>%1 ලිපිනයක් නැති තනි සේවාදායකයකි; බන්ඩලයක් සාදන්න, නැතහොත් එහි ධාරකයේ `das-setup apply` ධාවනය කරන්න</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 නැත; --secrets FILE භාවිත කරන්න</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>මෙම භූමිකාවේ අනෙක් නෝඩ ආරම්භ කරන්න. ඒවා ක්‍රියාත්මක නම්, මෙය නැවත ආරම්භ කරන්න</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>අද %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>ඊයේ</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>ඇත</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>හිස් ය</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>වගු %nක් ඇත</numerusform>
            <numerusform>වගු %nක් ඇත</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>පසුව වෙනස් විය</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>පරීක්ෂා වෙමින්</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>තවම නැත</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%2න් %1ක් තවම නැත</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>සියල්ල ඇත</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>දෝෂ %nක්</numerusform>
            <numerusform>දෝෂ %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>අනතුරු ඇඟවීම් %nක්</numerusform>
            <numerusform>අනතුරු ඇඟවීම් %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>සම්පූර්ණයි</translation>
    </message>
    <message>
        <source>running</source>
        <translation>ධාවනය වෙමින්</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>අගුළු දමා ඇත</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>අවශ්‍ය නැත</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>තවම බලා නැත</translation>
    </message>
    <message>
        <source>Today, %1</source>
        <translation>අද, %1</translation>
    </message>
    <message>
        <source>Yesterday, %1</source>
        <translation>ඊයේ, %1</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>අද, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>ඊයේ, %1</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>ප්‍රතිසාධනය විය</translation>
    </message>
    <message>
        <source>Restored to the files before %1</source>
        <translation>%1 ට පෙර ගොනු වෙත ප්‍රතිසාධනය විය</translation>
    </message>
    <message>
        <source>First deployment</source>
        <translation>පළමු යෙදවීම</translation>
    </message>
    <message>
        <source>Deployed with node bundles</source>
        <translation>නෝඩ බන්ඩල මගින් යොදවන ලදී</translation>
    </message>
    <message>
        <source>Deployed on this computer</source>
        <translation>මෙම පරිගණකයේ යොදවන ලදී</translation>
    </message>
    <message>
        <source>Deployed on this computer: %1</source>
        <translation>මෙම පරිගණකයේ යොදවන ලදී: %1</translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes over SSH</source>
        <translation>
            <numerusform>SSH හරහා නෝඩ %nකට යොදවන ලදී</numerusform>
            <numerusform>SSH හරහා නෝඩ %nකට යොදවන ලදී</numerusform>
        </translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>පෙර යෙදවීමක් බාධා විය. පළමුව එය ප්‍රතිසාධනය කරන්න: අනෙක් ටැබයේ “මෙම පරිගණකයේ” තෝරන්න</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1, URL එක අනුව</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 හි %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections not tested</source>
        <translation>
            <numerusform>සම්බන්ධතා %nක් පරීක්ෂා කර නැත</numerusform>
            <numerusform>සම්බන්ධතා %nක් පරීක්ෂා කර නැත</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>පරීක්ෂා වෙමින්, %2න් %1. ඔබට දිගටම වැඩ කළ හැක.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>%1 ට කළ පරීක්ෂාවෙන් පසු වෙනස් වී ඇත</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>%1 ට නැවැත්විණි. %2</translation>
    </message>
    <message>
        <source>Tested at %1 in %2. %3</source>
        <translation>%1 ට %2 කින් පරීක්ෂා විය. %3</translation>
    </message>
    <message numerus="yes">
        <source>%n connections failed</source>
        <translation>
            <numerusform>සම්බන්ධතා %nක් අසාර්ථකයි</numerusform>
            <numerusform>සම්බන්ධතා %nක් අසාර්ථකයි</numerusform>
        </translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 දෙවරක් ඇත</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>“%1” භූමිකාවක් නොවේ</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>භූමිකා</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>මඟහරින්න</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>%1 වන තීරුව</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>සමත්</translation>
    </message>
    <message>
        <source>warned</source>
        <translation>අනතුරු ඇඟවීම්</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>අසාර්ථක</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>මඟහැර ඇත</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>පරීක්ෂා නොවීය: නැවැත්විණි</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>රැඳී සිටී</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>දත්ත සමුදා %nක් සාදන්න...</numerusform>
            <numerusform>දත්ත සමුදා %nක් සාදන්න...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>සැකසුම පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>මෙවැනි තවත් %1ක්</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>මි.තත්. %1</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 නිෂ්පාදන ඇසුරුමක් ලෙස භාවිත කළ නොහැක</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>නිෂ්පාදන ඇසුරුමේ zip හෝ ෆෝල්ඩරය තෝරන්න. එය නැතිව ද ඉදිරියට යා හැක.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>bin/version.txt මගින් හඳුනාගන්නා ලදී. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>මෙම ඇසුරුම කුමන අනුවාදයද?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>එහි ගොනු අනුවාද කිහිපයකට ගැළපේ.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>මෙයින් දැක්වෙන්නේ නෝඩ %1කට වඩා වැඩි ගණනකි</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>අංකයක් අඩුය</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>පරාසයේ අවසානයක් නැත</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>පරාසය ආරම්භයට පෙර අවසන් වේ: %1, %2 ට වඩා අඩුය</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>“]” වරහනට ආරම්භයක් නැත</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>“[” වරහන වසා නැත</translation>
    </message>
    <message>
        <source>no log chosen</source>
        <translation>ලොගයක් තෝරා නැත</translation>
    </message>
    <message>
        <source>not a server log</source>
        <translation>සේවාදායක ලොගයක් නොවේ</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>කියවිය නොහැක</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>ආරම්භ වෙමින්</translation>
    </message>
    <message>
        <source>started</source>
        <translation>ආරම්භ විය</translation>
    </message>
    <message>
        <source>joined</source>
        <translation>එක් විය</translation>
    </message>
    <message>
        <source>read</source>
        <translation>කියවිණි</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>කියවමින්</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>a count</comment>
        <translation>%2න් %1</translation>
    </message>
    <message>
        <source>  |  </source>
        <comment>between two clusters</comment>
        <translation>  |  </translation>
    </message>
    <message>
        <source>Cannot read the logs</source>
        <translation>කිසිදු ලොගයක් කියවිය නොහැක</translation>
    </message>
    <message>
        <source>%1 is not a server log.</source>
        <translation>%1 හි සේවාදායකයක පේළි කිසිවක් නැත.</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>තවම ආරම්භ කර නැත</translation>
    </message>
    <message>
        <source>Start the nodes. If they run on other hosts, choose copies of their logs, or drop them here.</source>
        <translation>නෝඩ ආරම්භ කරන්න. ඒවා වෙනත් ධාරකවල ධාවනය වේ නම්, ලොගවල පිටපත් තෝරන්න, නැතහොත් මෙහි දමන්න.</translation>
    </message>
    <message>
        <source>No logs found</source>
        <translation>කිසිදු ලොගයක් නොදනී</translation>
    </message>
    <message>
        <source>Choose each node&apos;s wso2carbon.log, or drop the files here.</source>
        <translation>එක් එක් නෝඩයේ wso2carbon.log තෝරන්න, නැතහොත් ගොනු මෙහි අතහරින්න.</translation>
    </message>
    <message>
        <source>Missing: %1.</source>
        <translation>අඩු: %1.</translation>
    </message>
    <message>
        <source>The node has started</source>
        <translation>නෝඩය ආරම්භ වී ඇත</translation>
    </message>
    <message>
        <source>The node has not started</source>
        <translation>නෝඩය තවම ආරම්භ වී නැත</translation>
    </message>
    <message>
        <source>All %1 nodes have joined the cluster</source>
        <translation>නෝඩ %1ම එකම පොකුරේ ඇත</translation>
    </message>
    <message>
        <source>No nodes have joined yet</source>
        <translation>තවම කිසිදු නෝඩ දෙකක් එකම පොකුරේ නැත</translation>
    </message>
    <message>
        <source>Nothing to verify</source>
        <translation>තවම සත්‍යාපනය කිරීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>The plan has no nodes.</source>
        <translation>සැලැස්මේ නෝඩ නැත.</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>ලොග කියවමින්</translation>
    </message>
    <message>
        <source>Reading the log of %1</source>
        <translation>%1 හි ලොගය කියවමින්</translation>
    </message>
    <message>
        <source>You can keep working. Leaving this page stops reading.</source>
        <translation>ඔබට දිගටම වැඩ කළ හැක. පිටුවෙන් ඉවත් වුවහොත් කියවීම නවතී.</translation>
    </message>
    <message>
        <source>Logs not read</source>
        <translation>තවම කිසිවක් කියවා නැත</translation>
    </message>
    <message>
        <source>The nodes form more than one cluster</source>
        <translation>අදහස් කළේ එක් පොකුරකි, එහෙත් එකකට වඩා ඇත</translation>
    </message>
    <message>
        <source>No log chosen</source>
        <translation>ලොගයක් තෝරා නැත</translation>
    </message>
    <message>
        <source>No node has started</source>
        <translation>තවම කිසිදු නෝඩයක් ආරම්භ වී නැත</translation>
    </message>
    <message numerus="yes">
        <source>%n errors in the cluster</source>
        <translation>
            <numerusform>පොකුරේ දෝෂ %nක්</numerusform>
            <numerusform>පොකුරේ දෝෂ %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>Errors are listed first.</source>
        <translation>වැරදි දේ මුලින්ම ඇත.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>ආරම්භ විය</translation>
    </message>
    <message>
        <source>%1 of %2 joined</source>
        <translation>%2න් %1ක් එක් විය</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n warnings</source>
        <translation>
            <numerusform>%1, අනතුරු ඇඟවීම් %nක්</numerusform>
            <numerusform>%1, අනතුරු ඇඟවීම් %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>The logs are updated while this page is open.</source>
        <translation>මෙම පිටුව විවෘතව ඇති තාක් ලොග නිරීක්ෂණය කෙරේ.</translation>
    </message>
    <message>
        <source>No issues in the logs. They are updated while this page is open.</source>
        <translation>ලොගවල වැරදි කිසිවක් නොපෙන්වයි. මෙම පිටුව විවෘතව ඇති තාක් ඒවා නිරීක්ෂණය කෙරේ.</translation>
    </message>
    <message>
        <source>The node failed to start</source>
        <translation>නෝඩය ඇරඹීම අසාර්ථක විය</translation>
    </message>
    <message>
        <source>Failed to start</source>
        <translation>ඇරඹීම අසාර්ථකයි</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes have not joined the cluster</source>
        <translation>
            <numerusform>නෝඩ %1න් %nක් පොකුරේ නැත</numerusform>
            <numerusform>නෝඩ %1න් %nක් පොකුරේ නැත</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 missing</source>
        <translation>
            <numerusform>%1න් %nක් අඩුය</numerusform>
            <numerusform>%1න් %nක් අඩුය</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 have joined so far</source>
        <translation>මෙතෙක් %2න් %1ක් එක් වී ඇත</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>තවම සත්‍යාපනය කර නැත</translation>
    </message>
    <message>
        <source>More than one cluster</source>
        <translation>පොකුරු එකකට වඩා ඇත</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>ඇරඹීම අසාර්ථකයි</translation>
    </message>
    <message>
        <source>Cannot copy the logs from the nodes</source>
        <translation>නෝඩවලින් ලොග් පිටපත් කළ නොහැකි විය</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>පොකුරේ නැත</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 සහ %2 දත්ත මූලාශ්‍රය %3 බෙදා ගනී; දෙකටම එකම දත්ත සමුදාය සහ පරිශීලකයා දෙන්න</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>%1 හි පරිශීලක ගබඩාව වෙනස් නොවේ; නව ලිපිනය හෝ මුරපදය එහිද ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>%1 හි මුරපදය %2 හි පවතී; අලුත් එකක් එහි සකසන්න</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 හි තවමත් පැරණි ලිපිනය %2 ඇත; එය මෙම නෝඩය නම් එහි වෙනස් කරන්න</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>යතුරු ගබඩාව %1 පිටපත් නොවේ; එය %2 වෙතින් පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>%1 ධාරකය භාවිත නොවේ</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>දත්ත සමුදායවලට ඒවායේම JDBC URL ඇත.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>එම URL වල ධාරකය වෙනස් කරන්න</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>මෙහි -Xms සංඛ්‍යාවක් නොවේ; මෙම ගොනුවේ heap ප්‍රමාණය වෙනස් කරන්න</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>මෙම ගොනුව පෙළ නොවේ: එය සම්පූර්ණයෙන්ම ප්‍රතිස්ථාපනය වේ.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>ගොනුවේ වෙනස</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ගොනු</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>පුවරුව අරින්න</translation>
    </message>
    <message>
        <source>Open console</source>
        <translation>කොන්සෝලය අරින්න</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>ප්‍රකාශක සැකසුම් පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>Sign in as the AdminUser of user-mgt.xml: originally admin, with the password admin.</source>
        <translation>user-mgt.xml හි AdminUser ලෙස පුරනය වන්න: මුලින් admin, මුරපදය admin.</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>ඇසුරුම කියවිය නොහැක</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>වෙනත් ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>ඇසුරුමට සහාය නැත</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>සහාය දක්වන ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>ඇසුරුමේ අනුවාදය නොදනී</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>ඇසුරුමේ අනුවාදය තෝරන්න</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>ඇසුරුම හමු නොවීය</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>වගු සාදන %1 ඇසුරුමේ නැත: බාගත කළ පරිදිම සම්පූර්ණ ඇසුරුම “source” ලෙස දෙන්න</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, %2 වන අනුලකුණේ</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>පොකුරේ සාමාජිකයන්</translation>
    </message>
    <message>
        <source>The number of other nodes in its cluster, according to all logs.</source>
        <translation>සියලු ලොග එක්ව සනාථ කරන පරිදි, අනෙක් නෝඩවලින් කීයක් එය සමඟ එකම පොකුරේ ඇත්ද යන්න.</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>නවතම පණිවිඩය</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>නොමැත; මුල් නිෂ්පාදන ඇසුරුමෙන් එය පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>සාමාන්‍ය ගොනුවක් නොවේ; ඒ වෙනුවට මුල් ගොනුව යොදන්න</translation>
    </message>
</context>
<context>
    <name>das::AddRangePopover</name>
    <message>
        <source>Roles</source>
        <translation>භූමිකා</translation>
    </message>
    <message>
        <source>New nodes</source>
        <translation>එක් කෙරෙන නෝඩ</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>සටහන</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>Add nodes</source>
        <translation>නෝඩ එක් කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>Add %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් එක් කරන්න</numerusform>
            <numerusform>නෝඩ %nක් එක් කරන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 addresses for %2 nodes</source>
        <translation>නෝඩ %2කට ලිපින %1ක්</translation>
    </message>
    <message>
        <source>%1 names for %2 nodes</source>
        <translation>නෝඩ %2කට නම් %1ක්</translation>
    </message>
    <message>
        <source>%1 host names for %2 nodes</source>
        <translation>නෝඩ %2කට ධාරක නාම %1ක්</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>තවම ලිපිනයක් නැත</translation>
    </message>
    <message>
        <source>new host</source>
        <translation>නව යන්ත්‍රය</translation>
    </message>
    <message>
        <source>same host as %1</source>
        <translation>%1 හි යන්ත්‍රය</translation>
    </message>
    <message>
        <source>%1 already exists</source>
        <translation>%1 දැනටමත් ඇත</translation>
    </message>
    <message>
        <source>Write a range as [1-7], or as [01-12] to keep the zeros.</source>
        <translation>පරාසයක් ලියන්නේ [1-7] ලෙසිනි; [01-12] හි බිංදු රැකේ.</translation>
    </message>
    <message>
        <source>Ports and port offsets are chosen without conflicts.</source>
        <translation>කිසිවක් නොගැටෙන සේ තොටවල් සහ ඔෆ්සෙට් අගයන් තෝරා ගැනේ.</translation>
    </message>
    <message>
        <source>Add nodes by range</source>
        <translation>පරාසයකින් නෝඩ එක් කරන්න</translation>
    </message>
    <message>
        <source>A&amp;ddresses</source>
        <translation>ලිපින(&amp;D)</translation>
    </message>
    <message>
        <source>Na&amp;mes</source>
        <translation>නම්(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Host names</source>
        <translation>ධාරක නාම(&amp;H)</translation>
    </message>
    <message>
        <source>Enter one address per new node, or one for all.</source>
        <translation>එක් එක් නව නෝඩයට ලිපිනයක්, නැතහොත් සියල්ලටම එක් යන්ත්‍රයක්.</translation>
    </message>
    <message>
        <source>Enter one name per new node, or one that counts up.</source>
        <translation>එක් එක් නව නෝඩයට නමක්, නැතහොත් අංකය වැඩි වන එක් නමක්.</translation>
    </message>
</context>
<context>
    <name>das::AllIssues</name>
    <message>
        <source>All issues</source>
        <translation>සියලු ගැටලු</translation>
    </message>
</context>
<context>
    <name>das::AnsibleTarget</name>
    <message>
        <source>Files for Ansible</source>
        <translation>Ansible සඳහා ගොනු</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ගොනුව</translation>
    </message>
    <message>
        <source>Folder for the Ansible files</source>
        <translation>Ansible ගොනු සඳහා ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>Inventory and playbooks that deploy the bundles, start the nodes and restore backups.</source>
        <translation>බන්ඩල බෙදාහරින, නෝඩ ආරම්භ කරන සහ පෙර තත්ත්වයට යන inventory එකක් සහ playbook.</translation>
    </message>
    <message>
        <source>&amp;Create Ansible files</source>
        <translation>Ansible ගොනු සාදන්න(&amp;C)</translation>
    </message>
    <message>
        <source>They contain no passwords: enter those in the Ansible vault. Existing settings and vaults are kept.</source>
        <translation>ඒවායේ මුරපද නැත: ඒවා Ansible vault හි ඇතුළත් කරන්න. පවතින සැකසුම් සහ vault තබා ගැනේ.</translation>
    </message>
    <message>
        <source>In %1, %2. Follow the steps in README.md.</source>
        <translation>%1 හි, %2. පියවර එහි README.md හි ඇත.</translation>
    </message>
    <message>
        <source>The Ansible files were not created</source>
        <translation>Ansible ගොනු සෑදුවේ නැත</translation>
    </message>
    <message>
        <source>Preparing host %1 of %2: %3</source>
        <translation>%2න් %1 වන ධාරකය සූදානම් කරමින්: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts</source>
        <translation>
            <numerusform>ධාරක %nක්</numerusform>
            <numerusform>ධාරක %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts will be created</source>
        <translation>
            <numerusform>ධාරක %nක් සඳහා Ansible ගොනු සාදනු ඇත</numerusform>
            <numerusform>ධාරක %nක් සඳහා Ansible ගොනු සාදනු ඇත</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts created</source>
        <translation>
            <numerusform>ධාරක %nක් සඳහා Ansible ගොනු සාදන ලදී</numerusform>
            <numerusform>ධාරක %nක් සඳහා Ansible ගොනු සාදන ලදී</numerusform>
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
        <translation>යෙදවූ සියලු ගොනු</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>ප්‍රතිසාධනයට පෙර පරීක්ෂා කෙරේ</translation>
    </message>
    <message>
        <source>no files</source>
        <translation>ගොනු නැත</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>නෝඩය</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>ප්‍රතිසාධනය කරන ගොනු</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ගොනු</translation>
    </message>
    <message>
        <source>Edited later</source>
        <translation>පසුව අතින් සංස්කරණය කළ දේ</translation>
    </message>
</context>
<context>
    <name>das::BackupsTarget</name>
    <message>
        <source>Backups</source>
        <translation>උපස්ථ</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>සෑදූ වේලාව</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>යෙදවීම</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>නෝඩ</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ගොනු</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>ප්‍රතිසාධනය කරන නෝඩ</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>වෙනස්කම් පෙන්වන්න(&amp;H)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>උපස්ථ කියවමින්</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>උපස්ථ කියවිය නොහැක</translation>
    </message>
    <message>
        <source>No backups yet</source>
        <translation>තවම උපස්ථ නැත</translation>
    </message>
    <message>
        <source>Select a backup</source>
        <translation>උපස්ථයක් තෝරන්න</translation>
    </message>
    <message>
        <source>The nodes already have these files</source>
        <translation>නෝඩවල දැනටමත් මෙම ගොනු ඇත</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>ප්‍රතිසාධනය කරන නෝඩ තෝරන්න</translation>
    </message>
    <message>
        <source>Restore the newer backup first</source>
        <translation>පළමුව නව උපස්ථය ප්‍රතිසාධනය කරන්න</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>නැවුම් කරන්න(&amp;F)</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>සෑම යෙදවීමකටම පෙර DAS Setup උපස්ථයක් සාදයි.</translation>
    </message>
    <message>
        <source>Select a backup, then the nodes to restore</source>
        <translation>උපස්ථයක්, පසුව ප්‍රතිසාධනය කරන නෝඩ තෝරන්න</translation>
    </message>
    <message>
        <source>Files as they were before %1</source>
        <translation>%1 ට පෙර තිබූ පරිදි ගොනු</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>SSH හරහා, පළමුව සේවාදායක නවතී. මෙය අහෝසි කිරීමට යළි යොදවන්න.</translation>
    </message>
    <message>
        <source>The current files are kept in a backup, so you can undo this.</source>
        <translation>වත්මන් ගොනු උපස්ථයක තබා ගන්නා බැවින් මෙය අහෝසි කළ හැක.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 හි සංස්කරණය කළ ගොනු ඇත: %2. ඒවා ද ප්‍රතිසාධනය වේ; සංස්කරණය කළ පිටපත් das-setup-backup හි තබා ගැනේ.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>%1 මඟහරින්න(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>සංස්කරණය කළ නෝඩ මඟහරින්න(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Restore nodes</source>
        <translation>නෝඩ ප්‍රතිසාධනය(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් ප්‍රතිසාධනය(&amp;R)</numerusform>
            <numerusform>නෝඩ %nක් ප්‍රතිසාධනය(&amp;R)</numerusform>
        </translation>
    </message>
    <message>
        <source>Restoring node %1 of %2</source>
        <translation>නෝඩය %1 / %2 ප්‍රතිසාධනය කරමින්</translation>
    </message>
    <message>
        <source>The files of each node before a deployment.</source>
        <translation>යෙදවීමකට පෙර එක් එක් නෝඩයේ ගොනු.</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>ප්‍රතිසාධනය කරන ගොනු: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>නෝඩ %nක් %1 ට පෙර ගොනු වෙත ප්‍රතිසාධනය විය</numerusform>
            <numerusform>නෝඩ %nක් %1 ට පෙර ගොනු වෙත ප්‍රතිසාධනය විය</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. Nothing was restored</source>
        <translation>නැවැත්විණි. කිසිවක් ආපසු තබා නැත</translation>
    </message>
    <message>
        <source>All nodes still have their current files.</source>
        <translation>සියලු නෝඩවල වත්මන් ගොනු එලෙසම ඇත.</translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>නෝඩ ප්‍රතිසාධනය නොවීය</translation>
    </message>
    <message>
        <source>To undo this, restore the newest backup.</source>
        <translation>මෙය අහෝසි කිරීමට නවතම උපස්ථය ප්‍රතිසාධනය කරන්න.</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Bundles</source>
        <translation>බන්ඩල</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>බන්ඩලය</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>බන්ඩල සඳහා ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>නෝඩ බන්ඩල(&amp;L)</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>බන්ඩලවල මුරපද ඇත. ආරක්ෂිත මාර්ගයකින් පමණක් බෙදාගන්න.</translation>
    </message>
    <message>
        <source>In %1, %2. They contain passwords. Share them only over a secure channel.</source>
        <translation>%1 හි, %2. ඒවායේ මුරපද ඇත. ආරක්ෂිත මාර්ගයකින් පමණක් බෙදාගන්න.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>බන්ඩල සෑදුණේ නැත</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>%2න් %1 වන බන්ඩලය සාදමින්: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>එවිට එක් එක් බන්ඩලයේ සම්පූර්ණ සේවාදායකය ඇත; එය හිස් යන්ත්‍රයක දිගහැරිය හැක.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>බන්ඩල %nක් සාදන්න(&amp;C)</numerusform>
            <numerusform>බන්ඩල %nක් සාදන්න(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>බන්ඩල %nක්</numerusform>
            <numerusform>බන්ඩල %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>බන්ඩල %nක් සහ cluster ෆෝල්ඩරය සාදනු ඇත</numerusform>
            <numerusform>බන්ඩල %nක් සහ cluster ෆෝල්ඩරය සාදනු ඇත</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>බන්ඩල %nක් සාදන ලදී</numerusform>
            <numerusform>බන්ඩල %nක් සාදන ලදී</numerusform>
        </translation>
    </message>
    <message>
        <source>One zip per node, or Ansible playbooks, for someone else to run.</source>
        <translation>එක් එක් නෝඩයට zip ගොනුවක්, නැතහොත් Ansible සඳහා playbook; ධාවනය කරන්නේ වෙනත් අයයි.</translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>සම්පූර්ණ ඇසුරුම් (එකක් %1)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>සම්පූර්ණ ඇසුරුම්: ඇසුරුමේ zip අවශ්‍ය ය</translation>
    </message>
    <message>
        <source>The nodes also need %1.</source>
        <translation>නෝඩවලට %1 ද අවශ්‍යයි.</translation>
    </message>
    <message>
        <source>Each zip configures one node. Unzip it there, and follow das-setup/README.md.</source>
        <translation>සෑම zip එකක්ම එක් නෝඩයක් වින්‍යාස කරයි. එය එහි දිග හැර das-setup/README.md අනුගමනය කරන්න.</translation>
    </message>
    <message>
        <source>The order of the steps is in cluster/RUNBOOK.md.</source>
        <translation>පියවරවල අනුපිළිවෙළ cluster/RUNBOOK.md හි ඇත.</translation>
    </message>
</context>
<context>
    <name>das::CausesView</name>
    <message>
        <source>Start the node, or choose its log file</source>
        <translation>නෝඩය ආරම්භ කරන්න, නැතහොත් එහි ලොගය තෝරන්න</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>තවම ලොගයක් නැත</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, what is wrong</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>“%1” වෙත යන්න</translation>
    </message>
    <message>
        <source>Issues in the logs</source>
        <translation>ලොගවල ගැටලු</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>වෙනස්කම්</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>ගොනු %nක්</numerusform>
            <numerusform>ගොනු %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක්</numerusform>
            <numerusform>නෝඩ %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>නව</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>ප්‍රතිස්ථාපනය</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
පෙර: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesPage</name>
    <message>
        <source>Comparing</source>
        <translation>සසඳමින්</translation>
    </message>
    <message>
        <source>Not available yet</source>
        <translation>තවම දැකිය නොහැක</translation>
    </message>
    <message>
        <source>%1 files on %2 nodes</source>
        <translation>නෝඩ %2ක ගොනු %1ක්</translation>
    </message>
    <message>
        <source>The tree lists the changed files of each node, with the reason for each change. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. Passwords are hidden until you select Show passwords.</source>
        <translation>ගස සෑම නෝඩයක්ම, එහි වෙනස් වන ගොනු සහ එක් එක් වෙනස්කම කුමකටද යන්න ලැයිස්තුගත කරයි. F8 ඊළඟ වෙනස්කමටත් Shift+F8 පෙර වෙනස්කමටත් ගොනුවෙන් ගොනුවට යයි. Ctrl+F නෝඩයක්, ගොනුවක් හෝ අගයක් සොයයි. “මුරපද පෙන්වන්න” සලකුණු කරන තෙක් මුරපද තිත් ලෙස පෙනේ; පිටුවෙන් ඉවත් වන විට ඒවා යළි සැඟවේ.</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>නෝඩයක්, ගොනුවක් හෝ අගයක් සොයන්න</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>ගසේ පිළිවෙළ</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>නෝඩය අනුව</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>ගොනුව අනුව</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation>මුරපද පෙන්වන්න(&amp;W)</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>පෙර වෙනස්කම (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>ඊළඟ වෙනස්කම (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>මෙම ගොනුවේ වෙනස පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>ගොනුවේ වෙනස</translation>
    </message>
    <message>
        <source>%1 nodes, %2 files, %3 lines</source>
        <translation>නෝඩ %1, ගොනු %2, පේළි %3</translation>
    </message>
    <message>
        <source>The changes are not available yet</source>
        <translation>වෙනස්කම් තවම පෙන්විය නොහැක</translation>
    </message>
    <message>
        <source>Enter the %1 password on the Deploy page.</source>
        <translation>%1 මුරපදය නැත. එය යොදවන්න පිටුවේ ඇතුළත් කළ හැක.</translation>
    </message>
    <message>
        <source>Enter the %1 passwords on the Deploy page.</source>
        <translation>%1 මුරපද නැත. ඒවා යොදවන්න පිටුවේ ඇතුළත් කළ හැක.</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1 හි</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>මෙම ගොනුව එක් කෙරේ. එය පෙළ නොවේ: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>මෙම ගොනුව ප්‍රතිස්ථාපනය වේ. එය පෙළ නොවේ.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>වෙනස්කම් %2න් %1</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>ගසේ ඉතිරි කරන්නේ මෙම පෙළ ඇති දේ පමණි. Enter ගසට යයි, Escape සියල්ල නැවත පෙන්වයි.</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>වෙනස්කම් නෝඩය හෝ ගොනුව අනුව කාණ්ඩ කරයි.</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>පිටුවෙන් ඉවත් වන විට ඒවා නැවත සැඟවේ.</translation>
    </message>
    <message>
        <source>Comparing with the product pack: %1 of %2 nodes</source>
        <translation>නිෂ්පාදන ඇසුරුම සමඟ සසඳමින්: නෝඩ %2න් %1</translation>
    </message>
    <message>
        <source>All changes to the files of the nodes. Nothing has been deployed yet.</source>
        <translation>නෝඩවල ගොනුවලට කෙරෙන සියලු වෙනස්කම්. තවම කිසිවක් යොදවා නැත.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>“%1” වෙත යන්න</translation>
    </message>
</context>
<context>
    <name>das::CommandBlock</name>
    <message>
        <source>the command of %1</source>
        <translation>%1 හි විධානය</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>%1 පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>පිටපත් විය</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>සම්බන්ධතාව පරීක්ෂා කරන්න(&amp;I)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>පරීක්ෂාව නවත්වන්න(&amp;P)</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>යළි පරීක්ෂා කරන්න(&amp;I)</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>තවම පරීක්ෂා කිරීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>සම්බන්ධතාව පරීක්ෂා කිරීමට මුරපදය ඇතුළත් කරන්න.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>තවම පරීක්ෂා කර නැත</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>අනතුරු ඇඟවීම් සමඟ සමත් විය.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>සමහර පරීක්ෂණ මඟහැරිණි.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>සියලු පරීක්ෂණ සමත් විය.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>පිටපත් විය: %1</translation>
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
        <translation>දත්ත සමුදා නාමයක් වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>දත්ත සමුදාය</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>JDBC URL හි දත්ත සමුදායේ නම. එක් එක් අරමුණට වෙනම දත්ත සමුදායක් භාවිතා කරන්න.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>සෑම නෝඩයකම H2 ගොනුව</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>කිරීමට කිසිවක් නැත</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>අරමුණ</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>සම්බන්ධතාව</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>එය ඇති සේවාදායකය. ලැයිස්තුවෙන් තෝරන්න: Alt+Down.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>පරිශීලක</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>දත්ත සමුදා පරිශීලකයා. Oracle හි මෙය වගු අඩංගු schema එකයි.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>මුරපදය</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>එම ගිණුමේ මුරපදය. එය ඉහත මුරපදයම නම් හිස්ව තබන්න. එය තබාගන්නේ මතකයේය, කිසිදා සැලැස්මේ නොවේ.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>තත්ත්වය</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>දත්ත සමුදා පරිශීලකයෙකු වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>ඉහත පරිදි</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>දේශීය රෙජිස්ට්‍රිය (නෝඩයකට එකක්)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>එක් නෝඩයකට එක බැගින්</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>දත්ත සමුදායක් ගෙන යාම</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>දත්ත සමුදා</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>මුරපදය(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>%1 හි දත්ත සමුදා %nක් සාදන්නද?</numerusform>
            <numerusform>%1 හි දත්ත සමුදා %nක් සාදන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Nothing else changes on the server.</source>
        <translation>%1. සේවාදායකයේ වෙනත් කිසිවක් වෙනස් නොවේ.</translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>සාදන්න(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>දත්ත සමුදා සාදමින්. ඔබට දිගටම වැඩ කළ හැක.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>පොකුරේ දත්ත සමුදා සේවාදායක සහ දත්ත සමුදා.</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>සම්බන්ධතා</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, සේවාදායක %nක්</numerusform>
            <numerusform>%1, සේවාදායක %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 සහ %2</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, then test the connection. The table lists the databases. Create creates those that are missing. If the databases are on several servers, add connections. Passwords are not saved in the plan, but you can save them in the keyring. Tests change nothing.</source>
        <translation>බොහෝ පොකුරුවලට එක් සේවාදායකයක් ප්‍රමාණවත් ය: එහි ධාරකය සහ මුරපදයක් ඇතුළත් කර එය පරීක්ෂා කරන්න. කුමන දත්ත සමුදායේ කුමක් තබාගන්නේද යන්න වගුවේ ඇත; නම් වෙනස් කළ හැක, නැති ඒවා “සාදන්න” මගින් සෑදේ. “සම්බන්ධතාවක් එක් කරන්න” ඇත්තේ සේවාදායක කිහිපයක ඇති දත්ත සමුදා සඳහාය. මුරපද තබාගන්නේ මතකයේය; ඔබ ඉල්ලුවහොත් වැඩතලයේ යතුරු වළල්ලේ ද තබාගනී. පරීක්ෂාව කිසිවක් වෙනස් නොකරයි.</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>මෙය ඉවත් කරන්න(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>එහි ඇති දේ අනෙක් ඒවායින් පළමුවැන්නට යයි</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>සම්බන්ධතාවක් එක් කරන්න(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>දත්ත සමුදා සමහරක් සඳහා, වෙනත් සේවාදායකයකට</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>සෑම දත්ත සමුදායකටම වෙනම පරිශීලකයෙක්(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>සෑම දත්ත සමුදායකටම එහිම පරිශීලකයෙක් ලැබේ. මුරපදයක් නැති පේළි ඉහළ එක භාවිතා කරයි.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>වෙනම දත්ත සමුදා පරිශීලකයන්</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>සියලු දත්ත සමුදා සඳහා එක් පරිශීලකයෙක්</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>SQL පෙන්වන්න(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>දත්ත සමුදා සාදන SQL</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>එක් එක් එක ඔබ තෝරන සම්බන්ධතාවේ</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>Oracle හි සෑම දත්ත සමුදායක්ම පරිශීලකයෙකි (schema)</translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes and roles page.</source>
        <translation>සෑම නෝඩයකටම %1 වැනි තමන්ගේම රෙජිස්ට්‍රි දත්ත සමුදායක් ඇත. ඒවායේ නම් “නෝඩ සහ භූමිකා” පිටුවේ ඇත.</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>තවත් සම්බන්ධතාවක්</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>සම්බන්ධතාවක් ඉවත් කිරීම</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>දත්ත සමුදා %nක් සාදන්නද?</numerusform>
            <numerusform>දත්ත සමුදා %nක් සාදන්නද?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>දත්ත සමුදා %nක් සාදන්න(&amp;C)...</numerusform>
            <numerusform>දත්ත සමුදා %nක් සාදන්න(&amp;C)...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>පරීක්ෂාව කිසිවක් වෙනස් නොකරයි.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>දත්ත සමුදා %nක් සාදන ලදී.</numerusform>
            <numerusform>දත්ත සමුදා %nක් සාදන ලදී.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeployModel</name>
    <message>
        <source>waiting</source>
        <translation>රැඳී සිටී</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>සිදු වෙමින්</translation>
    </message>
    <message>
        <source>done</source>
        <translation>අවසන්</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>මඟහැර ඇත</translation>
    </message>
    <message>
        <source>State</source>
        <translation>තත්ත්වය</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ගොනු</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>යොදවන්න</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>නෝඩ වෙත යොදවන්න, නැතහොත් වෙනත් අයෙකුට යෙදවීමට ගොනු සාදන්න.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2න් %1</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, අද %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>අසාර්ථකයි</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>යොදවා නැත</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>යෙදවීම සිදු වෙමින්</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>%1 මුරපදය ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Enter the %1 passwords</source>
        <translation>%1 මුරපද ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>On this computer, DAS Setup changes the installation folders directly and keeps a backup. Either all nodes change or none. A node bundle is a zip with the changed files, a script that deploys them, and one that restores the previous files. The cluster folder contains the runbook and the SQL. Bundles contain passwords, so only you can read them.</source>
        <translation>මෙම පරිගණකයේදී DAS Setup ස්ථාපන ෆෝල්ඩර සෘජුවම වෙනස් කර උපස්ථයක් තබා ගනී. සියලු නෝඩ වෙනස් වේ, නැතහොත් කිසිවක් වෙනස් නොවේ. නෝඩ බන්ඩලයක් යනු වෙනස් වූ ගොනු, ඒවා යොදවන ස්ක්‍රිප්ටයක් සහ පෙර ගොනු ප්‍රතිසාධනය කරන ස්ක්‍රිප්ටයක් ඇති zip එකකි. cluster ෆෝල්ඩරයේ අත්පොත සහ SQL ඇත. බන්ඩලවල මුරපද ඇති බැවින් ඒවා කියවිය හැක්කේ ඔබට පමණි.</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Subversion මුරපදය(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>පෙන්වන්න(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>ඊළඟ(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>වසන්න(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>සැලැස්මේ දෝෂ %nක් නිවැරදි කරන්න</numerusform>
            <numerusform>සැලැස්මේ දෝෂ %nක් නිවැරදි කරන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>&amp;%1 මුරපදය</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>යෙදවීමට සැලැස්මේ දෝෂ %nක් නිවැරදි කරන්න</numerusform>
            <numerusform>යෙදවීමට සැලැස්මේ දෝෂ %nක් නිවැරදි කරන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>Create &amp;Ansible playbooks instead</source>
        <translation>Ansible සඳහා playbook ලෙස(&amp;A)</translation>
    </message>
    <message>
        <source>Over SSH, Ansible on this computer configures all nodes or none, then starts them in order. It signs in with your SSH keys. You can stop and resume at any time.</source>
        <translation>SSH හරහා, මෙම පරිගණකයේ Ansible සියලු නෝඩ වින්‍යාස කරයි, නැතහොත් කිසිවක් නොකරයි; ඉන්පසු ඒවා පිළිවෙළට ආරම්භ කරයි. එය ඔබේ SSH යතුරු වලින් පිවිසේ. ඕනෑම විටක නවතා නැවත ඇරඹිය හැක.</translation>
    </message>
    <message>
        <source>View</source>
        <translation>පිටුව පෙන්වන දේ</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>උපස්ථ</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>යාවත්කාලීනයි</translation>
    </message>
    <message>
        <source>Backups (%1)</source>
        <translation>උපස්ථ (%1)</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Open folder</source>
        <translation>ෆෝල්ඩරය විවෘත කරන්න(&amp;O)</translation>
    </message>
    <message>
        <source>Copy &amp;list</source>
        <translation>ලැයිස්තුව පිටපත් කරන්න(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>නවත්වන්න(&amp;S)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>ප්‍රගතිය</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>ඔබ නැවැත්වුවහොත්, ආරම්භ කළ කිසිවක් ඉතිරි නොවේ.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක්</numerusform>
            <numerusform>නෝඩ %nක්</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>යෙදවීමක් අතරතුර DAS Setup වැසිණි</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>වත්මන් පියවර තනිවම අවසන් වේ; මිනිත්තු කිහිපයක් ගත විය හැක. ඉන්පසු නැවත ඇරඹීමට යළි යොදවන්න.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>%1 විවෘත කරන්න(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>පසුව(&amp;L)</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>එක් නෝඩයක යොදවන දේ Subversion කෝෂ්ඨයක් හරහා අනෙක් ඒවාට ළඟා වේ.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>නැත</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 commit කරයි</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>එක් නෝඩයක් එහි යොදවන දේ commit කරයි; අනෙක් සියල්ල සෑම මිනිත්තුවකම එය check out කරයි. commit කරන නෝඩ දෙකක් එකිනෙකට බාධා කරනු ඇත. මුරපදය මතකයේ තබාගන්නා අතර, ඔබ ඉල්ලුවහොත් වැඩතලයේ යතුරු වළල්ලේ ද තබාගනී.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>එක් නෝඩයක් commit කරයි, අනෙක් සියල්ල සෑම මිනිත්තුවකම check out කරයි.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>නැත(&amp;O)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>මුරපදය(&amp;W)</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SVN සේවාග්‍රාහක පුස්තකාල(&amp;L)</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>අවශ්‍යයි: ඒවා නැතිව සේවාදායක කිසිවක් සමමුහුර්ත නොකරයි.</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>ආටිෆැක්ට් මෙම නෝඩයේ යොදවන්න. එය සාමාන්‍යයෙන් Receiver කි.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>කිසිවක් commit නොවීය.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>යෙදවුම් සමමුහුර්තකය වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>SVN සේවාග්‍රාහක පුස්තකාලයක් තෝරන්න</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java සංරක්ෂිත (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>නව SVN සේවාග්‍රාහක පුස්තකාලය</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN සේවාග්‍රාහක පුස්තකාල</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>තෝරන්න(&amp;C)...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>එක් කිරීමට SVN සේවාග්‍රාහක පුස්තකාලයක් තෝරන්න</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit සහ Trilead (jar ගොනු). නිෂ්පාදන ඇසුරුම්වල ඒවා නැත.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>SVN සේවාග්‍රාහක පුස්තකාලයක් ඉවත් කිරීම</translation>
    </message>
    <message>
        <source>Fine to begin with: you deploy each artifact on every node.</source>
        <translation>ආරම්භයට ප්‍රමාණවත්: ඔබ සෑම artifact එකක්ම සෑම නෝඩයකම යොදවයි.</translation>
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
        <translation>ගළපන්න</translation>
    </message>
    <message>
        <source>Zoom: %1</source>
        <translation>විශාලනය: %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>පරීක්ෂාව නවත්වන්න(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>සියල්ල පරීක්ෂා කරන්න(&amp;T)</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>මුළු සැලැස්මේ සම්බන්ධතා පරීක්ෂා කරන්න (Ctrl+T)</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>කුඩාලනය</translation>
    </message>
    <message>
        <source>Zoom of the drawing</source>
        <translation>රූපසටහනේ විශාලනය</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>විශාලනය</translation>
    </message>
    <message>
        <source>Zoom out (Ctrl+-)</source>
        <translation>කුඩාලනය (Ctrl+-)</translation>
    </message>
    <message>
        <source>Zoom in (Ctrl++)</source>
        <translation>විශාලනය (Ctrl++)</translation>
    </message>
    <message>
        <source>&amp;Fit</source>
        <translation>ගළපන්න(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>නිර්යාත කරන්න(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>මුද්‍රණය කරන්න(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>SVG, වෙබ් පිටු සහ සංස්කාරක සඳහා(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG, ලේඛන සහ තැපැල් සඳහා(&amp;P)...</translation>
    </message>
    <message>
        <source>P&amp;DF, for paper...</source>
        <translation>PDF, කඩදාසි සඳහා(&amp;D)...</translation>
    </message>
    <message>
        <source>View of the cluster</source>
        <translation>පොකුරේ දසුන</translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation>රූපසටහන</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>වගුව</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>නෝඩ සහ දත්ත සමුදා සමඟ, භාර දීම සඳහා</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>වාර්තාව HTML ලෙස(&amp;R)...</translation>
    </message>
    <message>
        <source>R&amp;eport as PDF...</source>
        <translation>වාර්තාව PDF ලෙස(&amp;E)...</translation>
    </message>
    <message>
        <source>PNG in &amp;16:9, for a presentation...</source>
        <translation>&amp;16:9 PNG, ඉදිරිපත් කිරීමකට...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>පොකුරේ රූපසටහන</translation>
    </message>
    <message>
        <source>Selected: %1.</source>
        <translation>තෝරා ඇත්තේ: %1.</translation>
    </message>
    <message>
        <source>The Table tab shows the same data in rows.</source>
        <translation>“වගුව” ටැබය එයම පේළිවලින් පෙන්වයි.</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>වැසීමට පෙර %1 හි වෙනස්කම් සුරකින්නද?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>සුරකින්න(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>නොසුරැක වසන්න(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>දිගටම සංස්කරණය කරන්න(&amp;G)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>පරිශීලක මාර්ගෝපදේශය</translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>පේළි %1 සිට %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>Analyzer සහ Indexer නෝඩ කියවන සිදුවීම් Receiver නෝඩ දමන තැන.</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase, ZooKeeper %nක්</numerusform>
            <numerusform>HBase, ZooKeeper %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase, සුචි ගොනු HDFS හි(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>විශාල සිදුවීම් පරිමාවන් සඳහා. ධාවනය වන Hadoop පොකුරක් අවශ්‍යය.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>පෙර පිටුවේ සේවාදායකයේ තවත් දත්ත සමුදායක්.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>ZooKeeper ගණපූරණය(&amp;Z)</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>ZooKeeper ගණපූරණය වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>කිසිවක් ලියා නැත.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>සිදුවීම් ගබඩාව වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>analytics-datasources.xml හි hbase.zookeeper.quorum සකසයි. ධාරක කොමා වලින් වෙන් කරන්න.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase විශාල සිදුවීම් පරිමාවන් සඳහා වන අතර එයට ධාවනය වන Hadoop පොකුරක් අවශ්‍යය; එහි ධාරක පිළිතුරු දෙන්නේ නම්වලිනි, සෑම නෝඩයක්ම ඒවා විසඳිය යුතුය. පරීක්ෂණයකට හෝ සිදුවීම් ස්වල්පයකට %1 ප්‍රමාණවත්ය.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>සියලු නෝඩ එය හවුලේ භාවිතා කරයි. සේවාදායක පළමු ආරම්භයේදී එහි වගු සාදයි.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Hadoop ධාරක HDFS දත්ත තබා ගන්නා ෆෝල්ඩරය.</translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>විසඳුණි: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderTarget</name>
    <message>
        <source>new</source>
        <translation>නව</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation>%1 හි එක ප්‍රතිස්ථාපනය කරයි</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>ප්‍රමාණය</translation>
    </message>
    <message>
        <source>The files cannot be created yet</source>
        <translation>ගොනු තවම සෑදිය නොහැක</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>ෆෝල්ඩරයක් තෝරන්න</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>පෙන්වන්න(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>ෆෝල්ඩරය(&amp;F)</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation>තෝරන්න(&amp;E)...</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>නවත්වන ලදී. කිසිවක් සෑදුවේ නැත</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>ෆෝල්ඩරය පෙර තිබූ පරිදිම ඇත.</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>මෙම යන්ත්‍රයේ ගොනු සාදන තැන. කිසිවක් ඉබේ නෝඩවලට නොයයි.</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>ෆෝල්ඩරයේ සම්පූර්ණ පෙත ඇතුළත් කරන්න</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>ඒවාට ඉඩ දුන් දේ තබා ඇත, නම අගට ~ සමඟ.</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>%1 වෙනස් කිරීම</translation>
    </message>
</context>
<context>
    <name>das::HomeRestore</name>
    <message>
        <source>and %1 more</source>
        <translation>සහ තවත් %1ක්</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>ඒවායේ පැරණි සහ නව ගොනු එකවර තිබිය හැක. පෙර ගොනු ප්‍රතිසාධනය කරන්න.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>ප්‍රතිසාධනය(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>පසුව(&amp;L)</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>ගොනු ආපසු තැබුණේ නැත</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>පෙර ගොනු ප්‍රතිසාධනය කළහොත් සංස්කරණය කළ ගොනු උපස්ථයේ තබා ගැනේ.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>කෙසේ වුවත් ප්‍රතිසාධනය(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>නෝඩ %nකට යෙදවීම බාධා විය</numerusform>
            <numerusform>නෝඩ %nකට යෙදවීම බාධා විය</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>ලියූ පසු ගොනු %nක් සංස්කරණය කර ඇත</numerusform>
            <numerusform>ලියූ පසු ගොනු %nක් සංස්කරණය කර ඇත</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>no installation folder in the plan</source>
        <translation>සැලැස්මේ ස්ථාපන ෆෝල්ඩරයක් නැත</translation>
    </message>
    <message>
        <source>not on this computer</source>
        <translation>මෙම යන්ත්‍රයේ නැත</translation>
    </message>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>පෙර යෙදවීම බාධා විය</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>යාවත්කාලීනයි</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>එහි සේවාදායකයක් ධාවනය වේ: ක්‍රියාවලිය %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>වෙනස් වනු ඇත</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>නෝඩය</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>ස්ථාපන ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>නෝඩ</translation>
    </message>
    <message>
        <source>On this compu&amp;ter</source>
        <translation>මෙම පරිගණකයේ(&amp;T)</translation>
    </message>
    <message>
        <source>Changes the installation folders on this computer and keeps a backup.</source>
        <translation>මෙම පරිගණකයේ ස්ථාපන ෆෝල්ඩර වෙනස් කර උපස්ථයක් තබා ගනී.</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>ස්ථාපන ෆෝල්ඩර කියවමින්</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>ගොනු ප්‍රතිසාධනය කරමින්</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>පළමුව බාධා වූ යෙදවීම ප්‍රතිසාධනය කරන්න</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>මෙම පරිගණකයේ සියලු නෝඩ යාවත්කාලීනයි</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>පෙර යෙදවීමක් බාධා විය</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>ප්‍රතිසාධනය(&amp;R)</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1 වෙනස් කළ නොහැක</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>යළි බලන්න(&amp;L)</translation>
    </message>
    <message>
        <source>No node is installed on this computer</source>
        <translation>මෙම පරිගණකයේ නෝඩයක් ස්ථාපනය කර නැත</translation>
    </message>
    <message>
        <source>Check the installation folders on the Nodes and roles page. For other hosts, create bundles.</source>
        <translation>නෝඩ සහ භූමිකා පිටුවේ ස්ථාපන ෆෝල්ඩර පරීක්ෂා කරන්න. වෙනත් ධාරක සඳහා බන්ඩල සාදන්න.</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>පෙන්වන්න(&amp;S)</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>යාවත්කාලීනයි</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date.</source>
        <translation>මෙම පරිගණකයේ සියලු නෝඩ යාවත්කාලීනයි.</translation>
    </message>
    <message>
        <source> %1 more are on other hosts.</source>
        <translation> සැලැස්මේ %1ක් වෙනත් යන්ත්‍රවල ඇත.</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>සෑම ස්ථාපන ෆෝල්ඩරයකම das-setup-backup හි උපස්ථයක් තබා ගැනේ.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>යොදවන්න(&amp;D)</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, ක්‍රියාවලිය %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. පළමුව ඒවා නවත්වන්න: ධාවනය වන සේවාදායකයක් පැරණි සහ නව අගයන් එකවර භාවිතා කරයි.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>කෙසේ වුවත් ඉදිරියට(&amp;C)</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>නෝඩය %1 / %2 සූදානම් කරමින්: %3</translation>
    </message>
    <message>
        <source>Stopped. Nothing was changed</source>
        <translation>නවත්වන ලදී. කිසිවක් වෙනස් නොවීය</translation>
    </message>
    <message>
        <source>All nodes still have their previous files.</source>
        <translation>සියලු නෝඩවල පෙර ගොනු එලෙසම ඇත.</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>යෙදවීම අසාර්ථක විය</translation>
    </message>
    <message>
        <source>%1 files changed. You can restore the previous files at any time.</source>
        <translation>ගොනු %1ක් වෙනස් විය. පෙර ගොනු ඕනෑම විටක ප්‍රතිසාධනය කළ හැක.</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>ප්‍රතිසාධනය(&amp;R)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>නෝඩ %nක් වෙනස් කළ නොහැක</numerusform>
            <numerusform>නෝඩ %nක් වෙනස් කළ නොහැක</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>නෝඩ %nක පැරණි සහ නව ගොනු එකවර තිබිය හැක. පළමුව පෙර ගොනු ප්‍රතිසාධනය කරන්න.</numerusform>
            <numerusform>නෝඩ %nක පැරණි සහ නව ගොනු එකවර තිබිය හැක. පළමුව පෙර ගොනු ප්‍රතිසාධනය කරන්න.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>නෝඩ %nක් වෙනස් වනු ඇත</numerusform>
            <numerusform>නෝඩ %nක් වෙනස් වනු ඇත</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nකට යොදවන්න(&amp;D)</numerusform>
            <numerusform>නෝඩ %nකට යොදවන්න(&amp;D)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>සේවාදායක %nක් ධාවනය වේ</numerusform>
            <numerusform>සේවාදායක %nක් ධාවනය වේ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nකට යොදවන ලදී</numerusform>
            <numerusform>නෝඩ %nකට යොදවන ලදී</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>ධාරකයක් වෙනස් කිරීම</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>නව ධාරක %nක්</numerusform>
            <numerusform>නව ධාරක %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>ඇලවූ ධාරක</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>ධාරකයක් ඉවත් කිරීම</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>ධාරක ඉවත් කිරීම</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>නම</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>ලිපිනය</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>සේවා</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>Hadoop ධාරකයකට දෙන නම. එය සෑම බන්ඩලයකම hosts ගොනුවට යයි; එය විසඳිය නොහැකි නෝඩයක් සිදුවීම් ගබඩාවට ළඟා නොවේ.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>නෝඩ ළඟා වන ආකාරයට එම ධාරකයේ ලිපිනය.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>ධාරක නාම</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>තවම ධාරක නාම නැත</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>සෑම නෝඩයක්ම සෑම Hadoop ධාරකයකම නම DNS හෝ තම hosts ගොනුව මගින් විසඳිය යුතුය.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>සෑම නෝඩයකටම මෙම නාම විසඳිය යුතුය. hosts ගොනුව සඳහා ඒවා මෙහෙයුම් අත්පොතේ ඇත.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>ධාරකයක් එක් කරන්න(&amp;A)</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>අලවන්න(&amp;T)</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>hosts ගොනුවක පේළි, හෝ පැතුරුම්පතක නම් සහ ලිපින</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>ඉවත් කරන්න(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>අඩු නම් %nක් එක් කරන්න(&amp;M)</numerusform>
            <numerusform>අඩු නම් %nක් එක් කරන්න(&amp;M)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>ඉඟි %nක්</numerusform>
            <numerusform>ඉඟි %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>ගැටලු නැත</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>ආයාත ප්‍රතිඵල</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>සියල්ල පිටපත් කරන්න(&amp;O)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>වසන්න</translation>
    </message>
    <message>
        <source>Show &amp;topology</source>
        <translation>ස්ථලකය පෙන්වන්න(&amp;T)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>නෝඩ %nක් ආයාත විය</numerusform>
            <numerusform>නෝඩ %nක් ආයාත විය</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. සැලැස්ම පරීක්ෂා කර සුරකින්න.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup මෙම සැකසුම් කළමනාකරණය නොකරන අතර කිසිදා වෙනස් නොකරයි.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>සැකසුම</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>අගය</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>ස්ථානය</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ගොනුව</translation>
    </message>
    <message>
        <source>Not managed (%1)</source>
        <translation>කළමනාකරණය නොකෙරේ (%1)</translation>
    </message>
    <message>
        <source>Imported (%1)</source>
        <translation>සැලැස්මට ගත් දේ (%1)</translation>
    </message>
</context>
<context>
    <name>das::IssueStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>තවත් %nක්</numerusform>
            <numerusform>තවත් %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>ගැටලු %nක්</numerusform>
            <numerusform>ගැටලු %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>මෙම පිටුවේ ගැටලු</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, %2න් පළමුවැන්න</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>ගැටලු</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>මෙම jar ගොනු බාගැනීම් ෆෝල්ඩරයේ සුරකින්න</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>බ්‍රවුසරයේ අරින්න(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>jar බාගැනීම</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>අවලංගු කරන්න (%1/%2)</translation>
    </message>
    <message>
        <source>Download jars</source>
        <translation>jar බාගන්න</translation>
    </message>
</context>
<context>
    <name>das::LogsSummary</name>
    <message>
        <source>Logs read</source>
        <translation>කියවූ ලොග</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>නැවුම් කරන්න(&amp;F)</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>නෝඩයක් එක් කරන්න(&amp;A)</translation>
    </message>
    <message>
        <source>Add by &amp;range...</source>
        <translation>පරාසය(&amp;R)...</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>තේරූ නෝඩ අනුපිටපත් කරන්න</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>තේරූ නෝඩ ඉවත් කරන්න</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>ඉහළට ගෙනයන්න</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>පහළට ගෙනයන්න</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>ගණන් වැඩි කරමින් පහළට පුරවන්න</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>පේළි අලවන්න</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>තේරූ කෝෂ පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>නෝඩයක් එක් කිරීම</translation>
    </message>
    <message numerus="yes">
        <source>add %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් එක් කිරීම</numerusform>
            <numerusform>නෝඩ %nක් එක් කිරීම</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් අනුපිටපත් කිරීම</numerusform>
            <numerusform>නෝඩ %nක් අනුපිටපත් කිරීම</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>%1 ඉවත් කිරීම</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් ඉවත් කිරීම</numerusform>
            <numerusform>නෝඩ %nක් ඉවත් කිරීම</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>%1 ගෙනයාම</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් ගෙනයාම</numerusform>
            <numerusform>නෝඩ %nක් ගෙනයාම</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>පහළට පිරවීම</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>පේළි %nක් ඇලවීම</numerusform>
            <numerusform>පේළි %nක් ඇලවීම</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>%1 වෙනස් කිරීම</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් වෙනස් කිරීම</numerusform>
            <numerusform>නෝඩ %nක් වෙනස් කිරීම</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>නෝඩ පරීක්ෂා කරමින්</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>නෝඩ පරීක්ෂා කළ නොහැකි විය</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>ධාරක යතුරු සසඳා විශ්වාස කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>නෝඩ %nකට ළඟා විය නොහැක</numerusform>
            <numerusform>නෝඩ %nකට ළඟා විය නොහැක</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් පරීක්ෂා කරමින්</numerusform>
            <numerusform>නෝඩ %nක් පරීක්ෂා කරමින්</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>එක් එක් නෝඩයේ අවශ්‍යතා සහ සම්බන්ධතා පරීක්ෂා කරයි. කිසිවක් වෙනස් නොවේ.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>යළි බලන්න(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>නොදන්නා ධාරක යතුරු %nක්</numerusform>
            <numerusform>නොදන්නා ධාරක යතුරු %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>වගුවේ ඇඟිලි සලකුණු ධාරකවල ඒවා සමඟ සසඳන්න.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>ඒවා විශ්වාස කරන්න(&amp;Y)</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>එම නෝඩ මඟහරින්න(&amp;O)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>නෝඩ %nක ගැටලු ඇත</numerusform>
            <numerusform>නෝඩ %nක ගැටලු ඇත</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>විස්තර සඳහා නෝඩයක් තෝරා Enter ඔබන්න.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>නෝඩ %nක් සූදානම්</numerusform>
            <numerusform>නෝඩ %nක් සූදානම්</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>සේවාදායක කණ්ඩායමෙන් කණ්ඩායම ආරම්භ වේ, එක් එක් කණ්ඩායම ආරම්භ වන්නේ ඊට පෙර එක එක් වූ පසුය.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>එයට මිනිත්තු %nක් පමණ ගත වේ.</numerusform>
            <numerusform>එයට මිනිත්තු %nක් පමණ ගත වේ.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>ඉදිරියට යාමට නෝඩ පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>The nodes are not checked</source>
        <translation>නෝඩ පරීක්ෂා කර නැත</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>නෝඩ පරීක්ෂා කරන්න(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>නෝඩ</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>පේළිය ගෙනයාමට එහි අංකය අදින්න</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>%1 වෙනස් කිරීම</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 හි %1</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>One row per node. Select several rows to change them together.</source>
        <translation>නෝඩයකට පේළියකි. එකට වෙනස් කිරීමට පේළි කිහිපයක් තෝරන්න.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>කිසිවක් වෙනස් නොවීය.</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>තවම නෝඩ නැත</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක්</numerusform>
            <numerusform>නෝඩ %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>එක් සේවාදායකයකට එක් පේළියකි. ලිපිනය අනෙක් සෑම නෝඩයකම සාමාජික ලැයිස්තුවට යයි; එබැවින් localhost නොව, සියල්ලට ළඟා විය හැකි එකක් භාවිත කරන්න. පොකුරේ තොට Hazelcast හි එකකි; එක් ලිපිනයක ඇති නෝඩ දෙකකට වෙනස් තොටවල් අවශ්‍යය. ඔෆ්සෙට් අගය HTTPS 9443 වැනි සේවාදායකයේ තොටවලට එකතු වේ. Home යනු එම නෝඩයේ නිෂ්පාදනය දිගහරින ෆෝල්ඩරයයි. තේරූ පේළි කිහිපයකට එකවර ටයිප් කරන්න, නැතහොත් පැතුරුම්පතකින් අලවන්න.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>භූමිකා</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>නම්</translation>
    </message>
    <message>
        <source>Add a node or a range of nodes, or paste rows from a spreadsheet.</source>
        <translation>එකක් එක් කරන්න, ලිපින පරාසයක් එක් කරන්න, නැතහොත් පැතුරුම්පතකින් පේළි අලවන්න.</translation>
    </message>
    <message>
        <source>Test host names</source>
        <translation>නම් පරීක්ෂා කරන්න</translation>
    </message>
    <message>
        <source>Test whether this computer resolves the host names (Ctrl+T)</source>
        <translation>මෙම පරිගණකය නම් දන්නේද යන්න (Ctrl+T)</translation>
    </message>
    <message>
        <source>View</source>
        <translation>පිටුව පෙන්වන දේ</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>උසස්</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>Analyzer නෝඩ %nකින්</numerusform>
            <numerusform>Analyzer නෝඩ %nකින්</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>නෝඩ එක් වන්නේ එකම වසමේ සාමාජිකයන් සමඟ පමණි.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>එකක් ක්‍රියා කරයි, අනෙක ඊට ආදේශ වේ. Analyzer නෝඩවලට වඩා master තිබුණහොත් Spark ආරම්භ නොවේ.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>සෑම නෝඩයකම එකම පෙත; එකිනෙක යොමු වන්නේ තමාගේම ස්ථාපන ෆෝල්ඩරයටය.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>HA ප්‍රකාරයේ Receiver නැවත ආරම්භයෙන් පසු විමසුම් දිගටම කරගෙන යයි.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>වින්‍යාස ගොනුවල මුරපද සංකේතනය කරයි. සෑම ආරම්භයකටම keystore මුරපදය අවශ්‍යයි.</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>වෙනත් අනුවාදයක ඇසුරුමකි</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුම කියවමින්</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>සැලසුම් කළ අනුවාදයේ ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>බාගත කළ පරිදි නිෂ්පාදන ඇසුරුම, නෝඩවල ධාවනය වන අනුවාදයෙන්.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>WSO2 හි zip හෝ ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>නිෂ්පාදන ඇසුරුම(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>zip තෝරන්න(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>ෆෝල්ඩරය තෝරන්න...</translation>
    </message>
    <message>
        <source>Use sample</source>
        <translation>නියැදිය යොදන්න</translation>
    </message>
    <message>
        <source>To try DAS Setup without a product pack, use the sample pack.</source>
        <translation>නිෂ්පාදන ඇසුරුමක් නැතිව DAS Setup අත්හදා බැලීමට නියැදි ඇසුරුම භාවිතා කරන්න.</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුම තෝරන්න</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip ගොනු (*.zip);;සියලු ගොනු (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමේ ෆෝල්ඩරය තෝරන්න</translation>
    </message>
    <message>
        <source>Cannot create the sample pack</source>
        <translation>නියැදි ඇසුරුම ලියැවුණේ නැත</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>නිෂ්පාදන ඇසුරුම තේරීම</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>හඳුනාගන්නා ලදී</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>%1 කියවමින්</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 හඳුනාගන්නා ලදී</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>සැලැස්ම %1 සඳහාය, එහෙත් ඇසුරුම %2 ය</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>වෙනත් ඇසුරුමක් තෝරන්න, නැතහොත් සැලැස්මේ අනුවාදය වෙනස් කරන්න.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>%1 භාවිත කරන්න(&amp;U)</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>මුරපදය සඟවන්න</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>මුරපදය පෙන්වන්න</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>සෑම දත්ත මූලාශ්‍රයකම හෝ Secure Vault හි මුරපදය. එය සැලැස්මේ සුරැකෙන්නේ නැත. පෙන්වීමට Ctrl+E ඔබන්න.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>carbon.xml හෝ Secure Vault හි SvnPassword සකසයි. එය සැලැස්මේ සුරැකෙන්නේ නැත. පෙන්වීමට Ctrl+E ඔබන්න.</translation>
    </message>
</context>
<context>
    <name>das::PastePopover</name>
    <message>
        <source>Paste rows</source>
        <translation>පේළි අලවන්න</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>පෙරදසුන</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>පේළි %nක් අලවන්න</numerusform>
            <numerusform>පේළි %nක් අලවන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>ඔබ පිටපත් කළ දේහි පළමු පේළිය තීරු නම් කරයි. ඔබ කියන තෙක් කිසිවක් වෙනස් නොවේ.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>එක් එක් තීරුව යන තැන පළමු පේළිය පවසයි. ඔබ කියන තෙක් කිසිවක් වෙනස් නොවේ.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>එම නෝඩය වෙනස් කරන්න(&amp;G)</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>එය නව නමකින් එක් කරන්න(&amp;M)</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>ඇල අකුරින් ඇති අගයන් නමෙන් සහ අනෙක් නෝඩ වලින් ජනනය විය.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>ක්‍රියාව</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>තීරුව</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>ව්‍යුත්පන්න</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>තිබෙන පරිදි</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>මඟහරින්න</translation>
    </message>
    <message>
        <source>New</source>
        <translation>නව</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>වෙනස් වේ</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>%1ක් එක් කර %2ක් වෙනස් කරන්න(&amp;D)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් වෙනස් කරන්න(&amp;C)</numerusform>
            <numerusform>නෝඩ %nක් වෙනස් කරන්න(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් එක් කරන්න(&amp;D)</numerusform>
            <numerusform>නෝඩ %nක් එක් කරන්න(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>නමක් දැනටමත් තිබේ නම්:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>නෝඩයක් දැනටමත් ඇති තැන:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>ඉවත් කරන්න(&amp;M)</translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>සැලසුම් (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>සැලැස්ම විවෘත කළ නොහැක</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>සැලැස්ම විවෘත කරන්න</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>සැලැස්ම සුරැකිය නොහැක</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>සැලැස්ම සුරකින්න</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>නව සැලැස්මක්</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 හි නොසුරැකි වෙනස්කම් ඇත</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>ඒවා ගොනුවකට ලිවීමට පෙර වැඩසටහන අවසන් විය.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>ආපසු ගන්න(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>ඉවතලන්න(&amp;D)</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>විවෘත කළ පසු %1 තැටියේ වෙනස් වී ඇත</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>සුරැකීමෙන් මෙම වෙනස්කම් මැකේ. අනුවාද දෙකම තබා ගැනීමට “වෙනත් නමකින් සුරකින්න” භාවිතා කරන්න.</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>ප්‍රතිස්ථාපනය කරන්න(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>Compare with plan</source>
        <translation>සැලැස්මක් සමඟ සසඳන්න</translation>
    </message>
    <message>
        <source>%1 in this plan, %2 in the other</source>
        <translation>මෙම සැලැස්මේ %1, අනෙකේ %2</translation>
    </message>
    <message>
        <source>Values that differ: %1</source>
        <translation>වෙනස් අගයන්: %1</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>New plan</source>
        <translation>නව සැලැස්ම</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>වෙනස් විය, සුරැකී නැත</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 ට සුරැකිණි</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>තවම සුරැකී නැත</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>සුරැකිණි</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>වසම සැලැස්මේ නමින් නම් කිරීම</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>සහාය දක්වන නිෂ්පාදනයක් තෝරන්න</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>සැලැස්මට නෝඩ එක් කරන්න</translation>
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
        <translation>තනිව ක්‍රියා කරන විශ්ලේෂණ</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>වෙනත් නිෂ්පාදනයක විශ්ලේෂණ</translation>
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
        <translation>Enterprise Integrator හි කොටසකි</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>නිෂ්පාදනය(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>අනුවාදය(&amp;V)</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>නෝඩවල ධාවනය වන දේ. කුමන ගොනු වෙනස් කරන්නේද, නෝඩවලට වැඩ බෙදාගත හැක්කේ කෙසේද යන්න එය තීරණය කරයි.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>නෝඩවල ඇති අනුවාදය.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>නිෂ්පාදනය තේරීම</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>පවතින පොකුරක් ආයාත කරන්න</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>කියවමින්. ඔබට දිගටම වැඩ කළ හැක.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>සැලැස්ම බොහෝ නෝඩවල ඇති අගය ගනී. වෙනස්කම් සමාලෝචනයට ලැයිස්තුගත වේ.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>ආයාත කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් ආයාත කරන්න</numerusform>
            <numerusform>නෝඩ %nක් ආයාත කරන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>ස්ථාපන ෆෝල්ඩර</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>ෆෝල්ඩරයක් එක් කරන්න(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup නෝඩවල කිසිවක් වෙනස් නොකරයි, මුරපද ආයාත ද නොකරයි.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>නැතහොත් එක් එක් නෝඩයේ ස්ථාපන ෆෝල්ඩරය එක් කරන්න. ෆෝල්ඩර හෝ ස්නැප්ෂොට් මෙතැනට ඇද දැමීමටද හැක.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>SSH පරිශීලකයා සහ එක් නෝඩයක ලිපිනය. DAS Setup අනෙක් ඒවා සොයා ගනී. එහි සේවාදායකය නවතා ඇත්නම්, ෆෝල්ඩරය එක් කරන්න: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>sudo සඳහා මුරපදය</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>නෝඩවල sudo මුරපදය. එය සුරැකෙන්නේ නැත.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>එක් නෝඩයක්, SSH හරහා(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>මඟහරින්න(&amp;S)</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>%1 හි sudo සඳහා මුරපදය ඇතුළත් කරන්න.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>නොදන්නා ධාරක යතුරු %nක්. එය විශ්වාස කරන්නද?</numerusform>
            <numerusform>නොදන්නා ධාරක යතුරු %nක්. ඒවා විශ්වාස කරන්නද?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>පොකුරේ තවත් ධාරක %nකට පුරනය වන්නද?</numerusform>
            <numerusform>පොකුරේ තවත් ධාරක %nකට පුරනය වන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>USER@HOST ඇතුළත් කරන්න, නැතහොත් එක් නෝඩයකට එක් ස්ථාපන ෆෝල්ඩරය බැගින් එක් කරන්න.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>විශ්වාස කරන්න</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>පුරනය වන්න</translation>
    </message>
</context>
<context>
    <name>das::RememberCheck</name>
    <message>
        <source>Save in &amp;keyring</source>
        <translation>යතුරු වළල්ලේ සුරකින්න(&amp;K)</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>මෙම පරිශීලක සහ සේවාදායකය සඳහා සුරැකේ.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>යතුරු වළල්ල අගුළු දමා ඇත, නැතහොත් ලබාගත නොහැක. මුරපදය සුරැකුණේ නැත.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>මුරපදය සුරැකෙන්නේ යතුරු වළල්ලේය, සැලැස්මේ නොවේ.</translation>
    </message>
    <message>
        <source>The password is not saved.</source>
        <translation>මුරපදය සුරැකෙන්නේ නැත.</translation>
    </message>
</context>
<context>
    <name>das::RolloutModel</name>
    <message>
        <source>yes</source>
        <translation>ඔව්</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>අසාර්ථක</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>සිදු වෙමින්</translation>
    </message>
    <message>
        <source>no</source>
        <translation>නැත</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>ප්‍රතිසාධනය විය</translation>
    </message>
    <message>
        <source>waits for group %1</source>
        <translation>%1 කණ්ඩායම එක් වන තෙක් රැඳී සිටී</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>ආරම්භය</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>නෝඩය</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>ළඟා විය</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>වින්‍යාස විය</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>ආරම්භ විය</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>එක් වූ</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>නවතම පණිවිඩය</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>නව යතුර: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>තවදුරටත් පොකුරේ කොටසක් නොවේ</translation>
    </message>
    <message>
        <source>Nodes with the same number start together, when those before have joined. Nodes without a number keep running.</source>
        <translation>එකම අංකයේ නෝඩ, ඊට පෙර ඒවා එක් වූ පසු එකට ආරම්භ වේ. අංකයක් නැති ඒවා දිගටම ධාවනය වේ.</translation>
    </message>
</context>
<context>
    <name>das::RolloutTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>SSH හරහා</translation>
    </message>
    <message>
        <source>Copies the files, starts the servers in order, and waits until they join the cluster.</source>
        <translation>ගොනු පිටපත් කර, සේවාදායක අනුපිළිවෙළින් ආරම්භ කර, ඒවා එක් වන අයුරු බලා සිටී.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>නෝඩ</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>සැලැස්මට නෝඩ එක් කරන්න</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>නිෂ්පාදන ඇසුරුමක් තෝරන්න</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Secure Vault සමඟ ලබාගත නොහැක</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>මෙම පරිගණකයේ Ansible ස්ථාපනය කරන්න</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>මෙම සැලැස්ම SSH හරහා යෙදවිය නොහැක</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible මෙම පරිගණකයේ ස්ථාපනය කර නැත</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>යළි බලන්න(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>නෝඩ %nක් වින්‍යාස කර ආරම්භ කරනු ඇත</numerusform>
            <numerusform>නෝඩ %nක් වින්‍යාස කර ආරම්භ කරනු ඇත</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>නෝඩ %nක් ආපසු තබන්නද?</numerusform>
            <numerusform>නෝඩ %nක් ආපසු තබන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>ප්‍රතිසාධනය(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>අවලංගු කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nකට යොදවන්න(&amp;D)</numerusform>
            <numerusform>නෝඩ %nකට යොදවන්න(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>%1 සිට ඉදිරියට යන්න(&amp;G)</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>දැන් කෙරෙන පියවරෙන් පසු නවතී</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>සේවාදායක නවත්වා ගොනු ආපසු තබමින්</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>නෝඩ වින්‍යාස කරමින්</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>%2න් %1 වන කණ්ඩායම ආරම්භ කරමින්</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>වත්මන් පියවරෙන් පසු නවතී. ධාවනය වන සේවාදායක දිගටම ධාවනය වේ.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>SSH පරිශීලක(&amp;E)</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>මෙහි SSH සකසා ඇති පරිදි</translation>
    </message>
    <message>
        <source>The user on the nodes who signs in with your SSH key. Leave it empty to use your SSH configuration.</source>
        <translation>ඔබේ SSH යතුරෙන් පිවිසෙන නෝඩවල පරිශීලකයා. ඔබේ SSH වින්‍යාසය භාවිතා කිරීමට හිස්ව තබන්න.</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>සේවාදායක ධාවනය කරන ගිණුම(&amp;V)</translation>
    </message>
    <message>
        <source>same as SSH user</source>
        <translation>SSH පරිශීලක හා සමාන</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo.</source>
        <translation>ස්ථාපන ෆෝල්ඩරවල හිමිකරු සහ සේවාදායක ධාවනය කරන පරිශීලකයා. DAS Setup sudo මගින් මෙම පරිශීලකයා වෙත මාරු වේ.</translation>
    </message>
    <message>
        <source>Pass&amp;word for sudo</source>
        <translation>sudo සඳහා මුරපදය(&amp;W)</translation>
    </message>
    <message>
        <source>not required</source>
        <translation>මුරපදයක් නොඉල්ලයි</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>නෝඩවල sudo ඉල්ලන මුරපදය. එය තබාගන්නේ මතකයේ පමණි.</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>කිසිවක් ආරම්භ කර නැත</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>නෝඩ %nක් එක් පොකුරක් ලෙස ධාවනය වේ</numerusform>
            <numerusform>නෝඩ %nක් එක් පොකුරක් ලෙස ධාවනය වේ</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>සෑම නෝඩයකම උපස්ථයක් තබා ගැනේ.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>සියල්ල ආපසු තබන්න(&amp;P)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>නෝඩ %nක් ප්‍රතිසාධනය විය</numerusform>
            <numerusform>නෝඩ %nක් ප්‍රතිසාධනය විය</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>ඒවායේ සේවාදායක නවතා ඇත.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>නැවැත්විණි; නෝඩ %nක් ධාවනය වේ</numerusform>
            <numerusform>නැවැත්විණි; නෝඩ %nක් ධාවනය වේ</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>ඒවා දිගටම ධාවනය වේ. ඕනෑම විටක යෙදවීම නැවත ඇරඹිය හැක.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>නෝඩ %nක් ධාවනය වන අතර තිබෙන පරිදිම පවතී.</numerusform>
            <numerusform>නෝඩ %nක් ධාවනය වන අතර තිබෙන පරිදිම පවතී.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>නෝඩ %nක ගැටලු ඇත. කෙසේ වුවත් යොදවන්නද?</numerusform>
            <numerusform>නෝඩ %nක ගැටලු ඇත. කෙසේ වුවත් යොදවන්නද?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>ඒවායේ සේවාදායක ආරම්භ නොවිය හැක, නැතහොත් එකිනෙක සොයා නොගත හැක.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>යොදවන්න(&amp;D)</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>ප්‍රතිස්ථාපනය කළ සෑම ගොනුවක්ම පෙර තිබූ පරිදිම වේ. ආරම්භ කළ සේවාදායක නවතී, පෙර ධාවනය වූ ඒවා නැවත ආරම්භ වේ. එතැන් සිට යමෙකු ගොනුවක් සංස්කරණය කර ඇත්නම් කිසිවක් වෙනස් නොවේ.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක් වෙනස් කරන්න(&amp;C)</numerusform>
            <numerusform>නෝඩ %nක් වෙනස් කරන්න(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>%1 වෙනස් කරමින්: %3න් %2</translation>
    </message>
    <message>
        <source>Create databases and ta&amp;bles</source>
        <translation>දත්ත සමුදා සහ වගු සාදන්න(&amp;E)</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>පළමු ආරම්භයට පෙර අඩු දත්ත සමුදා සහ වගු සාදයි. මෙම පරිගණකයට දත්ත සමුදා සේවාදායකය වෙත ළඟා විය යුතුය.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>නෝඩ %nක් එකින් එක වෙනස් වනු ඇත</numerusform>
            <numerusform>නෝඩ %nක් එකින් එක වෙනස් වනු ඇත</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>වගුව පිළිවෙළ පෙන්වයි. එක් එක් නෝඩය එක් වූ පසු ඊළඟ එක නවතී.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>පෙර ධාවනය වූ ඒවා පැරණි ගොනු සමඟ ධාවනය වේ.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>අනෙක් නෝඩ ධාවනය වන අතර තිබෙන පරිදිම පවතී.</translation>
    </message>
    <message>
        <source>S&amp;how log</source>
        <translation>ලොගය පෙන්වන්න(&amp;H)</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>වෙනත් යෙදවීමක් අවසන් වී නැත: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>කිසිවක් වෙනස් නොවීය. දැන් අයෙකු යොදවමින් සිටී නම් රැඳී සිටින්න. නැතහොත් මෙම යෙදවීමට එය ප්‍රතිස්ථාපනය කළ හැක.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>තව මිනිත්තු %nක් පමණ ඇත.</numerusform>
            <numerusform>තව මිනිත්තු %nක් පමණ ඇත.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::RunbookPage</name>
    <message>
        <source>Copy the whole runbook</source>
        <translation>මුළු මෙහෙයුම් අත්පොත පිටපත් කරන්න</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>මුද්‍රණය කරන්න(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;Save as...</source>
        <translation>ලෙස සුරකින්න(&amp;S)...</translation>
    </message>
    <message>
        <source>Add nodes to see their start commands.</source>
        <translation>ඒවායේ ආරම්භක විධාන බැලීමට නෝඩ එක් කරන්න.</translation>
    </message>
    <message>
        <source>Choose a product to see the start commands.</source>
        <translation>ආරම්භක විධාන බැලීමට නිෂ්පාදනයක් තෝරන්න.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>නෝඩ එක් කරන්න(&amp;N)</translation>
    </message>
    <message>
        <source>Choose the pro&amp;duct</source>
        <translation>නිෂ්පාදනය තෝරන්න(&amp;D)</translation>
    </message>
    <message>
        <source>Save the runbook</source>
        <translation>මෙහෙයුම් අත්පොත සුරකින්න</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>The runbook was not saved</source>
        <translation>මෙහෙයුම් අත්පොත සුරැකුණේ නැත</translation>
    </message>
    <message>
        <source>Steps to install and start the cluster.</source>
        <translation>පොකුර ස්ථාපනය කර ආරම්භ කරන පියවර.</translation>
    </message>
    <message>
        <source>Copy &amp;runbook</source>
        <translation>අත්පොත පිටපත් කරන්න(&amp;R)</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%2න් %1ක් අවසන්</translation>
    </message>
    <message>
        <source>Run these commands in order, each on the node named beside it. DAS Setup does not run them. Tick off each step when it is done; the plan remembers it. Databases and Hadoop come before the first node, and the nodes of one role start together. The bundles contain the same runbook in cluster/RUNBOOK.md.</source>
        <translation>මේ මෙහෙයුම් අත්පොතේ විධානයි, ඒවායේ අනුපිළිවෙළින්, මෙම සැලැස්මේ අගයන් සමඟ. DAS Setup ඒ කිසිවක් ධාවනය නොකරයි. එකක් පිටපත් කර, ඒ අසල නම් කළ නෝඩයේ ධාවනය කර, එය අවසන් වූ පසු ඉදිරියට යන්න. අනුපිළිවෙළ වැදගත් ය: වගු සහ Hadoop පළමු නෝඩයට පෙර පැමිණේ, එකම භූමිකාවේ නෝඩ එකට ආරම්භ වේ. සලකුණු කළ දේ සැලැස්ම සමඟ රැඳේ. සම්පූර්ණ පෙළ බන්ඩලවල cluster/RUNBOOK.md හි ද ඇත.</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>අවශ්‍ය නැත</translation>
    </message>
</context>
<context>
    <name>das::SelectionPanel</name>
    <message>
        <source>Nothing selected</source>
        <translation>කිසිවක් තෝරා නැත</translation>
    </message>
    <message>
        <source>Select a box to see its values. Press Enter to edit them.</source>
        <translation>අගයන් බැලීමට කොටුවක් තෝරන්න. එහි පිටුවට යාමට Enter ඔබන්න.</translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL හෝ MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} වෙනුවට පහත වගුවේ නම යෙදේ.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;ධාරකය&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;සේවාව&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;දත්ත සමුදාය&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>ධාවකය තෝරන්න(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>JDBC ධාවකයේ jar ගොනුව; එය කිසිදු ඇසුරුමක නැත. එය සෑම ස්ථාපන ෆෝල්ඩරයකටම යයි.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>ධාරකය සහ තොට භාවිත කරන්න(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>සියලු පරිශීලකයන් සඳහා</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>URL සංස්කරණය කරන්න(&amp;L)</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>ධාවකයේ විකල්ප සඳහා, නැතහොත් URL එකක් ඇලවීමට</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>ධාරකයට සහ තොටට මාරු වීම</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>ධාවකය ඇසුරුමේ ඇත</translation>
    </message>
    <message>
        <source>No JDBC driver. Recommended: %1</source>
        <translation>JDBC ධාවකයක් නැත. නිර්දේශිත: %1</translation>
    </message>
    <message>
        <source>JDBC driver %1, in %2</source>
        <translation>ධාවකය %1, %2 හි</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>ධාවක jar ගොනුව තෝරන්න</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java සංරක්ෂිත (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>ධාවක jar ගොනුව වෙනස් කිරීම</translation>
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
        <translation>WSO2 DAS සහ EI Analytics පොකුරු පිහිටුවයි.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>නව සැලැස්ම(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>සැලැස්ම විවෘත කරන්න(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>මෑත සැලැස්මක් විවෘත කරන්න(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>සැලැස්ම සුරකින්න(&amp;S)</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>සැලැස්ම වෙනත් නමකින් සුරකින්න(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>උදව්(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>DAS Setup පිළිබඳ(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>වසන්න(&amp;C)</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>පද්ධතියට සමාන(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>භාෂාව(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>ලා පැහැ(&amp;L)</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>අඳුරු(&amp;R)</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>පෙනුම(&amp;P)</translation>
    </message>
    <message>
        <source>Co&amp;mpare with plan...</source>
        <translation>සැලැස්මක් සමඟ සසඳන්න(&amp;M)...</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>අහෝසි කරන්න</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>යළි කරන්න</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>%1 සැලැස්ම</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>දෝෂ %1, අනතුරු ඇඟවීම් %2, ඉඟි %3</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>සියලු ගැටලු</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>යෙදවුම් සමමුහුර්තකය</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>පිටපත් කරන්න(&amp;Y)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>දත්ත සමුදා සාදන ප්‍රකාශ</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>SQL බැලීමට නිෂ්පාදනයක් තෝරන්න.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>දත්ත සමුදා සෑදිය හැකි පරිශීලකයකු ලෙස එය එක් වරක් ධාවනය කරන්න. එහි මුරපද නැත.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>ප්‍රකාශ පසුරු පුවරුවේ ඇත.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>සම්පූර්ණයෙන් බෙදූ(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Receiver, Analyzer, Indexer සහ Dashboard වෙන වෙනම නෝඩවල.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>අවම ඉහළ සුලබතාව(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>සමාන නෝඩ දෙකක්. එකක් අසාර්ථක වුවහොත් අනෙක භාර ගනී.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>අභිරුචි(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>ඕනෑම නෝඩ ගණනක්, ඕනෑම භූමිකා මිශ්‍රණයක්.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values (7 nodes)</source>
        <translation>නියැදි අගයන් පුරවන්න (නෝඩ 7)(&amp;S)</translation>
    </message>
    <message>
        <source>The plan contains your own values.</source>
        <translation>සැලැස්මට තමාගේම අගයන් ඇත.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values</source>
        <translation>නියැදි අගයන් පුරවන්න(&amp;S)</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>ගැටලු පෙන්වන්න(&amp;H)</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>මෑත සැලසුම්</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>සැලැස්ම විවෘත කරන්න(&amp;O)...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>පවතින පොකුරක් ආයාත කරන්න(&amp;I)...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>රටාව තේරීම</translation>
    </message>
    <message>
        <source>fill in sample values</source>
        <translation>නියැදි අගයන් පිරවීම</translation>
    </message>
    <message>
        <source>remove sample values</source>
        <translation>නියැදි අගයන් ඉවත් කිරීම</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>නෝඩයක ස්ථාපන ෆෝල්ඩරය එක් කරන්න</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>මෙම සැලැස්ම ස්ථාපන ෆෝල්ඩර %nකින් ආයාත විය: %1.</numerusform>
            <numerusform>මෙම සැලැස්ම ස්ථාපන ෆෝල්ඩර %nකින් ආයාත විය: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Enters the nodes and hosts of WSO2&apos;s guide, to try DAS Setup.</source>
        <translation>පිහිටුවීම අත්හදා බැලීමට මාර්ගෝපදේශයේ නෝඩ, ධාරක සහ නම් සැලැස්මට යොදයි.</translation>
    </message>
    <message>
        <source>Choose a product and a deployment pattern, or open an existing plan.</source>
        <translation>නිෂ්පාදනයක් සහ යෙදවුම් රටාවක් තෝරන්න, නැතහොත් පවතින සැලැස්මක් විවෘත කරන්න.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. The sample values come from WSO2&apos;s seven-node guide; use them only to try DAS Setup. A plan is one file without passwords. Open plan opens a saved plan. Import existing cluster creates a plan from installation folders that were configured by hand, and lists their differences. Another pattern does not overwrite the values that you have entered.</source>
        <translation>නෝඩවල ධාවනය වන දේ තෝරන්න, නැතහොත් ඇසුරුමෙන් එය කියවන්න; භූමිකා ඒවා අතර බෙදෙන ආකාරය ද තෝරන්න. මෙයින් පසු එන සෑම පිටුවක්ම ආරම්භ වන්නේ එම තේරීමෙනි, සෑම අගයක්ම තවමත් වෙනස් කළ හැක. නියැදි අගයන් නෝඩ හතේ මාර්ගෝපදේශයේ ඒවාය: ඒවා අත්හදා බලන්න, නමුත් ඒවායින් සේවාදායක ධාවනය නොකරන්න. සැලැස්මක් යනු මුරපද නැති එක් ගොනුවකි; “සැලැස්ම විවෘත කරන්න” ඔබ සුරැකූ එකකින් ඉදිරියට යයි. “පවතින පොකුර කියවන්න” අතින් වින්‍යාස කළ ස්ථාපන ෆෝල්ඩරවලින් සැලැස්මක් සාදා, ඒවායේ එකිනෙකට නොගැළපෙන දේ ලැයිස්තුගත කරයි. සැලැස්මට තමාගේම අගයන් ඇති වූ පසු, වෙනත් රටාවක් තේරීමෙන් ඒවා වෙනස් නොවේ.</translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>නැතහොත් පවතින සැලැස්මකින් හෝ පොකුරකින් අරඹන්න</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 මෙම යෙදවුම් රටාවට සහාය නොදක්වයි.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>බාගත කළ පරිදි ඇසුරුමේ zip ගොනුව හෝ එය දිගහළ ෆෝල්ඩරය ඇතුළත් කරන්න. එය කියවීම පමණක් සිදු වේ, කිසිදා වෙනස් නොවේ. එය කුමන නිෂ්පාදනයක්දැයි bin/version.txt පවසයි; බන්ඩල වෙනස් කරන ගොනු තීරණය වන්නේ එයිනි. ආරම්භ කර ඇති ඇසුරුමක එම ධාවනයේ දත්ත ඇත; නිදසුනක් ලෙස සියලු නෝඩවලට පොදු වන නෝඩ හැඳුනුමක්. ඇසුරුමක් නොමැතිව ඔබට අනුවාදයක් සඳහා සැලසුම් කළ හැක; බන්ඩලවලට ඇසුරුම අවශ්‍යය.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>මෑත සැලැස්ම</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>නිෂ්පාදනය</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>නෝඩ</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>සුරැකිණි</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>පියවර</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>වත්මන්</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Start</source>
        <translation>ආරම්භය</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>දත්ත සමුදා</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>සිදුවීම් ගබඩාව</translation>
    </message>
    <message>
        <source>Nodes and roles</source>
        <translation>නෝඩ සහ භූමිකා</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>යෙදවුම් සමමුහුර්තකය</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>ස්ථලකය</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>වෙනස්කම්</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>යොදවන්න</translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation>අත්පොත</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>සත්‍යාපනය</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>“%1” පිටුව</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>සැලසුම්කරණය</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>සමාලෝචනය</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>ධාවනය</translation>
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
        <translation>සියල්ල පිටපත් කරන්න (%1)(&amp;C)</translation>
    </message>
</context>
<context>
    <name>das::TopologyPage</name>
    <message>
        <source>Review the cluster before you deploy it.</source>
        <translation>යෙදවීමට පෙර පොකුර සමාලෝචනය කරන්න.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>නෝඩ %nක්</numerusform>
            <numerusform>නෝඩ %nක්</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation>
            <numerusform>සේවා %nක්</numerusform>
            <numerusform>සේවා %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>The drawing shows the plan. Coloured boxes have issues: select a box to see them below. To change its values, press Enter or double-click. Arrow keys move between boxes, Ctrl+wheel zooms, F fits the drawing to the window. The Table tab shows the same data as text. Test all tests the connections to all services and changes nothing. Export creates an SVG, PNG or PDF file.</source>
        <translation>රූපසටහන සැලැස්මෙන් සෑදේ; මෙහි කිසිවක් ඇතුළත් නොකෙරේ. වර්ණවත් කොටුවක සොයාගැනීමක් ඇත; කොටුව තේරූ විට පහත පුවරුව එය පවසයි. Enter හෝ ද්වි ක්ලික් කිරීම කොටුවේ පිටුවට යයි. ඊතල යතුරු කොටුවෙන් කොටුවට යයි, Ctrl+රෝදය විශාලනය වෙනස් කරයි, F සියල්ල පෙන්වයි. “වගුව” ටැබයේ එයම පෙළ ලෙස ඇත. “සියල්ල පරීක්ෂා කරන්න” සැලැස්ම නම් කරන සෑම දේකටම සම්බන්ධ වන අතර එහි කිසිවක් වෙනස් නොකරයි; එය සොයාගන්නා දේ කොටු අසල පෙනේ. “නිර්යාත කරන්න” SVG, PNG හෝ PDF ලියයි.</translation>
    </message>
    <message>
        <source>Printing</source>
        <translation>මුද්‍රණය වෙමින්</translation>
    </message>
    <message>
        <source>Sent to the printer</source>
        <translation>මුද්‍රණ යන්ත්‍රයට යවන ලදී</translation>
    </message>
    <message>
        <source>The drawing cannot be printed</source>
        <translation>රූපසටහන මුද්‍රණය කළ නොහැක</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>කිසිවක් වෙනස් නොවීය.</translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation>%1 මුරපදය නොමැතිව පරීක්ෂා නොවේ: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation>නෝඩයට යන්න(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation>සේවාවට යන්න(&amp;G)</translation>
    </message>
    <message>
        <source>%1, used by %2.</source>
        <translation>%1, භාවිත කරන්නේ %2.</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>%1 %2 මගින් සාදන ලදී, %3</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>%1 ගොනුව (*.%2)</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>රූපසටහන නිර්යාත කරන්න</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>නිර්යාත වෙමින්</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>%1 ලෙස නිර්යාත විය</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>වාර්තාව නිර්යාත කරන්න</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 වෙත ලිවිය නොහැක</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%2 වෙත %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation>
            <numerusform>සම්බන්ධතා %nක්</numerusform>
            <numerusform>සම්බන්ධතා %nක්</numerusform>
        </translation>
    </message>
    <message>
        <source>For the next reader of this plan</source>
        <translation>මෙම සැලැස්ම ඊළඟට කියවන්නාට</translation>
    </message>
    <message>
        <source>It is saved in the plan. Do not enter a password in it.</source>
        <translation>එය සැලැස්මේ සුරැකේ. එහි මුරපදයක් ඇතුළත් නොකරන්න.</translation>
    </message>
    <message>
        <source>Re&amp;mark</source>
        <translation>සටහන(&amp;M)</translation>
    </message>
    <message>
        <source>change of the remark</source>
        <translation>සටහන වෙනස් කිරීම</translation>
    </message>
</context>
<context>
    <name>das::TopologyTableView</name>
    <message>
        <source>Nodes and services of the cluster</source>
        <translation>පොකුරේ නෝඩ සහ සේවා</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>නම</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>ලිපිනය</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>තොටවල්</translation>
    </message>
    <message>
        <source>Connects to</source>
        <translation>සම්බන්ධ වන්නේ</translation>
    </message>
    <message>
        <source>State</source>
        <translation>තත්ත්වය</translation>
    </message>
    <message>
        <source>Issue</source>
        <translation>ගැටලුව</translation>
    </message>
</context>
<context>
    <name>das::VerifyPage</name>
    <message>
        <source>Verify in the logs that all nodes have joined the cluster.</source>
        <translation>ආරම්භ කළ නෝඩ එක් පොකුරක් සාදන්නේද යන්න, ඒවායේ ලොග පවසන පරිදි.</translation>
    </message>
    <message>
        <source>Copy &amp;report</source>
        <translation>වාර්තාව පිටපත් කරන්න(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save report...</source>
        <translation>වාර්තාව සුරකින්න(&amp;S)...</translation>
    </message>
    <message>
        <source>Nodes and their logs</source>
        <translation>නෝඩ සහ ඒවායේ ලොග</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>තවම නෝඩ නැත</translation>
    </message>
    <message>
        <source>Add nodes, deploy them and start them.</source>
        <translation>නෝඩ එක් කර, යොදවා, ආරම්භ කරන්න.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>නෝඩ එක් කරන්න(&amp;N)</translation>
    </message>
    <message>
        <source>Use defau&amp;lt log</source>
        <translation>පෙරනිමි ලොගය භාවිතා කරන්න(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;hoose log...</source>
        <translation>ලොගය තෝරන්න(&amp;H)...</translation>
    </message>
    <message>
        <source>Select a node first</source>
        <translation>පළමුව නෝඩය තෝරන්න</translation>
    </message>
    <message>
        <source>The log of %1</source>
        <translation>%1 හි ලොගය</translation>
    </message>
    <message>
        <source>Logs (wso2carbon.log* *.log);;All files (*)</source>
        <translation>ලොග (wso2carbon.log* *.log);;සියලු ගොනු (*)</translation>
    </message>
    <message>
        <source>Which node does this log belong to?</source>
        <translation>මෙය කාගේ ලොගයක්දැයි පැහැදිලි නැත</translation>
    </message>
    <message>
        <source>%1

Drop the log on the row of its node.</source>
        <translation>%1

ලොගය එහි නෝඩයේ පේළියට දමන්න.</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>වාර්තාව සුරකින්න</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>පෙළ (*.txt)</translation>
    </message>
    <message>
        <source>The report was not saved</source>
        <translation>වාර්තාව සුරැකුණේ නැත</translation>
    </message>
    <message>
        <source>Start the nodes as described in the runbook. This page reads wso2carbon.log in each installation folder and updates while it is open. If nodes run on other hosts, copy their logs to this computer. Then select a node and press Space to choose its log, or drop the files on the table. Add the logs of all nodes: each log lists only the members that joined later. You can close DAS Setup at any time.</source>
        <translation>මෙහෙයුම් අත්පොතේ පරිදි නෝඩ ආරම්භ කර, ඉන්පසු මෙහි බලන්න. එක් එක් නෝඩයේ wso2carbon.log එහි ස්ථාපන ෆෝල්ඩරයෙන් කියවේ, ඒ අසලට මාරු කළ පැරණි ලොග ද සමඟ; මෙම පිටුව විවෘතව ඇති තාක් එය නිරීක්ෂණය කෙරේ. ස්ථාපන ෆෝල්ඩර වෙනත් යන්ත්‍රවල නම්, ලොග මෙහි පිටපත් කර ඒවා තෝරන්න: නෝඩයක් තෝරා Space ඔබන්න, නැතහොත් ගොනු වගුව මත අතහරින්න. නෝඩයක් ලොග කරන්නේ එයට පසුව එක් වන සාමාජිකයන් පමණි; එබැවින් එකට සිටින්නේ කවුදැයි පැවසීමට සියලු ලොග අවශ්‍යයි. DAS Setup ඕනෑම විටෙක වසා දැමිය හැක.</translation>
    </message>
    <message>
        <source>Select a node to choose its log.</source>
        <translation>නෝඩයකට වෙනත් ලොගයක් තේරීමට එය තෝරන්න.</translation>
    </message>
    <message>
        <source>%1 has no log.</source>
        <translation>%1 හි තවම ලොගයක් නැත.</translation>
    </message>
    <message>
        <source>After a deployment over SSH, DAS Setup copies the logs from the nodes. Refresh copies them again.</source>
        <translation>මෙතැනින් බෙදාහළ පොකුරක ලොග් SSH හරහා පිටපත් වේ; සෑම “යළි බලන්න” එකකදීම අලුතින් පිටපත් වේ.</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>ඇයි?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1; ඔබට ඉදිරියට යා හැක</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>ආපසු(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>ඊළඟ(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>වසන්න(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>ඉදිරියට යාමට දෝෂ %nක් නිවැරදි කරන්න</numerusform>
            <numerusform>ඉදිරියට යාමට දෝෂ %nක් නිවැරදි කරන්න</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>සමාලෝචනය(&amp;N)</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 අනෙක් නෝඩවලට එලෙසම දන්වනු ඇත</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Dashboard නෝඩයක receiver, analyzer හෝ indexer ධාවනය නොවේ</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Subversion සේවාග්‍රාහකයේ පුස්තකාලයක්</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>සියලු නෝඩ එකම configuration රෙජිස්ට්‍රියක් දකී</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>සියලු නෝඩ එකම governance රෙජිස්ට්‍රියක් දකී</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Binary සිදුවීම් (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Binary සිදුවීම් (TLS), මෙහි භාවිත නොවේ</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Binary සිදුවීම්</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Binary සිදුවීම්, මෙහි භාවිත නොවේ</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>නෝඩ දෙකම; මාර්ගෝපදේශයේ පරිදි ලැයිස්තුව දෙකේම එක සමානය</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>අන්වර්ථ නාමවල උපසර්ගය ප්‍රකාශ කරයි</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE ලියන්නේ HBase වෙතය</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO ලියන්නේ HBase වෙතය</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>සෑම tenant කෙනෙකුටම කෝෂ්ඨයේ තමාගේම ෆෝල්ඩරයක් ඇත</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>කාවැද්දූ Kerberos, සක්‍රිය කර ඇති තැන</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>කාවැද්දූ LDAP, සක්‍රිය කර ඇති තැන</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>commit කළ දේ සෑම නෝඩයක්ම ලබාගනී</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>පොකුරේ අනෙක් සෑම නෝඩයක්ම</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>හරියටම එක් නෝඩයක් commit කරයි</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA සිදුවීම් සමමුහුර්තය</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA කළමනාකරණය</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>ZooKeeper ගණපූරණය හරහා සොයාගන්නා HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE ලියන්නේ HBase වෙතය</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>එයට Storm පොකුරක් අවශ්‍යය; මෙය එවැන්නක් නොවේ</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>එය HA ට පෙර ඇත; බලපාන්නේ පළමු සක්‍රිය ප්‍රකාරයයි</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>JMX රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>JMX සේවාදායකය</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>එක් යන්ත්‍රයක කිහිපයකට තිබිය හැකි වන පරිදි මෙම නෝඩයේ තොටවල් වෙනස් කරයි</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Receiver නෝඩ දෙකෙන් එකක් සක්‍රියයි, අනෙක ඊට ආදේශ වේ</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>එක් ප්‍රකාරයක් සක්‍රිය විය යුතුය</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>සෑම නෝඩයකම ස්ථාපන ෆෝල්ඩරයට එකම පෙත</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>HA ප්‍රකාරයේ ධාවනය වන්නේ Receiver නෝඩ දෙකක් පමණි</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>HBase දත්ත මූලාශ්‍රය කියවයි</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>HDFS දත්ත මූලාශ්‍රය කියවයි</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark යෙදුම් පිටුව</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Spark බ්ලොක්</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Spark broadcast</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Spark පන්ති</translation>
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
        <translation>Spark ගොනු</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark හට JDBC ධාවකය හමුවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark හට එක් කළ OSGi බන්ඩල හමුවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark හට දත්ත ෆෝල්ඩරය හමුවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark හට සේවාදායකයේ OSGi බන්ඩල හමුවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark හට සේවාදායකයේ පුස්තකාල හමුවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark ඉතිහාස පිටුව</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark master (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark master පිටුව</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark වින්‍යාසය කියවන්නේ සබැඳිය යටතේය</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark වින්‍යාසය කියවන්නේ සබැඳිය යටතේය; load-spark-env-vars.sh ට පසුව දියත්කරනය එය යළි සකසන බැවින් මෙහි සකසා ඇත</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>මෙතරම් master ගණනක් ඇති විට Spark ආරම්භ වේ</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark worker පිටුව</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark worker</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>HBase දත්ත මූලාශ්‍රය</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>HDFS දත්ත මූලාශ්‍රය</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Subversion සේවාග්‍රාහකය</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Subversion මුරපදය</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>Subversion මුරපදය, ciphertool.sh එය සංකේතනය කරන තෙක්</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>මෙම නෝඩය සොයන ලෙස අනෙක් නෝඩවලට දන්වන ලිපිනය</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>vault එක මුරපදය තබාගන්නා අන්වර්ථ නාමය</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Analyzer නෝඩ Hazelcast හරහා තමන්ගේම Spark පොකුර සාදයි</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>artifact ඇත්තේ Subversion හිය</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>සිදුවීම් ගබඩාවේ දත්ත මූලාශ්‍රය</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>HDFS හි සුචි දත්ත</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>සුචි දත්තවල දත්ත මූලාශ්‍රය</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>පහත සාමාජික ලැයිස්තුව බලපාන්නේ wka සමඟ පමණි</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>මෙම නෝඩයේ කළමනාකරණ කොන්සෝලයේ නම</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>පුද්ගලයන් සහ සේවාග්‍රාහකයන් මෙම නෝඩයට ළඟා වන නම</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>සේවාදායකය එය සොයන එකම අන්වර්ථ නාමය</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>පොකුර තුළ මෙම නෝඩයේ තොට; ඔෆ්සෙට් අගයක් එය වෙනස් නොකරයි</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>සියලු නෝඩ සවි කරන රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>සවි කිරීම් යොමු වන රෙජිස්ට්‍රිය; එහි cacheId යනු දත්ත සමුදායේ user@URL ය</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>මුල් අගය වන 11000 Spark worker හි තොට ද වේ</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>මුල් පේළියේ ඇත්තේ කිසිවකට යොමු නොවන පෙතකි</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>සියලු නෝඩ බෙදාගන්නා පරිශීලකයන් සහ භූමිකා</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift අනන්‍යතා සත්‍යාපනය, සක්‍රිය කර ඇති තැන</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Thrift සිදුවීම් (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Thrift සිදුවීම් (TLS), මෙහි භාවිත නොවේ</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift සිදුවීම්</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift සිදුවීම්, මෙහි භාවිත නොවේ</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>පොකුරුකරණය සක්‍රිය කරයි</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>පරිශීලකයන් සහ භූමිකා ලැබෙන්නේ හවුල් දත්ත සමුදායෙනි</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>වෙබ් කොන්සෝලය සහ සේවා (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>වෙබ් කොන්සෝලය සහ සේවා (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>ciphertool.sh අන්වර්ථ නාමය සොයාගන්නා තැන</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>අනෙක් Receiver නෝඩය තත්ත්වය විමසන තැන</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>සමමුහුර්තව තැබීමට අනෙක් Receiver නෝඩය සිදුවීම් එවන තැන</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>නෝඩ තම artifact Subversion හරහා බෙදාගන්නේද යන්න</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>ධාවනය වන විමසුම්වල තත්ත්වය තැටියේ තබාගන්නේද යන්න</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>එවැනි නෝඩ ගණනට වඩා වැඩි නම්, ආරම්භයක් කිසිදා අවසන් නොවනු ඇත</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE ලියන්නේ දත්ත සමුදායකටය</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO ලියන්නේ දත්ත සමුදායකටය</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase සොයාගන්නේ එහි ZooKeeper ගණපූරණය හරහාය</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE ලියන්නේ දත්ත සමුදායකටය</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>එය දත්ත සමුදායේ පරිශීලකයා සහ URL අනුව සෑදේ</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>HDFS හි NameNode</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>සියලු නෝඩ සවි කරන configuration රෙජිස්ට්‍රිය</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>configuration රෙජිස්ට්‍රිය ඇති දත්ත සමුදාය</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>ධාවක jar ගොනුවට ගැළපෙන ධාවක පන්තිය</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>දත්ත සමුදායේ ධාවකය</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>දත්ත ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>සුචි දත්ත ඇත්තේ දත්ත සමුදායකය</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>දත්ත සමුදායේ මුරපදය</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>මුරපදය, ciphertool.sh එය සංකේතනය කරන තෙක්</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>ගණපූරණයේ තොට</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>දත්ත සමුදායේ පරිශීලකයා</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>නෝඩයේම configuration රෙජිස්ට්‍රියට සිදු වන දේ</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>නෝඩයේම governance රෙජිස්ට්‍රියට සිදු වන දේ</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>මෙම වර්ගයේ සේවාදායකයක් පිළිතුරු දෙන, කිසිවක් විවෘතව නොතබන විමසුම</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>HBase එහි තත්ත්වය ZooKeeper හි තබාගන්නා තැන</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>configuration රෙජිස්ට්‍රිය එහි ඇති තැන</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>දත්ත සමුදාය ඇති තැන</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server දෙවන clustered index එකක් ප්‍රතික්ෂේප කරයි</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server දෙවන clustered index එකක් ප්‍රතික්ෂේප කරයි: Spark ස්ක්‍රිප්ටවලට තම වගු සෑදිය නොහැකි වනු ඇත</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server දෙවන clustered index එකක් ප්‍රතික්ෂේප කරයි: සිදුවීම්වලට කාලය අනුව සුචියක් නොතිබෙනු ඇත</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>දැනටමත් ඇති රෙකෝඩ එකවර ලියයි, PostgreSQL 9.5 සිට</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>සේවාදායකයට භාවිත කළ හැකි උපරිම මතකය</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>HDFS ලිපිනය</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>HDFS දත්ත ෆෝල්ඩරය</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>Subversion කෝෂ්ඨය</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>Subversion පරිශීලකයා</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>HBase හි ZooKeeper znode එක</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>ZooKeeper තොට</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>ZooKeeper ගණපූරණය</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>පරිපාලකයා</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>පොකුරේ වසම</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>යතුරු ගබඩාව</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>තැපැල් සේවාදායකය</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>සාමාජිකත්ව ක්‍රමය</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>Spark master ගණන</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>HA ප්‍රකාරයේ persistence සැකසුම</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>load balancer හි තොට</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>සංකේත සබැඳිය</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>trust store</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>එක් එක් tenant සඳහා ෆෝල්ඩරයක් භාවිතය</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>පරිශීලක ගබඩාව</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>Storm භාවිතය</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>ගබඩා වර්ගය</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>අනුරූ ගණන</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>කොටස් ගණන</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>සවිකිරීමේ ඉලක්කය</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>යෙදවුම් සමමුහුර්තකයේ භාවිතය</translation>
    </message>
</context>
</TS>
