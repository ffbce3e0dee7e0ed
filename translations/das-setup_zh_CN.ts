<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>缺少 %1 的安装目录；请在方案中添加其 &quot;home&quot;，或创建节点包</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>方案中没有节点</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>方案中没有节点“%1”</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>错误：%1，警告：%2，提示：%3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product：不支持“%1”；参见 `das-setup products`</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source：请输入产品包，即 WSO2 提供的 zip 或其解压目录</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only：未知测试 %1；请使用 %2</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>没有需要还原的内容</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product：不支持“%1”；参见 `das-setup products`</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern：未知模式“%1”；请使用 fully-distributed、minimum-ha 或 custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern：%1 不支持 %2；请使用 %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out：示例产品包始终是 %1；请去掉 --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>其他用户可以访问此文件；请对其运行 chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>必须是 JSON 对象：{...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1：必须是带引号的文本</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1：键重复</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>正在等待密钥环。您可能需要将其解锁。</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs：“%1”无效；请使用 NODE=FILE，且节点须在方案中</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs：“%1”中缺少文件</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>搭建 WSO2 DAS 或 EI Analytics 集群。</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>要打开的方案。</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>保存每个页面的截图后退出。</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>已停止；未做任何更改</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>产品包中缺少 %1；由启动命令代替</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>产品包中缺少 %1；请在节点上设置：%2</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 包含 ${，产品会将其替换；请换一个密码</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 包含换行符或其他不支持的字符；请换一个密码</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>过长；上限为 %1 MB</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>包含 NUL 字节；不是文本文件</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>键 %1 在第 %2 行重复；请只保留一个</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>properties 文件仅支持键和值</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>缺少键</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>缺少键 %1</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 在第 %2 行重复；请只保留一个</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 不是有效的变量名</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>缺少用于启动 %1 的 java 命令</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 不是有效的 Java 选项；请使用 -Dname 格式</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>缺少 %1= 这一行</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>shell 脚本仅支持变量和 Java 选项</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>%1 两侧的引号不匹配</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>%1 的新值包含换行符</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>不支持编码 %1；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>不是有效的 %1；请更正文件或其声明的编码</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>两处编辑重叠，或有一处超出文本范围</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>编码 %1 不支持新文本中的某个字符</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>包含内部 DTD 子集，不受支持；请将其删除</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>包含属性超过 %1 个的标签，不受支持</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 匹配到 %2 个元素，位于第 %3 行；请只保留一个</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>缺少 %1；%2 存在</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 不是 %2 的同级元素</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>新元素与 %1 不匹配</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>路径 %1 必须以元素结尾</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>XML 文件不支持 Java 选项</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>新值包含 XML 不支持的字符</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>新的 XML 包含文件编码不支持的字符</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>元素 %1 包含文本；无法添加元素</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>新的 XML 包含 NUL 字节</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>新的 XML %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>不是格式正确的 XML：%1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>不是格式正确的 XML：未知实体。请将 &amp; 写作 &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>元素嵌套超过 %1 层，不受支持</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>包含默认属性，不受支持</translation>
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
        <translation>路径 %1 无效：第 %3 列应为 %2</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>元素 %1 包含子元素；无法设置其文本</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>“%1”不是有效的节点名称；请使用字母、数字和 -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>节点名称“%1”重复；请重命名其中一个</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>无法创建</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>无法写入：%1；请选择其他目录</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>无法创建</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>不是目录；请将其删除，或选择其他目录</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>不是文件；请将其删除，或选择其他目录</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>无法写入：%1</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>无法添加到 zip：%1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>URL 参数</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>驱动类</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>是否使用 Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的 %1</translation>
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
        <translation>%1：%2 为“%3”，但%5为“%4”</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>请在该处设为“%1”，或在其他所有节点上设为此值</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>方案不能包含值“%1”</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>产品同样不接受该值，或会在启动时将其替换。</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>请在该处更正，或将其填入方案</translation>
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
        <translation>请添加该成员</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 的成员 %2 未被导入</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>此处缺少其安装目录，或地址有误。</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>请同时导入其安装目录，或移除该成员</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 将自身（%2）列为成员</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>它无法通过该地址找到其他节点。</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>请改为列出其他节点</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 和 %2 都会提交</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>两个提交节点会相互覆盖工件。</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>请只保留一个，在其余节点上将 AutoCommit 设为 false</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1：%2 是仅存在于该节点上的 H2 文件</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>其他节点无法读取。</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1：%2 的 URL 仍包含指南中的占位符</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1：%2 的 URL 不符合 jdbc:mysql://HOST:PORT/DATABASE 格式</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>方案需要这种格式。</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>请替换占位符</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>请更正，或将数据库填入方案</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1：%2 的 URL 或用户位于 Secure Vault 中</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>文件中只有其别名。</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>请将其填入方案</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1：%2 的 URL 包含密码</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>方案中不包含该密码。</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>请将其从 URL 中删除。密码有专门的元素</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1：%2 使用的数据源“%3”不存在</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>它可能被注释掉了，或使用了其他名称。</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>请填入已有的数据源</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1：%2 没有数据源</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>该元素缺失或拼写有误。</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 将 %2 保存在自己的数据库中</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>“%1”是此节点的注册表所使用的。</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>请填入所有节点共用的数据源</translation>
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
        <translation>请将其填入 analytics-config.xml，或将其删除</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 以 HA 模式运行，但不是接收器</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>它可能取代接收器成为主用节点。</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>请在该处停用 HA 模式</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 与另外两个接收器一样以 HA 模式运行</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>它会重复发布每个事件。</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 是未启用 HA 模式的接收器</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>未启用任何模式，因此每个接收器都会发布所有事件。</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>最先启用的是“%1”模式，因此每个接收器都会发布所有事件。</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>请启用 HA 模式，并停用排在它之前的模式</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 没有 %2</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>%1 的每个产品包都包含它。</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>请从产品包中复制</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1：%2 出现了两次</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>产品使用第 %1 行。</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>请删除另一个</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 重复定义了数据源 %2</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>第一处在 %1 第 %2 行。服务器随后不再加载其他数据源。</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>请删除其中一个</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1：%2 与其值之间没有分隔</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>服务器会忽略该行。</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>请在 %1 后添加一个空格</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>%1 的角色仅在其启动命令中指定。DAS Setup 假定为 %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>不带选项启动的节点具有所有角色。</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>请在方案中更正角色</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 是未经修改的 %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>它未针对集群进行配置。</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>请配置它，或不要导入它</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>其自有注册表</translation>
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
        <translation>已处理数据</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>不是目录；请选择节点的安装目录</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>是 %1，但之前的目录是 %2。一个集群只能使用一种产品</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 未挂载 %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>它不共享注册表的这一部分。</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1：%2 的挂载没有数据库</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>请为两者使用相同的名称。本地注册表中的数据仍留在原处</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>缺少带有 dbConfig 的 remoteInstance“%1”。</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>缺少带有 dataSource 的 dbConfig“%1”。</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1：cacheId 不是 %2 的用户和 URL</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>与 dbConfig 一起使用时，它不起作用。</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>缺少 bin/version.txt：请选择 WSO2 提供的 zip，或包含 bin 的目录</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>不支持 Data Analytics Server 的后继产品 %1</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>不支持此版本的 %1</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>不支持 %1</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>此 %1 产品包不含分析服务器：缺少 %2</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>请选择产品包的顶层目录：这只是 %1 的 %2</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>此 %1 产品包只包含集成服务器：缺少 %2</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>不存在：请选择包含 bin 的目录</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1。支持的产品：%2。</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>位于产品包之外</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>是指向产品包之外的符号链接；请用实际文件替换它</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>不是普通文件；请重新下载产品包</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>过长（%1 字节）；上限为 %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>示例产品包</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>请选择产品包：WSO2 提供的 zip 或其解压目录</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>不存在：请选择 WSO2 提供的 zip 或其解压目录</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>是管道或设备：请选择 WSO2 提供的 zip 或其解压目录</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>无法读取：%1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>已损坏；请重新下载产品包</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>“%1”既是文件又是目录；请重新下载产品包</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>“%1”位于 zip 的目录之外；请重新下载产品包</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>条目“%1”重复；请重新下载产品包</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>无法作为 zip 打开：%1；请选择 WSO2 提供的 zip 或其解压目录</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>已加密；请重新下载产品包</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>无法读取：%1；请重新下载产品包</translation>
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
        <translation>超过了方案的大小上限 %1 MB</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>不是有效的 JSON：%1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>包含 NUL 字节</translation>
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
        <translation>“%1”无效；请使用 %2</translation>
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
        <translation>键重复</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>一个集群最多只能有 %1 个节点</translation>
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
        <translation>请同步所有主机的时钟（NTP）</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>请在首次启动前同步所有主机的时钟（NTP）。否则 HBase 会拒绝 RegionServer，事件的时间也会出错</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>不是 Hadoop RPC 帧</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>不是 Hadoop RPC 响应</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>不完整的 Hadoop RPC 响应</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 项</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase 版本低于 0.96，DAS 不支持</translation>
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
        <translation>HBase 已注册在 ZooKeeper 的 %1 下</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase 版本未知</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase 使用了本机无法解析的主机名：%1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>名称无法解析</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase 没有主用 Master</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>使用 %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>主用 Master 是 %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase 没有 RegionServer</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>ZooKeeper 中没有 HBase 服务器的信息</translation>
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
        <translation>请检查 ZooKeeper 日志</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper 中缺少 %1：HBase 从未使用它启动过</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>请使用此仲裁组启动 HBase，或输入 HBase 所用的仲裁组</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>HBase 在 ZooKeeper 中使用 %1，但 DAS 需要 %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>无法读取 ZooKeeper 中的 %1：%2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>仲裁组中没有 ZooKeeper 服务器能建立会话：%1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode 无响应</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 不是 NameNode，而是 Web 服务器</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>请输入 fs.defaultFS 的端口（通常为 8020 或 9000），而不是 Web 端口</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 要求使用 Kerberos</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 是 Hadoop 服务器，但不是 NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>请输入 core-site.xml 中 fs.defaultFS 的主机和端口</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 仍在启动</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>请一分钟后重新测试</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 拒绝连接：%2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>请检查 NameNode 的日志</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>是 NameNode。只有其超级用户能查看版本</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Hadoop %1 的 NameNode</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS 需要 Hadoop 2.6.0 或更高版本</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>它是主用 NameNode</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>NameNode 处于 %1 状态，不提供文件服务</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>只有主用 NameNode 提供此信息</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>NameNode 未提供此信息：%1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode 处于安全模式（只读）</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>安全模式已关闭</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>请等它退出安全模式后再启动节点：hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>%1 个块丢失，%2 个块损坏</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>请启动缺少的 DataNode，然后运行 hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>仅 %1 可用，共 %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>请为 DataNode 增加空间</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>没有 DataNode 加入，因此 HDFS 没有空间</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>请启动 DataNode 并检查其日志</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%1 可用，共 %2</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>NameNode 返回错误：%1</translation>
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
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>请检查端口。ZooKeeper 的 clientPort 通常为 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>ZooKeeper 服务器 %1 未达到法定人数，或仍在启动</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>请启动其他 ZooKeeper 服务器，并检查 zoo.cfg 中的 server 行</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>不是 ZooKeeper 的响应</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>它不响应 srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 不是 ZooKeeper 服务器：%2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>它是仲裁组中唯一的服务器</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>仲裁组需要其 %2 台服务器中的 %1 台</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>是 ZooKeeper 服务器</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>服务器无响应</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>请检查该服务器的日志</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>无会话</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>可建立会话</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>它不响应 srvr 命令</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>它以单机模式运行，未与其他 %1 台服务器组成集群</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>请在每个 zoo.cfg 中为每台服务器添加 server 行，或在方案中只填写此服务器</translation>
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
        <source>the name server did not respond for %1 within %2</source>
        <translation>域名服务器未在 %2内响应对 %1 的查询</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>%2 的 %1 个端口均空闲</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 已在运行（进程 %2），并占用了 %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>请在替换其文件前将其停止</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>本机上的其他程序占用了 %1 的端口：%2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>请用“ss -ltnp”找到并停止该程序，或为 %1 使用其他端口或端口偏移量</translation>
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
        <translation>URL 参数要求加密，但服务器不支持</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 不包含类 %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 版本过低，不适用于 %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%1 访问 %2 被拒绝：用户或密码错误</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>请检查这两项，并确认该用户能否从本机连接。响应：%3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 无法使用密码登录 %2</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>此用户仅用于本地登录。请为集群创建一个带密码的用户</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 不允许来自本机的连接</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>请为所有节点和本机的地址创建该用户：CREATE USER &apos;name&apos;@&apos;address&apos;。响应：%3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>连接错误过多，%2 已封禁本机</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>请在服务器上运行 FLUSH HOSTS，并增大 max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 的连接数过多</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>请增大 max_connections 或该用户的上限。响应：%3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 在 %2 上没有所需权限：%3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>请让管理员运行 GRANT ALL PRIVILEGES ON database.* TO 该用户</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 的密码使用了不再受支持的旧格式</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>请在 old_passwords=0 的情况下重新设置密码</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>%1 的密码已过期</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>请用 ALTER USER 设置永不过期的新密码</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>用户 %1 已被锁定</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>请用 ALTER USER ... ACCOUNT UNLOCK 解锁。响应：%3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 只接受加密连接</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 使用的登录方式在此处不可用：%3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 要求 %1 使用的登录方式不安全，或在此处不受支持</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>请将该用户的登录方式设为 mysql_native_password 或 caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>%1 的登录被中断：%3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password 需要 TLS，或者需要服务器上有 RSA 密钥且 JDBC URL 中有 allowPublicKeyRetrieval=true。也可以为此用户使用 mysql_native_password</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>无法与 %2 建立加密连接：%3</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 当前未连接到其 Galera 集群：%3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>请将其重新连接，或输入该集群的另一台服务器</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 正在关闭</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>请将其启动，然后重新测试</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 为只读：%3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>请输入主库而非从库，或关闭 read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 不接受该名称：%3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>请使用字母、数字和下划线，最多 64 个字符</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 发送了无效的 MySQL 响应：%3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>请检查端口以及途经的代理或防火墙</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 关闭了连接</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>请检查服务器的错误日志。响应：%3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%1 在 %2 上需要密码</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>请输入密码</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 的响应：%3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>请在服务器手册中查阅错误 %1</translation>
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
        <translation>连接</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>驱动</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 有响应：%2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>请在服务器上启用 TLS，或在 JDBC URL 中添加 useSSL=false</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>连接未加密：服务器不支持加密</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>连接未加密</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>连接在此项检查之前已断开</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>服务器支持加密，但 URL 参数将其停用了</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>已使用 %1 加密；不验证证书</translation>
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
        <translation>需要先建立加密连接</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>需要先有数据库</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>需要先连通服务器</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>服务器上有 %1。名称区分大小写。 </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 在此服务器上是同一个数据库</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>该服务器上的名称不区分大小写（lower_case_table_names 为 %1）。请使用不同的名称</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%2 个数据库中有 %1 个不存在或对 %3 不可见，且该用户无法创建：%4</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%2 个数据库中有 %1 个不存在：%3</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 拥有每个数据库的全部权限</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 需要对 %3 的 %2 权限</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>请对其中每一个运行：GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>请在 my.cnf 中将 max_connections 设为 %1</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>请将该用户的 MAX_USER_CONNECTIONS 增加到 %1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 的字符集为 %2，但此版本的脚本需要 latin1</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>服务器已禁用 MyISAM，但各存储在使用它</translation>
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
        <translation>sql_mode 包含 NO_ZERO_DATE，因此 dbscripts/mysql.sql 和 -Dsetup 会失败并报错误 1067</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>字符集正确</translation>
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
        <translation>请检查端口；MySQL 的默认端口为 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 过慢：未在 %2内完成</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>请检查服务器负载，或延长测试时间</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>未测试</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 拒绝连接</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 未在 %2内响应</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>无法访问 %1：%2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 接受了连接，但未在 %2内响应</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 在 %2 握手之前关闭了连接</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>请检查端口，以及服务器是否在运行并监听该地址</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>请检查地址 %1、防火墙以及主机是否在运行</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>请检查端口和服务器负载，或延长测试时间</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>请检查端口，以及服务器是否允许来自本机的连接</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>请检查主机和端口</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>它的响应为 %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>响应：“%1”</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>它使用的是其他协议</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>本机不信任其颁发者</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>它是为其他主机名颁发的</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>它已过期</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>它尚未生效</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>无法验证</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>请对此端口使用 http://，或输入 https 端口</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>请对此端口使用 http://，或输入 svnserve 的端口（通常为 3690）</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>请对此端口使用 svn://</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>请检查协议和端口。svnserve 通常使用端口 3690，Web 服务器使用 80 或 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 使用的不是 %2：%3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>仓库</translation>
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
        <source>Not tested: the time was up</source>
        <translation>未测试：已超时</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>未测试：没有 Subversion 服务器响应</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 有响应</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>未测试：服务器不受信任</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>未测试：未登录</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>不可见</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>未测试：无法读取</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>未测试：仓库不存在</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>提交需要提供用户</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>读取需要提供用户</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>请输入仓库的用户和密码</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 可以登录，但无法提交</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 可以登录，但无法读取</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>请授予 %1 对仓库目录的读写权限（rw）</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>%1 处没有仓库</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>请检查 URL 的路径。路径应以仓库名称开头</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>是 Web 服务器，但此 URL 上没有 Subversion：%1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>请检查主机、端口和路径</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>服务器返回错误：%1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>请检查 Subversion 服务器的日志</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>%1 的访问被拒绝：用户或密码错误</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>请检查用户和密码。两者都区分大小写</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>服务器重定向到 %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>请输入该 URL</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>证书受信任</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>证书不受信任：%1。主体 %2，颁发者 %3，有效期 %4 至 %5，SHA-256 %6，SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>已以 %1 登录</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>服务器目前未要求提供用户</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>仓库当前版本号为 %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>服务器版本未知</translation>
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
        <translation>请更新服务器</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>服务器时间未知</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>不支持 svn+ssh。服务器支持 http、https 和 svn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>请输入仓库的 https URL</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// 是单台主机上的目录，各节点将各用各的</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>请输入仓库的 https 或 svn URL</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>仓库 URL 缺少协议</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion 不支持 %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>请输入以 http://、https:// 或 svn:// 开头的 URL</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>URL 无效</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>请输入仓库的 URL</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>仓库 URL 缺少主机</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>这是产品包中的示例 URL</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>仓库 URL 的端口为 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>仓库 URL 包含用户</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>请将其删除。用户和密码有专门的字段</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>集群成员管理（Hazelcast）</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>不是普通文件</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>无法替换</translation>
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
        <translation>二进制</translation>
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
        <translation>Spark Web UI</translation>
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
        <source>Switch to Custom</source>
        <translation>切换为“自定义”</translation>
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
        <source>Its guides describe other patterns.</source>
        <translation>其指南描述的是其他模式。</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>缺少产品包</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>节点包根据产品包创建。</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>请选择产品包的 zip 或目录</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>集群中没有节点</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>请添加集群的节点</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 是唯一的已知成员</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>如果它宕机，任何节点都无法加入。</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>添加第二个节点</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>如果它们全部宕机，任何节点都无法加入。</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>让每个节点列出其他所有节点</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>%1 个节点中的每一个都将其他所有节点作为已知成员</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>每新增一个节点，其他所有节点都要更改一个文件。接收器最先启动，因此可以只将它们作为已知成员。</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>仅列出接收器</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>集群中每种角色都至少需要一个。</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>请为某个节点分配“%1”角色</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 没有角色</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>它将不起任何作用。</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>请选择角色</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 有多个角色</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>在完全分布式集群中，每个节点只有一个角色。</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>如果它发生故障，没有其他节点可以接管。</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>只有一个接收器节点</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>如果它发生故障，事件会丢失。</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>添加第二个接收器节点</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>HA 模式支持两个接收器；此方案有 %1 个</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 和 %2 以 HA 模式处理事件。其他接收器会重复发布每个事件。</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>请使用两个接收器，或不要部署实时执行计划</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%1 个索引器，但只有 %2 个分片</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>没有分片的索引器会闲置。首次启动后无法更改分片数。</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>请使用 %1 个索引器，或在产品包的 analytics-config.xml 中增大 shardCount</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>最小高可用需要恰好两个节点；此方案有 %1 个</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 不具备全部四种角色</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>在最小高可用模式中，每个节点都具有所有角色。</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>为其分配全部四种角色</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>两个节点存在脑裂风险</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>如果两者之间的网络中断，它们都会成为主用节点，每个事件会被发布两次。</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>网络故障后请重启其中一个</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 使用了集成服务器的端口</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>产品包的端口偏移量为 %1，以便两个服务器能在同一主机上运行。</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>使用端口偏移量 %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>缺少集群域</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>集群域相同的节点组成一个集群。</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>使用 wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>集群域“%1”包含空格</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>它在每个节点上必须完全一致。</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>删除空格</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>缺少数据库“%1”的名称</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>缺少事件存储的数据库</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>默认情况下，它是各节点上的文件，其他节点无法读取。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>“%1”不是有效的数据库名称</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 和 %2 使用同一个数据库 %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>无法单独备份或迁移它们。</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>请输入数据库服务器的主机名或地址</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>请只输入主机</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>“%1”不是有效的主机</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>请输入主机名或 IP 地址，不带端口。</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 在每个节点上指向不同的主机</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>请输入节点访问该服务器所用的地址</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 不是有效的端口</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>请输入 1 到 65535 之间的端口。</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>所有数据源都以此用户登录。</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>URL 参数包含密码</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>它会暴露在方案和日志中。</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>将其删除</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>URL 参数以“%1”开头</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>DAS Setup 会自动添加“?”。</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>URL 参数包含“&amp;amp;”</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>DAS Setup 会自动转义值。</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>直接使用 &amp;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>“%1”不是 URL 参数</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>请将参数写成 key=value，分隔符为 &amp;。</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>请更正或删除</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 不是 Connector/J 的类</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>请使用 %1；从 Connector/J 8 起使用 %2。</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>请使用 %1。旧名称仍可用，但会在日志中产生警告。</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>所有数据源都将无法连接。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>“%1”不是 jar 文件</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>下载的 Connector/J 通常是压缩包，jar 文件在其中。</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>请选择 jar 文件本身</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>缺少 %1 的名称</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>“%1”不是有效的节点名称</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>重命名为 %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>有两个节点名为 %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>它们的节点包将会重名。</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>将第二个重命名为 %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>缺少 %1 的地址</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>其他节点会连接此地址。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>请输入节点的 IPv4 地址</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 使用了环回地址 %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>其他节点无法通过该地址访问它。</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>请输入其他节点能够访问的地址</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 不是单个节点的地址</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>其他节点无法连接到它。</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>请输入节点自己的地址</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>“%1”不是 IP 地址</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>缺少 %1 的主机名</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>用户和客户端通过此名称访问节点。</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>使用其地址</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>缺少 %1 的管理主机名</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>这是管理控制台的主机名。</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>使用其主机名</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>“%1”不是有效的主机名</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>只能使用字母、数字、连字符和点。</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>请输入主机名</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 和 %2 的主机名相同，都是 %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>缺少 %1 的安装目录</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>请输入其产品包所在的目录</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>安装目录“%1”不是完整路径</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>脚本和符号链接需要完整路径。</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>缺少 %1 的数据库</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>每个节点的本地注册表都需要自己的数据库。</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 和 %2 共用数据库 %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 将共享数据库 %2 用于其本地注册表</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>其数据会与所有节点共享的数据混在一起。</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>产品包</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>%1 的安装目录</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>无法使用该产品包</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>产品包是 %1，但方案针对的是 %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>不同版本的文件有所不同。</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>将方案改为 %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>产品包中缺少 %1</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>节点需要此文件。</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>请使用下载后未经修改的原始产品包</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>它包含 %1。</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>缺少 %1。</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>%1 的安装目录不包含 %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>请将产品包解压到该处</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>请使用从未启动过的产品包，或删除该文件</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 和 %2 的节点 ID 相同</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1 有正在运行的服务器：进程 %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>服务器只在启动时读取其文件。</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>请在更改其文件前将其停止</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1 曾被启动过：其中有 wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>它可能包含那次运行留下的数据。</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>请使用从未启动过的产品包</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1 中有 hazelcast.xml，它会覆盖此方案的成员设置</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>这样服务器会忽略 axis2.xml 中的网络设置。</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1：服务器还会加载 %2，而它不是有效的 XML</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1：服务器还会加载 %2，而它重复定义了 %3</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>服务器会加载该目录中的每个 *-datasources.xml，遇到此类错误后便不再加载其他数据源。</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>请将其删除，或重命名为不以 -datasources.xml 结尾</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>其中有 das-setup 目录</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>该产品包之前被配置过：%1</translation>
    </message>
    <message>
        <source>Every node can get these settings, unless the plan changes them.</source>
        <translation>除非方案更改这些设置，否则每个节点都可能得到它们。</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>没有它们就无法同步。</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>请选择空闲端口</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>为 %2 使用端口 %1</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>请将节点移到不同的主机</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>为 %2 使用端口偏移量 %1</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>端口偏移量 %1 无效</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>端口偏移量必须大于或等于 0。</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>有端口会变为 %1，而最大端口为 65535。</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 两次打开 %2</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>它有两项服务使用此端口。</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark 会等待所有 Master，因此永远无法启动。</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark 至少需要一个 Master</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>没有备用 Spark Master</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>分析器的数量足以运行两个 Master。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>“%1”不是完整路径</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>该链接在每个分析器上的路径必须相同。</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>各分析器的安装目录不同</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark 需要一个统一的路径：符号链接。</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 是安装目录</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>链接的路径不能与其目标相同。</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>它只能指向一个安装目录。</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>ZooKeeper 仲裁组为空</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>节点通过 ZooKeeper 查找 HBase。</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>请输入 ZooKeeper 主机</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>仲裁组中有重复的主机</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>删除重复项</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>仲裁组的主机数为偶数：%1</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>它能容忍的故障数并不比 %1 台主机的仲裁组多。</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>请检查是否遗漏了主机</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>请输入 host:port</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>“%1”不符合 host:port 格式</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>请输入 NameNode 的 hdfs://host:port</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>缺少 HDFS 地址</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 将索引文件存储在该处。</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>请输入 hdfs://host:port</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>使用 hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>“%1”不符合 hdfs://host:port 格式</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>未使用 HDFS</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 将索引文件存储在节点上。</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>删除该值</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>每个节点都必须能通过 DNS 或其 hosts 文件解析所有 Hadoop 主机。</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>这会使 hosts 文件无效。</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>删除该行</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>只会使用第一行。</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>删除第二行</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>“%1”不是有效的 IPv4 地址</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>这是 %1 的地址。</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>请输入主机的地址</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>在每个节点上，此地址都指向节点自身。</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>请输入节点访问它所用的地址</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>节点之间不同步</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>在一个节点上部署的工件不会出现在其他节点上。</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>请在每个节点上部署每个工件，或使用 Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>缺少仓库 URL</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>请输入 Subversion 仓库的 URL</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>它必须以 http://、https:// 或 svn:// 开头。</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>不支持 svn+ssh</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>服务器支持 http、https 和 svn。</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>仓库 URL 是占位符</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>它是指南或产品包中的示例。</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>它会暴露在日志中。用户和密码有专门的字段。</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>缺少仓库用户</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>没有提交节点</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>必须恰好有一个节点负责提交，通常是接收器。</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>节点 %1 不存在</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>将没有节点负责提交。</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>%1 负责提交，但不是接收器</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>接收器最先启动，因此请使用其中之一。</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>缺少 SVN 客户端库</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>“%1”包含 ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>服务器会将 ${name} 替换为系统属性。</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>请直接输入值本身</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>有值包含换行符、控制字符或方向标记</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>它可能破坏文件，或改变该值的显示方式。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>“%1”以空格开头或结尾</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>服务器会将空格视为值的一部分。</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>将其删除</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>请从此行开始查看日志</translation>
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
        <translation>Spark Master</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>索引对数据库的字符集来说过长</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>请删除数据库，用 CHARACTER SET latin1 重新创建，并再次运行产品包的脚本</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>适用于 MySQL 5.6 的脚本无法在此服务器上运行</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>请删除数据库，并按操作手册的说明重新创建，不要使用 -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>请增大 max_connections。每个节点对每个数据库约使用 50 个连接</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>JDBC URL 无效：URL 参数前缺少“?”</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>缺少数据库</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>数据库脚本中的某条语句失败</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>请查看此行之后的原因。再次运行脚本前请清空数据库</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>无法创建某个数据库的表</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>请按操作手册的说明，在空数据库上运行产品包的脚本</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>数据源的提供程序已停用</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>请在 analytics-datasources.xml 中取消该提供程序的注释</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>某个数据源文件不是格式正确的 XML</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>请在此行指出的文件中，将 &amp; 写作 &amp;amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>数据源名称重复</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>请删除第二个数据源，或 *-datasources.xml 的副本</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>无法加载数据源的提供程序</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>请将提供程序的类与原始文件比较</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>节点启动时 HDFS 处于安全模式</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>请等待 NameNode 退出安全模式，然后重启节点</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>事件存储不支持此 JDBC 驱动</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>请用 MySQL Connector/J 代替 MariaDB Connector/J</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>无法访问某个存储的数据库</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>HBase 数据源无效</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>无法访问 HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>HDFS 数据源无效</translation>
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
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml 中的主存储不存在</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>事件存储启动失败</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml 中的数据源不存在</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>请将 registry.xml 与 master-datasources.xml 比较</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>registry.xml 中的 JNDI 名称不属于任何数据源</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml 中的挂载重复</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>请删除第二个挂载</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>挂载路径已存在于本地注册表中</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>请从本地注册表中删除该路径，或使用空数据库</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>某个挂载没有注册表实例，已被忽略</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>用户存储启动失败</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>此节点向其他节点通告的地址是 127.0.0.1</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml 中的成员发现方式无效</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>请将 membershipScheme 设为 wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>集群功能启动失败</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>请查看此行之后的原因</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>运行的节点过少，因此该节点已停止</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>请启动缺少的节点，或减小静态法定人数</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>服务器未能完全启动</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>服务器启动失败</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>在 DAS 3.0.1 中使用 -Dsetup 启动时无影响</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>无需处理</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>请停止占用它的程序，或选择其他端口偏移量</translation>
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
        <translation>二进制事件端口被占用</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>事件同步端口被占用，或其地址有误</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>请将 event-processor.xml 中的 eventSync 与节点地址比较</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>HA 管理端口被占用，或其地址有误</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>请将 event-processor.xml 中的 management 与节点地址比较</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>端口被占用</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml 中的所有模式都已停用</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml 中的地址有误</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>请将 eventSync、management 和 presentation 的主机名设为节点的地址</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>备用节点无法复制主用节点的状态</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>请在两者之间开放 HA 管理端口，然后重启备用节点</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>另一个节点的事件同步端口无响应</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>carbon.spark.master 的值在此版本中无效</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>在 DAS 3.0.x 中请设为 local，在更高版本中请设为 carbon</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark 需要集群功能，但该功能未启用</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>请在 axis2.xml 中启用集群功能</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>缺少 Spark 的符号链接</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>请创建指向安装目录的链接，每个节点上的路径须相同</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>脚本在非分析器节点上启动</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>请在分析器上运行它，并将此节点的启动命令与操作手册比较</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>此版本需要 &quot;local&quot; 才能组建 Spark 集群</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>请将 carbon.spark.master 设为 local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>&quot;local&quot; 已弃用；请使用 &quot;carbon&quot;</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>请将 carbon.spark.master 设为 carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>脚本在 Spark 集群就绪之前就启动了</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>如果问题持续，请启动不少于 carbon.spark.master.count 个分析器</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>某个 Spark Worker 停止响应</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>请确认分析器在运行且内存充足</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>无法访问某个索引器</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>有多个节点在提交</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>请只在一个节点上将 AutoCommit 设为 true</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>请添加 SVNKit 和 Trilead 的 jar，然后重启服务器</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>部署同步器的 URL 无效</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>无法在 Subversion 仓库中创建目录</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>无法将工件提交到 Subversion</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>未纳入版本控制的文件阻碍了从 Subversion 检出</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>如果问题持续，请移走 deployment/server 并重启服务器</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>无法读取日志：%1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>日志是管道或设备，而不是文件</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>缺少日志：%1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>日志中没有服务器消息</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>请将较早的 wso2carbon.log.YYYY-MM-DD 复制到同一目录</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>服务器正在等待 %1 台任务类型为 %2 的服务器</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>服务器正在等待 %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>请查找此行之前的第一个错误</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>服务器仍在启动</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>服务器已停止</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>集群功能未启用</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast 使用的是 %1 而非 axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>请删除 hazelcast.xml 或 -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>成员发现方式是 %1 而非 wka</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>集群域是 %1 而非 %2</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast 使用的端口是 %1 而非 %2</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast 通告的此节点地址是 %1 而非 %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>请双向开放集群端口，然后重启其中一个</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>与 %1 不在同一集群中</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 在集群中，但不在方案中</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>请将其添加到方案、更正其地址，或为其指定其他集群域</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>脑裂：%1 也是协调者</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>请比较集群域和成员，并双向开放集群端口。然后重启较小的那个集群</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>脑裂：其 Leader 是 %1，与 %2 的不同</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 不存在</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark 仅在此节点上运行</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark 未启动</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>请将其启动命令与操作手册比较，并查找此行之前的错误</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark 无法运行脚本；%2 个 Master 中有 %1 个在运行</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>请启动不少于 carbon.spark.master.count 个分析器</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>有 Spark Master 在运行，但该节点不是分析器</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>请用操作手册中的启动命令重启它</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>它在建立索引，但不是索引器</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>索引器未建立索引</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>事件处理未处于 HA 模式：每个结果都会发布两次</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>事件处理未以 HA 模式启动</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>%1 也是主用节点：每个结果都会发布两次</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>请比较集群域和成员，然后重启其中一个</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>各存储可能未运行</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>请查找此行之前的错误</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>共享注册表未挂载</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>它在提交工件，但只有 %1 可以提交</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>提交节点</translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> （至少 %n 次）</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>HBase Master</translation>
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
        <source>The output folder. It is created if it is missing</source>
        <translation>输出目录。不存在时自动创建</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>仅限此节点</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>为每个节点创建一个 zip，并为整个集群创建一个目录</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>未知参数：%1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 只接受一个值</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>参见 `%1`。</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>方案文件</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>包含密码的 JSON 文件，须仅您本人可读</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>以统一 diff 格式显示将更改的每一行</translation>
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
        <translation>示例：</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>入门：</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>%1 用户的密码</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>环境变量：</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>密码从 --secrets 文件、环境变量或密钥环中读取。缺少密码时，终端会提示输入。</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>退出码：</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>发现错误或差异，或测试失败</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>读取或写入失败；现有文件未更改</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>根据一个方案文件搭建 WSO2 DAS 或其他 WSO2 分析产品的集群。</translation>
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
        <translation>更多信息：%1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>参数：</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>将现有集群导入为方案，并列出其问题</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>方案采用多数节点使用的值。不导入密码。退出码 1：发现错误。</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>要创建的方案文件</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>每个目标的超时时间（秒）</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>列出支持的产品</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>输出用于方案文件的 ID 和产品名称。</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>检查产品描述文件是否有误</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>同时替换此后被编辑过的文件，并保留其备份</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>输出完整的示例方案</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed、minimum-ha 或 custom。默认：取决于产品</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>无法创建目录 %1。</translation>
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
        <translation>未知页面 %1。可用页面：%2。</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>输出不完整：写入失败</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1：原文件的备份</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>请选择产品：--product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>产品（未能自动识别时指定）。ID 参见 `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>未知的键；请使用 %1 和 %2</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>权限不足；请以其所有者或 root 身份运行</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>启动各索引器</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>是 %1，而不是 %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>不支持 %1：从 %2 版起，它基于 Stream Processor</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>“%1”不包含 Data Analytics Server</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>此产品包的版本未知；可能是 %1</translation>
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
        <translation>已处理数据</translation>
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
        <translation>不是 HBase 的响应</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 不是 HBase 服务器：%2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>请检查 HBase 日志</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 尚未就绪：%2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>请检查其日志。HDFS 处于安全模式时，HBase 会一直等待</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>HBase 服务器的主机名可以解析：%1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>请将其启动：bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>请检查 Master 的日志。HDFS 处于安全模式时，它会一直等待</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>请将其启动。如果已在运行： </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase 仍在启动：其元数据表尚不可用</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase 要求使用 Kerberos</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>不是 HBase 服务器的地址</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>NameNode 未显示权限</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 可以写入 %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>只有 %1 可以写入 DAS 存放索引的 %2</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>未测试：NameNode 的网页未列出它们</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>接受连接：%1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>请在防火墙中放行。如果某个 DataNode 以 127.0.0.1 加入，请更正其 hosts 文件并重启它</translation>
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
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J 需要 URL 参数</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>请使用 Connector/J %1 或更高版本</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>在其他客户端登录之前，驱动会拒绝未加密的 %1</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>请在 JDBC URL 中添加 allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 的字符集为 %2：建表将失败并报错误 %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 只包含部分表：脚本或 -Dsetup 曾被中断</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>运行其脚本之前，请删除并重新创建 %1</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>用户名只能包含拉丁字母。若要改变这一点，请在建表之前运行：ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>用户名只能包含拉丁字母。若要改变这一点，请在 JDBC URL 中添加 characterEncoding=UTF-8</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>仓库中已有文件。它们会替换新节点上的同名目录</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>，或创建缺少的目录：svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1 版本过低：需要 1.7 或更高版本</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>它由所有节点共用，因此必须位于 %1 上。</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 不是 MySQL 驱动</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>它包含的是其他库。</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 不是 OSGi bundle，因此服务器会忽略它</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>使用 %1 会丢失较大的事件</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>使用 %1 将无法存储任何事件</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>这会导致 Connector/J 5.1 无法存储事件。</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>删除该参数</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>它需要 Java 17，而这些服务器运行在 Java 7 或 8 上。</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>分析组件无法通过此驱动识别数据库。</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>请使用 MySQL Connector/J，它也支持 MariaDB</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>没有这些参数，分析组件无法识别数据库。MySQL Connector/J 也支持 MariaDB。</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>添加 %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>从 Connector/J 8 起，驱动类已改名</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>%1 的安装目录路径中有空格</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>服务器无法从这样的目录启动。</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>请将产品包解压到不含空格的目录</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>索引器会将 ID 相同的节点视为同一个节点。</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>该产品包曾被启动过：每个节点都会得到它的节点 ID %1</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>请在 %2 启动前删除其安装目录中的 %1</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 没有 %2 驱动</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>此版本从 %2 加载 %1 驱动。没有它，所有数据源都无法连接。</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>事件存储在 %1 中。</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>日志包含多个容器（如 %1）的内容；请分别保存到单独的文件</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark 使用的地址是 %1 而非 %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>请在启动命令前加上 SPARK_LOCAL_IP=%1 重启节点</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>请移除最后添加的网络接口，例如 docker0</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>产品包是 %1，但方案针对的是 %2；请选择其他产品包或产品</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>节点的某个磁盘已满</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>缺少表</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>请添加 URL 参数 allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>某个数据源的连接已全部占用</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>使用 -Dsetup 启动时无影响</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>请启动 DataNode，检查其地址并开放其端口</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>请将 rdbms-config.xml 与原始文件比较。它可能来自旧版本</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>请更正 hosts 文件中的名称。从 DAS 3.1.0 起，也可以在启动命令前加上 SPARK_LOCAL_IP=ADDRESS</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>请删除数据库，并用 CHARACTER SET latin1 重新创建</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase 当时仍在启动</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>服务器用户在 HDFS 上权限不足</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>请释放磁盘空间，然后重启服务器</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>请创建目录 /_data，并将该用户设为其所有者。所有节点请使用同一个用户</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>不允许 JDBC 驱动获取服务器的公钥</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>请将主用 NameNode 填入方案，然后重新部署</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>此节点无法访问任何 HDFS DataNode</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>请提高该用户的上限（nofile），然后重启服务器</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>请按操作手册的说明，在该数据库上运行产品包的脚本</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>rdbms-config.xml 中缺少 recordMergeQuery 和 recordInsertQuery</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>主机名指向的地址不属于此主机</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>方案中的 NameNode 处于备用状态</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>服务器用户已达到打开文件数上限</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>服务器内存耗尽</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>事件存储不支持字符集 utf8 和 utf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>此节点仍在使用已离开集群的成员</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>请等待 HBase 就绪且 HDFS 退出安全模式，然后重启节点</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>外部 Spark Master</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1。即使不做此更改，节点也会照常工作。</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>请部署方案，或保持节点不变</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>全部 %1 个</translation>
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
        <translation>其他节点使用数据库服务器。这样可以工作，但数据会随节点一起丢失。</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>请使用服务器上的数据库</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 重复挂载了 %2</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>第一处在第 %1 行。这会导致注册表无法启动。</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>请删除两者之一</translation>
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
        <translation>必须至少包含一项</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>只能使用字母、数字、- 和 _，不能使用“%1”</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>不支持 %1；本程序最高支持版本 %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>数据库“%1”是各节点上单独的文件</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>将其移到数据库服务器</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>缺少 %1 主机</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>缺少 %1 用户</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>产品包不含 %1 驱动。没有它，所有数据源都无法连接。</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>缺少 %1 服务名</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>JDBC URL 需要服务名或 SID。</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>请输入服务名或 SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>请让所有节点统一使用 IP 地址，或统一使用 DNS 名称。</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>仍要部署吗？</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>测试与数据库、ZooKeeper、HBase、HDFS、Subversion 和主机的连接</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>仅限这些服务：databases、zookeeper、hbase、hdfs、svn、hosts</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1（按 Enter 保留当前密码）</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>从 API Manager 发送事件</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>在 API Manager 中显示统计数据</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>从 Identity Server 发送事件</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>从 Identity Server 发布登录和会话信息</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>在每个 Identity Server 节点上，替换 repository/conf/identity/identity.xml 中的这些监听器，然后重启 Identity Server。</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>从 ESB 发送事件</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>在 ESB 中收集统计数据</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager 统计数据</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>API Manager 统计数据</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>IP 地址归属地</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>IP 地址归属地</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 被中断：%2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>方案中没有 %1 服务器</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>表：%1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>全部为空</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%2 个数据库中有 %1 个不存在，且 %3 无法创建：%4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>未测试用户和数据库</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 接受连接</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>请选择适合节点 Java 版本的驱动</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 无法以 %3 身份连接到 %2：%4</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 无法在 %3内连接到 %2</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>URL 参数停用了加密</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 已登录</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 未在 %3内完成 %2 的登录</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>请检查服务器负载以及途经的代理或防火墙，或延长测试时间</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>%1 也有类似问题</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>以数据库 %1 所有者的身份运行： </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 中没有供 %3 使用的 schema %2</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 无法在 %2 中创建表</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%4 的 %3 个表中，有 %2 个是 %1 无法读写的</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>请用 ENCODING &apos;UTF8&apos; TEMPLATE template0 重新创建数据库</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>数据库不存在</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 不支持 Spark 和事件存储所用的 ON CONFLICT</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>请使用 PostgreSQL 9.5 或更高版本</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>备库，驱动会跳过它</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>请在 postgresql.conf 中将 max_connections 设为 %1，并重启服务器</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>请在节点上使用 PostgreSQL JDBC 42.2.29 和 Java 8。若使用 Java 7，请执行 SET password_encryption = &apos;md5&apos;，重新设置该用户的密码，并在 pg_hba.conf 中使用 md5</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 不支持该用户所用的 SCRAM 密码</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>角色 %1 无法登录</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>请让管理员为其运行 ALTER ROLE ... LOGIN</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 不允许 %1 从本机连接</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>请将所有节点和本机的地址添加到 pg_hba.conf，并重新加载服务器配置。响应：%3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>请增大 max_connections，或该用户或数据库的上限。响应：%3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 当前不接受连接：%3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>请等待其启动完成，然后重新测试</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>请让管理员执行此操作，或授予相应权限</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>请输入主库而非备库</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 上不存在该用户：%3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>请让管理员先创建该用户：CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 不是 PostgreSQL 服务器：%2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>请检查端口；PostgreSQL 的默认端口为 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>请在服务器上启用 ssl，或在 JDBC URL 中设置 sslmode=prefer</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>无法与 %1 建立加密连接：%2</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 要求以明文发送 %2 的密码。密码未发送</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>请在 pg_hba.conf 中用 scram-sha-256 或 md5 代替 password，或在服务器上启用 ssl</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>请检查服务器的错误日志</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>它由 API Manager 和所有节点共用，因此必须位于 %1 上。</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>节点的配置注册表挂载在 /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>发送事件的产品使用相同的路径。两者会相互覆盖数据。</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 和 %2 的邮件设置不同</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>两者都可能发送告警。</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>请在两者的 output-event-adapters.xml 中填入相同的邮件服务器</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Spark 无法使用 API Manager 的统计数据库</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>缺少 %1（%2 的密码）。请在“数据库”页面输入，或使用 --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>与 --create 一起使用：同时创建表</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>有 %n 个未知的主机密钥。是否信任？</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>未做任何更改；请使用 --new-keys 信任未知的主机密钥</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>显示将在各节点上执行的操作，不做任何更改</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>不创建数据库和表</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>信任未知的主机密钥。已变更的主机密钥一律拒绝</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>发送事件</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>用 nginx 对仪表板进行负载均衡</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>另一个程序正在创建其中的表。请稍后重试</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>它可能只包含部分表。请删除后重新创建</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>%1 在该处没有可存放表的 schema</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>已为 %n 个数据库创建表</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>正在创建数据库和表</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>将启动</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1：停止其服务器，并还原其原始文件</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>将使用之前的文件重启</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>将重启，因为其启动命令有更改</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>将重启：%1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1；期间没有其他节点接管</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>继续运行，不做更改</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>继续运行，并在下次启动时读取 %1</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>将被替换</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>已不在方案中</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>无更改</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>已使用之前的文件恢复运行</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>文件不存在，或不是 jar 文件。</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>DAS Setup 可以为它创建节点包，但无法向它部署。</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>%1 的安装目录</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 没有 %2 驱动</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>请输入完整路径</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>密钥仅靠文件权限保护。</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>请选择支持的产品</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>请选择受支持产品的产品包</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1：已不在方案中，因此已重命名</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%2 上的 %1：须由管理员将以下 SQL 保存为 %3 并运行：%4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>若还要创建表，请运行 `das-setup bundle` 生成的 %1</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>在服务器上创建缺少的内容。对于 Oracle 和 SQL Server，改为输出 SQL</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>如果这些是副本，请将安装目录填入方案。否则请使用符号链接</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>须由管理员使用节点包中的 %2 创建 %1 的数据库。然后重新部署，且不创建数据库</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>已被上次部署移除，保持停止状态：若要重新添加，请部署包含它的方案</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Spark Master 多于分析器：%1 个 Master，%2 个分析器</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>有 %n 个节点不在方案中。是否停止其服务器并还原原始文件？</numerusform>
        </translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>以下机密不在 Secure Vault 中，仍为明文：%1</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>包含另一个方案 %1 的文件；请选择其他目录</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 只有 IPv6 地址，但服务器仅支持 IPv4</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 现在以较弱的方式索要 %1 的密码。密码未发送</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>请确认这是您的服务器。请在 pg_hba.conf 中对所有数据库使用同一种方式</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 要求以明文发送密码。密码未发送</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>请在 svnserve 中启用 CRAM-MD5 或 DIGEST-MD5，或使用 https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>使用之前的文件继续运行</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 是 IPv6 地址，但服务器仅支持 IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>其启动脚本设置了 -Djava.net.preferIPv4Stack=true。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>请输入 IPv4 地址</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>另一个服务器同时创建了这些用户</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>请重启此服务器</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>请停止占用它的程序，或选择其他端口偏移量。然后重启服务器</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Web 控制台的端口被占用</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>schema</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 是 %2 的驱动类，而不是 %3 的</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>请输入数据库用户</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>另一次部署尚未完成（%1）。仍要继续吗？</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>其文件将更改</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>将使用更改后的文件重启</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>将停止，并还原之前的文件</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 的值为“%2”，但应为“%3”</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>请在该处设为“%1”</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1。请从 %2 下载，并填入方案</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>用 Maven 下载缺少的 jar 并将其包含在内</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 是独立服务器</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>若要创建集群，请添加第二个节点</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 仅用于计入法定人数</translation>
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
        <translation>下载文件的校验和不正确</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>发布端</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>仅在新建集群时改用各自独立的数据库</translation>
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
        <translation>请输入一个主机，或带有 %1 的 JDBC URL</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 不接受自签名证书</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>请在 JDBC URL 中添加 encrypt=true 或 encrypt=false</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>方案保留各节点自己的成员设置。新节点将无法加入。</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>表名对此版本的 Oracle 来说过长</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>数据库服务器拒绝访问：用户、密码或主机错误，或缺少 Secure Vault 条目</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>请将 carbon.xml 中的 KeyAlias 与 keytool -list 的输出比较</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>在备用节点启动期间无影响</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>请将服务器的证书导入客户端的 client-truststore.jks</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>请增大 Oracle 的 PROCESSES 参数</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>连接的一方不信任另一方的证书</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>缺少 JDBC 驱动</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>无法从该节点访问数据库服务器</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>数据库服务器的连接数过多</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>密钥库中可能没有 carbon.xml 中的密钥别名</translation>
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
        <translation>此节点曾等待一个已离开的索引器</translation>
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
        <translation>%1 的 sudo 密码</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>已跳过：%1 需要 sudo 密码，或其他 SSH 用户</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>不经询问即登录其他成员</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>与 %1 相同</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%2 的角色不同，因此不会复制 %1</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 未运行</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>请部署方案以启动它</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 的配置已丢失；请选择它要沿用哪个节点的设置（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 是新节点；请选择产品包</translation>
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
        <translation>运行着多个集群的服务器；请指定其中一个：%1</translation>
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
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>它将缺少其他节点的密钥库、用户存储和 jar。</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>沿用 %1 的设置</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>不能跳过 %1：有新节点要沿用其设置</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>将停止</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>将与其他所有节点一起重启，因为数据库密码有更改</translation>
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
        <source>&amp;Server</source>
        <translation>服务器(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>数据库服务器的类型。它决定 JDBC URL、驱动和 SQL。</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>所有 JDBC URL 中的数据库服务器主机。所有节点都必须能访问它，因此请勿输入 localhost。多个故障转移主机用英文逗号分隔。</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>端口(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>所有 JDBC URL 中的数据库服务器端口。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>从每个节点访问时，都需要拥有这些数据库的全部权限。</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>服务(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>所有 JDBC URL 中的 Oracle 服务名。SID 请以 :SID 的形式输入。</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>实例(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>SQL Server 的命名实例。留空则按端口连接。</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>各数据源的 JDBC URL，含 URL 参数。请勿在其中输入密码。</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>数据库(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>analytics-datasources.xml 中数据源 WSO2_ANALYTICS_EVENT_STORE_DB 的数据库。</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase Master(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>设置 analytics-datasources.xml 中的 hbase.master：Master 的主机和端口。</translation>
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
        <translation>设置 analytics-datasources.xml 中的 fs.default.name：hdfs:// 加 NameNode 的主机和端口。</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>数据目录(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>设置 analytics-datasources.xml 中的 dfs.data.dir。请使用 Hadoop 自身配置中的值。</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>仓库 URL(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>设置 carbon.xml 中的 SvnUrl。所有节点都必须能访问此 URL。</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>用户(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>设置 carbon.xml 中的 SvnUser。此用户需要仓库的写入权限。</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>在 URL 后附加租户 ID(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>设置 carbon.xml 中的 SvnUrlAppendTenantId。否则所有租户共用一个目录。</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>仅在此节点的 carbon.xml 中启用 AutoCommit。请在此节点上部署工件；其他节点不会提交工件。</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>集群域(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>设置 axis2.xml 中的集群域。集群域不同的节点不会加入。</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark Master 数(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>设置 spark-defaults.conf 中的 carbon.spark.master.count。运行的分析器达到此数量后，Spark 才会启动。</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>符号链接(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>设置 spark-defaults.conf 中的 carbon.das.symbolic.link。Spark 通过此链接查找服务器的库。如果所有安装目录的路径相同，请留空。</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>持久化事件处理状态(&amp;E)</translation>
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
        <translation>简短的名称，例如 receiver1。其节点包也使用此名称。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>设置 axis2.xml 中的 localMemberHost。其他所有节点都必须能访问此地址，因此请勿输入 localhost。</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>集群端口</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>设置 axis2.xml 中的 localMemberPort，不叠加端口偏移量。请在所有节点之间开放此端口。同一主机上的节点须使用不同的端口。</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>端口偏移量</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>设置 carbon.xml 中的 Offset，该值会加到服务器的各端口上。同一主机上的节点须使用不同的偏移量。</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>堆大小</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>设置 wso2server.sh 中的 -Xmx，例如 4g 或 2048m。留空则保留现有大小。</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>主机名</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>设置 carbon.xml 中的 HostName，它会出现在链接中。用户和客户端必须能解析它。</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>管理主机名</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>设置 carbon.xml 中的 MgtHostName：管理控制台的主机名。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>本地注册表：master-datasources.xml 中的 WSO2_CARBON_DB。每个节点都需要自己的数据库。如果“数据库”页面将本地注册表保存在 H2 文件中，则不使用此项。</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>安装目录</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>节点上存放已解压产品包的目录（DAS_HOME）。</translation>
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
        <translation>接收并存储事件。以 -receiverNode 启动。</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>为已存储的事件建立索引以供搜索。以 -indexerNode 启动。</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>运行 Spark 脚本。以 -analyzerNode 启动。</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>在仪表板中显示结果。</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>管理控制台的端口，根据端口偏移量计算得出。</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>请在该处创建目录 .subversion，并将此用户设为其所有者</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>请在方案中增大此节点的堆大小，然后部署</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>SVN 客户端无法写入服务器用户的主目录</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>将与其他所有节点一起重启；数据库必须接受之前的密码</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 将无法加入：方案保留 axis2.xml 的成员设置，而原始文件中没有这些设置。请选择它要沿用哪个节点的设置（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>%2 中的数据源 %1 不会更改；请在该处也填入新的地址或密码</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>另见 %1 第 %2 行</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 通告的是 %2，但被列为 %3</translation>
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
        <translation>对于新节点，请手动创建其表并添加驱动</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1 的 axis2.xml 中缺少集群的成员设置</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>计入法定人数的服务器不在方案中</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>如果更改集群域或地址，请在该服务器上同步更改</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>运行过的节点仍将配置注册表保存在旧数据库中</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>本地注册表会记住该挂载。</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>证书已过期</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>证书是为其他主机名颁发的</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>脚本读取的事件表不存在</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>索引对 DB2 的页大小来说过长</translation>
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
        <translation>请部署该表对应的流，或移除脚本</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>请查看此行之后的原因，或在 metrics.xml 中停用 JDBC 报告</translation>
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
        <translation>备用节点缺少主用节点的执行计划</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>密钥库密码错误</translation>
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
        <source>%1 of %2 missing</source>
        <translation>缺少 %1 个，共 %2 个</translation>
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
        <translation>运行中</translation>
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
        <source>%1 (custom URL)</source>
        <translation>%1（自定义 URL）</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 不是有效的产品包</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>请选择产品包的 zip 或目录。没有产品包也可以继续。</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>根据 bin/version.txt 识别。%1。</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>此产品包是哪个版本？</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>其文件与多个版本相符。</translation>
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
        <translation>%1 中的用户存储不会更改；请在该处也填入新的地址或密码</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>%1 的密码仍保留在 %2 中；请在该处设置新密码</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>不会复制密钥库 %1；请从 %2 复制</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>主机 %1 未被使用</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>各数据库有自己的 JDBC URL。</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>请在这些 URL 中更改主机</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>此处的 -Xms 不是数字；请在此文件中更改堆大小</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>无法读取产品包</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>请选择其他产品包</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>不支持此产品包</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>请选择支持的产品包</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>产品包版本未知</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>请选择产品包的版本</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>未找到产品包</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>不存在；请从原始产品包中复制</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>不是普通文件；请用原始文件替换它</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation>输出 JSON 对象数组，对象包含以下键：%1</translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation>第一个数据库连接的密码（不论其类型）</translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation>不输出方案，而以 JSON 对象数组输出问题，对象包含以下键：%1</translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation>拥有安装目录并运行服务器的用户。需要 sudo。默认：各目录的所有者；除非 SSH 用户是 root，否则所有者必须是 SSH 用户</translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation>%1 需要将 %2 作为指向其安装目录的链接</translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation>使用 %1 中以下已下载的 jar：%2</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation>将在当前步骤完成后停止。正在运行的服务器继续运行。再次按 Ctrl-C 可立即停止</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation>%1 的 SSH 密码</translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation>%1 不能与 %2 同时使用</translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation>从另一次未完成的部署接管节点</translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation>SSH 用户。默认：取自方案或您的 SSH 配置</translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation>与 --local 一起使用：仅限此节点</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation>通过 SSH 部署方案，或部署到本机上的目录</translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation>方案文件，或本机上的安装目录</translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation>不请求确认</translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation>撤销上次部署</translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation>正在用 Maven 下载缺少的 jar。这可能需要几分钟。</translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation>已跳过：%1 需要 SSH 密码，或已用 ssh-copy-id 复制到该主机的密钥</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation>--timeout：%1 无效；请输入大于 0 且不超过 3600 的秒数</translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation>%1（另有 %2 项）</translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation>node.sh 意外结束，退出码为 %1</translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation>节点的状态信息不完整</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>请重试</translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation>%1 中没有该产品</translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation>请将产品包解压到该处，或选择其 zip</translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation>缺少其 JDBC 驱动：%1</translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation>%1 GB 可用</translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation>其服务器未运行</translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation>正在运行，但从日志看不出是否已加入</translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation>密码（%1）</translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation>将重启，因为其文件在启动后已更改</translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation>不属于此集群，保持原样</translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation>主机会完成已开始的步骤。请在其恢复响应后再次运行同一命令</translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation>其服务器仍在运行</translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation>其目录现为 %1：不再需要时请删除</translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation>未重启，因为重启期间须由 %1 接管，而后者未运行</translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation>请再次运行同一命令，以先启动该节点</translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation>加入集群</translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation>其服务器在其他节点加入期间退出了</translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation>正在运行，但与 %1 不在同一集群中</translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation>请确保各节点能访问对方的集群端口，并停止用旧文件启动的服务器</translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation>一次导入最多登录 %1 个成员</translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation>主机只允许在终端中使用 sudo</translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>请从主机的 sudoers 文件中删除 requiretty 选项</translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation>主机上没有 sudo</translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation>请安装 sudo，或以 root 或安装目录所有者的身份登录</translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation>主机不允许 %1 使用 sudo</translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation>请将该用户添加到 sudoers 文件，或以 root 或安装目录所有者的身份登录</translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation>主机的 sudo 不允许 %1 切换为 root</translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation>请允许该用户以 root 身份运行命令，或以安装目录所有者的身份登录</translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation>sudo 密码错误</translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation>请重试，并输入 %1 的密码</translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation>主机要求提供 sudo 密码</translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation>%1 的访问被拒绝</translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation>主机密钥已变更</translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation>如果主机重装过，请用 ssh-keygen -R 删除旧密钥。否则，可能有人正在拦截连接</translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation>本机的临时目录不允许运行程序</translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation>请将 TMPDIR 设为未以 noexec 挂载的目录</translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation>主机密钥尚未受信任</translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation>请信任该主机密钥，或运行一次 ssh 将其添加到已知主机</translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation>主机只提供旧的 SSH 算法</translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation>请更新其 SSH 服务器，或在您的 SSH 配置中允许这些算法，例如使用 &quot;HostKeyAlgorithms +ssh-rsa&quot; 和 &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>请输入正确的 SSH 密码、选择密钥文件、用 ssh-add 加载密钥，或用 ssh-copy-id 将您的密钥复制到主机</translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>请选择密钥文件、用 ssh-add 加载密钥，或用 ssh-copy-id 将您的密钥复制到主机</translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation>请检查地址，并确认主机在运行且没有防火墙拦截 SSH</translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation>主机名未知</translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation>请更正名称，或使用 IP 地址</translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation>主机拒绝了对 SSH 端口的连接</translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation>连接主机超时</translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation>网络中没有到该主机的路由</translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation>主机在登录前关闭了连接</translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation>与主机的连接已断开</translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation>SSH 用户</translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation>SSH 连接失败，未给出任何消息</translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation>本机未安装 ssh 程序</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>请安装 OpenSSH 客户端</translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation>主机未在 %1 秒内完成命令</translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation>命令已取消</translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation>%1 不是有效的 SSH 端口</translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation>端口是 1 到 65535 之间的数字。</translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation>使用您的 SSH 配置中的端口</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation>“%1”不是可用于 SSH 的有效名称</translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation>产品包 %1 不存在，因此未检查其中的文件和 jar</translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation>请输入 WSO2 提供的 zip 的路径</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>是否要输入“%1”？</translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation>未知选项：%1</translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation>未知命令：%1</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>下一步：%1</translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation>管理控制台：%1</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>仪表板：%1</translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation>待更改的文件：%1</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>已下载 %1 个，共 %2 个</translation>
    </message>
    <message>
        <source>Commands that set up a cluster:</source>
        <translation>用于搭建集群的命令：</translation>
    </message>
    <message>
        <source>Commands that operate a running cluster:</source>
        <translation>用于运维正在运行的集群的命令：</translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation>已导入节点：%1，问题：%2</translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation>失败：%1，警告：%2，跳过：%3，通过：%4</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>%1 失败</translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation>连接测试已通过，方案已部署。</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>方案</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation>此产品包不含服务器，因此未下载 jar，节点也无法启动。若要启动节点，请用 --pack 指定 WSO2 提供的 zip。</translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation>沙盒将一直运行，直到您按下 Ctrl-C。可在另一个终端中尝试：</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>正在测试连接...</translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation>正在停止沙盒...</translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation>在本机上运行小型集群，以试用 DAS Setup</translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation>新目录，或之前的沙盒目录</translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation>WSO2 提供的 zip。指定后还会启动节点，这需要 Maven 和 Java 8。默认：不含服务器的示例产品包</translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation>沙盒搭建完成后立即停止服务器</translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation>读取已复制的日志，而不查询节点</translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation>持续查询节点并输出每次变化，直到您按下 Ctrl-C</translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation>同时向每个接收器发送测试事件，并将其读回</translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation>与 --event 一起使用：不经询问即部署测试流</translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation>显示集群是否正常工作，若不正常则给出原因</translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation>未发送事件。请使用 --yes 部署测试流</translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation>正在等待服务器部署测试流，稍后还需等待其移除。两步各可能需要一分钟</translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation>管理员 %1 的密码</translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation>日志止于 %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation>发现 %2 个对等节点中的 %1 个</translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation>在此目录中启动沙盒，并打开其方案。</translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation>wso2carbon.log 中没有当前运行的服务器的日志行</translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation>自 %1 起为主用接收器</translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation>自 %1 起为备用接收器</translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation>自 %1 起为 Spark Leader</translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation>自 %1 起为备用 Spark Master</translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation>截至 %3，持有 %2 个索引分片中的 %1 个</translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation>请部署方案</translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation>无法确定节点是否在运行。</translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation>两个节点都在运行。</translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>全部 %n 个节点都在运行。</numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>没有节点在运行。</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>%1 个节点中有 %n 个在运行。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>有 %n 个错误。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>有 %n 个警告。</numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>主用</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>备用</translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation>Spark 备用</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>运行中，%n 个错误</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>运行中，%n 个警告</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法访问</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation>测试事件已存储</translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation>该密码已不再被接受</translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation>请重新发送测试事件</translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation>%1 拒绝了该事件：%2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation>请查看服务器日志</translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation>%1 无法验证密码：%2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation>请查看服务器日志，并测试其与用户存储的连接</translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation>%1 上的 REST API 报告错误（HTTP 状态 %2）：%3</translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation>%1 上的 REST API 响应不符合预期（HTTP 状态 %2）</translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation>在 %2 的“%1”步骤中未能读回测试事件</translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation>%2 的“%1”步骤被跳过，因此测试不完整</translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation>无法从 %1 移除测试流</translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation>测试事件止于 %2 的“%1”步骤</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation>部署流</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>清理</translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation>测试已取消</translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation>没有节点是接收器，因此未发送测试事件</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation>每个接收器的测试事件均已存储并建立索引</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation>每个接收器的测试事件均已存储</translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation>服务器在运行，但未监听以下端口：%1</translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation>请在日志中查找错误，然后重启服务器</translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation>Spark 的 Executor 反复退出，导致脚本失败或挂起</translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation>请重新部署方案，以将其他分析器的安装目录链接到此目录</translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation>磁盘仅剩 %1 MB 可用空间</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation>服务器的证书已于 %1 过期</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation>服务器的证书将于 %1 过期</translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation>以下文件自上次部署后已更改：%1</translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation>如果是有意更改，请确保方案与之一致</translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation>服务器进程已暂停</translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation>请用 kill -CONT 使其继续运行，或重启服务器</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation>请确认服务器已完成启动、其端口偏移量与方案一致，且没有防火墙拦截该端口</translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation>本机无法连接到 %1：%2</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation>与 %1 的 TLS 握手失败：%2</translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation>请确认服务器正在监听此端口，且支持 TLS 1.2</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation>未向 %1 发送密码，因为本机不信任其证书（SHA-256 %2），且无法读取节点的密钥库</translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation>请使用 JKS 格式的密钥库，或使用本机信任且与节点地址或主机名相符的证书</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation>未向 %1 发送密码，因为其证书（SHA-256 %2）不是节点密钥库中的证书，且不受本机信任</translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation>如果更换过密钥库，请重启服务器。否则请检查是哪个程序在此端口上响应</translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation>%1 未按预期的协议响应</translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation>请检查节点的端口偏移量，以及是哪个程序在监听此端口</translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation>%1 未作响应就关闭了连接</translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation>%1 未在 %2 秒内响应</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation>请查看服务器日志，并检查其主机的负载</translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation>无法探查该节点，因此其证书未知</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>请将其启动</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>正在以 %1 登录</translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation>%1 使用默认密码访问被拒绝</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation>请输入管理员密码（%1）</translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation>正在发送事件</translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation>服务器已确认收到事件</translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation>正在从事件存储读取 %1 的事件</translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation>事件存储中已有 %1 的事件</translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation>%1 已确认收到事件，但 %2 秒后事件存储中仍没有该事件</translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation>请查看接收器的日志，测试其与事件存储的连接，并确认 %1 使用同一个事件存储</translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation>正在搜索 %1 的事件</translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation>所有索引器都已停止，请将其启动</translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation>可以搜索到 %1 的事件</translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation>%1 的事件已存储，但搜索不到</translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation>请重启已脱离所在组的索引器。如果索引器有积压，请稍后重新测试</translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation>每个运行中的接收器都需要测试流，因此只要有接收器状态未知，就不会发送事件</translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation>此节点负责向 Subversion 提交工件，但未发现它在运行</translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation>请将其启动，因为只有此节点能部署测试流</translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation>测试需要流 %1。它的三个文件将写入 %2，测试后删除。不会重启任何服务器。表 %1 会保留在事件存储中，每个接收器一条记录。是否部署测试流？</translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation>未确认部署测试流</translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation>正在等待测试流</translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation>无法将测试流写入 %1</translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation>服务器已部署流 %1</translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation>日志在 %1 秒内未显示测试流已部署</translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation>请查看日志的这一行：%1</translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation>请确认 %1 会提交到 Subversion，且 %2 会从中更新</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation>请确认服务器已完成启动，且会记录 INFO 级别的消息</translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation>正在移除测试流</translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation>请删除此节点 repository/deployment/server 下名为 %1 的三个文件</translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation>测试流的文件已删除</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>已连通</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>已配置</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>已加入</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>已还原</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation>重启两次后仍不在索引器组中，因此搜索可能遗漏事件</translation>
    </message>
    <message>
        <source>restarted, because it was not in the group of indexers</source>
        <translation>因不在索引器组中而已重启</translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation>所有节点必须使用相同的值。</translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation>maxActive（%1）</translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation>解压已取消</translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation>未知的键。是否要输入 &quot;%1&quot;？</translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation>集群名称(&amp;A)</translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation>用于命名方案文件、节点包目录和集群域。</translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation>提交节点(&amp;D)</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation>集群最多需要 %2 个连接；服务器允许 %1 个，其中 %3 个已被其他客户端占用</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation>集群最多需要 %2 个连接；服务器允许 %1 个</translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation>读取权限正常</translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation>读取权限正常。提交节点将创建目录 %1</translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation>%1 失败：%2</translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation>%1 无响应</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>%1 已退出：%2</translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation>是目录；请选择 WSO2 提供的 zip</translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation>正在启动 %1...</translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation>不为空；请为沙盒选择新目录</translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation>此沙盒已在运行；请将其停止，或选择其他目录</translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation>此沙盒是为其他产品包创建的；请选择新目录</translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation>此方案使用了沙盒之外的服务器或目录；请将其移到其他目录</translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation>正在下载 JDBC 驱动和 SVN 客户端库...</translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation>正在启动 MariaDB 和 Subversion...</translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation>正在创建数据库...</translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation>正在为 %1 解压产品包...</translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation>沙盒需要以下程序：%1。在 Debian 上可用此命令安装：%2</translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation>测试通过</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>No address</source>
        <translation>无地址</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>（未命名）</translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation>高可用节点对</translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation>两个节点都具有所有角色</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>事件存储</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation>所有节点共用</translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation>请将其添加到“主机名”或 DNS</translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation>已忽略未知的键 &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation>请在方案文件中更正。</translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation>索引器在运行，但已脱离索引器组（截至 %1）</translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation>请重启此索引器</translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation>没有索引器在运行，因此所有搜索都没有结果</translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation>搜索会遗漏事件。所有者未运行的索引分片：%1 个，共 %2 个（截至 %3）</translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation>请逐个启动或重启索引器</translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation>索引副本所属的节点 ID 不属于任何节点：%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation>“%1”，记录于 %2</translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation>日志中有 DAS Setup 无法识别的错误</translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation>此前：%1</translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation>此服务器一直在运行，但其他节点在 %1 与它失去了联系</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation>请双向开放集群端口，然后重启此节点</translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation>服务器已宕机：其他节点在 %1 与它失去了联系</translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation>请检查其主机，然后启动服务器</translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation>它在 %2 与 %1 断开了连接</translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation>运行中的接收器都不是主用接收器，因此事件未被存储</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation>请比较集群域和成员，然后重启此接收器</translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation>日志未涵盖服务器启动时的记录，因此未验证集群成员和角色</translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation>请发送测试事件以检查集群是否正常工作</translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation>服务器正在关闭</translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation>服务器未经正常关闭就退出了。其日志止于 %1</translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation>请检查主机是否重启过或内存耗尽，然后启动服务器</translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation>启动已卡住，因为集群丢失了每个启动中的节点都要等待的标志</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation>请停止所有节点，然后再启动。只重启此节点无效</translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation>于 %1 开始的启动已卡住</translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation>请查看日志末尾，然后重启服务器</translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation>请等待几分钟，然后重新检查</translation>
    </message>
    <message>
        <source>Testing</source>
        <translation>测试中</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation>与本机上的安装目录比较。</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>JDBC URL</translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation>没有待部署的更改</translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation>将更改 %2上的 %1</translation>
    </message>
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
        <source>Complete cluster configuration</source>
        <translation>完整的集群配置</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation>运行中的服务器必须重启，且使用旧值和新值的服务器无法组成同一个集群。</translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation>运行中的服务器必须重启才能使用新值。</translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation>运行中的服务器无需重启。</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation>某个 Carbon 应用部署失败，服务器已移除其工件</translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation>某个发布端因密码问题被拒绝，其事件因此丢失</translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation>流先于其事件接收器被移除</translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation>请将该名称添加到证书，或将 portal/configs/designer.json 中的 hostname 设为证书已有的名称</translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation>请在 deployment/server/eventpublishers 下的文件中检查该接收器的地址、证书和密码</translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation>请将此节点上的流定义与发布端的比较</translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation>请在发布端保存密码的位置更正密码：api-manager.xml、deployment/server/eventpublishers 下的文件，或其自身的设置</translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation>证书中缺少门户所用的主机名，因此仪表板一片空白</translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation>请在此节点上部署该流，版本须与发布端发送的一致</translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation>事件所属的流未部署在此节点上，因此事件被丢弃</translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation>事件与所属的流不匹配，因此被丢弃</translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation>此节点无法将事件转发到此行中的地址，因此事件被丢弃</translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation>如果所有节点都在运行但问题仍然存在，请重启此节点</translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation>请安装 Java 8，将 JAVA_HOME 指向它，然后重新启动服务器</translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation>请查看此行之后的原因，并重新部署 deployment/server/eventsink 中的文件</translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation>请查看此行之前的错误，更正应用，然后重新部署</translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation>请在方案中减小此节点的堆大小，或增加内存</translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation>请再次运行脚本。如果反复出现，请让每个 Spark Worker 只运行一个 Executor</translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation>Spark 与另一个分析器的连接已断开</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation>请启动所有索引器。等待期间，此节点可能延迟记录新成员：请在两分钟后重新检查状态</translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation>请启动该地址上的接收器，并确保此节点能访问它</translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation>请停止服务器，删除 repository/deployment/server/.svn，然后启动服务器</translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation>数据库因死锁取消了一次写入，导致脚本失败</translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation>数据库拒绝了一次写入，而记录存储未在日志中记录原因</translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation>某个流的事件存储未能部署，因此其事件未被存储</translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation>主机内存不足以容纳服务器的堆</translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation>同步器每次运行都失败，可能是因为其首次检出被中断</translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation>此 Java 版本对服务器来说过高</translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation>此节点无法登录此行中的接收器，因此其事件无法送达</translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation>只有一个索引器节点</translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation>添加第二个索引器节点</translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation>只有一个分析器节点</translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation>添加第二个分析器节点</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation>检查方案、产品包、密钥库和安装目录</translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation>产品管理员的密码</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>集群密钥库的密码</translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation>方案中没有可续期的密钥库。请运行不带 --renew 的 `das-setup keys`，或将节点的密钥库填入 security/keystore</translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation>已将密钥库复制为 JKS 格式，并将副本填入方案。</translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation>方案已有密钥库，不会更改。若要续期其证书，请使用 --renew。</translation>
    </message>
    <message>
        <source>Keystore: %1</source>
        <translation>密钥库：%1</translation>
    </message>
    <message>
        <source>Certificate: %1</source>
        <translation>证书：%1</translation>
    </message>
    <message>
        <source>Names: %1</source>
        <translation>名称：%1</translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation>有效期至：%1</translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation>请将证书复制到每个发布端并导入：</translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation>证书不能包含 %1，因为证书中的名称只能由字母、数字、连字符和点组成。</translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation>创建集群的密钥对，或续期其证书</translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation>节点已启动，正在监听所有网络接口。请以 admin 登录，密码为上述文件中的 admin.password。</translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation>已生成 %1 并保存到 %2。请对此文件保密并做好备份</translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation>%1 必须为 5 到 30 个字符且不含空格；否则服务器会拒绝用该密码登录</translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation>集群首次启动后，user-mgt.xml 中的管理员密码不再起作用。请同时在管理控制台的 Configure &gt; Users and Roles &gt; Change My Password 中更改</translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation>信任库 %1 有自己的密码、格式或目录，因此不会更改；请用 keytool -importcert 将集群的证书导入其中</translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation>信任集群的证书，而不是 WSO2 的默认证书</translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation>密钥库密码位于 Secure Vault 中，不会更改；请确保它是新密钥库的密码</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation>集群的密钥对</translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation>catalina-server.xml 中的 proxyPort 和门户 designer.json 中的主机不会更改；如果节点已不在负载均衡器之后，请将其重置</translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation>analytics-config.xml 有自己的待清除表列表，不会更改</translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation>清除功能保持启用，会删除旧事件；若要停用，请在所有节点的 analytics-config.xml 中将 purging-enable 设为 false</translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation>不会复制 Web 应用 %1；请从 %2 复制</translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation>节点位于 %1，但方案中为 %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation>请检查管理员密码（%1），并确认该用户有发布事件的权限。集群首次启动后，只能在管理控制台中更改密码</translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation>正在探查节点</translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation>正在比较文件</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>正在检查主机</translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation>正在审阅更改</translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation>正在检查运行中的服务器</translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation>正在准备数据库</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>正在配置节点</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation>正在检查集群</translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation>正在记录部署</translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation>%1：将索引分片移交给其他索引器后停止，并还原其原始文件</translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation>将启动，并重建被替换节点的索引分片</translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation>其服务器未能启动以交还索引分片：下一个添加的索引器将接管这些分片</translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation>JSON 文件仅支持设置值</translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation>信任集群的证书</translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation>发布端通过 TLS 登录，因此在信任此证书之前不会发送事件。请将 %1 复制到每个发布端，在其信任库所在目录中运行此命令，然后重启发布端。在 WSO2 产品中，该目录是 repository/resources/security，初始密码为 wso2carbon。</translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation>证书文件还必须包含私钥。</translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation>没有同步器在这些节点之间复制应用。接收器会丢弃它所缺少的流的事件。</translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation>%1 缺少 %2 上已有的应用：%3</translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation>除非有意如此，否则请从 %1 复制</translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation>%1 和 %2 的应用版本不同：%3</translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation>请与 %1 上的应用比较，并在两个节点上保留正确的版本</translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation>%1 的链接未使用负载均衡器的端口 443</translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation>DAS Setup 会保留此设置，但它给出的链接和示例使用端口 443。</translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation>如果负载均衡器监听端口 443，请在该处设置 proxyPort=&quot;443&quot;，并将其名称填入门户的 designer.json</translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation>%1 的门户从 %2 的端口 %3 获取小工具</translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation>除非负载均衡器运行在该主机上，否则仪表板将一片空白。</translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation>请在该处填入负载均衡器的名称</translation>
    </message>
    <message>
        <source>the public name</source>
        <translation>公开名称</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>负载均衡器的端口</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation>门户的主机名</translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation>请在该处填入 %1。数据源 %2 已定义但未使用。仅存在于节点自有数据库中的用户须重新创建</translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation>%1 上已启用清除，但未指定任何表</translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation>服务器只读取 purge-include-tables 中的表，因此不会删除任何数据。</translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation>%1 会清除所有表，包括汇总表</translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation>仪表板的历史数据会随原始事件一起丢失。</translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation>是否启用清除</translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation>事件保留天数</translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation>%1：还有更多设置与 %2 不同</translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation>请将该文件与 %1 比较</translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation>角色相同的节点通常需要相同的设置。</translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation>除非有意如此，否则请改为与 %1 一致</translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation>%1：有一项设置与 %2 不同</translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation>%1：缺少 %2，但 %3 上有</translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation>%1：设置了 %2，但 %3 上没有</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation>%1：%2 为“%3”，但在 %5 上为“%4”</translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation>%1：%2 的值与 %3 上的不同</translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation>请从 %1 复制，或在该处将其删除</translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation>%1：部署将更改 %2</translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation>本机未安装 mvn（Maven）程序</translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation>文件已损坏，或其格式既不是 JKS 也不是 PKCS12</translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation>密钥 %1 的证书已损坏</translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation>无法读取密钥库：%1</translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation>没有密钥库，服务器无法启动。</translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation>请检查文件和密钥库密码</translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation>密钥库中没有私钥</translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation>服务器需要其证书的私钥。</translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation>请使用申请证书时所用的密钥库</translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation>密钥库中没有别名为 %1 的密钥</translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation>Spark 和服务器的其他组件将无法启动。</translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation>请将 carbon.xml 中的 KeyAlias 设为以下之一：%1</translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation>密钥库包含多个私钥：%1</translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation>接收器会忽略别名，可能出示其中任意一个证书。</translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation>请用 keytool -delete 删除多余的密钥，只保留一个</translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation>密钥密码与密钥库密码不同</translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation>Thrift 接收器对两者使用同一项设置，启动时会失败并报 &quot;Cannot recover key&quot;。</translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation>请用 keytool -keypasswd 将密钥密码设为密钥库密码</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation>无法为 keytool 创建临时目录：%1</translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation>%1 未完成：%2</translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation>keytool 运行失败：%1</translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation>本机缺少 Java 的 keytool。请安装 Java，例如 default-jre-headless 软件包</translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation>密码错误，或文件已损坏</translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation>不是普通文件，因此无法在其所在目录保存 %1</translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation>事件保留天数(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation>故障转移时间(&amp;F)</translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation>设置 hazelcast.properties 中的心跳超时（秒）。应大于 Java 的最长停顿时间。设为 0 时，DAS Setup 不设置该时间。</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation>仪表板前端负载均衡器的主机名。如果仪表板用户直接连接节点，请留空。</translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation>设置管理员密码(&amp;W)</translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation>否则新节点使用产品包的默认密码 admin。</translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation>密钥库(&amp;K)</translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation>包含集群私钥的文件。它会替换所有节点上的 wso2carbon.jks。</translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation>方案中的两个数据库均存在</translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>方案中的 %n 个数据库均存在</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation>集群最多需要 %3 个连接；%1 的上限为 %2 个</translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation>使用 InnoDB</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation>添加 prepareThreshold=0</translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation>请在 pgbouncer.ini 中添加 ignore_startup_parameters = extra_float_digits</translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation>服务器设置正确，写入测试成功</translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation>服务器设置正确，但未测试写入</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation>请将该用户的登录方式设为 mysql_native_password 或 caching_sha2_password。后者需要本机装有 MariaDB Connector/C 的插件（Debian 上为 libmariadb3）</translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation>本机缺少插件，因此未测试登录</translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation>组复制拒绝写入各存储的 MyISAM 表</translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation>Galera 不会复制各存储的 MyISAM 表</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation>组复制拒绝写入以下 MyISAM 表：%1</translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation>请对其中每个表运行：%1</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation>组复制拒绝写入以下没有主键的表：%1</translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation>请使用接受此类表的服务器，或 MySQL 8.0.23 及更高版本</translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>组复制拒绝写入没有主键的表，而产品的脚本会在 %1 中创建这样的表</translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>服务器不接受没有主键的表，而产品的脚本会在 %1 中创建这样的表</translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation>binlog_format 为 STATEMENT，因此服务器拒绝 READ COMMITTED 隔离级别下的写入，节点无法启动</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation>请在 my.cnf 中将 binlog_format 设为 ROW 或 MIXED，并重启服务器</translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation>写入测试失败：%1</translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation>请安装 Qt SQL 驱动 QPSQL（Debian 上为 libqt6sql6-psql），然后重试</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation>支持 PostgreSQL %1，写入测试成功</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation>支持 PostgreSQL %1，但未测试写入</translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation>如果数据库中有发布（publication），请先创建表，然后对每个没有主键的表运行 ALTER TABLE ... REPLICA IDENTITY FULL</translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation>连接池代理 %2 中没有该数据库的条目：%3</translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation>请将方案中的数据库添加到 pgbouncer.ini</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation>PgBouncer 等连接池代理会让多个客户端共用服务器连接及其预处理语句，因此节点会丢失事件</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation>请在 URL 参数中添加 prepareThreshold=0，或将 pool_mode 设为 session</translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation>测试事务未能及时完成</translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation>%1 中的测试事务失败：%2</translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation>连接池代理拒绝 JDBC URL 中含有 currentSchema 的连接</translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation>请从方案中移除该 schema，改为将其设为默认值：ALTER ROLE ... IN DATABASE ... SET search_path = ...</translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation>连接池代理拒绝参数 extra_float_digits，而 42.7.5 之前的驱动在连接时会发送该参数</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>负载均衡器</translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation>作为已知成员的“%1”角色节点少于两个</translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation>没有节点具有“%1”角色</translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation>请输入负载均衡器的主机名</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation>“%1”不是有效的公开名称</translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation>这是仪表板用户输入的名称，不带 https:// 和端口。负载均衡器必须监听端口 443。</translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation>公开名称 %1 指向节点 %2</translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation>仅当负载均衡器运行在该节点的主机上时才可行。</translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation>请使用负载均衡器的名称和地址</translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation>%1 秒后进行故障转移</translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation>未设置故障转移时间，默认为十分钟</translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation>故障转移需要十分钟或更久</translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation>如果主用接收器的主机发生故障，这段时间内不会存储任何事件。</translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation>故障转移时间非常短</translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation>Java 停顿超过此时间会导致集群分裂。</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation>任何持有产品包的人都能解密流量或冒充服务器。</translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation>密钥库为 PKCS12 格式，旧版 Java 不接受</translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation>对于当前工具生成的文件，Java 8u192 会报 &quot;Invalid keystore format&quot;。DAS Setup 也无法读取运行中节点的证书。</translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation>证书已于 %1 过期</translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation>证书将于 %1 过期</translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation>浏览器会对过期证书发出警告，只信任其颁发者的客户端将无法发送事件。</translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation>证书缺少以下名称：%1</translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation>如果证书中没有服务器的名称，HTTPS 客户端会拒绝该服务器。如果缺少服务器调用自身时所用的名称，仪表板将一片空白。</translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation>未测试密钥的密码</translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation>未检查密钥库的内容</translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation>请输入密钥库密码，它在密码文件中名为 %1</translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation>%1（位于 %2）</translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation>其密码位于 Secure Vault 中，或留在了节点上。</translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation>请在节点上用 keytool -list -v 查看其到期日期</translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation>以下文件指定的密钥库与 carbon.xml 不同：%1</translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation>HTTPS 或接收器会出示该密钥库的证书，而它可能是 WSO2 的默认证书。</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation>请将您的密钥库填入方案，使所有文件都指向它</translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation>信任库中缺少服务器自己的证书</translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation>服务器会拒绝与自身及其他节点建立 TLS 连接。</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation>请将您的密钥库填入方案，或用 keytool -importcert 导入其证书</translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation>节点将使用 WSO2 的默认私钥</translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation>请从方案中移除此密钥库，并创建密钥对</translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation>服务器仍在使用 WSO2 的默认私钥</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation>密钥库仍在使用默认密码 wso2carbon</translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation>将 %1 用作负载均衡器的公开名称</translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation>DAS Setup 不会将此名称写入 hosts 文件。</translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation>如果这是负载均衡器的名称，可以保留。否则请输入节点自己的名称</translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation>请尽早启用，因为清除非常大的表可能会挂起。</translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation>请输入事件保留天数</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation>没有它们就无法同步。缺少以下文件：%1。</translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation>方案保留了默认管理员密码 admin</translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation>%1 上的 user-mgt.xml 包含默认管理员密码 admin</translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation>除非首次启动后更改过，否则任何人都能用它登录。</translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation>请在管理控制台的 Configure &gt; Users and Roles &gt; Change My Password 中更改</translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation>“主机名”中有一行没有名称</translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation>%1 在“主机名”中出现了两次</translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation>%1 不是有效的天数</translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation>服务器将删除所有事件。</translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation>事件可能在汇总之前就被删除</translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation>设为一天时，午夜的清除会删除刚结束的那一天的所有事件。</translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation>将事件保留两天</translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation>清除也会删除 Spark 脚本的旧结果</translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation>除非 analytics-config.xml 另行列出，否则它适用于所有表。</translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation>若要保留结果，请在 analytics-config.xml 的 purge-include-tables 下只列出事件表</translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation>提交节点需要具有写入权限的用户。</translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation>请选择提交节点</translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation>将 %1 设为提交节点</translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation>此接收器不再将事件转发给 %1。在它作为备用期间，这些事件会丢失</translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 将缺少 %2 的用户存储（%3）。请选择它要沿用哪个节点的设置（&quot;like&quot;）</translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation>此证书由证书颁发机构颁发。请用 keytool -certreq 为同一密钥申请新证书，并用 keytool -importcert 导入</translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation>请用 keytool -certreq 为同一密钥申请新证书</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation>PgBouncer 等连接池代理让多个客户端共用预处理语句，导致事件丢失</translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation>请添加 URL 参数 prepareThreshold=0，然后部署</translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation>MySQL 的 binlog_format 为 STATEMENT，因此拒绝服务器的写入</translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation>MySQL 组复制拒绝写入 MyISAM 表和没有主键的表</translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation>PgBouncer 拒绝了 JDBC 驱动在连接时发送的某个参数</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation>请在 my.cnf 中将 binlog_format 设为 ROW 或 MIXED。先重启 MySQL，再重启服务器</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation>请在方案中将 eventStore/innoDb 设为 true，然后部署</translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation>数据库服务器不接受没有主键的表</translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation>数据库服务器不接受记录存储的 MyISAM 表</translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault keeps working.</source>
        <translation>证书已续期。密钥不变，因此 Secure Vault 可继续使用。</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers that trust the previous certificate also accept this one.</source>
        <translation>信任原证书的 WSO2 发布端也会接受此证书。</translation>
    </message>
    <message>
        <source>Publishers must import the new certificate before you deploy it.</source>
        <translation>部署新证书之前，发布端必须先导入它。</translation>
    </message>
    <message numerus="yes">
        <source>%n targets</source>
        <translation>
            <numerusform>%n 个目标</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces, because with two pairs every event is counted twice. Send events only to receivers. Other nodes acknowledge events too, but then discard them.</source>
        <translation>请将所有地址放在同一对花括号中，因为使用两对时每个事件会被计数两次。请只向接收器发送事件。其他节点也会确认收到事件，但随后会将其丢弃。</translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their management consoles redirect to port 443, so allow the IP addresses of your administrators where the comment in the configuration shows it.</source>
        <translation>此配置对外发布仪表板，但不发布管理控制台。仪表板节点自身也会连接 %1，因此必须能将该名称解析到负载均衡器并信任其证书。它们的管理控制台会重定向到端口 443，因此请在配置中注释所示的位置放行管理员的 IP 地址。</translation>
    </message>
    <message>
        <source>Alternative: load balance the dashboards with HAProxy</source>
        <translation>备选：用 HAProxy 对仪表板进行负载均衡</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>%1 is one or more allowed values, and %2 is the last one.</extracomment>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>P&amp;ublic name</source>
        <translation>公开名称(&amp;U)</translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>%n 个 RegionServer 正在运行</numerusform>
        </translation>
    </message>
    <message>
        <source>Not tested: the URL is missing or invalid</source>
        <translation>未测试：URL 缺失或无效</translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>%n 条提示</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n 个数据库</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts a risk without a question. The names are: %1</source>
        <translation>不经询问直接接受某项风险。可用名称：%1</translation>
    </message>
    <message>
        <source>All changes were made, but the cluster is not working.</source>
        <translation>所有更改均已完成，但集群未正常工作。</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts can fail after a restart; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Spark 的脚本在重启后可能失败；为避免此问题，请将此行加入 spark-defaults.conf：%1</translation>
    </message>
    <message>
        <source>Spark can hang on a host with few cores; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>Spark 在核心数较少的主机上可能卡住；为避免此问题，请将此行加入 spark-defaults.conf：%1</translation>
    </message>
    <message>
        <source>starts, and fills the Subversion repository; this can take several minutes</source>
        <translation>将启动并填充 Subversion 仓库；这可能需要几分钟</translation>
    </message>
    <message>
        <source>it needed a second start, because it kept waiting for the other task servers</source>
        <translation>该节点一直在等待其他任务服务器，因此进行了第二次启动</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries?</source>
        <translation>删除本地注册表中的仪表板和设置？</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries</source>
        <translation>删除本地注册表中的仪表板和设置</translation>
    </message>
    <message>
        <source>A server would run as root, so anyone who can deploy a script to it controls its host. To avoid this, let another user own the installation folder and run the server.</source>
        <translation>有服务器将以 root 身份运行，因此任何能向其部署脚本的人都能控制其主机。为避免这种情况，请让其他用户拥有安装目录并运行服务器。</translation>
    </message>
    <message>
        <source>Run servers as root?</source>
        <translation>以 root 身份运行服务器？</translation>
    </message>
    <message>
        <source>Run servers as root</source>
        <translation>以 root 身份运行服务器</translation>
    </message>
    <message>
        <source>Enter a user name of letters, digits, periods, underscores and hyphens, without a leading hyphen</source>
        <translation>请输入由字母、数字、点、下划线和连字符组成且不以连字符开头的用户名</translation>
    </message>
    <message>
        <source>Choose a key file whose path has only printable characters</source>
        <translation>请选择路径中仅含可打印字符的密钥文件</translation>
    </message>
    <message>
        <source>Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, periods, underscores and hyphens. Separate several jump hosts with commas</source>
        <translation>请按 HOST 或 USER@HOST:PORT 格式输入跳板机，名称由字母、数字、点、下划线和连字符组成。多个跳板机请用逗号分隔</translation>
    </message>
    <message>
        <source>Enter the IP address or the host name of the node</source>
        <translation>请输入节点的 IP 地址或主机名</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and this computer cannot read any certificate from %1</source>
        <translation>密码未发送，因为 JDBC URL 要求服务器通过验证，而本机无法从 %1 读取任何证书</translation>
    </message>
    <message>
        <source>Copy the certificate of the server&apos;s authority (CA) to this computer as a PEM or JKS file, and set the environment variable %1 to its path</source>
        <translation>请将服务器的证书颁发机构（CA）的证书以 PEM 或 JKS 文件形式复制到本机，并将环境变量 %1 设为其路径</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and its TLS versions</source>
        <translation>请检查服务器的证书及其 TLS 版本</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and the certificate of %1 was rejected: %2</source>
        <translation>密码未发送，因为 JDBC URL 要求服务器通过验证，而 %1 的证书被拒绝：%2</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that the plan has the host name of its certificate. For a private authority (CA), set the environment variable %1 to a PEM or JKS file with its root certificate</source>
        <translation>请确认这是您的服务器，且方案中使用的是其证书中的主机名。对于私有证书颁发机构（CA），请将环境变量 %1 设为包含其根证书的 PEM 或 JKS 文件</translation>
    </message>
    <message>
        <source>Encrypted with %1; this computer has verified the certificate</source>
        <translation>已使用 %1 加密；本机已验证证书</translation>
    </message>
    <message>
        <source>%2 now presents another certificate than the verified one. The password of %1 was not sent</source>
        <translation>%2 现在出示的证书与已验证的证书不同。%1 的密码未发送</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that its address leads to only one server</source>
        <translation>请确认这是您的服务器，且其地址只指向一台服务器</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 未能启动：%2</translation>
    </message>
    <message>
        <source>Its log is %1</source>
        <translation>其日志为 %1</translation>
    </message>
    <message>
        <source>MariaDB has ended; its log is %1</source>
        <translation>MariaDB 已退出；其日志为 %1</translation>
    </message>
    <message>
        <source>The Subversion server has ended; its log is %1</source>
        <translation>Subversion 服务器已退出；其日志为 %1</translation>
    </message>
    <message>
        <source>node.sh has ended without giving a reason</source>
        <translation>node.sh 已退出，未给出原因</translation>
    </message>
    <message>
        <source>%1 has run before: its dashboards will not appear in the shared registry</source>
        <translation>%1 曾经运行过：其仪表板不会出现在共享注册表中</translation>
    </message>
    <message>
        <source>The server has stored its dashboards and some settings in its local registry. They are not copied.</source>
        <translation>服务器已将其仪表板和部分设置存储在本地注册表中。这些内容不会被复制。</translation>
    </message>
    <message>
        <source>Harmless: a web application was deployed again, and one of its threads still runs</source>
        <translation>无影响：某个 Web 应用已重新部署，而它的一个线程仍在运行</translation>
    </message>
    <message>
        <source>Harmless: the server creates an HBase table when it first writes to it</source>
        <translation>无影响：服务器会在首次写入某个 HBase 表时创建该表</translation>
    </message>
    <message>
        <source>Set the earlier path in the plan again, then deploy</source>
        <translation>请在方案中改回原先的路径，然后部署</translation>
    </message>
    <message>
        <source>Spark could not create the folder of an executor</source>
        <translation>Spark 无法创建某个 Executor 的目录</translation>
    </message>
    <message>
        <source>Spark&apos;s executors cannot find the configuration, so every script fails</source>
        <translation>Spark 的 Executor 找不到配置，因此所有脚本都会失败</translation>
    </message>
    <message>
        <source>The server keeps the earlier target of a registry mount, and ignores the new one</source>
        <translation>服务器保留了注册表挂载原先的目标，并忽略新目标</translation>
    </message>
    <message>
        <source>This is common just after a restart, and other executors do the work. If it continues, let the server&apos;s user write to the folder &quot;work&quot;</source>
        <translation>这在刚重启后很常见，其他 Executor 会完成相应工作。如果持续出现，请允许服务器的用户写入“work”目录</translation>
    </message>
    <message>
        <source>This node&apos;s own folders conflict with those in Subversion, so it gets no applications</source>
        <translation>此节点自身的目录与 Subversion 中的目录冲突，因此无法获得任何应用</translation>
    </message>
    <message>
        <source>Nodes that have run keep the path %1</source>
        <translation>运行过的节点仍使用路径 %1</translation>
    </message>
    <message>
        <source>They ignore the new path, so they would not share their settings and dashboards with a new node.</source>
        <translation>它们会忽略新路径，因此不会与新节点共享设置和仪表板。</translation>
    </message>
    <message>
        <source>%1 commits and is not a well-known member</source>
        <translation>%1 负责提交，但不是已知成员</translation>
    </message>
    <message>
        <source>It cannot start alone. In a new cluster, the nodes that start before its first commit may get no applications.</source>
        <translation>它无法单独启动。在新集群中，先于其首次提交启动的节点可能得不到任何应用程序。</translation>
    </message>
    <message>
        <source>Make all nodes well-known members</source>
        <translation>将所有节点设为已知成员</translation>
    </message>
    <message>
        <source>Only installs the files into folders on this computer. It checks no host, starts no server, and changes nothing outside the folders</source>
        <translation>仅将文件安装到本机的目录中。不检查主机，不启动服务器，也不更改这些目录之外的任何内容</translation>
    </message>
    <message>
        <source>Stop these servers?</source>
        <translation>要停止这些服务器吗？</translation>
    </message>
    <message>
        <source>Restart these servers, one after another?</source>
        <translation>要逐个重启这些服务器吗？</translation>
    </message>
    <message>
        <source>Starts the stopped servers in the start order</source>
        <translation>按启动顺序启动已停止的服务器</translation>
    </message>
    <message>
        <source>It changes no files. A host that cannot be reached does not keep the other servers from starting. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>不更改任何文件。某台主机无法访问不会妨碍其他服务器启动。退出码 1：有节点失败，或集群在此之后未正常工作。</translation>
    </message>
    <message>
        <source>Stops the servers in the reverse of the start order</source>
        <translation>按与启动相反的顺序停止服务器</translation>
    </message>
    <message>
        <source>It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed.</source>
        <translation>执行前会先询问。没有终端时需要 --yes。退出码 1：有节点失败。</translation>
    </message>
    <message>
        <source>Only restores the files in folders on this computer, and stops or starts no server</source>
        <translation>仅还原本机目录中的文件，不停止也不启动任何服务器</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>将重启</translation>
    </message>
    <message>
        <source>has its previous files again</source>
        <translation>已还原为之前的文件</translation>
    </message>
    <message>
        <source>Start that node first</source>
        <translation>请先启动该节点</translation>
    </message>
    <message>
        <source>gets the product pack</source>
        <translation>将获得产品包</translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>将在 %1 中获得 %n 个更改后的文件</numerusform>
        </translation>
    </message>
    <message>
        <source>gets another start command</source>
        <translation>将改用其他启动命令</translation>
    </message>
    <message>
        <source>Its server is running, and reads the changed files when it restarts</source>
        <translation>其服务器正在运行，将在重启时读取更改后的文件</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>之前的部署已中断</translation>
    </message>
    <message>
        <source>Deploy again, or undo that deployment</source>
        <translation>请重新部署，或撤销该次部署</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>已是最新</translation>
    </message>
    <message>
        <source>Deploy the plan first</source>
        <translation>请先部署方案</translation>
    </message>
    <message>
        <source>is already running</source>
        <translation>已在运行</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>已处于停止状态</translation>
    </message>
    <message>
        <source>%1 is not a valid time limit</source>
        <translation>%1 不是有效的时限</translation>
    </message>
    <message>
        <source>The time limit is a number of seconds from 1 to 86400.</source>
        <translation>时限是 1 到 86400 之间的秒数。</translation>
    </message>
    <message>
        <source>Use the default time limit</source>
        <translation>使用默认时限</translation>
    </message>
    <message>
        <source>The Java folder &quot;%1&quot; is not a full path</source>
        <translation>Java 目录“%1”不是完整路径</translation>
    </message>
    <message>
        <source>The server is started from another folder.</source>
        <translation>服务器是从另一个目录启动的。</translation>
    </message>
    <message>
        <source>The program %1 failed to start: %2</source>
        <translation>%1 程序启动失败：%2</translation>
    </message>
    <message>
        <source>The folder /var/tmp of the host is too small for the files that are sent</source>
        <translation>主机的 /var/tmp 目录空间不足，无法容纳发送的文件</translation>
    </message>
    <message>
        <source>Free some space there, or remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>请释放该目录的部分空间，或从主机的 sudoers 文件中删除 requiretty 选项</translation>
    </message>
    <message>
        <source>Enter the password, or supply it as the secret ssh.password</source>
        <translation>请输入密码，或通过机密 ssh.password 提供</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections. With --local, it checks this computer</source>
        <translation>仅检查节点：Java、磁盘空间、时钟、主机名、端口、资源限制和连接。使用 --local 时检查此计算机</translation>
    </message>
    <message>
        <source>has no installation folder on this computer</source>
        <translation>在此计算机上没有安装文件夹</translation>
    </message>
    <message>
        <source>contains the unchanged product pack</source>
        <translation>包含未更改的产品包</translation>
    </message>
    <message>
        <source>is a symbolic link; use a product pack without links, or unpack it on the nodes yourself</source>
        <translation>是符号链接；请使用不含链接的产品包，或自行在节点上解压</translation>
    </message>
    <message>
        <source>Compared with the nodes.</source>
        <translation>已与节点比较。</translation>
    </message>
    <message>
        <source>The nodes were not compared. To compare the plan with the files on this computer, use --offline.</source>
        <translation>未与节点比较。要将方案与本机上的文件比较，请使用 --offline。</translation>
    </message>
    <message>
        <source>Does not ask the nodes</source>
        <translation>不查询节点</translation>
    </message>
    <message>
        <source>Fetched the keystore from %1. Keep it private, and back it up.</source>
        <translation>已从 %1 获取密钥库。请妥善保密并备份。</translation>
    </message>
    <message>
        <source>Its password could not be read from carbon.xml.</source>
        <translation>无法从 carbon.xml 读取其密码。</translation>
    </message>
    <message>
        <source>Its password was saved in %1.</source>
        <translation>其密码已保存到 %1。</translation>
    </message>
    <message>
        <source>--user, --owner and --new-keys can only be used with --from-nodes</source>
        <translation>--user、--owner 和 --new-keys 只能与 --from-nodes 一起使用</translation>
    </message>
    <message>
        <source>Sign in there, to see whether a node must be removed?</source>
        <translation>是否登录这些主机，以查看是否有节点需要移除？</translation>
    </message>
    <message>
        <source>The options --user and --owner were saved in %1, so later commands do not need them.</source>
        <translation>选项 --user 和 --owner 已保存到 %1，之后的命令无需再指定。</translation>
    </message>
    <message>
        <source>The options --user and --owner were not saved in the plan: %1</source>
        <translation>选项 --user 和 --owner 未保存到方案中：%1</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>没有可撤销的部署</translation>
    </message>
    <message>
        <source>Only lists the deployments that can be undone, or the backups in folders</source>
        <translation>仅列出可撤销的部署，或目录中的备份</translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1. For folders, the keys are: %2</source>
        <translation>与 --list 一起使用时：输出 JSON 对象数组，包含以下键：%1。对于目录，键为：%2</translation>
    </message>
    <message>
        <source>Several servers run in the installation folder, as the processes %1</source>
        <translation>安装目录中有多个服务器在运行，进程为 %1</translation>
    </message>
    <message>
        <source>Restart the node, which stops all of them and starts one</source>
        <translation>请重启该节点，这会停止所有这些服务器并启动一个</translation>
    </message>
    <message>
        <source>The server runs outside its systemd unit %1, so systemd neither stops it nor restarts it after a crash</source>
        <translation>服务器在其 systemd 单元 %1 之外运行，因此 systemd 既不会停止它，也不会在崩溃后重启它</translation>
    </message>
    <message>
        <source>Restart the node with DAS Setup, which starts it through the unit</source>
        <translation>请用 DAS Setup 重启该节点，它会通过该单元启动节点</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, so it is unknown which one the cluster should have. Copy the right keystore by hand</source>
        <translation>%1 和 %2 的密钥不同，因此无法确定集群应使用哪一个。请手动复制正确的密钥库</translation>
    </message>
    <message>
        <source>testing the database password</source>
        <translation>正在测试数据库密码</translation>
    </message>
    <message>
        <source>According to one host, the cluster has nodes that are not in the plan: %1.</source>
        <translation>据一台主机的记录，集群中有不在方案中的节点：%1。</translation>
    </message>
    <message>
        <source>The plan has no keystore, so the nodes keep their key.</source>
        <translation>方案中没有密钥库，因此节点会保留其密钥。</translation>
    </message>
    <message>
        <source>The keystore is not on this computer, so the nodes keep their key.</source>
        <translation>密钥库不在本机上，因此节点会保留其密钥。</translation>
    </message>
    <message>
        <source>The nodes keep their certificate, which is newer than the one in the plan&apos;s keystore.</source>
        <translation>节点会保留其证书，该证书比方案密钥库中的更新。</translation>
    </message>
    <message>
        <source>The deployment needs these passwords: %1.</source>
        <translation>部署需要以下密码：%1。</translation>
    </message>
    <message>
        <source>%1 gets the settings, the passwords, the key and the jars of %2.</source>
        <translation>%1 将获得 %2 的设置、密码、密钥和 jar。</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1，由 %2 执行</translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack. The nodes were not asked.</source>
        <translation>已与产品包的原始文件比较。未查询节点。</translation>
    </message>
    <message>
        <source>Failed on %1</source>
        <translation>在 %1 上失败</translation>
    </message>
    <message>
        <source>These nodes have their new files: %1. Deploy again to resume, or undo the deployment.</source>
        <translation>以下节点已获得新文件：%1。请再次部署以继续，或撤销此次部署。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>已还原 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The folders are up to date</source>
        <translation>目录已是最新</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>已配置 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept in each folder. No server was started.</source>
        <translation>每个目录中都保留了备份。未启动任何服务器。</translation>
    </message>
    <message>
        <source>The server is running</source>
        <translation>服务器正在运行</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>日志未显示 %n 个节点是否已加入。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n 个节点已就绪</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>未做任何更改</translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>已停止 %n 个服务器</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped before the end</source>
        <translation>已在完成前停止</translation>
    </message>
    <message>
        <source>Running servers keep running. To resume, start the same operation again.</source>
        <translation>运行中的服务器会保持运行。要继续，请再次启动同一操作。</translation>
    </message>
    <message>
        <source>%1 is a new node, and needs the product pack, which is missing: %2</source>
        <translation>%1 是新节点，需要产品包，但产品包缺失：%2</translation>
    </message>
    <message>
        <source>It belongs to another cluster</source>
        <translation>它属于另一个集群</translation>
    </message>
    <message>
        <source>The administrator&apos;s password changes.</source>
        <translation>管理员密码将更改。</translation>
    </message>
    <message>
        <source>The keystore password changes.</source>
        <translation>密钥库密码将更改。</translation>
    </message>
    <message>
        <source>The Subversion password changes.</source>
        <translation>Subversion 密码将更改。</translation>
    </message>
    <message>
        <source>The database password changes.</source>
        <translation>数据库密码将更改。</translation>
    </message>
    <message>
        <source>This undoes the deployment of %1.</source>
        <translation>将撤销以下部署：%1。</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>上次部署：%1.</translation>
    </message>
    <message>
        <source>Edited on %1 since the last deployment: %2</source>
        <translation>自上次部署以来在 %1 上编辑过：%2</translation>
    </message>
    <message>
        <source>Deploy these changes, and restart the servers one after another?</source>
        <translation>要部署这些更改并逐个重启服务器吗？</translation>
    </message>
    <message>
        <source>Deploy these changes?</source>
        <translation>要部署这些更改吗？</translation>
    </message>
    <message>
        <source>Undo this deployment?</source>
        <translation>要撤销此次部署吗？</translation>
    </message>
    <message>
        <source>Take the node away from the other cluster?</source>
        <translation>要从另一个集群接管该节点吗？</translation>
    </message>
    <message>
        <source>Take nodes away from another cluster</source>
        <translation>从另一个集群接管节点</translation>
    </message>
    <message>
        <source>Replace the key of the nodes?</source>
        <translation>要替换节点的密钥吗？</translation>
    </message>
    <message>
        <source>Replace the key of the nodes</source>
        <translation>替换节点的密钥</translation>
    </message>
    <message>
        <source>is not in the plan, and was not contacted, because only one host lists it. If its server still runs, it must be stopped</source>
        <translation>不在方案中，且因只有一台主机列出它而未与其联系。如果其服务器仍在运行，必须将其停止</translation>
    </message>
    <message>
        <source>Remove it from the plan</source>
        <translation>请将其从方案中移除</translation>
    </message>
    <message>
        <source>The cluster was deployed through the jump host %1</source>
        <translation>该集群是通过跳板机 %1 部署的</translation>
    </message>
    <message>
        <source>The files of the nodes do not match the plan that they have stored</source>
        <translation>节点的文件与节点上保存的方案不一致</translation>
    </message>
    <message>
        <source>The imported plan has the values of the files.</source>
        <translation>导入的方案采用文件中的值。</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>产品</translation>
    </message>
    <message>
        <source>Deployment pattern</source>
        <translation>部署模式</translation>
    </message>
    <message>
        <source>Database server</source>
        <translation>数据库服务器</translation>
    </message>
    <message>
        <source>Database host</source>
        <translation>数据库主机</translation>
    </message>
    <message>
        <source>Database port</source>
        <translation>数据库端口</translation>
    </message>
    <message>
        <source>Database user</source>
        <translation>数据库用户</translation>
    </message>
    <message>
        <source>URL parameters</source>
        <translation>URL 参数</translation>
    </message>
    <message>
        <source>JDBC driver class</source>
        <translation>JDBC 驱动类</translation>
    </message>
    <message>
        <source>Oracle service</source>
        <translation>Oracle 服务</translation>
    </message>
    <message>
        <source>Oracle SID</source>
        <translation>Oracle SID</translation>
    </message>
    <message>
        <source>SQL Server instance</source>
        <translation>SQL Server 实例</translation>
    </message>
    <message>
        <source>Embedded database</source>
        <translation>内置数据库</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Path of the config registry</source>
        <translation>配置注册表的路径</translation>
    </message>
    <message>
        <source>Registry mount</source>
        <translation>注册表挂载</translation>
    </message>
    <message>
        <source>ZooKeeper hosts</source>
        <translation>ZooKeeper 主机</translation>
    </message>
    <message>
        <source>ZooKeeper port</source>
        <translation>ZooKeeper 端口</translation>
    </message>
    <message>
        <source>ZooKeeper path of HBase</source>
        <translation>HBase 的 ZooKeeper 路径</translation>
    </message>
    <message>
        <source>HDFS data folder</source>
        <translation>HDFS 数据目录</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>部署同步器</translation>
    </message>
    <message>
        <source>Subversion URL</source>
        <translation>Subversion URL</translation>
    </message>
    <message>
        <source>Subversion user</source>
        <translation>Subversion 用户</translation>
    </message>
    <message>
        <source>Well-known members</source>
        <translation>已知成员</translation>
    </message>
    <message>
        <source>Membership scheme</source>
        <translation>成员发现方式</translation>
    </message>
    <message>
        <source>Java folder</source>
        <translation>Java 目录</translation>
    </message>
    <message>
        <source>External Spark master</source>
        <translation>外部 Spark Master</translation>
    </message>
    <message>
        <source>Symbolic link for Spark</source>
        <translation>Spark 的符号链接</translation>
    </message>
    <message>
        <source>systemd service</source>
        <translation>systemd 服务</translation>
    </message>
    <message>
        <source>Names in the hosts file</source>
        <translation>hosts 文件中的名称</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开启</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Local registry</source>
        <translation>本地注册表</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1：%2 → %3</translation>
    </message>
    <message>
        <source>The new database password was not written: %1</source>
        <translation>未写入新的数据库密码：%1</translation>
    </message>
    <message>
        <source>This computer could not test the new database password.</source>
        <translation>本机无法测试新的数据库密码。</translation>
    </message>
    <message>
        <source>Enter the administrator password that the cluster has</source>
        <translation>请输入集群当前的管理员密码</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>请输入密钥库密码</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>请输入 %1 密码</translation>
    </message>
    <message>
        <source>Failed on this computer</source>
        <translation>在本机上失败</translation>
    </message>
    <message>
        <source>Sign in to hosts that are not in the plan?</source>
        <translation>是否登录不在方案中的主机？</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>登录(&amp;S)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>另一次部署尚未完成：%1</translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation>仅当现在没有其他人向这些节点部署时才可继续。</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>仍然继续(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>继续(&amp;C)</translation>
    </message>
    <message>
        <source>Nothing was changed, because a password was not entered.</source>
        <translation>由于有密码未输入，未做任何更改。</translation>
    </message>
    <message>
        <source>The plan was not changed. If it has the undone settings, deploying it brings them back.</source>
        <translation>方案未更改。如果其中包含已撤销的设置，部署它会恢复这些设置。</translation>
    </message>
    <message>
        <source>No server is running. The deployment starts them.</source>
        <translation>没有正在运行的服务器。部署会启动它们。</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes of the cluster are not in the plan: %1. Get the current plan, or import it from the nodes</source>
        <translation>未撤销任何内容，因为集群的这些节点不在方案中：%1。请获取当前方案，或从节点导入</translation>
    </message>
    <message>
        <source>These nodes of the cluster are not in the plan, and stay as they are: %1.</source>
        <translation>集群的这些节点不在方案中，将保持不变：%1。</translation>
    </message>
    <message>
        <source>It does not have the settings of the cluster</source>
        <translation>它没有集群的设置</translation>
    </message>
    <message>
        <source>stops and leaves the cluster; the passwords and the key that DAS Setup wrote are deleted</source>
        <translation>停止并离开集群；DAS Setup 写入的密码和密钥将被删除</translation>
    </message>
    <message>
        <source>Prints a JSON object with these keys: %1</source>
        <translation>输出包含以下键的 JSON 对象：%1</translation>
    </message>
    <message>
        <source>Split brain: the nodes form separate clusters (%1)</source>
        <translation>脑裂：节点形成了相互独立的集群（%1）</translation>
    </message>
    <message>
        <source>Spark has stopped</source>
        <translation>Spark 已停止</translation>
    </message>
    <message>
        <source>Responds</source>
        <translation>有响应</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>部分宕机</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Start failed</source>
        <translation>启动失败</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>The Spark query has failed (HTTP status %1): %2</source>
        <translation>Spark 查询失败（HTTP 状态 %1）：%2</translation>
    </message>
    <message>
        <source>Read the log of the analyzer that leads Spark</source>
        <translation>请查看担任 Spark Leader 的分析器的日志</translation>
    </message>
    <message>
        <source>Java has written the heap dump %1</source>
        <translation>Java 已写入堆转储 %1</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy. Move the dump away, because Java does not replace it</source>
        <translation>请在方案中增加此节点的堆大小，然后部署。请移走转储文件，因为 Java 不会覆盖它</translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>%1 至 %2 期间至少 %n 个事件：“%3”</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is left to do. The events arrived during the start, and the stream is there now</source>
        <translation>无需再处理。这些事件在启动期间到达，现在流已存在</translation>
    </message>
    <message>
        <source>Nothing is left to do. The stream is there now</source>
        <translation>无需再处理。现在流已存在</translation>
    </message>
    <message>
        <source>Searches through this node miss events, because it has no owner for %1 of %2 index shards</source>
        <translation>通过此节点搜索会遗漏事件，因为在此节点上，%2 个索引分片中有 %1 个没有所有者</translation>
    </message>
    <message>
        <source>It has rejoined the cluster at %1 after a split brain, but not the groups for searches and Spark</source>
        <translation>它在脑裂后已于 %1 重新加入集群，但未加入搜索组和 Spark 组</translation>
    </message>
    <message>
        <source>Its Spark client competes with that of the leader %1, so queries can hang</source>
        <translation>它的 Spark 客户端与 Leader %1 的客户端相互竞争，因此查询可能挂起</translation>
    </message>
    <message>
        <source>Restart the standby receiver</source>
        <translation>请重启备用接收器</translation>
    </message>
    <message>
        <source>The standby loses all events that it gets, because it has not passed them to %1 since %2</source>
        <translation>备用接收器会丢失收到的所有事件，因为它自 %2 起未将事件转发给 %1</translation>
    </message>
    <message>
        <source>The events that the standby got from %1 to %2 were lost. The log does not show their number</source>
        <translation>备用接收器在 %1 至 %2 期间收到的事件已丢失。日志未显示其数量</translation>
    </message>
    <message>
        <source>Events may have been lost from the failure of the active receiver until this one took over at %1</source>
        <translation>从主用接收器故障到此接收器于 %1 接管期间，可能有事件丢失</translation>
    </message>
    <message>
        <source>With this plan, a failover takes up to about %1 s. The log does not show the number of events</source>
        <translation>按此方案，故障转移最长约需 %1 秒。日志未显示事件数量</translation>
    </message>
    <message>
        <source>The start has failed, and the server does not try again until it is restarted</source>
        <translation>启动失败，服务器在重启前不会重试</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is down at %2</source>
        <translation>位于 %2 的 %1 已宕机</translation>
    </message>
    <message>
        <source>%1 responds to other nodes, but not to this one</source>
        <translation>%1 响应其他节点，但不响应此节点</translation>
    </message>
    <message>
        <source>It is unknown whether %1 works</source>
        <translation>无法确定 %1 是否正常</translation>
    </message>
    <message>
        <source>No analyzer was seen running</source>
        <translation>未发现正在运行的分析器</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>请启动分析器</translation>
    </message>
    <message>
        <source>Reading the event with Spark</source>
        <translation>正在用 Spark 读取事件</translation>
    </message>
    <message>
        <source>A Spark query returns the event</source>
        <translation>Spark 查询返回了该事件</translation>
    </message>
    <message>
        <source>The event is stored, but a Spark query does not return it</source>
        <translation>事件已存储，但 Spark 查询未返回它</translation>
    </message>
    <message>
        <source>No test event was sent: %1</source>
        <translation>未发送测试事件：%1</translation>
    </message>
    <message>
        <source>The test event that was sent to %1 was not stored</source>
        <translation>发送到 %1 的测试事件未被存储</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Spark query</source>
        <translation>Spark 查询</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>接收</translation>
    </message>
    <message>
        <source>Storing</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Events are not being stored.</source>
        <translation>当前无法存储事件。</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Searches miss events.</source>
        <translation>搜索会遗漏事件。</translation>
    </message>
    <message>
        <source>Summaries</source>
        <translation>汇总</translation>
    </message>
    <message>
        <source>Summaries are not being updated.</source>
        <translation>当前无法更新汇总。</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>Dashboards are not working.</source>
        <translation>仪表板无法使用。</translation>
    </message>
    <message>
        <source>This product pack has no portal</source>
        <translation>此产品包没有门户</translation>
    </message>
    <message>
        <source>The services were not asked</source>
        <translation>未查询服务</translation>
    </message>
    <message>
        <source>restarts, because its start has failed</source>
        <translation>重启，因为其启动失败</translation>
    </message>
    <message>
        <source>After a start, wait until the DataNodes have reported. If safe mode was entered by hand, run: hdfs dfsadmin -safemode leave</source>
        <translation>启动后，请等待 DataNode 完成上报。如果是手动进入的安全模式，请运行：hdfs dfsadmin -safemode leave</translation>
    </message>
    <message>
        <source>Check that the database user may connect from that host</source>
        <translation>请检查是否允许数据库用户从该主机连接</translation>
    </message>
    <message>
        <source>The server responds with the HTTP status %1</source>
        <translation>服务器返回 HTTP 状态 %1</translation>
    </message>
    <message>
        <source>Start ZooKeeper. Then check HBase, whose servers stop after a long outage of the quorum</source>
        <translation>请启动 ZooKeeper，然后检查 HBase：仲裁组长时间中断后，其服务器会停止</translation>
    </message>
    <message>
        <source>Start that server. If it runs, check its load, its address and the firewall</source>
        <translation>请启动该服务器。如果已在运行，请检查其负载、地址和防火墙</translation>
    </message>
    <message>
        <source>HBase region server</source>
        <translation>HBase RegionServer</translation>
    </message>
    <message>
        <source>No running region server has the catalog of HBase</source>
        <translation>没有运行中的 RegionServer 持有 HBase 的目录表</translation>
    </message>
    <message>
        <source>Wait until the master has assigned it. If that takes minutes, read the master&apos;s log</source>
        <translation>请等待 Master 完成分配。如果耗时数分钟，请查看 Master 的日志</translation>
    </message>
    <message>
        <source>DAS Setup cannot ask the server of this JDBC URL</source>
        <translation>DAS Setup 无法查询此 JDBC URL 的服务器</translation>
    </message>
    <message>
        <source>The plan does not have the host and port of the NameNode (eventStore/hdfs)</source>
        <translation>方案中没有 NameNode 的主机和端口（eventStore/hdfs）</translation>
    </message>
    <message>
        <source>It cannot be found without ZooKeeper</source>
        <translation>没有 ZooKeeper 就无法找到它</translation>
    </message>
    <message>
        <source>Asked from %1: %2</source>
        <translation>从 %1 查询：%2</translation>
    </message>
    <message>
        <source>Check the firewall, and whether that host can resolve the server&apos;s name</source>
        <translation>请检查防火墙，以及该主机能否解析服务器的名称</translation>
    </message>
    <message>
        <source>Asked only from this computer: %1</source>
        <translation>仅从本机查询：%1</translation>
    </message>
    <message>
        <source>To ask it from a node, DAS Setup needs SSH access to a host that has Bash</source>
        <translation>要从节点查询它，DAS Setup 需要通过 SSH 访问装有 Bash 的主机</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>%1 内无响应</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>server</comment>
        <extracomment>%1 is a kind of server, such as MySQL, and %2 is its address.</extracomment>
        <translation>位于 %2 的 %1</translation>
    </message>
    <message>
        <source>The connection has timed out</source>
        <translation>连接超时</translation>
    </message>
    <message>
        <source>A Spark query has failed</source>
        <translation>某个 Spark 查询失败</translation>
    </message>
    <message>
        <source>Check the target that its file in deployment/server/eventpublishers names</source>
        <translation>请检查它在 deployment/server/eventpublishers 中的文件所指定的目标</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver. Then restart the server</source>
        <translation>请检查用户数据库及其用户、表和驱动，然后重启服务器</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and try the script in the management console</source>
        <translation>请排除日志指出的原因，并在管理控制台中试运行脚本</translation>
    </message>
    <message>
        <source>Events of the event publisher %1 were lost, because it could not deliver them</source>
        <translation>事件发布器 %1 有事件因无法投递而丢失</translation>
    </message>
    <message>
        <source>Events were lost, because the server could not match them to a stream</source>
        <translation>事件已丢失，因为服务器无法将其匹配到流</translation>
    </message>
    <message>
        <source>Events were lost, because they arrived while their stream %1 was not deployed</source>
        <translation>事件已丢失，因为到达时其所属的流 %1 未部署</translation>
    </message>
    <message>
        <source>Events were lost, because this node could not pass them on to the address in this line</source>
        <translation>事件已丢失，因为此节点无法将其转发到此行中的地址</translation>
    </message>
    <message>
        <source>Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource</source>
        <translation>请找出耗尽主机端口的程序（ss -tanp），或从 H2 数据源的 URL 中移除 AUTO_SERVER</translation>
    </message>
    <message>
        <source>Harmless: no browser had a live chart open</source>
        <translation>无影响：当时没有浏览器打开实时图表</translation>
    </message>
    <message>
        <source>Read the cause in and below this line, correct it, then restart the node</source>
        <translation>请查看此行及其下方的原因，排除后重启节点</translation>
    </message>
    <message>
        <source>The Subversion server cannot be reached from the node</source>
        <translation>无法从节点访问 Subversion 服务器</translation>
    </message>
    <message>
        <source>The database server is read-only</source>
        <translation>数据库服务器为只读</translation>
    </message>
    <message>
        <source>The dispatcher of an event receiver has ended, so its events are lost and its publishers block</source>
        <translation>某个事件接收器的分发器已终止，因此其事件会丢失，发布端会阻塞</translation>
    </message>
    <message>
        <source>The embedded H2 database has asked the host for any free port, and got none</source>
        <translation>内置 H2 数据库向主机申请任意空闲端口，但未能获得</translation>
    </message>
    <message>
        <source>The event publisher %1 has lost the connection to its target</source>
        <translation>事件发布器 %1 与其目标的连接已断开</translation>
    </message>
    <message>
        <source>The events of the event publisher %1 are lost, because it cannot deliver them</source>
        <translation>事件发布器 %1 的事件正在丢失，因为无法投递</translation>
    </message>
    <message>
        <source>The portal could not be deployed</source>
        <translation>无法部署门户</translation>
    </message>
    <message>
        <source>The scheduled script %1 fails, so its summaries are not updated</source>
        <translation>定时脚本 %1 运行失败，因此其汇总不会更新</translation>
    </message>
    <message>
        <source>A change of the groups for searches and Spark has failed, which can damage their member lists</source>
        <translation>搜索组和 Spark 组的变更失败，可能损坏其成员列表</translation>
    </message>
    <message>
        <source>Events are refused or dropped.</source>
        <translation>事件被拒绝或丢弃。</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. A restart of only this node can end the other analyzer</source>
        <translation>请停止所有节点，然后再启动。仅重启此节点可能导致另一个分析器退出</translation>
    </message>
    <message>
        <source>Spark&apos;s worker has shut the whole server down</source>
        <translation>Spark 的 worker 已关闭整个服务器</translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation>在 127.0.0.1 上启动 MariaDB 和 Subversion，写入 DIR/sandbox.dasplan 和 DIR/secrets.json，创建数据库，并将各节点部署到 DIR。按 Ctrl-C 可停止所有服务器；运行同一命令可再次启动。</translation>
    </message>
    <message>
        <source>The cluster is not observed</source>
        <translation>未在观测集群</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>集群有 %n 个错误</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers are starting</source>
        <translation>服务器正在启动</translation>
    </message>
    <message>
        <source>Not everything could be checked</source>
        <translation>部分项目无法检查</translation>
    </message>
    <message>
        <source>The cluster works</source>
        <translation>集群运行正常</translation>
    </message>
    <message>
        <source>The state is not known</source>
        <translation>状态未知</translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation>未发现问题</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详细信息</translation>
    </message>
    <message>
        <source>Management console</source>
        <translation>管理控制台</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>The user is usually admin. The password is on the Security page.</source>
        <translation>用户通常为 admin。密码见“安全”页面。</translation>
    </message>
    <message>
        <source>The plan does not set the password. In a new product pack, the user and the password are both admin.</source>
        <translation>方案未设置密码。在新的产品包中，用户和密码均为 admin。</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1，%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>Its start waits for %1, whose server has ended</source>
        <translation>它的启动正在等待 %1，而该节点的服务器已结束</translation>
    </message>
    <message>
        <source>The cluster was not started yet</source>
        <translation>集群尚未启动</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>%n 个节点尚未启动</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>未启动</translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>停止并移除 %n 个节点。</numerusform>
        </translation>
    </message>
    <message>
        <source>Change files that were edited on the nodes.</source>
        <translation>更改在节点上编辑过的文件。</translation>
    </message>
    <message>
        <source>The folder of the JDK on the hosts, which contains bin/java. Leave it empty to use the Java of the user who runs the servers.</source>
        <translation>主机上包含 bin/java 的 JDK 目录。留空则使用服务器运行用户的 Java。</translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation>用于登录主机的用户。留空则使用您的 SSH 配置。</translation>
    </message>
    <message>
        <source>SSH port</source>
        <translation>SSH 端口</translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. With 0, your SSH configuration applies.</source>
        <translation>节点主机的 SSH 端口。为 0 时使用您的 SSH 配置。</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>密钥文件</translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation>SSH 私钥的路径，可以是相对于方案文件的路径。留空则使用您的 SSH 代理和配置。</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>跳板机</translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation>本机访问节点时经过的主机，例如 admin@gateway:2222。留空则使用您的 SSH 配置。</translation>
    </message>
    <message>
        <source>Run servers as</source>
        <translation>服务器运行用户</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation>拥有安装目录并运行服务器的用户。DAS Setup 通过 sudo 切换到此用户。如果 SSH 用户是目录的所有者或 root，请留空：此时各服务器以其目录所有者的身份运行。</translation>
    </message>
    <message>
        <source>Click &quot;Start and stop&quot;, and choose &quot;Start all&quot;.</source>
        <translation>点击“启动和停止”，然后选择“全部启动”。</translation>
    </message>
    <message>
        <source>SSH user</source>
        <translation>SSH 用户</translation>
    </message>
    <message>
        <source>On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers.</source>
        <translation>在每个 ESB 节点上，替换 MessageFlowConfigurationPublisher.xml 和 MessageFlowStatisticsPublisher.xml 中的这些属性。两者都位于 repository/deployment/server/eventpublishers。</translation>
    </message>
    <message>
        <source>On every node of API Manager 1.10, replace or add these elements of &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, and choose APIUsageStatisticsRdbmsClientImpl as &lt;StatisticClientProvider&gt;. In version 1.9, the names begin with BAM instead of DAS. Create the statistics tables with API Manager&apos;s SQL script, and deploy the application from its folder statistics on the cluster.</source>
        <translation>在每个 API Manager 1.10 节点上，替换或添加 repository/conf/api-manager.xml 中 &lt;APIUsageTracking&gt; 的这些元素，并选择 APIUsageStatisticsRdbmsClientImpl 作为 &lt;StatisticClientProvider&gt;。在 1.9 版中，名称以 BAM 而非 DAS 开头。用 API Manager 的 SQL 脚本创建统计表，并将其 statistics 文件夹中的应用部署到集群。</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in conf/synapse.properties. Then restart the ESB.</source>
        <translation>在每个 ESB 节点上，替换 conf/synapse.properties 中的这些行，然后重启 ESB。</translation>
    </message>
    <message>
        <source>On every API Manager node, replace or add these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml.</source>
        <translation>在每个 API Manager 节点上，替换或添加 repository/conf/api-manager.xml 中 &lt;Analytics&gt; 的这些元素。</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these properties in each file IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</source>
        <translation>在每个 Identity Server 节点上，替换 repository/deployment/server/eventpublishers 中每个 IsAnalytics-Publisher-wso2event-NAME.xml 文件的这些属性。</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>在每个 ESB 节点上，替换 repository/conf/synapse.properties 中的这些行，然后重启 ESB。</translation>
    </message>
    <message>
        <source>Replace ENTER-THE-PASSWORD with the password of the cluster&apos;s user admin, or enter another user who exists there.</source>
        <translation>请将 ENTER-THE-PASSWORD 替换为集群用户 admin 的密码，或输入集群中已有的其他用户。</translation>
    </message>
    <message>
        <source>%1: %2 replaces the file %3 on %4, which holds %5.</source>
        <translation>%1：%2 将取代 %4 上的文件 %3（%5）。</translation>
    </message>
    <message>
        <source>%1: %2 replaces %3, whose contents are unknown.</source>
        <translation>%1：%2 将取代内容未知的 %3。</translation>
    </message>
    <message>
        <source>the NameNodes</source>
        <translation>NameNode 列表</translation>
    </message>
    <message>
        <source>%1 has only a part of an installation</source>
        <translation>%1 只包含部分安装文件</translation>
    </message>
    <message>
        <source>What is missing counts as that of the product pack: the jars, the keystores, and %1.</source>
        <translation>缺少的内容视为与产品包相同：jar、密钥库以及 %1。</translation>
    </message>
    <message>
        <source>Before you deploy, enter the node&apos;s installation folder in the plan</source>
        <translation>部署前，请在方案中输入节点的安装文件夹</translation>
    </message>
    <message>
        <source>NameNodes for failover</source>
        <translation>用于故障转移的 NameNode</translation>
    </message>
    <message>
        <source>If HDFS has an active and a standby NameNode, enter both as host:port, separated by a comma. The nodes then follow a failover.</source>
        <translation>如果 HDFS 有活动和备用 NameNode，请以“主机:端口”输入两者并用逗号分隔。节点随后会跟随故障转移。</translation>
    </message>
    <message>
        <source>A failover time of %1 seconds can lose all events of a failover</source>
        <translation>%1 秒的故障转移时间可能丢失转移期间的所有事件</translation>
    </message>
    <message>
        <source>After 30 seconds, publishers send their whole queue to the standby receiver, which discards it unless it is active by then.</source>
        <translation>30 秒后，发布者会将整个队列发送给备用接收器；若其尚未激活，则会丢弃这些事件。</translation>
    </message>
    <message>
        <source>Set %1 in the JDBC URL</source>
        <translation>在 JDBC URL 中设置 %1</translation>
    </message>
    <message>
        <source>Open connections wait many minutes for a host that has fallen silent</source>
        <translation>已打开的连接会长时间等待不再响应的主机</translation>
    </message>
    <message>
        <source>A socketTimeout of two minutes ends that wait, but also every query that takes longer.</source>
        <translation>两分钟的 socketTimeout 会结束等待，但也会终止耗时更长的查询。</translation>
    </message>
    <message>
        <source>The stores may not recover from restarts or a switchover of their database, on %1</source>
        <translation>%1 上的存储可能无法从数据库重启或切换中恢复</translation>
    </message>
    <message>
        <source>Their pools keep broken connections. A deployment corrects only the datasources that DAS Setup has set up.</source>
        <translation>其连接池会保留已中断的连接。部署只会更正由 DAS Setup 配置的数据源。</translation>
    </message>
    <message>
        <source>Set these values for each database in analytics-datasources.xml, and restart the servers: %1</source>
        <translation>请为 analytics-datasources.xml 中的每个数据库设置这些值并重启服务器：%1</translation>
    </message>
    <message>
        <source>A failover needs two different NameNodes</source>
        <translation>故障转移需要两个不同的 NameNode</translation>
    </message>
    <message>
        <source>Enter the active and the standby NameNode</source>
        <translation>请输入活动和备用 NameNode</translation>
    </message>
    <message>
        <source>The NameNodes for failover replace %1</source>
        <translation>用于故障转移的 NameNode 将取代 %1</translation>
    </message>
    <message>
        <source>Add it under Host names. If it is a nameservice, enter its NameNodes for failover</source>
        <translation>请将其添加到主机名下。如果它是 nameservice，请输入其用于故障转移的 NameNode</translation>
    </message>
    <message>
        <source>Remove it from the plan file, unless it is a note</source>
        <translation>如果它不是备注，请将其从方案文件中删除</translation>
    </message>
    <message>
        <source>This product does not use %1</source>
        <translation>此产品不使用 %1</translation>
    </message>
    <message>
        <source>With its other settings, the plan does not use %1</source>
        <translation>根据其他设置，方案不使用 %1</translation>
    </message>
    <message>
        <source>The URL parameter %1 must be a number without a unit</source>
        <translation>URL 参数 %1 必须是不带单位的数字</translation>
    </message>
    <message>
        <source>Without a connectTimeout, the driver waits minutes for a silent host</source>
        <translation>没有 connectTimeout 时，驱动会等待无响应的主机数分钟</translation>
    </message>
    <message>
        <source>With loadbalance in the URL, the nodes write through several servers, and keep using one that has lost its quorum</source>
        <translation>URL 含 loadbalance 时，节点会通过多台服务器写入，并继续使用已失去仲裁的服务器</translation>
    </message>
    <message>
        <source>Unless failOverReadOnly is false, every write fails after a failover</source>
        <translation>除非 failOverReadOnly 为 false，否则故障转移后所有写入都会失败</translation>
    </message>
    <message>
        <source>%1 cannot find the primary server in a list of hosts</source>
        <translation>%1 无法在主机列表中找到主服务器</translation>
    </message>
    <message>
        <source>%1 rejects targetServerType=primary</source>
        <translation>%1 不接受 targetServerType=primary</translation>
    </message>
    <message>
        <source>The URL does not restrict the driver to the primary server, and a standby loses events without an error</source>
        <translation>URL 未将驱动限制到主服务器，而备用服务器会丢失事件且不报错</translation>
    </message>
    <message>
        <source>Correct the JDBC URL</source>
        <translation>请更正 JDBC URL</translation>
    </message>
    <message>
        <source>the administrator exists, and has the password of this plan</source>
        <translation>管理员已存在，且使用此方案的密码</translation>
    </message>
    <message>
        <source>the user database already has an administrator, so a new or generated password has no effect</source>
        <translation>用户数据库已有管理员，因此新密码或生成的密码不会生效</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database</source>
        <translation>请输入管理员的当前密码（admin.password），或使用新的用户数据库</translation>
    </message>
    <message>
        <source>%1 works, but could not fail over to this server</source>
        <translation>%1 正常，但无法故障转移到此服务器</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 为只读</translation>
    </message>
    <message>
        <source>No host of the list accepts writes: %1</source>
        <translation>列表中没有主机接受写入：%1</translation>
    </message>
    <message>
        <source>A standby NameNode; %1 is active</source>
        <translation>备用 NameNode；%1 处于活动状态</translation>
    </message>
    <message>
        <source>The driver does not skip a read-only server. After a failover, writes fail until you turn off read_only</source>
        <translation>驱动不会跳过只读服务器。故障转移后，写入会失败，直到关闭 read_only</translation>
    </message>
    <message>
        <source>Galera does not replicate these MyISAM tables: %1</source>
        <translation>Galera 不复制这些 MyISAM 表：%1</translation>
    </message>
    <message>
        <source>Enter the primary server, or all servers as a list of hosts</source>
        <translation>请输入主服务器，或以主机列表输入所有服务器</translation>
    </message>
    <message>
        <source>A shard of the index is closed, so searches fail and new events are not indexed</source>
        <translation>索引的一个分片已关闭，因此搜索失败且新事件不会被索引</translation>
    </message>
    <message>
        <source>A table of API Manager&apos;s statistics is missing</source>
        <translation>缺少 API Manager 的一个统计表</translation>
    </message>
    <message>
        <source>Events are lost, because the database server is a standby</source>
        <translation>数据库服务器是备用服务器，事件正在丢失</translation>
    </message>
    <message>
        <source>Events were lost, because the database server was a standby</source>
        <translation>数据库服务器曾是备用服务器，事件已丢失</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager&apos;s SQL script</source>
        <translation>Spark 脚本首次运行时会创建该表。请确认脚本已运行，且两个产品中的 WSO2AM_STATS_DB 指向同一数据库。对于 DAS 3.0，请用 API Manager 的 SQL 脚本建表</translation>
    </message>
    <message>
        <source>Stored events are missing from a copy of the index, so searches can miss them</source>
        <translation>索引的一个副本缺少已存储的事件，搜索可能遗漏它们</translation>
    </message>
    <message>
        <source>Stored events were left out of a copy of the index, so searches can miss them</source>
        <translation>已存储的事件未写入索引的一个副本，搜索可能遗漏它们</translation>
    </message>
    <message>
        <source>This password has no effect if the user database already has an administrator. This command does not connect to it, but `das-setup test` does</source>
        <translation>如果用户数据库中已有管理员，此密码将不起作用。此命令不会连接该数据库，但 `das-setup test` 会</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database. The plan&apos;s user database already has an administrator, so the saved password would have no effect</source>
        <translation>请输入管理员的当前密码（admin.password），或使用新的用户数据库。方案的用户数据库中已有管理员，因此已保存的密码不会起作用</translation>
    </message>
    <message>
        <source>--accept: unknown risk %1; use %2</source>
        <translation>--accept：未知风险 %1；请使用 %2</translation>
    </message>
    <message>
        <source>To restore the edited files anyway, use --force. A backup of them is kept.</source>
        <translation>如仍要恢复被编辑过的文件，请使用 --force。将保留其备份。</translation>
    </message>
    <message>
        <source>Choose another file, or remove this one from the plan</source>
        <translation>请选择其他文件，或从方案中移除此文件</translation>
    </message>
    <message>
        <source>%1 has all privileges on the tested databases. Not tested: %2</source>
        <translation>%1 拥有已测试数据库的全部权限。未测试：%2</translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation>--node 只能与 --local 一起使用</translation>
    </message>
    <message>
        <source>--json can only be used with --list</source>
        <translation>--json 只能与 --list 一起使用</translation>
    </message>
    <message>
        <source>use %1 to confirm</source>
        <translation>请使用 %1 确认</translation>
    </message>
    <message>
        <source>another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation>另一次部署尚未完成（%1）。如果该部署已不再运行，请使用 --take-over</translation>
    </message>
    <message>
        <source>That is the number of nodes (%1) times their pools (%2) times the size of a pool (%3). </source>
        <translation>即节点数（%1）乘以每个节点的连接池数（%2）再乘以连接池大小（%3）。 </translation>
    </message>
    <message>
        <source>To take them along, follow the page &quot;From one server to a cluster&quot; of the guide</source>
        <translation>要保留它们，请参阅指南中的“From one server to a cluster”页面</translation>
    </message>
    <message>
        <source>This plan lacks a change that a deployment has made. If that is not intended, get the current plan, or import it from the nodes.</source>
        <translation>此方案缺少某次部署所做的更改。如果这不是您的本意，请获取最新的方案，或从节点导入。</translation>
    </message>
    <message>
        <source>The keystore is not on this computer</source>
        <translation>密钥库不在本机上</translation>
    </message>
    <message>
        <source>Deployed nodes keep their key. A first deployment and node bundles need the file.</source>
        <translation>已部署的节点会保留其密钥。首次部署和节点包需要该文件。</translation>
    </message>
    <message>
        <source>locked by a deployment: %1</source>
        <translation>已被部署锁定：%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at least from %2 to %3</source>
        <translation>“%1”，至少从 %2 到 %3 有记录</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1), so the nodes may still change.</source>
        <translation>另一次部署尚未完成（%1），因此节点可能仍会变化。</translation>
    </message>
    <message>
        <source>the command or the plan is not valid, or a confirmation is missing</source>
        <translation>命令或方案无效，或缺少确认</translation>
    </message>
    <message>
        <source>The plan has nothing to test for %1.</source>
        <translation>方案中没有可供 %1 测试的内容。</translation>
    </message>
    <message>
        <source>The host sent more than %1, which is the limit for one answer</source>
        <translation>主机发送的数据超过了单次应答的上限 %1</translation>
    </message>
    <message>
        <source>starts with its previous files</source>
        <translation>使用先前的文件启动</translation>
    </message>
    <message>
        <source>--only: nothing was tested</source>
        <translation>--only：未测试任何内容</translation>
    </message>
    <message>
        <source>The plan was stored, but no configuration file was changed.</source>
        <translation>已保存方案，但未更改任何配置文件。</translation>
    </message>
    <message>
        <source>According to the log: %1</source>
        <translation>根据日志：%1</translation>
    </message>
    <message>
        <source>The service responds now, so check again in a minute. If the error remains: %1</source>
        <translation>该服务现在有响应，请在一分钟后再次检查。如果错误仍然存在：%1</translation>
    </message>
    <message>
        <source>This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark&apos;s ports between them</source>
        <translation>分析器重启期间出现这种情况是正常的。如果持续出现，请确认所有分析器都在运行，并在它们之间开放 Spark 的端口</translation>
    </message>
    <message>
        <source>This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster</source>
        <translation>索引器重启期间出现这种情况是正常的。如果持续出现，请确认所有索引器都在运行并已加入集群</translation>
    </message>
    <message>
        <source>This is normal while that node restarts. If it continues, check that the node runs, and open the port between them</source>
        <translation>该节点重启期间出现这种情况是正常的。如果持续出现，请确认该节点正在运行，并在两者之间开放端口</translation>
    </message>
    <message>
        <source>The plan does not include the %1 driver</source>
        <translation>方案不包含 %1 驱动程序</translation>
    </message>
    <message>
        <source>The plan does not turn on purging, without which the event store grows without limit</source>
        <translation>方案未启用清除；如果不清除，事件存储会无限增长</translation>
    </message>
    <message>
        <source>Wait for the deployment that has locked the node (%1), or run it again if it was interrupted. If the issue remains: %2</source>
        <translation>请等待锁定该节点的部署（%1）结束；如果该部署已中断，请重新运行。如果问题仍然存在：%2</translation>
    </message>
    <message>
        <source>No Spark master is active</source>
        <translation>没有活动的 Spark Master</translation>
    </message>
    <message>
        <source>The servers that ran before the undone deployment are running.</source>
        <translation>在被撤销的部署之前运行的服务器现在正在运行。</translation>
    </message>
    <message>
        <source>That includes the results of your Spark scripts, unless analytics-config.xml has its own list of tables.</source>
        <translation>其中也包括 Spark 脚本的结果，除非 analytics-config.xml 有自己的表列表。</translation>
    </message>
    <message>
        <source>Shows only the diffs of this node</source>
        <translation>仅显示此节点的差异</translation>
    </message>
    <message>
        <source>Confirms the review without a question: servers may restart, and nodes may be removed. With --local: deploys even if a server runs, or if edited values are overwritten</source>
        <translation>不经询问直接确认审阅：服务器可能重启，节点可能被移除。与 --local 一起使用时：即使有服务器在运行或会覆盖已编辑的值，也进行部署</translation>
    </message>
    <message>
        <source>It shows what will change. Over SSH, it asks first. Run it again to undo the deployment before. After an interruption, it only finishes the interrupted undo. If files were edited since, it changes nothing. The options --force and --remove-restored are for folders on this computer. Exit code 1: a node failed or is not working afterwards, or files were edited.</source>
        <translation>显示将要更改的内容。通过 SSH 时会先询问。再次运行可撤销更早的一次部署。中断之后，它只会完成被中断的撤销。如果此后有文件被编辑过，则不做任何更改。选项 --force 和 --remove-restored 用于本机上的目录。退出码 1：有节点失败或在此之后未正常工作，或有文件被编辑过。</translation>
    </message>
    <message>
        <source>It is still locked</source>
        <translation>它仍处于锁定状态</translation>
    </message>
    <message>
        <source>The end of the undo could not be recorded on %1, so the next undo only finishes this one.</source>
        <translation>无法在 %1 上记录撤销已结束，因此下一次撤销只会完成本次撤销。</translation>
    </message>
    <message>
        <source>Undo that deployment first</source>
        <translation>请先撤销那次部署</translation>
    </message>
    <message>
        <source>The interrupted undo is finished</source>
        <translation>被中断的撤销已完成</translation>
    </message>
    <message>
        <source>The folder of %1 was deployed as %2.</source>
        <translation>%1 的目录此前被部署为 %2。</translation>
    </message>
    <message>
        <source>An undo was interrupted. The next undo only finishes it.</source>
        <translation>有一次撤销被中断。下一次撤销只会完成它。</translation>
    </message>
    <message>
        <source>The plan overwrites values that were edited on %1, in: %2</source>
        <translation>方案会覆盖在 %1 上编辑过的值，涉及：%2</translation>
    </message>
    <message>
        <source>An undo was interrupted. This run only finishes it.</source>
        <translation>有一次撤销被中断。本次运行只会完成它。</translation>
    </message>
    <message>
        <source>A restart was interrupted. This run only finishes it.</source>
        <translation>有一次重启被中断。本次运行只会完成它。</translation>
    </message>
    <message>
        <source>Overwrite the edited values?</source>
        <translation>要覆盖已编辑的值吗？</translation>
    </message>
    <message>
        <source>Finish the interrupted undo?</source>
        <translation>要完成被中断的撤销吗？</translation>
    </message>
    <message>
        <source>An installation folder was deployed as another node, and would lose that node&apos;s roles and settings. Check the addresses and the folders in the plan.</source>
        <translation>有一个安装目录此前被部署为另一个节点，它将失去该节点的角色和设置。请检查方案中的地址和目录。</translation>
    </message>
    <message>
        <source>Turn the folder into another node?</source>
        <translation>要将该目录改为另一个节点吗？</translation>
    </message>
    <message>
        <source>Turn folders into other nodes</source>
        <translation>将目录改为其他节点</translation>
    </message>
    <message>
        <source>has already been restarted</source>
        <translation>已重启过</translation>
    </message>
    <message>
        <source>The start command of %1 changes from &quot;%2&quot; to &quot;%3&quot;.</source>
        <translation>%1 的启动命令将从“%2”改为“%3”。</translation>
    </message>
    <message>
        <source>%1 gets the start command &quot;%2&quot;, which limits its roles. Its present command is unknown.</source>
        <translation>%1 将使用启动命令“%2”，该命令会限制其角色。其当前命令未知。</translation>
    </message>
    <message>
        <source>already has its previous files</source>
        <translation>已是之前的文件</translation>
    </message>
    <message>
        <source>The jump host could not connect to the SSH port of this host</source>
        <translation>跳板机无法连接到此主机的 SSH 端口</translation>
    </message>
    <message>
        <source>It may be blocking this computer after failed sign-ins: wait a few minutes, and try again. Otherwise, check its SSH server and its firewall</source>
        <translation>它可能因登录失败而封锁了本机：请等待几分钟后重试。否则，请检查其 SSH 服务器和防火墙</translation>
    </message>
    <message>
        <source>Password for the jump host %1</source>
        <translation>跳板机 %1 的密码</translation>
    </message>
    <message>
        <source>The jump hosts of your SSH configuration form a loop</source>
        <translation>SSH 配置中的跳板机构成了循环</translation>
    </message>
    <message>
        <source>Jump host %1: %2</source>
        <translation>跳板机 %1：%2</translation>
    </message>
    <message>
        <source>Only start commands will change</source>
        <translation>只有启动命令会更改</translation>
    </message>
    <message>
        <source>The next undo only finishes this one. If the previous settings cannot work, deploy a plan that does.</source>
        <translation>下一次撤销只会完成本次撤销。如果之前的设置无法正常工作，请部署一个可用的方案。</translation>
    </message>
    <message>
        <source>It starts from the product pack, so it lacks what was changed by hand on %1, in: %2</source>
        <translation>它以产品包为起点，因此缺少在 %1 上手动更改的内容，涉及：%2</translation>
    </message>
    <message>
        <source>No backup has the embedded database of %1; enter it in %2 by hand</source>
        <translation>没有任何备份包含 %1 的嵌入式数据库；请在 %2 中手动填写</translation>
    </message>
    <message>
        <source>Only the files in its folder were compared</source>
        <translation>仅比较了其目录中的文件</translation>
    </message>
    <message>
        <source>The plan no longer has this setting</source>
        <translation>方案中已不再有此设置</translation>
    </message>
    <message>
        <source>These files still differ from the plan: %1</source>
        <translation>以下文件仍与方案不一致：%1</translation>
    </message>
    <message>
        <source>Find out what has changed them, and deploy again</source>
        <translation>请查明是什么更改了它们，然后重新部署</translation>
    </message>
    <message>
        <source>%1 in %2 is no longer set.</source>
        <translation>%2 中的 %1 将不再设置。</translation>
    </message>
    <message>
        <source>%1 in %2 returns to %3.</source>
        <translation>%2 中的 %1 将恢复为 %3。</translation>
    </message>
    <message>
        <source>The nodes have another administrator&apos;s password than this computer, and keep theirs.</source>
        <translation>节点的管理员密码与本机不同，节点将保留自己的密码。</translation>
    </message>
    <message>
        <source>The nodes have another Subversion password than this computer, and keep theirs.</source>
        <translation>节点的 Subversion 密码与本机不同，节点将保留自己的密码。</translation>
    </message>
    <message>
        <source>The nodes have another database password than this computer, and keep theirs.</source>
        <translation>节点的数据库密码与本机不同，节点将保留自己的密码。</translation>
    </message>
    <message>
        <source>The plan differs from the nodes</source>
        <translation>方案与节点不一致</translation>
    </message>
    <message>
        <source>Gives up the nodes that are no longer in the plan and cannot be reached. Otherwise, each deployment tries to remove them</source>
        <translation>放弃已不在方案中且无法访问的节点。否则每次部署都会尝试移除它们</translation>
    </message>
    <message>
        <source>If a host is gone for good, use --give-up.</source>
        <translation>如果主机已永久不存在，请使用 --give-up。</translation>
    </message>
    <message>
        <source>%1 has left the plan, but was not removed from its host</source>
        <translation>%1 已不在方案中，但尚未从其主机上移除</translation>
    </message>
    <message>
        <source>Deploy the plan when that host responds. If it is gone for good, give the node up in that deployment</source>
        <translation>请在该主机响应后部署方案。如果它已永久不存在，请在部署时放弃该节点</translation>
    </message>
    <message>
        <source>Its settings and its passwords may be out of date.</source>
        <translation>其设置和密码可能已过时。</translation>
    </message>
    <message>
        <source>Searches miss events, because %1 of %2 index shards belong to former indexers that have used the same event store</source>
        <translation>搜索会遗漏事件，因为 %2 个索引分片中有 %1 个属于曾使用同一事件存储的旧索引器</translation>
    </message>
    <message>
        <source>Deploy the plan over SSH once more. That restarts one indexer, which takes these shards over</source>
        <translation>请再通过 SSH 部署一次方案。这会重启一个索引器，由它接管这些分片</translation>
    </message>
    <message>
        <source>Add an indexer to the plan, and deploy it over SSH. It takes these copies over</source>
        <translation>请向方案添加一个索引器并通过 SSH 部署，它会接管这些副本</translation>
    </message>
    <message>
        <source>restarts, and takes over the index shards of former indexers</source>
        <translation>重启，并接管旧索引器的索引分片</translation>
    </message>
    <message>
        <source>It was not removed, because a node of the plan uses the same folder</source>
        <translation>未移除，因为方案中的某个节点使用同一文件夹</translation>
    </message>
    <message>
        <source>Stop its server and unmount the folder on its host, then deploy again</source>
        <translation>请停止其服务器并在其主机上卸载该文件夹，然后重新部署</translation>
    </message>
    <message>
        <source>gets its own ID</source>
        <translation>获得自己的 ID</translation>
    </message>
    <message>
        <source>needs no change, and records that it is up to date</source>
        <translation>无需更改，并记录其已是最新</translation>
    </message>
    <message>
        <source>It has the index node ID of %1, and gets its own</source>
        <translation>它具有 %1 的索引节点 ID，将获得自己的 ID</translation>
    </message>
    <message>
        <source>It also gets these files of %1, which no deployment is known to have written in this form: %2</source>
        <translation>它还将获得 %1 的以下文件，没有已知的部署以此形式写入过它们：%2</translation>
    </message>
    <message>
        <source>Only the deployment reads all files that a new node copies, so its review can name further ones.</source>
        <translation>只有部署才会读取新节点复制的所有文件，因此其审阅可能列出更多文件。</translation>
    </message>
    <message>
        <source>Its address and its path lead to the installation folder of %1</source>
        <translation>其地址和路径指向 %1 的安装文件夹</translation>
    </message>
    <message>
        <source>Correct them, or remove one of the two nodes from the plan</source>
        <translation>请更正它们，或从方案中移除这两个节点之一</translation>
    </message>
    <message>
        <source>Only one node confirms what is copied from it. Copy it anyway?</source>
        <translation>所复制的内容只有其来源节点能够确认。仍要复制吗？</translation>
    </message>
    <message>
        <source>Copy what only one node confirms.</source>
        <translation>复制仅由一个节点确认的内容。</translation>
    </message>
    <message>
        <source>A node of the plan belongs to another cluster, which would lose that node. To avoid this, remove the node from the plan. If you have only changed the name or the domain of the cluster, deploy that change without adding or removing nodes.</source>
        <translation>方案中的某个节点属于另一个集群，该集群将失去此节点。为避免这种情况，请从方案中移除该节点。如果只更改了集群的名称或域，请在不添加或移除节点的情况下部署该更改。</translation>
    </message>
    <message>
        <source>restarts, because it gets its own index node ID</source>
        <translation>重启，因为它将获得自己的索引节点 ID</translation>
    </message>
    <message>
        <source>is the same installation as %1, and is not removed</source>
        <translation>与 %1 是同一安装，不会被移除</translation>
    </message>
    <message>
        <source>stays as it is, because %1 is skipped</source>
        <translation>保持不变，因为 %1 被跳过</translation>
    </message>
    <message>
        <source>cannot be reached, and is given up. If its host returns, stop its server and delete its folder, which has the passwords</source>
        <translation>无法访问，已被放弃。如果其主机恢复，请停止其服务器并删除其含有密码的文件夹</translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. It stays on record, and a deployment removes it once it responds</source>
        <translation>已不在方案中，但无法访问。它会保留在记录中，待其响应后由部署移除</translation>
    </message>
    <message>
        <source>Nothing was changed, because the nodes may belong to another cluster: theirs has %1, but not %2. Use the plan that was deployed, or import it from the nodes</source>
        <translation>未做任何更改，因为这些节点可能属于另一个集群：该集群有 %1，但没有 %2。请使用已部署的方案，或从节点导入</translation>
    </message>
    <message>
        <source>The files of the member %1 were not read</source>
        <translation>未读取成员 %1 的文件</translation>
    </message>
    <message>
        <source>Check the imported values, then deploy the plan</source>
        <translation>请检查导入的值，然后部署方案</translation>
    </message>
    <message>
        <source>According to %1, the cluster was deployed as the SSH user %2</source>
        <translation>据 %1 记录，集群是以 SSH 用户 %2 部署的</translation>
    </message>
    <message>
        <source>These nodes could not confirm the plan: %1</source>
        <translation>以下节点未能确认方案：%1</translation>
    </message>
    <message>
        <source>The plan is the newest one that the other nodes have stored.</source>
        <translation>该方案是其他节点所存储的最新方案。</translation>
    </message>
    <message>
        <source>The nodes have not all stored the same plan</source>
        <translation>并非所有节点都存储了相同的方案</translation>
    </message>
    <message>
        <source>It has missed the undo of the deployment of %1, according to %2</source>
        <translation>据 %2 记录，它错过了对 %1 那次部署的撤销</translation>
    </message>
    <message>
        <source>It has missed the deployment of %1, according to %2</source>
        <translation>据 %2 记录，它错过了 %1 的部署</translation>
    </message>
    <message>
        <source>The nodes belong to different clusters (%1), and their stored plans do not show which one is meant</source>
        <translation>这些节点属于不同的集群（%1），且其存储的方案无法表明指的是哪一个</translation>
    </message>
    <message>
        <source>%1 has missed the undo of a change of the key or the certificate. Run the undo again first</source>
        <translation>%1 错过了对密钥或证书更改的撤销。请先再次撤销</translation>
    </message>
    <message>
        <source>No file confirms these values, which a deployment applies to every host: %1</source>
        <translation>没有文件能确认以下值，而部署会将它们应用到每台主机：%1</translation>
    </message>
    <message>
        <source>Remove the nodes of the other cluster from the plan. To set one up anew instead, stop its server and move its installation folder away</source>
        <translation>请从方案中移除另一个集群的节点。如需重新设置某个节点，请停止其服务器并移走其安装文件夹</translation>
    </message>
    <message>
        <source>The bundles were created. Open this page in a browser to continue: %1</source>
        <translation>节点包已创建。请在浏览器中打开此页面以继续：%1</translation>
    </message>
    <message>
        <source>To test the connections, run: %1</source>
        <translation>要测试连接，请运行：%1</translation>
    </message>
    <message>
        <source>Correct the user or the password, and repeat this command after: %1</source>
        <translation>请更正用户或密码，并在运行以下命令后重复本命令：%1</translation>
    </message>
    <message>
        <source>To give the nodes the tested password, repeat this command with it in --secrets or in the environment.</source>
        <translation>要让节点使用已测试的密码，请通过 --secrets 或环境变量提供该密码并重复本命令。</translation>
    </message>
    <message>
        <source>To create them, run: %1</source>
        <translation>要创建它们，请运行：%1</translation>
    </message>
    <message>
        <source>Each node&apos;s administrator checks the host, as START-HERE.txt describes.</source>
        <translation>每个节点的管理员按 START-HERE.txt 的说明检查主机。</translation>
    </message>
    <message>
        <source>Will the nodes start?</source>
        <translation>节点能启动吗？</translation>
    </message>
    <message>
        <source>Optional: list single messages</source>
        <translation>可选：列出单条消息</translation>
    </message>
    <message>
        <source>Without this step, the dashboard counts messages, but does not list them. Replace these lines in the same file, and restart the ESB. In its management console, click Enable Tracing for each proxy service and API whose messages you need. The cluster then stores a record for each mediator that such a message passes, which takes far more space than the counts. The first line stores the content of the message, and the second its properties and HTTP headers. Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises against tracing in production. To delete old messages, set eventStore/keepDays in the plan.</source>
        <translation>没有此步骤，仪表板只统计消息数量，而不列出消息。请在同一文件中替换这些行，然后重启 ESB。在其管理控制台中，对需要查看消息的每个代理服务和 API 点击 Enable Tracing。之后，此类消息每经过一个中介器，集群就存储一条记录，占用的空间远大于计数。第一行存储消息的内容，第二行存储其属性和 HTTP 标头。仪表板用户可以读取这两者，包括个人数据、密码和令牌。WSO2 不建议在生产环境中启用跟踪。要删除旧消息，请在方案中设置 eventStore/keepDays。</translation>
    </message>
    <message>
        <source>Check the result</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as admin. Within a few minutes, the page Overview counts the requests. With tracing, the page of that service or API also lists each message.</source>
        <translation>调用 ESB 的一个代理服务或 API。然后打开此仪表板，以 admin 身份登录。几分钟内，Overview 页面就会统计这些请求。启用跟踪后，该服务或 API 的页面还会列出每条消息。</translation>
    </message>
    <message>
        <source>Send some events. Then sign in to the management console as admin, open Data Explorer, and search the table of your stream. It lists the events if the stream is persisted. The portal shows the dashboards that you create or deploy.</source>
        <translation>发送一些事件。然后以 admin 身份登录管理控制台，打开 Data Explorer，搜索您的流对应的表。如果该流已持久化，表中会列出这些事件。门户显示您创建或部署的仪表板。</translation>
    </message>
    <message>
        <source>Optional: send the log of API Manager</source>
        <translation>可选：发送 API Manager 的日志</translation>
    </message>
    <message>
        <source>Without this step, API Manager&apos;s Log Analyzer stays empty. On every API Manager node, replace these lines in repository/conf/log4j.properties, and add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster stores each message of the log, with any personal data in it.</source>
        <translation>没有此步骤，API Manager 的 Log Analyzer 将一直为空。在每个 API Manager 节点上，替换 repository/conf/log4j.properties 中的这些行，并把 DAS_AGENT 添加到 log4j.rootLogger 的列表中。然后重启 API Manager。集群会存储日志中的每条消息，包括其中的个人数据。</translation>
    </message>
    <message>
        <source>Call an API through the gateway, and wait ten minutes for the cluster to summarize the calls. Then sign in to API Manager&apos;s Publisher, and open API Usage in the menu Analytics, which is called Statistics in version 2.0. It should count your calls. Sample data means that analytics is still off. The statistics by location also need IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>通过网关调用一个 API，等待十分钟让集群汇总这些调用。然后登录 API Manager 的 Publisher，打开 Analytics 菜单（2.0 版中名为 Statistics）中的 API Usage。其中应已统计您的调用。显示示例数据表示分析功能仍未开启。按位置的统计还需要数据源 GEO_LOCATION_DATA 中的 IP 地址范围，DAS Setup 不会加载这些数据。</translation>
    </message>
    <message>
        <source>Sign in to an application through Identity Server, and wait ten minutes for the cluster to summarize the events. Then open this dashboard, and sign in as admin. The pages Login Attempts and Login Sessions should count that sign-in. The map of countries also needs IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>通过 Identity Server 登录一个应用程序，等待十分钟让集群汇总这些事件。然后打开此仪表板，以 admin 身份登录。Login Attempts 和 Login Sessions 页面应已统计这次登录。国家地图还需要数据源 GEO_LOCATION_DATA 中的 IP 地址范围，DAS Setup 不会加载这些数据。</translation>
    </message>
    <message>
        <source>No jar is missing.</source>
        <translation>不缺少 jar。</translation>
    </message>
    <message>
        <source>The connection test passed.</source>
        <translation>连接测试已通过。</translation>
    </message>
    <message>
        <source>The connection test passed with warnings.</source>
        <translation>连接测试已通过，但有警告。</translation>
    </message>
    <message>
        <source>The password is right, but the databases were not checked.</source>
        <translation>密码正确，但未检查数据库。</translation>
    </message>
    <message>
        <source>The nodes keep another password than the one that was tested.</source>
        <translation>节点保留的密码与已测试的密码不同。</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>连接测试失败。</translation>
    </message>
    <message>
        <source>The server refused the sign-in with this user and password.</source>
        <translation>服务器拒绝了使用此用户和密码的登录。</translation>
    </message>
    <message>
        <source>These databases are missing, or have no tables: %1.</source>
        <translation>以下数据库不存在或没有表：%1。</translation>
    </message>
    <message>
        <source>The nodes will lack %1.</source>
        <translation>节点将缺少 %1。</translation>
    </message>
    <message>
        <source>Java, disk space, names and ports were not checked.</source>
        <translation>未检查 Java、磁盘空间、名称和端口。</translation>
    </message>
    <message>
        <source>The connection was not tested.</source>
        <translation>未测试连接。</translation>
    </message>
    <message>
        <source>The connection and its password were not tested.</source>
        <translation>未测试连接及其密码。</translation>
    </message>
    <message>
        <source>Database server %1</source>
        <translation>数据库服务器 %1</translation>
    </message>
    <message>
        <source>Jars</source>
        <translation>jar 文件</translation>
    </message>
    <message>
        <source>Time of the test: %1.</source>
        <translation>测试时间：%1。</translation>
    </message>
    <message>
        <source>%1 has no Secure Vault</source>
        <translation>%1 没有 Secure Vault</translation>
    </message>
    <message>
        <source>Secure Vault needs the node&apos;s current key, with its alias and password. To replace them, first enter all passwords here as plain text in square brackets, with the new keystore password. Then deploy, and run ciphertool.sh again</source>
        <translation>Secure Vault 需要节点当前的密钥及其别名和密码。如需更换，请先在此处以方括号括起的明文填写所有密码以及新的密钥库密码，然后部署并重新运行 ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 has these passwords in Secure Vault, where DAS Setup cannot change or compare them: %2. Change them, and any new user, on the node, and run ciphertool.sh. Then deploy without passing these passwords</source>
        <translation>%1 的以下密码保存在 Secure Vault 中，DAS Setup 无法更改或比较它们：%2。请在节点上更改这些密码（如有新用户也一并更改）并运行 ciphertool.sh，然后在不提供这些密码的情况下部署</translation>
    </message>
    <message>
        <source>It keeps its Secure Vault, which the plan does not mention. Import the cluster again, or set cluster/secureVault</source>
        <translation>该节点保留其 Secure Vault，但方案中没有注明。请重新导入集群，或设置 cluster/secureVault</translation>
    </message>
    <message>
        <source>The passwords in Secure Vault are not changed. If a datasource now needs another one, change it with ciphertool.sh</source>
        <translation>Secure Vault 中的密码不会更改。如果某个数据源现在需要其他密码，请用 ciphertool.sh 更改</translation>
    </message>
    <message>
        <source>%1 leaves the plan, but has a password in Secure Vault. First remove its alias here, in cipher-tool.properties and in cipher-text.properties</source>
        <translation>%1 将从方案中移除，但它在 Secure Vault 中有密码。请先从此处、cipher-tool.properties 和 cipher-text.properties 中移除其别名</translation>
    </message>
    <message>
        <source>%1 was deleted; it contained only the product pack</source>
        <translation>已删除 %1；其中只有产品包</translation>
    </message>
    <message>
        <source>the product pack was deleted from %1</source>
        <translation>已从 %1 中删除产品包</translation>
    </message>
    <message>
        <source>The folders that this deployment created are deleted, or renamed if they contain more than the product pack.</source>
        <translation>此次部署创建的目录将被删除；若其中不止有产品包，则改为重命名。</translation>
    </message>
    <message>
        <source>%1 has backups from before Secure Vault</source>
        <translation>%1 有启用 Secure Vault 之前的备份</translation>
    </message>
    <message>
        <source>has changed while it was copied; deploy again</source>
        <translation>在复制过程中发生了变化；请重新部署</translation>
    </message>
    <message>
        <source>Choose an installation folder outside the product pack. %1 would change the pack while it is copied</source>
        <translation>请选择产品包之外的安装目录。%1 会在复制过程中更改产品包</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. A server has run in %1, so its copies would share its node ID and its data</source>
        <translation>请选择 WSO2 的 zip 或新解压的目录。%1 中曾运行过服务器，其副本会共用它的节点 ID 和数据</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. %1 was deployed as a node, so its copies would get that node&apos;s settings</source>
        <translation>请选择 WSO2 的 zip 或新解压的目录。%1 已被部署为节点，其副本会得到该节点的设置</translation>
    </message>
    <message>
        <source>Secure Vault</source>
        <translation>Secure Vault</translation>
    </message>
    <message>
        <source>Remove Secure Vault from the plan</source>
        <translation>从方案中移除 Secure Vault</translation>
    </message>
    <message>
        <source>Run `das-setup databases --create --tables`</source>
        <translation>请运行 `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan</source>
        <translation>请在方案中将 eventStore/innoDb 设为 true</translation>
    </message>
    <message>
        <source>`das-setup databases` prints that SQL</source>
        <translation>`das-setup databases` 会输出该 SQL</translation>
    </message>
    <message>
        <source>Firewall administrator</source>
        <translation>防火墙管理员</translation>
    </message>
    <message>
        <source>Opens the ports of the nodes and the services.</source>
        <translation>开放节点和服务的端口。</translation>
    </message>
    <message>
        <source>Database administrator</source>
        <translation>数据库管理员</translation>
    </message>
    <message>
        <source>Creates the databases and their tables.</source>
        <translation>创建数据库及其表。</translation>
    </message>
    <message>
        <source>Starts HBase.</source>
        <translation>启动 HBase。</translation>
    </message>
    <message>
        <source>Creates the index folder in HDFS.</source>
        <translation>在 HDFS 中创建索引目录。</translation>
    </message>
    <message>
        <source>Hadoop administrator</source>
        <translation>Hadoop 管理员</translation>
    </message>
    <message>
        <source>Subversion administrator</source>
        <translation>Subversion 管理员</translation>
    </message>
    <message>
        <source>Provides an empty folder in a repository.</source>
        <translation>在仓库中提供一个空目录。</translation>
    </message>
    <message>
        <source>Administrator of %1</source>
        <translation>%1 的管理员</translation>
    </message>
    <message>
        <source>Owners of the publishers</source>
        <translation>发布端的负责人</translation>
    </message>
    <message>
        <source>Enter the receiver URL.</source>
        <translation>填写接收器 URL。</translation>
    </message>
    <message>
        <source>Trust the certificate, and enter the receiver URL.</source>
        <translation>信任证书，并填写接收器 URL。</translation>
    </message>
    <message>
        <source>%1: a deployment would write &quot;%2&quot;</source>
        <translation>%1：部署将写入“%2”</translation>
    </message>
    <message>
        <source>%1: a deployment would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1：部署会将“%2”改为“%3”</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>生成密码</translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names</source>
        <translation>请在“主机名”中输入其 IP 地址</translation>
    </message>
    <message>
        <source>If it is a nameservice, enter its NameNodes for failover</source>
        <translation>如果它是 nameservice，请输入其用于故障转移的 NameNode</translation>
    </message>
    <message>
        <source>Enter both NameNodes for failover, and make one of them active</source>
        <translation>请输入两个用于故障转移的 NameNode，并激活其中一个</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>请让管理员运行创建数据库的 SQL，然后运行：GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1 after SET SESSION sql_mode=&apos;&apos;</source>
        <translation>DAS Setup 仍可创建这些表。如需手动创建，请运行 %1，并在此之前执行 SET SESSION sql_mode=&apos;&apos;</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1</source>
        <translation>DAS Setup 仍可创建这些表。如需手动创建，请运行 %1</translation>
    </message>
    <message>
        <source>The databases are missing. DAS Setup creates them with the correct character set</source>
        <translation>数据库不存在。DAS Setup 会用正确的字符集创建它们</translation>
    </message>
    <message>
        <source>Let the stores use InnoDB</source>
        <translation>请让存储使用 InnoDB</translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables, which adds invisible keys</source>
        <translation>请让 DAS Setup 创建这些表，它会添加不可见主键</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>请让管理员运行创建数据库的 SQL，或 ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names</source>
        <translation>请检查拼写，或在“主机名”中输入其 IP 地址</translation>
    </message>
    <message>
        <source>Start its SSH server, or set the SSH port in the plan or in your SSH configuration</source>
        <translation>请启动其 SSH 服务器，或在方案或您的 SSH 配置中设置 SSH 端口</translation>
    </message>
    <message>
        <source>Enter the SSH user, which is empty. If %1 is the right user: %2</source>
        <translation>请输入 SSH 用户，该项目前为空。如果 %1 是正确的用户：%2</translation>
    </message>
    <message>
        <source>The user can sign in and create the databases</source>
        <translation>该用户可以登录并创建数据库</translation>
    </message>
    <message>
        <source>The server allows %1 connections, but %2 are needed</source>
        <translation>服务器允许 %1 个连接，但需要 %2 个</translation>
    </message>
    <message>
        <source>Set max_connections to %1 on %2.</source>
        <translation>请在 %2 上将 max_connections 设为 %1。</translation>
    </message>
    <message>
        <source>%1: test passed</source>
        <translation>%1：测试通过</translation>
    </message>
    <message>
        <source>%1: testing</source>
        <translation>%1：正在测试</translation>
    </message>
    <message>
        <source>%1: not tested</source>
        <translation>%1：未测试</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>已存在</translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>已存在，有 %n 个表</numerusform>
        </translation>
    </message>
    <message>
        <source>Being created</source>
        <translation>正在创建</translation>
    </message>
    <message>
        <source>Does not exist yet</source>
        <translation>尚不存在</translation>
    </message>
    <message>
        <source>All exist</source>
        <translation>全部存在</translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>部署时将准备 %n 个数据库</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n 个数据库未就绪</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start without them and their tables.</source>
        <translation>缺少这些数据库及其表，服务器将无法启动。</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>%1 accepts the password</source>
        <translation>%1 接受该密码</translation>
    </message>
    <message>
        <source>All databases exist.</source>
        <translation>所有数据库均已存在。</translation>
    </message>
    <message>
        <source>The test of %1 failed</source>
        <translation>%1 测试失败</translation>
    </message>
    <message>
        <source>%1 was not tested</source>
        <translation>%1 未测试</translation>
    </message>
    <message>
        <source>Testing %1...</source>
        <translation>正在测试 %1...</translation>
    </message>
    <message>
        <source>Host check</source>
        <translation>主机检查</translation>
    </message>
    <message>
        <source>Shows whether the host is ready for a deployment over SSH.</source>
        <translation>显示主机是否已准备好通过 SSH 部署。</translation>
    </message>
    <message>
        <source>Java is not suitable</source>
        <translation>Java 不适用</translation>
    </message>
    <message>
        <source>Folder is not writable</source>
        <translation>文件夹不可写</translation>
    </message>
    <message>
        <source>Server would run as root</source>
        <translation>服务器将以 root 运行</translation>
    </message>
    <message>
        <source>A name does not resolve</source>
        <translation>有名称无法解析</translation>
    </message>
    <message>
        <source>A suitable JDK is in %1.</source>
        <translation>%1 中有适用的 JDK。</translation>
    </message>
    <message>
        <source>Install a suitable JDK, and enter its folder.</source>
        <translation>请安装适用的 JDK，并输入其文件夹。</translation>
    </message>
    <message>
        <source>User does not exist</source>
        <translation>用户不存在</translation>
    </message>
    <message>
        <source>Folder has another owner</source>
        <translation>文件夹属于其他用户</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers. Otherwise %1 will belong to root.</source>
        <translation>请输入运行服务器的用户，否则 %1 将属于 root。</translation>
    </message>
    <message>
        <source>Limit of open files is low</source>
        <translation>打开文件数上限过低</translation>
    </message>
    <message>
        <source>Disk space is low</source>
        <translation>磁盘空间不足</translation>
    </message>
    <message>
        <source>Memory is low</source>
        <translation>内存不足</translation>
    </message>
    <message>
        <source>Clock is not synchronized</source>
        <translation>时钟未同步</translation>
    </message>
    <message>
        <source>Address does not match</source>
        <translation>地址不匹配</translation>
    </message>
    <message>
        <source>Enter an address of the host itself. It does not have %1.</source>
        <translation>请输入主机自身的地址。它没有 %1。</translation>
    </message>
    <message>
        <source>A connection fails</source>
        <translation>有连接失败</translation>
    </message>
    <message>
        <source>Hosts file is not writable</source>
        <translation>hosts 文件不可写</translation>
    </message>
    <message>
        <source>Make %1 writable, so that the deployment can add the names of the cluster.</source>
        <translation>请将 %1 设为可写，以便部署时添加集群的名称。</translation>
    </message>
    <message>
        <source>Service is disabled</source>
        <translation>服务已禁用</translation>
    </message>
    <message>
        <source>The deployment enables %1.</source>
        <translation>部署会启用 %1。</translation>
    </message>
    <message>
        <source>Event ports will stay open</source>
        <translation>事件端口将保持开放</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts.</source>
        <translation>%1 将不再在服务器启动期间关闭事件端口。</translation>
    </message>
    <message>
        <source>Server would end at logout</source>
        <translation>服务器会在注销时结束</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers, or add %1 to KillExcludeUsers in logind.conf.</source>
        <translation>请输入运行服务器的用户，或将 %1 添加到 logind.conf 的 KillExcludeUsers。</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>未就绪</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>需要注意</translation>
    </message>
    <message>
        <source>Host key is unknown</source>
        <translation>主机密钥未知</translation>
    </message>
    <message>
        <source>Cannot sign in</source>
        <translation>无法登录</translation>
    </message>
    <message>
        <source>Use this jump host</source>
        <translation>使用此跳板机</translation>
    </message>
    <message>
        <source>Use this SSH user</source>
        <translation>使用此 SSH 用户</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation>为集群配置专用密钥对</translation>
    </message>
    <message>
        <source>Nothing is left to do. The test found all of them.</source>
        <translation>无需再做任何事。测试已找到全部数据库。</translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>转到字段</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss</source>
        <translation>重新索引搜索可能遗漏的事件</translation>
    </message>
    <message>
        <source>Use it when the status warns of a gap in the search index. It needs the administrator&apos;s password, and all indexers must be running. It waits up to three minutes until searches find the events, and fails otherwise.</source>
        <translation>当状态警告搜索索引存在缺口时使用。此命令需要管理员密码，且所有索引器都必须正在运行。它最多等待三分钟，直到搜索能找到这些事件，否则失败。</translation>
    </message>
    <message>
        <source>Lists the tables, and prints all issues and hints in full</source>
        <translation>列出各表，并完整输出所有问题和提示</translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. The databases and the other services are asked from the nodes, without a password. If this computer has the administrator&apos;s password, it also shows how recent the events and summaries are. Exit code 1: a node or a service is down, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation>通过 SSH 询问每个节点；如果所有安装目录都在本机且未指定 SSH 用户，则直接询问。数据库和其他服务从节点上询问，不使用密码。如果本机有管理员密码，还会显示事件和汇总的新旧程度。退出码 1：某个节点或服务已停止、存在错误，或测试事件未通过。使用 --logs 时，只计入日志中的错误。</translation>
    </message>
    <message>
        <source>Waiting for the servers</source>
        <translation>正在等待服务器</translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- 另有 %n 个后果</numerusform>
        </translation>
    </message>
    <message>
        <source>Still working (%1 s): %2</source>
        <translation>仍在进行（%1 秒）：%2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1)</source>
        <translation>请检查管理员密码（%1）</translation>
    </message>
    <message>
        <source>This computer does not have the administrator&apos;s password</source>
        <translation>本机没有管理员密码</translation>
    </message>
    <message>
        <source>No running server listens on its HTTPS port</source>
        <translation>没有正在运行的服务器在监听其 HTTPS 端口</translation>
    </message>
    <message>
        <source>The administrator&apos;s password was refused. It is tried again when it changes, or with a test event</source>
        <translation>管理员密码被拒绝。密码更改后或发送测试事件时会再次尝试</translation>
    </message>
    <message>
        <source>This node needs %1 MB free</source>
        <translation>此节点需要 %1 MB 可用空间</translation>
    </message>
    <message>
        <source>Add space, and add an indexer if this queue keeps growing. Do not delete it: it holds the events that are still to be indexed</source>
        <translation>请增加空间；如果此队列持续增长，请添加索引器。不要删除它：其中保存着尚待索引的事件</translation>
    </message>
    <message>
        <source>Add space, or delete the old files in that folder</source>
        <translation>请增加空间，或删除该目录中的旧文件</translation>
    </message>
    <message>
        <source>Add space, or delete files that do not belong to the server</source>
        <translation>请增加空间，或删除不属于服务器的文件</translation>
    </message>
    <message>
        <source>The server&apos;s largest data folder is %1, with %2 MB</source>
        <translation>服务器最大的数据目录是 %1，占用 %2 MB</translation>
    </message>
    <message>
        <source>The server writes to a log that was deleted</source>
        <translation>服务器正在写入已被删除的日志</translation>
    </message>
    <message>
        <source>Restart the server, which then creates a new log</source>
        <translation>请重启服务器，它随后会创建新日志</translation>
    </message>
    <message>
        <source>Java has crashed %1</source>
        <translation>Java 于%1崩溃</translation>
    </message>
    <message>
        <source>Its report is %1</source>
        <translation>其报告为 %1</translation>
    </message>
    <message>
        <source>Read the beginning of that report, and update Java 8 if it crashes again</source>
        <translation>请阅读该报告的开头；如果再次崩溃，请更新 Java 8</translation>
    </message>
    <message>
        <source>Searches can miss the events %1</source>
        <translation>搜索可能遗漏%1的事件</translation>
    </message>
    <message>
        <source>This happened while the server stopped. %1</source>
        <translation>这发生在服务器停止期间。%1</translation>
    </message>
    <message>
        <source>This happened during the start. %1</source>
        <translation>这发生在启动期间。%1</translation>
    </message>
    <message>
        <source>The loss has ended. %1</source>
        <translation>丢失已结束。%1</translation>
    </message>
    <message>
        <source>The loss has ended. If it returns: %1</source>
        <translation>丢失已结束。如果再次出现：%1</translation>
    </message>
    <message>
        <source>If you need the events of that time, send only those again that the event store lacks</source>
        <translation>如果需要该时段的事件，请只重发事件存储中缺少的那些</translation>
    </message>
    <message>
        <source>Restart the server if its log was deleted. Otherwise check where log4j.properties sends the log</source>
        <translation>如果日志已被删除，请重启服务器。否则请检查 log4j.properties 将日志写到何处</translation>
    </message>
    <message>
        <source>The log ends before the start is complete</source>
        <translation>日志在启动完成之前结束</translation>
    </message>
    <message>
        <source>Check whether the server still runs. If not, it was killed, for example for lack of memory</source>
        <translation>请检查服务器是否仍在运行。如果不在运行，则它已被强制终止，例如因内存不足</translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war</source>
        <translation>请检查服务器是否已部署 analytics.war</translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or use a computer in the network of the nodes. This connection does not use the SSH jump host</source>
        <translation>请在防火墙中为本机开放端口 %1，或使用节点所在网络中的计算机。此连接不使用 SSH 跳板机</translation>
    </message>
    <message>
        <source>The newest event is less than a minute old</source>
        <translation>最新事件距今不到一分钟</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 10 minutes old</source>
        <translation>最新事件距今 1 到 10 分钟</translation>
    </message>
    <message>
        <source>The newest event is between 10 and 60 minutes old</source>
        <translation>最新事件距今 10 到 60 分钟</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 24 hours old</source>
        <translation>最新事件距今 1 到 24 小时</translation>
    </message>
    <message>
        <source>The newest summary is less than a minute old</source>
        <translation>最新汇总距今不到一分钟</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 10 minutes old</source>
        <translation>最新汇总距今 1 到 10 分钟</translation>
    </message>
    <message>
        <source>The newest summary is between 10 and 60 minutes old</source>
        <translation>最新汇总距今 10 到 60 分钟</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 24 hours old</source>
        <translation>最新汇总距今 1 到 24 小时</translation>
    </message>
    <message>
        <source>The age of the events was not measured</source>
        <translation>未测量事件的新旧程度</translation>
    </message>
    <message>
        <source>The age of the summaries was not measured</source>
        <translation>未测量汇总的新旧程度</translation>
    </message>
    <message>
        <source>Not measured: %1</source>
        <translation>未测量：%1</translation>
    </message>
    <message>
        <source>Tables with a record of the last hour: %1 of %2</source>
        <translation>最近一小时内有记录的表：%1 个，共 %2 个</translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>来不及测量另外 %n 个表</numerusform>
        </translation>
    </message>
    <message>
        <source>The event ports are open</source>
        <translation>事件端口已开放</translation>
    </message>
    <message>
        <source>The event store responds</source>
        <translation>事件存储有响应</translation>
    </message>
    <message>
        <source>An indexer runs. No search was tried</source>
        <translation>有索引器在运行。未尝试搜索</translation>
    </message>
    <message>
        <source>Spark has a leader</source>
        <translation>Spark 有主节点</translation>
    </message>
    <message>
        <source>The portal is deployed. No page was opened</source>
        <translation>门户已部署。未打开任何页面</translation>
    </message>
    <message>
        <source>Events are arriving</source>
        <translation>事件正在到达</translation>
    </message>
    <message>
        <source>Test event: %1</source>
        <translation>测试事件：%1</translation>
    </message>
    <message>
        <source>The last error in its log, which may be unrelated: %1</source>
        <translation>其日志中的最后一个错误（可能无关）：%1</translation>
    </message>
    <message>
        <source>The gap in the search index is still open</source>
        <translation>搜索索引的缺口仍未补上</translation>
    </message>
    <message>
        <source>No gap in the search index is known</source>
        <translation>搜索索引没有已知缺口</translation>
    </message>
    <message>
        <source>The indexer %1 is not known to be running</source>
        <translation>无法确认索引器 %1 正在运行</translation>
    </message>
    <message>
        <source>Indexing the events again</source>
        <translation>正在重新索引事件</translation>
    </message>
    <message>
        <source>The servers were asked to index them again, but searches had not found all of them when the wait ended</source>
        <translation>已要求服务器重新索引，但等待结束时搜索仍未找到全部事件</translation>
    </message>
    <message>
        <source>The events %1 were indexed again, and searches find all of them.</source>
        <translation>%1的事件已重新索引，搜索可以全部找到。</translation>
    </message>
    <message>
        <source>The servers are indexing the events %1 again. The result was not checked, because HBase cannot count them.</source>
        <translation>服务器正在重新索引%1的事件。由于 HBase 无法计数，结果未经检查。</translation>
    </message>
    <message>
        <source>Searches can miss the events %1. %2.</source>
        <translation>搜索可能遗漏%1的事件。%2。</translation>
    </message>
    <message>
        <source>At the end, the events that searches could miss are indexed again.</source>
        <translation>最后会重新索引搜索可能遗漏的事件。</translation>
    </message>
    <message>
        <source>Without the administrator&apos;s password, the events of a restart cannot be indexed again. The nodes record that period.</source>
        <translation>没有管理员密码，就无法重新索引重启期间的事件。节点会记录该时段。</translation>
    </message>
    <message>
        <source>%1 cannot index stored events again</source>
        <translation>%1 无法重新索引已存储的事件</translation>
    </message>
    <message>
        <source>Searches can miss events that arrive meanwhile, and this version cannot index them again.</source>
        <translation>搜索可能遗漏此期间到达的事件，而此版本无法重新索引它们。</translation>
    </message>
    <message>
        <source>A running Spark script can fail.</source>
        <translation>正在运行的 Spark 脚本可能失败。</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start master</source>
        <translation>如果它在运行，请检查其负载和日志。否则请启动它：bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start regionserver</source>
        <translation>如果它在运行，请检查其负载和日志。否则请启动它：bin/hbase-daemon.sh start regionserver</translation>
    </message>
    <message>
        <source>It no longer reports to the NameNode</source>
        <translation>它已不再向 NameNode 报告</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>around %1</source>
        <translation>约 %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>表</translation>
    </message>
    <message>
        <source>A datasource could not be loaded</source>
        <translation>无法加载某个数据源</translation>
    </message>
    <message>
        <source>An event receiver has logged an error</source>
        <translation>某个事件接收器记录了错误</translation>
    </message>
    <message>
        <source>Another running server holds the index, so new events are not indexed</source>
        <translation>另一个正在运行的服务器占用了索引，因此新事件不会被索引</translation>
    </message>
    <message>
        <source>Check that the event store runs, and read the cause below this line</source>
        <translation>请检查事件存储是否在运行，并阅读此行下方的原因</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and deploy the execution plan again</source>
        <translation>请纠正日志指出的原因，然后重新部署执行计划</translation>
    </message>
    <message>
        <source>Deploy the stream that this line names</source>
        <translation>请部署此行指出的流</translation>
    </message>
    <message>
        <source>Events are lost: they are accepted, but not stored</source>
        <translation>事件正在丢失：已被接受，但未存储</translation>
    </message>
    <message>
        <source>Events are stored, but not indexed, so searches miss them</source>
        <translation>事件已存储但未被索引，因此搜索会遗漏它们</translation>
    </message>
    <message>
        <source>Events were lost: they were accepted, but not stored</source>
        <translation>事件曾丢失：已被接受，但未存储</translation>
    </message>
    <message>
        <source>Events were stored, but not indexed, so searches miss them</source>
        <translation>有事件已存储但未被索引，因此搜索会遗漏它们</translation>
    </message>
    <message>
        <source>Restart this server. If the error returns, correct the reason at the end of this line</source>
        <translation>请重启此服务器。如果错误再次出现，请纠正此行末尾给出的原因</translation>
    </message>
    <message>
        <source>Spark failed to start, and the server does not try again</source>
        <translation>Spark 启动失败，且服务器不会重试</translation>
    </message>
    <message>
        <source>Spark has logged an error</source>
        <translation>Spark 记录了错误</translation>
    </message>
    <message>
        <source>Spark has stopped, for example because too many of its executors have failed</source>
        <translation>Spark 已停止，例如因为失败的执行器过多</translation>
    </message>
    <message>
        <source>Stop the other server that uses this folder, then restart this one. Do not delete the lock</source>
        <translation>请停止使用此目录的另一个服务器，然后重启此服务器。不要删除该锁</translation>
    </message>
    <message>
        <source>The REST API has refused a request</source>
        <translation>REST API 拒绝了一个请求</translation>
    </message>
    <message>
        <source>The deployment synchronizer has failed</source>
        <translation>部署同步器失败</translation>
    </message>
    <message>
        <source>The event processor has logged an error</source>
        <translation>事件处理器记录了错误</translation>
    </message>
    <message>
        <source>The event store has logged an error</source>
        <translation>事件存储记录了错误</translation>
    </message>
    <message>
        <source>The execution plan %1 could not be deployed, so its results are not written</source>
        <translation>无法部署执行计划 %1，因此不会写入其结果</translation>
    </message>
    <message>
        <source>The execution plan %1 waits for a stream, so its results are not written</source>
        <translation>执行计划 %1 正在等待某个流，因此不会写入其结果</translation>
    </message>
    <message>
        <source>The indexer has logged an error</source>
        <translation>索引器记录了错误</translation>
    </message>
    <message>
        <source>The portal has logged an error</source>
        <translation>门户记录了错误</translation>
    </message>
    <message>
        <source>The registry has logged an error</source>
        <translation>注册表记录了错误</translation>
    </message>
    <message>
        <source>There is no event from the last 24 hours</source>
        <translation>最近 24 小时内没有事件</translation>
    </message>
    <message>
        <source>There is no summary from the last 24 hours</source>
        <translation>最近 24 小时内没有汇总</translation>
    </message>
    <message>
        <source>No table of events exists yet</source>
        <translation>尚无事件表</translation>
    </message>
    <message>
        <source>No table of summaries exists yet</source>
        <translation>尚无汇总表</translation>
    </message>
    <message>
        <source>No tables exist yet</source>
        <translation>尚无任何表</translation>
    </message>
    <message>
        <source>Correct these errors in %1, and repeat the command.</source>
        <translation>请更正 %1 中的这些错误，然后重新运行命令。</translation>
    </message>
    <message>
        <source>Unknown ID %1. `das-setup explain` lists all IDs.</source>
        <translation>未知的 ID %1。`das-setup explain` 会列出所有 ID。</translation>
    </message>
    <message>
        <source>Explains an issue, or lists the IDs of all issues</source>
        <translation>解释一个问题，或列出所有问题的 ID</translation>
    </message>
    <message>
        <source>The ID that a command has printed in square brackets</source>
        <translation>命令在方括号中输出的 ID</translation>
    </message>
    <message>
        <source>The log of the server contains: %1</source>
        <translation>服务器的日志包含：%1</translation>
    </message>
    <message>
        <source>DAS Setup does not know this error, but only the part of the server that has logged it.</source>
        <translation>DAS Setup 不认识此错误，只知道记录它的服务器组件。</translation>
    </message>
    <message>
        <source>To check that events arrive, run: das-setup status --event</source>
        <translation>要检查事件是否到达，请运行：das-setup status --event</translation>
    </message>
    <message>
        <source>The name of the cluster. Its domain and its databases are named after it</source>
        <translation>集群的名称。其域和数据库以此命名</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`. Default: %1</source>
        <translation>产品 ID。参见 `das-setup products`。默认值：%1</translation>
    </message>
    <message>
        <source>Creates a demonstration in this folder instead: a small sample pack of DAS 3.0.0, and a plan for it</source>
        <translation>改为在此文件夹中创建演示：一个 DAS 3.0.0 的小型示例包及其计划</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE, or enter it when this command runs in a terminal</source>
        <translation>缺少 %1。请使用 --secrets FILE，或在终端中运行此命令时输入</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE or %2, or enter it when this command runs in a terminal</source>
        <translation>缺少 %1。请使用 --secrets FILE 或 %2，或在终端中运行此命令时输入</translation>
    </message>
    <message>
        <source>--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15</source>
        <translation>--since：%1 无效；请输入过去的时间，例如 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>Also indexes all events since this local time, such as 2026-05-04T11:15</source>
        <translation>同时为自此本地时间以来的所有事件建立索引，例如 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>No node is on this computer. To check other hosts, run: das-setup deploy --check</source>
        <translation>此计算机上没有节点。要检查其他主机，请运行：das-setup deploy --check</translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service. Each other check has its result, and its remedy below it. Exit code 1: a test failed.</source>
        <translation>每个服务已通过的检查输出为一行。其他每项检查会给出结果，并在下方给出解决办法。退出码 1：有测试失败。</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager. With MySQL, it needs Connector/J 5.1.48 or later to show names that are not ASCII.</source>
        <translation>在每个 API Manager 节点上，替换 repository/conf/datasources/master-datasources.xml 中的此数据源。输入数据库密码，然后重启 API Manager。使用 MySQL 时，需要 Connector/J 5.1.48 或更高版本才能显示非 ASCII 名称。</translation>
    </message>
    <message>
        <source>No server with this job is known to be running</source>
        <translation>不知道是否有承担此任务的服务器在运行</translation>
    </message>
    <message>
        <source>sign-in to the database not tested</source>
        <translation>未测试数据库登录</translation>
    </message>
    <message>
        <source>signs in to the database</source>
        <translation>可登录数据库</translation>
    </message>
    <message>
        <source>Pool settings</source>
        <translation>连接池设置</translation>
    </message>
    <message>
        <source>They would be written into the nodes&apos; files and into the certificate.</source>
        <translation>它们会被写入节点的文件和证书。</translation>
    </message>
    <message>
        <source>To need no link, give all analyzers the same installation folder</source>
        <translation>要避免使用链接，请为所有分析器指定相同的安装文件夹</translation>
    </message>
    <message>
        <source>The plan has no IP address for %1</source>
        <translation>计划中没有 %1 的 IP 地址</translation>
    </message>
    <message>
        <source>Enter a user who may commit to the repository</source>
        <translation>请输入可以向仓库提交的用户</translation>
    </message>
    <message>
        <source>HBase has no access control</source>
        <translation>HBase 没有访问控制</translation>
    </message>
    <message>
        <source>%1 may read, write and create tables</source>
        <translation>%1 可以读取、写入和创建表</translation>
    </message>
    <message>
        <source>HBase has access control, and the plan does not name the user who runs the servers</source>
        <translation>HBase 有访问控制，而计划未指定运行服务器的用户</translation>
    </message>
    <message>
        <source>HBase has access control, and no grant to %1 was found</source>
        <translation>HBase 有访问控制，且未找到对 %1 的授权</translation>
    </message>
    <message>
        <source>A server cannot start without these privileges. In the HBase shell, run: %1</source>
        <translation>没有这些权限，服务器无法启动。请在 HBase shell 中运行：%1</translation>
    </message>
    <message>
        <source>The driver cannot sign in to %1 as %2 from this host: %3</source>
        <translation>驱动无法从此主机以 %2 身份登录 %1：%3</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give this host a time zone with a current name</source>
        <translation>请在数据库服务器上安装 tzdata-legacy，或为此主机设置使用现行名称的时区</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET %2</source>
        <translation>在它有表之前：ALTER DATABASE %1 CHARACTER SET %2</translation>
    </message>
    <message>
        <source>In %1, a Polish or Chinese name can stop all statistics, and names that differ only in case overwrite each other&apos;s counts</source>
        <translation>在 %1 中，波兰语或中文名称可能使所有统计停止，仅大小写不同的名称会相互覆盖计数</translation>
    </message>
    <message>
        <source>The JDBC driver may replace Polish or Chinese letters with question marks in %1</source>
        <translation>JDBC 驱动可能会把 %1 中的波兰语或中文字符替换为问号</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager</source>
        <translation>请在计划和 API Manager 的 JDBC URL 中添加 characterEncoding=UTF-8</translation>
    </message>
    <message>
        <source>A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log</source>
        <translation>HBase 的一个区域服务器拒绝事件，因为 HDFS 中断损坏了其预写日志</translation>
    </message>
    <message>
        <source>A summary table cannot store the letters of a name, so every run of its script fails</source>
        <translation>某个汇总表无法存储一个名称的字符，因此其脚本每次运行都会失败</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes</source>
        <translation>请删除该数据库，并用 CHARACTER SET binary 重新创建。其表会在几分钟后出现</translation>
    </message>
    <message>
        <source>HBase has access control, and refuses the server&apos;s user</source>
        <translation>HBase 有访问控制，并拒绝了服务器的用户</translation>
    </message>
    <message>
        <source>Make sure that the DataNodes run, then restart the region servers</source>
        <translation>请确保 DataNode 正在运行，然后重启区域服务器</translation>
    </message>
    <message>
        <source>One stored value is too long for a summary table, so every run of its script fails</source>
        <translation>某个已存储的值对汇总表来说过长，因此其脚本每次运行都会失败</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the time zone of this node</source>
        <translation>PostgreSQL 不认识此节点的时区</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set binary</source>
        <translation>API Manager 的统计数据库必须使用字符集 binary</translation>
    </message>
    <message>
        <source>Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY</source>
        <translation>请用 ALTER TABLE 加宽该列。对于 API Manager 中过长的端点地址，该列是 API_DESTINATION_SUMMARY 中的 destination</translation>
    </message>
    <message>
        <source>For the same reason</source>
        <translation>原因同上</translation>
    </message>
    <message>
        <source>Start that DataNode. Then restart HBase&apos;s region servers, which can keep refusing events, and its master if that has stopped</source>
        <translation>请启动该 DataNode。然后重启 HBase 的区域服务器（它们可能继续拒绝事件）；如果主服务器已停止，也请将其重启</translation>
    </message>
    <message>
        <source>must be one line of text without ${</source>
        <translation>必须是不含 ${ 的一行文本</translation>
    </message>
    <message>
        <source>The plan still has these hosts of the sample: %1</source>
        <translation>计划中仍有示例的这些主机：%1</translation>
    </message>
    <message>
        <source>Replace them with your own hosts</source>
        <translation>请将它们替换为您自己的主机</translation>
    </message>
    <message>
        <source>--out: enter a file name. The name &quot;-&quot; for standard output is not supported</source>
        <translation>--out：请输入文件名。不支持用“-”表示标准输出</translation>
    </message>
    <message>
        <source>The empty file %1 is not copied; copy it from %2</source>
        <translation>不会复制空文件 %1；请从 %2 复制它</translation>
    </message>
    <message>
        <source>If %1 is a new node, it would start from the original files</source>
        <translation>如果 %1 是新节点，它将以原始文件为基础</translation>
    </message>
    <message>
        <source>Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it</source>
        <translation>请重启服务器。如果数据库此前重启过，请在数据源中将 testOnBorrow 设为 true、validationInterval 设为 0，否则请增大 maxActive，并相应提高数据库服务器的连接数上限</translation>
    </message>
    <message>
        <source>The product pack has no scripts that create the tables. Choose the complete zip from WSO2</source>
        <translation>产品包中没有用于创建表的脚本。请选择 WSO2 的完整 zip 文件</translation>
    </message>
    <message>
        <source>The server allows too few connections: set max_connections to %1.</source>
        <translation>服务器允许的连接数太少：请将 max_connections 设为 %1。</translation>
    </message>
    <message>
        <source>Tables are missing</source>
        <translation>缺少表</translation>
    </message>
    <message>
        <source>Enter its current folder in the plan, or follow the page &quot;Update the product pack&quot; of the guide</source>
        <translation>请在方案中输入其当前目录，或参阅指南中的“Update the product pack”页面</translation>
    </message>
    <message>
        <source>%1 was installed in %2, but the plan has %3.</source>
        <translation>%1 原先安装在 %2，但方案中为 %3。</translation>
    </message>
    <message>
        <source>DAS Setup copies nothing from the old folder. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page &quot;Update the product pack&quot; of the guide shows. Never run the servers of both folders.</source>
        <translation>DAS Setup 不会从旧目录复制任何内容。索引、嵌入式数据库、应用和您自己的设置都会留在那里，除非您按照指南中的“Update the product pack”页面复制它们。切勿同时运行两个目录中的服务器。</translation>
    </message>
    <message>
        <source>A node that has missed a deployment keeps its passwords, unless you enter others.</source>
        <translation>错过部署的节点会保留其密码，除非您输入其他密码。</translation>
    </message>
    <message>
        <source>What may be lost: %1</source>
        <translation>可能丢失的内容：%1</translation>
    </message>
    <message>
        <source>Deploy to the new installation folders?</source>
        <translation>是否部署到新的安装目录？</translation>
    </message>
    <message>
        <source>The nodes will have different values for %1 (%2).</source>
        <translation>各节点的 %1 取值将不同（%2）。</translation>
    </message>
    <message>
        <source>DAS Setup passes only known characters to ssh and sudo.</source>
        <translation>DAS Setup 只向 ssh 和 sudo 传递已知字符。</translation>
    </message>
    <message>
        <source>DAS Setup does not check the tables and privileges on %1</source>
        <translation>DAS Setup 不检查 %1 上的表和权限</translation>
    </message>
    <message>
        <source>%1 connects to %2 on %3 %4</source>
        <translation>%1 可连接到 %3 %4 上的 %2</translation>
    </message>
    <message>
        <source>It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, it compares the plan with the installation folders on this computer or with the product pack. An imported node needs its folder or a copy. Its first line names the source. Exit code 1: there are differences.</source>
        <translation>如果方案中有 SSH 设置或指定了 --user，则查询节点。否则，将方案与本机上的安装目录或产品包比较。导入的节点需要其目录或副本。输出的第一行会指明来源。退出码 1：存在差异。</translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders of all nodes or unpacked copies of their configuration, or their parent folder</source>
        <translation>某个节点的 USER@HOST，所有节点的安装目录或其配置的解压副本，或它们的上级目录</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or import a copy of the configuration of %2</source>
        <translation>%1 沿用 %2 的设置，但后者的文件不在本机上；请通过 SSH 部署，或导入 %2 的配置副本</translation>
    </message>
    <message>
        <source>%1 would start from the product pack, and lack the cluster&apos;s Secure Vault. For a new node, choose the node whose settings it takes (&quot;like&quot;). For the bundle of an existing node, import a copy of its configuration</source>
        <translation>%1 将基于产品包生成，因而缺少集群的 Secure Vault。对于新节点，请选择它要沿用哪个节点的设置（&quot;like&quot;）。对于现有节点的节点包，请导入其配置的副本</translation>
    </message>
    <message>
        <source>The node has not sent its files</source>
        <translation>该节点未发送其文件</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan</source>
        <translation>请将驱动程序的 jar 添加到方案中</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node, or an unpacked copy of its configuration</source>
        <translation>不是目录；请选择节点的安装目录，或其配置的解压副本</translation>
    </message>
    <message>
        <source>the files have arrived incomplete, or have changed while they were read; try again</source>
        <translation>文件未完整到达，或在读取期间发生了变化；请重试</translation>
    </message>
    <message>
        <source>Only the plan&apos;s own values were checked, and not the files of %1</source>
        <translation>只检查了方案本身的值，未检查 %1 的文件</translation>
    </message>
    <message>
        <source>Use the original pack. To change installed nodes, import them</source>
        <translation>请使用原始产品包。要更改已安装的节点，请导入它们</translation>
    </message>
    <message>
        <source>Compared with copies of the nodes&apos; configuration. The nodes were not asked.</source>
        <translation>已与节点配置的副本比较。未查询节点。</translation>
    </message>
    <message>
        <source>The bundle of an imported node changes its present installation. To install a node anew, remove &quot;importedFrom&quot;, &quot;imported&quot; and &quot;localFolder&quot; from its entry, and name another node in &quot;like&quot;.</source>
        <translation>导入节点的节点包会更改其现有安装。要重新安装某个节点，请从其条目中删除 &quot;importedFrom&quot;、&quot;imported&quot; 和 &quot;localFolder&quot;，并在 &quot;like&quot; 中指定另一个节点。</translation>
    </message>
    <message>
        <source>Their files are not on this computer. An import over SSH saves none.</source>
        <translation>它们的文件不在本机上。通过 SSH 导入时不会保存任何文件。</translation>
    </message>
    <message>
        <source>A file of %1 cannot be edited</source>
        <translation>无法编辑 %1 的某个文件</translation>
    </message>
    <message>
        <source>Correct the file, or copy it from the original pack</source>
        <translation>请更正该文件，或从原始产品包中复制</translation>
    </message>
    <message>
        <source>Prints each issue with its plan key and its ID, and its reason and remedy below it. Exit code 1: an error was found.</source>
        <translation>输出每个问题及其方案键和 ID，并在下方给出原因和解决办法。退出码 1：发现错误。</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder, or one is inside the other; choose another one</source>
        <translation>%1 和 %2 的安装目录相同，或其中一个位于另一个之内；请选择其他目录</translation>
    </message>
    <message>
        <source>%1 announces %2, but its HA mode listens on %3</source>
        <translation>%1 通告的是 %2，但其 HA 模式监听的是 %3</translation>
    </message>
    <message>
        <source>Both addresses stay, unless you change the node&apos;s address in the plan.</source>
        <translation>除非在方案中更改该节点的地址，否则两个地址都会保留。</translation>
    </message>
    <message>
        <source>Check that the host has the address of the HA mode</source>
        <translation>请检查主机是否具有 HA 模式的地址</translation>
    </message>
    <message>
        <source>The plan that the nodes have stored has an error: %1</source>
        <translation>节点上保存的方案有错误：%1</translation>
    </message>
    <message>
        <source>%1 and %2 share a folder on this computer</source>
        <translation>%1 和 %2 共用本机上的一个目录</translation>
    </message>
    <message>
        <source>Both folders are %1.</source>
        <translation>两个目录都是 %1。</translation>
    </message>
    <message>
        <source>%1 is inside %2.</source>
        <translation>%1 位于 %2 之内。</translation>
    </message>
    <message>
        <source>Choose a separate folder for each node</source>
        <translation>请为每个节点选择单独的目录</translation>
    </message>
    <message>
        <source>%1 has a file that cannot be read</source>
        <translation>%1 有一个无法读取的文件</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>端口 %1</translation>
    </message>
    <message>
        <source>port offset %1</source>
        <translation>端口偏移量 %1</translation>
    </message>
    <message>
        <source>folder %1</source>
        <translation>目录 %1</translation>
    </message>
    <message>
        <source>Nodes on %1 have the same ports or folders: %2</source>
        <translation>%1 上的节点使用了相同的端口或目录：%2</translation>
    </message>
    <message>
        <source>The host has too few free ports.</source>
        <translation>主机的空闲端口不足。</translation>
    </message>
    <message>
        <source>If an address is mistyped, correct it. To share the host, the nodes need these values: %1.</source>
        <translation>如果地址输入有误，请更正。要共用该主机，节点需要使用这些值：%1。</translation>
    </message>
    <message>
        <source>Use separate ports and folders</source>
        <translation>使用单独的端口和目录</translation>
    </message>
    <message>
        <source>Enter a path that begins with a slash. Windows hosts are not supported</source>
        <translation>请输入以斜杠开头的路径。不支持 Windows 主机</translation>
    </message>
    <message>
        <source>The symbolic link is not used, because analyzers share a host</source>
        <translation>因有分析器共用主机，不使用符号链接</translation>
    </message>
    <message>
        <source>Create them with `das-setup databases --create --tables`</source>
        <translation>请使用 `das-setup databases --create --tables` 创建它们</translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. On MyISAM, purging and Spark scripts can hang, and many MySQL services refuse it. Existing tables stay unchanged.</source>
        <translation>在 analytics-config.xml 中设置存储的类别。使用 MyISAM 时，清除操作和 Spark 脚本可能挂起，而且许多 MySQL 服务拒绝使用它。现有表保持不变。</translation>
    </message>
    <message>
        <source>The nodes could not use the database.</source>
        <translation>节点将无法使用该数据库。</translation>
    </message>
    <message>
        <source>User names become case-sensitive in the database of the statistics</source>
        <translation>统计数据库中的用户名将区分大小写</translation>
    </message>
    <message>
        <source>The statistics need the character set binary. In user tables that are created with it, a search that ignores case misses names with capitals.</source>
        <translation>统计数据需要 binary 字符集。在用该字符集创建的用户表中，忽略大小写的搜索会漏掉含大写字母的名称。</translation>
    </message>
    <message>
        <source>The dashboards will show no countries</source>
        <translation>仪表板将不显示国家/地区</translation>
    </message>
    <message>
        <source>In a cluster, Spark cannot read the geolocation file of the product pack. It needs a shared database, which you fill as the troubleshooting guide describes.</source>
        <translation>在集群中，Spark 无法读取产品包的地理位置文件。它需要一个共享数据库，请按故障排除指南的说明填充数据。</translation>
    </message>
    <message>
        <source>Add a geolocation database</source>
        <translation>添加地理位置数据库</translation>
    </message>
    <message>
        <source>Purging can hang on the MyISAM tables of this version</source>
        <translation>清除操作可能在此版本的 MyISAM 表上挂起</translation>
    </message>
    <message>
        <source>New records then wait too. InnoDB applies to new tables, and the connection test lists those that you must convert.</source>
        <translation>届时新记录也会等待。InnoDB 适用于新表，连接测试会列出必须转换的表。</translation>
    </message>
    <message>
        <source>A JDBC URL must begin with &quot;jdbc:&quot;, the type of database and a colon</source>
        <translation>JDBC URL 必须以“jdbc:”、数据库类型和一个冒号开头</translation>
    </message>
    <message>
        <source>The JDBC URL does not name a server and a database in the form of %1</source>
        <translation>JDBC URL 未按 %1 的格式指定服务器和数据库</translation>
    </message>
    <message>
        <source>The port in the JDBC URL is not a number from 1 to 65535</source>
        <translation>JDBC URL 中的端口不是 1 到 65535 之间的数字</translation>
    </message>
    <message>
        <source>Enter a URL such as %1</source>
        <translation>请输入 URL，例如 %1</translation>
    </message>
    <message>
        <source>These databases have no tables: %1</source>
        <translation>这些数据库没有表：%1</translation>
    </message>
    <message>
        <source>%1 has no tables of places, so no country will be found</source>
        <translation>%1 没有地点表，因此将找不到任何国家/地区</translation>
    </message>
    <message>
        <source>Fill the geolocation database as the troubleshooting guide describes</source>
        <translation>请按故障排除指南的说明填充地理位置数据库</translation>
    </message>
    <message>
        <source>%1 has tables, but lacks some of those of %2</source>
        <translation>%1 中有表，但缺少 %2 中的部分表</translation>
    </message>
    <message>
        <source>Run the script by hand, because DAS Setup fills only empty databases</source>
        <translation>请手动运行该脚本，因为 DAS Setup 只填充空数据库</translation>
    </message>
    <message>
        <source>%1, which creates the tables, is neither in the product pack nor in an installation folder on this computer. Choose the original pack, as downloaded</source>
        <translation>用于创建表的 %1 既不在产品包中，也不在本机的安装目录中。请选择下载后未经修改的原始产品包</translation>
    </message>
    <message>
        <source>In %1, names that differ only in case overwrite each other&apos;s counts</source>
        <translation>在 %1 中，仅大小写不同的名称会互相覆盖计数</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of places</source>
        <translation>%1 无法存储地名中的部分字符</translation>
    </message>
    <message>
        <source>Run this, and load the places again: %1</source>
        <translation>请运行以下语句，然后重新加载地点：%1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>请在 JDBC URL 中添加 characterEncoding=UTF-8</translation>
    </message>
    <message>
        <source>Stop the servers, and run this for each of these tables: %1</source>
        <translation>请停止服务器，并对其中每个表运行以下语句：%1</translation>
    </message>
    <message>
        <source>Purging and Spark scripts can hang on these MyISAM tables, and new events then wait: %1</source>
        <translation>清除操作和 Spark 脚本可能在这些 MyISAM 表上挂起，届时新事件会等待：%1</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of users, APIs or places</source>
        <translation>%1 无法存储用户名、API 名称或地名中的部分字符</translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables</source>
        <translation>请先选择产品包。其中包含用于创建表的脚本</translation>
    </message>
    <message>
        <source>Replaced by %1</source>
        <translation>已由 %1 替换</translation>
    </message>
    <message>
        <source>%1 replaces these files, which go into the backup: %2</source>
        <translation>%1 会替换这些文件，它们将移入备份：%2</translation>
    </message>
    <message>
        <source>Spark&apos;s master has no application, so scripts hang</source>
        <translation>Spark Master 没有应用，因此脚本会挂起</translation>
    </message>
    <message>
        <source>Start it, which first ends a process that stays</source>
        <translation>请启动它，启动时会先结束残留的进程</translation>
    </message>
    <message>
        <source>Spark&apos;s master has the application</source>
        <translation>Spark Master 已有应用</translation>
    </message>
    <message>
        <source>A Spark master is taking over</source>
        <translation>一个 Spark Master 正在接管</translation>
    </message>
    <message>
        <source>Spark&apos;s master could not be asked for its application</source>
        <translation>无法向 Spark Master 查询其应用</translation>
    </message>
    <message>
        <source>restarts, because it is shutting down</source>
        <translation>因正在关闭而将重启</translation>
    </message>
    <message>
        <source>The plan has two %1 drivers: %2 and %3</source>
        <translation>方案中有两个 %1 驱动：%2 和 %3</translation>
    </message>
    <message>
        <source>A server loads only one of them, for all its connections.</source>
        <translation>服务器只会加载其中一个，用于其所有连接。</translation>
    </message>
    <message>
        <source>Choose the same jar for both connections</source>
        <translation>请为两个连接选择同一个 jar</translation>
    </message>
    <message>
        <source>%1 has several %2 drivers: %3</source>
        <translation>%1 有多个 %2 驱动：%3</translation>
    </message>
    <message>
        <source>The server may load the oldest one.</source>
        <translation>服务器可能会加载最旧的那个。</translation>
    </message>
    <message>
        <source>Choose one jar in the plan. The deployment removes the others</source>
        <translation>请在方案中选择一个 jar。部署时会移除其余的</translation>
    </message>
    <message>
        <source>Remove %1 from %2 in %3. That option would keep Spark&apos;s executors from using the time zone %4</source>
        <translation>请从 %3 的 %2 中移除 %1。该选项会使 Spark 的 Executor 无法使用时区 %4</translation>
    </message>
    <message>
        <source>Deploy the plan. If the nodes have it already, remove any other -Duser.timezone from the servers&apos; environment and start command. Then stop all servers, and start them again</source>
        <translation>请部署方案。如果节点已有该方案，请从服务器的环境和启动命令中移除其他所有 -Duser.timezone。然后停止所有服务器，再重新启动</translation>
    </message>
    <message>
        <source>The time zone is %1 on %2, but %3 on %4</source>
        <translation>%2 上的时区是 %1，而 %4 上是 %3</translation>
    </message>
    <message>
        <source>The time zone is %1 for Spark&apos;s executors on %2, but %3 for the server</source>
        <translation>%2 上 Spark 的 Executor 的时区是 %1，而服务器的是 %3</translation>
    </message>
    <message>
        <source>If receivers or analyzers differ in their time zones, Spark overwrites daily sums with a part of the day.</source>
        <translation>如果接收器或分析器的时区不一致，Spark 会用一天中部分时段的数据覆盖每日汇总。</translation>
    </message>
    <message>
        <source>The time zone is %1 on the servers, but %2 in the plan</source>
        <translation>服务器上的时区是 %1，而方案中是 %2</translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>每天将删除超过 %n 天的事件。</numerusform>
        </translation>
    </message>
    <message>
        <source>Change the time zone?</source>
        <translation>要更改时区吗？</translation>
    </message>
    <message>
        <source>restarts together with all others, because the time zone, the cluster domain or the membership settings change</source>
        <translation>因时区、集群域或成员发现设置更改而将与其他所有节点一起重启</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to that of each host.</source>
        <translation>时区将从 %1 改为各主机自己的时区。</translation>
    </message>
    <message>
        <source>The time zone changes from that of each host to %1.</source>
        <translation>时区将从各主机自己的时区改为 %1。</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to %2.</source>
        <translation>时区将从 %1 改为 %2。</translation>
    </message>
    <message>
        <source>The days then begin at another hour, so Spark can overwrite the latest daily and monthly sums with wrong ones. An undo does not repair them.</source>
        <translation>届时每天将从另一个时刻开始，因此 Spark 可能用错误的值覆盖最近的每日和每月汇总。撤销无法修复它们。</translation>
    </message>
    <message>
        <source>Stop the servers of all nodes before you start any of them.</source>
        <translation>请先停止所有节点的服务器，再启动其中任何一个。</translation>
    </message>
    <message>
        <source>Its time zone cannot change while other nodes are skipped</source>
        <translation>跳过其他节点时，无法更改其时区</translation>
    </message>
    <message>
        <source>Deploy to all nodes</source>
        <translation>请部署到所有节点</translation>
    </message>
    <message>
        <source>the time zone</source>
        <translation>时区</translation>
    </message>
    <message>
        <source>%1 sets the time zone %2, which the plan does not take over</source>
        <translation>%1 设置了时区 %2，方案不会采用该时区</translation>
    </message>
    <message>
        <source>A plan has a time zone only if the files give the same valid name to all servers and to Spark&apos;s executors. Different zones destroy the daily sums.</source>
        <translation>只有当文件为所有服务器和 Spark 的 Executor 指定同一个有效名称时，方案才有时区。时区不一致会破坏每日汇总。</translation>
    </message>
    <message>
        <source>Enter the time zone in the plan, unless all hosts have it</source>
        <translation>除非所有主机都使用该时区，否则请在方案中输入它</translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events at midnight in the servers&apos; time zone. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation>在 analytics-config.xml 中启用清除，在服务器时区的午夜删除较早的事件。如果未设置，节点会保留其现有的清除设置。</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>时区(&amp;Z)</translation>
    </message>
    <message>
        <source>Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or Europe/Berlin. With summer time, one hour a year is missing from the sums. If you leave it empty, all hosts must have the same time zone.</source>
        <translation>在 wso2server.sh 和 spark-defaults.conf 中设置时区，例如 UTC 或 Europe/Berlin。如有夏令时，汇总中每年会缺少一小时。如果留空，所有主机的时区必须相同。</translation>
    </message>
    <message>
        <source>Enter a time zone such as UTC or Europe/Berlin</source>
        <translation>请输入时区，例如 UTC 或 Europe/Berlin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the time zone database of Java 7 and 8</source>
        <translation>“%1”不在 Java 7 和 8 的时区数据库中</translation>
    </message>
    <message>
        <source>Java silently uses GMT for a name that it lacks. For a name from after 2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev.</source>
        <translation>对于不认识的名称，Java 会使用 GMT 且不作提示。对于 2015 年之后的名称（如 Europe/Kyiv），请使用旧名称（如 Europe/Kiev）。</translation>
    </message>
    <message>
        <source>The driver class %1 does not accept a URL that begins with %2</source>
        <translation>驱动类 %1 不接受以 %2 开头的 URL</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/runbook.html. Bundles that start from the product pack need all passwords of the plan, and its keystore. A node refuses a bundle with another administrator&apos;s password or another key, unless its administrator accepts that.</source>
        <translation>这些 zip 包含密码，请仅通过安全渠道传递。请按 cluster/runbook.html 继续操作。基于产品包的节点包需要方案的所有密码及其密钥库。节点会拒绝管理员密码或密钥不同的节点包，除非其管理员接受此更改。</translation>
    </message>
    <message>
        <source>To install it, deploy the plan, or create bundles.</source>
        <translation>要安装它，请部署方案或创建节点包。</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation>为同一密钥创建新证书，其中包含所有节点的名称</translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  %n 个文件</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes the files that undos have kept, which contain passwords</source>
        <translation>删除撤销时保留的文件（其中含有密码）</translation>
    </message>
    <message>
        <source>These bundles have another administrator&apos;s password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept password-change. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>这些节点包的管理员密码与以下节点的文件或以前的节点包不同：%1。如果是有意为之，请告知其管理员使用 --accept password-change 安装。否则，请用集群的密码重新创建节点包。</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore is needed, but is not on this computer. Ask whoever has created it for the file and its password, and copy it to %1. With access over SSH, `das-setup keys --from-nodes` fetches both</source>
        <translation>需要集群的密钥库，但它不在此计算机上。请向其创建者索取该文件及其密码，并将文件复制到 %1。如果可以通过 SSH 访问，`das-setup keys --from-nodes` 可获取两者</translation>
    </message>
    <message>
        <source>The folders %1 and %2 can still have passwords of Secure Vault in plain text. Delete both, and any earlier bundles. The earlier deployments can then no longer be undone</source>
        <translation>文件夹 %1 和 %2 中可能仍有 Secure Vault 密码的明文。请删除这两个文件夹以及以前的所有节点包。此后将无法再撤销以前的部署</translation>
    </message>
    <message>
        <source>A restart is pending: the server runs with earlier files</source>
        <translation>尚待重启：服务器仍在使用以前的文件运行</translation>
    </message>
    <message>
        <source>Stop all nodes before you start any, because servers with the old and the new files must not meet</source>
        <translation>请先停止所有节点，再启动其中任何一个，因为使用旧文件和新文件的服务器不得同时运行</translation>
    </message>
    <message>
        <source>%1, from bundles</source>
        <translation>%1，来自节点包</translation>
    </message>
    <message>
        <source>This deployment has no backup. An undo can only restore the original files.</source>
        <translation>此次部署没有备份。撤销只能还原原始文件。</translation>
    </message>
    <message>
        <source>An interrupted change of its files was finished first</source>
        <translation>已先完成对其文件的一次被中断的更改</translation>
    </message>
    <message>
        <source>Only the interrupted change was finished</source>
        <translation>仅完成了被中断的更改</translation>
    </message>
    <message>
        <source>One of its records is damaged, so it is unknown what to undo</source>
        <translation>其中一条记录已损坏，因此无法确定要撤销的内容</translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo ID&quot; on each node, or deploy the previous plan</source>
        <translation>请在每个节点上运行 &quot;node.sh undo ID&quot;，或部署之前的方案</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes have no backup of the last deployment: %1. Deploy an earlier plan instead</source>
        <translation>未撤销任何内容，因为以下节点没有上次部署的备份：%1。请改为部署较早的方案</translation>
    </message>
    <message>
        <source>These nodes have no backup of the last deployment: %1. The undo therefore takes back all deployments, and restores the original files. To take back less, deploy an earlier plan instead.</source>
        <translation>以下节点没有上次部署的备份：%1。因此，此操作会撤销所有部署并还原原始文件。要缩小撤销范围，请改为部署较早的方案。</translation>
    </message>
    <message>
        <source>Undo the first deployment of these nodes?</source>
        <translation>要撤销这些节点的首次部署吗？</translation>
    </message>
    <message>
        <source>Undo the first deployment of nodes</source>
        <translation>撤销节点的首次部署</translation>
    </message>
    <message>
        <source>is damaged. Install the node&apos;s last bundle again, or delete this file to treat the node as an imported one</source>
        <translation>已损坏。请重新安装该节点的上一个节点包，或删除此文件以将该节点视为导入的节点</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as START-HERE.txt describes, then restart the server</source>
        <translation>请按 START-HERE.txt 的说明添加驱动的 jar，然后重启服务器</translation>
    </message>
    <message>
        <source>%1 is a receiver</source>
        <translation>%1 是接收器</translation>
    </message>
    <message>
        <source>%1 is an indexer</source>
        <translation>%1 是索引器</translation>
    </message>
    <message>
        <source>%1 is an analyzer</source>
        <translation>%1 是分析器</translation>
    </message>
    <message>
        <source>%1 is a dashboard</source>
        <translation>%1 是仪表板</translation>
    </message>
    <message>
        <source>Its name suggests another role.</source>
        <translation>其名称暗示了另一种角色。</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>其他 %n 个节点为 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has an additional role</source>
        <translation>%1 有额外的角色</translation>
    </message>
    <message>
        <source>%1 has fewer roles</source>
        <translation>%1 的角色较少</translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>其他节点有 %n 个角色。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in another network</source>
        <translation>%1 位于另一个网络</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>其他 %n 个节点位于 %1。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>其他 %n 个节点使用默认值。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>及其他 %n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1</source>
        <extracomment>Other nodes that have the role of a group, as in &quot;Dashboard and analyzer2&quot;.</extracomment>
        <translation>及 %1</translation>
    </message>
    <message>
        <source>As a second role</source>
        <translation>作为第二角色</translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n 个 Spark Master</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>事件在 %n 天后删除</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan deletes no events</source>
        <translation>计划不删除事件</translation>
    </message>
    <message>
        <source>Events are never deleted</source>
        <translation>事件永不删除</translation>
    </message>
    <message>
        <source>Also a receiver</source>
        <translation>也是接收器</translation>
    </message>
    <message>
        <source>Also an indexer</source>
        <translation>也是索引器</translation>
    </message>
    <message>
        <source>Also an analyzer</source>
        <translation>也是分析器</translation>
    </message>
    <message>
        <source>Also a dashboard</source>
        <translation>也是仪表板</translation>
    </message>
    <message>
        <source>Commits to SVN</source>
        <translation>提交到 SVN</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <extracomment>A range of nodes, such as &quot;analyzer2 to 20&quot;.</extracomment>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>as %1</source>
        <extracomment>The user who signs in to Subversion.</extracomment>
        <translation>用户 %1</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Every node</source>
        <translation>每个节点</translation>
    </message>
    <message>
        <source>%1. %2 Is this intended?</source>
        <extracomment>%1 is like &quot;indexer2 is in another network&quot;, and %2 is a sentence about the other nodes.</extracomment>
        <translation>%1。%2这是有意的吗？</translation>
    </message>
    <message>
        <source>Changed files of %1: %2</source>
        <translation>%1 中更改的文件：%2</translation>
    </message>
    <message>
        <source>Checks only Java and the installation folder of each host, and tests no service before a restart</source>
        <translation>仅检查每台主机的 Java 和安装目录，重启前不测试任何服务</translation>
    </message>
    <message>
        <source>Who gets what, in this order</source>
        <translation>交付对象及内容（按此顺序）</translation>
    </message>
    <message>
        <source>The runbook is %1</source>
        <translation>操作手册位于 %1</translation>
    </message>
    <message>
        <source>Sets max_connections to %1 on %2.</source>
        <translation>在 %2 上将 max_connections 设为 %1。</translation>
    </message>
    <message>
        <source>Resolves the warnings of the connection test.</source>
        <translation>处理连接测试的警告。</translation>
    </message>
    <message>
        <source>A server that runs in a copy of its folder needs a bundle instead.</source>
        <translation>在目录副本中运行的服务器需要改用节点包。</translation>
    </message>
    <message>
        <source>First copy each folder to its host, as %1.</source>
        <translation>请先将每个目录复制到其主机，路径为 %1。</translation>
    </message>
    <message>
        <source>Its earlier bundle is missing or damaged, so all its files count as changed</source>
        <translation>其先前的节点包缺失或已损坏，因此其所有文件均视为已更改</translation>
    </message>
    <message>
        <source>Testing the services</source>
        <translation>正在测试服务</translation>
    </message>
    <message>
        <source>The first deployment of the plan.</source>
        <translation>方案的首次部署。</translation>
    </message>
    <message>
        <source>Files were changed, but no setting of the plan.</source>
        <translation>更改了文件，但未更改方案的任何设置。</translation>
    </message>
    <message>
        <source>No configuration file was changed.</source>
        <translation>未更改任何配置文件。</translation>
    </message>
    <message>
        <source>Only Java and the installation folders were checked</source>
        <translation>仅检查了 Java 和安装目录</translation>
    </message>
    <message>
        <source>The folder of %1 belongs to another cluster.</source>
        <translation>%1 的目录属于另一个集群。</translation>
    </message>
    <message>
        <source>An undo does not bring them back.</source>
        <translation>撤销无法将其恢复。</translation>
    </message>
    <message>
        <source>Compared with the bundles of %1. A node that has not installed those also gets their changes.</source>
        <translation>已与 %1 的节点包比较。未安装那些节点包的节点也会获得其中的更改。</translation>
    </message>
    <message>
        <source>Nothing differs from the bundles of %1.</source>
        <translation>与 %1 的节点包没有差异。</translation>
    </message>
    <message>
        <source>The undo replaces files that were edited on %1. The edited versions are kept in das-setup-backup.</source>
        <translation>撤销会替换在 %1 上编辑过的文件。编辑过的版本保留在 das-setup-backup 中。</translation>
    </message>
    <message>
        <source>Change the files of running servers, which then use old and new values at once: %1.</source>
        <translation>更改运行中服务器的文件，这些服务器将混用新旧值：%1。</translation>
    </message>
    <message>
        <source>The servers may fail to start, or may lose events. To avoid this, correct the cause and test again.</source>
        <translation>服务器可能无法启动或丢失事件。为避免这种情况，请排除原因后重新测试。</translation>
    </message>
    <message>
        <source>Continue although a test has failed?</source>
        <translation>有测试未通过，仍要继续吗？</translation>
    </message>
    <message>
        <source>Continue although a test has failed</source>
        <translation>即使有测试未通过也继续</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern</source>
        <translation>%1 不支持此部署模式</translation>
    </message>
    <message>
        <source>The plan has a value that it does not use</source>
        <translation>方案中有一个未使用的值</translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1（另有 %n 台服务器也是如此）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 不是 NameNode：%2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>它是 HBase 服务器</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>请检查端口。端口见 NameNode 的 core-site.xml 中的 fs.defaultFS，通常为 8020 或 9000，不是 Web 端口</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 使用第 %2 版 Hadoop IPC，因此其版本低于 Hadoop 2.1</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 不是有效的 ZooKeeper 地址</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 未在 %2内建立会话</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper 未在 %2内响应对 %1 的请求</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper 拒绝访问 %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper 无法读取 %1：%2</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>服务器已不再提供它</translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1</source>
        <translation>请重新安装 MariaDB Connector/C 或 DAS Setup 便携版。详细信息：%1</translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH creates such links, and START-HERE.txt has the command.</source>
        <translation>Spark 在所有分析器上都使用 Leader 分析器的目录。通过 SSH 部署会创建此类链接，START-HERE.txt 中也有相应的命令。</translation>
    </message>
    <message>
        <source>Keep them if your cluster already uses this folder. A new cluster needs an empty one</source>
        <translation>如果您的集群已在使用此目录，请保留这些文件。新集群需要空目录</translation>
    </message>
    <message>
        <source>Prints a log to the standard error output</source>
        <translation>将日志输出到标准错误</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; remove it, and enter it in the window, or use --secrets FILE or the environment</source>
        <translation>方案不能包含密码；请将其删除并在窗口中输入，或使用 --secrets FILE 或环境变量</translation>
    </message>
    <message>
        <source>Enter a datasource; the Review page and `das-setup diff` show where</source>
        <translation>请填入数据源；“审阅”页面和 `das-setup diff` 会显示位置</translation>
    </message>
    <message>
        <source>Add the mount; the Review page and `das-setup diff` show it</source>
        <translation>请添加该挂载；“审阅”页面和 `das-setup diff` 会显示它</translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or enter the days to keep events on the Event store page (eventStore.keepDays in the plan file)</source>
        <translation>请在 purge-include-tables 中列出表，或在“事件存储”页面输入事件保留天数（方案文件中的 eventStore.keepDays）</translation>
    </message>
    <message>
        <source>Enter the days to keep events on the Event store page (eventStore.keepDays in the plan file). That purges only the tables of raw events</source>
        <translation>请在“事件存储”页面输入事件保留天数（方案文件中的 eventStore.keepDays）。这样只清除原始事件表</translation>
    </message>
    <message>
        <source>Choose the whole installation folder. To import only some configuration files, name the product: das-setup import --product ID</source>
        <translation>请选择完整的安装目录。要只导入部分配置文件，请指定产品：das-setup import --product ID</translation>
    </message>
    <message>
        <source>Review the change: open the Review page, or run `das-setup diff`</source>
        <translation>请审阅此更改：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>It is not in the plan, because only the nodes have named it. Use it only if you trust that host (ssh/jumpHost in the plan file).</source>
        <translation>它不在方案中，因为只有节点提到了它。请仅在信任该主机时使用它（方案文件中的 ssh/jumpHost）。</translation>
    </message>
    <message>
        <source>It is not in the plan, because no other node confirms it. Use it only if that is your user (ssh/user in the plan file).</source>
        <translation>它未写入方案，因为没有其他节点确认它。请仅在这是您的用户时使用它（方案文件中的 ssh/user）。</translation>
    </message>
    <message>
        <source>Check their addresses. When they respond, open the Review page, or run `das-setup diff`</source>
        <translation>请检查它们的地址。在其响应后，打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Review the differences: open the Review page, or run `das-setup diff`</source>
        <translation>请审阅差异：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it on the Review page or with --fetch-jars</source>
        <translation>请将驱动的 jar 添加到方案，或在“审阅”页面或用 --fetch-jars 下载</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or deploy into its folder on its host (`das-setup deploy --local`)</source>
        <translation>%1 是没有地址的独立服务器；请创建节点包，或在其主机上部署到其目录（`das-setup deploy --local`）</translation>
    </message>
    <message>
        <source>A deployment over SSH does not support Secure Vault, which asks for the keystore password on each host. If the nodes have a vault, create bundles, or deploy into the folder on each host (`das-setup deploy --local`).</source>
        <translation>Secure Vault 会在每台主机上询问密钥库密码，通过 SSH 部署不支持它。如果节点已有 Secure Vault，请创建节点包，或在每台主机上部署到目录（`das-setup deploy --local`）。</translation>
    </message>
    <message>
        <source>To index them later, click Index again on the Cluster page, or run `das-setup reindex`.</source>
        <translation>若要稍后索引，请在“集群”页面点击“重新索引”，或运行 `das-setup reindex`。</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, and compare the members (on the Review page, or with `das-setup diff`). If the parts do not merge, restart the smaller one</source>
        <translation>请双向开放集群端口，并比较成员（在“审阅”页面，或用 `das-setup diff`）。如果各部分未合并，请重启较小的部分</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请将节点的文件与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>When all indexers run, click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>所有索引器都在运行后，请在“集群”页面点击“重新索引”，或运行 `das-setup reindex`</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with the plan (on the Review page, or with `das-setup diff`), then restart the node</source>
        <translation>请释放端口 %1，将 axis2.xml 与方案比较（在“审阅”页面，或用 `das-setup diff`），然后重启节点</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (on the Review page, or with `das-setup diff`). Open the cluster port in both directions</source>
        <translation>请比较集群域、地址和成员（在“审阅”页面，或用 `das-setup diff`），并双向开放集群端口</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (on the Review page, or with `das-setup diff`), and find errors above this line</source>
        <translation>请将 event-processor.xml 与方案比较（在“审阅”页面，或用 `das-setup diff`），并查找此行之前的错误</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: deploy the plan again</source>
        <translation>请在此节点上将 AutoCommit 设为 false：请重新部署方案</translation>
    </message>
    <message>
        <source>Start the node, or check where log4j.properties sends the log. On the command line, choose its log with --logs %1=FILE</source>
        <translation>请启动节点，或检查 log4j.properties 将日志写到何处。在命令行中，请用 --logs %1=FILE 指定其日志</translation>
    </message>
    <message>
        <source>Restart the server (`das-setup start`)</source>
        <translation>请重启服务器（`das-setup start`）</translation>
    </message>
    <message>
        <source>Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or give all hosts one time zone</source>
        <translation>请在“节点”页面输入时区（方案文件中的 cluster/timeZone），或为所有主机设置同一时区</translation>
    </message>
    <message>
        <source>This is only a copy of the configuration of %1. Create bundles, deploy over SSH, or choose its installation folder under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>这只是 %1 的配置副本。请创建节点包、通过 SSH 部署，或在“写入 DAS_HOME 文件夹”下选择其安装文件夹（方案文件中的 &quot;localFolder&quot;）</translation>
    </message>
    <message>
        <source>The files of the imported node %1 are not on this computer. Deploy over SSH, or choose an unpacked copy of its configuration under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>导入的节点 %1 的文件不在本机上。请通过 SSH 部署，或在“写入 DAS_HOME 文件夹”下选择其配置的解压副本（方案文件中的 &quot;localFolder&quot;）</translation>
    </message>
    <message>
        <source>%1 is missing. Enter the keystore password on the Security page, or use --secrets FILE</source>
        <translation>缺少 %1。请在“安全”页面输入密钥库密码，或使用 --secrets FILE</translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it on the Security page, or run `das-setup keys`</source>
        <translation>没有密码无法读取 PKCS12 格式的密钥库；请在“安全”页面转换，或运行 `das-setup keys`</translation>
    </message>
    <message>
        <source>%1 is missing. Enter this password in the window, or use --secrets FILE</source>
        <translation>缺少 %1。请在窗口中输入此密码，或使用 --secrets FILE</translation>
    </message>
    <message>
        <source>To give all nodes the same password, enter the current one and deploy. Enter the administrator&apos;s on the Security page, and any other under &quot;Change password&quot; on the Review page. On the command line, use --secrets FILE.</source>
        <translation>要使所有节点的密码一致，请输入当前密码并部署。管理员密码请在“安全”页面输入，其他密码请通过“审阅”页面的“更改密码”输入。在命令行中，请使用 --secrets FILE。</translation>
    </message>
    <message>
        <source>DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the plan file), run WSO2&apos;s ciphertool.sh on each node, and then import the cluster</source>
        <translation>DAS Setup 不会启用 Secure Vault。请先在不使用它（方案文件中的 cluster/secureVault）的情况下部署，在每个节点上运行 WSO2 的 ciphertool.sh，然后导入集群</translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, click Renew certificate on the Security page, or run `das-setup keys --renew`. Then deploy</source>
        <translation>请用同一密钥续期：将密钥库填入方案后，在“安全”页面中点击“续期证书”，或运行 `das-setup keys --renew`。然后部署</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair on the Security page, or run `das-setup keys`</source>
        <translation>请在“安全”页面为集群配置专用密钥对，或运行 `das-setup keys`</translation>
    </message>
    <message>
        <source>The nodes would lose their key, and get another one. Publishers that trust only the current certificate could no longer connect. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>节点将失去现有密钥并获得另一个密钥。仅信任当前证书的发布端将无法再连接。要先保存密钥，请从某个节点复制密钥库，或运行 `das-setup keys --from-nodes`。</translation>
    </message>
    <message>
        <source>This undoes the first deployment of at least one node. That node loses the settings, the passwords and the key that DAS Setup wrote. If it was set up from the product pack, it leaves the cluster. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>此操作会撤销至少一个节点的首次部署。该节点将失去 DAS Setup 写入的设置、密码和密钥。如果它是根据产品包搭建的，则会退出集群。要先保存密钥，请从某个节点复制密钥库，或运行 `das-setup keys --from-nodes`。</translation>
    </message>
    <message>
        <source>Use a supported pattern (%1)</source>
        <translation>请使用支持的模式（%1）</translation>
    </message>
    <message>
        <source>To download %1 (%2), click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>要下载 %1（%2），请在“审阅”页面点击“下载”，或在部署或创建节点包时加上 --fetch-jars</translation>
    </message>
    <message>
        <source>To download them, click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>要下载它们，请在“审阅”页面点击“下载”，或在部署或创建节点包时加上 --fetch-jars</translation>
    </message>
    <message>
        <source>Copy the keystore to this computer, or run `das-setup keys --from-nodes`</source>
        <translation>请将密钥库复制到本机，或运行 `das-setup keys --from-nodes`</translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security page, or run `das-setup keys`</source>
        <translation>将密钥库填入方案后，在“安全”页面中点击“转换为 JKS”，或运行 `das-setup keys`</translation>
    </message>
    <message>
        <source>Compare the plan with the nodes on the Review page, or run `das-setup diff`</source>
        <translation>请在“审阅”页面将方案与节点比较，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>On the Nodes page, let each new node take the settings of a running node (&quot;like&quot; in the plan file)</source>
        <translation>请在“节点”页面让每个新节点沿用某个运行中节点的设置（方案文件中的 &quot;like&quot;）</translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply another password with every deployment. In the plan file, set security/ownAdminLogin, so that a password is generated.</source>
        <translation>除非每次部署都提供另一个密码，否则任何人都能登录管理控制台。请在方案文件中设置 security/ownAdminLogin，以生成密码。</translation>
    </message>
    <message>
        <source>Keys in the plan file: %1</source>
        <translation>方案文件中的键：%1</translation>
    </message>
    <message>
        <source>%1 has missed a change of the key or the certificate, and needs the keystore. Copy it to this computer, or run `das-setup keys --from-nodes`. Then deploy again</source>
        <translation>%1 错过了密钥或证书的更改，需要密钥库。请将其复制到本机，或运行 `das-setup keys --from-nodes`。然后重新部署</translation>
    </message>
    <message>
        <source>Convert its tables as the troubleshooting guide explains. The command das-setup test --json prints the SQL statements as “conversion”</source>
        <translation>请按照故障排除指南转换其表。命令 das-setup test --json 会在“conversion”中输出 SQL 语句</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>请将所有 HBase 和 ZooKeeper 主机的名称添加到 DNS 或 hosts 文件。“节点”页面的“检查主机”或 `das-setup deploy --check` 会从每个节点测试连接</translation>
    </message>
    <message>
        <source>Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>请确认所有索引器都在运行，然后重新索引这些事件：在“集群”页面点击“重新索引”，或运行 `das-setup reindex`</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>请检查 NameNode 的名称和端口。“节点”页面的“检查主机”或 `das-setup deploy --check` 会从每个节点测试连接</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit: test the connection on the Synchronizer page, or run `das-setup test`</source>
        <translation>请检查该用户的提交权限：在“同步器”页面测试连接，或运行 `das-setup test`</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请将 carbon.xml 中的 DeploymentSynchronizer 与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请将 analytics-config.xml 与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare it with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请将其与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请将 registry.xml 与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Convert the table to the character set binary. For API Manager&apos;s statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how</source>
        <translation>请将该表转换为字符集 binary。对于 API Manager 的统计，请测试连接（在“数据库”页面，或用 `das-setup test`），测试会说明方法</translation>
    </message>
    <message>
        <source>Create the database on the Databases page, or run `das-setup databases`</source>
        <translation>请在“数据库”页面创建该数据库，或运行 `das-setup databases`</translation>
    </message>
    <message>
        <source>Deploy the plan again</source>
        <translation>请重新部署方案</translation>
    </message>
    <message>
        <source>Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf</source>
        <translation>请重新部署方案。对于导入的集群，“审阅”页面和 `das-setup diff` 会给出需要加入 spark-defaults.conf 的行</translation>
    </message>
    <message>
        <source>Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys</source>
        <translation>请删除该数据库，然后在“数据库”页面重新创建，或运行 `das-setup databases --create --tables`。这会添加主键</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>请查找此行之前的数据源错误，并将 stats-datasources.xml 与方案比较：打开“审阅”页面，或运行 `das-setup diff`</translation>
    </message>
    <message>
        <source>Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant</source>
        <translation>请授予该用户对命名空间 default 的读取、写入和创建权限，然后重启服务器。连接测试（在“事件存储”页面，或用 `das-setup test`）会给出授权命令</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)</source>
        <translation>请查看此行中的 SQL 消息。请测试连接（在“数据库”页面，或用 `das-setup test`）</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: deploy the plan again</source>
        <translation>请将 localMemberHost 设为节点的地址：请重新部署方案</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server&apos;s settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file</source>
        <translation>请测试连接（在“数据库”页面，或用 `das-setup test`），以检查权限和服务器设置。如果数据库切换后测试通过，请重启服务器，因为其连接池仍在使用旧主库。否则请将 rdbms-config.xml 与原始文件比较</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed</source>
        <translation>请测试连接（在“数据库”页面，或用 `das-setup test`），它会指出所需的设置</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them</source>
        <translation>请测试连接（在“数据库”页面，或用 `das-setup test`），它会指出相关的表以及用于修正的语句</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties</source>
        <translation>请测试连接（在“数据库”页面，或用 `das-setup test`），并将数据源与 cipher-text.properties 比较</translation>
    </message>
    <message>
        <source>a backup of its edited files stays in das-setup-backup, and can contain passwords and the key</source>
        <translation>其已编辑文件的备份保留在 das-setup-backup 中，可能包含密码和密钥</translation>
    </message>
    <message>
        <source>%1 can only be used with %2</source>
        <translation>%1 只能与 %2 一起使用</translation>
    </message>
    <message>
        <source>Remove %1, because SSH is not used</source>
        <translation>未使用 SSH，请去掉 %1</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases and their user, or creates the databases</source>
        <translation>输出用于创建数据库及其用户的 SQL，或直接创建数据库</translation>
    </message>
    <message>
        <source>Repeat this command with --fetch-jars, or after you have added these jars to the plan. Otherwise, each node&apos;s administrator must add them, as START-HERE.txt describes.</source>
        <translation>请加上 --fetch-jars 重新运行此命令，或将这些 jar 添加到方案后再运行。否则，每个节点的管理员必须按 START-HERE.txt 的说明添加它们。</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>更改内容</translation>
    </message>
    <message>
        <source>Choose a value for %1, and pass it for each node with --secrets FILE or %2. With --node, none is generated, because all nodes need the same one</source>
        <translation>请为 %1 选择一个值，并通过 --secrets FILE 或 %2 为每个节点传入。使用 --node 时不会生成该值，因为所有节点需要相同的值</translation>
    </message>
    <message>
        <source>Enter them as urlOptions of the connection in the plan</source>
        <translation>请在方案中将它们填为该连接的 urlOptions</translation>
    </message>
    <message>
        <source>Enter them as driverJar and urlOptions of the connection in the plan, and %1 as driverClass. Then run `das-setup test --fetch-jars`</source>
        <translation>请在方案中将它们填为该连接的 driverJar 和 urlOptions，并将 %1 填为 driverClass。然后运行 `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>The user and the password were not tested</source>
        <translation>未测试用户和密码</translation>
    </message>
    <message>
        <source>Compression codec of Spark</source>
        <translation>Spark 压缩编解码器</translation>
    </message>
    <message>
        <source>%1 is a presenter in HA mode</source>
        <translation>%1 是 HA 模式下的 Presenter</translation>
    </message>
    <message>
        <source>It never processes events, so it cannot take over from a worker. It stays a presenter, unless you change its roles.</source>
        <translation>它从不处理事件，因此无法接替 Worker。除非您更改其角色，否则它仍是 Presenter。</translation>
    </message>
    <message>
        <source>Send no events to it</source>
        <translation>请勿向其发送事件</translation>
    </message>
    <message>
        <source>the compression codec of Spark</source>
        <translation>Spark 压缩编解码器</translation>
    </message>
    <message>
        <source>has no configuration file of %1 in its place. Put the files below %2, in the same folders as on the server</source>
        <translation>在应有位置没有 %1 的配置文件。请将文件放在 %2 下，文件夹结构与服务器上相同</translation>
    </message>
    <message>
        <source>No node has a key of its own in the JKS format. Copy a keystore of another format by hand. To create a key, run `das-setup keys` without --from-nodes</source>
        <translation>没有节点拥有 JKS 格式的专用密钥。其他格式的密钥库请手动复制。要创建密钥，请运行 `das-setup keys`，不带 --from-nodes</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2 (lines: %3); change it there if it means this node</source>
        <translation>%1 仍包含旧地址 %2（行：%3）；如果它指的是此节点，请在该处更改</translation>
    </message>
    <message>
        <source>%1 is copied from %2, and still contains %3 (lines: %4); change it there if it means this node</source>
        <translation>%1 复制自 %2，且仍包含 %3（行：%4）；如果它指的是此节点，请在该处更改</translation>
    </message>
    <message>
        <source>The certificate of the nodes changes.</source>
        <translation>节点的证书将更改。</translation>
    </message>
    <message>
        <source>New jar: %1</source>
        <translation>新增 jar：%1</translation>
    </message>
    <message>
        <source>Removed jar: %1</source>
        <translation>移除的 jar：%1</translation>
    </message>
    <message>
        <source>Changed files: %1</source>
        <translation>更改的文件：%1</translation>
    </message>
    <message>
        <source>Adapts the rules to the new list of ports.</source>
        <translation>按新的端口列表调整规则。</translation>
    </message>
    <message>
        <source>Trust the new certificate before any node restarts, and keep the present one. Otherwise the publishers send nothing.</source>
        <translation>请在任何节点重启之前信任新证书，并保留现有证书。否则发布端不会发送任何内容。</translation>
    </message>
    <message>
        <source>Install each zip on its node</source>
        <translation>在各节点上安装对应的 zip</translation>
    </message>
    <message>
        <source>Read the instructions in each changed folder</source>
        <translation>阅读每个已更改文件夹中的说明</translation>
    </message>
    <message>
        <source>Close the event ports of all receivers</source>
        <translation>关闭所有接收器的事件端口</translation>
    </message>
    <message>
        <source>Otherwise events are lost while the servers start.</source>
        <translation>否则服务器启动期间会丢失事件。</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>其他节点继续运行。</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>停止所有节点</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes. It loses the counts of the last minute, the state of execution plans, and the events that exceed a publisher&apos;s queue.</source>
        <translation>集群将暂停几分钟，并丢失最后一分钟的计数、执行计划的状态以及超出发布端队列容量的事件。</translation>
    </message>
    <message>
        <source>Nodes in two time zones would spoil the daily sums.</source>
        <translation>节点分处两个时区会导致每日汇总出错。</translation>
    </message>
    <message>
        <source>Start all nodes</source>
        <translation>启动所有节点</translation>
    </message>
    <message>
        <source>Wait until the start has ended.</source>
        <translation>请等待启动完成。</translation>
    </message>
    <message>
        <source>%1 starts first. No node waits for the end of another one&apos;s start.</source>
        <translation>%1 最先启动。各节点均不等待其他节点启动完成。</translation>
    </message>
    <message>
        <source>Open the event ports</source>
        <translation>开放事件端口</translation>
    </message>
    <message>
        <source>Wait until all nodes have started.</source>
        <translation>请等待所有节点启动完成。</translation>
    </message>
    <message>
        <source>Wait until all nodes have started. Open those of %1 first, and the others a minute later.</source>
        <translation>请等待所有节点启动完成。先开放 %1 的端口，一分钟后再开放其余端口。</translation>
    </message>
    <message>
        <source>Check the nodes</source>
        <translation>检查节点</translation>
    </message>
    <message>
        <source>Each administrator sends you the status of the node.</source>
        <translation>每位管理员将节点的状态发送给您。</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>需执行的操作</translation>
    </message>
    <message>
        <source>Earlier changes have steps of their own, which the runbook lists. Make sure that they were done.</source>
        <translation>较早的更改有各自的步骤，已列在操作手册中。请确保这些步骤已完成。</translation>
    </message>
    <message>
        <source>Passes its shards to the other indexers, or searches can miss events. Then clears its passwords and its key.</source>
        <translation>将其分片移交给其他索引器，否则搜索可能遗漏事件。然后清除其密码和密钥。</translation>
    </message>
    <message>
        <source>Clears its passwords and its key.</source>
        <translation>清除其密码和密钥。</translation>
    </message>
    <message>
        <source>The password is right, and the databases exist.</source>
        <translation>密码正确，且数据库已存在。</translation>
    </message>
    <message>
        <source>The nodes&apos; driver was not run.</source>
        <translation>未运行节点的驱动。</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept service-password. Otherwise, create the bundles again with the current password.</source>
        <translation>这些节点包中的数据库或 Subversion 密码与以下节点的文件或较早节点包中的不同：%1。如果这是有意的，请通知其管理员使用 --accept service-password 安装。否则，请用当前密码重新创建节点包。</translation>
    </message>
    <message>
        <source>The nodes get another key. All publishers must trust its certificate before any node restarts, or they send no events. Passwords that the servers have encrypted with the present key must be entered again. The page &quot;The cluster&apos;s key pair&quot; of the guide has the steps.</source>
        <translation>节点将改用另一个密钥。所有发布端必须在任何节点重启之前信任其证书，否则不会发送事件。服务器用现有密钥加密的密码必须重新输入。步骤见指南的“The cluster&apos;s key pair”页面。</translation>
    </message>
    <message>
        <source>The servers return to their earlier databases, and no longer show what they have stored since. DAS Setup copies no data.</source>
        <translation>服务器将恢复使用先前的数据库，不再显示此后存储的内容。DAS Setup 不会复制数据。</translation>
    </message>
    <message>
        <source>The earlier registry mounts delete the dashboards and settings in the local registries.</source>
        <translation>先前的注册表挂载会删除本地注册表中的仪表板和设置。</translation>
    </message>
    <message>
        <source>The Subversion URL changes, but a server keeps the URL of its working copy until you run &quot;svn relocate&quot; there.</source>
        <translation>Subversion URL 将更改，但服务器会保留其工作副本的 URL，直到您在该处运行“svn relocate”。</translation>
    </message>
    <message>
        <source>Delete older events from now on?</source>
        <translation>要从现在起删除较早的事件吗？</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password?</source>
        <translation>要更改管理员密码吗？</translation>
    </message>
    <message>
        <source>Change the password of a database or of Subversion?</source>
        <translation>要更改数据库或 Subversion 的密码吗？</translation>
    </message>
    <message>
        <source>Change the JDBC driver or the SVN client libraries?</source>
        <translation>要更改 JDBC 驱动或 SVN 客户端库吗？</translation>
    </message>
    <message>
        <source>Change the Subversion URL?</source>
        <translation>要更改 Subversion URL 吗？</translation>
    </message>
    <message>
        <source>Compared with the folders that were written on %1.</source>
        <translation>与 %1 写入的文件夹相比较。</translation>
    </message>
    <message>
        <source>Nothing differs from the folders that were written on %1.</source>
        <translation>与 %1 写入的文件夹没有差异。</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that is newer, or whose version cannot be compared with it. An older jar may be unable to connect. To keep the jar of the nodes, remove the other from the plan.</source>
        <translation>方案中的 JDBC 驱动或 SVN 客户端库将替换一个更新的或无法与之比较版本的 jar。较旧的 jar 可能无法连接。要保留节点上的 jar，请从方案中移除另一个。</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older?</source>
        <translation>要用可能较旧的 jar 替换该 jar 吗？</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older</source>
        <translation>用可能较旧的 jar 替换该 jar</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that all servers of Enterprise Integrator in that folder share. Restart the others too, if they use it. To keep the jar, remove the other from the plan.</source>
        <translation>方案中的 JDBC 驱动或 SVN 客户端库将替换该文件夹中所有 Enterprise Integrator 服务器共用的 jar。如果其他服务器使用它，请一并重启。要保留该 jar，请从方案中移除另一个。</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too?</source>
        <translation>要同时为其他服务器替换该 jar 吗？</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too</source>
        <translation>同时为其他服务器替换该 jar</translation>
    </message>
    <message>
        <source>%1 is not on this computer yet</source>
        <translation>本机上还没有 %1</translation>
    </message>
    <message>
        <source>%1 ignores the URL parameter sslMode</source>
        <translation>%1 会忽略 URL 参数 sslMode</translation>
    </message>
    <message>
        <source>The nodes would not encrypt or verify as the parameter demands.</source>
        <translation>节点不会按该参数的要求加密或验证连接。</translation>
    </message>
    <message>
        <source>Use %1 with %2</source>
        <translation>使用 %1 并设置 %2</translation>
    </message>
    <message>
        <source>The private key may be one that WSO2 has published</source>
        <translation>该私钥可能是 WSO2 已公开的私钥</translation>
    </message>
    <message>
        <source>Its certificate has WSO2&apos;s subject, but the key is none of the known default keys. DAS Setup protects it as your own.</source>
        <translation>其证书的主体是 WSO2，但该密钥不属于任何已知的默认密钥。DAS Setup 会将其作为您自己的密钥加以保护。</translation>
    </message>
    <message>
        <source>If you have not created this key yourself, give the cluster a new key pair</source>
        <translation>如果此密钥不是您自己创建的，请为集群配置新的密钥对</translation>
    </message>
    <message>
        <source>%1 has the line ends of Windows in %2</source>
        <translation>%1 中的 %2 使用 Windows 换行符</translation>
    </message>
    <message>
        <source>The shell cannot run that script, so the server does not start.</source>
        <translation>shell 无法运行该脚本，因此服务器无法启动。</translation>
    </message>
    <message>
        <source>Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>请用 dos2unix 转换该文件，或从原始产品包中复制</translation>
    </message>
    <message>
        <source>Spark has no codec &quot;%1&quot;</source>
        <translation>Spark 没有编解码器“%1”</translation>
    </message>
    <message>
        <source>Spark would fail to start.</source>
        <translation>Spark 将无法启动。</translation>
    </message>
    <message>
        <source>Encrypt the connection</source>
        <translation>加密连接</translation>
    </message>
    <message>
        <source>Check the user and the password</source>
        <translation>请检查用户和密码</translation>
    </message>
    <message>
        <source>The driver has signed in</source>
        <translation>驱动已登录</translation>
    </message>
    <message>
        <source>Requires the driver</source>
        <translation>需要驱动</translation>
    </message>
    <message>
        <source>The nodes must trust the certificate too. Only the check of the driver tests that</source>
        <translation>节点也必须信任该证书。只有驱动检查会测试这一点</translation>
    </message>
    <message>
        <source>Not all region servers were tested, because the time was up</source>
        <translation>由于时间已到，部分 RegionServer 未测试</translation>
    </message>
    <message>
        <source>Allow more time for the test</source>
        <translation>请为测试留出更多时间</translation>
    </message>
    <message>
        <source>The driver was not run: %1</source>
        <translation>未运行驱动：%1</translation>
    </message>
    <message>
        <source>this computer has no trusted copy of its jar</source>
        <translation>本机上没有允许运行的该驱动 jar</translation>
    </message>
    <message>
        <source>Click Download or choose the nodes&apos; jar on the Databases page, or run `das-setup test --fetch-jars`</source>
        <translation>请在“数据库”页面点击“下载”或选择节点的 jar，或运行 `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>this build lacks the program for that</source>
        <translation>此构建缺少所需的程序</translation>
    </message>
    <message>
        <source>Install a JDK, and build DAS Setup again</source>
        <translation>请安装 JDK，然后重新构建 DAS Setup</translation>
    </message>
    <message>
        <source>this computer has no Java</source>
        <translation>本机上没有 Java</translation>
    </message>
    <message>
        <source>Install Java 8 or later, and test again</source>
        <translation>请安装 Java 8 或更高版本，然后重新测试</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than the nodes have</source>
        <translation>%1 需要比节点上更新的 Java 版本</translation>
    </message>
    <message>
        <source>Import the certificate of the server&apos;s authority (CA) into client-truststore.jks of the product pack or of each node</source>
        <translation>请将服务器的证书颁发机构（CA）的证书导入产品包或每个节点的 client-truststore.jks</translation>
    </message>
    <message>
        <source>no database exists yet</source>
        <translation>尚不存在任何数据库</translation>
    </message>
    <message>
        <source>Create the databases, and test again</source>
        <translation>请创建数据库，然后重新测试</translation>
    </message>
    <message>
        <source>it needs certificates or host names that only the nodes have</source>
        <translation>它需要只有节点才有的证书或主机名</translation>
    </message>
    <message>
        <source>After the first start, look for errors of the database in a node&apos;s log</source>
        <translation>首次启动后，请在节点的日志中查找数据库错误</translation>
    </message>
    <message>
        <source>Check the password, and that the user may sign in from this host</source>
        <translation>请检查密码，并确认允许该用户从此主机登录</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. Also check the privileges of the user from this host</source>
        <translation>请在“数据库”页面测试连接，或运行 `das-setup test`。另请检查该用户从此主机连接时的权限</translation>
    </message>
    <message>
        <source>%1 rejects some time zones of the database host, such as daylight saving time</source>
        <translation>%1 不接受数据库主机的某些时区，例如夏令时时区</translation>
    </message>
    <message>
        <source>Use Connector/J 8.0.23 or newer, or add that host&apos;s time zone to the JDBC URL, as in serverTimezone=Europe/Berlin</source>
        <translation>请使用 Connector/J 8.0.23 或更高版本，或将该主机的时区添加到 JDBC URL，例如 serverTimezone=Europe/Berlin</translation>
    </message>
    <message>
        <source>%1 does not report the database as MySQL, so analytics will not recognize it</source>
        <translation>%1 不会将数据库报告为 MySQL，因此分析组件将无法识别它</translation>
    </message>
    <message>
        <source>Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J</source>
        <translation>请在 JDBC URL 中添加 useMysqlMetadata=true，或使用 MySQL Connector/J</translation>
    </message>
    <message>
        <source>The driver encrypts the connection only if the JDBC URL requires it</source>
        <translation>仅当 JDBC URL 要求时，驱动才会加密连接</translation>
    </message>
    <message>
        <source>The driver does not encrypt a connection, although the URL parameters ask for that</source>
        <translation>尽管 URL 参数要求加密，驱动仍未加密连接</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. The test offers a driver and URL parameters that work</source>
        <translation>请在“数据库”页面测试连接，或运行 `das-setup test`。测试会给出可用的驱动和 URL 参数</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or remove these parameters from the JDBC URL</source>
        <translation>请在服务器上启用 TLS，或从 JDBC URL 中移除这些参数</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and the URL parameters %2</source>
        <translation>要加密连接，节点需要 %1 和 URL 参数 %2</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need the URL parameters %1</source>
        <translation>要加密连接，节点需要 URL 参数 %1</translation>
    </message>
    <message>
        <source>The driver connects only to the primary server</source>
        <translation>驱动仅连接主服务器</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. To test the rest, set the environment variable SSL_CERT_FILE to a PEM file with its issuer</source>
        <translation>节点接受该证书，但此测试不接受。要测试其余项目，请将环境变量 SSL_CERT_FILE 设为包含其颁发者的 PEM 文件</translation>
    </message>
    <message>
        <source>Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>请检查地址、端口和防火墙；如果是加密连接，还请检查驱动。“节点”页面的“检查主机”或 `das-setup deploy --check` 可从每个节点测试连接</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the folders of: %1.</source>
        <translation>这些节点包中的数据库或 Subversion 密码与以下节点的文件夹中的不同：%1。</translation>
    </message>
    <message>
        <source>The nodes would fail in the same way. Check the URL parameters and the version of the driver</source>
        <translation>节点也会以同样的方式失败。请检查 URL 参数和驱动程序的版本</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need other URL parameters.</source>
        <translation>要加密连接，节点需要其他 URL 参数。</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and other URL parameters.</source>
        <translation>要加密连接，节点需要 %1 和其他 URL 参数。</translation>
    </message>
    <message>
        <source>Follow the node&apos;s UPDATE.txt, or restart it with DAS Setup</source>
        <translation>请按照该节点的 UPDATE.txt 操作，或用 DAS Setup 重启它</translation>
    </message>
    <message>
        <source>The key of the nodes changes, so passwords that they have encrypted must be entered again.</source>
        <translation>节点的密钥将更改，因此必须重新输入它们加密过的密码。</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>永久</translation>
    </message>
    <message>
        <source>Restarts one server at a time, for a cluster that cannot pause. This can damage Spark and the search index</source>
        <translation>逐台重启服务器，适用于不能暂停的集群。这可能损坏 Spark 和搜索索引</translation>
    </message>
    <message>
        <source>Stops all servers together, and starts them again</source>
        <translation>同时停止所有服务器，然后重新启动</translation>
    </message>
    <message>
        <source>It asks first, and changes no files. The event ports are closed meanwhile. With --node or --rolling, a server restarts only while the nodes that share its roles are running. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>执行前会先询问，且不更改任何文件。其间事件端口保持关闭。使用 --node 或 --rolling 时，仅当承担相同角色的节点正在运行时，服务器才会重启。退出码 1：有节点失败，或集群在此之后未正常工作。</translation>
    </message>
    <message>
        <source>The bundles were created without the database driver, so the servers do not start yet. Open this page in a browser to continue: %1</source>
        <translation>创建的节点包不含数据库驱动，因此服务器尚无法启动。请在浏览器中打开此页面以继续：%1</translation>
    </message>
    <message>
        <source>It checks all nodes first, shows what will change, and asks before it stops a running server. Over SSH, missing databases and tables are created, and all servers stop and start together if a change needs a restart. Deployed nodes keep their passwords, unless --secrets or the environment has new ones. With --local, it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>此命令先检查所有节点，显示将要更改的内容，并在停止运行中的服务器之前询问。通过 SSH 部署时，会创建缺少的数据库和表；如果更改需要重启，所有服务器会一起停止并启动。已部署的节点保留其密码，除非 --secrets 或环境中提供了新密码。使用 --local 时无需 root，且仅 --fetch-jars 需要 Java 和网络。按 Ctrl-C 会在当前步骤完成后停止；再次运行同一命令即可从该处继续。退出码 1：有节点失败，或集群随后无法正常工作。</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in the keyring. The previous one is kept there with its date.</source>
        <translation>传入的 %1 现已保存在密钥环中。之前的值连同其日期仍保留在其中。</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in %2. The previous one is kept with its date.</source>
        <translation>传入的 %1 现已保存在 %2 中。之前的值连同其日期仍会保留。</translation>
    </message>
    <message>
        <source>Keep passing %1, because it could not be saved: %2</source>
        <translation>请继续传入 %1，因为无法保存它：%2</translation>
    </message>
    <message>
        <source>Use InnoDB instead of M&amp;yISAM</source>
        <translation>使用 InnoDB 而非 MyISAM(&amp;Y)</translation>
    </message>
    <message>
        <source>Close the event ports when systemd starts a receiver</source>
        <translation>systemd 启动接收器时关闭事件端口</translation>
    </message>
    <message>
        <source>A starting receiver accepts events and loses them. After a reboot or a crash, the service then runs a script as root that keeps publishers away. This needs nft or iptables on the host.</source>
        <translation>正在启动的接收器会接受事件并将其丢失。启用后，在主机重启或崩溃之后，服务会以 root 身份运行一个脚本来阻止发布端连接。这需要主机上有 nft 或 iptables。</translation>
    </message>
    <message>
        <source>New node: %1 (%2)</source>
        <translation>新节点：%1（%2）</translation>
    </message>
    <message>
        <source>Removed node: %1 (%2)</source>
        <translation>已移除的节点：%1（%2）</translation>
    </message>
    <message>
        <source>%1 was started again, because Spark&apos;s worker shut it down while %2 restarted. Their roles were interrupted meanwhile.</source>
        <translation>%1 已重新启动，因为 Spark 的 worker 在 %2 重启期间将其关闭。其间两者的角色曾中断。</translation>
    </message>
    <message>
        <source>waits for the full minute</source>
        <translation>等待整分钟</translation>
    </message>
    <message>
        <source>runs for two minutes before it takes over</source>
        <translation>先运行两分钟再接管</translation>
    </message>
    <message>
        <source>closes its event ports within a minute</source>
        <translation>在一分钟内关闭其事件端口</translation>
    </message>
    <message>
        <source>The event ports of %1 could not be closed: %2</source>
        <translation>无法关闭 %1 的事件端口：%2</translation>
    </message>
    <message>
        <source>closes its event ports</source>
        <translation>关闭其事件端口</translation>
    </message>
    <message>
        <source>Its log does not show that it had copied the state of the execution plans when it took over</source>
        <translation>其日志未显示它在接管时已复制执行计划的状态</translation>
    </message>
    <message>
        <source>opens its event ports within a minute</source>
        <translation>在一分钟内开放其事件端口</translation>
    </message>
    <message>
        <source>Its event ports may have opened too early, so events may be lost</source>
        <translation>其事件端口可能过早开放，因此可能有事件丢失</translation>
    </message>
    <message>
        <source>The event ports of %1 may still be closed. They open by themselves five minutes after the last step on its host.</source>
        <translation>%1 的事件端口可能仍处于关闭状态。它们会在其主机上最后一个步骤的五分钟后自动开放。</translation>
    </message>
    <message>
        <source>These servers are not known to be running again: %1.</source>
        <translation>无法确定以下服务器是否已恢复运行：%1。</translation>
    </message>
    <message>
        <source>The change was rolled back, and the servers are running with their previous files.</source>
        <translation>更改已回滚，服务器正在使用之前的文件运行。</translation>
    </message>
    <message>
        <source>A shard of the index is closed on %1, so no events can be indexed again</source>
        <translation>%1 上索引的一个分片已关闭，因此无法重新索引任何事件</translation>
    </message>
    <message>
        <source>The event ports cannot be closed on %1, because that needs root, and nft or iptables. While servers stop and start, events can therefore be lost without an error, including all that the publishers have queued.</source>
        <translation>无法关闭 %1 上的事件端口，因为这需要 root 权限以及 nft 或 iptables。因此在服务器停止和启动期间，事件可能丢失且不报错，包括发布端队列中的全部事件。</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports before the stop.</source>
        <translation>临时防火墙规则会在停止之前关闭事件端口。</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports until the servers have started.</source>
        <translation>临时防火墙规则会关闭事件端口，直到服务器启动完毕。</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports of all receivers around each stop, so events and alerts can come a minute late.</source>
        <translation>临时防火墙规则会在每次停止前后关闭所有接收器的事件端口，因此事件和告警可能延迟一分钟。</translation>
    </message>
    <message>
        <source>All servers stop together, for some minutes.</source>
        <translation>所有服务器会一起停止几分钟。</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not restart them. Senders over HTTP must pause. The counts of the last minute are lost, and execution plans start empty or with an old saved state.</source>
        <translation>其间 WSO2 的每个发布端最多保留 32,768 个事件，其余的会被丢弃。请勿重启发布端。通过 HTTP 发送的一方必须暂停。最后一分钟的计数会丢失，执行计划将以空状态或以前保存的旧状态启动。</translation>
    </message>
    <message>
        <source>When a server stops while the others run, Spark can lose its application, a shard of the index can close, and a receiver can stop storing events. Only a restart of all servers together cures that.</source>
        <translation>如果一台服务器在其他服务器运行时停止，Spark 可能丢失其应用程序，索引的分片可能关闭，接收器可能不再存储事件。只有一起重启所有服务器才能修复。</translation>
    </message>
    <message>
        <source>Execution plans can lose their state, and events that arrive over HTTP can be lost.</source>
        <translation>执行计划可能丢失其状态，通过 HTTP 到达的事件也可能丢失。</translation>
    </message>
    <message>
        <source>Stop all servers, and start them again?</source>
        <translation>停止所有服务器，然后重新启动？</translation>
    </message>
    <message>
        <source>restarts together with all others</source>
        <translation>与其他所有节点一起重启</translation>
    </message>
    <message>
        <source>restarts, so that %1 becomes the active receiver again</source>
        <translation>重启，使 %1 重新成为主用接收器</translation>
    </message>
    <message>
        <source>All servers must stop together, because a database password, the time zone, the cluster domain or the membership settings change. Clear &quot;Restart one server at a time&quot;, or leave out --rolling</source>
        <translation>所有服务器必须一起停止，因为数据库密码、时区、集群域或成员发现设置将发生更改。请取消勾选“逐台重启服务器”，或去掉 --rolling</translation>
    </message>
    <message>
        <source>No server was restarted, because the state of %1 is unknown, and the others may be unable to start without it. Check that node on the Cluster page, or run `das-setup status`</source>
        <translation>未重启任何服务器，因为 %1 的状态未知，而其他节点缺少它可能无法启动。请在“集群”页面检查该节点，或运行 `das-setup status`</translation>
    </message>
    <message>
        <source>No server was restarted, because the files of %1 have a new time zone, cluster domain or membership settings, which must not be mixed with the old ones. Click Restart all on the Cluster page, or run `das-setup restart` without further options</source>
        <translation>未重启任何服务器，因为 %1 的文件中有新的时区、集群域或成员发现设置，不能与旧设置混用。请在“集群”页面点击“全部重启”，或不带其他选项运行 `das-setup restart`</translation>
    </message>
    <message>
        <source>%1 was not restarted, because %2 has to take over in the meantime and is not known to be running. Start that node first, or restart all servers together (`das-setup restart`)</source>
        <translation>未重启 %1，因为其间需要由 %2 接管，而无法确定它是否在运行。请先启动该节点，或一起重启所有服务器（`das-setup restart`）</translation>
    </message>
    <message>
        <source>the server stops, and the previous files are restored</source>
        <translation>停止服务器，并还原之前的文件</translation>
    </message>
    <message>
        <source>Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt</source>
        <translation>请一起重启所有节点：在“集群”页面点击“全部重启”、运行 `das-setup restart`，或按 UPDATE.txt 操作</translation>
    </message>
    <message>
        <source>In Spark&apos;s executor on %1: %2</source>
        <translation>%1 上的 Spark Executor 中：%2</translation>
    </message>
    <message>
        <source>Restart all nodes together. If the error returns, read the executor&apos;s log</source>
        <translation>请一起重启所有节点。如果错误再次出现，请查看 Executor 的日志</translation>
    </message>
    <message>
        <source>The publishers prefer this receiver, but it is the standby, so alerts can be lost</source>
        <translation>发布端优先使用此接收器，但它是备用接收器，因此告警可能丢失</translation>
    </message>
    <message>
        <source>%2: %1 differs</source>
        <extracomment>%1 is a setting, such as &quot;Cluster port&quot;, and %2 is a node, a host or a database.</extracomment>
        <translation>%2：%1 不同</translation>
    </message>
    <message>
        <source>%1 may be misspelled</source>
        <translation>%1 可能拼写有误</translation>
    </message>
    <message>
        <source>It nearly matches %1.</source>
        <translation>它与 %1 几乎相同。</translation>
    </message>
    <message>
        <source>The addresses before and after it suggest %1.</source>
        <translation>根据其前后的地址，它可能应为 %1。</translation>
    </message>
    <message>
        <source>The other hosts are in %1.</source>
        <translation>其他主机位于 %1。</translation>
    </message>
    <message>
        <source>%1 is in another domain</source>
        <translation>%1 位于另一个域</translation>
    </message>
    <message>
        <source>The other databases have the default.</source>
        <translation>其他数据库使用默认值。</translation>
    </message>
    <message>
        <source>The other databases have %1.</source>
        <translation>其他数据库使用 %1。</translation>
    </message>
    <message>
        <source>Both nodes have all roles. One is active, and the other its standby.</source>
        <translation>两个节点都承担所有角色。一个为主用，另一个为其备用。</translation>
    </message>
    <message>
        <source>Active and standby</source>
        <translation>主用和备用</translation>
    </message>
    <message>
        <source>%1 in H2</source>
        <extracomment>%1 is a database, such as &quot;Metrics&quot;. H2 is a database in a file.</extracomment>
        <translation>%1 位于 H2</translation>
    </message>
    <message>
        <source>Time zone %1</source>
        <translation>时区 %1</translation>
    </message>
    <message>
        <source>%1 not set</source>
        <extracomment>%1 is a setting, such as &quot;Heap size&quot;.</extracomment>
        <translation>%1 未设置</translation>
    </message>
    <message>
        <source>Enter the URL of your protocol as the receiver URL in your event publisher. Also enter the name and password of a user who exists on the nodes.</source>
        <translation>请在事件发布端中将所用协议的 URL 填为接收器 URL，并输入节点上已有用户的用户名和密码。</translation>
    </message>
    <message>
        <source>Install the zips of the new nodes</source>
        <translation>安装新节点的 zip</translation>
    </message>
    <message>
        <source>START-HERE.txt in each zip has the commands.</source>
        <translation>命令见每个 zip 中的 START-HERE.txt。</translation>
    </message>
    <message>
        <source>Prepare the host of each new node</source>
        <translation>准备每个新节点的主机</translation>
    </message>
    <message>
        <source>START-HERE.txt in each folder has the commands.</source>
        <translation>命令见每个目录中的 START-HERE.txt。</translation>
    </message>
    <message>
        <source>Add these jars where it says that they are missing: %1.</source>
        <translation>请在提示缺少以下 jar 之处添加它们：%1。</translation>
    </message>
    <message>
        <source>Start them as soon as the other nodes start or run.</source>
        <translation>其他节点开始启动或已在运行时，即可启动它们。</translation>
    </message>
    <message>
        <source>Let %1 start first, as START-HERE.txt describes.</source>
        <translation>请按 START-HERE.txt 所述，让 %1 先启动。</translation>
    </message>
    <message>
        <source>%1 starts first, and the others of its group when its port is open.</source>
        <translation>%1 先启动，其端口开放后同组的其他节点再启动。</translation>
    </message>
    <message>
        <source>%1 starts alone, and makes the first commit to Subversion.</source>
        <translation>%1 单独启动，并向 Subversion 进行首次提交。</translation>
    </message>
    <message>
        <source>%1 starts first.</source>
        <translation>%1 先启动。</translation>
    </message>
    <message>
        <source>Wait until each group is running.</source>
        <translation>请等待每一组都运行起来。</translation>
    </message>
    <message>
        <source>Start the nodes in this order</source>
        <translation>按此顺序启动节点</translation>
    </message>
    <message>
        <source>Start the new nodes</source>
        <translation>启动新节点</translation>
    </message>
    <message>
        <source>UPDATE.txt in each zip has the commands. This change needs no restart.</source>
        <translation>命令见每个 zip 中的 UPDATE.txt。此更改无需重启。</translation>
    </message>
    <message>
        <source>The servers keep running. UPDATE.txt in each zip has the commands for this step and for the restart.</source>
        <translation>服务器继续运行。此步骤和重启的命令见每个 zip 中的 UPDATE.txt。</translation>
    </message>
    <message>
        <source>UPDATE.txt has the commands for the restart.</source>
        <translation>重启的命令见 UPDATE.txt。</translation>
    </message>
    <message>
        <source>Close those of %1 a minute after the others. With open ports, events are lost while the servers start.</source>
        <translation>请在关闭其他端口一分钟后再关闭 %1 的端口。如果端口开放，服务器启动期间会丢失事件。</translation>
    </message>
    <message>
        <source>Stops the server for good, because the plan no longer has it. The last section of the node&apos;s UPDATE.txt has the commands.</source>
        <translation>永久停止该服务器，因为方案中已没有它。命令见该节点 UPDATE.txt 的最后一节。</translation>
    </message>
    <message>
        <source>Persistence is on, so after the restart an execution plan can return to a state that was saved long ago.</source>
        <translation>持久化已开启，因此重启后执行计划可能回到很久以前保存的状态。</translation>
    </message>
    <message>
        <source>Deploy these changes, stop all servers, and start them again?</source>
        <translation>部署这些更改，停止所有服务器，然后重新启动？</translation>
    </message>
    <message>
        <source>The event ports cannot be closed, so the receivers would accept events and lose them. To avoid this, pause the publishers until the end, or give DAS Setup root privileges on the receivers, and install nft there.</source>
        <translation>无法关闭事件端口，因此接收器会接受事件并将其丢失。为避免这种情况，请暂停发布端直到结束，或在接收器上授予 DAS Setup root 权限并安装 nft。</translation>
    </message>
    <message>
        <source>Are the publishers paused, or may events be lost?</source>
        <translation>发布端是否已暂停，或是否允许丢失事件？</translation>
    </message>
    <message>
        <source>The publishers are paused, or events may be lost</source>
        <translation>发布端已暂停，或允许丢失事件</translation>
    </message>
    <message>
        <source>Two receivers count each active session twice</source>
        <translation>两个接收器会将每个活动会话计数两次</translation>
    </message>
    <message>
        <source>Both run WSO2&apos;s execution plan, which adds the sessions to a shared table. The chart of active sessions and its sums are too high.</source>
        <translation>两者都运行 WSO2 的执行计划，该计划会把会话添加到共享的表中。活动会话图表及其合计会偏高。</translation>
    </message>
    <message>
        <source>If you need these counts, use only one receiver</source>
        <translation>如果需要这些计数，请只使用一个接收器</translation>
    </message>
    <message>
        <source>These analyzers have different private keys: %1</source>
        <translation>以下分析器的私钥不同：%1</translation>
    </message>
    <message>
        <source>Spark&apos;s executors on one analyzer cannot read the datasources that another one sends them, so scripts fail.</source>
        <translation>一个分析器上的 Spark Executor 无法读取另一个分析器发来的数据源，因此脚本会失败。</translation>
    </message>
    <message>
        <source>Enter one keystore in the plan, which all nodes then get</source>
        <translation>请在方案中指定一个密钥库，所有节点都将使用它</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>请选择其他文件夹</translation>
    </message>
    <message>
        <source>%1 has another installation folder than the other analyzers</source>
        <translation>%1 的安装目录与其他分析器不同</translation>
    </message>
    <message>
        <source>Spark needs one path for all analyzers. If the folder is right, enter a symbolic link for Spark.</source>
        <translation>Spark 要求所有分析器使用同一路径。如果该目录无误，请为 Spark 输入符号链接。</translation>
    </message>
    <message>
        <source>the previous files are restored</source>
        <translation>还原之前的文件</translation>
    </message>
    <message>
        <source>the incomplete product is removed</source>
        <translation>移除不完整的产品</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>已配置 %n 个节点，但缺少数据库驱动</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>本机无法解析 %1</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>请输入密码以测试连接。</translation>
    </message>
    <message>
        <source>The password was not sent.</source>
        <translation>密码未发送。</translation>
    </message>
    <message>
        <source>The cluster worked, %1</source>
        <translation>集群当时正常，%1</translation>
    </message>
    <message>
        <source>The cluster had errors, %1</source>
        <translation>集群当时有错误，%1</translation>
    </message>
    <message>
        <source>The cluster had warnings, %1</source>
        <translation>集群当时有警告，%1</translation>
    </message>
    <message>
        <source>Servers were starting, %1</source>
        <translation>服务器当时正在启动，%1</translation>
    </message>
    <message>
        <source>Bundles, %1</source>
        <translation>节点包，%1</translation>
    </message>
    <message>
        <source>Folders, %1</source>
        <translation>目录，%1</translation>
    </message>
    <message>
        <source>Deployment, %1</source>
        <translation>部署，%1</translation>
    </message>
    <message>
        <source>Undo, %1</source>
        <translation>撤销，%1</translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>缺少 %n 个 jar</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly tested</source>
        <translation>已部分测试</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation>复制密码</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>复制发布端设置</translation>
    </message>
    <message>
        <source>%1 is neither a keystore nor a secrets file</source>
        <translation>%1 既不是密钥库，也不是密码文件</translation>
    </message>
    <message>
        <source>Choose another keystore, because the cluster&apos;s password does not open %1</source>
        <translation>请选择其他密钥库，因为集群的密码无法打开 %1</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>更改密钥库</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2 and %3.</source>
        <translation>请向搭建 %1 的人索取 %2 和 %3。</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2.</source>
        <translation>请向搭建 %1 的人索取 %2。</translation>
    </message>
    <message>
        <source>DAS Setup looks in %1.</source>
        <translation>DAS Setup 会在 %1 中查找。</translation>
    </message>
    <message>
        <source>%1 was not tested with the nodes&apos; driver</source>
        <translation>未使用节点的驱动测试 %1</translation>
    </message>
    <message>
        <source>The databases of %1 were not checked</source>
        <translation>未检查 %1 的数据库</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN 客户端库</translation>
    </message>
    <message>
        <source>Give all analyzers the same driver. Then restart all nodes together</source>
        <translation>请为所有分析器提供相同的驱动，然后一起重启所有节点</translation>
    </message>
    <message>
        <source>The JDBC driver is not at the path that it has on Spark&apos;s leader</source>
        <translation>JDBC 驱动的路径与 Spark 主节点上的不同</translation>
    </message>
    <message>
        <source>The execution plan %1 does not fit the state that was saved for it</source>
        <translation>执行计划 %1 与为其保存的状态不匹配</translation>
    </message>
    <message>
        <source>The sender of index updates has died, so this server will stop storing events</source>
        <translation>索引更新的发送线程已终止，因此此服务器将停止存储事件</translation>
    </message>
    <message>
        <source>Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan&apos;s folder in cep_persistence/M1234 on both receivers, and start the nodes</source>
        <translation>请在方案中关闭事件处理的持久化并部署。或者停止所有节点，在两个接收器上删除 cep_persistence/M1234 中该执行计划的目录，然后启动节点</translation>
    </message>
    <message>
        <source>%1 would not start, because %2 has the line ends of Windows. Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>%1 将无法启动，因为 %2 使用 Windows 换行符。请用 dos2unix 转换该文件，或从原始产品包中复制</translation>
    </message>
    <message>
        <source>the passwords and the key that DAS Setup wrote are deleted, also in its backups</source>
        <translation>DAS Setup 写入的密码和密钥会被删除，该节点备份中的也不例外</translation>
    </message>
    <message>
        <source>its logs, its index and what it had before stay</source>
        <translation>其日志、索引和原有内容会保留</translation>
    </message>
    <message>
        <source>%1 has arrived, but other users can access it.</source>
        <translation>%1 已收到，但其他用户可以访问它。</translation>
    </message>
    <message>
        <source>Choose both files of this cluster, because the password in %1 does not open %2</source>
        <translation>请选择此集群的两个文件，因为 %1 中的密码无法打开 %2</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password</source>
        <translation>更改管理员密码</translation>
    </message>
    <message>
        <source>Then give it to each publisher that signs in with it.</source>
        <translation>然后将其提供给每个用它登录的发布端。</translation>
    </message>
    <message>
        <source>Failover time in seconds</source>
        <translation>故障转移时间（秒）</translation>
    </message>
    <message>
        <source>Correct these files, and repeat the command.</source>
        <translation>请更正这些文件，然后重新运行命令。</translation>
    </message>
    <message>
        <source>it has reached its time limit</source>
        <translation>已达到时间限制</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>退出码 %1</translation>
    </message>
    <message>
        <source>This entry cannot be read, so its change and its steps are unknown.</source>
        <translation>无法读取此条目，因此其更改和步骤未知。</translation>
    </message>
    <message>
        <source>An entry in the list of earlier sets cannot be read. The runbook names it, but not its steps.</source>
        <translation>无法读取以往批次列表中的一个条目。操作手册会列出该条目，但不含其步骤。</translation>
    </message>
    <message>
        <source>The file is %1.</source>
        <translation>该文件为 %1。</translation>
    </message>
    <message>
        <source>was written by a newer DAS Setup. Upgrade DAS Setup on this computer</source>
        <translation>由较新的 DAS Setup 写入。请升级本机上的 DAS Setup</translation>
    </message>
    <message>
        <source>Keep all events</source>
        <translation>保留所有事件</translation>
    </message>
    <message>
        <source>%1 is not a valid failover time</source>
        <translation>%1 不是有效的故障转移时间</translation>
    </message>
    <message>
        <source>Enter a number from %1 to %2</source>
        <translation>请输入 %1 到 %2 之间的数字</translation>
    </message>
    <message>
        <source>%1 is not a complete jar file</source>
        <translation>%1 不是完整的 jar 文件</translation>
    </message>
    <message>
        <source>The servers could not load it. Its download may have been interrupted.</source>
        <translation>服务器将无法加载它。其下载可能已中断。</translation>
    </message>
    <message>
        <source>Remove this value</source>
        <translation>删除此值</translation>
    </message>
    <message>
        <source>%1 is not a number from %2 to %3</source>
        <translation>%1 不是 %2 到 %3 之间的数字</translation>
    </message>
    <message>
        <source>Send the Subversion password over plain HTTP, without encryption?</source>
        <translation>是否通过不加密的 HTTP 发送 Subversion 密码？</translation>
    </message>
    <message>
        <source>The answer could not be saved: %1</source>
        <translation>无法保存该回答：%1</translation>
    </message>
    <message>
        <source>The cluster password was saved in %1.</source>
        <translation>集群密码已保存到 %1。</translation>
    </message>
    <message>
        <source>Fetches the keystore, its password and the cluster password from a node over SSH, and saves them beside the plan</source>
        <translation>通过 SSH 从节点获取密钥库、其密码和集群密码，并保存在方案旁边</translation>
    </message>
    <message>
        <source>First enters in the plan the safe values that an older or imported cluster lacks</source>
        <translation>先将较旧或导入的集群所缺少的安全值填入方案</translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. If the cluster is deployed, fetch it with --from-nodes. Otherwise, set security/keystore to &quot;new&quot; to create a new key pair</source>
        <translation>方案的密钥库不存在。如果集群已部署，请用 --from-nodes 获取。否则请将 security/keystore 设为 &quot;new&quot; 以创建新的密钥对</translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep %1 and %2 private, and back them up.</source>
        <translation>已创建密钥对，并将其密钥库填入方案。请对 %1 和 %2 保密并备份。</translation>
    </message>
    <message>
        <source>Run `das-setup keys` first, and use its files for each node. With --node, no key pair is created, because all nodes need the same one</source>
        <translation>请先运行 `das-setup keys`，并将其文件用于每个节点。使用 --node 时不会创建密钥对，因为所有节点需要同一个</translation>
    </message>
    <message>
        <source>Creates a keystore, its signing key and the certificate file for clients beside the plan, and enters the keystore in the plan. The first `bundle` or `deploy` does that too. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. That and the renewal of a self-signed certificate need Java&apos;s keytool.</source>
        <translation>在方案旁边创建密钥库、其签名密钥和供客户端使用的证书文件，并将密钥库填入方案。首次运行 `bundle` 或 `deploy` 时也会这样做。如果没有它的密码，则生成一个。如果方案已有密钥库，其密钥绝不会被替换，但 PKCS12 文件会被复制为 JKS 格式。该操作以及续期自签名证书需要 Java 的 keytool。</translation>
    </message>
    <message>
        <source>It has the same defaults as a new cluster in the window. Replace its addresses and hosts with your own.</source>
        <translation>其默认值与窗口中的新集群相同。请将其中的地址和主机替换为您自己的。</translation>
    </message>
    <message>
        <source>The plan now records which passwords exist. Give your colleagues this version, so that they get no second ones.</source>
        <translation>方案现已记录哪些密码已存在。请把此版本交给同事，以免他们得到另一套密码。</translation>
    </message>
    <message>
        <source>The certificate could not be created: %1</source>
        <translation>无法创建证书：%1</translation>
    </message>
    <message>
        <source>The signing key is damaged. Restore it from your backup</source>
        <translation>签名密钥已损坏。请从备份中恢复</translation>
    </message>
    <message>
        <source>Admit only nodes with the cluster password</source>
        <translation>仅允许持有集群密码的节点加入</translation>
    </message>
    <message>
        <source>Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. Otherwise any host can join the cluster. All nodes must restart together.</source>
        <translation>设置 axis2.xml 中的 groupPassword 和 spark-defaults.conf 中的 spark.authenticate。否则任何主机都能加入集群。所有节点必须一起重启。</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>集群密码</translation>
    </message>
    <message>
        <source>Close the page of Spark&apos;s application</source>
        <translation>关闭 Spark 应用页面</translation>
    </message>
    <message>
        <source>Sets spark.ui.enabled in spark-defaults.conf. The page has no sign-in, and shows the keystore password.</source>
        <translation>设置 spark-defaults.conf 中的 spark.ui.enabled。该页面无需登录，并会显示密钥库密码。</translation>
    </message>
    <message>
        <source>Closing of Spark&apos;s page</source>
        <translation>Spark 页面的关闭</translation>
    </message>
    <message>
        <source>Close the servers that the cluster does not use</source>
        <translation>关闭集群不使用的服务</translation>
    </message>
    <message>
        <source>Turns off Spark&apos;s REST server, and Hazelcast&apos;s HTTP and memcache interfaces. They have no sign-in.</source>
        <translation>关闭 Spark 的 REST 服务以及 Hazelcast 的 HTTP 和 memcache 接口。它们无需登录。</translation>
    </message>
    <message>
        <source>Closing of unused servers</source>
        <translation>未使用服务的关闭</translation>
    </message>
    <message>
        <source>Close remote JMX</source>
        <translation>关闭远程 JMX</translation>
    </message>
    <message>
        <source>Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX.</source>
        <translation>设置 jmx.xml 中的 StartRMIServer。如果您的监控使用 JMX，请取消勾选。</translation>
    </message>
    <message>
        <source>Closing of remote JMX</source>
        <translation>远程 JMX 的关闭</translation>
    </message>
    <message>
        <source>Close plain HTTP to other hosts</source>
        <translation>对其他主机关闭明文 HTTP</translation>
    </message>
    <message>
        <source>Sets the address of the HTTP connector in catalina-server.xml. Clear this box if a sender of events cannot use HTTPS.</source>
        <translation>设置 catalina-server.xml 中 HTTP 连接器的地址。如果某个事件发送方无法使用 HTTPS，请取消勾选。</translation>
    </message>
    <message>
        <source>Closing of plain HTTP</source>
        <translation>明文 HTTP 的关闭</translation>
    </message>
    <message>
        <source>Hide logs and data from other users of the hosts</source>
        <translation>对主机上的其他用户隐藏日志和数据</translation>
    </message>
    <message>
        <source>Starts the servers with the umask 027. A program that collects the logs must then be in the group of the server&apos;s user.</source>
        <translation>以 umask 027 启动服务器。收集日志的程序必须属于服务器用户所在的组。</translation>
    </message>
    <message>
        <source>Private logs and data</source>
        <translation>私有日志和数据</translation>
    </message>
    <message>
        <source>%1 must have at least %2 characters</source>
        <translation>%1 必须至少有 %2 个字符</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet. Open the Review page, or run `das-setup keys`. If some nodes have it already, add --from-nodes</source>
        <translation>集群的密钥对尚未创建。请打开“审阅”页面，或运行 `das-setup keys`。如果部分节点已有该密钥对，请加上 --from-nodes</translation>
    </message>
    <message>
        <source>The cluster password changes.</source>
        <translation>集群密码将更改。</translation>
    </message>
    <message>
        <source>These bundles have another cluster password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept cluster-password. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>这些节点包的集群密码与以下节点的文件或先前的节点包不同：%1。如果这是有意的，请告知其管理员使用 --accept cluster-password 安装。否则请用集群的密码重新创建节点包。</translation>
    </message>
    <message>
        <source>Change the cluster password, which needs a stop of all nodes?</source>
        <translation>是否更改集群密码？这需要停止所有节点。</translation>
    </message>
    <message>
        <source>The nodes have another cluster password than this computer, and keep theirs.</source>
        <translation>节点的集群密码与本机不同，将保留节点自己的密码。</translation>
    </message>
    <message>
        <source>%1 cannot encrypt on the nodes</source>
        <translation>%1 无法在节点上加密</translation>
    </message>
    <message>
        <source>It offers the node&apos;s key, which the server refuses. To keep this driver, remove sslMode from the URL parameters.</source>
        <translation>它会出示节点的密钥，而服务器会拒绝该密钥。要保留此驱动，请从 URL 参数中删除 sslMode。</translation>
    </message>
    <message>
        <source>This needs the keystore password.</source>
        <translation>这需要密钥库密码。</translation>
    </message>
    <message>
        <source>Spark&apos;s page shows the keystore password.</source>
        <translation>Spark 页面会显示密钥库密码。</translation>
    </message>
    <message>
        <source>Unused servers answer without a sign-in.</source>
        <translation>未使用的服务无需登录即可响应。</translation>
    </message>
    <message>
        <source>Hazelcast and Spark have no cluster password.</source>
        <translation>Hazelcast 和 Spark 没有集群密码。</translation>
    </message>
    <message>
        <source>JMX is open to other hosts.</source>
        <translation>JMX 对其他主机开放。</translation>
    </message>
    <message>
        <source>Plain HTTP is open to other hosts.</source>
        <translation>明文 HTTP 对其他主机开放。</translation>
    </message>
    <message>
        <source>Other users of a host can read the logs and the data.</source>
        <translation>主机上的其他用户可以读取日志和数据。</translation>
    </message>
    <message>
        <source>A receiver that systemd starts loses events.</source>
        <translation>由 systemd 启动的接收器会丢失事件。</translation>
    </message>
    <message>
        <source>The nodes have WSO2&apos;s published key.</source>
        <translation>节点使用的是 WSO2 公开的密钥。</translation>
    </message>
    <message>
        <source>The cluster lacks safe values that a new one has</source>
        <translation>该集群缺少新集群所具有的安全值</translation>
    </message>
    <message>
        <source>Take all safe values</source>
        <translation>采用所有安全值</translation>
    </message>
    <message>
        <source>Add https://</source>
        <translation>添加 https://</translation>
    </message>
    <message>
        <source>The Subversion password would be sent without encryption</source>
        <translation>Subversion 密码将以不加密的方式发送</translation>
    </message>
    <message>
        <source>%1 is too old for Connector/J 8. Without encryption, the nodes can use %2 and the URL parameters %3</source>
        <translation>%1 对 Connector/J 8 来说太旧。在不加密的情况下，节点可以使用 %2 和 URL 参数 %3</translation>
    </message>
    <message>
        <source>Not tested: the plan does not allow a password over plain HTTP</source>
        <translation>未测试：方案不允许通过明文 HTTP 发送密码</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>请输入集群密码</translation>
    </message>
    <message>
        <source>The password with which the nodes sign in to each other</source>
        <translation>节点之间相互登录所用的密码</translation>
    </message>
    <message>
        <source>The plan was changed. Its next deployment corrects these faults:</source>
        <translation>方案已更改。下次部署将解决以下问题：</translation>
    </message>
    <message>
        <source>%1 was missing, so another signing key was created. Back it up, or restore the earlier one and renew again, which spares the clients an import.</source>
        <translation>缺少 %1，因此创建了另一个签名密钥。请备份它；或者恢复以前的签名密钥并再次续期，这样客户端就无需导入。</translation>
    </message>
    <message>
        <source>These bundles have another key or signer than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept key-change. Otherwise, create the bundles again with the cluster&apos;s keystore and signing key.</source>
        <translation>这些节点包的密钥或签发者与以下节点的文件或以前的节点包不同：%1。如果是有意为之，请告知其管理员使用 --accept key-change 安装。否则，请用集群的密钥库和签名密钥重新创建节点包。</translation>
    </message>
    <message>
        <source>The connection to MySQL is never encrypted. Connector/J 8 encrypts it.</source>
        <translation>与 MySQL 的连接从不加密。Connector/J 8 会对其加密。</translation>
    </message>
    <message>
        <source>Correcting all of this needs one full stop. To enter the values in the plan file, run `das-setup check --make-safe`.</source>
        <translation>解决所有这些问题只需一次全部停止。要将这些值填入方案文件，请运行 `das-setup check --make-safe`。</translation>
    </message>
    <message>
        <source>The plan has no password %1. Did you mean %2?</source>
        <translation>方案中没有密码 %1。您是指 %2 吗？</translation>
    </message>
    <message>
        <source>remove the comment</source>
        <translation>请删除注释</translation>
    </message>
    <message>
        <source>remove the comma before %1</source>
        <translation>请删除 %1 前的逗号</translation>
    </message>
    <message>
        <source>replace %1 with a straight quotation mark</source>
        <translation>请将 %1 替换为直引号</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1 is written as in SQL</source>
        <translation>%1 是 SQL 中的写法</translation>
    </message>
    <message>
        <source>A comma does not separate URL parameters</source>
        <translation>逗号不能分隔 URL 参数</translation>
    </message>
    <message>
        <source>A value contains the invisible character U+%1</source>
        <translation>某个值包含不可见字符 U+%1</translation>
    </message>
    <message>
        <source>%1 is a program, not the folder of a JDK</source>
        <translation>%1 是程序，而不是 JDK 的文件夹</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or replace sslMode with useSSL=false in the JDBC URL</source>
        <translation>请检查服务器的证书和 tls_version，或在 JDBC URL 中将 sslMode 替换为 useSSL=false</translation>
    </message>
    <message>
        <source>The files name no ZooKeeper quorum. Add hbase-site.xml.</source>
        <translation>这些文件未指定 ZooKeeper 仲裁组。请添加 hbase-site.xml。</translation>
    </message>
    <message>
        <source>Takes the event store from Hadoop&apos;s site files, their folder or their zip</source>
        <translation>从 Hadoop 的 site 文件、其文件夹或 zip 中获取事件存储</translation>
    </message>
    <message>
        <source>The file is a certificate or a key, and not a keystore. Put both into one with openssl pkcs12 -export</source>
        <translation>该文件是证书或密钥，而不是密钥库。请用 openssl pkcs12 -export 将两者放入一个密钥库</translation>
    </message>
    <message>
        <source>has more than %L1 characters</source>
        <translation>超过 %L1 个字符</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a pool setting.</source>
        <translation>“%1”不是连接池设置。</translation>
    </message>
    <message>
        <source>The value &quot;%1&quot; of %2 is not valid.</source>
        <translation>%2 的值“%1”无效。</translation>
    </message>
    <message>
        <source>The URL has no host, or no place for the name of a database</source>
        <translation>URL 中没有主机，或没有放置数据库名称的位置</translation>
    </message>
    <message>
        <source>Driver class</source>
        <translation>驱动程序类</translation>
    </message>
    <message>
        <source>Sets driverClassName in every datasource of this connection.</source>
        <translation>设置此连接的每个数据源中的 driverClassName。</translation>
    </message>
    <message>
        <source>Sets these elements in every datasource of this connection. Enter each as name=value, separated by commas.</source>
        <translation>在此连接的每个数据源中设置这些元素。按“名称=值”输入，用逗号分隔。</translation>
    </message>
    <message>
        <source>Decides what happens to the dashboards and settings that a node has in its local registry.</source>
        <translation>决定如何处理节点本地注册表中的仪表板和设置。</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>ZooKeeper 仲裁组(&amp;Z)</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas. Each may have a port.</source>
        <translation>设置 analytics-datasources.xml 中的 hbase.zookeeper.quorum。用逗号分隔主机，每个主机都可以带端口。</translation>
    </message>
    <message>
        <source>ZooKeeper path</source>
        <translation>ZooKeeper 路径</translation>
    </message>
    <message>
        <source>Where HBase keeps its state in ZooKeeper, usually /hbase. Sets zookeeper.znode.parent in analytics-datasources.xml.</source>
        <translation>HBase 在 ZooKeeper 中保存状态的位置，通常为 /hbase。设置 analytics-datasources.xml 中的 zookeeper.znode.parent。</translation>
    </message>
    <message>
        <source>Send the password without encryption</source>
        <translation>不加密发送密码</translation>
    </message>
    <message>
        <source>With an http:// URL, anybody on the network can read the password.</source>
        <translation>使用 http:// URL 时，网络上的任何人都能读取密码。</translation>
    </message>
    <message>
        <source>is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml</source>
        <translation>不完整，或不含 core-site.xml、hdfs-site.xml 或 hbase-site.xml</translation>
    </message>
    <message>
        <source>has more than %1 site files; choose those of one cluster</source>
        <translation>包含超过 %1 个 site 文件；请选择同一个集群的文件</translation>
    </message>
    <message>
        <source>The text has more than %L1 characters.</source>
        <translation>文本超过 %L1 个字符。</translation>
    </message>
    <message>
        <source>A &lt;property&gt; in the text is incomplete. Copy the whole file.</source>
        <translation>文本中有不完整的 &lt;property&gt;。请复制整个文件。</translation>
    </message>
    <message>
        <source>another %1 has a different %2; choose the files of one cluster</source>
        <translation>另一个 %1 的 %2 不同；请选择同一个集群的文件</translation>
    </message>
    <message>
        <source>%1 uses %2, which these files do not define</source>
        <translation>%1 使用了这些文件未定义的 %2</translation>
    </message>
    <message>
        <source>%1 has too many variables, or refers to itself</source>
        <translation>%1 的变量过多，或引用了自身</translation>
    </message>
    <message>
        <source>is larger than 1 MB, so it is not a site file of Hadoop</source>
        <translation>大于 1 MB，因此不是 Hadoop 的 site 文件</translation>
    </message>
    <message>
        <source>is not a site file of Hadoop, such as hbase-site.xml</source>
        <translation>不是 hbase-site.xml 这样的 Hadoop site 文件</translation>
    </message>
    <message>
        <source>The files name neither a ZooKeeper quorum nor an HDFS. Ask for hbase-site.xml, core-site.xml and hdfs-site.xml.</source>
        <translation>这些文件既未指定 ZooKeeper 仲裁组，也未指定 HDFS。请索取 hbase-site.xml、core-site.xml 和 hdfs-site.xml。</translation>
    </message>
    <message>
        <source>The files include %1, which was not read.</source>
        <translation>这些文件包含了未读取的 %1。</translation>
    </message>
    <message>
        <source>The quorum of these files is localhost, which works only on the host of HBase. Enter the name of that host.</source>
        <translation>这些文件中的仲裁组是 localhost，仅在 HBase 所在主机上有效。请输入该主机的名称。</translation>
    </message>
    <message>
        <source>If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.</source>
        <translation>如果 %1 是名称服务，请添加列出其 NameNode 的 hdfs-site.xml。</translation>
    </message>
    <message>
        <source>The text has no row with the name and the IP address of a host.</source>
        <translation>文本中没有包含主机名称和 IP 地址的行。</translation>
    </message>
    <message>
        <source>The text has no column with the names, addresses or roles of nodes.</source>
        <translation>文本中没有包含节点名称、地址或角色的列。</translation>
    </message>
    <message>
        <source>The table has several columns of addresses. Copy only the one at which the nodes reach each other, or give it the heading &quot;Address&quot;.</source>
        <translation>表格中有多列地址。请只复制节点之间互相访问所用的那一列，或将其标题设为“Address”。</translation>
    </message>
    <message>
        <source>The table has more than %L1 rows.</source>
        <translation>表格超过 %L1 行。</translation>
    </message>
    <message>
        <source>The table has more than %L1 columns.</source>
        <translation>表格超过 %L1 列。</translation>
    </message>
    <message>
        <source>is not a text file. Save it as CSV, or copy its cells</source>
        <translation>不是文本文件。请将其另存为 CSV，或复制其单元格</translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>另有 %n 行未被采用。</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan replaces the local registries with the shared one. A server that has run without the shared registry then deletes its dashboards and settings, and no undo restores them. To keep them, change the registry mount on the Databases page (registry/mount).</source>
        <translation>方案会用共享注册表替换本地注册表。曾在没有共享注册表的情况下运行的服务器将删除其仪表板和设置，且无法通过撤销恢复。要保留它们，请在“数据库”页面更改注册表挂载方式 (registry/mount)。</translation>
    </message>
    <message>
        <source>Enter each server as host or host:port</source>
        <translation>请按“主机”或“主机:端口”输入每台服务器</translation>
    </message>
    <message>
        <source>Use %1 as the ZooKeeper path</source>
        <translation>将 %1 用作 ZooKeeper 路径</translation>
    </message>
    <message>
        <source>The URL contains a password</source>
        <translation>URL 中包含密码</translation>
    </message>
    <message>
        <source>Move it to the field User</source>
        <translation>移到“用户”字段</translation>
    </message>
    <message>
        <source>Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp).</source>
        <translation>请使用 https URL，或同意使用明文 HTTP (deploymentSync/allowPlainHttp)。</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper path that HBase uses</source>
        <translation>请输入 HBase 使用的 ZooKeeper 路径</translation>
    </message>
    <message>
        <source>complete URL</source>
        <translation>完整 URL</translation>
    </message>
    <message>
        <source>parameters</source>
        <translation>参数</translation>
    </message>
    <message>
        <source>server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Read from the pasted properties</source>
        <translation>已读取粘贴的属性</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>已读取 %1</translation>
    </message>
    <message>
        <source>The files name no HDFS. Add core-site.xml.</source>
        <translation>这些文件未指定 HDFS。请添加 core-site.xml。</translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>已采用 %n 个主机名</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>已采用 %n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow HTTP</source>
        <translation>允许 HTTP</translation>
    </message>
    <message>
        <source>Select the cell for this value.</source>
        <translation>请为此值选择单元格。</translation>
    </message>
    <message>
        <source>The text has no URL for this page.</source>
        <translation>文本中没有适用于此页面的 URL。</translation>
    </message>
    <message>
        <source>The text has several URLs. Copy only one of them.</source>
        <translation>文本中有多个 URL。请只复制其中一个。</translation>
    </message>
    <message>
        <source>These are no roles: %1.</source>
        <translation>以下不是角色：%1。</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>第 %1 列</translation>
    </message>
    <message>
        <source>Not taken: %1.</source>
        <translation>未采用：%1。</translation>
    </message>
    <message>
        <source>The database %1 was not taken, because the cluster needs several.</source>
        <translation>集群需要多个数据库，因此未采用数据库 %1。</translation>
    </message>
    <message>
        <source>The user %1 was not taken, because the cluster needs several.</source>
        <translation>集群需要多个用户，因此未采用用户 %1。</translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>仲裁组有 %n 台服务器，ZooKeeper 路径为 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Taken: %1</source>
        <translation>已采用：%1</translation>
    </message>
    <message>
        <source>The active master is %1, but the plan has %2</source>
        <translation>主用 Master 是 %1，但方案中为 %2</translation>
    </message>
    <message>
        <source>To enter the found values into the empty keys of the plan, repeat the command with --save.</source>
        <translation>要将找到的值填入方案中的空键，请加上 --save 重新运行该命令。</translation>
    </message>
    <message>
        <source>To use a found value, enter it under its key in the plan.</source>
        <translation>要使用找到的值，请将其填入方案中对应的键。</translation>
    </message>
    <message>
        <source>Enters what the tests find, such as the servers of HBase, into the empty keys of a plan without bundles or a deployment</source>
        <translation>将测试找到的内容（如 HBase 的服务器）填入尚无节点包或部署的方案的空键</translation>
    </message>
    <message>
        <source>Maven has failed: %1</source>
        <translation>Maven 失败：%1</translation>
    </message>
    <message>
        <source>The connection test finds these servers. The firewall rules and the host check use them, and no file of the product.</source>
        <translation>连接测试会找到这些服务器。防火墙规则和主机检查会使用它们，产品的文件不会使用。</translation>
    </message>
    <message>
        <source>Backup masters</source>
        <translation>备用 Master</translation>
    </message>
    <message>
        <source>The servers were restarted once, because they had created the same tables in HBase at the same time.</source>
        <translation>服务器已重启一次，因为它们同时在 HBase 中创建了相同的表。</translation>
    </message>
    <message>
        <source>Master not known yet</source>
        <translation>Master 尚未知</translation>
    </message>
    <message>
        <source>The files ask for Kerberos, which DAS Setup does not set up or test.</source>
        <translation>这些文件要求使用 Kerberos，而 DAS Setup 不会配置或测试它。</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and must share this server.</source>
        <translation>节点运行在多台主机上，必须共用此服务器。</translation>
    </message>
    <message>
        <source>Enter the IP address, or a name without an underscore</source>
        <translation>请输入 IP 地址或不含下划线的名称</translation>
    </message>
    <message>
        <source>The client of HDFS refuses the underscore in %1</source>
        <translation>HDFS 客户端不接受 %1 中的下划线</translation>
    </message>
    <message>
        <source>%1 has the host name %2, which leads to %3</source>
        <translation>%1 的主机名为 %2，该名称指向 %3</translation>
    </message>
    <message>
        <source>That is its address under Host names. A name can have only one address.</source>
        <translation>这是它在“主机名”中的地址。一个名称只能有一个地址。</translation>
    </message>
    <message>
        <source>Write {database} in place of the name in the URL</source>
        <translation>请在 URL 中用 {database} 代替名称</translation>
    </message>
    <message>
        <source>The name %1 is too long for some versions of %2</source>
        <translation>名称 %1 对某些版本的 %2 来说太长</translation>
    </message>
    <message>
        <source>The name %1 is too long for %2</source>
        <translation>名称 %1 对 %2 来说太长</translation>
    </message>
    <message>
        <source>The limit is %1 characters.</source>
        <translation>上限为 %1 个字符。</translation>
    </message>
    <message>
        <source>Enter a shorter name</source>
        <translation>请输入较短的名称</translation>
    </message>
    <message>
        <source>Use only letters, digits, underscores, hyphens and $.</source>
        <translation>只能使用字母、数字、下划线、连字符和 $。</translation>
    </message>
    <message>
        <source>Use only letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>只能使用字母、数字、点、下划线和连字符。请以字母或数字开头。</translation>
    </message>
    <message>
        <source>ZooKeeper refuses the path %1</source>
        <translation>ZooKeeper 不接受路径 %1</translation>
    </message>
    <message>
        <source>Only the driver finds the port of a named instance</source>
        <translation>只有驱动程序能找到命名实例的端口</translation>
    </message>
    <message>
        <source>Check the name of the instance, and that SQL Server Browser responds at the UDP port 1434</source>
        <translation>请检查实例名称，并确认 SQL Server Browser 在 UDP 端口 1434 上有响应</translation>
    </message>
    <message>
        <source>These databases are missing, or closed to this user: %1</source>
        <translation>这些数据库不存在，或此用户无权访问：%1</translation>
    </message>
    <message>
        <source>An administrator must create them with SQL</source>
        <translation>必须由管理员用 SQL 创建它们</translation>
    </message>
    <message>
        <source>The plan lacks these servers: %1</source>
        <translation>方案中缺少这些服务器：%1</translation>
    </message>
    <message>
        <source>The firewall rules come from the plan</source>
        <translation>防火墙规则来自方案</translation>
    </message>
    <message>
        <source>Enter in the plan</source>
        <translation>填入方案</translation>
    </message>
    <message>
        <source>Require TLS</source>
        <translation>要求 TLS</translation>
    </message>
    <message>
        <source>The driver has used TLS, but would also connect without it.</source>
        <translation>驱动程序使用了 TLS，但没有 TLS 时也会连接。</translation>
    </message>
    <message>
        <source>User who runs the servers</source>
        <translation>运行服务器的用户</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>DAS Setup does not set up or test Kerberos</source>
        <translation>DAS Setup 不会配置或测试 Kerberos</translation>
    </message>
    <message>
        <source>DAS is known to work with HBase 1.1.2 to 2.6</source>
        <translation>已知 DAS 可与 HBase 1.1.2 至 2.6 配合使用</translation>
    </message>
    <message>
        <source>DAS is known to work with Hadoop 2.6.0 to 3</source>
        <translation>已知 DAS 可与 Hadoop 2.6.0 至 3 配合使用</translation>
    </message>
    <message>
        <source>Every user can write to %1</source>
        <translation>所有用户都可以写入 %1</translation>
    </message>
    <message>
        <source>As the superuser of HDFS, give the folder to the user who runs the servers: %1</source>
        <translation>请以 HDFS 超级用户身份，将该文件夹交给运行服务器的用户：%1</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 is read-only, because it has no quorum</source>
        <translation>ZooKeeper 服务器 %1 因没有法定人数而处于只读状态</translation>
    </message>
    <message>
        <source>The time zone of the nodes&apos; hosts was not tried</source>
        <translation>未尝试节点所在主机的时区</translation>
    </message>
    <message>
        <source>The password has expired. Ask the database administrator for a new one</source>
        <translation>密码已过期。请向数据库管理员索取新密码</translation>
    </message>
    <message>
        <source>Check the service name or the SID. `lsnrctl services` lists them on the server</source>
        <translation>请检查服务名或 SID。在服务器上运行 `lsnrctl services` 可列出它们</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give the nodes a time zone with a current name</source>
        <translation>请在数据库服务器上安装 tzdata-legacy，或为节点指定使用现行名称的时区</translation>
    </message>
    <message>
        <source>These names lead to a loopback address on this computer: %1</source>
        <translation>这些名称在本机上指向环回地址：%1</translation>
    </message>
    <message>
        <source>A node on another host cannot reach a server that listens only there. Give that host its real address in its own /etc/hosts, and under Host names</source>
        <translation>其他主机上的节点无法访问只在该地址监听的服务器。请在该主机自己的 /etc/hosts 和“主机名”中填写其真实地址</translation>
    </message>
    <message>
        <source>These names come from the hosts file of this computer: %1</source>
        <translation>这些名称来自本机的 hosts 文件：%1</translation>
    </message>
    <message>
        <source>The nodes do not have that file, so the plan needs the addresses</source>
        <translation>节点没有该文件，因此方案中需要这些地址</translation>
    </message>
    <message>
        <source>The user may commit. The repository&apos;s hooks were not tried</source>
        <translation>该用户可以提交。未尝试仓库的钩子</translation>
    </message>
    <message>
        <source>Region server</source>
        <translation>Region 服务器</translation>
    </message>
    <message>
        <source>Restart all nodes together, before publishers connect</source>
        <translation>请在发布端连接之前一起重启所有节点</translation>
    </message>
    <message>
        <source>The events of %1 are not stored, because two nodes have created its table at the same time</source>
        <translation>%1 的事件未被存储，因为两个节点同时创建了它的表</translation>
    </message>
    <message>
        <source>Shows the change and its steps, and creates nothing</source>
        <translation>显示变更及其步骤，不创建任何内容</translation>
    </message>
    <message>
        <source>Adds the new rules now, and removes the old ones after the last step.</source>
        <translation>现在添加新规则，并在最后一步之后删除旧规则。</translation>
    </message>
    <message>
        <source>Stop sending, and let the publishers empty their queues.</source>
        <translation>停止发送，并让发布端清空队列。</translation>
    </message>
    <message>
        <source>The receivers get other addresses, so queued events would never arrive.</source>
        <translation>接收器将使用其他地址，因此队列中的事件永远无法送达。</translation>
    </message>
    <message>
        <source>The copy can take longer than those queues last.</source>
        <translation>复制所需的时间可能超出这些队列的承受范围。</translation>
    </message>
    <message>
        <source>Save the events and results</source>
        <translation>保存事件和结果</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh with the previous files of one node, as &quot;From one server to a cluster&quot; in the guide shows.</source>
        <translation>按照指南中“From one server to a cluster”的说明，用某个节点原来的文件运行 bin/analytics-backup.sh。</translation>
    </message>
    <message>
        <source>Restore the events and results</source>
        <translation>恢复事件和结果</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh again. Without that, the new store is empty.</source>
        <translation>再次运行 bin/analytics-backup.sh。否则新的存储是空的。</translation>
    </message>
    <message>
        <source>Resume sending.</source>
        <translation>恢复发送。</translation>
    </message>
    <message>
        <source>Copies all tables of %1 to %2.</source>
        <translation>将 %1 的所有表复制到 %2。</translation>
    </message>
    <message>
        <source>Without a copy, the nodes start with empty databases.</source>
        <translation>如果不复制，节点将以空数据库启动。</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password.</source>
        <translation>为节点的用户设置新密码。</translation>
    </message>
    <message>
        <source>Copies all tables of the cluster to the new HBase. Most begin with ANX or IDX.</source>
        <translation>将集群的所有表复制到新的 HBase。其中大多数以 ANX 或 IDX 开头。</translation>
    </message>
    <message>
        <source>Copies the folder /_data to the new HDFS.</source>
        <translation>将文件夹 /_data 复制到新的 HDFS。</translation>
    </message>
    <message>
        <source>Pause before the event ports close. Afterwards, enter the previous receiver URL.</source>
        <translation>在事件端口关闭前暂停。之后填回原来的接收器 URL。</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the previous password, while all nodes are stopped.</source>
        <translation>在所有节点停止期间，为节点的用户设回原来的密码。</translation>
    </message>
    <message>
        <source>Nothing is copied back</source>
        <translation>不会复制回任何内容</translation>
    </message>
    <message>
        <source>The old stores are untouched, and lack what was written since the change.</source>
        <translation>旧的存储保持不变，缺少变更之后写入的内容。</translation>
    </message>
    <message>
        <source>The server gets the new password in the pause.</source>
        <translation>服务器将在暂停期间获得新密码。</translation>
    </message>
    <message>
        <source>The bundles in this folder are for %1, and their nodes would refuse those for %2. Another version is a new cluster, so choose another folder</source>
        <translation>此文件夹中的节点包用于 %1，其节点会拒绝用于 %2 的节点包。其他版本属于新集群，请选择其他文件夹</translation>
    </message>
    <message>
        <source>To restart a running node, follow its das-setup-backup/UNDO.txt.</source>
        <translation>要重启运行中的节点，请按照其 das-setup-backup/UNDO.txt 操作。</translation>
    </message>
    <message>
        <source>%1 does not take the new password yet</source>
        <translation>%1 尚不接受新密码</translation>
    </message>
    <message>
        <source>Have it changed there only when all nodes have stopped.</source>
        <translation>请在所有节点停止后再在那里更改。</translation>
    </message>
    <message>
        <source>Copies the moved databases with %1, while all nodes are stopped.</source>
        <translation>在所有节点停止期间，用 %1 复制迁移的数据库。</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password, while all nodes are stopped. A running node would accept events and lose them.</source>
        <translation>在所有节点停止期间，为节点的用户设置新密码。运行中的节点会接受事件并将其丢失。</translation>
    </message>
    <message>
        <source>The old databases stay untouched. Their data is missing until somebody copies it.</source>
        <translation>旧数据库保持不变。在有人复制之前，其中的数据不会出现在新数据库中。</translation>
    </message>
    <message>
        <source>To name the change and its steps, pass any zip of the last set with --previous.</source>
        <translation>要列出更改及其步骤，请用 --previous 传入上一组中的任意一个 zip。</translation>
    </message>
    <message>
        <source>Any zip of the last set, if the output folder does not have that set</source>
        <translation>上一组中的任意一个 zip，用于输出文件夹中没有该组的情况</translation>
    </message>
    <message>
        <source>Why the change is made, such as a ticket. The history keeps it</source>
        <translation>更改的原因，例如工单。历史记录会保留它</translation>
    </message>
    <message>
        <source>--reason: use at most %1 characters</source>
        <translation>--reason：最多使用 %1 个字符</translation>
    </message>
    <message>
        <source>Set %1 in the plan, so that your colleagues do not take the cluster for a new one. The plan could not be saved: %2</source>
        <translation>请在方案中设置 %1，以免同事把该集群当作新集群。无法保存方案：%2</translation>
    </message>
    <message>
        <source>Node name</source>
        <translation>节点名称</translation>
    </message>
    <message>
        <source>All servers have stopped. The publishers queue their events until this is done:</source>
        <translation>所有服务器均已停止。在完成以下操作之前，发布端会将事件排队：</translation>
    </message>
    <message>
        <source>The nodes need the previous password again. Does the server have it now?</source>
        <translation>节点需要重新使用之前的密码。服务器现在是该密码吗？</translation>
    </message>
    <message>
        <source>waits for the password</source>
        <translation>正在等待密码</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the servers start anyway, and may fail.</source>
        <translation>完成了吗？否则服务器仍会启动，并可能失败。</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the nodes start with their previous files.</source>
        <translation>完成了吗？否则节点将使用之前的文件启动。</translation>
    </message>
    <message>
        <source>The new password was not set on its server</source>
        <translation>新密码未在其服务器上设置</translation>
    </message>
    <message>
        <source>Do not change the password on its server yet. The run waits for that when all servers have stopped.</source>
        <translation>请先不要在其服务器上更改密码。所有服务器停止后，运行会等待此操作。</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>已更改</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>整个集群</translation>
    </message>
    <message>
        <source>The last set of bundles was not known, so any setting may change.</source>
        <translation>上一组节点包未知，因此任何设置都可能更改。</translation>
    </message>
    <message>
        <source>%1.zip goes to the folder of %2, whose service keeps its name.</source>
        <translation>%1.zip 安装到 %2 的文件夹，其服务保留原名。</translation>
    </message>
    <message>
        <source>A node may ask for %1.</source>
        <translation>节点可能会要求 %1。</translation>
    </message>
    <message>
        <source>Find out what changes</source>
        <translation>查明更改内容</translation>
    </message>
    <message>
        <source>One administrator runs &quot;install --check&quot; with the new zip. If it names a password, a certificate, a database, an address or a port, these steps can lose events or data. Then create the bundles again, with a zip of the last set.</source>
        <translation>由一名管理员用新的 zip 运行 &quot;install --check&quot;。如果其中提到密码、证书、数据库、地址或端口，这些步骤可能丢失事件或数据。此时请用上一组中的一个 zip 重新创建节点包。</translation>
    </message>
    <message>
        <source>The pause begins.</source>
        <translation>暂停开始。</translation>
    </message>
    <message>
        <source>The pause ends.</source>
        <translation>暂停结束。</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>This is no node bundle. Choose one of the zips that the nodes last got</source>
        <translation>这不是节点包。请选择节点最近收到的一个 zip</translation>
    </message>
    <message>
        <source>This is a bundle of another cluster. Choose one of the zips that the nodes last got</source>
        <translation>这是另一个集群的节点包。请选择节点最近收到的一个 zip</translation>
    </message>
    <message>
        <source>This bundle fits no node of the plan. Choose that of another node</source>
        <translation>此节点包与方案中的任何节点都不符。请选择另一个节点的节点包</translation>
    </message>
    <message>
        <source>Running nodes lose events once their password changes on the server. Check the password. To change it in the pause, deploy on a terminal or in the window, and without a new node</source>
        <translation>一旦服务器上的密码更改，运行中的节点就会丢失事件。请检查密码。若要在暂停期间更改，请在终端或窗口中部署，且不要添加新节点</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>Until you answer, the script is on this computer: %1</source>
        <translation>在您回答之前，脚本位于本机：%1</translation>
    </message>
    <message>
        <source>waits for the copy</source>
        <translation>正在等待复制</translation>
    </message>
    <message>
        <source>Are the publishers paused?</source>
        <translation>发布端是否已暂停？</translation>
    </message>
    <message>
        <source>Before you confirm. %1</source>
        <translation>确认之前。%1</translation>
    </message>
    <message>
        <source>In the pause. %1</source>
        <translation>暂停期间。%1</translation>
    </message>
    <message>
        <source>The publishers are paused.</source>
        <translation>发布端已暂停。</translation>
    </message>
    <message>
        <source>A server that has run gets other databases, and shows only the events, users and dashboards that are copied there. The section &quot;Move a database&quot; of the guide has the steps.</source>
        <translation>已运行过的服务器将改用其他数据库，并且只显示复制过去的事件、用户和仪表板。步骤见指南的“Move a database”一节。</translation>
    </message>
    <message>
        <source>Switch to the other databases?</source>
        <translation>改用其他数据库吗？</translation>
    </message>
    <message>
        <source>Switch to the other databases</source>
        <translation>改用其他数据库</translation>
    </message>
    <message>
        <source>Gets the new password later</source>
        <translation>稍后获得新密码</translation>
    </message>
    <message>
        <source>--view: use roles or network</source>
        <translation>--view：请使用 roles 或 network</translation>
    </message>
    <message>
        <source>--out: this command cannot create a .%1 file. Use a name that ends in .svg or .html. The window can export PNG too</source>
        <translation>--out：此命令无法创建 .%1 文件。请使用以 .svg 或 .html 结尾的名称。窗口还可以导出 PNG</translation>
    </message>
    <message>
        <source>--previous: use a name that ends in .html for --out. Only that page shows a change</source>
        <translation>--previous：--out 的名称须以 .html 结尾。只有该页面会显示变更</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file, or exports a page for a review</source>
        <translation>将集群绘制为 SVG 文件，或导出供评审的页面</translation>
    </message>
    <message>
        <source>The page has both drawings, the connections, the failures of hosts, the protection, the open issues and the change. It needs no password, pack or key, and contains none.</source>
        <translation>该页面包含两幅图、连接、主机故障、防护、未解决的问题和变更。它不需要也不包含密码、产品包或密钥。</translation>
    </message>
    <message>
        <source>The file to create, whose name ends in .svg or .html</source>
        <translation>要创建的文件，名称以 .svg 或 .html 结尾</translation>
    </message>
    <message>
        <source>The drawing in an SVG file: roles or network</source>
        <translation>SVG 文件中的图：roles 或 network</translation>
    </message>
    <message>
        <source>Any zip of the last set, so that the page shows the change</source>
        <translation>上一组中的任一 zip，用于在页面中显示变更</translation>
    </message>
    <message>
        <source>Other addresses</source>
        <translation>其他地址</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>主机：%1</translation>
    </message>
    <message>
        <source>to all nodes</source>
        <translation>到所有节点</translation>
    </message>
    <message>
        <source>to the receivers</source>
        <translation>到接收器</translation>
    </message>
    <message>
        <source>Among the nodes, not encrypted</source>
        <translation>节点之间，未加密</translation>
    </message>
    <message>
        <source>Keep closed</source>
        <translation>保持关闭</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>encryption not known</source>
        <translation>加密情况未知</translation>
    </message>
    <message>
        <source>All nodes run on %1</source>
        <translation>所有节点都运行在 %1 上</translation>
    </message>
    <message>
        <source>That suits a trial. The whole cluster stops with this host.</source>
        <translation>这适合试用。该主机停止时整个集群都会停止。</translation>
    </message>
    <message>
        <source>For production, give each node its own host</source>
        <translation>用于生产时，请为每个节点分配单独的主机</translation>
    </message>
    <message>
        <source>%1 share one host</source>
        <translation>%1 共用一台主机</translation>
    </message>
    <message>
        <source>No other node has their role, so none can take over if %1 fails.</source>
        <translation>没有其他节点具有该角色，因此 %1 发生故障时无人接替。</translation>
    </message>
    <message>
        <source>Give %1 another host</source>
        <translation>为 %1 分配另一台主机</translation>
    </message>
    <message>
        <source>%1 is on the host of %2</source>
        <translation>%1 位于 %2 的主机上</translation>
    </message>
    <message>
        <source>If %1 fails, the other nodes lose this server too.</source>
        <translation>如果 %1 发生故障，其他节点也会失去此服务器。</translation>
    </message>
    <message>
        <source>Check the address, or give the server its own host</source>
        <translation>请检查地址，或为该服务器分配单独的主机</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address</source>
        <translation>%1 和 %2 的地址相同</translation>
    </message>
    <message>
        <source>If they are two hosts, the nodes never reach one of them. Otherwise both stop together.</source>
        <translation>如果是两台主机，节点永远无法访问其中一台。否则两者会同时停止。</translation>
    </message>
    <message>
        <source>Check the address of %1</source>
        <translation>请检查 %1 的地址</translation>
    </message>
    <message>
        <source>%1 has %2, and %3 has %4.</source>
        <translation>%1 为 %2，%3 为 %4。</translation>
    </message>
    <message>
        <source>Check both values</source>
        <translation>请检查这两个值</translation>
    </message>
    <message>
        <source>No event is received.</source>
        <translation>无法接收事件。</translation>
    </message>
    <message>
        <source>No event is stored or read.</source>
        <translation>无法存储或读取事件。</translation>
    </message>
    <message>
        <source>Searches do not work.</source>
        <translation>搜索不可用。</translation>
    </message>
    <message>
        <source>Searches can miss events, without an error.</source>
        <translation>搜索可能遗漏事件，且不报错。</translation>
    </message>
    <message>
        <source>Spark computes no summaries.</source>
        <translation>Spark 不再计算汇总。</translation>
    </message>
    <message>
        <source>Nobody can open the dashboards.</source>
        <translation>无法打开仪表板。</translation>
    </message>
    <message>
        <source>Nobody can sign in, and no node can start.</source>
        <translation>无法登录，节点也无法启动。</translation>
    </message>
    <message>
        <source>No summary is stored or shown.</source>
        <translation>无法存储或显示汇总。</translation>
    </message>
    <message>
        <source>Its databases are unavailable, and the nodes may fail to start.</source>
        <translation>其数据库不可用，节点可能无法启动。</translation>
    </message>
    <message>
        <source>HBase creates no table, and replaces no region server.</source>
        <translation>HBase 无法建表，也无法替换区域服务器。</translation>
    </message>
    <message>
        <source>HDFS opens no file, which soon stops the event store and the index.</source>
        <translation>HDFS 无法打开文件，事件存储和索引很快会停止。</translation>
    </message>
    <message>
        <source>Changed artifacts are not distributed.</source>
        <translation>更改的构件不会被分发。</translation>
    </message>
    <message>
        <source>Any host</source>
        <translation>任一主机</translation>
    </message>
    <message>
        <source>Any other host</source>
        <translation>任一其他主机</translation>
    </message>
    <message>
        <source>Its peers take over. Some events can be lost, or be missing from searches.</source>
        <translation>由其他主机接替。部分事件可能丢失或搜索不到。</translation>
    </message>
    <message>
        <source>The nodes keep their key</source>
        <translation>节点保留其密钥</translation>
    </message>
    <message>
        <source>The plan does not show which key that is.</source>
        <translation>方案未显示是哪个密钥。</translation>
    </message>
    <message>
        <source>WSO2&apos;s published key</source>
        <translation>WSO2 公开的密钥</translation>
    </message>
    <message>
        <source>Anyone can pose as a node.</source>
        <translation>任何人都能冒充节点。</translation>
    </message>
    <message>
        <source>Create an own key</source>
        <translation>创建自有密钥</translation>
    </message>
    <message>
        <source>Own key</source>
        <translation>自有密钥</translation>
    </message>
    <message>
        <source>Its expiry is not known without the keystore.</source>
        <translation>没有密钥库，无法得知其到期时间。</translation>
    </message>
    <message>
        <source>It is still to be created, so its expiry is not known.</source>
        <translation>尚未创建，因此到期时间未知。</translation>
    </message>
    <message>
        <source>Its certificate ends on %1.</source>
        <translation>其证书于 %1 到期。</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>续期证书</translation>
    </message>
    <message>
        <source>Own administrator&apos;s password</source>
        <translation>自有管理员密码</translation>
    </message>
    <message>
        <source>The nodes keep their administrator&apos;s password</source>
        <translation>节点保留其管理员密码</translation>
    </message>
    <message>
        <source>The plan does not show whether it is WSO2&apos;s.</source>
        <translation>方案未显示它是否为 WSO2 的默认密码。</translation>
    </message>
    <message>
        <source>The administrator&apos;s password is &quot;admin&quot;</source>
        <translation>管理员密码是“admin”</translation>
    </message>
    <message>
        <source>Use an own password</source>
        <translation>使用自有密码</translation>
    </message>
    <message>
        <source>%1 is not encrypted</source>
        <translation>%1 未加密</translation>
    </message>
    <message>
        <source>%1 may be unencrypted</source>
        <translation>%1 可能未加密</translation>
    </message>
    <message>
        <source>Enter an HTTPS URL</source>
        <translation>输入 HTTPS URL</translation>
    </message>
    <message>
        <source>Events are not encrypted</source>
        <translation>事件未加密</translation>
    </message>
    <message>
        <source>Only the publishers&apos; sign-in is.</source>
        <translation>只有发布端的登录是加密的。</translation>
    </message>
    <message>
        <source>Unused ports are open</source>
        <translation>未使用的端口处于开放状态</translation>
    </message>
    <message>
        <source>A firewall must keep them closed.</source>
        <translation>必须由防火墙将其关闭。</translation>
    </message>
    <message>
        <source>Review the safe values</source>
        <translation>查看安全值</translation>
    </message>
    <message>
        <source>Traffic among the nodes is not encrypted</source>
        <translation>节点之间的流量未加密</translation>
    </message>
    <message>
        <source>The plan sets no cluster password.</source>
        <translation>方案未设置集群密码。</translation>
    </message>
    <message>
        <source>Zips and backups have those files too. The sender has the passwords in a keyring or a secrets file.</source>
        <translation>zip 和备份中也有这些文件。发送者的密码保存在密钥环或密码文件中。</translation>
    </message>
    <message>
        <source>The nodes have Secure Vault</source>
        <translation>节点使用 Secure Vault</translation>
    </message>
    <message>
        <source>A password that is not in it is plain text in their files.</source>
        <translation>不在其中的密码以明文保存在节点的文件中。</translation>
    </message>
    <message>
        <source>Passwords are plain text in the files of each node</source>
        <translation>密码以明文保存在每个节点的文件中</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>已加密</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>未加密</translation>
    </message>
    <message>
        <source>to the dashboards through %1:%2</source>
        <translation>经由 %1:%2 到仪表板</translation>
    </message>
    <message>
        <source>An arrow points from the side that connects.</source>
        <translation>箭头从发起连接的一方指出。</translation>
    </message>
    <message>
        <source>%1 and %2 seem to have swapped a value</source>
        <translation>%1 和 %2 的某个值似乎填反了</translation>
    </message>
    <message>
        <source>Spark stops if all its masters happen to run here.</source>
        <translation>如果 Spark 的所有主节点恰好都在此处，Spark 将停止。</translation>
    </message>
    <message>
        <source>The plan lacks the hosts of some servers.</source>
        <translation>方案中缺少部分服务器的主机。</translation>
    </message>
    <message>
        <source>The plan does not show whether the database hosts replicate.</source>
        <translation>方案未显示数据库主机之间是否复制。</translation>
    </message>
    <message>
        <source>Its server or its driver decides that.</source>
        <translation>这取决于其服务器或驱动程序。</translation>
    </message>
    <message>
        <source>Hazelcast and Spark ask for a password, but the HA mode has none.</source>
        <translation>Hazelcast 和 Spark 需要密码，但 HA 模式没有密码。</translation>
    </message>
    <message>
        <source>The copy of the data was not confirmed</source>
        <translation>数据复制未得到确认</translation>
    </message>
    <message>
        <source>Enter your own addresses in that plan.</source>
        <translation>请在该方案中填入您自己的地址。</translation>
    </message>
    <message>
        <source>--like: add --name with the name of the new cluster</source>
        <translation>--like：请添加 --name 并给出新集群的名称</translation>
    </message>
    <message>
        <source>--name: choose another name, because both clusters would have %1</source>
        <translation>--name：请选择其他名称，否则两个集群都会使用 %1</translation>
    </message>
    <message>
        <source>Enter the ip of each node in the new plan. Its first bundles or deployment create its own passwords and key.</source>
        <translation>请在新方案中填入每个节点的 ip。首次生成节点包或部署时会创建它自己的密码和密钥。</translation>
    </message>
    <message>
        <source>Keeps the product, the roles, the services and the tuning of this plan, for a second cluster that shares no data or secret with it</source>
        <translation>沿用此方案的产品、角色、服务和调优设置，用于不与其共享任何数据或机密的第二个集群</translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Ask whoever has created it, and use --secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option --like of the command sample</source>
        <translation>缺少 %1，而集群已经有一个。请询问创建者，并使用 --secrets FILE 或 %3，或者恢复 %2。如果是新集群，请用 sample 命令的 --like 选项生成其方案</translation>
    </message>
    <message>
        <source>No bundle carries these files, which were added to the unpacked product pack or edited there: %1. Give them to the nodes&apos; administrators yourself.</source>
        <translation>这些文件是在解压后的产品包中添加或编辑的，任何节点包都不包含它们：%1。请自行交给各节点的管理员。</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the database %2 too</source>
        <translation>另一个集群 %1 也使用数据库 %2</translation>
    </message>
    <message>
        <source>Each cluster would read and change the data of the other.</source>
        <translation>两个集群会互相读取和修改对方的数据。</translation>
    </message>
    <message>
        <source>Enter another name for this database</source>
        <translation>请为此数据库输入其他名称</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the user database %2 too</source>
        <translation>另一个集群 %1 也使用用户数据库 %2</translation>
    </message>
    <message>
        <source>Both clusters have the same users, and the administrator password of the one that starts first.</source>
        <translation>两个集群的用户相同，管理员密码以先启动的集群为准。</translation>
    </message>
    <message>
        <source>Unless you intend that, enter another name for this database</source>
        <translation>如非有意为之，请为此数据库输入其他名称</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the HBase of %2 too</source>
        <translation>另一个集群 %1 也使用 %2 的 HBase</translation>
    </message>
    <message>
        <source>The names of the tables are fixed, so the events of both clusters would mix.</source>
        <translation>表名是固定的，因此两个集群的事件会混在一起。</translation>
    </message>
    <message>
        <source>Enter another HBase, or store the events in a database</source>
        <translation>请输入其他 HBase，或将事件存储在数据库中</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the file system %2 too</source>
        <translation>另一个集群 %1 也使用文件系统 %2</translation>
    </message>
    <message>
        <source>Both clusters would write their search index into the same folder.</source>
        <translation>两个集群会把搜索索引写入同一个文件夹。</translation>
    </message>
    <message>
        <source>Enter another HDFS, or store the events in a database</source>
        <translation>请输入其他 HDFS，或将事件存储在数据库中</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the Subversion folder %2 too</source>
        <translation>另一个集群 %1 也使用 Subversion 文件夹 %2</translation>
    </message>
    <message>
        <source>Each cluster would run the artifacts of the other.</source>
        <translation>两个集群会互相运行对方的构件。</translation>
    </message>
    <message>
        <source>Enter another folder of the repository</source>
        <translation>请输入仓库中的其他文件夹</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the domain %2 too</source>
        <translation>另一个集群 %1 也使用域 %2</translation>
    </message>
    <message>
        <source>The nodes and the bundles of the two clusters could be taken for each other.</source>
        <translation>两个集群的节点和节点包可能被混淆。</translation>
    </message>
    <message>
        <source>Enter another cluster domain</source>
        <translation>请输入其他集群域</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the keystore %2 too</source>
        <translation>另一个集群 %1 也使用密钥库 %2</translation>
    </message>
    <message>
        <source>Whoever has a node of one cluster could impersonate the other.</source>
        <translation>持有其中一个集群节点的人可以冒充另一个集群。</translation>
    </message>
    <message>
        <source>Click New key pair on the Security page, or set security/keystore to &quot;new&quot;</source>
        <translation>请在“安全”页面点击“新建密钥对”，或将 security/keystore 设为 &quot;new&quot;</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the folder %2 too</source>
        <translation>另一个集群 %1 也使用文件夹 %2</translation>
    </message>
    <message>
        <source>A deployment would replace that node of the other cluster.</source>
        <translation>部署会替换另一个集群的该节点。</translation>
    </message>
    <message>
        <source>Enter another address or another folder</source>
        <translation>请输入其他地址或其他文件夹</translation>
    </message>
    <message>
        <source>The other plan is %1.</source>
        <translation>另一个方案是 %1。</translation>
    </message>
    <message>
        <source>One HBase cannot keep the events of two clusters apart. Enter another HBase as the event store, or store the events in a database.</source>
        <translation>一个 HBase 无法区分两个集群的事件。请输入其他 HBase 作为事件存储，或将事件存储在数据库中。</translation>
    </message>
    <message>
        <source>The plan is saved in its new place. Delete this file yourself, because it could not be removed: %1</source>
        <translation>方案已保存到新位置。此文件无法删除，请自行删除：%1</translation>
    </message>
    <message>
        <source>The cluster of %1 has this keystore too, so it was not changed</source>
        <translation>%1 的集群也使用此密钥库，因此未作更改</translation>
    </message>
    <message>
        <source>If this plan is a copy for a new cluster, delete it instead, because it also keeps the other one&apos;s passwords. Then click New cluster like this one, or use the option --like of the command sample</source>
        <translation>如果此方案是用于新集群的副本，请改为删除它，因为它还会沿用另一个集群的密码。然后点击“新建类似集群”，或使用 sample 命令的 --like 选项</translation>
    </message>
    <message>
        <source>The cluster gets its first key pair, and the generated passwords that it lacks.</source>
        <translation>集群将获得其第一个密钥对，以及尚缺的自动生成密码。</translation>
    </message>
    <message>
        <source>restarts to join the group of indexers</source>
        <translation>将重启以加入索引器组</translation>
    </message>
    <message>
        <source>The server runs, but has failed to join the group of indexers</source>
        <translation>服务器在运行，但未能加入索引器组</translation>
    </message>
    <message>
        <source>Searches through this node find nothing, and the events that it stores are not indexed</source>
        <translation>通过此节点搜索找不到任何结果，且它存储的事件不会被索引</translation>
    </message>
</context>
<context>
    <name>das::AccessPanel</name>
    <message>
        <source>Host check</source>
        <translation>主机检查</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>取自您的 SSH 配置</translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation>目录所有者</translation>
    </message>
    <message>
        <source>Chec&amp;k hosts</source>
        <translation>检查主机(&amp;K)</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>Checked at %1</source>
        <translation>检查于 %1</translation>
    </message>
    <message>
        <source>Deploy over SSH</source>
        <translation>通过 SSH 部署</translation>
    </message>
</context>
<context>
    <name>das::AddressView</name>
    <message>
        <source>Addresses</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>登录节点(&amp;I)</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>更改 SSH 设置(&amp;H)</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Folder for the bundles</source>
        <translation>存放节点包的目录</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>节点包(&amp;L)</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>节点包未创建</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>正在创建节点包 %1/%2：%3</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>创建 %n 个节点包(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品包</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation>尚无法创建节点包</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>请选择目录</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>请输入目录的完整路径</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation>是否替换并非由此方案创建的文件？</translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation>%1 中已有此类文件。若要原样保留，请选择其他目录。</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>被替换的文件会保留，并在文件名末尾加上 ~。</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation>替换文件(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>文件创建在本机的此位置，不会复制到节点。</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>已停止。未创建任何内容</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>目录未更改。</translation>
    </message>
    <message>
        <source>One zip for each administrator.</source>
        <translation>每位管理员一个 zip。</translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>为 %1 创建 %n 个节点包？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>将替换 %1 创建的 %n 个节点包</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n 个节点包已可交付</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>为 %2 创建包含 %1的 %n 个节点包？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n 处更改</numerusform>
        </translation>
    </message>
    <message>
        <source>The bundles replace a password or the key</source>
        <translation>节点包将替换密码或密钥</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>仍然创建 %n 个节点包(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>请选择其他文件夹</translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>包含 %1的 %n 个节点包</numerusform>
        </translation>
    </message>
    <message>
        <source>The folder contains the bundles of another plan</source>
        <translation>该目录包含另一个方案的节点包</translation>
    </message>
    <message>
        <source>In %1. They contain passwords, so send them over a secure channel.</source>
        <translation>位于 %1。其中包含密码，请通过安全渠道发送。</translation>
    </message>
</context>
<context>
    <name>das::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Discard this change</source>
        <translation>放弃此更改</translation>
    </message>
    <message>
        <source>return to the deployed value</source>
        <translation>恢复为已部署的值</translation>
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
    <message>
        <source>JDBC URL</source>
        <translation>JDBC URL</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>查找节点、文件或值</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>筛选树形列表。按 Enter 转到树形列表，按 Esc 清除筛选。</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>分组方式</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>按节点或文件对更改分组。</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>按节点分组</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>按文件分组</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>离开此页面后，密码会重新隐藏。</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>上一处更改（Shift+F8）</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>下一处更改（F8）</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>复制此文件中的更改</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>文件中的更改</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>在 %1 上</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>将添加此文件。它不是文本文件：%1。</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>将替换此文件。它不是文本文件。</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>第 %1 处更改，共 %2 处</translation>
    </message>
    <message>
        <source>This file is moved into the backup.</source>
        <translation>此文件将移入备份。</translation>
    </message>
    <message>
        <source>Show passw&amp;ords</source>
        <translation>显示密码(&amp;V)</translation>
    </message>
    <message>
        <source>This file is copied from %1 without a change.</source>
        <translation>此文件原样复制自 %1。</translation>
    </message>
</context>
<context>
    <name>das::CheckList</name>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>错误：%1</translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>%n 台主机未就绪</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>%n 台主机有警告</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>Only a deployment over SSH needs the settings under &quot;Deploy over SSH&quot;. Check hosts signs in and checks Java, folders, ports and connections. It changes nothing.</source>
        <translation>只有通过 SSH 部署才需要“通过 SSH 部署”下的设置。“检查主机”会登录并检查 Java、目录、端口和连接，不会更改任何内容。</translation>
    </message>
</context>
<context>
    <name>das::ChipRow</name>
    <message>
        <source>Cannot open %1</source>
        <translation>无法打开 %1</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation>正在准备密钥对...</translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation>密钥对未创建：%1</translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation>请保存方案，以便在其所在目录创建密钥对</translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation>请补全节点信息，以便创建密钥对</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>更改密钥库</translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation>节点的实时状态。</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1/%2 运行中</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation>“发送测试事件”会向每个接收器发送一个事件，再从事件存储和索引中读回。箭头显示事件到达了哪一步。</translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation>发送测试事件(&amp;T)</translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation>打开仪表板(&amp;D)</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>请先输入每个节点的地址和目录。</translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation>正在检查节点...</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>启动中</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>重启中</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>停止中</translation>
    </message>
    <message>
        <source>A start is in progress.</source>
        <translation>正在启动。</translation>
    </message>
    <message>
        <source>A stop is in progress.</source>
        <translation>正在停止。</translation>
    </message>
    <message>
        <source>A restart is in progress.</source>
        <translation>正在重启。</translation>
    </message>
    <message>
        <source>No servers</source>
        <translation>无服务器</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>未观测</translation>
    </message>
    <message>
        <source>Start &amp;and stop</source>
        <translation>启动和停止(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>全部启动(&amp;S)</translation>
    </message>
    <message>
        <source>St&amp;op all...</source>
        <translation>全部停止(&amp;O)...</translation>
    </message>
    <message>
        <source>With a product pack from WSO2, this page shows whether the cluster works.</source>
        <translation>使用 WSO2 的产品包时，此页面会显示集群是否正常运行。</translation>
    </message>
    <message>
        <source>Checking changes nothing on the nodes.</source>
        <translation>检查不会对节点做任何更改。</translation>
    </message>
    <message>
        <source>Checked at %1.</source>
        <translation>检查于 %1。</translation>
    </message>
    <message>
        <source>Cancel after this step</source>
        <translation>此步骤后取消</translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Nodes page, and changes nothing.</source>
        <translation>此页面打开时，DAS Setup 每隔几秒查询各节点的状态。它使用“节点”页面的 SSH 设置，不做任何更改。</translation>
    </message>
    <message>
        <source>Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation>用鼠标或方向键选择节点，可查看其问题、阅读其日志或启动它。F8 选择下一个有问题的节点。</translation>
    </message>
    <message>
        <source>The events are being indexed again.</source>
        <translation>正在重新索引事件。</translation>
    </message>
    <message>
        <source>&amp;Restart all...</source>
        <translation>全部重启(&amp;R)...</translation>
    </message>
    <message>
        <source>Restart one server at a &amp;time...</source>
        <translation>逐台重启服务器(&amp;T)...</translation>
    </message>
    <message>
        <source>These addresses are from the plan. Sign in over SSH to see whether the cluster works.</source>
        <translation>这些地址来自方案。请通过 SSH 登录以查看集群是否正常工作。</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and the nodes may have other settings.</source>
        <translation>拓扑图显示的是方案，节点的设置可能与之不同。</translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>Details</source>
        <translation>详细信息</translation>
    </message>
    <message>
        <source>%1 (%2): %3</source>
        <translation>%1（%2）：%3</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>启动(&amp;S)</translation>
    </message>
    <message>
        <source>Re&amp;start...</source>
        <translation>重启(&amp;S)...</translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation>显示日志(&amp;L)</translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation>正在发送测试事件...</translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation>%1 的测试事件：%2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>显示整个集群</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>St&amp;op...</source>
        <translation>停止(&amp;O)...</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>登录节点(&amp;I)</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>更改 SSH 设置(&amp;H)</translation>
    </message>
    <message>
        <source>I&amp;ndex again</source>
        <translation>重新索引(&amp;N)</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss.</source>
        <translation>重新索引搜索可能遗漏的事件。</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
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
        <source>Copied: %1</source>
        <translation>已复制：%1</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Stopped at %1</source>
        <translation>已于 %1 停止</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>已于 %1 测试</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1（另有 %n 个）</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>转到字段</translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>复制设置</translation>
    </message>
    <message>
        <source>The test changes nothing on the server.</source>
        <translation>测试不会更改服务器上的任何内容。</translation>
    </message>
    <message>
        <source>Enter the server to test the connection.</source>
        <translation>请输入服务器以测试连接。</translation>
    </message>
    <message>
        <source>The values have changed since the last test.</source>
        <translation>自上次测试以来，这些值已更改。</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>登录(&amp;I)</translation>
    </message>
    <message>
        <source>Create tables</source>
        <translation>创建表</translation>
    </message>
    <message>
        <source>Found, and entered in the plan</source>
        <translation>已找到并填入方案</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Found by the test</source>
        <translation>测试已找到</translation>
    </message>
</context>
<context>
    <name>das::ConsequencesView</name>
    <message>
        <source>All servers stop, and then start in this order.</source>
        <translation>所有服务器先停止，再按此顺序启动。</translation>
    </message>
    <message>
        <source>The servers start in this order.</source>
        <translation>服务器按此顺序启动。</translation>
    </message>
    <message>
        <source>The nodes change one at a time, in this order. If one does not join again, it gets its old files back and the deployment stops.</source>
        <translation>节点按此顺序逐个更改。如果某个节点未能重新加入，将还原其旧文件并停止部署。</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>将执行的操作</translation>
    </message>
    <message>
        <source>What will have to be done</source>
        <translation>届时需要做什么</translation>
    </message>
</context>
<context>
    <name>das::CostView</name>
    <message>
        <source>The whole cluster pauses</source>
        <translation>整个集群将暂停</translation>
    </message>
    <message>
        <source>No server restarts</source>
        <translation>没有服务器需要重启</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>重启：%1</translation>
    </message>
    <message>
        <source>Other costs are not known</source>
        <translation>其他代价未知</translation>
    </message>
    <message>
        <source>The publishers must pause</source>
        <translation>发布端必须暂停</translation>
    </message>
    <message>
        <source>Data must be copied</source>
        <translation>必须复制数据</translation>
    </message>
    <message>
        <source>The publishers need the new certificate</source>
        <translation>发布端需要新证书</translation>
    </message>
    <message>
        <source>The firewall&apos;s rules change</source>
        <translation>防火墙规则将更改</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>代价</translation>
    </message>
    <message>
        <source>Reason or ticket</source>
        <translation>原因或工单</translation>
    </message>
    <message>
        <source>History and the runbook keep this text.</source>
        <translation>历史记录和操作手册会保留此文本。</translation>
    </message>
</context>
<context>
    <name>das::DatabaseCreation</name>
    <message>
        <source>Creating the databases...</source>
        <translation>正在创建数据库...</translation>
    </message>
    <message>
        <source>Creating the tables of %1...</source>
        <translation>正在创建 %1 的表...</translation>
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
        <translation>JDBC URL 中的数据库名称。请为每种用途使用单独的数据库。</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>各节点上的 H2 文件</translation>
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
        <translation>数据库所在的服务器。按 Alt+Down 选择。</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>数据库用户。在 Oracle 中，它就是包含这些表的 schema。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>此用户的密码。留空则使用上方的密码。密码不会保存在方案中。</translation>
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
        <source>one per node</source>
        <translation>每个节点一个</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>移动数据库</translation>
    </message>
    <message>
        <source>Needs no setup</source>
        <translation>无需设置</translation>
    </message>
    <message>
        <source>Local registry of each node</source>
        <translation>每个节点的本地注册表</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>The schema with the tables, on PostgreSQL. Leave it empty for the default.</source>
        <translation>PostgreSQL 中存放表的模式。留空则使用默认值。</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The complete JDBC URL of this database. Leave it empty to use the connection.</source>
        <translation>此数据库的完整 JDBC URL。留空则使用连接。</translation>
    </message>
    <message>
        <source>change of a database</source>
        <translation>更改数据库</translation>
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
        <translation>移除连接(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>其数据库将移到第一个连接</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>添加连接(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>用于另一台服务器上的数据库</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>每个数据库使用单独的用户(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>每个数据库都有自己的用户。未填密码的行使用上方的密码。</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>使用单独的数据库用户</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>所有数据库共用一个用户</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>显示 SQL(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>用于创建数据库的 SQL</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>在 Oracle 中，每个数据库就是一个用户（schema）</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>新建连接</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>移除连接</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>已创建 %n 个数据库。</numerusform>
        </translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation>每个节点都有自己的注册表数据库，例如 %1。可在“节点”页面更改名称。</translation>
    </message>
    <message>
        <source>The server that all nodes share.</source>
        <translation>所有节点共用的服务器。</translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>%n 个数据库</numerusform>
        </translation>
    </message>
    <message>
        <source>The databases are not complete</source>
        <translation>数据库不完整</translation>
    </message>
    <message>
        <source>Create the tables with %1 from the bundles.</source>
        <translation>请使用节点包中的 %1 创建表。</translation>
    </message>
    <message>
        <source>Hide tabl&amp;e</source>
        <translation>隐藏表格(&amp;E)</translation>
    </message>
    <message>
        <source>Show tabl&amp;e</source>
        <translation>显示表格(&amp;E)</translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>已存在 %n 个数据库</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>创建 %n 个数据库(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create tables</source>
        <translation>创建表(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Create databases</source>
        <translation>创建数据库(&amp;C)</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, or paste its JDBC URL into any field. The connection is tested when you leave a field, and the test changes nothing. A changed address gets the password only when you click &quot;Sign in&quot;.

&quot;Create&quot; adds the missing databases and their tables, and changes nothing else.

If the databases are on several servers, add connections under &quot;More options&quot;.</source>
        <translation>大多数集群只需要一台数据库服务器。请输入其主机、用户和密码。离开字段时会测试连接，测试不会更改任何内容。地址更改后，只有点击“登录”才会向其发送密码。 也可以将 JDBC URL 粘贴到任意字段。

“创建”会添加缺少的数据库及其表，不会更改其他内容。

如果数据库位于多台服务器上，请在“更多选项”下添加连接。</translation>
    </message>
    <message>
        <source>Hide the local registries</source>
        <translation>隐藏本地注册表</translation>
    </message>
    <message>
        <source>Delete the local registries</source>
        <translation>删除本地注册表</translation>
    </message>
</context>
<context>
    <name>das::DeployMethodChooser</name>
    <message>
        <source>Way to deploy</source>
        <translation>部署方式</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>正在部署</translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation>正在比较文件...</translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation>生成的密码未保存，因此未进行部署</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>将更改 %n 个文件</numerusform>
        </translation>
    </message>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation>查看下次部署将更改的内容。</translation>
    </message>
    <message>
        <source>Show &amp;cluster</source>
        <translation>显示集群(&amp;C)</translation>
    </message>
    <message>
        <source>Fix this first: %1</source>
        <translation>请先解决此问题：%1</translation>
    </message>
    <message>
        <source>The changed files show every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search.</source>
        <translation>更改的文件会显示将更改的每一行及其原因。按 F8 转到下一处更改，按 Shift+F8 转到上一处，按 Ctrl+F 搜索。</translation>
    </message>
    <message>
        <source>Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can stop and resume at any time.</source>
        <translation>通过 SSH 部署时，DAS Setup 要么配置全部节点，要么都不配置，并按顺序启动。您可以随时停止和继续。</translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. Either all nodes change or none.</source>
        <translation>选择“写入 DAS_HOME 文件夹”时，DAS Setup 直接在本机上写入，并保留备份。要么所有节点都更改，要么都不更改。</translation>
    </message>
    <message>
        <source>A node bundle is a zip with the changed files and the instructions for its node. Bundles contain passwords, so only you can read them.</source>
        <translation>节点包是一个 zip，内含已更改的文件和该节点的操作说明。节点包包含密码，因此只有您能读取。</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>打开目录(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>重新检查(&amp;K)</translation>
    </message>
    <message>
        <source>&quot;Is this intended?&quot; lists values that differ from those of the other nodes. They do not prevent a deployment. Click one to go to its field.</source>
        <translation>“这是有意的吗？”列出与其他节点不同的值。它们不会阻止部署。点击某个值可转到其字段。</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Double-click a card to change its values, and click a range of nodes to unfold it.</source>
        <translation>拓扑图显示计划，箭头表示事件的流向。双击卡片可更改其值，点击节点范围可将其展开。</translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>文件已写入，但仍有 %n 个错误</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo in progress</source>
        <translation>正在撤销</translation>
    </message>
    <message>
        <source>&amp;Show history</source>
        <translation>显示历史记录(&amp;Y)</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>上次部署：%1.</translation>
    </message>
    <message>
        <source>Review this again before you deploy</source>
        <translation>部署前请重新审阅</translation>
    </message>
    <message>
        <source>The deployment has found something that the review did not show, and waits for you.</source>
        <translation>部署发现了审阅中未显示的情况，正在等待您处理。</translation>
    </message>
    <message>
        <source>The tab &quot;Missing&quot; lists what this computer lacks, such as passwords and jars.</source>
        <translation>“缺少”选项卡列出本机缺少的内容，例如密码和 jar。</translation>
    </message>
    <message>
        <source>The panel has a line for each test result and issue, which leads to its cause. Testing changes nothing.</source>
        <translation>面板中每个测试结果和问题各占一行，可由此转到其原因。测试不会更改任何内容。</translation>
    </message>
    <message>
        <source>Nothing was started, because the review has changed. Check it, and click the button again.</source>
        <translation>未开始任何操作，因为审阅内容已变化。请检查后再次点击该按钮。</translation>
    </message>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>本机缺少节点所需的 %n 项内容。</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start until each administrator has added the database driver.</source>
        <translation>在每位管理员添加数据库驱动之前，服务器无法启动。</translation>
    </message>
    <message>
        <source>Continue without the database driver?</source>
        <translation>在缺少数据库驱动的情况下继续？</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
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
    <name>das::DeployRisks</name>
    <message>
        <source>Select &quot;%1&quot; to continue</source>
        <translation>请选中“%1”以继续</translation>
    </message>
    <message>
        <source>The summary names the nodes and files.</source>
        <translation>摘要列出了节点和文件。</translation>
    </message>
    <message>
        <source>Your consent is needed</source>
        <translation>需要您的同意</translation>
    </message>
</context>
<context>
    <name>das::DeployRun</name>
    <message>
        <source>%1 of %2</source>
        <translation>%2 的 %1</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>即使停止，也不会留下不完整的文件。</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation>打开操作手册(&amp;R)</translation>
    </message>
    <message>
        <source>Compared with the nodes at %1.</source>
        <translation>已于 %1 与节点比较。</translation>
    </message>
    <message>
        <source>Undo the change on each node</source>
        <translation>在每个节点上撤销更改</translation>
    </message>
    <message>
        <source>UPDATE.txt has the command under &quot;TO TAKE THE CHANGE BACK&quot;. The nodes then restart as they did for the change.</source>
        <translation>命令见 UPDATE.txt 中的“TO TAKE THE CHANGE BACK”。随后节点按与更改时相同的方式重启。</translation>
    </message>
    <message>
        <source>Restore the values in the plan</source>
        <translation>还原方案中的值</translation>
    </message>
    <message>
        <source>Otherwise the next deployment brings the change back.</source>
        <translation>否则下次部署会再次带来此更改。</translation>
    </message>
    <message>
        <source>The nodes are not installed yet</source>
        <translation>节点尚未安装</translation>
    </message>
    <message>
        <source>How to take this change back</source>
        <translation>如何撤销此更改</translation>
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
        <translation>当前步骤会自行完成，这可能需要几分钟。之后重新部署即可继续。</translation>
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
        <translation>通过 Subversion（SVN）仓库，使已部署的工件在所有节点上保持同步。</translation>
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
        <translation>SVN，由 %1 提交</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>请在一个节点上部署工件。该节点会将工件提交到 Subversion，其他节点每分钟检出一次。密码不会保存在方案中，但可以保存到密钥环。</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>一个节点提交，其他节点每分钟更新一次。</translation>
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
        <translation>请在此节点上部署工件。它通常是接收器。</translation>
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
        <translation>Java 归档文件 (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>添加 SVN 客户端库</translation>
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
        <translation>SVNKit 和 Trilead（jar 文件）。产品包不含这些库。</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation>最简单的选项。您需要在每个节点上部署每个工件。</translation>
    </message>
    <message>
        <source>Tenant folders, client libraries</source>
        <translation>租户文件夹、客户端库</translation>
    </message>
    <message>
        <source>change of the SVN client libraries</source>
        <translation>更改 SVN 客户端库</translation>
    </message>
    <message>
        <source>repository</source>
        <translation>仓库</translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message>
        <source>Is this intended?</source>
        <translation>这是有意的吗？</translation>
    </message>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>拓扑图还标记了 %n 个值。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>集群拓扑图</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation>使用方向键选择节点或服务。</translation>
    </message>
    <message>
        <source>Fold equal nodes (Backspace)</source>
        <translation>折叠相同的节点 (Backspace)</translation>
    </message>
    <message>
        <source>Zoom out (-)</source>
        <translation>缩小 (-)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>放大 (+)</translation>
    </message>
    <message>
        <source>Fill the window (F11)</source>
        <translation>填满窗口 (F11)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭 (Esc)</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>是否在关闭前保存对 %1 的更改？</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>关闭且不保存(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>继续编辑(&amp;K)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>用户指南</translation>
    </message>
    <message>
        <source>Cannot open the page</source>
        <translation>无法打开页面</translation>
    </message>
    <message>
        <source>The file no longer exists</source>
        <translation>文件已不存在</translation>
    </message>
    <message>
        <source>Open this file in a browser yourself</source>
        <translation>请自行在浏览器中打开此文件</translation>
    </message>
    <message>
        <source>If something has failed, send the newest log in this folder:</source>
        <translation>如果出现故障，请发送此文件夹中最新的日志：</translation>
    </message>
    <message>
        <source>Move %1 to another file?</source>
        <translation>将 %1 移动到其他文件？</translation>
    </message>
    <message>
        <source>It stays the same cluster, and takes its passwords along. The old file is removed, and its keystore and bundles stay where they are. A second cluster needs its own databases and secrets.</source>
        <translation>它仍是同一个集群，密码会随之移动。旧文件将被删除，密钥库和节点包保留在原处。第二个集群需要自己的数据库和机密。</translation>
    </message>
    <message>
        <source>&amp;Move...</source>
        <translation>移动(&amp;M)...</translation>
    </message>
    <message>
        <source>&amp;New cluster like this one</source>
        <translation>新建类似集群(&amp;N)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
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
        <translation>集群存储事件的位置。</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase，%n 个 ZooKeeper</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase，索引文件存于 HDFS(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>适用于大量事件。需要运行中的 Hadoop 集群。</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>使用“数据库”页面中的服务器。</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>更改事件存储</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>事件量大时请使用 HBase。它需要一个运行中的 Hadoop 集群，且每个节点都能解析其主机名。用于测试或事件较少时，%1 即可满足需要。</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>所有节点共用。服务器在首次启动时创建其中的表。</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Hadoop 主机存放 HDFS 数据的目录。</translation>
    </message>
    <message>
        <source>optional: host:port, host:port</source>
        <translation>可选：主机:端口, 主机:端口</translation>
    </message>
    <message>
        <source>Forever</source>
        <translation>永久</translation>
    </message>
    <message>
        <source>Older events and Spark results are permanently deleted every day.</source>
        <translation>每天都会永久删除更早的事件和 Spark 结果。</translation>
    </message>
    <message>
        <source>Drop or paste Hadoop&apos;s files</source>
        <translation>拖放或粘贴 Hadoop 的文件</translation>
    </message>
    <message>
        <source>hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip</source>
        <translation>hbase-site.xml、core-site.xml 和 hdfs-site.xml，或它们的 zip</translation>
    </message>
    <message>
        <source>Choose Hadoop&apos;s files</source>
        <translation>选择 Hadoop 的文件</translation>
    </message>
    <message>
        <source>Site files and their archives (*.xml *.zip *.tar.gz *.tgz)</source>
        <translation>site 文件及其压缩包 (*.xml *.zip *.tar.gz *.tgz)</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>可选：%1</translation>
    </message>
    <message>
        <source>ZooKeeper port and path, Hadoop&apos;s servers, host names</source>
        <translation>ZooKeeper 端口和路径、Hadoop 服务器、主机名</translation>
    </message>
    <message>
        <source>found by the test</source>
        <translation>由测试查找</translation>
    </message>
</context>
<context>
    <name>das::ExportLinks</name>
    <message>
        <source>E&amp;xport drawing...</source>
        <translation>导出拓扑图(&amp;X)...</translation>
    </message>
    <message>
        <source>Export for review...</source>
        <translation>导出供评审...</translation>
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
        <source>Made by %1 %2, %3</source>
        <translation>由 %1 %2 生成，%3</translation>
    </message>
    <message>
        <source>Export for review</source>
        <translation>导出供评审</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>导出拓扑图</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>%1 文件 (*.%2)</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>无法写入 %1</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>已导出为 %1</translation>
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
    <name>das::FolderChoice</name>
    <message>
        <source>in these very folders</source>
        <translation>就在这些目录中</translation>
    </message>
    <message>
        <source>Look &amp;for unpacked packs in</source>
        <translation>查找已解压产品包的位置(&amp;F)</translation>
    </message>
    <message>
        <source>Gives each node one of the unpacked packs in that folder, or a new folder there.</source>
        <translation>为每个节点分配该目录中一个已解压的产品包，或其中的一个新目录。</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation>安装目录的上级目录</translation>
    </message>
    <message>
        <source>You copy each folder to the host of its node.</source>
        <translation>由您将每个目录复制到其节点的主机。</translation>
    </message>
    <message>
        <source>Makes these folders the installation folders of the nodes.</source>
        <translation>将这些目录设为节点的安装目录。</translation>
    </message>
    <message>
        <source>The servers run</source>
        <translation>服务器的运行位置</translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation>%1 的安装目录（DAS_HOME）</translation>
    </message>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>使用全部 %n 个已标记的目录</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>更改 %1</translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation>更改目录</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>请输入完整路径</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在查找...</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>找到 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>in copies of these folders, on their hosts</source>
        <translation>在各自主机上这些目录的副本中</translation>
    </message>
    <message>
        <source>in copies of these folders, at %1 on each host</source>
        <translation>在这些目录的副本中，位于每台主机的 %1</translation>
    </message>
    <message>
        <source>in copies of these folders, at the paths on the Nodes page</source>
        <translation>在这些目录的副本中，位于“节点”页面上的路径</translation>
    </message>
</context>
<context>
    <name>das::FolderField</name>
    <message>
        <source>Choose a folder (Alt+Down)</source>
        <translation>选择目录（Alt+向下键）</translation>
    </message>
</context>
<context>
    <name>das::FolderTable</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation>本机上的目录</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>The unpacked product pack that gets the files of this node. A missing or empty folder gets the product pack first.</source>
        <translation>用于写入此节点文件的已解压产品包。如果目录不存在或为空，会先将产品包解压到其中。</translation>
    </message>
    <message>
        <source>Folder of %1</source>
        <translation>%1 的目录</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Use this folder</source>
        <translation>使用此目录</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation>高级</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>更多选项</translation>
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
    <name>das::FoundValueEntry</name>
    <message>
        <source>removal of the found values</source>
        <translation>移除找到的值</translation>
    </message>
    <message>
        <source>found values</source>
        <translation>找到的值</translation>
    </message>
</context>
<context>
    <name>das::GeneratedPasswords</name>
    <message>
        <source>Save the plan first. Its passwords are saved when the plan is.</source>
        <translation>请先保存方案。其密码会在保存方案时保存。</translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation>此密码无法打开密钥库，因此未保存。</translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation>密码将保存到密钥环；若不可用，则保存到方案所在目录的私密文件中。</translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation>此方案没有已保存的密码。请输入集群现有的密码，或为新集群生成一个。</translation>
    </message>
    <message>
        <source>The administrator password is saved in the keyring.</source>
        <translation>管理员密码已保存在密钥环中。</translation>
    </message>
    <message>
        <source>The keystore password is saved in the keyring.</source>
        <translation>密钥库密码已保存在密钥环中。</translation>
    </message>
    <message>
        <source>The administrator password is saved in %1.</source>
        <translation>管理员密码已保存在 %1 中。</translation>
    </message>
    <message>
        <source>The keystore password is saved in %1.</source>
        <translation>密钥库密码已保存在 %1 中。</translation>
    </message>
    <message>
        <source>Enter 5 to 30 characters without spaces. The servers refuse any other password.</source>
        <translation>请输入 5 到 30 个字符，不含空格。服务器会拒绝其他任何密码。</translation>
    </message>
    <message>
        <source>Enter the password that the cluster has.</source>
        <translation>请输入集群现有的密码。</translation>
    </message>
    <message>
        <source>The cluster password is saved in the keyring.</source>
        <translation>集群密码已保存在密钥环中。</translation>
    </message>
    <message>
        <source>The cluster password is saved in %1.</source>
        <translation>集群密码已保存在 %1 中。</translation>
    </message>
</context>
<context>
    <name>das::HelpPanel</name>
    <message>
        <source>User&apos;s guide</source>
        <translation>用户指南</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Close help</source>
        <translation>关闭帮助</translation>
    </message>
</context>
<context>
    <name>das::HistoryPage</name>
    <message>
        <source>Nodes: %1</source>
        <translation>节点：%1</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>请先输入每个节点的地址和目录。</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>登录节点(&amp;I)</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>刷新(&amp;F)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>正在读取备份</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>没有可撤销的部署</translation>
    </message>
    <message>
        <source>The list was read from the installation folders on this computer.</source>
        <translation>此列表读取自本机的安装文件夹。</translation>
    </message>
    <message>
        <source>The list was read from the nodes.</source>
        <translation>此列表读取自节点。</translation>
    </message>
    <message>
        <source>The last undo is not finished</source>
        <translation>上一次撤销尚未完成</translation>
    </message>
    <message>
        <source>Each node keeps the backups of its last five deployments. An undo shows what it will do, and asks first. Repeat it to undo earlier deployments.</source>
        <translation>每个节点都会保留最近五次部署的备份。撤销前会显示将执行的操作并请求确认。重复此操作可撤销更早的部署。</translation>
    </message>
    <message>
        <source>Folders on this computer: %1</source>
        <translation>本机上的目录：%1</translation>
    </message>
    <message>
        <source>Bundles of %1</source>
        <translation>节点包：%1</translation>
    </message>
    <message>
        <source>The first installation of: %1</source>
        <translation>首次安装：%1</translation>
    </message>
    <message>
        <source>They were created in %1.</source>
        <translation>它们创建于 %1 中。</translation>
    </message>
    <message>
        <source>No node was seen to have installed them.</source>
        <translation>未发现有节点安装了它们。</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详细信息</translation>
    </message>
    <message>
        <source>The nodes were not asked, so only sets of bundles are listed.</source>
        <translation>未查询节点，因此仅列出各批节点包。</translation>
    </message>
    <message>
        <source>No bundles were found</source>
        <translation>未找到节点包</translation>
    </message>
    <message>
        <source>&amp;Undo...</source>
        <translation>撤销(&amp;U)...</translation>
    </message>
    <message>
        <source>To take them back, run this in the folder of each node, and restart as das-setup-backup/UNDO.txt then describes: %1</source>
        <translation>要撤回它们，请在每个节点的文件夹中运行此命令，然后按照 das-setup-backup/UNDO.txt 的说明重启：%1</translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>请将这些指纹与主机的指纹核对。</translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>是否信任 %n 个未知的主机密钥？</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation>信任(&amp;T)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>登录(&amp;S)</translation>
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
            <numerusform>添加 %n 台主机</numerusform>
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
        <translation>Hadoop 使用的主机名。每个节点的 hosts 文件中都会加入它。</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>节点访问该主机所用的 IP 地址。</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>主机名</translation>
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
        <translation>粘贴 hosts 文件中的行，或电子表格中的名称和地址</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>Enter the addresses that DNS lacks, or a range: %1</source>
        <translation>请输入 DNS 中没有的地址或范围：%1</translation>
    </message>
</context>
<context>
    <name>das::ImportCard</name>
    <message>
        <source>&amp;Import existing cluster</source>
        <translation>导入现有集群(&amp;I)</translation>
    </message>
    <message>
        <source>Read a cluster over SSH or from its folders. Nothing on it is changed.</source>
        <translation>通过 SSH 或从目录读取集群，不对其做任何更改。</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>添加节点的安装目录</translation>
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
        <translation>%1。请检查方案，然后保存。</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup 不管理这些设置，也绝不会更改它们。</translation>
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
        <translation>不受管理的设置</translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation>审阅(&amp;R)</translation>
    </message>
</context>
<context>
    <name>das::ImportPanel</name>
    <message>
        <source>S&amp;how issues</source>
        <translation>显示问题(&amp;H)</translation>
    </message>
    <message numerus="yes">
        <source>This cluster was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>此集群导入自 %n 个安装目录：%1。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::InputBar</name>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Taken from the URL: %1</source>
        <translation>已从 URL 中采用：%1</translation>
    </message>
    <message>
        <source>Not taken, because a plan contains no secrets: %1.</source>
        <translation>方案不包含机密，因此未采用：%1。</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>选择...</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>pasted values</source>
        <translation>粘贴的值</translation>
    </message>
    <message>
        <source>Nothing was taken</source>
        <translation>未采用任何内容</translation>
    </message>
    <message>
        <source>The URL has no password, so check the user and the password.</source>
        <translation>URL 中没有密码，请检查用户和密码。</translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation>为集群配置专用密钥对(&amp;Y)</translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation>否则各节点保留现有的密钥。所有产品包中的密钥都相同。</translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation>可选：您自己的 JKS 或 PKCS12 文件</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>选择...</translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation>使用您已有的密钥库。</translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation>选择密钥库</translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation>密钥库 (*.jks *.p12 *.pfx *.keystore);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation>续期证书</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation>在密钥库所在目录写入供发布端使用的证书文件。PKCS12 密钥库会先复制为 JKS 格式。</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>更改密钥库</translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation>转换为 JKS</translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation>导出证书</translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation>请将 %1 复制到每个发布端并导入：</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment or bundle installs it.</source>
        <translation>为同一密钥创建新证书，其中包含所有节点的名称。下次部署或下一个节点包会安装该证书。</translation>
    </message>
    <message>
        <source>Key pair</source>
        <translation>密钥对</translation>
    </message>
    <message>
        <source>Each node keeps the key that it has</source>
        <translation>每个节点保留其现有密钥</translation>
    </message>
    <message>
        <source>It is created on the Review page</source>
        <translation>将在“审阅”页面创建</translation>
    </message>
    <message>
        <source>Valid until %1</source>
        <translation>有效期至 %1</translation>
    </message>
    <message>
        <source>Its certificate has not been read</source>
        <translation>尚未读取其证书</translation>
    </message>
    <message>
        <source>New key pair...</source>
        <translation>新建密钥对...</translation>
    </message>
    <message>
        <source>Creates another key pair in new files. The present keystore is not changed.</source>
        <translation>在新文件中创建另一个密钥对。现有密钥库不会更改。</translation>
    </message>
    <message>
        <source>Create a new key pair?</source>
        <translation>创建新的密钥对？</translation>
    </message>
    <message>
        <source>If the cluster runs, its publishers must import the new certificate before you deploy it, and the passwords that its servers have encrypted must be entered again.</source>
        <translation>如果集群正在运行，其发布端必须在部署前导入新证书，并且必须重新输入其服务器已加密的密码。</translation>
    </message>
    <message>
        <source>&amp;Create key pair</source>
        <translation>创建密钥对(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message>
        <source>Password of the DAS user %1</source>
        <translation>DAS 用户 %1 的密码</translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation>是否发送测试事件？</translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation>发送测试事件(&amp;S)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>登录(&amp;S)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>停止 %n 个节点(&amp;S)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>重启 %n 个节点(&amp;R)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>仍然继续(&amp;C)</translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message>
        <source>Reading the installation folders</source>
        <translation>正在读取安装目录</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>有 %n 个节点无法更改</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation>请选择包含此节点配置的目录</translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation>请选择目录</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Create bundles</source>
        <translation>创建节点包</translation>
    </message>
    <message>
        <source>&amp;Into DAS_HOME folders</source>
        <translation>写入 DAS_HOME 文件夹(&amp;I)</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation>尚无法计算更改</translation>
    </message>
    <message>
        <source>Choose the product pack, which is needed to fill this folder</source>
        <translation>请选择产品包，填充此目录需要它</translation>
    </message>
    <message>
        <source>Write to folders on this computer.</source>
        <translation>写入本机上的目录。</translation>
    </message>
    <message>
        <source>Cannot change %1</source>
        <translation>无法更改 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>有 %n 个节点没有目录，将被跳过</numerusform>
        </translation>
    </message>
    <message>
        <source>Write the folders of %1?</source>
        <translation>写入 %1 的目录？</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>请输入目录的完整路径</translation>
    </message>
    <message>
        <source>Choose another folder, because you cannot write into %1</source>
        <translation>您无法写入 %1，请选择其他目录</translation>
    </message>
    <message>
        <source>No folder is chosen</source>
        <translation>未选择目录</translation>
    </message>
    <message>
        <source>Only a copy; create bundles</source>
        <translation>只是副本；请创建节点包</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>正在读取...</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>未比较</translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>将更改 %n 个文件</numerusform>
        </translation>
    </message>
    <message>
        <source>The start command changes</source>
        <translation>启动命令将更改</translation>
    </message>
    <message>
        <source>Only its record changes</source>
        <translation>仅更改其记录</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>已是最新</translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>将 %n 处更改写入 %1 的目录？</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to the folder</source>
        <translation>转到目录</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>仍然写入 %n 个目录(&amp;W)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Write folders</source>
        <translation>写入目录(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>写入 %n 个目录(&amp;W)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>已写入 %1 个目录，共 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Only these folders change, and each keeps a backup. To bring the change to a node that already runs in a copy, create node bundles.</source>
        <translation>只有这些目录会更改，且每个目录都会保留备份。要将更改应用到已在副本中运行的节点，请创建节点包。</translation>
    </message>
    <message>
        <source>Each folder keeps a backup.</source>
        <translation>每个目录都会保留备份。</translation>
    </message>
    <message>
        <source>Compared with the folders, which were last written on %1.</source>
        <translation>已与目录比较。上次写入：%1。</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>新目录</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; meant for %2?</source>
        <translation>“%1”是用于 %2 的吗？</translation>
    </message>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>请确认或更改 %n 个已标记的目录</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>为 %1 写入 %n 个目录？</numerusform>
        </translation>
    </message>
    <message>
        <source>Each folder keeps a backup. No server is started.</source>
        <translation>每个目录都会保留备份。不会启动任何服务器。</translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>这 %n 个已标记的目录是用于各自节点的吗？</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>已写入 %n 个目录</numerusform>
        </translation>
    </message>
    <message>
        <source>The sample pack contains no server, so there is nothing to start.</source>
        <translation>示例产品包不含服务器，因此没有可启动的内容。</translation>
    </message>
    <message>
        <source>In %1.</source>
        <translation>位于 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>包含 %1的 %n 个目录</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n 处更改</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LogDialog</name>
    <message>
        <source>Reading the log...</source>
        <translation>正在读取日志...</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>%1 的日志</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The log cannot be read: %1</source>
        <translation>无法读取日志：%1</translation>
    </message>
    <message>
        <source>Paused. Press Ctrl+End to follow the log again.</source>
        <translation>已暂停。按 Ctrl+End 可继续跟踪日志。</translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation>服务器未写入日志。</translation>
    </message>
    <message>
        <source>New lines appear as the server writes them.</source>
        <translation>服务器写入的新行会随即显示。</translation>
    </message>
</context>
<context>
    <name>das::LossBox</name>
    <message>
        <source>What may be lost</source>
        <translation>可能丢失的内容</translation>
    </message>
</context>
<context>
    <name>das::MissingJars</name>
    <message>
        <source>Downloading the jars: %1 %</source>
        <translation>正在下载 jar：%1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>No jar is missing</source>
        <translation>不缺少 jar</translation>
    </message>
    <message>
        <source>Without the database driver, the servers do not start.</source>
        <translation>缺少数据库驱动，服务器将无法启动。</translation>
    </message>
    <message>
        <source>Without them, the nodes do not share their applications.</source>
        <translation>缺少它们，节点将无法共享应用程序。</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>下载</translation>
    </message>
    <message>
        <source>Choose files...</source>
        <translation>选择文件...</translation>
    </message>
    <message>
        <source>Maven, which downloads jars, is not installed</source>
        <translation>未安装用于下载 jar 的 Maven</translation>
    </message>
    <message>
        <source>Open download pages</source>
        <translation>打开下载页面</translation>
    </message>
    <message>
        <source>Jar files (*.jar)</source>
        <translation>jar 文件 (*.jar)</translation>
    </message>
    <message>
        <source>addition of jars</source>
        <translation>添加 jar</translation>
    </message>
    <message>
        <source>These files are none of the missing jars: %1</source>
        <translation>这些文件不是缺少的 jar：%1</translation>
    </message>
    <message>
        <source>Choose %1</source>
        <translation>选择 %1</translation>
    </message>
</context>
<context>
    <name>das::MissingView</name>
    <message>
        <source>Administrator password</source>
        <translation>管理员密码</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>密钥库密码</translation>
    </message>
    <message>
        <source>%1 password</source>
        <translation>%1 密码</translation>
    </message>
    <message>
        <source>For %1 at %2.</source>
        <comment>user, host</comment>
        <translation>用于 %2 上的 %1。</translation>
    </message>
    <message>
        <source>Subversion client</source>
        <translation>Subversion 客户端</translation>
    </message>
    <message>
        <source>Database driver</source>
        <translation>数据库驱动</translation>
    </message>
    <message>
        <source>Database driver and Subversion client</source>
        <translation>数据库驱动和 Subversion 客户端</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s existing administrator password</source>
        <translation>请输入集群现有的管理员密码</translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation>请输入或生成管理员密码</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>请输入密钥库密码</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>请输入 %1 密码</translation>
    </message>
    <message>
        <source>What this computer lacks</source>
        <translation>本机缺少的内容</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品包</translation>
    </message>
    <message>
        <source>Add the cluster&apos;s key and passwords</source>
        <translation>请添加集群的密钥和密码</translation>
    </message>
    <message>
        <source>The database driver is missing</source>
        <translation>缺少数据库驱动</translation>
    </message>
    <message>
        <source>The servers do not start without it.</source>
        <translation>缺少它，服务器将无法启动。</translation>
    </message>
    <message>
        <source>The Subversion client is missing</source>
        <translation>缺少 Subversion 客户端</translation>
    </message>
    <message>
        <source>The nodes do not share their applications without it.</source>
        <translation>缺少它，节点将无法共享应用程序。</translation>
    </message>
    <message>
        <source>Product pack</source>
        <translation>产品包</translation>
    </message>
    <message>
        <source>Choose the zip of %1 from WSO2.</source>
        <translation>请选择 WSO2 提供的 %1 的 zip。</translation>
    </message>
    <message>
        <source>Choose the zip...</source>
        <translation>选择 zip...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>选择产品包</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip 文件 (*.zip);;所有文件 (*)</translation>
    </message>
    <message>
        <source>It is entered, but not tested.</source>
        <translation>已输入，但未测试。</translation>
    </message>
    <message>
        <source>The server has refused it.</source>
        <translation>服务器已拒绝此密码。</translation>
    </message>
    <message>
        <source>The server accepts it.</source>
        <translation>服务器接受此密码。</translation>
    </message>
    <message>
        <source>The cluster&apos;s key and passwords</source>
        <translation>集群的密钥和密码</translation>
    </message>
    <message>
        <source>Enter them</source>
        <translation>输入密码</translation>
    </message>
    <message>
        <source>Choose the files...</source>
        <translation>选择文件...</translation>
    </message>
    <message>
        <source>Choose the keystore and the secrets file</source>
        <translation>选择密钥库和密码文件</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Jars that the plan names</source>
        <translation>方案中指定的 jar</translation>
    </message>
    <message>
        <source>This computer cannot read %1.</source>
        <translation>本机无法读取 %1。</translation>
    </message>
    <message>
        <source>Get them again</source>
        <translation>重新获取</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>选择产品包</translation>
    </message>
    <message>
        <source>Choose another zip, because %1 contains %2.</source>
        <translation>请选择其他 zip，因为 %1 包含的是 %2。</translation>
    </message>
    <message>
        <source>removal of jars</source>
        <translation>移除 jar</translation>
    </message>
    <message>
        <source>Make it private</source>
        <translation>设为私有</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>集群密码</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>请输入集群密码</translation>
    </message>
    <message>
        <source>A zip of the last set</source>
        <translation>上一组中的一个 zip</translation>
    </message>
    <message>
        <source>Any zip that a node has last got shows what changes. Without one, the steps are those of an unknown change.</source>
        <translation>节点最近收到的任意一个 zip 都能显示更改内容。如果没有，则按未知更改的步骤操作。</translation>
    </message>
    <message>
        <source>Choose a zip of the last set</source>
        <translation>选择上一组中的一个 zip</translation>
    </message>
</context>
<context>
    <name>das::NetworkPanel</name>
    <message>
        <source>If one host fails</source>
        <translation>如果一台主机发生故障</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>防护</translation>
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
        <translation>克隆所选节点</translation>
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
        <translation>填充序列</translation>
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
            <numerusform>克隆 %n 个节点</numerusform>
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
        <translation>填充序列</translation>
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
        <source>Remove the selected nodes, or clear the selected cells</source>
        <translation>移除所选节点，或清空所选单元格</translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>请将这些指纹与主机的指纹核对。</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>无法检查节点</translation>
    </message>
    <message>
        <source>change of the Java folder</source>
        <translation>更改 Java 目录</translation>
    </message>
    <message>
        <source>Trust the keys</source>
        <translation>信任这些密钥</translation>
    </message>
    <message>
        <source>Use that JDK</source>
        <translation>使用该 JDK</translation>
    </message>
    <message>
        <source>Edit &quot;%1&quot;</source>
        <translation>编辑“%1”</translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>全部 %n 台主机</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>正在检查主机</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>%n 台主机已就绪</numerusform>
        </translation>
    </message>
    <message>
        <source>The hosts were not checked</source>
        <translation>尚未检查主机</translation>
    </message>
    <message>
        <source>The hosts were not checked after your change</source>
        <translation>您更改后尚未检查主机</translation>
    </message>
    <message>
        <source>The check at %1 found the following issues.</source>
        <translation>%1 的检查发现了以下问题。</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>%n 台主机未检查</numerusform>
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
        <source>Drag here to move the row</source>
        <translation>拖动此处可移动该行</translation>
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
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>没有节点</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>（共 %n 个分析器）</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>集群域相同的节点组成一个集群。</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>一个 Master 为主用，其余为备用。每个分析器最多一个。</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>在每个节点上，此链接都指向安装目录。</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>无负载均衡器</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation>仪表板前端负载均衡器的主机名。</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation>如果某台主机停止响应，其他节点将在此时间后接管。</translation>
    </message>
    <message>
        <source>Repeat the first value</source>
        <translation>重复第一个值</translation>
    </message>
    <message>
        <source>Edit rows</source>
        <translation>编辑行</translation>
    </message>
    <message>
        <source>The table has one row for each server. Enter addresses that all nodes can reach, not localhost. The installation folder (DAS_HOME) contains the unpacked product pack.</source>
        <translation>表格中每个服务器占一行。请输入所有节点都能访问的地址，不要使用 localhost。安装目录（DAS_HOME）存放已解压的产品包。</translation>
    </message>
    <message>
        <source>Nodes on one host need different cluster ports and port offsets. The offset is added to the server&apos;s ports, such as HTTPS 9443.</source>
        <translation>同一主机上的节点须使用不同的集群端口和端口偏移量。偏移量会加到服务器的各端口上，例如 HTTPS 9443。</translation>
    </message>
    <message>
        <source>Show roles and folders</source>
        <translation>显示角色和文件夹</translation>
    </message>
    <message>
        <source>To change several nodes at once, select their rows and type.</source>
        <translation>若要同时更改多个节点，请选中这些行后直接输入。</translation>
    </message>
    <message>
        <source>Add a node for each server of the cluster.</source>
        <translation>请为集群中的每台服务器添加一个节点。</translation>
    </message>
    <message>
        <source>Same as each host</source>
        <translation>与各主机相同</translation>
    </message>
    <message>
        <source>Daily sums and logs use this zone. Type a city to see its name.</source>
        <translation>每日汇总和日志使用此时区。输入城市可查看时区名称。</translation>
    </message>
    <message>
        <source>The Java of the server&apos;s user</source>
        <translation>服务器用户的 Java</translation>
    </message>
    <message>
        <source>The active receiver saves its state every 15 minutes. A restart can bring back an old state.</source>
        <translation>主用接收器每 15 分钟保存一次状态。重启可能会恢复旧状态。</translation>
    </message>
    <message>
        <source>Show ports, names and heap</source>
        <translation>显示端口、名称和堆</translation>
    </message>
    <message>
        <source>One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] to fill the rows.</source>
        <translation>每个节点一行。粘贴电子表格，或输入 192.0.2.[21-27] 这样的范围来填充各行。</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品包</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>产品包版本不符</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>请选择与方案版本一致的产品包</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>下载后未经修改的产品包，版本须与节点上运行的一致。</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>WSO2 提供的 zip 或目录</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>产品包(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>选择 zip(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>选择目录...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>选择产品包</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip 文件 (*.zip);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>选择产品包所在目录</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>选择产品包</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>识别到的产品包</translation>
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
        <translation>方案针对的是 %1，但产品包是 %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>请选择其他产品包，或更改方案中的版本。</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>使用 %1(&amp;U)</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
</context>
<context>
    <name>das::PasswordChange</name>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>新密码</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation>更改密码</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>取代已保存的密码。按 Ctrl+E 可显示。</translation>
    </message>
    <message>
        <source>Use password</source>
        <translation>使用密码</translation>
    </message>
    <message>
        <source>The service that gets another password.</source>
        <translation>要更换密码的服务。</translation>
    </message>
    <message>
        <source>Do not change it on its server yet, or the running nodes lose events. The steps of the change say when.</source>
        <translation>请先不要在其服务器上更改，否则运行中的节点会丢失事件。变更步骤会说明何时更改。</translation>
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
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>密钥库及其密钥的密码。不会保存在方案中。按 Ctrl+E 可显示。</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>生成密码</translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation>请输入，或点击 + 生成</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>设置 carbon.xml 中的 SvnPassword。不会保存在方案中。按 Ctrl+E 可显示。</translation>
    </message>
    <message>
        <source>The password in every datasource. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>各数据源中的密码。不会保存在方案中。按 Ctrl+E 可显示。</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it. To replace it, click Change on the Security page.</source>
        <translation>设置 user-mgt.xml 中 AdminUser 的密码。按 Ctrl+E 可显示。如需替换，请在“安全”页面点击“更改”。</translation>
    </message>
    <message>
        <source>The nodes need this password to join Hazelcast and Spark. Press Ctrl+E to show it.</source>
        <translation>节点需要此密码才能加入 Hazelcast 和 Spark。按 Ctrl+E 可显示。</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>One path per line</source>
        <translation>每行一个路径</translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message>
        <source>Review a&amp;nd deploy</source>
        <translation>审阅并部署(&amp;N)</translation>
    </message>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>%n 项更改尚未部署。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>节点有 %n 项设置与此方案不同。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>方案 (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>无法打开方案</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>无法保存方案</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>保存方案</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 有未保存的更改</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>DAS Setup 在您保存这些更改之前已关闭。</translation>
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
        <translation>磁盘上的 %1 已更改</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>覆盖(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save plan as&quot;.</source>
        <translation>保存会覆盖这些更改。若要保留两个版本，请使用“方案另存为”。</translation>
    </message>
    <message>
        <source>Open cluster</source>
        <translation>打开集群</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>一个新集群</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes in this window.</source>
        <translation>重新加载会丢弃此窗口中未保存的更改。</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>重新加载(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keep my changes</source>
        <translation>保留我的更改(&amp;K)</translation>
    </message>
    <message>
        <source>Cannot reload the plan</source>
        <translation>无法重新加载方案</translation>
    </message>
    <message>
        <source>Cannot move the plan</source>
        <translation>无法移动方案</translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>另有 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>转到字段</translation>
    </message>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1，共 %2 次中的第一次</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>domain named after the plan</source>
        <translation>按方案命名集群域</translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation>更改集群名称</translation>
    </message>
    <message>
        <source>change to full paths</source>
        <translation>改为完整路径</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新集群</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>请选择支持的产品</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>请选择产品包</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>请向方案添加节点</translation>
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
        <translation>独立的分析产品</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>其他产品的分析组件</translation>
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
        <translation>节点上的产品。它决定要更改哪些文件，以及可用的部署模式。</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>节点上安装的版本。</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>选择产品</translation>
    </message>
</context>
<context>
    <name>das::ProductPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>完全分布式(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>接收、分析、索引和仪表板各用单独的节点。</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>最小高可用(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>两个相同的节点。一个发生故障时，由另一个接管。</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>自定义(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>节点数量不限，角色任意组合。</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>选择部署模式</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 不支持此部署模式。</translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation>请输入集群名称</translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation>例如 Orders</translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation>请输入集群名称。之后方案会自动保存到目录 ~/das-setup。</translation>
    </message>
    <message>
        <source>Name the cluster, and choose its product and its deployment pattern.</source>
        <translation>为集群命名，并选择其产品和部署模式。</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Another pattern does not overwrite the values that you have entered.</source>
        <translation>请选择节点上的产品，以及角色在各节点间的分配方式。所有内容之后都可以更改。方案是一个不含密码的文件。改选其他模式不会覆盖您已输入的值。</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active.</source>
        <translation>如果两者之间的网络中断，两个节点都会变为活动状态。</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change.</source>
        <translation>请选择产品包：从 WSO2 下载的 zip，或其解压目录。DAS Setup 只会读取它。bin/version.txt 中的版本决定要更改哪些文件。</translation>
    </message>
    <message>
        <source>Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>请勿使用启动过的产品包，否则所有节点会共用它的节点 ID。没有产品包也可以编写方案，但无法创建节点包。</translation>
    </message>
    <message>
        <source>Choose a deployment pattern</source>
        <translation>请选择部署模式</translation>
    </message>
    <message>
        <source>With this product, a pair counts active sessions twice in their chart. One receiver counts right, but has no failover; for that, choose Custom.</source>
        <translation>使用此产品时，双节点会在图表中把活动会话计算两次。单个接收器计数正确，但没有故障转移；如需如此，请选择“自定义”。</translation>
    </message>
    <message>
        <source>Name the new cluster, and then enter the addresses of its nodes. It has the roles, services and tuning of %1, and its own databases and secrets.</source>
        <translation>请为新集群命名，然后输入其节点的地址。它沿用 %1 的角色、服务和调优设置，并拥有自己的数据库和机密。</translation>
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
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>方案采用多数节点使用的值。差异会列出供您审阅。</translation>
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
        <translation>添加目录(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup 不会更改节点上的任何内容，也不会导入密码。</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>SSH 用户和某个节点的地址。DAS Setup 会找到其他节点。如果其服务器已停止，请加上目录：admin@192.0.2.11:/opt/das</translation>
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
        <translation>请输入 %1 的 sudo 密码。</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>有 %n 个未知的主机密钥。是否信任？</numerusform>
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
        <translation>SSH 密码</translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation>SSH 用户的密码。不会保存。</translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation>请输入 %1 的 SSH 密码。</translation>
    </message>
    <message>
        <source>Importing...</source>
        <translation>正在导入...</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node, or an unpacked copy of its configuration. You can also drop folders here.</source>
        <translation>或者添加每个节点的安装目录或其配置的解压副本。也可以将目录拖放到此处。</translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>测试整个方案的连接（Ctrl+T）</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>输入其密码</translation>
    </message>
    <message>
        <source>The nodes keep another %1 password than the one on this computer</source>
        <translation>节点保留的 %1 密码与本机上的不同</translation>
    </message>
    <message>
        <source>The server accepts yours, so it may refuse theirs.</source>
        <translation>服务器接受您的密码，因此可能会拒绝节点的密码。</translation>
    </message>
    <message>
        <source>Give the nodes this password</source>
        <translation>让节点使用此密码</translation>
    </message>
    <message>
        <source>The nodes get the new %1 password</source>
        <translation>节点将使用新的 %1 密码</translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation>保留旧密码(&amp;P)</translation>
    </message>
    <message>
        <source>The nodes keep their passwords</source>
        <translation>节点保留现有密码</translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation>更改密码(&amp;P)...</translation>
    </message>
    <message>
        <source>This plan lacks a deployed change</source>
        <translation>此方案缺少一项已部署的更改</translation>
    </message>
    <message>
        <source>Deploying it would revert that change. Last deployment: %1.</source>
        <translation>部署此方案会还原该更改。上次部署：%1。</translation>
    </message>
    <message>
        <source>Take over the change</source>
        <translation>采用该更改</translation>
    </message>
    <message>
        <source>change of the last deployment</source>
        <translation>上次部署的更改</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>解决以上各项后，还会显示 %n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2</source>
        <translation>正在测试第 %1 项，共 %2 项</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>已于 %1 测试</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>停止测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test again</source>
        <translation>重新测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>全部测试(&amp;T)</translation>
    </message>
    <message>
        <source>Not everything was tested</source>
        <translation>并非所有内容都已测试</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>测试结果</translation>
    </message>
    <message>
        <source>Hide the results</source>
        <translation>隐藏结果</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>显示结果</translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n 个服务有响应</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>其他 %n 个服务有响应</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>%n 项测试失败</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>计划有 %n 个错误</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>正在测试...</translation>
    </message>
    <message>
        <source>Nothing was tested</source>
        <translation>尚未测试</translation>
    </message>
    <message>
        <source>All tests passed</source>
        <translation>所有测试均已通过</translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>%n 个待确认项</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1（另有 %n 个）</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>显示详细信息</translation>
    </message>
    <message>
        <source>No test has failed</source>
        <translation>没有测试失败</translation>
    </message>
</context>
<context>
    <name>das::RememberPasswordCheckBox</name>
    <message>
        <source>Saved for this user and server.</source>
        <translation>已为此用户和服务器保存。</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>密钥环已锁定或不可用。密码未保存。</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>密码保存在密钥环中，而不在方案中。</translation>
    </message>
    <message>
        <source>Save the password in the &amp;keyring</source>
        <translation>将密码保存到密钥环(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::ResultView</name>
    <message>
        <source>Issues</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Copy &amp;password</source>
        <translation>复制密码(&amp;P)</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>What you keep</source>
        <translation>需要您保管的内容</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Return to the revie&amp;w</source>
        <translation>返回审阅(&amp;W)</translation>
    </message>
    <message>
        <source>Done at %1</source>
        <translation>已于 %1 完成</translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation>管理员密码</translation>
    </message>
    <message>
        <source>The cluster&apos;s key</source>
        <translation>集群的密钥</translation>
    </message>
    <message>
        <source>Back up %1.</source>
        <translation>请备份 %1。</translation>
    </message>
    <message>
        <source>Back up %1 and %2.</source>
        <translation>请备份 %1 和 %2。</translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message>
        <source>Details</source>
        <translation>详细信息</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>确认事项</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>注意</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>缺少：%1</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Downloading the jars...</source>
        <translation>正在下载 jar...</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>正在测试连接...</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>正在比较</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>待部署的更改</translation>
    </message>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>缺少 %n 项内容</numerusform>
        </translation>
    </message>
    <message>
        <source>Drawing of the network</source>
        <translation>网络图</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
</context>
<context>
    <name>das::ReviewTabs</name>
    <message>
        <source>Parts of the review</source>
        <translation>审阅的各部分</translation>
    </message>
</context>
<context>
    <name>das::ReviewView</name>
    <message>
        <source>Drawing</source>
        <translation>拓扑图</translation>
    </message>
    <message numerus="yes">
        <source>%n changed files</source>
        <translation>
            <numerusform>%n 个已更改的文件</numerusform>
        </translation>
    </message>
    <message>
        <source>Change</source>
        <comment>noun</comment>
        <translation>更改</translation>
    </message>
</context>
<context>
    <name>das::RunTarget</name>
    <message>
        <source>Stopping after the current step</source>
        <translation>将在当前步骤完成后停止</translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>正在更改 %1：%2/%3</translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation>正在启动服务器</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>正在启动第 %1 组，共 %2 组</translation>
    </message>
</context>
<context>
    <name>das::SandboxBanner</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation>沙盒已就绪。</translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation>打开沙盒</translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation>此沙盒在本机上运行 MariaDB 和 Subversion。其示例产品包不含服务器，因此节点不需要 jar，也无法启动。</translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation>搭建我自己的集群</translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the Cluster page.</source>
        <translation>此沙箱在本机运行。请部署方案，然后在“集群”页面启动节点。</translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation>正在启动沙盒...</translation>
    </message>
</context>
<context>
    <name>das::SavedPasswordChange</name>
    <message>
        <source>Save password</source>
        <translation>保存密码</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>取代已保存的密码。按 Ctrl+E 可显示。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Change the administrator password</source>
        <translation>更改管理员密码</translation>
    </message>
    <message>
        <source>Change the saved keystore password</source>
        <translation>更改已保存的密钥库密码</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>新密码</translation>
    </message>
    <message>
        <source>If the cluster has been started, change the password in its management console first. The previous password is kept with today&apos;s date.</source>
        <translation>如果集群已启动过，请先在其管理控制台中更改密码。之前的密码会连同今天的日期一起保留。</translation>
    </message>
    <message>
        <source>Enter the password that the keystore has now. The keystore is not changed, and the previous password is kept with today&apos;s date.</source>
        <translation>请输入密钥库当前的密码。密钥库不会被更改，之前的密码会连同今天的日期一起保留。</translation>
    </message>
    <message>
        <source>Change the cluster password</source>
        <translation>更改集群密码</translation>
    </message>
    <message>
        <source>The nodes get it with the next change, for which all of them must stop together. The previous password is kept with today&apos;s date.</source>
        <translation>节点将在下次变更时得到它，届时所有节点必须一起停止。先前的密码会连同今天的日期一起保留。</translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>Keystore password</source>
        <translation>密钥库密码</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation>将密码复制到剪贴板。</translation>
    </message>
    <message>
        <source>Administrator &amp;password</source>
        <translation>管理员密码(&amp;P)</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>更改...</translation>
    </message>
    <message>
        <source>Replaces the saved password. The previous one is kept.</source>
        <translation>替换已保存的密码。之前的密码会保留。</translation>
    </message>
    <message>
        <source>Your own keystore, the cluster password, and JMX or other ports</source>
        <translation>您自己的密钥库、集群密码，以及 JMX 或其他端口</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>集群密码</translation>
    </message>
    <message>
        <source>It is generated on the Review page.</source>
        <translation>它将在“审阅”页面生成。</translation>
    </message>
</context>
<context>
    <name>das::SecurityPage</name>
    <message>
        <source>Replace the password and the key that are the same in every download.</source>
        <translation>替换每个下载包中都相同的密码和密钥。</translation>
    </message>
    <message>
        <source>Every download from WSO2 has the same administrator password and the same private key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed nodes keep theirs until you ask for a change.</source>
        <translation>WSO2 的每个下载包都使用相同的管理员密码和私钥，因此任何人都可能知道。对于新集群，DAS Setup 会生成这两项。已部署的节点会保留原有密码和私钥，直到您要求更改。</translation>
    </message>
    <message>
        <source>Needs a password</source>
        <translation>需要密码</translation>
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
        <translation>{database} 会被替换为下表中的各个名称。</translation>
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
        <translation>选择驱动(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>JDBC 驱动（jar 文件）。产品包不含该驱动。</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>使用主机和端口(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>用于所有用户</translation>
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
        <source>change to host and port</source>
        <translation>改用主机和端口</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>选择 JDBC 驱动</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java 归档文件 (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>更改 JDBC 驱动</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation>驱动：%1</translation>
    </message>
    <message>
        <source>The deployment can download the JDBC driver</source>
        <translation>部署时可下载 JDBC 驱动</translation>
    </message>
    <message>
        <source>Driver, URL, separate users, another server</source>
        <translation>驱动程序、URL、独立用户、其他服务器</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>可选：%1</translation>
    </message>
    <message>
        <source>A host, or a JDBC URL</source>
        <translation>主机或 JDBC URL</translation>
    </message>
    <message>
        <source>Add URL parameters</source>
        <translation>添加 URL 参数</translation>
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
        <translation>搭建 WSO2 DAS 和 EI Analytics 集群。</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>方案另存为(&amp;A)...</translation>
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
        <source>Same as &amp;system</source>
        <translation>跟随系统(&amp;S)</translation>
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
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>重做</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>%1 - DAS Setup</source>
        <translation>%1 - DAS Setup</translation>
    </message>
    <message>
        <source>Stop after this node?</source>
        <translation>在此节点之后停止？</translation>
    </message>
    <message>
        <source>DAS Setup finishes the current step, and then closes. Running servers keep running.</source>
        <translation>DAS Setup 会完成当前步骤，然后关闭。正在运行的服务器会继续运行。</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>停止并关闭(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>继续(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>新建集群(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open cluster...</source>
        <translation>打开集群(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent cluster</source>
        <translation>打开最近的集群(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>New cluster li&amp;ke this one</source>
        <translation>新建类似集群(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>All clusters</source>
        <translation>所有集群</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>集群 %1</translation>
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
        <translation>用于创建数据库的 SQL</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>请选择产品以查看 SQL。</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>请以有权创建数据库的用户运行一次。其中不含密码。</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>已复制到剪贴板。</translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>通过 SSH</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>此方案无法通过 SSH 部署</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>部署到 %n 个节点(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>从 %1 继续(&amp;R)</translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>服务器可能无法启动或加入。</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>在首次启动前创建缺少的数据库和表。本机必须能访问数据库服务器。</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>大约还需 %n 分钟。</numerusform>
        </translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation>创建数据库和表(&amp;A)</translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation>显示日志(&amp;G)</translation>
    </message>
    <message>
        <source>The sample pack contains no server to start.</source>
        <translation>示例产品包不含可启动的服务器。</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>更改 SSH 设置</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>请先输入每个节点的地址和目录。</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>跳过这些节点(&amp;O)</translation>
    </message>
    <message>
        <source>Skip the host check</source>
        <translation>跳过主机检查</translation>
    </message>
    <message>
        <source>The host check is skipped</source>
        <translation>已跳过主机检查</translation>
    </message>
    <message>
        <source>Give up the removed nodes that cannot be reached</source>
        <translation>放弃无法访问的已移除节点</translation>
    </message>
    <message>
        <source>Select this if their hosts are gone for good. Otherwise, each deployment tries to remove them.</source>
        <translation>如果它们的主机已永久不存在，请选中此项。否则每次部署都会尝试移除它们。</translation>
    </message>
    <message>
        <source>Configure and start the nodes.</source>
        <translation>配置并启动节点。</translation>
    </message>
    <message>
        <source>The hosts are not ready</source>
        <translation>主机未就绪</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>正在检查主机</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>将 %1 部署到 %n 个节点？</numerusform>
        </translation>
    </message>
    <message>
        <source>These nodes are skipped: %1</source>
        <translation>将跳过这些节点：%1</translation>
    </message>
    <message>
        <source>Missing names of the cluster are added to /etc/hosts.</source>
        <translation>集群中缺少的名称将添加到 /etc/hosts。</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service.</source>
        <translation>每台服务器都将成为 systemd 服务。</translation>
    </message>
    <message>
        <source>What was done, and what comes next</source>
        <translation>已完成的操作和后续步骤</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>%n 个节点已采用方案的设置</numerusform>
        </translation>
    </message>
    <message>
        <source>Read the issues and their remedies on the Cluster page</source>
        <translation>请在“集群”页面查看问题及其解决方法</translation>
    </message>
    <message>
        <source>Send a test event on the Cluster page</source>
        <translation>请在“集群”页面发送测试事件</translation>
    </message>
    <message>
        <source>With root or sudo, the deployment also changes the hosts</source>
        <translation>如有 root 或 sudo 权限，部署还会更改主机</translation>
    </message>
    <message>
        <source>Some removed nodes cannot be reached</source>
        <translation>部分已移除的节点无法访问</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>仍然部署到 %n 个节点(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>Deploy the changes to %1?</source>
        <translation>将更改部署到 %1？</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>将 %n 项更改部署到 %1？</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart one server at a time</source>
        <translation>逐台重启服务器</translation>
    </message>
    <message>
        <source>Select this only if the cluster cannot pause. It can damage Spark and the search index.</source>
        <translation>仅当集群不能暂停时才选择此项。它可能损坏 Spark 和搜索索引。</translation>
    </message>
    <message>
        <source>The cluster keeps running</source>
        <translation>集群继续运行</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes</source>
        <translation>集群将暂停几分钟</translation>
    </message>
    <message>
        <source>Stops after the current step. Servers that have stopped for a restart start again first.</source>
        <translation>在当前步骤完成后停止。为重启而停止的服务器会先重新启动。</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>All clusters</source>
        <translation>所有集群</translation>
    </message>
    <message>
        <source>Set up a WSO2 analytics cluster, change it safely, and see that it works.</source>
        <translation>搭建 WSO2 分析集群，安全地进行更改，并确认其正常运行。</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>新建集群(&amp;N)</translation>
    </message>
    <message>
        <source>Enter the hosts and databases, test them, and deploy.</source>
        <translation>输入主机和数据库，测试后即可部署。</translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation>在本机上试用(&amp;T)</translation>
    </message>
    <message>
        <source>Explore a sample cluster. No other host is needed.</source>
        <translation>探索示例集群，无需其他主机。</translation>
    </message>
    <message>
        <source>Your clusters</source>
        <translation>您的集群</translation>
    </message>
    <message>
        <source>&amp;Return to the open cluster</source>
        <translation>返回已打开的集群(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Open a saved cluster...</source>
        <translation>打开已保存的集群(&amp;O)...</translation>
    </message>
    <message>
        <source>Stopped at step %1</source>
        <translation>停在第 %1 步</translation>
    </message>
    <message>
        <source>New cluster like this one</source>
        <translation>新建类似集群</translation>
    </message>
    <message>
        <source>New cluster like %1</source>
        <translation>新建与 %1 类似的集群</translation>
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
    <message>
        <source>Pending changes</source>
        <translation>待部署的更改</translation>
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
        <source>Product</source>
        <translation>产品</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation>同步器</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>Review and deploy</source>
        <translation>审阅并部署</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史记录</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>所有集群</translation>
    </message>
</context>
<context>
    <name>das::UndoTarget</name>
    <message>
        <source>Undo the last deployment</source>
        <translation>撤销上次部署</translation>
    </message>
    <message>
        <source>Undo the last deployment of %1?</source>
        <translation>要撤销 %1 的上次部署吗？</translation>
    </message>
    <message>
        <source>&amp;Undo deployment</source>
        <translation>撤销部署(&amp;U)</translation>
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
        <translation>%1（可以继续）</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>上一步(&amp;B)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>修复 %n 个错误后才能继续</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>下一步(&amp;N)：%1</translation>
    </message>
</context>
<context>
    <name>das::WizardPages</name>
    <message>
        <source>Incomplete</source>
        <translation>未完成</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
</context>
<context>
    <name>node.sh</name>
    <message>
        <source>%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: &apos;%1&apos;</source>
        <translation>%1 属于 %2，但服务器以 %3 身份运行。要更改所有者，请运行：chown -R %3: &apos;%1&apos;</translation>
    </message>
    <message>
        <source>%1 belongs to root, so the server will run as root: give the folder to another user with chown -R</source>
        <translation>%1 属于 root，因此服务器将以 root 身份运行：请用 chown -R 将该文件夹交给其他用户</translation>
    </message>
    <message>
        <source>%1 cannot be run by %2</source>
        <translation>%2 无法运行 %1</translation>
    </message>
    <message>
        <source>%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan</source>
        <translation>无法写入 %1：请使其可写，或将这些名称添加到 DNS，并在方案中将 ssh.manageHostsFile 设为 false</translation>
    </message>
    <message>
        <source>%1 does not resolve</source>
        <translation>无法解析 %1</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place</source>
        <translation>%1 已存在，但 Spark 需要在该处有一个指向 %2 的符号链接：请将其移到别处</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder</source>
        <translation>%1 已存在，但 Spark 需要在该处有一个指向 %2 的符号链接：请将其移到别处，或让所有分析器使用同一安装文件夹</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but %3 MB are needed: free some disk space</source>
        <translation>%1 有 %2 MB 可用空间，但需要 %3 MB：请释放磁盘空间</translation>
    </message>
    <message>
        <source>%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts</source>
        <translation>%1 在此主机上的名称是 %2，但在方案中是 %3：请在 DNS 或 /etc/hosts 中更正其反向解析</translation>
    </message>
    <message>
        <source>%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan</source>
        <translation>%1 已禁用，部署会将其启用。要保持禁用，请在方案中将 ssh.service 设为 false</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>%1 is on a read-only file system: make it writable</source>
        <translation>%1 位于只读文件系统上：请使其可写</translation>
    </message>
    <message>
        <source>%1 is version %2, but the server needs %3</source>
        <translation>%1 的版本是 %2，但服务器需要 %3</translation>
    </message>
    <message>
        <source>%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan</source>
        <translation>%1 指向位于 %2 的另一台服务器，它可能需要该链接：请在方案中为 Spark 选择其他符号链接</translation>
    </message>
    <message>
        <source>%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used</source>
        <translation>%1 无权创建 %2：请选择其他安装文件夹，或输入运行服务器的用户，以便使用 sudo</translation>
    </message>
    <message>
        <source>%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that</source>
        <translation>%1 无权使用 %2，因此无法启动、停止或重启此服务器：请使用 sudo</translation>
    </message>
    <message>
        <source>%1 may not write in %2: make this user the owner of that folder</source>
        <translation>%1 无权写入 %2：请将此用户设为该文件夹的所有者</translation>
    </message>
    <message>
        <source>%1 names, such as %2, do not resolve</source>
        <translation>有 %1 个名称无法解析，例如 %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts</source>
        <translation>%1 在此主机上解析为 %2，但在方案中是 %3：请更正 /etc/hosts</translation>
    </message>
    <message>
        <source>%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit</source>
        <translation>%1 用于启动此服务器且不会被更改，但其中缺少该节点的以下选项：%2。请将它们添加到该单元</translation>
    </message>
    <message>
        <source>%1 will belong to root, so the server will run as root: choose another user with --owner, or with &quot;Run servers as&quot;</source>
        <translation>%1 将属于 root，因此服务器将以 root 身份运行：请用 --owner 或“服务器运行用户”选择其他用户</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, and that the host is running</source>
        <translation>%1:%2 没有响应（%3）：请检查防火墙以及该主机是否在运行</translation>
    </message>
    <message>
        <source>%1:%2 refuses connections (%3): start that service, or correct the plan</source>
        <translation>%1:%2 拒绝连接（%3）：请启动该服务，或更正方案</translation>
    </message>
    <message>
        <source>Java is missing</source>
        <translation>缺少 Java</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first</source>
        <translation>Spark 需要符号链接 %1，但 %2 无法将 %3 作为文件夹打开：请先更正此问题</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable</source>
        <translation>Spark 需要符号链接 %1，但 root 无法写入 %2：请使该文件夹可写</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1: run as root first: %2</source>
        <translation>Spark 需要符号链接 %1：请先以 root 身份运行：%2</translation>
    </message>
    <message>
        <source>add each name to DNS or /etc/hosts, for example with the line &quot;%1&quot;</source>
        <translation>请将每个名称添加到 DNS 或 /etc/hosts，例如添加“%1”这一行</translation>
    </message>
    <message>
        <source>connections to other hosts were not tested: install bash or nc</source>
        <translation>未测试与其他主机的连接：请安装 bash 或 nc</translation>
    </message>
    <message>
        <source>create the user %1: it does not exist on this host</source>
        <translation>请创建用户 %1：此主机上没有该用户</translation>
    </message>
    <message>
        <source>deploy with sudo and without &quot;ssh.service&quot;: false, or add %1 to KillExcludeUsers in logind.conf</source>
        <translation>请使用 sudo 部署且不要设置 &quot;ssh.service&quot;: false，或将 %1 添加到 logind.conf 的 KillExcludeUsers 中</translation>
    </message>
    <message>
        <source>getent is missing: names and addresses, including the name of this host, were not looked up</source>
        <translation>缺少 getent：未查询名称和地址，包括此主机的名称</translation>
    </message>
    <message>
        <source>install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan</source>
        <translation>请安装合适的 JDK，并为此用户设置 JAVA_HOME，或在方案中设置 javaHome</translation>
    </message>
    <message>
        <source>ps is missing: install procps. Otherwise the launcher may start a second server</source>
        <translation>缺少 ps：请安装 procps，否则启动脚本可能会启动第二个服务器</translation>
    </message>
    <message>
        <source>set javaHome in the plan to %1, which has a suitable version</source>
        <translation>请在方案中将 javaHome 设为 %1，其版本合适</translation>
    </message>
    <message>
        <source>systemd-logind kills the processes of this user at logout, and the server has no systemd unit</source>
        <translation>systemd-logind 会在注销时终止此用户的进程，而该服务器没有 systemd 单元</translation>
    </message>
    <message>
        <source>the SVN client needs %1/.subversion, which %2 cannot create: create it for this user</source>
        <translation>SVN 客户端需要 %1/.subversion，但 %2 无法创建它：请为此用户创建该文件夹</translation>
    </message>
    <message>
        <source>the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run &quot;svn relocate OLD-URL %1&quot; as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead</source>
        <translation>Subversion URL 已更改，但服务器会继续使用旧仓库。请停止所有服务器，并用 svnadmin dump 和 load 将仓库复制到新位置。然后以 %2 身份在 %3 中运行“svn relocate OLD-URL %1”，再重新部署。如果是同一仓库中的新路径，请改用 svn move 和 svn switch</translation>
    </message>
    <message>
        <source>the checks could not be run as %1</source>
        <translation>无法以 %1 身份运行检查</translation>
    </message>
    <message>
        <source>the clock differs by %1 s from that of the deploying computer: use one time server for all hosts</source>
        <translation>时钟与执行部署的计算机相差 %1 秒：请让所有主机使用同一时间服务器</translation>
    </message>
    <message>
        <source>the clock is not synchronized: run an NTP client on this host and on all other nodes</source>
        <translation>时钟未同步：请在此主机和所有其他节点上运行 NTP 客户端</translation>
    </message>
    <message>
        <source>the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile</source>
        <translation>当 %1 自行启动服务器时，事件端口会保持开放：只有 DAS Setup 的单元才会关闭它们，且需要 systemd 231 或更高版本，并且没有 EnvironmentFile</translation>
    </message>
    <message>
        <source>the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan</source>
        <translation>堆大小为 %1 MB，但此主机只有 %2 MB：请增加内存，或在方案中设置更小的堆大小</translation>
    </message>
    <message>
        <source>this host cannot resolve its own name: add the line &quot;%1&quot; to /etc/hosts</source>
        <translation>此主机无法解析自己的名称：请将“%1”这一行添加到 /etc/hosts</translation>
    </message>
    <message>
        <source>this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment</source>
        <translation>此服务器曾经运行过，其仪表板不会出现在共享注册表中：请保存所需的仪表板，并在部署后重新添加</translation>
    </message>
    <message>
        <source>this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf</source>
        <translation>此用户只能打开 %1 个文件：请在 /etc/security/limits.conf 中将 nofile 提高到 4096 或以上</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself</source>
        <translation>Spark 需要符号链接 %1，但其他用户可以更改 %2 的指向：请自行创建该链接</translation>
    </message>
    <message>
        <source>root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself</source>
        <translation>root 不会将 %1 交给 %2，因为其他用户可以更改该路径：请删除该空目录，或自行更改其所有者</translation>
    </message>
    <message>
        <source>%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts</source>
        <translation>%1 是此节点在方案中的地址，但在此主机上无法解析：请将其添加到 DNS 或 /etc/hosts</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): %4. Check the address and the network</source>
        <translation>无法访问 %1:%2（%3）：%4。请检查地址和网络</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts</source>
        <translation>无法访问 %1:%2（%3）：其名称无法解析为 IPv4 地址。请将其添加到 DNS 或 /etc/hosts</translation>
    </message>
    <message>
        <source>port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan</source>
        <translation>端口 %1 已被其他程序占用：%2 需要该端口。请停止该程序，或在方案中选择其他端口</translation>
    </message>
    <message>
        <source>the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan</source>
        <translation>端口 %1 已被其他程序占用：请停止这些程序，或在方案中为此节点设置其他端口偏移量</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space</source>
        <translation>%1 有 %2 MB 可用，但此节点的角色需要 %3 MB：请释放磁盘空间</translation>
    </message>
    <message>
        <source>the heap needs %1 MB and Spark&apos;s executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf</source>
        <translation>堆需要 %1 MB，Spark 执行器需要 %2 MB，但此主机只有 %3 MB：请增加内存，或减小 spark-defaults.conf 中的 spark.worker.memory 和 spark.executor.memory</translation>
    </message>
    <message>
        <source>the server may use %1 MB of this host&apos;s %2 MB: leave 1 GB for Java itself and the system</source>
        <translation>服务器可能使用此主机 %2 MB 中的 %1 MB：请为 Java 本身和系统留出 1 GB</translation>
    </message>
    <message>
        <source>this host does not have the address %1: correct the address of this node in the plan</source>
        <translation>此主机没有地址 %1：请在方案中更正此节点的地址</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan</source>
        <translation>%1 将不再在服务器启动期间关闭事件端口：如需保留，请在方案中设置 cluster/closeEventPorts</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan</source>
        <translation>%1:%2 没有响应（%3）：请检查防火墙，或测试连接以更新方案</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>否则会向其他节点通告 0.0.0.0</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>仪表板节点不运行接收器、分析器或索引器</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>SVN 客户端库</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>所有节点共用一个配置注册表</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>所有节点共用一个治理注册表</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>二进制事件</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>二进制事件，此处未使用</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>两个节点，与 WSO2 指南一致</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE 位于 HBase 中</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO 位于 HBase 中</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>每个租户使用单独的目录</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>内置 Kerberos（如已启用）</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>内置 LDAP（如已启用）</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>每个节点都检出工件</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>集群中的其他所有节点</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>只有一个节点负责提交</translation>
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
        <translation>HBase，通过其 ZooKeeper 仲裁组访问</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE 位于 HBase 中</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>需要 Storm 集群</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>以第一个启用的模式为准，而 HA 排在后面</translation>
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
        <translation>端口偏移量，用于同一主机上的多个节点</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>一个接收器为主用，另一个为备用</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>必须启用一种模式</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>在每个节点上通过相同的路径访问安装目录</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>HA 模式支持两个接收器</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>加载 HBase 数据源</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>加载 HDFS 数据源</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark 应用页面</translation>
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
        <translation>Spark Driver</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Spark Executor</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Spark 文件</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>JDBC 驱动，通过符号链接访问</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>添加的 OSGi bundle，通过符号链接访问</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>数据目录，通过符号链接访问</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>服务器的 OSGi bundle，通过符号链接访问</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>服务器的库，通过符号链接访问</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark 历史页面</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark Master（REST）</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark Master 页面</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark Master</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>配置，通过符号链接访问</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>配置，通过符号链接访问。启动器会覆盖 load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>运行的 Master 达到此数量时 Spark 才启动</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark Worker 页面</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark Worker</translation>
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
        <translation>SVN 客户端库（SVNKit）</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Subversion 密码</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>此节点向其他节点通告的地址</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>分析器自行组建 Spark 集群</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>工件存放在 Subversion 中</translation>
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
        <translation>成员列表需要 wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>管理控制台的主机名</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>供用户和客户端使用的主机名</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>集群成员使用的端口，不叠加端口偏移量</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>共享注册表</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>共享注册表。其 cacheId 是数据库的 user@URL</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>原值 11000 也是 Spark Worker 的端口</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>共享的用户和角色</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift 身份验证（如已启用）</translation>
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
        <translation>用户和角色位于共享数据库中</translation>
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
        <source>Address for state requests of the other receiver</source>
        <translation>接收另一个接收器状态请求的地址</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>与另一个接收器同步事件的地址</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>启用或停用部署同步器</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>持久化事件处理状态</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>服务器等待的节点数</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE 位于数据库中</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO 位于数据库中</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase 的 ZooKeeper 仲裁组</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE 位于数据库中</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>由数据库的用户和 URL 组成</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase Master</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>HDFS 的 NameNode</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>共享配置注册表</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>配置注册表的数据库</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>JDBC 驱动类</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>JDBC 驱动</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>索引数据位于数据库中</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>数据库密码</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>ZooKeeper 仲裁组的端口</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>数据库用户</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>本地配置注册表的替换方式</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>本地治理注册表的替换方式</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>适用于此类数据库的测试查询</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>HBase 在 ZooKeeper 中的 znode</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>配置注册表的路径</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>JDBC URL</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server 的每个表只支持一个聚集索引</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>从 PostgreSQL 9.5 起可加快更新</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>服务器可使用的最大内存</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase Master</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>HDFS 地址</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>HDFS 数据目录</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>Subversion 仓库</translation>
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
        <translation>ZooKeeper 仲裁组</translation>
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
        <translation>成员发现方式</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>Spark Master 数</translation>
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
        <translation>是否为每个租户使用单独的目录</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>用户存储</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>是否使用 Storm</translation>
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
        <translation>挂载目标</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>是否使用部署同步器</translation>
    </message>
    <message>
        <source>Clients stay with the other receiver while this one starts</source>
        <translation>此接收器启动期间，客户端继续使用另一个接收器</translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation>在午夜删除旧事件</translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation>删除旧事件</translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation>在 REMOTE 模式下，数据 API 以管理员身份登录</translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation>链接使用负载均衡器的端口</translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation>清除所有表</translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation>仅清除原始事件，保留汇总数据</translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation>首次启动时使用的管理员密码。此后只能在管理控制台中更改</translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation>集群密钥的别名</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation>集群的密钥库</translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation>事件保留天数</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>集群密钥库的密码</translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation>门户通过负载均衡器调用自身</translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation>该存储创建 InnoDB 表</translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation>故障转移时间</translation>
    </message>
    <message>
        <source>The BPMN dashboards call their own server</source>
        <translation>BPMN 仪表板调用其所在的服务器</translation>
    </message>
    <message>
        <source>The BPMN dashboards sign in as the administrator</source>
        <translation>BPMN 仪表板以管理员身份登录</translation>
    </message>
    <message>
        <source>The configuration folder, for Spark&apos;s executors</source>
        <translation>配置目录，供 Spark 的 Executor 使用</translation>
    </message>
    <message>
        <source>With fewer threads, Spark&apos;s driver can hang</source>
        <translation>线程更少时，Spark Driver 可能卡住</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager 统计数据</translation>
    </message>
    <message>
        <source>The nodes follow a failover of the NameNode</source>
        <translation>节点会跟随 NameNode 的故障转移</translation>
    </message>
    <message>
        <source>The pool replaces connections that a failure of the database has broken</source>
        <translation>连接池会替换因数据库故障而中断的连接</translation>
    </message>
    <message>
        <source>Machine learner (H2O), if enabled</source>
        <translation>机器学习器（H2O），如已启用</translation>
    </message>
    <message>
        <source>A port for event sync that is free on this host</source>
        <translation>此主机上用于事件同步的空闲端口</translation>
    </message>
    <message>
        <source>A port for state requests that is free on this host</source>
        <translation>此主机上用于状态请求的空闲端口</translation>
    </message>
    <message>
        <source>All nodes must have one time zone</source>
        <translation>所有节点的时区必须相同</translation>
    </message>
    <message>
        <source>Spark&apos;s executors must have the time zone of the servers</source>
        <translation>Spark 的 Executor 必须使用服务器的时区</translation>
    </message>
    <message>
        <source>A setting of the connection pool</source>
        <translation>连接池的一项设置</translation>
    </message>
    <message>
        <source>Spark&apos;s default codec fails if /tmp is mounted with noexec</source>
        <translation>如果 /tmp 以 noexec 挂载，Spark 的默认编解码器会失败</translation>
    </message>
    <message>
        <source>H2O reads and writes files without a sign-in. Only deep learning needs it</source>
        <translation>H2O 无需登录即可读写文件。只有深度学习需要它</translation>
    </message>
    <message>
        <source>Hazelcast&apos;s HTTP and memcache interfaces have no sign-in</source>
        <translation>Hazelcast 的 HTTP 和 memcache 接口无需登录</translation>
    </message>
    <message>
        <source>Only nodes with this password can join the cluster</source>
        <translation>只有持有此密码的节点才能加入集群</translation>
    </message>
    <message>
        <source>Only nodes with this password can use Spark</source>
        <translation>只有持有此密码的节点才能使用 Spark</translation>
    </message>
    <message>
        <source>Passwords from other hosts must not travel over plain HTTP</source>
        <translation>来自其他主机的密码不得通过明文 HTTP 传输</translation>
    </message>
    <message>
        <source>Spark&apos;s REST server runs programs without a sign-in</source>
        <translation>Spark 的 REST 服务无需登录即可运行程序</translation>
    </message>
    <message>
        <source>Spark&apos;s other pages answer only this host</source>
        <translation>Spark 的其他页面只响应本主机</translation>
    </message>
    <message>
        <source>The cluster does not use remote JMX</source>
        <translation>集群不使用远程 JMX</translation>
    </message>
    <message>
        <source>The cluster password, from which a new node gets its own</source>
        <translation>集群密码，新节点由此得到自己的密码</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s application shows the keystore password to everyone</source>
        <translation>Spark 应用页面会向任何人显示密钥库密码</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s master could end the application without a sign-in</source>
        <translation>Spark 主节点页面无需登录即可结束应用</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS)</source>
        <translation>二进制登录（TLS）</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS), unused here</source>
        <translation>二进制登录（TLS），此处未使用</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS)</source>
        <translation>Thrift 登录（TLS）</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS), unused here</source>
        <translation>Thrift 登录（TLS），此处未使用</translation>
    </message>
</context>
</TS>
