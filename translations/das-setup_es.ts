<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="es" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>falta la carpeta de instalación de %1; agregue su &quot;home&quot; al plan o cree paquetes</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>el plan no tiene nodos</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>el nodo &quot;%1&quot; no está en el plan</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>errores: %1, advertencias: %2, sugerencias: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: &quot;%1&quot; no se admite; consulte `das-setup products`</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: introduzca la distribución del producto: el zip de WSO2 o su carpeta descomprimida</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: prueba desconocida %1; use %2</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>No hay nada que restaurar</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: &quot;%1&quot; no se admite; consulte `das-setup products`</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: patrón desconocido &quot;%1&quot;; use fully-distributed, minimum-ha o custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 no admite %2; use %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: la distribución de ejemplo siempre es %1; quite --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>otros usuarios pueden acceder a este archivo; aplíquele chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>debe ser un objeto JSON: {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: debe ser texto entre comillas</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: clave duplicada</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Esperando al llavero. Puede que tenga que desbloquearlo.</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: &quot;%1&quot; no es válido; use NODE=FILE con un nodo del plan</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: falta el archivo en &quot;%1&quot;</translation>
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
        <translation>Guarda una imagen de cada página y sale.</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>detenido; no se cambió nada</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>Falta %1 en la distribución del producto; el comando de inicio lo sustituye</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>Falta %1 en la distribución del producto; establezca en el nodo: %2</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 contiene ${, que el producto reemplaza; elija otra contraseña</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 contiene un salto de línea u otro carácter no admitido; elija otra contraseña</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>es demasiado grande; el límite es %1 MB</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>contiene un byte NUL; no es un archivo de texto</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>clave %1 duplicada en las líneas %2; conserve solo una</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>un archivo de propiedades solo admite claves y valores</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>falta la clave</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>falta la clave %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 se repite en las líneas %2; conserve solo una</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 no es un nombre de variable válido</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>falta el comando java que inicia %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 no es una opción de Java válida; use la forma -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>falta la línea %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>un script de shell solo admite variables y opciones de Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>las comillas que rodean %1 no coinciden</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>el nuevo valor de %1 contiene un salto de línea</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>la codificación %1 no se admite; guarde el archivo como UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>no es %1 válido; corrija el archivo o su codificación declarada</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>dos ediciones se superponen o una queda fuera del texto</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>la codificación %1 no admite un carácter del nuevo texto</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>contiene un subconjunto DTD interno, que no se admite; quítelo</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>contiene una etiqueta con más de %1 atributos, lo cual no se admite</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 coincide con %2 elementos, en las líneas %3; conserve solo uno</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>falta %1; existe %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>falta %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 no es un elemento hermano de %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>el nuevo elemento no coincide con %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>la ruta %1 debe terminar en un elemento</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>un archivo XML no admite opciones de Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>el nuevo valor contiene un carácter que XML no admite</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>el nuevo XML contiene caracteres que la codificación del archivo no admite</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>el elemento %1 contiene texto; no se pueden agregar elementos</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>el nuevo XML contiene un byte NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>el nuevo XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>no es XML bien formado: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>no es XML bien formado: entidad desconocida. Escriba &amp; como &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>contiene más de %1 niveles de elementos, lo cual no se admite</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>contiene atributos predeterminados, que no se admiten</translation>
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
        <translation>la ruta %1 no es válida: se esperaba %2 en la columna %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>el elemento %1 contiene elementos; no se puede establecer su texto</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>&quot;%1&quot; no es un nombre de nodo válido; use letras, dígitos y -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>nombre de nodo &quot;%1&quot; duplicado; cambie uno</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>no se puede crear</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>no permite escribir: %1; elija otra carpeta</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>no se puede crear</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>no es una carpeta; elimínelo o elija otra carpeta</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>no es un archivo; elimínelo o elija otra carpeta</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>no se puede escribir: %1</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>no se puede agregar al zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>no se puede leer</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>la lista de parámetros de URL</translation>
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
        <translation>%1: %2 es &quot;%3&quot;, pero es &quot;%4&quot; %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Establezca allí &quot;%1&quot;, o este valor en todos los demás</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>Un plan no puede contener el valor &quot;%1&quot;</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>El producto tampoco lo acepta, o lo reemplaza al iniciarse.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Corríjalo allí o introdúzcalo en el plan</translation>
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
        <translation>Agregue el miembro</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 tiene el miembro %2, que no se importó</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>Aquí falta su carpeta de instalación, o la dirección es incorrecta.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importe también su carpeta de instalación o quite el miembro</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 se incluye a sí mismo, %2, como miembro</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Allí no puede encontrar otros nodos.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Incluya en su lugar los demás nodos</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>Tanto %1 como %2 hacen commit</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Dos nodos que hacen commit se sobrescriben los artefactos mutuamente.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Establezca AutoCommit en false en todos menos uno</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 es un archivo H2 que solo está en ese nodo</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Los demás nodos no pueden leerlo.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: la URL de %2 aún contiene un marcador de posición de la guía</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: la URL de %2 no tiene la forma jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Un plan necesita esta forma.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Reemplace el marcador de posición</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Corríjala o introduzca la base de datos en el plan</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: una URL o un usuario de %2 está en Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>El archivo solo contiene su alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Introduzca el valor en el plan</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: la URL de %2 contiene una contraseña</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>El plan no la contiene.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Quítela de la URL. Tiene su propio elemento</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 usa la fuente de datos &quot;%3&quot;, que no existe</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Puede que esté en un comentario o tenga otro nombre.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Introduzca una fuente de datos existente</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 no tiene fuente de datos</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>El elemento falta o está mal escrito.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 guarda %2 en su propia base de datos</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>&quot;%1&quot; es la que usa el registro de este nodo.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Introduzca la fuente de datos que comparten todos los nodos</translation>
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
        <translation>Introdúzcala en analytics-config.xml o quítela</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 se ejecuta en modo HA, pero no es un receptor</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Puede quedar activo en lugar de un receptor.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Desactive allí el modo HA</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 se ejecuta en modo HA, como otros dos receptores</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Vuelve a publicar cada evento.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 es un receptor sin modo HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>No hay ningún modo habilitado, por lo que cada receptor publica todos los eventos.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>El modo &quot;%1&quot; es el primero habilitado, por lo que cada receptor publica todos los eventos.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Habilite el modo HA y deshabilite los modos que lo preceden</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 no tiene %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Todas las distribuciones de %1 lo contienen.</translation>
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
        <translation>El producto usa la línea %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Quite la otra</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 define dos veces la fuente de datos %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>La primera está en %1, línea %2. Después, el servidor no carga más fuentes de datos.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Quite una de ellas</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 no está separado de su valor</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>El servidor ignora la línea.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Agregue un espacio después de %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>Los roles de %1 solo constan en su comando de inicio. DAS Setup supone %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Un nodo que se inicia sin opciones tiene todos los roles.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Corrija los roles en el plan</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 es un %2 original</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>No está configurado para un clúster.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Configúrelo o no lo importe</translation>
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
        <translation>no es una carpeta; elija la carpeta de instalación de un nodo</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>es %1, pero las carpetas anteriores son %2. Un clúster tiene un solo producto</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>es un duplicado</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 no monta %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>No comparte esa parte del registro.</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: el montaje de %2 no tiene base de datos</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Use el mismo nombre para ambos. Los datos del registro local permanecen allí</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Falta el remoteInstance &quot;%1&quot; con un dbConfig.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Falta el dbConfig &quot;%1&quot; con un dataSource.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: el cacheId no es el usuario y la URL de %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>No tiene efecto junto con un dbConfig.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>falta bin/version.txt: elija el zip de WSO2 o la carpeta que contiene bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1, el sucesor de Data Analytics Server, no se admite</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>esta versión de %1 no se admite</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 no se admite</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>esta distribución de %1 no contiene el servidor de analítica: falta %2</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>elija la carpeta raíz de la distribución: esto es solo %2 de %1</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>esta distribución de %1 solo contiene el integrador: falta %2</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>falta: elija la carpeta que contiene bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Se admiten: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>está fuera de la distribución del producto</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>es un enlace simbólico que apunta fuera de la distribución del producto; reemplácelo por el archivo</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>no es un archivo normal; vuelva a descargar la distribución del producto</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>es demasiado grande (%1 bytes); el límite es %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>distribución de ejemplo</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>elija una distribución del producto: el zip de WSO2 o su carpeta descomprimida</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>no existe: elija el zip de WSO2 o su carpeta descomprimida</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>es una tubería o un dispositivo: elija el zip de WSO2 o su carpeta descomprimida</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>no se puede leer: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>está dañado; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>&quot;%1&quot; es a la vez un archivo y una carpeta; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>&quot;%1&quot; está fuera de la carpeta del zip; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>entrada &quot;%1&quot; duplicada; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>no se puede abrir como zip: %1; elija el zip de WSO2 o su carpeta descomprimida</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>está cifrado; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>no se puede leer: %1; vuelva a descargar la distribución</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>Número demasiado grande</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>anidamiento demasiado profundo</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>supera los %1 MB, el máximo para un plan</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>no es JSON válido: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>contiene un byte NUL</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>debe ser texto entre comillas</translation>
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
        <translation>&quot;%1&quot; no es válido; use %2</translation>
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
        <translation>clave duplicada</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>un clúster puede tener como máximo %1 nodos</translation>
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
        <translation>Sincronice los relojes de todos los hosts (NTP)</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Sincronice los relojes de todos los hosts (NTP) antes del primer inicio. De lo contrario, HBase rechaza los servidores de región y los eventos reciben horas incorrectas</translation>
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
        <translation>HBase es anterior a 0.96, lo cual DAS no admite</translation>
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
        <translation>Se desconoce la versión de HBase</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase usa nombres de host que este equipo no puede resolver: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Los nombres no se resuelven</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase no tiene ningún maestro activo</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Usar %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>El maestro activo es %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase no tiene ningún servidor de región</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>Los servidores HBase no constan en ZooKeeper</translation>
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
        <translation>Maestro</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>Servidores de región</translation>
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
        <translation>Falta %1 en ZooKeeper: HBase nunca se ha iniciado con él</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Inicie HBase con este cuórum o introduzca el cuórum que usa</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>HBase usa %1 en ZooKeeper, pero DAS espera %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>No se puede leer %1 en ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Ningún servidor ZooKeeper del cuórum abre una sesión: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>El NameNode no responde</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 no es un NameNode, sino un servidor web</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Introduzca el puerto de fs.defaultFS, normalmente 8020 o 9000, no el puerto web</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 requiere Kerberos</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 es un servidor Hadoop, pero no un NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Introduzca el host y el puerto de fs.defaultFS de core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 todavía se está iniciando</translation>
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
        <translation>Un NameNode. Solo su superusuario puede ver la versión</translation>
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
        <translation>El NameNode está en estado %1 y no sirve archivos</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Solo el NameNode activo proporciona este dato</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>El NameNode no proporciona este dato: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>El NameNode está en modo seguro, que es de solo lectura</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>El modo seguro está desactivado</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Inicie los nodos cuando haya salido del modo seguro: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>Faltan %1 bloques y hay %2 dañados</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Inicie los DataNodes que faltan y después ejecute hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Solo hay %1 libres de %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Agregue espacio a los DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>No se ha unido ningún DataNode, por lo que HDFS no tiene espacio</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Inicie los DataNodes y revise sus logs</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>Hay %1 libres de %2</translation>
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
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Compruebe el puerto. El clientPort de ZooKeeper suele ser 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>El servidor ZooKeeper %1 no tiene cuórum o todavía se está iniciando</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Inicie los demás servidores ZooKeeper y compruebe las líneas server de zoo.cfg</translation>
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
        <translation>%1 no es un servidor ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>Es el único servidor del cuórum</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>El cuórum necesita %1 de sus %2 servidores</translation>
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
        <translation>Revise el log de ese servidor</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Sin sesión</translation>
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
        <translation>Se ejecuta de forma independiente, sin los otros %1 servidores</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Agregue a cada zoo.cfg una línea server por servidor o introduzca solo este servidor en el plan</translation>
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
        <source>the name server did not respond for %1 within %2</source>
        <translation>el servidor de nombres no respondió sobre %1 en %2</translation>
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
        <translation>%1 ya está en ejecución (proceso %2) y usa %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Deténgalo antes de que se reemplacen sus archivos</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Otro programa de este equipo usa puertos de %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Búsquelo con “ss -ltnp” y deténgalo, o use otro puerto u offset de puertos para %1</translation>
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
        <translation>Los parámetros de URL exigen cifrado, que el servidor no admite</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 no contiene la clase %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 es demasiado antiguo para %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>Acceso denegado a %1 en %2: usuario o contraseña incorrectos</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Compruebe ambos y si este usuario puede conectarse desde este equipo. Respuesta: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 no puede iniciar sesión en %2 con contraseña</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>Este usuario solo existe para el inicio de sesión local. Cree un usuario con contraseña para el clúster</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 no permite conexiones desde este equipo</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Cree el usuario para las direcciones de todos los nodos y de este equipo: CREATE USER &apos;name&apos;@&apos;address&apos;. Respuesta: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 bloquea este equipo tras demasiados errores de conexión</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Ejecute FLUSH HOSTS en el servidor y aumente max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 tiene demasiadas conexiones</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Aumente max_connections o el límite del usuario. Respuesta: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 no tiene los privilegios en %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Pida a un administrador que ejecute GRANT ALL PRIVILEGES ON database.* TO con el usuario</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>La contraseña de %1 tiene un formato antiguo que ya no se admite</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Vuelva a establecer la contraseña con old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>La contraseña de %1 expiró</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Establezca una nueva contraseña con ALTER USER, sin expiración</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>El usuario %1 está bloqueado</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Desbloquéelo con ALTER USER ... ACCOUNT UNLOCK. Respuesta: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 solo acepta conexiones cifradas</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 usa un método de inicio de sesión que no está disponible aquí: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 exige para %1 un método de inicio de sesión que no es seguro o que no se admite aquí</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Establezca el método del usuario en mysql_native_password o caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>Se interrumpió el inicio de sesión de %1: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password requiere TLS, o bien una clave RSA en el servidor y allowPublicKeyRetrieval=true en la URL JDBC. También puede usar mysql_native_password para este usuario</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>No se puede establecer una conexión cifrada con %2: %3</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 no está conectado ahora a su clúster Galera: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Vuelva a conectarlo o introduzca otro servidor de ese clúster</translation>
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
        <translation>%2 es de solo lectura: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Introduzca el servidor principal, no una réplica, o desactive read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 no acepta el nombre: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Use como máximo 64 letras, dígitos y guiones bajos</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 envía una respuesta de MySQL no válida: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Compruebe el puerto y los proxies o firewalls intermedios</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 cerró la conexión</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Revise el log de errores del servidor. Respuesta: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%1 necesita una contraseña en %2</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Introduzca la contraseña</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>Respuesta de %2: %3</translation>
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
        <translation>Privilegios</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Juegos de caracteres</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Configuración</translation>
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
        <translation>Active TLS en el servidor o agregue useSSL=false a la URL JDBC</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>La conexión no está cifrada: el servidor no lo admite</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>La conexión no está cifrada</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>La conexión terminó antes de esta comprobación</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>Los parámetros de URL desactivan el cifrado, que el servidor admite</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Cifrada con %1; el certificado no se comprueba</translation>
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
        <translation>El servidor tiene %1. Los nombres distinguen mayúsculas y minúsculas. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 son la misma base de datos en este servidor</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Allí los nombres no distinguen mayúsculas y minúsculas (lower_case_table_names es %1). Use nombres distintos</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 de %2 bases de datos faltan o no son visibles para %3, que no puede crearlas: %4</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>Faltan %1 de %2 bases de datos: %3</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 tiene todos los privilegios sobre todas las bases de datos</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 necesita los privilegios %2 sobre %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Para cada una de ellas: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Establezca max_connections en %1 en my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Aumente MAX_USER_CONNECTIONS del usuario a %1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 usa %2, pero el script de esta versión espera latin1</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>MyISAM está deshabilitado en el servidor, pero los almacenes lo usan</translation>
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
        <translation>sql_mode contiene NO_ZERO_DATE, por lo que dbscripts/mysql.sql y -Dsetup fallan con el error 1067</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Los juegos de caracteres son correctos</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>%1 o -Dsetup crea las tablas</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 no es un servidor MySQL: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Compruebe el puerto; el predeterminado de MySQL es 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 es demasiado lento: no terminó en %2</translation>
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
        <translation>No se puede acceder a %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 acepta la conexión, pero no responde en %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 cierra la conexión antes de la negociación de %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Compruebe el puerto y si el servidor está en ejecución y escucha en esa dirección</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Compruebe la dirección %1, el firewall y si el host está encendido</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Compruebe el puerto y la carga del servidor, o dé más tiempo a la prueba</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Compruebe el puerto y si el servidor permite conexiones desde este equipo</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Compruebe el host y el puerto</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>responde con %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>respuesta: “%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>usa otro protocolo</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>este equipo no confía en su emisor</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>se emitió para otro nombre de host</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>ha expirado</translation>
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
        <translation>Use http:// para este puerto o introduzca el puerto https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Use http:// para este puerto o introduzca el puerto de svnserve, normalmente 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Use svn:// para este puerto</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Compruebe el esquema y el puerto. svnserve suele usar el puerto 3690; los servidores web, el 80 o el 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 no usa %2: %3</translation>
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
        <source>Not tested: the time was up</source>
        <translation>Sin probar: se agotó el tiempo</translation>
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
        <translation>Sin probar: el servidor no es de confianza</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Sin probar: no se inició sesión</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>No visible</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Sin probar: no se puede leer</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Sin probar: falta el repositorio</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Para hacer commit se requiere un usuario</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Para leer se requiere un usuario</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Introduzca un usuario del repositorio y la contraseña</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 puede iniciar sesión, pero no hacer commit</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 puede iniciar sesión, pero no leer</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Conceda a %1 acceso de lectura y escritura (rw) a la carpeta del repositorio</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>No hay ningún repositorio en %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Compruebe la ruta de la URL. Empieza por el nombre del repositorio</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Un servidor web, pero sin Subversion en esta URL: %1</translation>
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
        <translation>Acceso denegado a %1: usuario o contraseña incorrectos</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Compruebe el usuario y la contraseña. Ambos distinguen mayúsculas y minúsculas</translation>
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
        <translation>Hasta ahora, el servidor no exige un usuario</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Un repositorio en la revisión %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>Se desconoce la versión del servidor</translation>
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
        <translation>Se desconoce la hora del servidor</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh no se admite. Los servidores admiten http, https y svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Introduzca una URL https del repositorio</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// es una carpeta de un solo host. Cada nodo tendría la suya</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Introduzca una URL https o svn del repositorio</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>La URL del repositorio no tiene esquema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion no admite %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Introduzca una URL que empiece por http://, https:// o svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>La URL no es válida</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Introduzca la URL de su repositorio</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>La URL del repositorio no tiene host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Esta es la URL de ejemplo de la distribución del producto</translation>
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
        <translation>Quítelo. El usuario y la contraseña tienen sus propios campos</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Membresía del clúster (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>no es un archivo normal</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>no se puede reemplazar</translation>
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
        <translation>administración</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Web de Spark</translation>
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
        <source>Switch to Custom</source>
        <translation>Cambiar a Personalizado</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>&quot;%1&quot; no se admite</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup no admite este producto.</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Sus guías describen otros patrones.</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Falta la distribución del producto</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>Los paquetes se crean a partir de ella.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Elija el zip o la carpeta de la distribución del producto</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>El clúster no tiene nodos</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Agregue los nodos del clúster</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 es el único miembro conocido</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Si está caído, ningún nodo puede unirse.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Agregar un segundo nodo</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Si todos están caídos, ningún nodo puede unirse.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Incluir en cada nodo a todos los demás</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Cada uno de los %1 nodos tiene a todos los demás como miembros conocidos</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Cada nodo nuevo cambia un archivo en todos los demás. Los receptores se inician primero, así que pueden ser los únicos miembros conocidos.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Incluir solo los receptores</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>El clúster necesita cada rol al menos una vez.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Asigne a un nodo el rol %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 no tiene ningún rol</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>No haría nada.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Elija un rol</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 tiene varios roles</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>En un clúster totalmente distribuido, cada nodo tiene un solo rol.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Si falla, ningún otro nodo lo releva.</translation>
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
        <translation>Agregar un segundo nodo receptor</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>El modo HA admite dos receptores; este plan tiene %1</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 y %2 procesan los eventos en modo HA. Los demás receptores vuelven a publicar cada evento.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Use dos receptores o no despliegue planes en tiempo real</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 indexadores para %2 fragmentos</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Los indexadores sin fragmento quedan inactivos. El número de fragmentos no puede cambiar tras el primer inicio.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Use %1 indexadores o aumente shardCount en analytics-config.xml de la distribución del producto</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>La alta disponibilidad mínima necesita exactamente dos nodos; este plan tiene %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 no tiene los cuatro roles</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>En la alta disponibilidad mínima, cada nodo tiene todos los roles.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Asignarle los cuatro roles</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Con dos nodos hay riesgo de split brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Si falla la red entre ellos, ambos pasan a estar activos y publican cada evento dos veces.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Reinicie uno de ellos tras un fallo de red</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 usa los puertos del integrador</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>La distribución del producto tiene el offset de puertos %1 para que ambos servidores puedan ejecutarse en un mismo host.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Usar el offset de puertos %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>Falta el dominio del clúster</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Los nodos con el mismo dominio forman un clúster.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Usar wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>El dominio &quot;%1&quot; contiene espacios</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>Debe ser idéntico en todos los nodos.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Quitar los espacios</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>Falta el nombre de la base de datos &quot;%1&quot;</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>Falta la base de datos del almacén de eventos</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>De forma predeterminada, es un archivo en cada nodo que los demás nodos no pueden leer.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>&quot;%1&quot; no es un nombre de base de datos válido</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 y %2 usan la misma base de datos, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>No puede moverlos ni hacer copias de seguridad de ellos por separado.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Introduzca el nombre de host o la dirección del servidor de base de datos</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Introduzca solo el host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>&quot;%1&quot; no es un host válido</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Introduzca un nombre de host o una dirección IP, sin puerto.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 es un host distinto en cada nodo</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Introduzca la dirección del servidor, tal como se ve desde los nodos</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 no es un puerto válido</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Introduzca un puerto de 1 a 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Todas las fuentes de datos inician sesión con este usuario.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Los parámetros de URL contienen una contraseña</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Quedaría visible en el plan y en los logs.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Quitar</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Los parámetros de URL empiezan por &quot;%1&quot;</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>DAS Setup agrega el &quot;?&quot; automáticamente.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Los parámetros de URL contienen &quot;&amp;amp;&quot;</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>DAS Setup escapa los valores automáticamente.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Usar un simple &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>&quot;%1&quot; no es un parámetro de URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Escriba los parámetros como clave=valor, separados por &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Corríjalo o quítelo</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 no es una clase de Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Use %1, o %2 a partir de Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Use %1. El nombre anterior aún funciona, pero genera una advertencia en el log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Ninguna fuente de datos podría conectarse.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>&quot;%1&quot; no es un archivo jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J suele descargarse como un archivo comprimido que contiene el archivo jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Elija el propio archivo jar</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>Falta el nombre de %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>&quot;%1&quot; no es un nombre de nodo válido</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>Renombrarlo como %1</translation>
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
        <translation>Renombrar el segundo como %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>Falta la dirección de %1</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Los demás nodos se conectan a esta dirección.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>Introduzca la dirección IPv4 del nodo</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 tiene la dirección de loopback %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>Los demás nodos no pueden acceder a él en esa dirección.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Introduzca una dirección a la que puedan acceder los demás nodos</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 no es la dirección de un único nodo</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Los demás nodos no pueden conectarse a ella.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Introduzca la dirección propia del nodo</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>&quot;%1&quot; no es una dirección IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>Falta el nombre de host de %1</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>Los usuarios y los clientes acceden al nodo con este nombre.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Usar su dirección</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>Falta el nombre del host de administración de %1</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>Es el nombre de host de la consola de administración.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Usar su nombre de host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>&quot;%1&quot; no es un nombre de host válido</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Use solo letras, dígitos, guiones y puntos.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Introduzca un nombre de host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 y %2 tienen el mismo nombre de host, %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>Falta la carpeta de instalación de %1</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Introduzca la carpeta que contiene su distribución del producto</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>La carpeta de instalación &quot;%1&quot; no es una ruta completa</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Los scripts y el enlace simbólico necesitan la ruta completa.</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>Falta la base de datos de %1</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Cada nodo necesita su propia base de datos para el registro local.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 y %2 comparten la base de datos %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 usa la base de datos compartida %2 para su registro local</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Sus datos se mezclarían con los que comparten todos los nodos.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>La distribución del producto</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>La carpeta de instalación de %1</translation>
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
        <translation>Los archivos difieren entre versiones.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Cambiar el plan a %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>Falta %1 en la distribución del producto</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Los nodos necesitan este archivo.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Use la distribución original, tal como se descargó</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Contiene %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Falta %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>La carpeta de instalación de %1 no contiene %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Descomprima allí la distribución del producto</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Use una distribución que nunca se haya iniciado o elimine el archivo</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 y %2 tienen el mismo ID de nodo</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 tiene un servidor en ejecución: proceso %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Un servidor solo lee sus archivos al iniciarse.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>Deténgalo antes de que cambien sus archivos</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 ya se inició alguna vez: contiene un wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Puede contener datos de esa ejecución.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Use una distribución que nunca se haya iniciado</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 tiene un hazelcast.xml, que prevalece sobre los miembros de este plan</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>En ese caso, el servidor ignora la configuración de red de axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Quite %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: el servidor también carga %2, que no es XML válido</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: el servidor también carga %2, que vuelve a definir %3</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>El servidor carga todos los *-datasources.xml de esa carpeta y, tras un error así, no carga más fuentes de datos.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Elimínelo o renómbrelo para que no termine en -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>contiene una carpeta das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>La distribución del producto ya se configuró antes: %1</translation>
    </message>
    <message>
        <source>Every node can get these settings, unless the plan changes them.</source>
        <translation>Todos los nodos pueden recibir estos ajustes, salvo que el plan los cambie.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Sin ellas no se sincroniza nada.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Elija un puerto libre</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Usar el puerto %1 para %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Mueva los nodos a hosts distintos</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Usar el offset de puertos %1 para %2</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>El offset de puertos %1 no es válido</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>El offset de puertos debe ser 0 o mayor.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Un puerto pasaría a ser %1. El puerto más alto es 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 abre %2 dos veces</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Dos de sus servicios usan este puerto.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nodo %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark espera a todos sus maestros, por lo que nunca se iniciaría.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark necesita al menos un maestro</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>No hay maestro de Spark en espera</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Hay suficientes analizadores para dos maestros.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>&quot;%1&quot; no es una ruta completa</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>El enlace debe tener la misma ruta en todos los analizadores.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Las carpetas de instalación de los analizadores difieren</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark necesita una sola ruta para todas: un enlace simbólico.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 es una carpeta de instalación</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>El enlace no puede tener la ruta de su destino.</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Solo puede apuntar a una carpeta de instalación.</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>El cuórum de ZooKeeper está vacío</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>Los nodos encuentran HBase mediante ZooKeeper.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Introduzca los hosts de ZooKeeper</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>El cuórum contiene un host dos veces</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Quitar el duplicado</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>El cuórum tiene un número par de hosts: %1</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>No tolera más fallos que un cuórum de %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Compruebe si falta un host</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Introduzca host:puerto</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>&quot;%1&quot; no tiene la forma host:puerto</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Introduzca hdfs://host:puerto del NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>Falta la dirección de HDFS</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 almacena allí sus archivos de índice.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Introduzca hdfs://host:puerto</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Usar hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>&quot;%1&quot; no tiene la forma hdfs://host:puerto</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS no se usa</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 almacena sus archivos de índice en los nodos.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Quitar el valor</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Cada nodo debe resolver todos los hosts de Hadoop, mediante DNS o su archivo hosts.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Invalidaría el archivo hosts.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Quitar la línea</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>Solo se usaría la primera línea.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Quitar la segunda línea</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>&quot;%1&quot; no es una dirección IPv4 válida</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Es la dirección de %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Introduzca la dirección del host</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>En cada nodo, esta dirección es el propio nodo.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Introduzca la dirección, tal como se ve desde los nodos</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Los nodos no se sincronizan</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Los artefactos que despliegue en un nodo faltarán en los demás.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Despliegue cada artefacto en todos los nodos o use Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>Falta la URL del repositorio</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Introduzca la URL de un repositorio de Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Debe empezar por http://, https:// o svn://.</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh no se admite</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>Los servidores admiten http, https y svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>La URL del repositorio es un marcador de posición</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Es un ejemplo de una guía o de la distribución del producto.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Quedaría visible en los logs. El usuario y la contraseña tienen sus propios campos.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>Falta el usuario del repositorio</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Ningún nodo hace commit</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Exactamente un nodo debe hacer commit. Suele ser un receptor.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>El nodo %1 no existe</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Ningún nodo haría commit.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 hace commit y no es un receptor</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Los receptores se inician primero, así que use uno de ellos.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Faltan las bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>&quot;%1&quot; contiene ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>El servidor reemplaza ${name} por una propiedad del sistema.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>Introduzca el valor en sí</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Un valor contiene un salto de línea, un carácter de control o una marca de dirección</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Podría dañar un archivo o cambiar cómo se muestra el valor.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>&quot;%1&quot; empieza o termina con un espacio</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Los servidores tratan los espacios como parte del valor.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Quitarlos</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>Lea el log a partir de esta línea</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>iniciado en %1 s</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>coordinador</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Maestro de Spark</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>Un índice es demasiado largo para el juego de caracteres de la base de datos</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Elimine la base de datos, créela con CHARACTER SET latin1 y vuelva a ejecutar el script de la distribución</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>El script para MySQL 5.6 no funciona en este servidor</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Elimine la base de datos y créela como se describe en el runbook, sin -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Aumente max_connections. Cada nodo usa unas 50 por base de datos</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>La URL JDBC no es válida: falta el &quot;?&quot; antes de los parámetros de URL</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Falta una base de datos</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Falló una sentencia de un script de base de datos</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Lea la causa después de esta línea. Vacíe la base de datos antes de volver a ejecutar el script</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>No se pudieron crear las tablas de una base de datos</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Ejecute el script de la distribución en una base de datos vacía, como se describe en el runbook</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>El proveedor de una fuente de datos está deshabilitado</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Descomente el proveedor en analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Un archivo de fuentes de datos no es XML bien formado</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>En el archivo indicado en esta línea, escriba &amp;amp; en lugar de &amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Nombre de fuente de datos duplicado</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Quite la segunda fuente de datos o la copia de un *-datasources.xml</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>No se pudo cargar el proveedor de una fuente de datos</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Compare la clase del proveedor con el archivo original</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>HDFS estaba en modo seguro cuando se inició el nodo</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Espere a que el NameNode salga del modo seguro y después reinicie el nodo</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>El almacén de eventos no admite este controlador JDBC</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Use MySQL Connector/J en lugar de MariaDB Connector/J</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>No se puede acceder a la base de datos de un almacén</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>La fuente de datos de HBase no es válida</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>No se puede acceder a HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>La fuente de datos de HDFS no es válida</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>No se puede acceder a HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>No se pudo crear un almacén de registros</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>El almacén principal de analytics-config.xml no existe</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Los almacenes de eventos no pudieron iniciarse</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>La fuente de datos de registry.xml no existe</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Compare registry.xml con master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>El nombre JNDI de registry.xml no pertenece a ninguna fuente de datos</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>Montaje duplicado en registry.xml</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Quite el segundo montaje</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>La ruta de un montaje ya existe en el registro local</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Elimine esa ruta del registro local o use una base de datos vacía</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Un montaje no tiene instancia de registro y se ignora</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>El almacén de usuarios no pudo iniciarse</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Este nodo se anuncia a los demás como 127.0.0.1</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>El esquema de membresía de axis2.xml no es válido</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Establezca membershipScheme en wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>El modo clúster no pudo iniciarse</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Lea la causa después de esta línea</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>El nodo se detuvo porque había muy pocos nodos en ejecución</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Inicie los nodos que faltan o reduzca el cuórum estático</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>El servidor no pudo iniciarse por completo</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>El servidor no pudo iniciarse</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>Inofensivo en DAS 3.0.1 en un inicio con -Dsetup</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>No hay que hacer nada</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Detenga el programa que lo usa o elija otro offset de puertos</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>El puerto JMX está en uso</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>El puerto de eventos Thrift está en uso</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>El puerto de eventos binarios está en uso</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>El puerto de sincronización de eventos está en uso o su dirección es incorrecta</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Compare eventSync de event-processor.xml con la dirección del nodo</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>El puerto de administración de HA está en uso o su dirección es incorrecta</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Compare management de event-processor.xml con la dirección del nodo</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Un puerto está en uso</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>Todos los modos de event-processor.xml están deshabilitados</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>Una dirección de event-processor.xml es incorrecta</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Indique la dirección del nodo como nombre de host de eventSync, management y presentation</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>El nodo pasivo no pudo copiar el estado del activo</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Abra el puerto de administración de HA entre ellos y reinicie el nodo pasivo</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>El otro nodo no responde en su puerto de sincronización de eventos</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>El valor de carbon.spark.master no es válido en esta versión</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Use el valor local en DAS 3.0.x y carbon en las versiones posteriores</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark requiere el modo clúster, que está desactivado</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Active el modo clúster en axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Falta el enlace simbólico de Spark</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Cree el enlace a la carpeta de instalación, con la misma ruta en todos los nodos</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Se inició un script en un nodo que no es un analizador</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Ejecútelo en un analizador. Compare el comando de inicio de este nodo con el runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Esta versión requiere &quot;local&quot; para crear un clúster de Spark</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Establezca carbon.spark.master en local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>&quot;local&quot; está obsoleto; use &quot;carbon&quot;</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Establezca carbon.spark.master en carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Se inició un script antes de que el clúster de Spark estuviera listo</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Si continúa, inicie al menos tantos analizadores como indica carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Un worker de Spark dejó de responder</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Compruebe que el analizador está en ejecución y tiene suficiente memoria</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>No se puede acceder a un indexador</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Más de un nodo hace commit</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Establezca AutoCommit en true en un solo nodo</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Agregue los jars de SVNKit y Trilead, y reinicie el servidor</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>La URL del sincronizador de despliegues no es válida</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>No se pudo crear la carpeta en el repositorio de Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>No se pudo hacer commit de los artefactos en Subversion</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Hay archivos sin versionar que bloquean el checkout desde Subversion</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Si continúa, mueva deployment/server a otro lugar y reinicie el servidor</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>no se puede leer el log: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>el log es una tubería o un dispositivo, no un archivo</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Falta el log: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>El log no contiene mensajes del servidor</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Copie el wso2carbon.log.YYYY-MM-DD anterior a la misma carpeta</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>El servidor espera a %1 servidores del tipo de tarea %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>El servidor espera a %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Busque el primer error antes de esta línea</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>El servidor todavía se está iniciando</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>El servidor está detenido</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>El modo clúster está desactivado</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast usa %1 en lugar de axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Quite hazelcast.xml o -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>El esquema de membresía es %1 en lugar de wka</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>El dominio del clúster es %1 en lugar de %2</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast usa el puerto %1 en lugar del %2</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast anuncia este nodo en %1 en lugar de %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Abra el puerto de clúster en ambos sentidos y reinicie uno de ellos</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>No está en el mismo clúster que %1</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 está en el clúster, pero no en el plan</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Agréguelo al plan, corrija su dirección o asígnele otro dominio</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Split brain: %1 también es coordinador</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Compare el dominio y los miembros, y abra el puerto de clúster en ambos sentidos. Después reinicie el clúster más pequeño</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Split brain: su líder es %1, distinto del de %2</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 no existe</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark solo se ejecuta en este nodo</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark no se inició</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Compare su comando de inicio con el runbook y busque errores antes de esta línea</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark no puede ejecutar scripts; hay %1 de %2 maestros en ejecución</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Inicie al menos tantos analizadores como indica carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Se ejecuta un maestro de Spark, pero el nodo no es un analizador</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Reinícielo con el comando de inicio del runbook</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Indexa, pero no es un indexador</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>El indexador no indexa</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>El procesamiento de eventos no está en modo HA: cada resultado se publica dos veces</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>El procesamiento de eventos no se inició en modo HA</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>%1 también está activo: cada resultado se publica dos veces</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Compare el dominio y los miembros, y reinicie uno de ellos</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Puede que los almacenes no estén en ejecución</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Busque errores antes de esta línea</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>El registro compartido no está montado</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Hace commit de artefactos, pero solo debe hacerlo %1</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>el nodo de commit</translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> (al menos %n vez)</numerusform>
            <numerusform> (al menos %n veces)</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>Maestro de HBase</translation>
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
        <source>The output folder. It is created if it is missing</source>
        <translation>La carpeta de salida. Se crea si no existe</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Solo este nodo</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Crea un zip para cada nodo y una carpeta para todo el clúster</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>argumento desconocido: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 requiere un solo valor</translation>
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
        <translation>Archivo JSON con las contraseñas, que solo usted puede leer</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Muestra cada línea que cambiará, como diff unificado</translation>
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
        <translation>Ejemplos:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>Primeros pasos:</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>La contraseña del usuario de %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Entorno:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>Las contraseñas se leen del archivo de --secrets, del entorno o del llavero. Si falta alguna, se pide en la terminal.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Códigos de salida:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>correcto</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>se encontraron errores o diferencias, o falló una prueba</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>falló la lectura o la escritura; los archivos existentes no cambiaron</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Configura un clúster de WSO2 DAS u otro producto de analítica de WSO2 a partir de un archivo de plan.</translation>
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
        <translation>Más información: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumentos:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Importa un clúster existente a un plan y enumera sus problemas</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>El plan toma el valor que tiene la mayoría de los nodos. Las contraseñas no se importan. Código de salida 1: se encontró un error.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>El archivo de plan que se creará</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Tiempo de espera por destino, en segundos</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Enumera los productos admitidos</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Muestra el ID para el archivo del plan y el título.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Busca errores en los perfiles de producto</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Reemplaza también los archivos editados desde entonces. Se guarda una copia de seguridad de ellos</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Muestra un plan de ejemplo completo</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha o custom. Predeterminado: depende del producto</translation>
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
        <translation>Página que se abrirá: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>Página desconocida: %1. Páginas: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>la salida está incompleta: falló la escritura</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: copia de seguridad del archivo anterior</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Elija el producto: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>El producto, si no se detecta. Para ver los ID, consulte `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>clave desconocida; use %1 y %2</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>permiso denegado; ejecute esto como su propietario o como root</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Iniciar los indexadores</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>es %1, no %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 no se admite: desde la versión %2 se basa en Stream Processor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>&quot;%1&quot; no contiene Data Analytics Server</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>se desconoce la versión de esta distribución; puede ser %1</translation>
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
        <translation>%1 no es un servidor HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Revise los logs de HBase</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 aún no está listo: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Revise su log. HBase espera mientras HDFS está en modo seguro</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Los nombres de host de los servidores HBase se resuelven: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Inícielo: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Revise el log del maestro. Espera mientras HDFS está en modo seguro</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Inícielos. Si están en ejecución: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase todavía se está iniciando: su catálogo aún no está disponible</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase requiere Kerberos</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>no es la dirección de un servidor de HBase</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>El NameNode no muestra los permisos</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 puede escribir en %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Solo %1 puede escribir en %2, donde DAS almacena sus índices</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Sin probar: las páginas web del NameNode no los enumeran</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Aceptan conexiones: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Abra el firewall. Si un DataNode se unió como 127.0.0.1, corrija su archivo hosts y reinícielo</translation>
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
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J requiere parámetros de URL</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Use Connector/J %1 o posterior</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>Sin cifrado, el controlador rechaza a %1 hasta que otro cliente haya iniciado sesión</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Agregue allowPublicKeyRetrieval=true a la URL JDBC</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 usa %2: sus tablas fallarían con el error %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 solo contiene algunas de sus tablas: se interrumpió un script o -Dsetup</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Elimine %1 y vuelva a crearla antes de ejecutar su script</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Los nombres de usuario solo pueden contener letras latinas. Para cambiarlo antes de que tenga tablas: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Los nombres de usuario solo pueden contener letras latinas. Para cambiarlo, agregue characterEncoding=UTF-8 a la URL JDBC</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>El repositorio ya contiene archivos. Reemplazarán las carpetas del mismo nombre en un nodo nuevo</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, o cree la carpeta que falta: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1 es demasiado antiguo: se requiere 1.7 o posterior</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Todos los nodos la comparten, por lo que debe estar en %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 no es un controlador de MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Contiene otra biblioteca.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 no es un bundle OSGi, por lo que los servidores lo ignoran</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Con %1 se pierden los eventos grandes</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Con %1 no se puede almacenar ningún evento</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>En ese caso, Connector/J 5.1 no logra almacenar los eventos.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Quitar el parámetro</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Requiere Java 17. Estos servidores se ejecutan con Java 7 u 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>El servidor de analítica no reconoce la base de datos con este controlador.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Use MySQL Connector/J, que también admite MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>Sin ellos, el servidor de analítica no reconoce la base de datos. MySQL Connector/J también admite MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Agregar %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>La clase del controlador tiene otro nombre a partir de Connector/J 8</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>La ruta de la carpeta de instalación de %1 contiene un espacio</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>El servidor no se inicia desde una carpeta así.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Descomprima la distribución del producto en una carpeta sin espacios</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Los indexadores tratan los nodos con el mismo ID como uno solo.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>La distribución del producto ya se inició alguna vez: todos los nodos recibirían su ID de nodo, %1</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Elimine %1 de la carpeta de instalación de %2 antes de que se inicie</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 no tiene el controlador de %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>Esta versión carga el controlador de %1 desde %2. Sin él, ninguna fuente de datos se conecta.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Los eventos se almacenan en %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>el log contiene varios contenedores, como %1; guarde cada uno en un archivo aparte</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark usa la dirección %1 en lugar de %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Reinicie el nodo con SPARK_LOCAL_IP=%1 delante del comando de inicio</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Quite la última interfaz de red agregada, como docker0</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>la distribución es %1, pero el plan es para %2; elija otra distribución u otro producto</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Un disco del nodo está lleno</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Falta una tabla</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Agregue el parámetro de URL allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Todas las conexiones de una fuente de datos están en uso</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Inofensivo en un inicio con -Dsetup</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Inicie los DataNodes, compruebe sus direcciones y abra su puerto</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Compare rdbms-config.xml con el archivo original. Puede ser de una versión anterior</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Corrija el nombre en el archivo hosts. A partir de DAS 3.1.0, también puede poner SPARK_LOCAL_IP=ADDRESS delante del comando de inicio</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Elimine la base de datos y créela con CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase todavía se estaba iniciando</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS denegó el permiso al usuario del servidor</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Libere espacio en disco y reinicie el servidor</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Cree la carpeta /_data con ese usuario como propietario. Use el mismo usuario en todos los nodos</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>El controlador JDBC no tiene permitido obtener la clave pública del servidor</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Introduzca el NameNode activo en el plan y vuelva a desplegar</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Este nodo no puede acceder a ningún DataNode de HDFS</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Aumente el límite del usuario (nofile) y reinicie el servidor</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Ejecute el script de la distribución en esa base de datos, como se describe en el runbook</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Faltan recordMergeQuery y recordInsertQuery en rdbms-config.xml</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>El nombre de host apunta a una dirección que este host no tiene</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>El NameNode del plan está en espera</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>El usuario del servidor alcanzó el límite de archivos abiertos</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>El servidor se quedó sin memoria</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>El almacén de eventos no admite los juegos de caracteres utf8 y utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Este nodo aún usa un miembro que salió del clúster</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Espere a que HBase esté listo y HDFS salga del modo seguro, y después reinicie el nodo</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>el maestro externo de Spark</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Sin este cambio, el nodo sigue funcionando como hasta ahora.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Despliegue el plan o deje el nodo como está</translation>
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
        <translation>Los demás nodos usan un servidor. Funciona, pero se pierde con el nodo.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>Use una base de datos en el servidor</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 monta %2 dos veces</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>El primer montaje está en la línea %1. Así, el registro no se inicia.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Quite uno de los dos</translation>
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
        <translation>debe contener al menos un elemento</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>use solo letras, dígitos, - y _, no &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 no se admite; este programa admite hasta la versión %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>La base de datos &quot;%1&quot; es un archivo distinto en cada nodo</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Moverla al servidor de base de datos</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>Falta el host de %1</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>Falta el usuario de %1</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Las distribuciones del producto no incluyen el controlador de %1. Sin él, ninguna fuente de datos se conecta.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>Falta el nombre del servicio de %1</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>La URL JDBC necesita un nombre de servicio o un SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Introduzca el nombre del servicio o el SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Use direcciones IP para todos los nodos o nombres DNS para todos.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>el servicio</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>¿Desplegar de todos modos?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Prueba las conexiones con las bases de datos, ZooKeeper, HBase, HDFS, Subversion y los hosts</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Solo estos servicios: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (pulse Intro para conservar la actual)</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Enviar eventos desde API Manager</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Mostrar estadísticas en API Manager</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Enviar eventos desde Identity Server</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Publicar inicios de sesión y sesiones desde Identity Server</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>En cada nodo de Identity Server, reemplace estos listeners en repository/conf/identity/identity.xml. Después reinicie Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Enviar eventos desde el ESB</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Recopilar estadísticas en el ESB</translation>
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
        <translation>El plan no tiene ningún servidor %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>tablas: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>todas vacías</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>Faltan %1 de %2 bases de datos, y %3 no puede crearlas: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>No se probaron el usuario ni las bases de datos</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 acepta conexiones</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Elija un controlador para la versión de Java de los nodos</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 no puede conectarse a %2 como %3: %4</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 no puede conectarse a %2 en %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Los parámetros de URL desactivan el cifrado</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 inició sesión</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 no completó el inicio de sesión de %2 en %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Compruebe la carga del servidor y los proxies o firewalls intermedios. O dé más tiempo a la prueba</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>problemas similares con %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>Como propietario de la base de datos %1: </translation>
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
        <translation>%1 no puede leer y escribir %2 de las %3 tablas de %4</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Vuelva a crear las bases de datos con ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Faltan las bases de datos</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 no admite ON CONFLICT, que usan Spark y el almacén de eventos</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Use PostgreSQL 9.5 o posterior</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Un servidor en espera, que el controlador omite</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Establezca max_connections en %1 en postgresql.conf y reinicie el servidor</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Use PostgreSQL JDBC 42.2.29 con Java 8 en los nodos. Para Java 7, ejecute SET password_encryption = &apos;md5&apos;, vuelva a establecer la contraseña del usuario y use md5 en pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 no admite contraseñas SCRAM, como la que tiene el usuario</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>El rol %1 no puede iniciar sesión</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Pida a un administrador que ejecute ALTER ROLE ... LOGIN para él</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 no permite que %1 se conecte desde este equipo</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Agregue a pg_hba.conf las direcciones de todos los nodos y de este equipo, y recargue el servidor. Respuesta: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Aumente max_connections o el límite del usuario o de la base de datos. Respuesta: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 no acepta conexiones ahora: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Espere a que se inicie y repita la prueba</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Pida a un administrador que lo haga o que conceda los privilegios</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Introduzca el servidor principal, no uno en espera</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>El usuario no existe en %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Pida a un administrador que lo cree primero: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 no es un servidor PostgreSQL: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>Compruebe el puerto; el predeterminado de PostgreSQL es 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>Active ssl en el servidor o establezca sslmode=prefer en la URL JDBC</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>No se puede establecer una conexión cifrada con %1: %2</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 pide la contraseña de %2 sin cifrar. No se envió</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Use scram-sha-256 o md5 en lugar de password en pg_hba.conf, o active ssl en el servidor</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Revise el log de errores del servidor</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager y todos los nodos la comparten, por lo que debe estar en %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>El registro de configuración de los nodos está montado en /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>El producto que envía los eventos usa la misma ruta. Se sobrescribirían los datos mutuamente.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 y %2 tienen configuraciones de correo distintas</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>Cualquiera de los dos puede enviar las alertas.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Introduzca el mismo servidor de correo en output-event-adapters.xml de ambos</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>La base de datos de estadísticas de API Manager no está disponible para Spark</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>Falta %1 (la contraseña de %2). Introdúzcala en la página Bases de datos o use --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Con --create: crea también las tablas</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n clave de host desconocida. ¿Confiar en ella?</numerusform>
            <numerusform>%n claves de host desconocidas. ¿Confiar en ellas?</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>no se cambió nada; use --new-keys para confiar en las claves de host desconocidas</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Muestra lo que se haría en cada nodo, sin cambiar nada</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>No crea bases de datos ni tablas</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Confía en las claves de host desconocidas. Una clave de host que cambió siempre se rechaza</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Enviar eventos</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Balancear la carga de los paneles con nginx</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Otro programa está creando sus tablas. Inténtelo más tarde</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Puede que solo contenga algunas de sus tablas. Elimínela para volver a crearla</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 no tiene allí ningún esquema para las tablas</translation>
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
        <translation>creando bases de datos y tablas</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>se inicia</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: su servidor se detiene y se restauran sus archivos originales</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>se reinicia con sus archivos anteriores</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>se reinicia porque cambia su comando de inicio</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>se reinicia: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; ningún otro nodo lo releva mientras tanto</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>sigue en ejecución sin cambios</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>sigue en ejecución y leerá %1 en su próximo inicio</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>se reemplaza</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>ya no está en el plan</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>no cambia</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Vuelve a estar en ejecución con sus archivos anteriores</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>No se puede leer %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>El archivo no existe o no es un archivo jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>DAS Setup puede crear un paquete para este nodo, pero no desplegar en él.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Las carpetas de instalación de %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 no tienen el controlador de %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Introduzca la ruta completa</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Solo los permisos del archivo protegen la clave.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Elija un producto admitido</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Elija la distribución de un producto admitido</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: se renombró porque ya no está en el plan</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 en %2: el administrador debe guardar el siguiente SQL como %3 y ejecutar: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>Para crear también las tablas, ejecute %1 de `das-setup bundle`</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Crea lo que falta en el servidor. Para Oracle y SQL Server, solo muestra el SQL</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Si son copias, introduzca las carpetas de instalación en el plan. Si no, use un enlace simbólico</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Un administrador debe crear las bases de datos de %1, con %2 de los paquetes. Después, vuelva a desplegar sin crear bases de datos</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>se quitó en el último despliegue y sigue detenido: para volver a agregarlo, despliegue un plan que lo contenga</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Hay más maestros de Spark que analizadores: %1 para %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n nodo no está en el plan. ¿Detener su servidor y restaurar los archivos originales?</numerusform>
            <numerusform>%n nodos no están en el plan. ¿Detener sus servidores y restaurar los archivos originales?</numerusform>
        </translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Estos secretos no están en Secure Vault y quedan en texto plano: %1</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>contiene los archivos de otro plan, %1; elija otra carpeta</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 solo tiene una dirección IPv6, pero los servidores solo admiten IPv4</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 pide ahora la contraseña de %1 con un método más débil. No se envió</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Asegúrese de que este sea su servidor. Use un solo método para todas las bases de datos en pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 pide una contraseña sin cifrar. No se envió</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Active CRAM-MD5 o DIGEST-MD5 en svnserve, o use https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>sigue en ejecución con sus archivos anteriores</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 es una dirección IPv6, pero los servidores solo admiten IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>Su script de inicio establece -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>Introduzca la dirección IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>Otro servidor creó los usuarios al mismo tiempo</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Reinicie este servidor</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Detenga el programa que lo usa o elija otro offset de puertos. Después reinicie el servidor</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>El puerto de la consola web está en uso</translation>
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
        <translation>Introduzca el usuario de la base de datos</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Hay otro despliegue sin terminar (%1). ¿Continuar de todos modos?</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>sus archivos cambian</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>se reinicia con archivos cambiados</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>se detiene y se restauran sus archivos anteriores</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 tiene &quot;%2&quot;, pero necesita &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Establezca allí &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Descárguelo de %2 e introdúzcalo en el plan</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Descarga con Maven los jars que faltan y los incluye</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 es un servidor independiente</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Para crear un clúster, agregue un segundo nodo</translation>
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
        <translation>La suma de comprobación de la descarga es incorrecta</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Publicadores</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>Use bases de datos separadas solo para un clúster nuevo</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup no administra bases de datos %1</translation>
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
        <translation>Agregue encrypt=true o encrypt=false a la URL JDBC</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>El plan conserva la de cada nodo. Un nodo nuevo no se uniría.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Un nombre de tabla es demasiado largo para esta versión de Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Acceso denegado por el servidor de base de datos: usuario, contraseña o host incorrectos, o falta una entrada de Secure Vault</translation>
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
        <translation>Importe el certificado del servidor en client-truststore.jks del cliente</translation>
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
        <source>The JDBC driver is missing</source>
        <translation>Falta el controlador JDBC</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>No se puede acceder al servidor de base de datos desde el nodo</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>El servidor de base de datos tiene demasiadas conexiones</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>Puede que el alias de clave de carbon.xml falte en el keystore</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>El nombre del servicio o el SID no existe en el servidor Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Use Oracle 12.2 o posterior</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Este nodo esperó a un indexador que ya había salido</translation>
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
        <translation>Omitido: %1 necesita una contraseña de sudo u otro usuario SSH</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Inicia sesión en los demás miembros sin preguntar</translation>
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
        <source>%1 is not running</source>
        <translation>%1 no está en ejecución</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>Despliegue el plan para iniciarlo</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 perdió su configuración; elija el nodo del que la tomará (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 es un nodo nuevo; elija una distribución del producto</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Vuelva a importar e introduzca también su dirección</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>no se importó ningún nodo</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>ejecuta servidores de varios clústeres; introduzca uno de ellos: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>no se encontró ningún servidor de este clúster</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 toma la configuración de %2, que no es otro nodo</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Le faltarían los keystores, los almacenes de usuarios y los jars de los demás.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Tomar la configuración de %1</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>No se puede omitir %1: un nodo nuevo toma su configuración</translation>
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
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Introduzca un tamaño de heap, como 4g o 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java no se inicia con menos de %1; introduzca un tamaño de heap mayor</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>&amp;Servidor</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>El tipo de servidor de base de datos. Determina la URL JDBC, el controlador y el SQL.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>El host del servidor de base de datos en cada URL JDBC. Todos los nodos deben poder acceder a él, así que no introduzca localhost. Separe con comas varios hosts de conmutación por error.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>Puer&amp;to</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>El puerto del servidor de base de datos en cada URL JDBC.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuario</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Necesita todos los privilegios sobre estas bases de datos, desde todos los nodos.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>&amp;Servicio</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>El nombre del servicio de Oracle en cada URL JDBC. Introduzca un SID como :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>&amp;Instancia</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Una instancia con nombre de SQL Server. Deje el campo vacío para conectarse al puerto.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>&amp;URL</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>La URL JDBC de cada fuente de datos, con sus parámetros de URL. No incluya en ella ninguna contraseña.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Base de datos</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>La base de datos de la fuente de datos WSO2_ANALYTICS_EVENT_STORE_DB de analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>&amp;Maestro de HBase</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>Establece hbase.master en analytics-datasources.xml: host y puerto del maestro.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>El puerto en todos estos hosts, normalmente 2181. Establece hbase.zookeeper.property.clientPort en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>&amp;NameNode de HDFS</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>Establece fs.default.name en analytics-datasources.xml: hdfs://, host y puerto del NameNode.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>&amp;Carpeta de datos</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>Establece dfs.data.dir en analytics-datasources.xml. Use el valor de la configuración del propio Hadoop.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>UR&amp;L del repositorio</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>Establece SvnUrl en carbon.xml. Todos los nodos deben poder acceder a esta URL.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Usuari&amp;o</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>Establece SvnUser en carbon.xml. Este usuario necesita acceso de escritura al repositorio.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>Agregar el &amp;ID del tenant a la URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>Establece SvnUrlAppendTenantId en carbon.xml. De lo contrario, todos los tenants comparten una carpeta.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>Activa AutoCommit solo en carbon.xml de este nodo. Despliegue aquí los artefactos; los demás nodos no hacen commit de ellos.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;Dominio del clúster</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>Establece el dominio del clúster en axis2.xml. Los nodos con otro dominio no se unen.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Maestros de Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>Establece carbon.spark.master.count en spark-defaults.conf. Spark solo se inicia cuando se ejecuta ese número de analizadores.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>&amp;Enlace simbólico</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>Establece carbon.das.symbolic.link en spark-defaults.conf. Spark encuentra las bibliotecas del servidor mediante este enlace. Déjelo vacío si todas las carpetas de instalación tienen la misma ruta.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>Conservar el estado del &amp;procesamiento de eventos</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Establece la persistencia en event-processor.xml de los receptores. El servidor nunca elimina sus archivos de cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Un nombre corto, como receiver1. Su paquete lleva el mismo nombre.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>Establece localMemberHost en axis2.xml. Todos los demás nodos deben poder acceder a esta dirección, así que no introduzca localhost.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Puerto de clúster</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>Establece localMemberPort en axis2.xml, sin el offset de puertos. Abra este puerto entre todos los nodos. Los nodos de un mismo host necesitan puertos distintos.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Offset de puertos</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Establece Offset en carbon.xml, que se suma a los puertos del servidor. Los nodos de un mismo host necesitan offsets distintos.</translation>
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
        <translation>Establece HostName en carbon.xml, que aparece en los enlaces. Los usuarios y los clientes deben poder resolverlo.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Host de administración</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>Establece MgtHostName en carbon.xml: el nombre de host de la consola de administración.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Base de datos</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>El registro local: WSO2_CARBON_DB en master-datasources.xml. Cada nodo necesita su propia base de datos. No se usa si la página Bases de datos guarda los registros locales en archivos H2.</translation>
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
        <translation>Configuración de</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Para un nodo nuevo o perdido: el nodo del que recibe la configuración, los keystores y los jars.</translation>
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
        <translation>%1 necesita bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 necesitan bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Recibe y almacena eventos. Se inicia con -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Indexa los eventos almacenados para las búsquedas. Se inicia con -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Ejecuta los scripts de Spark. Se inicia con -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Muestra los resultados en paneles.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>El puerto de la consola de administración, calculado a partir del offset de puertos.</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Cree allí la carpeta .subversion y haga que este usuario sea su propietario</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Aumente el tamaño de heap de este nodo en el plan y después despliegue</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>El cliente de SVN no puede escribir en el directorio personal del usuario del servidor</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>se reinicia junto con todos los demás; la base de datos debe aceptar la contraseña anterior</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 no se uniría: el plan conserva la configuración de membresía de axis2.xml, que falta en el archivo original. Elija el nodo del que tomará la configuración (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>La fuente de datos %1 de %2 no se cambia; si hay una nueva dirección o contraseña, introdúzcala también allí</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>También en %1, línea %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 anuncia %2, pero figura como %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Corrija esta línea o las listas de miembros</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 contiene Data Analytics Server, pero aún no se admite</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Para un nodo nuevo, cree sus tablas y agregue el controlador a mano</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1 no tiene la configuración de membresía del clúster en axis2.xml</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>El servidor que cuenta para el cuórum no está en el plan</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Si cambia el dominio o una dirección, haga el cambio también allí</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Los nodos que ya se ejecutaron mantienen su registro de configuración en la base de datos anterior</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>El registro local conserva el montaje.</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>Un certificado expiró</translation>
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
        <translation>Conéctese con el nombre que figura en el certificado o reemplace el certificado</translation>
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
        <translation>Despliegue el flujo de esa tabla o quite el script</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Lea la causa después de esta línea o desactive los informes JDBC en metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>Reemplácelo en el keystore y en los truststores de los clientes</translation>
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
        <translation>La contraseña de un keystore es incorrecta</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Inicie los demás nodos de este rol. Si están en ejecución, reinicie este</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>hoy %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>ayer</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>faltan %1 de %2</translation>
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
        <source>not needed</source>
        <translation>no necesario</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>no visitado</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 (URL personalizada)</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Roles</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 no es una distribución del producto válida</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Elija el zip o la carpeta de la distribución del producto. Puede continuar sin ella.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Detectada a partir de bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>¿De qué versión es esta distribución?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Sus archivos coinciden con varias versiones.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Iniciado</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 y %2 comparten la fuente de datos %3; asígneles la misma base de datos y el mismo usuario</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>El almacén de usuarios de %1 no se cambia; si hay una nueva dirección o contraseña, introdúzcala también allí</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>La contraseña de %1 permanece en %2; establezca allí una nueva</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>El keystore %1 no se copia; cópielo de %2</translation>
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
        <translation>-Xms no es un número aquí; cambie el tamaño de heap en este archivo</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>No se puede leer la distribución</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Elija otra distribución</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Distribución no admitida</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Elija una distribución admitida</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Versión de distribución desconocida</translation>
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
        <source>is missing; copy it from the original product pack</source>
        <translation>falta; cópielo de la distribución original del producto</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>no es un archivo normal; reemplácelo por el archivo original</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation>Muestra un array JSON de objetos con estas claves: %1</translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation>La contraseña de la primera conexión de base de datos, sea del tipo que sea</translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation>Muestra los problemas en lugar del plan, como array JSON de objetos con estas claves: %1</translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation>El usuario propietario de las carpetas de instalación, que ejecuta los servidores. Requiere sudo. Predeterminado: el propietario de cada carpeta, que debe ser el usuario SSH salvo que este sea root</translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation>%1 necesita %2 como enlace a su carpeta de instalación</translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation>Se usan estos jars descargados de %1: %2</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation>Se detendrá tras el paso actual. Los servidores en ejecución siguen funcionando. Pulse Ctrl-C otra vez para detener de inmediato</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation>Contraseña de SSH en %1</translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation>%1 no se puede usar con %2</translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation>Toma el control de los nodos de otro despliegue sin terminar</translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation>El usuario SSH. Predeterminado: el del plan o el de su configuración de SSH</translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation>Con --local: solo este nodo</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation>Despliega el plan por SSH o en carpetas de este equipo</translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation>El archivo del plan, o carpetas de instalación de este equipo</translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation>No pide confirmación</translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation>Deshace el último despliegue</translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation>Descargando con Maven los jars que faltan. Puede tardar unos minutos.</translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation>Omitido: %1 necesita una contraseña de SSH o una clave que usted le haya copiado con ssh-copy-id</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation>--timeout: %1 no es válido; introduzca más de 0 y como máximo 3600 segundos</translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation>%1 (y %2 más)</translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation>node.sh terminó inesperadamente, con el código de salida %1</translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation>El estado del nodo está incompleto</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Inténtelo de nuevo</translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation>%1 no contiene el producto</translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation>Descomprima allí la distribución del producto o elija su zip</translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation>Falta su controlador JDBC: %1</translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation>%1 GB libres</translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation>Su servidor no está en ejecución</translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation>está en ejecución, pero los logs no muestran si se unió</translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation>contraseña (%1)</translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation>se reinicia porque sus archivos cambiaron desde que se inició</translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation>no forma parte de este clúster y queda como está</translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation>El host termina el paso que haya comenzado. Vuelva a ejecutar el mismo comando cuando responda</translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation>Su servidor sigue en ejecución</translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation>su carpeta ahora es %1: elimínela cuando nadie la necesite</translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation>No se reinició porque %1, que debe relevarlo mientras tanto, no está en ejecución</translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation>Vuelva a ejecutar el mismo comando para iniciar primero ese nodo</translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation>se une al clúster</translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation>Su servidor terminó mientras se unían otros nodos</translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation>Está en ejecución, pero no en el mismo clúster que %1</translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation>Permita que cada nodo acceda al puerto de clúster del otro y detenga los servidores que se iniciaron con archivos anteriores</translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation>Una importación inicia sesión en %1 miembros como máximo</translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation>El host solo permite sudo en una terminal</translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Quite la opción requiretty del archivo sudoers del host</translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation>El host no tiene sudo</translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation>Instale sudo, o inicie sesión como root o como propietario de la carpeta de instalación</translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation>El host no permite que %1 use sudo</translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation>Agregue el usuario al archivo sudoers, o inicie sesión como root o como propietario de la carpeta de instalación</translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation>El sudo del host no permite que %1 pase a ser root</translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation>Permita que el usuario ejecute comandos como root o inicie sesión como propietario de la carpeta de instalación</translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation>La contraseña de sudo es incorrecta</translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation>Inténtelo de nuevo e introduzca la contraseña que usa %1</translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation>El host exige una contraseña para sudo</translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation>Acceso denegado a %1</translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation>La clave de host cambió</translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation>Si se reinstaló el host, elimine la clave anterior con ssh-keygen -R. Si no, puede que alguien esté interceptando la conexión</translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation>La carpeta temporal de este equipo no permite ejecutar programas</translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation>Indique en TMPDIR una carpeta que no esté montada con noexec</translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation>La clave de host aún no es de confianza</translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation>Confíe en la clave de host o ejecute ssh una vez para agregarla a los hosts conocidos</translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation>El host solo ofrece algoritmos SSH antiguos</translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation>Actualice su servidor SSH o permita los algoritmos en su configuración de SSH, por ejemplo, con &quot;HostKeyAlgorithms +ssh-rsa&quot; y &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Introduzca la contraseña de SSH correcta, elija un archivo de clave, cargue una clave con ssh-add o copie su clave al host con ssh-copy-id</translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Elija un archivo de clave, cargue una clave con ssh-add o copie su clave al host con ssh-copy-id</translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation>Compruebe la dirección y asegúrese de que el host esté encendido y de que ningún firewall bloquee SSH</translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation>El nombre de host es desconocido</translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation>Corrija el nombre o use la dirección IP</translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation>El host rechazó la conexión al puerto SSH</translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation>Se agotó el tiempo de espera de la conexión con el host</translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation>La red no tiene ninguna ruta al host</translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation>El host cerró la conexión antes del inicio de sesión</translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation>Se perdió la conexión con el host</translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation>el usuario SSH</translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation>La conexión SSH falló sin ningún mensaje</translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation>El programa ssh no está instalado en este equipo</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>Instale el cliente de OpenSSH</translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation>El host no terminó el comando en %1 s</translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation>Se canceló el comando</translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation>%1 no es un puerto SSH válido</translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation>Un puerto es un número de 1 a 65535.</translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation>Usar el puerto de su configuración de SSH</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation>&quot;%1&quot; no es un nombre válido para SSH</translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation>La distribución del producto %1 no existe, por lo que no se comprueban sus archivos ni sus jars</translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation>Introduzca la ruta del zip de WSO2</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>¿Quiso decir &quot;%1&quot;?</translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation>opción desconocida: %1</translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation>comando desconocido: %1</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Siguiente paso: %1</translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation>Consola de administración: %1</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>Paneles: %1</translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation>archivos por cambiar: %1</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>Descargados: %1 de %2</translation>
    </message>
    <message>
        <source>Commands that set up a cluster:</source>
        <translation>Comandos para configurar un clúster:</translation>
    </message>
    <message>
        <source>Commands that operate a running cluster:</source>
        <translation>Comandos para operar un clúster en ejecución:</translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation>nodos importados: %1, problemas: %2</translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation>fallidas: %1, advertencias: %2, omitidas: %3, superadas: %4</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>%1 falló</translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation>Se superaron las pruebas de conexión y el plan está desplegado.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Contraseñas</translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation>Esta distribución no contiene ningún servidor, por lo que no se descargaron jars y los nodos no pueden iniciarse. Para iniciarlos, use --pack con el zip de WSO2.</translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation>El entorno de pruebas se ejecuta hasta que pulse Ctrl-C. En otra terminal, pruebe:</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Probando las conexiones...</translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation>Deteniendo el entorno de pruebas...</translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation>Ejecuta un pequeño clúster en este equipo para probar DAS Setup</translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation>Una carpeta nueva o la de un entorno de pruebas anterior</translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation>El zip de WSO2. Con él también se inician los nodos, lo que requiere Maven y Java 8. Predeterminado: una distribución de ejemplo sin servidor</translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation>Detiene los servidores en cuanto el entorno de pruebas está completo</translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation>Lee logs copiados en lugar de consultar los nodos</translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation>Consulta los nodos continuamente y muestra cada cambio hasta que pulse Ctrl-C</translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation>Además envía un evento de prueba a cada receptor y lo vuelve a leer</translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation>Con --event: despliega el flujo de prueba sin preguntar</translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation>Muestra si el clúster funciona y, si no, por qué</translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation>No se envió ningún evento. Use --yes para desplegar el flujo de prueba</translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation>Esperando a que los servidores desplieguen el flujo de prueba y, después, a que lo quiten. Cada paso puede tardar un minuto</translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation>Contraseña del administrador %1</translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation>el log termina el %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation>ve %1 de %2 pares</translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation>Inicia el entorno de pruebas en esta carpeta y abre su plan.</translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation>wso2carbon.log no tiene ninguna línea del servidor en ejecución</translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation>receptor activo desde %1</translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation>receptor en espera desde %1</translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation>líder de Spark desde %1</translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation>maestro de Spark en espera desde %1</translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation>%1 de %2 fragmentos del índice a fecha de %3</translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation>Despliegue el plan</translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation>Se desconoce si los nodos están en ejecución.</translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation>Ambos nodos están en ejecución.</translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>%n nodo está en ejecución.</numerusform>
            <numerusform>Los %n nodos están en ejecución.</numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>Ningún nodo está en ejecución.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>%n de %1 nodos está en ejecución.</numerusform>
            <numerusform>%n de %1 nodos están en ejecución.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>Hay %n error.</numerusform>
            <numerusform>Hay %n errores.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>Hay %n advertencia.</numerusform>
            <numerusform>Hay %n advertencias.</numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation>no se leyó</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Activo</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>En espera</translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation>Spark en espera</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>En ejecución</translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>En ejecución, %n error</numerusform>
            <numerusform>En ejecución, %n errores</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>En ejecución, %n advertencia</numerusform>
            <numerusform>En ejecución, %n advertencias</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Desconocido</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Inaccesible</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Iniciando</translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation>Evento de prueba almacenado</translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation>La contraseña ya no se acepta</translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation>Vuelva a enviar el evento de prueba</translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation>%1 rechazó el evento: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation>Lea el log del servidor</translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation>%1 no pudo comprobar la contraseña: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation>Lea el log del servidor y pruebe su conexión con el almacén de usuarios</translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation>La API REST de %1 informa de un error (estado HTTP %2): %3</translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation>La API REST de %1 no responde como se esperaba (estado HTTP %2)</translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation>No se pudo volver a leer el evento de prueba en el paso &quot;%1&quot; en %2</translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation>La prueba está incompleta porque se omitió el paso &quot;%1&quot; en %2</translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation>No se pudo quitar el flujo de prueba de %1</translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation>El evento de prueba se detuvo en el paso &quot;%1&quot; en %2</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Iniciar sesión</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation>Desplegar flujo</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Enviar</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Almacenar</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Indexar</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Limpiar</translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation>Se canceló la prueba</translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation>No se envió ningún evento de prueba porque ningún nodo es receptor</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation>El evento de prueba de cada receptor se almacenó y se indexó</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation>El evento de prueba de cada receptor se almacenó</translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation>El servidor está en ejecución, pero no escucha en estos puertos: %1</translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation>Busque errores en el log y reinicie el servidor</translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation>Los ejecutores de Spark terminan una y otra vez, por lo que los scripts fallan o se bloquean</translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation>Vuelva a desplegar el plan, lo que enlaza las carpetas de instalación de los otros analizadores con esta</translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation>El disco solo tiene %1 MB libres</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation>El certificado del servidor expiró el %1</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation>El certificado del servidor expira el %1</translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation>Estos archivos cambiaron desde el último despliegue: %1</translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation>Si los cambios son intencionados, asegúrese de que el plan coincida con ellos</translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation>El proceso del servidor está suspendido</translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation>Reanúdelo con kill -CONT o reinicie el servidor</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation>Compruebe que el servidor terminó de iniciarse, que su offset de puertos es el del plan y que ningún firewall rechaza el puerto</translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation>Este equipo no puede conectarse a %1: %2</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>sin respuesta</translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation>Falló la negociación TLS con %1: %2</translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation>Compruebe que el servidor escucha en este puerto y que ofrece TLS 1.2</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation>La contraseña no se envió a %1 porque este equipo no confía en su certificado (SHA-256 %2) y no se pudo leer el keystore del nodo</translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation>Use un keystore en formato JKS o un certificado en el que este equipo confíe para la dirección o el nombre de host del nodo</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation>La contraseña no se envió a %1 porque su certificado (SHA-256 %2) no es el del keystore del nodo y este equipo no confía en él</translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation>Si se reemplazó el keystore, reinicie el servidor. Si no, compruebe qué programa responde en este puerto</translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation>%1 no responde con el protocolo esperado</translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation>Compruebe el offset de puertos del nodo y qué programa escucha en este puerto</translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation>%1 cerró la conexión sin responder</translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation>%1 no respondió en %2 s</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation>Lea el log del servidor y compruebe la carga de su host</translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation>No se pudo inspeccionar el nodo, por lo que se desconoce su certificado</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>Inícielo</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>Iniciando sesión como %1</translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation>Acceso denegado a %1 con la contraseña predeterminada</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation>Introduzca la contraseña del administrador (%1)</translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation>Enviando el evento</translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation>El servidor confirmó la recepción del evento</translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation>Leyendo el evento de %1 en el almacén de eventos</translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation>El almacén de eventos tiene el evento de %1</translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation>%1 confirmó la recepción del evento, pero el almacén de eventos no lo tiene después de %2 s</translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation>Lea los logs de los receptores, pruebe su conexión con el almacén de eventos y compruebe que %1 usa el mismo almacén de eventos</translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation>Buscando el evento de %1</translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation>Inicie los indexadores. Todos están detenidos</translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation>Una búsqueda encuentra el evento de %1</translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation>El evento de %1 está almacenado, pero una búsqueda no lo encuentra</translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation>Reinicie el indexador que haya salido de su grupo. Si los indexadores tienen trabajo acumulado, repita la prueba más tarde</translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation>No se envía ningún evento mientras se desconozca el estado de un receptor, porque cada receptor en ejecución necesita el flujo de prueba</translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation>Este nodo hace commit de los artefactos en Subversion y no se lo vio en ejecución</translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation>Inícielo, porque solo este nodo puede desplegar el flujo de prueba</translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation>La prueba necesita el flujo %1. Sus tres archivos se escriben en %2 y se eliminan después. No se reinicia ningún servidor. La tabla %1 permanece en el almacén de eventos, con un registro por receptor. ¿Desplegar el flujo de prueba?</translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation>No se confirmó el despliegue del flujo de prueba</translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation>Esperando el flujo de prueba</translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation>No se pudo escribir el flujo de prueba en %1</translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation>El servidor desplegó el flujo %1</translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation>Después de %1 s, el log no muestra que el flujo de prueba esté desplegado</translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation>Lea el log en esta línea: %1</translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation>Compruebe que %1 hace commit en Subversion y que %2 se actualiza desde allí</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation>Compruebe que el servidor terminó de iniciarse y que escribe en el log los mensajes de nivel INFO</translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation>Quitando el flujo de prueba</translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation>Elimine los tres archivos llamados %1 que hay bajo repository/deployment/server en este nodo</translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation>Se eliminaron los archivos del flujo de prueba</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Comprobando...</translation>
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
        <source>Joined</source>
        <translation>Unido</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>Restaurado</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Quitado</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Esperando</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Falló</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>En curso</translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation>Tras dos reinicios sigue fuera del grupo de indexadores, por lo que las búsquedas pueden omitir eventos</translation>
    </message>
    <message>
        <source>restarted, because it was not in the group of indexers</source>
        <translation>se reinició porque no estaba en el grupo de indexadores</translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation>Todos los nodos deben usar el mismo valor.</translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation>maxActive (%1)</translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation>Se canceló la descompresión</translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation>clave desconocida. ¿Quiso decir &quot;%1&quot;?</translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation>Nombre del &amp;clúster</translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation>Da nombre al archivo del plan, a la carpeta de los paquetes y al dominio del clúster.</translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation>Nodo &amp;de commit</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation>El clúster necesita hasta %2 conexiones; el servidor permite %1, de las que otros clientes usan %3</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation>El clúster necesita hasta %2 conexiones; el servidor permite %1</translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation>El acceso de lectura funciona</translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation>El acceso de lectura funciona. El nodo de commit creará la carpeta %1</translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation>%1 falló: %2</translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation>%1 no responde</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 terminó: %2</translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation>es una carpeta; elija el zip de WSO2</translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation>Iniciando %1...</translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation>no está vacía; elija una carpeta nueva para el entorno de pruebas</translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation>este entorno de pruebas ya está en ejecución; deténgalo o elija otra carpeta</translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation>este entorno de pruebas se creó para otra distribución; elija una carpeta nueva</translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation>este plan usa servidores o carpetas ajenos al entorno de pruebas; muévalo a otra carpeta</translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation>Descargando el controlador JDBC y las bibliotecas cliente de SVN...</translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation>Iniciando MariaDB y Subversion...</translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation>Creando las bases de datos...</translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation>Descomprimiendo la distribución del producto para %1...</translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation>El entorno de pruebas necesita estos programas: %1. En Debian, instálelos con: %2</translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation>Prueba superada</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Advertencia</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Error</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Sin respuesta</translation>
    </message>
    <message>
        <source>No address</source>
        <translation>Sin dirección</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>(sin nombre)</translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation>Par de alta disponibilidad</translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation>Ambos nodos tienen todos los roles</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Almacén de eventos</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation>Usado por todos los nodos</translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation>Agréguelo en Nombres de host o al DNS</translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation>Se ignora la clave desconocida &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation>Corríjala en el archivo del plan.</translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation>El indexador está en ejecución, pero salió del grupo de indexadores (a fecha de %1)</translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation>Reinicie este indexador</translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation>No hay ningún indexador en ejecución, por lo que las búsquedas no encuentran nada</translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation>Las búsquedas omiten eventos. Fragmentos del índice sin propietario en ejecución: %1 de %2 (a fecha de %3)</translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation>Inicie o reinicie los indexadores, uno tras otro</translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation>Hay copias del índice que pertenecen a un ID de nodo que ningún nodo tiene: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation>&quot;%1&quot;, registrado el %2</translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation>El log contiene un error que DAS Setup no reconoce</translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation>Anteriormente: %1</translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation>Los demás nodos perdieron este servidor el %1, aunque siguió en ejecución</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation>Abra el puerto de clúster en ambos sentidos y reinicie este nodo</translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation>El servidor está caído: los demás nodos lo perdieron el %1</translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation>Compruebe su host y después inicie el servidor</translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation>Perdió la conexión con %1 el %2</translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation>Los eventos no se almacenan porque ningún receptor en ejecución es el activo</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation>Compare el dominio y los miembros, y reinicie este receptor</translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation>No se verifican los miembros del clúster ni los roles porque el log no se remonta al inicio del servidor</translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation>Envíe un evento de prueba para comprobar que el clúster funciona</translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation>El servidor se está apagando</translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation>El servidor terminó sin apagarse correctamente. Su log termina el %1</translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation>Compruebe si el host se reinició o se quedó sin memoria, y después inicie el servidor</translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation>El inicio está bloqueado porque el clúster perdió el indicador que espera cada nodo al iniciarse</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation>Detenga todos los nodos y después inícielos. Reiniciar solo este nodo no sirve</translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation>El inicio que comenzó el %1 está bloqueado</translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation>Lea el final del log y reinicie el servidor</translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation>Espere unos minutos y vuelva a comprobar</translation>
    </message>
    <message>
        <source>Testing</source>
        <translation>Probando</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation>Comparado con las carpetas de instalación de este equipo.</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>URL JDBC</translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation>Sin cambios pendientes</translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation>Habrá cambios en %1 de %2</translation>
    </message>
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
        <source>Complete cluster configuration</source>
        <translation>Configuración completa del clúster</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation>Los servidores en ejecución deben reiniciarse, y los que tienen los valores antiguos no forman clúster con los que tienen los nuevos.</translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation>Los servidores en ejecución deben reiniciarse para usar los nuevos valores.</translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation>No es necesario reiniciar los servidores en ejecución.</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copiado</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation>Falló el despliegue de una aplicación Carbon y el servidor volvió a quitar sus artefactos</translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation>Se rechaza un publicador por su contraseña, por lo que sus eventos se pierden</translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation>Se quitó un flujo antes que su receptor de eventos</translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation>Agregue ese nombre al certificado o establezca hostname de portal/configs/designer.json en un nombre que el certificado contenga</translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation>Compruebe la dirección, el certificado y la contraseña de ese receptor en el archivo de deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation>Compare la definición del flujo en este nodo con la del publicador</translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation>Corrija la contraseña donde la guarda el publicador: en api-manager.xml, en sus archivos de deployment/server/eventpublishers o en su propia configuración</translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation>Los paneles quedan vacíos porque en el certificado falta el nombre de host que usa el portal</translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation>Despliegue el flujo en este nodo, en la versión que envía el publicador</translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation>Se descartan eventos porque su flujo no está desplegado en este nodo</translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation>Se descartan eventos porque no coinciden con su flujo</translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation>Se descartan eventos porque este nodo no puede reenviarlos a la dirección de esta línea</translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation>Si continúa aunque todos los nodos estén en ejecución, reinicie este nodo</translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation>Instale Java 8, haga que JAVA_HOME apunte a él y vuelva a iniciar el servidor</translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation>Lea la causa después de esta línea y vuelva a desplegar el archivo de deployment/server/eventsink</translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation>Lea el error anterior a esta línea, corrija la aplicación y vuelva a desplegarla</translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation>Reduzca el tamaño de heap de este nodo en el plan o agregue memoria</translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation>Vuelva a ejecutar el script. Si se repite, haga que cada worker de Spark tenga un solo ejecutor</translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation>Spark perdió la conexión con otro analizador</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation>Inicie todos los indexadores. Mientras espera, este nodo puede anotar con retraso los nuevos miembros en el log: vuelva a comprobar el estado dentro de dos minutos</translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation>Inicie el receptor de esa dirección y permita que este nodo acceda a él</translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation>Detenga el servidor, elimine repository/deployment/server/.svn e inicie el servidor</translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation>La base de datos canceló una escritura por un interbloqueo, por lo que falló un script</translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation>La base de datos rechazó una escritura y el almacén de registros no anota el motivo en el log</translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation>Los eventos de un flujo no se almacenan porque no se pudo desplegar su almacén de eventos</translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation>El host no tiene suficiente memoria para el heap del servidor</translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation>El sincronizador falla en cada ejecución, probablemente porque se interrumpió su primer checkout</translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation>Este Java es demasiado reciente para el servidor</translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation>Este nodo no puede iniciar sesión en el receptor de esta línea, por lo que sus eventos no llegan allí</translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation>Solo hay un nodo indexador</translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation>Agregar un segundo nodo indexador</translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation>Solo hay un nodo analizador</translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation>Agregar un segundo nodo analizador</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation>Comprueba el plan, la distribución del producto, el keystore y las carpetas de instalación</translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation>La contraseña del administrador del producto</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>La contraseña del keystore del clúster</translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation>El plan no tiene ningún keystore que renovar. Ejecute `das-setup keys` sin --renew o introduzca el keystore de los nodos en security/keystore</translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation>El keystore se copió al formato JKS y la copia se agregó al plan.</translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation>El plan ya tiene un keystore, que no se cambia. Para renovar su certificado, use --renew.</translation>
    </message>
    <message>
        <source>Keystore: %1</source>
        <translation>Keystore: %1</translation>
    </message>
    <message>
        <source>Certificate: %1</source>
        <translation>Certificado: %1</translation>
    </message>
    <message>
        <source>Names: %1</source>
        <translation>Nombres: %1</translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation>Válido hasta: %1</translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation>Copie el certificado a cada publicador e impórtelo allí:</translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation>El certificado no puede contener %1, porque sus nombres solo pueden tener letras, dígitos, guiones y puntos.</translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation>Crea el par de claves del clúster o renueva su certificado</translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation>Los nodos se iniciaron y escuchan en todas las interfaces de red. Inicie sesión como admin, con admin.password del archivo indicado arriba.</translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation>%1 se generó y se guardó en %2. Mantenga este archivo en privado y haga una copia de seguridad</translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation>%1 debe tener de 5 a 30 caracteres, sin espacios; el servidor rechaza el inicio de sesión con cualquier otra contraseña</translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation>Tras el primer inicio del clúster, la contraseña del administrador en user-mgt.xml no tiene efecto. Cámbiela también en la consola de administración, en Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation>El truststore %1 no se cambia porque tiene contraseña, formato o carpeta propios; importe en él el certificado del clúster con keytool -importcert</translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation>Confía en el certificado del clúster en lugar del predeterminado de WSO2</translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation>La contraseña del keystore está en Secure Vault y no se cambia; asegúrese de que sea la del nuevo keystore</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation>El par de claves del clúster</translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation>proxyPort de catalina-server.xml y el host del archivo designer.json del portal no se cambian; restablézcalos si el nodo ya no está detrás de un balanceador de carga</translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation>analytics-config.xml tiene su propia lista de tablas para purgar, que no se cambia</translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation>La purga sigue activada y elimina los eventos antiguos; para detenerla, establezca purging-enable en false en analytics-config.xml de todos los nodos</translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation>La aplicación web %1 no se copia; cópiela de %2</translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation>El nodo está en %1, pero el plan indica %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation>Compruebe la contraseña del administrador (%1) y que este usuario tenga permiso para publicar eventos. Tras el primer inicio del clúster, la contraseña solo se puede cambiar en la consola de administración</translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation>Inspeccionando los nodos</translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation>Comparando los archivos</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Comprobando los hosts</translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation>Revisando los cambios</translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation>Comprobando los servidores en ejecución</translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation>Preparando las bases de datos</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>Configurando los nodos</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation>Comprobando el clúster</translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation>Registrando el despliegue</translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation>%1: entrega sus fragmentos del índice a los otros indexadores y se detiene, y se restauran sus archivos originales</translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation>se inicia y reconstruye los fragmentos del índice de su predecesor</translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation>su servidor no se inició para devolver sus fragmentos del índice: los asumirá el próximo indexador que agregue</translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation>un archivo JSON solo admite establecer un valor</translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation>Confiar en el certificado del clúster</translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation>Los publicadores inician sesión por TLS, así que no envían eventos hasta que confían en este certificado. Copie %1 a cada publicador, ejecute este comando en la carpeta de su truststore y reinícielo. En los productos de WSO2, la carpeta es repository/resources/security y la contraseña original es wso2carbon.</translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation>El archivo del certificado también debe contener la clave privada.</translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation>Ningún sincronizador copia las aplicaciones entre estos nodos. Un receptor descarta los eventos de los flujos que no tiene.</translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation>A %1 le faltan aplicaciones que tiene %2: %3</translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation>Cópielas de %1, salvo que la diferencia sea intencionada</translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation>%1 y %2 tienen versiones distintas de aplicaciones: %3</translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation>Compárelas con las de %1 y conserve la versión correcta en ambos</translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation>Los enlaces de %1 no usan el puerto 443 del balanceador de carga</translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation>DAS Setup conserva este ajuste, pero sus enlaces y ejemplos usan el puerto 443.</translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation>Si el balanceador de carga escucha en el puerto 443, establezca allí proxyPort=&quot;443&quot; e introduzca su nombre en el archivo designer.json del portal</translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation>El portal de %1 obtiene sus gadgets de %2, puerto %3</translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation>Si el balanceador de carga no se ejecuta en ese host, los paneles quedan vacíos.</translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation>Introduzca allí el nombre del balanceador de carga</translation>
    </message>
    <message>
        <source>the public name</source>
        <translation>el nombre público</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>el puerto del balanceador de carga</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation>el nombre de host del portal</translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation>Introduzca allí %1. La fuente de datos %2 está definida, pero no se usa. Hay que volver a crear los usuarios que solo existen en la base de datos propia del nodo</translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation>La purga está activada en %1, pero no indica ninguna tabla</translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation>El servidor solo lee las tablas de purge-include-tables, por lo que no elimina nada.</translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation>%1 purga todas las tablas, incluidos los resúmenes</translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation>Los paneles pierden su historial junto con los eventos sin procesar.</translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation>el uso de la purga</translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation>el número de días de retención de eventos</translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation>%1: hay más ajustes que difieren de los de %2</translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation>Compare el archivo con %1</translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation>Los nodos con el mismo rol suelen necesitar la misma configuración.</translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation>Salvo que sea intencionado, déjelo igual que en %1</translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation>%1: un ajuste difiere del de %2</translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation>%1: falta %2, pero %3 lo tiene</translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation>%1: %2 está definido, pero falta en %3</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation>%1: %2 es &quot;%3&quot;, pero es &quot;%4&quot; en %5</translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation>%1: %2 tiene un valor distinto del de %3</translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation>Cópielo de %1 o quítelo de allí</translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation>%1: un despliegue cambiaría %2</translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation>El programa mvn (Maven) no está instalado en este equipo</translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation>El archivo está dañado o su formato no es JKS ni PKCS12</translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation>El certificado de la clave %1 está dañado</translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation>No se puede leer el keystore: %1</translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation>Un servidor no se inicia sin su keystore.</translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation>Compruebe el archivo y la contraseña del keystore</translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation>El keystore no contiene ninguna clave privada</translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation>Un servidor necesita la clave privada de su certificado.</translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation>Use el keystore con el que se solicitó el certificado</translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation>El keystore no tiene ninguna clave con el alias %1</translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation>Spark y otras partes del servidor no logran iniciarse.</translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation>Establezca KeyAlias de carbon.xml en uno de estos valores: %1</translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation>El keystore contiene varias claves privadas: %1</translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation>Los receptores ignoran el alias y pueden presentar cualquiera de los certificados.</translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation>Elimine todas las claves menos una con keytool -delete</translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation>La contraseña de la clave difiere de la del keystore</translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation>El receptor Thrift tiene un solo ajuste para ambas y falla al iniciarse con &quot;Cannot recover key&quot;.</translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation>Asigne a la clave la contraseña del keystore con keytool -keypasswd</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation>No se puede crear una carpeta temporal para keytool: %1</translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation>%1 no terminó: %2</translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation>keytool falló: %1</translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation>Falta keytool de Java en este equipo. Instale Java, por ejemplo, el paquete default-jre-headless</translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation>La contraseña es incorrecta o el archivo está dañado</translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation>no es un archivo normal, por lo que no se puede guardar %1 junto a él</translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation>&amp;Días de retención</translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation>&amp;Tiempo de conmutación</translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation>Establece el tiempo de espera del heartbeat en hazelcast.properties, en segundos. Elija un valor mayor que la pausa más larga de Java. Con 0, DAS Setup no establece ningún tiempo.</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation>El nombre de host de un balanceador de carga situado delante de los paneles. Déjelo vacío si los usuarios de los paneles se conectan directamente a los nodos.</translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation>&amp;Establecer la contraseña del administrador</translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation>De lo contrario, los nodos nuevos tienen la contraseña de la distribución del producto, que es admin.</translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation>&amp;Keystore</translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation>El archivo con la clave privada del clúster. Reemplaza wso2carbon.jks en todos los nodos.</translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation>Existen las dos bases de datos del plan</translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>Existe %n base de datos del plan</numerusform>
            <numerusform>Existen las %n bases de datos del plan</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation>El clúster necesita hasta %3 conexiones; %1 tiene un límite de %2</translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation>Usar InnoDB</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation>Agregar prepareThreshold=0</translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation>Agregue ignore_startup_parameters = extra_float_digits a pgbouncer.ini</translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation>La configuración del servidor es correcta y una escritura de prueba funcionó</translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation>La configuración del servidor es correcta, pero no se probó la escritura</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation>Establezca el método del usuario en mysql_native_password o caching_sha2_password. Este último requiere los complementos de MariaDB Connector/C en este equipo (en Debian: libmariadb3)</translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation>No se probó el inicio de sesión porque falta un complemento en este equipo</translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation>La replicación de grupo rechaza las escrituras en las tablas MyISAM de los almacenes</translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation>Galera no replica las tablas MyISAM de los almacenes</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation>La replicación de grupo rechaza las escrituras en estas tablas MyISAM: %1</translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation>Ejecute esto para cada una de estas tablas: %1</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation>La replicación de grupo rechaza las escrituras en estas tablas sin clave primaria: %1</translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation>Use un servidor que acepte esas tablas, o MySQL 8.0.23 o posterior</translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>La replicación de grupo rechaza las escrituras en tablas sin clave primaria, que el script del producto crearía en %1</translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>El servidor rechaza las tablas sin clave primaria, que el script del producto crearía en %1</translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation>binlog_format es STATEMENT, por lo que el servidor rechaza las escrituras con el nivel de aislamiento READ COMMITTED y los nodos no pueden iniciarse</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation>Establezca binlog_format en ROW o MIXED en my.cnf y reinicie el servidor</translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation>Falló una escritura de prueba: %1</translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation>Instale el controlador QPSQL de Qt SQL (en Debian: libqt6sql6-psql) e inténtelo de nuevo</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation>PostgreSQL %1 se admite y una escritura de prueba funcionó</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation>PostgreSQL %1 se admite, pero no se probó la escritura</translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation>Si la base de datos tiene una publicación, cree primero las tablas. Después ejecute ALTER TABLE ... REPLICA IDENTITY FULL para cada tabla sin clave primaria</translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation>El pooler %2 no tiene ninguna entrada para la base de datos: %3</translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation>Agregue las bases de datos del plan a pgbouncer.ini</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation>Un pooler como PgBouncer comparte entre los clientes cada conexión al servidor y sus sentencias preparadas, por lo que los nodos perderían eventos</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation>Agregue prepareThreshold=0 a los parámetros de URL o establezca pool_mode en session</translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation>Las transacciones de prueba no terminaron a tiempo</translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation>Falló una transacción de prueba en %1: %2</translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation>El pooler rechaza las conexiones cuya URL JDBC contiene currentSchema</translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation>Quite el esquema del plan y conviértalo en el predeterminado: ALTER ROLE ... IN DATABASE ... SET search_path = ...</translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation>El pooler rechaza el parámetro extra_float_digits, que los controladores anteriores a 42.7.5 envían al conectarse</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Balanceador de carga</translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation>Menos de dos nodos con el rol %1 son miembros conocidos</translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation>Ningún nodo tiene el rol %1</translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation>Introduzca el nombre de host del balanceador de carga</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation>&quot;%1&quot; no es un nombre público válido</translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation>Es el nombre que introducen los usuarios de los paneles, sin https:// y sin puerto. El balanceador de carga debe escuchar en el puerto 443.</translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation>El nombre público %1 apunta al nodo %2</translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation>Solo funciona si el balanceador de carga se ejecuta en el host de ese nodo.</translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation>Use el nombre y la dirección del balanceador de carga</translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation>Conmutar tras %1 segundos</translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation>No hay tiempo de conmutación definido y el predeterminado es de diez minutos</translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation>Una conmutación por error tarda diez minutos o más</translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation>Si falla el host del receptor activo, no se almacenan eventos durante ese tiempo.</translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation>El tiempo de conmutación es muy corto</translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation>Una pausa de Java más larga que este tiempo divide el clúster.</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation>Cualquiera que tenga una distribución del producto podría descifrar el tráfico o suplantar a un servidor.</translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation>El keystore está en formato PKCS12, que las versiones antiguas de Java rechazan</translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation>Java 8u192 indica &quot;Invalid keystore format&quot; con los archivos de las herramientas actuales. Además, DAS Setup no puede leer el certificado de un nodo en ejecución.</translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation>El certificado expiró el %1</translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation>El certificado expira el %1</translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation>Los navegadores advierten de un certificado expirado, y los clientes que solo confían en su emisor no pueden enviar eventos.</translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation>Faltan estos nombres en el certificado: %1</translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation>Los clientes HTTPS rechazan un servidor cuyo certificado no incluye su nombre. Sin el nombre con el que el servidor se llama a sí mismo, los paneles quedan vacíos.</translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation>No se ha probado la contraseña de la clave</translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation>No se ha comprobado el contenido del keystore</translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation>Introduzca la contraseña del keystore, que en un archivo de secretos se llama %1</translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation>%1 (en %2)</translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation>Su contraseña está en Secure Vault o se quedó en el nodo.</translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation>Consulte su fecha de expiración en el nodo con keytool -list -v</translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation>Estos archivos indican un keystore distinto del de carbon.xml: %1</translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation>HTTPS o los receptores presentan el certificado de ese keystore, que puede ser el predeterminado de WSO2.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation>Introduzca su keystore en el plan para que todos los archivos lo indiquen</translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation>Falta el certificado del propio servidor en el truststore</translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation>El servidor rechaza las conexiones TLS consigo mismo y con los demás nodos.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation>Introduzca su keystore en el plan o importe su certificado con keytool -importcert</translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation>Los nodos tendrán la clave privada predeterminada de WSO2</translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation>Quite este keystore del plan y cree un par de claves</translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation>El servidor aún tiene la clave privada predeterminada de WSO2</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation>El keystore aún tiene la contraseña predeterminada, wso2carbon</translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation>Usar %1 como nombre público de un balanceador de carga</translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation>DAS Setup omite este nombre en los archivos hosts.</translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation>Consérvelo si es el nombre de un balanceador de carga. Si no, introduzca el nombre propio del nodo</translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation>Actívela pronto, porque la purga de una tabla muy grande puede bloquearse.</translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation>Introduzca el número de días de retención de eventos</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation>Sin ellas no se sincroniza nada. Faltan estos archivos: %1.</translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation>El plan conserva la contraseña predeterminada del administrador, admin</translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation>user-mgt.xml contiene la contraseña predeterminada del administrador, admin, en %1</translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation>Cualquiera puede iniciar sesión con ella, salvo que se haya cambiado tras el primer inicio.</translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation>Cámbiela en la consola de administración, en Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation>Una línea de Nombres de host no tiene nombre</translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation>%1 figura dos veces en Nombres de host</translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation>%1 no es un número de días válido</translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation>Los servidores eliminarían todos los eventos.</translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation>Los eventos pueden eliminarse antes de resumirse</translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation>Con un solo día, la purga de medianoche elimina todos los eventos del día que acaba de terminar.</translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation>Conservar los eventos dos días</translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation>La purga también elimina los resultados antiguos de sus scripts de Spark</translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation>Se aplica a todas las tablas, salvo que analytics-config.xml enumere otras.</translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation>Para conservar los resultados, enumere solo las tablas de eventos en purge-include-tables de analytics-config.xml</translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation>El nodo de commit necesita un usuario con acceso de escritura.</translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation>Elija el nodo de commit</translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation>Usar %1 como nodo de commit</translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation>Este receptor ya no pasa sus eventos a %1. Mientras esté en espera, esos eventos se pierden</translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>A %1 le faltarían los almacenes de usuarios de %2 (%3). Elija el nodo del que tomará la configuración (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation>Este certificado lo emitió una autoridad. Solicite uno nuevo para la misma clave con keytool -certreq e impórtelo con keytool -importcert</translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation>Solicite un nuevo certificado con la misma clave, mediante keytool -certreq</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>administrador</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation>Un pooler como PgBouncer comparte las sentencias preparadas entre los clientes, por lo que se pierden eventos</translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation>Agregue el parámetro de URL prepareThreshold=0 y después despliegue</translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation>MySQL rechaza las escrituras del servidor porque su binlog_format es STATEMENT</translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation>La replicación de grupo de MySQL rechaza las escrituras en tablas MyISAM y en tablas sin clave primaria</translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation>PgBouncer rechaza un parámetro que el controlador JDBC envía al conectarse</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation>Establezca binlog_format en ROW o MIXED en my.cnf. Reinicie MySQL y después el servidor</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation>Establezca eventStore/innoDb en true en el plan y después despliegue</translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation>El servidor de base de datos rechaza las tablas sin clave primaria</translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation>El servidor de base de datos rechaza las tablas MyISAM de un almacén de registros</translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault keeps working.</source>
        <translation>Se renovó el certificado. La clave es la misma, por lo que Secure Vault sigue funcionando.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers that trust the previous certificate also accept this one.</source>
        <translation>Los publicadores de WSO2 que confían en el certificado anterior también aceptan este.</translation>
    </message>
    <message>
        <source>Publishers must import the new certificate before you deploy it.</source>
        <translation>Los publicadores deben importar el nuevo certificado antes de que usted lo despliegue.</translation>
    </message>
    <message numerus="yes">
        <source>%n targets</source>
        <translation>
            <numerusform>%n destino</numerusform>
            <numerusform>%n destinos</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces, because with two pairs every event is counted twice. Send events only to receivers. Other nodes acknowledge events too, but then discard them.</source>
        <translation>Mantenga todas las direcciones en un solo par de llaves, porque con dos pares cada evento se cuenta dos veces. Envíe eventos solo a los receptores. Los demás nodos también confirman su recepción, pero luego los descartan.</translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their management consoles redirect to port 443, so allow the IP addresses of your administrators where the comment in the configuration shows it.</source>
        <translation>Esto publica los paneles, pero no la consola de administración. Los nodos de paneles también se conectan a %1, por lo que deben resolver ese nombre a la dirección del balanceador de carga y confiar en su certificado. Sus consolas de administración redirigen al puerto 443, así que permita las direcciones IP de sus administradores donde lo indica el comentario de la configuración.</translation>
    </message>
    <message>
        <source>Alternative: load balance the dashboards with HAProxy</source>
        <translation>Alternativa: balancear la carga de los paneles con HAProxy</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>%1 is one or more allowed values, and %2 is the last one.</extracomment>
        <translation>%1 o %2</translation>
    </message>
    <message>
        <source>P&amp;ublic name</source>
        <translation>&amp;Nombre público</translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>Hay %n servidor de región en ejecución</numerusform>
            <numerusform>Hay %n servidores de región en ejecución</numerusform>
        </translation>
    </message>
    <message>
        <source>Not tested: the URL is missing or invalid</source>
        <translation>Sin probar: la URL falta o no es válida</translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n sugerencia</numerusform>
            <numerusform>%n sugerencias</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n base de datos</numerusform>
            <numerusform>%n bases de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts a risk without a question. The names are: %1</source>
        <translation>Acepta un riesgo sin preguntar. Los nombres son: %1</translation>
    </message>
    <message>
        <source>All changes were made, but the cluster is not working.</source>
        <translation>Se hicieron todos los cambios, pero el clúster no funciona.</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts can fail after a restart; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Los scripts de Spark pueden fallar tras un reinicio; para evitarlo, agregue esta línea a spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>Spark can hang on a host with few cores; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Spark puede bloquearse en un host con pocos núcleos; para evitarlo, agregue esta línea a spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>starts, and fills the Subversion repository; this can take several minutes</source>
        <translation>se inicia y llena el repositorio de Subversion; puede tardar varios minutos</translation>
    </message>
    <message>
        <source>it needed a second start, because it kept waiting for the other task servers</source>
        <translation>necesitó un segundo inicio porque seguía esperando a los demás servidores de tareas</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries?</source>
        <translation>¿Eliminar los paneles y la configuración de los registros locales?</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries</source>
        <translation>Eliminar los paneles y la configuración de los registros locales</translation>
    </message>
    <message>
        <source>A server would run as root, so anyone who can deploy a script to it controls its host. To avoid this, let another user own the installation folder and run the server.</source>
        <translation>Un servidor se ejecutaría como root, por lo que cualquiera que pueda desplegar un script en él controlaría su host. Para evitarlo, haga que otro usuario sea el propietario de la carpeta de instalación y ejecute el servidor.</translation>
    </message>
    <message>
        <source>Run servers as root?</source>
        <translation>¿Ejecutar los servidores como root?</translation>
    </message>
    <message>
        <source>Run servers as root</source>
        <translation>Ejecutar los servidores como root</translation>
    </message>
    <message>
        <source>Enter a user name of letters, digits, periods, underscores and hyphens, without a leading hyphen</source>
        <translation>Introduzca un nombre de usuario con letras, dígitos, puntos, guiones bajos y guiones, sin guion inicial</translation>
    </message>
    <message>
        <source>Choose a key file whose path has only printable characters</source>
        <translation>Elija un archivo de clave cuya ruta solo tenga caracteres imprimibles</translation>
    </message>
    <message>
        <source>Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, periods, underscores and hyphens. Separate several jump hosts with commas</source>
        <translation>Introduzca el host de salto como HOST o USER@HOST:PORT, con nombres formados por letras, dígitos, puntos, guiones bajos y guiones. Separe varios hosts de salto con comas</translation>
    </message>
    <message>
        <source>Enter the IP address or the host name of the node</source>
        <translation>Introduzca la dirección IP o el nombre de host del nodo</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and this computer cannot read any certificate from %1</source>
        <translation>La contraseña no se envió porque la URL JDBC exige un servidor verificado y este equipo no puede leer ningún certificado de %1</translation>
    </message>
    <message>
        <source>Copy the certificate of the server&apos;s authority (CA) to this computer as a PEM or JKS file, and set the environment variable %1 to its path</source>
        <translation>Copie el certificado de la autoridad (CA) del servidor a este equipo como archivo PEM o JKS y establezca la variable de entorno %1 en su ruta</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and its TLS versions</source>
        <translation>Compruebe el certificado del servidor y sus versiones de TLS</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and the certificate of %1 was rejected: %2</source>
        <translation>La contraseña no se envió porque la URL JDBC exige un servidor verificado y se rechazó el certificado de %1: %2</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that the plan has the host name of its certificate. For a private authority (CA), set the environment variable %1 to a PEM or JKS file with its root certificate</source>
        <translation>Asegúrese de que este es su servidor y de que el plan tiene el nombre de host de su certificado. Para una autoridad (CA) privada, establezca la variable de entorno %1 en un archivo PEM o JKS con su certificado raíz</translation>
    </message>
    <message>
        <source>Encrypted with %1; this computer has verified the certificate</source>
        <translation>Cifrada con %1; este equipo verificó el certificado</translation>
    </message>
    <message>
        <source>%2 now presents another certificate than the verified one. The password of %1 was not sent</source>
        <translation>%2 presenta ahora un certificado distinto del verificado. La contraseña de %1 no se envió</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that its address leads to only one server</source>
        <translation>Asegúrese de que este es su servidor y de que su dirección lleva a un solo servidor</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 no se inició: %2</translation>
    </message>
    <message>
        <source>Its log is %1</source>
        <translation>Su log es %1</translation>
    </message>
    <message>
        <source>MariaDB has ended; its log is %1</source>
        <translation>MariaDB terminó; su log es %1</translation>
    </message>
    <message>
        <source>The Subversion server has ended; its log is %1</source>
        <translation>El servidor de Subversion terminó; su log es %1</translation>
    </message>
    <message>
        <source>node.sh has ended without giving a reason</source>
        <translation>node.sh terminó sin indicar el motivo</translation>
    </message>
    <message>
        <source>%1 has run before: its dashboards will not appear in the shared registry</source>
        <translation>%1 ya se ejecutó antes: sus paneles no aparecerán en el registro compartido</translation>
    </message>
    <message>
        <source>The server has stored its dashboards and some settings in its local registry. They are not copied.</source>
        <translation>El servidor guardó sus paneles y parte de su configuración en su registro local. No se copian.</translation>
    </message>
    <message>
        <source>Harmless: a web application was deployed again, and one of its threads still runs</source>
        <translation>Inofensivo: se volvió a desplegar una aplicación web y uno de sus hilos sigue en ejecución</translation>
    </message>
    <message>
        <source>Harmless: the server creates an HBase table when it first writes to it</source>
        <translation>Inofensivo: el servidor crea una tabla de HBase la primera vez que escribe en ella</translation>
    </message>
    <message>
        <source>Set the earlier path in the plan again, then deploy</source>
        <translation>Vuelva a establecer la ruta anterior en el plan y despliegue</translation>
    </message>
    <message>
        <source>Spark could not create the folder of an executor</source>
        <translation>Spark no pudo crear la carpeta de un ejecutor</translation>
    </message>
    <message>
        <source>Spark&apos;s executors cannot find the configuration, so every script fails</source>
        <translation>Los ejecutores de Spark no encuentran la configuración, por lo que todos los scripts fallan</translation>
    </message>
    <message>
        <source>The server keeps the earlier target of a registry mount, and ignores the new one</source>
        <translation>El servidor conserva el destino anterior de un montaje del registro e ignora el nuevo</translation>
    </message>
    <message>
        <source>This is common just after a restart, and other executors do the work. If it continues, let the server&apos;s user write to the folder &quot;work&quot;</source>
        <translation>Es habitual justo después de un reinicio, y otros ejecutores hacen el trabajo. Si continúa, permita que el usuario del servidor escriba en la carpeta &quot;work&quot;</translation>
    </message>
    <message>
        <source>This node&apos;s own folders conflict with those in Subversion, so it gets no applications</source>
        <translation>Las carpetas propias de este nodo están en conflicto con las de Subversion, por lo que no recibe aplicaciones</translation>
    </message>
    <message>
        <source>Nodes that have run keep the path %1</source>
        <translation>Los nodos que ya se ejecutaron mantienen la ruta %1</translation>
    </message>
    <message>
        <source>They ignore the new path, so they would not share their settings and dashboards with a new node.</source>
        <translation>Ignoran la ruta nueva, así que no compartirían sus ajustes ni sus paneles con un nodo nuevo.</translation>
    </message>
    <message>
        <source>%1 commits and is not a well-known member</source>
        <translation>%1 hace commit y no es un miembro conocido</translation>
    </message>
    <message>
        <source>It cannot start alone. In a new cluster, the nodes that start before its first commit may get no applications.</source>
        <translation>No puede iniciarse solo. En un clúster nuevo, los nodos que se inicien antes de su primer commit pueden quedarse sin aplicaciones.</translation>
    </message>
    <message>
        <source>Make all nodes well-known members</source>
        <translation>Convertir todos los nodos en miembros conocidos</translation>
    </message>
    <message>
        <source>Only installs the files into folders on this computer. It checks no host, starts no server, and changes nothing outside the folders</source>
        <translation>Solo instala los archivos en carpetas de este equipo. No comprueba ningún host, no inicia ningún servidor ni cambia nada fuera de las carpetas</translation>
    </message>
    <message>
        <source>Stop these servers?</source>
        <translation>¿Detener estos servidores?</translation>
    </message>
    <message>
        <source>Restart these servers, one after another?</source>
        <translation>¿Reiniciar estos servidores, uno tras otro?</translation>
    </message>
    <message>
        <source>Starts the stopped servers in the start order</source>
        <translation>Inicia los servidores detenidos en el orden de inicio</translation>
    </message>
    <message>
        <source>It changes no files. A host that cannot be reached does not keep the other servers from starting. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>No cambia ningún archivo. Un host inaccesible no impide que se inicien los demás servidores. Código de salida 1: falló un nodo o el clúster no funciona después.</translation>
    </message>
    <message>
        <source>Stops the servers in the reverse of the start order</source>
        <translation>Detiene los servidores en orden inverso al de inicio</translation>
    </message>
    <message>
        <source>It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed.</source>
        <translation>Primero pregunta. Sin un terminal, requiere --yes. Código de salida 1: falló un nodo.</translation>
    </message>
    <message>
        <source>Only restores the files in folders on this computer, and stops or starts no server</source>
        <translation>Solo restaura los archivos en carpetas de este equipo, y no detiene ni inicia ningún servidor</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>se reinicia</translation>
    </message>
    <message>
        <source>has its previous files again</source>
        <translation>vuelve a tener sus archivos anteriores</translation>
    </message>
    <message>
        <source>Start that node first</source>
        <translation>Inicie primero ese nodo</translation>
    </message>
    <message>
        <source>gets the product pack</source>
        <translation>recibe la distribución del producto</translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>recibe %n archivo cambiado en %1</numerusform>
            <numerusform>recibe %n archivos cambiados en %1</numerusform>
        </translation>
    </message>
    <message>
        <source>gets another start command</source>
        <translation>recibe otro comando de inicio</translation>
    </message>
    <message>
        <source>Its server is running, and reads the changed files when it restarts</source>
        <translation>Su servidor está en ejecución y leerá los archivos cambiados al reiniciarse</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Se interrumpió un despliegue anterior</translation>
    </message>
    <message>
        <source>Deploy again, or undo that deployment</source>
        <translation>Vuelva a desplegar o deshaga ese despliegue</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>está actualizado</translation>
    </message>
    <message>
        <source>Deploy the plan first</source>
        <translation>Despliegue primero el plan</translation>
    </message>
    <message>
        <source>is already running</source>
        <translation>ya está en ejecución</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>ya está detenido</translation>
    </message>
    <message>
        <source>%1 is not a valid time limit</source>
        <translation>%1 no es un límite de tiempo válido</translation>
    </message>
    <message>
        <source>The time limit is a number of seconds from 1 to 86400.</source>
        <translation>El límite de tiempo es un número de segundos de 1 a 86400.</translation>
    </message>
    <message>
        <source>Use the default time limit</source>
        <translation>Usar el límite de tiempo predeterminado</translation>
    </message>
    <message>
        <source>The Java folder &quot;%1&quot; is not a full path</source>
        <translation>La carpeta de Java &quot;%1&quot; no es una ruta completa</translation>
    </message>
    <message>
        <source>The server is started from another folder.</source>
        <translation>El servidor se inicia desde otra carpeta.</translation>
    </message>
    <message>
        <source>The program %1 failed to start: %2</source>
        <translation>El programa %1 no pudo iniciarse: %2</translation>
    </message>
    <message>
        <source>The folder /var/tmp of the host is too small for the files that are sent</source>
        <translation>La carpeta /var/tmp del host es demasiado pequeña para los archivos que se envían</translation>
    </message>
    <message>
        <source>Free some space there, or remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Libere espacio allí o quite la opción requiretty del archivo sudoers del host</translation>
    </message>
    <message>
        <source>Enter the password, or supply it as the secret ssh.password</source>
        <translation>Introduzca la contraseña o proporciónela como el secreto ssh.password</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections. With --local, it checks this computer</source>
        <translation>Solo comprueba los nodos: Java, espacio en disco, reloj, nombres de host, puertos, límites y conexiones. Con --local, comprueba este equipo</translation>
    </message>
    <message>
        <source>has no installation folder on this computer</source>
        <translation>no tiene ninguna carpeta de instalación en este equipo</translation>
    </message>
    <message>
        <source>contains the unchanged product pack</source>
        <translation>contiene el paquete del producto sin cambios</translation>
    </message>
    <message>
        <source>is a symbolic link; use a product pack without links, or unpack it on the nodes yourself</source>
        <translation>es un enlace simbólico; use un paquete del producto sin enlaces o descomprímalo usted mismo en los nodos</translation>
    </message>
    <message>
        <source>Compared with the nodes.</source>
        <translation>Comparado con los nodos.</translation>
    </message>
    <message>
        <source>The nodes were not compared. To compare the plan with the files on this computer, use --offline.</source>
        <translation>No se compararon los nodos. Para comparar el plan con los archivos de este equipo, use --offline.</translation>
    </message>
    <message>
        <source>Does not ask the nodes</source>
        <translation>No consulta los nodos</translation>
    </message>
    <message>
        <source>Fetched the keystore from %1. Keep it private, and back it up.</source>
        <translation>Se obtuvo el keystore de %1. Manténgalo en privado y haga una copia de seguridad.</translation>
    </message>
    <message>
        <source>Its password could not be read from carbon.xml.</source>
        <translation>No se pudo leer su contraseña de carbon.xml.</translation>
    </message>
    <message>
        <source>Its password was saved in %1.</source>
        <translation>Su contraseña se guardó en %1.</translation>
    </message>
    <message>
        <source>--user, --owner and --new-keys can only be used with --from-nodes</source>
        <translation>--user, --owner y --new-keys solo se pueden usar con --from-nodes</translation>
    </message>
    <message>
        <source>Sign in there, to see whether a node must be removed?</source>
        <translation>¿Iniciar sesión allí para ver si hay que quitar algún nodo?</translation>
    </message>
    <message>
        <source>The options --user and --owner were saved in %1, so later commands do not need them.</source>
        <translation>Las opciones --user y --owner se guardaron en %1, por lo que los comandos posteriores no las necesitan.</translation>
    </message>
    <message>
        <source>The options --user and --owner were not saved in the plan: %1</source>
        <translation>Las opciones --user y --owner no se guardaron en el plan: %1</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>No hay ningún despliegue que deshacer</translation>
    </message>
    <message>
        <source>Only lists the deployments that can be undone, or the backups in folders</source>
        <translation>Solo enumera los despliegues que se pueden deshacer o las copias de seguridad de las carpetas</translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1. For folders, the keys are: %2</source>
        <translation>Con --list: muestra un array JSON de objetos con estas claves: %1. Para las carpetas, las claves son: %2</translation>
    </message>
    <message>
        <source>Several servers run in the installation folder, as the processes %1</source>
        <translation>Hay varios servidores en ejecución en la carpeta de instalación, como los procesos %1</translation>
    </message>
    <message>
        <source>Restart the node, which stops all of them and starts one</source>
        <translation>Reinicie el nodo, lo que los detiene todos e inicia uno</translation>
    </message>
    <message>
        <source>The server runs outside its systemd unit %1, so systemd neither stops it nor restarts it after a crash</source>
        <translation>El servidor se ejecuta fuera de su unidad de systemd %1, por lo que systemd no lo detiene ni lo reinicia tras una caída</translation>
    </message>
    <message>
        <source>Restart the node with DAS Setup, which starts it through the unit</source>
        <translation>Reinicie el nodo con DAS Setup, que lo inicia mediante la unidad</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, so it is unknown which one the cluster should have. Copy the right keystore by hand</source>
        <translation>%1 y %2 tienen claves distintas, por lo que no se sabe cuál debe tener el clúster. Copie el keystore correcto a mano</translation>
    </message>
    <message>
        <source>testing the database password</source>
        <translation>probando la contraseña de la base de datos</translation>
    </message>
    <message>
        <source>According to one host, the cluster has nodes that are not in the plan: %1.</source>
        <translation>Según un host, el clúster tiene nodos que no están en el plan: %1.</translation>
    </message>
    <message>
        <source>The plan has no keystore, so the nodes keep their key.</source>
        <translation>El plan no tiene keystore, por lo que los nodos conservan su clave.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer, so the nodes keep their key.</source>
        <translation>El keystore no está en este equipo, por lo que los nodos conservan su clave.</translation>
    </message>
    <message>
        <source>The nodes keep their certificate, which is newer than the one in the plan&apos;s keystore.</source>
        <translation>Los nodos conservan su certificado, que es más reciente que el del keystore del plan.</translation>
    </message>
    <message>
        <source>The deployment needs these passwords: %1.</source>
        <translation>El despliegue necesita estas contraseñas: %1.</translation>
    </message>
    <message>
        <source>%1 gets the settings, the passwords, the key and the jars of %2.</source>
        <translation>%1 recibe los ajustes, las contraseñas, la clave y los jars de %2.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1, por %2</translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack. The nodes were not asked.</source>
        <translation>Comparado con los archivos originales de la distribución del producto. No se consultaron los nodos.</translation>
    </message>
    <message>
        <source>Failed on %1</source>
        <translation>Falló en %1</translation>
    </message>
    <message>
        <source>These nodes have their new files: %1. Deploy again to resume, or undo the deployment.</source>
        <translation>Estos nodos tienen sus archivos nuevos: %1. Vuelva a desplegar para reanudar, o deshaga el despliegue.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n nodo restaurado</numerusform>
            <numerusform>%n nodos restaurados</numerusform>
        </translation>
    </message>
    <message>
        <source>The folders are up to date</source>
        <translation>Las carpetas están actualizadas</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>%n nodo configurado</numerusform>
            <numerusform>%n nodos configurados</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept in each folder. No server was started.</source>
        <translation>Se guarda una copia de seguridad en cada carpeta. No se inició ningún servidor.</translation>
    </message>
    <message>
        <source>The server is running</source>
        <translation>El servidor está en ejecución</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>Los logs no muestran si %n nodo se ha unido.</numerusform>
            <numerusform>Los logs no muestran si %n nodos se han unido.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n nodo está listo</numerusform>
            <numerusform>%n nodos están listos</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>No se cambió nada</translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>Se detuvo %n servidor</numerusform>
            <numerusform>Se detuvieron %n servidores</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped before the end</source>
        <translation>Detenido antes de terminar</translation>
    </message>
    <message>
        <source>Running servers keep running. To resume, start the same operation again.</source>
        <translation>Los servidores en ejecución siguen funcionando. Para reanudar, vuelva a iniciar la misma operación.</translation>
    </message>
    <message>
        <source>%1 is a new node, and needs the product pack, which is missing: %2</source>
        <translation>%1 es un nodo nuevo y necesita la distribución del producto, que falta: %2</translation>
    </message>
    <message>
        <source>It belongs to another cluster</source>
        <translation>Pertenece a otro clúster</translation>
    </message>
    <message>
        <source>The administrator&apos;s password changes.</source>
        <translation>La contraseña del administrador cambia.</translation>
    </message>
    <message>
        <source>The keystore password changes.</source>
        <translation>La contraseña del keystore cambia.</translation>
    </message>
    <message>
        <source>The Subversion password changes.</source>
        <translation>La contraseña de Subversion cambia.</translation>
    </message>
    <message>
        <source>The database password changes.</source>
        <translation>La contraseña de la base de datos cambia.</translation>
    </message>
    <message>
        <source>This undoes the deployment of %1.</source>
        <translation>Esto deshace el despliegue del %1.</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Último despliegue: %1.</translation>
    </message>
    <message>
        <source>Edited on %1 since the last deployment: %2</source>
        <translation>Editado en %1 desde el último despliegue: %2</translation>
    </message>
    <message>
        <source>Deploy these changes, and restart the servers one after another?</source>
        <translation>¿Desplegar estos cambios y reiniciar los servidores uno tras otro?</translation>
    </message>
    <message>
        <source>Deploy these changes?</source>
        <translation>¿Desplegar estos cambios?</translation>
    </message>
    <message>
        <source>Undo this deployment?</source>
        <translation>¿Deshacer este despliegue?</translation>
    </message>
    <message>
        <source>Take the node away from the other cluster?</source>
        <translation>¿Quitarle el nodo al otro clúster?</translation>
    </message>
    <message>
        <source>Take nodes away from another cluster</source>
        <translation>Quitarle nodos a otro clúster</translation>
    </message>
    <message>
        <source>Replace the key of the nodes?</source>
        <translation>¿Reemplazar la clave de los nodos?</translation>
    </message>
    <message>
        <source>Replace the key of the nodes</source>
        <translation>Reemplazar la clave de los nodos</translation>
    </message>
    <message>
        <source>is not in the plan, and was not contacted, because only one host lists it. If its server still runs, it must be stopped</source>
        <translation>no está en el plan y no se contactó, porque solo un host lo menciona. Si su servidor sigue en ejecución, hay que detenerlo</translation>
    </message>
    <message>
        <source>Remove it from the plan</source>
        <translation>Quítelo del plan</translation>
    </message>
    <message>
        <source>The cluster was deployed through the jump host %1</source>
        <translation>El clúster se desplegó a través del host de salto %1</translation>
    </message>
    <message>
        <source>The files of the nodes do not match the plan that they have stored</source>
        <translation>Los archivos de los nodos no coinciden con el plan que tienen guardado</translation>
    </message>
    <message>
        <source>The imported plan has the values of the files.</source>
        <translation>El plan importado tiene los valores de los archivos.</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Deployment pattern</source>
        <translation>Patrón de despliegue</translation>
    </message>
    <message>
        <source>Database server</source>
        <translation>Servidor de base de datos</translation>
    </message>
    <message>
        <source>Database host</source>
        <translation>Host de la base de datos</translation>
    </message>
    <message>
        <source>Database port</source>
        <translation>Puerto de la base de datos</translation>
    </message>
    <message>
        <source>Database user</source>
        <translation>Usuario de la base de datos</translation>
    </message>
    <message>
        <source>URL parameters</source>
        <translation>Parámetros de URL</translation>
    </message>
    <message>
        <source>JDBC driver class</source>
        <translation>Clase del controlador JDBC</translation>
    </message>
    <message>
        <source>Oracle service</source>
        <translation>Servicio de Oracle</translation>
    </message>
    <message>
        <source>Oracle SID</source>
        <translation>SID de Oracle</translation>
    </message>
    <message>
        <source>SQL Server instance</source>
        <translation>Instancia de SQL Server</translation>
    </message>
    <message>
        <source>Embedded database</source>
        <translation>Base de datos integrada</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>Path of the config registry</source>
        <translation>Ruta del registro de configuración</translation>
    </message>
    <message>
        <source>Registry mount</source>
        <translation>Montaje del registro</translation>
    </message>
    <message>
        <source>ZooKeeper hosts</source>
        <translation>Hosts de ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper port</source>
        <translation>Puerto de ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper path of HBase</source>
        <translation>Ruta de HBase en ZooKeeper</translation>
    </message>
    <message>
        <source>HDFS data folder</source>
        <translation>Carpeta de datos de HDFS</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Sincronizador de despliegues</translation>
    </message>
    <message>
        <source>Subversion URL</source>
        <translation>URL de Subversion</translation>
    </message>
    <message>
        <source>Subversion user</source>
        <translation>Usuario de Subversion</translation>
    </message>
    <message>
        <source>Well-known members</source>
        <translation>Miembros conocidos</translation>
    </message>
    <message>
        <source>Membership scheme</source>
        <translation>Esquema de membresía</translation>
    </message>
    <message>
        <source>Java folder</source>
        <translation>Carpeta de Java</translation>
    </message>
    <message>
        <source>External Spark master</source>
        <translation>Maestro externo de Spark</translation>
    </message>
    <message>
        <source>Symbolic link for Spark</source>
        <translation>Enlace simbólico para Spark</translation>
    </message>
    <message>
        <source>systemd service</source>
        <translation>Servicio de systemd</translation>
    </message>
    <message>
        <source>Names in the hosts file</source>
        <translation>Nombres en el archivo hosts</translation>
    </message>
    <message>
        <source>on</source>
        <translation>activado</translation>
    </message>
    <message>
        <source>off</source>
        <translation>desactivado</translation>
    </message>
    <message>
        <source>Local registry</source>
        <translation>Registro local</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Nodo %1</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>sin definir</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1: %2 → %3</translation>
    </message>
    <message>
        <source>The new database password was not written: %1</source>
        <translation>No se escribió la nueva contraseña de la base de datos: %1</translation>
    </message>
    <message>
        <source>This computer could not test the new database password.</source>
        <translation>Este equipo no pudo probar la nueva contraseña de la base de datos.</translation>
    </message>
    <message>
        <source>Enter the administrator password that the cluster has</source>
        <translation>Introduzca la contraseña del administrador que tiene el clúster</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Introduzca la contraseña del keystore</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Introduzca la contraseña de %1</translation>
    </message>
    <message>
        <source>Failed on this computer</source>
        <translation>Falló en este equipo</translation>
    </message>
    <message>
        <source>Sign in to hosts that are not in the plan?</source>
        <translation>¿Iniciar sesión en hosts que no están en el plan?</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Iniciar sesión</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Hay otro despliegue sin terminar: %1</translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation>Continúe solo si nadie más está desplegando ahora en estos nodos.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>&amp;Continuar de todos modos</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Continuar</translation>
    </message>
    <message>
        <source>Nothing was changed, because a password was not entered.</source>
        <translation>No se cambió nada, porque no se introdujo una contraseña.</translation>
    </message>
    <message>
        <source>The plan was not changed. If it has the undone settings, deploying it brings them back.</source>
        <translation>El plan no se modificó. Si contiene los ajustes deshechos, al desplegarlo vuelven a aplicarse.</translation>
    </message>
    <message>
        <source>No server is running. The deployment starts them.</source>
        <translation>No hay ningún servidor en ejecución. El despliegue los inicia.</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes of the cluster are not in the plan: %1. Get the current plan, or import it from the nodes</source>
        <translation>No se deshizo nada porque estos nodos del clúster no están en el plan: %1. Obtenga el plan actual o impórtelo desde los nodos</translation>
    </message>
    <message>
        <source>These nodes of the cluster are not in the plan, and stay as they are: %1.</source>
        <translation>Estos nodos del clúster no están en el plan y quedan como están: %1.</translation>
    </message>
    <message>
        <source>It does not have the settings of the cluster</source>
        <translation>No tiene los ajustes del clúster</translation>
    </message>
    <message>
        <source>stops and leaves the cluster; the passwords and the key that DAS Setup wrote are deleted</source>
        <translation>se detiene y sale del clúster; se eliminan las contraseñas y la clave que escribió DAS Setup</translation>
    </message>
    <message>
        <source>Prints a JSON object with these keys: %1</source>
        <translation>Muestra un objeto JSON con estas claves: %1</translation>
    </message>
    <message>
        <source>Split brain: the nodes form separate clusters (%1)</source>
        <translation>Split brain: los nodos forman clústeres separados (%1)</translation>
    </message>
    <message>
        <source>Spark has stopped</source>
        <translation>Spark se detuvo</translation>
    </message>
    <message>
        <source>Responds</source>
        <translation>Responde</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>Caído en parte</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Caído</translation>
    </message>
    <message>
        <source>Start failed</source>
        <translation>Inicio fallido</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Falla</translation>
    </message>
    <message>
        <source>The Spark query has failed (HTTP status %1): %2</source>
        <translation>Falló la consulta de Spark (estado HTTP %1): %2</translation>
    </message>
    <message>
        <source>Read the log of the analyzer that leads Spark</source>
        <translation>Lea el log del analizador que es líder de Spark</translation>
    </message>
    <message>
        <source>Java has written the heap dump %1</source>
        <translation>Java escribió el volcado de heap %1</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy. Move the dump away, because Java does not replace it</source>
        <translation>Aumente el tamaño de heap de este nodo en el plan y despliegue. Mueva el volcado a otro lugar, porque Java no lo reemplaza</translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>Al menos %n evento entre %1 y %2: &quot;%3&quot;</numerusform>
            <numerusform>Al menos %n eventos entre %1 y %2: &quot;%3&quot;</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is left to do. The events arrived during the start, and the stream is there now</source>
        <translation>No queda nada por hacer. Los eventos llegaron durante el inicio y el flujo ya existe</translation>
    </message>
    <message>
        <source>Nothing is left to do. The stream is there now</source>
        <translation>No queda nada por hacer. El flujo ya existe</translation>
    </message>
    <message>
        <source>Searches through this node miss events, because it has no owner for %1 of %2 index shards</source>
        <translation>Las búsquedas a través de este nodo omiten eventos porque no tiene propietario para %1 de %2 fragmentos del índice</translation>
    </message>
    <message>
        <source>It has rejoined the cluster at %1 after a split brain, but not the groups for searches and Spark</source>
        <translation>Volvió a unirse al clúster el %1 tras un split brain, pero no a los grupos de búsquedas y de Spark</translation>
    </message>
    <message>
        <source>Its Spark client competes with that of the leader %1, so queries can hang</source>
        <translation>Su cliente de Spark compite con el del líder %1, por lo que las consultas pueden bloquearse</translation>
    </message>
    <message>
        <source>Restart the standby receiver</source>
        <translation>Reinicie el receptor en espera</translation>
    </message>
    <message>
        <source>The standby loses all events that it gets, because it has not passed them to %1 since %2</source>
        <translation>El receptor en espera pierde todos los eventos que recibe porque no los pasa a %1 desde %2</translation>
    </message>
    <message>
        <source>The events that the standby got from %1 to %2 were lost. The log does not show their number</source>
        <translation>Se perdieron los eventos que llegaron al receptor en espera entre %1 y %2. El log no indica cuántos</translation>
    </message>
    <message>
        <source>Events may have been lost from the failure of the active receiver until this one took over at %1</source>
        <translation>Pueden haberse perdido eventos desde que falló el receptor activo hasta que este nodo lo relevó el %1</translation>
    </message>
    <message>
        <source>With this plan, a failover takes up to about %1 s. The log does not show the number of events</source>
        <translation>Con este plan, una conmutación tarda hasta unos %1 s. El log no indica el número de eventos</translation>
    </message>
    <message>
        <source>The start has failed, and the server does not try again until it is restarted</source>
        <translation>El inicio falló y el servidor no vuelve a intentarlo hasta que se reinicie</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 está fuera de servicio</translation>
    </message>
    <message>
        <source>%1 is down at %2</source>
        <translation>%1 está fuera de servicio en %2</translation>
    </message>
    <message>
        <source>%1 responds to other nodes, but not to this one</source>
        <translation>%1 responde a otros nodos, pero no a este</translation>
    </message>
    <message>
        <source>It is unknown whether %1 works</source>
        <translation>Se desconoce si %1 funciona</translation>
    </message>
    <message>
        <source>No analyzer was seen running</source>
        <translation>No se detectó ningún analizador en ejecución</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Inicie los analizadores</translation>
    </message>
    <message>
        <source>Reading the event with Spark</source>
        <translation>Leyendo el evento con Spark</translation>
    </message>
    <message>
        <source>A Spark query returns the event</source>
        <translation>Una consulta de Spark devuelve el evento</translation>
    </message>
    <message>
        <source>The event is stored, but a Spark query does not return it</source>
        <translation>El evento está almacenado, pero una consulta de Spark no lo devuelve</translation>
    </message>
    <message>
        <source>No test event was sent: %1</source>
        <translation>No se envió ningún evento de prueba: %1</translation>
    </message>
    <message>
        <source>The test event that was sent to %1 was not stored</source>
        <translation>El evento de prueba enviado a %1 no se almacenó</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>Spark query</source>
        <translation>Consulta de Spark</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>Recepción</translation>
    </message>
    <message>
        <source>Storing</source>
        <translation>Almacenamiento</translation>
    </message>
    <message>
        <source>Events are not being stored.</source>
        <translation>No se están almacenando eventos.</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>Búsqueda</translation>
    </message>
    <message>
        <source>Searches miss events.</source>
        <translation>Las búsquedas omiten eventos.</translation>
    </message>
    <message>
        <source>Summaries</source>
        <translation>Resúmenes</translation>
    </message>
    <message>
        <source>Summaries are not being updated.</source>
        <translation>No se están actualizando los resúmenes.</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>Paneles</translation>
    </message>
    <message>
        <source>Dashboards are not working.</source>
        <translation>Los paneles no funcionan.</translation>
    </message>
    <message>
        <source>This product pack has no portal</source>
        <translation>Esta distribución del producto no tiene portal</translation>
    </message>
    <message>
        <source>The services were not asked</source>
        <translation>No se consultaron los servicios</translation>
    </message>
    <message>
        <source>restarts, because its start has failed</source>
        <translation>se reinicia porque falló su inicio</translation>
    </message>
    <message>
        <source>After a start, wait until the DataNodes have reported. If safe mode was entered by hand, run: hdfs dfsadmin -safemode leave</source>
        <translation>Tras un inicio, espere a que los DataNodes hayan informado. Si el modo seguro se activó a mano, ejecute: hdfs dfsadmin -safemode leave</translation>
    </message>
    <message>
        <source>Check that the database user may connect from that host</source>
        <translation>Compruebe que el usuario de la base de datos puede conectarse desde ese host</translation>
    </message>
    <message>
        <source>The server responds with the HTTP status %1</source>
        <translation>El servidor responde con el estado HTTP %1</translation>
    </message>
    <message>
        <source>Start ZooKeeper. Then check HBase, whose servers stop after a long outage of the quorum</source>
        <translation>Inicie ZooKeeper. Luego compruebe HBase, cuyos servidores se detienen tras una caída prolongada del cuórum</translation>
    </message>
    <message>
        <source>Start that server. If it runs, check its load, its address and the firewall</source>
        <translation>Inicie ese servidor. Si está en ejecución, compruebe su carga, su dirección y el firewall</translation>
    </message>
    <message>
        <source>HBase region server</source>
        <translation>Servidor de región de HBase</translation>
    </message>
    <message>
        <source>No running region server has the catalog of HBase</source>
        <translation>Ningún servidor de región en ejecución tiene el catálogo de HBase</translation>
    </message>
    <message>
        <source>Wait until the master has assigned it. If that takes minutes, read the master&apos;s log</source>
        <translation>Espere a que el maestro lo asigne. Si tarda minutos, lea el log del maestro</translation>
    </message>
    <message>
        <source>DAS Setup cannot ask the server of this JDBC URL</source>
        <translation>DAS Setup no puede consultar el servidor de esta URL JDBC</translation>
    </message>
    <message>
        <source>The plan does not have the host and port of the NameNode (eventStore/hdfs)</source>
        <translation>El plan no tiene el host ni el puerto del NameNode (eventStore/hdfs)</translation>
    </message>
    <message>
        <source>It cannot be found without ZooKeeper</source>
        <translation>No se puede encontrar sin ZooKeeper</translation>
    </message>
    <message>
        <source>Asked from %1: %2</source>
        <translation>Consultado desde %1: %2</translation>
    </message>
    <message>
        <source>Check the firewall, and whether that host can resolve the server&apos;s name</source>
        <translation>Compruebe el firewall y si ese host puede resolver el nombre del servidor</translation>
    </message>
    <message>
        <source>Asked only from this computer: %1</source>
        <translation>Consultado solo desde este equipo: %1</translation>
    </message>
    <message>
        <source>To ask it from a node, DAS Setup needs SSH access to a host that has Bash</source>
        <translation>Para consultarlo desde un nodo, DAS Setup necesita acceso SSH a un host con Bash</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>Sin respuesta en %1</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>server</comment>
        <extracomment>%1 is a kind of server, such as MySQL, and %2 is its address.</extracomment>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>The connection has timed out</source>
        <translation>Se agotó el tiempo de espera de la conexión</translation>
    </message>
    <message>
        <source>A Spark query has failed</source>
        <translation>Falló una consulta de Spark</translation>
    </message>
    <message>
        <source>Check the target that its file in deployment/server/eventpublishers names</source>
        <translation>Compruebe el destino que indica su archivo en deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver. Then restart the server</source>
        <translation>Compruebe la base de datos de usuarios, su usuario, sus tablas y su controlador. Luego reinicie el servidor</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and try the script in the management console</source>
        <translation>Corrija la causa que indica el log y pruebe el script en la consola de administración</translation>
    </message>
    <message>
        <source>Events of the event publisher %1 were lost, because it could not deliver them</source>
        <translation>Se perdieron eventos del publicador de eventos %1 porque no pudo entregarlos</translation>
    </message>
    <message>
        <source>Events were lost, because the server could not match them to a stream</source>
        <translation>Se perdieron eventos porque el servidor no pudo asociarlos a un flujo</translation>
    </message>
    <message>
        <source>Events were lost, because they arrived while their stream %1 was not deployed</source>
        <translation>Se perdieron eventos porque llegaron cuando su flujo %1 no estaba desplegado</translation>
    </message>
    <message>
        <source>Events were lost, because this node could not pass them on to the address in this line</source>
        <translation>Se perdieron eventos porque este nodo no pudo pasarlos a la dirección de esta línea</translation>
    </message>
    <message>
        <source>Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource</source>
        <translation>Busque el programa que agota los puertos del host (ss -tanp) o quite AUTO_SERVER de la URL de la fuente de datos de H2</translation>
    </message>
    <message>
        <source>Harmless: no browser had a live chart open</source>
        <translation>Inofensivo: ningún navegador tenía abierto un gráfico en vivo</translation>
    </message>
    <message>
        <source>Read the cause in and below this line, correct it, then restart the node</source>
        <translation>Lea la causa en esta línea y las siguientes, corríjala y reinicie el nodo</translation>
    </message>
    <message>
        <source>The Subversion server cannot be reached from the node</source>
        <translation>No se puede acceder al servidor de Subversion desde el nodo</translation>
    </message>
    <message>
        <source>The database server is read-only</source>
        <translation>El servidor de base de datos es de solo lectura</translation>
    </message>
    <message>
        <source>The dispatcher of an event receiver has ended, so its events are lost and its publishers block</source>
        <translation>El despachador de un receptor de eventos terminó, por lo que sus eventos se pierden y sus publicadores se bloquean</translation>
    </message>
    <message>
        <source>The embedded H2 database has asked the host for any free port, and got none</source>
        <translation>La base de datos H2 integrada pidió al host cualquier puerto libre y no obtuvo ninguno</translation>
    </message>
    <message>
        <source>The event publisher %1 has lost the connection to its target</source>
        <translation>El publicador de eventos %1 perdió la conexión con su destino</translation>
    </message>
    <message>
        <source>The events of the event publisher %1 are lost, because it cannot deliver them</source>
        <translation>Los eventos del publicador de eventos %1 se pierden porque no puede entregarlos</translation>
    </message>
    <message>
        <source>The portal could not be deployed</source>
        <translation>No se pudo desplegar el portal</translation>
    </message>
    <message>
        <source>The scheduled script %1 fails, so its summaries are not updated</source>
        <translation>El script programado %1 falla, por lo que sus resúmenes no se actualizan</translation>
    </message>
    <message>
        <source>A change of the groups for searches and Spark has failed, which can damage their member lists</source>
        <translation>Falló un cambio en los grupos de búsquedas y de Spark, lo que puede dañar sus listas de miembros</translation>
    </message>
    <message>
        <source>Events are refused or dropped.</source>
        <translation>Se rechazan o se descartan eventos.</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. A restart of only this node can end the other analyzer</source>
        <translation>Detenga todos los nodos y luego inícielos. Reiniciar solo este nodo puede detener el otro analizador</translation>
    </message>
    <message>
        <source>Spark&apos;s worker has shut the whole server down</source>
        <translation>El worker de Spark ha detenido todo el servidor</translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation>Inicia MariaDB y Subversion en 127.0.0.1, escribe DIR/sandbox.dasplan y DIR/secrets.json, crea las bases de datos y despliega los nodos en DIR. Todos los servidores se detienen con Ctrl-C. El mismo comando vuelve a iniciarlos.</translation>
    </message>
    <message>
        <source>The cluster is not observed</source>
        <translation>El clúster no se está observando</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>El clúster tiene %n error</numerusform>
            <numerusform>El clúster tiene %n errores</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers are starting</source>
        <translation>Los servidores se están iniciando</translation>
    </message>
    <message>
        <source>Not everything could be checked</source>
        <translation>No se pudo comprobar todo</translation>
    </message>
    <message>
        <source>The cluster works</source>
        <translation>El clúster funciona</translation>
    </message>
    <message>
        <source>The state is not known</source>
        <translation>Se desconoce el estado</translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation>No se encontraron problemas</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Management console</source>
        <translation>Consola de administración</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>Administrador</translation>
    </message>
    <message>
        <source>The user is usually admin. The password is on the Security page.</source>
        <translation>El usuario suele ser admin. La contraseña está en la página Seguridad.</translation>
    </message>
    <message>
        <source>The plan does not set the password. In a new product pack, the user and the password are both admin.</source>
        <translation>El plan no establece la contraseña. En una distribución nueva, tanto el usuario como la contraseña son admin.</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1, %n nodo</numerusform>
            <numerusform>%1, %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Its start waits for %1, whose server has ended</source>
        <translation>Su inicio espera a %1, cuyo servidor ha terminado</translation>
    </message>
    <message>
        <source>The cluster was not started yet</source>
        <translation>El clúster aún no se ha iniciado</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>%n nodo aún no se ha iniciado</numerusform>
            <numerusform>%n nodos aún no se han iniciado</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Sin iniciar</translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>Detener y quitar %n nodo.</numerusform>
            <numerusform>Detener y quitar %n nodos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change files that were edited on the nodes.</source>
        <translation>Cambiar archivos que se editaron en los nodos.</translation>
    </message>
    <message>
        <source>The folder of the JDK on the hosts, which contains bin/java. Leave it empty to use the Java of the user who runs the servers.</source>
        <translation>La carpeta del JDK en los hosts, que contiene bin/java. Déjela vacía para usar el Java del usuario que ejecuta los servidores.</translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation>El usuario que inicia sesión en los hosts. Déjelo vacío para usar su configuración de SSH.</translation>
    </message>
    <message>
        <source>SSH port</source>
        <translation>Puerto SSH</translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. With 0, your SSH configuration applies.</source>
        <translation>El puerto SSH de los hosts. Con 0 se aplica su configuración SSH.</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>Archivo de clave</translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation>La ruta de su clave SSH privada. Puede ser relativa al archivo del plan. Déjela vacía para usar su agente y su configuración de SSH.</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Host de salto</translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation>El host a través del cual este equipo accede a los nodos, como admin@gateway:2222. Déjelo vacío para usar su configuración de SSH.</translation>
    </message>
    <message>
        <source>Run servers as</source>
        <translation>Ejecutar como</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation>El usuario propietario de las carpetas de instalación, que ejecuta los servidores. DAS Setup cambia a este usuario con sudo. Déjelo vacío si el usuario SSH es el propietario de las carpetas o es root: cada servidor se ejecuta entonces como propietario de su carpeta.</translation>
    </message>
    <message>
        <source>Click &quot;Start and stop&quot;, and choose &quot;Start all&quot;.</source>
        <translation>Haga clic en «Iniciar y detener» y elija «Iniciar todos».</translation>
    </message>
    <message>
        <source>SSH user</source>
        <translation>Usuario SSH</translation>
    </message>
    <message>
        <source>On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers.</source>
        <translation>En cada nodo del ESB, reemplace estas propiedades en MessageFlowConfigurationPublisher.xml y MessageFlowStatisticsPublisher.xml. Ambos están en repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every node of API Manager 1.10, replace or add these elements of &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, and choose APIUsageStatisticsRdbmsClientImpl as &lt;StatisticClientProvider&gt;. In version 1.9, the names begin with BAM instead of DAS. Create the statistics tables with API Manager&apos;s SQL script, and deploy the application from its folder statistics on the cluster.</source>
        <translation>En cada nodo de API Manager 1.10, reemplace o añada estos elementos de &lt;APIUsageTracking&gt; en repository/conf/api-manager.xml y elija APIUsageStatisticsRdbmsClientImpl como &lt;StatisticClientProvider&gt;. En la versión 1.9, los nombres empiezan por BAM en vez de DAS. Cree las tablas de estadísticas con el script SQL de API Manager y despliegue en el clúster la aplicación de su carpeta statistics.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in conf/synapse.properties. Then restart the ESB.</source>
        <translation>En cada nodo del ESB, reemplace estas líneas en conf/synapse.properties. Luego reinicie el ESB.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace or add these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml.</source>
        <translation>En cada nodo de API Manager, reemplace o añada estos elementos de &lt;Analytics&gt; en repository/conf/api-manager.xml.</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these properties in each file IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</source>
        <translation>En cada nodo de Identity Server, reemplace estas propiedades en cada archivo IsAnalytics-Publisher-wso2event-NAME.xml de repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>En cada nodo del ESB, reemplace estas líneas en repository/conf/synapse.properties. Luego reinicie el ESB.</translation>
    </message>
    <message>
        <source>Replace ENTER-THE-PASSWORD with the password of the cluster&apos;s user admin, or enter another user who exists there.</source>
        <translation>Reemplace ENTER-THE-PASSWORD por la contraseña del usuario admin del clúster, o introduzca otro usuario que exista allí.</translation>
    </message>
    <message>
        <source>%1: %2 replaces the file %3 on %4, which holds %5.</source>
        <translation>%1: %2 reemplaza al archivo %3 de %4, que contiene %5.</translation>
    </message>
    <message>
        <source>%1: %2 replaces %3, whose contents are unknown.</source>
        <translation>%1: %2 reemplaza a %3, cuyo contenido se desconoce.</translation>
    </message>
    <message>
        <source>the NameNodes</source>
        <translation>los NameNodes</translation>
    </message>
    <message>
        <source>%1 has only a part of an installation</source>
        <translation>%1 solo tiene una parte de una instalación</translation>
    </message>
    <message>
        <source>What is missing counts as that of the product pack: the jars, the keystores, and %1.</source>
        <translation>Lo que falta se considera igual al paquete del producto: los jar, los almacenes de claves y %1.</translation>
    </message>
    <message>
        <source>Before you deploy, enter the node&apos;s installation folder in the plan</source>
        <translation>Antes de desplegar, introduzca en el plan la carpeta de instalación del nodo</translation>
    </message>
    <message>
        <source>NameNodes for failover</source>
        <translation>NameNodes de conmutación</translation>
    </message>
    <message>
        <source>If HDFS has an active and a standby NameNode, enter both as host:port, separated by a comma. The nodes then follow a failover.</source>
        <translation>Si HDFS tiene un NameNode activo y otro en espera, introduzca ambos como host:puerto, separados por una coma. Los nodos seguirán entonces una conmutación.</translation>
    </message>
    <message>
        <source>A failover time of %1 seconds can lose all events of a failover</source>
        <translation>Con un tiempo de conmutación de %1 segundos pueden perderse todos sus eventos</translation>
    </message>
    <message>
        <source>After 30 seconds, publishers send their whole queue to the standby receiver, which discards it unless it is active by then.</source>
        <translation>Tras 30 segundos, los publicadores envían toda su cola al receptor en espera, que la descarta si aún no está activo.</translation>
    </message>
    <message>
        <source>Set %1 in the JDBC URL</source>
        <translation>Establecer %1 en la URL JDBC</translation>
    </message>
    <message>
        <source>Open connections wait many minutes for a host that has fallen silent</source>
        <translation>Las conexiones abiertas esperan muchos minutos a un host que ya no responde</translation>
    </message>
    <message>
        <source>A socketTimeout of two minutes ends that wait, but also every query that takes longer.</source>
        <translation>Un socketTimeout de dos minutos termina esa espera, pero también toda consulta más larga.</translation>
    </message>
    <message>
        <source>The stores may not recover from restarts or a switchover of their database, on %1</source>
        <translation>Los almacenes podrían no recuperarse de reinicios o una conmutación de su base de datos, en %1</translation>
    </message>
    <message>
        <source>Their pools keep broken connections. A deployment corrects only the datasources that DAS Setup has set up.</source>
        <translation>Sus pools conservan conexiones rotas. Un despliegue solo corrige las fuentes de datos que configuró DAS Setup.</translation>
    </message>
    <message>
        <source>Set these values for each database in analytics-datasources.xml, and restart the servers: %1</source>
        <translation>Establezca estos valores para cada base de datos en analytics-datasources.xml y reinicie los servidores: %1</translation>
    </message>
    <message>
        <source>A failover needs two different NameNodes</source>
        <translation>Una conmutación por error necesita dos NameNodes distintos</translation>
    </message>
    <message>
        <source>Enter the active and the standby NameNode</source>
        <translation>Introduzca el NameNode activo y el de espera</translation>
    </message>
    <message>
        <source>The NameNodes for failover replace %1</source>
        <translation>Los NameNodes de conmutación reemplazan a %1</translation>
    </message>
    <message>
        <source>Add it under Host names. If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Añádalo en Nombres de host. Si es un nameservice, introduzca sus NameNodes de conmutación</translation>
    </message>
    <message>
        <source>Remove it from the plan file, unless it is a note</source>
        <translation>Quítela del archivo del plan, salvo que sea una nota</translation>
    </message>
    <message>
        <source>This product does not use %1</source>
        <translation>Este producto no usa %1</translation>
    </message>
    <message>
        <source>With its other settings, the plan does not use %1</source>
        <translation>Con sus demás ajustes, el plan no usa %1</translation>
    </message>
    <message>
        <source>The URL parameter %1 must be a number without a unit</source>
        <translation>El parámetro de URL %1 debe ser un número sin unidad</translation>
    </message>
    <message>
        <source>Without a connectTimeout, the driver waits minutes for a silent host</source>
        <translation>Sin connectTimeout, el controlador espera minutos a un host que no responde</translation>
    </message>
    <message>
        <source>With loadbalance in the URL, the nodes write through several servers, and keep using one that has lost its quorum</source>
        <translation>Con loadbalance en la URL, los nodos escriben en varios servidores y siguen usando uno que perdió el cuórum</translation>
    </message>
    <message>
        <source>Unless failOverReadOnly is false, every write fails after a failover</source>
        <translation>Si failOverReadOnly no es false, toda escritura falla tras una conmutación</translation>
    </message>
    <message>
        <source>%1 cannot find the primary server in a list of hosts</source>
        <translation>%1 no encuentra el servidor primario en una lista de hosts</translation>
    </message>
    <message>
        <source>%1 rejects targetServerType=primary</source>
        <translation>%1 rechaza targetServerType=primary</translation>
    </message>
    <message>
        <source>The URL does not restrict the driver to the primary server, and a standby loses events without an error</source>
        <translation>La URL no limita el controlador al servidor primario, y uno en espera pierde eventos sin error</translation>
    </message>
    <message>
        <source>Correct the JDBC URL</source>
        <translation>Corrija la URL JDBC</translation>
    </message>
    <message>
        <source>the administrator exists, and has the password of this plan</source>
        <translation>el administrador existe y tiene la contraseña de este plan</translation>
    </message>
    <message>
        <source>the user database already has an administrator, so a new or generated password has no effect</source>
        <translation>la base de datos de usuarios ya tiene un administrador, así que una contraseña nueva o generada no tiene efecto</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database</source>
        <translation>Introduzca la contraseña actual del administrador (admin.password) o use una base de datos de usuarios nueva</translation>
    </message>
    <message>
        <source>%1 works, but could not fail over to this server</source>
        <translation>%1 funciona, pero no podría conmutar a este servidor</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 es de solo lectura</translation>
    </message>
    <message>
        <source>No host of the list accepts writes: %1</source>
        <translation>Ningún host de la lista acepta escrituras: %1</translation>
    </message>
    <message>
        <source>A standby NameNode; %1 is active</source>
        <translation>Un NameNode en espera; %1 está activo</translation>
    </message>
    <message>
        <source>The driver does not skip a read-only server. After a failover, writes fail until you turn off read_only</source>
        <translation>El controlador no omite un servidor de solo lectura. Tras una conmutación, las escrituras fallan hasta que desactive read_only</translation>
    </message>
    <message>
        <source>Galera does not replicate these MyISAM tables: %1</source>
        <translation>Galera no replica estas tablas MyISAM: %1</translation>
    </message>
    <message>
        <source>Enter the primary server, or all servers as a list of hosts</source>
        <translation>Introduzca el servidor primario, o todos los servidores como lista de hosts</translation>
    </message>
    <message>
        <source>A shard of the index is closed, so searches fail and new events are not indexed</source>
        <translation>Un fragmento del índice está cerrado: las búsquedas fallan y los eventos nuevos no se indexan</translation>
    </message>
    <message>
        <source>A table of API Manager&apos;s statistics is missing</source>
        <translation>Falta una tabla de estadísticas de API Manager</translation>
    </message>
    <message>
        <source>Events are lost, because the database server is a standby</source>
        <translation>Se pierden eventos porque el servidor de base de datos está en espera</translation>
    </message>
    <message>
        <source>Events were lost, because the database server was a standby</source>
        <translation>Se perdieron eventos porque el servidor de base de datos estaba en espera</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager&apos;s SQL script</source>
        <translation>Los scripts de Spark la crean en su primera ejecución. Compruebe que se ha ejecutado un script y que WSO2AM_STATS_DB lleva a la misma base de datos en ambos productos. Con DAS 3.0, cree las tablas con el script SQL de API Manager</translation>
    </message>
    <message>
        <source>Stored events are missing from a copy of the index, so searches can miss them</source>
        <translation>Faltan eventos almacenados en una copia del índice y las búsquedas pueden omitirlos</translation>
    </message>
    <message>
        <source>Stored events were left out of a copy of the index, so searches can miss them</source>
        <translation>Quedaron eventos almacenados fuera de una copia del índice y las búsquedas pueden omitirlos</translation>
    </message>
    <message>
        <source>This password has no effect if the user database already has an administrator. This command does not connect to it, but `das-setup test` does</source>
        <translation>Esta contraseña no tiene efecto si la base de datos de usuarios ya tiene un administrador. Este comando no se conecta a ella, pero `das-setup test` sí</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database. The plan&apos;s user database already has an administrator, so the saved password would have no effect</source>
        <translation>Introduzca la contraseña actual del administrador (admin.password) o use una base de datos de usuarios nueva. La base de datos de usuarios del plan ya tiene un administrador, por lo que la contraseña guardada no tendría efecto</translation>
    </message>
    <message>
        <source>--accept: unknown risk %1; use %2</source>
        <translation>--accept: riesgo desconocido %1; use %2</translation>
    </message>
    <message>
        <source>To restore the edited files anyway, use --force. A backup of them is kept.</source>
        <translation>Para restaurar los archivos editados de todos modos, use --force. Se guarda una copia de seguridad de ellos.</translation>
    </message>
    <message>
        <source>Choose another file, or remove this one from the plan</source>
        <translation>Elija otro archivo o quite este del plan</translation>
    </message>
    <message>
        <source>%1 has all privileges on the tested databases. Not tested: %2</source>
        <translation>%1 tiene todos los privilegios sobre las bases de datos probadas. Sin probar: %2</translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation>--node solo se puede usar con --local</translation>
    </message>
    <message>
        <source>--json can only be used with --list</source>
        <translation>--json solo se puede usar con --list</translation>
    </message>
    <message>
        <source>use %1 to confirm</source>
        <translation>use %1 para confirmar</translation>
    </message>
    <message>
        <source>another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation>hay otro despliegue sin terminar (%1). Si ya no está en ejecución, use --take-over</translation>
    </message>
    <message>
        <source>That is the number of nodes (%1) times their pools (%2) times the size of a pool (%3). </source>
        <translation>Es el número de nodos (%1) por sus pools (%2) por el tamaño de un pool (%3). </translation>
    </message>
    <message>
        <source>To take them along, follow the page &quot;From one server to a cluster&quot; of the guide</source>
        <translation>Para conservarlos, siga la página «From one server to a cluster» de la guía</translation>
    </message>
    <message>
        <source>This plan lacks a change that a deployment has made. If that is not intended, get the current plan, or import it from the nodes.</source>
        <translation>A este plan le falta un cambio que hizo un despliegue. Si no es lo que desea, obtenga el plan actual o impórtelo desde los nodos.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer</source>
        <translation>El keystore no está en este equipo</translation>
    </message>
    <message>
        <source>Deployed nodes keep their key. A first deployment and node bundles need the file.</source>
        <translation>Los nodos desplegados conservan su clave. Un primer despliegue y los paquetes de nodo necesitan el archivo.</translation>
    </message>
    <message>
        <source>locked by a deployment: %1</source>
        <translation>bloqueado por un despliegue: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at least from %2 to %3</source>
        <translation>&quot;%1&quot;, registrado al menos desde el %2 hasta el %3</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1), so the nodes may still change.</source>
        <translation>Hay otro despliegue sin terminar (%1), por lo que los nodos aún pueden cambiar.</translation>
    </message>
    <message>
        <source>the command or the plan is not valid, or a confirmation is missing</source>
        <translation>el comando o el plan no es válido, o falta una confirmación</translation>
    </message>
    <message>
        <source>The plan has nothing to test for %1.</source>
        <translation>El plan no tiene nada que probar para %1.</translation>
    </message>
    <message>
        <source>The host sent more than %1, which is the limit for one answer</source>
        <translation>El host envió más de %1, que es el límite de una respuesta</translation>
    </message>
    <message>
        <source>starts with its previous files</source>
        <translation>se inicia con sus archivos anteriores</translation>
    </message>
    <message>
        <source>--only: nothing was tested</source>
        <translation>--only: no se probó nada</translation>
    </message>
    <message>
        <source>The plan was stored, but no configuration file was changed.</source>
        <translation>Se guardó el plan, pero no se modificó ningún archivo de configuración.</translation>
    </message>
    <message>
        <source>According to the log: %1</source>
        <translation>Según el log: %1</translation>
    </message>
    <message>
        <source>The service responds now, so check again in a minute. If the error remains: %1</source>
        <translation>El servicio ya responde, así que vuelva a comprobarlo en un minuto. Si el error persiste: %1</translation>
    </message>
    <message>
        <source>This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark&apos;s ports between them</source>
        <translation>Esto es normal mientras se reinicia un analizador. Si continúa, compruebe que todos los analizadores se ejecutan y abra los puertos de Spark entre ellos</translation>
    </message>
    <message>
        <source>This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster</source>
        <translation>Esto es normal mientras se reinicia un indexador. Si continúa, compruebe que todos los indexadores se ejecutan y se unieron al clúster</translation>
    </message>
    <message>
        <source>This is normal while that node restarts. If it continues, check that the node runs, and open the port between them</source>
        <translation>Esto es normal mientras se reinicia ese nodo. Si continúa, compruebe que el nodo se ejecuta y abra el puerto entre ambos</translation>
    </message>
    <message>
        <source>The plan does not include the %1 driver</source>
        <translation>El plan no incluye el controlador %1</translation>
    </message>
    <message>
        <source>The plan does not turn on purging, without which the event store grows without limit</source>
        <translation>El plan no activa la purga, sin la cual el almacén de eventos crece sin límite</translation>
    </message>
    <message>
        <source>Wait for the deployment that has locked the node (%1), or run it again if it was interrupted. If the issue remains: %2</source>
        <translation>Espere al despliegue que ha bloqueado el nodo (%1), o vuelva a ejecutarlo si se interrumpió. Si el problema persiste: %2</translation>
    </message>
    <message>
        <source>No Spark master is active</source>
        <translation>No hay ningún maestro de Spark activo</translation>
    </message>
    <message>
        <source>The servers that ran before the undone deployment are running.</source>
        <translation>Los servidores que se ejecutaban antes del despliegue deshecho están en ejecución.</translation>
    </message>
    <message>
        <source>That includes the results of your Spark scripts, unless analytics-config.xml has its own list of tables.</source>
        <translation>Eso incluye los resultados de sus scripts de Spark, salvo que analytics-config.xml tenga su propia lista de tablas.</translation>
    </message>
    <message>
        <source>Shows only the diffs of this node</source>
        <translation>Muestra solo las diferencias de este nodo</translation>
    </message>
    <message>
        <source>Confirms the review without a question: servers may restart, and nodes may be removed. With --local: deploys even if a server runs, or if edited values are overwritten</source>
        <translation>Confirma la revisión sin preguntar: pueden reiniciarse servidores y quitarse nodos. Con --local: despliega aunque haya un servidor en ejecución o se sobrescriban valores editados</translation>
    </message>
    <message>
        <source>It shows what will change. Over SSH, it asks first. Run it again to undo the deployment before. After an interruption, it only finishes the interrupted undo. If files were edited since, it changes nothing. The options --force and --remove-restored are for folders on this computer. Exit code 1: a node failed or is not working afterwards, or files were edited.</source>
        <translation>Muestra lo que cambiará. Por SSH, pregunta primero. Ejecútelo de nuevo para deshacer el despliegue anterior. Tras una interrupción, solo termina la reversión interrumpida. Si se editaron archivos desde entonces, no cambia nada. Las opciones --force y --remove-restored son para carpetas de este equipo. Código de salida 1: un nodo falló o no funciona después, o se editaron archivos.</translation>
    </message>
    <message>
        <source>It is still locked</source>
        <translation>Sigue bloqueado</translation>
    </message>
    <message>
        <source>The end of the undo could not be recorded on %1, so the next undo only finishes this one.</source>
        <translation>No se pudo registrar el final de la reversión en %1, por lo que la próxima reversión solo terminará esta.</translation>
    </message>
    <message>
        <source>Undo that deployment first</source>
        <translation>Deshaga primero ese despliegue</translation>
    </message>
    <message>
        <source>The interrupted undo is finished</source>
        <translation>La reversión interrumpida ha terminado</translation>
    </message>
    <message>
        <source>The folder of %1 was deployed as %2.</source>
        <translation>La carpeta de %1 se desplegó como %2.</translation>
    </message>
    <message>
        <source>An undo was interrupted. The next undo only finishes it.</source>
        <translation>Se interrumpió una reversión. La próxima solo la terminará.</translation>
    </message>
    <message>
        <source>The plan overwrites values that were edited on %1, in: %2</source>
        <translation>El plan sobrescribe valores que se editaron en %1, en: %2</translation>
    </message>
    <message>
        <source>An undo was interrupted. This run only finishes it.</source>
        <translation>Se interrumpió una reversión. Esta ejecución solo la termina.</translation>
    </message>
    <message>
        <source>A restart was interrupted. This run only finishes it.</source>
        <translation>Se interrumpió un reinicio. Esta ejecución solo lo termina.</translation>
    </message>
    <message>
        <source>Overwrite the edited values?</source>
        <translation>¿Sobrescribir los valores editados?</translation>
    </message>
    <message>
        <source>Finish the interrupted undo?</source>
        <translation>¿Terminar la reversión interrumpida?</translation>
    </message>
    <message>
        <source>An installation folder was deployed as another node, and would lose that node&apos;s roles and settings. Check the addresses and the folders in the plan.</source>
        <translation>Una carpeta de instalación se desplegó como otro nodo y perdería los roles y los ajustes de ese nodo. Compruebe las direcciones y las carpetas del plan.</translation>
    </message>
    <message>
        <source>Turn the folder into another node?</source>
        <translation>¿Convertir la carpeta en otro nodo?</translation>
    </message>
    <message>
        <source>Turn folders into other nodes</source>
        <translation>Convertir carpetas en otros nodos</translation>
    </message>
    <message>
        <source>has already been restarted</source>
        <translation>ya se ha reiniciado</translation>
    </message>
    <message>
        <source>The start command of %1 changes from &quot;%2&quot; to &quot;%3&quot;.</source>
        <translation>El comando de inicio de %1 cambia de &quot;%2&quot; a &quot;%3&quot;.</translation>
    </message>
    <message>
        <source>%1 gets the start command &quot;%2&quot;, which limits its roles. Its present command is unknown.</source>
        <translation>%1 recibe el comando de inicio &quot;%2&quot;, que limita sus roles. Se desconoce su comando actual.</translation>
    </message>
    <message>
        <source>already has its previous files</source>
        <translation>ya tiene sus archivos anteriores</translation>
    </message>
    <message>
        <source>The jump host could not connect to the SSH port of this host</source>
        <translation>El host de salto no pudo conectarse al puerto SSH de este host</translation>
    </message>
    <message>
        <source>It may be blocking this computer after failed sign-ins: wait a few minutes, and try again. Otherwise, check its SSH server and its firewall</source>
        <translation>Puede que bloquee este equipo tras inicios de sesión fallidos: espere unos minutos e inténtelo de nuevo. Si no, compruebe su servidor SSH y su cortafuegos</translation>
    </message>
    <message>
        <source>Password for the jump host %1</source>
        <translation>Contraseña del host de salto %1</translation>
    </message>
    <message>
        <source>The jump hosts of your SSH configuration form a loop</source>
        <translation>Los hosts de salto de su configuración SSH forman un bucle</translation>
    </message>
    <message>
        <source>Jump host %1: %2</source>
        <translation>Host de salto %1: %2</translation>
    </message>
    <message>
        <source>Only start commands will change</source>
        <translation>Solo cambiarán los comandos de inicio</translation>
    </message>
    <message>
        <source>The next undo only finishes this one. If the previous settings cannot work, deploy a plan that does.</source>
        <translation>La próxima reversión solo terminará esta. Si los ajustes anteriores no pueden funcionar, despliegue un plan que funcione.</translation>
    </message>
    <message>
        <source>It starts from the product pack, so it lacks what was changed by hand on %1, in: %2</source>
        <translation>Parte del paquete del producto, por lo que le falta lo que se cambió a mano en %1, en: %2</translation>
    </message>
    <message>
        <source>No backup has the embedded database of %1; enter it in %2 by hand</source>
        <translation>Ninguna copia de seguridad tiene la base de datos integrada de %1; introdúzcala a mano en %2</translation>
    </message>
    <message>
        <source>Only the files in its folder were compared</source>
        <translation>Solo se compararon los archivos de su carpeta</translation>
    </message>
    <message>
        <source>The plan no longer has this setting</source>
        <translation>El plan ya no tiene este ajuste</translation>
    </message>
    <message>
        <source>These files still differ from the plan: %1</source>
        <translation>Estos archivos siguen siendo distintos del plan: %1</translation>
    </message>
    <message>
        <source>Find out what has changed them, and deploy again</source>
        <translation>Averigüe qué los ha cambiado y vuelva a desplegar</translation>
    </message>
    <message>
        <source>%1 in %2 is no longer set.</source>
        <translation>%1 en %2 deja de estar definido.</translation>
    </message>
    <message>
        <source>%1 in %2 returns to %3.</source>
        <translation>%1 en %2 vuelve a %3.</translation>
    </message>
    <message>
        <source>The nodes have another administrator&apos;s password than this computer, and keep theirs.</source>
        <translation>Los nodos tienen otra contraseña del administrador que este equipo y conservan la suya.</translation>
    </message>
    <message>
        <source>The nodes have another Subversion password than this computer, and keep theirs.</source>
        <translation>Los nodos tienen otra contraseña de Subversion que este equipo y conservan la suya.</translation>
    </message>
    <message>
        <source>The nodes have another database password than this computer, and keep theirs.</source>
        <translation>Los nodos tienen otra contraseña de la base de datos que este equipo y conservan la suya.</translation>
    </message>
    <message>
        <source>The plan differs from the nodes</source>
        <translation>El plan difiere de los nodos</translation>
    </message>
    <message>
        <source>Gives up the nodes that are no longer in the plan and cannot be reached. Otherwise, each deployment tries to remove them</source>
        <translation>Abandona los nodos que ya no están en el plan y no son accesibles. Si no, cada despliegue intenta quitarlos</translation>
    </message>
    <message>
        <source>If a host is gone for good, use --give-up.</source>
        <translation>Si un host ha desaparecido definitivamente, use --give-up.</translation>
    </message>
    <message>
        <source>%1 has left the plan, but was not removed from its host</source>
        <translation>%1 ya no está en el plan, pero no se quitó de su host</translation>
    </message>
    <message>
        <source>Deploy the plan when that host responds. If it is gone for good, give the node up in that deployment</source>
        <translation>Despliegue el plan cuando ese host responda. Si ha desaparecido definitivamente, abandone el nodo en ese despliegue</translation>
    </message>
    <message>
        <source>Its settings and its passwords may be out of date.</source>
        <translation>Sus ajustes y contraseñas pueden estar desactualizados.</translation>
    </message>
    <message>
        <source>Searches miss events, because %1 of %2 index shards belong to former indexers that have used the same event store</source>
        <translation>Las búsquedas omiten eventos porque %1 de %2 fragmentos del índice pertenecen a indexadores anteriores que usaron el mismo almacén de eventos</translation>
    </message>
    <message>
        <source>Deploy the plan over SSH once more. That restarts one indexer, which takes these shards over</source>
        <translation>Despliegue el plan por SSH una vez más. Así se reinicia un indexador, que asume estos fragmentos</translation>
    </message>
    <message>
        <source>Add an indexer to the plan, and deploy it over SSH. It takes these copies over</source>
        <translation>Añada un indexador al plan y despliéguelo por SSH. Asumirá estas copias</translation>
    </message>
    <message>
        <source>restarts, and takes over the index shards of former indexers</source>
        <translation>se reinicia y asume los fragmentos del índice de indexadores anteriores</translation>
    </message>
    <message>
        <source>It was not removed, because a node of the plan uses the same folder</source>
        <translation>No se quitó porque un nodo del plan usa la misma carpeta</translation>
    </message>
    <message>
        <source>Stop its server and unmount the folder on its host, then deploy again</source>
        <translation>Detenga su servidor y desmonte la carpeta en su host; después vuelva a desplegar</translation>
    </message>
    <message>
        <source>gets its own ID</source>
        <translation>recibe su propio ID</translation>
    </message>
    <message>
        <source>needs no change, and records that it is up to date</source>
        <translation>no necesita cambios y registra que está al día</translation>
    </message>
    <message>
        <source>It has the index node ID of %1, and gets its own</source>
        <translation>Tiene el ID de nodo de índice de %1 y recibe uno propio</translation>
    </message>
    <message>
        <source>It also gets these files of %1, which no deployment is known to have written in this form: %2</source>
        <translation>También recibe estos archivos de %1, que ningún despliegue conocido escribió de esta forma: %2</translation>
    </message>
    <message>
        <source>Only the deployment reads all files that a new node copies, so its review can name further ones.</source>
        <translation>Solo el despliegue lee todos los archivos que copia un nodo nuevo, por lo que su revisión puede nombrar otros.</translation>
    </message>
    <message>
        <source>Its address and its path lead to the installation folder of %1</source>
        <translation>Su dirección y su ruta llevan a la carpeta de instalación de %1</translation>
    </message>
    <message>
        <source>Correct them, or remove one of the two nodes from the plan</source>
        <translation>Corríjalas o quite uno de los dos nodos del plan</translation>
    </message>
    <message>
        <source>Only one node confirms what is copied from it. Copy it anyway?</source>
        <translation>Solo un nodo confirma lo que se copia de él. ¿Copiarlo de todos modos?</translation>
    </message>
    <message>
        <source>Copy what only one node confirms.</source>
        <translation>Copiar lo que solo un nodo confirma.</translation>
    </message>
    <message>
        <source>A node of the plan belongs to another cluster, which would lose that node. To avoid this, remove the node from the plan. If you have only changed the name or the domain of the cluster, deploy that change without adding or removing nodes.</source>
        <translation>Un nodo del plan pertenece a otro clúster, que perdería ese nodo. Para evitarlo, quite el nodo del plan. Si solo ha cambiado el nombre o el dominio del clúster, despliegue ese cambio sin añadir ni quitar nodos.</translation>
    </message>
    <message>
        <source>restarts, because it gets its own index node ID</source>
        <translation>se reinicia porque recibe su propio ID de nodo de índice</translation>
    </message>
    <message>
        <source>is the same installation as %1, and is not removed</source>
        <translation>es la misma instalación que %1 y no se quita</translation>
    </message>
    <message>
        <source>stays as it is, because %1 is skipped</source>
        <translation>queda como está porque se omite %1</translation>
    </message>
    <message>
        <source>cannot be reached, and is given up. If its host returns, stop its server and delete its folder, which has the passwords</source>
        <translation>no es accesible y se abandona. Si su host vuelve, detenga su servidor y elimine su carpeta, que contiene las contraseñas</translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. It stays on record, and a deployment removes it once it responds</source>
        <translation>ya no está en el plan, pero no es accesible. Sigue registrado, y un despliegue lo quitará cuando responda</translation>
    </message>
    <message>
        <source>Nothing was changed, because the nodes may belong to another cluster: theirs has %1, but not %2. Use the plan that was deployed, or import it from the nodes</source>
        <translation>No se cambió nada porque los nodos pueden pertenecer a otro clúster: el suyo tiene %1, pero no %2. Use el plan que se desplegó o impórtelo de los nodos</translation>
    </message>
    <message>
        <source>The files of the member %1 were not read</source>
        <translation>No se leyeron los archivos del miembro %1</translation>
    </message>
    <message>
        <source>Check the imported values, then deploy the plan</source>
        <translation>Compruebe los valores importados y despliegue el plan</translation>
    </message>
    <message>
        <source>According to %1, the cluster was deployed as the SSH user %2</source>
        <translation>Según %1, el clúster se desplegó con el usuario SSH %2</translation>
    </message>
    <message>
        <source>These nodes could not confirm the plan: %1</source>
        <translation>Estos nodos no pudieron confirmar el plan: %1</translation>
    </message>
    <message>
        <source>The plan is the newest one that the other nodes have stored.</source>
        <translation>El plan es el más reciente que han guardado los demás nodos.</translation>
    </message>
    <message>
        <source>The nodes have not all stored the same plan</source>
        <translation>No todos los nodos han guardado el mismo plan</translation>
    </message>
    <message>
        <source>It has missed the undo of the deployment of %1, according to %2</source>
        <translation>Según %2, no recibió la reversión del despliegue del %1</translation>
    </message>
    <message>
        <source>It has missed the deployment of %1, according to %2</source>
        <translation>Según %2, no recibió el despliegue del %1</translation>
    </message>
    <message>
        <source>The nodes belong to different clusters (%1), and their stored plans do not show which one is meant</source>
        <translation>Los nodos pertenecen a clústeres distintos (%1), y sus planes guardados no indican a cuál se refiere</translation>
    </message>
    <message>
        <source>%1 has missed the undo of a change of the key or the certificate. Run the undo again first</source>
        <translation>%1 no recibió la reversión de un cambio de la clave o del certificado. Vuelva a deshacerlo primero</translation>
    </message>
    <message>
        <source>No file confirms these values, which a deployment applies to every host: %1</source>
        <translation>Ningún archivo confirma estos valores, que un despliegue aplica a todos los hosts: %1</translation>
    </message>
    <message>
        <source>Remove the nodes of the other cluster from the plan. To set one up anew instead, stop its server and move its installation folder away</source>
        <translation>Quite del plan los nodos del otro clúster. Para configurar uno de nuevo, detenga su servidor y mueva su carpeta de instalación a otro lugar</translation>
    </message>
    <message>
        <source>The bundles were created. Open this page in a browser to continue: %1</source>
        <translation>Se han creado los paquetes. Abra esta página en un navegador para continuar: %1</translation>
    </message>
    <message>
        <source>To test the connections, run: %1</source>
        <translation>Para probar las conexiones, ejecute: %1</translation>
    </message>
    <message>
        <source>Correct the user or the password, and repeat this command after: %1</source>
        <translation>Corrija el usuario o la contraseña y repita este comando después de: %1</translation>
    </message>
    <message>
        <source>To give the nodes the tested password, repeat this command with it in --secrets or in the environment.</source>
        <translation>Para dar a los nodos la contraseña probada, repita este comando con ella en --secrets o en el entorno.</translation>
    </message>
    <message>
        <source>To create them, run: %1</source>
        <translation>Para crearlas, ejecute: %1</translation>
    </message>
    <message>
        <source>Each node&apos;s administrator checks the host, as START-HERE.txt describes.</source>
        <translation>El administrador de cada nodo comprueba el host, como describe START-HERE.txt.</translation>
    </message>
    <message>
        <source>Will the nodes start?</source>
        <translation>¿Arrancarán los nodos?</translation>
    </message>
    <message>
        <source>Optional: list single messages</source>
        <translation>Opcional: listar los mensajes individuales</translation>
    </message>
    <message>
        <source>Without this step, the dashboard counts messages, but does not list them. Replace these lines in the same file, and restart the ESB. In its management console, click Enable Tracing for each proxy service and API whose messages you need. The cluster then stores a record for each mediator that such a message passes, which takes far more space than the counts. The first line stores the content of the message, and the second its properties and HTTP headers. Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises against tracing in production. To delete old messages, set eventStore/keepDays in the plan.</source>
        <translation>Sin este paso, el panel cuenta los mensajes, pero no los lista. Reemplace estas líneas en el mismo archivo y reinicie el ESB. En su consola de administración, haga clic en Enable Tracing en cada servicio proxy y API cuyos mensajes necesite. El clúster guarda entonces un registro por cada mediador por el que pasa uno de esos mensajes, lo que ocupa mucho más espacio que los recuentos. La primera línea guarda el contenido del mensaje, y la segunda, sus propiedades y cabeceras HTTP. Los usuarios de los paneles pueden leer ambos, incluidos datos personales, contraseñas y tokens. WSO2 desaconseja el rastreo en producción. Para eliminar los mensajes antiguos, defina eventStore/keepDays en el plan.</translation>
    </message>
    <message>
        <source>Check the result</source>
        <translation>Comprobar el resultado</translation>
    </message>
    <message>
        <source>Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as admin. Within a few minutes, the page Overview counts the requests. With tracing, the page of that service or API also lists each message.</source>
        <translation>Llame a un servicio proxy o a una API del ESB. Después abra este panel e inicie sesión como admin. En pocos minutos, la página Overview cuenta las solicitudes. Con el rastreo, la página de ese servicio o API también lista cada mensaje.</translation>
    </message>
    <message>
        <source>Send some events. Then sign in to the management console as admin, open Data Explorer, and search the table of your stream. It lists the events if the stream is persisted. The portal shows the dashboards that you create or deploy.</source>
        <translation>Envíe algunos eventos. Después inicie sesión en la consola de administración como admin, abra Data Explorer y busque en la tabla de su flujo. Lista los eventos si el flujo se almacena. El portal muestra los paneles que usted cree o despliegue.</translation>
    </message>
    <message>
        <source>Optional: send the log of API Manager</source>
        <translation>Opcional: enviar el registro de API Manager</translation>
    </message>
    <message>
        <source>Without this step, API Manager&apos;s Log Analyzer stays empty. On every API Manager node, replace these lines in repository/conf/log4j.properties, and add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster stores each message of the log, with any personal data in it.</source>
        <translation>Sin este paso, el Log Analyzer de API Manager queda vacío. En cada nodo de API Manager, reemplace estas líneas en repository/conf/log4j.properties y añada DAS_AGENT a la lista de log4j.rootLogger. Después reinicie API Manager. El clúster guarda cada mensaje del registro, con los datos personales que contenga.</translation>
    </message>
    <message>
        <source>Call an API through the gateway, and wait ten minutes for the cluster to summarize the calls. Then sign in to API Manager&apos;s Publisher, and open API Usage in the menu Analytics, which is called Statistics in version 2.0. It should count your calls. Sample data means that analytics is still off. The statistics by location also need IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Llame a una API a través del gateway y espere diez minutos a que el clúster resuma las llamadas. Después inicie sesión en el Publisher de API Manager y abra API Usage en el menú Analytics, que en la versión 2.0 se llama Statistics. Debería contar sus llamadas. Los datos de ejemplo indican que la analítica sigue desactivada. Las estadísticas por ubicación necesitan además rangos de direcciones IP en la fuente de datos GEO_LOCATION_DATA, que DAS Setup no carga.</translation>
    </message>
    <message>
        <source>Sign in to an application through Identity Server, and wait ten minutes for the cluster to summarize the events. Then open this dashboard, and sign in as admin. The pages Login Attempts and Login Sessions should count that sign-in. The map of countries also needs IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Inicie sesión en una aplicación a través de Identity Server y espere diez minutos a que el clúster resuma los eventos. Después abra este panel e inicie sesión como admin. Las páginas Login Attempts y Login Sessions deberían contar ese inicio de sesión. El mapa de países necesita además rangos de direcciones IP en la fuente de datos GEO_LOCATION_DATA, que DAS Setup no carga.</translation>
    </message>
    <message>
        <source>No jar is missing.</source>
        <translation>No falta ningún jar.</translation>
    </message>
    <message>
        <source>The connection test passed.</source>
        <translation>Se superó la prueba de conexión.</translation>
    </message>
    <message>
        <source>The connection test passed with warnings.</source>
        <translation>Se superó la prueba de conexión con advertencias.</translation>
    </message>
    <message>
        <source>The password is right, but the databases were not checked.</source>
        <translation>La contraseña es correcta, pero no se comprobaron las bases de datos.</translation>
    </message>
    <message>
        <source>The nodes keep another password than the one that was tested.</source>
        <translation>Los nodos conservan una contraseña distinta de la probada.</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>La prueba de conexión falló.</translation>
    </message>
    <message>
        <source>The server refused the sign-in with this user and password.</source>
        <translation>El servidor rechazó el inicio de sesión con este usuario y esta contraseña.</translation>
    </message>
    <message>
        <source>These databases are missing, or have no tables: %1.</source>
        <translation>Estas bases de datos faltan o no tienen tablas: %1.</translation>
    </message>
    <message>
        <source>The nodes will lack %1.</source>
        <translation>A los nodos les faltará: %1.</translation>
    </message>
    <message>
        <source>Java, disk space, names and ports were not checked.</source>
        <translation>No se comprobaron Java, el espacio en disco, los nombres ni los puertos.</translation>
    </message>
    <message>
        <source>The connection was not tested.</source>
        <translation>No se probó la conexión.</translation>
    </message>
    <message>
        <source>The connection and its password were not tested.</source>
        <translation>No se probaron la conexión ni su contraseña.</translation>
    </message>
    <message>
        <source>Database server %1</source>
        <translation>Servidor de base de datos %1</translation>
    </message>
    <message>
        <source>Jars</source>
        <translation>Archivos jar</translation>
    </message>
    <message>
        <source>Time of the test: %1.</source>
        <translation>Hora de la prueba: %1.</translation>
    </message>
    <message>
        <source>%1 has no Secure Vault</source>
        <translation>%1 no tiene Secure Vault</translation>
    </message>
    <message>
        <source>Secure Vault needs the node&apos;s current key, with its alias and password. To replace them, first enter all passwords here as plain text in square brackets, with the new keystore password. Then deploy, and run ciphertool.sh again</source>
        <translation>Secure Vault necesita la clave actual del nodo, con su alias y su contraseña. Para reemplazarlos, introduzca primero aquí todas las contraseñas en texto plano entre corchetes, con la nueva contraseña del keystore. Después despliegue y vuelva a ejecutar ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 has these passwords in Secure Vault, where DAS Setup cannot change or compare them: %2. Change them, and any new user, on the node, and run ciphertool.sh. Then deploy without passing these passwords</source>
        <translation>%1 tiene estas contraseñas en Secure Vault, donde DAS Setup no puede cambiarlas ni compararlas: %2. Cámbielas en el nodo, junto con el usuario si es nuevo, y ejecute ciphertool.sh. Después despliegue sin indicar estas contraseñas</translation>
    </message>
    <message>
        <source>It keeps its Secure Vault, which the plan does not mention. Import the cluster again, or set cluster/secureVault</source>
        <translation>Conserva su Secure Vault, que el plan no menciona. Vuelva a importar el clúster o establezca cluster/secureVault</translation>
    </message>
    <message>
        <source>The passwords in Secure Vault are not changed. If a datasource now needs another one, change it with ciphertool.sh</source>
        <translation>Las contraseñas de Secure Vault no se cambian. Si una fuente de datos necesita ahora otra, cámbiela con ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 leaves the plan, but has a password in Secure Vault. First remove its alias here, in cipher-tool.properties and in cipher-text.properties</source>
        <translation>%1 sale del plan, pero tiene una contraseña en Secure Vault. Quite primero su alias aquí, en cipher-tool.properties y en cipher-text.properties</translation>
    </message>
    <message>
        <source>%1 was deleted; it contained only the product pack</source>
        <translation>se eliminó %1; solo contenía la distribución del producto</translation>
    </message>
    <message>
        <source>the product pack was deleted from %1</source>
        <translation>se eliminó la distribución del producto de %1</translation>
    </message>
    <message>
        <source>The folders that this deployment created are deleted, or renamed if they contain more than the product pack.</source>
        <translation>Las carpetas que creó este despliegue se eliminan, o se renombran si contienen algo más que la distribución del producto.</translation>
    </message>
    <message>
        <source>%1 has backups from before Secure Vault</source>
        <translation>%1 tiene copias de seguridad anteriores a Secure Vault</translation>
    </message>
    <message>
        <source>has changed while it was copied; deploy again</source>
        <translation>cambió mientras se copiaba; vuelva a desplegar</translation>
    </message>
    <message>
        <source>Choose an installation folder outside the product pack. %1 would change the pack while it is copied</source>
        <translation>Elija una carpeta de instalación fuera de la distribución del producto. %1 cambiaría la distribución mientras se copia</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. A server has run in %1, so its copies would share its node ID and its data</source>
        <translation>Elija el zip de WSO2 o una carpeta recién descomprimida. En %1 se ejecutó un servidor, así que sus copias compartirían su ID de nodo y sus datos</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. %1 was deployed as a node, so its copies would get that node&apos;s settings</source>
        <translation>Elija el zip de WSO2 o una carpeta recién descomprimida. %1 se desplegó como nodo, así que sus copias recibirían la configuración de ese nodo</translation>
    </message>
    <message>
        <source>Secure Vault</source>
        <translation>Secure Vault</translation>
    </message>
    <message>
        <source>Remove Secure Vault from the plan</source>
        <translation>Quitar Secure Vault del plan</translation>
    </message>
    <message>
        <source>Run `das-setup databases --create --tables`</source>
        <translation>Ejecute `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan</source>
        <translation>Establezca eventStore/innoDb en true en el plan</translation>
    </message>
    <message>
        <source>`das-setup databases` prints that SQL</source>
        <translation>`das-setup databases` muestra ese SQL</translation>
    </message>
    <message>
        <source>Firewall administrator</source>
        <translation>Administrador del firewall</translation>
    </message>
    <message>
        <source>Opens the ports of the nodes and the services.</source>
        <translation>Abre los puertos de los nodos y de los servicios.</translation>
    </message>
    <message>
        <source>Database administrator</source>
        <translation>Administrador de bases de datos</translation>
    </message>
    <message>
        <source>Creates the databases and their tables.</source>
        <translation>Crea las bases de datos y sus tablas.</translation>
    </message>
    <message>
        <source>Starts HBase.</source>
        <translation>Inicia HBase.</translation>
    </message>
    <message>
        <source>Creates the index folder in HDFS.</source>
        <translation>Crea la carpeta del índice en HDFS.</translation>
    </message>
    <message>
        <source>Hadoop administrator</source>
        <translation>Administrador de Hadoop</translation>
    </message>
    <message>
        <source>Subversion administrator</source>
        <translation>Administrador de Subversion</translation>
    </message>
    <message>
        <source>Provides an empty folder in a repository.</source>
        <translation>Proporciona una carpeta vacía en un repositorio.</translation>
    </message>
    <message>
        <source>Administrator of %1</source>
        <translation>Administrador de %1</translation>
    </message>
    <message>
        <source>Owners of the publishers</source>
        <translation>Responsables de los publicadores</translation>
    </message>
    <message>
        <source>Enter the receiver URL.</source>
        <translation>Introducen la URL del receptor.</translation>
    </message>
    <message>
        <source>Trust the certificate, and enter the receiver URL.</source>
        <translation>Confían en el certificado e introducen la URL del receptor.</translation>
    </message>
    <message>
        <source>%1: a deployment would write &quot;%2&quot;</source>
        <translation>%1: un despliegue escribiría &quot;%2&quot;</translation>
    </message>
    <message>
        <source>%1: a deployment would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: un despliegue cambiaría &quot;%2&quot; por &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Generar una contraseña</translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names</source>
        <translation>Introduzca sus direcciones IP en Nombres de host</translation>
    </message>
    <message>
        <source>If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Si es un nameservice, introduzca sus NameNodes de conmutación</translation>
    </message>
    <message>
        <source>Enter both NameNodes for failover, and make one of them active</source>
        <translation>Introduzca ambos NameNodes de conmutación y active uno</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Pida a un administrador que ejecute el SQL que crea las bases de datos y después: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1 after SET SESSION sql_mode=&apos;&apos;</source>
        <translation>DAS Setup puede crear las tablas de todos modos. A mano, ejecute %1 después de SET SESSION sql_mode=&apos;&apos;</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1</source>
        <translation>DAS Setup puede crear las tablas de todos modos. A mano, ejecute %1</translation>
    </message>
    <message>
        <source>The databases are missing. DAS Setup creates them with the correct character set</source>
        <translation>Faltan las bases de datos. DAS Setup las crea con el juego de caracteres correcto</translation>
    </message>
    <message>
        <source>Let the stores use InnoDB</source>
        <translation>Haga que los almacenes usen InnoDB</translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables, which adds invisible keys</source>
        <translation>Deje que DAS Setup cree las tablas, lo que agrega claves invisibles</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Pida a un administrador que ejecute el SQL que crea las bases de datos o ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names</source>
        <translation>Compruebe la ortografía o introduzca su dirección IP en Nombres de host</translation>
    </message>
    <message>
        <source>Start its SSH server, or set the SSH port in the plan or in your SSH configuration</source>
        <translation>Inicie su servidor SSH, o indique el puerto SSH en el plan o en su configuración de SSH</translation>
    </message>
    <message>
        <source>Enter the SSH user, which is empty. If %1 is the right user: %2</source>
        <translation>Introduzca el usuario SSH, que está vacío. Si %1 es el usuario correcto: %2</translation>
    </message>
    <message>
        <source>The user can sign in and create the databases</source>
        <translation>El usuario puede iniciar sesión y crear las bases de datos</translation>
    </message>
    <message>
        <source>The server allows %1 connections, but %2 are needed</source>
        <translation>El servidor permite %1 conexiones, pero se necesitan %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 on %2.</source>
        <translation>Establezca max_connections en %1 en %2.</translation>
    </message>
    <message>
        <source>%1: test passed</source>
        <translation>%1: prueba superada</translation>
    </message>
    <message>
        <source>%1: testing</source>
        <translation>%1: probando</translation>
    </message>
    <message>
        <source>%1: not tested</source>
        <translation>%1: sin probar</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>Existe</translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>Existe, con %n tabla</numerusform>
            <numerusform>Existe, con %n tablas</numerusform>
        </translation>
    </message>
    <message>
        <source>Being created</source>
        <translation>Se está creando</translation>
    </message>
    <message>
        <source>Does not exist yet</source>
        <translation>Aún no existe</translation>
    </message>
    <message>
        <source>All exist</source>
        <translation>Existen todas</translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>El despliegue prepara %n base de datos</numerusform>
            <numerusform>El despliegue prepara %n bases de datos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n base de datos no está lista</numerusform>
            <numerusform>%n bases de datos no están listas</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start without them and their tables.</source>
        <translation>Los servidores no se inician sin ellas y sus tablas.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Ir a %1</translation>
    </message>
    <message>
        <source>%1 accepts the password</source>
        <translation>%1 acepta la contraseña</translation>
    </message>
    <message>
        <source>All databases exist.</source>
        <translation>Existen todas las bases de datos.</translation>
    </message>
    <message>
        <source>The test of %1 failed</source>
        <translation>La prueba de %1 falló</translation>
    </message>
    <message>
        <source>%1 was not tested</source>
        <translation>No se probó %1</translation>
    </message>
    <message>
        <source>Testing %1...</source>
        <translation>Probando %1...</translation>
    </message>
    <message>
        <source>Host check</source>
        <translation>Comprobación</translation>
    </message>
    <message>
        <source>Shows whether the host is ready for a deployment over SSH.</source>
        <translation>Muestra si el host está listo para un despliegue por SSH.</translation>
    </message>
    <message>
        <source>Java is not suitable</source>
        <translation>Java no es adecuado</translation>
    </message>
    <message>
        <source>Folder is not writable</source>
        <translation>Carpeta sin escritura</translation>
    </message>
    <message>
        <source>Server would run as root</source>
        <translation>Se ejecutaría como root</translation>
    </message>
    <message>
        <source>A name does not resolve</source>
        <translation>Un nombre no se resuelve</translation>
    </message>
    <message>
        <source>A suitable JDK is in %1.</source>
        <translation>Hay un JDK adecuado en %1.</translation>
    </message>
    <message>
        <source>Install a suitable JDK, and enter its folder.</source>
        <translation>Instale un JDK adecuado e introduzca su carpeta.</translation>
    </message>
    <message>
        <source>User does not exist</source>
        <translation>El usuario no existe</translation>
    </message>
    <message>
        <source>Folder has another owner</source>
        <translation>Carpeta de otro propietario</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers. Otherwise %1 will belong to root.</source>
        <translation>Introduzca el usuario que ejecuta los servidores. De lo contrario, %1 pertenecerá a root.</translation>
    </message>
    <message>
        <source>Limit of open files is low</source>
        <translation>Límite de archivos bajo</translation>
    </message>
    <message>
        <source>Disk space is low</source>
        <translation>Poco espacio en disco</translation>
    </message>
    <message>
        <source>Memory is low</source>
        <translation>Poca memoria</translation>
    </message>
    <message>
        <source>Clock is not synchronized</source>
        <translation>Reloj sin sincronizar</translation>
    </message>
    <message>
        <source>Address does not match</source>
        <translation>La dirección no coincide</translation>
    </message>
    <message>
        <source>Enter an address of the host itself. It does not have %1.</source>
        <translation>Introduzca una dirección del propio host. No tiene %1.</translation>
    </message>
    <message>
        <source>A connection fails</source>
        <translation>Falla una conexión</translation>
    </message>
    <message>
        <source>Hosts file is not writable</source>
        <translation>Archivo hosts sin escritura</translation>
    </message>
    <message>
        <source>Make %1 writable, so that the deployment can add the names of the cluster.</source>
        <translation>Permita escribir en %1 para que el despliegue pueda añadir los nombres del clúster.</translation>
    </message>
    <message>
        <source>Service is disabled</source>
        <translation>Servicio desactivado</translation>
    </message>
    <message>
        <source>The deployment enables %1.</source>
        <translation>El despliegue activa %1.</translation>
    </message>
    <message>
        <source>Event ports will stay open</source>
        <translation>Puertos de eventos abiertos</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts.</source>
        <translation>%1 ya no cerrará los puertos de eventos mientras el servidor se inicia.</translation>
    </message>
    <message>
        <source>Server would end at logout</source>
        <translation>Terminaría al cerrar sesión</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers, or add %1 to KillExcludeUsers in logind.conf.</source>
        <translation>Introduzca el usuario que ejecuta los servidores, o añada %1 a KillExcludeUsers en logind.conf.</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>No está listo</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Requiere atención</translation>
    </message>
    <message>
        <source>Host key is unknown</source>
        <translation>Clave de host desconocida</translation>
    </message>
    <message>
        <source>Cannot sign in</source>
        <translation>No se puede iniciar sesión</translation>
    </message>
    <message>
        <source>Use this jump host</source>
        <translation>Usar este host de salto</translation>
    </message>
    <message>
        <source>Use this SSH user</source>
        <translation>Usar este usuario SSH</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation>Dar al clúster su propio par de claves</translation>
    </message>
    <message>
        <source>Nothing is left to do. The test found all of them.</source>
        <translation>No queda nada por hacer. La prueba las encontró todas.</translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir al campo</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss</source>
        <translation>Vuelve a indexar los eventos que las búsquedas pueden omitir</translation>
    </message>
    <message>
        <source>Use it when the status warns of a gap in the search index. It needs the administrator&apos;s password, and all indexers must be running. It waits up to three minutes until searches find the events, and fails otherwise.</source>
        <translation>Úselo cuando el estado avise de una laguna en el índice de búsqueda. Necesita la contraseña del administrador, y todos los indexadores deben estar en ejecución. Espera hasta tres minutos a que las búsquedas encuentren los eventos; de lo contrario, falla.</translation>
    </message>
    <message>
        <source>Lists the tables, and prints all issues and hints in full</source>
        <translation>Enumera las tablas y muestra completos todos los problemas y sugerencias</translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. The databases and the other services are asked from the nodes, without a password. If this computer has the administrator&apos;s password, it also shows how recent the events and summaries are. Exit code 1: a node or a service is down, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation>Consulta cada nodo por SSH, o directamente si todas las carpetas de instalación están en este equipo y no se indica un usuario SSH. Las bases de datos y los demás servicios se consultan desde los nodos, sin contraseña. Si este equipo tiene la contraseña del administrador, también muestra lo recientes que son los eventos y los resúmenes. Código de salida 1: un nodo o un servicio está caído, hay un error o el evento de prueba no ha pasado. Con --logs, solo cuenta un error en los registros.</translation>
    </message>
    <message>
        <source>Waiting for the servers</source>
        <translation>Esperando a los servidores</translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- %n consecuencia más</numerusform>
            <numerusform>- %n consecuencias más</numerusform>
        </translation>
    </message>
    <message>
        <source>Still working (%1 s): %2</source>
        <translation>Sigue en curso (%1 s): %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1)</source>
        <translation>Compruebe la contraseña del administrador (%1)</translation>
    </message>
    <message>
        <source>This computer does not have the administrator&apos;s password</source>
        <translation>Este equipo no tiene la contraseña del administrador</translation>
    </message>
    <message>
        <source>No running server listens on its HTTPS port</source>
        <translation>Ningún servidor en ejecución escucha en su puerto HTTPS</translation>
    </message>
    <message>
        <source>The administrator&apos;s password was refused. It is tried again when it changes, or with a test event</source>
        <translation>Se rechazó la contraseña del administrador. Se vuelve a probar cuando cambie, o con un evento de prueba</translation>
    </message>
    <message>
        <source>This node needs %1 MB free</source>
        <translation>Este nodo necesita %1 MB libres</translation>
    </message>
    <message>
        <source>Add space, and add an indexer if this queue keeps growing. Do not delete it: it holds the events that are still to be indexed</source>
        <translation>Añada espacio, y añada un indexador si esta cola sigue creciendo. No la elimine: contiene los eventos que faltan por indexar</translation>
    </message>
    <message>
        <source>Add space, or delete the old files in that folder</source>
        <translation>Añada espacio o elimine los archivos antiguos de esa carpeta</translation>
    </message>
    <message>
        <source>Add space, or delete files that do not belong to the server</source>
        <translation>Añada espacio o elimine archivos que no pertenezcan al servidor</translation>
    </message>
    <message>
        <source>The server&apos;s largest data folder is %1, with %2 MB</source>
        <translation>La mayor carpeta de datos del servidor es %1, con %2 MB</translation>
    </message>
    <message>
        <source>The server writes to a log that was deleted</source>
        <translation>El servidor escribe en un registro que se eliminó</translation>
    </message>
    <message>
        <source>Restart the server, which then creates a new log</source>
        <translation>Reinicie el servidor, que creará entonces un registro nuevo</translation>
    </message>
    <message>
        <source>Java has crashed %1</source>
        <translation>Java se bloqueó %1</translation>
    </message>
    <message>
        <source>Its report is %1</source>
        <translation>Su informe es %1</translation>
    </message>
    <message>
        <source>Read the beginning of that report, and update Java 8 if it crashes again</source>
        <translation>Lea el principio de ese informe y actualice Java 8 si vuelve a bloquearse</translation>
    </message>
    <message>
        <source>Searches can miss the events %1</source>
        <translation>Las búsquedas pueden omitir los eventos %1</translation>
    </message>
    <message>
        <source>This happened while the server stopped. %1</source>
        <translation>Ocurrió mientras el servidor se detenía. %1</translation>
    </message>
    <message>
        <source>This happened during the start. %1</source>
        <translation>Ocurrió durante el inicio. %1</translation>
    </message>
    <message>
        <source>The loss has ended. %1</source>
        <translation>La pérdida ha terminado. %1</translation>
    </message>
    <message>
        <source>The loss has ended. If it returns: %1</source>
        <translation>La pérdida ha terminado. Si se repite: %1</translation>
    </message>
    <message>
        <source>If you need the events of that time, send only those again that the event store lacks</source>
        <translation>Si necesita los eventos de ese periodo, reenvíe solo los que faltan en el almacén de eventos</translation>
    </message>
    <message>
        <source>Restart the server if its log was deleted. Otherwise check where log4j.properties sends the log</source>
        <translation>Reinicie el servidor si se eliminó su registro. Si no, compruebe adónde envía el registro log4j.properties</translation>
    </message>
    <message>
        <source>The log ends before the start is complete</source>
        <translation>El registro termina antes de completarse el inicio</translation>
    </message>
    <message>
        <source>Check whether the server still runs. If not, it was killed, for example for lack of memory</source>
        <translation>Compruebe si el servidor sigue en ejecución. Si no, se terminó a la fuerza, por ejemplo por falta de memoria</translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war</source>
        <translation>Compruebe que el servidor ha desplegado analytics.war</translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or use a computer in the network of the nodes. This connection does not use the SSH jump host</source>
        <translation>Abra el puerto %1 para este equipo en el cortafuegos, o use un equipo de la red de los nodos. Esta conexión no usa el host de salto SSH</translation>
    </message>
    <message>
        <source>The newest event is less than a minute old</source>
        <translation>El evento más reciente tiene menos de un minuto</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 10 minutes old</source>
        <translation>El evento más reciente tiene entre 1 y 10 minutos</translation>
    </message>
    <message>
        <source>The newest event is between 10 and 60 minutes old</source>
        <translation>El evento más reciente tiene entre 10 y 60 minutos</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 24 hours old</source>
        <translation>El evento más reciente tiene entre 1 y 24 horas</translation>
    </message>
    <message>
        <source>The newest summary is less than a minute old</source>
        <translation>El resumen más reciente tiene menos de un minuto</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 10 minutes old</source>
        <translation>El resumen más reciente tiene entre 1 y 10 minutos</translation>
    </message>
    <message>
        <source>The newest summary is between 10 and 60 minutes old</source>
        <translation>El resumen más reciente tiene entre 10 y 60 minutos</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 24 hours old</source>
        <translation>El resumen más reciente tiene entre 1 y 24 horas</translation>
    </message>
    <message>
        <source>The age of the events was not measured</source>
        <translation>No se midió la antigüedad de los eventos</translation>
    </message>
    <message>
        <source>The age of the summaries was not measured</source>
        <translation>No se midió la antigüedad de los resúmenes</translation>
    </message>
    <message>
        <source>Not measured: %1</source>
        <translation>Sin medir: %1</translation>
    </message>
    <message>
        <source>Tables with a record of the last hour: %1 of %2</source>
        <translation>Tablas con un registro de la última hora: %1 de %2</translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>No hubo tiempo para %n tabla más</numerusform>
            <numerusform>No hubo tiempo para %n tablas más</numerusform>
        </translation>
    </message>
    <message>
        <source>The event ports are open</source>
        <translation>Los puertos de eventos están abiertos</translation>
    </message>
    <message>
        <source>The event store responds</source>
        <translation>El almacén de eventos responde</translation>
    </message>
    <message>
        <source>An indexer runs. No search was tried</source>
        <translation>Hay un indexador en ejecución. No se probó ninguna búsqueda</translation>
    </message>
    <message>
        <source>Spark has a leader</source>
        <translation>Spark tiene un líder</translation>
    </message>
    <message>
        <source>The portal is deployed. No page was opened</source>
        <translation>El portal está desplegado. No se abrió ninguna página</translation>
    </message>
    <message>
        <source>Events are arriving</source>
        <translation>Están llegando eventos</translation>
    </message>
    <message>
        <source>Test event: %1</source>
        <translation>Evento de prueba: %1</translation>
    </message>
    <message>
        <source>The last error in its log, which may be unrelated: %1</source>
        <translation>El último error de su registro, que puede no estar relacionado: %1</translation>
    </message>
    <message>
        <source>The gap in the search index is still open</source>
        <translation>La laguna del índice de búsqueda sigue abierta</translation>
    </message>
    <message>
        <source>No gap in the search index is known</source>
        <translation>No se conoce ninguna laguna en el índice de búsqueda</translation>
    </message>
    <message>
        <source>The indexer %1 is not known to be running</source>
        <translation>No consta que el indexador %1 esté en ejecución</translation>
    </message>
    <message>
        <source>Indexing the events again</source>
        <translation>Volviendo a indexar los eventos</translation>
    </message>
    <message>
        <source>The servers were asked to index them again, but searches had not found all of them when the wait ended</source>
        <translation>Se pidió a los servidores que los volvieran a indexar, pero las búsquedas no los habían encontrado todos al acabar la espera</translation>
    </message>
    <message>
        <source>The events %1 were indexed again, and searches find all of them.</source>
        <translation>Los eventos %1 se volvieron a indexar, y las búsquedas los encuentran todos.</translation>
    </message>
    <message>
        <source>The servers are indexing the events %1 again. The result was not checked, because HBase cannot count them.</source>
        <translation>Los servidores están volviendo a indexar los eventos %1. No se comprobó el resultado, porque HBase no puede contarlos.</translation>
    </message>
    <message>
        <source>Searches can miss the events %1. %2.</source>
        <translation>Las búsquedas pueden omitir los eventos %1. %2.</translation>
    </message>
    <message>
        <source>At the end, the events that searches could miss are indexed again.</source>
        <translation>Al final se vuelven a indexar los eventos que las búsquedas podrían omitir.</translation>
    </message>
    <message>
        <source>Without the administrator&apos;s password, the events of a restart cannot be indexed again. The nodes record that period.</source>
        <translation>Sin la contraseña del administrador no se pueden volver a indexar los eventos de un reinicio. Los nodos anotan ese periodo.</translation>
    </message>
    <message>
        <source>%1 cannot index stored events again</source>
        <translation>%1 no puede volver a indexar los eventos almacenados</translation>
    </message>
    <message>
        <source>Searches can miss events that arrive meanwhile, and this version cannot index them again.</source>
        <translation>Las búsquedas pueden omitir los eventos que lleguen mientras tanto, y esta versión no puede volver a indexarlos.</translation>
    </message>
    <message>
        <source>A running Spark script can fail.</source>
        <translation>Un script de Spark en ejecución puede fallar.</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start master</source>
        <translation>Si está en ejecución, compruebe su carga y su registro. Si no, inícielo: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start regionserver</source>
        <translation>Si está en ejecución, compruebe su carga y su registro. Si no, inícielo: bin/hbase-daemon.sh start regionserver</translation>
    </message>
    <message>
        <source>It no longer reports to the NameNode</source>
        <translation>Ya no informa al NameNode</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>desde %1</translation>
    </message>
    <message>
        <source>around %1</source>
        <translation>hacia %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>de %1 a %2</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>Tablas</translation>
    </message>
    <message>
        <source>A datasource could not be loaded</source>
        <translation>No se pudo cargar una fuente de datos</translation>
    </message>
    <message>
        <source>An event receiver has logged an error</source>
        <translation>Un receptor de eventos ha registrado un error</translation>
    </message>
    <message>
        <source>Another running server holds the index, so new events are not indexed</source>
        <translation>Otro servidor en ejecución retiene el índice, por lo que los eventos nuevos no se indexan</translation>
    </message>
    <message>
        <source>Check that the event store runs, and read the cause below this line</source>
        <translation>Compruebe que el almacén de eventos está en ejecución y lea la causa debajo de esta línea</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and deploy the execution plan again</source>
        <translation>Corrija la causa que indica el registro y vuelva a desplegar el plan de ejecución</translation>
    </message>
    <message>
        <source>Deploy the stream that this line names</source>
        <translation>Despliegue el flujo que indica esta línea</translation>
    </message>
    <message>
        <source>Events are lost: they are accepted, but not stored</source>
        <translation>Se pierden eventos: se aceptan, pero no se almacenan</translation>
    </message>
    <message>
        <source>Events are stored, but not indexed, so searches miss them</source>
        <translation>Los eventos se almacenan, pero no se indexan, por lo que las búsquedas los omiten</translation>
    </message>
    <message>
        <source>Events were lost: they were accepted, but not stored</source>
        <translation>Se perdieron eventos: se aceptaron, pero no se almacenaron</translation>
    </message>
    <message>
        <source>Events were stored, but not indexed, so searches miss them</source>
        <translation>Se almacenaron eventos, pero no se indexaron, por lo que las búsquedas los omiten</translation>
    </message>
    <message>
        <source>Restart this server. If the error returns, correct the reason at the end of this line</source>
        <translation>Reinicie este servidor. Si el error se repite, corrija el motivo que figura al final de esta línea</translation>
    </message>
    <message>
        <source>Spark failed to start, and the server does not try again</source>
        <translation>Spark no pudo iniciarse, y el servidor no vuelve a intentarlo</translation>
    </message>
    <message>
        <source>Spark has logged an error</source>
        <translation>Spark ha registrado un error</translation>
    </message>
    <message>
        <source>Spark has stopped, for example because too many of its executors have failed</source>
        <translation>Spark se ha detenido, por ejemplo porque han fallado demasiados de sus ejecutores</translation>
    </message>
    <message>
        <source>Stop the other server that uses this folder, then restart this one. Do not delete the lock</source>
        <translation>Detenga el otro servidor que usa esta carpeta y reinicie este. No elimine el bloqueo</translation>
    </message>
    <message>
        <source>The REST API has refused a request</source>
        <translation>La API REST ha rechazado una solicitud</translation>
    </message>
    <message>
        <source>The deployment synchronizer has failed</source>
        <translation>El sincronizador de despliegue ha fallado</translation>
    </message>
    <message>
        <source>The event processor has logged an error</source>
        <translation>El procesador de eventos ha registrado un error</translation>
    </message>
    <message>
        <source>The event store has logged an error</source>
        <translation>El almacén de eventos ha registrado un error</translation>
    </message>
    <message>
        <source>The execution plan %1 could not be deployed, so its results are not written</source>
        <translation>No se pudo desplegar el plan de ejecución %1, por lo que no se escriben sus resultados</translation>
    </message>
    <message>
        <source>The execution plan %1 waits for a stream, so its results are not written</source>
        <translation>El plan de ejecución %1 espera un flujo, por lo que no se escriben sus resultados</translation>
    </message>
    <message>
        <source>The indexer has logged an error</source>
        <translation>El indexador ha registrado un error</translation>
    </message>
    <message>
        <source>The portal has logged an error</source>
        <translation>El portal ha registrado un error</translation>
    </message>
    <message>
        <source>The registry has logged an error</source>
        <translation>El registro de WSO2 ha anotado un error</translation>
    </message>
    <message>
        <source>There is no event from the last 24 hours</source>
        <translation>No hay ningún evento de las últimas 24 horas</translation>
    </message>
    <message>
        <source>There is no summary from the last 24 hours</source>
        <translation>No hay ningún resumen de las últimas 24 horas</translation>
    </message>
    <message>
        <source>No table of events exists yet</source>
        <translation>Todavía no hay ninguna tabla de eventos</translation>
    </message>
    <message>
        <source>No table of summaries exists yet</source>
        <translation>Todavía no hay ninguna tabla de resúmenes</translation>
    </message>
    <message>
        <source>No tables exist yet</source>
        <translation>Todavía no hay tablas</translation>
    </message>
    <message>
        <source>Correct these errors in %1, and repeat the command.</source>
        <translation>Corrija estos errores en %1 y repita el comando.</translation>
    </message>
    <message>
        <source>Unknown ID %1. `das-setup explain` lists all IDs.</source>
        <translation>ID desconocido %1. `das-setup explain` enumera todos los ID.</translation>
    </message>
    <message>
        <source>Explains an issue, or lists the IDs of all issues</source>
        <translation>Explica un problema o enumera los ID de todos los problemas</translation>
    </message>
    <message>
        <source>The ID that a command has printed in square brackets</source>
        <translation>El ID que un comando ha mostrado entre corchetes</translation>
    </message>
    <message>
        <source>The log of the server contains: %1</source>
        <translation>El registro del servidor contiene: %1</translation>
    </message>
    <message>
        <source>DAS Setup does not know this error, but only the part of the server that has logged it.</source>
        <translation>DAS Setup no conoce este error, solo la parte del servidor que lo ha registrado.</translation>
    </message>
    <message>
        <source>To check that events arrive, run: das-setup status --event</source>
        <translation>Para comprobar que llegan eventos, ejecute: das-setup status --event</translation>
    </message>
    <message>
        <source>The name of the cluster. Its domain and its databases are named after it</source>
        <translation>El nombre del clúster. Su dominio y sus bases de datos toman este nombre</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`. Default: %1</source>
        <translation>Un ID de producto. Consulte `das-setup products`. Predeterminado: %1</translation>
    </message>
    <message>
        <source>Creates a demonstration in this folder instead: a small sample pack of DAS 3.0.0, and a plan for it</source>
        <translation>Crea en su lugar una demostración en esta carpeta: un pequeño paquete de ejemplo de DAS 3.0.0 y un plan para él</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE, or enter it when this command runs in a terminal</source>
        <translation>Falta %1. Use --secrets FILE o introdúzcala al ejecutar este comando en un terminal</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE or %2, or enter it when this command runs in a terminal</source>
        <translation>Falta %1. Use --secrets FILE o %2, o introdúzcala al ejecutar este comando en un terminal</translation>
    </message>
    <message>
        <source>--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15</source>
        <translation>--since: %1 no es válido; introduzca un momento pasado, como 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>Also indexes all events since this local time, such as 2026-05-04T11:15</source>
        <translation>También indexa todos los eventos desde esta hora local, como 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>No node is on this computer. To check other hosts, run: das-setup deploy --check</source>
        <translation>Ningún nodo está en este equipo. Para comprobar otros hosts, ejecute: das-setup deploy --check</translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service. Each other check has its result, and its remedy below it. Exit code 1: a test failed.</source>
        <translation>Muestra una línea con las comprobaciones superadas de cada servicio. Cada una de las demás tiene su resultado y debajo su solución. Código de salida 1: falló una prueba.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager. With MySQL, it needs Connector/J 5.1.48 or later to show names that are not ASCII.</source>
        <translation>En cada nodo de API Manager, sustituya esta fuente de datos en repository/conf/datasources/master-datasources.xml. Introduzca la contraseña de la base de datos y reinicie API Manager. Con MySQL, necesita Connector/J 5.1.48 o posterior para mostrar nombres que no son ASCII.</translation>
    </message>
    <message>
        <source>No server with this job is known to be running</source>
        <translation>No consta ningún servidor en ejecución con esta tarea</translation>
    </message>
    <message>
        <source>sign-in to the database not tested</source>
        <translation>inicio de sesión en la base de datos no probado</translation>
    </message>
    <message>
        <source>signs in to the database</source>
        <translation>inicia sesión en la base de datos</translation>
    </message>
    <message>
        <source>Pool settings</source>
        <translation>Ajustes del pool</translation>
    </message>
    <message>
        <source>They would be written into the nodes&apos; files and into the certificate.</source>
        <translation>Se escribirían en los archivos de los nodos y en el certificado.</translation>
    </message>
    <message>
        <source>To need no link, give all analyzers the same installation folder</source>
        <translation>Para no necesitar enlaces, dé a todos los analizadores la misma carpeta de instalación</translation>
    </message>
    <message>
        <source>The plan has no IP address for %1</source>
        <translation>El plan no tiene una dirección IP para %1</translation>
    </message>
    <message>
        <source>Enter a user who may commit to the repository</source>
        <translation>Introduzca un usuario que pueda confirmar cambios en el repositorio</translation>
    </message>
    <message>
        <source>HBase has no access control</source>
        <translation>HBase no tiene control de acceso</translation>
    </message>
    <message>
        <source>%1 may read, write and create tables</source>
        <translation>%1 puede leer, escribir y crear tablas</translation>
    </message>
    <message>
        <source>HBase has access control, and the plan does not name the user who runs the servers</source>
        <translation>HBase tiene control de acceso, y el plan no indica el usuario que ejecuta los servidores</translation>
    </message>
    <message>
        <source>HBase has access control, and no grant to %1 was found</source>
        <translation>HBase tiene control de acceso, y no se encontró ninguna concesión para %1</translation>
    </message>
    <message>
        <source>A server cannot start without these privileges. In the HBase shell, run: %1</source>
        <translation>Un servidor no puede iniciarse sin estos privilegios. En el shell de HBase, ejecute: %1</translation>
    </message>
    <message>
        <source>The driver cannot sign in to %1 as %2 from this host: %3</source>
        <translation>El controlador no puede iniciar sesión en %1 como %2 desde este host: %3</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give this host a time zone with a current name</source>
        <translation>Instale tzdata-legacy en el servidor de bases de datos, o dé a este host una zona horaria con un nombre actual</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET %2</source>
        <translation>Antes de que tenga tablas: ALTER DATABASE %1 CHARACTER SET %2</translation>
    </message>
    <message>
        <source>In %1, a Polish or Chinese name can stop all statistics, and names that differ only in case overwrite each other&apos;s counts</source>
        <translation>En %1, un nombre polaco o chino puede detener todas las estadísticas, y los nombres que solo difieren en mayúsculas se sobrescriben los recuentos</translation>
    </message>
    <message>
        <source>The JDBC driver may replace Polish or Chinese letters with question marks in %1</source>
        <translation>El controlador JDBC puede sustituir letras polacas o chinas por signos de interrogación en %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager</source>
        <translation>Añada characterEncoding=UTF-8 a la URL JDBC, en el plan y en API Manager</translation>
    </message>
    <message>
        <source>A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log</source>
        <translation>Un servidor de regiones de HBase rechaza eventos, porque una caída de HDFS ha dañado su registro de escritura anticipada</translation>
    </message>
    <message>
        <source>A summary table cannot store the letters of a name, so every run of its script fails</source>
        <translation>Una tabla de resumen no puede almacenar las letras de un nombre, por lo que cada ejecución de su script falla</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes</source>
        <translation>Elimine la base de datos y créela con CHARACTER SET binary. Sus tablas aparecen al cabo de unos minutos</translation>
    </message>
    <message>
        <source>HBase has access control, and refuses the server&apos;s user</source>
        <translation>HBase tiene control de acceso y rechaza al usuario del servidor</translation>
    </message>
    <message>
        <source>Make sure that the DataNodes run, then restart the region servers</source>
        <translation>Asegúrese de que los DataNodes estén en ejecución y reinicie los servidores de regiones</translation>
    </message>
    <message>
        <source>One stored value is too long for a summary table, so every run of its script fails</source>
        <translation>Un valor almacenado es demasiado largo para una tabla de resumen, por lo que cada ejecución de su script falla</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the time zone of this node</source>
        <translation>PostgreSQL no conoce la zona horaria de este nodo</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set binary</source>
        <translation>La base de datos de estadísticas de API Manager debe usar el juego de caracteres binary</translation>
    </message>
    <message>
        <source>Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY</source>
        <translation>Amplíe la columna con ALTER TABLE. Para una dirección de endpoint larga en API Manager, es destination en API_DESTINATION_SUMMARY</translation>
    </message>
    <message>
        <source>For the same reason</source>
        <translation>Por el mismo motivo</translation>
    </message>
    <message>
        <source>Start that DataNode. Then restart HBase&apos;s region servers, which can keep refusing events, and its master if that has stopped</source>
        <translation>Inicie ese DataNode. Después reinicie los servidores de regiones de HBase, que pueden seguir rechazando eventos, y su maestro si se ha detenido</translation>
    </message>
    <message>
        <source>must be one line of text without ${</source>
        <translation>debe ser una línea de texto sin ${</translation>
    </message>
    <message>
        <source>The plan still has these hosts of the sample: %1</source>
        <translation>El plan aún tiene estos hosts del ejemplo: %1</translation>
    </message>
    <message>
        <source>Replace them with your own hosts</source>
        <translation>Sustitúyalos por sus propios hosts</translation>
    </message>
    <message>
        <source>--out: enter a file name. The name &quot;-&quot; for standard output is not supported</source>
        <translation>--out: indique un nombre de archivo. No se admite el nombre «-» para la salida estándar</translation>
    </message>
    <message>
        <source>The empty file %1 is not copied; copy it from %2</source>
        <translation>El archivo vacío %1 no se copia; cópielo de %2</translation>
    </message>
    <message>
        <source>If %1 is a new node, it would start from the original files</source>
        <translation>Si %1 es un nodo nuevo, partiría de los archivos originales</translation>
    </message>
    <message>
        <source>Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it</source>
        <translation>Reinicie el servidor. Si antes se reinició la base de datos, ponga testOnBorrow a true y validationInterval a 0 en la fuente de datos. Si no, aumente su maxActive y, con él, el límite de conexiones del servidor de base de datos</translation>
    </message>
    <message>
        <source>The product pack has no scripts that create the tables. Choose the complete zip from WSO2</source>
        <translation>La distribución del producto no tiene scripts que creen las tablas. Elija el zip completo de WSO2</translation>
    </message>
    <message>
        <source>The server allows too few connections: set max_connections to %1.</source>
        <translation>El servidor permite muy pocas conexiones: establezca max_connections en %1.</translation>
    </message>
    <message>
        <source>Tables are missing</source>
        <translation>Faltan las tablas</translation>
    </message>
    <message>
        <source>Enter its current folder in the plan, or follow the page &quot;Update the product pack&quot; of the guide</source>
        <translation>Introduzca su carpeta actual en el plan, o siga la página «Update the product pack» de la guía</translation>
    </message>
    <message>
        <source>%1 was installed in %2, but the plan has %3.</source>
        <translation>%1 estaba instalado en %2, pero el plan indica %3.</translation>
    </message>
    <message>
        <source>DAS Setup copies nothing from the old folder. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page &quot;Update the product pack&quot; of the guide shows. Never run the servers of both folders.</source>
        <translation>DAS Setup no copia nada de la carpeta anterior. El índice, las bases de datos integradas, las aplicaciones y sus propios ajustes se quedan allí, salvo que los copie como muestra la página «Update the product pack» de la guía. No ejecute nunca los servidores de ambas carpetas.</translation>
    </message>
    <message>
        <source>A node that has missed a deployment keeps its passwords, unless you enter others.</source>
        <translation>Un nodo que se ha perdido un despliegue conserva sus contraseñas, salvo que introduzca otras.</translation>
    </message>
    <message>
        <source>What may be lost: %1</source>
        <translation>Qué se puede perder: %1</translation>
    </message>
    <message>
        <source>Deploy to the new installation folders?</source>
        <translation>¿Desplegar en las nuevas carpetas de instalación?</translation>
    </message>
    <message>
        <source>The nodes will have different values for %1 (%2).</source>
        <translation>Los nodos tendrán valores distintos para %1 (%2).</translation>
    </message>
    <message>
        <source>DAS Setup passes only known characters to ssh and sudo.</source>
        <translation>DAS Setup solo pasa caracteres conocidos a ssh y sudo.</translation>
    </message>
    <message>
        <source>DAS Setup does not check the tables and privileges on %1</source>
        <translation>DAS Setup no comprueba las tablas ni los privilegios en %1</translation>
    </message>
    <message>
        <source>%1 connects to %2 on %3 %4</source>
        <translation>%1 se conecta a %2 en %3 %4</translation>
    </message>
    <message>
        <source>It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, it compares the plan with the installation folders on this computer or with the product pack. An imported node needs its folder or a copy. Its first line names the source. Exit code 1: there are differences.</source>
        <translation>Consulta los nodos si el plan tiene ajustes de SSH o si se indica --user. De lo contrario, compara el plan con las carpetas de instalación de este equipo o con la distribución del producto. Un nodo importado necesita su carpeta o una copia. La primera línea indica el origen. Código de salida 1: hay diferencias.</translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders of all nodes or unpacked copies of their configuration, or their parent folder</source>
        <translation>USER@HOST de un nodo, las carpetas de instalación de todos los nodos o copias descomprimidas de su configuración, o su carpeta superior</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or import a copy of the configuration of %2</source>
        <translation>%1 toma la configuración de %2, cuyos archivos no están en este equipo; despliegue por SSH o importe una copia de la configuración de %2</translation>
    </message>
    <message>
        <source>%1 would start from the product pack, and lack the cluster&apos;s Secure Vault. For a new node, choose the node whose settings it takes (&quot;like&quot;). For the bundle of an existing node, import a copy of its configuration</source>
        <translation>%1 partiría de la distribución del producto y le faltaría el Secure Vault del clúster. Para un nodo nuevo, elija el nodo del que tomará la configuración (&quot;like&quot;). Para el paquete de un nodo existente, importe una copia de su configuración</translation>
    </message>
    <message>
        <source>The node has not sent its files</source>
        <translation>El nodo no ha enviado sus archivos</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan</source>
        <translation>Agregue el jar del controlador al plan</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node, or an unpacked copy of its configuration</source>
        <translation>no es una carpeta; elija la carpeta de instalación de un nodo o una copia descomprimida de su configuración</translation>
    </message>
    <message>
        <source>the files have arrived incomplete, or have changed while they were read; try again</source>
        <translation>los archivos llegaron incompletos o cambiaron mientras se leían; inténtelo de nuevo</translation>
    </message>
    <message>
        <source>Only the plan&apos;s own values were checked, and not the files of %1</source>
        <translation>Solo se comprobaron los valores del plan, y no los archivos de %1</translation>
    </message>
    <message>
        <source>Use the original pack. To change installed nodes, import them</source>
        <translation>Use la distribución original. Para cambiar nodos instalados, impórtelos</translation>
    </message>
    <message>
        <source>Compared with copies of the nodes&apos; configuration. The nodes were not asked.</source>
        <translation>Comparado con copias de la configuración de los nodos. No se consultaron los nodos.</translation>
    </message>
    <message>
        <source>The bundle of an imported node changes its present installation. To install a node anew, remove &quot;importedFrom&quot;, &quot;imported&quot; and &quot;localFolder&quot; from its entry, and name another node in &quot;like&quot;.</source>
        <translation>El paquete de un nodo importado cambia su instalación actual. Para instalar un nodo de nuevo, quite &quot;importedFrom&quot;, &quot;imported&quot; y &quot;localFolder&quot; de su entrada e indique otro nodo en &quot;like&quot;.</translation>
    </message>
    <message>
        <source>Their files are not on this computer. An import over SSH saves none.</source>
        <translation>Sus archivos no están en este equipo. Una importación por SSH no guarda ninguno.</translation>
    </message>
    <message>
        <source>A file of %1 cannot be edited</source>
        <translation>No se puede editar un archivo de %1</translation>
    </message>
    <message>
        <source>Correct the file, or copy it from the original pack</source>
        <translation>Corrija el archivo o cópielo de la distribución original</translation>
    </message>
    <message>
        <source>Prints each issue with its plan key and its ID, and its reason and remedy below it. Exit code 1: an error was found.</source>
        <translation>Muestra cada problema con su clave del plan y su ID, y debajo su motivo y su solución. Código de salida 1: se encontró un error.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder, or one is inside the other; choose another one</source>
        <translation>%1 y %2 tienen la misma carpeta de instalación, o una está dentro de la otra; elija otra</translation>
    </message>
    <message>
        <source>%1 announces %2, but its HA mode listens on %3</source>
        <translation>%1 anuncia %2, pero su modo HA escucha en %3</translation>
    </message>
    <message>
        <source>Both addresses stay, unless you change the node&apos;s address in the plan.</source>
        <translation>Ambas direcciones se conservan, salvo que cambie la dirección del nodo en el plan.</translation>
    </message>
    <message>
        <source>Check that the host has the address of the HA mode</source>
        <translation>Compruebe que el host tiene la dirección del modo HA</translation>
    </message>
    <message>
        <source>The plan that the nodes have stored has an error: %1</source>
        <translation>El plan guardado en los nodos tiene un error: %1</translation>
    </message>
    <message>
        <source>%1 and %2 share a folder on this computer</source>
        <translation>%1 y %2 comparten una carpeta en este equipo</translation>
    </message>
    <message>
        <source>Both folders are %1.</source>
        <translation>Ambas carpetas son %1.</translation>
    </message>
    <message>
        <source>%1 is inside %2.</source>
        <translation>%1 está dentro de %2.</translation>
    </message>
    <message>
        <source>Choose a separate folder for each node</source>
        <translation>Elija una carpeta distinta para cada nodo</translation>
    </message>
    <message>
        <source>%1 has a file that cannot be read</source>
        <translation>%1 tiene un archivo que no se puede leer</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>puerto %1</translation>
    </message>
    <message>
        <source>port offset %1</source>
        <translation>offset de puertos %1</translation>
    </message>
    <message>
        <source>folder %1</source>
        <translation>carpeta %1</translation>
    </message>
    <message>
        <source>Nodes on %1 have the same ports or folders: %2</source>
        <translation>Hay nodos en %1 con los mismos puertos o carpetas: %2</translation>
    </message>
    <message>
        <source>The host has too few free ports.</source>
        <translation>El host no tiene suficientes puertos libres.</translation>
    </message>
    <message>
        <source>If an address is mistyped, correct it. To share the host, the nodes need these values: %1.</source>
        <translation>Si una dirección está mal escrita, corríjala. Para compartir el host, los nodos necesitan estos valores: %1.</translation>
    </message>
    <message>
        <source>Use separate ports and folders</source>
        <translation>Usar puertos y carpetas distintos</translation>
    </message>
    <message>
        <source>Enter a path that begins with a slash. Windows hosts are not supported</source>
        <translation>Introduzca una ruta que empiece por una barra. No se admiten hosts Windows</translation>
    </message>
    <message>
        <source>The symbolic link is not used, because analyzers share a host</source>
        <translation>El enlace simbólico no se usa porque hay analizadores que comparten un host</translation>
    </message>
    <message>
        <source>Create them with `das-setup databases --create --tables`</source>
        <translation>Créelas con `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. On MyISAM, purging and Spark scripts can hang, and many MySQL services refuse it. Existing tables stay unchanged.</source>
        <translation>Establece la categoría de los almacenes en analytics-config.xml. Con MyISAM, la purga y los scripts de Spark pueden bloquearse, y muchos servicios de MySQL lo rechazan. Las tablas existentes no cambian.</translation>
    </message>
    <message>
        <source>The nodes could not use the database.</source>
        <translation>Los nodos no podrían usar la base de datos.</translation>
    </message>
    <message>
        <source>User names become case-sensitive in the database of the statistics</source>
        <translation>Los nombres de usuario pasan a distinguir mayúsculas y minúsculas en la base de datos de las estadísticas</translation>
    </message>
    <message>
        <source>The statistics need the character set binary. In user tables that are created with it, a search that ignores case misses names with capitals.</source>
        <translation>Las estadísticas necesitan el juego de caracteres binary. En las tablas de usuarios creadas con él, una búsqueda que no distingue mayúsculas y minúsculas no encuentra los nombres con mayúsculas.</translation>
    </message>
    <message>
        <source>The dashboards will show no countries</source>
        <translation>Los paneles no mostrarán países</translation>
    </message>
    <message>
        <source>In a cluster, Spark cannot read the geolocation file of the product pack. It needs a shared database, which you fill as the troubleshooting guide describes.</source>
        <translation>En un clúster, Spark no puede leer el archivo de geolocalización de la distribución del producto. Necesita una base de datos compartida, que debe llenar como describe la guía de solución de problemas.</translation>
    </message>
    <message>
        <source>Add a geolocation database</source>
        <translation>Agregar base de datos de geolocalización</translation>
    </message>
    <message>
        <source>Purging can hang on the MyISAM tables of this version</source>
        <translation>La purga puede bloquearse en las tablas MyISAM de esta versión</translation>
    </message>
    <message>
        <source>New records then wait too. InnoDB applies to new tables, and the connection test lists those that you must convert.</source>
        <translation>Los registros nuevos también esperan entonces. InnoDB se aplica a las tablas nuevas, y la prueba de conexión enumera las que debe convertir.</translation>
    </message>
    <message>
        <source>A JDBC URL must begin with &quot;jdbc:&quot;, the type of database and a colon</source>
        <translation>Una URL JDBC debe empezar por &quot;jdbc:&quot;, el tipo de base de datos y dos puntos</translation>
    </message>
    <message>
        <source>The JDBC URL does not name a server and a database in the form of %1</source>
        <translation>La URL JDBC no indica un servidor y una base de datos en el formato de %1</translation>
    </message>
    <message>
        <source>The port in the JDBC URL is not a number from 1 to 65535</source>
        <translation>El puerto de la URL JDBC no es un número de 1 a 65535</translation>
    </message>
    <message>
        <source>Enter a URL such as %1</source>
        <translation>Introduzca una URL como %1</translation>
    </message>
    <message>
        <source>These databases have no tables: %1</source>
        <translation>Estas bases de datos no tienen tablas: %1</translation>
    </message>
    <message>
        <source>%1 has no tables of places, so no country will be found</source>
        <translation>%1 no tiene tablas de lugares, por lo que no se encontrará ningún país</translation>
    </message>
    <message>
        <source>Fill the geolocation database as the troubleshooting guide describes</source>
        <translation>Llene la base de datos de geolocalización como describe la guía de solución de problemas</translation>
    </message>
    <message>
        <source>%1 has tables, but lacks some of those of %2</source>
        <translation>%1 tiene tablas, pero le faltan algunas de las de %2</translation>
    </message>
    <message>
        <source>Run the script by hand, because DAS Setup fills only empty databases</source>
        <translation>Ejecute el script a mano, porque DAS Setup solo llena bases de datos vacías</translation>
    </message>
    <message>
        <source>%1, which creates the tables, is neither in the product pack nor in an installation folder on this computer. Choose the original pack, as downloaded</source>
        <translation>%1, que crea las tablas, no está en la distribución del producto ni en una carpeta de instalación de este equipo. Elija la distribución original, tal como se descargó</translation>
    </message>
    <message>
        <source>In %1, names that differ only in case overwrite each other&apos;s counts</source>
        <translation>En %1, los nombres que solo difieren en mayúsculas y minúsculas sobrescriben mutuamente sus recuentos</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of places</source>
        <translation>%1 no puede almacenar todas las letras de los nombres de lugares</translation>
    </message>
    <message>
        <source>Run this, and load the places again: %1</source>
        <translation>Ejecute esto y vuelva a cargar los lugares: %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Agregue characterEncoding=UTF-8 a la URL JDBC</translation>
    </message>
    <message>
        <source>Stop the servers, and run this for each of these tables: %1</source>
        <translation>Detenga los servidores y ejecute esto para cada una de estas tablas: %1</translation>
    </message>
    <message>
        <source>Purging and Spark scripts can hang on these MyISAM tables, and new events then wait: %1</source>
        <translation>La purga y los scripts de Spark pueden bloquearse en estas tablas MyISAM, y entonces los eventos nuevos esperan: %1</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of users, APIs or places</source>
        <translation>%1 no puede almacenar todas las letras de los nombres de usuarios, API o lugares</translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables</source>
        <translation>Elija primero la distribución del producto. Contiene los scripts que crean las tablas</translation>
    </message>
    <message>
        <source>Replaced by %1</source>
        <translation>Reemplazado por %1</translation>
    </message>
    <message>
        <source>%1 replaces these files, which go into the backup: %2</source>
        <translation>%1 reemplaza estos archivos, que pasan a la copia de seguridad: %2</translation>
    </message>
    <message>
        <source>Spark&apos;s master has no application, so scripts hang</source>
        <translation>El maestro de Spark no tiene ninguna aplicación, por lo que los scripts se bloquean</translation>
    </message>
    <message>
        <source>Start it, which first ends a process that stays</source>
        <translation>Inícielo; así se termina primero el proceso que quede</translation>
    </message>
    <message>
        <source>Spark&apos;s master has the application</source>
        <translation>El maestro de Spark tiene la aplicación</translation>
    </message>
    <message>
        <source>A Spark master is taking over</source>
        <translation>Un maestro de Spark está tomando el relevo</translation>
    </message>
    <message>
        <source>Spark&apos;s master could not be asked for its application</source>
        <translation>No se pudo consultar al maestro de Spark por su aplicación</translation>
    </message>
    <message>
        <source>restarts, because it is shutting down</source>
        <translation>se reinicia porque se está apagando</translation>
    </message>
    <message>
        <source>The plan has two %1 drivers: %2 and %3</source>
        <translation>El plan tiene dos controladores de %1: %2 y %3</translation>
    </message>
    <message>
        <source>A server loads only one of them, for all its connections.</source>
        <translation>Un servidor carga solo uno de ellos, para todas sus conexiones.</translation>
    </message>
    <message>
        <source>Choose the same jar for both connections</source>
        <translation>Elija el mismo jar para ambas conexiones</translation>
    </message>
    <message>
        <source>%1 has several %2 drivers: %3</source>
        <translation>%1 tiene varios controladores de %2: %3</translation>
    </message>
    <message>
        <source>The server may load the oldest one.</source>
        <translation>Es posible que el servidor cargue el más antiguo.</translation>
    </message>
    <message>
        <source>Choose one jar in the plan. The deployment removes the others</source>
        <translation>Elija un jar en el plan. El despliegue quita los demás</translation>
    </message>
    <message>
        <source>Remove %1 from %2 in %3. That option would keep Spark&apos;s executors from using the time zone %4</source>
        <translation>Quite %1 de %2 en %3. Esa opción impediría que los ejecutores de Spark usaran la zona horaria %4</translation>
    </message>
    <message>
        <source>Deploy the plan. If the nodes have it already, remove any other -Duser.timezone from the servers&apos; environment and start command. Then stop all servers, and start them again</source>
        <translation>Despliegue el plan. Si los nodos ya lo tienen, quite cualquier otro -Duser.timezone del entorno y del comando de inicio de los servidores. Después detenga todos los servidores y vuelva a iniciarlos</translation>
    </message>
    <message>
        <source>The time zone is %1 on %2, but %3 on %4</source>
        <translation>La zona horaria es %1 en %2, pero %3 en %4</translation>
    </message>
    <message>
        <source>The time zone is %1 for Spark&apos;s executors on %2, but %3 for the server</source>
        <translation>La zona horaria es %1 para los ejecutores de Spark en %2, pero %3 para el servidor</translation>
    </message>
    <message>
        <source>If receivers or analyzers differ in their time zones, Spark overwrites daily sums with a part of the day.</source>
        <translation>Si los receptores o los analizadores tienen zonas horarias distintas, Spark sobrescribe las sumas diarias con una parte del día.</translation>
    </message>
    <message>
        <source>The time zone is %1 on the servers, but %2 in the plan</source>
        <translation>La zona horaria es %1 en los servidores, pero %2 en el plan</translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>Los eventos de más de %n día se eliminarán cada día.</numerusform>
            <numerusform>Los eventos de más de %n días se eliminarán cada día.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change the time zone?</source>
        <translation>¿Cambiar la zona horaria?</translation>
    </message>
    <message>
        <source>restarts together with all others, because the time zone, the cluster domain or the membership settings change</source>
        <translation>se reinicia junto con todos los demás porque cambian la zona horaria, el dominio del clúster o los ajustes de membresía</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to that of each host.</source>
        <translation>La zona horaria cambia de %1 a la de cada host.</translation>
    </message>
    <message>
        <source>The time zone changes from that of each host to %1.</source>
        <translation>La zona horaria cambia de la de cada host a %1.</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to %2.</source>
        <translation>La zona horaria cambia de %1 a %2.</translation>
    </message>
    <message>
        <source>The days then begin at another hour, so Spark can overwrite the latest daily and monthly sums with wrong ones. An undo does not repair them.</source>
        <translation>Los días empiezan entonces a otra hora, por lo que Spark puede sobrescribir las últimas sumas diarias y mensuales con otras erróneas. Deshacer no las repara.</translation>
    </message>
    <message>
        <source>Stop the servers of all nodes before you start any of them.</source>
        <translation>Detenga los servidores de todos los nodos antes de iniciar cualquiera de ellos.</translation>
    </message>
    <message>
        <source>Its time zone cannot change while other nodes are skipped</source>
        <translation>Su zona horaria no puede cambiar mientras se omitan otros nodos</translation>
    </message>
    <message>
        <source>Deploy to all nodes</source>
        <translation>Despliegue en todos los nodos</translation>
    </message>
    <message>
        <source>the time zone</source>
        <translation>la zona horaria</translation>
    </message>
    <message>
        <source>%1 sets the time zone %2, which the plan does not take over</source>
        <translation>%1 establece la zona horaria %2, que el plan no incorpora</translation>
    </message>
    <message>
        <source>A plan has a time zone only if the files give the same valid name to all servers and to Spark&apos;s executors. Different zones destroy the daily sums.</source>
        <translation>Un plan solo tiene zona horaria si los archivos dan el mismo nombre válido a todos los servidores y a los ejecutores de Spark. Las zonas distintas destruyen las sumas diarias.</translation>
    </message>
    <message>
        <source>Enter the time zone in the plan, unless all hosts have it</source>
        <translation>Introduzca la zona horaria en el plan, salvo que todos los hosts la tengan</translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events at midnight in the servers&apos; time zone. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation>Activa la purga en analytics-config.xml, que elimina los eventos más antiguos a medianoche en la zona horaria de los servidores. Si no se establece, los nodos conservan sus ajustes de purga.</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>&amp;Zona horaria</translation>
    </message>
    <message>
        <source>Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or Europe/Berlin. With summer time, one hour a year is missing from the sums. If you leave it empty, all hosts must have the same time zone.</source>
        <translation>Establece la zona horaria en wso2server.sh y spark-defaults.conf, como UTC o Europe/Berlin. Con horario de verano, falta una hora al año en las sumas. Si la deja vacía, todos los hosts deben tener la misma zona horaria.</translation>
    </message>
    <message>
        <source>Enter a time zone such as UTC or Europe/Berlin</source>
        <translation>Introduzca una zona horaria como UTC o Europe/Berlin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the time zone database of Java 7 and 8</source>
        <translation>&quot;%1&quot; no está en la base de datos de zonas horarias de Java 7 y 8</translation>
    </message>
    <message>
        <source>Java silently uses GMT for a name that it lacks. For a name from after 2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev.</source>
        <translation>Java usa GMT sin avisar si no conoce un nombre. En lugar de un nombre posterior a 2015, como Europe/Kyiv, use el anterior, como Europe/Kiev.</translation>
    </message>
    <message>
        <source>The driver class %1 does not accept a URL that begins with %2</source>
        <translation>La clase de controlador %1 no acepta una URL que empiece por %2</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/runbook.html. Bundles that start from the product pack need all passwords of the plan, and its keystore. A node refuses a bundle with another administrator&apos;s password or another key, unless its administrator accepts that.</source>
        <translation>Los zips contienen contraseñas. Compártalos solo por un canal seguro. Continúe con cluster/runbook.html. Los paquetes que parten de la distribución del producto necesitan todas las contraseñas del plan y su keystore. Un nodo rechaza un paquete con otra contraseña del administrador u otra clave, salvo que su administrador lo acepte.</translation>
    </message>
    <message>
        <source>To install it, deploy the plan, or create bundles.</source>
        <translation>Para instalarlo, despliegue el plan o cree paquetes.</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation>Crea un nuevo certificado para la misma clave, con los nombres de todos los nodos</translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  %n archivo</numerusform>
            <numerusform>%1  %n archivos</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes the files that undos have kept, which contain passwords</source>
        <translation>Elimina los archivos conservados al deshacer, que contienen contraseñas</translation>
    </message>
    <message>
        <source>These bundles have another administrator&apos;s password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept password-change. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Estos paquetes tienen una contraseña del administrador distinta de la de los archivos o los paquetes anteriores de: %1. Si es lo que desea, indique a sus administradores que instalen con --accept password-change. De lo contrario, vuelva a crear los paquetes con la contraseña del clúster.</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore is needed, but is not on this computer. Ask whoever has created it for the file and its password, and copy it to %1. With access over SSH, `das-setup keys --from-nodes` fetches both</source>
        <translation>Se necesita el keystore del clúster, pero no está en este equipo. Pida el archivo y su contraseña a quien lo haya creado, y cópielo en %1. Con acceso por SSH, `das-setup keys --from-nodes` obtiene ambos</translation>
    </message>
    <message>
        <source>The folders %1 and %2 can still have passwords of Secure Vault in plain text. Delete both, and any earlier bundles. The earlier deployments can then no longer be undone</source>
        <translation>Las carpetas %1 y %2 aún pueden contener contraseñas de Secure Vault en texto plano. Elimine ambas, junto con los paquetes anteriores. Después ya no se podrán deshacer los despliegues anteriores</translation>
    </message>
    <message>
        <source>A restart is pending: the server runs with earlier files</source>
        <translation>Hay un reinicio pendiente: el servidor se ejecuta con archivos anteriores</translation>
    </message>
    <message>
        <source>Stop all nodes before you start any, because servers with the old and the new files must not meet</source>
        <translation>Detenga todos los nodos antes de iniciar cualquiera, porque los servidores con los archivos antiguos y con los nuevos no deben coincidir</translation>
    </message>
    <message>
        <source>%1, from bundles</source>
        <translation>%1, desde paquetes</translation>
    </message>
    <message>
        <source>This deployment has no backup. An undo can only restore the original files.</source>
        <translation>Este despliegue no tiene copia de seguridad. Al deshacerlo solo se pueden restaurar los archivos originales.</translation>
    </message>
    <message>
        <source>An interrupted change of its files was finished first</source>
        <translation>Primero se completó un cambio interrumpido de sus archivos</translation>
    </message>
    <message>
        <source>Only the interrupted change was finished</source>
        <translation>Solo se completó el cambio interrumpido</translation>
    </message>
    <message>
        <source>One of its records is damaged, so it is unknown what to undo</source>
        <translation>Uno de sus registros está dañado, por lo que se desconoce qué hay que deshacer</translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo ID&quot; on each node, or deploy the previous plan</source>
        <translation>Ejecute &quot;node.sh undo ID&quot; en cada nodo o despliegue el plan anterior</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes have no backup of the last deployment: %1. Deploy an earlier plan instead</source>
        <translation>No se deshizo nada, porque estos nodos no tienen copia de seguridad del último despliegue: %1. En su lugar, despliegue un plan anterior</translation>
    </message>
    <message>
        <source>These nodes have no backup of the last deployment: %1. The undo therefore takes back all deployments, and restores the original files. To take back less, deploy an earlier plan instead.</source>
        <translation>Estos nodos no tienen copia de seguridad del último despliegue: %1. Por eso se deshacen todos los despliegues y se restauran los archivos originales. Para deshacer menos, despliegue en su lugar un plan anterior.</translation>
    </message>
    <message>
        <source>Undo the first deployment of these nodes?</source>
        <translation>¿Deshacer el primer despliegue de estos nodos?</translation>
    </message>
    <message>
        <source>Undo the first deployment of nodes</source>
        <translation>Deshacer el primer despliegue de nodos</translation>
    </message>
    <message>
        <source>is damaged. Install the node&apos;s last bundle again, or delete this file to treat the node as an imported one</source>
        <translation>está dañado. Vuelva a instalar el último paquete del nodo, o elimine este archivo para tratar el nodo como importado</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as START-HERE.txt describes, then restart the server</source>
        <translation>Agregue el jar del controlador, como se describe en START-HERE.txt, y reinicie el servidor</translation>
    </message>
    <message>
        <source>%1 is a receiver</source>
        <translation>%1 es un receptor</translation>
    </message>
    <message>
        <source>%1 is an indexer</source>
        <translation>%1 es un indexador</translation>
    </message>
    <message>
        <source>%1 is an analyzer</source>
        <translation>%1 es un analizador</translation>
    </message>
    <message>
        <source>%1 is a dashboard</source>
        <translation>%1 es un panel</translation>
    </message>
    <message>
        <source>Its name suggests another role.</source>
        <translation>Su nombre sugiere otro rol.</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>%n nodo más tiene %1.</numerusform>
            <numerusform>Otros %n nodos tienen %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has an additional role</source>
        <translation>%1 tiene un rol adicional</translation>
    </message>
    <message>
        <source>%1 has fewer roles</source>
        <translation>%1 tiene menos roles</translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>Otros nodos tienen %n rol.</numerusform>
            <numerusform>Otros nodos tienen %n roles.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in another network</source>
        <translation>%1 está en otra red</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>%n nodo más está en %1.</numerusform>
            <numerusform>Otros %n nodos están en %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>%n nodo más tiene el valor predeterminado.</numerusform>
            <numerusform>Otros %n nodos tienen el valor predeterminado.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>y %n nodo más</numerusform>
            <numerusform>y %n nodos más</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1</source>
        <extracomment>Other nodes that have the role of a group, as in &quot;Dashboard and analyzer2&quot;.</extracomment>
        <translation>y %1</translation>
    </message>
    <message>
        <source>As a second role</source>
        <translation>Como segundo rol</translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n maestro de Spark</numerusform>
            <numerusform>%n maestros de Spark</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>Los eventos se eliminan tras %n día</numerusform>
            <numerusform>Los eventos se eliminan tras %n días</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan deletes no events</source>
        <translation>El plan no elimina eventos</translation>
    </message>
    <message>
        <source>Events are never deleted</source>
        <translation>Los eventos nunca se eliminan</translation>
    </message>
    <message>
        <source>Also a receiver</source>
        <translation>También receptor</translation>
    </message>
    <message>
        <source>Also an indexer</source>
        <translation>También indexador</translation>
    </message>
    <message>
        <source>Also an analyzer</source>
        <translation>También analizador</translation>
    </message>
    <message>
        <source>Also a dashboard</source>
        <translation>También panel</translation>
    </message>
    <message>
        <source>Commits to SVN</source>
        <translation>Escribe en SVN</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <extracomment>A range of nodes, such as &quot;analyzer2 to 20&quot;.</extracomment>
        <translation>%1 a %2</translation>
    </message>
    <message>
        <source>as %1</source>
        <extracomment>The user who signs in to Subversion.</extracomment>
        <translation>como %1</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Usuarios</translation>
    </message>
    <message>
        <source>Every node</source>
        <translation>Cada nodo</translation>
    </message>
    <message>
        <source>%1. %2 Is this intended?</source>
        <extracomment>%1 is like &quot;indexer2 is in another network&quot;, and %2 is a sentence about the other nodes.</extracomment>
        <translation>%1. %2 ¿Es intencionado?</translation>
    </message>
    <message>
        <source>Changed files of %1: %2</source>
        <translation>Archivos cambiados de %1: %2</translation>
    </message>
    <message>
        <source>Checks only Java and the installation folder of each host, and tests no service before a restart</source>
        <translation>Comprueba solo Java y la carpeta de instalación de cada host, y no prueba ningún servicio antes de un reinicio</translation>
    </message>
    <message>
        <source>Who gets what, in this order</source>
        <translation>Quién recibe qué, en este orden</translation>
    </message>
    <message>
        <source>The runbook is %1</source>
        <translation>El runbook es %1</translation>
    </message>
    <message>
        <source>Sets max_connections to %1 on %2.</source>
        <translation>Establece max_connections en %1 en %2.</translation>
    </message>
    <message>
        <source>Resolves the warnings of the connection test.</source>
        <translation>Resuelve las advertencias de la prueba de conexión.</translation>
    </message>
    <message>
        <source>A server that runs in a copy of its folder needs a bundle instead.</source>
        <translation>Un servidor que se ejecuta en una copia de su carpeta necesita un paquete en su lugar.</translation>
    </message>
    <message>
        <source>First copy each folder to its host, as %1.</source>
        <translation>Copie primero cada carpeta a su host, como %1.</translation>
    </message>
    <message>
        <source>Its earlier bundle is missing or damaged, so all its files count as changed</source>
        <translation>Su paquete anterior falta o está dañado, así que todos sus archivos cuentan como cambiados</translation>
    </message>
    <message>
        <source>Testing the services</source>
        <translation>Probando los servicios</translation>
    </message>
    <message>
        <source>The first deployment of the plan.</source>
        <translation>El primer despliegue del plan.</translation>
    </message>
    <message>
        <source>Files were changed, but no setting of the plan.</source>
        <translation>Se modificaron archivos, pero ningún ajuste del plan.</translation>
    </message>
    <message>
        <source>No configuration file was changed.</source>
        <translation>No se modificó ningún archivo de configuración.</translation>
    </message>
    <message>
        <source>Only Java and the installation folders were checked</source>
        <translation>Solo se comprobaron Java y las carpetas de instalación</translation>
    </message>
    <message>
        <source>The folder of %1 belongs to another cluster.</source>
        <translation>La carpeta de %1 pertenece a otro clúster.</translation>
    </message>
    <message>
        <source>An undo does not bring them back.</source>
        <translation>Deshacer no los recupera.</translation>
    </message>
    <message>
        <source>Compared with the bundles of %1. A node that has not installed those also gets their changes.</source>
        <translation>Comparado con los paquetes del %1. Un nodo que no los haya instalado recibe también sus cambios.</translation>
    </message>
    <message>
        <source>Nothing differs from the bundles of %1.</source>
        <translation>Nada difiere de los paquetes del %1.</translation>
    </message>
    <message>
        <source>The undo replaces files that were edited on %1. The edited versions are kept in das-setup-backup.</source>
        <translation>Al deshacer se reemplazan archivos editados en %1. Las versiones editadas se conservan en das-setup-backup.</translation>
    </message>
    <message>
        <source>Change the files of running servers, which then use old and new values at once: %1.</source>
        <translation>Cambiar los archivos de servidores en ejecución, que usarán valores antiguos y nuevos a la vez: %1.</translation>
    </message>
    <message>
        <source>The servers may fail to start, or may lose events. To avoid this, correct the cause and test again.</source>
        <translation>Los servidores podrían no iniciarse o perder eventos. Para evitarlo, corrija la causa y repita la prueba.</translation>
    </message>
    <message>
        <source>Continue although a test has failed?</source>
        <translation>¿Continuar aunque haya fallado una prueba?</translation>
    </message>
    <message>
        <source>Continue although a test has failed</source>
        <translation>Continuar aunque haya fallado una prueba</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern</source>
        <translation>%1 no admite este patrón de despliegue</translation>
    </message>
    <message>
        <source>The plan has a value that it does not use</source>
        <translation>El plan tiene un valor que no usa</translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1 (igual en %n servidor más)</numerusform>
            <numerusform>%1 (igual en %n servidores más)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 no es un NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>es un servidor HBase</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Compruebe el puerto. Figura en fs.defaultFS de core-site.xml del NameNode y suele ser 8020 o 9000, no el puerto web</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 usa la versión %2 del IPC de Hadoop, así que es anterior a Hadoop 2.1</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 no es una dirección de ZooKeeper válida</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 no abre una sesión en %2</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper no respondió sobre %1 en %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper deniega el acceso a %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper no puede leer %1: %2</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>el servidor ya no lo ofrece</translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1</source>
        <translation>Reinstale MariaDB Connector/C o la versión portátil de DAS Setup. Detalles: %1</translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH creates such links, and START-HERE.txt has the command.</source>
        <translation>Spark usa la carpeta del analizador líder en todos los analizadores. Un despliegue por SSH crea esos enlaces, y START-HERE.txt contiene el comando.</translation>
    </message>
    <message>
        <source>Keep them if your cluster already uses this folder. A new cluster needs an empty one</source>
        <translation>Consérvelos si su clúster ya usa esta carpeta. Un clúster nuevo necesita una carpeta vacía</translation>
    </message>
    <message>
        <source>Prints a log to the standard error output</source>
        <translation>Imprime un registro en la salida de error estándar</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; remove it, and enter it in the window, or use --secrets FILE or the environment</source>
        <translation>un plan no puede contener una contraseña; quítela e introdúzcala en la ventana, o use --secrets FILE o el entorno</translation>
    </message>
    <message>
        <source>Enter a datasource; the Review page and `das-setup diff` show where</source>
        <translation>Introduzca una fuente de datos; la página Revisión y `das-setup diff` muestran dónde</translation>
    </message>
    <message>
        <source>Add the mount; the Review page and `das-setup diff` show it</source>
        <translation>Agregue el montaje; la página Revisión y `das-setup diff` lo muestran</translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or enter the days to keep events on the Event store page (eventStore.keepDays in the plan file)</source>
        <translation>Enumere las tablas en purge-include-tables o introduzca los días que se conservan los eventos en la página Almacén de eventos (eventStore.keepDays en el archivo del plan)</translation>
    </message>
    <message>
        <source>Enter the days to keep events on the Event store page (eventStore.keepDays in the plan file). That purges only the tables of raw events</source>
        <translation>Introduzca los días que se conservan los eventos en la página Almacén de eventos (eventStore.keepDays en el archivo del plan). Así solo se purgan las tablas de eventos sin procesar</translation>
    </message>
    <message>
        <source>Choose the whole installation folder. To import only some configuration files, name the product: das-setup import --product ID</source>
        <translation>Elija la carpeta de instalación completa. Para importar solo algunos archivos de configuración, indique el producto: das-setup import --product ID</translation>
    </message>
    <message>
        <source>Review the change: open the Review page, or run `das-setup diff`</source>
        <translation>Revise el cambio: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>It is not in the plan, because only the nodes have named it. Use it only if you trust that host (ssh/jumpHost in the plan file).</source>
        <translation>No está en el plan, porque solo los nodos lo han indicado. Úselo solo si confía en ese host (ssh/jumpHost en el archivo del plan).</translation>
    </message>
    <message>
        <source>It is not in the plan, because no other node confirms it. Use it only if that is your user (ssh/user in the plan file).</source>
        <translation>No está en el plan porque ningún otro nodo lo confirma. Úselo solo si ese es su usuario (ssh/user en el archivo del plan).</translation>
    </message>
    <message>
        <source>Check their addresses. When they respond, open the Review page, or run `das-setup diff`</source>
        <translation>Compruebe sus direcciones. Cuando respondan, abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Review the differences: open the Review page, or run `das-setup diff`</source>
        <translation>Revise las diferencias: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it on the Review page or with --fetch-jars</source>
        <translation>Agregue al plan el jar del controlador o descárguelo en la página Revisión o con --fetch-jars</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or deploy into its folder on its host (`das-setup deploy --local`)</source>
        <translation>%1 es un servidor independiente sin dirección; cree un paquete o despliegue en su carpeta desde su host (`das-setup deploy --local`)</translation>
    </message>
    <message>
        <source>A deployment over SSH does not support Secure Vault, which asks for the keystore password on each host. If the nodes have a vault, create bundles, or deploy into the folder on each host (`das-setup deploy --local`).</source>
        <translation>Un despliegue por SSH no admite Secure Vault, que pide la contraseña del keystore en cada host. Si los nodos tienen Secure Vault, cree paquetes o despliegue en la carpeta desde cada host (`das-setup deploy --local`).</translation>
    </message>
    <message>
        <source>To index them later, click Index again on the Cluster page, or run `das-setup reindex`.</source>
        <translation>Para indexarlos más tarde, haga clic en Volver a indexar en la página Clúster, o ejecute `das-setup reindex`.</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, and compare the members (on the Review page, or with `das-setup diff`). If the parts do not merge, restart the smaller one</source>
        <translation>Abra el puerto de clúster en ambos sentidos y compare los miembros (en la página Revisión o con `das-setup diff`). Si las partes no se unen, reinicie la más pequeña</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare los archivos del nodo con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>When all indexers run, click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Cuando todos los indexadores estén en ejecución, haga clic en Volver a indexar en la página Clúster, o ejecute `das-setup reindex`</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with the plan (on the Review page, or with `das-setup diff`), then restart the node</source>
        <translation>Libere el puerto %1, compare axis2.xml con el plan (en la página Revisión o con `das-setup diff`) y reinicie el nodo</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (on the Review page, or with `das-setup diff`). Open the cluster port in both directions</source>
        <translation>Compare el dominio, las direcciones y los miembros (en la página Revisión o con `das-setup diff`). Abra el puerto de clúster en ambos sentidos</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (on the Review page, or with `das-setup diff`), and find errors above this line</source>
        <translation>Compare event-processor.xml con el plan (en la página Revisión o con `das-setup diff`) y busque errores antes de esta línea</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: deploy the plan again</source>
        <translation>Establezca AutoCommit en false en este nodo: vuelva a desplegar el plan</translation>
    </message>
    <message>
        <source>Start the node, or check where log4j.properties sends the log. On the command line, choose its log with --logs %1=FILE</source>
        <translation>Inicie el nodo, o compruebe adónde envía el registro log4j.properties. En la línea de comandos, elija su log con --logs %1=FILE</translation>
    </message>
    <message>
        <source>Restart the server (`das-setup start`)</source>
        <translation>Reinicie el servidor (`das-setup start`)</translation>
    </message>
    <message>
        <source>Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or give all hosts one time zone</source>
        <translation>Introduzca una zona horaria en la página Nodos (cluster/timeZone en el archivo del plan) o asigne la misma zona horaria a todos los hosts</translation>
    </message>
    <message>
        <source>This is only a copy of the configuration of %1. Create bundles, deploy over SSH, or choose its installation folder under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Esto es solo una copia de la configuración de %1. Cree paquetes, despliegue por SSH o elija su carpeta de instalación en «En carpetas DAS_HOME» (&quot;localFolder&quot; en el archivo del plan)</translation>
    </message>
    <message>
        <source>The files of the imported node %1 are not on this computer. Deploy over SSH, or choose an unpacked copy of its configuration under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Los archivos del nodo importado %1 no están en este equipo. Despliegue por SSH o elija una copia descomprimida de su configuración en «En carpetas DAS_HOME» (&quot;localFolder&quot; en el archivo del plan)</translation>
    </message>
    <message>
        <source>%1 is missing. Enter the keystore password on the Security page, or use --secrets FILE</source>
        <translation>Falta %1. Introduzca la contraseña del keystore en la página Seguridad o use --secrets FILE</translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it on the Security page, or run `das-setup keys`</source>
        <translation>Un keystore en formato PKCS12 no se puede leer sin su contraseña; conviértalo en la página Seguridad, o ejecute `das-setup keys`</translation>
    </message>
    <message>
        <source>%1 is missing. Enter this password in the window, or use --secrets FILE</source>
        <translation>Falta %1. Introduzca esta contraseña en la ventana o use --secrets FILE</translation>
    </message>
    <message>
        <source>To give all nodes the same password, enter the current one and deploy. Enter the administrator&apos;s on the Security page, and any other under &quot;Change password&quot; on the Review page. On the command line, use --secrets FILE.</source>
        <translation>Para dar la misma contraseña a todos los nodos, introduzca la actual y despliegue. Introduzca la del administrador en la página Seguridad, y cualquier otra con «Cambiar contraseña» en la página Revisión. En la línea de comandos, use --secrets FILE.</translation>
    </message>
    <message>
        <source>DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the plan file), run WSO2&apos;s ciphertool.sh on each node, and then import the cluster</source>
        <translation>DAS Setup no activa Secure Vault. Despliegue sin él (cluster/secureVault en el archivo del plan), ejecute ciphertool.sh de WSO2 en cada nodo y después importe el clúster</translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, click Renew certificate on the Security page, or run `das-setup keys --renew`. Then deploy</source>
        <translation>Renuévelo con la misma clave: con el keystore en el plan, haga clic en Renovar certificado en la página Seguridad, o ejecute `das-setup keys --renew`. Después despliegue</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair on the Security page, or run `das-setup keys`</source>
        <translation>Dé al clúster su propio par de claves en la página Seguridad, o ejecute `das-setup keys`</translation>
    </message>
    <message>
        <source>The nodes would lose their key, and get another one. Publishers that trust only the current certificate could no longer connect. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Los nodos perderían su clave y recibirían otra. Los publicadores que solo confían en el certificado actual ya no podrían conectarse. Para guardar antes la clave, copie el keystore desde un nodo, o ejecute `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>This undoes the first deployment of at least one node. That node loses the settings, the passwords and the key that DAS Setup wrote. If it was set up from the product pack, it leaves the cluster. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Esto deshace el primer despliegue de al menos un nodo. Ese nodo pierde los ajustes, las contraseñas y la clave que escribió DAS Setup. Si se configuró a partir de la distribución del producto, abandona el clúster. Para guardar antes la clave, copie el keystore desde un nodo, o ejecute `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>Use a supported pattern (%1)</source>
        <translation>Use un patrón admitido (%1)</translation>
    </message>
    <message>
        <source>To download %1 (%2), click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Para descargar %1 (%2), haga clic en Descargar en la página Revisión o añada --fetch-jars al desplegar o al crear los paquetes de nodo</translation>
    </message>
    <message>
        <source>To download them, click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Para descargarlas, haga clic en Descargar en la página Revisión o añada --fetch-jars al desplegar o al crear los paquetes de nodo</translation>
    </message>
    <message>
        <source>Copy the keystore to this computer, or run `das-setup keys --from-nodes`</source>
        <translation>Copie el almacén de claves a este equipo, o ejecute `das-setup keys --from-nodes`</translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security page, or run `das-setup keys`</source>
        <translation>Con el keystore en el plan, haga clic en Convertir a JKS en la página Seguridad, o ejecute `das-setup keys`</translation>
    </message>
    <message>
        <source>Compare the plan with the nodes on the Review page, or run `das-setup diff`</source>
        <translation>Compare el plan con los nodos en la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>On the Nodes page, let each new node take the settings of a running node (&quot;like&quot; in the plan file)</source>
        <translation>En la página Nodos, haga que cada nodo nuevo tome la configuración de un nodo en ejecución (&quot;like&quot; en el archivo del plan)</translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply another password with every deployment. In the plan file, set security/ownAdminLogin, so that a password is generated.</source>
        <translation>Cualquiera puede iniciar sesión en la consola de administración, salvo que usted proporcione otra contraseña en cada despliegue. En el archivo del plan, establezca security/ownAdminLogin para que se genere una contraseña.</translation>
    </message>
    <message>
        <source>Keys in the plan file: %1</source>
        <translation>Claves en el archivo del plan: %1</translation>
    </message>
    <message>
        <source>%1 has missed a change of the key or the certificate, and needs the keystore. Copy it to this computer, or run `das-setup keys --from-nodes`. Then deploy again</source>
        <translation>%1 no recibió un cambio de la clave o del certificado y necesita el keystore. Cópielo a este equipo, o ejecute `das-setup keys --from-nodes`. Después vuelva a desplegar</translation>
    </message>
    <message>
        <source>Convert its tables as the troubleshooting guide explains. The command das-setup test --json prints the SQL statements as “conversion”</source>
        <translation>Convierta sus tablas como explica la guía de solución de problemas. El comando das-setup test --json muestra las sentencias SQL como «conversion»</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Agregue los nombres de todos los hosts de HBase y ZooKeeper al DNS o al archivo hosts. Comprobar hosts, en la página Nodos, o `das-setup deploy --check` prueba la conexión desde cada nodo</translation>
    </message>
    <message>
        <source>Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Compruebe que todos los indexadores están en ejecución y vuelva a indexar esos eventos: haga clic en Volver a indexar en la página Clúster, o ejecute `das-setup reindex`</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Compruebe el nombre y el puerto del NameNode. Comprobar hosts, en la página Nodos, o `das-setup deploy --check` prueba la conexión desde cada nodo</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit: test the connection on the Synchronizer page, or run `das-setup test`</source>
        <translation>Compruebe el permiso del usuario para hacer commit: pruebe la conexión en la página Sincronizador, o ejecute `das-setup test`</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare DeploymentSynchronizer de carbon.xml con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare analytics-config.xml con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare it with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compárelo con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare registry.xml con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Convert the table to the character set binary. For API Manager&apos;s statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how</source>
        <translation>Convierta la tabla al juego de caracteres binary. Para las estadísticas de API Manager, pruebe la conexión (en la página Bases de datos o con `das-setup test`); la prueba explica cómo</translation>
    </message>
    <message>
        <source>Create the database on the Databases page, or run `das-setup databases`</source>
        <translation>Cree la base de datos en la página Bases de datos, o ejecute `das-setup databases`</translation>
    </message>
    <message>
        <source>Deploy the plan again</source>
        <translation>Vuelva a desplegar el plan</translation>
    </message>
    <message>
        <source>Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf</source>
        <translation>Vuelva a desplegar el plan. En un clúster importado, la página Revisión y `das-setup diff` indican la línea que debe agregar a spark-defaults.conf</translation>
    </message>
    <message>
        <source>Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys</source>
        <translation>Elimine la base de datos y créela en la página Bases de datos, o ejecute `das-setup databases --create --tables`. Así se agregan las claves</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Busque errores de fuentes de datos antes de esta línea. Compare stats-datasources.xml con el plan: abra la página Revisión, o ejecute `das-setup diff`</translation>
    </message>
    <message>
        <source>Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant</source>
        <translation>Conceda a ese usuario lectura, escritura y creación en el espacio de nombres default y reinicie el servidor. La prueba de conexión (en la página Almacén de eventos o con `das-setup test`) indica la concesión</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)</source>
        <translation>Lea el mensaje SQL de esta línea. Pruebe la conexión (en la página Bases de datos o con `das-setup test`)</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: deploy the plan again</source>
        <translation>Indique en localMemberHost la dirección del nodo: vuelva a desplegar el plan</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server&apos;s settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file</source>
        <translation>Pruebe la conexión (en la página Bases de datos o con `das-setup test`), lo que comprueba los privilegios y los ajustes del servidor. Si pasa tras una conmutación de la base de datos, reinicie el servidor, cuyo pool aún usa el primario anterior. Si no, compare rdbms-config.xml con el archivo original</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed</source>
        <translation>Pruebe la conexión (en la página Bases de datos o con `das-setup test`), lo que indica el ajuste necesario</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them</source>
        <translation>Pruebe la conexión (en la página Bases de datos o con `das-setup test`), lo que indica las tablas y la sentencia que las corrige</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties</source>
        <translation>Pruebe la conexión (en la página Bases de datos o con `das-setup test`). Compare la fuente de datos con cipher-text.properties</translation>
    </message>
    <message>
        <source>a backup of its edited files stays in das-setup-backup, and can contain passwords and the key</source>
        <translation>una copia de seguridad de sus archivos editados permanece en das-setup-backup y puede contener contraseñas y la clave</translation>
    </message>
    <message>
        <source>%1 can only be used with %2</source>
        <translation>%1 solo se puede usar con %2</translation>
    </message>
    <message>
        <source>Remove %1, because SSH is not used</source>
        <translation>Quite %1, porque no se usa SSH</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases and their user, or creates the databases</source>
        <translation>Muestra el SQL que crea las bases de datos y su usuario, o crea las bases de datos</translation>
    </message>
    <message>
        <source>Repeat this command with --fetch-jars, or after you have added these jars to the plan. Otherwise, each node&apos;s administrator must add them, as START-HERE.txt describes.</source>
        <translation>Repita este comando con --fetch-jars, o después de agregar estos jars al plan. De lo contrario, el administrador de cada nodo debe agregarlos, como describe START-HERE.txt.</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>Qué cambia</translation>
    </message>
    <message>
        <source>Choose a value for %1, and pass it for each node with --secrets FILE or %2. With --node, none is generated, because all nodes need the same one</source>
        <translation>Elija un valor para %1 y páselo para cada nodo con --secrets FILE o %2. Con --node no se genera ninguno, porque todos los nodos necesitan el mismo</translation>
    </message>
    <message>
        <source>Enter them as urlOptions of the connection in the plan</source>
        <translation>Introdúzcalos como urlOptions de la conexión en el plan</translation>
    </message>
    <message>
        <source>Enter them as driverJar and urlOptions of the connection in the plan, and %1 as driverClass. Then run `das-setup test --fetch-jars`</source>
        <translation>Introdúzcalos como driverJar y urlOptions de la conexión en el plan, y %1 como driverClass. Después ejecute `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>The user and the password were not tested</source>
        <translation>No se probaron el usuario ni la contraseña</translation>
    </message>
    <message>
        <source>Compression codec of Spark</source>
        <translation>Códec de compresión de Spark</translation>
    </message>
    <message>
        <source>%1 is a presenter in HA mode</source>
        <translation>%1 es un presentador en modo HA</translation>
    </message>
    <message>
        <source>It never processes events, so it cannot take over from a worker. It stays a presenter, unless you change its roles.</source>
        <translation>Nunca procesa eventos, así que no puede relevar a un worker. Sigue siendo presentador, salvo que cambie sus roles.</translation>
    </message>
    <message>
        <source>Send no events to it</source>
        <translation>No le envíe eventos</translation>
    </message>
    <message>
        <source>the compression codec of Spark</source>
        <translation>el códec de compresión de Spark</translation>
    </message>
    <message>
        <source>has no configuration file of %1 in its place. Put the files below %2, in the same folders as on the server</source>
        <translation>no tiene ningún archivo de configuración de %1 en su sitio. Coloque los archivos dentro de %2, en las mismas carpetas que en el servidor</translation>
    </message>
    <message>
        <source>No node has a key of its own in the JKS format. Copy a keystore of another format by hand. To create a key, run `das-setup keys` without --from-nodes</source>
        <translation>Ningún nodo tiene una clave propia en formato JKS. Si el almacén de claves tiene otro formato, cópielo a mano. Para crear una clave, ejecute `das-setup keys` sin --from-nodes</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2 (lines: %3); change it there if it means this node</source>
        <translation>%1 aún contiene la dirección antigua %2 (líneas: %3); cámbiela allí si se refiere a este nodo</translation>
    </message>
    <message>
        <source>%1 is copied from %2, and still contains %3 (lines: %4); change it there if it means this node</source>
        <translation>%1 se copia de %2 y aún contiene %3 (líneas: %4); cámbielo allí si se refiere a este nodo</translation>
    </message>
    <message>
        <source>The certificate of the nodes changes.</source>
        <translation>El certificado de los nodos cambia.</translation>
    </message>
    <message>
        <source>New jar: %1</source>
        <translation>Jar nuevo: %1</translation>
    </message>
    <message>
        <source>Removed jar: %1</source>
        <translation>Jar quitado: %1</translation>
    </message>
    <message>
        <source>Changed files: %1</source>
        <translation>Archivos modificados: %1</translation>
    </message>
    <message>
        <source>Adapts the rules to the new list of ports.</source>
        <translation>Adapta las reglas a la nueva lista de puertos.</translation>
    </message>
    <message>
        <source>Trust the new certificate before any node restarts, and keep the present one. Otherwise the publishers send nothing.</source>
        <translation>Confíe en el certificado nuevo antes de que se reinicie cualquier nodo y conserve el actual. De lo contrario, los publicadores no envían nada.</translation>
    </message>
    <message>
        <source>Install each zip on its node</source>
        <translation>Instalar cada zip en su nodo</translation>
    </message>
    <message>
        <source>Read the instructions in each changed folder</source>
        <translation>Leer las instrucciones de cada carpeta modificada</translation>
    </message>
    <message>
        <source>Close the event ports of all receivers</source>
        <translation>Cerrar los puertos de eventos de todos los receptores</translation>
    </message>
    <message>
        <source>Otherwise events are lost while the servers start.</source>
        <translation>De lo contrario, se pierden eventos mientras se inician los servidores.</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>Reiniciar %1</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Los demás nodos siguen en ejecución.</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Detener todos los nodos</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes. It loses the counts of the last minute, the state of execution plans, and the events that exceed a publisher&apos;s queue.</source>
        <translation>El clúster se detiene durante unos minutos. Pierde los recuentos del último minuto, el estado de los planes de ejecución y los eventos que no caben en la cola de un publicador.</translation>
    </message>
    <message>
        <source>Nodes in two time zones would spoil the daily sums.</source>
        <translation>Tener nodos en dos zonas horarias falsearía las sumas diarias.</translation>
    </message>
    <message>
        <source>Start all nodes</source>
        <translation>Iniciar todos los nodos</translation>
    </message>
    <message>
        <source>Wait until the start has ended.</source>
        <translation>Espere a que termine el inicio.</translation>
    </message>
    <message>
        <source>%1 starts first. No node waits for the end of another one&apos;s start.</source>
        <translation>%1 se inicia primero. Ningún nodo espera a que otro termine de iniciarse.</translation>
    </message>
    <message>
        <source>Open the event ports</source>
        <translation>Abrir los puertos de eventos</translation>
    </message>
    <message>
        <source>Wait until all nodes have started.</source>
        <translation>Espere a que se hayan iniciado todos los nodos.</translation>
    </message>
    <message>
        <source>Wait until all nodes have started. Open those of %1 first, and the others a minute later.</source>
        <translation>Espere a que se hayan iniciado todos los nodos. Abra primero los puertos de %1 y, un minuto después, los demás.</translation>
    </message>
    <message>
        <source>Check the nodes</source>
        <translation>Comprobar los nodos</translation>
    </message>
    <message>
        <source>Each administrator sends you the status of the node.</source>
        <translation>Cada administrador le envía el estado del nodo.</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Qué hacer</translation>
    </message>
    <message>
        <source>Earlier changes have steps of their own, which the runbook lists. Make sure that they were done.</source>
        <translation>Los cambios anteriores tienen sus propios pasos, que figuran en el runbook. Asegúrese de que se hayan realizado.</translation>
    </message>
    <message>
        <source>Passes its shards to the other indexers, or searches can miss events. Then clears its passwords and its key.</source>
        <translation>Pasa sus fragmentos a los demás indexadores; si no, las búsquedas pueden omitir eventos. Después borra sus contraseñas y su clave.</translation>
    </message>
    <message>
        <source>Clears its passwords and its key.</source>
        <translation>Borra sus contraseñas y su clave.</translation>
    </message>
    <message>
        <source>The password is right, and the databases exist.</source>
        <translation>La contraseña es correcta y las bases de datos existen.</translation>
    </message>
    <message>
        <source>The nodes&apos; driver was not run.</source>
        <translation>No se ejecutó el controlador de los nodos.</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept service-password. Otherwise, create the bundles again with the current password.</source>
        <translation>Estos paquetes tienen una contraseña de base de datos o de Subversion distinta de la de los archivos o los paquetes anteriores de: %1. Si es intencionado, indique a sus administradores que instalen con --accept service-password. De lo contrario, vuelva a crear los paquetes con la contraseña actual.</translation>
    </message>
    <message>
        <source>The nodes get another key. All publishers must trust its certificate before any node restarts, or they send no events. Passwords that the servers have encrypted with the present key must be entered again. The page &quot;The cluster&apos;s key pair&quot; of the guide has the steps.</source>
        <translation>Los nodos reciben otra clave. Todos los publicadores deben confiar en su certificado antes de que se reinicie cualquier nodo; si no, no envían eventos. Hay que volver a introducir las contraseñas que los servidores cifraron con la clave actual. Los pasos están en la página «The cluster&apos;s key pair» de la guía.</translation>
    </message>
    <message>
        <source>The servers return to their earlier databases, and no longer show what they have stored since. DAS Setup copies no data.</source>
        <translation>Los servidores vuelven a sus bases de datos anteriores y dejan de mostrar lo que han almacenado desde entonces. DAS Setup no copia datos.</translation>
    </message>
    <message>
        <source>The earlier registry mounts delete the dashboards and settings in the local registries.</source>
        <translation>Los montajes del registro anteriores eliminan los paneles y los ajustes de los registros locales.</translation>
    </message>
    <message>
        <source>The Subversion URL changes, but a server keeps the URL of its working copy until you run &quot;svn relocate&quot; there.</source>
        <translation>La URL de Subversion cambia, pero un servidor conserva la URL de su copia de trabajo hasta que ejecute allí &quot;svn relocate&quot;.</translation>
    </message>
    <message>
        <source>Delete older events from now on?</source>
        <translation>¿Eliminar los eventos más antiguos a partir de ahora?</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password?</source>
        <translation>¿Cambiar la contraseña del administrador?</translation>
    </message>
    <message>
        <source>Change the password of a database or of Subversion?</source>
        <translation>¿Cambiar la contraseña de una base de datos o de Subversion?</translation>
    </message>
    <message>
        <source>Change the JDBC driver or the SVN client libraries?</source>
        <translation>¿Cambiar el controlador JDBC o las bibliotecas cliente de SVN?</translation>
    </message>
    <message>
        <source>Change the Subversion URL?</source>
        <translation>¿Cambiar la URL de Subversion?</translation>
    </message>
    <message>
        <source>Compared with the folders that were written on %1.</source>
        <translation>Comparado con las carpetas que se escribieron el %1.</translation>
    </message>
    <message>
        <source>Nothing differs from the folders that were written on %1.</source>
        <translation>Nada difiere de las carpetas que se escribieron el %1.</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that is newer, or whose version cannot be compared with it. An older jar may be unable to connect. To keep the jar of the nodes, remove the other from the plan.</source>
        <translation>El controlador JDBC o la biblioteca cliente de SVN del plan reemplaza un jar más reciente o cuya versión no se puede comparar con la suya. Es posible que un jar más antiguo no pueda conectarse. Para conservar el jar de los nodos, quite el otro del plan.</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older?</source>
        <translation>¿Reemplazar el jar por uno que puede ser más antiguo?</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older</source>
        <translation>Reemplazar el jar por uno que puede ser más antiguo</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that all servers of Enterprise Integrator in that folder share. Restart the others too, if they use it. To keep the jar, remove the other from the plan.</source>
        <translation>El controlador JDBC o la biblioteca cliente de SVN del plan reemplaza un jar que comparten todos los servidores de Enterprise Integrator de esa carpeta. Reinicie también los demás si lo usan. Para conservar el jar, quite el otro del plan.</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too?</source>
        <translation>¿Reemplazar el jar también para los demás servidores?</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too</source>
        <translation>Reemplazar el jar también para los demás servidores</translation>
    </message>
    <message>
        <source>%1 is not on this computer yet</source>
        <translation>%1 aún no está en este equipo</translation>
    </message>
    <message>
        <source>%1 ignores the URL parameter sslMode</source>
        <translation>%1 ignora el parámetro de URL sslMode</translation>
    </message>
    <message>
        <source>The nodes would not encrypt or verify as the parameter demands.</source>
        <translation>Los nodos no cifrarían ni verificarían la conexión como este indica.</translation>
    </message>
    <message>
        <source>Use %1 with %2</source>
        <translation>Usar %1 con %2</translation>
    </message>
    <message>
        <source>The private key may be one that WSO2 has published</source>
        <translation>La clave privada puede ser una que WSO2 ha publicado</translation>
    </message>
    <message>
        <source>Its certificate has WSO2&apos;s subject, but the key is none of the known default keys. DAS Setup protects it as your own.</source>
        <translation>Su certificado tiene el sujeto de WSO2, pero la clave no es ninguna de las claves predeterminadas conocidas. DAS Setup la protege como una clave propia de usted.</translation>
    </message>
    <message>
        <source>If you have not created this key yourself, give the cluster a new key pair</source>
        <translation>Si no creó esta clave usted mismo, dé al clúster un nuevo par de claves</translation>
    </message>
    <message>
        <source>%1 has the line ends of Windows in %2</source>
        <translation>%1 tiene finales de línea de Windows en %2</translation>
    </message>
    <message>
        <source>The shell cannot run that script, so the server does not start.</source>
        <translation>El shell no puede ejecutar ese script, así que el servidor no se inicia.</translation>
    </message>
    <message>
        <source>Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>Convierta el archivo con dos2unix o cópielo de la distribución original</translation>
    </message>
    <message>
        <source>Spark has no codec &quot;%1&quot;</source>
        <translation>Spark no tiene ningún códec &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Spark would fail to start.</source>
        <translation>Spark no podría iniciarse.</translation>
    </message>
    <message>
        <source>Encrypt the connection</source>
        <translation>Cifrar la conexión</translation>
    </message>
    <message>
        <source>Check the user and the password</source>
        <translation>Compruebe el usuario y la contraseña</translation>
    </message>
    <message>
        <source>The driver has signed in</source>
        <translation>El controlador inició sesión</translation>
    </message>
    <message>
        <source>Requires the driver</source>
        <translation>Requiere el controlador</translation>
    </message>
    <message>
        <source>The nodes must trust the certificate too. Only the check of the driver tests that</source>
        <translation>Los nodos también deben confiar en el certificado. Solo la comprobación del controlador lo prueba</translation>
    </message>
    <message>
        <source>Not all region servers were tested, because the time was up</source>
        <translation>No se probaron todos los servidores de región, porque se agotó el tiempo</translation>
    </message>
    <message>
        <source>Allow more time for the test</source>
        <translation>Conceda más tiempo a la prueba</translation>
    </message>
    <message>
        <source>The driver was not run: %1</source>
        <translation>No se ejecutó el controlador: %1</translation>
    </message>
    <message>
        <source>this computer has no trusted copy of its jar</source>
        <translation>este equipo no tiene ningún jar del controlador que esté permitido ejecutar</translation>
    </message>
    <message>
        <source>Click Download or choose the nodes&apos; jar on the Databases page, or run `das-setup test --fetch-jars`</source>
        <translation>Haga clic en Descargar o elija el jar de los nodos en la página Bases de datos, o ejecute `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>this build lacks the program for that</source>
        <translation>esta compilación no incluye el programa necesario</translation>
    </message>
    <message>
        <source>Install a JDK, and build DAS Setup again</source>
        <translation>Instale un JDK y vuelva a compilar DAS Setup</translation>
    </message>
    <message>
        <source>this computer has no Java</source>
        <translation>este equipo no tiene Java</translation>
    </message>
    <message>
        <source>Install Java 8 or later, and test again</source>
        <translation>Instale Java 8 o posterior y vuelva a probar</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than the nodes have</source>
        <translation>%1 necesita un Java más reciente que el de los nodos</translation>
    </message>
    <message>
        <source>Import the certificate of the server&apos;s authority (CA) into client-truststore.jks of the product pack or of each node</source>
        <translation>Importe el certificado de la autoridad (CA) del servidor en el client-truststore.jks de la distribución del producto o de cada nodo</translation>
    </message>
    <message>
        <source>no database exists yet</source>
        <translation>aún no existe ninguna base de datos</translation>
    </message>
    <message>
        <source>Create the databases, and test again</source>
        <translation>Cree las bases de datos y vuelva a probar</translation>
    </message>
    <message>
        <source>it needs certificates or host names that only the nodes have</source>
        <translation>necesita certificados o nombres de host que solo tienen los nodos</translation>
    </message>
    <message>
        <source>After the first start, look for errors of the database in a node&apos;s log</source>
        <translation>Tras el primer inicio, busque errores de la base de datos en el log de un nodo</translation>
    </message>
    <message>
        <source>Check the password, and that the user may sign in from this host</source>
        <translation>Compruebe la contraseña y que el usuario pueda iniciar sesión desde este host</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. Also check the privileges of the user from this host</source>
        <translation>Pruebe la conexión en la página Bases de datos, o ejecute `das-setup test`. Compruebe también los privilegios del usuario desde este host</translation>
    </message>
    <message>
        <source>%1 rejects some time zones of the database host, such as daylight saving time</source>
        <translation>%1 rechaza algunas zonas horarias del host de la base de datos, como las del horario de verano</translation>
    </message>
    <message>
        <source>Use Connector/J 8.0.23 or newer, or add that host&apos;s time zone to the JDBC URL, as in serverTimezone=Europe/Berlin</source>
        <translation>Use Connector/J 8.0.23 o posterior, o agregue la zona horaria de ese host a la URL JDBC, como en serverTimezone=Europe/Berlin</translation>
    </message>
    <message>
        <source>%1 does not report the database as MySQL, so analytics will not recognize it</source>
        <translation>%1 no identifica la base de datos como MySQL, así que el servidor de analítica no la reconocerá</translation>
    </message>
    <message>
        <source>Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J</source>
        <translation>Agregue useMysqlMetadata=true a la URL JDBC, o use MySQL Connector/J</translation>
    </message>
    <message>
        <source>The driver encrypts the connection only if the JDBC URL requires it</source>
        <translation>El controlador solo cifra la conexión si la URL JDBC lo exige</translation>
    </message>
    <message>
        <source>The driver does not encrypt a connection, although the URL parameters ask for that</source>
        <translation>El controlador no cifra una conexión, aunque los parámetros de URL lo piden</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. The test offers a driver and URL parameters that work</source>
        <translation>Pruebe la conexión en la página Bases de datos, o ejecute `das-setup test`. La prueba ofrece un controlador y parámetros de URL que funcionan</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or remove these parameters from the JDBC URL</source>
        <translation>Active TLS en el servidor, o quite estos parámetros de la URL JDBC</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and the URL parameters %2</source>
        <translation>Para cifrar la conexión, los nodos necesitan %1 y los parámetros de URL %2</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need the URL parameters %1</source>
        <translation>Para cifrar la conexión, los nodos necesitan los parámetros de URL %1</translation>
    </message>
    <message>
        <source>The driver connects only to the primary server</source>
        <translation>El controlador solo se conecta al servidor principal</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. To test the rest, set the environment variable SSL_CERT_FILE to a PEM file with its issuer</source>
        <translation>Los nodos lo aceptan, pero esta prueba no. Para probar el resto, establezca la variable de entorno SSL_CERT_FILE en un archivo PEM con su emisor</translation>
    </message>
    <message>
        <source>Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Compruebe la dirección, el puerto y el firewall y, si la conexión está cifrada, el controlador. Comprobar hosts, en la página Nodos, o `das-setup deploy --check` prueba la conexión desde cada nodo</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the folders of: %1.</source>
        <translation>Estos paquetes tienen una contraseña de base de datos o de Subversion distinta de la de las carpetas de: %1.</translation>
    </message>
    <message>
        <source>The nodes would fail in the same way. Check the URL parameters and the version of the driver</source>
        <translation>Los nodos fallarían del mismo modo. Compruebe los parámetros de URL y la versión del controlador</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need other URL parameters.</source>
        <translation>Para cifrar la conexión, los nodos necesitan otros parámetros de URL.</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and other URL parameters.</source>
        <translation>Para cifrar la conexión, los nodos necesitan %1 y otros parámetros de URL.</translation>
    </message>
    <message>
        <source>Follow the node&apos;s UPDATE.txt, or restart it with DAS Setup</source>
        <translation>Siga el UPDATE.txt del nodo o reinícielo con DAS Setup</translation>
    </message>
    <message>
        <source>The key of the nodes changes, so passwords that they have encrypted must be entered again.</source>
        <translation>La clave de los nodos cambia, por lo que hay que volver a introducir las contraseñas que han cifrado.</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>para siempre</translation>
    </message>
    <message>
        <source>Restarts one server at a time, for a cluster that cannot pause. This can damage Spark and the search index</source>
        <translation>Reinicia los servidores de uno en uno, para un clúster que no puede hacer una pausa. Esto puede dañar Spark y el índice de búsqueda</translation>
    </message>
    <message>
        <source>Stops all servers together, and starts them again</source>
        <translation>Detiene todos los servidores a la vez y vuelve a iniciarlos</translation>
    </message>
    <message>
        <source>It asks first, and changes no files. The event ports are closed meanwhile. With --node or --rolling, a server restarts only while the nodes that share its roles are running. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Primero pregunta, y no cambia ningún archivo. Mientras tanto, los puertos de eventos están cerrados. Con --node o --rolling, un servidor solo se reinicia mientras los nodos que comparten sus roles están en ejecución. Código de salida 1: falló un nodo o el clúster no funciona después.</translation>
    </message>
    <message>
        <source>The bundles were created without the database driver, so the servers do not start yet. Open this page in a browser to continue: %1</source>
        <translation>Los paquetes se crearon sin el controlador de la base de datos, por lo que los servidores aún no se inician. Abra esta página en un navegador para continuar: %1</translation>
    </message>
    <message>
        <source>It checks all nodes first, shows what will change, and asks before it stops a running server. Over SSH, missing databases and tables are created, and all servers stop and start together if a change needs a restart. Deployed nodes keep their passwords, unless --secrets or the environment has new ones. With --local, it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Primero comprueba todos los nodos, muestra lo que cambiará y pregunta antes de detener un servidor en ejecución. Por SSH, se crean las bases de datos y las tablas que faltan, y todos los servidores se detienen y se inician a la vez si un cambio requiere un reinicio. Los nodos desplegados conservan sus contraseñas, salvo que --secrets o el entorno tengan otras nuevas. Con --local no necesita root, y solo necesita Java y una red para --fetch-jars. Ctrl-C lo detiene tras el paso actual; el mismo comando continúa desde ahí. Código de salida 1: falló un nodo o el clúster no funciona después.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in the keyring. The previous one is kept there with its date.</source>
        <translation>El valor de %1 que ha pasado es ahora el que está guardado en el llavero. El anterior se conserva allí con su fecha.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in %2. The previous one is kept with its date.</source>
        <translation>El valor de %1 que ha pasado es ahora el que está guardado en %2. El anterior se conserva con su fecha.</translation>
    </message>
    <message>
        <source>Keep passing %1, because it could not be saved: %2</source>
        <translation>Siga pasando %1, porque no se pudo guardar: %2</translation>
    </message>
    <message>
        <source>Use InnoDB instead of M&amp;yISAM</source>
        <translation>Usar InnoDB en &amp;vez de MyISAM</translation>
    </message>
    <message>
        <source>Close the event ports when systemd starts a receiver</source>
        <translation>Cerrar los puertos de eventos cuando systemd inicia un receptor</translation>
    </message>
    <message>
        <source>A starting receiver accepts events and loses them. After a reboot or a crash, the service then runs a script as root that keeps publishers away. This needs nft or iptables on the host.</source>
        <translation>Un receptor que se está iniciando acepta eventos y los pierde. Tras un reinicio del host o una caída, el servicio ejecuta entonces como root un script que mantiene alejados a los publicadores. Esto requiere nft o iptables en el host.</translation>
    </message>
    <message>
        <source>New node: %1 (%2)</source>
        <translation>Nodo nuevo: %1 (%2)</translation>
    </message>
    <message>
        <source>Removed node: %1 (%2)</source>
        <translation>Nodo quitado: %1 (%2)</translation>
    </message>
    <message>
        <source>%1 was started again, because Spark&apos;s worker shut it down while %2 restarted. Their roles were interrupted meanwhile.</source>
        <translation>%1 se volvió a iniciar porque el worker de Spark lo detuvo mientras %2 se reiniciaba. Los roles de ambos se interrumpieron mientras tanto.</translation>
    </message>
    <message>
        <source>waits for the full minute</source>
        <translation>espera al minuto en punto</translation>
    </message>
    <message>
        <source>runs for two minutes before it takes over</source>
        <translation>se ejecuta dos minutos antes de tomar el relevo</translation>
    </message>
    <message>
        <source>closes its event ports within a minute</source>
        <translation>cierra sus puertos de eventos en un minuto como máximo</translation>
    </message>
    <message>
        <source>The event ports of %1 could not be closed: %2</source>
        <translation>No se pudieron cerrar los puertos de eventos de %1: %2</translation>
    </message>
    <message>
        <source>closes its event ports</source>
        <translation>cierra sus puertos de eventos</translation>
    </message>
    <message>
        <source>Its log does not show that it had copied the state of the execution plans when it took over</source>
        <translation>Su log no muestra que hubiera copiado el estado de los planes de ejecución cuando tomó el relevo</translation>
    </message>
    <message>
        <source>opens its event ports within a minute</source>
        <translation>abre sus puertos de eventos en un minuto como máximo</translation>
    </message>
    <message>
        <source>Its event ports may have opened too early, so events may be lost</source>
        <translation>Puede que sus puertos de eventos se hayan abierto demasiado pronto, por lo que pueden haberse perdido eventos</translation>
    </message>
    <message>
        <source>The event ports of %1 may still be closed. They open by themselves five minutes after the last step on its host.</source>
        <translation>Puede que los puertos de eventos de %1 sigan cerrados. Se abren solos cinco minutos después del último paso en su host.</translation>
    </message>
    <message>
        <source>These servers are not known to be running again: %1.</source>
        <translation>No se sabe si estos servidores vuelven a estar en ejecución: %1.</translation>
    </message>
    <message>
        <source>The change was rolled back, and the servers are running with their previous files.</source>
        <translation>El cambio se revirtió, y los servidores se ejecutan con sus archivos anteriores.</translation>
    </message>
    <message>
        <source>A shard of the index is closed on %1, so no events can be indexed again</source>
        <translation>Un fragmento del índice está cerrado en %1, por lo que no se puede volver a indexar ningún evento</translation>
    </message>
    <message>
        <source>The event ports cannot be closed on %1, because that needs root, and nft or iptables. While servers stop and start, events can therefore be lost without an error, including all that the publishers have queued.</source>
        <translation>No se pueden cerrar los puertos de eventos en %1, porque eso requiere root, y nft o iptables. Por tanto, mientras los servidores se detienen y se inician, pueden perderse eventos sin ningún error, incluidos todos los que los publicadores tienen en cola.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports before the stop.</source>
        <translation>Una regla temporal del firewall cierra los puertos de eventos antes de la detención.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports until the servers have started.</source>
        <translation>Una regla temporal del firewall cierra los puertos de eventos hasta que los servidores se hayan iniciado.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports of all receivers around each stop, so events and alerts can come a minute late.</source>
        <translation>Una regla temporal del firewall cierra los puertos de eventos de todos los receptores en cada detención, por lo que los eventos y las alertas pueden llegar con un minuto de retraso.</translation>
    </message>
    <message>
        <source>All servers stop together, for some minutes.</source>
        <translation>Todos los servidores se detienen a la vez durante unos minutos.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not restart them. Senders over HTTP must pause. The counts of the last minute are lost, and execution plans start empty or with an old saved state.</source>
        <translation>Mientras tanto, cada publicador de WSO2 conserva hasta 32 768 eventos y descarta el resto. No los reinicie. Los emisores por HTTP deben hacer una pausa. Los recuentos del último minuto se pierden, y los planes de ejecución se inician vacíos o con un estado guardado antiguo.</translation>
    </message>
    <message>
        <source>When a server stops while the others run, Spark can lose its application, a shard of the index can close, and a receiver can stop storing events. Only a restart of all servers together cures that.</source>
        <translation>Cuando un servidor se detiene mientras los demás se ejecutan, Spark puede perder su aplicación, un fragmento del índice puede cerrarse y un receptor puede dejar de almacenar eventos. Eso solo se corrige reiniciando todos los servidores a la vez.</translation>
    </message>
    <message>
        <source>Execution plans can lose their state, and events that arrive over HTTP can be lost.</source>
        <translation>Los planes de ejecución pueden perder su estado, y los eventos que llegan por HTTP pueden perderse.</translation>
    </message>
    <message>
        <source>Stop all servers, and start them again?</source>
        <translation>¿Detener todos los servidores y volver a iniciarlos?</translation>
    </message>
    <message>
        <source>restarts together with all others</source>
        <translation>se reinicia junto con todos los demás</translation>
    </message>
    <message>
        <source>restarts, so that %1 becomes the active receiver again</source>
        <translation>se reinicia para que %1 vuelva a ser el receptor activo</translation>
    </message>
    <message>
        <source>All servers must stop together, because a database password, the time zone, the cluster domain or the membership settings change. Clear &quot;Restart one server at a time&quot;, or leave out --rolling</source>
        <translation>Todos los servidores deben detenerse a la vez, porque cambia una contraseña de base de datos, la zona horaria, el dominio del clúster o los ajustes de membresía. Desmarque «Reiniciar los servidores de uno en uno» u omita --rolling</translation>
    </message>
    <message>
        <source>No server was restarted, because the state of %1 is unknown, and the others may be unable to start without it. Check that node on the Cluster page, or run `das-setup status`</source>
        <translation>No se reinició ningún servidor porque se desconoce el estado de %1, y puede que los demás no logren iniciarse sin él. Compruebe ese nodo en la página Clúster o ejecute `das-setup status`</translation>
    </message>
    <message>
        <source>No server was restarted, because the files of %1 have a new time zone, cluster domain or membership settings, which must not be mixed with the old ones. Click Restart all on the Cluster page, or run `das-setup restart` without further options</source>
        <translation>No se reinició ningún servidor porque los archivos de %1 tienen una zona horaria, un dominio del clúster o unos ajustes de membresía nuevos, que no deben mezclarse con los anteriores. Haga clic en «Reiniciar todos» en la página Clúster o ejecute `das-setup restart` sin más opciones</translation>
    </message>
    <message>
        <source>%1 was not restarted, because %2 has to take over in the meantime and is not known to be running. Start that node first, or restart all servers together (`das-setup restart`)</source>
        <translation>%1 no se reinició porque %2 tiene que tomar el relevo mientras tanto y no se sabe si está en ejecución. Inicie primero ese nodo o reinicie todos los servidores a la vez (`das-setup restart`)</translation>
    </message>
    <message>
        <source>the server stops, and the previous files are restored</source>
        <translation>el servidor se detiene y se restauran los archivos anteriores</translation>
    </message>
    <message>
        <source>Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt</source>
        <translation>Reinicie todos los nodos a la vez: haga clic en «Reiniciar todos» en la página Clúster, ejecute `das-setup restart` o siga UPDATE.txt</translation>
    </message>
    <message>
        <source>In Spark&apos;s executor on %1: %2</source>
        <translation>En el ejecutor de Spark de %1: %2</translation>
    </message>
    <message>
        <source>Restart all nodes together. If the error returns, read the executor&apos;s log</source>
        <translation>Reinicie todos los nodos a la vez. Si el error se repite, lea el log del ejecutor</translation>
    </message>
    <message>
        <source>The publishers prefer this receiver, but it is the standby, so alerts can be lost</source>
        <translation>Los publicadores prefieren este receptor, pero es el que está en espera, por lo que pueden perderse alertas</translation>
    </message>
    <message>
        <source>%2: %1 differs</source>
        <extracomment>%1 is a setting, such as &quot;Cluster port&quot;, and %2 is a node, a host or a database.</extracomment>
        <translation>%2: %1 difiere</translation>
    </message>
    <message>
        <source>%1 may be misspelled</source>
        <translation>Puede que %1 esté mal escrito</translation>
    </message>
    <message>
        <source>It nearly matches %1.</source>
        <translation>Casi coincide con %1.</translation>
    </message>
    <message>
        <source>The addresses before and after it suggest %1.</source>
        <translation>Las direcciones anterior y posterior sugieren %1.</translation>
    </message>
    <message>
        <source>The other hosts are in %1.</source>
        <translation>Los demás hosts están en %1.</translation>
    </message>
    <message>
        <source>%1 is in another domain</source>
        <translation>%1 está en otro dominio</translation>
    </message>
    <message>
        <source>The other databases have the default.</source>
        <translation>Las demás bases de datos tienen el valor predeterminado.</translation>
    </message>
    <message>
        <source>The other databases have %1.</source>
        <translation>Las demás bases de datos tienen %1.</translation>
    </message>
    <message>
        <source>Both nodes have all roles. One is active, and the other its standby.</source>
        <translation>Ambos nodos tienen todos los roles. Uno está activo y el otro en espera.</translation>
    </message>
    <message>
        <source>Active and standby</source>
        <translation>Activo y en espera</translation>
    </message>
    <message>
        <source>%1 in H2</source>
        <extracomment>%1 is a database, such as &quot;Metrics&quot;. H2 is a database in a file.</extracomment>
        <translation>%1 en H2</translation>
    </message>
    <message>
        <source>Time zone %1</source>
        <translation>Zona horaria %1</translation>
    </message>
    <message>
        <source>%1 not set</source>
        <extracomment>%1 is a setting, such as &quot;Heap size&quot;.</extracomment>
        <translation>%1 sin definir</translation>
    </message>
    <message>
        <source>Enter the URL of your protocol as the receiver URL in your event publisher. Also enter the name and password of a user who exists on the nodes.</source>
        <translation>Introduzca la URL de su protocolo como URL del receptor en su publicador de eventos. Introduzca también el nombre y la contraseña de un usuario que exista en los nodos.</translation>
    </message>
    <message>
        <source>Install the zips of the new nodes</source>
        <translation>Instalar los zips de los nodos nuevos</translation>
    </message>
    <message>
        <source>START-HERE.txt in each zip has the commands.</source>
        <translation>Los comandos están en el START-HERE.txt de cada zip.</translation>
    </message>
    <message>
        <source>Prepare the host of each new node</source>
        <translation>Preparar el host de cada nodo nuevo</translation>
    </message>
    <message>
        <source>START-HERE.txt in each folder has the commands.</source>
        <translation>Los comandos están en el START-HERE.txt de cada carpeta.</translation>
    </message>
    <message>
        <source>Add these jars where it says that they are missing: %1.</source>
        <translation>Agregue estos jars donde se indique que faltan: %1.</translation>
    </message>
    <message>
        <source>Start them as soon as the other nodes start or run.</source>
        <translation>Inícielos en cuanto los demás nodos se inicien o estén en ejecución.</translation>
    </message>
    <message>
        <source>Let %1 start first, as START-HERE.txt describes.</source>
        <translation>Deje que %1 se inicie primero, como describe START-HERE.txt.</translation>
    </message>
    <message>
        <source>%1 starts first, and the others of its group when its port is open.</source>
        <translation>%1 se inicia primero, y los demás de su grupo cuando su puerto está abierto.</translation>
    </message>
    <message>
        <source>%1 starts alone, and makes the first commit to Subversion.</source>
        <translation>%1 se inicia solo y hace el primer commit en Subversion.</translation>
    </message>
    <message>
        <source>%1 starts first.</source>
        <translation>%1 se inicia primero.</translation>
    </message>
    <message>
        <source>Wait until each group is running.</source>
        <translation>Espere a que cada grupo esté en ejecución.</translation>
    </message>
    <message>
        <source>Start the nodes in this order</source>
        <translation>Iniciar los nodos en este orden</translation>
    </message>
    <message>
        <source>Start the new nodes</source>
        <translation>Iniciar los nodos nuevos</translation>
    </message>
    <message>
        <source>UPDATE.txt in each zip has the commands. This change needs no restart.</source>
        <translation>Los comandos están en el UPDATE.txt de cada zip. Este cambio no requiere ningún reinicio.</translation>
    </message>
    <message>
        <source>The servers keep running. UPDATE.txt in each zip has the commands for this step and for the restart.</source>
        <translation>Los servidores siguen en ejecución. Los comandos de este paso y del reinicio están en el UPDATE.txt de cada zip.</translation>
    </message>
    <message>
        <source>UPDATE.txt has the commands for the restart.</source>
        <translation>Los comandos del reinicio están en UPDATE.txt.</translation>
    </message>
    <message>
        <source>Close those of %1 a minute after the others. With open ports, events are lost while the servers start.</source>
        <translation>Cierre los de %1 un minuto después que los demás. Con los puertos abiertos, se pierden eventos mientras los servidores se inician.</translation>
    </message>
    <message>
        <source>Stops the server for good, because the plan no longer has it. The last section of the node&apos;s UPDATE.txt has the commands.</source>
        <translation>Detiene el servidor definitivamente, porque ya no está en el plan. Los comandos están en la última sección del UPDATE.txt del nodo.</translation>
    </message>
    <message>
        <source>Persistence is on, so after the restart an execution plan can return to a state that was saved long ago.</source>
        <translation>La persistencia está activada, por lo que tras el reinicio un plan de ejecución puede volver a un estado guardado hace mucho tiempo.</translation>
    </message>
    <message>
        <source>Deploy these changes, stop all servers, and start them again?</source>
        <translation>¿Desplegar estos cambios, detener todos los servidores y volver a iniciarlos?</translation>
    </message>
    <message>
        <source>The event ports cannot be closed, so the receivers would accept events and lose them. To avoid this, pause the publishers until the end, or give DAS Setup root privileges on the receivers, and install nft there.</source>
        <translation>No se pueden cerrar los puertos de eventos, por lo que los receptores aceptarían eventos y los perderían. Para evitarlo, pause los publicadores hasta el final, o dé a DAS Setup privilegios de root en los receptores e instale nft en ellos.</translation>
    </message>
    <message>
        <source>Are the publishers paused, or may events be lost?</source>
        <translation>¿Están en pausa los publicadores, o se acepta perder eventos?</translation>
    </message>
    <message>
        <source>The publishers are paused, or events may be lost</source>
        <translation>Los publicadores están en pausa, o se acepta perder eventos</translation>
    </message>
    <message>
        <source>Two receivers count each active session twice</source>
        <translation>Dos receptores cuentan dos veces cada sesión activa</translation>
    </message>
    <message>
        <source>Both run WSO2&apos;s execution plan, which adds the sessions to a shared table. The chart of active sessions and its sums are too high.</source>
        <translation>Ambos ejecutan el plan de ejecución de WSO2, que agrega las sesiones a una tabla compartida. El gráfico de sesiones activas y sus sumas muestran valores demasiado altos.</translation>
    </message>
    <message>
        <source>If you need these counts, use only one receiver</source>
        <translation>Si necesita estos recuentos, use un solo receptor</translation>
    </message>
    <message>
        <source>These analyzers have different private keys: %1</source>
        <translation>Estos analizadores tienen claves privadas distintas: %1</translation>
    </message>
    <message>
        <source>Spark&apos;s executors on one analyzer cannot read the datasources that another one sends them, so scripts fail.</source>
        <translation>Los ejecutores de Spark de un analizador no pueden leer las fuentes de datos que les envía otro, por lo que los scripts fallan.</translation>
    </message>
    <message>
        <source>Enter one keystore in the plan, which all nodes then get</source>
        <translation>Introduzca en el plan un único keystore, que recibirán todos los nodos</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Elija otra carpeta</translation>
    </message>
    <message>
        <source>%1 has another installation folder than the other analyzers</source>
        <translation>%1 tiene una carpeta de instalación distinta de la de los demás analizadores</translation>
    </message>
    <message>
        <source>Spark needs one path for all analyzers. If the folder is right, enter a symbolic link for Spark.</source>
        <translation>Spark necesita la misma ruta en todos los analizadores. Si la carpeta es correcta, introduzca un enlace simbólico para Spark.</translation>
    </message>
    <message>
        <source>the previous files are restored</source>
        <translation>se restauran los archivos anteriores</translation>
    </message>
    <message>
        <source>the incomplete product is removed</source>
        <translation>se elimina el producto incompleto</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>%n nodo configurado, pero falta el controlador de la base de datos</numerusform>
            <numerusform>%n nodos configurados, pero falta el controlador de la base de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Este equipo no puede resolver %1</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Introduzca la contraseña para probar la conexión.</translation>
    </message>
    <message>
        <source>The password was not sent.</source>
        <translation>La contraseña no se envió.</translation>
    </message>
    <message>
        <source>The cluster worked, %1</source>
        <translation>El clúster funcionaba, %1</translation>
    </message>
    <message>
        <source>The cluster had errors, %1</source>
        <translation>El clúster tenía errores, %1</translation>
    </message>
    <message>
        <source>The cluster had warnings, %1</source>
        <translation>El clúster tenía advertencias, %1</translation>
    </message>
    <message>
        <source>Servers were starting, %1</source>
        <translation>Los servidores se estaban iniciando, %1</translation>
    </message>
    <message>
        <source>Bundles, %1</source>
        <translation>Paquetes, %1</translation>
    </message>
    <message>
        <source>Folders, %1</source>
        <translation>Carpetas, %1</translation>
    </message>
    <message>
        <source>Deployment, %1</source>
        <translation>Despliegue, %1</translation>
    </message>
    <message>
        <source>Undo, %1</source>
        <translation>Deshecho, %1</translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>Falta %n jar</numerusform>
            <numerusform>Faltan %n jars</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly tested</source>
        <translation>Prueba parcial</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Abrir</translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation>Copiar contraseña</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>Copiar ajustes para publicadores</translation>
    </message>
    <message>
        <source>%1 is neither a keystore nor a secrets file</source>
        <translation>%1 no es un keystore ni un archivo de secretos</translation>
    </message>
    <message>
        <source>Choose another keystore, because the cluster&apos;s password does not open %1</source>
        <translation>Elija otro keystore, porque la contraseña del clúster no abre %1</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>cambio del keystore</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2 and %3.</source>
        <translation>Pida %2 y %3 a quien configuró %1.</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2.</source>
        <translation>Pida %2 a quien configuró %1.</translation>
    </message>
    <message>
        <source>DAS Setup looks in %1.</source>
        <translation>DAS Setup busca en %1.</translation>
    </message>
    <message>
        <source>%1 was not tested with the nodes&apos; driver</source>
        <translation>%1 no se probó con el controlador de los nodos</translation>
    </message>
    <message>
        <source>The databases of %1 were not checked</source>
        <translation>No se comprobaron las bases de datos de %1</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>Bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>Give all analyzers the same driver. Then restart all nodes together</source>
        <translation>Dé a todos los analizadores el mismo controlador. Después reinicie todos los nodos a la vez</translation>
    </message>
    <message>
        <source>The JDBC driver is not at the path that it has on Spark&apos;s leader</source>
        <translation>El controlador JDBC no está en la ruta que tiene en el líder de Spark</translation>
    </message>
    <message>
        <source>The execution plan %1 does not fit the state that was saved for it</source>
        <translation>El plan de ejecución %1 no corresponde al estado que se guardó para él</translation>
    </message>
    <message>
        <source>The sender of index updates has died, so this server will stop storing events</source>
        <translation>El emisor de las actualizaciones del índice ha dejado de funcionar, por lo que este servidor dejará de almacenar eventos</translation>
    </message>
    <message>
        <source>Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan&apos;s folder in cep_persistence/M1234 on both receivers, and start the nodes</source>
        <translation>Desactive la persistencia del procesamiento de eventos en el plan y despliéguelo. O bien detenga todos los nodos, elimine la carpeta del plan de ejecución en cep_persistence/M1234 en ambos receptores e inicie los nodos</translation>
    </message>
    <message>
        <source>%1 would not start, because %2 has the line ends of Windows. Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>%1 no se iniciaría porque %2 tiene finales de línea de Windows. Convierta el archivo con dos2unix o cópielo de la distribución original</translation>
    </message>
    <message>
        <source>the passwords and the key that DAS Setup wrote are deleted, also in its backups</source>
        <translation>se eliminan las contraseñas y la clave que escribió DAS Setup, también en las copias de seguridad del nodo</translation>
    </message>
    <message>
        <source>its logs, its index and what it had before stay</source>
        <translation>se conservan sus logs, su índice y lo que tenía antes</translation>
    </message>
    <message>
        <source>%1 has arrived, but other users can access it.</source>
        <translation>%1 ha llegado, pero otros usuarios pueden acceder a él.</translation>
    </message>
    <message>
        <source>Choose both files of this cluster, because the password in %1 does not open %2</source>
        <translation>Elija los dos archivos de este clúster, porque la contraseña de %1 no abre %2</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password</source>
        <translation>Cambiar la contraseña del administrador</translation>
    </message>
    <message>
        <source>Then give it to each publisher that signs in with it.</source>
        <translation>Después, désela a cada publicador que inicie sesión con ella.</translation>
    </message>
    <message>
        <source>Failover time in seconds</source>
        <translation>Tiempo de conmutación en segundos</translation>
    </message>
    <message>
        <source>Correct these files, and repeat the command.</source>
        <translation>Corrija estos archivos y repita el comando.</translation>
    </message>
    <message>
        <source>it has reached its time limit</source>
        <translation>ha alcanzado su límite de tiempo</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>código de salida %1</translation>
    </message>
    <message>
        <source>This entry cannot be read, so its change and its steps are unknown.</source>
        <translation>Esta entrada no se puede leer, por lo que se desconocen su cambio y sus pasos.</translation>
    </message>
    <message>
        <source>An entry in the list of earlier sets cannot be read. The runbook names it, but not its steps.</source>
        <translation>Una entrada de la lista de conjuntos anteriores no se puede leer. El runbook la menciona, pero no sus pasos.</translation>
    </message>
    <message>
        <source>The file is %1.</source>
        <translation>El archivo es %1.</translation>
    </message>
    <message>
        <source>was written by a newer DAS Setup. Upgrade DAS Setup on this computer</source>
        <translation>fue escrito por un DAS Setup más reciente. Actualice DAS Setup en este equipo</translation>
    </message>
    <message>
        <source>Keep all events</source>
        <translation>Conservar todos los eventos</translation>
    </message>
    <message>
        <source>%1 is not a valid failover time</source>
        <translation>%1 no es un tiempo de conmutación válido</translation>
    </message>
    <message>
        <source>Enter a number from %1 to %2</source>
        <translation>Introduzca un número de %1 a %2</translation>
    </message>
    <message>
        <source>%1 is not a complete jar file</source>
        <translation>%1 no es un archivo jar completo</translation>
    </message>
    <message>
        <source>The servers could not load it. Its download may have been interrupted.</source>
        <translation>Los servidores no podrían cargarlo. Puede que su descarga se haya interrumpido.</translation>
    </message>
    <message>
        <source>Remove this value</source>
        <translation>Quitar este valor</translation>
    </message>
    <message>
        <source>%1 is not a number from %2 to %3</source>
        <translation>%1 no es un número de %2 a %3</translation>
    </message>
    <message>
        <source>Send the Subversion password over plain HTTP, without encryption?</source>
        <translation>¿Enviar la contraseña de Subversion por HTTP, sin cifrado?</translation>
    </message>
    <message>
        <source>The answer could not be saved: %1</source>
        <translation>No se pudo guardar la respuesta: %1</translation>
    </message>
    <message>
        <source>The cluster password was saved in %1.</source>
        <translation>La contraseña del clúster se guardó en %1.</translation>
    </message>
    <message>
        <source>Fetches the keystore, its password and the cluster password from a node over SSH, and saves them beside the plan</source>
        <translation>Obtiene de un nodo, por SSH, el keystore, su contraseña y la contraseña del clúster, y los guarda junto al plan</translation>
    </message>
    <message>
        <source>First enters in the plan the safe values that an older or imported cluster lacks</source>
        <translation>Primero introduce en el plan los valores seguros que le faltan a un clúster antiguo o importado</translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. If the cluster is deployed, fetch it with --from-nodes. Otherwise, set security/keystore to &quot;new&quot; to create a new key pair</source>
        <translation>El keystore del plan no existe. Si el clúster está desplegado, obténgalo con --from-nodes. Si no, ponga security/keystore en &quot;new&quot; para crear un par de claves nuevo</translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep %1 and %2 private, and back them up.</source>
        <translation>Se creó un par de claves y su keystore se introdujo en el plan. Mantenga %1 y %2 en privado y haga una copia de seguridad.</translation>
    </message>
    <message>
        <source>Run `das-setup keys` first, and use its files for each node. With --node, no key pair is created, because all nodes need the same one</source>
        <translation>Ejecute primero `das-setup keys` y use sus archivos para cada nodo. Con --node no se crea ningún par de claves, porque todos los nodos necesitan el mismo</translation>
    </message>
    <message>
        <source>Creates a keystore, its signing key and the certificate file for clients beside the plan, and enters the keystore in the plan. The first `bundle` or `deploy` does that too. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. That and the renewal of a self-signed certificate need Java&apos;s keytool.</source>
        <translation>Crea junto al plan un keystore, su clave de firma y el archivo de certificado para los clientes, e introduce el keystore en el plan. El primer `bundle` o `deploy` también lo hace. Si no hay contraseña para él, se genera una. Si el plan tiene un keystore, su clave nunca se reemplaza, pero un archivo PKCS12 se copia al formato JKS. Eso y la renovación de un certificado autofirmado necesitan el keytool de Java.</translation>
    </message>
    <message>
        <source>It has the same defaults as a new cluster in the window. Replace its addresses and hosts with your own.</source>
        <translation>Tiene los mismos valores predeterminados que un clúster nuevo en la ventana. Reemplace sus direcciones y hosts por los suyos.</translation>
    </message>
    <message>
        <source>The plan now records which passwords exist. Give your colleagues this version, so that they get no second ones.</source>
        <translation>El plan registra ahora qué contraseñas existen. Dé esta versión a sus colegas para que no reciban otras.</translation>
    </message>
    <message>
        <source>The certificate could not be created: %1</source>
        <translation>No se pudo crear el certificado: %1</translation>
    </message>
    <message>
        <source>The signing key is damaged. Restore it from your backup</source>
        <translation>La clave de firma está dañada. Restáurela desde su copia de seguridad</translation>
    </message>
    <message>
        <source>Admit only nodes with the cluster password</source>
        <translation>Admitir solo nodos con la contraseña del clúster</translation>
    </message>
    <message>
        <source>Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. Otherwise any host can join the cluster. All nodes must restart together.</source>
        <translation>Define groupPassword en axis2.xml y spark.authenticate en spark-defaults.conf. Si no, cualquier host puede unirse al clúster. Todos los nodos deben reiniciarse juntos.</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Contraseña del clúster</translation>
    </message>
    <message>
        <source>Close the page of Spark&apos;s application</source>
        <translation>Cerrar la página de la aplicación de Spark</translation>
    </message>
    <message>
        <source>Sets spark.ui.enabled in spark-defaults.conf. The page has no sign-in, and shows the keystore password.</source>
        <translation>Define spark.ui.enabled en spark-defaults.conf. La página no tiene inicio de sesión y muestra la contraseña del keystore.</translation>
    </message>
    <message>
        <source>Closing of Spark&apos;s page</source>
        <translation>Cierre de la página de Spark</translation>
    </message>
    <message>
        <source>Close the servers that the cluster does not use</source>
        <translation>Cerrar los servidores que el clúster no usa</translation>
    </message>
    <message>
        <source>Turns off Spark&apos;s REST server, and Hazelcast&apos;s HTTP and memcache interfaces. They have no sign-in.</source>
        <translation>Desactiva el servidor REST de Spark y las interfaces HTTP y memcache de Hazelcast. No tienen inicio de sesión.</translation>
    </message>
    <message>
        <source>Closing of unused servers</source>
        <translation>Cierre de servidores sin uso</translation>
    </message>
    <message>
        <source>Close remote JMX</source>
        <translation>Cerrar el JMX remoto</translation>
    </message>
    <message>
        <source>Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX.</source>
        <translation>Define StartRMIServer en jmx.xml. Desmarque esta casilla si su monitorización usa JMX.</translation>
    </message>
    <message>
        <source>Closing of remote JMX</source>
        <translation>Cierre del JMX remoto</translation>
    </message>
    <message>
        <source>Close plain HTTP to other hosts</source>
        <translation>Cerrar el HTTP sin cifrar a otros hosts</translation>
    </message>
    <message>
        <source>Sets the address of the HTTP connector in catalina-server.xml. Clear this box if a sender of events cannot use HTTPS.</source>
        <translation>Define la dirección del conector HTTP en catalina-server.xml. Desmarque esta casilla si un emisor de eventos no puede usar HTTPS.</translation>
    </message>
    <message>
        <source>Closing of plain HTTP</source>
        <translation>Cierre del HTTP sin cifrar</translation>
    </message>
    <message>
        <source>Hide logs and data from other users of the hosts</source>
        <translation>Ocultar registros y datos a otros usuarios de los hosts</translation>
    </message>
    <message>
        <source>Starts the servers with the umask 027. A program that collects the logs must then be in the group of the server&apos;s user.</source>
        <translation>Inicia los servidores con la umask 027. Un programa que recoja los registros debe estar entonces en el grupo del usuario del servidor.</translation>
    </message>
    <message>
        <source>Private logs and data</source>
        <translation>Registros y datos privados</translation>
    </message>
    <message>
        <source>%1 must have at least %2 characters</source>
        <translation>%1 debe tener al menos %2 caracteres</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet. Open the Review page, or run `das-setup keys`. If some nodes have it already, add --from-nodes</source>
        <translation>El par de claves del clúster aún no se ha creado. Abra la página Revisar o ejecute `das-setup keys`. Si algunos nodos ya lo tienen, añada --from-nodes</translation>
    </message>
    <message>
        <source>The cluster password changes.</source>
        <translation>La contraseña del clúster cambia.</translation>
    </message>
    <message>
        <source>These bundles have another cluster password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept cluster-password. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Estos paquetes tienen otra contraseña del clúster que los archivos o los paquetes anteriores de: %1. Si es lo que quiere, pida a sus administradores que instalen con --accept cluster-password. Si no, vuelva a crear los paquetes con la contraseña del clúster.</translation>
    </message>
    <message>
        <source>Change the cluster password, which needs a stop of all nodes?</source>
        <translation>¿Cambiar la contraseña del clúster, lo que exige detener todos los nodos?</translation>
    </message>
    <message>
        <source>The nodes have another cluster password than this computer, and keep theirs.</source>
        <translation>Los nodos tienen otra contraseña del clúster que este equipo, y conservan la suya.</translation>
    </message>
    <message>
        <source>%1 cannot encrypt on the nodes</source>
        <translation>%1 no puede cifrar en los nodos</translation>
    </message>
    <message>
        <source>It offers the node&apos;s key, which the server refuses. To keep this driver, remove sslMode from the URL parameters.</source>
        <translation>Ofrece la clave del nodo, que el servidor rechaza. Para conservar este controlador, quite sslMode de los parámetros de la URL.</translation>
    </message>
    <message>
        <source>This needs the keystore password.</source>
        <translation>Esto necesita la contraseña del keystore.</translation>
    </message>
    <message>
        <source>Spark&apos;s page shows the keystore password.</source>
        <translation>La página de Spark muestra la contraseña del keystore.</translation>
    </message>
    <message>
        <source>Unused servers answer without a sign-in.</source>
        <translation>Hay servidores sin uso que responden sin inicio de sesión.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark have no cluster password.</source>
        <translation>Hazelcast y Spark no tienen contraseña del clúster.</translation>
    </message>
    <message>
        <source>JMX is open to other hosts.</source>
        <translation>JMX está abierto a otros hosts.</translation>
    </message>
    <message>
        <source>Plain HTTP is open to other hosts.</source>
        <translation>El HTTP sin cifrar está abierto a otros hosts.</translation>
    </message>
    <message>
        <source>Other users of a host can read the logs and the data.</source>
        <translation>Otros usuarios de un host pueden leer los registros y los datos.</translation>
    </message>
    <message>
        <source>A receiver that systemd starts loses events.</source>
        <translation>Un receptor que inicia systemd pierde eventos.</translation>
    </message>
    <message>
        <source>The nodes have WSO2&apos;s published key.</source>
        <translation>Los nodos tienen la clave publicada de WSO2.</translation>
    </message>
    <message>
        <source>The cluster lacks safe values that a new one has</source>
        <translation>Al clúster le faltan valores seguros que tiene uno nuevo</translation>
    </message>
    <message>
        <source>Take all safe values</source>
        <translation>Aplicar todos los valores seguros</translation>
    </message>
    <message>
        <source>Add https://</source>
        <translation>Añadir https://</translation>
    </message>
    <message>
        <source>The Subversion password would be sent without encryption</source>
        <translation>La contraseña de Subversion se enviaría sin cifrar</translation>
    </message>
    <message>
        <source>%1 is too old for Connector/J 8. Without encryption, the nodes can use %2 and the URL parameters %3</source>
        <translation>%1 es demasiado antiguo para Connector/J 8. Sin cifrado, los nodos pueden usar %2 y los parámetros de URL %3</translation>
    </message>
    <message>
        <source>Not tested: the plan does not allow a password over plain HTTP</source>
        <translation>No probado: el plan no permite una contraseña por HTTP sin cifrar</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Introduzca la contraseña del clúster</translation>
    </message>
    <message>
        <source>The password with which the nodes sign in to each other</source>
        <translation>La contraseña con la que los nodos inician sesión entre sí</translation>
    </message>
    <message>
        <source>The plan was changed. Its next deployment corrects these faults:</source>
        <translation>Se cambió el plan. Su próximo despliegue corrige estos defectos:</translation>
    </message>
    <message>
        <source>%1 was missing, so another signing key was created. Back it up, or restore the earlier one and renew again, which spares the clients an import.</source>
        <translation>Faltaba %1, así que se creó otra clave de firma. Haga una copia de seguridad, o restaure la anterior y renueve de nuevo, lo que evita una importación a los clientes.</translation>
    </message>
    <message>
        <source>These bundles have another key or signer than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept key-change. Otherwise, create the bundles again with the cluster&apos;s keystore and signing key.</source>
        <translation>Estos paquetes tienen una clave o un firmante distintos de los de los archivos o los paquetes anteriores de: %1. Si es lo que desea, indique a sus administradores que instalen con --accept key-change. De lo contrario, vuelva a crear los paquetes con el keystore y la clave de firma del clúster.</translation>
    </message>
    <message>
        <source>The connection to MySQL is never encrypted. Connector/J 8 encrypts it.</source>
        <translation>La conexión con MySQL nunca se cifra. Connector/J 8 la cifra.</translation>
    </message>
    <message>
        <source>Correcting all of this needs one full stop. To enter the values in the plan file, run `das-setup check --make-safe`.</source>
        <translation>Corregir todo esto requiere una sola parada total. Para introducir los valores en el archivo del plan, ejecute `das-setup check --make-safe`.</translation>
    </message>
    <message>
        <source>The plan has no password %1. Did you mean %2?</source>
        <translation>El plan no tiene la contraseña %1. ¿Quiso decir %2?</translation>
    </message>
    <message>
        <source>remove the comment</source>
        <translation>quite el comentario</translation>
    </message>
    <message>
        <source>remove the comma before %1</source>
        <translation>quite la coma antes de %1</translation>
    </message>
    <message>
        <source>replace %1 with a straight quotation mark</source>
        <translation>sustituya %1 por una comilla recta</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>guarde el archivo como UTF-8</translation>
    </message>
    <message>
        <source>%1 is written as in SQL</source>
        <translation>%1 está escrito como en SQL</translation>
    </message>
    <message>
        <source>A comma does not separate URL parameters</source>
        <translation>Una coma no separa los parámetros de la URL</translation>
    </message>
    <message>
        <source>A value contains the invisible character U+%1</source>
        <translation>Un valor contiene el carácter invisible U+%1</translation>
    </message>
    <message>
        <source>%1 is a program, not the folder of a JDK</source>
        <translation>%1 es un programa, no la carpeta de un JDK</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or replace sslMode with useSSL=false in the JDBC URL</source>
        <translation>Compruebe el certificado del servidor y tls_version, o sustituya sslMode por useSSL=false en la URL JDBC</translation>
    </message>
    <message>
        <source>The files name no ZooKeeper quorum. Add hbase-site.xml.</source>
        <translation>Los archivos no indican ningún cuórum de ZooKeeper. Añada hbase-site.xml.</translation>
    </message>
    <message>
        <source>Takes the event store from Hadoop&apos;s site files, their folder or their zip</source>
        <translation>Toma el almacén de eventos de los archivos site de Hadoop, su carpeta o su zip</translation>
    </message>
    <message>
        <source>The file is a certificate or a key, and not a keystore. Put both into one with openssl pkcs12 -export</source>
        <translation>El archivo es un certificado o una clave, no un almacén de claves. Reúna ambos en uno con openssl pkcs12 -export</translation>
    </message>
    <message>
        <source>has more than %L1 characters</source>
        <translation>tiene más de %L1 caracteres</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a pool setting.</source>
        <translation>«%1» no es un ajuste del pool.</translation>
    </message>
    <message>
        <source>The value &quot;%1&quot; of %2 is not valid.</source>
        <translation>El valor «%1» de %2 no es válido.</translation>
    </message>
    <message>
        <source>The URL has no host, or no place for the name of a database</source>
        <translation>La URL no tiene host, o no tiene lugar para el nombre de una base de datos</translation>
    </message>
    <message>
        <source>Driver class</source>
        <translation>Clase del controlador</translation>
    </message>
    <message>
        <source>Sets driverClassName in every datasource of this connection.</source>
        <translation>Establece driverClassName en cada fuente de datos de esta conexión.</translation>
    </message>
    <message>
        <source>Sets these elements in every datasource of this connection. Enter each as name=value, separated by commas.</source>
        <translation>Establece estos elementos en cada fuente de datos de esta conexión. Introdúzcalos como nombre=valor, separados por comas.</translation>
    </message>
    <message>
        <source>Decides what happens to the dashboards and settings that a node has in its local registry.</source>
        <translation>Decide qué ocurre con los paneles y ajustes que un nodo tiene en su registro local.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>&amp;Cuórum de ZooKeeper</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas. Each may have a port.</source>
        <translation>Establece hbase.zookeeper.quorum en analytics-datasources.xml. Separe los hosts con comas. Cada uno puede tener un puerto.</translation>
    </message>
    <message>
        <source>ZooKeeper path</source>
        <translation>Ruta de ZooKeeper</translation>
    </message>
    <message>
        <source>Where HBase keeps its state in ZooKeeper, usually /hbase. Sets zookeeper.znode.parent in analytics-datasources.xml.</source>
        <translation>Dónde guarda HBase su estado en ZooKeeper, normalmente /hbase. Establece zookeeper.znode.parent en analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>Send the password without encryption</source>
        <translation>Enviar la contraseña sin cifrar</translation>
    </message>
    <message>
        <source>With an http:// URL, anybody on the network can read the password.</source>
        <translation>Con una URL http://, cualquiera en la red puede leer la contraseña.</translation>
    </message>
    <message>
        <source>is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml</source>
        <translation>está incompleto o no contiene core-site.xml, hdfs-site.xml ni hbase-site.xml</translation>
    </message>
    <message>
        <source>has more than %1 site files; choose those of one cluster</source>
        <translation>tiene más de %1 archivos site; elija los de un solo clúster</translation>
    </message>
    <message>
        <source>The text has more than %L1 characters.</source>
        <translation>El texto tiene más de %L1 caracteres.</translation>
    </message>
    <message>
        <source>A &lt;property&gt; in the text is incomplete. Copy the whole file.</source>
        <translation>Un &lt;property&gt; del texto está incompleto. Copie el archivo entero.</translation>
    </message>
    <message>
        <source>another %1 has a different %2; choose the files of one cluster</source>
        <translation>otro %1 tiene un valor distinto de %2; elija los archivos de un solo clúster</translation>
    </message>
    <message>
        <source>%1 uses %2, which these files do not define</source>
        <translation>%1 usa %2, que estos archivos no definen</translation>
    </message>
    <message>
        <source>%1 has too many variables, or refers to itself</source>
        <translation>%1 tiene demasiadas variables o se refiere a sí misma</translation>
    </message>
    <message>
        <source>is larger than 1 MB, so it is not a site file of Hadoop</source>
        <translation>ocupa más de 1 MB, por lo que no es un archivo site de Hadoop</translation>
    </message>
    <message>
        <source>is not a site file of Hadoop, such as hbase-site.xml</source>
        <translation>no es un archivo site de Hadoop, como hbase-site.xml</translation>
    </message>
    <message>
        <source>The files name neither a ZooKeeper quorum nor an HDFS. Ask for hbase-site.xml, core-site.xml and hdfs-site.xml.</source>
        <translation>Los archivos no indican ni un cuórum de ZooKeeper ni un HDFS. Pida hbase-site.xml, core-site.xml y hdfs-site.xml.</translation>
    </message>
    <message>
        <source>The files include %1, which was not read.</source>
        <translation>Los archivos incluyen %1, que no se leyó.</translation>
    </message>
    <message>
        <source>The quorum of these files is localhost, which works only on the host of HBase. Enter the name of that host.</source>
        <translation>El cuórum de estos archivos es localhost, que solo funciona en el host de HBase. Introduzca el nombre de ese host.</translation>
    </message>
    <message>
        <source>If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.</source>
        <translation>Si %1 es un nameservice, añada hdfs-site.xml, que indica sus NameNodes.</translation>
    </message>
    <message>
        <source>The text has no row with the name and the IP address of a host.</source>
        <translation>El texto no tiene ninguna fila con el nombre y la dirección IP de un host.</translation>
    </message>
    <message>
        <source>The text has no column with the names, addresses or roles of nodes.</source>
        <translation>El texto no tiene ninguna columna con nombres, direcciones o roles de nodos.</translation>
    </message>
    <message>
        <source>The table has several columns of addresses. Copy only the one at which the nodes reach each other, or give it the heading &quot;Address&quot;.</source>
        <translation>La tabla tiene varias columnas de direcciones. Copie solo aquella con la que se comunican los nodos, o póngale el encabezado «Address».</translation>
    </message>
    <message>
        <source>The table has more than %L1 rows.</source>
        <translation>La tabla tiene más de %L1 filas.</translation>
    </message>
    <message>
        <source>The table has more than %L1 columns.</source>
        <translation>La tabla tiene más de %L1 columnas.</translation>
    </message>
    <message>
        <source>is not a text file. Save it as CSV, or copy its cells</source>
        <translation>no es un archivo de texto. Guárdelo como CSV o copie sus celdas</translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>No se incorporó %n fila más.</numerusform>
            <numerusform>No se incorporaron otras %n filas.</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan replaces the local registries with the shared one. A server that has run without the shared registry then deletes its dashboards and settings, and no undo restores them. To keep them, change the registry mount on the Databases page (registry/mount).</source>
        <translation>El plan sustituye los registros locales por el compartido. Un servidor que haya funcionado sin el registro compartido elimina entonces sus paneles y ajustes, y deshacer no los restaura. Para conservarlos, cambie el montaje del registro en la página Bases de datos (registry/mount).</translation>
    </message>
    <message>
        <source>Enter each server as host or host:port</source>
        <translation>Introduzca cada servidor como host o host:puerto</translation>
    </message>
    <message>
        <source>Use %1 as the ZooKeeper path</source>
        <translation>Usar %1 como ruta de ZooKeeper</translation>
    </message>
    <message>
        <source>The URL contains a password</source>
        <translation>La URL contiene una contraseña</translation>
    </message>
    <message>
        <source>Move it to the field User</source>
        <translation>Moverlo al campo Usuario</translation>
    </message>
    <message>
        <source>Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp).</source>
        <translation>Use una URL https o acepte HTTP sin cifrar (deploymentSync/allowPlainHttp).</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper path that HBase uses</source>
        <translation>Introduzca la ruta de ZooKeeper que usa HBase</translation>
    </message>
    <message>
        <source>complete URL</source>
        <translation>URL completa</translation>
    </message>
    <message>
        <source>parameters</source>
        <translation>parámetros</translation>
    </message>
    <message>
        <source>server</source>
        <translation>servidor</translation>
    </message>
    <message>
        <source>Read from the pasted properties</source>
        <translation>Leído de las propiedades pegadas</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>Leído de %1</translation>
    </message>
    <message>
        <source>The files name no HDFS. Add core-site.xml.</source>
        <translation>Los archivos no indican ningún HDFS. Añada core-site.xml.</translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>%n nombre de host incorporado</numerusform>
            <numerusform>%n nombres de host incorporados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>%n fila incorporada</numerusform>
            <numerusform>%n filas incorporadas</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow HTTP</source>
        <translation>Permitir HTTP</translation>
    </message>
    <message>
        <source>Select the cell for this value.</source>
        <translation>Seleccione la celda para este valor.</translation>
    </message>
    <message>
        <source>The text has no URL for this page.</source>
        <translation>El texto no contiene ninguna URL para esta página.</translation>
    </message>
    <message>
        <source>The text has several URLs. Copy only one of them.</source>
        <translation>El texto contiene varias URL. Copie solo una.</translation>
    </message>
    <message>
        <source>These are no roles: %1.</source>
        <translation>No son roles: %1.</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>columna %1</translation>
    </message>
    <message>
        <source>Not taken: %1.</source>
        <translation>No incorporado: %1.</translation>
    </message>
    <message>
        <source>The database %1 was not taken, because the cluster needs several.</source>
        <translation>No se incorporó la base de datos %1, porque el clúster necesita varias.</translation>
    </message>
    <message>
        <source>The user %1 was not taken, because the cluster needs several.</source>
        <translation>No se incorporó el usuario %1, porque el clúster necesita varios.</translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>El cuórum tiene %n servidor y la ruta de ZooKeeper es %1.</numerusform>
            <numerusform>El cuórum tiene %n servidores y la ruta de ZooKeeper es %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Taken: %1</source>
        <translation>Incorporado: %1</translation>
    </message>
    <message>
        <source>The active master is %1, but the plan has %2</source>
        <translation>El maestro activo es %1, pero el plan indica %2</translation>
    </message>
    <message>
        <source>To enter the found values into the empty keys of the plan, repeat the command with --save.</source>
        <translation>Para introducir los valores encontrados en las claves vacías del plan, repita el comando con --save.</translation>
    </message>
    <message>
        <source>To use a found value, enter it under its key in the plan.</source>
        <translation>Para usar un valor encontrado, introdúzcalo con su clave en el plan.</translation>
    </message>
    <message>
        <source>Enters what the tests find, such as the servers of HBase, into the empty keys of a plan without bundles or a deployment</source>
        <translation>Introduce lo que encuentran las pruebas, como los servidores de HBase, en las claves vacías de un plan sin paquetes ni despliegue</translation>
    </message>
    <message>
        <source>Maven has failed: %1</source>
        <translation>Maven ha fallado: %1</translation>
    </message>
    <message>
        <source>The connection test finds these servers. The firewall rules and the host check use them, and no file of the product.</source>
        <translation>La prueba de conexión encuentra estos servidores. Los usan las reglas del cortafuegos y la comprobación de hosts, y ningún archivo del producto.</translation>
    </message>
    <message>
        <source>Backup masters</source>
        <translation>Maestros de reserva</translation>
    </message>
    <message>
        <source>The servers were restarted once, because they had created the same tables in HBase at the same time.</source>
        <translation>Los servidores se reiniciaron una vez, porque habían creado las mismas tablas en HBase al mismo tiempo.</translation>
    </message>
    <message>
        <source>Master not known yet</source>
        <translation>Maestro aún desconocido</translation>
    </message>
    <message>
        <source>The files ask for Kerberos, which DAS Setup does not set up or test.</source>
        <translation>Los archivos piden Kerberos, que DAS Setup no configura ni prueba.</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and must share this server.</source>
        <translation>Los nodos se ejecutan en varios hosts y deben compartir este servidor.</translation>
    </message>
    <message>
        <source>Enter the IP address, or a name without an underscore</source>
        <translation>Introduzca la dirección IP, o un nombre sin guion bajo</translation>
    </message>
    <message>
        <source>The client of HDFS refuses the underscore in %1</source>
        <translation>El cliente de HDFS rechaza el guion bajo de %1</translation>
    </message>
    <message>
        <source>%1 has the host name %2, which leads to %3</source>
        <translation>%1 tiene el nombre de host %2, que lleva a %3</translation>
    </message>
    <message>
        <source>That is its address under Host names. A name can have only one address.</source>
        <translation>Esa es su dirección en Nombres de host. Un nombre solo puede tener una dirección.</translation>
    </message>
    <message>
        <source>Write {database} in place of the name in the URL</source>
        <translation>Escriba {database} en lugar del nombre en la URL</translation>
    </message>
    <message>
        <source>The name %1 is too long for some versions of %2</source>
        <translation>El nombre %1 es demasiado largo para algunas versiones de %2</translation>
    </message>
    <message>
        <source>The name %1 is too long for %2</source>
        <translation>El nombre %1 es demasiado largo para %2</translation>
    </message>
    <message>
        <source>The limit is %1 characters.</source>
        <translation>El límite es de %1 caracteres.</translation>
    </message>
    <message>
        <source>Enter a shorter name</source>
        <translation>Introduzca un nombre más corto</translation>
    </message>
    <message>
        <source>Use only letters, digits, underscores, hyphens and $.</source>
        <translation>Use solo letras, dígitos, guiones bajos, guiones y $.</translation>
    </message>
    <message>
        <source>Use only letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Use solo letras, dígitos, puntos, guiones bajos y guiones. Empiece con una letra o un dígito.</translation>
    </message>
    <message>
        <source>ZooKeeper refuses the path %1</source>
        <translation>ZooKeeper rechaza la ruta %1</translation>
    </message>
    <message>
        <source>Only the driver finds the port of a named instance</source>
        <translation>Solo el controlador encuentra el puerto de una instancia con nombre</translation>
    </message>
    <message>
        <source>Check the name of the instance, and that SQL Server Browser responds at the UDP port 1434</source>
        <translation>Compruebe el nombre de la instancia, y que SQL Server Browser responde en el puerto UDP 1434</translation>
    </message>
    <message>
        <source>These databases are missing, or closed to this user: %1</source>
        <translation>Estas bases de datos faltan, o están cerradas a este usuario: %1</translation>
    </message>
    <message>
        <source>An administrator must create them with SQL</source>
        <translation>Un administrador debe crearlas con SQL</translation>
    </message>
    <message>
        <source>The plan lacks these servers: %1</source>
        <translation>Al plan le faltan estos servidores: %1</translation>
    </message>
    <message>
        <source>The firewall rules come from the plan</source>
        <translation>Las reglas del cortafuegos provienen del plan</translation>
    </message>
    <message>
        <source>Enter in the plan</source>
        <translation>Introducir en el plan</translation>
    </message>
    <message>
        <source>Require TLS</source>
        <translation>Exigir TLS</translation>
    </message>
    <message>
        <source>The driver has used TLS, but would also connect without it.</source>
        <translation>El controlador ha usado TLS, pero también se conectaría sin él.</translation>
    </message>
    <message>
        <source>User who runs the servers</source>
        <translation>Usuario que ejecuta los servidores</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>DAS Setup does not set up or test Kerberos</source>
        <translation>DAS Setup no configura ni prueba Kerberos</translation>
    </message>
    <message>
        <source>DAS is known to work with HBase 1.1.2 to 2.6</source>
        <translation>Se sabe que DAS funciona con HBase 1.1.2 a 2.6</translation>
    </message>
    <message>
        <source>DAS is known to work with Hadoop 2.6.0 to 3</source>
        <translation>Se sabe que DAS funciona con Hadoop 2.6.0 a 3</translation>
    </message>
    <message>
        <source>Every user can write to %1</source>
        <translation>Todos los usuarios pueden escribir en %1</translation>
    </message>
    <message>
        <source>As the superuser of HDFS, give the folder to the user who runs the servers: %1</source>
        <translation>Como superusuario de HDFS, dé la carpeta al usuario que ejecuta los servidores: %1</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 is read-only, because it has no quorum</source>
        <translation>El servidor de ZooKeeper %1 es de solo lectura, porque no tiene cuórum</translation>
    </message>
    <message>
        <source>The time zone of the nodes&apos; hosts was not tried</source>
        <translation>No se probó la zona horaria de los hosts de los nodos</translation>
    </message>
    <message>
        <source>The password has expired. Ask the database administrator for a new one</source>
        <translation>La contraseña ha caducado. Pida una nueva al administrador de la base de datos</translation>
    </message>
    <message>
        <source>Check the service name or the SID. `lsnrctl services` lists them on the server</source>
        <translation>Compruebe el nombre del servicio o el SID. `lsnrctl services` los muestra en el servidor</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give the nodes a time zone with a current name</source>
        <translation>Instale tzdata-legacy en el servidor de la base de datos, o dé a los nodos una zona horaria con un nombre actual</translation>
    </message>
    <message>
        <source>These names lead to a loopback address on this computer: %1</source>
        <translation>Estos nombres llevan a una dirección de bucle local en este equipo: %1</translation>
    </message>
    <message>
        <source>A node on another host cannot reach a server that listens only there. Give that host its real address in its own /etc/hosts, and under Host names</source>
        <translation>Un nodo de otro host no puede alcanzar un servidor que solo escucha ahí. Dé a ese host su dirección real en su propio /etc/hosts y en Nombres de host</translation>
    </message>
    <message>
        <source>These names come from the hosts file of this computer: %1</source>
        <translation>Estos nombres provienen del archivo hosts de este equipo: %1</translation>
    </message>
    <message>
        <source>The nodes do not have that file, so the plan needs the addresses</source>
        <translation>Los nodos no tienen ese archivo, así que el plan necesita las direcciones</translation>
    </message>
    <message>
        <source>The user may commit. The repository&apos;s hooks were not tried</source>
        <translation>El usuario puede confirmar cambios. No se probaron los hooks del repositorio</translation>
    </message>
    <message>
        <source>Region server</source>
        <translation>Servidor de regiones</translation>
    </message>
    <message>
        <source>Restart all nodes together, before publishers connect</source>
        <translation>Reinicie todos los nodos a la vez, antes de que se conecten los publicadores</translation>
    </message>
    <message>
        <source>The events of %1 are not stored, because two nodes have created its table at the same time</source>
        <translation>Los eventos de %1 no se almacenan, porque dos nodos han creado su tabla al mismo tiempo</translation>
    </message>
    <message>
        <source>Shows the change and its steps, and creates nothing</source>
        <translation>Muestra el cambio y sus pasos, y no crea nada</translation>
    </message>
    <message>
        <source>Adds the new rules now, and removes the old ones after the last step.</source>
        <translation>Añade ahora las reglas nuevas, y quita las antiguas tras el último paso.</translation>
    </message>
    <message>
        <source>Stop sending, and let the publishers empty their queues.</source>
        <translation>Dejen de enviar, y esperen a que los publicadores vacíen sus colas.</translation>
    </message>
    <message>
        <source>The receivers get other addresses, so queued events would never arrive.</source>
        <translation>Los receptores reciben otras direcciones, así que los eventos en cola nunca llegarían.</translation>
    </message>
    <message>
        <source>The copy can take longer than those queues last.</source>
        <translation>La copia puede tardar más de lo que aguantan esas colas.</translation>
    </message>
    <message>
        <source>Save the events and results</source>
        <translation>Guardar los eventos y los resultados</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh with the previous files of one node, as &quot;From one server to a cluster&quot; in the guide shows.</source>
        <translation>Ejecute bin/analytics-backup.sh con los archivos anteriores de un nodo, como muestra «From one server to a cluster» en la guía.</translation>
    </message>
    <message>
        <source>Restore the events and results</source>
        <translation>Restaurar los eventos y los resultados</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh again. Without that, the new store is empty.</source>
        <translation>Ejecute de nuevo bin/analytics-backup.sh. Sin eso, el nuevo almacén está vacío.</translation>
    </message>
    <message>
        <source>Resume sending.</source>
        <translation>Reanuden el envío.</translation>
    </message>
    <message>
        <source>Copies all tables of %1 to %2.</source>
        <translation>Copia todas las tablas de %1 a %2.</translation>
    </message>
    <message>
        <source>Without a copy, the nodes start with empty databases.</source>
        <translation>Sin una copia, los nodos arrancan con bases de datos vacías.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password.</source>
        <translation>Da la nueva contraseña al usuario de los nodos.</translation>
    </message>
    <message>
        <source>Copies all tables of the cluster to the new HBase. Most begin with ANX or IDX.</source>
        <translation>Copia todas las tablas del clúster al nuevo HBase. La mayoría empieza por ANX o IDX.</translation>
    </message>
    <message>
        <source>Copies the folder /_data to the new HDFS.</source>
        <translation>Copia la carpeta /_data al nuevo HDFS.</translation>
    </message>
    <message>
        <source>Pause before the event ports close. Afterwards, enter the previous receiver URL.</source>
        <translation>Hagan una pausa antes de que se cierren los puertos de eventos. Después, introduzcan la URL anterior de los receptores.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the previous password, while all nodes are stopped.</source>
        <translation>Da la contraseña anterior al usuario de los nodos, mientras todos los nodos están detenidos.</translation>
    </message>
    <message>
        <source>Nothing is copied back</source>
        <translation>No se copia nada de vuelta</translation>
    </message>
    <message>
        <source>The old stores are untouched, and lack what was written since the change.</source>
        <translation>Los almacenes antiguos están intactos, y les falta lo que se escribió desde el cambio.</translation>
    </message>
    <message>
        <source>The server gets the new password in the pause.</source>
        <translation>El servidor recibe la nueva contraseña durante la pausa.</translation>
    </message>
    <message>
        <source>The bundles in this folder are for %1, and their nodes would refuse those for %2. Another version is a new cluster, so choose another folder</source>
        <translation>Los paquetes de esta carpeta son para %1, y sus nodos rechazarían los de %2. Otra versión es un clúster nuevo, así que elija otra carpeta</translation>
    </message>
    <message>
        <source>To restart a running node, follow its das-setup-backup/UNDO.txt.</source>
        <translation>Para reiniciar un nodo en marcha, siga su das-setup-backup/UNDO.txt.</translation>
    </message>
    <message>
        <source>%1 does not take the new password yet</source>
        <translation>%1 aún no acepta la nueva contraseña</translation>
    </message>
    <message>
        <source>Have it changed there only when all nodes have stopped.</source>
        <translation>Pida que se cambie allí solo cuando todos los nodos estén detenidos.</translation>
    </message>
    <message>
        <source>Copies the moved databases with %1, while all nodes are stopped.</source>
        <translation>Copia con %1 las bases de datos trasladadas, mientras todos los nodos están detenidos.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password, while all nodes are stopped. A running node would accept events and lose them.</source>
        <translation>Da la nueva contraseña al usuario de los nodos, mientras todos los nodos están detenidos. Un nodo en marcha aceptaría eventos y los perdería.</translation>
    </message>
    <message>
        <source>The old databases stay untouched. Their data is missing until somebody copies it.</source>
        <translation>Las bases de datos antiguas quedan intactas. Sus datos faltan hasta que alguien los copie.</translation>
    </message>
    <message>
        <source>To name the change and its steps, pass any zip of the last set with --previous.</source>
        <translation>Para conocer el cambio y sus pasos, pase cualquier zip del último conjunto con --previous.</translation>
    </message>
    <message>
        <source>Any zip of the last set, if the output folder does not have that set</source>
        <translation>Cualquier zip del último conjunto, si la carpeta de salida no tiene ese conjunto</translation>
    </message>
    <message>
        <source>Why the change is made, such as a ticket. The history keeps it</source>
        <translation>El motivo del cambio, como un ticket. El historial lo conserva</translation>
    </message>
    <message>
        <source>--reason: use at most %1 characters</source>
        <translation>--reason: use como máximo %1 caracteres</translation>
    </message>
    <message>
        <source>Set %1 in the plan, so that your colleagues do not take the cluster for a new one. The plan could not be saved: %2</source>
        <translation>Establezca %1 en el plan, para que sus colegas no tomen el clúster por uno nuevo. No se pudo guardar el plan: %2</translation>
    </message>
    <message>
        <source>Node name</source>
        <translation>Nombre del nodo</translation>
    </message>
    <message>
        <source>All servers have stopped. The publishers queue their events until this is done:</source>
        <translation>Todos los servidores se han detenido. Los publicadores ponen en cola sus eventos hasta que se haga esto:</translation>
    </message>
    <message>
        <source>The nodes need the previous password again. Does the server have it now?</source>
        <translation>Los nodos necesitan de nuevo la contraseña anterior. ¿La tiene ya el servidor?</translation>
    </message>
    <message>
        <source>waits for the password</source>
        <translation>espera la contraseña</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the servers start anyway, and may fail.</source>
        <translation>¿Está hecho? De lo contrario, los servidores se inician de todos modos y pueden fallar.</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the nodes start with their previous files.</source>
        <translation>¿Está hecho? De lo contrario, los nodos se inician con sus archivos anteriores.</translation>
    </message>
    <message>
        <source>The new password was not set on its server</source>
        <translation>La nueva contraseña no se estableció en su servidor</translation>
    </message>
    <message>
        <source>Do not change the password on its server yet. The run waits for that when all servers have stopped.</source>
        <translation>No cambie todavía la contraseña en su servidor. La ejecución espera a ello cuando todos los servidores se han detenido.</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Nuevo</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Cambiado</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>Todo el clúster</translation>
    </message>
    <message>
        <source>The last set of bundles was not known, so any setting may change.</source>
        <translation>No se conocía el último conjunto de paquetes, así que cualquier ajuste puede cambiar.</translation>
    </message>
    <message>
        <source>%1.zip goes to the folder of %2, whose service keeps its name.</source>
        <translation>%1.zip va a la carpeta de %2, cuyo servicio conserva su nombre.</translation>
    </message>
    <message>
        <source>A node may ask for %1.</source>
        <translation>Un nodo puede pedir %1.</translation>
    </message>
    <message>
        <source>Find out what changes</source>
        <translation>Averiguar qué cambia</translation>
    </message>
    <message>
        <source>One administrator runs &quot;install --check&quot; with the new zip. If it names a password, a certificate, a database, an address or a port, these steps can lose events or data. Then create the bundles again, with a zip of the last set.</source>
        <translation>Un administrador ejecuta &quot;install --check&quot; con el nuevo zip. Si nombra una contraseña, un certificado, una base de datos, una dirección o un puerto, estos pasos pueden perder eventos o datos. En ese caso, cree de nuevo los paquetes con un zip del último conjunto.</translation>
    </message>
    <message>
        <source>The pause begins.</source>
        <translation>Comienza la pausa.</translation>
    </message>
    <message>
        <source>The pause ends.</source>
        <translation>Termina la pausa.</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Motivo: %1</translation>
    </message>
    <message>
        <source>This is no node bundle. Choose one of the zips that the nodes last got</source>
        <translation>Esto no es un paquete de nodo. Elija uno de los últimos zips que recibieron los nodos</translation>
    </message>
    <message>
        <source>This is a bundle of another cluster. Choose one of the zips that the nodes last got</source>
        <translation>Este es un paquete de otro clúster. Elija uno de los últimos zips que recibieron los nodos</translation>
    </message>
    <message>
        <source>This bundle fits no node of the plan. Choose that of another node</source>
        <translation>Este paquete no corresponde a ningún nodo del plan. Elija el de otro nodo</translation>
    </message>
    <message>
        <source>Running nodes lose events once their password changes on the server. Check the password. To change it in the pause, deploy on a terminal or in the window, and without a new node</source>
        <translation>Los nodos en ejecución pierden eventos en cuanto su contraseña cambia en el servidor. Compruebe la contraseña. Para cambiarla en la pausa, despliegue en un terminal o en la ventana, y sin un nodo nuevo</translation>
    </message>
    <message>
        <source>No</source>
        <translation>No</translation>
    </message>
    <message>
        <source>Until you answer, the script is on this computer: %1</source>
        <translation>Hasta que responda, el script está en este equipo: %1</translation>
    </message>
    <message>
        <source>waits for the copy</source>
        <translation>espera la copia</translation>
    </message>
    <message>
        <source>Are the publishers paused?</source>
        <translation>¿Están pausados los publicadores?</translation>
    </message>
    <message>
        <source>Before you confirm. %1</source>
        <translation>Antes de confirmar. %1</translation>
    </message>
    <message>
        <source>In the pause. %1</source>
        <translation>Durante la pausa. %1</translation>
    </message>
    <message>
        <source>The publishers are paused.</source>
        <translation>Los publicadores están pausados.</translation>
    </message>
    <message>
        <source>A server that has run gets other databases, and shows only the events, users and dashboards that are copied there. The section &quot;Move a database&quot; of the guide has the steps.</source>
        <translation>Un servidor que ya se ejecutó recibe otras bases de datos, y solo muestra los eventos, usuarios y paneles que se copien allí. La sección «Move a database» de la guía tiene los pasos.</translation>
    </message>
    <message>
        <source>Switch to the other databases?</source>
        <translation>¿Cambiar a las otras bases de datos?</translation>
    </message>
    <message>
        <source>Switch to the other databases</source>
        <translation>Cambiar a las otras bases de datos</translation>
    </message>
    <message>
        <source>Gets the new password later</source>
        <translation>Nueva contraseña pendiente</translation>
    </message>
    <message>
        <source>--view: use roles or network</source>
        <translation>--view: use roles o network</translation>
    </message>
    <message>
        <source>--out: this command cannot create a .%1 file. Use a name that ends in .svg or .html. The window can export PNG too</source>
        <translation>--out: este comando no puede crear un archivo .%1. Use un nombre que termine en .svg o .html. La ventana también puede exportar PNG</translation>
    </message>
    <message>
        <source>--previous: use a name that ends in .html for --out. Only that page shows a change</source>
        <translation>--previous: use para --out un nombre que termine en .html. Solo esa página muestra un cambio</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file, or exports a page for a review</source>
        <translation>Dibuja el clúster como archivo SVG, o exporta una página para una revisión</translation>
    </message>
    <message>
        <source>The page has both drawings, the connections, the failures of hosts, the protection, the open issues and the change. It needs no password, pack or key, and contains none.</source>
        <translation>La página tiene ambos dibujos, las conexiones, los fallos de hosts, la protección, los problemas abiertos y el cambio. No necesita ni contiene contraseñas, paquete o clave.</translation>
    </message>
    <message>
        <source>The file to create, whose name ends in .svg or .html</source>
        <translation>El archivo que se crea, cuyo nombre termina en .svg o .html</translation>
    </message>
    <message>
        <source>The drawing in an SVG file: roles or network</source>
        <translation>El dibujo de un archivo SVG: roles o network</translation>
    </message>
    <message>
        <source>Any zip of the last set, so that the page shows the change</source>
        <translation>Cualquier zip del último conjunto, para que la página muestre el cambio</translation>
    </message>
    <message>
        <source>Other addresses</source>
        <translation>Otras direcciones</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>Hosts: %1</translation>
    </message>
    <message>
        <source>to all nodes</source>
        <translation>a todos los nodos</translation>
    </message>
    <message>
        <source>to the receivers</source>
        <translation>a los receptores</translation>
    </message>
    <message>
        <source>Among the nodes, not encrypted</source>
        <translation>Entre los nodos, sin cifrar</translation>
    </message>
    <message>
        <source>Keep closed</source>
        <translation>Mantener cerrados</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>desconocido</translation>
    </message>
    <message>
        <source>encryption not known</source>
        <translation>cifrado desconocido</translation>
    </message>
    <message>
        <source>All nodes run on %1</source>
        <translation>Todos los nodos se ejecutan en %1</translation>
    </message>
    <message>
        <source>That suits a trial. The whole cluster stops with this host.</source>
        <translation>Sirve para una prueba. Todo el clúster se detiene con este host.</translation>
    </message>
    <message>
        <source>For production, give each node its own host</source>
        <translation>Para producción, dé a cada nodo su propio host</translation>
    </message>
    <message>
        <source>%1 share one host</source>
        <translation>%1 comparten un host</translation>
    </message>
    <message>
        <source>No other node has their role, so none can take over if %1 fails.</source>
        <translation>Ningún otro nodo tiene su rol, así que ninguno puede sustituirlos si %1 falla.</translation>
    </message>
    <message>
        <source>Give %1 another host</source>
        <translation>Dé a %1 otro host</translation>
    </message>
    <message>
        <source>%1 is on the host of %2</source>
        <translation>%1 está en el host de %2</translation>
    </message>
    <message>
        <source>If %1 fails, the other nodes lose this server too.</source>
        <translation>Si %1 falla, los otros nodos pierden también este servidor.</translation>
    </message>
    <message>
        <source>Check the address, or give the server its own host</source>
        <translation>Compruebe la dirección, o dé al servidor su propio host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address</source>
        <translation>%1 y %2 tienen la misma dirección</translation>
    </message>
    <message>
        <source>If they are two hosts, the nodes never reach one of them. Otherwise both stop together.</source>
        <translation>Si son dos hosts, los nodos nunca llegan a uno de ellos. Si no, ambos se detienen juntos.</translation>
    </message>
    <message>
        <source>Check the address of %1</source>
        <translation>Compruebe la dirección de %1</translation>
    </message>
    <message>
        <source>%1 has %2, and %3 has %4.</source>
        <translation>%1 tiene %2, y %3 tiene %4.</translation>
    </message>
    <message>
        <source>Check both values</source>
        <translation>Compruebe ambos valores</translation>
    </message>
    <message>
        <source>No event is received.</source>
        <translation>No se recibe ningún evento.</translation>
    </message>
    <message>
        <source>No event is stored or read.</source>
        <translation>No se guarda ni se lee ningún evento.</translation>
    </message>
    <message>
        <source>Searches do not work.</source>
        <translation>Las búsquedas no funcionan.</translation>
    </message>
    <message>
        <source>Searches can miss events, without an error.</source>
        <translation>Las búsquedas pueden omitir eventos, sin error.</translation>
    </message>
    <message>
        <source>Spark computes no summaries.</source>
        <translation>Spark no calcula resúmenes.</translation>
    </message>
    <message>
        <source>Nobody can open the dashboards.</source>
        <translation>Nadie puede abrir los paneles.</translation>
    </message>
    <message>
        <source>Nobody can sign in, and no node can start.</source>
        <translation>Nadie puede iniciar sesión, y ningún nodo puede arrancar.</translation>
    </message>
    <message>
        <source>No summary is stored or shown.</source>
        <translation>No se guarda ni se muestra ningún resumen.</translation>
    </message>
    <message>
        <source>Its databases are unavailable, and the nodes may fail to start.</source>
        <translation>Sus bases de datos no están disponibles, y los nodos pueden no arrancar.</translation>
    </message>
    <message>
        <source>HBase creates no table, and replaces no region server.</source>
        <translation>HBase no crea tablas ni sustituye servidores de regiones.</translation>
    </message>
    <message>
        <source>HDFS opens no file, which soon stops the event store and the index.</source>
        <translation>HDFS no abre archivos, lo que pronto detiene el almacén de eventos y el índice.</translation>
    </message>
    <message>
        <source>Changed artifacts are not distributed.</source>
        <translation>Los artefactos modificados no se distribuyen.</translation>
    </message>
    <message>
        <source>Any host</source>
        <translation>Cualquier host</translation>
    </message>
    <message>
        <source>Any other host</source>
        <translation>Cualquier otro host</translation>
    </message>
    <message>
        <source>Its peers take over. Some events can be lost, or be missing from searches.</source>
        <translation>Los demás lo sustituyen. Algunos eventos pueden perderse o faltar en las búsquedas.</translation>
    </message>
    <message>
        <source>The nodes keep their key</source>
        <translation>Los nodos conservan su clave</translation>
    </message>
    <message>
        <source>The plan does not show which key that is.</source>
        <translation>El plan no muestra qué clave es.</translation>
    </message>
    <message>
        <source>WSO2&apos;s published key</source>
        <translation>Clave publicada de WSO2</translation>
    </message>
    <message>
        <source>Anyone can pose as a node.</source>
        <translation>Cualquiera puede hacerse pasar por un nodo.</translation>
    </message>
    <message>
        <source>Create an own key</source>
        <translation>Crear una clave propia</translation>
    </message>
    <message>
        <source>Own key</source>
        <translation>Clave propia</translation>
    </message>
    <message>
        <source>Its expiry is not known without the keystore.</source>
        <translation>Sin el keystore no se conoce su caducidad.</translation>
    </message>
    <message>
        <source>It is still to be created, so its expiry is not known.</source>
        <translation>Aún debe crearse, así que no se conoce su caducidad.</translation>
    </message>
    <message>
        <source>Its certificate ends on %1.</source>
        <translation>Su certificado caduca el %1.</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>Renovar el certificado</translation>
    </message>
    <message>
        <source>Own administrator&apos;s password</source>
        <translation>Contraseña de administrador propia</translation>
    </message>
    <message>
        <source>The nodes keep their administrator&apos;s password</source>
        <translation>Los nodos conservan su contraseña de administrador</translation>
    </message>
    <message>
        <source>The plan does not show whether it is WSO2&apos;s.</source>
        <translation>El plan no muestra si es la de WSO2.</translation>
    </message>
    <message>
        <source>The administrator&apos;s password is &quot;admin&quot;</source>
        <translation>La contraseña del administrador es «admin»</translation>
    </message>
    <message>
        <source>Use an own password</source>
        <translation>Usar una contraseña propia</translation>
    </message>
    <message>
        <source>%1 is not encrypted</source>
        <translation>%1 no está cifrado</translation>
    </message>
    <message>
        <source>%1 may be unencrypted</source>
        <translation>%1 puede no estar cifrado</translation>
    </message>
    <message>
        <source>Enter an HTTPS URL</source>
        <translation>Introducir una URL HTTPS</translation>
    </message>
    <message>
        <source>Events are not encrypted</source>
        <translation>Los eventos no están cifrados</translation>
    </message>
    <message>
        <source>Only the publishers&apos; sign-in is.</source>
        <translation>Solo se cifra el inicio de sesión de los publicadores.</translation>
    </message>
    <message>
        <source>Unused ports are open</source>
        <translation>Hay puertos sin uso abiertos</translation>
    </message>
    <message>
        <source>A firewall must keep them closed.</source>
        <translation>Un cortafuegos debe mantenerlos cerrados.</translation>
    </message>
    <message>
        <source>Review the safe values</source>
        <translation>Revisar los valores seguros</translation>
    </message>
    <message>
        <source>Traffic among the nodes is not encrypted</source>
        <translation>El tráfico entre los nodos no está cifrado</translation>
    </message>
    <message>
        <source>The plan sets no cluster password.</source>
        <translation>El plan no establece una contraseña del clúster.</translation>
    </message>
    <message>
        <source>Zips and backups have those files too. The sender has the passwords in a keyring or a secrets file.</source>
        <translation>Los zips y las copias de seguridad también tienen esos archivos. El remitente tiene las contraseñas en un llavero o un archivo de secretos.</translation>
    </message>
    <message>
        <source>The nodes have Secure Vault</source>
        <translation>Los nodos tienen Secure Vault</translation>
    </message>
    <message>
        <source>A password that is not in it is plain text in their files.</source>
        <translation>Una contraseña que no esté en él figura en texto claro en sus archivos.</translation>
    </message>
    <message>
        <source>Passwords are plain text in the files of each node</source>
        <translation>Las contraseñas están en texto claro en los archivos de cada nodo</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>cifrado</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>sin cifrar</translation>
    </message>
    <message>
        <source>to the dashboards through %1:%2</source>
        <translation>a los paneles a través de %1:%2</translation>
    </message>
    <message>
        <source>An arrow points from the side that connects.</source>
        <translation>Una flecha parte del lado que se conecta.</translation>
    </message>
    <message>
        <source>%1 and %2 seem to have swapped a value</source>
        <translation>%1 y %2 parecen tener un valor intercambiado</translation>
    </message>
    <message>
        <source>Spark stops if all its masters happen to run here.</source>
        <translation>Spark se detiene si todos sus maestros se ejecutan aquí.</translation>
    </message>
    <message>
        <source>The plan lacks the hosts of some servers.</source>
        <translation>Al plan le faltan los hosts de algunos servidores.</translation>
    </message>
    <message>
        <source>The plan does not show whether the database hosts replicate.</source>
        <translation>El plan no muestra si los hosts de la base de datos se replican.</translation>
    </message>
    <message>
        <source>Its server or its driver decides that.</source>
        <translation>Lo decide su servidor o su controlador.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark ask for a password, but the HA mode has none.</source>
        <translation>Hazelcast y Spark piden una contraseña, pero el modo HA no tiene ninguna.</translation>
    </message>
    <message>
        <source>The copy of the data was not confirmed</source>
        <translation>No se confirmó la copia de los datos</translation>
    </message>
    <message>
        <source>Enter your own addresses in that plan.</source>
        <translation>Introduzca sus propias direcciones en ese plan.</translation>
    </message>
    <message>
        <source>--like: add --name with the name of the new cluster</source>
        <translation>--like: añada --name con el nombre del nuevo clúster</translation>
    </message>
    <message>
        <source>--name: choose another name, because both clusters would have %1</source>
        <translation>--name: elija otro nombre, porque ambos clústeres tendrían %1</translation>
    </message>
    <message>
        <source>Enter the ip of each node in the new plan. Its first bundles or deployment create its own passwords and key.</source>
        <translation>Introduzca la ip de cada nodo en el nuevo plan. Sus primeros paquetes o su primer despliegue crean sus propias contraseñas y su clave.</translation>
    </message>
    <message>
        <source>Keeps the product, the roles, the services and the tuning of this plan, for a second cluster that shares no data or secret with it</source>
        <translation>Conserva el producto, los roles, los servicios y los ajustes de este plan, para un segundo clúster que no comparte datos ni secretos con él</translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Ask whoever has created it, and use --secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option --like of the command sample</source>
        <translation>Falta %1, y el clúster ya tiene una. Pregunte a quien la creó y use --secrets FILE o %3, o restaure %2. Para un clúster nuevo, cree su plan con la opción --like del comando sample</translation>
    </message>
    <message>
        <source>No bundle carries these files, which were added to the unpacked product pack or edited there: %1. Give them to the nodes&apos; administrators yourself.</source>
        <translation>Ningún paquete lleva estos archivos, que se añadieron a la distribución descomprimida o se editaron allí: %1. Entréguelos usted a los administradores de los nodos.</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the database %2 too</source>
        <translation>Otro clúster, %1, también tiene la base de datos %2</translation>
    </message>
    <message>
        <source>Each cluster would read and change the data of the other.</source>
        <translation>Cada clúster leería y cambiaría los datos del otro.</translation>
    </message>
    <message>
        <source>Enter another name for this database</source>
        <translation>Introduzca otro nombre para esta base de datos</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the user database %2 too</source>
        <translation>Otro clúster, %1, también tiene la base de datos de usuarios %2</translation>
    </message>
    <message>
        <source>Both clusters have the same users, and the administrator password of the one that starts first.</source>
        <translation>Ambos clústeres tienen los mismos usuarios, y la contraseña de administrador del que arranque primero.</translation>
    </message>
    <message>
        <source>Unless you intend that, enter another name for this database</source>
        <translation>Si no es lo que desea, introduzca otro nombre para esta base de datos</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the HBase of %2 too</source>
        <translation>Otro clúster, %1, también tiene el HBase de %2</translation>
    </message>
    <message>
        <source>The names of the tables are fixed, so the events of both clusters would mix.</source>
        <translation>Los nombres de las tablas son fijos, así que los eventos de ambos clústeres se mezclarían.</translation>
    </message>
    <message>
        <source>Enter another HBase, or store the events in a database</source>
        <translation>Introduzca otro HBase, o guarde los eventos en una base de datos</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the file system %2 too</source>
        <translation>Otro clúster, %1, también tiene el sistema de archivos %2</translation>
    </message>
    <message>
        <source>Both clusters would write their search index into the same folder.</source>
        <translation>Ambos clústeres escribirían su índice de búsqueda en la misma carpeta.</translation>
    </message>
    <message>
        <source>Enter another HDFS, or store the events in a database</source>
        <translation>Introduzca otro HDFS, o guarde los eventos en una base de datos</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the Subversion folder %2 too</source>
        <translation>Otro clúster, %1, también tiene la carpeta de Subversion %2</translation>
    </message>
    <message>
        <source>Each cluster would run the artifacts of the other.</source>
        <translation>Cada clúster ejecutaría los artefactos del otro.</translation>
    </message>
    <message>
        <source>Enter another folder of the repository</source>
        <translation>Introduzca otra carpeta del repositorio</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the domain %2 too</source>
        <translation>Otro clúster, %1, también tiene el dominio %2</translation>
    </message>
    <message>
        <source>The nodes and the bundles of the two clusters could be taken for each other.</source>
        <translation>Los nodos y los paquetes de los dos clústeres podrían confundirse.</translation>
    </message>
    <message>
        <source>Enter another cluster domain</source>
        <translation>Introduzca otro dominio del clúster</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the keystore %2 too</source>
        <translation>Otro clúster, %1, también tiene el keystore %2</translation>
    </message>
    <message>
        <source>Whoever has a node of one cluster could impersonate the other.</source>
        <translation>Quien tenga un nodo de un clúster podría suplantar al otro.</translation>
    </message>
    <message>
        <source>Click New key pair on the Security page, or set security/keystore to &quot;new&quot;</source>
        <translation>Haga clic en Nuevo par de claves en la página Seguridad, o ponga security/keystore en &quot;new&quot;</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the folder %2 too</source>
        <translation>Otro clúster, %1, también tiene la carpeta %2</translation>
    </message>
    <message>
        <source>A deployment would replace that node of the other cluster.</source>
        <translation>Un despliegue sustituiría ese nodo del otro clúster.</translation>
    </message>
    <message>
        <source>Enter another address or another folder</source>
        <translation>Introduzca otra dirección u otra carpeta</translation>
    </message>
    <message>
        <source>The other plan is %1.</source>
        <translation>El otro plan es %1.</translation>
    </message>
    <message>
        <source>One HBase cannot keep the events of two clusters apart. Enter another HBase as the event store, or store the events in a database.</source>
        <translation>Un solo HBase no puede separar los eventos de dos clústeres. Introduzca otro HBase como almacén de eventos, o guarde los eventos en una base de datos.</translation>
    </message>
    <message>
        <source>The plan is saved in its new place. Delete this file yourself, because it could not be removed: %1</source>
        <translation>El plan está guardado en su nuevo lugar. Borre usted este archivo, porque no se pudo eliminar: %1</translation>
    </message>
    <message>
        <source>The cluster of %1 has this keystore too, so it was not changed</source>
        <translation>El clúster de %1 también tiene este keystore, así que no se modificó</translation>
    </message>
    <message>
        <source>If this plan is a copy for a new cluster, delete it instead, because it also keeps the other one&apos;s passwords. Then click New cluster like this one, or use the option --like of the command sample</source>
        <translation>Si este plan es una copia para un clúster nuevo, mejor bórrelo, porque también conserva las contraseñas del otro. Después haga clic en Nuevo clúster como este, o use la opción --like del comando sample</translation>
    </message>
    <message>
        <source>The cluster gets its first key pair, and the generated passwords that it lacks.</source>
        <translation>El clúster recibe su primer par de claves y las contraseñas generadas que le faltan.</translation>
    </message>
    <message>
        <source>restarts to join the group of indexers</source>
        <translation>se reinicia para unirse al grupo de indexadores</translation>
    </message>
    <message>
        <source>The server runs, but has failed to join the group of indexers</source>
        <translation>El servidor está en ejecución, pero no logró unirse al grupo de indexadores</translation>
    </message>
    <message>
        <source>Searches through this node find nothing, and the events that it stores are not indexed</source>
        <translation>Las búsquedas a través de este nodo no encuentran nada, y los eventos que almacena no se indexan</translation>
    </message>
</context>
<context>
    <name>das::AccessPanel</name>
    <message>
        <source>Host check</source>
        <translation>Comprobación</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>según su configuración de SSH</translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation>propietario de la carpeta</translation>
    </message>
    <message>
        <source>Chec&amp;k hosts</source>
        <translation>Comprobar &amp;hosts</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>Sin definir</translation>
    </message>
    <message>
        <source>Checked at %1</source>
        <translation>Comprobado a las %1</translation>
    </message>
    <message>
        <source>Deploy over SSH</source>
        <translation>Desplegar por SSH</translation>
    </message>
</context>
<context>
    <name>das::AddressView</name>
    <message>
        <source>Addresses</source>
        <translation>Direcciones</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>&amp;Iniciar sesión en los nodos</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>Cambiar ajustes de SS&amp;H</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Folder for the bundles</source>
        <translation>Carpeta para los paquetes</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>Paquete&amp;s de nodo</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>No se crearon los paquetes</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Creando el paquete %1 de %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>&amp;Crear %n paquete</numerusform>
            <numerusform>&amp;Crear %n paquetes</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation>Aún no se pueden crear los paquetes</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Elija una carpeta</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Introduzca la ruta completa de la carpeta</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation>¿Reemplazar archivos que este plan no creó?</translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation>%1 ya contiene archivos así. Para dejarlos donde están, elija otra carpeta.</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>Los archivos reemplazados se conservan, con ~ al final del nombre.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation>&amp;Reemplazar archivos</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>Los archivos se crean aquí, en este equipo. No se copian a los nodos.</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>Detenido. No se creó nada</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>La carpeta no cambió.</translation>
    </message>
    <message>
        <source>One zip for each administrator.</source>
        <translation>Un zip para cada administrador.</translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>¿Crear %n paquete para %1?</numerusform>
            <numerusform>¿Crear %n paquetes para %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>Se reemplazará %n paquete del %1</numerusform>
            <numerusform>Se reemplazarán %n paquetes del %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n paquete está listo para entregar</numerusform>
            <numerusform>%n paquetes están listos para entregar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>¿Crear %n paquete con %1 para %2?</numerusform>
            <numerusform>¿Crear %n paquetes con %1 para %2?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n cambio</numerusform>
            <numerusform>%n cambios</numerusform>
        </translation>
    </message>
    <message>
        <source>The bundles replace a password or the key</source>
        <translation>Los paquetes reemplazan una contraseña o la clave</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>&amp;Crear %n paquete igualmente</numerusform>
            <numerusform>&amp;Crear %n paquetes igualmente</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Elija otra carpeta</translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n paquete con %1</numerusform>
            <numerusform>%n paquetes con %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The folder contains the bundles of another plan</source>
        <translation>La carpeta contiene los paquetes de otro plan</translation>
    </message>
    <message>
        <source>In %1. They contain passwords, so send them over a secure channel.</source>
        <translation>En %1. Contienen contraseñas, así que envíelos por un canal seguro.</translation>
    </message>
</context>
<context>
    <name>das::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>Discard this change</source>
        <translation>Descartar cambio</translation>
    </message>
    <message>
        <source>return to the deployed value</source>
        <translation>vuelta al valor desplegado</translation>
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
    <message>
        <source>JDBC URL</source>
        <translation>URL JDBC</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>eliminado</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>Buscar nodo, archivo o valor</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>Filtra el árbol. Pulse Intro para ir al árbol o Esc para borrar el filtro.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Agrupar por</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>Agrupa los cambios por nodo o por archivo.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>Agrupar por nodo</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>Agrupar por archivo</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>Las contraseñas se vuelven a ocultar al salir de la página.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>Cambio anterior (Mayús+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>Cambio siguiente (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>Copiar los cambios de este archivo</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Cambios en el archivo</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n línea</numerusform>
            <numerusform>%n líneas</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>en %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>Este archivo se agrega. No es de texto: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>Este archivo se reemplaza. No es de texto.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>Cambio %1 de %2</translation>
    </message>
    <message>
        <source>This file is moved into the backup.</source>
        <translation>Este archivo se mueve a la copia de seguridad.</translation>
    </message>
    <message>
        <source>Show passw&amp;ords</source>
        <translation>&amp;Mostrar contraseñas</translation>
    </message>
    <message>
        <source>This file is copied from %1 without a change.</source>
        <translation>Este archivo se copia de %1 sin cambios.</translation>
    </message>
</context>
<context>
    <name>das::CheckList</name>
    <message>
        <source>Warning: %1</source>
        <translation>Advertencia: %1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Error: %1</translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>%n host no está listo</numerusform>
            <numerusform>%n hosts no están listos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>%n host con advertencias</numerusform>
            <numerusform>%n hosts con advertencias</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Comprobando...</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Listo</translation>
    </message>
    <message>
        <source>Only a deployment over SSH needs the settings under &quot;Deploy over SSH&quot;. Check hosts signs in and checks Java, folders, ports and connections. It changes nothing.</source>
        <translation>Solo un despliegue por SSH necesita los ajustes de «Desplegar por SSH». «Comprobar hosts» inicia sesión y comprueba Java, las carpetas, los puertos y las conexiones. No cambia nada.</translation>
    </message>
</context>
<context>
    <name>das::ChipRow</name>
    <message>
        <source>Cannot open %1</source>
        <translation>No se puede abrir %1</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation>Preparando el par de claves...</translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation>No se creó el par de claves: %1</translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation>Guarde el plan para poder crear su par de claves junto a él</translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation>Complete los nodos para poder crear el par de claves</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>cambio del keystore</translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation>El estado de los nodos en tiempo real.</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1 de %2 en ejecución</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 a las %2</translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation>&quot;Enviar evento de prueba&quot; envía un evento a cada receptor y lo vuelve a leer del almacén de eventos y del índice. Las flechas muestran hasta dónde ha llegado.</translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation>Enviar even&amp;to de prueba</translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation>Abrir pane&amp;l</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Introduzca primero la dirección y la carpeta de cada nodo.</translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation>Comprobando los nodos...</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Iniciando</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>Reiniciando</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Deteniendo</translation>
    </message>
    <message>
        <source>A start is in progress.</source>
        <translation>Hay un inicio en curso.</translation>
    </message>
    <message>
        <source>A stop is in progress.</source>
        <translation>Hay una detención en curso.</translation>
    </message>
    <message>
        <source>A restart is in progress.</source>
        <translation>Hay un reinicio en curso.</translation>
    </message>
    <message>
        <source>No servers</source>
        <translation>Sin servidores</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>Sin observar</translation>
    </message>
    <message>
        <source>Start &amp;and stop</source>
        <translation>Inici&amp;ar y detener</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>&amp;Iniciar todos</translation>
    </message>
    <message>
        <source>St&amp;op all...</source>
        <translation>&amp;Detener todos...</translation>
    </message>
    <message>
        <source>With a product pack from WSO2, this page shows whether the cluster works.</source>
        <translation>Con una distribución de WSO2, esta página muestra si el clúster funciona.</translation>
    </message>
    <message>
        <source>Checking changes nothing on the nodes.</source>
        <translation>La comprobación no cambia nada en los nodos.</translation>
    </message>
    <message>
        <source>Checked at %1.</source>
        <translation>Comprobado a las %1.</translation>
    </message>
    <message>
        <source>Cancel after this step</source>
        <translation>Cancelar tras este paso</translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Nodes page, and changes nothing.</source>
        <translation>Mientras esta página está abierta, DAS Setup consulta el estado de cada nodo cada pocos segundos. Usa la configuración SSH de la página Nodos y no cambia nada.</translation>
    </message>
    <message>
        <source>Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation>Seleccione un nodo con el ratón o las flechas para ver sus problemas, leer su registro o iniciarlo. F8 selecciona el siguiente nodo con un problema.</translation>
    </message>
    <message>
        <source>The events are being indexed again.</source>
        <translation>Se están volviendo a indexar los eventos.</translation>
    </message>
    <message>
        <source>&amp;Restart all...</source>
        <translation>&amp;Reiniciar todos...</translation>
    </message>
    <message>
        <source>Restart one server at a &amp;time...</source>
        <translation>Reiniciar los servidores de &amp;uno en uno...</translation>
    </message>
    <message>
        <source>These addresses are from the plan. Sign in over SSH to see whether the cluster works.</source>
        <translation>Estas direcciones proceden del plan. Inicie sesión por SSH para ver si el clúster funciona.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and the nodes may have other settings.</source>
        <translation>El diagrama muestra el plan, y los nodos pueden tener otros ajustes.</translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>%1 (%2): %3</source>
        <translation>%1 (%2): %3</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Iniciar</translation>
    </message>
    <message>
        <source>Re&amp;start...</source>
        <translation>Rei&amp;niciar...</translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation>&amp;Mostrar log</translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation>Enviando un evento de prueba...</translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation>Evento de prueba a las %1: %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>Mostrar todo el clúster</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Servidores</translation>
    </message>
    <message>
        <source>St&amp;op...</source>
        <translation>&amp;Detener...</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>&amp;Iniciar sesión en los nodos</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>Cambiar ajustes de SS&amp;H</translation>
    </message>
    <message>
        <source>I&amp;ndex again</source>
        <translation>Volver a inde&amp;xar</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss.</source>
        <translation>Vuelve a indexar los eventos que las búsquedas pueden omitir.</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Resumen general</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>Probar cone&amp;xión</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>Detener &amp;prueba</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Repetir prue&amp;ba</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Copiado: %1</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Conexión</translation>
    </message>
    <message>
        <source>Stopped at %1</source>
        <translation>Detenida a las %1</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Probado a las %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (y %n más)</numerusform>
            <numerusform>%1 (y %n más)</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir al campo</translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Copiar ajuste</translation>
    </message>
    <message>
        <source>The test changes nothing on the server.</source>
        <translation>La prueba no cambia nada en el servidor.</translation>
    </message>
    <message>
        <source>Enter the server to test the connection.</source>
        <translation>Introduzca el servidor para probar la conexión.</translation>
    </message>
    <message>
        <source>The values have changed since the last test.</source>
        <translation>Los valores han cambiado desde la última prueba.</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>Iniciar sesión (&amp;X)</translation>
    </message>
    <message>
        <source>Create tables</source>
        <translation>Crear tablas</translation>
    </message>
    <message>
        <source>Found, and entered in the plan</source>
        <translation>Encontrado e introducido en el plan</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>Found by the test</source>
        <translation>Encontrado por la prueba</translation>
    </message>
</context>
<context>
    <name>das::ConsequencesView</name>
    <message>
        <source>All servers stop, and then start in this order.</source>
        <translation>Todos los servidores se detienen y después se inician en este orden.</translation>
    </message>
    <message>
        <source>The servers start in this order.</source>
        <translation>Los servidores se inician en este orden.</translation>
    </message>
    <message>
        <source>The nodes change one at a time, in this order. If one does not join again, it gets its old files back and the deployment stops.</source>
        <translation>Los nodos cambian de uno en uno, en este orden. Si uno no vuelve a unirse, recupera sus archivos anteriores y el despliegue se detiene.</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Qué va a ocurrir</translation>
    </message>
    <message>
        <source>What will have to be done</source>
        <translation>Lo que habrá que hacer</translation>
    </message>
</context>
<context>
    <name>das::CostView</name>
    <message>
        <source>The whole cluster pauses</source>
        <translation>Todo el clúster se pausa</translation>
    </message>
    <message>
        <source>No server restarts</source>
        <translation>Ningún servidor se reinicia</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Reinicio: %1</translation>
    </message>
    <message>
        <source>Other costs are not known</source>
        <translation>No se conocen otros costes</translation>
    </message>
    <message>
        <source>The publishers must pause</source>
        <translation>Los publicadores deben pausarse</translation>
    </message>
    <message>
        <source>Data must be copied</source>
        <translation>Hay que copiar datos</translation>
    </message>
    <message>
        <source>The publishers need the new certificate</source>
        <translation>Los publicadores necesitan el nuevo certificado</translation>
    </message>
    <message>
        <source>The firewall&apos;s rules change</source>
        <translation>Cambian las reglas del cortafuegos</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>Lo que cuesta</translation>
    </message>
    <message>
        <source>Reason or ticket</source>
        <translation>Motivo o ticket</translation>
    </message>
    <message>
        <source>History and the runbook keep this text.</source>
        <translation>El historial y el runbook conservan este texto.</translation>
    </message>
</context>
<context>
    <name>das::DatabaseCreation</name>
    <message>
        <source>Creating the databases...</source>
        <translation>Creando las bases de datos...</translation>
    </message>
    <message>
        <source>Creating the tables of %1...</source>
        <translation>Creando las tablas de %1...</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>cambio del nombre de una base de datos</translation>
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
        <source>Purpose</source>
        <translation>Finalidad</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Conexión</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>El servidor que aloja la base de datos. Pulse Alt+Abajo para elegir.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Usuario</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>El usuario de la base de datos. En Oracle, es el esquema que contiene las tablas.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Contraseña</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>La contraseña de este usuario. Déjela vacía para usar la de arriba. No se guarda en el plan.</translation>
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
        <translation>igual que arriba</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>una por nodo</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>traslado de una base de datos</translation>
    </message>
    <message>
        <source>Needs no setup</source>
        <translation>No requiere preparación</translation>
    </message>
    <message>
        <source>Local registry of each node</source>
        <translation>Registro local de cada nodo</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>The schema with the tables, on PostgreSQL. Leave it empty for the default.</source>
        <translation>El esquema con las tablas, en PostgreSQL. Déjelo vacío para usar el predeterminado.</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The complete JDBC URL of this database. Leave it empty to use the connection.</source>
        <translation>La URL JDBC completa de esta base de datos. Déjela vacía para usar la conexión.</translation>
    </message>
    <message>
        <source>change of a database</source>
        <translation>cambio de una base de datos</translation>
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
        <translation>Co&amp;ntraseña</translation>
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
        <translation>&amp;Quitar conexión</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Sus bases de datos pasan a la primera conexión</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>Ag&amp;regar conexión</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Para bases de datos de otro servidor</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Un usuario por base &amp;de datos</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Cada base de datos tiene su propio usuario. Las filas sin contraseña usan la de arriba.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>un usuario por base de datos</translation>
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
        <source>In Oracle, each database is a user (schema)</source>
        <translation>En Oracle, cada base de datos es un usuario (esquema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>nueva conexión</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>eliminación de una conexión</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>Se creó %n base de datos.</numerusform>
            <numerusform>Se crearon %n bases de datos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation>Cada nodo tiene su propia base de datos de registro, como %1. Cambie los nombres en la página Nodos.</translation>
    </message>
    <message>
        <source>The server that all nodes share.</source>
        <translation>El servidor que comparten todos los nodos.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n base de datos</numerusform>
            <numerusform>%n bases de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>The databases are not complete</source>
        <translation>Las bases de datos están incompletas</translation>
    </message>
    <message>
        <source>Create the tables with %1 from the bundles.</source>
        <translation>Cree las tablas con %1 de los paquetes.</translation>
    </message>
    <message>
        <source>Hide tabl&amp;e</source>
        <translation>&amp;Ocultar tabla</translation>
    </message>
    <message>
        <source>Show tabl&amp;e</source>
        <translation>M&amp;ostrar tabla</translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>Existe %n base de datos</numerusform>
            <numerusform>Existen %n bases de datos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>&amp;Crear %n base de datos</numerusform>
            <numerusform>&amp;Crear %n bases de datos</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create tables</source>
        <translation>&amp;Crear tablas</translation>
    </message>
    <message>
        <source>&amp;Create databases</source>
        <translation>&amp;Crear bases de datos</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, or paste its JDBC URL into any field. The connection is tested when you leave a field, and the test changes nothing. A changed address gets the password only when you click &quot;Sign in&quot;.

&quot;Create&quot; adds the missing databases and their tables, and changes nothing else.

If the databases are on several servers, add connections under &quot;More options&quot;.</source>
        <translation>La mayoría de los clústeres solo necesitan un servidor de bases de datos. Introduzca su host, usuario y contraseña. La conexión se prueba al salir de un campo, y la prueba no cambia nada. Una dirección modificada solo recibe la contraseña cuando hace clic en «Iniciar sesión». También puede pegar una URL JDBC en cualquier campo.

«Crear» agrega las bases de datos que faltan y sus tablas, y no cambia nada más.

Si las bases de datos están en varios servidores, agregue conexiones en «Más opciones».</translation>
    </message>
    <message>
        <source>Hide the local registries</source>
        <translation>Ocultar los registros locales</translation>
    </message>
    <message>
        <source>Delete the local registries</source>
        <translation>Eliminar los registros locales</translation>
    </message>
</context>
<context>
    <name>das::DeployMethodChooser</name>
    <message>
        <source>Way to deploy</source>
        <translation>Forma de desplegar</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Failed</source>
        <translation>Falló</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Despliegue en curso</translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation>Comparando los archivos...</translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation>Las contraseñas generadas no están guardadas, por lo que no se desplegó nada</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>Cambiará %n archivo</numerusform>
            <numerusform>Cambiarán %n archivos</numerusform>
        </translation>
    </message>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation>Compruebe qué cambiará el próximo despliegue.</translation>
    </message>
    <message>
        <source>Show &amp;cluster</source>
        <translation>Mostrar c&amp;lúster</translation>
    </message>
    <message>
        <source>Fix this first: %1</source>
        <translation>Corrija esto primero: %1</translation>
    </message>
    <message>
        <source>The changed files show every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search.</source>
        <translation>Los archivos cambiados muestran cada línea que cambiará, con el motivo. Pulse F8 para ir al cambio siguiente, Mayús+F8 para ir al anterior y Ctrl+F para buscar.</translation>
    </message>
    <message>
        <source>Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can stop and resume at any time.</source>
        <translation>Por SSH, DAS Setup configura todos los nodos o ninguno y los inicia en orden. Puede detener y reanudar en cualquier momento.</translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. Either all nodes change or none.</source>
        <translation>Con &quot;En carpetas DAS_HOME&quot;, DAS Setup escribe directamente en este equipo y guarda una copia de seguridad. Cambian todos los nodos o ninguno.</translation>
    </message>
    <message>
        <source>A node bundle is a zip with the changed files and the instructions for its node. Bundles contain passwords, so only you can read them.</source>
        <translation>Un paquete de nodo es un zip con los archivos cambiados y las instrucciones para su nodo. Los paquetes contienen contraseñas, por lo que solo usted puede leerlos.</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>A&amp;brir carpeta</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>&amp;Volver a comprobar</translation>
    </message>
    <message>
        <source>&quot;Is this intended?&quot; lists values that differ from those of the other nodes. They do not prevent a deployment. Click one to go to its field.</source>
        <translation>&quot;¿Es intencionado?&quot; enumera los valores que difieren de los de los demás nodos. No impiden un despliegue. Haga clic en uno para ir a su campo.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Double-click a card to change its values, and click a range of nodes to unfold it.</source>
        <translation>El diagrama muestra el plan, y sus flechas muestran el flujo de eventos. Haga doble clic en una tarjeta para cambiar sus valores, y haga clic en un rango de nodos para desplegarlo.</translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>Se escribieron los archivos, pero queda %n error</numerusform>
            <numerusform>Se escribieron los archivos, pero quedan %n errores</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo in progress</source>
        <translation>Deshaciendo</translation>
    </message>
    <message>
        <source>&amp;Show history</source>
        <translation>Mostrar h&amp;istorial</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Último despliegue: %1.</translation>
    </message>
    <message>
        <source>Review this again before you deploy</source>
        <translation>Revise esto de nuevo antes de desplegar</translation>
    </message>
    <message>
        <source>The deployment has found something that the review did not show, and waits for you.</source>
        <translation>El despliegue encontró algo que la revisión no mostraba y espera su respuesta.</translation>
    </message>
    <message>
        <source>The tab &quot;Missing&quot; lists what this computer lacks, such as passwords and jars.</source>
        <translation>La pestaña «Falta» enumera lo que le falta a este equipo, como contraseñas y jars.</translation>
    </message>
    <message>
        <source>The panel has a line for each test result and issue, which leads to its cause. Testing changes nothing.</source>
        <translation>El panel tiene una línea por cada resultado de prueba y cada problema, que lleva a su causa. Las pruebas no cambian nada.</translation>
    </message>
    <message>
        <source>Nothing was started, because the review has changed. Check it, and click the button again.</source>
        <translation>No se inició nada porque la revisión ha cambiado. Compruébela y vuelva a hacer clic en el botón.</translation>
    </message>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>A este equipo le falta %n elemento que los nodos necesitan.</numerusform>
            <numerusform>A este equipo le faltan %n elementos que los nodos necesitan.</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start until each administrator has added the database driver.</source>
        <translation>Los servidores no se inician hasta que cada administrador haya agregado el controlador de la base de datos.</translation>
    </message>
    <message>
        <source>Continue without the database driver?</source>
        <translation>¿Continuar sin el controlador de la base de datos?</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Stop</source>
        <translation>De&amp;tener</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
</context>
<context>
    <name>das::DeployRisks</name>
    <message>
        <source>Select &quot;%1&quot; to continue</source>
        <translation>Seleccione &quot;%1&quot; para continuar</translation>
    </message>
    <message>
        <source>The summary names the nodes and files.</source>
        <translation>El resumen indica los nodos y los archivos.</translation>
    </message>
    <message>
        <source>Your consent is needed</source>
        <translation>Se necesita su consentimiento</translation>
    </message>
</context>
<context>
    <name>das::DeployRun</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Si detiene el proceso, no quedan archivos incompletos.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Ir a %1</translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation>Abrir &amp;runbook</translation>
    </message>
    <message>
        <source>Compared with the nodes at %1.</source>
        <translation>Comparado con los nodos a las %1.</translation>
    </message>
    <message>
        <source>Undo the change on each node</source>
        <translation>Deshacer el cambio en cada nodo</translation>
    </message>
    <message>
        <source>UPDATE.txt has the command under &quot;TO TAKE THE CHANGE BACK&quot;. The nodes then restart as they did for the change.</source>
        <translation>El comando está en UPDATE.txt, bajo &quot;TO TAKE THE CHANGE BACK&quot;. Después, los nodos se reinician igual que para el cambio.</translation>
    </message>
    <message>
        <source>Restore the values in the plan</source>
        <translation>Restaurar los valores en el plan</translation>
    </message>
    <message>
        <source>Otherwise the next deployment brings the change back.</source>
        <translation>De lo contrario, el próximo despliegue vuelve a aplicar el cambio.</translation>
    </message>
    <message>
        <source>The nodes are not installed yet</source>
        <translation>Los nodos aún no están instalados</translation>
    </message>
    <message>
        <source>How to take this change back</source>
        <translation>Cómo deshacer este cambio</translation>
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
        <translation>El paso actual termina por sí solo, lo que puede tardar unos minutos. Después, vuelva a desplegar para reanudar.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>A&amp;brir %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>Má&amp;s tarde</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>Mantiene sincronizados los artefactos desplegados en todos los nodos, mediante un repositorio de Subversion (SVN).</translation>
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
        <translation>Despliegue sus artefactos en un nodo. Este hace commit de ellos en Subversion y los demás hacen checkout cada minuto. La contraseña no se guarda en el plan, pero puede guardarla en el llavero.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Un nodo hace commit y todos los demás se actualizan cada minuto.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Ninguno</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Con&amp;traseña</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>&amp;Bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Despliegue los artefactos en este nodo. Suele ser un receptor.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>cambio del sincronizador de despliegues</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>Elegir una biblioteca cliente de SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archivos de Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>nueva biblioteca cliente de SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>&amp;Elegir...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>Elija una biblioteca cliente de SVN para agregarla</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit y Trilead (archivos jar). Las distribuciones del producto no los incluyen.</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation>La opción más sencilla. Usted despliega cada artefacto en todos los nodos.</translation>
    </message>
    <message>
        <source>Tenant folders, client libraries</source>
        <translation>Carpetas de inquilinos, bibliotecas</translation>
    </message>
    <message>
        <source>change of the SVN client libraries</source>
        <translation>cambio de las bibliotecas cliente de SVN</translation>
    </message>
    <message>
        <source>repository</source>
        <translation>repositorio</translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message>
        <source>Is this intended?</source>
        <translation>¿Es intencionado?</translation>
    </message>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>El diagrama marca %n valor más.</numerusform>
            <numerusform>El diagrama marca %n valores más.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Diagrama del clúster</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation>Use las teclas de flecha para seleccionar un nodo o un servicio.</translation>
    </message>
    <message>
        <source>Fold equal nodes (Backspace)</source>
        <translation>Agrupar los nodos iguales (Retroceso)</translation>
    </message>
    <message>
        <source>Zoom out (-)</source>
        <translation>Reducir (-)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Ampliar (+)</translation>
    </message>
    <message>
        <source>Fill the window (F11)</source>
        <translation>Llenar la ventana (F11)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Cerrar (Esc)</translation>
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
        <translation>G&amp;uardar</translation>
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
        <source>Cannot open the page</source>
        <translation>No se puede abrir la página</translation>
    </message>
    <message>
        <source>The file no longer exists</source>
        <translation>El archivo ya no existe</translation>
    </message>
    <message>
        <source>Open this file in a browser yourself</source>
        <translation>Abra usted este archivo en un navegador</translation>
    </message>
    <message>
        <source>If something has failed, send the newest log in this folder:</source>
        <translation>Si algo ha fallado, envíe el registro más reciente de esta carpeta:</translation>
    </message>
    <message>
        <source>Move %1 to another file?</source>
        <translation>¿Mover %1 a otro archivo?</translation>
    </message>
    <message>
        <source>It stays the same cluster, and takes its passwords along. The old file is removed, and its keystore and bundles stay where they are. A second cluster needs its own databases and secrets.</source>
        <translation>Sigue siendo el mismo clúster, y se lleva sus contraseñas. El archivo anterior se elimina, y su keystore y sus paquetes se quedan donde están. Un segundo clúster necesita sus propias bases de datos y secretos.</translation>
    </message>
    <message>
        <source>&amp;Move...</source>
        <translation>&amp;Mover...</translation>
    </message>
    <message>
        <source>&amp;New cluster like this one</source>
        <translation>&amp;Nuevo clúster como este</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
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
        <translation>Dónde almacena el clúster los eventos.</translation>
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
        <translation>Usa el servidor de la página Bases de datos.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>cambio del almacén de eventos</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>Use HBase para grandes volúmenes de eventos. Necesita un clúster de Hadoop en ejecución cuyos nombres de host puedan resolver todos los nodos. %1 basta para pruebas y pocos eventos.</translation>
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
        <source>optional: host:port, host:port</source>
        <translation>opcional: host:puerto, host:puerto</translation>
    </message>
    <message>
        <source>Forever</source>
        <translation>Para siempre</translation>
    </message>
    <message>
        <source>Older events and Spark results are permanently deleted every day.</source>
        <translation>Los eventos y los resultados de Spark más antiguos se eliminan definitivamente cada día.</translation>
    </message>
    <message>
        <source>Drop or paste Hadoop&apos;s files</source>
        <translation>Suelte o pegue los archivos de Hadoop</translation>
    </message>
    <message>
        <source>hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip</source>
        <translation>hbase-site.xml, core-site.xml y hdfs-site.xml, o su zip</translation>
    </message>
    <message>
        <source>Choose Hadoop&apos;s files</source>
        <translation>Elegir los archivos de Hadoop</translation>
    </message>
    <message>
        <source>Site files and their archives (*.xml *.zip *.tar.gz *.tgz)</source>
        <translation>Archivos site y sus paquetes (*.xml *.zip *.tar.gz *.tgz)</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>opcional: %1</translation>
    </message>
    <message>
        <source>ZooKeeper port and path, Hadoop&apos;s servers, host names</source>
        <translation>Puerto y ruta de ZooKeeper, servidores de Hadoop, nombres de host</translation>
    </message>
    <message>
        <source>found by the test</source>
        <translation>lo encuentra la prueba</translation>
    </message>
</context>
<context>
    <name>das::ExportLinks</name>
    <message>
        <source>E&amp;xport drawing...</source>
        <translation>E&amp;xportar diagrama...</translation>
    </message>
    <message>
        <source>Export for review...</source>
        <translation>Exportar para revisión...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, para páginas web y editores...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG, para documentos y &amp;correo...</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>Creado con %1 %2, %3</translation>
    </message>
    <message>
        <source>Export for review</source>
        <translation>Exportar para revisión</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>Exportar diagrama</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>Archivo %1 (*.%2)</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>No se puede escribir %1</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>Exportado como %1</translation>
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
    <name>das::FolderChoice</name>
    <message>
        <source>in these very folders</source>
        <translation>en estas mismas carpetas</translation>
    </message>
    <message>
        <source>Look &amp;for unpacked packs in</source>
        <translation>B&amp;uscar distribuciones descomprimidas en</translation>
    </message>
    <message>
        <source>Gives each node one of the unpacked packs in that folder, or a new folder there.</source>
        <translation>Asigna a cada nodo una de las distribuciones descomprimidas de esa carpeta, o una carpeta nueva en ella.</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation>Carpeta superior de las carpetas de instalación</translation>
    </message>
    <message>
        <source>You copy each folder to the host of its node.</source>
        <translation>Usted copia cada carpeta al host de su nodo.</translation>
    </message>
    <message>
        <source>Makes these folders the installation folders of the nodes.</source>
        <translation>Convierte estas carpetas en las carpetas de instalación de los nodos.</translation>
    </message>
    <message>
        <source>The servers run</source>
        <translation>Los servidores se ejecutan</translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation>Carpeta de instalación (DAS_HOME) de %1</translation>
    </message>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>Usar %n carpeta marcada</numerusform>
            <numerusform>Usar las %n carpetas marcadas</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>cambio de %1</translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation>cambio de las carpetas</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Introduzca la ruta completa</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>Buscando...</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n encontrada</numerusform>
            <numerusform>%n encontradas</numerusform>
        </translation>
    </message>
    <message>
        <source>in copies of these folders, on their hosts</source>
        <translation>en copias de estas carpetas, en sus hosts</translation>
    </message>
    <message>
        <source>in copies of these folders, at %1 on each host</source>
        <translation>en copias de estas carpetas, en %1 de cada host</translation>
    </message>
    <message>
        <source>in copies of these folders, at the paths on the Nodes page</source>
        <translation>en copias de estas carpetas, en las rutas de la página Nodos</translation>
    </message>
</context>
<context>
    <name>das::FolderField</name>
    <message>
        <source>Choose a folder (Alt+Down)</source>
        <translation>Elegir una carpeta (Alt+Abajo)</translation>
    </message>
</context>
<context>
    <name>das::FolderTable</name>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation>Carpeta en este equipo</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Qué ocurre</translation>
    </message>
    <message>
        <source>The unpacked product pack that gets the files of this node. A missing or empty folder gets the product pack first.</source>
        <translation>La distribución del producto descomprimida que recibe los archivos de este nodo. Una carpeta inexistente o vacía recibe primero la distribución.</translation>
    </message>
    <message>
        <source>Folder of %1</source>
        <translation>Carpeta de %1</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Use this folder</source>
        <translation>Usar esta carpeta</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation>Avanzado</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>Más opciones</translation>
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
    <name>das::FoundValueEntry</name>
    <message>
        <source>removal of the found values</source>
        <translation>eliminación de los valores encontrados</translation>
    </message>
    <message>
        <source>found values</source>
        <translation>valores encontrados</translation>
    </message>
</context>
<context>
    <name>das::GeneratedPasswords</name>
    <message>
        <source>Save the plan first. Its passwords are saved when the plan is.</source>
        <translation>Guarde primero el plan. Sus contraseñas se guardan al guardarlo.</translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation>Esta contraseña no abre el keystore, por lo que no se guarda.</translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation>La contraseña se guardará en el llavero o, si no es posible, en un archivo privado junto al plan.</translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation>No hay ninguna contraseña guardada para este plan. Introduzca la que tiene el clúster o genere una para un clúster nuevo.</translation>
    </message>
    <message>
        <source>The administrator password is saved in the keyring.</source>
        <translation>La contraseña del administrador está guardada en el llavero.</translation>
    </message>
    <message>
        <source>The keystore password is saved in the keyring.</source>
        <translation>La contraseña del keystore está guardada en el llavero.</translation>
    </message>
    <message>
        <source>The administrator password is saved in %1.</source>
        <translation>La contraseña del administrador está guardada en %1.</translation>
    </message>
    <message>
        <source>The keystore password is saved in %1.</source>
        <translation>La contraseña del keystore está guardada en %1.</translation>
    </message>
    <message>
        <source>Enter 5 to 30 characters without spaces. The servers refuse any other password.</source>
        <translation>Introduzca de 5 a 30 caracteres sin espacios. Los servidores rechazan cualquier otra contraseña.</translation>
    </message>
    <message>
        <source>Enter the password that the cluster has.</source>
        <translation>Introduzca la contraseña que tiene el clúster.</translation>
    </message>
    <message>
        <source>The cluster password is saved in the keyring.</source>
        <translation>La contraseña del clúster está guardada en el llavero.</translation>
    </message>
    <message>
        <source>The cluster password is saved in %1.</source>
        <translation>La contraseña del clúster está guardada en %1.</translation>
    </message>
</context>
<context>
    <name>das::HelpPanel</name>
    <message>
        <source>User&apos;s guide</source>
        <translation>Guía del usuario</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ayuda</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Atrás</translation>
    </message>
    <message>
        <source>Close help</source>
        <translation>Cerrar la ayuda</translation>
    </message>
</context>
<context>
    <name>das::HistoryPage</name>
    <message>
        <source>Nodes: %1</source>
        <translation>Nodos: %1</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Introduzca primero la dirección y la carpeta de cada nodo.</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>&amp;Iniciar sesión en los nodos</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Actuali&amp;zar</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Leyendo las copias de seguridad</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>No hay ningún despliegue que deshacer</translation>
    </message>
    <message>
        <source>The list was read from the installation folders on this computer.</source>
        <translation>La lista se leyó de las carpetas de instalación de este equipo.</translation>
    </message>
    <message>
        <source>The list was read from the nodes.</source>
        <translation>La lista se leyó de los nodos.</translation>
    </message>
    <message>
        <source>The last undo is not finished</source>
        <translation>La última reversión no ha terminado</translation>
    </message>
    <message>
        <source>Each node keeps the backups of its last five deployments. An undo shows what it will do, and asks first. Repeat it to undo earlier deployments.</source>
        <translation>Cada nodo guarda las copias de seguridad de sus últimos cinco despliegues. Al deshacer, se muestra lo que ocurrirá y se pide confirmación. Repítalo para deshacer despliegues anteriores.</translation>
    </message>
    <message>
        <source>Folders on this computer: %1</source>
        <translation>Carpetas en este equipo: %1</translation>
    </message>
    <message>
        <source>Bundles of %1</source>
        <translation>Paquetes: %1</translation>
    </message>
    <message>
        <source>The first installation of: %1</source>
        <translation>La primera instalación de: %1</translation>
    </message>
    <message>
        <source>They were created in %1.</source>
        <translation>Se crearon en %1.</translation>
    </message>
    <message>
        <source>No node was seen to have installed them.</source>
        <translation>No consta que ningún nodo los haya instalado.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>The nodes were not asked, so only sets of bundles are listed.</source>
        <translation>No se consultaron los nodos, por lo que solo se muestran conjuntos de paquetes.</translation>
    </message>
    <message>
        <source>No bundles were found</source>
        <translation>No se encontraron paquetes</translation>
    </message>
    <message>
        <source>&amp;Undo...</source>
        <translation>D&amp;eshacer...</translation>
    </message>
    <message>
        <source>To take them back, run this in the folder of each node, and restart as das-setup-backup/UNDO.txt then describes: %1</source>
        <translation>Para revertirlos, ejecute esto en la carpeta de cada nodo, y reinicie como describe después das-setup-backup/UNDO.txt: %1</translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Compare las huellas digitales con las de los hosts.</translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>¿Confiar en %n clave de host desconocida?</numerusform>
            <numerusform>¿Confiar en %n claves de host desconocidas?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation>&amp;Confiar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Iniciar sesión</translation>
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
        <translation>El nombre de host que usa Hadoop. Se agrega al archivo hosts de cada nodo.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>La dirección IP del host, tal como se ve desde los nodos.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Nombres de host</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>Agr&amp;egar host</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>Pega&amp;r</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Pegue líneas de un archivo hosts, o nombres y direcciones de una hoja de cálculo</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Quitar</translation>
    </message>
    <message>
        <source>Enter the addresses that DNS lacks, or a range: %1</source>
        <translation>Direcciones que faltan en el DNS, o un rango: %1</translation>
    </message>
</context>
<context>
    <name>das::ImportCard</name>
    <message>
        <source>&amp;Import existing cluster</source>
        <translation>&amp;Importar clúster</translation>
    </message>
    <message>
        <source>Read a cluster over SSH or from its folders. Nothing on it is changed.</source>
        <translation>Lea un clúster por SSH o desde sus carpetas. No se cambia nada en él.</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Agregar la carpeta de instalación de un nodo</translation>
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
        <translation>Cop&amp;iar todo</translation>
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
        <translation>%1. Compruebe el plan y después guárdelo.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup no administra estos ajustes y nunca los cambia.</translation>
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
        <translation>Ajustes no administrados</translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation>&amp;Revisar</translation>
    </message>
</context>
<context>
    <name>das::ImportPanel</name>
    <message>
        <source>S&amp;how issues</source>
        <translation>&amp;Mostrar problemas</translation>
    </message>
    <message numerus="yes">
        <source>This cluster was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Este clúster se importó de %n carpeta de instalación: %1.</numerusform>
            <numerusform>Este clúster se importó de %n carpetas de instalación: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::InputBar</name>
    <message>
        <source>user</source>
        <translation>usuario</translation>
    </message>
    <message>
        <source>password</source>
        <translation>contraseña</translation>
    </message>
    <message>
        <source>Taken from the URL: %1</source>
        <translation>Incorporado de la URL: %1</translation>
    </message>
    <message>
        <source>Not taken, because a plan contains no secrets: %1.</source>
        <translation>No incorporado, porque un plan no contiene secretos: %1.</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Elegir...</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>pasted values</source>
        <translation>valores pegados</translation>
    </message>
    <message>
        <source>Nothing was taken</source>
        <translation>No se incorporó nada</translation>
    </message>
    <message>
        <source>The URL has no password, so check the user and the password.</source>
        <translation>La URL no contiene contraseña; compruebe el usuario y la contraseña.</translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation>&amp;Dar al clúster su propio par de claves</translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation>De lo contrario, cada nodo conserva la clave que tiene. Todas las distribuciones del producto contienen la misma.</translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation>Opcional: su propio archivo JKS o PKCS12</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Elegir...</translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation>Usa un keystore que usted ya tiene.</translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation>Elegir un keystore</translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation>Keystores (*.jks *.p12 *.pfx *.keystore);;Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation>Renovar certificado</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation>Escribe junto al keystore el archivo de certificado para los publicadores. Un keystore PKCS12 se copia primero al formato JKS.</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>cambio del keystore</translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation>Convertir a JKS</translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation>Exportar certificado</translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation>Copie %1 a cada publicador e impórtelo allí:</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment or bundle installs it.</source>
        <translation>Crea un nuevo certificado para la misma clave, con los nombres de todos los nodos. El próximo despliegue o paquete lo instala.</translation>
    </message>
    <message>
        <source>Key pair</source>
        <translation>Par de claves</translation>
    </message>
    <message>
        <source>Each node keeps the key that it has</source>
        <translation>Cada nodo conserva la clave que tiene</translation>
    </message>
    <message>
        <source>It is created on the Review page</source>
        <translation>Se crea en la página Revisión</translation>
    </message>
    <message>
        <source>Valid until %1</source>
        <translation>Válido hasta %1</translation>
    </message>
    <message>
        <source>Its certificate has not been read</source>
        <translation>Su certificado no se ha leído</translation>
    </message>
    <message>
        <source>New key pair...</source>
        <translation>Nuevo par de claves...</translation>
    </message>
    <message>
        <source>Creates another key pair in new files. The present keystore is not changed.</source>
        <translation>Crea otro par de claves en archivos nuevos. El keystore actual no se modifica.</translation>
    </message>
    <message>
        <source>Create a new key pair?</source>
        <translation>¿Crear un nuevo par de claves?</translation>
    </message>
    <message>
        <source>If the cluster runs, its publishers must import the new certificate before you deploy it, and the passwords that its servers have encrypted must be entered again.</source>
        <translation>Si el clúster está en marcha, sus publicadores deben importar el nuevo certificado antes de que lo despliegue, y hay que volver a introducir las contraseñas que sus servidores han cifrado.</translation>
    </message>
    <message>
        <source>&amp;Create key pair</source>
        <translation>&amp;Crear par de claves</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message>
        <source>Password of the DAS user %1</source>
        <translation>Contraseña del usuario de DAS %1</translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation>¿Enviar un evento de prueba?</translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation>Enviar evento &amp;de prueba</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Iniciar sesión</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>&amp;Detener %n nodo</numerusform>
            <numerusform>&amp;Detener %n nodos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>&amp;Reiniciar %n nodo</numerusform>
            <numerusform>&amp;Reiniciar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>&amp;Continuar de todos modos</translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message>
        <source>Reading the installation folders</source>
        <translation>Leyendo las carpetas de instalación</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>No se puede cambiar %n nodo</numerusform>
            <numerusform>No se pueden cambiar %n nodos</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation>Elija una carpeta que contenga la configuración de este nodo</translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation>Elija las carpetas</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Create bundles</source>
        <translation>Crear paquetes</translation>
    </message>
    <message>
        <source>&amp;Into DAS_HOME folders</source>
        <translation>En carpetas DAS_&amp;HOME</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation>Aún no se pueden calcular los cambios</translation>
    </message>
    <message>
        <source>Choose the product pack, which is needed to fill this folder</source>
        <translation>Elija la distribución del producto, necesaria para llenar esta carpeta</translation>
    </message>
    <message>
        <source>Write to folders on this computer.</source>
        <translation>Escribir en carpetas de este equipo.</translation>
    </message>
    <message>
        <source>Cannot change %1</source>
        <translation>No se puede cambiar %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>%n nodo no tiene carpeta y se omite</numerusform>
            <numerusform>%n nodos no tienen carpeta y se omiten</numerusform>
        </translation>
    </message>
    <message>
        <source>Write the folders of %1?</source>
        <translation>¿Escribir las carpetas de %1?</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Introduzca la ruta completa de la carpeta</translation>
    </message>
    <message>
        <source>Choose another folder, because you cannot write into %1</source>
        <translation>Elija otra carpeta, porque no puede escribir en %1</translation>
    </message>
    <message>
        <source>No folder is chosen</source>
        <translation>Sin carpeta elegida</translation>
    </message>
    <message>
        <source>Only a copy; create bundles</source>
        <translation>Solo una copia; cree paquetes</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>Leyendo...</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Sin comparar</translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>Cambia %n archivo</numerusform>
            <numerusform>Cambian %n archivos</numerusform>
        </translation>
    </message>
    <message>
        <source>The start command changes</source>
        <translation>Cambia el comando de inicio</translation>
    </message>
    <message>
        <source>Only its record changes</source>
        <translation>Solo cambia su registro</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Actualizado</translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>¿Escribir %n cambio en las carpetas de %1?</numerusform>
            <numerusform>¿Escribir %n cambios en las carpetas de %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to the folder</source>
        <translation>Ir a la carpeta</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>&amp;Escribir %n carpeta igualmente</numerusform>
            <numerusform>&amp;Escribir %n carpetas igualmente</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Write folders</source>
        <translation>&amp;Escribir carpetas</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>&amp;Escribir %n carpeta</numerusform>
            <numerusform>&amp;Escribir %n carpetas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>%1 de %n carpeta escrita</numerusform>
            <numerusform>%1 de %n carpetas escritas</numerusform>
        </translation>
    </message>
    <message>
        <source>Only these folders change, and each keeps a backup. To bring the change to a node that already runs in a copy, create node bundles.</source>
        <translation>Solo cambian estas carpetas, y cada una guarda una copia de seguridad. Para llevar el cambio a un nodo que ya se ejecuta en una copia, cree paquetes de nodo.</translation>
    </message>
    <message>
        <source>Each folder keeps a backup.</source>
        <translation>Cada carpeta guarda una copia de seguridad.</translation>
    </message>
    <message>
        <source>Compared with the folders, which were last written on %1.</source>
        <translation>Comparado con las carpetas, escritas por última vez el %1.</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>Carpeta nueva</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; meant for %2?</source>
        <translation>¿«%1» corresponde a %2?</translation>
    </message>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>Confirme o cambie %n carpeta marcada</numerusform>
            <numerusform>Confirme o cambie las %n carpetas marcadas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>¿Escribir %n carpeta para %1?</numerusform>
            <numerusform>¿Escribir %n carpetas para %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Each folder keeps a backup. No server is started.</source>
        <translation>Cada carpeta conserva una copia de seguridad. No se inicia ningún servidor.</translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>¿Corresponde %n carpeta marcada a su nodo?</numerusform>
            <numerusform>¿Corresponden las %n carpetas marcadas a sus nodos?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>Se escribió %n carpeta</numerusform>
            <numerusform>Se escribieron %n carpetas</numerusform>
        </translation>
    </message>
    <message>
        <source>The sample pack contains no server, so there is nothing to start.</source>
        <translation>La distribución de ejemplo no contiene ningún servidor, así que no hay nada que iniciar.</translation>
    </message>
    <message>
        <source>In %1.</source>
        <translation>En %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n carpeta con %1</numerusform>
            <numerusform>%n carpetas con %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n cambio</numerusform>
            <numerusform>%n cambios</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LogDialog</name>
    <message>
        <source>Reading the log...</source>
        <translation>Leyendo el log...</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Log de %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>The log cannot be read: %1</source>
        <translation>No se puede leer el log: %1</translation>
    </message>
    <message>
        <source>Paused. Press Ctrl+End to follow the log again.</source>
        <translation>En pausa. Pulse Ctrl+Fin para volver a seguir el log.</translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation>El servidor no ha escrito ningún log.</translation>
    </message>
    <message>
        <source>New lines appear as the server writes them.</source>
        <translation>Las líneas nuevas aparecen a medida que el servidor las escribe.</translation>
    </message>
</context>
<context>
    <name>das::LossBox</name>
    <message>
        <source>What may be lost</source>
        <translation>Qué se puede perder</translation>
    </message>
</context>
<context>
    <name>das::MissingJars</name>
    <message>
        <source>Downloading the jars: %1 %</source>
        <translation>Descargando los jars: %1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>No jar is missing</source>
        <translation>No falta ningún jar</translation>
    </message>
    <message>
        <source>Without the database driver, the servers do not start.</source>
        <translation>Sin el controlador de la base de datos, los servidores no se inician.</translation>
    </message>
    <message>
        <source>Without them, the nodes do not share their applications.</source>
        <translation>Sin ellos, los nodos no comparten sus aplicaciones.</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Descargar</translation>
    </message>
    <message>
        <source>Choose files...</source>
        <translation>Elegir archivos...</translation>
    </message>
    <message>
        <source>Maven, which downloads jars, is not installed</source>
        <translation>Maven, que descarga los jars, no está instalado</translation>
    </message>
    <message>
        <source>Open download pages</source>
        <translation>Abrir páginas de descarga</translation>
    </message>
    <message>
        <source>Jar files (*.jar)</source>
        <translation>Archivos jar (*.jar)</translation>
    </message>
    <message>
        <source>addition of jars</source>
        <translation>adición de jars</translation>
    </message>
    <message>
        <source>These files are none of the missing jars: %1</source>
        <translation>Estos archivos no son ninguno de los jar que faltan: %1</translation>
    </message>
    <message>
        <source>Choose %1</source>
        <translation>Elija %1</translation>
    </message>
</context>
<context>
    <name>das::MissingView</name>
    <message>
        <source>Administrator password</source>
        <translation>Contraseña del administrador</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>Contraseña del keystore</translation>
    </message>
    <message>
        <source>%1 password</source>
        <translation>Contraseña de %1</translation>
    </message>
    <message>
        <source>For %1 at %2.</source>
        <comment>user, host</comment>
        <translation>Para %1 en %2.</translation>
    </message>
    <message>
        <source>Subversion client</source>
        <translation>Cliente de Subversion</translation>
    </message>
    <message>
        <source>Database driver</source>
        <translation>Controlador de la base de datos</translation>
    </message>
    <message>
        <source>Database driver and Subversion client</source>
        <translation>Controlador de la base de datos y cliente de Subversion</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s existing administrator password</source>
        <translation>Introduzca la contraseña del administrador que ya tiene el clúster</translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation>Introduzca o genere la contraseña del administrador</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Introduzca la contraseña del keystore</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Introduzca la contraseña de %1</translation>
    </message>
    <message>
        <source>What this computer lacks</source>
        <translation>Lo que le falta a este equipo</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>Add the cluster&apos;s key and passwords</source>
        <translation>Agregue la clave y las contraseñas del clúster</translation>
    </message>
    <message>
        <source>The database driver is missing</source>
        <translation>Falta el controlador de la base de datos</translation>
    </message>
    <message>
        <source>The servers do not start without it.</source>
        <translation>Sin él, los servidores no se inician.</translation>
    </message>
    <message>
        <source>The Subversion client is missing</source>
        <translation>Falta el cliente de Subversion</translation>
    </message>
    <message>
        <source>The nodes do not share their applications without it.</source>
        <translation>Sin él, los nodos no comparten sus aplicaciones.</translation>
    </message>
    <message>
        <source>Product pack</source>
        <translation>Distribución del producto</translation>
    </message>
    <message>
        <source>Choose the zip of %1 from WSO2.</source>
        <translation>Elija el zip de %1 de WSO2.</translation>
    </message>
    <message>
        <source>Choose the zip...</source>
        <translation>Elegir el zip...</translation>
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
        <source>It is entered, but not tested.</source>
        <translation>Se ha introducido, pero no se ha probado.</translation>
    </message>
    <message>
        <source>The server has refused it.</source>
        <translation>El servidor la ha rechazado.</translation>
    </message>
    <message>
        <source>The server accepts it.</source>
        <translation>El servidor la acepta.</translation>
    </message>
    <message>
        <source>The cluster&apos;s key and passwords</source>
        <translation>La clave y las contraseñas del clúster</translation>
    </message>
    <message>
        <source>Enter them</source>
        <translation>Introducirlas</translation>
    </message>
    <message>
        <source>Choose the files...</source>
        <translation>Elegir los archivos...</translation>
    </message>
    <message>
        <source>Choose the keystore and the secrets file</source>
        <translation>Elegir el keystore y el archivo de secretos</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Jars that the plan names</source>
        <translation>Jars que indica el plan</translation>
    </message>
    <message>
        <source>This computer cannot read %1.</source>
        <translation>Este equipo no puede leer %1.</translation>
    </message>
    <message>
        <source>Get them again</source>
        <translation>Volver a obtenerlos</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>elección de la distribución del producto</translation>
    </message>
    <message>
        <source>Choose another zip, because %1 contains %2.</source>
        <translation>Elija otro zip, porque %1 contiene %2.</translation>
    </message>
    <message>
        <source>removal of jars</source>
        <translation>eliminación de jars</translation>
    </message>
    <message>
        <source>Make it private</source>
        <translation>Hacerlo privado</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Contraseña del clúster</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Introduzca la contraseña del clúster</translation>
    </message>
    <message>
        <source>A zip of the last set</source>
        <translation>Un zip del último conjunto</translation>
    </message>
    <message>
        <source>Any zip that a node has last got shows what changes. Without one, the steps are those of an unknown change.</source>
        <translation>Cualquiera de los últimos zips que recibió un nodo muestra qué cambia. Sin uno, los pasos son los de un cambio desconocido.</translation>
    </message>
    <message>
        <source>Choose a zip of the last set</source>
        <translation>Elegir un zip del último conjunto</translation>
    </message>
</context>
<context>
    <name>das::NetworkPanel</name>
    <message>
        <source>If one host fails</source>
        <translation>Si falla un host</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>Protección</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>Ag&amp;regar nodo</translation>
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
        <translation>Rellenar serie</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Copiar las celdas seleccionadas</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>agregar nodo</translation>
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
        <translation>rellenar serie</translation>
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
        <source>Remove the selected nodes, or clear the selected cells</source>
        <translation>Quitar los nodos seleccionados o borrar las celdas seleccionadas</translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Compare las huellas digitales con las de los hosts.</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>No se pudieron comprobar los nodos</translation>
    </message>
    <message>
        <source>change of the Java folder</source>
        <translation>cambio de la carpeta de Java</translation>
    </message>
    <message>
        <source>Trust the keys</source>
        <translation>Confiar en las claves</translation>
    </message>
    <message>
        <source>Use that JDK</source>
        <translation>Utilizar ese JDK</translation>
    </message>
    <message>
        <source>Edit &quot;%1&quot;</source>
        <translation>Editar &quot;%1&quot;</translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>%n host</numerusform>
            <numerusform>Los %n hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Comprobando los hosts</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>%n host está listo</numerusform>
            <numerusform>%n hosts están listos</numerusform>
        </translation>
    </message>
    <message>
        <source>The hosts were not checked</source>
        <translation>No se comprobaron los hosts</translation>
    </message>
    <message>
        <source>The hosts were not checked after your change</source>
        <translation>No se comprobaron los hosts tras su cambio</translation>
    </message>
    <message>
        <source>The check at %1 found the following issues.</source>
        <translation>La comprobación de las %1 encontró los siguientes problemas.</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>No se comprobó %n host</numerusform>
            <numerusform>No se comprobaron %n hosts</numerusform>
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
        <source>Drag here to move the row</source>
        <translation>Arrastre desde aquí para mover la fila</translation>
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
    <message>
        <source>Not checked</source>
        <translation>Sin comprobar</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Sin nodos</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nodo</numerusform>
            <numerusform>%n nodos</numerusform>
        </translation>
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
        <translation>Los nodos con el mismo dominio forman un clúster.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Un maestro está activo y los demás, en espera. Use como máximo uno por analizador.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>En cada nodo, este enlace apunta a la carpeta de instalación.</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>Sin balanceador de carga</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation>El nombre de host de un balanceador de carga situado delante de los paneles.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>segundos</translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation>Si un host deja de responder, los demás nodos lo relevan pasado este tiempo.</translation>
    </message>
    <message>
        <source>Repeat the first value</source>
        <translation>Repetir el primer valor</translation>
    </message>
    <message>
        <source>Edit rows</source>
        <translation>Editar filas</translation>
    </message>
    <message>
        <source>The table has one row for each server. Enter addresses that all nodes can reach, not localhost. The installation folder (DAS_HOME) contains the unpacked product pack.</source>
        <translation>La tabla tiene una fila por servidor. Introduzca direcciones a las que puedan acceder todos los nodos, no localhost. La carpeta de instalación (DAS_HOME) contiene la distribución del producto descomprimida.</translation>
    </message>
    <message>
        <source>Nodes on one host need different cluster ports and port offsets. The offset is added to the server&apos;s ports, such as HTTPS 9443.</source>
        <translation>Los nodos de un mismo host necesitan puertos de clúster y offsets de puertos distintos. El offset se suma a los puertos del servidor, como el 9443 de HTTPS.</translation>
    </message>
    <message>
        <source>Show roles and folders</source>
        <translation>Mostrar roles y carpetas</translation>
    </message>
    <message>
        <source>To change several nodes at once, select their rows and type.</source>
        <translation>Para cambiar varios nodos a la vez, seleccione sus filas y escriba.</translation>
    </message>
    <message>
        <source>Add a node for each server of the cluster.</source>
        <translation>Agregue un nodo por cada servidor del clúster.</translation>
    </message>
    <message>
        <source>Same as each host</source>
        <translation>La de cada host</translation>
    </message>
    <message>
        <source>Daily sums and logs use this zone. Type a city to see its name.</source>
        <translation>Las sumas diarias y los logs usan esta zona. Escriba una ciudad para ver su nombre.</translation>
    </message>
    <message>
        <source>The Java of the server&apos;s user</source>
        <translation>El Java del usuario del servidor</translation>
    </message>
    <message>
        <source>The active receiver saves its state every 15 minutes. A restart can bring back an old state.</source>
        <translation>El receptor activo guarda su estado cada 15 minutos. Un reinicio puede restablecer un estado antiguo.</translation>
    </message>
    <message>
        <source>Show ports, names and heap</source>
        <translation>Mostrar puertos, nombres y heap</translation>
    </message>
    <message>
        <source>One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] to fill the rows.</source>
        <translation>Una fila por nodo. Pegue una hoja de cálculo o escriba un intervalo como 192.0.2.[21-27].</translation>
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
        <translation>Versión de distribución incorrecta</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Elija una distribución de la versión del plan</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>La distribución del producto tal como se descargó, en la versión que se ejecuta en los nodos.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>El zip o la carpeta de WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Di&amp;stribución</translation>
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
        <translation>Distribución detectada</translation>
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
        <translation>Se detectó %1</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>El plan es para %1, pero la distribución es %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Elija otra distribución o cambie la versión en el plan.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>&amp;Usar %1</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
</context>
<context>
    <name>das::PasswordChange</name>
    <message>
        <source>Service</source>
        <translation>Servicio</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Nueva contraseña</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation>Cambiar contraseña</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Sustituye a la contraseña guardada. Pulse Ctrl+E para mostrarla.</translation>
    </message>
    <message>
        <source>Use password</source>
        <translation>Usar contraseña</translation>
    </message>
    <message>
        <source>The service that gets another password.</source>
        <translation>El servicio que recibe otra contraseña.</translation>
    </message>
    <message>
        <source>Do not change it on its server yet, or the running nodes lose events. The steps of the change say when.</source>
        <translation>No la cambie aún en su servidor, o los nodos en ejecución perderán eventos. Los pasos del cambio indican cuándo.</translation>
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
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>La contraseña del keystore y de su clave. No se guarda en el plan. Pulse Ctrl+E para mostrarla.</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Generar una contraseña</translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation>Introdúzcala o haga clic en + para generar una</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Establece SvnPassword en carbon.xml. No se guarda en el plan. Pulse Ctrl+E para mostrarla.</translation>
    </message>
    <message>
        <source>The password in every datasource. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>La contraseña en cada fuente de datos. No se guarda en el plan. Pulse Ctrl+E para mostrarla.</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it. To replace it, click Change on the Security page.</source>
        <translation>Establece la contraseña de AdminUser en user-mgt.xml. Pulse Ctrl+E para mostrarla. Para reemplazarla, haga clic en «Cambiar» en la página Seguridad.</translation>
    </message>
    <message>
        <source>The nodes need this password to join Hazelcast and Spark. Press Ctrl+E to show it.</source>
        <translation>Los nodos necesitan esta contraseña para unirse a Hazelcast y Spark. Pulse Ctrl+E para mostrarla.</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>One path per line</source>
        <translation>Una ruta por línea</translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message>
        <source>Review a&amp;nd deploy</source>
        <translation>Revisar y desple&amp;gar</translation>
    </message>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>%n cambio aún no se ha desplegado.</numerusform>
            <numerusform>%n cambios aún no se han desplegado.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>Los nodos difieren de este plan en %n ajuste.</numerusform>
            <numerusform>Los nodos difieren de este plan en %n ajustes.</numerusform>
        </translation>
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
        <source>Cannot save the plan</source>
        <translation>No se puede guardar el plan</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Guardar plan</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 tiene cambios sin guardar</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>DAS Setup se cerró antes de que usted los guardara.</translation>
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
        <translation>%1 cambió en el disco</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>So&amp;brescribir</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save plan as&quot;.</source>
        <translation>Al guardar se sobrescriben esos cambios. Para conservar ambas versiones, use &quot;Guardar plan como&quot;.</translation>
    </message>
    <message>
        <source>Open cluster</source>
        <translation>Abrir clúster</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>Un clúster nuevo</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes in this window.</source>
        <translation>Al recargar se descartan los cambios sin guardar de esta ventana.</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>&amp;Recargar</translation>
    </message>
    <message>
        <source>&amp;Keep my changes</source>
        <translation>&amp;Conservar mis cambios</translation>
    </message>
    <message>
        <source>Cannot reload the plan</source>
        <translation>No se puede recargar el plan</translation>
    </message>
    <message>
        <source>Cannot move the plan</source>
        <translation>No se puede mover el plan</translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n más</numerusform>
            <numerusform>%n más</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir al campo</translation>
    </message>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, la primera de %2 veces</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>domain named after the plan</source>
        <translation>dominio con el nombre del plan</translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation>cambio del nombre del clúster</translation>
    </message>
    <message>
        <source>change to full paths</source>
        <translation>cambio a rutas completas</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Nuevo clúster</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>Elija un producto admitido</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Elija una distribución del producto</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Agregue nodos al plan</translation>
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
        <translation>Analítica independiente</translation>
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
        <translation>&amp;Producto</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>&amp;Versión</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>El producto de los nodos. Determina qué archivos cambian y qué patrones de despliegue están disponibles.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>La versión instalada en los nodos.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>elección del producto</translation>
    </message>
</context>
<context>
    <name>das::ProductPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>&amp;Totalmente distribuido</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Nodos separados para recepción, análisis, indexación y paneles.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Alta &amp;disponibilidad mínima</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Dos nodos idénticos. Si uno falla, el otro lo releva.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>Persona&amp;lizado</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Cualquier número de nodos con cualquier combinación de roles.</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>elección del patrón</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 no admite este patrón de despliegue.</translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation>Introduzca un nombre para el clúster</translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation>por ejemplo, Pedidos</translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation>Introduzca un nombre para el clúster. El plan se guardará automáticamente en la carpeta ~/das-setup.</translation>
    </message>
    <message>
        <source>Name the cluster, and choose its product and its deployment pattern.</source>
        <translation>Dé nombre al clúster y elija su producto y su patrón de despliegue.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Another pattern does not overwrite the values that you have entered.</source>
        <translation>Elija el producto de los nodos y cómo se reparten los roles entre ellos. Puede cambiarlo todo más adelante. Un plan es un único archivo sin contraseñas. Cambiar de patrón no sobrescribe los valores que haya introducido.</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active.</source>
        <translation>Si falla la red entre ellos, ambos pasan a estar activos.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change.</source>
        <translation>Elija la distribución del producto: el zip que descargó de WSO2 o la carpeta donde se descomprimió. DAS Setup solo la lee. La versión de bin/version.txt determina qué archivos cambian.</translation>
    </message>
    <message>
        <source>Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>No use una distribución que ya se haya iniciado: todos los nodos compartirían su ID de nodo. Sin distribución puede planificar, pero no crear paquetes.</translation>
    </message>
    <message>
        <source>Choose a deployment pattern</source>
        <translation>Elija un patrón de despliegue</translation>
    </message>
    <message>
        <source>With this product, a pair counts active sessions twice in their chart. One receiver counts right, but has no failover; for that, choose Custom.</source>
        <translation>Con este producto, un par cuenta dos veces las sesiones activas en su gráfico. Un solo receptor cuenta bien, pero no tiene conmutación por error; para eso, elija Personalizado.</translation>
    </message>
    <message>
        <source>Name the new cluster, and then enter the addresses of its nodes. It has the roles, services and tuning of %1, and its own databases and secrets.</source>
        <translation>Dé un nombre al nuevo clúster e introduzca después las direcciones de sus nodos. Tiene los roles, servicios y ajustes de %1, y sus propias bases de datos y secretos.</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>Importar clúster existente</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>El plan toma el valor que tiene la mayoría de los nodos. Las diferencias se enumeran para su revisión.</translation>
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
        <translation>Agregar &amp;carpeta...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup no cambia nada en los nodos ni importa contraseñas.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>El usuario SSH y la dirección de un nodo. DAS Setup encuentra los demás. Si su servidor está detenido, agregue la carpeta: admin@192.0.2.11:/opt/das</translation>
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
        <translation>&amp;Un nodo, por SSH</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>&amp;Omitir</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Introduzca la contraseña de sudo en %1.</translation>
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
        <translation>Introduzca USER@HOST o agregue una carpeta de instalación por nodo.</translation>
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
        <translation>Contraseña de SSH</translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation>La contraseña del usuario SSH. No se guarda.</translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation>Introduzca la contraseña de SSH para %1.</translation>
    </message>
    <message>
        <source>Importing...</source>
        <translation>Importando...</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node, or an unpacked copy of its configuration. You can also drop folders here.</source>
        <translation>O agregue la carpeta de instalación de cada nodo o una copia descomprimida de su configuración. También puede soltar aquí carpetas.</translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Probar las conexiones de todo el plan (Ctrl+T)</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>Introducir su contraseña</translation>
    </message>
    <message>
        <source>The nodes keep another %1 password than the one on this computer</source>
        <translation>Los nodos conservan una contraseña de %1 distinta de la de este equipo</translation>
    </message>
    <message>
        <source>The server accepts yours, so it may refuse theirs.</source>
        <translation>El servidor acepta la de usted, por lo que puede rechazar la de los nodos.</translation>
    </message>
    <message>
        <source>Give the nodes this password</source>
        <translation>Dar contraseña a los nodos</translation>
    </message>
    <message>
        <source>The nodes get the new %1 password</source>
        <translation>Los nodos reciben la nueva contraseña de %1</translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation>Ma&amp;ntener contraseña anterior</translation>
    </message>
    <message>
        <source>The nodes keep their passwords</source>
        <translation>Los nodos conservan sus contraseñas</translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation>Cambiar co&amp;ntraseña...</translation>
    </message>
    <message>
        <source>This plan lacks a deployed change</source>
        <translation>A este plan le falta un cambio desplegado</translation>
    </message>
    <message>
        <source>Deploying it would revert that change. Last deployment: %1.</source>
        <translation>Desplegarlo revertiría ese cambio. Último despliegue: %1.</translation>
    </message>
    <message>
        <source>Take over the change</source>
        <translation>Incorporar el cambio</translation>
    </message>
    <message>
        <source>change of the last deployment</source>
        <translation>cambio del último despliegue</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>Seguirá %n fila más cuando se resuelvan las de arriba</numerusform>
            <numerusform>Seguirán %n filas más cuando se resuelvan las de arriba</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2</source>
        <translation>Probando %1 de %2</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Probado a las %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>&amp;Detener prueba</translation>
    </message>
    <message>
        <source>&amp;Test again</source>
        <translation>Repetir &amp;prueba</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Probar todo</translation>
    </message>
    <message>
        <source>Not everything was tested</source>
        <translation>No se ha probado todo</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>Resultados de las pruebas</translation>
    </message>
    <message>
        <source>Hide the results</source>
        <translation>Ocultar los resultados</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>Mostrar los resultados</translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n servicio responde</numerusform>
            <numerusform>%n servicios responden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>%n servicio más responde</numerusform>
            <numerusform>Otros %n servicios responden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>Falló %n prueba</numerusform>
            <numerusform>Fallaron %n pruebas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>El plan tiene %n error</numerusform>
            <numerusform>El plan tiene %n errores</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>Probando...</translation>
    </message>
    <message>
        <source>Nothing was tested</source>
        <translation>No se probó nada</translation>
    </message>
    <message>
        <source>All tests passed</source>
        <translation>Todas las pruebas superadas</translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>%n pregunta</numerusform>
            <numerusform>%n preguntas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (y %n más)</numerusform>
            <numerusform>%1 (y %n más)</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Mostrar los detalles</translation>
    </message>
    <message>
        <source>No test has failed</source>
        <translation>Ninguna prueba ha fallado</translation>
    </message>
</context>
<context>
    <name>das::RememberPasswordCheckBox</name>
    <message>
        <source>Saved for this user and server.</source>
        <translation>Guardada para este usuario y servidor.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>El llavero está bloqueado o no está disponible. La contraseña no se guardó.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>La contraseña está guardada en el llavero, no en el plan.</translation>
    </message>
    <message>
        <source>Save the password in the &amp;keyring</source>
        <translation>Guardar la contraseña &amp;en el llavero</translation>
    </message>
</context>
<context>
    <name>das::ResultView</name>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>Copy &amp;password</source>
        <translation>Co&amp;piar contraseña</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copiado</translation>
    </message>
    <message>
        <source>What you keep</source>
        <translation>Qué debe conservar</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>Return to the revie&amp;w</source>
        <translation>&amp;Volver a la revisión</translation>
    </message>
    <message>
        <source>Done at %1</source>
        <translation>Terminado a las %1</translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation>Contraseña del administrador</translation>
    </message>
    <message>
        <source>The cluster&apos;s key</source>
        <translation>La clave del clúster</translation>
    </message>
    <message>
        <source>Back up %1.</source>
        <translation>Haga una copia de seguridad de %1.</translation>
    </message>
    <message>
        <source>Back up %1 and %2.</source>
        <translation>Haga una copia de seguridad de %1 y %2.</translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>Confirmaciones</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>Aviso</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>Falta: %1</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>Carpetas</translation>
    </message>
    <message>
        <source>Downloading the jars...</source>
        <translation>Descargando los jars...</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Probando las conexiones...</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>Comparando</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Cambios pendientes</translation>
    </message>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>Falta %n elemento</numerusform>
            <numerusform>Faltan %n elementos</numerusform>
        </translation>
    </message>
    <message>
        <source>Drawing of the network</source>
        <translation>Dibujo de la red</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Red</translation>
    </message>
</context>
<context>
    <name>das::ReviewTabs</name>
    <message>
        <source>Parts of the review</source>
        <translation>Partes de la revisión</translation>
    </message>
</context>
<context>
    <name>das::ReviewView</name>
    <message>
        <source>Drawing</source>
        <translation>Diagrama</translation>
    </message>
    <message numerus="yes">
        <source>%n changed files</source>
        <translation>
            <numerusform>%n archivo modificado</numerusform>
            <numerusform>%n archivos modificados</numerusform>
        </translation>
    </message>
    <message>
        <source>Change</source>
        <comment>noun</comment>
        <translation>Cambio</translation>
    </message>
</context>
<context>
    <name>das::RunTarget</name>
    <message>
        <source>Stopping after the current step</source>
        <translation>Se detendrá tras el paso actual</translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>Cambiando %1: %2 de %3</translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation>Iniciando los servidores</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Iniciando el grupo %1 de %2</translation>
    </message>
</context>
<context>
    <name>das::SandboxBanner</name>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation>El entorno de pruebas está listo.</translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation>Abrir el entorno de pruebas</translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation>Este entorno de pruebas ejecuta MariaDB y Subversion en este equipo. Su distribución de ejemplo no contiene ningún servidor, por lo que los nodos no necesitan jars y no pueden iniciarse.</translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation>Configurar mi propio clúster</translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the Cluster page.</source>
        <translation>Este entorno de pruebas se ejecuta en este equipo. Despliegue el plan y luego inicie los nodos en la página Clúster.</translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation>Iniciando el entorno de pruebas...</translation>
    </message>
</context>
<context>
    <name>das::SavedPasswordChange</name>
    <message>
        <source>Save password</source>
        <translation>Guardar contraseña</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Sustituye a la contraseña guardada. Pulse Ctrl+E para mostrarla.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Change the administrator password</source>
        <translation>Cambiar la contraseña del administrador</translation>
    </message>
    <message>
        <source>Change the saved keystore password</source>
        <translation>Cambiar la contraseña guardada del keystore</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Nueva contraseña</translation>
    </message>
    <message>
        <source>If the cluster has been started, change the password in its management console first. The previous password is kept with today&apos;s date.</source>
        <translation>Si el clúster ya se ha iniciado, cambie primero la contraseña en su consola de administración. La contraseña anterior se conserva con la fecha de hoy.</translation>
    </message>
    <message>
        <source>Enter the password that the keystore has now. The keystore is not changed, and the previous password is kept with today&apos;s date.</source>
        <translation>Introduzca la contraseña que tiene ahora el keystore. El keystore no se modifica, y la contraseña anterior se conserva con la fecha de hoy.</translation>
    </message>
    <message>
        <source>Change the cluster password</source>
        <translation>Cambiar la contraseña del clúster</translation>
    </message>
    <message>
        <source>The nodes get it with the next change, for which all of them must stop together. The previous password is kept with today&apos;s date.</source>
        <translation>Los nodos la reciben con el próximo cambio, para el que todos deben detenerse juntos. La contraseña anterior se conserva con la fecha de hoy.</translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>Keystore password</source>
        <translation>Contraseña del keystore</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation>Copia la contraseña al portapapeles.</translation>
    </message>
    <message>
        <source>Administrator &amp;password</source>
        <translation>C&amp;ontraseña del administrador</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>Cambiar...</translation>
    </message>
    <message>
        <source>Replaces the saved password. The previous one is kept.</source>
        <translation>Reemplaza la contraseña guardada. La anterior se conserva.</translation>
    </message>
    <message>
        <source>Your own keystore, the cluster password, and JMX or other ports</source>
        <translation>Su propio keystore, la contraseña del clúster, y JMX u otros puertos</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Contraseña del clúster</translation>
    </message>
    <message>
        <source>It is generated on the Review page.</source>
        <translation>Se genera en la página Revisar.</translation>
    </message>
</context>
<context>
    <name>das::SecurityPage</name>
    <message>
        <source>Replace the password and the key that are the same in every download.</source>
        <translation>Reemplace la contraseña y la clave, que son iguales en todas las descargas.</translation>
    </message>
    <message>
        <source>Every download from WSO2 has the same administrator password and the same private key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed nodes keep theirs until you ask for a change.</source>
        <translation>Todas las descargas de WSO2 tienen la misma contraseña del administrador y la misma clave privada, por lo que cualquiera puede conocerlas. Para un clúster nuevo, DAS Setup genera ambas. Los nodos desplegados conservan las suyas hasta que solicite un cambio.</translation>
    </message>
    <message>
        <source>Needs a password</source>
        <translation>Necesita una contraseña</translation>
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
        <translation>{database} se reemplaza por cada nombre de la tabla siguiente.</translation>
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
        <translation>E&amp;legir controlador...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>El controlador JDBC (un archivo jar). Las distribuciones del producto no lo incluyen.</translation>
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
        <translation>&amp;Editar URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>cambio a host y puerto</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>Elegir el controlador JDBC</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Archivos de Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>cambio del controlador JDBC</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation>Controlador: %1</translation>
    </message>
    <message>
        <source>The deployment can download the JDBC driver</source>
        <translation>El despliegue puede descargar el controlador JDBC</translation>
    </message>
    <message>
        <source>Driver, URL, separate users, another server</source>
        <translation>Controlador, URL, usuarios, otro servidor</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>opcional: %1</translation>
    </message>
    <message>
        <source>A host, or a JDBC URL</source>
        <translation>Un host o una URL JDBC</translation>
    </message>
    <message>
        <source>Add URL parameters</source>
        <translation>Añadir parámetros de URL</translation>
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
        <translation>Configura clústeres de WSO2 DAS y EI Analytics.</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Guardar plan co&amp;mo...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;yuda</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>&amp;Acerca de DAS Setup</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>Igual &amp;que el sistema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Idioma</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Claro</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;Oscuro</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>A&amp;pariencia</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rehacer</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Sin guardar</translation>
    </message>
    <message>
        <source>%1 - DAS Setup</source>
        <translation>%1 - DAS Setup</translation>
    </message>
    <message>
        <source>Stop after this node?</source>
        <translation>¿Detener después de este nodo?</translation>
    </message>
    <message>
        <source>DAS Setup finishes the current step, and then closes. Running servers keep running.</source>
        <translation>DAS Setup termina el paso actual y luego se cierra. Los servidores en ejecución siguen funcionando.</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>De&amp;tener y cerrar</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Continuar</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Nuevo clúster</translation>
    </message>
    <message>
        <source>&amp;Open cluster...</source>
        <translation>A&amp;brir clúster...</translation>
    </message>
    <message>
        <source>Open &amp;recent cluster</source>
        <translation>Abrir clúster &amp;reciente</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Salir</translation>
    </message>
    <message>
        <source>New cluster li&amp;ke this one</source>
        <translation>Nuevo c&amp;lúster como este</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>All clusters</source>
        <translation>Todos los clústeres</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ayuda</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>Clúster %1</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>C&amp;opiar</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL que crea las bases de datos</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Elija un producto para ver el SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Ejecútelo una vez, con un usuario que pueda crear bases de datos. No contiene ninguna contraseña.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>Copiado al portapapeles.</translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>Por SSH</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Este plan no se puede desplegar por SSH</translation>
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
        <translation>&amp;Reanudar desde %1</translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Puede que los servidores no logren iniciarse o unirse.</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Crea las bases de datos y tablas que faltan antes del primer inicio. Este equipo debe poder acceder al servidor de base de datos.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Queda alrededor de %n minuto.</numerusform>
            <numerusform>Quedan unos %n minutos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation>Crear bases de datos &amp;y tablas</translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation>&amp;Mostrar log</translation>
    </message>
    <message>
        <source>The sample pack contains no server to start.</source>
        <translation>La distribución de ejemplo no contiene ningún servidor que iniciar.</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>Cambiar ajustes de SSH</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Introduzca primero la dirección y la carpeta de cada nodo.</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>&amp;Omitir esos nodos</translation>
    </message>
    <message>
        <source>Skip the host check</source>
        <translation>Omitir la comprobación</translation>
    </message>
    <message>
        <source>The host check is skipped</source>
        <translation>Se omite la comprobación de los hosts</translation>
    </message>
    <message>
        <source>Give up the removed nodes that cannot be reached</source>
        <translation>Abandonar los nodos quitados que no son accesibles</translation>
    </message>
    <message>
        <source>Select this if their hosts are gone for good. Otherwise, each deployment tries to remove them.</source>
        <translation>Seleccione esto si sus hosts han desaparecido definitivamente. Si no, cada despliegue intenta quitarlos.</translation>
    </message>
    <message>
        <source>Configure and start the nodes.</source>
        <translation>Configurar e iniciar los nodos.</translation>
    </message>
    <message>
        <source>The hosts are not ready</source>
        <translation>Los hosts no están listos</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Comprobando los hosts</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>¿Desplegar %1 en %n nodo?</numerusform>
            <numerusform>¿Desplegar %1 en %n nodos?</numerusform>
        </translation>
    </message>
    <message>
        <source>These nodes are skipped: %1</source>
        <translation>Se omiten estos nodos: %1</translation>
    </message>
    <message>
        <source>Missing names of the cluster are added to /etc/hosts.</source>
        <translation>Los nombres del clúster que faltan se agregan a /etc/hosts.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service.</source>
        <translation>Cada servidor se convierte en un servicio de systemd.</translation>
    </message>
    <message>
        <source>What was done, and what comes next</source>
        <translation>Qué se hizo y qué sigue</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>%n nodo tiene la configuración del plan</numerusform>
            <numerusform>%n nodos tienen la configuración del plan</numerusform>
        </translation>
    </message>
    <message>
        <source>Read the issues and their remedies on the Cluster page</source>
        <translation>Lea los problemas y sus soluciones en la página Clúster</translation>
    </message>
    <message>
        <source>Send a test event on the Cluster page</source>
        <translation>Envíe un evento de prueba en la página Clúster</translation>
    </message>
    <message>
        <source>With root or sudo, the deployment also changes the hosts</source>
        <translation>Con root o sudo, el despliegue también modifica los hosts</translation>
    </message>
    <message>
        <source>Some removed nodes cannot be reached</source>
        <translation>No se puede acceder a algunos nodos eliminados</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>Desp&amp;legar en %n nodo igualmente</numerusform>
            <numerusform>Desp&amp;legar en %n nodos igualmente</numerusform>
        </translation>
    </message>
    <message>
        <source>Deploy the changes to %1?</source>
        <translation>¿Desplegar los cambios en %1?</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>¿Desplegar %n cambio en %1?</numerusform>
            <numerusform>¿Desplegar %n cambios en %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart one server at a time</source>
        <translation>Reiniciar los servidores de uno en uno</translation>
    </message>
    <message>
        <source>Select this only if the cluster cannot pause. It can damage Spark and the search index.</source>
        <translation>Seleccione esto solo si el clúster no puede hacer una pausa. Puede dañar Spark y el índice de búsqueda.</translation>
    </message>
    <message>
        <source>The cluster keeps running</source>
        <translation>El clúster sigue en ejecución</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes</source>
        <translation>El clúster hace una pausa de unos minutos</translation>
    </message>
    <message>
        <source>Stops after the current step. Servers that have stopped for a restart start again first.</source>
        <translation>Se detiene tras el paso actual. Antes se vuelven a iniciar los servidores que se detuvieron para un reinicio.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>All clusters</source>
        <translation>Todos los clústeres</translation>
    </message>
    <message>
        <source>Set up a WSO2 analytics cluster, change it safely, and see that it works.</source>
        <translation>Configure un clúster de análisis de WSO2, modifíquelo con seguridad y vea que funciona.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ayuda</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Nuevo clúster</translation>
    </message>
    <message>
        <source>Enter the hosts and databases, test them, and deploy.</source>
        <translation>Introduzca los hosts y las bases de datos, pruébelos y despliegue.</translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation>Pro&amp;bar en este equipo</translation>
    </message>
    <message>
        <source>Explore a sample cluster. No other host is needed.</source>
        <translation>Explore un clúster de ejemplo. No se necesita otro host.</translation>
    </message>
    <message>
        <source>Your clusters</source>
        <translation>Sus clústeres</translation>
    </message>
    <message>
        <source>&amp;Return to the open cluster</source>
        <translation>&amp;Volver al clúster abierto</translation>
    </message>
    <message>
        <source>&amp;Open a saved cluster...</source>
        <translation>&amp;Abrir un clúster guardado...</translation>
    </message>
    <message>
        <source>Stopped at step %1</source>
        <translation>Interrumpido en el paso %1</translation>
    </message>
    <message>
        <source>New cluster like this one</source>
        <translation>Nuevo clúster como este</translation>
    </message>
    <message>
        <source>New cluster like %1</source>
        <translation>Nuevo clúster como %1</translation>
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
    <message>
        <source>Pending changes</source>
        <translation>Cambios pendientes</translation>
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
        <source>Product</source>
        <translation>Producto</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation>Sincronizador</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>Seguridad</translation>
    </message>
    <message>
        <source>Review and deploy</source>
        <translation>Revisar y desplegar</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historial</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Todos los clústeres</translation>
    </message>
</context>
<context>
    <name>das::UndoTarget</name>
    <message>
        <source>Undo the last deployment</source>
        <translation>Deshacer el último despliegue</translation>
    </message>
    <message>
        <source>Undo the last deployment of %1?</source>
        <translation>¿Deshacer el último despliegue de %1?</translation>
    </message>
    <message>
        <source>&amp;Undo deployment</source>
        <translation>D&amp;eshacer despliegue</translation>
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
        <translation>%1 (puede continuar)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Atrás</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Corrija %n error para continuar</numerusform>
            <numerusform>Corrija %n errores para continuar</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>Si&amp;guiente: %1</translation>
    </message>
</context>
<context>
    <name>das::WizardPages</name>
    <message>
        <source>Incomplete</source>
        <translation>Incompleto</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Configuración</translation>
    </message>
</context>
<context>
    <name>node.sh</name>
    <message>
        <source>%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: &apos;%1&apos;</source>
        <translation>%1 pertenece a %2, pero el servidor se ejecuta como %3. Para cambiar el propietario, ejecute: chown -R %3: &apos;%1&apos;</translation>
    </message>
    <message>
        <source>%1 belongs to root, so the server will run as root: give the folder to another user with chown -R</source>
        <translation>%1 pertenece a root, por lo que el servidor se ejecutará como root: asigne la carpeta a otro usuario con chown -R</translation>
    </message>
    <message>
        <source>%1 cannot be run by %2</source>
        <translation>%2 no puede ejecutar %1</translation>
    </message>
    <message>
        <source>%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan</source>
        <translation>no se puede escribir en %1: permita la escritura, o agregue los nombres al DNS y establezca ssh.manageHostsFile en false en el plan</translation>
    </message>
    <message>
        <source>%1 does not resolve</source>
        <translation>%1 no se resuelve</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place</source>
        <translation>%1 existe, pero Spark necesita allí un enlace simbólico a %2: muévalo a otro lugar</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder</source>
        <translation>%1 existe, pero Spark necesita allí un enlace simbólico a %2: muévalo a otro lugar o use la misma carpeta de instalación en todos los analizadores</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but %3 MB are needed: free some disk space</source>
        <translation>%1 tiene %2 MB libres, pero se necesitan %3 MB: libere espacio en disco</translation>
    </message>
    <message>
        <source>%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts</source>
        <translation>%1 tiene el nombre %2 en este host, pero %3 en el plan: corrija su resolución inversa en el DNS o en /etc/hosts</translation>
    </message>
    <message>
        <source>%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan</source>
        <translation>%1 está deshabilitada, y un despliegue la habilita. Para mantenerla deshabilitada, establezca ssh.service en false en el plan</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>falta %1</translation>
    </message>
    <message>
        <source>%1 is on a read-only file system: make it writable</source>
        <translation>%1 está en un sistema de archivos de solo lectura: permita la escritura</translation>
    </message>
    <message>
        <source>%1 is version %2, but the server needs %3</source>
        <translation>%1 es la versión %2, pero el servidor necesita %3</translation>
    </message>
    <message>
        <source>%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan</source>
        <translation>%1 lleva a otro servidor, en %2, que puede necesitar ese enlace: elija otro enlace simbólico para Spark en el plan</translation>
    </message>
    <message>
        <source>%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used</source>
        <translation>%1 no puede crear %2: elija otra carpeta de instalación o introduzca el usuario que ejecuta los servidores, para que se use sudo</translation>
    </message>
    <message>
        <source>%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that</source>
        <translation>%1 no puede usar %2, por lo que no puede iniciar, detener ni reiniciar este servidor: use sudo para ello</translation>
    </message>
    <message>
        <source>%1 may not write in %2: make this user the owner of that folder</source>
        <translation>%1 no puede escribir en %2: haga que este usuario sea el propietario de esa carpeta</translation>
    </message>
    <message>
        <source>%1 names, such as %2, do not resolve</source>
        <translation>%1 nombres, como %2, no se resuelven</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 o %2</translation>
    </message>
    <message>
        <source>%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts</source>
        <translation>%1 se resuelve como %2 en este host, pero es %3 en el plan: corrija /etc/hosts</translation>
    </message>
    <message>
        <source>%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit</source>
        <translation>%1 inicia este servidor y no se modifica, pero no contiene estas opciones del nodo: %2. Agréguelas a la unidad</translation>
    </message>
    <message>
        <source>%1 will belong to root, so the server will run as root: choose another user with --owner, or with &quot;Run servers as&quot;</source>
        <translation>%1 pertenecerá a root, por lo que el servidor se ejecutará como root: elija otro usuario con --owner o con «Ejecutar como»</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, and that the host is running</source>
        <translation>%1:%2 no responde (%3): compruebe el cortafuegos y que el host esté en ejecución</translation>
    </message>
    <message>
        <source>%1:%2 refuses connections (%3): start that service, or correct the plan</source>
        <translation>%1:%2 rechaza las conexiones (%3): inicie ese servicio o corrija el plan</translation>
    </message>
    <message>
        <source>Java is missing</source>
        <translation>falta Java</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first</source>
        <translation>Spark necesita el enlace simbólico %1, pero %2 no puede abrir %3 como carpeta: corrija eso primero</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable</source>
        <translation>Spark necesita el enlace simbólico %1, pero root no puede escribir en %2: permita la escritura en esa carpeta</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1: run as root first: %2</source>
        <translation>Spark necesita el enlace simbólico %1: ejecute primero como root: %2</translation>
    </message>
    <message>
        <source>add each name to DNS or /etc/hosts, for example with the line &quot;%1&quot;</source>
        <translation>agregue cada nombre al DNS o a /etc/hosts, por ejemplo con la línea «%1»</translation>
    </message>
    <message>
        <source>connections to other hosts were not tested: install bash or nc</source>
        <translation>no se probaron las conexiones a otros hosts: instale bash o nc</translation>
    </message>
    <message>
        <source>create the user %1: it does not exist on this host</source>
        <translation>cree el usuario %1: no existe en este host</translation>
    </message>
    <message>
        <source>deploy with sudo and without &quot;ssh.service&quot;: false, or add %1 to KillExcludeUsers in logind.conf</source>
        <translation>despliegue con sudo y sin &quot;ssh.service&quot;: false, o agregue %1 a KillExcludeUsers en logind.conf</translation>
    </message>
    <message>
        <source>getent is missing: names and addresses, including the name of this host, were not looked up</source>
        <translation>falta getent: no se consultaron los nombres ni las direcciones, incluido el nombre de este host</translation>
    </message>
    <message>
        <source>install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan</source>
        <translation>instale un JDK adecuado y establezca JAVA_HOME para este usuario, o javaHome en el plan</translation>
    </message>
    <message>
        <source>ps is missing: install procps. Otherwise the launcher may start a second server</source>
        <translation>falta ps: instale procps. De lo contrario, el script de inicio puede iniciar un segundo servidor</translation>
    </message>
    <message>
        <source>set javaHome in the plan to %1, which has a suitable version</source>
        <translation>establezca javaHome en el plan en %1, que tiene una versión adecuada</translation>
    </message>
    <message>
        <source>systemd-logind kills the processes of this user at logout, and the server has no systemd unit</source>
        <translation>systemd-logind termina los procesos de este usuario al cerrar la sesión, y el servidor no tiene una unidad de systemd</translation>
    </message>
    <message>
        <source>the SVN client needs %1/.subversion, which %2 cannot create: create it for this user</source>
        <translation>el cliente SVN necesita %1/.subversion, que %2 no puede crear: créela para este usuario</translation>
    </message>
    <message>
        <source>the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run &quot;svn relocate OLD-URL %1&quot; as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead</source>
        <translation>la URL de Subversion cambia, pero el servidor seguiría usando el repositorio anterior. Detenga todos los servidores y copie el repositorio a su nueva ubicación con svnadmin dump y load. Después ejecute «svn relocate OLD-URL %1» como %2 en %3 y despliegue de nuevo. Para una ruta nueva en el mismo repositorio, use svn move y svn switch</translation>
    </message>
    <message>
        <source>the checks could not be run as %1</source>
        <translation>no se pudieron ejecutar las comprobaciones como %1</translation>
    </message>
    <message>
        <source>the clock differs by %1 s from that of the deploying computer: use one time server for all hosts</source>
        <translation>el reloj difiere en %1 s del reloj del equipo que despliega: use un mismo servidor de hora para todos los hosts</translation>
    </message>
    <message>
        <source>the clock is not synchronized: run an NTP client on this host and on all other nodes</source>
        <translation>el reloj no está sincronizado: ejecute un cliente NTP en este host y en todos los demás nodos</translation>
    </message>
    <message>
        <source>the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile</source>
        <translation>los puertos de eventos quedan abiertos cuando %1 inicia el servidor por sí misma: solo la unidad de DAS Setup los cierra, con systemd 231 o posterior y sin EnvironmentFile</translation>
    </message>
    <message>
        <source>the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan</source>
        <translation>el tamaño del heap es de %1 MB, pero este host tiene %2 MB: agregue memoria o establezca un heap menor en el plan</translation>
    </message>
    <message>
        <source>this host cannot resolve its own name: add the line &quot;%1&quot; to /etc/hosts</source>
        <translation>este host no puede resolver su propio nombre: agregue la línea «%1» a /etc/hosts</translation>
    </message>
    <message>
        <source>this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment</source>
        <translation>este servidor ya se ha ejecutado, y sus paneles no aparecerán en el registro compartido: guarde los que necesite y vuelva a agregarlos después del despliegue</translation>
    </message>
    <message>
        <source>this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf</source>
        <translation>este usuario solo puede abrir %1 archivos: aumente nofile a 4096 o más en /etc/security/limits.conf</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself</source>
        <translation>Spark necesita el enlace simbólico %1, pero otro usuario puede cambiar adónde lleva %2: cree el enlace usted mismo</translation>
    </message>
    <message>
        <source>root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself</source>
        <translation>root no entrega %1 a %2, porque otro usuario puede cambiar esa ruta: elimine la carpeta vacía o cambie su propietario usted mismo</translation>
    </message>
    <message>
        <source>%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts</source>
        <translation>%1 es la dirección de este nodo en el plan, pero no se resuelve en este host: añádala al DNS o a /etc/hosts</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): %4. Check the address and the network</source>
        <translation>no se puede acceder a %1:%2 (%3): %4. Compruebe la dirección y la red</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts</source>
        <translation>no se puede acceder a %1:%2 (%3): su nombre no se resuelve como una dirección IPv4. Añádalo al DNS o a /etc/hosts</translation>
    </message>
    <message>
        <source>port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan</source>
        <translation>otro programa usa el puerto %1: %2 lo necesita. Detenga ese programa o elija otro puerto en el plan</translation>
    </message>
    <message>
        <source>the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan</source>
        <translation>otros programas usan los puertos %1: deténgalos o asigne a este nodo otro desplazamiento de puertos en el plan</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space</source>
        <translation>%1 tiene %2 MB libres, pero los roles de este nodo necesitan %3 MB: libere espacio en disco</translation>
    </message>
    <message>
        <source>the heap needs %1 MB and Spark&apos;s executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf</source>
        <translation>el heap necesita %1 MB y los ejecutores de Spark %2 MB, pero este host tiene %3 MB: añada memoria o reduzca spark.worker.memory y spark.executor.memory en spark-defaults.conf</translation>
    </message>
    <message>
        <source>the server may use %1 MB of this host&apos;s %2 MB: leave 1 GB for Java itself and the system</source>
        <translation>el servidor puede usar %1 MB de los %2 MB de este host: deje 1 GB para el propio Java y el sistema</translation>
    </message>
    <message>
        <source>this host does not have the address %1: correct the address of this node in the plan</source>
        <translation>este host no tiene la dirección %1: corrija la dirección de este nodo en el plan</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan</source>
        <translation>%1 ya no cerrará los puertos de eventos mientras el servidor se inicia: para conservarlo, defina cluster/closeEventPorts en el plan</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan</source>
        <translation>%1:%2 no responde (%3): compruebe el cortafuegos, o pruebe la conexión para actualizar el plan</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>Se anunciaría 0.0.0.0 a los demás nodos</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Un nodo de paneles no ejecuta receptores, analizadores ni indexadores</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Biblioteca cliente de SVN</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Todos los nodos comparten un registro de configuración</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Todos los nodos comparten un registro de gobernanza</translation>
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
        <translation>Ambos nodos, como en la guía de WSO2</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE está en HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO está en HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Una carpeta para cada tenant</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos integrado, si está habilitado</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP integrado, si está habilitado</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Todos los nodos hacen checkout de los artefactos</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Todos los demás nodos del clúster</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Solo un nodo hace commit</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>Sincronización de eventos de HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>Administración de HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, mediante su cuórum de ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE está en HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Requiere un clúster de Storm</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Prevalece el primer modo habilitado, y HA viene después</translation>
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
        <translation>Offset de puertos, para varios nodos en un mismo host</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Un receptor está activo y el otro, en espera</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Debe haber un modo habilitado</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>La misma ruta a la carpeta de instalación en todos los nodos</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>El modo HA admite dos receptores</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Carga la fuente de datos de HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Carga la fuente de datos de HDFS</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Página de la aplicación de Spark</translation>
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
        <translation>Ejecutor de Spark</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Archivos de Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Controlador JDBC, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Bundles OSGi agregados, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Carpeta de datos, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Los bundles OSGi del servidor, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Las bibliotecas del servidor, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Página del historial de Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Maestro de Spark (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Página del maestro de Spark</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Maestro de Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Configuración, mediante el enlace simbólico</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Configuración, mediante el enlace simbólico. El lanzador prevalece sobre load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>Spark se inicia cuando se ejecuta este número de maestros</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Página del worker de Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Worker de Spark</translation>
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
        <translation>Biblioteca cliente de SVN (SVNKit)</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>La contraseña de Subversion</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>La dirección que este nodo anuncia a los demás</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Los analizadores crean su propio clúster de Spark</translation>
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
        <translation>Los datos del índice en HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>La fuente de datos para los datos del índice</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>La lista de miembros requiere wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>Nombre de host de la consola de administración</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>Nombre de host para usuarios y clientes</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>Puerto para los miembros del clúster, sin offset de puertos</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>El registro compartido</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>El registro compartido. Su cacheId es usuario@URL de la base de datos</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>El 11000 original también es el puerto del worker de Spark</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Usuarios y roles compartidos</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Autenticación Thrift, si está habilitada</translation>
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
        <translation>Activa el modo clúster</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Los usuarios y roles están en la base de datos compartida</translation>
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
        <source>Address for state requests of the other receiver</source>
        <translation>Dirección para las solicitudes de estado del otro receptor</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Dirección para sincronizar eventos con el otro receptor</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Activa o desactiva el sincronizador de despliegues</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Conserva el estado del procesamiento de eventos</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>El servidor espera a este número de nodos</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE está en una base de datos</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO está en una base de datos</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>El cuórum de ZooKeeper de HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE está en una base de datos</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Se compone del usuario y la URL de la base de datos</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>El maestro de HBase</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>El NameNode de HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>El registro de configuración compartido</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>La base de datos del registro de configuración</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>La clase del controlador JDBC</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>El controlador JDBC</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>La carpeta de datos</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Los datos del índice están en una base de datos</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>La contraseña de la base de datos</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>El puerto del cuórum de ZooKeeper</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>El usuario de la base de datos</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Cómo se reemplaza el registro de configuración local</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Cómo se reemplaza el registro de gobernanza local</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Consulta de prueba para este tipo de base de datos</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>El znode de HBase en ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>La ruta del registro de configuración</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>La URL JDBC</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server solo admite un índice agrupado por tabla</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Actualizaciones más rápidas a partir de PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>La memoria máxima que puede usar el servidor</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>el maestro de HBase</translation>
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
        <translation>el cuórum de ZooKeeper</translation>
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
        <translation>el keystore</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>el servidor de correo</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>el esquema de membresía</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>el número de maestros de Spark</translation>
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
        <translation>el truststore</translation>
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
        <translation>el uso del sincronizador de despliegues</translation>
    </message>
    <message>
        <source>Clients stay with the other receiver while this one starts</source>
        <translation>Los clientes siguen con el otro receptor mientras este se inicia</translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation>Elimina los eventos antiguos a medianoche</translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation>Elimina los eventos antiguos</translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation>En el modo REMOTE, la API de datos inicia sesión como administrador</translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation>Los enlaces usan el puerto del balanceador de carga</translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation>Purga todas las tablas</translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation>Purga solo los eventos sin procesar y conserva los resúmenes</translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation>La contraseña del administrador para el primer inicio. Después, solo se puede cambiar en la consola de administración</translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation>El alias de la clave del clúster</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation>El keystore del clúster</translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation>El número de días que se conservan los eventos</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>La contraseña del keystore del clúster</translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation>El portal se llama a sí mismo a través del balanceador de carga</translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation>El almacén crea tablas InnoDB</translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation>el tiempo de conmutación</translation>
    </message>
    <message>
        <source>The BPMN dashboards call their own server</source>
        <translation>Los paneles de BPMN llaman a su propio servidor</translation>
    </message>
    <message>
        <source>The BPMN dashboards sign in as the administrator</source>
        <translation>Los paneles de BPMN inician sesión como administrador</translation>
    </message>
    <message>
        <source>The configuration folder, for Spark&apos;s executors</source>
        <translation>La carpeta de configuración, para los ejecutores de Spark</translation>
    </message>
    <message>
        <source>With fewer threads, Spark&apos;s driver can hang</source>
        <translation>Con menos hilos, el driver de Spark puede bloquearse</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Estadísticas de API Manager</translation>
    </message>
    <message>
        <source>The nodes follow a failover of the NameNode</source>
        <translation>Los nodos siguen una conmutación del NameNode</translation>
    </message>
    <message>
        <source>The pool replaces connections that a failure of the database has broken</source>
        <translation>El pool reemplaza las conexiones rotas por un fallo de la base de datos</translation>
    </message>
    <message>
        <source>Machine learner (H2O), if enabled</source>
        <translation>Machine Learner (H2O), si está activado</translation>
    </message>
    <message>
        <source>A port for event sync that is free on this host</source>
        <translation>Un puerto para la sincronización de eventos que esté libre en este host</translation>
    </message>
    <message>
        <source>A port for state requests that is free on this host</source>
        <translation>Un puerto para las solicitudes de estado que esté libre en este host</translation>
    </message>
    <message>
        <source>All nodes must have one time zone</source>
        <translation>Todos los nodos deben tener la misma zona horaria</translation>
    </message>
    <message>
        <source>Spark&apos;s executors must have the time zone of the servers</source>
        <translation>Los ejecutores de Spark deben tener la zona horaria de los servidores</translation>
    </message>
    <message>
        <source>A setting of the connection pool</source>
        <translation>Un ajuste del pool de conexiones</translation>
    </message>
    <message>
        <source>Spark&apos;s default codec fails if /tmp is mounted with noexec</source>
        <translation>El códec predeterminado de Spark falla si /tmp está montado con noexec</translation>
    </message>
    <message>
        <source>H2O reads and writes files without a sign-in. Only deep learning needs it</source>
        <translation>H2O lee y escribe archivos sin inicio de sesión. Solo el aprendizaje profundo lo necesita</translation>
    </message>
    <message>
        <source>Hazelcast&apos;s HTTP and memcache interfaces have no sign-in</source>
        <translation>Las interfaces HTTP y memcache de Hazelcast no tienen inicio de sesión</translation>
    </message>
    <message>
        <source>Only nodes with this password can join the cluster</source>
        <translation>Solo los nodos con esta contraseña pueden unirse al clúster</translation>
    </message>
    <message>
        <source>Only nodes with this password can use Spark</source>
        <translation>Solo los nodos con esta contraseña pueden usar Spark</translation>
    </message>
    <message>
        <source>Passwords from other hosts must not travel over plain HTTP</source>
        <translation>Las contraseñas de otros hosts no deben viajar por HTTP sin cifrar</translation>
    </message>
    <message>
        <source>Spark&apos;s REST server runs programs without a sign-in</source>
        <translation>El servidor REST de Spark ejecuta programas sin inicio de sesión</translation>
    </message>
    <message>
        <source>Spark&apos;s other pages answer only this host</source>
        <translation>Las demás páginas de Spark solo responden a este host</translation>
    </message>
    <message>
        <source>The cluster does not use remote JMX</source>
        <translation>El clúster no usa JMX remoto</translation>
    </message>
    <message>
        <source>The cluster password, from which a new node gets its own</source>
        <translation>La contraseña del clúster, de la que un nodo nuevo obtiene las suyas</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s application shows the keystore password to everyone</source>
        <translation>La página de la aplicación de Spark muestra a cualquiera la contraseña del keystore</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s master could end the application without a sign-in</source>
        <translation>La página del maestro de Spark podría terminar la aplicación sin inicio de sesión</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS)</source>
        <translation>Inicio de sesión binario (TLS)</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS), unused here</source>
        <translation>Inicio de sesión binario (TLS), sin uso aquí</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS)</source>
        <translation>Inicio de sesión Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS), unused here</source>
        <translation>Inicio de sesión Thrift (TLS), sin uso aquí</translation>
    </message>
</context>
</TS>
