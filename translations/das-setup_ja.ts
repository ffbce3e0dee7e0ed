<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ja" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>%1 に書き込み先の「home」がありません。指定するか、バンドルを作成してください</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>プランにノードがありません</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>プランにノード「%1」はありません</translation>
    </message>
    <message>
        <source>%1: restored after an interrupted deployment</source>
        <translation>%1: 中断された適用を取り消しました</translation>
    </message>
    <message>
        <source>nothing was changed; stop the server, or use --yes</source>
        <translation>何も書き込みませんでした。サーバーを停止するか、--yes を指定してください</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>バックアップ: %1</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>このコンピューターのノードはすべて最新です</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>エラー: %1、警告: %2、ヒント: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: 「%1」には対応していません。対応製品は `das-setup products` で一覧できます</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: 製品パックが指定されていません。zip または展開済みフォルダーを指定してください</translation>
    </message>
    <message>
        <source>%1: not deployed to %2</source>
        <translation>%1: %2 には何も書き込みませんでした</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: テスト %1 はありません。%2 を使ってください</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter 0 to 3600 seconds</source>
        <translation>--timeout: %1 は 0 ～ 3600 の秒数ではありません</translation>
    </message>
    <message numerus="yes">
        <source>%1  %2  %n files</source>
        <translation>
            <numerusform>%1  %2  %n ファイル</numerusform>
        </translation>
    </message>
    <message>
        <source>was edited after the last deployment</source>
        <translation>書き込み後に編集されています</translation>
    </message>
    <message>
        <source>nothing was changed; --force restores the files and keeps a backup of the edited ones</source>
        <translation>何も変更しませんでした。--force を指定すると古いファイルに戻し、編集されたファイルはバックアップに残します</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>元に戻すものはありません</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: 「%1」には対応していません。対応製品は `das-setup products` で一覧できます</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: 「%1」は不明です。fully-distributed、minimum-ha、custom のいずれかを使ってください</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: %1 に %2 はありません。%3 を使ってください</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: サンプルパックは %1 です。--product は省いてください</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>ほかのユーザーがこのファイルを読み取りまたは変更できます。chmod 600 を実行してください</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>オブジェクト {...} でなければなりません</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: 引用符で囲んだ文字列でなければなりません</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: 2 回記述されています</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>デスクトップのキーリングを待っています。ロック解除が必要かもしれません。</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE or %2</source>
        <translation>%1 が必要です。--secrets FILE か環境変数 %2 で、または端末で尋ねられたときに指定してください</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: 「%1」は、プランのノードを使った NODE=FILE の形になっていません</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: 「%1」にファイルの指定がありません</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>WSO2 DAS または EI Analytics のクラスターを構成します。</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>開くプラン。</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>全ページの画像を書き出して終了します。</translation>
    </message>
    <message>
        <source>%1: the installation folder is missing; unpack the product pack there</source>
        <translation>%1: そのようなフォルダーはありません。先にパックを展開してください</translation>
    </message>
    <message>
        <source>was edited after the changes were computed; review them again</source>
        <translation>変更内容の算出後に変更されています。もう一度確認してください</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder; choose another one</source>
        <translation>%1 と %2 の書き込み先が同じです。それぞれ別のインストールフォルダーを指定してください</translation>
    </message>
    <message>
        <source>an earlier deployment was interrupted; run das-setup restore first</source>
        <translation>以前の適用がここで中断されています。先に das-setup restore を実行してください</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>中止しました。何も書き込んでいません</translation>
    </message>
    <message>
        <source>is not a file list of a das-setup backup</source>
        <translation>das-setup の一覧ではありません</translation>
    </message>
    <message>
        <source>the file name contains a line break; rename it</source>
        <translation>改行を含むファイル名は書き込めません。名前を変更してください</translation>
    </message>
    <message>
        <source>cannot be removed</source>
        <translation>削除できません</translation>
    </message>
    <message>
        <source>was edited after an interrupted deployment; run das-setup restore here to see the differences</source>
        <translation>ここで適用が中断された後に編集されています。インストールフォルダーに das-setup restore を実行し、差分を確認してください</translation>
    </message>
    <message>
        <source>was edited after apply.sh deployed it; the deployed version is not available</source>
        <translation>apply.sh による書き込み後に編集されています。apply.sh は書き込んだ内容の控えを残しません</translation>
    </message>
    <message>
        <source>%1 must have the form FILE//XPATH,false; correct or remove the line</source>
        <translation>%1 が FILE//XPATH,false の形ではありません。行を直すか削除してください</translation>
    </message>
    <message>
        <source>%1 refers to %2, which is missing from the product pack; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 が指す %2 はパックにありません。ciphertool.sh が途中で止まります。行を直すか削除してください</translation>
    </message>
    <message>
        <source>the XPath of %1 is not supported; use a plain path to the element</source>
        <translation>%1 のパスを確認できません。要素まで 1 段ずつたどるパスを書いてください</translation>
    </message>
    <message>
        <source>the XPath of %1 matches nothing in %2; correct or remove the line. Otherwise ciphertool.sh fails</source>
        <translation>%1 のパスに当たるものが %2 にありません。ciphertool.sh が途中で止まります。行を直すか削除してください</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-text.properties; add it, or remove the alias. Otherwise the alias becomes the password</source>
        <translation>%1 の行が cipher-text.properties にありません。エイリアスそのものがパスワードになってしまいます。行を追加するか、エイリアスを削除してください</translation>
    </message>
    <message>
        <source>%1 is missing from cipher-tool.properties; add it, or remove the password. Otherwise ciphertool.sh fails</source>
        <translation>%1 の行が cipher-tool.properties になく、ciphertool.sh がそこで止まります。行を追加するか、パスワードを削除してください</translation>
    </message>
    <message>
        <source>contains more than %1 aliases, which is not supported</source>
        <translation>エイリアスが %1 個を超えているため、確認できません</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 はパックにありません。起動コマンドがその役目を果たします</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 はパックにありません。ノード上のこのファイルに次を設定してください: %2</translation>
    </message>
    <message>
        <source>%1 contains %2 encrypted passwords, which are not changed. To change one, run ciphertool.sh -Dchange</source>
        <translation>%1 には暗号化済みのパスワードが %2 個あり、そのまま残しました。変更したパスワードは ciphertool.sh -Dchange で設定してください</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>%1 に ${ が含まれ、製品が置き換えてしまいます。これを含まないパスワードにしてください</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>%1 に改行など、ファイルに書けない文字が含まれています。これを含まないものにしてください</translation>
    </message>
    <message>
        <source>enter a password for %1: Secure Vault does not support empty ones</source>
        <translation>%1 のパスワードが空です。Secure Vault は空のパスワードを保存できません。パスワードを決めるか、Secure Vault を使わないでください</translation>
    </message>
    <message>
        <source>choose a password without ] for %1: Secure Vault does not support it</source>
        <translation>%1 のパスワードに ] が含まれ、ciphertool.sh がそこで切ってしまいます。これを含まないものにするか、Secure Vault を使わないでください</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>%1 MB を超えています。これほど大きい設定ファイルはありません</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>NUL バイトが含まれています。テキストファイルではありません</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>キー %1 が複数回あります (行 %2)。1 つだけ残してください</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>properties ファイルにはキーと値しかありません</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>キーが指定されていません</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>キー %1 がありません</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 が複数回あります (行 %2)。1 つだけ残してください</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 は変数名ではありません</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>%1 を起動する java コマンドがありません</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 は -Dname のような Java オプションではありません</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>%1= で始まる行がありません</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>シェルスクリプトには変数と Java オプションしかありません</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>%1 の引用符の付け方では、どこまでが値か決まりません</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>%1 の新しい値に改行が含まれています</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>エンコーディング %1 には対応していません。ファイルを UTF-8 で保存してください</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>バイト列が %1 ではありません。ファイルか、宣言されたエンコーディングを直してください</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>2 つの編集が重なっているか、テキストの範囲外です</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>エンコーディング %1 では書けない文字があります</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>内部サブセットを持つ文書型宣言があり、安全に編集できません。取り除いてください</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>属性が %1 個を超えるタグがあります</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>%1 に %2 か所が一致します (行 %3)。1 か所にしてください</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>%1 に一致するものがありません。%2 はあります</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 に一致するものがありません</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 は %2 の兄弟要素ではありません</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>書き込む内容が %1 に一致しません</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>パス %1 は要素を指さなければなりません</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>XML ファイルに Java オプションはありません</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>新しい値に XML で表せない文字が含まれています</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>挿入する XML の名前、コメント、CDATA セクションに、ファイルのエンコーディングで表せない文字が含まれています</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>要素 %1 にはテキストがあるため、要素を入れられません</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>挿入する XML に NUL バイトが含まれています</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>挿入する XML: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>整形式の XML ではありません: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>整形式の XML ではありません: &amp; の後が既知の実体ではありません。テキスト中では &amp;amp; と書きます</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>要素の階層が %1 を超えています</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>タグに書かれていない属性があります</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>パスの終わり</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>要素名</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>引用符で囲んだ値</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>閉じ引用符</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>パス %1 が正しくありません: %3 桁目には%2が必要です</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>要素 %1 には要素があるため、テキストを設定できません</translation>
    </message>
    <message>
        <source>cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore password on each host; create bundles and follow the runbook, or turn Secure Vault off</source>
        <translation>cluster/secureVault: Secure Vault を使うと、ciphertool.sh が各ホストでキーストアのパスワードを尋ね、起動のたびにも尋ねられますが、プレイブックは応答できません。バンドルを書き出して手順書に従うか、Secure Vault を無効にしてください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>ノード ID「%1」はファイル名にできません。英数字と - を使ってください</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>「%1」という名前のノードが 2 つあります。それぞれ別の ID を付けてください</translation>
    </message>
    <message>
        <source>not enough disk space: %1 free, %3 needed for %2 whole packs; free some, or choose another folder</source>
        <translation>ここの空きは %1 ですが、全ノード (%2) の完全パックには %3 必要です。空きを増やすか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>作成できません</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>書き込めません: %1。別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>作成できません</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>フォルダーでないものがあり、妨げになっています。削除するか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>ファイルでないものがあり、妨げになっています。削除するか、別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>書き込めません: %1</translation>
    </message>
    <message>
        <source>was changed while it was read; try again</source>
        <translation>読み取り後に変更されています。最初からやり直してください</translation>
    </message>
    <message>
        <source>is a folder, but whole packs need a zip; set &quot;source&quot; to the zip from WSO2, or create bundles of the changed files</source>
        <translation>フォルダーです。完全パックは zip から作られます。ダウンロードしたままのパックの zip を「source」に指定するか、変更ファイルだけのバンドルを書き出してください</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>zip に入れられません: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>読み取れません</translation>
    </message>
    <message>
        <source>cannot be written</source>
        <translation>書き込めません</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>URL オプション</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>ドライバークラス</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>Secure Vault の使用</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 の%1</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1 で</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>ほか %1 ノードで</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: %2が「%3」ですが、%5は「%4」です</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>そこを「%1」にするか、ほかのすべてをここの値にしてください</translation>
    </message>
    <message>
        <source>All nodes must have the same.</source>
        <translation>全ノードで同じでなければなりません。</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>「%1」はプランに入れられない値です</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>製品も受け付けないか、起動時に補う値です。</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>そこで直すか、プランに入力してください</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>%1 のメンバーに %2 (%3) がありません</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>そのノードをほかのノード経由でしか見つけられません。</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>ほかのノードが 1 つも載っていません。</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>メンバーを追加してください</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>%1 のメンバー %2 に当たるインストールフォルダーがありません</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>インストールフォルダーが指定されていないか、アドレスが誤っています。</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>そのインストールフォルダーも読み込むか、メンバーを削除してください</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>%1 のメンバーに自分自身 (%2) があります</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>そのアドレスではほかのノードは見つかりません。</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>代わりにほかのノードを載せてください</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>%1 も %2 もコミットします</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>2 つがコミットすると互いに上書きします。</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>1 つを除いて AutoCommit を false にしてください</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 は H2、つまりそのノードだけのファイルです</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>中身はほかのノードから見えません。</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: %2 の URL にガイドの仮の値が残っています</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: %2 の URL が jdbc:mysql://HOST:PORT/DATABASE の形ではありません</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>プランで扱える MySQL サーバーは 1 台です。</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>実際の値を書いてください</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>直すか、プランにデータベースを入力してください</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: %2 の URL またはユーザーがボールトに入っています</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>ファイルにはそのエイリアスしかありません。</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>プランに入力してください</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: %2 の URL にパスワードが含まれています</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>プランには取り込みません。</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>URL から取り除いてください。パスワードには専用の欄があります</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: %2 が使うデータソース「%3」がありません</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>コメントの中にあるか、名前が違うのかもしれません。</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>存在するデータソースを指定してください</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: %2 にデータソースの指定がありません</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>要素がないか、綴りが違います。</translation>
    </message>
    <message>
        <source>Enter a datasource; `das-setup diff` shows where</source>
        <translation>データソースを指定してください。場所は `das-setup diff` で分かります</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>%1 は%2を自分のデータベースに置いています</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>「%1」はこのノードのレジストリが使うものです。</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>全ノードで共有するデータソースを指定してください</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: データソース %2 を使うストアがありません</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>イベントが HBase に入りません。</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>analytics-config.xml で指定するか、削除してください</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>%1 は HA モードで動きますが、レシーバーではありません</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>レシーバーからアクティブの役を奪うおそれがあります。</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>このノードの HA モードを無効にしてください</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>%1 も、ほかの 2 つのレシーバーと同じく HA モードで動きます</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>すべてのイベントをもう一度発行します。</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 は HA モードでないレシーバーです</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>どのモードも有効ではありません。すべてのレシーバーがすべてのイベントを発行します。</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>有効なモードのうち最初のものは「%1」で、最初のものだけが使われます。すべてのレシーバーがすべてのイベントを発行します。</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>モード HA を有効にし、それより前のモードは無効にしてください</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>%1 に %2 がありません</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>%1 のパックには必ず含まれています。</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>パックから取り出してください</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: %2 が 2 回あります</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>製品は %1 行目のものを読みます。</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>もう一方を削除してください</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>%1 でデータソース %2 が 2 回定義されています</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>最初のものは %1 の %2 行目です。サーバーはその先のデータソースを読み込みません。</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>どちらかを削除してください</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: %2 と値の間に区切りがありません</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>行全体が名前とみなされ、どこからも参照されません。</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>%1 の後に空白を入れてください</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>%1 の役割を決める起動コマンドはインストールフォルダーにないため、%2 とみなします</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>オプションなしで起動したノードはすべての役割を果たします。</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>プランの役割を直してください</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 は展開したままの %2 です</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>クラスターの設定がまったくありません。</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>設定するか、対象から外してください</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>自分のレジストリ</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>ユーザーストア</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>マウントするレジストリ</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>処理済みデータ</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>フォルダーではありません。ノードのインストールフォルダーを指定してください</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>%1 ですが、前のインストールフォルダーは %2 です。1 つのクラスターの製品は 1 つです</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>2 回指定されています</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>%1 は %2 をマウントしていません</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>レジストリのその部分がこのノードだけのものになります。</translation>
    </message>
    <message>
        <source>Add the mount; `das-setup diff` shows it</source>
        <translation>マウントを追加してください。`das-setup diff` で分かります</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: %2 のマウントはどのデータベースにもつながりません</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>両方に同じ名前を付けてください。それまでにノードが自分のレジストリに書いたものはそこに残ります</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>ID が「%1」で dbConfig を持つ remoteInstance がありません。</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>名前が「%1」で dataSource を持つ dbConfig がありません。</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: cacheId が %2 のユーザーと URL ではありません</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>dbConfig があるため効果はありません。</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>bin/version.txt がありません。パックの zip か、bin のあるフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1 は Data Analytics Server の後継で、設定ファイルが異なります</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>%1 のバージョンが分かりません</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 には対応していません</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>%2 のない %1 です。このパックには分析サーバーが含まれていません</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>これは %1 の分析フォルダーです。%2 として含んでいるパック自体のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>%2 のない %1 です。このパックには Integrator はありますが、分析サーバーがありません</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>ありません。bin のあるフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1。対応しているのは %2 です。</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>パック内のパスではありません</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>パックの外に出るシンボリックリンク経由です。ファイル自体を置いてください</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ファイルではありません。製品パックではここはファイルです</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>%1 バイトあります。%2 バイトを超える設定ファイルはありません</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>サンプルパック</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>製品パックが指定されていません。パックの zip または展開済みフォルダーを選んでください</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>存在しません。製品パックの zip または展開済みフォルダーを選んでください</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>パイプまたはデバイスです。製品パックの zip または展開済みフォルダーを選んでください</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>読み取れません: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>は破損しています。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>エントリ「%1」がファイルでもフォルダーでもあります。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>エントリ「%1」が zip のフォルダーの外に出ています。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>エントリ「%1」が 2 回あります。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>zip として開けません: %1。パックの zip または展開済みフォルダーを選んでください</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>暗号化されています。ダウンロードしたままのパックを使ってください</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>読み取れません: %1。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>数値が大きすぎます</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>入れ子が深すぎます</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>%1 MB を超えています。これほど大きいプランはありません</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>有効な JSON ではありません: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>NUL バイトが含まれています</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>引用符で囲んだ文字列でなければなりません</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>整数でなければなりません</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>範囲外です</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>true または false でなければなりません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>「%1」は不明です。%2 を使ってください</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>リスト [...] でなければなりません</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>ありません</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>2 回あります</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; use --secrets FILE or the environment</source>
        <translation>プランにパスワードは入れられません。--secrets FILE または環境変数を使ってください</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>%1 ノードを超えるクラスターは扱いません</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>%1 とこのコンピューターの時計は合っています</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>%1 の時計はこのコンピューターより %2 進んでいます</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>%1 の時計はこのコンピューターより %2 遅れています</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>全マシンの時計を 1 つのタイムサーバーに合わせてください</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>最初の起動前に時計を合わせてください。ずれていると HBase がリージョンサーバーを拒否し、イベントの時刻も狂います。全マシンの時計を 1 つのタイムサーバーに合わせてください</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC のフレームではありません</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC の応答ではありません</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>Hadoop RPC の応答が途中で切れています</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 ほか %2 件</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>HBase が 0.96 より古く、DAS が読める znode ではありません</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>DAS には HBase 1.1.2 以降が必要です</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>HBase が古すぎます</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase は ZooKeeper の %1 に登録されています</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>HBase がバージョンを返しません</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>%1 is %2 on this computer, but %3 in the plan</source>
        <translation>%1 はここでは %2、プランでは %3 です</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>HBase がクライアントに返す名前をここで解決できません: %1</translation>
    </message>
    <message>
        <source>Add their addresses to the hosts table of the plan</source>
        <translation>プランのホスト表にアドレスを入力してください</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>名前を解決できません</translation>
    </message>
    <message>
        <source>Correct the hosts table of the plan, or the hosts file of this computer</source>
        <translation>プランのホスト表か、このコンピューターの hosts ファイルを直してください</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>HBase にアクティブなマスターがありません</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1 を使ってください</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>アクティブなマスターは %1 です</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>HBase にリージョンサーバーがありません</translation>
    </message>
    <message>
        <source>The time was up</source>
        <translation>時間が足りませんでした</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>HBase の場所が ZooKeeper から分かりません</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>マスター</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>リージョンサーバー</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>ZooKeeper のログを確認してください</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>ZooKeeper に %1 がありません。HBase がこの ZooKeeper で起動したことがありません</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>このクォーラムで HBase を起動するか、HBase が使っているクォーラムを指定してください</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>ZooKeeper には、DAS が HBase を探す %2 ではなく %1 があります</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>ZooKeeper の %1 を読み取れません: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>クォーラムのどのメンバーともセッションを開けません: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>NameNode が応答しません</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 は NameNode ではありません。HTTP で応答しています</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>Web ページのポートではなく、fs.defaultFS のポート (通常 8020 または 9000) を指定してください</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>%1 は Kerberos を要求します</translation>
    </message>
    <message>
        <source>DAS does not support it. Use a cluster whose hadoop.security.authentication is simple</source>
        <translation>DAS は Kerberos なしで HDFS にサインインします。hadoop.security.authentication が simple のクラスターを使ってください</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 は Hadoop のサーバーですが、NameNode ではありません</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>core-site.xml の fs.defaultFS のホストとポートを指定してください</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>%1 はまだ起動中です</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>しばらくしてからもう一度テストしてください</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>%1 が接続を拒否しました: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>NameNode のログを確認してください</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>NameNode です。バージョンはスーパーユーザーにしか返しません</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>Hadoop %1 の NameNode です</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>DAS には Hadoop 2.6.0 以降が必要です</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>アクティブな NameNode です</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>状態が %1 の NameNode で、ファイルを提供しません</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan</source>
        <translation>プランにアクティブな NameNode を指定してください</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>アクティブな NameNode でなければ分かりません</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>NameNode から回答がありません: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode がセーフモードです。今は書き込みができません</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>セーフモードではありません</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>セーフモードを抜けるまでノードを起動しないでください: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>ブロックが %1 個欠落、%2 個破損しています</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>停止している DataNode を起動し、hdfs fsck / を実行してください</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>空きが %2 中 %1 しかありません</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>DataNode の容量を増やしてください</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>DataNode が 1 台も参加しておらず、容量がありません</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>DataNode を起動し、ログを確認してください</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>%2 中 %1 が空いています</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>NameNode がエラーを返しました: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>サーバー</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>セーフモード</translation>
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
        <translation>ポートを確認してください。Web ページのポートではなく、NameNode の core-site.xml の fs.defaultFS のポート (通常 8020 または 9000) です</translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 は NameNode ではありません: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>HBase として応答しています</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>%1 の Hadoop IPC はバージョン %2 で、Hadoop 2.1 より古いものです</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>ポートを確認してください。ZooKeeper のクライアントは clientPort (通常 2181) に接続します</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>%1 は ZooKeeper サーバーですが、サービスを提供していません。クォーラムが成立していないか、まだ起動中です</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>ほかのメンバーを起動し、zoo.cfg の server 行を確認してください</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ZooKeeper の応答ではありません</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>srvr に応答しません</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 は ZooKeeper のプロトコルで応答しません: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>クォーラムの唯一のメンバーです</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>クォーラムは %2 メンバー中 %1 が動いている限り成立します</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>ZooKeeper サーバーです</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>サーバーが応答しません</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>そのメンバーのログを確認してください</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>セッションを開けません</translation>
    </message>
    <message>
        <source>Opens a session: the quorum is complete</source>
        <translation>セッションを開けます。クォーラムは成立しています</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>セッションを開けます</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>コマンド srvr に応答しません</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>単独で動いており、ほかの %1 メンバーを認識していません</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>各メンバーの zoo.cfg に全メンバーの server 行を書くか、プランにこの 1 台だけを指定してください</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1、%2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>セッション</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>役割</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>ZooKeeper が %2 以内に %1 について応答しませんでした</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>ZooKeeper が %1 の読み取りを許可しません</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>ZooKeeper から %1 を取得できません: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 は ZooKeeper のアドレスではありません</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>%1 は %2 以内にセッションを開きませんでした</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>リゾルバーが %2 以内に %1 について応答しませんでした</translation>
    </message>
    <message>
        <source>this computer cannot resolve %1</source>
        <translation>%1 はこのコンピューターで解決できません</translation>
    </message>
    <message>
        <source>The name server does not respond for %1</source>
        <translation>このコンピューターのリゾルバーが %1 について応答しません</translation>
    </message>
    <message>
        <source>Each node gets the line “%1 %2” in its hosts file</source>
        <translation>各ノードにはバンドルの hosts ファイルから行「%1 %2」が入ります</translation>
    </message>
    <message>
        <source>Check the spelling, or add its address to the hosts table of the plan</source>
        <translation>綴りを確認するか、プランのホスト表にアドレスを入力してください</translation>
    </message>
    <message>
        <source>It is this computer itself</source>
        <translation>このコンピューター自身を指します</translation>
    </message>
    <message>
        <source>%1 is %2 in the plan, but resolves to %3 on this computer</source>
        <translation>%1 はプランでは %2 ですが、このコンピューターでは %3 に解決されます</translation>
    </message>
    <message>
        <source>Correct the plan, or the hosts file or name server of this computer</source>
        <translation>どちらかが誤りです。プランか、このコンピューターの hosts ファイルまたはネームサーバーを直してください</translation>
    </message>
    <message>
        <source>%1 resolves to %2</source>
        <translation>%1 は %2 に解決されます</translation>
    </message>
    <message>
        <source>Not tested: it does not resolve here</source>
        <translation>未実行: ここでは解決できません</translation>
    </message>
    <message>
        <source>%1 has no reverse DNS entry</source>
        <translation>%1 を逆引きできません</translation>
    </message>
    <message>
        <source>HBase and HDFS need it. Add it to the name server, or add the line “%1 %2” to the hosts file of each host</source>
        <translation>HBase と HDFS は正引きと逆引きの両方を使います。ネームサーバーに逆引きレコードを追加するか、各マシンの hosts ファイルに行「%1 %2」を追加してください</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2, not %3</source>
        <translation>%1 の逆引きは %3 ではなく %2 です</translation>
    </message>
    <message>
        <source>Put the name from the plan first in the hosts file, or in the reverse DNS entry</source>
        <translation>プランで使う名前を、hosts ファイルの行またはネームサーバーの逆引きレコードの先頭にしてください</translation>
    </message>
    <message>
        <source>The reverse DNS entry of %1 is %2</source>
        <translation>%1 の逆引きは %2 です</translation>
    </message>
    <message>
        <source>In the plan, %1 has the loopback address %2</source>
        <translation>プランで %1 にループバックアドレス %2 が指定されています</translation>
    </message>
    <message>
        <source>This is correct only if everything runs on one host</source>
        <translation>同じマシンにしか届きません。すべてを 1 台で動かす場合にだけ正しい設定です</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2 on this computer, but is %3 in the plan</source>
        <translation>%1 はこのコンピューターでループバックアドレス %2 に解決されますが、プランでは %3 です</translation>
    </message>
    <message>
        <source>Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts cannot reach its server</source>
        <translation>/etc/hosts の %1 の行を「%2 %1」に置き換えてください。そこからアドレスを得るサーバーには、ほかのマシンから届きません</translation>
    </message>
    <message>
        <source>%1 resolves to the loopback address %2</source>
        <translation>%1 はループバックアドレス %2 に解決されます</translation>
    </message>
    <message>
        <source>On each node, this is the node itself. Use a name or address that the others can reach</source>
        <translation>どのノードでもそのノード自身を指します。ほかのノードから届く名前またはアドレスを使ってください</translation>
    </message>
    <message>
        <source>It is not a loopback address</source>
        <translation>ループバックアドレスではありません</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>停止中</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>%2 の %1 ポートはすべて空いています</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 はすでに動いています (プロセス %2)。使用中: %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>ファイルを置き換える前に停止してください</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>このコンピューターの何かが %1 のポートを使っています: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>「ss -ltnp」で調べて停止するか、%1 に別のポートまたはポートオフセットを指定してください</translation>
    </message>
    <message>
        <source>Name to address</source>
        <translation>正引き</translation>
    </message>
    <message>
        <source>Address to name</source>
        <translation>逆引き</translation>
    </message>
    <message>
        <source>Loopback</source>
        <translation>ループバック</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>空きポート</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>ホスト</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>その前に作成したもの: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>URL オプションは暗号化を要求していますが、サーバーが対応していません</translation>
    </message>
    <message>
        <source>The plan has no driver class</source>
        <translation>プランにドライバークラスの指定がありません</translation>
    </message>
    <message>
        <source>Use com.mysql.jdbc.Driver, or %1 from Connector/J 8 on</source>
        <translation>com.mysql.jdbc.Driver、Connector/J 8 以降なら %1 を使ってください</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>%1 にクラス %2 がありません</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 は %2 には古すぎます</translation>
    </message>
    <message>
        <source>%1 works with %2</source>
        <translation>%1 は %2 で使えます</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>%2 が %1 を拒否しました。ユーザーまたはパスワードが違います</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>両方を確認し、このコンピューターからの接続がこのアカウントに許可されているかも確認してください。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>%1 は %2 ではパスワードでサインインしません</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>そのアカウントはマシン自体のログインを使っています。クラスター用にパスワード付きのユーザーを作成してください</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>%2 はこのコンピューターからの接続をすべて拒否します</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>全ノードのアドレスと、テスト用にこのコンピューターのアドレスに対してアカウントを作成してください: CREATE USER &apos;name&apos;@&apos;address&apos;。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>接続の失敗が多すぎたため、%2 がこのコンピューターをブロックしています</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>サーバーで FLUSH HOSTS を実行し、max_connect_errors を増やしてください</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>%2 はこれ以上接続を受け付けません</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>max_connections またはユーザーの上限を増やしてください。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>%1 には %2 でその操作を行う権限がありません: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>管理者に権限を付与してもらってください: GRANT ALL PRIVILEGES ON database.* TO そのユーザー</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>%1 のパスワードは旧形式で、もう受け付けられません</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>old_passwords=0 でパスワードを設定し直してください</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>%1 のパスワードの有効期限が切れています</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>ALTER USER で期限なしの新しいパスワードを設定してください</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>アカウント %1 はロックされています</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>ALTER USER ... ACCOUNT UNLOCK で解除してください。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>%2 は暗号化接続しか受け付けません</translation>
    </message>
    <message>
        <source>Remove useSSL=false from the JDBC URL</source>
        <translation>URL オプションから useSSL=false を取り除いてください</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>%1 のサインイン方式はここでは使えません: %3</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the package libmariadb3 here</source>
        <translation>アカウントを mysql_native_password または caching_sha2_password にしてください。後者の場合、このプログラムにはパッケージ libmariadb3 のプラグインが必要です</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>%2 は、パスワードが漏れうる方式かここで未知の方式で %1 にサインインを求めています</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>アカウントを mysql_native_password または caching_sha2_password にしてください</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>%1 のサインインが途中で切れました: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>caching_sha2_password では、サーバーに TLS または RSA 鍵が必要で、後者の場合 Connector/J の URL オプションに allowPublicKeyRetrieval=true が必要です。または、アカウントを mysql_native_password にしてください</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>%2 への暗号化接続ができませんでした: %3</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or add useSSL=false to the JDBC URL</source>
        <translation>サーバーの証明書と tls_version を確認するか、URL オプションに useSSL=false を指定してください</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 は現在 Galera クラスターに参加していません: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>再参加させるか、そのクラスターの別のノードを指定してください</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>%2 はシャットダウン中です</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>起動してから、もう一度テストしてください</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 は変更を受け付けません: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>レプリカではなくプライマリサーバーを指定するか、read_only を無効にしてください</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>%2 がその名前を受け付けません: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>英数字とアンダースコアで 64 文字以内にしてください</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>%2 の応答が MySQL プロトコルに反しています: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>ポートと、サーバーまでの経路にあるものを確認してください</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>%2 が接続を閉じました</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>サーバーのエラーログを確認してください。ここでの応答: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>%2 はパスワードなしの %1 を拒否しました</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>パスワードを入力してください</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>%2 の応答: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>サーバーのマニュアルでエラー %1 を調べてください</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>暗号化</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>サインイン</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>権限</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>文字セット</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>接続数</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>ドライバー</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>%1 が応答しました: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>サーバーの TLS を有効にするか、URL オプションに useSSL=false を指定してください</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>URL オプションは暗号化を求めていますが、サーバーが対応していません。データは平文で流れます</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>サーバーは暗号化に対応せず、要求もされていません</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>接続がそこまで進みませんでした</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>サーバーは暗号化に対応していますが、URL オプションで無効になっています</translation>
    </message>
    <message>
        <source>Encrypted with %1; the driver also checks the certificate, which this test does not</source>
        <translation>%1 で暗号化されます。ドライバーは証明書も検証しますが、このテストでは検証しません</translation>
    </message>
    <message>
        <source>Import it into Java&apos;s truststore on each node, or add verifyServerCertificate=false to the JDBC URL</source>
        <translation>各ノードの Java トラストストアに取り込むか、URL オプションに verifyServerCertificate=false を追加してください</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>%1 で暗号化されます。証明書は検証されません</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>%1 は暗号化接続でしかサインインできません</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>サインインが必要です</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>暗号化が必要です</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>データベースが必要です</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>サーバーが必要です</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 と %2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>サーバーには %1 がありますが、大文字と小文字を区別します。 </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>%1 はこのサーバーでは同じデータベースです</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>大文字と小文字を区別しません (lower_case_table_names は %1)。それ以外の点で異なる名前にしてください</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%2 個中 %1 個のデータベースがないか %3 に見えず、%3 には作成の権限もありません: %4</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>管理者に das-setup databases の SQL を実行してもらい、続けて次を実行してもらってください: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%2 個中 %1 個のデータベースがありません: %3</translation>
    </message>
    <message>
        <source>%1 can create them: das-setup databases PLAN --create</source>
        <translation>%1 で作成できます: das-setup databases PLAN --create</translation>
    </message>
    <message>
        <source>All %1 databases of the plan exist</source>
        <translation>プランの %1 個のデータベースがすべてあります</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>%1 はすべてのデータベースでテーブルを作成して使えます</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>%1 には %3 に対する %2 がありません</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>それぞれについて: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>%1 nodes with %2 pools of %3 each. </source>
        <translation>%1 ノード、各 %2 プール、プールごとに %3 接続です。 </translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2, and others use %3</source>
        <translation>サーバーの上限は %1 接続ですが、このクラスターは最大 %2 接続を開き、ほかが %3 接続を使っています</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>my.cnf の max_connections を %1 にしてください</translation>
    </message>
    <message>
        <source>%1 can use %2 connections, but this cluster may open %3</source>
        <translation>%1 の上限は %2 接続ですが、このクラスターは最大 %3 接続を開きます</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>アカウントの MAX_USER_CONNECTIONS を %1 に増やしてください</translation>
    </message>
    <message>
        <source>The server allows %1 connections. This cluster may open %2</source>
        <translation>サーバーの上限は %1 接続で、このクラスターは最大 %2 接続を開きます</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1</source>
        <translation>テーブルができる前に実行してください: ALTER DATABASE %1 CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>%1 は %2 ですが、このバージョンのスクリプトは latin1 用です</translation>
    </message>
    <message>
        <source>The server belongs to a %1, which does not replicate the MyISAM tables of the stores</source>
        <translation>サーバーは %1 の一部です。ストアの MyISAM テーブルも、キーのないテーブルの削除も複製されません</translation>
    </message>
    <message>
        <source>The server belongs to a %1, but some tables have no primary key</source>
        <translation>サーバーは %1 の一部ですが、スクリプトには主キーのないテーブルがあります</translation>
    </message>
    <message>
        <source>Galera cluster</source>
        <translation>Galera クラスター</translation>
    </message>
    <message>
        <source>replication group</source>
        <translation>レプリケーショングループ</translation>
    </message>
    <message>
        <source>Use a server with a simple replica, or the same cluster member for all nodes</source>
        <translation>通常のレプリカ構成のサーバーを使うか、全ノードで 1 つのメンバーを使ってください</translation>
    </message>
    <message>
        <source>The server rejects tables without a primary key, which the scripts contain</source>
        <translation>サーバーは主キーのないテーブルを拒否しますが、スクリプトにはそれが含まれます</translation>
    </message>
    <message>
        <source>Turn off sql_require_primary_key or innodb_force_primary_key</source>
        <translation>sql_require_primary_key または innodb_force_primary_key を無効にしてください</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>ストアが使う MyISAM がサーバーで無効になっています</translation>
    </message>
    <message>
        <source>Remove MyISAM from disabled_storage_engines</source>
        <translation>disabled_storage_engines から MyISAM を取り除いてください</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>サーバーは読み取り専用です</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>サーバーの時計はこのコンピューターより %1 進んでいます</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>サーバーの時計はこのコンピューターより %1 遅れています</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>sql_mode に NO_ZERO_DATE があります。dbscripts/mysql.sql、ひいては -Dsetup がエラー 1067 で失敗します</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, and do not use -Dsetup</source>
        <translation>最初の起動前に、-Dsetup を使わず %1 を手動で実行してください</translation>
    </message>
    <message>
        <source>Run %1 yourself before the first start, after SET SESSION sql_mode=&apos;&apos;. Or remove NO_ZERO_DATE from the server&apos;s sql_mode</source>
        <translation>最初の起動前に SET SESSION sql_mode=&apos;&apos; としたセッションで %1 を手動で実行するか、サーバーの sql_mode から NO_ZERO_DATE を取り除いてください</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>文字セットはスクリプトと索引に適合しています</translation>
    </message>
    <message>
        <source>The server settings are correct</source>
        <translation>sql_mode、大文字と小文字の区別、レプリケーションは製品に適合しています</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>テーブルは %1 または -Dsetup で作成されます</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 は MySQL サーバーではありません: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>ポートを確認してください。MySQL の既定は 3306 です</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 の応答が遅く、%2 以内に終わりませんでした</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>サーバーの負荷を確認するか、テストの時間を延ばしてください</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>未実行</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 が接続を拒否しました</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 が %2 以内に応答しませんでした</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>%1 に接続できません: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>%1 は接続を受け付けましたが、%2 の間何も返しません</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>%1 は %2 で応答する前に接続を閉じました</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>ポートと、サーバーが動作しそのアドレスで待ち受けているかを確認してください</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>ファイアウォール、マシンが動いているか、アドレス %1 を確認してください</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>ポートとサーバーの負荷を確認するか、テストの時間を延ばしてください</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>ポートと、サーバーがこのコンピューターを許可しているかを確認してください</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>ホストとポートを確認してください</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>%1 で応答しています</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>応答は「%1」でした</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>別のプロトコルのデータが返りました</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>発行者をこのコンピューターが信頼していません</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>別のホスト名に対して発行されています</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>有効期限が切れています</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>まだ有効期間に入っていません</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>検証できません</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>このポートには http:// を使うか、https のポートを指定してください</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>このポートには http:// を使うか、svnserve のポート (通常 3690) を指定してください</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>このポートには svn:// を使ってください</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>スキームとポートを確認してください。svnserve は通常 3690、Web サーバーは 80 と 443 で待ち受けます</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>%1 は %2 で応答しません: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>リポジトリ</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>読み取り</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>コミット</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>証明書</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>時計</translation>
    </message>
    <message>
        <source>The user can commit. The test committed nothing</source>
        <translation>ユーザーはコミットできます。テストでは何もコミットしていません</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>未実行: 時間が足りませんでした</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>未実行: Subversion サーバーが応答しませんでした</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>%1 が応答しました</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>未実行: 信頼できないサーバーには何も送りません</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>未実行: サインインしていません</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>確認不可: サーバーが何も開示しません</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>未実行: 読み取れません</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>未実行: リポジトリがありません</translation>
    </message>
    <message>
        <source>The user can read</source>
        <translation>ユーザーは読み取れます</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>サインインなしではコミットできません</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>サインインなしでは読み取れません</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>リポジトリのユーザーとパスワードを入力してください</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>%1 はサインインできますが、コミットできません</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>%1 はサインインできますが、読み取れません</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>リポジトリのフォルダーに対する読み書き権限 (rw) を %1 に与えてください</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>%1 にリポジトリがありません</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>URL のパスを確認してください。リポジトリの名前で始まります</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>Web サーバーですが、この URL に Subversion がありません: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>ホスト、ポート、パスを確認してください</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>サーバーがエラーを返しました: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>Subversion サーバーのログを確認してください</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>%1 のアクセスが拒否されました: ユーザー名またはパスワードが違います</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>ユーザーとパスワードを確認してください。どちらも大文字と小文字を区別します</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>サーバーが %1 に転送しました</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>その URL を入力してください</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>証明書は信頼されています</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>証明書が信頼されていません: %1。サブジェクト %2、発行者 %3、有効期間 %4 ～ %5、SHA-256 %6、SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>%1 としてサインインしました</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>サーバーはここまでユーザーを求めていません</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>リビジョン %1 のリポジトリです</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>サーバーがバージョンを返しません</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 以降</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>サーバーを更新してください</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>サーバーが時刻を返しません</translation>
    </message>
    <message>
        <source>Not tested: the URL is missing</source>
        <translation>未実行: テストする URL がありません</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh は使えません。サーバーの Subversion クライアントは http、https、svn に対応しています</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>リポジトリを https で公開し、その URL を入力してください</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>file:// は 1 台のマシンのフォルダーを指すため、ノードごとに別のものになります</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>リポジトリを https または svn で公開し、その URL を入力してください</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>リポジトリの URL にスキームがありません</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>Subversion は %1:// に対応していません</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>http://、https://、svn:// のいずれかで始まる URL を入力してください</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>URL ではありません</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>リポジトリの URL を入力してください</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>リポジトリの URL にホストがありません</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>標準の carbon.xml にある URL で、どこにもつながりません</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>リポジトリの URL のポートが 0 です</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>リポジトリの URL にユーザーが含まれています</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>取り除いてください。ユーザーとパスワードには専用の欄があります</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>クラスターメンバーシップ (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ファイルではなく、フォルダー、パイプ、デバイスのいずれかです</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>所定の場所に置けません</translation>
    </message>
    <message>
        <source>(no id)</source>
        <translation>(ID なし)</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>アドレスなし</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>オフセット %1</translation>
    </message>
    <message>
        <source>commits to Subversion</source>
        <translation>Subversion にコミット</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>完全分散</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>最小高可用性</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>カスタム</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 ノード</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 ノード</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>エラー 1 件</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>エラー %1 件</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>警告 1 件</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>警告 %1 件</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>ヒント 1 件</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>ヒント %1 件</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>ほか %1 件</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>レシーバー</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>インデクサー</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>アナライザー</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>ダッシュボード</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>レシーバー</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>インデクサー</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>アナライザー</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>ダッシュボード</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>すべての役割</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>役割なし</translation>
    </message>
    <message>
        <source>Thrift %1</source>
        <translation>Thrift %1</translation>
    </message>
    <message>
        <source>Binary %1</source>
        <translation>バイナリ %1</translation>
    </message>
    <message>
        <source>Spark %1</source>
        <translation>Spark %1</translation>
    </message>
    <message>
        <source>Spark web UI %1</source>
        <translation>Spark ページ %1</translation>
    </message>
    <message>
        <source>Port offsets differ</source>
        <translation>ポートはオフセットにより異なる</translation>
    </message>
    <message>
        <source>No additional ports</source>
        <translation>固有のポートなし</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>a range: receiver1 to 80</comment>
        <translation>%1 ～ %2</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>バイナリ</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>HA 同期</translation>
    </message>
    <message>
        <source>management</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>Spark ページ</translation>
    </message>
    <message>
        <source>1 database</source>
        <translation>データベース 1 個</translation>
    </message>
    <message>
        <source>%1 databases</source>
        <translation>データベース %1 個</translation>
    </message>
    <message>
        <source>Cluster port %1</source>
        <translation>クラスターポート %1</translation>
    </message>
    <message>
        <source>Cluster ports %1 to %2</source>
        <translation>クラスターポート %1～%2</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>ノードはまだありません</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>クラスター %1</translation>
    </message>
    <message>
        <source>connection passed</source>
        <translation>接続確認済み</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>error</source>
        <translation>エラー</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>未テスト</translation>
    </message>
    <message>
        <source>cannot be reached</source>
        <translation>接続不可</translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation>サービス: %1。</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>確認済み</translation>
    </message>
    <message>
        <source>all %1 services</source>
        <translation>全 %1 サービス</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>全ノード</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>構成パターン「カスタム」を使ってください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>「%1」には対応していません</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>DAS Setup はこの製品に対応していません。</translation>
    </message>
    <message>
        <source>%1 does not support the pattern %2</source>
        <translation>%1 に %2 の構成はありません</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>ガイドには別の構成パターンが記載されています。</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>構成パターン %1 を使ってください</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>製品パックがありません</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>バンドルはこれから作成されます。</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>パックのフォルダーまたは zip を指定してください</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>クラスターにノードがありません</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>ノードを追加してください</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>既知メンバーが %1 だけです</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>停止している間、どのノードも参加できません。</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>2 つ目のノードを追加してください</translation>
    </message>
    <message>
        <source>Fewer than two %1 nodes are well-known members</source>
        <translation>既知メンバーになる %1 のノードが 2 つ未満です</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>1 つも動いていない間、どのノードも参加できません。</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>各ノードにほかの全ノードを載せてください</translation>
    </message>
    <message>
        <source>In %1, Spark cannot read encrypted passwords.</source>
        <translation>%1 の Spark エグゼキューターは、このファイルを Secure Vault なしで読み取ります。</translation>
    </message>
    <message>
        <source>Allow only the server&apos;s user to read that file</source>
        <translation>サーバーのアカウントだけがこのファイルを読めるようにしてください</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>%1 ノードのそれぞれに、ほかの全ノードが載っています</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>ノードを追加するたびに全ノードのファイルが変わります。最初に起動するレシーバーだけを既知メンバーにすることもできます。ノードの起動時にレシーバーが 1 つでも動いていれば、ほかのノードはレシーバー経由で認識されます。</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>レシーバーだけを載せてください</translation>
    </message>
    <message>
        <source>No node is %1</source>
        <translation>役割 %1 のノードがありません</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>クラスターにはすべての役割が 1 つ以上必要です。</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>いずれかのノードに役割 %1 を割り当ててください</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 に役割がありません</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>起動しても何もしません。</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>役割を選んでください</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>%1 に複数の役割があります</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>完全分散では 1 ノードに 1 つの役割です。</translation>
    </message>
    <message>
        <source>Only one %1 node</source>
        <translation>%1 のノードが 1 つしかありません</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>停止している間、その役割を果たすノードがありません。</translation>
    </message>
    <message>
        <source>Add a second %1 node</source>
        <translation>2 つ目の %1 を追加してください</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>レシーバーのノードが 1 つしかありません</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>停止すると、イベントが失われます。</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>2 つ目のレシーバーを追加してください</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>レシーバーが %1 個ありますが、HA モードは 2 個までです</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>%1 と %2 はイベント処理を HA モードで動かします。それ以外は single モードのままなので、リアルタイム実行プランのイベントがそこでも重複して発行されます。</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>レシーバーを 2 つにするか、リアルタイム実行プランをデプロイしないでください</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>%2 シャードに対してインデクサーが %1 個あります</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>シャードのないインデクサーは何もしません。シャードの数は最初の起動後には変えられません。</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>インデクサーを %1 個にするか、製品パックの analytics-config.xml の shardCount を増やしてください</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>最小高可用性は 2 ノードですが、このプランは %1 ノードです</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>%1 に 4 つの役割がそろっていません</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>最小高可用性では各ノードがすべての役割を果たします。</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>4 つの役割をすべて割り当ててください</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>2 ノードではスプリットブレインの危険があります</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>2 ノード間のネットワークが切れると両方がアクティブになり、すべてのイベントを 2 回発行します。</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>ネットワーク障害の後、どちらかを再起動してください</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>%1 のポートが Integrator のポートと同じです</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>パックのオフセットは %1 で、両方のサーバーを 1 台のマシンで動かせるようになっています。</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>オフセット %1 を使ってください</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>クラスタードメインがありません</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>ノードはこの名前で互いを見つけます。</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>wso2.das.domain を使ってください</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>ドメイン「%1」に空白が含まれています</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>これはグループ名で、全ノードで空白まで含めて同じでなければなりません。</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>空白を取り除いてください</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>データベース「%1」に名前がありません</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>イベントストアにデータベースがありません</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>標準のものは各ノードのファイルで、ほかのノードから見えません。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>「%1」はデータベース名にできません</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, underscores, hyphens and $.</source>
        <translation>英数字、アンダースコア、ハイフン、$ で 64 文字以内なら引用符は不要です。</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>%1 と %2 が同じデータベース %3 を使っています</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>動作しますが、個別にバックアップ、移動、消去ができなくなります。</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>アドレスまたはホスト名を入力してください</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>ホストだけを入力してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>「%1」はホストではありません</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>ホスト名または IP アドレスを、ポートなしで入力してください。</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>%1 はノードごとに別のマシンを指します</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>ノードから見たサーバーのアドレスを入力してください</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 はポートではありません</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>ポートは 1 ～ 65535 です。</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>すべてのデータソースがこのユーザーでサインインします。</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>URL オプションにパスワードが含まれています</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>プラン、すべての差分、サーバーのログに残ってしまいます。</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>取り除いてください</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>URL オプションが「%1」で始まっています</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>URL の「?」は自動的に付きます。</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>URL オプションに「&amp;amp;」が含まれています</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>値は書き込み時にエスケープされるため、これは二重にエスケープされます。</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>単独の &amp; を使ってください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>「%1」は URL オプションではありません</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>オプションは key=value の形で、「&amp;」でつなぎます。</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>直すか取り除いてください</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 は Connector/J のクラスではありません</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>%1、Connector/J 8 以降では %2 です。</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>%1 です。古い名前でも動作しますが、警告がログに出ます。</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>どのデータソースも開けません。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>「%1」は JAR ではありません</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>Connector/J は、JAR を含むアーカイブとしてダウンロードされることがよくあります。</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>JAR 自体を指定してください</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>%1 に ID がありません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>「%1」は ID にできません</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>英数字、ドット、アンダースコア、ハイフンを 64 文字以内で使ってください。先頭は英数字にします。</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>%1 としてください</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>%1 という名前のノードが 2 つあります</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>バンドルが同じ名前になってしまいます。</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>2 つ目を %1 としてください</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>%1 にアドレスがありません</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>Hazelcast はこれを、このノードへの接続先としてほかのノードに伝えます。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>ノードの IPv4 アドレスを入力してください</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>%1 のアドレスがループバックアドレス %2 です</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>このアドレスを伝えられたノードは自分自身に接続してしまいます。</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>ほかのノードから届くアドレスを入力してください</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 は 1 つのノードを指すアドレスではありません</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>そのままほかのノードに伝えられ、どこにもつながりません。</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>ノード自体のアドレスを入力してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>「%1」は IP アドレスではありません</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>%1 にホスト名がありません</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>carbon.xml には、利用者やクライアントがノードに接続するときの名前が必要です。</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>アドレスを使ってください</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>%1 に管理ホスト名がありません</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>管理コンソールの名前です。</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>ホスト名を使ってください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>「%1」はホスト名ではありません</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>ホスト名は英数字、ハイフン、ピリオドからなり、スキーム、ポート、アンダースコアは含みません。</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>ホスト名を入力してください</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>%1 と %2 のホスト名がどちらも %3 です</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>%1 にインストールフォルダーがありません</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>パックのフォルダーを入力してください</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>インストールフォルダー「%1」が絶対パスではありません</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>スクリプトとシンボリックリンクには完全なパスが必要です。</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder on %3</source>
        <translation>%3 で %1 と %2 のインストールフォルダーが同じです</translation>
    </message>
    <message>
        <source>Each node needs its own installation folder.</source>
        <translation>各ノードに専用のパックが必要です。</translation>
    </message>
    <message>
        <source>Enter a different folder for each node</source>
        <translation>ノードごとに別のフォルダーを指定してください</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>%1 にデータベースがありません</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>ローカルレジストリ WSO2_CARBON_DB には専用のデータベースが必要です。</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>%1 と %2 がデータベース %3 を共用しています</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>%1 が共有データベース %2 を自分用に使っています</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>ローカルレジストリが、全ノードで共有するものと混ざってしまいます。</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>製品パック</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>%1 のインストールフォルダー</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>製品パックを使用できません</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>製品パックは %1 ですが、プランは %2 用です</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>ファイルはバージョンごとに異なります。</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>プランを %1 用にしてください</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>製品パックに %1 がありません</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>ノードではこれを変更する必要があります。</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>ダウンロードしたままのパックを使ってください</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>内容は %1 です。</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>%1 がありません。</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>%1 のインストールフォルダーは %2 のパックではありません</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>そこに製品パックを展開してください</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>起動したことのないパックを使うか、このファイルを削除してください</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>%1 と %2 のノード ID が同じです</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>%1でサーバーが動いています: プロセス %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>サーバーがファイルを読むのは起動時だけです。</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>ファイルを変える前に停止してください</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>%1は起動されたことがあります: wso2carbon.pid があります</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>そのときのデータが残っているかもしれません。</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>起動したことのないパックを使ってください</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>%1に hazelcast.xml があり、このプランのメンバーより優先されます</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>サーバーは axis2.xml のネットワーク設定の代わりにこれを読みます。</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 を削除してください</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: %2 も読み込まれますが、XML ではありません</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: %2 も読み込まれ、%3 を再び定義しています</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>サーバーはそのフォルダーの *-datasources.xml をすべて読み、このようなエラーの後はデータソースを読み込みません。</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>削除するか、-datasources.xml で終わらない名前に変えてください</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>das-setup フォルダーがあります</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>この製品パックはすでに設定されています: %1</translation>
    </message>
    <message>
        <source>Every node would get these settings, unless the plan changes them.</source>
        <translation>プランで変更しない限り、すべてのノードにこれらの設定が入ります。</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>なくてもサーバーは起動しますが、エラーを 1 件ログに出し、何も同期しません。</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>空いているポートを選んでください</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>%2 にポート %1 を使ってください</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>ノードを別々のマシンに置いてください</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>%2 にオフセット %1 を使ってください</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and port, %3:%4</source>
        <translation>%1 と %2 が %3:%4 で重なっています</translation>
    </message>
    <message>
        <source>Hazelcast would move one of them to another port, where other nodes cannot find it.</source>
        <translation>Hazelcast は一方を次の空きポートに移しますが、ほかのノードはそこを探しません。</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>ポートオフセット %1 は無効です</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>オフセットは 0 以上です。</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>ポートが %1 になってしまいます。最大は 65535 です。</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>%1 が %2 を 2 回開きます</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>2 つのサービスがこのポートを使おうとします。</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3</source>
        <translation>%1 と %2 がどちらも %3 を開きます</translation>
    </message>
    <message>
        <source>%1 and %2 both open %3, and further ports: %4</source>
        <translation>%1 と %2 がどちらも %3 を開き、ほかにも重なるポートがあります: %4</translation>
    </message>
    <message>
        <source>No other service on the host may use the cluster port. The port offset does not change it.</source>
        <translation>クラスターポートには、そのマシンのほかのサービスが使わない番号が必要です。オフセットでは変わりません。</translation>
    </message>
    <message>
        <source>Both run on %1. The second one would fail to start. Nodes on one host need different port offsets.</source>
        <translation>%1 で重なり、後から起動した方が失敗します。同じマシンのノードには別々のオフセットが必要です。</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>ノード %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>Spark は全マスターを待つため、起動しません。</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>Spark にはマスターが 1 つ以上必要です</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>待機中の Spark マスターがありません</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>アナライザーは 2 つにできるだけあります。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>「%1」は絶対パスではありません</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>リンクはすべてのアナライザーで同じ場所になければなりません。</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>アナライザーのインストールフォルダーが異なります</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>Spark は全ノードで同じパスを使います。各インストールフォルダーへのシンボリックリンクです。</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 はインストールフォルダーです</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>リンク先と同じ場所にリンクは置けません。</translation>
    </message>
    <message>
        <source>%1 and %2 use the same link on %3</source>
        <translation>%3 で %1 と %2 のリンクが同じです</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>リンクは 1 つのインストールフォルダーしか指さず、両ノードのエグゼキューターがそこから動いてしまいます。</translation>
    </message>
    <message>
        <source>Move the analyzers to different hosts</source>
        <translation>アナライザーを別々のマシンに置いてください</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>ZooKeeper クォーラムが空です</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>HBase はこれを使って見つけます。なければ各ノードは自分自身に問い合わせます。</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>ZooKeeper のホストを入力してください</translation>
    </message>
    <message>
        <source>Enter host names only</source>
        <translation>ホスト名だけを入力してください</translation>
    </message>
    <message>
        <source>Enter only the hosts. The port has its own field.</source>
        <translation>クォーラムはホストの一覧です。ポートは別の項目です。</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>クォーラムに同じホストが 2 回あります</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>1 回だけにしてください</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>クォーラムの数 %1 が偶数です</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>耐えられる障害の数は %1 台の場合と変わりません。</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>ホストが抜けていないか確認してください</translation>
    </message>
    <message>
        <source>Use 2181</source>
        <translation>2181 を使ってください</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>host:port の形で入力してください</translation>
    </message>
    <message>
        <source>Use %1:60000</source>
        <translation>%1:60000 を使ってください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>「%1」は host:port の形ではありません</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>NameNode を hdfs://host:port の形で入力してください</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>HDFS のアドレスがありません</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>%1 は索引データをそこに置きます。</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>hdfs://host:port の形で入力してください</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>hdfs://%1 を使ってください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>「%1」は hdfs://host:port の形ではありません</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS は使われません</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>%1 は索引データを自分のディスクに置きます。</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>指定を省いてください</translation>
    </message>
    <message>
        <source>%1 is not in the hosts table</source>
        <translation>%1 がホスト表にありません</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>すべてのノードが、DNS または hosts ファイルで全 Hadoop ホストを解決できなければなりません。</translation>
    </message>
    <message>
        <source>Add it to the hosts table, or to DNS</source>
        <translation>追加するか、DNS にあることを確認してください</translation>
    </message>
    <message>
        <source>A host name in the hosts table is missing</source>
        <translation>ホスト表に名前のない行があります</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>hosts ファイルが壊れてしまいます。</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>行を削除してください</translation>
    </message>
    <message>
        <source>The hosts table contains %1 twice</source>
        <translation>ホスト表に %1 が 2 回あります</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>最初の行が使われます。</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>2 つ目の行を削除してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>「%1」は IPv4 アドレスではありません</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>%1 に対する値です。</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>ホストのアドレスを入力してください</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>この名前を引いたノードは自分自身に問い合わせてしまいます。</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>ノードから見たアドレスを入力してください</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>ノードを同期するものがありません</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>1 つのノードにデプロイしたものがほかのノードに届きません。</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>すべてのアプリケーションを全ノードにデプロイするか、Subversion を使ってください</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>リポジトリの URL がありません</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>Subversion リポジトリの URL を入力してください</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>http://、https://、svn:// のいずれかで始まります。</translation>
    </message>
    <message>
        <source>Add http://</source>
        <translation>先頭に http:// を付けてください</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh はここでは使えません</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>サーバーの Subversion クライアントは http、https、svn に対応しています。</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>リポジトリの URL が仮の値です</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>ガイドまたは製品パックのもので、どこにもつながりません。</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>ユーザーとパスワードには専用の欄があります。ここに書くとログや差分に残ります。</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>リポジトリのユーザーがありません</translation>
    </message>
    <message>
        <source>The node that commits needs a user with write access.</source>
        <translation>コミットするノードは書き込みますが、誰にでもそれを許すリポジトリはほとんどありません。</translation>
    </message>
    <message>
        <source>Choose the node that commits</source>
        <translation>コミットするノードを選んでください</translation>
    </message>
    <message>
        <source>Commit on %1</source>
        <translation>%1 にコミットさせてください</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>コミットするノードがありません</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>コミットするノードは 1 つだけです。通常はレシーバーにします。</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>%1 というノードはありません</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>どのノードもコミットしないことになります。</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>コミットする %1 がレシーバーではありません</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>レシーバーは最初に起動するため、コミットするノードに最適です。</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>Subversion クライアントが指定されていません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>「%1」に ${ が含まれています</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>サーバーは ${name} をシステムプロパティで置き換えます。</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>値そのものを入力してください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains @das-setup:</source>
        <translation>「%1」に @das-setup: が含まれています</translation>
    </message>
    <message>
        <source>Ansible replaces it with a password.</source>
        <translation>Ansible での展開では、ここにパスワードが入ります。</translation>
    </message>
    <message>
        <source>Enter another value</source>
        <translation>別の値を入力してください</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>値に改行、制御文字、方向制御文字のいずれかが含まれています</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>ファイルの 1 行に書き込めないか、別のものとして表示されてしまいます。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>「%1」の前後に空白があります</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>サーバーは空白も値の一部とみなします。</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>取り除いてください</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>この行以降のログを読んでください</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>ログなし</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>%1 秒で起動</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未起動</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>コーディネーター</translation>
    </message>
    <message>
        <source>stores running</source>
        <translation>ストア稼働</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark マスター</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark ワーカー</translation>
    </message>
    <message>
        <source>Spark client</source>
        <translation>Spark クライアント</translation>
    </message>
    <message>
        <source>HA %1</source>
        <translation>HA %1</translation>
    </message>
    <message>
        <source>commits artifacts</source>
        <translation>アーティファクトをコミット</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>データベースの文字セットのバイト数が索引の上限を超えます</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>データベースを削除し、CHARACTER SET latin1 で作り直して、パックのスクリプトをもう一度実行してください</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>MySQL 5.6 用のスクリプトが新しいサーバーで実行されました</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>データベースを削除して作り直し、-Dsetup を使わず手順書のとおりにスクリプトを実行してください</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>max_connections を増やしてください。各ノードはデータベースごとに約 50 接続を開きます</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>JDBC URL のオプションがデータベース名とみなされました。「?」がありません</translation>
    </message>
    <message>
        <source>Deploy the plan again: das-setup apply</source>
        <translation>das-setup apply で URL を書き直してください</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>データベースがありません</translation>
    </message>
    <message>
        <source>Create it: das-setup databases</source>
        <translation>作成してください。das-setup databases で SQL を表示できます</translation>
    </message>
    <message>
        <source>Test the connection with das-setup probe. Compare the datasource with cipher-text.properties</source>
        <translation>das-setup probe でアカウントを試し、データソースと cipher-text.properties を比べてください</translation>
    </message>
    <message>
        <source>Check address, port and firewall. Run das-setup probe on this node</source>
        <translation>このノードで das-setup probe を実行し、アドレス、ポート、ファイアウォールを確認してください</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>データベーススクリプトの文が失敗しました</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>その下の原因を読んでください。途中で止まったスクリプトには空のデータベースが必要です</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>データベースのテーブルを作成できませんでした</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>手順書のとおり、空のデータベースに対してパックのスクリプトを手動で実行してください</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>データソースのプロバイダーが有効になっていません</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>analytics-datasources.xml のプロバイダーの行をコメントから外してください</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>データソースのファイルが整形式ではありません。多くは URL 中の単独の &amp; が原因です。このファイルのデータソースはすべて使えません</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>行に示されたファイルで &amp;amp; と書いてください</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>同じ名前のデータソースが 2 つあります</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>2 つ目を削除してください。多くは元のファイルの隣に置いた *-datasources.xml のコピーです</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>データソースのプロバイダーを読み込めませんでした</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>ファイル中のプロバイダーのクラスを標準のファイルと比べてください</translation>
    </message>
    <message>
        <source>The datasources of a file could not be loaded</source>
        <translation>ファイルのデータソースを準備できませんでした</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line</source>
        <translation>行末の理由を読んでください</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>ノードの起動時に HDFS がセーフモードでした</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>NameNode がセーフモードを抜けるのを待って、ノードをもう一度起動してください</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>データベースの返す製品名がストアの知らないものです</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>MySQL Connector/J を使ってください。MariaDB のものは別の製品名を返します</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>ストアのデータベースに接続できませんでした</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Run das-setup probe on this node</source>
        <translation>行中の SQL のメッセージを読み、このノードで das-setup probe を試してください</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>HBase データソースの定義がストアの想定と違います</translation>
    </message>
    <message>
        <source>Compare it with the plan: das-setup diff</source>
        <translation>プランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>HBase に接続できません</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Run das-setup probe on this node</source>
        <translation>すべての HBase と ZooKeeper ホストの名前をこのノードで解決できるか確認し、das-setup probe を実行してください</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>HDFS データソースの定義がファイルシステムの想定と違います</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>HDFS に接続できません</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Run das-setup probe on this node</source>
        <translation>このノードで das-setup probe を実行し、NameNode の名前とポートを確認してください</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>レコードストアを作成できませんでした</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: das-setup diff</source>
        <translation>analytics-config.xml をプランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>analytics-config.xml に指定されたプライマリストアがありません</translation>
    </message>
    <message>
        <source>The datasource of a record store is missing</source>
        <translation>レコードストアに指定されたデータソースがありません</translation>
    </message>
    <message>
        <source>Compare the names in analytics-config.xml and analytics-datasources.xml</source>
        <translation>analytics-config.xml と analytics-datasources.xml の名前を比べてください</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>ストアが動いていません。サーバーはストアなしでも起動します</translation>
    </message>
    <message>
        <source>Read the reason at the end of this line, then restart the node</source>
        <translation>行末の理由を読み、ノードをもう一度起動してください</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>registry.xml に指定されたデータソースがありません</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>registry.xml と master-datasources.xml を比べてください</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>registry.xml が求める JNDI 名のデータソースがありません</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>registry.xml が同じインスタンスを 2 回マウントしています</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>2 つ目を削除してください</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>ノード自身のデータベースに残る以前の起動時のマウントかリソースが妨げになっています</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>ノード自身のデータベースでそのパスにあるものを削除するか、空のデータベースから始めてください</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>インスタンスの指定がないマウントがあり、無視されます</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: das-setup diff</source>
        <translation>registry.xml をプランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>ユーザーストアが動いていません。これがないと多くの機能が起動しません</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver</source>
        <translation>ユーザーデータベースと、そのアカウント、テーブル、ドライバーを確認してください</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>ほかのノードに、このノードの場所として 127.0.0.1 が伝えられます</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: das-setup apply</source>
        <translation>localMemberHost をノードのアドレスにしてください。das-setup apply で設定できます</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>axis2.xml に指定されたメンバーシップ方式がありません</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>membershipScheme を wka にしてください</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>クラスタリングを準備できませんでした</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>その下の原因を読んでください</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>残りのノードが少なすぎるため、ノードが自らシャットダウンしました</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>足りないノードを起動するか、静的クォーラムを下げてください</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>起動を完了できませんでした</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>サーバーが起動しませんでした</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>DAS 3.0.1 は -Dsetup での起動時にこれを記録しますが、害はありません</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>何もする必要はありません</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>使っているものを停止するか、ノードに別のポートオフセットを指定してください</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>JMX ポートが使用中です</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>Thrift イベントのポートが使用中です</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>バイナリイベントのポートが使用中です</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>イベント同期のポートが使用中か、アドレスがこのノードのものではありません</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml の eventSync をノードのアドレスと比べてください</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>HA 管理のポートが使用中か、アドレスがこのノードのものではありません</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>event-processor.xml の management をノードのアドレスと比べてください</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>ポートが使用中です</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>event-processor.xml でどのモードも有効になっていません</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>event-processor.xml で相手のノードに伝えるアドレスが、どこにもつながりません</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>eventSync、management、presentation のホスト名をノードのアドレスにしてください</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>パッシブノードがアクティブノードの状態を取得できませんでした</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>2 ノード間の HA 管理ポートを開き、パッシブノードをもう一度起動してください</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>相手のノードのイベント同期ポートが応答しませんでした。そのノードの停止中は正常です</translation>
    </message>
    <message>
        <source>Start that node, or open the port between them</source>
        <translation>動いている場合は、2 ノード間のポートを開いてください</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>このバージョンは carbon.spark.master のこの値に対応していません</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>DAS 3.0.x では local、それ以降のバージョンでは carbon にしてください</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>Spark がクラスタリングを使う設定ですが、クラスタリングが無効です</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>axis2.xml でクラスタリングを有効にしてください</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>Spark に指定されたシンボリックリンクがありません</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>全ノードの同じパスに、インストールフォルダーへのリンクを作成してください</translation>
    </message>
    <message>
        <source>No Spark master is running</source>
        <translation>Spark マスターを動かしているアナライザーがありません</translation>
    </message>
    <message>
        <source>Restart the analyzers</source>
        <translation>アナライザーをもう一度起動してください</translation>
    </message>
    <message>
        <source>Spark failed to start</source>
        <translation>Spark が起動しませんでした</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>アナライザーでないノードでスクリプトを実行しようとしました</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>アナライザーで実行し、このノードの起動コマンドを手順書と比べてください</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>このバージョンは「local」のときだけ独自の Spark クラスターを作ります</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>carbon.spark.master を local にしてください</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>「local」はこのバージョンでも動作しますが、正しくは「carbon」です</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>carbon.spark.master を carbon にしてください</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>Spark クラスターの稼働前にスクリプトを実行しようとしました</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>続く場合は、carbon.spark.master.count の数だけアナライザーを起動してください</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>Spark ワーカーが失われました</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>そのアナライザーが動いているかと、メモリーを確認してください</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>インデクサーに接続できませんでした</translation>
    </message>
    <message>
        <source>Start all indexers, and check that they have joined the cluster</source>
        <translation>すべてのインデクサーが動作し、クラスターに参加しているか確認してください</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>ほかのノードもコミットしています</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>AutoCommit を true にするのは 1 ノードだけにしてください</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>SVNKit と Trilead の JAR を置き、もう一度起動してください</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>デプロイ同期に使える URL がありません</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: das-setup diff</source>
        <translation>carbon.xml の DeploymentSynchronizer をプランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>Subversion リポジトリにフォルダーを作成できませんでした</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit with das-setup probe</source>
        <translation>das-setup probe でアカウントのコミット権限を確認してください</translation>
    </message>
    <message>
        <source>Artifacts could not be checked out from Subversion</source>
        <translation>Subversion からアーティファクトを取得できませんでした</translation>
    </message>
    <message>
        <source>Test the user with das-setup probe. After a conflict, empty deployment/server and restart the server</source>
        <translation>das-setup probe でアカウントを試してください。競合の場合は deployment/server を空にしてもう一度起動してください</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>Subversion にアーティファクトをコミットできませんでした</translation>
    </message>
    <message>
        <source>The deployment synchronizer failed to start</source>
        <translation>デプロイ同期が開始しませんでした</translation>
    </message>
    <message>
        <source>A run of the deployment synchronizer failed</source>
        <translation>デプロイ同期の実行が失敗しました</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>Subversion の管理外のファイルが妨げになっています</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>続く場合は、deployment/server を退避してもう一度起動してください</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>ログを読み取れません: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>ログがファイルではなくパイプまたはデバイスです</translation>
    </message>
    <message>
        <source>the log cannot be read</source>
        <translation>ログを読み取れません</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>ログがありません: %1</translation>
    </message>
    <message>
        <source>Start the node, or choose its log with --logs %1=FILE</source>
        <translation>ノードを起動するか、--logs %1=FILE でログを指定してください</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>ログにサーバーの行がありません</translation>
    </message>
    <message>
        <source>Start the node, or choose its wso2carbon.log with --logs %1=FILE</source>
        <translation>ノードを起動するか、--logs %1=FILE で wso2carbon.log を指定してください</translation>
    </message>
    <message>
        <source>The log does not contain the start of the server</source>
        <translation>ログがサーバーの起動より後から始まっているため、すべての行を 1 回の実行とみなします</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>古い wso2carbon.log.YYYY-MM-DD を同じ場所に置いてください</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>起動がタスク種別 %2 のサーバー %1 台を待っています</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>起動が %1 を待っています</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>この行より前の最初のエラーを探してください</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>起動が完了していません</translation>
    </message>
    <message>
        <source>Wait for &quot;WSO2 Carbon started in&quot;, then verify again</source>
        <translation>「WSO2 Carbon started in」を待って、もう一度検証してください</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>サーバーが停止されました</translation>
    </message>
    <message>
        <source>Start it again</source>
        <translation>もう一度起動してください</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>クラスタリングが無効です</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>Hazelcast は %1 で設定されており、axis2.xml は使われません</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>hazelcast.xml または -Dhazelcast.config を取り除いてください</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>メンバーシップ方式が wka ではなく %1 で、メンバーの一覧が使われません</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>クラスタードメインが %2 ではなく %1 で、別のクラスターになっています</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>Hazelcast が、ほかのノードの探す %2 ではなくポート %1 で待ち受けています</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with das-setup diff, then restart the node</source>
        <translation>ポート %1 が使用中だったか、axis2.xml が異なります。ポートを空け、das-setup diff で比べて、もう一度起動してください</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>Hazelcast が、このノードの場所として %2 ではなく %1 をほかのノードに伝えています</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>両方が動いていれば、間のネットワークが切れています。クラスターポートを双方向で開き、どちらかをもう一度起動してください</translation>
    </message>
    <message>
        <source>%1 left the cluster at %2</source>
        <translation>%1 が %2 に離脱し、戻っていません</translation>
    </message>
    <message>
        <source>%1 lost the connection at %2</source>
        <translation>%1 が %2 にこのノードを見失いました</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>%1 と同じクラスターにいることがどのログにもありません</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (das-setup diff). Open the cluster port in both directions</source>
        <translation>ドメイン、アドレス、メンバーを比べ (das-setup diff)、クラスターポートを双方向で開いてください</translation>
    </message>
    <message>
        <source>Not verified with %1: a log is missing, or a server is still starting</source>
        <translation>%1 と同じクラスターにいることを確認できません。ログが足りないか、起動が完了していません</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 はクラスターにいますが、プランのノードではありません</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>プランに追加するか、別のドメインにしてください。プランのノードが計画と違うアドレスを使っている場合もあります</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>このノードも %1 もコーディネーターで、クラスターが複数あります</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>ドメインとメンバーを比べ、クラスターポートを双方向で開き、小さい方のクラスターをもう一度起動してください</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>データサービスグループのリーダーを %2 ではなく %1 としており、クラスターが複数あります</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: das-setup diff</source>
        <translation>ノードのファイルをプランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>the installation folder is missing in the plan</source>
        <translation>プランにこのノードのインストールフォルダーがありません</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 は存在しません</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>Spark がこのノードだけで動いています</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>Spark が起動していないアナライザーです</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>起動コマンドを手順書と比べ、これより前のエラーを探してください</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>Spark を使えません。クライアントを起動したアナライザーがなく、稼働中のマスターは %2 個中 %1 個です</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>carbon.spark.master.count の数だけ、アナライザーを 1 つのクラスターで起動してください</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>アナライザーでないノードで Spark マスターが動いています</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>手順書の起動コマンドで起動してください</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>索引を作成していますが、インデクサーではありません</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>索引を作成していないインデクサーです</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>イベントが single モードで処理され、各レシーバーがすべての結果を発行します</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>HA モードのイベント処理で、アクティブにもパッシブにもなりませんでした</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (das-setup diff), and find errors above this line</source>
        <translation>event-processor.xml をプランと比べ (das-setup diff)、これより前のエラーを探してください</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>このノードも %1 もアクティブで、結果が 2 回発行されます</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>2 つを同じクラスターに入れ、どちらかをもう一度起動してください</translation>
    </message>
    <message>
        <source>Lost the event sync connection to %1</source>
        <translation>%1 とのイベント同期が切れました</translation>
    </message>
    <message>
        <source>Start that node, and open its event sync port</source>
        <translation>そのノードが動いているか確認し、イベント同期ポートを開いてください</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>ストアの稼働を示す行がありません</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>これより前のエラーを探してください。ストアが失敗しても起動は止まりません</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>共有レジストリがマウントされていません</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>アーティファクトをコミットしていますが、コミットするのは %1 だけのはずです</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>AutoCommit のあるノード</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: das-setup apply</source>
        <translation>このノードの AutoCommit を false にしてください: das-setup apply</translation>
    </message>
    <message>
        <source>No artifacts committed to Subversion yet</source>
        <translation>Subversion にまだ何もコミットされていません</translation>
    </message>
    <message>
        <source>Normal until you deploy an artifact on this node</source>
        <translation>ここに最初のアーティファクトがデプロイされるまでは正常です</translation>
    </message>
    <message>
        <source>, missing: %1</source>
        <translation>、不足: %1</translation>
    </message>
    <message numerus="yes">
        <source> (%n times)</source>
        <translation>
            <numerusform> (%n 回)</numerusform>
        </translation>
    </message>
    <message>
        <source>The printer %1 does not respond. Check that it is on, or export a PDF file.</source>
        <translation>プリンター %1 がページを受け付けません。電源を確認するか、PDF ファイルに書き出してください。</translation>
    </message>
    <message>
        <source>Printing on %1 was interrupted.</source>
        <translation>%1 での印刷が中断されました。</translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>HBase マスター</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>HBase の ZooKeeper</translation>
    </message>
    <message>
        <source>Creates Ansible playbooks that deploy the bundles</source>
        <translation>バンドルを展開するインベントリ、変数、プレイブックを書き出します。パスワードは尋ねません</translation>
    </message>
    <message>
        <source>README.md in the folder lists what to enter and what to run. No password is needed.</source>
        <translation>記入する項目と実行するコマンドは、フォルダー内の README.md にあります。</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>書き込み先のフォルダー。ない場合は作成します</translation>
    </message>
    <message>
        <source>Deploys the plan to the installation folders on this computer</source>
        <translation>プランのインストールフォルダーに書き込みます。すべてに書き込むか、まったく書き込まないかのどちらかです</translation>
    </message>
    <message>
        <source>It changes all of them or none, and keeps a backup. A plan with errors is rejected: see `das-setup check`.</source>
        <translation>元のファイルは各インストールフォルダーの das-setup-backup に残ります。`das-setup check` でエラーが見つかるプランは拒否されます。</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>このノードのみ</translation>
    </message>
    <message>
        <source>Deploys even if a server is running</source>
        <translation>インストールフォルダーでサーバーが動いていても書き込みます</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>ノードごとの zip と、クラスター全体のフォルダーを書き出します</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/RUNBOOK.md.</source>
        <translation>zip にはパスワードが含まれるため、読めるのはあなただけです。各 zip の das-setup/README.md にはそのノードの管理者がすること、cluster/RUNBOOK.md にはクラスターの起動手順があります。</translation>
    </message>
    <message>
        <source>Includes the whole product pack, which must be a zip</source>
        <translation>各 zip に完全パックを入れます。プランの source は zip でなければなりません</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack and the installation folders</source>
        <translation>クラスター全体と、アクセスできるパックをルールで検査します</translation>
    </message>
    <message>
        <source>Prints one line for each issue: severity, rule, key, message, fix. Exit code 1: an error was found.</source>
        <translation>問題ごとに 1 行: 重大度、ルール、プラン内の位置、問題、対処方法。終了コード 1: エラーがあります。</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>ここでは使えません: %1</translation>
    </message>
    <message>
        <source>a verb is missing</source>
        <translation>コマンドが指定されていません</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>%1 には値を 1 つ指定してください</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>`%1` を参照してください。</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>プランファイル</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>パスワードを含む JSON ファイル。所有者だけが読めるようにしてください</translation>
    </message>
    <message>
        <source>Prints a JSON array</source>
        <translation>JSON 配列で出力します</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases, or creates them</source>
        <translation>データベースを作成する SQL を出力するか、ないデータベースを作成します</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file</source>
        <translation>クラスターの図を SVG ファイルに書き出します</translation>
    </message>
    <message>
        <source>The SVG file to create</source>
        <translation>書き込み先の SVG ファイル</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>変更される内容を unified diff で表示します</translation>
    </message>
    <message>
        <source>Shows what the last deployment changed, and what was edited since</source>
        <translation>apply が書き込んだ内容について、標準と書き込み時、書き込み時と現在の差分を表示します。その後に編集されたファイルがあれば終了コードは 1 です</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (既定値: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>このヘルプを表示します</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>使い方: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>例:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>通常の手順:</translation>
    </message>
    <message>
        <source>creates a sample plan to edit</source>
        <translation>出発点となるプラン。これを編集します</translation>
    </message>
    <message>
        <source>lists its issues</source>
        <translation>プランの問題点</translation>
    </message>
    <message>
        <source>tests the connections</source>
        <translation>各サービスが応答するか</translation>
    </message>
    <message>
        <source>shows every line that will change</source>
        <translation>変更されるすべての行</translation>
    </message>
    <message>
        <source>creates a zip for each node</source>
        <translation>ノードごとの zip</translation>
    </message>
    <message>
        <source>verifies the running cluster</source>
        <translation>1 つのクラスターになっているか</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>%1 アカウントのパスワード</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>環境変数:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>パスワードは --secrets のファイル、環境変数、デスクトップのキーリングのいずれかから取得します。端末では入力を求めます。</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>終了コード:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>完了。問題なし</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>否定の結果: エラー、テストの失敗、または差分があります</translation>
    </message>
    <message>
        <source>the command or the plan is not valid; nothing was changed</source>
        <translation>呼び出し方またはプランに誤りがあります。何も変更していません</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>読み取りまたは書き込みに失敗しました。元のファイルは残っています</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>1 つのプランファイルから WSO2 DAS または EI Analytics のクラスターをセットアップします。プランを検査し、変更されるすべての行を表示し、ノードごとにバンドルを書き出します。</translation>
    </message>
    <message>
        <source>Verbs:</source>
        <translation>コマンド:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>オプション:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>バージョンを表示します</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>詳細: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>引数:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>設定済みのインストールフォルダーを読み取ってプランにし、食い違いを示します</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>多数のインストールフォルダーの値がプランに入ります。パスワードは読み取りません。終了コード 1: エラーがあります。</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>プランをこのファイルに書き込みます</translation>
    </message>
    <message>
        <source>Prints one line for each test: status, service, target, result, fix. Exit code 1: a test failed.</source>
        <translation>テストごとに 1 行: 状態、テスト名、対象、結果、対処方法。終了コード 1: 失敗したテストがあります。</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>対象ごとの制限時間 (秒)</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>対応している製品の一覧を表示します</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>製品ごとに 1 行: プランで製品を指定する ID と、製品名。</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>すべてのプロファイルを検査します: 項目が既知か、パスが有効か、ID が一意か</translation>
    </message>
    <message>
        <source>Restores the files as they were before the last deployment</source>
        <translation>ファイルを最後のデプロイ前の状態に復元します</translation>
    </message>
    <message>
        <source>If files were edited since, it prints the differences and changes nothing. Exit code 1: files were edited.</source>
        <translation>終了コード 1: その後に編集されたファイルがあります。差分を表示し、何も変更していません。</translation>
    </message>
    <message>
        <source>The installation folders</source>
        <translation>インストールフォルダー</translation>
    </message>
    <message>
        <source>Lists the backups only</source>
        <translation>インストールフォルダーのバックアップの一覧だけを表示します</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>その後に編集されたファイルも置き換えます。編集内容はバックアップに残ります</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>出発点となる完全なプランを出力します</translation>
    </message>
    <message>
        <source>Replace its hosts, addresses and names with your own.</source>
        <translation>その後、自分の環境のホスト、アドレス、名前に書き換えてください。</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed、minimum-ha、custom のいずれか。既定値は製品の最初の構成パターンです</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`</source>
        <translation>`das-setup products` で表示される ID</translation>
    </message>
    <message>
        <source>Creates the plan and a small sample pack in this folder</source>
        <translation>プランと、それに使う小さなサンプルパックをこのフォルダーに書き込みます</translation>
    </message>
    <message>
        <source>Verifies from the logs that all nodes have joined the cluster</source>
        <translation>各ノードの wso2carbon.log を読み取り、参加したメンバーとエラーを示します</translation>
    </message>
    <message>
        <source>Exit code 1: a node is missing, or a log contains errors. Exit code 3: a log cannot be read, or all logs are missing.</source>
        <translation>終了コード 1: 不足しているメンバーがあるか、ログにエラーがあります。終了コード 3: 読み取れないログがあるか、ログがまったくありません。</translation>
    </message>
    <message>
        <source>Reads this log instead of the one in the installation folder</source>
        <translation>ノードのインストールフォルダー以外にあるログ。同じ場所にある古いログファイルも読み取ります</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>フォルダー %1 を作成できません。</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1 に書き込めません。</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>開くページ: %1。</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>ページ %1 はありません。使えるページ: %2。</translation>
    </message>
    <message>
        <source>belongs to another version of DAS Setup; install das-setup again</source>
        <translation>は別のバージョンの DAS Setup のものです。das-setup を再インストールしてください</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>出力を最後まで書き込めませんでした</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: 元のファイルはここに残っています</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>どの製品か指定してください: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>インストールフォルダーから製品が分からない場合に指定します。`das-setup products` で表示される ID です</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>不明なキーがあります。%1 と %2 を使ってください</translation>
    </message>
    <message>
        <source>; not all files were restored (%1): fix the cause, then run das-setup restore</source>
        <translation>。また、一部を元に戻せませんでした (%1)。原因を取り除いてから das-setup restore を実行すると元に戻ります</translation>
    </message>
    <message>
        <source>is damaged: the list of saved files is empty</source>
        <translation>壊れています: 保存したファイルが 1 つも記載されていません</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>読み取れません。所有者または root で実行してください</translation>
    </message>
    <message>
        <source>another das-setup is deploying here (process %1 on %2); try again later. If that process has ended, remove %3</source>
        <translation>別の das-setup (%2 のプロセス %1) がこのインストールフォルダーに書き込み中です。終わってからもう一度実行してください。そのプロセスがなければ、%3 を削除してください</translation>
    </message>
    <message>
        <source>; fix the cause, then run das-setup restore again</source>
        <translation>。原因を取り除いてから、もう一度 das-setup restore を実行してください</translation>
    </message>
    <message>
        <source>is damaged; nothing was changed</source>
        <translation>壊れています。何も配置していません</translation>
    </message>
    <message>
        <source>MySQL 5.7 or newer</source>
        <translation>MySQL 5.7 以降</translation>
    </message>
    <message>
        <source>MySQL 5.6</source>
        <translation>MySQL 5.6</translation>
    </message>
    <message>
        <source>Install the bundles</source>
        <translation>各バンドルをノードに配置</translation>
    </message>
    <message>
        <source>Copy each zip to its node, then run this there. apply.sh keeps a backup.</source>
        <translation>zip をコピーし、そのノードでこれを実行します。apply.sh は全ファイルを確認し、バックアップを残します。</translation>
    </message>
    <message>
        <source>Create the symbolic link</source>
        <translation>シンボリックリンクを作成</translation>
    </message>
    <message>
        <source>Encrypt the passwords</source>
        <translation>パスワードを暗号化</translation>
    </message>
    <message>
        <source>It asks for the keystore password.</source>
        <translation>キーストアのパスワードを尋ねられます。</translation>
    </message>
    <message>
        <source>Start the receiver</source>
        <translation>レシーバーを起動</translation>
    </message>
    <message>
        <source>Start the receivers</source>
        <translation>すべてのレシーバーを起動</translation>
    </message>
    <message>
        <source>Start the analyzer</source>
        <translation>アナライザーを起動</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>すべてのアナライザーを起動</translation>
    </message>
    <message>
        <source>Start the indexer</source>
        <translation>インデクサーを起動</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>すべてのインデクサーを起動</translation>
    </message>
    <message>
        <source>Start the dashboard</source>
        <translation>ダッシュボードを起動</translation>
    </message>
    <message>
        <source>Start the dashboards</source>
        <translation>すべてのダッシュボードを起動</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 を起動</translation>
    </message>
    <message>
        <source>Start the nodes, %1 first</source>
        <translation>%1 および同種のノードを起動</translation>
    </message>
    <message>
        <source>First wait until all earlier nodes log &quot;WSO2 Carbon started in&quot;.</source>
        <translation>先に起動した全ノードのログに「WSO2 Carbon started in」が出てから実行します。</translation>
    </message>
    <message>
        <source>Start %1 first: it creates the folder in Subversion.</source>
        <translation>%1 が最初です。Subversion にフォルダーを作成します。</translation>
    </message>
    <message>
        <source>Start these nodes together.</source>
        <translation>間を空けずに続けて起動してください。</translation>
    </message>
    <message>
        <source>Each start needs the file password-tmp. See section 4 of the runbook.</source>
        <translation>起動のたびに password-tmp ファイルが必要です。手順書の第 4 節を参照してください。</translation>
    </message>
    <message>
        <source>Create the databases</source>
        <translation>データベースを作成</translation>
    </message>
    <message>
        <source>Add the host names</source>
        <translation>ホスト名を追加</translation>
    </message>
    <message>
        <source>Add them to /etc/hosts on every node, or to DNS.</source>
        <translation>DNS に登録がなければ、全ノードの /etc/hosts に追加します。</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>%2 ではなく %1 です</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 は Stream Processor ベースです。バージョン %2 以降の分析機能には、Data Analytics Server のファイルがありません</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>「%1」は Data Analytics Server でも、それを含む製品でもありません</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>このパックからはバージョンが分かりません。候補: %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>ユーザーと権限</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>共有レジストリ</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>メトリクス</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>処理済みデータ</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>イベント</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>イベントストア</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>%1 でなければなりません</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>HBase の応答ではありません</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 は HBase として応答しません: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>HBase のログを確認してください</translation>
    </message>
    <message>
        <source>DAS does not support Kerberos for HBase</source>
        <translation>DAS は Kerberos なしで HBase にサインインします</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 はまだサービスを提供していません: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>ログを確認してください。HDFS がセーフモードの間、HBase は待機します</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>HBase のサーバーは名前で見つかります: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>起動してください: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>The plan has %1. DAS finds the master through ZooKeeper, so this is only a difference in the documents</source>
        <translation>プランでは %1 です。DAS は ZooKeeper を通じてマスターを見つけます。プランの値が入るのは ports.csv とデータソースだけです</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>マスターのログを確認してください。HDFS がセーフモードの間、マスターは待機します</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>起動してください。すでに動いている場合: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>HBase はまだ起動中です。カタログを提供するサーバーがありません</translation>
    </message>
    <message>
        <source>1 region server is running</source>
        <translation>1 台のリージョンサーバーが稼働しています</translation>
    </message>
    <message>
        <source>%1 region servers are running</source>
        <translation>%1 台のリージョンサーバーが稼働しています</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>HBase は Kerberos を要求します</translation>
    </message>
    <message>
        <source>DAS does not support it. Use an HBase whose hbase.security.authentication is simple</source>
        <translation>DAS は Kerberos なしで HBase にサインインします。hbase.security.authentication が simple の HBase を使ってください</translation>
    </message>
    <message>
        <source>Add the property zookeeper.znode.parent to the datasource WSO2_ANALYTICS_RS_DB_HBASE of the product pack</source>
        <translation>製品パックのデータソース WSO2_ANALYTICS_RS_DB_HBASE にプロパティ zookeeper.znode.parent を追加してください。HBase はそのままで構いません</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>HBase のサーバーのアドレスではありません</translation>
    </message>
    <message>
        <source>For an HA nameservice, enter the active NameNode as host:port. DAS does not follow a failover</source>
        <translation>HA のネームサービスの場合は、アクティブな NameNode を host:port の形で指定してください。フェイルオーバーが起きると DAS は停止します</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>書き込めるアカウントが NameNode から分かりません</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>%1 は %2 に書き込めます</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>DAS が索引を置く %2 に書き込めるのは %1 だけです</translation>
    </message>
    <message>
        <source>Run DAS as %1 on every node, or with HADOOP_USER_NAME=%1</source>
        <translation>全ノードで DAS を %1 として、または HADOOP_USER_NAME=%1 を付けて実行してください</translation>
    </message>
    <message>
        <source>As %1, with the user who runs DAS on every node: hdfs dfs -mkdir /_data; hdfs dfs -chown USER /_data</source>
        <translation>%1 として実行してください。ACCOUNT は全ノードで DAS を動かすアカウントです: hdfs dfs -mkdir /_data; hdfs dfs -chown ACCOUNT /_data</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>未実行: NameNode の Web ページに DataNode の一覧がありません</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>接続を受け付けています: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>ファイアウォールを開いてください。127.0.0.1 として参加した DataNode は、hosts ファイルでそのアドレスに自分の名前が付いています。修正して、もう一度起動してください</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>書き込み</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>DataNode</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J 5.1.49, which also supports MariaDB</source>
        <translation>MySQL Connector/J 5.1.49 を使ってください。MariaDB にも使えます</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>MariaDB Connector/J には URL パラメーターが必要です</translation>
    </message>
    <message>
        <source>Add %1 to the JDBC URL, or use MySQL Connector/J 5.1.49</source>
        <translation>URL オプションに %1 を追加するか、MySQL Connector/J 5.1.49 を使ってください</translation>
    </message>
    <message>
        <source>MariaDB Connector/J works</source>
        <translation>MariaDB Connector/J を使えます</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>Connector/J %1 以降を使ってください</translation>
    </message>
    <message>
        <source>Add useSSL=false to the JDBC URL, or use Connector/J %1 or newer</source>
        <translation>URL オプションに useSSL=false を追加するか、Connector/J %1 以降を使ってください</translation>
    </message>
    <message>
        <source>Not every Connector/J can connect to %1</source>
        <translation>%1 に接続できない Connector/J もあります</translation>
    </message>
    <message>
        <source>%1 supports no TLS version that Java accepts since 8u291</source>
        <translation>%1 は、Java 8u291 以降が受け付ける TLS バージョンに対応していません</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>暗号化なしでは、誰かがサインインするまでドライバーが %1 を拒否します</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>URL オプションに allowPublicKeyRetrieval=true を追加してください</translation>
    </message>
    <message>
        <source>Connector/J 5.1 encrypts the connection only if the JDBC URL requires it</source>
        <translation>サーバーは暗号化に対応していますが、Connector/J 5.1 は URL オプションで指定しない限り使いません</translation>
    </message>
    <message>
        <source>Use Connector/J 5.1.49, and replace useSSL=false in the JDBC URL with useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2</source>
        <translation>Connector/J 5.1.49 を使い、URL オプションの useSSL=false を useSSL=true&amp;verifyServerCertificate=false&amp;enabledTLSProtocols=TLSv1.2 に置き換えてください</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>%1 の文字セット %2 は幅が広すぎ、テーブルの作成がエラー %3 で失敗します</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>%1 にテーブルが一部しかありません。スクリプトまたは -Dsetup が途中で止まりました</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>スクリプトを実行する前に、%1 を削除して作り直してください</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>ユーザー名に使えるのはラテン文字だけです。ほかの文字も使うには、テーブルができる前に実行してください: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>ユーザー名に使えるのはラテン文字だけです。URL オプションに characterEncoding=UTF-8 を追加してください</translation>
    </message>
    <message>
        <source>The databases are missing. das-setup creates them with the correct character set</source>
        <translation>データベースはまだありません。das-setup で作成すると、適切な文字セットになります</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>リポジトリにすでにファイルがあります。新しいノードでは、同じ名前のフォルダーが失われます</translation>
    </message>
    <message>
        <source>Use an empty folder for a new cluster</source>
        <translation>新しいクラスターには空のフォルダーを使ってください</translation>
    </message>
    <message>
        <source>The user can read. The node that commits creates %1</source>
        <translation>ユーザーは読み取れます。%1 はコミットするノードが作成します</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>。または、不足しているフォルダーを代わりに作成してください: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. Add its issuer to the trusted certificates of this computer to test the rest</source>
        <translation>ノードはこの証明書でも受け付けますが、このテストは受け付けません。残りをテストするには、このコンピューターで発行者を信頼してください</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1: 製品のクライアントには 1.7 以降が必要です</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>全ノードで共有するため、%1 に置く必要があります。</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 に MySQL ドライバーは含まれていません</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>マニフェストに別のライブラリの名前があります。</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 は OSGi バンドルではないため、サーバーに無視されます</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>%1 があると、大きいイベントが失われます</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>%1 があると、イベントをまったく保存できません</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>Connector/J 5.1 は分析サーバーがレコードを書き込むところで失敗します。8 では失敗しません。</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>オプションを削除してください</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>Java 17 が必要ですが、これらのサーバーは 7 または 8 で動きます。</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>このドライバーが返すデータベース名に合う設定が、分析サーバーにありません。</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>MySQL Connector/J を使ってください。MariaDB にも使えます</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>オプションなしでこのドライバーが返すデータベース名に合う設定が、分析サーバーにありません。MySQL Connector/J は MariaDB にも使えます。</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 を追加してください</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>Connector/J 8 以降ではドライバークラスの名前が違います</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>%1 のインストールフォルダーのパスに空白が含まれています</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>そこではサーバーの起動スクリプトが何も起動せず、何も表示しません。</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>空白を含まないフォルダーにパックを展開してください</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>インデクサーは ID が同じノードを 1 つのノードとして扱います。</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>この製品パックは起動されたことがあります。そのノード ID (%1) が全ノードのものになってしまいます</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>%2 を起動する前に、そのインストールフォルダーの %1 を削除してください</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1に %2 ドライバーがありません</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>このバージョンが参照する %2 に %1 の JAR がありません。なければどのデータソースも開けません。</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>イベントは %1 にあります。</translation>
    </message>
    <message>
        <source>Add it to the hosts table. For an HA nameservice, enter the active NameNode as hdfs://host:port</source>
        <translation>そこに追加してください。HA のネームサービスの場合は、アクティブな NameNode を hdfs://host:port の形で指定してください</translation>
    </message>
    <message>
        <source>Add the missing logs</source>
        <translation>参加したノードを記録するのは、動作中のノードだけです。すべてのログを指定してください</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>複数のコンテナーのログが混ざっています (%1 など)。コンテナーごとに保存してください</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>Spark が %1 で待ち受けています。このコンピューターの %2 とは別のアドレスです</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>起動コマンドの前に SPARK_LOCAL_IP=%1 を付けてノードを起動してください</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>このバージョンは、docker0 など最後に作られたネットワークインターフェイスを使います。それを削除してください</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>このパックは %1 ですが、プランは %2 用です。別のパックか別の製品を選んでください</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is damaged: %2; download the pack again</source>
        <translation>エントリ「%1」が壊れています: %2。パックをダウンロードし直してください</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>ノードのディスクがいっぱいです</translation>
    </message>
    <message>
        <source>An index is locked by a server that was killed</source>
        <translation>強制終了されたサーバーのロックが索引に残っています。それ以降、索引に書き込まれていません</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>テーブルがありません。データベースのスクリプトが実行されていません</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>JDBC URL のオプションに allowPublicKeyRetrieval=true を追加してください</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>データソースのプールの接続がすべて使用中です</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>-Dsetup 付きの起動では、テーブルができる前にこれが記録されます。問題はありません</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>DataNode が動いているか、ほかのマシンから届くアドレスで登録されているか、ポートが開いているかを確認してください</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>rdbms-config.xml をパックのものと比べてください。古いものが新しいパックにコピーされています</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>hosts ファイルでその名前を修正してください。DAS 3.1.0 以降では、起動コマンドの前に SPARK_LOCAL_IP=ADDRESS を付けることもできます</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>データベースを削除し、CHARACTER SET latin1 で作り直してください</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>HBase がまだ起動中でした</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>このサーバーのアカウントは HDFS に書き込めません</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>空き容量を増やし、サーバーをもう一度起動してください</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>フォルダー /_data を作成し、そのアカウントを所有者にしてください。全ノードを同じアカウントか、同じ HADOOP_USER_NAME で実行します</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>MySQL 8 のサインインに必要な鍵の取得が、ドライバーに許可されていません</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>プランにアクティブな NameNode を指定し、ファイルを書き込み直して、ノードをもう一度起動してください</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>このノードから HDFS のどの DataNode にも接続できません</translation>
    </message>
    <message>
        <source>Nothing to do, unless it is repeated</source>
        <translation>続かない限り、何もする必要はありません</translation>
    </message>
    <message>
        <source>Increase maxActive of the datasource and max_connections of the database</source>
        <translation>データソースの maxActive と、それに合わせてデータベースの max_connections を増やしてください</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>このアカウントの上限 (nofile) を増やし、サーバーをもう一度起動してください</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>手順書のとおり、そのデータベースでパックのスクリプトを実行してください</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>Spark が自身のテーブルに書き込めません。rdbms-config.xml の有効なセクションに recordMergeQuery と recordInsertQuery がありません</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>Spark はマシンの名前から解決したアドレスを使いますが、そのアドレスがこのコンピューターにありません</translation>
    </message>
    <message>
        <source>Restart this node</source>
        <translation>このノードをもう一度起動してください</translation>
    </message>
    <message>
        <source>Stop the node, delete the write.lock named in this line, then start the node</source>
        <translation>ノードを停止し、行に示された write.lock を削除して、もう一度起動してください</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>プランの NameNode がアクティブではありません</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>サーバーのアカウントで開けるファイルの数が足りません</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>サーバーのメモリーが不足し、一部が停止した可能性があります</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>ストアのテーブルは utf8 や utf8mb4 のデータベースに収まりません</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>このノードは、もういないメンバーをまだ使おうとするため、スクリプトが失敗します</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>テーブルを提供し始めるまで待ち、ノードをもう一度起動してください。HDFS がセーフモードの間は提供しません</translation>
    </message>
    <message>
        <source>%1 is missing. Enter it when prompted, or use --secrets FILE</source>
        <translation>%1 が必要です。--secrets FILE で、または端末で尋ねられたときに指定してください</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>外部 Spark マスター</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would write &quot;%2&quot;</source>
        <translation>%1: `das-setup apply` を実行すると「%2」が書き込まれます</translation>
    </message>
    <message>
        <source>%1: `das-setup apply` would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: `das-setup apply` を実行すると「%2」が「%3」に変わります</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1。変更しなければ、インストールフォルダーは今のまま動作します。</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>プランを適用するか、インストールフォルダーをそのままにしてください</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>全 %1 ノード</translation>
    </message>
    <message>
        <source>the largest pool of %1</source>
        <translation>%1 のプールの上限</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>データベースサーバーの種類</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>ほかのノードではサーバーにあります。動作しますが、ノードとともに失われます。</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>サーバーのデータベースを使ってください</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>%1 が %2 を 2 回マウントしています</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>1 つ目は %1 行目にあります。このままではレジストリが起動しません。</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>どちらかを削除してください</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>共有構成レジストリ</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>マウントする構成レジストリ</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>少なくとも 1 つ指定してください</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>「%1」は名前に使えません。英数字、-、_ を使ってください</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 は不明です。このプログラムが読めるのはバージョン %2 までです</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>データベース「%1」がノードごとのファイルです</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>サーバーに置いてください</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>%1 サーバーのホストがありません</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and share one %1 server.</source>
        <translation>ノードは複数のマシンにあり、1 台の %1 サーバーを共有します。</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>%1 サーバーのユーザーがありません</translation>
    </message>
    <message>
        <source>The %1 driver is missing</source>
        <translation>%1 の JAR が指定されていません</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>パックに %1 ドライバーは入っていません。ドライバーがないと、どのデータソースも開けません。</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>%1 サーバーのサービス名がありません</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>URL にはサービス名か SID を指定します。</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>サービス名または SID を入力してください</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>すべてのノードに IP アドレスを使うか、すべてに DNS 名を使ってください。</translation>
    </message>
    <message>
        <source>This is correct only for a load balancer.</source>
        <translation>ロードバランサーのホスト名なら問題ありません。そうでなければ、つながるのはせいぜいどちらか一方です。</translation>
    </message>
    <message>
        <source>Enter a different host name for each node</source>
        <translation>ノードごとに別のホスト名を指定するか、そのままにしてください</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>それでも書き込みますか?</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>データベース、ZooKeeper/HBase、HDFS、SVN、指定されたホストに接続します。何も変更しません</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>次のうち指定したものだけ (カンマ区切り): databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running</source>
        <translation>実行中のステップが終わりしだい中止します。動作中のサーバーはそのまま動き続けます</translation>
    </message>
    <message>
        <source>Password for sudo on the nodes (may be empty)</source>
        <translation>ノードでの sudo のパスワード。尋ねられない場合は空にします</translation>
    </message>
    <message>
        <source>nothing was changed; use --yes to confirm</source>
        <translation>何も変更しませんでした。--yes を指定すると質問に「はい」と答えます</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH and starts the nodes</source>
        <translation>Ansible を使い、SSH 経由でノードを構成して起動します</translation>
    </message>
    <message>
        <source>The SSH user. Default: from your SSH configuration</source>
        <translation>サインインするアカウント。省略すると SSH の設定に従います</translation>
    </message>
    <message>
        <source>The user that runs the servers, if it is not the SSH user. Requires sudo</source>
        <translation>インストールフォルダーを所有しサーバーを実行するアカウント (別のアカウントの場合)。sudo で切り替え、ノードの名前を各ノードの hosts ファイルに入れます</translation>
    </message>
    <message>
        <source>Settings for the playbooks, as in settings.yml of `das-setup ansible`</source>
        <translation>プレイブックの追加設定。`das-setup ansible` の settings.yml と同じ形式です</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (Enter: 今のまま)</translation>
    </message>
    <message>
        <source>Set the mail server for alerts</source>
        <translation>アラートのメールサーバーを指定</translation>
    </message>
    <message>
        <source>To send alerts by e-mail, set the same values on every receiver, in %1.</source>
        <translation>アラートをメールで送る場合は、すべてのレシーバーの %1 に記述します。どのレシーバーも送信役になりうるため、すべて同じにしてください。</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>API Manager からイベントを送信</translation>
    </message>
    <message>
        <source>On every API Manager node, replace these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml. API Manager&apos;s administrator must exist on the analytics nodes, with the same password.</source>
        <translation>API Manager の全ノードの repository/conf/api-manager.xml で、&lt;Analytics&gt; にある同じ名前の要素を置き換えます。アカウントは API Manager 自身の管理者で、分析サーバーのノードにも同じパスワードで登録されている必要があります。</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>API Manager で統計を読み取り</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager.</source>
        <translation>API Manager の全ノードの repository/conf/datasources/master-datasources.xml で、同じ名前のデータソースを置き換え、データベースのパスワードを入れます。その後、API Manager をもう一度起動してください。</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>Identity Server からイベントを送信</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace this property in IsAnalytics-Publisher-wso2event-AuthenticationData.xml and IsAnalytics-Publisher-wso2event-SessionData.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>Identity Server の全ノードの repository/deployment/server/eventpublishers にある IsAnalytics-Publisher-wso2event-AuthenticationData.xml と IsAnalytics-Publisher-wso2event-SessionData.xml で、同じ名前のプロパティを置き換えます。ユーザー名とパスワードは分析サーバーのノードにあるアカウントのもので、初期値は admin です。</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>Identity Server からログインとセッションを通知</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>Identity Server の全ノードの repository/conf/identity/identity.xml で、同じ名前のリスナーを置き換えます。その後、Identity Server をもう一度起動してください。</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>ESB からイベントを送信</translation>
    </message>
    <message>
        <source>On every ESB node, replace this property in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers. Enter a user of the analytics nodes there.</source>
        <translation>ESB の全ノードの repository/deployment/server/eventpublishers にある MessageFlowConfigurationPublisher.xml と MessageFlowStatisticsPublisher.xml で、同じ名前のプロパティを置き換えます。ユーザー名とパスワードは分析サーバーのノードにあるアカウントのもので、初期値は admin です。</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>ESB で統計を収集</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>ESB の全ノードの repository/conf/synapse.properties で、同じ名前の行を置き換えます。その後、ESB をもう一度起動してください。</translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces. With two pairs, every event counts twice.</source>
        <translation>すべてのアドレスを 1 組の波かっこに入れます。2 組に分けると、すべてのリクエストが二重に数えられます。</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>API Manager の統計</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>API Manager の統計</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>IP アドレスの位置情報</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>IP アドレスの位置情報</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>%1 が途中で止まりました: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>プランに %1 サーバーの指定がありません</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>テーブル: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>いずれも空です</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%2 個中 %1 個のデータベースがなく、%3 には作成の権限がありません: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>アカウントとデータベースは未テストです</translation>
    </message>
    <message>
        <source>Install Java on this computer, and choose the JDBC driver in the plan</source>
        <translation>このコンピューターに Java をインストールし、プランでドライバーの JAR を選んでください</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>%1 は接続を受け付けています</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than this computer has</source>
        <translation>%1 には、このコンピューターのものより新しい Java が必要です</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>ノードの Java に合うドライバーを選んでください</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>%1 は %3 として %2 を開けません: %4</translation>
    </message>
    <message>
        <source>The servers will use the same driver, URL and user: %1</source>
        <translation>サーバーも同じドライバー、URL、アカウントを使います: %1</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>%1 は %3 以内に %2 を開けませんでした</translation>
    </message>
    <message>
        <source>%1 connects to every datasource: %2 %3</source>
        <translation>%1 はすべてのデータソースを開けます: %2 %3</translation>
    </message>
    <message>
        <source>This requires the package %1</source>
        <translation>これにはパッケージ %1 が必要です</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>URL オプションで暗号化が無効になっています</translation>
    </message>
    <message>
        <source>Add sslrootcert with the CA certificate to the JDBC URL, or set sslmode=require</source>
        <translation>URL オプションの sslrootcert に認証局の証明書を指定するか、sslmode=require を設定してください</translation>
    </message>
    <message>
        <source>Install the package %1, and test again</source>
        <translation>パッケージ %1 をインストールし、もう一度テストしてください</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>%1 はサインインできます</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>%1 は %2 のサインインを始めた後、応答しなくなりました。%3 以内に完了していません</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>サーバーの負荷と、サーバーまでの経路にあるものを確認するか、テストの時間を延ばしてください</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>%1 でも同じか、さらに深刻です</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>データベース %1 で、その所有者として実行してください: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>%1 に %3 用のスキーマ %2 がありません</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>%1 には %2 にテーブルを作成する権限がありません</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>%1 には、%4 の %3 個のテーブルのうち %2 個を読み書きする権限がありません</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>管理者に das-setup databases の SQL か、ALTER ROLE %1 CREATEDB を実行してもらってください</translation>
    </message>
    <message>
        <source>%1 cannot store all letters of user names</source>
        <translation>%1 では、ユーザー名の一部の文字が失われます</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>テーブルができる前に、ENCODING &apos;UTF8&apos; TEMPLATE template0 で作り直してください</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>データベースはまだありません</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby. Or add targetServerType=primary to the JDBC URL</source>
        <translation>スタンバイではなくプライマリサーバーを指定するか、URL オプションに targetServerType=primary を追加してください。追加すると、ドライバーがプライマリサーバーを見つけます</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>PostgreSQL %1 は、Spark とイベントストアがテーブルの更新に使う ON CONFLICT に対応していません</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>PostgreSQL 9.5 以降を使ってください</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported</source>
        <translation>PostgreSQL %1 は製品に適合しています</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>スタンバイのため、ドライバーは使いません</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>postgresql.conf の max_connections を %1 にして、サーバーを再起動してください</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>ノードで Java 8 と PostgreSQL JDBC 42.2.29 を使ってください。Java 7 で使えるドライバーはありません。その場合は SET password_encryption = &apos;md5&apos; を実行し、アカウントのパスワードを設定し直して、pg_hba.conf の指定を md5 にしてください</translation>
    </message>
    <message>
        <source>All drivers can sign in</source>
        <translation>どのドライバーでもサインインできます</translation>
    </message>
    <message>
        <source>The user has a SCRAM password, which not every driver supports</source>
        <translation>アカウントのパスワードは SCRAM 形式で、対応していないドライバーもあります</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>%1 は、このアカウントの SCRAM 形式のパスワードに対応していません</translation>
    </message>
    <message>
        <source>%1 supports the user&apos;s SCRAM password</source>
        <translation>%1 はアカウントの SCRAM 形式のパスワードでサインインできます</translation>
    </message>
    <message>
        <source>It requires Java 8 on the nodes</source>
        <translation>ノードに Java 8 が必要です</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>%1 はサインインできないロールです</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>管理者に、このロールに対して ALTER ROLE ... LOGIN を実行してもらってください</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>%2 はこのコンピューターからの %1 のサインインを拒否しました</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>pg_hba.conf に全ノードのアドレスと、テスト用にこのコンピューターのアドレスを追加し、サーバーの設定を再読み込みしてください。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>max_connections、またはアカウントかデータベースの上限を増やしてください。サーバーの応答: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>%2 は現在、誰の接続も受け付けません: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>起動が終わるのを待って、もう一度テストしてください</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>管理者に実行してもらうか、権限を付与してもらってください</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>スタンバイではなくプライマリサーバーを指定してください</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>%2 にこのアカウントはありません: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>先に管理者に作成してもらってください: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 は PostgreSQL サーバーではありません: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>ポートを確認してください。PostgreSQL の既定値は 5432 です</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>サーバーで ssl を有効にするか、URL オプションに sslmode=prefer を指定してください</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>%1 への暗号化接続ができませんでした: %2</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and ssl_min_protocol_version</source>
        <translation>サーバーの証明書と ssl_min_protocol_version を確認してください</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>%1 は %2 のパスワードを、途中で誰でも読める形で送るよう求めています。送信していません</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>pg_hba.conf の password を scram-sha-256 か md5 に変えるか、サーバーで ssl を有効にしてください</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>サーバーのエラーログを確認してください</translation>
    </message>
    <message>
        <source>Check both, and whether the server allows SQL Server authentication</source>
        <translation>両方を確認し、サーバーが Windows 認証のほかに独自のログインも受け付けるか確認してください</translation>
    </message>
    <message>
        <source>Add this user to db_owner there</source>
        <translation>そこで db_owner のメンバーにしてください</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL of das-setup databases</source>
        <translation>管理者に das-setup databases の SQL を実行してもらってください</translation>
    </message>
    <message>
        <source>The users can create tables in every database</source>
        <translation>アカウントはすべてのデータベースにテーブルを作成できます</translation>
    </message>
    <message>
        <source>Install the packages %1, and test again</source>
        <translation>パッケージ %1 をインストールし、もう一度テストしてください</translation>
    </message>
    <message>
        <source>Requires Java, and the JDBC driver in the plan</source>
        <translation>Java と、プランでのドライバー JAR の指定が必要です</translation>
    </message>
    <message>
        <source>Ansible ended without a message</source>
        <translation>Ansible が何も出力せずに終了しました</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer; run `sudo apt install ansible-core`, or `pipx install ansible-core`</source>
        <translation>処理に使う Ansible がこのコンピューターにインストールされていません。`sudo apt install ansible-core` または `pipx install ansible-core` を実行してください</translation>
    </message>
    <message>
        <source>Its host key has changed: find out why. If the new key is correct, run ssh-keygen -R with its address</source>
        <translation>ホスト鍵が以前と違います。理由を調べ、問題がなければ、そのアドレスを指定して ssh-keygen -R を実行してください</translation>
    </message>
    <message>
        <source>Sign in as a user who has your key there, and load the key with ssh-add</source>
        <translation>あなたの鍵が登録されているアカウントでサインインし、ssh-add で鍵を読み込んでください</translation>
    </message>
    <message>
        <source>Enter the password for sudo</source>
        <translation>sudo が尋ねるパスワードを指定してください</translation>
    </message>
    <message>
        <source>On %1, the passwords in %2 are not encrypted</source>
        <translation>%1 では、%2 のパスワードが平文のまま残ります</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>API Manager と全ノードで共有するため、%1 に置く必要があります。</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>ノードの構成レジストリが /_system/config に入ります</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>イベントの送信元の製品も、自分の構成レジストリをそこに置きます。同じデータベースでは互いの内容を変えてしまいます。</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>%1 と %2 でメールの送信方法が違います</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>アラートはアクティブなレシーバーが送信し、どちらもアクティブになりえます。</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>両方の output-event-adapters.xml に同じメールサーバーを書いてください</translation>
    </message>
    <message>
        <source>stores events</source>
        <translation>イベントを保存</translation>
    </message>
    <message>
        <source>does not store events</source>
        <translation>イベントの保存を相手に任せる</translation>
    </message>
    <message>
        <source>Events are not stored: each receiver relies on the other</source>
        <translation>どのノードもイベントを保存していません。レシーバーが互いに相手に任せています</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1. Its tables appear after some minutes</source>
        <translation>データベースを削除し、CHARACTER SET latin1 で作り直してください。テーブルは数分後にできます</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: das-setup diff</source>
        <translation>上のデータソースのエラーを探し、stats-datasources.xml をプランと比べてください: das-setup diff</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set latin1</source>
        <translation>API Manager の統計のデータベースが latin1 ではないため、テーブルを作成できません</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>Spark のスクリプトが API Manager の統計のデータベースを見つけられません</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%2 のサインインに使うため、%1 が必要です。「データベース」ページで入力するか、--secrets FILE で指定してください</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>--create と併用: テーブルのないデータベースでパックのスクリプトも実行します</translation>
    </message>
    <message>
        <source>Creates a report about the cluster</source>
        <translation>クラスターの引き継ぎ用ページを書き出します</translation>
    </message>
    <message>
        <source>It contains the topology, nodes, databases, services and past deployments, but no passwords.</source>
        <translation>図、ノードとそのアドレスやポート、データベースとサービス、このコンピューターのインストールフォルダーに書き込んだ内容と日時が載ります。パスワードは含まれません。</translation>
    </message>
    <message>
        <source>The HTML file to create</source>
        <translation>書き出す HTML ファイル</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>SSH がまだ知らないホストが %n 台あります。信頼しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>--dry-run cannot be used with --back</source>
        <translation>--dry-run で確認できるのは展開だけです。--back とは併用できません</translation>
    </message>
    <message>
        <source>Restore the files as they were before the last deployment? Servers that it started stop; all others restart.</source>
        <translation>前回の展開で変更したものを元に戻しますか? 展開で起動したサーバーは停止し、以前から動いていたサーバーは元のファイルで再起動します。</translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>何も変更しませんでした。--new-keys を指定すると、新しいホストを信頼します</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>ノードを確認するだけで、それぞれで行うことをこの順番で示します</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections</source>
        <translation>各ノードの準備ができているかを確認するだけです: Java、空き容量、時計、名前、ポート、制限値、ほかのノードと全サービスに接続できるか</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>データベースとテーブルは用意済みです。最初の起動前に作成しません</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>SSH がまだ知らないホストを、確認せずに信頼します。鍵が変わったホストは常に拒否します</translation>
    </message>
    <message>
        <source>Run once, in the cluster folder. The host needs the %1 client and an installation folder.</source>
        <translation>cluster フォルダーで 1 回だけ、%1 クライアントといずれかのインストールフォルダーがあるマシンで実行します。テーブルも作成され、パスワードは 1 回だけ尋ねられます。</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service. Use systemctl to start and stop it.</source>
        <translation>各サーバーを systemd のサービスにします。次の起動からは、systemctl で起動と停止を行います。</translation>
    </message>
    <message>
        <source>Save the keystore password in the file password-persist.</source>
        <translation>その場合、キーストアのパスワードを入力する人がいません。password-persist ファイルに保存してください。</translation>
    </message>
    <message>
        <source>Start the servers at boot</source>
        <translation>マシンの再起動後にサーバーを自動で起動</translation>
    </message>
    <message>
        <source>Load balancing: to all receivers in turn</source>
        <translation>各レシーバーに順番に送信</translation>
    </message>
    <message>
        <source>Failover: to the first receiver that responds</source>
        <translation>最初に応答したレシーバーに送信</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>イベントを送信</translation>
    </message>
    <message>
        <source>Enter one of these URLs as the receiver URL in your event publisher. Add a user and password that exist on the nodes.</source>
        <translation>イベントパブリッシャー、または自作プログラムの DataPublisher に指定するレシーバーの URL で、プロトコル別です。ノードにあるアカウントも指定します。</translation>
    </message>
    <message>
        <source>To use one name for all dashboards, enter it as both host names of each node. In %1, add proxyPort=&quot;443&quot; to the HTTPS connector of each node.</source>
        <translation>1 つの名前で全ダッシュボードに接続させる場合に使います。プランで、その名前をノードのホスト名と管理ホスト名にしてください。さらに各ノードで、%1 の HTTPS ポートのコネクターに属性 proxyPort=&quot;443&quot; を追加してください。</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>ダッシュボードの前段に nginx を配置</translation>
    </message>
    <message>
        <source>Or with HAProxy</source>
        <translation>または HAProxy</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>ほかの誰かがテーブルを作成中です。終わってからやり直してください</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>テーブルが一部しかない可能性があります。データベースを削除すると、作り直されます</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>そこには、%1 がテーブルを作成できるスキーマがありません</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>%n 個のデータベースにテーブルを作成しました</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>データベースとテーブルを作成中です</translation>
    </message>
    <message>
        <source>%1 would leave the cluster, because its domain or membership settings change. Stop all servers, then deploy again</source>
        <translation>%1 がクラスターから外れてしまいます。クラスターの名前かメンバーの見つけ方が変わるため、新旧の設定のサーバーは互いに参加できません。すべてのサーバーを停止してから、もう一度展開してください</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>起動します</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: サーバーを停止し、ファイルをパックのものに戻します</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>元のファイルで再起動します</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>起動方法が変わるため、再起動します</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>再起動します: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1。その間、代わりになるノードはありません</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>そのまま動作を続けます</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>動作を続け、次の起動時に %1 を読み込みます</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>置き換えられます</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>プランにもうありません</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>そのままです</translation>
    </message>
    <message>
        <source>Its host key is unknown: sign in there once with ssh</source>
        <translation>このコンピューターはそのホスト鍵をまだ知りません。ssh で一度サインインしてください</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>元のファイルで再び動作しています</translation>
    </message>
    <message>
        <source>cannot be reached; its server would join again later: stop it there</source>
        <translation>接続できません。復帰するとサーバーが再び参加するため、そのノードで停止してください</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>%1 を読み取れません</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>存在しないか、JAR ではありません。</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>バンドルは作成できますが、ここからは書き込めません。</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>%1 のインストールフォルダー</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1に %2 ドライバーがありません</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>完全なパスを入力してください</translation>
    </message>
    <message>
        <source>The administrator still has the default password, admin: %1</source>
        <translation>管理者のパスワードがパックの初期値 admin のままです: %1</translation>
    </message>
    <message>
        <source>Anyone could sign in to the management console.</source>
        <translation>誰もが知っているパスワードで、管理コンソールにもサーバーの全データにもアクセスできてしまいます。</translation>
    </message>
    <message>
        <source>Before the first start, change it in AdminUser of user-mgt.xml on all nodes; later, also in the console</source>
        <translation>最初の起動前に、user-mgt.xml の AdminUser に別のパスワードを書いてください。全ノードで同じにします。起動後は、管理コンソールでも変更してください</translation>
    </message>
    <message>
        <source>Create your own key, as described in RUNBOOK.md</source>
        <translation>RUNBOOK.md の説明に従って、独自の鍵を作成してください</translation>
    </message>
    <message>
        <source>The server still has the default private key: %1</source>
        <translation>サーバーの秘密鍵が、どのパックにも入っているものです: %1</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt its traffic or impersonate it.</source>
        <translation>パックを持つ人なら誰でも、暗号化された通信を読み、このサーバーになりすますことができます。</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon: %1</source>
        <translation>キーストアのパスワードがパックの初期値 wso2carbon のままです: %1</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>誰もが知っているパスワードです。鍵を守るのはファイルの権限だけです。</translation>
    </message>
    <message>
        <source>The certificate of the server has expired: %1</source>
        <translation>サーバーの証明書の有効期限が切れています: %1</translation>
    </message>
    <message>
        <source>The certificate of the server expires within %1 days: %2</source>
        <translation>サーバーの証明書の有効期限が %1 日以内に切れます: %2</translation>
    </message>
    <message>
        <source>Not in the cluster</source>
        <translation>ほかのノードと同じクラスターにいません</translation>
    </message>
    <message>
        <source>Other errors</source>
        <translation>その他のエラー</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>対応している製品を選択してください</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>対応している製品のパックを選択してください</translation>
    </message>
    <message>
        <source>Create the index folder in HDFS</source>
        <translation>HDFS にインデックスのフォルダーを作成する</translation>
    </message>
    <message>
        <source>Run once, as HDFS superuser. Replace ACCOUNT with the servers&apos; user, which must be the same on every node.</source>
        <translation>HDFS のスーパーユーザーとして一度だけ、サーバーを実行するアカウントのために行います。アカウントはすべてのノードで同じにするか、すべてに HADOOP_USER_NAME を設定してください。</translation>
    </message>
    <message>
        <source>Only needed if apply.sh has no permission to create it. Run as root.</source>
        <translation>実行ユーザーに権限があれば、apply.sh がアナライザーに作成します。なければ先に root で作成してください。</translation>
    </message>
    <message>
        <source>SSH could not connect: run ssh with its address to see the reason</source>
        <translation>SSH は接続前に終了しました。そのアドレスで ssh を実行すると理由がわかります</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: プランにこの名前のものがなくなったため、名前を変更しました</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%2 の %1 は管理者に任せます。管理者は下の SQL を %3 として保存し、次を実行します: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>`das-setup bundle` の %1 でも同じことができ、テーブルも作成されます</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>サーバーに不足しているものを作成します。それ以外は変更しません。Oracle と SQL Server については、管理者が実行する内容を出力します</translation>
    </message>
    <message>
        <source>%1: only its symbolic link changed</source>
        <translation>%1: ここへのシンボリックリンクだけが変わりました</translation>
    </message>
    <message>
        <source>To start the stopped nodes again, run `das-setup rollout` with the previous plan</source>
        <translation>以前のプランで `das-setup rollout` を実行すると、停止したままのものが戻ります</translation>
    </message>
    <message>
        <source>cannot create a symbolic link to %1</source>
        <translation>%1 へのシンボリックリンクを作成できません</translation>
    </message>
    <message>
        <source>JDK 7 or 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 7 または 8 と、サーバーを実行するアカウントの JAVA_HOME</translation>
    </message>
    <message>
        <source>%1, unpacked and never started</source>
        <translation>%1 (展開済みで、まだ起動していないもの)</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Prepare each node</source>
        <translation>各ノードを準備する</translation>
    </message>
    <message>
        <source>To see what is missing, copy the bundle to the node and run its check.sh.</source>
        <translation>不足しているものを調べるには、バンドルをノードにコピーし、その中の check.sh を実行します。</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>コピーであれば、インストールフォルダーの場所をプランに入力してください。そうでなければシンボリックリンクを使ってください</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>%1 のデータベースは、管理者がバンドルの %2 で作成します。作成されたら、データベースを作成せずにもう一度展開してください</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>前回の展開で外され、停止したままです。戻すには、これを含むプランを展開してください</translation>
    </message>
    <message>
        <source>%1 cannot use Secure Vault</source>
        <translation>%1 は Secure Vault を使えません</translation>
    </message>
    <message>
        <source>Its ciphertool.sh requires %1, which is missing in wso2/analytics/conf.</source>
        <translation>ciphertool.sh に必要な %1 が wso2/analytics/conf にありません。</translation>
    </message>
    <message>
        <source>Turn off Secure Vault</source>
        <translation>Secure Vault を使わない</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>Spark マスターがアナライザーより多い: %2 に対して %1</translation>
    </message>
    <message>
        <source>%1 of %2 others</source>
        <translation>他の %2 のうち %1</translation>
    </message>
    <message>
        <source>Unknown rule %1. `das-setup explain` lists all rules.</source>
        <translation>ルール %1 はありません。すべてのルールは `das-setup explain` で一覧できます。</translation>
    </message>
    <message>
        <source>Explains a rule, or lists all rules</source>
        <translation>check のルールを説明するか、すべてのルールを一覧します</translation>
    </message>
    <message>
        <source>Shows the fact behind the rule, and its source.</source>
        <translation>ルールの根拠となる製品、データベース、クライアントの動作と、それをどう確かめたかを表示します。</translation>
    </message>
    <message>
        <source>The rule&apos;s id, from the output of check</source>
        <translation>check が表示するルールの ID</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>%n 個のノードがプランにありません。サーバーを停止し、最初のファイルに戻しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>It checks all nodes first, and configures all of them or none. Missing databases and tables are created. Running servers restart one after another, and only if their files changed. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed.</source>
        <translation>1 つでも変更する前に、全ノードを確認します。インストールフォルダーがなければパックを展開します。全ノードを構成するか、まったく構成しないかのどちらかです。足りないデータベースとテーブルを作成し、その後、ノードを順番に起動します。サーバーが動作中の場合は、どのノードで何が変わるかを示し、必要なものを 1 つずつ再起動します。参加しなかったノードは元のファイルに戻します。プランから外れたノードは、確認のうえで停止します。Ctrl-C を押すと実行中のステップが終わってから止まり、同じコマンドで続きから再開します。終了コード 1: 完了しなかったノードがあります。理由はその行にあります。</translation>
    </message>
    <message>
        <source>Skips the confirmation for --back and for removed nodes</source>
        <translation>事前に確認しません: --back と併用するとき、およびプランから外れたノードがあるとき</translation>
    </message>
    <message>
        <source>must not be a symbolic link; remove it</source>
        <translation>シンボリックリンクです。das-setup がここに作ることはありません。削除してください</translation>
    </message>
    <message>
        <source>belongs to another user; deploy this node separately, as that user or as root</source>
        <translation>別のユーザーのものです。そのユーザーまたは root で、これだけを書き込んでください</translation>
    </message>
    <message>
        <source>the XPath of %1 matches different passwords in %2; use a separate alias and path for each</source>
        <translation>%1 のパスに当たるパスワードが %2 に複数あり、互いに異なります。ciphertool.sh はそのうち 1 つしか残しません。それぞれにパスを書いてください</translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>次の秘密情報は Secure Vault に入っていません。平文のまま残ります: %1</translation>
    </message>
    <message>
        <source>%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup restore --force`, or remove svns:secretAlias</source>
        <translation>%1 は Secure Vault に %2 として入っており、サーバーはそこを参照し続けます。Secure Vault を有効にするか、`das-setup restore --force` で元に戻すか、svns:secretAlias を削除してください</translation>
    </message>
    <message>
        <source>At the very first start, start %1 alone. Start the others when it logs &quot;Cluster initialization completed&quot;.</source>
        <translation>ほかのノードを初めて起動するときは、%1 のログに「Cluster initialization completed」が出るまで待ってください。</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>別のプラン %1 のファイルが入っています。別のフォルダーを選んでください</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 には IPv6 アドレスしかありませんが、サーバーは IPv4 で動作します</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>最初は暗号化に対応していましたが、今は対応していません</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>%2 は %1 のパスワードを、最初より弱い方式で求めるようになりました。送信していません</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>これが自分のサーバーであることを確かめてください。pg_hba.conf では、すべてのデータベースに同じ認証方式を指定してください</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>%1 はパスワードを、途中で誰でも読める形で送るよう求めています。送信していません</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>svnserve を CRAM-MD5 か DIGEST-MD5 に対応させるか、https を使ってください</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>元のファイルで動作を続けます</translation>
    </message>
    <message>
        <source>Browsers show a warning. Clients that trust only its issuer cannot send events.</source>
        <translation>ブラウザーが警告を表示します。発行者だけを信頼しているクライアントはイベントを送信しません。</translation>
    </message>
    <message>
        <source>Then browsers show a warning, and clients that trust only its issuer cannot send events.</source>
        <translation>期限が切れると、ブラウザーが警告を表示します。発行者だけを信頼しているクライアントはイベントを送信しなくなります。</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 は IPv6 アドレスですが、サーバーは IPv4 でしか動作しません</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>起動スクリプトが -Djava.net.preferIPv4Stack=true を設定しています。</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>IPv4 アドレスを入力してください</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>別のサーバーが同時に、空のユーザーデータベースへデータを書き込みました</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>このサーバーをもう一度起動してください</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>使っているものを停止してサーバーをもう一度起動するか、ノードに別のポートオフセットを指定してください</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>Web ポートが使用中のため、このサーバーの管理コンソールに誰もアクセスできません</translation>
    </message>
    <message>
        <source>Removes restored backups, which still contain passwords</source>
        <translation>復元済みのバックアップを削除します。パスワードがまだ含まれています</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>スキーマ</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 は %2 のドライバークラスで、%3 のものではありません</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>データベースユーザーを入力してください</translation>
    </message>
    <message>
        <source>Enter the repository user</source>
        <translation>リポジトリユーザーを入力してください</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>別のデプロイが終わっていません (%1)。それでも続行しますか?</translation>
    </message>
    <message>
        <source>nothing was changed; --yes answers the question</source>
        <translation>何も変更されていません。--yes で質問に答えられます</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <translation>%1、%2 から</translation>
    </message>
    <message>
        <source>Another deployment is running here: %1</source>
        <translation>別のデプロイが実行中です: %1</translation>
    </message>
    <message>
        <source>is being checked</source>
        <translation>確認中です</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>ファイルを変更します</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>変更したファイルで再起動します</translation>
    </message>
    <message>
        <source>its previous files are restored</source>
        <translation>以前のファイルを復元します</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>停止し、以前のファイルを復元します</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>%1 の値は「%2」ですが、「%3」が必要です</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>そこに「%1」を設定してください</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1。%2 からダウンロードし、プランに入力してください</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>不足している jar を Maven でダウンロードして含めます</translation>
    </message>
    <message>
        <source>Draws the flow of events in 16:9, for a presentation</source>
        <translation>プレゼンテーション用にイベントの流れを 16:9 で描きます</translation>
    </message>
    <message>
        <source>On every ESB node, replace this line in conf/synapse.properties. Then restart the ESB.</source>
        <translation>各 ESB ノードで conf/synapse.properties のこの行を置き換え、ESB を再起動してください。</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 はスタンドアロンサーバーです</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>クラスターにするには 2 つ目のノードを追加してください</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>%1 はクォーラム専用です</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>DAS Setup はこのサーバーとメンバー一覧を変更しません。</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>データベースのホスト</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>データベースのポート</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>データベースのユーザー</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>ダウンロードのチェックサムが一致しません</translation>
    </message>
    <message>
        <source>Maven is not installed on this computer</source>
        <translation>このコンピューターに Maven がインストールされていません</translation>
    </message>
    <message>
        <source>Maven failed. To see why, run: %1</source>
        <translation>Maven が失敗しました。原因を確認するコマンド: %1</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>パブリッシャー</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>ストア</translation>
    </message>
    <message>
        <source>Dashboard users</source>
        <translation>ダッシュボード利用者</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>データベースを分けるのは新しいクラスターの場合だけにしてください</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>DAS Setup は %1 データベースを管理しません</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>%1 だけが使用されます</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>ホストを 1 つ、または %1 を含む JDBC URL を入力してください</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>%1 は自己署名証明書を拒否します</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>JDBC URL に encrypt=true または encrypt=false を追加してください</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>プランは各ノードの設定を維持します。新しいノードは参加できません。</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>このバージョンの Oracle にはテーブル名が長すぎます</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>データベースサーバーがアクセスを拒否しました。ユーザー、パスワード、ホストの誤り、または Secure Vault のエントリ不足です</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as described in the bundle&apos;s README, then restart the server</source>
        <translation>バンドルの README に従ってドライバーの jar を追加し、サーバーを再起動してください</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>carbon.xml の KeyAlias を keytool -list と比較してください</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>パッシブノードの起動中であれば問題ありません</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>サーバーの証明書をクライアントの client-truststore.jks にインポートしてください</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>Oracle のパラメーター PROCESSES を増やしてください</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>接続の一方が相手の証明書を信頼していません</translation>
    </message>
    <message>
        <source>Spark has stopped, for example after a database outage</source>
        <translation>データベース障害などにより Spark が停止しました</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>JDBC ドライバーがありません</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>ノードからデータベースサーバーに接続できません</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>データベースサーバーの接続数が多すぎます</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>carbon.xml の鍵エイリアスがキーストアにない可能性があります</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>サービス名または SID が Oracle サーバーに存在しません</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>Oracle 12.2 以降を使用してください</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>このノードは離脱したインデクサーを待機しました</translation>
    </message>
    <message>
        <source>Compares the plan with the snapshots, the installation folders on this computer, or the original files. Exit code 1: there are differences.</source>
        <translation>プランをスナップショット、このコンピューターのインストールフォルダー、または元のファイルと比較します。終了コード 1: 違いがあります。</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>スキップしました。%1 で次の質問に回答できます: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>クラスターの他のホスト %n 台にサインインしますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>%1 の sudo のパスワード</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>スキップしました: %1 には sudo のパスワードか、別の SSH ユーザーが必要です</translation>
    </message>
    <message>
        <source>USER@HOST of a node, or the installation folders or snapshots of all nodes</source>
        <translation>1 つのノードの USER@HOST、または全ノードのインストールフォルダーかスナップショット</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>確認せずに他のメンバーにサインインします</translation>
    </message>
    <message>
        <source>Prints a script that takes a snapshot on a node</source>
        <translation>ノードでスナップショットを作成するスクリプトを出力します</translation>
    </message>
    <message>
        <source>A snapshot contains the configuration without passwords. `das-setup import` reads it.</source>
        <translation>スナップショットには、パスワードを除いた設定が含まれます。`das-setup import` で読み込めます。</translation>
    </message>
    <message>
        <source>%1: %2 needs passwords that its snapshot lacks; run `das-setup apply` on the node</source>
        <translation>%1: %2 にはスナップショットにないパスワードが必要です。ノードで `das-setup apply` を実行してください</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or enter a snapshot of %2</source>
        <translation>%1 は %2 の設定を引き継ぎますが、そのファイルがこのコンピューターにありません。SSH 経由でデプロイするか、%2 のスナップショットを指定してください</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>%1 と同じ</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>%2 は役割が異なるため、%1 はコピーされません</translation>
    </message>
    <message>
        <source>%1 needs the passwords and keystores of %2; deploy over SSH, or create its snapshot with snapshot.sh --with-secrets</source>
        <translation>%1 には %2 のパスワードとキーストアが必要です。SSH 経由でデプロイするか、そのスナップショットを snapshot.sh --with-secrets で作成してください</translation>
    </message>
    <message>
        <source>%1 is installed already; create bundles without the whole product</source>
        <translation>%1 はインストール済みです。パック全体を含めずにバンドルを作成してください</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 は実行されていません</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>起動するには、プランをデプロイしてください</translation>
    </message>
    <message>
        <source>the snapshot is incomplete or was edited; create it again</source>
        <translation>スナップショットが不完全か、編集されています。作成し直してください</translation>
    </message>
    <message>
        <source>contains several servers; give snapshot.sh the folder of one</source>
        <translation>複数のサーバーが含まれています。snapshot.sh にいずれか 1 つのフォルダーを指定してください</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 の設定が失われています。設定の引き継ぎ元のノードを選択してください (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 は新しいノードです。製品パックを選択してください</translation>
    </message>
    <message>
        <source>The member %1 was not imported</source>
        <translation>メンバー %1 はインポートされませんでした</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>そのアドレスも入力して、もう一度インポートしてください</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>インポートされたノードはありません</translation>
    </message>
    <message>
        <source>sent no snapshot in time</source>
        <translation>時間内にスナップショットを送信しませんでした</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>複数のクラスターのサーバーを実行しています。いずれか 1 つを入力してください: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>このクラスターのサーバーが見つかりませんでした</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>%1 の設定の引き継ぎ元 %2 は、他のノードではありません</translation>
    </message>
    <message>
        <source>%1 would start from the original files</source>
        <translation>%1 は元のファイルから構成されることになります</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>他のノードのキーストア、ユーザーストア、jar が含まれません。</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>%1 の設定を引き継ぐ</translation>
    </message>
    <message>
        <source>Let each new node take the settings of a running node (&quot;like&quot;)</source>
        <translation>新しい各ノードに、実行中のノードの設定を引き継がせてください (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>%1 はスキップできません: 新しいノードがその設定を引き継ぎます</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>停止します</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>データベースのパスワードが変わるため、他のすべてのノードと同時に再起動します</translation>
    </message>
    <message>
        <source>%1 is on another host, %2; deploy over SSH, or create bundles</source>
        <translation>%1 は別のホスト %2 にあります。SSH 経由でデプロイするか、バンドルを作成してください</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>4g や 2048m のようなヒープサイズを入力してください</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>Java は %1 未満では起動しません。より大きいヒープサイズを入力してください</translation>
    </message>
    <message>
        <source>SVN client libraries, as README.md of each bundle describes</source>
        <translation>SVN クライアントライブラリ (各バンドルの README.md を参照)</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>サーバー(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>データベースを置くサーバーの種類です。URL、ドライバー、名前、SQL 文がこれに従います。</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>ホスト(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>データベースサーバーのマシンで、すべてのデータソースの URL に入ります。どのノードからもこの名前で接続できなければなりません。localhost にすると、各ノードが自分のマシンのサーバーを探します。フェールオーバー用に複数ある場合は、カンマで区切って並べます。</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>ポート(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>データベースサーバーのポートで、同じ URL に入ります。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>ユーザー(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>すべてのノードから、これらのデータベースに対する全権限が必要です。</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>サービス(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>サーバーのリスナーに登録されたサービスで、すべての URL に入ります。SID は :SID の形で書きます。</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>インスタンス(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>SQL Server の名前付きインスタンスで、すべての URL にポートの代わりに入ります。ポートで指定したインスタンスを使う場合は空のままにします。</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>すべてのデータソースの JDBC URL で、ドライバーのオプションも含みます。パスワードは入れないでください。</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>データベース(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>イベントのデータベースです。analytics-datasources.xml の WSO2_ANALYTICS_EVENT_STORE_DB の URL に入ります。ないと、どのノードの分析サービスも起動しません。</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>HBase マスター(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>マスターの名前とポートで、analytics-datasources.xml の hbase.master です。HBase のクライアントは ZooKeeper を通じてマスターを見つけます。両者の食い違いはテストで分かります。</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>これらすべてのホストのポートです。通常は 2181 です。analytics-datasources.xml の hbase.zookeeper.property.clientPort を設定します。</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNode(&amp;E)</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>hdfs:// と NameNode の名前とポートで、analytics-datasources.xml の fs.default.name です。</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>データフォルダー(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>analytics-datasources.xml の dfs.data.dir です。Hadoop の各マシンが HDFS の担当分を置く場所で、マシン自身の設定と同じです。</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>リポジトリ URL(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>全ノードの carbon.xml の SvnUrl です。ここに接続できないノードには、デプロイしたものが届きません。</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>ユーザー(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>全ノードの carbon.xml の SvnUser です。書き込み権限がないと何もコミットされません。</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>URL にテナント ID を付ける(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>全ノードの carbon.xml の SvnUrlAppendTenantId です。オフにすると全テナントが 1 つのフォルダーを共有し、アーティファクトが混ざります。</translation>
    </message>
    <message>
        <source>No&amp;de that commits</source>
        <translation>コミットするノード(&amp;G)</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>carbon.xml の AutoCommit です。このノードでオン、ほかのすべてのノードでオフになります。デプロイはこのノードだけで行ってください。別のノードにデプロイしたものはそのノードに留まります。</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>クラスタードメイン(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>全ノードの axis2.xml にあるクラスターのドメインです。異なるドメインのノードは起動しますが、参加することはありません。</translation>
    </message>
    <message>
        <source>Encrypt passwords (Secure &amp;Vault)</source>
        <translation>パスワードを Secure Vault に保存(&amp;V)</translation>
    </message>
    <message>
        <source>Configuration files then contain aliases instead of passwords. Run ciphertool.sh on each node before its first start.</source>
        <translation>設定ファイルにはパスワードの代わりにエイリアスが入ります。ノードで ciphertool.sh を実行するまで、サーバーはパスワードを読めません。</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>Spark マスター(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>アナライザーの spark-defaults.conf の carbon.spark.master.count です。Spark はこの数のアナライザーが動くまで待ちます。多すぎるといつまでも起動しません。</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>シンボリックリンク(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>アナライザーの spark-defaults.conf の carbon.das.symbolic.link です。リンクがないか別の場所を指していると、Spark はサーバーのライブラリを見つけられません。すべてのインストールフォルダーのパスが同じなら空のままにします。</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>イベント処理の状態を永続化(&amp;E)</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>レシーバーの event-processor.xml で永続化を設定します。サーバーは cep_persistence のファイルを削除しません。</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>receiver1 のような短い名前です。バンドルの名前になり、どの一覧でもノードを表します。製品のファイルには入りません。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>axis2.xml の localMemberHost で、ほかの全ノードのメンバー一覧の 1 行にもなります。localhost や、ほかのノードから接続できないアドレスでは、ノードは孤立したままです。</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>クラスターポート</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>axis2.xml の localMemberPort です。オフセットの影響を受けません。全ノード間で開いている必要があり、同じアドレスの 2 ノードには別々のポートが必要です。</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>ポートオフセット</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>carbon.xml の Offset で、サーバーのポートに加算されます。同じマシンのノードには、ポートが重ならないオフセットが必要です。重なると後から起動したほうが起動できません。</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>ヒープサイズ</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>wso2server.sh の -Xmx を設定します (例: 4g、2048m)。空欄なら現在のサイズのままです。</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>ホスト名</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>carbon.xml の HostName です。利用者やクライアントに渡されるリンクの名前です。解決できないと、リンク先を開けません。</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>管理ホスト名</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>carbon.xml の MgtHostName で、管理コンソールの名前です。</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>ノード自身のレジストリです。master-datasources.xml の WSO2_CARBON_DB に当たります。2 つのノードが 1 つのデータベースを使うと、互いのレジストリを壊します。「データベース」ページで各レジストリをインストールフォルダーに置いている間は使われません。</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>インストールフォルダー</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>展開した製品パックがあるノード上のフォルダーです (DAS_HOME)。</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>設定の引き継ぎ元</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>新しいノードや失われたノードの場合: 設定、キーストア、jar の引き継ぎ元のノードです。</translation>
    </message>
    <message>
        <source>Users: HTTPS %1</source>
        <translation>利用者: HTTPS %1</translation>
    </message>
    <message>
        <source>Get them with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>「jar をダウンロード」または bundle --fetch-jars で取得してください</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>%1 の SVN クライアントライブラリを使う</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>%1 のヒープサイズが無効です: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>Java がサーバーを起動するには 256m 以上が必要です。</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1には SVN クライアントライブラリが必要です</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1には SVN クライアントライブラリが必要です</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>イベントを受信して保存します。-receiverNode で起動します。1 つもないと、クラスターにイベントが入りません。</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>保存されたイベントを検索できるようにします。-indexerNode で起動します。1 つもないと、検索しても何も見つかりません。</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>Spark スクリプトを実行します。-analyzerNode で起動します。1 つもないと何も集計されません。</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>結果を利用者に表示します。</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>管理コンソールのポートで、オフセットから計算されます。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a number</source>
        <translation>「%1」は数値ではありません</translation>
    </message>
    <message>
        <source>%1 is computed and cannot be changed</source>
        <translation>%1 は計算で決まります</translation>
    </message>
    <message>
        <source>Enter yes or no, not &quot;%1&quot;</source>
        <translation>「%1」は「はい」でも「いいえ」でもありません</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>そこに .subversion フォルダーを作成し、このユーザーを所有者にしてください</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>プランでこのノードのヒープサイズを増やしてからデプロイしてください</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>SVN クライアントがサーバーのユーザーのホームフォルダーに書き込めません</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: verify again in two minutes</source>
        <translation>すべてのインデクサーを起動してください。待機中は新しいメンバーの記録が遅れることがあります。2 分後にもう一度検証してください</translation>
    </message>
    <message>
        <source>Lists the values that differ from another plan</source>
        <translation>別のプランと異なる値を一覧表示します</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>他のすべてのノードと同時に再起動します。データベースが以前のパスワードを受け付ける必要があります</translation>
    </message>
    <message>
        <source>Get %1 (%2) with &quot;Download jars&quot;, or with bundle --fetch-jars</source>
        <translation>「jar をダウンロード」または bundle --fetch-jars で %1 (%2) を取得してください</translation>
    </message>
    <message>
        <source>%1 is not on this computer, so its files and jars are not checked</source>
        <translation>%1 はこのコンピューターにないため、そのファイルと JAR は確認されません</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>%1 は参加できません。プランは axis2.xml のメンバーシップ設定を維持しますが、元のファイルにはそれがありません。設定を引き継ぐノードを選択してください (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>%2 のデータソース %1 は変更されません。新しいアドレスやパスワードはそちらにも入力してください</translation>
    </message>
    <message>
        <source>JDK 8, and JAVA_HOME for the server&apos;s user</source>
        <translation>JDK 8 と、サーバーを実行するアカウントの JAVA_HOME</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>%1 の %2 行目も同様です</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>%1 は %2 と名乗っていますが、一覧では %3 です</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>この行、またはメンバー一覧を修正してください</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>%1 は Data Analytics Server を含みますが、まだサポートされていません</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>新しいノードでは、手動でテーブルを作成し、ドライバーを追加してください</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>%1: axis2.xml にクラスターのメンバーシップ設定がありません</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>クォーラム用のサーバーはプランに含まれていません</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>ドメインやアドレスを変更する場合は、そちらでも変更してください</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>実行したことのあるノードは、構成レジストリを元のデータベースに保持し続けます</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>ローカルレジストリがマウントを記憶しています。</translation>
    </message>
    <message>
        <source>Use the original pack. For installed nodes, import their snapshots</source>
        <translation>元のパックを使ってください。インストール済みのノードは、スナップショットをインポートしてください</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>証明書の有効期限が切れています</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>証明書が別のホスト名に対して発行されています</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>スクリプトが存在しないイベントテーブルを読み取っています</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>インデックスが DB2 のページサイズに対して長すぎます</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>証明書にある名前で接続するか、証明書を置き換えてください</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>ページサイズ 32 K でデータベースを作成してください</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>両方のレシーバーに同じ実行プランをデプロイしてください</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>そのテーブルのストリームをデプロイするか、スクリプトを削除してください</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>この行の下の原因を読むか、metrics.xml で JDBC レポートをオフにしてください</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>キーストアとクライアントのトラストストアで置き換えてください</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>設定内のパスワードを keytool -list でテストしてください</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>データベースがメトリクスを拒否しました。イベントには影響しません</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>パッシブノードにアクティブノードの実行プランがありません</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>キーストアのパスワードが間違っています</translation>
    </message>
    <message>
        <source>The registry cannot use its database</source>
        <translation>レジストリがデータベースを使用できません</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or run `das-setup apply` on its host</source>
        <translation>%1 はアドレスのないスタンドアロンサーバーです。バンドルを作成するか、そのホストで `das-setup apply` を実行してください</translation>
    </message>
    <message>
        <source>%1 is missing; use --secrets FILE</source>
        <translation>%1 がありません。--secrets FILE を使ってください</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>この役割のほかのノードを起動してください。起動済みなら、このノードを再起動してください</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>今日 %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>昨日</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>あり</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message numerus="yes">
        <source>%n tables</source>
        <translation>
            <numerusform>テーブル %n 個</numerusform>
        </translation>
    </message>
    <message>
        <source>test outdated</source>
        <translation>変更あり</translation>
    </message>
    <message>
        <source>testing</source>
        <translation>テスト中</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>未作成</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%2 個中 %1 個が未作成</translation>
    </message>
    <message>
        <source>all exist</source>
        <translation>すべてあり</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>エラー %n 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>警告 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>running</source>
        <translation>実行中</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>ロック中</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>不要</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>未表示</translation>
    </message>
    <message>
        <source>Today, %1</source>
        <translation>今日 %1</translation>
    </message>
    <message>
        <source>Yesterday, %1</source>
        <translation>昨日 %1</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>今日 %1</translation>
    </message>
    <message>
        <source>yesterday, %1</source>
        <translation>昨日 %1</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>復元</translation>
    </message>
    <message>
        <source>Restored to the files before %1</source>
        <translation>%1 より前のファイルに復元</translation>
    </message>
    <message>
        <source>First deployment</source>
        <translation>最初のデプロイ</translation>
    </message>
    <message>
        <source>Deployed with node bundles</source>
        <translation>ノードバンドルでデプロイ</translation>
    </message>
    <message>
        <source>Deployed on this computer</source>
        <translation>このコンピューターにデプロイ</translation>
    </message>
    <message>
        <source>Deployed on this computer: %1</source>
        <translation>このコンピューターにデプロイ: %1</translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes over SSH</source>
        <translation>
            <numerusform>SSH 経由で %n ノードにデプロイ</numerusform>
        </translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted. Restore it first: choose &quot;On this computer&quot; on the other tab</source>
        <translation>以前のデプロイが中断されています。先に復元してください。もう一方のタブで「このコンピューター」を選びます</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 (URL 指定)</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 の %1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections not tested</source>
        <translation>
            <numerusform>未テストの接続 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2. You can keep working.</source>
        <translation>テスト中 (%1 / %2)。作業を続けられます。</translation>
    </message>
    <message>
        <source>Changed since the test at %1</source>
        <translation>%1 のテスト以降に変更されました</translation>
    </message>
    <message>
        <source>Stopped at %1. %2</source>
        <translation>%1 に中止しました。%2</translation>
    </message>
    <message>
        <source>Tested at %1 in %2. %3</source>
        <translation>%1 にテスト、所要時間 %2。%3</translation>
    </message>
    <message numerus="yes">
        <source>%n connections failed</source>
        <translation>
            <numerusform>失敗した接続 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Duplicate name: %1</source>
        <translation>%1 が 2 回あります</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role</source>
        <translation>「%1」という役割はありません</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>役割</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>スキップ</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>列 %1</translation>
    </message>
    <message>
        <source>passed</source>
        <comment>a test</comment>
        <translation>合格</translation>
    </message>
    <message>
        <source>warned</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>スキップ</translation>
    </message>
    <message>
        <source>not tested: stopped</source>
        <translation>未テスト: 中止</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>待機中</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases...</source>
        <translation>
            <numerusform>%n 個のデータベースを作成...</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>設定をコピー</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%2 %1 件</translation>
    </message>
    <message>
        <source>%1 similar</source>
        <translation>同様のものがほか %1 件</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 は製品パックとして使えません</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>製品パックの zip またはフォルダーを選択してください。なくても続行できます。</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>bin/version.txt で判別しました。%1。</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>このパックはどのバージョンですか?</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>ファイルが複数のバージョンに一致します。</translation>
    </message>
    <message>
        <source>The range has more than %1 nodes</source>
        <translation>%1 個を超えるノードになります</translation>
    </message>
    <message>
        <source>A number is missing</source>
        <translation>数値がありません</translation>
    </message>
    <message>
        <source>The end of the range is missing</source>
        <translation>範囲の終わりがありません</translation>
    </message>
    <message>
        <source>The range ends before it begins: %1 is less than %2</source>
        <translation>範囲の終わりが始まりより前です: %1 は %2 より小さい値です</translation>
    </message>
    <message>
        <source>The bracket &quot;[&quot; is missing</source>
        <translation>「]」に対応する開き括弧がありません</translation>
    </message>
    <message>
        <source>The bracket &quot;]&quot; is missing</source>
        <translation>「[」が閉じられていません</translation>
    </message>
    <message>
        <source>no log chosen</source>
        <translation>ログ未選択</translation>
    </message>
    <message>
        <source>not a server log</source>
        <translation>サーバーのログではない</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>読み取り不可</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>起動中</translation>
    </message>
    <message>
        <source>started</source>
        <translation>起動済み</translation>
    </message>
    <message>
        <source>joined</source>
        <translation>参加済み</translation>
    </message>
    <message>
        <source>read</source>
        <translation>読み取り済み</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>読み取り中</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>a count</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>  |  </source>
        <comment>between two clusters</comment>
        <translation>  |  </translation>
    </message>
    <message>
        <source>Cannot read the logs</source>
        <translation>どのログも読み取れません</translation>
    </message>
    <message>
        <source>%1 is not a server log.</source>
        <translation>%1 にサーバーの行がありません。</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>未起動</translation>
    </message>
    <message>
        <source>Start the nodes. If they run on other hosts, choose copies of their logs, or drop them here.</source>
        <translation>ノードを起動してください。他のホストで動いている場合は、ログのコピーを選ぶか、ここにドロップします。</translation>
    </message>
    <message>
        <source>No logs found</source>
        <translation>ログの場所が分かりません</translation>
    </message>
    <message>
        <source>Choose each node&apos;s wso2carbon.log, or drop the files here.</source>
        <translation>各ノードの wso2carbon.log を選ぶか、ファイルをここにドロップしてください。</translation>
    </message>
    <message>
        <source>Missing: %1.</source>
        <translation>不足: %1。</translation>
    </message>
    <message>
        <source>The node has started</source>
        <translation>ノードは起動しています</translation>
    </message>
    <message>
        <source>The node has not started</source>
        <translation>ノードはまだ起動していません</translation>
    </message>
    <message>
        <source>All %1 nodes have joined the cluster</source>
        <translation>全 %1 ノードが 1 つのクラスターにいます</translation>
    </message>
    <message>
        <source>No nodes have joined yet</source>
        <translation>同じクラスターにいるノードはまだありません</translation>
    </message>
    <message>
        <source>Nothing to verify</source>
        <translation>検証するものはまだありません</translation>
    </message>
    <message>
        <source>The plan has no nodes.</source>
        <translation>プランにノードがありません。</translation>
    </message>
    <message>
        <source>Reading the logs</source>
        <translation>ログを読み取り中</translation>
    </message>
    <message>
        <source>Reading the log of %1</source>
        <translation>%1 のログを読み取り中</translation>
    </message>
    <message>
        <source>You can keep working. Leaving this page stops reading.</source>
        <translation>作業を続けられます。ページを離れると読み取りを中止します。</translation>
    </message>
    <message>
        <source>Logs not read</source>
        <translation>まだ何も読み取っていません</translation>
    </message>
    <message>
        <source>The nodes form more than one cluster</source>
        <translation>1 つのはずのクラスターが複数あります</translation>
    </message>
    <message>
        <source>No log chosen</source>
        <translation>ログが選択されていません</translation>
    </message>
    <message>
        <source>No node has started</source>
        <translation>起動したノードはまだありません</translation>
    </message>
    <message numerus="yes">
        <source>%n errors in the cluster</source>
        <translation>
            <numerusform>クラスターにエラーが %n 件あります</numerusform>
        </translation>
    </message>
    <message>
        <source>Errors are listed first.</source>
        <translation>問題のあるものを先に表示しています。</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>起動済み</translation>
    </message>
    <message>
        <source>%1 of %2 joined</source>
        <translation>参加 %1 / %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n warnings</source>
        <translation>
            <numerusform>%1、警告 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>The logs are updated while this page is open.</source>
        <translation>このページを開いている間、ログを追跡します。</translation>
    </message>
    <message>
        <source>No issues in the logs. They are updated while this page is open.</source>
        <translation>ログに問題はありません。このページを開いている間、ログを追跡します。</translation>
    </message>
    <message>
        <source>The node failed to start</source>
        <translation>ノードの起動に失敗しました</translation>
    </message>
    <message>
        <source>Failed to start</source>
        <translation>起動に失敗</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes have not joined the cluster</source>
        <translation>
            <numerusform>%1 ノード中 %n ノードがクラスターにいません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 missing</source>
        <translation>
            <numerusform>不足 %n / %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 have joined so far</source>
        <translation>これまでに %2 ノード中 %1 ノードが参加しました</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>未検証</translation>
    </message>
    <message>
        <source>More than one cluster</source>
        <translation>複数のクラスター</translation>
    </message>
    <message>
        <source>failed to start</source>
        <translation>起動に失敗</translation>
    </message>
    <message>
        <source>Cannot copy the logs from the nodes</source>
        <translation>ノードからログをコピーできませんでした</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>クラスター外</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>%1 と %2 はデータソース %3 を共有しています。両方に同じデータベースとユーザーを指定してください</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>%1 のユーザーストアは変更されません。新しいアドレスやパスワードをそこにも入力してください</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>%1 のパスワードは %2 のままです。新しいパスワードはそこで設定してください</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2; change it there if it means this node</source>
        <translation>%1 には古いアドレス %2 が残っています。このノードを指している場合は変更してください</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>キーストア %1 はコピーされません。%2 からコピーしてください</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>ホスト %1 は使用されません</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>データベースには独自の JDBC URL があります。</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>それらの URL のホストを変更してください</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>ここの -Xms は数値ではありません。ヒープサイズはこのファイルで変更してください</translation>
    </message>
    <message>
        <source>This is not a text file. It is replaced completely.</source>
        <translation>このファイルはテキストではないため、全体を置き換えます。</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>ファイルの差分</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Open dashboard</source>
        <translation>ダッシュボードを開く</translation>
    </message>
    <message>
        <source>Open console</source>
        <translation>コンソールを開く</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>パブリッシャー用の設定をコピー</translation>
    </message>
    <message>
        <source>Sign in as the AdminUser of user-mgt.xml: originally admin, with the password admin.</source>
        <translation>user-mgt.xml の AdminUser でサインインします。初期値は admin、パスワードは admin です。</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>パックを読み取れません</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>別のパックを選択してください</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>未対応のパック</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>対応しているパックを選択してください</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>パックのバージョンが不明</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>パックのバージョンを選択してください</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>パックがありません</translation>
    </message>
    <message>
        <source>The product pack does not contain %1, which creates the tables. Choose the original pack, as downloaded</source>
        <translation>テーブルを作成する %1 がパックにありません。ダウンロードしたままの完全なパックを「source」に指定してください</translation>
    </message>
    <message>
        <source>%1, at character %2</source>
        <translation>%1 (%2 文字目)</translation>
    </message>
    <message>
        <source>Cluster members</source>
        <translation>クラスターメンバー</translation>
    </message>
    <message>
        <source>The number of other nodes in its cluster, according to all logs.</source>
        <translation>すべてのログを合わせて、同じクラスターにいると確認できたほかのノードの数です。</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>最新のメッセージ</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>がありません。元の製品パックからコピーしてください</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>通常のファイルではありません。元のファイルに置き換えてください</translation>
    </message>
</context>
<context>
    <name>das::AddRangePopover</name>
    <message>
        <source>Roles</source>
        <translation>役割</translation>
    </message>
    <message>
        <source>New nodes</source>
        <translation>追加されるノード</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>備考</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Add nodes</source>
        <translation>ノードを追加</translation>
    </message>
    <message numerus="yes">
        <source>Add %n nodes</source>
        <translation>
            <numerusform>%n ノードを追加</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 addresses for %2 nodes</source>
        <translation>%2 ノードに対してアドレスが %1 個です</translation>
    </message>
    <message>
        <source>%1 names for %2 nodes</source>
        <translation>%2 ノードに対して名前が %1 個です</translation>
    </message>
    <message>
        <source>%1 host names for %2 nodes</source>
        <translation>%2 ノードに対してホスト名が %1 個です</translation>
    </message>
    <message>
        <source>no address</source>
        <translation>アドレス未入力</translation>
    </message>
    <message>
        <source>new host</source>
        <translation>新しいマシン</translation>
    </message>
    <message>
        <source>same host as %1</source>
        <translation>%1 のマシン</translation>
    </message>
    <message>
        <source>%1 already exists</source>
        <translation>%1 はすでにあります</translation>
    </message>
    <message>
        <source>Write a range as [1-7], or as [01-12] to keep the zeros.</source>
        <translation>範囲は [1-7] と書きます。[01-12] とすると先頭の 0 が残ります。</translation>
    </message>
    <message>
        <source>Ports and port offsets are chosen without conflicts.</source>
        <translation>ポートとオフセットは、重ならないように決められます。</translation>
    </message>
    <message>
        <source>Add nodes by range</source>
        <translation>範囲でノードを追加</translation>
    </message>
    <message>
        <source>A&amp;ddresses</source>
        <translation>アドレス(&amp;D)</translation>
    </message>
    <message>
        <source>Na&amp;mes</source>
        <translation>名前(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Host names</source>
        <translation>ホスト名(&amp;H)</translation>
    </message>
    <message>
        <source>Enter one address per new node, or one for all.</source>
        <translation>新しいノードごとのアドレス、または全ノード共通の 1 台のマシン。</translation>
    </message>
    <message>
        <source>Enter one name per new node, or one that counts up.</source>
        <translation>新しいノードごとの名前、または連番になる名前。</translation>
    </message>
</context>
<context>
    <name>das::AllIssues</name>
    <message>
        <source>All issues</source>
        <translation>すべての問題</translation>
    </message>
</context>
<context>
    <name>das::AnsibleTarget</name>
    <message>
        <source>Files for Ansible</source>
        <translation>Ansible 用のファイル</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Folder for the Ansible files</source>
        <translation>Ansible ファイルのフォルダー</translation>
    </message>
    <message>
        <source>Inventory and playbooks that deploy the bundles, start the nodes and restore backups.</source>
        <translation>バンドルの展開、ノードの起動、元に戻す操作のためのインベントリとプレイブックです。</translation>
    </message>
    <message>
        <source>&amp;Create Ansible files</source>
        <translation>Ansible ファイルを作成(&amp;C)</translation>
    </message>
    <message>
        <source>They contain no passwords: enter those in the Ansible vault. Existing settings and vaults are kept.</source>
        <translation>パスワードは含まれません。Ansible Vault に入力してください。既存の設定と Vault はそのまま残ります。</translation>
    </message>
    <message>
        <source>In %1, %2. Follow the steps in README.md.</source>
        <translation>場所: %1、%2。手順はそこの README.md にあります。</translation>
    </message>
    <message>
        <source>The Ansible files were not created</source>
        <translation>Ansible ファイルを作成できませんでした</translation>
    </message>
    <message>
        <source>Preparing host %1 of %2: %3</source>
        <translation>ホスト %1 / %2 を準備中: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts</source>
        <translation>
            <numerusform>ホスト %n 台</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts will be created</source>
        <translation>
            <numerusform>ホスト %n 台分の Ansible ファイルを作成します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Ansible files for %n hosts created</source>
        <translation>
            <numerusform>ホスト %n 台分の Ansible ファイルを作成しました</numerusform>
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
        <translation>デプロイされた全ファイル</translation>
    </message>
    <message>
        <source>checked before restoring</source>
        <translation>復元の前に確認します</translation>
    </message>
    <message>
        <source>no files</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Files to restore</source>
        <translation>復元するファイル</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Edited later</source>
        <translation>その後の手動編集</translation>
    </message>
</context>
<context>
    <name>das::BackupsTarget</name>
    <message>
        <source>Backups</source>
        <translation>バックアップ</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>作成日時</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>デプロイ</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Nodes to restore</source>
        <translation>復元するノード</translation>
    </message>
    <message>
        <source>Show &amp;changes</source>
        <translation>変更内容を表示(&amp;C)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>バックアップを読み取り中</translation>
    </message>
    <message>
        <source>Cannot read the backups</source>
        <translation>バックアップを読み取れません</translation>
    </message>
    <message>
        <source>No backups yet</source>
        <translation>バックアップはまだありません</translation>
    </message>
    <message>
        <source>Select a backup</source>
        <translation>バックアップを選択してください</translation>
    </message>
    <message>
        <source>The nodes already have these files</source>
        <translation>ノードのファイルはすでにこの状態です</translation>
    </message>
    <message>
        <source>Select the nodes to restore</source>
        <translation>復元するノードを選択してください</translation>
    </message>
    <message>
        <source>Restore the newer backup first</source>
        <translation>先に新しいほうのバックアップを復元してください</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>更新(&amp;F)</translation>
    </message>
    <message>
        <source>DAS Setup creates a backup before each deployment.</source>
        <translation>DAS Setup はデプロイのたびに、先にバックアップを作成します。</translation>
    </message>
    <message>
        <source>Select a backup, then the nodes to restore</source>
        <translation>バックアップを選び、次に復元するノードを選択してください</translation>
    </message>
    <message>
        <source>Files as they were before %1</source>
        <translation>%1 より前のファイル</translation>
    </message>
    <message>
        <source>Over SSH, the servers are stopped first. To undo this, deploy again.</source>
        <translation>SSH 経由では、先にサーバーを停止します。元に戻すには、もう一度デプロイしてください。</translation>
    </message>
    <message>
        <source>The current files are kept in a backup, so you can undo this.</source>
        <translation>現在のファイルはバックアップに残るため、元に戻せます。</translation>
    </message>
    <message>
        <source>%1 has edited files: %2. They are restored too; the edited versions are kept in das-setup-backup.</source>
        <translation>%1 には編集されたファイルがあります: %2。これらも復元されます。編集後のファイルは das-setup-backup に残ります。</translation>
    </message>
    <message>
        <source>&amp;Skip %1</source>
        <translation>%1 をスキップ(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Skip edited nodes</source>
        <translation>編集済みのノードをスキップ(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Restore nodes</source>
        <translation>ノードを復元(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restore %n nodes</source>
        <translation>
            <numerusform>%n ノードを復元(&amp;R)</numerusform>
        </translation>
    </message>
    <message>
        <source>Restoring node %1 of %2</source>
        <translation>ノードを復元中 (%1/%2)</translation>
    </message>
    <message>
        <source>The files of each node before a deployment.</source>
        <translation>デプロイ前の各ノードのファイルです。</translation>
    </message>
    <message>
        <source>Files to restore: %1</source>
        <translation>復元するファイル: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored to the files before %1</source>
        <translation>
            <numerusform>%n ノードを %1 より前のファイルに復元しました</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped. Nothing was restored</source>
        <translation>中止しました。何も元に戻していません</translation>
    </message>
    <message>
        <source>All nodes still have their current files.</source>
        <translation>すべてのノードのファイルは今のままです。</translation>
    </message>
    <message>
        <source>The nodes were not restored</source>
        <translation>ノードは復元されませんでした</translation>
    </message>
    <message>
        <source>To undo this, restore the newest backup.</source>
        <translation>元に戻すには、最新のバックアップを復元してください。</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Bundles</source>
        <translation>バンドル</translation>
    </message>
    <message>
        <source>Bundle</source>
        <translation>バンドル</translation>
    </message>
    <message>
        <source>Folder for the bundles</source>
        <translation>バンドルのフォルダー</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>ノードバンドル(&amp;L)</translation>
    </message>
    <message>
        <source>Bundles contain passwords. Share them only over a secure channel.</source>
        <translation>バンドルにはパスワードが含まれています。安全な方法でのみ共有してください。</translation>
    </message>
    <message>
        <source>In %1, %2. They contain passwords. Share them only over a secure channel.</source>
        <translation>%1、%2。パスワードが含まれています。安全な方法でのみ共有してください。</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>バンドルを作成できませんでした</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>バンドル %1 / %2 を作成中: %3</translation>
    </message>
    <message>
        <source>Each bundle contains the complete server, for hosts without a product pack.</source>
        <translation>各バンドルにサーバー全体が入り、空のマシンに展開するだけで使えます。オフの場合は既存のパックに上書きします。パックは同じバージョンでなければなりません。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>%n 個のバンドルを作成(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles</source>
        <translation>
            <numerusform>バンドル %n 個</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles and the cluster folder will be created</source>
        <translation>
            <numerusform>%n 個のバンドルと cluster フォルダーを作成します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles created</source>
        <translation>
            <numerusform>%n 個のバンドルを作成しました</numerusform>
        </translation>
    </message>
    <message>
        <source>One zip per node, or Ansible playbooks, for someone else to run.</source>
        <translation>ノードごとに 1 つの zip、または Ansible 用のプレイブックです。ほかの人が実行できます。</translation>
    </message>
    <message>
        <source>Include the whole product (%1 each)</source>
        <translation>パック全体 (各 %1)</translation>
    </message>
    <message>
        <source>Include the whole product (requires the pack&apos;s zip)</source>
        <translation>パック全体: パックの ZIP が必要です</translation>
    </message>
    <message>
        <source>The nodes also need %1.</source>
        <translation>ノードには %1 も必要です。</translation>
    </message>
    <message>
        <source>Each zip configures one node. Unzip it there, and follow das-setup/README.md.</source>
        <translation>zip 1 つで 1 ノードを設定します。そのノードで展開し、das-setup/README.md に従ってください。</translation>
    </message>
    <message>
        <source>The order of the steps is in cluster/RUNBOOK.md.</source>
        <translation>手順の順序は cluster/RUNBOOK.md にあります。</translation>
    </message>
</context>
<context>
    <name>das::CausesView</name>
    <message>
        <source>Start the node, or choose its log file</source>
        <translation>ノードを起動するか、ログを選んでください</translation>
    </message>
    <message>
        <source>no log</source>
        <translation>ログはまだなし</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>nodes, what is wrong</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>「%1」へ移動</translation>
    </message>
    <message>
        <source>Issues in the logs</source>
        <translation>ログの問題</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>変更</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>%n ファイル</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n ノード</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>新規</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>置き換え</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
変更前: %2</translation>
    </message>
</context>
<context>
    <name>das::ChangesPage</name>
    <message>
        <source>Comparing</source>
        <translation>比較中</translation>
    </message>
    <message>
        <source>Not available yet</source>
        <translation>まだ表示できません</translation>
    </message>
    <message>
        <source>%1 files on %2 nodes</source>
        <translation>%2 ノード、%1 ファイル</translation>
    </message>
    <message>
        <source>The tree lists the changed files of each node, with the reason for each change. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search. Passwords are hidden until you select Show passwords.</source>
        <translation>ツリーには、各ノードと、そこで変わるファイル、それぞれの変更の目的が表示されます。F8 で次の変更、Shift+F8 で前の変更に、ファイルをまたいで移動します。Ctrl+F でノード、ファイル、値を検索します。「パスワードを表示」をオンにするまで、パスワードは点で表示されます。ページを離れると再び隠れます。</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>ノード、ファイル、値を検索</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>ツリーの並び順</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>ノード別</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>ファイル別</translation>
    </message>
    <message>
        <source>Show pass&amp;words</source>
        <translation>パスワードを表示(&amp;W)</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>前の変更 (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>次の変更 (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>このファイルの差分をコピー</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>ファイルの差分</translation>
    </message>
    <message>
        <source>%1 nodes, %2 files, %3 lines</source>
        <translation>%1 ノード、%2 ファイル、%3 行</translation>
    </message>
    <message>
        <source>The changes are not available yet</source>
        <translation>変更はまだ表示できません</translation>
    </message>
    <message>
        <source>Enter the %1 password on the Deploy page.</source>
        <translation>%1 のパスワードがありません。「デプロイ」ページで入力できます。</translation>
    </message>
    <message>
        <source>Enter the %1 passwords on the Deploy page.</source>
        <translation>%1 のパスワードがありません。「デプロイ」ページで入力できます。</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>%1 上</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>追加されるファイルです。テキストではありません: %1。</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>置き換えられるファイルです。テキストではありません。</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>変更 %1 / %2</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>このテキストを含むものだけをツリーに残します。Enter でツリーに移り、Esc ですべての表示に戻ります。</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>変更をノード別またはファイル別にまとめます。</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>ページを離れると再び隠れます。</translation>
    </message>
    <message>
        <source>Comparing with the product pack: %1 of %2 nodes</source>
        <translation>製品パックと比較中: %1 / %2 ノード</translation>
    </message>
    <message>
        <source>All changes to the files of the nodes. Nothing has been deployed yet.</source>
        <translation>ノードのファイルに対するすべての変更です。まだ何もデプロイされていません。</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>「%1」へ移動</translation>
    </message>
</context>
<context>
    <name>das::CommandBlock</name>
    <message>
        <source>the command of %1</source>
        <translation>%1 のコマンド</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>コピー</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>%1をコピー</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>コピーしました</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>接続をテスト(&amp;I)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>テストを中止(&amp;P)</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>再テスト(&amp;I)</translation>
    </message>
    <message>
        <source>Nothing to test</source>
        <translation>テストするものはまだありません</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>接続をテストするには、パスワードを入力してください。</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>未テスト</translation>
    </message>
    <message>
        <source>Passed with warnings.</source>
        <translation>警告付きで合格しました。</translation>
    </message>
    <message>
        <source>Some tests were skipped.</source>
        <translation>一部のテストはスキップされました。</translation>
    </message>
    <message>
        <source>All tests passed.</source>
        <translation>すべてのテストに合格しました。</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>コピーしました: %1</translation>
    </message>
</context>
<context>
    <name>das::ConnectionResults</name>
    <message>
        <source>%1, %2: %3</source>
        <comment>title, word, what was found</comment>
        <translation>%1、%2: %3</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>データベース名の変更</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>JDBC URL に入るデータベース名です。用途ごとに別のデータベースを使ってください。</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>各ノードの H2 ファイル</translation>
    </message>
    <message>
        <source>no setup needed</source>
        <translation>作業不要</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>用途</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>接続</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>データベースを置くサーバーです。Alt+Down で一覧から選べます。</translation>
    </message>
    <message>
        <source>User</source>
        <translation>ユーザー</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>データベースユーザーです。Oracle では、テーブルを含むスキーマです。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>パスワード</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>そのアカウントのパスワードです。上のパスワードと同じなら空のままにします。メモリーに保持され、プランには入りません。</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>データベースユーザーの変更</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>上と同じ</translation>
    </message>
    <message>
        <source>Local registry (one per node)</source>
        <translation>ローカルレジストリ (ノードごと)</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>ノードごとに 1 つ</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>データベースの移動</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>パスワード(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases on %1?</source>
        <translation>
            <numerusform>%1 に %n 個のデータベースを作成しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Nothing else changes on the server.</source>
        <translation>%1。サーバーのほかのものは変更しません。</translation>
    </message>
    <message>
        <source>&amp;Create</source>
        <translation>作成(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Creating the databases. You can keep working.</source>
        <translation>データベースを作成しています。作業を続けられます。</translation>
    </message>
    <message>
        <source>Database servers and databases of the cluster.</source>
        <translation>クラスターのデータベースサーバーとデータベースです。</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>接続</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1、サーバー %n 台</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 と %2</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, then test the connection. The table lists the databases. Create creates those that are missing. If the databases are on several servers, add connections. Passwords are not saved in the plan, but you can save them in the keyring. Tests change nothing.</source>
        <translation>ほとんどのクラスターではサーバー 1 台で十分です。ホストとパスワードを入力し、テストしてください。表には、何をどのデータベースに保存するかが示されます。名前は変更でき、「作成」で足りないものを作成します。「接続を追加」は、データベースを複数のサーバーに置く場合に使います。パスワードはメモリーに保持され、指定すればデスクトップのキーリングにも保存されます。テストでは何も変更しません。</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>この接続を削除(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>ここにあるデータベースは、残りの接続のうち最初のものに移ります</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>接続を追加(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>一部のデータベースを置く別のサーバーへの接続です</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>データベースごとに別のユーザー(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>データベースごとに別のユーザーを使います。パスワードのない行は上のパスワードを使います。</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>データベースごとのユーザー</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>全データベースで 1 ユーザー</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>SQL を表示(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>データベースを作成する SQL</translation>
    </message>
    <message>
        <source>Choose a connection for each database</source>
        <translation>それぞれ、選んだ接続に置きます</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>Oracle では、各データベースがユーザー (スキーマ) です</translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes and roles page.</source>
        <translation>各ノードには %1 のような自身のレジストリデータベースがあります。名前は「ノードと役割」ページにあります。</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>接続の追加</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>接続の削除</translation>
    </message>
    <message numerus="yes">
        <source>Create %n databases?</source>
        <translation>
            <numerusform>%n 個のデータベースを作成しますか?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases...</source>
        <translation>
            <numerusform>%n 個のデータベースを作成(&amp;C)...</numerusform>
        </translation>
    </message>
    <message>
        <source>The test changes nothing.</source>
        <translation>テストでは何も変更されません。</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>%n 個のデータベースを作成しました。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeployModel</name>
    <message>
        <source>waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>進行中</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>スキップ</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>ファイル</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>デプロイ</translation>
    </message>
    <message>
        <source>Deploy to the nodes, or create files for someone else to deploy.</source>
        <translation>ノードにデプロイするか、他の人がデプロイするためのファイルを作成します。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1, today %2</source>
        <translation>%1、今日 %2</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>未デプロイ</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>デプロイ中です</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>%1 のパスワードを入力してください</translation>
    </message>
    <message>
        <source>Enter the %1 passwords</source>
        <translation>%1 のパスワードを入力してください</translation>
    </message>
    <message>
        <source>On this computer, DAS Setup changes the installation folders directly and keeps a backup. Either all nodes change or none. A node bundle is a zip with the changed files, a script that deploys them, and one that restores the previous files. The cluster folder contains the runbook and the SQL. Bundles contain passwords, so only you can read them.</source>
        <translation>このコンピューターでは、DAS Setup がインストールフォルダーを直接変更し、バックアップを残します。すべてのノードが変わるか、まったく変わらないかのどちらかです。ノードバンドルは、変更されたファイル、それをデプロイするスクリプト、以前のファイルを復元するスクリプトを含む zip です。cluster フォルダーには手順書と SQL が入ります。バンドルにはパスワードが含まれるため、あなただけが読めます。</translation>
    </message>
    <message>
        <source>S&amp;ubversion password</source>
        <translation>Subversion パスワード(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>表示(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>次へ(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan</source>
        <translation>
            <numerusform>プランのエラー %n 件を修正してください</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;%1 password</source>
        <translation>&amp;%1 パスワード</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors in the plan to deploy it</source>
        <translation>
            <numerusform>デプロイするには、プランのエラー %n 件を修正してください</numerusform>
        </translation>
    </message>
    <message>
        <source>Create &amp;Ansible playbooks instead</source>
        <translation>Ansible 用のプレイブックにする(&amp;A)</translation>
    </message>
    <message>
        <source>Over SSH, Ansible on this computer configures all nodes or none, then starts them in order. It signs in with your SSH keys. You can stop and resume at any time.</source>
        <translation>SSH 経由では、このコンピューターの Ansible がすべてのノードを構成し (または何も変更せず)、順番に起動します。サインインには SSH 鍵を使います。いつでも停止と再開ができます。</translation>
    </message>
    <message>
        <source>View</source>
        <translation>ページの表示内容</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>バックアップ</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Backups (%1)</source>
        <translation>バックアップ (%1)</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Open folder</source>
        <translation>フォルダーを開く(&amp;O)</translation>
    </message>
    <message>
        <source>Copy &amp;list</source>
        <translation>一覧をコピー(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>中止(&amp;S)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進行状況</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>中止すると、途中まで作られたものは残りません。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n ノード</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>デプロイ中に DAS Setup が終了しました</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>現在のステップは自動的に完了します (数分かかることがあります)。その後、もう一度デプロイすると再開します。</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>%1 を開く(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>後で(&amp;L)</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>1 つのノードにデプロイしたものが、Subversion リポジトリを通じてほかのノードに届きます。</translation>
    </message>
    <message>
        <source>None</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN、%1 がコミット</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>1 つのノードが、そこにデプロイされたものをコミットし、ほかのすべてのノードが毎分チェックアウトします。コミットするノードが 2 つあると互いに妨げ合います。パスワードはメモリーに保持され、希望すればデスクトップのキーリングにも保存されます。</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>1 ノードがコミットし、ほかの全ノードが毎分チェックアウトします。</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>なし(&amp;O)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>パスワード(&amp;W)</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>SVN クライアントライブラリ(&amp;L)</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>必須です。ないとサーバーは何も同期しません。</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>アーティファクトはこのノードにデプロイします。通常はレシーバーです。</translation>
    </message>
    <message>
        <source>Nothing was committed.</source>
        <translation>何もコミットしていません。</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>デプロイ同期の変更</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>SVN クライアントライブラリの選択</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java アーカイブ (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>新しい SVN クライアントライブラリ</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>SVN クライアントライブラリ</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>選択(&amp;C)...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>追加する SVN クライアントライブラリの選択</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit と Trilead (jar ファイル)。製品パックには含まれていません。</translation>
    </message>
    <message>
        <source>removal of an SVN client library</source>
        <translation>SVN クライアントライブラリの削除</translation>
    </message>
    <message>
        <source>Fine to begin with: you deploy each artifact on every node.</source>
        <translation>最初はこれで十分です。各アーティファクトを全ノードに自分でデプロイします。</translation>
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
        <translation>全体</translation>
    </message>
    <message>
        <source>Zoom: %1</source>
        <translation>倍率: %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>テストを中止(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>すべてテスト(&amp;T)</translation>
    </message>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>プラン全体の接続をテスト (Ctrl+T)</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>縮小</translation>
    </message>
    <message>
        <source>Zoom of the drawing</source>
        <translation>図の表示倍率</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>拡大</translation>
    </message>
    <message>
        <source>Zoom out (Ctrl+-)</source>
        <translation>縮小 (Ctrl+-)</translation>
    </message>
    <message>
        <source>Zoom in (Ctrl++)</source>
        <translation>拡大 (Ctrl++)</translation>
    </message>
    <message>
        <source>&amp;Fit</source>
        <translation>全体表示(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>書き出し(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>印刷(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>SVG、Web ページや編集用(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG、文書やメール用(&amp;P)...</translation>
    </message>
    <message>
        <source>P&amp;DF, for paper...</source>
        <translation>PDF、印刷用(&amp;D)...</translation>
    </message>
    <message>
        <source>View of the cluster</source>
        <translation>クラスターの表示</translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation>図</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表</translation>
    </message>
    <message>
        <source>Includes all nodes and databases</source>
        <translation>ノードとデータベースの情報を含む引き継ぎ用</translation>
    </message>
    <message>
        <source>&amp;Report as HTML...</source>
        <translation>HTML レポート(&amp;R)...</translation>
    </message>
    <message>
        <source>R&amp;eport as PDF...</source>
        <translation>PDF レポート(&amp;E)...</translation>
    </message>
    <message>
        <source>PNG in &amp;16:9, for a presentation...</source>
        <translation>&amp;16:9 の PNG、プレゼンテーション用...</translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>クラスターの図</translation>
    </message>
    <message>
        <source>Selected: %1.</source>
        <translation>選択中: %1。</translation>
    </message>
    <message>
        <source>The Table tab shows the same data in rows.</source>
        <translation>「表」タブに同じ内容が一覧で表示されます。</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>閉じる前に %1 への変更を保存しますか?</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>保存せずに閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>編集を続ける(&amp;G)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>ユーザーガイド</translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>行 %1 ～ %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>レシーバーがイベントを書き込み、アナライザーとインデクサーが読む場所です。</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase、ZooKeeper %n 台</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase と HDFS の索引ファイル(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>大量のイベント向け。稼働中の Hadoop クラスターが必要です。</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>前のページのサーバーにデータベースを 1 つ追加します。</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>ZooKeeper クォーラム(&amp;Z)</translation>
    </message>
    <message>
        <source>change of the ZooKeeper quorum</source>
        <translation>ZooKeeper クォーラムの変更</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>何も書き込んでいません。</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>イベントストアの変更</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas.</source>
        <translation>analytics-datasources.xml の hbase.zookeeper.quorum を設定します。ホストはカンマで区切ります。</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>HBase は大量のイベント向けで、稼働中の Hadoop クラスターが必要です。そのホストは名前で応答するため、全ノードで名前を解決できなければなりません。テストや少量のイベントには %1 で十分です。</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>すべてのノードで共有します。サーバーが初回起動時にテーブルを作成します。</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>Hadoop ホストが HDFS のデータを置くフォルダーです。</translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>解決済み: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderTarget</name>
    <message>
        <source>new</source>
        <translation>新規</translation>
    </message>
    <message>
        <source>replaces the one from %1</source>
        <translation>%1 のものを置き換え</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>サイズ</translation>
    </message>
    <message>
        <source>The files cannot be created yet</source>
        <translation>ファイルはまだ作成できません</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>フォルダーを選択してください</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>表示(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>フォルダー(&amp;F)</translation>
    </message>
    <message>
        <source>Choos&amp;e...</source>
        <translation>選択(&amp;E)...</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>停止しました。何も作成されていません</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>フォルダーは元のままです。</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>このコンピューターでファイルを作成する場所です。ノードへは自動では送られません。</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>フォルダーのフルパスを入力してください</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>場所を空けたファイルは、名前の末尾に ~ を付けて残してあります。</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>%1 の変更</translation>
    </message>
</context>
<context>
    <name>das::HomeRestore</name>
    <message>
        <source>and %1 more</source>
        <translation>ほか %1 件</translation>
    </message>
    <message>
        <source>They may have both old and new files. Restore the previous files.</source>
        <translation>古いファイルと新しいファイルが混在している可能性があります。以前のファイルを復元してください。</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>復元(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>後で(&amp;L)</translation>
    </message>
    <message>
        <source>The files were not restored</source>
        <translation>ファイルを元に戻せませんでした</translation>
    </message>
    <message>
        <source>If you restore the previous files, the edited ones are kept in the backup.</source>
        <translation>以前のファイルを復元しても、編集済みのファイルはバックアップに残ります。</translation>
    </message>
    <message>
        <source>&amp;Restore anyway</source>
        <translation>それでも復元(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message numerus="yes">
        <source>The deployment to %n nodes was interrupted</source>
        <translation>
            <numerusform>%n ノードへのデプロイが中断されました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n files were edited after the deployment</source>
        <translation>
            <numerusform>%n 個のファイルが書き込み後に編集されています</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HomesTarget</name>
    <message>
        <source>no installation folder in the plan</source>
        <translation>プランにインストールフォルダーがありません</translation>
    </message>
    <message>
        <source>not on this computer</source>
        <translation>このコンピューターにありません</translation>
    </message>
    <message>
        <source>earlier deployment interrupted</source>
        <translation>以前のデプロイが中断</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>server is running (process %1)</source>
        <translation>サーバーが動いています: プロセス %1</translation>
    </message>
    <message>
        <source>will be changed</source>
        <translation>変更します</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>インストールフォルダー</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>On this compu&amp;ter</source>
        <translation>このコンピューター(&amp;T)</translation>
    </message>
    <message>
        <source>Changes the installation folders on this computer and keeps a backup.</source>
        <translation>このコンピューターのインストールフォルダーを変更し、バックアップを残します。</translation>
    </message>
    <message>
        <source>Reading the installation folders</source>
        <translation>インストールフォルダーを読み取り中</translation>
    </message>
    <message>
        <source>Restoring the files</source>
        <translation>ファイルを復元中</translation>
    </message>
    <message>
        <source>Restore the interrupted deployment first</source>
        <translation>先に、中断されたデプロイを復元してください</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date</source>
        <translation>このコンピューターのノードはすべて最新です</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>以前のデプロイが中断されています</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>復元(&amp;R)</translation>
    </message>
    <message>
        <source>%1 cannot be changed</source>
        <translation>%1 を変更できません</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>再確認(&amp;L)</translation>
    </message>
    <message>
        <source>No node is installed on this computer</source>
        <translation>このコンピューターにはノードがインストールされていません</translation>
    </message>
    <message>
        <source>Check the installation folders on the Nodes and roles page. For other hosts, create bundles.</source>
        <translation>「ノードと役割」ページでインストールフォルダーを確認してください。他のホストにはバンドルを作成します。</translation>
    </message>
    <message>
        <source>&amp;Show</source>
        <translation>表示(&amp;S)</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>All nodes on this computer are up to date.</source>
        <translation>このコンピューターのノードはすべて最新です。</translation>
    </message>
    <message>
        <source> %1 more are on other hosts.</source>
        <translation> プランのうち %1 個は別のマシンにあります。</translation>
    </message>
    <message>
        <source>A backup is kept in das-setup-backup of each installation folder.</source>
        <translation>各インストールフォルダーの das-setup-backup にバックアップが残ります。</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>デプロイ(&amp;D)</translation>
    </message>
    <message>
        <source>%1, process %2</source>
        <translation>%1、プロセス %2</translation>
    </message>
    <message>
        <source>%1. Stop them first: a running server would use old and new values at once.</source>
        <translation>%1。先に停止してください。実行中のサーバーは古い値と新しい値を同時に使ってしまいます。</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>それでも続行(&amp;C)</translation>
    </message>
    <message>
        <source>Preparing node %1 of %2: %3</source>
        <translation>ノードを準備中 (%1/%2): %3</translation>
    </message>
    <message>
        <source>Stopped. Nothing was changed</source>
        <translation>停止しました。何も変更されていません</translation>
    </message>
    <message>
        <source>All nodes still have their previous files.</source>
        <translation>すべてのノードのファイルは以前のままです。</translation>
    </message>
    <message>
        <source>The deployment failed</source>
        <translation>デプロイに失敗しました</translation>
    </message>
    <message>
        <source>%1 files changed. You can restore the previous files at any time.</source>
        <translation>%1 個のファイルを変更しました。以前のファイルはいつでも復元できます。</translation>
    </message>
    <message>
        <source>&amp;Restore...</source>
        <translation>復元(&amp;R)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>%n ノードを変更できません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes may have both old and new files. Restore the previous files first.</source>
        <translation>
            <numerusform>%n ノードに古いファイルと新しいファイルが混在している可能性があります。先に以前のファイルを復元してください。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be changed</source>
        <translation>
            <numerusform>%n ノードを変更します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>%n ノードにデプロイ(&amp;D)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n servers are running</source>
        <translation>
            <numerusform>%n 台のサーバーが実行中です</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deployed to %n nodes</source>
        <translation>
            <numerusform>%n ノードにデプロイしました</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>ホストの変更</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>新しいホスト %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>ホストの貼り付け</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>ホストの削除</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>複数ホストの削除</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>Hadoop がホストに付けた名前です。すべてのバンドルの hosts ファイルに入ります。これを解決できないノードはイベントストアに接続できません。</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>ノードから接続できる、そのホストのアドレスです。</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>ホスト名</translation>
    </message>
    <message>
        <source>No host names</source>
        <translation>ホスト名はまだありません</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>すべてのノードが、DNS または hosts ファイルで全 Hadoop ホストを解決できなければなりません。</translation>
    </message>
    <message>
        <source>Every node must resolve these names. The runbook lists them for its hosts file.</source>
        <translation>すべてのノードがこれらの名前を解決する必要があります。hosts ファイルに書く内容は手順書にあります。</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>ホストを追加(&amp;A)</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>貼り付け(&amp;T)</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>hosts ファイルの行、または表計算ソフトの名前とアドレス</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>削除(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>Add %n &amp;missing names</source>
        <translation>
            <numerusform>不足している名前 %n 件を追加(&amp;M)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>ヒント %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>問題なし</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>インポートの結果</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>すべてコピー(&amp;O)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>Show &amp;topology</source>
        <translation>トポロジーを表示(&amp;T)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>%n ノードをインポートしました</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1。プランを確認してから保存してください。</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>DAS Setup はこれらの設定を管理せず、変更することもありません。</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>場所</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>Not managed (%1)</source>
        <translation>管理対象外 (%1)</translation>
    </message>
    <message>
        <source>Imported (%1)</source>
        <translation>取り込み済み (%1)</translation>
    </message>
</context>
<context>
    <name>das::IssueStrip</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>ほか %n 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n issues</source>
        <translation>
            <numerusform>問題 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Issues on this page</source>
        <translation>このページの問題</translation>
    </message>
</context>
<context>
    <name>das::IssuesView</name>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1、全 %2 回の最初</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>問題</translation>
    </message>
</context>
<context>
    <name>das::JarButton</name>
    <message>
        <source>Save these jars in your Downloads folder</source>
        <translation>これらの jar をダウンロードフォルダーに保存してください</translation>
    </message>
    <message>
        <source>&amp;Open in browser</source>
        <translation>ブラウザーで開く(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>download of jars</source>
        <translation>jar のダウンロード</translation>
    </message>
    <message>
        <source>Cancel (%1 of %2 done)</source>
        <translation>キャンセル (%1/%2 完了)</translation>
    </message>
    <message>
        <source>Download jars</source>
        <translation>jar をダウンロード</translation>
    </message>
</context>
<context>
    <name>das::LogsSummary</name>
    <message>
        <source>Logs read</source>
        <translation>読み取ったログ</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>更新(&amp;F)</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>ノードを追加(&amp;A)</translation>
    </message>
    <message>
        <source>Add by &amp;range...</source>
        <translation>範囲で追加(&amp;R)...</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>選択したノードを複製</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>選択したノードを削除</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>上へ移動</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>下へ移動</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>下へ連番で埋める</translation>
    </message>
    <message>
        <source>Paste rows</source>
        <translation>行を貼り付け</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>選択したセルをコピー</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>ノードの追加</translation>
    </message>
    <message numerus="yes">
        <source>add %n nodes</source>
        <translation>
            <numerusform>%n ノードの追加</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>%n ノードの複製</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>%1 の削除</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>%n ノードの削除</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>%1 の移動</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>%n ノードの移動</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>下へ埋める</translation>
    </message>
    <message numerus="yes">
        <source>paste %n rows</source>
        <translation>
            <numerusform>%n 行の貼り付け</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>%1 の変更</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>%n ノードの変更</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeCheckRun</name>
    <message>
        <source>Checking the nodes</source>
        <translation>ノードを確認しています</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>ノードを確認できませんでした</translation>
    </message>
    <message>
        <source>Compare and trust the host keys</source>
        <translation>ホスト鍵を照合して信頼してください</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be reached</source>
        <translation>
            <numerusform>%n ノードに接続できません</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checking %n nodes</source>
        <translation>
            <numerusform>%n ノードを確認しています</numerusform>
        </translation>
    </message>
    <message>
        <source>Checks the requirements and connections of each node. Nothing is changed.</source>
        <translation>各ノードの要件と接続を確認します。何も変更しません。</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>再確認(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys</source>
        <translation>
            <numerusform>不明なホスト鍵 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare the fingerprints in the table with those of the hosts.</source>
        <translation>表のフィンガープリントをホストのものと照合してください。</translation>
    </message>
    <message>
        <source>Tr&amp;ust</source>
        <translation>信頼する(&amp;Y)</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>これらのノードをスキップ(&amp;O)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues</source>
        <translation>
            <numerusform>%n ノードに問題があります</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a node and press Enter for details.</source>
        <translation>ノードを選択して Enter を押すと詳細が表示されます。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>%n ノードの準備ができました</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers start in groups. Each group starts when the one before has joined.</source>
        <translation>サーバーはグループごとに、前のグループが参加してから起動します。</translation>
    </message>
    <message numerus="yes">
        <source>This takes about %n minutes.</source>
        <translation>
            <numerusform>約 %n 分かかります。</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the nodes to continue</source>
        <translation>続行するにはノードを確認してください</translation>
    </message>
    <message>
        <source>The nodes are not checked</source>
        <translation>ノードは未確認です</translation>
    </message>
    <message>
        <source>Chec&amp;k nodes</source>
        <translation>ノードを確認(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Drag a number to move its row</source>
        <translation>番号をドラッグすると行を移動できます</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>%1 の変更</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%2 の%1</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>One row per node. Select several rows to change them together.</source>
        <translation>1 行が 1 ノードです。複数の行を選ぶとまとめて変更できます。</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>何も変更していません。</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>ノードはまだありません</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n ノード</numerusform>
        </translation>
    </message>
    <message>
        <source>The table has one row per server. Enter addresses that all nodes can reach, not localhost. The cluster port is Hazelcast&apos;s; nodes on one host need different ones. The port offset is added to the server&apos;s ports, such as HTTPS 9443. The installation folder (DAS_HOME) contains the unpacked product pack. To change several nodes at once, select their rows and type. You can also paste rows from a spreadsheet.</source>
        <translation>サーバーごとに 1 行です。アドレスはほかの全ノードのメンバー一覧に入るため、localhost ではなく、すべてのノードから届くものにしてください。クラスターポートは Hazelcast のポートで、同じアドレスの 2 ノードには別々のポートが必要です。オフセットは HTTPS 9443 などサーバーのポートに加算されます。インストールフォルダーは、そのノードで製品を展開するフォルダーです。選択した複数の行に一度に入力することも、表計算ソフトから貼り付けることもできます。</translation>
    </message>
    <message>
        <source>Roles and ports</source>
        <translation>役割とポート</translation>
    </message>
    <message>
        <source>Names and paths</source>
        <translation>名前とフォルダー</translation>
    </message>
    <message>
        <source>Add a node or a range of nodes, or paste rows from a spreadsheet.</source>
        <translation>1 つ追加するか、アドレスの範囲で追加するか、表計算ソフトの行を貼り付けてください。</translation>
    </message>
    <message>
        <source>Test host names</source>
        <translation>名前をテスト</translation>
    </message>
    <message>
        <source>Test whether this computer resolves the host names (Ctrl+T)</source>
        <translation>このコンピューターで名前を解決できるか (Ctrl+T)</translation>
    </message>
    <message>
        <source>View</source>
        <translation>ページの表示内容</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>詳細設定</translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>/ アナライザー %n 個</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>ノードは同じドメインのメンバーにだけ参加します。</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>1 つが動作し、もう 1 つが引き継ぎます。マスターがアナライザーより多いと Spark は起動しません。</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>全ノードで同じパスで、それぞれ自分のインストールフォルダーを指します。</translation>
    </message>
    <message>
        <source>Receivers in HA mode resume their queries after a restart.</source>
        <translation>HA モードのレシーバーは、再起動後にクエリを再開します。</translation>
    </message>
    <message>
        <source>Encrypts the passwords in configuration files. Each start requires the keystore password.</source>
        <translation>構成ファイル内のパスワードを暗号化します。起動のたびにキーストアのパスワードが必要です。</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>製品パックを選択してください</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>別バージョンのパック</translation>
    </message>
    <message>
        <source>Reading the product pack</source>
        <translation>製品パックを読み取り中</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>計画したバージョンのパックを選択してください</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>ダウンロードしたままの製品パックです。ノードで動くバージョンのものを使います。</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>WSO2 の zip またはフォルダー</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>製品パック(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>zip を選択(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>フォルダーを選択...</translation>
    </message>
    <message>
        <source>Use sample</source>
        <translation>サンプルを使用</translation>
    </message>
    <message>
        <source>To try DAS Setup without a product pack, use the sample pack.</source>
        <translation>製品パックなしで DAS Setup を試すには、サンプルパックを使ってください。</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>製品パックの選択</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>Zip ファイル (*.zip);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>製品パックのフォルダーの選択</translation>
    </message>
    <message>
        <source>Cannot create the sample pack</source>
        <translation>サンプルパックを書き込めませんでした</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>製品パックの選択</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>認識済み</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>%1 を読み取り中</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>%1 を認識しました</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>プランは %1 用ですが、パックは %2 です</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>別のパックを選ぶか、プランのバージョンを変更してください。</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>%1 を使う(&amp;U)</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>パスワードを隠す</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>パスワードを表示</translation>
    </message>
    <message>
        <source>The password in every datasource, or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>各データソースまたは Secure Vault に入るパスワードです。プランには保存されません。Ctrl+E で表示します。</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>carbon.xml または Secure Vault の SvnPassword を設定します。プランには保存されません。Ctrl+E で表示します。</translation>
    </message>
</context>
<context>
    <name>das::PastePopover</name>
    <message>
        <source>Paste rows</source>
        <translation>行を貼り付け</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>プレビュー</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n rows</source>
        <translation>
            <numerusform>%n 行を貼り付け</numerusform>
        </translation>
    </message>
    <message>
        <source>The first row you copied names the columns. Nothing changes until you paste.</source>
        <translation>コピーした内容の 1 行目は列の名前です。確定するまで何も変わりません。</translation>
    </message>
    <message>
        <source>In the first row, choose what each column contains. Nothing changes until you paste.</source>
        <translation>1 行目は各列の入力先です。確定するまで何も変わりません。</translation>
    </message>
    <message>
        <source>Chan&amp;ge the node</source>
        <translation>そのノードを変更(&amp;G)</translation>
    </message>
    <message>
        <source>Add it under a new na&amp;me</source>
        <translation>新しい名前で追加(&amp;M)</translation>
    </message>
    <message>
        <source>Values in italics were generated from the name and the other nodes.</source>
        <translation>斜体の値は、名前と他のノードから生成されました。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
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
        <translation>自動設定</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>変更なし</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>スキップ</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新規</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>A&amp;dd %1, change %2</source>
        <translation>%1 件追加、%2 件変更(&amp;D)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n ノードを変更(&amp;C)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A&amp;dd %n nodes</source>
        <translation>
            <numerusform>%n ノードを追加(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>If a name exists:</source>
        <translation>名前がすでにある場合:</translation>
    </message>
    <message>
        <source>If a node exists:</source>
        <translation>ノードがすでにある場合:</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>Re&amp;move</source>
        <translation>削除(&amp;M)</translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>プラン (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>プランを開けません</translation>
    </message>
    <message>
        <source>Open plan</source>
        <translation>プランを開く</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>プランを保存できません</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>プランを保存</translation>
    </message>
    <message>
        <source>A new plan</source>
        <translation>新しいプラン</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>%1 に未保存の変更があります</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>ファイルに書き込む前にプログラムが終了しました。</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>回復(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>破棄(&amp;D)</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>%1 は開いた後にディスク上で変更されています</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save as&quot;.</source>
        <translation>保存すると、この変更が上書きされます。両方を残すには「名前を付けて保存」を使ってください。</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>置き換える(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Compare with plan</source>
        <translation>プランと比較</translation>
    </message>
    <message>
        <source>%1 in this plan, %2 in the other</source>
        <translation>このプランでは %1、もう一方では %2</translation>
    </message>
    <message>
        <source>Values that differ: %1</source>
        <translation>異なる値: %1</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>New plan</source>
        <translation>新しいプラン</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>変更あり、未保存</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 に保存しました</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>未保存</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>保存済み</translation>
    </message>
    <message>
        <source>domain named after the plan</source>
        <translation>プラン名に合わせたドメインの設定</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>対応している製品を選択してください</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>製品パックを選択してください</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>プランにノードを追加してください</translation>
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
        <translation>単独の分析サーバー</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>ほかの製品の分析サーバー</translation>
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
        <translation>Enterprise Integrator の一部</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>製品(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>バージョン(&amp;V)</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>ノードで動かすものです。変更するファイルと、ノードでの役割の分担方法が決まります。</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>ノードのバージョンです。</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>製品の選択</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>既存クラスターのインポート</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Importing. You can keep working.</source>
        <translation>読み取り中です。作業を続けられます。</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>プランには、大半のノードの値が入ります。違いは確認用に一覧表示されます。</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>インポート</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>%n ノードをインポート</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>インストールフォルダー</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>フォルダーを追加(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>DAS Setup はノード上で何も変更せず、パスワードもインポートしません。</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node. You can also drop folders or snapshots here.</source>
        <translation>または、各ノードのインストールフォルダーを追加してください。フォルダーやスナップショットをここにドロップすることもできます。</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>SSH ユーザーと、1 つのノードのアドレスです。他のノードは DAS Setup が見つけます。サーバーが停止している場合は、フォルダーを付けてください: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>sudo のパスワード</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>ノードの sudo のパスワードです。保存されません。</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>1 つのノード、SSH 経由(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>スキップ(&amp;S)</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>%1 の sudo のパスワードを入力してください。</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>不明なホスト鍵が %n 件あります。信頼しますか?</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>クラスターの他のホスト %n 台にサインインしますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>USER@HOST を入力するか、ノードごとにインストールフォルダーを 1 つ追加してください。</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>信頼</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>サインイン</translation>
    </message>
</context>
<context>
    <name>das::RememberCheck</name>
    <message>
        <source>Save in &amp;keyring</source>
        <translation>キーリングに保存(&amp;K)</translation>
    </message>
    <message>
        <source>Saved for this user and server.</source>
        <translation>このユーザーとサーバー用に保存されます。</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>キーリングがロックされているか、利用できません。パスワードは保存されませんでした。</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>パスワードはプランではなく、キーリングに保存されます。</translation>
    </message>
    <message>
        <source>The password is not saved.</source>
        <translation>パスワードは保存されません。</translation>
    </message>
</context>
<context>
    <name>das::RolloutModel</name>
    <message>
        <source>yes</source>
        <translation>完了</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失敗</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>進行中</translation>
    </message>
    <message>
        <source>no</source>
        <translation>未完了</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>復元済み</translation>
    </message>
    <message>
        <source>waits for group %1</source>
        <translation>グループ %1 を待機中</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>起動順</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>接続</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>構成</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>起動</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>参加</translation>
    </message>
    <message>
        <source>Latest message</source>
        <translation>最新のメッセージ</translation>
    </message>
    <message>
        <source>new key: %1</source>
        <translation>新しい鍵: %1</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>クラスターから外れました</translation>
    </message>
    <message>
        <source>Nodes with the same number start together, when those before have joined. Nodes without a number keep running.</source>
        <translation>同じ番号のノードは、前の番号のノードが参加してから同時に起動します。番号のないノードは動作を続けます。</translation>
    </message>
</context>
<context>
    <name>das::RolloutTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>SSH 経由</translation>
    </message>
    <message>
        <source>Copies the files, starts the servers in order, and waits until they join the cluster.</source>
        <translation>ファイルをコピーし、サーバーを順番に起動して、参加を確認します。</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>プランにノードを追加してください</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>製品パックを選択してください</translation>
    </message>
    <message>
        <source>Not available with Secure Vault</source>
        <translation>Secure Vault では利用できません</translation>
    </message>
    <message>
        <source>Install Ansible on this computer</source>
        <translation>このコンピューターに Ansible をインストールしてください</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>このプランは SSH 経由でデプロイできません</translation>
    </message>
    <message>
        <source>Ansible is not installed on this computer</source>
        <translation>Ansible がこのコンピューターにインストールされていません</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>再確認(&amp;L)</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will be configured and started</source>
        <translation>
            <numerusform>%n ノードを構成して起動します</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n nodes?</source>
        <translation>
            <numerusform>%n ノードを元に戻しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>復元(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>%n ノードにデプロイ(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>%1 から続行(&amp;G)</translation>
    </message>
    <message>
        <source>Stopping after the current step</source>
        <translation>実行中のステップが終わりしだい中止します</translation>
    </message>
    <message>
        <source>Stopping the servers and restoring the files</source>
        <translation>サーバーを停止し、ファイルを元に戻しています</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>ノードを構成中</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>グループ %1 / %2 を起動中</translation>
    </message>
    <message>
        <source>Stops after the current step. Running servers keep running.</source>
        <translation>現在のステップの後で停止します。実行中のサーバーはそのまま動き続けます。</translation>
    </message>
    <message>
        <source>SSH us&amp;er</source>
        <translation>SSH ユーザー(&amp;E)</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>このコンピューターの SSH 設定に従う</translation>
    </message>
    <message>
        <source>The user on the nodes who signs in with your SSH key. Leave it empty to use your SSH configuration.</source>
        <translation>SSH 鍵でサインインする、ノード上のユーザーです。空欄の場合は SSH の設定を使います。</translation>
    </message>
    <message>
        <source>Run ser&amp;vers as</source>
        <translation>サーバーの実行アカウント(&amp;V)</translation>
    </message>
    <message>
        <source>same as SSH user</source>
        <translation>SSH ユーザーと同じ</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo.</source>
        <translation>インストールフォルダーを所有し、サーバーを実行するユーザーです。DAS Setup は sudo でこのユーザーに切り替えます。</translation>
    </message>
    <message>
        <source>Pass&amp;word for sudo</source>
        <translation>sudo のパスワード(&amp;W)</translation>
    </message>
    <message>
        <source>not required</source>
        <translation>不要</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>ノードで sudo が尋ねるパスワードです。メモリーにだけ保持されます。</translation>
    </message>
    <message>
        <source>Deployment not started</source>
        <translation>何も開始していません</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have joined the cluster</source>
        <translation>
            <numerusform>%n ノードが 1 つのクラスターとして動作しています</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept on each node.</source>
        <translation>各ノードにバックアップが残ります。</translation>
    </message>
    <message>
        <source>Restore all no&amp;des...</source>
        <translation>すべて元に戻す(&amp;P)...</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>%n ノードを復元しました</numerusform>
        </translation>
    </message>
    <message>
        <source>Their servers are stopped.</source>
        <translation>これらのサーバーは停止しています。</translation>
    </message>
    <message numerus="yes">
        <source>Stopped: %n nodes are running</source>
        <translation>
            <numerusform>中止しました。%n ノードが動作中です</numerusform>
        </translation>
    </message>
    <message>
        <source>They keep running. You can resume the deployment at any time.</source>
        <translation>そのまま動き続けます。デプロイはいつでも再開できます。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes keep running.</source>
        <translation>
            <numerusform>%n ノードが動作中で、そのまま残ります。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have issues. Deploy anyway?</source>
        <translation>
            <numerusform>%n ノードに問題があります。それでもデプロイしますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>サーバーが起動しないか、互いを見つけられない可能性があります。</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>デプロイ(&amp;D)</translation>
    </message>
    <message>
        <source>Restores the previous files. Servers that ran before are restarted, the others are stopped. If a file was edited later, nothing changes.</source>
        <translation>置き換えたファイルはすべて元に戻ります。展開で起動したサーバーは停止し、以前から動いていたサーバーは再起動します。その後に編集されたファイルがある場合は、何も変更しません。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Change %n nodes</source>
        <translation>
            <numerusform>%n ノードを変更(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>%1 を変更中: %2 / %3</translation>
    </message>
    <message>
        <source>Create databases and ta&amp;bles</source>
        <translation>データベースとテーブルを作成(&amp;K)</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>初回起動の前に、不足しているデータベースとテーブルを作成します。このコンピューターからデータベースサーバーに接続できる必要があります。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes will change, one after another</source>
        <translation>
            <numerusform>%n ノードを 1 つずつ変更します</numerusform>
        </translation>
    </message>
    <message>
        <source>The table shows the order. Each node joins before the next one stops.</source>
        <translation>表に順番が示されています。各ノードが参加してから、次のノードが停止します。</translation>
    </message>
    <message>
        <source>Servers that ran before are running again.</source>
        <translation>以前から動いていたサーバーは、元のファイルで動作しています。</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>ほかのノードは動作中で、そのまま残ります。</translation>
    </message>
    <message>
        <source>S&amp;how log</source>
        <translation>ログを表示(&amp;H)</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>別のデプロイが終わっていません: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. If someone is deploying now, wait. Otherwise, this deployment can replace it.</source>
        <translation>何も変更されていません。誰かがデプロイ中なら待ってください。そうでなければ、このデプロイで置き換えられます。</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>残り約 %n 分です。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::RunbookPage</name>
    <message>
        <source>Copy the whole runbook</source>
        <translation>手順書全体をコピー</translation>
    </message>
    <message>
        <source>&amp;Print...</source>
        <translation>印刷(&amp;P)...</translation>
    </message>
    <message>
        <source>&amp;Save as...</source>
        <translation>名前を付けて保存(&amp;S)...</translation>
    </message>
    <message>
        <source>Add nodes to see their start commands.</source>
        <translation>ノードを追加すると、起動コマンドが表示されます。</translation>
    </message>
    <message>
        <source>Choose a product to see the start commands.</source>
        <translation>製品を選ぶと起動コマンドが表示されます。</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>ノードを追加(&amp;N)</translation>
    </message>
    <message>
        <source>Choose the pro&amp;duct</source>
        <translation>製品を選択(&amp;D)</translation>
    </message>
    <message>
        <source>Save the runbook</source>
        <translation>手順書の保存</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>The runbook was not saved</source>
        <translation>手順書を保存できませんでした</translation>
    </message>
    <message>
        <source>Steps to install and start the cluster.</source>
        <translation>クラスターをインストールして起動する手順です。</translation>
    </message>
    <message>
        <source>Copy &amp;runbook</source>
        <translation>手順書をコピー(&amp;R)</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%2 件中 %1 件完了</translation>
    </message>
    <message>
        <source>Run these commands in order, each on the node named beside it. DAS Setup does not run them. Tick off each step when it is done; the plan remembers it. Databases and Hadoop come before the first node, and the nodes of one role start together. The bundles contain the same runbook in cluster/RUNBOOK.md.</source>
        <translation>手順書のコマンドを、このプランの値を入れて順番に並べたものです。DAS Setup はどれも実行しません。1 つずつコピーして横に示されたノードで実行し、終わったら次へ進んでください。順番は重要です。テーブルと Hadoop は最初のノードより先に準備し、同じ役割のノードは同時に起動します。付けたチェックはプランとともに残ります。全文はバンドルの cluster/RUNBOOK.md にもあります。</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>不要</translation>
    </message>
</context>
<context>
    <name>das::SelectionPanel</name>
    <message>
        <source>Nothing selected</source>
        <translation>何も選択されていません</translation>
    </message>
    <message>
        <source>Select a box to see its values. Press Enter to edit them.</source>
        <translation>ボックスを選ぶと値が表示されます。Enter で設定ページに移動します。</translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL または MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>{database} には下の表の名前が入ります。</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;ホスト&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;サービス&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;データベース&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>ドライバーを選択(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>JDBC ドライバーの JAR です。パックには含まれていません。各インストールフォルダーに入ります。</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>ホストとポートを使う(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>すべてのユーザーに共通</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>URL を編集(&amp;L)</translation>
    </message>
    <message>
        <source>Add URL parameters, or paste a JDBC URL</source>
        <translation>ドライバーのオプションの指定や、URL の貼り付けに使います</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>ホストとポートへの切り替え</translation>
    </message>
    <message>
        <source>JDBC driver included in the pack</source>
        <translation>パック内のドライバー</translation>
    </message>
    <message>
        <source>No JDBC driver. Recommended: %1</source>
        <translation>JDBC ドライバーなし。推奨: %1</translation>
    </message>
    <message>
        <source>JDBC driver %1, in %2</source>
        <translation>ドライバー %1 (%2 内)</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>ドライバー JAR の選択</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>Java アーカイブ (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>ドライバー JAR の変更</translation>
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
        <translation>WSO2 DAS と EI Analytics のクラスターを構成します。</translation>
    </message>
    <message>
        <source>&amp;New plan</source>
        <translation>新しいプラン(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>プランを開く(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent plan</source>
        <translation>最近のプランを開く(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save plan</source>
        <translation>プランを保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>プランに名前を付けて保存(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>ヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>DAS Setup について(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>システムと同じ(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>言語(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>ライト(&amp;L)</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>ダーク(&amp;R)</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>外観(&amp;P)</translation>
    </message>
    <message>
        <source>Co&amp;mpare with plan...</source>
        <translation>プランと比較(&amp;M)...</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>Undo</source>
        <translation>元に戻す</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>やり直し</translation>
    </message>
    <message>
        <source>Plan %1</source>
        <translation>プラン %1</translation>
    </message>
    <message>
        <source>%1 errors, %2 warnings, %3 hints</source>
        <translation>エラー %1 件、警告 %2 件、ヒント %3 件</translation>
    </message>
    <message>
        <source>All issues</source>
        <translation>すべての問題</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>デプロイ同期</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>コピー(&amp;Y)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>データベースを作成する文</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>製品を選ぶと SQL が表示されます。</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>データベースを作成できるユーザーで 1 回実行してください。パスワードは含まれません。</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>文をクリップボードにコピーしました。</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>完全分散(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>レシーバー、アナライザー、インデクサー、ダッシュボードをそれぞれ別のノードに置きます。</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>最小高可用性(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>同一の 2 ノードです。片方が停止すると、もう片方が引き継ぎます。</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>カスタム(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>ノードの数も役割の組み合わせも自由です。</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values (7 nodes)</source>
        <translation>サンプル値を入力 (7 ノード)(&amp;S)</translation>
    </message>
    <message>
        <source>The plan contains your own values.</source>
        <translation>プランに独自の値が入っています。</translation>
    </message>
    <message>
        <source>Fill in &amp;sample values</source>
        <translation>サンプル値を入力(&amp;S)</translation>
    </message>
    <message>
        <source>S&amp;how issues</source>
        <translation>問題を表示(&amp;H)</translation>
    </message>
    <message>
        <source>Recent plans</source>
        <translation>最近のプラン</translation>
    </message>
    <message>
        <source>&amp;Open plan...</source>
        <translation>プランを開く(&amp;O)...</translation>
    </message>
    <message>
        <source>&amp;Import existing cluster...</source>
        <translation>既存クラスターをインポート(&amp;I)...</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>構成パターンの選択</translation>
    </message>
    <message>
        <source>fill in sample values</source>
        <translation>サンプル値の入力</translation>
    </message>
    <message>
        <source>remove sample values</source>
        <translation>サンプル値の取り消し</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>ノードのインストールフォルダーを追加</translation>
    </message>
    <message numerus="yes">
        <source>This plan was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>このプランは %n 個のインストールフォルダーからインポートされました: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Enters the nodes and hosts of WSO2&apos;s guide, to try DAS Setup.</source>
        <translation>ガイドのノード、ホスト、名前をプランに入力し、DAS Setup を試せるようにします。</translation>
    </message>
    <message>
        <source>Choose a product and a deployment pattern, or open an existing plan.</source>
        <translation>製品とデプロイパターンを選ぶか、既存のプランを開いてください。</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. The sample values come from WSO2&apos;s seven-node guide; use them only to try DAS Setup. A plan is one file without passwords. Open plan opens a saved plan. Import existing cluster creates a plan from installation folders that were configured by hand, and lists their differences. Another pattern does not overwrite the values that you have entered.</source>
        <translation>ノードで動かすものを選ぶか、パックから読み取り、役割をノードにどう割り当てるかを選びます。以降のページはすべてこの選択から始まり、どの値も後で変更できます。サンプル値は 7 ノードのガイドのものです。試すためのもので、実際の運用には使わないでください。プランは 1 つのファイルで、パスワードは含まれません。「プランを開く」で保存したプランの続きから作業できます。「既存クラスターを読み取り」は、手作業で設定されたインストールフォルダーからプランを作り、互いに合わない点を一覧にします。プランに独自の値が入った後は、別の構成パターンを選んでも上書きされません。</translation>
    </message>
    <message>
        <source>Existing plan or cluster</source>
        <translation>または既存のプランかクラスターから始める</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>%1 はこのデプロイパターンに対応していません。</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change. Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>ダウンロードしたままのパックの zip か、それを展開したフォルダーを入力してください。読み取るだけで、変更することはありません。製品は bin/version.txt で判別し、それによってバンドルで変えるファイルが決まります。起動したことのあるパックには、全ノードで同じになってしまうノード ID など、そのときのデータが残っています。パックがなくてもバージョンを選んでプランを作れますが、バンドルにはパックが必要です。</translation>
    </message>
    <message>
        <source>Recent plan</source>
        <translation>最近のプラン</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>製品</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>保存日時</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>現在</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Start</source>
        <translation>開始</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>データベース</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>イベントストア</translation>
    </message>
    <message>
        <source>Nodes and roles</source>
        <translation>ノードと役割</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>デプロイ同期</translation>
    </message>
    <message>
        <source>Topology</source>
        <translation>トポロジー</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>デプロイ</translation>
    </message>
    <message>
        <source>Runbook</source>
        <translation>手順書</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>検証</translation>
    </message>
    <message>
        <source>the %1 page</source>
        <translation>「%1」ページ</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>計画</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>確認</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>実行</translation>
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
        <translation>%1 件すべてコピー(&amp;C)</translation>
    </message>
</context>
<context>
    <name>das::TopologyPage</name>
    <message>
        <source>Review the cluster before you deploy it.</source>
        <translation>デプロイする前にクラスターを確認します。</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n ノード</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n services</source>
        <translation>
            <numerusform>%n サービス</numerusform>
        </translation>
    </message>
    <message>
        <source>The drawing shows the plan. Coloured boxes have issues: select a box to see them below. To change its values, press Enter or double-click. Arrow keys move between boxes, Ctrl+wheel zooms, F fits the drawing to the window. The Table tab shows the same data as text. Test all tests the connections to all services and changes nothing. Export creates an SVG, PNG or PDF file.</source>
        <translation>図はプランから作られ、ここで入力するものはありません。色の付いたボックスには問題があり、ボックスを選ぶと下のパネルに表示されます。Enter またはダブルクリックで、そのボックスのページに移ります。矢印キーでボックス間を移動し、Ctrl+ホイールで拡大・縮小、F で全体を表示します。「表」タブには同じ内容が文字で表示されます。「すべてテスト」は、プランにあるすべてのものに接続し、何も変更しません。結果はボックスに表示されます。「書き出し」は SVG、PNG、PDF を書き出します。</translation>
    </message>
    <message>
        <source>Printing</source>
        <translation>印刷中</translation>
    </message>
    <message>
        <source>Sent to the printer</source>
        <translation>プリンターに送信しました</translation>
    </message>
    <message>
        <source>The drawing cannot be printed</source>
        <translation>図を印刷できません</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>何も変更していません。</translation>
    </message>
    <message>
        <source>%1 Password missing: %2.</source>
        <translation>%1 パスワードがないため未テスト: %2。</translation>
    </message>
    <message>
        <source>&amp;Go to node</source>
        <translation>ノードへ移動(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Go to service</source>
        <translation>サービスへ移動(&amp;G)</translation>
    </message>
    <message>
        <source>%1, used by %2.</source>
        <translation>%1、使用元: %2。</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>%1 %2 で作成、%3</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>%1 ファイル (*.%2)</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>図の書き出し</translation>
    </message>
    <message>
        <source>Exporting</source>
        <translation>書き出し中</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>%1 に書き出しました</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>レポートの書き出し</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>%1 に書き込めません</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%2への%1</translation>
    </message>
    <message numerus="yes">
        <source>%n connections</source>
        <translation>
            <numerusform>%n 接続</numerusform>
        </translation>
    </message>
    <message>
        <source>For the next reader of this plan</source>
        <translation>このプランを次に読む人へ</translation>
    </message>
    <message>
        <source>It is saved in the plan. Do not enter a password in it.</source>
        <translation>プランに保存されます。パスワードは入力しないでください。</translation>
    </message>
    <message>
        <source>Re&amp;mark</source>
        <translation>メモ(&amp;M)</translation>
    </message>
    <message>
        <source>change of the remark</source>
        <translation>メモの変更</translation>
    </message>
</context>
<context>
    <name>das::TopologyTableView</name>
    <message>
        <source>Nodes and services of the cluster</source>
        <translation>クラスターのノードとサービス</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>ポート</translation>
    </message>
    <message>
        <source>Connects to</source>
        <translation>接続先</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Issue</source>
        <translation>問題</translation>
    </message>
</context>
<context>
    <name>das::VerifyPage</name>
    <message>
        <source>Verify in the logs that all nodes have joined the cluster.</source>
        <translation>起動したノードが 1 つのクラスターになっているかを、ログから調べます。</translation>
    </message>
    <message>
        <source>Copy &amp;report</source>
        <translation>レポートをコピー(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Save report...</source>
        <translation>レポートを保存(&amp;S)...</translation>
    </message>
    <message>
        <source>Nodes and their logs</source>
        <translation>ノードとログ</translation>
    </message>
    <message>
        <source>No nodes</source>
        <translation>ノードはまだありません</translation>
    </message>
    <message>
        <source>Add nodes, deploy them and start them.</source>
        <translation>ノードを追加し、デプロイして起動してください。</translation>
    </message>
    <message>
        <source>Add &amp;nodes</source>
        <translation>ノードを追加(&amp;N)</translation>
    </message>
    <message>
        <source>Use defau&amp;lt log</source>
        <translation>既定のログを使う(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;hoose log...</source>
        <translation>ログを選択(&amp;H)...</translation>
    </message>
    <message>
        <source>Select a node first</source>
        <translation>先にノードを選択してください</translation>
    </message>
    <message>
        <source>The log of %1</source>
        <translation>%1 のログ</translation>
    </message>
    <message>
        <source>Logs (wso2carbon.log* *.log);;All files (*)</source>
        <translation>ログ (wso2carbon.log* *.log);;すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Which node does this log belong to?</source>
        <translation>どのノードのログか分かりません</translation>
    </message>
    <message>
        <source>%1

Drop the log on the row of its node.</source>
        <translation>%1

ログをそのノードの行にドロップしてください。</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>レポートの保存</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>テキスト (*.txt)</translation>
    </message>
    <message>
        <source>The report was not saved</source>
        <translation>レポートを保存できませんでした</translation>
    </message>
    <message>
        <source>Start the nodes as described in the runbook. This page reads wso2carbon.log in each installation folder and updates while it is open. If nodes run on other hosts, copy their logs to this computer. Then select a node and press Space to choose its log, or drop the files on the table. Add the logs of all nodes: each log lists only the members that joined later. You can close DAS Setup at any time.</source>
        <translation>手順書のとおりにノードを起動してから、ここで確認してください。各ノードの wso2carbon.log を、ローテーションされたログも含めてインストールフォルダーから読み取り、このページを開いている間は追跡します。インストールフォルダーが別のマシンにある場合は、ログをこのコンピューターにコピーして選んでください。ノードを選択して Space を押すか、ファイルを表にドロップします。ノードのログには後から参加したメンバーしか載らないため、どのノードが同じクラスターにいるかを調べるには、すべてのログが必要です。セットアップはいつでも閉じられます。</translation>
    </message>
    <message>
        <source>Select a node to choose its log.</source>
        <translation>ノードを選択すると、別のログを選べます。</translation>
    </message>
    <message>
        <source>%1 has no log.</source>
        <translation>%1 にはまだログがありません。</translation>
    </message>
    <message>
        <source>After a deployment over SSH, DAS Setup copies the logs from the nodes. Refresh copies them again.</source>
        <translation>ここから展開したクラスターのログは SSH でコピーされ、「再確認」のたびに新しくコピーされます。</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>理由</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1。次へ進めます</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>戻る(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>次へ(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>続行するには、エラー %n 件を修正してください</numerusform>
        </translation>
    </message>
    <message>
        <source>Review pla&amp;n</source>
        <translation>プランを確認(&amp;N)</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>0.0.0.0 ではそのままほかのノードに伝えられます</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>ダッシュボードのノードではレシーバー、アナライザー、インデクサーを動かしません</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>Subversion クライアントのライブラリ</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>全ノードが 1 つの構成レジストリを使います</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>全ノードが 1 つのガバナンスレジストリを使います</translation>
    </message>
    <message>
        <source>Binary events (TLS)</source>
        <translation>バイナリイベント (TLS)</translation>
    </message>
    <message>
        <source>Binary events (TLS), unused here</source>
        <translation>バイナリイベント (TLS)、ここでは未使用</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>バイナリイベント</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>バイナリイベント、ここでは未使用</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>両方のノード。ガイドのとおり、一覧は両ノードで同じです</translation>
    </message>
    <message>
        <source>Declares the prefix of the aliases</source>
        <translation>エイリアスの接頭辞を宣言します</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>EVENT_STORE は HBase に書き込みます</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>EVENT_STORE_WO は HBase に書き込みます</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>テナントごとにリポジトリ内のフォルダーがあります</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>組み込み Kerberos (有効な場合)</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>組み込み LDAP (有効な場合)</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>全ノードがコミットされたものを取得します</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>クラスターのほかの全ノード</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>コミットするのは 1 ノードだけです</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>HA イベント同期</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>HA 管理</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>ZooKeeper クォーラムで見つける HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>INDEX_STAGING_STORE は HBase に書き込みます</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>Storm クラスターが必要ですが、これは違います</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>HA より前にあり、最初に有効なモードが使われます</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>JMX レジストリ</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>JMX サーバー</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>1 台のマシンに複数置けるよう、このノードのポートをずらします</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>2 つのレシーバーの一方がアクティブで、もう一方が引き継ぎます</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>いずれかのモードを有効にする必要があります</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>全ノードで同じ、インストールフォルダーへのパス</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>HA モードで動くのは 2 つのレシーバーだけです</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>HBase データソースを読みます</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>HDFS データソースを読みます</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>Spark アプリケーションページ</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>Spark ブロック</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>Spark ブロードキャスト</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>Spark クラス</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>Spark ドライバー</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>Spark エグゼキューター</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>Spark ファイル</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>Spark はリンク経由で JDBC ドライバーを見つけます</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>Spark はリンク経由で追加のバンドルを見つけます</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>Spark はリンク経由でデータフォルダーを見つけます</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>Spark はリンク経由でサーバーのバンドルを見つけます</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>Spark はリンク経由でサーバーのライブラリを見つけます</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>Spark 履歴ページ</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>Spark マスター (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>Spark マスターページ</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark マスター</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>Spark はリンク経由で設定を読みます</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>Spark はリンク経由で設定を読みます。load-spark-env-vars.sh の後に起動スクリプトが再び設定するため、ここで設定します</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>この数のマスターがそろうと Spark が起動します</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>Spark ワーカーページ</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>Spark ワーカー</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>HBase データソース</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>HDFS データソース</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>Subversion クライアント</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>Subversion パスワード</translation>
    </message>
    <message>
        <source>The Subversion password, before ciphertool.sh encrypts it</source>
        <translation>ciphertool.sh が暗号化するまでの Subversion パスワード</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>このノードの場所としてほかのノードに伝えるアドレス</translation>
    </message>
    <message>
        <source>The password&apos;s alias in Secure Vault</source>
        <translation>ボールトがパスワードを保存するエイリアス</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>アナライザーが Hazelcast 上で独自の Spark クラスターを作ります</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>アーティファクトは Subversion にあります</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>イベントストアのデータソース</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>HDFS の索引データ</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>索引データのデータソース</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>下のメンバー一覧は wka のときだけ使われます</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>このノードの管理コンソールの名前</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>利用者やクライアントがこのノードに接続するときの名前</translation>
    </message>
    <message>
        <source>The alias that the server expects</source>
        <translation>サーバーが探すただ 1 つのエイリアス</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>クラスターでのこのノードのポート。オフセットでは変わりません</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>全ノードがマウントするレジストリ</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>マウント先のレジストリ。cacheId はデータベースの user@URL です</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>標準の 11000 は Spark ワーカーのポートと同じです</translation>
    </message>
    <message>
        <source>The original path does not exist</source>
        <translation>標準の行のパスはどこにも当たりません</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>全ノードで共有するユーザーとロール</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>Thrift 認証 (有効な場合)</translation>
    </message>
    <message>
        <source>Thrift events (TLS)</source>
        <translation>Thrift イベント (TLS)</translation>
    </message>
    <message>
        <source>Thrift events (TLS), unused here</source>
        <translation>Thrift イベント (TLS)、ここでは未使用</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>Thrift イベント</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>Thrift イベント、ここでは未使用</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>クラスタリングを有効にします</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>ユーザーとロールは共有データベースから取得します</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>Web コンソールとサービス (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>Web コンソールとサービス (HTTPS)</translation>
    </message>
    <message>
        <source>The location of the password, for ciphertool.sh</source>
        <translation>ciphertool.sh がエイリアスを見つける場所</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>もう一方のレシーバーが状態を問い合わせる先</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>もう一方のレシーバーが同期のためにイベントを送る先</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>ノードが Subversion でアーティファクトを共有するかどうか</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>実行中のクエリの状態をディスクに保存するかどうか</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>実際のノード数より多いと、起動が終わりません</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>EVENT_STORE はデータベースに書き込みます</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>EVENT_STORE_WO はデータベースに書き込みます</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>HBase は ZooKeeper クォーラムで見つけます</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>INDEX_STAGING_STORE はデータベースに書き込みます</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>データベースのユーザーと URL に従います</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>HBase マスター</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>HDFS の NameNode</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>全ノードがマウントする構成レジストリ</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>構成レジストリのあるデータベース</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>ドライバーの JAR に合うドライバークラス</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>データベースのドライバー</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>データのフォルダー</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>索引データはデータベースにあります</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>データベースのパスワード</translation>
    </message>
    <message>
        <source>The password, before ciphertool.sh encrypts it</source>
        <translation>ciphertool.sh が暗号化するまでのパスワード</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>クォーラムのポート</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>データベースのユーザー</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>ノード自身の構成レジストリの扱い</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>ノード自身のガバナンスレジストリの扱い</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>この種類のサーバーが応答し、何も開いたままにしないクエリ</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>HBase が ZooKeeper に状態を保存する場所</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>その中で構成レジストリのある場所</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>データベースの場所</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>SQL Server は 2 つ目のクラスター化インデックスを拒否します</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table, also for Spark&apos;s tables</source>
        <translation>SQL Server は 2 つ目のクラスター化インデックスを拒否するため、Spark のスクリプトがテーブルを作成できません</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table. Events need it for their time</source>
        <translation>SQL Server は 2 つ目のクラスター化インデックスを拒否するため、イベントに時刻のインデックスが付きません</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>既存のレコードを 1 回で書き込みます (PostgreSQL 9.5 以降)</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>サーバーが使用できる最大メモリ</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>HBase マスター</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>HDFS アドレス</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>HDFS データフォルダー</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>Subversion リポジトリ</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>Subversion ユーザー</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>HBase の ZooKeeper ノード</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>ZooKeeper ポート</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>ZooKeeper クォーラム</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>管理者</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>クラスタードメイン</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>キーストア</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>メールサーバー</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>メンバーシップ方式</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>Spark マスターの数</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>HA モードの永続化</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>ロードバランサーのポート</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>シンボリックリンク</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>トラストストア</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>テナントごとのフォルダーの使用</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>ユーザーストア</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>Storm の使用</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>ストアの種類</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>レプリカ数</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>シャード数</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>マウント先</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>デプロイ同期の使用</translation>
    </message>
</context>
</TS>
