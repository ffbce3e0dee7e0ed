<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="es" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 no tiene «home» en el que escribir; indíquelo o cree paquetes</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>el plan no tiene nodos</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>no hay ningún nodo «%1» en el plan</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: se deshizo un apply interrumpido</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>no se escribió nada; detenga el servidor o use --yes</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>copia de seguridad: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>Todos los nodos de este equipo están al día</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>errores: %1, advertencias: %2, sugerencias: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: «%1» no es compatible; `das-setup products` muestra los compatibles</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: no se indica ninguna distribución del producto; indique su zip o su carpeta desempaquetada</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: no se escribió nada en %2</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: no existe la prueba %1; use %2</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n archivo</numerusform>
            <numerusform>%1  %2  %n archivos</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>se modificó después de escribirse</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>no se cambió nada; --force restaura los archivos anteriores y guarda los modificados en la copia de seguridad</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>No hay nada que restaurar</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: «%1» no es compatible; `das-setup products` muestra los compatibles</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: «%1» no se conoce; use fully-distributed, minimum-ha o custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 no está disponible como %2; use %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: la distribución de ejemplo es %1; omita --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>otros usuarios pueden leer o cambiar este archivo; ejecute chmod 600 sobre él</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>debe ser un objeto {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: debe ser un texto entre comillas</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: aparece dos veces</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Esperando al depósito de claves del escritorio; puede que haya que desbloquearlo.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>se necesita %1: indíquela con --secrets ARCHIVO, en %2, o en un terminal cuando se pida</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: «%1» no tiene la forma NODO=ARCHIVO con un nodo del plan</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: «%1» no indica ningún archivo</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>Configura un clúster de WSO2 DAS o EI Analytics.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>Plan que se abrirá.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>Guarda una imagen de cada página y termina.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: no existe esa carpeta; desempaquete antes la distribución en ella</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>cambió después de calcular los cambios; revíselos de nuevo</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 y %2 escribirían aquí los dos; dé a cada uno su propia carpeta de instalación</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>detenido; no se escribió nada</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>no es una lista de das-setup</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>no se puede escribir un nombre de archivo con salto de línea; cámbielo</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>no se puede eliminar</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 no tiene la forma ARCHIVO//XPATH,false; corrija la línea o elimínela</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 apunta a %2, que no está en la distribución; ciphertool.sh se detendría a la mitad. Corrija la línea o elimínela</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>la ruta de %1 no se puede comprobar; escriba una que baje hasta el elemento paso a paso</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>la ruta de %1 no encuentra nada en %2; ciphertool.sh se detendría a la mitad. Corrija la línea o elimínela</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 no tiene línea en cipher-text.properties: el propio alias pasaría a ser la contraseña. Añada una o elimine el alias</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 no tiene línea en cipher-tool.properties y ciphertool.sh se detendría ahí. Añada una o elimine la contraseña</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>contiene más de %1 alias y no se puede comprobar</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 no está en la distribución; la línea de arranque cumple su función</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 no está en la distribución; en el nodo, establezca en él: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 contiene %2 contraseñas ya cifradas; se dejaron como están. Una contraseña que haya cambiado se pasa a ciphertool.sh -Dchange</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 contiene ${, que el producto sustituiría; elija una contraseña que no lo contenga</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 contiene un salto de línea u otro carácter que los archivos no admiten; elija una contraseña sin él</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>la contraseña de %1 está vacía y Secure Vault no puede guardarla; elija una o prescinda de Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>la contraseña de %1 contiene ], por donde ciphertool.sh la cortaría; elija una sin ese carácter o prescinda de Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>supera los %1 MB; ningún archivo de configuración es tan grande</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>contiene un byte NUL; no es un archivo de texto</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>la clave %1 aparece varias veces, en las líneas %2; deje solo una</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>un archivo de propiedades solo tiene claves y valores</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>no se indica ninguna clave</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>falta la clave %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 aparece varias veces, en las líneas %2; deje solo una</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 no es un nombre de variable</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>no contiene ningún comando java que inicie %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 no es una opción de Java como -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>no tiene ninguna línea que empiece por %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>un script de shell solo tiene variables y opciones de Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>las comillas de %1 no dejan claro qué forma parte de su valor</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>el nuevo valor de %1 contiene un fin de línea</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>la codificación %1 no es compatible; guarde el archivo como UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>los bytes no son %1; corrija el archivo o la codificación que declara</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>dos cambios se solapan o uno queda fuera del texto</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>la codificación %1 no incluye un carácter que hay que escribir</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>tiene un tipo de documento con subconjunto interno, que no se puede editar con seguridad; quítelo</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>tiene una etiqueta con más de %1 atributos</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 coincide en %2 lugares, en las líneas %3; deje solo uno</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>nada coincide con %1; lo que hay es %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>nada coincide con %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 no es hermano de %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>lo que se va a escribir no coincide con %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>la ruta %1 debe indicar un elemento</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>un archivo XML no tiene opciones de Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>el nuevo valor contiene un carácter que XML no admite</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>el XML que se va a insertar contiene, en un nombre, un comentario o una sección CDATA, caracteres que la codificación del archivo no incluye</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>el elemento %1 contiene texto y no admite otro elemento dentro</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>el XML que se va a insertar contiene un byte NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>el XML que se va a insertar %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>no es XML bien formado: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>no es XML bien formado: &amp; no inicia ninguna entidad conocida; en un texto se escribe &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>tiene más de %1 niveles de elementos</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>tiene atributos que no están escritos en la etiqueta</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>el final de la ruta</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>un nombre de elemento</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>un valor entre comillas</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>una comilla de cierre</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>un nombre</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>la ruta %1 es incorrecta: se esperaba %2 en la columna %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>el elemento %1 contiene elementos y no admite texto</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: con Secure Vault, ciphertool.sh pide la contraseña del almacén de claves en cada host, y también cada arranque, y los playbooks no pueden responder; exporte los paquetes y siga el runbook, o desactive Secure Vault</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>el id de nodo «%1» no puede dar nombre a un archivo; use letras, dígitos y -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>dos nodos se llaman «%1»; dé a cada uno su propio id</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>aquí hay %1 libres, pero las distribuciones completas de todos los nodos (%2) necesitan %3; libere espacio o elija otra carpeta</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>no se puede crear</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>no se puede escribir en ella: %1; elija otra carpeta</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>no se puede crear</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>estorba y no es una carpeta; elimínelo o elija otra carpeta</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>estorba y no es un archivo; elimínelo o elija otra carpeta</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>no se puede escribir: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>cambió después de leerse; empiece de nuevo</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>es una carpeta; las distribuciones completas se crean a partir de un zip: indique en «source» el zip de la distribución tal como se descargó, o escriba paquetes con los archivos cambiados</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>no se puede incluir en un zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>no se puede leer</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>no se puede escribir</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>las opciones de la URL</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>la clase del controlador</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>el uso de Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>en %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>en otros %1</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2 es «%3», pero «%4» %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Escriba «%1» ahí, o en todos los demás lo que pone aquí</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>«%1» no es un valor que pueda contener un plan</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>El producto tampoco lo aceptaría, o lo completa al arrancar.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Corríjalo ahí o introdúzcalo en el plan</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 no incluye a %2 (%3) como miembro</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>Solo encuentra ese nodo a través de otros.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>No incluye ningún otro nodo.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>Añada el miembro</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 incluye el miembro %2, que no es ninguna de las instalaciones</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>No se indicó su instalación o la dirección es incorrecta.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importe también su instalación o elimine el miembro</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 se incluye a sí mismo, %2, como miembro</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>En esa dirección no se encuentra ningún otro nodo.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Incluya los demás nodos en su lugar</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 hace commit, y %2 también</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Si dos hacen commit, se sobrescriben entre sí.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Ponga AutoCommit a false en todos menos uno</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 es H2, un archivo exclusivo de ese nodo</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Ningún otro nodo ve lo que contiene.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: la URL de %2 aún contiene un marcador de la guía</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: la URL de %2 no tiene la forma jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Un plan admite un solo servidor MySQL.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Escriba el valor que le corresponde</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Corríjala o introduzca la base de datos en el plan</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: una URL o un usuario de %2 se guarda en Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>En el archivo solo está su alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Introdúzcalo en el plan</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: la URL de %2 contiene una contraseña</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>El plan la omite.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Quítela de la URL; tiene su propio lugar</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 usa la fuente de datos «%3», que no existe</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Puede que esté en un comentario o tenga otro nombre.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Indique una fuente de datos que exista</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 no indica ninguna fuente de datos</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>El elemento no existe o está escrito de otra manera.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>Indique una fuente de datos; `das-setup diff` muestra dónde</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 guarda %2 en su propia base de datos</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>«%1» es la que usa el registro de este nodo.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Indique la fuente de datos que comparten todos los nodos</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: ningún almacén usa la fuente de datos %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Los eventos no van a HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Indíquela en analytics-config.xml o elimínela</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 funciona en modo HA, pero no es receptor</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Puede quitarle el papel activo a un receptor.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Desactive ahí el modo HA</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 funciona en modo HA, igual que otros dos receptores</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Publica cada evento una vez más.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 es un receptor sin modo HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>No hay ningún modo activado. Cada receptor publica entonces todos los eventos.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>El modo «%1» es el primero activado y solo cuenta el primero. Cada receptor publica entonces todos los eventos.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Active el modo HA y ninguno antes que él</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 no tiene %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Está en toda distribución de %1.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Cópielo de la distribución</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 aparece dos veces</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>El producto lee el de la línea %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Elimine el otro</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 define dos veces la fuente de datos %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>La primera está en %1, línea %2. El servidor no carga entonces más fuentes de datos.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Elimine una de ellas</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 no está separado de su valor</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>La línea entera se toma por un nombre que nada consulta.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Ponga un espacio después de %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>Lo que hace %1 figura en su línea de arranque, que no está en la instalación; se toma por %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Un nodo que arranca sin opciones lo hace todo.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Corrija los roles en el plan</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 es %2 recién desempaquetado</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>No hay nada de clúster configurado en él.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Configúrelo o déjelo fuera</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>su propio registro</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>el almacén de usuarios</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>el registro montado</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>las métricas</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>los datos procesados</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>no es una carpeta; indique la carpeta de instalación de un nodo</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>es %1, pero las instalaciones anteriores son %2; un clúster tiene un solo producto</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>se indica dos veces</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 no monta %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Reserva esa parte del registro para sí mismo.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>Añada el montaje; `das-setup diff` lo muestra</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: el montaje de %2 no lleva a ninguna base de datos</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Dé a ambos el mismo nombre. Lo que el nodo haya escrito entretanto en su propio registro se queda ahí</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Ningún remoteInstance con dbConfig tiene el id «%1».</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Ningún dbConfig con dataSource tiene el nombre «%1».</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: el cacheId no es el usuario y la URL de %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>Junto a un dbConfig no tiene efecto.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>no contiene bin/version.txt: elija el zip de la distribución o la carpeta donde está bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 es el sucesor de Data Analytics Server y se configura con otros archivos</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>no se conoce la versión de %1</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 no es compatible</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 sin %2: esta distribución no contiene el servidor de analítica</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>esta es la carpeta de analítica de %1: elija la carpeta de la propia distribución, en la que es %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 sin %2: esta distribución contiene el integrador, pero no el servidor de analítica</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>falta: elija la carpeta donde está bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Son compatibles: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>no es una ruta dentro de la distribución</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>se alcanza por un enlace simbólico que sale de la distribución; ponga ahí el archivo mismo</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>no es un archivo; una distribución del producto tiene uno aquí</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>tiene %1 bytes; ningún archivo de configuración supera los %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>distribución de ejemplo</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>no se indica ninguna distribución del producto: elija su zip o su carpeta desempaquetada</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>no existe: elija el zip de la distribución del producto o su carpeta desempaquetada</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>es una tubería o un dispositivo: elija el zip de la distribución del producto o su carpeta desempaquetada</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>no se puede leer: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>está dañado; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>la entrada «%1» es a la vez archivo y carpeta; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>la entrada «%1» se sale de la carpeta del zip; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>la entrada «%1» aparece dos veces; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>no se puede abrir como zip: %1; elija el zip de la distribución o su carpeta desempaquetada</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>está cifrado; use la distribución tal como se descargó</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>no se puede leer: %1; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>Número demasiado grande</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>demasiados niveles de anidamiento</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>supera los %1 MB; ningún plan es tan grande</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>JSON no válido: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>contiene un byte NUL</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>debe ser un texto entre comillas</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>debe ser un número entero</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>está fuera de rango</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>debe ser true o false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>«%1» no se conoce; use %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>debe ser una lista [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>falta</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>aparece dos veces</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>un plan nunca contiene contraseñas; use --secrets ARCHIVO o el entorno</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>no se admiten clústeres de más de %1 nodos</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>Los relojes de %1 y de este equipo coinciden</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>El reloj de %1 va %2 adelantado respecto al de este equipo</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>El reloj de %1 va %2 atrasado respecto al de este equipo</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Sincronice los relojes de todos los equipos con un mismo servidor de hora</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Ponga en hora los relojes antes del primer arranque: HBase rechaza RegionServers y los eventos caen en una hora equivocada. Sincronice los relojes de todos los equipos con un mismo servidor de hora</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>no es una trama del RPC de Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>no es una respuesta del RPC de Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>una respuesta incompleta del RPC de Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 y %2 más</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase es anterior a 0.96: DAS no puede leer sus znodes</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS necesita HBase 1.1.2 o posterior</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase es demasiado antiguo</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase está registrado en ZooKeeper en %1</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase no indica su versión</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 es aquí %2; en el plan, %3</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase remite a sus clientes a nombres que no se resuelven aquí: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Los nombres no se resuelven</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase no tiene ningún master activo</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Use %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>El master activo es %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase no tiene ningún RegionServer</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>No quedó tiempo</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper no indica dónde se ejecuta HBase</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znodes</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Nombres</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>RegionServers</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>Revise los logs de ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper no contiene %1: HBase nunca ha arrancado con él</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Inicie HBase con este quórum o indique el quórum que usa</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper contiene %1, no %2, donde DAS busca HBase</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>No se puede leer %1 en ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Ningún miembro del quórum abre una sesión: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>El NameNode no responde</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 no es un NameNode: habla HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Indique el puerto de fs.defaultFS, normalmente 8020 o 9000, no el de las páginas web</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS inicia sesión en HDFS sin Kerberos: use un clúster cuyo hadoop.security.authentication sea simple</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 es un servidor de Hadoop, pero no un NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Indique el host y el puerto de fs.defaultFS de core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 aún está arrancando</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>Repita la prueba dentro de un minuto</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 rechaza la conexión: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>Revise el log del NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Es un NameNode; solo indica su versión a su superusuario</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Un NameNode de Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS necesita Hadoop 2.6.0 o posterior</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>Es el NameNode activo</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>Es un NameNode en estado %1: no sirve archivos</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>Indique en el plan el NameNode activo</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Solo puede decirlo el NameNode activo</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>El NameNode no lo indica: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>El NameNode está en modo seguro: nadie puede escribir ahora</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>El modo seguro está desactivado</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>No arranque ningún nodo hasta que salga del modo seguro: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>Faltan %1 bloques y %2 están dañados</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Inicie los DataNodes caídos y ejecute después hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Solo hay libres %1 de %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Añada espacio a los DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>No se ha unido ningún DataNode: no hay espacio</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Inicie los DataNodes y revise sus logs</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>Hay libres %1 de %2</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>El NameNode responde con un error: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Servidor</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>Modo seguro</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>Capacidad</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Compruebe el puerto: es el de fs.defaultFS en el core-site.xml del NameNode, normalmente 8020 o 9000, no el de sus páginas web</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 no es un NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>habla HBase</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 habla la versión %2 del IPC de Hadoop: es anterior a Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Compruebe el puerto: los clientes de ZooKeeper se conectan a su clientPort, normalmente 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 es un servidor ZooKeeper que no atiende a nadie: no tiene quórum o aún está arrancando</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Inicie los demás miembros y compruebe las líneas server de su zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>no es una respuesta de ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>no responde a srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 no habla ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>Es el único miembro del quórum</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>El quórum se mantiene mientras funcionen %1 de sus %2 miembros</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>Un servidor ZooKeeper</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>El servidor no responde</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>Revise el log de ese miembro</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>No hay sesión</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>Abre una sesión: el quórum se mantiene</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Abre una sesión</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>No responde al comando srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Funciona solo y no sabe nada de los otros %1 miembros</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Ponga en el zoo.cfg de cada miembro una línea server por miembro, o indique solo este en el plan</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sesión</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rol</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper no respondió sobre %1 en %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper no permite leer %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper no puede dar %1: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 no es una dirección para ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 no abre ninguna sesión en %2</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>el servicio de resolución no respondió sobre %1 en %2</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 no se resuelve en este equipo</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Detenido</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Los %1 puertos de %2 están libres</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 ya está en ejecución (proceso %2): están ocupados %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Deténgalo antes de sustituir sus archivos</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Algo en este equipo ocupa puertos de %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Averigüe qué es con «ss -ltnp»; deténgalo, o dé a %1 otro puerto u otro desplazamiento</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>Puertos libres</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>Creadas antes de eso: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>Las opciones de la URL exigen cifrado, que el servidor no ofrece</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>El plan no indica ninguna clase de controlador</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>Use com.mysql.jdbc.Driver, o %1 desde Connector/J 8</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 no tiene la clase %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 es demasiado antiguo para %2</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 funciona con %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 no deja entrar a %1: usuario o contraseña incorrectos</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Compruebe ambos y que esta cuenta pueda entrar desde este equipo. El servidor dice: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 no inicia sesión con contraseña en %2</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>La cuenta usa el inicio de sesión de su propio equipo. Cree un usuario con contraseña para el clúster</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 no deja entrar a nadie desde este equipo</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Cree la cuenta para las direcciones de todos los nodos y, para probarla, de este equipo: CREATE USER &apos;name&apos;@&apos;address&apos;. El servidor dice: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 bloquea este equipo tras demasiadas conexiones interrumpidas</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Ejecute FLUSH HOSTS en el servidor y aumente max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 no admite más conexiones</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Aumente max_connections o el límite del usuario. El servidor dice: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 no tiene permiso para eso en %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Pida a un administrador que lo conceda: GRANT ALL PRIVILEGES ON database.* TO el usuario</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 tiene una contraseña en el formato antiguo, que ya nada acepta</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Vuelva a establecer la contraseña con old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>La contraseña de %1 ha caducado</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Establezca una nueva con ALTER USER, sin caducidad</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>La cuenta %1 está bloqueada</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Desbloquéela con ALTER USER ... ACCOUNT UNLOCK. El servidor dice: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 solo acepta conexiones cifradas</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>Quite useSSL=false de las opciones de la URL</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 inicia sesión con un método que no está disponible aquí: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 quiere que %1 inicie sesión con un método que podría revelar la contraseña o que no se conoce aquí</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Asigne a la cuenta mysql_native_password o caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>Se interrumpió el inicio de sesión de %1: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>Con caching_sha2_password el servidor necesita TLS o su clave RSA; Connector/J necesita entonces allowPublicKeyRetrieval=true en las opciones de la URL. O asigne a la cuenta mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>No se pudo establecer una conexión cifrada con %2: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>Compruebe el certificado del servidor y tls_version, o ponga useSSL=false en las opciones de la URL</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 no forma parte ahora de su clúster Galera: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Haga que vuelva a unirse o indique otro nodo de ese clúster</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 se está apagando</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Inícielo y repita la prueba</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 no acepta cambios: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Indique el servidor principal, no una réplica, o desactive read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 no acepta el nombre: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Use letras, dígitos y guiones bajos, 64 como máximo</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 no respeta el protocolo de MySQL: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Compruebe el puerto y lo que haya entre este equipo y el servidor</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 cerró la conexión</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Revise el log de errores del servidor. Aquí dice: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 no deja entrar a %1 sin contraseña</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Introduzca la contraseña</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 dice: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>Busque el error %1 en el manual del servidor</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Cifrado</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Inicio de sesión</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Bases de datos</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>Permisos</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Juegos de caracteres</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Ajustes</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Conexiones</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>Controlador</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 responde: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>Active TLS en el servidor o ponga useSSL=false en las opciones de la URL</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>Las opciones de la URL piden cifrado, que el servidor no ofrece: los datos viajan sin cifrar</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>El servidor no ofrece cifrado y tampoco se pide</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>La conexión no llegó tan lejos</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>El servidor ofrece cifrado; las opciones de la URL lo desactivan</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>Cifrado con %1; el controlador comprueba además el certificado, cosa que esta prueba no hace</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>Impórtelo en el almacén de confianza de Java de cada nodo, o añada verifyServerCertificate=false a las opciones de la URL</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Cifrado con %1; el certificado no se comprueba</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 solo puede iniciar sesión por una conexión cifrada</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Requiere el inicio de sesión</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>Requiere el cifrado</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>Requiere las bases de datos</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>Requiere el servidor</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 y %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>El servidor tiene %1 y distingue mayúsculas. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 son una misma base de datos en este servidor</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>No distingue mayúsculas (lower_case_table_names es %1). Deles nombres que difieran en algo más</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 de %2 bases de datos faltan o están ocultas para %3, que no puede crearlas: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Pida a un administrador que ejecute el SQL de das-setup databases y después: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>Faltan %1 de %2 bases de datos: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 puede crearlas: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 puede crear y usar las tablas de todas las bases de datos</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>A %1 le falta %2 sobre %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Para cada una: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 nodos con %2 pools de %3 cada uno. </translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Ponga max_connections a %1 en my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Aumente MAX_USER_CONNECTIONS de la cuenta a %1</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>Antes de que tenga tablas: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 es %2; el script de esta versión está hecho para latin1</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>Use un servidor con una réplica simple, o haga que todos los nodos usen un mismo miembro</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>El servidor tiene desactivado MyISAM, que los almacenes usan</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>El servidor es de solo lectura</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>El reloj del servidor va %1 adelantado respecto al de este equipo</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>El reloj del servidor va %1 atrasado respecto al de este equipo</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode tiene NO_ZERO_DATE: dbscripts/mysql.sql, y por tanto -Dsetup, falla con el error 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>Ejecute %1 a mano, antes del primer arranque y sin -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>Ejecute %1 a mano en una sesión con SET SESSION sql_mode=&apos;&apos;, antes del primer arranque, o quite NO_ZERO_DATE del sql_mode del servidor</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Los juegos de caracteres son adecuados para los scripts y los índices</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>Las tablas se crean con %1 o con -Dsetup</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 no es un servidor MySQL: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Compruebe el puerto; el de MySQL es 3306 por omisión</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 responde demasiado despacio: no terminó en %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>Compruebe la carga del servidor o dé más tiempo a la prueba</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Sin probar</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 rechaza la conexión</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 no respondió en %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>No se puede llegar a %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 acepta la conexión y después no dice nada durante %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 cierra la conexión antes de hablar %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Compruebe el puerto y que el servidor esté en ejecución y escuche en esa dirección</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Compruebe el cortafuegos, que el equipo esté encendido y la dirección %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Compruebe el puerto y la carga del servidor, o dé más tiempo a la prueba</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Compruebe el puerto y si el servidor deja entrar a este equipo</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Compruebe el host y el puerto</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>habla %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>dijo «%1»</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>envió bytes de otro protocolo</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>lo emitió alguien en quien este equipo no confía</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>se emitió para otro nombre de host</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>ha caducado</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>aún no es válido</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>no se puede verificar</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Use http:// para este puerto, o el puerto que habla https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Use http:// para este puerto, o el puerto de svnserve, que suele ser 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Use svn:// para este puerto</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Compruebe el esquema y el puerto: svnserve suele escuchar en 3690; los servidores web, en 80 y 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 no habla %2: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Repositorio</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Lectura</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>Commit</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Certificado</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Reloj</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>El usuario puede hacer commit; la prueba no hizo ninguno</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Sin probar: no quedaba tiempo</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>Sin probar: no respondió ningún servidor Subversion</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 responde</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>Sin probar: no se envía nada a un servidor que no es de confianza</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Sin probar: no se inició sesión</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>No se ve: el servidor no muestra nada</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Sin probar: no se puede leer</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Sin probar: no hay repositorio</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Nadie puede hacer commit sin iniciar sesión</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Nadie puede leer sin iniciar sesión</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Introduzca un usuario del repositorio y la contraseña</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 inicia sesión y no puede hacer commit</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 inicia sesión y no puede leer</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Dé a %1 acceso de lectura y escritura (rw) a la carpeta del repositorio</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>No hay repositorio en %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Compruebe la ruta de la URL: empieza por el nombre del repositorio</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Es un servidor web, y no hay Subversion en esta URL: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>Compruebe el host, el puerto y la ruta</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>El servidor responde con un error: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Revise el log del servidor Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Acceso denegado para %1: usuario o contraseña incorrectos</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Compruebe el usuario y la contraseña; ambos distinguen mayúsculas</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>El servidor redirige a %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>Introduzca esa URL</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>El certificado es de confianza</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>El certificado no es de confianza: %1. Sujeto %2, emisor %3, válido desde %4 hasta %5, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>Sesión iniciada como %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>Hasta ahora el servidor no pide usuario</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Un repositorio en la revisión %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>El servidor no indica su versión</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 o posterior</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>Actualice el servidor</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>El servidor no indica su hora</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>Sin probar: no hay ninguna URL que probar</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh no funciona: el cliente Subversion de los servidores habla http, https y svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Ofrezca el repositorio por https e introduzca esa URL</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// es una carpeta de un solo equipo: cada nodo tendría la suya</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Ofrezca el repositorio por https o svn e introduzca esa URL</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>La URL del repositorio no tiene esquema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion no conoce %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Introduzca una URL que empiece por http://, https:// o svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>Esto no es una URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Introduzca la URL de su repositorio</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>La URL del repositorio no indica ningún host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Es la URL del carbon.xml original, que no lleva a ninguna parte</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>La URL del repositorio tiene el puerto 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>La URL del repositorio contiene un usuario</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>Quítelo: el usuario y la contraseña tienen su propio lugar</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Pertenencia al clúster (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>no es un archivo, sino una carpeta, una tubería o un dispositivo</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>no se puede colocar en su sitio</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>totalmente distribuido</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>alta disponibilidad mínima</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>personalizado</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 nodo</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 nodos</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 error</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 errores</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 advertencia</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 advertencias</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 sugerencia</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 sugerencias</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Receptor</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>Indexador</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>Analizador</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Panel</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>Receptores</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>Indexadores</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>Analizadores</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>Todos los roles</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Sin rol</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binario</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>Sinc. HA</translation>
    </message>
    <message>
        <source>management</source>
        <translation>gestión</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Páginas de Spark</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 base de datos</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 bases de datos</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>advertencia</translation>
    </message>
    <message>
        <source>error</source>
        <translation>error</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>sin probar</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>Use el patrón personalizado</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>«%1» no es compatible</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup no es compatible con este producto.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 no está disponible como %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Sus guías describen otros patrones.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>Use el patrón %1</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Falta la distribución del producto</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>A partir de ella se crean los paquetes.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Indique la carpeta o el zip de la distribución</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>El clúster no tiene nodos</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Añada sus nodos</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 es el único miembro conocido</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Mientras esté caído, ningún nodo puede unirse.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Añada un segundo nodo</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Mientras ninguno esté activo, ningún nodo puede unirse.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Haga que cada nodo incluya a todos los demás</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>Los executors de Spark de %1 leen ese archivo sin Secure Vault.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>Permita leer ese archivo solo a la cuenta del servidor</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Cada uno de los %1 nodos incluye a todos los demás</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Cada nodo nuevo cambia un archivo en todos ellos. Los receptores, que arrancan primero, pueden ser los únicos miembros conocidos: los demás se conocen a través de ellos, siempre que haya un receptor activo cuando arranca un nodo.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Incluya solo los receptores</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>El clúster necesita cada rol al menos una vez.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Dé a un nodo el rol %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 no tiene ningún rol</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Arrancaría y no haría nada.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Elija qué hace</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 tiene varios roles</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>Totalmente distribuido significa un rol por nodo.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Mientras esté caído, nadie hace su trabajo.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Solo hay un nodo receptor</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>Si falla, se pierden eventos.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Añada un segundo receptor</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>%1 receptores; el modo HA admite dos</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 y %2 ejecutan el procesador de eventos en modo HA. En los demás sigue en modo único, así que los planes en tiempo real publican ahí cada evento otra vez.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Deje dos receptores o no despliegue planes en tiempo real</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 indexadores para %2 fragmentos</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Un indexador sin fragmento no tiene nada que hacer. El número de fragmentos no se puede cambiar tras el primer arranque.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Deje %1 indexadores, o aumente shardCount en el analytics-config.xml de la distribución del producto</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>La alta disponibilidad mínima tiene dos nodos; este plan, %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 no tiene los cuatro roles</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>En la alta disponibilidad mínima cada nodo lo hace todo.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Dele los cuatro roles</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Con dos nodos hay riesgo de split-brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Si falla la red entre ellos, ambos se activan y publican cada evento dos veces.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Reinicie uno de ellos tras un fallo de red</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 tiene los puertos del integrador</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>La distribución tiene el desplazamiento %1 para que sus dos servidores puedan funcionar en un mismo equipo.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Use el desplazamiento %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>El clúster no tiene dominio</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Los nodos se encuentran por su nombre.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Use wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>El dominio «%1» tiene espacios</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>Es un nombre de grupo y debe ser idéntico, espacio por espacio, en todos los nodos.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Quite los espacios</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>La base de datos «%1» no tiene nombre</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>El almacén de eventos no tiene base de datos</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>La original es un archivo en cada nodo, que los demás no ven.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>«%1» no puede ser un nombre de base de datos</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>Letras, dígitos, guion bajo, guion y $, 64 como máximo, no necesitan comillas.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 y %2 son una misma base de datos, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Funciona, pero ya no se pueden respaldar, mover ni vaciar por separado.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Introduzca su dirección o nombre de host</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Introduzca solo el host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>«%1» no es un host</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Escriba un nombre de host o una dirección IP, sin puerto.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 es un equipo distinto en cada nodo</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Introduzca la dirección del servidor tal como la ven los nodos</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 no es un puerto</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Los puertos van de 1 a 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Todas las fuentes de datos inician sesión con él.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Las opciones de la URL contienen una contraseña</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Quedaría en el plan, en cada diff y en los logs de los servidores.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Quítela</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Las opciones de la URL empiezan por «%1»</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>El «?» de la URL se añade automáticamente.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Las opciones de la URL contienen «&amp;amp;»</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>Los valores se escapan al escribirse; este se escaparía dos veces.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Use un &amp; simple</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>«%1» no es una opción de URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Las opciones son key=value, unidas por &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Corríjala o quítela</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 no es una clase de Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Es %1, y %2 desde Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Es %1. El nombre antiguo aún funciona y deja una advertencia en el log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>No se abriría ninguna fuente de datos.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>«%1» no es un jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J se descarga a menudo como un archivo comprimido que contiene el jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Indique el propio jar</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 no tiene id</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>«%1» no puede ser un id</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Use como máximo 64 letras, cifras, puntos, guiones bajos y guiones. Empiece por una letra o una cifra.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>Llámelo %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Dos nodos se llaman %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Sus paquetes tendrían el mismo nombre.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Llame %1 al segundo</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 no tiene dirección</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast la da a los demás nodos como camino hacia este.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>Introduzca la dirección IPv4 del nodo</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 tiene la dirección de bucle local %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>Cualquier otro nodo que reciba esta dirección se llama a sí mismo.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Introduzca la dirección con que los demás nodos llegan a él</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 no es la dirección de un nodo concreto</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Se comunica a los demás nodos tal cual y no lleva a ninguna parte.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Introduzca la dirección del propio nodo</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>«%1» no es una dirección IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 no tiene nombre de host</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml necesita el nombre con que usuarios y clientes llegan al nodo.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Use su dirección</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 no tiene nombre de host de gestión</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>Es el nombre de su consola de gestión.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Use su nombre de host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>«%1» no es un nombre de host</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Un nombre de host tiene letras, dígitos, guiones y puntos; sin esquema, sin puerto y sin guion bajo.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Introduzca un nombre de host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 y %2 tienen el nombre de host %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 no tiene carpeta de instalación</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Introduzca la carpeta de su distribución</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>La carpeta de instalación «%1» no es una ruta absoluta</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Los scripts y el enlace simbólico necesitan la ruta completa.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1 y %2 tienen la misma carpeta de instalación en %3</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>Cada nodo necesita su propia distribución.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>Dé a cada nodo su propia carpeta</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 no tiene base de datos</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Su registro local, WSO2_CARBON_DB, necesita una propia.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 y %2 comparten la base de datos %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 usa como propia la base de datos compartida %2</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Su registro local se mezclaría con lo que comparten todos los nodos.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>La distribución del producto</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>La instalación de %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>No se puede usar la distribución del producto</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>La distribución del producto es %1, pero el plan es para %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Los archivos difieren de una versión a otra.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Planifique para %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>A la distribución del producto le falta %1</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Los nodos lo necesitan modificado.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Use la distribución tal como se descargó</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Contiene %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Le falta %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>La instalación de %1 no es una distribución de %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Desempaquete ahí la distribución del producto</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Use una distribución que nunca se haya ejecutado o borre el archivo</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 y %2 tienen el mismo id de nodo</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 tiene un servidor en ejecución: proceso %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Un servidor solo lee sus archivos al arrancar.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>Deténgalo antes de que cambien sus archivos</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 ya se ha arrancado: contiene un wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Puede contener datos de esa ejecución.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Use una distribución que nunca se haya ejecutado</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 tiene un hazelcast.xml que prevalece sobre los miembros de este plan</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>El servidor lo lee en lugar de los ajustes de red de axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Elimine %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: también se carga %2, que no es XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: también se carga %2, que vuelve a definir %3</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>El servidor lee todos los *-datasources.xml de esa carpeta y, tras un error así, ninguna fuente de datos más.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Elimínelo, o cámbiele el nombre para que no termine en -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>contiene una carpeta das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>La distribución del producto ya se ha configurado antes: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>Todos los nodos recibirían estos ajustes, salvo que el plan los cambie.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Sin él, el servidor arranca, deja un error en el log y no sincroniza nada.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Elija un puerto libre</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Use el puerto %1 para %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Ponga los nodos en equipos distintos</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Use el desplazamiento %1 para %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 y %2 comparten %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast movería uno de ellos al siguiente puerto libre, donde los demás nodos no lo buscan.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>El desplazamiento de puertos %1 no es válido</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>Un desplazamiento es 0 o mayor.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Llevaría un puerto a %1; 65535 es el último.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 abre %2 dos veces</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Dos de sus servicios quieren ese puerto.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 y %2 abren los dos %3</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>El puerto del clúster necesita un número que no use ningún otro servicio del equipo; el desplazamiento no lo cambia.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>Coinciden en %1. El segundo en arrancar falla. Los nodos de un mismo equipo necesitan desplazamientos distintos.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nodo %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark espera a todos sus masters, así que nunca arrancaría.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark necesita al menos un master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>No hay ningún master de Spark en espera</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Hay analizadores suficientes para dos.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>«%1» no es una ruta absoluta</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>El enlace debe estar en el mismo lugar en todos los analizadores.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Las carpetas de instalación de los analizadores difieren</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark usa la misma ruta en todas partes: un enlace simbólico a cada instalación.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 es una carpeta de instalación</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>Un enlace no puede estar donde está su destino.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 y %2 comparten un enlace en %3</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Apunta a una sola instalación; los executors de ambos nodos se ejecutan desde ella.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>Ponga los analizadores en equipos distintos</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>El quórum de ZooKeeper está vacío</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>HBase se encuentra a través de él; sin él, cada nodo se pregunta a sí mismo.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Introduzca los hosts de ZooKeeper</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>Introduzca solo nombres de host</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>El quórum es una lista de hosts; su puerto es un valor aparte.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>El quórum indica un host dos veces</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Indíquelo una sola vez</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>Un quórum de %1 es par</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>No soporta más fallos que uno de %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Compruebe si falta un host</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>Use 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Introduzca host:puerto</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>Use %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>«%1» no tiene la forma host:puerto</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Introduzca hdfs://host:puerto del NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS no tiene dirección</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 guarda ahí sus datos de índice.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Introduzca hdfs://host:puerto</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Use hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>«%1» no tiene la forma hdfs://host:puerto</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS no se usa</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 guarda sus datos de índice en sus propios discos.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Omítalo</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Todos los nodos deben resolver todos los hosts de Hadoop, por DNS o por su archivo hosts.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Estropearía el archivo hosts.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Elimine la línea</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>Prevalecería la primera línea.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Elimine la segunda línea</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>«%1» no es una dirección IPv4</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Corresponde a %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Introduzca la dirección del host</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Cada nodo que busque el nombre se preguntaría a sí mismo.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Introduzca la dirección tal como la ven los nodos</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Nada sincroniza los nodos</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Lo que se despliega en un nodo no llega a los demás.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Despliegue cada aplicación en todos los nodos o use Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>El repositorio no tiene URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Introduzca la URL de un repositorio de Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Empieza por http://, https:// o svn://.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>Ponga http:// delante</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh no funciona aquí</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>El cliente Subversion de los servidores habla http, https y svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>La URL del repositorio es un marcador</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Procede de una guía o de la distribución del producto y no lleva a ninguna parte.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>El usuario y la contraseña tienen su propio lugar; aquí aparecerían en logs y diffs.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>El repositorio no tiene usuario</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Ningún nodo hace commit</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Hace commit exactamente un nodo, normalmente un receptor.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>Ningún nodo se llama %1</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Así que ninguno haría commit.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 hace commit y no es receptor</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Los receptores arrancan primero, así que conviene que el nodo que hace commit sea uno de ellos.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>No se indica ningún cliente Subversion</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>«%1» contiene ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>El servidor sustituye ${name} por una propiedad del sistema.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>Introduzca el propio valor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>«%1» contiene @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>La implantación con Ansible pone contraseñas donde aparece eso.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>Introduzca otro valor</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Un valor contiene un salto de línea, un carácter de control o una marca de dirección</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>No se puede escribir en una sola línea de un archivo, o se mostraría como otra cosa.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>«%1» tiene espacios al principio o al final</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Los servidores los toman como parte del valor.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Quítelos</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>Lea el log a partir de esta línea</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>arrancó en %1 s</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>coordinador</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>master de Spark</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>El juego de caracteres de la base de datos ocupa más bytes de los que admite un índice</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Elimínela, créela con CHARACTER SET latin1 y ejecute de nuevo el script de la distribución</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>El script para MySQL 5.6 se ejecutó en un servidor más nuevo</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Elimine la base de datos, créela de nuevo y ejecute el script como indica el runbook, sin -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Aumente max_connections: cada nodo abre unas 50 con cada base de datos</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>Una opción de la URL de JDBC se tomó por el nombre de la base de datos: falta el «?»</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Una base de datos no existe</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>Créela: das-setup databases muestra el SQL</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Falló una sentencia de un script de base de datos</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Lea la causa debajo; un script interrumpido necesita una base de datos vacía</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>No se pudieron crear las tablas de una base de datos</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Ejecute a mano el script de la distribución sobre una base de datos vacía, como indica el runbook</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>El proveedor de una fuente de datos no está activado</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Saque del comentario la línea del proveedor en analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Un archivo de fuentes de datos no está bien formado, a menudo por un &amp; suelto en una URL; no se carga ninguna de sus fuentes de datos</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>Escriba &amp;amp; en el archivo que indica la línea</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Dos fuentes de datos tienen el mismo nombre</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Elimine la segunda, que suele ser una copia de un *-datasources.xml junto al original</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>No se pudo cargar el proveedor de una fuente de datos</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Compare la clase del proveedor en el archivo con el archivo original</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>No se pudieron configurar las fuentes de datos de un archivo</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>Lea el motivo al final de la línea</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>HDFS estaba en modo seguro cuando arrancó el nodo</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Espere a que el NameNode salga de él y arranque de nuevo el nodo</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>La base de datos se presenta con un nombre que el almacén no conoce</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Use MySQL Connector/J: el de MariaDB da otro nombre de producto</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>No se pudo conectar con la base de datos de un almacén</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>La fuente de datos de HBase no está definida como espera el almacén</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>Compárela con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>No se puede llegar a HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>La fuente de datos de HDFS no está definida como espera el sistema de archivos</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>No se puede llegar a HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>No se pudo crear un almacén de registros</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>Compare analytics-config.xml con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml indica un almacén principal que no existe</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>Un almacén de registros indica una fuente de datos que no existe</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>Compare los nombres en analytics-config.xml y analytics-datasources.xml</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Los almacenes no están activos; el servidor arranca de todos modos, sin ellos</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>Lea el motivo al final de la línea y arranque de nuevo el nodo</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml indica una fuente de datos que no existe</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Compare registry.xml con master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>Ninguna fuente de datos tiene el nombre JNDI que pide registry.xml</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml monta una instancia dos veces</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Elimine la segunda</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>Un montaje de un arranque anterior, o un recurso, estorba en la base de datos propia del nodo</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Elimine lo que haya en esa ruta de la base de datos propia del nodo, o empiece con una vacía</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Un montaje no indica ninguna instancia y se ignora</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>Compare registry.xml con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>El almacén de usuarios no está activo, y sin él no arranca casi nada</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>Compruebe la base de datos de usuarios, su cuenta, sus tablas y el controlador</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>A los demás nodos se les indica que este está en 127.0.0.1</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml indica un esquema de pertenencia que no existe</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Ponga membershipScheme a wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>No se pudo configurar el clúster</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Lea la causa debajo</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>Quedaban muy pocos nodos, así que el nodo se apagó</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Arranque los nodos que faltan o reduzca el quórum estático</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>No se pudo terminar el arranque</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>El servidor no llegó a arrancar</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 lo escribe en el log al arrancar con -Dsetup; no tiene consecuencias</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>No hay que hacer nada</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Detenga lo que lo ocupa o dé al nodo otro desplazamiento de puertos</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>El puerto JMX está ocupado</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>El puerto de eventos Thrift está ocupado</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>El puerto de eventos binarios está ocupado</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>El puerto de sincronización de eventos está ocupado o su dirección no es de este nodo</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Compare eventSync en event-processor.xml con la dirección del nodo</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>El puerto de gestión de HA está ocupado o su dirección no es de este nodo</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Compare management en event-processor.xml con la dirección del nodo</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Un puerto está ocupado</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml no activa ningún modo</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml da al otro nodo una dirección que no lleva a ninguna parte</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Ponga la dirección del nodo como nombre de host en eventSync, management y presentation</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>El nodo pasivo no recibió el estado del activo</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Abra el puerto de gestión de HA entre los dos y arranque de nuevo el nodo pasivo</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>El puerto de sincronización de eventos del otro nodo no respondió; es normal mientras ese nodo esté caído</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>Si está activo, abra el puerto entre los dos</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>Esta versión no conoce el valor de carbon.spark.master</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Póngalo a local en DAS 3.0.x y a carbon en versiones posteriores</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark debe usar el clúster, que está desactivado</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Active el clúster en axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>El enlace simbólico indicado a Spark no existe</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Cree el enlace a la instalación en todos los nodos, en la misma ruta</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>Ningún analizador ejecuta un master de Spark</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>Arranque de nuevo los analizadores</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark no llegó a arrancar</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Un script iba a ejecutarse en un nodo que no es analizador</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Ejecútelo en un analizador; compare la línea de arranque de este nodo con el runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Esta versión solo forma su propio clúster de Spark con «local»</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Ponga carbon.spark.master a local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>«local» aún funciona en esta versión, pero lo correcto es «carbon»</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Ponga carbon.spark.master a carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Un script quiso ejecutarse antes de que el clúster de Spark estuviera activo</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Si sigue así: arranque tantos analizadores como indica carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Se perdió un worker de Spark</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Compruebe si ese analizador está en ejecución y su memoria</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>No se pudo llegar a un indexador</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>Compruebe si todos los indexadores están en ejecución y en el clúster</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Otro nodo también hace commit</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Ponga AutoCommit a true en un solo nodo</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Coloque los jars de SVNKit y Trilead y arranque de nuevo</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>El sincronizador de despliegue no tiene una URL utilizable</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>Compare DeploymentSynchronizer en carbon.xml con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>No se pudo crear la carpeta en el repositorio de Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>No se pudieron obtener artefactos de Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>No se pudo hacer commit de artefactos en Subversion</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>El sincronizador de despliegue no arrancó</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>Falló una ejecución del sincronizador de despliegue</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Estorban archivos que Subversion no conoce</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Si continúa: aparte deployment/server y arranque de nuevo</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>no se puede leer el log: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>el log no es un archivo: es una tubería o un dispositivo</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Sin log: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>El log no contiene ninguna línea de un servidor</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>Arranque el nodo o indique su wso2carbon.log con --logs %1=ARCHIVO</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Deje a su lado el wso2carbon.log.AAAA-MM-DD anterior</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>El arranque espera a %1 servidores del tipo de tarea %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>El arranque espera a %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Busque el primer error por encima de esta línea</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>El arranque no ha terminado</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>El servidor se detuvo</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>El clúster está desactivado</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast se configura con %1, así que axis2.xml no se aplica</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Elimine hazelcast.xml o -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>El esquema de pertenencia es %1, no wka: no se usa la lista de miembros</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>El dominio del clúster es %1, no %2: es otro clúster</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast escucha en el puerto %1, no en %2, donde lo buscan los demás</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>El puerto %1 estaba ocupado o axis2.xml difiere: libere el puerto, compare con das-setup diff y arranque de nuevo</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast indica a los demás que este nodo está en %1, no en %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Si ambos están en ejecución, se cortó la red entre ellos: abra el puerto del clúster en ambos sentidos y arranque de nuevo uno de ellos</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Ningún log lo muestra en un mismo clúster con %1</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>Compare dominio, direcciones y miembros (das-setup diff) y abra el puerto del clúster en ambos sentidos</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 está en el clúster, pero no es un nodo del plan</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Añádalo al plan o dele otro dominio; puede que un nodo del plan tenga una dirección distinta de la prevista</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Es coordinador, y %1 también: hay más de un clúster</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Compare dominio y miembros, abra el puerto del clúster en ambos sentidos y arranque de nuevo el clúster menor</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Indica %1 como líder del grupo del servicio de datos, no %2: hay más de un clúster</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>Compare los archivos del nodo con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 no existe</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark se ejecuta solo en este nodo</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Un analizador en el que Spark no arrancó</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Compare su línea de arranque con el runbook y busque errores más arriba</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark no se puede usar: ningún analizador inició un cliente; hay %1 de %2 masters activos</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Arranque tantos analizadores como indica carbon.spark.master.count, en un mismo clúster</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Un master de Spark se ejecuta en un nodo que no es analizador</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Arránquelo con la línea de arranque del runbook</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Indexa, pero no es indexador</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>Un indexador que no indexa</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>Los eventos se procesan en modo único: cada receptor publica todos los resultados</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>No pasó a ser miembro activo ni pasivo del procesamiento de eventos en modo HA</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>Compare event-processor.xml con el plan (das-setup diff) y busque errores más arriba</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>Es el miembro activo, y %1 también: los resultados se publican dos veces</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Reúna los dos en un mismo clúster y arranque de nuevo uno de ellos</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Ninguna línea muestra que los almacenes estén activos</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Busque errores más arriba; un almacén fallido no detiene el arranque</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>No hay ningún registro compartido montado</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Hace commit de artefactos, lo que solo corresponde a %1</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>un nodo con AutoCommit</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n vez)</numerusform>
            <numerusform> (%n veces)</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>Master de HBase</translation>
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
        <translation>Escribe un inventario, variables y playbooks que implantan los paquetes; no pide contraseñas</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>El README.md de la carpeta indica qué rellenar y qué ejecutar.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>La carpeta en la que se escribe; se crea si no existe</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>Escribe en las instalaciones del plan: en todas o en ninguna</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>Lo que había se guarda en das-setup-backup de cada instalación. Se rechaza un plan en el que `das-setup check` encuentre un error.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Solo este nodo</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>Escribe aunque haya un servidor en marcha en una instalación</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Escribe un zip para cada nodo y una carpeta para todo el clúster</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>Los zips contienen contraseñas, así que solo usted puede leerlos. En cada uno, das-setup/README.md indica al administrador del nodo qué hacer, y cluster/RUNBOOK.md, cómo poner en marcha el clúster.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>Incluye la distribución completa en cada zip; el source del plan tiene que ser un zip</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>Una línea por problema: gravedad, regla, lugar en el plan, qué falla y qué hacer. Código de salida 1: hay un error.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>desconocido aquí: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 admite un solo valor</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>Consulte `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>El archivo del plan</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>Archivo JSON con las contraseñas; solo su propietario debe poder leerlo</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>Muestra el SQL que crea las bases de datos, o crea las que faltan</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>Dibuja el clúster en un archivo SVG</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>El archivo SVG que se escribe</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Muestra lo que cambiaría, como diff unificado</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>De lo que escribió apply: lo original frente a lo escrito, y lo escrito frente a lo que hay ahora; salida 1 si algún archivo se modificó después</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (predeterminado: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Muestra esta ayuda</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Uso: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Por ejemplo:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>El orden habitual:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>un plan para empezar; edítelo</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>qué errores tiene</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>si responden los servicios</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>todas las líneas que cambiarían</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>un zip para cada nodo</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>si forman un solo clúster</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>La contraseña de la cuenta de %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Variables de entorno:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>Las contraseñas se toman del archivo de --secrets, del entorno o del depósito de claves del escritorio; en un terminal se le piden.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Códigos de salida:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>hecho; no se encontró nada</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>la respuesta es no: un error encontrado, una comprobación fallida, una diferencia</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>la llamada o el plan son incorrectos; no se tocó nada</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>falló la lectura o la escritura; lo que había sigue ahí</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Configura un clúster de WSO2 DAS o EI Analytics a partir de un solo archivo de plan: lo comprueba, muestra cada línea que cambiará y escribe un paquete para cada nodo.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Opciones:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Muestra la versión</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>Más: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumentos:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Lee instalaciones ya configuradas, crea un plan con ellas e indica en qué no concuerdan</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>Lo que dice la mayoría de las instalaciones pasa al plan. No se lee ninguna contraseña. Código de salida 1: hay un error.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>Escribe el plan en este archivo</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Segundos de que dispone cada destino</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Muestra los productos compatibles</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Una línea por producto: el id con que un plan lo indica y el título.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Comprueba todos los perfiles: datos conocidos, rutas válidas, ids únicos</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>Restaura los archivos tal como estaban antes del último despliegue</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>Código de salida 1: un archivo se modificó después; se muestra la diferencia y no se cambió nada.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>Las instalaciones</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>Solo muestra las copias de seguridad de las instalaciones</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Sustituye los archivos modificados después; se guardan en la copia de seguridad</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Muestra un plan completo para empezar</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>Después, ponga en él sus propios hosts, direcciones y nombres.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha o custom; si se omite, el primero del producto</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>Un id de los que muestra `das-setup products`</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>Escribe en esta carpeta el plan y una pequeña distribución de ejemplo con la que funciona</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>No se puede crear la carpeta %1.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>No se puede escribir %1.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>Página que se abre: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>No existe la página %1. Páginas: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>no se pudo escribir la salida completa</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: aquí se guarda lo que había antes</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Indique cuál es: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>El producto, si las instalaciones no lo indican; un id de `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>hay una clave desconocida; use %1 y %2</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>está dañado: no nombra ninguno de los archivos guardados</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>no se puede leer; ejecute esto como su propietario o como root</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>otro das-setup, el proceso %1 en %2, está escribiendo en esta instalación; inténtelo de nuevo cuando termine. Si ese proceso no existe, elimine %3</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>está dañado; no se colocó nada en su sitio</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 o posterior</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>Llevar cada paquete a su nodo</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>Cifrar las contraseñas</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>Arrancar el receptor</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>Arrancar los receptores</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>Arrancar el analizador</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Arrancar los analizadores</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>Arrancar el indexador</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Arrancar los indexadores</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>Arrancar el panel</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>Arrancar los paneles</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>Arrancar %1</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>Arrancar %1 y los nodos como él</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>Cuando los logs de todos los anteriores muestren «WSO2 Carbon started in».</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>Primero %1: crea la carpeta en Subversion.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>No espere entre uno y otro.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>Crear las bases de datos</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>Añadir los nombres de host</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>es %1, no %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 se basa en Stream Processor: desde la versión %2, su analítica no tiene ninguno de los archivos de Data Analytics Server</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>«%1» no es Data Analytics Server ni un producto que lo contenga</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>esta distribución no indica su versión; puede ser %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>Usuarios y permisos</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>Registro compartido</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Métricas</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>Datos procesados</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>el almacén de eventos</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>debe ser %1</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>no es una respuesta de HBase</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 no habla HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Revise los logs de HBase</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS inicia sesión en HBase sin Kerberos</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 aún no da servicio: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Revise su log: HBase espera mientras HDFS está en modo seguro</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Se conocen los nombres de los servidores de HBase: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Arránquelo: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>El plan indica %1. DAS encuentra el master mediante ZooKeeper; solo ports.csv y la fuente de datos nombran el del plan</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Revise el log del master: espera mientras HDFS está en modo seguro</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Arránquelos. Si ya están en ejecución: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase aún está arrancando: ningún servidor atiende su catálogo</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 RegionServer da servicio</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 RegionServers dan servicio</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS inicia sesión en HBase sin Kerberos: use uno cuyo hbase.security.authentication sea simple</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>Añada la propiedad zookeeper.znode.parent a la fuente de datos WSO2_ANALYTICS_RS_DB_HBASE de la distribución del producto; HBase se queda como está</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>no es la dirección de un servidor de HBase</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>Si es un nameservice de HA, indique el NameNode activo como host:puerto; DAS se detiene si hay un failover</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>El NameNode no indica quién puede escribir</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 puede escribir en %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Solo %1 puede escribir en %2, donde DAS guarda sus índices</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>Ejecute DAS como %1 en todos los nodos, o con HADOOP_USER_NAME=%1</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>Como %1, donde CUENTA es la cuenta con la que se ejecuta DAS en todos los nodos: hdfs dfs -mkdir /_data; hdfs dfs -chown CUENTA /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Sin probar: las páginas web del NameNode no los indican</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Aceptan conexiones: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Abra el cortafuegos. Un DataNode que se unió como 127.0.0.1 tiene su propio nombre junto a esa dirección en su archivo hosts: corríjalo y arránquelo de nuevo</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>Escritura</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNodes</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>Use MySQL Connector/J 5.1.49, que también sirve para MariaDB</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J requiere parámetros de URL</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>Añada %1 a las opciones de la URL, o use MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J funciona</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Use Connector/J %1 o posterior</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>Añada useSSL=false a las opciones de la URL, o use Connector/J %1 o posterior</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 no se abre con cualquier Connector/J</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 no ofrece ninguna versión de TLS que Java acepte desde 8u291</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>El controlador rechaza %1 sin cifrado hasta que alguien haya iniciado sesión</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Añada allowPublicKeyRetrieval=true a las opciones de la URL</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>El servidor ofrece cifrado; Connector/J 5.1 solo lo usa si lo indican las opciones de la URL</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Use Connector/J 5.1.49 y, en las opciones de la URL, useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 en lugar de useSSL=false</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 es %2, que es demasiado ancho: sus tablas fallan con el error %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 contiene solo una parte de sus tablas: se interrumpió un script o -Dsetup</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Elimine %1 y créela de nuevo antes de ejecutar su script</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Los nombres de usuario solo conservan letras latinas. Para otras, antes de que tenga tablas: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Los nombres de usuario solo conservan letras latinas: añada characterEncoding=UTF-8 a las opciones de la URL</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>Aún no hay ninguna base de datos; las que crea das-setup reciben el juego de caracteres adecuado</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>El repositorio ya contiene archivos: un nodo nuevo pierde sus propias carpetas con los mismos nombres</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>Use una carpeta vacía para un clúster nuevo</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, o cree usted la carpeta que falta: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>Los nodos lo aceptan de todos modos; esta prueba no. Haga que este equipo confíe en su emisor para probar el resto</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: el cliente de los productos requiere 1.7 o posterior</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>La comparten todos los nodos, así que debe estar en %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 no contiene ningún controlador de MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Su manifiesto indica otra biblioteca.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 no es un bundle OSGi: los servidores lo omiten</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Con %1 se pierden los eventos grandes</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Con %1 no se puede guardar ningún evento</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 falla donde la analítica escribe sus registros; el 8 no.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Quite la opción</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Necesita Java 17, y estos servidores funcionan con 7 u 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>La analítica no encuentra ajustes para la base de datos que este indica.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Use MySQL Connector/J, que también sirve para MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>La analítica no encuentra ajustes para la base de datos que este indica por sí solo. MySQL Connector/J también sirve para MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Añada %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>En Connector/J 8 y posteriores, la clase del controlador tiene otro nombre</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>La instalación de %1 tiene un espacio en su ruta</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>El lanzador del servidor no arranca nada ahí, y no dice nada.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Desempaquete la distribución en una carpeta sin espacios</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Los indexadores tratan los nodos con el mismo ID como uno solo.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>La distribución del producto ya se ha arrancado: su id de nodo, %1, sería el de todos los nodos</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Elimine %1 en la instalación de %2 antes de que arranque</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 no tiene controlador de %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>No hay ningún jar de %1 en %2, donde busca esta versión. Sin él no se abre ninguna fuente de datos.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Los eventos están en %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>el log es de varios contenedores, entre ellos %1: guarde el de cada uno por separado</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark escucha en %1, una dirección del equipo distinta de %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Arranque el nodo con SPARK_LOCAL_IP=%1 delante de su línea de arranque</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Esta versión toma la interfaz de red creada en último lugar, como docker0: elimínela</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>esta distribución es %1, pero el plan es para %2; elija la otra distribución o el otro producto</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>la entrada «%1» está dañada: %2; descargue de nuevo la distribución</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Un disco del nodo está lleno</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>Un servidor terminado a la fuerza dejó su bloqueo en un índice, que desde entonces no se escribe</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Una tabla no existe: no se ejecutó el script de la base de datos</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Añada allowPublicKeyRetrieval=true a las opciones de la URL de JDBC</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Todas las conexiones del pool de una fuente de datos están en uso</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Al arrancar con -Dsetup, esto se escribe en el log antes de crear las tablas; no tiene consecuencias</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Compruebe que los DataNodes estén en ejecución, que se hayan registrado con direcciones a las que lleguen los demás y que su puerto esté abierto</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Compare rdbms-config.xml con el de la distribución: se puso una copia antigua en una más nueva</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Corrija ese nombre en el archivo hosts; DAS 3.1.0 y versiones posteriores también aceptan SPARK_LOCAL_IP=DIRECCIÓN delante de la línea de arranque</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Elimine la base de datos y créela con CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase aún estaba arrancando</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS no permite escribir a la cuenta de este servidor</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Libere espacio y arranque de nuevo el servidor</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Cree la carpeta /_data y asígnela a esa cuenta; todos los nodos se ejecutan con una misma cuenta, o con el mismo HADOOP_USER_NAME</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 inicia la sesión de una cuenta con una clave que el controlador no puede pedir</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Indique en el plan el NameNode activo, escriba de nuevo los archivos y arranque de nuevo el nodo</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>No se puede llegar a ningún DataNode de HDFS desde este nodo</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>No hay que hacer nada, salvo que continúe</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>Aumente maxActive de la fuente de datos y, con él, max_connections de la base de datos</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Aumente el límite (nofile) de esta cuenta y arranque de nuevo el servidor</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Ejecute el script de la distribución sobre esa base de datos, como indica el runbook</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark no puede escribir su propia tabla: en la sección vigente de rdbms-config.xml faltan recordMergeQuery y recordInsertQuery</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark toma la dirección a la que lleva el nombre del equipo, y el equipo no la tiene</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>Detenga el nodo, elimine el write.lock que indica la línea y arránquelo de nuevo</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>El NameNode del plan no es el activo</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>La cuenta del servidor no puede abrir tantos archivos como necesita</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>El servidor se quedó sin memoria, y puede que una parte se haya detenido</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>Las tablas de los almacenes no caben en una base de datos con utf8 o utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Este nodo sigue contando con un miembro que ya no está, por lo que fallan sus scripts</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Espere a que sirva tablas, cosa que no hace mientras HDFS está en modo seguro; después arranque de nuevo el nodo</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>se necesita %1: indíquela con --secrets ARCHIVO o en un terminal cuando se pida</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>el master de Spark externo</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Si se deja como está, la instalación sigue como hasta ahora.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Aplique el plan o deje la instalación como está</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>todos (%1)</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>el tipo de servidor de base de datos</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>la base de datos</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>la URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>En los demás nodos está en un servidor. Funciona, pero se pierde con el nodo.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>Use una base de datos del servidor</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 monta %2 dos veces</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>El primer montaje está en la línea %1. El registro no arranca entonces.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Elimine uno de los dos</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>Registro de configuración compartido</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>el registro de configuración montado</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>debe indicar al menos uno</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>«%1» no es un nombre válido; use letras, dígitos, - y _</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 no se conoce; este programa lee versiones hasta la %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>La base de datos «%1» es un archivo de cada nodo</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Póngala en el servidor</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>El servidor %1 no tiene host</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>Los nodos están en varios equipos y comparten un mismo servidor %1.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>El servidor %1 no tiene usuario</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>No se indica ningún jar de %1</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Las distribuciones no contienen ningún controlador de %1. Sin él no se abre ninguna fuente de datos.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>El servidor %1 no tiene servicio</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>Una URL indica un servicio o un SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Escriba el nombre del servicio o el SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Use direcciones IP para todos los nodos, o nombres DNS para todos.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>el servicio</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>¿Escribir de todos modos?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Conecta con las bases de datos, ZooKeeper/HBase, HDFS, SVN y los hosts indicados; no cambia nada</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Solo estas, separadas por comas: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>no se cambió nada; --yes responde a la pregunta</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Intro: como está ahí)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>Indicar el servidor de correo de las alertas</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>En todos los receptores, en %1, si las alertas deben salir por correo: el mismo en todos, ya que cualquiera puede pasar a ser el que las envía.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Hacer que API Manager envíe sus eventos</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>En todos los nodos de API Manager, en repository/conf/api-manager.xml: en &lt;Analytics&gt;, en lugar de los elementos con estos nombres. La cuenta es el administrador propio de API Manager, que los nodos de analítica deben conocer con la misma contraseña.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Hacer que API Manager lea las estadísticas</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>En todos los nodos de API Manager, en repository/conf/datasources/master-datasources.xml: en lugar de la fuente de datos con ese nombre, con la contraseña de la base de datos. Después, arranque de nuevo API Manager.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Hacer que Identity Server envíe sus eventos</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>En todos los nodos de Identity Server, en repository/deployment/server/eventpublishers: en IsAnalytics-Publisher-wso2event-AuthenticationData.xml e IsAnalytics-Publisher-wso2event-SessionData.xml, en lugar de la propiedad con ese nombre. Su usuario y contraseña son los de una cuenta de los nodos de analítica, admin de fábrica.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Hacer que Identity Server informe de inicios de sesión y sesiones</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>En todos los nodos de Identity Server, en repository/conf/identity/identity.xml: en lugar de los listeners con estos nombres. Después, arranque de nuevo Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Hacer que el ESB envíe sus eventos</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>En todos los nodos del ESB, en repository/deployment/server/eventpublishers: en MessageFlowConfigurationPublisher.xml y MessageFlowStatisticsPublisher.xml, en lugar de la propiedad con ese nombre. Su usuario y contraseña son los de una cuenta de los nodos de analítica, admin de fábrica.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Hacer que el ESB recopile estadísticas</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>En todos los nodos del ESB, en repository/conf/synapse.properties: en lugar de la línea con ese nombre. Después, arranque de nuevo el ESB.</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Estadísticas de API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>las estadísticas de API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>Ubicaciones de direcciones IP</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>las ubicaciones de direcciones IP</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 se interrumpió: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>El plan no indica ningún servidor %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>tablas: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>están vacías</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>Faltan %1 de %2 bases de datos, y %3 no puede crearlas: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>No se probaron la cuenta ni las bases de datos</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>Instale Java aquí y elija el jar del controlador en el plan</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 acepta conexiones</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 necesita un Java más nuevo que el de este equipo</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Elija un controlador para el Java de los nodos</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 no abre %2 como %3: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>Los servidores usarán el mismo controlador, la misma URL y la misma cuenta: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 no abre %2 en %3</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 abre todas las fuentes de datos: %2 %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Las opciones de la URL desactivan el cifrado</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>Indique el certificado de su autoridad con sslrootcert en las opciones de la URL, o ponga sslmode=require</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 puede entrar</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 empezó el inicio de sesión de %2 y luego dejó de responder: no terminó en %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Compruebe la carga del servidor y lo que hay entre este equipo y el servidor, o dé más tiempo a la prueba</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>lo mismo o peor con %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>En la base de datos %1, como su propietario: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 no tiene el esquema %2 para %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 no puede crear tablas en %2</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 no puede leer ni escribir %2 de las %3 tablas de %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Pida a un administrador que ejecute el SQL de das-setup databases o ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>Los nombres de usuarios pierden letras en %1</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Antes de que tengan tablas, créelas de nuevo con ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Aún no existe ninguna base de datos</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>Indique el servidor primario, no uno en espera; o añada targetServerType=primary a las opciones de la URL, y el controlador lo encuentra</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 no conoce ON CONFLICT, con que Spark y el almacén de eventos actualizan tablas</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Use PostgreSQL 9.5 o posterior</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Un servidor en espera, que el controlador pasa por alto</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Ponga max_connections a %1 en postgresql.conf y reinicie el servidor</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Use PostgreSQL JDBC 42.2.29 con Java 8 en los nodos. Con Java 7 no sirve ningún controlador: en ese caso, SET password_encryption = &apos;md5&apos;, asigne de nuevo la contraseña a la cuenta y ponga md5 en pg_hba.conf</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>Todos los controladores pueden iniciar sesión aquí</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>La cuenta tiene una contraseña SCRAM, que no todos los controladores conocen</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 no conoce las contraseñas SCRAM, y la cuenta tiene una</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 inicia sesión con la contraseña SCRAM de la cuenta</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>Necesita Java 8 en los nodos</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 es un rol que no inicia sesión</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Pida a un administrador que ejecute ALTER ROLE ... LOGIN para él</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 no deja entrar a %1 desde este equipo</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Añada a pg_hba.conf las direcciones de todos los nodos y, para la prueba, la de este equipo, y recargue el servidor. El servidor dice: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Aumente max_connections o el límite de la cuenta o de la base de datos. El servidor dice: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 no acepta a nadie ahora: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Espere a que haya arrancado y repita la prueba</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Pida a un administrador que lo haga o que conceda el permiso</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Indique el servidor primario, no uno en espera</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 no conoce la cuenta: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Pida a un administrador que la cree primero: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 no es un servidor PostgreSQL: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>Compruebe el puerto; el de PostgreSQL es 5432 por omisión</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>Active ssl en el servidor o ponga sslmode=prefer en las opciones de la URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>No se pudo establecer una conexión cifrada con %1: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>Compruebe el certificado del servidor y ssl_min_protocol_version</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 quiere la contraseña de %2 legible para cualquiera por el camino; no se envió</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Ponga scram-sha-256 o md5 en lugar de password en pg_hba.conf, o active ssl en el servidor</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Consulte el log de errores del servidor</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>Compruebe ambos, y que el servidor acepte inicios de sesión propios además de los de Windows</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>Hágala miembro de db_owner en ella</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>Pida a un administrador que ejecute el SQL de das-setup databases</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>Las cuentas pueden crear tablas en todas las bases de datos</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Necesita Java, y el jar del controlador en el plan</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible terminó sin decir nada</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>En %1, las contraseñas de %2 quedan en texto sin cifrar</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager y todos los nodos la comparten, así que debe estar en %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>El registro de configuración de los nodos va a /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>El producto cuyos eventos llegan aquí guarda ahí el suyo: en una misma base de datos, cada uno cambiaría el del otro.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 y %2 enviarían los correos de maneras distintas</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>El receptor activo envía las alertas, y cualquiera puede pasar a serlo.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Escriba el mismo servidor de correo en el output-event-adapters.xml de ambos</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>Elimínela y créela con CHARACTER SET latin1: sus tablas aparecen minutos después</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>Busque más arriba un error de las fuentes de datos y compare stats-datasources.xml con el plan: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>La base de datos de las estadísticas de API Manager no está en latin1, así que no se pueden crear sus tablas</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Los scripts de Spark no encuentran ninguna base de datos para las estadísticas de API Manager</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>Se necesita %1, ya que %2 inicia sesión con ella: introdúzcala en la página Bases de datos o indíquela con --secrets ARCHIVO</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Con --create: ejecutar también los scripts de la distribución en las bases de datos que no tienen tablas</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>Escribe una página sobre el clúster, para entregarla</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>Contiene el dibujo, los nodos con direcciones y puertos, las bases de datos y los servicios, y qué se escribió en las instalaciones de este equipo y cuándo. No contiene ninguna contraseña.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>El archivo HTML que se escribirá</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>SSH aún no conoce %n host. ¿Confiar en él?</numerusform>
            <numerusform>SSH aún no conoce %n hosts. ¿Confiar en ellos?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>¿Restaurar lo que cambió la última implantación? Los servidores que arrancó se detienen, y los que ya estaban en ejecución se reinician con sus archivos antiguos.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>no se cambió nada; --new-keys confía en los hosts nuevos</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Solo comprobar los nodos y decir qué se haría en cada uno, en este orden</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>Solo comprobar desde cada nodo si está listo: Java, espacio, reloj, nombres, puertos, límites, y si llega a los demás y a todos los servicios</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Las bases de datos y las tablas ya existen: no crearlas antes del primer arranque</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Confiar sin preguntar en los hosts que SSH aún no conoce; una clave cambiada siempre se rechaza</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>Una vez, en la carpeta cluster, donde estén el cliente de %1 y alguna instalación. También crea las tablas, y pide la contraseña una sola vez.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>Esto convierte cada servidor en un servicio de systemd. Desde su próximo arranque, systemctl lo arranca y lo detiene.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>Entonces no hay nadie que indique la contraseña del almacén de claves: guárdela en un archivo password-persist.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>Hacer que los servidores vuelvan tras un reinicio del equipo</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>A cada receptor por turno</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>Al primero que responda</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Enviar eventos</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>La URL de receptor de un publicador de eventos, o del DataPublisher de un programa propio, según su protocolo. La acompaña una cuenta de los nodos.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Poner nginx delante de los paneles</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>O HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Alguien más está creando sus tablas; inténtelo de nuevo cuando termine</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Puede contener solo una parte de sus tablas: elimínela y se creará de nuevo</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 no tiene ahí ningún esquema que admita sus tablas</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>se crearon las tablas de %n base de datos</numerusform>
            <numerusform>se crearon las tablas de %n bases de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>se están creando las bases de datos y las tablas</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 saldría del clúster: cambia el nombre del clúster, o la forma en que se encuentran sus miembros, y los servidores del antiguo y del nuevo nunca se encuentran. Detenga todos los servidores y vuelva a implantar</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>arranca</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: su servidor se detiene, y sus archivos vuelven a ser los de la distribución</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>se reinicia con sus archivos antiguos</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>se reinicia, ya que se arranca de otra manera</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>se reinicia: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; mientras tanto, ningún otro nodo hace su trabajo</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>sigue en ejecución tal como está</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>sigue en ejecución y lee %1 en su próximo arranque</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>se sustituye</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>ya no está en el plan</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>queda como está</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Vuelve a estar en ejecución con sus archivos antiguos</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>No se puede leer %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>No existe o no es un jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>Puede tener un paquete, pero desde aquí no se puede escribir nada en él.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Las instalaciones de %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 no tienen controlador de %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Introduzca la ruta completa</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Todo el mundo la conoce: solo los permisos del archivo protegen la clave.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Elija un producto compatible</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Elija el paquete de un producto compatible</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>Crear la carpeta de los índices en HDFS</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>Una vez, como superusuario de HDFS, para la cuenta que ejecuta los servidores. Debe ser la misma en todos los nodos, o HADOOP_USER_NAME estar definido para todos.</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: renombrado, pues el plan ya no tiene nada con ese nombre</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 en %2 queda en manos de su administrador, que guarda el SQL de abajo como %3 y ejecuta: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>%1 de `das-setup bundle` también lo hace, y crea las tablas</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Crear lo que falta en el servidor; nada más se cambia ahí. Para Oracle y SQL Server muestra lo que ejecutan sus administradores</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: solo cambió el enlace simbólico que lleva ahí</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>no puede haber un enlace simbólico a %1</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 u 8, y JAVA_HOME para la cuenta que ejecuta el servidor</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, descomprimido y nunca iniciado</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>Preparar cada nodo</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Si son copias, indique en el plan dónde están las instalaciones; si no, use un enlace simbólico</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Las bases de datos de %1 las crea su administrador, con %2 de los paquetes. Cuando existan, implante de nuevo sin crear bases de datos</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>se retiró en la última implantación y sigue detenido: implante un plan que lo incluya para recuperarlo</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 no puede usar Secure Vault</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>Su ciphertool.sh necesita %1, que falta en wso2/analytics/conf.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Prescindir de Secure Vault</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Más masters de Spark que analizadores: %1 para %2</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>%1 de otros %2</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>No existe la regla %1. `das-setup explain` muestra todas las reglas.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>Explica una regla de check o muestra todas las reglas</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>Muestra cómo se comporta el producto, la base de datos o el cliente en que se basa la regla, y cómo se sabe.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>El id de una regla, tal como lo muestra check</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n nodo no está en el plan. ¿Detener su servidor y restaurar sus archivos originales?</numerusform>
            <numerusform>%n nodos no están en el plan. ¿Detener sus servidores y restaurar sus archivos originales?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>Se comprueban todos los nodos antes de cambiar ninguno. La distribución se desempaqueta donde falta una instalación. Se configuran todos los nodos o ninguno; se crean las bases de datos y tablas que faltan; después, los nodos arrancan en su orden. Si hay servidores en ejecución, indica qué cambia en cada nodo y reinicia uno tras otro los que lo necesitan; uno que no se une recupera sus archivos antiguos. Los nodos que ya no están en el plan se detienen cuando usted lo acepta. Ctrl-C detiene tras el paso en curso, y la misma llamada continúa desde ahí. Código de salida 1: un nodo no llegó al final; su línea dice por qué.</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>es un enlace simbólico, que das-setup nunca crea ahí; elimínelo</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>pertenece a otro usuario; escríbala por separado, como ese usuario o como root</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>la ruta de %1 encuentra contraseñas distintas en %2, y ciphertool.sh conservaría solo una. Escriba una ruta para cada una</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault no contiene estos secretos. Quedan en texto sin cifrar: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 está en Secure Vault como %2, y el servidor la seguiría buscando ahí. Active Secure Vault, vuelva atrás con `das-setup restore --force` o elimine svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>Antes del primerísimo arranque de los demás, espere a que el log de %1 muestre «Cluster initialization completed».</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>contiene los archivos de otro plan, %1; elija otra carpeta</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 solo tiene una dirección IPv6, y los servidores funcionan con IPv4</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>al principio se ofrecía cifrado y ahora no</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 pide ahora la contraseña de %1 de una forma menos segura que al principio; no se envió</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Asegúrese de que este es su servidor. Ponga en pg_hba.conf un mismo método para todas las bases de datos</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 pide una contraseña que cualquiera puede leer por el camino; no se envió</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Haga que svnserve ofrezca CRAM-MD5 o DIGEST-MD5, o use https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>sigue en ejecución, con sus archivos antiguos</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 es una dirección IPv6; los servidores solo funcionan con IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>Su script de arranque define -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>Introduzca la dirección IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>Otro servidor llenó al mismo tiempo la base de datos de usuarios vacía</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Arranque de nuevo este servidor</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Detenga lo que lo ocupa y arranque de nuevo el servidor, o dé al nodo otro desplazamiento de puertos</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>El puerto web está ocupado, por lo que nadie llega a la consola de este servidor</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>Eliminar las copias de seguridad que se restauraron; aún contienen contraseñas</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>el esquema</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 es la clase del controlador de %2, no de %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>Escriba el usuario de la base de datos</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>Escriba el usuario del repositorio</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Otro despliegue no ha terminado (%1). ¿Continuar de todos modos?</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>sus archivos cambian</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>se reinicia con los archivos cambiados</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>se restauran sus archivos anteriores</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>se detiene y se restauran sus archivos anteriores</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 tiene «%2», pero necesita «%3»</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Establezca «%1» allí</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Descárguelo de %2 e indíquelo en el plan</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Descarga con Maven los jar que faltan y los incluye</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>En cada nodo del ESB, sustituya esta línea en conf/synapse.properties. Después reinicie el ESB.</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 es un servidor independiente</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Para crear un clúster, añada un segundo nodo</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 solo cuenta para el cuórum</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup no cambia este servidor ni las listas de miembros.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>el host de la base de datos</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>el puerto de la base de datos</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>el usuario de la base de datos</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>La descarga tiene una suma de comprobación incorrecta</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven falló. Para ver el motivo, ejecute: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Publicadores</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>Usuarios de paneles</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>Use bases de datos separadas solo en un clúster nuevo</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup no gestiona bases de datos %1</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>Solo se usaría %1</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>Introduzca un solo host o una URL JDBC con %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 rechaza los certificados autofirmados</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>Añada encrypt=true o encrypt=false a la URL JDBC</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>El plan conserva los de cada nodo. Un nodo nuevo no se uniría.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Un nombre de tabla es demasiado largo para esta versión de Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Acceso denegado por el servidor de bases de datos: usuario, contraseña o host incorrectos, o falta una entrada de Secure Vault</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>Añada el jar del controlador según el README del paquete y reinicie el servidor</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>Compare KeyAlias de carbon.xml con keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>Inofensivo mientras se inicia el nodo pasivo</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>Importe el certificado del servidor en el client-truststore.jks del cliente</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Aumente el parámetro PROCESSES de Oracle</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>Un extremo de una conexión no confía en el certificado del otro</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark se ha detenido, por ejemplo tras una caída de la base de datos</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>Falta el controlador JDBC</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>No se puede llegar al servidor de bases de datos desde el nodo</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>El servidor de bases de datos tiene demasiadas conexiones</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>Puede que el alias de clave de carbon.xml falte en el almacén de claves</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>El nombre de servicio o SID no existe en el servidor Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Use Oracle 12.2 o posterior</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Este nodo esperó a un indexador que había salido</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>Omitido; %1 responde a la pregunta: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>¿Iniciar sesión en %n host más del clúster?</numerusform>
            <numerusform>¿Iniciar sesión en %n hosts más del clúster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>Contraseña de sudo en %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>Omitido: %1 necesita una contraseña de sudo u otro usuario de SSH</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Inicia sesión en los demás miembros sin preguntar</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>Muestra un script que crea una instantánea en un nodo</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>Una instantánea contiene la configuración sin contraseñas. `das-setup import` la lee.</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 toma los ajustes de %2, cuyos archivos no están en este equipo; despliegue por SSH o indique una instantánea de %2</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Como en %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 no se copia porque %2 tiene otros roles</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 ya está instalado; cree paquetes sin la distribución completa</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 no está en ejecución</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>Despliegue el plan para iniciarlo</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>la instantánea está incompleta o se editó; créela de nuevo</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>contiene varios servidores; indique a snapshot.sh la carpeta de uno</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 ha perdido su configuración; elija el nodo del que toma los ajustes (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 es un nodo nuevo; elija una distribución del producto</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>No se importó el miembro %1</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Importe de nuevo e indique también su dirección</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>no se importó ningún nodo</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>ejecuta servidores de varios clústeres; indique uno de ellos: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>no se encontró ningún servidor de este clúster</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 toma los ajustes de %2, que no es otro nodo</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 partiría de los archivos originales</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Le faltarían los almacenes de claves, los almacenes de usuarios y los jar de los demás.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Tomar los ajustes de %1</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>Haga que cada nodo nuevo tome los ajustes de un nodo en ejecución (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>No se puede omitir %1: un nodo nuevo toma sus ajustes</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>se detiene</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>se reinicia junto con todos los demás porque cambia la contraseña de la base de datos</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 está en otro host, %2; despliegue por SSH o cree paquetes</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Introduzca un tamaño de heap como 4g o 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java no arranca con menos de %1; introduzca un tamaño de heap mayor</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>Bibliotecas cliente de SVN, como describe README.md de cada paquete</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>Ser&amp;vidor</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>Dónde están las bases de datos. La URL, el controlador, los nombres y las sentencias dependen de ello.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>El equipo del servidor de bases de datos, en la URL de todas las fuentes de datos. Todos los nodos deben llegar a él con este nombre: con localhost, cada uno buscaría un servidor propio. Si hay varios para la conmutación por error, van uno tras otro, separados por comas.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>Puer&amp;to</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>El puerto del servidor de bases de datos, en las mismas URL.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuario</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Necesita todos los privilegios en estas bases de datos, desde cada nodo.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>Serv&amp;icio</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>El servicio que conoce el listener del servidor, en todas las URL. Un SID se escribe como :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Inst&amp;ancia</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Una instancia con nombre de SQL Server, en todas las URL en lugar del puerto. Déjela vacía para la que está en ese puerto.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>UR&amp;L</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>La URL de JDBC de todas las fuentes de datos, con las opciones del controlador. No debe contener ninguna contraseña.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Base de datos</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>La base de datos de los eventos, en la URL de WSO2_ANALYTICS_EVENT_STORE_DB en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>Ma&amp;ster de HBase</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>El nombre y el puerto del master: hbase.master en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>El puerto en todos estos hosts, normalmente 2181. Establece hbase.zookeeper.property.clientPort en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>Nam&amp;eNode de HDFS</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, nombre y puerto del NameNode: fs.default.name en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>Carpeta de &amp;datos</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>dfs.data.dir en analytics-datasources.xml: donde las máquinas de Hadoop guardan su parte de HDFS, según su propia configuración.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>&amp;URL del repositorio</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>SvnUrl en carbon.xml de todos los nodos. Un nodo que no llega a ella no recibe nada de lo que se despliega.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Usuari&amp;o</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>SvnUser en carbon.xml de todos los nodos. Sin permiso de escritura no se hace ningún commit.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>Añadir el id del &amp;tenant a la URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>SvnUrlAppendTenantId en carbon.xml de todos los nodos. Sin él, todos los tenants comparten una carpeta y sus artefactos se mezclan.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>AutoCommit en carbon.xml: activado en este nodo y desactivado en los demás. Despliegue solo aquí; lo que se despliega en otro nodo se queda en él.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;Dominio del clúster</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>El dominio del clúster en axis2.xml de todos los nodos. Un nodo con otro dominio arranca, pero nunca se une.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>Guardar las contraseñas en Secure &amp;Vault</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>Los archivos de configuración contienen alias en lugar de contraseñas. Hasta que se ejecute ciphertool.sh en un nodo, su servidor no puede leerlas.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Masters de Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>carbon.spark.master.count en spark-defaults.conf de los analizadores. Spark espera hasta que haya tantos analizadores en marcha: con un número demasiado alto no arranca nunca.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>&amp;Enlace simbólico</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>carbon.das.symbolic.link en spark-defaults.conf de los analizadores. Si el enlace falta o apunta a otro sitio, Spark no encuentra las bibliotecas del servidor. Déjelo vacío si todas las instalaciones tienen la misma ruta.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>Guardar el estado del &amp;procesamiento de eventos</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Establece la persistencia en event-processor.xml de los receptores. El servidor nunca borra sus archivos en cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Un nombre corto, como receiver1. Designa el paquete, y el nodo en todas las listas; no figura en ningún archivo del producto.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>localMemberHost en axis2.xml, y una línea de la lista de miembros de los demás nodos. Con localhost, o con una dirección a la que los demás no llegan, el nodo se queda solo.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Puerto del clúster</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>localMemberPort en axis2.xml; el desplazamiento no lo cambia. Debe estar abierto entre todos los nodos, y dos nodos con la misma dirección necesitan puertos distintos.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Desplaz. de puertos</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Offset en carbon.xml, que se suma a los puertos del servidor. Los nodos de un mismo equipo necesitan desplazamientos con los que no coincida ningún puerto; si no, el segundo no arranca.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Tamaño de heap</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Establece -Xmx en wso2server.sh, como 4g o 2048m. Déjelo vacío para conservar el tamaño actual.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nombre de host</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>HostName en carbon.xml: el nombre de los enlaces que reciben personas y clientes. Si no se resuelve, no llevan a ninguna parte.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Nombre de host de gestión</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>MgtHostName en carbon.xml: el nombre de la consola de gestión.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de datos</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>El propio registro del nodo: WSO2_CARBON_DB en master-datasources.xml. Dos nodos con una misma base de datos se estropean el registro. No se usa mientras la página «Bases de datos» deje cada registro en su instalación.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Carpeta de instalación</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>La carpeta del nodo que contiene la distribución del producto descomprimida (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>Ajustes de</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Para un nodo nuevo o perdido: el nodo del que recibe la configuración, los almacenes de claves y los jar.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>Usar las bibliotecas cliente de SVN de %1</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>El tamaño de heap de %1 no es válido: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java necesita al menos 256m para iniciar el servidor.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 necesita las bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 necesitan las bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Recibe eventos y los almacena; se arranca con -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Hace que se pueda buscar en los eventos almacenados; se arranca con -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Ejecuta los scripts de Spark; se arranca con -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Muestra los resultados a los usuarios.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>El puerto de la consola de gestión, calculado a partir del desplazamiento.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>«%1» no es un número</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 se calcula</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>«%1» no es ni sí ni no</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Cree allí la carpeta .subversion y haga a este usuario su propietario</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Aumente el tamaño del heap de este nodo en el plan y despliegue</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>El cliente de SVN no puede escribir en la carpeta personal del usuario del servidor</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>se reinicia junto con todos los demás; la base de datos debe aceptar la contraseña anterior</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 no se uniría: el plan conserva los ajustes de pertenencia de axis2.xml, que faltan en el archivo original. Elija el nodo cuyos ajustes toma (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>La fuente de datos %1 de %2 no se modifica; introduzca también allí la dirección o contraseña nueva</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8, y JAVA_HOME para la cuenta que ejecuta el servidor</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>También en %1, línea %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 se anuncia como %2, pero figura como %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Corrija esta línea o las listas de miembros</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 contiene Data Analytics Server, pero aún no es compatible</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Para un nodo nuevo, cree sus tablas y añada el controlador a mano</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: faltan en axis2.xml los ajustes de pertenencia del clúster</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>El servidor que cuenta para el cuórum no está en el plan</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Si cambia el dominio o una dirección, cámbielos también allí</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Los nodos que ya se ejecutaron conservan su registro de configuración en la base de datos anterior</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>El registro local recuerda el montaje.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>Use la distribución original. Para nodos instalados, importe sus instantáneas</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>Un certificado ha caducado</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>Un certificado se emitió para otro nombre de host</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>Un script lee una tabla de eventos que no existe</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>Un índice es demasiado largo para el tamaño de página de DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>Conéctese con el nombre del certificado, o sustituya el certificado</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>Cree la base de datos con un tamaño de página de 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Despliegue los mismos planes de ejecución en ambos receptores</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>Despliegue el flujo de esa tabla, o quite el script</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Lea la causa debajo de esta línea, o desactive los informes JDBC en metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>Sustitúyalo en el almacén de claves y en los almacenes de confianza de los clientes</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>Pruebe la contraseña de la configuración con keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>La base de datos rechazó las métricas. Los eventos no se ven afectados</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>Al nodo pasivo le faltan planes de ejecución del activo</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>La contraseña de un almacén de claves es incorrecta</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>El registro no puede usar su base de datos</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>Falta %1; use --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Arranque los demás nodos de este rol. Si ya están en marcha, reinicie este</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>hoy, %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>ayer</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>existe</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>está vacía</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>tiene %n tabla</numerusform>
            <numerusform>tiene %n tablas</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>cambió después</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>probando</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>aún no existe</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%1 de %2 aún no existen</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>existen todas</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errores</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n advertencia</numerusform>
            <numerusform>%n advertencias</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>completo</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en curso</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>bloqueado</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>no necesario</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>no visitado</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>hoy, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>ayer, %1</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>Un despliegue anterior se interrumpió. Restáurelo primero: elija «En este equipo» en la otra pestaña</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 por su URL</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>Probando, %1 de %2. Puede seguir trabajando.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>Cambió después de la prueba (%1)</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>Detenido (%1). %2</translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 aparece dos veces</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>«%1» no es un rol</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Roles</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Omitir</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>columna %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>correcto</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fallido</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>omitido</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>sin probar: detenido</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en espera</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>Crear %n base de datos...</numerusform>
            <numerusform>Crear %n bases de datos...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Copiar ajuste</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>%1 más como este</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 no se puede usar como distribución del producto</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Elija el zip o la carpeta de la distribución del producto. Puede continuar sin ella.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Reconocida por bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>¿De qué versión es esta distribución?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Sus archivos corresponden a varias versiones.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>Esto equivale a más de %1 nodos</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>Falta un número</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>El rango no tiene final</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>El rango termina antes de empezar: %1 es menor que %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>El corchete «]» no tiene apertura</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>El corchete «[» no está cerrado</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Arrancado</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 y %2 comparten la fuente de datos %3; dé a ambos la misma base de datos y el mismo usuario</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>El almacén de usuarios de %1 no se cambia; escriba también allí la nueva dirección o contraseña</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>La contraseña de %1 sigue en %2; defina allí una nueva</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 aún contiene la dirección anterior %2; cámbiela allí si se refiere a este nodo</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>El almacén de claves %1 no se copia; cópielo de %2</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>El host %1 no se usa</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>Las bases de datos tienen sus propias URL JDBC.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>Cambie el host en esas URL</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>-Xms no es un número aquí; cambie el tamaño del heap en este archivo</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>Este archivo no es texto: se reemplaza entero.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Diferencia del archivo</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>Distribución ilegible</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Elija otra distribución</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Distribución no compatible</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Elija una distribución compatible</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Versión de la distribución desconocida</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>Elija la versión de la distribución</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>Distribución no encontrada</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>La distribución no tiene %1, que crea las tablas: indique en «source» la distribución completa tal como se descargó</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, en el carácter %2</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>falta; cópielo de la distribución original del producto</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>no es un archivo normal; sustitúyalo por el archivo original</translation>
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
        <translation type="unfinished">Cada arranque necesita un archivo password-tmp: sección 4 del runbook. {5 ?}</translation>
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
        <translation type="unfinished">Plan</translation>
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
        <translation type="unfinished">Iniciar sesión</translation>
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
        <translation type="unfinished">Accesible</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation type="unfinished">Configurado</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation type="unfinished">Unido</translation>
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
        <translation type="unfinished">Error</translation>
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
        <translation type="unfinished">Almacén de eventos</translation>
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
            <numerusform>%n archivo</numerusform>
            <numerusform>%n archivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation type="unfinished">
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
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
        <translation type="unfinished">Copiado</translation>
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
        <translation type="unfinished">Configurando los nodos</translation>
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
        <translation type="unfinished">el puerto del balanceador de carga</translation>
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
        <translation>Todos los problemas</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>todos los archivos desplegados</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>se comprueba antes de restaurar</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>Archivos por restaurar</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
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
        <translation>Copias de seguridad</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>Nodos por restaurar</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>Mostrar cam&amp;bios</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Leyendo las copias de seguridad</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>No se pueden leer las copias de seguridad</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>Seleccione los nodos por restaurar</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Act&amp;ualizar</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>DAS Setup crea una copia de seguridad antes de cada despliegue.</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>Por SSH, primero se detienen los servidores. Para deshacerlo, despliegue de nuevo.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 tiene archivos editados: %2. También se restauran; las versiones editadas se conservan en das-setup-backup.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>Om&amp;itir %1</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>Om&amp;itir nodos editados</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>Archivos por restaurar: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n nodo restaurado a los archivos anteriores a %1</numerusform>
            <numerusform>%n nodos restaurados a los archivos anteriores a %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>No se restauraron los nodos</translation>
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
            <numerusform>¿Restaurar %n nodo?</numerusform>
            <numerusform>¿Restaurar %n nodos?</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the last deployment (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Cancelar</translation>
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
        <translation>Paquetes</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Paquete</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>Carpeta para los paquetes</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>&amp;Paquetes de nodo</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>Los paquetes contienen contraseñas. Compártalos solo por un canal seguro.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>No se crearon los paquetes</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Creando el paquete %1 de %2: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>Cada paquete contiene entonces el servidor completo, listo para desempaquetarlo en un equipo vacío.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>Crear %n pa&amp;quete</numerusform>
            <numerusform>Crear %n pa&amp;quetes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n paquete</numerusform>
            <numerusform>%n paquetes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>Se crearán %n paquete y la carpeta cluster</numerusform>
            <numerusform>Se crearán %n paquetes y la carpeta cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n paquete creado</numerusform>
            <numerusform>%n paquetes creados</numerusform>
        </translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>Distribuciones completas (%1 cada una)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>Distribuciones completas: requiere el ZIP de la distribución</translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished">nuevo</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation type="unfinished">reemplaza el de %1</translation>
    </message>
    <message>
        <source>Creates one zip per node, for someone else to install.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished">Tamaño</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation type="unfinished">Elija una distribución del producto</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation type="unfinished">Elija una carpeta</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation type="unfinished">Escriba la ruta completa de la carpeta</translation>
    </message>
    <message>
        <source>Bundles are created from the original files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation type="unfinished">M&amp;ostrar</translation>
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
        <translation type="unfinished">Lo que tuvo que dejar sitio se conserva, con ~ al final del nombre.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Cancelar</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation type="unfinished">Dónde se crean los archivos en este equipo. Nada llega a los nodos por sí solo.</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation type="unfinished">E&amp;legir...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation type="unfinished">Carpe&amp;ta</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation type="unfinished">Detenido. No se ha creado nada</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation type="unfinished">La carpeta está como antes.</translation>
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
        <translation type="unfinished">Ir a %1</translation>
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
        <translation>Cambios</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n archivo</numerusform>
            <numerusform>%n archivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>nuevo</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>reemplazado</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
antes: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished">Cambios</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation type="unfinished">Buscar nodo, archivo o valor</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation type="unfinished">Deja en el árbol solo lo que contiene este texto. Intro lleva al árbol; Escape vuelve a mostrarlo todo.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation type="unfinished">Orden del árbol</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation type="unfinished">Agrupa los cambios por nodo o por archivo.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation type="unfinished">Por nodo</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation type="unfinished">Por archivo</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation type="unfinished">Mostrar &amp;contraseñas</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation type="unfinished">Al salir de la página se ocultan de nuevo.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation type="unfinished">Cambio anterior (Mayús+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation type="unfinished">Cambio siguiente (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation type="unfinished">Copiar la diferencia de este archivo</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation type="unfinished">Diferencia del archivo</translation>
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
        <translation type="unfinished">en %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation type="unfinished">Este archivo se añade. No es texto: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation type="unfinished">Este archivo se reemplaza. No es texto.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation type="unfinished">Cambio %1 de %2</translation>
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
        <translation type="unfinished">&amp;Volver a comprobar</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation type="unfinished">Co&amp;mprobar nodos</translation>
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
        <translation type="unfinished">Cancelar</translation>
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
        <translation type="unfinished">Cancelar</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation type="unfinished">Contraseña de sudo en %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>Probar conex&amp;ión</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>Dete&amp;ner prueba</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Repet&amp;ir prueba</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>Aún no hay nada que probar</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Escriba la contraseña para probar la conexión.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Aún sin probar</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>Superadas con advertencias.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>Se omitieron algunas pruebas.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>Todas las pruebas se han superado.</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Copiado: %1</translation>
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
        <translation>cambio de un nombre de base de datos</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de datos</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>El nombre de la base de datos en la URL JDBC. Use una base de datos distinta para cada finalidad.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>Archivo H2 en cada nodo</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>nada que hacer</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>Finalidad</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Conexión</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>El servidor en que está. Elija de la lista: Alt+Flecha abajo.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Usuario</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>El usuario de la base de datos. En Oracle es el esquema que contiene las tablas.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Contraseña</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>La de esa cuenta. Déjela vacía si es la de arriba. Se guarda en memoria, nunca en el plan.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>cambio de un usuario de base de datos</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>como arriba</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>Registro local (uno por nodo)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>una para cada nodo</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>traslado de una base de datos</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>Bases de datos</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Contra&amp;seña</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>¿Crear %n base de datos en %1?</numerusform>
            <numerusform>¿Crear %n bases de datos en %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>&amp;Crear</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>Creando las bases de datos. Puede seguir trabajando.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>Servidores y bases de datos del clúster.</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Conexiones</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1, %n servidor</numerusform>
            <numerusform>%1, %n servidores</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 y %2</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>&amp;Quitar esta</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Lo que está en ella pasa a la primera de las demás</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>Añadir cone&amp;xión</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Con otro servidor, para algunas de las bases de datos</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Un usuario &amp;por base de datos</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Cada base de datos tiene su propio usuario. Las filas sin contraseña usan la de arriba.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>usuarios de base de datos separados</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>un usuario para todas las bases de datos</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>&amp;Mostrar SQL</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL que crea las bases de datos</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>Cada una en la conexión que elija</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>En Oracle, cada base de datos es un usuario (esquema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>una conexión más</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>eliminación de una conexión</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>¿Crear %n base de datos?</numerusform>
            <numerusform>¿Crear %n bases de datos?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>&amp;Crear %n base de datos...</numerusform>
            <numerusform>&amp;Crear %n bases de datos...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>La prueba no cambia nada.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n base de datos creada.</numerusform>
            <numerusform>%n bases de datos creadas.</numerusform>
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
        <translation>en espera</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en curso</translation>
    </message>
    <message>
        <source>done</source>
        <translation>hecho</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>omitido</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>Desplegar</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>Despliegue en los nodos, o cree archivos para que otra persona los despliegue.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, hoy, %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Error</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Despliegue en curso</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Escriba la contraseña de %1</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Contraseña de S&amp;ubversion</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>M&amp;ostrar</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>Si&amp;guiente</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>Corrija %n error del plan</numerusform>
            <numerusform>Corrija %n errores del plan</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>Contraseña de &amp;%1</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>Corrija %n error del plan para desplegarlo</numerusform>
            <numerusform>Corrija %n errores del plan para desplegarlo</numerusform>
        </translation>
    </message>
    <message>
        <source>View</source>
        <translation>Qué muestra la página</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Copias de seguridad</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Al día</translation>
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
        <translation>A&amp;brir carpeta</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Detener</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Si detiene el proceso, no queda nada de lo empezado.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>DAS Setup se cerró durante un despliegue</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>El paso actual termina por sí solo, lo que puede tardar unos minutos. Después despliegue de nuevo para reanudar.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>&amp;Abrir %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Más tarde</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>Lo que se despliega en un nodo llega a los demás por un repositorio de Subversion.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Ninguno</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 hace commit</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>Un nodo hace commit de lo que se despliega en él y todos los demás hacen checkout cada minuto. Dos nodos que hicieran commit se estorbarían. La contraseña se guarda en memoria y, si lo pide, en el depósito de claves del escritorio.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Un nodo hace commit; los demás hacen checkout cada minuto.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Ninguno</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>&amp;Contraseña</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>Bibliotecas cliente S&amp;VN</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Despliegue los artefactos en este nodo. Suele ser un receptor.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>No se hizo ningún commit.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>cambio del sincronizador de despliegue</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>Elegir una biblioteca cliente SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archivos Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>nueva biblioteca cliente SVN</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>Bibliotecas cliente SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>E&amp;legir...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>Elegir una biblioteca cliente SVN para añadir</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit y Trilead (archivos jar). Las distribuciones del producto no los incluyen.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>eliminación de una biblioteca cliente SVN</translation>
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
        <translation>&amp;Detener prueba</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Probar todo</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Probar las conexiones de todo el plan (Ctrl+T)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>&amp;Exportar...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, para páginas web y editores...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>P&amp;NG, para documentos y correo...</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>Con nodos y bases de datos, para entregar</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>Infor&amp;me en HTML...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Dibujo del clúster</translation>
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
        <translation>¿Guardar los cambios de %1 antes de cerrar?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Guardar</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>&amp;Cerrar sin guardar</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>&amp;Seguir editando</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>Guía del usuario</translation>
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
        <translation>Líneas %1 a %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>Donde los receptores ponen los eventos que leen analizadores e indexadores.</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase, %n ZooKeeper</numerusform>
            <numerusform>HBase, %n ZooKeepers</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>&amp;HBase, con archivos de índice en HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>&amp;HBase</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>Para grandes volúmenes de eventos. Necesita un clúster de Hadoop en ejecución.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Una base de datos más en el servidor de la página anterior.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>Quórum de &amp;ZooKeeper</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>cambio del quórum de ZooKeeper</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>No se escribió nada.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>cambio del almacén de eventos</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>Establece hbase.zookeeper.quorum en analytics-datasources.xml. Separe los hosts con comas.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase es para grandes volúmenes de eventos y necesita un clúster de Hadoop en ejecución; sus hosts responden con nombres, que todos los nodos deben resolver. Para una prueba o para pocos eventos basta con %1.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>Todos los nodos la comparten. Los servidores crean sus tablas en el primer inicio.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>La carpeta donde los hosts de Hadoop guardan los datos de HDFS.</translation>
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
        <translation>Resuelto: %1</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation type="unfinished">Avanzado</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>cambio de %1</translation>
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
        <translation type="unfinished">La contraseña se guarda en el depósito de claves, no en el plan.</translation>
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
        <translation>y %1 más</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>Pueden tener archivos antiguos y nuevos a la vez. Restaure los archivos anteriores.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurar</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Más tarde</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>No se restauraron los archivos</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>Si restaura los archivos anteriores, los editados se conservan en la copia de seguridad.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>&amp;Restaurar de todos modos</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>El despliegue en %n nodo se interrumpió</numerusform>
            <numerusform>El despliegue en %n nodos se interrumpió</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n archivo se modificó después de escribirse</numerusform>
            <numerusform>%n archivos se modificaron después de escribirse</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>despliegue anterior interrumpido</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>al día</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>hay un servidor en ejecución: proceso %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>se cambiará</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>Leyendo las instalaciones</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>Restaurando los archivos</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>Restaure primero el despliegue interrumpido</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Un despliegue anterior se interrumpió</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>Re&amp;staurar</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>No se puede cambiar %1</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Volver a comprobar</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>Se guarda una copia de seguridad en das-setup-backup de cada instalación.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>D&amp;esplegar</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, proceso %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. Deténgalos primero: un servidor en marcha usaría a la vez valores antiguos y nuevos.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>Continuar d&amp;e todos modos</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>Preparando el nodo %1 de %2: %3</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>El despliegue ha fallado</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>Re&amp;staurar...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>No se puede cambiar %n nodo</numerusform>
            <numerusform>No se pueden cambiar %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n nodo puede tener archivos antiguos y nuevos a la vez. Restaure primero los archivos anteriores.</numerusform>
            <numerusform>%n nodos pueden tener archivos antiguos y nuevos a la vez. Restaure primero los archivos anteriores.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>Se cambiará %n nodo</numerusform>
            <numerusform>Se cambiarán %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Desplegar e&amp;n %n nodo</numerusform>
            <numerusform>Desplegar e&amp;n %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n servidor está en marcha</numerusform>
            <numerusform>%n servidores están en marcha</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>Desplegado en %n nodo</numerusform>
            <numerusform>Desplegado en %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>¿Restaurar %n nodo?</numerusform>
            <numerusform>¿Restaurar %n nodos?</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the interrupted deployment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">Cancelar</translation>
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
        <translation type="unfinished">Archivos</translation>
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
        <translation type="unfinished">cambio de %1</translation>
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
        <translation>cambio de un host</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>%n host nuevo</numerusform>
            <numerusform>%n hosts nuevos</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>hosts pegados</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>eliminación de un host</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>eliminación de hosts</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>El nombre que Hadoop da a un host. Va al archivo hosts de todos los paquetes; un nodo que no pueda resolverlo no llega al almacén de eventos.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>La dirección de ese host, tal como llegan a él los nodos.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Nombres de host</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>Aún no hay nombres de host</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Todos los nodos deben resolver todos los hosts de Hadoop, por DNS o por su archivo hosts.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>Cada nodo debe resolver estos nombres. El runbook los indica para su archivo hosts.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>&amp;Añadir host</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>&amp;Pegar</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Líneas de un archivo hosts, o nombres y direcciones de una hoja de cálculo</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Quitar</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>Añadir %n nombre que &amp;falta</numerusform>
            <numerusform>Añadir %n nombres que &amp;faltan</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n sugerencia</numerusform>
            <numerusform>%n sugerencias</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>sin problemas</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>Resultados de la importación</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>&amp;Copiar todo</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n nodo importado</numerusform>
            <numerusform>%n nodos importados</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. Revise el plan y guárdelo.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup no gestiona estos ajustes y nunca los cambia.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Ajuste</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Dónde</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Archivo</translation>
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
            <numerusform>%n más</numerusform>
            <numerusform>%n más</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>%n problema</numerusform>
            <numerusform>%n problemas</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>Problemas de esta página</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, la primera de %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>Guarde estos jar en su carpeta Descargas</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>&amp;Abrir en el navegador</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>descarga de los jar</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>Cancelar (%1 de %2)</translation>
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
        <translation type="unfinished">Certificado</translation>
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
        <translation type="unfinished">Cancelar</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>&amp;Añadir nodo</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>Duplicar los nodos seleccionados</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>Quitar los nodos seleccionados</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Subir</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Bajar</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>Rellenar hacia abajo, incrementando</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>Pegar filas</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Copiar las celdas seleccionadas</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>añadir nodo</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>duplicar %n nodo</numerusform>
            <numerusform>duplicar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>quitar %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>quitar %n nodo</numerusform>
            <numerusform>quitar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>mover %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>mover %n nodo</numerusform>
            <numerusform>mover %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>rellenar hacia abajo</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>pegar %n fila</numerusform>
            <numerusform>pegar %n filas</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>cambio de %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>cambio de %n nodo</numerusform>
            <numerusform>cambio de %n nodos</numerusform>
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
        <translation>Comprobando los nodos</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>No se pudieron comprobar los nodos</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>Compare las claves de host y confíe en ellas</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>No se puede llegar a %n nodo</numerusform>
            <numerusform>No se puede llegar a %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>Comprobando %n nodo</numerusform>
            <numerusform>Comprobando %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>Comprueba los requisitos y las conexiones de cada nodo. No se cambia nada.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Volver a comprobar</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n clave de host desconocida</numerusform>
            <numerusform>%n claves de host desconocidas</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>Compare las huellas de la tabla con las de los hosts.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>Con&amp;fiar en ellos</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>Om&amp;itir esos nodos</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n nodo tiene problemas</numerusform>
            <numerusform>%n nodos tienen problemas</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>Seleccione un nodo y pulse Entrar para ver los detalles.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n nodo está listo</numerusform>
            <numerusform>%n nodos están listos</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>Los servidores arrancan grupo a grupo, cada uno cuando se ha unido el anterior.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>Eso tarda alrededor de %n minuto.</numerusform>
            <numerusform>Eso tarda alrededor de %n minutos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>Compruebe los nodos para continuar</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>Co&amp;mprobar nodos</translation>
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
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>Arrastre un número para mover su fila</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>cambio de %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Aún no hay nodos</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>Una fila por cada servidor. La dirección va a la lista de miembros de todos los demás nodos, así que use una a la que lleguen todos, no localhost. El puerto del clúster es el de Hazelcast; dos nodos en una misma dirección necesitan puertos distintos. El desplazamiento se suma a los puertos del servidor, como HTTPS 9443. Instalación es la carpeta donde se desempaqueta el producto en ese nodo. Escriba en varias filas seleccionadas a la vez o pegue desde una hoja de cálculo.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>Roles y puertos</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>Nombres</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Qué muestra la página</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Avanzado</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>de %n analizador</numerusform>
            <numerusform>de %n analizadores</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>Los nodos solo se unen a miembros de su mismo dominio.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Uno trabaja y el otro toma el relevo. Con más masters que analizadores, Spark no arrancaría.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>La misma ruta en todos los nodos; en cada uno apunta a su propia instalación.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>En modo HA, los receptores reanudan sus consultas tras un reinicio.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>Cifra las contraseñas de los archivos de configuración. Cada inicio requiere la contraseña del almacén de claves.</translation>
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
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Distribución de otra versión</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>Leyendo la distribución del producto</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Elija una distribución de la versión planificada</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>La distribución del producto tal como se descargó, en la versión de los nodos.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>El zip o la carpeta de WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Distri&amp;bución del producto</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>Elegir &amp;zip...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>Elegir carpeta...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Elegir la distribución del producto</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Archivos zip (*.zip);;Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>Elegir la carpeta de la distribución del producto</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>elección de la distribución del producto</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>Reconocida</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>Leyendo %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 reconocido</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>El plan es para %1, pero la distribución es %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Elija otra distribución o cambie la versión del plan.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>&amp;Usar %1</translation>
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
        <translation type="unfinished">Cancelar</translation>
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
        <translation>Ocultar la contraseña</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Mostrar la contraseña</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>La contraseña en cada fuente de datos o en Secure Vault. No se guarda en el plan. Ctrl+E la muestra.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Establece SvnPassword en carbon.xml o en Secure Vault. No se guarda en el plan. Ctrl+E la muestra.</translation>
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
        <translation>Pegar filas</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vista previa</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>Pegar %n fila</numerusform>
            <numerusform>Pegar %n filas</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>La primera línea de lo copiado da nombre a las columnas. Nada cambia hasta que usted lo confirme.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>La primera fila indica adónde va cada columna. Nada cambia hasta que usted lo confirme.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>cam&amp;biar ese nodo</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>añadirlo con otro no&amp;mbre</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>Los valores en cursiva se generaron a partir del nombre y de los demás nodos.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Acción</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Columna</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>derivado</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>sin cambios</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Omitir</translation>
    </message>
    <message>
        <source>New</source>
        <translation>nuevo</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>cambiado</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>Aña&amp;dir %1, cambiar %2</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>&amp;Cambiar %n nodo</numerusform>
            <numerusform>&amp;Cambiar %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>Aña&amp;dir %n nodo</numerusform>
            <numerusform>Aña&amp;dir %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>Si un nombre ya existe:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>Donde ya hay un nodo:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>&amp;Quitar</translation>
    </message>
</context>
<context>
    <name>das::PlanDrawing</name>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished">No se escribió nada.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished">%1 a %2</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation type="unfinished">
            <numerusform>%n conexión</numerusform>
            <numerusform>%n conexiones</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation type="unfinished">
            <numerusform>%n servicio</numerusform>
            <numerusform>%n servicios</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation type="unfinished">%1 Sin su contraseña no se prueba: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation type="unfinished">Ir al &amp;nodo</translation>
    </message>
    <message>
        <source>%1, used by all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation type="unfinished">Ir al &amp;servicio</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation type="unfinished">Creado por %1 %2, %3</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation type="unfinished">Exportar informe</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation type="unfinished">Exportar dibujo</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation type="unfinished">Archivo %1 (*.%2)</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation type="unfinished">Exportando</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation type="unfinished">Exportado como %1</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation type="unfinished">No se puede escribir %1</translation>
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
        <translation>Planes (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>No se puede abrir el plan</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>Abrir plan</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>No se puede guardar el plan</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Guardar plan</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>Un plan nuevo</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 tiene cambios sin guardar</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>El programa terminó antes de que se escribieran en un archivo.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>&amp;Recuperar</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Descartar</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 cambió en el disco después de abrirse</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>Al guardar se sobrescriben esos cambios. Para conservar ambas versiones, use «Guardar como».</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>Reem&amp;plazarlo</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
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
        <translation>Plan nuevo</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Modificado, sin guardar</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>Guardado %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Aún sin guardar</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Guardado</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>dominio con el nombre del plan</translation>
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
        <translation>Elija un producto compatible</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Añada nodos al plan</translation>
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
        <translation>Analítica por sí sola</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>Analítica de otro producto</translation>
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
        <translation>Parte de Enterprise Integrator</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>Pro&amp;ducto</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>&amp;Versión</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>Lo que se ejecuta en los nodos. Determina qué archivos se cambian y cómo pueden repartirse el trabajo los nodos.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>La versión de los nodos.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>elección del producto</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>Importar un clúster existente</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>Leyendo. Puede seguir trabajando.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>El plan toma el valor que tienen la mayoría de los nodos. Las diferencias se muestran para revisarlas.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importar</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>Importar %n nodo</numerusform>
            <numerusform>Importar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>Carpetas de instalación</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>&amp;Añadir carpeta...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup no cambia nada en los nodos ni importa contraseñas.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>O añada la carpeta de instalación de cada nodo. También puede soltar aquí carpetas o instantáneas.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>El usuario de SSH y la dirección de un nodo. DAS Setup encuentra los demás. Si su servidor está detenido, añada la carpeta: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>Contraseña de sudo</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>La contraseña de sudo en los nodos. No se guarda.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>Un &amp;nodo, por SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>&amp;Omitir</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Indique la contraseña de sudo en %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n clave de host desconocida. ¿Confiar en ella?</numerusform>
            <numerusform>%n claves de host desconocidas. ¿Confiar en ellas?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>¿Iniciar sesión en %n host más del clúster?</numerusform>
            <numerusform>¿Iniciar sesión en %n hosts más del clúster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>Indique USER@HOST o añada una carpeta de instalación por nodo.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Confiar</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Iniciar sesión</translation>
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
        <translation>Guar&amp;dar en el depósito de claves</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>Guardada para este usuario y servidor.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>El depósito de claves está bloqueado o no disponible. La contraseña no se guardó.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>La contraseña se guarda en el depósito de claves, no en el plan.</translation>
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
        <translation type="unfinished">Comparando</translation>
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
        <translation>sí</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fallido</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en curso</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>restaurado</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Accesible</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>Configurado</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Arrancado</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Unido</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>Último mensaje</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>clave nueva: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>ya no forma parte del clúster</translation>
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
        <translation>Por SSH</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Añada nodos al plan</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>No disponible con Secure Vault</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>Instale Ansible en este equipo</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Este plan no se puede desplegar por SSH</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible no está instalado en este equipo</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Volver a comprobar</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>Se configurará y arrancará %n nodo</numerusform>
            <numerusform>Se configurarán y arrancarán %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>¿Restaurar %n nodo?</numerusform>
            <numerusform>¿Restaurar %n nodos?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>Re&amp;staurar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Desp&amp;legar en %n nodo</numerusform>
            <numerusform>Desp&amp;legar en %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>Se&amp;guir desde %1</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>Se detendrá tras el paso en curso</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>Deteniendo los servidores y restaurando los archivos</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Arrancando el grupo %1 de %2</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>Se detiene tras el paso actual. Los servidores en marcha siguen funcionando.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>Usuario d&amp;e SSH</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>como está configurado SSH aquí</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>E&amp;jecutar servidores como</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>No se empezó nada</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n nodo funciona como un solo clúster</numerusform>
            <numerusform>%n nodos funcionan como un solo clúster</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>Se guarda una copia de seguridad en cada nodo.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>Rest&amp;aurar todo...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n nodo restaurado</numerusform>
            <numerusform>%n nodos restaurados</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>Sus servidores están detenidos.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>Detenido; %n nodo en ejecución</numerusform>
            <numerusform>Detenido; %n nodos en ejecución</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>Siguen funcionando. Puede reanudar el despliegue en cualquier momento.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n nodo está en ejecución y queda como está.</numerusform>
            <numerusform>%n nodos están en ejecución y quedan como están.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n nodo tiene problemas. ¿Desplegar de todos modos?</numerusform>
            <numerusform>%n nodos tienen problemas. ¿Desplegar de todos modos?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Puede que sus servidores no arranquen o no se encuentren entre sí.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>Desp&amp;legar</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>Todos los archivos sustituidos quedan como antes. Los servidores que se arrancaron se detienen y los que ya estaban en ejecución se reinician. Si alguien modificó un archivo después, no se cambia nada.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>Cam&amp;biar %n nodo</numerusform>
            <numerusform>Cam&amp;biar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>Cambiando %1: %2 de %3</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Crea las bases de datos y tablas que faltan antes del primer inicio. Este equipo debe llegar al servidor de bases de datos.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>Cambiará %n nodo</numerusform>
            <numerusform>Cambiarán %n nodos, uno tras otro</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>La tabla muestra el orden. Cada nodo se une antes de que se detenga el siguiente.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>Los que ya estaban en ejecución funcionan con sus archivos antiguos.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Los demás nodos están en ejecución y quedan como están.</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Otro despliegue no ha terminado: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>No se ha cambiado nada. Si alguien está desplegando ahora, espere. Si no, este despliegue puede reemplazarlo.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Queda alrededor de %n minuto.</numerusform>
            <numerusform>Quedan alrededor de %n minutos.</numerusform>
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
        <translation type="unfinished">Cancelar</translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished">Cerrar</translation>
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
        <translation>MySQL o MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} representa el nombre de la tabla de abajo.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;host&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;servicio&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;base de datos&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>Elegir contr&amp;olador...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>El jar del controlador JDBC, que ninguna distribución contiene. Va a todas las instalaciones.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Usar host &amp;y puerto</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>para todos los usuarios</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>Editar UR&amp;L</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>Para opciones del controlador o para pegar una URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>cambio a host y puerto</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>controlador en la distribución</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>Elegir el jar del controlador</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archivos Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>cambio del jar del controlador</translation>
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
        <translation>Configura clústeres de WSO2 DAS y EI Analytics.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>&amp;Nuevo plan</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Abrir plan...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>Abrir plan &amp;reciente</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>&amp;Guardar plan</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Guardar plan c&amp;omo...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;yuda</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>Acerca &amp;de DAS Setup</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>&amp;Igual que el sistema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Idioma</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Claros</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;Oscuros</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>A&amp;pariencia</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rehacer</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>Plan %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 errores, %2 advertencias, %3 sugerencias</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>Todos los problemas</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Sincronizador de despliegue</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>&amp;Copiar</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>Sentencias que crean las bases de datos</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Elija un producto para ver el SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Ejecútelo una vez como un usuario que pueda crear bases de datos. No contiene contraseñas.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>Las sentencias están en el portapapeles.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>&amp;Totalmente distribuido</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Receptores, analizadores, indexadores y un panel en nodos propios.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Alta disponibilidad &amp;mínima</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Dos nodos idénticos. Si uno falla, el otro toma el relevo.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>&amp;Personalizado</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Cualquier número de nodos y cualquier combinación de roles.</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>&amp;Mostrar problemas</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>Planes recientes</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Abrir plan...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>Importar un c&amp;lúster existente...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>elección del patrón</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Añadir la carpeta de instalación de un nodo</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Este plan se importó de %n instalación: %1.</numerusform>
            <numerusform>Este plan se importó de %n instalaciones: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>O empiece con un plan o clúster existente</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 no admite este patrón de despliegue.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Introduzca el zip de la distribución tal como se descargó, o la carpeta donde se desempaquetó. Solo se lee, nunca se cambia. bin/version.txt dice qué producto es, y eso decide qué archivos cambian los paquetes. Una distribución que se ha arrancado contiene datos de esa ejecución, como un id de nodo que compartirían todos los nodos. Sin distribución puede planificar para una versión; los paquetes sí la necesitan.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>Plan reciente</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Guardado</translation>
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
        <translation type="unfinished">No se escribió la distribución de ejemplo</translation>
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
        <translation>Pasos</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>actual</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Databases</source>
        <translation>Bases de datos</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Almacén de eventos</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Desplegar</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>página %1</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Revisión</translation>
    </message>
    <message>
        <source>Product</source>
        <translation type="unfinished">Producto</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished">Nodos</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished">Clúster</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1; puede continuar</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>At&amp;rás</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>Si&amp;guiente</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Corrija %n error para continuar</numerusform>
            <numerusform>Corrija %n errores para continuar</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>Revisar confi&amp;guración</translation>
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
        <translation>0.0.0.0 se comunicaría tal cual a los demás nodos</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Un nodo de panel no ejecuta receptores, analizadores ni indexadores</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Una biblioteca del cliente Subversion</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Todos los nodos ven un mismo registro de configuración</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Todos los nodos ven un mismo registro de gobierno</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Eventos binarios (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Eventos binarios (TLS), sin uso aquí</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Eventos binarios</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Eventos binarios, sin uso aquí</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>Los dos nodos, con la misma lista en cada uno, como en la guía</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>Declara el prefijo de los alias</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE escribe en HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO escribe en HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Cada tenant tiene su propia carpeta en el repositorio</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos integrado, si está activado</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP integrado, si está activado</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Todos los nodos reciben los commits</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Todos los demás nodos del clúster</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Hace commit exactamente un nodo</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>Sincronización de eventos de HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>Gestión de HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, que se encuentra por su quórum de ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE escribe en HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Necesita un clúster de Storm, y este no lo es</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Está antes de HA, y prevalece el primer modo activado</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>Registro JMX</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>Servidor JMX</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>Desplaza los puertos de este nodo para que quepan varios en un equipo</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>De los dos receptores, uno está activo y el otro toma el relevo</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Debe haber un modo activado</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Una misma ruta a la instalación en todos los nodos</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>Solo dos receptores funcionan en modo HA</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Lee la fuente de datos de HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Lee la fuente de datos de HDFS</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Página de aplicación de Spark</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Bloques de Spark</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Difusión de Spark</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Clases de Spark</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Driver de Spark</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Executor de Spark</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Archivos de Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark encuentra el controlador JDBC bajo el enlace</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark encuentra los bundles añadidos bajo el enlace</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark encuentra la carpeta de datos bajo el enlace</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark encuentra los bundles del servidor bajo el enlace</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark encuentra las bibliotecas del servidor bajo el enlace</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Página de historial de Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Master de Spark (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Página del master de Spark</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>master de Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark lee la configuración bajo el enlace</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark lee la configuración bajo el enlace; se establece aquí porque el lanzador la vuelve a establecer después de load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>Spark arranca cuando hay este número de masters</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Página del worker de Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>worker de Spark</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>La fuente de datos de HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>La fuente de datos de HDFS</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>El cliente Subversion</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>La contraseña de Subversion</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>La contraseña de Subversion, hasta que ciphertool.sh la cifre</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>La dirección que este nodo da a los demás para que lo encuentren</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>El alias con que Secure Vault guarda la contraseña</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Los analizadores forman su propio clúster de Spark, sobre Hazelcast</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Los artefactos están en Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>La fuente de datos del almacén de eventos</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>Los datos de índice en HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>La fuente de datos del índice</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>La lista de miembros de abajo solo cuenta con wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>El nombre de la consola de gestión de este nodo</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>El nombre con que usuarios y clientes llegan a este nodo</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>El único alias con que la busca el servidor</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>El puerto de este nodo en el clúster; ningún desplazamiento lo cambia</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>El registro que montan todos los nodos</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>El registro al que apuntan los montajes; su cacheId es usuario@URL de la base de datos</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>El 11000 original es también el puerto del worker de Spark</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>La línea original tiene una ruta que no lleva a ninguna parte</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Los usuarios y roles que comparten todos los nodos</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Autenticación Thrift, si está activada</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Eventos Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Eventos Thrift (TLS), sin uso aquí</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Eventos Thrift</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Eventos Thrift, sin uso aquí</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>Activa el clúster</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Los usuarios y roles vienen de la base de datos compartida</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Consola web y servicios (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Consola web y servicios (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>Donde ciphertool.sh encuentra el alias</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>Donde el otro receptor pide el estado</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Adonde el otro receptor envía eventos para mantenerse sincronizados</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Si los nodos comparten sus artefactos por Subversion</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Si el estado de las consultas en curso se guarda en disco</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>Con más de los nodos que hay, un arranque no terminaría nunca</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE escribe en una base de datos</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO escribe en una base de datos</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase se encuentra por su quórum de ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE escribe en una base de datos</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Se deriva del usuario y la URL de la base de datos</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>El master de HBase</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>El NameNode de HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>El registro de configuración que montan todos los nodos</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>La base de datos donde está el registro de configuración</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>La clase del controlador que corresponde a su jar</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>El controlador de la base de datos</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>La carpeta de los datos</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Los datos de índice están en una base de datos</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>La contraseña de la base de datos</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>La contraseña, hasta que ciphertool.sh la cifre</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>El puerto del quórum</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>El usuario de la base de datos</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Qué pasa con el registro de configuración propio del nodo</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Qué pasa con el registro de gobierno propio del nodo</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Lo que este tipo de servidor responde sin dejar nada abierto</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>Donde HBase guarda su estado en ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>Donde está en ella el registro de configuración</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>Donde está la base de datos</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server rechaza un segundo índice agrupado</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server rechaza un segundo índice agrupado: los scripts de Spark no podrían crear sus tablas</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server rechaza un segundo índice agrupado: los eventos no tendrían ninguno por tiempo</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Escribe de una vez los registros que ya existen, desde PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>La memoria máxima que puede usar el servidor</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>el master de HBase</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>la dirección de HDFS</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>la carpeta de datos de HDFS</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>el repositorio de Subversion</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>el usuario de Subversion</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>el nodo de HBase en ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>el puerto de ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>el quórum de ZooKeeper</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>el administrador</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>el dominio del clúster</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>el almacén de claves</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>el servidor de correo</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>el esquema de pertenencia</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>el número de masters de Spark</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>la persistencia del modo HA</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>el enlace simbólico</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>el almacén de confianza</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>el uso de una carpeta por tenant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>el almacén de usuarios</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>el uso de Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>el tipo de almacén</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>el número de réplicas</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>el número de fragmentos</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>el destino del montaje</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>el uso del sincronizador de despliegue</translation>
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
