<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>der Installationsordner von %1 fehlt; tragen Sie &quot;home&quot; für diesen Knoten in den Plan ein oder erstellen Sie Bundles</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>der Plan enthält keine Knoten</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>der Knoten „%1“ ist nicht im Plan enthalten</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>Fehler: %1, Warnungen: %2, Hinweise: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: „%1“ wird nicht unterstützt; siehe `das-setup products`</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: Geben Sie das Produktpaket an: die ZIP-Datei von WSO2 oder deren entpackten Ordner</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: unbekannter Test %1; verwenden Sie %2</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>Nichts wiederherzustellen</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: „%1“ wird nicht unterstützt; siehe `das-setup products`</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: unbekanntes Muster „%1“; verwenden Sie fully-distributed, minimum-ha oder custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 unterstützt %2 nicht; verwenden Sie %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: Das Beispielpaket ist immer %1; entfernen Sie --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>andere Benutzer können auf diese Datei zugreifen; führen Sie chmod 600 dafür aus</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>muss ein JSON-Objekt sein: {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: muss Text in Anführungszeichen sein</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: doppelter Schlüssel</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Es wird auf den Schlüsselbund gewartet. Möglicherweise müssen Sie ihn entsperren.</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: „%1“ ist ungültig; verwenden Sie NODE=FILE mit einem Knoten des Plans</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: In „%1“ fehlt die Datei</translation>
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
        <translation>Speichert ein Bild jeder Seite und beendet sich.</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>angehalten; es wurde nichts geändert</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 fehlt im Produktpaket; der Startbefehl dient als Ersatz</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 fehlt im Produktpaket; setzen Sie auf dem Knoten: %2</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 enthält ${, was das Produkt ersetzt; wählen Sie ein anderes Passwort</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 enthält einen Zeilenumbruch oder ein anderes nicht unterstütztes Zeichen; wählen Sie ein anderes Passwort</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>ist zu groß; die Obergrenze beträgt %1 MB</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>enthält ein NUL-Byte; es ist keine Textdatei</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>doppelter Schlüssel %1 in den Zeilen %2; behalten Sie nur einen</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>eine Properties-Datei unterstützt nur Schlüssel und Werte</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>der Schlüssel fehlt</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>der Schlüssel %1 fehlt</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 ist in den Zeilen %2 mehrfach vorhanden; behalten Sie nur eine davon</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 ist kein gültiger Variablenname</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>der java-Befehl, der %1 startet, fehlt</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 ist keine gültige Java-Option; verwenden Sie die Form -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>die Zeile %1= fehlt</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>ein Shell-Skript unterstützt nur Variablen und Java-Optionen</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>die Anführungszeichen um %1 passen nicht zusammen</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>der neue Wert von %1 enthält einen Zeilenumbruch</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>die Kodierung %1 wird nicht unterstützt; speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>ist kein gültiges %1; korrigieren Sie die Datei oder ihre deklarierte Kodierung</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>zwei Änderungen überlappen sich, oder eine liegt außerhalb des Textes</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>die Kodierung %1 unterstützt ein Zeichen des neuen Textes nicht</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>enthält eine interne DTD-Teilmenge, die nicht unterstützt wird; entfernen Sie sie</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>enthält ein Tag mit mehr als %1 Attributen, was nicht unterstützt wird</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 trifft auf %2 Elemente in den Zeilen %3 zu; behalten Sie nur eines</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>%1 fehlt; %2 ist vorhanden</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 fehlt</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 ist kein Geschwisterelement von %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>das neue Element passt nicht zu %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>der Pfad %1 muss mit einem Element enden</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>eine XML-Datei unterstützt keine Java-Optionen</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>der neue Wert enthält ein Zeichen, das XML nicht unterstützt</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>das neue XML enthält Zeichen, die die Kodierung der Datei nicht unterstützt</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>das Element %1 enthält Text; es können keine Elemente hinzugefügt werden</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>das neue XML enthält ein NUL-Byte</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>das neue XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>ist kein wohlgeformtes XML: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>ist kein wohlgeformtes XML: unbekannte Entität. Schreiben Sie &amp; als &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>enthält mehr als %1 Elementebenen, was nicht unterstützt wird</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>enthält Standardattribute, die nicht unterstützt werden</translation>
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
        <translation>der Pfad %1 ist ungültig: In Spalte %3 wird %2 erwartet</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>das Element %1 enthält Elemente; sein Text kann nicht gesetzt werden</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>„%1“ ist kein gültiger Knotenname; verwenden Sie Buchstaben, Ziffern und -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>doppelter Knotenname „%1“; benennen Sie einen Knoten um</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>ist nicht beschreibbar: %1; wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>er kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>ist kein Ordner; entfernen Sie den Eintrag oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>ist keine Datei; entfernen Sie den Eintrag oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>kann nicht geschrieben werden: %1</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>kann nicht zur ZIP-Datei hinzugefügt werden: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>die Liste der URL-Parameter</translation>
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
        <translation>%1: %2 ist „%3“, %5 aber „%4“</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Tragen Sie dort „%1“ ein oder diesen Wert auf allen anderen</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>Ein Plan kann den Wert „%1“ nicht enthalten</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>Auch das Produkt akzeptiert ihn nicht oder ersetzt ihn beim Start.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Korrigieren Sie ihn dort oder tragen Sie ihn in den Plan ein</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 führt %2 (%3) nicht als Mitglied auf</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>Er findet diesen Knoten nur über andere.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>Er führt überhaupt keinen anderen Knoten auf.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>Fügen Sie das Mitglied hinzu</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 hat das Mitglied %2, das nicht importiert wurde</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>Dessen Installationsordner fehlt hier, oder die Adresse ist falsch.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importieren Sie auch dessen Installationsordner oder entfernen Sie das Mitglied</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 führt sich selbst (%2) als Mitglied auf</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Dort kann er keine anderen Knoten finden.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Führen Sie stattdessen die anderen Knoten auf</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>Sowohl %1 als auch %2 committen</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Zwei Knoten, die committen, überschreiben gegenseitig ihre Artefakte.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Setzen Sie AutoCommit auf allen Knoten bis auf einen auf false</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 ist eine H2-Datei nur auf diesem Knoten</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Andere Knoten können sie nicht lesen.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: Die URL von %2 enthält noch einen Platzhalter aus der Anleitung</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: Die URL von %2 hat nicht die Form jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Ein Plan benötigt diese Form.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Ersetzen Sie den Platzhalter</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Korrigieren Sie sie oder tragen Sie die Datenbank in den Plan ein</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: Eine URL oder ein Benutzer von %2 liegt in Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>Die Datei enthält nur den Alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Tragen Sie den Wert in den Plan ein</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: Die URL von %2 enthält ein Passwort</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>Der Plan enthält es nicht.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Entfernen Sie es aus der URL. Es hat ein eigenes Element</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 verwendet die Datenquelle „%3“, die fehlt</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Möglicherweise ist sie auskommentiert oder hat einen anderen Namen.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Tragen Sie eine vorhandene Datenquelle ein</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 hat keine Datenquelle</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>Das Element fehlt oder ist falsch geschrieben.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1: %2 liegt in der eigenen Datenbank des Knotens</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>„%1“ wird von der Registry dieses Knotens verwendet.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Tragen Sie die gemeinsame Datenquelle aller Knoten ein</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: Kein Speicher verwendet die Datenquelle %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Die Ereignisse gelangen nicht in HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Tragen Sie sie in analytics-config.xml ein oder entfernen Sie sie</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 läuft im HA-Modus, ist aber kein Receiver</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Er kann anstelle eines Receivers aktiv werden.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Deaktivieren Sie dort den HA-Modus</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 läuft im HA-Modus, wie zwei weitere Receiver</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Er veröffentlicht jedes Ereignis ein weiteres Mal.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 ist ein Receiver ohne HA-Modus</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>Kein Modus ist aktiviert, daher veröffentlicht jeder Receiver jedes Ereignis.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>Der Modus „%1“ ist als erster aktiviert, daher veröffentlicht jeder Receiver jedes Ereignis.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Aktivieren Sie den Modus HA und deaktivieren Sie die Modi davor</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>Auf %1 fehlt %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Jedes Paket von %1 enthält diese Datei.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Kopieren Sie sie aus dem Paket</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 ist doppelt vorhanden</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>Das Produkt verwendet Zeile %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Entfernen Sie die andere</translation>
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
        <translation>%1: %2 ist nicht vom Wert getrennt</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>Der Server ignoriert die Zeile.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Fügen Sie nach %1 ein Leerzeichen ein</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>Die Rollen von %1 stehen nur in seinem Startbefehl. DAS Setup nimmt %2 an</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Ein Knoten, der ohne Optionen startet, hat alle Rollen.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Korrigieren Sie die Rollen im Plan</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 ist ein unverändertes %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>Es ist nicht für einen Cluster konfiguriert.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Konfigurieren Sie es oder importieren Sie es nicht</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>die lokale Registry</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>der Benutzerspeicher</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>die eingebundene Registry</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>der Metrikspeicher</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>der Speicher für verarbeitete Daten</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>ist kein Ordner; wählen Sie den Installationsordner eines Knotens</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>ist %1, die Ordner davor sind aber %2. Ein Cluster hat nur ein Produkt</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>ist ein Duplikat</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 bindet %2 nicht ein</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Der Knoten nutzt diesen Teil der Registry nicht gemeinsam mit den anderen.</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: Der Mount von %2 hat keine Datenbank</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Verwenden Sie für beide denselben Namen. Daten in der lokalen Registry bleiben dort</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Die remoteInstance „%1“ mit einer dbConfig fehlt.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Die dbConfig „%1“ mit einer dataSource fehlt.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: Die cacheId entspricht nicht Benutzer und URL von %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>Zusammen mit einer dbConfig hat sie keine Wirkung.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>bin/version.txt fehlt: Wählen Sie die ZIP-Datei von WSO2 oder den Ordner, der bin enthält</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1, der Nachfolger von Data Analytics Server, wird nicht unterstützt</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>diese Version von %1 wird nicht unterstützt</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 wird nicht unterstützt</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>dieses Paket von %1 enthält den Analytics-Server nicht: %2 fehlt</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>wählen Sie den obersten Ordner des Pakets: Dies ist nur %2 von %1</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>dieses Paket von %1 enthält nur den Integrator: %2 fehlt</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>fehlt: Wählen Sie den Ordner, der bin enthält</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Unterstützt werden: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>liegt außerhalb des Produktpakets</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>ist ein symbolischer Link auf ein Ziel außerhalb des Produktpakets; ersetzen Sie ihn durch die Datei</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ist keine reguläre Datei; laden Sie das Produktpaket erneut herunter</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>ist zu groß (%1 Bytes); die Obergrenze beträgt %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>Beispielpaket</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>wählen Sie ein Produktpaket: die ZIP-Datei von WSO2 oder deren entpackten Ordner</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>existiert nicht: Wählen Sie die ZIP-Datei von WSO2 oder deren entpackten Ordner</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>ist eine Pipe oder ein Gerät: Wählen Sie die ZIP-Datei von WSO2 oder deren entpackten Ordner</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>ist beschädigt; laden Sie das Paket erneut herunter</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>„%1“ ist zugleich Datei und Ordner; laden Sie das Paket erneut herunter</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>„%1“ liegt außerhalb des Ordners der ZIP-Datei; laden Sie das Paket erneut herunter</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>doppelter Eintrag „%1“; laden Sie das Paket erneut herunter</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>kann nicht als ZIP-Datei geöffnet werden: %1; wählen Sie die ZIP-Datei von WSO2 oder deren entpackten Ordner</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>ist verschlüsselt; laden Sie das Paket erneut herunter</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>kann nicht gelesen werden: %1; laden Sie das Paket erneut herunter</translation>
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
        <translation>ist größer als %1 MB, das Maximum für einen Plan</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>kein gültiges JSON: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>die Datei enthält ein NUL-Byte</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>muss Text in Anführungszeichen sein</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>muss eine ganze Zahl sein</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>liegt außerhalb des gültigen Bereichs</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>muss true oder false sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>„%1“ ist ungültig; verwenden Sie %2</translation>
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
        <translation>doppelter Schlüssel</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>ein Cluster kann höchstens %1 Knoten haben</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>Die Uhren von %1 und diesem Computer stimmen überein</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>Die Uhr von %1 geht gegenüber diesem Computer %2 vor</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>Die Uhr von %1 geht gegenüber diesem Computer %2 nach</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Synchronisieren Sie die Uhren aller Hosts (NTP)</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Synchronisieren Sie vor dem ersten Start die Uhren aller Hosts (NTP). Andernfalls lehnt HBase RegionServer ab, und Ereignisse erhalten falsche Zeiten</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>kein Frame von Hadoop-RPC</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>keine Antwort im Hadoop-RPC-Protokoll</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>eine unvollständige Antwort von Hadoop-RPC</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase ist älter als 0.96, was DAS nicht unterstützt</translation>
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
        <translation>Die HBase-Version ist unbekannt</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase verwendet Hostnamen, die dieser Computer nicht auflösen kann: %1</translation>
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
        <translation>%1 verwenden</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>Der aktive Master ist %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase hat keinen RegionServer</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper kennt die HBase-Server nicht</translation>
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
        <translation>RegionServer</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>Prüfen Sie die ZooKeeper-Logs</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>%1 fehlt in ZooKeeper: HBase wurde nie damit gestartet</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Starten Sie HBase mit diesem Quorum oder geben Sie das Quorum ein, das es verwendet</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>HBase verwendet %1 in ZooKeeper, DAS erwartet aber %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>%1 in ZooKeeper kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Kein ZooKeeper-Server des Quorums öffnet eine Sitzung: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>Der NameNode antwortet nicht</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 ist kein NameNode, sondern ein Webserver</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Geben Sie den Port aus fs.defaultFS ein, meist 8020 oder 9000, nicht den Web-Port</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 erfordert Kerberos</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 ist ein Hadoop-Server, aber kein NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Geben Sie Host und Port aus fs.defaultFS in core-site.xml ein</translation>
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
        <translation>Prüfen Sie das Log des NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Ein NameNode. Nur sein Superuser kann die Version sehen</translation>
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
        <translation>Der NameNode ist im Zustand %1 und liefert keine Dateien aus</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Nur der aktive NameNode liefert diese Angabe</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>Der NameNode liefert diese Angabe nicht: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>Der NameNode ist im Safe Mode und damit schreibgeschützt</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>Der Safe Mode ist aus</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Starten Sie die Knoten, nachdem er den Safe Mode verlassen hat: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 Blöcke fehlen, %2 sind beschädigt</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Starten Sie die fehlenden DataNodes und führen Sie dann hdfs fsck / aus</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Nur %1 von %2 sind frei</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Erweitern Sie den Speicherplatz der DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>Kein DataNode ist beigetreten, daher hat HDFS keinen Speicherplatz</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Starten Sie die DataNodes und prüfen Sie deren Logs</translation>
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
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Prüfen Sie den Port. Der clientPort von ZooKeeper ist meist 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>Der ZooKeeper-Server %1 hat kein Quorum oder startet noch</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Starten Sie die anderen ZooKeeper-Server und prüfen Sie die server-Zeilen in zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>keine Antwort im ZooKeeper-Protokoll</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>er antwortet nicht auf srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 ist kein ZooKeeper-Server: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>Er ist der einzige Server des Quorums</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>Das Quorum benötigt %1 seiner %2 Server</translation>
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
        <translation>Prüfen Sie das Log dieses Servers</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Keine Sitzung</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Öffnet eine Sitzung</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>Er antwortet nicht auf den Befehl srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Er läuft eigenständig, ohne die %1 anderen Server</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Fügen Sie jeder zoo.cfg eine server-Zeile für jeden Server hinzu oder tragen Sie nur diesen Server in den Plan ein</translation>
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
        <source>the name server did not respond for %1 within %2</source>
        <translation>der Nameserver hat für %1 nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Alle %1 Ports von %2 sind frei</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 läuft bereits (Prozess %2) und belegt %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Stoppen Sie ihn, bevor seine Dateien ersetzt werden</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Ein anderes Programm auf diesem Computer belegt Ports von %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Ermitteln Sie es mit „ss -ltnp“ und beenden Sie es, oder verwenden Sie für %1 einen anderen Port oder Port-Offset</translation>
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
        <translation>Zuvor erstellt: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>Die URL-Parameter verlangen Verschlüsselung, die der Server nicht unterstützt</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 enthält die Klasse %2 nicht</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 ist zu alt für %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>Zugriff für %1 auf %2 verweigert: Benutzer oder Passwort falsch</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Prüfen Sie beides und ob sich dieser Benutzer von diesem Computer aus verbinden darf. Antwort: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 kann sich bei %2 nicht mit einem Passwort anmelden</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>Dieser Benutzer existiert nur für die lokale Anmeldung. Erstellen Sie für den Cluster einen Benutzer mit Passwort</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 erlaubt keine Verbindungen von diesem Computer</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Erstellen Sie den Benutzer für die Adressen aller Knoten und dieses Computers: CREATE USER &apos;name&apos;@&apos;address&apos;. Antwort: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 sperrt diesen Computer nach zu vielen Verbindungsfehlern</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Führen Sie FLUSH HOSTS auf dem Server aus und erhöhen Sie max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 hat zu viele Verbindungen</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Erhöhen Sie max_connections oder das Limit des Benutzers. Antwort: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 hat auf %2 nicht die nötigen Rechte: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Bitten Sie einen Administrator, GRANT ALL PRIVILEGES ON database.* TO für den Benutzer auszuführen</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>Das Passwort von %1 hat ein altes Format, das nicht mehr unterstützt wird</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Legen Sie das Passwort mit old_passwords=0 neu fest</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>Das Passwort von %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Legen Sie mit ALTER USER ein neues Passwort ohne Ablaufdatum fest</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>Der Benutzer %1 ist gesperrt</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Entsperren Sie ihn mit ALTER USER ... ACCOUNT UNLOCK. Antwort: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 akzeptiert nur verschlüsselte Verbindungen</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 verwendet eine Anmeldemethode, die hier nicht verfügbar ist: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 verlangt für %1 eine Anmeldemethode, die unsicher ist oder hier nicht unterstützt wird</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Setzen Sie die Methode des Benutzers auf mysql_native_password oder caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>Die Anmeldung von %1 wurde unterbrochen: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password erfordert TLS oder einen RSA-Schlüssel auf dem Server und allowPublicKeyRetrieval=true in der JDBC-URL. Oder verwenden Sie mysql_native_password für diesen Benutzer</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>Es kann keine verschlüsselte Verbindung zu %2 hergestellt werden: %3</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 ist derzeit nicht mit seinem Galera-Cluster verbunden: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Verbinden Sie ihn wieder oder geben Sie einen anderen Server dieses Clusters ein</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 wird heruntergefahren</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Starten Sie ihn und testen Sie dann erneut</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 ist schreibgeschützt: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Geben Sie den primären Server ein, kein Replikat, oder deaktivieren Sie read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 akzeptiert den Namen nicht: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Verwenden Sie höchstens 64 Buchstaben, Ziffern und Unterstriche</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 sendet eine ungültige MySQL-Antwort: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Prüfen Sie den Port sowie Proxys oder Firewalls auf dem Weg</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 hat die Verbindung geschlossen</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Prüfen Sie das Fehlerlog des Servers. Antwort: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%1 benötigt auf %2 ein Passwort</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Geben Sie das Passwort ein</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>Antwort von %2: %3</translation>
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
        <translation>Aktivieren Sie TLS auf dem Server oder fügen Sie der JDBC-URL useSSL=false hinzu</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>Die Verbindung ist nicht verschlüsselt: Der Server unterstützt dies nicht</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>Die Verbindung ist nicht verschlüsselt</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>Die Verbindung wurde vor dieser Prüfung beendet</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>Die URL-Parameter deaktivieren die Verschlüsselung, die der Server unterstützt</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Mit %1 verschlüsselt; das Zertifikat wird nicht geprüft</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 kann sich nur über eine verschlüsselte Verbindung anmelden</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Setzt die Anmeldung voraus</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>Setzt die Verschlüsselung voraus</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>Setzt die Datenbanken voraus</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>Setzt den Server voraus</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>Auf dem Server gibt es %1. Bei Namen wird Groß- und Kleinschreibung unterschieden. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 sind auf diesem Server dieselbe Datenbank</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Bei Namen wird dort nicht zwischen Groß- und Kleinschreibung unterschieden (lower_case_table_names ist %1). Verwenden Sie unterschiedliche Namen</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 von %2 Datenbanken fehlen oder sind für %3 nicht sichtbar, und dieser Benutzer kann sie nicht erstellen: %4</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%1 von %2 Datenbanken fehlen: %3</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 hat alle Rechte für jede Datenbank</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 benötigt die Rechte %2 für %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Für jede davon: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Setzen Sie max_connections in my.cnf auf %1</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Erhöhen Sie MAX_USER_CONNECTIONS des Benutzers auf %1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 verwendet %2, das Skript dieser Version erwartet aber latin1</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>MyISAM ist auf dem Server deaktiviert, wird aber von den Speichern verwendet</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>Der Server ist schreibgeschützt</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>Die Uhr des Servers geht gegenüber diesem Computer %1 vor</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>Die Uhr des Servers geht gegenüber diesem Computer %1 nach</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode enthält NO_ZERO_DATE, daher schlagen dbscripts/mysql.sql und -Dsetup mit Fehler 1067 fehl</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Die Zeichensätze sind korrekt</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>%1 oder -Dsetup erstellt die Tabellen</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 ist kein MySQL-Server: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Prüfen Sie den Port; der von MySQL ist standardmäßig 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 ist zu langsam: nicht innerhalb von %2 fertig</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>Prüfen Sie die Auslastung des Servers oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Nicht getestet</translation>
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
        <translation>%1 nimmt die Verbindung an, antwortet aber nicht innerhalb von %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 schließt die Verbindung vor dem %2-Handshake</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Prüfen Sie den Port und ob der Server läuft und auf dieser Adresse lauscht</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Prüfen Sie die Adresse %1, die Firewall und ob der Host läuft</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Prüfen Sie den Port und die Auslastung des Servers oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Prüfen Sie den Port und ob der Server Verbindungen von diesem Computer erlaubt</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Prüfen Sie Host und Port</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>er antwortet mit %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>Antwort: „%1“</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>er verwendet ein anderes Protokoll</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>dieser Computer vertraut dem Aussteller nicht</translation>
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
        <translation>es kann nicht verifiziert werden</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Verwenden Sie http:// für diesen Port oder geben Sie den https-Port ein</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Verwenden Sie http:// für diesen Port oder geben Sie den Port von svnserve ein, meist 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Verwenden Sie svn:// für diesen Port</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Prüfen Sie Schema und Port. svnserve hat meist Port 3690, Webserver 80 oder 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 verwendet nicht %2: %3</translation>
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
        <translation>Committen</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhrzeit</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Nicht getestet: Die Zeit war abgelaufen</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>Nicht getestet: Kein Subversion-Server hat geantwortet</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 antwortet</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>Nicht getestet: Der Server ist nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Nicht getestet: nicht angemeldet</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>Nicht sichtbar</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Nicht getestet: Lesen nicht möglich</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Nicht getestet: Das Repository fehlt</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Das Committen erfordert einen Benutzer</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Das Lesen erfordert einen Benutzer</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Geben Sie einen Benutzer des Repositorys und das Passwort ein</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 kann sich anmelden, aber nicht committen</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 kann sich anmelden, aber nicht lesen</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Gewähren Sie %1 Lese- und Schreibzugriff (rw) auf den Ordner des Repositorys</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>Kein Repository unter %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Prüfen Sie den Pfad der URL. Er beginnt mit dem Namen des Repositorys</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Ein Webserver, aber ohne Subversion unter dieser URL: %1</translation>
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
        <translation>Prüfen Sie das Log des Subversion-Servers</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Zugriff für %1 verweigert: Benutzer oder Passwort falsch</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Prüfen Sie Benutzer und Passwort. Bei beiden wird Groß- und Kleinschreibung unterschieden</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>Der Server leitet auf %1 um</translation>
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
        <translation>Als %1 angemeldet</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>Der Server verlangt bisher keinen Benutzer</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Ein Repository mit Revision %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>Die Version des Servers ist unbekannt</translation>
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
        <translation>Die Uhrzeit des Servers ist unbekannt</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh wird nicht unterstützt. Die Server unterstützen http, https und svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Geben Sie eine https-URL des Repositorys ein</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// ist ein Ordner auf einem einzelnen Host. Jeder Knoten hätte seinen eigenen</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Geben Sie eine https- oder svn-URL des Repositorys ein</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>Die Repository-URL enthält kein Schema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion unterstützt %1:// nicht</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Geben Sie eine URL ein, die mit http://, https:// oder svn:// beginnt</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>Die URL ist ungültig</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Geben Sie die URL Ihres Repositorys ein</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>Die Repository-URL enthält keinen Host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Dies ist die Beispiel-URL des Produktpakets</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>Die Repository-URL enthält den Port 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>Die Repository-URL enthält einen Benutzer</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>Entfernen Sie ihn. Für Benutzer und Passwort gibt es eigene Felder</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Clustermitgliedschaft (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>kann nicht ersetzt werden</translation>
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
        <translation>Binär</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA-Sync</translation>
    </message>
    <message>
        <source>management</source>
        <translation>Management</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark-Web-UI</translation>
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
        <source>Switch to Custom</source>
        <translation>Zu „Benutzerdefiniert“ wechseln</translation>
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
        <source>Its guides describe other patterns.</source>
        <translation>Seine Anleitungen beschreiben andere Muster.</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Das Produktpaket fehlt</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>Daraus werden die Bundles erstellt.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Wählen Sie die ZIP-Datei oder den Ordner des Produktpakets</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>Der Cluster hat keine Knoten</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Fügen Sie die Knoten des Clusters hinzu</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 ist das einzige WKA-Mitglied</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Fällt es aus, kann kein Knoten beitreten.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Zweiten Knoten hinzufügen</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Fallen sie alle aus, kann kein Knoten beitreten.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Auf jedem Knoten alle anderen aufführen</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Jeder der %1 Knoten hat alle anderen als WKA-Mitglieder</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Jeder neue Knoten ändert eine Datei auf allen anderen. Receiver starten zuerst und genügen daher als WKA-Mitglieder.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Nur die Receiver aufführen</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>Der Cluster benötigt jede Rolle mindestens einmal.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Weisen Sie einem Knoten die Rolle %1 zu</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 hat keine Rolle</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Er würde nichts tun.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Wählen Sie eine Rolle</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 hat mehrere Rollen</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>In einem vollständig verteilten Cluster hat jeder Knoten genau eine Rolle.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Fällt er aus, übernimmt kein anderer Knoten.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Nur ein Receiver-Knoten</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>Fällt er aus, gehen Ereignisse verloren.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Zweiten Receiver-Knoten hinzufügen</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>Der HA-Modus unterstützt zwei Receiver; dieser Plan hat %1</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 und %2 verarbeiten Ereignisse im HA-Modus. Die anderen Receiver veröffentlichen jedes Ereignis ein weiteres Mal.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Verwenden Sie zwei Receiver oder stellen Sie keine Echtzeit-Ausführungspläne bereit</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 Indexer für %2 Shards</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Indexer ohne Shard bleiben untätig. Die Anzahl der Shards lässt sich nach dem ersten Start nicht mehr ändern.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Verwenden Sie %1 Indexer oder erhöhen Sie shardCount in analytics-config.xml des Produktpakets</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>Minimale Hochverfügbarkeit erfordert genau zwei Knoten; dieser Plan hat %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 hat nicht alle vier Rollen</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>Bei minimaler Hochverfügbarkeit hat jeder Knoten alle Rollen.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Alle vier Rollen zuweisen</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Bei zwei Knoten droht ein Split-Brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Fällt das Netzwerk zwischen ihnen aus, werden beide aktiv und veröffentlichen jedes Ereignis doppelt.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Starten Sie nach einem Netzwerkausfall einen der beiden neu</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 verwendet die Ports des Integrators</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>Das Produktpaket hat den Port-Offset %1, damit beide Server auf einem Host laufen können.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Port-Offset %1 verwenden</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>Die Cluster-Domäne fehlt</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Knoten mit derselben Domäne bilden einen Cluster.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>wso2.das.domain verwenden</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>Die Domäne „%1“ enthält Leerzeichen</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>Sie muss auf jedem Knoten identisch sein.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Leerzeichen entfernen</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>Der Name der Datenbank „%1“ fehlt</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>Die Datenbank des Ereignisspeichers fehlt</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>Standardmäßig ist sie eine Datei auf jedem Knoten, die andere Knoten nicht lesen können.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>„%1“ ist kein gültiger Datenbankname</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 und %2 verwenden dieselbe Datenbank, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Sie können sie nicht getrennt sichern oder verschieben.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Geben Sie den Hostnamen oder die Adresse des Datenbankservers ein</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Geben Sie nur den Host ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>„%1“ ist kein gültiger Host</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Geben Sie einen Hostnamen oder eine IP-Adresse ohne Port ein.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 ist auf jedem Knoten ein anderer Host</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Geben Sie die Adresse des Servers aus Sicht der Knoten ein</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 ist kein gültiger Port</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Geben Sie einen Port von 1 bis 65535 ein.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Alle Datenquellen melden sich als dieser Benutzer an.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Die URL-Parameter enthalten ein Passwort</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Es wäre im Plan und in Logs sichtbar.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Die URL-Parameter beginnen mit „%1“</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>DAS Setup fügt das „?“ selbst hinzu.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Die URL-Parameter enthalten „&amp;amp;“</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>DAS Setup maskiert Werte selbst.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Einfaches &amp; verwenden</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>„%1“ ist kein URL-Parameter</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Schreiben Sie Parameter als Schlüssel=Wert, getrennt durch &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Korrigieren oder entfernen Sie den Eintrag</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 ist keine Klasse von Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Verwenden Sie %1 oder (ab Connector/J 8) %2.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Verwenden Sie %1. Der alte Name funktioniert noch, erzeugt aber eine Warnung im Log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Keine Datenquelle könnte sich verbinden.</translation>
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
        <translation>Wählen Sie die JAR-Datei selbst</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>Der Name von %1 fehlt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>„%1“ ist kein gültiger Knotenname</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>In %1 umbenennen</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Zwei Knoten haben den Namen %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Ihre Bundles hätten denselben Namen.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Den zweiten in %1 umbenennen</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>Die Adresse von %1 fehlt</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Die anderen Knoten verbinden sich mit dieser Adresse.</translation>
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
        <translation>Andere Knoten können ihn dort nicht erreichen.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Geben Sie eine Adresse ein, die die anderen Knoten erreichen können</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 ist nicht die Adresse eines einzelnen Knotens</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Andere Knoten können sich nicht damit verbinden.</translation>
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
        <translation>Der Hostname von %1 fehlt</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>Benutzer und Clients erreichen den Knoten unter diesem Namen.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Seine Adresse verwenden</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>Der Management-Hostname von %1 fehlt</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>Es ist der Hostname der Managementkonsole.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Seinen Hostnamen verwenden</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>„%1“ ist kein gültiger Hostname</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Verwenden Sie nur Buchstaben, Ziffern, Bindestriche und Punkte.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Geben Sie einen Hostnamen ein</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 und %2 haben denselben Hostnamen, %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>Der Installationsordner von %1 fehlt</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Geben Sie den Ordner ein, der sein Produktpaket enthält</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>Der Installationsordner „%1“ ist kein vollständiger Pfad</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Skripte und der symbolische Link benötigen den vollständigen Pfad.</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>Die Datenbank von %1 fehlt</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Jeder Knoten benötigt eine eigene Datenbank für die lokale Registry.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 und %2 teilen sich die Datenbank %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 verwendet die gemeinsame Datenbank %2 für seine lokale Registry</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Seine Daten würden sich mit den gemeinsamen Daten aller Knoten vermischen.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>Das Produktpaket</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>Der Installationsordner von %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>Das Produktpaket kann nicht verwendet werden</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>Das Produktpaket ist %1, der Plan gilt aber für %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Die Dateien unterscheiden sich je nach Version.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Plan auf %1 umstellen</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>%1 fehlt im Produktpaket</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Die Knoten benötigen diese Datei.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Verwenden Sie das Originalpaket, wie es heruntergeladen wurde</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Er enthält %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>%1 fehlt.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>Der Installationsordner von %1 enthält %2 nicht</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Entpacken Sie das Produktpaket dort</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Verwenden Sie ein nie gestartetes Paket oder löschen Sie die Datei</translation>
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
        <translation>Stoppen Sie ihn, bevor sich seine Dateien ändern</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 wurde bereits gestartet: Darin liegt eine wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Möglicherweise sind Daten dieses Laufs enthalten.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Verwenden Sie ein nie gestartetes Paket</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 enthält eine hazelcast.xml, die Vorrang vor den Mitgliedern dieses Plans hat</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>Der Server ignoriert dann die Netzwerkeinstellungen in axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Entfernen Sie %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: Der Server lädt auch die Datei %2, die kein gültiges XML ist</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: Der Server lädt auch die Datei %2, die %3 erneut definiert</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>Der Server lädt jede *-datasources.xml in diesem Ordner und nach einem solchen Fehler keine weitere Datenquelle.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Entfernen Sie sie oder benennen Sie sie so um, dass sie nicht auf -datasources.xml endet</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>es enthält einen Ordner das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>Das Produktpaket wurde bereits konfiguriert: %1</translation>
    </message>
    <message>
        <source>Every node can get these settings, unless the plan changes them.</source>
        <translation>Jeder Knoten kann diese Einstellungen bekommen, sofern der Plan sie nicht ändert.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Ohne sie wird nichts synchronisiert.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Wählen Sie einen freien Port</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Port %1 für %2 verwenden</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Verteilen Sie die Knoten auf verschiedene Hosts</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Port-Offset %1 für %2 verwenden</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>Der Port-Offset %1 ist ungültig</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>Der Port-Offset muss mindestens 0 sein.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Es ergäbe sich der Port %1. Der höchste Port ist 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 öffnet %2 doppelt</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Zwei seiner Dienste verwenden diesen Port.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>Knoten %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark wartet auf alle seine Master und würde daher nie starten.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark benötigt mindestens einen Master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>Kein Standby-Spark-Master</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Es gibt genügend Analyzer für zwei Master.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>„%1“ ist kein vollständiger Pfad</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>Der Link muss auf jedem Analyzer denselben Pfad haben.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Die Installationsordner der Analyzer unterscheiden sich</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark benötigt für alle denselben Pfad: einen symbolischen Link.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 ist ein Installationsordner</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>Der Link kann nicht denselben Pfad wie sein Ziel haben.</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Er kann nur auf einen Installationsordner zeigen.</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>Das ZooKeeper-Quorum ist leer</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>Die Knoten finden HBase über ZooKeeper.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Geben Sie die ZooKeeper-Hosts ein</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>Das Quorum enthält einen Host doppelt</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Duplikat entfernen</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>Das Quorum hat eine gerade Anzahl von Hosts: %1</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>Es verkraftet nicht mehr Ausfälle als ein Quorum von %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Prüfen Sie, ob ein Host fehlt</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Geben Sie host:port ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>„%1“ hat nicht die Form host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Geben Sie hdfs://host:port des NameNode ein</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>Die HDFS-Adresse fehlt</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 speichert dort seine Indexdateien.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Geben Sie hdfs://host:port ein</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>hdfs://%1 verwenden</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>„%1“ hat nicht die Form hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS wird nicht verwendet</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 speichert seine Indexdateien auf den Knoten.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Wert entfernen</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Jeder Knoten muss jeden Hadoop-Host über DNS oder seine hosts-Datei auflösen können.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Sie würde die hosts-Datei ungültig machen.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Zeile entfernen</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>Nur die erste Zeile würde verwendet.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Zweite Zeile entfernen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>„%1“ ist keine gültige IPv4-Adresse</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Es ist die Adresse von %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Geben Sie die Adresse des Hosts ein</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Auf jedem Knoten bezeichnet diese Adresse den Knoten selbst.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Geben Sie die Adresse aus Sicht der Knoten ein</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Die Knoten werden nicht synchronisiert</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Artefakte, die Sie auf einem Knoten bereitstellen, fehlen auf den anderen.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Stellen Sie jedes Artefakt auf jedem Knoten bereit oder verwenden Sie Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>Die Repository-URL fehlt</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Geben Sie die URL eines Subversion-Repositorys ein</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Sie muss mit http://, https:// oder svn:// beginnen.</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh wird nicht unterstützt</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>Die Server unterstützen http, https und svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>Die Repository-URL ist ein Platzhalter</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Sie ist ein Beispiel aus einer Anleitung oder aus dem Produktpaket.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Die Angabe wäre in Logs sichtbar. Für Benutzer und Passwort gibt es eigene Felder.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>Der Repository-Benutzer fehlt</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Kein Knoten committet</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Genau ein Knoten muss committen. In der Regel ist es ein Receiver.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>Der Knoten %1 existiert nicht</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Kein Knoten würde committen.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 committet und ist kein Receiver</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Receiver starten zuerst, verwenden Sie daher einen davon.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Die SVN-Clientbibliotheken fehlen</translation>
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
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Ein Wert enthält einen Zeilenumbruch, ein Steuerzeichen oder eine Schreibrichtungsmarke</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Dies könnte eine Datei beschädigen oder die Anzeige des Werts verändern.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>„%1“ beginnt oder endet mit einem Leerzeichen</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Die Server behandeln Leerzeichen als Teil des Werts.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Entfernen</translation>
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
        <translation>Ein Index ist für den Zeichensatz der Datenbank zu lang</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Löschen Sie die Datenbank, erstellen Sie sie mit CHARACTER SET latin1 und führen Sie das Skript des Pakets erneut aus</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>Das Skript für MySQL 5.6 funktioniert auf diesem Server nicht</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Löschen Sie die Datenbank und erstellen Sie sie wie im Runbook beschrieben, ohne -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Erhöhen Sie max_connections. Jeder Knoten belegt etwa 50 pro Datenbank</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>Die JDBC-URL ist ungültig: Das „?“ vor den URL-Parametern fehlt</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Eine Datenbank fehlt</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Eine Anweisung eines Datenbankskripts ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Lesen Sie die Ursache unterhalb dieser Zeile. Leeren Sie die Datenbank, bevor Sie das Skript erneut ausführen</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>Die Tabellen einer Datenbank konnten nicht erstellt werden</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Führen Sie das Skript des Pakets auf einer leeren Datenbank aus, wie im Runbook beschrieben</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>Der Provider einer Datenquelle ist deaktiviert</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Entfernen Sie die Kommentarzeichen um den Provider in analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Eine Datenquellendatei ist kein wohlgeformtes XML</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>Schreiben Sie in der Datei, die diese Zeile nennt, &amp;amp; statt &amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Doppelter Datenquellenname</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Entfernen Sie die zweite Datenquelle oder die Kopie einer *-datasources.xml</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>Der Provider einer Datenquelle konnte nicht geladen werden</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Vergleichen Sie die Klasse des Providers mit der Originaldatei</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>HDFS war beim Start des Knotens im Safe Mode</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Warten Sie, bis der NameNode den Safe Mode verlassen hat, und starten Sie dann den Knoten neu</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>Der Ereignisspeicher unterstützt diesen JDBC-Treiber nicht</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Verwenden Sie MySQL Connector/J statt MariaDB Connector/J</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>Die Datenbank eines Speichers ist nicht erreichbar</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>Die HBase-Datenquelle ist ungültig</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase ist nicht erreichbar</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>Die HDFS-Datenquelle ist ungültig</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS ist nicht erreichbar</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>Ein Datensatzspeicher konnte nicht erstellt werden</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>Der primäre Speicher in analytics-config.xml existiert nicht</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Die Ereignisspeicher konnten nicht gestartet werden</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>Die Datenquelle in registry.xml existiert nicht</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Vergleichen Sie registry.xml mit master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>Der JNDI-Name in registry.xml gehört zu keiner Datenquelle</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>Doppelter Mount in registry.xml</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Entfernen Sie den zweiten Mount</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>Der Pfad eines Mounts existiert bereits in der lokalen Registry</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Löschen Sie diesen Pfad aus der lokalen Registry oder verwenden Sie eine leere Datenbank</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Ein Mount hat keine Registry-Instanz und wird ignoriert</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>Der Benutzerspeicher konnte nicht gestartet werden</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Dieser Knoten gibt sich den anderen als 127.0.0.1 bekannt</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>Das Mitgliedschaftsschema in axis2.xml ist ungültig</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Setzen Sie membershipScheme auf wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>Das Clustering konnte nicht gestartet werden</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Lesen Sie die Ursache unterhalb dieser Zeile</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>Der Knoten wurde gestoppt, da zu wenige Knoten liefen</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Starten Sie die fehlenden Knoten oder verringern Sie das statische Quorum</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>Der Server konnte nicht vollständig gestartet werden</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>Der Server konnte nicht gestartet werden</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>Harmlos in DAS 3.0.1 bei einem Start mit -Dsetup</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Nichts zu tun</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Beenden Sie das Programm, das ihn belegt, oder wählen Sie einen anderen Port-Offset</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>Der JMX-Port ist belegt</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Der Port für Thrift-Ereignisse ist belegt</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>Der Port für Binärereignisse ist belegt</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>Der Port für die Ereignissynchronisierung ist belegt, oder seine Adresse ist falsch</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Vergleichen Sie eventSync in event-processor.xml mit der Adresse des Knotens</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>Der HA-Management-Port ist belegt, oder seine Adresse ist falsch</translation>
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
        <translation>Alle Modi in event-processor.xml sind deaktiviert</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>Eine Adresse in event-processor.xml ist falsch</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Setzen Sie die Hostnamen von eventSync, management und presentation auf die Adresse des Knotens</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>Der passive Knoten konnte den Zustand des aktiven nicht kopieren</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Öffnen Sie den HA-Management-Port zwischen ihnen und starten Sie dann den passiven Knoten neu</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>Der andere Knoten antwortet nicht auf seinem Port für die Ereignissynchronisierung</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>Der Wert von carbon.spark.master ist in dieser Version ungültig</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Setzen Sie ihn in DAS 3.0.x auf local, in späteren Versionen auf carbon</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark erfordert Clustering, das deaktiviert ist</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Aktivieren Sie das Clustering in axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Der symbolische Link von Spark fehlt</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Erstellen Sie den Link auf den Installationsordner, auf jedem Knoten mit demselben Pfad</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Ein Skript wurde auf einem Knoten gestartet, der kein Analyzer ist</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Führen Sie es auf einem Analyzer aus. Vergleichen Sie den Startbefehl dieses Knotens mit dem Runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Diese Version erfordert &quot;local&quot;, um einen Spark-Cluster zu bilden</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Setzen Sie carbon.spark.master auf local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>&quot;local&quot; ist veraltet; verwenden Sie &quot;carbon&quot;</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Setzen Sie carbon.spark.master auf carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Ein Skript wurde gestartet, bevor der Spark-Cluster bereit war</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Falls dies anhält, starten Sie mindestens so viele Analyzer, wie carbon.spark.master.count angibt</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Ein Spark-Worker antwortet nicht mehr</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Prüfen Sie, ob der Analyzer läuft und genügend Arbeitsspeicher hat</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Ein Indexer ist nicht erreichbar</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Mehr als ein Knoten committet</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Setzen Sie AutoCommit nur auf einem Knoten auf true</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Fügen Sie die JAR-Dateien von SVNKit und Trilead hinzu und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>Die URL des Deployment Synchronizers ist ungültig</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Der Ordner im Subversion-Repository konnte nicht erstellt werden</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Artefakte konnten nicht nach Subversion committet werden</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Nicht versionierte Dateien blockieren den Checkout aus Subversion</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Falls dies anhält, verschieben Sie deployment/server an einen anderen Ort und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>das Log kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>das Log ist eine Pipe oder ein Gerät, keine Datei</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Log fehlt: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>Das Log enthält keine Servermeldungen</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Kopieren Sie die ältere wso2carbon.log.YYYY-MM-DD in denselben Ordner</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>Der Server wartet auf %1 Server des Task-Typs %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>Der Server wartet auf %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Suchen Sie den ersten Fehler oberhalb dieser Zeile</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>Der Server startet noch</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>Der Server ist gestoppt</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>Clustering ist deaktiviert</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast verwendet %1 statt axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Entfernen Sie hazelcast.xml oder -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>Das Mitgliedschaftsschema ist %1 statt wka</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>Die Cluster-Domäne ist %1 statt %2</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast verwendet Port %1 statt %2</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast gibt diesen Knoten unter %1 statt %2 bekannt</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Öffnen Sie den Cluster-Port in beide Richtungen und starten Sie dann einen der beiden neu</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Nicht im selben Cluster wie %1</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 ist im Cluster, aber nicht im Plan</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Fügen Sie ihn dem Plan hinzu, korrigieren Sie seine Adresse oder geben Sie ihm eine andere Domäne</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Split-Brain: %1 ist ebenfalls Koordinator</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Vergleichen Sie Domäne und Mitglieder und öffnen Sie den Cluster-Port in beide Richtungen. Starten Sie dann den kleineren Cluster neu</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Split-Brain: Sein Leader ist %1, anders als bei %2</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 existiert nicht</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark läuft nur auf diesem Knoten</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark ist nicht gestartet</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Vergleichen Sie seinen Startbefehl mit dem Runbook und suchen Sie oberhalb dieser Zeile nach Fehlern</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark kann keine Skripte ausführen; %1 von %2 Mastern laufen</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Starten Sie mindestens so viele Analyzer, wie carbon.spark.master.count angibt</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Ein Spark-Master läuft, aber der Knoten ist kein Analyzer</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Starten Sie ihn mit dem Startbefehl aus dem Runbook neu</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Er indiziert, ist aber kein Indexer</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>Der Indexer indiziert nicht</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>Die Ereignisverarbeitung läuft nicht im HA-Modus: Jedes Ergebnis wird doppelt veröffentlicht</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>Die Ereignisverarbeitung ist nicht im HA-Modus gestartet</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>%1 ist ebenfalls aktiv: Jedes Ergebnis wird doppelt veröffentlicht</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Vergleichen Sie Domäne und Mitglieder und starten Sie dann einen der beiden neu</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Die Speicher laufen möglicherweise nicht</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Suchen Sie oberhalb dieser Zeile nach Fehlern</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>Die gemeinsame Registry ist nicht eingebunden</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Er committet Artefakte, was aber nur %1 darf</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>der Commit-Knoten</translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> (mindestens %n-mal)</numerusform>
            <numerusform> (mindestens %n-mal)</numerusform>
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
        <source>The output folder. It is created if it is missing</source>
        <translation>Der Ausgabeordner. Er wird erstellt, falls er fehlt</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Nur dieser Knoten</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Erstellt eine ZIP-Datei für jeden Knoten und einen Ordner für den gesamten Cluster</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>unbekanntes Argument: %1</translation>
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
        <translation>JSON-Datei mit den Passwörtern, nur für Sie lesbar</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Zeigt jede Zeile, die sich ändern wird, als Unified Diff</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (Standard: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Gibt diese Hilfe aus</translation>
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
        <translation>Erste Schritte:</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>Das Passwort des %1-Benutzers</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Umgebung:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>Passwörter werden aus der mit --secrets angegebenen Datei, der Umgebung oder dem Schlüsselbund gelesen. Fehlt eines, wird es im Terminal abgefragt.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Exit-Codes:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>erfolgreich</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>Fehler oder Unterschiede wurden gefunden, oder ein Test ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>Lesen oder Schreiben ist fehlgeschlagen; vorhandene Dateien sind unverändert</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Richtet anhand einer Plandatei einen Cluster aus WSO2 DAS oder anderen Analytics-Produkten von WSO2 ein.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Optionen:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Gibt die Version aus</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>Mehr dazu: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumente:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Importiert einen vorhandenen Cluster in einen Plan und listet seine Probleme auf</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>Der Plan übernimmt den Wert, den die meisten Knoten haben. Passwörter werden nicht importiert. Exit-Code 1: Ein Fehler wurde gefunden.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>Die zu erstellende Plandatei</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Zeitlimit pro Ziel in Sekunden</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Listet die unterstützten Produkte auf</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Gibt die ID für die Plandatei und den Titel aus.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Prüft die Produktprofile auf Fehler</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Ersetzt auch Dateien, die seitdem bearbeitet wurden. Sie werden dabei gesichert</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Gibt einen vollständigen Beispielplan aus</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha oder custom. Standard: je nach Produkt</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>Der Ordner %1 kann nicht erstellt werden.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1 kann nicht geschrieben werden.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>Zu öffnende Seite: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>Unbekannte Seite %1. Seiten: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>die Ausgabe ist unvollständig: Das Schreiben ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: Sicherung der vorherigen Datei</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Wählen Sie das Produkt: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>Das Produkt, falls es nicht erkannt wird. Die IDs zeigt `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>unbekannter Schlüssel; verwenden Sie %1 und %2</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>keine Berechtigung; führen Sie dies als Eigentümer oder als root aus</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Die Indexer starten</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>ist %1, nicht %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 wird nicht unterstützt: Ab Version %2 basiert es auf Stream Processor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>„%1“ enthält Data Analytics Server nicht</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>die Version dieses Pakets ist unbekannt; möglicherweise ist es %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>Benutzer und Berechtigungen</translation>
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
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>der Ereignisspeicher</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>muss %1 sein</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>keine Antwort im HBase-Protokoll</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 ist kein HBase-Server: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Prüfen Sie die HBase-Logs</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 ist noch nicht bereit: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Prüfen Sie sein Log. HBase wartet, solange HDFS im Safe Mode ist</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Die Hostnamen der HBase-Server lassen sich auflösen: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Starten Sie ihn: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Prüfen Sie das Log des Masters. Er wartet, solange HDFS im Safe Mode ist</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Starten Sie sie. Falls sie laufen: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase startet noch: Sein Katalog ist noch nicht verfügbar</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase erfordert Kerberos</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>nicht die Adresse eines HBase-Servers</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>Der NameNode zeigt die Berechtigungen nicht an</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 kann in %2 schreiben</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Nur %1 kann in %2 schreiben, wo DAS seine Indizes speichert</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Nicht getestet: Die Webseiten des NameNode führen sie nicht auf</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Nehmen Verbindungen an: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Öffnen Sie die Firewall. Falls ein DataNode als 127.0.0.1 beigetreten ist, korrigieren Sie seine hosts-Datei und starten Sie ihn neu</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>Schreiben</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNodes</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J erfordert URL-Parameter</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Verwenden Sie Connector/J %1 oder neuer</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>Der Treiber lehnt %1 ohne Verschlüsselung ab, bis sich ein anderer Client angemeldet hat</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Fügen Sie der JDBC-URL allowPublicKeyRetrieval=true hinzu</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 verwendet %2: Das Erstellen der Tabellen würde mit Fehler %3 fehlschlagen</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 enthält nur einen Teil der Tabellen: Ein Skript oder -Dsetup wurde unterbrochen</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Löschen Sie %1 und erstellen Sie die Datenbank neu, bevor Sie ihr Skript ausführen</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Benutzernamen können nur lateinische Buchstaben enthalten. So ändern Sie dies, bevor die Datenbank Tabellen enthält: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Benutzernamen können nur lateinische Buchstaben enthalten. Um dies zu ändern, fügen Sie der JDBC-URL characterEncoding=UTF-8 hinzu</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>Das Repository enthält bereits Dateien. Sie ersetzen auf einem neuen Knoten gleichnamige Ordner</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, oder erstellen Sie den fehlenden Ordner: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1 ist zu alt: 1.7 oder neuer ist erforderlich</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Alle Knoten nutzen sie gemeinsam, daher muss sie auf %1 liegen.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 ist kein MySQL-Treiber</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Die Datei enthält eine andere Bibliothek.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 ist kein OSGi-Bundle und wird daher von den Servern ignoriert</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Mit %1 gehen große Ereignisse verloren</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Mit %1 kann kein Ereignis gespeichert werden</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 scheitert dann beim Speichern von Ereignissen.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Parameter entfernen</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Er erfordert Java 17. Diese Server laufen mit Java 7 oder 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>Über diesen Treiber erkennt Analytics die Datenbank nicht.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Verwenden Sie MySQL Connector/J, der auch MariaDB unterstützt</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>Ohne sie erkennt Analytics die Datenbank nicht. MySQL Connector/J unterstützt auch MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>Die Treiberklasse hat ab Connector/J 8 einen anderen Namen</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>Der Pfad des Installationsordners von %1 enthält ein Leerzeichen</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>Aus einem solchen Ordner startet der Server nicht.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Entpacken Sie das Produktpaket in einen Ordner ohne Leerzeichen</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Indexer behandeln Knoten mit derselben ID als einen Knoten.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>Das Produktpaket wurde bereits gestartet: Jeder Knoten bekäme dessen Knoten-ID %1</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Löschen Sie %1 im Installationsordner von %2, bevor der Knoten startet</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 enthält keinen %2-Treiber</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>Diese Version lädt den %1-Treiber aus %2. Ohne ihn kann sich keine Datenquelle verbinden.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Die Ereignisse werden in %1 gespeichert.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>das Log enthält mehrere Container, etwa %1; speichern Sie jeden in einer eigenen Datei</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark verwendet die Adresse %1 statt %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Starten Sie den Knoten mit SPARK_LOCAL_IP=%1 vor dem Startbefehl neu</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Entfernen Sie die zuletzt hinzugefügte Netzwerkschnittstelle, etwa docker0</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>das Paket ist %1, der Plan gilt aber für %2; wählen Sie ein anderes Paket oder Produkt</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Ein Datenträger des Knotens ist voll</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Eine Tabelle fehlt</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Fügen Sie den URL-Parameter allowPublicKeyRetrieval=true hinzu</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Alle Verbindungen einer Datenquelle sind belegt</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Harmlos bei einem Start mit -Dsetup</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Starten Sie die DataNodes, prüfen Sie deren Adressen und öffnen Sie deren Port</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Vergleichen Sie rdbms-config.xml mit der Originaldatei. Sie stammt möglicherweise aus einer älteren Version</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Korrigieren Sie den Namen in der hosts-Datei. Ab DAS 3.1.0 können Sie auch SPARK_LOCAL_IP=ADDRESS vor den Startbefehl setzen</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Löschen Sie die Datenbank und erstellen Sie sie mit CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase war noch nicht vollständig gestartet</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS verweigert dem Benutzer des Servers den Zugriff</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Geben Sie Speicherplatz frei und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Erstellen Sie den Ordner /_data mit diesem Benutzer als Eigentümer. Verwenden Sie auf allen Knoten denselben Benutzer</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>Der JDBC-Treiber darf den öffentlichen Schlüssel des Servers nicht abrufen</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Tragen Sie den aktiven NameNode in den Plan ein und stellen Sie dann erneut bereit</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Dieser Knoten erreicht keinen HDFS-DataNode</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Erhöhen Sie das Limit des Benutzers (nofile) und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Führen Sie das Skript des Pakets auf dieser Datenbank aus, wie im Runbook beschrieben</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>recordMergeQuery und recordInsertQuery fehlen in rdbms-config.xml</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Der Hostname führt zu einer Adresse, die dieser Host nicht hat</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>Der NameNode im Plan ist im Standby</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>Der Benutzer des Servers hat das Limit geöffneter Dateien erreicht</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>Dem Server ist der Arbeitsspeicher ausgegangen</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>Der Ereignisspeicher unterstützt die Zeichensätze utf8 und utf8mb4 nicht</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Dieser Knoten verwendet noch ein Mitglied, das den Cluster verlassen hat</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Warten Sie, bis HBase bereit ist und HDFS den Safe Mode verlassen hat, und starten Sie dann den Knoten neu</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>der externe Spark-Master</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Ohne diese Änderung arbeitet der Knoten weiter wie bisher.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Stellen Sie den Plan bereit oder lassen Sie den Knoten unverändert</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>der Typ des Datenbankservers</translation>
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
        <translation>Die anderen Knoten verwenden einen Server. Die Datei funktioniert, geht aber mit dem Knoten verloren.</translation>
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
        <translation>Der erste Mount steht in Zeile %1. Die Registry startet dann nicht.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Entfernen Sie einen der beiden</translation>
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
        <translation>verwenden Sie nur Buchstaben, Ziffern, - und _, nicht „%1“</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 wird nicht unterstützt; dieses Programm unterstützt Versionen bis %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>Die Datenbank „%1“ ist auf jedem Knoten eine eigene Datei</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Auf den Datenbankserver verschieben</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>Der %1-Host fehlt</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>Der %1-Benutzer fehlt</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Produktpakete enthalten den %1-Treiber nicht. Ohne ihn kann sich keine Datenquelle verbinden.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>Der %1-Dienstname fehlt</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>Die JDBC-URL benötigt einen Dienstnamen oder eine SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Geben Sie den Dienstnamen oder die SID ein</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Verwenden Sie entweder für alle Knoten IP-Adressen oder für alle DNS-Namen.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>der Dienst</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>Trotzdem bereitstellen?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Testet die Verbindungen zu Datenbanken, ZooKeeper, HBase, HDFS, Subversion und Hosts</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Nur diese Dienste: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Eingabetaste behält das aktuelle bei)</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Ereignisse von API Manager senden</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Statistiken in API Manager anzeigen</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Ereignisse von Identity Server senden</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Anmeldungen und Sitzungen von Identity Server veröffentlichen</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Ersetzen Sie auf jedem Knoten von Identity Server diese Listener in repository/conf/identity/identity.xml. Starten Sie dann Identity Server neu.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Ereignisse vom ESB senden</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Statistiken im ESB erfassen</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Statistiken von API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>die Statistik von API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>Standorte von IP-Adressen</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>das Standortverzeichnis für IP-Adressen</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 wurde unterbrochen: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>Der Plan enthält keinen %1-Server</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>Tabellen: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>alle leer</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%1 von %2 Datenbanken fehlen, und %3 kann sie nicht erstellen: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>Benutzer und Datenbanken wurden nicht getestet</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 nimmt Verbindungen an</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Wählen Sie einen Treiber für die Java-Version der Knoten</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 kann als %3 keine Verbindung zu %2 herstellen: %4</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 kann innerhalb von %3 keine Verbindung zu %2 herstellen</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Die URL-Parameter deaktivieren die Verschlüsselung</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 hat sich angemeldet</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 hat die Anmeldung von %2 nicht innerhalb von %3 abgeschlossen</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Prüfen Sie die Auslastung des Servers sowie Proxys oder Firewalls auf dem Weg. Oder geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>ähnliche Probleme mit %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>Als Eigentümer der Datenbank %1: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 hat kein Schema %2 für %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 kann in %2 keine Tabellen erstellen</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 kann %2 der %3 Tabellen in %4 nicht lesen und schreiben</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Erstellen Sie die Datenbanken mit ENCODING &apos;UTF8&apos; TEMPLATE template0 neu</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Die Datenbanken fehlen</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 unterstützt ON CONFLICT nicht, das Spark und der Ereignisspeicher verwenden</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Verwenden Sie PostgreSQL 9.5 oder neuer</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Ein Standby-Server, den der Treiber überspringt</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Setzen Sie max_connections in postgresql.conf auf %1 und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Verwenden Sie PostgreSQL JDBC 42.2.29 mit Java 8 auf den Knoten. Für Java 7: Führen Sie SET password_encryption = &apos;md5&apos; aus, legen Sie das Passwort des Benutzers neu fest und verwenden Sie md5 in pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 unterstützt keine SCRAM-Passwörter, der Benutzer hat aber eines</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>Die Rolle %1 darf sich nicht anmelden</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Bitten Sie einen Administrator, ALTER ROLE ... LOGIN dafür auszuführen</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 erlaubt %1 keine Verbindung von diesem Computer</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Fügen Sie die Adressen aller Knoten und dieses Computers zu pg_hba.conf hinzu und laden Sie die Serverkonfiguration neu. Antwort: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Erhöhen Sie max_connections oder das Limit des Benutzers oder der Datenbank. Antwort: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 nimmt derzeit keine Verbindungen an: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Warten Sie, bis er gestartet ist, und testen Sie dann erneut</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Bitten Sie einen Administrator, dies zu erledigen oder die Rechte zu erteilen</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Geben Sie den primären Server ein, keinen Standby-Server</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>Der Benutzer existiert auf %2 nicht: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Bitten Sie einen Administrator, ihn zuerst zu erstellen: CREATE ROLE ... LOGIN PASSWORD ...</translation>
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
        <translation>Aktivieren Sie ssl auf dem Server oder setzen Sie sslmode=prefer in der JDBC-URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>Es kann keine verschlüsselte Verbindung zu %1 hergestellt werden: %2</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 fordert das Passwort von %2 unverschlüsselt an. Es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Verwenden Sie in pg_hba.conf scram-sha-256 oder md5 statt password oder aktivieren Sie ssl auf dem Server</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Prüfen Sie das Fehlerlog des Servers</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager und alle Knoten nutzen sie gemeinsam, daher muss sie auf %1 liegen.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>Die Konfigurations-Registry der Knoten ist unter /_system/config eingebunden</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>Das Produkt, das die Ereignisse sendet, verwendet denselben Pfad. Beide würden gegenseitig ihre Daten überschreiben.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 und %2 haben unterschiedliche E-Mail-Einstellungen</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>Jeder der beiden kann die Alarme senden.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Tragen Sie bei beiden denselben Mailserver in output-event-adapters.xml ein</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Die Statistikdatenbank von API Manager ist für Spark nicht verfügbar</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 fehlt (das Passwort von %2). Geben Sie es auf der Seite „Datenbanken“ ein oder verwenden Sie --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Mit --create: erstellt auch die Tabellen</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n unbekannter Hostschlüssel. Ihm vertrauen?</numerusform>
            <numerusform>%n unbekannte Hostschlüssel. Diesen vertrauen?</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>es wurde nichts geändert; verwenden Sie --new-keys, um unbekannten Hostschlüsseln zu vertrauen</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Zeigt, was auf jedem Knoten geschehen würde, und ändert nichts</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Erstellt keine Datenbanken und Tabellen</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Vertraut unbekannten Hostschlüsseln. Ein geänderter Hostschlüssel wird immer abgelehnt</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Ereignisse senden</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Last der Dashboards mit nginx verteilen</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Ein anderes Programm erstellt gerade ihre Tabellen. Versuchen Sie es später erneut</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Sie enthält möglicherweise nur einen Teil ihrer Tabellen. Löschen Sie sie, um sie neu zu erstellen</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 hat dort kein Schema für die Tabellen</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>Tabellen von %n Datenbank erstellt</numerusform>
            <numerusform>Tabellen von %n Datenbanken erstellt</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>Datenbanken und Tabellen werden erstellt</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: Sein Server wird gestoppt, und seine Originaldateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>startet mit seinen vorherigen Dateien neu</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>startet neu, da sich sein Startbefehl ändert</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>startet neu: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; währenddessen übernimmt kein anderer Knoten</translation>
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
        <translation>ist nicht mehr im Plan enthalten</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>ändert sich nicht</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Er läuft wieder mit seinen vorherigen Dateien</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>Die Datei fehlt oder ist keine JAR-Datei.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>DAS Setup kann ein Bundle für den Knoten erstellen, aber nicht auf ihm bereitstellen.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Die Installationsordner von %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 enthalten keinen %2-Treiber</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Geben Sie den vollständigen Pfad ein</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Nur die Dateiberechtigungen schützen den Schlüssel.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Wählen Sie ein unterstütztes Produkt</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Wählen Sie das Paket eines unterstützten Produkts</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: umbenannt, da nicht mehr im Plan enthalten</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 auf %2: Der Administrator muss das folgende SQL als %3 speichern und dies ausführen: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>Um auch die Tabellen zu erstellen, führen Sie %1 aus der Ausgabe von `das-setup bundle` aus</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Erstellt, was auf dem Server fehlt. Für Oracle und SQL Server wird stattdessen das SQL ausgegeben</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Falls dies Kopien sind, tragen Sie die Installationsordner in den Plan ein. Verwenden Sie andernfalls einen symbolischen Link</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Ein Administrator muss die Datenbanken von %1 mit %2 aus den Bundles erstellen. Stellen Sie danach erneut bereit, ohne Datenbanken zu erstellen</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>wurde bei der letzten Bereitstellung entfernt und bleibt gestoppt: Stellen Sie einen Plan bereit, der ihn enthält, um ihn wieder hinzuzufügen</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Mehr Spark-Master als Analyzer: %1 gegenüber %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n Knoten ist nicht im Plan enthalten. Seinen Server stoppen und die Originaldateien wiederherstellen?</numerusform>
            <numerusform>%n Knoten sind nicht im Plan enthalten. Ihre Server stoppen und die Originaldateien wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Diese Geheimnisse liegen nicht in Secure Vault und bleiben im Klartext: %1</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>enthält die Dateien eines anderen Plans, %1; wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 hat nur eine IPv6-Adresse, die Server unterstützen aber nur IPv4</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 fordert das Passwort von %1 jetzt mit einer schwächeren Methode an. Es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Vergewissern Sie sich, dass dies Ihr Server ist. Verwenden Sie in pg_hba.conf dieselbe Methode für alle Datenbanken</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 fordert ein unverschlüsseltes Passwort an. Es wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Aktivieren Sie CRAM-MD5 oder DIGEST-MD5 in svnserve oder verwenden Sie https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>läuft mit seinen vorherigen Dateien weiter</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 ist eine IPv6-Adresse, die Server unterstützen aber nur IPv4</translation>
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
        <translation>Ein anderer Server hat die Benutzer gleichzeitig erstellt</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Starten Sie diesen Server neu</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Beenden Sie das Programm, das ihn belegt, oder wählen Sie einen anderen Port-Offset. Starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Der Port der Webkonsole ist belegt</translation>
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
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Eine andere Bereitstellung ist nicht abgeschlossen (%1). Trotzdem fortfahren?</translation>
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
        <source>stops, and its previous files are restored</source>
        <translation>wird gestoppt, und seine vorherigen Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 hat „%2“, benötigt aber „%3“</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Tragen Sie dort „%1“ ein</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Laden Sie die Datei von %2 herunter und tragen Sie sie in den Plan ein</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Lädt fehlende JAR-Dateien mit Maven herunter und nimmt sie auf</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 ist ein eigenständiger Server</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Um einen Cluster zu erstellen, fügen Sie einen zweiten Knoten hinzu</translation>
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
        <translation>der Datenbankhost</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>der Datenbankport</translation>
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
        <source>Publishers</source>
        <translation>Publisher</translation>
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
        <translation>Geben Sie einen einzelnen Host oder eine JDBC-URL mit %1 ein</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 lehnt selbstsignierte Zertifikate ab</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>Fügen Sie der JDBC-URL encrypt=true oder encrypt=false hinzu</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>Der Plan behält die des jeweiligen Knotens bei. Ein neuer Knoten würde nicht beitreten.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Ein Tabellenname ist für diese Oracle-Version zu lang</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Zugriff vom Datenbankserver verweigert: Benutzer, Passwort oder Host ist falsch, oder ein Eintrag in Secure Vault fehlt</translation>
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
        <translation>Importieren Sie das Zertifikat des Servers in die client-truststore.jks des Clients</translation>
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
        <translation>Der Dienstname oder die SID existiert auf dem Oracle-Server nicht</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Verwenden Sie Oracle 12.2 oder neuer</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Dieser Knoten hat auf einen Indexer gewartet, der den Cluster verlassen hatte</translation>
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
        <translation>Übersprungen: %1 erfordert ein Passwort für sudo oder einen anderen SSH-Benutzer</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Meldet sich ohne Rückfrage bei den anderen Mitgliedern an</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Wie auf %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 wird nicht kopiert, da %2 andere Rollen hat</translation>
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
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 hat seine Konfiguration verloren; wählen Sie den Knoten, dessen Einstellungen übernommen werden (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 ist ein neuer Knoten; wählen Sie ein Produktpaket</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Importieren Sie erneut und geben Sie auch seine Adresse ein</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>es wurde kein Knoten importiert</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>führt Server mehrerer Cluster aus; geben Sie einen davon an: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>es wurde kein Server dieses Clusters gefunden</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 übernimmt die Einstellungen von %2, doch das ist kein anderer Knoten</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Ihm würden die Keystores, Benutzerspeicher und JAR-Dateien der anderen fehlen.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Einstellungen von %1 übernehmen</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 kann nicht übersprungen werden: Ein neuer Knoten übernimmt seine Einstellungen</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>wird gestoppt</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>startet zusammen mit allen anderen neu, da sich das Datenbankpasswort ändert</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Geben Sie eine Heap-Größe wie 4g oder 2048m ein</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java startet nicht mit weniger als %1; geben Sie eine höhere Heap-Größe ein</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>&amp;Server</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>Der Typ des Datenbankservers. Er bestimmt die JDBC-URL, den Treiber und das SQL.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>Der Host des Datenbankservers in jeder JDBC-URL. Alle Knoten müssen ihn erreichen, geben Sie daher nicht localhost ein. Trennen Sie mehrere Failover-Hosts durch Kommas.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>Po&amp;rt</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>Der Port des Datenbankservers in jeder JDBC-URL.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Benötigt von jedem Knoten aus alle Rechte für diese Datenbanken.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>&amp;Dienst</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>Der Oracle-Dienstname in jeder JDBC-URL. Geben Sie eine SID als :SID ein.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>&amp;Instanz</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Eine benannte Instanz von SQL Server. Lassen Sie das Feld leer, um die Verbindung über den Port herzustellen.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>&amp;URL</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>Die JDBC-URL jeder Datenquelle, mit ihren URL-Parametern. Geben Sie darin kein Passwort an.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Datenbank</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>Die Datenbank der Datenquelle WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>&amp;HBase-Master</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>Setzt hbase.master in analytics-datasources.xml: Host und Port des Masters.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>Der Port auf all diesen Hosts, meist 2181. Setzt hbase.zookeeper.property.clientPort in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HD&amp;FS-NameNode</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>Setzt fs.default.name in analytics-datasources.xml: hdfs://, Host und Port des NameNode.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>Daten&amp;ordner</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>Setzt dfs.data.dir in analytics-datasources.xml. Verwenden Sie den Wert aus der Konfiguration von Hadoop.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>Reposi&amp;tory-URL</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>Setzt SvnUrl in carbon.xml. Alle Knoten müssen diese URL erreichen.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>&amp;Benutzer</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>Setzt SvnUser in carbon.xml. Dieser Benutzer benötigt Schreibzugriff auf das Repository.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>&amp;Mandanten-ID an die URL anhängen</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>Setzt SvnUrlAppendTenantId in carbon.xml. Andernfalls teilen sich alle Mandanten einen Ordner.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>Aktiviert AutoCommit nur in carbon.xml dieses Knotens. Stellen Sie Artefakte hier bereit; andere Knoten committen sie nicht.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>Cluster-D&amp;omäne</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>Setzt die Cluster-Domäne in axis2.xml. Knoten mit einer anderen Domäne treten nicht bei.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Spark-Master</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>Setzt carbon.spark.master.count in spark-defaults.conf. Spark startet erst, wenn so viele Analyzer laufen.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>Symbolischer &amp;Link</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>Setzt carbon.das.symbolic.link in spark-defaults.conf. Über diesen Link findet Spark die Bibliotheken des Servers. Lassen Sie das Feld leer, wenn alle Installationsordner denselben Pfad haben.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>&amp;Zustand der Ereignisverarbeitung speichern</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Setzt persistence in event-processor.xml der Receiver. Der Server löscht seine Dateien in cep_persistence nie.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Ein kurzer Name, etwa receiver1. Das Bundle des Knotens heißt genauso.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>Setzt localMemberHost in axis2.xml. Alle anderen Knoten müssen diese Adresse erreichen, geben Sie daher nicht localhost ein.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Cluster-Port</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>Setzt localMemberPort in axis2.xml, ohne Port-Offset. Öffnen Sie diesen Port zwischen allen Knoten. Knoten auf demselben Host benötigen unterschiedliche Ports.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Port-Offset</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Setzt Offset in carbon.xml; der Wert wird zu den Ports des Servers addiert. Knoten auf demselben Host benötigen unterschiedliche Offsets.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Heap-Größe</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Setzt -Xmx in wso2server.sh, etwa 4g oder 2048m. Lassen Sie das Feld leer, um die dort angegebene Größe beizubehalten.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Hostname</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>Setzt HostName in carbon.xml; der Name erscheint in Links. Benutzer und Clients müssen ihn auflösen können.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Management-Hostname</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>Setzt MgtHostName in carbon.xml: den Hostnamen der Managementkonsole.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>Die lokale Registry: WSO2_CARBON_DB in master-datasources.xml. Jeder Knoten benötigt eine eigene Datenbank. Wird nicht verwendet, wenn auf der Seite „Datenbanken“ H2-Dateien für die lokalen Registrys gewählt sind.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Installationsordner</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>Der Ordner auf dem Knoten, der das entpackte Produktpaket enthält (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>Einstellungen von</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Für einen neuen oder verlorenen Knoten: der Knoten, dessen Konfiguration, Keystores und JAR-Dateien er erhält.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>SVN-Clientbibliotheken in %1 verwenden</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>Die Heap-Größe von %1 ist ungültig: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java benötigt mindestens 256m, um den Server zu starten.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 benötigt SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 benötigen SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Empfängt und speichert Ereignisse. Startet mit -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Indiziert gespeicherte Ereignisse für die Suche. Startet mit -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Führt die Spark-Skripte aus. Startet mit -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Zeigt die Ergebnisse in Dashboards an.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>Der Port der Managementkonsole, aus dem Port-Offset berechnet.</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Erstellen Sie dort den Ordner .subversion und machen Sie diesen Benutzer zum Eigentümer</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Erhöhen Sie im Plan die Heap-Größe dieses Knotens und stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>Der SVN-Client kann nicht in das Home-Verzeichnis des Serverbenutzers schreiben</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>startet zusammen mit allen anderen neu; die Datenbank muss das vorherige Passwort akzeptieren</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 würde nicht beitreten: Der Plan behält die Mitgliedschaftseinstellungen von axis2.xml bei, die in der Originaldatei fehlen. Wählen Sie den Knoten, dessen Einstellungen übernommen werden (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>Die Datenquelle %1 in %2 wird nicht geändert; tragen Sie eine neue Adresse oder ein neues Passwort auch dort ein</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>Auch in %1, Zeile %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 gibt %2 bekannt, ist aber als %3 aufgeführt</translation>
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
        <translation>Erstellen Sie für einen neuen Knoten die Tabellen manuell und fügen Sie den Treiber selbst hinzu</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1 enthält in axis2.xml nicht die Mitgliedschaftseinstellungen des Clusters</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>Der Server, der für das Quorum zählt, ist nicht im Plan enthalten</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Wenn Sie die Domäne oder eine Adresse ändern, ändern Sie sie auch dort</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Bereits gelaufene Knoten behalten ihre Konfigurations-Registry in der alten Datenbank</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>Die lokale Registry merkt sich den Mount.</translation>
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
        <translation>Ein Skript liest eine Ereignistabelle, die nicht existiert</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>Ein Index ist für die Seitengröße von DB2 zu lang</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>Verbinden Sie sich über den Namen im Zertifikat oder ersetzen Sie das Zertifikat</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>Erstellen Sie die Datenbank mit einer Seitengröße von 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Stellen Sie auf beiden Receivern dieselben Ausführungspläne bereit</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>Stellen Sie den Stream dieser Tabelle bereit oder entfernen Sie das Skript</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Lesen Sie die Ursache unterhalb dieser Zeile oder deaktivieren Sie das JDBC-Reporting in metrics.xml</translation>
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
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Starten Sie die anderen Knoten dieser Rolle. Falls sie laufen, starten Sie diesen neu</translation>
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
        <source>%1 of %2 missing</source>
        <translation>%1 von %2 fehlen</translation>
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
        <source>not needed</source>
        <translation>nicht nötig</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>nicht besucht</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 (eigene URL)</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rollen</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 ist kein gültiges Produktpaket</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Wählen Sie die ZIP-Datei oder den Ordner des Produktpakets. Sie können auch ohne das Paket fortfahren.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Anhand von bin/version.txt erkannt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>Welche Version hat dieses Paket?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Seine Dateien passen zu mehreren Versionen.</translation>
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
        <translation>Der Benutzerspeicher in %1 wird nicht geändert; tragen Sie eine neue Adresse oder ein neues Passwort auch dort ein</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>Das Passwort von %1 bleibt in %2; legen Sie dort ein neues fest</translation>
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
        <source>Cannot read the pack</source>
        <translation>Paket nicht lesbar</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Wählen Sie ein anderes Paket</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Paket nicht unterstützt</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Wählen Sie ein unterstütztes Paket</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Unbekannte Paketversion</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>Wählen Sie die Version des Pakets</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>Paket nicht gefunden</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>fehlt; kopieren Sie die Datei aus dem originalen Produktpaket</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>ist keine reguläre Datei; ersetzen Sie den Eintrag durch die Originaldatei</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation>Gibt ein JSON-Array von Objekten mit diesen Schlüsseln aus: %1</translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation>Das Passwort der ersten Datenbankverbindung, unabhängig von ihrem Typ</translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation>Gibt statt des Plans die Probleme aus, als JSON-Array von Objekten mit diesen Schlüsseln: %1</translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation>Der Benutzer, dem die Installationsordner gehören und der die Server ausführt. Erfordert sudo. Standard: der Eigentümer des jeweiligen Ordners; er muss der SSH-Benutzer sein, sofern dieser nicht root ist</translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation>%1 benötigt %2 als Link auf seinen Installationsordner</translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation>Diese heruntergeladenen JAR-Dateien aus %1 werden verwendet: %2</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation>Wird nach dem aktuellen Schritt angehalten. Laufende Server laufen weiter. Drücken Sie erneut Strg+C, um sofort anzuhalten</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation>Passwort für SSH auf %1</translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation>%1 kann nicht zusammen mit %2 verwendet werden</translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation>Übernimmt die Knoten von einer anderen, nicht abgeschlossenen Bereitstellung</translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation>Der SSH-Benutzer. Standard: aus dem Plan oder aus Ihrer SSH-Konfiguration</translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation>Mit --local: nur dieser Knoten</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation>Stellt den Plan über SSH oder in Ordnern auf diesem Computer bereit</translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation>Die Plandatei oder Installationsordner auf diesem Computer</translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation>Fragt nicht nach einer Bestätigung</translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation>Macht die letzte Bereitstellung rückgängig</translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation>Die fehlenden JAR-Dateien werden mit Maven heruntergeladen. Dies kann einige Minuten dauern.</translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation>Übersprungen: %1 erfordert ein SSH-Passwort oder einen Schlüssel, den Sie mit ssh-copy-id dorthin kopiert haben</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation>--timeout: %1 ist ungültig; geben Sie mehr als 0 und höchstens 3600 Sekunden an</translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation>%1 (und %2 weitere)</translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation>node.sh wurde unerwartet mit Exit-Code %1 beendet</translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation>Der Status des Knotens ist unvollständig</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation>%1 enthält das Produkt nicht</translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation>Entpacken Sie das Produktpaket dort oder wählen Sie dessen ZIP-Datei</translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation>Sein JDBC-Treiber fehlt: %1</translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation>%1 GB frei</translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation>Sein Server läuft nicht</translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation>läuft, aber die Logs zeigen nicht, ob er beigetreten ist</translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation>Passwort (%1)</translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation>startet neu, da sich seine Dateien seit dem Start geändert haben</translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation>gehört nicht zu diesem Cluster und bleibt unverändert</translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation>Der Host führt einen begonnenen Schritt zu Ende. Führen Sie denselben Befehl erneut aus, sobald er antwortet</translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation>Sein Server läuft noch</translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation>sein Ordner heißt jetzt %1: Löschen Sie ihn, sobald er nicht mehr benötigt wird</translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation>Er wurde nicht neu gestartet, da %1 nicht läuft, aber währenddessen übernehmen muss</translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation>Führen Sie denselben Befehl erneut aus, um zuerst jenen Knoten zu starten</translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation>tritt dem Cluster bei</translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation>Sein Server wurde beendet, während andere Knoten beitraten</translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation>Er läuft, ist aber nicht im selben Cluster wie %1</translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation>Sorgen Sie dafür, dass jeder Knoten den Cluster-Port des anderen erreicht, und stoppen Sie Server, die mit älteren Dateien gestartet wurden</translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation>Ein Import meldet sich bei höchstens %1 Mitgliedern an</translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation>Der Host erlaubt sudo nur in einem Terminal</translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Entfernen Sie die Option requiretty aus der sudoers-Datei des Hosts</translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation>Auf dem Host fehlt sudo</translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation>Installieren Sie sudo oder melden Sie sich als root oder als Eigentümer des Installationsordners an</translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation>Der Host lässt sudo für %1 nicht zu</translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation>Tragen Sie den Benutzer in die sudoers-Datei ein oder melden Sie sich als root oder als Eigentümer des Installationsordners an</translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation>sudo auf dem Host lässt für %1 keinen Wechsel zu root zu</translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation>Erlauben Sie dem Benutzer, Befehle als root auszuführen, oder melden Sie sich als Eigentümer des Installationsordners an</translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation>Das Passwort für sudo ist falsch</translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation>Versuchen Sie es erneut und geben Sie das Passwort für %1 ein</translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation>Der Host verlangt ein Passwort für sudo</translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation>Zugriff für %1 verweigert</translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation>Der Hostschlüssel hat sich geändert</translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation>Falls der Host neu installiert wurde, entfernen Sie den alten Schlüssel mit ssh-keygen -R. Andernfalls fängt möglicherweise jemand die Verbindung ab</translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation>Im temporären Ordner dieses Computers dürfen keine Programme ausgeführt werden</translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation>Setzen Sie TMPDIR auf einen Ordner, der nicht mit noexec eingehängt ist</translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation>Dem Hostschlüssel wird noch nicht vertraut</translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation>Vertrauen Sie dem Hostschlüssel oder führen Sie einmal ssh aus, um ihn zu den bekannten Hosts hinzuzufügen</translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation>Der Host bietet nur alte SSH-Algorithmen an</translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation>Aktualisieren Sie seinen SSH-Server oder erlauben Sie die Algorithmen in Ihrer SSH-Konfiguration, zum Beispiel mit &quot;HostKeyAlgorithms +ssh-rsa&quot; und &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Geben Sie das richtige SSH-Passwort ein, wählen Sie eine Schlüsseldatei, laden Sie einen Schlüssel mit ssh-add oder kopieren Sie Ihren Schlüssel mit ssh-copy-id auf den Host</translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Wählen Sie eine Schlüsseldatei, laden Sie einen Schlüssel mit ssh-add oder kopieren Sie Ihren Schlüssel mit ssh-copy-id auf den Host</translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation>Prüfen Sie die Adresse und stellen Sie sicher, dass der Host läuft und keine Firewall SSH blockiert</translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation>Der Hostname ist unbekannt</translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation>Korrigieren Sie den Namen oder verwenden Sie die IP-Adresse</translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation>Der Host hat die Verbindung zum SSH-Port abgelehnt</translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation>Zeitüberschreitung bei der Verbindung zum Host</translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation>Im Netzwerk gibt es keine Route zum Host</translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation>Der Host hat die Verbindung vor der Anmeldung geschlossen</translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation>Die Verbindung zum Host wurde unterbrochen</translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation>den SSH-Benutzer</translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation>Die SSH-Verbindung ist ohne Meldung fehlgeschlagen</translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation>Das Programm ssh ist auf diesem Computer nicht installiert</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>Installieren Sie den OpenSSH-Client</translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation>Der Host hat den Befehl nicht innerhalb von %1 s abgeschlossen</translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation>Der Befehl wurde abgebrochen</translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation>%1 ist kein gültiger SSH-Port</translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation>Ein Port ist eine Zahl von 1 bis 65535.</translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation>Port aus Ihrer SSH-Konfiguration verwenden</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation>„%1“ ist kein gültiger Name für SSH</translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation>Das Produktpaket %1 existiert nicht, daher werden seine Dateien und JAR-Dateien nicht geprüft</translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation>Geben Sie den Pfad der ZIP-Datei von WSO2 ein</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation>unbekannte Option: %1</translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation>unbekannter Befehl: %1</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Nächster Schritt: %1</translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation>Managementkonsole: %1</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>Dashboards: %1</translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation>zu ändernde Dateien: %1</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>%1 von %2 heruntergeladen</translation>
    </message>
    <message>
        <source>Commands that set up a cluster:</source>
        <translation>Befehle zum Einrichten eines Clusters:</translation>
    </message>
    <message>
        <source>Commands that operate a running cluster:</source>
        <translation>Befehle für den Betrieb eines laufenden Clusters:</translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation>importierte Knoten: %1, Probleme: %2</translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation>fehlgeschlagen: %1, Warnungen: %2, übersprungen: %3, bestanden: %4</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>%1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation>Die Verbindungstests wurden bestanden, und der Plan ist bereitgestellt.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Passwörter</translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation>Dieses Paket enthält keinen Server, daher wurden keine JAR-Dateien heruntergeladen und die Knoten können nicht starten. Um sie zu starten, verwenden Sie --pack mit der ZIP-Datei von WSO2.</translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation>Die Sandbox läuft, bis Sie Strg+C drücken. Probieren Sie in einem anderen Terminal:</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Verbindungen werden getestet...</translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation>Sandbox wird gestoppt...</translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation>Führt auf diesem Computer einen kleinen Cluster aus, um DAS Setup auszuprobieren</translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation>Ein neuer Ordner oder der Ordner einer früheren Sandbox</translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation>Die ZIP-Datei von WSO2. Damit starten auch die Knoten, was Maven und Java 8 erfordert. Standard: ein Beispielpaket ohne Server</translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation>Stoppt die Server, sobald die Sandbox vollständig ist</translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation>Liest kopierte Logs, statt die Knoten abzufragen</translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation>Fragt die Knoten fortlaufend ab und gibt jede Änderung aus, bis Sie Strg+C drücken</translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation>Sendet zusätzlich ein Testereignis an jeden Receiver und liest es zurück</translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation>Mit --event: stellt den Teststream ohne Rückfrage bereit</translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation>Zeigt, ob der Cluster funktioniert, und wenn nicht, warum</translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation>Es wurde kein Ereignis gesendet. Verwenden Sie --yes, um den Teststream bereitzustellen</translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation>Es wird gewartet, bis die Server den Teststream bereitstellen und später wieder entfernen. Beides kann je eine Minute dauern</translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation>Passwort des Administrators %1</translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation>das Log endet um %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation>sieht %1 von %2 anderen Knoten</translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation>Startet die Sandbox in diesem Ordner und öffnet ihren Plan.</translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation>wso2carbon.log enthält keine Zeile des laufenden Servers</translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation>aktiver Receiver seit %1</translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation>Standby-Receiver seit %1</translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation>Spark-Leader seit %1</translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation>Standby-Spark-Master seit %1</translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation>%1 von %2 Index-Shards, Stand %3</translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation>Stellen Sie den Plan bereit</translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation>Es ist unbekannt, ob die Knoten laufen.</translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation>Beide Knoten laufen.</translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>%n Knoten läuft.</numerusform>
            <numerusform>Alle %n Knoten laufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>Kein Knoten läuft.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>%n von %1 Knoten läuft.</numerusform>
            <numerusform>%n von %1 Knoten laufen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>Es gibt %n Fehler.</numerusform>
            <numerusform>Es gibt %n Fehler.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>Es gibt %n Warnung.</numerusform>
            <numerusform>Es gibt %n Warnungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation>es wurde nicht gelesen</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>Standby</translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation>Spark-Standby</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>Läuft, %n Fehler</numerusform>
            <numerusform>Läuft, %n Fehler</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>Läuft, %n Warnung</numerusform>
            <numerusform>Läuft, %n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Unerreichbar</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation>Testereignis gespeichert</translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation>Das Passwort wird nicht mehr akzeptiert</translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation>Senden Sie das Testereignis erneut</translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation>%1 hat das Ereignis abgelehnt: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation>Lesen Sie das Log des Servers</translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation>%1 konnte das Passwort nicht prüfen: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation>Lesen Sie das Log des Servers und testen Sie seine Verbindung zum Benutzerspeicher</translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation>Die REST-API unter %1 meldet einen Fehler (HTTP-Status %2): %3</translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation>Die REST-API unter %1 antwortet nicht wie erwartet (HTTP-Status %2)</translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation>Das Testereignis konnte im Schritt „%1“ auf %2 nicht zurückgelesen werden</translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation>Der Test ist unvollständig, da der Schritt „%1“ auf %2 übersprungen wurde</translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation>Der Teststream konnte nicht von %1 entfernt werden</translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation>Das Testereignis ist im Schritt „%1“ auf %2 stehen geblieben</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation>Stream bereitstellen</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Indizieren</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Aufräumen</translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation>Der Test wurde abgebrochen</translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation>Es wurde kein Testereignis gesendet, da kein Knoten ein Receiver ist</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation>Das Testereignis jedes Receivers wurde gespeichert und indiziert</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation>Das Testereignis jedes Receivers wurde gespeichert</translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation>Der Server läuft, lauscht aber nicht auf diesen Ports: %1</translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation>Suchen Sie im Log nach Fehlern und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation>Die Spark-Executors werden immer wieder beendet, daher schlagen Skripte fehl oder hängen</translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation>Stellen Sie den Plan erneut bereit; dabei werden die Installationsordner der anderen Analyzer auf diesen verlinkt</translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation>Auf dem Datenträger sind nur %1 MB frei</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation>Das Zertifikat des Servers ist am %1 abgelaufen</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation>Das Zertifikat des Servers läuft am %1 ab</translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation>Diese Dateien wurden seit der letzten Bereitstellung geändert: %1</translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation>Falls die Änderungen beabsichtigt sind, stellen Sie sicher, dass der Plan mit ihnen übereinstimmt</translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation>Der Prozess des Servers ist angehalten</translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation>Setzen Sie ihn mit kill -CONT fort oder starten Sie den Server neu</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation>Prüfen Sie, ob der Server vollständig gestartet ist, sein Port-Offset dem Plan entspricht und keine Firewall den Port sperrt</translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation>Dieser Computer kann keine Verbindung zu %1 herstellen: %2</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation>Der TLS-Handshake mit %1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation>Prüfen Sie, ob der Server auf diesem Port lauscht und TLS 1.2 anbietet</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation>Das Passwort wurde nicht an %1 gesendet, da dieser Computer dessen Zertifikat (SHA-256 %2) nicht vertraut und der Keystore des Knotens nicht gelesen werden konnte</translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation>Verwenden Sie einen Keystore im JKS-Format oder ein Zertifikat, dem dieser Computer für die Adresse oder den Hostnamen des Knotens vertraut</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation>Das Passwort wurde nicht an %1 gesendet, da dessen Zertifikat (SHA-256 %2) nicht das aus dem Keystore des Knotens ist und dieser Computer ihm nicht vertraut</translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation>Falls der Keystore ersetzt wurde, starten Sie den Server neu. Prüfen Sie andernfalls, welches Programm auf diesem Port antwortet</translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation>%1 antwortet nicht im erwarteten Protokoll</translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation>Prüfen Sie den Port-Offset des Knotens und welches Programm auf diesem Port lauscht</translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation>%1 hat die Verbindung ohne Antwort geschlossen</translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation>%1 hat nicht innerhalb von %2 s geantwortet</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation>Lesen Sie das Log des Servers und prüfen Sie die Auslastung seines Hosts</translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation>Der Knoten konnte nicht untersucht werden, daher ist sein Zertifikat unbekannt</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>Starten Sie ihn</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>Anmeldung als %1 läuft</translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation>Zugriff für %1 mit dem Standardpasswort verweigert</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation>Geben Sie das Administratorpasswort ein (%1)</translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation>Ereignis wird gesendet</translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation>Der Server hat das Ereignis bestätigt</translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation>Ereignis von %1 wird aus dem Ereignisspeicher gelesen</translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation>Der Ereignisspeicher enthält das Ereignis von %1</translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation>%1 hat das Ereignis bestätigt, aber nach %2 s ist es noch nicht im Ereignisspeicher</translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation>Lesen Sie die Logs der Receiver, testen Sie deren Verbindung zum Ereignisspeicher und prüfen Sie, ob %1 denselben Ereignisspeicher verwendet</translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation>Ereignis von %1 wird gesucht</translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation>Starten Sie die Indexer. Sie sind alle gestoppt</translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation>Eine Suche findet das Ereignis von %1</translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation>Das Ereignis von %1 ist gespeichert, aber eine Suche findet es nicht</translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation>Starten Sie einen Indexer neu, der aus seiner Gruppe herausgefallen ist. Falls die Indexer im Rückstand sind, testen Sie später erneut</translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation>Solange der Zustand eines Receivers unbekannt ist, wird kein Ereignis gesendet, da jeder laufende Receiver den Teststream benötigt</translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation>Dieser Knoten committet die Artefakte nach Subversion und wurde nicht als laufend erkannt</translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation>Starten Sie ihn, da nur dieser Knoten den Teststream bereitstellen kann</translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation>Der Test benötigt den Stream %1. Dessen drei Dateien werden auf %2 geschrieben und danach entfernt. Kein Server wird neu gestartet. Die Tabelle %1 bleibt mit einem Datensatz pro Receiver im Ereignisspeicher. Teststream bereitstellen?</translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation>Die Bereitstellung des Teststreams wurde nicht bestätigt</translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation>Warten auf den Teststream</translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation>Der Teststream konnte nicht auf %1 geschrieben werden</translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation>Der Server hat den Stream %1 bereitgestellt</translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation>Das Log zeigt nicht innerhalb von %1 s, dass der Teststream bereitgestellt ist</translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation>Lesen Sie das Log an dieser Zeile: %1</translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation>Prüfen Sie, ob %1 nach Subversion committet und %2 sich von dort aktualisiert</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation>Prüfen Sie, ob der Server vollständig gestartet ist und Meldungen der Stufe INFO protokolliert</translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation>Teststream wird entfernt</translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation>Löschen Sie auf diesem Knoten die drei Dateien namens %1 unterhalb von repository/deployment/server</translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation>Die Dateien des Teststreams wurden entfernt</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Wird geprüft...</translation>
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
        <source>Joined</source>
        <translation>Beigetreten</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>Wiederhergestellt</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>In Arbeit</translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation>Er ist auch nach zwei Neustarts nicht in der Gruppe der Indexer, daher können in Suchergebnissen Ereignisse fehlen</translation>
    </message>
    <message>
        <source>restarted, because it was not in the group of indexers</source>
        <translation>neu gestartet, da er nicht in der Gruppe der Indexer war</translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation>Alle Knoten müssen denselben Wert verwenden.</translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation>maxActive (%1)</translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation>Das Entpacken wurde abgebrochen</translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation>unbekannter Schlüssel. Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation>Clust&amp;ername</translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation>Benennt die Plandatei, den Ordner der Bundles und die Cluster-Domäne.</translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation>Co&amp;mmit-Knoten</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation>Der Cluster benötigt bis zu %2 Verbindungen; der Server erlaubt %1, von denen andere Clients %3 belegen</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation>Der Cluster benötigt bis zu %2 Verbindungen; der Server erlaubt %1</translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation>Der Lesezugriff funktioniert</translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation>Der Lesezugriff funktioniert. Der Commit-Knoten wird den Ordner %1 erstellen</translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation>%1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation>%1 antwortet nicht</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 wurde beendet: %2</translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation>ist ein Ordner; wählen Sie die ZIP-Datei von WSO2</translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation>%1 wird gestartet...</translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation>ist nicht leer; wählen Sie einen neuen Ordner für die Sandbox</translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation>diese Sandbox läuft bereits; stoppen Sie sie oder wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation>diese Sandbox wurde für ein anderes Paket erstellt; wählen Sie einen neuen Ordner</translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation>dieser Plan verwendet Server oder Ordner außerhalb der Sandbox; verschieben Sie ihn in einen anderen Ordner</translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation>JDBC-Treiber und SVN-Clientbibliotheken werden heruntergeladen...</translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation>MariaDB und Subversion werden gestartet...</translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation>Datenbanken werden erstellt...</translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation>Produktpaket für %1 wird entpackt...</translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation>Die Sandbox benötigt diese Programme: %1. Unter Debian installieren Sie sie mit: %2</translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation>Test bestanden</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>No address</source>
        <translation>Keine Adresse</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>(kein Name)</translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation>Hochverfügbares Paar</translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation>Beide Knoten haben alle Rollen</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Ereignisspeicher</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation>Von allen Knoten genutzt</translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation>Tragen Sie ihn unter „Hostnamen“ oder im DNS ein</translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation>Der unbekannte Schlüssel „%1“ wird ignoriert</translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation>Korrigieren Sie ihn in der Plandatei.</translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation>Der Indexer läuft, ist aber aus der Gruppe der Indexer herausgefallen (Stand %1)</translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation>Starten Sie diesen Indexer neu</translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation>Kein Indexer läuft, daher bleibt jede Suche ohne Ergebnis</translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation>In Suchergebnissen fehlen Ereignisse. Index-Shards ohne laufenden Eigentümer: %1 von %2 (Stand %3)</translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation>Starten Sie die Indexer nacheinander (neu)</translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation>Kopien des Index gehören zu einer Knoten-ID, die kein Knoten hat: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation>„%1“, protokolliert um %2</translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation>Das Log enthält einen Fehler, den DAS Setup nicht kennt</translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation>Früher: %1</translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation>Die anderen Knoten haben diesen Server um %1 verloren, obwohl er weiterlief</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation>Öffnen Sie den Cluster-Port in beide Richtungen und starten Sie dann diesen Knoten neu</translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation>Der Server ist ausgefallen: Die anderen Knoten haben ihn um %1 verloren</translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation>Prüfen Sie seinen Host und starten Sie dann den Server</translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation>Er hat die Verbindung zu %1 um %2 verloren</translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation>Ereignisse werden nicht gespeichert, da kein laufender Receiver der aktive ist</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation>Vergleichen Sie Domäne und Mitglieder und starten Sie dann diesen Receiver neu</translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation>Clustermitglieder und Rollen werden nicht geprüft, da das Log nicht bis zum Start des Servers zurückreicht</translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation>Senden Sie ein Testereignis, um zu prüfen, ob der Cluster funktioniert</translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation>Der Server wird heruntergefahren</translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation>Der Server wurde beendet, ohne herunterzufahren. Sein Log endet um %1</translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation>Prüfen Sie, ob der Host neu gestartet wurde oder ihm der Arbeitsspeicher ausgegangen ist, und starten Sie dann den Server</translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation>Der Start hängt, da der Cluster das Flag verloren hat, auf das jeder startende Knoten wartet</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation>Stoppen Sie alle Knoten und starten Sie sie dann. Nur diesen Knoten neu zu starten, hilft nicht</translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation>Der um %1 begonnene Start hängt</translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation>Lesen Sie das Ende des Logs und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation>Warten Sie einige Minuten und prüfen Sie dann erneut</translation>
    </message>
    <message>
        <source>Testing</source>
        <translation>Test läuft</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation>Verglichen mit den Installationsordnern auf diesem Computer.</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>JDBC-URL</translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation>Keine offenen Änderungen</translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation>Zu ändern: %1 auf %2</translation>
    </message>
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
        <source>Complete cluster configuration</source>
        <translation>Vollständige Clusterkonfiguration</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation>Laufende Server müssen neu gestartet werden, und Server mit den alten und den neuen Werten bilden keinen gemeinsamen Cluster.</translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation>Laufende Server müssen neu gestartet werden, um die neuen Werte zu verwenden.</translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation>Laufende Server benötigen keinen Neustart.</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation>Eine Carbon-Anwendung konnte nicht bereitgestellt werden, und der Server hat ihre Artefakte wieder entfernt</translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation>Ein Publisher wird wegen seines Passworts abgelehnt, daher gehen seine Ereignisse verloren</translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation>Ein Stream wurde vor seinem Event Receiver entfernt</translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation>Fügen Sie diesen Namen dem Zertifikat hinzu oder setzen Sie hostname in portal/configs/designer.json auf einen Namen, den es enthält</translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation>Prüfen Sie Adresse, Zertifikat und Passwort dieses Receivers in der Datei in deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation>Vergleichen Sie die Definition des Streams auf diesem Knoten mit der des Publishers</translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation>Korrigieren Sie das Passwort dort, wo der Publisher es speichert: in api-manager.xml, in seinen Dateien in deployment/server/eventpublishers oder in seinen eigenen Einstellungen</translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation>Die Dashboards bleiben leer, da im Zertifikat der Hostname fehlt, den das Portal verwendet</translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation>Stellen Sie den Stream auf diesem Knoten in der Version bereit, die der Publisher sendet</translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation>Ereignisse werden verworfen, da ihr Stream auf diesem Knoten nicht bereitgestellt ist</translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation>Ereignisse werden verworfen, da sie nicht zu ihrem Stream passen</translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation>Ereignisse werden verworfen, da dieser Knoten sie nicht an die Adresse in dieser Zeile weitergeben kann</translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation>Falls dies anhält, obwohl alle Knoten laufen, starten Sie diesen Knoten neu</translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation>Installieren Sie Java 8, setzen Sie JAVA_HOME darauf und starten Sie den Server erneut</translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation>Lesen Sie die Ursache unterhalb dieser Zeile und stellen Sie die Datei in deployment/server/eventsink erneut bereit</translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation>Lesen Sie den Fehler oberhalb dieser Zeile, korrigieren Sie die Anwendung und stellen Sie sie erneut bereit</translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation>Verringern Sie im Plan die Heap-Größe dieses Knotens oder erweitern Sie den Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation>Führen Sie das Skript erneut aus. Falls sich dies wiederholt, lassen Sie jeden Spark-Worker nur einen Executor ausführen</translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation>Spark hat die Verbindung zu einem anderen Analyzer verloren</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation>Starten Sie alle Indexer. Während dieser Knoten wartet, protokolliert er neue Mitglieder möglicherweise verspätet: Prüfen Sie den Status in zwei Minuten erneut</translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation>Starten Sie den Receiver unter dieser Adresse und sorgen Sie dafür, dass dieser Knoten ihn erreicht</translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation>Stoppen Sie den Server, löschen Sie repository/deployment/server/.svn und starten Sie den Server</translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation>Die Datenbank hat einen Schreibzugriff wegen eines Deadlocks abgebrochen, daher ist ein Skript fehlgeschlagen</translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation>Die Datenbank hat einen Schreibzugriff abgelehnt, und der Datensatzspeicher protokolliert den Grund nicht</translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation>Die Ereignisse eines Streams werden nicht gespeichert, da sein Ereignisspeicher nicht bereitgestellt werden konnte</translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation>Der Host hat zu wenig Arbeitsspeicher für den Heap des Servers</translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation>Der Synchronizer schlägt bei jedem Lauf fehl, vermutlich weil sein erster Checkout unterbrochen wurde</translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation>Dieses Java ist für den Server zu neu</translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation>Dieser Knoten kann sich beim Receiver in dieser Zeile nicht anmelden, daher kommen seine Ereignisse dort nicht an</translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation>Nur ein Indexer-Knoten</translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation>Zweiten Indexer-Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation>Nur ein Analyzer-Knoten</translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation>Zweiten Analyzer-Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation>Prüft den Plan, das Produktpaket, den Keystore und die Installationsordner</translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation>Das Passwort des Produktadministrators</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>Das Passwort des Cluster-Keystores</translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation>Der Plan enthält keinen Keystore, der erneuert werden könnte. Führen Sie `das-setup keys` ohne --renew aus oder tragen Sie den Keystore der Knoten als security/keystore ein</translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation>Der Keystore wurde ins JKS-Format kopiert und die Kopie in den Plan eingetragen.</translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation>Der Plan hat bereits einen Keystore; dieser wird nicht geändert. Um sein Zertifikat zu erneuern, verwenden Sie --renew.</translation>
    </message>
    <message>
        <source>Keystore: %1</source>
        <translation>Keystore: %1</translation>
    </message>
    <message>
        <source>Certificate: %1</source>
        <translation>Zertifikat: %1</translation>
    </message>
    <message>
        <source>Names: %1</source>
        <translation>Namen: %1</translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation>Gültig bis: %1</translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation>Kopieren Sie das Zertifikat auf jeden Publisher und importieren Sie es dort:</translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation>Das Zertifikat kann %1 nicht enthalten, da Namen darin nur aus Buchstaben, Ziffern, Bindestrichen und Punkten bestehen dürfen.</translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation>Erstellt das Schlüsselpaar des Clusters oder erneuert sein Zertifikat</translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation>Die Knoten sind gestartet und lauschen auf allen Netzwerkschnittstellen. Melden Sie sich als admin an, mit admin.password aus der oben genannten Datei.</translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation>%1 wurde generiert und in %2 gespeichert. Halten Sie diese Datei geheim und sichern Sie sie</translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation>%1 muss 5 bis 30 Zeichen lang sein und darf keine Leerzeichen enthalten; mit anderen Passwörtern verweigert der Server die Anmeldung</translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation>Nach dem ersten Start des Clusters hat das Administratorpasswort in user-mgt.xml keine Wirkung mehr. Ändern Sie es auch in der Managementkonsole unter Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation>Der Truststore %1 wird nicht geändert, da er ein eigenes Passwort, Format oder einen eigenen Ordner hat; importieren Sie das Zertifikat des Clusters dort mit keytool -importcert</translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation>Vertraut dem Zertifikat des Clusters statt dem Standardzertifikat von WSO2</translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation>Das Keystore-Passwort liegt in Secure Vault und wird nicht geändert; stellen Sie sicher, dass es das des neuen Keystores ist</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation>Das Schlüsselpaar des Clusters</translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation>proxyPort in catalina-server.xml und der Host in der designer.json des Portals werden nicht geändert; setzen Sie sie zurück, wenn der Knoten nicht mehr hinter einem Load Balancer steht</translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation>analytics-config.xml enthält eine eigene Liste zu bereinigender Tabellen, die nicht geändert wird</translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation>Die Bereinigung bleibt aktiviert und löscht alte Ereignisse; um sie zu beenden, setzen Sie purging-enable in analytics-config.xml aller Knoten auf false</translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation>Die Webanwendung %1 wird nicht kopiert; kopieren Sie sie von %2</translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation>Der Knoten liegt in %1, im Plan steht aber %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation>Prüfen Sie das Administratorpasswort (%1) und ob dieser Benutzer Ereignisse veröffentlichen darf. Nach dem ersten Start des Clusters lässt sich das Passwort nur noch in der Managementkonsole ändern</translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation>Knoten werden untersucht</translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation>Dateien werden verglichen</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Hosts werden geprüft</translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation>Änderungen werden überprüft</translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation>Laufende Server werden geprüft</translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation>Datenbanken werden vorbereitet</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>Knoten werden konfiguriert</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation>Cluster wird geprüft</translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation>Bereitstellung wird aufgezeichnet</translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation>%1: Er übergibt seine Index-Shards an die anderen Indexer und wird gestoppt, und seine Originaldateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation>startet und baut die Index-Shards seines Vorgängers neu auf</translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation>sein Server ist zur Rückgabe seiner Index-Shards nicht gestartet: Der nächste Indexer, den Sie hinzufügen, übernimmt sie</translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation>in einer JSON-Datei können nur Werte gesetzt werden</translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation>Dem Zertifikat des Clusters vertrauen</translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation>Publisher melden sich über TLS an und senden daher erst Ereignisse, wenn sie diesem Zertifikat vertrauen. Kopieren Sie %1 auf jeden Publisher, führen Sie diesen Befehl im Ordner seines Truststores aus und starten Sie ihn neu. In WSO2-Produkten ist dies der Ordner repository/resources/security, und das Passwort lautet ursprünglich wso2carbon.</translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation>Die Zertifikatsdatei muss auch den privaten Schlüssel enthalten.</translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation>Kein Synchronizer kopiert Anwendungen zwischen diesen Knoten. Ein Receiver verwirft die Ereignisse eines Streams, der ihm fehlt.</translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation>Auf %1 fehlen Anwendungen, die %2 hat: %3</translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation>Kopieren Sie sie von %1, sofern der Unterschied nicht beabsichtigt ist</translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation>%1 und %2 haben unterschiedliche Versionen von Anwendungen: %3</translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation>Vergleichen Sie sie mit denen von %1 und behalten Sie auf beiden die richtige Version</translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation>Die Links von %1 verwenden nicht Port 443 des Load Balancers</translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation>DAS Setup behält diese Einstellung bei, verwendet in seinen Links und Beispielen aber Port 443.</translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation>Wenn der Load Balancer auf Port 443 lauscht, setzen Sie dort proxyPort=&quot;443&quot; und tragen Sie seinen Namen in die designer.json des Portals ein</translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation>Das Portal von %1 lädt seine Gadgets von %2, Port %3</translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation>Sofern der Load Balancer nicht auf diesem Host läuft, bleiben die Dashboards leer.</translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation>Tragen Sie dort den Namen des Load Balancers ein</translation>
    </message>
    <message>
        <source>the public name</source>
        <translation>der öffentliche Name</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>der Port des Load Balancers</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation>der Hostname des Portals</translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation>Tragen Sie dort %1 ein. Die Datenquelle %2 ist definiert, wird aber nicht verwendet. Benutzer, die nur in der eigenen Datenbank des Knotens existieren, müssen neu erstellt werden</translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation>Die Bereinigung ist auf %1 aktiviert, nennt aber keine Tabelle</translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation>Der Server liest nur die Tabellen in purge-include-tables und löscht daher nichts.</translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation>%1 bereinigt alle Tabellen, auch die Zusammenfassungen</translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation>Die Dashboards verlieren mit den Rohereignissen auch ihren Verlauf.</translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation>die Verwendung der Bereinigung</translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation>die Aufbewahrungsdauer der Ereignisse in Tagen</translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation>%1: Weitere Einstellungen weichen von denen von %2 ab</translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation>Vergleichen Sie die Datei mit %1</translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation>Knoten mit derselben Rolle benötigen in der Regel dieselben Einstellungen.</translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation>Sofern dies nicht beabsichtigt ist, gleichen Sie die Einstellung an %1 an</translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation>%1: Eine Einstellung weicht von der von %2 ab</translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation>%1: %2 fehlt, ist aber auf %3 vorhanden</translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation>%1: %2 ist gesetzt, fehlt aber auf %3</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation>%1: %2 ist „%3“, auf %5 aber „%4“</translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation>%1: %2 hat einen anderen Wert als auf %3</translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation>Kopieren Sie den Eintrag von %1 oder entfernen Sie ihn dort</translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation>%1: Eine Bereitstellung würde %2 ändern</translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation>Das Programm mvn (Maven) ist auf diesem Computer nicht installiert</translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation>Die Datei ist beschädigt, oder ihr Format ist weder JKS noch PKCS12</translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation>Das Zertifikat des Schlüssels %1 ist beschädigt</translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation>Der Keystore kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation>Ohne seinen Keystore startet ein Server nicht.</translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation>Prüfen Sie die Datei und das Keystore-Passwort</translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation>Der Keystore enthält keinen privaten Schlüssel</translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation>Ein Server benötigt den privaten Schlüssel seines Zertifikats.</translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation>Verwenden Sie den Keystore, mit dem das Zertifikat beantragt wurde</translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation>Der Keystore enthält keinen Schlüssel mit dem Alias %1</translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation>Spark und andere Teile des Servers starten nicht.</translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation>Setzen Sie KeyAlias in carbon.xml auf einen dieser Werte: %1</translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation>Der Keystore enthält mehrere private Schlüssel: %1</translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation>Die Receiver ignorieren den Alias und können ein beliebiges der Zertifikate vorweisen.</translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation>Entfernen Sie mit keytool -delete alle Schlüssel bis auf einen</translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation>Das Schlüsselpasswort weicht vom Keystore-Passwort ab</translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation>Der Thrift-Receiver hat für beide nur eine Einstellung, und sein Start scheitert mit „Cannot recover key“.</translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation>Geben Sie dem Schlüssel mit keytool -keypasswd das Passwort des Keystores</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation>Für keytool kann kein temporärer Ordner erstellt werden: %1</translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation>%1 wurde nicht abgeschlossen: %2</translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation>keytool ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation>Auf diesem Computer fehlt keytool von Java. Installieren Sie Java, zum Beispiel das Paket default-jre-headless</translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation>Das Passwort ist falsch, oder die Datei ist beschädigt</translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation>ist keine reguläre Datei, daher kann %1 nicht daneben gespeichert werden</translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation>&amp;Aufbewahrung in Tagen</translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation>&amp;Failover-Zeit</translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation>Setzt das Heartbeat-Zeitlimit in hazelcast.properties, in Sekunden. Wählen Sie einen Wert über der längsten Pause von Java. Bei 0 setzt DAS Setup keine Zeit.</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation>Der Hostname eines Load Balancers vor den Dashboards. Lassen Sie das Feld leer, wenn sich die Dashboard-Benutzer direkt mit den Knoten verbinden.</translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation>&amp;Administratorpasswort festlegen</translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation>Andernfalls haben neue Knoten das Passwort des Produktpakets, nämlich admin.</translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation>&amp;Keystore</translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation>Die Datei mit dem privaten Schlüssel des Clusters. Sie ersetzt wso2carbon.jks auf allen Knoten.</translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation>Beide Datenbanken des Plans sind vorhanden</translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>%n Datenbank des Plans ist vorhanden</numerusform>
            <numerusform>Alle %n Datenbanken des Plans sind vorhanden</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation>Der Cluster benötigt bis zu %3 Verbindungen; %1 ist auf %2 begrenzt</translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation>InnoDB verwenden</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation>prepareThreshold=0 hinzufügen</translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation>Fügen Sie ignore_startup_parameters = extra_float_digits zu pgbouncer.ini hinzu</translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation>Die Servereinstellungen sind korrekt, und ein Schreibtest war erfolgreich</translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation>Die Servereinstellungen sind korrekt, das Schreiben wurde aber nicht getestet</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation>Setzen Sie die Methode des Benutzers auf mysql_native_password oder caching_sha2_password. Letztere erfordert die Plugins von MariaDB Connector/C auf diesem Computer (unter Debian: libmariadb3)</translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation>Die Anmeldung wurde nicht getestet, da auf diesem Computer ein Plugin fehlt</translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation>Group Replication lehnt Schreibzugriffe auf die MyISAM-Tabellen der Speicher ab</translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation>Galera repliziert die MyISAM-Tabellen der Speicher nicht</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation>Group Replication lehnt Schreibzugriffe auf diese MyISAM-Tabellen ab: %1</translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation>Führen Sie dies für jede dieser Tabellen aus: %1</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation>Group Replication lehnt Schreibzugriffe auf diese Tabellen ohne Primärschlüssel ab: %1</translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation>Verwenden Sie einen Server, der solche Tabellen akzeptiert, oder MySQL 8.0.23 oder neuer</translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>Group Replication lehnt Schreibzugriffe auf Tabellen ohne Primärschlüssel ab, wie sie das Skript des Produkts in %1 erstellen würde</translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>Der Server lehnt Tabellen ohne Primärschlüssel ab, wie sie das Skript des Produkts in %1 erstellen würde</translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation>binlog_format ist STATEMENT, daher lehnt der Server Schreibzugriffe auf der Isolationsstufe READ COMMITTED ab, und die Knoten können nicht starten</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation>Setzen Sie binlog_format in my.cnf auf ROW oder MIXED und starten Sie den Server neu</translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation>Ein Schreibtest ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation>Installieren Sie den Qt-SQL-Treiber QPSQL (unter Debian: libqt6sql6-psql) und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation>PostgreSQL %1 wird unterstützt, und ein Schreibtest war erfolgreich</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation>PostgreSQL %1 wird unterstützt, das Schreiben wurde aber nicht getestet</translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation>Falls die Datenbank eine Publikation hat, erstellen Sie zuerst die Tabellen. Führen Sie dann für jede Tabelle ohne Primärschlüssel ALTER TABLE ... REPLICA IDENTITY FULL aus</translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation>Der Pooler %2 hat keinen Eintrag für die Datenbank: %3</translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation>Fügen Sie die Datenbanken des Plans zu pgbouncer.ini hinzu</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation>Ein Pooler wie PgBouncer teilt jede Serververbindung samt Prepared Statements zwischen Clients, daher würden die Knoten Ereignisse verlieren</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation>Fügen Sie den URL-Parametern prepareThreshold=0 hinzu oder setzen Sie pool_mode auf session</translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation>Die Testtransaktionen wurden nicht rechtzeitig abgeschlossen</translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation>Eine Testtransaktion in %1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation>Der Pooler lehnt Verbindungen ab, deren JDBC-URL currentSchema enthält</translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation>Entfernen Sie das Schema aus dem Plan und legen Sie es stattdessen als Standard fest: ALTER ROLE ... IN DATABASE ... SET search_path = ...</translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation>Der Pooler lehnt den Parameter extra_float_digits ab, den Treiber vor 42.7.5 beim Verbindungsaufbau senden</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load Balancer</translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation>Weniger als zwei Knoten mit der Rolle %1 sind WKA-Mitglieder</translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation>Kein Knoten hat die Rolle %1</translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation>Geben Sie den Hostnamen des Load Balancers ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation>„%1“ ist kein gültiger öffentlicher Name</translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation>Es ist der Name, den Dashboard-Benutzer eingeben, ohne https:// und ohne Port. Der Load Balancer muss auf Port 443 lauschen.</translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation>Der öffentliche Name %1 führt zum Knoten %2</translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation>Dies funktioniert nur, wenn der Load Balancer auf dem Host dieses Knotens läuft.</translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation>Verwenden Sie Namen und Adresse des Load Balancers</translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation>Failover nach %1 Sekunden</translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation>Es ist keine Failover-Zeit festgelegt, und der Standard beträgt zehn Minuten</translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation>Ein Failover dauert zehn Minuten oder länger</translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation>Fällt der Host des aktiven Receivers aus, werden so lange keine Ereignisse gespeichert.</translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation>Die Failover-Zeit ist sehr kurz</translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation>Eine Pause von Java, die länger als diese Zeit dauert, spaltet den Cluster.</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation>Jeder mit einem Produktpaket könnte den Datenverkehr entschlüsseln oder sich als Server ausgeben.</translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation>Der Keystore hat das PKCS12-Format, das ältere Java-Versionen ablehnen</translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation>Java 8u192 meldet bei Dateien aktueller Werkzeuge „Invalid keystore format“. Außerdem kann DAS Setup das Zertifikat eines laufenden Knotens nicht lesen.</translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation>Das Zertifikat ist am %1 abgelaufen</translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation>Das Zertifikat läuft am %1 ab</translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation>Browser warnen vor einem abgelaufenen Zertifikat, und Clients, die nur dessen Aussteller vertrauen, können keine Ereignisse senden.</translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation>Im Zertifikat fehlen diese Namen: %1</translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation>HTTPS-Clients lehnen einen Server ab, in dessen Zertifikat sein Name fehlt. Ohne den Namen, unter dem der Server sich selbst aufruft, bleiben die Dashboards leer.</translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation>Das Passwort des Schlüssels wird nicht getestet</translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation>Der Inhalt des Keystores wird nicht geprüft</translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation>Geben Sie das Keystore-Passwort ein; in einer Passwortdatei heißt es %1</translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation>%1 (auf %2)</translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation>Sein Passwort liegt in Secure Vault oder ist auf dem Knoten geblieben.</translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation>Lesen Sie das Ablaufdatum auf dem Knoten mit keytool -list -v aus</translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation>Diese Dateien nennen einen anderen Keystore als carbon.xml: %1</translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation>HTTPS oder die Receiver weisen das Zertifikat dieses Keystores vor, möglicherweise das Standardzertifikat von WSO2.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation>Tragen Sie Ihren Keystore in den Plan ein, damit alle Dateien ihn nennen</translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation>Im Truststore fehlt das eigene Zertifikat des Servers</translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation>Der Server lehnt TLS-Verbindungen zu sich selbst und zu den anderen Knoten ab.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation>Tragen Sie Ihren Keystore in den Plan ein oder importieren Sie sein Zertifikat mit keytool -importcert</translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation>Die Knoten werden den privaten Standardschlüssel von WSO2 haben</translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation>Entfernen Sie diesen Keystore aus dem Plan und erstellen Sie ein Schlüsselpaar</translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation>Der Server hat noch den privaten Standardschlüssel von WSO2</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation>Der Keystore hat noch das Standardpasswort wso2carbon</translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation>%1 als öffentlichen Namen eines Load Balancers verwenden</translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation>DAS Setup nimmt diesen Namen nicht in die hosts-Dateien auf.</translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation>Behalten Sie ihn, wenn es der Name eines Load Balancers ist. Geben Sie andernfalls den eigenen Namen des Knotens ein</translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation>Aktivieren Sie sie frühzeitig, da die Bereinigung einer sehr großen Tabelle hängen bleiben kann.</translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation>Geben Sie ein, wie viele Tage Ereignisse aufbewahrt werden</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation>Ohne sie wird nichts synchronisiert. Diese Dateien fehlen: %1.</translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation>Der Plan behält das Standardpasswort des Administrators bei: admin</translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation>user-mgt.xml enthält auf %1 das Standardpasswort des Administrators: admin</translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation>Jeder kann sich damit anmelden, sofern es nach dem ersten Start nicht geändert wurde.</translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation>Ändern Sie es in der Managementkonsole unter Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation>Eine Zeile unter „Hostnamen“ hat keinen Namen</translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation>%1 ist unter „Hostnamen“ doppelt aufgeführt</translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation>%1 ist keine gültige Anzahl von Tagen</translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation>Die Server würden alle Ereignisse löschen.</translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation>Ereignisse werden möglicherweise gelöscht, bevor sie zusammengefasst sind</translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation>Bei einem Tag löscht die Bereinigung um Mitternacht alle Ereignisse des gerade beendeten Tages.</translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation>Ereignisse zwei Tage aufbewahren</translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation>Die Bereinigung löscht auch die alten Ergebnisse Ihrer Spark-Skripte</translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation>Sie gilt für alle Tabellen, sofern analytics-config.xml keine anderen aufführt.</translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation>Um die Ergebnisse zu behalten, führen Sie in analytics-config.xml unter purge-include-tables nur die Ereignistabellen auf</translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation>Der Commit-Knoten benötigt einen Benutzer mit Schreibzugriff.</translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation>Wählen Sie den Commit-Knoten</translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation>%1 als Commit-Knoten festlegen</translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation>Dieser Receiver gibt seine Ereignisse nicht mehr an %1 weiter. Solange er im Standby ist, gehen diese Ereignisse verloren</translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>Auf %1 würden die Benutzerspeicher von %2 fehlen (%3). Wählen Sie den Knoten, dessen Einstellungen übernommen werden (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation>Dieses Zertifikat stammt von einer Zertifizierungsstelle. Beantragen Sie mit keytool -certreq ein neues für denselben Schlüssel und importieren Sie es mit keytool -importcert</translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation>Beantragen Sie mit keytool -certreq ein neues Zertifikat mit demselben Schlüssel</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>Administrator</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation>Ein Pooler wie PgBouncer teilt Prepared Statements zwischen Clients, daher gehen Ereignisse verloren</translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation>Fügen Sie den URL-Parameter prepareThreshold=0 hinzu und stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation>MySQL lehnt die Schreibzugriffe des Servers ab, da binlog_format auf STATEMENT steht</translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation>Group Replication von MySQL lehnt Schreibzugriffe auf MyISAM-Tabellen und auf Tabellen ohne Primärschlüssel ab</translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation>PgBouncer lehnt einen Parameter ab, den der JDBC-Treiber beim Verbindungsaufbau sendet</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation>Setzen Sie binlog_format in my.cnf auf ROW oder MIXED. Starten Sie MySQL und dann den Server neu</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation>Setzen Sie eventStore/innoDb im Plan auf true und stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation>Der Datenbankserver lehnt Tabellen ohne Primärschlüssel ab</translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation>Der Datenbankserver lehnt die MyISAM-Tabellen eines Datensatzspeichers ab</translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault keeps working.</source>
        <translation>Das Zertifikat wurde erneuert. Der Schlüssel ist derselbe, daher funktioniert Secure Vault weiterhin.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers that trust the previous certificate also accept this one.</source>
        <translation>WSO2-Publisher, die dem vorherigen Zertifikat vertrauen, akzeptieren auch dieses.</translation>
    </message>
    <message>
        <source>Publishers must import the new certificate before you deploy it.</source>
        <translation>Die Publisher müssen das neue Zertifikat importieren, bevor Sie es bereitstellen.</translation>
    </message>
    <message numerus="yes">
        <source>%n targets</source>
        <translation>
            <numerusform>%n Ziel</numerusform>
            <numerusform>%n Ziele</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces, because with two pairs every event is counted twice. Send events only to receivers. Other nodes acknowledge events too, but then discard them.</source>
        <translation>Lassen Sie alle Adressen in einem Paar geschweifter Klammern, denn bei zwei Paaren wird jedes Ereignis doppelt gezählt. Senden Sie Ereignisse nur an Receiver. Andere Knoten bestätigen Ereignisse zwar auch, verwerfen sie dann aber.</translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their management consoles redirect to port 443, so allow the IP addresses of your administrators where the comment in the configuration shows it.</source>
        <translation>Dies veröffentlicht die Dashboards, aber nicht die Managementkonsole. Auch die Dashboard-Knoten verbinden sich mit %1; sie müssen diesen Namen daher zum Load Balancer auflösen und dessen Zertifikat vertrauen. Ihre Managementkonsolen leiten auf Port 443 um. Lassen Sie deshalb die IP-Adressen Ihrer Administratoren an der Stelle zu, die der Kommentar in der Konfiguration angibt.</translation>
    </message>
    <message>
        <source>Alternative: load balance the dashboards with HAProxy</source>
        <translation>Alternative: Last der Dashboards mit HAProxy verteilen</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>%1 is one or more allowed values, and %2 is the last one.</extracomment>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>P&amp;ublic name</source>
        <translation>Öffentlicher &amp;Name</translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>%n RegionServer läuft</numerusform>
            <numerusform>%n RegionServer laufen</numerusform>
        </translation>
    </message>
    <message>
        <source>Not tested: the URL is missing or invalid</source>
        <translation>Nicht getestet: Die URL fehlt oder ist ungültig</translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n Hinweis</numerusform>
            <numerusform>%n Hinweise</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n Datenbank</numerusform>
            <numerusform>%n Datenbanken</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts a risk without a question. The names are: %1</source>
        <translation>Akzeptiert ein Risiko ohne Rückfrage. Die Namen sind: %1</translation>
    </message>
    <message>
        <source>All changes were made, but the cluster is not working.</source>
        <translation>Alle Änderungen wurden vorgenommen, aber der Cluster funktioniert nicht.</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts can fail after a restart; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Die Skripte von Spark können nach einem Neustart fehlschlagen; um das zu verhindern, tragen Sie diese Zeile in spark-defaults.conf ein: %1</translation>
    </message>
    <message>
        <source>Spark can hang on a host with few cores; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Spark kann auf einem Host mit wenigen Kernen hängen bleiben; um das zu verhindern, tragen Sie diese Zeile in spark-defaults.conf ein: %1</translation>
    </message>
    <message>
        <source>starts, and fills the Subversion repository; this can take several minutes</source>
        <translation>startet und füllt das Subversion-Repository; das kann mehrere Minuten dauern</translation>
    </message>
    <message>
        <source>it needed a second start, because it kept waiting for the other task servers</source>
        <translation>ein zweiter Start war nötig, weil er dauerhaft auf die anderen Task-Server wartete</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries?</source>
        <translation>Dashboards und Einstellungen in den lokalen Registrys löschen?</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries</source>
        <translation>Dashboards und Einstellungen in den lokalen Registrys löschen</translation>
    </message>
    <message>
        <source>A server would run as root, so anyone who can deploy a script to it controls its host. To avoid this, let another user own the installation folder and run the server.</source>
        <translation>Ein Server würde als root laufen; wer darauf ein Skript bereitstellen kann, kontrolliert damit seinen Host. Um das zu vermeiden, machen Sie einen anderen Benutzer zum Eigentümer des Installationsordners und lassen Sie ihn den Server ausführen.</translation>
    </message>
    <message>
        <source>Run servers as root?</source>
        <translation>Server als root ausführen?</translation>
    </message>
    <message>
        <source>Run servers as root</source>
        <translation>Server als root ausführen</translation>
    </message>
    <message>
        <source>Enter a user name of letters, digits, periods, underscores and hyphens, without a leading hyphen</source>
        <translation>Geben Sie einen Benutzernamen aus Buchstaben, Ziffern, Punkten, Unterstrichen und Bindestrichen ein, ohne führenden Bindestrich</translation>
    </message>
    <message>
        <source>Choose a key file whose path has only printable characters</source>
        <translation>Wählen Sie eine Schlüsseldatei, deren Pfad nur druckbare Zeichen enthält</translation>
    </message>
    <message>
        <source>Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, periods, underscores and hyphens. Separate several jump hosts with commas</source>
        <translation>Geben Sie den Jump-Host als HOST oder USER@HOST:PORT ein, mit Namen aus Buchstaben, Ziffern, Punkten, Unterstrichen und Bindestrichen. Trennen Sie mehrere Jump-Hosts durch Kommas</translation>
    </message>
    <message>
        <source>Enter the IP address or the host name of the node</source>
        <translation>Geben Sie die IP-Adresse oder den Hostnamen des Knotens ein</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and this computer cannot read any certificate from %1</source>
        <translation>Das Passwort wurde nicht gesendet, weil die JDBC-URL einen verifizierten Server verlangt und dieser Computer aus %1 kein Zertifikat lesen kann</translation>
    </message>
    <message>
        <source>Copy the certificate of the server&apos;s authority (CA) to this computer as a PEM or JKS file, and set the environment variable %1 to its path</source>
        <translation>Kopieren Sie das Zertifikat der Zertifizierungsstelle (CA) des Servers als PEM- oder JKS-Datei auf diesen Computer und setzen Sie die Umgebungsvariable %1 auf deren Pfad</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and its TLS versions</source>
        <translation>Prüfen Sie Zertifikat und TLS-Versionen des Servers</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and the certificate of %1 was rejected: %2</source>
        <translation>Das Passwort wurde nicht gesendet, weil die JDBC-URL einen verifizierten Server verlangt und das Zertifikat von %1 abgelehnt wurde: %2</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that the plan has the host name of its certificate. For a private authority (CA), set the environment variable %1 to a PEM or JKS file with its root certificate</source>
        <translation>Stellen Sie sicher, dass dies Ihr Server ist und der Plan den Hostnamen aus seinem Zertifikat enthält. Setzen Sie bei einer privaten Zertifizierungsstelle (CA) die Umgebungsvariable %1 auf eine PEM- oder JKS-Datei mit deren Stammzertifikat</translation>
    </message>
    <message>
        <source>Encrypted with %1; this computer has verified the certificate</source>
        <translation>Mit %1 verschlüsselt; dieser Computer hat das Zertifikat verifiziert</translation>
    </message>
    <message>
        <source>%2 now presents another certificate than the verified one. The password of %1 was not sent</source>
        <translation>%2 zeigt jetzt ein anderes als das verifizierte Zertifikat vor. Das Passwort von %1 wurde nicht gesendet</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that its address leads to only one server</source>
        <translation>Stellen Sie sicher, dass dies Ihr Server ist und seine Adresse nur zu einem einzigen Server führt</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 ist nicht gestartet: %2</translation>
    </message>
    <message>
        <source>Its log is %1</source>
        <translation>Sein Log ist %1</translation>
    </message>
    <message>
        <source>MariaDB has ended; its log is %1</source>
        <translation>MariaDB wurde beendet; das Log ist %1</translation>
    </message>
    <message>
        <source>The Subversion server has ended; its log is %1</source>
        <translation>Der Subversion-Server wurde beendet; sein Log ist %1</translation>
    </message>
    <message>
        <source>node.sh has ended without giving a reason</source>
        <translation>node.sh wurde ohne Angabe eines Grundes beendet</translation>
    </message>
    <message>
        <source>%1 has run before: its dashboards will not appear in the shared registry</source>
        <translation>%1 ist schon einmal gelaufen: Seine Dashboards werden nicht in der gemeinsamen Registry erscheinen</translation>
    </message>
    <message>
        <source>The server has stored its dashboards and some settings in its local registry. They are not copied.</source>
        <translation>Der Server hat seine Dashboards und einige Einstellungen in seiner lokalen Registry gespeichert. Sie werden nicht kopiert.</translation>
    </message>
    <message>
        <source>Harmless: a web application was deployed again, and one of its threads still runs</source>
        <translation>Harmlos: Eine Webanwendung wurde erneut bereitgestellt, und einer ihrer Threads läuft noch</translation>
    </message>
    <message>
        <source>Harmless: the server creates an HBase table when it first writes to it</source>
        <translation>Harmlos: Der Server erstellt eine HBase-Tabelle, wenn er zum ersten Mal in sie schreibt</translation>
    </message>
    <message>
        <source>Set the earlier path in the plan again, then deploy</source>
        <translation>Tragen Sie wieder den früheren Pfad in den Plan ein und stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>Spark could not create the folder of an executor</source>
        <translation>Spark konnte den Ordner eines Executors nicht erstellen</translation>
    </message>
    <message>
        <source>Spark&apos;s executors cannot find the configuration, so every script fails</source>
        <translation>Die Executors von Spark finden die Konfiguration nicht, daher schlägt jedes Skript fehl</translation>
    </message>
    <message>
        <source>The server keeps the earlier target of a registry mount, and ignores the new one</source>
        <translation>Der Server behält das frühere Ziel eines Registry-Mounts bei und ignoriert das neue</translation>
    </message>
    <message>
        <source>This is common just after a restart, and other executors do the work. If it continues, let the server&apos;s user write to the folder &quot;work&quot;</source>
        <translation>Das kommt direkt nach einem Neustart häufig vor, und andere Executors übernehmen die Arbeit. Hält es an, geben Sie dem Benutzer des Servers Schreibrechte für den Ordner „work“</translation>
    </message>
    <message>
        <source>This node&apos;s own folders conflict with those in Subversion, so it gets no applications</source>
        <translation>Die eigenen Ordner dieses Knotens stehen im Konflikt mit denen in Subversion, daher erhält er keine Anwendungen</translation>
    </message>
    <message>
        <source>Nodes that have run keep the path %1</source>
        <translation>Bereits gelaufene Knoten behalten den Pfad %1</translation>
    </message>
    <message>
        <source>They ignore the new path, so they would not share their settings and dashboards with a new node.</source>
        <translation>Sie ignorieren den neuen Pfad und würden daher ihre Einstellungen und Dashboards nicht mit einem neuen Knoten teilen.</translation>
    </message>
    <message>
        <source>%1 commits and is not a well-known member</source>
        <translation>%1 committet und ist kein WKA-Mitglied</translation>
    </message>
    <message>
        <source>It cannot start alone. In a new cluster, the nodes that start before its first commit may get no applications.</source>
        <translation>Dieser Knoten kann nicht allein starten. In einem neuen Cluster erhalten Knoten, die vor seinem ersten Commit starten, möglicherweise keine Anwendungen.</translation>
    </message>
    <message>
        <source>Make all nodes well-known members</source>
        <translation>Alle Knoten zu WKA-Mitgliedern machen</translation>
    </message>
    <message>
        <source>Only installs the files into folders on this computer. It checks no host, starts no server, and changes nothing outside the folders</source>
        <translation>Installiert nur die Dateien in Ordner auf diesem Computer. Prüft keinen Host, startet keinen Server und ändert nichts außerhalb der Ordner</translation>
    </message>
    <message>
        <source>Stop these servers?</source>
        <translation>Diese Server stoppen?</translation>
    </message>
    <message>
        <source>Restart these servers, one after another?</source>
        <translation>Diese Server nacheinander neu starten?</translation>
    </message>
    <message>
        <source>Starts the stopped servers in the start order</source>
        <translation>Startet die gestoppten Server in der Startreihenfolge</translation>
    </message>
    <message>
        <source>It changes no files. A host that cannot be reached does not keep the other servers from starting. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Der Befehl ändert keine Dateien. Ein nicht erreichbarer Host hindert die anderen Server nicht am Start. Exit-Code 1: Auf einem Knoten ist ein Fehler aufgetreten, oder der Cluster funktioniert danach nicht.</translation>
    </message>
    <message>
        <source>Stops the servers in the reverse of the start order</source>
        <translation>Stoppt die Server in umgekehrter Startreihenfolge</translation>
    </message>
    <message>
        <source>It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed.</source>
        <translation>Der Befehl fragt zuerst nach. Ohne Terminal benötigt er --yes. Exit-Code 1: Auf einem Knoten ist ein Fehler aufgetreten.</translation>
    </message>
    <message>
        <source>Only restores the files in folders on this computer, and stops or starts no server</source>
        <translation>Stellt nur die Dateien in Ordnern auf diesem Computer wieder her und stoppt oder startet keinen Server</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>startet neu</translation>
    </message>
    <message>
        <source>has its previous files again</source>
        <translation>hat wieder seine vorherigen Dateien</translation>
    </message>
    <message>
        <source>Start that node first</source>
        <translation>Starten Sie zuerst jenen Knoten</translation>
    </message>
    <message>
        <source>gets the product pack</source>
        <translation>erhält das Produktpaket</translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>erhält %n geänderte Datei in %1</numerusform>
            <numerusform>erhält %n geänderte Dateien in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>gets another start command</source>
        <translation>erhält einen anderen Startbefehl</translation>
    </message>
    <message>
        <source>Its server is running, and reads the changed files when it restarts</source>
        <translation>Sein Server läuft und liest die geänderten Dateien beim Neustart</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Eine frühere Bereitstellung wurde unterbrochen</translation>
    </message>
    <message>
        <source>Deploy again, or undo that deployment</source>
        <translation>Stellen Sie erneut bereit oder machen Sie diese Bereitstellung rückgängig</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>ist aktuell</translation>
    </message>
    <message>
        <source>Deploy the plan first</source>
        <translation>Stellen Sie zuerst den Plan bereit</translation>
    </message>
    <message>
        <source>is already running</source>
        <translation>läuft bereits</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>ist bereits gestoppt</translation>
    </message>
    <message>
        <source>%1 is not a valid time limit</source>
        <translation>%1 ist kein gültiges Zeitlimit</translation>
    </message>
    <message>
        <source>The time limit is a number of seconds from 1 to 86400.</source>
        <translation>Das Zeitlimit ist eine Anzahl von Sekunden von 1 bis 86400.</translation>
    </message>
    <message>
        <source>Use the default time limit</source>
        <translation>Standard-Zeitlimit verwenden</translation>
    </message>
    <message>
        <source>The Java folder &quot;%1&quot; is not a full path</source>
        <translation>Der Java-Ordner „%1“ ist kein vollständiger Pfad</translation>
    </message>
    <message>
        <source>The server is started from another folder.</source>
        <translation>Der Server wird aus einem anderen Ordner gestartet.</translation>
    </message>
    <message>
        <source>The program %1 failed to start: %2</source>
        <translation>Das Programm %1 konnte nicht gestartet werden: %2</translation>
    </message>
    <message>
        <source>The folder /var/tmp of the host is too small for the files that are sent</source>
        <translation>Der Ordner /var/tmp des Hosts ist zu klein für die gesendeten Dateien</translation>
    </message>
    <message>
        <source>Free some space there, or remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Geben Sie dort Speicherplatz frei oder entfernen Sie die Option requiretty aus der sudoers-Datei des Hosts</translation>
    </message>
    <message>
        <source>Enter the password, or supply it as the secret ssh.password</source>
        <translation>Geben Sie das Passwort ein oder übergeben Sie es als Secret ssh.password</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections. With --local, it checks this computer</source>
        <translation>Prüft nur die Knoten: Java, Speicherplatz, Uhrzeit, Hostnamen, Ports, Limits und Verbindungen. Mit --local wird dieser Computer geprüft</translation>
    </message>
    <message>
        <source>has no installation folder on this computer</source>
        <translation>hat keinen Installationsordner auf diesem Computer</translation>
    </message>
    <message>
        <source>contains the unchanged product pack</source>
        <translation>enthält das unveränderte Produktpaket</translation>
    </message>
    <message>
        <source>is a symbolic link; use a product pack without links, or unpack it on the nodes yourself</source>
        <translation>ist ein symbolischer Link; verwenden Sie ein Produktpaket ohne Links, oder entpacken Sie es selbst auf den Knoten</translation>
    </message>
    <message>
        <source>Compared with the nodes.</source>
        <translation>Mit den Knoten verglichen.</translation>
    </message>
    <message>
        <source>The nodes were not compared. To compare the plan with the files on this computer, use --offline.</source>
        <translation>Die Knoten wurden nicht verglichen. Um den Plan mit den Dateien auf diesem Computer zu vergleichen, verwenden Sie --offline.</translation>
    </message>
    <message>
        <source>Does not ask the nodes</source>
        <translation>Fragt die Knoten nicht ab</translation>
    </message>
    <message>
        <source>Fetched the keystore from %1. Keep it private, and back it up.</source>
        <translation>Der Keystore wurde von %1 abgerufen. Halten Sie ihn geheim und sichern Sie ihn.</translation>
    </message>
    <message>
        <source>Its password could not be read from carbon.xml.</source>
        <translation>Sein Passwort konnte nicht aus carbon.xml gelesen werden.</translation>
    </message>
    <message>
        <source>Its password was saved in %1.</source>
        <translation>Sein Passwort wurde in %1 gespeichert.</translation>
    </message>
    <message>
        <source>--user, --owner and --new-keys can only be used with --from-nodes</source>
        <translation>--user, --owner und --new-keys können nur mit --from-nodes verwendet werden</translation>
    </message>
    <message>
        <source>Sign in there, to see whether a node must be removed?</source>
        <translation>Dort anmelden, um zu prüfen, ob ein Knoten entfernt werden muss?</translation>
    </message>
    <message>
        <source>The options --user and --owner were saved in %1, so later commands do not need them.</source>
        <translation>Die Optionen --user und --owner wurden in %1 gespeichert, sodass spätere Befehle sie nicht benötigen.</translation>
    </message>
    <message>
        <source>The options --user and --owner were not saved in the plan: %1</source>
        <translation>Die Optionen --user und --owner wurden nicht im Plan gespeichert: %1</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>Keine Bereitstellung zum Rückgängigmachen</translation>
    </message>
    <message>
        <source>Only lists the deployments that can be undone, or the backups in folders</source>
        <translation>Listet nur die Bereitstellungen auf, die sich rückgängig machen lassen, oder die Sicherungen in Ordnern</translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1. For folders, the keys are: %2</source>
        <translation>Mit --list: gibt ein JSON-Array von Objekten mit diesen Schlüsseln aus: %1. Für Ordner lauten die Schlüssel: %2</translation>
    </message>
    <message>
        <source>Several servers run in the installation folder, as the processes %1</source>
        <translation>Im Installationsordner laufen mehrere Server, als Prozesse %1</translation>
    </message>
    <message>
        <source>Restart the node, which stops all of them and starts one</source>
        <translation>Starten Sie den Knoten neu; dabei werden alle gestoppt und einer wird gestartet</translation>
    </message>
    <message>
        <source>The server runs outside its systemd unit %1, so systemd neither stops it nor restarts it after a crash</source>
        <translation>Der Server läuft außerhalb seiner systemd-Unit %1, daher stoppt systemd ihn nicht und startet ihn nach einem Absturz auch nicht neu</translation>
    </message>
    <message>
        <source>Restart the node with DAS Setup, which starts it through the unit</source>
        <translation>Starten Sie den Knoten mit DAS Setup neu, das ihn über die Unit startet</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, so it is unknown which one the cluster should have. Copy the right keystore by hand</source>
        <translation>%1 und %2 haben unterschiedliche Schlüssel, daher ist unklar, welchen der Cluster haben soll. Kopieren Sie den richtigen Keystore von Hand</translation>
    </message>
    <message>
        <source>testing the database password</source>
        <translation>Datenbankpasswort wird getestet</translation>
    </message>
    <message>
        <source>According to one host, the cluster has nodes that are not in the plan: %1.</source>
        <translation>Laut einem Host hat der Cluster Knoten, die nicht im Plan enthalten sind: %1.</translation>
    </message>
    <message>
        <source>The plan has no keystore, so the nodes keep their key.</source>
        <translation>Der Plan enthält keinen Keystore, daher behalten die Knoten ihren Schlüssel.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer, so the nodes keep their key.</source>
        <translation>Der Keystore ist nicht auf diesem Computer, daher behalten die Knoten ihren Schlüssel.</translation>
    </message>
    <message>
        <source>The nodes keep their certificate, which is newer than the one in the plan&apos;s keystore.</source>
        <translation>Die Knoten behalten ihr Zertifikat, das neuer ist als das im Keystore des Plans.</translation>
    </message>
    <message>
        <source>The deployment needs these passwords: %1.</source>
        <translation>Die Bereitstellung benötigt diese Passwörter: %1.</translation>
    </message>
    <message>
        <source>%1 gets the settings, the passwords, the key and the jars of %2.</source>
        <translation>%1 erhält die Einstellungen, die Passwörter, den Schlüssel und die JAR-Dateien von %2.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1, durch %2</translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack. The nodes were not asked.</source>
        <translation>Mit den Originaldateien des Produktpakets verglichen. Die Knoten wurden nicht abgefragt.</translation>
    </message>
    <message>
        <source>Failed on %1</source>
        <translation>Auf %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>These nodes have their new files: %1. Deploy again to resume, or undo the deployment.</source>
        <translation>Diese Knoten haben ihre neuen Dateien: %1. Stellen Sie zum Fortsetzen erneut bereit oder machen Sie die Bereitstellung rückgängig.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n Knoten wiederhergestellt</numerusform>
            <numerusform>%n Knoten wiederhergestellt</numerusform>
        </translation>
    </message>
    <message>
        <source>The folders are up to date</source>
        <translation>Die Ordner sind aktuell</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>%n Knoten konfiguriert</numerusform>
            <numerusform>%n Knoten konfiguriert</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept in each folder. No server was started.</source>
        <translation>In jedem Ordner wird eine Sicherung aufbewahrt. Es wurde kein Server gestartet.</translation>
    </message>
    <message>
        <source>The server is running</source>
        <translation>Der Server läuft</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>Die Logs zeigen nicht, ob %n Knoten beigetreten ist.</numerusform>
            <numerusform>Die Logs zeigen nicht, ob %n Knoten beigetreten sind.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n Knoten ist bereit</numerusform>
            <numerusform>%n Knoten sind bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>Es wurde nichts geändert</translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>%n Server wurde gestoppt</numerusform>
            <numerusform>%n Server wurden gestoppt</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped before the end</source>
        <translation>Vorzeitig angehalten</translation>
    </message>
    <message>
        <source>Running servers keep running. To resume, start the same operation again.</source>
        <translation>Laufende Server laufen weiter. Starten Sie zum Fortsetzen denselben Vorgang erneut.</translation>
    </message>
    <message>
        <source>%1 is a new node, and needs the product pack, which is missing: %2</source>
        <translation>%1 ist ein neuer Knoten und benötigt das Produktpaket, das jedoch fehlt: %2</translation>
    </message>
    <message>
        <source>It belongs to another cluster</source>
        <translation>Er gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>The administrator&apos;s password changes.</source>
        <translation>Das Administratorpasswort ändert sich.</translation>
    </message>
    <message>
        <source>The keystore password changes.</source>
        <translation>Das Keystore-Passwort ändert sich.</translation>
    </message>
    <message>
        <source>The Subversion password changes.</source>
        <translation>Das Subversion-Passwort ändert sich.</translation>
    </message>
    <message>
        <source>The database password changes.</source>
        <translation>Das Datenbankpasswort ändert sich.</translation>
    </message>
    <message>
        <source>This undoes the deployment of %1.</source>
        <translation>Dies macht die Bereitstellung vom %1 rückgängig.</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Letzte Bereitstellung: %1.</translation>
    </message>
    <message>
        <source>Edited on %1 since the last deployment: %2</source>
        <translation>Seit der letzten Bereitstellung auf %1 bearbeitet: %2</translation>
    </message>
    <message>
        <source>Deploy these changes, and restart the servers one after another?</source>
        <translation>Diese Änderungen bereitstellen und die Server nacheinander neu starten?</translation>
    </message>
    <message>
        <source>Deploy these changes?</source>
        <translation>Diese Änderungen bereitstellen?</translation>
    </message>
    <message>
        <source>Undo this deployment?</source>
        <translation>Diese Bereitstellung rückgängig machen?</translation>
    </message>
    <message>
        <source>Take the node away from the other cluster?</source>
        <translation>Den Knoten dem anderen Cluster entziehen?</translation>
    </message>
    <message>
        <source>Take nodes away from another cluster</source>
        <translation>Knoten einem anderen Cluster entziehen</translation>
    </message>
    <message>
        <source>Replace the key of the nodes?</source>
        <translation>Den Schlüssel der Knoten ersetzen?</translation>
    </message>
    <message>
        <source>Replace the key of the nodes</source>
        <translation>Schlüssel der Knoten ersetzen</translation>
    </message>
    <message>
        <source>is not in the plan, and was not contacted, because only one host lists it. If its server still runs, it must be stopped</source>
        <translation>ist nicht im Plan enthalten und wurde nicht kontaktiert, weil nur ein Host ihn aufführt. Falls sein Server noch läuft, muss er gestoppt werden</translation>
    </message>
    <message>
        <source>Remove it from the plan</source>
        <translation>Entfernen Sie ihn aus dem Plan</translation>
    </message>
    <message>
        <source>The cluster was deployed through the jump host %1</source>
        <translation>Der Cluster wurde über den Jump-Host %1 bereitgestellt</translation>
    </message>
    <message>
        <source>The files of the nodes do not match the plan that they have stored</source>
        <translation>Die Dateien der Knoten stimmen nicht mit dem dort gespeicherten Plan überein</translation>
    </message>
    <message>
        <source>The imported plan has the values of the files.</source>
        <translation>Der importierte Plan enthält die Werte aus den Dateien.</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Deployment pattern</source>
        <translation>Bereitstellungsmuster</translation>
    </message>
    <message>
        <source>Database server</source>
        <translation>Datenbankserver</translation>
    </message>
    <message>
        <source>Database host</source>
        <translation>Datenbankhost</translation>
    </message>
    <message>
        <source>Database port</source>
        <translation>Datenbankport</translation>
    </message>
    <message>
        <source>Database user</source>
        <translation>Datenbankbenutzer</translation>
    </message>
    <message>
        <source>URL parameters</source>
        <translation>URL-Parameter</translation>
    </message>
    <message>
        <source>JDBC driver class</source>
        <translation>JDBC-Treiberklasse</translation>
    </message>
    <message>
        <source>Oracle service</source>
        <translation>Oracle-Dienst</translation>
    </message>
    <message>
        <source>Oracle SID</source>
        <translation>Oracle-SID</translation>
    </message>
    <message>
        <source>SQL Server instance</source>
        <translation>SQL-Server-Instanz</translation>
    </message>
    <message>
        <source>Embedded database</source>
        <translation>Eingebettete Datenbank</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Path of the config registry</source>
        <translation>Pfad der Konfigurations-Registry</translation>
    </message>
    <message>
        <source>Registry mount</source>
        <translation>Registry-Mount</translation>
    </message>
    <message>
        <source>ZooKeeper hosts</source>
        <translation>ZooKeeper-Hosts</translation>
    </message>
    <message>
        <source>ZooKeeper port</source>
        <translation>ZooKeeper-Port</translation>
    </message>
    <message>
        <source>ZooKeeper path of HBase</source>
        <translation>ZooKeeper-Pfad von HBase</translation>
    </message>
    <message>
        <source>HDFS data folder</source>
        <translation>HDFS-Datenordner</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Deployment Synchronizer</translation>
    </message>
    <message>
        <source>Subversion URL</source>
        <translation>Subversion-URL</translation>
    </message>
    <message>
        <source>Subversion user</source>
        <translation>Subversion-Benutzer</translation>
    </message>
    <message>
        <source>Well-known members</source>
        <translation>WKA-Mitglieder</translation>
    </message>
    <message>
        <source>Membership scheme</source>
        <translation>Mitgliedschaftsschema</translation>
    </message>
    <message>
        <source>Java folder</source>
        <translation>Java-Ordner</translation>
    </message>
    <message>
        <source>External Spark master</source>
        <translation>Externer Spark-Master</translation>
    </message>
    <message>
        <source>Symbolic link for Spark</source>
        <translation>Symbolischer Link für Spark</translation>
    </message>
    <message>
        <source>systemd service</source>
        <translation>systemd-Dienst</translation>
    </message>
    <message>
        <source>Names in the hosts file</source>
        <translation>Namen in der hosts-Datei</translation>
    </message>
    <message>
        <source>on</source>
        <translation>ein</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>Local registry</source>
        <translation>Lokale Registry</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Knoten %1</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht festgelegt</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1: %2 → %3</translation>
    </message>
    <message>
        <source>The new database password was not written: %1</source>
        <translation>Das neue Datenbankpasswort wurde nicht geschrieben: %1</translation>
    </message>
    <message>
        <source>This computer could not test the new database password.</source>
        <translation>Dieser Computer konnte das neue Datenbankpasswort nicht testen.</translation>
    </message>
    <message>
        <source>Enter the administrator password that the cluster has</source>
        <translation>Geben Sie das aktuelle Administratorpasswort des Clusters ein</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Geben Sie das Keystore-Passwort ein</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Geben Sie das %1-Passwort ein</translation>
    </message>
    <message>
        <source>Failed on this computer</source>
        <translation>Auf diesem Computer fehlgeschlagen</translation>
    </message>
    <message>
        <source>Sign in to hosts that are not in the plan?</source>
        <translation>Bei Hosts anmelden, die nicht im Plan enthalten sind?</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Anmelden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Eine andere Bereitstellung ist nicht abgeschlossen: %1</translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation>Fahren Sie nur fort, wenn gerade niemand sonst auf diesen Knoten bereitstellt.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>Trotzd&amp;em fortfahren</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Fortfahren</translation>
    </message>
    <message>
        <source>Nothing was changed, because a password was not entered.</source>
        <translation>Es wurde nichts geändert, weil ein Passwort nicht eingegeben wurde.</translation>
    </message>
    <message>
        <source>The plan was not changed. If it has the undone settings, deploying it brings them back.</source>
        <translation>Der Plan wurde nicht geändert. Enthält er die zurückgenommenen Einstellungen, bringt seine Bereitstellung sie zurück.</translation>
    </message>
    <message>
        <source>No server is running. The deployment starts them.</source>
        <translation>Kein Server läuft. Die Bereitstellung startet sie.</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes of the cluster are not in the plan: %1. Get the current plan, or import it from the nodes</source>
        <translation>Es wurde nichts rückgängig gemacht, weil diese Knoten des Clusters nicht im Plan stehen: %1. Besorgen Sie den aktuellen Plan, oder importieren Sie ihn von den Knoten</translation>
    </message>
    <message>
        <source>These nodes of the cluster are not in the plan, and stay as they are: %1.</source>
        <translation>Diese Knoten des Clusters stehen nicht im Plan und bleiben unverändert: %1.</translation>
    </message>
    <message>
        <source>It does not have the settings of the cluster</source>
        <translation>Er hat nicht die Einstellungen des Clusters</translation>
    </message>
    <message>
        <source>stops and leaves the cluster; the passwords and the key that DAS Setup wrote are deleted</source>
        <translation>stoppt und verlässt den Cluster; die Passwörter und der Schlüssel, die DAS Setup geschrieben hat, werden gelöscht</translation>
    </message>
    <message>
        <source>Prints a JSON object with these keys: %1</source>
        <translation>Gibt ein JSON-Objekt mit diesen Schlüsseln aus: %1</translation>
    </message>
    <message>
        <source>Split brain: the nodes form separate clusters (%1)</source>
        <translation>Split-Brain: Die Knoten bilden getrennte Cluster (%1)</translation>
    </message>
    <message>
        <source>Spark has stopped</source>
        <translation>Spark läuft nicht mehr</translation>
    </message>
    <message>
        <source>Responds</source>
        <translation>Antwortet</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>Teils ausgefallen</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Start failed</source>
        <translation>Start fehlgeschlagen</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Gestört</translation>
    </message>
    <message>
        <source>The Spark query has failed (HTTP status %1): %2</source>
        <translation>Die Spark-Abfrage ist fehlgeschlagen (HTTP-Status %1): %2</translation>
    </message>
    <message>
        <source>Read the log of the analyzer that leads Spark</source>
        <translation>Lesen Sie das Log des Analyzers, der Spark-Leader ist</translation>
    </message>
    <message>
        <source>Java has written the heap dump %1</source>
        <translation>Java hat den Heap-Dump %1 geschrieben</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy. Move the dump away, because Java does not replace it</source>
        <translation>Erhöhen Sie die Heap-Größe dieses Knotens im Plan und stellen Sie dann bereit. Verschieben Sie den Dump, da Java ihn nicht ersetzt</translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>Mindestens %n Ereignis von %1 bis %2: „%3“</numerusform>
            <numerusform>Mindestens %n Ereignisse von %1 bis %2: „%3“</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is left to do. The events arrived during the start, and the stream is there now</source>
        <translation>Es ist nichts mehr zu tun. Die Ereignisse kamen während des Starts an, und der Stream ist jetzt vorhanden</translation>
    </message>
    <message>
        <source>Nothing is left to do. The stream is there now</source>
        <translation>Es ist nichts mehr zu tun. Der Stream ist jetzt vorhanden</translation>
    </message>
    <message>
        <source>Searches through this node miss events, because it has no owner for %1 of %2 index shards</source>
        <translation>Suchen über diesen Knoten finden nicht alle Ereignisse, da er für %1 von %2 Index-Shards keinen Besitzer kennt</translation>
    </message>
    <message>
        <source>It has rejoined the cluster at %1 after a split brain, but not the groups for searches and Spark</source>
        <translation>Er ist nach einem Split-Brain am %1 wieder dem Cluster beigetreten, aber nicht den Gruppen für Suchen und Spark</translation>
    </message>
    <message>
        <source>Its Spark client competes with that of the leader %1, so queries can hang</source>
        <translation>Sein Spark-Client konkurriert mit dem des Leaders %1, daher können Abfragen hängen bleiben</translation>
    </message>
    <message>
        <source>Restart the standby receiver</source>
        <translation>Starten Sie den Standby-Receiver neu</translation>
    </message>
    <message>
        <source>The standby loses all events that it gets, because it has not passed them to %1 since %2</source>
        <translation>Der Standby verliert alle Ereignisse, die er erhält, da er sie seit %2 nicht an %1 weitergibt</translation>
    </message>
    <message>
        <source>The events that the standby got from %1 to %2 were lost. The log does not show their number</source>
        <translation>Die Ereignisse, die der Standby von %1 bis %2 erhielt, gingen verloren. Das Log nennt ihre Anzahl nicht</translation>
    </message>
    <message>
        <source>Events may have been lost from the failure of the active receiver until this one took over at %1</source>
        <translation>Vom Ausfall des aktiven Receivers bis zur Übernahme durch diesen Knoten am %1 können Ereignisse verloren gegangen sein</translation>
    </message>
    <message>
        <source>With this plan, a failover takes up to about %1 s. The log does not show the number of events</source>
        <translation>Mit diesem Plan dauert ein Failover bis zu etwa %1 s. Das Log nennt die Anzahl der Ereignisse nicht</translation>
    </message>
    <message>
        <source>The start has failed, and the server does not try again until it is restarted</source>
        <translation>Der Start ist fehlgeschlagen, und der Server versucht es erst bei einem Neustart wieder</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 is down at %2</source>
        <translation>%1 ist unter %2 ausgefallen</translation>
    </message>
    <message>
        <source>%1 responds to other nodes, but not to this one</source>
        <translation>%1 antwortet anderen Knoten, aber nicht diesem</translation>
    </message>
    <message>
        <source>It is unknown whether %1 works</source>
        <translation>Es ist unbekannt, ob %1 funktioniert</translation>
    </message>
    <message>
        <source>No analyzer was seen running</source>
        <translation>Es wurde kein laufender Analyzer erkannt</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Starten Sie die Analyzer</translation>
    </message>
    <message>
        <source>Reading the event with Spark</source>
        <translation>Ereignis wird mit Spark gelesen</translation>
    </message>
    <message>
        <source>A Spark query returns the event</source>
        <translation>Eine Spark-Abfrage liefert das Ereignis</translation>
    </message>
    <message>
        <source>The event is stored, but a Spark query does not return it</source>
        <translation>Das Ereignis ist gespeichert, aber eine Spark-Abfrage liefert es nicht</translation>
    </message>
    <message>
        <source>No test event was sent: %1</source>
        <translation>Es wurde kein Testereignis gesendet: %1</translation>
    </message>
    <message>
        <source>The test event that was sent to %1 was not stored</source>
        <translation>Das an %1 gesendete Testereignis wurde nicht gespeichert</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>Spark query</source>
        <translation>Spark-Abfrage</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>Empfang</translation>
    </message>
    <message>
        <source>Storing</source>
        <translation>Speicherung</translation>
    </message>
    <message>
        <source>Events are not being stored.</source>
        <translation>Ereignisse werden nicht gespeichert.</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>Suche</translation>
    </message>
    <message>
        <source>Searches miss events.</source>
        <translation>Suchen finden nicht alle Ereignisse.</translation>
    </message>
    <message>
        <source>Summaries</source>
        <translation>Auswertung</translation>
    </message>
    <message>
        <source>Summaries are not being updated.</source>
        <translation>Zusammenfassungen werden nicht aktualisiert.</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message>
        <source>Dashboards are not working.</source>
        <translation>Dashboards funktionieren nicht.</translation>
    </message>
    <message>
        <source>This product pack has no portal</source>
        <translation>Dieses Produktpaket hat kein Portal</translation>
    </message>
    <message>
        <source>The services were not asked</source>
        <translation>Die Dienste wurden nicht abgefragt</translation>
    </message>
    <message>
        <source>restarts, because its start has failed</source>
        <translation>startet neu, da sein Start fehlgeschlagen ist</translation>
    </message>
    <message>
        <source>After a start, wait until the DataNodes have reported. If safe mode was entered by hand, run: hdfs dfsadmin -safemode leave</source>
        <translation>Warten Sie nach einem Start, bis sich die DataNodes gemeldet haben. Wurde der Safe Mode von Hand aktiviert, führen Sie aus: hdfs dfsadmin -safemode leave</translation>
    </message>
    <message>
        <source>Check that the database user may connect from that host</source>
        <translation>Prüfen Sie, ob sich der Datenbankbenutzer von diesem Host aus verbinden darf</translation>
    </message>
    <message>
        <source>The server responds with the HTTP status %1</source>
        <translation>Der Server antwortet mit dem HTTP-Status %1</translation>
    </message>
    <message>
        <source>Start ZooKeeper. Then check HBase, whose servers stop after a long outage of the quorum</source>
        <translation>Starten Sie ZooKeeper. Prüfen Sie dann HBase, dessen Server nach einem langen Ausfall des Quorums stoppen</translation>
    </message>
    <message>
        <source>Start that server. If it runs, check its load, its address and the firewall</source>
        <translation>Starten Sie diesen Server. Wenn er läuft, prüfen Sie seine Last, seine Adresse und die Firewall</translation>
    </message>
    <message>
        <source>HBase region server</source>
        <translation>HBase-RegionServer</translation>
    </message>
    <message>
        <source>No running region server has the catalog of HBase</source>
        <translation>Kein laufender RegionServer hat den Katalog von HBase</translation>
    </message>
    <message>
        <source>Wait until the master has assigned it. If that takes minutes, read the master&apos;s log</source>
        <translation>Warten Sie, bis der Master ihn zugewiesen hat. Wenn das Minuten dauert, lesen Sie das Log des Masters</translation>
    </message>
    <message>
        <source>DAS Setup cannot ask the server of this JDBC URL</source>
        <translation>DAS Setup kann den Server dieser JDBC-URL nicht abfragen</translation>
    </message>
    <message>
        <source>The plan does not have the host and port of the NameNode (eventStore/hdfs)</source>
        <translation>Im Plan fehlen Host und Port des NameNode (eventStore/hdfs)</translation>
    </message>
    <message>
        <source>It cannot be found without ZooKeeper</source>
        <translation>Ohne ZooKeeper ist er nicht auffindbar</translation>
    </message>
    <message>
        <source>Asked from %1: %2</source>
        <translation>Von %1 aus abgefragt: %2</translation>
    </message>
    <message>
        <source>Check the firewall, and whether that host can resolve the server&apos;s name</source>
        <translation>Prüfen Sie die Firewall und ob dieser Host den Namen des Servers auflösen kann</translation>
    </message>
    <message>
        <source>Asked only from this computer: %1</source>
        <translation>Nur von diesem Computer aus abgefragt: %1</translation>
    </message>
    <message>
        <source>To ask it from a node, DAS Setup needs SSH access to a host that has Bash</source>
        <translation>Für die Abfrage von einem Knoten aus benötigt DAS Setup SSH-Zugriff auf einen Host mit Bash</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>Keine Antwort innerhalb von %1</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>server</comment>
        <extracomment>%1 is a kind of server, such as MySQL, and %2 is its address.</extracomment>
        <translation>%1 unter %2</translation>
    </message>
    <message>
        <source>The connection has timed out</source>
        <translation>Zeitüberschreitung bei der Verbindung</translation>
    </message>
    <message>
        <source>A Spark query has failed</source>
        <translation>Eine Spark-Abfrage ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Check the target that its file in deployment/server/eventpublishers names</source>
        <translation>Prüfen Sie das Ziel, das seine Datei in deployment/server/eventpublishers nennt</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver. Then restart the server</source>
        <translation>Prüfen Sie die Benutzerdatenbank samt Benutzer, Tabellen und Treiber. Starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and try the script in the management console</source>
        <translation>Beheben Sie die im Log genannte Ursache und testen Sie das Skript in der Managementkonsole</translation>
    </message>
    <message>
        <source>Events of the event publisher %1 were lost, because it could not deliver them</source>
        <translation>Ereignisse des Ereignis-Publishers %1 gingen verloren, da er sie nicht zustellen konnte</translation>
    </message>
    <message>
        <source>Events were lost, because the server could not match them to a stream</source>
        <translation>Ereignisse gingen verloren, da der Server sie keinem Stream zuordnen konnte</translation>
    </message>
    <message>
        <source>Events were lost, because they arrived while their stream %1 was not deployed</source>
        <translation>Ereignisse gingen verloren, da sie ankamen, als ihr Stream %1 nicht bereitgestellt war</translation>
    </message>
    <message>
        <source>Events were lost, because this node could not pass them on to the address in this line</source>
        <translation>Ereignisse gingen verloren, da dieser Knoten sie nicht an die Adresse in dieser Zeile weitergeben konnte</translation>
    </message>
    <message>
        <source>Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource</source>
        <translation>Suchen Sie das Programm, das die Ports des Hosts aufbraucht (ss -tanp), oder entfernen Sie AUTO_SERVER aus der URL der H2-Datenquelle</translation>
    </message>
    <message>
        <source>Harmless: no browser had a live chart open</source>
        <translation>Harmlos: In keinem Browser war ein Live-Diagramm geöffnet</translation>
    </message>
    <message>
        <source>Read the cause in and below this line, correct it, then restart the node</source>
        <translation>Lesen Sie die Ursache in und unter dieser Zeile, beheben Sie sie und starten Sie dann den Knoten neu</translation>
    </message>
    <message>
        <source>The Subversion server cannot be reached from the node</source>
        <translation>Der Subversion-Server ist vom Knoten aus nicht erreichbar</translation>
    </message>
    <message>
        <source>The database server is read-only</source>
        <translation>Der Datenbankserver ist schreibgeschützt</translation>
    </message>
    <message>
        <source>The dispatcher of an event receiver has ended, so its events are lost and its publishers block</source>
        <translation>Der Dispatcher eines Ereignis-Receivers wurde beendet, daher gehen dessen Ereignisse verloren und dessen Publisher blockieren</translation>
    </message>
    <message>
        <source>The embedded H2 database has asked the host for any free port, and got none</source>
        <translation>Die eingebettete H2-Datenbank hat vom Host einen beliebigen freien Port angefordert und keinen erhalten</translation>
    </message>
    <message>
        <source>The event publisher %1 has lost the connection to its target</source>
        <translation>Der Ereignis-Publisher %1 hat die Verbindung zu seinem Ziel verloren</translation>
    </message>
    <message>
        <source>The events of the event publisher %1 are lost, because it cannot deliver them</source>
        <translation>Die Ereignisse des Ereignis-Publishers %1 gehen verloren, da er sie nicht zustellen kann</translation>
    </message>
    <message>
        <source>The portal could not be deployed</source>
        <translation>Das Portal konnte nicht bereitgestellt werden</translation>
    </message>
    <message>
        <source>The scheduled script %1 fails, so its summaries are not updated</source>
        <translation>Das geplante Skript %1 schlägt fehl, daher werden seine Zusammenfassungen nicht aktualisiert</translation>
    </message>
    <message>
        <source>A change of the groups for searches and Spark has failed, which can damage their member lists</source>
        <translation>Eine Änderung der Gruppen für Suchen und Spark ist fehlgeschlagen, was ihre Mitgliederlisten beschädigen kann</translation>
    </message>
    <message>
        <source>Events are refused or dropped.</source>
        <translation>Ereignisse werden abgelehnt oder verworfen.</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. A restart of only this node can end the other analyzer</source>
        <translation>Stoppen Sie alle Knoten und starten Sie sie dann. Ein Neustart nur dieses Knotens kann den anderen Analyzer beenden</translation>
    </message>
    <message>
        <source>Spark&apos;s worker has shut the whole server down</source>
        <translation>Der Worker von Spark hat den ganzen Server beendet</translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation>Der Befehl startet MariaDB und Subversion auf 127.0.0.1, schreibt DIR/sandbox.dasplan und DIR/secrets.json, erstellt die Datenbanken und stellt die Knoten in DIR bereit. Strg+C stoppt alle Server. Derselbe Befehl startet sie erneut.</translation>
    </message>
    <message>
        <source>The cluster is not observed</source>
        <translation>Der Cluster wird nicht beobachtet</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>Der Cluster hat %n Fehler</numerusform>
            <numerusform>Der Cluster hat %n Fehler</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers are starting</source>
        <translation>Server werden gestartet</translation>
    </message>
    <message>
        <source>Not everything could be checked</source>
        <translation>Nicht alles konnte geprüft werden</translation>
    </message>
    <message>
        <source>The cluster works</source>
        <translation>Der Cluster funktioniert</translation>
    </message>
    <message>
        <source>The state is not known</source>
        <translation>Der Zustand ist unbekannt</translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation>Keine Probleme gefunden</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Management console</source>
        <translation>Managementkonsole</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>Administrator</translation>
    </message>
    <message>
        <source>The user is usually admin. The password is on the Security page.</source>
        <translation>Der Benutzer ist meist admin. Das Passwort finden Sie auf der Seite „Sicherheit“.</translation>
    </message>
    <message>
        <source>The plan does not set the password. In a new product pack, the user and the password are both admin.</source>
        <translation>Der Plan legt das Passwort nicht fest. In einem neuen Produktpaket lauten Benutzer und Passwort jeweils admin.</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1, %n Knoten</numerusform>
            <numerusform>%1, %n Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>Its start waits for %1, whose server has ended</source>
        <translation>Sein Start wartet auf %1, dessen Server beendet ist</translation>
    </message>
    <message>
        <source>The cluster was not started yet</source>
        <translation>Der Cluster wurde noch nicht gestartet</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>%n Knoten wurde noch nicht gestartet</numerusform>
            <numerusform>%n Knoten wurden noch nicht gestartet</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Nicht gestartet</translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>%n Knoten stoppen und entfernen.</numerusform>
            <numerusform>%n Knoten stoppen und entfernen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change files that were edited on the nodes.</source>
        <translation>Dateien ändern, die auf den Knoten bearbeitet wurden.</translation>
    </message>
    <message>
        <source>The folder of the JDK on the hosts, which contains bin/java. Leave it empty to use the Java of the user who runs the servers.</source>
        <translation>Der Ordner des JDK auf den Hosts, der bin/java enthält. Lassen Sie das Feld leer, um das Java des Benutzers zu verwenden, der die Server ausführt.</translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation>Der Benutzer, der sich bei den Hosts anmeldet. Lassen Sie das Feld leer, um Ihre SSH-Konfiguration zu verwenden.</translation>
    </message>
    <message>
        <source>SSH port</source>
        <translation>SSH-Port</translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. With 0, your SSH configuration applies.</source>
        <translation>Der SSH-Port der Hosts. Bei 0 gilt Ihre SSH-Konfiguration.</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>Schlüsseldatei</translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation>Der Pfad Ihres privaten SSH-Schlüssels. Er darf relativ zur Plandatei sein. Lassen Sie das Feld leer, um Ihren SSH-Agenten und Ihre SSH-Konfiguration zu verwenden.</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Jump-Host</translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation>Der Host, über den dieser Computer die Knoten erreicht, etwa admin@gateway:2222. Lassen Sie das Feld leer, um Ihre SSH-Konfiguration zu verwenden.</translation>
    </message>
    <message>
        <source>Run servers as</source>
        <translation>Server ausführen als</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation>Der Benutzer, dem die Installationsordner gehören und der die Server ausführt. DAS Setup wechselt mit sudo zu diesem Benutzer. Lassen Sie das Feld leer, wenn die Ordner dem SSH-Benutzer gehören oder dieser root ist: Jeder Server läuft dann als Eigentümer seines Ordners.</translation>
    </message>
    <message>
        <source>Click &quot;Start and stop&quot;, and choose &quot;Start all&quot;.</source>
        <translation>Klicken Sie auf „Start und Stopp“ und wählen Sie „Alle starten“.</translation>
    </message>
    <message>
        <source>SSH user</source>
        <translation>SSH-Benutzer</translation>
    </message>
    <message>
        <source>On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers.</source>
        <translation>Ersetzen Sie auf jedem ESB-Knoten diese Eigenschaften in MessageFlowConfigurationPublisher.xml und MessageFlowStatisticsPublisher.xml. Beide liegen in repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every node of API Manager 1.10, replace or add these elements of &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, and choose APIUsageStatisticsRdbmsClientImpl as &lt;StatisticClientProvider&gt;. In version 1.9, the names begin with BAM instead of DAS. Create the statistics tables with API Manager&apos;s SQL script, and deploy the application from its folder statistics on the cluster.</source>
        <translation>Ersetzen oder ergänzen Sie auf jedem Knoten von API Manager 1.10 diese Elemente von &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, und wählen Sie APIUsageStatisticsRdbmsClientImpl als &lt;StatisticClientProvider&gt;. In Version 1.9 beginnen die Namen mit BAM statt DAS. Erstellen Sie die Statistiktabellen mit dem SQL-Skript von API Manager, und stellen Sie die Anwendung aus dessen Ordner statistics im Cluster bereit.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in conf/synapse.properties. Then restart the ESB.</source>
        <translation>Ersetzen Sie auf jedem ESB-Knoten diese Zeilen in conf/synapse.properties. Starten Sie dann den ESB neu.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace or add these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml.</source>
        <translation>Ersetzen oder ergänzen Sie auf jedem Knoten von API Manager diese Elemente von &lt;Analytics&gt; in repository/conf/api-manager.xml.</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these properties in each file IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</source>
        <translation>Ersetzen Sie auf jedem Knoten von Identity Server diese Eigenschaften in jeder Datei IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>Ersetzen Sie auf jedem ESB-Knoten diese Zeilen in repository/conf/synapse.properties. Starten Sie dann den ESB neu.</translation>
    </message>
    <message>
        <source>Replace ENTER-THE-PASSWORD with the password of the cluster&apos;s user admin, or enter another user who exists there.</source>
        <translation>Ersetzen Sie ENTER-THE-PASSWORD durch das Passwort des Benutzers admin im Cluster, oder geben Sie einen anderen dort vorhandenen Benutzer ein.</translation>
    </message>
    <message>
        <source>%1: %2 replaces the file %3 on %4, which holds %5.</source>
        <translation>%1: %2 ersetzt die Datei %3 auf %4, die %5 enthält.</translation>
    </message>
    <message>
        <source>%1: %2 replaces %3, whose contents are unknown.</source>
        <translation>%1: %2 ersetzt %3, deren Inhalt unbekannt ist.</translation>
    </message>
    <message>
        <source>the NameNodes</source>
        <translation>die NameNodes</translation>
    </message>
    <message>
        <source>%1 has only a part of an installation</source>
        <translation>%1 hat nur einen Teil einer Installation</translation>
    </message>
    <message>
        <source>What is missing counts as that of the product pack: the jars, the keystores, and %1.</source>
        <translation>Was fehlt, gilt als das des Produktpakets: die JARs, die Keystores und %1.</translation>
    </message>
    <message>
        <source>Before you deploy, enter the node&apos;s installation folder in the plan</source>
        <translation>Tragen Sie vor der Bereitstellung den Installationsordner des Knotens in den Plan ein</translation>
    </message>
    <message>
        <source>NameNodes for failover</source>
        <translation>NameNodes für den Failover</translation>
    </message>
    <message>
        <source>If HDFS has an active and a standby NameNode, enter both as host:port, separated by a comma. The nodes then follow a failover.</source>
        <translation>Hat HDFS einen aktiven und einen Standby-NameNode, geben Sie beide als Host:Port ein, durch ein Komma getrennt. Die Knoten folgen dann einem Failover.</translation>
    </message>
    <message>
        <source>A failover time of %1 seconds can lose all events of a failover</source>
        <translation>Mit einer Failover-Zeit von %1 Sekunden können alle Ereignisse eines Failovers verloren gehen</translation>
    </message>
    <message>
        <source>After 30 seconds, publishers send their whole queue to the standby receiver, which discards it unless it is active by then.</source>
        <translation>Nach 30 Sekunden senden Publisher ihre ganze Warteschlange an den Standby-Receiver, der sie verwirft, wenn er noch nicht aktiv ist.</translation>
    </message>
    <message>
        <source>Set %1 in the JDBC URL</source>
        <translation>%1 in der JDBC-URL setzen</translation>
    </message>
    <message>
        <source>Open connections wait many minutes for a host that has fallen silent</source>
        <translation>Offene Verbindungen warten viele Minuten auf einen Host, der nicht mehr antwortet</translation>
    </message>
    <message>
        <source>A socketTimeout of two minutes ends that wait, but also every query that takes longer.</source>
        <translation>Ein socketTimeout von zwei Minuten beendet dieses Warten, aber auch jede längere Abfrage.</translation>
    </message>
    <message>
        <source>The stores may not recover from restarts or a switchover of their database, on %1</source>
        <translation>Die Speicher erholen sich auf %1 womöglich nicht von Neustarts oder einem Umschalten ihrer Datenbank</translation>
    </message>
    <message>
        <source>Their pools keep broken connections. A deployment corrects only the datasources that DAS Setup has set up.</source>
        <translation>Ihre Pools behalten unterbrochene Verbindungen. Eine Bereitstellung korrigiert nur Datenquellen, die DAS Setup eingerichtet hat.</translation>
    </message>
    <message>
        <source>Set these values for each database in analytics-datasources.xml, and restart the servers: %1</source>
        <translation>Setzen Sie diese Werte für jede Datenbank in analytics-datasources.xml, und starten Sie die Server neu: %1</translation>
    </message>
    <message>
        <source>A failover needs two different NameNodes</source>
        <translation>Ein Failover braucht zwei verschiedene NameNodes</translation>
    </message>
    <message>
        <source>Enter the active and the standby NameNode</source>
        <translation>Geben Sie den aktiven und den Standby-NameNode ein</translation>
    </message>
    <message>
        <source>The NameNodes for failover replace %1</source>
        <translation>Die NameNodes für den Failover ersetzen %1</translation>
    </message>
    <message>
        <source>Add it under Host names. If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Tragen Sie ihn unter Hostnamen ein. Ist es ein Nameservice, geben Sie seine NameNodes für den Failover ein</translation>
    </message>
    <message>
        <source>Remove it from the plan file, unless it is a note</source>
        <translation>Entfernen Sie ihn aus der Plandatei, sofern er keine Notiz ist</translation>
    </message>
    <message>
        <source>This product does not use %1</source>
        <translation>Dieses Produkt verwendet %1 nicht</translation>
    </message>
    <message>
        <source>With its other settings, the plan does not use %1</source>
        <translation>Mit seinen übrigen Einstellungen verwendet der Plan %1 nicht</translation>
    </message>
    <message>
        <source>The URL parameter %1 must be a number without a unit</source>
        <translation>Der URL-Parameter %1 muss eine Zahl ohne Einheit sein</translation>
    </message>
    <message>
        <source>Without a connectTimeout, the driver waits minutes for a silent host</source>
        <translation>Ohne connectTimeout wartet der Treiber minutenlang auf einen Host, der nicht antwortet</translation>
    </message>
    <message>
        <source>With loadbalance in the URL, the nodes write through several servers, and keep using one that has lost its quorum</source>
        <translation>Mit loadbalance in der URL schreiben die Knoten über mehrere Server und nutzen weiter einen, der sein Quorum verloren hat</translation>
    </message>
    <message>
        <source>Unless failOverReadOnly is false, every write fails after a failover</source>
        <translation>Ist failOverReadOnly nicht false, schlägt nach einem Failover jedes Schreiben fehl</translation>
    </message>
    <message>
        <source>%1 cannot find the primary server in a list of hosts</source>
        <translation>%1 findet in einer Hostliste den primären Server nicht</translation>
    </message>
    <message>
        <source>%1 rejects targetServerType=primary</source>
        <translation>%1 lehnt targetServerType=primary ab</translation>
    </message>
    <message>
        <source>The URL does not restrict the driver to the primary server, and a standby loses events without an error</source>
        <translation>Die URL beschränkt den Treiber nicht auf den primären Server, und ein Standby verliert Ereignisse ohne Fehlermeldung</translation>
    </message>
    <message>
        <source>Correct the JDBC URL</source>
        <translation>Korrigieren Sie die JDBC-URL</translation>
    </message>
    <message>
        <source>the administrator exists, and has the password of this plan</source>
        <translation>der Administrator existiert und hat das Passwort dieses Plans</translation>
    </message>
    <message>
        <source>the user database already has an administrator, so a new or generated password has no effect</source>
        <translation>die Benutzerdatenbank hat bereits einen Administrator, daher hat ein neues oder erzeugtes Passwort keine Wirkung</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database</source>
        <translation>Geben Sie das jetzige Passwort des Administrators ein (admin.password), oder verwenden Sie eine neue Benutzerdatenbank</translation>
    </message>
    <message>
        <source>%1 works, but could not fail over to this server</source>
        <translation>%1 funktioniert, könnte aber nicht auf diesen Server umschalten</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 ist schreibgeschützt</translation>
    </message>
    <message>
        <source>No host of the list accepts writes: %1</source>
        <translation>Kein Host der Liste nimmt Schreibzugriffe an: %1</translation>
    </message>
    <message>
        <source>A standby NameNode; %1 is active</source>
        <translation>Ein Standby-NameNode; %1 ist aktiv</translation>
    </message>
    <message>
        <source>The driver does not skip a read-only server. After a failover, writes fail until you turn off read_only</source>
        <translation>Der Treiber überspringt keinen schreibgeschützten Server. Nach einem Failover schlägt das Schreiben fehl, bis Sie read_only ausschalten</translation>
    </message>
    <message>
        <source>Galera does not replicate these MyISAM tables: %1</source>
        <translation>Galera repliziert diese MyISAM-Tabellen nicht: %1</translation>
    </message>
    <message>
        <source>Enter the primary server, or all servers as a list of hosts</source>
        <translation>Geben Sie den primären Server ein, oder alle Server als Hostliste</translation>
    </message>
    <message>
        <source>A shard of the index is closed, so searches fail and new events are not indexed</source>
        <translation>Ein Shard des Index ist geschlossen, daher schlagen Suchen fehl und neue Ereignisse werden nicht indiziert</translation>
    </message>
    <message>
        <source>A table of API Manager&apos;s statistics is missing</source>
        <translation>Eine Statistiktabelle von API Manager fehlt</translation>
    </message>
    <message>
        <source>Events are lost, because the database server is a standby</source>
        <translation>Ereignisse gehen verloren, weil der Datenbankserver ein Standby ist</translation>
    </message>
    <message>
        <source>Events were lost, because the database server was a standby</source>
        <translation>Ereignisse gingen verloren, weil der Datenbankserver ein Standby war</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager&apos;s SQL script</source>
        <translation>Die Spark-Skripte erstellen sie beim ersten Lauf. Prüfen Sie, ob ein Skript gelaufen ist und ob WSO2AM_STATS_DB in beiden Produkten zur selben Datenbank führt. Erstellen Sie bei DAS 3.0 die Tabellen mit dem SQL-Skript von API Manager</translation>
    </message>
    <message>
        <source>Stored events are missing from a copy of the index, so searches can miss them</source>
        <translation>Gespeicherte Ereignisse fehlen in einer Kopie des Index, daher können Suchen sie übersehen</translation>
    </message>
    <message>
        <source>Stored events were left out of a copy of the index, so searches can miss them</source>
        <translation>Gespeicherte Ereignisse wurden in einer Kopie des Index ausgelassen, daher können Suchen sie übersehen</translation>
    </message>
    <message>
        <source>This password has no effect if the user database already has an administrator. This command does not connect to it, but `das-setup test` does</source>
        <translation>Dieses Passwort hat keine Wirkung, wenn die Benutzerdatenbank schon einen Administrator hat. Dieser Befehl verbindet sich nicht mit ihr, wohl aber `das-setup test`</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database. The plan&apos;s user database already has an administrator, so the saved password would have no effect</source>
        <translation>Geben Sie das jetzige Passwort des Administrators ein (admin.password), oder verwenden Sie eine neue Benutzerdatenbank. Die Benutzerdatenbank des Plans hat schon einen Administrator, daher hätte das gespeicherte Passwort keine Wirkung</translation>
    </message>
    <message>
        <source>--accept: unknown risk %1; use %2</source>
        <translation>--accept: unbekanntes Risiko %1; verwenden Sie %2</translation>
    </message>
    <message>
        <source>To restore the edited files anyway, use --force. A backup of them is kept.</source>
        <translation>Um die bearbeiteten Dateien trotzdem wiederherzustellen, verwenden Sie --force. Sie werden dabei gesichert.</translation>
    </message>
    <message>
        <source>Choose another file, or remove this one from the plan</source>
        <translation>Wählen Sie eine andere Datei oder entfernen Sie diese aus dem Plan</translation>
    </message>
    <message>
        <source>%1 has all privileges on the tested databases. Not tested: %2</source>
        <translation>%1 hat alle Rechte für die getesteten Datenbanken. Nicht getestet: %2</translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation>--node kann nur zusammen mit --local verwendet werden</translation>
    </message>
    <message>
        <source>--json can only be used with --list</source>
        <translation>--json kann nur zusammen mit --list verwendet werden</translation>
    </message>
    <message>
        <source>use %1 to confirm</source>
        <translation>bestätigen Sie mit %1</translation>
    </message>
    <message>
        <source>another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation>eine andere Bereitstellung ist nicht abgeschlossen (%1). Falls sie nicht mehr läuft, verwenden Sie --take-over</translation>
    </message>
    <message>
        <source>That is the number of nodes (%1) times their pools (%2) times the size of a pool (%3). </source>
        <translation>Das ist die Zahl der Knoten (%1) mal ihre Pools (%2) mal die Größe eines Pools (%3). </translation>
    </message>
    <message>
        <source>To take them along, follow the page &quot;From one server to a cluster&quot; of the guide</source>
        <translation>Um sie mitzunehmen, folgen Sie der Seite „From one server to a cluster“ der Anleitung</translation>
    </message>
    <message>
        <source>This plan lacks a change that a deployment has made. If that is not intended, get the current plan, or import it from the nodes.</source>
        <translation>Diesem Plan fehlt eine Änderung, die eine Bereitstellung vorgenommen hat. Falls das nicht beabsichtigt ist, besorgen Sie sich den aktuellen Plan oder importieren Sie ihn von den Knoten.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer</source>
        <translation>Der Keystore ist nicht auf diesem Computer</translation>
    </message>
    <message>
        <source>Deployed nodes keep their key. A first deployment and node bundles need the file.</source>
        <translation>Bereitgestellte Knoten behalten ihren Schlüssel. Eine erste Bereitstellung und Knoten-Bundles benötigen die Datei.</translation>
    </message>
    <message>
        <source>locked by a deployment: %1</source>
        <translation>von einer Bereitstellung gesperrt: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at least from %2 to %3</source>
        <translation>„%1“, mindestens von %2 bis %3 protokolliert</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1), so the nodes may still change.</source>
        <translation>Eine andere Bereitstellung ist nicht abgeschlossen (%1), daher können sich die Knoten noch ändern.</translation>
    </message>
    <message>
        <source>the command or the plan is not valid, or a confirmation is missing</source>
        <translation>der Befehl oder der Plan ist ungültig, oder eine Bestätigung fehlt</translation>
    </message>
    <message>
        <source>The plan has nothing to test for %1.</source>
        <translation>Der Plan enthält für %1 nichts zu testen.</translation>
    </message>
    <message>
        <source>The host sent more than %1, which is the limit for one answer</source>
        <translation>Der Host hat mehr als %1 gesendet, die Obergrenze für eine Antwort</translation>
    </message>
    <message>
        <source>starts with its previous files</source>
        <translation>startet mit seinen vorherigen Dateien</translation>
    </message>
    <message>
        <source>--only: nothing was tested</source>
        <translation>--only: Es wurde nichts getestet</translation>
    </message>
    <message>
        <source>The plan was stored, but no configuration file was changed.</source>
        <translation>Der Plan wurde gespeichert, aber keine Konfigurationsdatei wurde geändert.</translation>
    </message>
    <message>
        <source>According to the log: %1</source>
        <translation>Laut Log: %1</translation>
    </message>
    <message>
        <source>The service responds now, so check again in a minute. If the error remains: %1</source>
        <translation>Der Dienst antwortet jetzt; prüfen Sie daher in einer Minute erneut. Falls der Fehler bleibt: %1</translation>
    </message>
    <message>
        <source>This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark&apos;s ports between them</source>
        <translation>Das ist beim Neustart eines Analyzers normal. Falls es anhält, prüfen Sie, ob alle Analyzer laufen, und öffnen Sie die Spark-Ports zwischen ihnen</translation>
    </message>
    <message>
        <source>This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster</source>
        <translation>Das ist beim Neustart eines Indexers normal. Falls es anhält, prüfen Sie, ob alle Indexer laufen und dem Cluster beigetreten sind</translation>
    </message>
    <message>
        <source>This is normal while that node restarts. If it continues, check that the node runs, and open the port between them</source>
        <translation>Das ist beim Neustart dieses Knotens normal. Falls es anhält, prüfen Sie, ob der Knoten läuft, und öffnen Sie den Port zwischen beiden</translation>
    </message>
    <message>
        <source>The plan does not include the %1 driver</source>
        <translation>Der Plan enthält den Treiber %1 nicht</translation>
    </message>
    <message>
        <source>The plan does not turn on purging, without which the event store grows without limit</source>
        <translation>Der Plan aktiviert die Bereinigung nicht, ohne die der Ereignisspeicher unbegrenzt wächst</translation>
    </message>
    <message>
        <source>Wait for the deployment that has locked the node (%1), or run it again if it was interrupted. If the issue remains: %2</source>
        <translation>Warten Sie auf die Bereitstellung, die den Knoten gesperrt hat (%1), oder führen Sie sie erneut aus, falls sie unterbrochen wurde. Falls das Problem bleibt: %2</translation>
    </message>
    <message>
        <source>No Spark master is active</source>
        <translation>Kein Spark-Master ist aktiv</translation>
    </message>
    <message>
        <source>The servers that ran before the undone deployment are running.</source>
        <translation>Die Server, die vor der rückgängig gemachten Bereitstellung liefen, laufen.</translation>
    </message>
    <message>
        <source>That includes the results of your Spark scripts, unless analytics-config.xml has its own list of tables.</source>
        <translation>Das schließt die Ergebnisse Ihrer Spark-Skripte ein, sofern analytics-config.xml keine eigene Liste von Tabellen enthält.</translation>
    </message>
    <message>
        <source>Shows only the diffs of this node</source>
        <translation>Zeigt nur die Unterschiede dieses Knotens</translation>
    </message>
    <message>
        <source>Confirms the review without a question: servers may restart, and nodes may be removed. With --local: deploys even if a server runs, or if edited values are overwritten</source>
        <translation>Bestätigt die Überprüfung ohne Rückfrage: Server können neu gestartet und Knoten entfernt werden. Mit --local: stellt auch bereit, wenn ein Server läuft oder bearbeitete Werte überschrieben werden</translation>
    </message>
    <message>
        <source>It shows what will change. Over SSH, it asks first. Run it again to undo the deployment before. After an interruption, it only finishes the interrupted undo. If files were edited since, it changes nothing. The options --force and --remove-restored are for folders on this computer. Exit code 1: a node failed or is not working afterwards, or files were edited.</source>
        <translation>Der Befehl zeigt, was sich ändern wird. Über SSH fragt er zuerst nach. Führen Sie ihn erneut aus, um die Bereitstellung davor rückgängig zu machen. Nach einer Unterbrechung schließt er nur das unterbrochene Rückgängigmachen ab. Wurden seitdem Dateien bearbeitet, ändert er nichts. Die Optionen --force und --remove-restored gelten für Ordner auf diesem Computer. Exit-Code 1: Auf einem Knoten ist ein Fehler aufgetreten, ein Knoten funktioniert danach nicht, oder Dateien wurden bearbeitet.</translation>
    </message>
    <message>
        <source>It is still locked</source>
        <translation>Er ist noch gesperrt</translation>
    </message>
    <message>
        <source>The end of the undo could not be recorded on %1, so the next undo only finishes this one.</source>
        <translation>Das Ende des Rückgängigmachens konnte auf %1 nicht vermerkt werden. Daher schließt das nächste Rückgängigmachen nur dieses ab.</translation>
    </message>
    <message>
        <source>Undo that deployment first</source>
        <translation>Machen Sie zuerst jene Bereitstellung rückgängig</translation>
    </message>
    <message>
        <source>The interrupted undo is finished</source>
        <translation>Das unterbrochene Rückgängigmachen ist abgeschlossen</translation>
    </message>
    <message>
        <source>The folder of %1 was deployed as %2.</source>
        <translation>Der Ordner von %1 wurde als %2 bereitgestellt.</translation>
    </message>
    <message>
        <source>An undo was interrupted. The next undo only finishes it.</source>
        <translation>Ein Rückgängigmachen wurde unterbrochen. Das nächste schließt es nur ab.</translation>
    </message>
    <message>
        <source>The plan overwrites values that were edited on %1, in: %2</source>
        <translation>Der Plan überschreibt Werte, die auf %1 bearbeitet wurden, in: %2</translation>
    </message>
    <message>
        <source>An undo was interrupted. This run only finishes it.</source>
        <translation>Ein Rückgängigmachen wurde unterbrochen. Dieser Lauf schließt es nur ab.</translation>
    </message>
    <message>
        <source>A restart was interrupted. This run only finishes it.</source>
        <translation>Ein Neustart wurde unterbrochen. Dieser Lauf schließt ihn nur ab.</translation>
    </message>
    <message>
        <source>Overwrite the edited values?</source>
        <translation>Die bearbeiteten Werte überschreiben?</translation>
    </message>
    <message>
        <source>Finish the interrupted undo?</source>
        <translation>Das unterbrochene Rückgängigmachen abschließen?</translation>
    </message>
    <message>
        <source>An installation folder was deployed as another node, and would lose that node&apos;s roles and settings. Check the addresses and the folders in the plan.</source>
        <translation>Ein Installationsordner wurde als anderer Knoten bereitgestellt und würde dessen Rollen und Einstellungen verlieren. Prüfen Sie die Adressen und die Ordner im Plan.</translation>
    </message>
    <message>
        <source>Turn the folder into another node?</source>
        <translation>Den Ordner zu einem anderen Knoten machen?</translation>
    </message>
    <message>
        <source>Turn folders into other nodes</source>
        <translation>Ordner zu anderen Knoten machen</translation>
    </message>
    <message>
        <source>has already been restarted</source>
        <translation>wurde bereits neu gestartet</translation>
    </message>
    <message>
        <source>The start command of %1 changes from &quot;%2&quot; to &quot;%3&quot;.</source>
        <translation>Der Startbefehl von %1 ändert sich von „%2“ zu „%3“.</translation>
    </message>
    <message>
        <source>%1 gets the start command &quot;%2&quot;, which limits its roles. Its present command is unknown.</source>
        <translation>%1 erhält den Startbefehl „%2“, der seine Rollen einschränkt. Sein jetziger Befehl ist unbekannt.</translation>
    </message>
    <message>
        <source>already has its previous files</source>
        <translation>hat bereits seine vorherigen Dateien</translation>
    </message>
    <message>
        <source>The jump host could not connect to the SSH port of this host</source>
        <translation>Der Jump-Host konnte keine Verbindung zum SSH-Port dieses Hosts herstellen</translation>
    </message>
    <message>
        <source>It may be blocking this computer after failed sign-ins: wait a few minutes, and try again. Otherwise, check its SSH server and its firewall</source>
        <translation>Möglicherweise sperrt er diesen Computer nach fehlgeschlagenen Anmeldungen: Warten Sie einige Minuten und versuchen Sie es erneut. Prüfen Sie andernfalls seinen SSH-Server und seine Firewall</translation>
    </message>
    <message>
        <source>Password for the jump host %1</source>
        <translation>Passwort für den Jump-Host %1</translation>
    </message>
    <message>
        <source>The jump hosts of your SSH configuration form a loop</source>
        <translation>Die Jump-Hosts Ihrer SSH-Konfiguration bilden eine Schleife</translation>
    </message>
    <message>
        <source>Jump host %1: %2</source>
        <translation>Jump-Host %1: %2</translation>
    </message>
    <message>
        <source>Only start commands will change</source>
        <translation>Nur Startbefehle ändern sich</translation>
    </message>
    <message>
        <source>The next undo only finishes this one. If the previous settings cannot work, deploy a plan that does.</source>
        <translation>Das nächste Rückgängigmachen schließt nur dieses ab. Wenn die vorherigen Einstellungen nicht funktionieren können, stellen Sie einen Plan bereit, der funktioniert.</translation>
    </message>
    <message>
        <source>It starts from the product pack, so it lacks what was changed by hand on %1, in: %2</source>
        <translation>Er geht vom Produktpaket aus. Daher fehlt ihm, was auf %1 von Hand geändert wurde, in: %2</translation>
    </message>
    <message>
        <source>No backup has the embedded database of %1; enter it in %2 by hand</source>
        <translation>Keine Sicherung enthält die eingebettete Datenbank von %1; tragen Sie sie von Hand in %2 ein</translation>
    </message>
    <message>
        <source>Only the files in its folder were compared</source>
        <translation>Nur die Dateien in seinem Ordner wurden verglichen</translation>
    </message>
    <message>
        <source>The plan no longer has this setting</source>
        <translation>Der Plan enthält diese Einstellung nicht mehr</translation>
    </message>
    <message>
        <source>These files still differ from the plan: %1</source>
        <translation>Diese Dateien weichen weiterhin vom Plan ab: %1</translation>
    </message>
    <message>
        <source>Find out what has changed them, and deploy again</source>
        <translation>Finden Sie heraus, was sie geändert hat, und stellen Sie erneut bereit</translation>
    </message>
    <message>
        <source>%1 in %2 is no longer set.</source>
        <translation>%1 in %2 ist nicht mehr gesetzt.</translation>
    </message>
    <message>
        <source>%1 in %2 returns to %3.</source>
        <translation>%1 in %2 wird wieder %3.</translation>
    </message>
    <message>
        <source>The nodes have another administrator&apos;s password than this computer, and keep theirs.</source>
        <translation>Die Knoten haben ein anderes Administratorpasswort als dieser Computer und behalten ihres.</translation>
    </message>
    <message>
        <source>The nodes have another Subversion password than this computer, and keep theirs.</source>
        <translation>Die Knoten haben ein anderes Subversion-Passwort als dieser Computer und behalten ihres.</translation>
    </message>
    <message>
        <source>The nodes have another database password than this computer, and keep theirs.</source>
        <translation>Die Knoten haben ein anderes Datenbankpasswort als dieser Computer und behalten ihres.</translation>
    </message>
    <message>
        <source>The plan differs from the nodes</source>
        <translation>Der Plan weicht von den Knoten ab</translation>
    </message>
    <message>
        <source>Gives up the nodes that are no longer in the plan and cannot be reached. Otherwise, each deployment tries to remove them</source>
        <translation>Gibt die Knoten auf, die nicht mehr im Plan stehen und nicht erreichbar sind. Andernfalls versucht jede Bereitstellung, sie zu entfernen</translation>
    </message>
    <message>
        <source>If a host is gone for good, use --give-up.</source>
        <translation>Wenn ein Host endgültig weg ist, verwenden Sie --give-up.</translation>
    </message>
    <message>
        <source>%1 has left the plan, but was not removed from its host</source>
        <translation>%1 steht nicht mehr im Plan, wurde aber nicht von seinem Host entfernt</translation>
    </message>
    <message>
        <source>Deploy the plan when that host responds. If it is gone for good, give the node up in that deployment</source>
        <translation>Stellen Sie den Plan bereit, sobald dieser Host antwortet. Ist er endgültig weg, geben Sie den Knoten bei dieser Bereitstellung auf</translation>
    </message>
    <message>
        <source>Its settings and its passwords may be out of date.</source>
        <translation>Seine Einstellungen und Passwörter können veraltet sein.</translation>
    </message>
    <message>
        <source>Searches miss events, because %1 of %2 index shards belong to former indexers that have used the same event store</source>
        <translation>Suchen übersehen Ereignisse, weil %1 von %2 Index-Shards früheren Indexern gehören, die denselben Ereignisspeicher verwendet haben</translation>
    </message>
    <message>
        <source>Deploy the plan over SSH once more. That restarts one indexer, which takes these shards over</source>
        <translation>Stellen Sie den Plan noch einmal über SSH bereit. Dabei startet ein Indexer neu und übernimmt diese Shards</translation>
    </message>
    <message>
        <source>Add an indexer to the plan, and deploy it over SSH. It takes these copies over</source>
        <translation>Fügen Sie dem Plan einen Indexer hinzu und stellen Sie ihn über SSH bereit. Er übernimmt diese Kopien</translation>
    </message>
    <message>
        <source>restarts, and takes over the index shards of former indexers</source>
        <translation>startet neu und übernimmt die Index-Shards früherer Indexer</translation>
    </message>
    <message>
        <source>It was not removed, because a node of the plan uses the same folder</source>
        <translation>Er wurde nicht entfernt, weil ein Knoten des Plans denselben Ordner verwendet</translation>
    </message>
    <message>
        <source>Stop its server and unmount the folder on its host, then deploy again</source>
        <translation>Stoppen Sie seinen Server und hängen Sie den Ordner auf seinem Host aus; stellen Sie dann erneut bereit</translation>
    </message>
    <message>
        <source>gets its own ID</source>
        <translation>erhält eine eigene ID</translation>
    </message>
    <message>
        <source>needs no change, and records that it is up to date</source>
        <translation>braucht keine Änderung und vermerkt, dass er aktuell ist</translation>
    </message>
    <message>
        <source>It has the index node ID of %1, and gets its own</source>
        <translation>Er hat die Indexknoten-ID von %1 und erhält eine eigene</translation>
    </message>
    <message>
        <source>It also gets these files of %1, which no deployment is known to have written in this form: %2</source>
        <translation>Er erhält auch diese Dateien von %1, die in dieser Form keine bekannte Bereitstellung geschrieben hat: %2</translation>
    </message>
    <message>
        <source>Only the deployment reads all files that a new node copies, so its review can name further ones.</source>
        <translation>Erst die Bereitstellung liest alle Dateien, die ein neuer Knoten kopiert; ihre Überprüfung kann daher weitere nennen.</translation>
    </message>
    <message>
        <source>Its address and its path lead to the installation folder of %1</source>
        <translation>Seine Adresse und sein Pfad führen zum Installationsordner von %1</translation>
    </message>
    <message>
        <source>Correct them, or remove one of the two nodes from the plan</source>
        <translation>Korrigieren Sie sie, oder entfernen Sie einen der beiden Knoten aus dem Plan</translation>
    </message>
    <message>
        <source>Only one node confirms what is copied from it. Copy it anyway?</source>
        <translation>Nur ein Knoten bestätigt, was von ihm kopiert wird. Trotzdem kopieren?</translation>
    </message>
    <message>
        <source>Copy what only one node confirms.</source>
        <translation>Kopieren, was nur ein Knoten bestätigt.</translation>
    </message>
    <message>
        <source>A node of the plan belongs to another cluster, which would lose that node. To avoid this, remove the node from the plan. If you have only changed the name or the domain of the cluster, deploy that change without adding or removing nodes.</source>
        <translation>Ein Knoten des Plans gehört zu einem anderen Cluster, der diesen Knoten verlieren würde. Um das zu vermeiden, entfernen Sie den Knoten aus dem Plan. Wenn Sie nur den Namen oder die Domäne des Clusters geändert haben, stellen Sie diese Änderung bereit, ohne Knoten hinzuzufügen oder zu entfernen.</translation>
    </message>
    <message>
        <source>restarts, because it gets its own index node ID</source>
        <translation>startet neu, weil er eine eigene Indexknoten-ID erhält</translation>
    </message>
    <message>
        <source>is the same installation as %1, and is not removed</source>
        <translation>ist dieselbe Installation wie %1 und wird nicht entfernt</translation>
    </message>
    <message>
        <source>stays as it is, because %1 is skipped</source>
        <translation>bleibt, wie er ist, weil %1 übersprungen wird</translation>
    </message>
    <message>
        <source>cannot be reached, and is given up. If its host returns, stop its server and delete its folder, which has the passwords</source>
        <translation>ist nicht erreichbar und wird aufgegeben. Kehrt sein Host zurück, stoppen Sie seinen Server und löschen Sie seinen Ordner, der die Passwörter enthält</translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. It stays on record, and a deployment removes it once it responds</source>
        <translation>steht nicht mehr im Plan, ist aber nicht erreichbar. Er bleibt vermerkt, und eine Bereitstellung entfernt ihn, sobald er antwortet</translation>
    </message>
    <message>
        <source>Nothing was changed, because the nodes may belong to another cluster: theirs has %1, but not %2. Use the plan that was deployed, or import it from the nodes</source>
        <translation>Nichts wurde geändert, weil die Knoten zu einem anderen Cluster gehören können: Ihrer hat %1, aber nicht %2. Verwenden Sie den bereitgestellten Plan, oder importieren Sie ihn von den Knoten</translation>
    </message>
    <message>
        <source>The files of the member %1 were not read</source>
        <translation>Die Dateien des Mitglieds %1 wurden nicht gelesen</translation>
    </message>
    <message>
        <source>Check the imported values, then deploy the plan</source>
        <translation>Prüfen Sie die importierten Werte und stellen Sie dann den Plan bereit</translation>
    </message>
    <message>
        <source>According to %1, the cluster was deployed as the SSH user %2</source>
        <translation>Laut %1 wurde der Cluster als SSH-Benutzer %2 bereitgestellt</translation>
    </message>
    <message>
        <source>These nodes could not confirm the plan: %1</source>
        <translation>Diese Knoten konnten den Plan nicht bestätigen: %1</translation>
    </message>
    <message>
        <source>The plan is the newest one that the other nodes have stored.</source>
        <translation>Der Plan ist der neueste, den die anderen Knoten gespeichert haben.</translation>
    </message>
    <message>
        <source>The nodes have not all stored the same plan</source>
        <translation>Nicht alle Knoten haben denselben Plan gespeichert</translation>
    </message>
    <message>
        <source>It has missed the undo of the deployment of %1, according to %2</source>
        <translation>Laut %2 hat er das Rückgängigmachen der Bereitstellung vom %1 verpasst</translation>
    </message>
    <message>
        <source>It has missed the deployment of %1, according to %2</source>
        <translation>Laut %2 hat er die Bereitstellung vom %1 verpasst</translation>
    </message>
    <message>
        <source>The nodes belong to different clusters (%1), and their stored plans do not show which one is meant</source>
        <translation>Die Knoten gehören zu verschiedenen Clustern (%1), und ihre gespeicherten Pläne zeigen nicht, welcher gemeint ist</translation>
    </message>
    <message>
        <source>%1 has missed the undo of a change of the key or the certificate. Run the undo again first</source>
        <translation>%1 hat das Rückgängigmachen einer Änderung des Schlüssels oder des Zertifikats verpasst. Machen Sie sie zuerst erneut rückgängig</translation>
    </message>
    <message>
        <source>No file confirms these values, which a deployment applies to every host: %1</source>
        <translation>Keine Datei bestätigt diese Werte, die eine Bereitstellung auf jeden Host anwendet: %1</translation>
    </message>
    <message>
        <source>Remove the nodes of the other cluster from the plan. To set one up anew instead, stop its server and move its installation folder away</source>
        <translation>Entfernen Sie die Knoten des anderen Clusters aus dem Plan. Um einen stattdessen neu einzurichten, stoppen Sie seinen Server und verschieben Sie seinen Installationsordner</translation>
    </message>
    <message>
        <source>The bundles were created. Open this page in a browser to continue: %1</source>
        <translation>Die Bundles wurden erstellt. Öffnen Sie diese Seite in einem Browser, um fortzufahren: %1</translation>
    </message>
    <message>
        <source>To test the connections, run: %1</source>
        <translation>Um die Verbindungen zu testen, führen Sie aus: %1</translation>
    </message>
    <message>
        <source>Correct the user or the password, and repeat this command after: %1</source>
        <translation>Korrigieren Sie den Benutzer oder das Passwort, und wiederholen Sie diesen Befehl nach: %1</translation>
    </message>
    <message>
        <source>To give the nodes the tested password, repeat this command with it in --secrets or in the environment.</source>
        <translation>Um den Knoten das getestete Passwort zu geben, wiederholen Sie diesen Befehl mit dem Passwort in --secrets oder in der Umgebung.</translation>
    </message>
    <message>
        <source>To create them, run: %1</source>
        <translation>Um sie zu erstellen, führen Sie aus: %1</translation>
    </message>
    <message>
        <source>Each node&apos;s administrator checks the host, as START-HERE.txt describes.</source>
        <translation>Der Administrator jedes Knotens prüft den Host, wie in START-HERE.txt beschrieben.</translation>
    </message>
    <message>
        <source>Will the nodes start?</source>
        <translation>Werden die Knoten starten?</translation>
    </message>
    <message>
        <source>Optional: list single messages</source>
        <translation>Optional: einzelne Nachrichten auflisten</translation>
    </message>
    <message>
        <source>Without this step, the dashboard counts messages, but does not list them. Replace these lines in the same file, and restart the ESB. In its management console, click Enable Tracing for each proxy service and API whose messages you need. The cluster then stores a record for each mediator that such a message passes, which takes far more space than the counts. The first line stores the content of the message, and the second its properties and HTTP headers. Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises against tracing in production. To delete old messages, set eventStore/keepDays in the plan.</source>
        <translation>Ohne diesen Schritt zählt das Dashboard die Nachrichten, listet sie aber nicht auf. Ersetzen Sie diese Zeilen in derselben Datei und starten Sie den ESB neu. Klicken Sie in seiner Managementkonsole bei jedem Proxy-Dienst und jeder API, deren Nachrichten Sie benötigen, auf Enable Tracing. Der Cluster speichert dann einen Datensatz für jeden Mediator, den eine solche Nachricht durchläuft; das braucht weit mehr Platz als die Zählwerte. Die erste Zeile speichert den Inhalt der Nachricht, die zweite ihre Eigenschaften und HTTP-Header. Dashboard-Benutzer können beides lesen, auch personenbezogene Daten, Passwörter und Token. WSO2 rät vom Tracing im Produktivbetrieb ab. Um alte Nachrichten zu löschen, setzen Sie eventStore/keepDays im Plan.</translation>
    </message>
    <message>
        <source>Check the result</source>
        <translation>Ergebnis prüfen</translation>
    </message>
    <message>
        <source>Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as admin. Within a few minutes, the page Overview counts the requests. With tracing, the page of that service or API also lists each message.</source>
        <translation>Rufen Sie einen Proxy-Dienst oder eine API des ESB auf. Öffnen Sie dann dieses Dashboard und melden Sie sich als admin an. Nach wenigen Minuten zählt die Seite Overview die Anfragen. Mit Tracing listet die Seite dieses Dienstes oder dieser API auch jede Nachricht auf.</translation>
    </message>
    <message>
        <source>Send some events. Then sign in to the management console as admin, open Data Explorer, and search the table of your stream. It lists the events if the stream is persisted. The portal shows the dashboards that you create or deploy.</source>
        <translation>Senden Sie einige Ereignisse. Melden Sie sich dann als admin an der Managementkonsole an, öffnen Sie Data Explorer und durchsuchen Sie die Tabelle Ihres Streams. Sie listet die Ereignisse auf, wenn der Stream gespeichert wird. Das Portal zeigt die Dashboards, die Sie erstellen oder bereitstellen.</translation>
    </message>
    <message>
        <source>Optional: send the log of API Manager</source>
        <translation>Optional: das Protokoll von API Manager senden</translation>
    </message>
    <message>
        <source>Without this step, API Manager&apos;s Log Analyzer stays empty. On every API Manager node, replace these lines in repository/conf/log4j.properties, and add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster stores each message of the log, with any personal data in it.</source>
        <translation>Ohne diesen Schritt bleibt der Log Analyzer von API Manager leer. Ersetzen Sie auf jedem Knoten von API Manager diese Zeilen in repository/conf/log4j.properties und ergänzen Sie DAS_AGENT in der Liste in log4j.rootLogger. Starten Sie dann API Manager neu. Der Cluster speichert jede Meldung des Protokolls, samt personenbezogenen Daten darin.</translation>
    </message>
    <message>
        <source>Call an API through the gateway, and wait ten minutes for the cluster to summarize the calls. Then sign in to API Manager&apos;s Publisher, and open API Usage in the menu Analytics, which is called Statistics in version 2.0. It should count your calls. Sample data means that analytics is still off. The statistics by location also need IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Rufen Sie eine API über das Gateway auf und warten Sie zehn Minuten, bis der Cluster die Aufrufe zusammengefasst hat. Melden Sie sich dann am Publisher von API Manager an und öffnen Sie API Usage im Menü Analytics, das in Version 2.0 Statistics heißt. Dort sollten Ihre Aufrufe gezählt sein. Beispieldaten bedeuten, dass Analytics noch ausgeschaltet ist. Die Statistiken nach Standort benötigen außerdem IP-Adressbereiche in der Datenquelle GEO_LOCATION_DATA, die DAS Setup nicht lädt.</translation>
    </message>
    <message>
        <source>Sign in to an application through Identity Server, and wait ten minutes for the cluster to summarize the events. Then open this dashboard, and sign in as admin. The pages Login Attempts and Login Sessions should count that sign-in. The map of countries also needs IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Melden Sie sich über Identity Server an einer Anwendung an und warten Sie zehn Minuten, bis der Cluster die Ereignisse zusammengefasst hat. Öffnen Sie dann dieses Dashboard und melden Sie sich als admin an. Die Seiten Login Attempts und Login Sessions sollten diese Anmeldung zählen. Die Länderkarte benötigt außerdem IP-Adressbereiche in der Datenquelle GEO_LOCATION_DATA, die DAS Setup nicht lädt.</translation>
    </message>
    <message>
        <source>No jar is missing.</source>
        <translation>Es fehlt keine JAR-Datei.</translation>
    </message>
    <message>
        <source>The connection test passed.</source>
        <translation>Der Verbindungstest wurde bestanden.</translation>
    </message>
    <message>
        <source>The connection test passed with warnings.</source>
        <translation>Der Verbindungstest wurde mit Warnungen bestanden.</translation>
    </message>
    <message>
        <source>The password is right, but the databases were not checked.</source>
        <translation>Das Passwort stimmt, aber die Datenbanken wurden nicht geprüft.</translation>
    </message>
    <message>
        <source>The nodes keep another password than the one that was tested.</source>
        <translation>Die Knoten behalten ein anderes Passwort als das getestete.</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>Der Verbindungstest ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The server refused the sign-in with this user and password.</source>
        <translation>Der Server hat die Anmeldung mit diesem Benutzer und Passwort abgelehnt.</translation>
    </message>
    <message>
        <source>These databases are missing, or have no tables: %1.</source>
        <translation>Diese Datenbanken fehlen oder haben keine Tabellen: %1.</translation>
    </message>
    <message>
        <source>The nodes will lack %1.</source>
        <translation>Den Knoten wird Folgendes fehlen: %1.</translation>
    </message>
    <message>
        <source>Java, disk space, names and ports were not checked.</source>
        <translation>Java, Speicherplatz, Namen und Ports wurden nicht geprüft.</translation>
    </message>
    <message>
        <source>The connection was not tested.</source>
        <translation>Die Verbindung wurde nicht getestet.</translation>
    </message>
    <message>
        <source>The connection and its password were not tested.</source>
        <translation>Die Verbindung und ihr Passwort wurden nicht getestet.</translation>
    </message>
    <message>
        <source>Database server %1</source>
        <translation>Datenbankserver %1</translation>
    </message>
    <message>
        <source>Jars</source>
        <translation>JAR-Dateien</translation>
    </message>
    <message>
        <source>Time of the test: %1.</source>
        <translation>Zeit des Tests: %1.</translation>
    </message>
    <message>
        <source>%1 has no Secure Vault</source>
        <translation>%1 hat kein Secure Vault</translation>
    </message>
    <message>
        <source>Secure Vault needs the node&apos;s current key, with its alias and password. To replace them, first enter all passwords here as plain text in square brackets, with the new keystore password. Then deploy, and run ciphertool.sh again</source>
        <translation>Secure Vault braucht den aktuellen Schlüssel des Knotens mit dessen Alias und Passwort. Um sie zu ersetzen, tragen Sie zuerst alle Passwörter hier im Klartext in eckigen Klammern ein, mit dem neuen Keystore-Passwort. Stellen Sie dann bereit und führen Sie ciphertool.sh erneut aus</translation>
    </message>
    <message>
        <source>%1 has these passwords in Secure Vault, where DAS Setup cannot change or compare them: %2. Change them, and any new user, on the node, and run ciphertool.sh. Then deploy without passing these passwords</source>
        <translation>%1 hat diese Passwörter in Secure Vault, wo DAS Setup sie weder ändern noch vergleichen kann: %2. Ändern Sie sie und gegebenenfalls den Benutzer auf dem Knoten und führen Sie ciphertool.sh aus. Stellen Sie dann bereit, ohne diese Passwörter anzugeben</translation>
    </message>
    <message>
        <source>It keeps its Secure Vault, which the plan does not mention. Import the cluster again, or set cluster/secureVault</source>
        <translation>Der Knoten behält sein Secure Vault, das der Plan nicht nennt. Importieren Sie den Cluster erneut oder setzen Sie cluster/secureVault</translation>
    </message>
    <message>
        <source>The passwords in Secure Vault are not changed. If a datasource now needs another one, change it with ciphertool.sh</source>
        <translation>Die Passwörter in Secure Vault werden nicht geändert. Wenn eine Datenquelle jetzt ein anderes braucht, ändern Sie es mit ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 leaves the plan, but has a password in Secure Vault. First remove its alias here, in cipher-tool.properties and in cipher-text.properties</source>
        <translation>%1 entfällt im Plan, hat aber ein Passwort in Secure Vault. Entfernen Sie zuerst dessen Alias hier, in cipher-tool.properties und in cipher-text.properties</translation>
    </message>
    <message>
        <source>%1 was deleted; it contained only the product pack</source>
        <translation>%1 wurde gelöscht; der Ordner enthielt nur das Produktpaket</translation>
    </message>
    <message>
        <source>the product pack was deleted from %1</source>
        <translation>das Produktpaket wurde aus %1 gelöscht</translation>
    </message>
    <message>
        <source>The folders that this deployment created are deleted, or renamed if they contain more than the product pack.</source>
        <translation>Die Ordner, die diese Bereitstellung angelegt hat, werden gelöscht, oder umbenannt, falls sie mehr als das Produktpaket enthalten.</translation>
    </message>
    <message>
        <source>%1 has backups from before Secure Vault</source>
        <translation>%1 hat Sicherungen aus der Zeit vor Secure Vault</translation>
    </message>
    <message>
        <source>has changed while it was copied; deploy again</source>
        <translation>hat sich während des Kopierens geändert; stellen Sie erneut bereit</translation>
    </message>
    <message>
        <source>Choose an installation folder outside the product pack. %1 would change the pack while it is copied</source>
        <translation>Wählen Sie einen Installationsordner außerhalb des Produktpakets. %1 würde das Paket ändern, während es kopiert wird</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. A server has run in %1, so its copies would share its node ID and its data</source>
        <translation>Wählen Sie die ZIP-Datei von WSO2 oder einen neu entpackten Ordner. In %1 ist ein Server gelaufen, daher hätten alle Kopien dessen Knoten-ID und Daten</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. %1 was deployed as a node, so its copies would get that node&apos;s settings</source>
        <translation>Wählen Sie die ZIP-Datei von WSO2 oder einen neu entpackten Ordner. %1 wurde als Knoten bereitgestellt, daher bekämen alle Kopien dessen Einstellungen</translation>
    </message>
    <message>
        <source>Secure Vault</source>
        <translation>Secure Vault</translation>
    </message>
    <message>
        <source>Remove Secure Vault from the plan</source>
        <translation>Secure Vault aus dem Plan entfernen</translation>
    </message>
    <message>
        <source>Run `das-setup databases --create --tables`</source>
        <translation>Führen Sie `das-setup databases --create --tables` aus</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan</source>
        <translation>Setzen Sie eventStore/innoDb im Plan auf true</translation>
    </message>
    <message>
        <source>`das-setup databases` prints that SQL</source>
        <translation>`das-setup databases` gibt dieses SQL aus</translation>
    </message>
    <message>
        <source>Firewall administrator</source>
        <translation>Firewall-Administrator</translation>
    </message>
    <message>
        <source>Opens the ports of the nodes and the services.</source>
        <translation>Öffnet die Ports der Knoten und der Dienste.</translation>
    </message>
    <message>
        <source>Database administrator</source>
        <translation>Datenbankadministrator</translation>
    </message>
    <message>
        <source>Creates the databases and their tables.</source>
        <translation>Erstellt die Datenbanken und ihre Tabellen.</translation>
    </message>
    <message>
        <source>Starts HBase.</source>
        <translation>Startet HBase.</translation>
    </message>
    <message>
        <source>Creates the index folder in HDFS.</source>
        <translation>Erstellt den Indexordner in HDFS.</translation>
    </message>
    <message>
        <source>Hadoop administrator</source>
        <translation>Hadoop-Administrator</translation>
    </message>
    <message>
        <source>Subversion administrator</source>
        <translation>Subversion-Administrator</translation>
    </message>
    <message>
        <source>Provides an empty folder in a repository.</source>
        <translation>Stellt einen leeren Ordner in einem Repository zur Verfügung.</translation>
    </message>
    <message>
        <source>Administrator of %1</source>
        <translation>Administrator von %1</translation>
    </message>
    <message>
        <source>Owners of the publishers</source>
        <translation>Verantwortliche der Publisher</translation>
    </message>
    <message>
        <source>Enter the receiver URL.</source>
        <translation>Tragen die Receiver-URL ein.</translation>
    </message>
    <message>
        <source>Trust the certificate, and enter the receiver URL.</source>
        <translation>Vertrauen dem Zertifikat und tragen die Receiver-URL ein.</translation>
    </message>
    <message>
        <source>%1: a deployment would write &quot;%2&quot;</source>
        <translation>%1: Eine Bereitstellung würde „%2“ schreiben</translation>
    </message>
    <message>
        <source>%1: a deployment would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: Eine Bereitstellung würde „%2“ in „%3“ ändern</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Passwort generieren</translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names</source>
        <translation>Geben Sie deren IP-Adressen unter „Hostnamen“ ein</translation>
    </message>
    <message>
        <source>If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Ist es ein Nameservice, geben Sie seine NameNodes für den Failover ein</translation>
    </message>
    <message>
        <source>Enter both NameNodes for failover, and make one of them active</source>
        <translation>Geben Sie beide NameNodes für den Failover ein, und aktivieren Sie einen davon</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Bitten Sie einen Administrator, das SQL zum Erstellen der Datenbanken auszuführen, und danach: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1 after SET SESSION sql_mode=&apos;&apos;</source>
        <translation>DAS Setup kann die Tabellen trotzdem erstellen. Von Hand führen Sie %1 nach SET SESSION sql_mode=&apos;&apos; aus</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1</source>
        <translation>DAS Setup kann die Tabellen trotzdem erstellen. Von Hand führen Sie %1 aus</translation>
    </message>
    <message>
        <source>The databases are missing. DAS Setup creates them with the correct character set</source>
        <translation>Die Datenbanken fehlen. DAS Setup erstellt sie mit dem richtigen Zeichensatz</translation>
    </message>
    <message>
        <source>Let the stores use InnoDB</source>
        <translation>Lassen Sie die Speicher InnoDB verwenden</translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables, which adds invisible keys</source>
        <translation>Lassen Sie DAS Setup die Tabellen erstellen. Dabei erhalten sie unsichtbare Schlüssel</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Bitten Sie einen Administrator, das SQL zum Erstellen der Datenbanken oder ALTER ROLE %1 CREATEDB auszuführen</translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names</source>
        <translation>Prüfen Sie die Schreibweise oder geben Sie die IP-Adresse unter „Hostnamen“ ein</translation>
    </message>
    <message>
        <source>Start its SSH server, or set the SSH port in the plan or in your SSH configuration</source>
        <translation>Starten Sie seinen SSH-Server oder legen Sie den SSH-Port im Plan oder in Ihrer SSH-Konfiguration fest</translation>
    </message>
    <message>
        <source>Enter the SSH user, which is empty. If %1 is the right user: %2</source>
        <translation>Geben Sie den SSH-Benutzer ein, der noch fehlt. Falls %1 der richtige Benutzer ist: %2</translation>
    </message>
    <message>
        <source>The user can sign in and create the databases</source>
        <translation>Der Benutzer kann sich anmelden und die Datenbanken erstellen</translation>
    </message>
    <message>
        <source>The server allows %1 connections, but %2 are needed</source>
        <translation>Der Server erlaubt %1 Verbindungen, benötigt werden aber %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 on %2.</source>
        <translation>Setzen Sie max_connections auf %1 (Server %2).</translation>
    </message>
    <message>
        <source>%1: test passed</source>
        <translation>%1: Test bestanden</translation>
    </message>
    <message>
        <source>%1: testing</source>
        <translation>%1: Test läuft</translation>
    </message>
    <message>
        <source>%1: not tested</source>
        <translation>%1: nicht getestet</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>Vorhanden</translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>Vorhanden, %n Tabelle</numerusform>
            <numerusform>Vorhanden, %n Tabellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Being created</source>
        <translation>Wird erstellt</translation>
    </message>
    <message>
        <source>Does not exist yet</source>
        <translation>Noch nicht vorhanden</translation>
    </message>
    <message>
        <source>All exist</source>
        <translation>Alle vorhanden</translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>Die Bereitstellung bereitet %n Datenbank vor</numerusform>
            <numerusform>Die Bereitstellung bereitet %n Datenbanken vor</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n Datenbank ist nicht bereit</numerusform>
            <numerusform>%n Datenbanken sind nicht bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start without them and their tables.</source>
        <translation>Ohne sie und ihre Tabellen starten die Server nicht.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Zur Seite „%1“</translation>
    </message>
    <message>
        <source>%1 accepts the password</source>
        <translation>%1 akzeptiert das Passwort</translation>
    </message>
    <message>
        <source>All databases exist.</source>
        <translation>Alle Datenbanken sind vorhanden.</translation>
    </message>
    <message>
        <source>The test of %1 failed</source>
        <translation>Der Test von %1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 was not tested</source>
        <translation>%1 wurde nicht getestet</translation>
    </message>
    <message>
        <source>Testing %1...</source>
        <translation>%1 wird getestet...</translation>
    </message>
    <message>
        <source>Host check</source>
        <translation>Host-Prüfung</translation>
    </message>
    <message>
        <source>Shows whether the host is ready for a deployment over SSH.</source>
        <translation>Zeigt, ob der Host für eine Bereitstellung über SSH bereit ist.</translation>
    </message>
    <message>
        <source>Java is not suitable</source>
        <translation>Java ist ungeeignet</translation>
    </message>
    <message>
        <source>Folder is not writable</source>
        <translation>Ordner nicht beschreibbar</translation>
    </message>
    <message>
        <source>Server would run as root</source>
        <translation>Server liefe als root</translation>
    </message>
    <message>
        <source>A name does not resolve</source>
        <translation>Name nicht auflösbar</translation>
    </message>
    <message>
        <source>A suitable JDK is in %1.</source>
        <translation>Ein geeignetes JDK liegt in %1.</translation>
    </message>
    <message>
        <source>Install a suitable JDK, and enter its folder.</source>
        <translation>Installieren Sie ein geeignetes JDK und geben Sie seinen Ordner ein.</translation>
    </message>
    <message>
        <source>User does not exist</source>
        <translation>Benutzer existiert nicht</translation>
    </message>
    <message>
        <source>Folder has another owner</source>
        <translation>Ordner hat anderen Besitzer</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers. Otherwise %1 will belong to root.</source>
        <translation>Geben Sie den Benutzer ein, der die Server ausführt. Sonst wird %1 root gehören.</translation>
    </message>
    <message>
        <source>Limit of open files is low</source>
        <translation>Dateilimit ist niedrig</translation>
    </message>
    <message>
        <source>Disk space is low</source>
        <translation>Wenig Speicherplatz</translation>
    </message>
    <message>
        <source>Memory is low</source>
        <translation>Wenig Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Clock is not synchronized</source>
        <translation>Uhr nicht synchronisiert</translation>
    </message>
    <message>
        <source>Address does not match</source>
        <translation>Adresse passt nicht</translation>
    </message>
    <message>
        <source>Enter an address of the host itself. It does not have %1.</source>
        <translation>Geben Sie eine Adresse des Hosts selbst ein. %1 gehört ihm nicht.</translation>
    </message>
    <message>
        <source>A connection fails</source>
        <translation>Verbindung schlägt fehl</translation>
    </message>
    <message>
        <source>Hosts file is not writable</source>
        <translation>Hosts-Datei nicht beschreibbar</translation>
    </message>
    <message>
        <source>Make %1 writable, so that the deployment can add the names of the cluster.</source>
        <translation>Machen Sie %1 beschreibbar, damit die Bereitstellung die Namen des Clusters eintragen kann.</translation>
    </message>
    <message>
        <source>Service is disabled</source>
        <translation>Dienst ist deaktiviert</translation>
    </message>
    <message>
        <source>The deployment enables %1.</source>
        <translation>Die Bereitstellung aktiviert %1.</translation>
    </message>
    <message>
        <source>Event ports will stay open</source>
        <translation>Ereignisports bleiben offen</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts.</source>
        <translation>%1 schließt die Ereignisports nicht mehr, während der Server startet.</translation>
    </message>
    <message>
        <source>Server would end at logout</source>
        <translation>Server endet beim Abmelden</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers, or add %1 to KillExcludeUsers in logind.conf.</source>
        <translation>Geben Sie den Benutzer ein, der die Server ausführt, oder tragen Sie %1 unter KillExcludeUsers in logind.conf ein.</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Bitte prüfen</translation>
    </message>
    <message>
        <source>Host key is unknown</source>
        <translation>Hostschlüssel unbekannt</translation>
    </message>
    <message>
        <source>Cannot sign in</source>
        <translation>Anmeldung nicht möglich</translation>
    </message>
    <message>
        <source>Use this jump host</source>
        <translation>Diesen Jump-Host verwenden</translation>
    </message>
    <message>
        <source>Use this SSH user</source>
        <translation>Diesen SSH-Benutzer verwenden</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation>Eigenes Schlüsselpaar für den Cluster verwenden</translation>
    </message>
    <message>
        <source>Nothing is left to do. The test found all of them.</source>
        <translation>Es ist nichts mehr zu tun. Der Test hat alle gefunden.</translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Zum Feld</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss</source>
        <translation>Lässt die Ereignisse neu indizieren, die Suchen übersehen können</translation>
    </message>
    <message>
        <source>Use it when the status warns of a gap in the search index. It needs the administrator&apos;s password, and all indexers must be running. It waits up to three minutes until searches find the events, and fails otherwise.</source>
        <translation>Verwenden Sie diesen Befehl, wenn der Status vor einer Lücke im Suchindex warnt. Er braucht das Passwort des Administrators, und alle Indexer müssen laufen. Er wartet bis zu drei Minuten, bis Suchen die Ereignisse finden, und schlägt andernfalls fehl.</translation>
    </message>
    <message>
        <source>Lists the tables, and prints all issues and hints in full</source>
        <translation>Listet die Tabellen auf und gibt alle Probleme und Hinweise vollständig aus</translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. The databases and the other services are asked from the nodes, without a password. If this computer has the administrator&apos;s password, it also shows how recent the events and summaries are. Exit code 1: a node or a service is down, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation>Der Befehl fragt jeden Knoten über SSH, oder direkt, wenn alle Installationsordner auf diesem Computer liegen und kein SSH-Benutzer angegeben ist. Die Datenbanken und die anderen Dienste werden von den Knoten aus gefragt, ohne Passwort. Hat dieser Computer das Passwort des Administrators, zeigt er auch, wie aktuell die Ereignisse und Zusammenfassungen sind. Exit-Code 1: Ein Knoten oder ein Dienst ist ausgefallen, es gibt einen Fehler, oder das Testereignis hat nicht bestanden. Mit --logs zählt nur ein Fehler in den Logs.</translation>
    </message>
    <message>
        <source>Waiting for the servers</source>
        <translation>Warten auf die Server</translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- %n weitere Folge</numerusform>
            <numerusform>- %n weitere Folgen</numerusform>
        </translation>
    </message>
    <message>
        <source>Still working (%1 s): %2</source>
        <translation>Noch in Arbeit (%1 s): %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1)</source>
        <translation>Prüfen Sie das Passwort des Administrators (%1)</translation>
    </message>
    <message>
        <source>This computer does not have the administrator&apos;s password</source>
        <translation>Dieser Computer hat das Passwort des Administrators nicht</translation>
    </message>
    <message>
        <source>No running server listens on its HTTPS port</source>
        <translation>Kein laufender Server lauscht auf seinem HTTPS-Port</translation>
    </message>
    <message>
        <source>The administrator&apos;s password was refused. It is tried again when it changes, or with a test event</source>
        <translation>Das Passwort des Administrators wurde abgelehnt. Es wird erneut versucht, wenn es sich ändert, oder mit einem Testereignis</translation>
    </message>
    <message>
        <source>This node needs %1 MB free</source>
        <translation>Dieser Knoten braucht %1 MB freien Platz</translation>
    </message>
    <message>
        <source>Add space, and add an indexer if this queue keeps growing. Do not delete it: it holds the events that are still to be indexed</source>
        <translation>Schaffen Sie Platz, und fügen Sie einen Indexer hinzu, wenn diese Warteschlange weiter wächst. Löschen Sie sie nicht: Sie enthält die Ereignisse, die noch zu indizieren sind</translation>
    </message>
    <message>
        <source>Add space, or delete the old files in that folder</source>
        <translation>Schaffen Sie Platz, oder löschen Sie die alten Dateien in diesem Ordner</translation>
    </message>
    <message>
        <source>Add space, or delete files that do not belong to the server</source>
        <translation>Schaffen Sie Platz, oder löschen Sie Dateien, die nicht zum Server gehören</translation>
    </message>
    <message>
        <source>The server&apos;s largest data folder is %1, with %2 MB</source>
        <translation>Der größte Datenordner des Servers ist %1, mit %2 MB</translation>
    </message>
    <message>
        <source>The server writes to a log that was deleted</source>
        <translation>Der Server schreibt in ein Log, das gelöscht wurde</translation>
    </message>
    <message>
        <source>Restart the server, which then creates a new log</source>
        <translation>Starten Sie den Server neu, der dann ein neues Log anlegt</translation>
    </message>
    <message>
        <source>Java has crashed %1</source>
        <translation>Java ist %1 abgestürzt</translation>
    </message>
    <message>
        <source>Its report is %1</source>
        <translation>Der Bericht dazu ist %1</translation>
    </message>
    <message>
        <source>Read the beginning of that report, and update Java 8 if it crashes again</source>
        <translation>Lesen Sie den Anfang dieses Berichts, und aktualisieren Sie Java 8, wenn es erneut abstürzt</translation>
    </message>
    <message>
        <source>Searches can miss the events %1</source>
        <translation>Suchen können die Ereignisse %1 übersehen</translation>
    </message>
    <message>
        <source>This happened while the server stopped. %1</source>
        <translation>Das geschah, während der Server anhielt. %1</translation>
    </message>
    <message>
        <source>This happened during the start. %1</source>
        <translation>Das geschah während des Starts. %1</translation>
    </message>
    <message>
        <source>The loss has ended. %1</source>
        <translation>Der Verlust hat aufgehört. %1</translation>
    </message>
    <message>
        <source>The loss has ended. If it returns: %1</source>
        <translation>Der Verlust hat aufgehört. Falls er wiederkehrt: %1</translation>
    </message>
    <message>
        <source>If you need the events of that time, send only those again that the event store lacks</source>
        <translation>Wenn Sie die Ereignisse dieser Zeit brauchen, senden Sie nur die erneut, die im Ereignisspeicher fehlen</translation>
    </message>
    <message>
        <source>Restart the server if its log was deleted. Otherwise check where log4j.properties sends the log</source>
        <translation>Starten Sie den Server neu, wenn sein Log gelöscht wurde. Prüfen Sie sonst, wohin log4j.properties das Log schreibt</translation>
    </message>
    <message>
        <source>The log ends before the start is complete</source>
        <translation>Das Log endet, bevor der Start abgeschlossen ist</translation>
    </message>
    <message>
        <source>Check whether the server still runs. If not, it was killed, for example for lack of memory</source>
        <translation>Prüfen Sie, ob der Server noch läuft. Wenn nicht, wurde er beendet, zum Beispiel aus Speichermangel</translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war</source>
        <translation>Prüfen Sie, ob der Server analytics.war bereitgestellt hat</translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or use a computer in the network of the nodes. This connection does not use the SSH jump host</source>
        <translation>Öffnen Sie Port %1 in der Firewall für diesen Computer, oder verwenden Sie einen Computer im Netz der Knoten. Diese Verbindung nutzt den SSH-Jump-Host nicht</translation>
    </message>
    <message>
        <source>The newest event is less than a minute old</source>
        <translation>Das neueste Ereignis ist weniger als eine Minute alt</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 10 minutes old</source>
        <translation>Das neueste Ereignis ist zwischen 1 und 10 Minuten alt</translation>
    </message>
    <message>
        <source>The newest event is between 10 and 60 minutes old</source>
        <translation>Das neueste Ereignis ist zwischen 10 und 60 Minuten alt</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 24 hours old</source>
        <translation>Das neueste Ereignis ist zwischen 1 und 24 Stunden alt</translation>
    </message>
    <message>
        <source>The newest summary is less than a minute old</source>
        <translation>Die neueste Zusammenfassung ist weniger als eine Minute alt</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 10 minutes old</source>
        <translation>Die neueste Zusammenfassung ist zwischen 1 und 10 Minuten alt</translation>
    </message>
    <message>
        <source>The newest summary is between 10 and 60 minutes old</source>
        <translation>Die neueste Zusammenfassung ist zwischen 10 und 60 Minuten alt</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 24 hours old</source>
        <translation>Die neueste Zusammenfassung ist zwischen 1 und 24 Stunden alt</translation>
    </message>
    <message>
        <source>The age of the events was not measured</source>
        <translation>Das Alter der Ereignisse wurde nicht gemessen</translation>
    </message>
    <message>
        <source>The age of the summaries was not measured</source>
        <translation>Das Alter der Zusammenfassungen wurde nicht gemessen</translation>
    </message>
    <message>
        <source>Not measured: %1</source>
        <translation>Nicht gemessen: %1</translation>
    </message>
    <message>
        <source>Tables with a record of the last hour: %1 of %2</source>
        <translation>Tabellen mit einem Datensatz der letzten Stunde: %1 von %2</translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>Für %n weitere Tabelle blieb keine Zeit</numerusform>
            <numerusform>Für %n weitere Tabellen blieb keine Zeit</numerusform>
        </translation>
    </message>
    <message>
        <source>The event ports are open</source>
        <translation>Die Ereignisports sind offen</translation>
    </message>
    <message>
        <source>The event store responds</source>
        <translation>Der Ereignisspeicher antwortet</translation>
    </message>
    <message>
        <source>An indexer runs. No search was tried</source>
        <translation>Ein Indexer läuft. Es wurde keine Suche versucht</translation>
    </message>
    <message>
        <source>Spark has a leader</source>
        <translation>Spark hat einen Leader</translation>
    </message>
    <message>
        <source>The portal is deployed. No page was opened</source>
        <translation>Das Portal ist bereitgestellt. Es wurde keine Seite geöffnet</translation>
    </message>
    <message>
        <source>Events are arriving</source>
        <translation>Ereignisse treffen ein</translation>
    </message>
    <message>
        <source>Test event: %1</source>
        <translation>Testereignis: %1</translation>
    </message>
    <message>
        <source>The last error in its log, which may be unrelated: %1</source>
        <translation>Der letzte Fehler in seinem Log, der nichts damit zu tun haben muss: %1</translation>
    </message>
    <message>
        <source>The gap in the search index is still open</source>
        <translation>Die Lücke im Suchindex ist noch offen</translation>
    </message>
    <message>
        <source>No gap in the search index is known</source>
        <translation>Im Suchindex ist keine Lücke bekannt</translation>
    </message>
    <message>
        <source>The indexer %1 is not known to be running</source>
        <translation>Es ist nicht bekannt, dass der Indexer %1 läuft</translation>
    </message>
    <message>
        <source>Indexing the events again</source>
        <translation>Die Ereignisse werden neu indiziert</translation>
    </message>
    <message>
        <source>The servers were asked to index them again, but searches had not found all of them when the wait ended</source>
        <translation>Die Server wurden gebeten, sie neu zu indizieren, aber Suchen fanden bis zum Ende der Wartezeit nicht alle</translation>
    </message>
    <message>
        <source>The events %1 were indexed again, and searches find all of them.</source>
        <translation>Die Ereignisse %1 wurden neu indiziert, und Suchen finden sie alle.</translation>
    </message>
    <message>
        <source>The servers are indexing the events %1 again. The result was not checked, because HBase cannot count them.</source>
        <translation>Die Server indizieren die Ereignisse %1 neu. Das Ergebnis wurde nicht geprüft, weil HBase sie nicht zählen kann.</translation>
    </message>
    <message>
        <source>Searches can miss the events %1. %2.</source>
        <translation>Suchen können die Ereignisse %1 übersehen. %2.</translation>
    </message>
    <message>
        <source>At the end, the events that searches could miss are indexed again.</source>
        <translation>Am Ende werden die Ereignisse neu indiziert, die Suchen übersehen könnten.</translation>
    </message>
    <message>
        <source>Without the administrator&apos;s password, the events of a restart cannot be indexed again. The nodes record that period.</source>
        <translation>Ohne das Passwort des Administrators können die Ereignisse eines Neustarts nicht neu indiziert werden. Die Knoten vermerken diesen Zeitraum.</translation>
    </message>
    <message>
        <source>%1 cannot index stored events again</source>
        <translation>%1 kann gespeicherte Ereignisse nicht neu indizieren</translation>
    </message>
    <message>
        <source>Searches can miss events that arrive meanwhile, and this version cannot index them again.</source>
        <translation>Suchen können Ereignisse übersehen, die währenddessen eintreffen, und diese Version kann sie nicht neu indizieren.</translation>
    </message>
    <message>
        <source>A running Spark script can fail.</source>
        <translation>Ein laufendes Spark-Skript kann fehlschlagen.</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start master</source>
        <translation>Wenn er läuft, prüfen Sie seine Last und sein Log. Starten Sie ihn sonst: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start regionserver</source>
        <translation>Wenn er läuft, prüfen Sie seine Last und sein Log. Starten Sie ihn sonst: bin/hbase-daemon.sh start regionserver</translation>
    </message>
    <message>
        <source>It no longer reports to the NameNode</source>
        <translation>Er meldet sich nicht mehr beim NameNode</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>around %1</source>
        <translation>um %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>Tabellen</translation>
    </message>
    <message>
        <source>A datasource could not be loaded</source>
        <translation>Eine Datenquelle konnte nicht geladen werden</translation>
    </message>
    <message>
        <source>An event receiver has logged an error</source>
        <translation>Ein Ereignisempfänger hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>Another running server holds the index, so new events are not indexed</source>
        <translation>Ein anderer laufender Server hält den Index, daher werden neue Ereignisse nicht indiziert</translation>
    </message>
    <message>
        <source>Check that the event store runs, and read the cause below this line</source>
        <translation>Prüfen Sie, ob der Ereignisspeicher läuft, und lesen Sie die Ursache unter dieser Zeile</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and deploy the execution plan again</source>
        <translation>Beheben Sie die Ursache, die das Log nennt, und stellen Sie den Ausführungsplan erneut bereit</translation>
    </message>
    <message>
        <source>Deploy the stream that this line names</source>
        <translation>Stellen Sie den Stream bereit, den diese Zeile nennt</translation>
    </message>
    <message>
        <source>Events are lost: they are accepted, but not stored</source>
        <translation>Ereignisse gehen verloren: Sie werden angenommen, aber nicht gespeichert</translation>
    </message>
    <message>
        <source>Events are stored, but not indexed, so searches miss them</source>
        <translation>Ereignisse werden gespeichert, aber nicht indiziert, daher übersehen Suchen sie</translation>
    </message>
    <message>
        <source>Events were lost: they were accepted, but not stored</source>
        <translation>Ereignisse gingen verloren: Sie wurden angenommen, aber nicht gespeichert</translation>
    </message>
    <message>
        <source>Events were stored, but not indexed, so searches miss them</source>
        <translation>Ereignisse wurden gespeichert, aber nicht indiziert, daher übersehen Suchen sie</translation>
    </message>
    <message>
        <source>Restart this server. If the error returns, correct the reason at the end of this line</source>
        <translation>Starten Sie diesen Server neu. Wenn der Fehler wiederkehrt, beheben Sie den Grund am Ende dieser Zeile</translation>
    </message>
    <message>
        <source>Spark failed to start, and the server does not try again</source>
        <translation>Spark konnte nicht starten, und der Server versucht es nicht erneut</translation>
    </message>
    <message>
        <source>Spark has logged an error</source>
        <translation>Spark hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>Spark has stopped, for example because too many of its executors have failed</source>
        <translation>Spark hat angehalten, zum Beispiel weil zu viele seiner Executors fehlgeschlagen sind</translation>
    </message>
    <message>
        <source>Stop the other server that uses this folder, then restart this one. Do not delete the lock</source>
        <translation>Halten Sie den anderen Server an, der diesen Ordner verwendet, und starten Sie dann diesen neu. Löschen Sie die Sperre nicht</translation>
    </message>
    <message>
        <source>The REST API has refused a request</source>
        <translation>Die REST-API hat eine Anfrage abgelehnt</translation>
    </message>
    <message>
        <source>The deployment synchronizer has failed</source>
        <translation>Der Deployment-Synchronizer ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The event processor has logged an error</source>
        <translation>Der Ereignisprozessor hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>The event store has logged an error</source>
        <translation>Der Ereignisspeicher hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>The execution plan %1 could not be deployed, so its results are not written</source>
        <translation>Der Ausführungsplan %1 konnte nicht bereitgestellt werden, daher werden seine Ergebnisse nicht geschrieben</translation>
    </message>
    <message>
        <source>The execution plan %1 waits for a stream, so its results are not written</source>
        <translation>Der Ausführungsplan %1 wartet auf einen Stream, daher werden seine Ergebnisse nicht geschrieben</translation>
    </message>
    <message>
        <source>The indexer has logged an error</source>
        <translation>Der Indexer hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>The portal has logged an error</source>
        <translation>Das Portal hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>The registry has logged an error</source>
        <translation>Die Registry hat einen Fehler protokolliert</translation>
    </message>
    <message>
        <source>There is no event from the last 24 hours</source>
        <translation>Es gibt kein Ereignis der letzten 24 Stunden</translation>
    </message>
    <message>
        <source>There is no summary from the last 24 hours</source>
        <translation>Es gibt keine Zusammenfassung der letzten 24 Stunden</translation>
    </message>
    <message>
        <source>No table of events exists yet</source>
        <translation>Es gibt noch keine Tabelle mit Ereignissen</translation>
    </message>
    <message>
        <source>No table of summaries exists yet</source>
        <translation>Es gibt noch keine Tabelle mit Zusammenfassungen</translation>
    </message>
    <message>
        <source>No tables exist yet</source>
        <translation>Es gibt noch keine Tabellen</translation>
    </message>
    <message>
        <source>Correct these errors in %1, and repeat the command.</source>
        <translation>Beheben Sie diese Fehler in %1, und wiederholen Sie den Befehl.</translation>
    </message>
    <message>
        <source>Unknown ID %1. `das-setup explain` lists all IDs.</source>
        <translation>Unbekannte ID %1. `das-setup explain` listet alle IDs auf.</translation>
    </message>
    <message>
        <source>Explains an issue, or lists the IDs of all issues</source>
        <translation>Erklärt ein Problem oder listet die IDs aller Probleme auf</translation>
    </message>
    <message>
        <source>The ID that a command has printed in square brackets</source>
        <translation>Die ID, die ein Befehl in eckigen Klammern ausgegeben hat</translation>
    </message>
    <message>
        <source>The log of the server contains: %1</source>
        <translation>Das Protokoll des Servers enthält: %1</translation>
    </message>
    <message>
        <source>DAS Setup does not know this error, but only the part of the server that has logged it.</source>
        <translation>DAS Setup kennt diesen Fehler nicht, sondern nur den Teil des Servers, der ihn protokolliert hat.</translation>
    </message>
    <message>
        <source>To check that events arrive, run: das-setup status --event</source>
        <translation>So prüfen Sie, ob Ereignisse ankommen: das-setup status --event</translation>
    </message>
    <message>
        <source>The name of the cluster. Its domain and its databases are named after it</source>
        <translation>Der Name des Clusters. Seine Domäne und seine Datenbanken werden danach benannt</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`. Default: %1</source>
        <translation>Eine Produkt-ID. Siehe `das-setup products`. Standard: %1</translation>
    </message>
    <message>
        <source>Creates a demonstration in this folder instead: a small sample pack of DAS 3.0.0, and a plan for it</source>
        <translation>Erstellt stattdessen eine Vorführung in diesem Ordner: ein kleines Beispielpaket von DAS 3.0.0 und einen Plan dafür</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE, or enter it when this command runs in a terminal</source>
        <translation>%1 fehlt. Verwenden Sie --secrets FILE, oder geben Sie es ein, wenn dieser Befehl in einem Terminal läuft</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE or %2, or enter it when this command runs in a terminal</source>
        <translation>%1 fehlt. Verwenden Sie --secrets FILE oder %2, oder geben Sie es ein, wenn dieser Befehl in einem Terminal läuft</translation>
    </message>
    <message>
        <source>--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15</source>
        <translation>--since: %1 ist ungültig; geben Sie eine vergangene Zeit ein, etwa 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>Also indexes all events since this local time, such as 2026-05-04T11:15</source>
        <translation>Indiziert außerdem alle Ereignisse seit dieser Ortszeit, etwa 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>No node is on this computer. To check other hosts, run: das-setup deploy --check</source>
        <translation>Kein Knoten ist auf diesem Computer. So prüfen Sie andere Hosts: das-setup deploy --check</translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service. Each other check has its result, and its remedy below it. Exit code 1: a test failed.</source>
        <translation>Gibt für die bestandenen Prüfungen jedes Dienstes eine Zeile aus. Jede andere Prüfung hat ihr Ergebnis und darunter die Abhilfe. Exit-Code 1: Ein Test ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager. With MySQL, it needs Connector/J 5.1.48 or later to show names that are not ASCII.</source>
        <translation>Ersetzen Sie auf jedem Knoten von API Manager diese Datenquelle in repository/conf/datasources/master-datasources.xml. Geben Sie das Datenbankpasswort ein, und starten Sie API Manager dann neu. Mit MySQL braucht er Connector/J 5.1.48 oder neuer, um Namen außerhalb von ASCII anzuzeigen.</translation>
    </message>
    <message>
        <source>No server with this job is known to be running</source>
        <translation>Es ist kein laufender Server mit dieser Aufgabe bekannt</translation>
    </message>
    <message>
        <source>sign-in to the database not tested</source>
        <translation>Anmeldung an der Datenbank nicht getestet</translation>
    </message>
    <message>
        <source>signs in to the database</source>
        <translation>meldet sich an der Datenbank an</translation>
    </message>
    <message>
        <source>Pool settings</source>
        <translation>Pool-Einstellungen</translation>
    </message>
    <message>
        <source>They would be written into the nodes&apos; files and into the certificate.</source>
        <translation>Sie würden in die Dateien der Knoten und in das Zertifikat geschrieben.</translation>
    </message>
    <message>
        <source>To need no link, give all analyzers the same installation folder</source>
        <translation>Damit kein Link nötig ist, geben Sie allen Analyzern denselben Installationsordner</translation>
    </message>
    <message>
        <source>The plan has no IP address for %1</source>
        <translation>Der Plan hat keine IP-Adresse für %1</translation>
    </message>
    <message>
        <source>Enter a user who may commit to the repository</source>
        <translation>Geben Sie einen Benutzer ein, der in das Repository schreiben darf</translation>
    </message>
    <message>
        <source>HBase has no access control</source>
        <translation>HBase hat keine Zugriffskontrolle</translation>
    </message>
    <message>
        <source>%1 may read, write and create tables</source>
        <translation>%1 darf Tabellen lesen, schreiben und erstellen</translation>
    </message>
    <message>
        <source>HBase has access control, and the plan does not name the user who runs the servers</source>
        <translation>HBase hat eine Zugriffskontrolle, und der Plan nennt den Benutzer nicht, der die Server ausführt</translation>
    </message>
    <message>
        <source>HBase has access control, and no grant to %1 was found</source>
        <translation>HBase hat eine Zugriffskontrolle, und für %1 wurde keine Berechtigung gefunden</translation>
    </message>
    <message>
        <source>A server cannot start without these privileges. In the HBase shell, run: %1</source>
        <translation>Ohne diese Berechtigungen kann ein Server nicht starten. Führen Sie in der HBase-Shell aus: %1</translation>
    </message>
    <message>
        <source>The driver cannot sign in to %1 as %2 from this host: %3</source>
        <translation>Der Treiber kann sich von diesem Host aus nicht als %2 bei %1 anmelden: %3</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give this host a time zone with a current name</source>
        <translation>Installieren Sie tzdata-legacy auf dem Datenbankserver, oder geben Sie diesem Host eine Zeitzone mit aktuellem Namen</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET %2</source>
        <translation>Bevor sie Tabellen hat: ALTER DATABASE %1 CHARACTER SET %2</translation>
    </message>
    <message>
        <source>In %1, a Polish or Chinese name can stop all statistics, and names that differ only in case overwrite each other&apos;s counts</source>
        <translation>In %1 kann ein polnischer oder chinesischer Name alle Statistiken anhalten, und Namen, die sich nur in der Groß- und Kleinschreibung unterscheiden, überschreiben gegenseitig ihre Zählwerte</translation>
    </message>
    <message>
        <source>The JDBC driver may replace Polish or Chinese letters with question marks in %1</source>
        <translation>Der JDBC-Treiber kann in %1 polnische oder chinesische Buchstaben durch Fragezeichen ersetzen</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager</source>
        <translation>Fügen Sie der JDBC-URL characterEncoding=UTF-8 hinzu, im Plan und in API Manager</translation>
    </message>
    <message>
        <source>A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log</source>
        <translation>Ein Region-Server von HBase lehnt Ereignisse ab, weil ein Ausfall von HDFS sein Write-Ahead-Log beschädigt hat</translation>
    </message>
    <message>
        <source>A summary table cannot store the letters of a name, so every run of its script fails</source>
        <translation>Eine Zusammenfassungstabelle kann die Buchstaben eines Namens nicht speichern, daher schlägt jeder Lauf ihres Skripts fehl</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes</source>
        <translation>Löschen Sie die Datenbank, und erstellen Sie sie mit CHARACTER SET binary. Ihre Tabellen erscheinen nach einigen Minuten</translation>
    </message>
    <message>
        <source>HBase has access control, and refuses the server&apos;s user</source>
        <translation>HBase hat eine Zugriffskontrolle und lehnt den Benutzer des Servers ab</translation>
    </message>
    <message>
        <source>Make sure that the DataNodes run, then restart the region servers</source>
        <translation>Stellen Sie sicher, dass die DataNodes laufen, und starten Sie dann die Region-Server neu</translation>
    </message>
    <message>
        <source>One stored value is too long for a summary table, so every run of its script fails</source>
        <translation>Ein gespeicherter Wert ist zu lang für eine Zusammenfassungstabelle, daher schlägt jeder Lauf ihres Skripts fehl</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the time zone of this node</source>
        <translation>PostgreSQL kennt die Zeitzone dieses Knotens nicht</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set binary</source>
        <translation>Die Statistikdatenbank von API Manager muss den Zeichensatz binary verwenden</translation>
    </message>
    <message>
        <source>Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY</source>
        <translation>Verbreitern Sie die Spalte mit ALTER TABLE. Bei einer langen Endpunktadresse in API Manager ist es destination in API_DESTINATION_SUMMARY</translation>
    </message>
    <message>
        <source>For the same reason</source>
        <translation>Aus demselben Grund</translation>
    </message>
    <message>
        <source>Start that DataNode. Then restart HBase&apos;s region servers, which can keep refusing events, and its master if that has stopped</source>
        <translation>Starten Sie diesen DataNode. Starten Sie dann die Region-Server von HBase neu, die weiterhin Ereignisse ablehnen können, und den Master, falls er beendet ist</translation>
    </message>
    <message>
        <source>must be one line of text without ${</source>
        <translation>muss eine Textzeile ohne ${ sein</translation>
    </message>
    <message>
        <source>The plan still has these hosts of the sample: %1</source>
        <translation>Der Plan enthält noch diese Hosts des Beispiels: %1</translation>
    </message>
    <message>
        <source>Replace them with your own hosts</source>
        <translation>Ersetzen Sie sie durch Ihre eigenen Hosts</translation>
    </message>
    <message>
        <source>--out: enter a file name. The name &quot;-&quot; for standard output is not supported</source>
        <translation>--out: Geben Sie einen Dateinamen an. Der Name „-“ für die Standardausgabe wird nicht unterstützt</translation>
    </message>
    <message>
        <source>The empty file %1 is not copied; copy it from %2</source>
        <translation>Die leere Datei %1 wird nicht kopiert; kopieren Sie sie von %2</translation>
    </message>
    <message>
        <source>If %1 is a new node, it would start from the original files</source>
        <translation>Falls %1 ein neuer Knoten ist, würde er mit den Originaldateien beginnen</translation>
    </message>
    <message>
        <source>Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it</source>
        <translation>Starten Sie den Server neu. Wurde zuvor die Datenbank neu gestartet, setzen Sie in der Datenquelle testOnBorrow auf true und validationInterval auf 0. Erhöhen Sie sonst ihr maxActive und damit auch das Verbindungslimit des Datenbankservers</translation>
    </message>
    <message>
        <source>The product pack has no scripts that create the tables. Choose the complete zip from WSO2</source>
        <translation>Das Produktpaket enthält keine Skripte, die die Tabellen erstellen. Wählen Sie das vollständige ZIP-Archiv von WSO2</translation>
    </message>
    <message>
        <source>The server allows too few connections: set max_connections to %1.</source>
        <translation>Der Server erlaubt zu wenige Verbindungen: Setzen Sie max_connections auf %1.</translation>
    </message>
    <message>
        <source>Tables are missing</source>
        <translation>Tabellen fehlen</translation>
    </message>
    <message>
        <source>Enter its current folder in the plan, or follow the page &quot;Update the product pack&quot; of the guide</source>
        <translation>Tragen Sie seinen aktuellen Ordner in den Plan ein, oder folgen Sie der Seite „Update the product pack“ der Anleitung</translation>
    </message>
    <message>
        <source>%1 was installed in %2, but the plan has %3.</source>
        <translation>%1 war in %2 installiert, aber der Plan nennt %3.</translation>
    </message>
    <message>
        <source>DAS Setup copies nothing from the old folder. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page &quot;Update the product pack&quot; of the guide shows. Never run the servers of both folders.</source>
        <translation>DAS Setup kopiert nichts aus dem alten Ordner. Der Index, die eingebetteten Datenbanken, die Anwendungen und Ihre eigenen Einstellungen bleiben dort, sofern Sie sie nicht kopieren, wie es die Seite „Update the product pack“ der Anleitung zeigt. Lassen Sie nie die Server beider Ordner laufen.</translation>
    </message>
    <message>
        <source>A node that has missed a deployment keeps its passwords, unless you enter others.</source>
        <translation>Ein Knoten, der eine Bereitstellung verpasst hat, behält seine Passwörter, sofern Sie keine anderen eingeben.</translation>
    </message>
    <message>
        <source>What may be lost: %1</source>
        <translation>Was verloren gehen kann: %1</translation>
    </message>
    <message>
        <source>Deploy to the new installation folders?</source>
        <translation>In den neuen Installationsordnern bereitstellen?</translation>
    </message>
    <message>
        <source>The nodes will have different values for %1 (%2).</source>
        <translation>Die Knoten werden verschiedene Werte für %1 haben (%2).</translation>
    </message>
    <message>
        <source>DAS Setup passes only known characters to ssh and sudo.</source>
        <translation>DAS Setup übergibt nur bekannte Zeichen an ssh und sudo.</translation>
    </message>
    <message>
        <source>DAS Setup does not check the tables and privileges on %1</source>
        <translation>DAS Setup prüft die Tabellen und Rechte auf %1 nicht</translation>
    </message>
    <message>
        <source>%1 connects to %2 on %3 %4</source>
        <translation>%1 verbindet sich mit %2 auf %3 %4</translation>
    </message>
    <message>
        <source>It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, it compares the plan with the installation folders on this computer or with the product pack. An imported node needs its folder or a copy. Its first line names the source. Exit code 1: there are differences.</source>
        <translation>Der Befehl fragt die Knoten ab, wenn der Plan SSH-Einstellungen enthält oder --user angegeben ist. Andernfalls vergleicht er den Plan mit den Installationsordnern auf diesem Computer oder mit dem Produktpaket. Ein importierter Knoten braucht seinen Ordner oder eine Kopie. Die erste Zeile nennt die Quelle. Exit-Code 1: Es gibt Unterschiede.</translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders of all nodes or unpacked copies of their configuration, or their parent folder</source>
        <translation>USER@HOST eines Knotens, die Installationsordner aller Knoten oder entpackte Kopien ihrer Konfiguration, oder deren übergeordneter Ordner</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or import a copy of the configuration of %2</source>
        <translation>%1 übernimmt die Einstellungen von %2, dessen Dateien nicht auf diesem Computer liegen; stellen Sie über SSH bereit oder importieren Sie eine Kopie der Konfiguration von %2</translation>
    </message>
    <message>
        <source>%1 would start from the product pack, and lack the cluster&apos;s Secure Vault. For a new node, choose the node whose settings it takes (&quot;like&quot;). For the bundle of an existing node, import a copy of its configuration</source>
        <translation>%1 würde vom Produktpaket ausgehen, und das Secure Vault des Clusters würde fehlen. Wählen Sie für einen neuen Knoten den Knoten, dessen Einstellungen übernommen werden (&quot;like&quot;). Importieren Sie für das Bundle eines vorhandenen Knotens eine Kopie seiner Konfiguration</translation>
    </message>
    <message>
        <source>The node has not sent its files</source>
        <translation>Der Knoten hat seine Dateien nicht gesendet</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan</source>
        <translation>Fügen Sie die JAR-Datei des Treibers zum Plan hinzu</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node, or an unpacked copy of its configuration</source>
        <translation>ist kein Ordner; wählen Sie den Installationsordner eines Knotens oder eine entpackte Kopie seiner Konfiguration</translation>
    </message>
    <message>
        <source>the files have arrived incomplete, or have changed while they were read; try again</source>
        <translation>die Dateien sind unvollständig angekommen oder wurden während des Lesens geändert; versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>Only the plan&apos;s own values were checked, and not the files of %1</source>
        <translation>Nur die Werte des Plans wurden geprüft, nicht die Dateien von %1</translation>
    </message>
    <message>
        <source>Use the original pack. To change installed nodes, import them</source>
        <translation>Verwenden Sie das Originalpaket. Um installierte Knoten zu ändern, importieren Sie sie</translation>
    </message>
    <message>
        <source>Compared with copies of the nodes&apos; configuration. The nodes were not asked.</source>
        <translation>Verglichen mit Kopien der Konfiguration der Knoten. Die Knoten wurden nicht abgefragt.</translation>
    </message>
    <message>
        <source>The bundle of an imported node changes its present installation. To install a node anew, remove &quot;importedFrom&quot;, &quot;imported&quot; and &quot;localFolder&quot; from its entry, and name another node in &quot;like&quot;.</source>
        <translation>Das Bundle eines importierten Knotens ändert dessen vorhandene Installation. Um einen Knoten neu zu installieren, entfernen Sie &quot;importedFrom&quot;, &quot;imported&quot; und &quot;localFolder&quot; aus seinem Eintrag und nennen Sie in &quot;like&quot; einen anderen Knoten.</translation>
    </message>
    <message>
        <source>Their files are not on this computer. An import over SSH saves none.</source>
        <translation>Ihre Dateien liegen nicht auf diesem Computer. Ein Import über SSH speichert keine.</translation>
    </message>
    <message>
        <source>A file of %1 cannot be edited</source>
        <translation>Eine Datei von %1 kann nicht bearbeitet werden</translation>
    </message>
    <message>
        <source>Correct the file, or copy it from the original pack</source>
        <translation>Korrigieren Sie die Datei oder kopieren Sie sie aus dem Originalpaket</translation>
    </message>
    <message>
        <source>Prints each issue with its plan key and its ID, and its reason and remedy below it. Exit code 1: an error was found.</source>
        <translation>Gibt jedes Problem mit seinem Planschlüssel und seiner ID aus, darunter den Grund und die Abhilfe. Exit-Code 1: Ein Fehler wurde gefunden.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder, or one is inside the other; choose another one</source>
        <translation>%1 und %2 haben denselben Installationsordner, oder einer liegt im anderen; wählen Sie einen anderen</translation>
    </message>
    <message>
        <source>%1 announces %2, but its HA mode listens on %3</source>
        <translation>%1 gibt %2 bekannt, aber sein HA-Modus lauscht auf %3</translation>
    </message>
    <message>
        <source>Both addresses stay, unless you change the node&apos;s address in the plan.</source>
        <translation>Beide Adressen bleiben erhalten, sofern Sie die Adresse des Knotens im Plan nicht ändern.</translation>
    </message>
    <message>
        <source>Check that the host has the address of the HA mode</source>
        <translation>Prüfen Sie, ob der Host die Adresse des HA-Modus hat</translation>
    </message>
    <message>
        <source>The plan that the nodes have stored has an error: %1</source>
        <translation>Der auf den Knoten gespeicherte Plan enthält einen Fehler: %1</translation>
    </message>
    <message>
        <source>%1 and %2 share a folder on this computer</source>
        <translation>%1 und %2 teilen sich einen Ordner auf diesem Computer</translation>
    </message>
    <message>
        <source>Both folders are %1.</source>
        <translation>Beide Ordner sind %1.</translation>
    </message>
    <message>
        <source>%1 is inside %2.</source>
        <translation>%1 liegt in %2.</translation>
    </message>
    <message>
        <source>Choose a separate folder for each node</source>
        <translation>Wählen Sie für jeden Knoten einen eigenen Ordner</translation>
    </message>
    <message>
        <source>%1 has a file that cannot be read</source>
        <translation>%1 hat eine Datei, die nicht gelesen werden kann</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>Port %1</translation>
    </message>
    <message>
        <source>port offset %1</source>
        <translation>Port-Offset %1</translation>
    </message>
    <message>
        <source>folder %1</source>
        <translation>Ordner %1</translation>
    </message>
    <message>
        <source>Nodes on %1 have the same ports or folders: %2</source>
        <translation>Knoten auf %1 haben dieselben Ports oder Ordner: %2</translation>
    </message>
    <message>
        <source>The host has too few free ports.</source>
        <translation>Der Host hat zu wenige freie Ports.</translation>
    </message>
    <message>
        <source>If an address is mistyped, correct it. To share the host, the nodes need these values: %1.</source>
        <translation>Falls eine Adresse einen Tippfehler enthält, korrigieren Sie sie. Um sich den Host zu teilen, brauchen die Knoten diese Werte: %1.</translation>
    </message>
    <message>
        <source>Use separate ports and folders</source>
        <translation>Eigene Ports und Ordner verwenden</translation>
    </message>
    <message>
        <source>Enter a path that begins with a slash. Windows hosts are not supported</source>
        <translation>Geben Sie einen Pfad ein, der mit einem Schrägstrich beginnt. Windows-Hosts werden nicht unterstützt</translation>
    </message>
    <message>
        <source>The symbolic link is not used, because analyzers share a host</source>
        <translation>Der symbolische Link wird nicht verwendet, da sich Analyzer einen Host teilen</translation>
    </message>
    <message>
        <source>Create them with `das-setup databases --create --tables`</source>
        <translation>Erstellen Sie sie mit `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. On MyISAM, purging and Spark scripts can hang, and many MySQL services refuse it. Existing tables stay unchanged.</source>
        <translation>Legt die Kategorie der Speicher in analytics-config.xml fest. Mit MyISAM können die Bereinigung und Spark-Skripte hängen bleiben, und viele MySQL-Dienste lehnen es ab. Vorhandene Tabellen bleiben unverändert.</translation>
    </message>
    <message>
        <source>The nodes could not use the database.</source>
        <translation>Die Knoten könnten die Datenbank nicht verwenden.</translation>
    </message>
    <message>
        <source>User names become case-sensitive in the database of the statistics</source>
        <translation>In der Datenbank der Statistiken wird bei Benutzernamen künftig Groß- und Kleinschreibung unterschieden</translation>
    </message>
    <message>
        <source>The statistics need the character set binary. In user tables that are created with it, a search that ignores case misses names with capitals.</source>
        <translation>Die Statistiken brauchen den Zeichensatz binary. In damit erstellten Benutzertabellen übersieht eine Suche, die Groß- und Kleinschreibung ignoriert, Namen mit Großbuchstaben.</translation>
    </message>
    <message>
        <source>The dashboards will show no countries</source>
        <translation>Die Dashboards werden keine Länder anzeigen</translation>
    </message>
    <message>
        <source>In a cluster, Spark cannot read the geolocation file of the product pack. It needs a shared database, which you fill as the troubleshooting guide describes.</source>
        <translation>In einem Cluster kann Spark die Geolokalisierungsdatei des Produktpakets nicht lesen. Es braucht eine gemeinsame Datenbank, die Sie füllen, wie in der Anleitung zur Fehlerbehebung beschrieben.</translation>
    </message>
    <message>
        <source>Add a geolocation database</source>
        <translation>Geolokalisierungsdatenbank hinzufügen</translation>
    </message>
    <message>
        <source>Purging can hang on the MyISAM tables of this version</source>
        <translation>Die Bereinigung kann bei den MyISAM-Tabellen dieser Version hängen bleiben</translation>
    </message>
    <message>
        <source>New records then wait too. InnoDB applies to new tables, and the connection test lists those that you must convert.</source>
        <translation>Neue Datensätze warten dann ebenfalls. InnoDB gilt für neue Tabellen, und der Verbindungstest führt die auf, die Sie umwandeln müssen.</translation>
    </message>
    <message>
        <source>A JDBC URL must begin with &quot;jdbc:&quot;, the type of database and a colon</source>
        <translation>Eine JDBC-URL muss mit „jdbc:“, dem Datenbanktyp und einem Doppelpunkt beginnen</translation>
    </message>
    <message>
        <source>The JDBC URL does not name a server and a database in the form of %1</source>
        <translation>Die JDBC-URL nennt Server und Datenbank nicht im Format von %1</translation>
    </message>
    <message>
        <source>The port in the JDBC URL is not a number from 1 to 65535</source>
        <translation>Der Port in der JDBC-URL ist keine Zahl von 1 bis 65535</translation>
    </message>
    <message>
        <source>Enter a URL such as %1</source>
        <translation>Geben Sie eine URL wie %1 ein</translation>
    </message>
    <message>
        <source>These databases have no tables: %1</source>
        <translation>Diese Datenbanken haben keine Tabellen: %1</translation>
    </message>
    <message>
        <source>%1 has no tables of places, so no country will be found</source>
        <translation>%1 hat keine Ortstabellen, daher wird kein Land gefunden</translation>
    </message>
    <message>
        <source>Fill the geolocation database as the troubleshooting guide describes</source>
        <translation>Füllen Sie die Geolokalisierungsdatenbank, wie in der Anleitung zur Fehlerbehebung beschrieben</translation>
    </message>
    <message>
        <source>%1 has tables, but lacks some of those of %2</source>
        <translation>%1 hat Tabellen, aber einige aus %2 fehlen</translation>
    </message>
    <message>
        <source>Run the script by hand, because DAS Setup fills only empty databases</source>
        <translation>Führen Sie das Skript von Hand aus, da DAS Setup nur leere Datenbanken füllt</translation>
    </message>
    <message>
        <source>%1, which creates the tables, is neither in the product pack nor in an installation folder on this computer. Choose the original pack, as downloaded</source>
        <translation>Das Skript %1, das die Tabellen erstellt, ist weder im Produktpaket noch in einem Installationsordner auf diesem Computer. Wählen Sie das Originalpaket, wie es heruntergeladen wurde</translation>
    </message>
    <message>
        <source>In %1, names that differ only in case overwrite each other&apos;s counts</source>
        <translation>In %1 überschreiben Namen, die sich nur in der Groß- und Kleinschreibung unterscheiden, gegenseitig ihre Zählwerte</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of places</source>
        <translation>%1 kann nicht alle Buchstaben in Ortsnamen speichern</translation>
    </message>
    <message>
        <source>Run this, and load the places again: %1</source>
        <translation>Führen Sie dies aus und laden Sie die Orte erneut: %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Fügen Sie der JDBC-URL characterEncoding=UTF-8 hinzu</translation>
    </message>
    <message>
        <source>Stop the servers, and run this for each of these tables: %1</source>
        <translation>Stoppen Sie die Server und führen Sie dies für jede dieser Tabellen aus: %1</translation>
    </message>
    <message>
        <source>Purging and Spark scripts can hang on these MyISAM tables, and new events then wait: %1</source>
        <translation>Die Bereinigung und Spark-Skripte können bei diesen MyISAM-Tabellen hängen bleiben, und neue Ereignisse warten dann: %1</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of users, APIs or places</source>
        <translation>%1 kann nicht alle Buchstaben in den Namen von Benutzern, APIs oder Orten speichern</translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables</source>
        <translation>Wählen Sie zuerst das Produktpaket. Es enthält die Skripte, die die Tabellen erstellen</translation>
    </message>
    <message>
        <source>Replaced by %1</source>
        <translation>Ersetzt durch %1</translation>
    </message>
    <message>
        <source>%1 replaces these files, which go into the backup: %2</source>
        <translation>%1 ersetzt diese Dateien, die in die Sicherung verschoben werden: %2</translation>
    </message>
    <message>
        <source>Spark&apos;s master has no application, so scripts hang</source>
        <translation>Der Spark-Master hat keine Anwendung, daher bleiben Skripte hängen</translation>
    </message>
    <message>
        <source>Start it, which first ends a process that stays</source>
        <translation>Starten Sie ihn; dabei wird zuerst ein verbliebener Prozess beendet</translation>
    </message>
    <message>
        <source>Spark&apos;s master has the application</source>
        <translation>Der Spark-Master hat die Anwendung</translation>
    </message>
    <message>
        <source>A Spark master is taking over</source>
        <translation>Ein Spark-Master übernimmt gerade</translation>
    </message>
    <message>
        <source>Spark&apos;s master could not be asked for its application</source>
        <translation>Der Spark-Master konnte nicht nach seiner Anwendung gefragt werden</translation>
    </message>
    <message>
        <source>restarts, because it is shutting down</source>
        <translation>startet neu, da er gerade heruntergefahren wird</translation>
    </message>
    <message>
        <source>The plan has two %1 drivers: %2 and %3</source>
        <translation>Der Plan hat zwei %1-Treiber: %2 und %3</translation>
    </message>
    <message>
        <source>A server loads only one of them, for all its connections.</source>
        <translation>Ein Server lädt nur einen davon, für alle seine Verbindungen.</translation>
    </message>
    <message>
        <source>Choose the same jar for both connections</source>
        <translation>Wählen Sie für beide Verbindungen dieselbe JAR-Datei</translation>
    </message>
    <message>
        <source>%1 has several %2 drivers: %3</source>
        <translation>%1 hat mehrere %2-Treiber: %3</translation>
    </message>
    <message>
        <source>The server may load the oldest one.</source>
        <translation>Der Server lädt möglicherweise den ältesten.</translation>
    </message>
    <message>
        <source>Choose one jar in the plan. The deployment removes the others</source>
        <translation>Wählen Sie im Plan eine JAR-Datei. Die Bereitstellung entfernt die anderen</translation>
    </message>
    <message>
        <source>Remove %1 from %2 in %3. That option would keep Spark&apos;s executors from using the time zone %4</source>
        <translation>Entfernen Sie %1 aus %2 in %3. Diese Option würde die Executors von Spark daran hindern, die Zeitzone %4 zu verwenden</translation>
    </message>
    <message>
        <source>Deploy the plan. If the nodes have it already, remove any other -Duser.timezone from the servers&apos; environment and start command. Then stop all servers, and start them again</source>
        <translation>Stellen Sie den Plan bereit. Haben die Knoten ihn schon, entfernen Sie jedes andere -Duser.timezone aus der Umgebung und dem Startbefehl der Server. Stoppen Sie dann alle Server und starten Sie sie wieder</translation>
    </message>
    <message>
        <source>The time zone is %1 on %2, but %3 on %4</source>
        <translation>Die Zeitzone ist %1 auf %2, aber %3 auf %4</translation>
    </message>
    <message>
        <source>The time zone is %1 for Spark&apos;s executors on %2, but %3 for the server</source>
        <translation>Die Zeitzone ist %1 für die Executors von Spark auf %2, aber %3 für den Server</translation>
    </message>
    <message>
        <source>If receivers or analyzers differ in their time zones, Spark overwrites daily sums with a part of the day.</source>
        <translation>Haben Receiver oder Analyzer verschiedene Zeitzonen, überschreibt Spark Tagessummen mit einem Teil des Tages.</translation>
    </message>
    <message>
        <source>The time zone is %1 on the servers, but %2 in the plan</source>
        <translation>Die Zeitzone ist %1 auf den Servern, aber %2 im Plan</translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>Ereignisse, die älter als %n Tag sind, werden täglich gelöscht.</numerusform>
            <numerusform>Ereignisse, die älter als %n Tage sind, werden täglich gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change the time zone?</source>
        <translation>Zeitzone ändern?</translation>
    </message>
    <message>
        <source>restarts together with all others, because the time zone, the cluster domain or the membership settings change</source>
        <translation>startet zusammen mit allen anderen neu, da sich die Zeitzone, die Cluster-Domäne oder die Mitgliedschaftseinstellungen ändern</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to that of each host.</source>
        <translation>Die Zeitzone wechselt von %1 zu der des jeweiligen Hosts.</translation>
    </message>
    <message>
        <source>The time zone changes from that of each host to %1.</source>
        <translation>Die Zeitzone wechselt von der des jeweiligen Hosts zu %1.</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to %2.</source>
        <translation>Die Zeitzone wechselt von %1 zu %2.</translation>
    </message>
    <message>
        <source>The days then begin at another hour, so Spark can overwrite the latest daily and monthly sums with wrong ones. An undo does not repair them.</source>
        <translation>Die Tage beginnen dann zu einer anderen Stunde, sodass Spark die letzten Tages- und Monatssummen mit falschen überschreiben kann. Rückgängigmachen repariert sie nicht.</translation>
    </message>
    <message>
        <source>Stop the servers of all nodes before you start any of them.</source>
        <translation>Stoppen Sie die Server aller Knoten, bevor Sie einen davon starten.</translation>
    </message>
    <message>
        <source>Its time zone cannot change while other nodes are skipped</source>
        <translation>Seine Zeitzone kann nicht geändert werden, solange andere Knoten übersprungen werden</translation>
    </message>
    <message>
        <source>Deploy to all nodes</source>
        <translation>Stellen Sie auf allen Knoten bereit</translation>
    </message>
    <message>
        <source>the time zone</source>
        <translation>die Zeitzone</translation>
    </message>
    <message>
        <source>%1 sets the time zone %2, which the plan does not take over</source>
        <translation>%1 legt die Zeitzone %2 fest, die der Plan nicht übernimmt</translation>
    </message>
    <message>
        <source>A plan has a time zone only if the files give the same valid name to all servers and to Spark&apos;s executors. Different zones destroy the daily sums.</source>
        <translation>Ein Plan hat nur dann eine Zeitzone, wenn die Dateien allen Servern und den Executors von Spark denselben gültigen Namen vorgeben. Verschiedene Zonen zerstören die Tagessummen.</translation>
    </message>
    <message>
        <source>Enter the time zone in the plan, unless all hosts have it</source>
        <translation>Geben Sie die Zeitzone im Plan ein, sofern nicht alle Hosts sie haben</translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events at midnight in the servers&apos; time zone. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation>Aktiviert in analytics-config.xml die Bereinigung, die ältere Ereignisse um Mitternacht in der Zeitzone der Server löscht. Ohne Angabe behalten die Knoten ihre Bereinigungseinstellungen.</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>Ze&amp;itzone</translation>
    </message>
    <message>
        <source>Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or Europe/Berlin. With summer time, one hour a year is missing from the sums. If you leave it empty, all hosts must have the same time zone.</source>
        <translation>Legt die Zeitzone in wso2server.sh und spark-defaults.conf fest, etwa UTC oder Europe/Berlin. Mit Sommerzeit fehlt in den Summen eine Stunde pro Jahr. Wenn Sie sie leer lassen, müssen alle Hosts dieselbe Zeitzone haben.</translation>
    </message>
    <message>
        <source>Enter a time zone such as UTC or Europe/Berlin</source>
        <translation>Geben Sie eine Zeitzone wie UTC oder Europe/Berlin ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the time zone database of Java 7 and 8</source>
        <translation>„%1“ ist nicht in der Zeitzonendatenbank von Java 7 und 8</translation>
    </message>
    <message>
        <source>Java silently uses GMT for a name that it lacks. For a name from after 2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev.</source>
        <translation>Für einen unbekannten Namen verwendet Java stillschweigend GMT. Verwenden Sie statt eines Namens aus der Zeit nach 2015, etwa Europe/Kyiv, den älteren, etwa Europe/Kiev.</translation>
    </message>
    <message>
        <source>The driver class %1 does not accept a URL that begins with %2</source>
        <translation>Die Treiberklasse %1 akzeptiert keine URL, die mit %2 beginnt</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/runbook.html. Bundles that start from the product pack need all passwords of the plan, and its keystore. A node refuses a bundle with another administrator&apos;s password or another key, unless its administrator accepts that.</source>
        <translation>Die ZIP-Dateien enthalten Passwörter. Geben Sie sie nur über einen sicheren Kanal weiter. Fahren Sie mit cluster/runbook.html fort. Bundles, die vom Produktpaket ausgehen, benötigen alle Passwörter des Plans und seinen Keystore. Ein Knoten lehnt ein Bundle mit einem anderen Administratorpasswort oder einem anderen Schlüssel ab, sofern sein Administrator dies nicht akzeptiert.</translation>
    </message>
    <message>
        <source>To install it, deploy the plan, or create bundles.</source>
        <translation>Stellen Sie zum Installieren den Plan bereit oder erstellen Sie Bundles.</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation>Erstellt ein neues Zertifikat für denselben Schlüssel, mit den Namen aller Knoten</translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  %n Datei</numerusform>
            <numerusform>%1  %n Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes the files that undos have kept, which contain passwords</source>
        <translation>Entfernt die beim Rückgängigmachen aufbewahrten Dateien, die Passwörter enthalten</translation>
    </message>
    <message>
        <source>These bundles have another administrator&apos;s password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept password-change. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Diese Bundles haben ein anderes Administratorpasswort als die Dateien oder die früheren Bundles von: %1. Wenn Sie das beabsichtigen, bitten Sie deren Administratoren, mit --accept password-change zu installieren. Erstellen Sie die Bundles andernfalls erneut mit dem Passwort des Clusters.</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore is needed, but is not on this computer. Ask whoever has created it for the file and its password, and copy it to %1. With access over SSH, `das-setup keys --from-nodes` fetches both</source>
        <translation>Der Keystore des Clusters wird benötigt, ist aber nicht auf diesem Computer. Bitten Sie die Person, die ihn erstellt hat, um die Datei und ihr Passwort, und kopieren Sie die Datei nach %1. Mit Zugriff über SSH ruft `das-setup keys --from-nodes` beides ab</translation>
    </message>
    <message>
        <source>The folders %1 and %2 can still have passwords of Secure Vault in plain text. Delete both, and any earlier bundles. The earlier deployments can then no longer be undone</source>
        <translation>Die Ordner %1 und %2 können noch Passwörter von Secure Vault im Klartext enthalten. Löschen Sie beide und alle früheren Bundles. Die früheren Bereitstellungen lassen sich dann nicht mehr rückgängig machen</translation>
    </message>
    <message>
        <source>A restart is pending: the server runs with earlier files</source>
        <translation>Ein Neustart steht aus: Der Server läuft mit früheren Dateien</translation>
    </message>
    <message>
        <source>Stop all nodes before you start any, because servers with the old and the new files must not meet</source>
        <translation>Stoppen Sie alle Knoten, bevor Sie einen starten, denn Server mit den alten und den neuen Dateien dürfen nicht aufeinandertreffen</translation>
    </message>
    <message>
        <source>%1, from bundles</source>
        <translation>%1, aus Bundles</translation>
    </message>
    <message>
        <source>This deployment has no backup. An undo can only restore the original files.</source>
        <translation>Diese Bereitstellung hat keine Sicherung. Beim Rückgängigmachen lassen sich nur die Originaldateien wiederherstellen.</translation>
    </message>
    <message>
        <source>An interrupted change of its files was finished first</source>
        <translation>Eine unterbrochene Änderung seiner Dateien wurde zuerst abgeschlossen</translation>
    </message>
    <message>
        <source>Only the interrupted change was finished</source>
        <translation>Nur die unterbrochene Änderung wurde abgeschlossen</translation>
    </message>
    <message>
        <source>One of its records is damaged, so it is unknown what to undo</source>
        <translation>Eine seiner Aufzeichnungen ist beschädigt, daher ist unbekannt, was rückgängig zu machen ist</translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo ID&quot; on each node, or deploy the previous plan</source>
        <translation>Führen Sie auf jedem Knoten &quot;node.sh undo ID&quot; aus oder stellen Sie den vorherigen Plan bereit</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes have no backup of the last deployment: %1. Deploy an earlier plan instead</source>
        <translation>Es wurde nichts rückgängig gemacht, weil diese Knoten keine Sicherung der letzten Bereitstellung haben: %1. Stellen Sie stattdessen einen früheren Plan bereit</translation>
    </message>
    <message>
        <source>These nodes have no backup of the last deployment: %1. The undo therefore takes back all deployments, and restores the original files. To take back less, deploy an earlier plan instead.</source>
        <translation>Diese Knoten haben keine Sicherung der letzten Bereitstellung: %1. Daher werden alle Bereitstellungen rückgängig gemacht und die Originaldateien wiederhergestellt. Um weniger zurückzunehmen, stellen Sie stattdessen einen früheren Plan bereit.</translation>
    </message>
    <message>
        <source>Undo the first deployment of these nodes?</source>
        <translation>Die erste Bereitstellung dieser Knoten rückgängig machen?</translation>
    </message>
    <message>
        <source>Undo the first deployment of nodes</source>
        <translation>Erste Bereitstellung von Knoten rückgängig machen</translation>
    </message>
    <message>
        <source>is damaged. Install the node&apos;s last bundle again, or delete this file to treat the node as an imported one</source>
        <translation>ist beschädigt. Installieren Sie das letzte Bundle des Knotens erneut oder löschen Sie diese Datei, um den Knoten als importiert zu behandeln</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as START-HERE.txt describes, then restart the server</source>
        <translation>Fügen Sie die JAR-Datei des Treibers hinzu, wie in START-HERE.txt beschrieben, und starten Sie dann den Server neu</translation>
    </message>
    <message>
        <source>%1 is a receiver</source>
        <translation>%1 ist ein Receiver</translation>
    </message>
    <message>
        <source>%1 is an indexer</source>
        <translation>%1 ist ein Indexer</translation>
    </message>
    <message>
        <source>%1 is an analyzer</source>
        <translation>%1 ist ein Analyzer</translation>
    </message>
    <message>
        <source>%1 is a dashboard</source>
        <translation>%1 ist ein Dashboard</translation>
    </message>
    <message>
        <source>Its name suggests another role.</source>
        <translation>Sein Name deutet auf eine andere Rolle.</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>%n anderer Knoten hat %1.</numerusform>
            <numerusform>%n andere Knoten haben %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has an additional role</source>
        <translation>%1 hat eine zusätzliche Rolle</translation>
    </message>
    <message>
        <source>%1 has fewer roles</source>
        <translation>%1 hat weniger Rollen</translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>Andere Knoten haben %n Rolle.</numerusform>
            <numerusform>Andere Knoten haben %n Rollen.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in another network</source>
        <translation>%1 ist in einem anderen Netz</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>%n anderer Knoten ist in %1.</numerusform>
            <numerusform>%n andere Knoten sind in %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>%n anderer Knoten hat den Standardwert.</numerusform>
            <numerusform>%n andere Knoten haben den Standardwert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>und %n weiterer Knoten</numerusform>
            <numerusform>und %n weitere Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1</source>
        <extracomment>Other nodes that have the role of a group, as in &quot;Dashboard and analyzer2&quot;.</extracomment>
        <translation>und %1</translation>
    </message>
    <message>
        <source>As a second role</source>
        <translation>Als zweite Rolle</translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n Spark-Master</numerusform>
            <numerusform>%n Spark-Master</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>Ereignisse werden nach %n Tag gelöscht</numerusform>
            <numerusform>Ereignisse werden nach %n Tagen gelöscht</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan deletes no events</source>
        <translation>Der Plan löscht keine Ereignisse</translation>
    </message>
    <message>
        <source>Events are never deleted</source>
        <translation>Ereignisse werden nie gelöscht</translation>
    </message>
    <message>
        <source>Also a receiver</source>
        <translation>Auch Receiver</translation>
    </message>
    <message>
        <source>Also an indexer</source>
        <translation>Auch Indexer</translation>
    </message>
    <message>
        <source>Also an analyzer</source>
        <translation>Auch Analyzer</translation>
    </message>
    <message>
        <source>Also a dashboard</source>
        <translation>Auch Dashboard</translation>
    </message>
    <message>
        <source>Commits to SVN</source>
        <translation>Schreibt in SVN</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <extracomment>A range of nodes, such as &quot;analyzer2 to 20&quot;.</extracomment>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>as %1</source>
        <extracomment>The user who signs in to Subversion.</extracomment>
        <translation>als %1</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Every node</source>
        <translation>Jeder Knoten</translation>
    </message>
    <message>
        <source>%1. %2 Is this intended?</source>
        <extracomment>%1 is like &quot;indexer2 is in another network&quot;, and %2 is a sentence about the other nodes.</extracomment>
        <translation>%1. %2 Ist das beabsichtigt?</translation>
    </message>
    <message>
        <source>Changed files of %1: %2</source>
        <translation>Geänderte Dateien von %1: %2</translation>
    </message>
    <message>
        <source>Checks only Java and the installation folder of each host, and tests no service before a restart</source>
        <translation>Prüft nur Java und den Installationsordner jedes Hosts und testet vor einem Neustart keinen Dienst</translation>
    </message>
    <message>
        <source>Who gets what, in this order</source>
        <translation>Wer was erhält, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>The runbook is %1</source>
        <translation>Das Runbook ist %1</translation>
    </message>
    <message>
        <source>Sets max_connections to %1 on %2.</source>
        <translation>Setzt max_connections auf %1 (Server %2).</translation>
    </message>
    <message>
        <source>Resolves the warnings of the connection test.</source>
        <translation>Behebt die Warnungen des Verbindungstests.</translation>
    </message>
    <message>
        <source>A server that runs in a copy of its folder needs a bundle instead.</source>
        <translation>Ein Server, der in einer Kopie seines Ordners läuft, braucht stattdessen ein Bundle.</translation>
    </message>
    <message>
        <source>First copy each folder to its host, as %1.</source>
        <translation>Kopieren Sie zuerst jeden Ordner als %1 auf seinen Host.</translation>
    </message>
    <message>
        <source>Its earlier bundle is missing or damaged, so all its files count as changed</source>
        <translation>Sein früheres Bundle fehlt oder ist beschädigt, daher gelten alle seine Dateien als geändert</translation>
    </message>
    <message>
        <source>Testing the services</source>
        <translation>Dienste werden getestet</translation>
    </message>
    <message>
        <source>The first deployment of the plan.</source>
        <translation>Die erste Bereitstellung des Plans.</translation>
    </message>
    <message>
        <source>Files were changed, but no setting of the plan.</source>
        <translation>Dateien wurden geändert, aber keine Einstellung des Plans.</translation>
    </message>
    <message>
        <source>No configuration file was changed.</source>
        <translation>Keine Konfigurationsdatei wurde geändert.</translation>
    </message>
    <message>
        <source>Only Java and the installation folders were checked</source>
        <translation>Nur Java und die Installationsordner wurden geprüft</translation>
    </message>
    <message>
        <source>The folder of %1 belongs to another cluster.</source>
        <translation>Der Ordner von %1 gehört zu einem anderen Cluster.</translation>
    </message>
    <message>
        <source>An undo does not bring them back.</source>
        <translation>Rückgängigmachen bringt sie nicht zurück.</translation>
    </message>
    <message>
        <source>Compared with the bundles of %1. A node that has not installed those also gets their changes.</source>
        <translation>Mit den Bundles vom %1 verglichen. Ein Knoten, der diese nicht installiert hat, erhält auch deren Änderungen.</translation>
    </message>
    <message>
        <source>Nothing differs from the bundles of %1.</source>
        <translation>Nichts weicht von den Bundles vom %1 ab.</translation>
    </message>
    <message>
        <source>The undo replaces files that were edited on %1. The edited versions are kept in das-setup-backup.</source>
        <translation>Das Rückgängigmachen ersetzt Dateien, die auf %1 bearbeitet wurden. Die bearbeiteten Fassungen bleiben in das-setup-backup erhalten.</translation>
    </message>
    <message>
        <source>Change the files of running servers, which then use old and new values at once: %1.</source>
        <translation>Dateien laufender Server ändern, die dann alte und neue Werte zugleich verwenden: %1.</translation>
    </message>
    <message>
        <source>The servers may fail to start, or may lose events. To avoid this, correct the cause and test again.</source>
        <translation>Die Server starten möglicherweise nicht oder verlieren Ereignisse. Um das zu vermeiden, beheben Sie die Ursache und testen Sie erneut.</translation>
    </message>
    <message>
        <source>Continue although a test has failed?</source>
        <translation>Trotz eines fehlgeschlagenen Tests fortfahren?</translation>
    </message>
    <message>
        <source>Continue although a test has failed</source>
        <translation>Trotz eines fehlgeschlagenen Tests fortfahren</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern</source>
        <translation>%1 unterstützt dieses Bereitstellungsmuster nicht</translation>
    </message>
    <message>
        <source>The plan has a value that it does not use</source>
        <translation>Der Plan enthält einen Wert, den er nicht verwendet</translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1 (ebenso bei %n weiteren Server)</numerusform>
            <numerusform>%1 (ebenso bei %n weiteren Servern)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 ist kein NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>es ist ein HBase-Server</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Prüfen Sie den Port. Er steht unter fs.defaultFS in der core-site.xml des NameNode und ist meist 8020 oder 9000, nicht der Web-Port</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 verwendet Version %2 von Hadoop-IPC und ist somit älter als Hadoop 2.1</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 ist keine gültige ZooKeeper-Adresse</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 öffnet innerhalb von %2 keine Sitzung</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper hat für %1 nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper verweigert den Zugriff auf %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper kann %1 nicht lesen: %2</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>der Server bietet sie nicht mehr an</translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1</source>
        <translation>Installieren Sie MariaDB Connector/C oder die portable Version von DAS Setup neu. Details: %1</translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH creates such links, and START-HERE.txt has the command.</source>
        <translation>Spark verwendet auf allen Analyzern den Ordner des führenden Analyzers. Eine Bereitstellung über SSH erstellt solche Links, und START-HERE.txt enthält den Befehl.</translation>
    </message>
    <message>
        <source>Keep them if your cluster already uses this folder. A new cluster needs an empty one</source>
        <translation>Behalten Sie sie, wenn Ihr Cluster diesen Ordner bereits verwendet. Ein neuer Cluster braucht einen leeren Ordner</translation>
    </message>
    <message>
        <source>Prints a log to the standard error output</source>
        <translation>Gibt ein Protokoll auf der Standardfehlerausgabe aus</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; remove it, and enter it in the window, or use --secrets FILE or the environment</source>
        <translation>ein Plan darf kein Passwort enthalten; entfernen Sie es und geben Sie es im Fenster ein oder verwenden Sie --secrets FILE oder die Umgebung</translation>
    </message>
    <message>
        <source>Enter a datasource; the Review page and `das-setup diff` show where</source>
        <translation>Tragen Sie eine Datenquelle ein; die Seite „Überprüfung“ und `das-setup diff` zeigen, wo</translation>
    </message>
    <message>
        <source>Add the mount; the Review page and `das-setup diff` show it</source>
        <translation>Fügen Sie den Mount hinzu; die Seite „Überprüfung“ und `das-setup diff` zeigen ihn</translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or enter the days to keep events on the Event store page (eventStore.keepDays in the plan file)</source>
        <translation>Führen Sie die Tabellen in purge-include-tables auf oder geben Sie auf der Seite Ereignisspeicher ein, wie viele Tage Ereignisse aufbewahrt werden (eventStore.keepDays in der Plandatei)</translation>
    </message>
    <message>
        <source>Enter the days to keep events on the Event store page (eventStore.keepDays in the plan file). That purges only the tables of raw events</source>
        <translation>Geben Sie auf der Seite Ereignisspeicher ein, wie viele Tage Ereignisse aufbewahrt werden (eventStore.keepDays in der Plandatei). Dann werden nur die Tabellen mit Rohereignissen bereinigt</translation>
    </message>
    <message>
        <source>Choose the whole installation folder. To import only some configuration files, name the product: das-setup import --product ID</source>
        <translation>Wählen Sie den ganzen Installationsordner. Um nur einige Konfigurationsdateien zu importieren, nennen Sie das Produkt: das-setup import --product ID</translation>
    </message>
    <message>
        <source>Review the change: open the Review page, or run `das-setup diff`</source>
        <translation>Sehen Sie sich die Änderung an: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>It is not in the plan, because only the nodes have named it. Use it only if you trust that host (ssh/jumpHost in the plan file).</source>
        <translation>Er ist nicht im Plan enthalten, weil nur die Knoten ihn genannt haben. Verwenden Sie ihn nur, wenn Sie diesem Host vertrauen (ssh/jumpHost in der Plandatei).</translation>
    </message>
    <message>
        <source>It is not in the plan, because no other node confirms it. Use it only if that is your user (ssh/user in the plan file).</source>
        <translation>Er steht nicht im Plan, weil kein anderer Knoten ihn bestätigt. Verwenden Sie ihn nur, wenn das Ihr Benutzer ist (ssh/user in der Plandatei).</translation>
    </message>
    <message>
        <source>Check their addresses. When they respond, open the Review page, or run `das-setup diff`</source>
        <translation>Prüfen Sie ihre Adressen. Sobald sie antworten, öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Review the differences: open the Review page, or run `das-setup diff`</source>
        <translation>Überprüfen Sie die Unterschiede: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it on the Review page or with --fetch-jars</source>
        <translation>Fügen Sie dem Plan die JAR-Datei des Treibers hinzu oder laden Sie sie auf der Seite „Überprüfung“ oder mit --fetch-jars herunter</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or deploy into its folder on its host (`das-setup deploy --local`)</source>
        <translation>%1 ist ein eigenständiger Server ohne Adresse; erstellen Sie ein Bundle oder stellen Sie auf seinem Host in seinen Ordner bereit (`das-setup deploy --local`)</translation>
    </message>
    <message>
        <source>A deployment over SSH does not support Secure Vault, which asks for the keystore password on each host. If the nodes have a vault, create bundles, or deploy into the folder on each host (`das-setup deploy --local`).</source>
        <translation>Eine Bereitstellung über SSH unterstützt Secure Vault nicht, da es auf jedem Host das Keystore-Passwort abfragt. Wenn die Knoten Secure Vault haben, erstellen Sie Bundles oder stellen Sie auf jedem Host in den Ordner bereit (`das-setup deploy --local`).</translation>
    </message>
    <message>
        <source>To index them later, click Index again on the Cluster page, or run `das-setup reindex`.</source>
        <translation>Um sie später zu indizieren, klicken Sie auf der Seite Cluster auf Neu indizieren oder führen Sie `das-setup reindex` aus.</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, and compare the members (on the Review page, or with `das-setup diff`). If the parts do not merge, restart the smaller one</source>
        <translation>Öffnen Sie den Cluster-Port in beide Richtungen und vergleichen Sie die Mitglieder (auf der Seite „Überprüfung“ oder mit `das-setup diff`). Wenn sich die Teile nicht vereinen, starten Sie den kleineren neu</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie die Dateien des Knotens mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>When all indexers run, click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Wenn alle Indexer laufen, klicken Sie auf der Seite Cluster auf Neu indizieren oder führen Sie `das-setup reindex` aus</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with the plan (on the Review page, or with `das-setup diff`), then restart the node</source>
        <translation>Geben Sie Port %1 frei, vergleichen Sie axis2.xml mit dem Plan (auf der Seite „Überprüfung“ oder mit `das-setup diff`) und starten Sie dann den Knoten neu</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (on the Review page, or with `das-setup diff`). Open the cluster port in both directions</source>
        <translation>Vergleichen Sie Domäne, Adressen und Mitglieder (auf der Seite „Überprüfung“ oder mit `das-setup diff`). Öffnen Sie den Cluster-Port in beide Richtungen</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (on the Review page, or with `das-setup diff`), and find errors above this line</source>
        <translation>Vergleichen Sie event-processor.xml mit dem Plan (auf der Seite „Überprüfung“ oder mit `das-setup diff`) und suchen Sie oberhalb dieser Zeile nach Fehlern</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: deploy the plan again</source>
        <translation>Setzen Sie AutoCommit auf diesem Knoten auf false: Stellen Sie den Plan erneut bereit</translation>
    </message>
    <message>
        <source>Start the node, or check where log4j.properties sends the log. On the command line, choose its log with --logs %1=FILE</source>
        <translation>Starten Sie den Knoten oder prüfen Sie, wohin log4j.properties das Log schreibt. Auf der Befehlszeile wählen Sie sein Log mit --logs %1=FILE</translation>
    </message>
    <message>
        <source>Restart the server (`das-setup start`)</source>
        <translation>Starten Sie den Server neu (`das-setup start`)</translation>
    </message>
    <message>
        <source>Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or give all hosts one time zone</source>
        <translation>Geben Sie auf der Seite „Knoten“ eine Zeitzone ein (cluster/timeZone in der Plandatei) oder geben Sie allen Hosts dieselbe Zeitzone</translation>
    </message>
    <message>
        <source>This is only a copy of the configuration of %1. Create bundles, deploy over SSH, or choose its installation folder under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Dies ist nur eine Kopie der Konfiguration von %1. Erstellen Sie Bundles, stellen Sie über SSH bereit oder wählen Sie unter „In DAS_HOME-Ordner“ seinen Installationsordner (&quot;localFolder&quot; in der Plandatei)</translation>
    </message>
    <message>
        <source>The files of the imported node %1 are not on this computer. Deploy over SSH, or choose an unpacked copy of its configuration under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Die Dateien des importierten Knotens %1 liegen nicht auf diesem Computer. Stellen Sie über SSH bereit oder wählen Sie unter „In DAS_HOME-Ordner“ eine entpackte Kopie seiner Konfiguration (&quot;localFolder&quot; in der Plandatei)</translation>
    </message>
    <message>
        <source>%1 is missing. Enter the keystore password on the Security page, or use --secrets FILE</source>
        <translation>%1 fehlt. Geben Sie das Keystore-Passwort auf der Seite „Sicherheit“ ein oder verwenden Sie --secrets FILE</translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it on the Security page, or run `das-setup keys`</source>
        <translation>Ein Keystore im PKCS12-Format kann ohne sein Passwort nicht gelesen werden; konvertieren Sie ihn auf der Seite „Sicherheit“ oder führen Sie `das-setup keys` aus</translation>
    </message>
    <message>
        <source>%1 is missing. Enter this password in the window, or use --secrets FILE</source>
        <translation>%1 fehlt. Geben Sie dieses Passwort im Fenster ein oder verwenden Sie --secrets FILE</translation>
    </message>
    <message>
        <source>To give all nodes the same password, enter the current one and deploy. Enter the administrator&apos;s on the Security page, and any other under &quot;Change password&quot; on the Review page. On the command line, use --secrets FILE.</source>
        <translation>Damit alle Knoten dasselbe Passwort erhalten, geben Sie das aktuelle ein und stellen Sie bereit. Geben Sie das des Administrators auf der Seite Sicherheit ein, jedes andere unter „Passwort ändern“ auf der Seite Überprüfung. Auf der Befehlszeile verwenden Sie --secrets FILE.</translation>
    </message>
    <message>
        <source>DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the plan file), run WSO2&apos;s ciphertool.sh on each node, and then import the cluster</source>
        <translation>DAS Setup aktiviert Secure Vault nicht. Stellen Sie ohne Secure Vault (cluster/secureVault in der Plandatei) bereit, führen Sie auf jedem Knoten ciphertool.sh von WSO2 aus und importieren Sie dann den Cluster</translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, click Renew certificate on the Security page, or run `das-setup keys --renew`. Then deploy</source>
        <translation>Erneuern Sie es mit demselben Schlüssel: Klicken Sie mit dem Keystore im Plan auf der Seite „Sicherheit“ auf „Zertifikat erneuern“ oder führen Sie `das-setup keys --renew` aus. Stellen Sie dann bereit</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair on the Security page, or run `das-setup keys`</source>
        <translation>Geben Sie dem Cluster auf der Seite „Sicherheit“ ein eigenes Schlüsselpaar oder führen Sie `das-setup keys` aus</translation>
    </message>
    <message>
        <source>The nodes would lose their key, and get another one. Publishers that trust only the current certificate could no longer connect. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Die Knoten würden ihren Schlüssel verlieren und einen anderen erhalten. Publisher, die nur dem aktuellen Zertifikat vertrauen, könnten sich nicht mehr verbinden. Um den Schlüssel vorher zu sichern, kopieren Sie den Keystore von einem Knoten oder führen Sie `das-setup keys --from-nodes` aus.</translation>
    </message>
    <message>
        <source>This undoes the first deployment of at least one node. That node loses the settings, the passwords and the key that DAS Setup wrote. If it was set up from the product pack, it leaves the cluster. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Dies macht die erste Bereitstellung mindestens eines Knotens rückgängig. Dieser Knoten verliert die Einstellungen, die Passwörter und den Schlüssel, die DAS Setup geschrieben hat. Wurde er aus dem Produktpaket eingerichtet, verlässt er den Cluster. Um den Schlüssel vorher zu sichern, kopieren Sie den Keystore von einem Knoten oder führen Sie `das-setup keys --from-nodes` aus.</translation>
    </message>
    <message>
        <source>Use a supported pattern (%1)</source>
        <translation>Verwenden Sie ein unterstütztes Muster (%1)</translation>
    </message>
    <message>
        <source>To download %1 (%2), click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Um %1 (%2) herunterzuladen, klicken Sie auf der Seite „Überprüfung“ auf „Herunterladen“ oder fügen Sie beim Bereitstellen oder beim Erstellen der Bundles --fetch-jars hinzu</translation>
    </message>
    <message>
        <source>To download them, click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Um sie herunterzuladen, klicken Sie auf der Seite „Überprüfung“ auf „Herunterladen“ oder fügen Sie beim Bereitstellen oder beim Erstellen der Bundles --fetch-jars hinzu</translation>
    </message>
    <message>
        <source>Copy the keystore to this computer, or run `das-setup keys --from-nodes`</source>
        <translation>Kopieren Sie den Keystore auf diesen Computer oder führen Sie `das-setup keys --from-nodes` aus</translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security page, or run `das-setup keys`</source>
        <translation>Klicken Sie mit dem Keystore im Plan auf der Seite „Sicherheit“ auf „In JKS konvertieren“ oder führen Sie `das-setup keys` aus</translation>
    </message>
    <message>
        <source>Compare the plan with the nodes on the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie den Plan auf der Seite „Überprüfung“ mit den Knoten oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>On the Nodes page, let each new node take the settings of a running node (&quot;like&quot; in the plan file)</source>
        <translation>Lassen Sie auf der Seite „Knoten“ jeden neuen Knoten die Einstellungen eines laufenden Knotens übernehmen (&quot;like&quot; in der Plandatei)</translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply another password with every deployment. In the plan file, set security/ownAdminLogin, so that a password is generated.</source>
        <translation>Jeder kann sich an der Managementkonsole anmelden, sofern Sie nicht bei jeder Bereitstellung ein anderes Passwort angeben. Setzen Sie in der Plandatei security/ownAdminLogin, damit ein Passwort generiert wird.</translation>
    </message>
    <message>
        <source>Keys in the plan file: %1</source>
        <translation>Schlüssel in der Plandatei: %1</translation>
    </message>
    <message>
        <source>%1 has missed a change of the key or the certificate, and needs the keystore. Copy it to this computer, or run `das-setup keys --from-nodes`. Then deploy again</source>
        <translation>%1 hat eine Änderung des Schlüssels oder des Zertifikats verpasst und braucht den Keystore. Kopieren Sie ihn auf diesen Computer oder führen Sie `das-setup keys --from-nodes` aus. Stellen Sie dann erneut bereit</translation>
    </message>
    <message>
        <source>Convert its tables as the troubleshooting guide explains. The command das-setup test --json prints the SQL statements as “conversion”</source>
        <translation>Wandeln Sie ihre Tabellen um, wie es die Anleitung zur Fehlerbehebung erklärt. Der Befehl das-setup test --json gibt die SQL-Anweisungen als „conversion“ aus</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Tragen Sie die Namen aller HBase- und ZooKeeper-Hosts im DNS oder in der hosts-Datei ein. „Hosts prüfen“ auf der Seite „Knoten“ oder `das-setup deploy --check` testet die Verbindung von jedem Knoten aus</translation>
    </message>
    <message>
        <source>Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Prüfen Sie, ob alle Indexer laufen, und indizieren Sie diese Ereignisse dann neu: Klicken Sie auf der Seite „Cluster“ auf „Neu indizieren“ oder führen Sie `das-setup reindex` aus</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Prüfen Sie Namen und Port des NameNode. „Hosts prüfen“ auf der Seite „Knoten“ oder `das-setup deploy --check` testet die Verbindung von jedem Knoten aus</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit: test the connection on the Synchronizer page, or run `das-setup test`</source>
        <translation>Prüfen Sie, ob der Benutzer committen darf: Testen Sie die Verbindung auf der Seite „Synchronizer“ oder führen Sie `das-setup test` aus</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie DeploymentSynchronizer in carbon.xml mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie analytics-config.xml mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Compare it with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie dies mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Vergleichen Sie registry.xml mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Convert the table to the character set binary. For API Manager&apos;s statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how</source>
        <translation>Wandeln Sie die Tabelle in den Zeichensatz binary um. Testen Sie für die Statistiken von API Manager die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`); der Test erklärt, wie</translation>
    </message>
    <message>
        <source>Create the database on the Databases page, or run `das-setup databases`</source>
        <translation>Erstellen Sie die Datenbank auf der Seite Datenbanken oder führen Sie `das-setup databases` aus</translation>
    </message>
    <message>
        <source>Deploy the plan again</source>
        <translation>Stellen Sie den Plan erneut bereit</translation>
    </message>
    <message>
        <source>Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf</source>
        <translation>Stellen Sie den Plan erneut bereit. Bei einem importierten Cluster nennen die Seite „Überprüfung“ und `das-setup diff` die Zeile, die in spark-defaults.conf einzutragen ist</translation>
    </message>
    <message>
        <source>Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys</source>
        <translation>Löschen Sie die Datenbank und erstellen Sie sie dann auf der Seite „Datenbanken“ neu oder führen Sie `das-setup databases --create --tables` aus. Dies fügt die Schlüssel hinzu</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Suchen Sie oberhalb dieser Zeile nach Datenquellenfehlern. Vergleichen Sie stats-datasources.xml mit dem Plan: Öffnen Sie die Seite „Überprüfung“ oder führen Sie `das-setup diff` aus</translation>
    </message>
    <message>
        <source>Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant</source>
        <translation>Erteilen Sie diesem Benutzer Lesen, Schreiben und Erstellen im Namensraum default, und starten Sie den Server neu. Der Verbindungstest (auf der Seite „Ereignisspeicher“ oder mit `das-setup test`) nennt die Anweisung</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)</source>
        <translation>Lesen Sie die SQL-Meldung in dieser Zeile. Testen Sie die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`)</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: deploy the plan again</source>
        <translation>Setzen Sie localMemberHost auf die Adresse des Knotens: Stellen Sie den Plan erneut bereit</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server&apos;s settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file</source>
        <translation>Testen Sie die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`); der Test prüft Rechte und Servereinstellungen. Besteht der Test nach einem Umschalten der Datenbank, starten Sie den Server neu, dessen Pool noch den alten primären Server nutzt. Vergleichen Sie sonst rdbms-config.xml mit der Originaldatei</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed</source>
        <translation>Testen Sie die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`); der Test nennt die benötigte Einstellung</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them</source>
        <translation>Testen Sie die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`); der Test nennt die Tabellen und die Anweisung, die sie korrigiert</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties</source>
        <translation>Testen Sie die Verbindung (auf der Seite „Datenbanken“ oder mit `das-setup test`). Vergleichen Sie die Datenquelle mit cipher-text.properties</translation>
    </message>
    <message>
        <source>a backup of its edited files stays in das-setup-backup, and can contain passwords and the key</source>
        <translation>eine Sicherung seiner bearbeiteten Dateien bleibt in das-setup-backup und kann Passwörter und den Schlüssel enthalten</translation>
    </message>
    <message>
        <source>%1 can only be used with %2</source>
        <translation>%1 kann nur zusammen mit %2 verwendet werden</translation>
    </message>
    <message>
        <source>Remove %1, because SSH is not used</source>
        <translation>Entfernen Sie %1, da SSH nicht verwendet wird</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases and their user, or creates the databases</source>
        <translation>Gibt das SQL aus, das die Datenbanken und ihren Benutzer erstellt, oder erstellt die Datenbanken</translation>
    </message>
    <message>
        <source>Repeat this command with --fetch-jars, or after you have added these jars to the plan. Otherwise, each node&apos;s administrator must add them, as START-HERE.txt describes.</source>
        <translation>Wiederholen Sie diesen Befehl mit --fetch-jars oder nachdem Sie diese JAR-Dateien zum Plan hinzugefügt haben. Andernfalls muss der Administrator jedes Knotens sie hinzufügen, wie in START-HERE.txt beschrieben.</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>Was sich ändert</translation>
    </message>
    <message>
        <source>Choose a value for %1, and pass it for each node with --secrets FILE or %2. With --node, none is generated, because all nodes need the same one</source>
        <translation>Wählen Sie einen Wert für %1 und übergeben Sie ihn für jeden Knoten mit --secrets FILE oder %2. Mit --node wird keiner erzeugt, da alle Knoten denselben brauchen</translation>
    </message>
    <message>
        <source>Enter them as urlOptions of the connection in the plan</source>
        <translation>Tragen Sie sie im Plan als urlOptions der Verbindung ein</translation>
    </message>
    <message>
        <source>Enter them as driverJar and urlOptions of the connection in the plan, and %1 as driverClass. Then run `das-setup test --fetch-jars`</source>
        <translation>Tragen Sie sie im Plan als driverJar und urlOptions der Verbindung ein und %1 als driverClass. Führen Sie dann `das-setup test --fetch-jars` aus</translation>
    </message>
    <message>
        <source>The user and the password were not tested</source>
        <translation>Benutzer und Passwort wurden nicht getestet</translation>
    </message>
    <message>
        <source>Compression codec of Spark</source>
        <translation>Komprimierungscodec von Spark</translation>
    </message>
    <message>
        <source>%1 is a presenter in HA mode</source>
        <translation>%1 ist ein Presenter im HA-Modus</translation>
    </message>
    <message>
        <source>It never processes events, so it cannot take over from a worker. It stays a presenter, unless you change its roles.</source>
        <translation>Er verarbeitet nie Ereignisse und kann daher nicht für einen Worker übernehmen. Er bleibt Presenter, sofern Sie seine Rollen nicht ändern.</translation>
    </message>
    <message>
        <source>Send no events to it</source>
        <translation>Senden Sie keine Ereignisse an ihn</translation>
    </message>
    <message>
        <source>the compression codec of Spark</source>
        <translation>der Komprimierungscodec von Spark</translation>
    </message>
    <message>
        <source>has no configuration file of %1 in its place. Put the files below %2, in the same folders as on the server</source>
        <translation>enthält keine Konfigurationsdatei von %1 am vorgesehenen Ort. Legen Sie die Dateien unter %2 ab, in denselben Ordnern wie auf dem Server</translation>
    </message>
    <message>
        <source>No node has a key of its own in the JKS format. Copy a keystore of another format by hand. To create a key, run `das-setup keys` without --from-nodes</source>
        <translation>Kein Knoten hat einen eigenen Schlüssel im JKS-Format. Kopieren Sie einen Keystore in einem anderen Format von Hand. Um einen Schlüssel zu erstellen, führen Sie `das-setup keys` ohne --from-nodes aus</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2 (lines: %3); change it there if it means this node</source>
        <translation>%1 enthält noch die alte Adresse %2 (Zeilen: %3); ändern Sie sie dort, wenn dieser Knoten gemeint ist</translation>
    </message>
    <message>
        <source>%1 is copied from %2, and still contains %3 (lines: %4); change it there if it means this node</source>
        <translation>%1 wird von %2 kopiert und enthält noch %3 (Zeilen: %4); ändern Sie die Angabe dort, wenn dieser Knoten gemeint ist</translation>
    </message>
    <message>
        <source>The certificate of the nodes changes.</source>
        <translation>Das Zertifikat der Knoten ändert sich.</translation>
    </message>
    <message>
        <source>New jar: %1</source>
        <translation>Neue JAR-Datei: %1</translation>
    </message>
    <message>
        <source>Removed jar: %1</source>
        <translation>Entfernte JAR-Datei: %1</translation>
    </message>
    <message>
        <source>Changed files: %1</source>
        <translation>Geänderte Dateien: %1</translation>
    </message>
    <message>
        <source>Adapts the rules to the new list of ports.</source>
        <translation>Passt die Regeln an die neue Portliste an.</translation>
    </message>
    <message>
        <source>Trust the new certificate before any node restarts, and keep the present one. Otherwise the publishers send nothing.</source>
        <translation>Vertrauen Sie dem neuen Zertifikat, bevor ein Knoten neu startet, und behalten Sie das bisherige. Andernfalls senden die Publisher nichts.</translation>
    </message>
    <message>
        <source>Install each zip on its node</source>
        <translation>Jede ZIP-Datei auf ihrem Knoten installieren</translation>
    </message>
    <message>
        <source>Read the instructions in each changed folder</source>
        <translation>Anweisungen in jedem geänderten Ordner lesen</translation>
    </message>
    <message>
        <source>Close the event ports of all receivers</source>
        <translation>Ereignisports aller Receiver schließen</translation>
    </message>
    <message>
        <source>Otherwise events are lost while the servers start.</source>
        <translation>Andernfalls gehen Ereignisse verloren, während die Server starten.</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Die anderen Knoten laufen weiter.</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Alle Knoten stoppen</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes. It loses the counts of the last minute, the state of execution plans, and the events that exceed a publisher&apos;s queue.</source>
        <translation>Der Cluster pausiert einige Minuten. Er verliert die Zählwerte der letzten Minute, den Zustand der Ausführungspläne und die Ereignisse, die nicht mehr in die Warteschlange eines Publishers passen.</translation>
    </message>
    <message>
        <source>Nodes in two time zones would spoil the daily sums.</source>
        <translation>Knoten in zwei Zeitzonen würden die Tagessummen verfälschen.</translation>
    </message>
    <message>
        <source>Start all nodes</source>
        <translation>Alle Knoten starten</translation>
    </message>
    <message>
        <source>Wait until the start has ended.</source>
        <translation>Warten Sie, bis der Start abgeschlossen ist.</translation>
    </message>
    <message>
        <source>%1 starts first. No node waits for the end of another one&apos;s start.</source>
        <translation>%1 startet zuerst. Kein Knoten wartet, bis der Start eines anderen abgeschlossen ist.</translation>
    </message>
    <message>
        <source>Open the event ports</source>
        <translation>Ereignisports öffnen</translation>
    </message>
    <message>
        <source>Wait until all nodes have started.</source>
        <translation>Warten Sie, bis alle Knoten gestartet sind.</translation>
    </message>
    <message>
        <source>Wait until all nodes have started. Open those of %1 first, and the others a minute later.</source>
        <translation>Warten Sie, bis alle Knoten gestartet sind. Öffnen Sie zuerst die Ports von %1 und eine Minute später die übrigen.</translation>
    </message>
    <message>
        <source>Check the nodes</source>
        <translation>Knoten prüfen</translation>
    </message>
    <message>
        <source>Each administrator sends you the status of the node.</source>
        <translation>Jeder Administrator sendet Ihnen den Status des Knotens.</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
    <message>
        <source>Earlier changes have steps of their own, which the runbook lists. Make sure that they were done.</source>
        <translation>Frühere Änderungen haben eigene Schritte, die das Runbook aufführt. Stellen Sie sicher, dass sie ausgeführt wurden.</translation>
    </message>
    <message>
        <source>Passes its shards to the other indexers, or searches can miss events. Then clears its passwords and its key.</source>
        <translation>Übergibt seine Shards an die anderen Indexer, sonst können Suchen Ereignisse übersehen. Löscht dann seine Passwörter und seinen Schlüssel.</translation>
    </message>
    <message>
        <source>Clears its passwords and its key.</source>
        <translation>Löscht seine Passwörter und seinen Schlüssel.</translation>
    </message>
    <message>
        <source>The password is right, and the databases exist.</source>
        <translation>Das Passwort ist richtig, und die Datenbanken sind vorhanden.</translation>
    </message>
    <message>
        <source>The nodes&apos; driver was not run.</source>
        <translation>Der Treiber der Knoten wurde nicht ausgeführt.</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept service-password. Otherwise, create the bundles again with the current password.</source>
        <translation>Diese Bundles haben ein anderes Datenbank- oder Subversion-Passwort als die Dateien oder die früheren Bundles von: %1. Wenn das beabsichtigt ist, bitten Sie deren Administratoren, mit --accept service-password zu installieren. Erstellen Sie die Bundles andernfalls erneut mit dem aktuellen Passwort.</translation>
    </message>
    <message>
        <source>The nodes get another key. All publishers must trust its certificate before any node restarts, or they send no events. Passwords that the servers have encrypted with the present key must be entered again. The page &quot;The cluster&apos;s key pair&quot; of the guide has the steps.</source>
        <translation>Die Knoten erhalten einen anderen Schlüssel. Alle Publisher müssen seinem Zertifikat vertrauen, bevor ein Knoten neu startet, sonst senden sie keine Ereignisse. Passwörter, die die Server mit dem bisherigen Schlüssel verschlüsselt haben, müssen erneut eingegeben werden. Die Schritte stehen auf der Seite „The cluster&apos;s key pair“ der Anleitung.</translation>
    </message>
    <message>
        <source>The servers return to their earlier databases, and no longer show what they have stored since. DAS Setup copies no data.</source>
        <translation>Die Server kehren zu ihren früheren Datenbanken zurück und zeigen nicht mehr, was sie seitdem gespeichert haben. DAS Setup kopiert keine Daten.</translation>
    </message>
    <message>
        <source>The earlier registry mounts delete the dashboards and settings in the local registries.</source>
        <translation>Die früheren Registry-Mounts löschen die Dashboards und Einstellungen in den lokalen Registrys.</translation>
    </message>
    <message>
        <source>The Subversion URL changes, but a server keeps the URL of its working copy until you run &quot;svn relocate&quot; there.</source>
        <translation>Die Subversion-URL ändert sich, aber ein Server behält die URL seiner Arbeitskopie, bis Sie dort „svn relocate“ ausführen.</translation>
    </message>
    <message>
        <source>Delete older events from now on?</source>
        <translation>Ältere Ereignisse ab jetzt löschen?</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password?</source>
        <translation>Administratorpasswort ändern?</translation>
    </message>
    <message>
        <source>Change the password of a database or of Subversion?</source>
        <translation>Passwort einer Datenbank oder von Subversion ändern?</translation>
    </message>
    <message>
        <source>Change the JDBC driver or the SVN client libraries?</source>
        <translation>JDBC-Treiber oder SVN-Clientbibliotheken ändern?</translation>
    </message>
    <message>
        <source>Change the Subversion URL?</source>
        <translation>Subversion-URL ändern?</translation>
    </message>
    <message>
        <source>Compared with the folders that were written on %1.</source>
        <translation>Verglichen mit den Ordnern, die am %1 geschrieben wurden.</translation>
    </message>
    <message>
        <source>Nothing differs from the folders that were written on %1.</source>
        <translation>Nichts weicht von den Ordnern ab, die am %1 geschrieben wurden.</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that is newer, or whose version cannot be compared with it. An older jar may be unable to connect. To keep the jar of the nodes, remove the other from the plan.</source>
        <translation>Der JDBC-Treiber oder die SVN-Clientbibliothek des Plans ersetzt eine JAR-Datei, die neuer ist oder deren Version sich nicht damit vergleichen lässt. Eine ältere JAR-Datei kann sich möglicherweise nicht verbinden. Um die JAR-Datei der Knoten zu behalten, entfernen Sie die andere aus dem Plan.</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older?</source>
        <translation>JAR-Datei durch eine möglicherweise ältere ersetzen?</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older</source>
        <translation>JAR-Datei durch eine möglicherweise ältere ersetzen</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that all servers of Enterprise Integrator in that folder share. Restart the others too, if they use it. To keep the jar, remove the other from the plan.</source>
        <translation>Der JDBC-Treiber oder die SVN-Clientbibliothek des Plans ersetzt eine JAR-Datei, die alle Server von Enterprise Integrator in diesem Ordner gemeinsam nutzen. Starten Sie auch die anderen neu, wenn sie sie verwenden. Um die JAR-Datei zu behalten, entfernen Sie die andere aus dem Plan.</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too?</source>
        <translation>JAR-Datei auch für die anderen Server ersetzen?</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too</source>
        <translation>JAR-Datei auch für die anderen Server ersetzen</translation>
    </message>
    <message>
        <source>%1 is not on this computer yet</source>
        <translation>%1 ist noch nicht auf diesem Computer</translation>
    </message>
    <message>
        <source>%1 ignores the URL parameter sslMode</source>
        <translation>%1 ignoriert den URL-Parameter sslMode</translation>
    </message>
    <message>
        <source>The nodes would not encrypt or verify as the parameter demands.</source>
        <translation>Die Knoten würden die Verbindung nicht so verschlüsseln oder prüfen, wie er es vorgibt.</translation>
    </message>
    <message>
        <source>Use %1 with %2</source>
        <translation>%1 mit %2 verwenden</translation>
    </message>
    <message>
        <source>The private key may be one that WSO2 has published</source>
        <translation>Der private Schlüssel könnte einer sein, den WSO2 veröffentlicht hat</translation>
    </message>
    <message>
        <source>Its certificate has WSO2&apos;s subject, but the key is none of the known default keys. DAS Setup protects it as your own.</source>
        <translation>Sein Zertifikat nennt WSO2 als Inhaber, aber der Schlüssel ist keiner der bekannten Standardschlüssel. DAS Setup schützt ihn wie Ihren eigenen.</translation>
    </message>
    <message>
        <source>If you have not created this key yourself, give the cluster a new key pair</source>
        <translation>Wenn Sie diesen Schlüssel nicht selbst erstellt haben, geben Sie dem Cluster ein neues Schlüsselpaar</translation>
    </message>
    <message>
        <source>%1 has the line ends of Windows in %2</source>
        <translation>%1 hat Windows-Zeilenenden in %2</translation>
    </message>
    <message>
        <source>The shell cannot run that script, so the server does not start.</source>
        <translation>Die Shell kann dieses Skript nicht ausführen, daher startet der Server nicht.</translation>
    </message>
    <message>
        <source>Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>Konvertieren Sie die Datei mit dos2unix oder kopieren Sie sie aus dem Originalpaket</translation>
    </message>
    <message>
        <source>Spark has no codec &quot;%1&quot;</source>
        <translation>Spark hat keinen Codec „%1“</translation>
    </message>
    <message>
        <source>Spark would fail to start.</source>
        <translation>Der Start von Spark würde fehlschlagen.</translation>
    </message>
    <message>
        <source>Encrypt the connection</source>
        <translation>Verbindung verschlüsseln</translation>
    </message>
    <message>
        <source>Check the user and the password</source>
        <translation>Prüfen Sie Benutzer und Passwort</translation>
    </message>
    <message>
        <source>The driver has signed in</source>
        <translation>Der Treiber hat sich angemeldet</translation>
    </message>
    <message>
        <source>Requires the driver</source>
        <translation>Setzt den Treiber voraus</translation>
    </message>
    <message>
        <source>The nodes must trust the certificate too. Only the check of the driver tests that</source>
        <translation>Auch die Knoten müssen dem Zertifikat vertrauen. Das testet nur die Prüfung des Treibers</translation>
    </message>
    <message>
        <source>Not all region servers were tested, because the time was up</source>
        <translation>Nicht alle RegionServer wurden getestet, da die Zeit abgelaufen war</translation>
    </message>
    <message>
        <source>Allow more time for the test</source>
        <translation>Geben Sie dem Test mehr Zeit</translation>
    </message>
    <message>
        <source>The driver was not run: %1</source>
        <translation>Der Treiber wurde nicht ausgeführt: %1</translation>
    </message>
    <message>
        <source>this computer has no trusted copy of its jar</source>
        <translation>dieser Computer hat keine JAR-Datei des Treibers, die ausgeführt werden darf</translation>
    </message>
    <message>
        <source>Click Download or choose the nodes&apos; jar on the Databases page, or run `das-setup test --fetch-jars`</source>
        <translation>Klicken Sie auf der Seite „Datenbanken“ auf „Herunterladen“ oder wählen Sie dort die JAR-Datei der Knoten, oder führen Sie `das-setup test --fetch-jars` aus</translation>
    </message>
    <message>
        <source>this build lacks the program for that</source>
        <translation>diesem Build fehlt das Programm dafür</translation>
    </message>
    <message>
        <source>Install a JDK, and build DAS Setup again</source>
        <translation>Installieren Sie ein JDK und kompilieren Sie DAS Setup erneut</translation>
    </message>
    <message>
        <source>this computer has no Java</source>
        <translation>dieser Computer hat kein Java</translation>
    </message>
    <message>
        <source>Install Java 8 or later, and test again</source>
        <translation>Installieren Sie Java 8 oder neuer und testen Sie erneut</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than the nodes have</source>
        <translation>%1 braucht ein neueres Java als das der Knoten</translation>
    </message>
    <message>
        <source>Import the certificate of the server&apos;s authority (CA) into client-truststore.jks of the product pack or of each node</source>
        <translation>Importieren Sie das Zertifikat der Zertifizierungsstelle (CA) des Servers in client-truststore.jks des Produktpakets oder jedes Knotens</translation>
    </message>
    <message>
        <source>no database exists yet</source>
        <translation>es gibt noch keine Datenbank</translation>
    </message>
    <message>
        <source>Create the databases, and test again</source>
        <translation>Erstellen Sie die Datenbanken und testen Sie erneut</translation>
    </message>
    <message>
        <source>it needs certificates or host names that only the nodes have</source>
        <translation>er braucht Zertifikate oder Hostnamen, die nur die Knoten haben</translation>
    </message>
    <message>
        <source>After the first start, look for errors of the database in a node&apos;s log</source>
        <translation>Suchen Sie nach dem ersten Start im Log eines Knotens nach Datenbankfehlern</translation>
    </message>
    <message>
        <source>Check the password, and that the user may sign in from this host</source>
        <translation>Prüfen Sie das Passwort und ob sich der Benutzer von diesem Host aus anmelden darf</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. Also check the privileges of the user from this host</source>
        <translation>Testen Sie die Verbindung auf der Seite „Datenbanken“ oder führen Sie `das-setup test` aus. Prüfen Sie auch die Rechte des Benutzers von diesem Host aus</translation>
    </message>
    <message>
        <source>%1 rejects some time zones of the database host, such as daylight saving time</source>
        <translation>%1 lehnt manche Zeitzonen des Datenbankhosts ab, etwa die der Sommerzeit</translation>
    </message>
    <message>
        <source>Use Connector/J 8.0.23 or newer, or add that host&apos;s time zone to the JDBC URL, as in serverTimezone=Europe/Berlin</source>
        <translation>Verwenden Sie Connector/J 8.0.23 oder neuer, oder fügen Sie der JDBC-URL die Zeitzone dieses Hosts hinzu, etwa serverTimezone=Europe/Berlin</translation>
    </message>
    <message>
        <source>%1 does not report the database as MySQL, so analytics will not recognize it</source>
        <translation>%1 meldet die Datenbank nicht als MySQL, daher wird Analytics sie nicht erkennen</translation>
    </message>
    <message>
        <source>Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J</source>
        <translation>Fügen Sie der JDBC-URL useMysqlMetadata=true hinzu oder verwenden Sie MySQL Connector/J</translation>
    </message>
    <message>
        <source>The driver encrypts the connection only if the JDBC URL requires it</source>
        <translation>Der Treiber verschlüsselt die Verbindung nur, wenn die JDBC-URL es verlangt</translation>
    </message>
    <message>
        <source>The driver does not encrypt a connection, although the URL parameters ask for that</source>
        <translation>Der Treiber verschlüsselt eine Verbindung nicht, obwohl die URL-Parameter es verlangen</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. The test offers a driver and URL parameters that work</source>
        <translation>Testen Sie die Verbindung auf der Seite „Datenbanken“ oder führen Sie `das-setup test` aus. Der Test bietet einen Treiber und URL-Parameter an, die funktionieren</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or remove these parameters from the JDBC URL</source>
        <translation>Aktivieren Sie TLS auf dem Server oder entfernen Sie diese Parameter aus der JDBC-URL</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and the URL parameters %2</source>
        <translation>Um die Verbindung zu verschlüsseln, brauchen die Knoten %1 und die URL-Parameter %2</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need the URL parameters %1</source>
        <translation>Um die Verbindung zu verschlüsseln, brauchen die Knoten die URL-Parameter %1</translation>
    </message>
    <message>
        <source>The driver connects only to the primary server</source>
        <translation>Der Treiber verbindet sich nur mit dem primären Server</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. To test the rest, set the environment variable SSL_CERT_FILE to a PEM file with its issuer</source>
        <translation>Die Knoten akzeptieren es, dieser Test aber nicht. Um den Rest zu testen, setzen Sie die Umgebungsvariable SSL_CERT_FILE auf eine PEM-Datei mit seinem Aussteller</translation>
    </message>
    <message>
        <source>Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Prüfen Sie Adresse, Port und Firewall sowie bei einer verschlüsselten Verbindung den Treiber. „Hosts prüfen“ auf der Seite „Knoten“ oder `das-setup deploy --check` testet die Verbindung von jedem Knoten aus</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the folders of: %1.</source>
        <translation>Diese Bundles haben ein anderes Datenbank- oder Subversion-Passwort als die Ordner von: %1.</translation>
    </message>
    <message>
        <source>The nodes would fail in the same way. Check the URL parameters and the version of the driver</source>
        <translation>Die Knoten würden ebenso scheitern. Prüfen Sie die URL-Parameter und die Version des Treibers</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need other URL parameters.</source>
        <translation>Um die Verbindung zu verschlüsseln, brauchen die Knoten andere URL-Parameter.</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and other URL parameters.</source>
        <translation>Um die Verbindung zu verschlüsseln, brauchen die Knoten %1 und andere URL-Parameter.</translation>
    </message>
    <message>
        <source>Follow the node&apos;s UPDATE.txt, or restart it with DAS Setup</source>
        <translation>Folgen Sie der UPDATE.txt des Knotens, oder starten Sie ihn mit DAS Setup neu</translation>
    </message>
    <message>
        <source>The key of the nodes changes, so passwords that they have encrypted must be entered again.</source>
        <translation>Der Schlüssel der Knoten ändert sich, daher müssen die von ihnen verschlüsselten Passwörter neu eingegeben werden.</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>Restarts one server at a time, for a cluster that cannot pause. This can damage Spark and the search index</source>
        <translation>Startet die Server einzeln neu, für einen Cluster, der nicht pausieren kann. Das kann Spark und den Suchindex beschädigen</translation>
    </message>
    <message>
        <source>Stops all servers together, and starts them again</source>
        <translation>Stoppt alle Server gemeinsam und startet sie wieder</translation>
    </message>
    <message>
        <source>It asks first, and changes no files. The event ports are closed meanwhile. With --node or --rolling, a server restarts only while the nodes that share its roles are running. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Der Befehl fragt zuerst nach und ändert keine Dateien. Die Ereignisports sind währenddessen geschlossen. Mit --node oder --rolling wird ein Server nur neu gestartet, solange die Knoten laufen, die seine Rollen teilen. Exit-Code 1: Auf einem Knoten ist ein Fehler aufgetreten, oder der Cluster funktioniert danach nicht.</translation>
    </message>
    <message>
        <source>The bundles were created without the database driver, so the servers do not start yet. Open this page in a browser to continue: %1</source>
        <translation>Die Bundles wurden ohne den Datenbanktreiber erstellt, daher starten die Server noch nicht. Öffnen Sie diese Seite in einem Browser, um fortzufahren: %1</translation>
    </message>
    <message>
        <source>It checks all nodes first, shows what will change, and asks before it stops a running server. Over SSH, missing databases and tables are created, and all servers stop and start together if a change needs a restart. Deployed nodes keep their passwords, unless --secrets or the environment has new ones. With --local, it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Der Befehl prüft zuerst alle Knoten, zeigt, was sich ändern wird, und fragt nach, bevor er einen laufenden Server stoppt. Über SSH werden fehlende Datenbanken und Tabellen erstellt, und alle Server stoppen und starten gemeinsam, wenn eine Änderung einen Neustart erfordert. Bereitgestellte Knoten behalten ihre Passwörter, sofern --secrets oder die Umgebung keine neuen enthält. Mit --local braucht er keine root-Rechte, und Java und ein Netzwerk nur für --fetch-jars. Strg+C hält nach dem aktuellen Schritt an; derselbe Befehl macht dort weiter. Exit-Code 1: Ein Knoten ist fehlgeschlagen, oder der Cluster funktioniert danach nicht.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in the keyring. The previous one is kept there with its date.</source>
        <translation>Im Schlüsselbund ist jetzt der Wert von %1 gespeichert, den Sie übergeben haben. Der vorherige bleibt dort mit seinem Datum erhalten.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in %2. The previous one is kept with its date.</source>
        <translation>In %2 ist jetzt der Wert von %1 gespeichert, den Sie übergeben haben. Der vorherige bleibt mit seinem Datum erhalten.</translation>
    </message>
    <message>
        <source>Keep passing %1, because it could not be saved: %2</source>
        <translation>Übergeben Sie %1 weiterhin, da es nicht gespeichert werden konnte: %2</translation>
    </message>
    <message>
        <source>Use InnoDB instead of M&amp;yISAM</source>
        <translation>InnoDB statt M&amp;yISAM verwenden</translation>
    </message>
    <message>
        <source>Close the event ports when systemd starts a receiver</source>
        <translation>Ereignisports schließen, wenn systemd einen Receiver startet</translation>
    </message>
    <message>
        <source>A starting receiver accepts events and loses them. After a reboot or a crash, the service then runs a script as root that keeps publishers away. This needs nft or iptables on the host.</source>
        <translation>Ein startender Receiver nimmt Ereignisse an und verliert sie. Nach einem Neustart des Hosts oder einem Absturz führt der Dienst dann als root ein Skript aus, das Publisher fernhält. Dafür muss nft oder iptables auf dem Host vorhanden sein.</translation>
    </message>
    <message>
        <source>New node: %1 (%2)</source>
        <translation>Neuer Knoten: %1 (%2)</translation>
    </message>
    <message>
        <source>Removed node: %1 (%2)</source>
        <translation>Entfernter Knoten: %1 (%2)</translation>
    </message>
    <message>
        <source>%1 was started again, because Spark&apos;s worker shut it down while %2 restarted. Their roles were interrupted meanwhile.</source>
        <translation>%1 wurde erneut gestartet, da der Spark-Worker den Server während des Neustarts von %2 beendet hat. Die Rollen beider Knoten waren währenddessen unterbrochen.</translation>
    </message>
    <message>
        <source>waits for the full minute</source>
        <translation>wartet auf die volle Minute</translation>
    </message>
    <message>
        <source>runs for two minutes before it takes over</source>
        <translation>läuft zwei Minuten, bevor er übernimmt</translation>
    </message>
    <message>
        <source>closes its event ports within a minute</source>
        <translation>schließt seine Ereignisports innerhalb einer Minute</translation>
    </message>
    <message>
        <source>The event ports of %1 could not be closed: %2</source>
        <translation>Die Ereignisports von %1 konnten nicht geschlossen werden: %2</translation>
    </message>
    <message>
        <source>closes its event ports</source>
        <translation>schließt seine Ereignisports</translation>
    </message>
    <message>
        <source>Its log does not show that it had copied the state of the execution plans when it took over</source>
        <translation>Sein Log zeigt nicht, dass er den Zustand der Ausführungspläne kopiert hatte, als er übernahm</translation>
    </message>
    <message>
        <source>opens its event ports within a minute</source>
        <translation>öffnet seine Ereignisports innerhalb einer Minute</translation>
    </message>
    <message>
        <source>Its event ports may have opened too early, so events may be lost</source>
        <translation>Seine Ereignisports haben sich möglicherweise zu früh geöffnet, daher können Ereignisse verloren sein</translation>
    </message>
    <message>
        <source>The event ports of %1 may still be closed. They open by themselves five minutes after the last step on its host.</source>
        <translation>Die Ereignisports von %1 sind möglicherweise noch geschlossen. Sie öffnen sich fünf Minuten nach dem letzten Schritt auf seinem Host von selbst.</translation>
    </message>
    <message>
        <source>These servers are not known to be running again: %1.</source>
        <translation>Von diesen Servern ist nicht bekannt, ob sie wieder laufen: %1.</translation>
    </message>
    <message>
        <source>The change was rolled back, and the servers are running with their previous files.</source>
        <translation>Die Änderung wurde zurückgenommen, und die Server laufen mit ihren vorherigen Dateien.</translation>
    </message>
    <message>
        <source>A shard of the index is closed on %1, so no events can be indexed again</source>
        <translation>Auf %1 ist ein Shard des Index geschlossen, daher können keine Ereignisse neu indiziert werden</translation>
    </message>
    <message>
        <source>The event ports cannot be closed on %1, because that needs root, and nft or iptables. While servers stop and start, events can therefore be lost without an error, including all that the publishers have queued.</source>
        <translation>Die Ereignisports können auf %1 nicht geschlossen werden, da dafür root-Rechte sowie nft oder iptables nötig sind. Während Server stoppen und starten, können daher Ereignisse ohne Fehlermeldung verloren gehen, auch alle in den Warteschlangen der Publisher.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports before the stop.</source>
        <translation>Eine vorübergehende Firewall-Regel schließt die Ereignisports vor dem Stopp.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports until the servers have started.</source>
        <translation>Eine vorübergehende Firewall-Regel schließt die Ereignisports, bis die Server gestartet sind.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports of all receivers around each stop, so events and alerts can come a minute late.</source>
        <translation>Eine vorübergehende Firewall-Regel schließt bei jedem Stopp die Ereignisports aller Receiver, daher können Ereignisse und Alarme eine Minute später eintreffen.</translation>
    </message>
    <message>
        <source>All servers stop together, for some minutes.</source>
        <translation>Alle Server stoppen gemeinsam für einige Minuten.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not restart them. Senders over HTTP must pause. The counts of the last minute are lost, and execution plans start empty or with an old saved state.</source>
        <translation>Die Publisher von WSO2 halten währenddessen jeweils bis zu 32.768 Ereignisse vor und verwerfen den Rest. Starten Sie sie nicht neu. Sender über HTTP müssen pausieren. Die Zählwerte der letzten Minute gehen verloren, und Ausführungspläne starten leer oder mit einem alten gespeicherten Zustand.</translation>
    </message>
    <message>
        <source>When a server stops while the others run, Spark can lose its application, a shard of the index can close, and a receiver can stop storing events. Only a restart of all servers together cures that.</source>
        <translation>Wenn ein Server stoppt, während die anderen laufen, kann Spark seine Anwendung verlieren, ein Shard des Index kann sich schließen, und ein Receiver kann aufhören, Ereignisse zu speichern. Das behebt nur ein gemeinsamer Neustart aller Server.</translation>
    </message>
    <message>
        <source>Execution plans can lose their state, and events that arrive over HTTP can be lost.</source>
        <translation>Ausführungspläne können ihren Zustand verlieren, und über HTTP eintreffende Ereignisse können verloren gehen.</translation>
    </message>
    <message>
        <source>Stop all servers, and start them again?</source>
        <translation>Alle Server stoppen und wieder starten?</translation>
    </message>
    <message>
        <source>restarts together with all others</source>
        <translation>startet gemeinsam mit allen anderen neu</translation>
    </message>
    <message>
        <source>restarts, so that %1 becomes the active receiver again</source>
        <translation>startet neu, damit %1 wieder der aktive Receiver wird</translation>
    </message>
    <message>
        <source>All servers must stop together, because a database password, the time zone, the cluster domain or the membership settings change. Clear &quot;Restart one server at a time&quot;, or leave out --rolling</source>
        <translation>Alle Server müssen gemeinsam stoppen, da sich ein Datenbankpasswort, die Zeitzone, die Cluster-Domäne oder die Mitgliedschaftseinstellungen ändern. Deaktivieren Sie „Server einzeln neu starten“ oder lassen Sie --rolling weg</translation>
    </message>
    <message>
        <source>No server was restarted, because the state of %1 is unknown, and the others may be unable to start without it. Check that node on the Cluster page, or run `das-setup status`</source>
        <translation>Kein Server wurde neu gestartet, da der Zustand von %1 unbekannt ist und die anderen ohne diesen Knoten möglicherweise nicht starten können. Prüfen Sie ihn auf der Seite „Cluster“ oder führen Sie `das-setup status` aus</translation>
    </message>
    <message>
        <source>No server was restarted, because the files of %1 have a new time zone, cluster domain or membership settings, which must not be mixed with the old ones. Click Restart all on the Cluster page, or run `das-setup restart` without further options</source>
        <translation>Kein Server wurde neu gestartet, da die Dateien von %1 eine neue Zeitzone, eine neue Cluster-Domäne oder neue Mitgliedschaftseinstellungen haben, die nicht mit den alten gemischt werden dürfen. Klicken Sie auf der Seite „Cluster“ auf „Alle neu starten“ oder führen Sie `das-setup restart` ohne weitere Optionen aus</translation>
    </message>
    <message>
        <source>%1 was not restarted, because %2 has to take over in the meantime and is not known to be running. Start that node first, or restart all servers together (`das-setup restart`)</source>
        <translation>%1 wurde nicht neu gestartet, da %2 währenddessen übernehmen muss und nicht bekannt ist, ob dieser Knoten läuft. Starten Sie ihn zuerst oder starten Sie alle Server gemeinsam neu (`das-setup restart`)</translation>
    </message>
    <message>
        <source>the server stops, and the previous files are restored</source>
        <translation>der Server wird gestoppt, und die vorherigen Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt</source>
        <translation>Starten Sie alle Knoten gemeinsam neu: Klicken Sie auf der Seite „Cluster“ auf „Alle neu starten“, führen Sie `das-setup restart` aus oder folgen Sie UPDATE.txt</translation>
    </message>
    <message>
        <source>In Spark&apos;s executor on %1: %2</source>
        <translation>Im Spark-Executor auf %1: %2</translation>
    </message>
    <message>
        <source>Restart all nodes together. If the error returns, read the executor&apos;s log</source>
        <translation>Starten Sie alle Knoten gemeinsam neu. Wenn der Fehler wiederkehrt, lesen Sie das Log des Executors</translation>
    </message>
    <message>
        <source>The publishers prefer this receiver, but it is the standby, so alerts can be lost</source>
        <translation>Die Publisher bevorzugen diesen Receiver, aber er ist der Standby, daher können Alarme verloren gehen</translation>
    </message>
    <message>
        <source>%2: %1 differs</source>
        <extracomment>%1 is a setting, such as &quot;Cluster port&quot;, and %2 is a node, a host or a database.</extracomment>
        <translation>%2: %1 weicht ab</translation>
    </message>
    <message>
        <source>%1 may be misspelled</source>
        <translation>%1 ist möglicherweise falsch geschrieben</translation>
    </message>
    <message>
        <source>It nearly matches %1.</source>
        <translation>Es stimmt fast mit %1 überein.</translation>
    </message>
    <message>
        <source>The addresses before and after it suggest %1.</source>
        <translation>Die Adressen davor und danach lassen %1 vermuten.</translation>
    </message>
    <message>
        <source>The other hosts are in %1.</source>
        <translation>Die anderen Hosts sind in %1.</translation>
    </message>
    <message>
        <source>%1 is in another domain</source>
        <translation>%1 ist in einer anderen Domäne</translation>
    </message>
    <message>
        <source>The other databases have the default.</source>
        <translation>Die anderen Datenbanken haben den Standardwert.</translation>
    </message>
    <message>
        <source>The other databases have %1.</source>
        <translation>Die anderen Datenbanken haben %1.</translation>
    </message>
    <message>
        <source>Both nodes have all roles. One is active, and the other its standby.</source>
        <translation>Beide Knoten haben alle Rollen. Einer ist aktiv, der andere sein Standby.</translation>
    </message>
    <message>
        <source>Active and standby</source>
        <translation>Aktiv und Standby</translation>
    </message>
    <message>
        <source>%1 in H2</source>
        <extracomment>%1 is a database, such as &quot;Metrics&quot;. H2 is a database in a file.</extracomment>
        <translation>%1 in H2</translation>
    </message>
    <message>
        <source>Time zone %1</source>
        <translation>Zeitzone %1</translation>
    </message>
    <message>
        <source>%1 not set</source>
        <extracomment>%1 is a setting, such as &quot;Heap size&quot;.</extracomment>
        <translation>%1 nicht festgelegt</translation>
    </message>
    <message>
        <source>Enter the URL of your protocol as the receiver URL in your event publisher. Also enter the name and password of a user who exists on the nodes.</source>
        <translation>Tragen Sie die URL Ihres Protokolls in Ihrem Ereignis-Publisher als Receiver-URL ein. Tragen Sie außerdem Namen und Passwort eines Benutzers ein, der auf den Knoten existiert.</translation>
    </message>
    <message>
        <source>Install the zips of the new nodes</source>
        <translation>Die ZIP-Dateien der neuen Knoten installieren</translation>
    </message>
    <message>
        <source>START-HERE.txt in each zip has the commands.</source>
        <translation>Die Befehle stehen in START-HERE.txt in jeder ZIP-Datei.</translation>
    </message>
    <message>
        <source>Prepare the host of each new node</source>
        <translation>Den Host jedes neuen Knotens vorbereiten</translation>
    </message>
    <message>
        <source>START-HERE.txt in each folder has the commands.</source>
        <translation>Die Befehle stehen in START-HERE.txt in jedem Ordner.</translation>
    </message>
    <message>
        <source>Add these jars where it says that they are missing: %1.</source>
        <translation>Fügen Sie diese JAR-Dateien hinzu, wo sie als fehlend genannt werden: %1.</translation>
    </message>
    <message>
        <source>Start them as soon as the other nodes start or run.</source>
        <translation>Starten Sie sie, sobald die anderen Knoten starten oder laufen.</translation>
    </message>
    <message>
        <source>Let %1 start first, as START-HERE.txt describes.</source>
        <translation>Lassen Sie %1 zuerst starten, wie in START-HERE.txt beschrieben.</translation>
    </message>
    <message>
        <source>%1 starts first, and the others of its group when its port is open.</source>
        <translation>%1 startet zuerst, die anderen seiner Gruppe, sobald sein Port offen ist.</translation>
    </message>
    <message>
        <source>%1 starts alone, and makes the first commit to Subversion.</source>
        <translation>%1 startet allein und führt den ersten Commit in Subversion aus.</translation>
    </message>
    <message>
        <source>%1 starts first.</source>
        <translation>%1 startet zuerst.</translation>
    </message>
    <message>
        <source>Wait until each group is running.</source>
        <translation>Warten Sie jeweils, bis die Gruppe läuft.</translation>
    </message>
    <message>
        <source>Start the nodes in this order</source>
        <translation>Die Knoten in dieser Reihenfolge starten</translation>
    </message>
    <message>
        <source>Start the new nodes</source>
        <translation>Die neuen Knoten starten</translation>
    </message>
    <message>
        <source>UPDATE.txt in each zip has the commands. This change needs no restart.</source>
        <translation>Die Befehle stehen in UPDATE.txt in jeder ZIP-Datei. Diese Änderung erfordert keinen Neustart.</translation>
    </message>
    <message>
        <source>The servers keep running. UPDATE.txt in each zip has the commands for this step and for the restart.</source>
        <translation>Die Server laufen weiter. Die Befehle für diesen Schritt und für den Neustart stehen in UPDATE.txt in jeder ZIP-Datei.</translation>
    </message>
    <message>
        <source>UPDATE.txt has the commands for the restart.</source>
        <translation>Die Befehle für den Neustart stehen in UPDATE.txt.</translation>
    </message>
    <message>
        <source>Close those of %1 a minute after the others. With open ports, events are lost while the servers start.</source>
        <translation>Schließen Sie die von %1 eine Minute nach den anderen. Bei offenen Ports gehen Ereignisse verloren, während die Server starten.</translation>
    </message>
    <message>
        <source>Stops the server for good, because the plan no longer has it. The last section of the node&apos;s UPDATE.txt has the commands.</source>
        <translation>Stoppt den Server endgültig, da er nicht mehr im Plan steht. Die Befehle stehen im letzten Abschnitt der UPDATE.txt des Knotens.</translation>
    </message>
    <message>
        <source>Persistence is on, so after the restart an execution plan can return to a state that was saved long ago.</source>
        <translation>Die Persistenz ist eingeschaltet, daher kann ein Ausführungsplan nach dem Neustart in einen Zustand zurückkehren, der vor langer Zeit gespeichert wurde.</translation>
    </message>
    <message>
        <source>Deploy these changes, stop all servers, and start them again?</source>
        <translation>Diese Änderungen bereitstellen, alle Server stoppen und wieder starten?</translation>
    </message>
    <message>
        <source>The event ports cannot be closed, so the receivers would accept events and lose them. To avoid this, pause the publishers until the end, or give DAS Setup root privileges on the receivers, and install nft there.</source>
        <translation>Die Ereignisports können nicht geschlossen werden, daher würden die Receiver Ereignisse annehmen und verlieren. Um das zu vermeiden, pausieren Sie die Publisher bis zum Ende, oder geben Sie DAS Setup root-Rechte auf den Receivern und installieren Sie dort nft.</translation>
    </message>
    <message>
        <source>Are the publishers paused, or may events be lost?</source>
        <translation>Sind die Publisher pausiert, oder dürfen Ereignisse verloren gehen?</translation>
    </message>
    <message>
        <source>The publishers are paused, or events may be lost</source>
        <translation>Die Publisher sind pausiert, oder Ereignisse dürfen verloren gehen</translation>
    </message>
    <message>
        <source>Two receivers count each active session twice</source>
        <translation>Zwei Receiver zählen jede aktive Sitzung doppelt</translation>
    </message>
    <message>
        <source>Both run WSO2&apos;s execution plan, which adds the sessions to a shared table. The chart of active sessions and its sums are too high.</source>
        <translation>Beide führen den Ausführungsplan von WSO2 aus, der die Sitzungen einer gemeinsamen Tabelle hinzufügt. Das Diagramm der aktiven Sitzungen und seine Summen zeigen zu hohe Werte.</translation>
    </message>
    <message>
        <source>If you need these counts, use only one receiver</source>
        <translation>Wenn Sie diese Zahlen benötigen, verwenden Sie nur einen Receiver</translation>
    </message>
    <message>
        <source>These analyzers have different private keys: %1</source>
        <translation>Diese Analyzer haben unterschiedliche private Schlüssel: %1</translation>
    </message>
    <message>
        <source>Spark&apos;s executors on one analyzer cannot read the datasources that another one sends them, so scripts fail.</source>
        <translation>Die Spark-Executors auf einem Analyzer können die Datenquellen nicht lesen, die ein anderer ihnen sendet, daher schlagen Skripte fehl.</translation>
    </message>
    <message>
        <source>Enter one keystore in the plan, which all nodes then get</source>
        <translation>Tragen Sie einen Keystore in den Plan ein, den dann alle Knoten erhalten</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>%1 has another installation folder than the other analyzers</source>
        <translation>%1 hat einen anderen Installationsordner als die anderen Analyzer</translation>
    </message>
    <message>
        <source>Spark needs one path for all analyzers. If the folder is right, enter a symbolic link for Spark.</source>
        <translation>Spark benötigt denselben Pfad auf allen Analyzern. Wenn der Ordner stimmt, geben Sie einen symbolischen Link für Spark ein.</translation>
    </message>
    <message>
        <source>the previous files are restored</source>
        <translation>die vorherigen Dateien werden wiederhergestellt</translation>
    </message>
    <message>
        <source>the incomplete product is removed</source>
        <translation>das unvollständige Produkt wird entfernt</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>%n Knoten konfiguriert, aber der Datenbanktreiber fehlt</numerusform>
            <numerusform>%n Knoten konfiguriert, aber der Datenbanktreiber fehlt</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Dieser Computer kann %1 nicht auflösen</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Geben Sie das Passwort ein, um die Verbindung zu testen.</translation>
    </message>
    <message>
        <source>The password was not sent.</source>
        <translation>Das Passwort wurde nicht gesendet.</translation>
    </message>
    <message>
        <source>The cluster worked, %1</source>
        <translation>Der Cluster funktionierte, %1</translation>
    </message>
    <message>
        <source>The cluster had errors, %1</source>
        <translation>Der Cluster hatte Fehler, %1</translation>
    </message>
    <message>
        <source>The cluster had warnings, %1</source>
        <translation>Der Cluster hatte Warnungen, %1</translation>
    </message>
    <message>
        <source>Servers were starting, %1</source>
        <translation>Server starteten gerade, %1</translation>
    </message>
    <message>
        <source>Bundles, %1</source>
        <translation>Bundles, %1</translation>
    </message>
    <message>
        <source>Folders, %1</source>
        <translation>Ordner, %1</translation>
    </message>
    <message>
        <source>Deployment, %1</source>
        <translation>Bereitstellung, %1</translation>
    </message>
    <message>
        <source>Undo, %1</source>
        <translation>Rückgängig gemacht, %1</translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>%n JAR-Datei fehlt</numerusform>
            <numerusform>%n JAR-Dateien fehlen</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly tested</source>
        <translation>Teilweise getestet</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation>Passwort kopieren</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>Publisher-Einstellungen kopieren</translation>
    </message>
    <message>
        <source>%1 is neither a keystore nor a secrets file</source>
        <translation>%1 ist weder ein Keystore noch eine Passwortdatei</translation>
    </message>
    <message>
        <source>Choose another keystore, because the cluster&apos;s password does not open %1</source>
        <translation>Wählen Sie einen anderen Keystore, da das Passwort des Clusters %1 nicht öffnet</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>Änderung des Keystores</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2 and %3.</source>
        <translation>Bitten Sie die Person, die %1 eingerichtet hat, um %2 und %3.</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2.</source>
        <translation>Bitten Sie die Person, die %1 eingerichtet hat, um %2.</translation>
    </message>
    <message>
        <source>DAS Setup looks in %1.</source>
        <translation>DAS Setup sucht in %1.</translation>
    </message>
    <message>
        <source>%1 was not tested with the nodes&apos; driver</source>
        <translation>%1 wurde nicht mit dem Treiber der Knoten getestet</translation>
    </message>
    <message>
        <source>The databases of %1 were not checked</source>
        <translation>Die Datenbanken von %1 wurden nicht geprüft</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>Give all analyzers the same driver. Then restart all nodes together</source>
        <translation>Geben Sie allen Analyzern denselben Treiber. Starten Sie dann alle Knoten gemeinsam neu</translation>
    </message>
    <message>
        <source>The JDBC driver is not at the path that it has on Spark&apos;s leader</source>
        <translation>Der JDBC-Treiber liegt nicht unter dem Pfad, den er auf dem Spark-Leader hat</translation>
    </message>
    <message>
        <source>The execution plan %1 does not fit the state that was saved for it</source>
        <translation>Der Ausführungsplan %1 passt nicht zu dem Zustand, der für ihn gespeichert wurde</translation>
    </message>
    <message>
        <source>The sender of index updates has died, so this server will stop storing events</source>
        <translation>Der Sender der Indexaktualisierungen ist ausgefallen, daher wird dieser Server bald keine Ereignisse mehr speichern</translation>
    </message>
    <message>
        <source>Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan&apos;s folder in cep_persistence/M1234 on both receivers, and start the nodes</source>
        <translation>Schalten Sie die Persistenz der Ereignisverarbeitung im Plan aus und stellen Sie ihn bereit. Oder stoppen Sie alle Knoten, löschen Sie auf beiden Receivern den Ordner des Ausführungsplans in cep_persistence/M1234 und starten Sie die Knoten</translation>
    </message>
    <message>
        <source>%1 would not start, because %2 has the line ends of Windows. Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>%1 würde nicht starten, da %2 Windows-Zeilenenden hat. Konvertieren Sie die Datei mit dos2unix oder kopieren Sie sie aus dem Originalpaket</translation>
    </message>
    <message>
        <source>the passwords and the key that DAS Setup wrote are deleted, also in its backups</source>
        <translation>die Passwörter und der Schlüssel, die DAS Setup geschrieben hat, werden gelöscht, auch in den Sicherungen des Knotens</translation>
    </message>
    <message>
        <source>its logs, its index and what it had before stay</source>
        <translation>seine Logs, sein Index und was er zuvor hatte, bleiben erhalten</translation>
    </message>
    <message>
        <source>%1 has arrived, but other users can access it.</source>
        <translation>%1 ist angekommen, aber andere Benutzer können darauf zugreifen.</translation>
    </message>
    <message>
        <source>Choose both files of this cluster, because the password in %1 does not open %2</source>
        <translation>Wählen Sie beide Dateien dieses Clusters, da das Passwort in %1 die Datei %2 nicht öffnet</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password</source>
        <translation>Administratorpasswort ändern</translation>
    </message>
    <message>
        <source>Then give it to each publisher that signs in with it.</source>
        <translation>Geben Sie es dann jedem Publisher, der sich damit anmeldet.</translation>
    </message>
    <message>
        <source>Failover time in seconds</source>
        <translation>Failover-Zeit in Sekunden</translation>
    </message>
    <message>
        <source>Correct these files, and repeat the command.</source>
        <translation>Korrigieren Sie diese Dateien, und wiederholen Sie den Befehl.</translation>
    </message>
    <message>
        <source>it has reached its time limit</source>
        <translation>das Zeitlimit wurde erreicht</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>Exit-Code %1</translation>
    </message>
    <message>
        <source>This entry cannot be read, so its change and its steps are unknown.</source>
        <translation>Dieser Eintrag ist nicht lesbar, daher sind seine Änderung und seine Schritte unbekannt.</translation>
    </message>
    <message>
        <source>An entry in the list of earlier sets cannot be read. The runbook names it, but not its steps.</source>
        <translation>Ein Eintrag in der Liste der früheren Bundle-Sätze ist nicht lesbar. Das Runbook nennt ihn, aber nicht seine Schritte.</translation>
    </message>
    <message>
        <source>The file is %1.</source>
        <translation>Die Datei ist %1.</translation>
    </message>
    <message>
        <source>was written by a newer DAS Setup. Upgrade DAS Setup on this computer</source>
        <translation>wurde von einem neueren DAS Setup geschrieben. Aktualisieren Sie DAS Setup auf diesem Computer</translation>
    </message>
    <message>
        <source>Keep all events</source>
        <translation>Alle Ereignisse behalten</translation>
    </message>
    <message>
        <source>%1 is not a valid failover time</source>
        <translation>%1 ist keine gültige Failover-Zeit</translation>
    </message>
    <message>
        <source>Enter a number from %1 to %2</source>
        <translation>Geben Sie eine Zahl von %1 bis %2 ein</translation>
    </message>
    <message>
        <source>%1 is not a complete jar file</source>
        <translation>%1 ist keine vollständige Jar-Datei</translation>
    </message>
    <message>
        <source>The servers could not load it. Its download may have been interrupted.</source>
        <translation>Die Server könnten sie nicht laden. Ihr Download wurde vielleicht unterbrochen.</translation>
    </message>
    <message>
        <source>Remove this value</source>
        <translation>Diesen Wert entfernen</translation>
    </message>
    <message>
        <source>%1 is not a number from %2 to %3</source>
        <translation>%1 ist keine Zahl von %2 bis %3</translation>
    </message>
    <message>
        <source>Send the Subversion password over plain HTTP, without encryption?</source>
        <translation>Das Subversion-Passwort unverschlüsselt über HTTP senden?</translation>
    </message>
    <message>
        <source>The answer could not be saved: %1</source>
        <translation>Die Antwort konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>The cluster password was saved in %1.</source>
        <translation>Das Cluster-Passwort wurde in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Fetches the keystore, its password and the cluster password from a node over SSH, and saves them beside the plan</source>
        <translation>Holt den Keystore, sein Passwort und das Cluster-Passwort per SSH von einem Knoten und speichert sie neben dem Plan</translation>
    </message>
    <message>
        <source>First enters in the plan the safe values that an older or imported cluster lacks</source>
        <translation>Trägt zuerst die sicheren Werte in den Plan ein, die einem älteren oder importierten Cluster fehlen</translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. If the cluster is deployed, fetch it with --from-nodes. Otherwise, set security/keystore to &quot;new&quot; to create a new key pair</source>
        <translation>Der Keystore des Plans existiert nicht. Ist der Cluster bereitgestellt, holen Sie ihn mit --from-nodes. Setzen Sie andernfalls security/keystore auf &quot;new&quot;, um ein neues Schlüsselpaar zu erstellen</translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep %1 and %2 private, and back them up.</source>
        <translation>Ein Schlüsselpaar wurde erstellt und sein Keystore in den Plan eingetragen. Halten Sie %1 und %2 geheim und sichern Sie beide.</translation>
    </message>
    <message>
        <source>Run `das-setup keys` first, and use its files for each node. With --node, no key pair is created, because all nodes need the same one</source>
        <translation>Führen Sie zuerst `das-setup keys` aus und verwenden Sie dessen Dateien für jeden Knoten. Mit --node wird kein Schlüsselpaar erstellt, weil alle Knoten dasselbe brauchen</translation>
    </message>
    <message>
        <source>Creates a keystore, its signing key and the certificate file for clients beside the plan, and enters the keystore in the plan. The first `bundle` or `deploy` does that too. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. That and the renewal of a self-signed certificate need Java&apos;s keytool.</source>
        <translation>Erstellt neben dem Plan einen Keystore, seinen Signaturschlüssel und die Zertifikatsdatei für Clients und trägt den Keystore in den Plan ein. Das erste `bundle` oder `deploy` tut das auch. Fehlt ein Passwort dafür, wird eines erzeugt. Hat der Plan einen Keystore, wird dessen Schlüssel nie ersetzt, aber eine PKCS12-Datei wird ins JKS-Format kopiert. Dafür und zum Erneuern eines selbstsignierten Zertifikats wird Javas keytool gebraucht.</translation>
    </message>
    <message>
        <source>It has the same defaults as a new cluster in the window. Replace its addresses and hosts with your own.</source>
        <translation>Er hat dieselben Standardwerte wie ein neuer Cluster im Fenster. Ersetzen Sie seine Adressen und Hosts durch Ihre eigenen.</translation>
    </message>
    <message>
        <source>The plan now records which passwords exist. Give your colleagues this version, so that they get no second ones.</source>
        <translation>Der Plan vermerkt jetzt, welche Passwörter existieren. Geben Sie Ihren Kollegen diese Version, damit sie keine zweiten erhalten.</translation>
    </message>
    <message>
        <source>The certificate could not be created: %1</source>
        <translation>Das Zertifikat konnte nicht erstellt werden: %1</translation>
    </message>
    <message>
        <source>The signing key is damaged. Restore it from your backup</source>
        <translation>Der Signaturschlüssel ist beschädigt. Stellen Sie ihn aus Ihrer Sicherung wieder her</translation>
    </message>
    <message>
        <source>Admit only nodes with the cluster password</source>
        <translation>Nur Knoten mit dem Cluster-Passwort zulassen</translation>
    </message>
    <message>
        <source>Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. Otherwise any host can join the cluster. All nodes must restart together.</source>
        <translation>Setzt groupPassword in axis2.xml und spark.authenticate in spark-defaults.conf. Andernfalls kann jeder Host dem Cluster beitreten. Alle Knoten müssen gemeinsam neu starten.</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Cluster-Passwort</translation>
    </message>
    <message>
        <source>Close the page of Spark&apos;s application</source>
        <translation>Die Seite der Spark-Anwendung schließen</translation>
    </message>
    <message>
        <source>Sets spark.ui.enabled in spark-defaults.conf. The page has no sign-in, and shows the keystore password.</source>
        <translation>Setzt spark.ui.enabled in spark-defaults.conf. Die Seite hat keine Anmeldung und zeigt das Keystore-Passwort.</translation>
    </message>
    <message>
        <source>Closing of Spark&apos;s page</source>
        <translation>Schließen der Spark-Seite</translation>
    </message>
    <message>
        <source>Close the servers that the cluster does not use</source>
        <translation>Die Server schließen, die der Cluster nicht nutzt</translation>
    </message>
    <message>
        <source>Turns off Spark&apos;s REST server, and Hazelcast&apos;s HTTP and memcache interfaces. They have no sign-in.</source>
        <translation>Schaltet den REST-Server von Spark sowie die HTTP- und Memcache-Schnittstellen von Hazelcast ab. Sie haben keine Anmeldung.</translation>
    </message>
    <message>
        <source>Closing of unused servers</source>
        <translation>Schließen ungenutzter Server</translation>
    </message>
    <message>
        <source>Close remote JMX</source>
        <translation>Entferntes JMX schließen</translation>
    </message>
    <message>
        <source>Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX.</source>
        <translation>Setzt StartRMIServer in jmx.xml. Deaktivieren Sie dieses Kästchen, wenn Ihre Überwachung JMX nutzt.</translation>
    </message>
    <message>
        <source>Closing of remote JMX</source>
        <translation>Schließen von entferntem JMX</translation>
    </message>
    <message>
        <source>Close plain HTTP to other hosts</source>
        <translation>Unverschlüsseltes HTTP für andere Hosts schließen</translation>
    </message>
    <message>
        <source>Sets the address of the HTTP connector in catalina-server.xml. Clear this box if a sender of events cannot use HTTPS.</source>
        <translation>Setzt die Adresse des HTTP-Connectors in catalina-server.xml. Deaktivieren Sie dieses Kästchen, wenn ein Sender von Ereignissen kein HTTPS nutzen kann.</translation>
    </message>
    <message>
        <source>Closing of plain HTTP</source>
        <translation>Schließen von unverschlüsseltem HTTP</translation>
    </message>
    <message>
        <source>Hide logs and data from other users of the hosts</source>
        <translation>Logs und Daten vor anderen Benutzern der Hosts verbergen</translation>
    </message>
    <message>
        <source>Starts the servers with the umask 027. A program that collects the logs must then be in the group of the server&apos;s user.</source>
        <translation>Startet die Server mit der umask 027. Ein Programm, das die Logs einsammelt, muss dann in der Gruppe des Server-Benutzers sein.</translation>
    </message>
    <message>
        <source>Private logs and data</source>
        <translation>Private Logs und Daten</translation>
    </message>
    <message>
        <source>%1 must have at least %2 characters</source>
        <translation>%1 muss mindestens %2 Zeichen haben</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet. Open the Review page, or run `das-setup keys`. If some nodes have it already, add --from-nodes</source>
        <translation>Das Schlüsselpaar des Clusters ist noch nicht erstellt. Öffnen Sie die Seite „Prüfen“ oder führen Sie `das-setup keys` aus. Haben einige Knoten es bereits, fügen Sie --from-nodes hinzu</translation>
    </message>
    <message>
        <source>The cluster password changes.</source>
        <translation>Das Cluster-Passwort ändert sich.</translation>
    </message>
    <message>
        <source>These bundles have another cluster password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept cluster-password. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Diese Bundles haben ein anderes Cluster-Passwort als die Dateien oder die früheren Bundles von: %1. Ist das beabsichtigt, bitten Sie deren Administratoren, mit --accept cluster-password zu installieren. Erstellen Sie die Bundles andernfalls erneut mit dem Passwort des Clusters.</translation>
    </message>
    <message>
        <source>Change the cluster password, which needs a stop of all nodes?</source>
        <translation>Das Cluster-Passwort ändern, wofür alle Knoten stoppen müssen?</translation>
    </message>
    <message>
        <source>The nodes have another cluster password than this computer, and keep theirs.</source>
        <translation>Die Knoten haben ein anderes Cluster-Passwort als dieser Computer und behalten ihres.</translation>
    </message>
    <message>
        <source>%1 cannot encrypt on the nodes</source>
        <translation>%1 kann auf den Knoten nicht verschlüsseln</translation>
    </message>
    <message>
        <source>It offers the node&apos;s key, which the server refuses. To keep this driver, remove sslMode from the URL parameters.</source>
        <translation>Er bietet den Schlüssel des Knotens an, den der Server ablehnt. Um diesen Treiber zu behalten, entfernen Sie sslMode aus den URL-Parametern.</translation>
    </message>
    <message>
        <source>This needs the keystore password.</source>
        <translation>Dafür wird das Keystore-Passwort gebraucht.</translation>
    </message>
    <message>
        <source>Spark&apos;s page shows the keystore password.</source>
        <translation>Die Spark-Seite zeigt das Keystore-Passwort.</translation>
    </message>
    <message>
        <source>Unused servers answer without a sign-in.</source>
        <translation>Ungenutzte Server antworten ohne Anmeldung.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark have no cluster password.</source>
        <translation>Hazelcast und Spark haben kein Cluster-Passwort.</translation>
    </message>
    <message>
        <source>JMX is open to other hosts.</source>
        <translation>JMX ist für andere Hosts offen.</translation>
    </message>
    <message>
        <source>Plain HTTP is open to other hosts.</source>
        <translation>Unverschlüsseltes HTTP ist für andere Hosts offen.</translation>
    </message>
    <message>
        <source>Other users of a host can read the logs and the data.</source>
        <translation>Andere Benutzer eines Hosts können die Logs und die Daten lesen.</translation>
    </message>
    <message>
        <source>A receiver that systemd starts loses events.</source>
        <translation>Ein Empfänger, den systemd startet, verliert Ereignisse.</translation>
    </message>
    <message>
        <source>The nodes have WSO2&apos;s published key.</source>
        <translation>Die Knoten haben den veröffentlichten Schlüssel von WSO2.</translation>
    </message>
    <message>
        <source>The cluster lacks safe values that a new one has</source>
        <translation>Dem Cluster fehlen sichere Werte, die ein neuer hat</translation>
    </message>
    <message>
        <source>Take all safe values</source>
        <translation>Alle sicheren Werte übernehmen</translation>
    </message>
    <message>
        <source>Add https://</source>
        <translation>https:// hinzufügen</translation>
    </message>
    <message>
        <source>The Subversion password would be sent without encryption</source>
        <translation>Das Subversion-Passwort würde unverschlüsselt gesendet</translation>
    </message>
    <message>
        <source>%1 is too old for Connector/J 8. Without encryption, the nodes can use %2 and the URL parameters %3</source>
        <translation>%1 ist zu alt für Connector/J 8. Ohne Verschlüsselung können die Knoten %2 und die URL-Parameter %3 verwenden</translation>
    </message>
    <message>
        <source>Not tested: the plan does not allow a password over plain HTTP</source>
        <translation>Nicht getestet: Der Plan erlaubt kein Passwort über unverschlüsseltes HTTP</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Geben Sie das Cluster-Passwort ein</translation>
    </message>
    <message>
        <source>The password with which the nodes sign in to each other</source>
        <translation>Das Passwort, mit dem sich die Knoten untereinander anmelden</translation>
    </message>
    <message>
        <source>The plan was changed. Its next deployment corrects these faults:</source>
        <translation>Der Plan wurde geändert. Seine nächste Bereitstellung behebt diese Mängel:</translation>
    </message>
    <message>
        <source>%1 was missing, so another signing key was created. Back it up, or restore the earlier one and renew again, which spares the clients an import.</source>
        <translation>%1 fehlte, daher wurde ein anderer Signaturschlüssel erstellt. Sichern Sie ihn, oder stellen Sie den früheren wieder her und erneuern Sie noch einmal, was den Clients einen Import erspart.</translation>
    </message>
    <message>
        <source>These bundles have another key or signer than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept key-change. Otherwise, create the bundles again with the cluster&apos;s keystore and signing key.</source>
        <translation>Diese Bundles haben einen anderen Schlüssel oder Aussteller als die Dateien oder die früheren Bundles von: %1. Wenn Sie das beabsichtigen, bitten Sie deren Administratoren, mit --accept key-change zu installieren. Erstellen Sie die Bundles andernfalls erneut mit dem Keystore und dem Signaturschlüssel des Clusters.</translation>
    </message>
    <message>
        <source>The connection to MySQL is never encrypted. Connector/J 8 encrypts it.</source>
        <translation>Die Verbindung zu MySQL wird nie verschlüsselt. Connector/J 8 verschlüsselt sie.</translation>
    </message>
    <message>
        <source>Correcting all of this needs one full stop. To enter the values in the plan file, run `das-setup check --make-safe`.</source>
        <translation>Um all das zu beheben, ist ein einziger vollständiger Stopp nötig. Um die Werte in die Plandatei einzutragen, führen Sie `das-setup check --make-safe` aus.</translation>
    </message>
    <message>
        <source>The plan has no password %1. Did you mean %2?</source>
        <translation>Der Plan hat kein Passwort %1. Meinten Sie %2?</translation>
    </message>
    <message>
        <source>remove the comment</source>
        <translation>entfernen Sie den Kommentar</translation>
    </message>
    <message>
        <source>remove the comma before %1</source>
        <translation>entfernen Sie das Komma vor %1</translation>
    </message>
    <message>
        <source>replace %1 with a straight quotation mark</source>
        <translation>ersetzen Sie %1 durch ein gerades Anführungszeichen</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>speichern Sie die Datei als UTF-8</translation>
    </message>
    <message>
        <source>%1 is written as in SQL</source>
        <translation>%1 ist wie in SQL geschrieben</translation>
    </message>
    <message>
        <source>A comma does not separate URL parameters</source>
        <translation>Ein Komma trennt keine URL-Parameter</translation>
    </message>
    <message>
        <source>A value contains the invisible character U+%1</source>
        <translation>Ein Wert enthält das unsichtbare Zeichen U+%1</translation>
    </message>
    <message>
        <source>%1 is a program, not the folder of a JDK</source>
        <translation>%1 ist ein Programm, nicht der Ordner eines JDK</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or replace sslMode with useSSL=false in the JDBC URL</source>
        <translation>Prüfen Sie Zertifikat und tls_version des Servers oder ersetzen Sie in der JDBC-URL sslMode durch useSSL=false</translation>
    </message>
    <message>
        <source>The files name no ZooKeeper quorum. Add hbase-site.xml.</source>
        <translation>Die Dateien nennen kein ZooKeeper-Quorum. Fügen Sie hbase-site.xml hinzu.</translation>
    </message>
    <message>
        <source>Takes the event store from Hadoop&apos;s site files, their folder or their zip</source>
        <translation>Übernimmt den Ereignisspeicher aus den Site-Dateien von Hadoop, ihrem Ordner oder ihrem Zip</translation>
    </message>
    <message>
        <source>The file is a certificate or a key, and not a keystore. Put both into one with openssl pkcs12 -export</source>
        <translation>Die Datei ist ein Zertifikat oder ein Schlüssel, kein Keystore. Fassen Sie beide mit openssl pkcs12 -export zu einem zusammen</translation>
    </message>
    <message>
        <source>has more than %L1 characters</source>
        <translation>hat mehr als %L1 Zeichen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a pool setting.</source>
        <translation>„%1“ ist keine Pool-Einstellung.</translation>
    </message>
    <message>
        <source>The value &quot;%1&quot; of %2 is not valid.</source>
        <translation>Der Wert „%1“ von %2 ist ungültig.</translation>
    </message>
    <message>
        <source>The URL has no host, or no place for the name of a database</source>
        <translation>Die URL hat keinen Host oder keinen Platz für den Namen einer Datenbank</translation>
    </message>
    <message>
        <source>Driver class</source>
        <translation>Treiberklasse</translation>
    </message>
    <message>
        <source>Sets driverClassName in every datasource of this connection.</source>
        <translation>Setzt driverClassName in jeder Datasource dieser Verbindung.</translation>
    </message>
    <message>
        <source>Sets these elements in every datasource of this connection. Enter each as name=value, separated by commas.</source>
        <translation>Setzt diese Elemente in jeder Datasource dieser Verbindung. Geben Sie sie als Name=Wert ein, getrennt durch Kommas.</translation>
    </message>
    <message>
        <source>Decides what happens to the dashboards and settings that a node has in its local registry.</source>
        <translation>Bestimmt, was mit den Dashboards und Einstellungen in der lokalen Registry eines Knotens geschieht.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>&amp;ZooKeeper-Quorum</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas. Each may have a port.</source>
        <translation>Setzt hbase.zookeeper.quorum in analytics-datasources.xml. Trennen Sie die Hosts mit Kommas. Jeder darf einen Port haben.</translation>
    </message>
    <message>
        <source>ZooKeeper path</source>
        <translation>ZooKeeper-Pfad</translation>
    </message>
    <message>
        <source>Where HBase keeps its state in ZooKeeper, usually /hbase. Sets zookeeper.znode.parent in analytics-datasources.xml.</source>
        <translation>Wo HBase seinen Zustand in ZooKeeper ablegt, meist /hbase. Setzt zookeeper.znode.parent in analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>Send the password without encryption</source>
        <translation>Passwort unverschlüsselt senden</translation>
    </message>
    <message>
        <source>With an http:// URL, anybody on the network can read the password.</source>
        <translation>Bei einer URL mit http:// kann jeder im Netz das Passwort mitlesen.</translation>
    </message>
    <message>
        <source>is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml</source>
        <translation>ist unvollständig oder enthält keine core-site.xml, hdfs-site.xml oder hbase-site.xml</translation>
    </message>
    <message>
        <source>has more than %1 site files; choose those of one cluster</source>
        <translation>hat mehr als %1 Site-Dateien; wählen Sie die eines einzigen Clusters</translation>
    </message>
    <message>
        <source>The text has more than %L1 characters.</source>
        <translation>Der Text hat mehr als %L1 Zeichen.</translation>
    </message>
    <message>
        <source>A &lt;property&gt; in the text is incomplete. Copy the whole file.</source>
        <translation>Ein &lt;property&gt; im Text ist unvollständig. Kopieren Sie die ganze Datei.</translation>
    </message>
    <message>
        <source>another %1 has a different %2; choose the files of one cluster</source>
        <translation>eine andere %1 hat einen anderen Wert für %2; wählen Sie die Dateien eines einzigen Clusters</translation>
    </message>
    <message>
        <source>%1 uses %2, which these files do not define</source>
        <translation>%1 verwendet %2, das diese Dateien nicht definieren</translation>
    </message>
    <message>
        <source>%1 has too many variables, or refers to itself</source>
        <translation>%1 hat zu viele Variablen oder verweist auf sich selbst</translation>
    </message>
    <message>
        <source>is larger than 1 MB, so it is not a site file of Hadoop</source>
        <translation>ist größer als 1 MB und daher keine Site-Datei von Hadoop</translation>
    </message>
    <message>
        <source>is not a site file of Hadoop, such as hbase-site.xml</source>
        <translation>ist keine Site-Datei von Hadoop wie hbase-site.xml</translation>
    </message>
    <message>
        <source>The files name neither a ZooKeeper quorum nor an HDFS. Ask for hbase-site.xml, core-site.xml and hdfs-site.xml.</source>
        <translation>Die Dateien nennen weder ein ZooKeeper-Quorum noch ein HDFS. Bitten Sie um hbase-site.xml, core-site.xml und hdfs-site.xml.</translation>
    </message>
    <message>
        <source>The files include %1, which was not read.</source>
        <translation>Die Dateien binden %1 ein, was nicht gelesen wurde.</translation>
    </message>
    <message>
        <source>The quorum of these files is localhost, which works only on the host of HBase. Enter the name of that host.</source>
        <translation>Das Quorum dieser Dateien ist localhost, was nur auf dem Host von HBase funktioniert. Geben Sie den Namen dieses Hosts ein.</translation>
    </message>
    <message>
        <source>If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.</source>
        <translation>Wenn %1 ein Nameservice ist, fügen Sie hdfs-site.xml hinzu, die seine NameNodes nennt.</translation>
    </message>
    <message>
        <source>The text has no row with the name and the IP address of a host.</source>
        <translation>Der Text hat keine Zeile mit dem Namen und der IP-Adresse eines Hosts.</translation>
    </message>
    <message>
        <source>The text has no column with the names, addresses or roles of nodes.</source>
        <translation>Der Text hat keine Spalte mit Namen, Adressen oder Rollen von Knoten.</translation>
    </message>
    <message>
        <source>The table has several columns of addresses. Copy only the one at which the nodes reach each other, or give it the heading &quot;Address&quot;.</source>
        <translation>Die Tabelle hat mehrere Spalten mit Adressen. Kopieren Sie nur die, unter der sich die Knoten erreichen, oder geben Sie ihr die Überschrift „Address“.</translation>
    </message>
    <message>
        <source>The table has more than %L1 rows.</source>
        <translation>Die Tabelle hat mehr als %L1 Zeilen.</translation>
    </message>
    <message>
        <source>The table has more than %L1 columns.</source>
        <translation>Die Tabelle hat mehr als %L1 Spalten.</translation>
    </message>
    <message>
        <source>is not a text file. Save it as CSV, or copy its cells</source>
        <translation>ist keine Textdatei. Speichern Sie sie als CSV, oder kopieren Sie ihre Zellen</translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>%n weitere Zeile wurde nicht übernommen.</numerusform>
            <numerusform>%n weitere Zeilen wurden nicht übernommen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan replaces the local registries with the shared one. A server that has run without the shared registry then deletes its dashboards and settings, and no undo restores them. To keep them, change the registry mount on the Databases page (registry/mount).</source>
        <translation>Der Plan ersetzt die lokalen Registrys durch die gemeinsame. Ein Server, der schon ohne die gemeinsame Registry gelaufen ist, löscht dann seine Dashboards und Einstellungen, und kein Rückgängigmachen stellt sie wieder her. Um sie zu behalten, ändern Sie den Registry-Mount auf der Seite Datenbanken (registry/mount).</translation>
    </message>
    <message>
        <source>Enter each server as host or host:port</source>
        <translation>Geben Sie jeden Server als Host oder Host:Port ein</translation>
    </message>
    <message>
        <source>Use %1 as the ZooKeeper path</source>
        <translation>%1 als ZooKeeper-Pfad verwenden</translation>
    </message>
    <message>
        <source>The URL contains a password</source>
        <translation>Die URL enthält ein Passwort</translation>
    </message>
    <message>
        <source>Move it to the field User</source>
        <translation>In das Feld Benutzer verschieben</translation>
    </message>
    <message>
        <source>Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp).</source>
        <translation>Verwenden Sie eine https-URL oder stimmen Sie unverschlüsseltem HTTP zu (deploymentSync/allowPlainHttp).</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper path that HBase uses</source>
        <translation>Geben Sie den ZooKeeper-Pfad ein, den HBase verwendet</translation>
    </message>
    <message>
        <source>complete URL</source>
        <translation>vollständige URL</translation>
    </message>
    <message>
        <source>parameters</source>
        <translation>Parameter</translation>
    </message>
    <message>
        <source>server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Read from the pasted properties</source>
        <translation>Aus den eingefügten Eigenschaften gelesen</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>Gelesen aus %1</translation>
    </message>
    <message>
        <source>The files name no HDFS. Add core-site.xml.</source>
        <translation>Die Dateien nennen kein HDFS. Fügen Sie core-site.xml hinzu.</translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>%n Hostname übernommen</numerusform>
            <numerusform>%n Hostnamen übernommen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>%n Zeile übernommen</numerusform>
            <numerusform>%n Zeilen übernommen</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow HTTP</source>
        <translation>HTTP erlauben</translation>
    </message>
    <message>
        <source>Select the cell for this value.</source>
        <translation>Wählen Sie die Zelle für diesen Wert.</translation>
    </message>
    <message>
        <source>The text has no URL for this page.</source>
        <translation>Der Text enthält keine URL für diese Seite.</translation>
    </message>
    <message>
        <source>The text has several URLs. Copy only one of them.</source>
        <translation>Der Text enthält mehrere URLs. Kopieren Sie nur eine davon.</translation>
    </message>
    <message>
        <source>These are no roles: %1.</source>
        <translation>Das sind keine Rollen: %1.</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>Spalte %1</translation>
    </message>
    <message>
        <source>Not taken: %1.</source>
        <translation>Nicht übernommen: %1.</translation>
    </message>
    <message>
        <source>The database %1 was not taken, because the cluster needs several.</source>
        <translation>Die Datenbank %1 wurde nicht übernommen, weil der Cluster mehrere braucht.</translation>
    </message>
    <message>
        <source>The user %1 was not taken, because the cluster needs several.</source>
        <translation>Der Benutzer %1 wurde nicht übernommen, weil der Cluster mehrere braucht.</translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>Das Quorum hat %n Server, und der ZooKeeper-Pfad ist %1.</numerusform>
            <numerusform>Das Quorum hat %n Server, und der ZooKeeper-Pfad ist %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Taken: %1</source>
        <translation>Übernommen: %1</translation>
    </message>
    <message>
        <source>The active master is %1, but the plan has %2</source>
        <translation>Der aktive Master ist %1, aber im Plan steht %2</translation>
    </message>
    <message>
        <source>To enter the found values into the empty keys of the plan, repeat the command with --save.</source>
        <translation>Um die gefundenen Werte in die leeren Schlüssel des Plans einzutragen, wiederholen Sie den Befehl mit --save.</translation>
    </message>
    <message>
        <source>To use a found value, enter it under its key in the plan.</source>
        <translation>Um einen gefundenen Wert zu verwenden, tragen Sie ihn unter seinem Schlüssel in den Plan ein.</translation>
    </message>
    <message>
        <source>Enters what the tests find, such as the servers of HBase, into the empty keys of a plan without bundles or a deployment</source>
        <translation>Trägt ein, was die Tests finden, etwa die Server von HBase, und zwar in die leeren Schlüssel eines Plans ohne Bundles oder Bereitstellung</translation>
    </message>
    <message>
        <source>Maven has failed: %1</source>
        <translation>Maven ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>The connection test finds these servers. The firewall rules and the host check use them, and no file of the product.</source>
        <translation>Der Verbindungstest findet diese Server. Die Firewall-Regeln und die Hostprüfung verwenden sie, aber keine Datei des Produkts.</translation>
    </message>
    <message>
        <source>Backup masters</source>
        <translation>Ersatz-Master</translation>
    </message>
    <message>
        <source>The servers were restarted once, because they had created the same tables in HBase at the same time.</source>
        <translation>Die Server wurden einmal neu gestartet, weil sie gleichzeitig dieselben Tabellen in HBase angelegt hatten.</translation>
    </message>
    <message>
        <source>Master not known yet</source>
        <translation>Master noch unbekannt</translation>
    </message>
    <message>
        <source>The files ask for Kerberos, which DAS Setup does not set up or test.</source>
        <translation>Die Dateien verlangen Kerberos, das DAS Setup weder einrichtet noch testet.</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and must share this server.</source>
        <translation>Die Knoten laufen auf mehreren Hosts und müssen diesen Server gemeinsam nutzen.</translation>
    </message>
    <message>
        <source>Enter the IP address, or a name without an underscore</source>
        <translation>Geben Sie die IP-Adresse oder einen Namen ohne Unterstrich ein</translation>
    </message>
    <message>
        <source>The client of HDFS refuses the underscore in %1</source>
        <translation>Der Client von HDFS lehnt den Unterstrich in %1 ab</translation>
    </message>
    <message>
        <source>%1 has the host name %2, which leads to %3</source>
        <translation>%1 hat den Hostnamen %2, der zu %3 führt</translation>
    </message>
    <message>
        <source>That is its address under Host names. A name can have only one address.</source>
        <translation>Das ist seine Adresse unter Hostnamen. Ein Name kann nur eine Adresse haben.</translation>
    </message>
    <message>
        <source>Write {database} in place of the name in the URL</source>
        <translation>Schreiben Sie in der URL {database} anstelle des Namens</translation>
    </message>
    <message>
        <source>The name %1 is too long for some versions of %2</source>
        <translation>Der Name %1 ist für manche Versionen von %2 zu lang</translation>
    </message>
    <message>
        <source>The name %1 is too long for %2</source>
        <translation>Der Name %1 ist für %2 zu lang</translation>
    </message>
    <message>
        <source>The limit is %1 characters.</source>
        <translation>Die Grenze liegt bei %1 Zeichen.</translation>
    </message>
    <message>
        <source>Enter a shorter name</source>
        <translation>Geben Sie einen kürzeren Namen ein</translation>
    </message>
    <message>
        <source>Use only letters, digits, underscores, hyphens and $.</source>
        <translation>Verwenden Sie nur Buchstaben, Ziffern, Unterstriche, Bindestriche und $.</translation>
    </message>
    <message>
        <source>Use only letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Verwenden Sie nur Buchstaben, Ziffern, Punkte, Unterstriche und Bindestriche. Beginnen Sie mit einem Buchstaben oder einer Ziffer.</translation>
    </message>
    <message>
        <source>ZooKeeper refuses the path %1</source>
        <translation>ZooKeeper lehnt den Pfad %1 ab</translation>
    </message>
    <message>
        <source>Only the driver finds the port of a named instance</source>
        <translation>Nur der Treiber findet den Port einer benannten Instanz</translation>
    </message>
    <message>
        <source>Check the name of the instance, and that SQL Server Browser responds at the UDP port 1434</source>
        <translation>Prüfen Sie den Namen der Instanz und ob SQL Server Browser am UDP-Port 1434 antwortet</translation>
    </message>
    <message>
        <source>These databases are missing, or closed to this user: %1</source>
        <translation>Diese Datenbanken fehlen oder sind für diesen Benutzer gesperrt: %1</translation>
    </message>
    <message>
        <source>An administrator must create them with SQL</source>
        <translation>Ein Administrator muss sie mit SQL anlegen</translation>
    </message>
    <message>
        <source>The plan lacks these servers: %1</source>
        <translation>Im Plan fehlen diese Server: %1</translation>
    </message>
    <message>
        <source>The firewall rules come from the plan</source>
        <translation>Die Firewall-Regeln stammen aus dem Plan</translation>
    </message>
    <message>
        <source>Enter in the plan</source>
        <translation>In den Plan eintragen</translation>
    </message>
    <message>
        <source>Require TLS</source>
        <translation>TLS verlangen</translation>
    </message>
    <message>
        <source>The driver has used TLS, but would also connect without it.</source>
        <translation>Der Treiber hat TLS verwendet, würde sich aber auch ohne verbinden.</translation>
    </message>
    <message>
        <source>User who runs the servers</source>
        <translation>Benutzer, der die Server ausführt</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>DAS Setup does not set up or test Kerberos</source>
        <translation>DAS Setup richtet Kerberos weder ein, noch testet es Kerberos</translation>
    </message>
    <message>
        <source>DAS is known to work with HBase 1.1.2 to 2.6</source>
        <translation>DAS funktioniert nachweislich mit HBase 1.1.2 bis 2.6</translation>
    </message>
    <message>
        <source>DAS is known to work with Hadoop 2.6.0 to 3</source>
        <translation>DAS funktioniert nachweislich mit Hadoop 2.6.0 bis 3</translation>
    </message>
    <message>
        <source>Every user can write to %1</source>
        <translation>Jeder Benutzer darf in %1 schreiben</translation>
    </message>
    <message>
        <source>As the superuser of HDFS, give the folder to the user who runs the servers: %1</source>
        <translation>Übergeben Sie als Superuser von HDFS den Ordner dem Benutzer, der die Server ausführt: %1</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 is read-only, because it has no quorum</source>
        <translation>Der ZooKeeper-Server %1 ist schreibgeschützt, weil er kein Quorum hat</translation>
    </message>
    <message>
        <source>The time zone of the nodes&apos; hosts was not tried</source>
        <translation>Die Zeitzone der Hosts der Knoten wurde nicht ausprobiert</translation>
    </message>
    <message>
        <source>The password has expired. Ask the database administrator for a new one</source>
        <translation>Das Passwort ist abgelaufen. Bitten Sie den Datenbankadministrator um ein neues</translation>
    </message>
    <message>
        <source>Check the service name or the SID. `lsnrctl services` lists them on the server</source>
        <translation>Prüfen Sie den Dienstnamen oder die SID. `lsnrctl services` listet sie auf dem Server auf</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give the nodes a time zone with a current name</source>
        <translation>Installieren Sie tzdata-legacy auf dem Datenbankserver, oder geben Sie den Knoten eine Zeitzone mit einem aktuellen Namen</translation>
    </message>
    <message>
        <source>These names lead to a loopback address on this computer: %1</source>
        <translation>Diese Namen führen auf diesem Computer zu einer Loopback-Adresse: %1</translation>
    </message>
    <message>
        <source>A node on another host cannot reach a server that listens only there. Give that host its real address in its own /etc/hosts, and under Host names</source>
        <translation>Ein Knoten auf einem anderen Host erreicht keinen Server, der nur dort lauscht. Tragen Sie die echte Adresse dieses Hosts in seine eigene /etc/hosts und unter Hostnamen ein</translation>
    </message>
    <message>
        <source>These names come from the hosts file of this computer: %1</source>
        <translation>Diese Namen stammen aus der hosts-Datei dieses Computers: %1</translation>
    </message>
    <message>
        <source>The nodes do not have that file, so the plan needs the addresses</source>
        <translation>Die Knoten haben diese Datei nicht, daher braucht der Plan die Adressen</translation>
    </message>
    <message>
        <source>The user may commit. The repository&apos;s hooks were not tried</source>
        <translation>Der Benutzer darf committen. Die Hooks des Repositorys wurden nicht ausprobiert</translation>
    </message>
    <message>
        <source>Region server</source>
        <translation>Region-Server</translation>
    </message>
    <message>
        <source>Restart all nodes together, before publishers connect</source>
        <translation>Starten Sie alle Knoten gemeinsam neu, bevor sich Publisher verbinden</translation>
    </message>
    <message>
        <source>The events of %1 are not stored, because two nodes have created its table at the same time</source>
        <translation>Die Ereignisse von %1 werden nicht gespeichert, weil zwei Knoten die Tabelle dafür gleichzeitig angelegt haben</translation>
    </message>
    <message>
        <source>Shows the change and its steps, and creates nothing</source>
        <translation>Zeigt die Änderung und ihre Schritte und erstellt nichts</translation>
    </message>
    <message>
        <source>Adds the new rules now, and removes the old ones after the last step.</source>
        <translation>Fügt die neuen Regeln jetzt hinzu und entfernt die alten nach dem letzten Schritt.</translation>
    </message>
    <message>
        <source>Stop sending, and let the publishers empty their queues.</source>
        <translation>Senden Sie nicht weiter, und lassen Sie die Publisher ihre Warteschlangen leeren.</translation>
    </message>
    <message>
        <source>The receivers get other addresses, so queued events would never arrive.</source>
        <translation>Die Receiver bekommen andere Adressen, sodass wartende Ereignisse nie ankämen.</translation>
    </message>
    <message>
        <source>The copy can take longer than those queues last.</source>
        <translation>Das Kopieren kann länger dauern, als diese Warteschlangen reichen.</translation>
    </message>
    <message>
        <source>Save the events and results</source>
        <translation>Ereignisse und Ergebnisse sichern</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh with the previous files of one node, as &quot;From one server to a cluster&quot; in the guide shows.</source>
        <translation>Führen Sie bin/analytics-backup.sh mit den bisherigen Dateien eines Knotens aus, wie es „From one server to a cluster“ im Handbuch zeigt.</translation>
    </message>
    <message>
        <source>Restore the events and results</source>
        <translation>Ereignisse und Ergebnisse wiederherstellen</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh again. Without that, the new store is empty.</source>
        <translation>Führen Sie bin/analytics-backup.sh erneut aus. Sonst ist der neue Speicher leer.</translation>
    </message>
    <message>
        <source>Resume sending.</source>
        <translation>Senden Sie wieder.</translation>
    </message>
    <message>
        <source>Copies all tables of %1 to %2.</source>
        <translation>Kopiert alle Tabellen von %1 nach %2.</translation>
    </message>
    <message>
        <source>Without a copy, the nodes start with empty databases.</source>
        <translation>Ohne Kopie starten die Knoten mit leeren Datenbanken.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password.</source>
        <translation>Gibt dem Benutzer der Knoten das neue Passwort.</translation>
    </message>
    <message>
        <source>Copies all tables of the cluster to the new HBase. Most begin with ANX or IDX.</source>
        <translation>Kopiert alle Tabellen des Clusters in das neue HBase. Die meisten beginnen mit ANX oder IDX.</translation>
    </message>
    <message>
        <source>Copies the folder /_data to the new HDFS.</source>
        <translation>Kopiert den Ordner /_data in das neue HDFS.</translation>
    </message>
    <message>
        <source>Pause before the event ports close. Afterwards, enter the previous receiver URL.</source>
        <translation>Pausieren Sie, bevor die Ereignisports schließen. Tragen Sie danach die bisherige Receiver-URL ein.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the previous password, while all nodes are stopped.</source>
        <translation>Gibt dem Benutzer der Knoten das bisherige Passwort, während alle Knoten gestoppt sind.</translation>
    </message>
    <message>
        <source>Nothing is copied back</source>
        <translation>Nichts wird zurückkopiert</translation>
    </message>
    <message>
        <source>The old stores are untouched, and lack what was written since the change.</source>
        <translation>Die alten Speicher sind unverändert, und ihnen fehlt, was seit der Änderung geschrieben wurde.</translation>
    </message>
    <message>
        <source>The server gets the new password in the pause.</source>
        <translation>Der Server bekommt das neue Passwort in der Pause.</translation>
    </message>
    <message>
        <source>The bundles in this folder are for %1, and their nodes would refuse those for %2. Another version is a new cluster, so choose another folder</source>
        <translation>Die Bundles in diesem Ordner sind für %1, und ihre Knoten würden die für %2 ablehnen. Eine andere Version ist ein neuer Cluster, wählen Sie also einen anderen Ordner</translation>
    </message>
    <message>
        <source>To restart a running node, follow its das-setup-backup/UNDO.txt.</source>
        <translation>Um einen laufenden Knoten neu zu starten, folgen Sie seiner das-setup-backup/UNDO.txt.</translation>
    </message>
    <message>
        <source>%1 does not take the new password yet</source>
        <translation>%1 nimmt das neue Passwort noch nicht an</translation>
    </message>
    <message>
        <source>Have it changed there only when all nodes have stopped.</source>
        <translation>Lassen Sie es dort erst ändern, wenn alle Knoten gestoppt sind.</translation>
    </message>
    <message>
        <source>Copies the moved databases with %1, while all nodes are stopped.</source>
        <translation>Kopiert die umgezogenen Datenbanken mit %1, während alle Knoten gestoppt sind.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password, while all nodes are stopped. A running node would accept events and lose them.</source>
        <translation>Gibt dem Benutzer der Knoten das neue Passwort, während alle Knoten gestoppt sind. Ein laufender Knoten würde Ereignisse annehmen und verlieren.</translation>
    </message>
    <message>
        <source>The old databases stay untouched. Their data is missing until somebody copies it.</source>
        <translation>Die alten Datenbanken bleiben unverändert. Ihre Daten fehlen, bis jemand sie kopiert.</translation>
    </message>
    <message>
        <source>To name the change and its steps, pass any zip of the last set with --previous.</source>
        <translation>Um die Änderung und ihre Schritte zu erfahren, übergeben Sie mit --previous eine beliebige ZIP-Datei des letzten Satzes.</translation>
    </message>
    <message>
        <source>Any zip of the last set, if the output folder does not have that set</source>
        <translation>Eine beliebige ZIP-Datei des letzten Satzes, falls er nicht im Ausgabeordner liegt</translation>
    </message>
    <message>
        <source>Why the change is made, such as a ticket. The history keeps it</source>
        <translation>Der Grund der Änderung, etwa ein Ticket. Der Verlauf bewahrt ihn auf</translation>
    </message>
    <message>
        <source>--reason: use at most %1 characters</source>
        <translation>--reason: Verwenden Sie höchstens %1 Zeichen</translation>
    </message>
    <message>
        <source>Set %1 in the plan, so that your colleagues do not take the cluster for a new one. The plan could not be saved: %2</source>
        <translation>Setzen Sie %1 im Plan, damit Ihre Kollegen den Cluster nicht für einen neuen halten. Der Plan konnte nicht gespeichert werden: %2</translation>
    </message>
    <message>
        <source>Node name</source>
        <translation>Knotenname</translation>
    </message>
    <message>
        <source>All servers have stopped. The publishers queue their events until this is done:</source>
        <translation>Alle Server sind gestoppt. Die Publisher puffern ihre Ereignisse, bis dies erledigt ist:</translation>
    </message>
    <message>
        <source>The nodes need the previous password again. Does the server have it now?</source>
        <translation>Die Knoten brauchen wieder das vorherige Passwort. Hat der Server es jetzt?</translation>
    </message>
    <message>
        <source>waits for the password</source>
        <translation>wartet auf das Passwort</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the servers start anyway, and may fail.</source>
        <translation>Ist das erledigt? Andernfalls starten die Server trotzdem und können fehlschlagen.</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the nodes start with their previous files.</source>
        <translation>Ist das erledigt? Andernfalls starten die Knoten mit ihren vorherigen Dateien.</translation>
    </message>
    <message>
        <source>The new password was not set on its server</source>
        <translation>Das neue Passwort wurde auf seinem Server nicht gesetzt</translation>
    </message>
    <message>
        <source>Do not change the password on its server yet. The run waits for that when all servers have stopped.</source>
        <translation>Ändern Sie das Passwort noch nicht auf seinem Server. Der Lauf wartet darauf, sobald alle Server gestoppt sind.</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>Ganzer Cluster</translation>
    </message>
    <message>
        <source>The last set of bundles was not known, so any setting may change.</source>
        <translation>Der letzte Satz von Bundles war nicht bekannt, daher kann sich jede Einstellung ändern.</translation>
    </message>
    <message>
        <source>%1.zip goes to the folder of %2, whose service keeps its name.</source>
        <translation>%1.zip gehört in den Ordner von %2, dessen Dienst seinen Namen behält.</translation>
    </message>
    <message>
        <source>A node may ask for %1.</source>
        <translation>Ein Knoten kann %1 verlangen.</translation>
    </message>
    <message>
        <source>Find out what changes</source>
        <translation>Herausfinden, was sich ändert</translation>
    </message>
    <message>
        <source>One administrator runs &quot;install --check&quot; with the new zip. If it names a password, a certificate, a database, an address or a port, these steps can lose events or data. Then create the bundles again, with a zip of the last set.</source>
        <translation>Ein Administrator führt &quot;install --check&quot; mit der neuen ZIP-Datei aus. Nennt es ein Passwort, ein Zertifikat, eine Datenbank, eine Adresse oder einen Port, können bei diesen Schritten Ereignisse oder Daten verloren gehen. Erstellen Sie die Bundles dann erneut, mit einer ZIP-Datei des letzten Satzes.</translation>
    </message>
    <message>
        <source>The pause begins.</source>
        <translation>Die Pause beginnt.</translation>
    </message>
    <message>
        <source>The pause ends.</source>
        <translation>Die Pause endet.</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Grund: %1</translation>
    </message>
    <message>
        <source>This is no node bundle. Choose one of the zips that the nodes last got</source>
        <translation>Dies ist kein Knoten-Bundle. Wählen Sie eine der ZIP-Dateien, die die Knoten zuletzt erhalten haben</translation>
    </message>
    <message>
        <source>This is a bundle of another cluster. Choose one of the zips that the nodes last got</source>
        <translation>Dies ist ein Bundle eines anderen Clusters. Wählen Sie eine der ZIP-Dateien, die die Knoten zuletzt erhalten haben</translation>
    </message>
    <message>
        <source>This bundle fits no node of the plan. Choose that of another node</source>
        <translation>Dieses Bundle passt zu keinem Knoten des Plans. Wählen Sie das eines anderen Knotens</translation>
    </message>
    <message>
        <source>Running nodes lose events once their password changes on the server. Check the password. To change it in the pause, deploy on a terminal or in the window, and without a new node</source>
        <translation>Laufende Knoten verlieren Ereignisse, sobald sich ihr Passwort auf dem Server ändert. Prüfen Sie das Passwort. Um es in der Pause zu ändern, stellen Sie in einem Terminal oder im Fenster und ohne neuen Knoten bereit</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Until you answer, the script is on this computer: %1</source>
        <translation>Bis zu Ihrer Antwort liegt das Skript auf diesem Computer: %1</translation>
    </message>
    <message>
        <source>waits for the copy</source>
        <translation>wartet auf die Kopie</translation>
    </message>
    <message>
        <source>Are the publishers paused?</source>
        <translation>Sind die Publisher angehalten?</translation>
    </message>
    <message>
        <source>Before you confirm. %1</source>
        <translation>Vor der Bestätigung. %1</translation>
    </message>
    <message>
        <source>In the pause. %1</source>
        <translation>In der Pause. %1</translation>
    </message>
    <message>
        <source>The publishers are paused.</source>
        <translation>Die Publisher sind angehalten.</translation>
    </message>
    <message>
        <source>A server that has run gets other databases, and shows only the events, users and dashboards that are copied there. The section &quot;Move a database&quot; of the guide has the steps.</source>
        <translation>Ein Server, der schon lief, erhält andere Datenbanken und zeigt nur die Ereignisse, Benutzer und Dashboards, die dorthin kopiert werden. Der Abschnitt „Move a database“ der Anleitung nennt die Schritte.</translation>
    </message>
    <message>
        <source>Switch to the other databases?</source>
        <translation>Zu den anderen Datenbanken wechseln?</translation>
    </message>
    <message>
        <source>Switch to the other databases</source>
        <translation>Zu den anderen Datenbanken wechseln</translation>
    </message>
    <message>
        <source>Gets the new password later</source>
        <translation>Neues Passwort folgt</translation>
    </message>
    <message>
        <source>--view: use roles or network</source>
        <translation>--view: Verwenden Sie roles oder network</translation>
    </message>
    <message>
        <source>--out: this command cannot create a .%1 file. Use a name that ends in .svg or .html. The window can export PNG too</source>
        <translation>--out: Dieser Befehl kann keine .%1-Datei erstellen. Verwenden Sie einen Namen, der auf .svg oder .html endet. Das Fenster kann auch PNG exportieren</translation>
    </message>
    <message>
        <source>--previous: use a name that ends in .html for --out. Only that page shows a change</source>
        <translation>--previous: Verwenden Sie für --out einen Namen, der auf .html endet. Nur diese Seite zeigt eine Änderung</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file, or exports a page for a review</source>
        <translation>Zeichnet den Cluster als SVG-Datei oder exportiert eine Seite zur Prüfung</translation>
    </message>
    <message>
        <source>The page has both drawings, the connections, the failures of hosts, the protection, the open issues and the change. It needs no password, pack or key, and contains none.</source>
        <translation>Die Seite enthält beide Zeichnungen, die Verbindungen, die Ausfälle von Hosts, den Schutz, die offenen Probleme und die Änderung. Sie braucht und enthält weder Passwort noch Paket noch Schlüssel.</translation>
    </message>
    <message>
        <source>The file to create, whose name ends in .svg or .html</source>
        <translation>Die zu erstellende Datei, deren Name auf .svg oder .html endet</translation>
    </message>
    <message>
        <source>The drawing in an SVG file: roles or network</source>
        <translation>Die Zeichnung in einer SVG-Datei: roles oder network</translation>
    </message>
    <message>
        <source>Any zip of the last set, so that the page shows the change</source>
        <translation>Ein beliebiges Zip des letzten Satzes, damit die Seite die Änderung zeigt</translation>
    </message>
    <message>
        <source>Other addresses</source>
        <translation>Andere Adressen</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>Hosts: %1</translation>
    </message>
    <message>
        <source>to all nodes</source>
        <translation>zu allen Knoten</translation>
    </message>
    <message>
        <source>to the receivers</source>
        <translation>zu den Receivern</translation>
    </message>
    <message>
        <source>Among the nodes, not encrypted</source>
        <translation>Zwischen den Knoten, unverschlüsselt</translation>
    </message>
    <message>
        <source>Keep closed</source>
        <translation>Geschlossen halten</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>encryption not known</source>
        <translation>TLS unbekannt</translation>
    </message>
    <message>
        <source>All nodes run on %1</source>
        <translation>Alle Knoten laufen auf %1</translation>
    </message>
    <message>
        <source>That suits a trial. The whole cluster stops with this host.</source>
        <translation>Das eignet sich zum Ausprobieren. Mit diesem Host fällt der ganze Cluster aus.</translation>
    </message>
    <message>
        <source>For production, give each node its own host</source>
        <translation>Geben Sie für den Produktivbetrieb jedem Knoten einen eigenen Host</translation>
    </message>
    <message>
        <source>%1 share one host</source>
        <translation>%1 teilen sich einen Host</translation>
    </message>
    <message>
        <source>No other node has their role, so none can take over if %1 fails.</source>
        <translation>Kein anderer Knoten hat ihre Rolle, also kann keiner übernehmen, wenn %1 ausfällt.</translation>
    </message>
    <message>
        <source>Give %1 another host</source>
        <translation>Geben Sie %1 einen anderen Host</translation>
    </message>
    <message>
        <source>%1 is on the host of %2</source>
        <translation>%1 liegt auf dem Host von %2</translation>
    </message>
    <message>
        <source>If %1 fails, the other nodes lose this server too.</source>
        <translation>Wenn %1 ausfällt, verlieren die anderen Knoten auch diesen Server.</translation>
    </message>
    <message>
        <source>Check the address, or give the server its own host</source>
        <translation>Prüfen Sie die Adresse, oder geben Sie dem Server einen eigenen Host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address</source>
        <translation>%1 und %2 haben dieselbe Adresse</translation>
    </message>
    <message>
        <source>If they are two hosts, the nodes never reach one of them. Otherwise both stop together.</source>
        <translation>Sind es zwei Hosts, erreichen die Knoten einen davon nie. Andernfalls fallen beide zusammen aus.</translation>
    </message>
    <message>
        <source>Check the address of %1</source>
        <translation>Prüfen Sie die Adresse von %1</translation>
    </message>
    <message>
        <source>%1 has %2, and %3 has %4.</source>
        <translation>%1 hat %2, und %3 hat %4.</translation>
    </message>
    <message>
        <source>Check both values</source>
        <translation>Prüfen Sie beide Werte</translation>
    </message>
    <message>
        <source>No event is received.</source>
        <translation>Kein Ereignis wird empfangen.</translation>
    </message>
    <message>
        <source>No event is stored or read.</source>
        <translation>Kein Ereignis wird gespeichert oder gelesen.</translation>
    </message>
    <message>
        <source>Searches do not work.</source>
        <translation>Suchen funktionieren nicht.</translation>
    </message>
    <message>
        <source>Searches can miss events, without an error.</source>
        <translation>Suchen können Ereignisse übersehen, ohne Fehlermeldung.</translation>
    </message>
    <message>
        <source>Spark computes no summaries.</source>
        <translation>Spark berechnet keine Zusammenfassungen.</translation>
    </message>
    <message>
        <source>Nobody can open the dashboards.</source>
        <translation>Niemand kann die Dashboards öffnen.</translation>
    </message>
    <message>
        <source>Nobody can sign in, and no node can start.</source>
        <translation>Niemand kann sich anmelden, und kein Knoten kann starten.</translation>
    </message>
    <message>
        <source>No summary is stored or shown.</source>
        <translation>Keine Zusammenfassung wird gespeichert oder angezeigt.</translation>
    </message>
    <message>
        <source>Its databases are unavailable, and the nodes may fail to start.</source>
        <translation>Seine Datenbanken sind nicht verfügbar, und der Start der Knoten kann scheitern.</translation>
    </message>
    <message>
        <source>HBase creates no table, and replaces no region server.</source>
        <translation>HBase erstellt keine Tabelle und ersetzt keinen Region-Server.</translation>
    </message>
    <message>
        <source>HDFS opens no file, which soon stops the event store and the index.</source>
        <translation>HDFS öffnet keine Datei, was bald den Ereignisspeicher und den Index anhält.</translation>
    </message>
    <message>
        <source>Changed artifacts are not distributed.</source>
        <translation>Geänderte Artefakte werden nicht verteilt.</translation>
    </message>
    <message>
        <source>Any host</source>
        <translation>Jeder Host</translation>
    </message>
    <message>
        <source>Any other host</source>
        <translation>Jeder andere Host</translation>
    </message>
    <message>
        <source>Its peers take over. Some events can be lost, or be missing from searches.</source>
        <translation>Die anderen übernehmen. Einige Ereignisse können verloren gehen oder in Suchen fehlen.</translation>
    </message>
    <message>
        <source>The nodes keep their key</source>
        <translation>Die Knoten behalten ihren Schlüssel</translation>
    </message>
    <message>
        <source>The plan does not show which key that is.</source>
        <translation>Der Plan zeigt nicht, welcher Schlüssel das ist.</translation>
    </message>
    <message>
        <source>WSO2&apos;s published key</source>
        <translation>Veröffentlichter Schlüssel von WSO2</translation>
    </message>
    <message>
        <source>Anyone can pose as a node.</source>
        <translation>Jeder kann sich als Knoten ausgeben.</translation>
    </message>
    <message>
        <source>Create an own key</source>
        <translation>Eigenen Schlüssel erstellen</translation>
    </message>
    <message>
        <source>Own key</source>
        <translation>Eigener Schlüssel</translation>
    </message>
    <message>
        <source>Its expiry is not known without the keystore.</source>
        <translation>Ohne den Keystore ist sein Ablauf unbekannt.</translation>
    </message>
    <message>
        <source>It is still to be created, so its expiry is not known.</source>
        <translation>Er wird erst noch erstellt, daher ist sein Ablauf unbekannt.</translation>
    </message>
    <message>
        <source>Its certificate ends on %1.</source>
        <translation>Sein Zertifikat endet am %1.</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>Zertifikat erneuern</translation>
    </message>
    <message>
        <source>Own administrator&apos;s password</source>
        <translation>Eigenes Administratorpasswort</translation>
    </message>
    <message>
        <source>The nodes keep their administrator&apos;s password</source>
        <translation>Die Knoten behalten ihr Administratorpasswort</translation>
    </message>
    <message>
        <source>The plan does not show whether it is WSO2&apos;s.</source>
        <translation>Der Plan zeigt nicht, ob es das von WSO2 ist.</translation>
    </message>
    <message>
        <source>The administrator&apos;s password is &quot;admin&quot;</source>
        <translation>Das Administratorpasswort ist „admin“</translation>
    </message>
    <message>
        <source>Use an own password</source>
        <translation>Eigenes Passwort verwenden</translation>
    </message>
    <message>
        <source>%1 is not encrypted</source>
        <translation>%1 ist unverschlüsselt</translation>
    </message>
    <message>
        <source>%1 may be unencrypted</source>
        <translation>%1 ist möglicherweise unverschlüsselt</translation>
    </message>
    <message>
        <source>Enter an HTTPS URL</source>
        <translation>HTTPS-URL eingeben</translation>
    </message>
    <message>
        <source>Events are not encrypted</source>
        <translation>Ereignisse sind unverschlüsselt</translation>
    </message>
    <message>
        <source>Only the publishers&apos; sign-in is.</source>
        <translation>Nur die Anmeldung der Publisher ist verschlüsselt.</translation>
    </message>
    <message>
        <source>Unused ports are open</source>
        <translation>Ungenutzte Ports sind offen</translation>
    </message>
    <message>
        <source>A firewall must keep them closed.</source>
        <translation>Eine Firewall muss sie geschlossen halten.</translation>
    </message>
    <message>
        <source>Review the safe values</source>
        <translation>Sichere Werte prüfen</translation>
    </message>
    <message>
        <source>Traffic among the nodes is not encrypted</source>
        <translation>Der Verkehr zwischen den Knoten ist unverschlüsselt</translation>
    </message>
    <message>
        <source>The plan sets no cluster password.</source>
        <translation>Der Plan setzt kein Cluster-Passwort.</translation>
    </message>
    <message>
        <source>Zips and backups have those files too. The sender has the passwords in a keyring or a secrets file.</source>
        <translation>Auch Zips und Sicherungen enthalten diese Dateien. Der Absender hat die Passwörter in einem Schlüsselbund oder einer Passwortdatei.</translation>
    </message>
    <message>
        <source>The nodes have Secure Vault</source>
        <translation>Die Knoten haben Secure Vault</translation>
    </message>
    <message>
        <source>A password that is not in it is plain text in their files.</source>
        <translation>Ein Passwort, das nicht darin liegt, steht im Klartext in ihren Dateien.</translation>
    </message>
    <message>
        <source>Passwords are plain text in the files of each node</source>
        <translation>Passwörter stehen im Klartext in den Dateien jedes Knotens</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>ohne TLS</translation>
    </message>
    <message>
        <source>to the dashboards through %1:%2</source>
        <translation>zu den Dashboards über %1:%2</translation>
    </message>
    <message>
        <source>An arrow points from the side that connects.</source>
        <translation>Ein Pfeil beginnt auf der Seite, die sich verbindet.</translation>
    </message>
    <message>
        <source>%1 and %2 seem to have swapped a value</source>
        <translation>Bei %1 und %2 scheint ein Wert vertauscht zu sein</translation>
    </message>
    <message>
        <source>Spark stops if all its masters happen to run here.</source>
        <translation>Spark fällt aus, falls alle seine Master gerade hier laufen.</translation>
    </message>
    <message>
        <source>The plan lacks the hosts of some servers.</source>
        <translation>Im Plan fehlen die Hosts einiger Server.</translation>
    </message>
    <message>
        <source>The plan does not show whether the database hosts replicate.</source>
        <translation>Der Plan zeigt nicht, ob die Datenbank-Hosts replizieren.</translation>
    </message>
    <message>
        <source>Its server or its driver decides that.</source>
        <translation>Das entscheidet sein Server oder sein Treiber.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark ask for a password, but the HA mode has none.</source>
        <translation>Hazelcast und Spark verlangen ein Passwort, der HA-Modus hat keines.</translation>
    </message>
    <message>
        <source>The copy of the data was not confirmed</source>
        <translation>Die Kopie der Daten wurde nicht bestätigt</translation>
    </message>
    <message>
        <source>Enter your own addresses in that plan.</source>
        <translation>Tragen Sie in diesen Plan Ihre eigenen Adressen ein.</translation>
    </message>
    <message>
        <source>--like: add --name with the name of the new cluster</source>
        <translation>--like: Fügen Sie --name mit dem Namen des neuen Clusters hinzu</translation>
    </message>
    <message>
        <source>--name: choose another name, because both clusters would have %1</source>
        <translation>--name: Wählen Sie einen anderen Namen, sonst hätten beide Cluster %1</translation>
    </message>
    <message>
        <source>Enter the ip of each node in the new plan. Its first bundles or deployment create its own passwords and key.</source>
        <translation>Tragen Sie im neuen Plan die ip jedes Knotens ein. Seine ersten Bundles oder seine erste Bereitstellung erzeugen eigene Passwörter und einen eigenen Schlüssel.</translation>
    </message>
    <message>
        <source>Keeps the product, the roles, the services and the tuning of this plan, for a second cluster that shares no data or secret with it</source>
        <translation>Übernimmt Produkt, Rollen, Dienste und Feineinstellungen dieses Plans für einen zweiten Cluster, der weder Daten noch Geheimnisse mit ihm teilt</translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Ask whoever has created it, and use --secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option --like of the command sample</source>
        <translation>%1 fehlt, und der Cluster hat bereits eines. Fragen Sie die Person, die es erstellt hat, und verwenden Sie --secrets FILE oder %3, oder stellen Sie %2 wieder her. Den Plan eines neuen Clusters erstellen Sie mit der Option --like des Befehls sample</translation>
    </message>
    <message>
        <source>No bundle carries these files, which were added to the unpacked product pack or edited there: %1. Give them to the nodes&apos; administrators yourself.</source>
        <translation>Kein Bundle enthält diese Dateien, die dem entpackten Produktpaket hinzugefügt oder dort bearbeitet wurden: %1. Geben Sie sie selbst an die Administratoren der Knoten weiter.</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the database %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat die Datenbank %2</translation>
    </message>
    <message>
        <source>Each cluster would read and change the data of the other.</source>
        <translation>Jeder Cluster würde die Daten des anderen lesen und ändern.</translation>
    </message>
    <message>
        <source>Enter another name for this database</source>
        <translation>Geben Sie für diese Datenbank einen anderen Namen ein</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the user database %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat die Benutzerdatenbank %2</translation>
    </message>
    <message>
        <source>Both clusters have the same users, and the administrator password of the one that starts first.</source>
        <translation>Beide Cluster haben dieselben Benutzer und das Administratorpasswort des Clusters, der zuerst startet.</translation>
    </message>
    <message>
        <source>Unless you intend that, enter another name for this database</source>
        <translation>Wenn das nicht beabsichtigt ist, geben Sie für diese Datenbank einen anderen Namen ein</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the HBase of %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat das HBase von %2</translation>
    </message>
    <message>
        <source>The names of the tables are fixed, so the events of both clusters would mix.</source>
        <translation>Die Namen der Tabellen sind fest, daher würden sich die Ereignisse beider Cluster vermischen.</translation>
    </message>
    <message>
        <source>Enter another HBase, or store the events in a database</source>
        <translation>Geben Sie ein anderes HBase ein, oder speichern Sie die Ereignisse in einer Datenbank</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the file system %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat das Dateisystem %2</translation>
    </message>
    <message>
        <source>Both clusters would write their search index into the same folder.</source>
        <translation>Beide Cluster würden ihren Suchindex in denselben Ordner schreiben.</translation>
    </message>
    <message>
        <source>Enter another HDFS, or store the events in a database</source>
        <translation>Geben Sie ein anderes HDFS ein, oder speichern Sie die Ereignisse in einer Datenbank</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the Subversion folder %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat den Subversion-Ordner %2</translation>
    </message>
    <message>
        <source>Each cluster would run the artifacts of the other.</source>
        <translation>Jeder Cluster würde die Artefakte des anderen ausführen.</translation>
    </message>
    <message>
        <source>Enter another folder of the repository</source>
        <translation>Geben Sie einen anderen Ordner des Repositorys ein</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the domain %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat die Domäne %2</translation>
    </message>
    <message>
        <source>The nodes and the bundles of the two clusters could be taken for each other.</source>
        <translation>Die Knoten und die Bundles der beiden Cluster könnten verwechselt werden.</translation>
    </message>
    <message>
        <source>Enter another cluster domain</source>
        <translation>Geben Sie eine andere Cluster-Domäne ein</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the keystore %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat den Keystore %2</translation>
    </message>
    <message>
        <source>Whoever has a node of one cluster could impersonate the other.</source>
        <translation>Wer einen Knoten des einen Clusters hat, könnte sich als der andere ausgeben.</translation>
    </message>
    <message>
        <source>Click New key pair on the Security page, or set security/keystore to &quot;new&quot;</source>
        <translation>Klicken Sie auf der Seite Sicherheit auf Neues Schlüsselpaar, oder setzen Sie security/keystore auf &quot;new&quot;</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the folder %2 too</source>
        <translation>Auch ein anderer Cluster, %1, hat den Ordner %2</translation>
    </message>
    <message>
        <source>A deployment would replace that node of the other cluster.</source>
        <translation>Eine Bereitstellung würde diesen Knoten des anderen Clusters ersetzen.</translation>
    </message>
    <message>
        <source>Enter another address or another folder</source>
        <translation>Geben Sie eine andere Adresse oder einen anderen Ordner ein</translation>
    </message>
    <message>
        <source>The other plan is %1.</source>
        <translation>Der andere Plan ist %1.</translation>
    </message>
    <message>
        <source>One HBase cannot keep the events of two clusters apart. Enter another HBase as the event store, or store the events in a database.</source>
        <translation>Ein HBase kann die Ereignisse zweier Cluster nicht trennen. Geben Sie als Ereignisspeicher ein anderes HBase ein, oder speichern Sie die Ereignisse in einer Datenbank.</translation>
    </message>
    <message>
        <source>The plan is saved in its new place. Delete this file yourself, because it could not be removed: %1</source>
        <translation>Der Plan ist am neuen Ort gespeichert. Löschen Sie diese Datei selbst, denn sie ließ sich nicht entfernen: %1</translation>
    </message>
    <message>
        <source>The cluster of %1 has this keystore too, so it was not changed</source>
        <translation>Auch der Cluster von %1 hat diesen Keystore, daher wurde er nicht geändert</translation>
    </message>
    <message>
        <source>If this plan is a copy for a new cluster, delete it instead, because it also keeps the other one&apos;s passwords. Then click New cluster like this one, or use the option --like of the command sample</source>
        <translation>Ist dieser Plan eine Kopie für einen neuen Cluster, löschen Sie ihn stattdessen, denn er behält auch die Passwörter des anderen. Klicken Sie dann auf Neuer Cluster wie dieser, oder verwenden Sie die Option --like des Befehls sample</translation>
    </message>
    <message>
        <source>The cluster gets its first key pair, and the generated passwords that it lacks.</source>
        <translation>Der Cluster erhält sein erstes Schlüsselpaar und die erzeugten Passwörter, die ihm fehlen.</translation>
    </message>
    <message>
        <source>restarts to join the group of indexers</source>
        <translation>startet neu, um der Gruppe der Indexer beizutreten</translation>
    </message>
    <message>
        <source>The server runs, but has failed to join the group of indexers</source>
        <translation>Der Server läuft, konnte der Gruppe der Indexer aber nicht beitreten</translation>
    </message>
    <message>
        <source>Searches through this node find nothing, and the events that it stores are not indexed</source>
        <translation>Suchen über diesen Knoten finden nichts, und die Ereignisse, die er speichert, werden nicht indiziert</translation>
    </message>
</context>
<context>
    <name>das::AccessPanel</name>
    <message>
        <source>Host check</source>
        <translation>Host-Prüfung</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>aus Ihrer SSH-Konfiguration</translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation>Eigentümer des Ordners</translation>
    </message>
    <message>
        <source>Chec&amp;k hosts</source>
        <translation>Hosts p&amp;rüfen</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>Nicht festgelegt</translation>
    </message>
    <message>
        <source>Checked at %1</source>
        <translation>Geprüft um %1</translation>
    </message>
    <message>
        <source>Deploy over SSH</source>
        <translation>Über SSH bereitstellen</translation>
    </message>
</context>
<context>
    <name>das::AddressView</name>
    <message>
        <source>Addresses</source>
        <translation>Adressen</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>An den Knoten &amp;anmelden</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>SS&amp;H-Einstellungen ändern</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Folder for the bundles</source>
        <translation>Ordner für die Bundles</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>Knoten-Bundle&amp;s</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>Die Bundles wurden nicht erstellt</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Bundle %1 von %2 wird erstellt: %3</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>%n Bundle &amp;erstellen</numerusform>
            <numerusform>%n Bundles &amp;erstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produktpaket</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation>Die Bundles können noch nicht erstellt werden</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Wählen Sie einen Ordner</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Geben Sie den vollständigen Pfad des Ordners ein</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation>Dateien ersetzen, die nicht von diesem Plan stammen?</translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation>%1 enthält bereits solche Dateien. Um sie dort zu belassen, wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>Ersetzte Dateien bleiben mit ~ am Ende ihres Namens erhalten.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation>Dateien e&amp;rsetzen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>Die Dateien werden hier auf diesem Computer erstellt. Sie werden nicht auf die Knoten kopiert.</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>Angehalten. Es wurde nichts erstellt</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>Der Ordner ist unverändert.</translation>
    </message>
    <message>
        <source>One zip for each administrator.</source>
        <translation>Eine ZIP-Datei pro Administrator.</translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>%n Bundle für %1 erstellen?</numerusform>
            <numerusform>%n Bundles für %1 erstellen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>%n Bundle vom %1 wird ersetzt</numerusform>
            <numerusform>%n Bundles vom %1 werden ersetzt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n Bundle ist bereit zur Übergabe</numerusform>
            <numerusform>%n Bundles sind bereit zur Übergabe</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n Bundle mit %1 für %2 erstellen?</numerusform>
            <numerusform>%n Bundles mit %1 für %2 erstellen?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n Änderung</numerusform>
            <numerusform>%n Änderungen</numerusform>
        </translation>
    </message>
    <message>
        <source>The bundles replace a password or the key</source>
        <translation>Die Bundles ersetzen ein Passwort oder den Schlüssel</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>Trotzdem %n Bundle &amp;erstellen</numerusform>
            <numerusform>Trotzdem %n Bundles &amp;erstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Wählen Sie einen anderen Ordner</translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n Bundle mit %1</numerusform>
            <numerusform>%n Bundles mit %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The folder contains the bundles of another plan</source>
        <translation>Der Ordner enthält die Bundles eines anderen Plans</translation>
    </message>
    <message>
        <source>In %1. They contain passwords, so send them over a secure channel.</source>
        <translation>In %1. Sie enthalten Passwörter; senden Sie sie daher über einen sicheren Kanal.</translation>
    </message>
</context>
<context>
    <name>das::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Discard this change</source>
        <translation>Änderung verwerfen</translation>
    </message>
    <message>
        <source>return to the deployed value</source>
        <translation>Rückkehr zum bereitgestellten Wert</translation>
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
    <message>
        <source>JDBC URL</source>
        <translation>JDBC-URL</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>Knoten, Datei oder Wert suchen</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>Filtert den Baum. Drücken Sie die Eingabetaste, um zum Baum zu wechseln, oder Esc, um den Filter zu leeren.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>Gruppiert die Änderungen nach Knoten oder nach Datei.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>Nach Knoten gruppieren</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>Nach Datei gruppieren</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>Passwörter werden wieder ausgeblendet, wenn Sie die Seite verlassen.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>Vorherige Änderung (Umschalt+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>Nächste Änderung (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>Änderungen in dieser Datei kopieren</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Änderungen in der Datei</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>auf %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>Diese Datei wird hinzugefügt. Sie ist keine Textdatei: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>Diese Datei wird ersetzt. Sie ist keine Textdatei.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>Änderung %1 von %2</translation>
    </message>
    <message>
        <source>This file is moved into the backup.</source>
        <translation>Diese Datei wird in die Sicherung verschoben.</translation>
    </message>
    <message>
        <source>Show passw&amp;ords</source>
        <translation>&amp;Passwörter anzeigen</translation>
    </message>
    <message>
        <source>This file is copied from %1 without a change.</source>
        <translation>Diese Datei wird unverändert von %1 kopiert.</translation>
    </message>
</context>
<context>
    <name>das::CheckList</name>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>%n Host nicht bereit</numerusform>
            <numerusform>%n Hosts nicht bereit</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>%n Host mit Warnung</numerusform>
            <numerusform>%n Hosts mit Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Wird geprüft...</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Only a deployment over SSH needs the settings under &quot;Deploy over SSH&quot;. Check hosts signs in and checks Java, folders, ports and connections. It changes nothing.</source>
        <translation>Nur eine Bereitstellung über SSH benötigt die Einstellungen unter „Über SSH bereitstellen“. „Hosts prüfen“ meldet sich an und prüft Java, Ordner, Ports und Verbindungen. Dabei wird nichts geändert.</translation>
    </message>
</context>
<context>
    <name>das::ChipRow</name>
    <message>
        <source>Cannot open %1</source>
        <translation>%1 kann nicht geöffnet werden</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation>Schlüsselpaar wird vorbereitet...</translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation>Das Schlüsselpaar wurde nicht erstellt: %1</translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation>Speichern Sie den Plan, damit sein Schlüsselpaar daneben erstellt werden kann</translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation>Vervollständigen Sie die Knoten, damit das Schlüsselpaar erstellt werden kann</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>Änderung des Keystores</translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation>Der aktuelle Zustand der Knoten.</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>Laufend: %1 von %2</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 um %2</translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation>„Testereignis senden“ sendet je ein Ereignis an jeden Receiver und liest es aus dem Ereignisspeicher und dem Index zurück. Die Pfeile zeigen, wie weit es gekommen ist.</translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation>&amp;Testereignis senden</translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation>Dashboa&amp;rd öffnen</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Geben Sie zuerst Adresse und Ordner jedes Knotens ein.</translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation>Knoten werden geprüft...</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>Startet neu</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Stoppt</translation>
    </message>
    <message>
        <source>A start is in progress.</source>
        <translation>Ein Start läuft.</translation>
    </message>
    <message>
        <source>A stop is in progress.</source>
        <translation>Ein Stoppvorgang läuft.</translation>
    </message>
    <message>
        <source>A restart is in progress.</source>
        <translation>Ein Neustart läuft.</translation>
    </message>
    <message>
        <source>No servers</source>
        <translation>Keine Server</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>Nicht beobachtet</translation>
    </message>
    <message>
        <source>Start &amp;and stop</source>
        <translation>Start &amp;und Stopp</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>Alle &amp;starten</translation>
    </message>
    <message>
        <source>St&amp;op all...</source>
        <translation>Alle st&amp;oppen...</translation>
    </message>
    <message>
        <source>With a product pack from WSO2, this page shows whether the cluster works.</source>
        <translation>Mit einem Produktpaket von WSO2 zeigt diese Seite, ob der Cluster funktioniert.</translation>
    </message>
    <message>
        <source>Checking changes nothing on the nodes.</source>
        <translation>Die Prüfung ändert nichts auf den Knoten.</translation>
    </message>
    <message>
        <source>Checked at %1.</source>
        <translation>Geprüft um %1.</translation>
    </message>
    <message>
        <source>Cancel after this step</source>
        <translation>Nach diesem Schritt abbrechen</translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Nodes page, and changes nothing.</source>
        <translation>Solange diese Seite offen ist, fragt DAS Setup alle paar Sekunden jeden Knoten nach seinem Zustand. Es verwendet die SSH-Einstellungen der Seite Knoten und ändert nichts.</translation>
    </message>
    <message>
        <source>Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation>Wählen Sie einen Knoten mit der Maus oder den Pfeiltasten, um seine Probleme zu sehen, sein Log zu lesen oder ihn zu starten. F8 wählt den nächsten Knoten mit einem Problem.</translation>
    </message>
    <message>
        <source>The events are being indexed again.</source>
        <translation>Die Ereignisse werden neu indiziert.</translation>
    </message>
    <message>
        <source>&amp;Restart all...</source>
        <translation>Alle &amp;neu starten...</translation>
    </message>
    <message>
        <source>Restart one server at a &amp;time...</source>
        <translation>Server &amp;einzeln neu starten...</translation>
    </message>
    <message>
        <source>These addresses are from the plan. Sign in over SSH to see whether the cluster works.</source>
        <translation>Diese Adressen stammen aus dem Plan. Melden Sie sich über SSH an, um zu sehen, ob der Cluster funktioniert.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and the nodes may have other settings.</source>
        <translation>Das Diagramm zeigt den Plan; die Knoten haben möglicherweise andere Einstellungen.</translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>%1 (%2): %3</source>
        <translation>%1 (%2): %3</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Starten</translation>
    </message>
    <message>
        <source>Re&amp;start...</source>
        <translation>Neu &amp;starten...</translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation>&amp;Log anzeigen</translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation>Testereignis wird gesendet...</translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation>Testereignis um %1: %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>Gesamten Cluster anzeigen</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>St&amp;op...</source>
        <translation>St&amp;oppen...</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>An den Knoten &amp;anmelden</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>SS&amp;H-Einstellungen ändern</translation>
    </message>
    <message>
        <source>I&amp;ndex again</source>
        <translation>&amp;Neu indizieren</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss.</source>
        <translation>Lässt die Ereignisse neu indizieren, die Suchen übersehen können.</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>&amp;Verbindung testen</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>Test stoppe&amp;n</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Erne&amp;ut testen</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Kopiert: %1</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Stopped at %1</source>
        <translation>Um %1 gestoppt</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Um %1 getestet</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (und %n weiteres)</numerusform>
            <numerusform>%1 (und %n weitere)</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Zum Feld</translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Einstellung kopieren</translation>
    </message>
    <message>
        <source>The test changes nothing on the server.</source>
        <translation>Der Test ändert nichts auf dem Server.</translation>
    </message>
    <message>
        <source>Enter the server to test the connection.</source>
        <translation>Geben Sie den Server ein, um die Verbindung zu testen.</translation>
    </message>
    <message>
        <source>The values have changed since the last test.</source>
        <translation>Die Werte haben sich seit dem letzten Test geändert.</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>Anme&amp;lden</translation>
    </message>
    <message>
        <source>Create tables</source>
        <translation>Tabellen erstellen</translation>
    </message>
    <message>
        <source>Found, and entered in the plan</source>
        <translation>Gefunden und in den Plan eingetragen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Found by the test</source>
        <translation>Vom Test gefunden</translation>
    </message>
</context>
<context>
    <name>das::ConsequencesView</name>
    <message>
        <source>All servers stop, and then start in this order.</source>
        <translation>Alle Server werden gestoppt und starten dann in dieser Reihenfolge.</translation>
    </message>
    <message>
        <source>The servers start in this order.</source>
        <translation>Die Server starten in dieser Reihenfolge.</translation>
    </message>
    <message>
        <source>The nodes change one at a time, in this order. If one does not join again, it gets its old files back and the deployment stops.</source>
        <translation>Die Knoten werden einzeln in dieser Reihenfolge geändert. Tritt einer nicht wieder bei, erhält er seine alten Dateien zurück, und die Bereitstellung stoppt.</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Was geschehen wird</translation>
    </message>
    <message>
        <source>What will have to be done</source>
        <translation>Was zu tun sein wird</translation>
    </message>
</context>
<context>
    <name>das::CostView</name>
    <message>
        <source>The whole cluster pauses</source>
        <translation>Der ganze Cluster pausiert</translation>
    </message>
    <message>
        <source>No server restarts</source>
        <translation>Kein Server startet neu</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Neustart: %1</translation>
    </message>
    <message>
        <source>Other costs are not known</source>
        <translation>Weitere Folgen sind nicht bekannt</translation>
    </message>
    <message>
        <source>The publishers must pause</source>
        <translation>Die Publisher müssen pausieren</translation>
    </message>
    <message>
        <source>Data must be copied</source>
        <translation>Daten müssen kopiert werden</translation>
    </message>
    <message>
        <source>The publishers need the new certificate</source>
        <translation>Die Publisher brauchen das neue Zertifikat</translation>
    </message>
    <message>
        <source>The firewall&apos;s rules change</source>
        <translation>Die Regeln der Firewall ändern sich</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>Was es kostet</translation>
    </message>
    <message>
        <source>Reason or ticket</source>
        <translation>Grund oder Ticket</translation>
    </message>
    <message>
        <source>History and the runbook keep this text.</source>
        <translation>Der Verlauf und das Runbook bewahren diesen Text auf.</translation>
    </message>
</context>
<context>
    <name>das::DatabaseCreation</name>
    <message>
        <source>Creating the databases...</source>
        <translation>Datenbanken werden erstellt...</translation>
    </message>
    <message>
        <source>Creating the tables of %1...</source>
        <translation>Tabellen von %1 werden erstellt...</translation>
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
        <source>Purpose</source>
        <translation>Zweck</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>Der Server, auf dem die Datenbank liegt. Drücken Sie zum Auswählen Alt+Pfeil nach unten.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>Der Datenbankbenutzer. In Oracle ist dies das Schema, das die Tabellen enthält.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>Das Passwort dieses Benutzers. Lassen Sie das Feld leer, um das obige zu verwenden. Es wird nicht im Plan gespeichert.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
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
        <source>one per node</source>
        <translation>eine pro Knoten</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>Verschieben einer Datenbank</translation>
    </message>
    <message>
        <source>Needs no setup</source>
        <translation>Keine Einrichtung nötig</translation>
    </message>
    <message>
        <source>Local registry of each node</source>
        <translation>Lokale Registry jedes Knotens</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>The schema with the tables, on PostgreSQL. Leave it empty for the default.</source>
        <translation>Das Schema mit den Tabellen, bei PostgreSQL. Lassen Sie es für den Standard leer.</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The complete JDBC URL of this database. Leave it empty to use the connection.</source>
        <translation>Die vollständige JDBC-URL dieser Datenbank. Lassen Sie sie leer, um die Verbindung zu verwenden.</translation>
    </message>
    <message>
        <source>change of a database</source>
        <translation>Änderung einer Datenbank</translation>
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
        <translation>&amp;Passwort</translation>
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
        <translation>Verbi&amp;ndung entfernen</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Ihre Datenbanken werden der ersten Verbindung zugeordnet</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>Verbindung hinzu&amp;fügen</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Für Datenbanken auf einem anderen Server</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Eigener Benutzer pro &amp;Datenbank</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Jede Datenbank erhält einen eigenen Benutzer. Zeilen ohne Passwort verwenden das obige.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>getrennte Datenbankbenutzer</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>ein Benutzer für alle Datenbanken</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>SQL &amp;anzeigen</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL zum Erstellen der Datenbanken</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>In Oracle ist jede Datenbank ein Benutzer (Schema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>neue Verbindung</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>Entfernen einer Verbindung</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n Datenbank erstellt.</numerusform>
            <numerusform>%n Datenbanken erstellt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation>Jeder Knoten hat eine eigene Registry-Datenbank, etwa %1. Die Namen ändern Sie auf der Seite „Knoten“.</translation>
    </message>
    <message>
        <source>The server that all nodes share.</source>
        <translation>Der Server, den alle Knoten gemeinsam nutzen.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n Datenbank</numerusform>
            <numerusform>%n Datenbanken</numerusform>
        </translation>
    </message>
    <message>
        <source>The databases are not complete</source>
        <translation>Die Datenbanken sind unvollständig</translation>
    </message>
    <message>
        <source>Create the tables with %1 from the bundles.</source>
        <translation>Erstellen Sie die Tabellen mit %1 aus den Bundles.</translation>
    </message>
    <message>
        <source>Hide tabl&amp;e</source>
        <translation>Tabelle verber&amp;gen</translation>
    </message>
    <message>
        <source>Show tabl&amp;e</source>
        <translation>Tabelle anzei&amp;gen</translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>%n Datenbank ist vorhanden</numerusform>
            <numerusform>%n Datenbanken sind vorhanden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>%n Datenbank &amp;erstellen</numerusform>
            <numerusform>%n Datenbanken &amp;erstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create tables</source>
        <translation>Tabellen &amp;erstellen</translation>
    </message>
    <message>
        <source>&amp;Create databases</source>
        <translation>Datenbanken &amp;erstellen</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, or paste its JDBC URL into any field. The connection is tested when you leave a field, and the test changes nothing. A changed address gets the password only when you click &quot;Sign in&quot;.

&quot;Create&quot; adds the missing databases and their tables, and changes nothing else.

If the databases are on several servers, add connections under &quot;More options&quot;.</source>
        <translation>Die meisten Cluster benötigen nur einen Datenbankserver. Geben Sie Host, Benutzer und Passwort ein. Die Verbindung wird getestet, wenn Sie ein Feld verlassen, und der Test ändert nichts. Eine geänderte Adresse erhält das Passwort erst, wenn Sie auf „Anmelden“ klicken. Sie können auch eine JDBC-URL in ein beliebiges Feld einfügen.

„Erstellen“ legt die fehlenden Datenbanken und ihre Tabellen an und ändert sonst nichts.

Wenn die Datenbanken auf mehreren Servern liegen, fügen Sie unter „Weitere Optionen“ Verbindungen hinzu.</translation>
    </message>
    <message>
        <source>Hide the local registries</source>
        <translation>Lokale Registrys verbergen</translation>
    </message>
    <message>
        <source>Delete the local registries</source>
        <translation>Lokale Registrys löschen</translation>
    </message>
</context>
<context>
    <name>das::DeployMethodChooser</name>
    <message>
        <source>Way to deploy</source>
        <translation>Art der Bereitstellung</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Bereitstellung läuft</translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation>Dateien werden verglichen...</translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation>Die generierten Passwörter sind nicht gespeichert, daher wurde nichts bereitgestellt</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>%n Datei ändert sich</numerusform>
            <numerusform>%n Dateien ändern sich</numerusform>
        </translation>
    </message>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation>Prüfen Sie, was die nächste Bereitstellung ändern wird.</translation>
    </message>
    <message>
        <source>Show &amp;cluster</source>
        <translation>&amp;Cluster anzeigen</translation>
    </message>
    <message>
        <source>Fix this first: %1</source>
        <translation>Beheben Sie zuerst dies: %1</translation>
    </message>
    <message>
        <source>The changed files show every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search.</source>
        <translation>Die geänderten Dateien zeigen jede Zeile, die sich ändern wird, mit Begründung. Drücken Sie F8 für die nächste Änderung, Umschalt+F8 für die vorherige und Strg+F zum Suchen.</translation>
    </message>
    <message>
        <source>Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can stop and resume at any time.</source>
        <translation>Über SSH konfiguriert DAS Setup alle Knoten oder keinen und startet sie der Reihe nach. Sie können jederzeit anhalten und fortsetzen.</translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. Either all nodes change or none.</source>
        <translation>Bei „In DAS_HOME-Ordner“ schreibt DAS Setup direkt auf diesem Computer und legt eine Sicherung an. Entweder werden alle Knoten geändert oder keiner.</translation>
    </message>
    <message>
        <source>A node bundle is a zip with the changed files and the instructions for its node. Bundles contain passwords, so only you can read them.</source>
        <translation>Ein Knoten-Bundle ist eine ZIP-Datei mit den geänderten Dateien und der Anleitung für seinen Knoten. Bundles enthalten Passwörter und sind daher nur für Sie lesbar.</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>Ord&amp;ner öffnen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Erneut prü&amp;fen</translation>
    </message>
    <message>
        <source>&quot;Is this intended?&quot; lists values that differ from those of the other nodes. They do not prevent a deployment. Click one to go to its field.</source>
        <translation>„Ist das beabsichtigt?“ nennt Werte, die von denen der anderen Knoten abweichen. Sie verhindern keine Bereitstellung. Klicken Sie auf einen Wert, um zu seinem Feld zu gelangen.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Double-click a card to change its values, and click a range of nodes to unfold it.</source>
        <translation>Das Diagramm zeigt den Plan, und seine Pfeile zeigen den Weg der Ereignisse. Doppelklicken Sie auf eine Karte, um ihre Werte zu ändern, und klicken Sie auf einen Bereich von Knoten, um ihn aufzuklappen.</translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>Die Dateien wurden geschrieben, aber %n Fehler bleibt</numerusform>
            <numerusform>Die Dateien wurden geschrieben, aber %n Fehler bleiben</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo in progress</source>
        <translation>Wird rückgängig gemacht</translation>
    </message>
    <message>
        <source>&amp;Show history</source>
        <translation>&amp;Verlauf anzeigen</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Letzte Bereitstellung: %1.</translation>
    </message>
    <message>
        <source>Review this again before you deploy</source>
        <translation>Prüfen Sie dies vor dem Bereitstellen erneut</translation>
    </message>
    <message>
        <source>The deployment has found something that the review did not show, and waits for you.</source>
        <translation>Die Bereitstellung hat etwas gefunden, das die Überprüfung nicht gezeigt hat, und wartet auf Sie.</translation>
    </message>
    <message>
        <source>The tab &quot;Missing&quot; lists what this computer lacks, such as passwords and jars.</source>
        <translation>Der Tab „Fehlt“ listet auf, was diesem Computer fehlt, etwa Passwörter und JAR-Dateien.</translation>
    </message>
    <message>
        <source>The panel has a line for each test result and issue, which leads to its cause. Testing changes nothing.</source>
        <translation>Der Bereich hat für jedes Testergebnis und jedes Problem eine Zeile, die zur Ursache führt. Das Testen ändert nichts.</translation>
    </message>
    <message>
        <source>Nothing was started, because the review has changed. Check it, and click the button again.</source>
        <translation>Es wurde nichts gestartet, da sich die Überprüfung geändert hat. Prüfen Sie sie und klicken Sie erneut auf die Schaltfläche.</translation>
    </message>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>Diesem Computer fehlt %n Element, das die Knoten benötigen.</numerusform>
            <numerusform>Diesem Computer fehlen %n Elemente, die die Knoten benötigen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start until each administrator has added the database driver.</source>
        <translation>Die Server starten erst, wenn jeder Administrator den Datenbanktreiber hinzugefügt hat.</translation>
    </message>
    <message>
        <source>Continue without the database driver?</source>
        <translation>Ohne den Datenbanktreiber fortfahren?</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
</context>
<context>
    <name>das::DeployRisks</name>
    <message>
        <source>Select &quot;%1&quot; to continue</source>
        <translation>Wählen Sie „%1“ aus, um fortzufahren</translation>
    </message>
    <message>
        <source>The summary names the nodes and files.</source>
        <translation>Die Zusammenfassung nennt die Knoten und Dateien.</translation>
    </message>
    <message>
        <source>Your consent is needed</source>
        <translation>Ihre Zustimmung ist nötig</translation>
    </message>
</context>
<context>
    <name>das::DeployRun</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Wenn Sie anhalten, bleiben keine unvollständigen Dateien zurück.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Zur Seite „%1“</translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation>&amp;Runbook öffnen</translation>
    </message>
    <message>
        <source>Compared with the nodes at %1.</source>
        <translation>Um %1 mit den Knoten verglichen.</translation>
    </message>
    <message>
        <source>Undo the change on each node</source>
        <translation>Die Änderung auf jedem Knoten rückgängig machen</translation>
    </message>
    <message>
        <source>UPDATE.txt has the command under &quot;TO TAKE THE CHANGE BACK&quot;. The nodes then restart as they did for the change.</source>
        <translation>Der Befehl steht in UPDATE.txt unter &quot;TO TAKE THE CHANGE BACK&quot;. Die Knoten starten danach so neu wie bei der Änderung.</translation>
    </message>
    <message>
        <source>Restore the values in the plan</source>
        <translation>Die Werte im Plan wiederherstellen</translation>
    </message>
    <message>
        <source>Otherwise the next deployment brings the change back.</source>
        <translation>Andernfalls bringt die nächste Bereitstellung die Änderung zurück.</translation>
    </message>
    <message>
        <source>The nodes are not installed yet</source>
        <translation>Die Knoten sind noch nicht installiert</translation>
    </message>
    <message>
        <source>How to take this change back</source>
        <translation>So nehmen Sie diese Änderung zurück</translation>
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
        <translation>Der aktuelle Schritt läuft von selbst zu Ende, was einige Minuten dauern kann. Stellen Sie danach erneut bereit, um fortzusetzen.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>%1 öff&amp;nen</translation>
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
        <translation>Hält bereitgestellte Artefakte über ein Subversion-Repository (SVN) auf allen Knoten synchron.</translation>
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
        <translation>Stellen Sie Ihre Artefakte auf einem Knoten bereit. Er committet sie nach Subversion, und die anderen checken sie jede Minute aus. Das Passwort wird nicht im Plan gespeichert, Sie können es aber im Schlüsselbund speichern.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Ein Knoten committet, alle anderen aktualisieren sich jede Minute.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Keiner</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Passw&amp;ort</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SV&amp;N-Clientbibliotheken</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Stellen Sie Artefakte auf diesem Knoten bereit. In der Regel ist es ein Receiver.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>Änderung des Deployment Synchronizers</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>SVN-Clientbibliothek wählen</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java-Archive (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>neue SVN-Clientbibliothek</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>Wähl&amp;en...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>SVN-Clientbibliothek zum Hinzufügen wählen</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit und Trilead (JAR-Dateien). Produktpakete enthalten sie nicht.</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation>Einfachste Option. Sie stellen jedes Artefakt auf jedem Knoten bereit.</translation>
    </message>
    <message>
        <source>Tenant folders, client libraries</source>
        <translation>Mandantenordner, Bibliotheken</translation>
    </message>
    <message>
        <source>change of the SVN client libraries</source>
        <translation>Änderung der SVN-Clientbibliotheken</translation>
    </message>
    <message>
        <source>repository</source>
        <translation>Repository</translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message>
        <source>Is this intended?</source>
        <translation>Ist das beabsichtigt?</translation>
    </message>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>Das Diagramm markiert %n weiteren Wert.</numerusform>
            <numerusform>Das Diagramm markiert %n weitere Werte.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Diagramm des Clusters</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation>Wählen Sie mit den Pfeiltasten einen Knoten oder Dienst aus.</translation>
    </message>
    <message>
        <source>Fold equal nodes (Backspace)</source>
        <translation>Gleiche Knoten zusammenfassen (Rücktaste)</translation>
    </message>
    <message>
        <source>Zoom out (-)</source>
        <translation>Verkleinern (-)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Vergrößern (+)</translation>
    </message>
    <message>
        <source>Fill the window (F11)</source>
        <translation>Fenster ausfüllen (F11)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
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
        <translation>&amp;Ohne Speichern schließen</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>Weiter &amp;bearbeiten</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>Benutzerhandbuch</translation>
    </message>
    <message>
        <source>Cannot open the page</source>
        <translation>Die Seite kann nicht geöffnet werden</translation>
    </message>
    <message>
        <source>The file no longer exists</source>
        <translation>Die Datei existiert nicht mehr</translation>
    </message>
    <message>
        <source>Open this file in a browser yourself</source>
        <translation>Öffnen Sie diese Datei selbst in einem Browser</translation>
    </message>
    <message>
        <source>If something has failed, send the newest log in this folder:</source>
        <translation>Wenn etwas fehlgeschlagen ist, senden Sie das neueste Protokoll aus diesem Ordner:</translation>
    </message>
    <message>
        <source>Move %1 to another file?</source>
        <translation>%1 in eine andere Datei verschieben?</translation>
    </message>
    <message>
        <source>It stays the same cluster, and takes its passwords along. The old file is removed, and its keystore and bundles stay where they are. A second cluster needs its own databases and secrets.</source>
        <translation>Es bleibt derselbe Cluster, und seine Passwörter ziehen mit um. Die alte Datei wird entfernt; Keystore und Bundles bleiben, wo sie sind. Ein zweiter Cluster braucht eigene Datenbanken und Geheimnisse.</translation>
    </message>
    <message>
        <source>&amp;Move...</source>
        <translation>&amp;Verschieben...</translation>
    </message>
    <message>
        <source>&amp;New cluster like this one</source>
        <translation>&amp;Neuer Cluster wie dieser</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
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
        <translation>Wo der Cluster Ereignisse speichert.</translation>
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
        <translation>HBase, mit &amp;Indexdateien in HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBa&amp;se</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>Für große Ereignismengen. Benötigt einen laufenden Hadoop-Cluster.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Verwendet den Server von der Seite „Datenbanken“.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>Änderung des Ereignisspeichers</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>Verwenden Sie HBase für große Ereignismengen. Es benötigt einen laufenden Hadoop-Cluster, dessen Hostnamen jeder Knoten auflösen kann. Für Tests und wenige Ereignisse genügt %1.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>Alle Knoten nutzen sie gemeinsam. Die Server erstellen ihre Tabellen beim ersten Start.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Der Ordner, in dem die Hadoop-Hosts HDFS-Daten ablegen.</translation>
    </message>
    <message>
        <source>optional: host:port, host:port</source>
        <translation>optional: Host:Port, Host:Port</translation>
    </message>
    <message>
        <source>Forever</source>
        <translation>Unbegrenzt</translation>
    </message>
    <message>
        <source>Older events and Spark results are permanently deleted every day.</source>
        <translation>Ältere Ereignisse und Spark-Ergebnisse werden täglich endgültig gelöscht.</translation>
    </message>
    <message>
        <source>Drop or paste Hadoop&apos;s files</source>
        <translation>Hadoop-Dateien hier ablegen oder einfügen</translation>
    </message>
    <message>
        <source>hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip</source>
        <translation>hbase-site.xml, core-site.xml und hdfs-site.xml oder ihr Zip</translation>
    </message>
    <message>
        <source>Choose Hadoop&apos;s files</source>
        <translation>Hadoop-Dateien wählen</translation>
    </message>
    <message>
        <source>Site files and their archives (*.xml *.zip *.tar.gz *.tgz)</source>
        <translation>Site-Dateien und ihre Archive (*.xml *.zip *.tar.gz *.tgz)</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>optional: %1</translation>
    </message>
    <message>
        <source>ZooKeeper port and path, Hadoop&apos;s servers, host names</source>
        <translation>Port und Pfad von ZooKeeper, Hadoops Server, Hostnamen</translation>
    </message>
    <message>
        <source>found by the test</source>
        <translation>findet der Test</translation>
    </message>
</context>
<context>
    <name>das::ExportLinks</name>
    <message>
        <source>E&amp;xport drawing...</source>
        <translation>Diagramm e&amp;xportieren...</translation>
    </message>
    <message>
        <source>Export for review...</source>
        <translation>Zur Prüfung exportieren...</translation>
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
        <source>Made by %1 %2, %3</source>
        <translation>Erstellt mit %1 %2, %3</translation>
    </message>
    <message>
        <source>Export for review</source>
        <translation>Zur Prüfung exportieren</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>Diagramm exportieren</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>%1-Datei (*.%2)</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>Als %1 exportiert</translation>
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
    <name>das::FolderChoice</name>
    <message>
        <source>in these very folders</source>
        <translation>in genau diesen Ordnern</translation>
    </message>
    <message>
        <source>Look &amp;for unpacked packs in</source>
        <translation>Entpackte Pa&amp;kete suchen in</translation>
    </message>
    <message>
        <source>Gives each node one of the unpacked packs in that folder, or a new folder there.</source>
        <translation>Gibt jedem Knoten eines der entpackten Pakete in diesem Ordner oder dort einen neuen Ordner.</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation>Übergeordneter Ordner der Installationsordner</translation>
    </message>
    <message>
        <source>You copy each folder to the host of its node.</source>
        <translation>Sie kopieren jeden Ordner auf den Host seines Knotens.</translation>
    </message>
    <message>
        <source>Makes these folders the installation folders of the nodes.</source>
        <translation>Macht diese Ordner zu den Installationsordnern der Knoten.</translation>
    </message>
    <message>
        <source>The servers run</source>
        <translation>Die Server laufen</translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation>Installationsordner (DAS_HOME) von %1</translation>
    </message>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>%n markierten Ordner verwenden</numerusform>
            <numerusform>Alle %n markierten Ordner verwenden</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>Änderung von %1</translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation>Änderung der Ordner</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Geben Sie den vollständigen Pfad ein</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>Suche läuft...</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n gefunden</numerusform>
            <numerusform>%n gefunden</numerusform>
        </translation>
    </message>
    <message>
        <source>in copies of these folders, on their hosts</source>
        <translation>in Kopien dieser Ordner auf ihren Hosts</translation>
    </message>
    <message>
        <source>in copies of these folders, at %1 on each host</source>
        <translation>in Kopien dieser Ordner, auf jedem Host unter %1</translation>
    </message>
    <message>
        <source>in copies of these folders, at the paths on the Nodes page</source>
        <translation>in Kopien dieser Ordner, unter den Pfaden der Seite „Knoten“</translation>
    </message>
</context>
<context>
    <name>das::FolderField</name>
    <message>
        <source>Choose a folder (Alt+Down)</source>
        <translation>Ordner wählen (Alt+Pfeil nach unten)</translation>
    </message>
</context>
<context>
    <name>das::FolderTable</name>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation>Ordner auf diesem Computer</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Was geschieht</translation>
    </message>
    <message>
        <source>The unpacked product pack that gets the files of this node. A missing or empty folder gets the product pack first.</source>
        <translation>Das entpackte Produktpaket, das die Dateien dieses Knotens erhält. Ein fehlender oder leerer Ordner erhält zuerst das Produktpaket.</translation>
    </message>
    <message>
        <source>Folder of %1</source>
        <translation>Ordner von %1</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Use this folder</source>
        <translation>Diesen Ordner verwenden</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation>Erweitert</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>Weitere Optionen</translation>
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
    <name>das::FoundValueEntry</name>
    <message>
        <source>removal of the found values</source>
        <translation>Entfernen der gefundenen Werte</translation>
    </message>
    <message>
        <source>found values</source>
        <translation>gefundene Werte</translation>
    </message>
</context>
<context>
    <name>das::GeneratedPasswords</name>
    <message>
        <source>Save the plan first. Its passwords are saved when the plan is.</source>
        <translation>Speichern Sie zuerst den Plan. Seine Passwörter werden zur selben Zeit gespeichert.</translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation>Dieses Passwort öffnet den Keystore nicht und wird daher nicht gespeichert.</translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation>Das Passwort wird im Schlüsselbund gespeichert, andernfalls in einer privaten Datei neben dem Plan.</translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation>Für diesen Plan ist kein Passwort gespeichert. Geben Sie das bestehende Passwort des Clusters ein oder generieren Sie eines für einen neuen Cluster.</translation>
    </message>
    <message>
        <source>The administrator password is saved in the keyring.</source>
        <translation>Das Administratorpasswort ist im Schlüsselbund gespeichert.</translation>
    </message>
    <message>
        <source>The keystore password is saved in the keyring.</source>
        <translation>Das Keystore-Passwort ist im Schlüsselbund gespeichert.</translation>
    </message>
    <message>
        <source>The administrator password is saved in %1.</source>
        <translation>Das Administratorpasswort ist in %1 gespeichert.</translation>
    </message>
    <message>
        <source>The keystore password is saved in %1.</source>
        <translation>Das Keystore-Passwort ist in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Enter 5 to 30 characters without spaces. The servers refuse any other password.</source>
        <translation>Geben Sie 5 bis 30 Zeichen ohne Leerzeichen ein. Die Server lehnen jedes andere Passwort ab.</translation>
    </message>
    <message>
        <source>Enter the password that the cluster has.</source>
        <translation>Geben Sie das aktuelle Passwort des Clusters ein.</translation>
    </message>
    <message>
        <source>The cluster password is saved in the keyring.</source>
        <translation>Das Cluster-Passwort ist im Schlüsselbund gespeichert.</translation>
    </message>
    <message>
        <source>The cluster password is saved in %1.</source>
        <translation>Das Cluster-Passwort ist in %1 gespeichert.</translation>
    </message>
</context>
<context>
    <name>das::HelpPanel</name>
    <message>
        <source>User&apos;s guide</source>
        <translation>Benutzerhandbuch</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Close help</source>
        <translation>Hilfe schließen</translation>
    </message>
</context>
<context>
    <name>das::HistoryPage</name>
    <message>
        <source>Nodes: %1</source>
        <translation>Knoten: %1</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Geben Sie zuerst Adresse und Ordner jedes Knotens ein.</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>An den Knoten &amp;anmelden</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Aktual&amp;isieren</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Sicherungen werden gelesen</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>Keine Bereitstellung zum Rückgängigmachen</translation>
    </message>
    <message>
        <source>The list was read from the installation folders on this computer.</source>
        <translation>Die Liste wurde aus den Installationsordnern auf diesem Computer gelesen.</translation>
    </message>
    <message>
        <source>The list was read from the nodes.</source>
        <translation>Die Liste wurde von den Knoten gelesen.</translation>
    </message>
    <message>
        <source>The last undo is not finished</source>
        <translation>Das letzte Rückgängigmachen ist nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Each node keeps the backups of its last five deployments. An undo shows what it will do, and asks first. Repeat it to undo earlier deployments.</source>
        <translation>Jeder Knoten behält die Sicherungen seiner letzten fünf Bereitstellungen. Das Rückgängigmachen zeigt, was es tun wird, und fragt zuerst. Wiederholen Sie es für frühere Bereitstellungen.</translation>
    </message>
    <message>
        <source>Folders on this computer: %1</source>
        <translation>Ordner auf diesem Computer: %1</translation>
    </message>
    <message>
        <source>Bundles of %1</source>
        <translation>Bundles: %1</translation>
    </message>
    <message>
        <source>The first installation of: %1</source>
        <translation>Die Erstinstallation von: %1</translation>
    </message>
    <message>
        <source>They were created in %1.</source>
        <translation>Sie wurden in %1 erstellt.</translation>
    </message>
    <message>
        <source>No node was seen to have installed them.</source>
        <translation>Bei keinem Knoten wurde festgestellt, dass er sie installiert hat.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>The nodes were not asked, so only sets of bundles are listed.</source>
        <translation>Die Knoten wurden nicht abgefragt, daher sind nur Bundle-Sätze aufgeführt.</translation>
    </message>
    <message>
        <source>No bundles were found</source>
        <translation>Keine Bundles gefunden</translation>
    </message>
    <message>
        <source>&amp;Undo...</source>
        <translation>&amp;Rückgängig machen...</translation>
    </message>
    <message>
        <source>To take them back, run this in the folder of each node, and restart as das-setup-backup/UNDO.txt then describes: %1</source>
        <translation>Um sie zurückzunehmen, führen Sie dies im Ordner jedes Knotens aus, und starten Sie so neu, wie es das-setup-backup/UNDO.txt dann beschreibt: %1</translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Vergleichen Sie die Fingerabdrücke mit denen der Hosts.</translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>%n unbekannten Hostschlüssel als vertrauenswürdig einstufen?</numerusform>
            <numerusform>%n unbekannte Hostschlüssel als vertrauenswürdig einstufen?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation>&amp;Vertrauen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Anmelden</translation>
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
        <translation>Der Hostname, den Hadoop verwendet. Jeder Knoten erhält ihn in seiner hosts-Datei.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>Die IP-Adresse des Hosts aus Sicht der Knoten.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Hostnamen</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>&amp;Host hinzufügen</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Zeilen einer hosts-Datei oder Namen und Adressen aus einer Tabellenkalkulation einfügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>En&amp;tfernen</translation>
    </message>
    <message>
        <source>Enter the addresses that DNS lacks, or a range: %1</source>
        <translation>Adressen, die im DNS fehlen, oder ein Bereich: %1</translation>
    </message>
</context>
<context>
    <name>das::ImportCard</name>
    <message>
        <source>&amp;Import existing cluster</source>
        <translation>Cluster &amp;importieren</translation>
    </message>
    <message>
        <source>Read a cluster over SSH or from its folders. Nothing on it is changed.</source>
        <translation>Einen Cluster über SSH oder aus seinen Ordnern lesen. Er bleibt unverändert.</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Installationsordner eines Knotens hinzufügen</translation>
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
        <translation>Importergebnisse</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>Alle &amp;kopieren</translation>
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
        <translation>%1. Prüfen Sie den Plan und speichern Sie ihn dann.</translation>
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
        <translation>Ort</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Settings that are not managed</source>
        <translation>Nicht verwaltete Einstellungen</translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation>Überprü&amp;fen</translation>
    </message>
</context>
<context>
    <name>das::ImportPanel</name>
    <message>
        <source>S&amp;how issues</source>
        <translation>Proble&amp;me anzeigen</translation>
    </message>
    <message numerus="yes">
        <source>This cluster was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Dieser Cluster wurde aus %n Installationsordner importiert: %1.</numerusform>
            <numerusform>Dieser Cluster wurde aus %n Installationsordnern importiert: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::InputBar</name>
    <message>
        <source>user</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Taken from the URL: %1</source>
        <translation>Aus der URL übernommen: %1</translation>
    </message>
    <message>
        <source>Not taken, because a plan contains no secrets: %1.</source>
        <translation>Nicht übernommen, weil ein Plan keine Geheimnisse enthält: %1.</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Wählen...</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>pasted values</source>
        <translation>eingefügte Werte</translation>
    </message>
    <message>
        <source>Nothing was taken</source>
        <translation>Nichts wurde übernommen</translation>
    </message>
    <message>
        <source>The URL has no password, so check the user and the password.</source>
        <translation>Die URL enthält kein Passwort; prüfen Sie daher Benutzer und Passwort.</translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation>&amp;Eigenes Schlüsselpaar für den Cluster</translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation>Andernfalls behält jeder Knoten seinen bisherigen Schlüssel. Jedes Produktpaket enthält denselben.</translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation>Optional: eigene JKS- oder PKCS12-Datei</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Wählen...</translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation>Verwendet einen Keystore, den Sie bereits haben.</translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation>Keystore wählen</translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation>Keystores (*.jks *.p12 *.pfx *.keystore);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation>Zertifikat erneuern</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation>Schreibt die Zertifikatsdatei für Publisher neben den Keystore. Ein PKCS12-Keystore wird zuvor ins JKS-Format kopiert.</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>Änderung des Keystores</translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation>In JKS konvertieren</translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation>Zertifikat exportieren</translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation>Kopieren Sie %1 auf jeden Publisher und importieren Sie die Datei dort:</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment or bundle installs it.</source>
        <translation>Erstellt ein neues Zertifikat für denselben Schlüssel, mit den Namen aller Knoten. Die nächste Bereitstellung oder das nächste Bundle installiert es.</translation>
    </message>
    <message>
        <source>Key pair</source>
        <translation>Schlüsselpaar</translation>
    </message>
    <message>
        <source>Each node keeps the key that it has</source>
        <translation>Jeder Knoten behält seinen bisherigen Schlüssel</translation>
    </message>
    <message>
        <source>It is created on the Review page</source>
        <translation>Es wird auf der Seite „Überprüfung“ erstellt</translation>
    </message>
    <message>
        <source>Valid until %1</source>
        <translation>Gültig bis %1</translation>
    </message>
    <message>
        <source>Its certificate has not been read</source>
        <translation>Sein Zertifikat wurde nicht gelesen</translation>
    </message>
    <message>
        <source>New key pair...</source>
        <translation>Neues Schlüsselpaar...</translation>
    </message>
    <message>
        <source>Creates another key pair in new files. The present keystore is not changed.</source>
        <translation>Erstellt ein weiteres Schlüsselpaar in neuen Dateien. Der bisherige Keystore wird nicht geändert.</translation>
    </message>
    <message>
        <source>Create a new key pair?</source>
        <translation>Ein neues Schlüsselpaar erstellen?</translation>
    </message>
    <message>
        <source>If the cluster runs, its publishers must import the new certificate before you deploy it, and the passwords that its servers have encrypted must be entered again.</source>
        <translation>Wenn der Cluster läuft, müssen seine Publisher das neue Zertifikat vor der Bereitstellung importieren, und die von seinen Servern verschlüsselten Passwörter müssen neu eingegeben werden.</translation>
    </message>
    <message>
        <source>&amp;Create key pair</source>
        <translation>Schlüsselpaar &amp;erstellen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message>
        <source>Password of the DAS user %1</source>
        <translation>Passwort des DAS-Benutzers %1</translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation>Ein Testereignis senden?</translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation>Testereignis &amp;senden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Anmelden</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>%n Knoten &amp;stoppen</numerusform>
            <numerusform>%n Knoten &amp;stoppen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>%n Knoten &amp;neu starten</numerusform>
            <numerusform>%n Knoten &amp;neu starten</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>Trotzd&amp;em fortfahren</translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message>
        <source>Reading the installation folders</source>
        <translation>Installationsordner werden gelesen</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n Knoten kann nicht geändert werden</numerusform>
            <numerusform>%n Knoten können nicht geändert werden</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation>Wählen Sie einen Ordner, der die Konfiguration dieses Knotens enthält</translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation>Wählen Sie die Ordner</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Create bundles</source>
        <translation>Bundles erstellen</translation>
    </message>
    <message>
        <source>&amp;Into DAS_HOME folders</source>
        <translation>In DAS_HO&amp;ME-Ordner</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation>Die Änderungen können noch nicht berechnet werden</translation>
    </message>
    <message>
        <source>Choose the product pack, which is needed to fill this folder</source>
        <translation>Wählen Sie das Produktpaket; es wird benötigt, um diesen Ordner zu füllen</translation>
    </message>
    <message>
        <source>Write to folders on this computer.</source>
        <translation>Ordner auf diesem Computer.</translation>
    </message>
    <message>
        <source>Cannot change %1</source>
        <translation>Ändern von %1 nicht möglich</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>%n Knoten hat keinen Ordner und wird übersprungen</numerusform>
            <numerusform>%n Knoten haben keinen Ordner und werden übersprungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Write the folders of %1?</source>
        <translation>Ordner von %1 schreiben?</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Geben Sie den vollständigen Pfad des Ordners ein</translation>
    </message>
    <message>
        <source>Choose another folder, because you cannot write into %1</source>
        <translation>Wählen Sie einen anderen Ordner, da Sie in %1 nicht schreiben können</translation>
    </message>
    <message>
        <source>No folder is chosen</source>
        <translation>Kein Ordner gewählt</translation>
    </message>
    <message>
        <source>Only a copy; create bundles</source>
        <translation>Nur eine Kopie; erstellen Sie Bundles</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>Wird gelesen...</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Nicht verglichen</translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>%n Datei ändert sich</numerusform>
            <numerusform>%n Dateien ändern sich</numerusform>
        </translation>
    </message>
    <message>
        <source>The start command changes</source>
        <translation>Der Startbefehl ändert sich</translation>
    </message>
    <message>
        <source>Only its record changes</source>
        <translation>Nur sein Eintrag ändert sich</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Aktuell</translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>%n Änderung in die Ordner von %1 schreiben?</numerusform>
            <numerusform>%n Änderungen in die Ordner von %1 schreiben?</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to the folder</source>
        <translation>Zum Ordner</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>Trotzdem %n Ordner schr&amp;eiben</numerusform>
            <numerusform>Trotzdem %n Ordner schr&amp;eiben</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Write folders</source>
        <translation>Ordner schr&amp;eiben</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>%n Ordner schr&amp;eiben</numerusform>
            <numerusform>%n Ordner schr&amp;eiben</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>%1 von %n Ordner geschrieben</numerusform>
            <numerusform>%1 von %n Ordnern geschrieben</numerusform>
        </translation>
    </message>
    <message>
        <source>Only these folders change, and each keeps a backup. To bring the change to a node that already runs in a copy, create node bundles.</source>
        <translation>Nur diese Ordner ändern sich, und in jedem bleibt eine Sicherung. Erstellen Sie Knoten-Bundles, um die Änderung auf einen Knoten zu bringen, der bereits in einer Kopie läuft.</translation>
    </message>
    <message>
        <source>Each folder keeps a backup.</source>
        <translation>In jedem Ordner bleibt eine Sicherung.</translation>
    </message>
    <message>
        <source>Compared with the folders, which were last written on %1.</source>
        <translation>Mit den Ordnern verglichen, zuletzt geschrieben am %1.</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>Neuer Ordner</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; meant for %2?</source>
        <translation>Ist „%1“ für %2 bestimmt?</translation>
    </message>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>Bestätigen oder ändern Sie %n markierten Ordner</numerusform>
            <numerusform>Bestätigen oder ändern Sie die %n markierten Ordner</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>%n Ordner für %1 schreiben?</numerusform>
            <numerusform>%n Ordner für %1 schreiben?</numerusform>
        </translation>
    </message>
    <message>
        <source>Each folder keeps a backup. No server is started.</source>
        <translation>In jedem Ordner bleibt eine Sicherung. Kein Server wird gestartet.</translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>Ist %n markierter Ordner für seinen Knoten bestimmt?</numerusform>
            <numerusform>Sind die %n markierten Ordner für ihre Knoten bestimmt?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>%n Ordner ist geschrieben</numerusform>
            <numerusform>%n Ordner sind geschrieben</numerusform>
        </translation>
    </message>
    <message>
        <source>The sample pack contains no server, so there is nothing to start.</source>
        <translation>Das Beispielpaket enthält keinen Server, daher gibt es nichts zu starten.</translation>
    </message>
    <message>
        <source>In %1.</source>
        <translation>In %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n Ordner mit %1</numerusform>
            <numerusform>%n Ordner mit %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n Änderung</numerusform>
            <numerusform>%n Änderungen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LogDialog</name>
    <message>
        <source>Reading the log...</source>
        <translation>Log wird gelesen...</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Log von %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>The log cannot be read: %1</source>
        <translation>Das Log kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>Paused. Press Ctrl+End to follow the log again.</source>
        <translation>Pausiert. Drücken Sie Strg+Ende, um dem Log wieder zu folgen.</translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation>Der Server hat kein Log geschrieben.</translation>
    </message>
    <message>
        <source>New lines appear as the server writes them.</source>
        <translation>Neue Zeilen erscheinen, sobald der Server sie schreibt.</translation>
    </message>
</context>
<context>
    <name>das::LossBox</name>
    <message>
        <source>What may be lost</source>
        <translation>Was verloren gehen kann</translation>
    </message>
</context>
<context>
    <name>das::MissingJars</name>
    <message>
        <source>Downloading the jars: %1 %</source>
        <translation>JAR-Dateien werden heruntergeladen: %1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>No jar is missing</source>
        <translation>Es fehlt keine JAR-Datei</translation>
    </message>
    <message>
        <source>Without the database driver, the servers do not start.</source>
        <translation>Ohne den Datenbanktreiber starten die Server nicht.</translation>
    </message>
    <message>
        <source>Without them, the nodes do not share their applications.</source>
        <translation>Ohne sie teilen die Knoten ihre Anwendungen nicht.</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Herunterladen</translation>
    </message>
    <message>
        <source>Choose files...</source>
        <translation>Dateien wählen...</translation>
    </message>
    <message>
        <source>Maven, which downloads jars, is not installed</source>
        <translation>Maven, das JAR-Dateien herunterlädt, ist nicht installiert</translation>
    </message>
    <message>
        <source>Open download pages</source>
        <translation>Downloadseiten öffnen</translation>
    </message>
    <message>
        <source>Jar files (*.jar)</source>
        <translation>JAR-Dateien (*.jar)</translation>
    </message>
    <message>
        <source>addition of jars</source>
        <translation>Hinzufügen von JAR-Dateien</translation>
    </message>
    <message>
        <source>These files are none of the missing jars: %1</source>
        <translation>Diese Dateien gehören nicht zu den fehlenden JAR-Dateien: %1</translation>
    </message>
    <message>
        <source>Choose %1</source>
        <translation>%1 wählen</translation>
    </message>
</context>
<context>
    <name>das::MissingView</name>
    <message>
        <source>Administrator password</source>
        <translation>Administratorpasswort</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>Keystore-Passwort</translation>
    </message>
    <message>
        <source>%1 password</source>
        <translation>%1-Passwort</translation>
    </message>
    <message>
        <source>For %1 at %2.</source>
        <comment>user, host</comment>
        <translation>Für %1 auf %2.</translation>
    </message>
    <message>
        <source>Subversion client</source>
        <translation>Subversion-Client</translation>
    </message>
    <message>
        <source>Database driver</source>
        <translation>Datenbanktreiber</translation>
    </message>
    <message>
        <source>Database driver and Subversion client</source>
        <translation>Datenbanktreiber und Subversion-Client</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s existing administrator password</source>
        <translation>Geben Sie das bestehende Administratorpasswort des Clusters ein</translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation>Geben Sie das Administratorpasswort ein oder generieren Sie eines</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Geben Sie das Keystore-Passwort ein</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Geben Sie das %1-Passwort ein</translation>
    </message>
    <message>
        <source>What this computer lacks</source>
        <translation>Was diesem Computer fehlt</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produktpaket</translation>
    </message>
    <message>
        <source>Add the cluster&apos;s key and passwords</source>
        <translation>Fügen Sie Schlüssel und Passwörter des Clusters hinzu</translation>
    </message>
    <message>
        <source>The database driver is missing</source>
        <translation>Der Datenbanktreiber fehlt</translation>
    </message>
    <message>
        <source>The servers do not start without it.</source>
        <translation>Ohne ihn starten die Server nicht.</translation>
    </message>
    <message>
        <source>The Subversion client is missing</source>
        <translation>Der Subversion-Client fehlt</translation>
    </message>
    <message>
        <source>The nodes do not share their applications without it.</source>
        <translation>Ohne ihn teilen die Knoten ihre Anwendungen nicht.</translation>
    </message>
    <message>
        <source>Product pack</source>
        <translation>Produktpaket</translation>
    </message>
    <message>
        <source>Choose the zip of %1 from WSO2.</source>
        <translation>Wählen Sie die ZIP-Datei von WSO2 für %1.</translation>
    </message>
    <message>
        <source>Choose the zip...</source>
        <translation>ZIP-Datei wählen...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Produktpaket wählen</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>ZIP-Dateien (*.zip);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>It is entered, but not tested.</source>
        <translation>Es ist eingegeben, aber nicht getestet.</translation>
    </message>
    <message>
        <source>The server has refused it.</source>
        <translation>Der Server hat es abgelehnt.</translation>
    </message>
    <message>
        <source>The server accepts it.</source>
        <translation>Der Server akzeptiert es.</translation>
    </message>
    <message>
        <source>The cluster&apos;s key and passwords</source>
        <translation>Schlüssel und Passwörter des Clusters</translation>
    </message>
    <message>
        <source>Enter them</source>
        <translation>Eingeben</translation>
    </message>
    <message>
        <source>Choose the files...</source>
        <translation>Dateien wählen...</translation>
    </message>
    <message>
        <source>Choose the keystore and the secrets file</source>
        <translation>Keystore und Passwortdatei wählen</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Jars that the plan names</source>
        <translation>Im Plan genannte JAR-Dateien</translation>
    </message>
    <message>
        <source>This computer cannot read %1.</source>
        <translation>Dieser Computer kann %1 nicht lesen.</translation>
    </message>
    <message>
        <source>Get them again</source>
        <translation>Erneut beschaffen</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>Wahl des Produktpakets</translation>
    </message>
    <message>
        <source>Choose another zip, because %1 contains %2.</source>
        <translation>Wählen Sie eine andere ZIP-Datei, da %1 %2 enthält.</translation>
    </message>
    <message>
        <source>removal of jars</source>
        <translation>Entfernen von JAR-Dateien</translation>
    </message>
    <message>
        <source>Make it private</source>
        <translation>Zugriff beschränken</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Cluster-Passwort</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Geben Sie das Cluster-Passwort ein</translation>
    </message>
    <message>
        <source>A zip of the last set</source>
        <translation>Eine ZIP-Datei des letzten Satzes</translation>
    </message>
    <message>
        <source>Any zip that a node has last got shows what changes. Without one, the steps are those of an unknown change.</source>
        <translation>Jede ZIP-Datei, die ein Knoten zuletzt erhalten hat, zeigt, was sich ändert. Ohne sie gelten die Schritte einer unbekannten Änderung.</translation>
    </message>
    <message>
        <source>Choose a zip of the last set</source>
        <translation>ZIP-Datei des letzten Satzes wählen</translation>
    </message>
</context>
<context>
    <name>das::NetworkPanel</name>
    <message>
        <source>If one host fails</source>
        <translation>Wenn ein Host ausfällt</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>Schutz</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>&amp;Knoten hinzufügen</translation>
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
        <translation>Reihe ausfüllen</translation>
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
        <translation>Reihe ausfüllen</translation>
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
        <source>Remove the selected nodes, or clear the selected cells</source>
        <translation>Ausgewählte Knoten entfernen oder ausgewählte Zellen leeren</translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Vergleichen Sie die Fingerabdrücke mit denen der Hosts.</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>Die Knoten konnten nicht geprüft werden</translation>
    </message>
    <message>
        <source>change of the Java folder</source>
        <translation>Änderung des Java-Ordners</translation>
    </message>
    <message>
        <source>Trust the keys</source>
        <translation>Schlüsseln vertrauen</translation>
    </message>
    <message>
        <source>Use that JDK</source>
        <translation>Dieses JDK verwenden</translation>
    </message>
    <message>
        <source>Edit &quot;%1&quot;</source>
        <translation>„%1“ bearbeiten</translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>%n Host</numerusform>
            <numerusform>Alle %n Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Hosts werden geprüft</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>%n Host ist bereit</numerusform>
            <numerusform>%n Hosts sind bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>The hosts were not checked</source>
        <translation>Die Hosts wurden nicht geprüft</translation>
    </message>
    <message>
        <source>The hosts were not checked after your change</source>
        <translation>Die Hosts wurden nach Ihrer Änderung nicht geprüft</translation>
    </message>
    <message>
        <source>The check at %1 found the following issues.</source>
        <translation>Die Prüfung um %1 hat folgende Probleme gefunden.</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>%n Host wurde nicht geprüft</numerusform>
            <numerusform>%n Hosts wurden nicht geprüft</numerusform>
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
        <source>Drag here to move the row</source>
        <translation>Ziehen Sie hier, um die Zeile zu verschieben</translation>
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
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Keine Knoten</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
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
        <translation>Knoten mit derselben Domäne bilden einen Cluster.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Ein Master ist aktiv, die anderen sind im Standby. Verwenden Sie höchstens einen pro Analyzer.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>Auf jedem Knoten führt dieser Link zum Installationsordner.</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>Kein Load Balancer</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation>Der Hostname eines Load Balancers vor den Dashboards.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation>Antwortet ein Host nicht mehr, übernehmen die anderen Knoten nach dieser Zeit.</translation>
    </message>
    <message>
        <source>Repeat the first value</source>
        <translation>Ersten Wert wiederholen</translation>
    </message>
    <message>
        <source>Edit rows</source>
        <translation>Zeilen bearbeiten</translation>
    </message>
    <message>
        <source>The table has one row for each server. Enter addresses that all nodes can reach, not localhost. The installation folder (DAS_HOME) contains the unpacked product pack.</source>
        <translation>Die Tabelle enthält eine Zeile pro Server. Geben Sie Adressen ein, die alle Knoten erreichen können, nicht localhost. Der Installationsordner (DAS_HOME) enthält das entpackte Produktpaket.</translation>
    </message>
    <message>
        <source>Nodes on one host need different cluster ports and port offsets. The offset is added to the server&apos;s ports, such as HTTPS 9443.</source>
        <translation>Knoten auf demselben Host benötigen unterschiedliche Cluster-Ports und Port-Offsets. Der Offset wird zu den Ports des Servers addiert, etwa zu HTTPS 9443.</translation>
    </message>
    <message>
        <source>Show roles and folders</source>
        <translation>Rollen und Ordner anzeigen</translation>
    </message>
    <message>
        <source>To change several nodes at once, select their rows and type.</source>
        <translation>Um mehrere Knoten gleichzeitig zu ändern, wählen Sie deren Zeilen aus und beginnen Sie mit der Eingabe.</translation>
    </message>
    <message>
        <source>Add a node for each server of the cluster.</source>
        <translation>Fügen Sie für jeden Server des Clusters einen Knoten hinzu.</translation>
    </message>
    <message>
        <source>Same as each host</source>
        <translation>Wie der jeweilige Host</translation>
    </message>
    <message>
        <source>Daily sums and logs use this zone. Type a city to see its name.</source>
        <translation>Gilt für Tagessummen und Logs. Tippen Sie eine Stadt, um den Namen der Zone zu sehen.</translation>
    </message>
    <message>
        <source>The Java of the server&apos;s user</source>
        <translation>Das Java des Serverbenutzers</translation>
    </message>
    <message>
        <source>The active receiver saves its state every 15 minutes. A restart can bring back an old state.</source>
        <translation>Der aktive Receiver speichert seinen Zustand alle 15 Minuten. Ein Neustart kann einen alten Zustand zurückbringen.</translation>
    </message>
    <message>
        <source>Show ports, names and heap</source>
        <translation>Ports, Namen und Heap anzeigen</translation>
    </message>
    <message>
        <source>One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] to fill the rows.</source>
        <translation>Eine Zeile pro Knoten. Fügen Sie eine Tabelle ein, oder tippen Sie einen Bereich wie 192.0.2.[21-27].</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>Wählen Sie ein Produktpaket</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Falsche Paketversion</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Wählen Sie ein Paket der geplanten Version</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>Das Produktpaket wie heruntergeladen, in der Version, die auf den Knoten läuft.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>ZIP-Datei oder Ordner von WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Produk&amp;tpaket</translation>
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
        <translation>Produktpaket wählen</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>ZIP-Dateien (*.zip);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>Ordner des Produktpakets wählen</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>Wahl des Produktpakets</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>Erkanntes Paket</translation>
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
        <translation>Der Plan gilt für %1, das Paket ist aber %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Wählen Sie ein anderes Paket oder ändern Sie die Version im Plan.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>%1 ve&amp;rwenden</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
</context>
<context>
    <name>das::PasswordChange</name>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Neues Passwort</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation>Passwort ändern</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Ersetzt das gespeicherte Passwort. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
    <message>
        <source>Use password</source>
        <translation>Passwort verwenden</translation>
    </message>
    <message>
        <source>The service that gets another password.</source>
        <translation>Der Dienst, der ein anderes Passwort erhält.</translation>
    </message>
    <message>
        <source>Do not change it on its server yet, or the running nodes lose events. The steps of the change say when.</source>
        <translation>Ändern Sie es noch nicht auf seinem Server, sonst verlieren die laufenden Knoten Ereignisse. Die Schritte der Änderung nennen den Zeitpunkt.</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>Passwort ausblenden</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Passwort anzeigen</translation>
    </message>
    <message>
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Das Passwort des Keystores und seines Schlüssels. Es wird nicht im Plan gespeichert. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Passwort generieren</translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation>Eingeben oder mit + generieren</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Setzt SvnPassword in carbon.xml. Es wird nicht im Plan gespeichert. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
    <message>
        <source>The password in every datasource. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Das Passwort in jeder Datenquelle. Es wird nicht im Plan gespeichert. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it. To replace it, click Change on the Security page.</source>
        <translation>Setzt das Passwort von AdminUser in user-mgt.xml. Drücken Sie Strg+E, um es anzuzeigen. Um es zu ersetzen, klicken Sie auf der Seite „Sicherheit“ auf „Ändern“.</translation>
    </message>
    <message>
        <source>The nodes need this password to join Hazelcast and Spark. Press Ctrl+E to show it.</source>
        <translation>Die Knoten brauchen dieses Passwort, um Hazelcast und Spark beizutreten. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>One path per line</source>
        <translation>Ein Pfad pro Zeile</translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message>
        <source>Review a&amp;nd deploy</source>
        <translation>&amp;Weiter zur Überprüfung</translation>
    </message>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>%n Änderung ist noch nicht bereitgestellt.</numerusform>
            <numerusform>%n Änderungen sind noch nicht bereitgestellt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>Die Knoten weichen in %n Einstellung von diesem Plan ab.</numerusform>
            <numerusform>Die Knoten weichen in %n Einstellungen von diesem Plan ab.</numerusform>
        </translation>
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
        <translation>Der Plan kann nicht geöffnet werden</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>Der Plan kann nicht gespeichert werden</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Plan speichern</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 enthält ungespeicherte Änderungen</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>DAS Setup wurde beendet, bevor Sie sie gespeichert haben.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>Wie&amp;derherstellen</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>Ve&amp;rwerfen</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 wurde auf dem Datenträger geändert</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>Überschreibe&amp;n</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save plan as&quot;.</source>
        <translation>Beim Speichern werden diese Änderungen überschrieben. Um beide Versionen zu behalten, verwenden Sie „Plan speichern unter“.</translation>
    </message>
    <message>
        <source>Open cluster</source>
        <translation>Cluster öffnen</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>Ein neuer Cluster</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes in this window.</source>
        <translation>Das Neuladen verwirft Ihre ungespeicherten Änderungen in diesem Fenster.</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>&amp;Neu laden</translation>
    </message>
    <message>
        <source>&amp;Keep my changes</source>
        <translation>Meine Änderungen &amp;behalten</translation>
    </message>
    <message>
        <source>Cannot reload the plan</source>
        <translation>Der Plan kann nicht neu geladen werden</translation>
    </message>
    <message>
        <source>Cannot move the plan</source>
        <translation>Der Plan kann nicht verschoben werden</translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weiteres</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Zum Feld</translation>
    </message>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, erstes von %2 Vorkommen</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>domain named after the plan</source>
        <translation>Benennung der Domäne nach dem Plan</translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation>Änderung des Clusternamens</translation>
    </message>
    <message>
        <source>change to full paths</source>
        <translation>Umstellung auf vollständige Pfade</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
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
        <translation>Wählen Sie ein Produktpaket</translation>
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
        <translation>Eigenständiges Analytics</translation>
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
        <translation>Prod&amp;ukt</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>Versio&amp;n</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>Das Produkt auf den Knoten. Es bestimmt, welche Dateien sich ändern und welche Bereitstellungsmuster verfügbar sind.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>Die Version, die auf den Knoten installiert ist.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>Wahl des Produkts</translation>
    </message>
</context>
<context>
    <name>das::ProductPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>Vollstän&amp;dig verteilt</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Getrennte Knoten für Empfang, Analyse, Indizierung und Dashboards.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Minimale &amp;Hochverfügbarkeit</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Zwei identische Knoten. Fällt einer aus, übernimmt der andere.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>&amp;Benutzerdefiniert</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Beliebig viele Knoten mit beliebig kombinierten Rollen.</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>Wahl des Musters</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 unterstützt dieses Bereitstellungsmuster nicht.</translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation>Geben Sie einen Namen für den Cluster ein</translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation>z. B. Bestellungen</translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation>Geben Sie einen Namen für den Cluster ein. Der Plan wird dann automatisch im Ordner ~/das-setup gespeichert.</translation>
    </message>
    <message>
        <source>Name the cluster, and choose its product and its deployment pattern.</source>
        <translation>Benennen Sie den Cluster und wählen Sie sein Produkt und sein Bereitstellungsmuster.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Another pattern does not overwrite the values that you have entered.</source>
        <translation>Wählen Sie das Produkt auf den Knoten und wie die Rollen auf sie verteilt werden. Sie können später alles ändern. Ein Plan ist eine einzelne Datei ohne Passwörter. Ein anderes Muster überschreibt Ihre eingegebenen Werte nicht.</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active.</source>
        <translation>Fällt das Netz zwischen ihnen aus, werden beide aktiv.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change.</source>
        <translation>Wählen Sie das Produktpaket: die ZIP-Datei, die Sie von WSO2 heruntergeladen haben, oder den Ordner, in den sie entpackt wurde. DAS Setup liest es nur. Die Version in bin/version.txt bestimmt, welche Dateien sich ändern.</translation>
    </message>
    <message>
        <source>Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Verwenden Sie kein Paket, das bereits gestartet wurde: Alle Knoten hätten dann dessen Knoten-ID. Ohne Paket können Sie planen, aber keine Bundles erstellen.</translation>
    </message>
    <message>
        <source>Choose a deployment pattern</source>
        <translation>Wählen Sie ein Bereitstellungsmuster</translation>
    </message>
    <message>
        <source>With this product, a pair counts active sessions twice in their chart. One receiver counts right, but has no failover; for that, choose Custom.</source>
        <translation>Bei diesem Produkt zählt ein Paar aktive Sitzungen in deren Diagramm doppelt. Ein einzelner Empfänger zählt richtig, hat aber kein Failover; wählen Sie dafür „Benutzerdefiniert“.</translation>
    </message>
    <message>
        <source>Name the new cluster, and then enter the addresses of its nodes. It has the roles, services and tuning of %1, and its own databases and secrets.</source>
        <translation>Benennen Sie den neuen Cluster, und geben Sie dann die Adressen seiner Knoten ein. Er hat die Rollen, Dienste und Feineinstellungen von %1 sowie eigene Datenbanken und Geheimnisse.</translation>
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
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>Der Plan übernimmt den Wert, den die meisten Knoten haben. Unterschiede werden zur Überprüfung aufgelistet.</translation>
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
        <translation>Installationsordner</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>&amp;Ordner hinzufügen...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup ändert auf den Knoten nichts und importiert keine Passwörter.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>Der SSH-Benutzer und die Adresse eines Knotens. DAS Setup findet die anderen. Ist sein Server gestoppt, ergänzen Sie den Ordner: admin@192.0.2.11:/opt/das</translation>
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
        <translation>Ein Knoten, über &amp;SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>Übe&amp;rspringen</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Geben Sie das Passwort für sudo auf %1 ein.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n unbekannter Hostschlüssel. Ihm vertrauen?</numerusform>
            <numerusform>%n unbekannte Hostschlüssel. Diesen vertrauen?</numerusform>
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
        <translation>Geben Sie USER@HOST ein oder fügen Sie pro Knoten einen Installationsordner hinzu.</translation>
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
        <translation>SSH-Passwort</translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation>Das Passwort des SSH-Benutzers. Es wird nicht gespeichert.</translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation>Geben Sie das SSH-Passwort für %1 ein.</translation>
    </message>
    <message>
        <source>Importing...</source>
        <translation>Import läuft...</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node, or an unpacked copy of its configuration. You can also drop folders here.</source>
        <translation>Oder fügen Sie den Installationsordner jedes Knotens oder eine entpackte Kopie seiner Konfiguration hinzu. Sie können Ordner auch hierher ziehen.</translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Die Verbindungen des gesamten Plans testen (Strg+T)</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>Passwort eingeben</translation>
    </message>
    <message>
        <source>The nodes keep another %1 password than the one on this computer</source>
        <translation>Die Knoten behalten ein anderes %1-Passwort als das auf diesem Computer</translation>
    </message>
    <message>
        <source>The server accepts yours, so it may refuse theirs.</source>
        <translation>Der Server akzeptiert Ihres und lehnt das der Knoten daher möglicherweise ab.</translation>
    </message>
    <message>
        <source>Give the nodes this password</source>
        <translation>Passwort an Knoten geben</translation>
    </message>
    <message>
        <source>The nodes get the new %1 password</source>
        <translation>Die Knoten erhalten das neue %1-Passwort</translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation>Altes Passwort &amp;behalten</translation>
    </message>
    <message>
        <source>The nodes keep their passwords</source>
        <translation>Die Knoten behalten ihre Passwörter</translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation>Passwo&amp;rt ändern...</translation>
    </message>
    <message>
        <source>This plan lacks a deployed change</source>
        <translation>Diesem Plan fehlt eine bereitgestellte Änderung</translation>
    </message>
    <message>
        <source>Deploying it would revert that change. Last deployment: %1.</source>
        <translation>Seine Bereitstellung würde diese Änderung zurücknehmen. Letzte Bereitstellung: %1.</translation>
    </message>
    <message>
        <source>Take over the change</source>
        <translation>Änderung übernehmen</translation>
    </message>
    <message>
        <source>change of the last deployment</source>
        <translation>Änderung der letzten Bereitstellung</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>%n weitere Zeile folgt, sobald die obigen geklärt sind</numerusform>
            <numerusform>%n weitere Zeilen folgen, sobald die obigen geklärt sind</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2</source>
        <translation>Test %1 von %2 läuft</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Um %1 getestet</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>Test st&amp;oppen</translation>
    </message>
    <message>
        <source>&amp;Test again</source>
        <translation>Nochm&amp;al testen</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Alle testen</translation>
    </message>
    <message>
        <source>Not everything was tested</source>
        <translation>Nicht alles wurde getestet</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>Testergebnisse</translation>
    </message>
    <message>
        <source>Hide the results</source>
        <translation>Ergebnisse ausblenden</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>Ergebnisse anzeigen</translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n Dienst antwortet</numerusform>
            <numerusform>%n Dienste antworten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>%n anderer Dienst antwortet</numerusform>
            <numerusform>%n andere Dienste antworten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>%n Test fehlgeschlagen</numerusform>
            <numerusform>%n Tests fehlgeschlagen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>Der Plan hat %n Fehler</numerusform>
            <numerusform>Der Plan hat %n Fehler</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>Wird getestet...</translation>
    </message>
    <message>
        <source>Nothing was tested</source>
        <translation>Nichts wurde getestet</translation>
    </message>
    <message>
        <source>All tests passed</source>
        <translation>Alle Tests bestanden</translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>%n Frage</numerusform>
            <numerusform>%n Fragen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (und %n weiteres)</numerusform>
            <numerusform>%1 (und %n weitere)</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Details anzeigen</translation>
    </message>
    <message>
        <source>No test has failed</source>
        <translation>Kein Test ist fehlgeschlagen</translation>
    </message>
</context>
<context>
    <name>das::RememberPasswordCheckBox</name>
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
        <translation>Das Passwort ist im Schlüsselbund gespeichert, nicht im Plan.</translation>
    </message>
    <message>
        <source>Save the password in the &amp;keyring</source>
        <translation>Passwort &amp;im Schlüsselbund speichern</translation>
    </message>
</context>
<context>
    <name>das::ResultView</name>
    <message>
        <source>Issues</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Copy &amp;password</source>
        <translation>&amp;Passwort kopieren</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message>
        <source>What you keep</source>
        <translation>Was Sie aufbewahren</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Return to the revie&amp;w</source>
        <translation>Zurück zur Überprü&amp;fung</translation>
    </message>
    <message>
        <source>Done at %1</source>
        <translation>Um %1 abgeschlossen</translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation>Administratorpasswort</translation>
    </message>
    <message>
        <source>The cluster&apos;s key</source>
        <translation>Der Schlüssel des Clusters</translation>
    </message>
    <message>
        <source>Back up %1.</source>
        <translation>Sichern Sie %1.</translation>
    </message>
    <message>
        <source>Back up %1 and %2.</source>
        <translation>Sichern Sie %1 und %2.</translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>Bestätigungen</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>Fehlt: %1</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Downloading the jars...</source>
        <translation>JAR-Dateien werden heruntergeladen...</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Verbindungen werden getestet...</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>Vergleich läuft</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Offene Änderungen</translation>
    </message>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>%n Element fehlt</numerusform>
            <numerusform>%n Elemente fehlen</numerusform>
        </translation>
    </message>
    <message>
        <source>Drawing of the network</source>
        <translation>Zeichnung des Netzwerks</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
</context>
<context>
    <name>das::ReviewTabs</name>
    <message>
        <source>Parts of the review</source>
        <translation>Teile der Überprüfung</translation>
    </message>
</context>
<context>
    <name>das::ReviewView</name>
    <message>
        <source>Drawing</source>
        <translation>Diagramm</translation>
    </message>
    <message numerus="yes">
        <source>%n changed files</source>
        <translation>
            <numerusform>%n geänderte Datei</numerusform>
            <numerusform>%n geänderte Dateien</numerusform>
        </translation>
    </message>
    <message>
        <source>Change</source>
        <comment>noun</comment>
        <translation>Änderung</translation>
    </message>
</context>
<context>
    <name>das::RunTarget</name>
    <message>
        <source>Stopping after the current step</source>
        <translation>Wird nach dem aktuellen Schritt angehalten</translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>%1 wird geändert: %2 von %3</translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation>Server werden gestartet</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Gruppe %1 von %2 wird gestartet</translation>
    </message>
</context>
<context>
    <name>das::SandboxBanner</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation>Die Sandbox ist bereit.</translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation>Sandbox öffnen</translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation>Diese Sandbox führt MariaDB und Subversion auf diesem Computer aus. Ihr Beispielpaket enthält keinen Server, daher benötigen die Knoten keine JAR-Dateien und können nicht starten.</translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation>Eigenen Cluster einrichten</translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the Cluster page.</source>
        <translation>Diese Sandbox läuft auf diesem Computer. Stellen Sie den Plan bereit und starten Sie dann die Knoten auf der Seite „Cluster“.</translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation>Sandbox wird gestartet...</translation>
    </message>
</context>
<context>
    <name>das::SavedPasswordChange</name>
    <message>
        <source>Save password</source>
        <translation>Passwort speichern</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Ersetzt das gespeicherte Passwort. Drücken Sie Strg+E, um es anzuzeigen.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Change the administrator password</source>
        <translation>Administratorpasswort ändern</translation>
    </message>
    <message>
        <source>Change the saved keystore password</source>
        <translation>Gespeichertes Keystore-Passwort ändern</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Neues Passwort</translation>
    </message>
    <message>
        <source>If the cluster has been started, change the password in its management console first. The previous password is kept with today&apos;s date.</source>
        <translation>Wenn der Cluster schon gestartet wurde, ändern Sie das Passwort zuerst in seiner Managementkonsole. Das vorherige Passwort bleibt mit dem heutigen Datum erhalten.</translation>
    </message>
    <message>
        <source>Enter the password that the keystore has now. The keystore is not changed, and the previous password is kept with today&apos;s date.</source>
        <translation>Geben Sie das aktuelle Passwort des Keystores ein. Der Keystore wird nicht geändert, und das vorherige Passwort bleibt mit dem heutigen Datum erhalten.</translation>
    </message>
    <message>
        <source>Change the cluster password</source>
        <translation>Cluster-Passwort ändern</translation>
    </message>
    <message>
        <source>The nodes get it with the next change, for which all of them must stop together. The previous password is kept with today&apos;s date.</source>
        <translation>Die Knoten erhalten es mit der nächsten Änderung, für die alle gemeinsam stoppen müssen. Das bisherige Passwort wird mit dem heutigen Datum aufbewahrt.</translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>Keystore password</source>
        <translation>Keystore-Passwort</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation>Kopiert das Passwort in die Zwischenablage.</translation>
    </message>
    <message>
        <source>Administrator &amp;password</source>
        <translation>Administrator&amp;passwort</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>Ändern...</translation>
    </message>
    <message>
        <source>Replaces the saved password. The previous one is kept.</source>
        <translation>Ersetzt das gespeicherte Passwort. Das vorherige bleibt erhalten.</translation>
    </message>
    <message>
        <source>Your own keystore, the cluster password, and JMX or other ports</source>
        <translation>Eigener Keystore, Cluster-Passwort sowie JMX und andere Ports</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Cluster-Passwort</translation>
    </message>
    <message>
        <source>It is generated on the Review page.</source>
        <translation>Es wird auf der Seite „Prüfen“ erzeugt.</translation>
    </message>
</context>
<context>
    <name>das::SecurityPage</name>
    <message>
        <source>Replace the password and the key that are the same in every download.</source>
        <translation>Ersetzen Sie das Passwort und den Schlüssel, die in jedem Download gleich sind.</translation>
    </message>
    <message>
        <source>Every download from WSO2 has the same administrator password and the same private key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed nodes keep theirs until you ask for a change.</source>
        <translation>Jeder Download von WSO2 hat dasselbe Administratorpasswort und denselben privaten Schlüssel, sodass jeder sie kennen kann. Für einen neuen Cluster generiert DAS Setup beides. Bereitgestellte Knoten behalten ihre bisherigen, bis Sie eine Änderung anfordern.</translation>
    </message>
    <message>
        <source>Needs a password</source>
        <translation>Benötigt ein Passwort</translation>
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
        <translation>{database} wird durch den jeweiligen Namen aus der Tabelle unten ersetzt.</translation>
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
        <translation>&amp;Treiber wählen...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>Der JDBC-Treiber (eine JAR-Datei). Produktpakete enthalten ihn nicht.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Host &amp;und Port verwenden</translation>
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
        <translation>URL bearbe&amp;iten</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>Wechsel zu Host und Port</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>JDBC-Treiber wählen</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java-Archive (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>Änderung des JDBC-Treibers</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation>Treiber: %1</translation>
    </message>
    <message>
        <source>The deployment can download the JDBC driver</source>
        <translation>Die Bereitstellung kann den JDBC-Treiber herunterladen</translation>
    </message>
    <message>
        <source>Driver, URL, separate users, another server</source>
        <translation>Treiber, URL, Benutzer, Server</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>optional: %1</translation>
    </message>
    <message>
        <source>A host, or a JDBC URL</source>
        <translation>Ein Host oder eine JDBC-URL</translation>
    </message>
    <message>
        <source>Add URL parameters</source>
        <translation>URL-Parameter hinzufügen</translation>
    </message>
</context>
<context>
    <name>das::SetupWizard</name>
    <message>
        <source>DAS Setup %1</source>
        <translation>DAS Setup %1</translation>
    </message>
    <message>
        <source>Sets up clusters of WSO2 DAS and EI Analytics.</source>
        <translation>Richtet Cluster aus WSO2 DAS und EI Analytics ein.</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Plan speichern &amp;unter...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>Hil&amp;fe</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>Über D&amp;AS Setup</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>Wie das &amp;System</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>Sprac&amp;he</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;Dunkel</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>&amp;Erscheinungsbild</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Nicht gespeichert</translation>
    </message>
    <message>
        <source>%1 - DAS Setup</source>
        <translation>%1 - DAS Setup</translation>
    </message>
    <message>
        <source>Stop after this node?</source>
        <translation>Nach diesem Knoten anhalten?</translation>
    </message>
    <message>
        <source>DAS Setup finishes the current step, and then closes. Running servers keep running.</source>
        <translation>DAS Setup beendet den aktuellen Schritt und schließt sich dann. Laufende Server laufen weiter.</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>&amp;Anhalten und schließen</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Fortfahren</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Neuer Cluster</translation>
    </message>
    <message>
        <source>&amp;Open cluster...</source>
        <translation>Cluster ö&amp;ffnen...</translation>
    </message>
    <message>
        <source>Open &amp;recent cluster</source>
        <translation>&amp;Zuletzt geöffnete Cluster</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>New cluster li&amp;ke this one</source>
        <translation>Neuer Cluster &amp;wie dieser</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>Cluster %1</translation>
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
        <translation>SQL zum Erstellen der Datenbanken</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Wählen Sie ein Produkt, um das SQL zu sehen.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Führen Sie es einmal als Benutzer aus, der Datenbanken erstellen darf. Es enthält kein Passwort.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>In die Zwischenablage kopiert.</translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>Über SSH</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Dieser Plan kann nicht über SSH bereitgestellt werden</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Auf %n Kno&amp;ten bereitstellen</numerusform>
            <numerusform>Auf %n Kno&amp;ten bereitstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>Ab %1 for&amp;tsetzen</translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Server können möglicherweise nicht starten oder nicht beitreten.</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Erstellt vor dem ersten Start fehlende Datenbanken und Tabellen. Dieser Computer muss den Datenbankserver erreichen.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Noch etwa %n Minute.</numerusform>
            <numerusform>Noch etwa %n Minuten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation>Datenbanken &amp;und Tabellen erstellen</translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation>Log an&amp;zeigen</translation>
    </message>
    <message>
        <source>The sample pack contains no server to start.</source>
        <translation>Das Beispielpaket enthält keinen Server, der gestartet werden kann.</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>SSH-Einstellungen ändern</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Geben Sie zuerst Adresse und Ordner jedes Knotens ein.</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>Diese K&amp;noten überspringen</translation>
    </message>
    <message>
        <source>Skip the host check</source>
        <translation>Host-Prüfung überspringen</translation>
    </message>
    <message>
        <source>The host check is skipped</source>
        <translation>Die Host-Prüfung wird übersprungen</translation>
    </message>
    <message>
        <source>Give up the removed nodes that cannot be reached</source>
        <translation>Entfernte Knoten aufgeben, die nicht erreichbar sind</translation>
    </message>
    <message>
        <source>Select this if their hosts are gone for good. Otherwise, each deployment tries to remove them.</source>
        <translation>Wählen Sie dies, wenn ihre Hosts endgültig weg sind. Andernfalls versucht jede Bereitstellung, sie zu entfernen.</translation>
    </message>
    <message>
        <source>Configure and start the nodes.</source>
        <translation>Konfigurieren und starten.</translation>
    </message>
    <message>
        <source>The hosts are not ready</source>
        <translation>Die Hosts sind nicht bereit</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Hosts werden geprüft</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>%1 auf %n Knoten bereitstellen?</numerusform>
            <numerusform>%1 auf %n Knoten bereitstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>These nodes are skipped: %1</source>
        <translation>Diese Knoten werden übersprungen: %1</translation>
    </message>
    <message>
        <source>Missing names of the cluster are added to /etc/hosts.</source>
        <translation>Fehlende Namen des Clusters werden in /etc/hosts eingetragen.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service.</source>
        <translation>Jeder Server wird ein systemd-Dienst.</translation>
    </message>
    <message>
        <source>What was done, and what comes next</source>
        <translation>Was getan wurde und was als Nächstes kommt</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>%n Knoten hat die Einstellungen des Plans</numerusform>
            <numerusform>%n Knoten haben die Einstellungen des Plans</numerusform>
        </translation>
    </message>
    <message>
        <source>Read the issues and their remedies on the Cluster page</source>
        <translation>Lesen Sie die Probleme und ihre Lösungen auf der Seite „Cluster“</translation>
    </message>
    <message>
        <source>Send a test event on the Cluster page</source>
        <translation>Senden Sie auf der Seite „Cluster“ ein Testereignis</translation>
    </message>
    <message>
        <source>With root or sudo, the deployment also changes the hosts</source>
        <translation>Mit root oder sudo ändert die Bereitstellung auch die Hosts</translation>
    </message>
    <message>
        <source>Some removed nodes cannot be reached</source>
        <translation>Einige entfernte Knoten sind nicht erreichbar</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>Trotzdem auf %n Kno&amp;ten bereitstellen</numerusform>
            <numerusform>Trotzdem auf %n Kno&amp;ten bereitstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Deploy the changes to %1?</source>
        <translation>Die Änderungen auf %1 bereitstellen?</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>%n Änderung auf %1 bereitstellen?</numerusform>
            <numerusform>%n Änderungen auf %1 bereitstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart one server at a time</source>
        <translation>Server einzeln neu starten</translation>
    </message>
    <message>
        <source>Select this only if the cluster cannot pause. It can damage Spark and the search index.</source>
        <translation>Wählen Sie dies nur, wenn der Cluster nicht pausieren kann. Es kann Spark und den Suchindex beschädigen.</translation>
    </message>
    <message>
        <source>The cluster keeps running</source>
        <translation>Der Cluster läuft weiter</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes</source>
        <translation>Der Cluster pausiert für einige Minuten</translation>
    </message>
    <message>
        <source>Stops after the current step. Servers that have stopped for a restart start again first.</source>
        <translation>Hält nach dem aktuellen Schritt an. Server, die für einen Neustart gestoppt wurden, starten zuvor wieder.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>Set up a WSO2 analytics cluster, change it safely, and see that it works.</source>
        <translation>Einen WSO2-Analytics-Cluster einrichten, sicher ändern und sehen, dass er funktioniert.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Neuer Cluster</translation>
    </message>
    <message>
        <source>Enter the hosts and databases, test them, and deploy.</source>
        <translation>Hosts und Datenbanken eingeben, testen und den Cluster bereitstellen.</translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation>Lokal &amp;ausprobieren</translation>
    </message>
    <message>
        <source>Explore a sample cluster. No other host is needed.</source>
        <translation>Einen Beispielcluster erkunden. Kein weiterer Host ist nötig.</translation>
    </message>
    <message>
        <source>Your clusters</source>
        <translation>Ihre Cluster</translation>
    </message>
    <message>
        <source>&amp;Return to the open cluster</source>
        <translation>&amp;Zurück zum geöffneten Cluster</translation>
    </message>
    <message>
        <source>&amp;Open a saved cluster...</source>
        <translation>Ges&amp;peicherten Cluster öffnen...</translation>
    </message>
    <message>
        <source>Stopped at step %1</source>
        <translation>Bei Schritt %1 unterbrochen</translation>
    </message>
    <message>
        <source>New cluster like this one</source>
        <translation>Neuer Cluster wie dieser</translation>
    </message>
    <message>
        <source>New cluster like %1</source>
        <translation>Neuer Cluster wie %1</translation>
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
    <message>
        <source>Pending changes</source>
        <translation>Offene Änderungen</translation>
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
        <translation>Ereignisspeicher</translation>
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
        <source>Synchronizer</source>
        <translation>Synchronizer</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>Sicherheit</translation>
    </message>
    <message>
        <source>Review and deploy</source>
        <translation>Prüfen, bereitstellen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
</context>
<context>
    <name>das::UndoTarget</name>
    <message>
        <source>Undo the last deployment</source>
        <translation>Letzte Bereitstellung rückgängig machen</translation>
    </message>
    <message>
        <source>Undo the last deployment of %1?</source>
        <translation>Letzte Bereitstellung von %1 rückgängig machen?</translation>
    </message>
    <message>
        <source>&amp;Undo deployment</source>
        <translation>Berei&amp;tstellung rückgängig machen</translation>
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
        <translation>%1 (Sie können fortfahren)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>Zurü&amp;ck</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Beheben Sie %n Fehler, um fortzufahren</numerusform>
            <numerusform>Beheben Sie %n Fehler, um fortzufahren</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>&amp;Weiter: %1</translation>
    </message>
</context>
<context>
    <name>das::WizardPages</name>
    <message>
        <source>Incomplete</source>
        <translation>Unvollständig</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
</context>
<context>
    <name>node.sh</name>
    <message>
        <source>%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: &apos;%1&apos;</source>
        <translation>%1 gehört %2, aber der Server läuft als %3. Um den Eigentümer zu ändern, führen Sie aus: chown -R %3: &apos;%1&apos;</translation>
    </message>
    <message>
        <source>%1 belongs to root, so the server will run as root: give the folder to another user with chown -R</source>
        <translation>%1 gehört root, daher wird der Server als root laufen: Übergeben Sie den Ordner mit chown -R an einen anderen Benutzer</translation>
    </message>
    <message>
        <source>%1 cannot be run by %2</source>
        <translation>%1 kann von %2 nicht ausgeführt werden</translation>
    </message>
    <message>
        <source>%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan</source>
        <translation>%1 kann nicht geschrieben werden: Machen Sie die Datei beschreibbar, oder tragen Sie die Namen ins DNS ein und setzen Sie ssh.manageHostsFile im Plan auf false</translation>
    </message>
    <message>
        <source>%1 does not resolve</source>
        <translation>%1 lässt sich nicht auflösen</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place</source>
        <translation>%1 existiert, aber Spark braucht dort einen symbolischen Link auf %2: Verschieben Sie es an einen anderen Ort</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder</source>
        <translation>%1 existiert, aber Spark braucht dort einen symbolischen Link auf %2: Verschieben Sie es an einen anderen Ort, oder geben Sie allen Analyzern denselben Installationsordner</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but %3 MB are needed: free some disk space</source>
        <translation>%1 hat %2 MB frei, aber %3 MB werden benötigt: Geben Sie Speicherplatz frei</translation>
    </message>
    <message>
        <source>%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts</source>
        <translation>%1 heißt auf diesem Host %2, im Plan aber %3: Korrigieren Sie die Rückwärtsauflösung im DNS oder in /etc/hosts</translation>
    </message>
    <message>
        <source>%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan</source>
        <translation>%1 ist deaktiviert, und eine Bereitstellung aktiviert die Unit. Damit sie deaktiviert bleibt, setzen Sie ssh.service im Plan auf false</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 fehlt</translation>
    </message>
    <message>
        <source>%1 is on a read-only file system: make it writable</source>
        <translation>%1 liegt auf einem schreibgeschützten Dateisystem: Machen Sie es beschreibbar</translation>
    </message>
    <message>
        <source>%1 is version %2, but the server needs %3</source>
        <translation>%1 hat die Version %2, aber der Server braucht %3</translation>
    </message>
    <message>
        <source>%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan</source>
        <translation>%1 führt zu einem anderen Server in %2, der diesen Link brauchen könnte: Wählen Sie im Plan einen anderen symbolischen Link für Spark</translation>
    </message>
    <message>
        <source>%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used</source>
        <translation>%1 darf %2 nicht anlegen: Wählen Sie einen anderen Installationsordner, oder geben Sie den Benutzer ein, der die Server ausführt, damit sudo verwendet wird</translation>
    </message>
    <message>
        <source>%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that</source>
        <translation>%1 darf %2 nicht verwenden und kann diesen Server daher nicht starten, stoppen oder neu starten: Verwenden Sie dafür sudo</translation>
    </message>
    <message>
        <source>%1 may not write in %2: make this user the owner of that folder</source>
        <translation>%1 darf nicht in %2 schreiben: Machen Sie diesen Benutzer zum Eigentümer des Ordners</translation>
    </message>
    <message>
        <source>%1 names, such as %2, do not resolve</source>
        <translation>%1 Namen, zum Beispiel %2, lassen sich nicht auflösen</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts</source>
        <translation>%1 wird auf diesem Host zu %2 aufgelöst, ist im Plan aber %3: Korrigieren Sie /etc/hosts</translation>
    </message>
    <message>
        <source>%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit</source>
        <translation>%1 startet diesen Server und bleibt unverändert, enthält aber diese Optionen des Knotens nicht: %2. Fügen Sie sie der Unit hinzu</translation>
    </message>
    <message>
        <source>%1 will belong to root, so the server will run as root: choose another user with --owner, or with &quot;Run servers as&quot;</source>
        <translation>%1 wird root gehören, daher wird der Server als root laufen: Wählen Sie mit --owner oder mit „Server ausführen als“ einen anderen Benutzer</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, and that the host is running</source>
        <translation>%1:%2 antwortet nicht (%3): Prüfen Sie die Firewall und ob der Host läuft</translation>
    </message>
    <message>
        <source>%1:%2 refuses connections (%3): start that service, or correct the plan</source>
        <translation>%1:%2 lehnt Verbindungen ab (%3): Starten Sie diesen Dienst, oder korrigieren Sie den Plan</translation>
    </message>
    <message>
        <source>Java is missing</source>
        <translation>Java fehlt</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first</source>
        <translation>Spark braucht den symbolischen Link %1, aber %2 kann %3 nicht als Ordner öffnen: Korrigieren Sie das zuerst</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable</source>
        <translation>Spark braucht den symbolischen Link %1, aber root kann nicht in %2 schreiben: Machen Sie diesen Ordner beschreibbar</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1: run as root first: %2</source>
        <translation>Spark braucht den symbolischen Link %1: Führen Sie zuerst als root aus: %2</translation>
    </message>
    <message>
        <source>add each name to DNS or /etc/hosts, for example with the line &quot;%1&quot;</source>
        <translation>Tragen Sie jeden Namen ins DNS oder in /etc/hosts ein, zum Beispiel mit der Zeile „%1“</translation>
    </message>
    <message>
        <source>connections to other hosts were not tested: install bash or nc</source>
        <translation>Verbindungen zu anderen Hosts wurden nicht getestet: Installieren Sie bash oder nc</translation>
    </message>
    <message>
        <source>create the user %1: it does not exist on this host</source>
        <translation>Legen Sie den Benutzer %1 an: Er existiert auf diesem Host nicht</translation>
    </message>
    <message>
        <source>deploy with sudo and without &quot;ssh.service&quot;: false, or add %1 to KillExcludeUsers in logind.conf</source>
        <translation>Stellen Sie mit sudo und ohne &quot;ssh.service&quot;: false bereit, oder fügen Sie %1 zu KillExcludeUsers in logind.conf hinzu</translation>
    </message>
    <message>
        <source>getent is missing: names and addresses, including the name of this host, were not looked up</source>
        <translation>getent fehlt: Namen und Adressen, auch der Name dieses Hosts, wurden nicht nachgeschlagen</translation>
    </message>
    <message>
        <source>install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan</source>
        <translation>Installieren Sie ein passendes JDK, und setzen Sie JAVA_HOME für diesen Benutzer oder javaHome im Plan</translation>
    </message>
    <message>
        <source>ps is missing: install procps. Otherwise the launcher may start a second server</source>
        <translation>ps fehlt: Installieren Sie procps. Sonst kann das Startskript einen zweiten Server starten</translation>
    </message>
    <message>
        <source>set javaHome in the plan to %1, which has a suitable version</source>
        <translation>Setzen Sie javaHome im Plan auf %1, das eine passende Version hat</translation>
    </message>
    <message>
        <source>systemd-logind kills the processes of this user at logout, and the server has no systemd unit</source>
        <translation>systemd-logind beendet die Prozesse dieses Benutzers beim Abmelden, und der Server hat keine systemd-Unit</translation>
    </message>
    <message>
        <source>the SVN client needs %1/.subversion, which %2 cannot create: create it for this user</source>
        <translation>Der SVN-Client braucht %1/.subversion, das %2 nicht anlegen kann: Legen Sie es für diesen Benutzer an</translation>
    </message>
    <message>
        <source>the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run &quot;svn relocate OLD-URL %1&quot; as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead</source>
        <translation>Die Subversion-URL ändert sich, aber der Server würde das alte Repository weiter verwenden. Stoppen Sie alle Server, und kopieren Sie das Repository mit svnadmin dump und load an seinen neuen Ort. Führen Sie dann „svn relocate OLD-URL %1“ als %2 in %3 aus, und stellen Sie erneut bereit. Für einen neuen Pfad im selben Repository verwenden Sie stattdessen svn move und svn switch</translation>
    </message>
    <message>
        <source>the checks could not be run as %1</source>
        <translation>Die Prüfungen konnten nicht als %1 ausgeführt werden</translation>
    </message>
    <message>
        <source>the clock differs by %1 s from that of the deploying computer: use one time server for all hosts</source>
        <translation>Die Uhr weicht um %1 s von der des bereitstellenden Computers ab: Verwenden Sie einen Zeitserver für alle Hosts</translation>
    </message>
    <message>
        <source>the clock is not synchronized: run an NTP client on this host and on all other nodes</source>
        <translation>Die Uhr ist nicht synchronisiert: Betreiben Sie einen NTP-Client auf diesem Host und auf allen anderen Knoten</translation>
    </message>
    <message>
        <source>the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile</source>
        <translation>Die Ereignis-Ports bleiben offen, wenn %1 den Server selbst startet: Nur die Unit von DAS Setup schließt sie, ab systemd 231 und ohne EnvironmentFile</translation>
    </message>
    <message>
        <source>the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan</source>
        <translation>Die Heap-Größe beträgt %1 MB, aber dieser Host hat %2 MB: Erweitern Sie den Arbeitsspeicher, oder setzen Sie im Plan eine kleinere Heap-Größe</translation>
    </message>
    <message>
        <source>this host cannot resolve its own name: add the line &quot;%1&quot; to /etc/hosts</source>
        <translation>Dieser Host kann seinen eigenen Namen nicht auflösen: Fügen Sie die Zeile „%1“ zu /etc/hosts hinzu</translation>
    </message>
    <message>
        <source>this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment</source>
        <translation>Dieser Server ist schon gelaufen, und seine Dashboards werden in der gemeinsamen Registry nicht erscheinen: Sichern Sie die benötigten, und fügen Sie sie nach der Bereitstellung wieder hinzu</translation>
    </message>
    <message>
        <source>this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf</source>
        <translation>Dieser Benutzer kann nur %1 Dateien öffnen: Erhöhen Sie nofile in /etc/security/limits.conf auf mindestens 4096</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself</source>
        <translation>Spark braucht den symbolischen Link %1, aber ein anderer Benutzer kann ändern, wohin %2 führt: Erstellen Sie den Link selbst</translation>
    </message>
    <message>
        <source>root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself</source>
        <translation>root übergibt %1 nicht an %2, weil ein anderer Benutzer diesen Pfad ändern kann: Entfernen Sie den leeren Ordner oder ändern Sie seinen Besitzer selbst</translation>
    </message>
    <message>
        <source>%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts</source>
        <translation>%1 ist im Plan die Adresse dieses Knotens, lässt sich aber auf diesem Host nicht auflösen: Tragen Sie sie im DNS oder in /etc/hosts ein</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): %4. Check the address and the network</source>
        <translation>%1:%2 ist nicht erreichbar (%3): %4. Prüfen Sie die Adresse und das Netzwerk</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts</source>
        <translation>%1:%2 ist nicht erreichbar (%3): Der Name lässt sich nicht zu einer IPv4-Adresse auflösen. Tragen Sie ihn im DNS oder in /etc/hosts ein</translation>
    </message>
    <message>
        <source>port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan</source>
        <translation>Port %1 wird von einem anderen Programm verwendet: %2 braucht ihn. Beenden Sie das Programm oder wählen Sie im Plan einen anderen Port</translation>
    </message>
    <message>
        <source>the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan</source>
        <translation>Die Ports %1 werden von anderen Programmen verwendet: Beenden Sie diese oder geben Sie diesem Knoten im Plan einen anderen Port-Offset</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space</source>
        <translation>%1 hat %2 MB frei, aber die Rollen dieses Knotens brauchen %3 MB: Geben Sie Speicherplatz frei</translation>
    </message>
    <message>
        <source>the heap needs %1 MB and Spark&apos;s executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf</source>
        <translation>der Heap braucht %1 MB und die Executors von Spark %2 MB, aber dieser Host hat %3 MB: Erweitern Sie den Arbeitsspeicher, oder verringern Sie spark.worker.memory und spark.executor.memory in spark-defaults.conf</translation>
    </message>
    <message>
        <source>the server may use %1 MB of this host&apos;s %2 MB: leave 1 GB for Java itself and the system</source>
        <translation>der Server darf %1 MB der %2 MB dieses Hosts verwenden: Lassen Sie 1 GB für Java selbst und das System</translation>
    </message>
    <message>
        <source>this host does not have the address %1: correct the address of this node in the plan</source>
        <translation>Dieser Host hat nicht die Adresse %1: Korrigieren Sie die Adresse dieses Knotens im Plan</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan</source>
        <translation>%1 schließt die Ereignisports beim Start des Servers nicht mehr: Um das beizubehalten, setzen Sie cluster/closeEventPorts im Plan</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan</source>
        <translation>%1:%2 antwortet nicht (%3): Prüfen Sie die Firewall, oder testen Sie die Verbindung, um den Plan zu aktualisieren</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 würde den anderen Knoten bekannt gegeben</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Ein Dashboard-Knoten führt keine Receiver, Analyzer oder Indexer aus</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>SVN-Clientbibliothek</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Alle Knoten teilen sich eine Konfigurations-Registry</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Alle Knoten teilen sich eine Governance-Registry</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Binärereignisse</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Binärereignisse, hier ungenutzt</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>Beide Knoten, wie in der Anleitung von WSO2</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE liegt in HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO liegt in HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Eigener Ordner für jeden Mandanten</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Eingebettetes Kerberos, falls aktiviert</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>Eingebettetes LDAP, falls aktiviert</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Jeder Knoten checkt die Artefakte aus</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Jeder andere Knoten des Clusters</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Nur ein Knoten committet</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA-Ereignissynchronisierung</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA-Management</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, über sein ZooKeeper-Quorum</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE liegt in HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Erfordert einen Storm-Cluster</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Der erste aktivierte Modus gilt, und HA steht weiter hinten</translation>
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
        <translation>Port-Offset, für mehrere Knoten auf einem Host</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Ein Receiver ist aktiv, der andere im Standby</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Ein Modus muss aktiviert sein</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Derselbe Pfad zum Installationsordner auf jedem Knoten</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>Der HA-Modus unterstützt zwei Receiver</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Lädt die HBase-Datenquelle</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Lädt die HDFS-Datenquelle</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark-Anwendungsseite</translation>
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
        <translation>JDBC-Treiber, über den symbolischen Link</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Hinzugefügte OSGi-Bundles, über den symbolischen Link</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Datenordner, über den symbolischen Link</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Die OSGi-Bundles des Servers, über den symbolischen Link</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Die Bibliotheken des Servers, über den symbolischen Link</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark-Verlaufsseite</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark-Master (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark-Master-Seite</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark-Master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Konfiguration, über den symbolischen Link</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Konfiguration, über den symbolischen Link. Der Launcher hat Vorrang vor load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>Spark startet, sobald so viele Master laufen</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark-Worker-Seite</translation>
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
        <translation>SVN-Clientbibliothek (SVNKit)</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Das Subversion-Passwort</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>Die Adresse, die dieser Knoten den anderen bekannt gibt</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Die Analyzer bilden einen eigenen Spark-Cluster</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Artefakte liegen in Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>Die Datenquelle des Ereignisspeichers</translation>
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
        <translation>Die Mitgliederliste erfordert wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>Hostname der Managementkonsole</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>Hostname für Benutzer und Clients</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>Port für Clustermitglieder, ohne Port-Offset</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>Die gemeinsame Registry</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>Die gemeinsame Registry. Ihre cacheId ist Benutzer@URL der Datenbank</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>Der ursprüngliche Port 11000 ist auch der des Spark-Workers</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Gemeinsame Benutzer und Rollen</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift-Authentifizierung, falls aktiviert</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift-Ereignisse</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift-Ereignisse, hier ungenutzt</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>Aktiviert das Clustering</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Benutzer und Rollen liegen in der gemeinsamen Datenbank</translation>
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
        <source>Address for state requests of the other receiver</source>
        <translation>Adresse für Zustandsabfragen des anderen Receivers</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Adresse für die Ereignissynchronisierung mit dem anderen Receiver</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Aktiviert oder deaktiviert den Deployment Synchronizer</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Speichert den Zustand der Ereignisverarbeitung</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>Der Server wartet auf so viele Knoten</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE liegt in einer Datenbank</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO liegt in einer Datenbank</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>Das ZooKeeper-Quorum von HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE liegt in einer Datenbank</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Besteht aus Benutzer und URL der Datenbank</translation>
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
        <translation>Die gemeinsame Konfigurations-Registry</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>Die Datenbank der Konfigurations-Registry</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>Die Klasse des JDBC-Treibers</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>Der JDBC-Treiber</translation>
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
        <source>The port of the ZooKeeper quorum</source>
        <translation>Der Port des ZooKeeper-Quorums</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>Der Benutzer der Datenbank</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Wie die lokale Konfigurations-Registry ersetzt wird</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Wie die lokale Governance-Registry ersetzt wird</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Testabfrage für diesen Datenbanktyp</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>Der Znode von HBase in ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>Der Pfad der Konfigurations-Registry</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>Die JDBC-URL</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server unterstützt nur einen gruppierten Index pro Tabelle</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Schnellere Aktualisierungen ab PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>Der Arbeitsspeicher, den der Server höchstens belegen darf</translation>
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
        <translation>die Cluster-Domäne</translation>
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
        <translation>das Mitgliedschaftsschema</translation>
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
        <translation>die Verwendung eines Ordners pro Mandant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>der Benutzerspeicher</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>die Verwendung von Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>der Speichertyp</translation>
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
        <translation>Clients bleiben beim anderen Receiver, während dieser startet</translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation>Löscht alte Ereignisse um Mitternacht</translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation>Löscht alte Ereignisse</translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation>Im Modus REMOTE meldet sich die Daten-API als Administrator an</translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation>Links verwenden den Port des Load Balancers</translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation>Bereinigt alle Tabellen</translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation>Bereinigt nur Rohereignisse und behält die Zusammenfassungen</translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation>Das Administratorpasswort für den ersten Start. Danach lässt es sich nur noch in der Managementkonsole ändern</translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation>Der Alias des Clusterschlüssels</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation>Der Keystore des Clusters</translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation>Die Anzahl der Tage, die Ereignisse aufbewahrt werden</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>Das Passwort des Cluster-Keystores</translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation>Das Portal ruft sich selbst über den Load Balancer auf</translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation>Der Speicher erstellt InnoDB-Tabellen</translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation>die Failover-Zeit</translation>
    </message>
    <message>
        <source>The BPMN dashboards call their own server</source>
        <translation>Die BPMN-Dashboards rufen ihren eigenen Server auf</translation>
    </message>
    <message>
        <source>The BPMN dashboards sign in as the administrator</source>
        <translation>Die BPMN-Dashboards melden sich als Administrator an</translation>
    </message>
    <message>
        <source>The configuration folder, for Spark&apos;s executors</source>
        <translation>Der Konfigurationsordner, für die Executors von Spark</translation>
    </message>
    <message>
        <source>With fewer threads, Spark&apos;s driver can hang</source>
        <translation>Mit weniger Threads kann der Spark-Driver hängen bleiben</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Statistiken von API Manager</translation>
    </message>
    <message>
        <source>The nodes follow a failover of the NameNode</source>
        <translation>Die Knoten folgen einem Failover des NameNode</translation>
    </message>
    <message>
        <source>The pool replaces connections that a failure of the database has broken</source>
        <translation>Der Pool ersetzt Verbindungen, die ein Ausfall der Datenbank unterbrochen hat</translation>
    </message>
    <message>
        <source>Machine learner (H2O), if enabled</source>
        <translation>Machine Learner (H2O), falls aktiviert</translation>
    </message>
    <message>
        <source>A port for event sync that is free on this host</source>
        <translation>Ein Port für die Ereignissynchronisierung, der auf diesem Host frei ist</translation>
    </message>
    <message>
        <source>A port for state requests that is free on this host</source>
        <translation>Ein Port für Zustandsabfragen, der auf diesem Host frei ist</translation>
    </message>
    <message>
        <source>All nodes must have one time zone</source>
        <translation>Alle Knoten müssen dieselbe Zeitzone haben</translation>
    </message>
    <message>
        <source>Spark&apos;s executors must have the time zone of the servers</source>
        <translation>Die Executors von Spark müssen die Zeitzone der Server haben</translation>
    </message>
    <message>
        <source>A setting of the connection pool</source>
        <translation>Eine Einstellung des Verbindungspools</translation>
    </message>
    <message>
        <source>Spark&apos;s default codec fails if /tmp is mounted with noexec</source>
        <translation>Der Standardcodec von Spark schlägt fehl, wenn /tmp mit noexec eingehängt ist</translation>
    </message>
    <message>
        <source>H2O reads and writes files without a sign-in. Only deep learning needs it</source>
        <translation>H2O liest und schreibt Dateien ohne Anmeldung. Nur Deep Learning braucht es</translation>
    </message>
    <message>
        <source>Hazelcast&apos;s HTTP and memcache interfaces have no sign-in</source>
        <translation>Die HTTP- und Memcache-Schnittstellen von Hazelcast haben keine Anmeldung</translation>
    </message>
    <message>
        <source>Only nodes with this password can join the cluster</source>
        <translation>Nur Knoten mit diesem Passwort können dem Cluster beitreten</translation>
    </message>
    <message>
        <source>Only nodes with this password can use Spark</source>
        <translation>Nur Knoten mit diesem Passwort können Spark nutzen</translation>
    </message>
    <message>
        <source>Passwords from other hosts must not travel over plain HTTP</source>
        <translation>Passwörter von anderen Hosts dürfen nicht über unverschlüsseltes HTTP gehen</translation>
    </message>
    <message>
        <source>Spark&apos;s REST server runs programs without a sign-in</source>
        <translation>Der REST-Server von Spark führt Programme ohne Anmeldung aus</translation>
    </message>
    <message>
        <source>Spark&apos;s other pages answer only this host</source>
        <translation>Die anderen Spark-Seiten antworten nur diesem Host</translation>
    </message>
    <message>
        <source>The cluster does not use remote JMX</source>
        <translation>Der Cluster nutzt kein entferntes JMX</translation>
    </message>
    <message>
        <source>The cluster password, from which a new node gets its own</source>
        <translation>Das Cluster-Passwort, aus dem ein neuer Knoten seine eigenen erhält</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s application shows the keystore password to everyone</source>
        <translation>Die Seite der Spark-Anwendung zeigt jedem das Keystore-Passwort</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s master could end the application without a sign-in</source>
        <translation>Die Seite des Spark-Masters könnte die Anwendung ohne Anmeldung beenden</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS)</source>
        <translation>Binäre Anmeldung (TLS)</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS), unused here</source>
        <translation>Binäre Anmeldung (TLS), hier ungenutzt</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS)</source>
        <translation>Thrift-Anmeldung (TLS)</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS), unused here</source>
        <translation>Thrift-Anmeldung (TLS), hier ungenutzt</translation>
    </message>
</context>
</TS>
