<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 没有可写入的“home”；请为其指定安装目录，或改为制作部署包</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>计划中没有节点</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>计划中没有节点“%1”</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1：已撤销被中断的应用操作</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>未写入任何内容；请停止服务器，或加上 --yes</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>备份：%1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>本机上的所有节点都是最新的</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>错误：%1，警告：%2，提示：%3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product：不支持“%1”；`das-setup products` 会列出受支持的产品</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source：未指定产品安装包；请指定其 zip 文件或解压后的文件夹</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1：未向 %2 写入任何内容</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only：没有测试 %1；请使用 %2</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n 个文件</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>写入后被编辑过</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>未更改任何内容；--force 会恢复旧文件，并将编辑过的文件保留在备份中</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>没有可恢复的内容</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product：不支持“%1”；`das-setup products` 会列出受支持的产品</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern：未知的“%1”；请使用 fully-distributed、minimum-ha 或 custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern：%1 不支持 %2；请使用 %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out：示例安装包是 %1；请去掉 --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>其他用户可以读取或更改此文件；请对其运行 chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>必须是对象 {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1：必须是带引号的文本</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1：重复出现</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>正在等待桌面密钥环，可能需要先将其解锁。</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>需要 %1：请通过 --secrets FILE 或 %2 提供，或在终端中按提示输入</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs：“%1”不是 NODE=FILE 的形式，或其中的节点不在计划中</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs：“%1”未指定文件</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>设置 WSO2 DAS 或 EI Analytics 集群。</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>要打开的计划。</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>将每个页面保存为图片，然后退出。</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1：没有此文件夹；请先将安装包解压到该处</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>在计算更改之后又被改动；请重新检查更改</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 和 %2 都会写入此处；请为每个节点指定各自的安装目录</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>已停止；未写入任何内容</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>不是 das-setup 的列表</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>无法写入含换行符的文件名；请重命名该文件</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>无法移除</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 不是 FILE//XPATH,false 的形式；请更正或移除该行</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 指向 %2，而安装包中没有该文件；ciphertool.sh 会中途停止。请更正或移除该行</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>无法检查 %1 的路径；请写一个逐级到达该元素的路径</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 的路径在 %2 中找不到任何内容；ciphertool.sh 会中途停止。请更正或移除该行</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 在 cipher-text.properties 中没有对应的行：别名本身会被当作密码。请添加一行，或移除该别名</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 在 cipher-tool.properties 中没有对应的行，ciphertool.sh 会因此停止。请添加一行，或移除该密码</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>含有超过 %1 个别名，无法检查</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 不在安装包中；其作用由启动命令完成</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 不在安装包中；请在节点上的该文件中设置：%2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 中有 %2 个密码已加密，保持不变。更改过的密码请通过 ciphertool.sh -Dchange 提供</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 含有 ${，产品会将其替换；请选择不含它的密码</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 含有换行符或文件无法容纳的其他字符；请选择不含此类字符的密码</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>%1 的密码为空，Secure Vault 无法保存；请设置密码，或不使用 Secure Vault</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>%1 的密码含有 ]，ciphertool.sh 会在该处将其截断；请选择不含该字符的密码，或不使用 Secure Vault</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>超过 %1 MB；配置文件不会有这么大</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>含有 NUL 字节；不是文本文件</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>键 %1 多次出现，位于第 %2 行；请只保留其中一个</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>属性文件只有键和值</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>未指定键</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>缺少键 %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 多次出现，位于第 %2 行；请只保留其中一个</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 不是变量名</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>没有启动 %1 的 java 命令</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 不是 -Dname 之类的 Java 选项</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>没有以 %1= 开头的行</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>shell 脚本只有变量和 Java 选项</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>%1 的引号使其值的范围不明确</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>%1 的新值含有换行符</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>不支持编码 %1；请将文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>其字节不是 %1；请更正文件或其声明的编码</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>两处编辑重叠，或有一处超出文本范围</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>编码 %1 缺少一个要写入的字符</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>带有含内部子集的文档类型声明，无法安全编辑；请将其去掉</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>有一个标签的属性超过 %1 个</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 匹配到 %2 处，位于第 %3 行；请合并为一处</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>没有与 %1 匹配的内容；存在的是 %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>没有与 %1 匹配的内容</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 不是 %2 的同级元素</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>要写入的内容与 %1 不匹配</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>路径 %1 必须指定一个元素</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>XML 文件没有 Java 选项</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>新值含有 XML 无法容纳的字符</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>要插入的 XML 在名称、注释或 CDATA 节中含有文件编码所没有的字符</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>元素 %1 含有文本，因此无法放入元素</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>要插入的 XML 含有 NUL 字节</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>要插入的 XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>不是格式正确的 XML：%1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>不是格式正确的 XML：&amp; 之后不是已知的实体；在文本中应写为 &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>元素层级超过 %1 层</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>含有未写在标签中的属性</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>路径结尾</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>元素名</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>带引号的值</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>右引号</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>路径 %1 有误：第 %3 列处应为%2</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>元素 %1 含有子元素，因此无法设置文本</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault：使用 Secure Vault 时，ciphertool.sh 会在每台主机上询问密钥库的密码，每次启动时也会询问，playbook 无法应答；请导出部署包并按运行手册操作，或关闭 Secure Vault</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>节点 ID“%1”不能用作文件名；请使用字母、数字和 -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>有两个节点名为“%1”；请为每个节点指定各自的 ID</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>此处可用空间为 %1，而所有节点（%2）的完整安装包需要 %3；请腾出空间，或选择其他文件夹</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>无法创建</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>无法写入：%1；请选择其他文件夹</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>无法创建</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>占用了该位置，且不是文件夹；请将其移除，或选择其他文件夹</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>占用了该位置，且不是文件；请将其移除，或选择其他文件夹</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>无法写入：%1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>读取之后发生了变化；请重新开始</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>是文件夹；完整安装包由 zip 制作：请将下载的安装包 zip 指定为“source”，或只写入含更改文件的部署包</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>无法放入 zip：%1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>无法写入</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>URL 选项</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>驱动程序类</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>Secure Vault 的使用</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>在其他 %1 个节点上</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1：%2为“%3”，而%5为“%4”</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>在该处写入“%1”，或将此处的值写到其他所有节点</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>“%1”不是计划可以采用的值</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>产品也不接受该值，或会在启动时自行填写。</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>在该处更正，或在计划中输入</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 未将 %2（%3）列为成员</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>它只能通过其他节点找到该节点。</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>它未列出任何其他节点。</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>添加该成员</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 列出了成员 %2，而它不属于任何安装目录</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>未提供其安装目录，或地址有误。</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>一并导入其安装目录，或移除该成员</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 将自身 %2 列为成员</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>通过该地址找不到其他节点。</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>改为列出其他节点</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 会提交，%2 也会提交</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>两个提交节点会互相覆盖。</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>只保留一个节点，其余节点的 AutoCommit 均设为 false</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1：%2 是 H2，即仅属于该节点的文件</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>其他节点看不到其中的内容。</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1：%2 的 URL 仍含有指南中的占位符</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1：%2 的 URL 不是 jdbc:mysql://HOST:PORT/DATABASE 的形式</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>计划只支持一台 MySQL 服务器。</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>填写实际的值</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>更正它，或在计划中输入该数据库</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1：%2 的 URL 或用户保存在 Secure Vault 中</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>文件中只有其别名。</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>在计划中输入</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1：%2 的 URL 含有密码</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>计划会将其略去。</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>从 URL 中移除密码；它有专门的位置</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1：%2 使用数据源“%3”，而该数据源不存在</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>它可能位于注释中，或用了别的名称。</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>指定一个存在的数据源</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1：%2 未指定数据源</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>该元素不存在，或拼写不同。</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>指定数据源；`das-setup diff` 会显示位置</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 将%2保存在自己的数据库中</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>该节点的注册表使用的是“%1”。</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>指定所有节点共享的数据源</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1：没有存储使用数据源 %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>事件不会写入 HBase。</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>在 analytics-config.xml 中指定它，或将其移除</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 运行 HA 模式，但不是接收器</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>它可能会从接收器手中夺走主动角色。</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>在该节点上关闭 HA 模式</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 运行 HA 模式，而另有两个接收器也在运行</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>它会将每个事件再发布一次。</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 是接收器，但未启用 HA 模式</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>未启用任何模式。这样每个接收器都会发布每个事件。</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>“%1”是第一个启用的模式，而只有第一个生效。这样每个接收器都会发布每个事件。</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>启用 HA 模式，且不启用它之前的任何模式</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 没有 %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>%1 的每个安装包都包含它。</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>从安装包中取用</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1：%2 在其中出现两次</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>产品读取的是第 %1 行的那一个。</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>移除另一个</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 重复定义了数据源 %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>第一处位于 %1 的第 %2 行。此后服务器不再加载其他数据源。</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>移除其中一个</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1：%2 与其值之间没有分隔</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>整行会被当作一个没有组件查询的名称。</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>在 %1 之后加一个空格</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>%1 的角色由其启动命令决定，而安装目录中没有启动命令；已将其视为 %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>不带选项启动的节点承担所有角色。</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>在计划中更正角色</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 是刚解压的 %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>其中未配置任何集群设置。</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>对其进行配置，或将其略去</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>其自身的注册表</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>用户存储</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>挂载的注册表</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>处理后数据</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>不是文件夹；请指定节点的安装目录</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>是 %1，而之前的安装目录是 %2；一个集群只能使用一种产品</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>重复指定</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 未挂载 %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>它会独自保留注册表的这一部分。</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>添加该挂载；`das-setup diff` 会显示它</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1：%2 的挂载未指向任何数据库</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>为两者使用相同的名称。该节点在此期间写入自身注册表的内容仍保留在那里</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>没有带 dbConfig 的 remoteInstance 的 id 为“%1”。</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>没有带 dataSource 的 dbConfig 的名称为“%1”。</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1：cacheId 不是 %2 的用户和 URL</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>与 dbConfig 同时使用时，它不起作用。</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>其中没有 bin/version.txt：请选择安装包的 zip，或 bin 所在的文件夹</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 是 Data Analytics Server 的后继产品，通过其他文件配置</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>%1 的版本未知</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>不支持 %1</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%1 中没有 %2：此安装包不含分析服务器</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>这是 %1 的分析文件夹：请选择安装包自身的文件夹，它在其中为 %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%1 中没有 %2：此安装包含有集成器，但不含分析服务器</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>缺失：请选择 bin 所在的文件夹</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1。受支持的有：%2。</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>不是安装包内的路径</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>经由指向安装包之外的符号链接；请将文件本身放在该处</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>不是文件；产品安装包的此处是文件</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>有 %1 字节；配置文件不会超过 %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>示例安装包</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>未指定产品安装包：请选择安装包的 zip 或解压后的文件夹</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>不存在：请选择产品安装包的 zip 或解压后的文件夹</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>是管道或设备：请选择产品安装包的 zip 或解压后的文件夹</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>无法读取：%1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>已损坏；请重新下载安装包</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>条目“%1”既是文件又是文件夹；请重新下载安装包</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>条目“%1”超出了 zip 自身的文件夹；请重新下载安装包</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>条目“%1”重复出现；请重新下载安装包</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>无法作为 zip 打开：%1；请选择安装包的 zip 或解压后的文件夹</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>已加密；请使用下载时的原样安装包</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>无法读取：%1；请重新下载安装包</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>数字过大</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>超过 %1 MB；计划不会有这么大</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>不是有效的 JSON：%1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>含有 NUL 字节</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>必须是带引号的文本</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>必须是整数</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>超出范围</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>必须是 true 或 false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>未知的“%1”；请使用 %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>必须是列表 [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>重复出现</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>计划中从不保存密码；请使用 --secrets FILE 或环境变量</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>不支持超过 %1 个节点的集群</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>%1 与本机的时钟一致</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>%1 的时钟比本机快 %2</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>%1 的时钟比本机慢 %2</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>让所有计算机的时钟与同一台时间服务器同步</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>请在首次启动前校准时钟：否则 HBase 会拒绝 RegionServer，事件也会归入错误的时间。让所有计算机的时钟与同一台时间服务器同步</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>不是 Hadoop RPC 的帧</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>不是 Hadoop RPC 的应答</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC 的应答不完整</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase 版本低于 0.96：DAS 无法读取其 znode</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS 需要 HBase 1.1.2 或更高版本</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase 版本过低</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase 已在 ZooKeeper 的 %1 处注册</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase 未报告其版本</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 在此处为 %2，在计划中为 %3</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase 让客户端连接的主机名在此处无法解析：%1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>主机名无法解析</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase 没有活动的 master</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>使用 %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>活动的 master 是 %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase 没有 RegionServer</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>时间已用完</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper 未报告 HBase 的运行位置</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>Znode</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>名称</translation>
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
        <translation>查看 ZooKeeper 的日志</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper 中没有 %1：HBase 从未使用它启动过</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>使用此仲裁启动 HBase，或指定它所使用的仲裁</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper 中有 %1，但没有 DAS 查找 HBase 时使用的 %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>无法读取 ZooKeeper 中的 %1：%2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>仲裁中没有成员能建立会话：%1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode 无应答</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 不是 NameNode：它使用 HTTP</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>填写 fs.defaultFS 的端口（通常为 8020 或 9000），而不是网页的端口</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 要求使用 Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS 登录 HDFS 时不使用它：请使用 hadoop.security.authentication 为 simple 的集群</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 是 Hadoop 服务器，但不是 NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>填写 core-site.xml 中 fs.defaultFS 的主机和端口</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 仍在启动</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>一分钟后再测试</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 拒绝连接：%2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>查看 NameNode 的日志</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>是 NameNode；它只向超级用户报告版本</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>是 Hadoop %1 的 NameNode</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS 需要 Hadoop 2.6.0 或更高版本</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>它是活动的 NameNode</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>这个 NameNode 的状态为 %1：不提供文件服务</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>在计划中指定活动的 NameNode</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>只有活动的 NameNode 才能报告</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>NameNode 未报告：%1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode 处于安全模式：目前无法写入</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>安全模式已关闭</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>在其退出安全模式之前，请勿启动任何节点：hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 个块缺失，%2 个块损坏</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>启动已停止的 DataNode，然后运行 hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>仅有 %1 可用，共 %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>为 DataNode 增加空间</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>没有 DataNode 加入：没有空间</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>启动 DataNode，并查看其日志</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 可用，共 %2</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>NameNode 应答出错：%1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>安全模式</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>容量</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>检查端口：应为 NameNode 的 core-site.xml 中 fs.defaultFS 的端口（通常为 8020 或 9000），而不是其网页的端口</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 不是 NameNode：%2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>它使用 HBase 协议</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 使用 Hadoop IPC 版本 %2：低于 Hadoop 2.1</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>检查端口：ZooKeeper 的客户端连接其 clientPort，通常为 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 是 ZooKeeper 服务器，但不提供服务：它没有仲裁，或仍在启动</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>启动其他成员，并检查其 zoo.cfg 中的 server 行</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>不是 ZooKeeper 的应答</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>它不应答 srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 使用的不是 ZooKeeper 协议：%2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>它是仲裁的唯一成员</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>有 %1 个成员（共 %2 个）运行时，仲裁即有效</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>是 ZooKeeper 服务器</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>服务器无应答</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>查看该成员的日志</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>没有会话</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>可建立会话：仲裁有效</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>可建立会话</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>它不应答 srvr 命令</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>它单独运行，不知道另外 %1 个成员</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>在每个成员的 zoo.cfg 中为所有成员各写一行 server，或在计划中只指定这一个</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1，%2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper 在 %2 内未应答 %1</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper 不允许读取 %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper 无法提供 %1：%2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 不是 ZooKeeper 的地址</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 在 %2 内未建立会话</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>解析器在 %2 内未应答 %1</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 在本机上无法解析</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>%2 的全部 %1 个端口均空闲</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 已在运行（进程 %2）：被占用的有 %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>在替换其文件之前先停止它</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>本机上有程序占用了 %1 的端口：%2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>用“ss -ltnp”查看占用者；将其停止，或为 %1 指定其他端口或端口偏移量</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>空闲端口</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>此前已创建：%1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>URL 选项要求加密，而服务器不提供</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>计划未指定驱动程序类</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>使用 com.mysql.jdbc.Driver，Connector/J 8 起使用 %1</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 没有类 %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 对 %2 而言过旧</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 适用于 %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 不允许 %1 登录：用户或密码错误</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>检查两者，并确认该账户可以从本机登录。服务器的消息：%3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 在 %2 上不使用密码登录</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>该账户使用其所在计算机的登录方式。请为集群创建一个带密码的用户</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 不允许从本机登录</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>为所有节点的地址创建该账户；如需测试，还要包括本机的地址：CREATE USER &apos;name&apos;@&apos;address&apos;。服务器的消息：%3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>由于中断的连接过多，%2 已阻止本机</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>在服务器上运行 FLUSH HOSTS，并调高 max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 不再接受新的连接</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>调高 max_connections，或该用户的限额。服务器的消息：%3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 在 %2 上没有此权限：%3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>请管理员授予权限：GRANT ALL PRIVILEGES ON database.* TO 该用户</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 的密码是旧格式，已不再被接受</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>用 old_passwords=0 重新设置密码</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>%1 的密码已过期</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>用 ALTER USER 设置不过期的新密码</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>账户 %1 已锁定</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>用 ALTER USER ... ACCOUNT UNLOCK 解锁。服务器的消息：%3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 只接受加密连接</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>从 URL 选项中移除 useSSL=false</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 的登录方式在此处不可用：%3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 要求 %1 使用可能泄露密码或此处未知的登录方式</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>让该账户使用 mysql_native_password 或 caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>%1 的登录中断：%3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>使用 caching_sha2_password 时，服务器需要 TLS 或其 RSA 密钥；此时 Connector/J 的 URL 选项中需要 allowPublicKeyRetrieval=true。也可让该账户使用 mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>未能与 %2 建立加密连接：%3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>检查服务器的证书和 tls_version，或在 URL 选项中设置 useSSL=false</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 目前不在其 Galera 集群中：%3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>让其重新加入，或指定该集群的其他节点</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 正在关闭</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>启动它，然后再测试</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 不接受更改：%3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>指定主服务器而不是副本，或关闭 read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 不接受该名称：%3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>使用字母、数字和下划线，最多 64 个字符</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 违反 MySQL 协议：%3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>检查端口，以及本机与服务器之间的设备</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 关闭了连接</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>查看服务器的错误日志。此处的消息：%3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 不允许 %1 无密码登录</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>输入密码</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 的消息：%3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>在服务器手册中查找错误 %1</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>加密</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>字符集</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接数</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>驱动程序</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 应答：%2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>在服务器上启用 TLS，或在 URL 选项中设置 useSSL=false</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>URL 选项要求加密，而服务器不提供：数据以明文传输</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>服务器不提供加密，也未要求加密</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>连接未进行到这一步</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>服务器提供加密；URL 选项将其关闭</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>使用 %1 加密；驱动程序还会检查证书，而本测试不检查</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>将其导入每个节点上 Java 的信任库，或在 URL 选项中加入 verifyServerCertificate=false</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>使用 %1 加密；不检查证书</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 只能通过加密连接登录</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>需要先登录</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>需要先加密</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>需要先有数据库</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>需要先连接服务器</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>服务器上有 %1，且区分大小写。 </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 在此服务器上是同一个数据库</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>它不区分大小写（lower_case_table_names 为 %1）。请使用不只是大小写不同的名称</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%2 个数据库中有 %1 个缺失或对 %3 不可见，而该用户无权创建：%4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>请管理员运行 das-setup databases 给出的 SQL，然后运行：GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%2 个数据库中缺少 %1 个：%3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 可以创建它们：das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 可以在所有数据库中创建和使用表</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 在 %3 上缺少 %2</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>对每一个运行：GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 个节点，每个有 %2 个连接池，每池 %3 个连接。 </translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>在 my.cnf 中将 max_connections 设为 %1</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>将该账户的 MAX_USER_CONNECTIONS 调高到 %1</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>在建表之前运行：ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 为 %2；此版本的脚本是为 latin1 编写的</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>使用带普通副本的服务器，或让所有节点使用同一成员</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>服务器禁用了 MyISAM，而各存储要使用它</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>服务器为只读</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>服务器的时钟比本机快 %1</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>服务器的时钟比本机慢 %1</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode 含有 NO_ZERO_DATE：dbscripts/mysql.sql 以及 -Dsetup 会失败，错误为 1067</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>在首次启动前手动运行 %1，不使用 -Dsetup</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>在首次启动前，在执行过 SET SESSION sql_mode=&apos;&apos; 的会话中手动运行 %1，或从服务器的 sql_mode 中移除 NO_ZERO_DATE</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>字符集适用于脚本和索引</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>表由 %1 或 -Dsetup 创建</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 不是 MySQL 服务器：%2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>检查端口；MySQL 的默认端口为 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 应答过慢：%2 内未完成</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>检查服务器的负载，或延长测试时间</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>未尝试</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 拒绝连接</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 在 %2 内未应答</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>无法访问 %1：%2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 接受连接，但随后 %2 没有任何响应</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 在使用 %2 通信之前关闭了连接</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>检查端口，并确认服务器正在运行且在该地址上监听</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>检查防火墙、该计算机是否已开机以及地址 %1</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>检查端口和服务器的负载，或延长测试时间</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>检查端口，以及服务器是否允许本机访问</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>检查主机和端口</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>它使用 %1 协议</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>它的应答为“%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>它发送的是其他协议的字节</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>证书的颁发者不受本机信任</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>证书颁发给了其他主机名</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>证书已过期</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>证书尚未生效</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>证书无法验证</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>对此端口使用 http://，或改用 https 的端口</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>对此端口使用 http://，或改用 svnserve 的端口（通常为 3690）</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>对此端口使用 svn://</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>检查协议和端口：svnserve 通常在 3690 上监听，Web 服务器在 80 和 443 上监听</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 使用的不是 %2 协议：%3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>存储库</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>该用户可以提交；测试未提交任何内容</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>未尝试：时间已用完</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>未尝试：没有 Subversion 服务器应答</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 有应答</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>未尝试：不与不受信任的服务器通信</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>未尝试：未登录</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>未知：服务器未显示任何内容</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>未尝试：无法读取</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>未尝试：没有存储库</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>不登录就不能提交</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>不登录就不能读取</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>输入存储库的用户和密码</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 可以登录，但无权提交</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 可以登录，但无权读取</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>授予 %1 对存储库文件夹的读写权限 (rw)</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>%1 处没有存储库</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>检查 URL 的路径：它以存储库的名称开头</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>是 Web 服务器，但此 URL 处没有 Subversion：%1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>检查主机、端口和路径</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>服务器应答出错：%1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>查看 Subversion 服务器的日志</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>%1 的访问被拒绝：用户名或密码错误</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>检查用户和密码；两者均区分大小写</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>服务器重定向到 %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>输入该 URL</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>证书受信任</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>证书不受信任：%1。主体 %2，颁发者 %3，有效期从 %4 至 %5，SHA-256 %6，SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>已作为 %1 登录</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>服务器目前未要求用户登录</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>存储库的修订版本为 %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>服务器未报告其版本</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 或更高版本</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>更新服务器</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>服务器未报告其时间</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>未尝试：没有可尝试的 URL</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh 不可用：服务器的 Subversion 客户端支持 http、https 和 svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>通过 https 提供存储库，并输入该 URL</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// 指一台计算机上的文件夹：各节点会使用各自的文件夹</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>通过 https 或 svn 提供存储库，并输入该 URL</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>存储库的 URL 没有协议</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion 不支持 %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>输入以 http://、https:// 或 svn:// 开头的 URL</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>这不是 URL</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>输入您的存储库的 URL</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>存储库的 URL 未指定主机</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>这是原始 carbon.xml 中的 URL，没有实际指向</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>存储库 URL 的端口为 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>存储库的 URL 含有用户</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>将其移除：用户和密码有专门的位置</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>集群成员通信 (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>不是文件，而是文件夹、管道或设备</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>无法放置到位</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>完全分布式</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>最小高可用</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>自定义</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 个节点</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 个错误</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 个错误</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 个警告</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 个警告</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 条提示</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 条提示</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收器</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>索引器</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>分析器</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>接收器</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>索引器</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>分析器</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>所有角色</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>无角色</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binary</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA 同步</translation>
    </message>
    <message>
        <source>management</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark 页面</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>1 个数据库</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>%1 个数据库</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>未测试</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>使用自定义部署模式</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>不支持“%1”</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup 不支持此产品。</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 不支持 %2</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>其指南介绍的是其他部署模式。</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>使用部署模式 %1</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>缺少产品安装包</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>部署包由它创建。</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>指定安装包的文件夹或 zip</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>集群没有节点</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>添加其节点</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 是唯一的已知成员</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>它停机时，任何节点都无法加入。</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>添加第二个节点</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>它们全部停机时，任何节点都无法加入。</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>让每个节点列出所有其他节点</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>%1 的 Spark 执行器不经过 Secure Vault 读取该文件。</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>只允许服务器的账户读取该文件</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>%1 个节点均列出所有其他节点</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>每增加一个节点，都要更改所有节点上的文件。可以只将最先启动的接收器作为已知成员：只要节点启动时有一个接收器在运行，就能通过它获知其他节点。</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>只列出接收器</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>集群中每种角色至少需要一个。</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>为一个节点指定角色 %1</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 没有角色</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>它启动后什么也不做。</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>选择它承担的角色</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 有多个角色</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>完全分布式指每个节点只有一个角色。</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>它停机时，其工作无人承担。</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>只有一个接收器节点</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>如果它发生故障，会丢失事件。</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>再添加一个接收器</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>有 %1 个接收器；HA 模式只支持两个</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 和 %2 以 HA 模式运行事件处理器。其他接收器仍为单节点模式，因此实时执行计划会在那里再次发布每个事件。</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>保留两个接收器，或不部署实时执行计划</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 个索引器，%2 个分片</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>没有分片的索引器无事可做。首次启动后分片数无法更改。</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>保留 %1 个索引器，或在产品安装包的 analytics-config.xml 中调高 shardCount</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>最小高可用有两个节点，而此计划有 %1 个</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 未具备全部四种角色</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>在最小高可用中，每个节点承担所有角色。</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>为其指定全部四种角色</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>两个节点存在脑裂风险</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>两者之间的网络中断时，两者都会变为主动，每个事件会发布两次。</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>网络故障后重启其中一个节点</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 使用了集成器的端口</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>该安装包的偏移量为 %1，以便其中的两个服务器可在一台计算机上运行。</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>使用偏移量 %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>集群没有域</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>节点通过域名称找到彼此。</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>使用 wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>域“%1”含有空格</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>它是组名，在每个节点上必须完全一致，包括空格。</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>移除空格</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>数据库“%1”没有名称</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>事件存储没有数据库</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>原始设置是各节点上的文件，其他节点看不到。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>“%1”不能用作数据库名称</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>使用字母、数字、下划线、连字符和 $，最多 64 个字符，则无需加引号。</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 和 %2 是同一个数据库 %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>可以使用，但无法再分别备份、移动或清空。</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>输入其地址或主机名</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>只输入主机</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>“%1”不是主机</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>请输入主机名或 IP 地址，不含端口。</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 在每个节点上指不同的计算机</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>输入节点所见的服务器地址</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 不是端口</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>端口范围为 1 到 65535。</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>每个数据源都用它登录。</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>URL 选项含有密码</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>它会出现在计划、每次的差异以及服务器的日志中。</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>将其移除</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>URL 选项以“%1”开头</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>URL 中的“?”会自动添加。</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>URL 选项含有“&amp;amp;”</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>值在写入时会被转义；此值会被转义两次。</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>直接使用 &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>“%1”不是 URL 选项</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>选项为 key=value 形式，连接符为 &amp;。</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>更正或移除它</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 不是 Connector/J 的类</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>应为 %1，Connector/J 8 起为 %2。</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>应为 %1。旧名称仍可使用，但会记录警告。</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>任何数据源都无法打开。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>“%1”不是 jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>下载的 Connector/J 通常是内含 jar 的压缩包。</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>指定 jar 本身</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 没有 ID</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>“%1”不能用作 ID</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>最多使用 64 个字母、数字、点、下划线和连字符。以字母或数字开头。</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>命名为 %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>有两个节点名为 %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>它们的部署包会同名。</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>将第二个命名为 %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 没有地址</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast 将它告知其他节点，供其访问此节点。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>输入节点的 IPv4 地址</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 使用回环地址 %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>其他节点得到此地址后，会连接到自身。</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>输入其他节点访问它时所用的地址</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 不是单个节点的地址</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>它会原样告知其他节点，没有实际指向。</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>输入节点自己的地址</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>“%1”不是 IP 地址</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 没有主机名</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml 需要用户和客户端访问该节点时所用的名称。</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>使用其地址</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 没有管理主机名</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>它是该节点管理控制台的名称。</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>使用其主机名</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>“%1”不是主机名</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>主机名由字母、数字、连字符和点组成；不含协议、端口和下划线。</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>输入主机名</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 和 %2 的主机名均为 %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 没有安装目录</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>输入其安装包所在的文件夹</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>安装目录“%1”不是绝对路径</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>脚本和符号链接需要完整路径。</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%1 和 %2 在 %3 上使用同一安装目录</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>每个节点都需要自己的安装包。</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>为每个节点指定各自的文件夹</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 没有数据库</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>其本地注册表 WSO2_CARBON_DB 需要自己的数据库。</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 和 %2 共用数据库 %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 将共享数据库 %2 用作自己的数据库</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>其本地注册表会与所有节点共享的内容混在一起。</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>产品安装包</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>%1 的安装目录</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>无法使用产品安装包</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>产品安装包是 %1，而计划针对 %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>各版本的文件互不相同。</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>改为针对 %1 制定计划</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>产品安装包缺少 %1</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>节点需要更改该文件。</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>使用下载时的原样安装包</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>其中有 %1。</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>其中缺少 %1。</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>%1 的安装目录不是 %2 的安装包</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>将产品安装包解压到该处</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>使用从未运行过的安装包，或删除该文件</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 和 %2 的节点 ID 相同</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 上有服务器正在运行：进程 %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>服务器只在启动时读取其文件。</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>在更改其文件之前先停止它</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 曾经启动过：其中有 wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>其中可能留有那次运行的数据。</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>使用从未运行过的安装包</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 中有 hazelcast.xml，会覆盖此计划的成员设置</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>服务器会读取它，而不读取 axis2.xml 的网络设置。</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1：%2 也会被加载，但不是 XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1：%2 也会被加载，并重复定义了 %3</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>服务器会读取该文件夹中所有的 *-datasources.xml，出现此类错误后不再读取其他数据源。</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>将其移除，或重命名，使其不以 -datasources.xml 结尾</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>其中有 das-setup 文件夹</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>产品安装包曾经配置过：%1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>除非计划更改，否则每个节点都会得到这些设置。</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>没有它，服务器虽会启动，但只记录一个错误，不进行任何同步。</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>选择空闲的端口</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>将端口 %1 用于 %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>将节点放到不同的计算机上</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>将偏移量 %1 用于 %2</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 和 %2 共用 %3:%4</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast 会将其中一个移到下一个空闲端口，而其他节点不会到那里查找。</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>端口偏移量 %1 无效</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>偏移量为 0 或更大的值。</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>它会将端口移到 %1；最大端口为 65535。</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 会打开 %2 两次</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>它的两项服务都要使用该端口。</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 和 %2 都会打开 %3</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>集群端口需要使用该计算机上其他服务未用的号码；偏移量不会改变它。</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>它们在 %1 上冲突，后启动的会失败。同一台计算机上的节点需要不同的偏移量。</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark 会等待所有 master，因此永远无法启动。</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark 至少需要一个 master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>没有备用 Spark master</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>分析器的数量足够设两个。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>“%1”不是绝对路径</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>该链接在每个分析器上必须位于同一位置。</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>各分析器的安装目录不同</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark 在各处使用同一路径：指向各安装目录的符号链接。</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 是安装目录</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>链接不能与其目标位于同一位置。</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%1 和 %2 在 %3 上共用一个链接</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>它只指向一个安装目录；两个节点的执行器都会从该处运行。</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>将分析器放到不同的计算机上</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>ZooKeeper 仲裁为空</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>HBase 要通过它查找；没有它，每个节点都会查询自身。</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>输入 ZooKeeper 主机</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>只输入主机名</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>仲裁只列出主机；其端口是单独的值。</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>仲裁中有主机重复</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>只写一次</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>仲裁有 %1 个成员，为偶数</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>它能承受的故障数并不多于 %1 个成员的仲裁。</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>检查是否缺少主机</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>使用 2181</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>输入 host:port</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>使用 %1:60000</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>“%1”不是 host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>输入 NameNode 的 hdfs://host:port</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS 没有地址</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 将索引数据保存在那里。</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>输入 hdfs://host:port</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>使用 hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>“%1”不是 hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>不使用 HDFS</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 将索引数据保存在自己的磁盘上。</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>将其略去</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>每个节点都必须能通过 DNS 或其 hosts 文件解析所有 Hadoop 主机。</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>它会破坏 hosts 文件。</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>移除该行</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>第一行会生效。</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>移除第二行</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>“%1”不是 IPv4 地址</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>它是为 %1 填写的。</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>输入该主机的地址</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>查询该名称的每个节点都会查询到自身。</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>输入节点所见的地址</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>节点之间没有同步</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>在一个节点上部署的内容不会到达其他节点。</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>在每个节点上部署每个应用程序，或使用 Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>存储库没有 URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>输入 Subversion 存储库的 URL</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>它以 http://、https:// 或 svn:// 开头。</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>在前面加上 http://</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh 在此处不可用</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>服务器的 Subversion 客户端支持 http、https 和 svn。</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>存储库的 URL 是占位符</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>它来自指南或产品安装包，没有实际指向。</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>用户和密码有专门的位置；写在这里会出现在日志和差异中。</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>存储库没有用户</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>没有节点提交</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>只应有一个节点提交。通常选择接收器。</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>没有名为 %1 的节点</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>这样就没有节点提交。</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 会提交，但不是接收器</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>接收器最先启动，因此提交节点最好是其中之一。</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>未指定 Subversion 客户端</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>“%1”含有 ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>服务器会将 ${name} 替换为系统属性。</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>输入值本身</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>“%1”含有 @das-setup:</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>使用 Ansible 部署时，会在该处填入密码。</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>输入其他值</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>有一个值含有换行符、控制字符或方向标记</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>它无法写入文件的一行，或会显示成其他内容。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>“%1”前后有空格</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>服务器会将其当作值的一部分。</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>移除空格</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>从此行起阅读日志</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>启动用时 %1 秒</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark master</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>数据库的字符集所占字节数超过索引的上限</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>删除该数据库，用 CHARACTER SET latin1 重新创建，再运行安装包的脚本</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>适用于 MySQL 5.6 的脚本在较新的服务器上运行过</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>删除并重新创建该数据库，然后按运行手册运行脚本，不使用 -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>调高 max_connections：每个节点对每个数据库约打开 50 个连接</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>JDBC URL 的选项被当作数据库名称：缺少“?”</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>有数据库不存在</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>创建它：das-setup databases 会输出 SQL</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>数据库脚本中有一条语句失败</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>阅读其下方的原因；中断的脚本需要在空数据库上重新运行</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>无法创建数据库的表</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>按运行手册，在空数据库上手动运行安装包的脚本</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>数据源的提供程序未启用</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>在 analytics-datasources.xml 中取消该提供程序所在行的注释</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>数据源文件的格式不正确，原因多为 URL 中有未转义的 &amp;；其中的数据源均未加载</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>在该行所指的文件中写为 &amp;amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>有两个数据源同名</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>移除第二个，它通常是 *-datasources.xml 旁边的副本</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>无法加载数据源的提供程序</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>将文件中的提供程序类与原始文件比较</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>无法设置某个文件的数据源</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>阅读该行末尾的原因</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>节点启动时 HDFS 处于安全模式</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>等待 NameNode 退出安全模式，然后重新启动该节点</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>数据库报告的名称不为存储所知</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>使用 MySQL Connector/J：MariaDB 的驱动程序会报告其他产品名称</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>无法连接存储的数据库</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>HBase 数据源的定义与存储所期望的不符</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>无法访问 HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>HDFS 数据源的定义与文件系统所期望的不符</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>无法访问 HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>无法创建记录存储</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>将 analytics-config.xml 与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml 指定的主存储不存在</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>记录存储指定的数据源不存在</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>比较 analytics-config.xml 与 analytics-datasources.xml 中的名称</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>存储未就绪；服务器仍会启动，但不使用存储</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>阅读该行末尾的原因，然后重新启动该节点</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml 指定的数据源不存在</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>将 registry.xml 与 master-datasources.xml 比较</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>没有数据源使用 registry.xml 所要求的 JNDI 名称</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml 将同一实例挂载了两次</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>移除第二个</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>节点自己的数据库中，该位置已有以前启动时的挂载或某个资源</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>移除节点自己的数据库中该路径处的内容，或从空数据库开始</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>有一个挂载未指定实例，已被忽略</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>将 registry.xml 与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>用户存储未就绪，许多组件因此无法启动</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>检查用户数据库及其账户、表和驱动程序</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>其他节点被告知到 127.0.0.1 查找此节点</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml 指定的成员方案不存在</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>将 membershipScheme 设为 wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>无法设置集群功能</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>阅读其下方的原因</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>剩余节点过少，因此该节点自行关闭</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>启动缺少的节点，或调低静态仲裁数</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>无法完成启动</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>服务器未能启动</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 在使用 -Dsetup 启动时会记录此消息；没有影响</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>无需执行任何操作</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>停止占用者，或为节点指定其他端口偏移量</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>JMX 端口被占用</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Thrift 事件端口被占用</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>Binary 事件端口被占用</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>事件同步端口被占用，或其地址不属于此节点</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>将 event-processor.xml 中的 eventSync 与节点的地址比较</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>HA 管理端口被占用，或其地址不属于此节点</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>将 event-processor.xml 中的 management 与节点的地址比较</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>有端口被占用</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml 未启用任何模式</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml 为另一节点提供的地址没有实际指向</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>将 eventSync、management 和 presentation 的主机名设为节点的地址</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>被动节点未取得主动节点的状态</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>开放两者之间的 HA 管理端口，然后重新启动被动节点</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>另一节点的事件同步端口无应答；该节点停机时属正常情况</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>如果它正在运行，请开放两者之间的端口</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>此版本不识别 carbon.spark.master 的值</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>在 DAS 3.0.x 中设为 local，在更高版本中设为 carbon</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark 要使用集群功能，而集群功能已关闭</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>在 axis2.xml 中启用集群功能</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>为 Spark 指定的符号链接不存在</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>在每个节点的同一路径处创建指向安装目录的链接</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>没有分析器运行 Spark master</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>重新启动分析器</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark 未能启动</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>有脚本要在不是分析器的节点上运行</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>在分析器上运行它；将此节点的启动命令与运行手册比较</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>此版本仅在设为“local”时才组成自己的 Spark 集群</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>将 carbon.spark.master 设为 local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>“local”在此版本中仍可使用，但应为“carbon”</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>将 carbon.spark.master 设为 carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Spark 集群就绪之前有脚本要运行</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>如果一直如此：请按 carbon.spark.master.count 的数量启动分析器</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>失去了一个 Spark worker</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>检查该分析器是否在运行，以及其内存</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>无法访问某个索引器</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>检查所有索引器是否都在运行并已加入集群</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>另有节点也在提交</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>只在一个节点上将 AutoCommit 设为 true</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>放置 SVNKit 和 Trilead 的 jar，然后重新启动</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>部署同步器没有可用的 URL</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>将 carbon.xml 中的 DeploymentSynchronizer 与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>无法在 Subversion 存储库中创建文件夹</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>无法从 Subversion 获取构件</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>无法将构件提交到 Subversion</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>部署同步器未启动</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>部署同步器的一次运行失败</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>该位置有不受 Subversion 管理的文件</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>如果持续如此：请移走 deployment/server 后重新启动</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>无法读取日志：%1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>日志不是文件：是管道或设备</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>没有日志：%1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>日志中没有服务器的任何行</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>启动该节点，或用 --logs %1=FILE 指定其 wso2carbon.log</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>将较早的 wso2carbon.log.YYYY-MM-DD 放在其旁边</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>启动正在等待 %1 台任务类型为 %2 的服务器</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>启动正在等待 %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>查找此行之上的第一个错误</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>启动尚未完成</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>服务器已停止</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>集群功能已关闭</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast 由 %1 配置，因此 axis2.xml 不生效</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>移除 hazelcast.xml 或 -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>成员方案是 %1，而不是 wka：不使用成员列表</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>集群域是 %1，而不是 %2：自成一个集群</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast 在端口 %1 上监听，而不是其他节点所查找的 %2</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>端口 %1 被占用，或 axis2.xml 不同：请释放该端口，用 das-setup diff 比较，然后重新启动</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast 告知其他节点到 %1 查找此节点，而不是 %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>如果两者都在运行，则是其间的网络曾中断：请双向开放集群端口，然后重新启动其中一个</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>没有日志显示它与 %1 在同一集群中</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>比较域、地址和成员（das-setup diff），并双向开放集群端口</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 在集群中，但不是计划中的节点</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>将其添加到计划，或为其指定其他域；也可能是计划中的某个节点的地址与计划不同</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>它是协调者，%1 也是：集群不止一个</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>比较域和成员，双向开放集群端口，然后重新启动较小的集群</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>它将 %1 而不是 %2 视为数据服务组的领导者：集群不止一个</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>将节点的文件与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 不存在</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark 仅在此节点上单独运行</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>是分析器，但 Spark 未启动</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>将其启动命令与运行手册比较，并查找上方的错误</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark 不可用：没有分析器启动 client；%2 个 master 中有 %1 个已就绪</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>按 carbon.spark.master.count 的数量在同一集群中启动分析器</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>有 Spark master 运行在不是分析器的节点上</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>用运行手册中的启动命令启动它</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>它在建立索引，但不是索引器</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>是索引器，但未建立索引</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>事件以单节点模式处理：每个接收器都会发布每个结果</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>它未成为 HA 模式事件处理的主动或被动成员</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>将 event-processor.xml 与计划比较（das-setup diff），并查找上方的错误</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>它是主动成员，%1 也是：结果会发布两次</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>让两者处于同一集群中，然后重新启动其中一个</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>没有任何行表明存储已就绪</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>查找上方的错误；存储失败不会阻止启动</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>未挂载共享注册表</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>它在提交构件，而只应由 %1 提交</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>启用了 AutoCommit 的节点</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n 次)</numerusform>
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
        <translation>HBase 的 ZooKeeper</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>写入用于分发部署包的 inventory、变量和 playbook；不询问密码</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>该文件夹中的 README.md 说明需要填写和运行的内容。</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>要写入的文件夹；不存在时会创建</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>写入计划中的安装目录：要么全部写入，要么都不写入</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>原有内容保留在各安装目录的 das-setup-backup 中。如果 `das-setup check` 在计划中发现错误，则拒绝写入。</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>仅此节点</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>即使安装目录中有服务器正在运行也写入</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>为每个节点写入一个 zip，并为整个集群写入一个文件夹</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>zip 含有密码，因此只有您能读取。每个 zip 中的 das-setup/README.md 告诉该节点的管理员要做什么，cluster/RUNBOOK.md 说明如何启动集群。</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>将完整安装包放入每个 zip；计划的 source 必须是 zip</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>每个检查结果一行：严重程度、规则、在计划中的位置、问题、处理方法。退出代码 1：存在错误。</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>此处不可用：%1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 需要一个值</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>请参阅 `%1`。</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>计划文件</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>含有密码的 JSON 文件；只能由其所有者读取</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>输出创建数据库的 SQL，或创建缺少的数据库</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>将集群绘制为 SVG 文件</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>要写入的 SVG 文件</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>以 unified diff 格式显示将要更改的内容</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>针对 apply 写入的内容：比较原始内容与写入内容，以及写入内容与当前内容；如果之后有文件被编辑过，退出代码为 1</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1（默认：%2）</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>显示此帮助</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>用法：%1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>例如：</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>通常的顺序：</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>作为起点的计划；请编辑它</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>计划中的问题</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>各服务是否响应</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>将要更改的每一行</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>每个节点一个 zip</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>各节点是否组成一个集群</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>%1 账户的密码</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>环境变量：</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>密码取自 --secrets 指定的文件、环境变量或桌面密钥环；在终端中会提示您输入。</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>退出代码：</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>完成；未发现问题</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>结果为否：发现错误、测试失败或存在差异</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>调用方式或计划有误；未更改任何内容</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>读取或写入失败；原有内容仍在</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>根据一个计划文件设置 WSO2 DAS 或 EI Analytics 集群：检查计划，显示将要更改的每一行，并为每个节点写入部署包。</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>选项：</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>显示版本</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>详细信息：%1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>参数：</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>将已配置的安装目录读取为计划，并指出它们不一致的地方</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>计划采用多数安装目录中的值。不读取密码。退出代码 1：存在错误。</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>将计划写入此文件</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>每个目标的时限（秒）</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>列出支持的产品</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>每个产品一行：计划中用来指定产品的 ID，以及名称。</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>检查所有产品配置：事实已知、路径有效、ID 唯一</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>将文件恢复到上次部署之前的状态</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>退出代码 1：有文件在之后被编辑过；已输出差异，未更改任何内容。</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>安装目录</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>仅列出安装目录的备份</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>替换之后被编辑过的文件；它们会保留在备份中</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>输出一份作为起点的完整计划</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>然后填入您自己的主机、地址和名称。</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed、minimum-ha 或 custom；默认为产品的第一种部署模式</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>`das-setup products` 列出的 ID</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>将计划及其使用的小型示例安装包写入此文件夹</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>无法创建文件夹 %1。</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>无法写入 %1。</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>要打开的页面：%1。</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>没有页面 %1。可用页面：%2。</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>输出未能完整写入</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1：原有内容保留在此处</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>请指明是哪一个：--product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>无法从安装目录得知产品时指定；为 `das-setup products` 列出的 ID</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>有未知的键；请使用 %1 和 %2</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>已损坏：其中未列出任何已保存的文件</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>无法读取；请以其所有者或 root 身份运行</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>另一个 das-setup（%2 上的进程 %1）正在写入此安装目录；请在其完成后重试。如果没有该进程，请删除 %3</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>已损坏；未放置任何文件</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 或更高版本</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>将各部署包放到其节点上</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>加密密码</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>启动接收器</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>启动所有接收器</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>启动分析器</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>启动所有分析器</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>启动索引器</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>启动所有索引器</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>启动仪表板</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>启动所有仪表板</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>启动 %1</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>启动 %1 及同类节点</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>待之前启动的所有节点在日志中记录“WSO2 Carbon started in”后进行。</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>先启动 %1：它会在 Subversion 中创建文件夹。</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>依次启动，中间不要等待。</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>创建数据库</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>添加主机名</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>是 %1，而不是 %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 基于 Stream Processor：从版本 %2 起，其分析部分不再含有 Data Analytics Server 的任何文件</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>“%1”既不是 Data Analytics Server，也不是包含它的产品</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>此安装包未说明其版本；可能是 %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>用户和权限</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>共享注册表</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>处理后数据</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>事件存储</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>必须是 %1</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>不是 HBase 的应答</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 不使用 HBase 协议：%2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>查看 HBase 的日志</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS 登录 HBase 时不使用它</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 尚未提供服务：%2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>查看其日志：HDFS 处于安全模式时，HBase 会等待</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>可通过名称找到 HBase 的服务器：%1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>启动它：bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>计划中为 %1。DAS 通过 ZooKeeper 查找 master；只有 ports.csv 和数据源中使用计划的值</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>查看 master 的日志：HDFS 处于安全模式时，它会等待</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>启动它们。如果已在运行: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase 仍在启动：没有服务器提供其目录表</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 个 RegionServer 正在提供服务</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 个 RegionServer 正在提供服务</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase 要求使用 Kerberos</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS 登录 HBase 时不使用它：请使用 hbase.security.authentication 为 simple 的 HBase</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>在产品安装包的数据源 WSO2_ANALYTICS_RS_DB_HBASE 中添加属性 zookeeper.znode.parent；HBase 保持不变</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>不是 HBase 服务器的地址</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>如果它是 HA nameservice，请以 host:port 指定活动的 NameNode；发生故障转移时 DAS 会停止工作</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>NameNode 未报告谁可以写入</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 可以写入 %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>只有 %1 可以写入 %2，而 DAS 的索引存放在该处</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>在每个节点上以 %1 身份运行 DAS，或设置 HADOOP_USER_NAME=%1 运行</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>以 %1 身份运行，ACCOUNT 为每个节点上运行 DAS 的账户：hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>未尝试：NameNode 的网页未列出 DataNode</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>接受连接：%1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>开放防火墙。以 127.0.0.1 加入的 DataNode，其 hosts 文件中该地址旁写有它自己的名称：请更正并重新启动它</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNode</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>使用 MySQL Connector/J 5.1.49，它也适用于 MariaDB</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J 需要 URL 参数</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>在 URL 选项中加入 %1，或使用 MySQL Connector/J 5.1.49</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J 可用</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>使用 Connector/J %1 或更高版本</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>在 URL 选项中加入 useSSL=false，或使用 Connector/J %1 或更高版本</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>并非每个 Connector/J 都能连接 %1</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 不提供 Java 自 8u291 起接受的 TLS 版本</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>不加密时，在有人登录过之前，驱动程序会拒绝 %1</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>在 URL 选项中加入 allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>服务器提供加密；但除非 URL 选项中指定，Connector/J 5.1 不会使用</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>使用 Connector/J 5.1.49，并将 URL 选项中的 useSSL=false 替换为 useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 的字符集 %2 过宽：建表会失败，错误 %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 中只有部分表：脚本或 -Dsetup 曾中途中断</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>先删除并重新创建 %1，再运行其脚本</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>用户名只能保留拉丁字母。如需其他文字，请在建表之前运行：ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>用户名只能保留拉丁字母：请在 URL 选项中加入 characterEncoding=UTF-8</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>尚无数据库；由 das-setup 创建的数据库会使用合适的字符集</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>存储库中已有文件：新节点会丢失自己的同名文件夹</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>新集群请使用空文件夹</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>，或代为创建缺少的文件夹：svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>节点仍会接受该证书，但本测试不接受。要测试其余部分，请让本机信任其颁发者</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1：产品的客户端需要 1.7 或更高版本</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>所有节点共用它，因此它必须位于 %1 上。</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 不含 MySQL 驱动程序</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>其清单中写的是另一个库。</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 不是 OSGi bundle：服务器会忽略它</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>使用 %1 时，较大的事件会丢失</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>使用 %1 时，无法存储任何事件</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 会在分析服务器写入记录时失败；8 则不会。</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>移除该选项</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>它需要 Java 17，而这些服务器在 7 或 8 上运行。</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>分析服务器找不到与它所报告的数据库对应的设置。</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>使用 MySQL Connector/J，它也适用于 MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>不带选项时，分析服务器找不到与它所报告的数据库对应的设置。MySQL Connector/J 也适用于 MariaDB。</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>添加 %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>Connector/J 8 及更高版本的驱动程序类使用另一个名称</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>%1 的安装目录路径中含有空格</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>在该处，服务器的启动程序不会启动任何内容，也没有任何提示。</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>将安装包解压到路径不含空格的文件夹</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>索引器将 ID 相同的节点视为一个节点。</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>产品安装包曾经启动过：其节点 ID（%1）会成为每个节点的 ID</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>在 %2 启动之前，删除其安装目录中的 %1</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 没有 %2 驱动程序</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>此版本查找的 %2 中没有 %1 jar。没有它，任何数据源都无法打开。</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>事件位于 %1 中。</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>该日志来自多个容器，其中包括 %1：请分别保存每个容器的日志</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark 在 %1 上侦听，这是该计算机的另一个地址，而不是 %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>启动该节点时，在启动命令前加上 SPARK_LOCAL_IP=%1</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>此版本使用最后创建的网络接口，例如 docker0：请将其移除</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>此安装包是 %1，而计划针对 %2；请选择另一个安装包或另一种产品</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>条目“%1”已损坏：%2；请重新下载安装包</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>节点的磁盘已满</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>被强制终止的服务器在索引上留下了锁，此后该索引未再写入</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>表不存在：数据库的脚本未运行</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>在 JDBC URL 的选项中加入 allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>数据源连接池中的所有连接均在使用中</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>使用 -Dsetup 启动时，会在建表之前记录此消息；没有影响</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>检查 DataNode 是否在运行、是否以其他计算机可访问的地址注册，以及其端口是否开放</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>将 rdbms-config.xml 与安装包中的比较：旧版本的文件被放入了新版本</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>在 hosts 文件中更正该名称；DAS 3.1.0 及更高版本也可在启动命令前加上 SPARK_LOCAL_IP=ADDRESS</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>删除该数据库，并用 CHARACTER SET latin1 重新创建</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase 当时仍在启动</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>HDFS 不允许此服务器的账户写入</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>腾出空间，然后重新启动服务器</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>创建文件夹 /_data 并将其归属于该账户；所有节点以同一账户或同一 HADOOP_USER_NAME 运行</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 登录账户时使用密钥，而驱动程序无权请求该密钥</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>在计划中指定活动的 NameNode，重新写入文件，然后重新启动该节点</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>从此节点无法访问 HDFS 的任何 DataNode</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>无需处理，除非持续出现</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>调高数据源的 maxActive，并相应调高数据库的 max_connections</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>调高此账户的限制 (nofile)，然后重新启动服务器</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>按运行手册，在该数据库上运行安装包的脚本</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark 无法写入自己的表：rdbms-config.xml 中生效的部分缺少 recordMergeQuery 和 recordInsertQuery</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark 使用由计算机名称解析出的地址，而该计算机没有此地址</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>停止该节点，删除该行所指的 write.lock，然后重新启动</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>计划中的 NameNode 不是活动的 NameNode</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>服务器的账户可打开的文件数不足</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>服务器内存不足，其中一部分可能已停止</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>存储的表无法放入 utf8 或 utf8mb4 的数据库</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>此节点仍依赖已不存在的成员，因此其脚本会失败</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>等待它开始提供表，然后重新启动该节点；HDFS 处于安全模式时它不提供表</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>需要 %1：请通过 --secrets FILE 提供，或在终端中按提示输入</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>外部 Spark master</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1。若保持不变，安装目录会照现状继续运行。</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>应用计划，或保持安装目录不变</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>全部 %1 个节点</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>数据库服务器类型</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>其他节点将其放在服务器上。可以使用，但会随节点一起丢失。</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>使用服务器上的数据库</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 将 %2 挂载了两次</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>第一处在第 %1 行。这样注册表无法启动。</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>移除其中一个</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>共享配置注册表</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>挂载的配置注册表</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>必须至少指定一个</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>“%1”不能用作名称；请使用字母、数字、- 和 _</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 未知；本程序最高可读取版本 %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>数据库“%1”是每个节点各自的文件</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>将其放到服务器上</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>%1 服务器没有主机</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>节点位于多台计算机上，并共用一台 %1 服务器。</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>%1 服务器没有用户</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>未指定 %1 jar</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>安装包中没有 %1 驱动程序。没有它，任何数据源都无法打开。</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>%1 服务器没有服务名</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>URL 要指定服务名或 SID。</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>请输入服务名或 SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>请对所有节点使用 IP 地址，或全部使用 DNS 名称。</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>仍要写入吗？</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>连接数据库、ZooKeeper/HBase、HDFS、SVN 和指定的主机；不更改任何内容</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>仅限这些，以逗号分隔：databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>未更改任何内容；加上 --yes 即表示对该问题回答“是”</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1（按 Enter 键：保持原样）</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>指定警报的邮件服务器</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>如果要通过电子邮件发送警报，请在每个接收器的 %1 中设置：所有接收器都要相同，因为每个都可能成为发送警报的接收器。</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>让 API Manager 发送其事件</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>在 API Manager 的每个节点上，于 repository/conf/api-manager.xml 的 &lt;Analytics&gt; 中替换同名元素。该账户是 API Manager 自己的管理员，分析服务器的节点上也必须有此账户，且密码相同。</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>让 API Manager 读取统计数据</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>在 API Manager 的每个节点上，于 repository/conf/datasources/master-datasources.xml 中替换同名数据源，并填入数据库的密码。然后重新启动 API Manager。</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>让 Identity Server 发送其事件</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>在 Identity Server 的每个节点上，于 repository/deployment/server/eventpublishers 的 IsAnalytics-Publisher-wso2event-AuthenticationData.xml 和 IsAnalytics-Publisher-wso2event-SessionData.xml 中替换同名属性。其中的用户名和密码属于分析服务器节点上的某个账户，出厂时为 admin。</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>让 Identity Server 报告登录和会话</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>在 Identity Server 的每个节点上，于 repository/conf/identity/identity.xml 中替换同名侦听器。然后重新启动 Identity Server。</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>让 ESB 发送其事件</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>在 ESB 的每个节点上，于 repository/deployment/server/eventpublishers 的 MessageFlowConfigurationPublisher.xml 和 MessageFlowStatisticsPublisher.xml 中替换同名属性。其中的用户名和密码属于分析服务器节点上的某个账户，出厂时为 admin。</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>让 ESB 收集统计数据</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>在 ESB 的每个节点上，于 repository/conf/synapse.properties 中替换同名的行。然后重新启动 ESB。</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager 的统计数据</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>API Manager 的统计数据</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>IP 地址的地理位置</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>IP 地址的地理位置</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 中途中断：%2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>计划未指定 %1 服务器</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>表：%1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>它们是空的</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%2 个数据库中缺少 %1 个，而 %3 无权创建：%4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>未测试账户和数据库</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>在本机上安装 Java，并在计划中选择驱动程序 jar</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 接受连接</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 需要比本机更新的 Java</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>选择适合节点 Java 的驱动程序</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 无法以 %3 的身份打开 %2：%4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>服务器将使用相同的驱动程序、URL 和账户：%1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 未能在 %3 内打开 %2</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 可以打开所有数据源：%2 %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>URL 选项关闭了加密</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>在 URL 选项中用 sslrootcert 指定其颁发机构的证书，或设置 sslmode=require</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 可以登录</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 开始了 %2 的登录，随后不再响应：未能在 %3 内完成</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>检查服务器的负载，以及本机与服务器之间的设备；或延长测试时间</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>%1 的情况相同或更严重</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>在数据库 %1 中，以其所有者身份运行: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 中没有供 %3 使用的架构 %2</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 无权在 %2 中创建表</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 无权读写 %4 中 %3 个表里的 %2 个</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>请管理员运行 das-setup databases 给出的 SQL，或运行 ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>用户名在 %1 中会丢失部分字符</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>在建表之前，用 ENCODING &apos;UTF8&apos; TEMPLATE template0 重新创建</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>尚无数据库</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>指定主服务器而不是备用服务器；或在 URL 选项中加入 targetServerType=primary，驱动程序便会找到主服务器</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 不支持 ON CONFLICT，而 Spark 和事件存储用它来更新表</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>使用 PostgreSQL 9.5 或更高版本</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>备用服务器，驱动程序会跳过它</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>在 postgresql.conf 中将 max_connections 设为 %1，然后重新启动服务器</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>在节点上使用 PostgreSQL JDBC 42.2.29 和 Java 8。在 Java 7 上没有驱动程序支持：此时请运行 SET password_encryption = &apos;md5&apos;，重新设置该账户的密码，并在 pg_hba.conf 中指定 md5</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>任何驱动程序都可以在此登录</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>该账户使用 SCRAM 密码，并非所有驱动程序都支持</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 不支持该账户所用的 SCRAM 密码</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 可以用该账户的 SCRAM 密码登录</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>节点上需要 Java 8</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 是不能登录的角色</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>请管理员为其运行 ALTER ROLE ... LOGIN</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 不允许 %1 从本机登录</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>将所有节点的地址加入 pg_hba.conf；如需测试，还要加入本机的地址，然后让服务器重新加载配置。服务器的消息：%3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>调高 max_connections，或该账户或数据库的限额。服务器的消息：%3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 目前不接受任何人登录：%3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>等待它启动完成，然后重新测试</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>请管理员执行此操作，或授予权限</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>指定主服务器而不是备用服务器</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 中没有该账户：%3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>请管理员先创建它：CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 不是 PostgreSQL 服务器：%2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>检查端口；PostgreSQL 默认使用 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>在服务器上启用 ssl，或在 URL 选项中设置 sslmode=prefer</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>未能与 %1 建立加密连接：%2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>检查服务器的证书和 ssl_min_protocol_version</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 要求以传输途中任何人都能读取的形式发送 %2 的密码；未发送</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>在 pg_hba.conf 中将 password 改为 scram-sha-256 或 md5，或在服务器上启用 ssl</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>查看服务器的错误日志</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>检查两者，并确认服务器除 Windows 登录外也接受自身的登录账户</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>在该处将其设为 db_owner 的成员</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>请管理员运行 das-setup databases 给出的 SQL</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>各账户可以在每个数据库中创建表</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>需要 Java，以及计划中的驱动程序 jar</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible 已结束，未给出任何消息</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>在 %1 上，%2 中的密码仍为明文</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager 和所有节点共用它，因此它必须位于 %1 上。</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>节点的配置注册表会写入 /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>向此处发送事件的产品也将自己的配置注册表保存在那里：如果在同一数据库中，两者会互相更改对方的内容。</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 和 %2 发送电子邮件的方式不同</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>警报由主动接收器发送，而每个接收器都可能成为主动接收器。</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>在两者的 output-event-adapters.xml 中写入相同的邮件服务器</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>删除该数据库，并用 CHARACTER SET latin1 重新创建：其中的表会在几分钟后出现</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>查找上述数据源的错误，并将 stats-datasources.xml 与计划比较：das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>API Manager 统计数据的数据库不是 latin1，因此无法创建其中的表</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Spark 的脚本找不到 API Manager 统计数据的数据库</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>需要 %1，因为 %2 用它登录：请在“数据库”页面上输入，或通过 --secrets FILE 提供</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>与 --create 一起使用：还会在没有表的数据库中运行安装包的脚本</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>写入一个用于交接的集群说明页面</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>其中有图形、节点及其地址和端口、数据库和服务，以及何时向本机上的安装目录写入了什么。不含密码。</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>要写入的 HTML 文件</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>SSH 尚不认识这 %n 台主机。是否信任？</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>是否恢复上次部署所做的更改？由部署启动的服务器会停止，之前已在运行的服务器会使用旧文件重新启动。</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>未更改任何内容；--new-keys 会信任新的主机</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>只检查节点，并按此顺序说明将在每个节点上执行的操作</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>只检查每个节点是否就绪：Java、空间、时钟、名称、端口、限制，以及能否访问其他节点和所有服务</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>数据库和表已存在：首次启动前不创建</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>不经询问即信任 SSH 尚不认识的主机；密钥已更改的主机始终会被拒绝</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>在 cluster 文件夹中运行一次，所在计算机需有 %1 客户端和任一安装目录。它也会创建表，且只询问一次密码。</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>这会将每个服务器设为 systemd 的服务。从下次启动起，由 systemctl 启动和停止它。</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>届时无人输入密钥库的密码：请将其保存在 password-persist 文件中。</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>让服务器在计算机重启后自动启动</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>依次发送到每个接收器</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>发送到第一个应答的接收器</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>发送事件</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>事件发布器或您自己程序中 DataPublisher 的接收器 URL，按协议列出。还需提供节点上的某个账户。</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>在仪表板前放置 nginx</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>或 HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>其他人正在创建其中的表；请在完成后重试</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>其中可能只有部分表：请删除该数据库，它会被重新创建</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>该处没有可供 %1 创建表的架构</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>已创建 %n 个数据库的表</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>正在创建数据库和表</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 会脱离集群：集群的名称或成员相互发现的方式会更改，使用新旧设置的服务器永远无法会合。请停止所有服务器，然后重新部署</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>将启动</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1：其服务器会停止，其文件会还原为安装包中的文件</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>使用旧文件重新启动</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>由于启动方式更改，将重新启动</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>将重新启动：%1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1；在此期间没有其他节点承担其工作</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>保持原样继续运行</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>继续运行，下次启动时读取 %1</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>将被替换</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>已不在计划中</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>保持原样</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>它已使用旧文件重新运行</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>它不存在，或不是 jar。</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>可以为它制作部署包，但无法从此处向其写入任何内容。</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>%1 的安装目录</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 没有 %2 驱动程序</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>输入完整路径</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>这个密码人人皆知：只有文件权限在保护密钥。</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>请选择受支持的产品</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>请选择受支持产品的安装包</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>在 HDFS 中创建索引文件夹</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>以 HDFS 超级用户身份执行一次，供运行服务器的帐户使用。所有节点上的帐户必须相同，或者为所有节点设置 HADOOP_USER_NAME。</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1：已重命名，因为方案中不再有同名的内容</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%2 上的 %1 由其管理员处理：将下面的 SQL 保存为 %3，然后运行：%4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>`das-setup bundle` 的 %1 也能完成此操作，并会创建表</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>创建服务器上缺少的内容；不更改其他内容。对于 Oracle 和 SQL Server，则输出其管理员要运行的内容</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1：只有指向它的符号链接发生了变化</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>无法创建指向 %1 的符号链接</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 或 8，以及运行服务器的帐户的 JAVA_HOME</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1，已解压且从未启动</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1，位于 %2</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>准备每个节点</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>如果这些是副本，请在方案中填写安装目录的位置；否则请使用符号链接</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>%1 的数据库由其管理员使用部署包中的 %2 创建。创建完成后，请再次部署，且不创建数据库</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>已在上次部署中移出，并保持停止：要恢复它，请部署包含它的方案</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 不能使用 Secure Vault</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>其 ciphertool.sh 需要 %1，而 wso2/analytics/conf 中没有该文件。</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>不使用 Secure Vault</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Spark master 多于分析器：%1 个对 %2 个</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>其他 %2 个中的 %1 个</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>没有规则 %1。`das-setup explain` 会列出所有规则。</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>解释 check 的一条规则，或列出所有规则</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>显示规则所依据的产品、数据库或客户端的行为，以及如何得知这一点。</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>规则的 ID，与 check 输出的一致</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n 个节点不在计划中。是否停止其服务器，并恢复其原始文件？</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>在更改任何节点之前，会先检查所有节点。缺少安装目录的节点会解压安装包。要么配置所有节点，要么都不配置；缺少的数据库和表会被创建；然后按顺序启动节点。如果已有服务器在运行，会说明哪个节点上有哪些更改，并逐个重新启动需要重启的服务器；未能加入的节点会恢复旧文件。计划中已没有的节点会在您同意后停止。按 Ctrl-C 会在当前步骤完成后停止，再次运行同一命令即从该处继续。退出代码 1：有节点未完成；其所在行会说明原因。</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>是符号链接，而 das-setup 从不在该处创建符号链接；请将其移除</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>属于另一个用户；请以该用户或 root 身份单独写入</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>%1 的路径在 %2 中找到多个不同的密码，而 ciphertool.sh 只会保留一个。请为每个密码分别写一个路径</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>Secure Vault 中没有以下机密信息。它们仍为明文：%1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 在 Secure Vault 中的别名为 %2，服务器仍会到那里查找。请启用 Secure Vault，用 `das-setup restore --force` 回退，或移除 svns:secretAlias</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>首次启动其他节点之前，请等待 %1 在日志中记录“Cluster initialization completed”。</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>含有另一个计划（%1）的文件；请选择其他文件夹</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 只有 IPv6 地址，而服务器使用 IPv4 运行</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>起初提供加密，现在不再提供</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 现在以比起初更弱的方式要求 %1 的密码；未发送</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>请确认这是您的服务器。在 pg_hba.conf 中为所有数据库指定同一种方法</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 要求发送传输途中任何人都能读取的密码；未发送</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>让 svnserve 提供 CRAM-MD5 或 DIGEST-MD5，或使用 https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>使用旧文件继续运行</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 是 IPv6 地址；服务器仅使用 IPv4 运行</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>其启动脚本设置了 -Djava.net.preferIPv4Stack=true。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>输入 IPv4 地址</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>另一台服务器同时向空的用户数据库写入了数据</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>重新启动此服务器</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>停止占用者并重新启动服务器，或为节点指定其他端口偏移量</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Web 端口被占用，因此无人能访问此服务器的管理控制台</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>删除已恢复的备份；其中仍含有密码</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 是 %2 的驱动程序类，不是 %3 的</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>请输入数据库用户</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>请输入存储库用户</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>另一个部署尚未完成（%1）。仍要继续吗？</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>其文件会更改</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>使用更改后的文件重启</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>恢复以前的文件</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>停止并恢复以前的文件</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 为“%2”，但需要“%3”</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>请在那里设置“%1”</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1。请从 %2 下载并填入方案</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>用 Maven 下载缺少的 jar 并将其包含在内</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>在每个 ESB 节点上替换 conf/synapse.properties 中的这一行，然后重启 ESB。</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 是独立服务器</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>要创建集群，请添加第二个节点</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 仅用于仲裁计数</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup 不会更改此服务器或成员列表。</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>数据库主机</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>数据库端口</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>数据库用户</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>下载文件的校验和错误</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven 失败。要查看原因，请运行：%1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>发布者</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>仪表板用户</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>仅为新集群使用单独的数据库</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup 不管理 %1 数据库</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>只会使用 %1</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>请输入一个主机，或含 %1 的 JDBC URL</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 会拒绝自签名证书</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>请在 JDBC URL 中添加 encrypt=true 或 encrypt=false</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>方案保留各节点自己的设置。新节点将无法加入。</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>表名对此版本的 Oracle 过长</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>数据库服务器拒绝访问：用户、密码或主机错误，或缺少 Secure Vault 条目</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>请按节点包的 README 添加驱动程序 jar，然后重启服务器</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>请将 carbon.xml 中的 KeyAlias 与 keytool -list 比较</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>被动节点启动期间出现时无害</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>请将服务器证书导入客户端的 client-truststore.jks</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>请增大 Oracle 的参数 PROCESSES</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>连接的一方不信任另一方的证书</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>Spark 已停止，例如在数据库中断之后</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>缺少 JDBC 驱动程序</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>该节点无法访问数据库服务器</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>数据库服务器的连接过多</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>密钥库中可能缺少 carbon.xml 中的密钥别名</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>Oracle 服务器上不存在该服务名或 SID</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>请使用 Oracle 12.2 或更高版本</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>此节点曾等待已离开的索引节点</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>已跳过；可用 %1 回答此问题：%2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>是否登录集群中的另外 %n 台主机？</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>%1 上的 sudo 密码</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>已跳过：%1 需要 sudo 密码或其他 SSH 用户</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>不经询问即登录其他成员</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>输出用于在节点上创建快照的脚本</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>快照包含配置，但不含密码。可用 `das-setup import` 读取。</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 沿用 %2 的设置，但后者的文件不在本机上；请通过 SSH 部署，或指定 %2 的快照</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>与 %1 相同</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>不会复制 %1，因为 %2 的角色不同</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 已安装；请创建不含完整安装包的部署包</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 未运行</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>部署计划以启动该节点</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>快照不完整或已被编辑；请重新创建</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>包含多个服务器；请为 snapshot.sh 指定其中一个的目录</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 的配置已丢失；请选择要沿用哪个节点的设置（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 是新节点；请选择产品安装包</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>未导入成员 %1</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>请重新导入，并同时输入其地址</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>未导入任何节点</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>运行着多个集群的服务器；请输入其中一个：%1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>未找到此集群的服务器</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 沿用 %2 的设置，但后者不是另一个节点</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 将以原始文件为基础</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>它将缺少其他节点的密钥库、用户存储和 jar。</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>沿用 %1 的设置</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>请让每个新节点沿用某个运行中节点的设置（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>无法跳过 %1：有新节点沿用其设置</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>将停止</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>因数据库密码更改，将与其他所有节点一起重启</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 位于另一台主机 %2 上；请通过 SSH 部署，或创建部署包</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>请输入堆大小，例如 4g 或 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>小于 %1 时 Java 无法启动；请输入更大的堆大小</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>SVN 客户端库，见各部署包的 README.md</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>服务器(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>数据库所在服务器的类型。URL、驱动程序、名称和语句都随之而定。</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>数据库服务器所在的计算机，位于每个数据源的 URL 中。每个节点都必须能用此名称访问它：如果使用 localhost，每个节点都会查找自己的服务器。用于故障转移的多台主机依次列出，以逗号分隔。</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>端口(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>数据库服务器的端口，位于相同的 URL 中。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>需要从每个节点访问这些数据库的全部权限。</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>服务(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>服务器的侦听器所识别的服务，位于每个 URL 中。SID 写作 :SID。</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>实例(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>SQL Server 的命名实例，在每个 URL 中代替端口。如果使用该端口上的实例，请留空。</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>每个数据源的 JDBC URL，包括驱动程序的选项。其中不应含有密码。</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>数据库(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>事件的数据库，位于 analytics-datasources.xml 中 WSO2_ANALYTICS_EVENT_STORE_DB 的 URL 中。</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase master(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>master 的名称和端口：analytics-datasources.xml 中的 hbase.master。</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>所有这些主机上的端口，通常为 2181。设置 analytics-datasources.xml 中的 hbase.zookeeper.property.clientPort。</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNode(&amp;E)</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs:// 加 NameNode 的名称和端口：analytics-datasources.xml 中的 fs.default.name。</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>数据文件夹(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>analytics-datasources.xml 中的 dfs.data.dir：Hadoop 各机器存放其 HDFS 部分的位置，与其自身配置一致。</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>存储库 URL(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>每个节点的 carbon.xml 中的 SvnUrl。无法访问它的节点得不到任何已部署的内容。</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>用户(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>每个节点的 carbon.xml 中的 SvnUser。如果没有写入权限，则不会提交任何内容。</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>在 URL 后附加租户 ID(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>每个节点的 carbon.xml 中的 SvnUrlAppendTenantId。如果不启用，所有租户共用一个文件夹，其构件会混在一起。</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>carbon.xml 中的 AutoCommit：此节点启用，其他所有节点关闭。请只在此处部署；部署在其他节点上的内容只会留在该节点。</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>集群域(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>每个节点的 axis2.xml 中的集群域。域不同的节点可以启动，但永远不会加入。</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>将密码保存在 Secure Vault 中(&amp;V)</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>配置文件中使用别名代替密码。在节点上运行 ciphertool.sh 之前，其服务器无法读取密码。</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark master(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>分析器的 spark-defaults.conf 中的 carbon.spark.master.count。Spark 会等到有这么多分析器运行；数字过大时永远不会启动。</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>符号链接(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>分析器的 spark-defaults.conf 中的 carbon.das.symbolic.link。如果链接缺失或指向别处，Spark 就找不到服务器的库。如果所有安装目录的路径相同，请留空。</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>持久保存事件处理状态(&amp;E)</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>设置接收器 event-processor.xml 中的持久化。服务器从不删除 cep_persistence 中的文件。</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>简短的名称，例如 receiver1。它用于命名部署包，并在各列表中表示该节点；不会写入产品的任何文件。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>axis2.xml 中的 localMemberHost，也是所有其他节点的成员列表中的一行。如果使用 localhost 或其他节点无法访问的地址，该节点将一直孤立。</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>集群端口</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>axis2.xml 中的 localMemberPort；不受偏移量影响。它在所有节点之间必须开放，同一地址上的两个节点需要不同的端口。</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>端口偏移量</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>carbon.xml 中的 Offset，会加到服务器的端口上。同一台计算机上的节点需要使端口互不冲突的偏移量；否则后启动的节点无法启动。</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>堆大小</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>设置 wso2server.sh 中的 -Xmx，例如 4g 或 2048m。留空则保持现有大小。</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>主机名</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>carbon.xml 中的 HostName：用户和客户端所得链接中的名称。如果无法解析，链接将无法打开。</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>管理主机名</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>carbon.xml 中的 MgtHostName：管理控制台的名称。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>节点自身的注册表：master-datasources.xml 中的 WSO2_CARBON_DB。两个节点共用一个数据库会破坏彼此的注册表。如果“数据库”页面将每个注册表保留在安装目录中，则不使用它。</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>安装目录</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>节点上包含已解压产品安装包的文件夹（DAS_HOME）。</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>设置来源</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>用于新节点或丢失的节点：从哪个节点获取配置、密钥库和 jar。</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>使用 %1 中的 SVN 客户端库</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>%1 的堆大小无效：%2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java 至少需要 256m 才能启动服务器。</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 需要 SVN 客户端库</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 需要 SVN 客户端库</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>接收事件并存储；使用 -receiverNode 启动。</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>使存储的事件可供搜索；使用 -indexerNode 启动。</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>运行 Spark 脚本；使用 -analyzerNode 启动。</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>向用户显示结果。</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>管理控制台的端口，根据偏移量计算得出。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>“%1”不是数字</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 由计算得出</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>“%1”既不是“是”也不是“否”</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>请在该处创建 .subversion 文件夹，并将此用户设为其所有者</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>请在计划中增大此节点的堆大小，然后部署</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>SVN 客户端无法写入服务器用户的主文件夹</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>与所有其他节点一起重启；数据库必须接受先前的密码</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 将无法加入：方案保留 axis2.xml 的成员设置，而原始文件中没有这些设置。请选择它要沿用设置的节点（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>%2 中的数据源 %1 不会更改；请在那里也输入新的地址或密码</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8，以及运行服务器的帐户的 JAVA_HOME</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>%1 第 %2 行也是如此</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 通告的地址是 %2，但列表中是 %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>请更正此行或成员列表</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 包含 Data Analytics Server，但尚不受支持</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>对于新节点，请手动创建其表并添加驱动程序</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1：axis2.xml 中缺少集群的成员设置</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>用于仲裁计数的服务器不在方案中</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>如果更改域或地址，请在那里也做同样更改</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>运行过的节点仍将配置注册表保留在原数据库中</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>本地注册表会记住该挂载。</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>请使用原始安装包。对于已安装的节点，请导入其快照</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>有证书已过期</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>证书是为另一个主机名签发的</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>脚本读取了不存在的事件表</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>索引对于 DB2 的页大小来说过长</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>请使用证书中的名称连接，或更换证书</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>请以 32 K 的页大小创建数据库</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>请在两个接收器上部署相同的执行计划</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>请部署该表的事件流，或删除该脚本</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>请阅读此行下方的原因，或在 metrics.xml 中关闭 JDBC 报告</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>请在密钥库和客户端的信任库中更换它</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>请用 keytool -list 测试配置中的密码</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>数据库拒绝了指标数据。事件不受影响</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>被动节点缺少主动节点的执行计划</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>密钥库的密码错误</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>注册表无法使用其数据库</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>缺少 %1；请使用 --secrets FILE</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>请启动此角色的其他节点。如果它们已在运行，请重启此节点</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>今天 %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>昨天</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>已存在</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>为空</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>有 %n 个表</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>之后有更改</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>正在测试</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>尚不存在</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%2 个中有 %1 个尚不存在</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>全部存在</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n 个错误</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n 个警告</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>已锁定</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>不需要</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>未访问</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>今天 %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>昨天 %1</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>较早的部署已中断。请先恢复：在另一个标签页上选择“在本机上”</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1（通过 URL）</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>正在测试，%1 / %2。您可以继续工作。</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>在 %1 测试之后有更改</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>已于 %1 停止。%2</translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 重复出现</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>“%1”不是角色</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>第 %1 列</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>通过</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>未测试：已停止</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>创建 %n 个数据库...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>复制设置</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 项%2</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>还有 %1 项类似结果</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 不能用作产品安装包</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>请选择产品安装包的 zip 或文件夹。没有它也可以继续。</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>根据 bin/version.txt 识别。%1。</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>此安装包是哪个版本？</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>其文件与多个版本匹配。</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>这表示的节点超过 %1 个</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>缺少数字</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>范围没有终点</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>范围的终点在起点之前：%1 小于 %2</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>方括号“]”没有对应的起始括号</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>方括号“[”未闭合</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>已启动</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 和 %2 共用数据源 %3；请为两者指定相同的数据库和用户</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>%1 中的用户存储不会更改；请同时在那里输入新的地址或密码</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>%1 的密码仍在 %2 中；请在那里设置新密码</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 仍包含旧地址 %2；如果它指的是此节点，请在那里更改</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>密钥库 %1 不会被复制；请从 %2 复制</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>主机 %1 未被使用</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>这些数据库有自己的 JDBC URL。</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>请更改这些 URL 中的主机</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>此处的 -Xms 不是数字；请在此文件中更改堆大小</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>此文件不是文本：将整体替换。</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>文件差异</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>安装包无法读取</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>请选择其他安装包</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>安装包不受支持</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>请选择受支持的安装包</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>安装包版本未知</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>请选择安装包的版本</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>未找到安装包</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>安装包中没有用于创建表的 %1：请将下载的完整安装包指定为“source”</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1，位于第 %2 个字符</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>缺失；请从原始产品安装包中复制</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>不是普通文件；请用原始文件替换它</translation>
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
        <translation type="unfinished">每次启动都需要 password-tmp 文件：见运行手册第 4 节。 {5 ?}</translation>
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
        <translation type="unfinished">计划</translation>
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
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation type="unfinished">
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
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation type="unfinished">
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
        <translation type="unfinished">登录</translation>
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
        <translation type="unfinished">可访问</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation type="unfinished">已配置</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation type="unfinished">已加入</translation>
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
        <translation type="unfinished">失败</translation>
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
        <translation type="unfinished">事件存储</translation>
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
            <numerusform>%n 个文件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation type="unfinished">
            <numerusform>%n 个节点</numerusform>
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
        <translation type="unfinished">已复制</translation>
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
        <translation type="unfinished">正在配置节点</translation>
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
        <translation type="unfinished">负载均衡器的端口</translation>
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
        <translation>所有问题</translation>
    </message>
</context>
<context>
    <name>das::BackupsModel</name>
    <message>
        <source>all deployed files</source>
        <translation>所有已部署的文件</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>恢复前检查</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>要恢复的文件</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>文件</translation>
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
        <translation>备份</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>要恢复的节点</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>显示更改(&amp;C)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>正在读取备份</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>无法读取备份</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>请选择要恢复的节点</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>刷新(&amp;F)</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>DAS Setup 会在每次部署前创建备份。</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>通过 SSH 时会先停止服务器。如需撤消，请再次部署。</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 有已编辑的文件：%2。它们也会被恢复；编辑过的版本保留在 das-setup-backup 中。</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>跳过 %1(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>跳过已编辑的节点(&amp;S)</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>要恢复的文件：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>已将 %n 个节点恢复为 %1 之前的文件</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>未恢复节点</translation>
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
        </translation>
    </message>
    <message numerus="yes">
        <source>Restoring %n nodes</source>
        <translation type="unfinished">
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
            <numerusform>恢复 %n 个节点吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the last deployment (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation type="unfinished">恢复(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">取消</translation>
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
        <translation>部署包</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>部署包</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>部署包的文件夹</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>节点部署包(&amp;L)</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>部署包含有密码。请只通过安全渠道共享。</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>未创建部署包</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>正在创建第 %1 个部署包，共 %2 个：%3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>此时每个部署包都含有整个服务器，在空的计算机上解压即可使用。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>创建 %n 个部署包(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>%n 个部署包</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>将创建 %n 个部署包和 cluster 文件夹</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>已创建 %n 个部署包</numerusform>
        </translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>完整安装包（每个 %1）</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>完整安装包：需要安装包的 ZIP</translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished">新增</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation type="unfinished">替换 %1 的版本</translation>
    </message>
    <message>
        <source>Creates one zip per node, for someone else to install.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Size</source>
        <translation type="unfinished">大小</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation type="unfinished">请选择产品安装包</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation type="unfinished">请选择文件夹</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation type="unfinished">请输入文件夹的完整路径</translation>
    </message>
    <message>
        <source>Bundles are created from the original files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation type="unfinished">显示(&amp;S)</translation>
    </message>
    <message>
        <source>Cannot open the runbook</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation type="unfinished">运行手册</translation>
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
        <translation type="unfinished">为其让位的文件已保留，名称末尾带有 ~。</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">取消</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation type="unfinished">在本机上创建文件的位置。不会自动传送到节点。</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation type="unfinished">选择(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation type="unfinished">文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation type="unfinished">已停止。未创建任何内容</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation type="unfinished">文件夹保持原样。</translation>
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
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeSummary</name>
    <message>
        <source>Go to %1</source>
        <translation type="unfinished">转到“%1”</translation>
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
        </translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n 个文件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
更改前：%2</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation type="unfinished">更改</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation type="unfinished">查找节点、文件或值</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation type="unfinished">树中只保留含有此文本的内容。按 Enter 键转到树，按 Esc 键重新显示全部。</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation type="unfinished">树的排列方式</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation type="unfinished">按节点或按文件对更改分组。</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation type="unfinished">按节点</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation type="unfinished">按文件</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation type="unfinished">显示密码(&amp;W)</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation type="unfinished">离开此页面后会再次隐藏。</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation type="unfinished">上一处更改 (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation type="unfinished">下一处更改 (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation type="unfinished">复制此文件的差异</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation type="unfinished">文件差异</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation type="unfinished">
            <numerusform></numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation type="unfinished">在 %1 上</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation type="unfinished">此文件为新增文件。它不是文本：%1。</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation type="unfinished">此文件会被替换。它不是文本。</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation type="unfinished">第 %1 处更改，共 %2 处</translation>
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
        <translation type="unfinished">重新检查(&amp;L)</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation type="unfinished">检查节点(&amp;K)</translation>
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
        <translation type="unfinished">取消</translation>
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
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">取消</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation type="unfinished">%1 上的 sudo 密码</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>测试连接(&amp;I)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>停止测试(&amp;P)</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>重新测试(&amp;I)</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>尚无可测试的内容</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>请输入密码以测试连接。</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>尚未测试</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>通过，但有警告。</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>跳过了某些测试。</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>所有测试均已通过。</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>已复制：%1</translation>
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
        <translation>%1，%2：%3</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>更改数据库名称</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>JDBC URL 中的数据库名。每种用途请使用单独的数据库。</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>每个节点上的 H2 文件</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>无需操作</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>用途</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>数据库所在的服务器。按 Alt+Down 可从列表中选择。</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>数据库用户。在 Oracle 中，它是包含表的模式。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>该账户的密码。如果与上面的密码相同，请留空。它保存在内存中，绝不写入计划。</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>更改数据库用户</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>同上</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>本地注册表（每个节点一个）</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>每个节点一个</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>移动数据库</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>密码(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>在 %1 上创建 %n 个数据库吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>创建(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>正在创建数据库。您可以继续工作。</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>集群的数据库服务器和数据库。</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1，%n 台服务器</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>移除此连接(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>其中的数据库会移到其余连接中的第一个</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>添加连接(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>连接到另一台服务器，用于部分数据库</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>每个数据库使用单独的用户(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>每个数据库有自己的用户。没有密码的行使用上面的密码。</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>单独的数据库用户</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>所有数据库使用一个用户</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>显示 SQL(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>创建数据库的 SQL</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>各自位于您选择的连接上</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>在 Oracle 中，每个数据库是一个用户（模式）</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>添加连接</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>移除连接</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>创建 %n 个数据库吗？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>创建 %n 个数据库(&amp;C)...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>测试不会更改任何内容。</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>已创建 %n 个数据库。</numerusform>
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
        <translation>等待中</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>部署</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>部署到节点，或创建供他人部署的文件。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1，今天 %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>正在部署</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>请输入 %1 的密码</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Subversion 密码(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>显示(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>下一步(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>请修复计划中的 %n 个错误</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>&amp;%1 密码</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>请修复计划中的 %n 个错误以进行部署</numerusform>
        </translation>
    </message>
    <message>
        <source>View</source>
        <translation>页面显示的内容</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>最新</translation>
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
        <translation>打开文件夹(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>如果停止，已开始的内容不会残留。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>DAS Setup 在部署期间关闭</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>当前步骤会自行完成，可能需要几分钟。然后再次部署即可继续。</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>打开 %1(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>稍后(&amp;L)</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>在一个节点上部署的内容通过 Subversion 存储库到达其他节点。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN，%1 提交</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>一个节点提交在其上部署的内容，所有其他节点每分钟检出一次。两个提交节点会互相干扰。密码保存在内存中；如果您选择，也会保存在桌面密钥环中。</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>一个节点提交，所有其他节点每分钟检出一次。</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>无(&amp;O)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>密码(&amp;W)</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SVN 客户端库(&amp;L)</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>在此节点上部署构件。它通常是接收器。</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>未提交任何内容。</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>更改部署同步器</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>选择 SVN 客户端库</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java 归档 (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>新的 SVN 客户端库</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN 客户端库</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>选择(&amp;C)...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>选择要添加的 SVN 客户端库</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit 和 Trilead（jar 文件）。产品安装包不含它们。</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>移除 SVN 客户端库</translation>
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
        <translation>停止测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>全部测试(&amp;T)</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>测试整个计划的连接 (Ctrl+T)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>导出(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>SVG，用于网页和编辑器(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG，用于文档和邮件(&amp;P)...</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>包含节点和数据库，用于交接</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>HTML 报告(&amp;R)...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>集群图形</translation>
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
        <translation>关闭前保存对 %1 的更改吗？</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>不保存并关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>继续编辑(&amp;G)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>用户指南</translation>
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
        <translation>第 %1 至 %2 行</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>接收器存放事件的位置，供分析器和索引器读取。</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase，%n 个 ZooKeeper</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase，索引文件位于 HDFS(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>适用于大量事件。需要正在运行的 Hadoop 集群。</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>在上一页的服务器上再加一个数据库。</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>ZooKeeper 仲裁(&amp;Z)</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>更改 ZooKeeper 仲裁</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>未写入任何内容。</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>更改事件存储</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>设置 analytics-datasources.xml 中的 hbase.zookeeper.quorum。用逗号分隔主机。</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase 适合大量事件，需要正在运行的 Hadoop 集群；其主机以名称应答，每个节点都必须能解析这些名称。对于测试或少量事件，%1 就足够了。</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>所有节点共享它。服务器在首次启动时创建其表。</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Hadoop 主机存放 HDFS 数据的文件夹。</translation>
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
        <translation>已解决：%1</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation type="unfinished">高级</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>更改 %1</translation>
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
        <translation type="unfinished">密码保存在密钥环中，而不是计划中。</translation>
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
        <translation>及另外 %1 个</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>它们可能同时有旧文件和新文件。请恢复以前的文件。</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>稍后(&amp;L)</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>未恢复文件</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>如果恢复以前的文件，编辑过的文件会保留在备份中。</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>仍然恢复(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>到 %n 个节点的部署已中断</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n 个文件在写入后被编辑过</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>较早的部署已中断</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>该处有服务器正在运行：进程 %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>将更改</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>正在读取安装目录</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>正在恢复文件</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>请先恢复中断的部署</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>较早的部署已中断</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>无法更改 %1</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>重新检查(&amp;L)</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>每个安装目录的 das-setup-backup 中会保留备份。</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>部署(&amp;D)</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1，进程 %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1。请先停止它们：运行中的服务器会同时使用旧值和新值。</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>仍然继续(&amp;C)</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>正在准备第 %1 个节点，共 %2 个：%3</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>部署失败</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>恢复(&amp;R)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n 个节点无法更改</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n 个节点可能同时有旧文件和新文件。请先恢复以前的文件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>将更改 %n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>部署到 %n 个节点(&amp;D)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n 台服务器正在运行</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>已部署到 %n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation type="unfinished">
            <numerusform>恢复 %n 个节点吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>The nodes get the files that they had before the interrupted deployment.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished">取消</translation>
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
        <translation type="unfinished">文件</translation>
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
        <translation type="unfinished">更改 %1</translation>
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
        <translation>更改主机</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>新增 %n 台主机</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>粘贴主机</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>移除主机</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>移除多台主机</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>Hadoop 为主机指定的名称。它会写入每个部署包的 hosts 文件；无法解析它的节点无法连接事件存储。</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>该主机的地址，节点必须能访问它。</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>主机名</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>尚无主机名</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>每个节点都必须能通过 DNS 或其 hosts 文件解析所有 Hadoop 主机。</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>每个节点都必须能解析这些名称。运行手册列出了要写入 hosts 文件的内容。</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>添加主机(&amp;A)</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>粘贴(&amp;T)</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>hosts 文件的行，或电子表格中的名称和地址</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>添加缺少的 %n 个名称(&amp;M)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n 条提示</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>没有问题</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>导入结果</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>全部复制(&amp;O)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>已导入 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1。请检查计划，然后保存。</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup 不管理这些设置，也从不更改它们。</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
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
            <numerusform>还有 %n 项</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>%n 个问题</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>本页的问题</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1，共 %2 次，此为首次</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>请将这些 jar 保存到“下载”文件夹</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>在浏览器中打开(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>下载 jar</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>取消（已完成 %1/%2）</translation>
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
        <translation type="unfinished">证书</translation>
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
        <translation type="unfinished">取消</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>添加节点(&amp;A)</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>创建所选节点的副本</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>移除所选节点</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>上移</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>下移</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>向下递增填充</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>粘贴行</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>复制所选单元格</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>添加节点</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>创建 %n 个节点的副本</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>移除 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>移动 %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>移动 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>向下填充</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>粘贴 %n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>更改 %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>更改 %n 个节点</numerusform>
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
        <translation>正在检查节点</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>无法检查节点</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>请核对并信任主机密钥</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n 个节点无法访问</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>正在检查 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>检查每个节点的要求和连接。不会更改任何内容。</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>重新检查(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>%n 个未知的主机密钥</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>请将表中的指纹与主机的指纹进行比较。</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>信任(&amp;Y)</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>跳过这些节点(&amp;O)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n 个节点有问题</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>选择节点并按 Enter 键查看详细信息。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n 个节点已就绪</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>服务器会逐组启动，前一组加入后才启动下一组。</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>大约需要 %n 分钟。</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>请检查节点以继续</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>检查节点(&amp;K)</translation>
    </message>
    <message>
        <source>Nodes not checked yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>This affects %n nodes.</source>
        <translation type="unfinished">
            <numerusform></numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Cannot sign in to %n nodes</source>
        <translation type="unfinished">
            <numerusform></numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>拖动行号可移动该行</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>更改 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的%1</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>尚无节点</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>每台服务器一行。地址会写入所有其他节点的成员列表，因此请使用所有节点都能访问的地址，而不是 localhost。集群端口是 Hazelcast 的端口；同一地址上的两个节点需要不同的端口。偏移量会加到服务器的端口上，例如 HTTPS 9443。安装目录是产品在该节点上解压到的文件夹。可同时在所选的多行中输入，或从电子表格粘贴。</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>角色和端口</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>名称和文件夹</translation>
    </message>
    <message>
        <source>View</source>
        <translation>页面显示的内容</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>高级</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>共 %n 个分析器</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>节点只与同一域的成员组成集群。</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>一个工作，另一个负责接管。master 多于分析器时，Spark 无法启动。</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>在每个节点上路径相同，各自指向自己的安装目录。</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>HA 模式下的接收器在重启后继续其查询。</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>加密配置文件中的密码。每次启动都需要密钥库密码。</translation>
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
        <translation>请选择产品安装包</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>安装包版本不同</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>正在读取产品安装包</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>请选择计划版本的安装包</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>下载的原始产品安装包，版本与节点相同。</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>WSO2 的 zip 或文件夹</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>产品安装包(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>选择 zip(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>选择文件夹...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>选择产品安装包</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip 文件 (*.zip);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>选择产品安装包的文件夹</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>选择产品安装包</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>已识别</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>正在读取 %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>已识别 %1</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>计划针对 %1，而安装包是 %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>选择其他安装包，或更改计划中的版本。</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>使用 %1(&amp;U)</translation>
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
        <translation type="unfinished">取消</translation>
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
        <translation>隐藏密码</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>显示密码</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>每个数据源或 Secure Vault 中的密码。它不会保存在计划中。按 Ctrl+E 显示。</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>设置 carbon.xml 或 Secure Vault 中的 SvnPassword。它不会保存在计划中。按 Ctrl+E 显示。</translation>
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
        <translation>粘贴行</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>粘贴 %n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>所复制内容的第一行是列名。在您确认之前不会更改任何内容。</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>第一行说明每列对应的位置。在您确认之前不会更改任何内容。</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>更改该节点(&amp;G)</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>以新名称添加(&amp;M)</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>斜体值根据名称和其他节点生成。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>列</translation>
    </message>
    <message>
        <source>Generated</source>
        <translation>自动推算</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>不变</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>添加 %1 个，更改 %2 个(&amp;D)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>更改 %n 个节点(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>添加 %n 个节点(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>如果名称已存在：</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>如果节点已存在：</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>移除(&amp;M)</translation>
    </message>
</context>
<context>
    <name>das::PlanDrawing</name>
    <message>
        <source>Nothing was changed.</source>
        <translation type="unfinished">未写入任何内容。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation type="unfinished">
            <numerusform>%n 个连接</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation type="unfinished">
            <numerusform>%n 项服务</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation type="unfinished">%1 因没有密码而未测试：%2。</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation type="unfinished">转到节点(&amp;G)</translation>
    </message>
    <message>
        <source>%1, used by all nodes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation type="unfinished">转到服务(&amp;G)</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation type="unfinished">由 %1 %2 生成，%3</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation type="unfinished">导出报告</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation type="unfinished">导出图形</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation type="unfinished">%1 文件 (*.%2)</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation type="unfinished">正在导出</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation type="unfinished">已导出为 %1</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation type="unfinished">%1 无法写入</translation>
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
        <translation>计划 (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>无法打开计划</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>打开计划</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>无法保存计划</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>保存计划</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>新计划</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 有未保存的更改</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>程序在将更改写入文件之前已结束。</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>放弃(&amp;D)</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 在打开后已在磁盘上被更改</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>保存会覆盖这些更改。要保留两个版本，请使用“另存为”。</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>替换(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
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
        <translation>新计划</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>已更改，未保存</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已于 %1 保存</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>尚未保存</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>已保存</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>按计划名称设置域</translation>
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
        <translation>请选择受支持的产品</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品安装包</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>请向计划添加节点</translation>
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
        <translation>独立的分析服务器</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>其他产品的分析服务器</translation>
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
        <translation>Enterprise Integrator 的一部分</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>产品(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>版本(&amp;V)</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>节点上运行的产品。它决定更改哪些文件，以及各节点如何分工。</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>节点上的版本。</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>选择产品</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>导入现有集群</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>正在读取。您可以继续工作。</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>计划采用大多数节点的值。差异会列出供检查。</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>导入 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>安装目录</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>添加文件夹(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup 不会更改节点上的任何内容，也不会导入密码。</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>或添加每个节点的安装目录。也可以将文件夹或快照拖放到此处。</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>SSH 用户和一个节点的地址。DAS Setup 会找到其他节点。如果其服务器已停止，请加上目录：admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>sudo 密码</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>节点上的 sudo 密码。不会保存。</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>一个节点，通过 SSH(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>跳过(&amp;S)</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>请输入 %1 上的 sudo 密码。</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>%n 个未知的主机密钥。是否信任？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>是否登录集群中的另外 %n 台主机？</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>请输入 USER@HOST，或为每个节点添加一个安装目录。</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>信任</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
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
        <translation>保存到密钥环(&amp;K)</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>为此用户和服务器保存。</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>密钥环已锁定或不可用。密码未保存。</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>密码保存在密钥环中，而不是计划中。</translation>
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
        <translation type="unfinished">正在比较</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation type="unfinished">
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
        <translation>是</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>可访问</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>已配置</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>已启动</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>已加入</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>最新消息</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>新密钥：%1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>已不属于集群</translation>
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
        <translation>通过 SSH</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>请向计划添加节点</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品安装包</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>使用 Secure Vault 时不可用</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>请在本机上安装 Ansible</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>此计划无法通过 SSH 部署</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>本机上未安装 Ansible</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>重新检查(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>将配置并启动 %n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>恢复 %n 个节点吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>部署到 %n 个节点(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>从 %1 继续(&amp;G)</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>当前步骤完成后停止</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>正在停止服务器并恢复文件</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>正在启动第 %1 组，共 %2 组</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>在当前步骤后停止。正在运行的服务器继续运行。</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>SSH 用户(&amp;E)</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>按本机的 SSH 设置</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>服务器运行账户(&amp;V)</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>未开始任何操作</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n 个节点作为一个集群运行</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>每个节点上都保留备份。</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>全部恢复(&amp;P)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>已恢复 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>它们的服务器已停止。</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>已停止；%n 个节点正在运行</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>它们继续运行。您可以随时继续部署。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n 个节点正在运行，并保持原样。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n 个节点有问题。仍要部署吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>其服务器可能无法启动，或无法找到彼此。</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>部署(&amp;D)</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>所有被替换的文件都会恢复原状。由部署启动的服务器会停止，之前已在运行的服务器会重新启动。如果之后有人编辑过文件，则不会更改任何内容。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>更改 %n 个节点(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>正在更改 %1：第 %2 个，共 %3 个</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>在首次启动前创建缺少的数据库和表。本机必须能访问数据库服务器。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>将逐个更改 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>表格显示顺序。每个节点加入后，下一个节点才停止。</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>之前已在运行的服务器正使用旧文件运行。</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>其他节点正在运行，并保持原样。</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>另一个部署尚未完成：%1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>未更改任何内容。如果有人正在部署，请等待。否则可用此部署替换它。</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>大约还剩 %n 分钟。</numerusform>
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
        <translation type="unfinished">取消</translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished">关闭</translation>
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
        <translation>MySQL 或 MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} 代表下表中的名称。</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;主机&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;服务&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;数据库&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>选择驱动程序(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>JDBC 驱动程序的 jar，安装包中不包含。它会放入每个安装目录。</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>使用主机和端口(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>适用于所有用户</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>编辑 URL(&amp;L)</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>用于设置驱动程序的选项，或粘贴 URL</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>改用主机和端口</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>安装包中的驱动程序</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>选择驱动程序 jar</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java 归档 (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>更改驱动程序 jar</translation>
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
        <translation>设置 WSO2 DAS 和 EI Analytics 集群。</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>新建计划(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>打开计划(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>打开最近的计划(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>保存计划(&amp;S)</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>计划另存为(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>关于 DAS Setup(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>与系统相同(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>深色(&amp;R)</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>外观(&amp;P)</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>计划 %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>%1 个错误，%2 个警告，%3 条提示</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>所有问题</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>部署同步器</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>复制(&amp;Y)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>创建数据库的语句</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>选择产品后可看到 SQL。</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>以有权创建数据库的用户身份运行一次。其中不含密码。</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>语句已复制到剪贴板。</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>完全分布式(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>接收器、分析器、索引器和仪表板各自使用单独的节点。</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>最小高可用(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>两个相同的节点。一个发生故障时，另一个接管。</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>自定义(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>任意数量的节点，任意组合的角色。</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>显示问题(&amp;H)</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>最近的计划</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>打开计划(&amp;O)...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>导入现有集群(&amp;I)...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>选择部署模式</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>添加节点的安装目录</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>此计划从 %n 个安装目录导入：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>或从现有计划或集群开始</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 不支持此部署模式。</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>输入下载的安装包 zip，或其解压后的文件夹。它只会被读取，绝不会被更改。bin/version.txt 说明它是哪种产品，由此决定部署包更改哪些文件。启动过的安装包含有那次运行的数据，例如会被所有节点共用的节点 ID。没有安装包时，可以针对某个版本制定计划；制作部署包则需要安装包。</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>最近的计划</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>产品</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>保存时间</translation>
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
        <translation type="unfinished">未写入示例安装包</translation>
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
        <translation>步骤</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>当前</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Databases</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>事件存储</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>部署</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>“%1”页面</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Product</source>
        <translation type="unfinished">产品</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation type="unfinished">节点</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation type="unfinished">集群</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1；可以继续</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>上一步(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>下一步(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>请修复 %n 个错误以继续</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>审阅方案(&amp;N)</translation>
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
        <translation>0.0.0.0 会原样告知其他节点</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>仪表板节点不运行接收器、分析器或索引器</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Subversion 客户端的库</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>所有节点看到同一配置注册表</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>所有节点看到同一治理注册表</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>Binary 事件（TLS）</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>Binary 事件（TLS），此处未使用</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>Binary 事件</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>Binary 事件，此处未使用</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>两个节点；按指南，列表在两者上相同</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>声明别名的前缀</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE 写入 HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO 写入 HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>每个租户在存储库中有自己的文件夹</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>嵌入式 Kerberos（启用时）</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>嵌入式 LDAP（启用时）</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>每个节点都取得已提交的内容</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>集群中的所有其他节点</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>只有一个节点提交</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA 事件同步</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA 管理</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase，通过其 ZooKeeper 仲裁查找</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE 写入 HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>它需要 Storm 集群，而此集群不是</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>它位于 HA 之前，而第一个启用的模式生效</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>JMX 注册表</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>JMX 服务器</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>移动此节点的端口，使一台计算机可容纳多个节点</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>两个接收器中一个为主动，另一个负责接管</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>必须启用一种模式</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>每个节点上指向安装目录的同一路径</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>HA 模式下只运行两个接收器</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>读取 HBase 数据源</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>读取 HDFS 数据源</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark 应用程序页面</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Spark 数据块</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Spark 广播</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Spark 类</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Spark 驱动程序</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Spark 执行器</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Spark 文件</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark 在该链接之下查找 JDBC 驱动程序</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark 在该链接之下查找添加的 bundle</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark 在该链接之下查找数据文件夹</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark 在该链接之下查找服务器的 bundle</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark 在该链接之下查找服务器的库</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark 历史页面</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark master（REST）</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark master 页面</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark 从该链接之下读取配置</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark 从该链接之下读取配置；在此处设置，因为启动程序会在 load-spark-env-vars.sh 之后重新设置</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>达到此数量的 master 后 Spark 启动</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark worker 页面</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark worker</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>HBase 数据源</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>HDFS 数据源</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Subversion 客户端</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Subversion 密码</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>Subversion 密码，由 ciphertool.sh 加密之前</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>此节点告知其他节点的访问地址</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>Secure Vault 保存该密码时所用的别名</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>各分析器通过 Hazelcast 组成自己的 Spark 集群</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>构件位于 Subversion 中</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>事件存储的数据源</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>HDFS 中的索引数据</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>索引数据的数据源</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>仅在使用 wka 时，下面的成员列表才有效</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>此节点管理控制台的名称</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>用户和客户端访问此节点时所用的名称</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>服务器查找它时所用的唯一别名</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>此节点的集群端口；不受偏移量影响</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>所有节点挂载的注册表</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>挂载所指向的注册表；其 cacheId 为数据库的 user@URL</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>原始值 11000 也是 Spark worker 的端口</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>原始行中的路径没有实际指向</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>所有节点共享的用户和角色</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift 认证（启用时）</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Thrift 事件（TLS）</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Thrift 事件（TLS），此处未使用</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift 事件</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift 事件，此处未使用</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>启用集群功能</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>用户和角色来自共享数据库</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Web 控制台和服务（HTTP）</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Web 控制台和服务（HTTPS）</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>ciphertool.sh 查找该别名的位置</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>另一接收器到此处查询状态</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>另一接收器将事件发送到此处以保持同步</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>节点是否通过 Subversion 共享构件</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>是否将运行中查询的状态保存到磁盘</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>如果大于此类节点的数量，启动将永远无法完成</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE 写入数据库</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO 写入数据库</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase 通过其 ZooKeeper 仲裁查找</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE 写入数据库</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>随数据库的用户和 URL 而定</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>HDFS 的 NameNode</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>所有节点挂载的配置注册表</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>配置注册表所在的数据库</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>与驱动程序 jar 匹配的驱动程序类</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>数据库的驱动程序</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>数据文件夹</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>索引数据位于数据库中</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>数据库的密码</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>密码，由 ciphertool.sh 加密之前</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>仲裁的端口</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>数据库的用户</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>节点自己的配置注册表的处理方式</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>节点自己的治理注册表的处理方式</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>此类服务器能应答且不留下任何未关闭内容的查询</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>HBase 在 ZooKeeper 中保存状态的位置</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>配置注册表在其中的位置</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>数据库的位置</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server 拒绝第二个聚集索引</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server 拒绝第二个聚集索引：Spark 的脚本将无法创建其表</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server 拒绝第二个聚集索引：事件将没有时间索引</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>一次性写入已存在的记录，适用于 PostgreSQL 9.5 及更高版本</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>服务器可使用的最大内存</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase master</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>HDFS 地址</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>HDFS 数据文件夹</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>Subversion 存储库</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>Subversion 用户</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>HBase 的 ZooKeeper 节点</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>ZooKeeper 端口</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>ZooKeeper 仲裁</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>集群域</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>密钥库</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>邮件服务器</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>成员方案</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>Spark master 数量</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>HA 模式的持久化</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>符号链接</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>信任库</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>是否为每个租户使用单独的文件夹</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>用户存储</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>Storm 的使用</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>存储类型</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>副本数</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>分片数</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>挂载的目标</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>部署同步器的使用</translation>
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
