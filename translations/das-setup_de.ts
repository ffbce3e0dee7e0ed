<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 hat kein „home“, in das geschrieben werden kann; tragen Sie eines ein oder erstellen Sie Bundles</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>der Plan hat keine Knoten</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>im Plan gibt es keinen Knoten „%1“</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: Ein unterbrochener Schreibvorgang wurde rückgängig gemacht</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>es wurde nichts geschrieben; stoppen Sie den Server oder geben Sie --yes an</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>Sicherung: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>Alle Knoten auf diesem Rechner sind aktuell</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>Fehler: %1, Warnungen: %2, Hinweise: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: „%1“ wird nicht unterstützt; `das-setup products` listet die unterstützten Produkte auf</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: Es ist kein Produkt-Pack angegeben; geben Sie dessen ZIP-Datei oder entpackten Ordner an</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: Es wurde nichts in %2 geschrieben</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: Es gibt keinen Test %1; verwenden Sie %2</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n Datei</numerusform>
            <numerusform>%1  %2  %n Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>wurde seit dem Schreiben bearbeitet</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>es wurde nichts geändert; --force stellt die älteren Dateien wieder her und behält die bearbeiteten in der Sicherung</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>Nichts wiederherzustellen</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: „%1“ wird nicht unterstützt; `das-setup products` listet die unterstützten Produkte auf</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: „%1“ ist nicht bekannt; verwenden Sie fully-distributed, minimum-ha oder custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 gibt es nicht als %2; verwenden Sie %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: Das Beispiel-Pack ist %1; lassen Sie --product weg</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>andere Benutzer können diese Datei lesen oder ändern; führen Sie chmod 600 dafür aus</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>muss ein Objekt {...} sein</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: muss ein Text in Anführungszeichen sein</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: kommt doppelt vor</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Es wird auf den Schlüsselbund des Desktops gewartet; möglicherweise muss er entsperrt werden.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 wird benötigt: Geben Sie es mit --secrets FILE, in %2 oder auf Nachfrage im Terminal an</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: „%1“ hat nicht die Form NODE=FILE mit einem Knoten des Plans</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: „%1“ nennt keine Datei</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>Richtet einen Cluster aus WSO2 DAS oder EI Analytics ein.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>Zu öffnender Plan.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>Ein Bild jeder Seite speichern und beenden.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: Diesen Ordner gibt es nicht; entpacken Sie zuerst das Pack dorthin</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>wurde geändert, nachdem die Änderungen berechnet wurden; sehen Sie sie noch einmal durch</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 und %2 würden beide hierher schreiben; geben Sie jedem ein eigenes Installationsverzeichnis</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>abgebrochen; es wurde nichts geschrieben</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>ist keine Liste von das-setup</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>ein Dateiname mit Zeilenumbruch kann nicht geschrieben werden; benennen Sie die Datei um</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>kann nicht entfernt werden</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 hat nicht die Form FILE//XPATH,false; korrigieren oder entfernen Sie die Zeile</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 verweist auf %2, das im Pack fehlt; ciphertool.sh würde mittendrin abbrechen. Korrigieren oder entfernen Sie die Zeile</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>der Pfad von %1 lässt sich nicht prüfen; schreiben Sie einen, der Schritt für Schritt zum Element führt</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>der Pfad von %1 findet nichts in %2; ciphertool.sh würde mittendrin abbrechen. Korrigieren oder entfernen Sie die Zeile</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 hat keine Zeile in cipher-text.properties: Der Alias selbst würde zum Passwort. Fügen Sie eine hinzu oder entfernen Sie den Alias</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 hat keine Zeile in cipher-tool.properties; ciphertool.sh würde dort abbrechen. Fügen Sie eine hinzu oder entfernen Sie das Passwort</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>enthält mehr als %1 Aliasse, die sich nicht prüfen lassen</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 ist nicht im Pack enthalten; der Startbefehl übernimmt dessen Aufgabe</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 ist nicht im Pack enthalten; setzen Sie darin auf dem Knoten: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 enthält %2 bereits verschlüsselte Passwörter; sie wurden unverändert gelassen. Ein geändertes Passwort übergeben Sie mit ciphertool.sh -Dchange</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 enthält ${, was das Produkt ersetzen würde; wählen Sie ein Passwort ohne diese Zeichen</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 enthält einen Zeilenumbruch oder ein anderes Zeichen, das die Dateien nicht aufnehmen können; wählen Sie einen Wert ohne dieses Zeichen</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>das Passwort für %1 ist leer, was Secure Vault nicht speichern kann; wählen Sie eines oder verzichten Sie auf Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>das Passwort für %1 enthält ], wo ciphertool.sh es abschneiden würde; wählen Sie eines ohne dieses Zeichen oder verzichten Sie auf Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>ist länger als %1 MB; so lang ist keine Konfigurationsdatei</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>enthält ein NUL-Byte; es ist keine Textdatei</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>der Schlüssel %1 kommt mehrfach vor, in den Zeilen %2; lassen Sie nur einen davon stehen</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>eine Properties-Datei hat nur Schlüssel und Werte</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>es ist kein Schlüssel angegeben</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>der Schlüssel %1 fehlt</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 kommt mehrfach vor, in den Zeilen %2; lassen Sie nur eine davon stehen</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 ist kein Variablenname</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>enthält keinen java-Befehl, der %1 startet</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 ist keine Java-Option wie -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>enthält keine Zeile, die mit %1= beginnt</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>ein Shell-Skript hat nur Variablen und Java-Optionen</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>wegen der Anführungszeichen um %1 ist unklar, was zum Wert gehört</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>der neue Wert von %1 enthält ein Zeilenende</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>die Kodierung %1 wird nicht unterstützt; speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>die Bytes sind nicht in %1 kodiert; korrigieren Sie die Datei oder die darin angegebene Kodierung</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>zwei Änderungen überlappen sich, oder eine liegt außerhalb des Textes</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>der Kodierung %1 fehlt ein Zeichen, das geschrieben werden soll</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>enthält einen Dokumenttyp mit interner Teilmenge, die sich nicht sicher bearbeiten lässt; entfernen Sie sie</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>enthält ein Tag mit mehr als %1 Attributen</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 passt auf %2 Stellen, in den Zeilen %3; fassen Sie sie zu einer zusammen</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>nichts passt auf %1; vorhanden ist %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>nichts passt auf %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 liegt nicht auf derselben Ebene wie %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>was geschrieben werden soll, passt nicht zu %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>der Pfad %1 muss auf ein Element verweisen</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>eine XML-Datei hat keine Java-Optionen</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>der neue Wert enthält ein Zeichen, das in XML nicht erlaubt ist</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>das einzufügende XML enthält in einem Namen, einem Kommentar oder einem CDATA-Abschnitt Zeichen, die in der Kodierung der Datei fehlen</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>das Element %1 enthält Text, daher kann kein Element eingefügt werden</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>das einzufügende XML enthält ein NUL-Byte</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>das einzufügende XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>ist kein wohlgeformtes XML: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>ist kein wohlgeformtes XML: &amp; leitet keine bekannte Entity ein; im Text schreibt man &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>enthält mehr als %1 Elementebenen</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>enthält Attribute, die nicht im Tag stehen</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>das Ende des Pfads</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>ein Elementname</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>ein Wert in Anführungszeichen</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>ein schließendes Anführungszeichen</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>ein Name</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>der Pfad %1 ist falsch: In Spalte %3 wird erwartet: %2</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>das Element %1 enthält Elemente, daher kann kein Text gesetzt werden</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: Mit Secure Vault fragt ciphertool.sh auf jedem Host nach dem Passwort des Keystores, ebenso jeder Start; die Playbooks können darauf nicht antworten. Exportieren Sie die Bundles und folgen Sie dem Runbook, oder schalten Sie Secure Vault aus</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>die Knoten-ID „%1“ eignet sich nicht als Dateiname; verwenden Sie Buchstaben, Ziffern und -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>zwei Knoten heißen „%1“; geben Sie jedem eine eigene ID</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>hier sind %1 frei, ganze Packs für alle Knoten (%2) benötigen aber %3; schaffen Sie Platz oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>kann nicht beschrieben werden: %1; wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>er kann nicht angelegt werden</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>ist im Weg und kein Ordner; entfernen Sie das Hindernis oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>ist im Weg und keine Datei; entfernen Sie das Hindernis oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>kann nicht geschrieben werden: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>wurde seit dem Lesen geändert; beginnen Sie von vorn</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>ist ein Ordner; ganze Packs werden aus einer ZIP-Datei erstellt: Geben Sie als „source“ die heruntergeladene ZIP-Datei des Packs an, oder schreiben Sie Bundles mit den geänderten Dateien</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>kann nicht in eine ZIP-Datei aufgenommen werden: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>der Wert der URL-Optionen</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>die Treiberklasse</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>die Verwendung von Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>auf %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>auf %1 anderen</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2 ist „%3“, aber „%4“ %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Schreiben Sie dort „%1“, oder auf allen anderen den Wert, der hier steht</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>„%1“ ist kein Wert, den ein Plan aufnehmen kann</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>Das Produkt würde ihn auch nicht annehmen oder füllt ihn beim Start aus.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Korrigieren Sie ihn dort oder tragen Sie ihn im Plan ein</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 führt %2 (%3) nicht als Member auf</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>Der Knoten findet diesen anderen nur auf Umwegen.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>Der Knoten führt keinen anderen Knoten auf.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>Fügen Sie das Member hinzu</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 führt das Member %2 auf, das zu keinem der Installationsverzeichnisse gehört</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>Sein Installationsverzeichnis wurde nicht angegeben, oder die Adresse ist falsch.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importieren Sie auch dessen Installationsverzeichnis oder entfernen Sie das Member</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 führt sich selbst, %2, als Member auf</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Unter dieser Adresse wird kein anderer Knoten gefunden.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Führen Sie stattdessen die anderen Knoten auf</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 committet, %2 ebenfalls</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Wenn zwei Knoten committen, überschreiben sie einander.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Setzen Sie AutoCommit bei allen außer einem auf false</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: H2 für %2, also eine Datei nur dieses Knotens</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Kein anderer Knoten sieht ihren Inhalt.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: Die URL für %2 enthält noch einen Platzhalter aus der Anleitung</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: Die URL für %2 hat nicht die Form jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Ein Plan kennt nur einen MySQL-Server.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Ersetzen Sie ihn durch den richtigen Wert</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Korrigieren Sie sie oder tragen Sie die Datenbank im Plan ein</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: Eine URL oder ein Benutzer für %2 liegt im Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>In der Datei steht nur der Alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Tragen Sie den Wert im Plan ein</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: Die URL für %2 enthält ein Passwort</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>Der Plan lässt es weg.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Nehmen Sie es aus der URL; dafür gibt es ein eigenes Feld</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 verwendet die Datenquelle „%3“, die es nicht gibt</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Sie steht vielleicht in einem Kommentar oder heißt anders.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Geben Sie eine vorhandene Datenquelle an</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 nennt keine Datenquelle</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>Das Element fehlt oder ist anders geschrieben.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>Geben Sie eine Datenquelle an; `das-setup diff` zeigt die Stelle</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1: %2 liegt in der eigenen Datenbank des Knotens</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>„%1“ ist die Datenquelle der Registry dieses Knotens.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Geben Sie die Datenquelle an, die alle Knoten gemeinsam nutzen</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: Kein Store verwendet die Datenquelle %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Die Events gehen nicht nach HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Geben Sie sie in analytics-config.xml an oder entfernen Sie sie</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 läuft im HA-Modus, ist aber kein Receiver</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Der Knoten kann einem Receiver die aktive Rolle wegnehmen.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Schalten Sie den HA-Modus dort aus</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 läuft im HA-Modus, wie schon zwei andere Receiver</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Der Knoten veröffentlicht jedes Event ein weiteres Mal.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 ist ein Receiver ohne HA-Modus</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>Kein Modus ist eingeschaltet. Dann veröffentlicht jeder Receiver jedes Event.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>Der Modus „%1“ ist der erste eingeschaltete, und nur der erste zählt. Dann veröffentlicht jeder Receiver jedes Event.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Schalten Sie den Modus HA ein und keinen Modus davor</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 hat kein %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Jedes Pack von %1 enthält es.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Nehmen Sie es aus dem Pack</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 kommt dort doppelt vor</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>Das Produkt liest den Eintrag in Zeile %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Entfernen Sie den anderen</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 definiert die Datenquelle %2 doppelt</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>Die erste steht in %1, Zeile %2. Der Server lädt dann keine weitere Datenquelle.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Entfernen Sie eine davon</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 ist nicht von seinem Wert getrennt</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>Die ganze Zeile gilt als Name, nach dem nichts fragt.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Setzen Sie ein Leerzeichen hinter %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>Was %1 tut, steht im Startbefehl, der nicht im Installationsverzeichnis liegt; angenommen wird %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Ein Knoten, der ohne Option gestartet wird, übernimmt alles.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Korrigieren Sie die Rollen im Plan</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 ist ein frisch entpacktes %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>Darin ist noch nichts für einen Cluster konfiguriert.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Konfigurieren Sie es oder lassen Sie es weg</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>die eigene Registry</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>die Benutzerverwaltung</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>die eingebundene Registry</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>die Metrikerfassung</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>die Ablage verarbeiteter Daten</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>ist kein Ordner; geben Sie das Installationsverzeichnis eines Knotens an</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>ist %1, die Installationsverzeichnisse davor sind aber %2; ein Cluster hat nur ein Produkt</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>ist doppelt angegeben</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 bindet %2 nicht ein</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Der Knoten behält diesen Teil der Registry für sich.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>Fügen Sie die Einbindung (mount) hinzu; `das-setup diff` zeigt sie</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: Die Einbindung von %2 führt zu keiner Datenbank</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Geben Sie beiden denselben Namen. Was der Knoten bis dahin in seine eigene Registry geschrieben hat, bleibt dort</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Keine remoteInstance mit dbConfig hat die ID „%1“.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Keine dbConfig mit dataSource hat den Namen „%1“.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: Die cacheId ist nicht Benutzer und URL von %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>Neben einer dbConfig hat sie keine Wirkung.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>darin fehlt bin/version.txt: Wählen Sie die ZIP-Datei des Packs oder den Ordner, in dem bin liegt</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 ist der Nachfolger von Data Analytics Server und wird über andere Dateien konfiguriert</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>die Version von %1 ist nicht bekannt</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 wird nicht unterstützt</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 ohne %2: Dieses Pack enthält den Analytics-Server nicht</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>dies ist der Analytics-Ordner von %1: Wählen Sie den Ordner des Packs selbst, in dem er als %2 liegt</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 ohne %2: Dieses Pack enthält den Integrator, aber nicht den Analytics-Server</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>fehlt: Wählen Sie den Ordner, in dem bin liegt</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Unterstützt werden: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>ist kein Pfad innerhalb des Packs</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>wird über einen symbolischen Link erreicht, der aus dem Pack hinausführt; legen Sie die Datei selbst dort ab</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ist keine Datei; ein Produkt-Pack hat hier eine</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>hat %1 Bytes; keine Konfigurationsdatei ist länger als %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>Beispiel-Pack</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>es ist kein Produkt-Pack angegeben: Wählen Sie dessen ZIP-Datei oder entpackten Ordner</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>existiert nicht: Wählen Sie die ZIP-Datei oder den entpackten Ordner des Produkt-Packs</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>ist eine Pipe oder ein Gerät: Wählen Sie die ZIP-Datei oder den entpackten Ordner des Produkt-Packs</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>ist beschädigt; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>der Eintrag „%1“ ist zugleich Datei und Ordner; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>der Eintrag „%1“ bleibt nicht innerhalb des Ordners der ZIP-Datei; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>der Eintrag „%1“ kommt doppelt vor; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>kann nicht als ZIP-Datei geöffnet werden: %1; wählen Sie die ZIP-Datei des Packs oder seinen entpackten Ordner</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>ist verschlüsselt; verwenden Sie das Pack so, wie es heruntergeladen wurde</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>kann nicht gelesen werden: %1; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>Zahl zu groß</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>zu tief verschachtelt</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>ist länger als %1 MB; so lang ist kein Plan</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>kein gültiges JSON: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>enthält ein NUL-Byte</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>muss ein Text in Anführungszeichen sein</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>muss eine ganze Zahl sein</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>liegt außerhalb des zulässigen Bereichs</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>muss true oder false sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>„%1“ ist nicht bekannt; verwenden Sie %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>muss eine Liste [...] sein</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>kommt doppelt vor</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>ein Plan enthält nie ein Passwort; verwenden Sie --secrets FILE oder die Umgebung</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>Cluster mit mehr als %1 Knoten werden nicht unterstützt</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>Die Uhren von %1 und diesem Rechner stimmen überein</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>Die Uhr von %1 geht gegenüber diesem Rechner %2 vor</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>Die Uhr von %1 geht gegenüber diesem Rechner %2 nach</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Lassen Sie die Uhren aller Rechner von einem Zeitserver stellen</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Stellen Sie die Uhren vor dem ersten Start: HBase weist sonst Region-Server ab, und Events fallen in die falsche Zeit. Lassen Sie die Uhren aller Rechner von einem Zeitserver stellen</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>kein Frame des Hadoop-RPC</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>keine Antwort des Hadoop-RPC</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>eine abgeschnittene Antwort des Hadoop-RPC</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase ist älter als 0.96: Seine Znodes kann DAS nicht lesen</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS benötigt HBase 1.1.2 oder neuer</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase ist zu alt</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase ist in ZooKeeper unter %1 registriert</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase nennt seine Version nicht</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 ist hier %2, im Plan %3</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase verweist seine Clients auf Namen, die sich hier nicht auflösen lassen: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Die Namen lassen sich nicht auflösen</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase hat keinen aktiven Master</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Verwenden Sie %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>Der aktive Master ist %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase hat keinen Region-Server</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>Die Zeit reichte nicht</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper verrät nicht, wo HBase läuft</translation>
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
        <translation>Namen</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>Region-Server</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>Sehen Sie in die Logs von ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper enthält kein %1: HBase ist noch nie damit gestartet</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Starten Sie HBase mit diesem Quorum oder geben Sie das Quorum an, das es verwendet</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper enthält %1, nicht %2, wo DAS nach HBase sucht</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>%1 in ZooKeeper kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Kein Mitglied des Quorums öffnet eine Sitzung: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>Der NameNode antwortet nicht</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 ist kein NameNode: Der Dienst spricht HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Geben Sie den Port von fs.defaultFS an, meist 8020 oder 9000, nicht den der Weboberfläche</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 verlangt Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS meldet sich ohne Kerberos bei HDFS an: Verwenden Sie einen Cluster, dessen hadoop.security.authentication simple ist</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 ist ein Hadoop-Server, aber kein NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Geben Sie Host und Port von fs.defaultFS aus core-site.xml an</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 startet noch</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>Testen Sie in einer Minute erneut</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 lehnt die Verbindung ab: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>Sehen Sie in das Log des NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Ein NameNode; seine Version nennt er nur seinem Superuser</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Ein NameNode von Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS benötigt Hadoop 2.6.0 oder neuer</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>Es ist der aktive NameNode</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>Es ist ein NameNode im Zustand %1: Er liefert keine Dateien aus</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>Geben Sie im Plan den aktiven NameNode an</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Das weiß nur der aktive NameNode</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>Der NameNode gibt keine Auskunft: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>Der NameNode ist im Safe Mode: Derzeit kann niemand schreiben</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>Der Safe Mode ist aus</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Starten Sie keinen Knoten, bevor er den Safe Mode verlassen hat: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 Blöcke fehlen, %2 sind beschädigt</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Starten Sie die ausgefallenen DataNodes und führen Sie dann hdfs fsck / aus</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Nur %1 von %2 sind frei</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Erweitern Sie den Speicher der DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>Kein DataNode ist beigetreten: Es gibt keinen Speicherplatz</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Starten Sie die DataNodes und sehen Sie in ihre Logs</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 von %2 sind frei</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>Der NameNode antwortet mit einem Fehler: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>Safe Mode</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>Kapazität</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Prüfen Sie den Port: Es ist der von fs.defaultFS in der core-site.xml des NameNode, meist 8020 oder 9000, nicht der seiner Weboberfläche</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 ist kein NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>der Dienst spricht HBase</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 spricht Version %2 des Hadoop-IPC: Der Dienst ist älter als Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Prüfen Sie den Port: ZooKeeper-Clients verbinden sich mit dem clientPort, meist 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 ist ein ZooKeeper-Server, der niemanden bedient: Er hat kein Quorum oder startet noch</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Starten Sie die übrigen Mitglieder und prüfen Sie die server-Zeilen in seiner zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>keine ZooKeeper-Antwort</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>der Dienst beantwortet srvr nicht</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 spricht nicht ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>Es ist das einzige Mitglied des Quorums</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>Das Quorum besteht, solange %1 seiner %2 Mitglieder laufen</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>Ein ZooKeeper-Server</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>Der Server antwortet nicht</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>Sehen Sie in das Log dieses Mitglieds</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Keine Sitzung</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>Öffnet eine Sitzung: Das Quorum besteht</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Öffnet eine Sitzung</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>Der Befehl srvr wird nicht beantwortet</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Der Server läuft allein und weiß nichts von den %1 anderen Mitgliedern</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Tragen Sie in die zoo.cfg jedes Mitglieds eine server-Zeile für jedes Mitglied ein, oder geben Sie im Plan nur dieses an</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper hat für %1 nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper erlaubt nicht, %1 zu lesen</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper kann %1 nicht liefern: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 ist keine Adresse für ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 öffnet innerhalb von %2 keine Sitzung</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>der Resolver hat für %1 nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 lässt sich auf diesem Rechner nicht auflösen</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Alle %1 Ports von %2 sind frei</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 läuft bereits (Prozess %2): Belegt sind %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Stoppen Sie ihn, bevor seine Dateien ersetzt werden</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Etwas auf diesem Rechner belegt Ports von %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Ermitteln Sie das Programm mit „ss -ltnp“; stoppen Sie es oder geben Sie %1 einen anderen Port oder Port-Offset</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>Freie Ports</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>Davor angelegt: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>Die URL-Optionen verlangen eine Verschlüsselung, die der Server nicht anbietet</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>Der Plan nennt keine Treiberklasse</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>Verwenden Sie com.mysql.jdbc.Driver, ab Connector/J 8 %1</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 hat keine Klasse %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 ist zu alt für %2</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 funktioniert mit %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 lässt %1 nicht zu: Benutzer oder Passwort falsch</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Prüfen Sie beides und ob sich dieses Konto von diesem Rechner aus anmelden darf. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 meldet sich bei %2 nicht mit einem Passwort an</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>Das Konto verwendet die Anmeldung seines eigenen Rechners. Legen Sie für den Cluster einen Benutzer mit Passwort an</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 lässt von diesem Rechner aus niemanden zu</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Legen Sie das Konto für die Adressen aller Knoten an, zum Testen auch für diesen Rechner: CREATE USER &apos;name&apos;@&apos;address&apos;. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 sperrt diesen Rechner nach zu vielen abgebrochenen Verbindungen</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Führen Sie auf dem Server FLUSH HOSTS aus und erhöhen Sie max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 nimmt keine weiteren Verbindungen an</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Erhöhen Sie max_connections oder das Limit des Benutzers. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 darf das auf %2 nicht: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Lassen Sie einen Administrator das Recht erteilen: GRANT ALL PRIVILEGES ON database.* TO user</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 hat ein Passwort im alten Format, das nicht mehr akzeptiert wird</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Setzen Sie das Passwort mit old_passwords=0 neu</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>Das Passwort von %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Setzen Sie mit ALTER USER ein neues, das nicht abläuft</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>Das Konto %1 ist gesperrt</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Entsperren Sie es mit ALTER USER ... ACCOUNT UNLOCK. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 akzeptiert nur verschlüsselte Verbindungen</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>Entfernen Sie useSSL=false aus den URL-Optionen</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 meldet sich mit einem Verfahren an, das hier nicht verfügbar ist: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 verlangt von %1 ein Anmeldeverfahren, das das Passwort offenlegen könnte oder hier nicht bekannt ist</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Stellen Sie das Konto auf mysql_native_password oder caching_sha2_password um</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>Die Anmeldung von %1 wurde abgebrochen: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>Mit caching_sha2_password benötigt der Server TLS oder seinen RSA-Schlüssel; Connector/J benötigt dann allowPublicKeyRetrieval=true in den URL-Optionen. Oder stellen Sie das Konto auf mysql_native_password um</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>Es kam keine verschlüsselte Verbindung zu %2 zustande: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>Prüfen Sie Zertifikat und tls_version des Servers, oder setzen Sie useSSL=false in den URL-Optionen</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 gehört derzeit nicht zu seinem Galera-Cluster: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Lassen Sie ihn wieder beitreten oder geben Sie einen anderen Knoten dieses Clusters an</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 wird gerade heruntergefahren</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Starten Sie ihn und testen Sie dann erneut</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 nimmt keine Änderungen an: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Geben Sie den Primärserver statt einer Replik an, oder schalten Sie read_only aus</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 akzeptiert den Namen nicht: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Verwenden Sie Buchstaben, Ziffern und Unterstriche, höchstens 64 Zeichen</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 verletzt das MySQL-Protokoll: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Prüfen Sie den Port und was zwischen hier und dem Server liegt</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 hat die Verbindung geschlossen</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Sehen Sie in das Fehlerlog des Servers. Hier meldet er: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 lässt %1 nicht ohne Passwort zu</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Geben Sie das Passwort ein</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 meldet: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>Schlagen Sie Fehler %1 im Handbuch des Servers nach</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Anmeldung</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>Rechte</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Zeichensätze</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>Treiber</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 antwortet: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>Schalten Sie TLS auf dem Server ein oder setzen Sie useSSL=false in den URL-Optionen</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>Die URL-Optionen verlangen eine Verschlüsselung, die der Server nicht anbietet: Die Daten werden im Klartext übertragen</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>Der Server bietet keine Verschlüsselung an, und es wird keine verlangt</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>So weit kam die Verbindung nicht</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>Der Server bietet Verschlüsselung an; die URL-Optionen schalten sie aus</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>Mit %1 verschlüsselt; der Treiber prüft auch das Zertifikat, dieser Test nicht</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>Importieren Sie es auf jedem Knoten in den Truststore von Java, oder fügen Sie den URL-Optionen verifyServerCertificate=false hinzu</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Mit %1 verschlüsselt; das Zertifikat wird nicht geprüft</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 darf sich nur über eine verschlüsselte Verbindung anmelden</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Benötigt die Anmeldung</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>Benötigt die Verschlüsselung</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>Benötigt die Datenbanken</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>Benötigt den Server</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>Der Server hat %1 und unterscheidet Groß- und Kleinschreibung. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 sind auf diesem Server ein und dieselbe Datenbank</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Er unterscheidet Groß- und Kleinschreibung nicht (lower_case_table_names ist %1). Geben Sie ihnen Namen, die sich anders unterscheiden</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 von %2 Datenbanken fehlen oder sind für %3 nicht sichtbar, und dieses Konto darf sie nicht anlegen: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Lassen Sie einen Administrator das SQL von das-setup databases ausführen und danach: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%1 von %2 Datenbanken fehlen: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 darf sie anlegen: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 darf in jeder Datenbank Tabellen anlegen und verwenden</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 fehlt %2 für %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Für jede davon: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 Knoten mit %2 Pools zu je %3. </translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Setzen Sie max_connections in my.cnf auf %1</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Erhöhen Sie MAX_USER_CONNECTIONS des Kontos auf %1</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>Bevor sie Tabellen hat: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 ist %2; das Skript dieser Version ist für latin1 gemacht</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>Verwenden Sie einen Server mit einfacher Replik, oder lassen Sie alle Knoten dasselbe Mitglied verwenden</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>Der Server hat MyISAM abgeschaltet, das die Stores verwenden</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>Der Server ist schreibgeschützt</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>Die Uhr des Servers geht gegenüber diesem Rechner %1 vor</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>Die Uhr des Servers geht gegenüber diesem Rechner %1 nach</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode enthält NO_ZERO_DATE: dbscripts/mysql.sql und damit -Dsetup scheitern mit Fehler 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>Führen Sie %1 vor dem ersten Start von Hand aus und starten Sie ohne -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>Führen Sie %1 vor dem ersten Start von Hand in einer Sitzung mit SET SESSION sql_mode=&apos;&apos; aus, oder entfernen Sie NO_ZERO_DATE aus dem sql_mode des Servers</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Die Zeichensätze passen zu Skripten und Indizes</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>Die Tabellen stammen aus %1 oder von -Dsetup</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 ist kein MySQL-Server: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Prüfen Sie den Port; der Standard für MySQL ist 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 antwortet zu langsam: nicht fertig innerhalb von %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>Prüfen Sie die Last des Servers oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 hat nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1 ist nicht erreichbar: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 nimmt die Verbindung an und schweigt dann %2 lang</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 schließt die Verbindung, bevor der Dienst %2 spricht</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Prüfen Sie den Port und ob der Server läuft und an dieser Adresse lauscht</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Prüfen Sie die Firewall, ob der Rechner läuft, und die Adresse %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Prüfen Sie den Port und die Last des Servers, oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Prüfen Sie den Port und ob der Server diesen Rechner zulässt</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Prüfen Sie Host und Port</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>der Dienst spricht %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>die Antwort war „%1“</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>es kamen Bytes eines anderen Protokolls</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>es wurde von keiner Stelle ausgestellt, der dieser Rechner vertraut</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>es wurde für einen anderen Hostnamen ausgestellt</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>es ist abgelaufen</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>es ist noch nicht gültig</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>es lässt sich nicht überprüfen</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Verwenden Sie http:// für diesen Port, oder den Port, der https spricht</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Verwenden Sie http:// für diesen Port, oder den Port von svnserve, in der Regel 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Verwenden Sie svn:// für diesen Port</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Prüfen Sie Schema und Port: svnserve lauscht in der Regel auf 3690, Webserver auf 80 und 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 spricht nicht %2: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Repository</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Lesen</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>Commit</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>Der Benutzer darf committen; der Test hat nichts committet</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Nicht geprüft: keine Zeit mehr</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>Nicht geprüft: Kein Subversion-Server hat geantwortet</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 antwortet</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>Nicht geprüft: Einem nicht vertrauenswürdigen Server wird nichts mitgeteilt</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Nicht geprüft: nicht angemeldet</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>Nicht feststellbar: Der Server zeigt keins</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Nicht geprüft: Lesen nicht möglich</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Nicht geprüft: Es gibt kein Repository</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Ohne Anmeldung darf niemand committen</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Ohne Anmeldung darf niemand lesen</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Geben Sie einen Benutzer des Repositorys und das Passwort ein</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 kann sich anmelden, darf aber nicht committen</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 kann sich anmelden, darf aber nicht lesen</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Geben Sie %1 Lese- und Schreibzugriff (rw) auf den Ordner des Repositorys</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>Kein Repository unter %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Prüfen Sie den Pfad der URL: Er beginnt mit dem Namen des Repositorys</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Ein Webserver, aber kein Subversion unter dieser URL: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>Prüfen Sie Host, Port und Pfad</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>Der Server antwortet mit einem Fehler: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Sehen Sie in das Log des Subversion-Servers</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Zugriff für %1 verweigert: Benutzer oder Passwort falsch</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Prüfen Sie Benutzer und Passwort; bei beiden zählt die Groß- und Kleinschreibung</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>Der Server leitet weiter zu %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>Geben Sie diese URL ein</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>Das Zertifikat ist vertrauenswürdig</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>Das Zertifikat ist nicht vertrauenswürdig: %1. Inhaber %2, Aussteller %3, gültig von %4 bis %5, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>Angemeldet als %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>Der Server fragt bisher nach keinem Benutzer</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Ein Repository mit Revision %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>Der Server nennt seine Version nicht</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 oder neuer</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>Aktualisieren Sie den Server</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>Der Server nennt seine Uhrzeit nicht</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>Nicht geprüft: Es gibt keine URL zum Testen</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh funktioniert nicht: Der Subversion-Client der Server spricht http, https und svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Stellen Sie das Repository über https bereit und geben Sie diese URL ein</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// bezeichnet einen Ordner eines Rechners: Jeder Knoten hätte einen eigenen</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Stellen Sie das Repository über https oder svn bereit und geben Sie diese URL ein</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>Die URL des Repositorys hat kein Schema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion kennt kein %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Geben Sie eine URL ein, die mit http://, https:// oder svn:// beginnt</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>Das ist keine URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Geben Sie die URL Ihres Repositorys ein</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>Die URL des Repositorys nennt keinen Host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Das ist die URL aus der carbon.xml des Produkt-Packs, die nirgendwohin führt</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>Die URL des Repositorys hat den Port 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>Die URL des Repositorys enthält einen Benutzer</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>Entfernen Sie ihn: Für Benutzer und Passwort gibt es eigene Felder</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Clustermitgliedschaft (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ist keine Datei, sondern ein Ordner, eine Pipe oder ein Gerät</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>kann nicht an ihren Platz gebracht werden</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>vollständig verteilt</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>minimale Hochverfügbarkeit</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>benutzerdefiniert</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 Knoten</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 Knoten</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 Fehler</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 Fehler</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 Warnungen</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 Hinweis</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 Hinweise</translation>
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
        <translation>Receiver</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>Indexer</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>Analyzer</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>Alle Rollen</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Keine Rolle</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binary</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA-Sync</translation>
    </message>
    <message>
        <source>management</source>
        <translation>Verwaltung</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark-Web-UI</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 Datenbank</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 Datenbanken</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>nicht getestet</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>Verwenden Sie das Muster custom</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>„%1“ wird nicht unterstützt</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup unterstützt dieses Produkt nicht.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 gibt es nicht als %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Die Anleitungen dazu beschreiben andere Muster.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>Verwenden Sie das Muster %1</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Das Produkt-Pack fehlt</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>Daraus werden die Bundles erstellt.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Geben Sie den Ordner oder die ZIP-Datei des Packs an</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>Der Cluster hat keine Knoten</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Fügen Sie seine Knoten hinzu</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 ist das einzige Well-known-Member</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Solange es ausgefallen ist, kann kein Knoten beitreten.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Fügen Sie einen zweiten Knoten hinzu</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Solange keiner davon läuft, kann kein Knoten beitreten.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Lassen Sie jeden Knoten alle anderen aufführen</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>Die Spark-Executors von %1 lesen diese Datei ohne Secure Vault.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>Erlauben Sie nur dem Konto des Servers, diese Datei zu lesen</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Jeder der %1 Knoten führt alle anderen auf</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Jeder neue Knoten ändert auf allen eine Datei. Die Receiver, die zuerst starten, können die einzigen Well-known-Member sein: Die anderen werden über sie bekannt, solange beim Start eines Knotens ein Receiver läuft.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Führen Sie nur die Receiver auf</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>Der Cluster braucht jede Rolle mindestens einmal.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Geben Sie einem Knoten die Rolle %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 hat keine Rolle</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Der Knoten würde starten und nichts tun.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Wählen Sie seine Aufgaben</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 hat mehrere Rollen</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>Vollständig verteilt bedeutet eine Rolle je Knoten.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Solange er ausgefallen ist, übernimmt niemand seine Arbeit.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Nur ein Receiver-Knoten</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>Fällt er aus, gehen Events verloren.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Fügen Sie einen zweiten Receiver hinzu</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>%1 Receiver; der HA-Modus kennt zwei</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 und %2 betreiben den Event Processor im HA-Modus. Auf den anderen bleibt er im Einzelmodus, sodass Echtzeitpläne dort jedes Event erneut veröffentlichen.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Behalten Sie zwei Receiver, oder stellen Sie keine Echtzeitpläne bereit</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 Indexer für %2 Shards</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Ein Indexer ohne Shard hat nichts zu tun. Die Anzahl der Shards lässt sich nach dem ersten Start nicht mehr ändern.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Behalten Sie %1 Indexer, oder erhöhen Sie shardCount in analytics-config.xml des Produkt-Packs</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>Minimale Hochverfügbarkeit hat zwei Knoten, dieser Plan %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 hat nicht alle vier Rollen</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>Bei minimaler Hochverfügbarkeit übernimmt jeder Knoten alles.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Geben Sie dem Knoten alle vier Rollen</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Bei zwei Knoten droht Split-Brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Fällt das Netz zwischen ihnen aus, werden beide aktiv und veröffentlichen jedes Event doppelt.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Starten Sie nach einem Netzausfall einen der beiden neu</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 hat die Ports des Integrators</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>Das Pack hat den Offset %1, damit seine beiden Server auf einem Rechner laufen können.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Verwenden Sie den Offset %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>Der Cluster hat keine Domain</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Die Knoten finden einander über deren Namen.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Verwenden Sie wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>Die Domain „%1“ enthält Leerzeichen</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>Sie ist ein Gruppenname und muss auf jedem Knoten genau gleich sein, auch bei den Leerzeichen.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Entfernen Sie die Leerzeichen</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>Die Datenbank „%1“ hat keinen Namen</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>Der Event Store hat keine Datenbank</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>Die des Produkt-Packs ist eine Datei auf jedem Knoten, die die anderen nicht sehen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>„%1“ ist kein Datenbankname</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>Buchstaben, Ziffern, Unterstrich, Bindestrich und $, höchstens 64 Zeichen, brauchen keine Anführungszeichen.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 und %2 sind dieselbe Datenbank, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Das funktioniert, aber sie lassen sich nicht mehr einzeln sichern, verschieben oder leeren.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Geben Sie seine Adresse oder seinen Hostnamen ein</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Geben Sie nur den Host ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>„%1“ ist kein Host</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Geben Sie einen Hostnamen oder eine IP-Adresse ein, ohne Port.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 ist auf jedem Knoten ein anderer Rechner</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Geben Sie die Adresse des Servers ein, wie die Knoten sie sehen</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 ist kein Port</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Ports reichen von 1 bis 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Jede Datenquelle meldet sich damit an.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Die URL-Optionen enthalten ein Passwort</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Es stünde im Plan, in jedem Diff und in den Logs der Server.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen Sie es</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Die URL-Optionen beginnen mit „%1“</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>Das „?“ der URL wird automatisch hinzugefügt.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Die URL-Optionen enthalten „&amp;amp;“</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>Werte werden beim Schreiben maskiert; dieser würde doppelt maskiert.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Verwenden Sie ein einfaches &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>„%1“ ist keine URL-Option</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Optionen haben die Form key=value, verbunden durch &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Korrigieren oder entfernen Sie sie</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 ist keine Klasse von Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Sie heißt %1, ab Connector/J 8 %2.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Sie heißt %1. Der alte Name funktioniert noch und schreibt eine Warnung ins Log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Keine Datenquelle ließe sich öffnen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>„%1“ ist keine JAR-Datei</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J wird oft als Archiv heruntergeladen, das die JAR-Datei enthält.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Geben Sie die JAR-Datei selbst an</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 hat keine ID</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>„%1“ eignet sich nicht als ID</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Verwenden Sie höchstens 64 Buchstaben, Ziffern, Punkte, Unterstriche und Bindestriche. Beginnen Sie mit einem Buchstaben oder einer Ziffer.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>Nennen Sie ihn %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Zwei Knoten heißen %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Ihre Bundles hätten denselben Namen.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Nennen Sie den zweiten %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 hat keine Adresse</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast nennt sie den anderen Knoten als Weg zu diesem.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>Geben Sie die IPv4-Adresse des Knotens ein</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 hat die Loopback-Adresse %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>Jeder andere Knoten, der diese Adresse erhält, spricht sich selbst an.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Geben Sie die Adresse ein, unter der ihn die anderen Knoten erreichen</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 ist nicht die Adresse eines einzelnen Knotens</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Sie wird den anderen Knoten so mitgeteilt und führt nirgendwohin.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Geben Sie die eigene Adresse des Knotens ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>„%1“ ist keine IP-Adresse</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 hat keinen Hostnamen</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml verlangt den Namen, unter dem Benutzer und Clients den Knoten erreichen.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Verwenden Sie seine Adresse</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 hat keinen Management-Hostnamen</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>Es ist der Name seiner Management Console.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Verwenden Sie seinen Hostnamen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>„%1“ ist kein Hostname</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Ein Hostname besteht aus Buchstaben, Ziffern, Bindestrichen und Punkten; ohne Schema, Port und Unterstrich.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Geben Sie einen Hostnamen ein</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 und %2 haben den Hostnamen %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 hat kein Installationsverzeichnis</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Geben Sie den Ordner seines Packs ein</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>Das Installationsverzeichnis „%1“ ist kein absoluter Pfad</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Skripte und der symbolische Link brauchen den ganzen Pfad.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1 und %2 haben auf %3 dasselbe Installationsverzeichnis</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>Jeder Knoten braucht ein eigenes Pack.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>Geben Sie jedem Knoten einen eigenen Ordner</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 hat keine Datenbank</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Seine lokale Registry, WSO2_CARBON_DB, braucht eine eigene.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 und %2 nutzen gemeinsam die Datenbank %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 verwendet die gemeinsame Datenbank %2 als eigene</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Seine lokale Registry würde sich mit den gemeinsamen Daten aller Knoten vermischen.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>Das Produkt-Pack</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>Das Installationsverzeichnis von %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>Das Produkt-Pack ist nicht verwendbar</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>Das Produkt-Pack ist %1, der Plan ist aber für %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Die Dateien einer Version unterscheiden sich von denen der anderen.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Planen Sie für %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>Im Produkt-Pack fehlt %1</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Auf den Knoten muss das geändert werden.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Verwenden Sie das Pack so, wie es heruntergeladen wurde</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Es enthält %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Darin fehlt %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>Das Installationsverzeichnis von %1 ist kein Pack von %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Entpacken Sie das Produkt-Pack dorthin</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Verwenden Sie ein Pack, das nie lief, oder löschen Sie die Datei</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 und %2 haben dieselbe Knoten-ID</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 hat einen laufenden Server: Prozess %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Ein Server liest seine Dateien nur beim Start.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>Stoppen Sie ihn, bevor seine Dateien geändert werden</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 wurde schon gestartet: Es gibt eine wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Daten dieses Laufs können noch darin liegen.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Verwenden Sie ein Pack, das nie lief</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 hat eine hazelcast.xml, die die Member dieses Plans übersteuert</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>Der Server liest sie statt der Netzwerkeinstellungen in axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Entfernen Sie %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: %2 wird auch geladen, ist aber kein XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: %2 wird auch geladen und definiert %3 noch einmal</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>Der Server liest jede *-datasources.xml in diesem Ordner und nach einem solchen Fehler keine weitere Datenquelle.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Entfernen Sie die Datei oder benennen Sie sie so um, dass sie nicht auf -datasources.xml endet</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>es enthält einen Ordner das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>Das Produkt-Pack wurde schon konfiguriert: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>Jeder Knoten bekäme diese Einstellungen, sofern der Plan sie nicht ändert.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Ohne ihn startet der Server, meldet einen Fehler im Log und synchronisiert nichts.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Wählen Sie einen freien Port</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Verwenden Sie Port %1 für %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Verteilen Sie die Knoten auf verschiedene Rechner</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Verwenden Sie Offset %1 für %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 und %2 haben beide %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast würde einen von ihnen auf den nächsten freien Port verschieben, wo ihn die anderen Knoten nicht suchen.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>Der Port-Offset %1 ist ungültig</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>Ein Offset ist 0 oder größer.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Er würde einen Port auf %1 verschieben; 65535 ist der letzte.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 öffnet %2 doppelt</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Zwei seiner Dienste wollen diesen Port.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 und %2 öffnen beide %3</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>Der Cluster-Port braucht eine Nummer, die kein anderer Dienst des Rechners hat; der Offset verschiebt ihn nicht.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>Sie treffen sich auf %1. Der zweite Start scheitert. Knoten auf einem Rechner brauchen verschiedene Offsets.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>Knoten %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark wartet auf alle seine Master, würde also nie starten.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark braucht mindestens einen Master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>Kein Spark-Master in Reserve</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Die Analyzer reichen für zwei.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>„%1“ ist kein absoluter Pfad</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>Der Link muss auf jedem Analyzer an derselben Stelle liegen.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Die Installationsverzeichnisse der Analyzer sind verschieden</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark arbeitet überall mit demselben Pfad: einem symbolischen Link auf das jeweilige Installationsverzeichnis.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 ist ein Installationsverzeichnis</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>Ein Link kann nicht dort liegen, wo sein Ziel ist.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 und %2 teilen sich einen Link auf %3</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Er zeigt nur auf ein Installationsverzeichnis; die Executors beider Knoten laufen von dort.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>Verteilen Sie die Analyzer auf verschiedene Rechner</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>Das ZooKeeper-Quorum ist leer</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>Darüber wird HBase gefunden; ohne Quorum fragt jeder Knoten sich selbst.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Geben Sie die ZooKeeper-Hosts an</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>Geben Sie nur Hostnamen an</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>Das Quorum nennt Hosts; ihr Port ist ein eigener Wert.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>Das Quorum nennt einen Host doppelt</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Nennen Sie ihn nur einmal</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>Ein Quorum aus %1 ist gerade</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>Es verkraftet nicht mehr Ausfälle als eines aus %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Prüfen Sie, ob ein Host fehlt</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>Verwenden Sie 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Geben Sie Host:Port an</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>Verwenden Sie %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>„%1“ hat nicht die Form Host:Port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Geben Sie hdfs://Host:Port des NameNode an</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS hat keine Adresse</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 legt dort seine Indexdaten ab.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Geben Sie hdfs://Host:Port an</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Verwenden Sie hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>„%1“ hat nicht die Form hdfs://Host:Port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS wird nicht verwendet</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 legt seine Indexdaten auf den eigenen Festplatten ab.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Lassen Sie den Wert weg</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Jeder Knoten muss jeden Hadoop-Host auflösen können, über DNS oder über seine hosts-Datei.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Sie würde die hosts-Datei unbrauchbar machen.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Entfernen Sie die Zeile</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>Es würde die erste Zeile gelten.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Entfernen Sie die zweite Zeile</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>„%1“ ist keine IPv4-Adresse</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Sie steht für %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Geben Sie die Adresse des Hosts an</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Jeder Knoten, der den Namen auflöst, würde sich selbst fragen.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Geben Sie die Adresse an, unter der die Knoten den Host sehen</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Die Knoten werden nicht synchronisiert</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Was Sie auf einem Knoten bereitstellen, erreicht die anderen nicht.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Stellen Sie jede Anwendung auf jedem Knoten bereit, oder verwenden Sie Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>Das Repository hat keine URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Geben Sie die URL eines Subversion-Repositorys an</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Sie beginnt mit http://, https:// oder svn://.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>Stellen Sie http:// voran</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh funktioniert hier nicht</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>Der Subversion-Client der Server beherrscht http, https und svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>Die URL des Repositorys ist ein Platzhalter</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Sie stammt aus einer Anleitung oder aus dem Produkt-Pack und führt nirgendwohin.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Benutzer und Passwort haben eigene Felder; hier würden sie in Logs und Diffs erscheinen.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>Das Repository hat keinen Benutzer</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Kein Knoten führt Commits aus</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Genau ein Knoten führt Commits aus, üblicherweise ein Receiver.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>Kein Knoten heißt %1</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Somit würde kein Knoten Commits ausführen.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 führt Commits aus und ist kein Receiver</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Receiver starten zuerst; deshalb ist der committende Knoten am besten einer von ihnen.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Es ist kein Subversion-Client angegeben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>„%1“ enthält ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>Der Server ersetzt ${name} durch eine Systemeigenschaft.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>Geben Sie den Wert selbst ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>„%1“ enthält @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>Der Rollout mit Ansible setzt dort Passwörter ein.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>Geben Sie einen anderen Wert ein</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Ein Wert enthält einen Zeilenumbruch, ein Steuerzeichen oder ein Richtungszeichen</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Er lässt sich nicht in eine Zeile einer Datei schreiben oder würde anders angezeigt, als er ist.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>„%1“ ist von Leerzeichen umgeben</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Für die Server gehören sie zum Wert.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Entfernen Sie sie</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>Lesen Sie das Log ab dieser Zeile</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>in %1 s gestartet</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>Koordinator</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark-Master</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>Der Zeichensatz der Datenbank braucht mehr Bytes, als ein Index haben darf</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Löschen Sie sie, legen Sie sie mit CHARACTER SET latin1 neu an, und führen Sie das Skript des Packs erneut aus</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>Das Skript für MySQL 5.6 lief auf einem neueren Server</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Löschen Sie die Datenbank, legen Sie sie neu an, und führen Sie das Skript aus, wie im Runbook beschrieben, ohne -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Erhöhen Sie max_connections: Jeder Knoten öffnet etwa 50 Verbindungen zu jeder Datenbank</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>Eine Option der JDBC-URL wurde als Name der Datenbank gelesen: Das „?“ fehlt</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Eine Datenbank existiert nicht</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>Legen Sie sie an: das-setup databases gibt das SQL aus</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Eine Anweisung eines Datenbankskripts ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Lesen Sie die Ursache darunter; ein abgebrochenes Skript braucht eine leere Datenbank</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>Die Tabellen einer Datenbank konnten nicht angelegt werden</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Führen Sie das Skript des Packs von Hand auf einer leeren Datenbank aus, wie im Runbook beschrieben</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>Der Provider einer Datenquelle ist nicht aktiviert</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Nehmen Sie die Zeile des Providers in analytics-datasources.xml aus dem Kommentar</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Eine Datenquellendatei ist nicht wohlgeformt, oft wegen eines einzelnen &amp; in einer URL; keine ihrer Datenquellen ist vorhanden</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>Schreiben Sie &amp;amp; in der Datei, die die Zeile nennt</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Zwei Datenquellen haben denselben Namen</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Entfernen Sie die zweite; oft ist sie eine Kopie einer *-datasources.xml neben dem Original</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>Der Provider einer Datenquelle konnte nicht geladen werden</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Vergleichen Sie die Klasse des Providers in der Datei mit der Originaldatei</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>Die Datenquellen einer Datei konnten nicht eingerichtet werden</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>Lesen Sie den Grund am Ende der Zeile</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>HDFS war beim Start des Knotens im Safe Mode</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Warten Sie, bis der NameNode ihn verlassen hat, und starten Sie den Knoten dann neu</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>Die Datenbank meldet sich mit einem Namen, den der Store nicht kennt</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Verwenden Sie MySQL Connector/J: Der von MariaDB meldet einen anderen Produktnamen</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>Zur Datenbank eines Stores kam keine Verbindung zustande</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>Die HBase-Datenquelle ist nicht so definiert, wie der Store es erwartet</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>Vergleichen Sie sie mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase ist nicht erreichbar</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>Die HDFS-Datenquelle ist nicht so definiert, wie das Dateisystem es erwartet</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS ist nicht erreichbar</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>Ein Record Store konnte nicht angelegt werden</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>Vergleichen Sie analytics-config.xml mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml nennt einen primären Store, den es nicht gibt</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>Ein Record Store nennt eine Datenquelle, die nicht existiert</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>Vergleichen Sie die Namen in analytics-config.xml und analytics-datasources.xml</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Die Stores sind nicht bereit; der Server startet trotzdem, ohne sie</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>Lesen Sie den Grund am Ende der Zeile, und starten Sie den Knoten dann neu</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml nennt eine Datenquelle, die nicht existiert</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Vergleichen Sie registry.xml mit master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>Keine Datenquelle hat den JNDI-Namen, den registry.xml verlangt</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml bindet eine Instanz doppelt ein</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Entfernen Sie die zweite Einbindung</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>Eine Einbindung eines früheren Starts oder eine Ressource ist in der eigenen Datenbank des Knotens im Weg</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Entfernen Sie, was in der eigenen Datenbank des Knotens unter diesem Pfad steht, oder beginnen Sie mit einer leeren</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Eine Einbindung (mount) nennt keine Instanz und wird ignoriert</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>Vergleichen Sie registry.xml mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>Der User Store ist nicht bereit; ohne ihn startet vieles nicht</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>Prüfen Sie die Benutzerdatenbank, ihr Konto, ihre Tabellen und den Treiber</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Den anderen Knoten wird dieser unter 127.0.0.1 genannt</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml nennt ein Membership-Schema, das es nicht gibt</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Setzen Sie membershipScheme auf wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>Das Clustering konnte nicht eingerichtet werden</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Lesen Sie die Ursache darunter</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>Es waren zu wenige Knoten übrig, deshalb hat sich der Knoten beendet</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Starten Sie die fehlenden Knoten, oder verringern Sie das statische Quorum</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>Der Start konnte nicht abgeschlossen werden</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>Der Server ist nicht hochgefahren</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 protokolliert dies bei einem Start mit -Dsetup; es ist harmlos</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Nichts zu tun</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Stoppen Sie das Programm, das ihn belegt, oder geben Sie dem Knoten einen anderen Port-Offset</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>Der JMX-Port ist belegt</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Der Port für Thrift-Events ist belegt</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>Der Port für Binary-Events ist belegt</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>Der Port für den Event-Abgleich ist belegt, oder seine Adresse gehört nicht zu diesem Knoten</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Vergleichen Sie eventSync in event-processor.xml mit der Adresse des Knotens</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>Der HA-Verwaltungsport ist belegt, oder seine Adresse gehört nicht zu diesem Knoten</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Vergleichen Sie management in event-processor.xml mit der Adresse des Knotens</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Ein Port ist belegt</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml schaltet keinen Modus ein</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml nennt dem anderen Knoten eine Adresse, die nirgendwohin führt</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Setzen Sie die Hostnamen von eventSync, management und presentation auf die Adresse des Knotens</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>Der passive Knoten hat den Zustand des aktiven nicht erhalten</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Öffnen Sie den HA-Verwaltungsport zwischen beiden, und starten Sie den passiven Knoten neu</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>Der Port für den Event-Abgleich des anderen Knotens hat nicht geantwortet; das ist normal, solange dieser Knoten nicht läuft</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>Läuft er, öffnen Sie den Port zwischen beiden</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>Diese Version kennt den Wert von carbon.spark.master nicht</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Setzen Sie ihn in DAS 3.0.x auf local, in späteren Versionen auf carbon</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark soll das Clustering verwenden, das ausgeschaltet ist</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Schalten Sie das Clustering in axis2.xml ein</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Der symbolische Link, der Spark genannt wird, existiert nicht</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Legen Sie den Link auf das Installationsverzeichnis auf jedem Knoten unter demselben Pfad an</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>Auf keinem Analyzer läuft ein Spark-Master</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>Starten Sie die Analyzer neu</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark ist nicht gestartet</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Ein Skript sollte auf einem Knoten laufen, der kein Analyzer ist</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Führen Sie es auf einem Analyzer aus; vergleichen Sie den Startbefehl dieses Knotens mit dem Runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Diese Version bildet nur mit „local“ einen eigenen Spark-Cluster</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Setzen Sie carbon.spark.master auf local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>„local“ funktioniert in dieser Version noch, gemeint ist aber „carbon“</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Setzen Sie carbon.spark.master auf carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Ein Skript wollte laufen, bevor der Spark-Cluster bereit war</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Falls es so bleibt: Starten Sie so viele Analyzer, wie carbon.spark.master.count angibt</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Ein Spark-Worker ist ausgefallen</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Prüfen Sie, ob dieser Analyzer läuft, und seinen Arbeitsspeicher</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Ein Indexer war nicht erreichbar</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>Prüfen Sie, ob alle Indexer laufen und im Cluster sind</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Ein weiterer Knoten führt ebenfalls Commits aus</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Setzen Sie AutoCommit nur auf einem Knoten auf true</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Legen Sie die JAR-Dateien von SVNKit und Trilead an ihren Platz, und starten Sie neu</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>Der Deployment Synchronizer hat keine brauchbare URL</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>Vergleichen Sie DeploymentSynchronizer in carbon.xml mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Der Ordner konnte im Subversion-Repository nicht angelegt werden</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Artefakte konnten nicht aus Subversion geholt werden</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Artefakte konnten nicht nach Subversion committet werden</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>Der Deployment Synchronizer ist nicht gestartet</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>Ein Lauf des Deployment Synchronizers ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Dateien, die Subversion nicht kennt, sind im Weg</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Falls es anhält: Verschieben Sie deployment/server, und starten Sie neu</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>das Log lässt sich nicht lesen: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>das Log ist keine Datei, sondern eine Pipe oder ein Gerät</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Kein Log: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>Das Log enthält keine Zeile eines Servers</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>Starten Sie den Knoten, oder geben Sie seine wso2carbon.log mit --logs %1=FILE an</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Lassen Sie die ältere wso2carbon.log.YYYY-MM-DD daneben liegen</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>Der Start wartet auf %1 Server des Tasktyps %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>Der Start wartet auf %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Suchen Sie den ersten Fehler oberhalb dieser Zeile</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>Der Start ist nicht abgeschlossen</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>Der Server wurde gestoppt</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>Das Clustering ist ausgeschaltet</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast wird über %1 konfiguriert, deshalb ist axis2.xml nicht wirksam</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Entfernen Sie hazelcast.xml oder -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>Das Membership-Schema ist %1, nicht wka: Die Memberliste wird nicht verwendet</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>Die Cluster-Domain ist %1, nicht %2: ein eigener Cluster</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast lauscht auf Port %1, nicht auf %2, wo die anderen es suchen</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>Port %1 war belegt, oder axis2.xml weicht ab: Geben Sie den Port frei, vergleichen Sie mit das-setup diff, und starten Sie neu</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast nennt den anderen diesen Knoten unter %1, nicht unter %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Falls beide laufen, war das Netz zwischen ihnen unterbrochen: Öffnen Sie den Cluster-Port in beide Richtungen, und starten Sie dann einen von beiden neu</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Kein Log zeigt ihn in einem Cluster mit %1</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>Vergleichen Sie Domain, Adressen und Member (das-setup diff), und öffnen Sie den Cluster-Port in beide Richtungen</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 ist im Cluster, aber kein Knoten des Plans</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Nehmen Sie ihn in den Plan auf, oder geben Sie ihm eine andere Domain; vielleicht hat ein Knoten des Plans eine andere Adresse als geplant</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Er ist Koordinator, %1 aber auch: mehr als ein Cluster</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Vergleichen Sie Domain und Member, öffnen Sie den Cluster-Port in beide Richtungen, und starten Sie dann den kleineren Cluster neu</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Er nennt %1 als Leader der Data-Service-Gruppe, anders als %2: mehr als ein Cluster</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>Vergleichen Sie die Dateien des Knotens mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 existiert nicht</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark läuft auf diesem Knoten für sich allein</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Ein Analyzer, auf dem Spark nicht gestartet ist</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Vergleichen Sie seinen Startbefehl mit dem Runbook, und suchen Sie weiter oben nach Fehlern</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark ist nicht nutzbar: Kein Analyzer hat einen Client gestartet; %1 von %2 Mastern sind bereit</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Starten Sie so viele Analyzer, wie carbon.spark.master.count angibt, in einem Cluster</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Ein Spark-Master läuft auf einem Knoten, der kein Analyzer ist</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Starten Sie ihn mit dem Startbefehl des Runbooks</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Er indexiert, ist aber kein Indexer</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>Ein Indexer, der nicht indexiert</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>Events werden im Einzelmodus verarbeitet: Jeder Receiver veröffentlicht jedes Ergebnis</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>Er wurde kein aktives oder passives Member der Event-Verarbeitung im HA-Modus</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>Vergleichen Sie event-processor.xml mit dem Plan (das-setup diff), und suchen Sie weiter oben nach Fehlern</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>Er ist das aktive Member, %1 aber auch: Ergebnisse werden doppelt veröffentlicht</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Bringen Sie beide in einen Cluster, und starten Sie dann einen von beiden neu</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Keine Zeile zeigt, dass die Stores bereit sind</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Suchen Sie weiter oben nach Fehlern; ein ausgefallener Store hält den Start nicht auf</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>Keine gemeinsame Registry ist eingebunden</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Er committet Artefakte, was nur %1 tun soll</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>ein Knoten mit AutoCommit</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n-mal)</numerusform>
            <numerusform> (%n-mal)</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>HBase-Master</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>ZooKeeper von HBase</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>Inventar, Variablen und Playbooks schreiben, die die Bundles verteilen; fragt nach keinem Passwort</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>README.md im Ordner erklärt, was einzutragen und was auszuführen ist.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>Der Ordner, in den geschrieben wird; er wird angelegt, wenn er fehlt</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>In die Installationsverzeichnisse des Plans schreiben: in alle oder in keines</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>Was dort war, bleibt in das-setup-backup des jeweiligen Installationsverzeichnisse erhalten. Ein Plan, in dem `das-setup check` einen Fehler findet, wird abgelehnt.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Nur dieser Knoten</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>Schreiben, obwohl in einem Installationsverzeichnis ein Server läuft</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Ein ZIP für jeden Knoten schreiben und einen Ordner für den ganzen Cluster</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>Die ZIPs enthalten Passwörter, deshalb können nur Sie sie lesen. das-setup/README.md in jedem ZIP erklärt dem Administrator des Knotens, was zu tun ist, und cluster/RUNBOOK.md, wie der Cluster gestartet wird.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>Das vollständige Pack in jedes ZIP aufnehmen; „source“ im Plan muss dafür ein ZIP sein</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>Eine Zeile je Problem: Schweregrad, Regel, Stelle im Plan, was falsch ist, was zu tun ist. Exit-Code 1: Es gibt einen Fehler.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>hier nicht bekannt: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 erwartet genau einen Wert</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>Siehe `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>Die Plandatei</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>JSON-Datei mit den Passwörtern; nur ihr Besitzer darf sie lesen können</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>Das SQL ausgeben, das die Datenbanken anlegt, oder die fehlenden anlegen</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>Den Cluster als SVG-Datei zeichnen</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>Die SVG-Datei, die geschrieben wird</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Als Unified Diff zeigen, was sich ändern würde</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>Für das, was apply geschrieben hat: Original gegen Geschriebenes und Geschriebenes gegen den jetzigen Stand; Exit-Code 1, wenn seither eine Datei bearbeitet wurde</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (Standard: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Diese Hilfe ausgeben</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Aufruf: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Beispiele:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>Die übliche Reihenfolge:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>ein Plan als Ausgangspunkt; bearbeiten Sie ihn</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>was daran falsch ist</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>ob die Dienste antworten</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>jede Zeile, die sich ändern würde</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>ein ZIP für jeden Knoten</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>ob sie einen Cluster bilden</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>Das Passwort des Kontos für %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Umgebung:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>Passwörter kommen aus der Datei von --secrets, aus der Umgebung oder aus dem Schlüsselbund des Desktops; im Terminal werden Sie danach gefragt.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Exit-Codes:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>erledigt; nichts gefunden</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>die Antwort ist nein: ein Fehler gefunden, eine Prüfung fehlgeschlagen, ein Unterschied</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>der Aufruf oder der Plan ist falsch; nichts wurde verändert</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>Lesen oder Schreiben ist fehlgeschlagen; was dort war, ist noch da</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Richtet aus einer einzigen Plandatei einen Cluster aus WSO2 DAS oder EI Analytics ein: prüft sie, zeigt jede Zeile, die sich ändert, und schreibt ein Bundle für jeden Knoten.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Optionen:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Die Version ausgeben</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>Mehr: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumente:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Konfigurierte Installationsverzeichnisse in einen Plan einlesen und melden, wo sie nicht übereinstimmen</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>Was die meisten Installationsverzeichnisse sagen, kommt in den Plan. Es wird kein Passwort gelesen. Exit-Code 1: Es gibt einen Fehler.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>Den Plan in diese Datei schreiben</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Sekunden, die jedes Ziel brauchen darf</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Die unterstützten Produkte auflisten</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Je eine Zeile: die ID, die ein Plan als „product“ angibt, und der Titel.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Jedes Profil prüfen: Fakten bekannt, Pfade gültig, IDs eindeutig</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>Die Dateien auf den Stand vor der letzten Bereitstellung zurücksetzen</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>Exit-Code 1: Eine Datei wurde seither bearbeitet; der Unterschied wird ausgegeben, und nichts wurde geändert.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>Die Installationsverzeichnisse</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>Nur die Sicherungen der Installationsverzeichnisse auflisten</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Auch Dateien ersetzen, die seither bearbeitet wurden; sie bleiben in der Sicherung erhalten</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Einen vollständigen Plan als Ausgangspunkt ausgeben</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>Tragen Sie dann Ihre eigenen Hosts, Adressen und Namen ein.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha oder custom; Standard ist das erste des Produkts</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>Eine ID, die `das-setup products` auflistet</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>Den Plan und ein kleines Beispiel-Pack dafür in diesen Ordner schreiben</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>Der Ordner %1 lässt sich nicht anlegen.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1 lässt sich nicht schreiben.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>Zu öffnende Seite: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>Es gibt keine Seite %1. Seiten: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>die Ausgabe konnte nicht vollständig geschrieben werden</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: Was vorher dort war, ist hier aufbewahrt</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Geben Sie an, welches es ist: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>Das Produkt, falls es aus den Installationsverzeichnissen nicht hervorgeht; eine ID aus `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>ein Schlüssel ist nicht bekannt; verwenden Sie %1 und %2</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>ist beschädigt: Keine der gesicherten Dateien ist darin genannt</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>kann nicht gelesen werden; führen Sie dies als Besitzer oder als root aus</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>ein anderes das-setup, Prozess %1 auf %2, schreibt gerade in dieses Installationsverzeichnis; versuchen Sie es erneut, wenn es fertig ist. Falls es diesen Prozess nicht gibt, entfernen Sie %3</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>ist beschädigt; nichts wurde an seinen Platz gebracht</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 oder neuer</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>Jedes Bundle auf seinen Knoten bringen</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>Passwörter verschlüsseln</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>Receiver starten</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>Alle Receiver starten</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>Analyzer starten</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Alle Analyzer starten</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>Indexer starten</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Alle Indexer starten</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>Dashboard starten</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>Alle Dashboards starten</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>%1 und gleichartige Knoten starten</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>Sobald in den Logs aller vorherigen „WSO2 Carbon started in“ steht.</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>%1 zuerst: Dieser Knoten legt den Ordner in Subversion an.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>Warten Sie dazwischen nicht.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>Datenbanken anlegen</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>Hostnamen eintragen</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>ist %1, nicht %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 basiert auf Stream Processor: Ab Version %2 enthält sein Analytics-Teil keine der Dateien von Data Analytics Server</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>„%1“ ist weder Data Analytics Server noch ein Produkt, das ihn enthält</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>dieses Pack nennt seine Version nicht; möglich sind: %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>Benutzer und Rechte</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>Gemeinsame Registry</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metriken</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>Verarbeitete Daten</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Events</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>die Ablage der Events</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>muss %1 sein</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>keine HBase-Antwort</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 spricht nicht HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Sehen Sie in die Logs von HBase</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS meldet sich ohne Kerberos bei HBase an</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 ist noch nicht bereit: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Sehen Sie in sein Log: HBase wartet, solange HDFS im Safe Mode ist</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Die Namen der HBase-Server sind bekannt: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Starten Sie ihn: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>Im Plan steht %1. DAS findet den Master über ZooKeeper; nur ports.csv und die Datenquelle nennen den des Plans</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Sehen Sie in das Log des Masters: Er wartet, solange HDFS im Safe Mode ist</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Starten Sie sie. Falls sie schon laufen: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase startet noch: Kein Server stellt den Katalog bereit</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 Region-Server ist bereit</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 Region-Server sind bereit</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase verlangt Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS meldet sich ohne Kerberos bei HBase an: Verwenden Sie ein HBase, dessen hbase.security.authentication simple ist</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>Fügen Sie der Datenquelle WSO2_ANALYTICS_RS_DB_HBASE des Produkt-Packs die Eigenschaft zookeeper.znode.parent hinzu; HBase bleibt, wie es ist</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>nicht die Adresse eines HBase-Servers</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>Falls es ein HA-Nameservice ist, geben Sie den aktiven NameNode als Host:Port an; bei einem Failover bleibt DAS stehen</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>Der NameNode verrät nicht, wer schreiben darf</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 darf in %2 schreiben</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Nur %1 darf in %2 schreiben, wo DAS seine Indizes ablegt</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>Führen Sie DAS auf jedem Knoten als %1 aus oder mit HADOOP_USER_NAME=%1</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>Als %1, wobei ACCOUNT das Konto ist, unter dem DAS auf jedem Knoten läuft: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Nicht geprüft: Die Weboberfläche des NameNode nennt sie nicht</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Nehmen Verbindungen an: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Öffnen Sie die Firewall. Bei einem DataNode, der sich als 127.0.0.1 angemeldet hat, steht in der hosts-Datei der eigene Name neben dieser Adresse: Korrigieren Sie das und starten Sie ihn neu</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>Schreibzugriff</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNodes</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>Verwenden Sie MySQL Connector/J 5.1.49, der auch mit MariaDB funktioniert</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J braucht URL-Parameter</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>Fügen Sie den URL-Optionen %1 hinzu, oder verwenden Sie MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J funktioniert</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Verwenden Sie Connector/J %1 oder neuer</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>Fügen Sie den URL-Optionen useSSL=false hinzu, oder verwenden Sie Connector/J %1 oder neuer</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 lässt sich nicht mit jedem Connector/J öffnen</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 bietet keine TLS-Version an, die Java seit 8u291 akzeptiert</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>Der Treiber lehnt %1 ohne Verschlüsselung ab, bis sich jemand angemeldet hat</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Fügen Sie den URL-Optionen allowPublicKeyRetrieval=true hinzu</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>Der Server bietet Verschlüsselung an; Connector/J 5.1 nutzt sie nur, wenn die URL-Optionen es verlangen</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Verwenden Sie Connector/J 5.1.49 und in den URL-Optionen useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 statt useSSL=false</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 ist %2, und das ist zu breit: Die Tabellen scheitern mit Fehler %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 enthält nur einen Teil der Tabellen: Ein Skript oder -Dsetup wurde abgebrochen</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Löschen Sie %1, und legen Sie die Datenbank neu an, bevor ihr Skript läuft</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>In Benutzernamen bleiben nur lateinische Buchstaben erhalten. Für andere, bevor sie Tabellen hat: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>In Benutzernamen bleiben nur lateinische Buchstaben erhalten: Fügen Sie den URL-Optionen characterEncoding=UTF-8 hinzu</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>Noch ist keine Datenbank vorhanden; die von das-setup angelegten erhalten den passenden Zeichensatz</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>Das Repository enthält schon Dateien: Ein neuer Knoten verliert seine eigenen Ordner gleichen Namens</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>Verwenden Sie für einen neuen Cluster einen leeren Ordner</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, oder legen Sie den fehlenden Ordner selbst an: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>Die Knoten akzeptieren es trotzdem, dieser Test nicht. Lassen Sie diesen Rechner dem Aussteller vertrauen, um den Rest zu testen</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: Der Client der Produkte verlangt 1.7 oder neuer</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Alle Knoten nutzen sie gemeinsam, deshalb muss sie auf %1 liegen.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 enthält keinen MySQL-Treiber</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Ihr Manifest nennt eine andere Bibliothek.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 ist kein OSGi-Bundle: Die Server lassen es weg</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Mit %1 gehen große Events verloren</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Mit %1 lässt sich kein Event speichern</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 scheitert, wo Analytics seine Datensätze schreibt; 8 nicht.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Entfernen Sie die Option</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Er braucht Java 17, und diese Server laufen mit 7 oder 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>Analytics findet keine Einstellungen für die Datenbank, die er meldet.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Verwenden Sie MySQL Connector/J, der auch mit MariaDB funktioniert</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>Analytics findet keine Einstellungen für die Datenbank, die er von sich aus meldet. MySQL Connector/J funktioniert auch mit MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Fügen Sie %1 hinzu</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>In Connector/J 8 und neuer heißt die Treiberklasse anders</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>Das Installationsverzeichnis von %1 hat ein Leerzeichen im Pfad</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>Das Startskript des Servers startet dort nichts und meldet nichts.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Entpacken Sie das Pack in einen Ordner ohne Leerzeichen</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Indexer behandeln Knoten mit derselben ID als einen.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>Das Produkt-Pack wurde schon gestartet: Seine Knoten-ID, %1, wäre die jedes Knotens</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Löschen Sie %1 im Installationsverzeichnis von %2, bevor der Knoten startet</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 hat keinen %2-Treiber</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>In %2, wo diese Version sucht, liegt keine %1-JAR-Datei. Ohne sie lässt sich keine Datenquelle öffnen.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Die Events liegen in %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>das Log stammt von mehreren Containern, darunter %1: Speichern Sie das Log jedes Containers einzeln</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark lauscht auf %1, einer anderen Adresse des Rechners als %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Starten Sie den Knoten mit SPARK_LOCAL_IP=%1 vor dem Startbefehl</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Diese Version nimmt die zuletzt angelegte Netzwerkschnittstelle, etwa docker0: Entfernen Sie sie</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>dieses Pack ist %1, der Plan ist aber für %2; wählen Sie das andere Pack oder das andere Produkt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>der Eintrag „%1“ ist beschädigt: %2; laden Sie das Pack erneut herunter</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Eine Festplatte des Knotens ist voll</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>Ein gewaltsam beendeter Server hat seine Sperre auf einem Index hinterlassen, der seither nicht geschrieben wird</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Eine Tabelle existiert nicht: Das Skript der Datenbank wurde nicht ausgeführt</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Fügen Sie den Optionen der JDBC-URL allowPublicKeyRetrieval=true hinzu</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Alle Verbindungen im Pool einer Datenquelle sind belegt</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Bei einem Start mit -Dsetup steht dies im Log, bevor die Tabellen angelegt sind; es ist harmlos</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Prüfen Sie, ob die DataNodes laufen, ob sie sich mit Adressen angemeldet haben, die andere erreichen, und ob ihr Port offen ist</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Vergleichen Sie rdbms-config.xml mit der des Packs: Eine ältere Kopie kam in ein neueres Pack</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Korrigieren Sie diesen Namen in der hosts-Datei; DAS 3.1.0 und spätere Versionen akzeptieren auch SPARK_LOCAL_IP=ADDRESS vor dem Startbefehl</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Löschen Sie die Datenbank, und legen Sie sie mit CHARACTER SET latin1 neu an</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase war noch beim Starten</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS lässt das Konto dieses Servers nicht schreiben</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Schaffen Sie Platz, und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Legen Sie den Ordner /_data an, und übergeben Sie ihn diesem Konto; alle Knoten laufen unter einem Konto oder mit demselben HADOOP_USER_NAME</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 meldet ein Konto mit einem Schlüssel an, den der Treiber nicht anfordern darf</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Geben Sie im Plan den aktiven NameNode an, schreiben Sie die Dateien neu, und starten Sie den Knoten neu</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Von diesem Knoten aus ist kein DataNode von HDFS erreichbar</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>Nichts zu tun, solange es nicht anhält</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>Erhöhen Sie maxActive der Datenquelle und damit auch max_connections der Datenbank</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Erhöhen Sie das Limit (nofile) dieses Kontos, und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Führen Sie das Skript des Packs auf dieser Datenbank aus, wie im Runbook beschrieben</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark kann seine eigene Tabelle nicht schreiben: Im geltenden Abschnitt der rdbms-config.xml fehlen recordMergeQuery und recordInsertQuery</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark nimmt die Adresse, zu der der Name des Rechners führt, und der Rechner hat sie nicht</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>Stoppen Sie den Knoten, löschen Sie die write.lock, die die Zeile nennt, und starten Sie ihn neu</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>Der NameNode des Plans ist nicht der aktive</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>Das Konto des Servers darf nicht so viele Dateien öffnen, wie er braucht</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>Dem Server ging der Speicher aus, und ein Teil von ihm läuft vielleicht nicht mehr</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>Die Tabellen der Stores passen nicht in eine Datenbank mit utf8 oder utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Dieser Knoten rechnet noch mit einem Member, das nicht mehr da ist; deshalb schlagen seine Skripte fehl</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Warten Sie, bis es Tabellen bereitstellt, was es nicht tut, solange HDFS im Safe Mode ist; starten Sie den Knoten dann neu</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 wird benötigt: Geben Sie es mit --secrets FILE oder auf Nachfrage im Terminal an</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>der externe Spark-Master</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Bleibt das Installationsverzeichnis, wie es ist, läuft der Knoten weiter wie jetzt.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Wenden Sie den Plan an, oder lassen Sie das Installationsverzeichnis unverändert</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>die Art des Datenbankservers</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>die Datenbank</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>die URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>Bei den anderen Knoten liegt diese Datenbank auf einem Server. Das hier funktioniert, geht aber mit dem Knoten verloren.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>Verwenden Sie eine Datenbank auf dem Server</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 bindet %2 doppelt ein</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>Die erste Einbindung steht in Zeile %1. Die Registry startet dann nicht.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Entfernen Sie eine der beiden</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>Gemeinsame Konfigurations-Registry</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>die eingebundene Konfigurations-Registry</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>muss mindestens einen Eintrag enthalten</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>„%1“ ist kein gültiger Name; verwenden Sie Buchstaben, Ziffern, - und _</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 ist nicht bekannt; dieses Programm liest Versionen bis %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>Die Datenbank „%1“ ist auf jedem Knoten eine eigene Datei</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Legen Sie sie auf den Server</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>Der %1-Server hat keinen Host</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>Die Knoten stehen auf mehreren Rechnern und nutzen gemeinsam einen %1-Server.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>Der %1-Server hat keinen Benutzer</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>Keine %1-JAR-Datei angegeben</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Die Packs enthalten keinen %1-Treiber. Ohne ihn lässt sich keine Datenquelle öffnen.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>Der %1-Server hat keinen Service</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>Eine URL nennt einen Service oder eine SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Geben Sie den Service-Namen oder die SID ein</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Verwenden Sie für alle Knoten IP-Adressen oder für alle DNS-Namen.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>der Dienst</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>Trotzdem schreiben?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Mit den Datenbanken, ZooKeeper/HBase, HDFS, SVN und den genannten Hosts verbinden; ändert nichts</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Nur diese, durch Kommas getrennt: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>nichts wurde geändert; --yes beantwortet die Frage</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Eingabetaste: wie dort vorhanden)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>Mailserver für die Alarme angeben</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>Auf jedem Receiver, in %1, wenn Alarme per E-Mail verschickt werden sollen: auf allen derselbe, da jeder zu dem werden kann, der sie sendet.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>API Manager seine Events senden lassen</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>Auf jedem Knoten von API Manager, in repository/conf/api-manager.xml: in &lt;Analytics&gt;, anstelle der Elemente mit diesen Namen. Das Konto ist der eigene Administrator von API Manager; die Analytics-Knoten müssen ihn mit demselben Passwort kennen.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>API Manager die Statistiken lesen lassen</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>Auf jedem Knoten von API Manager, in repository/conf/datasources/master-datasources.xml: anstelle der Datenquelle mit diesem Namen, mit dem Passwort der Datenbank. Starten Sie API Manager danach neu.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Identity Server seine Events senden lassen</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Auf jedem Knoten von Identity Server, in repository/deployment/server/eventpublishers: in IsAnalytics-Publisher-wso2event-AuthenticationData.xml und IsAnalytics-Publisher-wso2event-SessionData.xml, anstelle der Property mit diesem Namen. Benutzername und Passwort darin sind die eines Kontos auf den Analytics-Knoten, bei Auslieferung admin.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Identity Server Anmeldungen und Sitzungen melden lassen</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Auf jedem Knoten von Identity Server, in repository/conf/identity/identity.xml: anstelle der Listener mit diesen Namen. Starten Sie Identity Server danach neu.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Den ESB seine Events senden lassen</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Auf jedem Knoten des ESB, in repository/deployment/server/eventpublishers: in MessageFlowConfigurationPublisher.xml und MessageFlowStatisticsPublisher.xml, anstelle der Property mit diesem Namen. Benutzername und Passwort darin sind die eines Kontos auf den Analytics-Knoten, bei Auslieferung admin.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Den ESB Statistiken erfassen lassen</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>Auf jedem Knoten des ESB, in repository/conf/synapse.properties: anstelle der Zeile mit diesem Namen. Starten Sie den ESB danach neu.</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Statistiken von API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>die Statistiken von API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>Orte der IP-Adressen</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>die Orte der IP-Adressen</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 wurde abgebrochen: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>Der Plan nennt keinen Server für %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>Tabellen: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>sie sind leer</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%1 von %2 Datenbanken fehlen, und %3 darf sie nicht anlegen: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>Konto und Datenbanken wurden nicht geprüft</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>Installieren Sie hier Java, und wählen Sie im Plan die JAR-Datei des Treibers</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 nimmt Verbindungen an</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 benötigt ein neueres Java als das dieses Rechners</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Wählen Sie einen Treiber, der zum Java der Knoten passt</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 öffnet %2 nicht als %3: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>Die Server werden denselben Treiber, dieselbe URL und dasselbe Konto verwenden: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 öffnet %2 nicht innerhalb von %3</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 öffnet jede Datenquelle: %2 %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Die URL-Optionen schalten die Verschlüsselung aus</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>Geben Sie in den URL-Optionen mit sslrootcert das Zertifikat der Zertifizierungsstelle an, oder setzen Sie sslmode=require</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 wird zugelassen</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 hat die Anmeldung von %2 begonnen und dann nicht mehr geantwortet: nicht fertig innerhalb von %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Prüfen Sie die Last des Servers und was zwischen diesem Rechner und dem Server liegt, oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>dasselbe oder Schlimmeres bei %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>In der Datenbank %1, als ihr Besitzer: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 hat kein Schema %2 für %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 darf in %2 keine Tabellen anlegen</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 darf %2 der %3 Tabellen in %4 nicht lesen und schreiben</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Lassen Sie einen Administrator das SQL von das-setup databases ausführen oder ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>Benutzernamen verlieren in %1 Buchstaben</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Legen Sie sie mit ENCODING &apos;UTF8&apos; TEMPLATE template0 neu an, bevor sie Tabellen haben</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Noch ist keine Datenbank vorhanden</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>Geben Sie den Primärserver an, keinen Standby-Server; oder fügen Sie den URL-Optionen targetServerType=primary hinzu, dann findet ihn der Treiber</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 kennt ON CONFLICT nicht, womit Spark und der Event Store Tabellen aktualisieren</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Verwenden Sie PostgreSQL 9.5 oder neuer</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Ein Standby-Server, den der Treiber übergeht</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Setzen Sie max_connections in postgresql.conf auf %1, und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Verwenden Sie PostgreSQL JDBC 42.2.29 mit Java 8 auf den Knoten. Für Java 7 gibt es keinen passenden Treiber: Führen Sie dort SET password_encryption = &apos;md5&apos; aus, geben Sie dem Konto sein Passwort erneut, und tragen Sie in pg_hba.conf md5 ein</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>Hier kann sich jeder Treiber anmelden</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>Das Konto hat ein SCRAM-Passwort, das nicht jeder Treiber kennt</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 kennt keine SCRAM-Passwörter, und das Konto hat eines</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 meldet sich mit dem SCRAM-Passwort des Kontos an</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>Er benötigt Java 8 auf den Knoten</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 ist eine Rolle, die sich nicht anmelden darf</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Lassen Sie einen Administrator ALTER ROLE ... LOGIN dafür ausführen</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 lässt %1 von diesem Rechner aus nicht zu</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Tragen Sie die Adressen aller Knoten in pg_hba.conf ein, zum Testen auch die dieses Rechners, und laden Sie die Konfiguration des Servers neu. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Erhöhen Sie max_connections oder das Limit des Kontos oder der Datenbank. Der Server meldet: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 lässt derzeit niemanden zu: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Warten Sie, bis er gestartet ist, und testen Sie dann erneut</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Lassen Sie es einen Administrator tun oder das Recht dazu erteilen</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Geben Sie den Primärserver an, keinen Standby-Server</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 kennt das Konto nicht: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Lassen Sie es zuerst von einem Administrator anlegen: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 ist kein PostgreSQL-Server: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>Prüfen Sie den Port; der von PostgreSQL ist standardmäßig 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>Schalten Sie ssl auf dem Server ein, oder setzen Sie sslmode=prefer in den URL-Optionen</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>Es kam keine verschlüsselte Verbindung zu %1 zustande: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>Prüfen Sie Zertifikat und ssl_min_protocol_version des Servers</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 verlangt das Passwort von %2 so, dass es unterwegs jeder lesen könnte; es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Tragen Sie in pg_hba.conf scram-sha-256 oder md5 statt password ein, oder schalten Sie ssl auf dem Server ein</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Sehen Sie im Fehlerprotokoll des Servers nach</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>Prüfen Sie beides und ob der Server neben Windows-Anmeldungen auch eigene zulässt</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>Machen Sie es dort zum Mitglied von db_owner</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>Lassen Sie einen Administrator das SQL von das-setup databases ausführen</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>Die Konten dürfen in jeder Datenbank Tabellen anlegen</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Benötigt Java und die JAR-Datei des Treibers im Plan</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible endete ohne eine Meldung</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>Auf %1 bleiben die Passwörter in %2 im Klartext</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager und alle Knoten verwenden sie gemeinsam; sie muss also auf %1 liegen.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>Die Konfigurations-Registry der Knoten kommt nach /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>Das Produkt, dessen Events hierher kommen, hat dort seine eigene: In einer gemeinsamen Datenbank würde jedes die des anderen ändern.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 und %2 würden E-Mails auf verschiedene Weise senden</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>Der aktive Receiver sendet die Alarme, und jeder kann dazu werden.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Tragen Sie in output-event-adapters.xml auf beiden denselben Mailserver ein</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>Löschen Sie sie, und legen Sie sie mit CHARACTER SET latin1 neu an: Ihre Tabellen erscheinen Minuten später</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>Suchen Sie weiter oben nach einem Fehler der Datenquellen, und vergleichen Sie stats-datasources.xml mit dem Plan: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>Die Datenbank für die Statistiken von API Manager ist nicht in latin1, daher lassen sich ihre Tabellen nicht anlegen</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Die Spark-Skripte finden keine Datenbank für die Statistiken von API Manager</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 wird benötigt, da sich %2 damit anmeldet: Geben Sie es auf der Seite „Datenbanken“ oder mit --secrets FILE an</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Mit --create: auch die Skripte des Packs in Datenbanken ausführen, die keine Tabellen haben</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>Eine Seite über den Cluster zum Weitergeben schreiben</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>Sie enthält die Zeichnung, die Knoten mit Adressen und Ports, Datenbanken und Dienste und was wann in Installationsverzeichnisse auf diesem Rechner geschrieben wurde. Sie enthält kein Passwort.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>Die zu schreibende HTML-Datei</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n Host ist SSH noch nicht bekannt. Vertrauen Sie ihm?</numerusform>
            <numerusform>%n Hosts sind SSH noch nicht bekannt. Vertrauen Sie ihnen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>Wiederherstellen, was der letzte Rollout geändert hat? Server, die er gestartet hat, werden gestoppt; die, die vorher liefen, starten mit ihren alten Dateien neu.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>es wurde nichts geändert; --new-keys vertraut neuen Hosts</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Die Knoten nur prüfen und melden, was auf jedem getan würde, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>Nur von jedem Knoten aus prüfen, ob er bereit ist: Java, Speicherplatz, Uhr, Namen, Ports, Limits und ob er die anderen und alle Dienste erreicht</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Datenbanken und Tabellen sind vorhanden: sie nicht vor dem ersten Start anlegen</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Hosts, die SSH noch nicht kennt, ohne Rückfrage vertrauen; ein geänderter Schlüssel wird immer abgelehnt</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>Einmal, im Ordner cluster, dort, wo der %1-Client und irgendein Installationsverzeichnis vorhanden sind. Das legt auch die Tabellen an und fragt einmal nach dem Passwort.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>Das macht jeden Server zu einem Dienst von systemd. Ab seinem nächsten Start wird er mit systemctl gestartet und gestoppt.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>Dann ist niemand da, der das Passwort des Keystores eingibt: Legen Sie es in einer Datei password-persist ab.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>Server nach einem Neustart des Rechners wieder starten lassen</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>An jeden Receiver reihum</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>An den ersten, der antwortet</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Events senden</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>Die Receiver-URL eines Event Publishers oder des DataPublisher in einem eigenen Programm, je nach Protokoll. Dazu gehört ein Konto der Knoten.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>nginx vor die Dashboards schalten</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>Oder HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Jemand anderes legt gerade ihre Tabellen an; versuchen Sie es erneut, wenn das erledigt ist</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Sie enthält vielleicht nur einen Teil ihrer Tabellen: Löschen Sie sie, dann wird sie neu angelegt</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 hat dort kein Schema, in dem sich Tabellen anlegen lassen</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>Tabellen von %n Datenbank angelegt</numerusform>
            <numerusform>Tabellen von %n Datenbanken angelegt</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>Datenbanken und Tabellen werden angelegt</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 würde den Cluster verlassen: Dessen Name oder die Art, wie seine Member zusammenfinden, ändert sich, und Server des alten und des neuen finden nie zusammen. Stoppen Sie alle Server, und starten Sie den Rollout dann erneut</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: Der Server wird gestoppt, und seine Dateien werden wieder die des Packs</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>startet mit den alten Dateien neu</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>startet neu, da er anders gestartet wird</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>startet neu: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; solange übernimmt kein anderer Knoten seine Arbeit</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>läuft unverändert weiter</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>läuft weiter und liest %1 beim nächsten Start</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>wird ersetzt</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>steht nicht mehr im Plan</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>bleibt, wie er ist</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Er läuft wieder mit seinen alten Dateien</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>Die Datei fehlt oder ist keine JAR-Datei.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>Er kann ein Bundle bekommen, aber von hier aus lässt sich nichts auf ihn schreiben.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Die Installationsverzeichnisse von %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 haben keinen %2-Treiber</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Geben Sie den ganzen Pfad ein</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Jeder kennt es: Nur die Rechte der Datei schützen den Schlüssel.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Wählen Sie ein unterstütztes Produkt</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Wählen Sie das Pack eines unterstützten Produkts</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>Den Ordner der Indizes in HDFS anlegen</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>Einmal, als Superuser von HDFS, für das Konto, unter dem die Server laufen. Es muss auf jedem Knoten dasselbe sein, oder HADOOP_USER_NAME ist für alle gesetzt.</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: umbenannt, da der Plan nichts mehr mit diesem Namen hat</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 auf %2 bleibt dem dortigen Administrator überlassen; er speichert das SQL unten als %3 und führt aus: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>%1 aus `das-setup bundle` macht auch das und legt die Tabellen an</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Anlegen, was auf dem Server fehlt; sonst wird dort nichts geändert. Für Oracle und SQL Server wird ausgegeben, was deren Administratoren ausführen</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: nur der symbolische Link dorthin hat sich geändert</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>ein symbolischer Link auf %1 ist nicht möglich</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 oder 8 und JAVA_HOME für das Konto, unter dem der Server läuft</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, entpackt und noch nie gestartet</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>Jeden Knoten vorbereiten</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Falls dies Kopien sind, tragen Sie im Plan ein, wo die Installationsverzeichnisse liegen; sonst verwenden Sie einen symbolischen Link</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Die Datenbanken von %1 legt der dortige Administrator an, mit %2 aus den Bundles. Sobald sie da sind, rollen Sie erneut aus, ohne Datenbanken anzulegen</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>wurde beim letzten Rollout herausgenommen und bleibt gestoppt: Rollen Sie einen Plan aus, der ihn enthält, um ihn zurückzubringen</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 kann Secure Vault nicht verwenden</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>Ihr ciphertool.sh braucht %1, was in wso2/analytics/conf fehlt.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Auf Secure Vault verzichten</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Mehr Spark-Master als Analyzer: %1 für %2</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>%1 von %2 anderen</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>Es gibt keine Regel %1. `das-setup explain` listet alle Regeln auf.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>Eine Regel von check erklären oder alle Regeln auflisten</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>Zeigt, wie sich das Produkt, die Datenbank oder der Client hinter der Regel verhält und woher das bekannt ist.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>Die ID einer Regel, wie check sie ausgibt</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n Knoten steht nicht im Plan. Seinen Server stoppen und seine ursprünglichen Dateien wiederherstellen?</numerusform>
            <numerusform>%n Knoten stehen nicht im Plan. Ihre Server stoppen und ihre ursprünglichen Dateien wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>Alle Knoten werden geprüft, bevor einer geändert wird. Wo ein Installationsverzeichnis fehlt, wird das Pack entpackt. Es werden alle Knoten konfiguriert oder keiner; fehlende Datenbanken und Tabellen werden angelegt; dann starten die Knoten in ihrer Reihenfolge. Wo Server laufen, wird gemeldet, was sich auf welchem Knoten ändert, und die Server, bei denen es nötig ist, starten nacheinander neu; einer, der nicht beitritt, bekommt seine alten Dateien zurück. Knoten, die nicht mehr im Plan stehen, werden gestoppt, sobald Sie zustimmen. Strg+C bricht nach dem laufenden Schritt ab, und derselbe Aufruf macht dort weiter. Exit-Code 1: Ein Knoten kam nicht ans Ziel; seine Zeile sagt, warum.</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>ist ein symbolischer Link, den das-setup dort nie anlegt; entfernen Sie ihn</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>gehört einem anderen Benutzer; schreiben Sie es für sich allein, als dieser Benutzer oder als root</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>der Pfad von %1 findet verschiedene Passwörter in %2, und ciphertool.sh würde nur eines behalten. Schreiben Sie für jedes einen eigenen Pfad</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault enthält diese Geheimnisse nicht. Sie bleiben im Klartext: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 ist in Secure Vault als %2 abgelegt, und der Server würde weiterhin dort danach suchen. Schalten Sie Secure Vault ein, gehen Sie mit `das-setup restore --force` zurück oder entfernen Sie svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>Warten Sie vor dem allerersten Start der anderen, bis im Log von %1 „Cluster initialization completed“ steht.</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>enthält die Dateien eines anderen Plans, %1; wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 hat nur eine IPv6-Adresse, und die Server laufen mit IPv4</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>Verschlüsselung wurde zuerst angeboten und jetzt nicht mehr</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 verlangt das Passwort von %1 jetzt auf schwächere Weise als zuerst; es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Vergewissern Sie sich, dass dies Ihr Server ist. Tragen Sie in pg_hba.conf für alle Datenbanken dieselbe Methode ein</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 verlangt ein Passwort, das unterwegs jeder lesen könnte; es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Lassen Sie svnserve CRAM-MD5 oder DIGEST-MD5 anbieten, oder verwenden Sie https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>läuft mit den alten Dateien weiter</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 ist eine IPv6-Adresse; die Server laufen nur mit IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>Ihr Startskript setzt -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>Geben Sie die IPv4-Adresse ein</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>Ein anderer Server hat die leere Benutzerdatenbank gleichzeitig gefüllt</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Starten Sie diesen Server noch einmal</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Stoppen Sie das Programm, das ihn belegt, und starten Sie den Server neu; oder geben Sie dem Knoten einen anderen Port-Offset</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Der Web-Port ist belegt; deshalb erreicht niemand die Management Console dieses Servers</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>Entfernt die Sicherungen, die wiederhergestellt wurden; sie enthalten noch Passwörter</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>das Schema</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 ist die Treiberklasse von %2, nicht von %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>Geben Sie den Datenbankbenutzer ein</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>Geben Sie den Repository-Benutzer ein</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Eine andere Bereitstellung ist noch nicht fertig (%1). Trotzdem fortfahren?</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>seine Dateien ändern sich</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>startet mit geänderten Dateien neu</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>die vorherigen Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>stoppt, und die vorherigen Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 hat „%2“, braucht aber „%3“</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Setzen Sie dort „%1“</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Laden Sie die Datei von %2 herunter und tragen Sie sie in den Plan ein</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Lädt fehlende JARs mit Maven herunter und fügt sie hinzu</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>Ersetzen Sie auf jedem ESB-Knoten diese Zeile in conf/synapse.properties. Starten Sie dann den ESB neu.</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 ist ein Einzelserver</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Fügen Sie für einen Cluster einen zweiten Knoten hinzu</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 zählt nur für das Quorum</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup ändert weder diesen Server noch die Mitgliederlisten.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>der Datenbank-Host</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>der Datenbank-Port</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>der Datenbankbenutzer</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>Der Download hat eine falsche Prüfsumme</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven ist fehlgeschlagen. Den Grund zeigt: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Publisher</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>Dashboard-Benutzer</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>Verwenden Sie getrennte Datenbanken nur für einen neuen Cluster</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup verwaltet keine %1-Datenbanken</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>Nur %1 würde verwendet</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>Geben Sie einen Host ein oder eine JDBC-URL mit %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 lehnt selbstsignierte Zertifikate ab</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>Ergänzen Sie die JDBC-URL um encrypt=true oder encrypt=false</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>Der Plan behält die jedes Knotens bei. Ein neuer Knoten würde nicht beitreten.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Ein Tabellenname ist für diese Oracle-Version zu lang</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Zugriff vom Datenbankserver verweigert: Benutzer, Passwort oder Host falsch, oder ein Secure-Vault-Eintrag fehlt</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>Fügen Sie das Treiber-JAR laut README des Bundles hinzu und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>Vergleichen Sie KeyAlias in carbon.xml mit keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>Harmlos, während der passive Knoten startet</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>Importieren Sie das Serverzertifikat in die client-truststore.jks des Clients</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Erhöhen Sie den Oracle-Parameter PROCESSES</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>Eine Seite einer Verbindung vertraut dem Zertifikat der anderen nicht</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark wurde beendet, etwa nach einem Datenbankausfall</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>Der JDBC-Treiber fehlt</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>Der Datenbankserver ist vom Knoten aus nicht erreichbar</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>Der Datenbankserver hat zu viele Verbindungen</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>Der Schlüsselalias aus carbon.xml fehlt möglicherweise im Keystore</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>Servicename oder SID existiert auf dem Oracle-Server nicht</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Verwenden Sie Oracle 12.2 oder neuer</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Dieser Knoten hat auf einen ausgeschiedenen Indexer gewartet</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>Übersprungen; %1 beantwortet die Frage: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Bei %n weiteren Host des Clusters anmelden?</numerusform>
            <numerusform>Bei %n weiteren Hosts des Clusters anmelden?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>Passwort für sudo auf %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>Übersprungen: %1 braucht ein Passwort für sudo oder einen anderen SSH-Benutzer</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Meldet sich ohne Nachfrage bei den anderen Mitgliedern an</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>Ein Skript ausgeben, das auf einem Knoten einen Snapshot erstellt</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>Ein Snapshot enthält die Konfiguration ohne Passwörter. `das-setup import` liest ihn.</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 übernimmt die Einstellungen von %2, dessen Dateien nicht auf diesem Rechner liegen; stellen Sie über SSH bereit, oder geben Sie einen Snapshot von %2 an</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Wie auf %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 wird nicht kopiert, weil %2 andere Rollen hat</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 ist bereits installiert; erstellen Sie Bundles ohne das vollständige Pack</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 läuft nicht</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>Stellen Sie den Plan bereit, um ihn zu starten</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>der Snapshot ist unvollständig oder wurde bearbeitet; erstellen Sie ihn neu</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>enthält mehrere Server; übergeben Sie snapshot.sh das Verzeichnis eines davon</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 hat seine Konfiguration verloren; wählen Sie den Knoten, dessen Einstellungen er übernimmt (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 ist ein neuer Knoten; wählen Sie ein Produkt-Pack</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>Das Mitglied %1 wurde nicht importiert</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Importieren Sie erneut, und geben Sie auch seine Adresse an</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>kein Knoten wurde importiert</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>betreibt Server mehrerer Cluster; geben Sie einen davon an: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>kein Server dieses Clusters wurde gefunden</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 übernimmt die Einstellungen von %2, aber das ist kein anderer Knoten</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 würde mit den ursprünglichen Dateien beginnen</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Ihm würden die Keystores, User Stores und JARs der anderen fehlen.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Einstellungen von %1 übernehmen</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>Lassen Sie jeden neuen Knoten die Einstellungen eines laufenden Knotens übernehmen (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 kann nicht übersprungen werden: Ein neuer Knoten übernimmt seine Einstellungen</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>startet zusammen mit allen anderen neu, weil sich das Datenbankpasswort ändert</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 liegt auf einem anderen Host, %2; stellen Sie über SSH bereit, oder erstellen Sie Bundles</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Geben Sie eine Heap-Größe wie 4g oder 2048m ein</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java startet nicht mit weniger als %1; geben Sie eine größere Heap-Größe ein</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>SVN-Clientbibliotheken, wie in README.md jedes Bundles beschrieben</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>&amp;Server</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>Worin die Datenbanken liegen. URL, Treiber, Namen und Anweisungen richten sich danach.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>Der Rechner des Datenbankservers, in der URL jeder Datenquelle. Jeder Knoten muss ihn unter diesem Namen erreichen: Mit localhost würde jeder einen eigenen Server suchen. Mehrere für die Ausfallsicherung stehen hintereinander, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>P&amp;ort</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>Der Port des Datenbankservers, in denselben URLs.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>Ben&amp;utzer</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Braucht alle Rechte an diesen Datenbanken, von jedem Knoten aus.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>&amp;Dienst</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>Der Dienst, den der Listener des Servers kennt, in jeder URL. Eine SID wird als :SID geschrieben.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Insta&amp;nz</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Eine benannte Instanz von SQL Server, in jeder URL anstelle des Ports. Lassen Sie das Feld leer für die an diesem Port.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>UR&amp;L</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>Die JDBC-URL jeder Datenquelle, mit den Optionen des Treibers. Ein Passwort gehört nicht hinein.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>Datenban&amp;k</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>Die Datenbank der Events, in der URL von WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase-Ma&amp;ster</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>Name und Port des Masters: hbase.master in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>Der Port auf all diesen Hosts, üblicherweise 2181. Setzt hbase.zookeeper.property.clientPort in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS-&amp;NameNode</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, Name und Port des NameNode: fs.default.name in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>&amp;Datenordner</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>dfs.data.dir in analytics-datasources.xml: wo die Hadoop-Rechner ihren Teil von HDFS ablegen, wie es in deren eigener Konfiguration steht.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>Repository-U&amp;RL</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>SvnUrl in der carbon.xml jedes Knotens. Ein Knoten, der sie nicht erreicht, erhält nichts von dem, was bereitgestellt wird.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Ben&amp;utzer</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>SvnUser in der carbon.xml jedes Knotens. Ohne Schreibrecht wird nichts committet.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>&amp;Mandanten-ID an die URL anhängen</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>SvnUrlAppendTenantId in der carbon.xml jedes Knotens. Sonst teilen sich alle Mandanten einen Ordner, und ihre Artefakte vermischen sich.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>AutoCommit in carbon.xml: für diesen Knoten ein, für alle anderen aus. Stellen Sie nur hier bereit; was auf einem anderen Knoten bereitgestellt wird, bleibt dort.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>Cluster-&amp;Domain</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>Die Domain des Clusters in der axis2.xml jedes Knotens. Ein Knoten mit einer anderen startet, tritt aber nie bei.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>Passwörter verschlüsseln (Secure &amp;Vault)</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>In die Konfigurationsdateien kommen Aliasse statt der Passwörter. Führen Sie ciphertool.sh auf jedem Knoten vor dem ersten Start aus.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark-&amp;Master</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>carbon.spark.master.count in der spark-defaults.conf der Analyzer. Spark wartet, bis so viele Analyzer laufen: Mit einer zu hohen Zahl startet es nie.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>Symbolischer &amp;Link</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>carbon.das.symbolic.link in der spark-defaults.conf der Analyzer. Wo der Link fehlt oder woandershin führt, findet Spark die Bibliotheken des Servers nicht. Lassen Sie das Feld leer, wenn alle Installationsverzeichnisse denselben Pfad haben.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>&amp;Zustand der Event-Verarbeitung speichern</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Setzt die Persistenz in event-processor.xml der Receiver. Ihre Dateien in cep_persistence löscht der Server nie.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Ein kurzer Name, etwa receiver1. Er benennt das Bundle und in jeder Liste den Knoten; in keiner Datei des Produkts steht er.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>localMemberHost in axis2.xml und eine Zeile in der Memberliste aller anderen Knoten. Mit localhost oder einer Adresse, die die anderen nicht erreichen, bleibt der Knoten allein.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Cluster-Port</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>localMemberPort in axis2.xml; der Offset verschiebt ihn nicht. Er muss zwischen allen Knoten offen sein, und zwei Knoten unter einer Adresse brauchen verschiedene.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Port-Offset</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Offset in carbon.xml, wird zu den Ports des Servers addiert. Knoten auf einem Rechner brauchen Offsets, bei denen keine zwei Ports zusammenfallen; sonst startet der zweite Knoten nicht.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Heap-Größe</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Setzt -Xmx in wso2server.sh, etwa 4g oder 2048m. Leer bleibt die vorhandene Größe.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Hostname</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>HostName in carbon.xml: der Name in den Links, die Benutzer und Clients erhalten. Wo er sich nicht auflösen lässt, führen sie ins Leere.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Management-Hostname</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>MgtHostName in carbon.xml: der Name der Management Console.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>Die eigene Registry des Knotens: WSO2_CARBON_DB in master-datasources.xml. Zwei Knoten mit derselben Datenbank verderben einander die Registry. Sie wird nicht verwendet, solange die Seite „Datenbanken“ jede Registry im Installationsverzeichnis lässt.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Installationsverzeichnis</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>Der Ordner auf dem Knoten mit dem entpackten Produkt-Pack (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>Einstellungen von</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Für einen neuen oder verlorenen Knoten: der Knoten, dessen Konfiguration, Keystores und JARs er erhält.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>Die SVN-Clientbibliotheken in %1 verwenden</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>Die Heap-Größe von %1 ist ungültig: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java braucht mindestens 256m, um den Server zu starten.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 braucht SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 brauchen SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Nimmt Events entgegen und speichert sie; wird mit -receiverNode gestartet.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Macht gespeicherte Events durchsuchbar; wird mit -indexerNode gestartet.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Führt die Spark-Skripte aus; wird mit -analyzerNode gestartet.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Zeigt den Benutzern die Ergebnisse.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>Der Port der Management Console, aus dem Offset berechnet.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>„%1“ ist keine Zahl</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 wird berechnet</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>„%1“ ist weder ja noch nein</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Legen Sie dort den Ordner .subversion an, und machen Sie diesen Benutzer zum Eigentümer</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Erhöhen Sie im Plan die Heap-Größe dieses Knotens, und stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>Der SVN-Client kann nicht in den Home-Ordner des Server-Benutzers schreiben</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>startet zusammen mit allen anderen neu; die Datenbank muss das vorige Passwort annehmen</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 würde nicht beitreten: Der Plan behält die Mitgliedschaftseinstellungen von axis2.xml, die in der Originaldatei fehlen. Wählen Sie den Knoten, dessen Einstellungen er übernimmt (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>Die Datenquelle %1 in %2 wird nicht geändert; tragen Sie eine neue Adresse oder ein neues Passwort auch dort ein</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8 und JAVA_HOME für das Konto, unter dem der Server läuft</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>Auch in %1, Zeile %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 meldet sich als %2, steht aber als %3 in den Listen</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Korrigieren Sie diese Zeile oder die Mitgliederlisten</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 enthält Data Analytics Server, wird aber noch nicht unterstützt</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Legen Sie für einen neuen Knoten die Tabellen von Hand an und fügen Sie den Treiber hinzu</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: In axis2.xml fehlen die Mitgliedschaftseinstellungen des Clusters</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>Der Server, der für das Quorum zählt, steht nicht im Plan</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Wenn Sie die Domain oder eine Adresse ändern, ändern Sie sie auch dort</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Knoten, die schon liefen, behalten ihre Konfigurations-Registry in der alten Datenbank</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>Die lokale Registry merkt sich die Einbindung.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>Verwenden Sie das Original-Pack. Importieren Sie für installierte Knoten deren Snapshots</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>Ein Zertifikat ist abgelaufen</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>Ein Zertifikat wurde für einen anderen Hostnamen ausgestellt</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>Ein Skript liest eine Ereignistabelle, die es nicht gibt</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>Ein Index ist zu lang für die Seitengröße von DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>Verbinden Sie sich mit dem Namen im Zertifikat, oder ersetzen Sie das Zertifikat</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>Legen Sie die Datenbank mit einer Seitengröße von 32 K an</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Stellen Sie auf beiden Receivern dieselben Ausführungspläne bereit</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>Stellen Sie den Stream dieser Tabelle bereit, oder entfernen Sie das Skript</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Lesen Sie die Ursache unter dieser Zeile, oder schalten Sie JDBC-Reporting in metrics.xml aus</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>Ersetzen Sie es im Keystore und in den Truststores der Clients</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>Testen Sie das Passwort aus der Konfiguration mit keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>Die Datenbank hat die Metriken abgelehnt. Ereignisse sind nicht betroffen</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>Dem passiven Knoten fehlen Ausführungspläne des aktiven</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>Das Passwort eines Keystores ist falsch</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>Die Registry kann ihre Datenbank nicht verwenden</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 fehlt; verwenden Sie --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Starten Sie die anderen Knoten dieser Rolle. Wenn sie laufen, starten Sie diesen neu</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>heute %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>gestern</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>vorhanden</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>hat %n Tabelle</numerusform>
            <numerusform>hat %n Tabellen</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>seither geändert</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>wird getestet</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>noch nicht vorhanden</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%1 von %2 noch nicht vorhanden</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>alle vorhanden</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>vollständig</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>gesperrt</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>nicht nötig</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>nicht besucht</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>heute, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>gestern, %1</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>Eine frühere Bereitstellung wurde unterbrochen. Stellen Sie sie zuerst wieder her: Wählen Sie auf der anderen Registerkarte „Auf diesem Rechner“</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 über URL</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>Test %1 von %2 läuft. Sie können weiterarbeiten.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>Seit dem Test um %1 geändert</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>Um %1 abgebrochen. %2</translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 kommt doppelt vor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>„%1“ ist keine Rolle</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rollen</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>Spalte %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>nicht getestet: abgebrochen</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>%n Datenbank erstellen...</numerusform>
            <numerusform>%n Datenbanken erstellen...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Einstellung kopieren</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>%1 weitere dieser Art</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 ist nicht als Produkt-Pack verwendbar</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Wählen Sie ZIP-Datei oder Ordner des Produkt-Packs. Sie können auch ohne es fortfahren.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Erkannt an bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>Welche Version hat dieses Pack?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Seine Dateien passen zu mehreren Versionen.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>Das steht für mehr als %1 Knoten</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>Eine Zahl fehlt</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>Der Bereich hat kein Ende</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>Der Bereich endet vor seinem Anfang: %1 ist kleiner als %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>Zur Klammer „]“ fehlt die öffnende</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>Die Klammer „[“ ist nicht geschlossen</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 und %2 teilen sich die Datenquelle %3; geben Sie beiden dieselbe Datenbank und denselben Benutzer</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>Die Benutzerverwaltung in %1 wird nicht geändert; tragen Sie eine neue Adresse oder ein neues Passwort auch dort ein</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>Das Passwort von %1 bleibt in %2; setzen Sie ein neues dort</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 enthält noch die alte Adresse %2; ändern Sie sie dort, wenn sie diesen Knoten meint</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>Der Keystore %1 wird nicht kopiert; kopieren Sie ihn von %2</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>Der Host %1 wird nicht verwendet</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>Die Datenbanken haben eigene JDBC-URLs.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>Ändern Sie den Host in diesen URLs</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>-Xms ist hier keine Zahl; ändern Sie die Heap-Größe in dieser Datei</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>Diese Datei ist kein Text: Sie wird als Ganzes ersetzt.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Diff der Datei</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>Pack nicht lesbar</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Wählen Sie ein anderes Pack</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Pack nicht unterstützt</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Wählen Sie ein unterstütztes Pack</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Version des Packs nicht bekannt</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>Wählen Sie die Version des Packs</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>Pack nicht gefunden</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>Im Pack fehlt %1, das die Tabellen anlegt: Geben Sie als „source“ das ganze Pack an, wie es heruntergeladen wurde</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, bei Zeichen %2</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>fehlt; kopieren Sie die Datei aus dem originalen Produkt-Pack</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>ist keine reguläre Datei; ersetzen Sie sie durch die Originaldatei</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>root cannot switch to the owner of this folder; run das-setup as that user</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was deployed to or restored in the meantime; nothing was changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the symbolic links</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each start needs the file password-tmp. See section 5 of the runbook.</source>
        <translation type="unfinished">Jeder Start braucht eine Datei password-tmp: Abschnitt 4 des Runbooks. {5 ?}</translation>
    </message>
    <message>
        <source>not all nodes returned a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The snapshots of the plan were not updated (%1). Import the cluster again to update them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To avoid them, give all analyzers the same installation folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing was changed, because another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uses the installation folders on this computer instead of SSH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings for the hosts, as in settings.yml of `das-setup ansible`</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes nodes without asking. With --local: deploys even if a server runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run it again to undo the deployment before. If files were edited since, it changes nothing. The options --list, --force and --remove-restored are for folders on this computer. Exit code 1: a node failed, or files were edited.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a symbolic link that leads out of the installation folder; replace it with its target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>; fix the cause, then run das-setup undo again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was edited after an interrupted deployment; run das-setup undo here to see the differences</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an earlier deployment was interrupted; run das-setup undo first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>; not all files were restored (%1): fix the cause, then run das-setup undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 needs passwords that its snapshot lacks; run `das-setup deploy --local` on the node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs the passwords and keystores of %2; deploy over SSH, or create its snapshot with the option --with-secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>correct this setting: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its step was not awaited, and may still be running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the same command again to continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its deployment history in das-setup-backup is damaged, so it is unknown what to undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo&quot; on each node, or deploy the previous plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it with --fetch-jars</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. If its server still runs, stop it there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or run `das-setup deploy --local` on its host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see what is missing, unzip the bundle on the node and run &quot;node.sh check&quot;.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy each zip to its node, then run this there. It keeps a backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only needed if node.sh has no permission to create them. Run as root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add them to /etc/hosts on every node, or to DNS. If a host cannot resolve its own name, &quot;node.sh check&quot; prints one more line.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: `das-setup deploy --local` would write &quot;%2&quot;</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: `das-setup deploy --local` would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the settings as a YAML mapping of Ansible variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give %1 a plain value. DAS Setup cannot evaluate templates or encrypted values in connection settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set ansible_port to a number from 1 to 65535</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the password, or set ansible_become_password in the settings file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start its SSH server, or set the port as ssh.port in the plan or in your SSH configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The program ssh failed to start: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host sent too much output</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH and the bundles create such links.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It could be mistaken for an option or an Ansible template.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name without spaces, braces or a leading hyphen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains a placeholder of a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This part stayed on the node, because it could be a secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: das-setup deploy --local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Run das-setup test on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check address, port and firewall. Run das-setup test on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Run das-setup test on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit with das-setup test</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the plan again: das-setup deploy --local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Run das-setup test on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: das-setup deploy --local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test the connection with das-setup test. Compare the datasource with cipher-text.properties</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test the user with das-setup test. After a conflict, empty deployment/server and restart the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The bundles are ready. Continue with %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To check that events arrive, run the command &quot;status&quot; with --event.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compares the plan with the snapshots, the installation folders on this computer, the last deployment over SSH from this computer, or the original files. Exit code 1: there are differences.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>tries it on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commands:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders or snapshots of all nodes, or their parent folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 targets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service, and one for each other check: status, service, target, result, fix. Exit code 1: a test failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan</source>
        <translation type="unfinished">Planen</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys two nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. Exit code 1: a node is not running, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>, not seen: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Active</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Standby</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war and accepts the administrator&apos;s password, or open the table %1 in the console&apos;s Data Explorer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation type="unfinished">Anmelden</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Index</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the executor&apos;s log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Free at least 2 GB for logs, indexes and Spark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A deployment to this node has not finished (%1). Wait until it ends, or deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no response</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or send the test event from a computer in the network of the nodes. The event does not use the SSH jump host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reached</source>
        <translation type="unfinished">Erreicht</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation type="unfinished">Konfiguriert</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation type="unfinished">Beigetreten</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed</source>
        <translation type="unfinished">Fehlgeschlagen</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restarts to join the other indexers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop all nodes, then run the same command again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restarted, because it had dropped out of the group of indexers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces. With two pairs, every event counts twice. Send events only to receivers: other nodes acknowledge them too, but discard them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maven cannot reach its repository; check the network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No response</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the active node fails, the standby node takes over.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ZooKeeper: %1 of %2 responded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Event store</source>
        <translation type="unfinished">Event Store</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 commits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Download %1 (%2) with --fetch-jars</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Download them with --fetch-jars</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the IP address of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give this ID to the indexer that has replaced the former one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged first at %2 and last at %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check where log4j.properties sends the log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose its log with --logs %1=FILE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait until it has stopped, then start it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Testing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test outdated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tested at %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compared with the files that were last read from the nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compared with the last deployment from this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n files</source>
        <translation type="unfinished">
            <numerusform>%n Datei</numerusform>
            <numerusform>%n Dateien</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation type="unfinished">
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>Complete cluster configuration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n more changes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied</source>
        <translation type="unfinished">Kopiert</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Accepted events were not stored, or not indexed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that all indexers and the event store run, and read the cause below this line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If you have removed both, or have cancelled a test event, nothing needs to be done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run das-setup test, which checks the privileges and the server&apos;s settings. If it passes, compare rdbms-config.xml with the original file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start that analyzer, and open Spark&apos;s ports between the analyzers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the former name of the command status. Exit code 1: a node has an error or no log. Exit code 3: a log cannot be read, or all logs are missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only one dashboard node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a second dashboard node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: the product pack was unpacked in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: has moved to %2 with its settings, node ID, index and applications. %3 remains for undo; do not start its server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A restarting receiver loses events. Close its event ports with a temporary firewall rule until it stores events again?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The event ports stay open during restarts. To close them, use --close-event-ports.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move these nodes to their new installation folders: %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keeps clients away from each restarting receiver with a temporary firewall rule. This needs root on the hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. Restore it, or remove security/keystore from the plan to create a new key pair</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep the keystore private, and back it up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault and WSO2&apos;s publishers keep working.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keystore: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificate: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Names: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a keystore and its certificate file beside the plan, and enters the keystore in the plan. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. This command needs Java&apos;s keytool.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node has returned from %1 to %2. Enter that folder in the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Restore %2, or use --secrets FILE or %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secure Vault has encrypted these passwords with the node&apos;s current key, and a different key cannot decrypt them. Enter them here as plain text in square brackets, with the new keystore password. Then deploy, and encrypt them again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it with `das-setup keys`</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The applications in %1 are not copied, because the snapshot of %2 does not list them; create it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the plan to move the node, or enter its current installation folder in the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The program ansible-playbook is not installed on this computer. Install the package ansible-core, or run `pipx install ansible-core`</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A temporary firewall rule keeps Thrift and binary clients away from each restarting receiver. Events can still be lost if a client&apos;s queue fills up, or if they arrive in another way.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>While a receiver restarts, the events of up to a minute can be lost without an error. Closing the event ports prevents most of that.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events can be lost until the receivers run again. Stop the clients first if every event counts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Searches can miss events for a while, and a running Spark script can fail.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation type="unfinished">Die Knoten werden konfiguriert</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Updating the snapshots</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot return with its old index node ID, which %2 uses now. Move its installation folder away, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: unpack the product pack there, or choose its zip</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stop the server of %1 first: it runs in %2, and moves to %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot be given to the owner of %1; deploy as that user</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node has moved here from %1; undo that over SSH, or run &quot;sh das-setup/node.sh undo&quot; in this folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node has moved to %1; use that folder instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; these files also change: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot move to %2 while the database password changes. Deploy the new password first, with the previous installation folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>returns to %1 with its previous settings and its current index and applications; enter that folder in the plan afterwards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their consoles redirect to port 443, so allow the addresses of your administrators where the comment says so.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install the bundles with the cluster&apos;s key pair first. The command asks for the keystore password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>moves from %1 to %2 with its settings, node ID, index and applications; the old folder remains for undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some files differ between the node and the new pack. Read %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the public name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation type="unfinished">der Port des Load-Balancers</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or set eventStore.keepDays in the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set eventStore.keepDays in the plan, which purges only the tables of raw events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the change with `das-setup diff`</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secure Vault needs an RSA key, and the keystore has none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>EC and DSA keys cannot encrypt, so ciphertool.sh fails.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a keystore with an RSA key, or turn Secure Vault off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key usage of the certificate does not let Secure Vault encrypt</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ciphertool.sh fails with &quot;Wrong key usage&quot;.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request a certificate whose key usage includes dataEncipherment. Otherwise turn Secure Vault off, or set it up by hand with a separate key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events every night. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Use InnoDB instead of MyISAM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. Group replication and many managed MySQL services refuse MyISAM. Existing tables stay unchanged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pu&amp;blic name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names (plan key &quot;hosts&quot;)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the address under Host names, or in /etc/hosts on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable download of DAS Setup. Details: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the stores use InnoDB: set eventStore/innoDb to true in the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables with invisible keys: das-setup databases PLAN --create --tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server belongs to a Galera cluster, but some tables have no primary key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names (plan key &quot;hosts&quot;)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install FreeTDS and the Qt SQL driver QODBC (on Debian: tdsodbc and libqt6sql6-odbc). The portable download cannot use them, and signs in only with Java and the JDBC driver of the plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failover time is not a number of seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Then run `das-setup keys`</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run `das-setup keys` to create a key pair for this cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With this keystore in the plan, run `das-setup keys` to convert it to JKS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This needs the keystore password and Java&apos;s keytool.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purging is off, so the event store grows without limit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 and %2 both open %3 and %n more ports</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Set security/ownAdminLogin, so that a password is generated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply admin.password with every deployment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add it under Host names. For an HA nameservice, enter the active NameNode as hdfs://host:port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start or restart any node. The receivers connect again when a node joins the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, run `das-setup keys --renew` and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create tables...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will move to new folders</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The server of a node stops while it moves, one node at a time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drop the database, then run das-setup databases --create --tables, which adds the keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run das-setup test, which names the setting that is needed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run das-setup test, which names the tables and the statement that corrects them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::AllIssues</name>
    <message>
        <source>All issues</source>
        <translation>Alle Probleme</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>alle bereitgestellten Dateien</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>wird vor dem Wiederherstellen geprüft</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>Wiederherzustellende Dateien</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>No</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Modified since</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::BackupsTarget</name>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>Wiederherzustellende Knoten</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>Änderungen an&amp;zeigen</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Die Sicherungen werden gelesen</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>Die Sicherungen können nicht gelesen werden</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>Wählen Sie die wiederherzustellenden Knoten aus</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Ak&amp;tualisieren</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>DAS Setup erstellt vor jeder Bereitstellung eine Sicherung.</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>Über SSH werden die Server zuerst gestoppt. Um das rückgängig zu machen, stellen Sie erneut bereit.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 hat bearbeitete Dateien: %2. Auch sie werden wiederhergestellt; die bearbeiteten Fassungen bleiben in das-setup-backup.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>%1 übersprin&amp;gen</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>Bearbeitete Knoten übersprin&amp;gen</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>Wiederherzustellende Dateien: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n Knoten auf die Dateien von vor %1 zurückgesetzt</numerusform>
            <numerusform>%n Knoten auf die Dateien von vor %1 zurückgesetzt</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>Die Knoten wurden nicht wiederhergestellt</translation>
    </message>
    <message>
        <source>Last deployment: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Undo the last deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The selected nodes get their previous files. Repeat this to undo earlier deployments.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore nodes...</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %n nodes...</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restoring %n nodes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes are restored in one step, which cannot be stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>%n Knoten wiederherstellen?</numerusform>
            <numerusform>%n Knoten wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the last deployment (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation type="unfinished">&amp;Wiederherstellen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>To apply the plan again, use the Deploy tab.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Bundles</source>
        <translation>Bundles</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Bundle</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>Ordner für die Bundles</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>Knoten-Bun&amp;dles</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>Bundles enthalten Passwörter. Geben Sie sie nur auf einem sicheren Weg weiter.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>Die Bundles wurden nicht erstellt</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Bundle %1 von %2 wird erstellt: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>Jedes Bundle enthält dann den ganzen Server und lässt sich auf einem leeren Rechner entpacken.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>%n Bundle er&amp;stellen</numerusform>
            <numerusform>%n Bundles er&amp;stellen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n Bundle</numerusform>
            <numerusform>%n Bundles</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>%n Bundle und der Ordner cluster werden erstellt</numerusform>
            <numerusform>%n Bundles und der Ordner cluster werden erstellt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n Bundle erstellt</numerusform>
            <numerusform>%n Bundles erstellt</numerusform>
        </translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>Vollständige Packs (je %1)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>Vollständige Packs: braucht das ZIP des Packs</translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished">neu</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation type="unfinished">ersetzt Stand %1</translation>
    </message>
    <message>
        <source>Creates one zip per node, for someone else to install.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished">Größe</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation type="unfinished">Wählen Sie ein Produkt-Pack</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation type="unfinished">Wählen Sie einen Ordner</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation type="unfinished">Geben Sie den vollständigen Pfad des Ordners ein</translation>
    </message>
    <message>
        <source>Bundles are created from the original files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation type="unfinished">&amp;Anzeigen</translation>
    </message>
    <message>
        <source>Cannot open the runbook</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation type="unfinished">Runbook</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation type="unfinished">Was dafür Platz machen musste, bleibt erhalten, mit ~ am Ende des Namens.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation type="unfinished">Wo die Dateien auf diesem Rechner angelegt werden. Von selbst gelangt nichts auf die Knoten.</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation type="unfinished">&amp;Wählen...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation type="unfinished">&amp;Ordner</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation type="unfinished">Gestoppt. Nichts wurde erstellt</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation type="unfinished">Der Ordner ist wie zuvor.</translation>
    </message>
    <message>
        <source>The bundles (%1) contain passwords. Share them only over a secure channel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The nodes also need %n jars that the bundles lack.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeSummary</name>
    <message>
        <source>Go to %1</source>
        <translation type="unfinished">Zu „%1“</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not compared, because the product pack is missing.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the new %1 password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The nodes have another %1 password than you entered.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The nodes keep their passwords.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Deploy asks for %n passwords.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n Datei</numerusform>
            <numerusform>%n Dateien</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>ersetzt</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
vorher: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished">Änderungen</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation type="unfinished">Knoten, Datei oder Wert suchen</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation type="unfinished">Lässt im Baum nur, was diesen Text enthält. Die Eingabetaste führt zum Baum, Esc zeigt wieder alles.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation type="unfinished">Ordnung des Baums</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation type="unfinished">Gruppiert die Änderungen nach Knoten oder nach Datei.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation type="unfinished">Nach Knoten</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation type="unfinished">Nach Datei</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation type="unfinished">&amp;Passwörter anzeigen</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation type="unfinished">Beim Verlassen der Seite werden sie wieder verborgen.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation type="unfinished">Vorherige Änderung (Umschalt+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation type="unfinished">Nächste Änderung (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation type="unfinished">Diff dieser Datei kopieren</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation type="unfinished">Diff der Datei</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation type="unfinished">auf %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation type="unfinished">Diese Datei kommt hinzu. Sie ist kein Text: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation type="unfinished">Diese Datei wird ersetzt. Sie ist kein Text.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation type="unfinished">Änderung %1 von %2</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Deploy page, and changes nothing. Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking connects over SSH and changes nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Observed at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation type="unfinished">&amp;Knoten prüfen</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server stops, and does no work until it has started again. This can take several minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>End of the log of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nodes not checked yet</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>The state is not known</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dashboard: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The default user is admin, with the password admin.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy settings for &amp;publishers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2): %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;start...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading log...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in as the administrator, usually admin. The password is under Nodes, Security.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies the administrator&apos;s password to the clipboard.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::ClusterTasks</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation type="unfinished">Passwort für sudo auf %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>Verb&amp;indung testen</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Strg+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>Test ab&amp;brechen</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Erneut &amp;testen</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>Noch nichts zu testen</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Geben Sie das Passwort ein, um die Verbindung zu testen.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Noch nicht getestet</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>Mit Warnungen bestanden.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>Einige Tests wurden übersprungen.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>Alle Tests bestanden.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Kopiert: %1</translation>
    </message>
    <message>
        <source>The test failed.</source>
        <translation type="unfinished"></translation>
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
        <translation>Änderung eines Datenbanknamens</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>Der Name der Datenbank in der JDBC-URL. Verwenden Sie für jeden Zweck eine eigene Datenbank.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>H2-Datei auf jedem Knoten</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>nichts zu tun</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>Zweck</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>Der Server, auf dem sie liegt. Aus der Liste wählen: Alt+Pfeil nach unten.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>Der Datenbankbenutzer. In Oracle ist das das Schema mit den Tabellen.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>Das dieses Kontos. Lassen Sie es leer, wenn es das obige ist. Es bleibt im Arbeitsspeicher, nie im Plan.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>Änderung eines Datenbankbenutzers</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>wie oben</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>Lokale Registry (eine pro Knoten)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>eine je Knoten</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>Verschieben einer Datenbank</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Pass&amp;wort</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>%n Datenbank auf %1 anlegen?</numerusform>
            <numerusform>%n Datenbanken auf %1 anlegen?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>&amp;Anlegen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>Die Datenbanken werden angelegt. Sie können weiterarbeiten.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>Datenbankserver und Datenbanken des Clusters.</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, %n Server</numerusform>
            <numerusform>%1, %n Server</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>Diese ent&amp;fernen</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Was darauf liegt, kommt auf die erste der übrigen</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>Verbindung hin&amp;zufügen</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Zu einem weiteren Server, für einige der Datenbanken</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Eigener Benutzer für &amp;jede Datenbank</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Jede Datenbank bekommt einen eigenen Benutzer. Zeilen ohne Passwort verwenden das obige.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>eigene Datenbankbenutzer</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>ein Benutzer für alle Datenbanken</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>S&amp;QL anzeigen</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL, das die Datenbanken anlegt</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>Jede auf der Verbindung, die Sie wählen</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>In Oracle ist jede Datenbank ein Benutzer (Schema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>weitere Verbindung</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>Entfernen einer Verbindung</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>%n Datenbank anlegen?</numerusform>
            <numerusform>%n Datenbanken anlegen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>%n &amp;Datenbank erstellen...</numerusform>
            <numerusform>%n &amp;Datenbanken erstellen...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>Der Test ändert nichts.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n Datenbank erstellt.</numerusform>
            <numerusform>%n Datenbanken erstellt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, then test the connection. The table lists the databases. &quot;Create&quot; adds the missing databases and their tables. If the databases are on several servers, add connections. Passwords are not saved in the plan, but you can save them in the keyring. Tests change nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Empty databases get the tables from the product pack, if it has them. Nothing else changes on the server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the tables?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Missing databases are created, and empty databases get the tables from the product pack. Tables without a primary key get an invisible one. Nothing else changes on the server.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::DeployModel</name>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>done</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>Bereitstellen</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>Auf den Knoten bereitstellen oder Dateien erstellen, die jemand anderes bereitstellt.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, heute %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Bereitstellung läuft</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Geben Sie das Passwort für %1 ein</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>S&amp;ubversion-Passwort</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>&amp;Anzeigen</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>W&amp;eiter</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>Sch&amp;ließen</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>Beheben Sie %n Fehler im Plan</numerusform>
            <numerusform>Beheben Sie %n Fehler im Plan</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>&amp;%1-Passwort</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>Beheben Sie %n Fehler im Plan, um ihn bereitzustellen</numerusform>
            <numerusform>Beheben Sie %n Fehler im Plan, um ihn bereitzustellen</numerusform>
        </translation>
    </message>
    <message>
        <source>View</source>
        <translation>Was die Seite zeigt</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Aktuell</translation>
    </message>
    <message>
        <source>Over SSH, Ansible on this computer configures all nodes or none, then starts them in order. It signs in with your SSH key or password. You can stop and resume at any time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer. Press Enter in a row to choose its folder. DAS Setup keeps a backup. Either all nodes change or none. A node bundle is a zip with the changed files, a script that deploys them, and one that restores the previous files. The cluster folder contains the runbook and the SQL. Bundles contain passwords, so only you can read them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Open folder</source>
        <translation>&amp;Ordner öffnen</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>Ab&amp;brechen</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Wenn Sie abbrechen, bleibt nichts Angefangenes zurück.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>DAS Setup wurde während einer Bereitstellung beendet</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>Der laufende Schritt endet von selbst; das kann einige Minuten dauern. Stellen Sie dann erneut bereit, um fortzusetzen.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>%1 ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Später</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>Hält bereitgestellte Artefakte über ein Subversion-Repository auf allen Knoten gleich.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 committet</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>Ein Knoten committet, was Sie auf ihm bereitstellen, alle anderen checken es jede Minute aus. Zwei committende Knoten kämen sich in die Quere. Das Passwort bleibt im Arbeitsspeicher und, wenn Sie es wünschen, im Schlüsselbund des Desktops.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Ein Knoten committet, alle anderen checken jede Minute aus.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Keiner</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Pass&amp;wort</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SVN-C&amp;lient-Bibliotheken</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Stellen Sie Artefakte auf diesem Knoten bereit, üblicherweise einem Receiver.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>Nichts wurde committet.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>Änderung des Deployment Synchronizers</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>SVN-Client-Bibliothek wählen</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java-Archive (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>neue SVN-Client-Bibliothek</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN-Client-Bibliotheken</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>&amp;Auswählen...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>SVN-Client-Bibliothek zum Hinzufügen wählen</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit und Trilead (JAR-Dateien). Produkt-Packs enthalten sie nicht.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>Entfernen einer SVN-Client-Bibliothek</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Review page downloads them. Without a network, choose them here.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::DiagramToolBar</name>
    <message>
        <source>S&amp;top test</source>
        <translation>Test ab&amp;brechen</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>Alle &amp;testen</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Die Verbindungen des ganzen Plans testen (Strg+T)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>E&amp;xportieren...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, für Webseiten und Editoren...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>&amp;PNG, für Dokumente und E-Mails...</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>Mit Knoten und Datenbanken, zum Weitergeben</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>Bericht als &amp;HTML...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Zeichnung des Clusters</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>Änderungen an %1 vor dem Schließen speichern?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>Ohne Speichern s&amp;chließen</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>&amp;Weiter bearbeiten</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>Benutzerhandbuch</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>Zeilen %1 bis %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>Hier legen Receiver die Events ab, die Analyzer und Indexer lesen.</translation>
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
        <translation>&amp;HBase, mit Indexdateien in HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>&amp;HBase</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>Für große Event-Mengen. Braucht einen laufenden Hadoop-Cluster.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Eine weitere Datenbank auf dem Server der vorigen Seite.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>&amp;ZooKeeper-Quorum</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>Änderung des ZooKeeper-Quorums</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>Änderung des Event Stores</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>Setzt hbase.zookeeper.quorum in analytics-datasources.xml. Trennen Sie die Hosts mit Kommas.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase ist für große Event-Mengen und braucht einen laufenden Hadoop-Cluster; dessen Hosts antworten mit Namen, die jeder Knoten auflösen können muss. Für einen Test oder wenige Events genügt %1.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>Alle Knoten nutzen sie gemeinsam. Die Server legen ihre Tabellen beim ersten Start an.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Der Ordner, in dem die Hadoop-Hosts HDFS-Daten ablegen.</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>Behoben: %1</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation type="unfinished">Erweitert</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>Änderung von %1</translation>
    </message>
</context>
<context>
    <name>das::GeneratedPasswords</name>
    <message>
        <source>Save the plan first. Its passwords are saved when the plan is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation type="unfinished">Das Passwort wird im Schlüsselbund gespeichert, nicht im Plan.</translation>
    </message>
    <message>
        <source>The password is saved in %1, which only you can read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::HomeRestore</name>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>Sie haben vielleicht alte und neue Dateien zugleich. Stellen Sie die vorherigen Dateien wieder her.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Wiederherstellen</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Später</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>Die Dateien wurden nicht wiederhergestellt</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>Wenn Sie die vorherigen Dateien wiederherstellen, bleiben die bearbeiteten in der Sicherung.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>Trotzdem &amp;wiederherstellen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>Die Bereitstellung auf %n Knoten wurde unterbrochen</numerusform>
            <numerusform>Die Bereitstellung auf %n Knoten wurde unterbrochen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n Datei wurde seit dem Schreiben bearbeitet</numerusform>
            <numerusform>%n Dateien wurden seit dem Schreiben bearbeitet</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>frühere Bereitstellung unterbrochen</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>dort läuft ein Server: Prozess %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>wird geändert</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>Die Installationsverzeichnisse werden gelesen</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>Die Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>Stellen Sie zuerst die unterbrochene Bereitstellung wieder her</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Eine frühere Bereitstellung wurde unterbrochen</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Wiederherstellen</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1 kann nicht geändert werden</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Erneut &amp;lesen</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>Eine Sicherung bleibt in das-setup-backup jedes Installationsverzeichnisses.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>Bereit&amp;stellen</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, Prozess %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. Stoppen Sie sie zuerst: Ein laufender Server würde alte und neue Werte zugleich verwenden.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>&amp;Trotzdem fortfahren</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>Knoten %1 von %2 wird vorbereitet: %3</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>Die Bereitstellung ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>&amp;Wiederherstellen...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n Knoten kann nicht geändert werden</numerusform>
            <numerusform>%n Knoten können nicht geändert werden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n Knoten hat vielleicht alte und neue Dateien zugleich. Stellen Sie zuerst die vorherigen Dateien wieder her.</numerusform>
            <numerusform>%n Knoten haben vielleicht alte und neue Dateien zugleich. Stellen Sie zuerst die vorherigen Dateien wieder her.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>%n Knoten wird geändert</numerusform>
            <numerusform>%n Knoten werden geändert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Auf %n Knoten bereit&amp;stellen</numerusform>
            <numerusform>Auf %n Knoten bereit&amp;stellen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n Server läuft</numerusform>
            <numerusform>%n Server laufen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>Auf %n Knoten bereitgestellt</numerusform>
            <numerusform>Auf %n Knoten bereitgestellt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>%n Knoten wiederherstellen?</numerusform>
            <numerusform>%n Knoten wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the interrupted deployment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the zip of the product pack, which is unpacked into this folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The folder has changed since the review</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no folder chosen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>will be unpacked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Files</source>
        <translation type="unfinished">Dateien</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In&amp;to DAS_HOME folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the folders again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a parent folder for all nodes, or a folder in each row. The paths on the hosts stay as they are in the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The product pack is unpacked into %n folders first.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The chosen folders match the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Review changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose &amp;parent folder...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each node uses the folder with its name in it. Missing folders are unpacked from the product pack.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation type="unfinished">Änderung von %1</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n files changed. You can undo this deployment on the Backups tab.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. No node was configured</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All nodes still have their previous files. Folders that were already unpacked remain.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop the server in %1 before the node moves</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>moves from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes installation folders on this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A node that moves takes its settings, node ID, index and applications along. Its old folder remains for undo.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>Änderung eines Hosts</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>%n neuer Host</numerusform>
            <numerusform>%n neue Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>eingefügte Hosts</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>Entfernen eines Hosts</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>Entfernen von Hosts</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>Der Name, den Hadoop einem Host gibt. Er kommt in die hosts-Datei jedes Bundles; ein Knoten, der ihn nicht auflösen kann, erreicht den Event Store nicht.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>Die Adresse dieses Hosts, wie die Knoten sie erreichen.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Hostnamen</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>Noch keine Hostnamen</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Jeder Knoten muss jeden Hadoop-Host auflösen können, über DNS oder über seine hosts-Datei.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>Jeder Knoten muss diese Namen auflösen. Das Runbook nennt sie für seine hosts-Datei.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>Host hinz&amp;ufügen</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>Einfü&amp;gen</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Zeilen einer hosts-Datei oder Namen und Adressen aus einer Tabellenkalkulation</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>Ent&amp;fernen</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>%n feh&amp;lenden Namen hinzufügen</numerusform>
            <numerusform>%n feh&amp;lende Namen hinzufügen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n Hinweis</numerusform>
            <numerusform>%n Hinweise</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>keine Probleme</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>Ergebnis des Imports</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>Alles &amp;kopieren</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n Knoten importiert</numerusform>
            <numerusform>%n Knoten importiert</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. Prüfen Sie den Plan und speichern Sie ihn.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup verwaltet diese Einstellungen nicht und ändert sie nie.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Wo</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Settings that are not managed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::IssueStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weiterer</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>%n Problem</numerusform>
            <numerusform>%n Probleme</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>Probleme auf dieser Seite</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, die erste von %2 Stellen</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>Speichern Sie diese JARs in Ihrem Ordner Downloads</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>Im &amp;Browser öffnen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>Download der JARs</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>Abbrechen (%1 von %2 fertig)</translation>
    </message>
    <message>
        <source>Downloads the missing JDBC drivers and SVN client libraries.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Download</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment installs it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation type="unfinished">Zertifikat</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All nodes get this keystore. Keep it private, and back it up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each node keeps the key that it has.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key pair is created beside the plan when you reach the Review page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is valid until %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message>
        <source>%1 was not started</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log of %1 cannot be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password of the DAS user %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>Knoten &amp;hinzufügen</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>Ausgewählte Knoten duplizieren</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>Ausgewählte Knoten entfernen</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>Nach unten ausfüllen, hochzählend</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>Zeilen einfügen</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Ausgewählte Zellen kopieren</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>Knoten hinzufügen</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>%n Knoten duplizieren</numerusform>
            <numerusform>%n Knoten duplizieren</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>%n Knoten entfernen</numerusform>
            <numerusform>%n Knoten entfernen</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>%1 verschieben</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>%n Knoten verschieben</numerusform>
            <numerusform>%n Knoten verschieben</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>nach unten ausfüllen</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>%n Zeile einfügen</numerusform>
            <numerusform>%n Zeilen einfügen</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>Änderung von %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>Änderung von %n Knoten</numerusform>
            <numerusform>Änderung von %n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>Clear the selected cells</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>Die Knoten werden geprüft</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>Die Knoten konnten nicht geprüft werden</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>Vergleichen Sie die Hostschlüssel und vertrauen Sie ihnen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n Knoten ist nicht erreichbar</numerusform>
            <numerusform>%n Knoten sind nicht erreichbar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>%n Knoten wird geprüft</numerusform>
            <numerusform>%n Knoten werden geprüft</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>Prüft Voraussetzungen und Verbindungen jedes Knotens. Nichts wird geändert.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Erneu&amp;t prüfen</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n unbekannter Hostschlüssel</numerusform>
            <numerusform>%n unbekannte Hostschlüssel</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>Vergleichen Sie die Fingerabdrücke in der Tabelle mit denen der Hosts.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>Ver&amp;trauen</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>Diese Kn&amp;oten überspringen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n Knoten hat Probleme</numerusform>
            <numerusform>%n Knoten haben Probleme</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>Wählen Sie einen Knoten aus und drücken Sie Enter für Einzelheiten.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n Knoten ist bereit</numerusform>
            <numerusform>%n Knoten sind bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>Die Server starten Gruppe für Gruppe, jede, sobald die vorherige beigetreten ist.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>Das dauert etwa %n Minute.</numerusform>
            <numerusform>Das dauert etwa %n Minuten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>Prüfen Sie die Knoten, um fortzufahren</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>&amp;Knoten prüfen</translation>
    </message>
    <message>
        <source>Nodes not checked yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>This affects %n nodes.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cannot sign in to %n nodes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>Ziehen Sie eine Nummer, um ihre Zeile zu verschieben</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>Änderung von %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Noch keine Knoten</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>Eine Zeile für jeden Server. Die Adresse kommt in die Memberliste jedes anderen Knotens; nehmen Sie also eine, die alle erreichen, nicht localhost. Der Cluster-Port ist der von Hazelcast; zwei Knoten unter einer Adresse brauchen verschiedene. Der Offset wird zu den Ports des Servers addiert, etwa HTTPS 9443. Installationsverzeichnis ist der Ordner, in den das Produkt auf diesem Knoten entpackt ist. Tippen Sie in mehrere ausgewählte Zeilen zugleich, oder fügen Sie Zeilen aus einer Tabellenkalkulation ein.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>Rollen und Ports</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>Namen, Pfade</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Was die Seite zeigt</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Erweitert</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>von %n Analyzer</numerusform>
            <numerusform>von %n Analyzern</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>Knoten schließen sich nur mit Membern derselben Domain zusammen.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Ein Master ist aktiv, die anderen sind im Standby. Verwenden Sie höchstens einen je Analyzer.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>Derselbe Pfad auf jedem Knoten, jeweils auf das eigene Installationsverzeichnis.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>Receiver im HA-Modus setzen ihre Abfragen nach einem Neustart fort.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>Verschlüsselt die Passwörter in den Konfigurationsdateien. Jeder Start braucht das Keystore-Passwort.</translation>
    </message>
    <message>
        <source>One row per node. A range such as 192.0.2.[21-27] in a cell fills the rows below it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a node, or paste rows from a spreadsheet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Security</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>seconds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produkt-Pack</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Pack einer anderen Version</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>Das Produkt-Pack wird gelesen</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Wählen Sie ein Pack der geplanten Version</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>Das Produkt-Pack, wie heruntergeladen, in der Version der Knoten.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>ZIP oder Ordner von WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Produk&amp;t-Pack</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>&amp;ZIP wählen...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>Ordner wählen...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Produkt-Pack wählen</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>ZIP-Dateien (*.zip);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>Ordner des Produkt-Packs wählen</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>Wahl des Produkt-Packs</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>Erkannt</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>%1 wird gelesen</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 erkannt</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>Der Plan ist für %1, das Pack aber %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Wählen Sie ein anderes Pack, oder ändern Sie die Version im Plan.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>%1 &amp;verwenden</translation>
    </message>
</context>
<context>
    <name>das::PasswordChange</name>
    <message>
        <source>Test and use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The service whose password has changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the %1 password too. The test needs it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Testing the password...</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the password on its server first. DAS Setup signs in with it, and the next deployment writes it to the nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test failed, so the nodes keep their password. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This computer could not sign in, so the nodes keep their password.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>Passwort verbergen</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Passwort anzeigen</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Das Passwort in jeder Datenquelle oder in Secure Vault. Es wird nicht im Plan gespeichert. Strg+E zeigt es an.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Setzt SvnPassword in carbon.xml oder in Secure Vault. Es wird nicht im Plan gespeichert. Strg+E zeigt es an.</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it, or Ctrl+G in the empty field to generate one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PastePopover</name>
    <message>
        <source>Paste rows</source>
        <translation>Zeilen einfügen</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>%n Zeile einfügen</numerusform>
            <numerusform>%n Zeilen einfügen</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>Die erste Zeile des Kopierten benennt die Spalten. Nichts ändert sich, bevor Sie zustimmen.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>Die erste Zeile sagt, wohin jede Spalte kommt. Nichts ändert sich, bevor Sie zustimmen.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>&amp;diesen Knoten ändern</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>unter neuem Na&amp;men hinzufügen</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>Kursive Werte wurden aus dem Namen und den anderen Knoten erzeugt.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Spalte</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>abgeleitet</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>New</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>%1 hin&amp;zufügen, %2 ändern</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n &amp;Knoten ändern</numerusform>
            <numerusform>%n &amp;Knoten ändern</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>%n Knoten hin&amp;zufügen</numerusform>
            <numerusform>%n Knoten hin&amp;zufügen</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>Wenn ein Name schon vorhanden ist:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>Wo schon ein Knoten vorhanden ist:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>Entfer&amp;nen</translation>
    </message>
</context>
<context>
    <name>das::PlanDrawing</name>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished">Nichts wurde geschrieben.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation type="unfinished">
            <numerusform>%n Verbindung</numerusform>
            <numerusform>%n Verbindungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation type="unfinished">
            <numerusform>%n Dienst</numerusform>
            <numerusform>%n Dienste</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation type="unfinished">%1 Passwort fehlt: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation type="unfinished">&amp;Zum Knoten</translation>
    </message>
    <message>
        <source>%1, used by all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation type="unfinished">&amp;Zum Dienst</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation type="unfinished">Erstellt mit %1 %2, %3</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation type="unfinished">Bericht exportieren</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation type="unfinished">Zeichnung exportieren</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation type="unfinished">%1-Datei (*.%2)</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation type="unfinished">Export läuft</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation type="unfinished">Als %1 exportiert</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation type="unfinished">%1 lässt sich nicht schreiben</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Publishes the dashboards on port 443. DAS Setup does not test it.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>Pläne (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>Der Plan lässt sich nicht öffnen</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>Plan öffnen</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>Der Plan lässt sich nicht speichern</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Plan speichern</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>Ein neuer Plan</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 hat nicht gespeicherte Änderungen</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>Das Programm endete, bevor sie in eine Datei geschrieben wurden.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>Wiede&amp;rherstellen</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Verwerfen</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 wurde seit dem Öffnen auf der Festplatte geändert</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>Speichern überschreibt diese Änderungen. Um beide Fassungen zu behalten, verwenden Sie „Speichern unter“.</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>E&amp;rsetzen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>full path of the product pack</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>New plan</source>
        <translation>Neuer Plan</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Geändert, nicht gespeichert</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>Gespeichert %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Noch nicht gespeichert</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>Domain nach dem Plan benannt</translation>
    </message>
    <message>
        <source>Click Download on the Review page</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Renew certificate on the Security tab of the Nodes page</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security tab of the Nodes page</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>Wählen Sie ein unterstütztes Produkt</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produkt-Pack</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Fügen Sie dem Plan Knoten hinzu</translation>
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
        <translation>Eigenständige Analytics</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>Analytics eines anderen Produkts</translation>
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
        <translation>Teil von Enterprise Integrator</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>Pro&amp;dukt</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>Versio&amp;n</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>Was auf den Knoten läuft. Davon hängt ab, welche Dateien geändert werden und wie sich die Knoten die Arbeit teilen können.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>Die Version auf den Knoten.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>Wahl des Produkts</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>Vorhandenen Cluster importieren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>Import läuft. Sie können weiterarbeiten.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>Der Plan übernimmt den Wert, den die meisten Knoten haben. Unterschiede werden zur Prüfung aufgeführt.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>%n Knoten importieren</numerusform>
            <numerusform>%n Knoten importieren</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>Installationsverzeichnisse</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>&amp;Ordner hinzufügen...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup ändert nichts auf den Knoten und importiert keine Passwörter.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>Oder fügen Sie das Installationsverzeichnis jedes Knotens hinzu. Sie können auch Ordner oder Snapshots hierher ziehen.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>Der SSH-Benutzer und die Adresse eines Knotens. DAS Setup findet die anderen. Ist sein Server gestoppt, hängen Sie das Verzeichnis an: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>Passwort für sudo</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>Das sudo-Passwort auf den Knoten. Es wird nicht gespeichert.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>Ein &amp;Knoten, über SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>Über&amp;springen</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Geben Sie das Passwort für sudo auf %1 ein.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n unbekannter Hostschlüssel. Ihm vertrauen?</numerusform>
            <numerusform>%n unbekannte Hostschlüssel. Ihnen vertrauen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Bei %n weiteren Host des Clusters anmelden?</numerusform>
            <numerusform>Bei %n weiteren Hosts des Clusters anmelden?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>Geben Sie USER@HOST ein, oder fügen Sie je Knoten ein Installationsverzeichnis hinzu.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Vertrauen</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>SSH password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::RememberCheck</name>
    <message>
        <source>Save in &amp;keyring</source>
        <translation>Im &amp;Schlüsselbund speichern</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>Für diesen Benutzer und Server gespeichert.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>Der Schlüsselbund ist gesperrt oder nicht verfügbar. Das Passwort wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>Das Passwort wird im Schlüsselbund gespeichert, nicht im Plan.</translation>
    </message>
    <message>
        <source>Passwords are not stored in the plan.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::ReviewPage</name>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation type="unfinished">Vergleich läuft</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Select a card with the mouse or the arrow keys to see its issues. To change its values, press Enter or double-click. Test all tests the connections to all services and changes nothing. Export creates an SVG or PNG picture, or an HTML report.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show changes lists every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. Nodes keep their passwords unless you choose Change password.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Drivers: %n files are missing.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Show drawing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show changes</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::RolloutModel</name>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>wiederhergestellt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Erreicht</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>Konfiguriert</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Beigetreten</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>Letzte Meldung</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>neuer Schlüssel: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>gehört nicht mehr zum Cluster</translation>
    </message>
    <message>
        <source>waits for other nodes</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::RolloutTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>Über SSH</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Fügen Sie dem Plan Knoten hinzu</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produkt-Pack</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Mit Secure Vault nicht verfügbar</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>Installieren Sie Ansible auf diesem Rechner</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Dieser Plan kann nicht über SSH bereitgestellt werden</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible ist auf diesem Rechner nicht installiert</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Erneu&amp;t prüfen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>%n Knoten wird konfiguriert und gestartet</numerusform>
            <numerusform>%n Knoten werden konfiguriert und gestartet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>%n Knoten wiederherstellen?</numerusform>
            <numerusform>%n Knoten wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Wiederherstellen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Auf %n Knoten bereit&amp;stellen</numerusform>
            <numerusform>Auf %n Knoten bereit&amp;stellen</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>Ab %1 fort&amp;setzen</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>Abbruch nach dem laufenden Schritt</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>Die Server werden gestoppt und die Dateien wiederhergestellt</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Gruppe %1 von %2 wird gestartet</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>Stoppt nach dem laufenden Schritt. Laufende Server laufen weiter.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>SSH-Be&amp;nutzer</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>wie SSH hier eingerichtet ist</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>Ser&amp;ver laufen als</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>Nichts wurde begonnen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n Knoten läuft als ein Cluster</numerusform>
            <numerusform>%n Knoten laufen als ein Cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>Auf jedem Knoten bleibt eine Sicherung.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>Alles &amp;wiederherstellen...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n Knoten wiederhergestellt</numerusform>
            <numerusform>%n Knoten wiederhergestellt</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>Ihre Server sind gestoppt.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>Abgebrochen; %n Knoten läuft</numerusform>
            <numerusform>Abgebrochen; %n Knoten laufen</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>Sie laufen weiter. Sie können die Bereitstellung jederzeit fortsetzen.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n Knoten läuft und bleibt, wie er ist.</numerusform>
            <numerusform>%n Knoten laufen und bleiben, wie sie sind.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n Knoten hat Probleme. Trotzdem bereitstellen?</numerusform>
            <numerusform>%n Knoten haben Probleme. Trotzdem bereitstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Ihre Server starten vielleicht nicht oder finden einander nicht.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>Bereit&amp;stellen</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>Jede ersetzte Datei ist dann wie zuvor. Server, die gestartet wurden, werden gestoppt; die, die vorher liefen, starten neu. Hat jemand seither eine Datei bearbeitet, wird nichts geändert.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n &amp;Knoten ändern</numerusform>
            <numerusform>%n &amp;Knoten ändern</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>%1 wird geändert: %2 von %3</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Erstellt fehlende Datenbanken und Tabellen vor dem ersten Start. Dieser Rechner muss den Datenbankserver erreichen.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>%n Knoten wird geändert</numerusform>
            <numerusform>%n Knoten werden nacheinander geändert</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>Die Tabelle zeigt die Reihenfolge. Jeder Knoten tritt bei, bevor der nächste stoppt.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>Die, die vorher liefen, laufen mit ihren alten Dateien.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Die anderen Knoten laufen und bleiben, wie sie sind.</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Eine andere Bereitstellung ist noch nicht fertig: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>Nichts wurde geändert. Stellt gerade jemand bereit, warten Sie. Sonst kann diese Bereitstellung sie ersetzen.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Noch etwa %n Minute.</numerusform>
            <numerusform>Noch etwa %n Minuten.</numerusform>
        </translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace the unfinished deployment?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replace deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Remove %n nodes from the cluster?</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>The servers of nodes that are not in the plan are stopped, and their original files are restored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key &amp;file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SSH pass&amp;word</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>if SSH or sudo needs one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the SSH user, for signing in and for sudo. It is not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Jump host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>optional</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SS&amp;H port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. Leave it empty to use your SSH configuration.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change of the SSH settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some host keys are unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was changed. Check the nodes to trust their keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Files that were not in the review</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n files that you have not reviewed would change</source>
        <translation type="unfinished">
            <numerusform></numerusform>
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed. The nodes have other files or passwords than this computer expected. If you continue, running servers restart as the table shows.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show f&amp;iles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;lose the event ports with a firewall rule while a receiver restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A restarting receiver accepts events and loses them. This temporary rule keeps clients away until it stores events again. It needs root, and nft or iptables on the host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Configures the nodes and starts their servers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events can be lost while a receiver restarts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting the deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::SandboxBanner</name>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Abbrechen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished">Schließen</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the last page.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>The servers take the password at the cluster&apos;s first start. After that, change it in the management console first, and then here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL oder MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} steht für den Namen in der Tabelle unten.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;Host&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;Dienst&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;Datenbank&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>T&amp;reiber wählen...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>Die JAR-Datei des JDBC-Treibers, die kein Pack enthält. Sie kommt in jedes Installationsverzeichnis.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Host und Port &amp;verwenden</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>für alle Benutzer</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>UR&amp;L bearbeiten</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>Für Optionen des Treibers oder um eine URL einzufügen</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>Wechsel zu Host und Port</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>Treiber im Pack</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>JAR-Datei des Treibers wählen</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java-Archive (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>Änderung der JAR-Datei des Treibers</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No JDBC driver yet</source>
        <translation type="unfinished"></translation>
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
        <translation>Richtet Cluster von WSO2 DAS und EI Analytics ein.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>&amp;Neuer Plan</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>Plan &amp;öffnen...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>&amp;Zuletzt verwendeten Plan öffnen</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>Plan &amp;speichern</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Plan speichern &amp;unter...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>Ü&amp;ber DAS Setup</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>S&amp;chließen</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>Wie da&amp;s System</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>D&amp;unkel</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>&amp;Erscheinungsbild</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>Plan %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 Fehler, %2 Warnungen, %3 Hinweise</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>Alle Probleme</translation>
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
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>Anweisungen zum Anlegen der Datenbanken</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Wählen Sie ein Produkt, um das SQL zu sehen.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Einmal als Benutzer ausführen, der Datenbanken anlegen darf. Enthält kein Passwort.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>Die Anweisungen sind in der Zwischenablage.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>&amp;Vollständig verteilt</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Receiver, Analyzer, Indexer und ein Dashboard auf jeweils eigenen Knoten.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>&amp;Minimale Hochverfügbarkeit</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Zwei gleiche Knoten. Fällt einer aus, übernimmt der andere.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>&amp;Benutzerdefiniert</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Beliebig viele Knoten, beliebige Rollen.</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>&amp;Probleme anzeigen</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>Zuletzt verwendete Pläne</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>Plan &amp;öffnen...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>Vorhandenen C&amp;luster importieren...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>Wahl des Musters</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Installationsverzeichnis eines Knotens hinzufügen</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Dieser Plan wurde aus %n Installationsverzeichnis importiert: %1.</numerusform>
            <numerusform>Dieser Plan wurde aus %n Installationsverzeichnissen importiert: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>Oder mit einem vorhandenen Plan oder Cluster beginnen</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 unterstützt dieses Bereitstellungsmuster nicht.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Geben Sie das ZIP des Packs an, wie es heruntergeladen wurde, oder den Ordner, in den es entpackt wurde. Es wird nur gelesen, nie geändert. bin/version.txt nennt das Produkt, und davon hängt ab, welche Dateien die Bundles ändern. Ein Pack, das schon gestartet wurde, enthält Daten dieses Laufs, etwa eine Knoten-ID, die dann alle Knoten gemeinsam hätten. Ohne Pack können Sie für eine Version planen; Bundles brauchen das Pack.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>Zuletzt verwendeter Plan</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message>
        <source>Name the cluster and choose its product, or open an existing plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Open plan opens a saved plan. Import existing cluster creates a plan from installation folders that were configured by hand, and lists their differences. Another pattern does not overwrite the values that you have entered.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts MariaDB and Subversion on this computer, and opens a plan with two nodes in ~/das-setup. If you have chosen the zip from WSO2, the nodes can start too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open e&amp;xample</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the plan of WSO2&apos;s guide, with seven nodes and HBase. Its hosts do not exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New to DAS Setup?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cannot create the sample pack</source>
        <translation type="unfinished">Das Beispiel-Pack wurde nicht geschrieben</translation>
    </message>
    <message>
        <source>Example</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>aktuell</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Event Store</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Bereitstellen</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>Seite „%1“</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Kontrollieren</translation>
    </message>
    <message>
        <source>Product</source>
        <translation type="unfinished">Produkt</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished">Knoten</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished">Cluster</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1; Sie können fortfahren</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>Zurü&amp;ck</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>W&amp;eiter</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>Sch&amp;ließen</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Beheben Sie %n Fehler, um fortzufahren</numerusform>
            <numerusform>Beheben Sie %n Fehler, um fortzufahren</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>Plan ans&amp;ehen</translation>
    </message>
</context>
<context>
    <name>das::WizardPages</name>
    <message>
        <source>Incomplete</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 würde den anderen Knoten unverändert genannt</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Auf einem Dashboard-Knoten laufen keine Receiver, Analyzer oder Indexer</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Eine Bibliothek des Subversion-Clients</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Alle Knoten sehen eine gemeinsame Konfigurations-Registry</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Alle Knoten sehen eine gemeinsame Governance-Registry</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Binary-Events (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Binary-Events (TLS), hier nicht verwendet</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Binary-Events</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Binary-Events, hier nicht verwendet</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>Beide Knoten, mit derselben Liste auf jedem, wie in der Anleitung</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>Deklariert das Präfix der Aliasse</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE schreibt in HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO schreibt in HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Jeder Mandant hat einen eigenen Ordner im Repository</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Eingebettetes Kerberos, falls eingeschaltet</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>Eingebettetes LDAP, falls eingeschaltet</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Jeder Knoten übernimmt, was committet wurde</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Jeder andere Knoten des Clusters</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Genau ein Knoten führt Commits aus</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA-Event-Abgleich</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA-Verwaltung</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, über sein ZooKeeper-Quorum gefunden</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE schreibt in HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Es braucht einen Storm-Cluster, und dieser ist keiner</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Es steht vor HA, und der erste eingeschaltete Modus gilt</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>JMX-Registry</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>JMX-Server</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>Verschiebt die Ports dieses Knotens, damit mehrere auf einen Rechner passen</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Von den beiden Receivern ist einer aktiv, der andere übernimmt</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Ein Modus muss eingeschaltet sein</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Derselbe Pfad zum Installationsverzeichnis auf jedem Knoten</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>Im HA-Modus laufen nur zwei Receiver</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Liest die HBase-Datenquelle</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Liest die HDFS-Datenquelle</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark-Web-UI (Anwendung)</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Spark-Blöcke</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Spark-Broadcast</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Spark-Klassen</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Spark-Driver</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Spark-Executor</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Spark-Dateien</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark findet den JDBC-Treiber unter dem Link</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark findet die hinzugefügten OSGi-Bundles unter dem Link</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark findet den Datenordner unter dem Link</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark findet die OSGi-Bundles des Servers unter dem Link</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark findet die Bibliotheken des Servers unter dem Link</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark-Web-UI (History)</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark-Master (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark-Web-UI (Master)</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark-Master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark liest die Konfiguration unter dem Link</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark liest die Konfiguration unter dem Link; hier gesetzt, weil das Startskript sie nach load-spark-env-vars.sh erneut setzt</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>Spark startet, sobald so viele Master da sind</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark-Web-UI (Worker)</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark-Worker</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>Die HBase-Datenquelle</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>Die HDFS-Datenquelle</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Der Subversion-Client</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Das Subversion-Passwort</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>Das Subversion-Passwort, bis ciphertool.sh es verschlüsselt hat</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>Die Adresse, die dieser Knoten den anderen von sich nennt</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>Der Alias, unter dem Secure Vault das Passwort aufbewahrt</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Die Analyzer bilden einen eigenen Spark-Cluster über Hazelcast</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Die Artefakte liegen in Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>Die Datenquelle des Event Stores</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>Die Indexdaten in HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>Die Datenquelle der Indexdaten</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>Die Memberliste unten gilt nur mit wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>Der Name der Management Console dieses Knotens</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>Der Name, unter dem Benutzer und Clients diesen Knoten erreichen</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>Der einzige Alias, unter dem der Server danach sucht</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>Der Port dieses Knotens im Cluster; kein Offset verschiebt ihn</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>Die Registry, die alle Knoten einbinden</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>Die Registry, auf die die Einbindungen zeigen; ihre cacheId ist Benutzer@URL der Datenbank</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>Der Standardwert 11000 ist auch der Port des Spark-Workers</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>Die Originalzeile hat einen Pfad, der nirgendwohin führt</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Die Benutzer und Rollen, die sich alle Knoten teilen</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift-Authentifizierung, falls eingeschaltet</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Thrift-Events (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Thrift-Events (TLS), hier nicht verwendet</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift-Events</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift-Events, hier nicht verwendet</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>Schaltet das Clustering ein</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Benutzer und Rollen kommen aus der gemeinsamen Datenbank</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Webkonsole und Dienste (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Webkonsole und Dienste (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>Hier findet ciphertool.sh den Alias</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>Hier fragt der andere Receiver den Zustand ab</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Hierhin sendet der andere Receiver Events zum Abgleich</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Ob die Knoten ihre Artefakte über Subversion teilen</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Ob der Zustand laufender Abfragen auf der Festplatte gesichert wird</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>Mit mehr, als es solche Knoten gibt, würde ein Start nie enden</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE schreibt in eine Datenbank</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO schreibt in eine Datenbank</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase wird über sein ZooKeeper-Quorum gefunden</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE schreibt in eine Datenbank</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Sie richtet sich nach Benutzer und URL der Datenbank</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>Der HBase-Master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>Der NameNode von HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>Die Konfigurations-Registry, die alle Knoten einbinden</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>Die Datenbank, in der die Konfigurations-Registry liegt</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>Die Treiberklasse, die zur JAR-Datei des Treibers passt</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>Der Treiber der Datenbank</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>Der Datenordner</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Die Indexdaten liegen in einer Datenbank</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>Das Passwort der Datenbank</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>Das Passwort, bis ciphertool.sh es verschlüsselt hat</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>Der Port des Quorums</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>Der Benutzer der Datenbank</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Was aus der eigenen Konfigurations-Registry des Knotens wird</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Was aus der eigenen Governance-Registry des Knotens wird</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Darauf antwortet diese Art von Server, und nichts bleibt offen</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>Hier hält HBase seinen Zustand in ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>Hier liegt die Konfigurations-Registry in der Datenbank</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>Hier liegt die Datenbank</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server lehnt einen zweiten gruppierten Index ab</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server lehnt einen zweiten gruppierten Index ab: Die Spark-Skripte könnten ihre Tabellen nicht anlegen</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server lehnt einen zweiten gruppierten Index ab: Die Events hätten keinen Index für die Zeit</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Schreibt bereits vorhandene Datensätze in einem Zug, ab PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>So viel Arbeitsspeicher darf der Server höchstens nutzen</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>der HBase-Master</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>die HDFS-Adresse</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>der HDFS-Datenordner</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>das Subversion-Repository</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>der Subversion-Benutzer</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>der ZooKeeper-Knoten von HBase</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>der ZooKeeper-Port</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>das ZooKeeper-Quorum</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>der Administrator</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>die Cluster-Domain</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>der Keystore</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>der Mailserver</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>das Membership-Schema</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>die Anzahl der Spark-Master</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>die Persistenz des HA-Modus</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>der symbolische Link</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>der Truststore</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>die Verwendung eines Ordners je Mandant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>die Benutzerverwaltung</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>die Verwendung von Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>die Art des Stores</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>die Anzahl der Replikate</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>die Anzahl der Shards</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>das Ziel des Mounts</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>die Verwendung des Deployment Synchronizers</translation>
    </message>
    <message>
        <source>Clients stay with the other receiver while this one starts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation type="unfinished"></translation>
    </message>
</context>
</TS>
