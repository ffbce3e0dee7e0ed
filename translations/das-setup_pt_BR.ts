<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="pt_BR" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>falta a pasta de instalação de %1; adicione o &quot;home&quot; dele ao plano ou crie bundles</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>o plano não tem nós</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>o nó &quot;%1&quot; não está no plano</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>erros: %1, avisos: %2, dicas: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: não há suporte para &quot;%1&quot;; consulte `das-setup products`</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: informe o pacote do produto: o zip da WSO2 ou sua pasta descompactada</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: teste desconhecido %1; use %2</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>Nada a restaurar</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: não há suporte para &quot;%1&quot;; consulte `das-setup products`</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: modelo desconhecido &quot;%1&quot;; use fully-distributed, minimum-ha ou custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 não oferece suporte a %2; use %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: o pacote de exemplo é sempre %1; remova --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>outros usuários podem acessar este arquivo; execute chmod 600 nele</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>deve ser um objeto JSON: {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: deve ser um texto entre aspas</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: chave duplicada</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Aguardando o chaveiro. Talvez seja necessário desbloqueá-lo.</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: &quot;%1&quot; não é válido; use NODE=FILE com um nó do plano</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: falta o arquivo em &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>Configura um cluster do WSO2 DAS ou do EI Analytics.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>Plano a abrir.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>Salva uma imagem de cada página e sai.</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>interrompido; nada foi alterado</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 não existe no pacote do produto; o comando de inicialização o substitui</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 não existe no pacote do produto; defina no nó: %2</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 contém ${, que o produto substitui; escolha outra senha</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 contém uma quebra de linha ou outro caractere sem suporte; escolha outra senha</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>é grande demais; o limite é %1 MB</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>contém um byte NUL; não é um arquivo de texto</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>chave %1 duplicada nas linhas %2; mantenha apenas uma</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>um arquivo de propriedades só aceita chaves e valores</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>falta a chave</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>falta a chave %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 duplicado nas linhas %2; mantenha apenas um</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 não é um nome de variável válido</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>falta o comando java que inicia %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 não é uma opção válida do Java; use o formato -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>falta a linha %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>um script shell só aceita variáveis e opções do Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>as aspas em torno de %1 não correspondem</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>o novo valor de %1 contém uma quebra de linha</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>não há suporte para a codificação %1; salve o arquivo como UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>não é %1 válido; corrija o arquivo ou a codificação declarada nele</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>duas edições se sobrepõem ou uma está fora do texto</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>a codificação %1 não aceita um caractere do novo texto</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>contém um subconjunto DTD interno, para o qual não há suporte; remova-o</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>contém uma tag com mais de %1 atributos, e não há suporte para isso</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 corresponde a %2 elementos, nas linhas %3; mantenha apenas um</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>falta %1; %2 existe</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>falta %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 não é um elemento irmão de %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>o novo elemento não corresponde a %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>o caminho %1 deve terminar com um elemento</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>um arquivo XML não aceita opções do Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>o novo valor contém um caractere que o XML não aceita</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>o novo XML contém caracteres que a codificação do arquivo não aceita</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>o elemento %1 contém texto; não é possível adicionar elementos</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>o novo XML contém um byte NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>o novo XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>não é um XML bem formado: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>não é um XML bem formado: entidade desconhecida. Escreva &amp; como &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>contém mais de %1 níveis de elementos, e não há suporte para isso</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>contém atributos padrão, para os quais não há suporte</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>o fim do caminho</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>um nome de elemento</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>um valor entre aspas</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>aspas de fechamento</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>um nome</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>o caminho %1 não é válido: esperava-se %2 na coluna %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>o elemento %1 contém elementos; não é possível definir seu texto</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>&quot;%1&quot; não é um nome de nó válido; use letras, dígitos e -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>nome de nó duplicado &quot;%1&quot;; renomeie um deles</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>não é possível criar</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>não é possível gravar: %1; escolha outra pasta</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>não é possível criá-la</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>não é uma pasta; remova-o ou escolha outra pasta</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>não é um arquivo; remova-o ou escolha outra pasta</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>não é possível gravar: %1</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>não é possível adicionar ao zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>não é possível ler</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>os parâmetros da URL</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>a classe do driver</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>o uso do Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>em %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>em outros %1</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2 é &quot;%3&quot;, mas &quot;%4&quot; %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Defina &quot;%1&quot; nesse nó, ou este valor em todos os outros</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>Um plano não pode conter o valor &quot;%1&quot;</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>O produto também não o aceita, ou o substitui na inicialização.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Corrija-o nesse local ou informe-o no plano</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 não lista %2 (%3) como membro</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>Ele só encontra esse nó por meio de outros.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>Ele não lista nenhum outro nó.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>Adicione o membro</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 tem o membro %2, que não foi importado</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>A pasta de instalação dele não está aqui ou o endereço está errado.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importe também a pasta de instalação dele ou remova o membro</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 lista a si mesmo, %2, como membro</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Ele não encontra outros nós nesse endereço.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Em vez disso, liste os outros nós</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>Tanto %1 quanto %2 fazem commit</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Dois nós que fazem commit sobrescrevem os artefatos um do outro.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Defina AutoCommit como false em todos, exceto um</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 é um arquivo H2 que só existe nesse nó</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Os outros nós não conseguem lê-lo.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: a URL de %2 ainda contém um placeholder do guia</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: a URL de %2 não tem o formato jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Um plano requer este formato.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Substitua o placeholder</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Corrija-a ou informe o banco de dados no plano</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: uma URL ou um usuário de %2 está no Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>O arquivo contém apenas o alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Informe o valor no plano</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: a URL de %2 contém uma senha</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>O plano não a contém.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Remova-a da URL. Ela tem seu próprio elemento</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 usa o datasource &quot;%3&quot;, que não existe</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Ele pode estar em um comentário ou ter outro nome.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Informe um datasource existente</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 não tem datasource</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>O elemento não existe ou está escrito incorretamente.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 mantém %2 no seu próprio banco de dados</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>&quot;%1&quot; é o que o registro deste nó usa.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Informe o datasource compartilhado por todos os nós</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: nenhum armazenamento usa o datasource %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Os eventos não vão para o HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Informe-o em analytics-config.xml ou remova-o</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 é executado no modo HA, mas não é um receptor</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Ele pode se tornar ativo no lugar de um receptor.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Desative o modo HA nesse nó</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 é executado no modo HA, assim como outros dois receptores</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Ele publica cada evento mais uma vez.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 é um receptor sem o modo HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>Nenhum modo está ativado, por isso cada receptor publica todos os eventos.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>O modo &quot;%1&quot; é o primeiro ativado, por isso cada receptor publica todos os eventos.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Ative o modo HA e desative os modos que vêm antes dele</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 não tem %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Todo pacote do %1 contém esse arquivo.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Copie-o do pacote</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 aparece duas vezes</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>O produto usa a linha %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Remova a outra ocorrência</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 define o datasource %2 duas vezes</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>O primeiro está em %1, linha %2. Com isso, o servidor não carrega mais nenhum datasource.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Remova um deles</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 não está separado do seu valor</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>O servidor ignora a linha.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Adicione um espaço após %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>As funções de %1 só constam no seu comando de inicialização. O DAS Setup presume %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Um nó iniciado sem opções tem todas as funções.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Corrija as funções no plano</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 é um %2 original</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>Ele não está configurado para um cluster.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Configure-o ou não o importe</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>seu próprio registro</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>o repositório de usuários</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>o registro montado</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>as métricas</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>os dados processados</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>não é uma pasta; escolha a pasta de instalação de um nó</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>é %1, mas as pastas anteriores são %2. Um cluster tem um único produto</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>é uma duplicata</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 não monta %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Ele não compartilha essa parte do registro.</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: a montagem de %2 não tem banco de dados</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Use o mesmo nome para ambos. Os dados do registro local permanecem nele</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Falta o remoteInstance &quot;%1&quot; com um dbConfig.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Falta o dbConfig &quot;%1&quot; com um dataSource.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: o cacheId não corresponde ao usuário e à URL de %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>Ele não tem efeito em conjunto com um dbConfig.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>falta bin/version.txt: escolha o zip da WSO2 ou a pasta que contém bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>não há suporte para o %1, o sucessor do Data Analytics Server</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>não há suporte para esta versão do %1</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>não há suporte para %1</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>este pacote do %1 não contém o servidor de analytics: falta %2</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>escolha a pasta raiz do pacote: esta é apenas %2 do %1</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>este pacote do %1 contém apenas o integrador: falta %2</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>não existe: escolha a pasta que contém bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Há suporte para: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>está fora do pacote do produto</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>é um link simbólico para fora do pacote do produto; substitua-o pelo arquivo</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>não é um arquivo comum; baixe o pacote do produto novamente</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>é grande demais (%1 bytes); o limite é %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>pacote de exemplo</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>escolha um pacote do produto: o zip da WSO2 ou sua pasta descompactada</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>não existe: escolha o zip da WSO2 ou sua pasta descompactada</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>é um pipe ou um dispositivo: escolha o zip da WSO2 ou sua pasta descompactada</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>não é possível ler: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>está danificado; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>&quot;%1&quot; é ao mesmo tempo um arquivo e uma pasta; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>&quot;%1&quot; está fora da pasta do zip; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>entrada duplicada &quot;%1&quot;; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>não é possível abrir como zip: %1; escolha o zip da WSO2 ou sua pasta descompactada</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>está criptografado; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>não é possível ler: %1; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>Número grande demais</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>aninhamento profundo demais</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>tem mais de %1 MB, o máximo para um plano</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>JSON inválido: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>contém um byte NUL</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>deve ser um texto entre aspas</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>deve ser um número inteiro</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>está fora do intervalo</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>deve ser true ou false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>&quot;%1&quot; não é válido; use %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>deve ser uma lista [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>está ausente</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>chave duplicada</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>um cluster pode ter no máximo %1 nós</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>Os relógios de %1 e deste computador coincidem</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>O relógio de %1 está %2 adiantado em relação ao deste computador</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>O relógio de %1 está %2 atrasado em relação ao deste computador</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Sincronize os relógios de todos os hosts (NTP)</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Sincronize os relógios de todos os hosts (NTP) antes da primeira inicialização. Caso contrário, o HBase rejeita region servers e os eventos ficam com horários errados</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>não é um frame do RPC do Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>não é uma resposta do RPC do Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>uma resposta incompleta do RPC do Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 e mais %2</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>O HBase é anterior à versão 0.96, e o DAS não oferece suporte a ele</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>O DAS requer o HBase 1.1.2 ou posterior</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>O HBase é antigo demais</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>O HBase está registrado no ZooKeeper em %1</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>A versão do HBase é desconhecida</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>O HBase usa nomes de host que este computador não consegue resolver: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Não é possível resolver os nomes</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>O HBase não tem master ativo</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Usar %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>O master ativo é %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>O HBase não tem nenhum region server</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>Os servidores HBase não constam no ZooKeeper</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znodes</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versão</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Nomes</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>Master</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>Region servers</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>Verifique os logs do ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>%1 não existe no ZooKeeper: o HBase nunca foi iniciado com ele</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Inicie o HBase com este quórum ou informe o quórum que ele usa</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>O HBase usa %1 no ZooKeeper, mas o DAS espera %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>Não é possível ler %1 no ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Nenhum servidor ZooKeeper do quórum abre uma sessão: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>O NameNode não responde</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 não é um NameNode, mas um servidor web</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Informe a porta de fs.defaultFS, geralmente 8020 ou 9000, não a porta web</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 exige Kerberos</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 é um servidor Hadoop, mas não um NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Informe o host e a porta de fs.defaultFS do core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 ainda está iniciando</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>Teste novamente em um minuto</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 recusa a conexão: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>Verifique o log do NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Um NameNode. Somente o superusuário dele pode ver a versão</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Um NameNode do Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>O DAS requer o Hadoop 2.6.0 ou posterior</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>É o NameNode ativo</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>O NameNode está no estado %1 e não fornece arquivos</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Somente o NameNode ativo fornece esta informação</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>O NameNode não fornece esta informação: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>O NameNode está no modo de segurança, que é somente leitura</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>O modo de segurança está desativado</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Inicie os nós depois que ele sair do modo de segurança: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>Faltam %1 blocos, e %2 estão corrompidos</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Inicie os DataNodes que faltam e execute hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Apenas %1 de %2 estão livres</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Adicione espaço aos DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>Nenhum DataNode ingressou, por isso o HDFS não tem espaço</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Inicie os DataNodes e verifique os logs deles</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 de %2 estão livres</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>O NameNode responde com um erro: %1</translation>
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
        <translation>Modo de segurança</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>Capacidade</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Verifique a porta. O clientPort do ZooKeeper geralmente é 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>O servidor ZooKeeper %1 não tem quórum ou ainda está iniciando</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Inicie os outros servidores ZooKeeper e verifique as linhas server em zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>não é uma resposta do ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>não responde a srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 não é um servidor ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>É o único servidor do quórum</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>O quórum precisa de %1 dos seus %2 servidores</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>Um servidor ZooKeeper</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>O servidor não responde</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>Verifique o log desse servidor</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Sem sessão</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Abre uma sessão</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>Não responde ao comando srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Está em execução no modo autônomo, sem os outros %1 servidores</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Adicione a cada zoo.cfg uma linha server para cada servidor ou informe somente este servidor no plano</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1, %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sessão</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Função</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>o servidor de nomes não respondeu à consulta de %1 em %2</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Parado</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Todas as %1 portas de %2 estão livres</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 já está em execução (processo %2) e usa %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Pare-o antes que os arquivos dele sejam substituídos</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Outro programa neste computador usa portas de %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Localize-o com “ss -ltnp” e pare-o, ou use outra porta ou outro offset de porta para %1</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>Portas livres</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>Criados antes disso: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>Os parâmetros da URL exigem criptografia, à qual o servidor não oferece suporte</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 não contém a classe %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 é antigo demais para %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>Acesso negado para %1 em %2: usuário ou senha incorretos</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Verifique ambos e se este usuário pode se conectar a partir deste computador. Resposta: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 não pode fazer login em %2 com senha</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>Este usuário existe apenas para login local. Crie um usuário com senha para o cluster</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 não permite conexões deste computador</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Crie o usuário para os endereços de todos os nós e deste computador: CREATE USER &apos;name&apos;@&apos;address&apos;. Resposta: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 bloqueia este computador por excesso de erros de conexão</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Execute FLUSH HOSTS no servidor e aumente max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 tem conexões demais</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Aumente max_connections ou o limite do usuário. Resposta: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 não tem os privilégios em %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Peça a um administrador que execute GRANT ALL PRIVILEGES ON database.* TO para o usuário</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>A senha de %1 tem um formato antigo para o qual não há mais suporte</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>Defina a senha novamente com old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>A senha de %1 expirou</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>Defina uma nova senha com ALTER USER, sem expiração</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>O usuário %1 está bloqueado</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Desbloqueie-o com ALTER USER ... ACCOUNT UNLOCK. Resposta: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 só aceita conexões criptografadas</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 usa um método de login que não está disponível aqui: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 exige para %1 um método de login que não é seguro ou não tem suporte aqui</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Defina o método do usuário como mysql_native_password ou caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>O login de %1 foi interrompido: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password requer TLS, ou uma chave RSA no servidor e allowPublicKeyRetrieval=true na URL JDBC. Ou use mysql_native_password para este usuário</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>Não é possível estabelecer uma conexão criptografada com %2: %3</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 não está conectado ao seu cluster Galera no momento: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Reconecte-o ou informe outro servidor desse cluster</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 está sendo encerrado</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Inicie-o e teste novamente</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 é somente leitura: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Informe o servidor primário, não uma réplica, ou desative read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 não aceita o nome: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Use no máximo 64 letras, dígitos e sublinhados</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 envia uma resposta MySQL inválida: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Verifique a porta e os proxies ou firewalls no caminho</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 fechou a conexão</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Verifique o log de erros do servidor. Resposta: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%1 precisa de uma senha em %2</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Informe a senha</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>Resposta de %2: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>Consulte o erro %1 no manual do servidor</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Criptografia</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Login</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Bancos de dados</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>Privilégios</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Charsets</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Configurações</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Conexões</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>Driver</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 responde: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>Ative o TLS no servidor ou adicione useSSL=false à URL JDBC</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>A conexão não é criptografada: o servidor não oferece suporte a isso</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>A conexão não é criptografada</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>A conexão terminou antes desta verificação</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>Os parâmetros da URL desativam a criptografia, à qual o servidor oferece suporte</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Criptografada com %1; o certificado não é verificado</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 só pode fazer login por uma conexão criptografada</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Requer o login</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>Requer a criptografia</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>Requer os bancos de dados</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>Requer o servidor</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 e %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>O servidor tem %1. Os nomes diferenciam maiúsculas de minúsculas. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 são o mesmo banco de dados neste servidor</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Nele, os nomes não diferenciam maiúsculas de minúsculas (lower_case_table_names é %1). Use nomes diferentes</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 de %2 bancos de dados não existem ou não estão visíveis para %3, que não pode criá-los: %4</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>Faltam %1 de %2 bancos de dados: %3</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 tem todos os privilégios em todos os bancos de dados</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 precisa dos privilégios %2 em %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Para cada um deles: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Defina max_connections como %1 em my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Aumente o MAX_USER_CONNECTIONS do usuário para %1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 usa %2, mas o script desta versão espera latin1</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>O MyISAM está desativado no servidor, mas os armazenamentos o usam</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>O servidor é somente leitura</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>O relógio do servidor está %1 adiantado em relação ao deste computador</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>O relógio do servidor está %1 atrasado em relação ao deste computador</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode contém NO_ZERO_DATE, por isso dbscripts/mysql.sql e -Dsetup falham com o erro 1067</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Os charsets estão corretos</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>%1 ou -Dsetup cria as tabelas</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 não é um servidor MySQL: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>Verifique a porta; a do MySQL é 3306 por padrão</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 está lento demais: não terminou em %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>Verifique a carga do servidor ou dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Não testado</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 recusa a conexão</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 não respondeu em %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>Não é possível acessar %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 aceita a conexão, mas não responde em %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 fecha a conexão antes do handshake do %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>Verifique a porta e se o servidor está em execução e escuta nesse endereço</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>Verifique o endereço %1, o firewall e se o host está ligado</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Verifique a porta e a carga do servidor ou dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Verifique a porta e se o servidor permite conexões deste computador</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Verifique o host e a porta</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>ele responde com %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>resposta: “%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>ele usa outro protocolo</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>este computador não confia no emissor dele</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>ele foi emitido para outro nome de host</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>ele expirou</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>ele ainda não é válido</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>não é possível verificá-lo</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Use http:// para esta porta ou informe a porta https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Use http:// para esta porta ou informe a porta do svnserve, geralmente 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Use svn:// para esta porta</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Verifique o esquema e a porta. O svnserve geralmente usa a porta 3690; servidores web, a 80 ou a 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 não usa %2: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Repositório</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>Leitura</translation>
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
        <translation>Relógio</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Não testado: o tempo se esgotou</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>Não testado: nenhum servidor Subversion respondeu</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 responde</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>Não testado: o servidor não é confiável</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Não testado: sem login</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>Não visível</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Não testado: não é possível ler</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Não testado: o repositório não existe</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>O commit requer um usuário</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>A leitura requer um usuário</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Informe um usuário do repositório e a senha</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 pode fazer login, mas não commit</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 pode fazer login, mas não ler</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Conceda a %1 acesso de leitura e gravação (rw) à pasta do repositório</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>Não há repositório em %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Verifique o caminho da URL. Ele começa com o nome do repositório</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Um servidor web, mas sem Subversion nesta URL: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>Verifique o host, a porta e o caminho</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>O servidor responde com um erro: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Verifique o log do servidor Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Acesso negado para %1: usuário ou senha incorretos</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Verifique o usuário e a senha. Ambos diferenciam maiúsculas de minúsculas</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>O servidor redireciona para %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>Informe essa URL</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>O certificado é confiável</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>O certificado não é confiável: %1. Titular %2, emissor %3, válido de %4 até %5, SHA-256 %6, SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>Login feito como %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>Até aqui, o servidor não exige usuário</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Um repositório na revisão %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>A versão do servidor é desconhecida</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 ou posterior</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>Atualize o servidor</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>A hora do servidor é desconhecida</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>Não há suporte para svn+ssh. Os servidores aceitam http, https e svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Informe uma URL https do repositório</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// é uma pasta em um único host. Cada nó teria a sua</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Informe uma URL https ou svn do repositório</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>A URL do repositório não tem esquema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>O Subversion não oferece suporte a %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Informe uma URL que comece com http://, https:// ou svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>A URL não é válida</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Informe a URL do seu repositório</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>A URL do repositório não tem host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Esta é a URL de exemplo do pacote do produto</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>A URL do repositório tem a porta 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>A URL do repositório contém um usuário</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>Remova-o. O usuário e a senha têm campos próprios</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Associação ao cluster (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>não é um arquivo comum</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>não é possível substituir</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>totalmente distribuído</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>alta disponibilidade mínima</translation>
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
        <translation>Analisador</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>Dashboard</translation>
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
        <translation>Analisadores</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>Todas as funções</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Sem função</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binário</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>Sinc. HA</translation>
    </message>
    <message>
        <source>management</source>
        <translation>gerenciamento</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>UI web do Spark</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>aviso</translation>
    </message>
    <message>
        <source>error</source>
        <translation>erro</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>Mudar para Personalizado</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>Não há suporte para &quot;%1&quot;</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>O DAS Setup não oferece suporte a este produto.</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Os guias dele descrevem outros modelos.</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>Falta o pacote do produto</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>Os bundles são criados a partir dele.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>Escolha o zip ou a pasta do pacote do produto</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>O cluster não tem nós</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Adicione os nós do cluster</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 é o único membro conhecido (WKA)</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Se ele estiver fora do ar, nenhum nó consegue ingressar.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Adicione um segundo nó</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Se todos estiverem fora do ar, nenhum nó consegue ingressar.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Fazer cada nó listar todos os outros</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Cada um dos %1 nós tem todos os outros como membros conhecidos (WKA)</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Cada novo nó altera um arquivo em todos os outros. Os receptores iniciam primeiro, por isso podem ser os únicos membros conhecidos.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Listar somente os receptores</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>O cluster precisa de cada função pelo menos uma vez.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Atribua a função %1 a um nó</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 não tem função</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Ele não faria nada.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Escolha uma função</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 tem várias funções</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>Em um cluster totalmente distribuído, cada nó tem uma única função.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Se ele falhar, nenhum outro nó assume.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Apenas um nó receptor</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>Se ele falhar, haverá perda de eventos.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Adicione um segundo nó receptor</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>O modo HA aceita dois receptores; este plano tem %1</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 e %2 processam eventos no modo HA. Os outros receptores publicam cada evento mais uma vez.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Use dois receptores ou não implante planos de tempo real</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 indexadores para %2 shards</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Indexadores sem shard ficam ociosos. O número de shards não pode mudar após a primeira inicialização.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Use %1 indexadores ou aumente shardCount no analytics-config.xml do pacote do produto</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>A alta disponibilidade mínima requer exatamente dois nós; este plano tem %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 não tem todas as quatro funções</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>Na alta disponibilidade mínima, cada nó tem todas as funções.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Atribuir as quatro funções a ele</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Com dois nós, há risco de split brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Se a rede entre eles falhar, ambos ficam ativos e publicam cada evento duas vezes.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Reinicie um deles após uma falha de rede</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 usa as portas do integrador</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>O pacote do produto tem offset de porta %1, para que os dois servidores possam ser executados no mesmo host.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Usar o offset de porta %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>Falta o domínio do cluster</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Nós com o mesmo domínio formam um cluster.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Usar wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>O domínio &quot;%1&quot; contém espaços</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>Ele deve ser idêntico em todos os nós.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Remover os espaços</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>Falta o nome do banco de dados &quot;%1&quot;</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>Falta o banco de dados do armazenamento de eventos</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>Por padrão, ele é um arquivo em cada nó, que os outros nós não conseguem ler.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>&quot;%1&quot; não é um nome de banco de dados válido</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 e %2 usam o mesmo banco de dados, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Não é possível fazer backup deles nem movê-los separadamente.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Informe o nome de host ou o endereço do servidor de banco de dados</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Informe somente o host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>&quot;%1&quot; não é um host válido</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Informe um nome de host ou um endereço IP, sem porta.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 é um host diferente em cada nó</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Informe o endereço do servidor, tal como os nós o veem</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 não é uma porta válida</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>Informe uma porta de 1 a 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Todos os datasources fazem login com este usuário.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>Os parâmetros da URL contêm uma senha</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Ela ficaria visível no plano e nos logs.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Remover</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>Os parâmetros da URL começam com &quot;%1&quot;</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>O próprio DAS Setup adiciona o &quot;?&quot;.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>Os parâmetros da URL contêm &quot;&amp;amp;&quot;</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>O próprio DAS Setup faz o escape dos valores.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Usar apenas &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>&quot;%1&quot; não é um parâmetro de URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>Escreva os parâmetros como chave=valor, separados por &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Corrija-o ou remova-o</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 não é uma classe do Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Use %1, ou %2 a partir do Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Use %1. O nome antigo ainda funciona, mas gera um aviso no log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Nenhum datasource conseguiria se conectar.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>&quot;%1&quot; não é um arquivo jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>O Connector/J costuma ser baixado como um arquivo compactado que contém o arquivo jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Escolha o próprio arquivo jar</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>Falta o nome de %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>&quot;%1&quot; não é um nome de nó válido</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>Renomear para %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Dois nós têm o nome %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Os bundles deles teriam o mesmo nome.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Renomear o segundo para %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>Falta o endereço de %1</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Os outros nós se conectam a este endereço.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>Informe o endereço IPv4 do nó</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 tem o endereço de loopback %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>Os outros nós não conseguem acessá-lo nesse endereço.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Informe um endereço que os outros nós consigam acessar</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 não é o endereço de um único nó</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Os outros nós não conseguem se conectar a ele.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Informe o endereço do próprio nó</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>&quot;%1&quot; não é um endereço IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>Falta o nome de host de %1</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>Usuários e clientes acessam o nó por este nome.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Usar o endereço dele</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>Falta o nome de host de gerenciamento de %1</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>É o nome de host do console de gerenciamento.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Usar o nome de host dele</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>&quot;%1&quot; não é um nome de host válido</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Use apenas letras, dígitos, hifens e pontos.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Informe um nome de host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 e %2 têm o mesmo nome de host, %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>Falta a pasta de instalação de %1</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Informe a pasta que contém o pacote do produto dele</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>A pasta de instalação &quot;%1&quot; não é um caminho completo</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Os scripts e o link simbólico precisam do caminho completo.</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>Falta o banco de dados de %1</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Cada nó precisa do seu próprio banco de dados para o registro local.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 e %2 compartilham o banco de dados %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 usa o banco de dados compartilhado %2 para seu registro local</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Os dados dele se misturariam aos dados compartilhados por todos os nós.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>O pacote do produto</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>A pasta de instalação de %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>Não é possível usar o pacote do produto</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>O pacote do produto é %1, mas o plano é para %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Os arquivos diferem entre as versões.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Mudar o plano para %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>Falta %1 no pacote do produto</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Os nós precisam deste arquivo.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Use o pacote original, tal como foi baixado</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Contém %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Falta %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>A pasta de instalação de %1 não contém %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Descompacte o pacote do produto nesse local</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Use um pacote que nunca foi iniciado ou exclua o arquivo</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 e %2 têm o mesmo ID de nó</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 tem um servidor em execução: processo %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Um servidor só lê seus arquivos ao iniciar.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>Pare-o antes que os arquivos dele sejam alterados</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 já teve o servidor iniciado: contém um wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Pode conter dados dessa execução.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Use um pacote que nunca foi iniciado</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 tem um hazelcast.xml, que prevalece sobre os membros deste plano</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>Com isso, o servidor ignora as configurações de rede em axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Remova %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: o servidor também carrega %2, que não é um XML válido</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: o servidor também carrega %2, que define %3 novamente</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>O servidor carrega todos os *-datasources.xml dessa pasta e, após um erro como esse, não carrega mais nenhum datasource.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Remova-o ou renomeie-o para que não termine em -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>ele contém uma pasta das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>O pacote do produto já foi configurado antes: %1</translation>
    </message>
    <message>
        <source>Every node can get these settings, unless the plan changes them.</source>
        <translation>Todos os nós podem receber estas configurações, a menos que o plano as altere.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Sem elas, nada é sincronizado.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Escolha uma porta livre</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Usar a porta %1 para %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Mova os nós para hosts diferentes</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Usar o offset de porta %1 para %2</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>O offset de porta %1 não é válido</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>O offset de porta deve ser 0 ou maior.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Uma porta passaria a ser %1. A porta mais alta é 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 abre %2 duas vezes</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Dois dos serviços dele usam esta porta.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nó %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>O Spark aguarda todos os seus masters, por isso nunca iniciaria.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>O Spark precisa de pelo menos um master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>Nenhum master do Spark em standby</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Há analisadores suficientes para dois masters.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>&quot;%1&quot; não é um caminho completo</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>O link deve ter o mesmo caminho em todos os analisadores.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>As pastas de instalação dos analisadores são diferentes</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>O Spark precisa de um único caminho para todas elas: um link simbólico.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 é uma pasta de instalação</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>O link não pode ter o mesmo caminho do seu destino.</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Ele só pode apontar para uma pasta de instalação.</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>O quórum do ZooKeeper está vazio</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>Os nós encontram o HBase pelo ZooKeeper.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Informe os hosts do ZooKeeper</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>O quórum contém um host repetido</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Remover a duplicata</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>O quórum tem um número par de hosts: %1</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>Ele não tolera mais falhas do que um quórum de %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Verifique se falta algum host</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Informe host:porta</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>&quot;%1&quot; não tem o formato host:porta</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Informe hdfs://host:porta do NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>Falta o endereço do HDFS</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>O %1 armazena nele seus arquivos de índice.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Informe hdfs://host:porta</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Usar hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>&quot;%1&quot; não tem o formato hdfs://host:porta</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>O HDFS não é usado</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>O %1 armazena seus arquivos de índice nos nós.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Remover o valor</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Cada nó deve resolver todos os hosts do Hadoop, pelo DNS ou pelo seu arquivo hosts.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Ela tornaria o arquivo hosts inválido.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Remover a linha</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>Somente a primeira linha seria usada.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Remover a segunda linha</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>&quot;%1&quot; não é um endereço IPv4 válido</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>É o endereço de %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Informe o endereço do host</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Em cada nó, este endereço é o próprio nó.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Informe o endereço, tal como os nós o veem</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Os nós não são sincronizados</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>Os artefatos que você implanta em um nó ficam faltando nos outros.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Implante cada artefato em todos os nós ou use o Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>Falta a URL do repositório</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Informe a URL de um repositório Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Ela deve começar com http://, https:// ou svn://.</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>Não há suporte para svn+ssh</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>Os servidores aceitam http, https e svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>A URL do repositório é um placeholder</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>É um exemplo de um guia ou do pacote do produto.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Isso ficaria visível nos logs. O usuário e a senha têm campos próprios.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>Falta o usuário do repositório</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Nenhum nó faz commit</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Exatamente um nó deve fazer commit. Geralmente é um receptor.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>O nó %1 não existe</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Nenhum nó faria commit.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 faz commit e não é um receptor</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Os receptores iniciam primeiro, portanto use um deles.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Faltam as bibliotecas cliente do SVN</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>&quot;%1&quot; contém ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>O servidor substitui ${name} por uma propriedade do sistema.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>Informe o próprio valor</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Um valor contém uma quebra de linha, um caractere de controle ou uma marca de direção</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Isso poderia corromper um arquivo ou mudar a forma como o valor é exibido.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>&quot;%1&quot; começa ou termina com um espaço</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Os servidores tratam os espaços como parte do valor.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Removê-los</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>Leia o log a partir desta linha</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>iniciado em %1 s</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>coordenador</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Master do Spark</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>Um índice é longo demais para o charset do banco de dados</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Exclua o banco de dados, crie-o com CHARACTER SET latin1 e execute o script do pacote novamente</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>O script para o MySQL 5.6 não funciona neste servidor</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Exclua o banco de dados e crie-o conforme descrito no runbook, sem -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Aumente max_connections. Cada nó usa cerca de 50 por banco de dados</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>A URL JDBC não é válida: falta o &quot;?&quot; antes dos parâmetros da URL</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Falta um banco de dados</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Uma instrução de um script de banco de dados falhou</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Leia a causa abaixo desta linha. Esvazie o banco de dados antes de executar o script novamente</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>Não foi possível criar as tabelas de um banco de dados</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Execute o script do pacote em um banco de dados vazio, conforme descrito no runbook</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>O provedor de um datasource está desativado</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Descomente o provedor em analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Um arquivo de datasources não é um XML bem formado</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>No arquivo indicado nesta linha, escreva &amp;amp; em vez de &amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Nome de datasource duplicado</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Remova o segundo datasource ou a cópia de um *-datasources.xml</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>Não foi possível carregar o provedor de um datasource</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Compare a classe do provedor com o arquivo original</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>O HDFS estava no modo de segurança quando o nó iniciou</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Aguarde até que o NameNode saia do modo de segurança e reinicie o nó</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>O armazenamento de eventos não oferece suporte a este driver JDBC</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Use o MySQL Connector/J em vez do MariaDB Connector/J</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>O banco de dados de um armazenamento está inacessível</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>O datasource do HBase não é válido</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>O HBase está inacessível</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>O datasource do HDFS não é válido</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>O HDFS está inacessível</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>Não foi possível criar um armazenamento de registros</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>O armazenamento primário em analytics-config.xml não existe</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Os armazenamentos de eventos falharam ao iniciar</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>O datasource em registry.xml não existe</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Compare o registry.xml com o master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>O nome JNDI em registry.xml não pertence a nenhum datasource</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>Montagem duplicada em registry.xml</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Remova a segunda montagem</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>O caminho de uma montagem já existe no registro local</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Exclua esse caminho do registro local ou use um banco de dados vazio</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Uma montagem não tem instância de registro e é ignorada</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>O repositório de usuários falhou ao iniciar</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Este nó se anuncia aos outros como 127.0.0.1</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>O esquema de associação em axis2.xml não é válido</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Defina membershipScheme como wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>O clustering falhou ao iniciar</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Leia a causa abaixo desta linha</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>O nó parou, porque não havia nós suficientes em execução</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Inicie os nós que faltam ou reduza o quórum estático</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>O servidor não iniciou por completo</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>O servidor falhou ao iniciar</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>Inofensivo no DAS 3.0.1 em uma inicialização com -Dsetup</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Nada a fazer</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Pare o programa que a usa ou escolha outro offset de porta</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>A porta JMX está em uso</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>A porta de eventos Thrift está em uso</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>A porta de eventos binários está em uso</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>A porta de sincronização de eventos está em uso ou seu endereço está errado</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Compare eventSync em event-processor.xml com o endereço do nó</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>A porta de gerenciamento de HA está em uso ou seu endereço está errado</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Compare management em event-processor.xml com o endereço do nó</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Uma porta está em uso</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>Todos os modos em event-processor.xml estão desativados</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>Um endereço em event-processor.xml está errado</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Defina os nomes de host de eventSync, management e presentation como o endereço do nó</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>O nó passivo não conseguiu copiar o estado do nó ativo</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Abra a porta de gerenciamento de HA entre eles e reinicie o nó passivo</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>O outro nó não responde na sua porta de sincronização de eventos</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>O valor de carbon.spark.master não é válido nesta versão</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Defina-o como local no DAS 3.0.x e como carbon nas versões posteriores</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>O Spark requer o clustering, que está desativado</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Ative o clustering em axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Falta o link simbólico do Spark</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Crie o link para a pasta de instalação, com o mesmo caminho em todos os nós</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Um script foi iniciado em um nó que não é analisador</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Execute-o em um analisador. Compare o comando de inicialização deste nó com o runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Esta versão requer &quot;local&quot; para criar um cluster Spark</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Defina carbon.spark.master como local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>&quot;local&quot; está obsoleto; use &quot;carbon&quot;</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Defina carbon.spark.master como carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Um script foi iniciado antes de o cluster Spark estar pronto</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Se isso persistir, inicie pelo menos o número de analisadores definido em carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Um worker do Spark parou de responder</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Verifique se o analisador está em execução e tem memória suficiente</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Um indexador está inacessível</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Mais de um nó faz commit</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Defina AutoCommit como true em apenas um nó</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Adicione os jars do SVNKit e do Trilead e reinicie o servidor</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>A URL do sincronizador de implantação não é válida</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Não foi possível criar a pasta no repositório Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Não foi possível fazer commit dos artefatos no Subversion</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Arquivos não versionados bloqueiam o checkout do Subversion</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Se isso persistir, mova deployment/server para outro local e reinicie o servidor</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>não é possível ler o log: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>o log é um pipe ou um dispositivo, não um arquivo</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Log ausente: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>O log não contém mensagens do servidor</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Copie o wso2carbon.log.YYYY-MM-DD mais antigo para a mesma pasta</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>O servidor aguarda %1 servidores do tipo de tarefa %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>O servidor aguarda %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Procure o primeiro erro acima desta linha</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>O servidor ainda está iniciando</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>O servidor está parado</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>O clustering está desativado</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>O Hazelcast usa %1 em vez de axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Remova hazelcast.xml ou -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>O esquema de associação é %1 em vez de wka</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>O domínio do cluster é %1 em vez de %2</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>O Hazelcast usa a porta %1 em vez de %2</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>O Hazelcast anuncia este nó em %1 em vez de %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Abra a porta do cluster nos dois sentidos e reinicie um deles</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Não está no mesmo cluster que %1</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 está no cluster, mas não no plano</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Adicione-o ao plano, corrija o endereço dele ou atribua-lhe outro domínio</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>Split brain: %1 também é coordenador</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Compare o domínio e os membros e abra a porta do cluster nos dois sentidos. Depois, reinicie o cluster menor</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Split brain: seu líder é %1, diferente do de %2</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 não existe</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>O Spark é executado somente neste nó</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>O Spark não iniciou</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Compare o comando de inicialização dele com o runbook e procure erros acima desta linha</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>O Spark não consegue executar scripts; %1 de %2 masters estão em execução</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Inicie pelo menos o número de analisadores definido em carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Um master do Spark está em execução, mas o nó não é um analisador</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Reinicie-o com o comando de inicialização do runbook</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Ele indexa, mas não é um indexador</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>O indexador não indexa</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>O processamento de eventos não está no modo HA: cada resultado é publicado duas vezes</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>O processamento de eventos não iniciou no modo HA</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>%1 também está ativo: cada resultado é publicado duas vezes</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Compare o domínio e os membros e reinicie um dos nós</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Os armazenamentos podem não estar em execução</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Procure erros acima desta linha</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>O registro compartilhado não está montado</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Ele faz commit de artefatos, mas somente %1 pode fazer isso</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>o nó de commit</translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> (pelo menos %n vez)</numerusform>
            <numerusform> (pelo menos %n vezes)</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>Master do HBase</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>ZooKeeper do HBase</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>A pasta de saída. É criada se não existir</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Somente este nó</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Cria um zip para cada nó e uma pasta para todo o cluster</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>argumento desconhecido: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 aceita um único valor</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>Consulte `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>O arquivo do plano</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>Arquivo JSON com as senhas, que só você pode ler</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Mostra cada linha que será alterada, como diff unificado</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (padrão: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Exibe esta ajuda</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Uso: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Exemplos:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>Primeiros passos:</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>A senha do usuário do %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Ambiente:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>As senhas são lidas do arquivo de --secrets, do ambiente ou do chaveiro. Se faltar alguma, ela é solicitada no terminal.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Códigos de saída:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>sucesso</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>foram encontrados erros ou diferenças, ou um teste falhou</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>falha na leitura ou gravação; os arquivos existentes não foram alterados</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Configura um cluster do WSO2 DAS ou de outro produto de analytics da WSO2 a partir de um único arquivo de plano.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Opções:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Exibe a versão</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>Mais informações: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumentos:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Importa um cluster existente para um plano e lista seus problemas</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>O plano adota o valor da maioria dos nós. As senhas não são importadas. Código de saída 1: foi encontrado um erro.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>O arquivo de plano a ser criado</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Tempo limite para cada destino, em segundos</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Lista os produtos com suporte</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Exibe o ID para o arquivo do plano e o título.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Verifica se há erros nos perfis de produto</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Substitui também os arquivos editados desde então. É mantido um backup deles</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Exibe um plano de exemplo completo</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha ou custom. Padrão: depende do produto</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>Não é possível criar a pasta %1.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>Não é possível gravar %1.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>Página a abrir: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>Página desconhecida: %1. Páginas: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>a saída está incompleta: falha na gravação</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: backup do arquivo anterior</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Escolha o produto: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>O produto, se não for detectado. Para ver os IDs, consulte `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>chave desconhecida; use %1 e %2</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>permissão negada; execute como o proprietário ou como root</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Iniciar os indexadores</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>é %1, não %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>não há suporte para o %1: a partir da versão %2, ele é baseado no Stream Processor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>&quot;%1&quot; não contém o Data Analytics Server</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>a versão deste pacote é desconhecida; pode ser %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>Usuários e permissões</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>Registro compartilhado</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Métricas</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>Dados processados</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>o armazenamento de eventos</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>deve ser %1</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>não é uma resposta do HBase</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 não é um servidor HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Verifique os logs do HBase</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 ainda não está pronto: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Verifique o log dele. O HBase aguarda enquanto o HDFS está no modo de segurança</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Os nomes de host dos servidores HBase são resolvidos: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Inicie-o: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Verifique o log do master. Ele aguarda enquanto o HDFS está no modo de segurança</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Inicie-os. Se já estiverem em execução: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>O HBase ainda está iniciando: seu catálogo ainda não está disponível</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>O HBase exige Kerberos</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>não é o endereço de um servidor do HBase</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>O NameNode não mostra as permissões</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 pode gravar em %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Somente %1 pode gravar em %2, onde o DAS armazena seus índices</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Não testado: as páginas web do NameNode não os listam</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Aceitam conexões: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Libere o acesso no firewall. Se um DataNode ingressou como 127.0.0.1, corrija o arquivo hosts dele e reinicie-o</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>Gravação</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNodes</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>O MariaDB Connector/J requer parâmetros de URL</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Use o Connector/J %1 ou posterior</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>O driver rejeita %1 sem criptografia até que outro cliente tenha feito login</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Adicione allowPublicKeyRetrieval=true à URL JDBC</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 usa %2: a criação das tabelas falharia com o erro %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 contém apenas parte das tabelas: um script ou o -Dsetup foi interrompido</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Exclua %1 e crie-o novamente antes de executar o script dele</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Os nomes de usuário só podem conter letras latinas. Para mudar isso antes que o banco tenha tabelas: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Os nomes de usuário só podem conter letras latinas. Para mudar isso, adicione characterEncoding=UTF-8 à URL JDBC</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>O repositório já contém arquivos. Eles substituem as pastas de mesmo nome em um novo nó</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, ou crie a pasta que falta: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1 é antigo demais: é necessária a versão 1.7 ou posterior</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Ele é compartilhado por todos os nós, por isso deve ficar no %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 não é um driver MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>Ele contém outra biblioteca.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 não é um bundle OSGi, por isso os servidores o ignoram</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Com %1, eventos grandes são perdidos</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Com %1, nenhum evento pode ser armazenado</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Nesse caso, o Connector/J 5.1 não consegue armazenar eventos.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Remover o parâmetro</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Ele requer o Java 17. Estes servidores são executados no Java 7 ou 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>O Analytics não reconhece o banco de dados por meio deste driver.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Use o MySQL Connector/J, que também é compatível com o MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>Sem eles, o Analytics não reconhece o banco de dados. O MySQL Connector/J também é compatível com o MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Adicionar %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>A classe do driver tem outro nome a partir do Connector/J 8</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>A pasta de instalação de %1 tem um espaço no caminho</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>O servidor não inicia a partir de uma pasta assim.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Descompacte o pacote do produto em uma pasta sem espaços</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Os indexadores tratam nós com o mesmo ID como um único nó.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>O pacote do produto já foi iniciado: todos os nós receberiam o ID de nó dele, %1</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Exclua %1 na pasta de instalação de %2 antes de iniciá-lo</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 não tem o driver do %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>Esta versão carrega o driver %1 de %2. Sem ele, nenhum datasource se conecta.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Os eventos são armazenados no %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>o log contém vários contêineres, como %1; salve cada um em um arquivo separado</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>O Spark usa o endereço %1 em vez de %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Reinicie o nó com SPARK_LOCAL_IP=%1 antes do comando de inicialização</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Remova a última interface de rede adicionada, como docker0</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>o pacote é %1, mas o plano é para %2; escolha outro pacote ou produto</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Um disco do nó está cheio</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Falta uma tabela</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Adicione o parâmetro de URL allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Todas as conexões de um datasource estão em uso</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Inofensivo em uma inicialização com -Dsetup</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Inicie os DataNodes, verifique seus endereços e abra a porta deles</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Compare o rdbms-config.xml com o arquivo original. Ele pode ser de uma versão mais antiga</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Corrija o nome no arquivo hosts. A partir do DAS 3.1.0, você também pode colocar SPARK_LOCAL_IP=ADDRESS antes do comando de inicialização</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>Exclua o banco de dados e crie-o com CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>O HBase ainda estava iniciando</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>Permissão negada pelo HDFS ao usuário do servidor</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Libere espaço em disco e reinicie o servidor</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Crie a pasta /_data com esse usuário como proprietário. Use o mesmo usuário em todos os nós</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>O driver JDBC não tem permissão para obter a chave pública do servidor</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Informe o NameNode ativo no plano e implante novamente</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Este nó não consegue acessar nenhum DataNode do HDFS</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Aumente o limite do usuário (nofile) e reinicie o servidor</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Execute o script do pacote nesse banco de dados, conforme descrito no runbook</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Faltam recordMergeQuery e recordInsertQuery em rdbms-config.xml</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>O nome de host aponta para um endereço que este host não tem</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>O NameNode do plano está em standby</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>O usuário do servidor atingiu o limite de arquivos abertos</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>O servidor ficou sem memória</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>O armazenamento de eventos não oferece suporte aos charsets utf8 e utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Este nó ainda usa um membro que saiu do cluster</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Aguarde até que o HBase esteja pronto e o HDFS saia do modo de segurança e reinicie o nó</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>o master externo do Spark</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Sem esta alteração, o nó continua funcionando como agora.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Implante o plano ou deixe o nó como está</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>todos os %1</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>o tipo de servidor de banco de dados</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>o banco de dados</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>a URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>Os outros nós usam um servidor. Funciona, mas se perde junto com o nó.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>Use um banco de dados no servidor</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 monta %2 duas vezes</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>A primeira está na linha %1. Com isso, o registro não inicia.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>Remova uma das duas</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>Registro de configuração compartilhado</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>o registro de configuração montado</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>deve conter pelo menos um</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>use apenas letras, dígitos, - e _, não &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>não há suporte para %1; este programa aceita versões até %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>O banco de dados &quot;%1&quot; é um arquivo separado em cada nó</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Mover para o servidor de banco de dados</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>Falta o host do %1</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>Falta o usuário do %1</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Os pacotes do produto não incluem o driver do %1. Sem ele, nenhum datasource se conecta.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>Falta o nome do serviço do %1</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>A URL JDBC precisa de um nome de serviço ou de um SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Informe o nome do serviço ou o SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Use endereços IP para todos os nós ou nomes DNS para todos.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>o serviço</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>Implantar mesmo assim?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Testa as conexões com bancos de dados, ZooKeeper, HBase, HDFS, Subversion e hosts</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Somente estes serviços: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (pressione Enter para manter a atual)</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Enviar eventos do API Manager</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Mostrar estatísticas no API Manager</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Enviar eventos do Identity Server</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Publicar logins e sessões do Identity Server</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Em cada nó do Identity Server, substitua estes listeners em repository/conf/identity/identity.xml. Depois, reinicie o Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Enviar eventos do ESB</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Coletar estatísticas no ESB</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Estatísticas do API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>as estatísticas do API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>Localizações de endereços IP</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>as localizações de endereços IP</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 foi interrompido: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>O plano não tem servidor %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>tabelas: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>todos vazios</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>Faltam %1 de %2 bancos de dados, e %3 não pode criá-los: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>O usuário e os bancos de dados não foram testados</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 aceita conexões</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Escolha um driver para a versão do Java dos nós</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 não consegue se conectar a %2 como %3: %4</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 não consegue se conectar a %2 em %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>Os parâmetros da URL desativam a criptografia</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 fez login</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 não concluiu o login de %2 em %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Verifique a carga do servidor e os proxies ou firewalls no caminho. Ou dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>problemas semelhantes com %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>Como proprietário do banco de dados %1: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 não tem o esquema %2 para %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 não pode criar tabelas em %2</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 não tem acesso de leitura e gravação a %2 das %3 tabelas em %4</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Crie os bancos de dados novamente com ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Os bancos de dados não existem</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>O PostgreSQL %1 não oferece suporte a ON CONFLICT, usado pelo Spark e pelo armazenamento de eventos</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Use o PostgreSQL 9.5 ou posterior</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Um standby, que o driver ignora</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Defina max_connections como %1 em postgresql.conf e reinicie o servidor</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Use o PostgreSQL JDBC 42.2.29 com o Java 8 nos nós. Para o Java 7, execute SET password_encryption = &apos;md5&apos;, defina a senha do usuário novamente e use md5 em pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 não oferece suporte a senhas SCRAM, como a do usuário</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>A role %1 não pode fazer login</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Peça a um administrador que execute ALTER ROLE ... LOGIN para ela</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 não permite que %1 se conecte a partir deste computador</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Adicione os endereços de todos os nós e deste computador ao pg_hba.conf e recarregue o servidor. Resposta: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Aumente max_connections ou o limite do usuário ou do banco de dados. Resposta: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 não aceita conexões no momento: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Aguarde até que ele tenha iniciado e teste novamente</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Peça a um administrador que faça isso ou conceda os privilégios</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Informe o servidor primário, não um standby</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>O usuário não existe em %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Peça a um administrador que o crie primeiro: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 não é um servidor PostgreSQL: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>Verifique a porta; a do PostgreSQL é 5432 por padrão</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>Ative o ssl no servidor ou defina sslmode=prefer na URL JDBC</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>Não é possível estabelecer uma conexão criptografada com %1: %2</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 solicita a senha de %2 sem criptografia. Ela não foi enviada</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Use scram-sha-256 ou md5 em vez de password em pg_hba.conf, ou ative o ssl no servidor</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Verifique o log de erros do servidor</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>Ele é compartilhado pelo API Manager e por todos os nós, por isso deve ficar no %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>O registro de configuração dos nós está montado em /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>O produto que envia os eventos usa o mesmo caminho. Um sobrescreveria os dados do outro.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 e %2 têm configurações de e-mail diferentes</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>Qualquer um deles pode enviar os alertas.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Informe o mesmo servidor de e-mail no output-event-adapters.xml de ambos</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>O banco de dados de estatísticas do API Manager não está disponível para o Spark</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>Falta %1 (a senha de %2). Informe-a na página Bancos de dados ou use --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Com --create: também cria as tabelas</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n chave de host desconhecida. Confiar nela?</numerusform>
            <numerusform>%n chaves de host desconhecidas. Confiar nelas?</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>nada foi alterado; use --new-keys para confiar em chaves de host desconhecidas</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Mostra o que seria feito em cada nó, sem alterar nada</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Não cria bancos de dados nem tabelas</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Confia em chaves de host desconhecidas. Uma chave de host alterada é sempre rejeitada</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Enviar eventos</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Balancear a carga dos dashboards com o nginx</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Outro programa está criando as tabelas dele. Tente novamente mais tarde</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Ele pode conter apenas parte das tabelas. Exclua-o para criá-lo novamente</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 não tem nesse banco um esquema para as tabelas</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>tabelas de %n banco de dados criadas</numerusform>
            <numerusform>tabelas de %n bancos de dados criadas</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>criando bancos de dados e tabelas</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>inicia</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: seu servidor é parado, e seus arquivos originais são restaurados</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>reinicia com os arquivos anteriores</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>reinicia, porque seu comando de inicialização muda</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>reinicia: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; nenhum outro nó assume enquanto isso</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>continua em execução sem alterações</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>continua em execução e lê %1 na próxima inicialização</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>é substituído</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>não está mais no plano</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>não muda</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Está novamente em execução com os arquivos anteriores</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>Não é possível ler %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>O arquivo não existe ou não é um arquivo jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>O DAS Setup pode criar um bundle para ele, mas não pode implantar nele.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>As pastas de instalação de %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 não têm o driver do %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Informe o caminho completo</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Somente as permissões do arquivo protegem a chave.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Escolha um produto com suporte</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Escolha o pacote de um produto com suporte</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: renomeado, porque não está mais no plano</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 em %2: o administrador deve salvar o SQL abaixo como %3 e executar: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>Para criar também as tabelas, execute %1 de `das-setup bundle`</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Cria o que falta no servidor. Para Oracle e SQL Server, apenas exibe o SQL</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Se forem cópias, informe as pastas de instalação no plano. Caso contrário, use um link simbólico</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Um administrador deve criar os bancos de dados de %1, com %2 dos bundles. Depois, implante novamente sem criar bancos de dados</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>foi removido pela última implantação e permanece parado: para adicioná-lo novamente, implante um plano que o contenha</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Mais masters do Spark do que analisadores: %1 para %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n nó não está no plano. Parar seu servidor e restaurar os arquivos originais?</numerusform>
            <numerusform>%n nós não estão no plano. Parar seus servidores e restaurar os arquivos originais?</numerusform>
        </translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Estes segredos não estão no Secure Vault e permanecem em texto simples: %1</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>contém os arquivos de outro plano, %1; escolha outra pasta</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 tem apenas um endereço IPv6, mas os servidores só aceitam IPv4</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 agora solicita a senha de %1 com um método mais fraco. Ela não foi enviada</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Confirme que este é o seu servidor. Use um único método para todos os bancos de dados em pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 solicita uma senha sem criptografia. Ela não foi enviada</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Ative CRAM-MD5 ou DIGEST-MD5 no svnserve ou use https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>continua em execução com os arquivos anteriores</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 é um endereço IPv6, mas os servidores só aceitam IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>O script de inicialização deles define -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>Informe o endereço IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>Outro servidor criou os usuários ao mesmo tempo</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Reinicie este servidor</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Pare o programa que a usa ou escolha outro offset de porta. Depois, reinicie o servidor</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>A porta do console web está em uso</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>o esquema</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 é a classe de driver do %2, não do %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>Informe o usuário do banco de dados</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Outra implantação não foi concluída (%1). Continuar mesmo assim?</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>seus arquivos mudam</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>reinicia com arquivos alterados</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>é parado, e seus arquivos anteriores são restaurados</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 tem &quot;%2&quot;, mas precisa de &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Defina &quot;%1&quot; nesse local</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. Baixe-o de %2 e informe-o no plano</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>Baixa com o Maven os jars que faltam e os inclui</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 é um servidor autônomo</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>Para criar um cluster, adicione um segundo nó</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 conta apenas para o quórum</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>O DAS Setup não altera este servidor nem as listas de membros.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>o host do banco de dados</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>a porta do banco de dados</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>o usuário do banco de dados</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>O checksum do download está incorreto</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Publicadores</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>Use bancos de dados separados somente em um novo cluster</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>O DAS Setup não gerencia bancos de dados %1</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>Somente %1 seria usado</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>Informe um único host ou uma URL JDBC com %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 rejeita certificados autoassinados</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>Adicione encrypt=true ou encrypt=false à URL JDBC</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>O plano mantém as de cada nó. Um novo nó não ingressaria.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Um nome de tabela é longo demais para esta versão do Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Acesso negado pelo servidor de banco de dados: usuário, senha ou host incorretos, ou falta uma entrada no Secure Vault</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>Compare KeyAlias em carbon.xml com keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>Inofensivo enquanto o nó passivo inicia</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>Importe o certificado do servidor no client-truststore.jks do cliente</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Aumente o parâmetro PROCESSES do Oracle</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>Um lado de uma conexão não confia no certificado do outro</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>Falta o driver JDBC</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>O servidor de banco de dados está inacessível a partir do nó</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>O servidor de banco de dados tem conexões demais</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>O alias de chave em carbon.xml pode não existir no keystore</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>O nome do serviço ou o SID não existe no servidor Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Use o Oracle 12.2 ou posterior</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Este nó aguardou um indexador que já havia saído</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>Ignorado; %1 responde à pergunta: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Fazer login em mais %n host do cluster?</numerusform>
            <numerusform>Fazer login em mais %n hosts do cluster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>Senha do sudo em %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>Ignorado: %1 precisa de uma senha para o sudo ou de outro usuário SSH</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Faz login nos outros membros sem perguntar</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Como em %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 não é copiado, porque %2 tem outras funções</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 não está em execução</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>Implante o plano para iniciá-lo</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 perdeu sua configuração; escolha o nó do qual ele recebe as configurações (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 é um novo nó; escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>Importe novamente e informe também o endereço dele</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>nenhum nó foi importado</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>executa servidores de vários clusters; informe um deles: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>nenhum servidor deste cluster foi encontrado</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 recebe as configurações de %2, que não é outro nó</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Ele ficaria sem os keystores, os repositórios de usuários e os jars dos outros.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Usar as configurações de %1</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 não pode ser ignorado: um novo nó recebe as configurações dele</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>é parado</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>reinicia junto com todos os outros, porque a senha do banco de dados muda</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Informe um tamanho de heap, como 4g ou 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>O Java não inicia com menos de %1; informe um tamanho de heap maior</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>Serv&amp;idor</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>O tipo de servidor de banco de dados. Determina a URL JDBC, o driver e o SQL.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>O host do servidor de banco de dados em todas as URLs JDBC. Todos os nós devem acessá-lo, portanto não informe localhost. Separe vários hosts de failover com vírgulas.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>Por&amp;ta</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>A porta do servidor de banco de dados em todas as URLs JDBC.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuário</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Precisa de todos os privilégios nestes bancos de dados, a partir de todos os nós.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>&amp;Serviço</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>O nome do serviço Oracle em todas as URLs JDBC. Informe um SID como :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>&amp;Instância</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Uma instância nomeada do SQL Server. Deixe em branco para conectar pela porta.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>&amp;URL</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>A URL JDBC de todos os datasources, com seus parâmetros. Não inclua senha nela.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Banco de dados</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>O banco de dados do datasource WSO2_ANALYTICS_EVENT_STORE_DB em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>&amp;Master do HBase</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>Define hbase.master em analytics-datasources.xml: host e porta do master.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>A porta em todos estes hosts, geralmente 2181. Define hbase.zookeeper.property.clientPort em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>NameNode do HD&amp;FS</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>Define fs.default.name em analytics-datasources.xml: hdfs://, host e porta do NameNode.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>&amp;Pasta de dados</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>Define dfs.data.dir em analytics-datasources.xml. Use o valor da configuração do próprio Hadoop.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>&amp;URL do repositório</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>Define SvnUrl em carbon.xml. Todos os nós devem acessar esta URL.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Usuá&amp;rio</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>Define SvnUser em carbon.xml. Este usuário precisa de acesso de gravação ao repositório.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>Acrescentar &amp;o ID do tenant à URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>Define SvnUrlAppendTenantId em carbon.xml. Caso contrário, todos os tenants compartilham uma pasta.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>Ativa AutoCommit somente no carbon.xml deste nó. Implante os artefatos aqui; os outros nós não fazem commit deles.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;Domínio do cluster</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>Define o domínio do cluster em axis2.xml. Nós com outro domínio não ingressam.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Masters do Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>Define carbon.spark.master.count em spark-defaults.conf. O Spark só inicia quando esse número de analisadores está em execução.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>&amp;Link simbólico</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>Define carbon.das.symbolic.link em spark-defaults.conf. O Spark encontra as bibliotecas do servidor por este link. Deixe em branco se todas as pastas de instalação tiverem o mesmo caminho.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>&amp;Persistir o estado do processamento de eventos</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Define a persistência no event-processor.xml dos receptores. O servidor nunca exclui seus arquivos em cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Um nome curto, como receiver1. O bundle do nó tem o mesmo nome.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Endereço</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>Define localMemberHost em axis2.xml. Todos os outros nós devem acessar este endereço, portanto não informe localhost.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Porta do cluster</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>Define localMemberPort em axis2.xml, sem o offset de porta. Abra esta porta entre todos os nós. Nós no mesmo host precisam de portas diferentes.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Offset de porta</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Define Offset em carbon.xml, que é somado às portas do servidor. Nós no mesmo host precisam de offsets diferentes.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Heap</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Define -Xmx em wso2server.sh, como 4g ou 2048m. Deixe em branco para manter o tamanho atual.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nome de host</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>Define HostName em carbon.xml, que aparece nos links. Usuários e clientes devem conseguir resolvê-lo.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Host de gerenciamento</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>Define MgtHostName em carbon.xml: o nome de host do console de gerenciamento.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Banco de dados</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>O registro local: WSO2_CARBON_DB em master-datasources.xml. Cada nó precisa do seu próprio banco de dados. Não é usado se a página Bancos de dados mantém os registros locais em arquivos H2.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Pasta de instalação</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>A pasta no nó que contém o pacote do produto descompactado (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>Configurações de</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>Para um nó novo ou perdido: o nó do qual ele recebe a configuração, os keystores e os jars.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>Usar as bibliotecas cliente do SVN em %1</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>O tamanho do heap de %1 não é válido: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>O Java precisa de pelo menos 256m para iniciar o servidor.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 precisa das bibliotecas cliente do SVN</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 precisam das bibliotecas cliente do SVN</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>Recebe e armazena eventos. Inicia com -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Indexa os eventos armazenados para pesquisa. Inicia com -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Executa os scripts Spark. Inicia com -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Mostra os resultados em dashboards.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>A porta do console de gerenciamento, calculada a partir do offset de porta.</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Crie a pasta .subversion nesse local e torne este usuário o proprietário dela</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Aumente o tamanho do heap deste nó no plano e implante</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>O cliente SVN não consegue gravar no diretório home do usuário do servidor</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>reinicia junto com todos os outros; o banco de dados deve aceitar a senha anterior</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 não ingressaria: o plano mantém as configurações de associação do axis2.xml, que não existem no arquivo original. Escolha o nó do qual ele recebe as configurações (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>O datasource %1 em %2 não é alterado; informe também nele um novo endereço ou senha</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>Também em %1, linha %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 anuncia %2, mas está listado como %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Corrija esta linha ou as listas de membros</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>o %1 contém o Data Analytics Server, mas ainda não há suporte para ele</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Para um novo nó, crie as tabelas e adicione o driver manualmente</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1 não tem as configurações de associação do cluster em axis2.xml</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>O servidor que conta para o quórum não está no plano</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Se você alterar o domínio ou um endereço, altere-o também nesse servidor</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Os nós que já foram executados mantêm o registro de configuração no banco de dados antigo</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>A montagem fica gravada no registro local.</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>Um certificado expirou</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>Um certificado foi emitido para outro nome de host</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>Um script lê uma tabela de eventos que não existe</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>Um índice é longo demais para o tamanho de página do DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>Conecte-se usando o nome que consta no certificado ou substitua o certificado</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>Crie o banco de dados com tamanho de página de 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>Implante os mesmos planos de execução nos dois receptores</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>Implante o stream dessa tabela ou remova o script</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Leia a causa abaixo desta linha ou desative os relatórios JDBC em metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>Substitua-o no keystore e nos truststores dos clientes</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>Teste a senha da configuração com keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>O banco de dados rejeitou as métricas. Os eventos não são afetados</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>Faltam no nó passivo planos de execução do nó ativo</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>A senha de um keystore está incorreta</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Inicie os outros nós desta função. Se já estiverem em execução, reinicie este</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>hoje às %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>ontem</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>ausentes: %1 de %2</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n erro</numerusform>
            <numerusform>%n erros</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n aviso</numerusform>
            <numerusform>%n avisos</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>concluída</translation>
    </message>
    <message>
        <source>running</source>
        <translation>em execução</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>desnecessária</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>não visitada</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 (URL personalizada)</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 em %2</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Funções</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 não é um pacote do produto válido</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Escolha o zip ou a pasta do pacote do produto. Você pode continuar sem ele.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Detectado em bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>Qual é a versão deste pacote?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Os arquivos dele correspondem a várias versões.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Iniciado</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 e %2 compartilham o datasource %3; use o mesmo banco de dados e o mesmo usuário para ambos</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>O repositório de usuários em %1 não é alterado; informe também nele um novo endereço ou senha</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>A senha de %1 permanece em %2; defina uma nova nesse local</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>O keystore %1 não é copiado; copie-o de %2</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>O host %1 não é usado</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>Os bancos de dados têm suas próprias URLs JDBC.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>Altere o host nessas URLs</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>-Xms não é um número aqui; altere o tamanho do heap neste arquivo</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>Não é possível ler o pacote</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Escolha outro pacote</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Pacote sem suporte</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Escolha um pacote com suporte</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>Versão do pacote desconhecida</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>Escolha a versão do pacote</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>Pacote não encontrado</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>não existe; copie-o do pacote original do produto</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>não é um arquivo comum; substitua-o pelo arquivo original</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation>Exibe um array JSON de objetos com estas chaves: %1</translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation>A senha da primeira conexão de banco de dados, qualquer que seja o tipo</translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation>Exibe os problemas em vez do plano, como um array JSON de objetos com estas chaves: %1</translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation>O usuário que é proprietário das pastas de instalação e executa os servidores. Requer sudo. Padrão: o proprietário de cada pasta, que deve ser o usuário SSH, a menos que este seja root</translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation>%1 precisa de %2 como link para sua pasta de instalação</translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation>Usando estes jars baixados, de %1: %2</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation>Parando após a etapa atual. Os servidores em execução continuam em execução. Pressione Ctrl-C novamente para parar imediatamente</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation>Senha do SSH em %1</translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation>%1 não pode ser usado com %2</translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation>Assume os nós de outra implantação que não foi concluída</translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation>O usuário SSH. Padrão: o do plano ou o da sua configuração SSH</translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation>Com --local: somente este nó</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation>Implanta o plano via SSH ou em pastas deste computador</translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation>O arquivo do plano ou pastas de instalação deste computador</translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation>Não pede confirmação</translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation>Desfaz a última implantação</translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation>Baixando com o Maven os jars que faltam. Isso pode levar alguns minutos.</translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation>Ignorado: %1 precisa de uma senha SSH ou de uma chave que você tenha copiado para ele com ssh-copy-id</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation>--timeout: %1 não é válido; informe mais de 0 e no máximo 3600 segundos</translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation>%1 (e mais %2)</translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation>O node.sh terminou inesperadamente, com o código de saída %1</translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation>O status do nó está incompleto</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Tente novamente</translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation>%1 não contém o produto</translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation>Descompacte o pacote do produto nesse local ou escolha o zip dele</translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation>Falta o driver JDBC dele: %1</translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation>%1 GB livres</translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation>Seu servidor não está em execução</translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation>está em execução, mas os logs não mostram se ingressou</translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation>senha (%1)</translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation>reinicia, porque seus arquivos mudaram desde que foi iniciado</translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation>não faz parte deste cluster e permanece como está</translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation>O host conclui a etapa que já começou. Execute o mesmo comando novamente quando ele responder</translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation>Seu servidor ainda está em execução</translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation>sua pasta agora é %1: exclua-a quando ninguém mais precisar dela</translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation>Não foi reiniciado, porque %1 não está em execução e precisa assumir enquanto isso</translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation>Execute o mesmo comando novamente para iniciar esse nó primeiro</translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation>ingressa no cluster</translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation>Seu servidor foi encerrado enquanto outros nós ingressavam</translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation>Está em execução, mas não está no mesmo cluster que %1</translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation>Permita que cada nó acesse a porta do cluster do outro e pare os servidores iniciados com arquivos mais antigos</translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation>Uma importação faz login em no máximo %1 membros</translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation>O host só permite o sudo em um terminal</translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Remova a opção requiretty do arquivo sudoers do host</translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation>O host não tem sudo</translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation>Instale o sudo ou faça login como root ou como proprietário da pasta de instalação</translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation>O host não permite que %1 use o sudo</translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation>Adicione o usuário ao arquivo sudoers ou faça login como root ou como proprietário da pasta de instalação</translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation>O sudo do host não permite que %1 se torne root</translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation>Permita que o usuário execute comandos como root ou faça login como proprietário da pasta de instalação</translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation>A senha do sudo está incorreta</translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation>Tente novamente e informe a senha de %1</translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation>O host exige uma senha para o sudo</translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation>Acesso negado para %1</translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation>A chave do host mudou</translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation>Se o host foi reinstalado, remova a chave antiga com ssh-keygen -R. Caso contrário, alguém pode estar interceptando a conexão</translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation>A pasta temporária deste computador não permite a execução de programas</translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation>Defina TMPDIR como uma pasta que não esteja montada com noexec</translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation>A chave do host ainda não é confiável</translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation>Confie na chave do host ou execute o ssh uma vez para adicioná-la aos hosts conhecidos</translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation>O host oferece apenas algoritmos SSH antigos</translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation>Atualize o servidor SSH dele ou permita os algoritmos na sua configuração SSH, por exemplo, com &quot;HostKeyAlgorithms +ssh-rsa&quot; e &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Informe a senha SSH correta, escolha um arquivo de chave, carregue uma chave com ssh-add ou copie sua chave para o host com ssh-copy-id</translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>Escolha um arquivo de chave, carregue uma chave com ssh-add ou copie sua chave para o host com ssh-copy-id</translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation>Verifique o endereço e confirme que o host está ligado e que nenhum firewall bloqueia o SSH</translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation>O nome de host é desconhecido</translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation>Corrija o nome ou use o endereço IP</translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation>O host recusou a conexão com a porta SSH</translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation>O tempo limite da conexão com o host se esgotou</translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation>A rede não tem rota para o host</translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation>O host fechou a conexão antes do login</translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation>A conexão com o host foi perdida</translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation>o usuário SSH</translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation>A conexão SSH falhou sem mensagem</translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation>O programa ssh não está instalado neste computador</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>Instale o cliente OpenSSH</translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation>O host não concluiu o comando em %1 s</translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation>O comando foi cancelado</translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation>%1 não é uma porta SSH válida</translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation>Uma porta é um número de 1 a 65535.</translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation>Usar a porta da sua configuração SSH</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation>&quot;%1&quot; não é um nome válido para SSH</translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation>O pacote do produto %1 não existe, por isso seus arquivos e jars não são verificados</translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation>Informe o caminho do zip da WSO2</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Você quis dizer &quot;%1&quot;?</translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation>opção desconhecida: %1</translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation>comando desconhecido: %1</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Próximo passo: %1</translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation>Console de gerenciamento: %1</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>Dashboards: %1</translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation>arquivos a alterar: %1</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>Baixados: %1 de %2</translation>
    </message>
    <message>
        <source>Commands that set up a cluster:</source>
        <translation>Comandos para configurar um cluster:</translation>
    </message>
    <message>
        <source>Commands that operate a running cluster:</source>
        <translation>Comandos para operar um cluster em execução:</translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation>nós importados: %1, problemas: %2</translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation>falhas: %1, avisos: %2, ignorados: %3, aprovados: %4</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>%1 falhou</translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation>Os testes de conexão foram aprovados, e o plano foi implantado.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plano</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Senhas</translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation>Este pacote não contém um servidor, por isso nenhum jar foi baixado e os nós não podem ser iniciados. Para iniciá-los, use --pack com o zip da WSO2.</translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation>A sandbox fica em execução até você pressionar Ctrl-C. Em outro terminal, experimente:</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Testando as conexões...</translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation>Parando a sandbox...</translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation>Executa um pequeno cluster neste computador, para experimentar o DAS Setup</translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation>Uma nova pasta ou a pasta de uma sandbox anterior</translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation>O zip da WSO2. Com ele, os nós também são iniciados, o que requer o Maven e o Java 8. Padrão: um pacote de exemplo sem servidor</translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation>Encerra os servidores assim que a sandbox estiver pronta</translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation>Lê logs copiados em vez de consultar os nós</translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation>Consulta os nós continuamente e exibe cada mudança até você pressionar Ctrl-C</translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation>Também envia um evento de teste a cada receptor e o lê de volta</translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation>Com --event: implanta o stream de teste sem perguntar</translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation>Mostra se o cluster está funcionando e, se não estiver, o motivo</translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation>Nenhum evento foi enviado. Use --yes para implantar o stream de teste</translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation>Aguardando os servidores implantarem o stream de teste e, depois, o removerem. Cada operação pode levar um minuto</translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation>Senha do administrador %1</translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation>o log termina em %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation>vê %1 de %2 outros nós</translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation>Inicia a sandbox nesta pasta e abre o plano dela.</translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation>O wso2carbon.log não tem nenhuma linha do servidor em execução</translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation>receptor ativo desde %1</translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation>receptor em standby desde %1</translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation>líder do Spark desde %1</translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation>master do Spark em standby desde %1</translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation>%1 de %2 shards do índice em %3</translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation>Implante o plano</translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation>Não se sabe se os nós estão em execução.</translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation>Os dois nós estão em execução.</translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>%n nó está em execução.</numerusform>
            <numerusform>Todos os %n nós estão em execução.</numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>Nenhum nó está em execução.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>%n de %1 nós está em execução.</numerusform>
            <numerusform>%n de %1 nós estão em execução.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>Há %n erro.</numerusform>
            <numerusform>Há %n erros.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>Há %n aviso.</numerusform>
            <numerusform>Há %n avisos.</numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation>não foi lido</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Ativo</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>Standby</translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation>Standby do Spark</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Em execução</translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>Em execução, %n erro</numerusform>
            <numerusform>Em execução, %n erros</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>Em execução, %n aviso</numerusform>
            <numerusform>Em execução, %n avisos</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Desconhecido</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Inacessível</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Iniciando</translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation>Evento de teste salvo</translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation>A senha não é mais aceita</translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation>Envie o evento de teste novamente</translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation>%1 recusou o evento: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation>Leia o log do servidor</translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation>%1 não conseguiu verificar a senha: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation>Leia o log do servidor e teste a conexão dele com o repositório de usuários</translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation>A API REST em %1 informa um erro (status HTTP %2): %3</translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation>A API REST em %1 não responde como esperado (status HTTP %2)</translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation>Não foi possível ler de volta o evento de teste na etapa &quot;%1&quot; em %2</translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation>O teste está incompleto, porque a etapa &quot;%1&quot; em %2 foi ignorada</translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation>Não foi possível remover o stream de teste de %1</translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation>O evento de teste parou na etapa &quot;%1&quot; em %2</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Entrar</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation>Implantar stream</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Enviar</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Armazenar</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>Indexar</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>Limpar</translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation>O teste foi cancelado</translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation>Nenhum evento de teste foi enviado, porque nenhum nó é receptor</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation>O evento de teste de cada receptor foi armazenado e indexado</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation>O evento de teste de cada receptor foi armazenado</translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation>O servidor está em execução, mas não escuta nestas portas: %1</translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation>Procure erros no log e depois reinicie o servidor</translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation>Os executores do Spark são encerrados repetidamente, por isso os scripts falham ou travam</translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation>Implante o plano novamente, o que cria links das pastas de instalação dos outros analisadores para esta</translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation>O disco tem apenas %1 MB livres</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation>O certificado do servidor expirou em %1</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation>O certificado do servidor expira em %1</translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation>Estes arquivos mudaram desde a última implantação: %1</translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation>Se as alterações forem intencionais, confirme que o plano está de acordo com elas</translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation>O processo do servidor está suspenso</translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation>Retome-o com kill -CONT ou reinicie o servidor</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation>Verifique se o servidor terminou de iniciar, se o offset de porta dele é o do plano e se nenhum firewall rejeita a porta</translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation>Este computador não consegue se conectar a %1: %2</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>sem resposta</translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation>O handshake TLS com %1 falhou: %2</translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation>Verifique se o servidor escuta nesta porta e se oferece TLS 1.2</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation>A senha não foi enviada a %1, porque este computador não confia no certificado dele (SHA-256 %2) e não foi possível ler o keystore do nó</translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation>Use um keystore no formato JKS ou um certificado em que este computador confie para o endereço ou o nome de host do nó</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation>A senha não foi enviada a %1, porque o certificado dele (SHA-256 %2) não é o do keystore do nó e este computador não confia nele</translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation>Se o keystore foi substituído, reinicie o servidor. Caso contrário, verifique qual programa responde nesta porta</translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation>%1 não responde no protocolo esperado</translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation>Verifique o offset de porta do nó e qual programa escuta nesta porta</translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation>%1 fechou a conexão sem responder</translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation>%1 não respondeu em %2 s</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation>Leia o log do servidor e verifique a carga do host dele</translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation>Não foi possível inspecionar o nó, por isso seu certificado é desconhecido</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>Inicie-o</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>Fazendo login como %1</translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation>Acesso negado para %1 com a senha padrão</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation>Informe a senha do administrador (%1)</translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation>Enviando o evento</translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation>O servidor confirmou o recebimento do evento</translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation>Lendo o evento de %1 do armazenamento de eventos</translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation>O armazenamento de eventos contém o evento de %1</translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation>%1 confirmou o recebimento do evento, mas ele não está no armazenamento de eventos após %2 s</translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation>Leia os logs dos receptores, teste a conexão deles com o armazenamento de eventos e verifique se %1 usa o mesmo armazenamento de eventos</translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation>Pesquisando o evento de %1</translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation>Inicie os indexadores. Todos estão parados</translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation>Uma pesquisa encontra o evento de %1</translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation>O evento de %1 está armazenado, mas uma pesquisa não o encontra</translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation>Reinicie o indexador que tiver saído do grupo. Se os indexadores tiverem trabalho acumulado, teste novamente mais tarde</translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation>Nenhum evento é enviado enquanto o estado de um receptor for desconhecido, porque cada receptor em execução precisa do stream de teste</translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation>Este nó faz commit dos artefatos no Subversion e não foi visto em execução</translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation>Inicie-o, porque somente este nó pode implantar o stream de teste</translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation>O teste precisa do stream %1. Os três arquivos dele são gravados em %2 e removidos depois. Nenhum servidor é reiniciado. A tabela %1 permanece no armazenamento de eventos, com um registro para cada receptor. Implantar o stream de teste?</translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation>A implantação do stream de teste não foi confirmada</translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation>Aguardando o stream de teste</translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation>Não foi possível gravar o stream de teste em %1</translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation>O servidor implantou o stream %1</translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation>Após %1 s, o log não mostra que o stream de teste foi implantado</translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation>Leia o log nesta linha: %1</translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation>Verifique se %1 faz commit no Subversion e se %2 se atualiza a partir dele</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation>Verifique se o servidor terminou de iniciar e se registra mensagens de nível INFO</translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation>Removendo o stream de teste</translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation>Exclua os três arquivos chamados %1 em repository/deployment/server neste nó</translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation>Os arquivos do stream de teste foram removidos</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Verificando...</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Acessado</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>Configurado</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Ingressou</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>Restaurado</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Removido</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Aguardando</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Falhou</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>Em andamento</translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation>Continua fora do grupo de indexadores após duas reinicializações, por isso as pesquisas podem omitir eventos</translation>
    </message>
    <message>
        <source>restarted, because it was not in the group of indexers</source>
        <translation>reiniciado, porque não estava no grupo de indexadores</translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation>Todos os nós devem usar o mesmo valor.</translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation>maxActive (%1)</translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation>A descompactação foi cancelada</translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation>chave desconhecida. Você quis dizer &quot;%1&quot;?</translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation>&amp;Nome do cluster</translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation>Dá nome ao arquivo do plano, à pasta dos bundles e ao domínio do cluster.</translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation>Nó de &amp;commit</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation>O cluster precisa de até %2 conexões; o servidor permite %1, das quais outros clientes usam %3</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation>O cluster precisa de até %2 conexões; o servidor permite %1</translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation>O acesso de leitura está OK</translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation>O acesso de leitura está OK. O nó de commit criará a pasta %1</translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation>%1 falhou: %2</translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation>%1 não responde</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 foi encerrado: %2</translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation>é uma pasta; escolha o zip da WSO2</translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation>Iniciando %1...</translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation>não está vazia; escolha uma nova pasta para a sandbox</translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation>esta sandbox já está em execução; pare-a ou escolha outra pasta</translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation>esta sandbox foi criada para outro pacote; escolha uma nova pasta</translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation>este plano usa servidores ou pastas fora da sandbox; mova-o para outra pasta</translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation>Baixando o driver JDBC e as bibliotecas cliente do SVN...</translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation>Iniciando o MariaDB e o Subversion...</translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation>Criando os bancos de dados...</translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation>Descompactando o pacote do produto para %1...</translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation>A sandbox precisa destes programas: %1. No Debian, instale-os com: %2</translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation>Teste aprovado</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Aviso</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Erro</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Sem resposta</translation>
    </message>
    <message>
        <source>No address</source>
        <translation>Sem endereço</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>(sem nome)</translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation>Par de alta disponibilidade</translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation>Os dois nós têm todas as funções</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Armazenamento</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation>Usado por todos os nós</translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation>Adicione-o em Nomes de host ou ao DNS</translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation>A chave desconhecida &quot;%1&quot; é ignorada</translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation>Corrija-a no arquivo do plano.</translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation>O indexador está em execução, mas saiu do grupo de indexadores (situação em %1)</translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation>Reinicie este indexador</translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation>Nenhum indexador está em execução, por isso as pesquisas não encontram nada</translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation>As pesquisas omitem eventos. Shards do índice sem proprietário em execução: %1 de %2 (situação em %3)</translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation>Inicie ou reinicie os indexadores, um após o outro</translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation>Há cópias do índice que pertencem a um ID de nó que nenhum nó tem: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation>&quot;%1&quot;, registrado em %2</translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation>O log tem um erro que o DAS Setup não reconhece</translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation>Anteriormente: %1</translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation>Os outros nós perderam o contato com este servidor em %1, embora ele tenha continuado em execução</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation>Abra a porta do cluster nos dois sentidos e reinicie este nó</translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation>O servidor está fora do ar: os outros nós perderam o contato com ele em %1</translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation>Verifique o host dele e inicie o servidor</translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation>Perdeu a conexão com %1 em %2</translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation>Os eventos não são armazenados, porque nenhum receptor em execução é o ativo</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation>Compare o domínio e os membros e reinicie este receptor</translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation>Os membros do cluster e as funções não são verificados, porque o log não abrange a inicialização do servidor</translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation>Envie um evento de teste para verificar se o cluster funciona</translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation>O servidor está sendo encerrado</translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation>O servidor terminou sem um encerramento normal. O log dele termina em %1</translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation>Verifique se o host foi reiniciado ou ficou sem memória e inicie o servidor</translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation>A inicialização está travada, porque o cluster perdeu o sinalizador que todo nó aguarda ao iniciar</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation>Pare todos os nós e depois inicie-os. Reiniciar somente este nó não resolve</translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation>A inicialização que começou em %1 está travada</translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation>Leia o final do log e reinicie o servidor</translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation>Aguarde alguns minutos e verifique novamente</translation>
    </message>
    <message>
        <source>Testing</source>
        <translation>Testando</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation>Comparado com as pastas de instalação deste computador.</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>URL JDBC</translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation>Sem alterações pendentes</translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation>%1 a alterar em %2</translation>
    </message>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n arquivo</numerusform>
            <numerusform>%n arquivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Complete cluster configuration</source>
        <translation>Configuração completa do cluster</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation>Os servidores em execução devem ser reiniciados, e servidores com os valores antigos e com os novos não formam um mesmo cluster.</translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation>Os servidores em execução devem ser reiniciados para usar os novos valores.</translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation>Os servidores em execução não precisam ser reiniciados.</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copiado</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation>A implantação de uma aplicação Carbon falhou, e o servidor removeu os artefatos dela</translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation>Um publicador é recusado por causa da senha, por isso seus eventos são perdidos</translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation>Um stream foi removido antes do seu receptor de eventos</translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation>Adicione esse nome ao certificado ou defina o hostname em portal/configs/designer.json como um nome que conste nele</translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation>Verifique o endereço, o certificado e a senha desse receptor no arquivo em deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation>Compare a definição do stream neste nó com a do publicador</translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation>Corrija a senha onde o publicador a guarda: em api-manager.xml, nos arquivos dele em deployment/server/eventpublishers ou nas configurações dele</translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation>Os dashboards ficam vazios, porque falta no certificado o nome de host que o portal usa</translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation>Implante o stream neste nó, na versão que o publicador envia</translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation>Os eventos são descartados, porque o stream deles não está implantado neste nó</translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation>Os eventos são descartados, porque não correspondem ao seu stream</translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation>Os eventos são descartados, porque este nó não consegue repassá-los ao endereço desta linha</translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation>Se isso persistir mesmo com todos os nós em execução, reinicie este nó</translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation>Instale o Java 8, aponte JAVA_HOME para ele e inicie o servidor novamente</translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation>Leia a causa abaixo desta linha e implante novamente o arquivo em deployment/server/eventsink</translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation>Leia o erro acima desta linha, corrija a aplicação e implante-a novamente</translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation>Reduza o tamanho do heap deste nó no plano ou adicione memória</translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation>Execute o script novamente. Se isso se repetir, limite cada worker do Spark a um executor</translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation>O Spark perdeu a conexão com outro analisador</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation>Inicie todos os indexadores. Enquanto aguarda, este nó pode demorar a registrar novos membros no log: verifique o status novamente em dois minutos</translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation>Inicie o receptor nesse endereço e permita que este nó o acesse</translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation>Pare o servidor, exclua repository/deployment/server/.svn e inicie o servidor</translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation>O banco de dados cancelou uma gravação por causa de um deadlock, por isso um script falhou</translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation>O banco de dados recusou uma gravação, e o armazenamento de registros não informa o motivo no log</translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation>Os eventos de um stream não são armazenados, porque não foi possível implantar o armazenamento de eventos dele</translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation>O host não tem memória suficiente para o heap do servidor</translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation>O sincronizador falha em todas as execuções, provavelmente porque seu primeiro checkout foi interrompido</translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation>Este Java é recente demais para o servidor</translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation>Este nó não consegue fazer login no receptor desta linha, por isso seus eventos não chegam lá</translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation>Apenas um nó indexador</translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation>Adicione um segundo nó indexador</translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation>Apenas um nó analisador</translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation>Adicione um segundo nó analisador</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation>Verifica o plano, o pacote do produto, o keystore e as pastas de instalação</translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation>A senha do administrador do produto</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>A senha do keystore do cluster</translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation>O plano não tem keystore para renovar. Execute `das-setup keys` sem --renew ou informe o keystore dos nós em security/keystore</translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation>O keystore foi copiado para o formato JKS, e a cópia foi incluída no plano.</translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation>O plano já tem um keystore, que não é alterado. Para renovar o certificado dele, use --renew.</translation>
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
        <translation>Nomes: %1</translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation>Válido até: %1</translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation>Copie o certificado para cada publicador e importe-o lá:</translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation>O certificado não pode conter %1, porque os nomes nele só podem ter letras, dígitos, hifens e pontos.</translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation>Cria o par de chaves do cluster ou renova seu certificado</translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation>Os nós foram iniciados e escutam em todas as interfaces de rede. Faça login como admin, com a admin.password do arquivo acima.</translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation>%1 foi gerada e salva em %2. Mantenha este arquivo em sigilo e faça backup dele</translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation>%1 deve ter de 5 a 30 caracteres, sem espaços; o servidor recusa o login com qualquer outra senha</translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation>Após a primeira inicialização do cluster, a senha do administrador em user-mgt.xml não tem efeito. Altere-a também no console de gerenciamento, em Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation>O truststore %1 não é alterado, porque tem senha, formato ou pasta próprios; importe nele o certificado do cluster com keytool -importcert</translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation>Confia no certificado do cluster em vez do certificado padrão da WSO2</translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation>A senha do keystore está no Secure Vault e não é alterada; confirme que ela é a do novo keystore</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation>O par de chaves do cluster</translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation>O proxyPort em catalina-server.xml e o host no designer.json do portal não são alterados; redefina-os se o nó não estiver mais atrás de um balanceador de carga</translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation>O analytics-config.xml tem sua própria lista de tabelas a expurgar, que não é alterada</translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation>O expurgo continua ativado e exclui eventos antigos; para desativá-lo, defina purging-enable como false no analytics-config.xml de todos os nós</translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation>A aplicação web %1 não é copiada; copie-a de %2</translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation>O nó está em %1, mas o plano indica %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation>Verifique a senha do administrador (%1) e se este usuário tem permissão para publicar eventos. Após a primeira inicialização do cluster, a senha só pode ser alterada no console de gerenciamento</translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation>Inspecionando os nós</translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation>Comparando os arquivos</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Verificando os hosts</translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation>Revisando as alterações</translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation>Verificando os servidores em execução</translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation>Preparando os bancos de dados</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>Configurando os nós</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation>Verificando o cluster</translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation>Registrando a implantação</translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation>%1: transfere seus shards do índice aos outros indexadores e é parado, e seus arquivos originais são restaurados</translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation>inicia e reconstrói os shards do índice do seu antecessor</translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation>seu servidor não iniciou para devolver os shards do índice: o próximo indexador que você adicionar os assumirá</translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation>um arquivo JSON só permite definir um valor</translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation>Confiar no certificado do cluster</translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation>Os publicadores fazem login via TLS, por isso não enviam eventos enquanto não confiarem neste certificado. Copie %1 para cada publicador, execute este comando na pasta do truststore dele e reinicie-o. Nos produtos da WSO2, a pasta é repository/resources/security, e a senha original é wso2carbon.</translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation>O arquivo do certificado também deve conter a chave privada.</translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation>Nenhum sincronizador copia aplicações entre estes nós. Um receptor descarta os eventos de um stream que ele não tem.</translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation>Faltam em %1 aplicações que %2 tem: %3</translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation>Copie-as de %1, a menos que a diferença seja intencional</translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation>%1 e %2 têm versões diferentes de aplicações: %3</translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation>Compare-as com as de %1 e mantenha a versão correta em ambos</translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation>Os links de %1 não usam a porta 443 do balanceador de carga</translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation>O DAS Setup mantém esta configuração, mas seus links e exemplos usam a porta 443.</translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation>Se o balanceador de carga escuta na porta 443, defina proxyPort=&quot;443&quot; nesse local e informe o nome dele no designer.json do portal</translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation>O portal de %1 busca seus gadgets em %2, porta %3</translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation>A menos que o balanceador de carga seja executado nesse host, os dashboards ficam vazios.</translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation>Informe nesse local o nome do balanceador de carga</translation>
    </message>
    <message>
        <source>the public name</source>
        <translation>o nome público</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>a porta do balanceador de carga</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation>o nome de host do portal</translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation>Informe %1 nesse local. O datasource %2 está definido, mas não é usado. Os usuários que só existem no banco de dados do próprio nó devem ser criados novamente</translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation>O expurgo está ativado em %1, mas não indica nenhuma tabela</translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation>O servidor só lê as tabelas em purge-include-tables, por isso não exclui nada.</translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation>%1 expurga todas as tabelas, inclusive os resumos</translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation>Os dashboards perdem o histórico junto com os eventos brutos.</translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation>o uso do expurgo</translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation>o número de dias de retenção dos eventos</translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation>%1: outras configurações diferem das de %2</translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation>Compare o arquivo com %1</translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation>Nós com a mesma função geralmente precisam das mesmas configurações.</translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation>A menos que seja intencional, use o mesmo que em %1</translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation>%1: uma configuração difere da de %2</translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation>%1: falta %2, que existe em %3</translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation>%1: %2 está definido, mas falta em %3</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation>%1: %2 é &quot;%3&quot;, mas &quot;%4&quot; em %5</translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation>%1: %2 tem um valor diferente do de %3</translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation>Copie de %1 ou remova de lá</translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation>%1: uma implantação alteraria %2</translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation>O programa mvn (Maven) não está instalado neste computador</translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation>O arquivo está danificado ou seu formato não é JKS nem PKCS12</translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation>O certificado da chave %1 está danificado</translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation>Não é possível ler o keystore: %1</translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation>Um servidor não inicia sem seu keystore.</translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation>Verifique o arquivo e a senha do keystore</translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation>O keystore não contém chave privada</translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation>Um servidor precisa da chave privada do seu certificado.</translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation>Use o keystore com o qual o certificado foi solicitado</translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation>O keystore não tem chave com o alias %1</translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation>O Spark e outras partes do servidor falham ao iniciar.</translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation>Defina KeyAlias em carbon.xml como um destes: %1</translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation>O keystore contém várias chaves privadas: %1</translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation>Os receptores ignoram o alias e podem apresentar qualquer um dos certificados.</translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation>Remova todas as chaves, exceto uma, com keytool -delete</translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation>A senha da chave é diferente da senha do keystore</translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation>O receptor Thrift tem uma única configuração para ambas e falha ao iniciar com &quot;Cannot recover key&quot;.</translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation>Atribua à chave a senha do keystore com keytool -keypasswd</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation>Não é possível criar uma pasta temporária para o keytool: %1</translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation>%1 não terminou: %2</translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation>O keytool falhou: %1</translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation>Falta o keytool do Java neste computador. Instale o Java, por exemplo, o pacote default-jre-headless</translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation>A senha está incorreta ou o arquivo está danificado</translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation>não é um arquivo comum, por isso não é possível salvar %1 junto a ele</translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation>Dias d&amp;e retenção</translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation>&amp;Tempo de failover</translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation>Define o tempo limite do heartbeat em hazelcast.properties, em segundos. Escolha um valor maior que a pausa mais longa do Java. Com 0, o DAS Setup não define nenhum tempo.</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation>O nome de host de um balanceador de carga à frente dos dashboards. Deixe em branco se os usuários dos dashboards se conectam diretamente aos nós.</translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation>&amp;Definir a senha do administrador</translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation>Caso contrário, os novos nós ficam com a senha do pacote do produto, que é admin.</translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation>&amp;Keystore</translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation>O arquivo com a chave privada do cluster. Substitui o wso2carbon.jks em todos os nós.</translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation>Os dois bancos de dados do plano existem</translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>%n banco de dados do plano existe</numerusform>
            <numerusform>Todos os %n bancos de dados do plano existem</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation>O cluster precisa de até %3 conexões; %1 está limitado a %2</translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation>Usar InnoDB</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation>Adicionar prepareThreshold=0</translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation>Adicione ignore_startup_parameters = extra_float_digits ao pgbouncer.ini</translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation>As configurações do servidor estão corretas, e uma gravação de teste foi bem-sucedida</translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation>As configurações do servidor estão corretas, mas nenhuma gravação foi testada</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation>Defina o método do usuário como mysql_native_password ou caching_sha2_password. O segundo requer os plugins do MariaDB Connector/C neste computador (no Debian: libmariadb3)</translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation>O login não foi testado, porque falta um plugin neste computador</translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation>A replicação em grupo recusa gravações nas tabelas MyISAM dos armazenamentos</translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation>O Galera não replica as tabelas MyISAM dos armazenamentos</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation>A replicação em grupo recusa gravações nestas tabelas MyISAM: %1</translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation>Execute isto para cada uma destas tabelas: %1</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation>A replicação em grupo recusa gravações nestas tabelas sem chave primária: %1</translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation>Use um servidor que aceite essas tabelas, ou o MySQL 8.0.23 ou posterior</translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>A replicação em grupo recusa gravações em tabelas sem chave primária, que o script do produto criaria em %1</translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>O servidor recusa tabelas sem chave primária, que o script do produto criaria em %1</translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation>binlog_format é STATEMENT, por isso o servidor recusa gravações no nível de isolamento READ COMMITTED e os nós não conseguem iniciar</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation>Defina binlog_format como ROW ou MIXED em my.cnf e reinicie o servidor</translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation>Uma gravação de teste falhou: %1</translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation>Instale o driver Qt SQL QPSQL (no Debian: libqt6sql6-psql) e tente novamente</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation>O PostgreSQL %1 é compatível, e uma gravação de teste foi bem-sucedida</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation>O PostgreSQL %1 é compatível, mas nenhuma gravação foi testada</translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation>Se o banco de dados tiver uma publicação, crie as tabelas primeiro. Depois, execute ALTER TABLE ... REPLICA IDENTITY FULL para cada tabela sem chave primária</translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation>O pooler %2 não tem entrada para o banco de dados: %3</translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation>Adicione os bancos de dados do plano ao pgbouncer.ini</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation>Um pooler como o PgBouncer compartilha entre os clientes cada conexão com o servidor e seus prepared statements, por isso os nós perderiam eventos</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation>Adicione prepareThreshold=0 aos parâmetros da URL ou defina pool_mode como session</translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation>As transações de teste não terminaram a tempo</translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation>Uma transação de teste em %1 falhou: %2</translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation>O pooler recusa conexões cuja URL JDBC contém currentSchema</translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation>Remova o esquema do plano e, em vez disso, defina-o como padrão: ALTER ROLE ... IN DATABASE ... SET search_path = ...</translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation>O pooler recusa o parâmetro extra_float_digits, que os drivers anteriores ao 42.7.5 enviam ao se conectar</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Balanceador</translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation>Menos de dois nós com a função %1 são membros conhecidos (WKA)</translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation>Nenhum nó tem a função %1</translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation>Informe o nome de host do balanceador de carga</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation>&quot;%1&quot; não é um nome público válido</translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation>É o nome que os usuários dos dashboards digitam, sem https:// e sem porta. O balanceador de carga deve escutar na porta 443.</translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation>O nome público %1 aponta para o nó %2</translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation>Isso só funciona se o balanceador de carga for executado no host desse nó.</translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation>Use o nome e o endereço do balanceador de carga</translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation>Fazer failover após %1 segundos</translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation>Nenhum tempo de failover foi definido, e o padrão é dez minutos</translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation>Um failover leva dez minutos ou mais</translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation>Se o host do receptor ativo falhar, nenhum evento será armazenado durante esse tempo.</translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation>O tempo de failover é muito curto</translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation>Uma pausa do Java mais longa que esse tempo divide o cluster.</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation>Qualquer pessoa com um pacote do produto poderia descriptografar o tráfego ou se passar por um servidor.</translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation>O keystore está no formato PKCS12, que versões mais antigas do Java rejeitam</translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation>O Java 8u192 informa &quot;Invalid keystore format&quot; para os arquivos das ferramentas atuais. Além disso, o DAS Setup não consegue ler o certificado de um nó em execução.</translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation>O certificado expirou em %1</translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation>O certificado expira em %1</translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation>Os navegadores alertam sobre um certificado expirado, e os clientes que confiam apenas no emissor dele não conseguem enviar eventos.</translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation>Faltam estes nomes no certificado: %1</translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation>Os clientes HTTPS recusam um servidor cujo nome não consta no certificado. Sem o nome pelo qual o servidor chama a si mesmo, os dashboards ficam vazios.</translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation>A senha da chave não é testada</translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation>O conteúdo do keystore não é verificado</translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation>Informe a senha do keystore, chamada %1 em um arquivo de segredos</translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation>%1 (em %2)</translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation>A senha dele está no Secure Vault ou permaneceu no nó.</translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation>Consulte a data de expiração no nó com keytool -list -v</translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation>Estes arquivos indicam um keystore diferente do de carbon.xml: %1</translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation>O HTTPS ou os receptores apresentam o certificado desse keystore, que pode ser o padrão da WSO2.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation>Informe seu keystore no plano, para que todos os arquivos o indiquem</translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation>Falta no truststore o certificado do próprio servidor</translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation>O servidor recusa conexões TLS consigo mesmo e com os outros nós.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation>Informe seu keystore no plano ou importe o certificado dele com keytool -importcert</translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation>Os nós terão a chave privada padrão da WSO2</translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation>Remova este keystore do plano e crie um par de chaves</translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation>O servidor ainda tem a chave privada padrão da WSO2</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation>O keystore ainda tem a senha padrão, wso2carbon</translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation>Usar %1 como nome público de um balanceador de carga</translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation>O DAS Setup não inclui este nome nos arquivos hosts.</translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation>Mantenha-o se for o nome de um balanceador de carga. Caso contrário, informe o nome do próprio nó</translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation>Ative-o logo, porque o expurgo de uma tabela muito grande pode travar.</translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation>Informe o número de dias de retenção dos eventos</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation>Sem elas, nada é sincronizado. Faltam estes arquivos: %1.</translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation>O plano mantém a senha padrão do administrador, admin</translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation>O user-mgt.xml contém a senha padrão do administrador, admin, em %1</translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation>Qualquer pessoa pode fazer login com ela, a menos que tenha sido alterada após a primeira inicialização.</translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation>Altere-a no console de gerenciamento, em Configure, Users and Roles, Change My Password</translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation>Uma linha em Nomes de host não tem nome</translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation>%1 aparece duas vezes em Nomes de host</translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation>%1 não é um número de dias válido</translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation>Os servidores excluiriam todos os eventos.</translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation>Os eventos podem ser excluídos antes de serem resumidos</translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation>Com um dia, o expurgo da meia-noite exclui todos os eventos do dia que acabou de terminar.</translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation>Manter os eventos por dois dias</translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation>O expurgo também exclui os resultados antigos dos seus scripts Spark</translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation>Ele se aplica a todas as tabelas, a menos que o analytics-config.xml liste outras.</translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation>Para manter os resultados, liste somente as tabelas de eventos em purge-include-tables no analytics-config.xml</translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation>O nó de commit precisa de um usuário com acesso de gravação.</translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation>Escolha o nó de commit</translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation>Tornar %1 o nó de commit</translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation>Este receptor não repassa mais seus eventos a %1. Enquanto ele estiver em standby, esses eventos são perdidos</translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 ficaria sem os repositórios de usuários de %2 (%3). Escolha o nó do qual ele recebe as configurações (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation>Este certificado foi emitido por uma autoridade certificadora. Solicite um novo para a mesma chave com keytool -certreq e importe-o com keytool -importcert</translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation>Solicite um novo certificado com a mesma chave, usando keytool -certreq</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>administrador</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation>Um pooler como o PgBouncer compartilha prepared statements entre os clientes, por isso há perda de eventos</translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation>Adicione o parâmetro de URL prepareThreshold=0 e implante</translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation>O MySQL recusa as gravações do servidor, porque seu binlog_format é STATEMENT</translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation>A replicação em grupo do MySQL recusa gravações em tabelas MyISAM e em tabelas sem chave primária</translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation>O PgBouncer recusa um parâmetro que o driver JDBC envia ao se conectar</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation>Defina binlog_format como ROW ou MIXED em my.cnf. Reinicie o MySQL e depois o servidor</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation>Defina eventStore/innoDb como true no plano e implante</translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation>O servidor de banco de dados recusa tabelas sem chave primária</translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation>O servidor de banco de dados recusa as tabelas MyISAM de um armazenamento de registros</translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault keeps working.</source>
        <translation>O certificado foi renovado. A chave é a mesma, por isso o Secure Vault continua funcionando.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers that trust the previous certificate also accept this one.</source>
        <translation>Os publicadores da WSO2 que confiam no certificado anterior também aceitam este.</translation>
    </message>
    <message>
        <source>Publishers must import the new certificate before you deploy it.</source>
        <translation>Os publicadores devem importar o novo certificado antes que você o implante.</translation>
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
        <translation>Mantenha todos os endereços em um único par de chaves { }, porque com dois pares cada evento é contado duas vezes. Envie eventos somente para receptores. Os outros nós também confirmam o recebimento dos eventos, mas depois os descartam.</translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their management consoles redirect to port 443, so allow the IP addresses of your administrators where the comment in the configuration shows it.</source>
        <translation>Isso publica os dashboards, mas não o console de gerenciamento. Os nós de dashboard também se conectam a %1, por isso devem resolver esse nome para o balanceador de carga e confiar no certificado dele. Os consoles de gerenciamento desses nós redirecionam para a porta 443; portanto, libere os endereços IP dos seus administradores no ponto indicado pelo comentário na configuração.</translation>
    </message>
    <message>
        <source>Alternative: load balance the dashboards with HAProxy</source>
        <translation>Alternativa: balancear a carga dos dashboards com o HAProxy</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>%1 is one or more allowed values, and %2 is the last one.</extracomment>
        <translation>%1 ou %2</translation>
    </message>
    <message>
        <source>P&amp;ublic name</source>
        <translation>Nome pú&amp;blico</translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>%n region server está em execução</numerusform>
            <numerusform>%n region servers estão em execução</numerusform>
        </translation>
    </message>
    <message>
        <source>Not tested: the URL is missing or invalid</source>
        <translation>Não testado: a URL está ausente ou é inválida</translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n dica</numerusform>
            <numerusform>%n dicas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n banco de dados</numerusform>
            <numerusform>%n bancos de dados</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts a risk without a question. The names are: %1</source>
        <translation>Aceita um risco sem perguntar. Os nomes são: %1</translation>
    </message>
    <message>
        <source>All changes were made, but the cluster is not working.</source>
        <translation>Todas as alterações foram feitas, mas o cluster não está funcionando.</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts can fail after a restart; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Os scripts do Spark podem falhar após uma reinicialização; para evitar isso, adicione esta linha a spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>Spark can hang on a host with few cores; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>O Spark pode travar em um host com poucos núcleos; para evitar isso, adicione esta linha a spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>starts, and fills the Subversion repository; this can take several minutes</source>
        <translation>inicia e preenche o repositório Subversion; isso pode levar vários minutos</translation>
    </message>
    <message>
        <source>it needed a second start, because it kept waiting for the other task servers</source>
        <translation>precisou de uma segunda inicialização, pois continuava aguardando os outros servidores de tarefas</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries?</source>
        <translation>Excluir os dashboards e as configurações dos registros locais?</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries</source>
        <translation>Excluir os dashboards e as configurações dos registros locais</translation>
    </message>
    <message>
        <source>A server would run as root, so anyone who can deploy a script to it controls its host. To avoid this, let another user own the installation folder and run the server.</source>
        <translation>Um servidor seria executado como root, então qualquer pessoa que possa implantar um script nele controlaria o host. Para evitar isso, faça com que outro usuário seja o proprietário da pasta de instalação e execute o servidor.</translation>
    </message>
    <message>
        <source>Run servers as root?</source>
        <translation>Executar os servidores como root?</translation>
    </message>
    <message>
        <source>Run servers as root</source>
        <translation>Executar os servidores como root</translation>
    </message>
    <message>
        <source>Enter a user name of letters, digits, periods, underscores and hyphens, without a leading hyphen</source>
        <translation>Informe um nome de usuário com letras, dígitos, pontos, sublinhados e hifens, sem hífen inicial</translation>
    </message>
    <message>
        <source>Choose a key file whose path has only printable characters</source>
        <translation>Escolha um arquivo de chave cujo caminho tenha apenas caracteres imprimíveis</translation>
    </message>
    <message>
        <source>Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, periods, underscores and hyphens. Separate several jump hosts with commas</source>
        <translation>Informe o jump host como HOST ou USER@HOST:PORT, com nomes formados por letras, dígitos, pontos, sublinhados e hifens. Separe vários jump hosts com vírgulas</translation>
    </message>
    <message>
        <source>Enter the IP address or the host name of the node</source>
        <translation>Informe o endereço IP ou o nome do host do nó</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and this computer cannot read any certificate from %1</source>
        <translation>A senha não foi enviada, pois a URL JDBC exige um servidor verificado e este computador não consegue ler nenhum certificado de %1</translation>
    </message>
    <message>
        <source>Copy the certificate of the server&apos;s authority (CA) to this computer as a PEM or JKS file, and set the environment variable %1 to its path</source>
        <translation>Copie o certificado da autoridade certificadora (CA) do servidor para este computador como arquivo PEM ou JKS e defina a variável de ambiente %1 com o caminho dele</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and its TLS versions</source>
        <translation>Verifique o certificado e as versões de TLS do servidor</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and the certificate of %1 was rejected: %2</source>
        <translation>A senha não foi enviada, pois a URL JDBC exige um servidor verificado e o certificado de %1 foi rejeitado: %2</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that the plan has the host name of its certificate. For a private authority (CA), set the environment variable %1 to a PEM or JKS file with its root certificate</source>
        <translation>Confirme que este é o seu servidor e que o plano tem o nome de host do certificado dele. Para uma autoridade certificadora (CA) privada, defina a variável de ambiente %1 com um arquivo PEM ou JKS que contenha o certificado raiz dela</translation>
    </message>
    <message>
        <source>Encrypted with %1; this computer has verified the certificate</source>
        <translation>Criptografada com %1; este computador verificou o certificado</translation>
    </message>
    <message>
        <source>%2 now presents another certificate than the verified one. The password of %1 was not sent</source>
        <translation>%2 agora apresenta um certificado diferente do verificado. A senha de %1 não foi enviada</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that its address leads to only one server</source>
        <translation>Confirme que este é o seu servidor e que o endereço dele leva a um único servidor</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 não iniciou: %2</translation>
    </message>
    <message>
        <source>Its log is %1</source>
        <translation>O log dele é %1</translation>
    </message>
    <message>
        <source>MariaDB has ended; its log is %1</source>
        <translation>O MariaDB foi encerrado; o log dele é %1</translation>
    </message>
    <message>
        <source>The Subversion server has ended; its log is %1</source>
        <translation>O servidor Subversion foi encerrado; o log dele é %1</translation>
    </message>
    <message>
        <source>node.sh has ended without giving a reason</source>
        <translation>node.sh foi encerrado sem informar o motivo</translation>
    </message>
    <message>
        <source>%1 has run before: its dashboards will not appear in the shared registry</source>
        <translation>%1 já foi executado antes: seus dashboards não aparecerão no registro compartilhado</translation>
    </message>
    <message>
        <source>The server has stored its dashboards and some settings in its local registry. They are not copied.</source>
        <translation>O servidor armazenou seus dashboards e algumas configurações no registro local. Eles não são copiados.</translation>
    </message>
    <message>
        <source>Harmless: a web application was deployed again, and one of its threads still runs</source>
        <translation>Inofensivo: uma aplicação web foi implantada novamente, e uma de suas threads ainda está em execução</translation>
    </message>
    <message>
        <source>Harmless: the server creates an HBase table when it first writes to it</source>
        <translation>Inofensivo: o servidor cria uma tabela do HBase quando grava nela pela primeira vez</translation>
    </message>
    <message>
        <source>Set the earlier path in the plan again, then deploy</source>
        <translation>Defina novamente o caminho anterior no plano e implante</translation>
    </message>
    <message>
        <source>Spark could not create the folder of an executor</source>
        <translation>O Spark não conseguiu criar a pasta de um executor</translation>
    </message>
    <message>
        <source>Spark&apos;s executors cannot find the configuration, so every script fails</source>
        <translation>Os executores do Spark não encontram a configuração, por isso todos os scripts falham</translation>
    </message>
    <message>
        <source>The server keeps the earlier target of a registry mount, and ignores the new one</source>
        <translation>O servidor mantém o destino anterior de uma montagem do registro e ignora o novo</translation>
    </message>
    <message>
        <source>This is common just after a restart, and other executors do the work. If it continues, let the server&apos;s user write to the folder &quot;work&quot;</source>
        <translation>Isso é comum logo após uma reinicialização, e outros executores fazem o trabalho. Se continuar, permita que o usuário do servidor grave na pasta &quot;work&quot;</translation>
    </message>
    <message>
        <source>This node&apos;s own folders conflict with those in Subversion, so it gets no applications</source>
        <translation>As pastas do próprio nó estão em conflito com as do Subversion, por isso ele não recebe aplicações</translation>
    </message>
    <message>
        <source>Nodes that have run keep the path %1</source>
        <translation>Os nós que já foram executados mantêm o caminho %1</translation>
    </message>
    <message>
        <source>They ignore the new path, so they would not share their settings and dashboards with a new node.</source>
        <translation>Eles ignoram o novo caminho, por isso não compartilhariam suas configurações e painéis com um novo nó.</translation>
    </message>
    <message>
        <source>%1 commits and is not a well-known member</source>
        <translation>%1 faz commit e não é um membro conhecido (WKA)</translation>
    </message>
    <message>
        <source>It cannot start alone. In a new cluster, the nodes that start before its first commit may get no applications.</source>
        <translation>Ele não pode iniciar sozinho. Em um cluster novo, os nós que iniciarem antes do primeiro commit dele podem ficar sem aplicações.</translation>
    </message>
    <message>
        <source>Make all nodes well-known members</source>
        <translation>Tornar todos os nós membros conhecidos (WKA)</translation>
    </message>
    <message>
        <source>Only installs the files into folders on this computer. It checks no host, starts no server, and changes nothing outside the folders</source>
        <translation>Apenas instala os arquivos em pastas deste computador. Não verifica nenhum host, não inicia nenhum servidor e não altera nada fora das pastas</translation>
    </message>
    <message>
        <source>Stop these servers?</source>
        <translation>Parar estes servidores?</translation>
    </message>
    <message>
        <source>Restart these servers, one after another?</source>
        <translation>Reiniciar estes servidores, um após o outro?</translation>
    </message>
    <message>
        <source>Starts the stopped servers in the start order</source>
        <translation>Inicia os servidores parados na ordem de inicialização</translation>
    </message>
    <message>
        <source>It changes no files. A host that cannot be reached does not keep the other servers from starting. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Não altera nenhum arquivo. Um host inacessível não impede que os outros servidores iniciem. Código de saída 1: um nó falhou ou o cluster não funciona depois.</translation>
    </message>
    <message>
        <source>Stops the servers in the reverse of the start order</source>
        <translation>Para os servidores na ordem inversa à de inicialização</translation>
    </message>
    <message>
        <source>It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed.</source>
        <translation>Primeiro pergunta. Sem um terminal, requer --yes. Código de saída 1: um nó falhou.</translation>
    </message>
    <message>
        <source>Only restores the files in folders on this computer, and stops or starts no server</source>
        <translation>Apenas restaura os arquivos em pastas deste computador, sem parar nem iniciar nenhum servidor</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>reinicia</translation>
    </message>
    <message>
        <source>has its previous files again</source>
        <translation>voltou a ter seus arquivos anteriores</translation>
    </message>
    <message>
        <source>Start that node first</source>
        <translation>Inicie esse nó primeiro</translation>
    </message>
    <message>
        <source>gets the product pack</source>
        <translation>recebe o pacote do produto</translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>recebe %n arquivo alterado em %1</numerusform>
            <numerusform>recebe %n arquivos alterados em %1</numerusform>
        </translation>
    </message>
    <message>
        <source>gets another start command</source>
        <translation>recebe outro comando de inicialização</translation>
    </message>
    <message>
        <source>Its server is running, and reads the changed files when it restarts</source>
        <translation>O servidor dele está em execução e lerá os arquivos alterados ao reiniciar</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Uma implantação anterior foi interrompida</translation>
    </message>
    <message>
        <source>Deploy again, or undo that deployment</source>
        <translation>Implante novamente ou desfaça essa implantação</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>está atualizado</translation>
    </message>
    <message>
        <source>Deploy the plan first</source>
        <translation>Implante o plano primeiro</translation>
    </message>
    <message>
        <source>is already running</source>
        <translation>já está em execução</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>já está parado</translation>
    </message>
    <message>
        <source>%1 is not a valid time limit</source>
        <translation>%1 não é um limite de tempo válido</translation>
    </message>
    <message>
        <source>The time limit is a number of seconds from 1 to 86400.</source>
        <translation>O limite de tempo é um número de segundos de 1 a 86400.</translation>
    </message>
    <message>
        <source>Use the default time limit</source>
        <translation>Usar o limite de tempo padrão</translation>
    </message>
    <message>
        <source>The Java folder &quot;%1&quot; is not a full path</source>
        <translation>A pasta do Java &quot;%1&quot; não é um caminho completo</translation>
    </message>
    <message>
        <source>The server is started from another folder.</source>
        <translation>O servidor é iniciado a partir de outra pasta.</translation>
    </message>
    <message>
        <source>The program %1 failed to start: %2</source>
        <translation>O programa %1 falhou ao iniciar: %2</translation>
    </message>
    <message>
        <source>The folder /var/tmp of the host is too small for the files that are sent</source>
        <translation>A pasta /var/tmp do host é pequena demais para os arquivos enviados</translation>
    </message>
    <message>
        <source>Free some space there, or remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>Libere espaço nela ou remova a opção requiretty do arquivo sudoers do host</translation>
    </message>
    <message>
        <source>Enter the password, or supply it as the secret ssh.password</source>
        <translation>Informe a senha ou forneça-a como o segredo ssh.password</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections. With --local, it checks this computer</source>
        <translation>Apenas verifica os nós: Java, espaço em disco, relógio, nomes de host, portas, limites e conexões. Com --local, verifica este computador</translation>
    </message>
    <message>
        <source>has no installation folder on this computer</source>
        <translation>não tem nenhuma pasta de instalação neste computador</translation>
    </message>
    <message>
        <source>contains the unchanged product pack</source>
        <translation>contém o pacote do produto sem alterações</translation>
    </message>
    <message>
        <source>is a symbolic link; use a product pack without links, or unpack it on the nodes yourself</source>
        <translation>é um link simbólico; use um pacote do produto sem links ou descompacte-o você mesmo nos nós</translation>
    </message>
    <message>
        <source>Compared with the nodes.</source>
        <translation>Comparado com os nós.</translation>
    </message>
    <message>
        <source>The nodes were not compared. To compare the plan with the files on this computer, use --offline.</source>
        <translation>Os nós não foram comparados. Para comparar o plano com os arquivos neste computador, use --offline.</translation>
    </message>
    <message>
        <source>Does not ask the nodes</source>
        <translation>Não consulta os nós</translation>
    </message>
    <message>
        <source>Fetched the keystore from %1. Keep it private, and back it up.</source>
        <translation>O keystore foi obtido de %1. Mantenha-o em sigilo e faça backup dele.</translation>
    </message>
    <message>
        <source>Its password could not be read from carbon.xml.</source>
        <translation>Não foi possível ler a senha dele em carbon.xml.</translation>
    </message>
    <message>
        <source>Its password was saved in %1.</source>
        <translation>A senha dele foi salva em %1.</translation>
    </message>
    <message>
        <source>--user, --owner and --new-keys can only be used with --from-nodes</source>
        <translation>--user, --owner e --new-keys só podem ser usados com --from-nodes</translation>
    </message>
    <message>
        <source>Sign in there, to see whether a node must be removed?</source>
        <translation>Fazer login lá para ver se algum nó precisa ser removido?</translation>
    </message>
    <message>
        <source>The options --user and --owner were saved in %1, so later commands do not need them.</source>
        <translation>As opções --user e --owner foram salvas em %1, por isso os próximos comandos não precisam delas.</translation>
    </message>
    <message>
        <source>The options --user and --owner were not saved in the plan: %1</source>
        <translation>As opções --user e --owner não foram salvas no plano: %1</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>Nenhuma implantação a desfazer</translation>
    </message>
    <message>
        <source>Only lists the deployments that can be undone, or the backups in folders</source>
        <translation>Apenas lista as implantações que podem ser desfeitas ou os backups nas pastas</translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1. For folders, the keys are: %2</source>
        <translation>Com --list: exibe um array JSON de objetos com estas chaves: %1. Para pastas, as chaves são: %2</translation>
    </message>
    <message>
        <source>Several servers run in the installation folder, as the processes %1</source>
        <translation>Há vários servidores em execução na pasta de instalação, como os processos %1</translation>
    </message>
    <message>
        <source>Restart the node, which stops all of them and starts one</source>
        <translation>Reinicie o nó, o que para todos eles e inicia um</translation>
    </message>
    <message>
        <source>The server runs outside its systemd unit %1, so systemd neither stops it nor restarts it after a crash</source>
        <translation>O servidor é executado fora da sua unidade do systemd %1, por isso o systemd não o para nem o reinicia após uma falha</translation>
    </message>
    <message>
        <source>Restart the node with DAS Setup, which starts it through the unit</source>
        <translation>Reinicie o nó com o DAS Setup, que o inicia por meio da unidade</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, so it is unknown which one the cluster should have. Copy the right keystore by hand</source>
        <translation>%1 e %2 têm chaves diferentes, por isso não se sabe qual delas o cluster deve ter. Copie o keystore correto manualmente</translation>
    </message>
    <message>
        <source>testing the database password</source>
        <translation>testando a senha do banco de dados</translation>
    </message>
    <message>
        <source>According to one host, the cluster has nodes that are not in the plan: %1.</source>
        <translation>Segundo um host, o cluster tem nós que não estão no plano: %1.</translation>
    </message>
    <message>
        <source>The plan has no keystore, so the nodes keep their key.</source>
        <translation>O plano não tem keystore, por isso os nós mantêm sua chave.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer, so the nodes keep their key.</source>
        <translation>O keystore não está neste computador, por isso os nós mantêm sua chave.</translation>
    </message>
    <message>
        <source>The nodes keep their certificate, which is newer than the one in the plan&apos;s keystore.</source>
        <translation>Os nós mantêm seu certificado, que é mais recente que o do keystore do plano.</translation>
    </message>
    <message>
        <source>The deployment needs these passwords: %1.</source>
        <translation>A implantação precisa destas senhas: %1.</translation>
    </message>
    <message>
        <source>%1 gets the settings, the passwords, the key and the jars of %2.</source>
        <translation>%1 recebe as configurações, as senhas, a chave e os jars de %2.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1, por %2</translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack. The nodes were not asked.</source>
        <translation>Comparado com os arquivos originais do pacote do produto. Os nós não foram consultados.</translation>
    </message>
    <message>
        <source>Failed on %1</source>
        <translation>Falha em %1</translation>
    </message>
    <message>
        <source>These nodes have their new files: %1. Deploy again to resume, or undo the deployment.</source>
        <translation>Estes nós estão com os novos arquivos: %1. Implante de novo para retomar ou desfaça a implantação.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n nó restaurado</numerusform>
            <numerusform>%n nós restaurados</numerusform>
        </translation>
    </message>
    <message>
        <source>The folders are up to date</source>
        <translation>As pastas estão atualizadas</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>%n nó configurado</numerusform>
            <numerusform>%n nós configurados</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept in each folder. No server was started.</source>
        <translation>Um backup é mantido em cada pasta. Nenhum servidor foi iniciado.</translation>
    </message>
    <message>
        <source>The server is running</source>
        <translation>O servidor está em execução</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>Os logs não mostram se %n nó ingressou.</numerusform>
            <numerusform>Os logs não mostram se %n nós ingressaram.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n nó está pronto</numerusform>
            <numerusform>%n nós estão prontos</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>Nada foi alterado</translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>%n servidor foi parado</numerusform>
            <numerusform>%n servidores foram parados</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped before the end</source>
        <translation>Interrompido antes do fim</translation>
    </message>
    <message>
        <source>Running servers keep running. To resume, start the same operation again.</source>
        <translation>Os servidores em execução continuam funcionando. Para retomar, inicie a mesma operação de novo.</translation>
    </message>
    <message>
        <source>%1 is a new node, and needs the product pack, which is missing: %2</source>
        <translation>%1 é um nó novo e precisa do pacote do produto, que está ausente: %2</translation>
    </message>
    <message>
        <source>It belongs to another cluster</source>
        <translation>Ele pertence a outro cluster</translation>
    </message>
    <message>
        <source>The administrator&apos;s password changes.</source>
        <translation>A senha do administrador será alterada.</translation>
    </message>
    <message>
        <source>The keystore password changes.</source>
        <translation>A senha do keystore será alterada.</translation>
    </message>
    <message>
        <source>The Subversion password changes.</source>
        <translation>A senha do Subversion será alterada.</translation>
    </message>
    <message>
        <source>The database password changes.</source>
        <translation>A senha do banco de dados será alterada.</translation>
    </message>
    <message>
        <source>This undoes the deployment of %1.</source>
        <translation>Isto desfaz a implantação de %1.</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Última implantação: %1.</translation>
    </message>
    <message>
        <source>Edited on %1 since the last deployment: %2</source>
        <translation>Editado em %1 desde a última implantação: %2</translation>
    </message>
    <message>
        <source>Deploy these changes, and restart the servers one after another?</source>
        <translation>Implantar estas alterações e reiniciar os servidores um após o outro?</translation>
    </message>
    <message>
        <source>Deploy these changes?</source>
        <translation>Implantar estas alterações?</translation>
    </message>
    <message>
        <source>Undo this deployment?</source>
        <translation>Desfazer esta implantação?</translation>
    </message>
    <message>
        <source>Take the node away from the other cluster?</source>
        <translation>Retirar o nó do outro cluster?</translation>
    </message>
    <message>
        <source>Take nodes away from another cluster</source>
        <translation>Retirar nós de outro cluster</translation>
    </message>
    <message>
        <source>Replace the key of the nodes?</source>
        <translation>Substituir a chave dos nós?</translation>
    </message>
    <message>
        <source>Replace the key of the nodes</source>
        <translation>Substituir a chave dos nós</translation>
    </message>
    <message>
        <source>is not in the plan, and was not contacted, because only one host lists it. If its server still runs, it must be stopped</source>
        <translation>não está no plano e não foi contatado, pois apenas um host o lista. Se o servidor dele ainda estiver em execução, é preciso pará-lo</translation>
    </message>
    <message>
        <source>Remove it from the plan</source>
        <translation>Remova-o do plano</translation>
    </message>
    <message>
        <source>The cluster was deployed through the jump host %1</source>
        <translation>O cluster foi implantado por meio do jump host %1</translation>
    </message>
    <message>
        <source>The files of the nodes do not match the plan that they have stored</source>
        <translation>Os arquivos dos nós não correspondem ao plano armazenado neles</translation>
    </message>
    <message>
        <source>The imported plan has the values of the files.</source>
        <translation>O plano importado tem os valores dos arquivos.</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produto</translation>
    </message>
    <message>
        <source>Deployment pattern</source>
        <translation>Modelo de implantação</translation>
    </message>
    <message>
        <source>Database server</source>
        <translation>Servidor de banco de dados</translation>
    </message>
    <message>
        <source>Database host</source>
        <translation>Host do banco de dados</translation>
    </message>
    <message>
        <source>Database port</source>
        <translation>Porta do banco de dados</translation>
    </message>
    <message>
        <source>Database user</source>
        <translation>Usuário do banco de dados</translation>
    </message>
    <message>
        <source>URL parameters</source>
        <translation>Parâmetros da URL</translation>
    </message>
    <message>
        <source>JDBC driver class</source>
        <translation>Classe do driver JDBC</translation>
    </message>
    <message>
        <source>Oracle service</source>
        <translation>Serviço do Oracle</translation>
    </message>
    <message>
        <source>Oracle SID</source>
        <translation>SID do Oracle</translation>
    </message>
    <message>
        <source>SQL Server instance</source>
        <translation>Instância do SQL Server</translation>
    </message>
    <message>
        <source>Embedded database</source>
        <translation>Banco de dados embutido</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>Path of the config registry</source>
        <translation>Caminho do registro de configuração</translation>
    </message>
    <message>
        <source>Registry mount</source>
        <translation>Montagem do registro</translation>
    </message>
    <message>
        <source>ZooKeeper hosts</source>
        <translation>Hosts do ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper port</source>
        <translation>Porta do ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper path of HBase</source>
        <translation>Caminho do HBase no ZooKeeper</translation>
    </message>
    <message>
        <source>HDFS data folder</source>
        <translation>Pasta de dados do HDFS</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Sincronizador de implantação</translation>
    </message>
    <message>
        <source>Subversion URL</source>
        <translation>URL do Subversion</translation>
    </message>
    <message>
        <source>Subversion user</source>
        <translation>Usuário do Subversion</translation>
    </message>
    <message>
        <source>Well-known members</source>
        <translation>Membros conhecidos (WKA)</translation>
    </message>
    <message>
        <source>Membership scheme</source>
        <translation>Esquema de associação</translation>
    </message>
    <message>
        <source>Java folder</source>
        <translation>Pasta do Java</translation>
    </message>
    <message>
        <source>External Spark master</source>
        <translation>Master externo do Spark</translation>
    </message>
    <message>
        <source>Symbolic link for Spark</source>
        <translation>Link simbólico para o Spark</translation>
    </message>
    <message>
        <source>systemd service</source>
        <translation>Serviço do systemd</translation>
    </message>
    <message>
        <source>Names in the hosts file</source>
        <translation>Nomes no arquivo hosts</translation>
    </message>
    <message>
        <source>on</source>
        <translation>ativado</translation>
    </message>
    <message>
        <source>off</source>
        <translation>desativado</translation>
    </message>
    <message>
        <source>Local registry</source>
        <translation>Registro local</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Nó %1</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>não definido</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1: %2 → %3</translation>
    </message>
    <message>
        <source>The new database password was not written: %1</source>
        <translation>A nova senha do banco de dados não foi gravada: %1</translation>
    </message>
    <message>
        <source>This computer could not test the new database password.</source>
        <translation>Este computador não conseguiu testar a nova senha do banco de dados.</translation>
    </message>
    <message>
        <source>Enter the administrator password that the cluster has</source>
        <translation>Informe a senha atual do administrador do cluster</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Informe a senha do keystore</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Informe a senha do %1</translation>
    </message>
    <message>
        <source>Failed on this computer</source>
        <translation>Falha neste computador</translation>
    </message>
    <message>
        <source>Sign in to hosts that are not in the plan?</source>
        <translation>Fazer login em hosts que não estão no plano?</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Entrar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Outra implantação não foi concluída: %1</translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation>Continue somente se ninguém mais estiver implantando nestes nós agora.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>Continuar &amp;mesmo assim</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Continuar</translation>
    </message>
    <message>
        <source>Nothing was changed, because a password was not entered.</source>
        <translation>Nada foi alterado, pois uma senha não foi informada.</translation>
    </message>
    <message>
        <source>The plan was not changed. If it has the undone settings, deploying it brings them back.</source>
        <translation>O plano não foi alterado. Se ele contém as configurações desfeitas, implantá-lo as traz de volta.</translation>
    </message>
    <message>
        <source>No server is running. The deployment starts them.</source>
        <translation>Nenhum servidor está em execução. A implantação os inicia.</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes of the cluster are not in the plan: %1. Get the current plan, or import it from the nodes</source>
        <translation>Nada foi desfeito porque estes nós do cluster não estão no plano: %1. Obtenha o plano atual ou importe-o dos nós</translation>
    </message>
    <message>
        <source>These nodes of the cluster are not in the plan, and stay as they are: %1.</source>
        <translation>Estes nós do cluster não estão no plano e ficam como estão: %1.</translation>
    </message>
    <message>
        <source>It does not have the settings of the cluster</source>
        <translation>Ele não tem as configurações do cluster</translation>
    </message>
    <message>
        <source>stops and leaves the cluster; the passwords and the key that DAS Setup wrote are deleted</source>
        <translation>para e sai do cluster; as senhas e a chave que o DAS Setup gravou são excluídas</translation>
    </message>
    <message>
        <source>Prints a JSON object with these keys: %1</source>
        <translation>Exibe um objeto JSON com estas chaves: %1</translation>
    </message>
    <message>
        <source>Split brain: the nodes form separate clusters (%1)</source>
        <translation>Split brain: os nós formam clusters separados (%1)</translation>
    </message>
    <message>
        <source>Spark has stopped</source>
        <translation>O Spark parou</translation>
    </message>
    <message>
        <source>Responds</source>
        <translation>Responde</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>Parte fora do ar</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Fora do ar</translation>
    </message>
    <message>
        <source>Start failed</source>
        <translation>Falha ao iniciar</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>Com falha</translation>
    </message>
    <message>
        <source>The Spark query has failed (HTTP status %1): %2</source>
        <translation>A consulta do Spark falhou (status HTTP %1): %2</translation>
    </message>
    <message>
        <source>Read the log of the analyzer that leads Spark</source>
        <translation>Leia o log do analisador que é líder do Spark</translation>
    </message>
    <message>
        <source>Java has written the heap dump %1</source>
        <translation>O Java gravou o dump de heap %1</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy. Move the dump away, because Java does not replace it</source>
        <translation>Aumente o heap deste nó no plano e implante. Mova o dump para outro local, pois o Java não o substitui</translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>Pelo menos %n evento entre %1 e %2: &quot;%3&quot;</numerusform>
            <numerusform>Pelo menos %n eventos entre %1 e %2: &quot;%3&quot;</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is left to do. The events arrived during the start, and the stream is there now</source>
        <translation>Não é preciso fazer mais nada. Os eventos chegaram durante a inicialização, e o stream já existe</translation>
    </message>
    <message>
        <source>Nothing is left to do. The stream is there now</source>
        <translation>Não é preciso fazer mais nada. O stream já existe</translation>
    </message>
    <message>
        <source>Searches through this node miss events, because it has no owner for %1 of %2 index shards</source>
        <translation>As pesquisas por meio deste nó omitem eventos, pois ele não tem proprietário para %1 de %2 shards do índice</translation>
    </message>
    <message>
        <source>It has rejoined the cluster at %1 after a split brain, but not the groups for searches and Spark</source>
        <translation>Reingressou no cluster em %1 após um split brain, mas não nos grupos de pesquisas e do Spark</translation>
    </message>
    <message>
        <source>Its Spark client competes with that of the leader %1, so queries can hang</source>
        <translation>Seu cliente do Spark concorre com o do líder %1, por isso as consultas podem travar</translation>
    </message>
    <message>
        <source>Restart the standby receiver</source>
        <translation>Reinicie o receptor standby</translation>
    </message>
    <message>
        <source>The standby loses all events that it gets, because it has not passed them to %1 since %2</source>
        <translation>O standby perde todos os eventos que recebe, pois não os repassa para %1 desde %2</translation>
    </message>
    <message>
        <source>The events that the standby got from %1 to %2 were lost. The log does not show their number</source>
        <translation>Os eventos que o standby recebeu entre %1 e %2 foram perdidos. O log não mostra quantos</translation>
    </message>
    <message>
        <source>Events may have been lost from the failure of the active receiver until this one took over at %1</source>
        <translation>Eventos podem ter sido perdidos desde a falha do receptor ativo até este nó assumir em %1</translation>
    </message>
    <message>
        <source>With this plan, a failover takes up to about %1 s. The log does not show the number of events</source>
        <translation>Com este plano, um failover leva até cerca de %1 s. O log não mostra o número de eventos</translation>
    </message>
    <message>
        <source>The start has failed, and the server does not try again until it is restarted</source>
        <translation>A inicialização falhou, e o servidor não tenta de novo até ser reiniciado</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 está fora do ar</translation>
    </message>
    <message>
        <source>%1 is down at %2</source>
        <translation>%1 está fora do ar em %2</translation>
    </message>
    <message>
        <source>%1 responds to other nodes, but not to this one</source>
        <translation>%1 responde a outros nós, mas não a este</translation>
    </message>
    <message>
        <source>It is unknown whether %1 works</source>
        <translation>Não se sabe se %1 funciona</translation>
    </message>
    <message>
        <source>No analyzer was seen running</source>
        <translation>Nenhum analisador foi visto em execução</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Inicie os analisadores</translation>
    </message>
    <message>
        <source>Reading the event with Spark</source>
        <translation>Lendo o evento com o Spark</translation>
    </message>
    <message>
        <source>A Spark query returns the event</source>
        <translation>Uma consulta do Spark retorna o evento</translation>
    </message>
    <message>
        <source>The event is stored, but a Spark query does not return it</source>
        <translation>O evento está armazenado, mas uma consulta do Spark não o retorna</translation>
    </message>
    <message>
        <source>No test event was sent: %1</source>
        <translation>Nenhum evento de teste foi enviado: %1</translation>
    </message>
    <message>
        <source>The test event that was sent to %1 was not stored</source>
        <translation>O evento de teste enviado para %1 não foi armazenado</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Serviços</translation>
    </message>
    <message>
        <source>Spark query</source>
        <translation>Consulta do Spark</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>Recepção</translation>
    </message>
    <message>
        <source>Storing</source>
        <translation>Armazenamento</translation>
    </message>
    <message>
        <source>Events are not being stored.</source>
        <translation>Os eventos não estão sendo armazenados.</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>Pesquisa</translation>
    </message>
    <message>
        <source>Searches miss events.</source>
        <translation>As pesquisas omitem eventos.</translation>
    </message>
    <message>
        <source>Summaries</source>
        <translation>Resumos</translation>
    </message>
    <message>
        <source>Summaries are not being updated.</source>
        <translation>Os resumos não estão sendo atualizados.</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>Dashboards</translation>
    </message>
    <message>
        <source>Dashboards are not working.</source>
        <translation>Os dashboards não estão funcionando.</translation>
    </message>
    <message>
        <source>This product pack has no portal</source>
        <translation>Este pacote do produto não tem portal</translation>
    </message>
    <message>
        <source>The services were not asked</source>
        <translation>Os serviços não foram consultados</translation>
    </message>
    <message>
        <source>restarts, because its start has failed</source>
        <translation>reinicia, pois sua inicialização falhou</translation>
    </message>
    <message>
        <source>After a start, wait until the DataNodes have reported. If safe mode was entered by hand, run: hdfs dfsadmin -safemode leave</source>
        <translation>Após uma inicialização, aguarde os DataNodes se reportarem. Se o modo de segurança foi ativado manualmente, execute: hdfs dfsadmin -safemode leave</translation>
    </message>
    <message>
        <source>Check that the database user may connect from that host</source>
        <translation>Verifique se o usuário do banco de dados pode se conectar a partir desse host</translation>
    </message>
    <message>
        <source>The server responds with the HTTP status %1</source>
        <translation>O servidor responde com o status HTTP %1</translation>
    </message>
    <message>
        <source>Start ZooKeeper. Then check HBase, whose servers stop after a long outage of the quorum</source>
        <translation>Inicie o ZooKeeper. Depois verifique o HBase, cujos servidores param após uma longa queda do quórum</translation>
    </message>
    <message>
        <source>Start that server. If it runs, check its load, its address and the firewall</source>
        <translation>Inicie esse servidor. Se estiver em execução, verifique a carga, o endereço e o firewall</translation>
    </message>
    <message>
        <source>HBase region server</source>
        <translation>Region server do HBase</translation>
    </message>
    <message>
        <source>No running region server has the catalog of HBase</source>
        <translation>Nenhum region server em execução tem o catálogo do HBase</translation>
    </message>
    <message>
        <source>Wait until the master has assigned it. If that takes minutes, read the master&apos;s log</source>
        <translation>Aguarde até o master atribuí-lo. Se isso levar minutos, leia o log do master</translation>
    </message>
    <message>
        <source>DAS Setup cannot ask the server of this JDBC URL</source>
        <translation>O DAS Setup não consegue consultar o servidor desta URL JDBC</translation>
    </message>
    <message>
        <source>The plan does not have the host and port of the NameNode (eventStore/hdfs)</source>
        <translation>O plano não tem o host e a porta do NameNode (eventStore/hdfs)</translation>
    </message>
    <message>
        <source>It cannot be found without ZooKeeper</source>
        <translation>Não é possível encontrá-lo sem o ZooKeeper</translation>
    </message>
    <message>
        <source>Asked from %1: %2</source>
        <translation>Consultado a partir de %1: %2</translation>
    </message>
    <message>
        <source>Check the firewall, and whether that host can resolve the server&apos;s name</source>
        <translation>Verifique o firewall e se esse host consegue resolver o nome do servidor</translation>
    </message>
    <message>
        <source>Asked only from this computer: %1</source>
        <translation>Consultado apenas a partir deste computador: %1</translation>
    </message>
    <message>
        <source>To ask it from a node, DAS Setup needs SSH access to a host that has Bash</source>
        <translation>Para consultá-lo a partir de um nó, o DAS Setup precisa de acesso SSH a um host com Bash</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>Sem resposta em %1</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>server</comment>
        <extracomment>%1 is a kind of server, such as MySQL, and %2 is its address.</extracomment>
        <translation>%1 em %2</translation>
    </message>
    <message>
        <source>The connection has timed out</source>
        <translation>O tempo limite da conexão se esgotou</translation>
    </message>
    <message>
        <source>A Spark query has failed</source>
        <translation>Uma consulta do Spark falhou</translation>
    </message>
    <message>
        <source>Check the target that its file in deployment/server/eventpublishers names</source>
        <translation>Verifique o destino indicado no arquivo dele em deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver. Then restart the server</source>
        <translation>Verifique o banco de dados de usuários, seu usuário, as tabelas e o driver. Depois reinicie o servidor</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and try the script in the management console</source>
        <translation>Corrija a causa indicada no log e teste o script no console de gerenciamento</translation>
    </message>
    <message>
        <source>Events of the event publisher %1 were lost, because it could not deliver them</source>
        <translation>Eventos do publicador de eventos %1 foram perdidos, pois ele não conseguiu entregá-los</translation>
    </message>
    <message>
        <source>Events were lost, because the server could not match them to a stream</source>
        <translation>Eventos foram perdidos, pois o servidor não conseguiu associá-los a um stream</translation>
    </message>
    <message>
        <source>Events were lost, because they arrived while their stream %1 was not deployed</source>
        <translation>Eventos foram perdidos, pois chegaram quando seu stream %1 não estava implantado</translation>
    </message>
    <message>
        <source>Events were lost, because this node could not pass them on to the address in this line</source>
        <translation>Eventos foram perdidos, pois este nó não conseguiu repassá-los ao endereço desta linha</translation>
    </message>
    <message>
        <source>Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource</source>
        <translation>Encontre o programa que esgota as portas do host (ss -tanp) ou remova AUTO_SERVER da URL do datasource do H2</translation>
    </message>
    <message>
        <source>Harmless: no browser had a live chart open</source>
        <translation>Inofensivo: nenhum navegador estava com um gráfico em tempo real aberto</translation>
    </message>
    <message>
        <source>Read the cause in and below this line, correct it, then restart the node</source>
        <translation>Leia a causa nesta linha e nas seguintes, corrija-a e reinicie o nó</translation>
    </message>
    <message>
        <source>The Subversion server cannot be reached from the node</source>
        <translation>Não é possível acessar o servidor Subversion a partir do nó</translation>
    </message>
    <message>
        <source>The database server is read-only</source>
        <translation>O servidor de banco de dados é somente leitura</translation>
    </message>
    <message>
        <source>The dispatcher of an event receiver has ended, so its events are lost and its publishers block</source>
        <translation>O dispatcher de um receptor de eventos terminou, por isso seus eventos são perdidos e seus publicadores ficam bloqueados</translation>
    </message>
    <message>
        <source>The embedded H2 database has asked the host for any free port, and got none</source>
        <translation>O banco de dados H2 embutido pediu ao host qualquer porta livre e não obteve nenhuma</translation>
    </message>
    <message>
        <source>The event publisher %1 has lost the connection to its target</source>
        <translation>O publicador de eventos %1 perdeu a conexão com seu destino</translation>
    </message>
    <message>
        <source>The events of the event publisher %1 are lost, because it cannot deliver them</source>
        <translation>Os eventos do publicador de eventos %1 são perdidos, pois ele não consegue entregá-los</translation>
    </message>
    <message>
        <source>The portal could not be deployed</source>
        <translation>Não foi possível implantar o portal</translation>
    </message>
    <message>
        <source>The scheduled script %1 fails, so its summaries are not updated</source>
        <translation>O script agendado %1 falha, por isso seus resumos não são atualizados</translation>
    </message>
    <message>
        <source>A change of the groups for searches and Spark has failed, which can damage their member lists</source>
        <translation>Uma alteração nos grupos de pesquisas e do Spark falhou, o que pode danificar suas listas de membros</translation>
    </message>
    <message>
        <source>Events are refused or dropped.</source>
        <translation>Eventos são recusados ou descartados.</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. A restart of only this node can end the other analyzer</source>
        <translation>Pare todos os nós e depois inicie-os. Reiniciar somente este nó pode encerrar o outro analisador</translation>
    </message>
    <message>
        <source>Spark&apos;s worker has shut the whole server down</source>
        <translation>O worker do Spark encerrou o servidor inteiro</translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation>Inicia o MariaDB e o Subversion em 127.0.0.1, grava DIR/sandbox.dasplan e DIR/secrets.json, cria os bancos de dados e implanta os nós em DIR. Ctrl-C encerra todos os servidores. O mesmo comando os inicia novamente.</translation>
    </message>
    <message>
        <source>The cluster is not observed</source>
        <translation>O cluster não está sendo observado</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>O cluster tem %n erro</numerusform>
            <numerusform>O cluster tem %n erros</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers are starting</source>
        <translation>Os servidores estão iniciando</translation>
    </message>
    <message>
        <source>Not everything could be checked</source>
        <translation>Não foi possível verificar tudo</translation>
    </message>
    <message>
        <source>The cluster works</source>
        <translation>O cluster funciona</translation>
    </message>
    <message>
        <source>The state is not known</source>
        <translation>O estado é desconhecido</translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation>Nenhum problema encontrado</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalhes</translation>
    </message>
    <message>
        <source>Management console</source>
        <translation>Console de gerenciamento</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>Administrador</translation>
    </message>
    <message>
        <source>The user is usually admin. The password is on the Security page.</source>
        <translation>O usuário geralmente é admin. A senha está na página Segurança.</translation>
    </message>
    <message>
        <source>The plan does not set the password. In a new product pack, the user and the password are both admin.</source>
        <translation>O plano não define a senha. Em um novo pacote do produto, tanto o usuário quanto a senha são admin.</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1, %n nó</numerusform>
            <numerusform>%1, %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Its start waits for %1, whose server has ended</source>
        <translation>Sua inicialização aguarda %1, cujo servidor foi encerrado</translation>
    </message>
    <message>
        <source>The cluster was not started yet</source>
        <translation>O cluster ainda não foi iniciado</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>%n nó ainda não foi iniciado</numerusform>
            <numerusform>%n nós ainda não foram iniciados</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Não iniciado</translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>Parar e remover %n nó.</numerusform>
            <numerusform>Parar e remover %n nós.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change files that were edited on the nodes.</source>
        <translation>Alterar arquivos que foram editados nos nós.</translation>
    </message>
    <message>
        <source>The folder of the JDK on the hosts, which contains bin/java. Leave it empty to use the Java of the user who runs the servers.</source>
        <translation>A pasta do JDK nos hosts, que contém bin/java. Deixe em branco para usar o Java do usuário que executa os servidores.</translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation>O usuário que faz login nos hosts. Deixe em branco para usar sua configuração SSH.</translation>
    </message>
    <message>
        <source>SSH port</source>
        <translation>Porta SSH</translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. With 0, your SSH configuration applies.</source>
        <translation>A porta SSH dos hosts. Com 0, vale a sua configuração SSH.</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>Arquivo de chave</translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation>O caminho da sua chave SSH privada. Pode ser relativo ao arquivo do plano. Deixe em branco para usar seu agente e sua configuração SSH.</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Jump host</translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation>O host pelo qual este computador acessa os nós, como admin@gateway:2222. Deixe em branco para usar sua configuração SSH.</translation>
    </message>
    <message>
        <source>Run servers as</source>
        <translation>Executar como</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation>O usuário que é proprietário das pastas de instalação e executa os servidores. O DAS Setup alterna para este usuário com o sudo. Deixe em branco se o usuário SSH for o proprietário das pastas ou for root: nesse caso, cada servidor é executado como o proprietário da sua pasta.</translation>
    </message>
    <message>
        <source>Click &quot;Start and stop&quot;, and choose &quot;Start all&quot;.</source>
        <translation>Clique em “Iniciar e parar” e escolha “Iniciar todos”.</translation>
    </message>
    <message>
        <source>SSH user</source>
        <translation>Usuário SSH</translation>
    </message>
    <message>
        <source>On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers.</source>
        <translation>Em cada nó do ESB, substitua estas propriedades em MessageFlowConfigurationPublisher.xml e MessageFlowStatisticsPublisher.xml. Ambos estão em repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every node of API Manager 1.10, replace or add these elements of &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, and choose APIUsageStatisticsRdbmsClientImpl as &lt;StatisticClientProvider&gt;. In version 1.9, the names begin with BAM instead of DAS. Create the statistics tables with API Manager&apos;s SQL script, and deploy the application from its folder statistics on the cluster.</source>
        <translation>Em cada nó do API Manager 1.10, substitua ou adicione estes elementos de &lt;APIUsageTracking&gt; em repository/conf/api-manager.xml e escolha APIUsageStatisticsRdbmsClientImpl como &lt;StatisticClientProvider&gt;. Na versão 1.9, os nomes começam com BAM em vez de DAS. Crie as tabelas de estatísticas com o script SQL do API Manager e implante no cluster o aplicativo da pasta statistics.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in conf/synapse.properties. Then restart the ESB.</source>
        <translation>Em cada nó do ESB, substitua estas linhas em conf/synapse.properties. Depois reinicie o ESB.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace or add these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml.</source>
        <translation>Em cada nó do API Manager, substitua ou adicione estes elementos de &lt;Analytics&gt; em repository/conf/api-manager.xml.</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these properties in each file IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</source>
        <translation>Em cada nó do Identity Server, substitua estas propriedades em cada arquivo IsAnalytics-Publisher-wso2event-NAME.xml em repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>Em cada nó do ESB, substitua estas linhas em repository/conf/synapse.properties. Depois reinicie o ESB.</translation>
    </message>
    <message>
        <source>Replace ENTER-THE-PASSWORD with the password of the cluster&apos;s user admin, or enter another user who exists there.</source>
        <translation>Substitua ENTER-THE-PASSWORD pela senha do usuário admin do cluster, ou informe outro usuário existente nele.</translation>
    </message>
    <message>
        <source>%1: %2 replaces the file %3 on %4, which holds %5.</source>
        <translation>%1: %2 substitui o arquivo %3 em %4, que contém %5.</translation>
    </message>
    <message>
        <source>%1: %2 replaces %3, whose contents are unknown.</source>
        <translation>%1: %2 substitui %3, cujo conteúdo é desconhecido.</translation>
    </message>
    <message>
        <source>the NameNodes</source>
        <translation>os NameNodes</translation>
    </message>
    <message>
        <source>%1 has only a part of an installation</source>
        <translation>%1 tem apenas parte de uma instalação</translation>
    </message>
    <message>
        <source>What is missing counts as that of the product pack: the jars, the keystores, and %1.</source>
        <translation>O que falta conta como o do pacote do produto: os jars, os keystores e %1.</translation>
    </message>
    <message>
        <source>Before you deploy, enter the node&apos;s installation folder in the plan</source>
        <translation>Antes de implantar, informe no plano a pasta de instalação do nó</translation>
    </message>
    <message>
        <source>NameNodes for failover</source>
        <translation>NameNodes para failover</translation>
    </message>
    <message>
        <source>If HDFS has an active and a standby NameNode, enter both as host:port, separated by a comma. The nodes then follow a failover.</source>
        <translation>Se o HDFS tiver um NameNode ativo e um em espera, informe ambos como host:porta, separados por vírgula. Os nós então acompanham um failover.</translation>
    </message>
    <message>
        <source>A failover time of %1 seconds can lose all events of a failover</source>
        <translation>Um tempo de failover de %1 segundos pode perder todos os eventos do failover</translation>
    </message>
    <message>
        <source>After 30 seconds, publishers send their whole queue to the standby receiver, which discards it unless it is active by then.</source>
        <translation>Após 30 segundos, os publicadores enviam toda a fila ao receptor em espera, que a descarta se ainda não estiver ativo.</translation>
    </message>
    <message>
        <source>Set %1 in the JDBC URL</source>
        <translation>Definir %1 na URL JDBC</translation>
    </message>
    <message>
        <source>Open connections wait many minutes for a host that has fallen silent</source>
        <translation>Conexões abertas esperam muitos minutos por um host que não responde mais</translation>
    </message>
    <message>
        <source>A socketTimeout of two minutes ends that wait, but also every query that takes longer.</source>
        <translation>Um socketTimeout de dois minutos encerra essa espera, mas também toda consulta mais longa.</translation>
    </message>
    <message>
        <source>The stores may not recover from restarts or a switchover of their database, on %1</source>
        <translation>Os armazenamentos podem não se recuperar de reinícios ou de uma troca do banco, em %1</translation>
    </message>
    <message>
        <source>Their pools keep broken connections. A deployment corrects only the datasources that DAS Setup has set up.</source>
        <translation>Seus pools mantêm conexões interrompidas. Uma implantação só corrige as fontes de dados que o DAS Setup configurou.</translation>
    </message>
    <message>
        <source>Set these values for each database in analytics-datasources.xml, and restart the servers: %1</source>
        <translation>Defina estes valores para cada banco em analytics-datasources.xml e reinicie os servidores: %1</translation>
    </message>
    <message>
        <source>A failover needs two different NameNodes</source>
        <translation>Um failover precisa de dois NameNodes diferentes</translation>
    </message>
    <message>
        <source>Enter the active and the standby NameNode</source>
        <translation>Informe o NameNode ativo e o de espera</translation>
    </message>
    <message>
        <source>The NameNodes for failover replace %1</source>
        <translation>Os NameNodes para failover substituem %1</translation>
    </message>
    <message>
        <source>Add it under Host names. If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Adicione-o em Nomes de host. Se for um nameservice, informe seus NameNodes para failover</translation>
    </message>
    <message>
        <source>Remove it from the plan file, unless it is a note</source>
        <translation>Remova-a do arquivo do plano, a menos que seja uma nota</translation>
    </message>
    <message>
        <source>This product does not use %1</source>
        <translation>Este produto não usa %1</translation>
    </message>
    <message>
        <source>With its other settings, the plan does not use %1</source>
        <translation>Com as demais configurações, o plano não usa %1</translation>
    </message>
    <message>
        <source>The URL parameter %1 must be a number without a unit</source>
        <translation>O parâmetro de URL %1 deve ser um número sem unidade</translation>
    </message>
    <message>
        <source>Without a connectTimeout, the driver waits minutes for a silent host</source>
        <translation>Sem connectTimeout, o driver espera minutos por um host que não responde</translation>
    </message>
    <message>
        <source>With loadbalance in the URL, the nodes write through several servers, and keep using one that has lost its quorum</source>
        <translation>Com loadbalance na URL, os nós gravam por vários servidores e continuam usando um que perdeu o quórum</translation>
    </message>
    <message>
        <source>Unless failOverReadOnly is false, every write fails after a failover</source>
        <translation>Se failOverReadOnly não for false, toda gravação falha após um failover</translation>
    </message>
    <message>
        <source>%1 cannot find the primary server in a list of hosts</source>
        <translation>%1 não encontra o servidor primário em uma lista de hosts</translation>
    </message>
    <message>
        <source>%1 rejects targetServerType=primary</source>
        <translation>%1 rejeita targetServerType=primary</translation>
    </message>
    <message>
        <source>The URL does not restrict the driver to the primary server, and a standby loses events without an error</source>
        <translation>A URL não restringe o driver ao servidor primário, e um em espera perde eventos sem erro</translation>
    </message>
    <message>
        <source>Correct the JDBC URL</source>
        <translation>Corrija a URL JDBC</translation>
    </message>
    <message>
        <source>the administrator exists, and has the password of this plan</source>
        <translation>o administrador existe e tem a senha deste plano</translation>
    </message>
    <message>
        <source>the user database already has an administrator, so a new or generated password has no effect</source>
        <translation>o banco de usuários já tem um administrador, então uma senha nova ou gerada não tem efeito</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database</source>
        <translation>Informe a senha atual do administrador (admin.password) ou use um novo banco de usuários</translation>
    </message>
    <message>
        <source>%1 works, but could not fail over to this server</source>
        <translation>%1 funciona, mas não poderia fazer failover para este servidor</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 é somente leitura</translation>
    </message>
    <message>
        <source>No host of the list accepts writes: %1</source>
        <translation>Nenhum host da lista aceita gravações: %1</translation>
    </message>
    <message>
        <source>A standby NameNode; %1 is active</source>
        <translation>Um NameNode em espera; %1 está ativo</translation>
    </message>
    <message>
        <source>The driver does not skip a read-only server. After a failover, writes fail until you turn off read_only</source>
        <translation>O driver não ignora um servidor somente leitura. Após um failover, as gravações falham até você desativar read_only</translation>
    </message>
    <message>
        <source>Galera does not replicate these MyISAM tables: %1</source>
        <translation>O Galera não replica estas tabelas MyISAM: %1</translation>
    </message>
    <message>
        <source>Enter the primary server, or all servers as a list of hosts</source>
        <translation>Informe o servidor primário, ou todos os servidores como lista de hosts</translation>
    </message>
    <message>
        <source>A shard of the index is closed, so searches fail and new events are not indexed</source>
        <translation>Um shard do índice está fechado: as buscas falham e novos eventos não são indexados</translation>
    </message>
    <message>
        <source>A table of API Manager&apos;s statistics is missing</source>
        <translation>Falta uma tabela de estatísticas do API Manager</translation>
    </message>
    <message>
        <source>Events are lost, because the database server is a standby</source>
        <translation>Eventos são perdidos porque o servidor de banco de dados está em espera</translation>
    </message>
    <message>
        <source>Events were lost, because the database server was a standby</source>
        <translation>Eventos foram perdidos porque o servidor de banco de dados estava em espera</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager&apos;s SQL script</source>
        <translation>Os scripts do Spark a criam na primeira execução. Verifique se um script foi executado e se WSO2AM_STATS_DB leva ao mesmo banco nos dois produtos. Com o DAS 3.0, crie as tabelas com o script SQL do API Manager</translation>
    </message>
    <message>
        <source>Stored events are missing from a copy of the index, so searches can miss them</source>
        <translation>Faltam eventos armazenados em uma cópia do índice, e as buscas podem omiti-los</translation>
    </message>
    <message>
        <source>Stored events were left out of a copy of the index, so searches can miss them</source>
        <translation>Eventos armazenados ficaram fora de uma cópia do índice, e as buscas podem omiti-los</translation>
    </message>
    <message>
        <source>This password has no effect if the user database already has an administrator. This command does not connect to it, but `das-setup test` does</source>
        <translation>Esta senha não tem efeito se o banco de usuários já tiver um administrador. Este comando não se conecta a ele, mas `das-setup test` sim</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database. The plan&apos;s user database already has an administrator, so the saved password would have no effect</source>
        <translation>Informe a senha atual do administrador (admin.password) ou use um novo banco de usuários. O banco de usuários do plano já tem um administrador, portanto a senha salva não teria efeito</translation>
    </message>
    <message>
        <source>--accept: unknown risk %1; use %2</source>
        <translation>--accept: risco desconhecido %1; use %2</translation>
    </message>
    <message>
        <source>To restore the edited files anyway, use --force. A backup of them is kept.</source>
        <translation>Para restaurar os arquivos editados mesmo assim, use --force. É mantido um backup deles.</translation>
    </message>
    <message>
        <source>Choose another file, or remove this one from the plan</source>
        <translation>Escolha outro arquivo ou remova este do plano</translation>
    </message>
    <message>
        <source>%1 has all privileges on the tested databases. Not tested: %2</source>
        <translation>%1 tem todos os privilégios nos bancos de dados testados. Não testados: %2</translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation>--node só pode ser usado com --local</translation>
    </message>
    <message>
        <source>--json can only be used with --list</source>
        <translation>--json só pode ser usado com --list</translation>
    </message>
    <message>
        <source>use %1 to confirm</source>
        <translation>use %1 para confirmar</translation>
    </message>
    <message>
        <source>another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation>outra implantação não foi concluída (%1). Se ela não estiver mais em execução, use --take-over</translation>
    </message>
    <message>
        <source>That is the number of nodes (%1) times their pools (%2) times the size of a pool (%3). </source>
        <translation>É o número de nós (%1) vezes seus pools (%2) vezes o tamanho de um pool (%3). </translation>
    </message>
    <message>
        <source>To take them along, follow the page &quot;From one server to a cluster&quot; of the guide</source>
        <translation>Para levá-los junto, siga a página “From one server to a cluster” do guia</translation>
    </message>
    <message>
        <source>This plan lacks a change that a deployment has made. If that is not intended, get the current plan, or import it from the nodes.</source>
        <translation>Falta neste plano uma alteração feita por uma implantação. Se essa não for a intenção, obtenha o plano atual ou importe-o dos nós.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer</source>
        <translation>O keystore não está neste computador</translation>
    </message>
    <message>
        <source>Deployed nodes keep their key. A first deployment and node bundles need the file.</source>
        <translation>Os nós implantados mantêm sua chave. Uma primeira implantação e os bundles dos nós precisam do arquivo.</translation>
    </message>
    <message>
        <source>locked by a deployment: %1</source>
        <translation>bloqueado por uma implantação: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at least from %2 to %3</source>
        <translation>&quot;%1&quot;, registrado pelo menos de %2 a %3</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1), so the nodes may still change.</source>
        <translation>Outra implantação não foi concluída (%1), por isso os nós ainda podem mudar.</translation>
    </message>
    <message>
        <source>the command or the plan is not valid, or a confirmation is missing</source>
        <translation>o comando ou o plano não é válido, ou falta uma confirmação</translation>
    </message>
    <message>
        <source>The plan has nothing to test for %1.</source>
        <translation>O plano não tem nada a testar para %1.</translation>
    </message>
    <message>
        <source>The host sent more than %1, which is the limit for one answer</source>
        <translation>O host enviou mais de %1, que é o limite de uma resposta</translation>
    </message>
    <message>
        <source>starts with its previous files</source>
        <translation>inicia com seus arquivos anteriores</translation>
    </message>
    <message>
        <source>--only: nothing was tested</source>
        <translation>--only: nada foi testado</translation>
    </message>
    <message>
        <source>The plan was stored, but no configuration file was changed.</source>
        <translation>O plano foi armazenado, mas nenhum arquivo de configuração foi alterado.</translation>
    </message>
    <message>
        <source>According to the log: %1</source>
        <translation>Segundo o log: %1</translation>
    </message>
    <message>
        <source>The service responds now, so check again in a minute. If the error remains: %1</source>
        <translation>O serviço responde agora, então verifique novamente em um minuto. Se o erro persistir: %1</translation>
    </message>
    <message>
        <source>This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark&apos;s ports between them</source>
        <translation>Isso é normal enquanto um analisador reinicia. Se continuar, verifique se todos os analisadores estão em execução e abra as portas do Spark entre eles</translation>
    </message>
    <message>
        <source>This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster</source>
        <translation>Isso é normal enquanto um indexador reinicia. Se continuar, verifique se todos os indexadores estão em execução e ingressaram no cluster</translation>
    </message>
    <message>
        <source>This is normal while that node restarts. If it continues, check that the node runs, and open the port between them</source>
        <translation>Isso é normal enquanto esse nó reinicia. Se continuar, verifique se o nó está em execução e abra a porta entre eles</translation>
    </message>
    <message>
        <source>The plan does not include the %1 driver</source>
        <translation>O plano não inclui o driver %1</translation>
    </message>
    <message>
        <source>The plan does not turn on purging, without which the event store grows without limit</source>
        <translation>O plano não ativa o expurgo, sem o qual o armazenamento de eventos cresce sem limite</translation>
    </message>
    <message>
        <source>Wait for the deployment that has locked the node (%1), or run it again if it was interrupted. If the issue remains: %2</source>
        <translation>Aguarde a implantação que bloqueou o nó (%1) ou execute-a novamente se ela foi interrompida. Se o problema persistir: %2</translation>
    </message>
    <message>
        <source>No Spark master is active</source>
        <translation>Nenhum master do Spark está ativo</translation>
    </message>
    <message>
        <source>The servers that ran before the undone deployment are running.</source>
        <translation>Os servidores que estavam em execução antes da implantação desfeita estão em execução.</translation>
    </message>
    <message>
        <source>That includes the results of your Spark scripts, unless analytics-config.xml has its own list of tables.</source>
        <translation>Isso inclui os resultados dos seus scripts do Spark, a menos que analytics-config.xml tenha sua própria lista de tabelas.</translation>
    </message>
    <message>
        <source>Shows only the diffs of this node</source>
        <translation>Mostra somente as diferenças deste nó</translation>
    </message>
    <message>
        <source>Confirms the review without a question: servers may restart, and nodes may be removed. With --local: deploys even if a server runs, or if edited values are overwritten</source>
        <translation>Confirma a revisão sem perguntar: servidores podem ser reiniciados e nós podem ser removidos. Com --local: implanta mesmo que um servidor esteja em execução ou que valores editados sejam sobrescritos</translation>
    </message>
    <message>
        <source>It shows what will change. Over SSH, it asks first. Run it again to undo the deployment before. After an interruption, it only finishes the interrupted undo. If files were edited since, it changes nothing. The options --force and --remove-restored are for folders on this computer. Exit code 1: a node failed or is not working afterwards, or files were edited.</source>
        <translation>Mostra o que será alterado. Por SSH, pergunta antes. Execute-o de novo para desfazer a implantação anterior. Após uma interrupção, apenas conclui a reversão interrompida. Se arquivos foram editados desde então, não altera nada. As opções --force e --remove-restored são para pastas neste computador. Código de saída 1: um nó falhou ou não funciona depois, ou arquivos foram editados.</translation>
    </message>
    <message>
        <source>It is still locked</source>
        <translation>Ele continua bloqueado</translation>
    </message>
    <message>
        <source>The end of the undo could not be recorded on %1, so the next undo only finishes this one.</source>
        <translation>Não foi possível registrar o fim da reversão em %1, por isso a próxima reversão apenas concluirá esta.</translation>
    </message>
    <message>
        <source>Undo that deployment first</source>
        <translation>Desfaça primeiro essa implantação</translation>
    </message>
    <message>
        <source>The interrupted undo is finished</source>
        <translation>A reversão interrompida foi concluída</translation>
    </message>
    <message>
        <source>The folder of %1 was deployed as %2.</source>
        <translation>A pasta de %1 foi implantada como %2.</translation>
    </message>
    <message>
        <source>An undo was interrupted. The next undo only finishes it.</source>
        <translation>Uma reversão foi interrompida. A próxima apenas a concluirá.</translation>
    </message>
    <message>
        <source>The plan overwrites values that were edited on %1, in: %2</source>
        <translation>O plano sobrescreve valores que foram editados em %1, em: %2</translation>
    </message>
    <message>
        <source>An undo was interrupted. This run only finishes it.</source>
        <translation>Uma reversão foi interrompida. Esta execução apenas a conclui.</translation>
    </message>
    <message>
        <source>A restart was interrupted. This run only finishes it.</source>
        <translation>Uma reinicialização foi interrompida. Esta execução apenas a conclui.</translation>
    </message>
    <message>
        <source>Overwrite the edited values?</source>
        <translation>Sobrescrever os valores editados?</translation>
    </message>
    <message>
        <source>Finish the interrupted undo?</source>
        <translation>Concluir a reversão interrompida?</translation>
    </message>
    <message>
        <source>An installation folder was deployed as another node, and would lose that node&apos;s roles and settings. Check the addresses and the folders in the plan.</source>
        <translation>Uma pasta de instalação foi implantada como outro nó e perderia as funções e as configurações desse nó. Verifique os endereços e as pastas no plano.</translation>
    </message>
    <message>
        <source>Turn the folder into another node?</source>
        <translation>Transformar a pasta em outro nó?</translation>
    </message>
    <message>
        <source>Turn folders into other nodes</source>
        <translation>Transformar pastas em outros nós</translation>
    </message>
    <message>
        <source>has already been restarted</source>
        <translation>já foi reiniciado</translation>
    </message>
    <message>
        <source>The start command of %1 changes from &quot;%2&quot; to &quot;%3&quot;.</source>
        <translation>O comando de inicialização de %1 muda de &quot;%2&quot; para &quot;%3&quot;.</translation>
    </message>
    <message>
        <source>%1 gets the start command &quot;%2&quot;, which limits its roles. Its present command is unknown.</source>
        <translation>%1 recebe o comando de inicialização &quot;%2&quot;, que limita suas funções. Seu comando atual é desconhecido.</translation>
    </message>
    <message>
        <source>already has its previous files</source>
        <translation>já tem seus arquivos anteriores</translation>
    </message>
    <message>
        <source>The jump host could not connect to the SSH port of this host</source>
        <translation>O jump host não conseguiu se conectar à porta SSH deste host</translation>
    </message>
    <message>
        <source>It may be blocking this computer after failed sign-ins: wait a few minutes, and try again. Otherwise, check its SSH server and its firewall</source>
        <translation>Ele pode estar bloqueando este computador após falhas de login: aguarde alguns minutos e tente de novo. Caso contrário, verifique o servidor SSH e o firewall dele</translation>
    </message>
    <message>
        <source>Password for the jump host %1</source>
        <translation>Senha do jump host %1</translation>
    </message>
    <message>
        <source>The jump hosts of your SSH configuration form a loop</source>
        <translation>Os jump hosts da sua configuração SSH formam um ciclo</translation>
    </message>
    <message>
        <source>Jump host %1: %2</source>
        <translation>Jump host %1: %2</translation>
    </message>
    <message>
        <source>Only start commands will change</source>
        <translation>Somente os comandos de inicialização serão alterados</translation>
    </message>
    <message>
        <source>The next undo only finishes this one. If the previous settings cannot work, deploy a plan that does.</source>
        <translation>A próxima reversão apenas concluirá esta. Se as configurações anteriores não puderem funcionar, implante um plano que funcione.</translation>
    </message>
    <message>
        <source>It starts from the product pack, so it lacks what was changed by hand on %1, in: %2</source>
        <translation>Ele parte do pacote do produto, por isso não tem o que foi alterado manualmente em %1, em: %2</translation>
    </message>
    <message>
        <source>No backup has the embedded database of %1; enter it in %2 by hand</source>
        <translation>Nenhum backup tem o banco de dados embutido de %1; informe-o manualmente em %2</translation>
    </message>
    <message>
        <source>Only the files in its folder were compared</source>
        <translation>Somente os arquivos da sua pasta foram comparados</translation>
    </message>
    <message>
        <source>The plan no longer has this setting</source>
        <translation>O plano não tem mais esta configuração</translation>
    </message>
    <message>
        <source>These files still differ from the plan: %1</source>
        <translation>Estes arquivos ainda diferem do plano: %1</translation>
    </message>
    <message>
        <source>Find out what has changed them, and deploy again</source>
        <translation>Descubra o que os alterou e implante de novo</translation>
    </message>
    <message>
        <source>%1 in %2 is no longer set.</source>
        <translation>%1 em %2 deixa de estar definido.</translation>
    </message>
    <message>
        <source>%1 in %2 returns to %3.</source>
        <translation>%1 em %2 volta a %3.</translation>
    </message>
    <message>
        <source>The nodes have another administrator&apos;s password than this computer, and keep theirs.</source>
        <translation>Os nós têm uma senha do administrador diferente da deste computador e mantêm a deles.</translation>
    </message>
    <message>
        <source>The nodes have another Subversion password than this computer, and keep theirs.</source>
        <translation>Os nós têm uma senha do Subversion diferente da deste computador e mantêm a deles.</translation>
    </message>
    <message>
        <source>The nodes have another database password than this computer, and keep theirs.</source>
        <translation>Os nós têm uma senha do banco de dados diferente da deste computador e mantêm a deles.</translation>
    </message>
    <message>
        <source>The plan differs from the nodes</source>
        <translation>O plano difere dos nós</translation>
    </message>
    <message>
        <source>Gives up the nodes that are no longer in the plan and cannot be reached. Otherwise, each deployment tries to remove them</source>
        <translation>Abandona os nós que não estão mais no plano e estão inacessíveis. Caso contrário, cada implantação tenta removê-los</translation>
    </message>
    <message>
        <source>If a host is gone for good, use --give-up.</source>
        <translation>Se um host não existe mais, use --give-up.</translation>
    </message>
    <message>
        <source>%1 has left the plan, but was not removed from its host</source>
        <translation>%1 saiu do plano, mas não foi removido de seu host</translation>
    </message>
    <message>
        <source>Deploy the plan when that host responds. If it is gone for good, give the node up in that deployment</source>
        <translation>Implante o plano quando esse host responder. Se ele não existe mais, abandone o nó nessa implantação</translation>
    </message>
    <message>
        <source>Its settings and its passwords may be out of date.</source>
        <translation>Suas configurações e senhas podem estar desatualizadas.</translation>
    </message>
    <message>
        <source>Searches miss events, because %1 of %2 index shards belong to former indexers that have used the same event store</source>
        <translation>As pesquisas omitem eventos porque %1 de %2 shards do índice pertencem a indexadores anteriores que usaram o mesmo armazenamento de eventos</translation>
    </message>
    <message>
        <source>Deploy the plan over SSH once more. That restarts one indexer, which takes these shards over</source>
        <translation>Implante o plano por SSH mais uma vez. Isso reinicia um indexador, que assume esses shards</translation>
    </message>
    <message>
        <source>Add an indexer to the plan, and deploy it over SSH. It takes these copies over</source>
        <translation>Adicione um indexador ao plano e implante-o por SSH. Ele assume essas cópias</translation>
    </message>
    <message>
        <source>restarts, and takes over the index shards of former indexers</source>
        <translation>reinicia e assume os shards do índice de indexadores anteriores</translation>
    </message>
    <message>
        <source>It was not removed, because a node of the plan uses the same folder</source>
        <translation>Ele não foi removido porque um nó do plano usa a mesma pasta</translation>
    </message>
    <message>
        <source>Stop its server and unmount the folder on its host, then deploy again</source>
        <translation>Pare seu servidor e desmonte a pasta em seu host; depois implante novamente</translation>
    </message>
    <message>
        <source>gets its own ID</source>
        <translation>recebe seu próprio ID</translation>
    </message>
    <message>
        <source>needs no change, and records that it is up to date</source>
        <translation>não precisa de alterações e registra que está atualizado</translation>
    </message>
    <message>
        <source>It has the index node ID of %1, and gets its own</source>
        <translation>Ele tem o ID de nó de índice de %1 e recebe um próprio</translation>
    </message>
    <message>
        <source>It also gets these files of %1, which no deployment is known to have written in this form: %2</source>
        <translation>Ele também recebe estes arquivos de %1, que nenhuma implantação conhecida gravou nesta forma: %2</translation>
    </message>
    <message>
        <source>Only the deployment reads all files that a new node copies, so its review can name further ones.</source>
        <translation>Somente a implantação lê todos os arquivos que um novo nó copia, portanto sua revisão pode citar outros.</translation>
    </message>
    <message>
        <source>Its address and its path lead to the installation folder of %1</source>
        <translation>Seu endereço e seu caminho levam à pasta de instalação de %1</translation>
    </message>
    <message>
        <source>Correct them, or remove one of the two nodes from the plan</source>
        <translation>Corrija-os ou remova um dos dois nós do plano</translation>
    </message>
    <message>
        <source>Only one node confirms what is copied from it. Copy it anyway?</source>
        <translation>Somente um nó confirma o que é copiado dele. Copiar mesmo assim?</translation>
    </message>
    <message>
        <source>Copy what only one node confirms.</source>
        <translation>Copiar o que somente um nó confirma.</translation>
    </message>
    <message>
        <source>A node of the plan belongs to another cluster, which would lose that node. To avoid this, remove the node from the plan. If you have only changed the name or the domain of the cluster, deploy that change without adding or removing nodes.</source>
        <translation>Um nó do plano pertence a outro cluster, que perderia esse nó. Para evitar isso, remova o nó do plano. Se você alterou apenas o nome ou o domínio do cluster, implante essa alteração sem adicionar nem remover nós.</translation>
    </message>
    <message>
        <source>restarts, because it gets its own index node ID</source>
        <translation>reinicia porque recebe seu próprio ID de nó de índice</translation>
    </message>
    <message>
        <source>is the same installation as %1, and is not removed</source>
        <translation>é a mesma instalação que %1 e não é removido</translation>
    </message>
    <message>
        <source>stays as it is, because %1 is skipped</source>
        <translation>fica como está porque %1 é ignorado</translation>
    </message>
    <message>
        <source>cannot be reached, and is given up. If its host returns, stop its server and delete its folder, which has the passwords</source>
        <translation>está inacessível e é abandonado. Se seu host voltar, pare seu servidor e exclua sua pasta, que contém as senhas</translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. It stays on record, and a deployment removes it once it responds</source>
        <translation>não está mais no plano, mas está inacessível. Ele continua registrado, e uma implantação o remove quando ele responder</translation>
    </message>
    <message>
        <source>Nothing was changed, because the nodes may belong to another cluster: theirs has %1, but not %2. Use the plan that was deployed, or import it from the nodes</source>
        <translation>Nada foi alterado porque os nós podem pertencer a outro cluster: o deles tem %1, mas não %2. Use o plano que foi implantado ou importe-o dos nós</translation>
    </message>
    <message>
        <source>The files of the member %1 were not read</source>
        <translation>Os arquivos do membro %1 não foram lidos</translation>
    </message>
    <message>
        <source>Check the imported values, then deploy the plan</source>
        <translation>Verifique os valores importados e implante o plano</translation>
    </message>
    <message>
        <source>According to %1, the cluster was deployed as the SSH user %2</source>
        <translation>Segundo %1, o cluster foi implantado com o usuário SSH %2</translation>
    </message>
    <message>
        <source>These nodes could not confirm the plan: %1</source>
        <translation>Estes nós não puderam confirmar o plano: %1</translation>
    </message>
    <message>
        <source>The plan is the newest one that the other nodes have stored.</source>
        <translation>O plano é o mais recente que os outros nós armazenaram.</translation>
    </message>
    <message>
        <source>The nodes have not all stored the same plan</source>
        <translation>Nem todos os nós armazenaram o mesmo plano</translation>
    </message>
    <message>
        <source>It has missed the undo of the deployment of %1, according to %2</source>
        <translation>Segundo %2, ele perdeu a reversão da implantação de %1</translation>
    </message>
    <message>
        <source>It has missed the deployment of %1, according to %2</source>
        <translation>Segundo %2, ele perdeu a implantação de %1</translation>
    </message>
    <message>
        <source>The nodes belong to different clusters (%1), and their stored plans do not show which one is meant</source>
        <translation>Os nós pertencem a clusters diferentes (%1), e seus planos armazenados não mostram qual deles é o pretendido</translation>
    </message>
    <message>
        <source>%1 has missed the undo of a change of the key or the certificate. Run the undo again first</source>
        <translation>%1 perdeu a reversão de uma alteração da chave ou do certificado. Desfaça-a novamente primeiro</translation>
    </message>
    <message>
        <source>No file confirms these values, which a deployment applies to every host: %1</source>
        <translation>Nenhum arquivo confirma estes valores, que uma implantação aplica a todos os hosts: %1</translation>
    </message>
    <message>
        <source>Remove the nodes of the other cluster from the plan. To set one up anew instead, stop its server and move its installation folder away</source>
        <translation>Remova do plano os nós do outro cluster. Para configurar um deles de novo, pare seu servidor e mova sua pasta de instalação para outro lugar</translation>
    </message>
    <message>
        <source>The bundles were created. Open this page in a browser to continue: %1</source>
        <translation>Os bundles foram criados. Abra esta página em um navegador para continuar: %1</translation>
    </message>
    <message>
        <source>To test the connections, run: %1</source>
        <translation>Para testar as conexões, execute: %1</translation>
    </message>
    <message>
        <source>Correct the user or the password, and repeat this command after: %1</source>
        <translation>Corrija o usuário ou a senha e repita este comando depois de: %1</translation>
    </message>
    <message>
        <source>To give the nodes the tested password, repeat this command with it in --secrets or in the environment.</source>
        <translation>Para dar aos nós a senha testada, repita este comando com ela em --secrets ou no ambiente.</translation>
    </message>
    <message>
        <source>To create them, run: %1</source>
        <translation>Para criá-los, execute: %1</translation>
    </message>
    <message>
        <source>Each node&apos;s administrator checks the host, as START-HERE.txt describes.</source>
        <translation>O administrador de cada nó verifica o host, como descreve o START-HERE.txt.</translation>
    </message>
    <message>
        <source>Will the nodes start?</source>
        <translation>Os nós vão iniciar?</translation>
    </message>
    <message>
        <source>Optional: list single messages</source>
        <translation>Opcional: listar mensagens individuais</translation>
    </message>
    <message>
        <source>Without this step, the dashboard counts messages, but does not list them. Replace these lines in the same file, and restart the ESB. In its management console, click Enable Tracing for each proxy service and API whose messages you need. The cluster then stores a record for each mediator that such a message passes, which takes far more space than the counts. The first line stores the content of the message, and the second its properties and HTTP headers. Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises against tracing in production. To delete old messages, set eventStore/keepDays in the plan.</source>
        <translation>Sem esta etapa, o dashboard conta as mensagens, mas não as lista. Substitua estas linhas no mesmo arquivo e reinicie o ESB. No console de gerenciamento dele, clique em Enable Tracing em cada serviço proxy e API de cujas mensagens você precisa. O cluster passa a armazenar um registro para cada mediador pelo qual uma dessas mensagens passa, o que ocupa muito mais espaço do que as contagens. A primeira linha armazena o conteúdo da mensagem, e a segunda, suas propriedades e cabeçalhos HTTP. Os usuários dos dashboards podem ler ambos, inclusive dados pessoais, senhas e tokens. A WSO2 desaconselha o rastreamento em produção. Para excluir mensagens antigas, defina eventStore/keepDays no plano.</translation>
    </message>
    <message>
        <source>Check the result</source>
        <translation>Verificar o resultado</translation>
    </message>
    <message>
        <source>Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as admin. Within a few minutes, the page Overview counts the requests. With tracing, the page of that service or API also lists each message.</source>
        <translation>Chame um serviço proxy ou uma API do ESB. Depois abra este dashboard e faça login como admin. Em poucos minutos, a página Overview conta as requisições. Com o rastreamento, a página desse serviço ou API também lista cada mensagem.</translation>
    </message>
    <message>
        <source>Send some events. Then sign in to the management console as admin, open Data Explorer, and search the table of your stream. It lists the events if the stream is persisted. The portal shows the dashboards that you create or deploy.</source>
        <translation>Envie alguns eventos. Depois faça login no console de gerenciamento como admin, abra o Data Explorer e pesquise a tabela do seu stream. Ela lista os eventos se o stream for persistido. O portal mostra os dashboards que você criar ou implantar.</translation>
    </message>
    <message>
        <source>Optional: send the log of API Manager</source>
        <translation>Opcional: enviar o log do API Manager</translation>
    </message>
    <message>
        <source>Without this step, API Manager&apos;s Log Analyzer stays empty. On every API Manager node, replace these lines in repository/conf/log4j.properties, and add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster stores each message of the log, with any personal data in it.</source>
        <translation>Sem esta etapa, o Log Analyzer do API Manager fica vazio. Em cada nó do API Manager, substitua estas linhas em repository/conf/log4j.properties e adicione DAS_AGENT à lista em log4j.rootLogger. Depois reinicie o API Manager. O cluster armazena cada mensagem do log, com os dados pessoais que ela contiver.</translation>
    </message>
    <message>
        <source>Call an API through the gateway, and wait ten minutes for the cluster to summarize the calls. Then sign in to API Manager&apos;s Publisher, and open API Usage in the menu Analytics, which is called Statistics in version 2.0. It should count your calls. Sample data means that analytics is still off. The statistics by location also need IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Chame uma API pelo gateway e aguarde dez minutos para o cluster resumir as chamadas. Depois faça login no Publisher do API Manager e abra API Usage no menu Analytics, chamado Statistics na versão 2.0. Ele deve contar suas chamadas. Dados de exemplo indicam que o analytics ainda está desativado. As estatísticas por localização também precisam de faixas de endereços IP no datasource GEO_LOCATION_DATA, que o DAS Setup não carrega.</translation>
    </message>
    <message>
        <source>Sign in to an application through Identity Server, and wait ten minutes for the cluster to summarize the events. Then open this dashboard, and sign in as admin. The pages Login Attempts and Login Sessions should count that sign-in. The map of countries also needs IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>Faça login em um aplicativo pelo Identity Server e aguarde dez minutos para o cluster resumir os eventos. Depois abra este dashboard e faça login como admin. As páginas Login Attempts e Login Sessions devem contar esse login. O mapa de países também precisa de faixas de endereços IP no datasource GEO_LOCATION_DATA, que o DAS Setup não carrega.</translation>
    </message>
    <message>
        <source>No jar is missing.</source>
        <translation>Não falta nenhum jar.</translation>
    </message>
    <message>
        <source>The connection test passed.</source>
        <translation>O teste de conexão foi aprovado.</translation>
    </message>
    <message>
        <source>The connection test passed with warnings.</source>
        <translation>O teste de conexão foi aprovado com avisos.</translation>
    </message>
    <message>
        <source>The password is right, but the databases were not checked.</source>
        <translation>A senha está correta, mas os bancos de dados não foram verificados.</translation>
    </message>
    <message>
        <source>The nodes keep another password than the one that was tested.</source>
        <translation>Os nós mantêm uma senha diferente da que foi testada.</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>O teste de conexão falhou.</translation>
    </message>
    <message>
        <source>The server refused the sign-in with this user and password.</source>
        <translation>O servidor recusou o login com este usuário e esta senha.</translation>
    </message>
    <message>
        <source>These databases are missing, or have no tables: %1.</source>
        <translation>Estes bancos de dados não existem ou não têm tabelas: %1.</translation>
    </message>
    <message>
        <source>The nodes will lack %1.</source>
        <translation>Faltará nos nós: %1.</translation>
    </message>
    <message>
        <source>Java, disk space, names and ports were not checked.</source>
        <translation>O Java, o espaço em disco, os nomes e as portas não foram verificados.</translation>
    </message>
    <message>
        <source>The connection was not tested.</source>
        <translation>A conexão não foi testada.</translation>
    </message>
    <message>
        <source>The connection and its password were not tested.</source>
        <translation>A conexão e sua senha não foram testadas.</translation>
    </message>
    <message>
        <source>Database server %1</source>
        <translation>Servidor de banco de dados %1</translation>
    </message>
    <message>
        <source>Jars</source>
        <translation>Arquivos jar</translation>
    </message>
    <message>
        <source>Time of the test: %1.</source>
        <translation>Hora do teste: %1.</translation>
    </message>
    <message>
        <source>%1 has no Secure Vault</source>
        <translation>%1 não tem Secure Vault</translation>
    </message>
    <message>
        <source>Secure Vault needs the node&apos;s current key, with its alias and password. To replace them, first enter all passwords here as plain text in square brackets, with the new keystore password. Then deploy, and run ciphertool.sh again</source>
        <translation>O Secure Vault precisa da chave atual do nó, com seu alias e sua senha. Para substituí-los, primeiro informe aqui todas as senhas em texto simples entre colchetes, com a nova senha do keystore. Depois, implante e execute o ciphertool.sh novamente</translation>
    </message>
    <message>
        <source>%1 has these passwords in Secure Vault, where DAS Setup cannot change or compare them: %2. Change them, and any new user, on the node, and run ciphertool.sh. Then deploy without passing these passwords</source>
        <translation>%1 tem estas senhas no Secure Vault, onde o DAS Setup não pode alterá-las nem compará-las: %2. Altere-as no nó, junto com o usuário, se for novo, e execute o ciphertool.sh. Depois, implante sem informar essas senhas</translation>
    </message>
    <message>
        <source>It keeps its Secure Vault, which the plan does not mention. Import the cluster again, or set cluster/secureVault</source>
        <translation>Ele mantém seu Secure Vault, que o plano não menciona. Importe o cluster novamente ou defina cluster/secureVault</translation>
    </message>
    <message>
        <source>The passwords in Secure Vault are not changed. If a datasource now needs another one, change it with ciphertool.sh</source>
        <translation>As senhas no Secure Vault não são alteradas. Se um datasource agora precisar de outra, altere-a com o ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 leaves the plan, but has a password in Secure Vault. First remove its alias here, in cipher-tool.properties and in cipher-text.properties</source>
        <translation>%1 sai do plano, mas tem uma senha no Secure Vault. Primeiro remova o alias dela aqui, em cipher-tool.properties e em cipher-text.properties</translation>
    </message>
    <message>
        <source>%1 was deleted; it contained only the product pack</source>
        <translation>%1 foi excluída; continha apenas o pacote do produto</translation>
    </message>
    <message>
        <source>the product pack was deleted from %1</source>
        <translation>o pacote do produto foi excluído de %1</translation>
    </message>
    <message>
        <source>The folders that this deployment created are deleted, or renamed if they contain more than the product pack.</source>
        <translation>As pastas que esta implantação criou são excluídas, ou renomeadas se contiverem mais do que o pacote do produto.</translation>
    </message>
    <message>
        <source>%1 has backups from before Secure Vault</source>
        <translation>%1 tem backups anteriores ao Secure Vault</translation>
    </message>
    <message>
        <source>has changed while it was copied; deploy again</source>
        <translation>foi alterado durante a cópia; implante novamente</translation>
    </message>
    <message>
        <source>Choose an installation folder outside the product pack. %1 would change the pack while it is copied</source>
        <translation>Escolha uma pasta de instalação fora do pacote do produto. %1 alteraria o pacote durante a cópia</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. A server has run in %1, so its copies would share its node ID and its data</source>
        <translation>Escolha o zip da WSO2 ou uma pasta recém-descompactada. Um servidor foi executado em %1, então suas cópias compartilhariam o ID de nó e os dados dele</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. %1 was deployed as a node, so its copies would get that node&apos;s settings</source>
        <translation>Escolha o zip da WSO2 ou uma pasta recém-descompactada. %1 foi implantada como nó, então suas cópias receberiam as configurações desse nó</translation>
    </message>
    <message>
        <source>Secure Vault</source>
        <translation>Secure Vault</translation>
    </message>
    <message>
        <source>Remove Secure Vault from the plan</source>
        <translation>Remover o Secure Vault do plano</translation>
    </message>
    <message>
        <source>Run `das-setup databases --create --tables`</source>
        <translation>Execute `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan</source>
        <translation>Defina eventStore/innoDb como true no plano</translation>
    </message>
    <message>
        <source>`das-setup databases` prints that SQL</source>
        <translation>`das-setup databases` exibe esse SQL</translation>
    </message>
    <message>
        <source>Firewall administrator</source>
        <translation>Administrador do firewall</translation>
    </message>
    <message>
        <source>Opens the ports of the nodes and the services.</source>
        <translation>Abre as portas dos nós e dos serviços.</translation>
    </message>
    <message>
        <source>Database administrator</source>
        <translation>Administrador de banco de dados</translation>
    </message>
    <message>
        <source>Creates the databases and their tables.</source>
        <translation>Cria os bancos de dados e suas tabelas.</translation>
    </message>
    <message>
        <source>Starts HBase.</source>
        <translation>Inicia o HBase.</translation>
    </message>
    <message>
        <source>Creates the index folder in HDFS.</source>
        <translation>Cria a pasta do índice no HDFS.</translation>
    </message>
    <message>
        <source>Hadoop administrator</source>
        <translation>Administrador do Hadoop</translation>
    </message>
    <message>
        <source>Subversion administrator</source>
        <translation>Administrador do Subversion</translation>
    </message>
    <message>
        <source>Provides an empty folder in a repository.</source>
        <translation>Fornece uma pasta vazia em um repositório.</translation>
    </message>
    <message>
        <source>Administrator of %1</source>
        <translation>Administrador de %1</translation>
    </message>
    <message>
        <source>Owners of the publishers</source>
        <translation>Responsáveis pelos publicadores</translation>
    </message>
    <message>
        <source>Enter the receiver URL.</source>
        <translation>Informam a URL do receptor.</translation>
    </message>
    <message>
        <source>Trust the certificate, and enter the receiver URL.</source>
        <translation>Confiam no certificado e informam a URL do receptor.</translation>
    </message>
    <message>
        <source>%1: a deployment would write &quot;%2&quot;</source>
        <translation>%1: uma implantação gravaria &quot;%2&quot;</translation>
    </message>
    <message>
        <source>%1: a deployment would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: uma implantação alteraria &quot;%2&quot; para &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Gerar uma senha</translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names</source>
        <translation>Informe os endereços IP deles em Nomes de host</translation>
    </message>
    <message>
        <source>If it is a nameservice, enter its NameNodes for failover</source>
        <translation>Se for um nameservice, informe seus NameNodes para failover</translation>
    </message>
    <message>
        <source>Enter both NameNodes for failover, and make one of them active</source>
        <translation>Informe os dois NameNodes para failover e ative um deles</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Peça a um administrador que execute o SQL que cria os bancos de dados e depois: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1 after SET SESSION sql_mode=&apos;&apos;</source>
        <translation>O DAS Setup ainda pode criar as tabelas. Manualmente, execute %1 depois de SET SESSION sql_mode=&apos;&apos;</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1</source>
        <translation>O DAS Setup ainda pode criar as tabelas. Manualmente, execute %1</translation>
    </message>
    <message>
        <source>The databases are missing. DAS Setup creates them with the correct character set</source>
        <translation>Os bancos de dados não existem. O DAS Setup os cria com o charset correto</translation>
    </message>
    <message>
        <source>Let the stores use InnoDB</source>
        <translation>Faça os armazenamentos usarem InnoDB</translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables, which adds invisible keys</source>
        <translation>Deixe o DAS Setup criar as tabelas, o que adiciona chaves invisíveis</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Peça a um administrador que execute o SQL que cria os bancos de dados, ou ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names</source>
        <translation>Verifique a grafia ou informe o endereço IP em Nomes de host</translation>
    </message>
    <message>
        <source>Start its SSH server, or set the SSH port in the plan or in your SSH configuration</source>
        <translation>Inicie o servidor SSH dele ou defina a porta SSH no plano ou na sua configuração SSH</translation>
    </message>
    <message>
        <source>Enter the SSH user, which is empty. If %1 is the right user: %2</source>
        <translation>Informe o usuário SSH, que está vazio. Se %1 for o usuário correto: %2</translation>
    </message>
    <message>
        <source>The user can sign in and create the databases</source>
        <translation>O usuário pode entrar e criar os bancos de dados</translation>
    </message>
    <message>
        <source>The server allows %1 connections, but %2 are needed</source>
        <translation>O servidor permite %1 conexões, mas são necessárias %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 on %2.</source>
        <translation>Defina max_connections como %1 em %2.</translation>
    </message>
    <message>
        <source>%1: test passed</source>
        <translation>%1: teste aprovado</translation>
    </message>
    <message>
        <source>%1: testing</source>
        <translation>%1: testando</translation>
    </message>
    <message>
        <source>%1: not tested</source>
        <translation>%1: não testado</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>Existe</translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>Existe, com %n tabela</numerusform>
            <numerusform>Existe, com %n tabelas</numerusform>
        </translation>
    </message>
    <message>
        <source>Being created</source>
        <translation>Sendo criado</translation>
    </message>
    <message>
        <source>Does not exist yet</source>
        <translation>Ainda não existe</translation>
    </message>
    <message>
        <source>All exist</source>
        <translation>Todos existem</translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>A implantação prepara %n banco de dados</numerusform>
            <numerusform>A implantação prepara %n bancos de dados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n banco de dados não está pronto</numerusform>
            <numerusform>%n bancos de dados não estão prontos</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start without them and their tables.</source>
        <translation>Os servidores não iniciam sem eles e suas tabelas.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Ir para %1</translation>
    </message>
    <message>
        <source>%1 accepts the password</source>
        <translation>%1 aceita a senha</translation>
    </message>
    <message>
        <source>All databases exist.</source>
        <translation>Todos os bancos de dados existem.</translation>
    </message>
    <message>
        <source>The test of %1 failed</source>
        <translation>O teste de %1 falhou</translation>
    </message>
    <message>
        <source>%1 was not tested</source>
        <translation>%1 não foi testado</translation>
    </message>
    <message>
        <source>Testing %1...</source>
        <translation>Testando %1...</translation>
    </message>
    <message>
        <source>Host check</source>
        <translation>Verificação do host</translation>
    </message>
    <message>
        <source>Shows whether the host is ready for a deployment over SSH.</source>
        <translation>Mostra se o host está pronto para uma implantação por SSH.</translation>
    </message>
    <message>
        <source>Java is not suitable</source>
        <translation>O Java não é adequado</translation>
    </message>
    <message>
        <source>Folder is not writable</source>
        <translation>Pasta não gravável</translation>
    </message>
    <message>
        <source>Server would run as root</source>
        <translation>Executaria como root</translation>
    </message>
    <message>
        <source>A name does not resolve</source>
        <translation>Um nome não é resolvido</translation>
    </message>
    <message>
        <source>A suitable JDK is in %1.</source>
        <translation>Há um JDK adequado em %1.</translation>
    </message>
    <message>
        <source>Install a suitable JDK, and enter its folder.</source>
        <translation>Instale um JDK adequado e informe a pasta dele.</translation>
    </message>
    <message>
        <source>User does not exist</source>
        <translation>O usuário não existe</translation>
    </message>
    <message>
        <source>Folder has another owner</source>
        <translation>A pasta tem outro dono</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers. Otherwise %1 will belong to root.</source>
        <translation>Informe o usuário que executa os servidores. Caso contrário, %1 pertencerá ao root.</translation>
    </message>
    <message>
        <source>Limit of open files is low</source>
        <translation>Limite de arquivos baixo</translation>
    </message>
    <message>
        <source>Disk space is low</source>
        <translation>Pouco espaço em disco</translation>
    </message>
    <message>
        <source>Memory is low</source>
        <translation>Pouca memória</translation>
    </message>
    <message>
        <source>Clock is not synchronized</source>
        <translation>Relógio não sincronizado</translation>
    </message>
    <message>
        <source>Address does not match</source>
        <translation>O endereço não confere</translation>
    </message>
    <message>
        <source>Enter an address of the host itself. It does not have %1.</source>
        <translation>Informe um endereço do próprio host. Ele não tem %1.</translation>
    </message>
    <message>
        <source>A connection fails</source>
        <translation>Uma conexão falha</translation>
    </message>
    <message>
        <source>Hosts file is not writable</source>
        <translation>Arquivo hosts não gravável</translation>
    </message>
    <message>
        <source>Make %1 writable, so that the deployment can add the names of the cluster.</source>
        <translation>Torne %1 gravável para que a implantação possa adicionar os nomes do cluster.</translation>
    </message>
    <message>
        <source>Service is disabled</source>
        <translation>Serviço desativado</translation>
    </message>
    <message>
        <source>The deployment enables %1.</source>
        <translation>A implantação ativa %1.</translation>
    </message>
    <message>
        <source>Event ports will stay open</source>
        <translation>Portas de eventos abertas</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts.</source>
        <translation>%1 não fechará mais as portas de eventos enquanto o servidor inicia.</translation>
    </message>
    <message>
        <source>Server would end at logout</source>
        <translation>Terminaria ao sair da sessão</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers, or add %1 to KillExcludeUsers in logind.conf.</source>
        <translation>Informe o usuário que executa os servidores ou adicione %1 a KillExcludeUsers em logind.conf.</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Não está pronto</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Requer atenção</translation>
    </message>
    <message>
        <source>Host key is unknown</source>
        <translation>Chave do host desconhecida</translation>
    </message>
    <message>
        <source>Cannot sign in</source>
        <translation>Não é possível fazer login</translation>
    </message>
    <message>
        <source>Use this jump host</source>
        <translation>Usar este host de salto</translation>
    </message>
    <message>
        <source>Use this SSH user</source>
        <translation>Usar este usuário SSH</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation>Usar um par de chaves próprio do cluster</translation>
    </message>
    <message>
        <source>Nothing is left to do. The test found all of them.</source>
        <translation>Não há mais nada a fazer. O teste encontrou todos.</translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir para o campo</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss</source>
        <translation>Indexa novamente os eventos que as pesquisas podem omitir</translation>
    </message>
    <message>
        <source>Use it when the status warns of a gap in the search index. It needs the administrator&apos;s password, and all indexers must be running. It waits up to three minutes until searches find the events, and fails otherwise.</source>
        <translation>Use-o quando o status avisar de uma lacuna no índice de pesquisa. Ele precisa da senha do administrador, e todos os indexadores devem estar em execução. Ele espera até três minutos até que as pesquisas encontrem os eventos; caso contrário, falha.</translation>
    </message>
    <message>
        <source>Lists the tables, and prints all issues and hints in full</source>
        <translation>Lista as tabelas e mostra todos os problemas e dicas por completo</translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. The databases and the other services are asked from the nodes, without a password. If this computer has the administrator&apos;s password, it also shows how recent the events and summaries are. Exit code 1: a node or a service is down, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation>Consulta cada nó por SSH, ou diretamente se todas as pastas de instalação estiverem neste computador e nenhum usuário SSH for informado. Os bancos de dados e os outros serviços são consultados a partir dos nós, sem senha. Se este computador tiver a senha do administrador, também mostra quão recentes são os eventos e os resumos. Código de saída 1: um nó ou um serviço está fora do ar, há um erro ou o evento de teste não passou. Com --logs, só conta um erro nos logs.</translation>
    </message>
    <message>
        <source>Waiting for the servers</source>
        <translation>Aguardando os servidores</translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- mais %n consequência</numerusform>
            <numerusform>- mais %n consequências</numerusform>
        </translation>
    </message>
    <message>
        <source>Still working (%1 s): %2</source>
        <translation>Ainda em andamento (%1 s): %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1)</source>
        <translation>Verifique a senha do administrador (%1)</translation>
    </message>
    <message>
        <source>This computer does not have the administrator&apos;s password</source>
        <translation>Este computador não tem a senha do administrador</translation>
    </message>
    <message>
        <source>No running server listens on its HTTPS port</source>
        <translation>Nenhum servidor em execução escuta na sua porta HTTPS</translation>
    </message>
    <message>
        <source>The administrator&apos;s password was refused. It is tried again when it changes, or with a test event</source>
        <translation>A senha do administrador foi recusada. Ela é tentada de novo quando mudar, ou com um evento de teste</translation>
    </message>
    <message>
        <source>This node needs %1 MB free</source>
        <translation>Este nó precisa de %1 MB livres</translation>
    </message>
    <message>
        <source>Add space, and add an indexer if this queue keeps growing. Do not delete it: it holds the events that are still to be indexed</source>
        <translation>Adicione espaço, e adicione um indexador se esta fila continuar crescendo. Não a exclua: ela contém os eventos que ainda serão indexados</translation>
    </message>
    <message>
        <source>Add space, or delete the old files in that folder</source>
        <translation>Adicione espaço ou exclua os arquivos antigos dessa pasta</translation>
    </message>
    <message>
        <source>Add space, or delete files that do not belong to the server</source>
        <translation>Adicione espaço ou exclua arquivos que não pertençam ao servidor</translation>
    </message>
    <message>
        <source>The server&apos;s largest data folder is %1, with %2 MB</source>
        <translation>A maior pasta de dados do servidor é %1, com %2 MB</translation>
    </message>
    <message>
        <source>The server writes to a log that was deleted</source>
        <translation>O servidor grava em um log que foi excluído</translation>
    </message>
    <message>
        <source>Restart the server, which then creates a new log</source>
        <translation>Reinicie o servidor, que então criará um novo log</translation>
    </message>
    <message>
        <source>Java has crashed %1</source>
        <translation>O Java travou %1</translation>
    </message>
    <message>
        <source>Its report is %1</source>
        <translation>O relatório é %1</translation>
    </message>
    <message>
        <source>Read the beginning of that report, and update Java 8 if it crashes again</source>
        <translation>Leia o início desse relatório e atualize o Java 8 se ele travar de novo</translation>
    </message>
    <message>
        <source>Searches can miss the events %1</source>
        <translation>As pesquisas podem omitir os eventos %1</translation>
    </message>
    <message>
        <source>This happened while the server stopped. %1</source>
        <translation>Isso ocorreu enquanto o servidor parava. %1</translation>
    </message>
    <message>
        <source>This happened during the start. %1</source>
        <translation>Isso ocorreu durante a inicialização. %1</translation>
    </message>
    <message>
        <source>The loss has ended. %1</source>
        <translation>A perda terminou. %1</translation>
    </message>
    <message>
        <source>The loss has ended. If it returns: %1</source>
        <translation>A perda terminou. Se voltar: %1</translation>
    </message>
    <message>
        <source>If you need the events of that time, send only those again that the event store lacks</source>
        <translation>Se precisar dos eventos desse período, reenvie apenas os que faltam no armazenamento de eventos</translation>
    </message>
    <message>
        <source>Restart the server if its log was deleted. Otherwise check where log4j.properties sends the log</source>
        <translation>Reinicie o servidor se o log foi excluído. Caso contrário, verifique para onde o log4j.properties envia o log</translation>
    </message>
    <message>
        <source>The log ends before the start is complete</source>
        <translation>O log termina antes de a inicialização ser concluída</translation>
    </message>
    <message>
        <source>Check whether the server still runs. If not, it was killed, for example for lack of memory</source>
        <translation>Verifique se o servidor ainda está em execução. Se não, ele foi encerrado à força, por exemplo por falta de memória</translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war</source>
        <translation>Verifique se o servidor implantou o analytics.war</translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or use a computer in the network of the nodes. This connection does not use the SSH jump host</source>
        <translation>Abra a porta %1 para este computador no firewall, ou use um computador na rede dos nós. Esta conexão não usa o host de salto SSH</translation>
    </message>
    <message>
        <source>The newest event is less than a minute old</source>
        <translation>O evento mais recente tem menos de um minuto</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 10 minutes old</source>
        <translation>O evento mais recente tem entre 1 e 10 minutos</translation>
    </message>
    <message>
        <source>The newest event is between 10 and 60 minutes old</source>
        <translation>O evento mais recente tem entre 10 e 60 minutos</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 24 hours old</source>
        <translation>O evento mais recente tem entre 1 e 24 horas</translation>
    </message>
    <message>
        <source>The newest summary is less than a minute old</source>
        <translation>O resumo mais recente tem menos de um minuto</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 10 minutes old</source>
        <translation>O resumo mais recente tem entre 1 e 10 minutos</translation>
    </message>
    <message>
        <source>The newest summary is between 10 and 60 minutes old</source>
        <translation>O resumo mais recente tem entre 10 e 60 minutos</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 24 hours old</source>
        <translation>O resumo mais recente tem entre 1 e 24 horas</translation>
    </message>
    <message>
        <source>The age of the events was not measured</source>
        <translation>A idade dos eventos não foi medida</translation>
    </message>
    <message>
        <source>The age of the summaries was not measured</source>
        <translation>A idade dos resumos não foi medida</translation>
    </message>
    <message>
        <source>Not measured: %1</source>
        <translation>Não medido: %1</translation>
    </message>
    <message>
        <source>Tables with a record of the last hour: %1 of %2</source>
        <translation>Tabelas com um registro da última hora: %1 de %2</translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>Não houve tempo para mais %n tabela</numerusform>
            <numerusform>Não houve tempo para mais %n tabelas</numerusform>
        </translation>
    </message>
    <message>
        <source>The event ports are open</source>
        <translation>As portas de eventos estão abertas</translation>
    </message>
    <message>
        <source>The event store responds</source>
        <translation>O armazenamento de eventos responde</translation>
    </message>
    <message>
        <source>An indexer runs. No search was tried</source>
        <translation>Um indexador está em execução. Nenhuma pesquisa foi tentada</translation>
    </message>
    <message>
        <source>Spark has a leader</source>
        <translation>O Spark tem um líder</translation>
    </message>
    <message>
        <source>The portal is deployed. No page was opened</source>
        <translation>O portal está implantado. Nenhuma página foi aberta</translation>
    </message>
    <message>
        <source>Events are arriving</source>
        <translation>Os eventos estão chegando</translation>
    </message>
    <message>
        <source>Test event: %1</source>
        <translation>Evento de teste: %1</translation>
    </message>
    <message>
        <source>The last error in its log, which may be unrelated: %1</source>
        <translation>O último erro no log, que pode não ter relação: %1</translation>
    </message>
    <message>
        <source>The gap in the search index is still open</source>
        <translation>A lacuna no índice de pesquisa continua aberta</translation>
    </message>
    <message>
        <source>No gap in the search index is known</source>
        <translation>Nenhuma lacuna é conhecida no índice de pesquisa</translation>
    </message>
    <message>
        <source>The indexer %1 is not known to be running</source>
        <translation>Não se sabe se o indexador %1 está em execução</translation>
    </message>
    <message>
        <source>Indexing the events again</source>
        <translation>Indexando os eventos novamente</translation>
    </message>
    <message>
        <source>The servers were asked to index them again, but searches had not found all of them when the wait ended</source>
        <translation>Foi pedido aos servidores que os indexassem novamente, mas as pesquisas não tinham encontrado todos ao fim da espera</translation>
    </message>
    <message>
        <source>The events %1 were indexed again, and searches find all of them.</source>
        <translation>Os eventos %1 foram indexados novamente, e as pesquisas encontram todos eles.</translation>
    </message>
    <message>
        <source>The servers are indexing the events %1 again. The result was not checked, because HBase cannot count them.</source>
        <translation>Os servidores estão indexando novamente os eventos %1. O resultado não foi verificado, porque o HBase não consegue contá-los.</translation>
    </message>
    <message>
        <source>Searches can miss the events %1. %2.</source>
        <translation>As pesquisas podem omitir os eventos %1. %2.</translation>
    </message>
    <message>
        <source>At the end, the events that searches could miss are indexed again.</source>
        <translation>No final, os eventos que as pesquisas poderiam omitir são indexados novamente.</translation>
    </message>
    <message>
        <source>Without the administrator&apos;s password, the events of a restart cannot be indexed again. The nodes record that period.</source>
        <translation>Sem a senha do administrador, os eventos de uma reinicialização não podem ser indexados novamente. Os nós registram esse período.</translation>
    </message>
    <message>
        <source>%1 cannot index stored events again</source>
        <translation>%1 não consegue indexar novamente os eventos armazenados</translation>
    </message>
    <message>
        <source>Searches can miss events that arrive meanwhile, and this version cannot index them again.</source>
        <translation>As pesquisas podem omitir os eventos que chegarem nesse meio-tempo, e esta versão não consegue indexá-los novamente.</translation>
    </message>
    <message>
        <source>A running Spark script can fail.</source>
        <translation>Um script do Spark em execução pode falhar.</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start master</source>
        <translation>Se estiver em execução, verifique a carga e o log. Caso contrário, inicie-o: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start regionserver</source>
        <translation>Se estiver em execução, verifique a carga e o log. Caso contrário, inicie-o: bin/hbase-daemon.sh start regionserver</translation>
    </message>
    <message>
        <source>It no longer reports to the NameNode</source>
        <translation>Ele não se reporta mais ao NameNode</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>desde %1</translation>
    </message>
    <message>
        <source>around %1</source>
        <translation>por volta de %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>de %1 a %2</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>Tabelas</translation>
    </message>
    <message>
        <source>A datasource could not be loaded</source>
        <translation>Não foi possível carregar uma fonte de dados</translation>
    </message>
    <message>
        <source>An event receiver has logged an error</source>
        <translation>Um receptor de eventos registrou um erro</translation>
    </message>
    <message>
        <source>Another running server holds the index, so new events are not indexed</source>
        <translation>Outro servidor em execução mantém o índice, por isso novos eventos não são indexados</translation>
    </message>
    <message>
        <source>Check that the event store runs, and read the cause below this line</source>
        <translation>Verifique se o armazenamento de eventos está em execução e leia a causa abaixo desta linha</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and deploy the execution plan again</source>
        <translation>Corrija a causa que o log indica e implante o plano de execução novamente</translation>
    </message>
    <message>
        <source>Deploy the stream that this line names</source>
        <translation>Implante o fluxo que esta linha indica</translation>
    </message>
    <message>
        <source>Events are lost: they are accepted, but not stored</source>
        <translation>Eventos estão sendo perdidos: são aceitos, mas não armazenados</translation>
    </message>
    <message>
        <source>Events are stored, but not indexed, so searches miss them</source>
        <translation>Os eventos são armazenados, mas não indexados, por isso as pesquisas os omitem</translation>
    </message>
    <message>
        <source>Events were lost: they were accepted, but not stored</source>
        <translation>Eventos foram perdidos: foram aceitos, mas não armazenados</translation>
    </message>
    <message>
        <source>Events were stored, but not indexed, so searches miss them</source>
        <translation>Eventos foram armazenados, mas não indexados, por isso as pesquisas os omitem</translation>
    </message>
    <message>
        <source>Restart this server. If the error returns, correct the reason at the end of this line</source>
        <translation>Reinicie este servidor. Se o erro voltar, corrija o motivo no final desta linha</translation>
    </message>
    <message>
        <source>Spark failed to start, and the server does not try again</source>
        <translation>O Spark não conseguiu iniciar, e o servidor não tenta de novo</translation>
    </message>
    <message>
        <source>Spark has logged an error</source>
        <translation>O Spark registrou um erro</translation>
    </message>
    <message>
        <source>Spark has stopped, for example because too many of its executors have failed</source>
        <translation>O Spark parou, por exemplo porque muitos dos seus executores falharam</translation>
    </message>
    <message>
        <source>Stop the other server that uses this folder, then restart this one. Do not delete the lock</source>
        <translation>Pare o outro servidor que usa esta pasta e reinicie este. Não exclua o bloqueio</translation>
    </message>
    <message>
        <source>The REST API has refused a request</source>
        <translation>A API REST recusou uma solicitação</translation>
    </message>
    <message>
        <source>The deployment synchronizer has failed</source>
        <translation>O sincronizador de implantação falhou</translation>
    </message>
    <message>
        <source>The event processor has logged an error</source>
        <translation>O processador de eventos registrou um erro</translation>
    </message>
    <message>
        <source>The event store has logged an error</source>
        <translation>O armazenamento de eventos registrou um erro</translation>
    </message>
    <message>
        <source>The execution plan %1 could not be deployed, so its results are not written</source>
        <translation>Não foi possível implantar o plano de execução %1, por isso seus resultados não são gravados</translation>
    </message>
    <message>
        <source>The execution plan %1 waits for a stream, so its results are not written</source>
        <translation>O plano de execução %1 aguarda um fluxo, por isso seus resultados não são gravados</translation>
    </message>
    <message>
        <source>The indexer has logged an error</source>
        <translation>O indexador registrou um erro</translation>
    </message>
    <message>
        <source>The portal has logged an error</source>
        <translation>O portal registrou um erro</translation>
    </message>
    <message>
        <source>The registry has logged an error</source>
        <translation>O registro do WSO2 anotou um erro</translation>
    </message>
    <message>
        <source>There is no event from the last 24 hours</source>
        <translation>Não há nenhum evento das últimas 24 horas</translation>
    </message>
    <message>
        <source>There is no summary from the last 24 hours</source>
        <translation>Não há nenhum resumo das últimas 24 horas</translation>
    </message>
    <message>
        <source>No table of events exists yet</source>
        <translation>Ainda não há nenhuma tabela de eventos</translation>
    </message>
    <message>
        <source>No table of summaries exists yet</source>
        <translation>Ainda não há nenhuma tabela de resumos</translation>
    </message>
    <message>
        <source>No tables exist yet</source>
        <translation>Ainda não há tabelas</translation>
    </message>
    <message>
        <source>Correct these errors in %1, and repeat the command.</source>
        <translation>Corrija estes erros em %1 e repita o comando.</translation>
    </message>
    <message>
        <source>Unknown ID %1. `das-setup explain` lists all IDs.</source>
        <translation>ID desconhecido %1. `das-setup explain` lista todos os IDs.</translation>
    </message>
    <message>
        <source>Explains an issue, or lists the IDs of all issues</source>
        <translation>Explica um problema ou lista os IDs de todos os problemas</translation>
    </message>
    <message>
        <source>The ID that a command has printed in square brackets</source>
        <translation>O ID que um comando mostrou entre colchetes</translation>
    </message>
    <message>
        <source>The log of the server contains: %1</source>
        <translation>O log do servidor contém: %1</translation>
    </message>
    <message>
        <source>DAS Setup does not know this error, but only the part of the server that has logged it.</source>
        <translation>O DAS Setup não conhece este erro, apenas a parte do servidor que o registrou.</translation>
    </message>
    <message>
        <source>To check that events arrive, run: das-setup status --event</source>
        <translation>Para verificar se os eventos chegam, execute: das-setup status --event</translation>
    </message>
    <message>
        <source>The name of the cluster. Its domain and its databases are named after it</source>
        <translation>O nome do cluster. Seu domínio e seus bancos de dados recebem esse nome</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`. Default: %1</source>
        <translation>Um ID de produto. Veja `das-setup products`. Padrão: %1</translation>
    </message>
    <message>
        <source>Creates a demonstration in this folder instead: a small sample pack of DAS 3.0.0, and a plan for it</source>
        <translation>Cria, em vez disso, uma demonstração nesta pasta: um pequeno pacote de exemplo do DAS 3.0.0 e um plano para ele</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE, or enter it when this command runs in a terminal</source>
        <translation>Falta %1. Use --secrets FILE ou digite-a ao executar este comando em um terminal</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE or %2, or enter it when this command runs in a terminal</source>
        <translation>Falta %1. Use --secrets FILE ou %2, ou digite-a ao executar este comando em um terminal</translation>
    </message>
    <message>
        <source>--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15</source>
        <translation>--since: %1 não é válido; digite um horário passado, como 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>Also indexes all events since this local time, such as 2026-05-04T11:15</source>
        <translation>Também indexa todos os eventos desde este horário local, como 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>No node is on this computer. To check other hosts, run: das-setup deploy --check</source>
        <translation>Nenhum nó está neste computador. Para verificar outros hosts, execute: das-setup deploy --check</translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service. Each other check has its result, and its remedy below it. Exit code 1: a test failed.</source>
        <translation>Mostra uma linha para as verificações aprovadas de cada serviço. Cada uma das outras tem seu resultado e, abaixo, a solução. Código de saída 1: um teste falhou.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager. With MySQL, it needs Connector/J 5.1.48 or later to show names that are not ASCII.</source>
        <translation>Em cada nó do API Manager, substitua esta fonte de dados em repository/conf/datasources/master-datasources.xml. Digite a senha do banco de dados e reinicie o API Manager. Com o MySQL, ele precisa do Connector/J 5.1.48 ou posterior para mostrar nomes que não são ASCII.</translation>
    </message>
    <message>
        <source>No server with this job is known to be running</source>
        <translation>Não se conhece nenhum servidor em execução com esta tarefa</translation>
    </message>
    <message>
        <source>sign-in to the database not tested</source>
        <translation>login no banco de dados não testado</translation>
    </message>
    <message>
        <source>signs in to the database</source>
        <translation>faz login no banco de dados</translation>
    </message>
    <message>
        <source>Pool settings</source>
        <translation>Configurações do pool</translation>
    </message>
    <message>
        <source>They would be written into the nodes&apos; files and into the certificate.</source>
        <translation>Eles seriam gravados nos arquivos dos nós e no certificado.</translation>
    </message>
    <message>
        <source>To need no link, give all analyzers the same installation folder</source>
        <translation>Para não precisar de link, dê a todos os analisadores a mesma pasta de instalação</translation>
    </message>
    <message>
        <source>The plan has no IP address for %1</source>
        <translation>O plano não tem um endereço IP para %1</translation>
    </message>
    <message>
        <source>Enter a user who may commit to the repository</source>
        <translation>Digite um usuário que possa fazer commit no repositório</translation>
    </message>
    <message>
        <source>HBase has no access control</source>
        <translation>O HBase não tem controle de acesso</translation>
    </message>
    <message>
        <source>%1 may read, write and create tables</source>
        <translation>%1 pode ler, gravar e criar tabelas</translation>
    </message>
    <message>
        <source>HBase has access control, and the plan does not name the user who runs the servers</source>
        <translation>O HBase tem controle de acesso, e o plano não indica o usuário que executa os servidores</translation>
    </message>
    <message>
        <source>HBase has access control, and no grant to %1 was found</source>
        <translation>O HBase tem controle de acesso, e não foi encontrada nenhuma concessão para %1</translation>
    </message>
    <message>
        <source>A server cannot start without these privileges. In the HBase shell, run: %1</source>
        <translation>Um servidor não pode iniciar sem esses privilégios. No shell do HBase, execute: %1</translation>
    </message>
    <message>
        <source>The driver cannot sign in to %1 as %2 from this host: %3</source>
        <translation>O driver não consegue fazer login em %1 como %2 a partir deste host: %3</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give this host a time zone with a current name</source>
        <translation>Instale o tzdata-legacy no servidor de banco de dados, ou dê a este host um fuso horário com um nome atual</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET %2</source>
        <translation>Antes que ele tenha tabelas: ALTER DATABASE %1 CHARACTER SET %2</translation>
    </message>
    <message>
        <source>In %1, a Polish or Chinese name can stop all statistics, and names that differ only in case overwrite each other&apos;s counts</source>
        <translation>Em %1, um nome polonês ou chinês pode parar todas as estatísticas, e nomes que diferem apenas em maiúsculas sobrescrevem as contagens uns dos outros</translation>
    </message>
    <message>
        <source>The JDBC driver may replace Polish or Chinese letters with question marks in %1</source>
        <translation>O driver JDBC pode substituir letras polonesas ou chinesas por pontos de interrogação em %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager</source>
        <translation>Acrescente characterEncoding=UTF-8 à URL JDBC, no plano e no API Manager</translation>
    </message>
    <message>
        <source>A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log</source>
        <translation>Um servidor de região do HBase recusa eventos, porque uma queda do HDFS danificou seu log de gravação antecipada</translation>
    </message>
    <message>
        <source>A summary table cannot store the letters of a name, so every run of its script fails</source>
        <translation>Uma tabela de resumo não consegue armazenar as letras de um nome, por isso toda execução do seu script falha</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes</source>
        <translation>Exclua o banco de dados e crie-o com CHARACTER SET binary. As tabelas aparecem após alguns minutos</translation>
    </message>
    <message>
        <source>HBase has access control, and refuses the server&apos;s user</source>
        <translation>O HBase tem controle de acesso e recusa o usuário do servidor</translation>
    </message>
    <message>
        <source>Make sure that the DataNodes run, then restart the region servers</source>
        <translation>Certifique-se de que os DataNodes estejam em execução e reinicie os servidores de região</translation>
    </message>
    <message>
        <source>One stored value is too long for a summary table, so every run of its script fails</source>
        <translation>Um valor armazenado é longo demais para uma tabela de resumo, por isso toda execução do seu script falha</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the time zone of this node</source>
        <translation>O PostgreSQL não conhece o fuso horário deste nó</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set binary</source>
        <translation>O banco de dados de estatísticas do API Manager deve usar o conjunto de caracteres binary</translation>
    </message>
    <message>
        <source>Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY</source>
        <translation>Amplie a coluna com ALTER TABLE. Para um endereço de endpoint longo no API Manager, é destination em API_DESTINATION_SUMMARY</translation>
    </message>
    <message>
        <source>For the same reason</source>
        <translation>Pelo mesmo motivo</translation>
    </message>
    <message>
        <source>Start that DataNode. Then restart HBase&apos;s region servers, which can keep refusing events, and its master if that has stopped</source>
        <translation>Inicie esse DataNode. Depois reinicie os servidores de região do HBase, que podem continuar recusando eventos, e o mestre, se ele tiver parado</translation>
    </message>
    <message>
        <source>must be one line of text without ${</source>
        <translation>deve ser uma linha de texto sem ${</translation>
    </message>
    <message>
        <source>The plan still has these hosts of the sample: %1</source>
        <translation>O plano ainda tem estes hosts do exemplo: %1</translation>
    </message>
    <message>
        <source>Replace them with your own hosts</source>
        <translation>Substitua-os pelos seus próprios hosts</translation>
    </message>
    <message>
        <source>--out: enter a file name. The name &quot;-&quot; for standard output is not supported</source>
        <translation>--out: informe um nome de arquivo. O nome “-” para a saída padrão não é aceito</translation>
    </message>
    <message>
        <source>The empty file %1 is not copied; copy it from %2</source>
        <translation>O arquivo vazio %1 não é copiado; copie-o de %2</translation>
    </message>
    <message>
        <source>If %1 is a new node, it would start from the original files</source>
        <translation>Se %1 for um nó novo, ele partiria dos arquivos originais</translation>
    </message>
    <message>
        <source>Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it</source>
        <translation>Reinicie o servidor. Se o banco foi reiniciado antes, defina testOnBorrow como true e validationInterval como 0 na fonte de dados. Senão, aumente seu maxActive e, com ele, o limite de conexões do servidor de banco de dados</translation>
    </message>
    <message>
        <source>The product pack has no scripts that create the tables. Choose the complete zip from WSO2</source>
        <translation>O pacote do produto não tem scripts que criem as tabelas. Escolha o zip completo da WSO2</translation>
    </message>
    <message>
        <source>The server allows too few connections: set max_connections to %1.</source>
        <translation>O servidor permite poucas conexões: defina max_connections como %1.</translation>
    </message>
    <message>
        <source>Tables are missing</source>
        <translation>Faltam as tabelas</translation>
    </message>
    <message>
        <source>Enter its current folder in the plan, or follow the page &quot;Update the product pack&quot; of the guide</source>
        <translation>Informe a pasta atual dele no plano, ou siga a página “Update the product pack” do guia</translation>
    </message>
    <message>
        <source>%1 was installed in %2, but the plan has %3.</source>
        <translation>%1 estava instalado em %2, mas o plano indica %3.</translation>
    </message>
    <message>
        <source>DAS Setup copies nothing from the old folder. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page &quot;Update the product pack&quot; of the guide shows. Never run the servers of both folders.</source>
        <translation>O DAS Setup não copia nada da pasta antiga. O índice, os bancos de dados embutidos, as aplicações e suas próprias configurações ficam lá, a menos que você os copie como mostra a página “Update the product pack” do guia. Nunca execute os servidores das duas pastas.</translation>
    </message>
    <message>
        <source>A node that has missed a deployment keeps its passwords, unless you enter others.</source>
        <translation>Um nó que perdeu uma implantação mantém suas senhas, a menos que você informe outras.</translation>
    </message>
    <message>
        <source>What may be lost: %1</source>
        <translation>O que pode ser perdido: %1</translation>
    </message>
    <message>
        <source>Deploy to the new installation folders?</source>
        <translation>Implantar nas novas pastas de instalação?</translation>
    </message>
    <message>
        <source>The nodes will have different values for %1 (%2).</source>
        <translation>Os nós terão valores diferentes para %1 (%2).</translation>
    </message>
    <message>
        <source>DAS Setup passes only known characters to ssh and sudo.</source>
        <translation>O DAS Setup passa apenas caracteres conhecidos para ssh e sudo.</translation>
    </message>
    <message>
        <source>DAS Setup does not check the tables and privileges on %1</source>
        <translation>O DAS Setup não verifica as tabelas nem os privilégios no %1</translation>
    </message>
    <message>
        <source>%1 connects to %2 on %3 %4</source>
        <translation>%1 se conecta a %2 no %3 %4</translation>
    </message>
    <message>
        <source>It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, it compares the plan with the installation folders on this computer or with the product pack. An imported node needs its folder or a copy. Its first line names the source. Exit code 1: there are differences.</source>
        <translation>Consulta os nós se o plano tiver configurações de SSH ou se --user for informado. Caso contrário, compara o plano com as pastas de instalação neste computador ou com o pacote do produto. Um nó importado precisa da sua pasta ou de uma cópia. A primeira linha indica a origem. Código de saída 1: há diferenças.</translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders of all nodes or unpacked copies of their configuration, or their parent folder</source>
        <translation>USER@HOST de um nó, as pastas de instalação de todos os nós ou cópias descompactadas da configuração deles, ou a pasta pai delas</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or import a copy of the configuration of %2</source>
        <translation>%1 recebe as configurações de %2, cujos arquivos não estão neste computador; implante via SSH ou importe uma cópia da configuração de %2</translation>
    </message>
    <message>
        <source>%1 would start from the product pack, and lack the cluster&apos;s Secure Vault. For a new node, choose the node whose settings it takes (&quot;like&quot;). For the bundle of an existing node, import a copy of its configuration</source>
        <translation>%1 partiria do pacote do produto e ficaria sem o Secure Vault do cluster. Para um nó novo, escolha o nó do qual ele recebe as configurações (&quot;like&quot;). Para o bundle de um nó existente, importe uma cópia da configuração dele</translation>
    </message>
    <message>
        <source>The node has not sent its files</source>
        <translation>O nó não enviou seus arquivos</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan</source>
        <translation>Adicione o jar do driver ao plano</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node, or an unpacked copy of its configuration</source>
        <translation>não é uma pasta; escolha a pasta de instalação de um nó ou uma cópia descompactada da configuração dele</translation>
    </message>
    <message>
        <source>the files have arrived incomplete, or have changed while they were read; try again</source>
        <translation>os arquivos chegaram incompletos ou mudaram durante a leitura; tente novamente</translation>
    </message>
    <message>
        <source>Only the plan&apos;s own values were checked, and not the files of %1</source>
        <translation>Somente os valores do plano foram verificados, e não os arquivos de %1</translation>
    </message>
    <message>
        <source>Use the original pack. To change installed nodes, import them</source>
        <translation>Use o pacote original. Para alterar nós instalados, importe-os</translation>
    </message>
    <message>
        <source>Compared with copies of the nodes&apos; configuration. The nodes were not asked.</source>
        <translation>Comparado com cópias da configuração dos nós. Os nós não foram consultados.</translation>
    </message>
    <message>
        <source>The bundle of an imported node changes its present installation. To install a node anew, remove &quot;importedFrom&quot;, &quot;imported&quot; and &quot;localFolder&quot; from its entry, and name another node in &quot;like&quot;.</source>
        <translation>O bundle de um nó importado altera a instalação atual dele. Para instalar um nó de novo, remova &quot;importedFrom&quot;, &quot;imported&quot; e &quot;localFolder&quot; da entrada dele e indique outro nó em &quot;like&quot;.</translation>
    </message>
    <message>
        <source>Their files are not on this computer. An import over SSH saves none.</source>
        <translation>Os arquivos deles não estão neste computador. Uma importação via SSH não salva nenhum.</translation>
    </message>
    <message>
        <source>A file of %1 cannot be edited</source>
        <translation>Não é possível editar um arquivo de %1</translation>
    </message>
    <message>
        <source>Correct the file, or copy it from the original pack</source>
        <translation>Corrija o arquivo ou copie-o do pacote original</translation>
    </message>
    <message>
        <source>Prints each issue with its plan key and its ID, and its reason and remedy below it. Exit code 1: an error was found.</source>
        <translation>Mostra cada problema com sua chave do plano e seu ID e, abaixo, o motivo e a solução. Código de saída 1: um erro foi encontrado.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder, or one is inside the other; choose another one</source>
        <translation>%1 e %2 têm a mesma pasta de instalação, ou uma está dentro da outra; escolha outra</translation>
    </message>
    <message>
        <source>%1 announces %2, but its HA mode listens on %3</source>
        <translation>%1 anuncia %2, mas seu modo HA escuta em %3</translation>
    </message>
    <message>
        <source>Both addresses stay, unless you change the node&apos;s address in the plan.</source>
        <translation>Os dois endereços são mantidos, a menos que você altere o endereço do nó no plano.</translation>
    </message>
    <message>
        <source>Check that the host has the address of the HA mode</source>
        <translation>Verifique se o host tem o endereço do modo HA</translation>
    </message>
    <message>
        <source>The plan that the nodes have stored has an error: %1</source>
        <translation>O plano armazenado nos nós tem um erro: %1</translation>
    </message>
    <message>
        <source>%1 and %2 share a folder on this computer</source>
        <translation>%1 e %2 compartilham uma pasta neste computador</translation>
    </message>
    <message>
        <source>Both folders are %1.</source>
        <translation>As duas pastas são %1.</translation>
    </message>
    <message>
        <source>%1 is inside %2.</source>
        <translation>%1 está dentro de %2.</translation>
    </message>
    <message>
        <source>Choose a separate folder for each node</source>
        <translation>Escolha uma pasta separada para cada nó</translation>
    </message>
    <message>
        <source>%1 has a file that cannot be read</source>
        <translation>%1 tem um arquivo que não pode ser lido</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>porta %1</translation>
    </message>
    <message>
        <source>port offset %1</source>
        <translation>offset de porta %1</translation>
    </message>
    <message>
        <source>folder %1</source>
        <translation>pasta %1</translation>
    </message>
    <message>
        <source>Nodes on %1 have the same ports or folders: %2</source>
        <translation>Há nós em %1 com as mesmas portas ou pastas: %2</translation>
    </message>
    <message>
        <source>The host has too few free ports.</source>
        <translation>O host não tem portas livres suficientes.</translation>
    </message>
    <message>
        <source>If an address is mistyped, correct it. To share the host, the nodes need these values: %1.</source>
        <translation>Se um endereço foi digitado errado, corrija-o. Para compartilhar o host, os nós precisam destes valores: %1.</translation>
    </message>
    <message>
        <source>Use separate ports and folders</source>
        <translation>Usar portas e pastas separadas</translation>
    </message>
    <message>
        <source>Enter a path that begins with a slash. Windows hosts are not supported</source>
        <translation>Informe um caminho que comece com uma barra. Não há suporte a hosts Windows</translation>
    </message>
    <message>
        <source>The symbolic link is not used, because analyzers share a host</source>
        <translation>O link simbólico não é usado, porque há analisadores que compartilham um host</translation>
    </message>
    <message>
        <source>Create them with `das-setup databases --create --tables`</source>
        <translation>Crie-os com `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. On MyISAM, purging and Spark scripts can hang, and many MySQL services refuse it. Existing tables stay unchanged.</source>
        <translation>Define a categoria dos armazenamentos em analytics-config.xml. Com MyISAM, o expurgo e os scripts Spark podem travar, e muitos serviços MySQL o recusam. As tabelas existentes não mudam.</translation>
    </message>
    <message>
        <source>The nodes could not use the database.</source>
        <translation>Os nós não conseguiriam usar o banco de dados.</translation>
    </message>
    <message>
        <source>User names become case-sensitive in the database of the statistics</source>
        <translation>Os nomes de usuário passam a diferenciar maiúsculas de minúsculas no banco de dados das estatísticas</translation>
    </message>
    <message>
        <source>The statistics need the character set binary. In user tables that are created with it, a search that ignores case misses names with capitals.</source>
        <translation>As estatísticas precisam do charset binary. Nas tabelas de usuários criadas com ele, uma busca que não diferencia maiúsculas de minúsculas não encontra nomes com maiúsculas.</translation>
    </message>
    <message>
        <source>The dashboards will show no countries</source>
        <translation>Os dashboards não mostrarão países</translation>
    </message>
    <message>
        <source>In a cluster, Spark cannot read the geolocation file of the product pack. It needs a shared database, which you fill as the troubleshooting guide describes.</source>
        <translation>Em um cluster, o Spark não consegue ler o arquivo de geolocalização do pacote do produto. Ele precisa de um banco de dados compartilhado, que você preenche como descreve o guia de solução de problemas.</translation>
    </message>
    <message>
        <source>Add a geolocation database</source>
        <translation>Adicionar banco de geolocalização</translation>
    </message>
    <message>
        <source>Purging can hang on the MyISAM tables of this version</source>
        <translation>O expurgo pode travar nas tabelas MyISAM desta versão</translation>
    </message>
    <message>
        <source>New records then wait too. InnoDB applies to new tables, and the connection test lists those that you must convert.</source>
        <translation>Nesse caso, os novos registros também esperam. O InnoDB vale para tabelas novas, e o teste de conexão lista as que você precisa converter.</translation>
    </message>
    <message>
        <source>A JDBC URL must begin with &quot;jdbc:&quot;, the type of database and a colon</source>
        <translation>Uma URL JDBC deve começar com &quot;jdbc:&quot;, o tipo de banco de dados e dois-pontos</translation>
    </message>
    <message>
        <source>The JDBC URL does not name a server and a database in the form of %1</source>
        <translation>A URL JDBC não indica um servidor e um banco de dados no formato do %1</translation>
    </message>
    <message>
        <source>The port in the JDBC URL is not a number from 1 to 65535</source>
        <translation>A porta na URL JDBC não é um número de 1 a 65535</translation>
    </message>
    <message>
        <source>Enter a URL such as %1</source>
        <translation>Informe uma URL como %1</translation>
    </message>
    <message>
        <source>These databases have no tables: %1</source>
        <translation>Estes bancos de dados não têm tabelas: %1</translation>
    </message>
    <message>
        <source>%1 has no tables of places, so no country will be found</source>
        <translation>%1 não tem tabelas de lugares, então nenhum país será encontrado</translation>
    </message>
    <message>
        <source>Fill the geolocation database as the troubleshooting guide describes</source>
        <translation>Preencha o banco de dados de geolocalização como descreve o guia de solução de problemas</translation>
    </message>
    <message>
        <source>%1 has tables, but lacks some of those of %2</source>
        <translation>%1 tem tabelas, mas faltam algumas das de %2</translation>
    </message>
    <message>
        <source>Run the script by hand, because DAS Setup fills only empty databases</source>
        <translation>Execute o script manualmente, porque o DAS Setup só preenche bancos de dados vazios</translation>
    </message>
    <message>
        <source>%1, which creates the tables, is neither in the product pack nor in an installation folder on this computer. Choose the original pack, as downloaded</source>
        <translation>%1, que cria as tabelas, não está no pacote do produto nem em uma pasta de instalação neste computador. Escolha o pacote original, tal como foi baixado</translation>
    </message>
    <message>
        <source>In %1, names that differ only in case overwrite each other&apos;s counts</source>
        <translation>Em %1, nomes que diferem apenas em maiúsculas e minúsculas sobrescrevem as contagens uns dos outros</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of places</source>
        <translation>%1 não consegue armazenar todas as letras dos nomes de lugares</translation>
    </message>
    <message>
        <source>Run this, and load the places again: %1</source>
        <translation>Execute isto e carregue os lugares de novo: %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Adicione characterEncoding=UTF-8 à URL JDBC</translation>
    </message>
    <message>
        <source>Stop the servers, and run this for each of these tables: %1</source>
        <translation>Pare os servidores e execute isto para cada uma destas tabelas: %1</translation>
    </message>
    <message>
        <source>Purging and Spark scripts can hang on these MyISAM tables, and new events then wait: %1</source>
        <translation>O expurgo e os scripts Spark podem travar nestas tabelas MyISAM, e então os novos eventos esperam: %1</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of users, APIs or places</source>
        <translation>%1 não consegue armazenar todas as letras dos nomes de usuários, APIs ou lugares</translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables</source>
        <translation>Escolha primeiro o pacote do produto. Ele contém os scripts que criam as tabelas</translation>
    </message>
    <message>
        <source>Replaced by %1</source>
        <translation>Substituído por %1</translation>
    </message>
    <message>
        <source>%1 replaces these files, which go into the backup: %2</source>
        <translation>%1 substitui estes arquivos, que vão para o backup: %2</translation>
    </message>
    <message>
        <source>Spark&apos;s master has no application, so scripts hang</source>
        <translation>O master do Spark não tem aplicação, então os scripts travam</translation>
    </message>
    <message>
        <source>Start it, which first ends a process that stays</source>
        <translation>Inicie-o; isso encerra primeiro um processo que tenha restado</translation>
    </message>
    <message>
        <source>Spark&apos;s master has the application</source>
        <translation>O master do Spark tem a aplicação</translation>
    </message>
    <message>
        <source>A Spark master is taking over</source>
        <translation>Um master do Spark está assumindo</translation>
    </message>
    <message>
        <source>Spark&apos;s master could not be asked for its application</source>
        <translation>Não foi possível consultar o master do Spark sobre sua aplicação</translation>
    </message>
    <message>
        <source>restarts, because it is shutting down</source>
        <translation>reinicia, porque está sendo encerrado</translation>
    </message>
    <message>
        <source>The plan has two %1 drivers: %2 and %3</source>
        <translation>O plano tem dois drivers do %1: %2 e %3</translation>
    </message>
    <message>
        <source>A server loads only one of them, for all its connections.</source>
        <translation>Um servidor carrega apenas um deles, para todas as suas conexões.</translation>
    </message>
    <message>
        <source>Choose the same jar for both connections</source>
        <translation>Escolha o mesmo jar para as duas conexões</translation>
    </message>
    <message>
        <source>%1 has several %2 drivers: %3</source>
        <translation>%1 tem vários drivers do %2: %3</translation>
    </message>
    <message>
        <source>The server may load the oldest one.</source>
        <translation>O servidor pode carregar o mais antigo.</translation>
    </message>
    <message>
        <source>Choose one jar in the plan. The deployment removes the others</source>
        <translation>Escolha um jar no plano. A implantação remove os outros</translation>
    </message>
    <message>
        <source>Remove %1 from %2 in %3. That option would keep Spark&apos;s executors from using the time zone %4</source>
        <translation>Remova %1 de %2 em %3. Essa opção impediria os executores do Spark de usar o fuso horário %4</translation>
    </message>
    <message>
        <source>Deploy the plan. If the nodes have it already, remove any other -Duser.timezone from the servers&apos; environment and start command. Then stop all servers, and start them again</source>
        <translation>Implante o plano. Se os nós já o tiverem, remova qualquer outro -Duser.timezone do ambiente e do comando de inicialização dos servidores. Depois, pare todos os servidores e inicie-os de novo</translation>
    </message>
    <message>
        <source>The time zone is %1 on %2, but %3 on %4</source>
        <translation>O fuso horário é %1 em %2, mas %3 em %4</translation>
    </message>
    <message>
        <source>The time zone is %1 for Spark&apos;s executors on %2, but %3 for the server</source>
        <translation>O fuso horário é %1 para os executores do Spark em %2, mas %3 para o servidor</translation>
    </message>
    <message>
        <source>If receivers or analyzers differ in their time zones, Spark overwrites daily sums with a part of the day.</source>
        <translation>Se os receptores ou analisadores tiverem fusos horários diferentes, o Spark sobrescreve as somas diárias com uma parte do dia.</translation>
    </message>
    <message>
        <source>The time zone is %1 on the servers, but %2 in the plan</source>
        <translation>O fuso horário é %1 nos servidores, mas %2 no plano</translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>Os eventos com mais de %n dia serão excluídos todos os dias.</numerusform>
            <numerusform>Os eventos com mais de %n dias serão excluídos todos os dias.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change the time zone?</source>
        <translation>Alterar o fuso horário?</translation>
    </message>
    <message>
        <source>restarts together with all others, because the time zone, the cluster domain or the membership settings change</source>
        <translation>reinicia junto com todos os outros, porque o fuso horário, o domínio do cluster ou as configurações de associação mudam</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to that of each host.</source>
        <translation>O fuso horário muda de %1 para o de cada host.</translation>
    </message>
    <message>
        <source>The time zone changes from that of each host to %1.</source>
        <translation>O fuso horário muda do de cada host para %1.</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to %2.</source>
        <translation>O fuso horário muda de %1 para %2.</translation>
    </message>
    <message>
        <source>The days then begin at another hour, so Spark can overwrite the latest daily and monthly sums with wrong ones. An undo does not repair them.</source>
        <translation>Os dias passam a começar em outra hora, então o Spark pode sobrescrever as últimas somas diárias e mensais com valores errados. Desfazer não as corrige.</translation>
    </message>
    <message>
        <source>Stop the servers of all nodes before you start any of them.</source>
        <translation>Pare os servidores de todos os nós antes de iniciar qualquer um deles.</translation>
    </message>
    <message>
        <source>Its time zone cannot change while other nodes are skipped</source>
        <translation>Seu fuso horário não pode mudar enquanto outros nós forem ignorados</translation>
    </message>
    <message>
        <source>Deploy to all nodes</source>
        <translation>Implante em todos os nós</translation>
    </message>
    <message>
        <source>the time zone</source>
        <translation>o fuso horário</translation>
    </message>
    <message>
        <source>%1 sets the time zone %2, which the plan does not take over</source>
        <translation>%1 define o fuso horário %2, que o plano não incorpora</translation>
    </message>
    <message>
        <source>A plan has a time zone only if the files give the same valid name to all servers and to Spark&apos;s executors. Different zones destroy the daily sums.</source>
        <translation>Um plano só tem fuso horário se os arquivos derem o mesmo nome válido a todos os servidores e aos executores do Spark. Fusos diferentes destroem as somas diárias.</translation>
    </message>
    <message>
        <source>Enter the time zone in the plan, unless all hosts have it</source>
        <translation>Informe o fuso horário no plano, a menos que todos os hosts o tenham</translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events at midnight in the servers&apos; time zone. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation>Ativa o expurgo em analytics-config.xml, que exclui os eventos mais antigos à meia-noite no fuso horário dos servidores. Se não for definido, os nós mantêm suas configurações de expurgo.</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>&amp;Fuso horário</translation>
    </message>
    <message>
        <source>Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or Europe/Berlin. With summer time, one hour a year is missing from the sums. If you leave it empty, all hosts must have the same time zone.</source>
        <translation>Define o fuso horário em wso2server.sh e spark-defaults.conf, como UTC ou Europe/Berlin. Com horário de verão, falta uma hora por ano nas somas. Se ficar vazio, todos os hosts devem ter o mesmo fuso horário.</translation>
    </message>
    <message>
        <source>Enter a time zone such as UTC or Europe/Berlin</source>
        <translation>Informe um fuso horário como UTC ou Europe/Berlin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the time zone database of Java 7 and 8</source>
        <translation>&quot;%1&quot; não está no banco de dados de fusos horários do Java 7 e 8</translation>
    </message>
    <message>
        <source>Java silently uses GMT for a name that it lacks. For a name from after 2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev.</source>
        <translation>O Java usa GMT sem avisar quando não conhece um nome. Em vez de um nome posterior a 2015, como Europe/Kyiv, use o mais antigo, como Europe/Kiev.</translation>
    </message>
    <message>
        <source>The driver class %1 does not accept a URL that begins with %2</source>
        <translation>A classe de driver %1 não aceita uma URL que comece com %2</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/runbook.html. Bundles that start from the product pack need all passwords of the plan, and its keystore. A node refuses a bundle with another administrator&apos;s password or another key, unless its administrator accepts that.</source>
        <translation>Os zips contêm senhas. Compartilhe-os somente por um canal seguro. Continue com cluster/runbook.html. Os bundles que partem do pacote do produto precisam de todas as senhas do plano e do seu keystore. Um nó recusa um bundle com outra senha do administrador ou outra chave, a menos que seu administrador aceite isso.</translation>
    </message>
    <message>
        <source>To install it, deploy the plan, or create bundles.</source>
        <translation>Para instalá-lo, implante o plano ou crie bundles.</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation>Cria um novo certificado para a mesma chave, com os nomes de todos os nós</translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  %n arquivo</numerusform>
            <numerusform>%1  %n arquivos</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes the files that undos have kept, which contain passwords</source>
        <translation>Remove os arquivos guardados ao desfazer, que contêm senhas</translation>
    </message>
    <message>
        <source>These bundles have another administrator&apos;s password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept password-change. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Estes bundles têm uma senha do administrador diferente da dos arquivos ou dos bundles anteriores de: %1. Se for essa a intenção, peça aos administradores deles que instalem com --accept password-change. Caso contrário, crie os bundles de novo com a senha do cluster.</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore is needed, but is not on this computer. Ask whoever has created it for the file and its password, and copy it to %1. With access over SSH, `das-setup keys --from-nodes` fetches both</source>
        <translation>O keystore do cluster é necessário, mas não está neste computador. Peça o arquivo e sua senha a quem o criou e copie-o para %1. Com acesso por SSH, `das-setup keys --from-nodes` obtém ambos</translation>
    </message>
    <message>
        <source>The folders %1 and %2 can still have passwords of Secure Vault in plain text. Delete both, and any earlier bundles. The earlier deployments can then no longer be undone</source>
        <translation>As pastas %1 e %2 ainda podem conter senhas do Secure Vault em texto simples. Exclua ambas, assim como os bundles anteriores. Depois disso, as implantações anteriores não poderão mais ser desfeitas</translation>
    </message>
    <message>
        <source>A restart is pending: the server runs with earlier files</source>
        <translation>Há uma reinicialização pendente: o servidor está em execução com arquivos anteriores</translation>
    </message>
    <message>
        <source>Stop all nodes before you start any, because servers with the old and the new files must not meet</source>
        <translation>Pare todos os nós antes de iniciar qualquer um, porque servidores com os arquivos antigos e com os novos não devem se encontrar</translation>
    </message>
    <message>
        <source>%1, from bundles</source>
        <translation>%1, a partir de bundles</translation>
    </message>
    <message>
        <source>This deployment has no backup. An undo can only restore the original files.</source>
        <translation>Esta implantação não tem backup. Ao desfazê-la, só é possível restaurar os arquivos originais.</translation>
    </message>
    <message>
        <source>An interrupted change of its files was finished first</source>
        <translation>Uma alteração interrompida de seus arquivos foi concluída primeiro</translation>
    </message>
    <message>
        <source>Only the interrupted change was finished</source>
        <translation>Somente a alteração interrompida foi concluída</translation>
    </message>
    <message>
        <source>One of its records is damaged, so it is unknown what to undo</source>
        <translation>Um de seus registros está danificado, por isso não se sabe o que desfazer</translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo ID&quot; on each node, or deploy the previous plan</source>
        <translation>Execute &quot;node.sh undo ID&quot; em cada nó ou implante o plano anterior</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes have no backup of the last deployment: %1. Deploy an earlier plan instead</source>
        <translation>Nada foi desfeito, porque estes nós não têm backup da última implantação: %1. Em vez disso, implante um plano anterior</translation>
    </message>
    <message>
        <source>These nodes have no backup of the last deployment: %1. The undo therefore takes back all deployments, and restores the original files. To take back less, deploy an earlier plan instead.</source>
        <translation>Estes nós não têm backup da última implantação: %1. Por isso, todas as implantações são desfeitas e os arquivos originais são restaurados. Para desfazer menos, implante um plano anterior em vez disso.</translation>
    </message>
    <message>
        <source>Undo the first deployment of these nodes?</source>
        <translation>Desfazer a primeira implantação destes nós?</translation>
    </message>
    <message>
        <source>Undo the first deployment of nodes</source>
        <translation>Desfazer a primeira implantação de nós</translation>
    </message>
    <message>
        <source>is damaged. Install the node&apos;s last bundle again, or delete this file to treat the node as an imported one</source>
        <translation>está danificado. Instale de novo o último bundle do nó ou exclua este arquivo para tratar o nó como importado</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as START-HERE.txt describes, then restart the server</source>
        <translation>Adicione o jar do driver, conforme descrito em START-HERE.txt, e reinicie o servidor</translation>
    </message>
    <message>
        <source>%1 is a receiver</source>
        <translation>%1 é um receptor</translation>
    </message>
    <message>
        <source>%1 is an indexer</source>
        <translation>%1 é um indexador</translation>
    </message>
    <message>
        <source>%1 is an analyzer</source>
        <translation>%1 é um analisador</translation>
    </message>
    <message>
        <source>%1 is a dashboard</source>
        <translation>%1 é um dashboard</translation>
    </message>
    <message>
        <source>Its name suggests another role.</source>
        <translation>O nome sugere outra função.</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>%n outro nó tem %1.</numerusform>
            <numerusform>Outros %n nós têm %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has an additional role</source>
        <translation>%1 tem uma função adicional</translation>
    </message>
    <message>
        <source>%1 has fewer roles</source>
        <translation>%1 tem menos funções</translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>Outros nós têm %n função.</numerusform>
            <numerusform>Outros nós têm %n funções.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in another network</source>
        <translation>%1 está em outra rede</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>%n outro nó está em %1.</numerusform>
            <numerusform>Outros %n nós estão em %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>%n outro nó tem o valor padrão.</numerusform>
            <numerusform>Outros %n nós têm o valor padrão.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>e mais %n nó</numerusform>
            <numerusform>e mais %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1</source>
        <extracomment>Other nodes that have the role of a group, as in &quot;Dashboard and analyzer2&quot;.</extracomment>
        <translation>e %1</translation>
    </message>
    <message>
        <source>As a second role</source>
        <translation>Como segunda função</translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n master do Spark</numerusform>
            <numerusform>%n masters do Spark</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>Os eventos são excluídos após %n dia</numerusform>
            <numerusform>Os eventos são excluídos após %n dias</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan deletes no events</source>
        <translation>O plano não exclui eventos</translation>
    </message>
    <message>
        <source>Events are never deleted</source>
        <translation>Os eventos nunca são excluídos</translation>
    </message>
    <message>
        <source>Also a receiver</source>
        <translation>Também receptor</translation>
    </message>
    <message>
        <source>Also an indexer</source>
        <translation>Também indexador</translation>
    </message>
    <message>
        <source>Also an analyzer</source>
        <translation>Também analisador</translation>
    </message>
    <message>
        <source>Also a dashboard</source>
        <translation>Também dashboard</translation>
    </message>
    <message>
        <source>Commits to SVN</source>
        <translation>Grava no SVN</translation>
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
        <translation>Usuários</translation>
    </message>
    <message>
        <source>Every node</source>
        <translation>Cada nó</translation>
    </message>
    <message>
        <source>%1. %2 Is this intended?</source>
        <extracomment>%1 is like &quot;indexer2 is in another network&quot;, and %2 is a sentence about the other nodes.</extracomment>
        <translation>%1. %2 Isso é intencional?</translation>
    </message>
    <message>
        <source>Changed files of %1: %2</source>
        <translation>Arquivos alterados de %1: %2</translation>
    </message>
    <message>
        <source>Checks only Java and the installation folder of each host, and tests no service before a restart</source>
        <translation>Verifica apenas o Java e a pasta de instalação de cada host e não testa nenhum serviço antes de reiniciar</translation>
    </message>
    <message>
        <source>Who gets what, in this order</source>
        <translation>Quem recebe o quê, nesta ordem</translation>
    </message>
    <message>
        <source>The runbook is %1</source>
        <translation>O runbook é %1</translation>
    </message>
    <message>
        <source>Sets max_connections to %1 on %2.</source>
        <translation>Define max_connections como %1 em %2.</translation>
    </message>
    <message>
        <source>Resolves the warnings of the connection test.</source>
        <translation>Resolve os avisos do teste de conexão.</translation>
    </message>
    <message>
        <source>A server that runs in a copy of its folder needs a bundle instead.</source>
        <translation>Já um servidor executado em uma cópia da sua pasta precisa de um bundle.</translation>
    </message>
    <message>
        <source>First copy each folder to its host, as %1.</source>
        <translation>Primeiro, copie cada pasta para o respectivo host, como %1.</translation>
    </message>
    <message>
        <source>Its earlier bundle is missing or damaged, so all its files count as changed</source>
        <translation>Seu bundle anterior está ausente ou danificado, por isso todos os seus arquivos contam como alterados</translation>
    </message>
    <message>
        <source>Testing the services</source>
        <translation>Testando os serviços</translation>
    </message>
    <message>
        <source>The first deployment of the plan.</source>
        <translation>A primeira implantação do plano.</translation>
    </message>
    <message>
        <source>Files were changed, but no setting of the plan.</source>
        <translation>Foram alterados arquivos, mas nenhuma configuração do plano.</translation>
    </message>
    <message>
        <source>No configuration file was changed.</source>
        <translation>Nenhum arquivo de configuração foi alterado.</translation>
    </message>
    <message>
        <source>Only Java and the installation folders were checked</source>
        <translation>Apenas o Java e as pastas de instalação foram verificados</translation>
    </message>
    <message>
        <source>The folder of %1 belongs to another cluster.</source>
        <translation>A pasta de %1 pertence a outro cluster.</translation>
    </message>
    <message>
        <source>An undo does not bring them back.</source>
        <translation>Desfazer não os recupera.</translation>
    </message>
    <message>
        <source>Compared with the bundles of %1. A node that has not installed those also gets their changes.</source>
        <translation>Comparado com os bundles de %1. Um nó que não os instalou também recebe as alterações deles.</translation>
    </message>
    <message>
        <source>Nothing differs from the bundles of %1.</source>
        <translation>Nada difere dos bundles de %1.</translation>
    </message>
    <message>
        <source>The undo replaces files that were edited on %1. The edited versions are kept in das-setup-backup.</source>
        <translation>Desfazer substitui arquivos editados em %1. As versões editadas são mantidas em das-setup-backup.</translation>
    </message>
    <message>
        <source>Change the files of running servers, which then use old and new values at once: %1.</source>
        <translation>Alterar os arquivos de servidores em execução, que usarão valores antigos e novos ao mesmo tempo: %1.</translation>
    </message>
    <message>
        <source>The servers may fail to start, or may lose events. To avoid this, correct the cause and test again.</source>
        <translation>Os servidores podem não iniciar ou perder eventos. Para evitar isso, corrija a causa e teste de novo.</translation>
    </message>
    <message>
        <source>Continue although a test has failed?</source>
        <translation>Continuar mesmo com falha em um teste?</translation>
    </message>
    <message>
        <source>Continue although a test has failed</source>
        <translation>Continuar mesmo com falha em um teste</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern</source>
        <translation>%1 não oferece suporte a este modelo de implantação</translation>
    </message>
    <message>
        <source>The plan has a value that it does not use</source>
        <translation>O plano tem um valor que não usa</translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1 (o mesmo para mais %n servidor)</numerusform>
            <numerusform>%1 (o mesmo para mais %n servidores)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 não é um NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>é um servidor HBase</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Verifique a porta. Ela consta em fs.defaultFS no core-site.xml do NameNode e geralmente é 8020 ou 9000, não a porta web</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 usa a versão %2 do IPC do Hadoop, portanto é anterior ao Hadoop 2.1</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 não é um endereço válido do ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 não abre uma sessão em %2</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>O ZooKeeper não respondeu à consulta de %1 em %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>O ZooKeeper nega o acesso a %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>O ZooKeeper não consegue ler %1: %2</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>o servidor não a oferece mais</translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1</source>
        <translation>Reinstale o MariaDB Connector/C ou a versão portátil do DAS Setup. Detalhes: %1</translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH creates such links, and START-HERE.txt has the command.</source>
        <translation>O Spark usa a pasta do analisador líder em todos os analisadores. A implantação via SSH cria esses links, e o START-HERE.txt contém o comando.</translation>
    </message>
    <message>
        <source>Keep them if your cluster already uses this folder. A new cluster needs an empty one</source>
        <translation>Mantenha-os se o seu cluster já usa esta pasta. Um novo cluster precisa de uma pasta vazia</translation>
    </message>
    <message>
        <source>Prints a log to the standard error output</source>
        <translation>Imprime um log na saída de erro padrão</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; remove it, and enter it in the window, or use --secrets FILE or the environment</source>
        <translation>um plano não pode conter senha; remova-a e informe-a na janela, ou use --secrets FILE ou o ambiente</translation>
    </message>
    <message>
        <source>Enter a datasource; the Review page and `das-setup diff` show where</source>
        <translation>Informe um datasource; a página Revisão e `das-setup diff` mostram onde</translation>
    </message>
    <message>
        <source>Add the mount; the Review page and `das-setup diff` show it</source>
        <translation>Adicione a montagem; a página Revisão e `das-setup diff` mostram qual</translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or enter the days to keep events on the Event store page (eventStore.keepDays in the plan file)</source>
        <translation>Liste as tabelas em purge-include-tables ou informe os dias para manter os eventos na página Armazenamento (eventStore.keepDays no arquivo do plano)</translation>
    </message>
    <message>
        <source>Enter the days to keep events on the Event store page (eventStore.keepDays in the plan file). That purges only the tables of raw events</source>
        <translation>Informe os dias para manter os eventos na página Armazenamento (eventStore.keepDays no arquivo do plano). Isso expurga apenas as tabelas de eventos brutos</translation>
    </message>
    <message>
        <source>Choose the whole installation folder. To import only some configuration files, name the product: das-setup import --product ID</source>
        <translation>Escolha a pasta de instalação inteira. Para importar apenas alguns arquivos de configuração, informe o produto: das-setup import --product ID</translation>
    </message>
    <message>
        <source>Review the change: open the Review page, or run `das-setup diff`</source>
        <translation>Revise a alteração: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>It is not in the plan, because only the nodes have named it. Use it only if you trust that host (ssh/jumpHost in the plan file).</source>
        <translation>Ele não está no plano, pois apenas os nós o indicaram. Use-o somente se confiar nesse host (ssh/jumpHost no arquivo do plano).</translation>
    </message>
    <message>
        <source>It is not in the plan, because no other node confirms it. Use it only if that is your user (ssh/user in the plan file).</source>
        <translation>Ele não está no plano porque nenhum outro nó o confirma. Use-o somente se esse for o seu usuário (ssh/user no arquivo do plano).</translation>
    </message>
    <message>
        <source>Check their addresses. When they respond, open the Review page, or run `das-setup diff`</source>
        <translation>Verifique seus endereços. Quando eles responderem, abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Review the differences: open the Review page, or run `das-setup diff`</source>
        <translation>Revise as diferenças: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it on the Review page or with --fetch-jars</source>
        <translation>Adicione o jar do driver ao plano ou baixe-o na página Revisão ou com --fetch-jars</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or deploy into its folder on its host (`das-setup deploy --local`)</source>
        <translation>%1 é um servidor autônomo sem endereço; crie um bundle ou implante na pasta dele, no próprio host (`das-setup deploy --local`)</translation>
    </message>
    <message>
        <source>A deployment over SSH does not support Secure Vault, which asks for the keystore password on each host. If the nodes have a vault, create bundles, or deploy into the folder on each host (`das-setup deploy --local`).</source>
        <translation>Uma implantação via SSH não oferece suporte ao Secure Vault, que pede a senha do keystore em cada host. Se os nós tiverem o Secure Vault, crie bundles ou implante na pasta em cada host (`das-setup deploy --local`).</translation>
    </message>
    <message>
        <source>To index them later, click Index again on the Cluster page, or run `das-setup reindex`.</source>
        <translation>Para indexá-los mais tarde, clique em Indexar novamente na página Cluster, ou execute `das-setup reindex`.</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, and compare the members (on the Review page, or with `das-setup diff`). If the parts do not merge, restart the smaller one</source>
        <translation>Abra a porta do cluster nos dois sentidos e compare os membros (na página Revisão ou com `das-setup diff`). Se as partes não se unirem, reinicie a menor</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare os arquivos do nó com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>When all indexers run, click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Quando todos os indexadores estiverem em execução, clique em Indexar novamente na página Cluster, ou execute `das-setup reindex`</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with the plan (on the Review page, or with `das-setup diff`), then restart the node</source>
        <translation>Libere a porta %1, compare o axis2.xml com o plano (na página Revisão ou com `das-setup diff`) e reinicie o nó</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (on the Review page, or with `das-setup diff`). Open the cluster port in both directions</source>
        <translation>Compare o domínio, os endereços e os membros (na página Revisão ou com `das-setup diff`). Abra a porta do cluster nos dois sentidos</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (on the Review page, or with `das-setup diff`), and find errors above this line</source>
        <translation>Compare o event-processor.xml com o plano (na página Revisão ou com `das-setup diff`) e procure erros acima desta linha</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: deploy the plan again</source>
        <translation>Defina AutoCommit como false neste nó: implante o plano novamente</translation>
    </message>
    <message>
        <source>Start the node, or check where log4j.properties sends the log. On the command line, choose its log with --logs %1=FILE</source>
        <translation>Inicie o nó ou verifique para onde log4j.properties envia o log. Na linha de comando, escolha o log dele com --logs %1=FILE</translation>
    </message>
    <message>
        <source>Restart the server (`das-setup start`)</source>
        <translation>Reinicie o servidor (`das-setup start`)</translation>
    </message>
    <message>
        <source>Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or give all hosts one time zone</source>
        <translation>Informe um fuso horário na página Nós (cluster/timeZone no arquivo do plano) ou use o mesmo fuso horário em todos os hosts</translation>
    </message>
    <message>
        <source>This is only a copy of the configuration of %1. Create bundles, deploy over SSH, or choose its installation folder under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Isto é apenas uma cópia da configuração de %1. Crie bundles, implante via SSH ou escolha a pasta de instalação dele em “Em pastas DAS_HOME” (&quot;localFolder&quot; no arquivo do plano)</translation>
    </message>
    <message>
        <source>The files of the imported node %1 are not on this computer. Deploy over SSH, or choose an unpacked copy of its configuration under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>Os arquivos do nó importado %1 não estão neste computador. Implante via SSH ou escolha uma cópia descompactada da configuração dele em “Em pastas DAS_HOME” (&quot;localFolder&quot; no arquivo do plano)</translation>
    </message>
    <message>
        <source>%1 is missing. Enter the keystore password on the Security page, or use --secrets FILE</source>
        <translation>Falta %1. Informe a senha do keystore na página Segurança ou use --secrets FILE</translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it on the Security page, or run `das-setup keys`</source>
        <translation>Um keystore no formato PKCS12 não pode ser lido sem a senha; converta-o na página Segurança, ou execute `das-setup keys`</translation>
    </message>
    <message>
        <source>%1 is missing. Enter this password in the window, or use --secrets FILE</source>
        <translation>Falta %1. Informe esta senha na janela ou use --secrets FILE</translation>
    </message>
    <message>
        <source>To give all nodes the same password, enter the current one and deploy. Enter the administrator&apos;s on the Security page, and any other under &quot;Change password&quot; on the Review page. On the command line, use --secrets FILE.</source>
        <translation>Para dar a mesma senha a todos os nós, informe a atual e implante. Informe a do administrador na página Segurança, e qualquer outra em “Alterar senha” na página Revisão. Na linha de comando, use --secrets FILE.</translation>
    </message>
    <message>
        <source>DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the plan file), run WSO2&apos;s ciphertool.sh on each node, and then import the cluster</source>
        <translation>O DAS Setup não ativa o Secure Vault. Implante sem ele (cluster/secureVault no arquivo do plano), execute o ciphertool.sh da WSO2 em cada nó e depois importe o cluster</translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, click Renew certificate on the Security page, or run `das-setup keys --renew`. Then deploy</source>
        <translation>Renove-o com a mesma chave: com o keystore no plano, clique em Renovar certificado na página Segurança, ou execute `das-setup keys --renew`. Depois implante</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair on the Security page, or run `das-setup keys`</source>
        <translation>Dê ao cluster um par de chaves próprio na página Segurança, ou execute `das-setup keys`</translation>
    </message>
    <message>
        <source>The nodes would lose their key, and get another one. Publishers that trust only the current certificate could no longer connect. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Os nós perderiam sua chave e receberiam outra. Os publicadores que confiam apenas no certificado atual não poderiam mais se conectar. Para salvar a chave antes, copie o keystore de um nó, ou execute `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>This undoes the first deployment of at least one node. That node loses the settings, the passwords and the key that DAS Setup wrote. If it was set up from the product pack, it leaves the cluster. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>Isto desfaz a primeira implantação de pelo menos um nó. Esse nó perde as configurações, as senhas e a chave que o DAS Setup gravou. Se foi configurado a partir do pacote do produto, ele sai do cluster. Para salvar a chave antes, copie o keystore de um nó, ou execute `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>Use a supported pattern (%1)</source>
        <translation>Use um modelo com suporte (%1)</translation>
    </message>
    <message>
        <source>To download %1 (%2), click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Para baixar %1 (%2), clique em Baixar na página Revisão ou acrescente --fetch-jars ao implantar ou ao criar os pacotes de nó</translation>
    </message>
    <message>
        <source>To download them, click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>Para baixá-las, clique em Baixar na página Revisão ou acrescente --fetch-jars ao implantar ou ao criar os pacotes de nó</translation>
    </message>
    <message>
        <source>Copy the keystore to this computer, or run `das-setup keys --from-nodes`</source>
        <translation>Copie o keystore para este computador, ou execute `das-setup keys --from-nodes`</translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security page, or run `das-setup keys`</source>
        <translation>Com o keystore no plano, clique em Converter em JKS na página Segurança, ou execute `das-setup keys`</translation>
    </message>
    <message>
        <source>Compare the plan with the nodes on the Review page, or run `das-setup diff`</source>
        <translation>Compare o plano com os nós na página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>On the Nodes page, let each new node take the settings of a running node (&quot;like&quot; in the plan file)</source>
        <translation>Na página Nós, faça cada novo nó receber as configurações de um nó em execução (&quot;like&quot; no arquivo do plano)</translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply another password with every deployment. In the plan file, set security/ownAdminLogin, so that a password is generated.</source>
        <translation>Qualquer pessoa pode fazer login no console de gerenciamento, a menos que você forneça outra senha a cada implantação. No arquivo do plano, defina security/ownAdminLogin para que uma senha seja gerada.</translation>
    </message>
    <message>
        <source>Keys in the plan file: %1</source>
        <translation>Chaves no arquivo do plano: %1</translation>
    </message>
    <message>
        <source>%1 has missed a change of the key or the certificate, and needs the keystore. Copy it to this computer, or run `das-setup keys --from-nodes`. Then deploy again</source>
        <translation>%1 perdeu uma alteração da chave ou do certificado e precisa do keystore. Copie-o para este computador, ou execute `das-setup keys --from-nodes`. Depois implante novamente</translation>
    </message>
    <message>
        <source>Convert its tables as the troubleshooting guide explains. The command das-setup test --json prints the SQL statements as “conversion”</source>
        <translation>Converta as tabelas como explica o guia de solução de problemas. O comando das-setup test --json mostra as instruções SQL como “conversion”</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Adicione os nomes de todos os hosts do HBase e do ZooKeeper ao DNS ou ao arquivo hosts. Verificar hosts, na página Nós, ou `das-setup deploy --check` testa a conexão a partir de cada nó</translation>
    </message>
    <message>
        <source>Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>Verifique se todos os indexadores estão em execução e indexe esses eventos novamente: clique em Indexar novamente na página Cluster, ou execute `das-setup reindex`</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Verifique o nome e a porta do NameNode. Verificar hosts, na página Nós, ou `das-setup deploy --check` testa a conexão a partir de cada nó</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit: test the connection on the Synchronizer page, or run `das-setup test`</source>
        <translation>Verifique a permissão de commit do usuário: teste a conexão na página Sincronizador, ou execute `das-setup test`</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare DeploymentSynchronizer em carbon.xml com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare o analytics-config.xml com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare it with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Compare o registry.xml com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Convert the table to the character set binary. For API Manager&apos;s statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how</source>
        <translation>Converta a tabela para o conjunto de caracteres binary. Para as estatísticas do API Manager, teste a conexão (na página Bancos de dados ou com `das-setup test`); o teste explica como</translation>
    </message>
    <message>
        <source>Create the database on the Databases page, or run `das-setup databases`</source>
        <translation>Crie o banco de dados na página Bancos de dados, ou execute `das-setup databases`</translation>
    </message>
    <message>
        <source>Deploy the plan again</source>
        <translation>Implante o plano novamente</translation>
    </message>
    <message>
        <source>Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf</source>
        <translation>Implante o plano novamente. Em um cluster importado, a página Revisão e `das-setup diff` indicam a linha a adicionar a spark-defaults.conf</translation>
    </message>
    <message>
        <source>Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys</source>
        <translation>Exclua o banco de dados e crie-o na página Bancos de dados, ou execute `das-setup databases --create --tables`. Isso adiciona as chaves</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>Procure erros de datasource acima desta linha. Compare o stats-datasources.xml com o plano: abra a página Revisão, ou execute `das-setup diff`</translation>
    </message>
    <message>
        <source>Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant</source>
        <translation>Conceda a esse usuário leitura, gravação e criação no namespace default e reinicie o servidor. O teste de conexão (na página Armazenamento ou com `das-setup test`) indica a concessão</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)</source>
        <translation>Leia a mensagem SQL nesta linha. Teste a conexão (na página Bancos de dados ou com `das-setup test`)</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: deploy the plan again</source>
        <translation>Defina localMemberHost como o endereço do nó: implante o plano novamente</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server&apos;s settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file</source>
        <translation>Teste a conexão (na página Bancos de dados ou com `das-setup test`), o que verifica os privilégios e as configurações do servidor. Se passar após uma troca do banco primário, reinicie o servidor, cujo pool ainda usa o antigo. Senão, compare rdbms-config.xml com o arquivo original</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed</source>
        <translation>Teste a conexão (na página Bancos de dados ou com `das-setup test`), o que indica a configuração necessária</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them</source>
        <translation>Teste a conexão (na página Bancos de dados ou com `das-setup test`), o que indica as tabelas e a instrução que as corrige</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties</source>
        <translation>Teste a conexão (na página Bancos de dados ou com `das-setup test`). Compare o datasource com cipher-text.properties</translation>
    </message>
    <message>
        <source>a backup of its edited files stays in das-setup-backup, and can contain passwords and the key</source>
        <translation>um backup de seus arquivos editados permanece em das-setup-backup e pode conter senhas e a chave</translation>
    </message>
    <message>
        <source>%1 can only be used with %2</source>
        <translation>%1 só pode ser usado com %2</translation>
    </message>
    <message>
        <source>Remove %1, because SSH is not used</source>
        <translation>Remova %1, pois o SSH não é usado</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases and their user, or creates the databases</source>
        <translation>Exibe o SQL que cria os bancos de dados e o usuário deles, ou cria os bancos de dados</translation>
    </message>
    <message>
        <source>Repeat this command with --fetch-jars, or after you have added these jars to the plan. Otherwise, each node&apos;s administrator must add them, as START-HERE.txt describes.</source>
        <translation>Repita este comando com --fetch-jars ou depois de adicionar estes jars ao plano. Caso contrário, o administrador de cada nó deve adicioná-los, como descreve o START-HERE.txt.</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>O que muda</translation>
    </message>
    <message>
        <source>Choose a value for %1, and pass it for each node with --secrets FILE or %2. With --node, none is generated, because all nodes need the same one</source>
        <translation>Escolha um valor para %1 e informe-o para cada nó com --secrets FILE ou %2. Com --node, nenhum é gerado, pois todos os nós precisam do mesmo</translation>
    </message>
    <message>
        <source>Enter them as urlOptions of the connection in the plan</source>
        <translation>Informe-os como urlOptions da conexão no plano</translation>
    </message>
    <message>
        <source>Enter them as driverJar and urlOptions of the connection in the plan, and %1 as driverClass. Then run `das-setup test --fetch-jars`</source>
        <translation>Informe-os como driverJar e urlOptions da conexão no plano, e %1 como driverClass. Depois execute `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>The user and the password were not tested</source>
        <translation>O usuário e a senha não foram testados</translation>
    </message>
    <message>
        <source>Compression codec of Spark</source>
        <translation>Codec de compressão do Spark</translation>
    </message>
    <message>
        <source>%1 is a presenter in HA mode</source>
        <translation>%1 é um presenter no modo HA</translation>
    </message>
    <message>
        <source>It never processes events, so it cannot take over from a worker. It stays a presenter, unless you change its roles.</source>
        <translation>Ele nunca processa eventos, por isso não pode assumir o lugar de um worker. Continua sendo presenter, a menos que você altere as funções dele.</translation>
    </message>
    <message>
        <source>Send no events to it</source>
        <translation>Não envie eventos a ele</translation>
    </message>
    <message>
        <source>the compression codec of Spark</source>
        <translation>o codec de compressão do Spark</translation>
    </message>
    <message>
        <source>has no configuration file of %1 in its place. Put the files below %2, in the same folders as on the server</source>
        <translation>não tem nenhum arquivo de configuração do %1 no lugar esperado. Coloque os arquivos dentro de %2, nas mesmas pastas que no servidor</translation>
    </message>
    <message>
        <source>No node has a key of its own in the JKS format. Copy a keystore of another format by hand. To create a key, run `das-setup keys` without --from-nodes</source>
        <translation>Nenhum nó tem uma chave própria no formato JKS. Se o keystore tiver outro formato, copie-o manualmente. Para criar uma chave, execute `das-setup keys` sem --from-nodes</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2 (lines: %3); change it there if it means this node</source>
        <translation>%1 ainda contém o endereço antigo %2 (linhas: %3); altere-o ali se ele se referir a este nó</translation>
    </message>
    <message>
        <source>%1 is copied from %2, and still contains %3 (lines: %4); change it there if it means this node</source>
        <translation>%1 é copiado de %2 e ainda contém %3 (linhas: %4); altere isso ali se se referir a este nó</translation>
    </message>
    <message>
        <source>The certificate of the nodes changes.</source>
        <translation>O certificado dos nós será alterado.</translation>
    </message>
    <message>
        <source>New jar: %1</source>
        <translation>Novo jar: %1</translation>
    </message>
    <message>
        <source>Removed jar: %1</source>
        <translation>Jar removido: %1</translation>
    </message>
    <message>
        <source>Changed files: %1</source>
        <translation>Arquivos alterados: %1</translation>
    </message>
    <message>
        <source>Adapts the rules to the new list of ports.</source>
        <translation>Adapta as regras à nova lista de portas.</translation>
    </message>
    <message>
        <source>Trust the new certificate before any node restarts, and keep the present one. Otherwise the publishers send nothing.</source>
        <translation>Confie no novo certificado antes que qualquer nó reinicie e mantenha o atual. Caso contrário, os publicadores não enviam nada.</translation>
    </message>
    <message>
        <source>Install each zip on its node</source>
        <translation>Instalar cada zip no respectivo nó</translation>
    </message>
    <message>
        <source>Read the instructions in each changed folder</source>
        <translation>Ler as instruções em cada pasta alterada</translation>
    </message>
    <message>
        <source>Close the event ports of all receivers</source>
        <translation>Fechar as portas de eventos de todos os receptores</translation>
    </message>
    <message>
        <source>Otherwise events are lost while the servers start.</source>
        <translation>Caso contrário, eventos são perdidos enquanto os servidores iniciam.</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>Reiniciar %1</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Os outros nós continuam em execução.</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>Parar todos os nós</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes. It loses the counts of the last minute, the state of execution plans, and the events that exceed a publisher&apos;s queue.</source>
        <translation>O cluster fica pausado por alguns minutos. Ele perde as contagens do último minuto, o estado dos planos de execução e os eventos que não cabem na fila de um publicador.</translation>
    </message>
    <message>
        <source>Nodes in two time zones would spoil the daily sums.</source>
        <translation>Nós em dois fusos horários distorceriam as somas diárias.</translation>
    </message>
    <message>
        <source>Start all nodes</source>
        <translation>Iniciar todos os nós</translation>
    </message>
    <message>
        <source>Wait until the start has ended.</source>
        <translation>Aguarde até que a inicialização termine.</translation>
    </message>
    <message>
        <source>%1 starts first. No node waits for the end of another one&apos;s start.</source>
        <translation>%1 inicia primeiro. Nenhum nó espera outro terminar de iniciar.</translation>
    </message>
    <message>
        <source>Open the event ports</source>
        <translation>Abrir as portas de eventos</translation>
    </message>
    <message>
        <source>Wait until all nodes have started.</source>
        <translation>Aguarde até que todos os nós tenham iniciado.</translation>
    </message>
    <message>
        <source>Wait until all nodes have started. Open those of %1 first, and the others a minute later.</source>
        <translation>Aguarde até que todos os nós tenham iniciado. Abra primeiro as portas de %1 e, um minuto depois, as demais.</translation>
    </message>
    <message>
        <source>Check the nodes</source>
        <translation>Verificar os nós</translation>
    </message>
    <message>
        <source>Each administrator sends you the status of the node.</source>
        <translation>Cada administrador envia a você o status do nó.</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>O que fazer</translation>
    </message>
    <message>
        <source>Earlier changes have steps of their own, which the runbook lists. Make sure that they were done.</source>
        <translation>As alterações anteriores têm etapas próprias, listadas no runbook. Certifique-se de que elas foram realizadas.</translation>
    </message>
    <message>
        <source>Passes its shards to the other indexers, or searches can miss events. Then clears its passwords and its key.</source>
        <translation>Passa os shards dele aos outros indexadores; senão, as pesquisas podem omitir eventos. Depois apaga as senhas e a chave dele.</translation>
    </message>
    <message>
        <source>Clears its passwords and its key.</source>
        <translation>Apaga as senhas e a chave dele.</translation>
    </message>
    <message>
        <source>The password is right, and the databases exist.</source>
        <translation>A senha está correta e os bancos de dados existem.</translation>
    </message>
    <message>
        <source>The nodes&apos; driver was not run.</source>
        <translation>O driver dos nós não foi executado.</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept service-password. Otherwise, create the bundles again with the current password.</source>
        <translation>Estes bundles têm uma senha de banco de dados ou do Subversion diferente da que consta nos arquivos ou nos bundles anteriores de: %1. Se isso for intencional, peça aos administradores deles que instalem com --accept service-password. Caso contrário, crie os bundles novamente com a senha atual.</translation>
    </message>
    <message>
        <source>The nodes get another key. All publishers must trust its certificate before any node restarts, or they send no events. Passwords that the servers have encrypted with the present key must be entered again. The page &quot;The cluster&apos;s key pair&quot; of the guide has the steps.</source>
        <translation>Os nós recebem outra chave. Todos os publicadores devem confiar no certificado dela antes que qualquer nó reinicie; senão, não enviam eventos. As senhas que os servidores criptografaram com a chave atual devem ser informadas novamente. As etapas estão na página “The cluster&apos;s key pair” do guia.</translation>
    </message>
    <message>
        <source>The servers return to their earlier databases, and no longer show what they have stored since. DAS Setup copies no data.</source>
        <translation>Os servidores voltam aos bancos de dados anteriores e deixam de mostrar o que armazenaram desde então. O DAS Setup não copia dados.</translation>
    </message>
    <message>
        <source>The earlier registry mounts delete the dashboards and settings in the local registries.</source>
        <translation>As montagens anteriores do registro excluem os dashboards e as configurações dos registros locais.</translation>
    </message>
    <message>
        <source>The Subversion URL changes, but a server keeps the URL of its working copy until you run &quot;svn relocate&quot; there.</source>
        <translation>A URL do Subversion será alterada, mas um servidor mantém a URL da sua cópia de trabalho até você executar &quot;svn relocate&quot; nele.</translation>
    </message>
    <message>
        <source>Delete older events from now on?</source>
        <translation>Excluir os eventos mais antigos de agora em diante?</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password?</source>
        <translation>Alterar a senha do administrador?</translation>
    </message>
    <message>
        <source>Change the password of a database or of Subversion?</source>
        <translation>Alterar a senha de um banco de dados ou do Subversion?</translation>
    </message>
    <message>
        <source>Change the JDBC driver or the SVN client libraries?</source>
        <translation>Alterar o driver JDBC ou as bibliotecas cliente do SVN?</translation>
    </message>
    <message>
        <source>Change the Subversion URL?</source>
        <translation>Alterar a URL do Subversion?</translation>
    </message>
    <message>
        <source>Compared with the folders that were written on %1.</source>
        <translation>Comparado com as pastas gravadas em %1.</translation>
    </message>
    <message>
        <source>Nothing differs from the folders that were written on %1.</source>
        <translation>Nada difere das pastas gravadas em %1.</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that is newer, or whose version cannot be compared with it. An older jar may be unable to connect. To keep the jar of the nodes, remove the other from the plan.</source>
        <translation>O driver JDBC ou a biblioteca cliente do SVN do plano substitui um jar mais recente ou cuja versão não pode ser comparada com a sua. Um jar mais antigo pode não conseguir se conectar. Para manter o jar dos nós, remova o outro do plano.</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older?</source>
        <translation>Substituir o jar por um que pode ser mais antigo?</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older</source>
        <translation>Substituir o jar por um que pode ser mais antigo</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that all servers of Enterprise Integrator in that folder share. Restart the others too, if they use it. To keep the jar, remove the other from the plan.</source>
        <translation>O driver JDBC ou a biblioteca cliente do SVN do plano substitui um jar compartilhado por todos os servidores do Enterprise Integrator nessa pasta. Reinicie também os outros, se eles o usarem. Para manter o jar, remova o outro do plano.</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too?</source>
        <translation>Substituir o jar também para os outros servidores?</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too</source>
        <translation>Substituir o jar também para os outros servidores</translation>
    </message>
    <message>
        <source>%1 is not on this computer yet</source>
        <translation>%1 ainda não está neste computador</translation>
    </message>
    <message>
        <source>%1 ignores the URL parameter sslMode</source>
        <translation>%1 ignora o parâmetro da URL sslMode</translation>
    </message>
    <message>
        <source>The nodes would not encrypt or verify as the parameter demands.</source>
        <translation>Os nós não criptografariam nem verificariam a conexão como ele indica.</translation>
    </message>
    <message>
        <source>Use %1 with %2</source>
        <translation>Usar %1 com %2</translation>
    </message>
    <message>
        <source>The private key may be one that WSO2 has published</source>
        <translation>A chave privada pode ser uma que a WSO2 publicou</translation>
    </message>
    <message>
        <source>Its certificate has WSO2&apos;s subject, but the key is none of the known default keys. DAS Setup protects it as your own.</source>
        <translation>O certificado dela tem a WSO2 como titular, mas a chave não é nenhuma das chaves padrão conhecidas. O DAS Setup a protege como se fosse sua.</translation>
    </message>
    <message>
        <source>If you have not created this key yourself, give the cluster a new key pair</source>
        <translation>Se você mesmo não criou esta chave, dê ao cluster um novo par de chaves</translation>
    </message>
    <message>
        <source>%1 has the line ends of Windows in %2</source>
        <translation>%1 tem finais de linha do Windows em %2</translation>
    </message>
    <message>
        <source>The shell cannot run that script, so the server does not start.</source>
        <translation>O shell não consegue executar esse script, por isso o servidor não inicia.</translation>
    </message>
    <message>
        <source>Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>Converta o arquivo com dos2unix ou copie-o do pacote original</translation>
    </message>
    <message>
        <source>Spark has no codec &quot;%1&quot;</source>
        <translation>O Spark não tem o codec &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Spark would fail to start.</source>
        <translation>O Spark não conseguiria iniciar.</translation>
    </message>
    <message>
        <source>Encrypt the connection</source>
        <translation>Criptografar a conexão</translation>
    </message>
    <message>
        <source>Check the user and the password</source>
        <translation>Verifique o usuário e a senha</translation>
    </message>
    <message>
        <source>The driver has signed in</source>
        <translation>O driver fez login</translation>
    </message>
    <message>
        <source>Requires the driver</source>
        <translation>Requer o driver</translation>
    </message>
    <message>
        <source>The nodes must trust the certificate too. Only the check of the driver tests that</source>
        <translation>Os nós também devem confiar no certificado. Só a verificação do driver testa isso</translation>
    </message>
    <message>
        <source>Not all region servers were tested, because the time was up</source>
        <translation>Nem todos os region servers foram testados, pois o tempo se esgotou</translation>
    </message>
    <message>
        <source>Allow more time for the test</source>
        <translation>Dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>The driver was not run: %1</source>
        <translation>O driver não foi executado: %1</translation>
    </message>
    <message>
        <source>this computer has no trusted copy of its jar</source>
        <translation>este computador não tem nenhum jar dele cuja execução seja permitida</translation>
    </message>
    <message>
        <source>Click Download or choose the nodes&apos; jar on the Databases page, or run `das-setup test --fetch-jars`</source>
        <translation>Clique em Baixar ou escolha o jar dos nós na página Bancos de dados, ou execute `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>this build lacks the program for that</source>
        <translation>esta compilação não inclui o programa necessário</translation>
    </message>
    <message>
        <source>Install a JDK, and build DAS Setup again</source>
        <translation>Instale um JDK e compile o DAS Setup novamente</translation>
    </message>
    <message>
        <source>this computer has no Java</source>
        <translation>este computador não tem Java</translation>
    </message>
    <message>
        <source>Install Java 8 or later, and test again</source>
        <translation>Instale o Java 8 ou posterior e teste novamente</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than the nodes have</source>
        <translation>%1 precisa de um Java mais recente que o dos nós</translation>
    </message>
    <message>
        <source>Import the certificate of the server&apos;s authority (CA) into client-truststore.jks of the product pack or of each node</source>
        <translation>Importe o certificado da autoridade certificadora (CA) do servidor no client-truststore.jks do pacote do produto ou de cada nó</translation>
    </message>
    <message>
        <source>no database exists yet</source>
        <translation>ainda não existe nenhum banco de dados</translation>
    </message>
    <message>
        <source>Create the databases, and test again</source>
        <translation>Crie os bancos de dados e teste novamente</translation>
    </message>
    <message>
        <source>it needs certificates or host names that only the nodes have</source>
        <translation>ele precisa de certificados ou nomes de host que só os nós têm</translation>
    </message>
    <message>
        <source>After the first start, look for errors of the database in a node&apos;s log</source>
        <translation>Após a primeira inicialização, procure erros do banco de dados no log de um nó</translation>
    </message>
    <message>
        <source>Check the password, and that the user may sign in from this host</source>
        <translation>Verifique a senha e se o usuário pode fazer login a partir deste host</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. Also check the privileges of the user from this host</source>
        <translation>Teste a conexão na página Bancos de dados, ou execute `das-setup test`. Verifique também os privilégios do usuário a partir deste host</translation>
    </message>
    <message>
        <source>%1 rejects some time zones of the database host, such as daylight saving time</source>
        <translation>%1 rejeita alguns fusos horários do host do banco de dados, como os do horário de verão</translation>
    </message>
    <message>
        <source>Use Connector/J 8.0.23 or newer, or add that host&apos;s time zone to the JDBC URL, as in serverTimezone=Europe/Berlin</source>
        <translation>Use o Connector/J 8.0.23 ou posterior, ou adicione o fuso horário desse host à URL JDBC, como em serverTimezone=Europe/Berlin</translation>
    </message>
    <message>
        <source>%1 does not report the database as MySQL, so analytics will not recognize it</source>
        <translation>%1 não informa o banco de dados como MySQL, por isso o Analytics não o reconhecerá</translation>
    </message>
    <message>
        <source>Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J</source>
        <translation>Adicione useMysqlMetadata=true à URL JDBC, ou use o MySQL Connector/J</translation>
    </message>
    <message>
        <source>The driver encrypts the connection only if the JDBC URL requires it</source>
        <translation>O driver só criptografa a conexão se a URL JDBC exigir</translation>
    </message>
    <message>
        <source>The driver does not encrypt a connection, although the URL parameters ask for that</source>
        <translation>O driver não criptografa uma conexão, embora os parâmetros da URL peçam isso</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. The test offers a driver and URL parameters that work</source>
        <translation>Teste a conexão na página Bancos de dados, ou execute `das-setup test`. O teste oferece um driver e parâmetros da URL que funcionam</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or remove these parameters from the JDBC URL</source>
        <translation>Ative o TLS no servidor, ou remova estes parâmetros da URL JDBC</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and the URL parameters %2</source>
        <translation>Para criptografar a conexão, os nós precisam de %1 e dos parâmetros da URL %2</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need the URL parameters %1</source>
        <translation>Para criptografar a conexão, os nós precisam dos parâmetros da URL %1</translation>
    </message>
    <message>
        <source>The driver connects only to the primary server</source>
        <translation>O driver só se conecta ao servidor primário</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. To test the rest, set the environment variable SSL_CERT_FILE to a PEM file with its issuer</source>
        <translation>Os nós o aceitam, mas este teste não. Para testar o restante, defina a variável de ambiente SSL_CERT_FILE com um arquivo PEM que contenha o emissor dele</translation>
    </message>
    <message>
        <source>Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>Verifique o endereço, a porta e o firewall e, se a conexão for criptografada, o driver. Verificar hosts, na página Nós, ou `das-setup deploy --check` testa a conexão a partir de cada nó</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the folders of: %1.</source>
        <translation>Estes bundles têm uma senha de banco de dados ou do Subversion diferente da que consta nas pastas de: %1.</translation>
    </message>
    <message>
        <source>The nodes would fail in the same way. Check the URL parameters and the version of the driver</source>
        <translation>Os nós falhariam da mesma forma. Verifique os parâmetros da URL e a versão do driver</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need other URL parameters.</source>
        <translation>Para criptografar a conexão, os nós precisam de outros parâmetros da URL.</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and other URL parameters.</source>
        <translation>Para criptografar a conexão, os nós precisam de %1 e de outros parâmetros da URL.</translation>
    </message>
    <message>
        <source>Follow the node&apos;s UPDATE.txt, or restart it with DAS Setup</source>
        <translation>Siga o UPDATE.txt do nó ou reinicie-o com o DAS Setup</translation>
    </message>
    <message>
        <source>The key of the nodes changes, so passwords that they have encrypted must be entered again.</source>
        <translation>A chave dos nós muda, por isso as senhas que eles criptografaram precisam ser informadas novamente.</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>para sempre</translation>
    </message>
    <message>
        <source>Restarts one server at a time, for a cluster that cannot pause. This can damage Spark and the search index</source>
        <translation>Reinicia um servidor por vez, para um cluster que não pode pausar. Isso pode danificar o Spark e o índice de busca</translation>
    </message>
    <message>
        <source>Stops all servers together, and starts them again</source>
        <translation>Para todos os servidores juntos e os inicia novamente</translation>
    </message>
    <message>
        <source>It asks first, and changes no files. The event ports are closed meanwhile. With --node or --rolling, a server restarts only while the nodes that share its roles are running. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Primeiro pergunta, e não altera nenhum arquivo. Enquanto isso, as portas de eventos ficam fechadas. Com --node ou --rolling, um servidor só é reiniciado enquanto os nós que compartilham suas funções estão em execução. Código de saída 1: um nó falhou ou o cluster não funciona depois.</translation>
    </message>
    <message>
        <source>The bundles were created without the database driver, so the servers do not start yet. Open this page in a browser to continue: %1</source>
        <translation>Os bundles foram criados sem o driver do banco de dados, por isso os servidores ainda não iniciam. Abra esta página em um navegador para continuar: %1</translation>
    </message>
    <message>
        <source>It checks all nodes first, shows what will change, and asks before it stops a running server. Over SSH, missing databases and tables are created, and all servers stop and start together if a change needs a restart. Deployed nodes keep their passwords, unless --secrets or the environment has new ones. With --local, it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>Primeiro verifica todos os nós, mostra o que será alterado e pergunta antes de parar um servidor em execução. Via SSH, os bancos de dados e as tabelas que faltam são criados, e todos os servidores param e iniciam juntos se uma alteração exigir reinício. Os nós implantados mantêm suas senhas, a menos que --secrets ou o ambiente tenha senhas novas. Com --local, não precisa de root, e só precisa de Java e de rede para --fetch-jars. Ctrl-C interrompe após a etapa atual; o mesmo comando retoma desse ponto. Código de saída 1: um nó falhou ou o cluster não funciona depois.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in the keyring. The previous one is kept there with its date.</source>
        <translation>O valor de %1 que você passou agora é o que está salvo no chaveiro. O anterior é mantido lá com a sua data.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in %2. The previous one is kept with its date.</source>
        <translation>O valor de %1 que você passou agora é o que está salvo em %2. O anterior é mantido com a sua data.</translation>
    </message>
    <message>
        <source>Keep passing %1, because it could not be saved: %2</source>
        <translation>Continue passando %1, porque não foi possível salvar o valor: %2</translation>
    </message>
    <message>
        <source>Use InnoDB instead of M&amp;yISAM</source>
        <translation>Usar InnoDB em vez de M&amp;yISAM</translation>
    </message>
    <message>
        <source>Close the event ports when systemd starts a receiver</source>
        <translation>Fechar as portas de eventos quando o systemd inicia um receptor</translation>
    </message>
    <message>
        <source>A starting receiver accepts events and loses them. After a reboot or a crash, the service then runs a script as root that keeps publishers away. This needs nft or iptables on the host.</source>
        <translation>Um receptor que está iniciando aceita eventos e os perde. Após um reinício do host ou uma queda, o serviço passa a executar como root um script que mantém os publicadores afastados. Isso exige nft ou iptables no host.</translation>
    </message>
    <message>
        <source>New node: %1 (%2)</source>
        <translation>Novo nó: %1 (%2)</translation>
    </message>
    <message>
        <source>Removed node: %1 (%2)</source>
        <translation>Nó removido: %1 (%2)</translation>
    </message>
    <message>
        <source>%1 was started again, because Spark&apos;s worker shut it down while %2 restarted. Their roles were interrupted meanwhile.</source>
        <translation>%1 foi iniciado novamente, porque o worker do Spark o encerrou enquanto %2 reiniciava. As funções dos dois ficaram interrompidas nesse período.</translation>
    </message>
    <message>
        <source>waits for the full minute</source>
        <translation>aguarda a virada do minuto</translation>
    </message>
    <message>
        <source>runs for two minutes before it takes over</source>
        <translation>executa por dois minutos antes de assumir</translation>
    </message>
    <message>
        <source>closes its event ports within a minute</source>
        <translation>fecha suas portas de eventos em até um minuto</translation>
    </message>
    <message>
        <source>The event ports of %1 could not be closed: %2</source>
        <translation>Não foi possível fechar as portas de eventos de %1: %2</translation>
    </message>
    <message>
        <source>closes its event ports</source>
        <translation>fecha suas portas de eventos</translation>
    </message>
    <message>
        <source>Its log does not show that it had copied the state of the execution plans when it took over</source>
        <translation>O log dele não mostra que ele havia copiado o estado dos planos de execução quando assumiu</translation>
    </message>
    <message>
        <source>opens its event ports within a minute</source>
        <translation>abre suas portas de eventos em até um minuto</translation>
    </message>
    <message>
        <source>Its event ports may have opened too early, so events may be lost</source>
        <translation>Suas portas de eventos podem ter se aberto cedo demais, então eventos podem ter sido perdidos</translation>
    </message>
    <message>
        <source>The event ports of %1 may still be closed. They open by themselves five minutes after the last step on its host.</source>
        <translation>As portas de eventos de %1 ainda podem estar fechadas. Elas se abrem sozinhas cinco minutos após a última etapa no host dele.</translation>
    </message>
    <message>
        <source>These servers are not known to be running again: %1.</source>
        <translation>Não se sabe se estes servidores voltaram a executar: %1.</translation>
    </message>
    <message>
        <source>The change was rolled back, and the servers are running with their previous files.</source>
        <translation>A alteração foi revertida, e os servidores estão em execução com seus arquivos anteriores.</translation>
    </message>
    <message>
        <source>A shard of the index is closed on %1, so no events can be indexed again</source>
        <translation>Um shard do índice está fechado em %1, por isso nenhum evento pode ser indexado novamente</translation>
    </message>
    <message>
        <source>The event ports cannot be closed on %1, because that needs root, and nft or iptables. While servers stop and start, events can therefore be lost without an error, including all that the publishers have queued.</source>
        <translation>Não é possível fechar as portas de eventos em %1, porque isso exige root, e nft ou iptables. Por isso, enquanto os servidores param e iniciam, eventos podem ser perdidos sem nenhum erro, inclusive todos os que os publicadores têm na fila.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports before the stop.</source>
        <translation>Uma regra temporária de firewall fecha as portas de eventos antes da parada.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports until the servers have started.</source>
        <translation>Uma regra temporária de firewall fecha as portas de eventos até os servidores terem iniciado.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports of all receivers around each stop, so events and alerts can come a minute late.</source>
        <translation>Uma regra temporária de firewall fecha as portas de eventos de todos os receptores a cada parada, por isso eventos e alertas podem chegar com um minuto de atraso.</translation>
    </message>
    <message>
        <source>All servers stop together, for some minutes.</source>
        <translation>Todos os servidores param juntos por alguns minutos.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not restart them. Senders over HTTP must pause. The counts of the last minute are lost, and execution plans start empty or with an old saved state.</source>
        <translation>Enquanto isso, cada publicador da WSO2 guarda até 32.768 eventos e descarta o restante. Não os reinicie. Quem envia por HTTP precisa pausar. As contagens do último minuto são perdidas, e os planos de execução iniciam vazios ou com um estado salvo antigo.</translation>
    </message>
    <message>
        <source>When a server stops while the others run, Spark can lose its application, a shard of the index can close, and a receiver can stop storing events. Only a restart of all servers together cures that.</source>
        <translation>Quando um servidor para enquanto os outros executam, o Spark pode perder sua aplicação, um shard do índice pode se fechar e um receptor pode deixar de armazenar eventos. Só um reinício de todos os servidores juntos resolve isso.</translation>
    </message>
    <message>
        <source>Execution plans can lose their state, and events that arrive over HTTP can be lost.</source>
        <translation>Os planos de execução podem perder seu estado, e os eventos que chegam por HTTP podem ser perdidos.</translation>
    </message>
    <message>
        <source>Stop all servers, and start them again?</source>
        <translation>Parar todos os servidores e iniciá-los novamente?</translation>
    </message>
    <message>
        <source>restarts together with all others</source>
        <translation>reinicia junto com todos os outros</translation>
    </message>
    <message>
        <source>restarts, so that %1 becomes the active receiver again</source>
        <translation>reinicia, para que %1 volte a ser o receptor ativo</translation>
    </message>
    <message>
        <source>All servers must stop together, because a database password, the time zone, the cluster domain or the membership settings change. Clear &quot;Restart one server at a time&quot;, or leave out --rolling</source>
        <translation>Todos os servidores precisam parar juntos, porque muda uma senha de banco de dados, o fuso horário, o domínio do cluster ou as configurações de associação. Desmarque &quot;Reiniciar um servidor por vez&quot; ou omita --rolling</translation>
    </message>
    <message>
        <source>No server was restarted, because the state of %1 is unknown, and the others may be unable to start without it. Check that node on the Cluster page, or run `das-setup status`</source>
        <translation>Nenhum servidor foi reiniciado, porque o estado de %1 é desconhecido, e os outros talvez não consigam iniciar sem ele. Verifique esse nó na página Cluster ou execute `das-setup status`</translation>
    </message>
    <message>
        <source>No server was restarted, because the files of %1 have a new time zone, cluster domain or membership settings, which must not be mixed with the old ones. Click Restart all on the Cluster page, or run `das-setup restart` without further options</source>
        <translation>Nenhum servidor foi reiniciado, porque os arquivos de %1 têm um novo fuso horário, um novo domínio do cluster ou novas configurações de associação, que não podem ser misturados com os antigos. Clique em Reiniciar todos na página Cluster ou execute `das-setup restart` sem outras opções</translation>
    </message>
    <message>
        <source>%1 was not restarted, because %2 has to take over in the meantime and is not known to be running. Start that node first, or restart all servers together (`das-setup restart`)</source>
        <translation>%1 não foi reiniciado, porque %2 precisa assumir enquanto isso e não se sabe se está em execução. Inicie esse nó primeiro ou reinicie todos os servidores juntos (`das-setup restart`)</translation>
    </message>
    <message>
        <source>the server stops, and the previous files are restored</source>
        <translation>o servidor para, e os arquivos anteriores são restaurados</translation>
    </message>
    <message>
        <source>Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt</source>
        <translation>Reinicie todos os nós juntos: clique em Reiniciar todos na página Cluster, execute `das-setup restart` ou siga o UPDATE.txt</translation>
    </message>
    <message>
        <source>In Spark&apos;s executor on %1: %2</source>
        <translation>No executor do Spark em %1: %2</translation>
    </message>
    <message>
        <source>Restart all nodes together. If the error returns, read the executor&apos;s log</source>
        <translation>Reinicie todos os nós juntos. Se o erro voltar, leia o log do executor</translation>
    </message>
    <message>
        <source>The publishers prefer this receiver, but it is the standby, so alerts can be lost</source>
        <translation>Os publicadores preferem este receptor, mas ele é o standby, por isso alertas podem ser perdidos</translation>
    </message>
    <message>
        <source>%2: %1 differs</source>
        <extracomment>%1 is a setting, such as &quot;Cluster port&quot;, and %2 is a node, a host or a database.</extracomment>
        <translation>%2: %1 difere</translation>
    </message>
    <message>
        <source>%1 may be misspelled</source>
        <translation>%1 pode ter um erro de digitação</translation>
    </message>
    <message>
        <source>It nearly matches %1.</source>
        <translation>É quase igual a %1.</translation>
    </message>
    <message>
        <source>The addresses before and after it suggest %1.</source>
        <translation>Os endereços anterior e seguinte sugerem %1.</translation>
    </message>
    <message>
        <source>The other hosts are in %1.</source>
        <translation>Os outros hosts estão em %1.</translation>
    </message>
    <message>
        <source>%1 is in another domain</source>
        <translation>%1 está em outro domínio</translation>
    </message>
    <message>
        <source>The other databases have the default.</source>
        <translation>Os outros bancos de dados têm o padrão.</translation>
    </message>
    <message>
        <source>The other databases have %1.</source>
        <translation>Os outros bancos de dados têm %1.</translation>
    </message>
    <message>
        <source>Both nodes have all roles. One is active, and the other its standby.</source>
        <translation>Os dois nós têm todas as funções. Um é o ativo, e o outro é o standby dele.</translation>
    </message>
    <message>
        <source>Active and standby</source>
        <translation>Ativo e standby</translation>
    </message>
    <message>
        <source>%1 in H2</source>
        <extracomment>%1 is a database, such as &quot;Metrics&quot;. H2 is a database in a file.</extracomment>
        <translation>%1 no H2</translation>
    </message>
    <message>
        <source>Time zone %1</source>
        <translation>Fuso horário %1</translation>
    </message>
    <message>
        <source>%1 not set</source>
        <extracomment>%1 is a setting, such as &quot;Heap size&quot;.</extracomment>
        <translation>%1 sem valor definido</translation>
    </message>
    <message>
        <source>Enter the URL of your protocol as the receiver URL in your event publisher. Also enter the name and password of a user who exists on the nodes.</source>
        <translation>Informe a URL do seu protocolo como URL do receptor no seu publicador de eventos. Informe também o nome e a senha de um usuário que exista nos nós.</translation>
    </message>
    <message>
        <source>Install the zips of the new nodes</source>
        <translation>Instalar os zips dos novos nós</translation>
    </message>
    <message>
        <source>START-HERE.txt in each zip has the commands.</source>
        <translation>Os comandos estão no START-HERE.txt de cada zip.</translation>
    </message>
    <message>
        <source>Prepare the host of each new node</source>
        <translation>Preparar o host de cada novo nó</translation>
    </message>
    <message>
        <source>START-HERE.txt in each folder has the commands.</source>
        <translation>Os comandos estão no START-HERE.txt de cada pasta.</translation>
    </message>
    <message>
        <source>Add these jars where it says that they are missing: %1.</source>
        <translation>Adicione estes jars onde for indicado que eles faltam: %1.</translation>
    </message>
    <message>
        <source>Start them as soon as the other nodes start or run.</source>
        <translation>Inicie-os assim que os outros nós iniciarem ou estiverem em execução.</translation>
    </message>
    <message>
        <source>Let %1 start first, as START-HERE.txt describes.</source>
        <translation>Deixe %1 iniciar primeiro, como descreve o START-HERE.txt.</translation>
    </message>
    <message>
        <source>%1 starts first, and the others of its group when its port is open.</source>
        <translation>%1 inicia primeiro, e os outros do grupo quando a porta dele estiver aberta.</translation>
    </message>
    <message>
        <source>%1 starts alone, and makes the first commit to Subversion.</source>
        <translation>%1 inicia sozinho e faz o primeiro commit no Subversion.</translation>
    </message>
    <message>
        <source>%1 starts first.</source>
        <translation>%1 inicia primeiro.</translation>
    </message>
    <message>
        <source>Wait until each group is running.</source>
        <translation>Aguarde até cada grupo estar em execução.</translation>
    </message>
    <message>
        <source>Start the nodes in this order</source>
        <translation>Iniciar os nós nesta ordem</translation>
    </message>
    <message>
        <source>Start the new nodes</source>
        <translation>Iniciar os novos nós</translation>
    </message>
    <message>
        <source>UPDATE.txt in each zip has the commands. This change needs no restart.</source>
        <translation>Os comandos estão no UPDATE.txt de cada zip. Esta alteração não exige reinício.</translation>
    </message>
    <message>
        <source>The servers keep running. UPDATE.txt in each zip has the commands for this step and for the restart.</source>
        <translation>Os servidores continuam em execução. Os comandos desta etapa e do reinício estão no UPDATE.txt de cada zip.</translation>
    </message>
    <message>
        <source>UPDATE.txt has the commands for the restart.</source>
        <translation>Os comandos do reinício estão no UPDATE.txt.</translation>
    </message>
    <message>
        <source>Close those of %1 a minute after the others. With open ports, events are lost while the servers start.</source>
        <translation>Feche as de %1 um minuto depois das outras. Com as portas abertas, eventos são perdidos enquanto os servidores iniciam.</translation>
    </message>
    <message>
        <source>Stops the server for good, because the plan no longer has it. The last section of the node&apos;s UPDATE.txt has the commands.</source>
        <translation>Para o servidor definitivamente, porque ele não está mais no plano. Os comandos estão na última seção do UPDATE.txt do nó.</translation>
    </message>
    <message>
        <source>Persistence is on, so after the restart an execution plan can return to a state that was saved long ago.</source>
        <translation>A persistência está ativada, por isso, após o reinício, um plano de execução pode voltar a um estado salvo há muito tempo.</translation>
    </message>
    <message>
        <source>Deploy these changes, stop all servers, and start them again?</source>
        <translation>Implantar estas alterações, parar todos os servidores e iniciá-los novamente?</translation>
    </message>
    <message>
        <source>The event ports cannot be closed, so the receivers would accept events and lose them. To avoid this, pause the publishers until the end, or give DAS Setup root privileges on the receivers, and install nft there.</source>
        <translation>Não é possível fechar as portas de eventos, por isso os receptores aceitariam eventos e os perderiam. Para evitar isso, pause os publicadores até o fim, ou dê ao DAS Setup privilégios de root nos receptores e instale o nft neles.</translation>
    </message>
    <message>
        <source>Are the publishers paused, or may events be lost?</source>
        <translation>Os publicadores estão pausados, ou é aceitável perder eventos?</translation>
    </message>
    <message>
        <source>The publishers are paused, or events may be lost</source>
        <translation>Os publicadores estão pausados, ou é aceitável perder eventos</translation>
    </message>
    <message>
        <source>Two receivers count each active session twice</source>
        <translation>Dois receptores contam cada sessão ativa duas vezes</translation>
    </message>
    <message>
        <source>Both run WSO2&apos;s execution plan, which adds the sessions to a shared table. The chart of active sessions and its sums are too high.</source>
        <translation>Os dois executam o plano de execução da WSO2, que adiciona as sessões a uma tabela compartilhada. O gráfico de sessões ativas e suas somas mostram valores altos demais.</translation>
    </message>
    <message>
        <source>If you need these counts, use only one receiver</source>
        <translation>Se você precisa dessas contagens, use apenas um receptor</translation>
    </message>
    <message>
        <source>These analyzers have different private keys: %1</source>
        <translation>Estes analisadores têm chaves privadas diferentes: %1</translation>
    </message>
    <message>
        <source>Spark&apos;s executors on one analyzer cannot read the datasources that another one sends them, so scripts fail.</source>
        <translation>Os executores do Spark em um analisador não conseguem ler os datasources que outro lhes envia, por isso os scripts falham.</translation>
    </message>
    <message>
        <source>Enter one keystore in the plan, which all nodes then get</source>
        <translation>Informe no plano um único keystore, que todos os nós receberão</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Escolha outra pasta</translation>
    </message>
    <message>
        <source>%1 has another installation folder than the other analyzers</source>
        <translation>%1 tem uma pasta de instalação diferente da dos outros analisadores</translation>
    </message>
    <message>
        <source>Spark needs one path for all analyzers. If the folder is right, enter a symbolic link for Spark.</source>
        <translation>O Spark precisa do mesmo caminho em todos os analisadores. Se a pasta estiver certa, informe um link simbólico para o Spark.</translation>
    </message>
    <message>
        <source>the previous files are restored</source>
        <translation>os arquivos anteriores são restaurados</translation>
    </message>
    <message>
        <source>the incomplete product is removed</source>
        <translation>o produto incompleto é removido</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>%n nó configurado, mas falta o driver do banco de dados</numerusform>
            <numerusform>%n nós configurados, mas falta o driver do banco de dados</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>Este computador não consegue resolver %1</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Informe a senha para testar a conexão.</translation>
    </message>
    <message>
        <source>The password was not sent.</source>
        <translation>A senha não foi enviada.</translation>
    </message>
    <message>
        <source>The cluster worked, %1</source>
        <translation>O cluster funcionava, %1</translation>
    </message>
    <message>
        <source>The cluster had errors, %1</source>
        <translation>O cluster tinha erros, %1</translation>
    </message>
    <message>
        <source>The cluster had warnings, %1</source>
        <translation>O cluster tinha avisos, %1</translation>
    </message>
    <message>
        <source>Servers were starting, %1</source>
        <translation>Os servidores estavam iniciando, %1</translation>
    </message>
    <message>
        <source>Bundles, %1</source>
        <translation>Bundles, %1</translation>
    </message>
    <message>
        <source>Folders, %1</source>
        <translation>Pastas, %1</translation>
    </message>
    <message>
        <source>Deployment, %1</source>
        <translation>Implantação, %1</translation>
    </message>
    <message>
        <source>Undo, %1</source>
        <translation>Desfeito, %1</translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>Falta %n jar</numerusform>
            <numerusform>Faltam %n jars</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly tested</source>
        <translation>Teste parcial</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Abrir</translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation>Copiar senha</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>Copiar configurações para publicadores</translation>
    </message>
    <message>
        <source>%1 is neither a keystore nor a secrets file</source>
        <translation>%1 não é um keystore nem um arquivo de segredos</translation>
    </message>
    <message>
        <source>Choose another keystore, because the cluster&apos;s password does not open %1</source>
        <translation>Escolha outro keystore, porque a senha do cluster não abre %1</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>alteração do keystore</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2 and %3.</source>
        <translation>Peça %2 e %3 a quem configurou %1.</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2.</source>
        <translation>Peça %2 a quem configurou %1.</translation>
    </message>
    <message>
        <source>DAS Setup looks in %1.</source>
        <translation>O DAS Setup procura em %1.</translation>
    </message>
    <message>
        <source>%1 was not tested with the nodes&apos; driver</source>
        <translation>%1 não foi testado com o driver dos nós</translation>
    </message>
    <message>
        <source>The databases of %1 were not checked</source>
        <translation>Os bancos de dados de %1 não foram verificados</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>Bibliotecas do SVN</translation>
    </message>
    <message>
        <source>Give all analyzers the same driver. Then restart all nodes together</source>
        <translation>Dê a todos os analisadores o mesmo driver. Depois reinicie todos os nós juntos</translation>
    </message>
    <message>
        <source>The JDBC driver is not at the path that it has on Spark&apos;s leader</source>
        <translation>O driver JDBC não está no caminho que tem no líder do Spark</translation>
    </message>
    <message>
        <source>The execution plan %1 does not fit the state that was saved for it</source>
        <translation>O plano de execução %1 não corresponde ao estado que foi salvo para ele</translation>
    </message>
    <message>
        <source>The sender of index updates has died, so this server will stop storing events</source>
        <translation>O emissor das atualizações do índice parou de funcionar, por isso este servidor deixará de armazenar eventos</translation>
    </message>
    <message>
        <source>Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan&apos;s folder in cep_persistence/M1234 on both receivers, and start the nodes</source>
        <translation>Desative a persistência do processamento de eventos no plano e implante-o. Ou pare todos os nós, exclua a pasta do plano de execução em cep_persistence/M1234 nos dois receptores e inicie os nós</translation>
    </message>
    <message>
        <source>%1 would not start, because %2 has the line ends of Windows. Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>%1 não iniciaria, pois %2 tem finais de linha do Windows. Converta o arquivo com dos2unix ou copie-o do pacote original</translation>
    </message>
    <message>
        <source>the passwords and the key that DAS Setup wrote are deleted, also in its backups</source>
        <translation>as senhas e a chave que o DAS Setup gravou são excluídas, inclusive nos backups do nó</translation>
    </message>
    <message>
        <source>its logs, its index and what it had before stay</source>
        <translation>seus logs, seu índice e o que ele tinha antes permanecem</translation>
    </message>
    <message>
        <source>%1 has arrived, but other users can access it.</source>
        <translation>%1 chegou, mas outros usuários podem acessá-lo.</translation>
    </message>
    <message>
        <source>Choose both files of this cluster, because the password in %1 does not open %2</source>
        <translation>Escolha os dois arquivos deste cluster, pois a senha em %1 não abre %2</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password</source>
        <translation>Alterar a senha do administrador</translation>
    </message>
    <message>
        <source>Then give it to each publisher that signs in with it.</source>
        <translation>Depois, forneça-a a cada publicador que entra com ela.</translation>
    </message>
    <message>
        <source>Failover time in seconds</source>
        <translation>Tempo de failover em segundos</translation>
    </message>
    <message>
        <source>Correct these files, and repeat the command.</source>
        <translation>Corrija estes arquivos e repita o comando.</translation>
    </message>
    <message>
        <source>it has reached its time limit</source>
        <translation>o limite de tempo foi atingido</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>código de saída %1</translation>
    </message>
    <message>
        <source>This entry cannot be read, so its change and its steps are unknown.</source>
        <translation>Não é possível ler esta entrada, por isso sua alteração e suas etapas são desconhecidas.</translation>
    </message>
    <message>
        <source>An entry in the list of earlier sets cannot be read. The runbook names it, but not its steps.</source>
        <translation>Não é possível ler uma entrada da lista de conjuntos anteriores. O runbook a menciona, mas não suas etapas.</translation>
    </message>
    <message>
        <source>The file is %1.</source>
        <translation>O arquivo é %1.</translation>
    </message>
    <message>
        <source>was written by a newer DAS Setup. Upgrade DAS Setup on this computer</source>
        <translation>foi gravado por um DAS Setup mais recente. Atualize o DAS Setup neste computador</translation>
    </message>
    <message>
        <source>Keep all events</source>
        <translation>Manter todos os eventos</translation>
    </message>
    <message>
        <source>%1 is not a valid failover time</source>
        <translation>%1 não é um tempo de failover válido</translation>
    </message>
    <message>
        <source>Enter a number from %1 to %2</source>
        <translation>Digite um número de %1 a %2</translation>
    </message>
    <message>
        <source>%1 is not a complete jar file</source>
        <translation>%1 não é um arquivo jar completo</translation>
    </message>
    <message>
        <source>The servers could not load it. Its download may have been interrupted.</source>
        <translation>Os servidores não conseguiriam carregá-lo. O download pode ter sido interrompido.</translation>
    </message>
    <message>
        <source>Remove this value</source>
        <translation>Remover este valor</translation>
    </message>
    <message>
        <source>%1 is not a number from %2 to %3</source>
        <translation>%1 não é um número de %2 a %3</translation>
    </message>
    <message>
        <source>Send the Subversion password over plain HTTP, without encryption?</source>
        <translation>Enviar a senha do Subversion por HTTP, sem criptografia?</translation>
    </message>
    <message>
        <source>The answer could not be saved: %1</source>
        <translation>Não foi possível salvar a resposta: %1</translation>
    </message>
    <message>
        <source>The cluster password was saved in %1.</source>
        <translation>A senha do cluster foi salva em %1.</translation>
    </message>
    <message>
        <source>Fetches the keystore, its password and the cluster password from a node over SSH, and saves them beside the plan</source>
        <translation>Busca em um nó, por SSH, o keystore, sua senha e a senha do cluster, e os salva ao lado do plano</translation>
    </message>
    <message>
        <source>First enters in the plan the safe values that an older or imported cluster lacks</source>
        <translation>Primeiro insere no plano os valores seguros que faltam a um cluster antigo ou importado</translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. If the cluster is deployed, fetch it with --from-nodes. Otherwise, set security/keystore to &quot;new&quot; to create a new key pair</source>
        <translation>O keystore do plano não existe. Se o cluster está implantado, busque-o com --from-nodes. Caso contrário, defina security/keystore como &quot;new&quot; para criar um novo par de chaves</translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep %1 and %2 private, and back them up.</source>
        <translation>Um par de chaves foi criado, e seu keystore foi inserido no plano. Mantenha %1 e %2 em sigilo e faça backup deles.</translation>
    </message>
    <message>
        <source>Run `das-setup keys` first, and use its files for each node. With --node, no key pair is created, because all nodes need the same one</source>
        <translation>Execute primeiro `das-setup keys` e use seus arquivos em cada nó. Com --node, nenhum par de chaves é criado, porque todos os nós precisam do mesmo</translation>
    </message>
    <message>
        <source>Creates a keystore, its signing key and the certificate file for clients beside the plan, and enters the keystore in the plan. The first `bundle` or `deploy` does that too. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. That and the renewal of a self-signed certificate need Java&apos;s keytool.</source>
        <translation>Cria ao lado do plano um keystore, sua chave de assinatura e o arquivo de certificado para os clientes, e insere o keystore no plano. O primeiro `bundle` ou `deploy` também faz isso. Sem uma senha para ele, uma é gerada. Se o plano tem um keystore, sua chave nunca é substituída, mas um arquivo PKCS12 é copiado para o formato JKS. Isso e a renovação de um certificado autoassinado precisam do keytool do Java.</translation>
    </message>
    <message>
        <source>It has the same defaults as a new cluster in the window. Replace its addresses and hosts with your own.</source>
        <translation>Ele tem os mesmos padrões de um novo cluster na janela. Substitua os endereços e hosts pelos seus.</translation>
    </message>
    <message>
        <source>The plan now records which passwords exist. Give your colleagues this version, so that they get no second ones.</source>
        <translation>O plano agora registra quais senhas existem. Dê esta versão aos seus colegas para que não recebam outras.</translation>
    </message>
    <message>
        <source>The certificate could not be created: %1</source>
        <translation>Não foi possível criar o certificado: %1</translation>
    </message>
    <message>
        <source>The signing key is damaged. Restore it from your backup</source>
        <translation>A chave de assinatura está danificada. Restaure-a do seu backup</translation>
    </message>
    <message>
        <source>Admit only nodes with the cluster password</source>
        <translation>Admitir só nós com a senha do cluster</translation>
    </message>
    <message>
        <source>Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. Otherwise any host can join the cluster. All nodes must restart together.</source>
        <translation>Define groupPassword em axis2.xml e spark.authenticate em spark-defaults.conf. Caso contrário, qualquer host pode entrar no cluster. Todos os nós devem reiniciar juntos.</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Senha do cluster</translation>
    </message>
    <message>
        <source>Close the page of Spark&apos;s application</source>
        <translation>Fechar a página da aplicação do Spark</translation>
    </message>
    <message>
        <source>Sets spark.ui.enabled in spark-defaults.conf. The page has no sign-in, and shows the keystore password.</source>
        <translation>Define spark.ui.enabled em spark-defaults.conf. A página não tem login e mostra a senha do keystore.</translation>
    </message>
    <message>
        <source>Closing of Spark&apos;s page</source>
        <translation>Fechamento da página do Spark</translation>
    </message>
    <message>
        <source>Close the servers that the cluster does not use</source>
        <translation>Fechar os servidores que o cluster não usa</translation>
    </message>
    <message>
        <source>Turns off Spark&apos;s REST server, and Hazelcast&apos;s HTTP and memcache interfaces. They have no sign-in.</source>
        <translation>Desativa o servidor REST do Spark e as interfaces HTTP e memcache do Hazelcast. Eles não têm login.</translation>
    </message>
    <message>
        <source>Closing of unused servers</source>
        <translation>Fechamento de servidores sem uso</translation>
    </message>
    <message>
        <source>Close remote JMX</source>
        <translation>Fechar o JMX remoto</translation>
    </message>
    <message>
        <source>Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX.</source>
        <translation>Define StartRMIServer em jmx.xml. Desmarque esta caixa se o seu monitoramento usa JMX.</translation>
    </message>
    <message>
        <source>Closing of remote JMX</source>
        <translation>Fechamento do JMX remoto</translation>
    </message>
    <message>
        <source>Close plain HTTP to other hosts</source>
        <translation>Fechar o HTTP sem criptografia para outros hosts</translation>
    </message>
    <message>
        <source>Sets the address of the HTTP connector in catalina-server.xml. Clear this box if a sender of events cannot use HTTPS.</source>
        <translation>Define o endereço do conector HTTP em catalina-server.xml. Desmarque esta caixa se um emissor de eventos não pode usar HTTPS.</translation>
    </message>
    <message>
        <source>Closing of plain HTTP</source>
        <translation>Fechamento do HTTP sem criptografia</translation>
    </message>
    <message>
        <source>Hide logs and data from other users of the hosts</source>
        <translation>Ocultar logs e dados de outros usuários dos hosts</translation>
    </message>
    <message>
        <source>Starts the servers with the umask 027. A program that collects the logs must then be in the group of the server&apos;s user.</source>
        <translation>Inicia os servidores com a umask 027. Um programa que coleta os logs deve então estar no grupo do usuário do servidor.</translation>
    </message>
    <message>
        <source>Private logs and data</source>
        <translation>Logs e dados privados</translation>
    </message>
    <message>
        <source>%1 must have at least %2 characters</source>
        <translation>%1 deve ter pelo menos %2 caracteres</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet. Open the Review page, or run `das-setup keys`. If some nodes have it already, add --from-nodes</source>
        <translation>O par de chaves do cluster ainda não foi criado. Abra a página Revisar ou execute `das-setup keys`. Se alguns nós já o têm, acrescente --from-nodes</translation>
    </message>
    <message>
        <source>The cluster password changes.</source>
        <translation>A senha do cluster muda.</translation>
    </message>
    <message>
        <source>These bundles have another cluster password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept cluster-password. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>Estes bundles têm outra senha do cluster que os arquivos ou os bundles anteriores de: %1. Se essa é a intenção, peça aos administradores que instalem com --accept cluster-password. Caso contrário, crie os bundles de novo com a senha do cluster.</translation>
    </message>
    <message>
        <source>Change the cluster password, which needs a stop of all nodes?</source>
        <translation>Alterar a senha do cluster, o que exige parar todos os nós?</translation>
    </message>
    <message>
        <source>The nodes have another cluster password than this computer, and keep theirs.</source>
        <translation>Os nós têm outra senha do cluster que este computador, e mantêm a deles.</translation>
    </message>
    <message>
        <source>%1 cannot encrypt on the nodes</source>
        <translation>%1 não consegue criptografar nos nós</translation>
    </message>
    <message>
        <source>It offers the node&apos;s key, which the server refuses. To keep this driver, remove sslMode from the URL parameters.</source>
        <translation>Ele oferece a chave do nó, que o servidor recusa. Para manter este driver, remova sslMode dos parâmetros da URL.</translation>
    </message>
    <message>
        <source>This needs the keystore password.</source>
        <translation>Isso precisa da senha do keystore.</translation>
    </message>
    <message>
        <source>Spark&apos;s page shows the keystore password.</source>
        <translation>A página do Spark mostra a senha do keystore.</translation>
    </message>
    <message>
        <source>Unused servers answer without a sign-in.</source>
        <translation>Servidores sem uso respondem sem login.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark have no cluster password.</source>
        <translation>Hazelcast e Spark não têm senha do cluster.</translation>
    </message>
    <message>
        <source>JMX is open to other hosts.</source>
        <translation>O JMX está aberto a outros hosts.</translation>
    </message>
    <message>
        <source>Plain HTTP is open to other hosts.</source>
        <translation>O HTTP sem criptografia está aberto a outros hosts.</translation>
    </message>
    <message>
        <source>Other users of a host can read the logs and the data.</source>
        <translation>Outros usuários de um host podem ler os logs e os dados.</translation>
    </message>
    <message>
        <source>A receiver that systemd starts loses events.</source>
        <translation>Um receptor iniciado pelo systemd perde eventos.</translation>
    </message>
    <message>
        <source>The nodes have WSO2&apos;s published key.</source>
        <translation>Os nós têm a chave publicada da WSO2.</translation>
    </message>
    <message>
        <source>The cluster lacks safe values that a new one has</source>
        <translation>Faltam ao cluster valores seguros que um novo tem</translation>
    </message>
    <message>
        <source>Take all safe values</source>
        <translation>Aplicar todos os valores seguros</translation>
    </message>
    <message>
        <source>Add https://</source>
        <translation>Adicionar https://</translation>
    </message>
    <message>
        <source>The Subversion password would be sent without encryption</source>
        <translation>A senha do Subversion seria enviada sem criptografia</translation>
    </message>
    <message>
        <source>%1 is too old for Connector/J 8. Without encryption, the nodes can use %2 and the URL parameters %3</source>
        <translation>%1 é antigo demais para o Connector/J 8. Sem criptografia, os nós podem usar %2 e os parâmetros de URL %3</translation>
    </message>
    <message>
        <source>Not tested: the plan does not allow a password over plain HTTP</source>
        <translation>Não testado: o plano não permite uma senha por HTTP sem criptografia</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Digite a senha do cluster</translation>
    </message>
    <message>
        <source>The password with which the nodes sign in to each other</source>
        <translation>A senha com que os nós se autenticam entre si</translation>
    </message>
    <message>
        <source>The plan was changed. Its next deployment corrects these faults:</source>
        <translation>O plano foi alterado. A próxima implantação corrige estas falhas:</translation>
    </message>
    <message>
        <source>%1 was missing, so another signing key was created. Back it up, or restore the earlier one and renew again, which spares the clients an import.</source>
        <translation>%1 estava faltando, por isso outra chave de assinatura foi criada. Faça backup dela, ou restaure a anterior e renove de novo, o que poupa os clientes de uma importação.</translation>
    </message>
    <message>
        <source>These bundles have another key or signer than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept key-change. Otherwise, create the bundles again with the cluster&apos;s keystore and signing key.</source>
        <translation>Estes bundles têm uma chave ou um assinante diferente dos arquivos ou dos bundles anteriores de: %1. Se for essa a intenção, peça aos administradores deles que instalem com --accept key-change. Caso contrário, crie os bundles de novo com o keystore e a chave de assinatura do cluster.</translation>
    </message>
    <message>
        <source>The connection to MySQL is never encrypted. Connector/J 8 encrypts it.</source>
        <translation>A conexão com o MySQL nunca é criptografada. O Connector/J 8 a criptografa.</translation>
    </message>
    <message>
        <source>Correcting all of this needs one full stop. To enter the values in the plan file, run `das-setup check --make-safe`.</source>
        <translation>Corrigir tudo isso exige uma única parada total. Para inserir os valores no arquivo do plano, execute `das-setup check --make-safe`.</translation>
    </message>
    <message>
        <source>The plan has no password %1. Did you mean %2?</source>
        <translation>O plano não tem a senha %1. Você quis dizer %2?</translation>
    </message>
    <message>
        <source>remove the comment</source>
        <translation>remova o comentário</translation>
    </message>
    <message>
        <source>remove the comma before %1</source>
        <translation>remova a vírgula antes de %1</translation>
    </message>
    <message>
        <source>replace %1 with a straight quotation mark</source>
        <translation>substitua %1 por aspas retas</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>salve o arquivo como UTF-8</translation>
    </message>
    <message>
        <source>%1 is written as in SQL</source>
        <translation>%1 está escrito como em SQL</translation>
    </message>
    <message>
        <source>A comma does not separate URL parameters</source>
        <translation>Uma vírgula não separa os parâmetros da URL</translation>
    </message>
    <message>
        <source>A value contains the invisible character U+%1</source>
        <translation>Um valor contém o caractere invisível U+%1</translation>
    </message>
    <message>
        <source>%1 is a program, not the folder of a JDK</source>
        <translation>%1 é um programa, não a pasta de um JDK</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or replace sslMode with useSSL=false in the JDBC URL</source>
        <translation>Verifique o certificado e o tls_version do servidor ou substitua sslMode por useSSL=false na URL JDBC</translation>
    </message>
    <message>
        <source>The files name no ZooKeeper quorum. Add hbase-site.xml.</source>
        <translation>Os arquivos não indicam um quórum do ZooKeeper. Adicione hbase-site.xml.</translation>
    </message>
    <message>
        <source>Takes the event store from Hadoop&apos;s site files, their folder or their zip</source>
        <translation>Obtém o armazenamento de eventos dos arquivos site do Hadoop, da pasta ou do zip deles</translation>
    </message>
    <message>
        <source>The file is a certificate or a key, and not a keystore. Put both into one with openssl pkcs12 -export</source>
        <translation>O arquivo é um certificado ou uma chave, e não um keystore. Reúna os dois em um com openssl pkcs12 -export</translation>
    </message>
    <message>
        <source>has more than %L1 characters</source>
        <translation>tem mais de %L1 caracteres</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a pool setting.</source>
        <translation>&quot;%1&quot; não é uma configuração do pool.</translation>
    </message>
    <message>
        <source>The value &quot;%1&quot; of %2 is not valid.</source>
        <translation>O valor &quot;%1&quot; de %2 não é válido.</translation>
    </message>
    <message>
        <source>The URL has no host, or no place for the name of a database</source>
        <translation>A URL não tem host ou não tem lugar para o nome de um banco de dados</translation>
    </message>
    <message>
        <source>Driver class</source>
        <translation>Classe do driver</translation>
    </message>
    <message>
        <source>Sets driverClassName in every datasource of this connection.</source>
        <translation>Define driverClassName em cada fonte de dados desta conexão.</translation>
    </message>
    <message>
        <source>Sets these elements in every datasource of this connection. Enter each as name=value, separated by commas.</source>
        <translation>Define estes elementos em cada fonte de dados desta conexão. Informe-os como nome=valor, separados por vírgulas.</translation>
    </message>
    <message>
        <source>Decides what happens to the dashboards and settings that a node has in its local registry.</source>
        <translation>Decide o que acontece com os painéis e as configurações que um nó tem no registro local.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>&amp;Quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas. Each may have a port.</source>
        <translation>Define hbase.zookeeper.quorum em analytics-datasources.xml. Separe os hosts com vírgulas. Cada um pode ter uma porta.</translation>
    </message>
    <message>
        <source>ZooKeeper path</source>
        <translation>Caminho do ZooKeeper</translation>
    </message>
    <message>
        <source>Where HBase keeps its state in ZooKeeper, usually /hbase. Sets zookeeper.znode.parent in analytics-datasources.xml.</source>
        <translation>Onde o HBase guarda seu estado no ZooKeeper, em geral /hbase. Define zookeeper.znode.parent em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>Send the password without encryption</source>
        <translation>Enviar a senha sem criptografia</translation>
    </message>
    <message>
        <source>With an http:// URL, anybody on the network can read the password.</source>
        <translation>Com uma URL http://, qualquer pessoa na rede pode ler a senha.</translation>
    </message>
    <message>
        <source>is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml</source>
        <translation>está incompleto ou não contém core-site.xml, hdfs-site.xml nem hbase-site.xml</translation>
    </message>
    <message>
        <source>has more than %1 site files; choose those of one cluster</source>
        <translation>tem mais de %1 arquivos site; escolha os de um único cluster</translation>
    </message>
    <message>
        <source>The text has more than %L1 characters.</source>
        <translation>O texto tem mais de %L1 caracteres.</translation>
    </message>
    <message>
        <source>A &lt;property&gt; in the text is incomplete. Copy the whole file.</source>
        <translation>Um &lt;property&gt; do texto está incompleto. Copie o arquivo inteiro.</translation>
    </message>
    <message>
        <source>another %1 has a different %2; choose the files of one cluster</source>
        <translation>outro %1 tem um valor diferente de %2; escolha os arquivos de um único cluster</translation>
    </message>
    <message>
        <source>%1 uses %2, which these files do not define</source>
        <translation>%1 usa %2, que estes arquivos não definem</translation>
    </message>
    <message>
        <source>%1 has too many variables, or refers to itself</source>
        <translation>%1 tem variáveis demais ou se refere a si mesma</translation>
    </message>
    <message>
        <source>is larger than 1 MB, so it is not a site file of Hadoop</source>
        <translation>tem mais de 1 MB, portanto não é um arquivo site do Hadoop</translation>
    </message>
    <message>
        <source>is not a site file of Hadoop, such as hbase-site.xml</source>
        <translation>não é um arquivo site do Hadoop, como hbase-site.xml</translation>
    </message>
    <message>
        <source>The files name neither a ZooKeeper quorum nor an HDFS. Ask for hbase-site.xml, core-site.xml and hdfs-site.xml.</source>
        <translation>Os arquivos não indicam um quórum do ZooKeeper nem um HDFS. Peça hbase-site.xml, core-site.xml e hdfs-site.xml.</translation>
    </message>
    <message>
        <source>The files include %1, which was not read.</source>
        <translation>Os arquivos incluem %1, que não foi lido.</translation>
    </message>
    <message>
        <source>The quorum of these files is localhost, which works only on the host of HBase. Enter the name of that host.</source>
        <translation>O quórum destes arquivos é localhost, que só funciona no host do HBase. Informe o nome desse host.</translation>
    </message>
    <message>
        <source>If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.</source>
        <translation>Se %1 for um nameservice, adicione hdfs-site.xml, que indica os NameNodes dele.</translation>
    </message>
    <message>
        <source>The text has no row with the name and the IP address of a host.</source>
        <translation>O texto não tem uma linha com o nome e o endereço IP de um host.</translation>
    </message>
    <message>
        <source>The text has no column with the names, addresses or roles of nodes.</source>
        <translation>O texto não tem uma coluna com nomes, endereços ou funções de nós.</translation>
    </message>
    <message>
        <source>The table has several columns of addresses. Copy only the one at which the nodes reach each other, or give it the heading &quot;Address&quot;.</source>
        <translation>A tabela tem várias colunas de endereços. Copie apenas aquela pela qual os nós se comunicam, ou dê a ela o título &quot;Address&quot;.</translation>
    </message>
    <message>
        <source>The table has more than %L1 rows.</source>
        <translation>A tabela tem mais de %L1 linhas.</translation>
    </message>
    <message>
        <source>The table has more than %L1 columns.</source>
        <translation>A tabela tem mais de %L1 colunas.</translation>
    </message>
    <message>
        <source>is not a text file. Save it as CSV, or copy its cells</source>
        <translation>não é um arquivo de texto. Salve-o como CSV ou copie as células</translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>%n outra linha não foi incorporada.</numerusform>
            <numerusform>Outras %n linhas não foram incorporadas.</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan replaces the local registries with the shared one. A server that has run without the shared registry then deletes its dashboards and settings, and no undo restores them. To keep them, change the registry mount on the Databases page (registry/mount).</source>
        <translation>O plano substitui os registros locais pelo compartilhado. Um servidor que já rodou sem o registro compartilhado exclui então seus painéis e configurações, e desfazer não os restaura. Para mantê-los, altere a montagem do registro na página Bancos de dados (registry/mount).</translation>
    </message>
    <message>
        <source>Enter each server as host or host:port</source>
        <translation>Informe cada servidor como host ou host:porta</translation>
    </message>
    <message>
        <source>Use %1 as the ZooKeeper path</source>
        <translation>Usar %1 como caminho do ZooKeeper</translation>
    </message>
    <message>
        <source>The URL contains a password</source>
        <translation>A URL contém uma senha</translation>
    </message>
    <message>
        <source>Move it to the field User</source>
        <translation>Mover para o campo Usuário</translation>
    </message>
    <message>
        <source>Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp).</source>
        <translation>Use uma URL https ou aceite HTTP sem criptografia (deploymentSync/allowPlainHttp).</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper path that HBase uses</source>
        <translation>Informe o caminho do ZooKeeper que o HBase usa</translation>
    </message>
    <message>
        <source>complete URL</source>
        <translation>URL completa</translation>
    </message>
    <message>
        <source>parameters</source>
        <translation>parâmetros</translation>
    </message>
    <message>
        <source>server</source>
        <translation>servidor</translation>
    </message>
    <message>
        <source>Read from the pasted properties</source>
        <translation>Lido das propriedades coladas</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>Lido de %1</translation>
    </message>
    <message>
        <source>The files name no HDFS. Add core-site.xml.</source>
        <translation>Os arquivos não indicam um HDFS. Adicione core-site.xml.</translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>%n nome de host incorporado</numerusform>
            <numerusform>%n nomes de host incorporados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>%n linha incorporada</numerusform>
            <numerusform>%n linhas incorporadas</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow HTTP</source>
        <translation>Permitir HTTP</translation>
    </message>
    <message>
        <source>Select the cell for this value.</source>
        <translation>Selecione a célula para este valor.</translation>
    </message>
    <message>
        <source>The text has no URL for this page.</source>
        <translation>O texto não contém uma URL para esta página.</translation>
    </message>
    <message>
        <source>The text has several URLs. Copy only one of them.</source>
        <translation>O texto contém várias URLs. Copie apenas uma.</translation>
    </message>
    <message>
        <source>These are no roles: %1.</source>
        <translation>Não são funções: %1.</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>coluna %1</translation>
    </message>
    <message>
        <source>Not taken: %1.</source>
        <translation>Não incorporado: %1.</translation>
    </message>
    <message>
        <source>The database %1 was not taken, because the cluster needs several.</source>
        <translation>O banco de dados %1 não foi incorporado, porque o cluster precisa de vários.</translation>
    </message>
    <message>
        <source>The user %1 was not taken, because the cluster needs several.</source>
        <translation>O usuário %1 não foi incorporado, porque o cluster precisa de vários.</translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>O quórum tem %n servidor, e o caminho do ZooKeeper é %1.</numerusform>
            <numerusform>O quórum tem %n servidores, e o caminho do ZooKeeper é %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Taken: %1</source>
        <translation>Incorporado: %1</translation>
    </message>
    <message>
        <source>The active master is %1, but the plan has %2</source>
        <translation>O master ativo é %1, mas o plano indica %2</translation>
    </message>
    <message>
        <source>To enter the found values into the empty keys of the plan, repeat the command with --save.</source>
        <translation>Para inserir os valores encontrados nas chaves vazias do plano, repita o comando com --save.</translation>
    </message>
    <message>
        <source>To use a found value, enter it under its key in the plan.</source>
        <translation>Para usar um valor encontrado, informe-o na sua chave do plano.</translation>
    </message>
    <message>
        <source>Enters what the tests find, such as the servers of HBase, into the empty keys of a plan without bundles or a deployment</source>
        <translation>Insere o que os testes encontram, como os servidores do HBase, nas chaves vazias de um plano sem bundles nem implantação</translation>
    </message>
    <message>
        <source>Maven has failed: %1</source>
        <translation>O Maven falhou: %1</translation>
    </message>
    <message>
        <source>The connection test finds these servers. The firewall rules and the host check use them, and no file of the product.</source>
        <translation>O teste de conexão encontra estes servidores. As regras de firewall e a verificação dos hosts os usam, e nenhum arquivo do produto.</translation>
    </message>
    <message>
        <source>Backup masters</source>
        <translation>Masters de reserva</translation>
    </message>
    <message>
        <source>The servers were restarted once, because they had created the same tables in HBase at the same time.</source>
        <translation>Os servidores foram reiniciados uma vez, porque criaram as mesmas tabelas no HBase ao mesmo tempo.</translation>
    </message>
    <message>
        <source>Master not known yet</source>
        <translation>Master ainda desconhecido</translation>
    </message>
    <message>
        <source>The files ask for Kerberos, which DAS Setup does not set up or test.</source>
        <translation>Os arquivos pedem Kerberos, que o DAS Setup não configura nem testa.</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and must share this server.</source>
        <translation>Os nós são executados em vários hosts e precisam compartilhar este servidor.</translation>
    </message>
    <message>
        <source>Enter the IP address, or a name without an underscore</source>
        <translation>Informe o endereço IP, ou um nome sem sublinhado</translation>
    </message>
    <message>
        <source>The client of HDFS refuses the underscore in %1</source>
        <translation>O cliente do HDFS recusa o sublinhado em %1</translation>
    </message>
    <message>
        <source>%1 has the host name %2, which leads to %3</source>
        <translation>%1 tem o nome de host %2, que leva a %3</translation>
    </message>
    <message>
        <source>That is its address under Host names. A name can have only one address.</source>
        <translation>Esse é o seu endereço em Nomes de host. Um nome só pode ter um endereço.</translation>
    </message>
    <message>
        <source>Write {database} in place of the name in the URL</source>
        <translation>Escreva {database} no lugar do nome na URL</translation>
    </message>
    <message>
        <source>The name %1 is too long for some versions of %2</source>
        <translation>O nome %1 é longo demais para algumas versões do %2</translation>
    </message>
    <message>
        <source>The name %1 is too long for %2</source>
        <translation>O nome %1 é longo demais para o %2</translation>
    </message>
    <message>
        <source>The limit is %1 characters.</source>
        <translation>O limite é de %1 caracteres.</translation>
    </message>
    <message>
        <source>Enter a shorter name</source>
        <translation>Informe um nome mais curto</translation>
    </message>
    <message>
        <source>Use only letters, digits, underscores, hyphens and $.</source>
        <translation>Use apenas letras, dígitos, sublinhados, hifens e $.</translation>
    </message>
    <message>
        <source>Use only letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Use apenas letras, dígitos, pontos, sublinhados e hifens. Comece com uma letra ou um dígito.</translation>
    </message>
    <message>
        <source>ZooKeeper refuses the path %1</source>
        <translation>O ZooKeeper recusa o caminho %1</translation>
    </message>
    <message>
        <source>Only the driver finds the port of a named instance</source>
        <translation>Só o driver encontra a porta de uma instância nomeada</translation>
    </message>
    <message>
        <source>Check the name of the instance, and that SQL Server Browser responds at the UDP port 1434</source>
        <translation>Verifique o nome da instância, e se o SQL Server Browser responde na porta UDP 1434</translation>
    </message>
    <message>
        <source>These databases are missing, or closed to this user: %1</source>
        <translation>Estes bancos de dados estão ausentes, ou fechados para este usuário: %1</translation>
    </message>
    <message>
        <source>An administrator must create them with SQL</source>
        <translation>Um administrador precisa criá-los com SQL</translation>
    </message>
    <message>
        <source>The plan lacks these servers: %1</source>
        <translation>Faltam estes servidores no plano: %1</translation>
    </message>
    <message>
        <source>The firewall rules come from the plan</source>
        <translation>As regras de firewall vêm do plano</translation>
    </message>
    <message>
        <source>Enter in the plan</source>
        <translation>Inserir no plano</translation>
    </message>
    <message>
        <source>Require TLS</source>
        <translation>Exigir TLS</translation>
    </message>
    <message>
        <source>The driver has used TLS, but would also connect without it.</source>
        <translation>O driver usou TLS, mas também se conectaria sem ele.</translation>
    </message>
    <message>
        <source>User who runs the servers</source>
        <translation>Usuário que executa os servidores</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>DAS Setup does not set up or test Kerberos</source>
        <translation>O DAS Setup não configura nem testa o Kerberos</translation>
    </message>
    <message>
        <source>DAS is known to work with HBase 1.1.2 to 2.6</source>
        <translation>Sabe-se que o DAS funciona com o HBase 1.1.2 a 2.6</translation>
    </message>
    <message>
        <source>DAS is known to work with Hadoop 2.6.0 to 3</source>
        <translation>Sabe-se que o DAS funciona com o Hadoop 2.6.0 a 3</translation>
    </message>
    <message>
        <source>Every user can write to %1</source>
        <translation>Todos os usuários podem gravar em %1</translation>
    </message>
    <message>
        <source>As the superuser of HDFS, give the folder to the user who runs the servers: %1</source>
        <translation>Como superusuário do HDFS, dê a pasta ao usuário que executa os servidores: %1</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 is read-only, because it has no quorum</source>
        <translation>O servidor ZooKeeper %1 está somente leitura, porque não tem quórum</translation>
    </message>
    <message>
        <source>The time zone of the nodes&apos; hosts was not tried</source>
        <translation>O fuso horário dos hosts dos nós não foi testado</translation>
    </message>
    <message>
        <source>The password has expired. Ask the database administrator for a new one</source>
        <translation>A senha expirou. Peça uma nova ao administrador do banco de dados</translation>
    </message>
    <message>
        <source>Check the service name or the SID. `lsnrctl services` lists them on the server</source>
        <translation>Verifique o nome do serviço ou o SID. `lsnrctl services` os lista no servidor</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give the nodes a time zone with a current name</source>
        <translation>Instale tzdata-legacy no servidor do banco de dados, ou dê aos nós um fuso horário com um nome atual</translation>
    </message>
    <message>
        <source>These names lead to a loopback address on this computer: %1</source>
        <translation>Estes nomes levam a um endereço de loopback neste computador: %1</translation>
    </message>
    <message>
        <source>A node on another host cannot reach a server that listens only there. Give that host its real address in its own /etc/hosts, and under Host names</source>
        <translation>Um nó em outro host não alcança um servidor que só escuta ali. Dê a esse host o seu endereço real no próprio /etc/hosts e em Nomes de host</translation>
    </message>
    <message>
        <source>These names come from the hosts file of this computer: %1</source>
        <translation>Estes nomes vêm do arquivo hosts deste computador: %1</translation>
    </message>
    <message>
        <source>The nodes do not have that file, so the plan needs the addresses</source>
        <translation>Os nós não têm esse arquivo, por isso o plano precisa dos endereços</translation>
    </message>
    <message>
        <source>The user may commit. The repository&apos;s hooks were not tried</source>
        <translation>O usuário pode fazer commit. Os hooks do repositório não foram testados</translation>
    </message>
    <message>
        <source>Region server</source>
        <translation>Servidor de região</translation>
    </message>
    <message>
        <source>Restart all nodes together, before publishers connect</source>
        <translation>Reinicie todos os nós juntos, antes que os publicadores se conectem</translation>
    </message>
    <message>
        <source>The events of %1 are not stored, because two nodes have created its table at the same time</source>
        <translation>Os eventos de %1 não são armazenados, porque dois nós criaram a sua tabela ao mesmo tempo</translation>
    </message>
    <message>
        <source>Shows the change and its steps, and creates nothing</source>
        <translation>Mostra a alteração e os seus passos, e não cria nada</translation>
    </message>
    <message>
        <source>Adds the new rules now, and removes the old ones after the last step.</source>
        <translation>Adiciona agora as regras novas, e remove as antigas após o último passo.</translation>
    </message>
    <message>
        <source>Stop sending, and let the publishers empty their queues.</source>
        <translation>Parem de enviar, e deixem os publicadores esvaziarem as suas filas.</translation>
    </message>
    <message>
        <source>The receivers get other addresses, so queued events would never arrive.</source>
        <translation>Os receptores recebem outros endereços, por isso os eventos na fila nunca chegariam.</translation>
    </message>
    <message>
        <source>The copy can take longer than those queues last.</source>
        <translation>A cópia pode demorar mais do que essas filas aguentam.</translation>
    </message>
    <message>
        <source>Save the events and results</source>
        <translation>Salvar os eventos e os resultados</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh with the previous files of one node, as &quot;From one server to a cluster&quot; in the guide shows.</source>
        <translation>Execute bin/analytics-backup.sh com os arquivos anteriores de um nó, como mostra &quot;From one server to a cluster&quot; no guia.</translation>
    </message>
    <message>
        <source>Restore the events and results</source>
        <translation>Restaurar os eventos e os resultados</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh again. Without that, the new store is empty.</source>
        <translation>Execute bin/analytics-backup.sh novamente. Sem isso, o novo armazenamento fica vazio.</translation>
    </message>
    <message>
        <source>Resume sending.</source>
        <translation>Retomem o envio.</translation>
    </message>
    <message>
        <source>Copies all tables of %1 to %2.</source>
        <translation>Copia todas as tabelas de %1 para %2.</translation>
    </message>
    <message>
        <source>Without a copy, the nodes start with empty databases.</source>
        <translation>Sem uma cópia, os nós iniciam com bancos de dados vazios.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password.</source>
        <translation>Dá a nova senha ao usuário dos nós.</translation>
    </message>
    <message>
        <source>Copies all tables of the cluster to the new HBase. Most begin with ANX or IDX.</source>
        <translation>Copia todas as tabelas do cluster para o novo HBase. A maioria começa com ANX ou IDX.</translation>
    </message>
    <message>
        <source>Copies the folder /_data to the new HDFS.</source>
        <translation>Copia a pasta /_data para o novo HDFS.</translation>
    </message>
    <message>
        <source>Pause before the event ports close. Afterwards, enter the previous receiver URL.</source>
        <translation>Pausem antes que as portas de eventos fechem. Depois, informem a URL anterior dos receptores.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the previous password, while all nodes are stopped.</source>
        <translation>Dá a senha anterior ao usuário dos nós, enquanto todos os nós estão parados.</translation>
    </message>
    <message>
        <source>Nothing is copied back</source>
        <translation>Nada é copiado de volta</translation>
    </message>
    <message>
        <source>The old stores are untouched, and lack what was written since the change.</source>
        <translation>Os armazenamentos antigos estão intactos, e falta neles o que foi gravado desde a alteração.</translation>
    </message>
    <message>
        <source>The server gets the new password in the pause.</source>
        <translation>O servidor recebe a nova senha durante a pausa.</translation>
    </message>
    <message>
        <source>The bundles in this folder are for %1, and their nodes would refuse those for %2. Another version is a new cluster, so choose another folder</source>
        <translation>Os bundles desta pasta são para %1, e os seus nós recusariam os de %2. Outra versão é um novo cluster, por isso escolha outra pasta</translation>
    </message>
    <message>
        <source>To restart a running node, follow its das-setup-backup/UNDO.txt.</source>
        <translation>Para reiniciar um nó em execução, siga o seu das-setup-backup/UNDO.txt.</translation>
    </message>
    <message>
        <source>%1 does not take the new password yet</source>
        <translation>%1 ainda não aceita a nova senha</translation>
    </message>
    <message>
        <source>Have it changed there only when all nodes have stopped.</source>
        <translation>Peça que ela seja alterada lá só quando todos os nós estiverem parados.</translation>
    </message>
    <message>
        <source>Copies the moved databases with %1, while all nodes are stopped.</source>
        <translation>Copia com %1 os bancos de dados movidos, enquanto todos os nós estão parados.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password, while all nodes are stopped. A running node would accept events and lose them.</source>
        <translation>Dá a nova senha ao usuário dos nós, enquanto todos os nós estão parados. Um nó em execução aceitaria eventos e os perderia.</translation>
    </message>
    <message>
        <source>The old databases stay untouched. Their data is missing until somebody copies it.</source>
        <translation>Os bancos de dados antigos ficam intactos. Os seus dados faltam até que alguém os copie.</translation>
    </message>
    <message>
        <source>To name the change and its steps, pass any zip of the last set with --previous.</source>
        <translation>Para saber a alteração e suas etapas, passe qualquer zip do último conjunto com --previous.</translation>
    </message>
    <message>
        <source>Any zip of the last set, if the output folder does not have that set</source>
        <translation>Qualquer zip do último conjunto, se a pasta de saída não tiver esse conjunto</translation>
    </message>
    <message>
        <source>Why the change is made, such as a ticket. The history keeps it</source>
        <translation>O motivo da alteração, como um chamado. O histórico o guarda</translation>
    </message>
    <message>
        <source>--reason: use at most %1 characters</source>
        <translation>--reason: use no máximo %1 caracteres</translation>
    </message>
    <message>
        <source>Set %1 in the plan, so that your colleagues do not take the cluster for a new one. The plan could not be saved: %2</source>
        <translation>Defina %1 no plano, para que seus colegas não tomem o cluster por um novo. Não foi possível salvar o plano: %2</translation>
    </message>
    <message>
        <source>Node name</source>
        <translation>Nome do nó</translation>
    </message>
    <message>
        <source>All servers have stopped. The publishers queue their events until this is done:</source>
        <translation>Todos os servidores pararam. Os publicadores enfileiram seus eventos até que isto seja feito:</translation>
    </message>
    <message>
        <source>The nodes need the previous password again. Does the server have it now?</source>
        <translation>Os nós precisam novamente da senha anterior. O servidor já a tem?</translation>
    </message>
    <message>
        <source>waits for the password</source>
        <translation>aguarda a senha</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the servers start anyway, and may fail.</source>
        <translation>Está feito? Caso contrário, os servidores iniciam mesmo assim e podem falhar.</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the nodes start with their previous files.</source>
        <translation>Está feito? Caso contrário, os nós iniciam com seus arquivos anteriores.</translation>
    </message>
    <message>
        <source>The new password was not set on its server</source>
        <translation>A nova senha não foi definida em seu servidor</translation>
    </message>
    <message>
        <source>Do not change the password on its server yet. The run waits for that when all servers have stopped.</source>
        <translation>Ainda não altere a senha em seu servidor. A execução aguarda isso quando todos os servidores tiverem parado.</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Novo</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>Alterado</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>Todo o cluster</translation>
    </message>
    <message>
        <source>The last set of bundles was not known, so any setting may change.</source>
        <translation>O último conjunto de bundles não era conhecido, então qualquer configuração pode mudar.</translation>
    </message>
    <message>
        <source>%1.zip goes to the folder of %2, whose service keeps its name.</source>
        <translation>%1.zip vai para a pasta de %2, cujo serviço mantém o nome.</translation>
    </message>
    <message>
        <source>A node may ask for %1.</source>
        <translation>Um nó pode pedir %1.</translation>
    </message>
    <message>
        <source>Find out what changes</source>
        <translation>Descobrir o que muda</translation>
    </message>
    <message>
        <source>One administrator runs &quot;install --check&quot; with the new zip. If it names a password, a certificate, a database, an address or a port, these steps can lose events or data. Then create the bundles again, with a zip of the last set.</source>
        <translation>Um administrador executa &quot;install --check&quot; com o novo zip. Se ele citar uma senha, um certificado, um banco de dados, um endereço ou uma porta, estas etapas podem perder eventos ou dados. Nesse caso, crie os bundles novamente com um zip do último conjunto.</translation>
    </message>
    <message>
        <source>The pause begins.</source>
        <translation>A pausa começa.</translation>
    </message>
    <message>
        <source>The pause ends.</source>
        <translation>A pausa termina.</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Motivo: %1</translation>
    </message>
    <message>
        <source>This is no node bundle. Choose one of the zips that the nodes last got</source>
        <translation>Isto não é um bundle de nó. Escolha um dos últimos zips que os nós receberam</translation>
    </message>
    <message>
        <source>This is a bundle of another cluster. Choose one of the zips that the nodes last got</source>
        <translation>Este é um bundle de outro cluster. Escolha um dos últimos zips que os nós receberam</translation>
    </message>
    <message>
        <source>This bundle fits no node of the plan. Choose that of another node</source>
        <translation>Este bundle não corresponde a nenhum nó do plano. Escolha o de outro nó</translation>
    </message>
    <message>
        <source>Running nodes lose events once their password changes on the server. Check the password. To change it in the pause, deploy on a terminal or in the window, and without a new node</source>
        <translation>Os nós em execução perdem eventos assim que sua senha muda no servidor. Verifique a senha. Para alterá-la na pausa, implante em um terminal ou na janela, e sem um novo nó</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Não</translation>
    </message>
    <message>
        <source>Until you answer, the script is on this computer: %1</source>
        <translation>Até você responder, o script fica neste computador: %1</translation>
    </message>
    <message>
        <source>waits for the copy</source>
        <translation>aguarda a cópia</translation>
    </message>
    <message>
        <source>Are the publishers paused?</source>
        <translation>Os publicadores estão pausados?</translation>
    </message>
    <message>
        <source>Before you confirm. %1</source>
        <translation>Antes de confirmar. %1</translation>
    </message>
    <message>
        <source>In the pause. %1</source>
        <translation>Durante a pausa. %1</translation>
    </message>
    <message>
        <source>The publishers are paused.</source>
        <translation>Os publicadores estão pausados.</translation>
    </message>
    <message>
        <source>A server that has run gets other databases, and shows only the events, users and dashboards that are copied there. The section &quot;Move a database&quot; of the guide has the steps.</source>
        <translation>Um servidor que já foi executado recebe outros bancos de dados, e mostra apenas os eventos, usuários e dashboards copiados para lá. A seção &quot;Move a database&quot; do guia tem os passos.</translation>
    </message>
    <message>
        <source>Switch to the other databases?</source>
        <translation>Mudar para os outros bancos de dados?</translation>
    </message>
    <message>
        <source>Switch to the other databases</source>
        <translation>Mudar para os outros bancos de dados</translation>
    </message>
    <message>
        <source>Gets the new password later</source>
        <translation>Nova senha pendente</translation>
    </message>
    <message>
        <source>--view: use roles or network</source>
        <translation>--view: use roles ou network</translation>
    </message>
    <message>
        <source>--out: this command cannot create a .%1 file. Use a name that ends in .svg or .html. The window can export PNG too</source>
        <translation>--out: este comando não pode criar um arquivo .%1. Use um nome que termine em .svg ou .html. A janela também exporta PNG</translation>
    </message>
    <message>
        <source>--previous: use a name that ends in .html for --out. Only that page shows a change</source>
        <translation>--previous: use em --out um nome que termine em .html. Só essa página mostra uma alteração</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file, or exports a page for a review</source>
        <translation>Desenha o cluster como arquivo SVG, ou exporta uma página para revisão</translation>
    </message>
    <message>
        <source>The page has both drawings, the connections, the failures of hosts, the protection, the open issues and the change. It needs no password, pack or key, and contains none.</source>
        <translation>A página tem os dois desenhos, as conexões, as falhas de hosts, a proteção, os problemas em aberto e a alteração. Não precisa de senha, pacote ou chave, nem os contém.</translation>
    </message>
    <message>
        <source>The file to create, whose name ends in .svg or .html</source>
        <translation>O arquivo a criar, cujo nome termina em .svg ou .html</translation>
    </message>
    <message>
        <source>The drawing in an SVG file: roles or network</source>
        <translation>O desenho de um arquivo SVG: roles ou network</translation>
    </message>
    <message>
        <source>Any zip of the last set, so that the page shows the change</source>
        <translation>Qualquer zip do último conjunto, para que a página mostre a alteração</translation>
    </message>
    <message>
        <source>Other addresses</source>
        <translation>Outros endereços</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>Hosts: %1</translation>
    </message>
    <message>
        <source>to all nodes</source>
        <translation>para todos os nós</translation>
    </message>
    <message>
        <source>to the receivers</source>
        <translation>para os receptores</translation>
    </message>
    <message>
        <source>Among the nodes, not encrypted</source>
        <translation>Entre os nós, sem criptografia</translation>
    </message>
    <message>
        <source>Keep closed</source>
        <translation>Manter fechadas</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>desconhecido</translation>
    </message>
    <message>
        <source>encryption not known</source>
        <translation>criptografia desconhecida</translation>
    </message>
    <message>
        <source>All nodes run on %1</source>
        <translation>Todos os nós são executados em %1</translation>
    </message>
    <message>
        <source>That suits a trial. The whole cluster stops with this host.</source>
        <translation>Isso serve para um teste. O cluster inteiro para com este host.</translation>
    </message>
    <message>
        <source>For production, give each node its own host</source>
        <translation>Para produção, dê a cada nó seu próprio host</translation>
    </message>
    <message>
        <source>%1 share one host</source>
        <translation>%1 compartilham um host</translation>
    </message>
    <message>
        <source>No other node has their role, so none can take over if %1 fails.</source>
        <translation>Nenhum outro nó tem o papel deles, então nenhum pode assumir se %1 falhar.</translation>
    </message>
    <message>
        <source>Give %1 another host</source>
        <translation>Dê a %1 outro host</translation>
    </message>
    <message>
        <source>%1 is on the host of %2</source>
        <translation>%1 está no host de %2</translation>
    </message>
    <message>
        <source>If %1 fails, the other nodes lose this server too.</source>
        <translation>Se %1 falhar, os outros nós também perdem este servidor.</translation>
    </message>
    <message>
        <source>Check the address, or give the server its own host</source>
        <translation>Verifique o endereço, ou dê ao servidor seu próprio host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address</source>
        <translation>%1 e %2 têm o mesmo endereço</translation>
    </message>
    <message>
        <source>If they are two hosts, the nodes never reach one of them. Otherwise both stop together.</source>
        <translation>Se forem dois hosts, os nós nunca alcançam um deles. Caso contrário, ambos param juntos.</translation>
    </message>
    <message>
        <source>Check the address of %1</source>
        <translation>Verifique o endereço de %1</translation>
    </message>
    <message>
        <source>%1 has %2, and %3 has %4.</source>
        <translation>%1 tem %2, e %3 tem %4.</translation>
    </message>
    <message>
        <source>Check both values</source>
        <translation>Verifique os dois valores</translation>
    </message>
    <message>
        <source>No event is received.</source>
        <translation>Nenhum evento é recebido.</translation>
    </message>
    <message>
        <source>No event is stored or read.</source>
        <translation>Nenhum evento é armazenado ou lido.</translation>
    </message>
    <message>
        <source>Searches do not work.</source>
        <translation>As buscas não funcionam.</translation>
    </message>
    <message>
        <source>Searches can miss events, without an error.</source>
        <translation>As buscas podem omitir eventos, sem erro.</translation>
    </message>
    <message>
        <source>Spark computes no summaries.</source>
        <translation>O Spark não calcula resumos.</translation>
    </message>
    <message>
        <source>Nobody can open the dashboards.</source>
        <translation>Ninguém consegue abrir os dashboards.</translation>
    </message>
    <message>
        <source>Nobody can sign in, and no node can start.</source>
        <translation>Ninguém consegue entrar, e nenhum nó consegue iniciar.</translation>
    </message>
    <message>
        <source>No summary is stored or shown.</source>
        <translation>Nenhum resumo é armazenado ou exibido.</translation>
    </message>
    <message>
        <source>Its databases are unavailable, and the nodes may fail to start.</source>
        <translation>Seus bancos de dados ficam indisponíveis, e os nós podem não iniciar.</translation>
    </message>
    <message>
        <source>HBase creates no table, and replaces no region server.</source>
        <translation>O HBase não cria tabelas nem substitui servidores de região.</translation>
    </message>
    <message>
        <source>HDFS opens no file, which soon stops the event store and the index.</source>
        <translation>O HDFS não abre arquivos, o que logo para o armazenamento de eventos e o índice.</translation>
    </message>
    <message>
        <source>Changed artifacts are not distributed.</source>
        <translation>Os artefatos alterados não são distribuídos.</translation>
    </message>
    <message>
        <source>Any host</source>
        <translation>Qualquer host</translation>
    </message>
    <message>
        <source>Any other host</source>
        <translation>Qualquer outro host</translation>
    </message>
    <message>
        <source>Its peers take over. Some events can be lost, or be missing from searches.</source>
        <translation>Os demais assumem. Alguns eventos podem se perder ou faltar nas buscas.</translation>
    </message>
    <message>
        <source>The nodes keep their key</source>
        <translation>Os nós mantêm sua chave</translation>
    </message>
    <message>
        <source>The plan does not show which key that is.</source>
        <translation>O plano não mostra qual é essa chave.</translation>
    </message>
    <message>
        <source>WSO2&apos;s published key</source>
        <translation>Chave publicada da WSO2</translation>
    </message>
    <message>
        <source>Anyone can pose as a node.</source>
        <translation>Qualquer um pode se passar por um nó.</translation>
    </message>
    <message>
        <source>Create an own key</source>
        <translation>Criar uma chave própria</translation>
    </message>
    <message>
        <source>Own key</source>
        <translation>Chave própria</translation>
    </message>
    <message>
        <source>Its expiry is not known without the keystore.</source>
        <translation>Sem o keystore, a validade é desconhecida.</translation>
    </message>
    <message>
        <source>It is still to be created, so its expiry is not known.</source>
        <translation>Ela ainda será criada, então a validade é desconhecida.</translation>
    </message>
    <message>
        <source>Its certificate ends on %1.</source>
        <translation>Seu certificado expira em %1.</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>Renovar o certificado</translation>
    </message>
    <message>
        <source>Own administrator&apos;s password</source>
        <translation>Senha de administrador própria</translation>
    </message>
    <message>
        <source>The nodes keep their administrator&apos;s password</source>
        <translation>Os nós mantêm sua senha de administrador</translation>
    </message>
    <message>
        <source>The plan does not show whether it is WSO2&apos;s.</source>
        <translation>O plano não mostra se é a da WSO2.</translation>
    </message>
    <message>
        <source>The administrator&apos;s password is &quot;admin&quot;</source>
        <translation>A senha do administrador é &quot;admin&quot;</translation>
    </message>
    <message>
        <source>Use an own password</source>
        <translation>Usar uma senha própria</translation>
    </message>
    <message>
        <source>%1 is not encrypted</source>
        <translation>%1 não é criptografado</translation>
    </message>
    <message>
        <source>%1 may be unencrypted</source>
        <translation>%1 pode não ser criptografado</translation>
    </message>
    <message>
        <source>Enter an HTTPS URL</source>
        <translation>Informar uma URL HTTPS</translation>
    </message>
    <message>
        <source>Events are not encrypted</source>
        <translation>Os eventos não são criptografados</translation>
    </message>
    <message>
        <source>Only the publishers&apos; sign-in is.</source>
        <translation>Só o login dos publicadores é criptografado.</translation>
    </message>
    <message>
        <source>Unused ports are open</source>
        <translation>Há portas sem uso abertas</translation>
    </message>
    <message>
        <source>A firewall must keep them closed.</source>
        <translation>Um firewall deve mantê-las fechadas.</translation>
    </message>
    <message>
        <source>Review the safe values</source>
        <translation>Revisar os valores seguros</translation>
    </message>
    <message>
        <source>Traffic among the nodes is not encrypted</source>
        <translation>O tráfego entre os nós não é criptografado</translation>
    </message>
    <message>
        <source>The plan sets no cluster password.</source>
        <translation>O plano não define uma senha do cluster.</translation>
    </message>
    <message>
        <source>Zips and backups have those files too. The sender has the passwords in a keyring or a secrets file.</source>
        <translation>Os zips e os backups também têm esses arquivos. O remetente tem as senhas em um chaveiro ou arquivo de segredos.</translation>
    </message>
    <message>
        <source>The nodes have Secure Vault</source>
        <translation>Os nós têm Secure Vault</translation>
    </message>
    <message>
        <source>A password that is not in it is plain text in their files.</source>
        <translation>Uma senha que não esteja nele fica em texto claro nos arquivos.</translation>
    </message>
    <message>
        <source>Passwords are plain text in the files of each node</source>
        <translation>As senhas ficam em texto claro nos arquivos de cada nó</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>criptografado</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>sem criptografia</translation>
    </message>
    <message>
        <source>to the dashboards through %1:%2</source>
        <translation>para os dashboards através de %1:%2</translation>
    </message>
    <message>
        <source>An arrow points from the side that connects.</source>
        <translation>Uma seta parte do lado que se conecta.</translation>
    </message>
    <message>
        <source>%1 and %2 seem to have swapped a value</source>
        <translation>%1 e %2 parecem ter um valor trocado</translation>
    </message>
    <message>
        <source>Spark stops if all its masters happen to run here.</source>
        <translation>O Spark para se todos os seus mestres estiverem aqui.</translation>
    </message>
    <message>
        <source>The plan lacks the hosts of some servers.</source>
        <translation>Faltam no plano os hosts de alguns servidores.</translation>
    </message>
    <message>
        <source>The plan does not show whether the database hosts replicate.</source>
        <translation>O plano não mostra se os hosts do banco de dados se replicam.</translation>
    </message>
    <message>
        <source>Its server or its driver decides that.</source>
        <translation>Isso depende do servidor ou do driver.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark ask for a password, but the HA mode has none.</source>
        <translation>O Hazelcast e o Spark pedem uma senha, mas o modo HA não tem nenhuma.</translation>
    </message>
    <message>
        <source>The copy of the data was not confirmed</source>
        <translation>A cópia dos dados não foi confirmada</translation>
    </message>
    <message>
        <source>Enter your own addresses in that plan.</source>
        <translation>Informe seus próprios endereços nesse plano.</translation>
    </message>
    <message>
        <source>--like: add --name with the name of the new cluster</source>
        <translation>--like: adicione --name com o nome do novo cluster</translation>
    </message>
    <message>
        <source>--name: choose another name, because both clusters would have %1</source>
        <translation>--name: escolha outro nome, porque os dois clusters teriam %1</translation>
    </message>
    <message>
        <source>Enter the ip of each node in the new plan. Its first bundles or deployment create its own passwords and key.</source>
        <translation>Informe o ip de cada nó no novo plano. Os primeiros bundles ou a primeira implantação criam senhas e chave próprias.</translation>
    </message>
    <message>
        <source>Keeps the product, the roles, the services and the tuning of this plan, for a second cluster that shares no data or secret with it</source>
        <translation>Mantém o produto, as funções, os serviços e os ajustes deste plano, para um segundo cluster que não compartilha dados nem segredos com ele</translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Ask whoever has created it, and use --secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option --like of the command sample</source>
        <translation>Falta %1, e o cluster já tem uma. Pergunte a quem a criou e use --secrets FILE ou %3, ou restaure %2. Para um novo cluster, crie o plano com a opção --like do comando sample</translation>
    </message>
    <message>
        <source>No bundle carries these files, which were added to the unpacked product pack or edited there: %1. Give them to the nodes&apos; administrators yourself.</source>
        <translation>Nenhum bundle leva estes arquivos, que foram adicionados ao pacote descompactado do produto ou editados nele: %1. Entregue-os você mesmo aos administradores dos nós.</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the database %2 too</source>
        <translation>Outro cluster, %1, também tem o banco de dados %2</translation>
    </message>
    <message>
        <source>Each cluster would read and change the data of the other.</source>
        <translation>Cada cluster leria e alteraria os dados do outro.</translation>
    </message>
    <message>
        <source>Enter another name for this database</source>
        <translation>Informe outro nome para este banco de dados</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the user database %2 too</source>
        <translation>Outro cluster, %1, também tem o banco de dados de usuários %2</translation>
    </message>
    <message>
        <source>Both clusters have the same users, and the administrator password of the one that starts first.</source>
        <translation>Os dois clusters têm os mesmos usuários, e a senha de administrador daquele que iniciar primeiro.</translation>
    </message>
    <message>
        <source>Unless you intend that, enter another name for this database</source>
        <translation>Se não for essa a intenção, informe outro nome para este banco de dados</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the HBase of %2 too</source>
        <translation>Outro cluster, %1, também tem o HBase de %2</translation>
    </message>
    <message>
        <source>The names of the tables are fixed, so the events of both clusters would mix.</source>
        <translation>Os nomes das tabelas são fixos, por isso os eventos dos dois clusters se misturariam.</translation>
    </message>
    <message>
        <source>Enter another HBase, or store the events in a database</source>
        <translation>Informe outro HBase, ou armazene os eventos em um banco de dados</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the file system %2 too</source>
        <translation>Outro cluster, %1, também tem o sistema de arquivos %2</translation>
    </message>
    <message>
        <source>Both clusters would write their search index into the same folder.</source>
        <translation>Os dois clusters gravariam o índice de pesquisa na mesma pasta.</translation>
    </message>
    <message>
        <source>Enter another HDFS, or store the events in a database</source>
        <translation>Informe outro HDFS, ou armazene os eventos em um banco de dados</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the Subversion folder %2 too</source>
        <translation>Outro cluster, %1, também tem a pasta do Subversion %2</translation>
    </message>
    <message>
        <source>Each cluster would run the artifacts of the other.</source>
        <translation>Cada cluster executaria os artefatos do outro.</translation>
    </message>
    <message>
        <source>Enter another folder of the repository</source>
        <translation>Informe outra pasta do repositório</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the domain %2 too</source>
        <translation>Outro cluster, %1, também tem o domínio %2</translation>
    </message>
    <message>
        <source>The nodes and the bundles of the two clusters could be taken for each other.</source>
        <translation>Os nós e os bundles dos dois clusters poderiam ser confundidos.</translation>
    </message>
    <message>
        <source>Enter another cluster domain</source>
        <translation>Informe outro domínio do cluster</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the keystore %2 too</source>
        <translation>Outro cluster, %1, também tem o keystore %2</translation>
    </message>
    <message>
        <source>Whoever has a node of one cluster could impersonate the other.</source>
        <translation>Quem tiver um nó de um cluster poderia se passar pelo outro.</translation>
    </message>
    <message>
        <source>Click New key pair on the Security page, or set security/keystore to &quot;new&quot;</source>
        <translation>Clique em Novo par de chaves na página Segurança, ou defina security/keystore como &quot;new&quot;</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the folder %2 too</source>
        <translation>Outro cluster, %1, também tem a pasta %2</translation>
    </message>
    <message>
        <source>A deployment would replace that node of the other cluster.</source>
        <translation>Uma implantação substituiria esse nó do outro cluster.</translation>
    </message>
    <message>
        <source>Enter another address or another folder</source>
        <translation>Informe outro endereço ou outra pasta</translation>
    </message>
    <message>
        <source>The other plan is %1.</source>
        <translation>O outro plano é %1.</translation>
    </message>
    <message>
        <source>One HBase cannot keep the events of two clusters apart. Enter another HBase as the event store, or store the events in a database.</source>
        <translation>Um único HBase não consegue separar os eventos de dois clusters. Informe outro HBase como armazenamento, ou armazene os eventos em um banco de dados.</translation>
    </message>
    <message>
        <source>The plan is saved in its new place. Delete this file yourself, because it could not be removed: %1</source>
        <translation>O plano está salvo no novo local. Exclua você mesmo este arquivo, pois não foi possível removê-lo: %1</translation>
    </message>
    <message>
        <source>The cluster of %1 has this keystore too, so it was not changed</source>
        <translation>O cluster de %1 também tem este keystore, por isso ele não foi alterado</translation>
    </message>
    <message>
        <source>If this plan is a copy for a new cluster, delete it instead, because it also keeps the other one&apos;s passwords. Then click New cluster like this one, or use the option --like of the command sample</source>
        <translation>Se este plano é uma cópia para um novo cluster, exclua-o, pois ele também mantém as senhas do outro. Depois clique em Novo cluster como este, ou use a opção --like do comando sample</translation>
    </message>
    <message>
        <source>The cluster gets its first key pair, and the generated passwords that it lacks.</source>
        <translation>O cluster recebe seu primeiro par de chaves e as senhas geradas que lhe faltam.</translation>
    </message>
    <message>
        <source>restarts to join the group of indexers</source>
        <translation>reinicia para se juntar ao grupo de indexadores</translation>
    </message>
    <message>
        <source>The server runs, but has failed to join the group of indexers</source>
        <translation>O servidor está em execução, mas não conseguiu se juntar ao grupo de indexadores</translation>
    </message>
    <message>
        <source>Searches through this node find nothing, and the events that it stores are not indexed</source>
        <translation>As pesquisas por meio deste nó não encontram nada, e os eventos que ele armazena não são indexados</translation>
    </message>
</context>
<context>
    <name>das::AccessPanel</name>
    <message>
        <source>Host check</source>
        <translation>Verificação do host</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>da sua configuração SSH</translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation>proprietário da pasta</translation>
    </message>
    <message>
        <source>Chec&amp;k hosts</source>
        <translation>Verificar &amp;hosts</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>Não definido</translation>
    </message>
    <message>
        <source>Checked at %1</source>
        <translation>Verificado às %1</translation>
    </message>
    <message>
        <source>Deploy over SSH</source>
        <translation>Implantar via SSH</translation>
    </message>
</context>
<context>
    <name>das::AddressView</name>
    <message>
        <source>Addresses</source>
        <translation>Endereços</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>Entrar nos &amp;nós</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>Alterar config. SS&amp;H</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Folder for the bundles</source>
        <translation>Pasta para os bundles</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>Bundle&amp;s dos nós</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>Os bundles não foram criados</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Criando o bundle %1 de %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>Criar %n bund&amp;le</numerusform>
            <numerusform>Criar %n bund&amp;les</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation>Ainda não é possível criar os bundles</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Escolha uma pasta</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Informe o caminho completo da pasta</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation>Substituir arquivos que este plano não criou?</translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation>%1 já contém arquivos assim. Para mantê-los onde estão, escolha outra pasta.</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>Os arquivos substituídos são mantidos, com ~ no final do nome.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation>S&amp;ubstituir arquivos</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>Os arquivos são criados aqui, neste computador. Eles não são copiados para os nós.</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>Interrompido. Nada foi criado</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>A pasta não foi alterada.</translation>
    </message>
    <message>
        <source>One zip for each administrator.</source>
        <translation>Um zip para cada administrador.</translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>Criar %n bundle para %1?</numerusform>
            <numerusform>Criar %n bundles para %1?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>%n bundle de %1 será substituído</numerusform>
            <numerusform>%n bundles de %1 serão substituídos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n bundle está pronto para entrega</numerusform>
            <numerusform>%n bundles estão prontos para entrega</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>Criar %n bundle com %1 para %2?</numerusform>
            <numerusform>Criar %n bundles com %1 para %2?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n alteração</numerusform>
            <numerusform>%n alterações</numerusform>
        </translation>
    </message>
    <message>
        <source>The bundles replace a password or the key</source>
        <translation>Os bundles substituem uma senha ou a chave</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>Criar %n bund&amp;le mesmo assim</numerusform>
            <numerusform>Criar %n bund&amp;les mesmo assim</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Escolha outra pasta</translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n bundle com %1</numerusform>
            <numerusform>%n bundles com %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The folder contains the bundles of another plan</source>
        <translation>A pasta contém os bundles de outro plano</translation>
    </message>
    <message>
        <source>In %1. They contain passwords, so send them over a secure channel.</source>
        <translation>Em %1. Eles contêm senhas, por isso envie-os por um canal seguro.</translation>
    </message>
</context>
<context>
    <name>das::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>Alterações</translation>
    </message>
    <message>
        <source>Discard this change</source>
        <translation>Descartar alteração</translation>
    </message>
    <message>
        <source>return to the deployed value</source>
        <translation>retorno ao valor implantado</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>Alterações</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n arquivo</numerusform>
            <numerusform>%n arquivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>novo</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>substituído</translation>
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
        <translation>removido</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>Alterações</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>Buscar nó, arquivo ou valor</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>Filtra a árvore. Pressione Enter para ir para a árvore ou Esc para limpar o filtro.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>Agrupar por</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>Agrupa as alterações por nó ou por arquivo.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>Agrupar por nó</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>Agrupar por arquivo</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>As senhas voltam a ser ocultadas quando você sai da página.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>Alteração anterior (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>Próxima alteração (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>Copiar as alterações deste arquivo</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Alterações no arquivo</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n linha</numerusform>
            <numerusform>%n linhas</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>em %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>Este arquivo é adicionado. Não é texto: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>Este arquivo é substituído. Não é texto.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>Alteração %1 de %2</translation>
    </message>
    <message>
        <source>This file is moved into the backup.</source>
        <translation>Este arquivo é movido para o backup.</translation>
    </message>
    <message>
        <source>Show passw&amp;ords</source>
        <translation>M&amp;ostrar senhas</translation>
    </message>
    <message>
        <source>This file is copied from %1 without a change.</source>
        <translation>Este arquivo é copiado de %1 sem alterações.</translation>
    </message>
</context>
<context>
    <name>das::CheckList</name>
    <message>
        <source>Warning: %1</source>
        <translation>Aviso: %1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Erro: %1</translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>%n host não está pronto</numerusform>
            <numerusform>%n hosts não estão prontos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>%n host com avisos</numerusform>
            <numerusform>%n hosts com avisos</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>Verificando...</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Pronto</translation>
    </message>
    <message>
        <source>Only a deployment over SSH needs the settings under &quot;Deploy over SSH&quot;. Check hosts signs in and checks Java, folders, ports and connections. It changes nothing.</source>
        <translation>Só uma implantação via SSH precisa das configurações em &quot;Implantar via SSH&quot;. Verificar hosts faz login e verifica o Java, as pastas, as portas e as conexões. Nada é alterado.</translation>
    </message>
</context>
<context>
    <name>das::ChipRow</name>
    <message>
        <source>Cannot open %1</source>
        <translation>Não é possível abrir %1</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation>Preparando o par de chaves...</translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation>O par de chaves não foi criado: %1</translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation>Salve o plano para que o par de chaves possa ser criado junto a ele</translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation>Complete os dados dos nós para que o par de chaves possa ser criado</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>alteração do keystore</translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation>O estado dos nós em tempo real.</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1 de %2 em execução</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 às %2</translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation>Enviar evento de teste envia um evento a cada receptor e o lê de volta do armazenamento de eventos e do índice. As setas mostram até onde ele chegou.</translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation>&amp;Enviar evento de teste</translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation>Abrir &amp;dashboard</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Informe primeiro o endereço e a pasta de cada nó.</translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation>Verificando os nós...</translation>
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
        <translation>Parando</translation>
    </message>
    <message>
        <source>A start is in progress.</source>
        <translation>Há uma inicialização em andamento.</translation>
    </message>
    <message>
        <source>A stop is in progress.</source>
        <translation>Há uma parada em andamento.</translation>
    </message>
    <message>
        <source>A restart is in progress.</source>
        <translation>Há uma reinicialização em andamento.</translation>
    </message>
    <message>
        <source>No servers</source>
        <translation>Sem servidores</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>Não observado</translation>
    </message>
    <message>
        <source>Start &amp;and stop</source>
        <translation>Inici&amp;ar e parar</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>&amp;Iniciar todos</translation>
    </message>
    <message>
        <source>St&amp;op all...</source>
        <translation>&amp;Parar todos...</translation>
    </message>
    <message>
        <source>With a product pack from WSO2, this page shows whether the cluster works.</source>
        <translation>Com um pacote do produto da WSO2, esta página mostra se o cluster funciona.</translation>
    </message>
    <message>
        <source>Checking changes nothing on the nodes.</source>
        <translation>A verificação não altera nada nos nós.</translation>
    </message>
    <message>
        <source>Checked at %1.</source>
        <translation>Verificado às %1.</translation>
    </message>
    <message>
        <source>Cancel after this step</source>
        <translation>Cancelar após esta etapa</translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Nodes page, and changes nothing.</source>
        <translation>Enquanto esta página está aberta, o DAS Setup consulta o estado de cada nó a cada poucos segundos. Ele usa as configurações SSH da página Nós e não altera nada.</translation>
    </message>
    <message>
        <source>Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation>Selecione um nó com o mouse ou as setas para ver seus problemas, ler seu log ou iniciá-lo. F8 seleciona o próximo nó com um problema.</translation>
    </message>
    <message>
        <source>The events are being indexed again.</source>
        <translation>Os eventos estão sendo indexados novamente.</translation>
    </message>
    <message>
        <source>&amp;Restart all...</source>
        <translation>&amp;Reiniciar todos...</translation>
    </message>
    <message>
        <source>Restart one server at a &amp;time...</source>
        <translation>Reiniciar &amp;um servidor por vez...</translation>
    </message>
    <message>
        <source>These addresses are from the plan. Sign in over SSH to see whether the cluster works.</source>
        <translation>Estes endereços vêm do plano. Entre via SSH para ver se o cluster funciona.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and the nodes may have other settings.</source>
        <translation>O diagrama mostra o plano, e os nós podem ter outras configurações.</translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>Details</source>
        <translation>Detalhes</translation>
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
        <translation>&amp;Reiniciar...</translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation>&amp;Mostrar log</translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation>Enviando um evento de teste...</translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation>Evento de teste às %1: %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>Mostrar todo o cluster</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Servidores</translation>
    </message>
    <message>
        <source>St&amp;op...</source>
        <translation>&amp;Parar...</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>Entrar nos &amp;nós</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>Alterar config. SS&amp;H</translation>
    </message>
    <message>
        <source>I&amp;ndex again</source>
        <translation>Inde&amp;xar novamente</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss.</source>
        <translation>Indexa novamente os eventos que as pesquisas podem omitir.</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Visão geral</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>Testar cone&amp;xão</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>&amp;Parar teste</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>Testar &amp;de novo</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Copiado: %1</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Conexão</translation>
    </message>
    <message>
        <source>Stopped at %1</source>
        <translation>Interrompido às %1</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Testado às %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (e mais %n)</numerusform>
            <numerusform>%1 (e mais %n)</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir para o campo</translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Copiar configuração</translation>
    </message>
    <message>
        <source>The test changes nothing on the server.</source>
        <translation>O teste não altera nada no servidor.</translation>
    </message>
    <message>
        <source>Enter the server to test the connection.</source>
        <translation>Informe o servidor para testar a conexão.</translation>
    </message>
    <message>
        <source>The values have changed since the last test.</source>
        <translation>Os valores mudaram desde o último teste.</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>Entrar (&amp;X)</translation>
    </message>
    <message>
        <source>Create tables</source>
        <translation>Criar tabelas</translation>
    </message>
    <message>
        <source>Found, and entered in the plan</source>
        <translation>Encontrado e inserido no plano</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Desfazer</translation>
    </message>
    <message>
        <source>Found by the test</source>
        <translation>Encontrado pelo teste</translation>
    </message>
</context>
<context>
    <name>das::ConsequencesView</name>
    <message>
        <source>All servers stop, and then start in this order.</source>
        <translation>Todos os servidores param e depois iniciam nesta ordem.</translation>
    </message>
    <message>
        <source>The servers start in this order.</source>
        <translation>Os servidores iniciam nesta ordem.</translation>
    </message>
    <message>
        <source>The nodes change one at a time, in this order. If one does not join again, it gets its old files back and the deployment stops.</source>
        <translation>Os nós são alterados um de cada vez, nesta ordem. Se um deles não voltar ao cluster, recebe de volta os arquivos antigos e a implantação para.</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>O que vai acontecer</translation>
    </message>
    <message>
        <source>What will have to be done</source>
        <translation>O que terá de ser feito</translation>
    </message>
</context>
<context>
    <name>das::CostView</name>
    <message>
        <source>The whole cluster pauses</source>
        <translation>Todo o cluster pausa</translation>
    </message>
    <message>
        <source>No server restarts</source>
        <translation>Nenhum servidor reinicia</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Reinício: %1</translation>
    </message>
    <message>
        <source>Other costs are not known</source>
        <translation>Outros custos não são conhecidos</translation>
    </message>
    <message>
        <source>The publishers must pause</source>
        <translation>Os publicadores devem pausar</translation>
    </message>
    <message>
        <source>Data must be copied</source>
        <translation>É preciso copiar dados</translation>
    </message>
    <message>
        <source>The publishers need the new certificate</source>
        <translation>Os publicadores precisam do novo certificado</translation>
    </message>
    <message>
        <source>The firewall&apos;s rules change</source>
        <translation>As regras do firewall mudam</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>O que custa</translation>
    </message>
    <message>
        <source>Reason or ticket</source>
        <translation>Motivo ou chamado</translation>
    </message>
    <message>
        <source>History and the runbook keep this text.</source>
        <translation>O histórico e o runbook guardam este texto.</translation>
    </message>
</context>
<context>
    <name>das::DatabaseCreation</name>
    <message>
        <source>Creating the databases...</source>
        <translation>Criando os bancos de dados...</translation>
    </message>
    <message>
        <source>Creating the tables of %1...</source>
        <translation>Criando as tabelas de %1...</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>alteração do nome de um banco de dados</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Banco de dados</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>O nome do banco de dados na URL JDBC. Use um banco de dados separado para cada finalidade.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>Arquivo H2 em cada nó</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>Finalidade</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Conexão</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>O servidor que hospeda o banco de dados. Pressione Alt+Seta para baixo para escolher.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Usuário</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>O usuário do banco de dados. No Oracle, é o esquema que contém as tabelas.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Senha</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>A senha deste usuário. Deixe em branco para usar a senha acima. Ela não é salva no plano.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>alteração de um usuário de banco de dados</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>a mesma acima</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>um por nó</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>movimentação de um banco de dados</translation>
    </message>
    <message>
        <source>Needs no setup</source>
        <translation>Não requer preparação</translation>
    </message>
    <message>
        <source>Local registry of each node</source>
        <translation>Registro local de cada nó</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>The schema with the tables, on PostgreSQL. Leave it empty for the default.</source>
        <translation>O esquema com as tabelas, no PostgreSQL. Deixe-o vazio para usar o padrão.</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The complete JDBC URL of this database. Leave it empty to use the connection.</source>
        <translation>A URL JDBC completa deste banco de dados. Deixe-a vazia para usar a conexão.</translation>
    </message>
    <message>
        <source>change of a database</source>
        <translation>alteração de um banco de dados</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>Bancos de dados</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>&amp;Senha</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Conexões</translation>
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
        <translation>%1 e %2</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>&amp;Remover conexão</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>Seus bancos de dados passam para a primeira conexão</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>Adicio&amp;nar conexão</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Para bancos de dados em outro servidor</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Um usuário por &amp;banco de dados</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Cada banco de dados recebe seu próprio usuário. As linhas sem senha usam a senha acima.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>usuários de banco de dados separados</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>usuário único para todos os bancos de dados</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>&amp;Mostrar SQL</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL que cria os bancos de dados</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>No Oracle, cada banco de dados é um usuário (esquema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>nova conexão</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>remoção de uma conexão</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n banco de dados criado.</numerusform>
            <numerusform>%n bancos de dados criados.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation>Cada nó tem seu próprio banco de dados de registro, como %1. Altere os nomes na página Nós.</translation>
    </message>
    <message>
        <source>The server that all nodes share.</source>
        <translation>O servidor que todos os nós compartilham.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n banco de dados</numerusform>
            <numerusform>%n bancos de dados</numerusform>
        </translation>
    </message>
    <message>
        <source>The databases are not complete</source>
        <translation>Os bancos de dados estão incompletos</translation>
    </message>
    <message>
        <source>Create the tables with %1 from the bundles.</source>
        <translation>Crie as tabelas com %1 dos bundles.</translation>
    </message>
    <message>
        <source>Hide tabl&amp;e</source>
        <translation>&amp;Ocultar tabela</translation>
    </message>
    <message>
        <source>Show tabl&amp;e</source>
        <translation>M&amp;ostrar tabela</translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>%n banco de dados existe</numerusform>
            <numerusform>%n bancos de dados existem</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>&amp;Criar %n banco</numerusform>
            <numerusform>&amp;Criar %n bancos</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create tables</source>
        <translation>&amp;Criar tabelas</translation>
    </message>
    <message>
        <source>&amp;Create databases</source>
        <translation>&amp;Criar bancos</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, or paste its JDBC URL into any field. The connection is tested when you leave a field, and the test changes nothing. A changed address gets the password only when you click &quot;Sign in&quot;.

&quot;Create&quot; adds the missing databases and their tables, and changes nothing else.

If the databases are on several servers, add connections under &quot;More options&quot;.</source>
        <translation>A maioria dos clusters precisa de apenas um servidor de banco de dados. Informe o host, o usuário e a senha dele. A conexão é testada quando você sai de um campo, e o teste não altera nada. Um endereço alterado só recebe a senha quando você clica em &quot;Entrar&quot;. Você também pode colar uma URL JDBC em qualquer campo.

&quot;Criar&quot; adiciona os bancos de dados que faltam e suas tabelas, e não altera mais nada.

Se os bancos de dados estiverem em vários servidores, adicione conexões em &quot;Mais opções&quot;.</translation>
    </message>
    <message>
        <source>Hide the local registries</source>
        <translation>Ocultar os registros locais</translation>
    </message>
    <message>
        <source>Delete the local registries</source>
        <translation>Excluir os registros locais</translation>
    </message>
</context>
<context>
    <name>das::DeployMethodChooser</name>
    <message>
        <source>Way to deploy</source>
        <translation>Forma de implantar</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Failed</source>
        <translation>Falhou</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Implantação em andamento</translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation>Comparando os arquivos...</translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation>As senhas geradas não estão salvas, por isso nada foi implantado</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>%n arquivo a alterar</numerusform>
            <numerusform>%n arquivos a alterar</numerusform>
        </translation>
    </message>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation>Confira o que a próxima implantação vai alterar.</translation>
    </message>
    <message>
        <source>Show &amp;cluster</source>
        <translation>Mostrar c&amp;luster</translation>
    </message>
    <message>
        <source>Fix this first: %1</source>
        <translation>Corrija isto primeiro: %1</translation>
    </message>
    <message>
        <source>The changed files show every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search.</source>
        <translation>Os arquivos alterados mostram cada linha que será alterada, com o motivo. Pressione F8 para ir à próxima alteração, Shift+F8 para a anterior e Ctrl+F para pesquisar.</translation>
    </message>
    <message>
        <source>Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can stop and resume at any time.</source>
        <translation>Via SSH, o DAS Setup configura todos os nós ou nenhum e os inicia em ordem. Você pode parar e retomar a qualquer momento.</translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. Either all nodes change or none.</source>
        <translation>Em pastas DAS_HOME, o DAS Setup grava diretamente neste computador e mantém um backup. Ou todos os nós são alterados, ou nenhum.</translation>
    </message>
    <message>
        <source>A node bundle is a zip with the changed files and the instructions for its node. Bundles contain passwords, so only you can read them.</source>
        <translation>Um bundle de nó é um zip com os arquivos alterados e as instruções para o nó. Os bundles contêm senhas, por isso só você pode lê-los.</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>Abr&amp;ir pasta</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Veri&amp;ficar de novo</translation>
    </message>
    <message>
        <source>&quot;Is this intended?&quot; lists values that differ from those of the other nodes. They do not prevent a deployment. Click one to go to its field.</source>
        <translation>&quot;Isso é intencional?&quot; lista os valores que diferem dos outros nós. Eles não impedem uma implantação. Clique em um para ir ao campo dele.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Double-click a card to change its values, and click a range of nodes to unfold it.</source>
        <translation>O diagrama mostra o plano, e as setas mostram o fluxo dos eventos. Clique duas vezes em um cartão para alterar os valores, e clique em um intervalo de nós para expandi-lo.</translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>Os arquivos foram gravados, mas resta %n erro</numerusform>
            <numerusform>Os arquivos foram gravados, mas restam %n erros</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo in progress</source>
        <translation>Desfazendo</translation>
    </message>
    <message>
        <source>&amp;Show history</source>
        <translation>Mostrar históri&amp;co</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>Última implantação: %1.</translation>
    </message>
    <message>
        <source>Review this again before you deploy</source>
        <translation>Revise isto de novo antes de implantar</translation>
    </message>
    <message>
        <source>The deployment has found something that the review did not show, and waits for you.</source>
        <translation>A implantação encontrou algo que a revisão não mostrou e aguarda sua resposta.</translation>
    </message>
    <message>
        <source>The tab &quot;Missing&quot; lists what this computer lacks, such as passwords and jars.</source>
        <translation>A aba &quot;Faltando&quot; lista o que falta neste computador, como senhas e jars.</translation>
    </message>
    <message>
        <source>The panel has a line for each test result and issue, which leads to its cause. Testing changes nothing.</source>
        <translation>O painel tem uma linha para cada resultado de teste e cada problema, que leva à sua causa. Os testes não alteram nada.</translation>
    </message>
    <message>
        <source>Nothing was started, because the review has changed. Check it, and click the button again.</source>
        <translation>Nada foi iniciado, porque a revisão mudou. Confira-a e clique no botão novamente.</translation>
    </message>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>Falta neste computador %n item de que os nós precisam.</numerusform>
            <numerusform>Faltam neste computador %n itens de que os nós precisam.</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start until each administrator has added the database driver.</source>
        <translation>Os servidores só iniciam depois que cada administrador adicionar o driver do banco de dados.</translation>
    </message>
    <message>
        <source>Continue without the database driver?</source>
        <translation>Continuar sem o driver do banco de dados?</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Stop</source>
        <translation>Pa&amp;rar</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progresso</translation>
    </message>
</context>
<context>
    <name>das::DeployRisks</name>
    <message>
        <source>Select &quot;%1&quot; to continue</source>
        <translation>Selecione &quot;%1&quot; para continuar</translation>
    </message>
    <message>
        <source>The summary names the nodes and files.</source>
        <translation>O resumo indica os nós e os arquivos.</translation>
    </message>
    <message>
        <source>Your consent is needed</source>
        <translation>Seu consentimento é necessário</translation>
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
        <translation>Se você parar, não restarão arquivos incompletos.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Ir para %1</translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation>Abrir runboo&amp;k</translation>
    </message>
    <message>
        <source>Compared with the nodes at %1.</source>
        <translation>Comparado com os nós às %1.</translation>
    </message>
    <message>
        <source>Undo the change on each node</source>
        <translation>Desfazer a alteração em cada nó</translation>
    </message>
    <message>
        <source>UPDATE.txt has the command under &quot;TO TAKE THE CHANGE BACK&quot;. The nodes then restart as they did for the change.</source>
        <translation>O comando está no UPDATE.txt, em &quot;TO TAKE THE CHANGE BACK&quot;. Depois, os nós reiniciam como fizeram para a alteração.</translation>
    </message>
    <message>
        <source>Restore the values in the plan</source>
        <translation>Restaurar os valores no plano</translation>
    </message>
    <message>
        <source>Otherwise the next deployment brings the change back.</source>
        <translation>Caso contrário, a próxima implantação traz a alteração de volta.</translation>
    </message>
    <message>
        <source>The nodes are not installed yet</source>
        <translation>Os nós ainda não estão instalados</translation>
    </message>
    <message>
        <source>How to take this change back</source>
        <translation>Como desfazer esta alteração</translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>O DAS Setup foi fechado durante uma implantação</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>A etapa atual termina sozinha, o que pode levar alguns minutos. Depois, implante novamente para retomar.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>Abr&amp;ir %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>Mai&amp;s tarde</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>Mantém os artefatos implantados sincronizados em todos os nós, por meio de um repositório Subversion (SVN).</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Nenhum</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN, %1 faz commit</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>Implante seus artefatos em um único nó. Ele faz commit deles no Subversion, e os outros fazem checkout a cada minuto. A senha não é salva no plano, mas você pode salvá-la no chaveiro.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversi&amp;on</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Um nó faz commit; todos os outros se atualizam a cada minuto.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>&amp;Nenhum</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>Sen&amp;ha</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>&amp;Bibliotecas do SVN</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Implante os artefatos neste nó. Geralmente é um receptor.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>alteração do sincronizador de implantação</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>Escolher uma biblioteca cliente do SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Arquivos Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>nova biblioteca cliente do SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>&amp;Escolher...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>Escolha uma biblioteca cliente do SVN para adicionar</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit e Trilead (arquivos jar). Os pacotes do produto não os incluem.</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation>A opção mais simples. Você implanta cada artefato em todos os nós.</translation>
    </message>
    <message>
        <source>Tenant folders, client libraries</source>
        <translation>Pastas de tenants, bibliotecas</translation>
    </message>
    <message>
        <source>change of the SVN client libraries</source>
        <translation>alteração das bibliotecas cliente do SVN</translation>
    </message>
    <message>
        <source>repository</source>
        <translation>repositório</translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message>
        <source>Is this intended?</source>
        <translation>Isso é intencional?</translation>
    </message>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>O diagrama marca mais %n valor.</numerusform>
            <numerusform>O diagrama marca mais %n valores.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Diagrama do cluster</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation>Use as teclas de seta para selecionar um nó ou um serviço.</translation>
    </message>
    <message>
        <source>Fold equal nodes (Backspace)</source>
        <translation>Agrupar os nós iguais (Backspace)</translation>
    </message>
    <message>
        <source>Zoom out (-)</source>
        <translation>Reduzir (-)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Ampliar (+)</translation>
    </message>
    <message>
        <source>Fill the window (F11)</source>
        <translation>Preencher a janela (F11)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Fechar (Esc)</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>Salvar as alterações em %1 antes de fechar?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Salvar</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>&amp;Fechar sem salvar</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>&amp;Continuar editando</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>Guia do usuário</translation>
    </message>
    <message>
        <source>Cannot open the page</source>
        <translation>Não é possível abrir a página</translation>
    </message>
    <message>
        <source>The file no longer exists</source>
        <translation>O arquivo não existe mais</translation>
    </message>
    <message>
        <source>Open this file in a browser yourself</source>
        <translation>Abra você mesmo este arquivo em um navegador</translation>
    </message>
    <message>
        <source>If something has failed, send the newest log in this folder:</source>
        <translation>Se algo falhou, envie o log mais recente desta pasta:</translation>
    </message>
    <message>
        <source>Move %1 to another file?</source>
        <translation>Mover %1 para outro arquivo?</translation>
    </message>
    <message>
        <source>It stays the same cluster, and takes its passwords along. The old file is removed, and its keystore and bundles stay where they are. A second cluster needs its own databases and secrets.</source>
        <translation>Ele continua sendo o mesmo cluster, e leva suas senhas. O arquivo antigo é removido, e o keystore e os bundles ficam onde estão. Um segundo cluster precisa de bancos de dados e segredos próprios.</translation>
    </message>
    <message>
        <source>&amp;Move...</source>
        <translation>&amp;Mover...</translation>
    </message>
    <message>
        <source>&amp;New cluster like this one</source>
        <translation>&amp;Novo cluster como este</translation>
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
        <translation>Linhas %1 a %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>Onde o cluster armazena os eventos.</translation>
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
        <translation>&amp;HBase, com arquivos de índice no HDFS</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>&amp;HBase</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>Para grandes volumes de eventos. Requer um cluster Hadoop em execução.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Usa o servidor da página Bancos de dados.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>alteração do armazenamento de eventos</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>Use o HBase para grandes volumes de eventos. Ele requer um cluster Hadoop em execução, cujos nomes de host todos os nós consigam resolver. %1 é suficiente para testes e poucos eventos.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>É compartilhado por todos os nós. Os servidores criam as tabelas dele na primeira inicialização.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>A pasta em que os hosts do Hadoop guardam os dados do HDFS.</translation>
    </message>
    <message>
        <source>optional: host:port, host:port</source>
        <translation>opcional: host:porta, host:porta</translation>
    </message>
    <message>
        <source>Forever</source>
        <translation>Para sempre</translation>
    </message>
    <message>
        <source>Older events and Spark results are permanently deleted every day.</source>
        <translation>Eventos e resultados do Spark mais antigos são excluídos permanentemente todos os dias.</translation>
    </message>
    <message>
        <source>Drop or paste Hadoop&apos;s files</source>
        <translation>Solte ou cole os arquivos do Hadoop</translation>
    </message>
    <message>
        <source>hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip</source>
        <translation>hbase-site.xml, core-site.xml e hdfs-site.xml, ou o zip deles</translation>
    </message>
    <message>
        <source>Choose Hadoop&apos;s files</source>
        <translation>Escolher os arquivos do Hadoop</translation>
    </message>
    <message>
        <source>Site files and their archives (*.xml *.zip *.tar.gz *.tgz)</source>
        <translation>Arquivos site e seus pacotes (*.xml *.zip *.tar.gz *.tgz)</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>opcional: %1</translation>
    </message>
    <message>
        <source>ZooKeeper port and path, Hadoop&apos;s servers, host names</source>
        <translation>Porta e caminho do ZooKeeper, servidores do Hadoop, nomes de host</translation>
    </message>
    <message>
        <source>found by the test</source>
        <translation>o teste encontra</translation>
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
        <translation>Exportar para revisão...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, para páginas web e editores...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>&amp;PNG, para documentos e e-mail...</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>Gerado pelo %1 %2, %3</translation>
    </message>
    <message>
        <source>Export for review</source>
        <translation>Exportar para revisão</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>Exportar diagrama</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>Arquivo %1 (*.%2)</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>Não é possível gravar %1</translation>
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
        <translation>Resolvido: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderChoice</name>
    <message>
        <source>in these very folders</source>
        <translation>nestas mesmas pastas</translation>
    </message>
    <message>
        <source>Look &amp;for unpacked packs in</source>
        <translation>Procurar pacotes &amp;descompactados em</translation>
    </message>
    <message>
        <source>Gives each node one of the unpacked packs in that folder, or a new folder there.</source>
        <translation>Atribui a cada nó um dos pacotes descompactados dessa pasta ou uma nova pasta dentro dela.</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation>Pasta pai das pastas de instalação</translation>
    </message>
    <message>
        <source>You copy each folder to the host of its node.</source>
        <translation>Você copia cada pasta para o host do nó correspondente.</translation>
    </message>
    <message>
        <source>Makes these folders the installation folders of the nodes.</source>
        <translation>Torna estas pastas as pastas de instalação dos nós.</translation>
    </message>
    <message>
        <source>The servers run</source>
        <translation>Os servidores executam</translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation>Pasta de instalação (DAS_HOME) de %1</translation>
    </message>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>Usar %n pasta marcada</numerusform>
            <numerusform>Usar todas as %n pastas marcadas</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>alteração de %1</translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation>alteração das pastas</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Informe o caminho completo</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>Procurando...</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>%n encontrado</numerusform>
            <numerusform>%n encontrados</numerusform>
        </translation>
    </message>
    <message>
        <source>in copies of these folders, on their hosts</source>
        <translation>em cópias destas pastas, nos seus hosts</translation>
    </message>
    <message>
        <source>in copies of these folders, at %1 on each host</source>
        <translation>em cópias destas pastas, em %1 em cada host</translation>
    </message>
    <message>
        <source>in copies of these folders, at the paths on the Nodes page</source>
        <translation>em cópias destas pastas, nos caminhos da página Nós</translation>
    </message>
</context>
<context>
    <name>das::FolderField</name>
    <message>
        <source>Choose a folder (Alt+Down)</source>
        <translation>Escolher uma pasta (Alt+Seta para baixo)</translation>
    </message>
</context>
<context>
    <name>das::FolderTable</name>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation>Pasta neste computador</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>O que acontece</translation>
    </message>
    <message>
        <source>The unpacked product pack that gets the files of this node. A missing or empty folder gets the product pack first.</source>
        <translation>O pacote do produto descompactado que recebe os arquivos deste nó. Uma pasta inexistente ou vazia recebe primeiro o pacote do produto.</translation>
    </message>
    <message>
        <source>Folder of %1</source>
        <translation>Pasta de %1</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Endereço</translation>
    </message>
    <message>
        <source>Use this folder</source>
        <translation>Usar esta pasta</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation>Avançado</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>Mais opções</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>alteração de %1</translation>
    </message>
</context>
<context>
    <name>das::FoundValueEntry</name>
    <message>
        <source>removal of the found values</source>
        <translation>remoção dos valores encontrados</translation>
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
        <translation>Salve o plano primeiro. As senhas dele são salvas quando ele é salvo.</translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation>Esta senha não abre o keystore, por isso não é salva.</translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation>A senha será salva no chaveiro ou, se não for possível, em um arquivo privado junto ao plano.</translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation>Não há senha salva para este plano. Informe a que o cluster usa ou gere uma para um novo cluster.</translation>
    </message>
    <message>
        <source>The administrator password is saved in the keyring.</source>
        <translation>A senha do administrador está salva no chaveiro.</translation>
    </message>
    <message>
        <source>The keystore password is saved in the keyring.</source>
        <translation>A senha do keystore está salva no chaveiro.</translation>
    </message>
    <message>
        <source>The administrator password is saved in %1.</source>
        <translation>A senha do administrador está salva em %1.</translation>
    </message>
    <message>
        <source>The keystore password is saved in %1.</source>
        <translation>A senha do keystore está salva em %1.</translation>
    </message>
    <message>
        <source>Enter 5 to 30 characters without spaces. The servers refuse any other password.</source>
        <translation>Informe de 5 a 30 caracteres sem espaços. Os servidores recusam qualquer outra senha.</translation>
    </message>
    <message>
        <source>Enter the password that the cluster has.</source>
        <translation>Informe a senha que o cluster tem.</translation>
    </message>
    <message>
        <source>The cluster password is saved in the keyring.</source>
        <translation>A senha do cluster está salva no chaveiro.</translation>
    </message>
    <message>
        <source>The cluster password is saved in %1.</source>
        <translation>A senha do cluster está salva em %1.</translation>
    </message>
</context>
<context>
    <name>das::HelpPanel</name>
    <message>
        <source>User&apos;s guide</source>
        <translation>Guia do usuário</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ajuda</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Voltar</translation>
    </message>
    <message>
        <source>Close help</source>
        <translation>Fechar a ajuda</translation>
    </message>
</context>
<context>
    <name>das::HistoryPage</name>
    <message>
        <source>Nodes: %1</source>
        <translation>Nós: %1</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Informe primeiro o endereço e a pasta de cada nó.</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>Entrar nos &amp;nós</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>Atuali&amp;zar</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Lendo os backups</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>Nenhuma implantação a desfazer</translation>
    </message>
    <message>
        <source>The list was read from the installation folders on this computer.</source>
        <translation>A lista foi lida das pastas de instalação deste computador.</translation>
    </message>
    <message>
        <source>The list was read from the nodes.</source>
        <translation>A lista foi lida dos nós.</translation>
    </message>
    <message>
        <source>The last undo is not finished</source>
        <translation>A última reversão não foi concluída</translation>
    </message>
    <message>
        <source>Each node keeps the backups of its last five deployments. An undo shows what it will do, and asks first. Repeat it to undo earlier deployments.</source>
        <translation>Cada nó guarda os backups de suas últimas cinco implantações. Ao desfazer, o programa mostra o que fará e pergunta antes. Repita para desfazer implantações anteriores.</translation>
    </message>
    <message>
        <source>Folders on this computer: %1</source>
        <translation>Pastas neste computador: %1</translation>
    </message>
    <message>
        <source>Bundles of %1</source>
        <translation>Bundles: %1</translation>
    </message>
    <message>
        <source>The first installation of: %1</source>
        <translation>A primeira instalação de: %1</translation>
    </message>
    <message>
        <source>They were created in %1.</source>
        <translation>Eles foram criados em %1.</translation>
    </message>
    <message>
        <source>No node was seen to have installed them.</source>
        <translation>Não foi constatado que algum nó os tenha instalado.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalhes</translation>
    </message>
    <message>
        <source>The nodes were not asked, so only sets of bundles are listed.</source>
        <translation>Os nós não foram consultados, por isso só são listados conjuntos de bundles.</translation>
    </message>
    <message>
        <source>No bundles were found</source>
        <translation>Nenhum bundle foi encontrado</translation>
    </message>
    <message>
        <source>&amp;Undo...</source>
        <translation>Des&amp;fazer...</translation>
    </message>
    <message>
        <source>To take them back, run this in the folder of each node, and restart as das-setup-backup/UNDO.txt then describes: %1</source>
        <translation>Para revertê-los, execute isto na pasta de cada nó, e reinicie como das-setup-backup/UNDO.txt então descreve: %1</translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Compare as impressões digitais com as dos hosts.</translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>Confiar em %n chave de host desconhecida?</numerusform>
            <numerusform>Confiar em %n chaves de host desconhecidas?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation>C&amp;onfiar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Entrar</translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>alteração de um host</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>%n novo host</numerusform>
            <numerusform>%n novos hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>colagem de hosts</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>remoção de um host</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>remoção de hosts</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nome</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Endereço</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Serviços</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>O nome de host que o Hadoop usa. Ele é incluído no arquivo hosts de cada nó.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>O endereço IP do host, tal como os nós o veem.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Nomes de host</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>Ad&amp;icionar host</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>&amp;Colar</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Cole linhas de um arquivo hosts, ou nomes e endereços de uma planilha</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Remover</translation>
    </message>
    <message>
        <source>Enter the addresses that DNS lacks, or a range: %1</source>
        <translation>Endereços que faltam no DNS, ou um intervalo: %1</translation>
    </message>
</context>
<context>
    <name>das::ImportCard</name>
    <message>
        <source>&amp;Import existing cluster</source>
        <translation>&amp;Importar cluster</translation>
    </message>
    <message>
        <source>Read a cluster over SSH or from its folders. Nothing on it is changed.</source>
        <translation>Leia um cluster via SSH ou de suas pastas. Nada nele é alterado.</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Adicionar a pasta de instalação de um nó</translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n dica</numerusform>
            <numerusform>%n dicas</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>sem problemas</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>Resultados da importação</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>Copiar t&amp;udo</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fechar</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n nó importado</numerusform>
            <numerusform>%n nós importados</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. Confira o plano e depois salve-o.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>O DAS Setup não gerencia estas configurações e nunca as altera.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Configuração</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Onde</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Arquivo</translation>
    </message>
    <message>
        <source>Settings that are not managed</source>
        <translation>Configurações não gerenciadas</translation>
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
            <numerusform>Este cluster foi importado de %n pasta de instalação: %1.</numerusform>
            <numerusform>Este cluster foi importado de %n pastas de instalação: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::InputBar</name>
    <message>
        <source>user</source>
        <translation>usuário</translation>
    </message>
    <message>
        <source>password</source>
        <translation>senha</translation>
    </message>
    <message>
        <source>Taken from the URL: %1</source>
        <translation>Incorporado da URL: %1</translation>
    </message>
    <message>
        <source>Not taken, because a plan contains no secrets: %1.</source>
        <translation>Não incorporado, porque um plano não contém segredos: %1.</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Escolher...</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Desfazer</translation>
    </message>
    <message>
        <source>pasted values</source>
        <translation>valores colados</translation>
    </message>
    <message>
        <source>Nothing was taken</source>
        <translation>Nada foi incorporado</translation>
    </message>
    <message>
        <source>The URL has no password, so check the user and the password.</source>
        <translation>A URL não contém senha; verifique o usuário e a senha.</translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation>&amp;Usar um par de chaves próprio do cluster</translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation>Caso contrário, cada nó mantém a chave que já tem. Todos os pacotes do produto contêm a mesma.</translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation>Opcional: seu próprio arquivo JKS ou PKCS12</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>Escolher...</translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation>Usa um keystore que você já tem.</translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation>Escolher um keystore</translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation>Keystores (*.jks *.p12 *.pfx *.keystore);;Todos os arquivos (*)</translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation>Renovar certificado</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation>Grava junto ao keystore o arquivo de certificado para os publicadores. Um keystore PKCS12 é antes copiado para o formato JKS.</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>alteração do keystore</translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation>Converter em JKS</translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation>Exportar certificado</translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation>Copie %1 para cada publicador e importe-o lá:</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment or bundle installs it.</source>
        <translation>Cria um novo certificado para a mesma chave, com os nomes de todos os nós. A próxima implantação ou o próximo bundle o instala.</translation>
    </message>
    <message>
        <source>Key pair</source>
        <translation>Par de chaves</translation>
    </message>
    <message>
        <source>Each node keeps the key that it has</source>
        <translation>Cada nó mantém a chave que tem</translation>
    </message>
    <message>
        <source>It is created on the Review page</source>
        <translation>Ele é criado na página Revisão</translation>
    </message>
    <message>
        <source>Valid until %1</source>
        <translation>Válido até %1</translation>
    </message>
    <message>
        <source>Its certificate has not been read</source>
        <translation>O certificado dele não foi lido</translation>
    </message>
    <message>
        <source>New key pair...</source>
        <translation>Novo par de chaves...</translation>
    </message>
    <message>
        <source>Creates another key pair in new files. The present keystore is not changed.</source>
        <translation>Cria outro par de chaves em novos arquivos. O keystore atual não é alterado.</translation>
    </message>
    <message>
        <source>Create a new key pair?</source>
        <translation>Criar um novo par de chaves?</translation>
    </message>
    <message>
        <source>If the cluster runs, its publishers must import the new certificate before you deploy it, and the passwords that its servers have encrypted must be entered again.</source>
        <translation>Se o cluster estiver em execução, os publicadores devem importar o novo certificado antes da implantação, e as senhas que os servidores criptografaram devem ser informadas de novo.</translation>
    </message>
    <message>
        <source>&amp;Create key pair</source>
        <translation>&amp;Criar par de chaves</translation>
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
        <translation>Senha do usuário %1 do DAS</translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation>Enviar um evento de teste?</translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation>Enviar evento de &amp;teste</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>&amp;Entrar</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>&amp;Parar %n nó</numerusform>
            <numerusform>&amp;Parar %n nós</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>&amp;Reiniciar %n nó</numerusform>
            <numerusform>&amp;Reiniciar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>Continuar &amp;mesmo assim</translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message>
        <source>Reading the installation folders</source>
        <translation>Lendo as pastas de instalação</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>Não é possível alterar %n nó</numerusform>
            <numerusform>Não é possível alterar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation>Escolha uma pasta que contenha a configuração deste nó</translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation>Escolha as pastas</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Create bundles</source>
        <translation>Criar bundles</translation>
    </message>
    <message>
        <source>&amp;Into DAS_HOME folders</source>
        <translation>Em pastas DAS_&amp;HOME</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation>Ainda não é possível calcular as alterações</translation>
    </message>
    <message>
        <source>Choose the product pack, which is needed to fill this folder</source>
        <translation>Escolha o pacote do produto, necessário para preencher esta pasta</translation>
    </message>
    <message>
        <source>Write to folders on this computer.</source>
        <translation>Gravar em pastas deste computador.</translation>
    </message>
    <message>
        <source>Cannot change %1</source>
        <translation>Não é possível alterar %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>%n nó não tem pasta e é ignorado</numerusform>
            <numerusform>%n nós não têm pasta e são ignorados</numerusform>
        </translation>
    </message>
    <message>
        <source>Write the folders of %1?</source>
        <translation>Gravar as pastas de %1?</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>Informe o caminho completo da pasta</translation>
    </message>
    <message>
        <source>Choose another folder, because you cannot write into %1</source>
        <translation>Escolha outra pasta, pois você não pode gravar em %1</translation>
    </message>
    <message>
        <source>No folder is chosen</source>
        <translation>Nenhuma pasta escolhida</translation>
    </message>
    <message>
        <source>Only a copy; create bundles</source>
        <translation>Apenas uma cópia; crie bundles</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>Lendo...</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>Não comparado</translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>%n arquivo a alterar</numerusform>
            <numerusform>%n arquivos a alterar</numerusform>
        </translation>
    </message>
    <message>
        <source>The start command changes</source>
        <translation>O comando de inicialização muda</translation>
    </message>
    <message>
        <source>Only its record changes</source>
        <translation>Só o registro muda</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Atualizado</translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>Gravar %n alteração nas pastas de %1?</numerusform>
            <numerusform>Gravar %n alterações nas pastas de %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to the folder</source>
        <translation>Ir para a pasta</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>&amp;Gravar %n pasta mesmo assim</numerusform>
            <numerusform>&amp;Gravar %n pastas mesmo assim</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Write folders</source>
        <translation>&amp;Gravar pastas</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>&amp;Gravar %n pasta</numerusform>
            <numerusform>&amp;Gravar %n pastas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>%1 de %n pasta gravada</numerusform>
            <numerusform>%1 de %n pastas gravadas</numerusform>
        </translation>
    </message>
    <message>
        <source>Only these folders change, and each keeps a backup. To bring the change to a node that already runs in a copy, create node bundles.</source>
        <translation>Somente estas pastas mudam, e cada uma mantém um backup. Para levar a alteração a um nó que já é executado em uma cópia, crie bundles dos nós.</translation>
    </message>
    <message>
        <source>Each folder keeps a backup.</source>
        <translation>Cada pasta mantém um backup.</translation>
    </message>
    <message>
        <source>Compared with the folders, which were last written on %1.</source>
        <translation>Comparado com as pastas, gravadas pela última vez em %1.</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>Nova pasta</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; meant for %2?</source>
        <translation>&quot;%1&quot; é a pasta de %2?</translation>
    </message>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>Confirme ou altere %n pasta marcada</numerusform>
            <numerusform>Confirme ou altere as %n pastas marcadas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>Gravar %n pasta para %1?</numerusform>
            <numerusform>Gravar %n pastas para %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Each folder keeps a backup. No server is started.</source>
        <translation>Cada pasta mantém um backup. Nenhum servidor é iniciado.</translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>%n pasta marcada corresponde ao seu nó?</numerusform>
            <numerusform>As %n pastas marcadas correspondem aos seus nós?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>%n pasta foi gravada</numerusform>
            <numerusform>%n pastas foram gravadas</numerusform>
        </translation>
    </message>
    <message>
        <source>The sample pack contains no server, so there is nothing to start.</source>
        <translation>O pacote de exemplo não contém nenhum servidor, por isso não há nada para iniciar.</translation>
    </message>
    <message>
        <source>In %1.</source>
        <translation>Em %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n pasta com %1</numerusform>
            <numerusform>%n pastas com %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n alteração</numerusform>
            <numerusform>%n alterações</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LogDialog</name>
    <message>
        <source>Reading the log...</source>
        <translation>Lendo o log...</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Log de %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fechar</translation>
    </message>
    <message>
        <source>The log cannot be read: %1</source>
        <translation>Não é possível ler o log: %1</translation>
    </message>
    <message>
        <source>Paused. Press Ctrl+End to follow the log again.</source>
        <translation>Pausado. Pressione Ctrl+End para voltar a acompanhar o log.</translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation>O servidor não gravou nenhum log.</translation>
    </message>
    <message>
        <source>New lines appear as the server writes them.</source>
        <translation>Novas linhas aparecem à medida que o servidor as grava.</translation>
    </message>
</context>
<context>
    <name>das::LossBox</name>
    <message>
        <source>What may be lost</source>
        <translation>O que pode ser perdido</translation>
    </message>
</context>
<context>
    <name>das::MissingJars</name>
    <message>
        <source>Downloading the jars: %1 %</source>
        <translation>Baixando os jars: %1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>No jar is missing</source>
        <translation>Não falta nenhum jar</translation>
    </message>
    <message>
        <source>Without the database driver, the servers do not start.</source>
        <translation>Sem o driver do banco de dados, os servidores não iniciam.</translation>
    </message>
    <message>
        <source>Without them, the nodes do not share their applications.</source>
        <translation>Sem eles, os nós não compartilham suas aplicações.</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>Baixar</translation>
    </message>
    <message>
        <source>Choose files...</source>
        <translation>Escolher arquivos...</translation>
    </message>
    <message>
        <source>Maven, which downloads jars, is not installed</source>
        <translation>O Maven, que baixa os jars, não está instalado</translation>
    </message>
    <message>
        <source>Open download pages</source>
        <translation>Abrir páginas de download</translation>
    </message>
    <message>
        <source>Jar files (*.jar)</source>
        <translation>Arquivos jar (*.jar)</translation>
    </message>
    <message>
        <source>addition of jars</source>
        <translation>adição de jars</translation>
    </message>
    <message>
        <source>These files are none of the missing jars: %1</source>
        <translation>Estes arquivos não são nenhum dos jars que faltam: %1</translation>
    </message>
    <message>
        <source>Choose %1</source>
        <translation>Escolha %1</translation>
    </message>
</context>
<context>
    <name>das::MissingView</name>
    <message>
        <source>Administrator password</source>
        <translation>Senha do administrador</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>Senha do keystore</translation>
    </message>
    <message>
        <source>%1 password</source>
        <translation>Senha do %1</translation>
    </message>
    <message>
        <source>For %1 at %2.</source>
        <comment>user, host</comment>
        <translation>Para %1 em %2.</translation>
    </message>
    <message>
        <source>Subversion client</source>
        <translation>Cliente do Subversion</translation>
    </message>
    <message>
        <source>Database driver</source>
        <translation>Driver do banco de dados</translation>
    </message>
    <message>
        <source>Database driver and Subversion client</source>
        <translation>Driver do banco de dados e cliente do Subversion</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s existing administrator password</source>
        <translation>Informe a senha do administrador que o cluster já tem</translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation>Informe ou gere a senha do administrador</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>Informe a senha do keystore</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Informe a senha do %1</translation>
    </message>
    <message>
        <source>What this computer lacks</source>
        <translation>O que falta neste computador</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Add the cluster&apos;s key and passwords</source>
        <translation>Adicione a chave e as senhas do cluster</translation>
    </message>
    <message>
        <source>The database driver is missing</source>
        <translation>Falta o driver do banco de dados</translation>
    </message>
    <message>
        <source>The servers do not start without it.</source>
        <translation>Sem ele, os servidores não iniciam.</translation>
    </message>
    <message>
        <source>The Subversion client is missing</source>
        <translation>Falta o cliente do Subversion</translation>
    </message>
    <message>
        <source>The nodes do not share their applications without it.</source>
        <translation>Sem ele, os nós não compartilham suas aplicações.</translation>
    </message>
    <message>
        <source>Product pack</source>
        <translation>Pacote do produto</translation>
    </message>
    <message>
        <source>Choose the zip of %1 from WSO2.</source>
        <translation>Escolha o zip da WSO2 para %1.</translation>
    </message>
    <message>
        <source>Choose the zip...</source>
        <translation>Escolher o zip...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Escolher o pacote do produto</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Arquivos zip (*.zip);;Todos os arquivos (*)</translation>
    </message>
    <message>
        <source>It is entered, but not tested.</source>
        <translation>Ela foi informada, mas não testada.</translation>
    </message>
    <message>
        <source>The server has refused it.</source>
        <translation>O servidor a recusou.</translation>
    </message>
    <message>
        <source>The server accepts it.</source>
        <translation>O servidor a aceita.</translation>
    </message>
    <message>
        <source>The cluster&apos;s key and passwords</source>
        <translation>A chave e as senhas do cluster</translation>
    </message>
    <message>
        <source>Enter them</source>
        <translation>Informá-las</translation>
    </message>
    <message>
        <source>Choose the files...</source>
        <translation>Escolher os arquivos...</translation>
    </message>
    <message>
        <source>Choose the keystore and the secrets file</source>
        <translation>Escolher o keystore e o arquivo de segredos</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Todos os arquivos (*)</translation>
    </message>
    <message>
        <source>Jars that the plan names</source>
        <translation>Jars indicados no plano</translation>
    </message>
    <message>
        <source>This computer cannot read %1.</source>
        <translation>Este computador não consegue ler %1.</translation>
    </message>
    <message>
        <source>Get them again</source>
        <translation>Obtê-los novamente</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>escolha do pacote do produto</translation>
    </message>
    <message>
        <source>Choose another zip, because %1 contains %2.</source>
        <translation>Escolha outro zip, porque %1 contém %2.</translation>
    </message>
    <message>
        <source>removal of jars</source>
        <translation>remoção de jars</translation>
    </message>
    <message>
        <source>Make it private</source>
        <translation>Tornar privado</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Senha do cluster</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>Digite a senha do cluster</translation>
    </message>
    <message>
        <source>A zip of the last set</source>
        <translation>Um zip do último conjunto</translation>
    </message>
    <message>
        <source>Any zip that a node has last got shows what changes. Without one, the steps are those of an unknown change.</source>
        <translation>Qualquer um dos últimos zips que um nó recebeu mostra o que muda. Sem um, as etapas são as de uma alteração desconhecida.</translation>
    </message>
    <message>
        <source>Choose a zip of the last set</source>
        <translation>Escolher um zip do último conjunto</translation>
    </message>
</context>
<context>
    <name>das::NetworkPanel</name>
    <message>
        <source>If one host fails</source>
        <translation>Se um host falhar</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>Proteção</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>Adicionar &amp;nó</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>Duplicar os nós selecionados</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>Remover os nós selecionados</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Mover para cima</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Mover para baixo</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>Preencher série</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Copiar as células selecionadas</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>adição de nó</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>duplicação de %n nó</numerusform>
            <numerusform>duplicação de %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>remoção de %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>remoção de %n nó</numerusform>
            <numerusform>remoção de %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>movimentação de %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>movimentação de %n nó</numerusform>
            <numerusform>movimentação de %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>preenchimento de série</translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>alteração de %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>alteração de %n nó</numerusform>
            <numerusform>alteração de %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove the selected nodes, or clear the selected cells</source>
        <translation>Remover os nós selecionados ou limpar as células selecionadas</translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>Compare as impressões digitais com as dos hosts.</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>Não foi possível verificar os nós</translation>
    </message>
    <message>
        <source>change of the Java folder</source>
        <translation>alteração da pasta do Java</translation>
    </message>
    <message>
        <source>Trust the keys</source>
        <translation>Confiar nas chaves</translation>
    </message>
    <message>
        <source>Use that JDK</source>
        <translation>Usar esse JDK</translation>
    </message>
    <message>
        <source>Edit &quot;%1&quot;</source>
        <translation>Editar &quot;%1&quot;</translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>%n host</numerusform>
            <numerusform>Todos os %n hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Verificando os hosts</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>%n host está pronto</numerusform>
            <numerusform>%n hosts estão prontos</numerusform>
        </translation>
    </message>
    <message>
        <source>The hosts were not checked</source>
        <translation>Os hosts não foram verificados</translation>
    </message>
    <message>
        <source>The hosts were not checked after your change</source>
        <translation>Os hosts não foram verificados após sua alteração</translation>
    </message>
    <message>
        <source>The check at %1 found the following issues.</source>
        <translation>A verificação das %1 encontrou os seguintes problemas.</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>%n host não foi verificado</numerusform>
            <numerusform>%n hosts não foram verificados</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>Nós</translation>
    </message>
    <message>
        <source>Drag here to move the row</source>
        <translation>Arraste daqui para mover a linha</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>alteração de %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Não verificado</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Nenhum nó</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>de %n analisador</numerusform>
            <numerusform>de %n analisadores</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>Nós com o mesmo domínio formam um cluster.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Um master fica ativo; os outros, em standby. Use no máximo um por analisador.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>Em cada nó, este link aponta para a pasta de instalação.</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>Sem balanceador de carga</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation>O nome de host de um balanceador de carga à frente dos dashboards.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>segundos</translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation>Se um host parar de responder, os outros nós assumem após este tempo.</translation>
    </message>
    <message>
        <source>Repeat the first value</source>
        <translation>Repetir o primeiro valor</translation>
    </message>
    <message>
        <source>Edit rows</source>
        <translation>Editar linhas</translation>
    </message>
    <message>
        <source>The table has one row for each server. Enter addresses that all nodes can reach, not localhost. The installation folder (DAS_HOME) contains the unpacked product pack.</source>
        <translation>A tabela tem uma linha por servidor. Informe endereços que todos os nós consigam acessar, não localhost. A pasta de instalação (DAS_HOME) contém o pacote do produto descompactado.</translation>
    </message>
    <message>
        <source>Nodes on one host need different cluster ports and port offsets. The offset is added to the server&apos;s ports, such as HTTPS 9443.</source>
        <translation>Nós no mesmo host precisam de portas do cluster e offsets de porta diferentes. O offset é somado às portas do servidor, como a 9443 do HTTPS.</translation>
    </message>
    <message>
        <source>Show roles and folders</source>
        <translation>Mostrar funções e pastas</translation>
    </message>
    <message>
        <source>To change several nodes at once, select their rows and type.</source>
        <translation>Para alterar vários nós de uma vez, selecione as linhas deles e digite.</translation>
    </message>
    <message>
        <source>Add a node for each server of the cluster.</source>
        <translation>Adicione um nó para cada servidor do cluster.</translation>
    </message>
    <message>
        <source>Same as each host</source>
        <translation>O de cada host</translation>
    </message>
    <message>
        <source>Daily sums and logs use this zone. Type a city to see its name.</source>
        <translation>Somas diárias e logs usam este fuso. Digite uma cidade para ver o nome dele.</translation>
    </message>
    <message>
        <source>The Java of the server&apos;s user</source>
        <translation>O Java do usuário do servidor</translation>
    </message>
    <message>
        <source>The active receiver saves its state every 15 minutes. A restart can bring back an old state.</source>
        <translation>O receptor ativo salva seu estado a cada 15 minutos. Um reinício pode trazer de volta um estado antigo.</translation>
    </message>
    <message>
        <source>Show ports, names and heap</source>
        <translation>Mostrar portas, nomes e heap</translation>
    </message>
    <message>
        <source>One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] to fill the rows.</source>
        <translation>Uma linha por nó. Cole uma planilha ou digite um intervalo como 192.0.2.[21-27].</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Versão errada do pacote</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Escolha um pacote da versão planejada</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>O pacote do produto tal como foi baixado, na versão executada nos nós.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>O zip ou a pasta da WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Pacote &amp;do produto</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>Escolher &amp;zip...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>Escolher pasta...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>Escolher o pacote do produto</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Arquivos zip (*.zip);;Todos os arquivos (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>Escolher a pasta do pacote do produto</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>escolha do pacote do produto</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>Pacote detectado</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>Lendo %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 detectado</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>O plano é para %1, mas o pacote é %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>Escolha outro pacote ou altere a versão no plano.</translation>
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
        <translation>Serviço</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Nova senha</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation>Alterar senha</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Substitui a senha salva. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
    <message>
        <source>Use password</source>
        <translation>Usar senha</translation>
    </message>
    <message>
        <source>The service that gets another password.</source>
        <translation>O serviço que recebe outra senha.</translation>
    </message>
    <message>
        <source>Do not change it on its server yet, or the running nodes lose events. The steps of the change say when.</source>
        <translation>Não a altere ainda no servidor, ou os nós em execução perdem eventos. Os passos da alteração dizem quando.</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>Ocultar a senha</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Mostrar a senha</translation>
    </message>
    <message>
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>A senha do keystore e da sua chave. Ela não é salva no plano. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>Gerar uma senha</translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation>Digite-a ou clique em + para gerar uma</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Define SvnPassword em carbon.xml. Ela não é salva no plano. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
    <message>
        <source>The password in every datasource. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>A senha em todos os datasources. Ela não é salva no plano. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it. To replace it, click Change on the Security page.</source>
        <translation>Define a senha de AdminUser em user-mgt.xml. Pressione Ctrl+E para mostrá-la. Para substituí-la, clique em Alterar na página Segurança.</translation>
    </message>
    <message>
        <source>The nodes need this password to join Hazelcast and Spark. Press Ctrl+E to show it.</source>
        <translation>Os nós precisam desta senha para entrar no Hazelcast e no Spark. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>One path per line</source>
        <translation>Um caminho por linha</translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message>
        <source>Review a&amp;nd deploy</source>
        <translation>Revis&amp;ar e implantar</translation>
    </message>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>%n alteração ainda não foi implantada.</numerusform>
            <numerusform>%n alterações ainda não foram implantadas.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>Os nós diferem deste plano em %n configuração.</numerusform>
            <numerusform>Os nós diferem deste plano em %n configurações.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>Planos (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>Não é possível abrir o plano</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>Não é possível salvar o plano</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Salvar plano</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 tem alterações não salvas</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>O DAS Setup foi fechado antes que você as salvasse.</translation>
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
        <translation>%1 foi alterado no disco</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>So&amp;brescrever</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save plan as&quot;.</source>
        <translation>Salvar sobrescreve essas alterações. Para manter as duas versões, use &quot;Salvar plano como&quot;.</translation>
    </message>
    <message>
        <source>Open cluster</source>
        <translation>Abrir cluster</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>Um novo cluster</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes in this window.</source>
        <translation>Recarregar descarta as alterações não salvas nesta janela.</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>&amp;Recarregar</translation>
    </message>
    <message>
        <source>&amp;Keep my changes</source>
        <translation>&amp;Manter minhas alterações</translation>
    </message>
    <message>
        <source>Cannot reload the plan</source>
        <translation>Não é possível recarregar o plano</translation>
    </message>
    <message>
        <source>Cannot move the plan</source>
        <translation>Não é possível mover o plano</translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message>
        <source>Why?</source>
        <translation>Por quê?</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>Problemas</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>mais %n</numerusform>
            <numerusform>mais %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>Ir para o campo</translation>
    </message>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, a primeira de %2 ocorrências</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>domain named after the plan</source>
        <translation>domínio com o nome do plano</translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation>alteração do nome do cluster</translation>
    </message>
    <message>
        <source>change to full paths</source>
        <translation>mudança para caminhos completos</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Novo cluster</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>Escolha um produto com suporte</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Adicione nós ao plano</translation>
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
        <translation>Analytics independente</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>Analytics de outro produto</translation>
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
        <translation>Parte do Enterprise Integrator</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>Produ&amp;to</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>Versã&amp;o</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>O produto nos nós. Determina quais arquivos são alterados e quais modelos de implantação estão disponíveis.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>A versão instalada nos nós.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>escolha do produto</translation>
    </message>
</context>
<context>
    <name>das::ProductPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>Totalm&amp;ente distribuído</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Nós separados para recepção, análise, indexação e dashboards.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Alta di&amp;sponibilidade mínima</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>Dois nós idênticos. Se um falhar, o outro assume.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>&amp;Personalizado</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>Qualquer número de nós, com qualquer combinação de funções.</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>escolha do modelo</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 não oferece suporte a este modelo de implantação.</translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation>Informe um nome para o cluster</translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation>por exemplo, Pedidos</translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation>Informe um nome para o cluster. O plano passa a ser salvo automaticamente na pasta ~/das-setup.</translation>
    </message>
    <message>
        <source>Name the cluster, and choose its product and its deployment pattern.</source>
        <translation>Dê um nome ao cluster e escolha o produto e o modelo de implantação.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Another pattern does not overwrite the values that you have entered.</source>
        <translation>Escolha o produto dos nós e como as funções são distribuídas entre eles. Você pode alterar tudo depois. Um plano é um único arquivo, sem senhas. Escolher outro modelo não sobrescreve os valores que você informou.</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active.</source>
        <translation>Se a rede entre eles falhar, ambos ficam ativos.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change.</source>
        <translation>Escolha o pacote do produto: o zip que você baixou da WSO2 ou a pasta em que ele foi descompactado. O DAS Setup apenas o lê. A versão em bin/version.txt determina quais arquivos são alterados.</translation>
    </message>
    <message>
        <source>Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Não use um pacote que já foi iniciado: todos os nós ficariam com o ID de nó dele. Sem um pacote, você pode planejar, mas não criar bundles.</translation>
    </message>
    <message>
        <source>Choose a deployment pattern</source>
        <translation>Escolha um padrão de implantação</translation>
    </message>
    <message>
        <source>With this product, a pair counts active sessions twice in their chart. One receiver counts right, but has no failover; for that, choose Custom.</source>
        <translation>Com este produto, um par conta as sessões ativas duas vezes no gráfico. Um só receptor conta certo, mas não tem failover; para isso, escolha Personalizado.</translation>
    </message>
    <message>
        <source>Name the new cluster, and then enter the addresses of its nodes. It has the roles, services and tuning of %1, and its own databases and secrets.</source>
        <translation>Dê um nome ao novo cluster e informe os endereços dos nós. Ele tem as funções, os serviços e os ajustes de %1, e bancos de dados e segredos próprios.</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>Importar cluster existente</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>O plano adota o valor da maioria dos nós. As diferenças são listadas para revisão.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importar</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>Importar %n nó</numerusform>
            <numerusform>Importar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>Pastas de instalação</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>Adicio&amp;nar pasta...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>O DAS Setup não altera nada nos nós e não importa senhas.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>O usuário SSH e o endereço de um nó. O DAS Setup encontra os outros. Se o servidor dele estiver parado, acrescente a pasta: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>Senha do sudo</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>A senha do sudo nos nós. Ela não é salva.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>Um nó, via SS&amp;H</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>&amp;Ignorar</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>Informe a senha do sudo em %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n chave de host desconhecida. Confiar nela?</numerusform>
            <numerusform>%n chaves de host desconhecidas. Confiar nelas?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Fazer login em mais %n host do cluster?</numerusform>
            <numerusform>Fazer login em mais %n hosts do cluster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>Informe USER@HOST ou adicione uma pasta de instalação por nó.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Confiar</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Entrar</translation>
    </message>
    <message>
        <source>SSH password</source>
        <translation>Senha SSH</translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation>A senha do usuário SSH. Ela não é salva.</translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation>Informe a senha SSH de %1.</translation>
    </message>
    <message>
        <source>Importing...</source>
        <translation>Importando...</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node, or an unpacked copy of its configuration. You can also drop folders here.</source>
        <translation>Ou adicione a pasta de instalação de cada nó ou uma cópia descompactada da configuração dele. Você também pode arrastar pastas para cá.</translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Testar as conexões de todo o plano (Ctrl+T)</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>Informar a senha</translation>
    </message>
    <message>
        <source>The nodes keep another %1 password than the one on this computer</source>
        <translation>Os nós mantêm uma senha do %1 diferente da deste computador</translation>
    </message>
    <message>
        <source>The server accepts yours, so it may refuse theirs.</source>
        <translation>O servidor aceita a sua, por isso pode recusar a dos nós.</translation>
    </message>
    <message>
        <source>Give the nodes this password</source>
        <translation>Dar esta senha aos nós</translation>
    </message>
    <message>
        <source>The nodes get the new %1 password</source>
        <translation>Os nós recebem a nova senha do %1</translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation>&amp;Manter senha antiga</translation>
    </message>
    <message>
        <source>The nodes keep their passwords</source>
        <translation>Os nós mantêm suas senhas</translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation>Alte&amp;rar senha...</translation>
    </message>
    <message>
        <source>This plan lacks a deployed change</source>
        <translation>Falta neste plano uma alteração implantada</translation>
    </message>
    <message>
        <source>Deploying it would revert that change. Last deployment: %1.</source>
        <translation>Implantá-lo reverteria essa alteração. Última implantação: %1.</translation>
    </message>
    <message>
        <source>Take over the change</source>
        <translation>Incorporar a alteração</translation>
    </message>
    <message>
        <source>change of the last deployment</source>
        <translation>alteração da última implantação</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>Mais %n linha aparece quando as de cima forem resolvidas</numerusform>
            <numerusform>Mais %n linhas aparecem quando as de cima forem resolvidas</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2</source>
        <translation>Testando %1 de %2</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>Testado às %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>Parar &amp;teste</translation>
    </message>
    <message>
        <source>&amp;Test again</source>
        <translation>&amp;Testar de novo</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Testar tudo</translation>
    </message>
    <message>
        <source>Not everything was tested</source>
        <translation>Nem tudo foi testado</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>Resultados dos testes</translation>
    </message>
    <message>
        <source>Hide the results</source>
        <translation>Ocultar os resultados</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>Mostrar os resultados</translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n serviço responde</numerusform>
            <numerusform>%n serviços respondem</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>%n outro serviço responde</numerusform>
            <numerusform>Outros %n serviços respondem</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>%n teste falhou</numerusform>
            <numerusform>%n testes falharam</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>O plano tem %n erro</numerusform>
            <numerusform>O plano tem %n erros</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>Testando...</translation>
    </message>
    <message>
        <source>Nothing was tested</source>
        <translation>Nada foi testado</translation>
    </message>
    <message>
        <source>All tests passed</source>
        <translation>Todos os testes aprovados</translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>%n pergunta</numerusform>
            <numerusform>%n perguntas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (e mais %n)</numerusform>
            <numerusform>%1 (e mais %n)</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>Mostrar os detalhes</translation>
    </message>
    <message>
        <source>No test has failed</source>
        <translation>Nenhum teste falhou</translation>
    </message>
</context>
<context>
    <name>das::RememberPasswordCheckBox</name>
    <message>
        <source>Saved for this user and server.</source>
        <translation>Salva para este usuário e servidor.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>O chaveiro está bloqueado ou indisponível. A senha não foi salva.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>A senha está salva no chaveiro, não no plano.</translation>
    </message>
    <message>
        <source>Save the password in the &amp;keyring</source>
        <translation>&amp;Salvar a senha no chaveiro</translation>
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
        <translation>Co&amp;piar senha</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copiado</translation>
    </message>
    <message>
        <source>What you keep</source>
        <translation>O que você deve guardar</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Alterações</translation>
    </message>
    <message>
        <source>Return to the revie&amp;w</source>
        <translation>Voltar à &amp;revisão</translation>
    </message>
    <message>
        <source>Done at %1</source>
        <translation>Concluído às %1</translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation>Senha do administrador</translation>
    </message>
    <message>
        <source>The cluster&apos;s key</source>
        <translation>A chave do cluster</translation>
    </message>
    <message>
        <source>Back up %1.</source>
        <translation>Faça backup de %1.</translation>
    </message>
    <message>
        <source>Back up %1 and %2.</source>
        <translation>Faça backup de %1 e %2.</translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message>
        <source>Details</source>
        <translation>Detalhes</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>Confirmações</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>Observação</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>Faltando: %1</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>Pastas</translation>
    </message>
    <message>
        <source>Downloading the jars...</source>
        <translation>Baixando os jars...</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>Testando as conexões...</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>Comparando</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Alterações pendentes</translation>
    </message>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>Falta %n item</numerusform>
            <numerusform>Faltam %n itens</numerusform>
        </translation>
    </message>
    <message>
        <source>Drawing of the network</source>
        <translation>Desenho da rede</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Rede</translation>
    </message>
</context>
<context>
    <name>das::ReviewTabs</name>
    <message>
        <source>Parts of the review</source>
        <translation>Partes da revisão</translation>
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
            <numerusform>%n arquivo alterado</numerusform>
            <numerusform>%n arquivos alterados</numerusform>
        </translation>
    </message>
    <message>
        <source>Change</source>
        <comment>noun</comment>
        <translation>Alteração</translation>
    </message>
</context>
<context>
    <name>das::RunTarget</name>
    <message>
        <source>Stopping after the current step</source>
        <translation>Parando após a etapa atual</translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>Alterando %1: %2 de %3</translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation>Iniciando os servidores</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Iniciando o grupo %1 de %2</translation>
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
        <translation>Fechar</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation>A sandbox está pronta.</translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation>Abrir a sandbox</translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation>Esta sandbox executa o MariaDB e o Subversion neste computador. O pacote de exemplo dela não contém um servidor, por isso os nós não precisam de jars e não podem ser iniciados.</translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation>Configurar meu próprio cluster</translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the Cluster page.</source>
        <translation>Esta sandbox é executada neste computador. Implante o plano e depois inicie os nós na página Cluster.</translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation>Iniciando a sandbox...</translation>
    </message>
</context>
<context>
    <name>das::SavedPasswordChange</name>
    <message>
        <source>Save password</source>
        <translation>Salvar senha</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>Substitui a senha salva. Pressione Ctrl+E para mostrá-la.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Change the administrator password</source>
        <translation>Alterar a senha do administrador</translation>
    </message>
    <message>
        <source>Change the saved keystore password</source>
        <translation>Alterar a senha salva do keystore</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>Nova senha</translation>
    </message>
    <message>
        <source>If the cluster has been started, change the password in its management console first. The previous password is kept with today&apos;s date.</source>
        <translation>Se o cluster já foi iniciado, altere primeiro a senha no console de gerenciamento dele. A senha anterior é mantida com a data de hoje.</translation>
    </message>
    <message>
        <source>Enter the password that the keystore has now. The keystore is not changed, and the previous password is kept with today&apos;s date.</source>
        <translation>Informe a senha que o keystore tem agora. O keystore não é alterado, e a senha anterior é mantida com a data de hoje.</translation>
    </message>
    <message>
        <source>Change the cluster password</source>
        <translation>Alterar a senha do cluster</translation>
    </message>
    <message>
        <source>The nodes get it with the next change, for which all of them must stop together. The previous password is kept with today&apos;s date.</source>
        <translation>Os nós a recebem na próxima alteração, para a qual todos devem parar juntos. A senha anterior é guardada com a data de hoje.</translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>Keystore password</source>
        <translation>Senha do keystore</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation>Copia a senha para a área de transferência.</translation>
    </message>
    <message>
        <source>Administrator &amp;password</source>
        <translation>&amp;Senha do administrador</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>Alterar...</translation>
    </message>
    <message>
        <source>Replaces the saved password. The previous one is kept.</source>
        <translation>Substitui a senha salva. A anterior é mantida.</translation>
    </message>
    <message>
        <source>Your own keystore, the cluster password, and JMX or other ports</source>
        <translation>Seu próprio keystore, a senha do cluster, e JMX ou outras portas</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>Senha do cluster</translation>
    </message>
    <message>
        <source>It is generated on the Review page.</source>
        <translation>Ela é gerada na página Revisar.</translation>
    </message>
</context>
<context>
    <name>das::SecurityPage</name>
    <message>
        <source>Replace the password and the key that are the same in every download.</source>
        <translation>Substitua a senha e a chave, que são iguais em todos os downloads.</translation>
    </message>
    <message>
        <source>Every download from WSO2 has the same administrator password and the same private key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed nodes keep theirs until you ask for a change.</source>
        <translation>Todos os downloads da WSO2 têm a mesma senha do administrador e a mesma chave privada, então qualquer pessoa pode conhecê-las. Para um novo cluster, o DAS Setup gera ambas. Os nós implantados mantêm as que já têm até você pedir uma alteração.</translation>
    </message>
    <message>
        <source>Needs a password</source>
        <translation>Precisa de uma senha</translation>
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
        <translation>{database} é substituído por cada nome da tabela abaixo.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;host&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;serviço&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;banco&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>Esco&amp;lher driver...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>O driver JDBC (um arquivo jar). Os pacotes do produto não o incluem.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Usar host e &amp;porta</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>para todos os usuários</translation>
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
        <translation>mudança para host e porta</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>Escolher o driver JDBC</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Arquivos Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>alteração do driver JDBC</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation>Driver: %1</translation>
    </message>
    <message>
        <source>The deployment can download the JDBC driver</source>
        <translation>A implantação pode baixar o driver JDBC</translation>
    </message>
    <message>
        <source>Driver, URL, separate users, another server</source>
        <translation>Driver, URL, usuários, outro servidor</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>opcional: %1</translation>
    </message>
    <message>
        <source>A host, or a JDBC URL</source>
        <translation>Um host ou uma URL JDBC</translation>
    </message>
    <message>
        <source>Add URL parameters</source>
        <translation>Adicionar parâmetros de URL</translation>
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
        <translation>Configura clusters do WSO2 DAS e do EI Analytics.</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>&amp;Salvar plano como...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;juda</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>Sobre o DAS Se&amp;tup</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>Igual a&amp;o sistema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Idioma</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>C&amp;lara</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>Escu&amp;ra</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>A&amp;parência</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Desfazer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Refazer</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Não salvo</translation>
    </message>
    <message>
        <source>%1 - DAS Setup</source>
        <translation>%1 - DAS Setup</translation>
    </message>
    <message>
        <source>Stop after this node?</source>
        <translation>Parar após este nó?</translation>
    </message>
    <message>
        <source>DAS Setup finishes the current step, and then closes. Running servers keep running.</source>
        <translation>O DAS Setup conclui a etapa atual e depois fecha. Os servidores em execução continuam funcionando.</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>Pa&amp;rar e fechar</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>&amp;Continuar</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Novo cluster</translation>
    </message>
    <message>
        <source>&amp;Open cluster...</source>
        <translation>A&amp;brir cluster...</translation>
    </message>
    <message>
        <source>Open &amp;recent cluster</source>
        <translation>Abrir cluster &amp;recente</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>S&amp;air</translation>
    </message>
    <message>
        <source>New cluster li&amp;ke this one</source>
        <translation>Novo cluster co&amp;mo este</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>All clusters</source>
        <translation>Todos os clusters</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ajuda</translation>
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
        <translation>C&amp;opiar</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL que cria os bancos de dados</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Escolha um produto para ver o SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Execute-o uma vez, com um usuário que possa criar bancos de dados. Ele não contém senhas.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>Copiado para a área de transferência.</translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>Via SSH</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Não é possível implantar este plano via SSH</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Implantar em %n &amp;nó</numerusform>
            <numerusform>Implantar em %n &amp;nós</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>R&amp;etomar a partir de %1</translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Os servidores podem falhar ao iniciar ou ao ingressar.</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Cria os bancos de dados e as tabelas que faltam antes da primeira inicialização. Este computador deve ter acesso ao servidor de banco de dados.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Resta cerca de %n minuto.</numerusform>
            <numerusform>Restam cerca de %n minutos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation>Criar bancos &amp;de dados e tabelas</translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation>Mostrar lo&amp;g</translation>
    </message>
    <message>
        <source>The sample pack contains no server to start.</source>
        <translation>O pacote de exemplo não contém nenhum servidor para iniciar.</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>Alterar config. SSH</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>Informe primeiro o endereço e a pasta de cada nó.</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>&amp;Ignorar esses nós</translation>
    </message>
    <message>
        <source>Skip the host check</source>
        <translation>Ignorar a verificação</translation>
    </message>
    <message>
        <source>The host check is skipped</source>
        <translation>A verificação dos hosts é ignorada</translation>
    </message>
    <message>
        <source>Give up the removed nodes that cannot be reached</source>
        <translation>Abandonar os nós removidos que estão inacessíveis</translation>
    </message>
    <message>
        <source>Select this if their hosts are gone for good. Otherwise, each deployment tries to remove them.</source>
        <translation>Selecione isto se os hosts deles não existem mais. Caso contrário, cada implantação tenta removê-los.</translation>
    </message>
    <message>
        <source>Configure and start the nodes.</source>
        <translation>Configurar e iniciar os nós.</translation>
    </message>
    <message>
        <source>The hosts are not ready</source>
        <translation>Os hosts não estão prontos</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>Verificando os hosts</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>Implantar %1 em %n nó?</numerusform>
            <numerusform>Implantar %1 em %n nós?</numerusform>
        </translation>
    </message>
    <message>
        <source>These nodes are skipped: %1</source>
        <translation>Estes nós são ignorados: %1</translation>
    </message>
    <message>
        <source>Missing names of the cluster are added to /etc/hosts.</source>
        <translation>Os nomes do cluster que faltam são adicionados a /etc/hosts.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service.</source>
        <translation>Cada servidor se torna um serviço do systemd.</translation>
    </message>
    <message>
        <source>What was done, and what comes next</source>
        <translation>O que foi feito e o que vem a seguir</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>%n nó tem as configurações do plano</numerusform>
            <numerusform>%n nós têm as configurações do plano</numerusform>
        </translation>
    </message>
    <message>
        <source>Read the issues and their remedies on the Cluster page</source>
        <translation>Leia os problemas e suas soluções na página Cluster</translation>
    </message>
    <message>
        <source>Send a test event on the Cluster page</source>
        <translation>Envie um evento de teste na página Cluster</translation>
    </message>
    <message>
        <source>With root or sudo, the deployment also changes the hosts</source>
        <translation>Com root ou sudo, a implantação também altera os hosts</translation>
    </message>
    <message>
        <source>Some removed nodes cannot be reached</source>
        <translation>Alguns nós removidos estão inacessíveis</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>Implantar em %n &amp;nó mesmo assim</numerusform>
            <numerusform>Implantar em %n &amp;nós mesmo assim</numerusform>
        </translation>
    </message>
    <message>
        <source>Deploy the changes to %1?</source>
        <translation>Implantar as alterações em %1?</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>Implantar %n alteração em %1?</numerusform>
            <numerusform>Implantar %n alterações em %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart one server at a time</source>
        <translation>Reiniciar um servidor por vez</translation>
    </message>
    <message>
        <source>Select this only if the cluster cannot pause. It can damage Spark and the search index.</source>
        <translation>Selecione isto somente se o cluster não puder pausar. Isso pode danificar o Spark e o índice de busca.</translation>
    </message>
    <message>
        <source>The cluster keeps running</source>
        <translation>O cluster continua em execução</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes</source>
        <translation>O cluster pausa por alguns minutos</translation>
    </message>
    <message>
        <source>Stops after the current step. Servers that have stopped for a restart start again first.</source>
        <translation>Interrompe após a etapa atual. Antes, os servidores que pararam para um reinício são iniciados novamente.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>All clusters</source>
        <translation>Todos os clusters</translation>
    </message>
    <message>
        <source>Set up a WSO2 analytics cluster, change it safely, and see that it works.</source>
        <translation>Configure um cluster de análise WSO2, altere-o com segurança e veja que ele funciona.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Ajuda</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Novo cluster</translation>
    </message>
    <message>
        <source>Enter the hosts and databases, test them, and deploy.</source>
        <translation>Informe os hosts e os bancos de dados, teste-os e implante.</translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation>Testar neste &amp;computador</translation>
    </message>
    <message>
        <source>Explore a sample cluster. No other host is needed.</source>
        <translation>Explore um cluster de exemplo. Nenhum outro host é necessário.</translation>
    </message>
    <message>
        <source>Your clusters</source>
        <translation>Seus clusters</translation>
    </message>
    <message>
        <source>&amp;Return to the open cluster</source>
        <translation>&amp;Voltar ao cluster aberto</translation>
    </message>
    <message>
        <source>&amp;Open a saved cluster...</source>
        <translation>&amp;Abrir um cluster salvo...</translation>
    </message>
    <message>
        <source>Stopped at step %1</source>
        <translation>Interrompido na etapa %1</translation>
    </message>
    <message>
        <source>New cluster like this one</source>
        <translation>Novo cluster como este</translation>
    </message>
    <message>
        <source>New cluster like %1</source>
        <translation>Novo cluster como %1</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>Etapas</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>atual</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Alterações pendentes</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Databases</source>
        <translation>Bancos de dados</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>Armazenamento</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produto</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nós</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation>Sincronizador</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>Segurança</translation>
    </message>
    <message>
        <source>Review and deploy</source>
        <translation>Revisar e implantar</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Histórico</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Todos os clusters</translation>
    </message>
</context>
<context>
    <name>das::UndoTarget</name>
    <message>
        <source>Undo the last deployment</source>
        <translation>Desfazer a última implantação</translation>
    </message>
    <message>
        <source>Undo the last deployment of %1?</source>
        <translation>Desfazer a última implantação de %1?</translation>
    </message>
    <message>
        <source>&amp;Undo deployment</source>
        <translation>Des&amp;fazer implantação</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>Por quê?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1 (você pode continuar)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Voltar</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Corrija %n erro para continuar</numerusform>
            <numerusform>Corrija %n erros para continuar</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>&amp;Avançar: %1</translation>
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
        <translation>Configurações</translation>
    </message>
</context>
<context>
    <name>node.sh</name>
    <message>
        <source>%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: &apos;%1&apos;</source>
        <translation>%1 pertence a %2, mas o servidor é executado como %3. Para alterar o proprietário, execute: chown -R %3: &apos;%1&apos;</translation>
    </message>
    <message>
        <source>%1 belongs to root, so the server will run as root: give the folder to another user with chown -R</source>
        <translation>%1 pertence ao root, portanto o servidor será executado como root: passe a pasta para outro usuário com chown -R</translation>
    </message>
    <message>
        <source>%1 cannot be run by %2</source>
        <translation>%2 não pode executar %1</translation>
    </message>
    <message>
        <source>%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan</source>
        <translation>não é possível gravar em %1: permita a gravação, ou adicione os nomes ao DNS e defina ssh.manageHostsFile como false no plano</translation>
    </message>
    <message>
        <source>%1 does not resolve</source>
        <translation>%1 não é resolvido</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place</source>
        <translation>%1 existe, mas o Spark precisa de um link simbólico para %2 nesse local: mova-o para outro lugar</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder</source>
        <translation>%1 existe, mas o Spark precisa de um link simbólico para %2 nesse local: mova-o para outro lugar ou use a mesma pasta de instalação em todos os analisadores</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but %3 MB are needed: free some disk space</source>
        <translation>%1 tem %2 MB livres, mas são necessários %3 MB: libere espaço em disco</translation>
    </message>
    <message>
        <source>%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts</source>
        <translation>%1 tem o nome %2 neste host, mas %3 no plano: corrija a resolução reversa no DNS ou em /etc/hosts</translation>
    </message>
    <message>
        <source>%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan</source>
        <translation>%1 está desabilitada, e uma implantação a habilita. Para mantê-la desabilitada, defina ssh.service como false no plano</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 está ausente</translation>
    </message>
    <message>
        <source>%1 is on a read-only file system: make it writable</source>
        <translation>%1 está em um sistema de arquivos somente leitura: permita a gravação</translation>
    </message>
    <message>
        <source>%1 is version %2, but the server needs %3</source>
        <translation>%1 é a versão %2, mas o servidor precisa de %3</translation>
    </message>
    <message>
        <source>%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan</source>
        <translation>%1 leva a outro servidor, em %2, que pode precisar desse link: escolha outro link simbólico para o Spark no plano</translation>
    </message>
    <message>
        <source>%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used</source>
        <translation>%1 não pode criar %2: escolha outra pasta de instalação ou informe o usuário que executa os servidores, para que o sudo seja usado</translation>
    </message>
    <message>
        <source>%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that</source>
        <translation>%1 não pode usar %2 e, portanto, não pode iniciar, parar nem reiniciar este servidor: use o sudo para isso</translation>
    </message>
    <message>
        <source>%1 may not write in %2: make this user the owner of that folder</source>
        <translation>%1 não pode gravar em %2: torne este usuário o proprietário dessa pasta</translation>
    </message>
    <message>
        <source>%1 names, such as %2, do not resolve</source>
        <translation>%1 nomes, como %2, não são resolvidos</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 ou %2</translation>
    </message>
    <message>
        <source>%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts</source>
        <translation>%1 é resolvido como %2 neste host, mas é %3 no plano: corrija /etc/hosts</translation>
    </message>
    <message>
        <source>%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit</source>
        <translation>%1 inicia este servidor e não é alterada, mas não contém estas opções do nó: %2. Adicione-as à unidade</translation>
    </message>
    <message>
        <source>%1 will belong to root, so the server will run as root: choose another user with --owner, or with &quot;Run servers as&quot;</source>
        <translation>%1 pertencerá ao root, portanto o servidor será executado como root: escolha outro usuário com --owner ou com &quot;Executar como&quot;</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, and that the host is running</source>
        <translation>%1:%2 não responde (%3): verifique o firewall e se o host está em execução</translation>
    </message>
    <message>
        <source>%1:%2 refuses connections (%3): start that service, or correct the plan</source>
        <translation>%1:%2 recusa conexões (%3): inicie esse serviço ou corrija o plano</translation>
    </message>
    <message>
        <source>Java is missing</source>
        <translation>o Java está ausente</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first</source>
        <translation>o Spark precisa do link simbólico %1, mas %2 não pode abrir %3 como pasta: corrija isso primeiro</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable</source>
        <translation>o Spark precisa do link simbólico %1, mas o root não pode gravar em %2: permita a gravação nessa pasta</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1: run as root first: %2</source>
        <translation>o Spark precisa do link simbólico %1: execute primeiro como root: %2</translation>
    </message>
    <message>
        <source>add each name to DNS or /etc/hosts, for example with the line &quot;%1&quot;</source>
        <translation>adicione cada nome ao DNS ou a /etc/hosts, por exemplo com a linha &quot;%1&quot;</translation>
    </message>
    <message>
        <source>connections to other hosts were not tested: install bash or nc</source>
        <translation>as conexões com outros hosts não foram testadas: instale bash ou nc</translation>
    </message>
    <message>
        <source>create the user %1: it does not exist on this host</source>
        <translation>crie o usuário %1: ele não existe neste host</translation>
    </message>
    <message>
        <source>deploy with sudo and without &quot;ssh.service&quot;: false, or add %1 to KillExcludeUsers in logind.conf</source>
        <translation>implante com sudo e sem &quot;ssh.service&quot;: false, ou adicione %1 a KillExcludeUsers em logind.conf</translation>
    </message>
    <message>
        <source>getent is missing: names and addresses, including the name of this host, were not looked up</source>
        <translation>o getent está ausente: os nomes e endereços, incluindo o nome deste host, não foram consultados</translation>
    </message>
    <message>
        <source>install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan</source>
        <translation>instale um JDK adequado e defina JAVA_HOME para este usuário, ou javaHome no plano</translation>
    </message>
    <message>
        <source>ps is missing: install procps. Otherwise the launcher may start a second server</source>
        <translation>o ps está ausente: instale o procps. Caso contrário, o script de inicialização pode iniciar um segundo servidor</translation>
    </message>
    <message>
        <source>set javaHome in the plan to %1, which has a suitable version</source>
        <translation>defina javaHome no plano como %1, que tem uma versão adequada</translation>
    </message>
    <message>
        <source>systemd-logind kills the processes of this user at logout, and the server has no systemd unit</source>
        <translation>o systemd-logind encerra os processos deste usuário no fim da sessão, e o servidor não tem uma unidade do systemd</translation>
    </message>
    <message>
        <source>the SVN client needs %1/.subversion, which %2 cannot create: create it for this user</source>
        <translation>o cliente SVN precisa de %1/.subversion, que %2 não pode criar: crie-a para este usuário</translation>
    </message>
    <message>
        <source>the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run &quot;svn relocate OLD-URL %1&quot; as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead</source>
        <translation>a URL do Subversion muda, mas o servidor continuaria usando o repositório antigo. Pare todos os servidores e copie o repositório para o novo local com svnadmin dump e load. Depois execute &quot;svn relocate OLD-URL %1&quot; como %2 em %3 e implante novamente. Para um novo caminho no mesmo repositório, use svn move e svn switch</translation>
    </message>
    <message>
        <source>the checks could not be run as %1</source>
        <translation>não foi possível executar as verificações como %1</translation>
    </message>
    <message>
        <source>the clock differs by %1 s from that of the deploying computer: use one time server for all hosts</source>
        <translation>o relógio difere em %1 s do relógio do computador que implanta: use um mesmo servidor de horário para todos os hosts</translation>
    </message>
    <message>
        <source>the clock is not synchronized: run an NTP client on this host and on all other nodes</source>
        <translation>o relógio não está sincronizado: execute um cliente NTP neste host e em todos os outros nós</translation>
    </message>
    <message>
        <source>the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile</source>
        <translation>as portas de eventos ficam abertas quando %1 inicia o servidor por conta própria: só a unidade do DAS Setup as fecha, com o systemd 231 ou posterior e sem EnvironmentFile</translation>
    </message>
    <message>
        <source>the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan</source>
        <translation>o tamanho do heap é de %1 MB, mas este host tem %2 MB: adicione memória ou defina um heap menor no plano</translation>
    </message>
    <message>
        <source>this host cannot resolve its own name: add the line &quot;%1&quot; to /etc/hosts</source>
        <translation>este host não consegue resolver o próprio nome: adicione a linha &quot;%1&quot; a /etc/hosts</translation>
    </message>
    <message>
        <source>this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment</source>
        <translation>este servidor já foi executado, e os dashboards dele não aparecerão no registro compartilhado: salve os necessários e adicione-os novamente após a implantação</translation>
    </message>
    <message>
        <source>this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf</source>
        <translation>este usuário só pode abrir %1 arquivos: aumente nofile para 4096 ou mais em /etc/security/limits.conf</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself</source>
        <translation>o Spark precisa do link simbólico %1, mas outro usuário pode alterar para onde %2 leva: crie o link você mesmo</translation>
    </message>
    <message>
        <source>root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself</source>
        <translation>o root não entrega %1 a %2, porque outro usuário pode alterar esse caminho: remova a pasta vazia ou altere o proprietário dela você mesmo</translation>
    </message>
    <message>
        <source>%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts</source>
        <translation>%1 é o endereço deste nó no plano, mas não é resolvido neste host: adicione-o ao DNS ou a /etc/hosts</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): %4. Check the address and the network</source>
        <translation>não é possível acessar %1:%2 (%3): %4. Verifique o endereço e a rede</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts</source>
        <translation>não é possível acessar %1:%2 (%3): o nome não é resolvido como um endereço IPv4. Adicione-o ao DNS ou a /etc/hosts</translation>
    </message>
    <message>
        <source>port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan</source>
        <translation>a porta %1 está em uso por outro programa: %2 precisa dela. Encerre esse programa ou escolha outra porta no plano</translation>
    </message>
    <message>
        <source>the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan</source>
        <translation>as portas %1 estão em uso por outros programas: encerre-os ou dê a este nó outro deslocamento de portas no plano</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space</source>
        <translation>%1 tem %2 MB livres, mas as funções deste nó precisam de %3 MB: libere espaço em disco</translation>
    </message>
    <message>
        <source>the heap needs %1 MB and Spark&apos;s executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf</source>
        <translation>o heap precisa de %1 MB e os executores do Spark de %2 MB, mas este host tem %3 MB: adicione memória ou reduza spark.worker.memory e spark.executor.memory em spark-defaults.conf</translation>
    </message>
    <message>
        <source>the server may use %1 MB of this host&apos;s %2 MB: leave 1 GB for Java itself and the system</source>
        <translation>o servidor pode usar %1 MB dos %2 MB deste host: deixe 1 GB para o próprio Java e o sistema</translation>
    </message>
    <message>
        <source>this host does not have the address %1: correct the address of this node in the plan</source>
        <translation>este host não tem o endereço %1: corrija o endereço deste nó no plano</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan</source>
        <translation>%1 não fechará mais as portas de eventos enquanto o servidor inicia: para manter isso, defina cluster/closeEventPorts no plano</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan</source>
        <translation>%1:%2 não responde (%3): verifique o firewall, ou teste a conexão para atualizar o plano</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 seria anunciado aos outros nós</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Um nó de dashboard não executa receptores, analisadores nem indexadores</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Biblioteca cliente do SVN</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Todos os nós compartilham um registro de configuração</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Todos os nós compartilham um registro de governança</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Eventos binários</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Eventos binários, sem uso aqui</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>Os dois nós, como no guia da WSO2</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE fica no HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO fica no HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Pasta separada para cada tenant</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos embutido, se ativado</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP embutido, se ativado</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Todos os nós fazem checkout dos artefatos</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Todos os outros nós do cluster</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Somente um nó faz commit</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>Sincronização de eventos de HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>Gerenciamento de HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase, pelo seu quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE fica no HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Requer um cluster Storm</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>O primeiro modo ativado prevalece, e o HA vem depois</translation>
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
        <translation>Offset de porta, para vários nós no mesmo host</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Um receptor fica ativo, e o outro, em standby</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Um modo deve estar ativado</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Mesmo caminho para a pasta de instalação em todos os nós</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>O modo HA aceita dois receptores</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Carrega o datasource do HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Carrega o datasource do HDFS</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Página da aplicação Spark</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Blocos do Spark</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Broadcast do Spark</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Classes do Spark</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Driver do Spark</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Executor do Spark</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Arquivos do Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Driver JDBC, pelo link simbólico</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Bundles OSGi adicionados, pelo link simbólico</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Pasta de dados, pelo link simbólico</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Os bundles OSGi do servidor, pelo link simbólico</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>As bibliotecas do servidor, pelo link simbólico</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Página de histórico do Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Master do Spark (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Página do master do Spark</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Master do Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Configuração, pelo link simbólico</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Configuração, pelo link simbólico. O inicializador prevalece sobre load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>O Spark inicia quando este número de masters está em execução</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Página do worker do Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Worker do Spark</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>O datasource do HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>O datasource do HDFS</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Biblioteca cliente do SVN (SVNKit)</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>A senha do Subversion</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>O endereço que este nó anuncia aos outros</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Os analisadores criam seu próprio cluster Spark</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Os artefatos ficam no Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>O datasource do armazenamento de eventos</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>Os dados do índice no HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>O datasource dos dados do índice</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>A lista de membros requer wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>Nome de host do console de gerenciamento</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>Nome de host para usuários e clientes</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>Porta para os membros do cluster, sem offset de porta</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>O registro compartilhado</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>O registro compartilhado. Seu cacheId é usuário@URL do banco de dados</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>A porta original, 11000, também é a do worker do Spark</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Usuários e funções compartilhados</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Autenticação Thrift, se ativada</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Eventos Thrift</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Eventos Thrift, sem uso aqui</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>Ativa o clustering</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>Usuários e funções ficam no banco de dados compartilhado</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Console web e serviços (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Console web e serviços (HTTPS)</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>Endereço para as solicitações de estado do outro receptor</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Endereço para sincronizar eventos com o outro receptor</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Ativa ou desativa o sincronizador de implantação</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Persiste o estado do processamento de eventos</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>O servidor aguarda este número de nós</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE fica em um banco de dados</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO fica em um banco de dados</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>O quórum do ZooKeeper do HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE fica em um banco de dados</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Composto pelo usuário e pela URL do banco de dados</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>O master do HBase</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>O NameNode do HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>O registro de configuração compartilhado</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>O banco de dados do registro de configuração</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>A classe do driver JDBC</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>O driver JDBC</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>A pasta de dados</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Os dados do índice ficam em um banco de dados</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>A senha do banco de dados</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>A porta do quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>O usuário do banco de dados</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>Como o registro de configuração local é substituído</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>Como o registro de governança local é substituído</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>Consulta de teste para este tipo de banco de dados</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>O znode do HBase no ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>O caminho do registro de configuração</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>A URL JDBC</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>O SQL Server aceita apenas um índice clusterizado por tabela</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Atualizações mais rápidas a partir do PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>O máximo de memória que o servidor pode usar</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>o master do HBase</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>o endereço do HDFS</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>a pasta de dados do HDFS</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>o repositório Subversion</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>o usuário do Subversion</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>o nó do HBase no ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>a porta do ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>o quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>o administrador</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>o domínio do cluster</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>o keystore</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>o servidor de e-mail</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>o esquema de associação</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>o número de masters do Spark</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>a persistência do modo HA</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>o link simbólico</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>o truststore</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>o uso de uma pasta para cada tenant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>o repositório de usuários</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>o uso do Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>o tipo de armazenamento</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>o número de réplicas</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>o número de shards</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>o destino da montagem</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>o uso do sincronizador de implantação</translation>
    </message>
    <message>
        <source>Clients stay with the other receiver while this one starts</source>
        <translation>Os clientes permanecem no outro receptor enquanto este inicia</translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation>Exclui eventos antigos à meia-noite</translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation>Exclui eventos antigos</translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation>No modo REMOTE, a API de dados faz login como administrador</translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation>Os links usam a porta do balanceador de carga</translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation>Expurga todas as tabelas</translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation>Expurga apenas os eventos brutos e mantém os resumos</translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation>A senha do administrador para a primeira inicialização. Depois, ela só pode ser alterada no console de gerenciamento</translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation>O alias da chave do cluster</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation>O keystore do cluster</translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation>O número de dias de retenção dos eventos</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>A senha do keystore do cluster</translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation>O portal chama a si mesmo pelo balanceador de carga</translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation>O armazenamento cria tabelas InnoDB</translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation>o tempo de failover</translation>
    </message>
    <message>
        <source>The BPMN dashboards call their own server</source>
        <translation>Os dashboards de BPMN chamam o próprio servidor</translation>
    </message>
    <message>
        <source>The BPMN dashboards sign in as the administrator</source>
        <translation>Os dashboards de BPMN entram como administrador</translation>
    </message>
    <message>
        <source>The configuration folder, for Spark&apos;s executors</source>
        <translation>A pasta de configuração, para os executores do Spark</translation>
    </message>
    <message>
        <source>With fewer threads, Spark&apos;s driver can hang</source>
        <translation>Com menos threads, o driver do Spark pode travar</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>Estatísticas do API Manager</translation>
    </message>
    <message>
        <source>The nodes follow a failover of the NameNode</source>
        <translation>Os nós acompanham um failover do NameNode</translation>
    </message>
    <message>
        <source>The pool replaces connections that a failure of the database has broken</source>
        <translation>O pool substitui conexões interrompidas por uma falha do banco</translation>
    </message>
    <message>
        <source>Machine learner (H2O), if enabled</source>
        <translation>Machine Learner (H2O), se ativado</translation>
    </message>
    <message>
        <source>A port for event sync that is free on this host</source>
        <translation>Uma porta para a sincronização de eventos que esteja livre neste host</translation>
    </message>
    <message>
        <source>A port for state requests that is free on this host</source>
        <translation>Uma porta para as solicitações de estado que esteja livre neste host</translation>
    </message>
    <message>
        <source>All nodes must have one time zone</source>
        <translation>Todos os nós devem ter o mesmo fuso horário</translation>
    </message>
    <message>
        <source>Spark&apos;s executors must have the time zone of the servers</source>
        <translation>Os executores do Spark devem ter o fuso horário dos servidores</translation>
    </message>
    <message>
        <source>A setting of the connection pool</source>
        <translation>Uma configuração do pool de conexões</translation>
    </message>
    <message>
        <source>Spark&apos;s default codec fails if /tmp is mounted with noexec</source>
        <translation>O codec padrão do Spark falha se /tmp estiver montado com noexec</translation>
    </message>
    <message>
        <source>H2O reads and writes files without a sign-in. Only deep learning needs it</source>
        <translation>O H2O lê e grava arquivos sem login. Só o aprendizado profundo precisa dele</translation>
    </message>
    <message>
        <source>Hazelcast&apos;s HTTP and memcache interfaces have no sign-in</source>
        <translation>As interfaces HTTP e memcache do Hazelcast não têm login</translation>
    </message>
    <message>
        <source>Only nodes with this password can join the cluster</source>
        <translation>Só nós com esta senha podem entrar no cluster</translation>
    </message>
    <message>
        <source>Only nodes with this password can use Spark</source>
        <translation>Só nós com esta senha podem usar o Spark</translation>
    </message>
    <message>
        <source>Passwords from other hosts must not travel over plain HTTP</source>
        <translation>Senhas de outros hosts não devem trafegar por HTTP sem criptografia</translation>
    </message>
    <message>
        <source>Spark&apos;s REST server runs programs without a sign-in</source>
        <translation>O servidor REST do Spark executa programas sem login</translation>
    </message>
    <message>
        <source>Spark&apos;s other pages answer only this host</source>
        <translation>As outras páginas do Spark só respondem a este host</translation>
    </message>
    <message>
        <source>The cluster does not use remote JMX</source>
        <translation>O cluster não usa JMX remoto</translation>
    </message>
    <message>
        <source>The cluster password, from which a new node gets its own</source>
        <translation>A senha do cluster, da qual um novo nó obtém as suas</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s application shows the keystore password to everyone</source>
        <translation>A página da aplicação do Spark mostra a senha do keystore a qualquer um</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s master could end the application without a sign-in</source>
        <translation>A página do master do Spark poderia encerrar a aplicação sem login</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS)</source>
        <translation>Login binário (TLS)</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS), unused here</source>
        <translation>Login binário (TLS), sem uso aqui</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS)</source>
        <translation>Login Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS), unused here</source>
        <translation>Login Thrift (TLS), sem uso aqui</translation>
    </message>
</context>
</TS>
