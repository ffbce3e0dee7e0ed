<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="pt_BR" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 não tem “home” onde gravar; informe um ou crie bundles</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>o plano não tem nós</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>não há nó “%1” no plano</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: uma aplicação interrompida foi desfeita</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>nada foi gravado; pare o servidor ou use --yes</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>backup: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>Todos os nós neste computador estão atualizados</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>erros: %1, avisos: %2, dicas: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: “%1” não é compatível; `das-setup products` lista os compatíveis</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: nenhum pacote do produto foi indicado; indique o zip ou a pasta descompactada</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: nada foi gravado em %2</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: não existe o teste %1; use %2</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n arquivo</numerusform>
            <numerusform>%1  %2  %n arquivos</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>foi editado depois de gravado</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>nada foi alterado; --force restaura os arquivos antigos e guarda os editados no backup</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>Nada a restaurar</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: “%1” não é compatível; `das-setup products` lista os compatíveis</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: “%1” não é conhecido; use fully-distributed, minimum-ha ou custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 não oferece %2; use %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: o pacote de exemplo é um %1; omita --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>outros podem ler ou alterar este arquivo; execute chmod 600 nele</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>deve ser um objeto {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: deve ser um texto entre aspas</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: aparece duas vezes</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>Aguardando o chaveiro do ambiente gráfico, que talvez precise ser desbloqueado.</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 é necessária: informe-a com --secrets FILE, em %2 ou no terminal, quando solicitada</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: “%1” não é NODE=FILE com um nó do plano</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: “%1” não indica nenhum arquivo</translation>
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
        <translation>Grava uma imagem de cada página e sai.</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: essa pasta não existe; descompacte o pacote nela primeiro</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>foi alterado depois que as alterações foram calculadas; revise-as novamente</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 e %2 gravariam ambos aqui; dê a cada um seu próprio diretório de instalação</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>interrompido; nada foi gravado</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>não é uma lista do das-setup</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>um nome de arquivo com quebra de linha não pode ser gravado; renomeie-o</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>não pode ser removido</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 não está no formato FILE//XPATH,false; corrija a linha ou remova-a</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 leva a %2, que não existe no pacote; ciphertool.sh pararia no meio. Corrija a linha ou remova-a</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>o caminho de %1 não pode ser verificado; escreva um que desça passo a passo até o elemento</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>o caminho de %1 não encontra nada em %2; ciphertool.sh pararia no meio. Corrija a linha ou remova-a</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 não tem linha em cipher-text.properties: o próprio alias se tornaria a senha. Adicione uma linha ou remova o alias</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 não tem linha em cipher-tool.properties, e ciphertool.sh pararia aí. Adicione uma linha ou remova a senha</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>contém mais de %1 aliases, que não podem ser verificados</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 não está no pacote; a linha de inicialização cumpre a sua função</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 não está no pacote; no nó, defina nele: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 contém %2 senhas já criptografadas; elas foram mantidas como estão. Uma senha alterada é informada com ciphertool.sh -Dchange</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 contém ${, que o produto substituiria; escolha uma senha sem isso</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 contém uma quebra de linha ou outro caractere que os arquivos não comportam; escolha uma senha sem ele</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>a senha de %1 está vazia, e o Secure Vault não guarda senhas vazias; escolha uma ou não use o Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>a senha de %1 contém ], onde ciphertool.sh a cortaria; escolha uma sem esse caractere ou não use o Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>tem mais de %1 MB; nenhum arquivo de configuração é tão grande</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>contém um byte NUL; não é um arquivo de texto</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>a chave %1 aparece várias vezes, nas linhas %2; deixe apenas uma</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>um arquivo de propriedades só tem chaves e valores</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>nenhuma chave foi indicada</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>falta a chave %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 aparece várias vezes, nas linhas %2; deixe apenas uma</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 não é um nome de variável</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>não tem um comando java que inicie %1</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 não é uma opção Java como -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>não tem linha que comece com %1=</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>um script de shell só tem variáveis e opções Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>as aspas em torno de %1 não deixam claro o que pertence ao valor</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>o novo valor de %1 contém um fim de linha</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>a codificação %1 não é compatível; salve o arquivo como UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>os bytes não são %1; corrija o arquivo ou a codificação declarada</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>duas edições se sobrepõem ou uma está fora do texto</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>falta na codificação %1 um caractere a gravar</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>tem um tipo de documento com subconjunto interno, que não pode ser editado com segurança; remova-o</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>tem uma tag com mais de %1 atributos</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 corresponde a %2 lugares, nas linhas %3; deixe apenas um</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>nada corresponde a %1; existe %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>nada corresponde a %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 não está no mesmo nível que %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>o que deve ser gravado não corresponde a %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>o caminho %1 deve indicar um elemento</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>um arquivo XML não tem opções Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>o novo valor contém um caractere que o XML não comporta</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>o XML a inserir contém, em um nome, comentário ou seção CDATA, caracteres que faltam na codificação do arquivo</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>o elemento %1 contém texto; portanto, nenhum elemento pode ser inserido nele</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>o XML a inserir contém um byte NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>o XML a inserir %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>não é XML bem-formado: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>não é XML bem-formado: &amp; não inicia nenhuma entidade conhecida; em um texto, escreve-se &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>tem mais de %1 níveis de elementos</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>tem atributos que não estão escritos na tag</translation>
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
        <translation>o caminho %1 está errado: esperado %2 na coluna %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>o elemento %1 contém elementos; portanto, não é possível definir texto</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: com o Secure Vault, ciphertool.sh pede a senha da keystore em cada host, assim como cada inicialização, e os playbooks não podem responder; exporte os bundles e siga o runbook ou desative o Secure Vault</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>o id de nó “%1” não pode ser nome de arquivo; use letras, algarismos e -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>dois nós se chamam “%1”; dê a cada um seu próprio id</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>há %1 livres aqui, mas pacotes completos para todos os nós (%2) precisam de %3; libere espaço ou escolha outra pasta</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>não pode ser criado</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>não aceita gravação: %1; escolha outra pasta</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>não é possível criá-la</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>já existe e não é uma pasta; remova-o ou escolha outra pasta</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>já existe e não é um arquivo; remova-o ou escolha outra pasta</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>não pode ser gravado: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>mudou depois de ter sido lido; comece de novo</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>é uma pasta; pacotes completos são criados a partir de um zip: indique em “source” o zip do pacote como foi baixado ou grave bundles com os arquivos alterados</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>não pode ser colocado em um zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>não pode ser lido</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>não pode ser gravado</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>as opções da URL</translation>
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
        <translation>%1 (%2)</translation>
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
        <translation>%1: %2 é “%3”, mas “%4” %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>Escreva “%1” ali ou, em todos os outros, o que consta aqui</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>“%1” não é um valor que um plano possa conter</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>O produto também não o aceitaria ou o preenche ao iniciar.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>Corrija-o ali ou informe-o no plano</translation>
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
        <translation>%1 lista o membro %2, que não é nenhum dos diretórios de instalação</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>O diretório de instalação dele não foi indicado ou o endereço está errado.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>Importe também o diretório de instalação dele ou remova o membro</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 lista a si mesmo, %2, como membro</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>Nesse endereço nenhum outro nó é encontrado.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>Liste os outros nós em seu lugar</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 faz commit, e %2 também</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>Dois que fazem commit sobrescrevem um ao outro.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>Defina AutoCommit como false em todos, menos um</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 é H2, um arquivo só desse nó</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>Nenhum outro nó vê o que ele contém.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: %2: a URL ainda contém um valor fictício do guia</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: %2: a URL não tem o formato jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>Um plano só conhece um servidor MySQL.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>Escreva o valor real</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>Corrija-a ou informe o banco de dados no plano</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: %2: uma URL ou um usuário está guardado no cofre</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>No arquivo consta apenas o alias.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>Informe-o no plano</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: %2: a URL contém uma senha</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>O plano a omite.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>Tire-a da URL; ela tem seu próprio lugar</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 usa a fonte de dados “%3”, que não existe</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>Ela pode estar em um comentário ou ter outro nome.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>Indique uma fonte de dados que exista</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 não indica nenhuma fonte de dados</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>O elemento não existe ou está escrito de outra forma.</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>Indique uma fonte de dados; `das-setup diff` mostra onde</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 mantém %2 em seu próprio banco de dados</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>“%1” é o que o registro deste nó usa.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>Indique a fonte de dados que todos os nós compartilham</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: nenhum armazenamento usa a fonte de dados %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>Os eventos não vão para o HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>Indique-a em analytics-config.xml ou remova-a</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 executa o modo HA, mas não é receptor</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>Ele pode tomar de um receptor a função ativa.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>Desative o modo HA ali</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 executa o modo HA, assim como dois outros receptores</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>Ele publica cada evento mais uma vez.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 é um receptor sem modo HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>Nenhum modo está ativado. Cada receptor publica então todos os eventos.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>O modo “%1” é o primeiro ativado, e só o primeiro vale. Cada receptor publica então todos os eventos.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>Ative o modo HA e nenhum modo antes dele</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 não tem %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>Todo pacote de %1 o contém.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>Copie-o do pacote</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 aparece ali duas vezes</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>O produto lê o da linha %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>Remova o outro</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 define duas vezes a fonte de dados %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>A primeira está em %1, linha %2. O servidor não carrega então mais nenhuma fonte de dados.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Remova uma delas</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 não está separado do valor</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>A linha inteira é tomada como um nome que nada consulta.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>Ponha um espaço depois de %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>O que %1 faz está na linha de inicialização, que não fica no diretório de instalação; supõe-se %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>Um nó iniciado sem opção faz tudo.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>Corrija os papéis no plano</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 é %2 como foi descompactado</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>Nada de um cluster está configurado nele.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>Configure-o ou deixe-o de fora</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>seu próprio registro</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>o armazenamento de usuários</translation>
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
        <translation>não é uma pasta; indique o diretório de instalação de um nó</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>é %1, mas os diretórios de instalação anteriores são %2; um cluster tem um só produto</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>foi indicado duas vezes</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 não monta %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>Ele mantém essa parte do registro só para si.</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>Adicione a montagem; `das-setup diff` a mostra</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: a montagem de %2 não leva a nenhum banco de dados</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>Dê o mesmo nome a ambos. O que o nó gravou nesse meio-tempo em seu próprio registro fica lá</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>Nenhum remoteInstance com dbConfig tem o id “%1”.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>Nenhum dbConfig com dataSource tem o nome “%1”.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: o cacheId não é o usuário e a URL de %2</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>Ao lado de um dbConfig, não tem efeito.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>não há bin/version.txt nele: escolha o zip do pacote ou a pasta que contém bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 é o sucessor do Data Analytics Server e é configurado por outros arquivos</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>a versão de %1 não é conhecida</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 não é compatível</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 sem %2: este pacote não contém o servidor de analytics</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>esta é a pasta de analytics de %1: escolha a pasta do próprio pacote, na qual ela é %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 sem %2: este pacote contém o integrador, mas não o servidor de analytics</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>não existe: escolha a pasta que contém bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. Compatíveis: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>não é um caminho dentro do pacote</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>é alcançado por um link simbólico que sai do pacote; coloque ali o próprio arquivo</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>não é um arquivo; um pacote do produto tem um aqui</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>tem %1 bytes; nenhum arquivo de configuração passa de %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>pacote de exemplo</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>nenhum pacote do produto foi indicado: escolha o zip do pacote ou a pasta descompactada</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>não existe: escolha o zip do pacote do produto ou a pasta descompactada</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>é um pipe ou um dispositivo: escolha o zip do pacote do produto ou a pasta descompactada</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>não pode ser lido: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>está danificado; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>a entrada “%1” é arquivo e pasta ao mesmo tempo; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>a entrada “%1” sai da pasta do próprio zip; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>a entrada “%1” aparece duas vezes; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>não pode ser aberto como zip: %1; escolha o zip do pacote ou a pasta descompactada</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>está criptografado; use o pacote como foi baixado</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>não pode ser lido: %1; baixe o pacote novamente</translation>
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
        <translation>tem mais de %1 MB; nenhum plano é tão grande</translation>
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
        <translation>“%1” não é conhecido; use %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>deve ser uma lista [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>está faltando</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>aparece duas vezes</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>um plano nunca contém senha; use --secrets FILE ou o ambiente</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>um cluster com mais de %1 nós não é aceito</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>Os relógios de %1 e desta máquina coincidem</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>O relógio de %1 está %2 adiantado em relação ao desta máquina</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>O relógio de %1 está %2 atrasado em relação ao desta máquina</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>Use um único servidor de horário para acertar os relógios de todas as máquinas</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>Acerte os relógios antes da primeira inicialização: o HBase recusa region servers, e eventos caem no horário errado. Use um único servidor de horário para acertar os relógios de todas as máquinas</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>não é um quadro do RPC do Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>não é uma resposta do RPC do Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>resposta truncada do RPC do Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 e mais %2</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>O HBase é anterior ao 0.96: seus znodes não são os que o DAS sabe ler</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>O DAS precisa do HBase 1.1.2 ou posterior</translation>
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
        <translation>O HBase não informa a versão</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 é %2 aqui e %3 no plano</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>O HBase encaminha seus clientes a nomes que não são resolvidos aqui: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>Os nomes não são resolvidos</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>O HBase não tem master ativo</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Use %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>O master ativo é %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>O HBase não tem region server</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>Não houve tempo suficiente</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>O ZooKeeper não informa onde o HBase está em execução</translation>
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
        <translation>Examine os logs do ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>O ZooKeeper não contém %1: o HBase nunca foi iniciado com ele</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>Inicie o HBase com este quórum ou indique o quórum que ele usa</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>O ZooKeeper contém %1, e não %2, onde o DAS procura o HBase</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>Não é possível ler %1 no ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>Nenhum membro do quórum abre uma sessão: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>O NameNode não responde</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 não é um NameNode: ele fala HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Informe a porta de fs.defaultFS, normalmente 8020 ou 9000, e não a das páginas web</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>O DAS se autentica no HDFS sem ele: use um cluster cujo hadoop.security.authentication seja simple</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 é um servidor do Hadoop, mas não um NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>Informe o host e a porta de fs.defaultFS em core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 ainda está iniciando</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>Teste de novo em um minuto</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 recusa a conexão: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>Examine o log do NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>Um NameNode; ele só informa a versão ao seu superusuário</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Um NameNode do Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>O DAS precisa do Hadoop 2.6.0 ou posterior</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>É o NameNode ativo</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>É um NameNode no estado %1: não serve arquivos</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>Indique o NameNode ativo no plano</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>Só o NameNode ativo pode informar isso</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>O NameNode não informa: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>O NameNode está em modo seguro: ninguém pode gravar agora</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>O modo seguro está desativado</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>Não inicie nenhum nó antes de ele sair do modo seguro: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 blocos faltando, %2 corrompidos</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>Inicie os DataNodes parados e depois execute hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>Apenas %1 de %2 livres</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>Adicione espaço aos DataNodes</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>Nenhum DataNode se conectou: não há espaço</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>Inicie os DataNodes e examine seus logs</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 de %2 livres</translation>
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
        <translation>Modo seguro</translation>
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
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>Verifique a porta: é a de fs.defaultFS no core-site.xml do NameNode, normalmente 8020 ou 9000, e não a de suas páginas web</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 não é um NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>ele fala HBase</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 fala a versão %2 do IPC do Hadoop: é anterior ao Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>Verifique a porta: os clientes do ZooKeeper se conectam ao clientPort dele, normalmente 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 é um servidor ZooKeeper que não atende ninguém: não tem quórum ou ainda está iniciando</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>Inicie os outros membros e verifique as linhas server do zoo.cfg dele</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>não é uma resposta do ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>ele não responde a srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 não fala ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>É o único membro do quórum</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>O quórum se mantém enquanto %1 de seus %2 membros estiverem em execução</translation>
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
        <translation>Examine o log desse membro</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>Não há sessão</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>Abre uma sessão: o quórum se mantém</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>Abre uma sessão</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>Ele não responde ao comando srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>Ele roda sozinho e não conhece os outros %1 membros</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>Ponha no zoo.cfg de cada membro uma linha server para cada membro ou indique no plano só este</translation>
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
        <translation>Papel</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>O ZooKeeper não respondeu sobre %1 em %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>O ZooKeeper não permite ler %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>O ZooKeeper não pode fornecer %1: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 não é um endereço para o ZooKeeper</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 não abre sessão em %2</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>o resolvedor não respondeu sobre %1 em %2</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 não é resolvido nesta máquina</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Interrompido</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>Todas as %1 portas de %2 estão livres</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 já está em execução (processo %2): ocupadas %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>Pare-o antes que seus arquivos sejam substituídos</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>Algo nesta máquina ocupa portas de %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>Veja quem é com “ss -ltnp”; pare-o ou dê a %1 outra porta ou outro offset de portas</translation>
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
        <translation>As opções da URL exigem criptografia, que o servidor não oferece</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>O plano não indica a classe do driver</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>Use com.mysql.jdbc.Driver ou, a partir do Connector/J 8, %1</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 não tem a classe %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 é antigo demais para %2</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 funciona com %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 não deixa %1 entrar: usuário ou senha errados</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>Verifique ambos e se esta conta pode entrar a partir desta máquina. O servidor diz: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 não se autentica com senha em %2</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>A conta usa o login da própria máquina. Crie um usuário com senha para o cluster</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 não deixa ninguém entrar a partir desta máquina</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>Crie a conta para os endereços de todos os nós e, para o teste, desta máquina: CREATE USER &apos;name&apos;@&apos;address&apos;. O servidor diz: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>%2 bloqueia esta máquina após conexões interrompidas demais</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>Execute FLUSH HOSTS no servidor e aumente max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 não aceita mais conexões</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>Aumente max_connections ou o limite do usuário. O servidor diz: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 não pode fazer isso em %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>Peça a um administrador que conceda a permissão: GRANT ALL PRIVILEGES ON database.* TO o usuário</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 tem uma senha no formato antigo, que nada mais aceita</translation>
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
        <translation>Defina uma nova com ALTER USER, sem expiração</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>A conta %1 está bloqueada</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>Desbloqueie-a com ALTER USER ... ACCOUNT UNLOCK. O servidor diz: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 só aceita conexões criptografadas</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>Remova useSSL=false das opções da URL</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 se autentica por um método indisponível aqui: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 quer que %1 se autentique por um método que poderia revelar a senha ou que não é conhecido aqui</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>Dê à conta mysql_native_password ou caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>A autenticação de %1 foi interrompida: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>Com caching_sha2_password, o servidor precisa de TLS ou de sua chave RSA; o Connector/J precisa então de allowPublicKeyRetrieval=true nas opções da URL. Ou dê à conta mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>Não foi possível criar uma conexão criptografada com %2: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>Verifique o certificado e tls_version do servidor ou defina useSSL=false nas opções da URL</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 não faz parte de seu cluster Galera agora: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>Reintegre-o ou indique outro nó desse cluster</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 está sendo desligado</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>Inicie-o e teste de novo</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 não aceita alterações: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>Indique o servidor primário, e não uma réplica, ou desative read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 não aceita o nome: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>Escolha letras, algarismos e sublinhados, no máximo 64</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 viola o protocolo do MySQL: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>Verifique a porta e o que há entre esta máquina e o servidor</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 fechou a conexão</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>Examine o log de erros do servidor. Aqui ele diz: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 não deixa %1 entrar sem senha</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>Informe a senha</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 diz: %3</translation>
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
        <translation>Autenticação</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Bancos de dados</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>Permissões</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>Conjuntos de caracteres</translation>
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
        <translation>Ative o TLS no servidor ou defina useSSL=false nas opções da URL</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>As opções da URL pedem criptografia, que o servidor não oferece: os dados trafegam abertos</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>O servidor não oferece criptografia, e nenhuma é pedida</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>A conexão não chegou a esse ponto</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>O servidor oferece criptografia; as opções da URL a desativam</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>Criptografado com %1; o driver também verifica o certificado, o que este teste não faz</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>Importe-o na truststore do Java em cada nó ou adicione verifyServerCertificate=false às opções da URL</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>Criptografado com %1; o certificado não é verificado</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 só pode se autenticar por uma conexão criptografada</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>Requer a autenticação</translation>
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
        <translation>O servidor tem %1 e diferencia maiúsculas de minúsculas. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 são um só banco de dados neste servidor</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>Ele não diferencia maiúsculas de minúsculas (lower_case_table_names é %1). Dê nomes que difiram de outra forma</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 de %2 bancos de dados não existem ou estão ocultos para %3, que não pode criá-los: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Peça a um administrador que execute o SQL de das-setup databases e depois: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%1 de %2 bancos de dados não existem: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 pode criá-los: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 pode criar e usar as tabelas de todos os bancos de dados</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 não tem %2 em %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>Para cada um deles: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 nós com %2 pools de %3 cada. </translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>Defina max_connections como %1 em my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>Aumente MAX_USER_CONNECTIONS da conta para %1</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>Antes que tenha tabelas: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 é %2; o script desta versão é feito para latin1</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>Use um servidor com uma réplica simples ou faça todos os nós usarem um só membro</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>O servidor desativa o MyISAM, que os armazenamentos usam</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>O servidor é somente leitura</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>O relógio do servidor está %1 adiantado em relação ao desta máquina</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>O relógio do servidor está %1 atrasado em relação ao desta máquina</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode contém NO_ZERO_DATE: dbscripts/mysql.sql e, portanto, -Dsetup falham com o erro 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>Execute %1 manualmente, antes da primeira inicialização e sem -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>Execute %1 manualmente em uma sessão com SET SESSION sql_mode=&apos;&apos;, antes da primeira inicialização, ou remova NO_ZERO_DATE do sql_mode do servidor</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>Os conjuntos de caracteres servem para os scripts e índices</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>As tabelas vêm de %1 ou de -Dsetup</translation>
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
        <translation>%1 responde devagar demais: não terminou em %2</translation>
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
        <translation>Não é possível alcançar %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 aceita a conexão e depois não diz nada por %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 fecha a conexão antes de falar %2</translation>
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
        <translation>Verifique o firewall, se a máquina está ligada e o endereço %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>Verifique a porta e a carga do servidor ou dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>Verifique a porta e se o servidor permite o acesso desta máquina</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>Verifique o host e a porta</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>ele fala %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>ele disse “%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>ele enviou bytes de outro protocolo</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>foi emitido por alguém em quem esta máquina não confia</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>foi emitido para outro nome de host</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>expirou</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>ainda não é válido</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>não pode ser verificado</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>Use http:// para esta porta ou a porta que fala https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>Use http:// para esta porta ou a porta do svnserve, normalmente 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>Use svn:// para esta porta</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>Verifique o esquema e a porta: o svnserve normalmente escuta na 3690; servidores web, na 80 e na 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 não fala %2: %3</translation>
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
        <source>The user can commit. The test committed nothing</source>
        <translation>O usuário pode fazer commit; o teste não fez nenhum</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>Não testado: não há mais tempo</translation>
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
        <translation>Não testado: nada é dito a um servidor não confiável</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>Não testado: não autenticado</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>Não visto: o servidor não mostra nada</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>Não testado: não é possível ler</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>Não testado: não há repositório</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>Ninguém pode fazer commit sem se autenticar</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>Ninguém pode ler sem se autenticar</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>Informe um usuário do repositório e a senha</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 se autentica, mas não pode fazer commit</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 se autentica, mas não pode ler</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>Dê a %1 acesso de leitura e gravação (rw) à pasta do repositório</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>Nenhum repositório em %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>Verifique o caminho da URL: ele começa com o nome do repositório</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>É um servidor web, e não há Subversion nesta URL: %1</translation>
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
        <translation>Examine o log do servidor Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>Acesso negado para %1: usuário ou senha incorretos</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>Verifique o usuário e a senha; ambos diferenciam maiúsculas de minúsculas</translation>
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
        <translation>Autenticado como %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>O servidor não pede usuário até aqui</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>Um repositório na revisão %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>O servidor não informa a versão</translation>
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
        <translation>O servidor não informa a hora</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>Não testado: não há URL para testar</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh não funciona: o cliente Subversion dos servidores fala http, https e svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>Ofereça o repositório por https e informe essa URL</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// indica uma pasta de uma só máquina: cada nó teria a sua</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>Ofereça o repositório por https ou svn e informe essa URL</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>A URL do repositório não tem esquema</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>O Subversion não conhece %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>Informe uma URL que comece com http://, https:// ou svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>Isto não é uma URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>Informe a URL do seu repositório</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>A URL do repositório não indica um host</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>Esta é a URL do carbon.xml original, que não leva a lugar nenhum</translation>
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
        <translation>Remova-o: usuário e senha têm seus próprios lugares</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>Associação ao cluster (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>não é um arquivo, e sim uma pasta, um pipe ou um dispositivo</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>não pode ser colocado no lugar</translation>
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
        <source>1 node</source>
        <translation>1 nó</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 nós</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 erro</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 erros</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 aviso</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 avisos</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 dica</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 dicas</translation>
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
        <translation>Todos os papéis</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>Sem papel</translation>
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
        <translation>Sincr. HA</translation>
    </message>
    <message>
        <source>management</source>
        <translation>gerenciamento</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Páginas do Spark</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 banco de dados</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 bancos de dados</translation>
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
        <source>not tested</source>
        <translation>não testado</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>Use o padrão personalizado</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>“%1” não é compatível</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>O DAS Setup não é compatível com este produto.</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 não oferece o padrão %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>Seus guias descrevem outros padrões.</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>Use o padrão %1</translation>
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
        <translation>Indique a pasta ou o zip do pacote</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>O cluster não tem nós</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>Adicione os nós</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 é o único membro conhecido</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>Enquanto ele estiver parado, nenhum nó pode entrar.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>Adicione um segundo nó</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>Enquanto nenhum deles estiver ativo, nenhum nó pode entrar.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>Faça cada nó listar todos os outros</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>Os executores Spark de %1 leem esse arquivo sem o Secure Vault.</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>Permita que só a conta do servidor leia esse arquivo</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>Cada um dos %1 nós lista todos os outros</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>Cada novo nó altera um arquivo em todos eles. Os receptores, que iniciam primeiro, podem ser os únicos membros conhecidos: os outros ficam conhecidos por meio deles, desde que um receptor esteja ativo quando um nó inicia.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>Liste apenas os receptores</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>O cluster precisa de cada papel pelo menos uma vez.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>Dê a um nó o papel %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 não tem papel</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>Ele iniciaria e não faria nada.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>Escolha o que ele faz</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 tem vários papéis</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>Totalmente distribuído significa um papel por nó.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>Enquanto ele estiver parado, ninguém faz seu trabalho.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>Só um nó receptor</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>Se ele falhar, eventos são perdidos.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>Adicione um segundo receptor</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>%1 receptores; o modo HA conhece dois</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 e %2 executam o processador de eventos em modo HA. Nos outros ele fica em modo single; por isso, planos de tempo real publicam ali cada evento outra vez.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>Mantenha dois receptores ou não implante planos de tempo real</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 indexadores para %2 shards</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>Um indexador sem shard não tem nada a fazer. O número de shards não pode mudar após a primeira inicialização.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>Mantenha %1 indexadores ou aumente shardCount no analytics-config.xml do pacote do produto</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>A HA mínima tem dois nós; este plano, %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 não tem todos os quatro papéis</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>Na HA mínima, cada nó faz tudo.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>Dê a ele todos os quatro papéis</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>Dois nós correm risco de split-brain</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>Quando a rede entre eles falha, ambos ficam ativos e publicam cada evento duas vezes.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>Reinicie um deles após uma falha de rede</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 tem as portas do integrador</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>O pacote tem offset %1, para que seus dois servidores possam rodar em uma só máquina.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>Use o offset %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>O cluster não tem domínio</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>Os nós se encontram pelo nome dele.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>Use wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>O domínio “%1” contém espaços</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>É um nome de grupo e deve ser igual, espaço por espaço, em todos os nós.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>Remova os espaços</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>O banco de dados “%1” não tem nome</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>O armazenamento de eventos não tem banco de dados</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>O original é um arquivo em cada nó, que os outros não veem.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>“%1” não pode ser nome de banco de dados</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>Letras, algarismos, sublinhado, hífen e $, no máximo 64, dispensam aspas.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 e %2 são um só banco de dados, %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>Funciona, mas não será mais possível fazer backup, mover ou esvaziar cada um separadamente.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>Informe seu endereço ou nome de host</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>Informe apenas o host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>“%1” não é um host</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>Digite um nome de host ou um endereço IP, sem porta.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 é outra máquina em cada nó</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>Informe o endereço do servidor como os nós o veem</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 não é uma porta</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>As portas vão de 1 a 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>Toda fonte de dados se autentica com ele.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>As opções da URL contêm uma senha</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>Ela ficaria no plano, em cada diff e nos logs dos servidores.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Remova-a</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>As opções da URL começam com “%1”</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>O “?” da URL é adicionado automaticamente.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>As opções da URL contêm “&amp;amp;”</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>Os valores são escapados ao gravar; este seria escapado duas vezes.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>Use um &amp; simples</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>“%1” não é uma opção de URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>As opções são key=value, unidas por &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>Corrija-a ou remova-a</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 não é uma classe do Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>Ela é %1 e, a partir do Connector/J 8, %2.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>Ela é %1. O nome antigo ainda funciona e registra um aviso no log.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>Nenhuma fonte de dados abriria.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>“%1” não é um jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>O Connector/J costuma ser baixado em um arquivo compactado que contém o jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>Indique o próprio jar</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 não tem id</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>“%1” não pode ser um id</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>Use no máximo 64 letras, dígitos, pontos, sublinhados e hifens. Comece com uma letra ou um dígito.</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>Chame-o de %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>Dois nós se chamam %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>Os bundles teriam o mesmo nome.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>Chame o segundo de %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 não tem endereço</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>O Hazelcast o passa aos outros nós como caminho para este.</translation>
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
        <translation>Todo outro nó que recebe este endereço chama a si mesmo.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>Informe o endereço pelo qual os outros nós o alcançam</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 não é o endereço de um nó</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>Ele é passado aos outros nós como está e não leva a lugar nenhum.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>Informe o endereço do próprio nó</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>“%1” não é um endereço IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 não tem nome de host</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml pede o nome pelo qual pessoas e clientes alcançam o nó.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>Use o endereço dele</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 não tem nome de host de gerenciamento</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>É o nome do console de gerenciamento dele.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>Use o nome de host dele</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>“%1” não é um nome de host</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>Um nome de host tem letras, algarismos, hifens e pontos; sem esquema, porta ou sublinhado.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>Informe um nome de host</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 e %2 têm o nome de host %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 não tem diretório de instalação</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>Informe a pasta do pacote dele</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>O diretório de instalação “%1” não é um caminho absoluto</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>Os scripts e o link simbólico precisam do caminho completo.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1 e %2 têm o mesmo diretório de instalação em %3</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>Cada nó precisa de seu próprio pacote.</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>Dê a cada nó sua própria pasta</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 não tem banco de dados</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>Seu registro local, WSO2_CARBON_DB, precisa de um próprio.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 e %2 compartilham o banco de dados %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 usa como próprio o banco de dados compartilhado %2</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>Seu registro local se misturaria com o que todos os nós compartilham.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>O pacote do produto</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>O diretório de instalação de %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>O pacote do produto não pode ser usado</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>O pacote do produto é %1, mas o plano é para %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>Os arquivos de uma versão diferem dos das outras.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>Planeje para %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>Falta %1 no pacote do produto</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>Os nós precisam dele alterado.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>Use o pacote como foi baixado</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>Ele contém %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>Falta nele %1.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>O diretório de instalação de %1 não é um pacote de %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>Descompacte o pacote do produto ali</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>Use um pacote que nunca foi executado ou exclua o arquivo</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 e %2 têm o mesmo id de nó</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 tem um servidor em execução: processo %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>Um servidor só lê seus arquivos na inicialização.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>Pare-o antes que seus arquivos mudem</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 já foi iniciado: contém um wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>Pode conter dados dessa execução.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>Use um pacote que nunca foi executado</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 tem um hazelcast.xml, que prevalece sobre os membros deste plano</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>O servidor o lê em vez das configurações de rede de axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Remova %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: %2 também é carregado e não é XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: %2 também é carregado e define %3 outra vez</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>O servidor lê todos os *-datasources.xml dessa pasta e, após um erro desses, mais nenhuma fonte de dados.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>Remova-o ou renomeie-o de modo que não termine em -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>contém uma pasta das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>O pacote do produto já foi configurado antes: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>Todos os nós receberiam estas configurações, a menos que o plano as altere.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>Sem ele o servidor inicia, registra um erro no log e não sincroniza nada.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>Escolha uma porta livre</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>Use a porta %1 para %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>Coloque os nós em máquinas diferentes</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>Use o offset %1 para %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 e %2 compartilham %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>O Hazelcast moveria um deles para a próxima porta livre, onde os outros nós não o procuram.</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>O offset de portas %1 não é válido</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>Um offset é 0 ou maior.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>Ele moveria uma porta para %1; a última é 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 abre %2 duas vezes</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>Dois de seus serviços querem essa porta.</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 e %2 abrem ambos %3</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>A porta do cluster precisa de um número que nenhum outro serviço da máquina tenha; o offset não a move.</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>Eles se encontram em %1. O segundo a iniciar falha. Nós em uma mesma máquina precisam de offsets diferentes.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>nó %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>O Spark espera por todos os seus masters; assim, nunca iniciaria.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>O Spark precisa de pelo menos um master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>Nenhum master do Spark em espera</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>Há analisadores suficientes para dois.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>“%1” não é um caminho absoluto</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>O link deve estar no mesmo lugar em todos os analisadores.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>Os diretórios de instalação dos analisadores diferem</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>O Spark roda com um só caminho em toda parte: um link simbólico para cada diretório de instalação.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 é um diretório de instalação</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>Um link não pode ficar onde está seu destino.</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 e %2 compartilham um link em %3</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>Ele aponta só para um diretório de instalação; os executores dos dois nós rodam a partir dele.</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>Coloque os analisadores em máquinas diferentes</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>O quórum do ZooKeeper está vazio</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>O HBase é encontrado por meio dele; sem ele, cada nó pergunta a si mesmo.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>Informe os hosts do ZooKeeper</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>Informe apenas nomes de host</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>O quórum lista hosts; a porta deles é um valor à parte.</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>O quórum indica um host duas vezes</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>Indique-o uma vez</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>Um quórum de %1 é par</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>Ele não suporta mais falhas do que um de %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>Verifique se falta um host</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>Use 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>Informe host:port</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>Use %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>“%1” não é host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>Informe hdfs://host:port do NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>O HDFS não tem endereço</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 mantém ali seus dados de índice.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>Informe hdfs://host:port</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>Use hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>“%1” não é hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>O HDFS não é usado</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 mantém os dados de índice em seus próprios discos.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>Deixe-o de fora</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Todos os nós devem resolver todos os hosts do Hadoop, por DNS ou pelo arquivo hosts.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>Ela quebraria o arquivo hosts.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>Remova a linha</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>A primeira linha prevaleceria.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>Remova a segunda linha</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>“%1” não é um endereço IPv4</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>Consta como endereço de %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>Informe o endereço do host</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>Cada nó que consultasse o nome perguntaria a si mesmo.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>Informe o endereço como os nós o veem</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>Nada sincroniza os nós</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>O que você implanta em um nó não chega aos outros.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>Implante cada aplicação em todos os nós ou use o Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>O repositório não tem URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Informe a URL de um repositório Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>Ela começa com http://, https:// ou svn://.</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>Ponha http:// antes dela</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh não funciona aqui</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>O cliente Subversion dos servidores fala http, https e svn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>A URL do repositório é um valor fictício</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>Ela vem de um guia ou do pacote do produto e não leva a lugar nenhum.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>Usuário e senha têm seus próprios lugares; aqui apareceriam em logs e diffs.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>O repositório não tem usuário</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>Nenhum nó faz commit</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>Exatamente um nó faz commit. O usual é escolher um receptor.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>Nenhum nó se chama %1</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>Assim, nenhum faria commit.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 faz commit e não é receptor</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>Os receptores iniciam primeiro; por isso, é melhor que o nó que faz commit seja um deles.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Nenhum cliente Subversion foi indicado</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>“%1” contém ${</translation>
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
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>“%1” contém @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>A distribuição com o Ansible põe senhas onde isso aparece.</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>Informe outro valor</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>Um valor contém quebra de linha, caractere de controle ou marca de direção</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>Ele não pode ser gravado em uma só linha de um arquivo ou apareceria como outra coisa.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>“%1” tem espaços em volta</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>Os servidores os tomam como parte do valor.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>Remova-os</translation>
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
        <translation>master do Spark</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>O conjunto de caracteres do banco de dados ocupa mais bytes do que um índice pode ter</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>Exclua-o, crie-o com CHARACTER SET latin1 e execute novamente o script do pacote</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>O script para MySQL 5.6 foi executado em um servidor mais novo</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>Exclua o banco de dados, crie-o novamente e execute o script como diz o runbook, sem -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>Aumente max_connections: cada nó abre cerca de 50 para cada banco de dados</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>Uma opção da URL JDBC foi tomada como nome do banco de dados: falta o “?”</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>Um banco de dados não existe</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>Crie-o: das-setup databases mostra o SQL</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>Uma instrução de um script de banco de dados falhou</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>Leia a causa logo abaixo; um script interrompido precisa de um banco de dados vazio</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>Não foi possível criar as tabelas de um banco de dados</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>Execute o script do pacote manualmente em um banco de dados vazio, como diz o runbook</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>O provedor de uma fonte de dados não está ativado</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>Tire do comentário a linha do provedor em analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>Um arquivo de fontes de dados não é bem-formado, muitas vezes por um &amp; sem escape em uma URL; nenhuma de suas fontes de dados está disponível</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>Escreva &amp;amp; no arquivo que a linha indica</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>Duas fontes de dados têm o mesmo nome</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>Remova a segunda, que costuma ser uma cópia de um *-datasources.xml ao lado do original</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>Não foi possível carregar o provedor de uma fonte de dados</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>Compare a classe do provedor no arquivo com a do arquivo original</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>Não foi possível configurar as fontes de dados de um arquivo</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>Leia o motivo no fim da linha</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>O HDFS estava em modo seguro quando o nó iniciou</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>Espere até que o NameNode saia dele e inicie o nó novamente</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>O banco de dados se identifica com um nome que o armazenamento não conhece</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>Use o MySQL Connector/J: o do MariaDB informa outro nome de produto</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>Não foi possível conectar ao banco de dados de um armazenamento</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>A fonte de dados do HBase não está definida como o armazenamento espera</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>Compare-a com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>Não é possível alcançar o HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>A fonte de dados do HDFS não está definida como o sistema de arquivos espera</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>Não é possível alcançar o HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>Não foi possível criar um armazenamento de registros</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>Compare analytics-config.xml com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml indica um armazenamento primário que não existe</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>Um armazenamento de registros indica uma fonte de dados que não existe</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>Compare os nomes em analytics-config.xml e analytics-datasources.xml</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>Os armazenamentos não estão ativos; o servidor inicia mesmo assim, sem eles</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>Leia o motivo no fim da linha e inicie o nó novamente</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml indica uma fonte de dados que não existe</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>Compare registry.xml com master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>Nenhuma fonte de dados tem o nome JNDI que registry.xml pede</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml monta uma instância duas vezes</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>Remova a segunda</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>Uma montagem de uma inicialização anterior, ou um recurso, causa conflito no banco de dados do próprio nó</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>Remova o que está nesse caminho no banco de dados do próprio nó ou comece com um vazio</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>Uma montagem não indica nenhuma instância e é ignorada</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>Compare registry.xml com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>O armazenamento de usuários não está ativo, e muita coisa não inicia sem ele</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>Verifique o banco de dados de usuários, sua conta, suas tabelas e o driver</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>Os outros nós recebem 127.0.0.1 como endereço deste</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml indica um esquema de associação que não existe</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>Defina membershipScheme como wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>Não foi possível configurar o clustering</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>Leia a causa logo abaixo</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>Restaram poucos nós; por isso, o nó se desligou</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>Inicie os nós que faltam ou reduza o quórum estático</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>Não foi possível concluir a inicialização</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>O servidor não subiu</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>O DAS 3.0.1 registra isto ao iniciar com -Dsetup; não causa dano</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Nada a fazer</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>Pare o que a ocupa ou dê ao nó outro offset de portas</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>A porta JMX está ocupada</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>A porta de eventos Thrift está ocupada</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>A porta de eventos binários está ocupada</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>A porta de sincronização de eventos está ocupada ou seu endereço não é deste nó</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>Compare eventSync em event-processor.xml com o endereço do nó</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>A porta de gerenciamento de HA está ocupada ou seu endereço não é deste nó</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>Compare management em event-processor.xml com o endereço do nó</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>Uma porta está ocupada</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml não ativa nenhum modo</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml dá ao outro nó um endereço que não leva a lugar nenhum</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>Defina os nomes de host de eventSync, management e presentation como o endereço do nó</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>O nó passivo não recebeu o estado do ativo</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>Abra a porta de gerenciamento de HA entre os dois e inicie o nó passivo novamente</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>A porta de sincronização de eventos do outro nó não respondeu; esperado enquanto esse nó está parado</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>Se ele está ativo, abra a porta entre os dois</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>Esta versão não conhece o valor de carbon.spark.master</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>Defina-o como local no DAS 3.0.x e como carbon em versões posteriores</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>O Spark deve usar o clustering, que está desativado</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>Ative o clustering em axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>O link simbólico indicado ao Spark não existe</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>Crie o link para o diretório de instalação em todos os nós, no mesmo caminho</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>Nenhum analisador executa um master do Spark</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>Inicie os analisadores novamente</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>O Spark não subiu</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>Um script deveria ser executado em um nó que não é analisador</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>Execute-o em um analisador; compare a linha de inicialização deste nó com o runbook</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>Esta versão só forma seu próprio cluster Spark com “local”</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>Defina carbon.spark.master como local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>“local” ainda funciona nesta versão, mas o pretendido é “carbon”</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>Defina carbon.spark.master como carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Um script tentou ser executado antes de o cluster Spark estar ativo</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Se continuar assim: inicie tantos analisadores quantos carbon.spark.master.count indica</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Um worker do Spark foi perdido</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>Verifique se esse analisador está em execução e a memória dele</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>Não foi possível alcançar um indexador</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>Verifique se todos os indexadores estão em execução e no cluster</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>Outro nó também faz commit</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>Defina AutoCommit como true em apenas um nó</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>Coloque os jars SVNKit e Trilead no lugar e inicie novamente</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>O sincronizador de implantação não tem uma URL utilizável</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>Compare DeploymentSynchronizer em carbon.xml com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Não foi possível criar a pasta no repositório Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Não foi possível obter artefatos do Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Não foi possível fazer commit de artefatos no Subversion</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>O sincronizador de implantação não iniciou</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>Uma execução do sincronizador de implantação falhou</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Arquivos que o Subversion não conhece causam conflito</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>Se persistir: mova deployment/server para outro lugar e inicie novamente</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>o log não pode ser lido: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>o log não é um arquivo: é um pipe ou um dispositivo</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>Sem log: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>O log não contém nenhuma linha de um servidor</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>Inicie o nó ou indique seu wso2carbon.log com --logs %1=FILE</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>Mantenha ao lado dele o wso2carbon.log.YYYY-MM-DD anterior</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>A inicialização espera por %1 servidores do tipo de tarefa %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>A inicialização espera por %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>Procure o primeiro erro acima desta linha</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>A inicialização não terminou</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>O servidor foi parado</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>O clustering está desativado</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>O Hazelcast é configurado por %1; por isso, axis2.xml não vale</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>Remova hazelcast.xml ou -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>O esquema de associação é %1, e não wka: a lista de membros não é usada</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>O domínio do cluster é %1, e não %2: é um cluster à parte</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>O Hazelcast escuta na porta %1, e não na %2, onde os outros o procuram</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>A porta %1 estava ocupada ou axis2.xml difere: libere a porta, compare com das-setup diff e inicie novamente</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>O Hazelcast diz aos outros que encontrem este nó em %1, e não em %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>Se ambos estão em execução, a rede entre eles caiu: abra a porta do cluster nos dois sentidos e inicie um deles novamente</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>Nenhum log o mostra no mesmo cluster que %1</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>Compare domínio, endereços e membros (das-setup diff) e abra a porta do cluster nos dois sentidos</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 está no cluster, mas não é um nó do plano</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>Adicione-o ao plano ou dê a ele outro domínio; um nó do plano pode ter um endereço diferente do planejado</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>É coordenador, e %1 também: há mais de um cluster</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>Compare domínio e membros, abra a porta do cluster nos dois sentidos e inicie novamente o cluster menor</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>Indica %1 como líder do grupo do serviço de dados, diferente de %2: há mais de um cluster</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>Compare os arquivos do nó com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 não existe</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>O Spark roda isolado neste nó</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Um analisador em que o Spark não iniciou</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>Compare a linha de inicialização dele com o runbook e procure erros acima</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>O Spark não é utilizável: nenhum analisador iniciou um cliente; %1 de %2 masters ativos</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>Inicie tantos analisadores quantos carbon.spark.master.count indica, em um só cluster</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>Um master do Spark está em execução em um nó que não é analisador</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>Inicie-o com a linha de inicialização do runbook</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>Ele indexa, mas não é indexador</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>Um indexador que não indexa</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>Os eventos são processados em modo single: cada receptor publica todos os resultados</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>Não se tornou membro ativo nem passivo do processamento de eventos em modo HA</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>Compare event-processor.xml com o plano (das-setup diff) e procure erros acima</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>É o membro ativo, e %1 também: os resultados são publicados duas vezes</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>Reúna os dois em um só cluster e inicie um deles novamente</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>Nenhuma linha mostra que os armazenamentos estão ativos</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>Procure erros acima; um armazenamento com falha não impede a inicialização</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>Nenhum registro compartilhado está montado</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>Faz commit de artefatos, o que só cabe a %1</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>um nó com AutoCommit</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n vez)</numerusform>
            <numerusform> (%n vezes)</numerusform>
        </translation>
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
        <translation>ZooKeeper do HBase</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>Grava inventário, variáveis e playbooks que distribuem os bundles; não pede senha</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>O README.md na pasta diz o que preencher e o que executar.</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>A pasta onde gravar; é criada se não existir</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>Grava nos diretórios de instalação do plano: em todos ou em nenhum</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>O que havia é guardado em das-setup-backup de cada diretório de instalação. Um plano em que `das-setup check` encontra um erro é recusado.</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>Somente este nó</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>Grava mesmo que haja um servidor em execução em um diretório de instalação</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>Grava um zip para cada nó e uma pasta para todo o cluster</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>Os zips contêm senhas; por isso, só você pode lê-los. Em cada um, das-setup/README.md diz ao administrador do nó o que fazer, e cluster/RUNBOOK.md diz como colocar o cluster em operação.</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>Põe o pacote completo em cada zip; “source” do plano deve ser um zip</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>Uma linha para cada problema: gravidade, regra, lugar no plano, o que está errado, o que fazer. Código de saída 1: há um erro.</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>não reconhecido aqui: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 recebe um só valor</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>Veja `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>O arquivo do plano</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>Arquivo JSON com as senhas; só o dono dele pode ter permissão de leitura</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>Imprime o SQL que cria os bancos de dados ou cria os que faltam</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>Desenha o cluster como arquivo SVG</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>O arquivo SVG a gravar</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>Mostra o que mudaria, como diff unificado</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>Do que apply gravou: o original comparado ao gravado, e o gravado ao que há agora; código de saída 1 se um arquivo foi editado depois</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (padrão: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>Imprime esta ajuda</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Uso: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Por exemplo:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>A ordem habitual:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>um plano inicial; edite-o</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>o que há de errado nele</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>se os serviços respondem</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>cada linha que mudaria</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>um zip para cada nó</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>se eles formam um só cluster</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>A senha da conta %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>Ambiente:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>As senhas são obtidas do arquivo de --secrets, do ambiente ou do chaveiro do ambiente gráfico; em um terminal, elas são solicitadas.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Códigos de saída:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>concluído; nada encontrado</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>a resposta é não: um erro encontrado, um teste que falhou, uma diferença</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>a chamada ou o plano está errado; nada foi tocado</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>a leitura ou a gravação falhou; o que havia continua lá</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>Configura um cluster do WSO2 DAS ou do EI Analytics a partir de um só arquivo de plano: verifica-o, mostra cada linha que vai mudar e grava um bundle para cada nó.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Opções:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>Imprime a versão</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>Mais: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>Argumentos:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>Lê diretórios de instalação configurados de volta para um plano e diz onde eles divergem</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>O que a maioria dos diretórios de instalação diz vai para o plano. Nenhuma senha é lida. Código de saída 1: há um erro.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>Grava o plano neste arquivo</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>Segundos que cada destino pode levar</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>Lista os produtos compatíveis</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>Uma linha para cada um: o id que um plano indica como produto e o título.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>Comprova todos os perfis: fatos conhecidos, caminhos válidos, ids únicos</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>Restaura os arquivos como estavam antes da última implantação</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>Código de saída 1: um arquivo foi editado depois; a diferença é impressa e nada foi alterado.</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>Os diretórios de instalação</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>Apenas lista os backups dos diretórios de instalação</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>Substitui arquivos que foram editados depois; eles são guardados no backup</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>Imprime um plano completo como ponto de partida</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>Depois ponha nele seus próprios hosts, endereços e nomes.</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed, minimum-ha ou custom; por padrão, o primeiro do produto</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>Um id listado por `das-setup products`</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>Grava nesta pasta o plano e um pequeno pacote de exemplo com que ele funciona</translation>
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
        <translation>Não existe a página %1. Páginas: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>não foi possível gravar a saída até o fim</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: o que havia antes está guardado aqui</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>Indique qual é: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>O produto, se os diretórios de instalação não o indicarem; um id de `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>uma chave não é conhecida; use %1 e %2</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>está danificado: não indica nenhum dos arquivos que foram guardados</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>não pode ser lido; execute isto como o dono dele ou como root</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>outro das-setup, processo %1 em %2, está gravando neste diretório de instalação; tente novamente quando ele terminar. Se esse processo não existir, remova %3</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>está danificado; nada foi colocado no lugar</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 ou mais novo</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>Colocar cada bundle no seu nó</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>Criptografar as senhas</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>Iniciar o receptor</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>Iniciar os receptores</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>Iniciar o analisador</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>Iniciar os analisadores</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>Iniciar o indexador</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>Iniciar os indexadores</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>Iniciar o dashboard</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>Iniciar os dashboards</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>Iniciar %1</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>Iniciar %1 e os nós do mesmo tipo</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>Quando todos os anteriores registrarem “WSO2 Carbon started in” no log.</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>%1 primeiro: ele cria a pasta no Subversion.</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>Não espere entre um e outro.</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>Criar os bancos de dados</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>Adicionar os nomes de host</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>é %1, e não %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 é baseado no Stream Processor: a partir da versão %2, seu analytics não tem nenhum dos arquivos do Data Analytics Server</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>“%1” não é o Data Analytics Server nem um produto que o contenha</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>este pacote não informa a sua versão; pode ser %1</translation>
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
        <translation>%1 não fala HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>Examine os logs do HBase</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>O DAS se autentica no HBase sem ele</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 ainda não atende: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>Examine o log dele: o HBase espera enquanto o HDFS está em modo seguro</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>Os servidores do HBase são conhecidos pelo nome: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>Inicie-o: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>O plano diz %1. O DAS encontra o master pelo ZooKeeper; só ports.csv e a fonte de dados indicam o do plano</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>Examine o log do master: ele espera enquanto o HDFS está em modo seguro</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>Inicie-os. Se já estiverem em execução: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>O HBase ainda está iniciando: ninguém serve o catálogo dele</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 region server atende</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 region servers atendem</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>O HBase exige Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>O DAS se autentica no HBase sem ele: use um HBase cujo hbase.security.authentication seja simple</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>Adicione a propriedade zookeeper.znode.parent à fonte de dados WSO2_ANALYTICS_RS_DB_HBASE do pacote do produto; o HBase fica como está</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>não é o endereço de um servidor do HBase</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>Se for um nameservice de HA, indique o NameNode ativo como host:port; o DAS para em um failover</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>O NameNode não informa quem pode gravar</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 pode gravar em %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>Só %1 pode gravar em %2, onde o DAS mantém seus índices</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>Execute o DAS como %1 em todos os nós ou com HADOOP_USER_NAME=%1</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>Como %1, sendo ACCOUNT a conta do DAS em todos os nós: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>Não testado: as páginas web do NameNode não os indicam</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>Aceitam conexões: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>Abra o firewall. Um DataNode que se conectou como 127.0.0.1 tem o próprio nome ao lado desse endereço no arquivo hosts: corrija o arquivo e inicie o DataNode novamente</translation>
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
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>Use o MySQL Connector/J 5.1.49, que também serve para o MariaDB</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>O MariaDB Connector/J exige parâmetros de URL</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>Adicione %1 às opções da URL ou use o MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>O MariaDB Connector/J funciona</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Use o Connector/J %1 ou mais novo</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>Adicione useSSL=false às opções da URL ou use o Connector/J %1 ou mais novo</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 não abre com todas as versões do Connector/J</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 não oferece nenhuma versão de TLS que o Java aceite desde a 8u291</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>O driver recusa %1 sem criptografia até que alguém tenha se autenticado</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>Adicione allowPublicKeyRetrieval=true às opções da URL</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>O servidor oferece criptografia; o Connector/J 5.1 só a usa se as opções da URL pedirem</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Use o Connector/J 5.1.49 e, nas opções da URL, useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 em vez de useSSL=false</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 está em %2, que é largo demais: suas tabelas falham com o erro %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 contém só uma parte de suas tabelas: um script ou -Dsetup foi interrompido</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>Exclua %1 e crie-o novamente antes de executar o script dele</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>Os nomes de usuário só mantêm letras latinas. Para outras, antes que o banco de dados tenha tabelas: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>Os nomes de usuário só mantêm letras latinas: adicione characterEncoding=UTF-8 às opções da URL</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>Ainda não há nenhum banco de dados; os criados pelo das-setup recebem o conjunto de caracteres adequado</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>O repositório já contém arquivos: um novo nó perde suas próprias pastas de mesmo nome</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>Use uma pasta vazia para um novo cluster</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>, ou crie para ele a que falta: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>Os nós o aceitam mesmo assim; este teste, não. Para testar o resto, faça esta máquina confiar no emissor dele</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: o cliente dos produtos requer a 1.7 ou mais nova</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>Todos os nós o compartilham; por isso, ele deve estar no %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 não contém driver do MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>O manifesto dele indica outra biblioteca.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 não é um bundle OSGi: os servidores o ignoram</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>Com %1, eventos grandes se perdem</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>Com %1, nenhum evento pode ser armazenado</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>O Connector/J 5.1 falha quando o analytics grava seus registros; o 8, não.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>Remova a opção</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Ele precisa do Java 17, e estes servidores rodam no 7 ou no 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>O analytics não encontra configurações para o banco de dados que este driver informa.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>Use o MySQL Connector/J, que também serve para o MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>O analytics não encontra configurações para o banco de dados que este driver informa por si só. O MySQL Connector/J também serve para o MariaDB.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Adicione %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>A partir do Connector/J 8, a classe do driver tem outro nome</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>O caminho do diretório de instalação de %1 contém um espaço</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>O script de inicialização do servidor não inicia nada ali e não avisa.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>Descompacte o pacote em uma pasta sem espaços</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>Os indexadores tratam nós com o mesmo ID como um só.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>O pacote do produto já foi iniciado: seu id de nó, %1, seria o de todos os nós</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>Exclua %1 no diretório de instalação de %2 antes que ele inicie</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 não tem driver do %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>Não há jar %1 em %2, onde esta versão procura. Sem ele nenhuma fonte de dados abre.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>Os eventos estão no %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>o log é de vários contêineres, entre eles %1: salve o de cada um separadamente</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>O Spark escuta em %1, um endereço da máquina diferente de %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>Inicie o nó com SPARK_LOCAL_IP=%1 antes da linha de inicialização</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>Esta versão usa a interface de rede criada por último, como docker0: remova-a</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>este pacote é %1, mas o plano é para %2; escolha o outro pacote ou o outro produto</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>a entrada “%1” está danificada: %2; baixe o pacote novamente</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>Um disco do nó está cheio</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>Um servidor encerrado à força deixou seu bloqueio em um índice, que não é mais gravado desde então</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>Uma tabela não existe: o script do banco de dados não foi executado</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>Adicione allowPublicKeyRetrieval=true às opções da URL JDBC</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>Todas as conexões do pool de uma fonte de dados estão em uso</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>Ao iniciar com -Dsetup, isto é registrado antes da criação das tabelas; não causa dano</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>Verifique se os DataNodes estão em execução, se foram registrados com endereços que os outros alcançam e se a porta deles está aberta</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>Compare rdbms-config.xml com o do pacote: uma cópia mais antiga foi colocada em um pacote mais novo</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>Corrija esse nome no arquivo hosts; o DAS 3.1.0 e versões posteriores também aceitam SPARK_LOCAL_IP=ADDRESS antes da linha de inicialização</translation>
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
        <translation>O HDFS não deixa a conta deste servidor gravar</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>Libere espaço e inicie o servidor novamente</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>Crie a pasta /_data e atribua-a a essa conta; todos os nós rodam com uma só conta ou com um só HADOOP_USER_NAME</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>O MySQL 8 autentica uma conta com uma chave que o driver não tem permissão de pedir</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>Indique o NameNode ativo no plano, grave os arquivos novamente e reinicie o nó</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>Não é possível alcançar nenhum DataNode do HDFS a partir deste nó</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>Nada a fazer, a menos que continue</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>Aumente maxActive da fonte de dados e, com ele, max_connections do banco de dados</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>Aumente o limite (nofile) desta conta e inicie o servidor novamente</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>Execute o script do pacote nesse banco de dados, como diz o runbook</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>O Spark não consegue gravar sua própria tabela: faltam recordMergeQuery e recordInsertQuery na seção de rdbms-config.xml em vigor</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>O Spark usa o endereço a que leva o nome da máquina, e a máquina não o tem</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>Pare o nó, exclua o write.lock que a linha indica e inicie-o novamente</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>O NameNode do plano não é o ativo</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>A conta do servidor não pode abrir tantos arquivos quanto precisa</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>O servidor ficou sem memória, e parte dele pode ter parado</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>As tabelas dos armazenamentos não cabem em um banco de dados em utf8 ou utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>Este nó ainda conta com um membro que já saiu; por isso, seus scripts falham</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>Espere até que ele sirva as tabelas, o que não faz enquanto o HDFS está em modo seguro; depois inicie o nó novamente</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 é necessária: informe-a com --secrets FILE ou no terminal, quando solicitada</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>o master externo do Spark</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. Se ficar como está, o diretório de instalação continua como agora.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>Aplique o plano ou deixe o diretório de instalação como está</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>todos (%1)</translation>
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
        <translation>Nos outros nós, fica em um servidor. Funciona, mas se perde junto com o nó.</translation>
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
        <translation>A primeira montagem está na linha %1. O registro não inicia então.</translation>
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
        <translation>deve indicar pelo menos um</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>“%1” não é um nome válido; use letras, algarismos, - e _</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 não é conhecida; este programa lê versões até a %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>O banco de dados “%1” é um arquivo de cada nó</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>Coloque-o no servidor</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>O servidor %1 não tem host</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>Os nós estão em várias máquinas e compartilham um só servidor %1.</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>O servidor %1 não tem usuário</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>Nenhum jar do %1 foi indicado</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>Os pacotes não contêm driver do %1. Sem ele nenhuma fonte de dados abre.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>O servidor %1 não tem serviço</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>Uma URL indica um serviço ou um SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>Digite o nome do serviço ou o SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>Use endereços IP para todos os nós, ou nomes DNS para todos.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>o serviço</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>Gravar mesmo assim?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>Conecta-se aos bancos de dados, ZooKeeper/HBase, HDFS, SVN e aos hosts indicados; não altera nada</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>Só estes, separados por vírgulas: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>nada foi alterado; --yes responde à pergunta</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Enter: como está lá)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>Indicar o servidor de e-mail dos alertas</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>Em cada receptor, em %1, se os alertas devem sair por e-mail: o mesmo em todos, pois qualquer um pode passar a ser o que os envia.</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>Fazer o API Manager enviar seus eventos</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>Em cada nó do API Manager, em repository/conf/api-manager.xml: em &lt;Analytics&gt;, no lugar dos elementos com estes nomes. A conta é o administrador do próprio API Manager, que os nós de analytics devem conhecer com a mesma senha.</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>Fazer o API Manager ler as estatísticas</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>Em cada nó do API Manager, em repository/conf/datasources/master-datasources.xml: no lugar da fonte de dados com esse nome, com a senha do banco de dados. Depois, inicie o API Manager novamente.</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Fazer o Identity Server enviar seus eventos</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Em cada nó do Identity Server, em repository/deployment/server/eventpublishers: em IsAnalytics-Publisher-wso2event-AuthenticationData.xml e IsAnalytics-Publisher-wso2event-SessionData.xml, no lugar da propriedade com esse nome. O usuário e a senha neles são os de uma conta dos nós de analytics, admin de fábrica.</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Fazer o Identity Server informar logins e sessões</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Em cada nó do Identity Server, em repository/conf/identity/identity.xml: no lugar dos listeners com estes nomes. Depois, inicie o Identity Server novamente.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>Fazer o ESB enviar seus eventos</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Em cada nó do ESB, em repository/deployment/server/eventpublishers: em MessageFlowConfigurationPublisher.xml e MessageFlowStatisticsPublisher.xml, no lugar da propriedade com esse nome. O usuário e a senha neles são os de uma conta dos nós de analytics, admin de fábrica.</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>Fazer o ESB coletar estatísticas</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>Em cada nó do ESB, em repository/conf/synapse.properties: no lugar da linha com esse nome. Depois, inicie o ESB novamente.</translation>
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
        <translation>Locais de endereços IP</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>os locais de endereços IP</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 foi interrompido: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>O plano não indica nenhum servidor %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>tabelas: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>estão vazios</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>Faltam %1 de %2 bancos de dados, e %3 não pode criá-los: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>A conta e os bancos de dados não foram testados</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>Instale o Java aqui e escolha o jar do driver no plano</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 aceita conexões</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 precisa de um Java mais novo que o desta máquina</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>Escolha um driver para o Java dos nós</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 não abre %2 como %3: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>Os servidores usarão o mesmo driver, a mesma URL e a mesma conta: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 não abre %2 em %3</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 abre todas as fontes de dados: %2 %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>As opções da URL desativam a criptografia</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>Indique o certificado da autoridade dele com sslrootcert nas opções da URL ou defina sslmode=require</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 pode entrar</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 começou a autenticação de %2 e depois parou de responder: não terminou em %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>Verifique a carga do servidor e o que há entre esta máquina e o servidor ou dê mais tempo ao teste</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>o mesmo ou pior com %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>No banco de dados %1, como dono dele: </translation>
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
        <translation>%1 não pode ler nem gravar %2 das %3 tabelas de %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>Peça a um administrador que execute o SQL de das-setup databases ou ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>Nomes de usuários perdem letras em %1</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>Antes que tenham tabelas, crie-os novamente com ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>Ainda não existe nenhum banco de dados</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>Indique o servidor primário, não um em espera; ou adicione targetServerType=primary às opções da URL, e o driver o encontra</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>O PostgreSQL %1 não conhece ON CONFLICT, com que o Spark e o armazenamento de eventos atualizam tabelas</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>Use o PostgreSQL 9.5 ou mais novo</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>Um servidor em espera, que o driver ignora</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>Defina max_connections como %1 em postgresql.conf e reinicie o servidor</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>Use o PostgreSQL JDBC 42.2.29 com Java 8 nos nós. Com Java 7, nenhum driver serve: nesse caso, SET password_encryption = &apos;md5&apos;, dê à conta a senha dela novamente e ponha md5 em pg_hba.conf</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>Qualquer driver se autentica aqui</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>A conta tem uma senha SCRAM, que nem todo driver conhece</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 não conhece senhas SCRAM, e a conta tem uma</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 se autentica com a senha SCRAM da conta</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>Precisa de Java 8 nos nós</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 é um papel que não se autentica</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>Peça a um administrador que execute ALTER ROLE ... LOGIN para ele</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 não deixa %1 entrar a partir desta máquina</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>Adicione a pg_hba.conf os endereços de todos os nós e, para o teste, o desta máquina, e recarregue o servidor. O servidor diz: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>Aumente max_connections ou o limite da conta ou do banco de dados. O servidor diz: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 não aceita ninguém agora: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>Espere até que tenha iniciado e teste de novo</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>Peça a um administrador que o faça ou que conceda a permissão</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>Indique o servidor primário, não um em espera</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 não conhece a conta: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>Peça a um administrador que a crie primeiro: CREATE ROLE ... LOGIN PASSWORD ...</translation>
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
        <translation>Ative ssl no servidor ou defina sslmode=prefer nas opções da URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>Não foi possível criar uma conexão criptografada com %1: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>Verifique o certificado do servidor e ssl_min_protocol_version</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 quer a senha de %2 legível para qualquer um no caminho; ela não foi enviada</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>Ponha scram-sha-256 ou md5 no lugar de password em pg_hba.conf ou ative ssl no servidor</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>Consulte o log de erros do servidor</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>Verifique ambos e se o servidor aceita logins próprios além dos do Windows</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>Torne-a membro de db_owner nele</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>Peça a um administrador que execute o SQL de das-setup databases</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>As contas podem criar tabelas em todos os bancos de dados</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Precisa do Java, e do jar do driver no plano</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>O Ansible terminou sem dizer nada</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>Em %1, as senhas em %2 ficam em texto simples</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>O API Manager e todos os nós o compartilham; por isso, ele deve estar no %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>O registro de configuração dos nós vai para /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>O produto cujos eventos chegam aqui mantém ali o seu: em um mesmo banco de dados, cada um alteraria o do outro.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 e %2 enviariam e-mails de maneiras diferentes</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>O receptor ativo envia os alertas, e qualquer um pode passar a ser esse.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>Escreva o mesmo servidor de e-mail no output-event-adapters.xml de ambos</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>Exclua-o e crie-o com CHARACTER SET latin1: as tabelas dele aparecem minutos depois</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>Procure acima um erro das fontes de dados e compare stats-datasources.xml com o plano: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>O banco de dados das estatísticas do API Manager não está em latin1; por isso, as tabelas dele não podem ser criadas</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Os scripts do Spark não encontram banco de dados para as estatísticas do API Manager</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 é necessária, pois %2 se autentica com ela: informe-a na página Bancos de dados ou com --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>Com --create: executar também os scripts do pacote nos bancos de dados sem tabelas</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>Grava uma página sobre o cluster, para entregar</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>Contém o desenho, os nós com endereços e portas, os bancos de dados e os serviços, e o que foi gravado nos diretórios de instalação desta máquina e quando. Não contém nenhuma senha.</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>O arquivo HTML a gravar</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>O SSH ainda não conhece %n host. Confiar nele?</numerusform>
            <numerusform>O SSH ainda não conhece %n hosts. Confiar neles?</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>Restaurar o que a última distribuição alterou? Os servidores que ela iniciou param, e os que já estavam em execução reiniciam com os arquivos antigos.</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>nada foi alterado; --new-keys confia nos hosts novos</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>Só verificar os nós e dizer o que seria feito em cada um, nesta ordem</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>Só verificar a partir de cada nó se ele está pronto: Java, espaço, relógio, nomes, portas, limites, e se alcança os outros e todos os serviços</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>Os bancos de dados e as tabelas já existem: não criá-los antes da primeira inicialização</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>Confiar, sem perguntar, nos hosts que o SSH ainda não conhece; uma chave alterada é sempre recusada</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>Uma vez, na pasta cluster, onde estiverem o cliente do %1 e algum diretório de instalação. Também cria as tabelas e pede a senha uma só vez.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>Isto torna cada servidor um serviço do systemd. A partir da próxima inicialização, systemctl o inicia e o para.</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>Nesse momento não há ninguém para informar a senha da keystore: guarde-a em um arquivo password-persist.</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>Fazer os servidores voltarem após uma reinicialização da máquina</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>A cada receptor, um por vez</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>Ao primeiro que responder</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>Enviar eventos</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>A URL de receptor de um publicador de eventos, ou do DataPublisher de um programa próprio, conforme o protocolo. Uma conta dos nós a acompanha.</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>Colocar o nginx na frente dos dashboards</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>Ou o HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>Outra pessoa está criando as tabelas dele; tente de novo quando isso terminar</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>Ele pode conter só parte das tabelas: exclua-o, e ele será criado novamente</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 não tem ali um esquema que aceite as suas tabelas</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>foram criadas as tabelas de %n banco de dados</numerusform>
            <numerusform>foram criadas as tabelas de %n bancos de dados</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>os bancos de dados e as tabelas estão sendo criados</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 sairia do cluster: muda o nome do cluster, ou a forma como os membros se encontram, e os servidores do antigo e do novo nunca se encontram. Pare todos os servidores e distribua novamente</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>inicia</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: o servidor dele para, e os arquivos voltam a ser os do pacote</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>reinicia com os arquivos antigos</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>reinicia, pois é iniciado de outra forma</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>reinicia: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1; enquanto isso, nenhum outro nó faz o trabalho dele</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>continua em execução como está</translation>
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
        <translation>fica como está</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>Ele está de novo em execução com os arquivos antigos</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 não pode ser lido</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>Ele não existe ou não é um jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>Ele pode ter um bundle, mas nada pode ser gravado nele daqui.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>Os diretórios de instalação de %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 não têm driver do %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>Informe o caminho completo</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>Todos a conhecem: só as permissões do arquivo protegem a chave.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>Escolha um produto compatível</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>Escolha o pacote de um produto compatível</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>Criar a pasta dos índices no HDFS</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>Uma vez, como superusuário do HDFS, para a conta que executa os servidores. Ela deve ser a mesma em todos os nós, ou HADOOP_USER_NAME deve estar definido para todos.</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: renomeado, pois o plano não tem mais nada com esse nome</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 em %2 fica a cargo do administrador, que salva o SQL abaixo como %3 e executa: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>%1 de `das-setup bundle` também faz isso e cria as tabelas</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>Criar o que falta no servidor; nada mais é alterado nele. Para Oracle e SQL Server, mostra o que os administradores executam</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: só o link simbólico para ele mudou</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>não pode haver um link simbólico para %1</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 ou 8, e JAVA_HOME para a conta que executa o servidor</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1, descompactado e nunca iniciado</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 em %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>Preparar cada nó</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>Se forem cópias, informe no plano onde ficam os diretórios de instalação; senão, use um link simbólico</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>Os bancos de dados de %1 são criados pelo administrador, com %2 dos bundles. Quando existirem, distribua de novo sem criar bancos de dados</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>foi retirado na última distribuição e continua parado: distribua um plano que o contenha para trazê-lo de volta</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 não pode usar o Secure Vault</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>O ciphertool.sh dele precisa de %1, que falta em wso2/analytics/conf.</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Não usar o Secure Vault</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Mais masters do Spark que analisadores: %1 para %2</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>%1 de %2 outros</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>Não existe a regra %1. `das-setup explain` lista todas as regras.</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>Explica uma regra de check ou lista todas as regras</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>Mostra como se comporta o produto, o banco de dados ou o cliente por trás da regra e como se sabe disso.</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>O id de uma regra, como check o exibe</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n nó não está no plano. Parar o servidor dele e restaurar os arquivos originais?</numerusform>
            <numerusform>%n nós não estão no plano. Parar os servidores deles e restaurar os arquivos originais?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>Todos os nós são verificados antes que algum seja alterado. O pacote é descompactado onde falta um diretório de instalação. Todos os nós são configurados, ou nenhum; os bancos de dados e as tabelas que faltam são criados; depois, os nós iniciam em sua ordem. Onde há servidores em execução, informa o que muda em cada nó e reinicia, um após o outro, os que precisam; um que não entra no cluster recebe de volta os arquivos antigos. Os nós que não estão mais no plano são parados depois que você concordar. Ctrl-C para após a etapa em andamento, e a mesma chamada continua dali. Código de saída 1: um nó não chegou ao fim; a linha dele diz por quê.</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>é um link simbólico, que o das-setup nunca cria ali; remova-o</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>pertence a outro usuário; grave-o separadamente, como esse usuário ou como root</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>o caminho de %1 encontra senhas diferentes em %2, e ciphertool.sh manteria só uma. Escreva um caminho para cada uma</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>O Secure Vault não contém estes segredos. Eles ficam em texto simples: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 está no Secure Vault como %2, onde o servidor continuaria a procurar. Ative o Secure Vault, volte atrás com `das-setup restore --force` ou remova svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>Antes da primeiríssima inicialização dos outros, espere até que %1 registre “Cluster initialization completed” no log.</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>contém os arquivos de outro plano, %1; escolha outra pasta</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 só tem um endereço IPv6, e os servidores rodam com IPv4</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>a criptografia era oferecida no início e agora não é</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 agora pede a senha de %1 de uma forma menos segura que no início; ela não foi enviada</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>Confirme que este é o seu servidor. Ponha em pg_hba.conf um só método para todos os bancos de dados</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 pede uma senha que qualquer um no caminho pode ler; ela não foi enviada</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>Faça o svnserve oferecer CRAM-MD5 ou DIGEST-MD5 ou use https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>continua em execução, com os arquivos antigos</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 é um endereço IPv6; os servidores rodam apenas com IPv4</translation>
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
        <translation>Outro servidor preencheu ao mesmo tempo o banco de dados de usuários vazio</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>Inicie este servidor novamente</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>Pare o que a ocupa e inicie o servidor novamente, ou dê ao nó outro offset de portas</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>A porta web está ocupada, e por isso ninguém chega ao console deste servidor</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>Remover os backups que foram restaurados; eles ainda contêm senhas</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>o esquema</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 é a classe do driver de %2, não de %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>Digite o usuário do banco de dados</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>Digite o usuário do repositório</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>Outra implantação não terminou (%1). Continuar mesmo assim?</translation>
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
        <source>its previous files are restored</source>
        <translation>seus arquivos anteriores são restaurados</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>para, e seus arquivos anteriores são restaurados</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 tem &quot;%2&quot;, mas precisa de &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>Defina &quot;%1&quot; ali</translation>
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
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>Em cada nó do ESB, substitua esta linha em conf/synapse.properties. Depois reinicie o ESB.</translation>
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
        <translation>%1 só conta para o quórum</translation>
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
        <translation>O download tem uma soma de verificação incorreta</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>O Maven falhou. Para ver o motivo, execute: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>Publicadores</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>Usuários de painéis</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>Use bancos de dados separados apenas em um cluster novo</translation>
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
        <translation>O plano mantém as de cada nó. Um nó novo não entraria no cluster.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>Um nome de tabela é longo demais para esta versão do Oracle</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>Acesso negado pelo servidor de banco de dados: usuário, senha ou host errados, ou falta uma entrada do Secure Vault</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>Adicione o jar do driver conforme o README do pacote e reinicie o servidor</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>Compare KeyAlias no carbon.xml com keytool -list</translation>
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
        <source>Spark has stopped, for example after a database outage</source>
        <translation>O Spark parou, por exemplo após uma queda do banco de dados</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>Falta o driver JDBC</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>Não é possível alcançar o servidor de banco de dados a partir do nó</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>O servidor de banco de dados tem conexões demais</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>O alias de chave do carbon.xml pode estar faltando no keystore</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>O nome do serviço ou SID não existe no servidor Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Use o Oracle 12.2 ou posterior</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>Este nó esperou por um indexador que havia saído</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>Ignorado; %1 responde à pergunta: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>Autenticar-se em mais %n host do cluster?</numerusform>
            <numerusform>Autenticar-se em mais %n hosts do cluster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>Senha do sudo em %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>Ignorado: %1 precisa de uma senha do sudo ou de outro usuário SSH</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>Autentica-se nos outros membros sem perguntar</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>Imprime um script que cria um snapshot em um nó</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>Um snapshot contém a configuração sem as senhas. `das-setup import` o lê.</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 usa as configurações de %2, cujos arquivos não estão nesta máquina; implante por SSH ou informe um snapshot de %2</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>Como em %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%1 não é copiado porque %2 tem outros papéis</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 já está instalado; crie bundles sem o pacote completo</translation>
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
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>o snapshot está incompleto ou foi editado; crie-o novamente</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>contém vários servidores; informe ao snapshot.sh o diretório de um deles</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 perdeu a configuração; escolha o nó cujas configurações ele usará (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 é um nó novo; escolha um pacote do produto</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>O membro %1 não foi importado</translation>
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
        <translation>%1 usa as configurações de %2, que não é outro nó</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 partiria dos arquivos originais</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>Ele ficaria sem as keystores, os armazenamentos de usuários e os jars dos outros.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>Usar as configurações de %1</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>Faça cada nó novo usar as configurações de um nó em execução (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 não pode ser ignorado: um nó novo usa as configurações dele</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>é parado</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>reinicia junto com todos os outros porque a senha do banco de dados muda</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 está em outro host, %2; implante por SSH ou crie bundles</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>Informe um tamanho de heap como 4g ou 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>O Java não inicia com menos de %1; informe um tamanho de heap maior</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>Bibliotecas cliente do SVN, como descrito no README.md de cada bundle</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>S&amp;ervidor</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>Onde ficam os bancos de dados. A URL, o driver, os nomes e as instruções dependem disso.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>A máquina do servidor de banco de dados, na URL de cada fonte de dados. Todos os nós devem alcançá-la com este nome: com localhost, cada um procuraria um servidor próprio. Se houver vários para failover, ficam um após o outro, separados por vírgulas.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>&amp;Porta</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>A porta do servidor de banco de dados, nas mesmas URLs.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Usuário</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>Precisa de todos os privilégios nestes bancos de dados, a partir de cada nó.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>Serv&amp;iço</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>O serviço que o listener do servidor conhece, em cada URL. Um SID é escrito como :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>Instâ&amp;ncia</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>Uma instância nomeada do SQL Server, em cada URL no lugar da porta. Deixe-a vazia para a que está nessa porta.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>UR&amp;L</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>A URL JDBC de cada fonte de dados, com as opções do driver. Nenhuma senha deve estar nela.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>&amp;Banco de dados</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>O banco de dados dos eventos, na URL de WSO2_ANALYTICS_EVENT_STORE_DB em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase ma&amp;ster</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>O nome e a porta do master: hbase.master em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>A porta em todos estes hosts, normalmente 2181. Define hbase.zookeeper.property.clientPort em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>NameNod&amp;e do HDFS</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs://, nome e porta do NameNode: fs.default.name em analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>Pasta de &amp;dados</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>dfs.data.dir em analytics-datasources.xml: onde as máquinas do Hadoop guardam sua parte do HDFS, conforme a configuração delas.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>&amp;URL do repositório</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>SvnUrl no carbon.xml de cada nó. Um nó que não a alcança não recebe nada do que é implantado.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>Usuár&amp;io</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>SvnUser no carbon.xml de cada nó. Sem permissão de gravação, não é feito nenhum commit.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>Acrescentar o id do &amp;tenant à URL</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>SvnUrlAppendTenantId no carbon.xml de cada nó. Sem isso, todos os tenants compartilham uma só pasta e seus artefatos se misturam.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>AutoCommit em carbon.xml: ativado neste nó, desativado em todos os outros. Implante somente aqui; o que é implantado em outro nó fica lá.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>&amp;Domínio do cluster</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>O domínio do cluster no axis2.xml de cada nó. Um nó com outro domínio inicia, mas nunca se une ao cluster.</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>Manter senhas no S&amp;ecure Vault</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>Os arquivos de configuração recebem aliases em vez de senhas. Até que ciphertool.sh seja executado em um nó, o servidor dele não consegue lê-las.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>&amp;Masters do Spark</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>carbon.spark.master.count no spark-defaults.conf dos analisadores. O Spark espera até que esse número de analisadores esteja em execução: com um número alto demais, nunca inicia.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>&amp;Link simbólico</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>carbon.das.symbolic.link no spark-defaults.conf dos analisadores. Onde o link falta ou leva a outro lugar, o Spark não encontra as bibliotecas do servidor. Deixe vazio se todos os diretórios de instalação têm o mesmo caminho.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>Persistir o estado do pro&amp;cessamento de eventos</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>Define a persistência em event-processor.xml dos receptores. O servidor nunca apaga seus arquivos em cep_persistence.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>Um nome curto, como receiver1. Identifica o bundle e o nó em todas as listas; nenhum arquivo do produto o contém.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Endereço</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>localMemberHost em axis2.xml e uma linha da lista de membros de todos os outros nós. Com localhost, ou com um endereço que os outros não alcançam, o nó fica sozinho.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>Porta do cluster</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>localMemberPort em axis2.xml; o offset não a desloca. Deve estar aberta entre todos os nós, e dois nós em um mesmo endereço precisam de portas diferentes.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>Offset de portas</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>Offset em carbon.xml, somado às portas do servidor. Nós em uma mesma máquina precisam de offsets com que nenhuma porta coincida; caso contrário, o segundo não inicia.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>Tamanho do heap</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>Define -Xmx em wso2server.sh, como 4g ou 2048m. Deixe vazio para manter o tamanho atual.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nome de host</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>HostName em carbon.xml: o nome nos links que pessoas e clientes recebem. Onde ele não é resolvido, os links não levam a lugar nenhum.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>Nome de host de gerenciamento</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>MgtHostName em carbon.xml: o nome do console de gerenciamento.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Banco de dados</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>O próprio registro do nó: WSO2_CARBON_DB em master-datasources.xml. Dois nós com o mesmo banco de dados estragam o registro um do outro. Não é usado enquanto a página “Bancos de dados” mantiver cada registro no seu diretório de instalação.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>Diretório de instalação</translation>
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
        <translation>Para um nó novo ou perdido: o nó do qual ele recebe a configuração, as keystores e os jars.</translation>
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
        <translation>Recebe eventos e os armazena; iniciado com -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>Torna pesquisáveis os eventos armazenados; iniciado com -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Executa os scripts do Spark; iniciado com -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>Mostra os resultados às pessoas.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>A porta do console de gerenciamento, calculada a partir do offset.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>“%1” não é um número</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 é calculado</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>“%1” não é sim nem não</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>Crie lá a pasta .subversion e torne este usuário o proprietário dela</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>Aumente o tamanho do heap deste nó no plano e implante</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>O cliente do SVN não consegue gravar na pasta pessoal do usuário do servidor</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>reinicia junto com todos os outros; o banco de dados deve aceitar a senha anterior</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 não ingressaria: o plano mantém as configurações de associação do axis2.xml, que faltam no arquivo original. Escolha o nó cujas configurações ele usa (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>A fonte de dados %1 em %2 não é alterada; informe lá também o novo endereço ou a nova senha</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8, e JAVA_HOME para a conta que executa o servidor</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>Também em %1, linha %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 se anuncia como %2, mas está listado como %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>Corrija esta linha ou as listas de membros</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 contém o Data Analytics Server, mas ainda não tem suporte</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>Para um nó novo, crie suas tabelas e adicione o driver manualmente</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: faltam no axis2.xml as configurações de associação do cluster</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>O servidor que conta para o quórum não está no plano</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>Se alterar o domínio ou um endereço, altere lá também</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>Os nós que já foram executados mantêm o registro de configuração no banco de dados antigo</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>O registro local guarda a montagem.</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>Use o pacote original. Para nós instalados, importe os snapshots deles</translation>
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
        <translation>Conecte-se com o nome do certificado, ou substitua o certificado</translation>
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
        <translation>Implante o fluxo dessa tabela, ou remova o script</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>Leia a causa abaixo desta linha, ou desative o relatório JDBC no metrics.xml</translation>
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
        <translation>Faltam ao nó passivo planos de execução do ativo</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>A senha de um keystore está incorreta</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>O registro não consegue usar seu banco de dados</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>Falta %1; use --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>Inicie os outros nós deste papel. Se já estiverem em execução, reinicie este</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>hoje %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>ontem</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>existe</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>está vazio</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>tem %n tabela</numerusform>
            <numerusform>tem %n tabelas</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>alterado depois</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>testando</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>ainda não existe</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%1 de %2 ainda não existem</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>todos existem</translation>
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
        <translation>completo</translation>
    </message>
    <message>
        <source>running</source>
        <translation>em execução</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>bloqueado</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>desnecessário</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>não visitado</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>hoje, %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>ontem, %1</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>Uma implantação anterior foi interrompida. Restaure-a primeiro: escolha &quot;Neste computador&quot; na outra aba</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 pela URL</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 em %2</translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>Testando, %1 de %2. Você pode continuar trabalhando.</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>Alterado desde o teste (%1)</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>Interrompido (%1). %2</translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 aparece duas vezes</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>“%1” não é um papel</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Papéis</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Ignorar</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>coluna %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>aprovado</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>falhou</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ignorado</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>não testado: interrompido</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>aguardando</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>Criar %n banco de dados...</numerusform>
            <numerusform>Criar %n bancos de dados...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>Copiar configuração</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>mais %1 como este</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 não pode ser usado como pacote do produto</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>Escolha o zip ou a pasta do pacote do produto. Você pode continuar sem ele.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>Reconhecido por bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>Qual é a versão deste pacote?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>Seus arquivos correspondem a várias versões.</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>Isto representa mais de %1 nós</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>Falta um número</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>O intervalo não tem fim</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>O intervalo termina antes de começar: %1 é menor que %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>O colchete “]” não foi aberto</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>O colchete “[” não foi fechado</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Iniciado</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 e %2 compartilham a fonte de dados %3; dê a ambos o mesmo banco de dados e usuário</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>O armazenamento de usuários em %1 não é alterado; informe o novo endereço ou senha lá também</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>A senha de %1 continua em %2; defina uma nova lá</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 ainda contém o endereço antigo %2; altere-o lá se ele se referir a este nó</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>A keystore %1 não é copiada; copie-a de %2</translation>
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
        <source>This is not a text file. It is replaced completely.</source>
        <translation>Este arquivo não é texto: é substituído por inteiro.</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>Diferença do arquivo</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Arquivos</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>Pacote ilegível</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>Escolha outro pacote</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>Pacote não compatível</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>Escolha um pacote compatível</translation>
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
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>O pacote não tem %1, que cria as tabelas: indique em “source” o pacote inteiro como foi baixado</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1, no caractere %2</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>está ausente; copie-o do pacote original do produto</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>não é um arquivo comum; substitua-o pelo arquivo original</translation>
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
        <translation type="unfinished">Cada inicialização precisa de um arquivo password-tmp: seção 4 do runbook. {5 ?}</translation>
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
        <translation type="unfinished">Planejar</translation>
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
        <translation type="unfinished">Autenticar-se</translation>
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
        <translation type="unfinished">Alcançado</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation type="unfinished">Configurado</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation type="unfinished">Entrou</translation>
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
        <translation type="unfinished">Falhou</translation>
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
        <translation type="unfinished">Armazenamento de eventos</translation>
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
            <numerusform>%n arquivo</numerusform>
            <numerusform>%n arquivos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation type="unfinished">
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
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
        <translation type="unfinished">Configurando os nós</translation>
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
        <translation type="unfinished">a porta do balanceador de carga</translation>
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
        <translation>Todos os problemas</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>todos os arquivos implantados</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>verificado antes de restaurar</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>Arquivos a restaurar</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Arquivos</translation>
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
        <translation>Backups</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>Nós a restaurar</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>Mostrar alteraçõe&amp;s</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>Lendo os backups</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>Não é possível ler os backups</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>Selecione os nós a restaurar</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>At&amp;ualizar</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>O DAS Setup cria um backup antes de cada implantação.</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>Por SSH, os servidores são parados primeiro. Para desfazer isso, implante de novo.</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 tem arquivos editados: %2. Eles também são restaurados; as versões editadas ficam em das-setup-backup.</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>&amp;Ignorar %1</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>&amp;Ignorar nós editados</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>Arquivos a restaurar: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n nó restaurado para os arquivos anteriores a %1</numerusform>
            <numerusform>%n nós restaurados para os arquivos anteriores a %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>Os nós não foram restaurados</translation>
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
            <numerusform>Restaurar %n nó?</numerusform>
            <numerusform>Restaurar %n nós?</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the last deployment (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation type="unfinished">&amp;Restaurar</translation>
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
        <translation>Bundles</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>Bundle</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>Pasta dos bundles</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>&amp;Bundles de nó</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>Os bundles contêm senhas. Compartilhe-os somente por um canal seguro.</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>Os bundles não foram criados</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>Criando bundle %1 de %2: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>Cada bundle contém então o servidor inteiro, pronto para ser descompactado em uma máquina vazia.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>&amp;Criar %n bundle</numerusform>
            <numerusform>&amp;Criar %n bundles</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n bundle</numerusform>
            <numerusform>%n bundles</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>Serão criados %n bundle e a pasta do cluster</numerusform>
            <numerusform>Serão criados %n bundles e a pasta do cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n bundle criado</numerusform>
            <numerusform>%n bundles criados</numerusform>
        </translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>Pacotes completos (%1 cada)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>Pacotes completos: precisa do ZIP do pacote</translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished">novo</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation type="unfinished">substitui o de %1</translation>
    </message>
    <message>
        <source>Creates one zip per node, for someone else to install.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished">Tamanho</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation type="unfinished">Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation type="unfinished">Escolha uma pasta</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation type="unfinished">Digite o caminho completo da pasta</translation>
    </message>
    <message>
        <source>Bundles are created from the original files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation type="unfinished">Mos&amp;trar</translation>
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
        <translation type="unfinished">O que teve de dar lugar é mantido, com ~ no fim do nome.</translation>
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
        <translation type="unfinished">Onde os arquivos são criados nesta máquina. Nada chega aos nós por si só.</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation type="unfinished">Escolhe&amp;r...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation type="unfinished">&amp;Pasta</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation type="unfinished">Parado. Nada foi criado</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation type="unfinished">A pasta está como antes.</translation>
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
        <translation type="unfinished">Ir para %1</translation>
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
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished">Alterações</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation type="unfinished">Procurar nó, arquivo ou valor</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation type="unfinished">Deixa na árvore só o que contém este texto. Enter vai para a árvore, Esc mostra tudo novamente.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation type="unfinished">Ordem da árvore</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation type="unfinished">Agrupa as alterações por nó ou por arquivo.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation type="unfinished">Por nó</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation type="unfinished">Por arquivo</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation type="unfinished">Mostrar &amp;senhas</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation type="unfinished">Ao sair da página, elas são ocultadas novamente.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation type="unfinished">Alteração anterior (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation type="unfinished">Próxima alteração (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation type="unfinished">Copiar a diferença deste arquivo</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation type="unfinished">Diferença do arquivo</translation>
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
        <translation type="unfinished">em %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation type="unfinished">Este arquivo é adicionado. Não é texto: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation type="unfinished">Este arquivo é substituído. Não é texto.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation type="unfinished">Alteração %1 de %2</translation>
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
        <translation type="unfinished">Verificar &amp;de novo</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation type="unfinished">Veri&amp;ficar nós</translation>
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
        <translation type="unfinished">Senha do sudo em %1</translation>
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
        <translation>&amp;Testar novamente</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>Ainda não há o que testar</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>Digite a senha para testar a conexão.</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>Ainda não testado</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>Passou com avisos.</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>Alguns testes foram ignorados.</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>Todos os testes passaram.</translation>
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
        <source>no setup needed</source>
        <translation>nada a fazer</translation>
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
        <translation>O servidor em que ele fica. Escolha na lista: Alt+Seta para baixo.</translation>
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
        <translation>A dessa conta. Deixe-a vazia se for a de cima. É mantida na memória, nunca no plano.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>alteração de um usuário do banco de dados</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>como acima</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>Registro local (um por nó)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>um para cada nó</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>mudança de um banco de dados</translation>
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
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>Criar %n banco de dados em %1?</numerusform>
            <numerusform>Criar %n bancos de dados em %1?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>&amp;Criar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>Criando os bancos de dados. Você pode continuar trabalhando.</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>Servidores e bancos de dados do cluster.</translation>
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
        <translation>Re&amp;mover esta</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>O que está nela vai para a primeira das outras</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>&amp;Adicionar conexão</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>Com outro servidor, para alguns dos bancos de dados</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>Um usuário para cada &amp;banco de dados</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>Cada banco de dados tem seu próprio usuário. Linhas sem senha usam a de cima.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>usuários de banco de dados separados</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>um usuário para todos os bancos de dados</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>Mostrar S&amp;QL</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>SQL que cria os bancos de dados</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>Cada um na conexão que você escolher</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>No Oracle, cada banco de dados é um usuário (esquema)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>mais uma conexão</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>remoção de uma conexão</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>Criar %n banco de dados?</numerusform>
            <numerusform>Criar %n bancos de dados?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>&amp;Criar %n banco de dados...</numerusform>
            <numerusform>&amp;Criar %n bancos de dados...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>O teste não altera nada.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n banco de dados criado.</numerusform>
            <numerusform>%n bancos de dados criados.</numerusform>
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
        <translation>aguardando</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>em andamento</translation>
    </message>
    <message>
        <source>done</source>
        <translation>concluído</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ignorado</translation>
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
        <translation>Implantar</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>Implante nos nós, ou crie arquivos para outra pessoa implantar.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1, hoje %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Falhou</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>Implantação em andamento</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>Digite a senha de %1</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Senha do S&amp;ubversion</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>Mos&amp;trar</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>A&amp;vançar</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fechar</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>Corrija %n erro no plano</numerusform>
            <numerusform>Corrija %n erros no plano</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>Senha do &amp;%1</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>Corrija %n erro no plano para implantá-lo</numerusform>
            <numerusform>Corrija %n erros no plano para implantá-lo</numerusform>
        </translation>
    </message>
    <message>
        <source>View</source>
        <translation>O que a página mostra</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Atualizado</translation>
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
        <translation>Abrir pa&amp;sta</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Parar</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progresso</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>Se você parar, nada do que foi iniciado permanece.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>O DAS Setup fechou durante uma implantação</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>A etapa atual termina sozinha, o que pode levar alguns minutos. Depois implante de novo para retomar.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>&amp;Abrir %1</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Depois</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>O que é implantado em um nó chega aos outros por um repositório Subversion.</translation>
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
        <translation>Um nó faz commit do que você implanta nele; todos os outros fazem checkout a cada minuto. Dois nós fazendo commit atrapalhariam um ao outro. A senha é mantida na memória e, se você pedir, no chaveiro do ambiente gráfico.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>&amp;Subversion</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>Um nó faz commit, todos os outros fazem checkout a cada minuto.</translation>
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
        <translation>Bib&amp;liotecas do cliente SVN</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>Implante os artefatos neste nó. Normalmente é um receptor.</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>Nenhum commit foi feito.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>alteração do sincronizador de implantação</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>Escolher uma biblioteca do cliente SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Arquivos Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>nova biblioteca do cliente SVN</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>Bibliotecas do cliente SVN</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>Escolhe&amp;r...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>Escolher uma biblioteca do cliente SVN para adicionar</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit e Trilead (arquivos jar). Os pacotes do produto não os incluem.</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>remoção de uma biblioteca do cliente SVN</translation>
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
        <translation>&amp;Parar teste</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>&amp;Testar tudo</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>Testar as conexões de todo o plano (Ctrl+T)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>&amp;Exportar...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>&amp;SVG, para páginas web e editores...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>P&amp;NG, para documentos e e-mail...</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>Com nós e bancos de dados, para entregar</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>&amp;Relatório em HTML...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>Desenho do cluster</translation>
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
        <source>&amp;Sign in</source>
        <translation type="unfinished"></translation>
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
        <translation>Onde os receptores põem os eventos que analisadores e indexadores leem.</translation>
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
        <translation>Para grandes volumes de eventos. Precisa de um cluster Hadoop em execução.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>Mais um banco de dados no servidor da página anterior.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>Quórum do &amp;ZooKeeper</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>alteração do quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Nada foi gravado.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>alteração do armazenamento de eventos</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>Define hbase.zookeeper.quorum em analytics-datasources.xml. Separe os hosts com vírgulas.</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>O HBase é para grandes volumes de eventos e precisa de um cluster Hadoop em execução; seus hosts respondem com nomes, que todos os nós devem resolver. O %1 basta para um teste ou para poucos eventos.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>Todos os nós o compartilham. Os servidores criam suas tabelas no primeiro início.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>A pasta onde os hosts do Hadoop guardam os dados do HDFS.</translation>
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
        <translation>Resolvido: %1</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation type="unfinished">Avançado</translation>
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
        <translation type="unfinished">A senha é salva no chaveiro, não no plano.</translation>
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
        <translation>e mais %1</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>Eles podem ter arquivos antigos e novos ao mesmo tempo. Restaure os arquivos anteriores.</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurar</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Depois</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>Os arquivos não foram restaurados</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>Se você restaurar os arquivos anteriores, os editados ficam no backup.</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>&amp;Restaurar mesmo assim</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>A implantação em %n nó foi interrompida</numerusform>
            <numerusform>A implantação em %n nós foi interrompida</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n arquivo foi editado depois de gravado</numerusform>
            <numerusform>%n arquivos foram editados depois de gravados</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>implantação anterior interrompida</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>atualizado</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>há um servidor em execução: processo %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>será alterado</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nós</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>Lendo os diretórios de instalação</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>Restaurando os arquivos</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>Restaure primeiro a implantação interrompida</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>Uma implantação anterior foi interrompida</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurar</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1 não pode ser alterado</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Verificar &amp;de novo</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>Um backup fica em das-setup-backup de cada diretório de instalação.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;Implantar</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1, processo %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1. Pare-os primeiro: um servidor em execução usaria valores antigos e novos ao mesmo tempo.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>&amp;Continuar mesmo assim</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>Preparando o nó %1 de %2: %3</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>A implantação falhou</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>&amp;Restaurar...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n nó não pode ser alterado</numerusform>
            <numerusform>%n nós não podem ser alterados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n nó pode ter arquivos antigos e novos ao mesmo tempo. Restaure primeiro os arquivos anteriores.</numerusform>
            <numerusform>%n nós podem ter arquivos antigos e novos ao mesmo tempo. Restaure primeiro os arquivos anteriores.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>%n nó será alterado</numerusform>
            <numerusform>%n nós serão alterados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>&amp;Implantar em %n nó</numerusform>
            <numerusform>&amp;Implantar em %n nós</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n servidor está em execução</numerusform>
            <numerusform>%n servidores estão em execução</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>Implantado em %n nó</numerusform>
            <numerusform>Implantado em %n nós</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>Restaurar %n nó?</numerusform>
            <numerusform>Restaurar %n nós?</numerusform>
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
        <translation type="unfinished">Arquivos</translation>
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
        <translation type="unfinished">alteração de %1</translation>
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
        <translation>hosts colados</translation>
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
        <translation>O nome que o Hadoop dá a um host. Vai para o arquivo hosts de cada bundle; um nó que não consegue resolvê-lo não alcança o armazenamento de eventos.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>O endereço desse host, tal como os nós o alcançam.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>Nomes de host</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>Ainda não há nomes de host</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>Todos os nós devem resolver todos os hosts do Hadoop, por DNS ou pelo arquivo hosts.</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>Cada nó precisa resolver estes nomes. O runbook os lista para o arquivo hosts.</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>&amp;Adicionar host</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>&amp;Colar</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>Linhas de um arquivo hosts ou nomes e endereços de uma planilha</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Remover</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>Adicionar %n &amp;nome que falta</numerusform>
            <numerusform>Adicionar %n &amp;nomes que faltam</numerusform>
        </translation>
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
        <translation>nenhum problema</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>Resultados da importação</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>Cop&amp;iar tudo</translation>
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
        <translation>%1. Verifique o plano e salve-o.</translation>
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
            <numerusform>mais %n</numerusform>
            <numerusform>mais %n</numerusform>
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
        <translation>Problemas nesta página</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1, a primeira de %2</translation>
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
        <translation>Salve estes jars na sua pasta Downloads</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>&amp;Abrir no navegador</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>download dos jars</translation>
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
        <translation>&amp;Adicionar nó</translation>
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
        <translation>Preencher para baixo, em sequência</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>Colar linhas</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>Copiar as células selecionadas</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>adicionar nó</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>duplicar %n nó</numerusform>
            <numerusform>duplicar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>remover %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>remover %n nó</numerusform>
            <numerusform>remover %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>mover %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>mover %n nó</numerusform>
            <numerusform>mover %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>preencher para baixo</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>colar %n linha</numerusform>
            <numerusform>colar %n linhas</numerusform>
        </translation>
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
        <source>Clear the selected cells</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>Verificando os nós</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>Não foi possível verificar os nós</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>Compare as chaves de host e confie nelas</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n nó não pode ser alcançado</numerusform>
            <numerusform>%n nós não podem ser alcançados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>Verificando %n nó</numerusform>
            <numerusform>Verificando %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>Verifica os requisitos e as conexões de cada nó. Nada é alterado.</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Verificar &amp;de novo</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n chave de host desconhecida</numerusform>
            <numerusform>%n chaves de host desconhecidas</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>Compare as impressões digitais da tabela com as dos hosts.</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>Conf&amp;iar neles</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>Ignorar e&amp;sses nós</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n nó tem problemas</numerusform>
            <numerusform>%n nós têm problemas</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>Selecione um nó e pressione Enter para ver os detalhes.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n nó está pronto</numerusform>
            <numerusform>%n nós estão prontos</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>Os servidores iniciam grupo a grupo, cada um quando o anterior tiver entrado.</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>Isso leva cerca de %n minuto.</numerusform>
            <numerusform>Isso leva cerca de %n minutos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>Verifique os nós para continuar</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>Veri&amp;ficar nós</translation>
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
        <translation>Nós</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>Arraste um número para mover a linha</translation>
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
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>Ainda não há nós</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n nó</numerusform>
            <numerusform>%n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>Uma linha para cada servidor. O endereço vai para a lista de membros de todos os outros nós; por isso, use um que todos alcancem, e não localhost. A porta do cluster é a do Hazelcast; dois nós em um mesmo endereço precisam de portas diferentes. O offset é somado às portas do servidor, como HTTPS 9443. O diretório de instalação é a pasta em que o produto é descompactado nesse nó. Digite em várias linhas selecionadas de uma vez ou cole de uma planilha.</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>Papéis e portas</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>Nomes</translation>
    </message>
    <message>
        <source>View</source>
        <translation>O que a página mostra</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Avançado</translation>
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
        <translation>Os nós só se unem a membros do mesmo domínio.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>Um trabalha, o outro assume. Mais masters que analisadores impediriam o Spark de iniciar.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>O mesmo caminho em todos os nós, cada um apontando para seu próprio diretório de instalação.</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>No modo HA, os receptores retomam suas consultas após um reinício.</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>Criptografa as senhas nos arquivos de configuração. Cada início exige a senha da keystore.</translation>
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
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>Pacote de outra versão</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>Lendo o pacote do produto</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>Escolha um pacote da versão planejada</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>O pacote do produto como baixado, na versão que roda nos nós.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>O zip ou a pasta da WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>Pacote do prod&amp;uto</translation>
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
        <translation>Reconhecido</translation>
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
        <translation>%1 reconhecido</translation>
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
        <translation>Ocultar a senha</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>Mostrar a senha</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>A senha em cada fonte de dados, ou no Secure Vault. Ela não é salva no plano. Ctrl+E a mostra.</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>Define SvnPassword em carbon.xml ou no Secure Vault. Ela não é salva no plano. Ctrl+E a mostra.</translation>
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
        <translation>Colar linhas</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Visualização</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>Colar %n linha</numerusform>
            <numerusform>Colar %n linhas</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>A primeira linha do que você copiou dá nome às colunas. Nada muda antes que você confirme.</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>A primeira linha diz para onde vai cada coluna. Nada muda antes que você confirme.</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>a&amp;lterar esse nó</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>adicioná-lo com outro no&amp;me</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>Os valores em itálico foram gerados a partir do nome e dos outros nós.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Ação</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Coluna</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>derivado</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>sem alteração</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Ignorar</translation>
    </message>
    <message>
        <source>New</source>
        <translation>novo</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>alterado</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>A&amp;dicionar %1, alterar %2</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>Al&amp;terar %n nó</numerusform>
            <numerusform>Al&amp;terar %n nós</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>A&amp;dicionar %n nó</numerusform>
            <numerusform>A&amp;dicionar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>Se um nome já existe:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>Onde já há um nó:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>Re&amp;mover</translation>
    </message>
</context>
<context>
    <name>das::PlanDrawing</name>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished">Nada foi gravado.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished">%1 a %2</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation type="unfinished">
            <numerusform>%n conexão</numerusform>
            <numerusform>%n conexões</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation type="unfinished">
            <numerusform>%n serviço</numerusform>
            <numerusform>%n serviços</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation type="unfinished">%1 Sem a senha não se testa: %2.</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation type="unfinished">Ir para o &amp;nó</translation>
    </message>
    <message>
        <source>%1, used by all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation type="unfinished">Ir para o &amp;serviço</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation type="unfinished">Feito com %1 %2, %3</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation type="unfinished">Exportar relatório</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation type="unfinished">Exportar desenho</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation type="unfinished">Arquivo %1 (*.%2)</translation>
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
        <translation type="unfinished">%1 não pode ser gravado</translation>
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
        <translation>Planos (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>O plano não pode ser aberto</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>Abrir plano</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>O plano não pode ser salvo</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Salvar plano</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>Um novo plano</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 tem alterações que não foram salvas</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>O programa terminou antes que elas fossem gravadas em um arquivo.</translation>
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
        <translation>%1 foi alterado no disco depois de aberto</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>Salvar sobrescreve essas alterações. Para manter as duas versões, use &quot;Salvar como&quot;.</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>&amp;Substituir</translation>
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
        <translation>Novo plano</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Alterado, não salvo</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>Salvo: %1</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>Ainda não salvo</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Salvo</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>domínio com o nome do plano</translation>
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
        <translation>Escolha um produto compatível</translation>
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
        <translation>Analytics por si só</translation>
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
        <translation>Pro&amp;duto</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>Ver&amp;são</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>O que roda nos nós. Define quais arquivos são alterados e como os nós podem dividir o trabalho.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>A versão nos nós.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>escolha do produto</translation>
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
        <source>Importing. You can keep working.</source>
        <translation>Lendo. Você pode continuar trabalhando.</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>O plano usa o valor que a maioria dos nós tem. As diferenças são listadas para revisão.</translation>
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
        <translation>Diretórios de instalação</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>A&amp;dicionar pasta...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>O DAS Setup não altera nada nos nós nem importa senhas.</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>Ou adicione o diretório de instalação de cada nó. Você também pode soltar pastas ou snapshots aqui.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>O usuário SSH e o endereço de um nó. O DAS Setup encontra os outros. Se o servidor dele estiver parado, acrescente o diretório: admin@192.0.2.11:/opt/das</translation>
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
        <translation>Um &amp;nó, por SSH</translation>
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
            <numerusform>Autenticar-se em mais %n host do cluster?</numerusform>
            <numerusform>Autenticar-se em mais %n hosts do cluster?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>Informe USER@HOST ou adicione um diretório de instalação por nó.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Confiar</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Autenticar-se</translation>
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
        <translation>Salvar no chav&amp;eiro</translation>
    </message>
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
        <translation>A senha é salva no chaveiro, não no plano.</translation>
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
        <translation>sim</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>falhou</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>em andamento</translation>
    </message>
    <message>
        <source>no</source>
        <translation>não</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>restaurado</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nó</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>Alcançado</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>Configurado</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Iniciado</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Entrou</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>Última mensagem</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>chave nova: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>não faz mais parte do cluster</translation>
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
        <translation>Nós</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>Adicione nós ao plano</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>Escolha um pacote do produto</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Não disponível com o Secure Vault</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>Instale o Ansible neste computador</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>Este plano não pode ser implantado por SSH</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>O Ansible não está instalado neste computador</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Verificar &amp;de novo</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>%n nó será configurado e iniciado</numerusform>
            <numerusform>%n nós serão configurados e iniciados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>Restaurar %n nó?</numerusform>
            <numerusform>Restaurar %n nós?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Restaurar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>Implanta&amp;r em %n nó</numerusform>
            <numerusform>Implanta&amp;r em %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>Continua&amp;r a partir de %1</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>Parando após a etapa em andamento</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>Parando os servidores e restaurando os arquivos</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>Iniciando o grupo %1 de %2</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>Para após a etapa atual. Os servidores em execução continuam rodando.</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>&amp;Usuário SSH</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>como o SSH está configurado aqui</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>E&amp;xecutar servidores como</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>Nada foi iniciado</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n nó roda como um só cluster</numerusform>
            <numerusform>%n nós rodam como um só cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>Um backup fica em cada nó.</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>Rest&amp;aurar tudo...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n nó restaurado</numerusform>
            <numerusform>%n nós restaurados</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>Seus servidores estão parados.</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>Interrompido; %n nó em execução</numerusform>
            <numerusform>Interrompido; %n nós em execução</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>Eles continuam rodando. Você pode retomar a implantação a qualquer momento.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n nó está em execução e fica como está.</numerusform>
            <numerusform>%n nós estão em execução e ficam como estão.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n nó tem problemas. Implantar mesmo assim?</numerusform>
            <numerusform>%n nós têm problemas. Implantar mesmo assim?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>Os servidores deles talvez não iniciem ou não se encontrem.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>Implanta&amp;r</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>Todo arquivo substituído fica como antes. Os servidores que foram iniciados param, os que já estavam em execução reiniciam. Se alguém editou um arquivo depois, nada é alterado.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>A&amp;lterar %n nó</numerusform>
            <numerusform>A&amp;lterar %n nós</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>Alterando %1: %2 de %3</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>Cria os bancos de dados e as tabelas que faltam antes do primeiro início. Este computador precisa alcançar o servidor de banco de dados.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>%n nó será alterado</numerusform>
            <numerusform>%n nós serão alterados, um após o outro</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>A tabela mostra a ordem. Cada nó entra antes que o próximo pare.</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>Os que já estavam em execução rodam com os arquivos antigos.</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>Os outros nós estão em execução e ficam como estão.</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>Outra implantação não terminou: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>Nada foi alterado. Se alguém está implantando agora, espere. Caso contrário, esta implantação pode substituí-la.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>Falta cerca de %n minuto.</numerusform>
            <numerusform>Faltam cerca de %n minutos.</numerusform>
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
        <translation type="unfinished">Fechar</translation>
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
        <translation>MySQL ou MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} representa o nome na tabela abaixo.</translation>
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
        <translation>&lt;banco de dados&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>Escolher &amp;driver...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>O jar do driver JDBC, que nenhum pacote contém. Vai para cada diretório de instalação.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>Usar host e po&amp;rta</translation>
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
        <translation>Editar UR&amp;L</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>Para opções do driver ou para colar uma URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>mudança para host e porta</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>driver no pacote</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>Escolher o jar do driver</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Arquivos Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>alteração do jar do driver</translation>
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
        <translation>Configura clusters do WSO2 DAS e do EI Analytics.</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>&amp;Novo plano</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Abrir plano...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>Abrir plano &amp;recente</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>&amp;Salvar plano</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>Salvar plano &amp;como...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;juda</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>Sobre o &amp;DAS Setup</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fechar</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>&amp;Igual ao sistema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Idioma</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Claras</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>&amp;Escuras</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>A&amp;parência</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>Desfazer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Refazer</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>Plano %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 erros, %2 avisos, %3 dicas</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>Todos os problemas</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>Sincronizador de implantação</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>Cop&amp;iar</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>Instruções que criam os bancos de dados</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>Escolha um produto para ver o SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>Execute uma vez como um usuário que possa criar bancos de dados. Não contém senha.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>As instruções estão na área de transferência.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>&amp;Totalmente distribuído</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>Receptores, analisadores, indexadores e um dashboard em nós próprios.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>Alta disponibilidade &amp;mínima</translation>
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
        <translation>Qualquer número de nós, qualquer combinação de papéis.</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>&amp;Mostrar problemas</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>Planos recentes</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>&amp;Abrir plano...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>Importar c&amp;luster existente...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>escolha do padrão</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>Adicionar o diretório de instalação de um nó</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>Este plano foi importado de %n diretório de instalação: %1.</numerusform>
            <numerusform>Este plano foi importado de %n diretórios de instalação: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>Ou comece com um plano ou cluster existente</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 não oferece suporte a este padrão de implantação.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>Informe o zip do pacote como foi baixado ou a pasta em que foi descompactado. Ele só é lido, nunca alterado. bin/version.txt diz qual é o produto, e isso define quais arquivos os bundles alteram. Um pacote que já foi iniciado contém dados dessa execução, como um id de nó que todos os nós compartilhariam. Sem um pacote, você pode planejar para uma versão; os bundles precisam do pacote.</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>Plano recente</translation>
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
        <source>Saved</source>
        <translation>Salvo</translation>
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
        <translation type="unfinished">O pacote de exemplo não foi gravado</translation>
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
        <translation>Etapas</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>atual</translation>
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
        <translation>Armazenamento de eventos</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Implantar</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>página %1</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Revisar</translation>
    </message>
    <message>
        <source>Product</source>
        <translation type="unfinished">Produto</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished">Nós</translation>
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
        <translation>Por quê?</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1; você pode continuar</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>V&amp;oltar</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>A&amp;vançar</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fechar</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>Corrija %n erro para continuar</numerusform>
            <numerusform>Corrija %n erros para continuar</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>Re&amp;visar plano</translation>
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
        <translation>0.0.0.0 seria passado aos outros nós como está</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>Um nó dashboard não executa receptores, analisadores nem indexadores</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Uma biblioteca do cliente Subversion</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>Todos os nós veem um só registro de configuração</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>Todos os nós veem um só registro de governança</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Eventos binários (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Eventos binários (TLS), sem uso aqui</translation>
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
        <translation>Ambos os nós, com a mesma lista em cada um, como no guia</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>Declara o prefixo dos aliases</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE grava no HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO grava no HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>Cada tenant tem sua própria pasta no repositório</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos incorporado, se ativado</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP incorporado, se ativado</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>Cada nó recebe os commits</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>Todos os outros nós do cluster</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>Exatamente um nó faz commit</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>Sincronização de eventos HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>Gerenciamento HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>O HBase, encontrado pelo quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE grava no HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Precisa de um cluster Storm, o que este não é</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>Vem antes de HA, e o primeiro modo ativado prevalece</translation>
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
        <translation>Move as portas deste nó, para que vários caibam em uma máquina</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>Dos dois receptores, um é ativo e o outro assume</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>Um modo deve estar ativado</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>Um só caminho para o diretório de instalação em todos os nós</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>Só dois receptores rodam em modo HA</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>Lê a fonte de dados do HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>Lê a fonte de dados do HDFS</translation>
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
        <translation>O Spark encontra o driver JDBC abaixo do link</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>O Spark encontra os bundles adicionados abaixo do link</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>O Spark encontra a pasta de dados abaixo do link</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>O Spark encontra os bundles do servidor abaixo do link</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>O Spark encontra as bibliotecas do servidor abaixo do link</translation>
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
        <translation>master do Spark</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>O Spark lê a configuração abaixo do link</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>O Spark lê a configuração abaixo do link; definido aqui porque o script de inicialização o redefine após load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>O Spark inicia quando há esse número de masters</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Página do worker do Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>worker do Spark</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>A fonte de dados do HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>A fonte de dados do HDFS</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>O cliente Subversion</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>A senha do Subversion</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>A senha do Subversion, até ciphertool.sh criptografá-la</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>O endereço em que este nó diz aos outros que o encontrem</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>O alias com que o cofre guarda a senha</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>Os analisadores formam seu próprio cluster Spark, via Hazelcast</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>Os artefatos ficam no Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>A fonte de dados do armazenamento de eventos</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>Os dados de índice no HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>A fonte de dados dos dados de índice</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>A lista de membros abaixo só vale com wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>O nome do console de gerenciamento deste nó</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>O nome pelo qual pessoas e clientes alcançam este nó</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>O único alias com que o servidor a procura</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>A porta deste nó no cluster; nenhum offset a move</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>O registro que todos os nós montam</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>O registro para o qual as montagens apontam; seu cacheId é user@URL do banco de dados</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>A 11000 original é também a porta do worker do Spark</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>A linha original tem um caminho que não leva a lugar nenhum</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>Os usuários e papéis que todos os nós compartilham</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Autenticação Thrift, se ativada</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Eventos Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Eventos Thrift (TLS), sem uso aqui</translation>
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
        <translation>Usuários e papéis vêm do banco de dados compartilhado</translation>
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
        <source>The location of the password, for ciphertool.sh</source>
        <translation>Onde ciphertool.sh encontra o alias</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>Onde o outro receptor pede o estado</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>Para onde o outro receptor envia eventos para manter a sincronia</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>Se os nós compartilham seus artefatos pelo Subversion</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>Se o estado das consultas em execução é mantido em disco</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>Com mais do que o número desses nós, uma inicialização nunca terminaria</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE grava em um banco de dados</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO grava em um banco de dados</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>O HBase é encontrado pelo quórum do ZooKeeper</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE grava em um banco de dados</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>Deriva do usuário e da URL do banco de dados</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>O HBase master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>O NameNode do HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>O registro de configuração que todos os nós montam</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>O banco de dados em que fica o registro de configuração</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>A classe do driver adequada ao jar do driver</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>O driver do banco de dados</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>A pasta dos dados</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>Os dados de índice ficam em um banco de dados</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>A senha do banco de dados</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>A senha, até ciphertool.sh criptografá-la</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>A porta do quórum</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>O usuário do banco de dados</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>O que acontece com o registro de configuração do próprio nó</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>O que acontece com o registro de governança do próprio nó</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>O que este tipo de servidor responde sem deixar nada aberto</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>Onde o HBase mantém seu estado no ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>Onde o registro de configuração fica nele</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>Onde está o banco de dados</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>O SQL Server recusa um segundo índice clusterizado</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>O SQL Server recusa um segundo índice clusterizado: os scripts do Spark não poderiam criar suas tabelas</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>O SQL Server recusa um segundo índice clusterizado: os eventos não teriam nenhum por tempo</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>Grava de uma só vez os registros que já existem, a partir do PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>A memória máxima que o servidor pode usar</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>o HBase master</translation>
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
        <translation>a keystore</translation>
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
        <translation>a truststore</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>o uso de uma pasta por tenant</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>o armazenamento de usuários</translation>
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
        <translation>o número de fragmentos</translation>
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
