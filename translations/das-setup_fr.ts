<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="fr" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 n’a pas de «&#xa0;home&#xa0;» où écrire&#xa0;; indiquez-en un, ou créez des archives</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>le plan ne contient aucun nœud</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>le plan ne contient aucun nœud «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1&#xa0;: une application interrompue a été annulée</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>rien n’a été écrit&#xa0;; arrêtez le serveur ou ajoutez --yes</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>sauvegarde&#xa0;: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>Tous les nœuds de cet ordinateur sont à jour</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>erreurs&#xa0;: %1, avertissements&#xa0;: %2, conseils&#xa0;: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product&#xa0;: «&#xa0;%1&#xa0;» n’est pas pris en charge&#xa0;; `das-setup products` affiche la liste des produits possibles</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source&#xa0;: aucun pack du produit indiqué&#xa0;; indiquez son zip ou son dossier décompressé</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1&#xa0;: rien n’a été écrit dans %2</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only&#xa0;: il n’existe pas de test %1&#xa0;; utilisez %2</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter 0 to 3600 seconds</source>
        <translation>--timeout&#xa0;: %1 n’est pas un nombre de secondes compris entre 0 et 3600</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n fichier</numerusform>
            <numerusform>%1  %2  %n fichiers</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>a été modifié depuis son écriture</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>rien n’a été modifié&#xa0;; --force remet les anciens fichiers et garde les fichiers modifiés dans la sauvegarde</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>Rien à restaurer</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product&#xa0;: «&#xa0;%1&#xa0;» n’est pas pris en charge&#xa0;; `das-setup products` affiche la liste des produits possibles</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern&#xa0;: «&#xa0;%1&#xa0;» est inconnu&#xa0;; utilisez fully-distributed, minimum-ha ou custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern&#xa0;: %1 n’existe pas en %2&#xa0;; utilisez %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out&#xa0;: le pack d’exemple est un %1&#xa0;; omettez --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>d’autres peuvent lire ou modifier ce fichier&#xa0;; appliquez-lui chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>doit être un objet {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1&#xa0;: doit être un texte entre guillemets</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1&#xa0;: présent deux fois</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>En attente du trousseau de clés du bureau, qu’il faut peut-être déverrouiller.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 est nécessaire&#xa0;: donnez-le avec --secrets FILE, dans %2, ou sur un terminal à l’invite</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs&#xa0;: «&#xa0;%1&#xa0;» n’est pas de la forme NODE=FILE avec un nœud du plan</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs&#xa0;: «&#xa0;%1&#xa0;» n’indique aucun fichier</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>Met en place un cluster WSO2 DAS ou EI Analytics.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>Plan à ouvrir.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>Enregistrer une image de chaque page et quitter.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1&#xa0;: ce dossier n’existe pas&#xa0;; décompressez-y d’abord le pack</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>a changé depuis le calcul des modifications&#xa0;; examinez-les de nouveau</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 et %2 écriraient tous deux ici&#xa0;; donnez à chacun sa propre installation</translation>
    </message>
    <message>
        <source>an earlier deployment was interrupted; run das-setup restore first</source>
        <translation>une application précédente a été interrompue ici&#xa0;; lancez d’abord das-setup restore</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>arrêté&#xa0;; rien n’a été écrit</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>n’est pas une liste de das-setup</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>un nom de fichier contenant un saut de ligne ne peut pas être écrit&#xa0;; renommez-le</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>ne peut pas être supprimé</translation>
    </message>
    <message>
        <source>was edited after an interrupted deployment; run das-setup restore here to see the differences</source>
        <translation>a été modifié après l’interruption d’une application ici&#xa0;; lancez das-setup restore sur l’installation et examinez la différence</translation>
    </message>
    <message>
        <source>was edited after apply.sh deployed it; the deployed version is not available</source>
        <translation>a été modifié depuis son écriture par apply.sh, qui ne garde pas de copie de ce qu’il écrit</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 n’est pas de la forme FILE//XPATH,false&#xa0;; corrigez la ligne ou supprimez-la</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 mène à %2, absent du pack&#xa0;; ciphertool.sh s’arrêterait en chemin. Corrigez la ligne ou supprimez-la</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>le chemin de %1 ne peut pas être vérifié&#xa0;; écrivez-en un qui descend pas à pas jusqu’à l’élément</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>le chemin de %1 ne trouve rien dans %2&#xa0;; ciphertool.sh s’arrêterait en chemin. Corrigez la ligne ou supprimez-la</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 n’a pas de ligne dans cipher-text.properties&#xa0;: l’alias lui-même deviendrait le mot de passe. Ajoutez-en une ou supprimez l’alias</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 n’a pas de ligne dans cipher-tool.properties, ce qui arrêterait ciphertool.sh. Ajoutez-en une ou supprimez le mot de passe</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>contient plus de %1 alias, impossible à vérifier</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 n’est pas dans le pack&#xa0;; la ligne de démarrage en tient lieu</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 n’est pas dans le pack&#xa0;; sur le nœud, définissez-y&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 contient %2 mots de passe déjà chiffrés&#xa0;; ils ont été laissés tels quels. Un mot de passe modifié se donne à ciphertool.sh -Dchange</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 contient ${, que le produit remplacerait&#xa0;; choisissez un mot de passe qui n’en contient pas</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 contient un saut de ligne ou un autre caractère que les fichiers ne peuvent pas contenir&#xa0;; choisissez-en un autre</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>le mot de passe de %1 est vide, ce que Secure Vault ne peut pas conserver&#xa0;; choisissez-en un ou renoncez à Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>le mot de passe de %1 contient ], où ciphertool.sh le couperait&#xa0;; choisissez-en un sans ce caractère ou renoncez à Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>dépasse %1 Mo&#xa0;; aucun fichier de configuration n’est aussi long</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>contient un octet NUL&#xa0;; ce n’est pas un fichier texte</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>la clé %1 figure plusieurs fois, aux lignes %2&#xa0;; n’en laissez qu’une</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>un fichier properties ne contient que des clés et des valeurs</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>aucune clé indiquée</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>la clé %1 est absente</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 figure plusieurs fois, aux lignes %2&#xa0;; n’en laissez qu’une</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 n’est pas un nom de variable</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>n’a pas de commande java qui démarre %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 n’est pas une option Java de la forme -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>n’a pas de ligne commençant par %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>un script shell ne contient que des variables et des options Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>les guillemets autour de %1 ne permettent pas de délimiter sa valeur</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>la nouvelle valeur de %1 contient une fin de ligne</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>l’encodage %1 n’est pas pris en charge&#xa0;; enregistrez le fichier en UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>les octets ne sont pas du %1&#xa0;; corrigez le fichier ou l’encodage déclaré</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>deux modifications se chevauchent, ou l’une sort du texte</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>un caractère à écrire n’existe pas dans l’encodage %1</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>a un type de document avec un sous-ensemble interne, impossible à modifier sans risque&#xa0;; retirez-le</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>a une balise de plus de %1 attributs</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 correspond à %2 endroits, aux lignes %3&#xa0;; n’en laissez qu’un</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>rien ne correspond à %1&#xa0;; %2 existe</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>rien ne correspond à %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 n’est pas de même niveau que %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>ce qui doit être écrit ne correspond pas à %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>le chemin %1 doit désigner un élément</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>un fichier XML n’a pas d’options Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>la nouvelle valeur contient un caractère interdit en XML</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>le XML à insérer contient des caractères absents de l’encodage du fichier, dans un nom, un commentaire ou une section CDATA</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>l’élément %1 contient du texte, aucun élément ne peut donc y être placé</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>le XML à insérer contient un octet NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>le XML à insérer %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>n’est pas du XML bien formé&#xa0;: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>n’est pas du XML bien formé&#xa0;: &amp; n’introduit aucune entité connue&#xa0;; dans un texte, il s’écrit &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>a plus de %1 niveaux d’éléments</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>a des attributs qui ne figurent pas dans la balise</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>la fin du chemin</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>un nom d’élément</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>une valeur entre guillemets</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>un guillemet fermant</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>un nom</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>le chemin %1 est incorrect&#xa0;: il faut %2 à la colonne %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>l’élément %1 contient des éléments, aucun texte ne peut donc y être défini</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault&#xa0;: avec Secure Vault, ciphertool.sh demande le mot de passe du magasin de clés sur chaque hôte, tout comme chaque démarrage, et les playbooks ne peuvent pas y répondre&#xa0;; exportez les archives et suivez le runbook, ou désactivez Secure Vault</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>l’identifiant de nœud «&#xa0;%1&#xa0;» ne peut pas servir de nom de fichier&#xa0;; utilisez des lettres, des chiffres et -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>deux nœuds s’appellent «&#xa0;%1&#xa0;»&#xa0;; donnez à chacun son identifiant</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>%1 sont libres ici, mais des packs complets pour tous les nœuds (%2) demandent %3&#xa0;; faites de la place ou choisissez un autre dossier</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>ne peut pas être créé</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>n’accepte pas l’écriture&#xa0;: %1&#xa0;; choisissez un autre dossier</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>il ne peut pas être créé</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>occupe la place et n’est pas un dossier&#xa0;; supprimez-le ou choisissez un autre dossier</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>occupe la place et n’est pas un fichier&#xa0;; supprimez-le ou choisissez un autre dossier</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>ne peut pas être écrit&#xa0;: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>a changé depuis sa lecture&#xa0;; recommencez</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>est un dossier&#xa0;; les packs complets se font à partir d’un zip&#xa0;: indiquez dans «&#xa0;source&#xa0;» le zip du pack tel que téléchargé, ou créez des archives des fichiers modifiés</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>ne peut pas être placé dans un zip&#xa0;: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>ne peut pas être lu</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>ne peut pas être écrit</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>les options de l’URL</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>la classe du pilote</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>l’usage de Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 pour %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>sur %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>sur %1 autres</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1&#xa0;: %2 vaut «&#xa0;%3&#xa0;», mais «&#xa0;%4&#xa0;» %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Écrivez-y «&#xa0;%1&#xa0;», ou mettez la valeur d’ici sur tous les autres</translation>
    </message>
    <message>
        <source>All nodes must have the same.</source>
        <translation>La valeur doit être la même sur tous les nœuds.</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une valeur possible dans un plan</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>Le produit ne l’accepterait pas non plus, ou la remplit au démarrage.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Corrigez-la sur place ou saisissez-la dans le plan</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 ne compte pas %2 (%3) parmi ses membres</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>Il ne trouve ce nœud que par d’autres.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>Sa liste ne contient aucun autre nœud.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>Ajoutez le membre</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>La liste de %1 contient le membre %2, qui n’est aucune des installations</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>Son installation n’a pas été indiquée, ou l’adresse est fausse.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importez aussi son installation ou supprimez le membre</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 figure lui-même dans sa liste de membres&#xa0;: %2</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Aucun autre nœud ne se trouve à cette adresse.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Mettez les autres nœuds à la place</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 fait les commits, et %2 aussi</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Deux nœuds qui commitent s’écrasent mutuellement.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Mettez AutoCommit à false sur tous sauf un</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1&#xa0;: %2 est sur H2, un fichier de ce seul nœud</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Aucun autre nœud ne voit son contenu.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1&#xa0;: l’URL pour %2 contient encore un texte à remplacer du guide</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1&#xa0;: l’URL pour %2 n’est pas de la forme jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Un plan ne connaît qu’un seul serveur MySQL.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Écrivez la vraie valeur</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Corrigez-la ou saisissez la base dans le plan</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1&#xa0;: une URL ou un utilisateur pour %2 est conservé dans le coffre</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>Seul son alias figure dans le fichier.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Saisissez-le dans le plan</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1&#xa0;: l’URL pour %2 contient un mot de passe</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>Le plan ne le reprend pas.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Retirez-le de l’URL&#xa0;; il a sa propre place</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1&#xa0;: source de données «&#xa0;%3&#xa0;» introuvable pour %2</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Elle est peut-être en commentaire, ou porte un autre nom.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Indiquez une source de données existante</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1&#xa0;: aucune source de données indiquée pour %2</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>L’élément manque ou est orthographié autrement.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>Indiquez une source de données&#xa0;; `das-setup diff` montre où</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 conserve %2 dans sa propre base</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>«&#xa0;%1&#xa0;» est ce qu’utilise le registre de ce nœud.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Indiquez la source de données que tous les nœuds partagent</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1&#xa0;: aucun magasin n’utilise la source de données %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Les événements ne vont pas dans HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Indiquez-la dans analytics-config.xml ou supprimez-la</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 est en mode HA sans être récepteur</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Il peut prendre le rôle actif à un récepteur.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Désactivez-y le mode HA</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 est en mode HA, comme deux autres récepteurs</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Il publie chaque événement une fois de plus.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 est un récepteur sans mode HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>Aucun mode n’est activé. Chaque récepteur publie alors tous les événements.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>Le mode «&#xa0;%1&#xa0;» est le premier activé, et seul le premier compte. Chaque récepteur publie alors tous les événements.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Activez le mode HA, et aucun mode avant lui</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 n’a pas de %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Tout pack de %1 le contient.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Reprenez-le du pack</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1&#xa0;: %2 y figure deux fois</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>Le produit lit celui de la ligne %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Supprimez l’autre</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 définit deux fois la source de données %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>La première est dans %1, ligne %2. Le serveur ne charge alors plus aucune source de données.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Supprimez l’une des deux</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1&#xa0;: %2 n’est pas séparé de sa valeur</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>Toute la ligne est prise pour un nom que rien ne demande.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Mettez un espace après %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>Ce que fait %1 figure dans sa ligne de démarrage, qui n’est pas dans l’installation&#xa0;; il est pris pour %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Un nœud démarré sans option fait tout.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Corrigez les rôles dans le plan</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 est %2 tel que décompressé</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>Rien n’y est configuré pour un cluster.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Configurez-le ou laissez-le de côté</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>son propre registre</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>le magasin d’utilisateurs</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>le registre monté</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>les métriques</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>les données traitées</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>n’est pas un dossier&#xa0;; indiquez l’installation d’un nœud</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>est %1, mais les installations précédentes sont %2&#xa0;; un cluster n’a qu’un seul produit</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>est indiqué deux fois</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 ne monte pas %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Il garde cette partie du registre pour lui seul.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>Ajoutez le montage&#xa0;; `das-setup diff` le montre</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1&#xa0;: le montage de %2 ne mène à aucune base</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Donnez le même nom aux deux. Ce que le nœud a écrit entre-temps dans son propre registre y reste</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Aucun remoteInstance avec un dbConfig n’a l’identifiant «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Aucun dbConfig avec un dataSource ne s’appelle «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1&#xa0;: le cacheId ne correspond pas à l’utilisateur et à l’URL pour %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>À côté d’un dbConfig, il est sans effet.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>pas de bin/version.txt&#xa0;: choisissez le zip du pack, ou le dossier qui contient bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 succède à Data Analytics Server et se configure par d’autres fichiers</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>la version de %1 est inconnue</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 n’est pas pris en charge</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 sans %2&#xa0;: ce pack ne contient pas le serveur analytique</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>c’est le dossier analytique de %1&#xa0;: choisissez le dossier du pack lui-même, dans lequel il s’appelle %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 sans %2&#xa0;: ce pack contient l’intégrateur, mais pas le serveur analytique</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>est absent&#xa0;: choisissez le dossier qui contient bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Sont pris en charge&#xa0;: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>n’est pas un chemin à l’intérieur du pack</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>est atteint par un lien symbolique qui sort du pack&#xa0;; mettez-y le fichier lui-même</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>n’est pas un fichier&#xa0;; un pack du produit en a un ici</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>fait %1 octets&#xa0;; aucun fichier de configuration ne dépasse %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>pack d’exemple</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>aucun pack du produit indiqué&#xa0;: choisissez le zip du pack ou son dossier décompressé</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>n’existe pas&#xa0;: choisissez le zip du pack du produit ou son dossier décompressé</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>est un tube ou un périphérique&#xa0;: choisissez le zip du pack du produit ou son dossier décompressé</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>ne peut pas être lu&#xa0;: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>est endommagé&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>l’entrée «&#xa0;%1&#xa0;» est à la fois un fichier et un dossier&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>l’entrée «&#xa0;%1&#xa0;» sort du dossier du zip&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>l’entrée «&#xa0;%1&#xa0;» figure deux fois&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>ne peut pas être ouvert comme zip&#xa0;: %1&#xa0;; choisissez le zip du pack ou son dossier décompressé</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>est chiffré&#xa0;; utilisez le pack tel que téléchargé</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>ne peut pas être lu&#xa0;: %1&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>Nombre trop grand</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>imbrication trop profonde</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>dépasse %1 Mo&#xa0;; aucun plan n’est aussi long</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>JSON non valide&#xa0;: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>il contient un octet NUL</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>doit être un texte entre guillemets</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>doit être un nombre entier</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>est hors limites</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>doit être true ou false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>«&#xa0;%1&#xa0;» est inconnu&#xa0;; utilisez %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>doit être une liste [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>est absent</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>figure deux fois</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>un plan ne contient jamais de mot de passe&#xa0;; utilisez --secrets FILE ou l’environnement</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>un cluster de plus de %1 nœuds n’est pas pris en charge</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>L’horloge de %1 et celle de cette machine concordent</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>L’horloge de %1 avance de %2 sur celle de cette machine</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>L’horloge de %1 retarde de %2 sur celle de cette machine</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Synchronisez toutes les machines sur un même serveur de temps</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Réglez les horloges avant le premier démarrage&#xa0;: HBase refuse des serveurs de région et des événements tombent à une mauvaise heure. Synchronisez toutes les machines sur un même serveur de temps</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>ce n’est pas une trame du RPC de Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>ce n’est pas une réponse du RPC de Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>une réponse tronquée du RPC de Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 et %2 de plus</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase est antérieur à 0.96&#xa0;: DAS ne peut pas lire ses znodes</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS exige HBase 1.1.2 ou plus récent</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase est trop ancien</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase est inscrit dans ZooKeeper sous %1</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase n’indique pas sa version</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 est %2 ici, %3 dans le plan</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase renvoie ses clients à des noms qui ne se résolvent pas ici&#xa0;: %1</translation>
    </message>
    <message>
        <source>Add their addresses to the hosts table of the plan</source>
        <translation>Indiquez leurs adresses dans la table des hôtes du plan</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Les noms ne se résolvent pas</translation>
    </message>
    <message>
        <source>Correct the hosts table of the plan, or the hosts file of this computer</source>
        <translation>Corrigez la table des hôtes du plan ou le fichier hosts de cette machine</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase n’a pas de master actif</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Utiliser %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>Le master actif est %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase n’a aucun serveur de région</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>Le temps a manqué</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper n’indique pas où HBase fonctionne</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znodes</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Noms</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>Serveurs de région</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>Consultez les journaux de ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper n’a pas de %1&#xa0;: HBase n’a jamais démarré avec lui</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Démarrez HBase avec ce quorum, ou indiquez le quorum qu’il utilise</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper a %1, et non %2 où DAS cherche HBase</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>Impossible de lire %1 dans ZooKeeper&#xa0;: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Aucun membre du quorum n’ouvre de session&#xa0;: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>Le NameNode ne répond pas</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 n’est pas un NameNode&#xa0;: il parle HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Indiquez le port de fs.defaultFS, en général 8020 ou 9000, et non celui des pages web</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS se connecte à HDFS sans Kerberos&#xa0;: utilisez un cluster dont hadoop.security.authentication vaut simple</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 est un serveur Hadoop, mais pas un NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Indiquez l’hôte et le port de fs.defaultFS dans core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 est encore en train de démarrer</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>Testez de nouveau dans une minute</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 refuse la connexion&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>Consultez le journal du NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Un NameNode&#xa0;; il n’indique sa version qu’à son superutilisateur</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Un NameNode de Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS exige Hadoop 2.6.0 ou plus récent</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>C’est le NameNode actif</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>C’est un NameNode dans l’état %1&#xa0;: il ne sert aucun fichier</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>Indiquez le NameNode actif dans le plan</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Seul le NameNode actif peut l’indiquer</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>Le NameNode ne l’indique pas&#xa0;: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>Le NameNode est en safe mode&#xa0;: personne ne peut écrire pour l’instant</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>Le safe mode est désactivé</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Ne démarrez aucun nœud avant la sortie du safe mode&#xa0;: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 blocs manquent, %2 sont endommagés</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Démarrez les DataNodes arrêtés, puis lancez hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Seuls %1 sur %2 sont libres</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Ajoutez de l’espace aux DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>Aucun DataNode n’a rejoint le cluster&#xa0;: il n’y a pas d’espace</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Démarrez les DataNodes et consultez leurs journaux</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 sur %2 sont libres</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>Le NameNode répond par une erreur&#xa0;: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Serveur</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>Safe mode</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>Capacité</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Vérifiez le port&#xa0;: c’est celui de fs.defaultFS dans le core-site.xml du NameNode, en général 8020 ou 9000, et non celui de ses pages web</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 n’est pas un NameNode&#xa0;: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>il parle HBase</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 parle la version %2 de l’IPC de Hadoop&#xa0;: il est antérieur à Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Vérifiez le port&#xa0;: les clients de ZooKeeper se connectent à son clientPort, en général 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 est un serveur ZooKeeper qui ne sert personne&#xa0;: il n’a pas de quorum ou démarre encore</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Démarrez les autres membres et vérifiez les lignes server de son zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ce n’est pas une réponse de ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>il ne répond pas à srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 ne parle pas ZooKeeper&#xa0;: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>C’est le seul membre du quorum</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>Le quorum tient tant que %1 de ses %2 membres fonctionnent</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>Un serveur ZooKeeper</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>Le serveur ne répond pas</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>Consultez le journal de ce membre</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Aucune session n’est ouverte</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>Ouvre une session&#xa0;: le quorum tient</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Ouvre une session</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>Il ne répond pas à la commande srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Il fonctionne seul et ignore les %1 autres membres</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Mettez dans le zoo.cfg de chaque membre une ligne server par membre, ou n’indiquez que celui-ci dans le plan</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Session</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rôle</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper n’a pas répondu pour %1 en %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper ne permet pas de lire %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper ne peut pas donner %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 n’est pas une adresse pour ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 n’ouvre pas de session en %2</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>le résolveur n’a pas répondu pour %1 en %2</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 ne se résout pas sur cette machine</translation>
    </message>
    <message>
        <source>The name server does not respond for %1</source>
        <translation>Le résolveur de cette machine ne répond pas pour %1</translation>
    </message>
    <message>
        <source>Each node gets the line “%1 %2” in its hosts file</source>
        <translation>Chaque nœud reçoit la ligne «&#xa0;%1 %2&#xa0;» du fichier hosts de l’archive</translation>
    </message>
    <message>
        <source>Check the spelling, or add its address to the hosts table of the plan</source>
        <translation>Vérifiez l’orthographe, ou indiquez son adresse dans la table des hôtes du plan</translation>
    </message>
    <message>
        <source>It is this computer itself</source>
        <translation>Il désigne cette machine elle-même</translation>
    </message>
    <message>
        <source>%1 is %2 in the plan, but resolves to %3 on this computer</source>
        <translation>%1 est %2 dans le plan et se résout en %3 sur cette machine</translation>
    </message>
    <message>
        <source>Correct the plan, or the hosts file or name server of this computer</source>
        <translation>L’un des deux est faux&#xa0;: corrigez le plan, ou le fichier hosts ou le serveur de noms de cette machine</translation>
    </message>
    <message>
        <source>%1 resolves to %2</source>
        <translation>%1 se résout en %2</translation>
    </message>
    <message>
        <source>Not tested: it does not resolve here</source>
        <translation>Non essayé&#xa0;: il ne se résout pas ici</translation>
    </message>
    <message>
        <source>%1 has no reverse DNS entry</source>
        <translation>%1 ne ramène à aucun nom</translation>
    </message>
    <message>
        <source>HBase and HDFS need it. Add it to the name server, or add the line “%1 %2” to the hosts file of each host</source>
        <translation>HBase et HDFS résolvent leurs machines dans les deux sens&#xa0;: ajoutez une entrée inverse au serveur de noms, ou la ligne «&#xa0;%1 %2&#xa0;» au fichier hosts de chaque machine</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2, not %3</source>
        <translation>%1 ramène à %2, et non à %3</translation>
    </message>
    <message>
        <source>Put the name from the plan first in the hosts file, or in the reverse DNS entry</source>
        <translation>Placez le nom qu’utilise le plan en premier dans la ligne du fichier hosts ou dans l’entrée inverse du serveur de noms</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2</source>
        <translation>%1 ramène à %2</translation>
    </message>
    <message>
        <source>In the plan, %1 has the loopback address %2</source>
        <translation>Le plan lui-même donne à %1 l’adresse de bouclage %2</translation>
    </message>
    <message>
        <source>This is correct only if everything runs on one host</source>
        <translation>Elle n’atteint que la machine même&#xa0;: correct si tout fonctionne sur une seule</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2 on this computer, but is %3 in the plan</source>
        <translation>%1 se résout en l’adresse de bouclage %2 sur cette machine&#xa0;; le plan indique %3</translation>
    </message>
    <message>
        <source>Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts cannot reach its server</source>
        <translation>Remplacez la ligne de %1 dans /etc/hosts par «&#xa0;%2 %1&#xa0;»&#xa0;: un serveur qui y prend son adresse n’est joignable par personne d’autre</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2</source>
        <translation>%1 se résout en l’adresse de bouclage %2</translation>
    </message>
    <message>
        <source>On each node, this is the node itself. Use a name or address that the others can reach</source>
        <translation>Sur chaque nœud, elle désigne le nœud lui-même&#xa0;: utilisez le nom ou l’adresse par lesquels les autres le joignent</translation>
    </message>
    <message>
        <source>It is not a loopback address</source>
        <translation>Ce n’est pas une adresse de bouclage</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Arrêté</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Les %1 ports de %2 sont tous libres</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 fonctionne déjà (processus %2)&#xa0;: ports occupés&#xa0;: %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Arrêtez-le avant de remplacer ses fichiers</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Un programme de cette machine occupe des ports de %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Cherchez lequel avec «&#xa0;ss -ltnp&#xa0;»&#xa0;; arrêtez-le, ou donnez à %1 un autre port ou décalage de ports</translation>
    </message>
    <message>
        <source>Name to address</source>
        <translation>Nom vers adresse</translation>
    </message>
    <message>
        <source>Address to name</source>
        <translation>Adresse vers nom</translation>
    </message>
    <message>
        <source>Loopback</source>
        <translation>Bouclage</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>Ports libres</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hôtes</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>Créées auparavant&#xa0;: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>Les options de l’URL exigent le chiffrement, que le serveur ne propose pas</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>Le plan n’indique aucune classe de pilote</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>Utilisez com.mysql.jdbc.Driver, ou %1 à partir de Connector/J 8</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 n’a pas de classe %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 est trop ancien pour %2</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 fonctionne avec %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 refuse %1&#xa0;: utilisateur ou mot de passe incorrect</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Vérifiez les deux, et que ce compte est autorisé depuis cette machine. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 ne se connecte pas par mot de passe à %2</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>Le compte utilise l’ouverture de session de sa propre machine. Créez un utilisateur avec mot de passe pour le cluster</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 refuse tout accès depuis cette machine</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Créez le compte pour les adresses de tous les nœuds, et pour celle de cette machine afin de tester&#xa0;: CREATE USER &apos;name&apos;@&apos;address&apos;. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 bloque cette machine après trop de connexions interrompues</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Exécutez FLUSH HOSTS sur le serveur et augmentez max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 n’accepte plus de connexions</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Augmentez max_connections ou la limite de l’utilisateur. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 n’a pas le droit de faire cela sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Demandez ce droit à un administrateur&#xa0;: GRANT ALL PRIVILEGES ON database.* TO l’utilisateur</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 a un mot de passe à l’ancien format, que plus rien n’accepte</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Redéfinissez le mot de passe avec old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>Le mot de passe de %1 a expiré</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Définissez-en un nouveau avec ALTER USER, sans expiration</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>Le compte %1 est verrouillé</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Déverrouillez-le avec ALTER USER ... ACCOUNT UNLOCK. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 n’accepte que les connexions chiffrées</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>Retirez useSSL=false des options de l’URL</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 s’authentifie par une méthode indisponible ici&#xa0;: %3</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the package libmariadb3 here</source>
        <translation>Donnez au compte mysql_native_password ou caching_sha2_password. Pour ce dernier, ce programme a besoin des plugins du paquet libmariadb3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 veut que %1 s’authentifie par une méthode qui pourrait révéler le mot de passe, ou qui est inconnue ici</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Donnez au compte mysql_native_password ou caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>L’authentification de %1 s’est interrompue&#xa0;: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>Avec caching_sha2_password, le serveur a besoin de TLS ou de sa clé RSA&#xa0;; Connector/J a alors besoin de allowPublicKeyRetrieval=true dans les options de l’URL. Ou donnez au compte mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>Aucune connexion chiffrée à %2 n’a pu s’établir&#xa0;: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>Vérifiez le certificat et tls_version du serveur, ou mettez useSSL=false dans les options de l’URL</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 ne fait pas partie de son cluster Galera en ce moment&#xa0;: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Faites-le rejoindre le cluster, ou indiquez un autre nœud de ce cluster</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 est en cours d’arrêt</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Démarrez-le, puis testez de nouveau</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 n’accepte pas de modifications&#xa0;: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Indiquez le serveur primaire et non un réplica, ou désactivez read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 n’accepte pas le nom&#xa0;: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Utilisez des lettres, chiffres et traits de soulignement, 64 au plus</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 enfreint le protocole MySQL&#xa0;: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Vérifiez le port, et ce qui se trouve entre cette machine et le serveur</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 a fermé la connexion</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Consultez le journal d’erreurs du serveur. Il répond ici&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 n’accepte pas %1 sans mot de passe</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Saisissez le mot de passe</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 répond&#xa0;: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>Cherchez l’erreur %1 dans le manuel du serveur</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Chiffrement</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Authentification</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Bases de données</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>Droits</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Jeux de caractères</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Connexions</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>Pilote</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 répond&#xa0;: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>Activez TLS sur le serveur, ou mettez useSSL=false dans les options de l’URL</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>Les options de l’URL demandent le chiffrement, que le serveur ne propose pas&#xa0;: les données circulent en clair</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>Le serveur ne propose pas de chiffrement, et aucun n’est demandé</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>La connexion n’est pas allée jusque-là</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>Le serveur propose le chiffrement&#xa0;; les options de l’URL le désactivent</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>Chiffré avec %1&#xa0;; le pilote vérifie aussi le certificat, ce que ce test ne fait pas</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>Importez-le dans le magasin de certificats de Java sur chaque nœud, ou ajoutez verifyServerCertificate=false aux options de l’URL</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Chiffré avec %1&#xa0;; le certificat n’est pas vérifié</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 n’a le droit de se connecter que par une connexion chiffrée</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Exige l’authentification</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>Exige le chiffrement</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>Exige les bases de données</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>Exige le serveur</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>Le serveur a %1 et distingue la casse. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 ne font qu’une base sur ce serveur</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Il ne distingue pas la casse (lower_case_table_names vaut %1). Donnez-leur des noms qui diffèrent autrement</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 bases sur %2 manquent ou sont cachées à %3, qui n’a pas le droit de les créer&#xa0;: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Faites exécuter par un administrateur le SQL de das-setup databases, puis&#xa0;: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%1 bases sur %2 manquent&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 a le droit de les créer&#xa0;: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>All %1 databases of the plan exist</source>
        <translation>Les %1 bases du plan existent toutes</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 a le droit de créer et d’utiliser les tables de toutes les bases</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>Il manque à %1 %2 sur %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Pour chacune&#xa0;: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 nœuds avec %2 pools de %3 chacun. </translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2, and others use %3</source>
        <translation>Le serveur autorise %1 connexions, ce cluster peut en ouvrir %2, et d’autres en occupent %3</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Mettez max_connections à %1 dans my.cnf</translation>
    </message>
    <message>
        <source>%1 can use %2 connections, but this cluster may open %3</source>
        <translation>%1 a droit à %2 connexions, ce cluster peut en ouvrir %3</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Augmentez MAX_USER_CONNECTIONS du compte à %1</translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2</source>
        <translation>Le serveur autorise %1 connexions, ce cluster peut en ouvrir %2</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>Avant qu’elle n’ait des tables&#xa0;: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 est en %2&#xa0;; le script de cette version est fait pour latin1</translation>
    </message>
    <message>
        <source>The server belongs to a %1, which does not replicate the MyISAM tables of the stores</source>
        <translation>Le serveur fait partie d’un %1&#xa0;: il ne réplique ni les tables MyISAM des magasins, ni les suppressions dans les tables sans clé</translation>
    </message>
    <message>
        <source>The server belongs to a %1, but some tables have no primary key</source>
        <translation>Le serveur fait partie d’un %1, où certaines tables des scripts n’ont pas de clé primaire</translation>
    </message>
    <message>
        <source>Galera cluster</source>
        <translation>cluster Galera</translation>
    </message>
    <message>
        <source>replication group</source>
        <translation>groupe de réplication</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>Utilisez un serveur avec un simple réplica, ou faites utiliser un seul membre à tous les nœuds</translation>
    </message>
    <message>
        <source>The server rejects tables without a primary key, which the scripts contain</source>
        <translation>Le serveur refuse les tables sans clé primaire, que les scripts contiennent</translation>
    </message>
    <message>
        <source>Turn off sql_require_primary_key or innodb_force_primary_key</source>
        <translation>Désactivez sql_require_primary_key ou innodb_force_primary_key</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>Le serveur désactive MyISAM, que les magasins utilisent</translation>
    </message>
    <message>
        <source>Remove MyISAM from disabled_storage_engines</source>
        <translation>Retirez MyISAM de disabled_storage_engines</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>Le serveur est en lecture seule</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>L’horloge du serveur avance de %1 sur celle de cette machine</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>L’horloge du serveur retarde de %1 sur celle de cette machine</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode contient NO_ZERO_DATE&#xa0;: dbscripts/mysql.sql, et donc -Dsetup, échoue avec l’erreur 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>Exécutez %1 à la main, avant le premier démarrage et sans -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>Exécutez %1 à la main dans une session avec SET SESSION sql_mode=&apos;&apos;, avant le premier démarrage, ou retirez NO_ZERO_DATE du sql_mode du serveur</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Les jeux de caractères conviennent aux scripts et aux index</translation>
    </message>
    <message>
        <source>The server settings are correct</source>
        <translation>sql_mode, casse et réplication conviennent au produit</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>Les tables viennent de %1 ou de -Dsetup</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 n’est pas un serveur MySQL&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Vérifiez le port&#xa0;; celui de MySQL est 3306 par défaut</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 répond trop lentement&#xa0;: pas terminé en %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>Vérifiez la charge du serveur, ou laissez plus de temps au test</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Non essayé</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 refuse la connexion</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 n’a pas répondu en %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1 est injoignable&#xa0;: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 accepte la connexion, puis ne dit rien pendant %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 ferme la connexion avant de parler %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Vérifiez le port, et que le serveur fonctionne et écoute à cette adresse</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Vérifiez le pare-feu, que la machine est allumée, et l’adresse %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Vérifiez le port et la charge du serveur, ou laissez plus de temps au test</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Vérifiez le port, et que le serveur admet cette machine</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Vérifiez l’hôte et le port</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>il parle %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>il a répondu «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>il a envoyé des octets d’un autre protocole</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>il n’a été émis par personne en qui cette machine ait confiance</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>il a été émis pour un autre nom d’hôte</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>il a expiré</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>il n’est pas encore valide</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>il ne peut pas être vérifié</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Utilisez http:// pour ce port, ou le port qui parle https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Utilisez http:// pour ce port, ou le port de svnserve, en général 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Utilisez svn:// pour ce port</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Vérifiez le schéma et le port&#xa0;: svnserve écoute en général sur 3690, les serveurs web sur 80 et 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 ne parle pas %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Dépôt</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Lecture</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>Commit</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Certificat</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Horloge</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>L’utilisateur a le droit de commiter&#xa0;; le test n’a rien commité</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Non essayé&#xa0;: plus de temps</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>Non essayé&#xa0;: aucun serveur Subversion n’a répondu</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 répond</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>Non essayé&#xa0;: rien n’est envoyé à un serveur sans confiance établie</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Non essayé&#xa0;: non authentifié</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>Non vu&#xa0;: le serveur ne montre rien</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Non essayé&#xa0;: lecture impossible</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Non essayé&#xa0;: il n’y a pas de dépôt</translation>
    </message>
    <message>
        <source>The user can read</source>
        <translation>L’utilisateur a le droit de lire</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Personne n’a le droit de commiter sans s’authentifier</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Personne n’a le droit de lire sans s’authentifier</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Saisissez un utilisateur du dépôt et le mot de passe</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 s’authentifie, mais n’a pas le droit de commiter</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 s’authentifie, mais n’a pas le droit de lire</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Donnez à %1 l’accès en lecture et écriture (rw) au dossier du dépôt</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>Aucun dépôt à %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Vérifiez le chemin de l’URL&#xa0;: il commence par le nom du dépôt</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Un serveur web, mais pas de Subversion à cette URL&#xa0;: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>Vérifiez l’hôte, le port et le chemin</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>Le serveur répond par une erreur&#xa0;: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Consultez le journal du serveur Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Accès refusé pour %1 : utilisateur ou mot de passe incorrect</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Vérifiez l’utilisateur et le mot de passe&#xa0;; la casse compte pour les deux</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>Le serveur redirige vers %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>Saisissez cette URL</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>Le certificat est de confiance</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>Le certificat n’est pas de confiance&#xa0;: %1. Sujet %2, émetteur %3, valable du %4 au %5, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>Authentifié en tant que %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>Le serveur ne demande pas d’utilisateur jusqu’ici</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Un dépôt à la révision %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>Le serveur n’indique pas sa version</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 ou plus récent</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>Mettez le serveur à jour</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>Le serveur n’indique pas son heure</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>Non essayé&#xa0;: il n’y a pas d’URL à essayer</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh ne fonctionne pas&#xa0;: le client Subversion des serveurs parle http, https et svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Proposez le dépôt par https et saisissez cette URL</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// désigne un dossier d’une seule machine&#xa0;: chaque nœud aurait le sien</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Proposez le dépôt par https ou svn et saisissez cette URL</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>L’URL du dépôt n’a pas de schéma</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion ne connaît pas %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Saisissez une URL commençant par http://, https:// ou svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>Ce n’est pas une URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Saisissez l’URL de votre dépôt</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>L’URL du dépôt n’indique pas d’hôte</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>C’est l’URL du carbon.xml d’origine, qui ne mène nulle part</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>L’URL du dépôt a le port 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>L’URL du dépôt contient un utilisateur</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>Retirez-le&#xa0;: utilisateur et mot de passe ont leurs propres champs</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Appartenance au cluster (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>n’est pas un fichier mais un dossier, un tube ou un périphérique</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>ne peut pas être mis en place</translation>
    </message>
    <message>
        <source>(no id)</source>
        <translation>(sans identifiant)</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>sans adresse</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>décalage %1</translation>
    </message>
    <message>
        <source>commits to Subversion</source>
        <translation>commite dans Subversion</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>entièrement distribué</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>haute disponibilité minimale</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>personnalisé</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 nœud</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 nœuds</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 erreur</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 erreurs</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 avertissement</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 avertissements</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 conseil</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 conseils</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Récepteur</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>Indexeur</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>Analyseur</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Tableau de bord</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>Récepteurs</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>Indexeurs</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>Analyseurs</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>Tableaux de bord</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>Tous les rôles</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Sans rôle</translation>
    </message>
    <message>
        <source>Thrift %1</source>
        <translation>Thrift %1</translation>
    </message>
    <message>
        <source>Binary %1</source>
        <translation>Binaire %1</translation>
    </message>
    <message>
        <source>Spark %1</source>
        <translation>Spark %1</translation>
    </message>
    <message>
        <source>Spark web UI %1</source>
        <translation>Pages Spark %1</translation>
    </message>
    <message>
        <source>Port offsets differ</source>
        <translation>Ports distincts par décalage</translation>
    </message>
    <message>
        <source>No additional ports</source>
        <translation>Sans ports propres</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a range: receiver1 to 80</comment>
        <translation>%1 à %2</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binaire</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>Sync HA</translation>
    </message>
    <message>
        <source>management</source>
        <translation>gestion</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Pages Spark</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 base</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 bases</translation>
    </message>
    <message>
        <source>Cluster port %1</source>
        <translation>Port cluster %1</translation>
    </message>
    <message>
        <source>Cluster ports %1 to %2</source>
        <translation>Ports cluster %1 à %2</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>Aucun nœud</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>Cluster %1</translation>
    </message>
    <message>
        <source>connection passed</source>
        <translation>connexion vérifiée</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>error</source>
        <translation>erreur</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>non testé</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation>Services&#xa0;: %1.</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>vérifié</translation>
    </message>
    <message>
        <source>all %1 services</source>
        <translation>les %1 services</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>tous les nœuds</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>Utiliser le modèle personnalisé</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas pris en charge</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup ne prend pas en charge ce produit.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 n’existe pas en %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Ses guides décrivent d’autres modèles.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>Utiliser le modèle %1</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Le pack du produit manque</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>Les archives en sont créées.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Indiquer le dossier ou le zip du pack</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>Le cluster n’a aucun nœud</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Ajouter ses nœuds</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 est le seul membre bien connu</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Tant qu’il est arrêté, aucun nœud ne peut rejoindre le cluster.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Ajouter un deuxième nœud</translation>
    </message>
    <message>
        <source>Fewer than two %1 nodes are well-known members</source>
        <translation>Moins de deux nœuds %1 sont prévus comme membres bien connus</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Tant qu’aucun d’eux ne fonctionne, aucun nœud ne peut rejoindre le cluster.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Lister tous les autres sur chaque nœud</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>Les exécuteurs Spark de %1 lisent ce fichier sans Secure Vault.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>Ne laisser lire ce fichier qu’au compte du serveur</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Chacun des %1 nœuds liste tous les autres</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Chaque nouveau nœud modifie un fichier sur tous les autres. Les récepteurs, qui démarrent en premier, peuvent être les seuls membres bien connus&#xa0;: ils font connaître les autres, tant qu’un récepteur fonctionne quand un nœud démarre.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Ne lister que les récepteurs</translation>
    </message>
    <message>
        <source>No node is %1</source>
        <translation>Aucun nœud n’est %1</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>Chaque rôle est nécessaire au moins une fois dans le cluster.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Attribuer le rôle %1 à un nœud</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 n’a pas de rôle</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Il démarrerait sans rien faire.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Choisir ce qu’il fait</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 a plusieurs rôles</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>Entièrement distribué signifie un seul rôle par nœud.</translation>
    </message>
    <message>
        <source>Only one %1 node</source>
        <translation>Un seul nœud %1</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Tant qu’il est arrêté, personne ne fait son travail.</translation>
    </message>
    <message>
        <source>Add a second %1 node</source>
        <translation>Ajouter un deuxième %1</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Un seul nœud récepteur</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>S’il tombe en panne, des événements sont perdus.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Ajouter un deuxième récepteur</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>%1 récepteurs&#xa0;; le mode HA en connaît deux</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 et %2 exécutent le processeur d’événements en mode HA. Sur les autres, il reste en mode simple&#xa0;: les plans temps réel y publient de nouveau chaque événement.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Garder deux récepteurs, ou ne déployer aucun plan temps réel</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 indexeurs pour %2 shards</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Un indexeur sans shard n’a rien à faire. Le nombre de shards ne peut plus changer après le premier démarrage.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Garder %1 indexeurs, ou augmenter shardCount dans analytics-config.xml du pack du produit</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>La haute disponibilité minimale a deux nœuds, ce plan %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 n’a pas les quatre rôles</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>En haute disponibilité minimale, chaque nœud fait tout.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Lui donner les quatre rôles</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Deux nœuds risquent un split-brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Si le réseau entre eux tombe, les deux deviennent actifs et publient chaque événement en double.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Redémarrer l’un des deux après une panne du réseau</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 a les ports de l’intégrateur</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>Le pack a le décalage %1, afin que ses deux serveurs puissent fonctionner sur une même machine.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Utiliser le décalage %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>Le cluster n’a pas de domaine</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Les nœuds se trouvent par son nom.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Utiliser wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>Le domaine «&#xa0;%1&#xa0;» contient des espaces</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>C’est un nom de groupe&#xa0;; il doit être identique sur tous les nœuds, espaces compris.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Supprimer les espaces</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>La base «&#xa0;%1&#xa0;» n’a pas de nom</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>Le magasin d’événements n’a pas de base</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>Celle d’origine est un fichier sur chaque nœud, que les autres ne voient pas.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>«&#xa0;%1&#xa0;» ne peut pas être un nom de base</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>Lettres, chiffres, trait de soulignement, trait d’union et $, 64 caractères au plus, se passent de guillemets.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 et %2 sont une seule base, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Cela fonctionne, mais il n’est plus possible de les sauvegarder, déplacer ou vider séparément.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Saisir son adresse ou son nom d’hôte</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Ne saisir que l’hôte</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un hôte</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Saisissez un nom d’hôte ou une adresse IP, sans port.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 est une autre machine sur chaque nœud</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Saisir l’adresse du serveur telle que les nœuds la voient</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 n’est pas un port</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Les ports vont de 1 à 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Toutes les sources de données se connectent avec lui.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Les options de l’URL contiennent un mot de passe</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Il figurerait dans le plan, dans chaque différence et dans les journaux des serveurs.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Le supprimer</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Les options de l’URL commencent par «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>Le «&#xa0;?&#xa0;» de l’URL est ajouté automatiquement.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Les options de l’URL contiennent «&#xa0;&amp;amp;&#xa0;»</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>Les valeurs sont échappées à l’écriture&#xa0;; celle-ci le serait deux fois.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Utiliser un simple &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une option d’URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Les options sont de la forme key=value, reliées par &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Corriger ou supprimer l’option</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 n’est pas une classe de Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>C’est %1, et %2 à partir de Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>C’est %1. L’ancien nom fonctionne encore et journalise un avertissement.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Aucune source de données ne s’ouvrirait.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J se télécharge souvent sous forme d’archive contenant le jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Indiquer le jar lui-même</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 n’a pas d’identifiant</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>«&#xa0;%1&#xa0;» ne peut pas être un identifiant</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Utilisez au plus 64 lettres, chiffres, points, tirets bas et traits d’union. Commencez par une lettre ou un chiffre.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>L’appeler %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Deux nœuds s’appellent %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Leurs archives auraient le même nom.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Appeler le deuxième %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 n’a pas d’adresse</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast la donne aux autres nœuds pour joindre celui-ci.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>Saisir l’adresse IPv4 du nœud</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 a l’adresse de bouclage %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>Tout autre nœud qui reçoit cette adresse s’appelle lui-même.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Saisir l’adresse à laquelle les autres nœuds le joignent</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 n’est pas l’adresse d’un seul nœud</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Elle est transmise telle quelle aux autres nœuds et ne mène nulle part.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Saisir l’adresse propre du nœud</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 n’a pas de nom d’hôte</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml demande le nom par lequel utilisateurs et clients joignent le nœud.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Utiliser son adresse</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 n’a pas de nom d’hôte d’administration</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>C’est le nom de sa console d’administration.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Utiliser son nom d’hôte</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom d’hôte</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Un nom d’hôte se compose de lettres, chiffres, traits d’union et points&#xa0;; sans schéma, ni port, ni trait de soulignement.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Saisir un nom d’hôte</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 et %2 ont le nom d’hôte %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 n’a pas d’installation</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Saisir le dossier de son pack</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>L’installation «&#xa0;%1&#xa0;» n’est pas un chemin absolu</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Les scripts et le lien symbolique ont besoin du chemin complet.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1 et %2 ont la même installation sur %3</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>Chaque nœud a besoin de son propre pack.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>Donner à chaque nœud son propre dossier</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 n’a pas de base</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Son registre local, WSO2_CARBON_DB, a besoin de sa propre base.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 et %2 partagent la base %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 utilise la base partagée %2 comme la sienne</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Son registre local se mêlerait à ce que tous les nœuds partagent.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>Le pack du produit</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>L’installation de %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>Le pack du produit est inutilisable</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>Le pack du produit est %1, mais le plan est fait pour %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Les fichiers diffèrent d’une version à l’autre.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Planifier pour %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>Il manque %1 au pack du produit</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Les nœuds ont besoin de ces fichiers modifiés.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Utiliser le pack tel que téléchargé</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Il contient %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Il lui manque %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>L’installation de %1 n’est pas un pack de %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Y décompresser le pack du produit</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Utiliser un pack jamais démarré, ou supprimer le fichier</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 et %2 ont le même identifiant de nœud</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 a un serveur en marche&#xa0;: processus %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Un serveur ne lit ses fichiers qu’au démarrage.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>L’arrêter avant de modifier ses fichiers</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 a déjà démarré&#xa0;: un fichier wso2carbon.pid s’y trouve</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Des données de cette exécution peuvent s’y trouver.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Utiliser un pack jamais démarré</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 a un hazelcast.xml, qui remplace les membres de ce plan</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>Le serveur le lit à la place des réglages réseau de axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Supprimer %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1&#xa0;: %2 est aussi chargé et n’est pas du XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1&#xa0;: %2 est aussi chargé et définit de nouveau %3</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>Le serveur lit tous les *-datasources.xml de ce dossier et, après une telle erreur, plus aucune source de données.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Le supprimer, ou le renommer pour qu’il ne finisse pas par -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>il contient un dossier das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>Le pack du produit a déjà été configuré&#xa0;: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>Chaque nœud recevrait ces réglages, sauf si le plan les modifie.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Sans lui, le serveur démarre, journalise une erreur et ne synchronise rien.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Choisir un port libre</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Utiliser le port %1 pour %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Placer les nœuds sur des machines différentes</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Utiliser le décalage %1 pour %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 et %2 partagent %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast déplacerait l’un d’eux vers le prochain port libre, où les autres nœuds ne le cherchent pas.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>Le décalage de ports %1 n’est pas valide</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>Un décalage vaut 0 ou plus.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Il porterait un port à %1&#xa0;; 65535 est le dernier.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 ouvre %2 deux fois</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Deux de ses services demandent ce port.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 et %2 ouvrent tous deux %3</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3, and further ports: %4</source>
        <translation>%1 et %2 ouvrent tous deux %3, et d’autres ports&#xa0;: %4</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>Le port du cluster doit avoir un numéro qu’aucun autre service de la machine n’utilise&#xa0;; le décalage ne le déplace pas.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>Ils se rencontrent sur %1. Le deuxième à démarrer échoue. Les nœuds d’une même machine doivent avoir des décalages différents.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nœud %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark attend tous ses masters, il ne démarrerait donc jamais.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark a besoin d’au moins un master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>Aucun master Spark en attente</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Il y a assez d’analyseurs pour deux.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un chemin absolu</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>Le lien doit être au même endroit sur tous les analyseurs.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Les installations des analyseurs diffèrent</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark utilise le même chemin partout&#xa0;: un lien symbolique vers chaque installation.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 est une installation</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>Un lien ne peut pas se trouver à la place de sa cible.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 et %2 partagent un lien sur %3</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Il ne pointe que vers une installation&#xa0;; les exécuteurs des deux nœuds partent de celle-ci.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>Placer les analyseurs sur des machines différentes</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>Le quorum ZooKeeper est vide</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>Il sert à trouver HBase&#xa0;; sans lui, chaque nœud s’interroge lui-même.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Saisir les hôtes ZooKeeper</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>Ne saisir que des noms d’hôte</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>Le quorum énumère des hôtes&#xa0;; leur port est une valeur à part.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>Le quorum indique un hôte deux fois</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>L’indiquer une seule fois</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>Un quorum de %1 est pair</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>Il ne supporte pas plus de pannes qu’un quorum de %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Vérifier s’il manque un hôte</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>Utiliser 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Saisir host:port</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>Utiliser %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas de la forme host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Saisir hdfs://host:port du NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS n’a pas d’adresse</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 y conserve ses données d’index.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Saisir hdfs://host:port</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Utiliser hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas de la forme hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS n’est pas utilisé</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 conserve ses données d’index sur ses propres disques.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>L’omettre</translation>
    </message>
    <message>
        <source>%1 is not in the hosts table</source>
        <translation>%1 n’est pas dans la table des hôtes</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Chaque nœud doit résoudre chaque hôte Hadoop, par le DNS ou par son fichier hosts.</translation>
    </message>
    <message>
        <source>Add it to the hosts table, or to DNS</source>
        <translation>L’y ajouter, ou s’assurer que le DNS le connaît</translation>
    </message>
    <message>
        <source>A host name in the hosts table is missing</source>
        <translation>Une ligne de la table des hôtes n’a pas de nom</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Elle rendrait le fichier hosts incorrect.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Supprimer la ligne</translation>
    </message>
    <message>
        <source>The hosts table contains %1 twice</source>
        <translation>La table des hôtes contient %1 deux fois</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>La première ligne l’emporterait.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Supprimer la deuxième ligne</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse IPv4</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Elle est indiquée pour %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Saisir l’adresse de l’hôte</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Chaque nœud qui résout le nom s’interrogerait lui-même.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Saisir l’adresse telle que les nœuds la voient</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Rien ne synchronise les nœuds</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Ce qui est déployé sur un nœud n’arrive pas sur les autres.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Déployer chaque application sur chaque nœud, ou utiliser Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>Le dépôt n’a pas d’URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Saisir l’URL d’un dépôt Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Elle commence par http://, https:// ou svn://.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>Mettre http:// devant</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh ne fonctionne pas ici</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>Le client Subversion des serveurs parle http, https et svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>L’URL du dépôt est un texte à remplacer</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Elle vient d’un guide ou du pack du produit et ne mène nulle part.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Utilisateur et mot de passe ont leurs propres champs&#xa0;; ici, ils figureraient dans les journaux et les différences.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>Le dépôt n’a pas d’utilisateur</translation>
    </message>
    <message>
        <source>The node that commits needs a user with write access.</source>
        <translation>Le nœud de commit écrit, ce que peu de dépôts permettent à n’importe qui.</translation>
    </message>
    <message>
        <source>Choose the node that commits</source>
        <translation>Choisir le nœud de commit</translation>
    </message>
    <message>
        <source>Commit on %1</source>
        <translation>Confier les commits à %1</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Aucun nœud ne fait les commits</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Exactement un nœud fait les commits. En général, c’est un récepteur.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>Aucun nœud ne s’appelle %1</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Aucun ne ferait donc les commits.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 fait les commits sans être récepteur</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Les récepteurs démarrent en premier, mieux vaut donc que le nœud de commit en soit un.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Aucun client Subversion indiqué</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>«&#xa0;%1&#xa0;» contient ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>Le serveur remplace ${name} par une propriété système.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>Saisir la valeur elle-même</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>«&#xa0;%1&#xa0;» contient @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>Le déploiement par Ansible met les mots de passe à cet endroit.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>Saisir une autre valeur</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Une valeur contient un saut de ligne, un caractère de contrôle ou une marque de direction</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Elle ne tiendrait pas sur une ligne de fichier, ou s’afficherait autrement.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>«&#xa0;%1&#xa0;» est entouré d’espaces</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Les serveurs les considèrent comme faisant partie de la valeur.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Les supprimer</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>Lisez le journal à partir de cette ligne</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>pas de journal</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>démarré en %1 s</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>non démarré</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>coordinateur</translation>
    </message>
    <message>
        <source>stores running</source>
        <translation>magasins prêts</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>master Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>worker Spark</translation>
    </message>
    <message>
        <source>Spark client</source>
        <translation>client Spark</translation>
    </message>
    <message>
        <source>HA %1</source>
        <translation>HA %1</translation>
    </message>
    <message>
        <source>commits artifacts</source>
        <translation>commite les artefacts</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>Le jeu de caractères de la base prend plus d’octets qu’un index ne peut en avoir</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Supprimez-la, créez-la avec CHARACTER SET latin1 et exécutez de nouveau le script du pack</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>Le script pour MySQL 5.6 a été exécuté sur un serveur plus récent</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Supprimez la base, recréez-la et exécutez le script comme l’indique le runbook, sans -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Augmentez max_connections&#xa0;: chaque nœud en ouvre environ 50 vers chaque base</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>Une option de l’URL JDBC a été prise pour le nom de la base&#xa0;: le «&#xa0;?&#xa0;» manque</translation>
    </message>
    <message>
        <source>Deploy the plan again: das-setup apply</source>
        <translation>Réécrivez l’URL avec das-setup apply</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Une base n’existe pas</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>Créez-la&#xa0;: das-setup databases affiche le SQL</translation>
    </message>
    <message>
        <source>Test the connection with das-setup probe. Compare the datasource with cipher-text.properties</source>
        <translation>Essayez le compte avec das-setup probe&#xa0;; comparez la source de données avec cipher-text.properties</translation>
    </message>
    <message>
        <source>Check address, port and firewall. Run das-setup probe on this node</source>
        <translation>Vérifiez son adresse, son port et le pare-feu avec das-setup probe, lancé sur ce nœud</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Une instruction d’un script de base a échoué</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Lisez la cause en dessous&#xa0;; après un script interrompu, il faut une base vide</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>Les tables d’une base n’ont pas pu être créées</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Exécutez à la main le script du pack sur une base vide, comme l’indique le runbook</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>Le fournisseur d’une source de données n’est pas activé</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Sortez de son commentaire la ligne du fournisseur dans analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Un fichier de sources de données est mal formé, souvent à cause d’un &amp; seul dans une URL&#xa0;; aucune de ses sources de données n’existe</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>Écrivez &amp;amp; dans le fichier que la ligne indique</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Deux sources de données portent le même nom</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Supprimez la deuxième, souvent une copie de *-datasources.xml à côté de l’original</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>Le fournisseur d’une source de données n’a pas pu être chargé</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Comparez la classe du fournisseur dans le fichier avec le fichier d’origine</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>Les sources de données d’un fichier n’ont pas pu être mises en place</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>Lisez la raison à la fin de la ligne</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>HDFS était en safe mode au démarrage du nœud</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Attendez que le NameNode en soit sorti, puis redémarrez le nœud</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>La base annonce un nom que le magasin ne connaît pas</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Utilisez MySQL Connector/J&#xa0;: celui de MariaDB donne un autre nom de produit</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>La connexion à la base d’un magasin a échoué</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Run das-setup probe on this node</source>
        <translation>Lisez le message SQL de la ligne&#xa0;; essayez das-setup probe sur ce nœud</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>La source de données HBase n’est pas définie comme le magasin l’attend</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>Comparez-la avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase est injoignable</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Run das-setup probe on this node</source>
        <translation>Vérifiez que les noms de tous les hôtes HBase et ZooKeeper se résolvent sur ce nœud, et lancez-y das-setup probe</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>La source de données HDFS n’est pas définie comme le système de fichiers l’attend</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS est injoignable</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Run das-setup probe on this node</source>
        <translation>Vérifiez le nom et le port du NameNode sur ce nœud avec das-setup probe</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>Un magasin d’enregistrements n’a pas pu être créé</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>Comparez analytics-config.xml avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml indique un magasin primaire qui n’existe pas</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>Un magasin d’enregistrements indique une source de données qui n’existe pas</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>Comparez les noms dans analytics-config.xml et analytics-datasources.xml</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Les magasins ne sont pas prêts&#xa0;; le serveur démarre quand même, sans eux</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>Lisez la raison à la fin de la ligne, puis redémarrez le nœud</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml indique une source de données qui n’existe pas</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Comparez registry.xml avec master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>Aucune source de données n’a le nom JNDI que demande registry.xml</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml monte deux fois une même instance</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Supprimez la deuxième</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>Un montage d’un démarrage antérieur, ou une ressource, gêne dans la base propre du nœud</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Supprimez ce qui se trouve à ce chemin dans la base propre du nœud, ou repartez d’une base vide</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Un montage n’indique pas d’instance et est ignoré</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>Comparez registry.xml avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>Le magasin d’utilisateurs n’est pas prêt, et beaucoup de choses ne démarrent pas sans lui</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>Vérifiez la base des utilisateurs, son compte, ses tables et le pilote</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Les autres nœuds sont invités à joindre celui-ci à 127.0.0.1</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: das-setup apply</source>
        <translation>Mettez dans localMemberHost l’adresse du nœud&#xa0;: das-setup apply s’en charge</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml indique un mode d’appartenance qui n’existe pas</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Mettez membershipScheme à wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>Le clustering n’a pas pu être mis en place</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Lisez la cause en dessous</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>Trop peu de nœuds restaient, le nœud s’est donc arrêté de lui-même</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Démarrez les nœuds manquants, ou abaissez le quorum statique</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>Le démarrage n’a pas pu se terminer</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>Le serveur n’a pas démarré</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 journalise cela lors d’un démarrage avec -Dsetup&#xa0;; c’est sans conséquence</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Rien à faire</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Arrêtez le programme qui l’occupe, ou donnez au nœud un autre décalage de ports</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>Le port JMX est occupé</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Le port des événements Thrift est occupé</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>Le port des événements binaires est occupé</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>Le port de synchronisation des événements est occupé, ou son adresse n’est pas une adresse de ce nœud</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Comparez eventSync dans event-processor.xml avec l’adresse du nœud</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>Le port de gestion HA est occupé, ou son adresse n’est pas une adresse de ce nœud</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Comparez management dans event-processor.xml avec l’adresse du nœud</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Un port est occupé</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml n’active aucun mode</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml donne à l’autre nœud une adresse qui ne mène nulle part</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Mettez l’adresse du nœud comme nom d’hôte de eventSync, management et presentation</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>Le nœud passif n’a pas reçu l’état du nœud actif</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Ouvrez le port de gestion HA entre les deux, et redémarrez le nœud passif</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>Le port de synchronisation des événements de l’autre nœud n’a pas répondu&#xa0;; normal tant que ce nœud est arrêté</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>S’il fonctionne, ouvrez le port entre les deux</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>Cette version ne connaît pas la valeur de carbon.spark.master</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Mettez local dans DAS 3.0.x, carbon dans les versions suivantes</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark doit utiliser le clustering, qui est désactivé</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Activez le clustering dans axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Le lien symbolique indiqué à Spark n’existe pas</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Créez le lien vers l’installation sur chaque nœud, au même chemin</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>Aucun analyseur n’exécute de master Spark</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>Redémarrez les analyseurs</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark n’a pas démarré</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Un script devait s’exécuter sur un nœud qui n’est pas analyseur</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Exécutez-le sur un analyseur&#xa0;; comparez la ligne de démarrage de ce nœud avec le runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Cette version ne forme son propre cluster Spark qu’avec «&#xa0;local&#xa0;»</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Mettez carbon.spark.master à local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>«&#xa0;local&#xa0;» fonctionne encore dans cette version, mais c’est «&#xa0;carbon&#xa0;» qui convient</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Mettez carbon.spark.master à carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Un script a voulu s’exécuter avant que le cluster Spark ne soit prêt</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Si cela persiste&#xa0;: démarrez autant d’analyseurs que l’indique carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Un worker Spark a été perdu</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Vérifiez que cet analyseur fonctionne, et sa mémoire</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Un indexeur n’a pas pu être joint</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>Vérifiez que tous les indexeurs fonctionnent et sont dans le cluster</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Un autre nœud fait aussi les commits</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Mettez AutoCommit à true sur un seul nœud</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Mettez en place les jars SVNKit et Trilead, puis redémarrez</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>Le synchroniseur de déploiement n’a pas d’URL utilisable</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>Comparez DeploymentSynchronizer dans carbon.xml avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Le dossier n’a pas pu être créé dans le dépôt Subversion</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit with das-setup probe</source>
        <translation>Vérifiez le droit de commit du compte avec das-setup probe</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Des artefacts n’ont pas pu être récupérés de Subversion</translation>
    </message>
    <message>
        <source>Test the user with das-setup probe. After a conflict, empty deployment/server and restart the server</source>
        <translation>Essayez le compte avec das-setup probe&#xa0;; en cas de conflit, videz deployment/server et redémarrez</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Des artefacts n’ont pas pu être commités dans Subversion</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>Le synchroniseur de déploiement n’a pas démarré</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>Une exécution du synchroniseur de déploiement a échoué</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Des fichiers inconnus de Subversion gênent</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Si cela continue&#xa0;: mettez deployment/server de côté et redémarrez</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>le journal ne peut pas être lu&#xa0;: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>le journal n’est pas un fichier&#xa0;: c’est un tube ou un périphérique</translation>
    </message>
    <message>
        <source>the log cannot be read</source>
        <translation>le journal ne peut pas être lu</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Pas de journal&#xa0;: %1</translation>
    </message>
    <message>
        <source>Start the node, or choose its log with --logs %1=FILE</source>
        <translation>Démarrez le nœud, ou indiquez son journal avec --logs %1=FILE</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>Le journal ne contient aucune ligne d’un serveur</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>Démarrez le nœud, ou indiquez son wso2carbon.log avec --logs %1=FILE</translation>
    </message>
    <message>
        <source>The log does not contain the start of the server</source>
        <translation>Le journal commence après le démarrage du serveur&#xa0;; toutes ses lignes sont donc prises pour une seule exécution</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Gardez à côté l’ancien wso2carbon.log.YYYY-MM-DD</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>Le démarrage attend %1 serveurs de tâches de type %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>Le démarrage attend %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Cherchez la première erreur au-dessus de cette ligne</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>Le démarrage n’est pas terminé</translation>
    </message>
    <message>
        <source>Wait for &quot;WSO2 Carbon started in&quot;, then verify again</source>
        <translation>Attendez «&#xa0;WSO2 Carbon started in&#xa0;», puis vérifiez de nouveau</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>Le serveur a été arrêté</translation>
    </message>
    <message>
        <source>Start it again</source>
        <translation>Redémarrez-le</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>Le clustering est désactivé</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast est configuré par %1, axis2.xml est donc sans effet</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Supprimez hazelcast.xml ou -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>Le mode d’appartenance est %1 et non wka&#xa0;: la liste des membres n’est pas utilisée</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>Le domaine du cluster est %1 et non %2&#xa0;: un cluster à part</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast écoute sur le port %1 et non sur %2, où les autres le cherchent</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>Le port %1 était occupé, ou axis2.xml diffère&#xa0;: libérez le port, comparez avec das-setup diff, redémarrez</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast invite les autres à joindre ce nœud à %1 et non à %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Si les deux fonctionnent, le réseau entre eux a été coupé&#xa0;: ouvrez le port du cluster dans les deux sens, puis redémarrez l’un d’eux</translation>
    </message>
    <message>
        <source>%1 left the cluster at %2</source>
        <translation>%1 est parti à %2 et n’est pas revenu</translation>
    </message>
    <message>
        <source>%1 lost the connection at %2</source>
        <translation>%1 l’a perdu à %2</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Aucun journal ne le montre dans un même cluster avec %1</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>Comparez domaine, adresses et membres (das-setup diff), et ouvrez le port du cluster dans les deux sens</translation>
    </message>
    <message>
        <source>Not verified with %1: a log is missing, or a server is still starting</source>
        <translation>Appartenance à un même cluster avec %1 non établie&#xa0;: un journal manque, ou un démarrage n’est pas terminé</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 est dans le cluster, mais n’est pas un nœud du plan</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Ajoutez-le au plan, ou donnez-lui un autre domaine&#xa0;; un nœud du plan a peut-être une autre adresse que prévu</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Il est coordinateur, et %1 aussi&#xa0;: il y a plusieurs clusters</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Comparez domaine et membres, ouvrez le port du cluster dans les deux sens, puis redémarrez le plus petit cluster</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Il désigne %1 comme leader du groupe de services de données, et non %2&#xa0;: il y a plusieurs clusters</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>Comparez les fichiers du nœud avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>the installation folder is missing in the plan</source>
        <translation>le plan n’indique pas d’installation pour le nœud</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 n’existe pas</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark ne fonctionne que sur ce nœud, seul</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Un analyseur sur lequel Spark n’a pas démarré</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Comparez sa ligne de démarrage avec le runbook, et cherchez des erreurs au-dessus</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark est inutilisable&#xa0;: aucun analyseur n’a démarré de client&#xa0;; %1 masters sur %2 fonctionnent</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Démarrez autant d’analyseurs que l’indique carbon.spark.master.count, dans un même cluster</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Un master Spark s’exécute sur un nœud qui n’est pas analyseur</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Démarrez-le avec la ligne de démarrage du runbook</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Il indexe sans être indexeur</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>Un indexeur qui n’indexe pas</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>Les événements sont traités en mode simple&#xa0;: chaque récepteur publie tous les résultats</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>Il n’est devenu ni membre actif ni membre passif du traitement des événements en mode HA</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>Comparez event-processor.xml avec le plan (das-setup diff), et cherchez des erreurs au-dessus</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>Il est le membre actif, et %1 aussi&#xa0;: les résultats sont publiés en double</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Réunissez les deux dans un même cluster, puis redémarrez l’un d’eux</translation>
    </message>
    <message>
        <source>Lost the event sync connection to %1</source>
        <translation>La synchronisation des événements avec %1 a été perdue</translation>
    </message>
    <message>
        <source>Start that node, and open its event sync port</source>
        <translation>Vérifiez que ce nœud fonctionne, et ouvrez son port de synchronisation des événements</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Aucune ligne ne montre que les magasins sont prêts</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Cherchez des erreurs au-dessus&#xa0;; l’échec d’un magasin n’arrête pas le démarrage</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>Aucun registre partagé n’est monté</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Il commite des artefacts, ce que seul %1 doit faire</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>un nœud avec AutoCommit</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: das-setup apply</source>
        <translation>Mettez AutoCommit à false sur ce nœud&#xa0;: das-setup apply</translation>
    </message>
    <message>
        <source>No artifacts committed to Subversion yet</source>
        <translation>Rien n’a encore été commité dans Subversion</translation>
    </message>
    <message>
        <source>Normal until you deploy an artifact on this node</source>
        <translation>Normal tant qu’aucun artefact n’a été déployé ici</translation>
    </message>
    <message>
        <source>, missing: %1</source>
        <translation>, manquants&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n fois)</numerusform>
            <numerusform> (%n fois)</numerusform>
        </translation>
    </message>
    <message>
        <source>The printer %1 does not respond. Check that it is on, or export a PDF file.</source>
        <translation>L’imprimante %1 n’accepte pas la page. Vérifiez qu’elle est allumée, ou exportez un fichier PDF.</translation>
    </message>
    <message>
        <source>Printing on %1 was interrupted.</source>
        <translation>L’impression sur %1 a été interrompue.</translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>Master HBase</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>ZooKeeper de HBase</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>Écrire un inventaire, des variables et des playbooks qui déploient les archives&#xa0;; aucun mot de passe n’est demandé</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>README.md dans le dossier indique ce qu’il faut renseigner et exécuter.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>Le dossier où écrire&#xa0;; créé s’il n’existe pas</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>Écrire dans les installations du plan&#xa0;: dans toutes, ou dans aucune</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>Ce qui s’y trouvait est gardé dans das-setup-backup de chaque installation. Un plan dans lequel `das-setup check` trouve une erreur est refusé.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Ce nœud seulement</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>Écrire même si un serveur fonctionne dans une installation</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Écrire un zip par nœud, et un dossier pour tout le cluster</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>Les zips contiennent des mots de passe&#xa0;: vous seul pouvez les lire. Dans chacun, das-setup/README.md dit à l’administrateur du nœud ce qu’il doit faire, et cluster/RUNBOOK.md comment mettre le cluster en service.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>Mettre le pack complet dans chaque zip&#xa0;; «&#xa0;source&#xa0;» du plan doit être un zip</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack and the installation folders</source>
        <translation>Appliquer les règles à tout le cluster et aux packs accessibles</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>Une ligne par problème&#xa0;: gravité, règle, endroit dans le plan, ce qui ne va pas, ce qu’il faut faire. Code de sortie 1&#xa0;: il y a une erreur.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>inconnu ici&#xa0;: %1</translation>
    </message>
    <message>
        <source>a verb is missing</source>
        <translation>il manque une commande</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 prend une seule valeur</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>Voir `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>Le fichier du plan</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>Fichier JSON des mots de passe&#xa0;; seul son propriétaire doit pouvoir le lire</translation>
    </message>
    <message>
        <source>Prints a JSON array</source>
        <translation>Afficher un tableau JSON</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>Afficher le SQL qui crée les bases, ou créer celles qui manquent</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>Dessiner le cluster dans un fichier SVG</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>Le fichier SVG à écrire</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Montrer ce qui changerait, au format diff unifié</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>De ce qu’apply a écrit&#xa0;: l’origine face à l’écrit, puis l’écrit face à l’état actuel&#xa0;; sortie 1 si un fichier a été modifié depuis</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (par défaut&#xa0;: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Afficher cette aide</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Utilisation&#xa0;: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Par exemple&#xa0;:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>L’ordre habituel&#xa0;:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>un plan de départ&#xa0;; modifiez-le</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>ce qui ne va pas dans le plan</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>les services répondent-ils&#xa0;?</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>chaque ligne qui changerait</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>un zip par nœud</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>forment-ils un seul cluster&#xa0;?</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>Le mot de passe du compte %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Variables d’environnement&#xa0;:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>Les mots de passe viennent du fichier de --secrets, de l’environnement ou du trousseau de clés du bureau&#xa0;; dans un terminal, ils vous sont demandés.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Codes de sortie&#xa0;:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>terminé&#xa0;; rien trouvé</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>la réponse est non&#xa0;: une erreur trouvée, un test échoué, une différence</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>l’appel ou le plan est incorrect&#xa0;; rien n’a été touché</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>la lecture ou l’écriture a échoué&#xa0;; ce qui existait est toujours là</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Met en place un cluster WSO2 DAS ou EI Analytics à partir d’un seul fichier de plan&#xa0;: le vérifie, montre chaque ligne qui changera et écrit une archive par nœud.</translation>
    </message>
    <message>
        <source>Verbs:</source>
        <translation>Commandes&#xa0;:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Options&#xa0;:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Afficher la version</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>En savoir plus&#xa0;: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Arguments&#xa0;:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Relire des installations configurées pour en faire un plan, et dire où elles divergent</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>Ce que dit la majorité des installations va dans le plan. Aucun mot de passe n’est lu. Code de sortie 1&#xa0;: il y a une erreur.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>Écrire le plan dans ce fichier</translation>
    </message>
    <message>
        <source>Prints one line for each test: status, service, target, result, fix. Exit code 1: a test failed.</source>
        <translation>Une ligne par test&#xa0;: état, test, cible, ce qui a été trouvé, ce qu’il faut faire. Code de sortie 1&#xa0;: un test a échoué.</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Nombre de secondes accordé à chaque cible</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Lister les produits pris en charge</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Une ligne par produit&#xa0;: l’identifiant par lequel un plan le désigne, et le titre.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Vérifier chaque profil&#xa0;: données connues, chemins valides, identifiants uniques</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>Restaurer les fichiers tels qu’ils étaient avant le dernier déploiement</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>Code de sortie 1&#xa0;: un fichier a été modifié depuis&#xa0;; la différence est affichée, et rien n’a été modifié.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>Les installations</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>Seulement lister les sauvegardes des installations</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Remplacer les fichiers modifiés depuis&#xa0;; ils sont gardés dans la sauvegarde</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Afficher un plan complet comme point de départ</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>Mettez-y ensuite vos propres hôtes, adresses et noms.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha ou custom&#xa0;; par défaut, le premier du produit</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>Un identifiant listé par `das-setup products`</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>Écrire dans ce dossier le plan et un petit pack d’exemple avec lequel il fonctionne</translation>
    </message>
    <message>
        <source>Verifies from the logs that all nodes have joined the cluster</source>
        <translation>Lire le wso2carbon.log de chaque nœud&#xa0;: quels membres ont rejoint le cluster, quelles erreurs y figurent</translation>
    </message>
    <message>
        <source>Exit code 1: a node is missing, or a log contains errors. Exit code 3: a log cannot be read, or all logs are missing.</source>
        <translation>Code de sortie 1&#xa0;: un membre manque, ou un journal contient une erreur. Code de sortie 3&#xa0;: un journal est illisible, ou il n’y en a aucun.</translation>
    </message>
    <message>
        <source>Reads this log instead of the one in the installation folder</source>
        <translation>Un journal hors de l’installation du nœud&#xa0;; ses fichiers plus anciens placés à côté sont lus aussi</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>Impossible de créer le dossier %1.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>Impossible d’écrire %1.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>Page à ouvrir&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>Il n’existe pas de page %1. Pages&#xa0;: %2.</translation>
    </message>
    <message>
        <source>belongs to another version of DAS Setup; install das-setup again</source>
        <translation>appartient à une autre version de DAS Setup ; installez das-setup à nouveau</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>la sortie n’a pas pu être écrite jusqu’au bout</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1&#xa0;: ce qui s’y trouvait avant est gardé ici</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Indiquez lequel&#xa0;: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>Le produit, si les installations ne l’indiquent pas&#xa0;; un identifiant de `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>une clé est inconnue&#xa0;; utilisez %1 et %2</translation>
    </message>
    <message>
        <source>; not all files were restored (%1): fix the cause, then run das-setup restore</source>
        <translation>; et tout n’a pas pu être remis en place (%1)&#xa0;: das-setup restore le fera une fois la cause éliminée</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>est endommagé&#xa0;: il n’indique aucun des fichiers sauvegardés</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>ne peut pas être lu&#xa0;; lancez ce programme sous son propriétaire ou en root</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>un autre das-setup, processus %1 sur %2, écrit dans cette installation&#xa0;; réessayez quand il aura terminé. Si ce processus n’existe pas, supprimez %3</translation>
    </message>
    <message>
        <source>; fix the cause, then run das-setup restore again</source>
        <translation>; relancez das-setup restore une fois la cause éliminée</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>est endommagé&#xa0;; rien n’a été mis en place</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 ou plus récent</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>Mettre chaque archive sur son nœud</translation>
    </message>
    <message>
        <source>Copy each zip to its node, then run this there. apply.sh keeps a backup.</source>
        <translation>Copiez-y le zip, puis exécutez ceci sur place. apply.sh contrôle chaque fichier et garde une sauvegarde.</translation>
    </message>
    <message>
        <source>Create the symbolic link</source>
        <translation>Créer le lien symbolique</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>Chiffrer les mots de passe</translation>
    </message>
    <message>
        <source>It asks for the keystore password.</source>
        <translation>Le mot de passe du magasin de clés est demandé.</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>Démarrer le récepteur</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>Démarrer les récepteurs</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>Démarrer l’analyseur</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Démarrer les analyseurs</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>Démarrer l’indexeur</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Démarrer les indexeurs</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>Démarrer le tableau de bord</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>Démarrer les tableaux de bord</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>Démarrer %1</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>Démarrer %1 et les nœuds du même type</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>Quand tous les précédents ont journalisé «&#xa0;WSO2 Carbon started in&#xa0;».</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>%1 d’abord&#xa0;: il crée le dossier dans Subversion.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>N’attendez pas entre les démarrages.</translation>
    </message>
    <message>
        <source>Each start needs the file password-tmp. See section 4 of the runbook.</source>
        <translation>Chaque démarrage exige un fichier password-tmp&#xa0;: section 4 du runbook.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>Créer les bases de données</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>Ajouter les noms d’hôte</translation>
    </message>
    <message>
        <source>Add them to /etc/hosts on every node, or to DNS.</source>
        <translation>Sur chaque nœud, dans /etc/hosts, sauf si le DNS les connaît.</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>est %1, et non %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 repose sur Stream Processor&#xa0;: à partir de la version %2, son serveur analytique n’a aucun des fichiers de Data Analytics Server</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni Data Analytics Server ni un produit qui le contient</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>ce pack n’indique pas sa version&#xa0;; c’est peut-être %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>Utilisateurs et droits</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>Registre partagé</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Métriques</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>Données traitées</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Événements</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>le magasin d’événements</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>doit être %1</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>ce n’est pas une réponse de HBase</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 ne parle pas HBase&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Consultez les journaux de HBase</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS se connecte à HBase sans Kerberos</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 n’est pas encore en service&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Consultez son journal&#xa0;: HBase attend tant que HDFS est en safe mode</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Les serveurs de HBase sont connus par leur nom&#xa0;: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Démarrez-le&#xa0;: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>Le plan indique %1. DAS trouve le master par ZooKeeper&#xa0;; seuls ports.csv et la source de données indiquent celui du plan</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Consultez le journal du master&#xa0;: il attend tant que HDFS est en safe mode</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Démarrez-les. S’ils fonctionnent déjà&#xa0;: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase démarre encore&#xa0;: personne ne sert son catalogue</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 serveur de région en service</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 serveurs de région en service</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS se connecte à HBase sans Kerberos&#xa0;: utilisez un HBase dont hbase.security.authentication vaut simple</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>Ajoutez la propriété zookeeper.znode.parent à la source de données WSO2_ANALYTICS_RS_DB_HBASE du pack du produit&#xa0;; HBase reste tel quel</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>ce n’est pas l’adresse d’un serveur HBase</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>Si c’est un nameservice HA, indiquez le NameNode actif sous la forme host:port&#xa0;; DAS s’arrête lors d’un basculement</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>Le NameNode n’indique pas qui a le droit d’écrire</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 a le droit d’écrire dans %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Seul %1 a le droit d’écrire dans %2, où DAS conserve ses index</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>Lancez DAS sous %1 sur chaque nœud, ou avec HADOOP_USER_NAME=%1</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>Sous %1, ACCOUNT étant le compte de DAS sur chaque nœud&#xa0;: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Non essayé&#xa0;: les pages web du NameNode ne les indiquent pas</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Acceptent les connexions&#xa0;: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Ouvrez le pare-feu. Un DataNode inscrit comme 127.0.0.1 a son propre nom à côté de cette adresse dans son fichier hosts&#xa0;: corrigez ce fichier et redémarrez le DataNode</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>Écriture</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNodes</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>Utilisez MySQL Connector/J 5.1.49, qui convient aussi à MariaDB</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J exige des paramètres d’URL</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>Ajoutez %1 aux options de l’URL, ou utilisez MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J fonctionne</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Utilisez Connector/J %1 ou plus récent</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>Ajoutez useSSL=false aux options de l’URL, ou utilisez Connector/J %1 ou plus récent</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 ne s’ouvre pas avec toutes les versions de Connector/J</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 ne propose aucune version de TLS que Java accepte depuis 8u291</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>Le pilote refuse %1 sans chiffrement tant que personne ne s’est connecté</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Ajoutez allowPublicKeyRetrieval=true aux options de l’URL</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>Le serveur propose le chiffrement&#xa0;; Connector/J 5.1 ne l’utilise que si les options de l’URL le demandent</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Utilisez Connector/J 5.1.49 et, dans les options de l’URL, useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 à la place de useSSL=false</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 est en %2, ce qui est trop large&#xa0;: ses tables échouent avec l’erreur %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 ne contient qu’une partie de ses tables&#xa0;: un script ou -Dsetup s’est interrompu</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Supprimez %1 et recréez-la avant d’exécuter son script</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Les noms d’utilisateur ne gardent que les lettres latines. Pour les autres, avant que la base n’ait des tables&#xa0;: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Les noms d’utilisateur ne gardent que les lettres latines&#xa0;: ajoutez characterEncoding=UTF-8 aux options de l’URL</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>Aucune base n’existe encore&#xa0;; celles que crée das-setup reçoivent le jeu de caractères qui convient</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>Le dépôt contient déjà des fichiers&#xa0;: un nouveau nœud perd ses propres dossiers de mêmes noms</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>Utilisez un dossier vide pour un nouveau cluster</translation>
    </message>
    <message>
        <source>The user can read. The node that commits creates %1</source>
        <translation>L’utilisateur a le droit de lire&#xa0;; le nœud de commit crée %1</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, ou créez pour lui celui qui manque&#xa0;: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>Les nœuds l’acceptent quand même, mais pas ce test. Pour tester le reste, ajoutez son émetteur aux autorités de confiance de cette machine</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1&#xa0;: le client des produits demande 1.7 ou plus récent</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Tous les nœuds la partagent, elle doit donc être sur %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 ne contient pas de pilote MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Son manifeste indique une autre bibliothèque.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 n’est pas un bundle OSGi&#xa0;: les serveurs l’ignorent</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Avec %1, les grands événements se perdent</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Avec %1, aucun événement ne peut être enregistré</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 échoue quand le serveur analytique écrit ses enregistrements&#xa0;; la version 8, non.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Supprimer l’option</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Il exige Java 17, et ces serveurs fonctionnent avec Java 7 ou 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>Le serveur analytique ne trouve pas de réglages pour la base que ce pilote annonce.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Utiliser MySQL Connector/J, qui convient aussi à MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>Le serveur analytique ne trouve pas de réglages pour la base que ce pilote annonce de lui-même. MySQL Connector/J convient aussi à MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Ajouter %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>À partir de Connector/J 8, la classe du pilote porte un autre nom</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>Le chemin de l’installation de %1 contient une espace</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>Le lanceur du serveur n’y démarre rien, et n’en dit rien.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Décompresser le pack dans un dossier sans espaces</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Les indexeurs traitent les nœuds de même identifiant comme un seul.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>Le pack du produit a déjà démarré&#xa0;: son identifiant de nœud, %1, serait celui de tous les nœuds</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Supprimer %1 dans l’installation de %2 avant son démarrage</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 n’a pas de pilote %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>Aucun jar %1 dans %2, où cette version le cherche. Sans lui, aucune source de données ne s’ouvre.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Les événements sont dans %1.</translation>
    </message>
    <message>
        <source>Add it to the hosts table. For an HA nameservice, enter the active NameNode as hdfs://host:port</source>
        <translation>L’y ajouter. Si c’est un nameservice HA, indiquer le NameNode actif sous la forme hdfs://host:port</translation>
    </message>
    <message>
        <source>Add the missing logs</source>
        <translation>Seuls les nœuds en marche journalisent ceux qui rejoignent le cluster&#xa0;: fournissez tous les journaux</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>le journal est celui de plusieurs conteneurs, dont %1&#xa0;: enregistrez celui de chacun à part</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark écoute sur %1, une autre adresse de la machine que %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Démarrez le nœud avec SPARK_LOCAL_IP=%1 devant sa ligne de démarrage</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Cette version prend l’interface réseau créée en dernier, par exemple docker0&#xa0;: supprimez-la</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>ce pack est %1, mais le plan est fait pour %2&#xa0;; choisissez l’autre pack, ou l’autre produit</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>l’entrée «&#xa0;%1&#xa0;» est endommagée&#xa0;: %2&#xa0;; téléchargez de nouveau le pack</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Un disque du nœud est plein</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>Un serveur tué a laissé son verrou sur un index, qui n’est plus écrit depuis</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Une table n’existe pas&#xa0;: le script de la base n’a pas été exécuté</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Ajoutez allowPublicKeyRetrieval=true aux options de l’URL JDBC</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Toutes les connexions du pool d’une source de données sont utilisées</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Lors d’un démarrage avec -Dsetup, ceci est journalisé avant la création des tables&#xa0;; c’est sans conséquence</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Vérifiez que les DataNodes fonctionnent, qu’ils se sont inscrits avec des adresses joignables par les autres, et que leur port est ouvert</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Comparez rdbms-config.xml avec celui du pack&#xa0;: une copie plus ancienne a été mise dans un pack plus récent</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Corrigez ce nom dans le fichier hosts&#xa0;; DAS 3.1.0 et les versions suivantes acceptent aussi SPARK_LOCAL_IP=ADDRESS devant la ligne de démarrage</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Supprimez la base, et créez-la avec CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase démarrait encore</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS ne laisse pas écrire le compte de ce serveur</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Faites de la place, et redémarrez le serveur</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Créez le dossier /_data et attribuez-le à ce compte&#xa0;; tous les nœuds fonctionnent sous un même compte, ou avec un même HADOOP_USER_NAME</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 authentifie un compte avec une clé que le pilote n’a pas le droit de demander</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Indiquez le NameNode actif dans le plan, réécrivez les fichiers, et redémarrez le nœud</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Aucun DataNode de HDFS n’est joignable depuis ce nœud</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>Rien à faire, sauf si cela continue</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>Augmentez maxActive de la source de données et, avec lui, max_connections de la base</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Augmentez la limite (nofile) de ce compte, et redémarrez le serveur</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Exécutez le script du pack sur cette base, comme l’indique le runbook</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark ne peut pas écrire sa propre table&#xa0;: il manque recordMergeQuery et recordInsertQuery dans la section de rdbms-config.xml en vigueur</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark prend l’adresse à laquelle mène le nom de la machine, et la machine ne l’a pas</translation>
    </message>
    <message>
        <source>Restart this node</source>
        <translation>Redémarrez ce nœud</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>Arrêtez le nœud, supprimez le write.lock que la ligne indique, et redémarrez-le</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>Le NameNode du plan n’est pas celui qui est actif</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>Le compte du serveur n’a pas le droit d’ouvrir autant de fichiers qu’il lui en faut</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>Le serveur a manqué de mémoire, et une partie a pu s’arrêter</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>Les tables des magasins ne tiennent pas dans une base en utf8 ou utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Ce nœud compte encore sur un membre disparu, ses scripts échouent donc</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Attendez qu’il serve les tables, ce qu’il ne fait pas tant que HDFS est en safe mode&#xa0;; puis redémarrez le nœud</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 est nécessaire&#xa0;: donnez-le avec --secrets FILE, ou sur un terminal à l’invite</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>le master Spark externe</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would write &quot;%2&quot;</source>
        <translation>%1&#xa0;: `das-setup apply` écrirait «&#xa0;%2&#xa0;»</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1&#xa0;: `das-setup apply` remplacerait «&#xa0;%2&#xa0;» par «&#xa0;%3&#xa0;»</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Laissée telle quelle, l’installation continue de fonctionner comme maintenant.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Appliquez le plan, ou laissez l’installation telle quelle</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>tous (%1)</translation>
    </message>
    <message>
        <source>the largest pool of %1</source>
        <translation>la taille maximale du pool de %1</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>le type de serveur de base de données</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>la base</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>l’URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>Les autres nœuds ont cette base sur un serveur. Cela fonctionne, mais disparaît avec le nœud.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>Utilisez une base sur le serveur</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 monte %2 deux fois</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>Le premier montage est à la ligne %1. Le registre ne démarre alors pas.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Supprimez l’un des deux</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>Registre de configuration partagé</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>le registre de configuration monté</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>doit contenir au moins une entrée</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nom valide&#xa0;; utilisez des lettres, des chiffres, - et _</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 est inconnue&#xa0;; ce programme lit les versions jusqu’à %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>La base «&#xa0;%1&#xa0;» est un fichier propre à chaque nœud</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>La mettre sur le serveur</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>Le serveur %1 n’a pas d’hôte</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>Les nœuds sont sur plusieurs machines et partagent un même serveur %1.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>Le serveur %1 n’a pas d’utilisateur</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>Aucun jar %1 indiqué</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Les packs ne contiennent pas de pilote %1. Sans lui, aucune source de données ne s’ouvre.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>Le serveur %1 n’a pas de service</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>Une URL indique un service, ou un SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Saisissez le nom de service ou le SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Utilisez des adresses IP pour tous les nœuds, ou des noms DNS pour tous.</translation>
    </message>
    <message>
        <source>This is correct only for a load balancer.</source>
        <translation>Correct si c’est celui d’un répartiteur de charge&#xa0;; sinon, il mène au mieux à l’un des deux.</translation>
    </message>
    <message>
        <source>Enter a different host name for each node</source>
        <translation>Donner à chaque nœud son propre nom d’hôte, ou laisser tel quel</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>le service</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>Écrire quand même&#xa0;?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Se connecter aux bases, à ZooKeeper/HBase, à HDFS, à SVN et aux hôtes indiqués&#xa0;; ne modifie rien</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Seulement ceux-ci, séparés par des virgules&#xa0;: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running</source>
        <translation>Arrêt après l’étape en cours&#xa0;; les serveurs déjà démarrés continuent</translation>
    </message>
    <message>
        <source>Password for sudo on the nodes (may be empty)</source>
        <translation>Mot de passe de sudo sur les nœuds, vide s’il n’en demande pas</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>rien n’a été modifié&#xa0;; --yes répond à la question</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH and starts the nodes</source>
        <translation>Configurer et démarrer les nœuds par SSH, avec Ansible</translation>
    </message>
    <message>
        <source>The SSH user. Default: from your SSH configuration</source>
        <translation>Le compte avec lequel se connecter&#xa0;; par défaut, celui de la configuration SSH</translation>
    </message>
    <message>
        <source>The user that runs the servers, if it is not the SSH user. Requires sudo</source>
        <translation>Le compte qui possède les installations et exécute les serveurs, si c’en est un autre&#xa0;; sudo y mène, et les noms des nœuds vont dans leurs fichiers hosts</translation>
    </message>
    <message>
        <source>Settings for the playbooks, as in settings.yml of `das-setup ansible`</source>
        <translation>Autres réglages pour les playbooks, comme dans settings.yml de `das-setup ansible`</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Entrée&#xa0;: tel qu’il est là-bas)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>Indiquer le serveur de messagerie des alertes</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>Sur chaque récepteur, dans %1, si des alertes doivent partir par courriel&#xa0;: le même sur tous, car chacun peut devenir celui qui les envoie.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Faire envoyer ses événements à API Manager</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>Sur chaque nœud d’API Manager, dans repository/conf/api-manager.xml&#xa0;: dans &lt;Analytics&gt;, à la place des éléments de ces noms. Le compte est l’administrateur propre à API Manager, que les nœuds analytiques doivent connaître avec le même mot de passe.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Faire lire les statistiques à API Manager</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>Sur chaque nœud d’API Manager, dans repository/conf/datasources/master-datasources.xml&#xa0;: à la place de la source de données de ce nom, avec le mot de passe de la base. Redémarrez ensuite API Manager.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Faire envoyer ses événements à Identity Server</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Sur chaque nœud d’Identity Server, dans repository/deployment/server/eventpublishers&#xa0;: dans IsAnalytics-Publisher-wso2event-AuthenticationData.xml et IsAnalytics-Publisher-wso2event-SessionData.xml, à la place de la propriété de ce nom. L’utilisateur et le mot de passe y sont ceux d’un compte des nœuds analytiques, admin à la livraison.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Faire signaler les connexions et les sessions par Identity Server</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Sur chaque nœud d’Identity Server, dans repository/conf/identity/identity.xml&#xa0;: à la place des listeners de ces noms. Redémarrez ensuite Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Faire envoyer ses événements à l’ESB</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Sur chaque nœud de l’ESB, dans repository/deployment/server/eventpublishers&#xa0;: dans MessageFlowConfigurationPublisher.xml et MessageFlowStatisticsPublisher.xml, à la place de la propriété de ce nom. L’utilisateur et le mot de passe y sont ceux d’un compte des nœuds analytiques, admin à la livraison.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Faire collecter des statistiques par l’ESB</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>Sur chaque nœud de l’ESB, dans repository/conf/synapse.properties&#xa0;: à la place de la ligne de ce nom. Redémarrez ensuite l’ESB.</translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces. With two pairs, every event counts twice.</source>
        <translation>Toutes les adresses sont dans une seule paire d’accolades&#xa0;: dans deux, chaque requête compterait double.</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Statistiques d’API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>les statistiques d’API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>Localisation des adresses IP</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>la localisation des adresses IP</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 s’est interrompu&#xa0;: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>Le plan n’indique aucun serveur %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>tables&#xa0;: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>elles sont vides</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%1 bases sur %2 manquent, et %3 n’a pas le droit de les créer&#xa0;: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>Le compte et les bases n’ont pas été essayés</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>Installez Java ici, et choisissez le jar du pilote dans le plan</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 accepte les connexions</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 exige un Java plus récent que celui de cette machine</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Choisissez un pilote adapté au Java des nœuds</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 n’ouvre pas %2 en tant que %3&#xa0;: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>Les serveurs utiliseront les mêmes pilote, URL et compte&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 n’a pas ouvert %2 en %3</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 ouvre toutes les sources de données&#xa0;: %2 %3</translation>
    </message>
    <message>
        <source>This requires the package %1</source>
        <translation>Le paquet %1 est nécessaire</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Les options de l’URL désactivent le chiffrement</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>Indiquez le certificat de son autorité avec sslrootcert dans les options de l’URL, ou mettez sslmode=require</translation>
    </message>
    <message>
        <source>Install the package %1, and test again</source>
        <translation>Installez le paquet %1, puis testez de nouveau</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 est admis</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 a commencé l’authentification de %2, puis n’a plus répondu&#xa0;: pas terminé en %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Vérifiez la charge du serveur et ce qui se trouve entre cette machine et lui, ou laissez plus de temps au test</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>pareil ou pire avec %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>Dans la base %1, en tant que son propriétaire&#xa0;: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 n’a pas de schéma %2 pour %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 n’a pas le droit de créer des tables dans %2</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 n’a pas le droit de lire et d’écrire %2 des %3 tables de %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Faites exécuter par un administrateur le SQL de das-setup databases, ou ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>Les noms d’utilisateur perdent des lettres dans %1</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Avant qu’elles n’aient des tables, recréez-les avec ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Aucune base n’existe encore</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>Indiquez le serveur primaire, pas un serveur de secours&#xa0;; ou ajoutez targetServerType=primary aux options de l’URL, et le pilote le trouve</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 ne connaît pas ON CONFLICT, par lequel Spark et le magasin d’événements mettent les tables à jour</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Utilisez PostgreSQL 9.5 ou plus récent</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported</source>
        <translation>PostgreSQL %1 convient au produit</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Un serveur de secours, que le pilote ignore</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Mettez max_connections à %1 dans postgresql.conf et redémarrez le serveur</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Utilisez PostgreSQL JDBC 42.2.29 avec Java 8 sur les nœuds. Avec Java 7, aucun pilote ne convient&#xa0;: exécutez alors SET password_encryption = &apos;md5&apos;, redonnez son mot de passe au compte et mettez md5 dans pg_hba.conf</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>Tous les pilotes peuvent se connecter ici</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>Le compte a un mot de passe SCRAM, que certains pilotes ne connaissent pas</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 ne connaît pas les mots de passe SCRAM, et le compte en a un</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 se connecte avec le mot de passe SCRAM du compte</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>Il exige Java 8 sur les nœuds</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 est un rôle qui n’a pas le droit de se connecter</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Faites exécuter ALTER ROLE ... LOGIN pour lui par un administrateur</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 n’accepte pas %1 depuis cette machine</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Ajoutez à pg_hba.conf les adresses de tous les nœuds, et celle de cette machine afin de tester, puis rechargez la configuration du serveur. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Augmentez max_connections, ou la limite du compte ou de la base. Réponse du serveur&#xa0;: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 n’accepte personne pour l’instant&#xa0;: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Attendez qu’il ait démarré, puis testez de nouveau</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Faites-le faire par un administrateur, ou demandez-lui ce droit</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Indiquez le serveur primaire, pas un serveur de secours</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 ne connaît pas le compte&#xa0;: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Faites-le d’abord créer par un administrateur&#xa0;: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 n’est pas un serveur PostgreSQL&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>Vérifiez le port&#xa0;; celui de PostgreSQL est 5432 par défaut</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>Activez ssl sur le serveur, ou mettez sslmode=prefer dans les options de l’URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>Aucune connexion chiffrée à %1 n’a pu s’établir&#xa0;: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>Vérifiez le certificat et ssl_min_protocol_version du serveur</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 veut recevoir le mot de passe de %2 lisible par tous en chemin&#xa0;; il n’a pas été envoyé</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Mettez scram-sha-256 ou md5 à la place de password dans pg_hba.conf, ou activez ssl sur le serveur</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Consultez le journal d’erreurs du serveur</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>Vérifiez les deux, et que le serveur accepte ses propres comptes en plus de ceux de Windows</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>Faites-en un membre de db_owner sur cette base</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>Faites exécuter par un administrateur le SQL de das-setup databases</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>Les comptes ont le droit de créer des tables dans toutes les bases</translation>
    </message>
    <message>
        <source>Install the packages %1, and test again</source>
        <translation>Installez les paquets %1, puis testez de nouveau</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Exige Java, et le jar du pilote dans le plan</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible s’est terminé sans un mot</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer; run `sudo apt install ansible-core`, or `pipx install ansible-core`</source>
        <translation>Ansible, qui fait le travail, n’est pas installé sur cet ordinateur&#xa0;; exécutez `sudo apt install ansible-core`, ou `pipx install ansible-core`</translation>
    </message>
    <message>
        <source>Its host key has changed: find out why. If the new key is correct, run ssh-keygen -R with its address</source>
        <translation>Sa clé d’hôte n’est plus la même&#xa0;: cherchez pourquoi&#xa0;; si c’est normal, exécutez ssh-keygen -R avec son adresse</translation>
    </message>
    <message>
        <source>Sign in as a user who has your key there, and load the key with ssh-add</source>
        <translation>Connectez-vous avec un compte qui a votre clé sur ce nœud, et chargez la clé avec ssh-add</translation>
    </message>
    <message>
        <source>Enter the password for sudo</source>
        <translation>Donnez le mot de passe que demande sudo</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>Sur %1, les mots de passe de %2 restent en clair</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager et tous les nœuds la partagent, elle doit donc être sur %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>Le registre de configuration des nœuds va dans /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>Le produit dont les événements arrivent ici y garde le sien&#xa0;: dans une même base, chacun modifierait celui de l’autre.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 et %2 enverraient les courriels de façons différentes</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>Le récepteur actif envoie les alertes, et chacun peut le devenir.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Indiquer le même serveur de messagerie dans output-event-adapters.xml des deux</translation>
    </message>
    <message>
        <source>stores events</source>
        <translation>stocke les événements</translation>
    </message>
    <message>
        <source>does not store events</source>
        <translation>laisse les événements à l’autre</translation>
    </message>
    <message>
        <source>Events are not stored: each receiver relies on the other</source>
        <translation>Aucun nœud ne stocke les événements&#xa0;: chaque récepteur les laisse à l’autre</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>Supprimez-la et créez-la avec CHARACTER SET latin1&#xa0;: ses tables apparaissent quelques minutes plus tard</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>Cherchez plus haut une erreur des sources de données, et comparez stats-datasources.xml avec le plan&#xa0;: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>La base des statistiques d’API Manager n’est pas en latin1, ses tables ne peuvent donc pas être créées</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Les scripts Spark ne trouvent aucune base pour les statistiques d’API Manager</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 est nécessaire, car %2 se connecte avec&#xa0;: saisissez-le sur la page Bases de données, ou donnez-le avec --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Avec --create&#xa0;: exécuter aussi les scripts du pack dans les bases qui n’ont pas de tables</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>Écrire une page sur le cluster, à transmettre</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>Elle contient le schéma, les nœuds avec leurs adresses et leurs ports, les bases et les services, et ce qui a été écrit dans des installations de cette machine, et quand. Elle ne contient aucun mot de passe.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>Le fichier HTML à écrire</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>SSH ne connaît pas encore %n hôte. Lui faire confiance&#xa0;?</numerusform>
            <numerusform>SSH ne connaît pas encore %n hôtes. Leur faire confiance&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>--dry-run cannot be used with --back</source>
        <translation>--dry-run décrit un déploiement, pas --back</translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>Remettre en place ce que le dernier déploiement a modifié&#xa0;? Les serveurs qu’il a démarrés s’arrêtent, et ceux qui fonctionnaient avant redémarrent avec leurs anciens fichiers.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>rien n’a été modifié&#xa0;; --new-keys fait confiance aux nouveaux hôtes</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Seulement vérifier les nœuds, et dire ce qui serait fait sur chacun, dans cet ordre</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>Seulement vérifier depuis chaque nœud s’il est prêt&#xa0;: Java, espace, horloge, noms, ports, limites, et s’il joint les autres et tous les services</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Les bases et les tables existent&#xa0;: ne pas les créer avant le premier démarrage</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Faire confiance sans question aux hôtes que SSH ne connaît pas encore&#xa0;; une clé modifiée est toujours refusée</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>Une fois, dans le dossier du cluster, là où se trouvent le client %1 et une installation quelconque. Les tables sont créées aussi, et le mot de passe est demandé une fois.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>Chaque serveur devient ainsi un service de systemd. À partir de son prochain démarrage, systemctl le démarre et l’arrête.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>Personne n’est alors là pour donner le mot de passe du magasin de clés&#xa0;: gardez-le dans un fichier password-persist.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>Faire revenir les serveurs après un redémarrage de la machine</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>À chaque récepteur à tour de rôle</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>Au premier qui répond</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Envoyer des événements</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>L’URL de récepteur d’un éditeur d’événements, ou du DataPublisher dans un programme à vous, selon son protocole. Un compte des nœuds l’accompagne.</translation>
    </message>
    <message>
        <source>To use one name for all dashboards, enter it as both host names of each node. In %1, add proxyPort=&quot;443&quot; to the HTTPS connector of each node.</source>
        <translation>Si un seul nom doit mener à tous les tableaux de bord. Donnez ce nom aux nœuds dans le plan, comme nom d’hôte et nom d’hôte d’administration, et sur chacun d’eux, au connecteur de son port HTTPS dans %1, l’attribut proxyPort=&quot;443&quot;.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Placer nginx devant les tableaux de bord</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>Ou HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Quelqu’un d’autre est en train de créer ses tables&#xa0;; réessayez quand ce sera terminé</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Elle contient peut-être une partie de ses tables&#xa0;: supprimez-la, et elle sera recréée</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 n’y a pas de schéma où créer des tables</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>tables de %n base créées</numerusform>
            <numerusform>tables de %n bases créées</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>création des bases et des tables en cours</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 quitterait le cluster&#xa0;: le nom de celui-ci, ou la façon dont ses membres se trouvent, change, et les serveurs de l’ancien et du nouveau ne se rejoignent jamais. Arrêtez tous les serveurs, puis relancez le déploiement</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>démarre</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1&#xa0;: son serveur s’arrête, et ses fichiers redeviennent ceux du pack</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>redémarre avec ses anciens fichiers</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>redémarre, car il se lance autrement</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>redémarre&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1&#xa0;; aucun autre nœud ne fait son travail pendant ce temps</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>continue de fonctionner tel quel</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>continue de fonctionner, et lira %1 à son prochain démarrage</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>est remplacé</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>n’est plus dans le plan</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>reste tel quel</translation>
    </message>
    <message>
        <source>Its host key is unknown: sign in there once with ssh</source>
        <translation>Cet ordinateur ne connaît pas encore sa clé d’hôte&#xa0;: connectez-vous-y une fois avec ssh</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Il fonctionne de nouveau avec ses anciens fichiers</translation>
    </message>
    <message>
        <source>cannot be reached; its server would join again later: stop it there</source>
        <translation>est injoignable&#xa0;; dès son retour, son serveur rejoindra le cluster&#xa0;: arrêtez-le sur place</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 ne peut pas être lu</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>Il n’existe pas, ou n’est pas un jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>Il peut avoir une archive, mais rien ne peut y être écrit d’ici.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Les installations de %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 n’ont pas de pilote %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Saisir le chemin complet</translation>
    </message>
    <message>
        <source>The administrator still has the default password, admin: %1</source>
        <translation>L’administrateur a encore le mot de passe du pack, admin&#xa0;: %1</translation>
    </message>
    <message>
        <source>Anyone could sign in to the management console.</source>
        <translation>Tout le monde le connaît, et il ouvre la console et tout ce que gardent les serveurs.</translation>
    </message>
    <message>
        <source>Before the first start, change it in AdminUser of user-mgt.xml on all nodes; later, also in the console</source>
        <translation>Avant le premier démarrage, en mettre un autre dans AdminUser de user-mgt.xml, le même sur tous les nœuds&#xa0;; plus tard, le changer aussi dans la console</translation>
    </message>
    <message>
        <source>Create your own key, as described in RUNBOOK.md</source>
        <translation>Créez votre propre clé, comme décrit dans RUNBOOK.md</translation>
    </message>
    <message>
        <source>The server still has the default private key: %1</source>
        <translation>La clé privée du serveur est celle de tous les packs&#xa0;: %1</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt its traffic or impersonate it.</source>
        <translation>Quiconque a un pack peut lire ce qui est envoyé chiffré, et se faire passer pour ce serveur.</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon: %1</source>
        <translation>Le magasin de clés a encore le mot de passe du pack, wso2carbon&#xa0;: %1</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Tout le monde le connaît&#xa0;: seuls les droits du fichier protègent la clé.</translation>
    </message>
    <message>
        <source>The certificate of the server has expired: %1</source>
        <translation>Le certificat du serveur a expiré&#xa0;: %1</translation>
    </message>
    <message>
        <source>The certificate of the server expires within %1 days: %2</source>
        <translation>Le certificat du serveur expire dans moins de %1 jours&#xa0;: %2</translation>
    </message>
    <message>
        <source>Not in the cluster</source>
        <translation>Pas dans le même cluster que les autres</translation>
    </message>
    <message>
        <source>Other errors</source>
        <translation>Autres erreurs</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Choisissez un produit pris en charge</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Choisissez le pack d’un produit pris en charge</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>Créer le dossier des index dans HDFS</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>Une fois, en tant que superutilisateur de HDFS, pour le compte qui exécute les serveurs. Il doit être le même sur chaque nœud, sinon définissez HADOOP_USER_NAME pour tous.</translation>
    </message>
    <message>
        <source>Only needed if apply.sh has no permission to create it. Run as root.</source>
        <translation>apply.sh le crée sur les analyseurs si son utilisateur en a le droit ; sinon, créez-le d’abord en tant que root.</translation>
    </message>
    <message>
        <source>SSH could not connect: run ssh with its address to see the reason</source>
        <translation>SSH a renoncé avant d’être connecté : exécutez ssh avec l’adresse, il dit pourquoi</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1 : renommé, car le plan n’a plus rien de ce nom</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 sur %2 est laissé à son administrateur, qui enregistre le SQL ci-dessous sous %3 et exécute : %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>%1 de `das-setup bundle` le fait aussi, et crée les tables</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Créer ce qui manque sur le serveur ; rien d’autre n’y est modifié. Pour Oracle et SQL Server, affiche ce que leurs administrateurs exécutent</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1 : seul le lien symbolique qui y mène a changé</translation>
    </message>
    <message>
        <source>To start the stopped nodes again, run `das-setup rollout` with the previous plan</source>
        <translation>`das-setup rollout` avec le plan précédent ramène ce qui reste arrêté</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>un lien symbolique vers %1 est impossible</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 ou 8, et JAVA_HOME pour le compte qui exécute le serveur</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, décompressé et jamais démarré</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 dans %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>Préparer chaque nœud</translation>
    </message>
    <message>
        <source>To see what is missing, copy the bundle to the node and run its check.sh.</source>
        <translation>Pour voir ce qui manque, copiez l’archive sur le nœud et exécutez son check.sh.</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Si ce sont des copies, indiquez dans le plan où se trouvent les installations ; sinon, utilisez un lien symbolique</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Les bases de données de %1 sont créées par son administrateur, avec %2 des archives. Une fois qu’elles existent, relancez le déploiement sans créer de bases de données</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>a été retiré par le dernier déploiement et reste arrêté : déployez un plan qui le contient pour le ramener</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 ne peut pas utiliser Secure Vault</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>Son ciphertool.sh a besoin de %1, qui manque dans wso2/analytics/conf.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Renoncer à Secure Vault</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Plus de masters Spark que d’analyseurs : %1 pour %2</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>%1 sur %2 autres</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>Il n’existe pas de règle %1. `das-setup explain` affiche la liste de toutes les règles.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>Expliquer une règle de check, ou lister toutes les règles</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>Montre comment se comporte le produit, la base de données ou le client à l’origine de la règle, et comment on le sait.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>L’identifiant d’une règle, tel que check l’affiche</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n nœud n’est pas dans le plan. Arrêter son serveur et remettre en place ses fichiers d’origine&#xa0;?</numerusform>
            <numerusform>%n nœuds ne sont pas dans le plan. Arrêter leurs serveurs et remettre en place leurs fichiers d’origine&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>Tous les nœuds sont vérifiés avant que l’un d’eux soit modifié. Le pack est décompressé là où une installation manque. Tous les nœuds sont configurés, ou aucun&#xa0;; les bases et les tables manquantes sont créées&#xa0;; puis les nœuds démarrent dans leur ordre. Là où des serveurs fonctionnent, la commande dit ce qui change sur quel nœud, et redémarre l’un après l’autre ceux qui en ont besoin&#xa0;; celui qui ne rejoint pas le cluster retrouve ses anciens fichiers. Les nœuds qui ne sont plus dans le plan sont arrêtés, une fois que vous avez accepté. Ctrl-C arrête après l’étape en cours, et la même commande reprend à cet endroit. Code de sortie 1&#xa0;: un nœud n’a pas abouti&#xa0;; sa ligne dit pourquoi.</translation>
    </message>
    <message>
        <source>Skips the confirmation for --back and for removed nodes</source>
        <translation>Ne pas demander d’abord&#xa0;: avec --back, et quand des nœuds ne sont plus dans le plan</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>est un lien symbolique, que das-setup ne crée jamais à cet endroit&#xa0;; supprimez-le</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>appartient à un autre utilisateur&#xa0;; écrivez-la séparément, sous cet utilisateur ou en root</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>le chemin de %1 trouve des mots de passe différents dans %2, et ciphertool.sh n’en garderait qu’un. Écrivez un chemin pour chacun</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault ne contient pas ces secrets. Ils restent en clair&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 figure dans Secure Vault comme %2, où le serveur continuerait à le chercher. Activez Secure Vault, revenez en arrière avec `das-setup restore --force` ou supprimez svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>Avant le tout premier démarrage des autres, attendez que %1 ait journalisé «&#xa0;Cluster initialization completed&#xa0;».</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>contient les fichiers d’un autre plan, %1&#xa0;; choisissez un autre dossier</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 n’a qu’une adresse IPv6, et les serveurs fonctionnent en IPv4</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>le chiffrement était proposé au début et ne l’est plus</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 demande maintenant le mot de passe de %1 d’une manière moins sûre qu’au début&#xa0;; il n’a pas été envoyé</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Assurez-vous que c’est bien votre serveur. Mettez dans pg_hba.conf une même méthode pour toutes les bases</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 demande un mot de passe que tous peuvent lire en chemin&#xa0;; il n’a pas été envoyé</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Faites en sorte que svnserve propose CRAM-MD5 ou DIGEST-MD5, ou utilisez https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>continue de fonctionner, avec ses anciens fichiers</translation>
    </message>
    <message>
        <source>Browsers show a warning. Clients that trust only its issuer cannot send events.</source>
        <translation>Les navigateurs le signalent. Les clients qui ne font confiance qu’à son émetteur n’envoient pas d’événements.</translation>
    </message>
    <message>
        <source>Then browsers show a warning, and clients that trust only its issuer cannot send events.</source>
        <translation>Les navigateurs le signaleront. Les clients qui ne font confiance qu’à son émetteur n’enverront pas d’événements.</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 est une adresse IPv6&#xa0;; les serveurs ne fonctionnent qu’en IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>Leur script de démarrage définit -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>Saisir l’adresse IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>Un autre serveur a rempli en même temps la base des utilisateurs, qui était vide</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Redémarrez ce serveur</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Arrêtez le programme qui l’occupe et redémarrez le serveur, ou donnez au nœud un autre décalage de ports</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Le port web est occupé, si bien que personne n’atteint la console de ce serveur</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>Supprimer les sauvegardes qui ont été restaurées ; elles contiennent encore des mots de passe</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>le schéma</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 est la classe du pilote de %2, pas de %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>Saisissez l’utilisateur de la base de données</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>Saisissez l’utilisateur du dépôt</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Un autre déploiement n’est pas terminé (%1). Continuer quand même ?</translation>
    </message>
    <message>
        <source>nothing was changed; --yes answers the question</source>
        <translation>rien n’a été modifié ; --yes répond à la question</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <translation>%1, depuis %2</translation>
    </message>
    <message>
        <source>Another deployment is running here: %1</source>
        <translation>Un autre déploiement est en cours ici : %1</translation>
    </message>
    <message>
        <source>is being checked</source>
        <translation>en cours de vérification</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>ses fichiers changent</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>redémarre avec des fichiers modifiés</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>ses fichiers précédents sont restaurés</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>s’arrête, et ses fichiers précédents sont restaurés</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 a « %2 », mais a besoin de « %3 »</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Définissez-y « %1 »</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Téléchargez-le depuis %2 et indiquez-le dans le plan</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Télécharge les jar manquants avec Maven et les inclut</translation>
    </message>
    <message>
        <source>Draws the flow of events in 16:9, for a presentation</source>
        <translation>Dessine le flux des événements en 16:9, pour une présentation</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>Sur chaque nœud ESB, remplacez cette ligne dans conf/synapse.properties. Redémarrez ensuite l’ESB.</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 est un serveur autonome</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Pour créer un cluster, ajoutez un deuxième nœud</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 ne compte que pour le quorum</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup ne modifie ni ce serveur ni les listes de membres.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>l’hôte de la base de données</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>le port de la base de données</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>l’utilisateur de la base de données</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>La somme de contrôle du téléchargement est incorrecte</translation>
    </message>
    <message>
        <source>Maven is not installed on this computer</source>
        <translation>Maven n’est pas installé sur cet ordinateur</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven a échoué. Pour en voir la cause, exécutez : %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Émetteurs</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>Stockage</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>Utilisateurs</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>N’utilisez des bases distinctes que pour un nouveau cluster</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup ne gère pas les bases de données %1</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>Seul %1 serait utilisé</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>Saisissez un seul hôte, ou une URL JDBC avec %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 refuse les certificats autosignés</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>Ajoutez encrypt=true ou encrypt=false à l’URL JDBC</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>Le plan conserve ceux de chaque nœud. Un nouveau nœud ne rejoindrait pas le cluster.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Un nom de table est trop long pour cette version d’Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Accès refusé par le serveur de bases de données : utilisateur, mot de passe ou hôte incorrect, ou entrée Secure Vault manquante</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>Ajoutez le jar du pilote selon le README du paquet, puis redémarrez le serveur</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>Comparez KeyAlias dans carbon.xml avec keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>Sans gravité pendant le démarrage du nœud passif</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>Importez le certificat du serveur dans le client-truststore.jks du client</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Augmentez le paramètre PROCESSES d’Oracle</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>Une extrémité d’une connexion n’approuve pas le certificat de l’autre</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark s’est arrêté, par exemple après une panne de la base de données</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>Le pilote JDBC manque</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>Le serveur de bases de données est injoignable depuis le nœud</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>Le serveur de bases de données a trop de connexions</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>L’alias de clé de carbon.xml manque peut-être dans le keystore</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>Le nom de service ou le SID n’existe pas sur le serveur Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Utilisez Oracle 12.2 ou ultérieur</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Ce nœud a attendu un indexeur qui était parti</translation>
    </message>
    <message>
        <source>Compares the plan with the snapshots, the installation folders on this computer, or the original files. Exit code 1: there are differences.</source>
        <translation>Compare le plan aux instantanés, aux dossiers d’installation de cette machine ou aux fichiers d’origine. Code de sortie 1&#xa0;: il y a des différences.</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>Ignoré&#xa0;; %1 répond à la question&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Se connecter à %n autre hôte du cluster&#xa0;?</numerusform>
            <numerusform>Se connecter à %n autres hôtes du cluster&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>Mot de passe de sudo sur %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>Ignoré&#xa0;: %1 nécessite un mot de passe de sudo ou un autre utilisateur SSH</translation>
    </message>
    <message>
        <source>USER@HOST of a node, or the installation folders or snapshots of all nodes</source>
        <translation>USER@HOST d’un nœud, ou les dossiers d’installation ou instantanés de tous les nœuds</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Se connecter aux autres membres sans demander</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>Afficher un script qui crée un instantané sur un nœud</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>Un instantané contient la configuration sans les mots de passe. `das-setup import` le lit.</translation>
    </message>
    <message>
        <source>%1: %2 needs passwords that its snapshot lacks; run `das-setup apply` on the node</source>
        <translation>%1&#xa0;: %2 nécessite des mots de passe absents de son instantané&#xa0;; exécutez `das-setup apply` sur le nœud</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 reprend les réglages de %2, dont les fichiers ne sont pas sur cette machine&#xa0;; déployez par SSH ou indiquez un instantané de %2</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Comme sur %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 n’est pas copié, car %2 a d’autres rôles</translation>
    </message>
    <message>
        <source>%1 needs the passwords and keystores of %2; deploy over SSH, or create its snapshot with snapshot.sh --with-secrets</source>
        <translation>%1 nécessite les mots de passe et les magasins de clés de %2&#xa0;; déployez par SSH ou créez son instantané avec snapshot.sh --with-secrets</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 est déjà installé&#xa0;; créez des archives sans le pack complet</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 n’est pas en cours d’exécution</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>Déployez le plan pour le démarrer</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>l’instantané est incomplet ou a été modifié&#xa0;; recréez-le</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>contient plusieurs serveurs&#xa0;; indiquez à snapshot.sh le dossier de l’un d’eux</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 a perdu sa configuration&#xa0;; choisissez le nœud dont il reprend les réglages (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 est un nouveau nœud&#xa0;; choisissez un pack du produit</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>Le membre %1 n’a pas été importé</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Importez à nouveau en indiquant aussi son adresse</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>aucun nœud n’a été importé</translation>
    </message>
    <message>
        <source>sent no snapshot in time</source>
        <translation>n’a pas envoyé d’instantané à temps</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>exécute des serveurs de plusieurs clusters&#xa0;; indiquez l’un d’eux&#xa0;: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>aucun serveur de ce cluster n’a été trouvé</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 reprend les réglages de %2, qui n’est pas un autre nœud</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 partirait des fichiers d’origine</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Il lui manquerait les magasins de clés, les magasins d’utilisateurs et les jar des autres.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Reprendre les réglages de %1</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>Faites reprendre à chaque nouveau nœud les réglages d’un nœud en cours d’exécution (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 ne peut pas être ignoré&#xa0;: un nouveau nœud reprend ses réglages</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>s’arrête</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>redémarre en même temps que tous les autres, car le mot de passe de la base de données change</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 est sur un autre hôte, %2&#xa0;; déployez par SSH ou créez des archives</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Saisissez une taille de tas comme 4g ou 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java ne démarre pas avec moins de %1&#xa0;; saisissez une taille de tas plus grande</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>Bibliothèques clientes SVN, comme décrit dans README.md de chaque archive</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>Se&amp;rveur</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>Ce qui contient les bases. L’URL, le pilote, les noms et les instructions en dépendent.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Hôte</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>La machine du serveur de bases de données, dans l’URL de chaque source de données. Chaque nœud doit la joindre sous ce nom&#xa0;: avec localhost, chacun chercherait son propre serveur. Pour le basculement, indiquez-en plusieurs à la suite, séparées par des virgules.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>P&amp;ort</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>Le port du serveur de bases de données, dans les mêmes URL.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Utilisateur</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>A besoin de tous les privilèges sur ces bases, depuis chaque nœud.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>Ser&amp;vice</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>Le service que connaît le listener du serveur, dans chaque URL. Un SID s’écrit :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Insta&amp;nce</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Une instance nommée de SQL Server, dans chaque URL à la place du port. Laissez vide pour celle de ce port.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>UR&amp;L</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>L’URL JDBC de chaque source de données, avec les options du pilote. Aucun mot de passe n’y a sa place.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Base</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>La base des événements, dans l’URL de WSO2_ANALYTICS_EVENT_STORE_DB dans analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>Mas&amp;ter HBase</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>Le nom et le port du master&#xa0;: hbase.master dans analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>Le port sur tous ces hôtes, d’habitude 2181. Définit hbase.zookeeper.property.clientPort dans analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>NameNod&amp;e HDFS</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, nom et port du NameNode&#xa0;: fs.default.name dans analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>&amp;Dossier de données</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>dfs.data.dir dans analytics-datasources.xml : où les machines Hadoop gardent leur part de HDFS, selon leur propre configuration.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>&amp;URL du dépôt</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>SvnUrl dans carbon.xml de chaque nœud. Un nœud qui ne peut pas l’atteindre ne reçoit rien de ce qui est déployé.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Ut&amp;ilisateur</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>SvnUser dans carbon.xml de chaque nœud. Sans droit d’écriture, rien n’est commité.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>Ajouter l’identifiant du &amp;tenant à l’URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>SvnUrlAppendTenantId dans carbon.xml de chaque nœud. Sans cette option, tous les tenants partagent un seul dossier, et leurs artefacts se mélangent.</translation>
    </message>
    <message>
        <source>No&amp;de that commits</source>
        <translation>&amp;Nœud de commit</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>AutoCommit dans carbon.xml&#xa0;: activé pour ce nœud, désactivé pour tous les autres. Déployez uniquement ici&#xa0;; ce qui est déployé sur un autre nœud y reste.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;Domaine du cluster</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>Le domaine du cluster dans axis2.xml de chaque nœud. Un nœud qui en a un autre démarre, mais ne rejoint jamais le cluster.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>Garder les mots de passe dans Secure &amp;Vault</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>Les fichiers de configuration contiennent des alias au lieu des mots de passe. Tant que ciphertool.sh n’a pas été exécuté sur un nœud, son serveur ne peut pas les lire.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Masters Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>carbon.spark.master.count dans spark-defaults.conf des analyseurs. Spark attend que ce nombre d’analyseurs fonctionne&#xa0;: trop élevé, il ne démarre jamais.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>&amp;Lien symbolique</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>carbon.das.symbolic.link dans spark-defaults.conf des analyseurs. Si le lien manque ou mène ailleurs, Spark ne trouve pas les bibliothèques du serveur. Laissez ce champ vide si toutes les installations ont le même chemin.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>&amp;Conserver l’état du traitement des événements</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Définit la persistance dans event-processor.xml des récepteurs. Le serveur ne supprime jamais ses fichiers dans cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Un nom court, comme receiver1. Il désigne l’archive, et le nœud dans chaque liste&#xa0;; il ne figure dans aucun fichier du produit.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>localMemberHost dans axis2.xml, et une ligne de la liste des membres de tous les autres nœuds. Avec localhost, ou une adresse que les autres n’atteignent pas, le nœud reste seul.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Port cluster</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>localMemberPort dans axis2.xml&#xa0;; le décalage ne le déplace pas. Il doit être ouvert entre tous les nœuds, et deux nœuds à la même adresse doivent avoir des ports différents.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Décalage de ports</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Offset dans carbon.xml, ajouté aux ports du serveur. Les nœuds d’une même machine doivent avoir des décalages tels qu’aucun port ne coïncide&#xa0;; sinon, le deuxième ne démarre pas.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Taille du tas</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Définit -Xmx dans wso2server.sh, par exemple 4g ou 2048m. Laissez vide pour garder la taille actuelle.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nom d’hôte</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>HostName dans carbon.xml&#xa0;: le nom dans les liens que reçoivent utilisateurs et clients. S’il ne se résout pas, ils ne mènent nulle part.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Nom d’hôte d’administration</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>MgtHostName dans carbon.xml&#xa0;: le nom de la console d’administration.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>Le registre propre au nœud : WSO2_CARBON_DB dans master-datasources.xml. Deux nœuds qui partagent une base de données abîment leurs registres. Elle n’est pas utilisée tant que la page « Bases de données » laisse chaque registre dans son installation.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Dossier d’installation</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>Le dossier du nœud qui contient le pack du produit décompressé (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>Réglages de</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Pour un nœud nouveau ou perdu&#xa0;: le nœud dont il reçoit la configuration, les magasins de clés et les jar.</translation>
    </message>
    <message>
        <source>Users: HTTPS %1</source>
        <translation>Utilisateurs&#xa0;: HTTPS %1</translation>
    </message>
    <message>
        <source>Get them with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>Obtenez-les avec « Télécharger les jar » ou avec bundle --fetch-jars</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>Utiliser les bibliothèques clientes SVN de %1</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>La taille du tas de %1 n’est pas valide&#xa0;: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java a besoin d’au moins 256m pour démarrer le serveur.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 a besoin des bibliothèques clientes SVN</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 ont besoin des bibliothèques clientes SVN</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Reçoit les événements et les stocke&#xa0;; démarré avec -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Rend les événements stockés accessibles à la recherche&#xa0;; démarré avec -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Exécute les scripts Spark&#xa0;; démarré avec -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Présente les résultats aux utilisateurs.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>Le port de la console d’administration, calculé à partir du décalage.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un nombre</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 est calculé</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>«&#xa0;%1&#xa0;» n’est ni oui ni non</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Créez-y le dossier .subversion et faites de cet utilisateur son propriétaire</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Augmentez la taille du tas de ce nœud dans le plan, puis déployez</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>Le client SVN ne peut pas écrire dans le dossier personnel de l’utilisateur du serveur</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: verify again in two minutes</source>
        <translation>Démarrez tous les indexeurs. Tant qu’il attend, ce nœud peut journaliser les nouveaux membres en retard&#xa0;: vérifiez de nouveau dans deux minutes</translation>
    </message>
    <message>
        <source>Lists the values that differ from another plan</source>
        <translation>Liste les valeurs qui diffèrent d&apos;un autre plan</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>redémarre avec tous les autres&#xa0;; la base de données doit accepter le mot de passe précédent</translation>
    </message>
    <message>
        <source>Get %1 (%2) with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>Obtenez %1 (%2) avec «&#xa0;Télécharger les jar&#xa0;» ou avec bundle --fetch-jars</translation>
    </message>
    <message>
        <source>%1 is not on this computer, so its files and jars are not checked</source>
        <translation>%1 n’est pas sur cet ordinateur&#xa0;; ses fichiers et JAR ne sont pas vérifiés</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 ne rejoindrait pas le cluster&#xa0;: le plan conserve les réglages d’appartenance de axis2.xml, absents du fichier d’origine. Choisissez le nœud dont il reprend les réglages (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>La source de données %1 dans %2 n’est pas modifiée&#xa0;; saisissez-y aussi la nouvelle adresse ou le nouveau mot de passe</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8, et JAVA_HOME pour le compte qui exécute le serveur</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>Aussi dans %1, ligne %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 s’annonce comme %2, mais figure dans les listes comme %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Corrigez cette ligne ou les listes de membres</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 contient Data Analytics Server, mais n’est pas encore pris en charge</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Pour un nouveau nœud, créez ses tables et ajoutez le pilote à la main</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1&#xa0;: les réglages d’appartenance du cluster manquent dans axis2.xml</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>Le serveur qui compte pour le quorum n’est pas dans le plan</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Si vous changez le domaine ou une adresse, changez-les là aussi</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Les nœuds qui ont déjà tourné gardent leur registre de configuration dans l’ancienne base</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>Le registre local mémorise le montage.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>Utilisez le pack d’origine. Pour des nœuds installés, importez leurs instantanés</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>Un certificat a expiré</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>Un certificat a été émis pour un autre nom d’hôte</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>Un script lit une table d’événements qui n’existe pas</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>Un index est trop long pour la taille de page de DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>Connectez-vous avec le nom du certificat, ou remplacez le certificat</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>Créez la base avec une taille de page de 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Déployez les mêmes plans d’exécution sur les deux récepteurs</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>Déployez le flux de cette table, ou supprimez le script</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Lisez la cause sous cette ligne, ou désactivez le rapport JDBC dans metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>Remplacez-le dans le keystore et dans les truststores des clients</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>Testez le mot de passe de la configuration avec keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>La base a rejeté les métriques. Les événements ne sont pas touchés</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>Il manque au nœud passif des plans d’exécution du nœud actif</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>Le mot de passe d’un keystore est incorrect</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>Le registre ne peut pas utiliser sa base de données</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or run `das-setup apply` on its host</source>
        <translation>%1 est un serveur autonome sans adresse&#xa0;; créez une archive, ou exécutez `das-setup apply` sur son hôte</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 est manquant&#xa0;; utilisez --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Démarrez les autres nœuds de ce rôle. S’ils tournent déjà, redémarrez celui-ci</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>aujourd’hui %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>hier</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>existe</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>vide</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>a %n table</numerusform>
            <numerusform>a %n tables</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>modifié depuis</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>test en cours</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>pas encore là</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%1 sur %2 pas encore là</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>toutes là</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n erreur</numerusform>
            <numerusform>%n erreurs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n avertissement</numerusform>
            <numerusform>%n avertissements</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>complète</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>verrouillée</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>inutile</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>non visitée</translation>
    </message>
    <message>
        <source>Today, %1</source>
        <translation>Aujourd’hui, %1</translation>
    </message>
    <message>
        <source>Yesterday, %1</source>
        <translation>Hier, %1</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>aujourd’hui, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>hier, %1</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>Restauré</translation>
    </message>
    <message>
        <source>Restored to the files before %1</source>
        <translation>Fichiers d’avant %1 restaurés</translation>
    </message>
    <message>
        <source>First deployment</source>
        <translation>Premier déploiement</translation>
    </message>
    <message>
        <source>Deployed with node bundles</source>
        <translation>Déployé avec les archives des nœuds</translation>
    </message>
    <message>
        <source>Deployed on this computer</source>
        <translation>Déployé sur cet ordinateur</translation>
    </message>
    <message>
        <source>Deployed on this computer: %1</source>
        <translation>Déployé sur cet ordinateur : %1</translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes over SSH</source>
        <translation>
            <numerusform>Déployé par SSH sur %n nœud</numerusform>
            <numerusform>Déployé par SSH sur %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>Un déploiement antérieur a été interrompu. Restaurez-le d’abord : choisissez « Sur cet ordinateur » dans l’autre onglet</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 par URL</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message numerus="yes">
        <source>%n connections not tested</source>
        <translation>
            <numerusform>%n connexion non testée</numerusform>
            <numerusform>%n connexions non testées</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>Test en cours, %1 sur %2. Vous pouvez continuer à travailler.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>Modifié depuis le test de %1</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>Arrêté à %1. %2</translation>
    </message>
    <message>
        <source>Tested at %1 in %2. %3</source>
        <translation>Testé à %1 en %2. %3</translation>
    </message>
    <message numerus="yes">
        <source>%n connections failed</source>
        <translation>
            <numerusform>%n connexion en échec</numerusform>
            <numerusform>%n connexions en échec</numerusform>
        </translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 est présent deux fois</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas un rôle</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rôles</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Ignorer</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>colonne %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>réussi</translation>
    </message>
    <message>
        <source>warned</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échec</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ignoré</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>non testé&#xa0;: arrêté</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en attente</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>Créer %n base de données...</numerusform>
            <numerusform>Créer %n bases de données...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Copier le réglage</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>%1 de plus du même type</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 ne peut pas servir de pack du produit</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Choisissez le zip ou le dossier du pack du produit. Vous pouvez continuer sans lui.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Reconnu d’après bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>Quelle est la version de ce pack&#xa0;?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Ses fichiers correspondent à plusieurs versions.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>Cela correspond à plus de %1 nœuds</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>Il manque un nombre</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>La plage n’a pas de fin</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>La plage finit avant son début&#xa0;: %1 est inférieur à %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>Le crochet «&#xa0;]&#xa0;» n’a pas d’ouverture</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>Le crochet «&#xa0;[&#xa0;» n’est pas fermé</translation>
    </message>
    <message>
        <source>no log chosen</source>
        <translation>aucun journal choisi</translation>
    </message>
    <message>
        <source>not a server log</source>
        <translation>pas un journal de serveur</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>illisible</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>démarrage</translation>
    </message>
    <message>
        <source>started</source>
        <translation>démarré</translation>
    </message>
    <message>
        <source>joined</source>
        <translation>réuni</translation>
    </message>
    <message>
        <source>read</source>
        <translation>lu</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>lecture</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>a count</comment>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>  |  </source>
        <comment>between two clusters</comment>
        <translation>  |  </translation>
    </message>
    <message>
        <source>Cannot read the logs</source>
        <translation>Aucun journal ne peut être lu</translation>
    </message>
    <message>
        <source>%1 is not a server log.</source>
        <translation>%1 ne contient aucune ligne d’un serveur.</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Pas encore démarré</translation>
    </message>
    <message>
        <source>Start the nodes. If they run on other hosts, choose copies of their logs, or drop them here.</source>
        <translation>Démarrez les nœuds. S’ils tournent sur d’autres hôtes, choisissez des copies de leurs journaux ou déposez-les ici.</translation>
    </message>
    <message>
        <source>No logs found</source>
        <translation>Aucun journal connu</translation>
    </message>
    <message>
        <source>Choose each node&apos;s wso2carbon.log, or drop the files here.</source>
        <translation>Choisissez le wso2carbon.log de chaque nœud, ou déposez les fichiers ici.</translation>
    </message>
    <message>
        <source>Missing: %1.</source>
        <translation>Manquants&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The node has started</source>
        <translation>Le nœud a démarré</translation>
    </message>
    <message>
        <source>The node has not started</source>
        <translation>Le nœud n’a pas encore démarré</translation>
    </message>
    <message>
        <source>All %1 nodes have joined the cluster</source>
        <translation>Les %1 nœuds sont tous dans un même cluster</translation>
    </message>
    <message>
        <source>No nodes have joined yet</source>
        <translation>Pas encore deux nœuds dans un même cluster</translation>
    </message>
    <message>
        <source>Nothing to verify</source>
        <translation>Rien à vérifier pour l’instant</translation>
    </message>
    <message>
        <source>The plan has no nodes.</source>
        <translation>Le plan n’a pas de nœuds.</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>Lecture des journaux</translation>
    </message>
    <message>
        <source>Reading the log of %1</source>
        <translation>Lecture du journal de %1</translation>
    </message>
    <message>
        <source>You can keep working. Leaving this page stops reading.</source>
        <translation>Vous pouvez continuer à travailler. Quitter la page arrête la lecture.</translation>
    </message>
    <message>
        <source>Logs not read</source>
        <translation>Rien n’a encore été lu</translation>
    </message>
    <message>
        <source>The nodes form more than one cluster</source>
        <translation>Plusieurs clusters au lieu d’un seul</translation>
    </message>
    <message>
        <source>No log chosen</source>
        <translation>Aucun journal choisi</translation>
    </message>
    <message>
        <source>No node has started</source>
        <translation>Aucun nœud n’a encore démarré</translation>
    </message>
    <message numerus="yes">
        <source>%n errors in the cluster</source>
        <translation>
            <numerusform>%n erreur dans le cluster</numerusform>
            <numerusform>%n erreurs dans le cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>Errors are listed first.</source>
        <translation>Ce qui ne va pas figure en premier.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Démarré</translation>
    </message>
    <message>
        <source>%1 of %2 joined</source>
        <translation>%1 sur %2 réunis</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n warnings</source>
        <translation>
            <numerusform>%1, %n avertissement</numerusform>
            <numerusform>%1, %n avertissements</numerusform>
        </translation>
    </message>
    <message>
        <source>The logs are updated while this page is open.</source>
        <translation>Les journaux sont suivis tant que cette page est ouverte.</translation>
    </message>
    <message>
        <source>No issues in the logs. They are updated while this page is open.</source>
        <translation>Les journaux ne montrent aucun problème. Ils sont suivis tant que cette page est ouverte.</translation>
    </message>
    <message>
        <source>The node failed to start</source>
        <translation>Le démarrage du nœud a échoué</translation>
    </message>
    <message>
        <source>Failed to start</source>
        <translation>Échec du démarrage</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes have not joined the cluster</source>
        <translation>
            <numerusform>%n nœud sur %1 n’est pas dans le cluster</numerusform>
            <numerusform>%n nœuds sur %1 ne sont pas dans le cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 missing</source>
        <translation>
            <numerusform>%n sur %1 manque</numerusform>
            <numerusform>%n sur %1 manquent</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 have joined so far</source>
        <translation>%1 sur %2 réunis jusqu’ici</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>Pas encore vérifié</translation>
    </message>
    <message>
        <source>More than one cluster</source>
        <translation>Plusieurs clusters</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>échec du démarrage</translation>
    </message>
    <message>
        <source>Cannot copy the logs from the nodes</source>
        <translation>Les journaux n’ont pas pu être copiés depuis les nœuds</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>hors du cluster</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 et %2 partagent la source de données %3&#xa0;; donnez-leur la même base et le même utilisateur</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>Le magasin d’utilisateurs de %1 n’est pas modifié&#xa0;; saisissez-y aussi la nouvelle adresse ou le nouveau mot de passe</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>Le mot de passe de %1 reste dans %2&#xa0;; définissez-y le nouveau</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 contient encore l’ancienne adresse %2&#xa0;; modifiez-la si elle désigne ce nœud</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>Le magasin de clés %1 n’est pas copié&#xa0;; copiez-le depuis %2</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>L’hôte %1 n’est pas utilisé</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>Les bases de données ont leurs propres URL JDBC.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>Modifiez l’hôte dans ces URL</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>-Xms n’est pas un nombre ici&#xa0;; modifiez la taille du tas dans ce fichier</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>Ce fichier n’est pas du texte&#xa0;: il est remplacé en entier.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Différence du fichier</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>Ouvrir le tableau de bord</translation>
    </message>
    <message>
        <source>Open console</source>
        <translation>Ouvrir la console</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>Copier les paramètres des émetteurs</translation>
    </message>
    <message>
        <source>Sign in as the AdminUser of user-mgt.xml: originally admin, with the password admin.</source>
        <translation>Connectez-vous avec l’AdminUser de user-mgt.xml : à l’origine admin, avec le mot de passe admin.</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>Pack illisible</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Choisissez un autre pack</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Pack non pris en charge</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Choisissez un pack pris en charge</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Version du pack inconnue</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>Choisissez la version du pack</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>Pack introuvable</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>Le pack n’a pas %1, qui crée les tables&#xa0;: indiquez dans «&#xa0;source&#xa0;» le pack entier tel que téléchargé</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, au caractère %2</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>Membres du cluster</translation>
    </message>
    <message>
        <source>The number of other nodes in its cluster, according to all logs.</source>
        <translation>Avec combien des autres il est dans un même cluster, comme le prouvent tous les journaux ensemble.</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>Dernier message</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>est absent ; copiez-le depuis le pack d’origine du produit</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>n’est pas un fichier ordinaire ; remplacez-le par le fichier d’origine</translation>
    </message>
</context>
<context>
    <name>das::AddRangePopover</name>
    <message>
        <source>Roles</source>
        <translation>Rôles</translation>
    </message>
    <message>
        <source>New nodes</source>
        <translation>Les nœuds qui seront ajoutés</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Remarque</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Add nodes</source>
        <translation>Ajouter les nœuds</translation>
    </message>
    <message numerus="yes">
        <source>Add %n nodes</source>
        <translation>
            <numerusform>Ajouter %n nœud</numerusform>
            <numerusform>Ajouter %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 addresses for %2 nodes</source>
        <translation>%1 adresses pour %2 nœuds</translation>
    </message>
    <message>
        <source>%1 names for %2 nodes</source>
        <translation>%1 noms pour %2 nœuds</translation>
    </message>
    <message>
        <source>%1 host names for %2 nodes</source>
        <translation>%1 noms d’hôte pour %2 nœuds</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>pas encore d’adresse</translation>
    </message>
    <message>
        <source>new host</source>
        <translation>nouvelle machine</translation>
    </message>
    <message>
        <source>same host as %1</source>
        <translation>machine de %1</translation>
    </message>
    <message>
        <source>%1 already exists</source>
        <translation>%1 existe déjà</translation>
    </message>
    <message>
        <source>Write a range as [1-7], or as [01-12] to keep the zeros.</source>
        <translation>Une plage s’écrit [1-7]&#xa0;; [01-12] garde ses zéros.</translation>
    </message>
    <message>
        <source>Ports and port offsets are chosen without conflicts.</source>
        <translation>Ports et décalages sont choisis de façon à éviter tout conflit.</translation>
    </message>
    <message>
        <source>Add nodes by range</source>
        <translation>Ajouter des nœuds par plage</translation>
    </message>
    <message>
        <source>A&amp;ddresses</source>
        <translation>A&amp;dresses</translation>
    </message>
    <message>
        <source>Na&amp;mes</source>
        <translation>No&amp;ms</translation>
    </message>
    <message>
        <source>&amp;Host names</source>
        <translation>Noms d’&amp;hôte</translation>
    </message>
    <message>
        <source>Enter one address per new node, or one for all.</source>
        <translation>Une adresse pour chaque nouveau nœud, ou une seule machine pour tous.</translation>
    </message>
    <message>
        <source>Enter one name per new node, or one that counts up.</source>
        <translation>Un nom pour chaque nouveau nœud, ou un nom à numéroter.</translation>
    </message>
</context>
<context>
    <name>das::AllIssues</name>
    <message>
        <source>All issues</source>
        <translation>Tous les problèmes</translation>
    </message>
</context>
<context>
    <name>das::AnsibleTarget</name>
    <message>
        <source>Files for Ansible</source>
        <translation>Fichiers pour Ansible</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Fichier</translation>
    </message>
    <message>
        <source>Folder for the Ansible files</source>
        <translation>Dossier des fichiers Ansible</translation>
    </message>
    <message>
        <source>Inventory and playbooks that deploy the bundles, start the nodes and restore backups.</source>
        <translation>Inventaire et playbooks qui déploient les archives, démarrent les nœuds et reviennent en arrière.</translation>
    </message>
    <message>
        <source>&amp;Create Ansible files</source>
        <translation>&amp;Créer les fichiers Ansible</translation>
    </message>
    <message>
        <source>They contain no passwords: enter those in the Ansible vault. Existing settings and vaults are kept.</source>
        <translation>Ils ne contiennent pas de mots de passe : saisissez-les dans le coffre Ansible. Les réglages et coffres existants sont gardés.</translation>
    </message>
    <message>
        <source>In %1, %2. Follow the steps in README.md.</source>
        <translation>Dans %1, %2. Les étapes sont dans README.md au même endroit.</translation>
    </message>
    <message>
        <source>The Ansible files were not created</source>
        <translation>Les fichiers Ansible n’ont pas été créés</translation>
    </message>
    <message>
        <source>Preparing host %1 of %2: %3</source>
        <translation>Préparation de l’hôte %1 sur %2&#xa0;: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts</source>
        <translation>
            <numerusform>%n hôte</numerusform>
            <numerusform>%n hôtes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts will be created</source>
        <translation>
            <numerusform>Les fichiers Ansible pour %n hôte seront créés</numerusform>
            <numerusform>Les fichiers Ansible pour %n hôtes seront créés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts created</source>
        <translation>
            <numerusform>Fichiers Ansible créés pour %n hôte</numerusform>
            <numerusform>Fichiers Ansible créés pour %n hôtes</numerusform>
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
        <translation>tous les fichiers déployés</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>vérifié avant la restauration</translation>
    </message>
    <message>
        <source>no files</source>
        <translation>aucun fichier</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>Fichiers à restaurer</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Edited later</source>
        <translation>Modifié à la main depuis</translation>
    </message>
</context>
<context>
    <name>das::BackupsTarget</name>
    <message>
        <source>Backups</source>
        <translation>Sauvegardes</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Création</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>Déploiement</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>Nœuds à restaurer</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>Afficher les mod&amp;ifications</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Lecture des sauvegardes</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>Impossible de lire les sauvegardes</translation>
    </message>
    <message>
        <source>No backups yet</source>
        <translation>Pas encore de sauvegarde</translation>
    </message>
    <message>
        <source>Select a backup</source>
        <translation>Sélectionnez une sauvegarde</translation>
    </message>
    <message>
        <source>The nodes already have these files</source>
        <translation>Les nœuds ont déjà ces fichiers</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>Sélectionnez les nœuds à restaurer</translation>
    </message>
    <message>
        <source>Restore the newer backup first</source>
        <translation>Restaurez d’abord la sauvegarde plus récente</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Actua&amp;liser</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>DAS Setup crée une sauvegarde avant chaque déploiement.</translation>
    </message>
    <message>
        <source>Select a backup, then the nodes to restore</source>
        <translation>Sélectionnez une sauvegarde, puis les nœuds à restaurer</translation>
    </message>
    <message>
        <source>Files as they were before %1</source>
        <translation>Fichiers tels qu’avant %1</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>Par SSH, les serveurs sont d’abord arrêtés. Pour annuler, déployez à nouveau.</translation>
    </message>
    <message>
        <source>The current files are kept in a backup, so you can undo this.</source>
        <translation>Les fichiers actuels sont gardés dans une sauvegarde : vous pouvez revenir en arrière.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 a des fichiers modifiés à la main : %2. Ils sont restaurés aussi ; les versions modifiées restent dans das-setup-backup.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>&amp;Ignorer %1</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>Ignorer &amp;les nœuds modifiés</translation>
    </message>
    <message>
        <source>&amp;Restore nodes</source>
        <translation>&amp;Restaurer les nœuds</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %n nodes</source>
        <translation>
            <numerusform>&amp;Restaurer %n nœud</numerusform>
            <numerusform>&amp;Restaurer %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Restoring node %1 of %2</source>
        <translation>Restauration du nœud %1 sur %2</translation>
    </message>
    <message>
        <source>The files of each node before a deployment.</source>
        <translation>Les fichiers de chaque nœud avant un déploiement.</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>Fichiers à restaurer : %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n nœud restauré avec les fichiers d’avant %1</numerusform>
            <numerusform>%n nœuds restaurés avec les fichiers d’avant %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. Nothing was restored</source>
        <translation>Arrêté. Rien n’a été remis en place</translation>
    </message>
    <message>
        <source>All nodes still have their current files.</source>
        <translation>Tous les nœuds ont encore leurs fichiers actuels.</translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>Les nœuds n’ont pas été restaurés</translation>
    </message>
    <message>
        <source>To undo this, restore the newest backup.</source>
        <translation>Pour annuler, restaurez la sauvegarde la plus récente.</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Bundles</source>
        <translation>Archives</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Archive</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>Dossier des archives</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>Archi&amp;ves des nœuds</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>Les archives contiennent des mots de passe. Ne les partagez que par un canal sûr.</translation>
    </message>
    <message>
        <source>In %1, %2. They contain passwords. Share them only over a secure channel.</source>
        <translation>Dans %1, %2. Elles contiennent des mots de passe. Ne les partagez que par un canal sûr.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>Les archives n’ont pas été créées</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Création de l’archive %1 sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>Chaque archive contient alors le serveur complet, prêt à être décompressé sur une machine vide.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>&amp;Créer %n archive</numerusform>
            <numerusform>&amp;Créer %n archives</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n archive</numerusform>
            <numerusform>%n archives</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>%n archive et le dossier du cluster seront créés</numerusform>
            <numerusform>%n archives et le dossier du cluster seront créés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n archive créée</numerusform>
            <numerusform>%n archives créées</numerusform>
        </translation>
    </message>
    <message>
        <source>One zip per node, or Ansible playbooks, for someone else to run.</source>
        <translation>Un zip par nœud, ou des playbooks pour Ansible, que d’autres exécuteront.</translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>Packs complets (%1 chacun)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>Packs complets : nécessite le ZIP du pack</translation>
    </message>
    <message>
        <source>The nodes also need %1.</source>
        <translation>Les nœuds ont aussi besoin de %1.</translation>
    </message>
    <message>
        <source>Each zip configures one node. Unzip it there, and follow das-setup/README.md.</source>
        <translation>Chaque zip configure un nœud. Décompressez-le sur ce nœud, puis suivez das-setup/README.md.</translation>
    </message>
    <message>
        <source>The order of the steps is in cluster/RUNBOOK.md.</source>
        <translation>L’ordre des étapes figure dans cluster/RUNBOOK.md.</translation>
    </message>
</context>
<context>
    <name>das::CausesView</name>
    <message>
        <source>Start the node, or choose its log file</source>
        <translation>Démarrez le nœud, ou choisissez son journal</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>pas encore de journal</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, what is wrong</comment>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Aller à %1</translation>
    </message>
    <message>
        <source>Issues in the logs</source>
        <translation>Problèmes dans les journaux</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n fichier</numerusform>
            <numerusform>%n fichiers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>nouveau</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>remplacé</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
avant&#xa0;: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesPage</name>
    <message>
        <source>Comparing</source>
        <translation>Comparaison</translation>
    </message>
    <message>
        <source>Not available yet</source>
        <translation>Pas encore visible</translation>
    </message>
    <message>
        <source>%1 files on %2 nodes</source>
        <translation>%1 fichiers sur %2 nœuds</translation>
    </message>
    <message>
        <source>The tree lists the changed files of each node, with the reason for each change. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. Passwords are hidden until you select Show passwords.</source>
        <translation>L’arborescence montre chaque nœud, les fichiers qui y changent et la raison de chaque modification. F8 passe à la modification suivante et Maj+F8 à la précédente, de fichier en fichier. Ctrl+F cherche un nœud, un fichier ou une valeur. Les mots de passe s’affichent en points tant que vous ne cochez pas Afficher les mots de passe&#xa0;; quitter la page les masque de nouveau.</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>Chercher un nœud, un fichier, une valeur</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Ordre de l’arborescence</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>Par nœud</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>Par fichier</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation>Afficher les &amp;mots de passe</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>Modification précédente (Maj+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>Modification suivante (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>Copier la différence de ce fichier</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Différence du fichier</translation>
    </message>
    <message>
        <source>%1 nodes, %2 files, %3 lines</source>
        <translation>%1 nœuds, %2 fichiers, %3 lignes</translation>
    </message>
    <message>
        <source>The changes are not available yet</source>
        <translation>Les modifications ne peuvent pas encore être affichées</translation>
    </message>
    <message>
        <source>Enter the %1 password on the Deploy page.</source>
        <translation>Le mot de passe de %1 manque. Vous pouvez le saisir à la page Déployer.</translation>
    </message>
    <message>
        <source>Enter the %1 passwords on the Deploy page.</source>
        <translation>Les mots de passe de %1 manquent. Vous pouvez les saisir à la page Déployer.</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>sur %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>Ce fichier est ajouté. Ce n’est pas du texte&#xa0;: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>Ce fichier est remplacé. Ce n’est pas du texte.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>Modification %1 sur %2</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>Ne laisse dans l’arborescence que ce qui contient ce texte. Entrée mène à l’arborescence, Échap affiche tout de nouveau.</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>Regroupe les modifications par nœud ou par fichier.</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>Quitter la page les masque de nouveau.</translation>
    </message>
    <message>
        <source>Comparing with the product pack: %1 of %2 nodes</source>
        <translation>Comparaison avec le pack du produit&#xa0;: %1 nœuds sur %2</translation>
    </message>
    <message>
        <source>All changes to the files of the nodes. Nothing has been deployed yet.</source>
        <translation>Toutes les modifications des fichiers des nœuds. Rien n’a encore été déployé.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Aller à %1</translation>
    </message>
</context>
<context>
    <name>das::CommandBlock</name>
    <message>
        <source>the command of %1</source>
        <translation>la commande de %1</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>Copier %1</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copié</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>Tester la conne&amp;xion</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>A&amp;rrêter le test</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Tester de no&amp;uveau</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>Rien à tester pour l’instant</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Saisissez le mot de passe pour tester la connexion.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Pas encore testé</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>Réussi avec des avertissements.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>Certains tests ont été ignorés.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>Tous les tests ont réussi.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Copié&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionResults</name>
    <message>
        <source>%1, %2: %3</source>
        <comment>title, word, what was found</comment>
        <translation>%1, %2&#xa0;: %3</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>modification d’un nom de base</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>Le nom de la base dans l’URL JDBC. Utilisez une base distincte pour chaque usage.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>Fichier H2 sur chaque nœud</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>rien à faire</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>Usage</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Connexion</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>Le serveur où elle se trouve. Pour choisir dans la liste&#xa0;: Alt+Bas.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Utilisateur</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>L’utilisateur de la base. Dans Oracle, c’est le schéma qui contient les tables.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Mot de passe</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>Celui de ce compte. Laissez-le vide si c’est celui d’en haut. Il est gardé en mémoire, jamais dans le plan.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>modification d’un utilisateur de base</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>comme ci-dessus</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>Registre local (un par nœud)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>une par nœud</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>déplacement d’une base</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>Bases de données</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>&amp;Mot de passe</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>Créer %n base sur %1&#xa0;?</numerusform>
            <numerusform>Créer %n bases sur %1&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Nothing else changes on the server.</source>
        <translation>%1. Rien d’autre n’est modifié sur le serveur.</translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>&amp;Créer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>Création des bases. Vous pouvez continuer à travailler.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>Serveurs et bases de données du cluster.</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Connexions</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, %n serveur</numerusform>
            <numerusform>%1, %n serveurs</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, then test the connection. The table lists the databases. Create creates those that are missing. If the databases are on several servers, add connections. Passwords are not saved in the plan, but you can save them in the keyring. Tests change nothing.</source>
        <translation>Un seul serveur suffit à la plupart des clusters&#xa0;: saisissez son hôte et un mot de passe, puis testez-le. Le tableau indique ce qui est gardé dans quelle base&#xa0;; les noms peuvent être modifiés, et Créer ajoute ce qui manque. Ajouter une connexion sert aux bases réparties sur plusieurs serveurs. Les mots de passe sont gardés en mémoire, et dans le trousseau de clés du bureau si vous le demandez. Le test ne modifie rien.</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>Supprimer cell&amp;e-ci</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Ce qui s’y trouve passe à la première des autres</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>&amp;Ajouter une connexion</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Vers un autre serveur, pour une partie des bases</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Un utilisateur par &amp;base</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Chaque base reçoit son propre utilisateur. Les lignes sans mot de passe utilisent celui du dessus.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>utilisateurs de base distincts</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>un utilisateur pour toutes les bases</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>Afficher le S&amp;QL</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL qui crée les bases</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>Chacune sur la connexion que vous choisissez</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>Dans Oracle, chaque base est un utilisateur (schéma)</translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes and roles page.</source>
        <translation>Chaque nœud a sa propre base de registre, par exemple %1. Leurs noms sont sur la page Nœuds et rôles.</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>ajout d’une connexion</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>suppression d’une connexion</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>Créer %n base&#xa0;?</numerusform>
            <numerusform>Créer %n bases&#xa0;?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>&amp;Créer %n base de données...</numerusform>
            <numerusform>&amp;Créer %n bases de données...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>Le test ne modifie rien.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n base de données créée.</numerusform>
            <numerusform>%n bases de données créées.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeployModel</name>
    <message>
        <source>waiting</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ignoré</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>Déployer</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>Déployez sur les nœuds, ou créez des fichiers que quelqu’un d’autre déploiera.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, aujourd’hui %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Échec</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>Non déployé</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Déploiement en cours</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Saisissez le mot de passe de %1</translation>
    </message>
    <message>
        <source>Enter the %1 passwords</source>
        <translation>Saisissez les mots de passe de %1</translation>
    </message>
    <message>
        <source>On this computer, DAS Setup changes the installation folders directly and keeps a backup. Either all nodes change or none. A node bundle is a zip with the changed files, a script that deploys them, and one that restores the previous files. The cluster folder contains the runbook and the SQL. Bundles contain passwords, so only you can read them.</source>
        <translation>Sur cet ordinateur, DAS Setup modifie directement les dossiers d’installation et garde une sauvegarde. Tous les nœuds changent, ou aucun. L’archive d’un nœud est un zip avec les fichiers modifiés, un script qui les déploie et un autre qui restaure les fichiers précédents. Le dossier cluster contient le runbook et le SQL. Les archives contiennent des mots de passe : vous seul pouvez les lire.</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Mot de passe S&amp;ubversion</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Afficher</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Suivant</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>Corrigez %n erreur du plan</numerusform>
            <numerusform>Corrigez %n erreurs du plan</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>Mot de passe &amp;%1</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>Corrigez %n erreur du plan pour le déployer</numerusform>
            <numerusform>Corrigez %n erreurs du plan pour le déployer</numerusform>
        </translation>
    </message>
    <message>
        <source>Create &amp;Ansible playbooks instead</source>
        <translation>En play&amp;books pour Ansible</translation>
    </message>
    <message>
        <source>Over SSH, Ansible on this computer configures all nodes or none, then starts them in order. It signs in with your SSH keys. You can stop and resume at any time.</source>
        <translation>Par SSH, Ansible sur cet ordinateur configure tous les nœuds ou aucun, puis les démarre dans l’ordre. Il se connecte avec vos clés SSH. Vous pouvez arrêter et reprendre à tout moment.</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ce que montre la page</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sauvegardes</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>À jour</translation>
    </message>
    <message>
        <source>Backups (%1)</source>
        <translation>Sauvegardes (%1)</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Open folder</source>
        <translation>&amp;Ouvrir le dossier</translation>
    </message>
    <message>
        <source>Copy &amp;list</source>
        <translation>Copier la &amp;liste</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Arrêter</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progression</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Si vous arrêtez, rien de ce qui a été commencé ne reste.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>DAS Setup s’est fermé pendant un déploiement</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>L’étape en cours se termine d’elle-même, ce qui peut prendre quelques minutes. Déployez ensuite à nouveau pour reprendre.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>&amp;Ouvrir %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>Plus &amp;tard</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>Ce qui est déployé sur un nœud parvient aux autres par un dépôt Subversion.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Aucun</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 fait les commits</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>Un nœud commite ce que vous y déployez, tous les autres le récupèrent chaque minute. Deux nœuds de commit se gêneraient. Le mot de passe est gardé en mémoire, et dans le trousseau de clés du bureau si vous le demandez.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Su&amp;bversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Un nœud fait les commits, tous les autres récupèrent chaque minute.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Aucun</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>&amp;Mot de passe</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>Bib&amp;liothèques client SVN</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Requises : sans elles, les serveurs ne synchronisent rien.</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Déployez les artefacts sur ce nœud. C’est d’habitude un récepteur.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>Rien n’a été commité.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>modification du synchroniseur de déploiement</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>Choisir une bibliothèque client SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archives Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>nouvelle bibliothèque client SVN</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>Bibliothèques client SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>&amp;Choisir...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>Choisir une bibliothèque client SVN à ajouter</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit et Trilead (fichiers jar). Les packs du produit ne les contiennent pas.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>retrait d’une bibliothèque client SVN</translation>
    </message>
    <message>
        <source>Fine to begin with: you deploy each artifact on every node.</source>
        <translation>Suffisant pour commencer&#xa0;: vous déployez chaque artefact sur chaque nœud.</translation>
    </message>
</context>
<context>
    <name>das::DiagramToolBar</name>
    <message>
        <source>%1 %</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Ajuster</translation>
    </message>
    <message>
        <source>Zoom: %1</source>
        <translation>Zoom&#xa0;: %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>A&amp;rrêter le test</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Tout tester</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Tester les connexions de tout le plan (Ctrl+T)</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Zoom arrière</translation>
    </message>
    <message>
        <source>Zoom of the drawing</source>
        <translation>Zoom du schéma</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Zoom avant</translation>
    </message>
    <message>
        <source>Zoom out (Ctrl+-)</source>
        <translation>Zoom arrière (Ctrl+-)</translation>
    </message>
    <message>
        <source>Zoom in (Ctrl++)</source>
        <translation>Zoom avant (Ctrl++)</translation>
    </message>
    <message>
        <source>&amp;Fit</source>
        <translation>&amp;Ajuster</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>&amp;Exporter...</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>&amp;Imprimer...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, pour pages web et éditeurs...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>&amp;PNG, pour documents et courriels...</translation>
    </message>
    <message>
        <source>P&amp;DF, for paper...</source>
        <translation>P&amp;DF, pour le papier...</translation>
    </message>
    <message>
        <source>View of the cluster</source>
        <translation>Vue du cluster</translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation>Schéma</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tableau</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>Avec les nœuds et les bases, à transmettre</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>Rapport en &amp;HTML...</translation>
    </message>
    <message>
        <source>R&amp;eport as PDF...</source>
        <translation>&amp;Rapport en PDF...</translation>
    </message>
    <message>
        <source>PNG in &amp;16:9, for a presentation...</source>
        <translation>PNG en &amp;16:9, pour une présentation...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Schéma du cluster</translation>
    </message>
    <message>
        <source>Selected: %1.</source>
        <translation>Sélection&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The Table tab shows the same data in rows.</source>
        <translation>L’onglet Tableau dit la même chose en lignes.</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>Enregistrer les modifications de %1 avant de fermer&#xa0;?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Enregistrer</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>&amp;Fermer sans enregistrer</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>&amp;Continuer l’édition</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>Guide de l’utilisateur</translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>Lignes %1 à %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>Où les récepteurs placent les événements que lisent analyseurs et indexeurs.</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase, %n ZooKeeper</numerusform>
            <numerusform>HBase, %n ZooKeeper</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>&amp;HBase, avec fichiers d’index dans HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>&amp;HBase</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>Pour de grands volumes d’événements. Exige un cluster Hadoop en service.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Une base de plus sur le serveur de la page précédente.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>Quorum &amp;ZooKeeper</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>modification du quorum ZooKeeper</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Rien n’a été écrit.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>modification du magasin d’événements</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>Définit hbase.zookeeper.quorum dans analytics-datasources.xml. Séparez les hôtes par des virgules.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase sert aux grands volumes d’événements et exige un cluster Hadoop en service&#xa0;; ses hôtes répondent par des noms, que chaque nœud doit résoudre. %1 suffit pour un test ou pour peu d’événements.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>Tous les nœuds la partagent. Les serveurs créent ses tables au premier démarrage.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Le dossier où les hôtes Hadoop gardent les données HDFS.</translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>Résolu&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderTarget</name>
    <message>
        <source>new</source>
        <translation>nouveau</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation>remplace celui de %1</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Taille</translation>
    </message>
    <message>
        <source>The files cannot be created yet</source>
        <translation>Les fichiers ne peuvent pas encore être créés</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Choisissez un dossier</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Afficher</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>&amp;Dossier</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation>Ch&amp;oisir...</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>Arrêté. Rien n’a été créé</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>Le dossier est comme avant.</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>Où les fichiers sont créés sur cette machine. Rien ne parvient aux nœuds tout seul.</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Saisissez le chemin complet du dossier</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>Ce qui a dû faire place est conservé, avec ~ à la fin du nom.</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>modification de %1</translation>
    </message>
</context>
<context>
    <name>das::HomeRestore</name>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>Ils peuvent avoir à la fois d’anciens et de nouveaux fichiers. Restaurez les fichiers précédents.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurer</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>Plus &amp;tard</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>Les fichiers n’ont pas été remis en place</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>Si vous restaurez les fichiers précédents, les fichiers modifiés restent dans la sauvegarde.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>&amp;Restaurer quand même</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>Le déploiement sur %n nœud a été interrompu</numerusform>
            <numerusform>Le déploiement sur %n nœuds a été interrompu</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n fichier a été modifié depuis son écriture</numerusform>
            <numerusform>%n fichiers ont été modifiés depuis leur écriture</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>no installation folder in the plan</source>
        <translation>pas de dossier d’installation dans le plan</translation>
    </message>
    <message>
        <source>not on this computer</source>
        <translation>pas sur cette machine</translation>
    </message>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>déploiement antérieur interrompu</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>à jour</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>un serveur y fonctionne&#xa0;: processus %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>sera modifié</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Dossier d’installation</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>On this compu&amp;ter</source>
        <translation>Sur ce&amp;t ordinateur</translation>
    </message>
    <message>
        <source>Changes the installation folders on this computer and keeps a backup.</source>
        <translation>Modifie les dossiers d’installation de cet ordinateur et garde une sauvegarde.</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>Lecture des dossiers d’installation</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>Restauration des fichiers</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>Restaurez d’abord le déploiement interrompu</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>Tous les nœuds de cet ordinateur sont à jour</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Un déploiement antérieur a été interrompu</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurer</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1 ne peut pas être modifié</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Relire</translation>
    </message>
    <message>
        <source>No node is installed on this computer</source>
        <translation>Aucun nœud n’est installé sur cet ordinateur</translation>
    </message>
    <message>
        <source>Check the installation folders on the Nodes and roles page. For other hosts, create bundles.</source>
        <translation>Vérifiez les dossiers d’installation à la page Nœuds et rôles. Pour d’autres hôtes, créez des archives.</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Afficher</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>À jour</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date.</source>
        <translation>Tous les nœuds de cet ordinateur sont à jour.</translation>
    </message>
    <message>
        <source> %1 more are on other hosts.</source>
        <translation> Installations du plan sur d’autres machines&#xa0;: %1.</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>Une sauvegarde est gardée dans das-setup-backup de chaque dossier d’installation.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;Déployer</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, processus %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. Arrêtez-les d’abord : un serveur en marche utiliserait à la fois d’anciennes et de nouvelles valeurs.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>&amp;Continuer quand même</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>Préparation du nœud %1 sur %2 : %3</translation>
    </message>
    <message>
        <source>Stopped. Nothing was changed</source>
        <translation>Arrêté. Rien n’a été modifié</translation>
    </message>
    <message>
        <source>All nodes still have their previous files.</source>
        <translation>Tous les nœuds ont encore leurs fichiers précédents.</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>Le déploiement a échoué</translation>
    </message>
    <message>
        <source>%1 files changed. You can restore the previous files at any time.</source>
        <translation>%1 fichiers modifiés. Vous pouvez restaurer les fichiers précédents à tout moment.</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>&amp;Restaurer...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n nœud ne peut pas être modifié</numerusform>
            <numerusform>%n nœuds ne peuvent pas être modifiés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n nœud peut avoir à la fois d’anciens et de nouveaux fichiers. Restaurez d’abord les fichiers précédents.</numerusform>
            <numerusform>%n nœuds peuvent avoir à la fois d’anciens et de nouveaux fichiers. Restaurez d’abord les fichiers précédents.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>%n nœud sera modifié</numerusform>
            <numerusform>%n nœuds seront modifiés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>&amp;Déployer sur %n nœud</numerusform>
            <numerusform>&amp;Déployer sur %n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n serveur est en marche</numerusform>
            <numerusform>%n serveurs sont en marche</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>Déployé sur %n nœud</numerusform>
            <numerusform>Déployé sur %n nœuds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>modification d’un hôte</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>%n nouvel hôte</numerusform>
            <numerusform>%n nouveaux hôtes</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>hôtes collés</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>suppression d’un hôte</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>suppression d’hôtes</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>Le nom que Hadoop donne à un hôte. Il va dans le fichier hosts de chaque archive&#xa0;; un nœud qui ne peut pas le résoudre n’atteint pas le magasin d’événements.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>L’adresse de cet hôte, telle que les nœuds le joignent.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Noms d’hôte</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>Aucun nom d’hôte</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Chaque nœud doit résoudre chaque hôte Hadoop, par le DNS ou par son fichier hosts.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>Chaque nœud doit résoudre ces noms. Le runbook les donne pour son fichier hosts.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>&amp;Ajouter un hôte</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>Co&amp;ller</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Lignes d’un fichier hosts, ou noms et adresses d’un tableur</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>S&amp;upprimer</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>Ajouter %n nom &amp;manquant</numerusform>
            <numerusform>Ajouter %n noms &amp;manquants</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n conseil</numerusform>
            <numerusform>%n conseils</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>aucun problème</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>Résultats de l’importation</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>T&amp;out copier</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Show &amp;topology</source>
        <translation>Afficher la &amp;topologie</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n nœud importé</numerusform>
            <numerusform>%n nœuds importés</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. Vérifiez le plan, puis enregistrez-le.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup ne gère pas ces réglages et ne les modifie jamais.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Réglage</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Où</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Fichier</translation>
    </message>
    <message>
        <source>Not managed (%1)</source>
        <translation>Non géré (%1)</translation>
    </message>
    <message>
        <source>Imported (%1)</source>
        <translation>Repris (%1)</translation>
    </message>
</context>
<context>
    <name>das::IssueStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n de plus</numerusform>
            <numerusform>%n de plus</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>%n problème</numerusform>
            <numerusform>%n problèmes</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>Problèmes de cette page</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, première de %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problèmes</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>Enregistrez ces jar dans votre dossier Téléchargements</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>&amp;Ouvrir dans le navigateur</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>téléchargement des jar</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>Annuler (%1 sur %2)</translation>
    </message>
    <message>
        <source>Download jars</source>
        <translation>Télécharger les jar</translation>
    </message>
</context>
<context>
    <name>das::LogsSummary</name>
    <message>
        <source>Logs read</source>
        <translation>Journaux lus</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Actual&amp;iser</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>&amp;Ajouter un nœud</translation>
    </message>
    <message>
        <source>Add by &amp;range...</source>
        <translation>Ajouter par pla&amp;ge...</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>Dupliquer les nœuds sélectionnés</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>Supprimer les nœuds sélectionnés</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Monter</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Descendre</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>Remplir vers le bas en incrémentant</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>Coller des lignes</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Copier les cellules sélectionnées</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>ajout d’un nœud</translation>
    </message>
    <message numerus="yes">
        <source>add %n nodes</source>
        <translation>
            <numerusform>ajout de %n nœud</numerusform>
            <numerusform>ajout de %n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>duplication de %n nœud</numerusform>
            <numerusform>duplication de %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>suppression de %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>suppression de %n nœud</numerusform>
            <numerusform>suppression de %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>déplacement de %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>déplacement de %n nœud</numerusform>
            <numerusform>déplacement de %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>remplissage vers le bas</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>collage de %n ligne</numerusform>
            <numerusform>collage de %n lignes</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>modification de %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>modification de %n nœud</numerusform>
            <numerusform>modification de %n nœuds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>Vérification des nœuds</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>Les nœuds n’ont pas pu être vérifiés</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>Comparez les clés d’hôte et approuvez-les</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n nœud est injoignable</numerusform>
            <numerusform>%n nœuds sont injoignables</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>Vérification de %n nœud</numerusform>
            <numerusform>Vérification de %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>Vérifie les prérequis et les connexions de chaque nœud. Rien n’est modifié.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Revérifier</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n clé d’hôte inconnue</numerusform>
            <numerusform>%n clés d’hôte inconnues</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>Comparez les empreintes du tableau avec celles des hôtes.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>Fai&amp;re confiance</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>Ign&amp;orer ces nœuds</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n nœud a des problèmes</numerusform>
            <numerusform>%n nœuds ont des problèmes</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>Sélectionnez un nœud et appuyez sur Entrée pour les détails.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n nœud est prêt</numerusform>
            <numerusform>%n nœuds sont prêts</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>Les serveurs démarrent groupe par groupe, chacun quand le précédent est réuni.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>Cela prend environ %n minute.</numerusform>
            <numerusform>Cela prend environ %n minutes.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>Vérifiez les nœuds pour continuer</translation>
    </message>
    <message>
        <source>The nodes are not checked</source>
        <translation>Les nœuds ne sont pas vérifiés</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>&amp;Vérifier les nœuds</translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>Faites glisser un numéro pour déplacer sa ligne</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>modification&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>One row per node. Select several rows to change them together.</source>
        <translation>Une ligne par nœud. Sélectionnez plusieurs lignes pour les modifier ensemble.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Rien n’a été modifié.</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>Aucun nœud</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>Une ligne par serveur. L’adresse va dans la liste de membres de tous les autres nœuds&#xa0;: prenez-en une que tous atteignent, pas localhost. Le port cluster est celui de Hazelcast&#xa0;; deux nœuds à la même adresse doivent en avoir deux différents. Le décalage s’ajoute aux ports du serveur, comme HTTPS 9443. Installation est le dossier où le produit est décompressé sur ce nœud. Saisissez dans plusieurs lignes sélectionnées à la fois, ou collez depuis un tableur.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>Rôles et ports</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>Noms et dossiers</translation>
    </message>
    <message>
        <source>Add a node or a range of nodes, or paste rows from a spreadsheet.</source>
        <translation>Ajoutez-en un, ajoutez une plage d’adresses, ou collez des lignes d’un tableur.</translation>
    </message>
    <message>
        <source>Test host names</source>
        <translation>Tester les noms</translation>
    </message>
    <message>
        <source>Test whether this computer resolves the host names (Ctrl+T)</source>
        <translation>Si cet ordinateur connaît les noms (Ctrl+T)</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ce que montre la page</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Avancé</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>sur %n analyseur</numerusform>
            <numerusform>sur %n analyseurs</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>Les nœuds ne rejoignent que des membres du même domaine.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>L’un travaille, l’autre prend le relais. Avec plus de masters que d’analyseurs, Spark ne démarrerait pas.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>Le même chemin sur chaque nœud, pointant vers l’installation de celui-ci.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>En mode HA, les récepteurs reprennent leurs requêtes après un redémarrage.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>Chiffre les mots de passe des fichiers de configuration. Chaque démarrage exige le mot de passe du magasin de clés.</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>Choisissez un pack du produit</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Pack d’une autre version</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>Lecture du pack du produit</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Choisissez un pack de la version prévue</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>Le pack du produit tel que téléchargé, dans la version des nœuds.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>Le zip ou le dossier de WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Pac&amp;k du produit</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>Choisir un &amp;zip...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>Choisir un dossier...</translation>
    </message>
    <message>
        <source>Use sample</source>
        <translation>Utiliser l’exemple</translation>
    </message>
    <message>
        <source>To try DAS Setup without a product pack, use the sample pack.</source>
        <translation>Pour essayer DAS Setup sans pack du produit, utilisez le pack d’exemple.</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Choisir le pack du produit</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Fichiers zip (*.zip);;Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>Choisir le dossier du pack du produit</translation>
    </message>
    <message>
        <source>Cannot create the sample pack</source>
        <translation>Le pack d’exemple n’a pas été écrit</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>choix du pack du produit</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>Reconnu</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>Lecture de %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 reconnu</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>Le plan est fait pour %1, mais le pack est %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Choisissez un autre pack, ou changez la version du plan.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>&amp;Utiliser %1</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>Masquer le mot de passe</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Afficher le mot de passe</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Le mot de passe de chaque source de données, ou dans Secure Vault. Il n’est pas enregistré dans le plan. Ctrl+E l’affiche.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Définit SvnPassword dans carbon.xml ou dans Secure Vault. Il n’est pas enregistré dans le plan. Ctrl+E l’affiche.</translation>
    </message>
</context>
<context>
    <name>das::PastePopover</name>
    <message>
        <source>Paste rows</source>
        <translation>Coller des lignes</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Aperçu</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>Coller %n ligne</numerusform>
            <numerusform>Coller %n lignes</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>La première ligne de ce que vous avez copié nomme les colonnes. Rien ne change sans votre accord.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>La première ligne dit où va chaque colonne. Rien ne change sans votre accord.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>&amp;modifier ce nœud</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>l’ajouter sous un &amp;nouveau nom</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>Les valeurs en italique ont été générées à partir du nom et des autres nœuds.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Action</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Colonne</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>déduit</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>inchangé</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Ignorer</translation>
    </message>
    <message>
        <source>New</source>
        <translation>nouveau</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>modifié</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>Ajou&amp;ter %1, modifier %2</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>Mo&amp;difier %n nœud</numerusform>
            <numerusform>Mo&amp;difier %n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>Ajou&amp;ter %n nœud</numerusform>
            <numerusform>Ajou&amp;ter %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>Si un nom existe déjà&#xa0;:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>Là où un nœud existe déjà&#xa0;:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>Supp&amp;rimer</translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>Plans (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>Le plan ne peut pas être ouvert</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>Ouvrir un plan</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>Le plan ne peut pas être enregistré</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Enregistrer le plan</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>Un nouveau plan</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 a des modifications non enregistrées</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>Le programme s’est terminé avant leur écriture dans un fichier.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>&amp;Récupérer</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Abandonner</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 a été modifié sur le disque depuis son ouverture</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>Enregistrer écrase ces modifications. Pour garder les deux versions, utilisez « Enregistrer sous ».</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>Le re&amp;mplacer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Compare with plan</source>
        <translation>Comparer avec un plan</translation>
    </message>
    <message>
        <source>%1 in this plan, %2 in the other</source>
        <translation>%1 dans ce plan, %2 dans l&apos;autre</translation>
    </message>
    <message>
        <source>Values that differ: %1</source>
        <translation>Valeurs qui diffèrent&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>New plan</source>
        <translation>Nouveau plan</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Modifié, non enregistré</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>Enregistré à %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Pas encore enregistré</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Enregistré</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>domaine nommé d’après le plan</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>Choisissez un produit pris en charge</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Choisissez un pack du produit</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Ajoutez des nœuds au plan</translation>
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
        <translation>Analytics seul</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>Analytics d’un autre produit</translation>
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
        <translation>Partie d’Enterprise Integrator</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>Pro&amp;duit</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>&amp;Version</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>Ce qui fonctionne sur les nœuds. Cela détermine quels fichiers sont modifiés, et comment les nœuds peuvent se partager le travail.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>La version installée sur les nœuds.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>choix du produit</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>Importer un cluster existant</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>Lecture en cours. Vous pouvez continuer à travailler.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>Le plan prend la valeur de la plupart des nœuds. Les différences sont listées pour vérification.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importer</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>Importer %n nœud</numerusform>
            <numerusform>Importer %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>Dossiers d’installation</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>&amp;Ajouter un dossier...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup ne modifie rien sur les nœuds et n’importe pas les mots de passe.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>Ou ajoutez le dossier d’installation de chaque nœud. Vous pouvez aussi déposer ici des dossiers ou des instantanés.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>L’utilisateur SSH et l’adresse d’un nœud. DAS Setup trouve les autres. Si son serveur est arrêté, ajoutez le dossier&#xa0;: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>Mot de passe de sudo</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>Le mot de passe de sudo sur les nœuds. Il n’est pas enregistré.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>Un &amp;nœud, par SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>&amp;Ignorer</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Saisissez le mot de passe de sudo sur %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n clé d’hôte inconnue. L’approuver&#xa0;?</numerusform>
            <numerusform>%n clés d’hôte inconnues. Les approuver&#xa0;?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Se connecter à %n autre hôte du cluster&#xa0;?</numerusform>
            <numerusform>Se connecter à %n autres hôtes du cluster&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>Saisissez USER@HOST ou ajoutez un dossier d’installation par nœud.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Approuver</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Se connecter</translation>
    </message>
</context>
<context>
    <name>das::RememberCheck</name>
    <message>
        <source>Save in &amp;keyring</source>
        <translation>Enre&amp;gistrer dans le trousseau de clés</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>Enregistré pour cet utilisateur et ce serveur.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>Le trousseau de clés est verrouillé ou indisponible. Le mot de passe n’a pas été enregistré.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>Le mot de passe est enregistré dans le trousseau de clés, pas dans le plan.</translation>
    </message>
    <message>
        <source>The password is not saved.</source>
        <translation>Le mot de passe n’est pas enregistré.</translation>
    </message>
</context>
<context>
    <name>das::RolloutModel</name>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échec</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>restauré</translation>
    </message>
    <message>
        <source>waits for group %1</source>
        <translation>attend le groupe %1</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrage</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Joint</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>Configuré</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Démarré</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Réuni</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>Dernier message</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>nouvelle clé&#xa0;: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>ne fait plus partie du cluster</translation>
    </message>
    <message>
        <source>Nodes with the same number start together, when those before have joined. Nodes without a number keep running.</source>
        <translation>Les nœuds de même numéro démarrent ensemble, quand les précédents sont réunis. Ceux qui n’ont pas de numéro continuent de fonctionner.</translation>
    </message>
</context>
<context>
    <name>das::RolloutTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>Par SSH</translation>
    </message>
    <message>
        <source>Copies the files, starts the servers in order, and waits until they join the cluster.</source>
        <translation>Copie les fichiers, démarre les serveurs dans l’ordre et vérifie qu’ils se réunissent.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Ajoutez des nœuds au plan</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Choisissez un pack du produit</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Non disponible avec Secure Vault</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>Installez Ansible sur cet ordinateur</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Ce plan ne peut pas être déployé par SSH</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible n’est pas installé sur cet ordinateur</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Revérifier</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>%n nœud sera configuré et démarré</numerusform>
            <numerusform>%n nœuds seront configurés et démarrés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>Remettre %n nœud dans son état précédent&#xa0;?</numerusform>
            <numerusform>Remettre %n nœuds dans leur état précédent&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Déplo&amp;yer sur %n nœud</numerusform>
            <numerusform>Déplo&amp;yer sur %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>Reprendre à partir &amp;de %1</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>Arrêt après l’étape en cours</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>Arrêt des serveurs et remise en place des fichiers</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>Configuration des nœuds</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Démarrage du groupe %1 sur %2</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>S’arrête après l’étape en cours. Les serveurs en marche le restent.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>Utilisat&amp;eur SSH</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>selon la configuration SSH d’ici</translation>
    </message>
    <message>
        <source>The user on the nodes who signs in with your SSH key. Leave it empty to use your SSH configuration.</source>
        <translation>L’utilisateur des nœuds qui se connecte avec votre clé SSH. Vide : celui de votre configuration SSH.</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>S&amp;erveurs exécutés par</translation>
    </message>
    <message>
        <source>same as SSH user</source>
        <translation>identique à l’utilisateur SSH</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo.</source>
        <translation>L’utilisateur qui possède les dossiers d’installation et exécute les serveurs. DAS Setup passe à cet utilisateur avec sudo.</translation>
    </message>
    <message>
        <source>Pass&amp;word for sudo</source>
        <translation>Mo&amp;t de passe de sudo</translation>
    </message>
    <message>
        <source>not required</source>
        <translation>aucun n’est demandé</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>Ce que sudo demande sur les nœuds. Il est gardé uniquement en mémoire.</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>Rien n’a été commencé</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n nœud fonctionne en un seul cluster</numerusform>
            <numerusform>%n nœuds fonctionnent en un seul cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>Une sauvegarde est gardée sur chaque nœud.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>Tout &amp;remettre en place...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n nœud restauré</numerusform>
            <numerusform>%n nœuds restaurés</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>Leurs serveurs sont arrêtés.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>Arrêté&#xa0;; %n nœud fonctionne</numerusform>
            <numerusform>Arrêté&#xa0;; %n nœuds fonctionnent</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>Ils continuent de tourner. Vous pouvez reprendre le déploiement à tout moment.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n nœud fonctionne et reste tel quel.</numerusform>
            <numerusform>%n nœuds fonctionnent et restent tels quels.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n nœud a des problèmes. Déployer quand même ?</numerusform>
            <numerusform>%n nœuds ont des problèmes. Déployer quand même ?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Leurs serveurs risquent de ne pas démarrer, ou de ne pas se trouver.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>Déplo&amp;yer</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>Tous les fichiers remplacés redeviennent comme avant. Les serveurs qui ont été démarrés s’arrêtent, ceux qui fonctionnaient avant redémarrent. Si quelqu’un a modifié un fichier depuis, rien n’est changé.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>Mod&amp;ifier %n nœud</numerusform>
            <numerusform>Mod&amp;ifier %n nœuds</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>Modification de %1&#xa0;: %2 sur %3</translation>
    </message>
    <message>
        <source>Create databases and ta&amp;bles</source>
        <translation>&amp;Créer les bases et les tables</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Crée les bases et les tables manquantes avant le premier démarrage. Cet ordinateur doit joindre le serveur de bases de données.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>%n nœud sera modifié</numerusform>
            <numerusform>%n nœuds seront modifiés, l’un après l’autre</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>Le tableau montre l’ordre. Chaque nœud rejoint le cluster avant l’arrêt du suivant.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>Ceux qui fonctionnaient avant fonctionnent avec leurs anciens fichiers.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Les autres nœuds fonctionnent, et restent tels quels.</translation>
    </message>
    <message>
        <source>S&amp;how log</source>
        <translation>Afficher le &amp;journal</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Un autre déploiement n’est pas terminé : %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>Rien n’a été modifié. Si quelqu’un déploie en ce moment, attendez. Sinon, ce déploiement peut le remplacer.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Il reste environ %n minute.</numerusform>
            <numerusform>Il reste environ %n minutes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::RunbookPage</name>
    <message>
        <source>Copy the whole runbook</source>
        <translation>Copier tout le runbook</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>&amp;Imprimer...</translation>
    </message>
    <message>
        <source>&amp;Save as...</source>
        <translation>&amp;Enregistrer sous...</translation>
    </message>
    <message>
        <source>Add nodes to see their start commands.</source>
        <translation>Ajoutez des nœuds pour voir leurs commandes de démarrage.</translation>
    </message>
    <message>
        <source>Choose a product to see the start commands.</source>
        <translation>Choisissez un produit pour voir les commandes de démarrage.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>Ajouter des &amp;nœuds</translation>
    </message>
    <message>
        <source>Choose the pro&amp;duct</source>
        <translation>Choisir le pro&amp;duit</translation>
    </message>
    <message>
        <source>Save the runbook</source>
        <translation>Enregistrer le runbook</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>The runbook was not saved</source>
        <translation>Le runbook n’a pas été enregistré</translation>
    </message>
    <message>
        <source>Steps to install and start the cluster.</source>
        <translation>Les étapes pour installer et démarrer le cluster.</translation>
    </message>
    <message>
        <source>Copy &amp;runbook</source>
        <translation>Copier le &amp;runbook</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>Fait&#xa0;: %1 sur %2</translation>
    </message>
    <message>
        <source>Run these commands in order, each on the node named beside it. DAS Setup does not run them. Tick off each step when it is done; the plan remembers it. Databases and Hadoop come before the first node, and the nodes of one role start together. The bundles contain the same runbook in cluster/RUNBOOK.md.</source>
        <translation>Voici les commandes du runbook, dans leur ordre, avec les valeurs de ce plan. DAS Setup n’en exécute aucune. Copiez-en une, exécutez-la sur le nœud indiqué à côté, et continuez quand elle est terminée. L’ordre compte&#xa0;: les tables et Hadoop viennent avant le premier nœud, et les nœuds d’un même rôle démarrent ensemble. Ce qui est coché le reste avec le plan. Le texte complet est aussi dans cluster/RUNBOOK.md des archives.</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>Inutile</translation>
    </message>
</context>
<context>
    <name>das::SelectionPanel</name>
    <message>
        <source>Nothing selected</source>
        <translation>Rien de sélectionné</translation>
    </message>
    <message>
        <source>Select a box to see its values. Press Enter to edit them.</source>
        <translation>Sélectionnez une case pour voir ses valeurs. Entrée ouvre la page correspondante.</translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL ou MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} représente le nom indiqué dans le tableau ci-dessous.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;hôte&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;service&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;base&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>Choisir le &amp;jar du pilote...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>Le jar du pilote JDBC, qu’aucun pack ne contient. Il va dans chaque installation.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Utiliser hô&amp;te et port</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>pour tous les utilisateurs</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>Modifier l’UR&amp;L</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>Pour les options du pilote, ou pour coller une URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>passage à l’hôte et au port</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>pilote dans le pack</translation>
    </message>
    <message>
        <source>No JDBC driver. Recommended: %1</source>
        <translation>Aucun pilote JDBC. Recommandé : %1</translation>
    </message>
    <message>
        <source>JDBC driver %1, in %2</source>
        <translation>pilote %1, dans %2</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>Choisir le jar du pilote</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archives Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>modification du jar du pilote</translation>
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
        <translation>Met en place des clusters WSO2 DAS et EI Analytics.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>&amp;Nouveau plan</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Ouvrir un plan...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>Ouvrir un plan &amp;récent</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>&amp;Enregistrer le plan</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Enregistrer le plan &amp;sous...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Aide</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>À &amp;propos de DAS Setup</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>Comme &amp;le système</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Langue</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Claires</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;Sombres</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>Apparen&amp;ce</translation>
    </message>
    <message>
        <source>Co&amp;mpare with plan...</source>
        <translation>Co&amp;mparer avec un plan...</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>Plan %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 erreurs, %2 avertissements, %3 conseils</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>Tous les problèmes</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Synchroniseur de déploiement</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>Cop&amp;ier</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>Instructions qui créent les bases</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Choisissez un produit pour voir le SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>À exécuter une fois, sous un utilisateur autorisé à créer des bases. Ne contient aucun mot de passe.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>Les instructions sont dans le presse-papiers.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>Entièrement distri&amp;bué</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Récepteurs, analyseurs, indexeurs et un tableau de bord sur leurs propres nœuds.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Haute disponibilité &amp;minimale</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Deux nœuds identiques. Si l’un tombe en panne, l’autre prend le relais.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>Perso&amp;nnalisé</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Un nombre quelconque de nœuds, toute combinaison de rôles.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values (7 nodes)</source>
        <translation>R&amp;emplir avec des valeurs d’exemple (7 nœuds)</translation>
    </message>
    <message>
        <source>The plan contains your own values.</source>
        <translation>Le plan a ses propres valeurs.</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values</source>
        <translation>Remplir avec les valeurs d’&amp;exemple</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>Afficher les pr&amp;oblèmes</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>Plans récents</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Ouvrir un plan...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>Importer un c&amp;luster existant...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>choix du modèle</translation>
    </message>
    <message>
        <source>fill in sample values</source>
        <translation>remplissage avec les valeurs d’exemple</translation>
    </message>
    <message>
        <source>remove sample values</source>
        <translation>retrait des valeurs d’exemple</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Ajouter le dossier d’installation d’un nœud</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Ce plan a été importé de %n dossier d’installation : %1.</numerusform>
            <numerusform>Ce plan a été importé de %n dossiers d’installation : %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Enters the nodes and hosts of WSO2&apos;s guide, to try DAS Setup.</source>
        <translation>Met dans le plan des nœuds, hôtes et noms du guide, pour essayer la configuration.</translation>
    </message>
    <message>
        <source>Choose a product and a deployment pattern, or open an existing plan.</source>
        <translation>Choisissez un produit et un modèle de déploiement, ou ouvrez un plan existant.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. The sample values come from WSO2&apos;s seven-node guide; use them only to try DAS Setup. A plan is one file without passwords. Open plan opens a saved plan. Import existing cluster creates a plan from installation folders that were configured by hand, and lists their differences. Another pattern does not overwrite the values that you have entered.</source>
        <translation>Choisissez ce qui fonctionne sur les nœuds, ou laissez le pack l’indiquer, et la façon dont les rôles y sont répartis. Toutes les pages suivantes partent de ce choix, et chaque valeur peut encore être modifiée. Les valeurs d’exemple sont celles du guide à sept nœuds&#xa0;: essayez-les, mais ne les mettez pas en service. Un plan est un seul fichier, sans aucun mot de passe&#xa0;; Ouvrir un plan reprend un plan enregistré. Lire un cluster existant fait un plan à partir d’installations configurées à la main, et énumère ce qui n’y concorde pas. Dès que le plan a ses propres valeurs, un autre modèle ne les écrase pas.</translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>Ou partir d’un plan ou d’un cluster existant</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 ne prend pas en charge ce modèle de déploiement.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Indiquez le zip du pack tel que téléchargé, ou le dossier où il a été décompressé. Il est seulement lu, jamais modifié. bin/version.txt indique de quel produit il s’agit, ce qui détermine les fichiers que les archives modifient. Un pack déjà démarré contient des données de cette exécution, comme un identifiant de nœud que tous les nœuds partageraient. Sans pack, vous pouvez planifier pour une version&#xa0;; les archives exigent le pack.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>Plan récent</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produit</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Enregistré</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>actuelle</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Start</source>
        <translation>Accueil</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Bases de données</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Magasin d’événements</translation>
    </message>
    <message>
        <source>Nodes and roles</source>
        <translation>Nœuds et rôles</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Synchroniseur de déploiement</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>Topologie</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Déployer</translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation>Runbook</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Vérification</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>la page %1</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Contrôle</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Exécuter</translation>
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
        <translation>&amp;Copier les %1</translation>
    </message>
</context>
<context>
    <name>das::TopologyPage</name>
    <message>
        <source>Review the cluster before you deploy it.</source>
        <translation>Vérifiez le cluster avant de le déployer.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nœud</numerusform>
            <numerusform>%n nœuds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation>
            <numerusform>%n service</numerusform>
            <numerusform>%n services</numerusform>
        </translation>
    </message>
    <message>
        <source>The drawing shows the plan. Coloured boxes have issues: select a box to see them below. To change its values, press Enter or double-click. Arrow keys move between boxes, Ctrl+wheel zooms, F fits the drawing to the window. The Table tab shows the same data as text. Test all tests the connections to all services and changes nothing. Export creates an SVG, PNG or PDF file.</source>
        <translation>Le schéma est tiré du plan&#xa0;; rien ne se saisit ici. Une boîte en couleur a un problème, que le panneau du bas donne quand la boîte est sélectionnée. Entrée ou un double-clic mène à la page de la boîte. Les flèches passent de boîte en boîte, Ctrl+molette change le zoom, F montre tout. L’onglet Tableau donne la même chose sous forme de texte. Tout tester se connecte à tout ce que le plan indique et n’y modifie rien&#xa0;; les résultats s’affichent près des boîtes. Exporter écrit en SVG, PNG ou PDF.</translation>
    </message>
    <message>
        <source>Printing</source>
        <translation>Impression</translation>
    </message>
    <message>
        <source>Sent to the printer</source>
        <translation>Envoyé à l’imprimante</translation>
    </message>
    <message>
        <source>The drawing cannot be printed</source>
        <translation>Le schéma ne peut pas être imprimé</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Rien n’a été modifié.</translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation>%1 Impossible sans son mot de passe&#xa0;: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation>Aller au &amp;nœud</translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation>Aller au ser&amp;vice</translation>
    </message>
    <message>
        <source>%1, used by %2.</source>
        <translation>%1, utilisé par %2.</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>Créé par %1 %2, %3</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>Fichier %1 (*.%2)</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>Exporter le schéma</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>Export en cours</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>Exporté sous %1</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>Exporter le rapport</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 ne peut pas être écrit</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 vers %2</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation>
            <numerusform>%n connexion</numerusform>
            <numerusform>%n connexions</numerusform>
        </translation>
    </message>
    <message>
        <source>For the next reader of this plan</source>
        <translation>Pour le prochain lecteur de ce plan</translation>
    </message>
    <message>
        <source>It is saved in the plan. Do not enter a password in it.</source>
        <translation>Elle est enregistrée dans le plan. N&apos;y saisissez pas de mot de passe.</translation>
    </message>
    <message>
        <source>Re&amp;mark</source>
        <translation>Re&amp;marque</translation>
    </message>
    <message>
        <source>change of the remark</source>
        <translation>modification de la remarque</translation>
    </message>
</context>
<context>
    <name>das::TopologyTableView</name>
    <message>
        <source>Nodes and services of the cluster</source>
        <translation>Nœuds et services du cluster</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>Ports</translation>
    </message>
    <message>
        <source>Connects to</source>
        <translation>Se connecte à</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Issue</source>
        <translation>Problème</translation>
    </message>
</context>
<context>
    <name>das::VerifyPage</name>
    <message>
        <source>Verify in the logs that all nodes have joined the cluster.</source>
        <translation>Les nœuds démarrés forment-ils un seul cluster, d’après leurs journaux&#xa0;?</translation>
    </message>
    <message>
        <source>Copy &amp;report</source>
        <translation>Copier le &amp;rapport</translation>
    </message>
    <message>
        <source>&amp;Save report...</source>
        <translation>&amp;Enregistrer le rapport...</translation>
    </message>
    <message>
        <source>Nodes and their logs</source>
        <translation>Les nœuds et leurs journaux</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>Aucun nœud</translation>
    </message>
    <message>
        <source>Add nodes, deploy them and start them.</source>
        <translation>Ajoutez des nœuds, déployez-les et démarrez-les.</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>Ajouter des &amp;nœuds</translation>
    </message>
    <message>
        <source>Use defau&amp;lt log</source>
        <translation>Uti&amp;liser le journal par défaut</translation>
    </message>
    <message>
        <source>C&amp;hoose log...</source>
        <translation>C&amp;hoisir un journal...</translation>
    </message>
    <message>
        <source>Select a node first</source>
        <translation>Sélectionnez d’abord le nœud</translation>
    </message>
    <message>
        <source>The log of %1</source>
        <translation>Le journal de %1</translation>
    </message>
    <message>
        <source>Logs (wso2carbon.log* *.log);;All files (*)</source>
        <translation>Journaux (wso2carbon.log* *.log);;Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Which node does this log belong to?</source>
        <translation>On ne sait pas à qui appartient ce journal</translation>
    </message>
    <message>
        <source>%1

Drop the log on the row of its node.</source>
        <translation>%1

Déposez le journal sur la ligne de son nœud.</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>Enregistrer le rapport</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Texte (*.txt)</translation>
    </message>
    <message>
        <source>The report was not saved</source>
        <translation>Le rapport n’a pas été enregistré</translation>
    </message>
    <message>
        <source>Start the nodes as described in the runbook. This page reads wso2carbon.log in each installation folder and updates while it is open. If nodes run on other hosts, copy their logs to this computer. Then select a node and press Space to choose its log, or drop the files on the table. Add the logs of all nodes: each log lists only the members that joined later. You can close DAS Setup at any time.</source>
        <translation>Démarrez les nœuds comme l’indique le runbook, puis regardez ici. Le wso2carbon.log de chaque nœud est lu dans son installation, avec les fichiers issus de la rotation placés à côté, et suivi tant que cette page est ouverte. Si les installations sont sur d’autres machines, copiez les journaux ici et choisissez-les&#xa0;: sélectionnez un nœud et appuyez sur Espace, ou déposez les fichiers sur le tableau. Un nœud ne journalise que les membres qui rejoignent le cluster après lui&#xa0;; il faut donc tous les journaux pour dire qui est réuni. L’assistant peut être fermé à tout moment.</translation>
    </message>
    <message>
        <source>Select a node to choose its log.</source>
        <translation>Sélectionnez un nœud pour lui choisir un autre journal.</translation>
    </message>
    <message>
        <source>%1 has no log.</source>
        <translation>%1 n’a pas encore de journal.</translation>
    </message>
    <message>
        <source>After a deployment over SSH, DAS Setup copies the logs from the nodes. Refresh copies them again.</source>
        <translation>Les journaux d’un cluster déployé d’ici sont copiés par SSH, et de nouveau à chaque « Revérifier ».</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>Pourquoi&#xa0;?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1&#xa0;; vous pouvez continuer</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Précédent</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Suivant</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Corrigez %n erreur pour continuer</numerusform>
            <numerusform>Corrigez %n erreurs pour continuer</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>Pa&amp;sser en revue</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 serait transmis tel quel aux autres nœuds</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Un nœud tableau de bord n’exécute ni récepteur, ni analyseur, ni indexeur</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Une bibliothèque du client Subversion</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Tous les nœuds voient un même registre de configuration</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Tous les nœuds voient un même registre de gouvernance</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Événements binaires (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Événements binaires (TLS), inutilisés ici</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Événements binaires</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Événements binaires, inutilisés ici</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>Les deux nœuds, avec la même liste sur chacun, comme dans le guide</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>Déclare le préfixe des alias</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE écrit dans HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO écrit dans HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Chaque tenant a son propre dossier dans le dépôt</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos intégré, s’il est activé</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP intégré, s’il est activé</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Chaque nœud récupère ce qui a été commité</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Tous les autres nœuds du cluster</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Exactement un nœud fait les commits</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>Synchronisation des événements HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>Gestion HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, trouvé par son quorum ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE écrit dans HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Il exige un cluster Storm, ce que celui-ci n’est pas</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Il précède HA, et le premier mode activé l’emporte</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>Registre JMX</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>Serveur JMX</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>Déplace les ports de ce nœud, pour en faire tenir plusieurs sur une machine</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Des deux récepteurs, l’un est actif, l’autre prend le relais</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Un mode doit être activé</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Un même chemin vers l’installation sur tous les nœuds</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>Seuls deux récepteurs fonctionnent en mode HA</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Lit la source de données HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Lit la source de données HDFS</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Page d’application Spark</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Blocs Spark</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Diffusion Spark</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Classes Spark</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Driver Spark</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Exécuteur Spark</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Fichiers Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark trouve le pilote JDBC sous le lien</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark trouve les bundles ajoutés sous le lien</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark trouve le dossier de données sous le lien</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark trouve les bundles du serveur sous le lien</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark trouve les bibliothèques du serveur sous le lien</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Page d’historique Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Master Spark (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Page du master Spark</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Master Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark lit la configuration sous le lien</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark lit la configuration sous le lien&#xa0;; défini ici, car le lanceur le redéfinit après load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>Spark démarre dès que ce nombre de masters est présent</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Page du worker Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Worker Spark</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>La source de données HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>La source de données HDFS</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Le client Subversion</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Le mot de passe Subversion</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>Le mot de passe Subversion, jusqu’à son chiffrement par ciphertool.sh</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>L’adresse à laquelle ce nœud invite les autres à le joindre</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>L’alias sous lequel le coffre conserve le mot de passe</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Les analyseurs forment leur propre cluster Spark, par Hazelcast</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Les artefacts sont dans Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>La source de données du magasin d’événements</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>Les données d’index dans HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>La source de données des données d’index</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>La liste des membres ci-dessous ne compte qu’avec wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>Le nom de la console d’administration de ce nœud</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>Le nom par lequel utilisateurs et clients joignent ce nœud</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>Le seul alias sous lequel le serveur le cherche</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>Le port de ce nœud dans le cluster&#xa0;; aucun décalage ne le déplace</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>Le registre que tous les nœuds montent</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>Le registre visé par les montages&#xa0;; son cacheId est user@URL de la base</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>Le 11000 d’origine est aussi le port du worker Spark</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>La ligne d’origine a un chemin qui ne mène nulle part</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Les utilisateurs et les rôles que tous les nœuds partagent</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Authentification Thrift, si elle est activée</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Événements Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Événements Thrift (TLS), inutilisés ici</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Événements Thrift</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Événements Thrift, inutilisés ici</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>Active le clustering</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Utilisateurs et rôles viennent de la base partagée</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Console web et services (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Console web et services (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>Où ciphertool.sh trouve l’alias</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>Où l’autre récepteur demande l’état</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Où l’autre récepteur envoie les événements pour rester synchronisé</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Indique si les nœuds partagent leurs artefacts par Subversion</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Indique si l’état des requêtes en cours est conservé sur disque</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>Au-delà du nombre de ces nœuds, un démarrage ne se terminerait jamais</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE écrit dans une base</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO écrit dans une base</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase est trouvé par son quorum ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE écrit dans une base</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Il suit l’utilisateur et l’URL de la base</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>Le master HBase</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>Le NameNode de HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>Le registre de configuration que tous les nœuds montent</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>La base où se trouve le registre de configuration</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>La classe du pilote qui correspond à son jar</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>Le pilote de la base</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>Le dossier de données</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Les données d’index sont dans une base</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>Le mot de passe de la base</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>Le mot de passe, jusqu’à son chiffrement par ciphertool.sh</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>Le port du quorum</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>L’utilisateur de la base</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Ce que devient le registre de configuration propre au nœud</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Ce que devient le registre de gouvernance propre au nœud</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Ce à quoi ce type de serveur répond, sans rien laisser ouvert</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>Où HBase conserve son état dans ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>Où s’y trouve le registre de configuration</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>Où se trouve la base</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server refuse un deuxième index cluster</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server refuse un deuxième index cluster&#xa0;: les scripts Spark ne pourraient pas créer leurs tables</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server refuse un deuxième index cluster&#xa0;: les événements n’auraient pas d’index sur le temps</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Écrit en une seule fois les enregistrements déjà présents, à partir de PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>La mémoire maximale que le serveur peut utiliser</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>le master HBase</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>l’adresse HDFS</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>le dossier de données HDFS</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>le dépôt Subversion</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>l’utilisateur Subversion</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>le nœud ZooKeeper de HBase</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>le port ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>le quorum ZooKeeper</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>l’administrateur</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>le domaine du cluster</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>le magasin de clés</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>le serveur de messagerie</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>le mode d’appartenance</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>le nombre de masters Spark</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>la persistance du mode HA</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>le port du répartiteur de charge</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>le lien symbolique</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>le magasin de certificats</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>l’utilisation d’un dossier par tenant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>le magasin d’utilisateurs</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>l’utilisation de Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>le type de magasin</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>le nombre de répliques</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>le nombre de fragments</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>la cible du montage</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>l’utilisation du synchroniseur de déploiement</translation>
    </message>
</context>
</TS>
