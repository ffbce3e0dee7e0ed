<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ar" sourcelanguage="en">
<context>
    <name>das</name>
    <message>
        <source>the installation folder of %1 is missing; add its &quot;home&quot; to the plan, or create bundles</source>
        <translation>مجلد تثبيت %1 مفقود؛ أضف قيمة &quot;home&quot; الخاصة بها إلى الخطة، أو أنشئ رزمًا</translation>
    </message>
    <message>
        <source>the plan has no nodes</source>
        <translation>لا تحتوي الخطة على عقد</translation>
    </message>
    <message>
        <source>node &quot;%1&quot; is not in the plan</source>
        <translation>العقدة &quot;%1&quot; ليست في الخطة</translation>
    </message>
    <message>
        <source>errors: %1, warnings: %2, hints: %3</source>
        <translation>الأخطاء: %1، التحذيرات: %2، التلميحات: %3</translation>
    </message>
    <message>
        <source>product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>product: القيمة &quot;%1&quot; غير مدعومة؛ راجع `das-setup products`</translation>
    </message>
    <message>
        <source>source: enter the product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>source: أدخل حزمة المنتج: ملف zip من WSO2، أو مجلده بعد فك الضغط</translation>
    </message>
    <message>
        <source>--only: unknown test %1; use %2</source>
        <translation>--only: الاختبار %1 غير معروف؛ استخدم %2</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>لا شيء لاستعادته</translation>
    </message>
    <message>
        <source>--product: &quot;%1&quot; is not supported; see `das-setup products`</source>
        <translation>--product: المنتج &quot;%1&quot; غير مدعوم؛ راجع `das-setup products`</translation>
    </message>
    <message>
        <source>--pattern: unknown pattern &quot;%1&quot;; use fully-distributed, minimum-ha or custom</source>
        <translation>--pattern: النمط &quot;%1&quot; غير معروف؛ استخدم fully-distributed أو minimum-ha أو custom</translation>
    </message>
    <message>
        <source>--pattern: %1 does not support %2; use %3</source>
        <translation>--pattern: لا يدعم %1 النمط %2؛ استخدم %3</translation>
    </message>
    <message>
        <source>--out: the sample pack is always %1; remove --product</source>
        <translation>--out: الحزمة النموذجية هي دائمًا %1؛ أزل --product</translation>
    </message>
    <message>
        <source>other users can access this file; run chmod 600 on it</source>
        <translation>يستطيع مستخدمون آخرون الوصول إلى هذا الملف؛ نفّذ عليه chmod 600</translation>
    </message>
    <message>
        <source>must be a JSON object: {...}</source>
        <translation>يجب أن يكون كائن JSON: {...}</translation>
    </message>
    <message>
        <source>%1: must be text in quotes</source>
        <translation>%1: يجب أن يكون نصًا بين علامتي اقتباس</translation>
    </message>
    <message>
        <source>%1: duplicate key</source>
        <translation>%1: مفتاح مكرر</translation>
    </message>
    <message>
        <source>Waiting for the keyring. You may have to unlock it.</source>
        <translation>في انتظار حلقة المفاتيح. قد يلزمك فتح قفلها.</translation>
    </message>
    <message>
        <source>--logs: &quot;%1&quot; is not valid; use NODE=FILE with a node of the plan</source>
        <translation>--logs: القيمة &quot;%1&quot; غير صالحة؛ استخدم NODE=FILE مع عقدة من الخطة</translation>
    </message>
    <message>
        <source>--logs: the file is missing in &quot;%1&quot;</source>
        <translation>--logs: الملف مفقود في &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or EI Analytics.</source>
        <translation>يُعدّ عنقودًا من WSO2 DAS أو EI Analytics.</translation>
    </message>
    <message>
        <source>Plan to open.</source>
        <translation>الخطة المراد فتحها.</translation>
    </message>
    <message>
        <source>Saves a picture of every page and exits.</source>
        <translation>يحفظ صورة لكل صفحة ثم يخرج.</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
        <translation>تم الإيقاف؛ لم يتغير شيء</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; the start command replaces it</source>
        <translation>%1 غير موجود في حزمة المنتج؛ يحل أمر التشغيل محله</translation>
    </message>
    <message>
        <source>%1 is missing from the product pack; set on the node: %2</source>
        <translation>%1 غير موجود في حزمة المنتج؛ اضبط على العقدة: %2</translation>
    </message>
    <message>
        <source>%1 contains ${, which the product replaces; choose another password</source>
        <translation>تحتوي %1 على ${ التي يستبدلها المنتج؛ اختر كلمة مرور أخرى</translation>
    </message>
    <message>
        <source>%1 contains a line break or another unsupported character; choose another password</source>
        <translation>تحتوي %1 على فاصل أسطر أو حرف آخر غير مدعوم؛ اختر كلمة مرور أخرى</translation>
    </message>
    <message>
        <source>is too long; the limit is %1 MB</source>
        <translation>طويل جدًا؛ الحد الأقصى %1 ميغابايت</translation>
    </message>
    <message>
        <source>contains a NUL byte; it is not a text file</source>
        <translation>يحتوي على بايت NUL؛ ليس ملفًا نصيًا</translation>
    </message>
    <message>
        <source>duplicate key %1 on lines %2; keep one of them</source>
        <translation>المفتاح %1 مكرر في الأسطر %2؛ أبقِ واحدًا فقط</translation>
    </message>
    <message>
        <source>a properties file supports only keys and values</source>
        <translation>لا يدعم ملف properties إلا المفاتيح والقيم</translation>
    </message>
    <message>
        <source>the key is missing</source>
        <translation>المفتاح مفقود</translation>
    </message>
    <message>
        <source>the key %1 is missing</source>
        <translation>المفتاح %1 مفقود</translation>
    </message>
    <message>
        <source>duplicate %1 on lines %2; keep one of them</source>
        <translation>%1 مكرر في الأسطر %2؛ أبقِ واحدًا فقط</translation>
    </message>
    <message>
        <source>%1 is not a valid variable name</source>
        <translation>%1 ليس اسم متغير صالحًا</translation>
    </message>
    <message>
        <source>the java command that starts %1 is missing</source>
        <translation>أمر java الذي يشغّل %1 مفقود</translation>
    </message>
    <message>
        <source>%1 is not a valid Java option; use the form -Dname</source>
        <translation>%1 ليس خيار Java صالحًا؛ استخدم الصيغة -Dname</translation>
    </message>
    <message>
        <source>the line %1= is missing</source>
        <translation>السطر %1= مفقود</translation>
    </message>
    <message>
        <source>a shell script supports only variables and Java options</source>
        <translation>لا يدعم برنامج shell النصي إلا المتغيرات وخيارات Java</translation>
    </message>
    <message>
        <source>the quotes around %1 do not match</source>
        <translation>علامتا الاقتباس حول %1 غير متطابقتين</translation>
    </message>
    <message>
        <source>the new value of %1 contains a line break</source>
        <translation>تحتوي قيمة %1 الجديدة على فاصل أسطر</translation>
    </message>
    <message>
        <source>the encoding %1 is not supported; save the file as UTF-8</source>
        <translation>الترميز %1 غير مدعوم؛ احفظ الملف بترميز UTF-8</translation>
    </message>
    <message>
        <source>is not valid %1; correct the file or its declared encoding</source>
        <translation>ليس بترميز %1 صالح؛ صحّح الملف أو الترميز المعلن فيه</translation>
    </message>
    <message>
        <source>two edits overlap, or one is outside the text</source>
        <translation>يتداخل تعديلان، أو يقع أحدهما خارج النص</translation>
    </message>
    <message>
        <source>the encoding %1 does not support a character of the new text</source>
        <translation>لا يدعم الترميز %1 أحد أحرف النص الجديد</translation>
    </message>
    <message>
        <source>contains an internal DTD subset, which is not supported; remove it</source>
        <translation>يحتوي على مجموعة DTD فرعية داخلية، وهذا غير مدعوم؛ أزلها</translation>
    </message>
    <message>
        <source>contains a tag with more than %1 attributes, which is not supported</source>
        <translation>يحتوي على وسم يتجاوز عدد سماته %1، وهذا غير مدعوم</translation>
    </message>
    <message>
        <source>%1 matches %2 elements, on lines %3; keep one of them</source>
        <translation>يطابق %1 عناصر عددها %2، في الأسطر %3؛ أبقِ واحدًا فقط</translation>
    </message>
    <message>
        <source>%1 is missing; %2 exists</source>
        <translation>%1 مفقود؛ والموجود %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 مفقود</translation>
    </message>
    <message>
        <source>%1 is not a sibling of %2</source>
        <translation>%1 ليس عنصرًا شقيقًا لـ %2</translation>
    </message>
    <message>
        <source>the new element does not match %1</source>
        <translation>العنصر الجديد لا يطابق %1</translation>
    </message>
    <message>
        <source>the path %1 must end with an element</source>
        <translation>يجب أن ينتهي المسار %1 بعنصر</translation>
    </message>
    <message>
        <source>an XML file does not support Java options</source>
        <translation>لا يدعم ملف XML خيارات Java</translation>
    </message>
    <message>
        <source>the new value contains a character that XML does not support</source>
        <translation>تحتوي القيمة الجديدة على حرف لا يدعمه XML</translation>
    </message>
    <message>
        <source>the new XML contains characters that the file&apos;s encoding does not support</source>
        <translation>يحتوي XML الجديد على أحرف لا يدعمها ترميز الملف</translation>
    </message>
    <message>
        <source>the element %1 contains text; elements cannot be added</source>
        <translation>يحتوي العنصر %1 على نص؛ لا يمكن إضافة عناصر إليه</translation>
    </message>
    <message>
        <source>the new XML contains a NUL byte</source>
        <translation>يحتوي XML الجديد على بايت NUL</translation>
    </message>
    <message>
        <source>the new XML %1</source>
        <translation>نص XML الجديد %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: %1</source>
        <translation>ليس XML سليم البنية: %1</translation>
    </message>
    <message>
        <source>is not well-formed XML: unknown entity. Write &amp; as &amp;amp;</source>
        <translation>ليس XML سليم البنية: كيان غير معروف. اكتب &amp; بالصيغة &amp;amp;</translation>
    </message>
    <message>
        <source>contains more than %1 levels of elements, which is not supported</source>
        <translation>يتجاوز عدد مستويات العناصر فيه %1، وهذا غير مدعوم</translation>
    </message>
    <message>
        <source>contains default attributes, which are not supported</source>
        <translation>يحتوي على سمات افتراضية، وهي غير مدعومة</translation>
    </message>
    <message>
        <source>the end of the path</source>
        <translation>نهاية المسار</translation>
    </message>
    <message>
        <source>an element name</source>
        <translation>اسم عنصر</translation>
    </message>
    <message>
        <source>a quoted value</source>
        <translation>قيمة بين علامتي اقتباس</translation>
    </message>
    <message>
        <source>a closing quote</source>
        <translation>علامة اقتباس ختامية</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>اسم</translation>
    </message>
    <message>
        <source>the path %1 is not valid: expected %2 at column %3</source>
        <translation>المسار %1 غير صالح: المتوقع %2 عند العمود %3</translation>
    </message>
    <message>
        <source>the element %1 contains elements; its text cannot be set</source>
        <translation>يحتوي العنصر %1 على عناصر؛ لا يمكن تعيين نصه</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name; use letters, digits and -</source>
        <translation>&quot;%1&quot; ليس اسم عقدة صالحًا؛ استخدم الأحرف والأرقام و -</translation>
    </message>
    <message>
        <source>duplicate node name &quot;%1&quot;; rename one</source>
        <translation>اسم العقدة &quot;%1&quot; مكرر؛ أعد تسمية إحداهما</translation>
    </message>
    <message>
        <source>cannot be created</source>
        <translation>يتعذر إنشاؤه</translation>
    </message>
    <message>
        <source>cannot be written to: %1; choose another folder</source>
        <translation>تتعذر الكتابة فيه: %1؛ اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>it cannot be created</source>
        <translation>يتعذر إنشاؤه</translation>
    </message>
    <message>
        <source>is not a folder; remove it, or choose another folder</source>
        <translation>ليس مجلدًا؛ أزله، أو اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>is not a file; remove it, or choose another folder</source>
        <translation>ليس ملفًا؛ أزله، أو اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>cannot be written: %1</source>
        <translation>تتعذر كتابته: %1</translation>
    </message>
    <message>
        <source>cannot be added to the zip: %1</source>
        <translation>تتعذر إضافته إلى ملف zip: %1</translation>
    </message>
    <message>
        <source>cannot be read</source>
        <translation>تتعذر قراءته</translation>
    </message>
    <message>
        <source>the URL parameters</source>
        <translation>معاملات URL</translation>
    </message>
    <message>
        <source>the driver class</source>
        <translation>فئة برنامج التشغيل</translation>
    </message>
    <message>
        <source>the use of Secure Vault</source>
        <translation>استخدام Secure Vault</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 لـ %2</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>على %1</translation>
    </message>
    <message>
        <source>on %1 others</source>
        <translation>على %1 من العقد الأخرى</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; %5</source>
        <translation>%1: قيمة %2 هي &quot;%3&quot;، لكنها &quot;%4&quot; %5</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there, or this value on all others</source>
        <translation>عيّن &quot;%1&quot; هناك، أو عيّن هذه القيمة على كل العقد الأخرى</translation>
    </message>
    <message>
        <source>A plan cannot contain the value &quot;%1&quot;</source>
        <translation>لا يمكن أن تحتوي الخطة على القيمة &quot;%1&quot;</translation>
    </message>
    <message>
        <source>The product does not accept it either, or replaces it at the start.</source>
        <translation>لا يقبلها المنتج أيضًا، أو يستبدلها عند التشغيل.</translation>
    </message>
    <message>
        <source>Correct it there, or enter it in the plan</source>
        <translation>صحّحها هناك، أو أدخلها في الخطة</translation>
    </message>
    <message>
        <source>%1 does not list %2 (%3) as a member</source>
        <translation>لا تدرج %1 العقدة %2 (%3) ضمن الأعضاء</translation>
    </message>
    <message>
        <source>It finds that node only through others.</source>
        <translation>لا تعثر على تلك العقدة إلا عبر عقد أخرى.</translation>
    </message>
    <message>
        <source>It lists no other node at all.</source>
        <translation>لا تدرج أي عقدة أخرى إطلاقًا.</translation>
    </message>
    <message>
        <source>Add the member</source>
        <translation>أضف العضو</translation>
    </message>
    <message>
        <source>%1 has the member %2, which was not imported</source>
        <translation>لدى %1 العضو %2، ولم يُستورد</translation>
    </message>
    <message>
        <source>Its installation folder is missing here, or the address is wrong.</source>
        <translation>مجلد تثبيته غير موجود هنا، أو العنوان خاطئ.</translation>
    </message>
    <message>
        <source>Import its installation folder too, or remove the member</source>
        <translation>استورد مجلد تثبيته أيضًا، أو أزل العضو</translation>
    </message>
    <message>
        <source>%1 lists itself, %2, as a member</source>
        <translation>تدرج %1 نفسها، %2، ضمن الأعضاء</translation>
    </message>
    <message>
        <source>It cannot find other nodes there.</source>
        <translation>لا يمكنها العثور على عقد أخرى هناك.</translation>
    </message>
    <message>
        <source>List the other nodes instead</source>
        <translation>أدرج العقد الأخرى بدلًا من ذلك</translation>
    </message>
    <message>
        <source>%1 and %2 both commit</source>
        <translation>تودع كل من %1 و%2</translation>
    </message>
    <message>
        <source>Two nodes that commit overwrite each other&apos;s artifacts.</source>
        <translation>إذا أودعت عقدتان، كتبت كل منهما فوق العناصر البرمجية للأخرى.</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on all but one</source>
        <translation>اضبط AutoCommit على false في كل العقد عدا واحدة</translation>
    </message>
    <message>
        <source>%1: %2 is an H2 file on that node only</source>
        <translation>%1: %2 ملف H2 على تلك العقدة وحدها</translation>
    </message>
    <message>
        <source>Other nodes cannot read it.</source>
        <translation>لا تستطيع العقد الأخرى قراءته.</translation>
    </message>
    <message>
        <source>%1: the URL of %2 still contains a placeholder from the guide</source>
        <translation>%1: لا يزال عنوان URL لـ %2 يحتوي على عنصر نائب من الدليل</translation>
    </message>
    <message>
        <source>%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE</source>
        <translation>%1: عنوان URL لـ %2 ليس بالصيغة jdbc:mysql://HOST:PORT/DATABASE</translation>
    </message>
    <message>
        <source>A plan needs this form.</source>
        <translation>تحتاج الخطة إلى هذه الصيغة.</translation>
    </message>
    <message>
        <source>Replace the placeholder</source>
        <translation>استبدل العنصر النائب</translation>
    </message>
    <message>
        <source>Correct it, or enter the database in the plan</source>
        <translation>صحّحه، أو أدخل قاعدة البيانات في الخطة</translation>
    </message>
    <message>
        <source>%1: a URL or user of %2 is in Secure Vault</source>
        <translation>%1: عنوان URL أو مستخدم لـ %2 محفوظ في Secure Vault</translation>
    </message>
    <message>
        <source>The file contains only its alias.</source>
        <translation>لا يحتوي الملف إلا على اسمه المستعار.</translation>
    </message>
    <message>
        <source>Enter it in the plan</source>
        <translation>أدخله في الخطة</translation>
    </message>
    <message>
        <source>%1: the URL of %2 contains a password</source>
        <translation>%1: يحتوي عنوان URL لـ %2 على كلمة مرور</translation>
    </message>
    <message>
        <source>The plan does not contain it.</source>
        <translation>لا تحتوي الخطة عليها.</translation>
    </message>
    <message>
        <source>Remove it from the URL. It has its own element</source>
        <translation>أزلها من عنوان URL، فلها عنصر خاص بها</translation>
    </message>
    <message>
        <source>%1: %2 uses the datasource &quot;%3&quot;, which is missing</source>
        <translation>%1: يستخدم %2 مصدر البيانات &quot;%3&quot;، وهو مفقود</translation>
    </message>
    <message>
        <source>It may be in a comment, or have another name.</source>
        <translation>قد يكون داخل تعليق، أو له اسم آخر.</translation>
    </message>
    <message>
        <source>Enter an existing datasource</source>
        <translation>أدخل مصدر بيانات موجودًا</translation>
    </message>
    <message>
        <source>%1: %2 has no datasource</source>
        <translation>%1: لا يوجد مصدر بيانات لـ %2</translation>
    </message>
    <message>
        <source>The element is missing or misspelled.</source>
        <translation>العنصر مفقود أو فيه خطأ إملائي.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its own database</source>
        <translation>تحتفظ %1 بـ %2 في قاعدة بياناتها الخاصة</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what this node&apos;s registry uses.</source>
        <translation>&quot;%1&quot; هو ما يستخدمه سجل موارد هذه العقدة.</translation>
    </message>
    <message>
        <source>Enter the datasource that all nodes share</source>
        <translation>أدخل مصدر البيانات الذي تتشاركه كل العقد</translation>
    </message>
    <message>
        <source>%1: no store uses the datasource %2</source>
        <translation>%1: لا يستخدم أي مخزن مصدر البيانات %2</translation>
    </message>
    <message>
        <source>The events do not go to HBase.</source>
        <translation>لا تذهب الأحداث إلى HBase.</translation>
    </message>
    <message>
        <source>Enter it in analytics-config.xml, or remove it</source>
        <translation>أدخله في analytics-config.xml، أو أزله</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, but is not a receiver</source>
        <translation>تعمل %1 في وضع HA، لكنها ليست مستقبِلًا</translation>
    </message>
    <message>
        <source>It may become active instead of a receiver.</source>
        <translation>قد تصبح هي النشطة بدلًا من أحد المستقبِلات.</translation>
    </message>
    <message>
        <source>Turn off HA mode there</source>
        <translation>عطّل وضع HA هناك</translation>
    </message>
    <message>
        <source>%1 runs in HA mode, like two other receivers</source>
        <translation>تعمل %1 في وضع HA، مثل مستقبِلين آخرين</translation>
    </message>
    <message>
        <source>It publishes each event again.</source>
        <translation>فهي تنشر كل حدث مرة أخرى.</translation>
    </message>
    <message>
        <source>%1 is a receiver without HA mode</source>
        <translation>%1 مستقبِل دون وضع HA</translation>
    </message>
    <message>
        <source>No mode is enabled, so each receiver publishes every event.</source>
        <translation>لا يوجد وضع مفعَّل، لذا ينشر كل مستقبِل كل حدث.</translation>
    </message>
    <message>
        <source>The mode &quot;%1&quot; is enabled first, so each receiver publishes every event.</source>
        <translation>الوضع &quot;%1&quot; هو المفعَّل أولًا، لذا ينشر كل مستقبِل كل حدث.</translation>
    </message>
    <message>
        <source>Enable the mode HA, and disable the modes before it</source>
        <translation>فعّل الوضع HA، وعطّل الأوضاع التي قبله</translation>
    </message>
    <message>
        <source>%1 has no %2</source>
        <translation>لا يوجد %2 في %1</translation>
    </message>
    <message>
        <source>Every pack of %1 contains it.</source>
        <translation>تحتوي عليه كل حزم %1.</translation>
    </message>
    <message>
        <source>Copy it from the pack</source>
        <translation>انسخه من الحزمة</translation>
    </message>
    <message>
        <source>%1: %2 exists twice</source>
        <translation>%1: يوجد %2 مرتين</translation>
    </message>
    <message>
        <source>The product uses line %1.</source>
        <translation>يستخدم المنتج السطر %1.</translation>
    </message>
    <message>
        <source>Remove the other one</source>
        <translation>أزل الآخر</translation>
    </message>
    <message>
        <source>%1 defines the datasource %2 twice</source>
        <translation>تعرّف %1 مصدر البيانات %2 مرتين</translation>
    </message>
    <message>
        <source>The first is in %1, line %2. The server then loads no further datasource.</source>
        <translation>الأول في %1، السطر %2. عندئذ لا يحمّل الخادم أي مصدر بيانات بعده.</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>أزل أحدهما</translation>
    </message>
    <message>
        <source>%1: %2 is not separated from its value</source>
        <translation>%1: لا فاصل بين %2 وقيمته</translation>
    </message>
    <message>
        <source>The server ignores the line.</source>
        <translation>يتجاهل الخادم هذا السطر.</translation>
    </message>
    <message>
        <source>Add a space after %1</source>
        <translation>أضف مسافة بعد %1</translation>
    </message>
    <message>
        <source>The roles of %1 are only in its start command. DAS Setup assumes %2</source>
        <translation>أدوار %1 مذكورة في أمر تشغيلها فقط. يفترض DAS Setup أنها %2</translation>
    </message>
    <message>
        <source>A node that starts without options has all roles.</source>
        <translation>العقدة التي تُشغَّل دون خيارات لها كل الأدوار.</translation>
    </message>
    <message>
        <source>Correct the roles in the plan</source>
        <translation>صحّح الأدوار في الخطة</translation>
    </message>
    <message>
        <source>%1 is an original %2</source>
        <translation>%1 نسخة أصلية من %2</translation>
    </message>
    <message>
        <source>It is not configured for a cluster.</source>
        <translation>ليست مكوَّنة للعمل في عنقود.</translation>
    </message>
    <message>
        <source>Configure it, or do not import it</source>
        <translation>كوّنها، أو لا تستوردها</translation>
    </message>
    <message>
        <source>its own registry</source>
        <translation>سجل مواردها</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>مخزن المستخدمين</translation>
    </message>
    <message>
        <source>the mounted registry</source>
        <translation>سجل الموارد المركَّب</translation>
    </message>
    <message>
        <source>the metrics</source>
        <translation>المقاييس</translation>
    </message>
    <message>
        <source>the processed data</source>
        <translation>البيانات المعالَجة</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node</source>
        <translation>ليس مجلدًا؛ اختر مجلد تثبيت إحدى العقد</translation>
    </message>
    <message>
        <source>is %1, but the folders before it are %2. A cluster has one product</source>
        <translation>هو %1، لكن المجلدات التي قبله %2. للعنقود منتج واحد</translation>
    </message>
    <message>
        <source>is a duplicate</source>
        <translation>مكرر</translation>
    </message>
    <message>
        <source>%1 does not mount %2</source>
        <translation>لا تركّب %1 المسار %2</translation>
    </message>
    <message>
        <source>It does not share that part of the registry.</source>
        <translation>فهي لا تشارك ذلك الجزء من سجل الموارد.</translation>
    </message>
    <message>
        <source>%1: the mount of %2 has no database</source>
        <translation>%1: ليس لنقطة تركيب %2 قاعدة بيانات</translation>
    </message>
    <message>
        <source>Use the same name for both. Data in the local registry stays there</source>
        <translation>استخدم الاسم نفسه لكليهما. تبقى بيانات سجل الموارد المحلي في مكانها</translation>
    </message>
    <message>
        <source>The remoteInstance &quot;%1&quot; with a dbConfig is missing.</source>
        <translation>العنصر remoteInstance &quot;%1&quot; المزوّد بـ dbConfig مفقود.</translation>
    </message>
    <message>
        <source>The dbConfig &quot;%1&quot; with a dataSource is missing.</source>
        <translation>العنصر dbConfig &quot;%1&quot; المزوّد بـ dataSource مفقود.</translation>
    </message>
    <message>
        <source>%1: the cacheId is not the user and URL of %2</source>
        <translation>%1: لا يطابق cacheId مستخدم %2 وعنوان URL الخاص به</translation>
    </message>
    <message>
        <source>It has no effect together with a dbConfig.</source>
        <translation>لا أثر له مع وجود dbConfig.</translation>
    </message>
    <message>
        <source>bin/version.txt is missing: choose the zip from WSO2, or the folder that contains bin</source>
        <translation>الملف bin/version.txt مفقود: اختر ملف zip من WSO2، أو المجلد الذي يحتوي على bin</translation>
    </message>
    <message>
        <source>%1, the successor of Data Analytics Server, is not supported</source>
        <translation>%1، الذي خلف Data Analytics Server، غير مدعوم</translation>
    </message>
    <message>
        <source>this version of %1 is not supported</source>
        <translation>هذا الإصدار من %1 غير مدعوم</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 غير مدعوم</translation>
    </message>
    <message>
        <source>this pack of %1 does not contain the analytics server: %2 is missing</source>
        <translation>لا تحتوي حزمة %1 هذه على خادم التحليلات: %2 مفقود</translation>
    </message>
    <message>
        <source>choose the top folder of the pack: this is only %2 of %1</source>
        <translation>اختر المجلد الأعلى للحزمة: هذا ليس إلا %2 من %1</translation>
    </message>
    <message>
        <source>this pack of %1 contains only the integrator: %2 is missing</source>
        <translation>لا تحتوي حزمة %1 هذه إلا على خادم التكامل: %2 مفقود</translation>
    </message>
    <message>
        <source>is missing: choose the folder that contains bin</source>
        <translation>مفقود: اختر المجلد الذي يحتوي على bin</translation>
    </message>
    <message>
        <source>%1. Supported are: %2.</source>
        <translation>%1. المدعوم: %2.</translation>
    </message>
    <message>
        <source>is outside the product pack</source>
        <translation>يقع خارج حزمة المنتج</translation>
    </message>
    <message>
        <source>is a symbolic link to outside the product pack; replace it with the file</source>
        <translation>رابط رمزي إلى خارج حزمة المنتج؛ ضع الملف مكانه</translation>
    </message>
    <message>
        <source>is not a regular file; download the product pack again</source>
        <translation>ليس ملفًا عاديًا؛ نزّل حزمة المنتج مرة أخرى</translation>
    </message>
    <message>
        <source>is too long (%1 bytes); the limit is %2</source>
        <translation>طويل جدًا (%1 بايت)؛ الحد الأقصى %2</translation>
    </message>
    <message>
        <source>sample pack</source>
        <translation>حزمة نموذجية</translation>
    </message>
    <message>
        <source>choose a product pack: the zip from WSO2, or its unpacked folder</source>
        <translation>اختر حزمة منتج: ملف zip من WSO2، أو مجلده بعد فك الضغط</translation>
    </message>
    <message>
        <source>does not exist: choose the zip from WSO2, or its unpacked folder</source>
        <translation>غير موجود: اختر ملف zip من WSO2، أو مجلده بعد فك الضغط</translation>
    </message>
    <message>
        <source>is a pipe or a device: choose the zip from WSO2, or its unpacked folder</source>
        <translation>أنبوب أو جهاز: اختر ملف zip من WSO2، أو مجلده بعد فك الضغط</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>تتعذر قراءته: %1</translation>
    </message>
    <message>
        <source>is damaged; download the pack again</source>
        <translation>تالف؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is both a file and a folder; download the pack again</source>
        <translation>&quot;%1&quot; ملف ومجلد في آن واحد؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is outside the zip&apos;s folder; download the pack again</source>
        <translation>يقع &quot;%1&quot; خارج مجلد ملف zip؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>duplicate entry &quot;%1&quot;; download the pack again</source>
        <translation>الإدخال &quot;%1&quot; مكرر؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>cannot be opened as a zip: %1; choose the zip from WSO2, or its unpacked folder</source>
        <translation>يتعذر فتحه كملف zip: %1؛ اختر ملف zip من WSO2، أو مجلده بعد فك الضغط</translation>
    </message>
    <message>
        <source>is encrypted; download the pack again</source>
        <translation>مشفر؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>cannot be read: %1; download the pack again</source>
        <translation>تتعذر قراءته: %1؛ نزّل الحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>Number too big</source>
        <translation>الرقم كبير جدًا</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>التداخل عميق جدًا</translation>
    </message>
    <message>
        <source>is longer than %1 MB, the maximum for a plan</source>
        <translation>يتجاوز %1 ميغابايت، وهو الحد الأقصى للخطة</translation>
    </message>
    <message>
        <source>not valid JSON: %1</source>
        <translation>ليس JSON صالحًا: %1</translation>
    </message>
    <message>
        <source>it contains a NUL byte</source>
        <translation>يحتوي على بايت NUL</translation>
    </message>
    <message>
        <source>must be text in quotes</source>
        <translation>يجب أن يكون نصًا بين علامتي اقتباس</translation>
    </message>
    <message>
        <source>must be a whole number</source>
        <translation>يجب أن يكون عددًا صحيحًا</translation>
    </message>
    <message>
        <source>is out of range</source>
        <translation>خارج المدى المسموح به</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>يجب أن يكون true أو false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not valid; use %2</source>
        <translation>&quot;%1&quot; غير صالح؛ استخدم %2</translation>
    </message>
    <message>
        <source>must be a list [...]</source>
        <translation>يجب أن يكون قائمة [...]</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>مفقود</translation>
    </message>
    <message>
        <source>duplicate key</source>
        <translation>مفتاح مكرر</translation>
    </message>
    <message>
        <source>a cluster can have at most %1 nodes</source>
        <translation>الحد الأقصى لعدد عقد العنقود هو %1</translation>
    </message>
    <message>
        <source>The clocks of %1 and this computer agree</source>
        <translation>ساعة %1 متوافقة مع ساعة هذا الحاسوب</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 ahead of this computer&apos;s</source>
        <translation>ساعة %1 متقدمة بمقدار %2 على ساعة هذا الحاسوب</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 behind this computer&apos;s</source>
        <translation>ساعة %1 متأخرة بمقدار %2 عن ساعة هذا الحاسوب</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP)</source>
        <translation>زامن ساعات كل المضيفات (NTP)</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all hosts (NTP) before the first start. Otherwise HBase rejects region servers, and events get wrong times</source>
        <translation>زامن ساعات كل المضيفات (NTP) قبل أول تشغيل، وإلا رفض HBase خوادم المناطق، وحملت الأحداث أوقاتًا خاطئة</translation>
    </message>
    <message>
        <source>not a frame of Hadoop&apos;s RPC</source>
        <translation>ليس إطار RPC من Hadoop</translation>
    </message>
    <message>
        <source>not a response of Hadoop&apos;s RPC</source>
        <translation>ليست استجابة RPC من Hadoop</translation>
    </message>
    <message>
        <source>an incomplete response of Hadoop&apos;s RPC</source>
        <translation>استجابة RPC غير مكتملة من Hadoop</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 و%2 أخرى</translation>
    </message>
    <message>
        <source>HBase is older than 0.96, which DAS does not support</source>
        <translation>إصدار HBase أقدم من 0.96، ولا يدعمه DAS</translation>
    </message>
    <message>
        <source>DAS needs HBase 1.1.2 or later</source>
        <translation>يحتاج DAS إلى HBase 1.1.2 أو أحدث</translation>
    </message>
    <message>
        <source>HBase is too old</source>
        <translation>إصدار HBase قديم جدًا</translation>
    </message>
    <message>
        <source>HBase is registered in ZooKeeper at %1</source>
        <translation>HBase مسجل في ZooKeeper عند %1</translation>
    </message>
    <message>
        <source>The HBase version is unknown</source>
        <translation>إصدار HBase غير معروف</translation>
    </message>
    <message>
        <source>HBase %1</source>
        <translation>HBase %1</translation>
    </message>
    <message>
        <source>HBase uses host names that this computer cannot resolve: %1</source>
        <translation>يستخدم HBase أسماء مضيفات يتعذر على هذا الحاسوب حلّها: %1</translation>
    </message>
    <message>
        <source>The names do not resolve</source>
        <translation>يتعذر حل الأسماء</translation>
    </message>
    <message>
        <source>HBase has no active master</source>
        <translation>ليس لـ HBase خادم رئيسي نشط</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>استخدم %1</translation>
    </message>
    <message>
        <source>The active master is %1</source>
        <translation>الخادم الرئيسي النشط هو %1</translation>
    </message>
    <message>
        <source>HBase has no region server</source>
        <translation>ليس لـ HBase أي خادم مناطق</translation>
    </message>
    <message>
        <source>ZooKeeper does not know the HBase servers</source>
        <translation>خوادم HBase غير مسجلة في ZooKeeper</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>عقد znode</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>الإصدار</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>الأسماء</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>الخادم الرئيسي</translation>
    </message>
    <message>
        <source>Region servers</source>
        <translation>خوادم المناطق</translation>
    </message>
    <message>
        <source>HBase</source>
        <translation>HBase</translation>
    </message>
    <message>
        <source>Check the ZooKeeper logs</source>
        <translation>راجع سجلات ZooKeeper</translation>
    </message>
    <message>
        <source>%1 is missing in ZooKeeper: HBase has never started with it</source>
        <translation>%1 غير موجود في ZooKeeper: لم يسبق تشغيل HBase معه</translation>
    </message>
    <message>
        <source>Start HBase with this quorum, or enter the quorum that it uses</source>
        <translation>شغّل HBase بهذا النصاب، أو أدخل النصاب الذي يستخدمه</translation>
    </message>
    <message>
        <source>HBase uses %1 in ZooKeeper, but DAS expects %2</source>
        <translation>يستخدم HBase المسار %1 في ZooKeeper، لكن DAS يتوقع %2</translation>
    </message>
    <message>
        <source>%1 in ZooKeeper cannot be read: %2</source>
        <translation>تتعذر قراءة %1 في ZooKeeper: %2</translation>
    </message>
    <message>
        <source>No ZooKeeper server of the quorum opens a session: %1</source>
        <translation>لا يفتح أي خادم ZooKeeper في النصاب جلسة: %1</translation>
    </message>
    <message>
        <source>The NameNode does not respond</source>
        <translation>لا يستجيب NameNode</translation>
    </message>
    <message>
        <source>%1 is not a NameNode, but a web server</source>
        <translation>%1 ليس NameNode، بل خادم ويب</translation>
    </message>
    <message>
        <source>Enter the port of fs.defaultFS, usually 8020 or 9000, not the web port</source>
        <translation>أدخل منفذ fs.defaultFS، وهو عادةً 8020 أو 9000، وليس منفذ الويب</translation>
    </message>
    <message>
        <source>%1 requires Kerberos</source>
        <translation>يتطلب %1 استخدام Kerberos</translation>
    </message>
    <message>
        <source>%1 is a Hadoop server, but not a NameNode</source>
        <translation>%1 خادم Hadoop، لكنه ليس NameNode</translation>
    </message>
    <message>
        <source>Enter the host and port of fs.defaultFS in core-site.xml</source>
        <translation>أدخل المضيف والمنفذ من fs.defaultFS في core-site.xml</translation>
    </message>
    <message>
        <source>%1 is still starting</source>
        <translation>لا يزال %1 قيد البدء</translation>
    </message>
    <message>
        <source>Test again in a minute</source>
        <translation>أعد الاختبار بعد دقيقة</translation>
    </message>
    <message>
        <source>%1 refuses the connection: %2</source>
        <translation>يرفض %1 الاتصال: %2</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s log</source>
        <translation>راجع سجل NameNode</translation>
    </message>
    <message>
        <source>A NameNode. Only its superuser can see the version</source>
        <translation>خادم NameNode. لا يرى إصداره إلا مستخدمه الفائق</translation>
    </message>
    <message>
        <source>A NameNode of Hadoop %1</source>
        <translation>خادم NameNode من Hadoop %1</translation>
    </message>
    <message>
        <source>DAS needs Hadoop 2.6.0 or later</source>
        <translation>يحتاج DAS إلى Hadoop 2.6.0 أو أحدث</translation>
    </message>
    <message>
        <source>It is the active NameNode</source>
        <translation>هو NameNode النشط</translation>
    </message>
    <message>
        <source>The NameNode is in state %1 and does not serve files</source>
        <translation>NameNode في الحالة %1 ولا يقدّم الملفات</translation>
    </message>
    <message>
        <source>Only the active NameNode provides this</source>
        <translation>لا يوفر هذا إلا NameNode النشط</translation>
    </message>
    <message>
        <source>The NameNode does not provide this: %1</source>
        <translation>لا يوفر NameNode هذا: %1</translation>
    </message>
    <message>
        <source>The NameNode is in safe mode, which is read-only</source>
        <translation>NameNode في الوضع الآمن، وهو للقراءة فقط</translation>
    </message>
    <message>
        <source>Safe mode is off</source>
        <translation>الوضع الآمن معطّل</translation>
    </message>
    <message>
        <source>Start the nodes after it has left safe mode: hdfs dfsadmin -safemode wait</source>
        <translation>شغّل العقد بعد خروجه من الوضع الآمن: hdfs dfsadmin -safemode wait</translation>
    </message>
    <message>
        <source>%1 blocks are missing, %2 are corrupt</source>
        <translation>الكتل المفقودة: %1، والتالفة: %2</translation>
    </message>
    <message>
        <source>Start the missing DataNodes, then run hdfs fsck /</source>
        <translation>شغّل خوادم DataNode الناقصة، ثم نفّذ hdfs fsck /</translation>
    </message>
    <message>
        <source>Only %1 of %2 are free</source>
        <translation>المساحة الخالية %1 فقط من %2</translation>
    </message>
    <message>
        <source>Add space to the DataNodes</source>
        <translation>أضف مساحة إلى خوادم DataNode</translation>
    </message>
    <message>
        <source>No DataNode has joined, so HDFS has no space</source>
        <translation>لم ينضم أي DataNode، لذا لا مساحة في HDFS</translation>
    </message>
    <message>
        <source>Start the DataNodes, and check their logs</source>
        <translation>شغّل خوادم DataNode، وراجع سجلاتها</translation>
    </message>
    <message>
        <source>%1 of %2 are free</source>
        <translation>المساحة الخالية %1 من %2</translation>
    </message>
    <message>
        <source>The NameNode responds with an error: %1</source>
        <translation>يستجيب NameNode بخطأ: %1</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>الخادم</translation>
    </message>
    <message>
        <source>State</source>
        <translation>الحالة</translation>
    </message>
    <message>
        <source>Safe mode</source>
        <translation>الوضع الآمن</translation>
    </message>
    <message>
        <source>Capacity</source>
        <translation>السعة</translation>
    </message>
    <message>
        <source>HDFS</source>
        <translation>HDFS</translation>
    </message>
    <message>
        <source>Check the port. ZooKeeper&apos;s clientPort is usually 2181</source>
        <translation>تحقق من المنفذ. قيمة clientPort في ZooKeeper هي عادةً 2181</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 has no quorum, or is still starting</source>
        <translation>لم يكتمل نصاب خادم ZooKeeper %1، أو لا يزال قيد البدء</translation>
    </message>
    <message>
        <source>Start the other ZooKeeper servers, and check the server lines in zoo.cfg</source>
        <translation>شغّل خوادم ZooKeeper الأخرى، وتحقق من أسطر server في zoo.cfg</translation>
    </message>
    <message>
        <source>not a response of ZooKeeper</source>
        <translation>ليست استجابة من ZooKeeper</translation>
    </message>
    <message>
        <source>it does not respond to srvr</source>
        <translation>لا يستجيب للأمر srvr</translation>
    </message>
    <message>
        <source>%1 is not a ZooKeeper server: %2</source>
        <translation>%1 ليس خادم ZooKeeper: %2</translation>
    </message>
    <message>
        <source>It is the only server of the quorum</source>
        <translation>هو الخادم الوحيد في النصاب</translation>
    </message>
    <message>
        <source>The quorum needs %1 of its %2 servers</source>
        <translation>يحتاج النصاب إلى %1 من خوادمه البالغ عددها %2</translation>
    </message>
    <message>
        <source>A ZooKeeper server</source>
        <translation>خادم ZooKeeper</translation>
    </message>
    <message>
        <source>The server does not respond</source>
        <translation>لا يستجيب الخادم</translation>
    </message>
    <message>
        <source>Check the log of that server</source>
        <translation>راجع سجل ذلك الخادم</translation>
    </message>
    <message>
        <source>No session</source>
        <translation>لا جلسة</translation>
    </message>
    <message>
        <source>Opens a session</source>
        <translation>يفتح جلسة</translation>
    </message>
    <message>
        <source>It does not respond to the command srvr</source>
        <translation>لا يستجيب للأمر srvr</translation>
    </message>
    <message>
        <source>It runs standalone, without the %1 other servers</source>
        <translation>يعمل مستقلًا، دون الخوادم الأخرى (%1)</translation>
    </message>
    <message>
        <source>Add a server line for every server to each zoo.cfg, or enter only this server in the plan</source>
        <translation>أضف سطر server لكل خادم إلى كل ملف zoo.cfg، أو أدخل هذا الخادم وحده في الخطة</translation>
    </message>
    <message>
        <source>ZooKeeper %1, %2</source>
        <translation>ZooKeeper %1، %2</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>الجلسة</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>الدور</translation>
    </message>
    <message>
        <source>ZooKeeper</source>
        <translation>ZooKeeper</translation>
    </message>
    <message>
        <source>the name server did not respond for %1 within %2</source>
        <translation>لم يستجب خادم الأسماء بشأن %1 خلال %2</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>متوقفة</translation>
    </message>
    <message>
        <source>All %1 ports of %2 are free</source>
        <translation>كل منافذ %2 (%1) متاحة</translation>
    </message>
    <message>
        <source>%1 is already running (process %2) and uses %3</source>
        <translation>%1 تعمل بالفعل (العملية %2) وتستخدم %3</translation>
    </message>
    <message>
        <source>Stop it before its files are replaced</source>
        <translation>أوقفها قبل استبدال ملفاتها</translation>
    </message>
    <message>
        <source>Another program on this computer uses ports of %1: %2</source>
        <translation>يستخدم برنامج آخر على هذا الحاسوب منافذ %1: %2</translation>
    </message>
    <message>
        <source>Find it with “ss -ltnp” and stop it, or use another port or port offset for %1</source>
        <translation>اعثر عليه باستخدام &quot;ss -ltnp&quot; وأوقفه، أو استخدم منفذًا آخر أو إزاحة منافذ أخرى لـ %1</translation>
    </message>
    <message>
        <source>Free ports</source>
        <translation>المنافذ المتاحة</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>المضيفات</translation>
    </message>
    <message>
        <source>Created before that: %1</source>
        <translation>أُنشئ قبل ذلك: %1</translation>
    </message>
    <message>
        <source>The URL parameters require encryption, which the server does not support</source>
        <translation>تتطلب معاملات URL التشفير، والخادم لا يدعمه</translation>
    </message>
    <message>
        <source>%1 does not contain the class %2</source>
        <translation>لا يحتوي %1 على الفئة %2</translation>
    </message>
    <message>
        <source>%1 is too old for %2</source>
        <translation>%1 أقدم من أن يعمل مع %2</translation>
    </message>
    <message>
        <source>Access denied for %1 on %2: wrong user or password</source>
        <translation>رُفض وصول %1 على %2: المستخدم أو كلمة المرور خاطئان</translation>
    </message>
    <message>
        <source>Check both, and whether this user can connect from this computer. Response: %3</source>
        <translation>تحقق من كليهما، ومما إذا كان هذا المستخدم يستطيع الاتصال من هذا الحاسوب. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%1 cannot sign in to %2 with a password</source>
        <translation>لا يستطيع %1 تسجيل الدخول إلى %2 بكلمة مرور</translation>
    </message>
    <message>
        <source>This user exists only for local sign-in. Create a user with a password for the cluster</source>
        <translation>هذا المستخدم مخصص لتسجيل الدخول المحلي فقط. أنشئ للعنقود مستخدمًا بكلمة مرور</translation>
    </message>
    <message>
        <source>%2 does not allow connections from this computer</source>
        <translation>لا يسمح %2 بالاتصالات من هذا الحاسوب</translation>
    </message>
    <message>
        <source>Create the user for the addresses of all nodes and of this computer: CREATE USER &apos;name&apos;@&apos;address&apos;. Response: %3</source>
        <translation>أنشئ المستخدم لعناوين كل العقد وعنوان هذا الحاسوب: CREATE USER &apos;name&apos;@&apos;address&apos;. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%2 blocks this computer after too many connection errors</source>
        <translation>يحظر %2 هذا الحاسوب بعد أخطاء اتصال كثيرة</translation>
    </message>
    <message>
        <source>Run FLUSH HOSTS on the server, and increase max_connect_errors</source>
        <translation>نفّذ FLUSH HOSTS على الخادم، وارفع max_connect_errors</translation>
    </message>
    <message>
        <source>%2 has too many connections</source>
        <translation>عدد الاتصالات على %2 كبير جدًا</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user. Response: %3</source>
        <translation>ارفع max_connections، أو حدّ المستخدم. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%1 does not have the privileges on %2: %3</source>
        <translation>لا يملك %1 الامتيازات على %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to run GRANT ALL PRIVILEGES ON database.* TO the user</source>
        <translation>اطلب من أحد المسؤولين تنفيذ GRANT ALL PRIVILEGES ON database.* TO لهذا المستخدم</translation>
    </message>
    <message>
        <source>The password of %1 has an old format that is no longer supported</source>
        <translation>كلمة مرور %1 بتنسيق قديم لم يعد مدعومًا</translation>
    </message>
    <message>
        <source>Set the password again with old_passwords=0</source>
        <translation>أعد تعيين كلمة المرور مع old_passwords=0</translation>
    </message>
    <message>
        <source>The password of %1 has expired</source>
        <translation>انتهت صلاحية كلمة مرور %1</translation>
    </message>
    <message>
        <source>Set a new password with ALTER USER, without expiry</source>
        <translation>عيّن كلمة مرور جديدة باستخدام ALTER USER، دون انتهاء صلاحية</translation>
    </message>
    <message>
        <source>The user %1 is locked</source>
        <translation>المستخدم %1 مقفل</translation>
    </message>
    <message>
        <source>Unlock it with ALTER USER ... ACCOUNT UNLOCK. Response: %3</source>
        <translation>افتح قفله باستخدام ALTER USER ... ACCOUNT UNLOCK. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%2 accepts only encrypted connections</source>
        <translation>لا يقبل %2 إلا الاتصالات المشفرة</translation>
    </message>
    <message>
        <source>%1 uses a sign-in method that is not available here: %3</source>
        <translation>يستخدم %1 طريقة تسجيل دخول غير متاحة هنا: %3</translation>
    </message>
    <message>
        <source>%2 requires a sign-in method for %1 that is not secure, or not supported here</source>
        <translation>يتطلب %2 للمستخدم %1 طريقة تسجيل دخول غير آمنة، أو غير مدعومة هنا</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password</source>
        <translation>اضبط طريقة المستخدم على mysql_native_password أو caching_sha2_password</translation>
    </message>
    <message>
        <source>The sign-in of %1 was interrupted: %3</source>
        <translation>انقطع تسجيل دخول %1: %3</translation>
    </message>
    <message>
        <source>caching_sha2_password requires TLS, or an RSA key on the server and allowPublicKeyRetrieval=true in the JDBC URL. Or use mysql_native_password for this user</source>
        <translation>تتطلب caching_sha2_password استخدام TLS، أو مفتاح RSA على الخادم مع allowPublicKeyRetrieval=true في عنوان JDBC URL. أو استخدم mysql_native_password لهذا المستخدم</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %2: %3</source>
        <translation>يتعذر إنشاء اتصال مشفر مع %2: %3</translation>
    </message>
    <message>
        <source>%2 is currently not connected to its Galera cluster: %3</source>
        <translation>%2 غير متصل حاليًا بعنقود Galera الخاص به: %3</translation>
    </message>
    <message>
        <source>Reconnect it, or enter another server of that cluster</source>
        <translation>أعد توصيله، أو أدخل خادمًا آخر من ذلك العنقود</translation>
    </message>
    <message>
        <source>%2 is shutting down</source>
        <translation>يجري إيقاف تشغيل %2</translation>
    </message>
    <message>
        <source>Start it, then test again</source>
        <translation>شغّله، ثم أعد الاختبار</translation>
    </message>
    <message>
        <source>%2 is read-only: %3</source>
        <translation>%2 للقراءة فقط: %3</translation>
    </message>
    <message>
        <source>Enter the primary server, not a replica, or turn off read_only</source>
        <translation>أدخل الخادم الأساسي لا نسخة متماثلة، أو عطّل read_only</translation>
    </message>
    <message>
        <source>%2 does not accept the name: %3</source>
        <translation>لا يقبل %2 الاسم: %3</translation>
    </message>
    <message>
        <source>Use at most 64 letters, digits and underscores</source>
        <translation>استخدم ما لا يزيد على 64 من الأحرف والأرقام والشرطات السفلية</translation>
    </message>
    <message>
        <source>%2 sends an invalid MySQL response: %3</source>
        <translation>يرسل %2 استجابة MySQL غير صالحة: %3</translation>
    </message>
    <message>
        <source>Check the port, and proxies or firewalls on the way</source>
        <translation>تحقق من المنفذ، ومن الخوادم الوكيلة أو جدران الحماية في الطريق</translation>
    </message>
    <message>
        <source>%2 closed the connection</source>
        <translation>أغلق %2 الاتصال</translation>
    </message>
    <message>
        <source>Check the error log of the server. Response: %3</source>
        <translation>راجع سجل أخطاء الخادم. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%1 needs a password on %2</source>
        <translation>يحتاج %1 إلى كلمة مرور على %2</translation>
    </message>
    <message>
        <source>Enter the password</source>
        <translation>أدخل كلمة المرور</translation>
    </message>
    <message>
        <source>Response of %2: %3</source>
        <translation>استجابة %2: %3</translation>
    </message>
    <message>
        <source>Look up error %1 in the server&apos;s manual</source>
        <translation>ابحث عن الخطأ %1 في دليل الخادم</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>التشفير</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>تسجيل الدخول</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>قواعد البيانات</translation>
    </message>
    <message>
        <source>Privileges</source>
        <translation>الامتيازات</translation>
    </message>
    <message>
        <source>Character sets</source>
        <translation>مجموعات الأحرف</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>الإعدادات</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>الاتصالات</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>برنامج التشغيل</translation>
    </message>
    <message>
        <source>%1 responds: %2</source>
        <translation>يستجيب %1: %2</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or add useSSL=false to the JDBC URL</source>
        <translation>فعّل TLS على الخادم، أو أضف useSSL=false إلى عنوان JDBC URL</translation>
    </message>
    <message>
        <source>The connection is not encrypted: the server does not support it</source>
        <translation>الاتصال غير مشفر: الخادم لا يدعم التشفير</translation>
    </message>
    <message>
        <source>The connection is not encrypted</source>
        <translation>الاتصال غير مشفر</translation>
    </message>
    <message>
        <source>The connection ended before this check</source>
        <translation>انتهى الاتصال قبل هذا الفحص</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption, which the server supports</source>
        <translation>تعطّل معاملات URL التشفير، مع أن الخادم يدعمه</translation>
    </message>
    <message>
        <source>Encrypted with %1; the certificate is not checked</source>
        <translation>مشفر باستخدام %1؛ دون التحقق من الشهادة</translation>
    </message>
    <message>
        <source>%1 can sign in only over an encrypted connection</source>
        <translation>لا يستطيع %1 تسجيل الدخول إلا عبر اتصال مشفر</translation>
    </message>
    <message>
        <source>Requires the sign-in</source>
        <translation>يتطلب تسجيل الدخول</translation>
    </message>
    <message>
        <source>Requires the encryption</source>
        <translation>يتطلب التشفير</translation>
    </message>
    <message>
        <source>Requires the databases</source>
        <translation>يتطلب قواعد البيانات</translation>
    </message>
    <message>
        <source>Requires the server</source>
        <translation>يتطلب الخادم</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 و%2</translation>
    </message>
    <message>
        <source>The server has %1. Names are case-sensitive. </source>
        <translation>يوجد على الخادم %1. الأسماء حساسة لحالة الأحرف. </translation>
    </message>
    <message>
        <source>%1 are the same database on this server</source>
        <translation>الأسماء %1 تشير إلى قاعدة البيانات نفسها على هذا الخادم</translation>
    </message>
    <message>
        <source>Names are not case-sensitive there (lower_case_table_names is %1). Use different names</source>
        <translation>الأسماء هناك غير حساسة لحالة الأحرف (قيمة lower_case_table_names هي %1). استخدم أسماء مختلفة</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, or not visible to %3, who cannot create them: %4</source>
        <translation>%1 من %2 من قواعد البيانات مفقودة، أو غير مرئية للمستخدم %3 الذي لا يستطيع إنشاءها: %4</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing: %3</source>
        <translation>%1 من %2 من قواعد البيانات مفقودة: %3</translation>
    </message>
    <message>
        <source>%1 has all privileges on every database</source>
        <translation>يملك %1 كل الامتيازات على كل قواعد البيانات</translation>
    </message>
    <message>
        <source>%1 needs the privileges %2 on %3</source>
        <translation>يحتاج %1 إلى الامتيازات %2 على %3</translation>
    </message>
    <message>
        <source>For each of them: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>لكل منها: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in my.cnf</source>
        <translation>اضبط max_connections على %1 في my.cnf</translation>
    </message>
    <message>
        <source>Increase MAX_USER_CONNECTIONS of the user to %1</source>
        <translation>ارفع MAX_USER_CONNECTIONS للمستخدم إلى %1</translation>
    </message>
    <message>
        <source>%1 is %2, but the script of this version expects latin1</source>
        <translation>تستخدم %1 مجموعة الأحرف %2، لكن البرنامج النصي لهذا الإصدار يتوقع latin1</translation>
    </message>
    <message>
        <source>MyISAM is disabled on the server, but the stores use it</source>
        <translation>MyISAM معطّل على الخادم، لكن المخازن تستخدمه</translation>
    </message>
    <message>
        <source>The server is read-only</source>
        <translation>الخادم للقراءة فقط</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 ahead of this computer&apos;s</source>
        <translation>ساعة الخادم متقدمة بمقدار %1 على ساعة هذا الحاسوب</translation>
    </message>
    <message>
        <source>The server&apos;s clock is %1 behind this computer&apos;s</source>
        <translation>ساعة الخادم متأخرة بمقدار %1 عن ساعة هذا الحاسوب</translation>
    </message>
    <message>
        <source>sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067</source>
        <translation>يحتوي sql_mode على NO_ZERO_DATE، لذا يفشل dbscripts/mysql.sql و -Dsetup بالخطأ 1067</translation>
    </message>
    <message>
        <source>The character sets are correct</source>
        <translation>مجموعات الأحرف صحيحة</translation>
    </message>
    <message>
        <source>%1 or -Dsetup creates the tables</source>
        <translation>ينشئ %1 أو -Dsetup الجداول</translation>
    </message>
    <message>
        <source>%1 is not a MySQL server: %2</source>
        <translation>%1 ليس خادم MySQL: %2</translation>
    </message>
    <message>
        <source>Check the port; MySQL&apos;s is 3306 by default</source>
        <translation>تحقق من المنفذ؛ منفذ MySQL الافتراضي هو 3306</translation>
    </message>
    <message>
        <source>%1 is too slow: not finished within %2</source>
        <translation>%1 بطيء جدًا: لم ينتهِ خلال %2</translation>
    </message>
    <message>
        <source>Check the load of the server, or allow more time for the test</source>
        <translation>تحقق من الحمل على الخادم، أو امنح الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 ث</translation>
    </message>
    <message>
        <source>Not tested</source>
        <translation>لم يُختبر</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>يرفض %1 الاتصال</translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>لم يستجب %1 خلال %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached: %2</source>
        <translation>يتعذر الوصول إلى %1: %2</translation>
    </message>
    <message>
        <source>%1 accepts the connection, but does not respond within %2</source>
        <translation>يقبل %1 الاتصال، لكنه لا يستجيب خلال %2</translation>
    </message>
    <message>
        <source>%1 closes the connection before the %2 handshake</source>
        <translation>يغلق %1 الاتصال قبل مصافحة %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Check the port, and whether the server is running and listens on that address</source>
        <translation>تحقق من المنفذ، ومما إذا كان الخادم يعمل ويستمع على ذلك العنوان</translation>
    </message>
    <message>
        <source>Check the address %1, the firewall, and whether the host is running</source>
        <translation>تحقق من العنوان %1 ومن جدار الحماية، ومما إذا كان المضيف يعمل</translation>
    </message>
    <message>
        <source>Check the port and the load of the server, or allow more time for the test</source>
        <translation>تحقق من المنفذ ومن الحمل على الخادم، أو امنح الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>Check the port, and whether the server allows connections from this computer</source>
        <translation>تحقق من المنفذ، ومما إذا كان الخادم يسمح بالاتصالات من هذا الحاسوب</translation>
    </message>
    <message>
        <source>Check host and port</source>
        <translation>تحقق من المضيف والمنفذ</translation>
    </message>
    <message>
        <source>it responds with %1</source>
        <translation>يستجيب بـ %1</translation>
    </message>
    <message>
        <source>response: “%1”</source>
        <translation>الاستجابة: &quot;%1&quot;</translation>
    </message>
    <message>
        <source>it uses another protocol</source>
        <translation>يستخدم بروتوكولًا آخر</translation>
    </message>
    <message>
        <source>this computer does not trust its issuer</source>
        <translation>لا يثق هذا الحاسوب بجهة إصدارها</translation>
    </message>
    <message>
        <source>it was issued for another host name</source>
        <translation>صدرت لاسم مضيف آخر</translation>
    </message>
    <message>
        <source>it has expired</source>
        <translation>انتهت صلاحيتها</translation>
    </message>
    <message>
        <source>it is not valid yet</source>
        <translation>لم تبدأ صلاحيتها بعد</translation>
    </message>
    <message>
        <source>it cannot be verified</source>
        <translation>يتعذر التحقق منها</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the https port</source>
        <translation>استخدم http:// لهذا المنفذ، أو أدخل منفذ https</translation>
    </message>
    <message>
        <source>Use http:// for this port, or enter the port of svnserve, usually 3690</source>
        <translation>استخدم http:// لهذا المنفذ، أو أدخل منفذ svnserve، وهو عادةً 3690</translation>
    </message>
    <message>
        <source>Use svn:// for this port</source>
        <translation>استخدم svn:// لهذا المنفذ</translation>
    </message>
    <message>
        <source>Check scheme and port. svnserve usually has port 3690, web servers 80 or 443</source>
        <translation>تحقق من البروتوكول والمنفذ. منفذ svnserve عادةً 3690، ومنفذ خوادم الويب 80 أو 443</translation>
    </message>
    <message>
        <source>%1 does not use %2: %3</source>
        <translation>لا يستخدم %1 البروتوكول %2: %3</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>المستودع</translation>
    </message>
    <message>
        <source>Reading</source>
        <translation>القراءة</translation>
    </message>
    <message>
        <source>Committing</source>
        <translation>الإيداع</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>الشهادة</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>الساعة</translation>
    </message>
    <message>
        <source>Not tested: the time was up</source>
        <translation>لم يُختبر: انتهت المهلة</translation>
    </message>
    <message>
        <source>Not tested: no Subversion server responded</source>
        <translation>لم يُختبر: لم يستجب أي خادم Subversion</translation>
    </message>
    <message>
        <source>%1 responds</source>
        <translation>يستجيب %1</translation>
    </message>
    <message>
        <source>Not tested: the server is not trusted</source>
        <translation>لم يُختبر: الخادم غير موثوق به</translation>
    </message>
    <message>
        <source>Not tested: not signed in</source>
        <translation>لم يُختبر: لم يتم تسجيل الدخول</translation>
    </message>
    <message>
        <source>Not visible</source>
        <translation>غير مرئي</translation>
    </message>
    <message>
        <source>Not tested: cannot read</source>
        <translation>لم يُختبر: تتعذر القراءة</translation>
    </message>
    <message>
        <source>Not tested: the repository is missing</source>
        <translation>لم يُختبر: المستودع مفقود</translation>
    </message>
    <message>
        <source>Committing requires a user</source>
        <translation>يتطلب الإيداع مستخدمًا</translation>
    </message>
    <message>
        <source>Reading requires a user</source>
        <translation>تتطلب القراءة مستخدمًا</translation>
    </message>
    <message>
        <source>Enter a user of the repository and the password</source>
        <translation>أدخل أحد مستخدمي المستودع وكلمة مروره</translation>
    </message>
    <message>
        <source>%1 can sign in, but not commit</source>
        <translation>يستطيع %1 تسجيل الدخول، لكن لا يستطيع الإيداع</translation>
    </message>
    <message>
        <source>%1 can sign in, but not read</source>
        <translation>يستطيع %1 تسجيل الدخول، لكن لا يستطيع القراءة</translation>
    </message>
    <message>
        <source>Grant %1 read and write access (rw) to the repository&apos;s folder</source>
        <translation>امنح %1 حق القراءة والكتابة (rw) في مجلد المستودع</translation>
    </message>
    <message>
        <source>No repository at %1</source>
        <translation>لا يوجد مستودع في %1</translation>
    </message>
    <message>
        <source>Check the path of the URL. It starts with the name of the repository</source>
        <translation>تحقق من المسار في عنوان URL. فهو يبدأ باسم المستودع</translation>
    </message>
    <message>
        <source>A web server, but without Subversion at this URL: %1</source>
        <translation>خادم ويب، لكن دون Subversion على عنوان URL هذا: %1</translation>
    </message>
    <message>
        <source>Check host, port and path</source>
        <translation>تحقق من المضيف والمنفذ والمسار</translation>
    </message>
    <message>
        <source>The server responds with an error: %1</source>
        <translation>يستجيب الخادم بخطأ: %1</translation>
    </message>
    <message>
        <source>Check the log of the Subversion server</source>
        <translation>راجع سجل خادم Subversion</translation>
    </message>
    <message>
        <source>Access denied for %1: wrong user or password</source>
        <translation>رُفض وصول %1: المستخدم أو كلمة المرور خاطئان</translation>
    </message>
    <message>
        <source>Check user and password. Both are case-sensitive</source>
        <translation>تحقق من المستخدم وكلمة المرور. كلاهما حساس لحالة الأحرف</translation>
    </message>
    <message>
        <source>The server redirects to %1</source>
        <translation>يعيد الخادم التوجيه إلى %1</translation>
    </message>
    <message>
        <source>Enter that URL</source>
        <translation>أدخل عنوان URL ذاك</translation>
    </message>
    <message>
        <source>The certificate is trusted</source>
        <translation>الشهادة موثوق بها</translation>
    </message>
    <message>
        <source>The certificate is not trusted: %1. Subject %2, issuer %3, valid from %4 until %5, SHA-256 %6, SHA-1 %7</source>
        <translation>الشهادة غير موثوق بها: %1. الموضوع %2، جهة الإصدار %3، صالحة من %4 حتى %5، SHA-256 %6، SHA-1 %7</translation>
    </message>
    <message>
        <source>Signed in as %1</source>
        <translation>تم تسجيل الدخول باسم %1</translation>
    </message>
    <message>
        <source>The server does not require a user so far</source>
        <translation>لا يتطلب الخادم مستخدمًا حتى الآن</translation>
    </message>
    <message>
        <source>A repository at revision %1</source>
        <translation>مستودع عند المراجعة %1</translation>
    </message>
    <message>
        <source>The version of the server is unknown</source>
        <translation>إصدار الخادم غير معروف</translation>
    </message>
    <message>
        <source>Subversion %1 or later</source>
        <translation>Subversion %1 أو أحدث</translation>
    </message>
    <message>
        <source>Subversion %1</source>
        <translation>Subversion %1</translation>
    </message>
    <message>
        <source>Update the server</source>
        <translation>حدّث الخادم</translation>
    </message>
    <message>
        <source>The time of the server is unknown</source>
        <translation>وقت الخادم غير معروف</translation>
    </message>
    <message>
        <source>Subversion</source>
        <translation>Subversion</translation>
    </message>
    <message>
        <source>svn+ssh is not supported. The servers support http, https and svn</source>
        <translation>svn+ssh غير مدعوم. تدعم الخوادم http وhttps وsvn</translation>
    </message>
    <message>
        <source>Enter an https URL of the repository</source>
        <translation>أدخل عنوان URL للمستودع ببروتوكول https</translation>
    </message>
    <message>
        <source>file:// is a folder on one host. Each node would have its own</source>
        <translation>يشير file:// إلى مجلد على مضيف واحد. سيكون لكل عقدة مجلدها الخاص</translation>
    </message>
    <message>
        <source>Enter an https or svn URL of the repository</source>
        <translation>أدخل عنوان URL للمستودع ببروتوكول https أو svn</translation>
    </message>
    <message>
        <source>The repository URL has no scheme</source>
        <translation>عنوان URL للمستودع بلا بروتوكول</translation>
    </message>
    <message>
        <source>Subversion does not support %1://</source>
        <translation>لا يدعم Subversion البروتوكول %1://</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http://, https:// or svn://</source>
        <translation>أدخل عنوان URL يبدأ بـ http:// أو https:// أو svn://</translation>
    </message>
    <message>
        <source>The URL is not valid</source>
        <translation>عنوان URL غير صالح</translation>
    </message>
    <message>
        <source>Enter the URL of your repository</source>
        <translation>أدخل عنوان URL لمستودعك</translation>
    </message>
    <message>
        <source>The repository URL has no host</source>
        <translation>عنوان URL للمستودع بلا مضيف</translation>
    </message>
    <message>
        <source>This is the example URL of the product pack</source>
        <translation>هذا عنوان URL الوارد مثالًا في حزمة المنتج</translation>
    </message>
    <message>
        <source>The repository URL has the port 0</source>
        <translation>المنفذ في عنوان URL للمستودع هو 0</translation>
    </message>
    <message>
        <source>The repository URL contains a user</source>
        <translation>يحتوي عنوان URL للمستودع على مستخدم</translation>
    </message>
    <message>
        <source>Remove it. User and password have their own fields</source>
        <translation>أزله. للمستخدم وكلمة المرور حقلان خاصان بهما</translation>
    </message>
    <message>
        <source>Cluster membership (Hazelcast)</source>
        <translation>عضوية العنقود (Hazelcast)</translation>
    </message>
    <message>
        <source>is not a regular file</source>
        <translation>ليس ملفًا عاديًا</translation>
    </message>
    <message>
        <source>cannot be replaced</source>
        <translation>يتعذر استبداله</translation>
    </message>
    <message>
        <source>fully distributed</source>
        <translation>موزَّع بالكامل</translation>
    </message>
    <message>
        <source>minimum high availability</source>
        <translation>الحد الأدنى من التوافر العالي</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>مخصص</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>مستقبِل</translation>
    </message>
    <message>
        <source>Indexer</source>
        <translation>مفهرس</translation>
    </message>
    <message>
        <source>Analyzer</source>
        <translation>محلل</translation>
    </message>
    <message>
        <source>Dashboard</source>
        <translation>لوحة معلومات</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>المستقبِلات</translation>
    </message>
    <message>
        <source>Indexers</source>
        <translation>المفهرسات</translation>
    </message>
    <message>
        <source>Analyzers</source>
        <translation>المحللات</translation>
    </message>
    <message>
        <source>All roles</source>
        <translation>كل الأدوار</translation>
    </message>
    <message>
        <source>No role</source>
        <translation>بلا دور</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>العنقود</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>ثنائي</translation>
    </message>
    <message>
        <source>HA sync</source>
        <translation>مزامنة HA</translation>
    </message>
    <message>
        <source>management</source>
        <translation>الإدارة</translation>
    </message>
    <message>
        <source>Spark web UI</source>
        <translation>واجهة ويب Spark</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>تحذير</translation>
    </message>
    <message>
        <source>error</source>
        <translation>خطأ</translation>
    </message>
    <message>
        <source>Switch to Custom</source>
        <translation>بدّل إلى النمط المخصص</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not supported</source>
        <translation>&quot;%1&quot; غير مدعوم</translation>
    </message>
    <message>
        <source>DAS Setup does not support this product.</source>
        <translation>لا يدعم DAS Setup هذا المنتج.</translation>
    </message>
    <message>
        <source>Its guides describe other patterns.</source>
        <translation>تصف أدلته أنماطًا أخرى.</translation>
    </message>
    <message>
        <source>The product pack is missing</source>
        <translation>حزمة المنتج مفقودة</translation>
    </message>
    <message>
        <source>Bundles are created from it.</source>
        <translation>تُنشأ الرزم منها.</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack</source>
        <translation>اختر ملف zip لحزمة المنتج أو مجلدها</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>لا يحتوي العنقود على عقد</translation>
    </message>
    <message>
        <source>Add the nodes of the cluster</source>
        <translation>أضف عقد العنقود</translation>
    </message>
    <message>
        <source>%1 is the only well-known member</source>
        <translation>%1 هي العضو المعروف (well-known) الوحيد</translation>
    </message>
    <message>
        <source>If it is down, no node can join.</source>
        <translation>إذا توقفت، فلن تستطيع أي عقدة الانضمام.</translation>
    </message>
    <message>
        <source>Add a second node</source>
        <translation>أضف عقدة ثانية</translation>
    </message>
    <message>
        <source>If all of them are down, no node can join.</source>
        <translation>إذا توقفت كلها، فلن تستطيع أي عقدة الانضمام.</translation>
    </message>
    <message>
        <source>Let each node list all others</source>
        <translation>اجعل كل عقدة تدرج كل العقد الأخرى</translation>
    </message>
    <message>
        <source>Each of %1 nodes has all others as well-known members</source>
        <translation>تدرج كل عقدة من العقد (%1) كل العقد الأخرى ضمن الأعضاء المعروفين</translation>
    </message>
    <message>
        <source>Each new node changes a file on all others. Receivers start first, so they can be the only well-known members.</source>
        <translation>كل عقدة جديدة تغيّر ملفًا على كل العقد الأخرى. تبدأ المستقبِلات أولًا، لذا يمكن قصر الأعضاء المعروفين عليها.</translation>
    </message>
    <message>
        <source>List only the receivers</source>
        <translation>أدرج المستقبِلات فقط</translation>
    </message>
    <message>
        <source>The cluster needs every role at least once.</source>
        <translation>يحتاج العنقود إلى كل دور مرة واحدة على الأقل.</translation>
    </message>
    <message>
        <source>Give a node the role %1</source>
        <translation>أسند الدور %1 إلى إحدى العقد</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 بلا دور</translation>
    </message>
    <message>
        <source>It would do nothing.</source>
        <translation>لن تؤدي أي عمل.</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>اختر دورًا</translation>
    </message>
    <message>
        <source>%1 has several roles</source>
        <translation>للعقدة %1 عدة أدوار</translation>
    </message>
    <message>
        <source>In a fully distributed cluster, each node has one role.</source>
        <translation>في العنقود الموزَّع بالكامل، لكل عقدة دور واحد.</translation>
    </message>
    <message>
        <source>If it fails, no other node takes over.</source>
        <translation>إذا تعطلت، فلن تحل محلها أي عقدة أخرى.</translation>
    </message>
    <message>
        <source>Only one receiver node</source>
        <translation>عقدة مستقبِل واحدة فقط</translation>
    </message>
    <message>
        <source>If it fails, events are lost.</source>
        <translation>إذا تعطلت، فُقدت الأحداث.</translation>
    </message>
    <message>
        <source>Add a second receiver node</source>
        <translation>أضف عقدة مستقبِل ثانية</translation>
    </message>
    <message>
        <source>HA mode supports two receivers; this plan has %1</source>
        <translation>يدعم وضع HA مستقبِلين اثنين؛ وفي هذه الخطة %1</translation>
    </message>
    <message>
        <source>%1 and %2 process events in HA mode. The other receivers publish each event again.</source>
        <translation>تعالج %1 و%2 الأحداث في وضع HA. أما المستقبِلات الأخرى فتنشر كل حدث مرة أخرى.</translation>
    </message>
    <message>
        <source>Use two receivers, or do not deploy real-time plans</source>
        <translation>استخدم مستقبِلين اثنين، أو لا تنشر خطط تنفيذ فورية</translation>
    </message>
    <message>
        <source>%1 indexers for %2 shards</source>
        <translation>عدد المفهرسات %1 وعدد أجزاء الفهرس %2</translation>
    </message>
    <message>
        <source>Indexers without a shard are idle. The number of shards cannot change after the first start.</source>
        <translation>تبقى المفهرسات التي بلا جزء فهرس خاملة. لا يمكن تغيير عدد الأجزاء بعد أول تشغيل.</translation>
    </message>
    <message>
        <source>Use %1 indexers, or increase shardCount in analytics-config.xml of the product pack</source>
        <translation>اجعل عدد المفهرسات %1، أو ارفع shardCount في analytics-config.xml بحزمة المنتج</translation>
    </message>
    <message>
        <source>Minimum high availability needs exactly two nodes; this plan has %1</source>
        <translation>يتطلب الحد الأدنى من التوافر العالي عقدتين بالضبط؛ وفي هذه الخطة %1</translation>
    </message>
    <message>
        <source>%1 does not have all four roles</source>
        <translation>ليس للعقدة %1 الأدوار الأربعة كلها</translation>
    </message>
    <message>
        <source>In minimum high availability, each node has all roles.</source>
        <translation>في الحد الأدنى من التوافر العالي، لكل عقدة كل الأدوار.</translation>
    </message>
    <message>
        <source>Give it all four roles</source>
        <translation>أسند إليها الأدوار الأربعة كلها</translation>
    </message>
    <message>
        <source>Two nodes risk a split brain</source>
        <translation>مع عقدتين يوجد خطر انقسام العنقود (split brain)</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active and publish each event twice.</source>
        <translation>إذا تعطلت الشبكة بينهما، أصبحت كلتاهما نشطة ونُشر كل حدث مرتين.</translation>
    </message>
    <message>
        <source>Restart one of them after a network failure</source>
        <translation>أعد تشغيل إحداهما بعد أي عطل في الشبكة</translation>
    </message>
    <message>
        <source>%1 uses the ports of the integrator</source>
        <translation>تستخدم %1 منافذ خادم التكامل</translation>
    </message>
    <message>
        <source>The product pack has port offset %1, so that both servers can run on one host.</source>
        <translation>إزاحة المنافذ في حزمة المنتج %1، كي يعمل الخادمان على مضيف واحد.</translation>
    </message>
    <message>
        <source>Use port offset %1</source>
        <translation>استخدم إزاحة المنافذ %1</translation>
    </message>
    <message>
        <source>The cluster domain is missing</source>
        <translation>نطاق العنقود مفقود</translation>
    </message>
    <message>
        <source>Nodes with the same domain form a cluster.</source>
        <translation>تشكّل العقد ذات النطاق نفسه عنقودًا.</translation>
    </message>
    <message>
        <source>Use wso2.das.domain</source>
        <translation>استخدم wso2.das.domain</translation>
    </message>
    <message>
        <source>The domain &quot;%1&quot; contains spaces</source>
        <translation>يحتوي النطاق &quot;%1&quot; على مسافات</translation>
    </message>
    <message>
        <source>It must be identical on every node.</source>
        <translation>يجب أن يكون متطابقًا على كل العقد.</translation>
    </message>
    <message>
        <source>Remove the spaces</source>
        <translation>أزل المسافات</translation>
    </message>
    <message>
        <source>The name of the database &quot;%1&quot; is missing</source>
        <translation>اسم قاعدة البيانات &quot;%1&quot; مفقود</translation>
    </message>
    <message>
        <source>The database of the event store is missing</source>
        <translation>قاعدة بيانات مخزن الأحداث مفقودة</translation>
    </message>
    <message>
        <source>By default, it is a file on each node that other nodes cannot read.</source>
        <translation>هي افتراضيًا ملف على كل عقدة لا تستطيع العقد الأخرى قراءته.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>&quot;%1&quot; ليس اسم قاعدة بيانات صالحًا</translation>
    </message>
    <message>
        <source>%1 and %2 use the same database, %3</source>
        <translation>يستخدم %1 و%2 قاعدة البيانات نفسها، %3</translation>
    </message>
    <message>
        <source>You cannot back up or move them separately.</source>
        <translation>لا يمكنك نسخهما احتياطيًا أو نقلهما كلٌّ على حدة.</translation>
    </message>
    <message>
        <source>Enter the host name or address of the database server</source>
        <translation>أدخل اسم مضيف خادم قاعدة البيانات أو عنوانه</translation>
    </message>
    <message>
        <source>Enter only the host</source>
        <translation>أدخل المضيف فقط</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host</source>
        <translation>&quot;%1&quot; ليس مضيفًا صالحًا</translation>
    </message>
    <message>
        <source>Enter a host name or an IP address, without a port.</source>
        <translation>أدخل اسم مضيف أو عنوان IP، دون منفذ.</translation>
    </message>
    <message>
        <source>%1 is a different host on each node</source>
        <translation>يشير %1 إلى مضيف مختلف على كل عقدة</translation>
    </message>
    <message>
        <source>Enter the server&apos;s address, as seen from the nodes</source>
        <translation>أدخل عنوان الخادم كما تراه العقد</translation>
    </message>
    <message>
        <source>%1 is not a valid port</source>
        <translation>%1 ليس منفذًا صالحًا</translation>
    </message>
    <message>
        <source>Enter a port from 1 to 65535.</source>
        <translation>أدخل منفذًا من 1 إلى 65535.</translation>
    </message>
    <message>
        <source>All datasources sign in as this user.</source>
        <translation>تسجّل كل مصادر البيانات الدخول بهذا المستخدم.</translation>
    </message>
    <message>
        <source>The URL parameters contain a password</source>
        <translation>تحتوي معاملات URL على كلمة مرور</translation>
    </message>
    <message>
        <source>It would be visible in the plan and in logs.</source>
        <translation>ستكون ظاهرة في الخطة وفي السجلات.</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>أزل ذلك</translation>
    </message>
    <message>
        <source>The URL parameters start with &quot;%1&quot;</source>
        <translation>تبدأ معاملات URL بـ &quot;%1&quot;</translation>
    </message>
    <message>
        <source>DAS Setup adds the &quot;?&quot; itself.</source>
        <translation>يضيف DAS Setup العلامة &quot;?&quot; بنفسه.</translation>
    </message>
    <message>
        <source>The URL parameters contain &quot;&amp;amp;&quot;</source>
        <translation>تحتوي معاملات URL على &quot;&amp;amp;&quot;</translation>
    </message>
    <message>
        <source>DAS Setup escapes values itself.</source>
        <translation>يرمّز DAS Setup الأحرف الخاصة في القيم بنفسه.</translation>
    </message>
    <message>
        <source>Use a plain &amp;</source>
        <translation>استخدم العلامة &amp; وحدها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a URL parameter</source>
        <translation>&quot;%1&quot; ليس معامل URL</translation>
    </message>
    <message>
        <source>Write parameters as key=value, separated by &amp;.</source>
        <translation>اكتب المعاملات بالصيغة key=value، وافصل بينها بالعلامة &amp;.</translation>
    </message>
    <message>
        <source>Correct or remove it</source>
        <translation>صحّحه أو أزله</translation>
    </message>
    <message>
        <source>%1 is not a class of Connector/J</source>
        <translation>%1 ليست من فئات Connector/J</translation>
    </message>
    <message>
        <source>Use %1, or %2 from Connector/J 8 on.</source>
        <translation>استخدم %1، أو %2 بدءًا من Connector/J 8.</translation>
    </message>
    <message>
        <source>Use %1. The old name still works, but logs a warning.</source>
        <translation>استخدم %1. لا يزال الاسم القديم يعمل، لكنه يسجّل تحذيرًا.</translation>
    </message>
    <message>
        <source>No datasource could connect.</source>
        <translation>لن يتمكن أي مصدر بيانات من الاتصال.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a jar file</source>
        <translation>&quot;%1&quot; ليس ملف jar</translation>
    </message>
    <message>
        <source>Connector/J is often downloaded as an archive that contains the jar file.</source>
        <translation>كثيرًا ما يُنزَّل Connector/J في أرشيف يحتوي على ملف jar.</translation>
    </message>
    <message>
        <source>Choose the jar file itself</source>
        <translation>اختر ملف jar نفسه</translation>
    </message>
    <message>
        <source>The name of %1 is missing</source>
        <translation>اسم %1 مفقود</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node name</source>
        <translation>&quot;%1&quot; ليس اسم عقدة صالحًا</translation>
    </message>
    <message>
        <source>Rename it to %1</source>
        <translation>غيّر اسمها إلى %1</translation>
    </message>
    <message>
        <source>Two nodes have the name %1</source>
        <translation>تحمل عقدتان الاسم %1</translation>
    </message>
    <message>
        <source>Their bundles would have the same name.</source>
        <translation>ستحمل رزمتاهما الاسم نفسه.</translation>
    </message>
    <message>
        <source>Rename the second one to %1</source>
        <translation>غيّر اسم الثانية إلى %1</translation>
    </message>
    <message>
        <source>The address of %1 is missing</source>
        <translation>عنوان %1 مفقود</translation>
    </message>
    <message>
        <source>The other nodes connect to this address.</source>
        <translation>تتصل العقد الأخرى بهذا العنوان.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address of the node</source>
        <translation>أدخل عنوان IPv4 للعقدة</translation>
    </message>
    <message>
        <source>%1 has the loopback address %2</source>
        <translation>تستخدم %1 عنوان الاسترجاع (loopback) %2</translation>
    </message>
    <message>
        <source>Other nodes cannot reach it there.</source>
        <translation>لا تستطيع العقد الأخرى الوصول إليها عبره.</translation>
    </message>
    <message>
        <source>Enter an address that the other nodes can reach</source>
        <translation>أدخل عنوانًا تستطيع العقد الأخرى الوصول إليه</translation>
    </message>
    <message>
        <source>%1 is not the address of a single node</source>
        <translation>%1 ليس عنوان عقدة مفردة</translation>
    </message>
    <message>
        <source>Other nodes cannot connect to it.</source>
        <translation>لا تستطيع العقد الأخرى الاتصال به.</translation>
    </message>
    <message>
        <source>Enter the node&apos;s own address</source>
        <translation>أدخل عنوان العقدة نفسها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an IP address</source>
        <translation>&quot;%1&quot; ليس عنوان IP</translation>
    </message>
    <message>
        <source>The host name of %1 is missing</source>
        <translation>اسم مضيف %1 مفقود</translation>
    </message>
    <message>
        <source>Users and clients reach the node by this name.</source>
        <translation>يصل المستخدمون والعملاء إلى العقدة بهذا الاسم.</translation>
    </message>
    <message>
        <source>Use its address</source>
        <translation>استخدم عنوانها</translation>
    </message>
    <message>
        <source>The management host name of %1 is missing</source>
        <translation>اسم مضيف الإدارة لـ %1 مفقود</translation>
    </message>
    <message>
        <source>It is the host name of the management console.</source>
        <translation>هو اسم مضيف وحدة تحكم الإدارة.</translation>
    </message>
    <message>
        <source>Use its host name</source>
        <translation>استخدم اسم مضيفها</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>&quot;%1&quot; ليس اسم مضيف صالحًا</translation>
    </message>
    <message>
        <source>Use only letters, digits, hyphens and dots.</source>
        <translation>استخدم الأحرف والأرقام والواصلات والنقاط فقط.</translation>
    </message>
    <message>
        <source>Enter a host name</source>
        <translation>أدخل اسم مضيف</translation>
    </message>
    <message>
        <source>%1 and %2 have the same host name, %3</source>
        <translation>للعقدتين %1 و%2 اسم المضيف نفسه، %3</translation>
    </message>
    <message>
        <source>The installation folder of %1 is missing</source>
        <translation>مجلد تثبيت %1 مفقود</translation>
    </message>
    <message>
        <source>Enter the folder that contains its product pack</source>
        <translation>أدخل المجلد الذي يحتوي على حزمة المنتج الخاصة بها</translation>
    </message>
    <message>
        <source>The installation folder &quot;%1&quot; is not a full path</source>
        <translation>مجلد التثبيت &quot;%1&quot; ليس مسارًا كاملًا</translation>
    </message>
    <message>
        <source>Scripts and the symbolic link need the full path.</source>
        <translation>تحتاج البرامج النصية والرابط الرمزي إلى المسار الكامل.</translation>
    </message>
    <message>
        <source>The database of %1 is missing</source>
        <translation>قاعدة بيانات %1 مفقودة</translation>
    </message>
    <message>
        <source>Each node needs its own database for the local registry.</source>
        <translation>تحتاج كل عقدة إلى قاعدة بيانات خاصة بها لسجل الموارد المحلي.</translation>
    </message>
    <message>
        <source>%1 and %2 share the database %3</source>
        <translation>تتشارك %1 و%2 قاعدة البيانات %3</translation>
    </message>
    <message>
        <source>%1 uses the shared database %2 for its local registry</source>
        <translation>تستخدم %1 قاعدة البيانات المشتركة %2 لسجل مواردها المحلي</translation>
    </message>
    <message>
        <source>Its data would mix with the data that all nodes share.</source>
        <translation>ستختلط بياناتها بالبيانات التي تتشاركها كل العقد.</translation>
    </message>
    <message>
        <source>The product pack</source>
        <translation>حزمة المنتج</translation>
    </message>
    <message>
        <source>The installation folder of %1</source>
        <translation>مجلد تثبيت %1</translation>
    </message>
    <message>
        <source>The product pack cannot be used</source>
        <translation>يتعذر استخدام حزمة المنتج</translation>
    </message>
    <message>
        <source>The product pack is %1, but the plan is for %2</source>
        <translation>حزمة المنتج هي %1، لكن الخطة لـ %2</translation>
    </message>
    <message>
        <source>The files differ between versions.</source>
        <translation>تختلف الملفات بين الإصدارات.</translation>
    </message>
    <message>
        <source>Change the plan to %1</source>
        <translation>غيّر الخطة إلى %1</translation>
    </message>
    <message>
        <source>%1 is missing in the product pack</source>
        <translation>%1 غير موجود في حزمة المنتج</translation>
    </message>
    <message>
        <source>The nodes need this file.</source>
        <translation>تحتاج العقد إلى هذا الملف.</translation>
    </message>
    <message>
        <source>Use the original pack, as downloaded</source>
        <translation>استخدم الحزمة الأصلية، كما نُزّلت</translation>
    </message>
    <message>
        <source>It contains %1.</source>
        <translation>يحتوي على %1.</translation>
    </message>
    <message>
        <source>%1 is missing.</source>
        <translation>%1 مفقود.</translation>
    </message>
    <message>
        <source>The installation folder of %1 does not contain %2</source>
        <translation>لا يحتوي مجلد تثبيت %1 على %2</translation>
    </message>
    <message>
        <source>Unpack the product pack there</source>
        <translation>فك ضغط حزمة المنتج هناك</translation>
    </message>
    <message>
        <source>Use a pack that was never started, or delete the file</source>
        <translation>استخدم حزمة لم يسبق تشغيلها، أو احذف الملف</translation>
    </message>
    <message>
        <source>%1 and %2 have the same node ID</source>
        <translation>للعقدتين %1 و%2 معرّف العقدة نفسه</translation>
    </message>
    <message>
        <source>%1 has a running server: process %2</source>
        <translation>في %1 خادم قيد التشغيل: العملية %2</translation>
    </message>
    <message>
        <source>A server reads its files only when it starts.</source>
        <translation>لا يقرأ الخادم ملفاته إلا عند بدء تشغيله.</translation>
    </message>
    <message>
        <source>Stop it before its files change</source>
        <translation>أوقفه قبل أن تتغير ملفاته</translation>
    </message>
    <message>
        <source>%1 has been started: it contains a wso2carbon.pid</source>
        <translation>سبق تشغيل %1: يوجد هناك ملف wso2carbon.pid</translation>
    </message>
    <message>
        <source>It may contain data of that run.</source>
        <translation>قد توجد هناك بيانات من ذلك التشغيل.</translation>
    </message>
    <message>
        <source>Use a pack that was never started</source>
        <translation>استخدم حزمة لم يسبق تشغيلها</translation>
    </message>
    <message>
        <source>%1 has a hazelcast.xml, which overrides the members of this plan</source>
        <translation>في %1 ملف hazelcast.xml، وهو يتجاوز أعضاء هذه الخطة</translation>
    </message>
    <message>
        <source>The server then ignores the network settings in axis2.xml.</source>
        <translation>عندئذ يتجاهل الخادم إعدادات الشبكة في axis2.xml.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>أزل %1</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which is not valid XML</source>
        <translation>%1: يحمّل الخادم أيضًا %2، وهو ليس XML صالحًا</translation>
    </message>
    <message>
        <source>%1: the server also loads %2, which defines %3 again</source>
        <translation>%1: يحمّل الخادم أيضًا %2، وهو يعرّف %3 مرة أخرى</translation>
    </message>
    <message>
        <source>The server loads every *-datasources.xml in that folder, and no further datasource after such an error.</source>
        <translation>يحمّل الخادم كل ملفات *-datasources.xml في ذلك المجلد، ولا يحمّل أي مصدر بيانات آخر بعد خطأ كهذا.</translation>
    </message>
    <message>
        <source>Remove it, or rename it so that it does not end in -datasources.xml</source>
        <translation>أزله، أو أعد تسميته بحيث لا ينتهي بـ -datasources.xml</translation>
    </message>
    <message>
        <source>it contains a das-setup folder</source>
        <translation>تحتوي على مجلد das-setup</translation>
    </message>
    <message>
        <source>The product pack was configured before: %1</source>
        <translation>سبق تكوين حزمة المنتج: %1</translation>
    </message>
    <message>
        <source>Every node can get these settings, unless the plan changes them.</source>
        <translation>قد تأخذ كل العقد هذه الإعدادات، ما لم تغيّرها الخطة.</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized.</source>
        <translation>من دونها لا تتم مزامنة أي شيء.</translation>
    </message>
    <message>
        <source>Choose a free port</source>
        <translation>اختر منفذًا متاحًا</translation>
    </message>
    <message>
        <source>Use port %1 for %2</source>
        <translation>استخدم المنفذ %1 لـ %2</translation>
    </message>
    <message>
        <source>Move the nodes to different hosts</source>
        <translation>انقل العقد إلى مضيفات مختلفة</translation>
    </message>
    <message>
        <source>Use port offset %1 for %2</source>
        <translation>استخدم إزاحة المنافذ %1 لـ %2</translation>
    </message>
    <message>
        <source>Port offset %1 is not valid</source>
        <translation>إزاحة المنافذ %1 غير صالحة</translation>
    </message>
    <message>
        <source>The port offset must be 0 or more.</source>
        <translation>يجب أن تكون إزاحة المنافذ 0 أو أكثر.</translation>
    </message>
    <message>
        <source>A port would become %1. The highest port is 65535.</source>
        <translation>سيصبح أحد المنافذ %1. أعلى منفذ هو 65535.</translation>
    </message>
    <message>
        <source>%1 opens %2 twice</source>
        <translation>تفتح %1 المنفذ %2 مرتين</translation>
    </message>
    <message>
        <source>Two of its services use this port.</source>
        <translation>تستخدم اثنتان من خدماتها هذا المنفذ.</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>العقدة %1</translation>
    </message>
    <message>
        <source>Spark waits for all its masters, so it would never start.</source>
        <translation>ينتظر Spark كل خوادمه الرئيسية، لذا لن يبدأ أبدًا.</translation>
    </message>
    <message>
        <source>Spark needs at least one master</source>
        <translation>يحتاج Spark إلى خادم رئيسي واحد على الأقل</translation>
    </message>
    <message>
        <source>No standby Spark master</source>
        <translation>لا يوجد خادم Spark رئيسي احتياطي</translation>
    </message>
    <message>
        <source>There are enough analyzers for two masters.</source>
        <translation>عدد المحللات يكفي لخادمين رئيسيين.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a full path</source>
        <translation>&quot;%1&quot; ليس مسارًا كاملًا</translation>
    </message>
    <message>
        <source>The link must have the same path on every analyzer.</source>
        <translation>يجب أن يكون للرابط المسار نفسه على كل محلل.</translation>
    </message>
    <message>
        <source>The installation folders of the analyzers differ</source>
        <translation>مجلدات تثبيت المحللات مختلفة</translation>
    </message>
    <message>
        <source>Spark needs one path for all of them: a symbolic link.</source>
        <translation>يحتاج Spark إلى مسار واحد لها كلها: رابط رمزي.</translation>
    </message>
    <message>
        <source>%1 is an installation folder</source>
        <translation>%1 مجلد تثبيت</translation>
    </message>
    <message>
        <source>The link cannot have the path of its target.</source>
        <translation>لا يمكن أن يكون مسار الرابط هو مسار هدفه.</translation>
    </message>
    <message>
        <source>It can point to only one installation folder.</source>
        <translation>لا يمكن أن يشير إلا إلى مجلد تثبيت واحد.</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum is empty</source>
        <translation>نصاب ZooKeeper فارغ</translation>
    </message>
    <message>
        <source>The nodes find HBase through ZooKeeper.</source>
        <translation>تعثر العقد على HBase عبر ZooKeeper.</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper hosts</source>
        <translation>أدخل مضيفات ZooKeeper</translation>
    </message>
    <message>
        <source>The quorum contains a host twice</source>
        <translation>يحتوي النصاب على مضيف مكرر</translation>
    </message>
    <message>
        <source>Remove the duplicate</source>
        <translation>أزل التكرار</translation>
    </message>
    <message>
        <source>The quorum has an even number of hosts: %1</source>
        <translation>عدد مضيفات النصاب زوجي: %1</translation>
    </message>
    <message>
        <source>It survives no more failures than a quorum of %1.</source>
        <translation>لا يتحمل أعطالًا أكثر مما يتحمله نصاب من %1.</translation>
    </message>
    <message>
        <source>Check whether a host is missing</source>
        <translation>تحقق مما إذا كان ينقص مضيف</translation>
    </message>
    <message>
        <source>Enter host:port</source>
        <translation>أدخل host:port</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form host:port</source>
        <translation>&quot;%1&quot; ليس بالصيغة host:port</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port of the NameNode</source>
        <translation>أدخل hdfs://host:port الخاص بـ NameNode</translation>
    </message>
    <message>
        <source>The HDFS address is missing</source>
        <translation>عنوان HDFS مفقود</translation>
    </message>
    <message>
        <source>%1 stores its index files there.</source>
        <translation>يخزّن %1 ملفات فهرسه هناك.</translation>
    </message>
    <message>
        <source>Enter hdfs://host:port</source>
        <translation>أدخل hdfs://host:port</translation>
    </message>
    <message>
        <source>Use hdfs://%1</source>
        <translation>استخدم hdfs://%1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not have the form hdfs://host:port</source>
        <translation>&quot;%1&quot; ليس بالصيغة hdfs://host:port</translation>
    </message>
    <message>
        <source>HDFS is not used</source>
        <translation>HDFS غير مستخدم</translation>
    </message>
    <message>
        <source>%1 stores its index files on the nodes.</source>
        <translation>يخزّن %1 ملفات فهرسه على العقد.</translation>
    </message>
    <message>
        <source>Remove the value</source>
        <translation>أزل القيمة</translation>
    </message>
    <message>
        <source>Every node must resolve every Hadoop host, through DNS or its hosts file.</source>
        <translation>يجب أن تحلّ كل عقدة اسم كل مضيف Hadoop، عبر DNS أو ملف hosts الخاص بها.</translation>
    </message>
    <message>
        <source>It would make the hosts file invalid.</source>
        <translation>سيجعل ملف hosts غير صالح.</translation>
    </message>
    <message>
        <source>Remove the line</source>
        <translation>أزل السطر</translation>
    </message>
    <message>
        <source>Only the first line would be used.</source>
        <translation>لن يُستخدم إلا السطر الأول.</translation>
    </message>
    <message>
        <source>Remove the second line</source>
        <translation>أزل السطر الثاني</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid IPv4 address</source>
        <translation>&quot;%1&quot; ليس عنوان IPv4 صالحًا</translation>
    </message>
    <message>
        <source>It is the address of %1.</source>
        <translation>هو عنوان %1.</translation>
    </message>
    <message>
        <source>Enter the host&apos;s address</source>
        <translation>أدخل عنوان المضيف</translation>
    </message>
    <message>
        <source>On each node, this address is the node itself.</source>
        <translation>على كل عقدة، يشير هذا العنوان إلى العقدة نفسها.</translation>
    </message>
    <message>
        <source>Enter the address, as seen from the nodes</source>
        <translation>أدخل العنوان كما تراه العقد</translation>
    </message>
    <message>
        <source>The nodes are not synchronized</source>
        <translation>العقد غير متزامنة</translation>
    </message>
    <message>
        <source>Artifacts that you deploy on one node are missing on the others.</source>
        <translation>العناصر البرمجية التي تنشرها على عقدة لا تصل إلى العقد الأخرى.</translation>
    </message>
    <message>
        <source>Deploy every artifact on every node, or use Subversion</source>
        <translation>انشر كل عنصر برمجي على كل عقدة، أو استخدم Subversion</translation>
    </message>
    <message>
        <source>The repository URL is missing</source>
        <translation>عنوان URL للمستودع مفقود</translation>
    </message>
    <message>
        <source>Enter the URL of a Subversion repository</source>
        <translation>أدخل عنوان URL لمستودع Subversion</translation>
    </message>
    <message>
        <source>It must start with http://, https:// or svn://.</source>
        <translation>يجب أن يبدأ بـ http:// أو https:// أو svn://.</translation>
    </message>
    <message>
        <source>svn+ssh is not supported</source>
        <translation>svn+ssh غير مدعوم</translation>
    </message>
    <message>
        <source>The servers support http, https and svn.</source>
        <translation>تدعم الخوادم http وhttps وsvn.</translation>
    </message>
    <message>
        <source>The repository URL is a placeholder</source>
        <translation>عنوان URL للمستودع عنصر نائب</translation>
    </message>
    <message>
        <source>It is an example from a guide or from the product pack.</source>
        <translation>هو مثال من أحد الأدلة أو من حزمة المنتج.</translation>
    </message>
    <message>
        <source>It would be visible in logs. User and password have their own fields.</source>
        <translation>سيكون ظاهرًا في السجلات. للمستخدم وكلمة المرور حقلان خاصان بهما.</translation>
    </message>
    <message>
        <source>The repository user is missing</source>
        <translation>مستخدم المستودع مفقود</translation>
    </message>
    <message>
        <source>No node commits</source>
        <translation>لا توجد عقدة إيداع</translation>
    </message>
    <message>
        <source>Exactly one node must commit. It is usually a receiver.</source>
        <translation>يجب أن تتولى الإيداع عقدة واحدة بالضبط. وتكون عادةً مستقبِلًا.</translation>
    </message>
    <message>
        <source>The node %1 does not exist</source>
        <translation>العقدة %1 غير موجودة</translation>
    </message>
    <message>
        <source>No node would commit.</source>
        <translation>لن تتولى أي عقدة الإيداع.</translation>
    </message>
    <message>
        <source>%1 commits and is not a receiver</source>
        <translation>تتولى %1 الإيداع وهي ليست مستقبِلًا</translation>
    </message>
    <message>
        <source>Receivers start first, so use one of them.</source>
        <translation>تبدأ المستقبِلات أولًا، فاستخدم أحدها.</translation>
    </message>
    <message>
        <source>The SVN client libraries are missing</source>
        <translation>مكتبات عميل SVN مفقودة</translation>
    </message>
    <message>
        <source>&quot;%1&quot; contains ${</source>
        <translation>يحتوي &quot;%1&quot; على ${</translation>
    </message>
    <message>
        <source>The server replaces ${name} with a system property.</source>
        <translation>يضع الخادم خاصية نظام مكان ${name}.</translation>
    </message>
    <message>
        <source>Enter the value itself</source>
        <translation>أدخل القيمة نفسها</translation>
    </message>
    <message>
        <source>A value contains a line break, control character or direction mark</source>
        <translation>تحتوي إحدى القيم على فاصل أسطر أو حرف تحكم أو علامة اتجاه</translation>
    </message>
    <message>
        <source>It could break a file, or change how the value is displayed.</source>
        <translation>قد يُتلف ذلك ملفًا، أو يغيّر طريقة عرض القيمة.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; starts or ends with a space</source>
        <translation>يبدأ &quot;%1&quot; بمسافة أو ينتهي بها</translation>
    </message>
    <message>
        <source>The servers treat spaces as part of the value.</source>
        <translation>تعامل الخوادم المسافات كجزء من القيمة.</translation>
    </message>
    <message>
        <source>Remove them</source>
        <translation>أزلها</translation>
    </message>
    <message>
        <source>Read the log from this line</source>
        <translation>اقرأ السجل بدءًا من هذا السطر</translation>
    </message>
    <message>
        <source>started in %1 s</source>
        <translation>بدأت خلال %1 ث</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>المنسّق</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>Spark الرئيسي</translation>
    </message>
    <message>
        <source>An index is too long for the database&apos;s character set</source>
        <translation>أحد الفهارس أطول مما تسمح به مجموعة أحرف قاعدة البيانات</translation>
    </message>
    <message>
        <source>Drop the database, create it with CHARACTER SET latin1, and run the pack&apos;s script again</source>
        <translation>احذف قاعدة البيانات، وأنشئها مع CHARACTER SET latin1، ثم شغّل البرنامج النصي للحزمة مرة أخرى</translation>
    </message>
    <message>
        <source>The script for MySQL 5.6 does not work on this server</source>
        <translation>لا يعمل البرنامج النصي الخاص بـ MySQL 5.6 على هذا الخادم</translation>
    </message>
    <message>
        <source>Drop the database and create it as described in the runbook, without -Dsetup</source>
        <translation>احذف قاعدة البيانات وأنشئها كما يوضح دليل التشغيل، دون -Dsetup</translation>
    </message>
    <message>
        <source>Increase max_connections. Each node uses about 50 for each database</source>
        <translation>ارفع max_connections. تستخدم كل عقدة نحو 50 اتصالًا لكل قاعدة بيانات</translation>
    </message>
    <message>
        <source>The JDBC URL is not valid: the &quot;?&quot; before the URL parameters is missing</source>
        <translation>عنوان JDBC URL غير صالح: العلامة &quot;?&quot; قبل معاملات URL مفقودة</translation>
    </message>
    <message>
        <source>A database is missing</source>
        <translation>إحدى قواعد البيانات مفقودة</translation>
    </message>
    <message>
        <source>A statement of a database script failed</source>
        <translation>فشلت إحدى عبارات برنامج نصي لقاعدة البيانات</translation>
    </message>
    <message>
        <source>Read the cause below this line. Empty the database before you run the script again</source>
        <translation>اقرأ السبب تحت هذا السطر. أفرغ قاعدة البيانات قبل إعادة تشغيل البرنامج النصي</translation>
    </message>
    <message>
        <source>The tables of a database could not be created</source>
        <translation>تعذر إنشاء جداول إحدى قواعد البيانات</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on an empty database, as described in the runbook</source>
        <translation>شغّل البرنامج النصي للحزمة على قاعدة بيانات فارغة، كما يوضح دليل التشغيل</translation>
    </message>
    <message>
        <source>The provider of a datasource is disabled</source>
        <translation>موفّر أحد مصادر البيانات معطّل</translation>
    </message>
    <message>
        <source>Uncomment the provider in analytics-datasources.xml</source>
        <translation>أزل علامات التعليق عن الموفّر في analytics-datasources.xml</translation>
    </message>
    <message>
        <source>A datasource file is not well-formed XML</source>
        <translation>أحد ملفات مصادر البيانات ليس XML سليم البنية</translation>
    </message>
    <message>
        <source>In the file named in this line, write &amp;amp; instead of &amp;</source>
        <translation>في الملف المذكور في هذا السطر، اكتب &amp;amp; بدلًا من &amp;</translation>
    </message>
    <message>
        <source>Duplicate datasource name</source>
        <translation>اسم مصدر بيانات مكرر</translation>
    </message>
    <message>
        <source>Remove the second datasource, or the copy of a *-datasources.xml</source>
        <translation>أزل مصدر البيانات الثاني، أو النسخة المكررة من ملف *-datasources.xml</translation>
    </message>
    <message>
        <source>The provider of a datasource could not be loaded</source>
        <translation>تعذر تحميل موفّر أحد مصادر البيانات</translation>
    </message>
    <message>
        <source>Compare the provider&apos;s class with the original file</source>
        <translation>قارن فئة الموفّر بما في الملف الأصلي</translation>
    </message>
    <message>
        <source>HDFS was in safe mode when the node started</source>
        <translation>كان HDFS في الوضع الآمن عند بدء تشغيل العقدة</translation>
    </message>
    <message>
        <source>Wait until the NameNode has left safe mode, then restart the node</source>
        <translation>انتظر حتى يخرج NameNode من الوضع الآمن، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>The event store does not support this JDBC driver</source>
        <translation>لا يدعم مخزن الأحداث برنامج تشغيل JDBC هذا</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J instead of MariaDB Connector/J</source>
        <translation>استخدم MySQL Connector/J بدلًا من MariaDB Connector/J</translation>
    </message>
    <message>
        <source>The database of a store cannot be reached</source>
        <translation>يتعذر الوصول إلى قاعدة بيانات أحد المخازن</translation>
    </message>
    <message>
        <source>The HBase datasource is not valid</source>
        <translation>مصدر بيانات HBase غير صالح</translation>
    </message>
    <message>
        <source>HBase cannot be reached</source>
        <translation>يتعذر الوصول إلى HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource is not valid</source>
        <translation>مصدر بيانات HDFS غير صالح</translation>
    </message>
    <message>
        <source>HDFS cannot be reached</source>
        <translation>يتعذر الوصول إلى HDFS</translation>
    </message>
    <message>
        <source>A record store could not be created</source>
        <translation>تعذر إنشاء مخزن سجلات بيانات</translation>
    </message>
    <message>
        <source>The primary store in analytics-config.xml does not exist</source>
        <translation>المخزن الأساسي المذكور في analytics-config.xml غير موجود</translation>
    </message>
    <message>
        <source>The event stores failed to start</source>
        <translation>فشل تشغيل مخازن الأحداث</translation>
    </message>
    <message>
        <source>The datasource in registry.xml does not exist</source>
        <translation>مصدر البيانات المذكور في registry.xml غير موجود</translation>
    </message>
    <message>
        <source>Compare registry.xml with master-datasources.xml</source>
        <translation>قارن registry.xml بالملف master-datasources.xml</translation>
    </message>
    <message>
        <source>The JNDI name in registry.xml does not belong to a datasource</source>
        <translation>اسم JNDI في registry.xml لا يخص أي مصدر بيانات</translation>
    </message>
    <message>
        <source>Duplicate mount in registry.xml</source>
        <translation>نقطة تركيب مكررة في registry.xml</translation>
    </message>
    <message>
        <source>Remove the second mount</source>
        <translation>أزل نقطة التركيب الثانية</translation>
    </message>
    <message>
        <source>The path of a mount already exists in the local registry</source>
        <translation>مسار إحدى نقاط التركيب موجود بالفعل في سجل الموارد المحلي</translation>
    </message>
    <message>
        <source>Delete that path from the local registry, or use an empty database</source>
        <translation>احذف ذلك المسار من سجل الموارد المحلي، أو استخدم قاعدة بيانات فارغة</translation>
    </message>
    <message>
        <source>A mount has no registry instance and is ignored</source>
        <translation>إحدى نقاط التركيب بلا مثيل لسجل الموارد، فتُتجاهل</translation>
    </message>
    <message>
        <source>The user store failed to start</source>
        <translation>فشل تشغيل مخزن المستخدمين</translation>
    </message>
    <message>
        <source>This node announces itself to the others as 127.0.0.1</source>
        <translation>تعلن هذه العقدة نفسها للعقد الأخرى بالعنوان 127.0.0.1</translation>
    </message>
    <message>
        <source>The membership scheme in axis2.xml is not valid</source>
        <translation>نظام العضوية في axis2.xml غير صالح</translation>
    </message>
    <message>
        <source>Set membershipScheme to wka</source>
        <translation>اضبط membershipScheme على wka</translation>
    </message>
    <message>
        <source>Clustering failed to start</source>
        <translation>فشل بدء وضع العنقود</translation>
    </message>
    <message>
        <source>Read the cause below this line</source>
        <translation>اقرأ السبب تحت هذا السطر</translation>
    </message>
    <message>
        <source>The node stopped, because too few nodes were running</source>
        <translation>توقفت العقدة، لأن عدد العقد العاملة لم يكن كافيًا</translation>
    </message>
    <message>
        <source>Start the missing nodes, or reduce the static quorum</source>
        <translation>شغّل العقد الناقصة، أو قلّل النصاب الثابت</translation>
    </message>
    <message>
        <source>The server failed to start completely</source>
        <translation>لم يكتمل تشغيل الخادم</translation>
    </message>
    <message>
        <source>The server failed to start</source>
        <translation>فشل تشغيل الخادم</translation>
    </message>
    <message>
        <source>Harmless in DAS 3.0.1 at a start with -Dsetup</source>
        <translation>غير ضار في DAS 3.0.1 عند التشغيل مع -Dsetup</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>لا يلزم أي إجراء</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset</source>
        <translation>أوقف البرنامج الذي يستخدمه، أو اختر إزاحة منافذ أخرى</translation>
    </message>
    <message>
        <source>The JMX port is in use</source>
        <translation>منفذ JMX قيد الاستخدام</translation>
    </message>
    <message>
        <source>The port for Thrift events is in use</source>
        <translation>منفذ أحداث Thrift قيد الاستخدام</translation>
    </message>
    <message>
        <source>The port for binary events is in use</source>
        <translation>منفذ الأحداث الثنائية قيد الاستخدام</translation>
    </message>
    <message>
        <source>The event sync port is in use, or its address is wrong</source>
        <translation>منفذ مزامنة الأحداث قيد الاستخدام، أو عنوانه خاطئ</translation>
    </message>
    <message>
        <source>Compare eventSync in event-processor.xml with the node&apos;s address</source>
        <translation>قارن eventSync في event-processor.xml بعنوان العقدة</translation>
    </message>
    <message>
        <source>The HA management port is in use, or its address is wrong</source>
        <translation>منفذ إدارة HA قيد الاستخدام، أو عنوانه خاطئ</translation>
    </message>
    <message>
        <source>Compare management in event-processor.xml with the node&apos;s address</source>
        <translation>قارن management في event-processor.xml بعنوان العقدة</translation>
    </message>
    <message>
        <source>A port is in use</source>
        <translation>أحد المنافذ قيد الاستخدام</translation>
    </message>
    <message>
        <source>All modes in event-processor.xml are disabled</source>
        <translation>كل الأوضاع في event-processor.xml معطّلة</translation>
    </message>
    <message>
        <source>An address in event-processor.xml is wrong</source>
        <translation>أحد العناوين في event-processor.xml خاطئ</translation>
    </message>
    <message>
        <source>Set the host names of eventSync, management and presentation to the node&apos;s address</source>
        <translation>اضبط أسماء مضيفات eventSync وmanagement وpresentation على عنوان العقدة</translation>
    </message>
    <message>
        <source>The passive node could not copy the state of the active one</source>
        <translation>تعذر على العقدة الاحتياطية نسخ حالة العقدة النشطة</translation>
    </message>
    <message>
        <source>Open the HA management port between them, then restart the passive node</source>
        <translation>افتح منفذ إدارة HA بينهما، ثم أعد تشغيل العقدة الاحتياطية</translation>
    </message>
    <message>
        <source>The other node does not respond on its event sync port</source>
        <translation>لا تستجيب العقدة الأخرى على منفذ مزامنة الأحداث الخاص بها</translation>
    </message>
    <message>
        <source>The value of carbon.spark.master is not valid in this version</source>
        <translation>قيمة carbon.spark.master غير صالحة في هذا الإصدار</translation>
    </message>
    <message>
        <source>Set it to local in DAS 3.0.x, to carbon in later versions</source>
        <translation>اضبطه على local في DAS 3.0.x، وعلى carbon في الإصدارات الأحدث</translation>
    </message>
    <message>
        <source>Spark requires clustering, which is off</source>
        <translation>يتطلب Spark وضع العنقود، وهو معطّل</translation>
    </message>
    <message>
        <source>Turn clustering on in axis2.xml</source>
        <translation>فعّل وضع العنقود في axis2.xml</translation>
    </message>
    <message>
        <source>Spark&apos;s symbolic link is missing</source>
        <translation>الرابط الرمزي لـ Spark مفقود</translation>
    </message>
    <message>
        <source>Create the link to the installation folder, with the same path on every node</source>
        <translation>أنشئ الرابط إلى مجلد التثبيت، بالمسار نفسه على كل عقدة</translation>
    </message>
    <message>
        <source>A script was started on a node that is not an analyzer</source>
        <translation>شُغّل برنامج نصي على عقدة ليست محللًا</translation>
    </message>
    <message>
        <source>Run it on an analyzer. Compare this node&apos;s start command with the runbook</source>
        <translation>شغّله على محلل. قارن أمر تشغيل هذه العقدة بدليل التشغيل</translation>
    </message>
    <message>
        <source>This version requires &quot;local&quot; to create a Spark cluster</source>
        <translation>يتطلب هذا الإصدار القيمة &quot;local&quot; لإنشاء عنقود Spark</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to local</source>
        <translation>اضبط carbon.spark.master على local</translation>
    </message>
    <message>
        <source>&quot;local&quot; is deprecated; use &quot;carbon&quot;</source>
        <translation>القيمة &quot;local&quot; مهملة؛ استخدم &quot;carbon&quot;</translation>
    </message>
    <message>
        <source>Set carbon.spark.master to carbon</source>
        <translation>اضبط carbon.spark.master على carbon</translation>
    </message>
    <message>
        <source>A script was started before the Spark cluster was ready</source>
        <translation>شُغّل برنامج نصي قبل أن يصبح عنقود Spark جاهزًا</translation>
    </message>
    <message>
        <source>If this continues, start at least as many analyzers as carbon.spark.master.count</source>
        <translation>إذا استمر هذا، فشغّل عددًا من المحللات لا يقل عن carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark worker stopped responding</source>
        <translation>توقف أحد عمال Spark عن الاستجابة</translation>
    </message>
    <message>
        <source>Check that the analyzer runs and has enough memory</source>
        <translation>تأكد من أن المحلل يعمل ولديه ذاكرة كافية</translation>
    </message>
    <message>
        <source>An indexer cannot be reached</source>
        <translation>يتعذر الوصول إلى أحد المفهرسات</translation>
    </message>
    <message>
        <source>More than one node commits</source>
        <translation>تتولى الإيداع أكثر من عقدة</translation>
    </message>
    <message>
        <source>Set AutoCommit to true on one node only</source>
        <translation>اضبط AutoCommit على true في عقدة واحدة فقط</translation>
    </message>
    <message>
        <source>Add the SVNKit and Trilead jars, then restart the server</source>
        <translation>أضف ملفات jar لـ SVNKit وTrilead، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>The URL of the deployment synchronizer is not valid</source>
        <translation>عنوان URL لمُزامِن النشر غير صالح</translation>
    </message>
    <message>
        <source>The folder in the Subversion repository could not be created</source>
        <translation>تعذر إنشاء المجلد في مستودع Subversion</translation>
    </message>
    <message>
        <source>Artifacts could not be committed to Subversion</source>
        <translation>تعذر إيداع العناصر البرمجية في Subversion</translation>
    </message>
    <message>
        <source>Unversioned files block the checkout from Subversion</source>
        <translation>تمنع ملفات غير خاضعة للتحكم بالإصدارات السحب من Subversion</translation>
    </message>
    <message>
        <source>If this continues, move deployment/server away and restart the server</source>
        <translation>إذا استمر هذا، فانقل deployment/server إلى مكان آخر وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>the log cannot be read: %1</source>
        <translation>تتعذر قراءة السجل: %1</translation>
    </message>
    <message>
        <source>the log is a pipe or a device, not a file</source>
        <translation>السجل أنبوب أو جهاز، وليس ملفًا</translation>
    </message>
    <message>
        <source>Log missing: %1</source>
        <translation>السجل مفقود: %1</translation>
    </message>
    <message>
        <source>The log contains no server messages</source>
        <translation>لا يحتوي السجل على رسائل من الخادم</translation>
    </message>
    <message>
        <source>Copy the older wso2carbon.log.YYYY-MM-DD to the same folder</source>
        <translation>انسخ ملفات wso2carbon.log.YYYY-MM-DD الأقدم إلى المجلد نفسه</translation>
    </message>
    <message>
        <source>The server waits for %1 servers of task type %2</source>
        <translation>ينتظر الخادم %1 من خوادم نوع المهمة %2</translation>
    </message>
    <message>
        <source>The server waits for %1</source>
        <translation>ينتظر الخادم %1</translation>
    </message>
    <message>
        <source>Find the first error above this line</source>
        <translation>ابحث عن أول خطأ فوق هذا السطر</translation>
    </message>
    <message>
        <source>The server is still starting</source>
        <translation>لا يزال الخادم قيد البدء</translation>
    </message>
    <message>
        <source>The server is stopped</source>
        <translation>الخادم متوقف</translation>
    </message>
    <message>
        <source>Clustering is off</source>
        <translation>وضع العنقود معطّل</translation>
    </message>
    <message>
        <source>Hazelcast uses %1 instead of axis2.xml</source>
        <translation>يستخدم Hazelcast الملف %1 بدلًا من axis2.xml</translation>
    </message>
    <message>
        <source>Remove hazelcast.xml or -Dhazelcast.config</source>
        <translation>أزل hazelcast.xml أو -Dhazelcast.config</translation>
    </message>
    <message>
        <source>The membership scheme is %1 instead of wka</source>
        <translation>نظام العضوية هو %1 بدلًا من wka</translation>
    </message>
    <message>
        <source>The cluster domain is %1 instead of %2</source>
        <translation>نطاق العنقود هو %1 بدلًا من %2</translation>
    </message>
    <message>
        <source>Hazelcast uses port %1 instead of %2</source>
        <translation>يستخدم Hazelcast المنفذ %1 بدلًا من %2</translation>
    </message>
    <message>
        <source>Hazelcast announces this node at %1 instead of %2</source>
        <translation>يعلن Hazelcast هذه العقدة بالعنوان %1 بدلًا من %2</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart one of them</source>
        <translation>افتح منفذ العنقود في الاتجاهين، ثم أعد تشغيل إحداهما</translation>
    </message>
    <message>
        <source>Not in one cluster with %1</source>
        <translation>ليست في عنقود واحد مع %1</translation>
    </message>
    <message>
        <source>%1 is in the cluster, but not in the plan</source>
        <translation>%1 في العنقود، لكنها ليست في الخطة</translation>
    </message>
    <message>
        <source>Add it to the plan, correct its address, or give it another domain</source>
        <translation>أضفها إلى الخطة، أو صحّح عنوانها، أو عيّن لها نطاقًا آخر</translation>
    </message>
    <message>
        <source>Split brain: %1 is also coordinator</source>
        <translation>انقسام العنقود: %1 منسّق أيضًا</translation>
    </message>
    <message>
        <source>Compare domain and members, and open the cluster port in both directions. Then restart the smaller cluster</source>
        <translation>قارن النطاق والأعضاء، وافتح منفذ العنقود في الاتجاهين. ثم أعد تشغيل العنقود الأصغر</translation>
    </message>
    <message>
        <source>Split brain: its leader is %1, unlike that of %2</source>
        <translation>انقسام العنقود: قائدها %1، بخلاف قائد %2</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 غير موجود</translation>
    </message>
    <message>
        <source>Spark runs only on this node</source>
        <translation>يعمل Spark على هذه العقدة فقط</translation>
    </message>
    <message>
        <source>Spark did not start</source>
        <translation>لم يبدأ Spark</translation>
    </message>
    <message>
        <source>Compare its start command with the runbook, and find errors above this line</source>
        <translation>قارن أمر تشغيلها بدليل التشغيل، وابحث عن الأخطاء فوق هذا السطر</translation>
    </message>
    <message>
        <source>Spark cannot run scripts; %1 of %2 masters are running</source>
        <translation>لا يستطيع Spark تشغيل البرامج النصية؛ يعمل %1 من %2 من الخوادم الرئيسية</translation>
    </message>
    <message>
        <source>Start at least as many analyzers as carbon.spark.master.count</source>
        <translation>شغّل عددًا من المحللات لا يقل عن carbon.spark.master.count</translation>
    </message>
    <message>
        <source>A Spark master runs, but the node is not an analyzer</source>
        <translation>يعمل خادم Spark رئيسي، لكن العقدة ليست محللًا</translation>
    </message>
    <message>
        <source>Restart it with the start command from the runbook</source>
        <translation>أعد تشغيل العقدة بأمر التشغيل الوارد في دليل التشغيل</translation>
    </message>
    <message>
        <source>It indexes, but is not an indexer</source>
        <translation>تقوم بالفهرسة، لكنها ليست مفهرسًا</translation>
    </message>
    <message>
        <source>The indexer does not index</source>
        <translation>المفهرس لا يقوم بالفهرسة</translation>
    </message>
    <message>
        <source>Event processing is not in HA mode: every result is published twice</source>
        <translation>معالجة الأحداث ليست في وضع HA: تُنشر كل نتيجة مرتين</translation>
    </message>
    <message>
        <source>Event processing did not start in HA mode</source>
        <translation>لم تبدأ معالجة الأحداث في وضع HA</translation>
    </message>
    <message>
        <source>%1 is also active: every result is published twice</source>
        <translation>%1 نشطة أيضًا: تُنشر كل نتيجة مرتين</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart one of them</source>
        <translation>قارن النطاق والأعضاء، ثم أعد تشغيل إحداهما</translation>
    </message>
    <message>
        <source>The stores may not be running</source>
        <translation>ربما لا تعمل المخازن</translation>
    </message>
    <message>
        <source>Find errors above this line</source>
        <translation>ابحث عن الأخطاء فوق هذا السطر</translation>
    </message>
    <message>
        <source>The shared registry is not mounted</source>
        <translation>سجل الموارد المشترك غير مركَّب</translation>
    </message>
    <message>
        <source>It commits artifacts, but only %1 may</source>
        <translation>تودع العناصر البرمجية، لكن ذلك مقصور على %1</translation>
    </message>
    <message>
        <source>the node that commits</source>
        <translation>عقدة الإيداع</translation>
    </message>
    <message numerus="yes">
        <source> (at least %n times)</source>
        <translation>
            <numerusform> (%n مرة على الأقل)</numerusform>
            <numerusform> (مرة واحدة على الأقل)</numerusform>
            <numerusform> (مرتان على الأقل)</numerusform>
            <numerusform> (%n مرات على الأقل)</numerusform>
            <numerusform> (%n مرة على الأقل)</numerusform>
            <numerusform> (%n مرة على الأقل)</numerusform>
        </translation>
    </message>
    <message>
        <source>HBase master</source>
        <translation>خادم HBase الرئيسي</translation>
    </message>
    <message>
        <source>NameNode</source>
        <translation>NameNode</translation>
    </message>
    <message>
        <source>ZooKeeper of HBase</source>
        <translation>ZooKeeper الخاص بـ HBase</translation>
    </message>
    <message>
        <source>The output folder. It is created if it is missing</source>
        <translation>مجلد الإخراج. يُنشأ إن لم يكن موجودًا</translation>
    </message>
    <message>
        <source>Only this node</source>
        <translation>هذه العقدة فقط</translation>
    </message>
    <message>
        <source>Creates a zip for each node, and a folder for the whole cluster</source>
        <translation>ينشئ ملف zip لكل عقدة، ومجلدًا للعنقود كله</translation>
    </message>
    <message>
        <source>unknown argument: %1</source>
        <translation>وسيطة غير معروفة: %1</translation>
    </message>
    <message>
        <source>%1 takes one value</source>
        <translation>يقبل %1 قيمة واحدة</translation>
    </message>
    <message>
        <source>See `%1`.</source>
        <translation>راجع `%1`.</translation>
    </message>
    <message>
        <source>The plan file</source>
        <translation>ملف الخطة</translation>
    </message>
    <message>
        <source>JSON file with the passwords, readable only by you</source>
        <translation>ملف JSON يحتوي على كلمات المرور، ولا يمكن لغيرك قراءته</translation>
    </message>
    <message>
        <source>Shows every line that will change, as a unified diff</source>
        <translation>يعرض كل سطر سيتغير، بتنسيق diff الموحد</translation>
    </message>
    <message>
        <source>%1 (default: %2)</source>
        <translation>%1 (الافتراضي: %2)</translation>
    </message>
    <message>
        <source>Prints this help</source>
        <translation>يطبع هذه المساعدة</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>الاستخدام: %1</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>أمثلة:</translation>
    </message>
    <message>
        <source>First steps:</source>
        <translation>الخطوات الأولى:</translation>
    </message>
    <message>
        <source>The password of the %1 user</source>
        <translation>كلمة مرور مستخدم %1</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>متغيرات البيئة:</translation>
    </message>
    <message>
        <source>Passwords are read from the --secrets file, the environment or the keyring. If one is missing, the terminal asks for it.</source>
        <translation>تُقرأ كلمات المرور من ملف --secrets أو من متغيرات البيئة أو من حلقة المفاتيح. وإذا نقصت إحداها، تُطلب في الطرفية.</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>رموز الخروج:</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>نجاح</translation>
    </message>
    <message>
        <source>errors or differences were found, or a test failed</source>
        <translation>عُثر على أخطاء أو فروق، أو فشل اختبار</translation>
    </message>
    <message>
        <source>reading or writing failed; existing files are unchanged</source>
        <translation>فشلت القراءة أو الكتابة؛ لم تتغير الملفات الموجودة</translation>
    </message>
    <message>
        <source>Sets up a cluster of WSO2 DAS or other WSO2 analytics from one plan file.</source>
        <translation>يُعدّ عنقودًا من WSO2 DAS أو غيره من منتجات تحليلات WSO2 انطلاقًا من ملف خطة واحد.</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>الخيارات:</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>يطبع الإصدار</translation>
    </message>
    <message>
        <source>More: %1</source>
        <translation>المزيد: %1</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>الوسيطات:</translation>
    </message>
    <message>
        <source>Imports an existing cluster into a plan, and lists its issues</source>
        <translation>يستورد عنقودًا موجودًا إلى خطة، ويسرد مشكلاته</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Passwords are not imported. Exit code 1: an error was found.</source>
        <translation>تأخذ الخطة القيمة الموجودة في معظم العقد. لا تُستورد كلمات المرور. رمز الخروج 1: عُثر على خطأ.</translation>
    </message>
    <message>
        <source>The plan file to create</source>
        <translation>ملف الخطة المراد إنشاؤه</translation>
    </message>
    <message>
        <source>Timeout for each target, in seconds</source>
        <translation>مهلة كل هدف، بالثواني</translation>
    </message>
    <message>
        <source>Lists the supported products</source>
        <translation>يسرد المنتجات المدعومة</translation>
    </message>
    <message>
        <source>Prints the id for the plan file, and the title.</source>
        <translation>يطبع المعرّف المستخدم في ملف الخطة، والاسم.</translation>
    </message>
    <message>
        <source>Checks the product profiles for mistakes</source>
        <translation>يفحص ملفات تعريف المنتجات بحثًا عن أخطاء</translation>
    </message>
    <message>
        <source>Also replaces files that were edited since. A backup of them is kept</source>
        <translation>يستبدل أيضًا الملفات التي عُدّلت لاحقًا، مع الاحتفاظ بنسخة احتياطية منها</translation>
    </message>
    <message>
        <source>Prints a complete sample plan</source>
        <translation>يطبع خطة نموذجية كاملة</translation>
    </message>
    <message>
        <source>fully-distributed, minimum-ha or custom. Default: depends on the product</source>
        <translation>fully-distributed أو minimum-ha أو custom. الافتراضي: حسب المنتج</translation>
    </message>
    <message>
        <source>Cannot create the folder %1.</source>
        <translation>يتعذر إنشاء المجلد %1.</translation>
    </message>
    <message>
        <source>Cannot write %1.</source>
        <translation>تتعذر كتابة %1.</translation>
    </message>
    <message>
        <source>Page to open: %1.</source>
        <translation>الصفحة المراد فتحها: %1.</translation>
    </message>
    <message>
        <source>Unknown page %1. Pages: %2.</source>
        <translation>الصفحة %1 غير معروفة. الصفحات: %2.</translation>
    </message>
    <message>
        <source>the output is incomplete: writing failed</source>
        <translation>المخرجات غير مكتملة: فشلت الكتابة</translation>
    </message>
    <message>
        <source>%1: backup of the previous file</source>
        <translation>%1: نسخة احتياطية من الملف السابق</translation>
    </message>
    <message>
        <source>Choose the product: --product %1</source>
        <translation>اختر المنتج: --product %1</translation>
    </message>
    <message>
        <source>The product, if it is not detected. For ids, see `das-setup products`</source>
        <translation>المنتج، إن لم يُكتشف. لمعرفة المعرّفات، راجع `das-setup products`</translation>
    </message>
    <message>
        <source>unknown key; use %1 and %2</source>
        <translation>مفتاح غير معروف؛ استخدم %1 و%2</translation>
    </message>
    <message>
        <source>permission denied; run this as its owner or as root</source>
        <translation>رُفض الإذن؛ شغّل هذا الأمر بصفة مالكه أو بصفة root</translation>
    </message>
    <message>
        <source>Start the indexers</source>
        <translation>تشغيل المفهرسات</translation>
    </message>
    <message>
        <source>is %1, not %2</source>
        <translation>هو %1، وليس %2</translation>
    </message>
    <message>
        <source>%1 is not supported: from version %2 on, it is based on Stream Processor</source>
        <translation>%1 غير مدعوم: فهو مبني على Stream Processor بدءًا من الإصدار %2</translation>
    </message>
    <message>
        <source>&quot;%1&quot; does not contain Data Analytics Server</source>
        <translation>لا يحتوي &quot;%1&quot; على Data Analytics Server</translation>
    </message>
    <message>
        <source>the version of this pack is unknown; it may be %1</source>
        <translation>إصدار هذه الحزمة غير معروف؛ قد يكون %1</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>المستخدمون والأذونات</translation>
    </message>
    <message>
        <source>Shared registry</source>
        <translation>سجل الموارد المشترك</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>المقاييس</translation>
    </message>
    <message>
        <source>Processed data</source>
        <translation>البيانات المعالَجة</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>الأحداث</translation>
    </message>
    <message>
        <source>the event store</source>
        <translation>مخزن الأحداث</translation>
    </message>
    <message>
        <source>must be %1</source>
        <translation>يجب أن يكون %1</translation>
    </message>
    <message>
        <source>not a response of HBase</source>
        <translation>ليست استجابة من HBase</translation>
    </message>
    <message>
        <source>%1 is not an HBase server: %2</source>
        <translation>%1 ليس خادم HBase: %2</translation>
    </message>
    <message>
        <source>Check the HBase logs</source>
        <translation>راجع سجلات HBase</translation>
    </message>
    <message>
        <source>%1 is not ready yet: %2</source>
        <translation>%1 غير جاهز بعد: %2</translation>
    </message>
    <message>
        <source>Check its log. HBase waits while HDFS is in safe mode</source>
        <translation>راجع سجله. ينتظر HBase ما دام HDFS في الوضع الآمن</translation>
    </message>
    <message>
        <source>The host names of the HBase servers resolve: %1</source>
        <translation>أمكن حل أسماء مضيفات خوادم HBase: %1</translation>
    </message>
    <message>
        <source>Start it: bin/hbase-daemon.sh start master</source>
        <translation>شغّله: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>Check the master&apos;s log. It waits while HDFS is in safe mode</source>
        <translation>راجع سجل الخادم الرئيسي. فهو ينتظر ما دام HDFS في الوضع الآمن</translation>
    </message>
    <message>
        <source>Start them. If they run: </source>
        <translation>شغّلها. وإن كانت تعمل: </translation>
    </message>
    <message>
        <source>HBase is still starting: its catalog is not available yet</source>
        <translation>لا يزال HBase قيد البدء: الكتالوج الخاص به غير متاح بعد</translation>
    </message>
    <message>
        <source>HBase requires Kerberos</source>
        <translation>يتطلب HBase استخدام Kerberos</translation>
    </message>
    <message>
        <source>not the address of a server of HBase</source>
        <translation>ليس عنوان خادم HBase</translation>
    </message>
    <message>
        <source>The NameNode does not show the permissions</source>
        <translation>لا يعرض NameNode الأذونات</translation>
    </message>
    <message>
        <source>%1 can write to %2</source>
        <translation>يستطيع %1 الكتابة في %2</translation>
    </message>
    <message>
        <source>Only %1 can write to %2, where DAS stores its indexes</source>
        <translation>لا يستطيع إلا %1 الكتابة في %2، حيث يخزّن DAS فهارسه</translation>
    </message>
    <message>
        <source>Not tested: the NameNode&apos;s web pages do not list them</source>
        <translation>لم يُختبر: لا تسردها صفحات ويب NameNode</translation>
    </message>
    <message>
        <source>Accept connections: %1</source>
        <translation>تقبل الاتصالات: %1</translation>
    </message>
    <message>
        <source>Open the firewall. If a DataNode joined as 127.0.0.1, correct its hosts file and restart it</source>
        <translation>افتح جدار الحماية. إذا انضم DataNode بالعنوان 127.0.0.1، فصحّح ملف hosts الخاص به وأعد تشغيله</translation>
    </message>
    <message>
        <source>Writing</source>
        <translation>الكتابة</translation>
    </message>
    <message>
        <source>DataNodes</source>
        <translation>خوادم DataNode</translation>
    </message>
    <message>
        <source>MariaDB Connector/J requires URL parameters</source>
        <translation>يتطلب MariaDB Connector/J معاملات URL</translation>
    </message>
    <message>
        <source>Use Connector/J %1 or newer</source>
        <translation>استخدم Connector/J %1 أو أحدث</translation>
    </message>
    <message>
        <source>The driver rejects %1 without encryption until another client has signed in</source>
        <translation>يرفض برنامج التشغيل %1 دون تشفير إلى أن يسجّل عميل آخر الدخول</translation>
    </message>
    <message>
        <source>Add allowPublicKeyRetrieval=true to the JDBC URL</source>
        <translation>أضف allowPublicKeyRetrieval=true إلى عنوان JDBC URL</translation>
    </message>
    <message>
        <source>%1 is %2: its tables would fail with error %3</source>
        <translation>تستخدم %1 مجموعة الأحرف %2: سيفشل إنشاء جداولها بالخطأ %3</translation>
    </message>
    <message>
        <source>%1 contains only some of its tables: a script or -Dsetup was interrupted</source>
        <translation>لا تحتوي %1 إلا على بعض جداولها: انقطع برنامج نصي أو -Dsetup</translation>
    </message>
    <message>
        <source>Drop %1 and create it again before you run its script</source>
        <translation>احذف %1 وأنشئها من جديد قبل تشغيل برنامجها النصي</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this before it has tables: ALTER DATABASE %1 CHARACTER SET utf8</source>
        <translation>تقتصر أسماء المستخدمين على الأحرف اللاتينية. لتغيير ذلك قبل إنشاء الجداول: ALTER DATABASE %1 CHARACTER SET utf8</translation>
    </message>
    <message>
        <source>User names can contain only Latin letters. To change this, add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>تقتصر أسماء المستخدمين على الأحرف اللاتينية. لتغيير ذلك، أضف characterEncoding=UTF-8 إلى عنوان JDBC URL</translation>
    </message>
    <message>
        <source>The repository already contains files. They replace folders of the same names on a new node</source>
        <translation>يحتوي المستودع على ملفات بالفعل. ستحل محل المجلدات التي لها الأسماء نفسها على أي عقدة جديدة</translation>
    </message>
    <message>
        <source>, or create the missing folder: svn mkdir --parents %1</source>
        <translation>، أو أنشئ المجلد المفقود: svn mkdir --parents %1</translation>
    </message>
    <message>
        <source>%1 is too old: 1.7 or newer is required</source>
        <translation>%1 قديم جدًا: يلزم الإصدار 1.7 أو أحدث</translation>
    </message>
    <message>
        <source>All nodes share it, so it must be on %1.</source>
        <translation>تتشاركها كل العقد، لذا يجب أن تكون على %1.</translation>
    </message>
    <message>
        <source>%1 is not a MySQL driver</source>
        <translation>%1 ليس برنامج تشغيل MySQL</translation>
    </message>
    <message>
        <source>It contains another library.</source>
        <translation>يحتوي على مكتبة أخرى.</translation>
    </message>
    <message>
        <source>%1 is not an OSGi bundle, so the servers ignore it</source>
        <translation>%1 ليس وحدة OSGi، لذا تتجاهله الخوادم</translation>
    </message>
    <message>
        <source>With %1 large events are lost</source>
        <translation>مع %1 تُفقد الأحداث الكبيرة</translation>
    </message>
    <message>
        <source>With %1 no event can be stored</source>
        <translation>مع %1 لا يمكن تخزين أي حدث</translation>
    </message>
    <message>
        <source>Connector/J 5.1 then fails to store events.</source>
        <translation>عندئذ يفشل Connector/J 5.1 في تخزين الأحداث.</translation>
    </message>
    <message>
        <source>Remove the parameter</source>
        <translation>أزل المعامل</translation>
    </message>
    <message>
        <source>It requires Java 17. These servers run on Java 7 or 8.</source>
        <translation>يتطلب Java 17. تعمل هذه الخوادم على Java 7 أو 8.</translation>
    </message>
    <message>
        <source>Analytics does not recognize the database through this driver.</source>
        <translation>لا تتعرف التحليلات على قاعدة البيانات عبر برنامج التشغيل هذا.</translation>
    </message>
    <message>
        <source>Use MySQL Connector/J, which also supports MariaDB</source>
        <translation>استخدم MySQL Connector/J، فهو يدعم MariaDB أيضًا</translation>
    </message>
    <message>
        <source>Without them, analytics does not recognize the database. MySQL Connector/J also supports MariaDB.</source>
        <translation>من دونها لا تتعرف التحليلات على قاعدة البيانات. يدعم MySQL Connector/J خادم MariaDB أيضًا.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>أضف %1</translation>
    </message>
    <message>
        <source>The driver class has another name from Connector/J 8 on</source>
        <translation>لفئة برنامج التشغيل اسم آخر بدءًا من Connector/J 8</translation>
    </message>
    <message>
        <source>The installation folder of %1 has a space in its path</source>
        <translation>في مسار مجلد تثبيت %1 مسافة</translation>
    </message>
    <message>
        <source>The server does not start from such a folder.</source>
        <translation>لا يبدأ الخادم من مجلد كهذا.</translation>
    </message>
    <message>
        <source>Unpack the product pack in a folder without spaces</source>
        <translation>فك ضغط حزمة المنتج في مجلد بلا مسافات</translation>
    </message>
    <message>
        <source>Indexers treat nodes with the same ID as one node.</source>
        <translation>تعامل المفهرسات العقد ذات المعرّف نفسه كعقدة واحدة.</translation>
    </message>
    <message>
        <source>The product pack has been started: every node would get its node ID, %1</source>
        <translation>سبق تشغيل حزمة المنتج: ستأخذ كل العقد معرّف العقدة الخاص بها، %1</translation>
    </message>
    <message>
        <source>Delete %1 in the installation folder of %2 before it starts</source>
        <translation>احذف %1 من مجلد تثبيت %2 قبل تشغيلها</translation>
    </message>
    <message>
        <source>%1 has no %2 driver</source>
        <translation>%1 بلا برنامج تشغيل %2</translation>
    </message>
    <message>
        <source>This version loads the %1 driver from %2. Without it, no datasource connects.</source>
        <translation>يحمّل هذا الإصدار برنامج تشغيل %1 من %2. ومن دونه لا يتصل أي مصدر بيانات.</translation>
    </message>
    <message>
        <source>The events are stored in %1.</source>
        <translation>تُخزَّن الأحداث في %1.</translation>
    </message>
    <message>
        <source>the log contains several containers, such as %1; save each in a separate file</source>
        <translation>يحتوي السجل على عدة حاويات، مثل %1؛ احفظ كلًا منها في ملف منفصل</translation>
    </message>
    <message>
        <source>Spark uses the address %1 instead of %2</source>
        <translation>يستخدم Spark العنوان %1 بدلًا من %2</translation>
    </message>
    <message>
        <source>Restart the node with SPARK_LOCAL_IP=%1 before the start command</source>
        <translation>أعد تشغيل العقدة مع وضع SPARK_LOCAL_IP=%1 قبل أمر التشغيل</translation>
    </message>
    <message>
        <source>Remove the network interface that was added last, such as docker0</source>
        <translation>أزل آخر واجهة شبكة أضيفت، مثل docker0</translation>
    </message>
    <message>
        <source>the pack is %1, but the plan is for %2; choose another pack or product</source>
        <translation>الحزمة هي %1، لكن الخطة لـ %2؛ اختر حزمة أخرى أو منتجًا آخر</translation>
    </message>
    <message>
        <source>A disk of the node is full</source>
        <translation>أحد أقراص العقدة ممتلئ</translation>
    </message>
    <message>
        <source>A table is missing</source>
        <translation>أحد الجداول مفقود</translation>
    </message>
    <message>
        <source>Add the URL parameter allowPublicKeyRetrieval=true</source>
        <translation>أضف معامل URL التالي: allowPublicKeyRetrieval=true</translation>
    </message>
    <message>
        <source>All connections of a datasource are in use</source>
        <translation>كل اتصالات أحد مصادر البيانات قيد الاستخدام</translation>
    </message>
    <message>
        <source>Harmless at a start with -Dsetup</source>
        <translation>غير ضار عند التشغيل مع -Dsetup</translation>
    </message>
    <message>
        <source>Start the DataNodes, check their addresses, and open their port</source>
        <translation>شغّل خوادم DataNode، وتحقق من عناوينها، وافتح منفذها</translation>
    </message>
    <message>
        <source>Compare rdbms-config.xml with the original file. It may be from an older version</source>
        <translation>قارن rdbms-config.xml بالملف الأصلي. قد يكون من إصدار أقدم</translation>
    </message>
    <message>
        <source>Correct the name in the hosts file. From DAS 3.1.0 on, you can also put SPARK_LOCAL_IP=ADDRESS before the start command</source>
        <translation>صحّح الاسم في ملف hosts. بدءًا من DAS 3.1.0، يمكنك أيضًا وضع SPARK_LOCAL_IP=ADDRESS قبل أمر التشغيل</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET latin1</source>
        <translation>احذف قاعدة البيانات وأنشئها مع CHARACTER SET latin1</translation>
    </message>
    <message>
        <source>HBase was still starting</source>
        <translation>كان HBase لا يزال قيد البدء</translation>
    </message>
    <message>
        <source>Permission denied by HDFS for the server&apos;s user</source>
        <translation>رفض HDFS الإذن لمستخدم الخادم</translation>
    </message>
    <message>
        <source>Free disk space, then restart the server</source>
        <translation>أخلِ مساحة على القرص، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Create the folder /_data with that user as owner. Use the same user on all nodes</source>
        <translation>أنشئ المجلد /_data واجعل ذلك المستخدم مالكه. استخدم المستخدم نفسه على كل العقد</translation>
    </message>
    <message>
        <source>The JDBC driver may not retrieve the server&apos;s public key</source>
        <translation>غير مسموح لبرنامج تشغيل JDBC بجلب المفتاح العام للخادم</translation>
    </message>
    <message>
        <source>Enter the active NameNode in the plan, then deploy again</source>
        <translation>أدخل NameNode النشط في الخطة، ثم انشر مرة أخرى</translation>
    </message>
    <message>
        <source>This node cannot reach any HDFS DataNode</source>
        <translation>لا تستطيع هذه العقدة الوصول إلى أي DataNode في HDFS</translation>
    </message>
    <message>
        <source>Increase the user&apos;s limit (nofile), then restart the server</source>
        <translation>ارفع حدّ المستخدم (nofile)، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Run the pack&apos;s script on that database, as described in the runbook</source>
        <translation>شغّل البرنامج النصي للحزمة على قاعدة البيانات تلك، كما يوضح دليل التشغيل</translation>
    </message>
    <message>
        <source>recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml</source>
        <translation>recordMergeQuery وrecordInsertQuery غير موجودين في rdbms-config.xml</translation>
    </message>
    <message>
        <source>The host name leads to an address that this host does not have</source>
        <translation>يؤدي اسم المضيف إلى عنوان لا يملكه هذا المضيف</translation>
    </message>
    <message>
        <source>The NameNode in the plan is on standby</source>
        <translation>خادم NameNode المذكور في الخطة في وضع الاحتياط</translation>
    </message>
    <message>
        <source>The server&apos;s user has reached the limit of open files</source>
        <translation>بلغ مستخدم الخادم الحد الأقصى للملفات المفتوحة</translation>
    </message>
    <message>
        <source>The server ran out of memory</source>
        <translation>نفدت ذاكرة الخادم</translation>
    </message>
    <message>
        <source>The event store does not support the character sets utf8 and utf8mb4</source>
        <translation>لا يدعم مخزن الأحداث مجموعتي الأحرف utf8 وutf8mb4</translation>
    </message>
    <message>
        <source>This node still uses a member that has left the cluster</source>
        <translation>لا تزال هذه العقدة تستخدم عضوًا غادر العنقود</translation>
    </message>
    <message>
        <source>Wait until HBase is ready and HDFS is out of safe mode, then restart the node</source>
        <translation>انتظر حتى يصبح HBase جاهزًا ويخرج HDFS من الوضع الآمن، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>the external Spark master</source>
        <translation>خادم Spark الرئيسي الخارجي</translation>
    </message>
    <message>
        <source>%1. Without this change, the node keeps working as now.</source>
        <translation>%1. من دون هذا التغيير، تواصل العقدة العمل كما هي الآن.</translation>
    </message>
    <message>
        <source>Deploy the plan, or leave the node unchanged</source>
        <translation>انشر الخطة، أو اترك العقدة دون تغيير</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>الكل (%1)</translation>
    </message>
    <message>
        <source>the kind of database server</source>
        <translation>نوع خادم قاعدة البيانات</translation>
    </message>
    <message>
        <source>the database</source>
        <translation>قاعدة البيانات</translation>
    </message>
    <message>
        <source>the URL</source>
        <translation>عنوان URL</translation>
    </message>
    <message>
        <source>The other nodes use a server. It works, but is lost with the node.</source>
        <translation>تستخدم العقد الأخرى خادمًا. الملف يعمل، لكنه يضيع بضياع العقدة.</translation>
    </message>
    <message>
        <source>Use a database on the server</source>
        <translation>استخدم قاعدة بيانات على الخادم</translation>
    </message>
    <message>
        <source>%1 mounts %2 twice</source>
        <translation>تركّب %1 المسار %2 مرتين</translation>
    </message>
    <message>
        <source>The first is in line %1. The registry then does not start.</source>
        <translation>الأولى في السطر %1. عندئذ لا يبدأ سجل الموارد.</translation>
    </message>
    <message>
        <source>Remove one of the two</source>
        <translation>أزل إحدى الاثنتين</translation>
    </message>
    <message>
        <source>Shared configuration registry</source>
        <translation>سجل موارد التكوين المشترك</translation>
    </message>
    <message>
        <source>the mounted configuration registry</source>
        <translation>سجل موارد التكوين المركَّب</translation>
    </message>
    <message>
        <source>must contain at least one</source>
        <translation>يجب أن يحتوي على عنصر واحد على الأقل</translation>
    </message>
    <message>
        <source>use only letters, digits, - and _, not &quot;%1&quot;</source>
        <translation>استخدم الأحرف والأرقام و - و _ فقط، وليس &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1 is not supported; this program supports versions up to %2</source>
        <translation>%1 غير مدعوم؛ يدعم هذا البرنامج الإصدارات حتى %2</translation>
    </message>
    <message>
        <source>The database &quot;%1&quot; is a separate file on each node</source>
        <translation>قاعدة البيانات &quot;%1&quot; ملف منفصل على كل عقدة</translation>
    </message>
    <message>
        <source>Move it to the database server</source>
        <translation>انقلها إلى خادم قاعدة البيانات</translation>
    </message>
    <message>
        <source>The %1 host is missing</source>
        <translation>مضيف %1 مفقود</translation>
    </message>
    <message>
        <source>The %1 user is missing</source>
        <translation>مستخدم %1 مفقود</translation>
    </message>
    <message>
        <source>Product packs do not include the %1 driver. Without it, no datasource connects.</source>
        <translation>لا تتضمن حزم المنتج برنامج تشغيل %1. ومن دونه لا يتصل أي مصدر بيانات.</translation>
    </message>
    <message>
        <source>The %1 service name is missing</source>
        <translation>اسم خدمة %1 مفقود</translation>
    </message>
    <message>
        <source>The JDBC URL needs a service name or a SID.</source>
        <translation>يحتاج عنوان JDBC URL إلى اسم خدمة أو SID.</translation>
    </message>
    <message>
        <source>Enter the service name or SID</source>
        <translation>أدخل اسم الخدمة أو SID</translation>
    </message>
    <message>
        <source>Use IP addresses for all nodes, or DNS names for all.</source>
        <translation>استخدم عناوين IP لكل العقد، أو أسماء DNS لها كلها.</translation>
    </message>
    <message>
        <source>the service</source>
        <translation>الخدمة</translation>
    </message>
    <message>
        <source>Deploy anyway?</source>
        <translation>هل تريد النشر على أي حال؟</translation>
    </message>
    <message>
        <source>Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts</source>
        <translation>يختبر الاتصالات بقواعد البيانات وZooKeeper وHBase وHDFS وSubversion والمضيفات</translation>
    </message>
    <message>
        <source>Only these services: databases, zookeeper, hbase, hdfs, svn, hosts</source>
        <translation>هذه الخدمات فقط: databases, zookeeper, hbase, hdfs, svn, hosts</translation>
    </message>
    <message>
        <source>%1 (press Enter to keep the current one)</source>
        <translation>%1 (اضغط Enter للإبقاء على الحالية)</translation>
    </message>
    <message>
        <source>Send events from API Manager</source>
        <translation>إرسال الأحداث من API Manager</translation>
    </message>
    <message>
        <source>Show statistics in API Manager</source>
        <translation>عرض الإحصاءات في API Manager</translation>
    </message>
    <message>
        <source>Send events from Identity Server</source>
        <translation>إرسال الأحداث من Identity Server</translation>
    </message>
    <message>
        <source>Publish sign-ins and sessions from Identity Server</source>
        <translation>نشر عمليات تسجيل الدخول والجلسات من Identity Server</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these listeners in repository/conf/identity/identity.xml. Then restart Identity Server.</source>
        <translation>على كل عقدة Identity Server، استبدل هذه المستمعات في repository/conf/identity/identity.xml. ثم أعد تشغيل Identity Server.</translation>
    </message>
    <message>
        <source>Send events from the ESB</source>
        <translation>إرسال الأحداث من ESB</translation>
    </message>
    <message>
        <source>Collect statistics in the ESB</source>
        <translation>جمع الإحصاءات في ESB</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>إحصاءات API Manager</translation>
    </message>
    <message>
        <source>the statistics of API Manager</source>
        <translation>إحصاءات API Manager</translation>
    </message>
    <message>
        <source>Locations of IP addresses</source>
        <translation>مواقع عناوين IP</translation>
    </message>
    <message>
        <source>the locations of IP addresses</source>
        <translation>مواقع عناوين IP</translation>
    </message>
    <message>
        <source>%1 was interrupted: %2</source>
        <translation>انقطع %1: %2</translation>
    </message>
    <message>
        <source>The plan has no %1 server</source>
        <translation>ليس في الخطة خادم %1</translation>
    </message>
    <message>
        <source>tables: %1</source>
        <translation>الجداول: %1</translation>
    </message>
    <message>
        <source>all empty</source>
        <translation>كلها فارغة</translation>
    </message>
    <message>
        <source>%1 of %2 databases are missing, and %3 cannot create them: %4</source>
        <translation>%1 من %2 من قواعد البيانات مفقودة، ولا يستطيع %3 إنشاءها: %4</translation>
    </message>
    <message>
        <source>User and databases were not tested</source>
        <translation>لم يُختبر المستخدم ولا قواعد البيانات</translation>
    </message>
    <message>
        <source>%1 accepts connections</source>
        <translation>يقبل %1 الاتصالات</translation>
    </message>
    <message>
        <source>Choose a driver for the Java version of the nodes</source>
        <translation>اختر برنامج تشغيل يناسب إصدار Java على العقد</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 as %3: %4</source>
        <translation>يتعذر على %1 الاتصال بـ %2 باسم %3: %4</translation>
    </message>
    <message>
        <source>%1 cannot connect to %2 within %3</source>
        <translation>يتعذر على %1 الاتصال بـ %2 خلال %3</translation>
    </message>
    <message>
        <source>The URL parameters turn off encryption</source>
        <translation>تعطّل معاملات URL التشفير</translation>
    </message>
    <message>
        <source>%1 signed in</source>
        <translation>سجّل %1 الدخول</translation>
    </message>
    <message>
        <source>%1 did not finish the sign-in of %2 within %3</source>
        <translation>لم يُكمل %1 تسجيل دخول %2 خلال %3</translation>
    </message>
    <message>
        <source>Check the load of the server, and proxies or firewalls on the way. Or allow more time for the test</source>
        <translation>تحقق من الحمل على الخادم، ومن الخوادم الوكيلة أو جدران الحماية في الطريق. أو امنح الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>similar problems with %1</source>
        <translation>مشكلات مماثلة في %1</translation>
    </message>
    <message>
        <source>As the owner of the database %1: </source>
        <translation>بصفة مالك قاعدة البيانات %1: </translation>
    </message>
    <message>
        <source>%1 has no schema %2 for %3</source>
        <translation>ليس في %1 مخطط %2 لـ %3</translation>
    </message>
    <message>
        <source>%1 cannot create tables in %2</source>
        <translation>لا يستطيع %1 إنشاء جداول في %2</translation>
    </message>
    <message>
        <source>%1 cannot read and write %2 of the %3 tables in %4</source>
        <translation>لا يستطيع %1 القراءة والكتابة في %2 من أصل %3 من جداول %4</translation>
    </message>
    <message>
        <source>Create the databases again with ENCODING &apos;UTF8&apos; TEMPLATE template0</source>
        <translation>أنشئ قواعد البيانات من جديد مع ENCODING &apos;UTF8&apos; TEMPLATE template0</translation>
    </message>
    <message>
        <source>The databases are missing</source>
        <translation>قواعد البيانات مفقودة</translation>
    </message>
    <message>
        <source>PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use</source>
        <translation>لا يدعم PostgreSQL %1 العبارة ON CONFLICT التي يستخدمها Spark ومخزن الأحداث</translation>
    </message>
    <message>
        <source>Use PostgreSQL 9.5 or newer</source>
        <translation>استخدم PostgreSQL 9.5 أو أحدث</translation>
    </message>
    <message>
        <source>A standby, which the driver skips</source>
        <translation>خادم احتياطي، يتخطاه برنامج التشغيل</translation>
    </message>
    <message>
        <source>Set max_connections to %1 in postgresql.conf and restart the server</source>
        <translation>اضبط max_connections على %1 في postgresql.conf وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption = &apos;md5&apos;, set the user&apos;s password again, and use md5 in pg_hba.conf</source>
        <translation>استخدم PostgreSQL JDBC 42.2.29 مع Java 8 على العقد. أما مع Java 7 فنفّذ SET password_encryption = &apos;md5&apos;، وأعد تعيين كلمة مرور المستخدم، واستخدم md5 في pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 does not support SCRAM passwords, which the user has</source>
        <translation>لا يدعم %1 كلمات مرور SCRAM، وكلمة مرور المستخدم منها</translation>
    </message>
    <message>
        <source>The role %1 cannot sign in</source>
        <translation>لا يستطيع الدور %1 تسجيل الدخول</translation>
    </message>
    <message>
        <source>Ask an administrator to run ALTER ROLE ... LOGIN for it</source>
        <translation>اطلب من أحد المسؤولين تنفيذ ALTER ROLE ... LOGIN له</translation>
    </message>
    <message>
        <source>%2 does not allow %1 to connect from this computer</source>
        <translation>لا يسمح %2 للمستخدم %1 بالاتصال من هذا الحاسوب</translation>
    </message>
    <message>
        <source>Add the addresses of all nodes and of this computer to pg_hba.conf, and reload the server. Response: %3</source>
        <translation>أضف عناوين كل العقد وعنوان هذا الحاسوب إلى pg_hba.conf، وأعد تحميل تكوين الخادم. الاستجابة: %3</translation>
    </message>
    <message>
        <source>Increase max_connections, or the limit of the user or database. Response: %3</source>
        <translation>ارفع max_connections، أو حدّ المستخدم أو قاعدة البيانات. الاستجابة: %3</translation>
    </message>
    <message>
        <source>%2 does not accept connections now: %3</source>
        <translation>لا يقبل %2 الاتصالات الآن: %3</translation>
    </message>
    <message>
        <source>Wait until it has started, then test again</source>
        <translation>انتظر حتى يكتمل تشغيله، ثم أعد الاختبار</translation>
    </message>
    <message>
        <source>Ask an administrator to do it, or to grant the privileges</source>
        <translation>اطلب من أحد المسؤولين تنفيذ ذلك، أو منح الامتيازات</translation>
    </message>
    <message>
        <source>Enter the primary server, not a standby</source>
        <translation>أدخل الخادم الأساسي لا خادمًا احتياطيًا</translation>
    </message>
    <message>
        <source>The user does not exist on %2: %3</source>
        <translation>المستخدم غير موجود على %2: %3</translation>
    </message>
    <message>
        <source>Ask an administrator to create it first: CREATE ROLE ... LOGIN PASSWORD ...</source>
        <translation>اطلب من أحد المسؤولين إنشاءه أولًا: CREATE ROLE ... LOGIN PASSWORD ...</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL server: %2</source>
        <translation>%1 ليس خادم PostgreSQL: %2</translation>
    </message>
    <message>
        <source>Check the port; PostgreSQL&apos;s is 5432 by default</source>
        <translation>تحقق من المنفذ؛ منفذ PostgreSQL الافتراضي هو 5432</translation>
    </message>
    <message>
        <source>Turn on ssl on the server, or set sslmode=prefer in the JDBC URL</source>
        <translation>فعّل ssl على الخادم، أو عيّن sslmode=prefer في عنوان JDBC URL</translation>
    </message>
    <message>
        <source>Cannot establish an encrypted connection to %1: %2</source>
        <translation>يتعذر إنشاء اتصال مشفر مع %1: %2</translation>
    </message>
    <message>
        <source>%1 requests the password of %2 unencrypted. It was not sent</source>
        <translation>يطلب %1 كلمة مرور %2 دون تشفير. لم تُرسل كلمة المرور</translation>
    </message>
    <message>
        <source>Use scram-sha-256 or md5 instead of password in pg_hba.conf, or turn on ssl on the server</source>
        <translation>استخدم scram-sha-256 أو md5 بدلًا من password في pg_hba.conf، أو فعّل ssl على الخادم</translation>
    </message>
    <message>
        <source>Check the error log of the server</source>
        <translation>راجع سجل أخطاء الخادم</translation>
    </message>
    <message>
        <source>API Manager and all nodes share it, so it must be on %1.</source>
        <translation>يتشاركها API Manager وكل العقد، لذا يجب أن تكون على %1.</translation>
    </message>
    <message>
        <source>The config registry of the nodes is mounted at /_system/config</source>
        <translation>سجل موارد التكوين الخاص بالعقد مركَّب عند /_system/config</translation>
    </message>
    <message>
        <source>The product that sends the events uses the same path. They would overwrite each other&apos;s data.</source>
        <translation>يستخدم المنتج الذي يرسل الأحداث المسار نفسه. سيكتب كل منهما فوق بيانات الآخر.</translation>
    </message>
    <message>
        <source>%1 and %2 have different mail settings</source>
        <translation>إعدادات البريد مختلفة بين %1 و%2</translation>
    </message>
    <message>
        <source>Either of them may send the alerts.</source>
        <translation>قد ترسل أي منهما التنبيهات.</translation>
    </message>
    <message>
        <source>Enter the same mail server in output-event-adapters.xml of both</source>
        <translation>أدخل خادم البريد نفسه في output-event-adapters.xml على كلتيهما</translation>
    </message>
    <message>
        <source>API Manager&apos;s statistics database is not available to Spark</source>
        <translation>قاعدة بيانات إحصاءات API Manager غير متاحة لـ Spark</translation>
    </message>
    <message>
        <source>%1 is missing (the password of %2). Enter it on the Databases page, or use --secrets FILE</source>
        <translation>%1 مفقودة (كلمة مرور %2). أدخلها في صفحة قواعد البيانات، أو استخدم --secrets FILE</translation>
    </message>
    <message>
        <source>With --create: also creates the tables</source>
        <translation>مع --create: ينشئ الجداول أيضًا</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>لا توجد مفاتيح مضيفات غير معروفة. هل تريد الوثوق؟</numerusform>
            <numerusform>مفتاح مضيف واحد غير معروف. هل تثق به؟</numerusform>
            <numerusform>مفتاحا مضيف غير معروفين. هل تثق بهما؟</numerusform>
            <numerusform>%n مفاتيح مضيفات غير معروفة. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف غير معروف. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف غير معروف. هل تثق بها؟</numerusform>
        </translation>
    </message>
    <message>
        <source>nothing was changed; use --new-keys to trust unknown host keys</source>
        <translation>لم يتغير شيء؛ استخدم --new-keys للوثوق بمفاتيح المضيفات غير المعروفة</translation>
    </message>
    <message>
        <source>Shows what would be done on each node, and changes nothing</source>
        <translation>يعرض ما سيُنفَّذ على كل عقدة، ولا يغيّر شيئًا</translation>
    </message>
    <message>
        <source>Does not create databases and tables</source>
        <translation>لا ينشئ قواعد البيانات والجداول</translation>
    </message>
    <message>
        <source>Trusts unknown host keys. A changed host key is always rejected</source>
        <translation>يثق بمفاتيح المضيفات غير المعروفة. يُرفض دائمًا مفتاح المضيف الذي تغيّر</translation>
    </message>
    <message>
        <source>Send events</source>
        <translation>إرسال الأحداث</translation>
    </message>
    <message>
        <source>Load balance the dashboards with nginx</source>
        <translation>موازنة أحمال لوحات المعلومات باستخدام nginx</translation>
    </message>
    <message>
        <source>Another program is creating its tables. Try again later</source>
        <translation>ينشئ برنامج آخر جداولها الآن. حاول لاحقًا</translation>
    </message>
    <message>
        <source>It may contain only some of its tables. Drop it to create it again</source>
        <translation>قد لا تحتوي إلا على بعض جداولها. احذفها لإنشائها من جديد</translation>
    </message>
    <message>
        <source>%1 has no schema there for the tables</source>
        <translation>ليس لدى %1 هناك مخطط للجداول</translation>
    </message>
    <message numerus="yes">
        <source>created the tables of %n databases</source>
        <translation>
            <numerusform>لم تُنشأ جداول أي قاعدة بيانات</numerusform>
            <numerusform>أُنشئت جداول قاعدة بيانات واحدة</numerusform>
            <numerusform>أُنشئت جداول قاعدتي بيانات</numerusform>
            <numerusform>أُنشئت جداول %n قواعد بيانات</numerusform>
            <numerusform>أُنشئت جداول %n قاعدة بيانات</numerusform>
            <numerusform>أُنشئت جداول %n قاعدة بيانات</numerusform>
        </translation>
    </message>
    <message>
        <source>creating databases and tables</source>
        <translation>جارٍ إنشاء قواعد البيانات والجداول</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>تُشغَّل</translation>
    </message>
    <message>
        <source>%1: its server stops, and its original files are restored</source>
        <translation>%1: يتوقف خادمها، وتُستعاد ملفاتها الأصلية</translation>
    </message>
    <message>
        <source>restarts with its previous files</source>
        <translation>يعاد تشغيلها بملفاتها السابقة</translation>
    </message>
    <message>
        <source>restarts, because its start command changes</source>
        <translation>يعاد تشغيلها لأن أمر تشغيلها يتغير</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>يعاد تشغيلها: %1</translation>
    </message>
    <message>
        <source>%1; no other node takes over meanwhile</source>
        <translation>%1؛ لا تحل محلها أي عقدة أخرى في هذه الأثناء</translation>
    </message>
    <message>
        <source>keeps running unchanged</source>
        <translation>تواصل العمل دون تغيير</translation>
    </message>
    <message>
        <source>keeps running, and reads %1 at its next start</source>
        <translation>تواصل العمل، وتقرأ %1 عند تشغيلها التالي</translation>
    </message>
    <message>
        <source>is replaced</source>
        <translation>تُستبدل</translation>
    </message>
    <message>
        <source>is no longer in the plan</source>
        <translation>لم تعد في الخطة</translation>
    </message>
    <message>
        <source>does not change</source>
        <translation>لا تتغير</translation>
    </message>
    <message>
        <source>It is running again with its previous files</source>
        <translation>عادت إلى العمل بملفاتها السابقة</translation>
    </message>
    <message>
        <source>%1 cannot be read</source>
        <translation>تتعذر قراءة %1</translation>
    </message>
    <message>
        <source>The file is missing, or not a jar file.</source>
        <translation>الملف مفقود، أو ليس ملف jar.</translation>
    </message>
    <message>
        <source>DAS Setup can create a bundle for it, but cannot deploy to it.</source>
        <translation>يستطيع DAS Setup إنشاء رزمة لها، لكن لا يستطيع النشر عليها.</translation>
    </message>
    <message>
        <source>The installation folders of %1</source>
        <translation>مجلدات تثبيت %1</translation>
    </message>
    <message>
        <source>%1 have no %2 driver</source>
        <translation>%1 بلا برنامج تشغيل %2</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>أدخل المسار الكامل</translation>
    </message>
    <message>
        <source>Only the file permissions protect the key.</source>
        <translation>لا يحمي المفتاح إلا أذونات الملف.</translation>
    </message>
    <message>
        <source>Choose a supported product</source>
        <translation>اختر منتجًا مدعومًا</translation>
    </message>
    <message>
        <source>Choose the pack of a supported product</source>
        <translation>اختر حزمة منتج مدعوم</translation>
    </message>
    <message>
        <source>%1: renamed, because it is no longer in the plan</source>
        <translation>%1: أعيدت تسميته لأنه لم يعد في الخطة</translation>
    </message>
    <message>
        <source>%1 on %2: the administrator must save the SQL below as %3 and run: %4</source>
        <translation>%1 على %2: يجب أن يحفظ المسؤول عبارات SQL أدناه باسم %3 ثم يشغّل: %4</translation>
    </message>
    <message>
        <source>To create the tables as well, run %1 of `das-setup bundle`</source>
        <translation>لإنشاء الجداول أيضًا، شغّل %1 الناتج عن `das-setup bundle`</translation>
    </message>
    <message>
        <source>Creates what is missing on the server. For Oracle and SQL Server, it prints the SQL instead</source>
        <translation>ينشئ ما هو مفقود على الخادم. أما مع Oracle وSQL Server فيطبع عبارات SQL بدلًا من ذلك</translation>
    </message>
    <message>
        <source>If these are copies, enter the installation folders in the plan. Otherwise use a symbolic link</source>
        <translation>إذا كانت هذه نسخًا، فأدخل مجلدات التثبيت في الخطة. وإلا فاستخدم رابطًا رمزيًا</translation>
    </message>
    <message>
        <source>An administrator must create the databases of %1, with %2 from the bundles. Then deploy again without creating databases</source>
        <translation>يجب أن ينشئ أحد المسؤولين قواعد بيانات %1، باستخدام %2 من الرزم. ثم انشر مرة أخرى دون إنشاء قواعد البيانات</translation>
    </message>
    <message>
        <source>was removed by the last deployment and stays stopped: deploy a plan that contains it to add it again</source>
        <translation>أزالتها آخر عملية نشر وتبقى متوقفة: لإضافتها من جديد، انشر خطة تحتوي عليها</translation>
    </message>
    <message>
        <source>More Spark masters than analyzers: %1 for %2</source>
        <translation>خوادم Spark الرئيسية أكثر من المحللات: %1 مقابل %2</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are not in the plan. Stop their servers and restore the original files?</source>
        <translation>
            <numerusform>لا توجد عقد خارج الخطة. هل تريد إيقاف الخوادم واستعادة الملفات الأصلية؟</numerusform>
            <numerusform>عقدة واحدة ليست في الخطة. هل تريد إيقاف خادمها واستعادة الملفات الأصلية؟</numerusform>
            <numerusform>عقدتان ليستا في الخطة. هل تريد إيقاف خادميهما واستعادة الملفات الأصلية؟</numerusform>
            <numerusform>%n عقد ليست في الخطة. هل تريد إيقاف خوادمها واستعادة الملفات الأصلية؟</numerusform>
            <numerusform>%n عقدة ليست في الخطة. هل تريد إيقاف خوادمها واستعادة الملفات الأصلية؟</numerusform>
            <numerusform>%n عقدة ليست في الخطة. هل تريد إيقاف خوادمها واستعادة الملفات الأصلية؟</numerusform>
        </translation>
    </message>
    <message>
        <source>These secrets are not in Secure Vault and stay plain text: %1</source>
        <translation>هذه الأسرار ليست في Secure Vault وتبقى نصًا عاديًا: %1</translation>
    </message>
    <message>
        <source>contains the files of another plan, %1; choose another folder</source>
        <translation>يحتوي على ملفات خطة أخرى، %1؛ اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>%1 has only an IPv6 address, but the servers support only IPv4</source>
        <translation>ليس لـ %1 إلا عنوان IPv6، والخوادم لا تدعم إلا IPv4</translation>
    </message>
    <message>
        <source>%2 now requests the password of %1 with a weaker method. It was not sent</source>
        <translation>يطلب %2 الآن كلمة مرور %1 بطريقة أضعف. لم تُرسل كلمة المرور</translation>
    </message>
    <message>
        <source>Make sure that this is your server. Use one method for all databases in pg_hba.conf</source>
        <translation>تأكد من أن هذا هو خادمك. استخدم طريقة واحدة لكل قواعد البيانات في pg_hba.conf</translation>
    </message>
    <message>
        <source>%1 requests an unencrypted password. It was not sent</source>
        <translation>يطلب %1 كلمة مرور غير مشفرة. لم تُرسل كلمة المرور</translation>
    </message>
    <message>
        <source>Turn on CRAM-MD5 or DIGEST-MD5 in svnserve, or use https</source>
        <translation>فعّل CRAM-MD5 أو DIGEST-MD5 في svnserve، أو استخدم https</translation>
    </message>
    <message>
        <source>keeps running with its previous files</source>
        <translation>تواصل العمل بملفاتها السابقة</translation>
    </message>
    <message>
        <source>%1 is an IPv6 address, but the servers support only IPv4</source>
        <translation>%1 عنوان IPv6، والخوادم لا تدعم إلا IPv4</translation>
    </message>
    <message>
        <source>Their start script sets -Djava.net.preferIPv4Stack=true.</source>
        <translation>يعيّن البرنامج النصي لتشغيلها -Djava.net.preferIPv4Stack=true.</translation>
    </message>
    <message>
        <source>Enter the IPv4 address</source>
        <translation>أدخل عنوان IPv4</translation>
    </message>
    <message>
        <source>Another server created the users at the same time</source>
        <translation>أنشأ خادم آخر المستخدمين في الوقت نفسه</translation>
    </message>
    <message>
        <source>Restart this server</source>
        <translation>أعد تشغيل هذا الخادم</translation>
    </message>
    <message>
        <source>Stop the program that uses it, or choose another port offset. Then restart the server</source>
        <translation>أوقف البرنامج الذي يستخدمه، أو اختر إزاحة منافذ أخرى. ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>The port of the web console is in use</source>
        <translation>منفذ وحدة تحكم الويب قيد الاستخدام</translation>
    </message>
    <message>
        <source>the schema</source>
        <translation>المخطط</translation>
    </message>
    <message>
        <source>%1 is the driver class of %2, not of %3</source>
        <translation>%1 هي فئة برنامج تشغيل %2، وليس %3</translation>
    </message>
    <message>
        <source>Enter the database user</source>
        <translation>أدخل مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1). Continue anyway?</source>
        <translation>هناك عملية نشر أخرى لم تنتهِ (%1). هل تريد المتابعة على أي حال؟</translation>
    </message>
    <message>
        <source>its files change</source>
        <translation>تتغير ملفاتها</translation>
    </message>
    <message>
        <source>restarts with changed files</source>
        <translation>يعاد تشغيلها بملفات متغيرة</translation>
    </message>
    <message>
        <source>stops, and its previous files are restored</source>
        <translation>تتوقف، وتُستعاد ملفاتها السابقة</translation>
    </message>
    <message>
        <source>%1 has &quot;%2&quot;, but needs &quot;%3&quot;</source>
        <translation>في %1 القيمة &quot;%2&quot;، لكن المطلوب &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Set &quot;%1&quot; there</source>
        <translation>عيّن &quot;%1&quot; هناك</translation>
    </message>
    <message>
        <source>%1. Download it from %2, and enter it in the plan</source>
        <translation>%1. نزّله من %2، وأدخله في الخطة</translation>
    </message>
    <message>
        <source>Downloads missing jars with Maven and includes them</source>
        <translation>ينزّل ملفات jar المفقودة باستخدام Maven ويضمّنها</translation>
    </message>
    <message>
        <source>%1 is a standalone server</source>
        <translation>%1 خادم مستقل</translation>
    </message>
    <message>
        <source>To create a cluster, add a second node</source>
        <translation>لإنشاء عنقود، أضف عقدة ثانية</translation>
    </message>
    <message>
        <source>%1 only counts for the quorum</source>
        <translation>يُحتسب %1 في النصاب فقط</translation>
    </message>
    <message>
        <source>DAS Setup does not change this server or the member lists.</source>
        <translation>لا يغيّر DAS Setup هذا الخادم ولا قوائم الأعضاء.</translation>
    </message>
    <message>
        <source>the database host</source>
        <translation>مضيف قاعدة البيانات</translation>
    </message>
    <message>
        <source>the database port</source>
        <translation>منفذ قاعدة البيانات</translation>
    </message>
    <message>
        <source>the database user</source>
        <translation>مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>The download has a wrong checksum</source>
        <translation>المجموع الاختباري للملف المنزَّل خاطئ</translation>
    </message>
    <message>
        <source>Publishers</source>
        <translation>الناشرون</translation>
    </message>
    <message>
        <source>Use separate databases only for a new cluster</source>
        <translation>لا تستخدم قواعد بيانات منفصلة إلا لعنقود جديد</translation>
    </message>
    <message>
        <source>DAS Setup does not manage %1 databases</source>
        <translation>لا يدير DAS Setup قواعد بيانات %1</translation>
    </message>
    <message>
        <source>Only %1 would be used</source>
        <translation>لن يُستخدم إلا %1</translation>
    </message>
    <message>
        <source>Enter one host, or a JDBC URL with %1</source>
        <translation>أدخل مضيفًا واحدًا، أو عنوان JDBC URL يتضمن %1</translation>
    </message>
    <message>
        <source>%1 rejects self-signed certificates</source>
        <translation>يرفض %1 الشهادات الموقعة ذاتيًا</translation>
    </message>
    <message>
        <source>Add encrypt=true or encrypt=false to the JDBC URL</source>
        <translation>أضف encrypt=true أو encrypt=false إلى عنوان JDBC URL</translation>
    </message>
    <message>
        <source>The plan keeps those of each node. A new node would not join.</source>
        <translation>تُبقي الخطة على إعدادات كل عقدة. لن تنضم أي عقدة جديدة.</translation>
    </message>
    <message>
        <source>A table name is too long for this version of Oracle</source>
        <translation>اسم أحد الجداول أطول مما يسمح به إصدار Oracle هذا</translation>
    </message>
    <message>
        <source>Access denied by the database server: wrong user, password or host, or a missing Secure Vault entry</source>
        <translation>رفض خادم قاعدة البيانات الوصول: خطأ في المستخدم أو كلمة المرور أو المضيف، أو إدخال مفقود في Secure Vault</translation>
    </message>
    <message>
        <source>Compare KeyAlias in carbon.xml with keytool -list</source>
        <translation>قارن KeyAlias في carbon.xml بمخرجات keytool -list</translation>
    </message>
    <message>
        <source>Harmless while the passive node starts</source>
        <translation>غير ضار أثناء بدء العقدة الاحتياطية</translation>
    </message>
    <message>
        <source>Import the server&apos;s certificate into the client&apos;s client-truststore.jks</source>
        <translation>استورد شهادة الخادم إلى client-truststore.jks لدى العميل</translation>
    </message>
    <message>
        <source>Increase Oracle&apos;s parameter PROCESSES</source>
        <translation>ارفع قيمة المعامل PROCESSES في Oracle</translation>
    </message>
    <message>
        <source>One side of a connection does not trust the other&apos;s certificate</source>
        <translation>لا يثق أحد طرفي اتصال بشهادة الطرف الآخر</translation>
    </message>
    <message>
        <source>The JDBC driver is missing</source>
        <translation>برنامج تشغيل JDBC مفقود</translation>
    </message>
    <message>
        <source>The database server cannot be reached from the node</source>
        <translation>يتعذر الوصول إلى خادم قاعدة البيانات من العقدة</translation>
    </message>
    <message>
        <source>The database server has too many connections</source>
        <translation>عدد الاتصالات على خادم قاعدة البيانات كبير جدًا</translation>
    </message>
    <message>
        <source>The key alias in carbon.xml may be missing in the keystore</source>
        <translation>قد يكون الاسم المستعار للمفتاح في carbon.xml غير موجود في مخزن المفاتيح</translation>
    </message>
    <message>
        <source>The service name or SID does not exist on the Oracle server</source>
        <translation>اسم الخدمة أو SID غير موجود على خادم Oracle</translation>
    </message>
    <message>
        <source>Use Oracle 12.2 or later</source>
        <translation>استخدم Oracle 12.2 أو أحدث</translation>
    </message>
    <message>
        <source>This node waited for an indexer that had left</source>
        <translation>انتظرت هذه العقدة مفهرسًا كان قد غادر</translation>
    </message>
    <message>
        <source>Skipped; %1 answers the question: %2</source>
        <translation>تم التخطي؛ يجيب %1 عن السؤال: %2</translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيفين آخرين في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفات أخرى في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفًا آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيف آخر في العنقود؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Password for sudo on %1</source>
        <translation>كلمة مرور sudo على %1</translation>
    </message>
    <message>
        <source>Skipped: %1 needs a password for sudo, or another SSH user</source>
        <translation>تم التخطي: يحتاج %1 إلى كلمة مرور sudo، أو إلى مستخدم SSH آخر</translation>
    </message>
    <message>
        <source>Signs in to the other members without asking</source>
        <translation>يسجّل الدخول إلى الأعضاء الآخرين دون سؤال</translation>
    </message>
    <message>
        <source>As on %1</source>
        <translation>كما في %1</translation>
    </message>
    <message>
        <source>%1 is not copied, because %2 has other roles</source>
        <translation>لن يُنسخ %1، لأن أدوار %2 مختلفة</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 لا تعمل</translation>
    </message>
    <message>
        <source>Deploy the plan to start it</source>
        <translation>انشر الخطة لتشغيلها</translation>
    </message>
    <message>
        <source>%1 has lost its configuration; choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>فقدت %1 تكوينها؛ اختر العقدة التي تأخذ إعداداتها (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>%1 is a new node; choose a product pack</source>
        <translation>%1 عقدة جديدة؛ اختر حزمة منتج</translation>
    </message>
    <message>
        <source>Import again, and enter its address too</source>
        <translation>أعد الاستيراد، وأدخل عنوانه أيضًا</translation>
    </message>
    <message>
        <source>no node was imported</source>
        <translation>لم تُستورد أي عقدة</translation>
    </message>
    <message>
        <source>runs servers of several clusters; enter one of them: %1</source>
        <translation>يشغّل خوادم من عدة عناقيد؛ أدخل أحدها: %1</translation>
    </message>
    <message>
        <source>no server of this cluster was found</source>
        <translation>لم يُعثر على أي خادم من هذا العنقود</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, which is not another node</source>
        <translation>تأخذ %1 إعدادات %2، وهي ليست عقدة أخرى</translation>
    </message>
    <message>
        <source>It would lack the keystores, user stores and jars of the others.</source>
        <translation>ستنقصها مخازن المفاتيح ومخازن المستخدمين وملفات jar الموجودة في العقد الأخرى.</translation>
    </message>
    <message>
        <source>Take the settings of %1</source>
        <translation>خذ إعدادات %1</translation>
    </message>
    <message>
        <source>%1 cannot be skipped: a new node takes its settings</source>
        <translation>لا يمكن تخطي %1: هناك عقدة جديدة تأخذ إعداداتها</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>تتوقف</translation>
    </message>
    <message>
        <source>restarts together with all others, because the database password changes</source>
        <translation>يعاد تشغيلها مع كل العقد الأخرى، لأن كلمة مرور قاعدة البيانات تتغير</translation>
    </message>
    <message>
        <source>Enter a heap size such as 4g or 2048m</source>
        <translation>أدخل حجم كومة مثل 4g أو 2048m</translation>
    </message>
    <message>
        <source>Java does not start with less than %1; enter a larger heap size</source>
        <translation>لا تبدأ Java بأقل من %1؛ أدخل حجم كومة أكبر</translation>
    </message>
    <message>
        <source>&amp;Server</source>
        <translation>الخادم(&amp;S)</translation>
    </message>
    <message>
        <source>The type of database server. It determines the JDBC URL, the driver and the SQL.</source>
        <translation>نوع خادم قاعدة البيانات. يحدد عنوان JDBC URL وبرنامج التشغيل وعبارات SQL.</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>المضيف(&amp;H)</translation>
    </message>
    <message>
        <source>The host of the database server in every JDBC URL. All nodes must reach it, so do not enter localhost. Separate several fail-over hosts with commas.</source>
        <translation>مضيف خادم قاعدة البيانات في كل عنوان JDBC URL. يجب أن تصل إليه كل العقد، فلا تُدخل localhost. افصل بين مضيفات تجاوز الفشل المتعددة بفواصل.</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>المنفذ(&amp;O)</translation>
    </message>
    <message>
        <source>The port of the database server in every JDBC URL.</source>
        <translation>منفذ خادم قاعدة البيانات في كل عنوان JDBC URL.</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>المستخدم(&amp;U)</translation>
    </message>
    <message>
        <source>Needs all privileges on these databases, from every node.</source>
        <translation>يحتاج إلى كل الامتيازات على قواعد البيانات هذه، من كل عقدة.</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>الخدمة(&amp;V)</translation>
    </message>
    <message>
        <source>The Oracle service name in every JDBC URL. Enter a SID as :SID.</source>
        <translation>اسم خدمة Oracle في كل عنوان JDBC URL. أدخل SID بالصيغة :SID.</translation>
    </message>
    <message>
        <source>Ins&amp;tance</source>
        <translation>المثيل(&amp;T)</translation>
    </message>
    <message>
        <source>A named instance of SQL Server. Leave it empty to connect to the port.</source>
        <translation>مثيل مسمّى من SQL Server. اتركه فارغًا للاتصال بالمنفذ.</translation>
    </message>
    <message>
        <source>UR&amp;L</source>
        <translation>URL(&amp;L)</translation>
    </message>
    <message>
        <source>The JDBC URL of every datasource, with its URL parameters. Do not enter a password in it.</source>
        <translation>عنوان JDBC URL لكل مصدر بيانات، مع معاملات URL الخاصة به. لا تُدخل فيه كلمة مرور.</translation>
    </message>
    <message>
        <source>Data&amp;base</source>
        <translation>قاعدة البيانات(&amp;B)</translation>
    </message>
    <message>
        <source>The database of the datasource WSO2_ANALYTICS_EVENT_STORE_DB in analytics-datasources.xml.</source>
        <translation>قاعدة بيانات مصدر البيانات WSO2_ANALYTICS_EVENT_STORE_DB في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HBase ma&amp;ster</source>
        <translation>خادم HBase الرئيسي(&amp;S)</translation>
    </message>
    <message>
        <source>Sets hbase.master in analytics-datasources.xml: host and port of the master.</source>
        <translation>يعيّن hbase.master في analytics-datasources.xml: مضيف الخادم الرئيسي ومنفذه.</translation>
    </message>
    <message>
        <source>The port on all of these hosts, usually 2181. Sets hbase.zookeeper.property.clientPort in analytics-datasources.xml.</source>
        <translation>المنفذ على كل هذه المضيفات، وهو عادةً 2181. يعيّن hbase.zookeeper.property.clientPort في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>HDFS NameNod&amp;e</source>
        <translation>HDFS NameNode(&amp;E)</translation>
    </message>
    <message>
        <source>Sets fs.default.name in analytics-datasources.xml: hdfs://, host and port of the NameNode.</source>
        <translation>يعيّن fs.default.name في analytics-datasources.xml: البادئة hdfs:// ثم مضيف NameNode ومنفذه.</translation>
    </message>
    <message>
        <source>&amp;Data folder</source>
        <translation>مجلد البيانات(&amp;D)</translation>
    </message>
    <message>
        <source>Sets dfs.data.dir in analytics-datasources.xml. Use the value from Hadoop&apos;s own configuration.</source>
        <translation>يعيّن dfs.data.dir في analytics-datasources.xml. استخدم القيمة الموجودة في تكوين Hadoop نفسه.</translation>
    </message>
    <message>
        <source>Repository &amp;URL</source>
        <translation>عنوان URL للمستودع(&amp;U)</translation>
    </message>
    <message>
        <source>Sets SvnUrl in carbon.xml. All nodes must reach this URL.</source>
        <translation>يعيّن SvnUrl في carbon.xml. يجب أن تصل كل العقد إلى عنوان URL هذا.</translation>
    </message>
    <message>
        <source>Use&amp;r</source>
        <translation>المستخدم(&amp;R)</translation>
    </message>
    <message>
        <source>Sets SvnUser in carbon.xml. This user needs write access to the repository.</source>
        <translation>يعيّن SvnUser في carbon.xml. يحتاج هذا المستخدم إلى حق الكتابة في المستودع.</translation>
    </message>
    <message>
        <source>Append the &amp;tenant ID to the URL</source>
        <translation>إلحاق معرّف المستأجر بعنوان URL(&amp;T)</translation>
    </message>
    <message>
        <source>Sets SvnUrlAppendTenantId in carbon.xml. Otherwise all tenants share one folder.</source>
        <translation>يعيّن SvnUrlAppendTenantId في carbon.xml. وإلا تشارك كل المستأجرين مجلدًا واحدًا.</translation>
    </message>
    <message>
        <source>Turns on AutoCommit in carbon.xml of this node only. Deploy artifacts here; other nodes do not commit them.</source>
        <translation>يفعّل AutoCommit في carbon.xml لهذه العقدة فقط. انشر العناصر البرمجية هنا؛ فالعقد الأخرى لا تودعها.</translation>
    </message>
    <message>
        <source>Cluster &amp;domain</source>
        <translation>نطاق العنقود(&amp;D)</translation>
    </message>
    <message>
        <source>Sets the cluster domain in axis2.xml. Nodes with another domain do not join.</source>
        <translation>يعيّن نطاق العنقود في axis2.xml. لا تنضم العقد ذات النطاق المختلف.</translation>
    </message>
    <message>
        <source>Spark &amp;masters</source>
        <translation>خوادم Spark الرئيسية(&amp;M)</translation>
    </message>
    <message>
        <source>Sets carbon.spark.master.count in spark-defaults.conf. Spark starts only when that many analyzers run.</source>
        <translation>يعيّن carbon.spark.master.count في spark-defaults.conf. لا يبدأ Spark إلا عندما يعمل هذا العدد من المحللات.</translation>
    </message>
    <message>
        <source>Symbolic &amp;link</source>
        <translation>الرابط الرمزي(&amp;L)</translation>
    </message>
    <message>
        <source>Sets carbon.das.symbolic.link in spark-defaults.conf. Spark finds the server&apos;s libraries through this link. Leave it empty if all installation folders have the same path.</source>
        <translation>يعيّن carbon.das.symbolic.link في spark-defaults.conf. يعثر Spark على مكتبات الخادم عبر هذا الرابط. اتركه فارغًا إذا كان لكل مجلدات التثبيت المسار نفسه.</translation>
    </message>
    <message>
        <source>Persist event-processing stat&amp;e</source>
        <translation>حفظ حالة معالجة الأحداث(&amp;E)</translation>
    </message>
    <message>
        <source>Sets persistence in event-processor.xml of the receivers. The server never deletes its files in cep_persistence.</source>
        <translation>يعيّن الحفظ الدائم في event-processor.xml للمستقبِلات. لا يحذف الخادم ملفاته في cep_persistence أبدًا.</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>A short name, such as receiver1. Its bundle has the same name.</source>
        <translation>اسم قصير، مثل receiver1. تحمل رزمتها الاسم نفسه.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>العنوان</translation>
    </message>
    <message>
        <source>Sets localMemberHost in axis2.xml. All other nodes must reach this address, so do not enter localhost.</source>
        <translation>يعيّن localMemberHost في axis2.xml. يجب أن تصل كل العقد الأخرى إلى هذا العنوان، فلا تُدخل localhost.</translation>
    </message>
    <message>
        <source>Cluster port</source>
        <translation>منفذ العنقود</translation>
    </message>
    <message>
        <source>Sets localMemberPort in axis2.xml, without the port offset. Open this port between all nodes. Nodes on one host need different ports.</source>
        <translation>يعيّن localMemberPort في axis2.xml، دون إزاحة المنافذ. افتح هذا المنفذ بين كل العقد. تحتاج العقد التي على مضيف واحد إلى منافذ مختلفة.</translation>
    </message>
    <message>
        <source>Port offset</source>
        <translation>إزاحة المنافذ</translation>
    </message>
    <message>
        <source>Sets Offset in carbon.xml, which is added to the server&apos;s ports. Nodes on one host need different offsets.</source>
        <translation>يعيّن Offset في carbon.xml، وهي قيمة تضاف إلى منافذ الخادم. تحتاج العقد التي على مضيف واحد إلى إزاحات مختلفة.</translation>
    </message>
    <message>
        <source>Heap size</source>
        <translation>حجم الكومة</translation>
    </message>
    <message>
        <source>Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it empty to keep the size that is there.</source>
        <translation>يعيّن -Xmx في wso2server.sh، مثل 4g أو 2048m. اتركه فارغًا للإبقاء على الحجم الحالي.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>اسم المضيف</translation>
    </message>
    <message>
        <source>Sets HostName in carbon.xml, which appears in links. Users and clients must resolve it.</source>
        <translation>يعيّن HostName في carbon.xml، وهو يظهر في الروابط. يجب أن يتمكن المستخدمون والعملاء من حلّه.</translation>
    </message>
    <message>
        <source>Management host name</source>
        <translation>اسم مضيف الإدارة</translation>
    </message>
    <message>
        <source>Sets MgtHostName in carbon.xml: the host name of the management console.</source>
        <translation>يعيّن MgtHostName في carbon.xml: اسم مضيف وحدة تحكم الإدارة.</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>قاعدة البيانات</translation>
    </message>
    <message>
        <source>The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own database. Not used if the Databases page keeps local registries in H2 files.</source>
        <translation>سجل الموارد المحلي: WSO2_CARBON_DB في master-datasources.xml. تحتاج كل عقدة إلى قاعدة بيانات خاصة بها. لا تُستخدم إذا كانت صفحة قواعد البيانات تُبقي سجلات الموارد المحلية في ملفات H2.</translation>
    </message>
    <message>
        <source>Installation folder</source>
        <translation>مجلد التثبيت</translation>
    </message>
    <message>
        <source>The folder on the node that contains the unpacked product pack (DAS_HOME).</source>
        <translation>المجلد الذي يحتوي على حزمة المنتج بعد فك ضغطها على العقدة (DAS_HOME).</translation>
    </message>
    <message>
        <source>Settings from</source>
        <translation>الإعدادات من</translation>
    </message>
    <message>
        <source>For a new or lost node: the node whose configuration, keystores and jars it gets.</source>
        <translation>للعقدة الجديدة أو المفقودة: العقدة التي تأخذ منها التكوين ومخازن المفاتيح وملفات jar.</translation>
    </message>
    <message>
        <source>Use the SVN client libraries in %1</source>
        <translation>استخدم مكتبات عميل SVN الموجودة في %1</translation>
    </message>
    <message>
        <source>The heap size of %1 is not valid: %2</source>
        <translation>حجم الكومة لـ %1 غير صالح: %2</translation>
    </message>
    <message>
        <source>Java needs at least 256m to start the server.</source>
        <translation>تحتاج Java إلى 256m على الأقل لتشغيل الخادم.</translation>
    </message>
    <message>
        <source>%1 needs SVN client libraries</source>
        <translation>%1 بحاجة إلى مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>%1 need SVN client libraries</source>
        <translation>%1 بحاجة إلى مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>Receives and stores events. Starts with -receiverNode.</source>
        <translation>يستقبل الأحداث ويخزّنها. يُشغَّل بالخيار -receiverNode.</translation>
    </message>
    <message>
        <source>Indexes stored events for search. Starts with -indexerNode.</source>
        <translation>يفهرس الأحداث المخزَّنة للبحث. يُشغَّل بالخيار -indexerNode.</translation>
    </message>
    <message>
        <source>Runs the Spark scripts. Starts with -analyzerNode.</source>
        <translation>يشغّل برامج Spark النصية. يُشغَّل بالخيار -analyzerNode.</translation>
    </message>
    <message>
        <source>Shows the results in dashboards.</source>
        <translation>يعرض النتائج في لوحات المعلومات.</translation>
    </message>
    <message>
        <source>HTTPS</source>
        <translation>HTTPS</translation>
    </message>
    <message>
        <source>The port of the management console, computed from the port offset.</source>
        <translation>منفذ وحدة تحكم الإدارة، محسوبًا من إزاحة المنافذ.</translation>
    </message>
    <message>
        <source>Create the folder .subversion there, and make this user its owner</source>
        <translation>أنشئ المجلد .subversion هناك، واجعل هذا المستخدم مالكه</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy</source>
        <translation>زد حجم الكومة لهذه العقدة في الخطة، ثم انشر</translation>
    </message>
    <message>
        <source>The SVN client cannot write to the home directory of the server&apos;s user</source>
        <translation>لا يستطيع عميل SVN الكتابة في المجلد الرئيسي لمستخدم الخادم</translation>
    </message>
    <message>
        <source>restarts together with all others; the database must accept the previous password</source>
        <translation>يعاد تشغيلها مع كل العقد الأخرى؛ يجب أن تقبل قاعدة البيانات كلمة المرور السابقة</translation>
    </message>
    <message>
        <source>%1 would not join: the plan keeps the membership settings of axis2.xml, which the original file lacks. Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>لن تنضم %1: تُبقي الخطة على إعدادات العضوية في axis2.xml، وهي ليست في الملف الأصلي. اختر العقدة التي تأخذ إعداداتها (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>The datasource %1 in %2 is not changed; enter a new address or password there too</source>
        <translation>لن يتغير مصدر البيانات %1 في %2؛ أدخل العنوان الجديد أو كلمة المرور الجديدة هناك أيضًا</translation>
    </message>
    <message>
        <source>Also in %1, line %2</source>
        <translation>وأيضًا في %1، السطر %2</translation>
    </message>
    <message>
        <source>%1 announces %2, but is listed as %3</source>
        <translation>تعلن %1 العنوان %2، لكنها مدرجة بالعنوان %3</translation>
    </message>
    <message>
        <source>Correct this line, or the member lists</source>
        <translation>صحّح هذا السطر، أو قوائم الأعضاء</translation>
    </message>
    <message>
        <source>%1 contains Data Analytics Server, but is not supported yet</source>
        <translation>يحتوي %1 على Data Analytics Server، لكنه غير مدعوم بعد</translation>
    </message>
    <message>
        <source>For a new node, create its tables and add the driver by hand</source>
        <translation>للعقدة الجديدة، أنشئ جداولها وأضف برنامج التشغيل يدويًا</translation>
    </message>
    <message>
        <source>%1 lacks the cluster&apos;s membership settings in axis2.xml</source>
        <translation>لا توجد في %1 إعدادات عضوية العنقود في axis2.xml</translation>
    </message>
    <message>
        <source>The server that counts for the quorum is not in the plan</source>
        <translation>الخادم الذي يُحتسب في النصاب ليس في الخطة</translation>
    </message>
    <message>
        <source>If you change the domain or an address, change it there too</source>
        <translation>إذا غيّرت النطاق أو أحد العناوين، فغيّره هناك أيضًا</translation>
    </message>
    <message>
        <source>Nodes that have run keep their config registry in the old database</source>
        <translation>العقد التي سبق تشغيلها تُبقي سجل موارد التكوين في قاعدة البيانات القديمة</translation>
    </message>
    <message>
        <source>The local registry remembers the mount.</source>
        <translation>يحتفظ سجل الموارد المحلي بنقطة التركيب.</translation>
    </message>
    <message>
        <source>A certificate has expired</source>
        <translation>انتهت صلاحية شهادة</translation>
    </message>
    <message>
        <source>A certificate was issued for another host name</source>
        <translation>صدرت شهادة لاسم مضيف آخر</translation>
    </message>
    <message>
        <source>A script reads an event table that does not exist</source>
        <translation>يقرأ برنامج نصي جدول أحداث غير موجود</translation>
    </message>
    <message>
        <source>An index is too long for the page size of DB2</source>
        <translation>أحد الفهارس أطول مما يسمح به حجم الصفحة في DB2</translation>
    </message>
    <message>
        <source>Connect with the name in the certificate, or replace the certificate</source>
        <translation>اتصل بالاسم الموجود في الشهادة، أو استبدل الشهادة</translation>
    </message>
    <message>
        <source>Create the database with a page size of 32 K</source>
        <translation>أنشئ قاعدة البيانات بحجم صفحة 32 K</translation>
    </message>
    <message>
        <source>Deploy the same execution plans on both receivers</source>
        <translation>انشر خطط التنفيذ نفسها على كلا المستقبِلين</translation>
    </message>
    <message>
        <source>Deploy the stream of that table, or remove the script</source>
        <translation>انشر دفق ذلك الجدول، أو أزل البرنامج النصي</translation>
    </message>
    <message>
        <source>Read the cause below this line, or turn off JDBC reporting in metrics.xml</source>
        <translation>اقرأ السبب تحت هذا السطر، أو عطّل تقارير JDBC في metrics.xml</translation>
    </message>
    <message>
        <source>Replace it in the keystore and in the clients&apos; truststores</source>
        <translation>استبدلها في مخزن المفاتيح وفي مخازن الثقة لدى العملاء</translation>
    </message>
    <message>
        <source>Test the password in the configuration with keytool -list</source>
        <translation>اختبر كلمة المرور الموجودة في التكوين باستخدام keytool -list</translation>
    </message>
    <message>
        <source>The database rejected the metrics. Events are not affected</source>
        <translation>رفضت قاعدة البيانات المقاييس. لا تتأثر الأحداث بذلك</translation>
    </message>
    <message>
        <source>The passive node lacks execution plans of the active one</source>
        <translation>تنقص العقدة الاحتياطية خطط تنفيذ موجودة في العقدة النشطة</translation>
    </message>
    <message>
        <source>The password of a keystore is wrong</source>
        <translation>كلمة مرور أحد مخازن المفاتيح خاطئة</translation>
    </message>
    <message>
        <source>Start the other nodes of this role. If they run, restart this one</source>
        <translation>شغّل العقد الأخرى التي لها هذا الدور. وإن كانت تعمل، فأعد تشغيل هذه العقدة</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>اليوم %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>أمس</translation>
    </message>
    <message>
        <source>%1 of %2 missing</source>
        <translation>%1 من %2 مفقودة</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>لا أخطاء</numerusform>
            <numerusform>خطأ واحد</numerusform>
            <numerusform>خطآن</numerusform>
            <numerusform>%n أخطاء</numerusform>
            <numerusform>%n خطأً</numerusform>
            <numerusform>%n خطأ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>لا تحذيرات</numerusform>
            <numerusform>تحذير واحد</numerusform>
            <numerusform>تحذيران</numerusform>
            <numerusform>%n تحذيرات</numerusform>
            <numerusform>%n تحذيرًا</numerusform>
            <numerusform>%n تحذير</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <translation>مكتملة</translation>
    </message>
    <message>
        <source>running</source>
        <translation>قيد التنفيذ</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>غير لازمة</translation>
    </message>
    <message>
        <source>not visited</source>
        <translation>لم تُفتح بعد</translation>
    </message>
    <message>
        <source>%1 (custom URL)</source>
        <translation>%1 (URL مخصص)</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 على %2</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>الأدوار</translation>
    </message>
    <message>
        <source>%1 is not a valid product pack</source>
        <translation>%1 ليس حزمة منتج صالحة</translation>
    </message>
    <message>
        <source>Choose the zip or folder of the product pack. You can continue without it.</source>
        <translation>اختر ملف zip لحزمة المنتج أو مجلدها. يمكنك المتابعة من دونها.</translation>
    </message>
    <message>
        <source>Detected from bin/version.txt. %1.</source>
        <translation>اكتُشفت من bin/version.txt. %1.</translation>
    </message>
    <message>
        <source>Which version is this pack?</source>
        <translation>ما إصدار هذه الحزمة؟</translation>
    </message>
    <message>
        <source>Its files match several versions.</source>
        <translation>تطابق ملفاتها عدة إصدارات.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>تم التشغيل</translation>
    </message>
    <message>
        <source>%1 and %2 share the datasource %3; give both the same database and user</source>
        <translation>يتشارك %1 و%2 مصدر البيانات %3؛ عيّن لهما قاعدة البيانات نفسها والمستخدم نفسه</translation>
    </message>
    <message>
        <source>The user store in %1 is not changed; enter a new address or password there too</source>
        <translation>لن يتغير مخزن المستخدمين في %1؛ أدخل العنوان الجديد أو كلمة المرور الجديدة هناك أيضًا</translation>
    </message>
    <message>
        <source>The password of %1 stays in %2; set a new one there</source>
        <translation>تبقى كلمة مرور %1 في %2؛ عيّن كلمة مرور جديدة هناك</translation>
    </message>
    <message>
        <source>The keystore %1 is not copied; copy it from %2</source>
        <translation>لن يُنسخ مخزن المفاتيح %1؛ انسخه من %2</translation>
    </message>
    <message>
        <source>The host %1 is not used</source>
        <translation>المضيف %1 غير مستخدم</translation>
    </message>
    <message>
        <source>The databases have JDBC URLs of their own.</source>
        <translation>لقواعد البيانات عناوين JDBC URL خاصة بها.</translation>
    </message>
    <message>
        <source>Change the host in those URLs</source>
        <translation>غيّر المضيف في تلك العناوين</translation>
    </message>
    <message>
        <source>-Xms is not a number here; change the heap size in this file</source>
        <translation>قيمة -Xms هنا ليست رقمًا؛ غيّر حجم الكومة في هذا الملف</translation>
    </message>
    <message>
        <source>Cannot read the pack</source>
        <translation>تتعذر قراءة الحزمة</translation>
    </message>
    <message>
        <source>Choose another pack</source>
        <translation>اختر حزمة أخرى</translation>
    </message>
    <message>
        <source>Pack not supported</source>
        <translation>الحزمة غير مدعومة</translation>
    </message>
    <message>
        <source>Choose a supported pack</source>
        <translation>اختر حزمة مدعومة</translation>
    </message>
    <message>
        <source>Unknown pack version</source>
        <translation>إصدار الحزمة غير معروف</translation>
    </message>
    <message>
        <source>Choose the version of the pack</source>
        <translation>اختر إصدار الحزمة</translation>
    </message>
    <message>
        <source>Pack not found</source>
        <translation>لم يُعثر على الحزمة</translation>
    </message>
    <message>
        <source>is missing; copy it from the original product pack</source>
        <translation>مفقود؛ انسخه من حزمة المنتج الأصلية</translation>
    </message>
    <message>
        <source>is not a regular file; replace it with the original file</source>
        <translation>ليس ملفًا عاديًا؛ ضع الملف الأصلي مكانه</translation>
    </message>
    <message>
        <source>Prints a JSON array of objects with these keys: %1</source>
        <translation>يطبع مصفوفة JSON من كائنات بهذه المفاتيح: %1</translation>
    </message>
    <message>
        <source>The password of the first database connection, whatever its type</source>
        <translation>كلمة مرور أول اتصال بقاعدة بيانات، أيًا كان نوعه</translation>
    </message>
    <message>
        <source>Prints the issues instead of the plan, as a JSON array of objects with these keys: %1</source>
        <translation>يطبع المشكلات بدلًا من الخطة، في مصفوفة JSON من كائنات بهذه المفاتيح: %1</translation>
    </message>
    <message>
        <source>The user that owns the installation folders and runs the servers. Requires sudo. Default: the owner of each folder, who must be the SSH user unless that is root</source>
        <translation>المستخدم الذي يملك مجلدات التثبيت ويشغّل الخوادم. يتطلب sudo. الافتراضي: مالك كل مجلد، ويجب أن يكون هو مستخدم SSH ما لم يكن الأخير root</translation>
    </message>
    <message>
        <source>%1 needs %2 as a link to its installation folder</source>
        <translation>تحتاج %1 إلى %2 رابطًا إلى مجلد تثبيتها</translation>
    </message>
    <message>
        <source>Using these downloaded jars from %1: %2</source>
        <translation>تُستخدم ملفات jar المنزَّلة التالية من %1: %2</translation>
    </message>
    <message>
        <source>Stopping after the current step. Running servers keep running. Press Ctrl-C again to stop at once</source>
        <translation>سيتم التوقف بعد الخطوة الحالية. تبقى الخوادم العاملة قيد التشغيل. اضغط Ctrl-C مرة أخرى للتوقف فورًا</translation>
    </message>
    <message>
        <source>Password for SSH on %1</source>
        <translation>كلمة مرور SSH على %1</translation>
    </message>
    <message>
        <source>%1 cannot be used with %2</source>
        <translation>لا يمكن استخدام %1 مع %2</translation>
    </message>
    <message>
        <source>Takes over the nodes from another deployment that has not finished</source>
        <translation>يتسلّم العقد من عملية نشر أخرى لم تنتهِ</translation>
    </message>
    <message>
        <source>The SSH user. Default: from the plan, or from your SSH configuration</source>
        <translation>مستخدم SSH. الافتراضي: من الخطة، أو من تكوين SSH لديك</translation>
    </message>
    <message>
        <source>With --local: only this node</source>
        <translation>مع --local: هذه العقدة فقط</translation>
    </message>
    <message>
        <source>Deploys the plan over SSH, or to folders on this computer</source>
        <translation>ينشر الخطة عبر SSH، أو في مجلدات على هذا الحاسوب</translation>
    </message>
    <message>
        <source>The plan file, or installation folders on this computer</source>
        <translation>ملف الخطة، أو مجلدات التثبيت على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Does not ask for confirmation</source>
        <translation>لا يطلب التأكيد</translation>
    </message>
    <message>
        <source>Undoes the last deployment</source>
        <translation>يتراجع عن آخر عملية نشر</translation>
    </message>
    <message>
        <source>Downloading the missing jars with Maven. This can take a few minutes.</source>
        <translation>جارٍ تنزيل ملفات jar المفقودة باستخدام Maven. قد يستغرق ذلك بضع دقائق.</translation>
    </message>
    <message>
        <source>Skipped: %1 needs an SSH password, or a key that you have copied to it with ssh-copy-id</source>
        <translation>تم التخطي: يحتاج %1 إلى كلمة مرور SSH، أو إلى مفتاح نسخته إليه باستخدام ssh-copy-id</translation>
    </message>
    <message>
        <source>--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds</source>
        <translation>--timeout: القيمة %1 غير صالحة؛ أدخل قيمة أكبر من 0 ولا تتجاوز 3600 ثانية</translation>
    </message>
    <message>
        <source>%1 (and %2 more)</source>
        <translation>%1 (و%2 أخرى)</translation>
    </message>
    <message>
        <source>node.sh has ended unexpectedly, with exit code %1</source>
        <translation>انتهى node.sh على نحو غير متوقع، برمز الخروج %1</translation>
    </message>
    <message>
        <source>The status of the node is incomplete</source>
        <translation>حالة العقدة غير مكتملة</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>حاول مرة أخرى</translation>
    </message>
    <message>
        <source>%1 does not contain the product</source>
        <translation>لا يحتوي %1 على المنتج</translation>
    </message>
    <message>
        <source>Unpack the product pack there, or choose its zip</source>
        <translation>فك ضغط حزمة المنتج هناك، أو اختر ملف zip الخاص بها</translation>
    </message>
    <message>
        <source>Its JDBC driver is missing: %1</source>
        <translation>برنامج تشغيل JDBC الخاص بها مفقود: %1</translation>
    </message>
    <message>
        <source>%1 GB free</source>
        <translation>%1 غيغابايت خالية</translation>
    </message>
    <message>
        <source>Its server is not running</source>
        <translation>خادمها لا يعمل</translation>
    </message>
    <message>
        <source>runs, but the logs do not show whether it has joined</source>
        <translation>تعمل، لكن السجلات لا تبيّن ما إذا كانت قد انضمت</translation>
    </message>
    <message>
        <source>password (%1)</source>
        <translation>كلمة المرور (%1)</translation>
    </message>
    <message>
        <source>restarts, because its files have changed since it started</source>
        <translation>يعاد تشغيلها لأن ملفاتها تغيرت منذ بدء تشغيلها</translation>
    </message>
    <message>
        <source>is not part of this cluster, and stays as it is</source>
        <translation>ليست جزءًا من هذا العنقود، وتبقى كما هي</translation>
    </message>
    <message>
        <source>The host finishes a step that it has begun. Run the same command again when it responds</source>
        <translation>يُكمل المضيف الخطوة التي بدأها. شغّل الأمر نفسه مرة أخرى عندما يستجيب</translation>
    </message>
    <message>
        <source>Its server is still running</source>
        <translation>لا يزال خادمها يعمل</translation>
    </message>
    <message>
        <source>its folder is now %1: delete it once nobody needs it</source>
        <translation>مجلدها الآن هو %1: احذفه متى لم يعد أحد بحاجة إليه</translation>
    </message>
    <message>
        <source>It was not restarted, because %1 is not running and has to take over in the meantime</source>
        <translation>لم يُعَد تشغيلها، لأن %1 لا تعمل ويجب أن تحل محلها في هذه الأثناء</translation>
    </message>
    <message>
        <source>Run the same command again to start that node first</source>
        <translation>شغّل الأمر نفسه مرة أخرى لتشغيل تلك العقدة أولًا</translation>
    </message>
    <message>
        <source>joins the cluster</source>
        <translation>تنضم إلى العنقود</translation>
    </message>
    <message>
        <source>Its server has ended while other nodes were joining</source>
        <translation>توقف خادمها أثناء انضمام عقد أخرى</translation>
    </message>
    <message>
        <source>It runs, but is not in one cluster with %1</source>
        <translation>تعمل، لكنها ليست في عنقود واحد مع %1</translation>
    </message>
    <message>
        <source>Let each node reach the other&apos;s cluster port, and stop servers that were started with older files</source>
        <translation>أتح لكل عقدة الوصول إلى منفذ العنقود في الأخرى، وأوقف الخوادم التي شُغّلت بملفات أقدم</translation>
    </message>
    <message>
        <source>An import signs in to at most %1 members</source>
        <translation>تسجّل عملية الاستيراد الدخول إلى %1 من الأعضاء على الأكثر</translation>
    </message>
    <message>
        <source>The host allows sudo only in a terminal</source>
        <translation>لا يسمح المضيف باستخدام sudo إلا في طرفية</translation>
    </message>
    <message>
        <source>Remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>أزل الخيار requiretty من ملف sudoers على المضيف</translation>
    </message>
    <message>
        <source>The host has no sudo</source>
        <translation>لا يوجد sudo على المضيف</translation>
    </message>
    <message>
        <source>Install sudo, or sign in as root or as the owner of the installation folder</source>
        <translation>ثبّت sudo، أو سجّل الدخول بصفة root أو مالك مجلد التثبيت</translation>
    </message>
    <message>
        <source>The host does not allow %1 to use sudo</source>
        <translation>لا يسمح المضيف لـ %1 باستخدام sudo</translation>
    </message>
    <message>
        <source>Add the user to the sudoers file, or sign in as root or as the owner of the installation folder</source>
        <translation>أضف المستخدم إلى ملف sudoers، أو سجّل الدخول بصفة root أو مالك مجلد التثبيت</translation>
    </message>
    <message>
        <source>The host&apos;s sudo does not allow %1 to become root</source>
        <translation>لا يسمح sudo على المضيف لـ %1 بأن يصبح root</translation>
    </message>
    <message>
        <source>Allow the user to run commands as root, or sign in as the owner of the installation folder</source>
        <translation>اسمح للمستخدم بتشغيل الأوامر بصفة root، أو سجّل الدخول بصفة مالك مجلد التثبيت</translation>
    </message>
    <message>
        <source>The password for sudo is wrong</source>
        <translation>كلمة مرور sudo خاطئة</translation>
    </message>
    <message>
        <source>Try again, and enter the password of %1</source>
        <translation>حاول مرة أخرى، وأدخل كلمة مرور %1</translation>
    </message>
    <message>
        <source>The host requires a password for sudo</source>
        <translation>يتطلب المضيف كلمة مرور لـ sudo</translation>
    </message>
    <message>
        <source>Access denied for %1</source>
        <translation>رُفض وصول %1</translation>
    </message>
    <message>
        <source>The host key has changed</source>
        <translation>تغيّر مفتاح المضيف</translation>
    </message>
    <message>
        <source>If the host was reinstalled, remove the old key with ssh-keygen -R. Otherwise, someone may be intercepting the connection</source>
        <translation>إذا أعيد تثبيت نظام المضيف، فأزل المفتاح القديم باستخدام ssh-keygen -R. وإلا فربما يعترض أحدهم الاتصال</translation>
    </message>
    <message>
        <source>The temporary folder on this computer does not allow programs to run</source>
        <translation>لا يسمح المجلد المؤقت على هذا الحاسوب بتشغيل البرامج</translation>
    </message>
    <message>
        <source>Set TMPDIR to a folder that is not mounted with noexec</source>
        <translation>اضبط TMPDIR على مجلد غير مركَّب بالخيار noexec</translation>
    </message>
    <message>
        <source>The host key is not trusted yet</source>
        <translation>مفتاح المضيف غير موثوق به بعد</translation>
    </message>
    <message>
        <source>Trust the host key, or run ssh once to add it to the known hosts</source>
        <translation>ثق بمفتاح المضيف، أو شغّل ssh مرة واحدة لإضافته إلى المضيفات المعروفة</translation>
    </message>
    <message>
        <source>The host offers only old SSH algorithms</source>
        <translation>لا يوفر المضيف إلا خوارزميات SSH قديمة</translation>
    </message>
    <message>
        <source>Update its SSH server, or allow the algorithms in your SSH configuration, for example with &quot;HostKeyAlgorithms +ssh-rsa&quot; and &quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</source>
        <translation>حدّث خادم SSH عليه، أو اسمح بالخوارزميات في تكوين SSH لديك، مثلًا باستخدام &quot;HostKeyAlgorithms +ssh-rsa&quot; و&quot;PubkeyAcceptedAlgorithms +ssh-rsa&quot;</translation>
    </message>
    <message>
        <source>Enter the correct SSH password, choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>أدخل كلمة مرور SSH الصحيحة، أو اختر ملف مفتاح، أو حمّل مفتاحًا باستخدام ssh-add، أو انسخ مفتاحك إلى المضيف باستخدام ssh-copy-id</translation>
    </message>
    <message>
        <source>Choose a key file, load a key with ssh-add, or copy your key to the host with ssh-copy-id</source>
        <translation>اختر ملف مفتاح، أو حمّل مفتاحًا باستخدام ssh-add، أو انسخ مفتاحك إلى المضيف باستخدام ssh-copy-id</translation>
    </message>
    <message>
        <source>Check the address, and make sure that the host is running and that no firewall blocks SSH</source>
        <translation>تحقق من العنوان، وتأكد من أن المضيف يعمل ومن عدم وجود جدار حماية يحظر SSH</translation>
    </message>
    <message>
        <source>The host name is unknown</source>
        <translation>اسم المضيف غير معروف</translation>
    </message>
    <message>
        <source>Correct the name, or use the IP address</source>
        <translation>صحّح الاسم، أو استخدم عنوان IP</translation>
    </message>
    <message>
        <source>The host refused the connection to the SSH port</source>
        <translation>رفض المضيف الاتصال بمنفذ SSH</translation>
    </message>
    <message>
        <source>The connection to the host timed out</source>
        <translation>انتهت مهلة الاتصال بالمضيف</translation>
    </message>
    <message>
        <source>The network has no route to the host</source>
        <translation>لا يوجد في الشبكة مسار إلى المضيف</translation>
    </message>
    <message>
        <source>The host closed the connection before the sign-in</source>
        <translation>أغلق المضيف الاتصال قبل تسجيل الدخول</translation>
    </message>
    <message>
        <source>The connection to the host was lost</source>
        <translation>فُقد الاتصال بالمضيف</translation>
    </message>
    <message>
        <source>the SSH user</source>
        <translation>مستخدم SSH</translation>
    </message>
    <message>
        <source>The SSH connection failed without a message</source>
        <translation>فشل اتصال SSH دون رسالة</translation>
    </message>
    <message>
        <source>The program ssh is not installed on this computer</source>
        <translation>البرنامج ssh غير مثبت على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>ثبّت عميل OpenSSH</translation>
    </message>
    <message>
        <source>The host did not finish the command within %1 s</source>
        <translation>لم يُكمل المضيف الأمر خلال %1 ث</translation>
    </message>
    <message>
        <source>The command was cancelled</source>
        <translation>أُلغي الأمر</translation>
    </message>
    <message>
        <source>%1 is not a valid SSH port</source>
        <translation>%1 ليس منفذ SSH صالحًا</translation>
    </message>
    <message>
        <source>A port is a number from 1 to 65535.</source>
        <translation>المنفذ رقم من 1 إلى 65535.</translation>
    </message>
    <message>
        <source>Use the port from your SSH configuration</source>
        <translation>استخدم المنفذ المحدد في تكوين SSH لديك</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for SSH</source>
        <translation>&quot;%1&quot; ليس اسمًا صالحًا لـ SSH</translation>
    </message>
    <message>
        <source>The product pack %1 does not exist, so its files and jars are not checked</source>
        <translation>حزمة المنتج %1 غير موجودة، لذا لن تُفحص ملفاتها ولا ملفات jar فيها</translation>
    </message>
    <message>
        <source>Enter the path of the zip from WSO2</source>
        <translation>أدخل مسار ملف zip من WSO2</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>هل تقصد &quot;%1&quot;؟</translation>
    </message>
    <message>
        <source>unknown option: %1</source>
        <translation>خيار غير معروف: %1</translation>
    </message>
    <message>
        <source>unknown command: %1</source>
        <translation>أمر غير معروف: %1</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>التالي: %1</translation>
    </message>
    <message>
        <source>Management console: %1</source>
        <translation>وحدة تحكم الإدارة: %1</translation>
    </message>
    <message>
        <source>Dashboards: %1</source>
        <translation>لوحات المعلومات: %1</translation>
    </message>
    <message>
        <source>files to change: %1</source>
        <translation>الملفات التي ستتغير: %1</translation>
    </message>
    <message>
        <source>Downloaded %1 of %2</source>
        <translation>تم تنزيل %1 من %2</translation>
    </message>
    <message>
        <source>Commands that set up a cluster:</source>
        <translation>أوامر إعداد العنقود:</translation>
    </message>
    <message>
        <source>Commands that operate a running cluster:</source>
        <translation>أوامر تشغيل عنقود قيد العمل:</translation>
    </message>
    <message>
        <source>imported nodes: %1, issues: %2</source>
        <translation>العقد المستوردة: %1، المشكلات: %2</translation>
    </message>
    <message>
        <source>failed: %1, warnings: %2, skipped: %3, passed: %4</source>
        <translation>الفاشلة: %1، التحذيرات: %2، المتخطاة: %3، الناجحة: %4</translation>
    </message>
    <message>
        <source>%1 has failed</source>
        <translation>فشل %1</translation>
    </message>
    <message>
        <source>The connection tests have passed, and the plan is deployed.</source>
        <translation>نجحت اختبارات الاتصال، ونُشرت الخطة.</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>الخطة</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>كلمات المرور</translation>
    </message>
    <message>
        <source>This pack contains no server, so no jars were downloaded and the nodes cannot start. To start them, use --pack with the zip from WSO2.</source>
        <translation>لا تحتوي هذه الحزمة على خادم، لذا لم تُنزَّل ملفات jar ولا يمكن تشغيل العقد. لتشغيلها، استخدم --pack مع ملف zip من WSO2.</translation>
    </message>
    <message>
        <source>The sandbox runs until you press Ctrl-C. In another terminal, try:</source>
        <translation>تعمل البيئة التجريبية إلى أن تضغط Ctrl-C. جرّب في طرفية أخرى:</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>جارٍ اختبار الاتصالات...</translation>
    </message>
    <message>
        <source>Stopping the sandbox...</source>
        <translation>جارٍ إيقاف البيئة التجريبية...</translation>
    </message>
    <message>
        <source>Runs a small cluster on this computer, to try DAS Setup</source>
        <translation>يشغّل عنقودًا صغيرًا على هذا الحاسوب، لتجربة DAS Setup</translation>
    </message>
    <message>
        <source>A new folder, or the folder of an earlier sandbox</source>
        <translation>مجلد جديد، أو مجلد بيئة تجريبية سابقة</translation>
    </message>
    <message>
        <source>The zip from WSO2. With it, the nodes start too, which needs Maven and Java 8. Default: a sample pack without a server</source>
        <translation>ملف zip من WSO2. عند تحديده تُشغَّل العقد أيضًا، ويتطلب ذلك Maven وJava 8. الافتراضي: حزمة نموذجية بلا خادم</translation>
    </message>
    <message>
        <source>Stops the servers as soon as the sandbox is complete</source>
        <translation>يوقف الخوادم فور اكتمال البيئة التجريبية</translation>
    </message>
    <message>
        <source>Reads copied logs instead of asking the nodes</source>
        <translation>يقرأ سجلات منسوخة بدلًا من استعلام العقد</translation>
    </message>
    <message>
        <source>Keeps asking the nodes, and prints each change until you press Ctrl-C</source>
        <translation>يواصل استعلام العقد، ويطبع كل تغيير إلى أن تضغط Ctrl-C</translation>
    </message>
    <message>
        <source>Also sends a test event to each receiver, and reads it back</source>
        <translation>يرسل أيضًا حدث اختبار إلى كل مستقبِل، ثم يعيد قراءته</translation>
    </message>
    <message>
        <source>With --event: deploys the test stream without asking</source>
        <translation>مع --event: ينشر دفق الاختبار دون سؤال</translation>
    </message>
    <message>
        <source>Shows whether the cluster is working, and if not, why not</source>
        <translation>يعرض ما إذا كان العنقود يعمل، والسبب إن لم يكن يعمل</translation>
    </message>
    <message>
        <source>No event was sent. Use --yes to deploy the test stream</source>
        <translation>لم يُرسل أي حدث. استخدم --yes لنشر دفق الاختبار</translation>
    </message>
    <message>
        <source>Waiting for the servers to deploy the test stream, and later to remove it. Each can take a minute</source>
        <translation>في انتظار أن تنشر الخوادم دفق الاختبار، ثم تزيله لاحقًا. قد يستغرق كل منهما دقيقة</translation>
    </message>
    <message>
        <source>Password of the administrator %1</source>
        <translation>كلمة مرور المسؤول %1</translation>
    </message>
    <message>
        <source>the log ends at %1</source>
        <translation>ينتهي السجل عند %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 peers</source>
        <translation>ترى %1 من %2 من النظراء</translation>
    </message>
    <message>
        <source>Starts the sandbox in this folder, and opens its plan.</source>
        <translation>يشغّل البيئة التجريبية في هذا المجلد، ويفتح خطتها.</translation>
    </message>
    <message>
        <source>wso2carbon.log has no line of the running server</source>
        <translation>لا يحتوي wso2carbon.log على أي سطر من الخادم العامل</translation>
    </message>
    <message>
        <source>active receiver since %1</source>
        <translation>المستقبِل النشط منذ %1</translation>
    </message>
    <message>
        <source>standby receiver since %1</source>
        <translation>المستقبِل الاحتياطي منذ %1</translation>
    </message>
    <message>
        <source>Spark leader since %1</source>
        <translation>قائد Spark منذ %1</translation>
    </message>
    <message>
        <source>standby Spark master since %1</source>
        <translation>خادم Spark رئيسي احتياطي منذ %1</translation>
    </message>
    <message>
        <source>%1 of %2 index shards as of %3</source>
        <translation>%1 من %2 من أجزاء الفهرس بتاريخ %3</translation>
    </message>
    <message>
        <source>Deploy the plan</source>
        <translation>انشر الخطة</translation>
    </message>
    <message>
        <source>It is unknown whether the nodes are running.</source>
        <translation>لا يُعرف ما إذا كانت العقد تعمل.</translation>
    </message>
    <message>
        <source>Both nodes are running.</source>
        <translation>كلتا العقدتين تعملان.</translation>
    </message>
    <message numerus="yes">
        <source>All %n nodes are running.</source>
        <translation>
            <numerusform>لا توجد عقد تعمل.</numerusform>
            <numerusform>العقدة الوحيدة تعمل.</numerusform>
            <numerusform>كلتا العقدتين تعملان.</numerusform>
            <numerusform>كل العقد (%n) تعمل.</numerusform>
            <numerusform>كل العقد (%n) تعمل.</numerusform>
            <numerusform>كل العقد (%n) تعمل.</numerusform>
        </translation>
    </message>
    <message>
        <source>No node is running.</source>
        <translation>لا تعمل أي عقدة.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 nodes are running.</source>
        <translation>
            <numerusform>لا تعمل أي عقدة من أصل %1.</numerusform>
            <numerusform>تعمل عقدة واحدة من أصل %1.</numerusform>
            <numerusform>تعمل عقدتان من أصل %1.</numerusform>
            <numerusform>تعمل %n عقد من أصل %1.</numerusform>
            <numerusform>تعمل %n عقدة من أصل %1.</numerusform>
            <numerusform>تعمل %n عقدة من أصل %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n errors.</source>
        <translation>
            <numerusform>لا توجد أخطاء.</numerusform>
            <numerusform>يوجد خطأ واحد.</numerusform>
            <numerusform>يوجد خطآن.</numerusform>
            <numerusform>توجد %n أخطاء.</numerusform>
            <numerusform>يوجد %n خطأً.</numerusform>
            <numerusform>يوجد %n خطأ.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings.</source>
        <translation>
            <numerusform>لا توجد تحذيرات.</numerusform>
            <numerusform>يوجد تحذير واحد.</numerusform>
            <numerusform>يوجد تحذيران.</numerusform>
            <numerusform>توجد %n تحذيرات.</numerusform>
            <numerusform>يوجد %n تحذيرًا.</numerusform>
            <numerusform>يوجد %n تحذير.</numerusform>
        </translation>
    </message>
    <message>
        <source>it was not read</source>
        <translation>لم يُقرأ</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>نشطة</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>احتياطية</translation>
    </message>
    <message>
        <source>Spark standby</source>
        <translation>Spark الاحتياطي</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>تعمل</translation>
    </message>
    <message numerus="yes">
        <source>Running, %n errors</source>
        <translation>
            <numerusform>تعمل، لا أخطاء</numerusform>
            <numerusform>تعمل، خطأ واحد</numerusform>
            <numerusform>تعمل، خطآن</numerusform>
            <numerusform>تعمل، %n أخطاء</numerusform>
            <numerusform>تعمل، %n خطأً</numerusform>
            <numerusform>تعمل، %n خطأ</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Running, %n warnings</source>
        <translation>
            <numerusform>تعمل، لا تحذيرات</numerusform>
            <numerusform>تعمل، تحذير واحد</numerusform>
            <numerusform>تعمل، تحذيران</numerusform>
            <numerusform>تعمل، %n تحذيرات</numerusform>
            <numerusform>تعمل، %n تحذيرًا</numerusform>
            <numerusform>تعمل، %n تحذير</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>غير معروفة</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>يتعذر الوصول</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>قيد البدء</translation>
    </message>
    <message>
        <source>Test event stored</source>
        <translation>خُزّن حدث الاختبار</translation>
    </message>
    <message>
        <source>The password is no longer accepted</source>
        <translation>لم تعد كلمة المرور مقبولة</translation>
    </message>
    <message>
        <source>Send the test event again</source>
        <translation>أرسل حدث الاختبار مرة أخرى</translation>
    </message>
    <message>
        <source>%1 has refused the event: %2</source>
        <translation>رفض %1 الحدث: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log</source>
        <translation>اقرأ سجل الخادم</translation>
    </message>
    <message>
        <source>%1 could not check the password: %2</source>
        <translation>تعذر على %1 التحقق من كلمة المرور: %2</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and test its connection to the user store</source>
        <translation>اقرأ سجل الخادم، واختبر اتصاله بمخزن المستخدمين</translation>
    </message>
    <message>
        <source>The REST API at %1 reports an error (HTTP status %2): %3</source>
        <translation>تبلغ واجهة REST API على %1 عن خطأ (حالة HTTP %2): %3</translation>
    </message>
    <message>
        <source>The REST API at %1 does not respond as expected (HTTP status %2)</source>
        <translation>لا تستجيب واجهة REST API على %1 كما هو متوقع (حالة HTTP %2)</translation>
    </message>
    <message>
        <source>The test event could not be read back at the step &quot;%1&quot; on %2</source>
        <translation>تعذرت إعادة قراءة حدث الاختبار في الخطوة &quot;%1&quot; على %2</translation>
    </message>
    <message>
        <source>The test is incomplete, because the step &quot;%1&quot; on %2 was skipped</source>
        <translation>الاختبار غير مكتمل، بسبب تخطي الخطوة &quot;%1&quot; على %2</translation>
    </message>
    <message>
        <source>The test stream could not be removed from %1</source>
        <translation>تعذرت إزالة دفق الاختبار من %1</translation>
    </message>
    <message>
        <source>The test event stopped at the step &quot;%1&quot; on %2</source>
        <translation>توقف حدث الاختبار عند الخطوة &quot;%1&quot; على %2</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>تسجيل الدخول</translation>
    </message>
    <message>
        <source>Deploy stream</source>
        <translation>نشر الدفق</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>الإرسال</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>التخزين</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>الفهرسة</translation>
    </message>
    <message>
        <source>Clean up</source>
        <translation>التنظيف</translation>
    </message>
    <message>
        <source>The test was cancelled</source>
        <translation>أُلغي الاختبار</translation>
    </message>
    <message>
        <source>No test event was sent, because no node is a receiver</source>
        <translation>لم يُرسل حدث اختبار، إذ لا توجد عقدة بدور المستقبِل</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored and indexed</source>
        <translation>خُزّن حدث الاختبار لكل مستقبِل وفُهرس</translation>
    </message>
    <message>
        <source>The test event of each receiver was stored</source>
        <translation>خُزّن حدث الاختبار لكل مستقبِل</translation>
    </message>
    <message>
        <source>The server runs, but does not listen on these ports: %1</source>
        <translation>الخادم يعمل، لكنه لا يستمع على هذه المنافذ: %1</translation>
    </message>
    <message>
        <source>Find errors in the log, then restart the server</source>
        <translation>ابحث عن الأخطاء في السجل، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Spark&apos;s executors keep ending, so scripts fail or hang</source>
        <translation>تنتهي منفِّذات Spark باستمرار، لذا تفشل البرامج النصية أو تعلق</translation>
    </message>
    <message>
        <source>Deploy the plan again, which links the other analyzers&apos; installation folders to this one</source>
        <translation>انشر الخطة مرة أخرى، فذلك يربط مجلدات تثبيت المحللات الأخرى بهذا المجلد</translation>
    </message>
    <message>
        <source>The disk has only %1 MB free</source>
        <translation>المساحة الخالية على القرص %1 ميغابايت فقط</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expired on %1</source>
        <translation>انتهت صلاحية شهادة الخادم في %1</translation>
    </message>
    <message>
        <source>The server&apos;s certificate expires on %1</source>
        <translation>تنتهي صلاحية شهادة الخادم في %1</translation>
    </message>
    <message>
        <source>These files have changed since the last deployment: %1</source>
        <translation>تغيرت هذه الملفات منذ آخر عملية نشر: %1</translation>
    </message>
    <message>
        <source>If the changes are intended, make sure that the plan agrees with them</source>
        <translation>إذا كانت التغييرات مقصودة، فتأكد من توافق الخطة معها</translation>
    </message>
    <message>
        <source>The server&apos;s process is suspended</source>
        <translation>عملية الخادم معلّقة</translation>
    </message>
    <message>
        <source>Resume it with kill -CONT, or restart the server</source>
        <translation>استأنفها باستخدام kill -CONT، أو أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, that its port offset is the one in the plan, and that no firewall rejects the port</source>
        <translation>تأكد من اكتمال بدء تشغيل الخادم، ومن أن إزاحة منافذه تطابق الخطة، ومن عدم وجود جدار حماية يرفض المنفذ</translation>
    </message>
    <message>
        <source>This computer cannot connect to %1: %2</source>
        <translation>يتعذر على هذا الحاسوب الاتصال بـ %1: %2</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>لا استجابة</translation>
    </message>
    <message>
        <source>The TLS handshake with %1 has failed: %2</source>
        <translation>فشلت مصافحة TLS مع %1: %2</translation>
    </message>
    <message>
        <source>Check that the server listens on this port, and that it offers TLS 1.2</source>
        <translation>تأكد من أن الخادم يستمع على هذا المنفذ، وأنه يوفر TLS 1.2</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because this computer does not trust its certificate (SHA-256 %2), and the node&apos;s keystore could not be read</source>
        <translation>لم تُرسل كلمة المرور إلى %1، لأن هذا الحاسوب لا يثق بشهادته (SHA-256 %2)، وتعذرت قراءة مخزن مفاتيح العقدة</translation>
    </message>
    <message>
        <source>Use a keystore in the JKS format, or a certificate that this computer trusts for the node&apos;s address or host name</source>
        <translation>استخدم مخزن مفاتيح بتنسيق JKS، أو شهادة يثق بها هذا الحاسوب لعنوان العقدة أو اسم مضيفها</translation>
    </message>
    <message>
        <source>The password was not sent to %1, because its certificate (SHA-256 %2) is not the one in the node&apos;s keystore, and this computer does not trust it</source>
        <translation>لم تُرسل كلمة المرور إلى %1، لأن شهادته (SHA-256 %2) ليست الشهادة الموجودة في مخزن مفاتيح العقدة، ولا يثق بها هذا الحاسوب</translation>
    </message>
    <message>
        <source>If the keystore was replaced, restart the server. Otherwise check which program responds on this port</source>
        <translation>إذا كان مخزن المفاتيح قد استُبدل، فأعد تشغيل الخادم. وإلا فتحقق من البرنامج الذي يستجيب على هذا المنفذ</translation>
    </message>
    <message>
        <source>%1 does not respond in the expected protocol</source>
        <translation>لا يستجيب %1 بالبروتوكول المتوقع</translation>
    </message>
    <message>
        <source>Check the node&apos;s port offset, and which program listens on this port</source>
        <translation>تحقق من إزاحة منافذ العقدة، ومن البرنامج الذي يستمع على هذا المنفذ</translation>
    </message>
    <message>
        <source>%1 has closed the connection without a response</source>
        <translation>أغلق %1 الاتصال دون استجابة</translation>
    </message>
    <message>
        <source>%1 has not responded within %2 s</source>
        <translation>لم يستجب %1 خلال %2 ث</translation>
    </message>
    <message>
        <source>Read the server&apos;s log, and check the load of its host</source>
        <translation>اقرأ سجل الخادم، وتحقق من الحمل على مضيفه</translation>
    </message>
    <message>
        <source>The node could not be inspected, so its certificate is unknown</source>
        <translation>تعذرت معاينة العقدة، لذا فشهادتها غير معروفة</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>شغّله</translation>
    </message>
    <message>
        <source>Signing in as %1</source>
        <translation>جارٍ تسجيل الدخول باسم %1</translation>
    </message>
    <message>
        <source>Access denied for %1 with the default password</source>
        <translation>رُفض وصول %1 بكلمة المرور الافتراضية</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s password (%1)</source>
        <translation>أدخل كلمة مرور المسؤول (%1)</translation>
    </message>
    <message>
        <source>Sending the event</source>
        <translation>جارٍ إرسال الحدث</translation>
    </message>
    <message>
        <source>The server has acknowledged the event</source>
        <translation>أقرّ الخادم باستلام الحدث</translation>
    </message>
    <message>
        <source>Reading the event of %1 from the event store</source>
        <translation>جارٍ قراءة حدث %1 من مخزن الأحداث</translation>
    </message>
    <message>
        <source>The event store has the event of %1</source>
        <translation>حدث %1 موجود في مخزن الأحداث</translation>
    </message>
    <message>
        <source>%1 has acknowledged the event, but the event store does not have it after %2 s</source>
        <translation>أقرّت %1 باستلام الحدث، لكنه لم يظهر في مخزن الأحداث بعد %2 ث</translation>
    </message>
    <message>
        <source>Read the logs of the receivers, test their connection to the event store, and check that %1 uses the same event store</source>
        <translation>اقرأ سجلات المستقبِلات، واختبر اتصالها بمخزن الأحداث، وتأكد من أن %1 تستخدم مخزن الأحداث نفسه</translation>
    </message>
    <message>
        <source>Searching for the event of %1</source>
        <translation>جارٍ البحث عن حدث %1</translation>
    </message>
    <message>
        <source>Start the indexers. All of them are stopped</source>
        <translation>شغّل المفهرسات، فكلها متوقفة</translation>
    </message>
    <message>
        <source>A search finds the event of %1</source>
        <translation>يعثر البحث على حدث %1</translation>
    </message>
    <message>
        <source>The event of %1 is stored, but a search does not find it</source>
        <translation>حدث %1 مخزَّن، لكن البحث لا يعثر عليه</translation>
    </message>
    <message>
        <source>Restart an indexer that has dropped out of its group. If the indexers have a backlog, test again later</source>
        <translation>أعد تشغيل أي مفهرس خرج من مجموعته. إذا كان لدى المفهرسات عمل متراكم، فأعد الاختبار لاحقًا</translation>
    </message>
    <message>
        <source>No event is sent while the state of a receiver is unknown, because each running receiver needs the test stream</source>
        <translation>لا يُرسل أي حدث ما دامت حالة أحد المستقبِلات غير معروفة، لأن كل مستقبِل عامل يحتاج إلى دفق الاختبار</translation>
    </message>
    <message>
        <source>This node commits the artifacts to Subversion, and was not seen running</source>
        <translation>تودع هذه العقدة العناصر البرمجية في Subversion، ولم تُرصد وهي تعمل</translation>
    </message>
    <message>
        <source>Start it, because only this node can deploy the test stream</source>
        <translation>شغّلها، فهي وحدها القادرة على نشر دفق الاختبار</translation>
    </message>
    <message>
        <source>The test needs the stream %1. Its three files are written to %2 and removed afterwards. No server restarts. The table %1 stays in the event store, with one record for each receiver. Deploy the test stream?</source>
        <translation>يحتاج الاختبار إلى الدفق %1. تُكتب ملفاته الثلاثة في %2 ثم تُزال بعد ذلك. لن يعاد تشغيل أي خادم. يبقى الجدول %1 في مخزن الأحداث، وفيه صف واحد لكل مستقبِل. هل تريد نشر دفق الاختبار؟</translation>
    </message>
    <message>
        <source>Deploying the test stream was not confirmed</source>
        <translation>لم يُؤكَّد نشر دفق الاختبار</translation>
    </message>
    <message>
        <source>Waiting for the test stream</source>
        <translation>في انتظار دفق الاختبار</translation>
    </message>
    <message>
        <source>The test stream could not be written to %1</source>
        <translation>تعذرت كتابة دفق الاختبار في %1</translation>
    </message>
    <message>
        <source>The server has deployed the stream %1</source>
        <translation>نشر الخادم الدفق %1</translation>
    </message>
    <message>
        <source>The log does not show within %1 s that the test stream is deployed</source>
        <translation>لم يُظهر السجل خلال %1 ث أن دفق الاختبار قد نُشر</translation>
    </message>
    <message>
        <source>Read the log at this line: %1</source>
        <translation>اقرأ السجل عند هذا السطر: %1</translation>
    </message>
    <message>
        <source>Check that %1 commits to Subversion, and that %2 updates from it</source>
        <translation>تأكد من أن %1 تودع في Subversion، وأن %2 تأخذ التحديثات منه</translation>
    </message>
    <message>
        <source>Check that the server has finished starting, and that it logs messages of the level INFO</source>
        <translation>تأكد من اكتمال بدء تشغيل الخادم، ومن أنه يسجّل الرسائل من المستوى INFO</translation>
    </message>
    <message>
        <source>Removing the test stream</source>
        <translation>جارٍ إزالة دفق الاختبار</translation>
    </message>
    <message>
        <source>Delete the three files named %1 below repository/deployment/server on this node</source>
        <translation>احذف الملفات الثلاثة المسماة %1 ضمن repository/deployment/server على هذه العقدة</translation>
    </message>
    <message>
        <source>The files of the test stream are removed</source>
        <translation>أُزيلت ملفات دفق الاختبار</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>جارٍ الفحص...</translation>
    </message>
    <message>
        <source>Reached</source>
        <translation>تم الوصول</translation>
    </message>
    <message>
        <source>Configured</source>
        <translation>تم التكوين</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>انضمت</translation>
    </message>
    <message>
        <source>Restored</source>
        <translation>استُعيدت</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>أُزيلت</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>في الانتظار</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>فشلت</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>قيد التنفيذ</translation>
    </message>
    <message>
        <source>It is still not in the group of indexers after two restarts, so searches may miss events</source>
        <translation>لا تزال خارج مجموعة المفهرسات بعد إعادة تشغيلها مرتين، لذا قد تُغفل عمليات البحث بعض الأحداث</translation>
    </message>
    <message>
        <source>restarted, because it was not in the group of indexers</source>
        <translation>أعيد تشغيلها لأنها لم تكن في مجموعة المفهرسات</translation>
    </message>
    <message>
        <source>All nodes must use the same value.</source>
        <translation>يجب أن تستخدم كل العقد القيمة نفسها.</translation>
    </message>
    <message>
        <source>maxActive (%1)</source>
        <translation>maxActive (%1)</translation>
    </message>
    <message>
        <source>Unpacking was cancelled</source>
        <translation>أُلغي فك الضغط</translation>
    </message>
    <message>
        <source>unknown key. Did you mean &quot;%1&quot;?</source>
        <translation>مفتاح غير معروف. هل تقصد &quot;%1&quot;؟</translation>
    </message>
    <message>
        <source>Cluster n&amp;ame</source>
        <translation>اسم العنقود(&amp;A)</translation>
    </message>
    <message>
        <source>Names the plan file, the folder of the bundles and the cluster domain.</source>
        <translation>يُسمّى به ملف الخطة ومجلد الرزم ونطاق العنقود.</translation>
    </message>
    <message>
        <source>Committing no&amp;de</source>
        <translation>عقدة الإيداع(&amp;D)</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1, of which other clients use %3</source>
        <translation>يحتاج العنقود إلى ما يصل إلى %2 من الاتصالات؛ ويسمح الخادم بـ %1، يستخدم عملاء آخرون %3 منها</translation>
    </message>
    <message>
        <source>The cluster needs up to %2 connections; the server allows %1</source>
        <translation>يحتاج العنقود إلى ما يصل إلى %2 من الاتصالات؛ ويسمح الخادم بـ %1</translation>
    </message>
    <message>
        <source>Read access is OK</source>
        <translation>القراءة متاحة</translation>
    </message>
    <message>
        <source>Read access is OK. The committing node will create the folder %1</source>
        <translation>القراءة متاحة. ستنشئ عقدة الإيداع المجلد %1</translation>
    </message>
    <message>
        <source>%1 has failed: %2</source>
        <translation>فشل %1: %2</translation>
    </message>
    <message>
        <source>%1 does not respond</source>
        <translation>لا يستجيب %1</translation>
    </message>
    <message>
        <source>%1 has ended: %2</source>
        <translation>انتهى %1: %2</translation>
    </message>
    <message>
        <source>is a folder; choose the zip from WSO2</source>
        <translation>مجلد؛ اختر ملف zip من WSO2</translation>
    </message>
    <message>
        <source>Starting %1...</source>
        <translation>جارٍ تشغيل %1...</translation>
    </message>
    <message>
        <source>is not empty; choose a new folder for the sandbox</source>
        <translation>ليس فارغًا؛ اختر مجلدًا جديدًا للبيئة التجريبية</translation>
    </message>
    <message>
        <source>this sandbox is already running; stop it, or choose another folder</source>
        <translation>هذه البيئة التجريبية تعمل بالفعل؛ أوقفها، أو اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>this sandbox was created for another pack; choose a new folder</source>
        <translation>أُنشئت هذه البيئة التجريبية لحزمة أخرى؛ اختر مجلدًا جديدًا</translation>
    </message>
    <message>
        <source>this plan uses servers or folders outside the sandbox; move it to another folder</source>
        <translation>تستخدم هذه الخطة خوادم أو مجلدات خارج البيئة التجريبية؛ انقلها إلى مجلد آخر</translation>
    </message>
    <message>
        <source>Downloading the JDBC driver and the SVN client libraries...</source>
        <translation>جارٍ تنزيل برنامج تشغيل JDBC ومكتبات عميل SVN...</translation>
    </message>
    <message>
        <source>Starting MariaDB and Subversion...</source>
        <translation>جارٍ تشغيل MariaDB وSubversion...</translation>
    </message>
    <message>
        <source>Creating the databases...</source>
        <translation>جارٍ إنشاء قواعد البيانات...</translation>
    </message>
    <message>
        <source>Unpacking the product pack for %1...</source>
        <translation>جارٍ فك ضغط حزمة المنتج لـ %1...</translation>
    </message>
    <message>
        <source>The sandbox needs these programs: %1. On Debian, install them with: %2</source>
        <translation>تحتاج البيئة التجريبية إلى هذه البرامج: %1. في Debian، ثبّتها باستخدام: %2</translation>
    </message>
    <message>
        <source>Test passed</source>
        <translation>نجح الاختبار</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>تحذير</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>خطأ</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>لا استجابة</translation>
    </message>
    <message>
        <source>No address</source>
        <translation>بلا عنوان</translation>
    </message>
    <message>
        <source>(no name)</source>
        <translation>(بلا اسم)</translation>
    </message>
    <message>
        <source>High-availability pair</source>
        <translation>زوج التوافر العالي</translation>
    </message>
    <message>
        <source>Both nodes have all roles</source>
        <translation>للعقدتين كل الأدوار</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>مخزن الأحداث</translation>
    </message>
    <message>
        <source>Used by all nodes</source>
        <translation>تستخدمها كل العقد</translation>
    </message>
    <message>
        <source>Add it under Host names, or to DNS</source>
        <translation>أضفه ضمن أسماء المضيفات، أو إلى DNS</translation>
    </message>
    <message>
        <source>The unknown key &quot;%1&quot; is ignored</source>
        <translation>يُتجاهل المفتاح غير المعروف &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Correct it in the plan file.</source>
        <translation>صحّحه في ملف الخطة.</translation>
    </message>
    <message>
        <source>The indexer runs, but has dropped out of the group of indexers (as of %1)</source>
        <translation>المفهرس يعمل، لكنه خرج من مجموعة المفهرسات (بتاريخ %1)</translation>
    </message>
    <message>
        <source>Restart this indexer</source>
        <translation>أعد تشغيل هذا المفهرس</translation>
    </message>
    <message>
        <source>No indexer is running, so every search finds nothing</source>
        <translation>لا يعمل أي مفهرس، لذا لا يعثر أي بحث على شيء</translation>
    </message>
    <message>
        <source>Searches miss events. Index shards without a running owner: %1 of %2 (as of %3)</source>
        <translation>تُغفل عمليات البحث بعض الأحداث. أجزاء الفهرس التي بلا مالك عامل: %1 من %2 (بتاريخ %3)</translation>
    </message>
    <message>
        <source>Start or restart the indexers, one after another</source>
        <translation>شغّل المفهرسات أو أعد تشغيلها، واحدًا تلو الآخر</translation>
    </message>
    <message>
        <source>Copies of the index belong to a node ID that no node has: %1</source>
        <translation>تنتمي نسخ من الفهرس إلى معرّف عقدة لا تحمله أي عقدة: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at %2</source>
        <translation>&quot;%1&quot;، سُجّل في %2</translation>
    </message>
    <message>
        <source>The log has an error that DAS Setup does not know</source>
        <translation>في السجل خطأ لا يتعرف عليه DAS Setup</translation>
    </message>
    <message>
        <source>Earlier: %1</source>
        <translation>سابقًا: %1</translation>
    </message>
    <message>
        <source>The other nodes lost this server at %1, although it kept running</source>
        <translation>فقدت العقد الأخرى هذا الخادم في %1، مع أنه ظل يعمل</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, then restart this node</source>
        <translation>افتح منفذ العنقود في الاتجاهين، ثم أعد تشغيل هذه العقدة</translation>
    </message>
    <message>
        <source>The server is down: the other nodes lost it at %1</source>
        <translation>الخادم متوقف: فقدته العقد الأخرى في %1</translation>
    </message>
    <message>
        <source>Check its host, then start the server</source>
        <translation>تحقق من مضيفه، ثم شغّل الخادم</translation>
    </message>
    <message>
        <source>It lost the connection to %1 at %2</source>
        <translation>فقدت الاتصال بـ %1 في %2</translation>
    </message>
    <message>
        <source>Events are not stored, because no running receiver is the active one</source>
        <translation>لا تُخزَّن الأحداث، إذ لا يوجد مستقبِل نشط بين المستقبِلات العاملة</translation>
    </message>
    <message>
        <source>Compare domain and members, then restart this receiver</source>
        <translation>قارن النطاق والأعضاء، ثم أعد تشغيل هذا المستقبِل</translation>
    </message>
    <message>
        <source>Cluster members and roles are not verified, because the log does not reach back to the start of the server</source>
        <translation>لم يتم التحقق من أعضاء العنقود والأدوار، لأن السجل لا يمتد إلى بدء تشغيل الخادم</translation>
    </message>
    <message>
        <source>Send a test event to check that the cluster works</source>
        <translation>أرسل حدث اختبار للتحقق من أن العنقود يعمل</translation>
    </message>
    <message>
        <source>The server is shutting down</source>
        <translation>يجري إيقاف تشغيل الخادم</translation>
    </message>
    <message>
        <source>The server has ended without shutting down. Its log ends at %1</source>
        <translation>انتهى الخادم دون إيقاف تشغيل سليم. ينتهي سجله عند %1</translation>
    </message>
    <message>
        <source>Check whether the host has restarted or run out of memory, then start the server</source>
        <translation>تحقق مما إذا كان المضيف قد أعيد تشغيله أو نفدت ذاكرته، ثم شغّل الخادم</translation>
    </message>
    <message>
        <source>The start is stuck, because the cluster has lost the flag for which every starting node waits</source>
        <translation>بدء التشغيل عالق، لأن العنقود فقد العلامة التي تنتظرها كل عقدة عند بدئها</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. Restarting only this node does not help</source>
        <translation>أوقف كل العقد، ثم شغّلها. لا تفيد إعادة تشغيل هذه العقدة وحدها</translation>
    </message>
    <message>
        <source>The start that began at %1 is stuck</source>
        <translation>عملية التشغيل التي بدأت في %1 عالقة</translation>
    </message>
    <message>
        <source>Read the end of the log, then restart the server</source>
        <translation>اقرأ نهاية السجل، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Wait a few minutes, then check again</source>
        <translation>انتظر بضع دقائق، ثم أعد الفحص</translation>
    </message>
    <message>
        <source>Testing</source>
        <translation>قيد الاختبار</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>من %1 إلى %2</translation>
    </message>
    <message>
        <source>Compared with the installation folders on this computer.</source>
        <translation>بالمقارنة مع مجلدات التثبيت على هذا الحاسوب.</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>عنوان JDBC URL</translation>
    </message>
    <message>
        <source>No pending changes</source>
        <translation>لا تغييرات معلّقة</translation>
    </message>
    <message>
        <source>%1 on %2 will change</source>
        <comment>28 files, 7 nodes</comment>
        <translation>سيتغير %1 (%2)</translation>
    </message>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>لا ملفات</numerusform>
            <numerusform>ملف واحد</numerusform>
            <numerusform>ملفان</numerusform>
            <numerusform>%n ملفات</numerusform>
            <numerusform>%n ملفًا</numerusform>
            <numerusform>%n ملف</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>لا عقد</numerusform>
            <numerusform>عقدة واحدة</numerusform>
            <numerusform>عقدتان</numerusform>
            <numerusform>%n عقد</numerusform>
            <numerusform>%n عقدة</numerusform>
            <numerusform>%n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Complete cluster configuration</source>
        <translation>تكوين العنقود الكامل</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Running servers must restart, and servers with the old and the new values do not form one cluster.</source>
        <translation>يجب إعادة تشغيل الخوادم العاملة، ولا تشكّل الخوادم ذات القيم القديمة والخوادم ذات القيم الجديدة عنقودًا واحدًا.</translation>
    </message>
    <message>
        <source>Running servers must restart to use the new values.</source>
        <translation>يجب إعادة تشغيل الخوادم العاملة لتستخدم القيم الجديدة.</translation>
    </message>
    <message>
        <source>Running servers need no restart.</source>
        <translation>لا تحتاج الخوادم العاملة إلى إعادة تشغيل.</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>تم النسخ</translation>
    </message>
    <message>
        <source>A Carbon application failed to deploy, and the server has removed its artifacts again</source>
        <translation>فشل نشر تطبيق Carbon، فأزال الخادم عناصره البرمجية</translation>
    </message>
    <message>
        <source>A publisher is refused because of its password, so its events are lost</source>
        <translation>يُرفض أحد الناشرين بسبب كلمة مروره، لذا تُفقد أحداثه</translation>
    </message>
    <message>
        <source>A stream was removed before its event receiver</source>
        <translation>أُزيل دفق قبل مستقبِل أحداثه</translation>
    </message>
    <message>
        <source>Add that name to the certificate, or set the hostname in portal/configs/designer.json to a name that it has</source>
        <translation>أضف ذلك الاسم إلى الشهادة، أو اضبط hostname في portal/configs/designer.json على اسم موجود فيها</translation>
    </message>
    <message>
        <source>Check that receiver&apos;s address, certificate and password in the file in deployment/server/eventpublishers</source>
        <translation>تحقق من عنوان ذلك المستقبِل وشهادته وكلمة مروره في الملف الموجود في deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Compare the stream&apos;s definition on this node with that of the publisher</source>
        <translation>قارن تعريف الدفق على هذه العقدة بتعريفه لدى الناشر</translation>
    </message>
    <message>
        <source>Correct the password where the publisher keeps it: in api-manager.xml, in its files in deployment/server/eventpublishers, or in its own settings</source>
        <translation>صحّح كلمة المرور حيث يحفظها الناشر: في api-manager.xml، أو في ملفاته في deployment/server/eventpublishers، أو في إعداداته الخاصة</translation>
    </message>
    <message>
        <source>Dashboards stay empty, because the certificate lacks the host name that the portal uses</source>
        <translation>تبقى لوحات المعلومات فارغة، لأن الشهادة لا تتضمن اسم المضيف الذي تستخدمه البوابة</translation>
    </message>
    <message>
        <source>Deploy the stream on this node, in the version that the publisher sends</source>
        <translation>انشر الدفق على هذه العقدة، بالإصدار الذي يرسله الناشر</translation>
    </message>
    <message>
        <source>Events are dropped, because their stream is not deployed on this node</source>
        <translation>تُسقَط أحداث لأن دفقها غير منشور على هذه العقدة</translation>
    </message>
    <message>
        <source>Events are dropped, because they do not match their stream</source>
        <translation>تُسقَط أحداث لأنها لا تطابق دفقها</translation>
    </message>
    <message>
        <source>Events are dropped, because this node cannot pass them on to the address in this line</source>
        <translation>تُسقَط أحداث لأن هذه العقدة لا تستطيع تمريرها إلى العنوان المذكور في هذا السطر</translation>
    </message>
    <message>
        <source>If this continues although all nodes run, restart this node</source>
        <translation>إذا استمر هذا مع أن كل العقد تعمل، فأعد تشغيل هذه العقدة</translation>
    </message>
    <message>
        <source>Install Java 8, set JAVA_HOME to it, and start the server again</source>
        <translation>ثبّت Java 8، واضبط JAVA_HOME عليها، ثم شغّل الخادم مرة أخرى</translation>
    </message>
    <message>
        <source>Read the cause below this line, and deploy the file in deployment/server/eventsink again</source>
        <translation>اقرأ السبب تحت هذا السطر، وأعد نشر الملف الموجود في deployment/server/eventsink</translation>
    </message>
    <message>
        <source>Read the error above this line, correct the application, and deploy it again</source>
        <translation>اقرأ الخطأ فوق هذا السطر، وصحّح التطبيق، ثم انشره مرة أخرى</translation>
    </message>
    <message>
        <source>Reduce the heap size of this node in the plan, or add memory</source>
        <translation>قلّل حجم الكومة لهذه العقدة في الخطة، أو أضف ذاكرة</translation>
    </message>
    <message>
        <source>Run the script again. If this repeats, let each Spark worker run only one executor</source>
        <translation>شغّل البرنامج النصي مرة أخرى. إذا تكرر هذا، فاجعل كل عامل Spark يشغّل منفِّذًا واحدًا فقط</translation>
    </message>
    <message>
        <source>Spark has lost the connection to another analyzer</source>
        <translation>فقد Spark الاتصال بمحلل آخر</translation>
    </message>
    <message>
        <source>Start all indexers. While it waits, this node may log new members late: check the status again in two minutes</source>
        <translation>شغّل كل المفهرسات. قد تتأخر هذه العقدة في تسجيل الأعضاء الجدد أثناء انتظارها: أعد فحص الحالة بعد دقيقتين</translation>
    </message>
    <message>
        <source>Start the receiver at that address, and let this node reach it</source>
        <translation>شغّل المستقبِل الموجود على ذلك العنوان، وأتح لهذه العقدة الوصول إليه</translation>
    </message>
    <message>
        <source>Stop the server, delete repository/deployment/server/.svn, and start the server</source>
        <translation>أوقف الخادم، واحذف repository/deployment/server/.svn، ثم شغّل الخادم</translation>
    </message>
    <message>
        <source>The database has cancelled a write because of a deadlock, so a script has failed</source>
        <translation>ألغت قاعدة البيانات عملية كتابة بسبب تعارض أقفال (deadlock)، ففشل برنامج نصي</translation>
    </message>
    <message>
        <source>The database refused a write, and the record store does not log the reason</source>
        <translation>رفضت قاعدة البيانات عملية كتابة، ولا يسجّل مخزن سجلات البيانات السبب</translation>
    </message>
    <message>
        <source>The events of a stream are not stored, because its event store could not be deployed</source>
        <translation>لا تُخزَّن أحداث أحد الدفوق، إذ تعذر نشر مخزن أحداثه</translation>
    </message>
    <message>
        <source>The host has too little memory for the server&apos;s heap</source>
        <translation>ذاكرة المضيف لا تكفي لكومة الخادم</translation>
    </message>
    <message>
        <source>The synchronizer fails at every run, probably because its first checkout was interrupted</source>
        <translation>يفشل المُزامِن في كل دورة، على الأرجح لأن أول عملية سحب له انقطعت</translation>
    </message>
    <message>
        <source>This Java is too new for the server</source>
        <translation>إصدار Java هذا أحدث مما يدعمه الخادم</translation>
    </message>
    <message>
        <source>This node cannot sign in at the receiver in this line, so its events do not arrive there</source>
        <translation>لا تستطيع هذه العقدة تسجيل الدخول إلى المستقبِل المذكور في هذا السطر، لذا لا تصل أحداثها إليه</translation>
    </message>
    <message>
        <source>Only one indexer node</source>
        <translation>عقدة مفهرس واحدة فقط</translation>
    </message>
    <message>
        <source>Add a second indexer node</source>
        <translation>أضف عقدة مفهرس ثانية</translation>
    </message>
    <message>
        <source>Only one analyzer node</source>
        <translation>عقدة محلل واحدة فقط</translation>
    </message>
    <message>
        <source>Add a second analyzer node</source>
        <translation>أضف عقدة محلل ثانية</translation>
    </message>
    <message>
        <source>Checks the plan, the product pack, the keystore and the installation folders</source>
        <translation>يفحص الخطة وحزمة المنتج ومخزن المفاتيح ومجلدات التثبيت</translation>
    </message>
    <message>
        <source>The password of the product&apos;s administrator</source>
        <translation>كلمة مرور مسؤول المنتج</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>كلمة مرور مخزن مفاتيح العنقود</translation>
    </message>
    <message>
        <source>The plan has no keystore to renew. Run `das-setup keys` without --renew, or enter the nodes&apos; keystore as security/keystore</source>
        <translation>ليس في الخطة مخزن مفاتيح لتجديده. شغّل `das-setup keys` دون --renew، أو أدخل مخزن مفاتيح العقد في security/keystore</translation>
    </message>
    <message>
        <source>Copied the keystore into the JKS format, and entered the copy in the plan.</source>
        <translation>نُسخ مخزن المفاتيح بتنسيق JKS، وأُدخلت النسخة في الخطة.</translation>
    </message>
    <message>
        <source>The plan already has a keystore, which is not changed. To renew its certificate, use --renew.</source>
        <translation>في الخطة مخزن مفاتيح بالفعل، ولن يتغير. لتجديد شهادته، استخدم --renew.</translation>
    </message>
    <message>
        <source>Keystore: %1</source>
        <translation>مخزن المفاتيح: %1</translation>
    </message>
    <message>
        <source>Certificate: %1</source>
        <translation>الشهادة: %1</translation>
    </message>
    <message>
        <source>Names: %1</source>
        <translation>الأسماء: %1</translation>
    </message>
    <message>
        <source>Valid until: %1</source>
        <translation>صالحة حتى: %1</translation>
    </message>
    <message>
        <source>Copy the certificate to each publisher, and import it there:</source>
        <translation>انسخ الشهادة إلى كل ناشر، واستوردها هناك:</translation>
    </message>
    <message>
        <source>The certificate cannot contain %1, because a name in it may only have letters, digits, hyphens and dots.</source>
        <translation>لا يمكن أن تحتوي الشهادة على %1، لأن الأسماء فيها تقتصر على الأحرف والأرقام والواصلات والنقاط.</translation>
    </message>
    <message>
        <source>Creates the cluster&apos;s key pair, or renews its certificate</source>
        <translation>ينشئ زوج مفاتيح العنقود، أو يجدد شهادته</translation>
    </message>
    <message>
        <source>The nodes have started, and listen on all network interfaces. Sign in as admin, with admin.password from the file above.</source>
        <translation>بدأ تشغيل العقد، وهي تستمع على كل واجهات الشبكة. سجّل الدخول باسم admin، بقيمة admin.password من الملف أعلاه.</translation>
    </message>
    <message>
        <source>%1 was generated and saved in %2. Keep this file private, and back it up</source>
        <translation>وُلّدت %1 وحُفظت في %2. حافظ على سرية هذا الملف، وانسخه احتياطيًا</translation>
    </message>
    <message>
        <source>%1 must have 5 to 30 characters and no spaces; the server refuses to sign in with any other password</source>
        <translation>يجب أن تتكون %1 من 5 إلى 30 حرفًا دون مسافات؛ يرفض الخادم تسجيل الدخول بأي كلمة مرور أخرى</translation>
    </message>
    <message>
        <source>After the cluster&apos;s first start, the administrator&apos;s password in user-mgt.xml has no effect. Change it in the management console too, under Configure, Users and Roles, Change My Password</source>
        <translation>بعد أول تشغيل للعنقود، لا أثر لكلمة مرور المسؤول في user-mgt.xml. غيّرها في وحدة تحكم الإدارة أيضًا، من Configure ثم Users and Roles ثم Change My Password</translation>
    </message>
    <message>
        <source>The truststore %1 is not changed, because it has its own password, format or folder; import the cluster&apos;s certificate there with keytool -importcert</source>
        <translation>لن يتغير مخزن الثقة %1، لأن له كلمة مرور أو تنسيقًا أو مجلدًا خاصًا به؛ استورد شهادة العنقود إليه باستخدام keytool -importcert</translation>
    </message>
    <message>
        <source>Trusts the cluster&apos;s certificate instead of WSO2&apos;s default one</source>
        <translation>يثق بشهادة العنقود بدلًا من شهادة WSO2 الافتراضية</translation>
    </message>
    <message>
        <source>The keystore password is in Secure Vault, and is not changed; make sure that it is the new keystore&apos;s</source>
        <translation>كلمة مرور مخزن المفاتيح في Secure Vault ولن تتغير؛ تأكد من أنها كلمة مرور مخزن المفاتيح الجديد</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair</source>
        <translation>زوج مفاتيح العنقود</translation>
    </message>
    <message>
        <source>proxyPort in catalina-server.xml and the host in the portal&apos;s designer.json are not changed; reset them if the node is no longer behind a load balancer</source>
        <translation>لن يتغير proxyPort في catalina-server.xml ولا المضيف في ملف designer.json للبوابة؛ أعد ضبطهما إن لم تعد العقدة خلف موازن أحمال</translation>
    </message>
    <message>
        <source>analytics-config.xml has its own list of tables to purge, which is not changed</source>
        <translation>في analytics-config.xml قائمة خاصة بالجداول المراد تطهيرها، ولن تتغير</translation>
    </message>
    <message>
        <source>Purging stays on and deletes old events; to stop it, set purging-enable to false in analytics-config.xml of all nodes</source>
        <translation>يبقى التطهير مفعّلًا ويحذف الأحداث القديمة؛ لإيقافه، اضبط purging-enable على false في analytics-config.xml على كل العقد</translation>
    </message>
    <message>
        <source>The web application %1 is not copied; copy it from %2</source>
        <translation>لن يُنسخ تطبيق الويب %1؛ انسخه من %2</translation>
    </message>
    <message>
        <source>The node is in %1, but the plan has %2</source>
        <translation>العقدة في %1، لكن الخطة تذكر %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1), and that this user has the permission to publish events. After the cluster&apos;s first start, only the management console can change the password</source>
        <translation>تحقق من كلمة مرور المسؤول (%1)، ومن أن لهذا المستخدم إذن نشر الأحداث. بعد أول تشغيل للعنقود، لا يمكن تغيير كلمة المرور إلا من وحدة تحكم الإدارة</translation>
    </message>
    <message>
        <source>Inspecting the nodes</source>
        <translation>معاينة العقد</translation>
    </message>
    <message>
        <source>Comparing the files</source>
        <translation>مقارنة الملفات</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>فحص المضيفات</translation>
    </message>
    <message>
        <source>Reviewing the changes</source>
        <translation>مراجعة التغييرات</translation>
    </message>
    <message>
        <source>Checking the running servers</source>
        <translation>فحص الخوادم العاملة</translation>
    </message>
    <message>
        <source>Preparing the databases</source>
        <translation>تحضير قواعد البيانات</translation>
    </message>
    <message>
        <source>Configuring the nodes</source>
        <translation>تكوين العقد</translation>
    </message>
    <message>
        <source>Checking the cluster</source>
        <translation>فحص العنقود</translation>
    </message>
    <message>
        <source>Recording the deployment</source>
        <translation>تسجيل عملية النشر</translation>
    </message>
    <message>
        <source>%1: it hands its index shards to the other indexers and stops, and its original files are restored</source>
        <translation>%1: تسلّم أجزاء فهرسها إلى المفهرسات الأخرى وتتوقف، وتُستعاد ملفاتها الأصلية</translation>
    </message>
    <message>
        <source>starts, and rebuilds the index shards of its predecessor</source>
        <translation>تُشغَّل، وتعيد بناء أجزاء فهرس سابقتها</translation>
    </message>
    <message>
        <source>its server did not start to hand its index shards back: the next indexer that you add takes them over</source>
        <translation>لم يبدأ خادمها لتسليم أجزاء فهرسه: سيتسلّمها المفهرس التالي الذي تضيفه</translation>
    </message>
    <message>
        <source>a JSON file supports only setting a value</source>
        <translation>لا يدعم ملف JSON إلا تعيين قيمة</translation>
    </message>
    <message>
        <source>Trust the cluster&apos;s certificate</source>
        <translation>الوثوق بشهادة العنقود</translation>
    </message>
    <message>
        <source>Publishers sign in over TLS, so they send no events until they trust this certificate. Copy %1 to each publisher, run this command in the folder of its truststore, and restart it. In WSO2&apos;s products, the folder is repository/resources/security, and the password is originally wso2carbon.</source>
        <translation>يسجّل الناشرون الدخول عبر TLS، لذا لا يرسلون أحداثًا حتى يثقوا بهذه الشهادة. انسخ %1 إلى كل ناشر، وشغّل هذا الأمر في مجلد مخزن الثقة الخاص به، ثم أعد تشغيله. في منتجات WSO2، المجلد هو repository/resources/security، وكلمة المرور الأصلية هي wso2carbon.</translation>
    </message>
    <message>
        <source>The certificate file must also contain the private key.</source>
        <translation>يجب أن يحتوي ملف الشهادة على المفتاح الخاص أيضًا.</translation>
    </message>
    <message>
        <source>No synchronizer copies applications between these nodes. A receiver drops the events of a stream that it lacks.</source>
        <translation>لا يوجد مُزامِن ينسخ التطبيقات بين هذه العقد. يُسقط المستقبِل أحداث أي دفق غير موجود لديه.</translation>
    </message>
    <message>
        <source>%1 lacks applications that %2 has: %3</source>
        <translation>تنقص %1 تطبيقات موجودة في %2: %3</translation>
    </message>
    <message>
        <source>Copy them from %1, unless the difference is intended</source>
        <translation>انسخها من %1، ما لم يكن الاختلاف مقصودًا</translation>
    </message>
    <message>
        <source>%1 and %2 have different versions of applications: %3</source>
        <translation>في %1 و%2 إصدارات مختلفة من التطبيقات: %3</translation>
    </message>
    <message>
        <source>Compare them with those of %1, and keep the right version on both</source>
        <translation>قارنها بتطبيقات %1، وأبقِ الإصدار الصحيح على كلتيهما</translation>
    </message>
    <message>
        <source>The links of %1 do not use port 443 of the load balancer</source>
        <translation>لا تستخدم روابط %1 المنفذ 443 لموازن الأحمال</translation>
    </message>
    <message>
        <source>DAS Setup keeps this setting, but its links and examples use port 443.</source>
        <translation>يُبقي DAS Setup على هذا الإعداد، لكن روابطه وأمثلته تستخدم المنفذ 443.</translation>
    </message>
    <message>
        <source>If the load balancer listens on port 443, set proxyPort=&quot;443&quot; there, and enter its name in the portal&apos;s designer.json</source>
        <translation>إذا كان موازن الأحمال يستمع على المنفذ 443، فعيّن proxyPort=&quot;443&quot; هناك، وأدخل اسمه في ملف designer.json للبوابة</translation>
    </message>
    <message>
        <source>The portal of %1 fetches its gadgets from %2, port %3</source>
        <translation>تجلب بوابة %1 أدواتها المصغرة من %2، المنفذ %3</translation>
    </message>
    <message>
        <source>Unless the load balancer runs on that host, dashboards stay empty.</source>
        <translation>تبقى لوحات المعلومات فارغة ما لم يكن موازن الأحمال يعمل على ذلك المضيف.</translation>
    </message>
    <message>
        <source>Enter the name of the load balancer there</source>
        <translation>أدخل اسم موازن الأحمال هناك</translation>
    </message>
    <message>
        <source>the public name</source>
        <translation>الاسم العام</translation>
    </message>
    <message>
        <source>the port of the load balancer</source>
        <translation>منفذ موازن الأحمال</translation>
    </message>
    <message>
        <source>the host name of the portal</source>
        <translation>اسم مضيف البوابة</translation>
    </message>
    <message>
        <source>Enter %1 there. The datasource %2 is defined but not used. Users who exist only in the node&apos;s own database must be created again</source>
        <translation>أدخل %1 هناك. مصدر البيانات %2 معرَّف لكنه غير مستخدم. يجب إعادة إنشاء المستخدمين الموجودين في قاعدة بيانات العقدة وحدها</translation>
    </message>
    <message>
        <source>Purging is on at %1, but names no table</source>
        <translation>التطهير مفعّل في %1، لكنه لا يحدد أي جدول</translation>
    </message>
    <message>
        <source>The server reads only the tables in purge-include-tables, so it deletes nothing.</source>
        <translation>لا يقرأ الخادم إلا الجداول المذكورة في purge-include-tables، لذا لا يحذف شيئًا.</translation>
    </message>
    <message>
        <source>%1 purges all tables, including the summaries</source>
        <translation>تطهّر %1 كل الجداول، بما فيها الملخصات</translation>
    </message>
    <message>
        <source>The dashboards lose their history together with the raw events.</source>
        <translation>تفقد لوحات المعلومات بياناتها التاريخية مع الأحداث الخام.</translation>
    </message>
    <message>
        <source>the use of purging</source>
        <translation>استخدام التطهير</translation>
    </message>
    <message>
        <source>the number of days to keep events</source>
        <translation>عدد أيام الاحتفاظ بالأحداث</translation>
    </message>
    <message>
        <source>%1: more settings differ from those of %2</source>
        <translation>%1: تختلف إعدادات أخرى عن إعدادات %2</translation>
    </message>
    <message>
        <source>Compare the file with %1</source>
        <translation>قارن الملف بنظيره في %1</translation>
    </message>
    <message>
        <source>Nodes with the same role usually need the same settings.</source>
        <translation>تحتاج العقد ذات الدور نفسه عادةً إلى الإعدادات نفسها.</translation>
    </message>
    <message>
        <source>Unless this is intended, make it the same as in %1</source>
        <translation>ما لم يكن هذا مقصودًا، اجعله مطابقًا لما في %1</translation>
    </message>
    <message>
        <source>%1: a setting differs from that of %2</source>
        <translation>%1: يختلف إعداد عن نظيره في %2</translation>
    </message>
    <message>
        <source>%1: %2 is missing, but %3 has it</source>
        <translation>%1: %2 مفقود، لكنه موجود في %3</translation>
    </message>
    <message>
        <source>%1: %2 is set, but is missing on %3</source>
        <translation>%1: %2 معيَّن، لكنه مفقود في %3</translation>
    </message>
    <message>
        <source>%1: %2 is &quot;%3&quot;, but &quot;%4&quot; on %5</source>
        <translation>%1: قيمة %2 هي &quot;%3&quot;، لكنها &quot;%4&quot; على %5</translation>
    </message>
    <message>
        <source>%1: %2 has another value than on %3</source>
        <translation>%1: تختلف قيمة %2 عن قيمته على %3</translation>
    </message>
    <message>
        <source>Copy it from %1, or remove it there</source>
        <translation>انسخه من %1، أو أزله من هناك</translation>
    </message>
    <message>
        <source>%1: a deployment would change %2</source>
        <translation>%1: ستغيّر عملية النشر %2</translation>
    </message>
    <message>
        <source>The program mvn (Maven) is not installed on this computer</source>
        <translation>البرنامج mvn (Maven) غير مثبت على هذا الحاسوب</translation>
    </message>
    <message>
        <source>The file is damaged, or its format is neither JKS nor PKCS12</source>
        <translation>الملف تالف، أو تنسيقه ليس JKS ولا PKCS12</translation>
    </message>
    <message>
        <source>The certificate of the key %1 is damaged</source>
        <translation>شهادة المفتاح %1 تالفة</translation>
    </message>
    <message>
        <source>The keystore cannot be read: %1</source>
        <translation>تتعذر قراءة مخزن المفاتيح: %1</translation>
    </message>
    <message>
        <source>A server does not start without its keystore.</source>
        <translation>لا يبدأ الخادم دون مخزن مفاتيحه.</translation>
    </message>
    <message>
        <source>Check the file and the keystore password</source>
        <translation>تحقق من الملف ومن كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>The keystore contains no private key</source>
        <translation>لا يحتوي مخزن المفاتيح على مفتاح خاص</translation>
    </message>
    <message>
        <source>A server needs the private key of its certificate.</source>
        <translation>يحتاج الخادم إلى المفتاح الخاص لشهادته.</translation>
    </message>
    <message>
        <source>Use the keystore with which the certificate was requested</source>
        <translation>استخدم مخزن المفاتيح الذي طُلبت به الشهادة</translation>
    </message>
    <message>
        <source>The keystore has no key with the alias %1</source>
        <translation>ليس في مخزن المفاتيح مفتاح بالاسم المستعار %1</translation>
    </message>
    <message>
        <source>Spark and other parts of the server fail to start.</source>
        <translation>يفشل تشغيل Spark وأجزاء أخرى من الخادم.</translation>
    </message>
    <message>
        <source>Set KeyAlias in carbon.xml to one of these: %1</source>
        <translation>اضبط KeyAlias في carbon.xml على إحدى هذه القيم: %1</translation>
    </message>
    <message>
        <source>The keystore contains several private keys: %1</source>
        <translation>يحتوي مخزن المفاتيح على عدة مفاتيح خاصة: %1</translation>
    </message>
    <message>
        <source>The receivers ignore the alias, and may present any of the certificates.</source>
        <translation>تتجاهل المستقبِلات الاسم المستعار، وقد تقدّم أيًا من الشهادات.</translation>
    </message>
    <message>
        <source>Remove all keys but one with keytool -delete</source>
        <translation>أزل كل المفاتيح عدا واحد باستخدام keytool -delete</translation>
    </message>
    <message>
        <source>The key password differs from the keystore password</source>
        <translation>تختلف كلمة مرور المفتاح عن كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>The Thrift receiver has one setting for both, and fails to start with &quot;Cannot recover key&quot;.</source>
        <translation>لمستقبِل Thrift إعداد واحد لكلتيهما، فيفشل تشغيله بالرسالة &quot;Cannot recover key&quot;.</translation>
    </message>
    <message>
        <source>Give the key the password of the keystore with keytool -keypasswd</source>
        <translation>عيّن للمفتاح كلمة مرور مخزن المفاتيح باستخدام keytool -keypasswd</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder for keytool: %1</source>
        <translation>يتعذر إنشاء مجلد مؤقت لـ keytool: %1</translation>
    </message>
    <message>
        <source>%1 did not finish: %2</source>
        <translation>لم يكتمل %1: %2</translation>
    </message>
    <message>
        <source>keytool has failed: %1</source>
        <translation>فشل keytool: %1</translation>
    </message>
    <message>
        <source>Java&apos;s keytool is missing on this computer. Install Java, for example the package default-jre-headless</source>
        <translation>أداة keytool من Java غير موجودة على هذا الحاسوب. ثبّت Java، مثل الحزمة default-jre-headless</translation>
    </message>
    <message>
        <source>The password is wrong, or the file is damaged</source>
        <translation>كلمة المرور خاطئة، أو الملف تالف</translation>
    </message>
    <message>
        <source>is not a regular file, so %1 cannot be saved beside it</source>
        <translation>ليس ملفًا عاديًا، لذا يتعذر حفظ %1 بجواره</translation>
    </message>
    <message>
        <source>Days to &amp;keep events</source>
        <translation>أيام الاحتفاظ بالأحداث(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Failover time</source>
        <translation>مهلة تجاوز الفشل(&amp;F)</translation>
    </message>
    <message>
        <source>Sets the heartbeat timeout in hazelcast.properties, in seconds. Choose more than the longest pause of Java. With 0, DAS Setup sets no time.</source>
        <translation>يعيّن مهلة نبضات الاتصال في hazelcast.properties، بالثواني. اختر قيمة أكبر من أطول توقف مؤقت لـ Java. عند القيمة 0 لا يعيّن DAS Setup أي مهلة.</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards. Leave it empty if dashboard users connect to the nodes directly.</source>
        <translation>اسم مضيف موازن الأحمال الذي أمام لوحات المعلومات. اتركه فارغًا إذا كان مستخدمو لوحات المعلومات يتصلون بالعقد مباشرة.</translation>
    </message>
    <message>
        <source>Set the administrator&apos;s pass&amp;word</source>
        <translation>تعيين كلمة مرور المسؤول(&amp;W)</translation>
    </message>
    <message>
        <source>Otherwise new nodes have the password of the product pack, which is admin.</source>
        <translation>وإلا أخذت العقد الجديدة كلمة مرور حزمة المنتج، وهي admin.</translation>
    </message>
    <message>
        <source>&amp;Keystore</source>
        <translation>مخزن المفاتيح(&amp;K)</translation>
    </message>
    <message>
        <source>The file with the cluster&apos;s private key. It replaces wso2carbon.jks on all nodes.</source>
        <translation>الملف الذي يحتوي على المفتاح الخاص للعنقود. يحل محل wso2carbon.jks على كل العقد.</translation>
    </message>
    <message>
        <source>Both databases of the plan exist</source>
        <translation>قاعدتا بيانات الخطة موجودتان</translation>
    </message>
    <message numerus="yes">
        <source>All %n databases of the plan exist</source>
        <translation>
            <numerusform>لا قواعد بيانات في الخطة</numerusform>
            <numerusform>قاعدة بيانات الخطة موجودة</numerusform>
            <numerusform>قاعدتا بيانات الخطة موجودتان</numerusform>
            <numerusform>كل قواعد بيانات الخطة (%n) موجودة</numerusform>
            <numerusform>كل قواعد بيانات الخطة (%n) موجودة</numerusform>
            <numerusform>كل قواعد بيانات الخطة (%n) موجودة</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs up to %3 connections; %1 is limited to %2</source>
        <translation>يحتاج العنقود إلى ما يصل إلى %3 من الاتصالات؛ وحدّ %1 هو %2</translation>
    </message>
    <message>
        <source>Use InnoDB</source>
        <translation>استخدام InnoDB</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0</source>
        <translation>إضافة prepareThreshold=0</translation>
    </message>
    <message>
        <source>Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini</source>
        <translation>أضف ignore_startup_parameters = extra_float_digits إلى pgbouncer.ini</translation>
    </message>
    <message>
        <source>The server settings are correct, and a test write succeeded</source>
        <translation>إعدادات الخادم صحيحة، ونجح اختبار الكتابة</translation>
    </message>
    <message>
        <source>The server settings are correct, but no write was tested</source>
        <translation>إعدادات الخادم صحيحة، لكن لم تُختبر الكتابة</translation>
    </message>
    <message>
        <source>Set the user&apos;s method to mysql_native_password or caching_sha2_password. The latter requires the plugins of MariaDB Connector/C on this computer (on Debian: libmariadb3)</source>
        <translation>اضبط طريقة المستخدم على mysql_native_password أو caching_sha2_password. تتطلب الأخيرة ملحقات MariaDB Connector/C على هذا الحاسوب (في Debian: libmariadb3)</translation>
    </message>
    <message>
        <source>The sign-in was not tested, because a plugin is missing on this computer</source>
        <translation>لم يُختبر تسجيل الدخول، لأن أحد الملحقات مفقود على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Group replication refuses writes to the MyISAM tables of the stores</source>
        <translation>يرفض النسخ المتماثل الجماعي الكتابة في جداول MyISAM الخاصة بالمخازن</translation>
    </message>
    <message>
        <source>Galera does not replicate the MyISAM tables of the stores</source>
        <translation>لا ينسخ Galera جداول MyISAM الخاصة بالمخازن</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these MyISAM tables: %1</source>
        <translation>يرفض النسخ المتماثل الجماعي الكتابة في جداول MyISAM هذه: %1</translation>
    </message>
    <message>
        <source>Run this for each of these tables: %1</source>
        <translation>نفّذ هذا لكل من هذه الجداول: %1</translation>
    </message>
    <message>
        <source>Group replication refuses writes to these tables without a primary key: %1</source>
        <translation>يرفض النسخ المتماثل الجماعي الكتابة في هذه الجداول التي بلا مفتاح أساسي: %1</translation>
    </message>
    <message>
        <source>Use a server that accepts such tables, or MySQL 8.0.23 or newer</source>
        <translation>استخدم خادمًا يقبل مثل هذه الجداول، أو MySQL 8.0.23 أو أحدث</translation>
    </message>
    <message>
        <source>Group replication refuses writes to tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>يرفض النسخ المتماثل الجماعي الكتابة في الجداول التي بلا مفتاح أساسي، والتي سينشئها البرنامج النصي للمنتج في %1</translation>
    </message>
    <message>
        <source>The server refuses tables without a primary key, which the product&apos;s script would create in %1</source>
        <translation>يرفض الخادم الجداول التي بلا مفتاح أساسي، والتي سينشئها البرنامج النصي للمنتج في %1</translation>
    </message>
    <message>
        <source>binlog_format is STATEMENT, so the server refuses writes at the isolation level READ COMMITTED, and the nodes cannot start</source>
        <translation>قيمة binlog_format هي STATEMENT، لذا يرفض الخادم الكتابة عند مستوى العزل READ COMMITTED، ويتعذر تشغيل العقد</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf, and restart the server</source>
        <translation>اضبط binlog_format على ROW أو MIXED في my.cnf، وأعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>A test write failed: %1</source>
        <translation>فشل اختبار الكتابة: %1</translation>
    </message>
    <message>
        <source>Install the Qt SQL driver QPSQL (on Debian: libqt6sql6-psql), and try again</source>
        <translation>ثبّت برنامج تشغيل Qt SQL المسمى QPSQL (في Debian: libqt6sql6-psql)، وحاول مرة أخرى</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, and a test write succeeded</source>
        <translation>PostgreSQL %1 مدعوم، ونجح اختبار الكتابة</translation>
    </message>
    <message>
        <source>PostgreSQL %1 is supported, but no write was tested</source>
        <translation>PostgreSQL %1 مدعوم، لكن لم تُختبر الكتابة</translation>
    </message>
    <message>
        <source>If the database has a publication, create the tables first. Then run ALTER TABLE ... REPLICA IDENTITY FULL for each table without a primary key</source>
        <translation>إذا كان لقاعدة البيانات منشور (publication)، فأنشئ الجداول أولًا. ثم نفّذ ALTER TABLE ... REPLICA IDENTITY FULL لكل جدول بلا مفتاح أساسي</translation>
    </message>
    <message>
        <source>The pooler %2 has no entry for the database: %3</source>
        <translation>ليس في مجمّع الاتصالات %2 إدخال لقاعدة البيانات: %3</translation>
    </message>
    <message>
        <source>Add the databases of the plan to pgbouncer.ini</source>
        <translation>أضف قواعد بيانات الخطة إلى pgbouncer.ini</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares each server connection and its prepared statements among clients, so the nodes would lose events</source>
        <translation>يشارك مجمّع اتصالات مثل PgBouncer كل اتصال بالخادم وعباراته المحضَّرة بين العملاء، لذا ستفقد العقد أحداثًا</translation>
    </message>
    <message>
        <source>Add prepareThreshold=0 to the URL parameters, or set pool_mode to session</source>
        <translation>أضف prepareThreshold=0 إلى معاملات URL، أو اضبط pool_mode على session</translation>
    </message>
    <message>
        <source>The test transactions did not finish in time</source>
        <translation>لم تنتهِ معاملات الاختبار (transactions) في الوقت المحدد</translation>
    </message>
    <message>
        <source>A test transaction in %1 failed: %2</source>
        <translation>فشلت معاملة اختبار في %1: %2</translation>
    </message>
    <message>
        <source>The pooler refuses connections whose JDBC URL contains currentSchema</source>
        <translation>يرفض مجمّع الاتصالات أي اتصال يحتوي عنوان JDBC URL الخاص به على currentSchema</translation>
    </message>
    <message>
        <source>Remove the schema from the plan, and make it the default instead: ALTER ROLE ... IN DATABASE ... SET search_path = ...</source>
        <translation>أزل المخطط من الخطة، واجعله الافتراضي بدلًا من ذلك: ALTER ROLE ... IN DATABASE ... SET search_path = ...</translation>
    </message>
    <message>
        <source>The pooler refuses the parameter extra_float_digits, which drivers before 42.7.5 send when they connect</source>
        <translation>يرفض مجمّع الاتصالات المعامل extra_float_digits، الذي ترسله برامج التشغيل الأقدم من 42.7.5 عند الاتصال</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>موازن الأحمال</translation>
    </message>
    <message>
        <source>Fewer than two nodes with the role %1 are well-known members</source>
        <translation>أقل من عقدتين بالدور %1 ضمن الأعضاء المعروفين (well-known)</translation>
    </message>
    <message>
        <source>No node has the role %1</source>
        <translation>لا توجد عقدة بالدور %1</translation>
    </message>
    <message>
        <source>Enter the host name of the load balancer</source>
        <translation>أدخل اسم مضيف موازن الأحمال</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid public name</source>
        <translation>&quot;%1&quot; ليس اسمًا عامًا صالحًا</translation>
    </message>
    <message>
        <source>It is the name that dashboard users enter, without https:// and without a port. The load balancer must listen on port 443.</source>
        <translation>هو الاسم الذي يُدخله مستخدمو لوحات المعلومات، دون https:// ودون منفذ. يجب أن يستمع موازن الأحمال على المنفذ 443.</translation>
    </message>
    <message>
        <source>The public name %1 leads to the node %2</source>
        <translation>يؤدي الاسم العام %1 إلى العقدة %2</translation>
    </message>
    <message>
        <source>This works only if the load balancer runs on the host of that node.</source>
        <translation>لا ينجح هذا إلا إذا كان موازن الأحمال يعمل على مضيف تلك العقدة.</translation>
    </message>
    <message>
        <source>Use the name and address of the load balancer</source>
        <translation>استخدم اسم موازن الأحمال وعنوانه</translation>
    </message>
    <message>
        <source>Fail over after %1 seconds</source>
        <translation>اجعل مهلة تجاوز الفشل %1 ث</translation>
    </message>
    <message>
        <source>No failover time is set, and the default is ten minutes</source>
        <translation>لم تُعيَّن مهلة تجاوز الفشل، والافتراضية عشر دقائق</translation>
    </message>
    <message>
        <source>A failover takes ten minutes or more</source>
        <translation>يستغرق تجاوز الفشل عشر دقائق أو أكثر</translation>
    </message>
    <message>
        <source>If the host of the active receiver fails, no events are stored for that long.</source>
        <translation>إذا تعطل مضيف المستقبِل النشط، فلن تُخزَّن أحداث طوال تلك المدة.</translation>
    </message>
    <message>
        <source>The failover time is very short</source>
        <translation>مهلة تجاوز الفشل قصيرة جدًا</translation>
    </message>
    <message>
        <source>A pause of Java that is longer than this time splits the cluster.</source>
        <translation>أي توقف مؤقت لـ Java أطول من هذه المهلة يقسم العنقود.</translation>
    </message>
    <message>
        <source>Anyone with a product pack could decrypt the traffic or impersonate a server.</source>
        <translation>يستطيع أي شخص لديه حزمة منتج فك تشفير حركة البيانات أو انتحال هوية خادم.</translation>
    </message>
    <message>
        <source>The keystore is in the PKCS12 format, which older versions of Java reject</source>
        <translation>مخزن المفاتيح بتنسيق PKCS12، الذي ترفضه إصدارات Java الأقدم</translation>
    </message>
    <message>
        <source>Java 8u192 reports &quot;Invalid keystore format&quot; for the files of current tools. DAS Setup also cannot read the certificate of a running node.</source>
        <translation>تعرض Java 8u192 الرسالة &quot;Invalid keystore format&quot; مع ملفات الأدوات الحديثة. كما لا يستطيع DAS Setup قراءة شهادة عقدة قيد التشغيل.</translation>
    </message>
    <message>
        <source>The certificate has expired on %1</source>
        <translation>انتهت صلاحية الشهادة في %1</translation>
    </message>
    <message>
        <source>The certificate expires on %1</source>
        <translation>تنتهي صلاحية الشهادة في %1</translation>
    </message>
    <message>
        <source>Browsers warn about an expired certificate, and clients that trust only its issuer cannot send events.</source>
        <translation>تحذّر المتصفحات من الشهادة المنتهية، ولا يستطيع العملاء الذين يثقون بجهة إصدارها فقط إرسال الأحداث.</translation>
    </message>
    <message>
        <source>The certificate lacks these names: %1</source>
        <translation>تنقص الشهادة هذه الأسماء: %1</translation>
    </message>
    <message>
        <source>HTTPS clients refuse a server whose certificate lacks its name. Dashboards stay empty without the name by which the server calls itself.</source>
        <translation>يرفض عملاء HTTPS الخادم الذي لا تتضمن شهادته اسمه. وتبقى لوحات المعلومات فارغة من دون الاسم الذي يستدعي به الخادم نفسه.</translation>
    </message>
    <message>
        <source>The password of the key is not tested</source>
        <translation>لم تُختبر كلمة مرور المفتاح</translation>
    </message>
    <message>
        <source>The contents of the keystore are not checked</source>
        <translation>لم تُفحص محتويات مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Enter the keystore password, which is called %1 in a secrets file</source>
        <translation>أدخل كلمة مرور مخزن المفاتيح، واسمها %1 في ملف الأسرار</translation>
    </message>
    <message>
        <source>%1 (on %2)</source>
        <translation>%1 (على %2)</translation>
    </message>
    <message>
        <source>Its password is in Secure Vault, or has stayed on the node.</source>
        <translation>كلمة مروره في Secure Vault، أو بقيت على العقدة.</translation>
    </message>
    <message>
        <source>Read its expiry date on the node with keytool -list -v</source>
        <translation>اقرأ تاريخ انتهاء الصلاحية على العقدة باستخدام keytool -list -v</translation>
    </message>
    <message>
        <source>These files name another keystore than carbon.xml: %1</source>
        <translation>تذكر هذه الملفات مخزن مفاتيح غير المذكور في carbon.xml: %1</translation>
    </message>
    <message>
        <source>HTTPS or the receivers present the certificate of that keystore, which may be WSO2&apos;s default one.</source>
        <translation>يقدّم HTTPS أو المستقبِلات شهادة مخزن المفاتيح ذاك، وقد تكون شهادة WSO2 الافتراضية.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, so that all files name it</source>
        <translation>أدخل مخزن مفاتيحك في الخطة، كي تذكره كل الملفات</translation>
    </message>
    <message>
        <source>The truststore lacks the server&apos;s own certificate</source>
        <translation>لا يحتوي مخزن الثقة على شهادة الخادم نفسه</translation>
    </message>
    <message>
        <source>The server refuses TLS connections to itself and to the other nodes.</source>
        <translation>يرفض الخادم اتصالات TLS بنفسه وبالعقد الأخرى.</translation>
    </message>
    <message>
        <source>Enter your keystore in the plan, or import its certificate with keytool -importcert</source>
        <translation>أدخل مخزن مفاتيحك في الخطة، أو استورد شهادته باستخدام keytool -importcert</translation>
    </message>
    <message>
        <source>The nodes will have WSO2&apos;s default private key</source>
        <translation>ستستخدم العقد مفتاح WSO2 الخاص الافتراضي</translation>
    </message>
    <message>
        <source>Remove this keystore from the plan, and create a key pair</source>
        <translation>أزل مخزن المفاتيح هذا من الخطة، وأنشئ زوج مفاتيح</translation>
    </message>
    <message>
        <source>The server still has WSO2&apos;s default private key</source>
        <translation>لا يزال الخادم يستخدم مفتاح WSO2 الخاص الافتراضي</translation>
    </message>
    <message>
        <source>The keystore still has the default password, wso2carbon</source>
        <translation>لا يزال مخزن المفاتيح يستخدم كلمة المرور الافتراضية، wso2carbon</translation>
    </message>
    <message>
        <source>Use %1 as the public name of a load balancer</source>
        <translation>استخدم %1 اسمًا عامًا لموازن أحمال</translation>
    </message>
    <message>
        <source>DAS Setup leaves this name out of the hosts files.</source>
        <translation>يستبعد DAS Setup هذا الاسم من ملفات hosts.</translation>
    </message>
    <message>
        <source>Keep it if it is the name of a load balancer. Otherwise enter the node&apos;s own name</source>
        <translation>أبقِه إن كان اسم موازن أحمال. وإلا فأدخل اسم العقدة نفسها</translation>
    </message>
    <message>
        <source>Turn it on early, because purging a very large table can hang.</source>
        <translation>فعّله مبكرًا، لأن تطهير جدول ضخم قد يعلق.</translation>
    </message>
    <message>
        <source>Enter the number of days to keep events</source>
        <translation>أدخل عدد أيام الاحتفاظ بالأحداث</translation>
    </message>
    <message>
        <source>Without them, nothing is synchronized. These files are missing: %1.</source>
        <translation>من دونها لا تتم مزامنة أي شيء. هذه الملفات مفقودة: %1.</translation>
    </message>
    <message>
        <source>The plan keeps the default administrator password, admin</source>
        <translation>تُبقي الخطة على كلمة مرور المسؤول الافتراضية، admin</translation>
    </message>
    <message>
        <source>user-mgt.xml contains the default administrator password, admin, on %1</source>
        <translation>يحتوي user-mgt.xml على كلمة مرور المسؤول الافتراضية، admin، على %1</translation>
    </message>
    <message>
        <source>Anyone can sign in with it, unless it was changed after the first start.</source>
        <translation>يستطيع أي شخص تسجيل الدخول بها، ما لم تكن قد غُيّرت بعد أول تشغيل.</translation>
    </message>
    <message>
        <source>Change it in the management console, under Configure, Users and Roles, Change My Password</source>
        <translation>غيّرها في وحدة تحكم الإدارة، من Configure ثم Users and Roles ثم Change My Password</translation>
    </message>
    <message>
        <source>A line under Host names has no name</source>
        <translation>أحد الأسطر ضمن أسماء المضيفات بلا اسم</translation>
    </message>
    <message>
        <source>%1 is listed twice under Host names</source>
        <translation>%1 مدرج مرتين ضمن أسماء المضيفات</translation>
    </message>
    <message>
        <source>%1 is not a valid number of days</source>
        <translation>%1 ليس عدد أيام صالحًا</translation>
    </message>
    <message>
        <source>The servers would delete all events.</source>
        <translation>ستحذف الخوادم كل الأحداث.</translation>
    </message>
    <message>
        <source>Events may be deleted before they are summarized</source>
        <translation>قد تُحذف الأحداث قبل تلخيصها</translation>
    </message>
    <message>
        <source>With one day, the purge at midnight deletes all events of the day that has just ended.</source>
        <translation>مع يوم واحد، يحذف التطهير عند منتصف الليل كل أحداث اليوم الذي انتهى للتو.</translation>
    </message>
    <message>
        <source>Keep events for two days</source>
        <translation>احتفظ بالأحداث يومين</translation>
    </message>
    <message>
        <source>Purging also deletes the old results of your Spark scripts</source>
        <translation>يحذف التطهير أيضًا النتائج القديمة لبرامج Spark النصية لديك</translation>
    </message>
    <message>
        <source>It applies to all tables, unless analytics-config.xml lists others.</source>
        <translation>يسري على كل الجداول، ما لم يسرد analytics-config.xml غير ذلك.</translation>
    </message>
    <message>
        <source>To keep the results, list only the tables of events under purge-include-tables in analytics-config.xml</source>
        <translation>للاحتفاظ بالنتائج، أدرج جداول الأحداث فقط ضمن purge-include-tables في analytics-config.xml</translation>
    </message>
    <message>
        <source>The committing node needs a user with write access.</source>
        <translation>تحتاج عقدة الإيداع إلى مستخدم له حق الكتابة.</translation>
    </message>
    <message>
        <source>Choose the committing node</source>
        <translation>اختر عقدة الإيداع</translation>
    </message>
    <message>
        <source>Make %1 the committing node</source>
        <translation>اجعل %1 عقدة الإيداع</translation>
    </message>
    <message>
        <source>This receiver no longer passes its events to %1. While it is the standby, those events are lost</source>
        <translation>لم يعد هذا المستقبِل يمرر أحداثه إلى %1. وما دام هو الاحتياطي، تُفقد تلك الأحداث</translation>
    </message>
    <message>
        <source>%1 would lack the user stores of %2 (%3). Choose the node whose settings it takes (&quot;like&quot;)</source>
        <translation>ستنقص %1 مخازن مستخدمي %2 (%3). اختر العقدة التي تأخذ إعداداتها (&quot;like&quot;)</translation>
    </message>
    <message>
        <source>An authority has issued this certificate. Request a new one for the same key with keytool -certreq, and import it with keytool -importcert</source>
        <translation>أصدر هذه الشهادة مرجع مصدق. اطلب شهادة جديدة للمفتاح نفسه باستخدام keytool -certreq، واستوردها باستخدام keytool -importcert</translation>
    </message>
    <message>
        <source>Request a new certificate with the same key, using keytool -certreq</source>
        <translation>اطلب شهادة جديدة بالمفتاح نفسه، باستخدام keytool -certreq</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>المسؤول</translation>
    </message>
    <message>
        <source>A pooler such as PgBouncer shares prepared statements among clients, so events are lost</source>
        <translation>يشارك مجمّع اتصالات مثل PgBouncer العبارات المحضَّرة بين العملاء، لذا تُفقد أحداث</translation>
    </message>
    <message>
        <source>Add the URL parameter prepareThreshold=0, then deploy</source>
        <translation>أضف معامل URL التالي: prepareThreshold=0، ثم انشر</translation>
    </message>
    <message>
        <source>MySQL refuses the server&apos;s writes, because its binlog_format is STATEMENT</source>
        <translation>يرفض MySQL عمليات الكتابة من الخادم، لأن قيمة binlog_format فيه هي STATEMENT</translation>
    </message>
    <message>
        <source>MySQL&apos;s group replication refuses writes to MyISAM tables and to tables without a primary key</source>
        <translation>يرفض النسخ المتماثل الجماعي في MySQL الكتابة في جداول MyISAM وفي الجداول التي بلا مفتاح أساسي</translation>
    </message>
    <message>
        <source>PgBouncer refuses a parameter that the JDBC driver sends when it connects</source>
        <translation>يرفض PgBouncer معاملًا يرسله برنامج تشغيل JDBC عند الاتصال</translation>
    </message>
    <message>
        <source>Set binlog_format to ROW or MIXED in my.cnf. Restart MySQL, then the server</source>
        <translation>اضبط binlog_format على ROW أو MIXED في my.cnf. أعد تشغيل MySQL، ثم الخادم</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan, then deploy</source>
        <translation>اضبط eventStore/innoDb على true في الخطة، ثم انشر</translation>
    </message>
    <message>
        <source>The database server refuses tables without a primary key</source>
        <translation>يرفض خادم قاعدة البيانات الجداول التي بلا مفتاح أساسي</translation>
    </message>
    <message>
        <source>The database server refuses the MyISAM tables of a record store</source>
        <translation>يرفض خادم قاعدة البيانات جداول MyISAM لأحد مخازن سجلات البيانات</translation>
    </message>
    <message>
        <source>Renewed the certificate. The key is the same, so Secure Vault keeps working.</source>
        <translation>جُدّدت الشهادة. لم يتغير المفتاح، لذا يواصل Secure Vault عمله.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers that trust the previous certificate also accept this one.</source>
        <translation>ناشرو WSO2 الذين يثقون بالشهادة السابقة يقبلون هذه الشهادة أيضًا.</translation>
    </message>
    <message>
        <source>Publishers must import the new certificate before you deploy it.</source>
        <translation>يجب أن يستورد الناشرون الشهادة الجديدة قبل أن تنشرها.</translation>
    </message>
    <message numerus="yes">
        <source>%n targets</source>
        <translation>
            <numerusform>لا أهداف</numerusform>
            <numerusform>هدف واحد</numerusform>
            <numerusform>هدفان</numerusform>
            <numerusform>%n أهداف</numerusform>
            <numerusform>%n هدفًا</numerusform>
            <numerusform>%n هدف</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep all addresses in one pair of braces, because with two pairs every event is counted twice. Send events only to receivers. Other nodes acknowledge events too, but then discard them.</source>
        <translation>أبقِ كل العناوين داخل زوج واحد من الأقواس المعقوفة، فمع زوجين يُحتسب كل حدث مرتين. أرسل الأحداث إلى المستقبِلات فقط. تقرّ العقد الأخرى باستلام الأحداث أيضًا، لكنها تهملها بعد ذلك.</translation>
    </message>
    <message>
        <source>This publishes the dashboards, but not the management console. The dashboard nodes also connect to %1, so they must resolve that name to the load balancer and trust its certificate. Their management consoles redirect to port 443, so allow the IP addresses of your administrators where the comment in the configuration shows it.</source>
        <translation>يتيح هذا الوصول إلى لوحات المعلومات، دون وحدة تحكم الإدارة. تتصل عقد لوحات المعلومات أيضًا بـ %1، لذا يجب أن تحلّ هذا الاسم إلى عنوان موازن الأحمال وأن تثق بشهادته. تعيد وحدات تحكم الإدارة فيها التوجيه إلى المنفذ 443، فاسمح بعناوين IP الخاصة بالمسؤولين لديك في الموضع الذي يبيّنه التعليق في التكوين.</translation>
    </message>
    <message>
        <source>Alternative: load balance the dashboards with HAProxy</source>
        <translation>بديل: موازنة أحمال لوحات المعلومات باستخدام HAProxy</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>%1 is one or more allowed values, and %2 is the last one.</extracomment>
        <translation>%1 أو %2</translation>
    </message>
    <message>
        <source>P&amp;ublic name</source>
        <translation>الاسم العام(&amp;U)</translation>
    </message>
    <message numerus="yes">
        <source>%n region servers are running</source>
        <translation>
            <numerusform>لا يعمل أي خادم مناطق</numerusform>
            <numerusform>يعمل خادم مناطق واحد</numerusform>
            <numerusform>يعمل خادما مناطق</numerusform>
            <numerusform>تعمل %n خوادم مناطق</numerusform>
            <numerusform>يعمل %n خادم مناطق</numerusform>
            <numerusform>يعمل %n خادم مناطق</numerusform>
        </translation>
    </message>
    <message>
        <source>Not tested: the URL is missing or invalid</source>
        <translation>لم يُختبر: عنوان URL مفقود أو غير صالح</translation>
    </message>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>لا تلميحات</numerusform>
            <numerusform>تلميح واحد</numerusform>
            <numerusform>تلميحان</numerusform>
            <numerusform>%n تلميحات</numerusform>
            <numerusform>%n تلميحًا</numerusform>
            <numerusform>%n تلميح</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>لا قواعد بيانات</numerusform>
            <numerusform>قاعدة بيانات واحدة</numerusform>
            <numerusform>قاعدتا بيانات</numerusform>
            <numerusform>%n قواعد بيانات</numerusform>
            <numerusform>%n قاعدة بيانات</numerusform>
            <numerusform>%n قاعدة بيانات</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts a risk without a question. The names are: %1</source>
        <translation>يقبل خطرًا دون سؤال. الأسماء هي: %1</translation>
    </message>
    <message>
        <source>All changes were made, but the cluster is not working.</source>
        <translation>أُجريت كل التغييرات، لكن العنقود لا يعمل.</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts can fail after a restart; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>قد تفشل برامج Spark النصية بعد إعادة التشغيل؛ لمنع ذلك، ضع هذا السطر في spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>Spark can hang on a host with few cores; to prevent that, put this line into spark-defaults.conf: %1</source>
        <translation>قد يتجمد Spark على مضيف قليل الأنوية؛ لمنع ذلك، ضع هذا السطر في spark-defaults.conf: %1</translation>
    </message>
    <message>
        <source>starts, and fills the Subversion repository; this can take several minutes</source>
        <translation>تُشغَّل وتملأ مستودع Subversion؛ قد يستغرق ذلك عدة دقائق</translation>
    </message>
    <message>
        <source>it needed a second start, because it kept waiting for the other task servers</source>
        <translation>احتاجت إلى تشغيل ثانٍ لأنها ظلت تنتظر خوادم المهام الأخرى</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries?</source>
        <translation>هل تريد حذف لوحات المعلومات والإعدادات من سجلات الموارد المحلية؟</translation>
    </message>
    <message>
        <source>Delete the dashboards and settings in the local registries</source>
        <translation>حذف لوحات المعلومات والإعدادات من سجلات الموارد المحلية</translation>
    </message>
    <message>
        <source>A server would run as root, so anyone who can deploy a script to it controls its host. To avoid this, let another user own the installation folder and run the server.</source>
        <translation>سيعمل أحد الخوادم بصفة root، ولذلك يتحكم في مضيفه كل من يستطيع نشر برنامج نصي عليه. لتجنب ذلك، اجعل مستخدمًا آخر يملك مجلد التثبيت ويشغّل الخادم.</translation>
    </message>
    <message>
        <source>Run servers as root?</source>
        <translation>هل تريد تشغيل الخوادم بصفة root؟</translation>
    </message>
    <message>
        <source>Run servers as root</source>
        <translation>تشغيل الخوادم بصفة root</translation>
    </message>
    <message>
        <source>Enter a user name of letters, digits, periods, underscores and hyphens, without a leading hyphen</source>
        <translation>أدخل اسم مستخدم من الأحرف والأرقام والنقاط والشرطات السفلية والواصلات، بلا واصلة في أوله</translation>
    </message>
    <message>
        <source>Choose a key file whose path has only printable characters</source>
        <translation>اختر ملف مفتاح لا يحتوي مساره إلا على محارف قابلة للطباعة</translation>
    </message>
    <message>
        <source>Enter the jump host as HOST or USER@HOST:PORT, with names of letters, digits, periods, underscores and hyphens. Separate several jump hosts with commas</source>
        <translation>أدخل المضيف الوسيط بالصيغة HOST أو USER@HOST:PORT، بأسماء من الأحرف والأرقام والنقاط والشرطات السفلية والواصلات. افصل بين المضيفات الوسيطة المتعددة بفواصل</translation>
    </message>
    <message>
        <source>Enter the IP address or the host name of the node</source>
        <translation>أدخل عنوان IP للعقدة أو اسم مضيفها</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and this computer cannot read any certificate from %1</source>
        <translation>لم تُرسل كلمة المرور لأن عنوان JDBC URL يشترط خادمًا جرى التحقق منه، ولا يستطيع هذا الحاسوب قراءة أي شهادة من %1</translation>
    </message>
    <message>
        <source>Copy the certificate of the server&apos;s authority (CA) to this computer as a PEM or JKS file, and set the environment variable %1 to its path</source>
        <translation>انسخ شهادة المرجع المصدق (CA) للخادم إلى هذا الحاسوب كملف PEM أو JKS، وعيّن متغير البيئة %1 إلى مساره</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and its TLS versions</source>
        <translation>تحقق من شهادة الخادم ومن إصدارات TLS لديه</translation>
    </message>
    <message>
        <source>The password was not sent, because the JDBC URL demands a verified server, and the certificate of %1 was rejected: %2</source>
        <translation>لم تُرسل كلمة المرور لأن عنوان JDBC URL يشترط خادمًا جرى التحقق منه، وقد رُفضت شهادة %1: %2</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that the plan has the host name of its certificate. For a private authority (CA), set the environment variable %1 to a PEM or JKS file with its root certificate</source>
        <translation>تأكد من أن هذا خادمك، ومن أن الخطة تتضمن اسم المضيف الوارد في شهادته. إذا كان المرجع المصدق (CA) خاصًا، فعيّن متغير البيئة %1 إلى ملف PEM أو JKS يحتوي على شهادته الجذرية</translation>
    </message>
    <message>
        <source>Encrypted with %1; this computer has verified the certificate</source>
        <translation>مشفر باستخدام %1؛ وقد تحقق هذا الحاسوب من الشهادة</translation>
    </message>
    <message>
        <source>%2 now presents another certificate than the verified one. The password of %1 was not sent</source>
        <translation>يقدّم %2 الآن شهادة غير التي جرى التحقق منها. لم تُرسل كلمة مرور %1</translation>
    </message>
    <message>
        <source>Make sure that this is your server, and that its address leads to only one server</source>
        <translation>تأكد من أن هذا خادمك، ومن أن عنوانه يؤدي إلى خادم واحد فقط</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>لم يبدأ تشغيل %1: %2</translation>
    </message>
    <message>
        <source>Its log is %1</source>
        <translation>سجلها هو %1</translation>
    </message>
    <message>
        <source>MariaDB has ended; its log is %1</source>
        <translation>توقف MariaDB؛ سجله هو %1</translation>
    </message>
    <message>
        <source>The Subversion server has ended; its log is %1</source>
        <translation>توقف خادم Subversion؛ سجله هو %1</translation>
    </message>
    <message>
        <source>node.sh has ended without giving a reason</source>
        <translation>انتهى node.sh دون ذكر سبب</translation>
    </message>
    <message>
        <source>%1 has run before: its dashboards will not appear in the shared registry</source>
        <translation>سبق تشغيل %1: لن تظهر لوحات معلوماتها في سجل الموارد المشترك</translation>
    </message>
    <message>
        <source>The server has stored its dashboards and some settings in its local registry. They are not copied.</source>
        <translation>خزّن الخادم لوحات معلوماته وبعض الإعدادات في سجل موارده المحلي. وهي لا تُنسخ.</translation>
    </message>
    <message>
        <source>Harmless: a web application was deployed again, and one of its threads still runs</source>
        <translation>غير ضار: أعيد نشر تطبيق ويب، وما زال أحد خيوط تنفيذه يعمل</translation>
    </message>
    <message>
        <source>Harmless: the server creates an HBase table when it first writes to it</source>
        <translation>غير ضار: ينشئ الخادم جدول HBase عند أول كتابة فيه</translation>
    </message>
    <message>
        <source>Set the earlier path in the plan again, then deploy</source>
        <translation>أعد تعيين المسار السابق في الخطة، ثم انشر</translation>
    </message>
    <message>
        <source>Spark could not create the folder of an executor</source>
        <translation>تعذر على Spark إنشاء مجلد أحد المنفِّذات</translation>
    </message>
    <message>
        <source>Spark&apos;s executors cannot find the configuration, so every script fails</source>
        <translation>لا تجد منفِّذات Spark التكوين، ولذلك تفشل كل البرامج النصية</translation>
    </message>
    <message>
        <source>The server keeps the earlier target of a registry mount, and ignores the new one</source>
        <translation>يحتفظ الخادم بالهدف السابق لنقطة تركيب في سجل الموارد، ويتجاهل الهدف الجديد</translation>
    </message>
    <message>
        <source>This is common just after a restart, and other executors do the work. If it continues, let the server&apos;s user write to the folder &quot;work&quot;</source>
        <translation>هذا شائع بعد إعادة التشغيل مباشرة، وتتولى منفِّذات أخرى العمل. إذا استمر، فاسمح لمستخدم الخادم بالكتابة في المجلد &quot;work&quot;</translation>
    </message>
    <message>
        <source>This node&apos;s own folders conflict with those in Subversion, so it gets no applications</source>
        <translation>تتعارض مجلدات هذه العقدة مع المجلدات الموجودة في Subversion، ولذلك لا تتلقى أي تطبيقات</translation>
    </message>
    <message>
        <source>Nodes that have run keep the path %1</source>
        <translation>العقد التي سبق تشغيلها تُبقي المسار %1</translation>
    </message>
    <message>
        <source>They ignore the new path, so they would not share their settings and dashboards with a new node.</source>
        <translation>تتجاهل هذه العقد المسار الجديد، لذا لن تشارك إعداداتها ولوحات معلوماتها مع عقدة جديدة.</translation>
    </message>
    <message>
        <source>%1 commits and is not a well-known member</source>
        <translation>تتولى %1 الإيداع وهي ليست عضوًا معروفًا</translation>
    </message>
    <message>
        <source>It cannot start alone. In a new cluster, the nodes that start before its first commit may get no applications.</source>
        <translation>لا يمكنها البدء وحدها. في عنقود جديد، قد لا تحصل العقد التي تبدأ قبل إيداعها الأول على أي تطبيقات.</translation>
    </message>
    <message>
        <source>Make all nodes well-known members</source>
        <translation>اجعل كل العقد أعضاء معروفين</translation>
    </message>
    <message>
        <source>Only installs the files into folders on this computer. It checks no host, starts no server, and changes nothing outside the folders</source>
        <translation>يثبّت الملفات فقط في مجلدات على هذا الحاسوب. لا يفحص أي مضيف، ولا يشغّل أي خادم، ولا يغيّر شيئًا خارج المجلدات</translation>
    </message>
    <message>
        <source>Stop these servers?</source>
        <translation>هل تريد إيقاف هذه الخوادم؟</translation>
    </message>
    <message>
        <source>Restart these servers, one after another?</source>
        <translation>هل تريد إعادة تشغيل هذه الخوادم، واحدًا تلو الآخر؟</translation>
    </message>
    <message>
        <source>Starts the stopped servers in the start order</source>
        <translation>يشغّل الخوادم المتوقفة بترتيب التشغيل</translation>
    </message>
    <message>
        <source>It changes no files. A host that cannot be reached does not keep the other servers from starting. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>لا يغيّر أي ملفات. تعذّر الوصول إلى مضيف لا يمنع تشغيل الخوادم الأخرى. رمز الخروج 1: فشلت إحدى العقد، أو لا يعمل العنقود بعد ذلك.</translation>
    </message>
    <message>
        <source>Stops the servers in the reverse of the start order</source>
        <translation>يوقف الخوادم بعكس ترتيب التشغيل</translation>
    </message>
    <message>
        <source>It asks first. Without a terminal, it needs --yes. Exit code 1: a node failed.</source>
        <translation>يسأل أولًا. يتطلب --yes عند عدم وجود طرفية. رمز الخروج 1: فشلت إحدى العقد.</translation>
    </message>
    <message>
        <source>Only restores the files in folders on this computer, and stops or starts no server</source>
        <translation>يستعيد الملفات فقط في مجلدات على هذا الحاسوب، ولا يوقف أي خادم ولا يشغّله</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>يعاد تشغيلها</translation>
    </message>
    <message>
        <source>has its previous files again</source>
        <translation>عادت إليها ملفاتها السابقة</translation>
    </message>
    <message>
        <source>Start that node first</source>
        <translation>شغّل تلك العقدة أولًا</translation>
    </message>
    <message>
        <source>gets the product pack</source>
        <translation>تتلقى حزمة المنتج</translation>
    </message>
    <message numerus="yes">
        <source>gets %n changed files in %1</source>
        <translation>
            <numerusform>لا تتلقى ملفات متغيرة في %1</numerusform>
            <numerusform>تتلقى ملفًا متغيرًا واحدًا في %1</numerusform>
            <numerusform>تتلقى ملفين متغيرين في %1</numerusform>
            <numerusform>تتلقى %n ملفات متغيرة في %1</numerusform>
            <numerusform>تتلقى %n ملفًا متغيرًا في %1</numerusform>
            <numerusform>تتلقى %n ملف متغير في %1</numerusform>
        </translation>
    </message>
    <message>
        <source>gets another start command</source>
        <translation>تتلقى أمر تشغيل آخر</translation>
    </message>
    <message>
        <source>Its server is running, and reads the changed files when it restarts</source>
        <translation>خادمها قيد التشغيل، وسيقرأ الملفات المتغيرة عند إعادة تشغيله</translation>
    </message>
    <message>
        <source>An earlier deployment was interrupted</source>
        <translation>انقطعت عملية نشر سابقة</translation>
    </message>
    <message>
        <source>Deploy again, or undo that deployment</source>
        <translation>أعد النشر، أو تراجع عن عملية النشر تلك</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>محدَّثة</translation>
    </message>
    <message>
        <source>Deploy the plan first</source>
        <translation>انشر الخطة أولًا</translation>
    </message>
    <message>
        <source>is already running</source>
        <translation>قيد التشغيل بالفعل</translation>
    </message>
    <message>
        <source>is already stopped</source>
        <translation>متوقفة بالفعل</translation>
    </message>
    <message>
        <source>%1 is not a valid time limit</source>
        <translation>%1 ليست مهلة صالحة</translation>
    </message>
    <message>
        <source>The time limit is a number of seconds from 1 to 86400.</source>
        <translation>المهلة عدد من الثواني من 1 إلى 86400.</translation>
    </message>
    <message>
        <source>Use the default time limit</source>
        <translation>استخدام المهلة الافتراضية</translation>
    </message>
    <message>
        <source>The Java folder &quot;%1&quot; is not a full path</source>
        <translation>مجلد Java &quot;%1&quot; ليس مسارًا كاملًا</translation>
    </message>
    <message>
        <source>The server is started from another folder.</source>
        <translation>يُشغَّل الخادم من مجلد آخر.</translation>
    </message>
    <message>
        <source>The program %1 failed to start: %2</source>
        <translation>فشل تشغيل البرنامج %1: %2</translation>
    </message>
    <message>
        <source>The folder /var/tmp of the host is too small for the files that are sent</source>
        <translation>لا يتسع المجلد /var/tmp على المضيف للملفات المرسلة</translation>
    </message>
    <message>
        <source>Free some space there, or remove the option requiretty from the host&apos;s sudoers file</source>
        <translation>حرّر بعض المساحة هناك، أو أزل الخيار requiretty من ملف sudoers على المضيف</translation>
    </message>
    <message>
        <source>Enter the password, or supply it as the secret ssh.password</source>
        <translation>أدخل كلمة المرور، أو قدّمها بوصفها السر ssh.password</translation>
    </message>
    <message>
        <source>Checks the nodes only: Java, disk space, clock, host names, ports, limits and connections. With --local, it checks this computer</source>
        <translation>يكتفي بفحص العقد: Java ومساحة القرص والساعة وأسماء المضيفات والمنافذ والحدود والاتصالات. مع ‎--local‎ يفحص هذا الحاسوب</translation>
    </message>
    <message>
        <source>has no installation folder on this computer</source>
        <translation>ليس له مجلد تثبيت على هذا الحاسوب</translation>
    </message>
    <message>
        <source>contains the unchanged product pack</source>
        <translation>يحتوي على حزمة المنتج دون تغيير</translation>
    </message>
    <message>
        <source>is a symbolic link; use a product pack without links, or unpack it on the nodes yourself</source>
        <translation>رابط رمزي؛ استخدم حزمة منتج بلا روابط، أو فك ضغطها بنفسك على العقد</translation>
    </message>
    <message>
        <source>Compared with the nodes.</source>
        <translation>تمت المقارنة بالعقد.</translation>
    </message>
    <message>
        <source>The nodes were not compared. To compare the plan with the files on this computer, use --offline.</source>
        <translation>لم تُقارَن العقد. لمقارنة الخطة بالملفات الموجودة على هذا الحاسوب، استخدم --offline.</translation>
    </message>
    <message>
        <source>Does not ask the nodes</source>
        <translation>لا يستعلم العقد</translation>
    </message>
    <message>
        <source>Fetched the keystore from %1. Keep it private, and back it up.</source>
        <translation>جُلب مخزن المفاتيح من %1. حافظ على سريته، وانسخه احتياطيًا.</translation>
    </message>
    <message>
        <source>Its password could not be read from carbon.xml.</source>
        <translation>تعذّرت قراءة كلمة مروره من carbon.xml.</translation>
    </message>
    <message>
        <source>Its password was saved in %1.</source>
        <translation>حُفظت كلمة مروره في %1.</translation>
    </message>
    <message>
        <source>--user, --owner and --new-keys can only be used with --from-nodes</source>
        <translation>لا يمكن استخدام --user و --owner و --new-keys إلا مع --from-nodes</translation>
    </message>
    <message>
        <source>Sign in there, to see whether a node must be removed?</source>
        <translation>هل تريد تسجيل الدخول هناك لمعرفة ما إذا كان يجب إزالة عقدة؟</translation>
    </message>
    <message>
        <source>The options --user and --owner were saved in %1, so later commands do not need them.</source>
        <translation>حُفظ الخياران --user و --owner في %1، لذا لا تحتاج إليهما الأوامر اللاحقة.</translation>
    </message>
    <message>
        <source>The options --user and --owner were not saved in the plan: %1</source>
        <translation>لم يُحفظ الخياران --user و --owner في الخطة: %1</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>لا عملية نشر للتراجع عنها</translation>
    </message>
    <message>
        <source>Only lists the deployments that can be undone, or the backups in folders</source>
        <translation>يكتفي بسرد عمليات النشر التي يمكن التراجع عنها، أو النسخ الاحتياطية في المجلدات</translation>
    </message>
    <message>
        <source>With --list: prints a JSON array of objects with these keys: %1. For folders, the keys are: %2</source>
        <translation>مع --list: يطبع مصفوفة JSON من كائنات بهذه المفاتيح: %1. أما للمجلدات، فالمفاتيح هي: %2</translation>
    </message>
    <message>
        <source>Several servers run in the installation folder, as the processes %1</source>
        <translation>تعمل عدة خوادم في مجلد التثبيت، وعملياتها هي %1</translation>
    </message>
    <message>
        <source>Restart the node, which stops all of them and starts one</source>
        <translation>أعد تشغيل العقدة، فتتوقف كلها ويُشغَّل خادم واحد</translation>
    </message>
    <message>
        <source>The server runs outside its systemd unit %1, so systemd neither stops it nor restarts it after a crash</source>
        <translation>يعمل الخادم خارج وحدة systemd الخاصة به %1، لذا لا يوقفه systemd ولا يعيد تشغيله بعد انهياره</translation>
    </message>
    <message>
        <source>Restart the node with DAS Setup, which starts it through the unit</source>
        <translation>أعد تشغيل العقدة باستخدام DAS Setup، فهو يشغّلها عبر الوحدة</translation>
    </message>
    <message>
        <source>%1 and %2 have different keys, so it is unknown which one the cluster should have. Copy the right keystore by hand</source>
        <translation>لدى %1 و %2 مفتاحان مختلفان، لذا لا يُعرف أيهما ينبغي أن يكون للعنقود. انسخ مخزن المفاتيح الصحيح يدويًا</translation>
    </message>
    <message>
        <source>testing the database password</source>
        <translation>جارٍ اختبار كلمة مرور قاعدة البيانات</translation>
    </message>
    <message>
        <source>According to one host, the cluster has nodes that are not in the plan: %1.</source>
        <translation>وفقًا لمضيف واحد، في العنقود عقد ليست في الخطة: %1.</translation>
    </message>
    <message>
        <source>The plan has no keystore, so the nodes keep their key.</source>
        <translation>ليس في الخطة مخزن مفاتيح، لذا تحتفظ العقد بمفتاحها.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer, so the nodes keep their key.</source>
        <translation>مخزن المفاتيح ليس على هذا الحاسوب، لذا تحتفظ العقد بمفتاحها.</translation>
    </message>
    <message>
        <source>The nodes keep their certificate, which is newer than the one in the plan&apos;s keystore.</source>
        <translation>تحتفظ العقد بشهادتها، فهي أحدث من الشهادة الموجودة في مخزن مفاتيح الخطة.</translation>
    </message>
    <message>
        <source>The deployment needs these passwords: %1.</source>
        <translation>تحتاج عملية النشر إلى كلمات المرور هذه: %1.</translation>
    </message>
    <message>
        <source>%1 gets the settings, the passwords, the key and the jars of %2.</source>
        <translation>تحصل %1 على الإعدادات وكلمات المرور والمفتاح وملفات jar من %2.</translation>
    </message>
    <message>
        <source>%1, by %2</source>
        <translation>%1، بواسطة %2</translation>
    </message>
    <message>
        <source>Compared with the original files of the product pack. The nodes were not asked.</source>
        <translation>تمت المقارنة بالملفات الأصلية لحزمة المنتج. لم تُستعلم العقد.</translation>
    </message>
    <message>
        <source>Failed on %1</source>
        <translation>فشل على %1</translation>
    </message>
    <message>
        <source>These nodes have their new files: %1. Deploy again to resume, or undo the deployment.</source>
        <translation>حصلت هذه العقد على ملفاتها الجديدة: %1. انشر مرة أخرى للاستئناف، أو تراجع عن عملية النشر.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes restored</source>
        <translation>
            <numerusform>لم تُستعد أي عقدة</numerusform>
            <numerusform>استُعيدت عقدة واحدة</numerusform>
            <numerusform>استُعيدت عقدتان</numerusform>
            <numerusform>استُعيدت %n عقد</numerusform>
            <numerusform>استُعيدت %n عقدة</numerusform>
            <numerusform>استُعيدت %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>The folders are up to date</source>
        <translation>المجلدات محدَّثة</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured</source>
        <translation>
            <numerusform>لم تُكوَّن أي عقدة</numerusform>
            <numerusform>تم تكوين عقدة واحدة</numerusform>
            <numerusform>تم تكوين عقدتين</numerusform>
            <numerusform>تم تكوين %n عقد</numerusform>
            <numerusform>تم تكوين %n عقدة</numerusform>
            <numerusform>تم تكوين %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>A backup is kept in each folder. No server was started.</source>
        <translation>تُحفظ نسخة احتياطية في كل مجلد. لم يُشغَّل أي خادم.</translation>
    </message>
    <message>
        <source>The server is running</source>
        <translation>الخادم يعمل</translation>
    </message>
    <message numerus="yes">
        <source>The logs do not show whether %n nodes have joined.</source>
        <translation>
            <numerusform>لا تبيّن السجلات ما إذا كانت أي عقدة قد انضمت.</numerusform>
            <numerusform>لا تبيّن السجلات ما إذا كانت عقدة واحدة قد انضمت.</numerusform>
            <numerusform>لا تبيّن السجلات ما إذا كانت عقدتان قد انضمتا.</numerusform>
            <numerusform>لا تبيّن السجلات ما إذا كانت %n عقد قد انضمت.</numerusform>
            <numerusform>لا تبيّن السجلات ما إذا كانت %n عقدة قد انضمت.</numerusform>
            <numerusform>لا تبيّن السجلات ما إذا كانت %n عقدة قد انضمت.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes are ready</source>
        <translation>
            <numerusform>لا عقد جاهزة</numerusform>
            <numerusform>عقدة واحدة جاهزة</numerusform>
            <numerusform>عقدتان جاهزتان</numerusform>
            <numerusform>%n عقد جاهزة</numerusform>
            <numerusform>%n عقدة جاهزة</numerusform>
            <numerusform>%n عقدة جاهزة</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was changed</source>
        <translation>لم يتغير شيء</translation>
    </message>
    <message numerus="yes">
        <source>%n servers were stopped</source>
        <translation>
            <numerusform>لم يُوقَف أي خادم</numerusform>
            <numerusform>أُوقف خادم واحد</numerusform>
            <numerusform>أُوقف خادمان</numerusform>
            <numerusform>أُوقفت %n خوادم</numerusform>
            <numerusform>أُوقف %n خادمًا</numerusform>
            <numerusform>أُوقف %n خادم</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped before the end</source>
        <translation>تم الإيقاف قبل النهاية</translation>
    </message>
    <message>
        <source>Running servers keep running. To resume, start the same operation again.</source>
        <translation>تواصل الخوادم العاملة عملها. للاستئناف، ابدأ العملية نفسها مرة أخرى.</translation>
    </message>
    <message>
        <source>%1 is a new node, and needs the product pack, which is missing: %2</source>
        <translation>%1 عقدة جديدة وتحتاج إلى حزمة المنتج، لكنها مفقودة: %2</translation>
    </message>
    <message>
        <source>It belongs to another cluster</source>
        <translation>تنتمي إلى عنقود آخر</translation>
    </message>
    <message>
        <source>The administrator&apos;s password changes.</source>
        <translation>ستتغير كلمة مرور المسؤول.</translation>
    </message>
    <message>
        <source>The keystore password changes.</source>
        <translation>ستتغير كلمة مرور مخزن المفاتيح.</translation>
    </message>
    <message>
        <source>The Subversion password changes.</source>
        <translation>ستتغير كلمة مرور Subversion.</translation>
    </message>
    <message>
        <source>The database password changes.</source>
        <translation>ستتغير كلمة مرور قاعدة البيانات.</translation>
    </message>
    <message>
        <source>This undoes the deployment of %1.</source>
        <translation>يؤدي هذا إلى التراجع عن عملية النشر التي جرت في %1.</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>آخر عملية نشر: %1.</translation>
    </message>
    <message>
        <source>Edited on %1 since the last deployment: %2</source>
        <translation>ما عُدِّل على %1 منذ آخر عملية نشر: %2</translation>
    </message>
    <message>
        <source>Deploy these changes, and restart the servers one after another?</source>
        <translation>هل تريد نشر هذه التغييرات، وإعادة تشغيل الخوادم واحدًا تلو الآخر؟</translation>
    </message>
    <message>
        <source>Deploy these changes?</source>
        <translation>هل تريد نشر هذه التغييرات؟</translation>
    </message>
    <message>
        <source>Undo this deployment?</source>
        <translation>هل تريد التراجع عن عملية النشر هذه؟</translation>
    </message>
    <message>
        <source>Take the node away from the other cluster?</source>
        <translation>هل تريد أخذ العقدة من العنقود الآخر؟</translation>
    </message>
    <message>
        <source>Take nodes away from another cluster</source>
        <translation>أخذ عقد من عنقود آخر</translation>
    </message>
    <message>
        <source>Replace the key of the nodes?</source>
        <translation>هل تريد استبدال مفتاح العقد؟</translation>
    </message>
    <message>
        <source>Replace the key of the nodes</source>
        <translation>استبدال مفتاح العقد</translation>
    </message>
    <message>
        <source>is not in the plan, and was not contacted, because only one host lists it. If its server still runs, it must be stopped</source>
        <translation>ليست في الخطة، ولم يُتصل بها لأن مضيفًا واحدًا فقط يذكرها. إذا كان خادمها لا يزال يعمل، فيجب إيقافه</translation>
    </message>
    <message>
        <source>Remove it from the plan</source>
        <translation>أزلها من الخطة</translation>
    </message>
    <message>
        <source>The cluster was deployed through the jump host %1</source>
        <translation>نُشر العنقود عبر المضيف الوسيط %1</translation>
    </message>
    <message>
        <source>The files of the nodes do not match the plan that they have stored</source>
        <translation>لا تطابق ملفات العقد الخطة المحفوظة عليها</translation>
    </message>
    <message>
        <source>The imported plan has the values of the files.</source>
        <translation>تحتوي الخطة المستوردة على قيم الملفات.</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>المنتج</translation>
    </message>
    <message>
        <source>Deployment pattern</source>
        <translation>نمط النشر</translation>
    </message>
    <message>
        <source>Database server</source>
        <translation>خادم قاعدة البيانات</translation>
    </message>
    <message>
        <source>Database host</source>
        <translation>مضيف قاعدة البيانات</translation>
    </message>
    <message>
        <source>Database port</source>
        <translation>منفذ قاعدة البيانات</translation>
    </message>
    <message>
        <source>Database user</source>
        <translation>مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>URL parameters</source>
        <translation>معاملات URL</translation>
    </message>
    <message>
        <source>JDBC driver class</source>
        <translation>فئة برنامج تشغيل JDBC</translation>
    </message>
    <message>
        <source>Oracle service</source>
        <translation>خدمة Oracle</translation>
    </message>
    <message>
        <source>Oracle SID</source>
        <translation>معرّف SID في Oracle</translation>
    </message>
    <message>
        <source>SQL Server instance</source>
        <translation>مثيل SQL Server</translation>
    </message>
    <message>
        <source>Embedded database</source>
        <translation>قاعدة البيانات المضمَّنة</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>المخطط</translation>
    </message>
    <message>
        <source>Path of the config registry</source>
        <translation>مسار سجل موارد التكوين</translation>
    </message>
    <message>
        <source>Registry mount</source>
        <translation>تركيب سجل الموارد</translation>
    </message>
    <message>
        <source>ZooKeeper hosts</source>
        <translation>مضيفات ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper port</source>
        <translation>منفذ ZooKeeper</translation>
    </message>
    <message>
        <source>ZooKeeper path of HBase</source>
        <translation>مسار HBase في ZooKeeper</translation>
    </message>
    <message>
        <source>HDFS data folder</source>
        <translation>مجلد بيانات HDFS</translation>
    </message>
    <message>
        <source>Deployment synchronizer</source>
        <translation>مُزامِن النشر</translation>
    </message>
    <message>
        <source>Subversion URL</source>
        <translation>عنوان URL لـ Subversion</translation>
    </message>
    <message>
        <source>Subversion user</source>
        <translation>مستخدم Subversion</translation>
    </message>
    <message>
        <source>Well-known members</source>
        <translation>الأعضاء المعروفون</translation>
    </message>
    <message>
        <source>Membership scheme</source>
        <translation>نظام العضوية</translation>
    </message>
    <message>
        <source>Java folder</source>
        <translation>مجلد Java</translation>
    </message>
    <message>
        <source>External Spark master</source>
        <translation>خادم Spark الرئيسي الخارجي</translation>
    </message>
    <message>
        <source>Symbolic link for Spark</source>
        <translation>الرابط الرمزي لـ Spark</translation>
    </message>
    <message>
        <source>systemd service</source>
        <translation>خدمة systemd</translation>
    </message>
    <message>
        <source>Names in the hosts file</source>
        <translation>الأسماء في ملف hosts</translation>
    </message>
    <message>
        <source>on</source>
        <translation>مفعّل</translation>
    </message>
    <message>
        <source>off</source>
        <translation>معطّل</translation>
    </message>
    <message>
        <source>Local registry</source>
        <translation>سجل الموارد المحلي</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>العقدة %1</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>غير محدد</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1: من %2 إلى %3</translation>
    </message>
    <message>
        <source>The new database password was not written: %1</source>
        <translation>لم تُكتب كلمة مرور قاعدة البيانات الجديدة: %1</translation>
    </message>
    <message>
        <source>This computer could not test the new database password.</source>
        <translation>تعذّر على هذا الحاسوب اختبار كلمة مرور قاعدة البيانات الجديدة.</translation>
    </message>
    <message>
        <source>Enter the administrator password that the cluster has</source>
        <translation>أدخل كلمة مرور المسؤول الحالية للعنقود</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>أدخل كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>أدخل كلمة مرور %1</translation>
    </message>
    <message>
        <source>Failed on this computer</source>
        <translation>فشل على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Sign in to hosts that are not in the plan?</source>
        <translation>هل تريد تسجيل الدخول إلى مضيفات ليست في الخطة؟</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>تسجيل الدخول(&amp;S)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Another deployment has not finished: %1</source>
        <translation>هناك عملية نشر أخرى لم تنتهِ: %1</translation>
    </message>
    <message>
        <source>Continue only if nobody else is deploying to these nodes now.</source>
        <translation>لا تتابع إلا إذا لم يكن أحد غيرك ينشر على هذه العقد الآن.</translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>متابعة على أي حال(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>متابعة(&amp;C)</translation>
    </message>
    <message>
        <source>Nothing was changed, because a password was not entered.</source>
        <translation>لم يتغير شيء، لأن إحدى كلمات المرور لم تُدخَل.</translation>
    </message>
    <message>
        <source>The plan was not changed. If it has the undone settings, deploying it brings them back.</source>
        <translation>لم تتغير الخطة. إذا كانت تحتوي على الإعدادات التي تم التراجع عنها، فإن نشرها يعيدها.</translation>
    </message>
    <message>
        <source>No server is running. The deployment starts them.</source>
        <translation>لا يعمل أي خادم. سيبدأ النشر تشغيلها.</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes of the cluster are not in the plan: %1. Get the current plan, or import it from the nodes</source>
        <translation>لم يتم التراجع عن أي شيء لأن عقد العنقود هذه ليست في الخطة: %1. احصل على الخطة الحالية أو استوردها من العقد</translation>
    </message>
    <message>
        <source>These nodes of the cluster are not in the plan, and stay as they are: %1.</source>
        <translation>عقد العنقود هذه ليست في الخطة وتبقى كما هي: %1.</translation>
    </message>
    <message>
        <source>It does not have the settings of the cluster</source>
        <translation>لا تحتوي على إعدادات العنقود</translation>
    </message>
    <message>
        <source>stops and leaves the cluster; the passwords and the key that DAS Setup wrote are deleted</source>
        <translation>تتوقف وتغادر العنقود؛ وتُحذف كلمات المرور والمفتاح التي كتبها DAS Setup</translation>
    </message>
    <message>
        <source>Prints a JSON object with these keys: %1</source>
        <translation>يطبع كائن JSON بهذه المفاتيح: %1</translation>
    </message>
    <message>
        <source>Split brain: the nodes form separate clusters (%1)</source>
        <translation>انقسام العنقود: تشكّل العقد عناقيد منفصلة (%1)</translation>
    </message>
    <message>
        <source>Spark has stopped</source>
        <translation>توقف Spark</translation>
    </message>
    <message>
        <source>Responds</source>
        <translation>يستجيب</translation>
    </message>
    <message>
        <source>Partly down</source>
        <translation>متوقف جزئيًا</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>متوقف</translation>
    </message>
    <message>
        <source>Start failed</source>
        <translation>فشل التشغيل</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>متعطل</translation>
    </message>
    <message>
        <source>The Spark query has failed (HTTP status %1): %2</source>
        <translation>فشل استعلام Spark (حالة HTTP %1): %2</translation>
    </message>
    <message>
        <source>Read the log of the analyzer that leads Spark</source>
        <translation>اقرأ سجل المحلل الذي يقود Spark</translation>
    </message>
    <message>
        <source>Java has written the heap dump %1</source>
        <translation>كتبت Java تفريغ الكومة %1</translation>
    </message>
    <message>
        <source>Increase the heap size of this node in the plan, then deploy. Move the dump away, because Java does not replace it</source>
        <translation>زد حجم الكومة لهذه العقدة في الخطة، ثم انشر. انقل التفريغ إلى مكان آخر، لأن Java لا تستبدله</translation>
    </message>
    <message numerus="yes">
        <source>At least %n events from %1 to %2: &quot;%3&quot;</source>
        <translation>
            <numerusform>%n حدث على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
            <numerusform>حدث واحد على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
            <numerusform>حدثان على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
            <numerusform>%n أحداث على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
            <numerusform>%n حدثًا على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
            <numerusform>%n حدث على الأقل من %1 إلى %2: &quot;%3&quot;</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is left to do. The events arrived during the start, and the stream is there now</source>
        <translation>لا يلزم أي إجراء آخر. وصلت الأحداث أثناء بدء التشغيل، والدفق موجود الآن</translation>
    </message>
    <message>
        <source>Nothing is left to do. The stream is there now</source>
        <translation>لا يلزم أي إجراء آخر. الدفق موجود الآن</translation>
    </message>
    <message>
        <source>Searches through this node miss events, because it has no owner for %1 of %2 index shards</source>
        <translation>تُغفل عمليات البحث عبر هذه العقدة أحداثًا، لأنها لا تعرف مالكًا لـ %1 من أصل %2 من أجزاء الفهرس</translation>
    </message>
    <message>
        <source>It has rejoined the cluster at %1 after a split brain, but not the groups for searches and Spark</source>
        <translation>عادت للانضمام إلى العنقود في %1 بعد انقسامه، لكن ليس إلى مجموعات البحث وSpark</translation>
    </message>
    <message>
        <source>Its Spark client competes with that of the leader %1, so queries can hang</source>
        <translation>يتنافس عميل Spark لديها مع عميل القائد %1، لذا قد تعلق الاستعلامات</translation>
    </message>
    <message>
        <source>Restart the standby receiver</source>
        <translation>أعد تشغيل المستقبِل الاحتياطي</translation>
    </message>
    <message>
        <source>The standby loses all events that it gets, because it has not passed them to %1 since %2</source>
        <translation>يفقد المستقبِل الاحتياطي كل الأحداث التي تصله، لأنه لم يمررها إلى %1 منذ %2</translation>
    </message>
    <message>
        <source>The events that the standby got from %1 to %2 were lost. The log does not show their number</source>
        <translation>فُقدت الأحداث التي تلقاها المستقبِل الاحتياطي من %1 إلى %2. لا يُظهر السجل عددها</translation>
    </message>
    <message>
        <source>Events may have been lost from the failure of the active receiver until this one took over at %1</source>
        <translation>ربما فُقدت أحداث منذ تعطل المستقبِل النشط حتى حلّ هذا المستقبِل محله في %1</translation>
    </message>
    <message>
        <source>With this plan, a failover takes up to about %1 s. The log does not show the number of events</source>
        <translation>مع هذه الخطة، يستغرق تجاوز الفشل حتى نحو %1 ث. لا يُظهر السجل عدد الأحداث</translation>
    </message>
    <message>
        <source>The start has failed, and the server does not try again until it is restarted</source>
        <translation>فشل التشغيل، ولن يحاول الخادم مجددًا حتى يعاد تشغيله</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>توقف %1</translation>
    </message>
    <message>
        <source>%1 is down at %2</source>
        <translation>توقف %1 على %2</translation>
    </message>
    <message>
        <source>%1 responds to other nodes, but not to this one</source>
        <translation>يستجيب %1 لعقد أخرى، لكن ليس لهذه العقدة</translation>
    </message>
    <message>
        <source>It is unknown whether %1 works</source>
        <translation>لا يُعرف ما إذا كان %1 يعمل</translation>
    </message>
    <message>
        <source>No analyzer was seen running</source>
        <translation>لم يُرصد أي محلل قيد التشغيل</translation>
    </message>
    <message>
        <source>Start the analyzers</source>
        <translation>شغّل المحللات</translation>
    </message>
    <message>
        <source>Reading the event with Spark</source>
        <translation>جارٍ قراءة الحدث باستخدام Spark</translation>
    </message>
    <message>
        <source>A Spark query returns the event</source>
        <translation>يُرجع استعلام Spark الحدث</translation>
    </message>
    <message>
        <source>The event is stored, but a Spark query does not return it</source>
        <translation>الحدث مخزَّن، لكن استعلام Spark لا يُرجعه</translation>
    </message>
    <message>
        <source>No test event was sent: %1</source>
        <translation>لم يُرسل أي حدث اختبار: %1</translation>
    </message>
    <message>
        <source>The test event that was sent to %1 was not stored</source>
        <translation>لم يُخزَّن حدث الاختبار المرسل إلى %1</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>الخدمات</translation>
    </message>
    <message>
        <source>Spark query</source>
        <translation>استعلام Spark</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>الاستقبال</translation>
    </message>
    <message>
        <source>Storing</source>
        <translation>التخزين</translation>
    </message>
    <message>
        <source>Events are not being stored.</source>
        <translation>لا يجري تخزين الأحداث.</translation>
    </message>
    <message>
        <source>Searching</source>
        <translation>البحث</translation>
    </message>
    <message>
        <source>Searches miss events.</source>
        <translation>تُغفل عمليات البحث أحداثًا.</translation>
    </message>
    <message>
        <source>Summaries</source>
        <translation>الملخصات</translation>
    </message>
    <message>
        <source>Summaries are not being updated.</source>
        <translation>لا يجري تحديث الملخصات.</translation>
    </message>
    <message>
        <source>Dashboards</source>
        <translation>لوحات المعلومات</translation>
    </message>
    <message>
        <source>Dashboards are not working.</source>
        <translation>لوحات المعلومات لا تعمل.</translation>
    </message>
    <message>
        <source>This product pack has no portal</source>
        <translation>لا تتضمن حزمة المنتج هذه بوابة</translation>
    </message>
    <message>
        <source>The services were not asked</source>
        <translation>لم يُستعلم عن الخدمات</translation>
    </message>
    <message>
        <source>restarts, because its start has failed</source>
        <translation>يعاد تشغيلها لأن بدء تشغيلها فشل</translation>
    </message>
    <message>
        <source>After a start, wait until the DataNodes have reported. If safe mode was entered by hand, run: hdfs dfsadmin -safemode leave</source>
        <translation>بعد التشغيل، انتظر حتى ترسل عقد DataNode تقاريرها. إذا فُعّل الوضع الآمن يدويًا، فشغّل: hdfs dfsadmin -safemode leave</translation>
    </message>
    <message>
        <source>Check that the database user may connect from that host</source>
        <translation>تحقق من السماح لمستخدم قاعدة البيانات بالاتصال من ذلك المضيف</translation>
    </message>
    <message>
        <source>The server responds with the HTTP status %1</source>
        <translation>يستجيب الخادم بحالة HTTP %1</translation>
    </message>
    <message>
        <source>Start ZooKeeper. Then check HBase, whose servers stop after a long outage of the quorum</source>
        <translation>شغّل ZooKeeper. ثم تحقق من HBase، إذ تتوقف خوادمه بعد انقطاع طويل للنصاب</translation>
    </message>
    <message>
        <source>Start that server. If it runs, check its load, its address and the firewall</source>
        <translation>شغّل ذلك الخادم. إذا كان يعمل، فتحقق من حمله وعنوانه وجدار الحماية</translation>
    </message>
    <message>
        <source>HBase region server</source>
        <translation>خادم مناطق HBase</translation>
    </message>
    <message>
        <source>No running region server has the catalog of HBase</source>
        <translation>لا يوجد كتالوج HBase على أي خادم مناطق قيد التشغيل</translation>
    </message>
    <message>
        <source>Wait until the master has assigned it. If that takes minutes, read the master&apos;s log</source>
        <translation>انتظر حتى يسنده الخادم الرئيسي. إذا استغرق ذلك دقائق، فاقرأ سجل الخادم الرئيسي</translation>
    </message>
    <message>
        <source>DAS Setup cannot ask the server of this JDBC URL</source>
        <translation>يتعذر على DAS Setup الاستعلام عن خادم عنوان JDBC هذا</translation>
    </message>
    <message>
        <source>The plan does not have the host and port of the NameNode (eventStore/hdfs)</source>
        <translation>لا تتضمن الخطة مضيف NameNode ومنفذه (eventStore/hdfs)</translation>
    </message>
    <message>
        <source>It cannot be found without ZooKeeper</source>
        <translation>يتعذر العثور عليه دون ZooKeeper</translation>
    </message>
    <message>
        <source>Asked from %1: %2</source>
        <translation>جرى الاستعلام انطلاقًا من %1: %2</translation>
    </message>
    <message>
        <source>Check the firewall, and whether that host can resolve the server&apos;s name</source>
        <translation>تحقق من جدار الحماية، ومن قدرة ذلك المضيف على تحليل اسم الخادم</translation>
    </message>
    <message>
        <source>Asked only from this computer: %1</source>
        <translation>جرى الاستعلام من هذا الحاسوب فقط: %1</translation>
    </message>
    <message>
        <source>To ask it from a node, DAS Setup needs SSH access to a host that has Bash</source>
        <translation>للاستعلام عنه من عقدة، يحتاج DAS Setup إلى وصول SSH إلى مضيف عليه Bash</translation>
    </message>
    <message>
        <source>No response within %1</source>
        <translation>لا استجابة خلال %1</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>server</comment>
        <extracomment>%1 is a kind of server, such as MySQL, and %2 is its address.</extracomment>
        <translation>%1 على %2</translation>
    </message>
    <message>
        <source>The connection has timed out</source>
        <translation>انتهت مهلة الاتصال</translation>
    </message>
    <message>
        <source>A Spark query has failed</source>
        <translation>فشل أحد استعلامات Spark</translation>
    </message>
    <message>
        <source>Check the target that its file in deployment/server/eventpublishers names</source>
        <translation>تحقق من الوجهة التي يذكرها ملفه في deployment/server/eventpublishers</translation>
    </message>
    <message>
        <source>Check the user database, its user, tables and driver. Then restart the server</source>
        <translation>تحقق من قاعدة بيانات المستخدمين ومستخدمها وجداولها وبرنامج تشغيلها. ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and try the script in the management console</source>
        <translation>عالج السبب الذي يذكره السجل، وجرّب البرنامج النصي في وحدة تحكم الإدارة</translation>
    </message>
    <message>
        <source>Events of the event publisher %1 were lost, because it could not deliver them</source>
        <translation>فُقدت أحداث لناشر الأحداث %1، لأنه لم يتمكن من تسليمها</translation>
    </message>
    <message>
        <source>Events were lost, because the server could not match them to a stream</source>
        <translation>فُقدت أحداث، لأن الخادم لم يتمكن من مطابقتها مع دفق</translation>
    </message>
    <message>
        <source>Events were lost, because they arrived while their stream %1 was not deployed</source>
        <translation>فُقدت أحداث، لأنها وصلت حين لم يكن دفقها %1 منشورًا</translation>
    </message>
    <message>
        <source>Events were lost, because this node could not pass them on to the address in this line</source>
        <translation>فُقدت أحداث، لأن هذه العقدة لم تتمكن من تمريرها إلى العنوان المذكور في هذا السطر</translation>
    </message>
    <message>
        <source>Find the program that uses up the ports of the host (ss -tanp), or remove AUTO_SERVER from the URL of the H2 datasource</source>
        <translation>ابحث عن البرنامج الذي يستنفد منافذ المضيف (ss -tanp)، أو أزل AUTO_SERVER من عنوان URL لمصدر بيانات H2</translation>
    </message>
    <message>
        <source>Harmless: no browser had a live chart open</source>
        <translation>غير ضار: لم يكن أي متصفح يعرض مخططًا مباشرًا</translation>
    </message>
    <message>
        <source>Read the cause in and below this line, correct it, then restart the node</source>
        <translation>اقرأ السبب في هذا السطر وما يليه، وعالجه، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>The Subversion server cannot be reached from the node</source>
        <translation>يتعذر الوصول إلى خادم Subversion من العقدة</translation>
    </message>
    <message>
        <source>The database server is read-only</source>
        <translation>خادم قاعدة البيانات للقراءة فقط</translation>
    </message>
    <message>
        <source>The dispatcher of an event receiver has ended, so its events are lost and its publishers block</source>
        <translation>توقف موزّع أحد مستقبِلات الأحداث، لذا تُفقد أحداثه ويعلق ناشروه</translation>
    </message>
    <message>
        <source>The embedded H2 database has asked the host for any free port, and got none</source>
        <translation>طلبت قاعدة بيانات H2 المضمّنة أي منفذ متاح من المضيف، ولم تحصل على منفذ</translation>
    </message>
    <message>
        <source>The event publisher %1 has lost the connection to its target</source>
        <translation>فقد ناشر الأحداث %1 الاتصال بوجهته</translation>
    </message>
    <message>
        <source>The events of the event publisher %1 are lost, because it cannot deliver them</source>
        <translation>تُفقد أحداث ناشر الأحداث %1، لأنه لا يستطيع تسليمها</translation>
    </message>
    <message>
        <source>The portal could not be deployed</source>
        <translation>تعذر نشر البوابة</translation>
    </message>
    <message>
        <source>The scheduled script %1 fails, so its summaries are not updated</source>
        <translation>يفشل البرنامج النصي المجدول %1، لذا لا تُحدَّث ملخصاته</translation>
    </message>
    <message>
        <source>A change of the groups for searches and Spark has failed, which can damage their member lists</source>
        <translation>فشل تغيير في مجموعات البحث وSpark، مما قد يتلف قوائم أعضائها</translation>
    </message>
    <message>
        <source>Events are refused or dropped.</source>
        <translation>تُرفض الأحداث أو تُسقط.</translation>
    </message>
    <message>
        <source>Stop all nodes, then start them. A restart of only this node can end the other analyzer</source>
        <translation>أوقف كل العقد ثم شغّلها. قد تؤدي إعادة تشغيل هذه العقدة وحدها إلى إيقاف المحلل الآخر</translation>
    </message>
    <message>
        <source>Spark&apos;s worker has shut the whole server down</source>
        <translation>أوقف عامل Spark الخادم بأكمله</translation>
    </message>
    <message>
        <source>It starts MariaDB and Subversion on 127.0.0.1, writes DIR/sandbox.dasplan and DIR/secrets.json, creates the databases, and deploys the nodes into DIR. All servers stop with Ctrl-C. The same command starts them again.</source>
        <translation>يشغّل MariaDB وSubversion على 127.0.0.1، ويكتب DIR/sandbox.dasplan وDIR/secrets.json، وينشئ قواعد البيانات، وينشر العقد في DIR. تتوقف كل الخوادم عند ضغط Ctrl-C. ويشغّلها الأمر نفسه من جديد.</translation>
    </message>
    <message>
        <source>The cluster is not observed</source>
        <translation>العنقود غير مرصود</translation>
    </message>
    <message numerus="yes">
        <source>The cluster has %n errors</source>
        <translation>
            <numerusform>لا أخطاء في العنقود</numerusform>
            <numerusform>في العنقود خطأ واحد</numerusform>
            <numerusform>في العنقود خطآن</numerusform>
            <numerusform>في العنقود %n أخطاء</numerusform>
            <numerusform>في العنقود %n خطأً</numerusform>
            <numerusform>في العنقود %n خطأ</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers are starting</source>
        <translation>الخوادم قيد البدء</translation>
    </message>
    <message>
        <source>Not everything could be checked</source>
        <translation>تعذر فحص بعض العناصر</translation>
    </message>
    <message>
        <source>The cluster works</source>
        <translation>العنقود يعمل</translation>
    </message>
    <message>
        <source>The state is not known</source>
        <translation>الحالة غير معروفة</translation>
    </message>
    <message>
        <source>No issues were found</source>
        <translation>لم يُعثر على مشكلات</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>التفاصيل</translation>
    </message>
    <message>
        <source>Management console</source>
        <translation>وحدة تحكم الإدارة</translation>
    </message>
    <message>
        <source>Administrator</source>
        <translation>المسؤول</translation>
    </message>
    <message>
        <source>The user is usually admin. The password is on the Security page.</source>
        <translation>المستخدم عادةً هو admin. تجد كلمة المرور في صفحة الأمان.</translation>
    </message>
    <message>
        <source>The plan does not set the password. In a new product pack, the user and the password are both admin.</source>
        <translation>لا تعيّن الخطة كلمة المرور. في حزمة منتج جديدة، المستخدم وكلمة المرور كلاهما admin.</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n nodes</source>
        <translation>
            <numerusform>%1، لا عقد</numerusform>
            <numerusform>%1، عقدة واحدة</numerusform>
            <numerusform>%1، عقدتان</numerusform>
            <numerusform>%1، %n عقد</numerusform>
            <numerusform>%1، %n عقدة</numerusform>
            <numerusform>%1، %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Its start waits for %1, whose server has ended</source>
        <translation>ينتظر بدء تشغيله %1 الذي توقف خادمه</translation>
    </message>
    <message>
        <source>The cluster was not started yet</source>
        <translation>لم يُشغَّل العنقود بعد</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes were not started yet</source>
        <translation>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
            <numerusform>العقد التي لم تُشغَّل بعد: %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>لم تُشغَّل</translation>
    </message>
    <message numerus="yes">
        <source>Stop and remove %n nodes.</source>
        <translation>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
            <numerusform>إيقاف العقد وإزالتها (%n).</numerusform>
        </translation>
    </message>
    <message>
        <source>Change files that were edited on the nodes.</source>
        <translation>تغيير ملفات عُدّلت على العقد.</translation>
    </message>
    <message>
        <source>The folder of the JDK on the hosts, which contains bin/java. Leave it empty to use the Java of the user who runs the servers.</source>
        <translation>مجلد JDK على المضيفات، وهو الذي يحتوي على bin/java. اتركه فارغًا لاستخدام Java الخاص بالمستخدم الذي يشغّل الخوادم.</translation>
    </message>
    <message>
        <source>The user who signs in to the hosts. Leave it empty to use your SSH configuration.</source>
        <translation>المستخدم الذي يسجّل الدخول إلى المضيفات. اتركه فارغًا لاستخدام تكوين SSH لديك.</translation>
    </message>
    <message>
        <source>SSH port</source>
        <translation>منفذ SSH</translation>
    </message>
    <message>
        <source>The SSH port of the nodes&apos; hosts. With 0, your SSH configuration applies.</source>
        <translation>منفذ SSH لمضيفات العقد. عند 0 تُستخدم إعدادات SSH لديك.</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>ملف المفتاح</translation>
    </message>
    <message>
        <source>The path of your private SSH key. It may be relative to the plan file. Leave it empty to use your SSH agent and configuration.</source>
        <translation>مسار مفتاح SSH الخاص لديك. يمكن أن يكون نسبيًا إلى ملف الخطة. اتركه فارغًا لاستخدام وكيل SSH وتكوين SSH لديك.</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>المضيف الوسيط</translation>
    </message>
    <message>
        <source>The host through which this computer reaches the nodes, such as admin@gateway:2222. Leave it empty to use your SSH configuration.</source>
        <translation>المضيف الذي يصل هذا الحاسوب عبره إلى العقد، مثل admin@gateway:2222. اتركه فارغًا لاستخدام تكوين SSH لديك.</translation>
    </message>
    <message>
        <source>Run servers as</source>
        <translation>تشغيل الخوادم بصفة</translation>
    </message>
    <message>
        <source>The user who owns the installation folders and runs the servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user owns the folders or is root: each server then runs as the owner of its folder.</source>
        <translation>المستخدم الذي يملك مجلدات التثبيت ويشغّل الخوادم. يبدّل DAS Setup إلى هذا المستخدم باستخدام sudo. اتركه فارغًا إذا كان مستخدم SSH يملك المجلدات أو كان root: عندئذ يعمل كل خادم بصفة مالك مجلده.</translation>
    </message>
    <message>
        <source>Click &quot;Start and stop&quot;, and choose &quot;Start all&quot;.</source>
        <translation>انقر «تشغيل وإيقاف» ثم اختر «تشغيل الكل».</translation>
    </message>
    <message>
        <source>SSH user</source>
        <translation>مستخدم SSH</translation>
    </message>
    <message>
        <source>On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml and MessageFlowStatisticsPublisher.xml. Both are in repository/deployment/server/eventpublishers.</source>
        <translation>في كل عقدة ESB، استبدل هذه الخصائص في MessageFlowConfigurationPublisher.xml و MessageFlowStatisticsPublisher.xml. كلاهما في repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every node of API Manager 1.10, replace or add these elements of &lt;APIUsageTracking&gt; in repository/conf/api-manager.xml, and choose APIUsageStatisticsRdbmsClientImpl as &lt;StatisticClientProvider&gt;. In version 1.9, the names begin with BAM instead of DAS. Create the statistics tables with API Manager&apos;s SQL script, and deploy the application from its folder statistics on the cluster.</source>
        <translation>في كل عقدة API Manager 1.10، استبدل أو أضف عناصر &lt;APIUsageTracking&gt; هذه في repository/conf/api-manager.xml، واختر APIUsageStatisticsRdbmsClientImpl قيمةً لـ &lt;StatisticClientProvider&gt;. في الإصدار 1.9 تبدأ الأسماء بـ BAM بدل DAS. أنشئ جداول الإحصاءات ببرنامج SQL الخاص بـ API Manager، وانشر التطبيق من مجلده statistics على العنقود.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in conf/synapse.properties. Then restart the ESB.</source>
        <translation>في كل عقدة ESB، استبدل هذه الأسطر في conf/synapse.properties. ثم أعد تشغيل ESB.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace or add these elements of &lt;Analytics&gt; in repository/conf/api-manager.xml.</source>
        <translation>في كل عقدة API Manager، استبدل أو أضف عناصر &lt;Analytics&gt; هذه في repository/conf/api-manager.xml.</translation>
    </message>
    <message>
        <source>On every Identity Server node, replace these properties in each file IsAnalytics-Publisher-wso2event-NAME.xml in repository/deployment/server/eventpublishers.</source>
        <translation>في كل عقدة Identity Server، استبدل هذه الخصائص في كل ملف IsAnalytics-Publisher-wso2event-NAME.xml في repository/deployment/server/eventpublishers.</translation>
    </message>
    <message>
        <source>On every ESB node, replace these lines in repository/conf/synapse.properties. Then restart the ESB.</source>
        <translation>في كل عقدة ESB، استبدل هذه الأسطر في repository/conf/synapse.properties. ثم أعد تشغيل ESB.</translation>
    </message>
    <message>
        <source>Replace ENTER-THE-PASSWORD with the password of the cluster&apos;s user admin, or enter another user who exists there.</source>
        <translation>ضع مكان ENTER-THE-PASSWORD كلمة مرور المستخدم admin في العنقود، أو أدخل مستخدمًا آخر موجودًا فيه.</translation>
    </message>
    <message>
        <source>%1: %2 replaces the file %3 on %4, which holds %5.</source>
        <translation>%1: تحل %2 محل الملف %3 على %4، وحجمه %5.</translation>
    </message>
    <message>
        <source>%1: %2 replaces %3, whose contents are unknown.</source>
        <translation>%1: تحل %2 محل %3، ومحتواها غير معروف.</translation>
    </message>
    <message>
        <source>the NameNodes</source>
        <translation>خوادم NameNode</translation>
    </message>
    <message>
        <source>%1 has only a part of an installation</source>
        <translation>لدى %1 جزء من التثبيت فقط</translation>
    </message>
    <message>
        <source>What is missing counts as that of the product pack: the jars, the keystores, and %1.</source>
        <translation>يُعد المفقود مطابقًا لحزمة المنتج: ملفات jar ومخازن المفاتيح و %1.</translation>
    </message>
    <message>
        <source>Before you deploy, enter the node&apos;s installation folder in the plan</source>
        <translation>قبل النشر، أدخل مجلد تثبيت العقدة في الخطة</translation>
    </message>
    <message>
        <source>NameNodes for failover</source>
        <translation>خوادم NameNode لتجاوز الفشل</translation>
    </message>
    <message>
        <source>If HDFS has an active and a standby NameNode, enter both as host:port, separated by a comma. The nodes then follow a failover.</source>
        <translation>إذا كان لدى HDFS خادم NameNode نشط وآخر احتياطي، فأدخلهما بصيغة host:port مفصولين بفاصلة. تتبع العقد حينها تجاوز الفشل.</translation>
    </message>
    <message>
        <source>A failover time of %1 seconds can lose all events of a failover</source>
        <translation>قد تؤدي مهلة تجاوز فشل قدرها %1 ثانية إلى فقدان كل الأحداث خلالها</translation>
    </message>
    <message>
        <source>After 30 seconds, publishers send their whole queue to the standby receiver, which discards it unless it is active by then.</source>
        <translation>بعد 30 ثانية يرسل الناشرون طابورهم كله إلى المستقبل الاحتياطي، فيهمله ما لم يكن نشطًا.</translation>
    </message>
    <message>
        <source>Set %1 in the JDBC URL</source>
        <translation>اضبط %1 في عنوان JDBC</translation>
    </message>
    <message>
        <source>Open connections wait many minutes for a host that has fallen silent</source>
        <translation>تنتظر الاتصالات المفتوحة دقائق عديدة مضيفًا لم يعد يستجيب</translation>
    </message>
    <message>
        <source>A socketTimeout of two minutes ends that wait, but also every query that takes longer.</source>
        <translation>تنهي قيمة socketTimeout البالغة دقيقتين هذا الانتظار، وكذلك كل استعلام أطول.</translation>
    </message>
    <message>
        <source>The stores may not recover from restarts or a switchover of their database, on %1</source>
        <translation>قد لا تتعافى المخازن على %1 من إعادة تشغيل قاعدة بياناتها أو تبديلها</translation>
    </message>
    <message>
        <source>Their pools keep broken connections. A deployment corrects only the datasources that DAS Setup has set up.</source>
        <translation>تحتفظ مجمّعاتها باتصالات مقطوعة. لا يصحح النشر إلا مصادر البيانات التي أعدها DAS Setup.</translation>
    </message>
    <message>
        <source>Set these values for each database in analytics-datasources.xml, and restart the servers: %1</source>
        <translation>اضبط هذه القيم لكل قاعدة بيانات في analytics-datasources.xml وأعد تشغيل الخوادم: %1</translation>
    </message>
    <message>
        <source>A failover needs two different NameNodes</source>
        <translation>يتطلب تجاوز الفشل خادمي NameNode مختلفين</translation>
    </message>
    <message>
        <source>Enter the active and the standby NameNode</source>
        <translation>أدخل خادم NameNode النشط والاحتياطي</translation>
    </message>
    <message>
        <source>The NameNodes for failover replace %1</source>
        <translation>تحل خوادم NameNode لتجاوز الفشل محل %1</translation>
    </message>
    <message>
        <source>Add it under Host names. If it is a nameservice, enter its NameNodes for failover</source>
        <translation>أضفه ضمن أسماء المضيفين. إن كان nameservice فأدخل خوادم NameNode لتجاوز الفشل</translation>
    </message>
    <message>
        <source>Remove it from the plan file, unless it is a note</source>
        <translation>احذفه من ملف الخطة ما لم يكن ملاحظة</translation>
    </message>
    <message>
        <source>This product does not use %1</source>
        <translation>لا يستخدم هذا المنتج %1</translation>
    </message>
    <message>
        <source>With its other settings, the plan does not use %1</source>
        <translation>مع إعداداتها الأخرى، لا تستخدم الخطة %1</translation>
    </message>
    <message>
        <source>The URL parameter %1 must be a number without a unit</source>
        <translation>يجب أن تكون معلمة العنوان %1 رقمًا بلا وحدة</translation>
    </message>
    <message>
        <source>Without a connectTimeout, the driver waits minutes for a silent host</source>
        <translation>دون connectTimeout ينتظر برنامج التشغيل دقائق مضيفًا لا يستجيب</translation>
    </message>
    <message>
        <source>With loadbalance in the URL, the nodes write through several servers, and keep using one that has lost its quorum</source>
        <translation>مع loadbalance في العنوان تكتب العقد عبر عدة خوادم، وتواصل استخدام خادم فقد النصاب</translation>
    </message>
    <message>
        <source>Unless failOverReadOnly is false, every write fails after a failover</source>
        <translation>ما لم تكن failOverReadOnly تساوي false تفشل كل كتابة بعد تجاوز الفشل</translation>
    </message>
    <message>
        <source>%1 cannot find the primary server in a list of hosts</source>
        <translation>لا يستطيع %1 العثور على الخادم الأساسي في قائمة مضيفين</translation>
    </message>
    <message>
        <source>%1 rejects targetServerType=primary</source>
        <translation>يرفض %1 القيمة targetServerType=primary</translation>
    </message>
    <message>
        <source>The URL does not restrict the driver to the primary server, and a standby loses events without an error</source>
        <translation>لا يقصر العنوان برنامج التشغيل على الخادم الأساسي، والاحتياطي يفقد الأحداث دون خطأ</translation>
    </message>
    <message>
        <source>Correct the JDBC URL</source>
        <translation>صحّح عنوان JDBC</translation>
    </message>
    <message>
        <source>the administrator exists, and has the password of this plan</source>
        <translation>المسؤول موجود وله كلمة مرور هذه الخطة</translation>
    </message>
    <message>
        <source>the user database already has an administrator, so a new or generated password has no effect</source>
        <translation>لقاعدة المستخدمين مسؤول بالفعل، فلا أثر لكلمة مرور جديدة أو مولّدة</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database</source>
        <translation>أدخل كلمة مرور المسؤول الحالية (admin.password) أو استخدم قاعدة مستخدمين جديدة</translation>
    </message>
    <message>
        <source>%1 works, but could not fail over to this server</source>
        <translation>يعمل %1، لكن لا يمكن تجاوز فشله إلى هذا الخادم</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 للقراءة فقط</translation>
    </message>
    <message>
        <source>No host of the list accepts writes: %1</source>
        <translation>لا يقبل أي مضيف في القائمة الكتابة: %1</translation>
    </message>
    <message>
        <source>A standby NameNode; %1 is active</source>
        <translation>خادم NameNode احتياطي؛ %1 هو النشط</translation>
    </message>
    <message>
        <source>The driver does not skip a read-only server. After a failover, writes fail until you turn off read_only</source>
        <translation>لا يتخطى برنامج التشغيل خادمًا للقراءة فقط. بعد تجاوز الفشل تفشل الكتابة حتى توقف read_only</translation>
    </message>
    <message>
        <source>Galera does not replicate these MyISAM tables: %1</source>
        <translation>لا ينسخ Galera جداول MyISAM هذه: %1</translation>
    </message>
    <message>
        <source>Enter the primary server, or all servers as a list of hosts</source>
        <translation>أدخل الخادم الأساسي، أو كل الخوادم في قائمة مضيفين</translation>
    </message>
    <message>
        <source>A shard of the index is closed, so searches fail and new events are not indexed</source>
        <translation>أحد أجزاء الفهرس مغلق، لذا يفشل البحث ولا تُفهرس الأحداث الجديدة</translation>
    </message>
    <message>
        <source>A table of API Manager&apos;s statistics is missing</source>
        <translation>أحد جداول إحصاءات API Manager مفقود</translation>
    </message>
    <message>
        <source>Events are lost, because the database server is a standby</source>
        <translation>تُفقد أحداث لأن خادم قاعدة البيانات احتياطي</translation>
    </message>
    <message>
        <source>Events were lost, because the database server was a standby</source>
        <translation>فُقدت أحداث لأن خادم قاعدة البيانات كان احتياطيًا</translation>
    </message>
    <message>
        <source>Spark&apos;s scripts create it at their first run. Check that a script has run, and that WSO2AM_STATS_DB leads to the same database in both products. With DAS 3.0, create the tables with API Manager&apos;s SQL script</source>
        <translation>تنشئه برامج Spark عند أول تشغيل. تحقق من تشغيل أحدها ومن أن WSO2AM_STATS_DB يشير إلى القاعدة نفسها في المنتجين. مع DAS 3.0 أنشئ الجداول ببرنامج SQL الخاص بـ API Manager</translation>
    </message>
    <message>
        <source>Stored events are missing from a copy of the index, so searches can miss them</source>
        <translation>تنقص نسخةً من الفهرس أحداثٌ مخزنة، فقد لا يجدها البحث</translation>
    </message>
    <message>
        <source>Stored events were left out of a copy of the index, so searches can miss them</source>
        <translation>لم تُضف أحداث مخزنة إلى نسخة من الفهرس، فقد لا يجدها البحث</translation>
    </message>
    <message>
        <source>This password has no effect if the user database already has an administrator. This command does not connect to it, but `das-setup test` does</source>
        <translation>لا تأثير لكلمة المرور هذه إذا كان في قاعدة المستخدمين مسؤول بالفعل. لا يتصل هذا الأمر بها، لكن `das-setup test` يتصل</translation>
    </message>
    <message>
        <source>Enter the administrator&apos;s present password (admin.password), or use a new user database. The plan&apos;s user database already has an administrator, so the saved password would have no effect</source>
        <translation>أدخل كلمة مرور المسؤول الحالية (admin.password) أو استخدم قاعدة مستخدمين جديدة. في قاعدة مستخدمي الخطة مسؤول بالفعل، لذا لن يكون لكلمة المرور المحفوظة أي تأثير</translation>
    </message>
    <message>
        <source>--accept: unknown risk %1; use %2</source>
        <translation>--accept: الخطر %1 غير معروف؛ استخدم %2</translation>
    </message>
    <message>
        <source>To restore the edited files anyway, use --force. A backup of them is kept.</source>
        <translation>لاستعادة الملفات المعدَّلة رغم ذلك، استخدم --force. يُحتفظ بنسخة احتياطية منها.</translation>
    </message>
    <message>
        <source>Choose another file, or remove this one from the plan</source>
        <translation>اختر ملفًا آخر، أو أزل هذا الملف من الخطة</translation>
    </message>
    <message>
        <source>%1 has all privileges on the tested databases. Not tested: %2</source>
        <translation>يملك %1 كل الامتيازات على قواعد البيانات المختبَرة. لم تُختبر: %2</translation>
    </message>
    <message>
        <source>--node can only be used with --local</source>
        <translation>لا يمكن استخدام --node إلا مع --local</translation>
    </message>
    <message>
        <source>--json can only be used with --list</source>
        <translation>لا يمكن استخدام --json إلا مع --list</translation>
    </message>
    <message>
        <source>use %1 to confirm</source>
        <translation>استخدم %1 للتأكيد</translation>
    </message>
    <message>
        <source>another deployment has not finished (%1). If it is no longer running, use --take-over</source>
        <translation>هناك عملية نشر أخرى لم تنتهِ (%1). إن لم تعد جارية، فاستخدم --take-over</translation>
    </message>
    <message>
        <source>That is the number of nodes (%1) times their pools (%2) times the size of a pool (%3). </source>
        <translation>وهذا حاصل ضرب عدد العقد (%1) في عدد مجمّعات كل منها (%2) في حجم المجمّع (%3). </translation>
    </message>
    <message>
        <source>To take them along, follow the page &quot;From one server to a cluster&quot; of the guide</source>
        <translation>لنقلها، اتبع صفحة &quot;From one server to a cluster&quot; في الدليل</translation>
    </message>
    <message>
        <source>This plan lacks a change that a deployment has made. If that is not intended, get the current plan, or import it from the nodes.</source>
        <translation>ينقص هذه الخطة تغيير أجرته إحدى عمليات النشر. إن لم يكن ذلك مقصودًا، فاحصل على الخطة الحالية، أو استوردها من العقد.</translation>
    </message>
    <message>
        <source>The keystore is not on this computer</source>
        <translation>مخزن المفاتيح ليس على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Deployed nodes keep their key. A first deployment and node bundles need the file.</source>
        <translation>تحتفظ العقد المنشورة بمفتاحها. تحتاج عملية النشر الأولى ورزم العقد إلى الملف.</translation>
    </message>
    <message>
        <source>locked by a deployment: %1</source>
        <translation>مقفلة بعملية نشر: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot;, logged at least from %2 to %3</source>
        <translation>&quot;%1&quot;، سُجّل على الأقل من %2 إلى %3</translation>
    </message>
    <message>
        <source>Another deployment has not finished (%1), so the nodes may still change.</source>
        <translation>هناك عملية نشر أخرى لم تنتهِ (%1)، لذا قد تتغير العقد بعد.</translation>
    </message>
    <message>
        <source>the command or the plan is not valid, or a confirmation is missing</source>
        <translation>الأمر أو الخطة غير صالحين، أو ينقص تأكيد</translation>
    </message>
    <message>
        <source>The plan has nothing to test for %1.</source>
        <translation>لا تحتوي الخطة على ما يمكن اختباره لـ %1.</translation>
    </message>
    <message>
        <source>The host sent more than %1, which is the limit for one answer</source>
        <translation>أرسل المضيف أكثر من %1، وهو الحد الأقصى للرد الواحد</translation>
    </message>
    <message>
        <source>starts with its previous files</source>
        <translation>تبدأ بملفاتها السابقة</translation>
    </message>
    <message>
        <source>--only: nothing was tested</source>
        <translation>--only: لم يُختبر أي شيء</translation>
    </message>
    <message>
        <source>The plan was stored, but no configuration file was changed.</source>
        <translation>حُفظت الخطة، لكن لم يتغير أي ملف إعدادات.</translation>
    </message>
    <message>
        <source>According to the log: %1</source>
        <translation>وفقًا للسجل: %1</translation>
    </message>
    <message>
        <source>The service responds now, so check again in a minute. If the error remains: %1</source>
        <translation>الخدمة تستجيب الآن، لذا تحقق مرة أخرى بعد دقيقة. إذا استمر الخطأ: %1</translation>
    </message>
    <message>
        <source>This is normal while an analyzer restarts. If it continues, check that all analyzers run, and open Spark&apos;s ports between them</source>
        <translation>هذا طبيعي أثناء إعادة تشغيل محلل. إذا استمر، فتأكد من أن كل المحللات تعمل، وافتح منافذ Spark بينها</translation>
    </message>
    <message>
        <source>This is normal while an indexer restarts. If it continues, check that all indexers run and have joined the cluster</source>
        <translation>هذا طبيعي أثناء إعادة تشغيل مفهرس. إذا استمر، فتأكد من أن كل المفهرسات تعمل وأنها انضمت إلى العنقود</translation>
    </message>
    <message>
        <source>This is normal while that node restarts. If it continues, check that the node runs, and open the port between them</source>
        <translation>هذا طبيعي أثناء إعادة تشغيل تلك العقدة. إذا استمر، فتأكد من أن العقدة تعمل، وافتح المنفذ بينهما</translation>
    </message>
    <message>
        <source>The plan does not include the %1 driver</source>
        <translation>لا تتضمن الخطة برنامج التشغيل %1</translation>
    </message>
    <message>
        <source>The plan does not turn on purging, without which the event store grows without limit</source>
        <translation>الخطة لا تفعّل التطهير، ومن دونه ينمو مخزن الأحداث بلا حدود</translation>
    </message>
    <message>
        <source>Wait for the deployment that has locked the node (%1), or run it again if it was interrupted. If the issue remains: %2</source>
        <translation>انتظر عملية النشر التي قفلت العقدة (%1)، أو شغّلها مرة أخرى إذا قوطعت. إذا استمرت المشكلة: %2</translation>
    </message>
    <message>
        <source>No Spark master is active</source>
        <translation>لا يوجد خادم Spark رئيسي نشط</translation>
    </message>
    <message>
        <source>The servers that ran before the undone deployment are running.</source>
        <translation>الخوادم التي كانت تعمل قبل عملية النشر المتراجَع عنها تعمل الآن.</translation>
    </message>
    <message>
        <source>That includes the results of your Spark scripts, unless analytics-config.xml has its own list of tables.</source>
        <translation>يشمل ذلك نتائج برامج Spark النصية، ما لم تكن في analytics-config.xml قائمة جداول خاصة.</translation>
    </message>
    <message>
        <source>Shows only the diffs of this node</source>
        <translation>يعرض فروق هذه العقدة فقط</translation>
    </message>
    <message>
        <source>Confirms the review without a question: servers may restart, and nodes may be removed. With --local: deploys even if a server runs, or if edited values are overwritten</source>
        <translation>يؤكد المراجعة دون سؤال: قد يُعاد تشغيل خوادم، وقد تُزال عقد. مع --local: ينشر حتى لو كان أحد الخوادم يعمل أو استُبدلت قيم معدَّلة</translation>
    </message>
    <message>
        <source>It shows what will change. Over SSH, it asks first. Run it again to undo the deployment before. After an interruption, it only finishes the interrupted undo. If files were edited since, it changes nothing. The options --force and --remove-restored are for folders on this computer. Exit code 1: a node failed or is not working afterwards, or files were edited.</source>
        <translation>يعرض ما سيتغير. وعبر SSH يسأل أولًا. شغّله مرة أخرى للتراجع عن عملية النشر الأسبق. وبعد الانقطاع، يكمل التراجع المنقطع فقط. إذا عُدِّلت ملفات منذ ذلك الحين، فلا يغيّر شيئًا. الخياران --force و --remove-restored للمجلدات الموجودة على هذا الحاسوب. رمز الخروج 1: فشلت إحدى العقد أو لا تعمل بعد ذلك، أو عُدِّلت ملفات.</translation>
    </message>
    <message>
        <source>It is still locked</source>
        <translation>لا تزال مقفلة</translation>
    </message>
    <message>
        <source>The end of the undo could not be recorded on %1, so the next undo only finishes this one.</source>
        <translation>تعذّر تسجيل نهاية التراجع على %1، لذا سيكتفي التراجع التالي بإكمال هذا التراجع.</translation>
    </message>
    <message>
        <source>Undo that deployment first</source>
        <translation>تراجع عن عملية النشر تلك أولًا</translation>
    </message>
    <message>
        <source>The interrupted undo is finished</source>
        <translation>اكتمل التراجع المنقطع</translation>
    </message>
    <message>
        <source>The folder of %1 was deployed as %2.</source>
        <translation>سبق نشر مجلد %1 بوصفه %2.</translation>
    </message>
    <message>
        <source>An undo was interrupted. The next undo only finishes it.</source>
        <translation>انقطع تراجع. سيكتفي التراجع التالي بإكماله.</translation>
    </message>
    <message>
        <source>The plan overwrites values that were edited on %1, in: %2</source>
        <translation>تستبدل الخطة قيمًا عُدِّلت على %1، في: %2</translation>
    </message>
    <message>
        <source>An undo was interrupted. This run only finishes it.</source>
        <translation>انقطع تراجع. يكتفي هذا التشغيل بإكماله.</translation>
    </message>
    <message>
        <source>A restart was interrupted. This run only finishes it.</source>
        <translation>انقطعت إعادة تشغيل. يكتفي هذا التشغيل بإكمالها.</translation>
    </message>
    <message>
        <source>Overwrite the edited values?</source>
        <translation>هل تريد استبدال القيم المعدَّلة؟</translation>
    </message>
    <message>
        <source>Finish the interrupted undo?</source>
        <translation>هل تريد إكمال التراجع المنقطع؟</translation>
    </message>
    <message>
        <source>An installation folder was deployed as another node, and would lose that node&apos;s roles and settings. Check the addresses and the folders in the plan.</source>
        <translation>سبق نشر أحد مجلدات التثبيت بوصفه عقدة أخرى، وسيفقد أدوار تلك العقدة وإعداداتها. تحقق من العناوين والمجلدات في الخطة.</translation>
    </message>
    <message>
        <source>Turn the folder into another node?</source>
        <translation>هل تريد تحويل المجلد إلى عقدة أخرى؟</translation>
    </message>
    <message>
        <source>Turn folders into other nodes</source>
        <translation>تحويل المجلدات إلى عقد أخرى</translation>
    </message>
    <message>
        <source>has already been restarted</source>
        <translation>سبقت إعادة تشغيلها</translation>
    </message>
    <message>
        <source>The start command of %1 changes from &quot;%2&quot; to &quot;%3&quot;.</source>
        <translation>يتغير أمر تشغيل %1 من &quot;%2&quot; إلى &quot;%3&quot;.</translation>
    </message>
    <message>
        <source>%1 gets the start command &quot;%2&quot;, which limits its roles. Its present command is unknown.</source>
        <translation>تتلقى %1 أمر التشغيل &quot;%2&quot; الذي يحدّ من أدوارها. أمرها الحالي غير معروف.</translation>
    </message>
    <message>
        <source>already has its previous files</source>
        <translation>لديها ملفاتها السابقة بالفعل</translation>
    </message>
    <message>
        <source>The jump host could not connect to the SSH port of this host</source>
        <translation>تعذّر على المضيف الوسيط الاتصال بمنفذ SSH لهذا المضيف</translation>
    </message>
    <message>
        <source>It may be blocking this computer after failed sign-ins: wait a few minutes, and try again. Otherwise, check its SSH server and its firewall</source>
        <translation>ربما يحظر هذا الحاسوب بعد محاولات دخول فاشلة: انتظر بضع دقائق ثم أعد المحاولة. وإلا فتحقق من خادم SSH وجدار الحماية فيه</translation>
    </message>
    <message>
        <source>Password for the jump host %1</source>
        <translation>كلمة مرور المضيف الوسيط %1</translation>
    </message>
    <message>
        <source>The jump hosts of your SSH configuration form a loop</source>
        <translation>تشكّل المضيفات الوسيطة في إعدادات SSH لديك حلقة</translation>
    </message>
    <message>
        <source>Jump host %1: %2</source>
        <translation>المضيف الوسيط %1: %2</translation>
    </message>
    <message>
        <source>Only start commands will change</source>
        <translation>ستتغير أوامر التشغيل فقط</translation>
    </message>
    <message>
        <source>The next undo only finishes this one. If the previous settings cannot work, deploy a plan that does.</source>
        <translation>سيكتفي التراجع التالي بإكمال هذا التراجع. إذا تعذّر عمل الإعدادات السابقة، فانشر خطة تعمل.</translation>
    </message>
    <message>
        <source>It starts from the product pack, so it lacks what was changed by hand on %1, in: %2</source>
        <translation>تبدأ من حزمة المنتج، لذا ينقصها ما غُيّر يدويًا على %1، في: %2</translation>
    </message>
    <message>
        <source>No backup has the embedded database of %1; enter it in %2 by hand</source>
        <translation>لا توجد نسخة احتياطية فيها قاعدة البيانات المضمّنة لـ %1؛ أدخلها يدويًا في %2</translation>
    </message>
    <message>
        <source>Only the files in its folder were compared</source>
        <translation>قورنت الملفات الموجودة في مجلدها فقط</translation>
    </message>
    <message>
        <source>The plan no longer has this setting</source>
        <translation>لم تعد الخطة تتضمن هذا الإعداد</translation>
    </message>
    <message>
        <source>These files still differ from the plan: %1</source>
        <translation>ما زالت هذه الملفات تختلف عن الخطة: %1</translation>
    </message>
    <message>
        <source>Find out what has changed them, and deploy again</source>
        <translation>اعرف ما الذي غيّرها، ثم انشر من جديد</translation>
    </message>
    <message>
        <source>%1 in %2 is no longer set.</source>
        <translation>لم يعد %1 مضبوطًا في %2.</translation>
    </message>
    <message>
        <source>%1 in %2 returns to %3.</source>
        <translation>يعود %1 في %2 إلى %3.</translation>
    </message>
    <message>
        <source>The nodes have another administrator&apos;s password than this computer, and keep theirs.</source>
        <translation>لدى العقد كلمة مرور مسؤول غير التي على هذا الحاسوب، وتحتفظ بها.</translation>
    </message>
    <message>
        <source>The nodes have another Subversion password than this computer, and keep theirs.</source>
        <translation>لدى العقد كلمة مرور Subversion غير التي على هذا الحاسوب، وتحتفظ بها.</translation>
    </message>
    <message>
        <source>The nodes have another database password than this computer, and keep theirs.</source>
        <translation>لدى العقد كلمة مرور لقاعدة البيانات غير التي على هذا الحاسوب، وتحتفظ بها.</translation>
    </message>
    <message>
        <source>The plan differs from the nodes</source>
        <translation>تختلف الخطة عن العقد</translation>
    </message>
    <message>
        <source>Gives up the nodes that are no longer in the plan and cannot be reached. Otherwise, each deployment tries to remove them</source>
        <translation>يتخلى عن العقد التي لم تعد في الخطة ويتعذر الوصول إليها. وإلا فستحاول كل عملية نشر إزالتها</translation>
    </message>
    <message>
        <source>If a host is gone for good, use --give-up.</source>
        <translation>إذا زال أحد المضيفين نهائيًا فاستخدم --give-up.</translation>
    </message>
    <message>
        <source>%1 has left the plan, but was not removed from its host</source>
        <translation>خرجت %1 من الخطة، لكنها لم تُزل من مضيفها</translation>
    </message>
    <message>
        <source>Deploy the plan when that host responds. If it is gone for good, give the node up in that deployment</source>
        <translation>انشر الخطة عندما يستجيب ذلك المضيف. وإذا زال نهائيًا فتخلَّ عن العقدة في عملية النشر تلك</translation>
    </message>
    <message>
        <source>Its settings and its passwords may be out of date.</source>
        <translation>قد تكون إعداداتها وكلمات مرورها قديمة.</translation>
    </message>
    <message>
        <source>Searches miss events, because %1 of %2 index shards belong to former indexers that have used the same event store</source>
        <translation>تفوت عمليات البحث أحداثٌ، لأن %1 من %2 من أجزاء الفهرس تعود إلى مفهرسات سابقة استخدمت مخزن الأحداث نفسه</translation>
    </message>
    <message>
        <source>Deploy the plan over SSH once more. That restarts one indexer, which takes these shards over</source>
        <translation>انشر الخطة عبر SSH مرة أخرى. يعيد ذلك تشغيل مفهرس واحد يتولى هذه الأجزاء</translation>
    </message>
    <message>
        <source>Add an indexer to the plan, and deploy it over SSH. It takes these copies over</source>
        <translation>أضف مفهرسًا إلى الخطة وانشره عبر SSH، فيتولى هذه النسخ</translation>
    </message>
    <message>
        <source>restarts, and takes over the index shards of former indexers</source>
        <translation>يُعاد تشغيلها وتتولى أجزاء فهرس المفهرسات السابقة</translation>
    </message>
    <message>
        <source>It was not removed, because a node of the plan uses the same folder</source>
        <translation>لم تُزل لأن عقدة في الخطة تستخدم المجلد نفسه</translation>
    </message>
    <message>
        <source>Stop its server and unmount the folder on its host, then deploy again</source>
        <translation>أوقف خادمها وألغِ تركيب المجلد على مضيفها، ثم انشر مجددًا</translation>
    </message>
    <message>
        <source>gets its own ID</source>
        <translation>تحصل على معرّف خاص بها</translation>
    </message>
    <message>
        <source>needs no change, and records that it is up to date</source>
        <translation>لا تحتاج إلى تغيير، وتسجل أنها محدَّثة</translation>
    </message>
    <message>
        <source>It has the index node ID of %1, and gets its own</source>
        <translation>لديها معرّف عقدة الفهرس الخاص بـ %1، وستحصل على معرّف خاص بها</translation>
    </message>
    <message>
        <source>It also gets these files of %1, which no deployment is known to have written in this form: %2</source>
        <translation>تحصل أيضًا على هذه الملفات من %1، ولا يُعرف أن أي عملية نشر كتبتها بهذه الصورة: %2</translation>
    </message>
    <message>
        <source>Only the deployment reads all files that a new node copies, so its review can name further ones.</source>
        <translation>عملية النشر وحدها تقرأ كل الملفات التي تنسخها العقدة الجديدة، لذا قد تذكر مراجعتها ملفات أخرى.</translation>
    </message>
    <message>
        <source>Its address and its path lead to the installation folder of %1</source>
        <translation>يؤدي عنوانها ومسارها إلى مجلد تثبيت %1</translation>
    </message>
    <message>
        <source>Correct them, or remove one of the two nodes from the plan</source>
        <translation>صححهما، أو أزل إحدى العقدتين من الخطة</translation>
    </message>
    <message>
        <source>Only one node confirms what is copied from it. Copy it anyway?</source>
        <translation>عقدة واحدة فقط تؤكد ما يُنسخ منها. أتريد نسخه مع ذلك؟</translation>
    </message>
    <message>
        <source>Copy what only one node confirms.</source>
        <translation>انسخ ما تؤكده عقدة واحدة فقط.</translation>
    </message>
    <message>
        <source>A node of the plan belongs to another cluster, which would lose that node. To avoid this, remove the node from the plan. If you have only changed the name or the domain of the cluster, deploy that change without adding or removing nodes.</source>
        <translation>تنتمي إحدى عقد الخطة إلى عنقود آخر سيفقد تلك العقدة. لتجنب ذلك، أزل العقدة من الخطة. وإذا غيّرت اسم العنقود أو نطاقه فقط، فانشر ذلك التغيير دون إضافة عقد أو إزالتها.</translation>
    </message>
    <message>
        <source>restarts, because it gets its own index node ID</source>
        <translation>يُعاد تشغيلها لأنها تحصل على معرّف عقدة فهرس خاص بها</translation>
    </message>
    <message>
        <source>is the same installation as %1, and is not removed</source>
        <translation>هي التثبيت نفسه الخاص بـ %1، ولن تُزال</translation>
    </message>
    <message>
        <source>stays as it is, because %1 is skipped</source>
        <translation>تبقى كما هي لأنه جرى تخطي %1</translation>
    </message>
    <message>
        <source>cannot be reached, and is given up. If its host returns, stop its server and delete its folder, which has the passwords</source>
        <translation>يتعذر الوصول إليها، وجرى التخلي عنها. إذا عاد مضيفها فأوقف خادمها واحذف مجلدها الذي يحوي كلمات المرور</translation>
    </message>
    <message>
        <source>is no longer in the plan, but cannot be reached. It stays on record, and a deployment removes it once it responds</source>
        <translation>لم تعد في الخطة، لكن يتعذر الوصول إليها. تبقى مسجلة، وستزيلها عملية نشر متى استجابت</translation>
    </message>
    <message>
        <source>Nothing was changed, because the nodes may belong to another cluster: theirs has %1, but not %2. Use the plan that was deployed, or import it from the nodes</source>
        <translation>لم يتغير شيء لأن العقد قد تنتمي إلى عنقود آخر: عنقودها يضم %1 ولا يضم %2. استخدم الخطة التي نُشرت، أو استوردها من العقد</translation>
    </message>
    <message>
        <source>The files of the member %1 were not read</source>
        <translation>لم تُقرأ ملفات العضو %1</translation>
    </message>
    <message>
        <source>Check the imported values, then deploy the plan</source>
        <translation>تحقق من القيم المستوردة، ثم انشر الخطة</translation>
    </message>
    <message>
        <source>According to %1, the cluster was deployed as the SSH user %2</source>
        <translation>وفقًا لـ %1، نُشر العنقود بمستخدم SSH ‏%2</translation>
    </message>
    <message>
        <source>These nodes could not confirm the plan: %1</source>
        <translation>تعذر على هذه العقد تأكيد الخطة: %1</translation>
    </message>
    <message>
        <source>The plan is the newest one that the other nodes have stored.</source>
        <translation>الخطة هي أحدث ما خزّنته العقد الأخرى.</translation>
    </message>
    <message>
        <source>The nodes have not all stored the same plan</source>
        <translation>لم تخزّن كل العقد الخطة نفسها</translation>
    </message>
    <message>
        <source>It has missed the undo of the deployment of %1, according to %2</source>
        <translation>وفقًا لـ %2، فاتها التراجع عن النشر المؤرخ في %1</translation>
    </message>
    <message>
        <source>It has missed the deployment of %1, according to %2</source>
        <translation>وفقًا لـ %2، فاتها النشر المؤرخ في %1</translation>
    </message>
    <message>
        <source>The nodes belong to different clusters (%1), and their stored plans do not show which one is meant</source>
        <translation>تنتمي العقد إلى عناقيد مختلفة (%1)، ولا تبيّن خططها المخزنة أيها المقصود</translation>
    </message>
    <message>
        <source>%1 has missed the undo of a change of the key or the certificate. Run the undo again first</source>
        <translation>فات %1 التراجعُ عن تغيير في المفتاح أو الشهادة. نفّذ التراجع مجددًا أولًا</translation>
    </message>
    <message>
        <source>No file confirms these values, which a deployment applies to every host: %1</source>
        <translation>لا يؤكد أي ملف هذه القيم التي يطبقها النشر على كل مضيف: %1</translation>
    </message>
    <message>
        <source>Remove the nodes of the other cluster from the plan. To set one up anew instead, stop its server and move its installation folder away</source>
        <translation>أزل عقد العنقود الآخر من الخطة. ولإعداد إحداها من جديد، أوقف خادمها وانقل مجلد تثبيتها إلى مكان آخر</translation>
    </message>
    <message>
        <source>The bundles were created. Open this page in a browser to continue: %1</source>
        <translation>أُنشئت الرزم. افتح هذه الصفحة في متصفح للمتابعة: %1</translation>
    </message>
    <message>
        <source>To test the connections, run: %1</source>
        <translation>لاختبار الاتصالات، شغّل: %1</translation>
    </message>
    <message>
        <source>Correct the user or the password, and repeat this command after: %1</source>
        <translation>صحّح المستخدم أو كلمة المرور، ثم كرّر هذا الأمر بعد: %1</translation>
    </message>
    <message>
        <source>To give the nodes the tested password, repeat this command with it in --secrets or in the environment.</source>
        <translation>لإعطاء العقد كلمة المرور المختبرة، كرّر هذا الأمر مع تمريرها في --secrets أو في البيئة.</translation>
    </message>
    <message>
        <source>To create them, run: %1</source>
        <translation>لإنشائها، شغّل: %1</translation>
    </message>
    <message>
        <source>Each node&apos;s administrator checks the host, as START-HERE.txt describes.</source>
        <translation>يفحص مسؤول كل عقدة المضيف كما يشرح START-HERE.txt.</translation>
    </message>
    <message>
        <source>Will the nodes start?</source>
        <translation>هل ستبدأ العقد؟</translation>
    </message>
    <message>
        <source>Optional: list single messages</source>
        <translation>اختياري: عرض الرسائل المفردة</translation>
    </message>
    <message>
        <source>Without this step, the dashboard counts messages, but does not list them. Replace these lines in the same file, and restart the ESB. In its management console, click Enable Tracing for each proxy service and API whose messages you need. The cluster then stores a record for each mediator that such a message passes, which takes far more space than the counts. The first line stores the content of the message, and the second its properties and HTTP headers. Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises against tracing in production. To delete old messages, set eventStore/keepDays in the plan.</source>
        <translation>من دون هذه الخطوة، تعدّ لوحة المعلومات الرسائل لكنها لا تعرضها. استبدل هذه الأسطر في الملف نفسه، ثم أعد تشغيل ESB. في وحدة تحكم الإدارة الخاصة به، انقر Enable Tracing لكل خدمة وكيلة وكل API تحتاج إلى رسائلها. يخزّن العنقود عندئذٍ سجلًا لكل وسيط تمر به رسالة كهذه، وهذا يشغل مساحة أكبر بكثير من الأعداد. يخزّن السطر الأول محتوى الرسالة، والثاني خصائصها وترويسات HTTP. يستطيع مستخدمو لوحات المعلومات قراءة كليهما، بما في ذلك البيانات الشخصية وكلمات المرور والرموز المميزة. لا تنصح WSO2 بالتتبع في بيئة الإنتاج. لحذف الرسائل القديمة، عيّن eventStore/keepDays في الخطة.</translation>
    </message>
    <message>
        <source>Check the result</source>
        <translation>التحقق من النتيجة</translation>
    </message>
    <message>
        <source>Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as admin. Within a few minutes, the page Overview counts the requests. With tracing, the page of that service or API also lists each message.</source>
        <translation>استدعِ خدمة وكيلة أو API في ESB. ثم افتح لوحة المعلومات هذه وسجّل الدخول باسم admin. خلال دقائق قليلة، تعدّ صفحة Overview الطلبات. ومع التتبع، تعرض صفحة تلك الخدمة أو API كل رسالة أيضًا.</translation>
    </message>
    <message>
        <source>Send some events. Then sign in to the management console as admin, open Data Explorer, and search the table of your stream. It lists the events if the stream is persisted. The portal shows the dashboards that you create or deploy.</source>
        <translation>أرسل بعض الأحداث. ثم سجّل الدخول إلى وحدة تحكم الإدارة باسم admin، وافتح Data Explorer، وابحث في جدول التدفق الخاص بك. يعرض الجدول الأحداث إذا كان التدفق يُخزَّن. تعرض البوابة لوحات المعلومات التي تنشئها أو تنشرها.</translation>
    </message>
    <message>
        <source>Optional: send the log of API Manager</source>
        <translation>اختياري: إرسال سجل API Manager</translation>
    </message>
    <message>
        <source>Without this step, API Manager&apos;s Log Analyzer stays empty. On every API Manager node, replace these lines in repository/conf/log4j.properties, and add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster stores each message of the log, with any personal data in it.</source>
        <translation>من دون هذه الخطوة، يبقى Log Analyzer في API Manager فارغًا. على كل عقدة API Manager، استبدل هذه الأسطر في repository/conf/log4j.properties، وأضف DAS_AGENT إلى القائمة في log4j.rootLogger. ثم أعد تشغيل API Manager. يخزّن العنقود كل رسالة في السجل، بما فيها من بيانات شخصية.</translation>
    </message>
    <message>
        <source>Call an API through the gateway, and wait ten minutes for the cluster to summarize the calls. Then sign in to API Manager&apos;s Publisher, and open API Usage in the menu Analytics, which is called Statistics in version 2.0. It should count your calls. Sample data means that analytics is still off. The statistics by location also need IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>استدعِ API عبر البوابة، وانتظر عشر دقائق حتى يلخّص العنقود الاستدعاءات. ثم سجّل الدخول إلى Publisher في API Manager، وافتح API Usage في قائمة Analytics، واسمها Statistics في الإصدار 2.0. ينبغي أن تُعدّ استدعاءاتك هناك. ظهور بيانات نموذجية يعني أن التحليلات ما زالت معطّلة. تحتاج الإحصاءات حسب الموقع أيضًا إلى نطاقات عناوين IP في مصدر البيانات GEO_LOCATION_DATA، ولا يحمّلها DAS Setup.</translation>
    </message>
    <message>
        <source>Sign in to an application through Identity Server, and wait ten minutes for the cluster to summarize the events. Then open this dashboard, and sign in as admin. The pages Login Attempts and Login Sessions should count that sign-in. The map of countries also needs IP address ranges in the datasource GEO_LOCATION_DATA, which DAS Setup does not load.</source>
        <translation>سجّل الدخول إلى تطبيق عبر Identity Server، وانتظر عشر دقائق حتى يلخّص العنقود الأحداث. ثم افتح لوحة المعلومات هذه وسجّل الدخول باسم admin. ينبغي أن تعدّ صفحتا Login Attempts و Login Sessions تسجيل الدخول هذا. تحتاج خريطة البلدان أيضًا إلى نطاقات عناوين IP في مصدر البيانات GEO_LOCATION_DATA، ولا يحمّلها DAS Setup.</translation>
    </message>
    <message>
        <source>No jar is missing.</source>
        <translation>لا ينقص أي ملف jar.</translation>
    </message>
    <message>
        <source>The connection test passed.</source>
        <translation>نجح اختبار الاتصال.</translation>
    </message>
    <message>
        <source>The connection test passed with warnings.</source>
        <translation>نجح اختبار الاتصال مع تحذيرات.</translation>
    </message>
    <message>
        <source>The password is right, but the databases were not checked.</source>
        <translation>كلمة المرور صحيحة، لكن قواعد البيانات لم تُفحص.</translation>
    </message>
    <message>
        <source>The nodes keep another password than the one that was tested.</source>
        <translation>تحتفظ العقد بكلمة مرور غير التي اختُبرت.</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>فشل اختبار الاتصال.</translation>
    </message>
    <message>
        <source>The server refused the sign-in with this user and password.</source>
        <translation>رفض الخادم تسجيل الدخول بهذا المستخدم وكلمة المرور هذه.</translation>
    </message>
    <message>
        <source>These databases are missing, or have no tables: %1.</source>
        <translation>قواعد البيانات هذه مفقودة أو بلا جداول: %1.</translation>
    </message>
    <message>
        <source>The nodes will lack %1.</source>
        <translation>سينقص العقد: %1.</translation>
    </message>
    <message>
        <source>Java, disk space, names and ports were not checked.</source>
        <translation>لم تُفحص Java ومساحة القرص والأسماء والمنافذ.</translation>
    </message>
    <message>
        <source>The connection was not tested.</source>
        <translation>لم يُختبر الاتصال.</translation>
    </message>
    <message>
        <source>The connection and its password were not tested.</source>
        <translation>لم يُختبر الاتصال ولا كلمة مروره.</translation>
    </message>
    <message>
        <source>Database server %1</source>
        <translation>خادم قاعدة البيانات %1</translation>
    </message>
    <message>
        <source>Jars</source>
        <translation>ملفات jar</translation>
    </message>
    <message>
        <source>Time of the test: %1.</source>
        <translation>وقت الاختبار: %1.</translation>
    </message>
    <message>
        <source>%1 has no Secure Vault</source>
        <translation>لا يوجد Secure Vault في %1</translation>
    </message>
    <message>
        <source>Secure Vault needs the node&apos;s current key, with its alias and password. To replace them, first enter all passwords here as plain text in square brackets, with the new keystore password. Then deploy, and run ciphertool.sh again</source>
        <translation>يحتاج Secure Vault إلى مفتاح العقدة الحالي مع اسمه المستعار وكلمة مروره. لاستبدالها، أدخل أولًا كل كلمات المرور هنا نصًا عاديًا بين قوسين مربعين، مع كلمة مرور مخزن المفاتيح الجديدة. ثم انشر، وشغّل ciphertool.sh من جديد</translation>
    </message>
    <message>
        <source>%1 has these passwords in Secure Vault, where DAS Setup cannot change or compare them: %2. Change them, and any new user, on the node, and run ciphertool.sh. Then deploy without passing these passwords</source>
        <translation>لدى %1 كلمات المرور هذه في Secure Vault، حيث لا يستطيع DAS Setup تغييرها أو مقارنتها: %2. غيّرها على العقدة مع أي مستخدم جديد، وشغّل ciphertool.sh. ثم انشر من دون تمرير كلمات المرور هذه</translation>
    </message>
    <message>
        <source>It keeps its Secure Vault, which the plan does not mention. Import the cluster again, or set cluster/secureVault</source>
        <translation>تحتفظ العقدة بميزة Secure Vault التي لا تذكرها الخطة. استورد العنقود من جديد، أو عيّن cluster/secureVault</translation>
    </message>
    <message>
        <source>The passwords in Secure Vault are not changed. If a datasource now needs another one, change it with ciphertool.sh</source>
        <translation>لا تتغير كلمات المرور في Secure Vault. إذا احتاج مصدر بيانات الآن إلى كلمة مرور أخرى، فغيّرها باستخدام ciphertool.sh</translation>
    </message>
    <message>
        <source>%1 leaves the plan, but has a password in Secure Vault. First remove its alias here, in cipher-tool.properties and in cipher-text.properties</source>
        <translation>سيخرج %1 من الخطة، لكن له كلمة مرور في Secure Vault. أزل أولًا اسمها المستعار من هنا ومن cipher-tool.properties ومن cipher-text.properties</translation>
    </message>
    <message>
        <source>%1 was deleted; it contained only the product pack</source>
        <translation>حُذف %1؛ لم يكن يحتوي إلا على حزمة المنتج</translation>
    </message>
    <message>
        <source>the product pack was deleted from %1</source>
        <translation>حُذفت حزمة المنتج من %1</translation>
    </message>
    <message>
        <source>The folders that this deployment created are deleted, or renamed if they contain more than the product pack.</source>
        <translation>تُحذف المجلدات التي أنشأتها عملية النشر هذه، أو تُعاد تسميتها إذا احتوت على أكثر من حزمة المنتج.</translation>
    </message>
    <message>
        <source>%1 has backups from before Secure Vault</source>
        <translation>لدى %1 نسخ احتياطية سابقة لتفعيل Secure Vault</translation>
    </message>
    <message>
        <source>has changed while it was copied; deploy again</source>
        <translation>تغيّر أثناء نسخه؛ أعد النشر</translation>
    </message>
    <message>
        <source>Choose an installation folder outside the product pack. %1 would change the pack while it is copied</source>
        <translation>اختر مجلد تثبيت خارج حزمة المنتج. سيغيّر %1 الحزمة أثناء نسخها</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. A server has run in %1, so its copies would share its node ID and its data</source>
        <translation>اختر ملف zip من WSO2 أو مجلدًا فُك ضغطه حديثًا. سبق تشغيل خادم في %1، لذا ستتشارك نسخه معرّف العقدة الخاص به وبياناته</translation>
    </message>
    <message>
        <source>Choose the zip from WSO2, or a newly unpacked folder. %1 was deployed as a node, so its copies would get that node&apos;s settings</source>
        <translation>اختر ملف zip من WSO2 أو مجلدًا فُك ضغطه حديثًا. نُشر %1 كعقدة، لذا ستأخذ نسخه إعدادات تلك العقدة</translation>
    </message>
    <message>
        <source>Secure Vault</source>
        <translation>Secure Vault</translation>
    </message>
    <message>
        <source>Remove Secure Vault from the plan</source>
        <translation>أزل Secure Vault من الخطة</translation>
    </message>
    <message>
        <source>Run `das-setup databases --create --tables`</source>
        <translation>شغّل `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Set eventStore/innoDb to true in the plan</source>
        <translation>اضبط eventStore/innoDb على true في الخطة</translation>
    </message>
    <message>
        <source>`das-setup databases` prints that SQL</source>
        <translation>يطبع `das-setup databases` عبارات SQL هذه</translation>
    </message>
    <message>
        <source>Firewall administrator</source>
        <translation>مسؤول جدار الحماية</translation>
    </message>
    <message>
        <source>Opens the ports of the nodes and the services.</source>
        <translation>يفتح منافذ العقد والخدمات.</translation>
    </message>
    <message>
        <source>Database administrator</source>
        <translation>مسؤول قواعد البيانات</translation>
    </message>
    <message>
        <source>Creates the databases and their tables.</source>
        <translation>ينشئ قواعد البيانات وجداولها.</translation>
    </message>
    <message>
        <source>Starts HBase.</source>
        <translation>يشغّل HBase.</translation>
    </message>
    <message>
        <source>Creates the index folder in HDFS.</source>
        <translation>ينشئ مجلد الفهرس في HDFS.</translation>
    </message>
    <message>
        <source>Hadoop administrator</source>
        <translation>مسؤول Hadoop</translation>
    </message>
    <message>
        <source>Subversion administrator</source>
        <translation>مسؤول Subversion</translation>
    </message>
    <message>
        <source>Provides an empty folder in a repository.</source>
        <translation>يوفّر مجلدًا فارغًا في مستودع.</translation>
    </message>
    <message>
        <source>Administrator of %1</source>
        <translation>مسؤول %1</translation>
    </message>
    <message>
        <source>Owners of the publishers</source>
        <translation>مالكو الناشرين</translation>
    </message>
    <message>
        <source>Enter the receiver URL.</source>
        <translation>يُدخلون عنوان URL للمستقبِل.</translation>
    </message>
    <message>
        <source>Trust the certificate, and enter the receiver URL.</source>
        <translation>يثقون بالشهادة، ويُدخلون عنوان URL للمستقبِل.</translation>
    </message>
    <message>
        <source>%1: a deployment would write &quot;%2&quot;</source>
        <translation>%1: ستكتب عملية النشر القيمة &quot;%2&quot;</translation>
    </message>
    <message>
        <source>%1: a deployment would change &quot;%2&quot; to &quot;%3&quot;</source>
        <translation>%1: ستغيّر عملية النشر القيمة &quot;%2&quot; إلى &quot;%3&quot;</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>توليد كلمة مرور</translation>
    </message>
    <message>
        <source>Enter their IP addresses under Host names</source>
        <translation>أدخل عناوين IP الخاصة بها ضمن أسماء المضيفات</translation>
    </message>
    <message>
        <source>If it is a nameservice, enter its NameNodes for failover</source>
        <translation>إن كان nameservice فأدخل خوادم NameNode لتجاوز الفشل</translation>
    </message>
    <message>
        <source>Enter both NameNodes for failover, and make one of them active</source>
        <translation>أدخل خادمي NameNode لتجاوز الفشل وفعّل أحدهما</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, and then: GRANT ALL PRIVILEGES ON %1 TO %2</source>
        <translation>اطلب من أحد المسؤولين تنفيذ عبارات SQL التي تنشئ قواعد البيانات، ثم: GRANT ALL PRIVILEGES ON %1 TO %2</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1 after SET SESSION sql_mode=&apos;&apos;</source>
        <translation>لا يزال بإمكان DAS Setup إنشاء الجداول. يدويًا، شغّل %1 بعد SET SESSION sql_mode=&apos;&apos;</translation>
    </message>
    <message>
        <source>DAS Setup can still create the tables. By hand, run %1</source>
        <translation>لا يزال بإمكان DAS Setup إنشاء الجداول. يدويًا، شغّل %1</translation>
    </message>
    <message>
        <source>The databases are missing. DAS Setup creates them with the correct character set</source>
        <translation>قواعد البيانات مفقودة. ينشئها DAS Setup بمجموعة الأحرف الصحيحة</translation>
    </message>
    <message>
        <source>Let the stores use InnoDB</source>
        <translation>اجعل المخازن تستخدم InnoDB</translation>
    </message>
    <message>
        <source>Let DAS Setup create the tables, which adds invisible keys</source>
        <translation>دع DAS Setup ينشئ الجداول، فيضيف مفاتيح غير مرئية</translation>
    </message>
    <message>
        <source>Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 CREATEDB</source>
        <translation>اطلب من أحد المسؤولين تنفيذ عبارات SQL التي تنشئ قواعد البيانات، أو ALTER ROLE %1 CREATEDB</translation>
    </message>
    <message>
        <source>Check the spelling, or enter its IP address under Host names</source>
        <translation>تحقق من الإملاء، أو أدخل عنوان IP الخاص به ضمن أسماء المضيفات</translation>
    </message>
    <message>
        <source>Start its SSH server, or set the SSH port in the plan or in your SSH configuration</source>
        <translation>شغّل خادم SSH عليه، أو عيّن منفذ SSH في الخطة أو في تكوين SSH لديك</translation>
    </message>
    <message>
        <source>Enter the SSH user, which is empty. If %1 is the right user: %2</source>
        <translation>أدخل مستخدم SSH، فهو فارغ. إذا كان %1 هو المستخدم الصحيح: %2</translation>
    </message>
    <message>
        <source>The user can sign in and create the databases</source>
        <translation>يمكن للمستخدم تسجيل الدخول وإنشاء قواعد البيانات</translation>
    </message>
    <message>
        <source>The server allows %1 connections, but %2 are needed</source>
        <translation>عدد الاتصالات التي يسمح بها الخادم %1، لكن المطلوب %2</translation>
    </message>
    <message>
        <source>Set max_connections to %1 on %2.</source>
        <translation>اضبط max_connections على %1 في %2.</translation>
    </message>
    <message>
        <source>%1: test passed</source>
        <translation>%1: نجح الاختبار</translation>
    </message>
    <message>
        <source>%1: testing</source>
        <translation>%1: جارٍ الاختبار</translation>
    </message>
    <message>
        <source>%1: not tested</source>
        <translation>%1: لم يُختبر</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>موجودة</translation>
    </message>
    <message numerus="yes">
        <source>Exists, with %n tables</source>
        <translation>
            <numerusform>موجودة، بلا جداول</numerusform>
            <numerusform>موجودة، وفيها جدول واحد</numerusform>
            <numerusform>موجودة، وفيها جدولان</numerusform>
            <numerusform>موجودة، وفيها %n جداول</numerusform>
            <numerusform>موجودة، وفيها %n جدولًا</numerusform>
            <numerusform>موجودة، وفيها %n جدول</numerusform>
        </translation>
    </message>
    <message>
        <source>Being created</source>
        <translation>جارٍ الإنشاء</translation>
    </message>
    <message>
        <source>Does not exist yet</source>
        <translation>غير موجودة بعد</translation>
    </message>
    <message>
        <source>All exist</source>
        <translation>كلها موجودة</translation>
    </message>
    <message numerus="yes">
        <source>The deployment prepares %n databases</source>
        <translation>
            <numerusform>يجهّز النشر %n قاعدة بيانات</numerusform>
            <numerusform>يجهّز النشر قاعدة بيانات واحدة</numerusform>
            <numerusform>يجهّز النشر قاعدتي بيانات</numerusform>
            <numerusform>يجهّز النشر %n قواعد بيانات</numerusform>
            <numerusform>يجهّز النشر %n قاعدة بيانات</numerusform>
            <numerusform>يجهّز النشر %n قاعدة بيانات</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n databases are not ready</source>
        <translation>
            <numerusform>%n قاعدة بيانات غير جاهزة</numerusform>
            <numerusform>قاعدة بيانات واحدة غير جاهزة</numerusform>
            <numerusform>قاعدتا بيانات غير جاهزتين</numerusform>
            <numerusform>%n قواعد بيانات غير جاهزة</numerusform>
            <numerusform>%n قاعدة بيانات غير جاهزة</numerusform>
            <numerusform>%n قاعدة بيانات غير جاهزة</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start without them and their tables.</source>
        <translation>لا تبدأ الخوادم من دونها ومن دون جداولها.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>انتقال إلى %1</translation>
    </message>
    <message>
        <source>%1 accepts the password</source>
        <translation>يقبل %1 كلمة المرور</translation>
    </message>
    <message>
        <source>All databases exist.</source>
        <translation>كل قواعد البيانات موجودة.</translation>
    </message>
    <message>
        <source>The test of %1 failed</source>
        <translation>فشل اختبار %1</translation>
    </message>
    <message>
        <source>%1 was not tested</source>
        <translation>لم يُختبر %1</translation>
    </message>
    <message>
        <source>Testing %1...</source>
        <translation>جارٍ اختبار %1...</translation>
    </message>
    <message>
        <source>Host check</source>
        <translation>فحص المضيف</translation>
    </message>
    <message>
        <source>Shows whether the host is ready for a deployment over SSH.</source>
        <translation>يبيّن هل المضيف جاهز للنشر عبر SSH.</translation>
    </message>
    <message>
        <source>Java is not suitable</source>
        <translation>Java غير مناسب</translation>
    </message>
    <message>
        <source>Folder is not writable</source>
        <translation>المجلد غير قابل للكتابة</translation>
    </message>
    <message>
        <source>Server would run as root</source>
        <translation>سيعمل الخادم بصفة root</translation>
    </message>
    <message>
        <source>A name does not resolve</source>
        <translation>تعذّر تحليل اسم</translation>
    </message>
    <message>
        <source>A suitable JDK is in %1.</source>
        <translation>يوجد JDK مناسب في %1.</translation>
    </message>
    <message>
        <source>Install a suitable JDK, and enter its folder.</source>
        <translation>ثبّت JDK مناسبًا، وأدخل مجلده.</translation>
    </message>
    <message>
        <source>User does not exist</source>
        <translation>المستخدم غير موجود</translation>
    </message>
    <message>
        <source>Folder has another owner</source>
        <translation>للمجلد مالك آخر</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers. Otherwise %1 will belong to root.</source>
        <translation>أدخل المستخدم الذي يشغّل الخوادم. وإلا فسيكون %1 ملكًا للمستخدم root.</translation>
    </message>
    <message>
        <source>Limit of open files is low</source>
        <translation>حد الملفات المفتوحة منخفض</translation>
    </message>
    <message>
        <source>Disk space is low</source>
        <translation>مساحة القرص منخفضة</translation>
    </message>
    <message>
        <source>Memory is low</source>
        <translation>الذاكرة منخفضة</translation>
    </message>
    <message>
        <source>Clock is not synchronized</source>
        <translation>الساعة غير متزامنة</translation>
    </message>
    <message>
        <source>Address does not match</source>
        <translation>العنوان غير مطابق</translation>
    </message>
    <message>
        <source>Enter an address of the host itself. It does not have %1.</source>
        <translation>أدخل عنوانًا للمضيف نفسه. ليس لديه العنوان %1.</translation>
    </message>
    <message>
        <source>A connection fails</source>
        <translation>يفشل أحد الاتصالات</translation>
    </message>
    <message>
        <source>Hosts file is not writable</source>
        <translation>ملف hosts غير قابل للكتابة</translation>
    </message>
    <message>
        <source>Make %1 writable, so that the deployment can add the names of the cluster.</source>
        <translation>اجعل %1 قابلًا للكتابة، لتتمكن عملية النشر من إضافة أسماء العنقود.</translation>
    </message>
    <message>
        <source>Service is disabled</source>
        <translation>الخدمة معطّلة</translation>
    </message>
    <message>
        <source>The deployment enables %1.</source>
        <translation>تفعّل عملية النشر %1.</translation>
    </message>
    <message>
        <source>Event ports will stay open</source>
        <translation>ستبقى منافذ الأحداث مفتوحة</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts.</source>
        <translation>لن يغلق %1 بعد الآن منافذ الأحداث أثناء بدء الخادم.</translation>
    </message>
    <message>
        <source>Server would end at logout</source>
        <translation>سيتوقف الخادم عند الخروج</translation>
    </message>
    <message>
        <source>Enter the user who runs the servers, or add %1 to KillExcludeUsers in logind.conf.</source>
        <translation>أدخل المستخدم الذي يشغّل الخوادم، أو أضف %1 إلى KillExcludeUsers في logind.conf.</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>غير جاهز</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>يحتاج إلى انتباه</translation>
    </message>
    <message>
        <source>Host key is unknown</source>
        <translation>مفتاح المضيف غير معروف</translation>
    </message>
    <message>
        <source>Cannot sign in</source>
        <translation>تعذّر تسجيل الدخول</translation>
    </message>
    <message>
        <source>Use this jump host</source>
        <translation>استخدام مضيف القفز هذا</translation>
    </message>
    <message>
        <source>Use this SSH user</source>
        <translation>استخدام مستخدم SSH هذا</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair</source>
        <translation>امنح العنقود زوج مفاتيح خاصًا به</translation>
    </message>
    <message>
        <source>Nothing is left to do. The test found all of them.</source>
        <translation>لم يبق شيء. وجدها الاختبار كلها.</translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>الانتقال إلى الحقل</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss</source>
        <translation>يعيد فهرسة الأحداث التي قد يغفلها البحث</translation>
    </message>
    <message>
        <source>Use it when the status warns of a gap in the search index. It needs the administrator&apos;s password, and all indexers must be running. It waits up to three minutes until searches find the events, and fails otherwise.</source>
        <translation>استخدمه عندما تحذّر الحالة من فجوة في فهرس البحث. يحتاج إلى كلمة مرور المسؤول، ويجب أن تعمل كل المفهرسات. ينتظر حتى ثلاث دقائق إلى أن يجد البحث الأحداث، وإلا فإنه يفشل.</translation>
    </message>
    <message>
        <source>Lists the tables, and prints all issues and hints in full</source>
        <translation>يسرد الجداول ويطبع كل المشكلات والتلميحات كاملة</translation>
    </message>
    <message>
        <source>It asks each node over SSH, or directly if all installation folders are on this computer and no SSH user is given. The databases and the other services are asked from the nodes, without a password. If this computer has the administrator&apos;s password, it also shows how recent the events and summaries are. Exit code 1: a node or a service is down, there is an error, or the test event has not passed. With --logs, only an error in the logs counts.</source>
        <translation>يسأل كل عقدة عبر SSH، أو مباشرة إذا كانت كل مجلدات التثبيت على هذا الحاسوب ولم يُحدَّد مستخدم SSH. تُسأل قواعد البيانات والخدمات الأخرى من العقد دون كلمة مرور. وإذا كانت كلمة مرور المسؤول لدى هذا الحاسوب، يعرض أيضًا مدى حداثة الأحداث والملخصات. رمز الخروج 1: عقدة أو خدمة متوقفة، أو يوجد خطأ، أو لم ينجح حدث الاختبار. مع --logs لا يُحتسب إلا خطأ في السجلات.</translation>
    </message>
    <message>
        <source>Waiting for the servers</source>
        <translation>في انتظار الخوادم</translation>
    </message>
    <message numerus="yes">
        <source>- %n further consequences</source>
        <translation>
            <numerusform>- نتائج أخرى: %n</numerusform>
            <numerusform>- نتائج أخرى: %n</numerusform>
            <numerusform>- نتائج أخرى: %n</numerusform>
            <numerusform>- نتائج أخرى: %n</numerusform>
            <numerusform>- نتائج أخرى: %n</numerusform>
            <numerusform>- نتائج أخرى: %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Still working (%1 s): %2</source>
        <translation>ما زال العمل جاريًا (%1 ث): %2</translation>
    </message>
    <message>
        <source>Check the administrator&apos;s password (%1)</source>
        <translation>تحقق من كلمة مرور المسؤول (%1)</translation>
    </message>
    <message>
        <source>This computer does not have the administrator&apos;s password</source>
        <translation>ليست لدى هذا الحاسوب كلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>No running server listens on its HTTPS port</source>
        <translation>لا يستمع أي خادم عامل على منفذ HTTPS الخاص به</translation>
    </message>
    <message>
        <source>The administrator&apos;s password was refused. It is tried again when it changes, or with a test event</source>
        <translation>رُفضت كلمة مرور المسؤول. ستُجرَّب مجددًا عند تغييرها أو مع حدث اختبار</translation>
    </message>
    <message>
        <source>This node needs %1 MB free</source>
        <translation>تحتاج هذه العقدة إلى %1 ميغابايت خالية</translation>
    </message>
    <message>
        <source>Add space, and add an indexer if this queue keeps growing. Do not delete it: it holds the events that are still to be indexed</source>
        <translation>أضف مساحة، وأضف مفهرسًا إذا استمر هذا الطابور في النمو. لا تحذفه: فهو يحوي الأحداث التي لم تُفهرس بعد</translation>
    </message>
    <message>
        <source>Add space, or delete the old files in that folder</source>
        <translation>أضف مساحة أو احذف الملفات القديمة في ذلك المجلد</translation>
    </message>
    <message>
        <source>Add space, or delete files that do not belong to the server</source>
        <translation>أضف مساحة أو احذف ملفات لا تخص الخادم</translation>
    </message>
    <message>
        <source>The server&apos;s largest data folder is %1, with %2 MB</source>
        <translation>أكبر مجلد بيانات للخادم هو %1 بحجم %2 ميغابايت</translation>
    </message>
    <message>
        <source>The server writes to a log that was deleted</source>
        <translation>يكتب الخادم في سجل محذوف</translation>
    </message>
    <message>
        <source>Restart the server, which then creates a new log</source>
        <translation>أعد تشغيل الخادم لينشئ سجلًا جديدًا</translation>
    </message>
    <message>
        <source>Java has crashed %1</source>
        <translation>انهارت Java %1</translation>
    </message>
    <message>
        <source>Its report is %1</source>
        <translation>تقريرها هو %1</translation>
    </message>
    <message>
        <source>Read the beginning of that report, and update Java 8 if it crashes again</source>
        <translation>اقرأ بداية ذلك التقرير، وحدّث Java 8 إذا انهارت مجددًا</translation>
    </message>
    <message>
        <source>Searches can miss the events %1</source>
        <translation>قد يغفل البحث الأحداث %1</translation>
    </message>
    <message>
        <source>This happened while the server stopped. %1</source>
        <translation>حدث هذا أثناء توقف الخادم. %1</translation>
    </message>
    <message>
        <source>This happened during the start. %1</source>
        <translation>حدث هذا أثناء البدء. %1</translation>
    </message>
    <message>
        <source>The loss has ended. %1</source>
        <translation>انتهى الفقدان. %1</translation>
    </message>
    <message>
        <source>The loss has ended. If it returns: %1</source>
        <translation>انتهى الفقدان. إذا عاد: %1</translation>
    </message>
    <message>
        <source>If you need the events of that time, send only those again that the event store lacks</source>
        <translation>إذا احتجت إلى أحداث ذلك الوقت، فأعد إرسال ما ينقص مخزن الأحداث منها فقط</translation>
    </message>
    <message>
        <source>Restart the server if its log was deleted. Otherwise check where log4j.properties sends the log</source>
        <translation>أعد تشغيل الخادم إذا حُذف سجله. وإلا فتحقق إلى أين يرسل log4j.properties السجل</translation>
    </message>
    <message>
        <source>The log ends before the start is complete</source>
        <translation>ينتهي السجل قبل اكتمال البدء</translation>
    </message>
    <message>
        <source>Check whether the server still runs. If not, it was killed, for example for lack of memory</source>
        <translation>تحقق مما إذا كان الخادم ما زال يعمل. وإلا فقد أُنهي قسرًا، بسبب نقص الذاكرة مثلًا</translation>
    </message>
    <message>
        <source>Check that the server has deployed analytics.war</source>
        <translation>تحقق من أن الخادم نشر analytics.war</translation>
    </message>
    <message>
        <source>Open port %1 for this computer in the firewall, or use a computer in the network of the nodes. This connection does not use the SSH jump host</source>
        <translation>افتح المنفذ %1 لهذا الحاسوب في جدار الحماية، أو استخدم حاسوبًا في شبكة العقد. لا يستخدم هذا الاتصال مضيف القفز لـ SSH</translation>
    </message>
    <message>
        <source>The newest event is less than a minute old</source>
        <translation>عمر أحدث حدث أقل من دقيقة</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 10 minutes old</source>
        <translation>عمر أحدث حدث بين 1 و10 دقائق</translation>
    </message>
    <message>
        <source>The newest event is between 10 and 60 minutes old</source>
        <translation>عمر أحدث حدث بين 10 و60 دقيقة</translation>
    </message>
    <message>
        <source>The newest event is between 1 and 24 hours old</source>
        <translation>عمر أحدث حدث بين 1 و24 ساعة</translation>
    </message>
    <message>
        <source>The newest summary is less than a minute old</source>
        <translation>عمر أحدث ملخص أقل من دقيقة</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 10 minutes old</source>
        <translation>عمر أحدث ملخص بين 1 و10 دقائق</translation>
    </message>
    <message>
        <source>The newest summary is between 10 and 60 minutes old</source>
        <translation>عمر أحدث ملخص بين 10 و60 دقيقة</translation>
    </message>
    <message>
        <source>The newest summary is between 1 and 24 hours old</source>
        <translation>عمر أحدث ملخص بين 1 و24 ساعة</translation>
    </message>
    <message>
        <source>The age of the events was not measured</source>
        <translation>لم يُقَس عمر الأحداث</translation>
    </message>
    <message>
        <source>The age of the summaries was not measured</source>
        <translation>لم يُقَس عمر الملخصات</translation>
    </message>
    <message>
        <source>Not measured: %1</source>
        <translation>لم يُقَس: %1</translation>
    </message>
    <message>
        <source>Tables with a record of the last hour: %1 of %2</source>
        <translation>الجداول التي فيها سجل من الساعة الأخيرة: %1 من %2</translation>
    </message>
    <message numerus="yes">
        <source>There was no time for %n further tables</source>
        <translation>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
            <numerusform>جداول أخرى لم يتسع لها الوقت: %n</numerusform>
        </translation>
    </message>
    <message>
        <source>The event ports are open</source>
        <translation>منافذ الأحداث مفتوحة</translation>
    </message>
    <message>
        <source>The event store responds</source>
        <translation>مخزن الأحداث يستجيب</translation>
    </message>
    <message>
        <source>An indexer runs. No search was tried</source>
        <translation>يعمل أحد المفهرسات. لم يُجرَّب أي بحث</translation>
    </message>
    <message>
        <source>Spark has a leader</source>
        <translation>لدى Spark قائد</translation>
    </message>
    <message>
        <source>The portal is deployed. No page was opened</source>
        <translation>البوابة منشورة. لم تُفتح أي صفحة</translation>
    </message>
    <message>
        <source>Events are arriving</source>
        <translation>الأحداث تصل</translation>
    </message>
    <message>
        <source>Test event: %1</source>
        <translation>حدث الاختبار: %1</translation>
    </message>
    <message>
        <source>The last error in its log, which may be unrelated: %1</source>
        <translation>آخر خطأ في سجله، وقد لا تكون له صلة: %1</translation>
    </message>
    <message>
        <source>The gap in the search index is still open</source>
        <translation>الفجوة في فهرس البحث ما زالت قائمة</translation>
    </message>
    <message>
        <source>No gap in the search index is known</source>
        <translation>لا توجد فجوة معروفة في فهرس البحث</translation>
    </message>
    <message>
        <source>The indexer %1 is not known to be running</source>
        <translation>لا يُعرف أن المفهرس %1 يعمل</translation>
    </message>
    <message>
        <source>Indexing the events again</source>
        <translation>جارٍ إعادة فهرسة الأحداث</translation>
    </message>
    <message>
        <source>The servers were asked to index them again, but searches had not found all of them when the wait ended</source>
        <translation>طُلب من الخوادم إعادة فهرستها، لكن البحث لم يجدها كلها عند انتهاء الانتظار</translation>
    </message>
    <message>
        <source>The events %1 were indexed again, and searches find all of them.</source>
        <translation>أُعيدت فهرسة الأحداث %1، والبحث يجدها كلها.</translation>
    </message>
    <message>
        <source>The servers are indexing the events %1 again. The result was not checked, because HBase cannot count them.</source>
        <translation>تعيد الخوادم فهرسة الأحداث %1. لم تُفحص النتيجة لأن HBase لا يستطيع عدّها.</translation>
    </message>
    <message>
        <source>Searches can miss the events %1. %2.</source>
        <translation>قد يغفل البحث الأحداث %1. %2.</translation>
    </message>
    <message>
        <source>At the end, the events that searches could miss are indexed again.</source>
        <translation>في النهاية تُعاد فهرسة الأحداث التي قد يغفلها البحث.</translation>
    </message>
    <message>
        <source>Without the administrator&apos;s password, the events of a restart cannot be indexed again. The nodes record that period.</source>
        <translation>دون كلمة مرور المسؤول لا يمكن إعادة فهرسة أحداث إعادة التشغيل. تسجّل العقد تلك الفترة.</translation>
    </message>
    <message>
        <source>%1 cannot index stored events again</source>
        <translation>لا يستطيع %1 إعادة فهرسة الأحداث المخزنة</translation>
    </message>
    <message>
        <source>Searches can miss events that arrive meanwhile, and this version cannot index them again.</source>
        <translation>قد يغفل البحث الأحداث التي تصل في تلك الأثناء، ولا يستطيع هذا الإصدار إعادة فهرستها.</translation>
    </message>
    <message>
        <source>A running Spark script can fail.</source>
        <translation>قد يفشل برنامج Spark نصي قيد التشغيل.</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start master</source>
        <translation>إذا كان يعمل فتحقق من حمله وسجله. وإلا فشغّله: bin/hbase-daemon.sh start master</translation>
    </message>
    <message>
        <source>If it runs, check its load and its log. Otherwise start it: bin/hbase-daemon.sh start regionserver</source>
        <translation>إذا كان يعمل فتحقق من حمله وسجله. وإلا فشغّله: bin/hbase-daemon.sh start regionserver</translation>
    </message>
    <message>
        <source>It no longer reports to the NameNode</source>
        <translation>لم يعد يرسل تقاريره إلى NameNode</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>منذ %1</translation>
    </message>
    <message>
        <source>around %1</source>
        <translation>نحو %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>من %1 إلى %2</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>الجداول</translation>
    </message>
    <message>
        <source>A datasource could not be loaded</source>
        <translation>تعذّر تحميل مصدر بيانات</translation>
    </message>
    <message>
        <source>An event receiver has logged an error</source>
        <translation>سجّل أحد مستقبلات الأحداث خطأ</translation>
    </message>
    <message>
        <source>Another running server holds the index, so new events are not indexed</source>
        <translation>يحتجز خادم عامل آخر الفهرس، لذا لا تُفهرس الأحداث الجديدة</translation>
    </message>
    <message>
        <source>Check that the event store runs, and read the cause below this line</source>
        <translation>تحقق من أن مخزن الأحداث يعمل، واقرأ السبب أسفل هذا السطر</translation>
    </message>
    <message>
        <source>Correct the cause that the log names, and deploy the execution plan again</source>
        <translation>صحّح السبب الذي يذكره السجل، وانشر خطة التنفيذ مجددًا</translation>
    </message>
    <message>
        <source>Deploy the stream that this line names</source>
        <translation>انشر التدفق الذي يذكره هذا السطر</translation>
    </message>
    <message>
        <source>Events are lost: they are accepted, but not stored</source>
        <translation>تُفقد الأحداث: تُقبل لكنها لا تُخزَّن</translation>
    </message>
    <message>
        <source>Events are stored, but not indexed, so searches miss them</source>
        <translation>تُخزَّن الأحداث لكنها لا تُفهرس، لذا يغفلها البحث</translation>
    </message>
    <message>
        <source>Events were lost: they were accepted, but not stored</source>
        <translation>فُقدت أحداث: قُبلت لكنها لم تُخزَّن</translation>
    </message>
    <message>
        <source>Events were stored, but not indexed, so searches miss them</source>
        <translation>خُزّنت أحداث لكنها لم تُفهرس، لذا يغفلها البحث</translation>
    </message>
    <message>
        <source>Restart this server. If the error returns, correct the reason at the end of this line</source>
        <translation>أعد تشغيل هذا الخادم. إذا عاد الخطأ فصحّح السبب المذكور في نهاية هذا السطر</translation>
    </message>
    <message>
        <source>Spark failed to start, and the server does not try again</source>
        <translation>فشل بدء Spark، ولن يحاول الخادم مجددًا</translation>
    </message>
    <message>
        <source>Spark has logged an error</source>
        <translation>سجّل Spark خطأ</translation>
    </message>
    <message>
        <source>Spark has stopped, for example because too many of its executors have failed</source>
        <translation>توقف Spark، مثلًا لأن عددًا كبيرًا من منفّذاته فشل</translation>
    </message>
    <message>
        <source>Stop the other server that uses this folder, then restart this one. Do not delete the lock</source>
        <translation>أوقف الخادم الآخر الذي يستخدم هذا المجلد، ثم أعد تشغيل هذا الخادم. لا تحذف القفل</translation>
    </message>
    <message>
        <source>The REST API has refused a request</source>
        <translation>رفضت واجهة REST طلبًا</translation>
    </message>
    <message>
        <source>The deployment synchronizer has failed</source>
        <translation>فشل مزامن النشر</translation>
    </message>
    <message>
        <source>The event processor has logged an error</source>
        <translation>سجّل معالج الأحداث خطأ</translation>
    </message>
    <message>
        <source>The event store has logged an error</source>
        <translation>سجّل مخزن الأحداث خطأ</translation>
    </message>
    <message>
        <source>The execution plan %1 could not be deployed, so its results are not written</source>
        <translation>تعذّر نشر خطة التنفيذ %1، لذا لا تُكتب نتائجها</translation>
    </message>
    <message>
        <source>The execution plan %1 waits for a stream, so its results are not written</source>
        <translation>تنتظر خطة التنفيذ %1 تدفقًا، لذا لا تُكتب نتائجها</translation>
    </message>
    <message>
        <source>The indexer has logged an error</source>
        <translation>سجّل المفهرس خطأ</translation>
    </message>
    <message>
        <source>The portal has logged an error</source>
        <translation>سجّلت البوابة خطأ</translation>
    </message>
    <message>
        <source>The registry has logged an error</source>
        <translation>دوّن سجل WSO2 خطأ</translation>
    </message>
    <message>
        <source>There is no event from the last 24 hours</source>
        <translation>لا يوجد حدث من آخر 24 ساعة</translation>
    </message>
    <message>
        <source>There is no summary from the last 24 hours</source>
        <translation>لا يوجد ملخص من آخر 24 ساعة</translation>
    </message>
    <message>
        <source>No table of events exists yet</source>
        <translation>لا يوجد جدول أحداث بعد</translation>
    </message>
    <message>
        <source>No table of summaries exists yet</source>
        <translation>لا يوجد جدول ملخصات بعد</translation>
    </message>
    <message>
        <source>No tables exist yet</source>
        <translation>لا توجد جداول بعد</translation>
    </message>
    <message>
        <source>Correct these errors in %1, and repeat the command.</source>
        <translation>صحّح هذه الأخطاء في %1، ثم أعد الأمر.</translation>
    </message>
    <message>
        <source>Unknown ID %1. `das-setup explain` lists all IDs.</source>
        <translation>المعرّف %1 غير معروف. يسرد `das-setup explain` كل المعرّفات.</translation>
    </message>
    <message>
        <source>Explains an issue, or lists the IDs of all issues</source>
        <translation>يشرح مشكلة، أو يسرد معرّفات كل المشكلات</translation>
    </message>
    <message>
        <source>The ID that a command has printed in square brackets</source>
        <translation>المعرّف الذي طبعه أحد الأوامر بين قوسين معقوفين</translation>
    </message>
    <message>
        <source>The log of the server contains: %1</source>
        <translation>يحتوي سجل الخادم على: %1</translation>
    </message>
    <message>
        <source>DAS Setup does not know this error, but only the part of the server that has logged it.</source>
        <translation>لا يعرف DAS Setup هذا الخطأ، بل يعرف فقط جزء الخادم الذي سجّله.</translation>
    </message>
    <message>
        <source>To check that events arrive, run: das-setup status --event</source>
        <translation>للتحقق من وصول الأحداث، شغّل: das-setup status --event</translation>
    </message>
    <message>
        <source>The name of the cluster. Its domain and its databases are named after it</source>
        <translation>اسم العنقود. يُسمّى نطاقه وقواعد بياناته باسمه</translation>
    </message>
    <message>
        <source>A product id. See `das-setup products`. Default: %1</source>
        <translation>معرّف منتج. انظر `das-setup products`. الافتراضي: %1</translation>
    </message>
    <message>
        <source>Creates a demonstration in this folder instead: a small sample pack of DAS 3.0.0, and a plan for it</source>
        <translation>ينشئ بدلًا من ذلك عرضًا توضيحيًا في هذا المجلد: حزمة نموذجية صغيرة من DAS 3.0.0 وخطة لها</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE, or enter it when this command runs in a terminal</source>
        <translation>%1 مفقودة. استخدم --secrets FILE، أو أدخلها عند تشغيل هذا الأمر في طرفية</translation>
    </message>
    <message>
        <source>%1 is missing. Use --secrets FILE or %2, or enter it when this command runs in a terminal</source>
        <translation>%1 مفقودة. استخدم --secrets FILE أو %2، أو أدخلها عند تشغيل هذا الأمر في طرفية</translation>
    </message>
    <message>
        <source>--since: %1 is not valid; enter a past time, such as 2026-05-04T11:15</source>
        <translation>--since: القيمة %1 غير صالحة؛ أدخل وقتًا ماضيًا، مثل 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>Also indexes all events since this local time, such as 2026-05-04T11:15</source>
        <translation>يفهرس أيضًا كل الأحداث منذ هذا الوقت المحلي، مثل 2026-05-04T11:15</translation>
    </message>
    <message>
        <source>No node is on this computer. To check other hosts, run: das-setup deploy --check</source>
        <translation>لا توجد عقدة على هذا الحاسوب. لفحص مضيفين آخرين، شغّل: das-setup deploy --check</translation>
    </message>
    <message>
        <source>Prints one line for the passed checks of each service. Each other check has its result, and its remedy below it. Exit code 1: a test failed.</source>
        <translation>يطبع سطرًا واحدًا للفحوص الناجحة لكل خدمة. ولكل فحص آخر نتيجته، وتحتها حلّه. رمز الخروج 1: فشل اختبار.</translation>
    </message>
    <message>
        <source>On every API Manager node, replace this datasource in repository/conf/datasources/master-datasources.xml. Enter the database password, then restart API Manager. With MySQL, it needs Connector/J 5.1.48 or later to show names that are not ASCII.</source>
        <translation>في كل عقدة من API Manager، استبدل مصدر البيانات هذا في repository/conf/datasources/master-datasources.xml. أدخل كلمة مرور قاعدة البيانات، ثم أعد تشغيل API Manager. مع MySQL، يلزمه Connector/J 5.1.48 أو أحدث لعرض الأسماء التي ليست بترميز ASCII.</translation>
    </message>
    <message>
        <source>No server with this job is known to be running</source>
        <translation>لا يُعرف خادم قيد التشغيل يؤدي هذه المهمة</translation>
    </message>
    <message>
        <source>sign-in to the database not tested</source>
        <translation>لم يُختبر تسجيل الدخول إلى قاعدة البيانات</translation>
    </message>
    <message>
        <source>signs in to the database</source>
        <translation>يسجّل الدخول إلى قاعدة البيانات</translation>
    </message>
    <message>
        <source>Pool settings</source>
        <translation>إعدادات مجمع الاتصالات</translation>
    </message>
    <message>
        <source>They would be written into the nodes&apos; files and into the certificate.</source>
        <translation>ستُكتب في ملفات العقد وفي الشهادة.</translation>
    </message>
    <message>
        <source>To need no link, give all analyzers the same installation folder</source>
        <translation>للاستغناء عن الرابط، أعطِ كل المحلّلات مجلد التثبيت نفسه</translation>
    </message>
    <message>
        <source>The plan has no IP address for %1</source>
        <translation>لا تحتوي الخطة على عنوان IP لـ %1</translation>
    </message>
    <message>
        <source>Enter a user who may commit to the repository</source>
        <translation>أدخل مستخدمًا يحق له الإيداع في المستودع</translation>
    </message>
    <message>
        <source>HBase has no access control</source>
        <translation>لا يوجد تحكم في الوصول في HBase</translation>
    </message>
    <message>
        <source>%1 may read, write and create tables</source>
        <translation>يحق لـ %1 قراءة الجداول وكتابتها وإنشاؤها</translation>
    </message>
    <message>
        <source>HBase has access control, and the plan does not name the user who runs the servers</source>
        <translation>يطبّق HBase التحكم في الوصول، ولا تذكر الخطة المستخدم الذي يشغّل الخوادم</translation>
    </message>
    <message>
        <source>HBase has access control, and no grant to %1 was found</source>
        <translation>يطبّق HBase التحكم في الوصول، ولم يُعثر على منح لـ %1</translation>
    </message>
    <message>
        <source>A server cannot start without these privileges. In the HBase shell, run: %1</source>
        <translation>لا يمكن أن يبدأ الخادم دون هذه الامتيازات. في صدفة HBase، شغّل: %1</translation>
    </message>
    <message>
        <source>The driver cannot sign in to %1 as %2 from this host: %3</source>
        <translation>يتعذر على برنامج التشغيل تسجيل الدخول إلى %1 باسم %2 من هذا المضيف: %3</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give this host a time zone with a current name</source>
        <translation>ثبّت tzdata-legacy على خادم قاعدة البيانات، أو عيّن لهذا المضيف منطقة زمنية باسم حديث</translation>
    </message>
    <message>
        <source>Before it has tables: ALTER DATABASE %1 CHARACTER SET %2</source>
        <translation>قبل أن تحتوي على جداول: ALTER DATABASE %1 CHARACTER SET %2</translation>
    </message>
    <message>
        <source>In %1, a Polish or Chinese name can stop all statistics, and names that differ only in case overwrite each other&apos;s counts</source>
        <translation>في %1، قد يوقف اسم بولندي أو صيني كل الإحصاءات، والأسماء التي تختلف في حالة الأحرف فقط تستبدل أعداد بعضها</translation>
    </message>
    <message>
        <source>The JDBC driver may replace Polish or Chinese letters with question marks in %1</source>
        <translation>قد يستبدل برنامج تشغيل JDBC الأحرف البولندية أو الصينية بعلامات استفهام في %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager</source>
        <translation>أضف characterEncoding=UTF-8 إلى عنوان JDBC، في الخطة وفي API Manager</translation>
    </message>
    <message>
        <source>A region server of HBase refuses events, because an outage of HDFS has damaged its write-ahead log</source>
        <translation>يرفض أحد خوادم المناطق في HBase الأحداث، لأن انقطاع HDFS أتلف سجل الكتابة المسبقة فيه</translation>
    </message>
    <message>
        <source>A summary table cannot store the letters of a name, so every run of its script fails</source>
        <translation>يتعذر على جدول ملخصات تخزين أحرف أحد الأسماء، لذا يفشل كل تشغيل لبرنامجه النصي</translation>
    </message>
    <message>
        <source>Drop the database and create it with CHARACTER SET binary. Its tables appear after some minutes</source>
        <translation>احذف قاعدة البيانات وأنشئها باستخدام CHARACTER SET binary. تظهر جداولها بعد بضع دقائق</translation>
    </message>
    <message>
        <source>HBase has access control, and refuses the server&apos;s user</source>
        <translation>يطبّق HBase التحكم في الوصول، ويرفض مستخدم الخادم</translation>
    </message>
    <message>
        <source>Make sure that the DataNodes run, then restart the region servers</source>
        <translation>تأكد من أن عقد DataNode تعمل، ثم أعد تشغيل خوادم المناطق</translation>
    </message>
    <message>
        <source>One stored value is too long for a summary table, so every run of its script fails</source>
        <translation>إحدى القيم المخزنة أطول مما يسعه جدول ملخصات، لذا يفشل كل تشغيل لبرنامجه النصي</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the time zone of this node</source>
        <translation>لا يعرف PostgreSQL المنطقة الزمنية لهذه العقدة</translation>
    </message>
    <message>
        <source>The statistics database of API Manager must use the character set binary</source>
        <translation>يجب أن تستخدم قاعدة بيانات إحصاءات API Manager مجموعة الأحرف binary</translation>
    </message>
    <message>
        <source>Widen the column with ALTER TABLE. For a long endpoint address in API Manager, it is destination in API_DESTINATION_SUMMARY</source>
        <translation>وسّع العمود باستخدام ALTER TABLE. لعنوان نقطة نهاية طويل في API Manager، هو destination في API_DESTINATION_SUMMARY</translation>
    </message>
    <message>
        <source>For the same reason</source>
        <translation>للسبب نفسه</translation>
    </message>
    <message>
        <source>Start that DataNode. Then restart HBase&apos;s region servers, which can keep refusing events, and its master if that has stopped</source>
        <translation>شغّل DataNode ذلك. ثم أعد تشغيل خوادم المناطق في HBase، فقد تواصل رفض الأحداث، وكذلك خادمه الرئيسي إن كان قد توقف</translation>
    </message>
    <message>
        <source>must be one line of text without ${</source>
        <translation>يجب أن يكون سطرًا نصيًا واحدًا دون ${</translation>
    </message>
    <message>
        <source>The plan still has these hosts of the sample: %1</source>
        <translation>ما زالت الخطة تحتوي على هؤلاء المضيفين من النموذج: %1</translation>
    </message>
    <message>
        <source>Replace them with your own hosts</source>
        <translation>استبدلها بمضيفيك</translation>
    </message>
    <message>
        <source>--out: enter a file name. The name &quot;-&quot; for standard output is not supported</source>
        <translation>--out: أدخل اسم ملف. الاسم &quot;-&quot; للإخراج القياسي غير مدعوم</translation>
    </message>
    <message>
        <source>The empty file %1 is not copied; copy it from %2</source>
        <translation>لا يُنسخ الملف الفارغ %1؛ انسخه من %2</translation>
    </message>
    <message>
        <source>If %1 is a new node, it would start from the original files</source>
        <translation>إذا كانت %1 عقدة جديدة، فستبدأ من الملفات الأصلية</translation>
    </message>
    <message>
        <source>Restart the server. If the database was restarted before, set testOnBorrow to true and validationInterval to 0 in the datasource. Otherwise increase its maxActive, and the connection limit of the database server with it</source>
        <translation>أعد تشغيل الخادم. إذا أُعيد تشغيل قاعدة البيانات قبل ذلك فاضبط testOnBorrow على true و validationInterval على 0 في مصدر البيانات، وإلا فزد maxActive ومعه حد الاتصالات في خادم قاعدة البيانات</translation>
    </message>
    <message>
        <source>The product pack has no scripts that create the tables. Choose the complete zip from WSO2</source>
        <translation>لا تحتوي حزمة المنتج على برامج نصية تنشئ الجداول. اختر ملف zip الكامل من WSO2</translation>
    </message>
    <message>
        <source>The server allows too few connections: set max_connections to %1.</source>
        <translation>يسمح الخادم باتصالات قليلة جدًا: اضبط max_connections على %1.</translation>
    </message>
    <message>
        <source>Tables are missing</source>
        <translation>الجداول مفقودة</translation>
    </message>
    <message>
        <source>Enter its current folder in the plan, or follow the page &quot;Update the product pack&quot; of the guide</source>
        <translation>أدخل مجلدها الحالي في الخطة، أو اتبع صفحة &quot;Update the product pack&quot; في الدليل</translation>
    </message>
    <message>
        <source>%1 was installed in %2, but the plan has %3.</source>
        <translation>كانت %1 مثبّتة في %2، لكن الخطة تحدد %3.</translation>
    </message>
    <message>
        <source>DAS Setup copies nothing from the old folder. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page &quot;Update the product pack&quot; of the guide shows. Never run the servers of both folders.</source>
        <translation>لا ينسخ DAS Setup شيئًا من المجلد القديم. يبقى فيه الفهرس وقواعد البيانات المضمّنة والتطبيقات وإعداداتك الخاصة، ما لم تنسخها كما توضح صفحة &quot;Update the product pack&quot; في الدليل. لا تشغّل خادمَي المجلدين معًا أبدًا.</translation>
    </message>
    <message>
        <source>A node that has missed a deployment keeps its passwords, unless you enter others.</source>
        <translation>تحتفظ العقدة التي فاتها نشرٌ بكلمات مرورها ما لم تُدخل غيرها.</translation>
    </message>
    <message>
        <source>What may be lost: %1</source>
        <translation>ما قد يُفقد: %1</translation>
    </message>
    <message>
        <source>Deploy to the new installation folders?</source>
        <translation>هل تريد النشر في مجلدات التثبيت الجديدة؟</translation>
    </message>
    <message>
        <source>The nodes will have different values for %1 (%2).</source>
        <translation>ستكون للعقد قيم مختلفة لـ %1 (%2).</translation>
    </message>
    <message>
        <source>DAS Setup passes only known characters to ssh and sudo.</source>
        <translation>لا يمرر DAS Setup إلى ssh و sudo إلا المحارف المعروفة.</translation>
    </message>
    <message>
        <source>DAS Setup does not check the tables and privileges on %1</source>
        <translation>لا يفحص DAS Setup الجداول والامتيازات على %1</translation>
    </message>
    <message>
        <source>%1 connects to %2 on %3 %4</source>
        <translation>يتصل %1 بـ %2 على %3 %4</translation>
    </message>
    <message>
        <source>It asks the nodes if the plan has SSH settings, or if --user is given. Otherwise, it compares the plan with the installation folders on this computer or with the product pack. An imported node needs its folder or a copy. Its first line names the source. Exit code 1: there are differences.</source>
        <translation>يستعلم العقد إذا كانت في الخطة إعدادات SSH، أو إذا حُدِّد --user. وإلا فيقارن الخطة بمجلدات التثبيت على هذا الحاسوب أو بحزمة المنتج. تحتاج العقدة المستوردة إلى مجلدها أو إلى نسخة منه. يذكر سطره الأول المصدر. رمز الخروج 1: توجد اختلافات.</translation>
    </message>
    <message>
        <source>USER@HOST of a node, the installation folders of all nodes or unpacked copies of their configuration, or their parent folder</source>
        <translation>USER@HOST لإحدى العقد، أو مجلدات تثبيت كل العقد أو نسخ مفكوكة الضغط من إعداداتها، أو مجلدها الأب</translation>
    </message>
    <message>
        <source>%1 takes the settings of %2, whose files are not on this computer; deploy over SSH, or import a copy of the configuration of %2</source>
        <translation>تأخذ %1 إعدادات %2 التي ليست ملفاتها على هذا الحاسوب؛ انشر عبر SSH، أو استورد نسخة من إعدادات %2</translation>
    </message>
    <message>
        <source>%1 would start from the product pack, and lack the cluster&apos;s Secure Vault. For a new node, choose the node whose settings it takes (&quot;like&quot;). For the bundle of an existing node, import a copy of its configuration</source>
        <translation>ستبدأ %1 من حزمة المنتج، وسينقصها Secure Vault الخاص بالعنقود. للعقدة الجديدة، اختر العقدة التي تأخذ إعداداتها (&quot;like&quot;). ولرزمة عقدة موجودة، استورد نسخة من إعداداتها</translation>
    </message>
    <message>
        <source>The node has not sent its files</source>
        <translation>لم ترسل العقدة ملفاتها</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan</source>
        <translation>أضف ملف jar الخاص ببرنامج التشغيل إلى الخطة</translation>
    </message>
    <message>
        <source>is not a folder; choose the installation folder of a node, or an unpacked copy of its configuration</source>
        <translation>ليس مجلدًا؛ اختر مجلد تثبيت عقدة، أو نسخة مفكوكة الضغط من إعداداتها</translation>
    </message>
    <message>
        <source>the files have arrived incomplete, or have changed while they were read; try again</source>
        <translation>وصلت الملفات ناقصة، أو تغيّرت أثناء قراءتها؛ حاول مرة أخرى</translation>
    </message>
    <message>
        <source>Only the plan&apos;s own values were checked, and not the files of %1</source>
        <translation>فُحصت قيم الخطة فقط، ولم تُفحص ملفات %1</translation>
    </message>
    <message>
        <source>Use the original pack. To change installed nodes, import them</source>
        <translation>استخدم الحزمة الأصلية. لتغيير عقد مثبّتة، استوردها</translation>
    </message>
    <message>
        <source>Compared with copies of the nodes&apos; configuration. The nodes were not asked.</source>
        <translation>قورنت بنسخ من إعدادات العقد. لم تُستعلم العقد.</translation>
    </message>
    <message>
        <source>The bundle of an imported node changes its present installation. To install a node anew, remove &quot;importedFrom&quot;, &quot;imported&quot; and &quot;localFolder&quot; from its entry, and name another node in &quot;like&quot;.</source>
        <translation>تغيّر رزمة العقدة المستوردة تثبيتها الحالي. لتثبيت عقدة من جديد، أزل &quot;importedFrom&quot; و&quot;imported&quot; و&quot;localFolder&quot; من مدخلها، وحدّد عقدة أخرى في &quot;like&quot;.</translation>
    </message>
    <message>
        <source>Their files are not on this computer. An import over SSH saves none.</source>
        <translation>ملفاتها ليست على هذا الحاسوب. لا يحفظ الاستيراد عبر SSH أيًا منها.</translation>
    </message>
    <message>
        <source>A file of %1 cannot be edited</source>
        <translation>يتعذر تحرير أحد ملفات %1</translation>
    </message>
    <message>
        <source>Correct the file, or copy it from the original pack</source>
        <translation>صحّح الملف، أو انسخه من الحزمة الأصلية</translation>
    </message>
    <message>
        <source>Prints each issue with its plan key and its ID, and its reason and remedy below it. Exit code 1: an error was found.</source>
        <translation>يطبع كل مشكلة مع مفتاحها في الخطة ومعرّفها، وتحتها سببها وحلّها. رمز الخروج 1: عُثر على خطأ.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same installation folder, or one is inside the other; choose another one</source>
        <translation>لدى %1 و%2 مجلد التثبيت نفسه، أو أحد المجلدين داخل الآخر؛ اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>%1 announces %2, but its HA mode listens on %3</source>
        <translation>تعلن %1 العنوان %2، لكن وضع HA فيها يستمع على %3</translation>
    </message>
    <message>
        <source>Both addresses stay, unless you change the node&apos;s address in the plan.</source>
        <translation>يبقى العنوانان، ما لم تغيّر عنوان العقدة في الخطة.</translation>
    </message>
    <message>
        <source>Check that the host has the address of the HA mode</source>
        <translation>تحقق من أن لدى المضيف عنوان وضع HA</translation>
    </message>
    <message>
        <source>The plan that the nodes have stored has an error: %1</source>
        <translation>في الخطة المخزّنة على العقد خطأ: %1</translation>
    </message>
    <message>
        <source>%1 and %2 share a folder on this computer</source>
        <translation>تتشارك %1 و%2 مجلدًا على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Both folders are %1.</source>
        <translation>كلا المجلدين هو %1.</translation>
    </message>
    <message>
        <source>%1 is inside %2.</source>
        <translation>يقع %1 داخل %2.</translation>
    </message>
    <message>
        <source>Choose a separate folder for each node</source>
        <translation>اختر مجلدًا منفصلًا لكل عقدة</translation>
    </message>
    <message>
        <source>%1 has a file that cannot be read</source>
        <translation>في %1 ملف تتعذر قراءته</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>المنفذ %1</translation>
    </message>
    <message>
        <source>port offset %1</source>
        <translation>إزاحة المنافذ %1</translation>
    </message>
    <message>
        <source>folder %1</source>
        <translation>المجلد %1</translation>
    </message>
    <message>
        <source>Nodes on %1 have the same ports or folders: %2</source>
        <translation>لدى عقد على %1 المنافذ أو المجلدات نفسها: %2</translation>
    </message>
    <message>
        <source>The host has too few free ports.</source>
        <translation>المنافذ المتاحة على المضيف غير كافية.</translation>
    </message>
    <message>
        <source>If an address is mistyped, correct it. To share the host, the nodes need these values: %1.</source>
        <translation>إذا كان في أحد العناوين خطأ كتابي، فصحّحه. لتتشارك العقد المضيف، تحتاج إلى هذه القيم: %1.</translation>
    </message>
    <message>
        <source>Use separate ports and folders</source>
        <translation>استخدم منافذ ومجلدات منفصلة</translation>
    </message>
    <message>
        <source>Enter a path that begins with a slash. Windows hosts are not supported</source>
        <translation>أدخل مسارًا يبدأ بشرطة مائلة. مضيفات Windows غير مدعومة</translation>
    </message>
    <message>
        <source>The symbolic link is not used, because analyzers share a host</source>
        <translation>لا يُستخدم الرابط الرمزي، لأن محللات تتشارك مضيفًا واحدًا</translation>
    </message>
    <message>
        <source>Create them with `das-setup databases --create --tables`</source>
        <translation>أنشئها بالأمر `das-setup databases --create --tables`</translation>
    </message>
    <message>
        <source>Sets the category of the stores in analytics-config.xml. On MyISAM, purging and Spark scripts can hang, and many MySQL services refuse it. Existing tables stay unchanged.</source>
        <translation>يعيّن فئة المخازن في analytics-config.xml. مع MyISAM قد يتعلّق التطهير وبرامج Spark النصية، كما ترفضه خدمات MySQL كثيرة. تبقى الجداول الموجودة دون تغيير.</translation>
    </message>
    <message>
        <source>The nodes could not use the database.</source>
        <translation>لن تتمكن العقد من استخدام قاعدة البيانات.</translation>
    </message>
    <message>
        <source>User names become case-sensitive in the database of the statistics</source>
        <translation>تصبح أسماء المستخدمين حساسة لحالة الأحرف في قاعدة بيانات الإحصاءات</translation>
    </message>
    <message>
        <source>The statistics need the character set binary. In user tables that are created with it, a search that ignores case misses names with capitals.</source>
        <translation>تحتاج الإحصاءات إلى مجموعة الأحرف binary. في جداول المستخدمين المنشأة بها، لا يجد البحث الذي يتجاهل حالة الأحرف الأسماء ذات الأحرف الكبيرة.</translation>
    </message>
    <message>
        <source>The dashboards will show no countries</source>
        <translation>لن تعرض لوحات المعلومات أي بلدان</translation>
    </message>
    <message>
        <source>In a cluster, Spark cannot read the geolocation file of the product pack. It needs a shared database, which you fill as the troubleshooting guide describes.</source>
        <translation>في العنقود، لا يستطيع Spark قراءة ملف المواقع الجغرافية في حزمة المنتج. فهو يحتاج إلى قاعدة بيانات مشتركة تملؤها كما يشرح دليل استكشاف الأخطاء.</translation>
    </message>
    <message>
        <source>Add a geolocation database</source>
        <translation>أضف قاعدة بيانات للمواقع الجغرافية</translation>
    </message>
    <message>
        <source>Purging can hang on the MyISAM tables of this version</source>
        <translation>قد يتعلّق التطهير على جداول MyISAM في هذا الإصدار</translation>
    </message>
    <message>
        <source>New records then wait too. InnoDB applies to new tables, and the connection test lists those that you must convert.</source>
        <translation>عندئذ تنتظر السجلات الجديدة أيضًا. يسري InnoDB على الجداول الجديدة، ويسرد اختبار الاتصال الجداول التي يجب تحويلها.</translation>
    </message>
    <message>
        <source>A JDBC URL must begin with &quot;jdbc:&quot;, the type of database and a colon</source>
        <translation>يجب أن يبدأ عنوان JDBC بـ &quot;jdbc:&quot; ثم نوع قاعدة البيانات ثم نقطتين رأسيتين</translation>
    </message>
    <message>
        <source>The JDBC URL does not name a server and a database in the form of %1</source>
        <translation>لا يذكر عنوان JDBC خادمًا وقاعدة بيانات بصيغة %1</translation>
    </message>
    <message>
        <source>The port in the JDBC URL is not a number from 1 to 65535</source>
        <translation>المنفذ في عنوان JDBC ليس رقمًا من 1 إلى 65535</translation>
    </message>
    <message>
        <source>Enter a URL such as %1</source>
        <translation>أدخل عنوان URL مثل %1</translation>
    </message>
    <message>
        <source>These databases have no tables: %1</source>
        <translation>ليس في قواعد البيانات هذه جداول: %1</translation>
    </message>
    <message>
        <source>%1 has no tables of places, so no country will be found</source>
        <translation>ليس في %1 جداول للأماكن، لذا لن يُعثر على أي بلد</translation>
    </message>
    <message>
        <source>Fill the geolocation database as the troubleshooting guide describes</source>
        <translation>املأ قاعدة بيانات المواقع الجغرافية كما يشرح دليل استكشاف الأخطاء</translation>
    </message>
    <message>
        <source>%1 has tables, but lacks some of those of %2</source>
        <translation>في %1 جداول، لكن تنقصها بعض جداول %2</translation>
    </message>
    <message>
        <source>Run the script by hand, because DAS Setup fills only empty databases</source>
        <translation>شغّل البرنامج النصي يدويًا، لأن DAS Setup لا يملأ إلا قواعد البيانات الفارغة</translation>
    </message>
    <message>
        <source>%1, which creates the tables, is neither in the product pack nor in an installation folder on this computer. Choose the original pack, as downloaded</source>
        <translation>الملف %1، الذي ينشئ الجداول، غير موجود في حزمة المنتج ولا في مجلد تثبيت على هذا الحاسوب. اختر الحزمة الأصلية، كما نُزّلت</translation>
    </message>
    <message>
        <source>In %1, names that differ only in case overwrite each other&apos;s counts</source>
        <translation>في %1، الأسماء التي لا تختلف إلا في حالة الأحرف يكتب بعضها فوق أعداد بعض</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of places</source>
        <translation>لا تستطيع %1 تخزين كل الأحرف في أسماء الأماكن</translation>
    </message>
    <message>
        <source>Run this, and load the places again: %1</source>
        <translation>شغّل ما يلي، ثم حمّل الأماكن من جديد: %1</translation>
    </message>
    <message>
        <source>Add characterEncoding=UTF-8 to the JDBC URL</source>
        <translation>أضف characterEncoding=UTF-8 إلى عنوان JDBC</translation>
    </message>
    <message>
        <source>Stop the servers, and run this for each of these tables: %1</source>
        <translation>أوقف الخوادم، وشغّل ما يلي لكل جدول من هذه الجداول: %1</translation>
    </message>
    <message>
        <source>Purging and Spark scripts can hang on these MyISAM tables, and new events then wait: %1</source>
        <translation>قد يتعلّق التطهير وبرامج Spark النصية على جداول MyISAM هذه، فتنتظر الأحداث الجديدة: %1</translation>
    </message>
    <message>
        <source>%1 cannot store all letters in the names of users, APIs or places</source>
        <translation>لا تستطيع %1 تخزين كل الأحرف في أسماء المستخدمين أو واجهات API أو الأماكن</translation>
    </message>
    <message>
        <source>Choose the product pack first. It contains the scripts that create the tables</source>
        <translation>اختر حزمة المنتج أولًا. فهي تحتوي على البرامج النصية التي تنشئ الجداول</translation>
    </message>
    <message>
        <source>Replaced by %1</source>
        <translation>حلّ محله %1</translation>
    </message>
    <message>
        <source>%1 replaces these files, which go into the backup: %2</source>
        <translation>يحل %1 محل هذه الملفات، التي تُنقل إلى النسخة الاحتياطية: %2</translation>
    </message>
    <message>
        <source>Spark&apos;s master has no application, so scripts hang</source>
        <translation>ليس لدى خادم Spark الرئيسي تطبيق، لذا تتعلّق البرامج النصية</translation>
    </message>
    <message>
        <source>Start it, which first ends a process that stays</source>
        <translation>شغّله، وسيُنهي ذلك أولًا أي عملية متبقية</translation>
    </message>
    <message>
        <source>Spark&apos;s master has the application</source>
        <translation>لدى خادم Spark الرئيسي التطبيق</translation>
    </message>
    <message>
        <source>A Spark master is taking over</source>
        <translation>يتولى أحد خوادم Spark الرئيسية المهمة الآن</translation>
    </message>
    <message>
        <source>Spark&apos;s master could not be asked for its application</source>
        <translation>تعذر سؤال خادم Spark الرئيسي عن تطبيقه</translation>
    </message>
    <message>
        <source>restarts, because it is shutting down</source>
        <translation>يعاد تشغيلها لأنها قيد إيقاف التشغيل</translation>
    </message>
    <message>
        <source>The plan has two %1 drivers: %2 and %3</source>
        <translation>في الخطة برنامجا تشغيل لـ %1: %2 و%3</translation>
    </message>
    <message>
        <source>A server loads only one of them, for all its connections.</source>
        <translation>يحمّل الخادم واحدًا منهما فقط، لكل اتصالاته.</translation>
    </message>
    <message>
        <source>Choose the same jar for both connections</source>
        <translation>اختر ملف jar نفسه لكلا الاتصالين</translation>
    </message>
    <message>
        <source>%1 has several %2 drivers: %3</source>
        <translation>لدى %1 عدة برامج تشغيل لـ %2: %3</translation>
    </message>
    <message>
        <source>The server may load the oldest one.</source>
        <translation>قد يحمّل الخادم أقدمها.</translation>
    </message>
    <message>
        <source>Choose one jar in the plan. The deployment removes the others</source>
        <translation>اختر ملف jar واحدًا في الخطة. يزيل النشر الملفات الأخرى</translation>
    </message>
    <message>
        <source>Remove %1 from %2 in %3. That option would keep Spark&apos;s executors from using the time zone %4</source>
        <translation>أزل %1 من %2 في %3. سيمنع هذا الخيار منفِّذات Spark من استخدام المنطقة الزمنية %4</translation>
    </message>
    <message>
        <source>Deploy the plan. If the nodes have it already, remove any other -Duser.timezone from the servers&apos; environment and start command. Then stop all servers, and start them again</source>
        <translation>انشر الخطة. إذا كانت لدى العقد بالفعل، فأزل أي خيار -Duser.timezone آخر من بيئة الخوادم وأمر تشغيلها. ثم أوقف كل الخوادم وشغّلها من جديد</translation>
    </message>
    <message>
        <source>The time zone is %1 on %2, but %3 on %4</source>
        <translation>المنطقة الزمنية هي %1 على %2، لكنها %3 على %4</translation>
    </message>
    <message>
        <source>The time zone is %1 for Spark&apos;s executors on %2, but %3 for the server</source>
        <translation>المنطقة الزمنية هي %1 لمنفِّذات Spark على %2، لكنها %3 للخادم</translation>
    </message>
    <message>
        <source>If receivers or analyzers differ in their time zones, Spark overwrites daily sums with a part of the day.</source>
        <translation>إذا اختلفت المناطق الزمنية للمستقبِلات أو المحللات، يكتب Spark فوق المجاميع اليومية مجموع جزء من اليوم.</translation>
    </message>
    <message>
        <source>The time zone is %1 on the servers, but %2 in the plan</source>
        <translation>المنطقة الزمنية هي %1 على الخوادم، لكنها %2 في الخطة</translation>
    </message>
    <message numerus="yes">
        <source>Events older than %n days will be deleted every day.</source>
        <translation>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من %n يوم.</numerusform>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من يوم واحد.</numerusform>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من يومين.</numerusform>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من %n أيام.</numerusform>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من %n يومًا.</numerusform>
            <numerusform>ستُحذف كل يوم الأحداث الأقدم من %n يوم.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change the time zone?</source>
        <translation>هل تريد تغيير المنطقة الزمنية؟</translation>
    </message>
    <message>
        <source>restarts together with all others, because the time zone, the cluster domain or the membership settings change</source>
        <translation>يعاد تشغيلها مع كل العقد الأخرى، بسبب تغيّر المنطقة الزمنية أو نطاق العنقود أو إعدادات العضوية</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to that of each host.</source>
        <translation>تتغير المنطقة الزمنية من %1 إلى منطقة كل مضيف.</translation>
    </message>
    <message>
        <source>The time zone changes from that of each host to %1.</source>
        <translation>تتغير المنطقة الزمنية من منطقة كل مضيف إلى %1.</translation>
    </message>
    <message>
        <source>The time zone changes from %1 to %2.</source>
        <translation>تتغير المنطقة الزمنية من %1 إلى %2.</translation>
    </message>
    <message>
        <source>The days then begin at another hour, so Spark can overwrite the latest daily and monthly sums with wrong ones. An undo does not repair them.</source>
        <translation>عندئذ تبدأ الأيام في ساعة أخرى، لذا قد يكتب Spark مجاميع خاطئة فوق أحدث المجاميع اليومية والشهرية. التراجع لا يصلحها.</translation>
    </message>
    <message>
        <source>Stop the servers of all nodes before you start any of them.</source>
        <translation>أوقف خوادم كل العقد قبل تشغيل أي منها.</translation>
    </message>
    <message>
        <source>Its time zone cannot change while other nodes are skipped</source>
        <translation>لا يمكن تغيير منطقتها الزمنية مع تخطي عقد أخرى</translation>
    </message>
    <message>
        <source>Deploy to all nodes</source>
        <translation>انشر على كل العقد</translation>
    </message>
    <message>
        <source>the time zone</source>
        <translation>المنطقة الزمنية</translation>
    </message>
    <message>
        <source>%1 sets the time zone %2, which the plan does not take over</source>
        <translation>تعيّن %1 المنطقة الزمنية %2، التي لا تعتمدها الخطة</translation>
    </message>
    <message>
        <source>A plan has a time zone only if the files give the same valid name to all servers and to Spark&apos;s executors. Different zones destroy the daily sums.</source>
        <translation>لا تكون للخطة منطقة زمنية إلا إذا حددت الملفات الاسم الصالح نفسه لكل الخوادم ولمنفِّذات Spark. اختلاف المناطق يتلف المجاميع اليومية.</translation>
    </message>
    <message>
        <source>Enter the time zone in the plan, unless all hosts have it</source>
        <translation>أدخل المنطقة الزمنية في الخطة، ما لم تكن معيّنة على كل المضيفات</translation>
    </message>
    <message>
        <source>Turns on purging in analytics-config.xml, which deletes older events at midnight in the servers&apos; time zone. If it is not set, the nodes keep the purging settings that they have.</source>
        <translation>يفعّل التطهير في analytics-config.xml، فيحذف الأحداث الأقدم عند منتصف الليل بحسب المنطقة الزمنية للخوادم. إذا لم يُعيَّن، تحتفظ العقد بإعدادات التطهير التي لديها.</translation>
    </message>
    <message>
        <source>Time &amp;zone</source>
        <translation>المنطقة الزمنية(&amp;Z)</translation>
    </message>
    <message>
        <source>Sets the time zone in wso2server.sh and spark-defaults.conf, such as UTC or Europe/Berlin. With summer time, one hour a year is missing from the sums. If you leave it empty, all hosts must have the same time zone.</source>
        <translation>يعيّن المنطقة الزمنية في wso2server.sh وspark-defaults.conf، مثل UTC أو Europe/Berlin. مع التوقيت الصيفي، تنقص المجاميع ساعة واحدة في السنة. إذا تركتها فارغة، فيجب أن تكون لكل المضيفات المنطقة الزمنية نفسها.</translation>
    </message>
    <message>
        <source>Enter a time zone such as UTC or Europe/Berlin</source>
        <translation>أدخل منطقة زمنية مثل UTC أو Europe/Berlin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the time zone database of Java 7 and 8</source>
        <translation>الاسم &quot;%1&quot; غير موجود في قاعدة بيانات المناطق الزمنية في Java 7 و8</translation>
    </message>
    <message>
        <source>Java silently uses GMT for a name that it lacks. For a name from after 2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev.</source>
        <translation>تستخدم Java توقيت GMT دون تنبيه لأي اسم لا تعرفه. بدلًا من اسم ظهر بعد 2015، مثل Europe/Kyiv، استخدم الاسم الأقدم، مثل Europe/Kiev.</translation>
    </message>
    <message>
        <source>The driver class %1 does not accept a URL that begins with %2</source>
        <translation>لا تقبل فئة برنامج التشغيل %1 عنوان URL يبدأ بـ %2</translation>
    </message>
    <message>
        <source>The zips contain passwords. Share them only over a secure channel. Continue with cluster/runbook.html. Bundles that start from the product pack need all passwords of the plan, and its keystore. A node refuses a bundle with another administrator&apos;s password or another key, unless its administrator accepts that.</source>
        <translation>تحتوي ملفات zip على كلمات مرور. لا تشاركها إلا عبر قناة آمنة. تابع وفق cluster/runbook.html. تحتاج الرزم المبنية على حزمة المنتج إلى كل كلمات مرور الخطة وإلى مخزن مفاتيحها. ترفض العقدة أي رزمة فيها كلمة مرور أخرى للمسؤول أو مفتاح آخر، ما لم يقبل مسؤولها ذلك.</translation>
    </message>
    <message>
        <source>To install it, deploy the plan, or create bundles.</source>
        <translation>لتثبيتها، انشر الخطة، أو أنشئ رزمًا.</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes</source>
        <translation>ينشئ شهادة جديدة للمفتاح نفسه، بأسماء كل العقد</translation>
    </message>
    <message numerus="yes">
        <source>%1  %n files</source>
        <translation>
            <numerusform>%1  لا ملفات</numerusform>
            <numerusform>%1  ملف واحد</numerusform>
            <numerusform>%1  ملفان</numerusform>
            <numerusform>%1  %n ملفات</numerusform>
            <numerusform>%1  %n ملفًا</numerusform>
            <numerusform>%1  %n ملف</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes the files that undos have kept, which contain passwords</source>
        <translation>يزيل الملفات التي احتفظت بها عمليات التراجع، والتي تحتوي على كلمات مرور</translation>
    </message>
    <message>
        <source>These bundles have another administrator&apos;s password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept password-change. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>تختلف كلمة مرور المسؤول في هذه الرزم عن الموجودة في الملفات أو الرزم السابقة للعقد: %1. إذا كنت تقصد ذلك، فاطلب من مسؤوليها التثبيت باستخدام --accept password-change. وإلا فأنشئ الرزم مرة أخرى بكلمة مرور العنقود.</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore is needed, but is not on this computer. Ask whoever has created it for the file and its password, and copy it to %1. With access over SSH, `das-setup keys --from-nodes` fetches both</source>
        <translation>مخزن مفاتيح العنقود مطلوب، لكنه ليس على هذا الحاسوب. اطلب الملف وكلمة مروره ممن أنشأه، وانسخه إلى %1. عند توفر الوصول عبر SSH، يجلب `das-setup keys --from-nodes` كليهما</translation>
    </message>
    <message>
        <source>The folders %1 and %2 can still have passwords of Secure Vault in plain text. Delete both, and any earlier bundles. The earlier deployments can then no longer be undone</source>
        <translation>ربما لا يزال المجلدان %1 و%2 يحتويان على كلمات مرور Secure Vault نصًا عاديًا. احذفهما واحذف أي رزم سابقة. لن يمكن بعد ذلك التراجع عن عمليات النشر السابقة</translation>
    </message>
    <message>
        <source>A restart is pending: the server runs with earlier files</source>
        <translation>إعادة التشغيل معلّقة: يعمل الخادم بملفات سابقة</translation>
    </message>
    <message>
        <source>Stop all nodes before you start any, because servers with the old and the new files must not meet</source>
        <translation>أوقف كل العقد قبل تشغيل أي منها، لأن الخوادم ذات الملفات القديمة والخوادم ذات الملفات الجديدة يجب ألا تلتقي</translation>
    </message>
    <message>
        <source>%1, from bundles</source>
        <translation>%1، من الرزم</translation>
    </message>
    <message>
        <source>This deployment has no backup. An undo can only restore the original files.</source>
        <translation>ليس لعملية النشر هذه نسخة احتياطية. لا يمكن للتراجع إلا استعادة الملفات الأصلية.</translation>
    </message>
    <message>
        <source>An interrupted change of its files was finished first</source>
        <translation>أُكمل أولًا تغيير لملفاتها كان قد انقطع</translation>
    </message>
    <message>
        <source>Only the interrupted change was finished</source>
        <translation>أُكمل التغيير الذي انقطع فقط</translation>
    </message>
    <message>
        <source>One of its records is damaged, so it is unknown what to undo</source>
        <translation>أحد سجلاتها تالف، لذا لا يُعرف ما يجب التراجع عنه</translation>
    </message>
    <message>
        <source>Run &quot;node.sh undo ID&quot; on each node, or deploy the previous plan</source>
        <translation>شغّل &quot;node.sh undo ID&quot; على كل عقدة، أو انشر الخطة السابقة</translation>
    </message>
    <message>
        <source>Nothing was undone, because these nodes have no backup of the last deployment: %1. Deploy an earlier plan instead</source>
        <translation>لم يُتراجع عن شيء، لأن هذه العقد ليس لديها نسخة احتياطية لآخر عملية نشر: %1. انشر خطة أقدم بدلًا من ذلك</translation>
    </message>
    <message>
        <source>These nodes have no backup of the last deployment: %1. The undo therefore takes back all deployments, and restores the original files. To take back less, deploy an earlier plan instead.</source>
        <translation>ليس لدى هذه العقد نسخة احتياطية لآخر عملية نشر: %1. لذا يشمل التراجع كل عمليات النشر، ويستعيد الملفات الأصلية. للتراجع عن قدر أقل، انشر خطة أقدم بدلًا من ذلك.</translation>
    </message>
    <message>
        <source>Undo the first deployment of these nodes?</source>
        <translation>هل تريد التراجع عن عملية النشر الأولى لهذه العقد؟</translation>
    </message>
    <message>
        <source>Undo the first deployment of nodes</source>
        <translation>التراجع عن عملية النشر الأولى للعقد</translation>
    </message>
    <message>
        <source>is damaged. Install the node&apos;s last bundle again, or delete this file to treat the node as an imported one</source>
        <translation>تالف. ثبّت آخر رزمة للعقدة مرة أخرى، أو احذف هذا الملف لمعاملة العقدة على أنها مستوردة</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar, as START-HERE.txt describes, then restart the server</source>
        <translation>أضف ملف jar لبرنامج التشغيل، كما يوضح START-HERE.txt، ثم أعد تشغيل الخادم</translation>
    </message>
    <message>
        <source>%1 is a receiver</source>
        <translation>%1 مستقبِل</translation>
    </message>
    <message>
        <source>%1 is an indexer</source>
        <translation>%1 مفهرس</translation>
    </message>
    <message>
        <source>%1 is an analyzer</source>
        <translation>%1 محلل</translation>
    </message>
    <message>
        <source>%1 is a dashboard</source>
        <translation>%1 لوحة معلومات</translation>
    </message>
    <message>
        <source>Its name suggests another role.</source>
        <translation>يوحي اسمها بدور آخر.</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have %1.</source>
        <translation>
            <numerusform>لدى %n عقدة أخرى %1.</numerusform>
            <numerusform>لدى عقدة أخرى %1.</numerusform>
            <numerusform>لدى عقدتين أخريين %1.</numerusform>
            <numerusform>لدى %n عقد أخرى %1.</numerusform>
            <numerusform>لدى %n عقدة أخرى %1.</numerusform>
            <numerusform>لدى %n عقدة أخرى %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has an additional role</source>
        <translation>لدى %1 دور إضافي</translation>
    </message>
    <message>
        <source>%1 has fewer roles</source>
        <translation>لدى %1 أدوار أقل</translation>
    </message>
    <message numerus="yes">
        <source>Other nodes have %n roles.</source>
        <translation>
            <numerusform>لدى العقد الأخرى %n دورًا.</numerusform>
            <numerusform>لدى العقد الأخرى دور واحد.</numerusform>
            <numerusform>لدى العقد الأخرى دوران.</numerusform>
            <numerusform>لدى العقد الأخرى %n أدوار.</numerusform>
            <numerusform>لدى العقد الأخرى %n دورًا.</numerusform>
            <numerusform>لدى العقد الأخرى %n دورًا.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in another network</source>
        <translation>%1 في شبكة أخرى</translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes are in %1.</source>
        <translation>
            <numerusform>%n عقدة أخرى في %1.</numerusform>
            <numerusform>عقدة أخرى في %1.</numerusform>
            <numerusform>عقدتان أخريان في %1.</numerusform>
            <numerusform>%n عقد أخرى في %1.</numerusform>
            <numerusform>%n عقدة أخرى في %1.</numerusform>
            <numerusform>%n عقدة أخرى في %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other nodes have the default.</source>
        <translation>
            <numerusform>لدى %n عقدة أخرى القيمة الافتراضية.</numerusform>
            <numerusform>لدى عقدة أخرى القيمة الافتراضية.</numerusform>
            <numerusform>لدى عقدتين أخريين القيمة الافتراضية.</numerusform>
            <numerusform>لدى %n عقد أخرى القيمة الافتراضية.</numerusform>
            <numerusform>لدى %n عقدة أخرى القيمة الافتراضية.</numerusform>
            <numerusform>لدى %n عقدة أخرى القيمة الافتراضية.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n other nodes</source>
        <translation>
            <numerusform>و%n عقدة أخرى</numerusform>
            <numerusform>وعقدة أخرى</numerusform>
            <numerusform>وعقدتان أخريان</numerusform>
            <numerusform>و%n عقد أخرى</numerusform>
            <numerusform>و%n عقدة أخرى</numerusform>
            <numerusform>و%n عقدة أخرى</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1</source>
        <extracomment>Other nodes that have the role of a group, as in &quot;Dashboard and analyzer2&quot;.</extracomment>
        <translation>و %1</translation>
    </message>
    <message>
        <source>As a second role</source>
        <translation>كدور ثانٍ</translation>
    </message>
    <message numerus="yes">
        <source>%n Spark masters</source>
        <translation>
            <numerusform>%n خادم Spark رئيسي</numerusform>
            <numerusform>خادم Spark رئيسي واحد</numerusform>
            <numerusform>خادما Spark رئيسيان</numerusform>
            <numerusform>%n خوادم Spark رئيسية</numerusform>
            <numerusform>%n خادم Spark رئيسي</numerusform>
            <numerusform>%n خادم Spark رئيسي</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Events are deleted after %n days</source>
        <translation>
            <numerusform>تُحذف الأحداث بعد %n يومًا</numerusform>
            <numerusform>تُحذف الأحداث بعد يوم واحد</numerusform>
            <numerusform>تُحذف الأحداث بعد يومين</numerusform>
            <numerusform>تُحذف الأحداث بعد %n أيام</numerusform>
            <numerusform>تُحذف الأحداث بعد %n يومًا</numerusform>
            <numerusform>تُحذف الأحداث بعد %n يومًا</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan deletes no events</source>
        <translation>لا تحذف الخطة أي أحداث</translation>
    </message>
    <message>
        <source>Events are never deleted</source>
        <translation>لا تُحذف الأحداث أبدًا</translation>
    </message>
    <message>
        <source>Also a receiver</source>
        <translation>مستقبِل أيضًا</translation>
    </message>
    <message>
        <source>Also an indexer</source>
        <translation>مفهرس أيضًا</translation>
    </message>
    <message>
        <source>Also an analyzer</source>
        <translation>محلل أيضًا</translation>
    </message>
    <message>
        <source>Also a dashboard</source>
        <translation>لوحة معلومات أيضًا</translation>
    </message>
    <message>
        <source>Commits to SVN</source>
        <translation>يودع في SVN</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <extracomment>A range of nodes, such as &quot;analyzer2 to 20&quot;.</extracomment>
        <translation>%1 إلى %2</translation>
    </message>
    <message>
        <source>as %1</source>
        <extracomment>The user who signs in to Subversion.</extracomment>
        <translation>باسم %1</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>المستخدمون</translation>
    </message>
    <message>
        <source>Every node</source>
        <translation>كل عقدة</translation>
    </message>
    <message>
        <source>%1. %2 Is this intended?</source>
        <extracomment>%1 is like &quot;indexer2 is in another network&quot;, and %2 is a sentence about the other nodes.</extracomment>
        <translation>%1. %2 هل هذا مقصود؟</translation>
    </message>
    <message>
        <source>Changed files of %1: %2</source>
        <translation>الملفات المتغيرة في %1: %2</translation>
    </message>
    <message>
        <source>Checks only Java and the installation folder of each host, and tests no service before a restart</source>
        <translation>يفحص فقط Java ومجلد التثبيت على كل مضيف، ولا يختبر أي خدمة قبل إعادة التشغيل</translation>
    </message>
    <message>
        <source>Who gets what, in this order</source>
        <translation>من يستلم ماذا، بهذا الترتيب</translation>
    </message>
    <message>
        <source>The runbook is %1</source>
        <translation>دليل التشغيل هو %1</translation>
    </message>
    <message>
        <source>Sets max_connections to %1 on %2.</source>
        <translation>يضبط max_connections على %1 في %2.</translation>
    </message>
    <message>
        <source>Resolves the warnings of the connection test.</source>
        <translation>يعالج تحذيرات اختبار الاتصال.</translation>
    </message>
    <message>
        <source>A server that runs in a copy of its folder needs a bundle instead.</source>
        <translation>الخادم الذي يعمل في نسخة من مجلده يحتاج إلى رزمة بدلًا من ذلك.</translation>
    </message>
    <message>
        <source>First copy each folder to its host, as %1.</source>
        <translation>انسخ أولًا كل مجلد إلى مضيفه بالمسار %1.</translation>
    </message>
    <message>
        <source>Its earlier bundle is missing or damaged, so all its files count as changed</source>
        <translation>رزمتها السابقة مفقودة أو تالفة، لذا تُعدّ كل ملفاتها متغيرة</translation>
    </message>
    <message>
        <source>Testing the services</source>
        <translation>جارٍ اختبار الخدمات</translation>
    </message>
    <message>
        <source>The first deployment of the plan.</source>
        <translation>عملية النشر الأولى للخطة.</translation>
    </message>
    <message>
        <source>Files were changed, but no setting of the plan.</source>
        <translation>تغيّرت ملفات، لكن لم يتغير أي إعداد في الخطة.</translation>
    </message>
    <message>
        <source>No configuration file was changed.</source>
        <translation>لم يتغير أي ملف إعدادات.</translation>
    </message>
    <message>
        <source>Only Java and the installation folders were checked</source>
        <translation>لم يُفحص سوى Java ومجلدات التثبيت</translation>
    </message>
    <message>
        <source>The folder of %1 belongs to another cluster.</source>
        <translation>ينتمي مجلد %1 إلى عنقود آخر.</translation>
    </message>
    <message>
        <source>An undo does not bring them back.</source>
        <translation>التراجع لا يعيدها.</translation>
    </message>
    <message>
        <source>Compared with the bundles of %1. A node that has not installed those also gets their changes.</source>
        <translation>تمت المقارنة بالرزم المنشأة في %1. العقدة التي لم تثبّتها تحصل على تغييراتها أيضًا.</translation>
    </message>
    <message>
        <source>Nothing differs from the bundles of %1.</source>
        <translation>لا اختلاف عن الرزم المنشأة في %1.</translation>
    </message>
    <message>
        <source>The undo replaces files that were edited on %1. The edited versions are kept in das-setup-backup.</source>
        <translation>يستبدل التراجع ملفات عُدّلت على %1. تُحفظ النسخ المعدّلة في das-setup-backup.</translation>
    </message>
    <message>
        <source>Change the files of running servers, which then use old and new values at once: %1.</source>
        <translation>تغيير ملفات خوادم عاملة، فتستخدم القيم القديمة والجديدة في آن واحد: %1.</translation>
    </message>
    <message>
        <source>The servers may fail to start, or may lose events. To avoid this, correct the cause and test again.</source>
        <translation>قد يتعذر تشغيل الخوادم أو قد تفقد أحداثًا. لتجنب ذلك، عالج السبب وأعد الاختبار.</translation>
    </message>
    <message>
        <source>Continue although a test has failed?</source>
        <translation>هل تريد المتابعة رغم فشل اختبار؟</translation>
    </message>
    <message>
        <source>Continue although a test has failed</source>
        <translation>المتابعة رغم فشل اختبار</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern</source>
        <translation>لا يدعم %1 نمط النشر هذا</translation>
    </message>
    <message>
        <source>The plan has a value that it does not use</source>
        <translation>في الخطة قيمة لا تستخدمها</translation>
    </message>
    <message numerus="yes">
        <source>%1 (likewise for %n more servers)</source>
        <translation>
            <numerusform>%1 (وكذلك في %n خادم آخر)</numerusform>
            <numerusform>%1 (وكذلك في خادم واحد آخر)</numerusform>
            <numerusform>%1 (وكذلك في خادمين آخرين)</numerusform>
            <numerusform>%1 (وكذلك في %n خوادم أخرى)</numerusform>
            <numerusform>%1 (وكذلك في %n خادمًا آخر)</numerusform>
            <numerusform>%1 (وكذلك في %n خادم آخر)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a NameNode: %2</source>
        <translation>%1 ليس NameNode: %2</translation>
    </message>
    <message>
        <source>it is an HBase server</source>
        <translation>إنه خادم HBase</translation>
    </message>
    <message>
        <source>Check the port. It is in fs.defaultFS of the NameNode&apos;s core-site.xml, usually 8020 or 9000, not the web port</source>
        <translation>تحقق من المنفذ. تجده في fs.defaultFS في ملف core-site.xml لـ NameNode، وهو عادةً 8020 أو 9000، وليس منفذ الويب</translation>
    </message>
    <message>
        <source>%1 uses version %2 of Hadoop&apos;s IPC, so it is older than Hadoop 2.1</source>
        <translation>يستخدم %1 الإصدار %2 من بروتوكول IPC في Hadoop، فهو أقدم من Hadoop 2.1</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper address</source>
        <translation>%1 ليس عنوان ZooKeeper صالحًا</translation>
    </message>
    <message>
        <source>%1 does not open a session within %2</source>
        <translation>لا يفتح %1 جلسة خلال %2</translation>
    </message>
    <message>
        <source>ZooKeeper did not respond for %1 within %2</source>
        <translation>لم يستجب ZooKeeper بشأن %1 خلال %2</translation>
    </message>
    <message>
        <source>ZooKeeper denies access to %1</source>
        <translation>يرفض ZooKeeper الوصول إلى %1</translation>
    </message>
    <message>
        <source>ZooKeeper cannot read %1: %2</source>
        <translation>يتعذر على ZooKeeper قراءة %1: %2</translation>
    </message>
    <message>
        <source>the server no longer offers it</source>
        <translation>لم يعد الخادم يوفره</translation>
    </message>
    <message>
        <source>Reinstall MariaDB Connector/C, or the portable archive of DAS Setup. Details: %1</source>
        <translation>أعد تثبيت MariaDB Connector/C، أو النسخة المحمولة من DAS Setup. التفاصيل: %1</translation>
    </message>
    <message>
        <source>Spark uses the leading analyzer&apos;s folder on all analyzers. A deployment over SSH creates such links, and START-HERE.txt has the command.</source>
        <translation>يستخدم Spark مجلد المحلل القائد على كل المحللات. ينشئ النشر عبر SSH مثل هذه الروابط، ويحتوي START-HERE.txt على الأمر.</translation>
    </message>
    <message>
        <source>Keep them if your cluster already uses this folder. A new cluster needs an empty one</source>
        <translation>أبقِها إذا كان عنقودك يستخدم هذا المجلد بالفعل. يحتاج العنقود الجديد إلى مجلد فارغ</translation>
    </message>
    <message>
        <source>Prints a log to the standard error output</source>
        <translation>يطبع سجلًا إلى مخرج الأخطاء القياسي</translation>
    </message>
    <message>
        <source>a plan cannot contain a password; remove it, and enter it in the window, or use --secrets FILE or the environment</source>
        <translation>لا يمكن أن تحتوي الخطة على كلمة مرور؛ أزلها وأدخلها في النافذة، أو استخدم --secrets FILE أو متغيرات البيئة</translation>
    </message>
    <message>
        <source>Enter a datasource; the Review page and `das-setup diff` show where</source>
        <translation>أدخل مصدر بيانات؛ لمعرفة الموضع راجع صفحة المراجعة أو `das-setup diff`</translation>
    </message>
    <message>
        <source>Add the mount; the Review page and `das-setup diff` show it</source>
        <translation>أضف نقطة التركيب؛ للاطلاع عليها راجع صفحة المراجعة أو `das-setup diff`</translation>
    </message>
    <message>
        <source>List the tables in purge-include-tables, or enter the days to keep events on the Event store page (eventStore.keepDays in the plan file)</source>
        <translation>أدرج الجداول في purge-include-tables، أو أدخل أيام الاحتفاظ بالأحداث في صفحة مخزن الأحداث (eventStore.keepDays في ملف الخطة)</translation>
    </message>
    <message>
        <source>Enter the days to keep events on the Event store page (eventStore.keepDays in the plan file). That purges only the tables of raw events</source>
        <translation>أدخل أيام الاحتفاظ بالأحداث في صفحة مخزن الأحداث (eventStore.keepDays في ملف الخطة). فذلك يطهّر جداول الأحداث الخام فقط</translation>
    </message>
    <message>
        <source>Choose the whole installation folder. To import only some configuration files, name the product: das-setup import --product ID</source>
        <translation>اختر مجلد التثبيت بأكمله. لاستيراد بعض ملفات الإعداد فقط، حدد المنتج: das-setup import --product ID</translation>
    </message>
    <message>
        <source>Review the change: open the Review page, or run `das-setup diff`</source>
        <translation>راجع التغيير: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>It is not in the plan, because only the nodes have named it. Use it only if you trust that host (ssh/jumpHost in the plan file).</source>
        <translation>ليس في الخطة، لأن العقد وحدها هي التي ذكرته. استخدمه فقط إذا كنت تثق بذلك المضيف (ssh/jumpHost في ملف الخطة).</translation>
    </message>
    <message>
        <source>It is not in the plan, because no other node confirms it. Use it only if that is your user (ssh/user in the plan file).</source>
        <translation>ليس في الخطة لأنه لا تؤكده أي عقدة أخرى. استخدمه فقط إذا كان هو مستخدمك (ssh/user في ملف الخطة).</translation>
    </message>
    <message>
        <source>Check their addresses. When they respond, open the Review page, or run `das-setup diff`</source>
        <translation>تحقق من عناوينها. عندما تستجيب، افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Review the differences: open the Review page, or run `das-setup diff`</source>
        <translation>راجع الاختلافات: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Add the driver&apos;s jar to the plan, or download it on the Review page or with --fetch-jars</source>
        <translation>أضف ملف jar لبرنامج التشغيل إلى الخطة، أو نزّله في صفحة المراجعة أو باستخدام --fetch-jars</translation>
    </message>
    <message>
        <source>%1 is a standalone server without an address; create a bundle, or deploy into its folder on its host (`das-setup deploy --local`)</source>
        <translation>%1 خادم مستقل بلا عنوان؛ أنشئ رزمة، أو انشر في مجلده على مضيفه (`das-setup deploy --local`)</translation>
    </message>
    <message>
        <source>A deployment over SSH does not support Secure Vault, which asks for the keystore password on each host. If the nodes have a vault, create bundles, or deploy into the folder on each host (`das-setup deploy --local`).</source>
        <translation>لا يدعم النشر عبر SSH ميزة Secure Vault، التي تطلب كلمة مرور مخزن المفاتيح على كل مضيف. إذا كان لدى العقد Secure Vault، فأنشئ رزمًا، أو انشر في المجلد على كل مضيف (`das-setup deploy --local`).</translation>
    </message>
    <message>
        <source>To index them later, click Index again on the Cluster page, or run `das-setup reindex`.</source>
        <translation>لفهرستها لاحقًا، انقر على «إعادة الفهرسة» في صفحة العنقود، أو شغّل `das-setup reindex`.</translation>
    </message>
    <message>
        <source>Open the cluster port in both directions, and compare the members (on the Review page, or with `das-setup diff`). If the parts do not merge, restart the smaller one</source>
        <translation>افتح منفذ العنقود في الاتجاهين، وقارن الأعضاء (في صفحة المراجعة، أو باستخدام `das-setup diff`). إذا لم تندمج الأجزاء، فأعد تشغيل أصغرها</translation>
    </message>
    <message>
        <source>Compare the node&apos;s files with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>قارن ملفات العقدة بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>When all indexers run, click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>عندما تعمل كل المفهرسات، انقر على «إعادة الفهرسة» في صفحة العنقود، أو شغّل `das-setup reindex`</translation>
    </message>
    <message>
        <source>Free port %1, compare axis2.xml with the plan (on the Review page, or with `das-setup diff`), then restart the node</source>
        <translation>حرّر المنفذ %1، وقارن axis2.xml بالخطة (في صفحة المراجعة، أو باستخدام `das-setup diff`)، ثم أعد تشغيل العقدة</translation>
    </message>
    <message>
        <source>Compare domain, addresses and members (on the Review page, or with `das-setup diff`). Open the cluster port in both directions</source>
        <translation>قارن النطاق والعناوين والأعضاء (في صفحة المراجعة، أو باستخدام `das-setup diff`). افتح منفذ العنقود في الاتجاهين</translation>
    </message>
    <message>
        <source>Compare event-processor.xml with the plan (on the Review page, or with `das-setup diff`), and find errors above this line</source>
        <translation>قارن event-processor.xml بالخطة (في صفحة المراجعة، أو باستخدام `das-setup diff`)، وابحث عن الأخطاء فوق هذا السطر</translation>
    </message>
    <message>
        <source>Set AutoCommit to false on this node: deploy the plan again</source>
        <translation>اضبط AutoCommit على false في هذه العقدة: انشر الخطة مرة أخرى</translation>
    </message>
    <message>
        <source>Start the node, or check where log4j.properties sends the log. On the command line, choose its log with --logs %1=FILE</source>
        <translation>شغّل العقدة، أو تحقق من المكان الذي يرسل إليه log4j.properties السجل. في سطر الأوامر، اختر سجلها باستخدام --logs %1=FILE</translation>
    </message>
    <message>
        <source>Restart the server (`das-setup start`)</source>
        <translation>أعد تشغيل الخادم (`das-setup start`)</translation>
    </message>
    <message>
        <source>Enter a time zone on the Nodes page (cluster/timeZone in the plan file), or give all hosts one time zone</source>
        <translation>أدخل منطقة زمنية في صفحة العقد (cluster/timeZone في ملف الخطة)، أو اجعل لكل المضيفات منطقة زمنية واحدة</translation>
    </message>
    <message>
        <source>This is only a copy of the configuration of %1. Create bundles, deploy over SSH, or choose its installation folder under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>هذه مجرد نسخة من إعدادات %1. أنشئ رزمًا، أو انشر عبر SSH، أو اختر مجلد تثبيتها ضمن «في مجلدات DAS_HOME» (&quot;localFolder&quot; في ملف الخطة)</translation>
    </message>
    <message>
        <source>The files of the imported node %1 are not on this computer. Deploy over SSH, or choose an unpacked copy of its configuration under &quot;Into DAS_HOME folders&quot; (&quot;localFolder&quot; in the plan file)</source>
        <translation>ملفات العقدة المستوردة %1 ليست على هذا الحاسوب. انشر عبر SSH، أو اختر نسخة مفكوكة الضغط من إعداداتها ضمن «في مجلدات DAS_HOME» (&quot;localFolder&quot; في ملف الخطة)</translation>
    </message>
    <message>
        <source>%1 is missing. Enter the keystore password on the Security page, or use --secrets FILE</source>
        <translation>%1 مفقودة. أدخل كلمة مرور مخزن المفاتيح في صفحة الأمان، أو استخدم --secrets FILE</translation>
    </message>
    <message>
        <source>A keystore in the PKCS12 format cannot be read without its password; convert it on the Security page, or run `das-setup keys`</source>
        <translation>لا يمكن قراءة مخزن مفاتيح بتنسيق PKCS12 دون كلمة مروره؛ حوّله في صفحة الأمان، أو شغّل `das-setup keys`</translation>
    </message>
    <message>
        <source>%1 is missing. Enter this password in the window, or use --secrets FILE</source>
        <translation>%1 مفقودة. أدخل كلمة المرور هذه في النافذة، أو استخدم --secrets FILE</translation>
    </message>
    <message>
        <source>To give all nodes the same password, enter the current one and deploy. Enter the administrator&apos;s on the Security page, and any other under &quot;Change password&quot; on the Review page. On the command line, use --secrets FILE.</source>
        <translation>لتوحيد كلمة المرور على كل العقد، أدخل الحالية ثم انشر. أدخل كلمة مرور المسؤول في صفحة الأمان، وغيرها عبر &quot;تغيير كلمة المرور&quot; في صفحة المراجعة. في سطر الأوامر، استخدم --secrets FILE.</translation>
    </message>
    <message>
        <source>DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the plan file), run WSO2&apos;s ciphertool.sh on each node, and then import the cluster</source>
        <translation>لا يفعّل DAS Setup ميزة Secure Vault. انشر من دونها (cluster/secureVault في ملف الخطة)، وشغّل ciphertool.sh من WSO2 على كل عقدة، ثم استورد العنقود</translation>
    </message>
    <message>
        <source>Renew it with the same key: with the keystore in the plan, click Renew certificate on the Security page, or run `das-setup keys --renew`. Then deploy</source>
        <translation>جدّدها بالمفتاح نفسه: مع وجود مخزن المفاتيح في الخطة، انقر على &quot;تجديد الشهادة&quot; في صفحة الأمان، أو شغّل `das-setup keys --renew`. ثم انشر</translation>
    </message>
    <message>
        <source>Give the cluster its own key pair on the Security page, or run `das-setup keys`</source>
        <translation>امنح العنقود زوج مفاتيح خاصًا به في صفحة الأمان، أو شغّل `das-setup keys`</translation>
    </message>
    <message>
        <source>The nodes would lose their key, and get another one. Publishers that trust only the current certificate could no longer connect. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>ستفقد العقد مفتاحها وتحصل على مفتاح آخر. لن يتمكن الناشرون الذين يثقون بالشهادة الحالية وحدها من الاتصال بعد ذلك. لحفظ المفتاح أولًا، انسخ مخزن المفاتيح من إحدى العقد، أو شغّل `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>This undoes the first deployment of at least one node. That node loses the settings, the passwords and the key that DAS Setup wrote. If it was set up from the product pack, it leaves the cluster. To save the key first, copy the keystore from a node, or run `das-setup keys --from-nodes`.</source>
        <translation>يتراجع هذا عن عملية النشر الأولى لعقدة واحدة على الأقل. تفقد تلك العقدة الإعدادات وكلمات المرور والمفتاح التي كتبها DAS Setup. وإذا كانت قد أُعدّت من حزمة المنتج، فإنها تغادر العنقود. لحفظ المفتاح أولًا، انسخ مخزن المفاتيح من إحدى العقد، أو شغّل `das-setup keys --from-nodes`.</translation>
    </message>
    <message>
        <source>Use a supported pattern (%1)</source>
        <translation>استخدم نمطًا مدعومًا (%1)</translation>
    </message>
    <message>
        <source>To download %1 (%2), click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>لتنزيل %1 (%2)، انقر على «تنزيل» في صفحة المراجعة، أو أضف --fetch-jars عند النشر أو إنشاء الحزم</translation>
    </message>
    <message>
        <source>To download them, click Download on the Review page, or add --fetch-jars when you deploy or create bundles</source>
        <translation>لتنزيلها، انقر على «تنزيل» في صفحة المراجعة، أو أضف --fetch-jars عند النشر أو إنشاء الحزم</translation>
    </message>
    <message>
        <source>Copy the keystore to this computer, or run `das-setup keys --from-nodes`</source>
        <translation>انسخ مخزن المفاتيح إلى هذا الحاسوب، أو شغّل `das-setup keys --from-nodes`</translation>
    </message>
    <message>
        <source>With the keystore in the plan, click Convert to JKS on the Security page, or run `das-setup keys`</source>
        <translation>مع وجود مخزن المفاتيح في الخطة، انقر على &quot;تحويل إلى JKS&quot; في صفحة الأمان، أو شغّل `das-setup keys`</translation>
    </message>
    <message>
        <source>Compare the plan with the nodes on the Review page, or run `das-setup diff`</source>
        <translation>قارن الخطة بالعقد في صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>On the Nodes page, let each new node take the settings of a running node (&quot;like&quot; in the plan file)</source>
        <translation>في صفحة العقد، اجعل كل عقدة جديدة تأخذ إعدادات عقدة عاملة (&quot;like&quot; في ملف الخطة)</translation>
    </message>
    <message>
        <source>Anyone can sign in to the management console, unless you supply another password with every deployment. In the plan file, set security/ownAdminLogin, so that a password is generated.</source>
        <translation>يستطيع أي شخص تسجيل الدخول إلى وحدة تحكم الإدارة، ما لم تقدّم كلمة مرور أخرى مع كل عملية نشر. في ملف الخطة، عيّن security/ownAdminLogin، كي تُولَّد كلمة مرور.</translation>
    </message>
    <message>
        <source>Keys in the plan file: %1</source>
        <translation>المفاتيح في ملف الخطة: %1</translation>
    </message>
    <message>
        <source>%1 has missed a change of the key or the certificate, and needs the keystore. Copy it to this computer, or run `das-setup keys --from-nodes`. Then deploy again</source>
        <translation>فات %1 تغييرٌ في المفتاح أو الشهادة، وتحتاج إلى مخزن المفاتيح. انسخه إلى هذا الحاسوب، أو شغّل `das-setup keys --from-nodes`. ثم انشر مجددًا</translation>
    </message>
    <message>
        <source>Convert its tables as the troubleshooting guide explains. The command das-setup test --json prints the SQL statements as “conversion”</source>
        <translation>حوّل جداولها كما يشرح دليل استكشاف الأخطاء. يطبع الأمر das-setup test --json عبارات SQL باسم conversion</translation>
    </message>
    <message>
        <source>Add the names of all HBase and ZooKeeper hosts to DNS or the hosts file. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>أضف أسماء كل مضيفات HBase وZooKeeper إلى DNS أو ملف hosts. يختبر «فحص المضيفات» في صفحة العقد أو `das-setup deploy --check` الاتصال من كل عقدة</translation>
    </message>
    <message>
        <source>Check that all indexers run, then index those events again: click Index again on the Cluster page, or run `das-setup reindex`</source>
        <translation>تحقق من أن كل المفهرسات تعمل، ثم أعد فهرسة تلك الأحداث: انقر على «إعادة الفهرسة» في صفحة العنقود، أو شغّل `das-setup reindex`</translation>
    </message>
    <message>
        <source>Check the NameNode&apos;s name and port. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>تحقق من اسم NameNode ومنفذه. يختبر «فحص المضيفات» في صفحة العقد أو `das-setup deploy --check` الاتصال من كل عقدة</translation>
    </message>
    <message>
        <source>Check the user&apos;s permission to commit: test the connection on the Synchronizer page, or run `das-setup test`</source>
        <translation>تحقق من إذن المستخدم بالإيداع: اختبر الاتصال في صفحة المُزامِن، أو شغّل `das-setup test`</translation>
    </message>
    <message>
        <source>Compare DeploymentSynchronizer in carbon.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>قارن DeploymentSynchronizer في carbon.xml بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare analytics-config.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>قارن analytics-config.xml بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare it with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>قارنه بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Compare registry.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>قارن registry.xml بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Convert the table to the character set binary. For API Manager&apos;s statistics, test the connection (on the Databases page, or with `das-setup test`), which explains how</source>
        <translation>حوّل الجدول إلى مجموعة الأحرف binary. لإحصاءات API Manager، اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`)، فهو يشرح الطريقة</translation>
    </message>
    <message>
        <source>Create the database on the Databases page, or run `das-setup databases`</source>
        <translation>أنشئ قاعدة البيانات في صفحة قواعد البيانات، أو شغّل `das-setup databases`</translation>
    </message>
    <message>
        <source>Deploy the plan again</source>
        <translation>انشر الخطة مرة أخرى</translation>
    </message>
    <message>
        <source>Deploy the plan again. For an imported cluster, the Review page and `das-setup diff` name the line to add to spark-defaults.conf</source>
        <translation>انشر الخطة مرة أخرى. في العنقود المستورد، تذكر صفحة المراجعة أو `das-setup diff` السطر الذي يجب إضافته إلى spark-defaults.conf</translation>
    </message>
    <message>
        <source>Drop the database, then create it on the Databases page, or run `das-setup databases --create --tables`. That adds the keys</source>
        <translation>احذف قاعدة البيانات، ثم أنشئها في صفحة قواعد البيانات، أو شغّل `das-setup databases --create --tables`. فتُضاف المفاتيح</translation>
    </message>
    <message>
        <source>Find datasource errors above this line. Compare stats-datasources.xml with the plan: open the Review page, or run `das-setup diff`</source>
        <translation>ابحث عن أخطاء مصادر البيانات فوق هذا السطر. قارن stats-datasources.xml بالخطة: افتح صفحة المراجعة، أو شغّل `das-setup diff`</translation>
    </message>
    <message>
        <source>Grant that user read, write and create on the namespace default, then restart the server. The connection test (on the Event store page, or with `das-setup test`) names the grant</source>
        <translation>امنح ذلك المستخدم القراءة والكتابة والإنشاء في مساحة الأسماء default، ثم أعد تشغيل الخادم. يذكر اختبار الاتصال (في صفحة مخزن الأحداث، أو باستخدام `das-setup test`) أمر المنح</translation>
    </message>
    <message>
        <source>Read the SQL message in this line. Test the connection (on the Databases page, or with `das-setup test`)</source>
        <translation>اقرأ رسالة SQL في هذا السطر. اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`)</translation>
    </message>
    <message>
        <source>Set localMemberHost to the node&apos;s address: deploy the plan again</source>
        <translation>اضبط localMemberHost على عنوان العقدة: انشر الخطة مرة أخرى</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which checks the privileges and the server&apos;s settings. If it passes after a switchover of the database, restart the server, whose pool still uses the old primary. Otherwise compare rdbms-config.xml with the original file</source>
        <translation>اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`) لفحص الامتيازات وإعدادات الخادم. إذا نجح بعد تبديل قاعدة البيانات فأعد تشغيل الخادم لأن مجمّعه ما زال يستخدم الخادم الأساسي القديم، وإلا فقارن rdbms-config.xml بالملف الأصلي</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the setting that is needed</source>
        <translation>اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`)، فهو يحدد الإعداد المطلوب</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`), which names the tables and the statement that corrects them</source>
        <translation>اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`)، فهو يحدد الجداول والعبارة التي تصححها</translation>
    </message>
    <message>
        <source>Test the connection (on the Databases page, or with `das-setup test`). Compare the datasource with cipher-text.properties</source>
        <translation>اختبر الاتصال (في صفحة قواعد البيانات، أو باستخدام `das-setup test`). قارن مصدر البيانات بالملف cipher-text.properties</translation>
    </message>
    <message>
        <source>a backup of its edited files stays in das-setup-backup, and can contain passwords and the key</source>
        <translation>تبقى نسخة احتياطية من ملفاتها المعدّلة في das-setup-backup، وقد تحتوي على كلمات المرور والمفتاح</translation>
    </message>
    <message>
        <source>%1 can only be used with %2</source>
        <translation>لا يمكن استخدام %1 إلا مع %2</translation>
    </message>
    <message>
        <source>Remove %1, because SSH is not used</source>
        <translation>أزل %1، لأن SSH غير مستخدم</translation>
    </message>
    <message>
        <source>Prints the SQL that creates the databases and their user, or creates the databases</source>
        <translation>يطبع أوامر SQL التي تنشئ قواعد البيانات ومستخدمها، أو ينشئ قواعد البيانات</translation>
    </message>
    <message>
        <source>Repeat this command with --fetch-jars, or after you have added these jars to the plan. Otherwise, each node&apos;s administrator must add them, as START-HERE.txt describes.</source>
        <translation>كرّر هذا الأمر مع --fetch-jars، أو بعد إضافة ملفات jar هذه إلى الخطة. وإلا فعلى مسؤول كل عقدة إضافتها كما يشرح START-HERE.txt.</translation>
    </message>
    <message>
        <source>What changes</source>
        <translation>ما يتغير</translation>
    </message>
    <message>
        <source>Choose a value for %1, and pass it for each node with --secrets FILE or %2. With --node, none is generated, because all nodes need the same one</source>
        <translation>اختر قيمة لـ %1، ومرّرها لكل عقدة باستخدام --secrets FILE أو %2. مع --node لا تُولَّد أي قيمة، لأن كل العقد تحتاج إلى القيمة نفسها</translation>
    </message>
    <message>
        <source>Enter them as urlOptions of the connection in the plan</source>
        <translation>أدخلها في urlOptions الخاص بالاتصال في الخطة</translation>
    </message>
    <message>
        <source>Enter them as driverJar and urlOptions of the connection in the plan, and %1 as driverClass. Then run `das-setup test --fetch-jars`</source>
        <translation>أدخلها في driverJar و urlOptions الخاصين بالاتصال في الخطة، وأدخل %1 في driverClass. ثم شغّل `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>The user and the password were not tested</source>
        <translation>لم يُختبر المستخدم وكلمة المرور</translation>
    </message>
    <message>
        <source>Compression codec of Spark</source>
        <translation>برنامج ترميز الضغط في Spark</translation>
    </message>
    <message>
        <source>%1 is a presenter in HA mode</source>
        <translation>%1 عقدة عرض (presenter) في وضع HA</translation>
    </message>
    <message>
        <source>It never processes events, so it cannot take over from a worker. It stays a presenter, unless you change its roles.</source>
        <translation>لا تعالج الأحداث أبدًا، لذا لا يمكنها أن تحل محل عامل. وتبقى عقدة عرض ما لم تغيّر أدوارها.</translation>
    </message>
    <message>
        <source>Send no events to it</source>
        <translation>لا ترسل إليها أحداثًا</translation>
    </message>
    <message>
        <source>the compression codec of Spark</source>
        <translation>برنامج ترميز الضغط في Spark</translation>
    </message>
    <message>
        <source>has no configuration file of %1 in its place. Put the files below %2, in the same folders as on the server</source>
        <translation>لا يحتوي على أي ملف إعدادات لـ %1 في موضعه. ضع الملفات تحت %2، في المجلدات نفسها كما على الخادم</translation>
    </message>
    <message>
        <source>No node has a key of its own in the JKS format. Copy a keystore of another format by hand. To create a key, run `das-setup keys` without --from-nodes</source>
        <translation>ليس لأي عقدة مفتاح خاص بها بتنسيق JKS. انسخ مخزن المفاتيح يدويًا إذا كان بتنسيق آخر. لإنشاء مفتاح، شغّل `das-setup keys` دون --from-nodes</translation>
    </message>
    <message>
        <source>%1 still contains the old address %2 (lines: %3); change it there if it means this node</source>
        <translation>لا يزال %1 يحتوي على العنوان القديم %2 (الأسطر: %3)؛ غيّره هناك إذا كان يشير إلى هذه العقدة</translation>
    </message>
    <message>
        <source>%1 is copied from %2, and still contains %3 (lines: %4); change it there if it means this node</source>
        <translation>يُنسخ %1 من %2، ولا يزال يحتوي على %3 (الأسطر: %4)؛ غيّره هناك إذا كان يشير إلى هذه العقدة</translation>
    </message>
    <message>
        <source>The certificate of the nodes changes.</source>
        <translation>ستتغير شهادة العقد.</translation>
    </message>
    <message>
        <source>New jar: %1</source>
        <translation>ملف jar جديد: %1</translation>
    </message>
    <message>
        <source>Removed jar: %1</source>
        <translation>ملف jar مُزال: %1</translation>
    </message>
    <message>
        <source>Changed files: %1</source>
        <translation>الملفات المتغيرة: %1</translation>
    </message>
    <message>
        <source>Adapts the rules to the new list of ports.</source>
        <translation>يعدّل القواعد وفق قائمة المنافذ الجديدة.</translation>
    </message>
    <message>
        <source>Trust the new certificate before any node restarts, and keep the present one. Otherwise the publishers send nothing.</source>
        <translation>ثق بالشهادة الجديدة قبل إعادة تشغيل أي عقدة، واحتفظ بالشهادة الحالية. وإلا فلن يرسل الناشرون شيئًا.</translation>
    </message>
    <message>
        <source>Install each zip on its node</source>
        <translation>تثبيت كل ملف zip على عقدته</translation>
    </message>
    <message>
        <source>Read the instructions in each changed folder</source>
        <translation>قراءة التعليمات في كل مجلد تغيّر</translation>
    </message>
    <message>
        <source>Close the event ports of all receivers</source>
        <translation>إغلاق منافذ الأحداث في كل المستقبِلات</translation>
    </message>
    <message>
        <source>Otherwise events are lost while the servers start.</source>
        <translation>وإلا فستُفقد أحداث أثناء بدء الخوادم.</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>إعادة تشغيل %1</translation>
    </message>
    <message>
        <source>The other nodes keep running.</source>
        <translation>تواصل العقد الأخرى العمل.</translation>
    </message>
    <message>
        <source>Stop all nodes</source>
        <translation>إيقاف كل العقد</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes. It loses the counts of the last minute, the state of execution plans, and the events that exceed a publisher&apos;s queue.</source>
        <translation>يتوقف العنقود بضع دقائق. ويفقد تعدادات الدقيقة الأخيرة، وحالة خطط التنفيذ، والأحداث التي تتجاوز سعة طابور الناشر.</translation>
    </message>
    <message>
        <source>Nodes in two time zones would spoil the daily sums.</source>
        <translation>وجود عقد في منطقتين زمنيتين سيفسد المجاميع اليومية.</translation>
    </message>
    <message>
        <source>Start all nodes</source>
        <translation>تشغيل كل العقد</translation>
    </message>
    <message>
        <source>Wait until the start has ended.</source>
        <translation>انتظر حتى يكتمل البدء.</translation>
    </message>
    <message>
        <source>%1 starts first. No node waits for the end of another one&apos;s start.</source>
        <translation>يبدأ %1 أولًا. ولا تنتظر أي عقدة اكتمال بدء عقدة أخرى.</translation>
    </message>
    <message>
        <source>Open the event ports</source>
        <translation>فتح منافذ الأحداث</translation>
    </message>
    <message>
        <source>Wait until all nodes have started.</source>
        <translation>انتظر حتى يكتمل بدء كل العقد.</translation>
    </message>
    <message>
        <source>Wait until all nodes have started. Open those of %1 first, and the others a minute later.</source>
        <translation>انتظر حتى يكتمل بدء كل العقد. افتح منافذ %1 أولًا، ثم البقية بعد دقيقة.</translation>
    </message>
    <message>
        <source>Check the nodes</source>
        <translation>فحص العقد</translation>
    </message>
    <message>
        <source>Each administrator sends you the status of the node.</source>
        <translation>يرسل إليك كل مسؤول حالة العقدة.</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>ما يجب فعله</translation>
    </message>
    <message>
        <source>Earlier changes have steps of their own, which the runbook lists. Make sure that they were done.</source>
        <translation>للتغييرات السابقة خطوات خاصة بها يسردها دليل التشغيل. تأكد من أنها نُفّذت.</translation>
    </message>
    <message>
        <source>Passes its shards to the other indexers, or searches can miss events. Then clears its passwords and its key.</source>
        <translation>ينقل أجزاء الفهرس الخاصة به إلى المفهرسات الأخرى، وإلا فقد تُغفل عمليات البحث أحداثًا. ثم يمسح كلمات مروره ومفتاحه.</translation>
    </message>
    <message>
        <source>Clears its passwords and its key.</source>
        <translation>يمسح كلمات مروره ومفتاحه.</translation>
    </message>
    <message>
        <source>The password is right, and the databases exist.</source>
        <translation>كلمة المرور صحيحة، وقواعد البيانات موجودة.</translation>
    </message>
    <message>
        <source>The nodes&apos; driver was not run.</source>
        <translation>لم يُشغَّل برنامج التشغيل الخاص بالعقد.</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept service-password. Otherwise, create the bundles again with the current password.</source>
        <translation>تحتوي هذه الرزم على كلمة مرور لقاعدة البيانات أو لـ Subversion تختلف عما في الملفات أو الرزم السابقة لهذه العقد: %1. إذا كنت تقصد ذلك، فاطلب من مسؤوليها التثبيت باستخدام --accept service-password. وإلا فأعد إنشاء الرزم بكلمة المرور الحالية.</translation>
    </message>
    <message>
        <source>The nodes get another key. All publishers must trust its certificate before any node restarts, or they send no events. Passwords that the servers have encrypted with the present key must be entered again. The page &quot;The cluster&apos;s key pair&quot; of the guide has the steps.</source>
        <translation>ستحصل العقد على مفتاح آخر. يجب أن يثق كل الناشرين بشهادته قبل إعادة تشغيل أي عقدة، وإلا فلن يرسلوا أحداثًا. ويجب إعادة إدخال كلمات المرور التي شفّرتها الخوادم بالمفتاح الحالي. تجد الخطوات في صفحة &quot;The cluster&apos;s key pair&quot; من الدليل.</translation>
    </message>
    <message>
        <source>The servers return to their earlier databases, and no longer show what they have stored since. DAS Setup copies no data.</source>
        <translation>تعود الخوادم إلى قواعد بياناتها السابقة، ولن تعرض ما خزّنته منذ ذلك الحين. لا ينسخ DAS Setup أي بيانات.</translation>
    </message>
    <message>
        <source>The earlier registry mounts delete the dashboards and settings in the local registries.</source>
        <translation>تحذف تركيبات سجل الموارد السابقة لوحات المعلومات والإعدادات في سجلات الموارد المحلية.</translation>
    </message>
    <message>
        <source>The Subversion URL changes, but a server keeps the URL of its working copy until you run &quot;svn relocate&quot; there.</source>
        <translation>سيتغير عنوان URL لـ Subversion، لكن الخادم يحتفظ بعنوان URL لنسخة العمل لديه إلى أن تشغّل &quot;svn relocate&quot; هناك.</translation>
    </message>
    <message>
        <source>Delete older events from now on?</source>
        <translation>هل تريد حذف الأحداث الأقدم من الآن فصاعدًا؟</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password?</source>
        <translation>هل تريد تغيير كلمة مرور المسؤول؟</translation>
    </message>
    <message>
        <source>Change the password of a database or of Subversion?</source>
        <translation>هل تريد تغيير كلمة مرور قاعدة بيانات أو Subversion؟</translation>
    </message>
    <message>
        <source>Change the JDBC driver or the SVN client libraries?</source>
        <translation>هل تريد تغيير برنامج تشغيل JDBC أو مكتبات عميل SVN؟</translation>
    </message>
    <message>
        <source>Change the Subversion URL?</source>
        <translation>هل تريد تغيير عنوان URL لـ Subversion؟</translation>
    </message>
    <message>
        <source>Compared with the folders that were written on %1.</source>
        <translation>مقارنةً بالمجلدات التي كُتبت في %1.</translation>
    </message>
    <message>
        <source>Nothing differs from the folders that were written on %1.</source>
        <translation>لا شيء يختلف عن المجلدات التي كُتبت في %1.</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that is newer, or whose version cannot be compared with it. An older jar may be unable to connect. To keep the jar of the nodes, remove the other from the plan.</source>
        <translation>يحل برنامج تشغيل JDBC أو مكتبة عميل SVN في الخطة محل ملف أحدث، أو ملف لا يمكن مقارنة إصداره به. قد يعجز ملف jar الأقدم عن الاتصال. للاحتفاظ بملف jar الموجود على العقد، أزل الآخر من الخطة.</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older?</source>
        <translation>هل تريد استبدال ملف jar بآخر قد يكون أقدم؟</translation>
    </message>
    <message>
        <source>Replace the jar with one that may be older</source>
        <translation>استبدال ملف jar بآخر قد يكون أقدم</translation>
    </message>
    <message>
        <source>The plan&apos;s JDBC driver or SVN client library replaces one that all servers of Enterprise Integrator in that folder share. Restart the others too, if they use it. To keep the jar, remove the other from the plan.</source>
        <translation>يحل برنامج تشغيل JDBC أو مكتبة عميل SVN في الخطة محل ملف تتشاركه كل خوادم Enterprise Integrator في ذلك المجلد. أعد تشغيل الخوادم الأخرى أيضًا إذا كانت تستخدمه. للاحتفاظ بملف jar، أزل الآخر من الخطة.</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too?</source>
        <translation>هل تريد استبدال ملف jar للخوادم الأخرى أيضًا؟</translation>
    </message>
    <message>
        <source>Replace the jar for the other servers too</source>
        <translation>استبدال ملف jar للخوادم الأخرى أيضًا</translation>
    </message>
    <message>
        <source>%1 is not on this computer yet</source>
        <translation>%1 غير موجود على هذا الحاسوب بعد</translation>
    </message>
    <message>
        <source>%1 ignores the URL parameter sslMode</source>
        <translation>يتجاهل %1 معامل URL المسمى sslMode</translation>
    </message>
    <message>
        <source>The nodes would not encrypt or verify as the parameter demands.</source>
        <translation>لن تشفّر العقد الاتصال أو تتحقق منه كما يحدد هذا المعامل.</translation>
    </message>
    <message>
        <source>Use %1 with %2</source>
        <translation>استخدم %1 مع %2</translation>
    </message>
    <message>
        <source>The private key may be one that WSO2 has published</source>
        <translation>قد يكون المفتاح الخاص أحد المفاتيح التي نشرتها WSO2</translation>
    </message>
    <message>
        <source>Its certificate has WSO2&apos;s subject, but the key is none of the known default keys. DAS Setup protects it as your own.</source>
        <translation>تحمل شهادته موضوع WSO2، لكن المفتاح ليس من المفاتيح الافتراضية المعروفة. يحميه DAS Setup على أنه مفتاحك.</translation>
    </message>
    <message>
        <source>If you have not created this key yourself, give the cluster a new key pair</source>
        <translation>إذا لم تنشئ هذا المفتاح بنفسك، فامنح العنقود زوج مفاتيح جديدًا</translation>
    </message>
    <message>
        <source>%1 has the line ends of Windows in %2</source>
        <translation>يحتوي %1 على نهايات أسطر Windows في %2</translation>
    </message>
    <message>
        <source>The shell cannot run that script, so the server does not start.</source>
        <translation>يتعذر على shell تشغيل ذلك البرنامج النصي، لذا لا يبدأ الخادم.</translation>
    </message>
    <message>
        <source>Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>حوّل الملف باستخدام dos2unix، أو انسخه من الحزمة الأصلية</translation>
    </message>
    <message>
        <source>Spark has no codec &quot;%1&quot;</source>
        <translation>ليس في Spark برنامج ترميز باسم &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Spark would fail to start.</source>
        <translation>سيفشل بدء Spark.</translation>
    </message>
    <message>
        <source>Encrypt the connection</source>
        <translation>تشفير الاتصال</translation>
    </message>
    <message>
        <source>Check the user and the password</source>
        <translation>تحقق من المستخدم وكلمة المرور</translation>
    </message>
    <message>
        <source>The driver has signed in</source>
        <translation>سجّل برنامج التشغيل الدخول</translation>
    </message>
    <message>
        <source>Requires the driver</source>
        <translation>يتطلب برنامج التشغيل</translation>
    </message>
    <message>
        <source>The nodes must trust the certificate too. Only the check of the driver tests that</source>
        <translation>يجب أن تثق العقد بالشهادة أيضًا. ولا يختبر ذلك إلا فحص برنامج التشغيل</translation>
    </message>
    <message>
        <source>Not all region servers were tested, because the time was up</source>
        <translation>لم تُختبر كل خوادم المناطق، لأن الوقت انتهى</translation>
    </message>
    <message>
        <source>Allow more time for the test</source>
        <translation>امنح الاختبار وقتًا أطول</translation>
    </message>
    <message>
        <source>The driver was not run: %1</source>
        <translation>لم يُشغَّل برنامج التشغيل: %1</translation>
    </message>
    <message>
        <source>this computer has no trusted copy of its jar</source>
        <translation>لا يوجد على هذا الحاسوب ملف jar له يُسمح بتشغيله</translation>
    </message>
    <message>
        <source>Click Download or choose the nodes&apos; jar on the Databases page, or run `das-setup test --fetch-jars`</source>
        <translation>انقر «تنزيل» أو اختر ملف jar الخاص بالعقد في صفحة قواعد البيانات، أو شغّل `das-setup test --fetch-jars`</translation>
    </message>
    <message>
        <source>this build lacks the program for that</source>
        <translation>تفتقر هذه النسخة إلى البرنامج اللازم لذلك</translation>
    </message>
    <message>
        <source>Install a JDK, and build DAS Setup again</source>
        <translation>ثبّت JDK، ثم أعد بناء DAS Setup</translation>
    </message>
    <message>
        <source>this computer has no Java</source>
        <translation>لا توجد Java على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Install Java 8 or later, and test again</source>
        <translation>ثبّت Java 8 أو أحدث، ثم أعد الاختبار</translation>
    </message>
    <message>
        <source>%1 needs a newer Java than the nodes have</source>
        <translation>يحتاج %1 إلى إصدار Java أحدث مما لدى العقد</translation>
    </message>
    <message>
        <source>Import the certificate of the server&apos;s authority (CA) into client-truststore.jks of the product pack or of each node</source>
        <translation>استورد شهادة المرجع المصدق (CA) للخادم إلى client-truststore.jks في حزمة المنتج أو في كل عقدة</translation>
    </message>
    <message>
        <source>no database exists yet</source>
        <translation>لا توجد أي قاعدة بيانات بعد</translation>
    </message>
    <message>
        <source>Create the databases, and test again</source>
        <translation>أنشئ قواعد البيانات، ثم أعد الاختبار</translation>
    </message>
    <message>
        <source>it needs certificates or host names that only the nodes have</source>
        <translation>يحتاج إلى شهادات أو أسماء مضيفات لا تتوفر إلا لدى العقد</translation>
    </message>
    <message>
        <source>After the first start, look for errors of the database in a node&apos;s log</source>
        <translation>بعد البدء الأول، ابحث عن أخطاء قاعدة البيانات في سجل إحدى العقد</translation>
    </message>
    <message>
        <source>Check the password, and that the user may sign in from this host</source>
        <translation>تحقق من كلمة المرور، ومن أنه يُسمح للمستخدم بتسجيل الدخول من هذا المضيف</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. Also check the privileges of the user from this host</source>
        <translation>اختبر الاتصال في صفحة قواعد البيانات، أو شغّل `das-setup test`. وتحقق أيضًا من امتيازات المستخدم من هذا المضيف</translation>
    </message>
    <message>
        <source>%1 rejects some time zones of the database host, such as daylight saving time</source>
        <translation>يرفض %1 بعض المناطق الزمنية لمضيف قاعدة البيانات، مثل مناطق التوقيت الصيفي</translation>
    </message>
    <message>
        <source>Use Connector/J 8.0.23 or newer, or add that host&apos;s time zone to the JDBC URL, as in serverTimezone=Europe/Berlin</source>
        <translation>استخدم Connector/J 8.0.23 أو أحدث، أو أضف المنطقة الزمنية لذلك المضيف إلى عنوان JDBC URL، مثل serverTimezone=Europe/Berlin</translation>
    </message>
    <message>
        <source>%1 does not report the database as MySQL, so analytics will not recognize it</source>
        <translation>لا يعرّف %1 قاعدة البيانات على أنها MySQL، لذا لن تتعرف عليها التحليلات</translation>
    </message>
    <message>
        <source>Add useMysqlMetadata=true to the JDBC URL, or use MySQL Connector/J</source>
        <translation>أضف useMysqlMetadata=true إلى عنوان JDBC URL، أو استخدم MySQL Connector/J</translation>
    </message>
    <message>
        <source>The driver encrypts the connection only if the JDBC URL requires it</source>
        <translation>لا يشفّر برنامج التشغيل الاتصال إلا إذا اشترط عنوان JDBC URL ذلك</translation>
    </message>
    <message>
        <source>The driver does not encrypt a connection, although the URL parameters ask for that</source>
        <translation>لا يشفّر برنامج التشغيل أحد الاتصالات، مع أن معاملات URL تطلب ذلك</translation>
    </message>
    <message>
        <source>Test the connection on the Databases page, or run `das-setup test`. The test offers a driver and URL parameters that work</source>
        <translation>اختبر الاتصال في صفحة قواعد البيانات، أو شغّل `das-setup test`. يقترح الاختبار برنامج تشغيل ومعاملات URL صالحة للعمل</translation>
    </message>
    <message>
        <source>Turn on TLS on the server, or remove these parameters from the JDBC URL</source>
        <translation>فعّل TLS على الخادم، أو أزل هذه المعاملات من عنوان JDBC URL</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and the URL parameters %2</source>
        <translation>لتشفير الاتصال، تحتاج العقد إلى %1 ومعاملات URL التالية: %2</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need the URL parameters %1</source>
        <translation>لتشفير الاتصال، تحتاج العقد إلى معاملات URL التالية: %1</translation>
    </message>
    <message>
        <source>The driver connects only to the primary server</source>
        <translation>لا يتصل برنامج التشغيل إلا بالخادم الأساسي</translation>
    </message>
    <message>
        <source>The nodes accept it, but this test does not. To test the rest, set the environment variable SSL_CERT_FILE to a PEM file with its issuer</source>
        <translation>تقبلها العقد، لكن هذا الاختبار لا يقبلها. لاختبار الباقي، عيّن متغير البيئة SSL_CERT_FILE إلى ملف PEM يحتوي على جهة إصدارها</translation>
    </message>
    <message>
        <source>Check address, port and firewall, and the driver of an encrypted connection. Check hosts on the Nodes page, or `das-setup deploy --check`, tests the connection from each node</source>
        <translation>تحقق من العنوان والمنفذ وجدار الحماية، ومن برنامج التشغيل إذا كان الاتصال مشفّرًا. يختبر «فحص المضيفات» في صفحة العقد، أو `das-setup deploy --check`، الاتصال من كل عقدة</translation>
    </message>
    <message>
        <source>These bundles have another database or Subversion password than the folders of: %1.</source>
        <translation>تحتوي هذه الرزم على كلمة مرور لقاعدة البيانات أو لـ Subversion تختلف عما في مجلدات هذه العقد: %1.</translation>
    </message>
    <message>
        <source>The nodes would fail in the same way. Check the URL parameters and the version of the driver</source>
        <translation>ستفشل العقد بالطريقة نفسها. تحقق من معاملات URL ومن إصدار برنامج التشغيل</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need other URL parameters.</source>
        <translation>لتشفير الاتصال، تحتاج العقد إلى معاملات URL أخرى.</translation>
    </message>
    <message>
        <source>To encrypt the connection, the nodes need %1 and other URL parameters.</source>
        <translation>لتشفير الاتصال، تحتاج العقد إلى %1 ومعاملات URL أخرى.</translation>
    </message>
    <message>
        <source>Follow the node&apos;s UPDATE.txt, or restart it with DAS Setup</source>
        <translation>اتبع ملف UPDATE.txt الخاص بالعقدة، أو أعد تشغيلها باستخدام DAS Setup</translation>
    </message>
    <message>
        <source>The key of the nodes changes, so passwords that they have encrypted must be entered again.</source>
        <translation>يتغير مفتاح العقد، لذا يجب إدخال كلمات المرور التي شفّرتها من جديد.</translation>
    </message>
    <message>
        <source>forever</source>
        <translation>إلى الأبد</translation>
    </message>
    <message>
        <source>Restarts one server at a time, for a cluster that cannot pause. This can damage Spark and the search index</source>
        <translation>يعيد تشغيل الخوادم واحدًا تلو الآخر، لعنقود لا يمكنه التوقف مؤقتًا. قد يضر ذلك بـ Spark وبفهرس البحث</translation>
    </message>
    <message>
        <source>Stops all servers together, and starts them again</source>
        <translation>يوقف كل الخوادم معًا، ثم يشغّلها من جديد</translation>
    </message>
    <message>
        <source>It asks first, and changes no files. The event ports are closed meanwhile. With --node or --rolling, a server restarts only while the nodes that share its roles are running. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>يسأل أولًا، ولا يغيّر أي ملفات. تكون منافذ الأحداث مغلقة في أثناء ذلك. مع --node أو --rolling لا يعاد تشغيل خادم إلا والعقد التي تشاركه أدواره قيد التشغيل. رمز الخروج 1: فشلت إحدى العقد، أو لا يعمل العنقود بعد ذلك.</translation>
    </message>
    <message>
        <source>The bundles were created without the database driver, so the servers do not start yet. Open this page in a browser to continue: %1</source>
        <translation>أُنشئت الرزم من دون برنامج تشغيل قاعدة البيانات، لذا لا تبدأ الخوادم بعد. افتح هذه الصفحة في متصفح للمتابعة: %1</translation>
    </message>
    <message>
        <source>It checks all nodes first, shows what will change, and asks before it stops a running server. Over SSH, missing databases and tables are created, and all servers stop and start together if a change needs a restart. Deployed nodes keep their passwords, unless --secrets or the environment has new ones. With --local, it needs no root, and Java and a network only for --fetch-jars. Ctrl-C stops after the current step; the same command resumes from there. Exit code 1: a node failed, or the cluster is not working afterwards.</source>
        <translation>يفحص الأمر كل العقد أولًا، ويعرض ما سيتغير، ويسأل قبل إيقاف خادم قيد التشغيل. عبر SSH، تُنشأ قواعد البيانات والجداول الناقصة، وتتوقف كل الخوادم وتبدأ معًا إذا تطلّب تغيير إعادة التشغيل. تحتفظ العقد المنشورة بكلمات مرورها، ما لم توجد كلمات جديدة في --secrets أو في البيئة. مع --local لا يحتاج إلى root، ولا يحتاج إلى Java والشبكة إلا من أجل --fetch-jars. يوقفه Ctrl-C بعد الخطوة الحالية؛ ويستأنف الأمر نفسه من هناك. رمز الخروج 1: فشلت عقدة، أو لا يعمل العنقود بعد ذلك.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in the keyring. The previous one is kept there with its date.</source>
        <translation>قيمة %1 التي مرّرتها هي الآن المحفوظة في حلقة المفاتيح. تبقى القيمة السابقة هناك مع تاريخها.</translation>
    </message>
    <message>
        <source>The %1 that you have passed is now the one that is saved in %2. The previous one is kept with its date.</source>
        <translation>قيمة %1 التي مرّرتها هي الآن المحفوظة في %2. تبقى القيمة السابقة مع تاريخها.</translation>
    </message>
    <message>
        <source>Keep passing %1, because it could not be saved: %2</source>
        <translation>واصل تمرير %1، لأن حفظها تعذّر: %2</translation>
    </message>
    <message>
        <source>Use InnoDB instead of M&amp;yISAM</source>
        <translation>استخدام InnoDB بدلًا من MyISAM(&amp;Y)</translation>
    </message>
    <message>
        <source>Close the event ports when systemd starts a receiver</source>
        <translation>إغلاق منافذ الأحداث عندما يشغّل systemd مستقبِلًا</translation>
    </message>
    <message>
        <source>A starting receiver accepts events and loses them. After a reboot or a crash, the service then runs a script as root that keeps publishers away. This needs nft or iptables on the host.</source>
        <translation>يقبل المستقبِل الأحداث في أثناء بدئه ثم يفقدها. بعد إعادة إقلاع أو انهيار، تشغّل الخدمة عندئذ برنامجًا نصيًا بصلاحيات root يُبعد الناشرين. يتطلب ذلك nft أو iptables على المضيف.</translation>
    </message>
    <message>
        <source>New node: %1 (%2)</source>
        <translation>عقدة جديدة: %1 (%2)</translation>
    </message>
    <message>
        <source>Removed node: %1 (%2)</source>
        <translation>عقدة مُزالة: %1 (%2)</translation>
    </message>
    <message>
        <source>%1 was started again, because Spark&apos;s worker shut it down while %2 restarted. Their roles were interrupted meanwhile.</source>
        <translation>شُغّلت %1 من جديد، لأن عامل Spark أوقفها في أثناء إعادة تشغيل %2. انقطعت أدوارهما في أثناء ذلك.</translation>
    </message>
    <message>
        <source>waits for the full minute</source>
        <translation>تنتظر بداية الدقيقة التالية</translation>
    </message>
    <message>
        <source>runs for two minutes before it takes over</source>
        <translation>تعمل دقيقتين قبل أن تتولى العمل</translation>
    </message>
    <message>
        <source>closes its event ports within a minute</source>
        <translation>تغلق منافذ أحداثها خلال دقيقة</translation>
    </message>
    <message>
        <source>The event ports of %1 could not be closed: %2</source>
        <translation>تعذّر إغلاق منافذ الأحداث في %1: %2</translation>
    </message>
    <message>
        <source>closes its event ports</source>
        <translation>تغلق منافذ أحداثها</translation>
    </message>
    <message>
        <source>Its log does not show that it had copied the state of the execution plans when it took over</source>
        <translation>لا يُظهر سجلها أنها كانت قد نسخت حالة خطط التنفيذ حين تولّت العمل</translation>
    </message>
    <message>
        <source>opens its event ports within a minute</source>
        <translation>تفتح منافذ أحداثها خلال دقيقة</translation>
    </message>
    <message>
        <source>Its event ports may have opened too early, so events may be lost</source>
        <translation>ربما فُتحت منافذ أحداثها مبكرًا، لذا قد تكون بعض الأحداث قد فُقدت</translation>
    </message>
    <message>
        <source>The event ports of %1 may still be closed. They open by themselves five minutes after the last step on its host.</source>
        <translation>ربما لا تزال منافذ الأحداث في %1 مغلقة. تُفتح تلقائيًا بعد خمس دقائق من آخر خطوة على مضيفها.</translation>
    </message>
    <message>
        <source>These servers are not known to be running again: %1.</source>
        <translation>لا يُعرف هل عادت هذه الخوادم إلى العمل: %1.</translation>
    </message>
    <message>
        <source>The change was rolled back, and the servers are running with their previous files.</source>
        <translation>جرى التراجع عن التغيير، والخوادم تعمل بملفاتها السابقة.</translation>
    </message>
    <message>
        <source>A shard of the index is closed on %1, so no events can be indexed again</source>
        <translation>أحد أجزاء الفهرس مغلق على %1، لذا لا يمكن إعادة فهرسة أي أحداث</translation>
    </message>
    <message>
        <source>The event ports cannot be closed on %1, because that needs root, and nft or iptables. While servers stop and start, events can therefore be lost without an error, including all that the publishers have queued.</source>
        <translation>لا يمكن إغلاق منافذ الأحداث على %1، لأن ذلك يتطلب صلاحيات root مع nft أو iptables. لذا قد تضيع أحداث دون ظهور خطأ في أثناء توقف الخوادم وبدئها، ومنها كل ما في طوابير الناشرين.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports before the stop.</source>
        <translation>تغلق قاعدة مؤقتة في جدار الحماية منافذ الأحداث قبل الإيقاف.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports until the servers have started.</source>
        <translation>تغلق قاعدة مؤقتة في جدار الحماية منافذ الأحداث إلى أن تبدأ الخوادم.</translation>
    </message>
    <message>
        <source>A temporary firewall rule closes the event ports of all receivers around each stop, so events and alerts can come a minute late.</source>
        <translation>تغلق قاعدة مؤقتة في جدار الحماية منافذ الأحداث في كل المستقبِلات عند كل إيقاف، لذا قد تتأخر الأحداث والتنبيهات دقيقة.</translation>
    </message>
    <message>
        <source>All servers stop together, for some minutes.</source>
        <translation>تتوقف كل الخوادم معًا لبضع دقائق.</translation>
    </message>
    <message>
        <source>WSO2&apos;s publishers keep up to 32,768 events each meanwhile, and drop the rest. Do not restart them. Senders over HTTP must pause. The counts of the last minute are lost, and execution plans start empty or with an old saved state.</source>
        <translation>يحتفظ كل ناشر من ناشري WSO2 في أثناء ذلك بما يصل إلى 32768 حدثًا، ويُسقط الباقي. لا تُعد تشغيلهم. يجب أن يتوقف المرسلون عبر HTTP مؤقتًا. تضيع أعداد الدقيقة الأخيرة، وتبدأ خطط التنفيذ فارغة أو بحالة محفوظة قديمة.</translation>
    </message>
    <message>
        <source>When a server stops while the others run, Spark can lose its application, a shard of the index can close, and a receiver can stop storing events. Only a restart of all servers together cures that.</source>
        <translation>عندما يتوقف خادم والخوادم الأخرى تعمل، قد يفقد Spark تطبيقه، وقد يُغلق أحد أجزاء الفهرس، وقد يتوقف مستقبِل عن تخزين الأحداث. لا يعالج ذلك إلا إعادة تشغيل كل الخوادم معًا.</translation>
    </message>
    <message>
        <source>Execution plans can lose their state, and events that arrive over HTTP can be lost.</source>
        <translation>قد تفقد خطط التنفيذ حالتها، وقد تضيع الأحداث التي تصل عبر HTTP.</translation>
    </message>
    <message>
        <source>Stop all servers, and start them again?</source>
        <translation>هل تريد إيقاف كل الخوادم ثم تشغيلها من جديد؟</translation>
    </message>
    <message>
        <source>restarts together with all others</source>
        <translation>يعاد تشغيلها مع كل العقد الأخرى</translation>
    </message>
    <message>
        <source>restarts, so that %1 becomes the active receiver again</source>
        <translation>يعاد تشغيلها لتصبح %1 المستقبِل النشط من جديد</translation>
    </message>
    <message>
        <source>All servers must stop together, because a database password, the time zone, the cluster domain or the membership settings change. Clear &quot;Restart one server at a time&quot;, or leave out --rolling</source>
        <translation>يجب أن تتوقف كل الخوادم معًا، بسبب تغيّر كلمة مرور قاعدة بيانات أو المنطقة الزمنية أو نطاق العنقود أو إعدادات العضوية. ألغِ تحديد «إعادة تشغيل الخوادم واحدًا تلو الآخر»، أو احذف --rolling</translation>
    </message>
    <message>
        <source>No server was restarted, because the state of %1 is unknown, and the others may be unable to start without it. Check that node on the Cluster page, or run `das-setup status`</source>
        <translation>لم يُعَد تشغيل أي خادم، لأن حالة %1 غير معروفة، وقد لا تستطيع العقد الأخرى البدء من دونها. افحص تلك العقدة في صفحة العنقود، أو شغّل `das-setup status`</translation>
    </message>
    <message>
        <source>No server was restarted, because the files of %1 have a new time zone, cluster domain or membership settings, which must not be mixed with the old ones. Click Restart all on the Cluster page, or run `das-setup restart` without further options</source>
        <translation>لم يُعَد تشغيل أي خادم، لأن في ملفات %1 قيمًا جديدة للمنطقة الزمنية أو نطاق العنقود أو إعدادات العضوية، ولا يجوز خلطها بالقديمة. انقر «إعادة تشغيل الكل» في صفحة العنقود، أو شغّل `das-setup restart` دون خيارات أخرى</translation>
    </message>
    <message>
        <source>%1 was not restarted, because %2 has to take over in the meantime and is not known to be running. Start that node first, or restart all servers together (`das-setup restart`)</source>
        <translation>لم يُعَد تشغيل %1، لأن على %2 أن تتولى العمل في أثناء ذلك ولا يُعرف هل تعمل. شغّل تلك العقدة أولًا، أو أعد تشغيل كل الخوادم معًا (`das-setup restart`)</translation>
    </message>
    <message>
        <source>the server stops, and the previous files are restored</source>
        <translation>يتوقف الخادم، وتُستعاد الملفات السابقة</translation>
    </message>
    <message>
        <source>Restart all nodes together: click Restart all on the Cluster page, run `das-setup restart`, or follow UPDATE.txt</source>
        <translation>أعد تشغيل كل العقد معًا: انقر «إعادة تشغيل الكل» في صفحة العنقود، أو شغّل `das-setup restart`، أو اتبع UPDATE.txt</translation>
    </message>
    <message>
        <source>In Spark&apos;s executor on %1: %2</source>
        <translation>في منفِّذ Spark على %1: %2</translation>
    </message>
    <message>
        <source>Restart all nodes together. If the error returns, read the executor&apos;s log</source>
        <translation>أعد تشغيل كل العقد معًا. إذا عاد الخطأ، فاقرأ سجل المنفِّذ</translation>
    </message>
    <message>
        <source>The publishers prefer this receiver, but it is the standby, so alerts can be lost</source>
        <translation>يفضّل الناشرون هذا المستقبِل، لكنه الاحتياطي، لذا قد تضيع تنبيهات</translation>
    </message>
    <message>
        <source>%2: %1 differs</source>
        <extracomment>%1 is a setting, such as &quot;Cluster port&quot;, and %2 is a node, a host or a database.</extracomment>
        <translation>%2: اختلاف في %1</translation>
    </message>
    <message>
        <source>%1 may be misspelled</source>
        <translation>ربما يوجد خطأ إملائي في %1</translation>
    </message>
    <message>
        <source>It nearly matches %1.</source>
        <translation>يكاد يطابق %1.</translation>
    </message>
    <message>
        <source>The addresses before and after it suggest %1.</source>
        <translation>يشير العنوانان السابق واللاحق إلى %1.</translation>
    </message>
    <message>
        <source>The other hosts are in %1.</source>
        <translation>المضيفات الأخرى في %1.</translation>
    </message>
    <message>
        <source>%1 is in another domain</source>
        <translation>%1 في نطاق آخر</translation>
    </message>
    <message>
        <source>The other databases have the default.</source>
        <translation>لقواعد البيانات الأخرى القيمة الافتراضية.</translation>
    </message>
    <message>
        <source>The other databases have %1.</source>
        <translation>لقواعد البيانات الأخرى القيمة %1.</translation>
    </message>
    <message>
        <source>Both nodes have all roles. One is active, and the other its standby.</source>
        <translation>لكلتا العقدتين كل الأدوار. إحداهما نشطة، والأخرى احتياطية لها.</translation>
    </message>
    <message>
        <source>Active and standby</source>
        <translation>نشطة واحتياطية</translation>
    </message>
    <message>
        <source>%1 in H2</source>
        <extracomment>%1 is a database, such as &quot;Metrics&quot;. H2 is a database in a file.</extracomment>
        <translation>%1 في H2</translation>
    </message>
    <message>
        <source>Time zone %1</source>
        <translation>المنطقة الزمنية %1</translation>
    </message>
    <message>
        <source>%1 not set</source>
        <extracomment>%1 is a setting, such as &quot;Heap size&quot;.</extracomment>
        <translation>لم يُعيَّن %1</translation>
    </message>
    <message>
        <source>Enter the URL of your protocol as the receiver URL in your event publisher. Also enter the name and password of a user who exists on the nodes.</source>
        <translation>أدخل عنوان URL الخاص ببروتوكولك بوصفه عنوان URL للمستقبِل في ناشر الأحداث لديك. وأدخل أيضًا اسم مستخدم موجود على العقد وكلمة مروره.</translation>
    </message>
    <message>
        <source>Install the zips of the new nodes</source>
        <translation>تثبيت ملفات zip للعقد الجديدة</translation>
    </message>
    <message>
        <source>START-HERE.txt in each zip has the commands.</source>
        <translation>تجد الأوامر في START-HERE.txt داخل كل ملف zip.</translation>
    </message>
    <message>
        <source>Prepare the host of each new node</source>
        <translation>تجهيز مضيف كل عقدة جديدة</translation>
    </message>
    <message>
        <source>START-HERE.txt in each folder has the commands.</source>
        <translation>تجد الأوامر في START-HERE.txt داخل كل مجلد.</translation>
    </message>
    <message>
        <source>Add these jars where it says that they are missing: %1.</source>
        <translation>أضف ملفات jar هذه حيث يُذكر أنها ناقصة: %1.</translation>
    </message>
    <message>
        <source>Start them as soon as the other nodes start or run.</source>
        <translation>شغّلها حالما تبدأ العقد الأخرى أو تكون قيد التشغيل.</translation>
    </message>
    <message>
        <source>Let %1 start first, as START-HERE.txt describes.</source>
        <translation>دع %1 تبدأ أولًا، كما يشرح START-HERE.txt.</translation>
    </message>
    <message>
        <source>%1 starts first, and the others of its group when its port is open.</source>
        <translation>تبدأ %1 أولًا، ثم بقية مجموعتها عندما يُفتح منفذها.</translation>
    </message>
    <message>
        <source>%1 starts alone, and makes the first commit to Subversion.</source>
        <translation>تبدأ %1 وحدها، وتجري الإيداع الأول في Subversion.</translation>
    </message>
    <message>
        <source>%1 starts first.</source>
        <translation>تبدأ %1 أولًا.</translation>
    </message>
    <message>
        <source>Wait until each group is running.</source>
        <translation>انتظر حتى تعمل كل مجموعة.</translation>
    </message>
    <message>
        <source>Start the nodes in this order</source>
        <translation>تشغيل العقد بهذا الترتيب</translation>
    </message>
    <message>
        <source>Start the new nodes</source>
        <translation>تشغيل العقد الجديدة</translation>
    </message>
    <message>
        <source>UPDATE.txt in each zip has the commands. This change needs no restart.</source>
        <translation>تجد الأوامر في UPDATE.txt داخل كل ملف zip. لا يتطلب هذا التغيير إعادة تشغيل.</translation>
    </message>
    <message>
        <source>The servers keep running. UPDATE.txt in each zip has the commands for this step and for the restart.</source>
        <translation>تبقى الخوادم قيد التشغيل. تجد أوامر هذه الخطوة وأوامر إعادة التشغيل في UPDATE.txt داخل كل ملف zip.</translation>
    </message>
    <message>
        <source>UPDATE.txt has the commands for the restart.</source>
        <translation>تجد أوامر إعادة التشغيل في UPDATE.txt.</translation>
    </message>
    <message>
        <source>Close those of %1 a minute after the others. With open ports, events are lost while the servers start.</source>
        <translation>أغلق منافذ %1 بعد المنافذ الأخرى بدقيقة. إذا بقيت المنافذ مفتوحة، تضيع أحداث في أثناء بدء الخوادم.</translation>
    </message>
    <message>
        <source>Stops the server for good, because the plan no longer has it. The last section of the node&apos;s UPDATE.txt has the commands.</source>
        <translation>يوقف الخادم نهائيًا، لأنه لم يعد في الخطة. تجد الأوامر في القسم الأخير من UPDATE.txt الخاص بالعقدة.</translation>
    </message>
    <message>
        <source>Persistence is on, so after the restart an execution plan can return to a state that was saved long ago.</source>
        <translation>حفظ الحالة مفعّل، لذا قد تعود خطة تنفيذ بعد إعادة التشغيل إلى حالة حُفظت منذ وقت طويل.</translation>
    </message>
    <message>
        <source>Deploy these changes, stop all servers, and start them again?</source>
        <translation>هل تريد نشر هذه التغييرات وإيقاف كل الخوادم ثم تشغيلها من جديد؟</translation>
    </message>
    <message>
        <source>The event ports cannot be closed, so the receivers would accept events and lose them. To avoid this, pause the publishers until the end, or give DAS Setup root privileges on the receivers, and install nft there.</source>
        <translation>لا يمكن إغلاق منافذ الأحداث، لذا ستقبل المستقبِلات الأحداث ثم تفقدها. لتجنب ذلك، أوقف الناشرين مؤقتًا حتى النهاية، أو امنح DAS Setup صلاحيات root على المستقبِلات وثبّت nft عليها.</translation>
    </message>
    <message>
        <source>Are the publishers paused, or may events be lost?</source>
        <translation>هل أُوقف الناشرون مؤقتًا، أو هل يُقبل ضياع أحداث؟</translation>
    </message>
    <message>
        <source>The publishers are paused, or events may be lost</source>
        <translation>أُوقف الناشرون مؤقتًا، أو يُقبل ضياع أحداث</translation>
    </message>
    <message>
        <source>Two receivers count each active session twice</source>
        <translation>يَعُدّ المستقبِلان كل جلسة نشطة مرتين</translation>
    </message>
    <message>
        <source>Both run WSO2&apos;s execution plan, which adds the sessions to a shared table. The chart of active sessions and its sums are too high.</source>
        <translation>يشغّل كلاهما خطة التنفيذ من WSO2، التي تضيف الجلسات إلى جدول مشترك. قيم مخطط الجلسات النشطة ومجاميعه أعلى من الواقع.</translation>
    </message>
    <message>
        <source>If you need these counts, use only one receiver</source>
        <translation>إذا كنت تحتاج إلى هذه الأعداد، فاستخدم مستقبِلًا واحدًا فقط</translation>
    </message>
    <message>
        <source>These analyzers have different private keys: %1</source>
        <translation>لهذه المحللات مفاتيح خاصة مختلفة: %1</translation>
    </message>
    <message>
        <source>Spark&apos;s executors on one analyzer cannot read the datasources that another one sends them, so scripts fail.</source>
        <translation>لا تستطيع منفِّذات Spark على أحد المحللات قراءة مصادر البيانات التي يرسلها إليها محلل آخر، لذا تفشل البرامج النصية.</translation>
    </message>
    <message>
        <source>Enter one keystore in the plan, which all nodes then get</source>
        <translation>أدخل في الخطة مخزن مفاتيح واحدًا، لتحصل عليه كل العقد</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>%1 has another installation folder than the other analyzers</source>
        <translation>مجلد التثبيت في %1 يختلف عنه في المحللات الأخرى</translation>
    </message>
    <message>
        <source>Spark needs one path for all analyzers. If the folder is right, enter a symbolic link for Spark.</source>
        <translation>يحتاج Spark إلى مسار واحد لكل المحللات. إذا كان المجلد صحيحًا، فأدخل رابطًا رمزيًا لـ Spark.</translation>
    </message>
    <message>
        <source>the previous files are restored</source>
        <translation>تُستعاد الملفات السابقة</translation>
    </message>
    <message>
        <source>the incomplete product is removed</source>
        <translation>يُزال المنتج غير المكتمل</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes configured, but the database driver is missing</source>
        <translation>
            <numerusform>أُعدّت %n عقدة، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
            <numerusform>أُعدّت عقدة واحدة، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
            <numerusform>أُعدّت عقدتان، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
            <numerusform>أُعدّت %n عقد، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
            <numerusform>أُعدّت %n عقدة، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
            <numerusform>أُعدّت %n عقدة، لكن برنامج تشغيل قاعدة البيانات ناقص</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer cannot resolve %1</source>
        <translation>يتعذّر على هذا الحاسوب حلّ %1</translation>
    </message>
    <message>
        <source>Enter the password to test the connection.</source>
        <translation>أدخل كلمة المرور لاختبار الاتصال.</translation>
    </message>
    <message>
        <source>The password was not sent.</source>
        <translation>لم تُرسل كلمة المرور.</translation>
    </message>
    <message>
        <source>The cluster worked, %1</source>
        <translation>كان العنقود يعمل، %1</translation>
    </message>
    <message>
        <source>The cluster had errors, %1</source>
        <translation>كانت في العنقود أخطاء، %1</translation>
    </message>
    <message>
        <source>The cluster had warnings, %1</source>
        <translation>كانت في العنقود تحذيرات، %1</translation>
    </message>
    <message>
        <source>Servers were starting, %1</source>
        <translation>كانت الخوادم قيد البدء، %1</translation>
    </message>
    <message>
        <source>Bundles, %1</source>
        <translation>رزم، %1</translation>
    </message>
    <message>
        <source>Folders, %1</source>
        <translation>مجلدات، %1</translation>
    </message>
    <message>
        <source>Deployment, %1</source>
        <translation>نشر، %1</translation>
    </message>
    <message>
        <source>Undo, %1</source>
        <translation>تراجع، %1</translation>
    </message>
    <message numerus="yes">
        <source>%n jars are missing</source>
        <translation>
            <numerusform>ينقص %n ملف jar</numerusform>
            <numerusform>ينقص ملف jar واحد</numerusform>
            <numerusform>ينقص ملفا jar</numerusform>
            <numerusform>ينقص %n ملفات jar</numerusform>
            <numerusform>ينقص %n ملف jar</numerusform>
            <numerusform>ينقص %n ملف jar</numerusform>
        </translation>
    </message>
    <message>
        <source>Partly tested</source>
        <translation>اختُبر جزئيًا</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>فتح</translation>
    </message>
    <message>
        <source>Copy password</source>
        <translation>نسخ كلمة المرور</translation>
    </message>
    <message>
        <source>Copy settings for publishers</source>
        <translation>نسخ إعدادات الناشرين</translation>
    </message>
    <message>
        <source>%1 is neither a keystore nor a secrets file</source>
        <translation>%1 ليس مخزن مفاتيح ولا ملف أسرار</translation>
    </message>
    <message>
        <source>Choose another keystore, because the cluster&apos;s password does not open %1</source>
        <translation>اختر مخزن مفاتيح آخر، لأن كلمة مرور العنقود لا تفتح %1</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>تغيير مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2 and %3.</source>
        <translation>اطلب %2 و%3 ممن أعدّ %1.</translation>
    </message>
    <message>
        <source>Ask whoever set up %1 for %2.</source>
        <translation>اطلب %2 ممن أعدّ %1.</translation>
    </message>
    <message>
        <source>DAS Setup looks in %1.</source>
        <translation>يبحث DAS Setup في %1.</translation>
    </message>
    <message>
        <source>%1 was not tested with the nodes&apos; driver</source>
        <translation>لم يُختبر %1 ببرنامج التشغيل الذي تستخدمه العقد</translation>
    </message>
    <message>
        <source>The databases of %1 were not checked</source>
        <translation>لم تُفحص قواعد بيانات %1</translation>
    </message>
    <message>
        <source>SVN client libraries</source>
        <translation>مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>Give all analyzers the same driver. Then restart all nodes together</source>
        <translation>أعطِ كل المحللات برنامج التشغيل نفسه. ثم أعد تشغيل كل العقد معًا</translation>
    </message>
    <message>
        <source>The JDBC driver is not at the path that it has on Spark&apos;s leader</source>
        <translation>برنامج تشغيل JDBC ليس في المسار الذي يوجد فيه على قائد Spark</translation>
    </message>
    <message>
        <source>The execution plan %1 does not fit the state that was saved for it</source>
        <translation>خطة التنفيذ %1 لا توافق الحالة التي حُفظت لها</translation>
    </message>
    <message>
        <source>The sender of index updates has died, so this server will stop storing events</source>
        <translation>تعطّل مرسل تحديثات الفهرس، لذا سيتوقف هذا الخادم عن تخزين الأحداث</translation>
    </message>
    <message>
        <source>Turn off the persistence of event processing in the plan, and deploy it. Or stop all nodes, delete the execution plan&apos;s folder in cep_persistence/M1234 on both receivers, and start the nodes</source>
        <translation>عطّل حفظ حالة معالجة الأحداث في الخطة، ثم انشرها. أو أوقف كل العقد، واحذف مجلد خطة التنفيذ في cep_persistence/M1234 على كلا المستقبِلين، ثم شغّل العقد</translation>
    </message>
    <message>
        <source>%1 would not start, because %2 has the line ends of Windows. Convert the file with dos2unix, or copy it from the original pack</source>
        <translation>لن يبدأ %1، لأن %2 يحتوي على نهايات أسطر Windows. حوّل الملف باستخدام dos2unix، أو انسخه من الحزمة الأصلية</translation>
    </message>
    <message>
        <source>the passwords and the key that DAS Setup wrote are deleted, also in its backups</source>
        <translation>تُحذف كلمات المرور والمفتاح التي كتبها DAS Setup، حتى من نسخ العقدة الاحتياطية</translation>
    </message>
    <message>
        <source>its logs, its index and what it had before stay</source>
        <translation>تبقى سجلاتها وفهرسها وما كان لديها من قبل</translation>
    </message>
    <message>
        <source>%1 has arrived, but other users can access it.</source>
        <translation>وصل %1، لكن يستطيع مستخدمون آخرون الوصول إليه.</translation>
    </message>
    <message>
        <source>Choose both files of this cluster, because the password in %1 does not open %2</source>
        <translation>اختر ملفَّي هذا العنقود معًا، لأن كلمة المرور في %1 لا تفتح %2</translation>
    </message>
    <message>
        <source>Change the administrator&apos;s password</source>
        <translation>تغيير كلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>Then give it to each publisher that signs in with it.</source>
        <translation>ثم أعطها لكل ناشر يسجّل الدخول بها.</translation>
    </message>
    <message>
        <source>Failover time in seconds</source>
        <translation>مهلة تجاوز الفشل بالثواني</translation>
    </message>
    <message>
        <source>Correct these files, and repeat the command.</source>
        <translation>صحّح هذه الملفات، ثم أعد الأمر.</translation>
    </message>
    <message>
        <source>it has reached its time limit</source>
        <translation>بلغ مهلته الزمنية</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>رمز الخروج %1</translation>
    </message>
    <message>
        <source>This entry cannot be read, so its change and its steps are unknown.</source>
        <translation>تتعذر قراءة هذا الإدخال، لذا فتغييره وخطواته غير معروفة.</translation>
    </message>
    <message>
        <source>An entry in the list of earlier sets cannot be read. The runbook names it, but not its steps.</source>
        <translation>تتعذر قراءة إدخال في قائمة المجموعات السابقة. يذكره دليل التشغيل، لكن دون خطواته.</translation>
    </message>
    <message>
        <source>The file is %1.</source>
        <translation>الملف هو %1.</translation>
    </message>
    <message>
        <source>was written by a newer DAS Setup. Upgrade DAS Setup on this computer</source>
        <translation>كتبه إصدار أحدث من DAS Setup. حدّث DAS Setup على هذا الحاسوب</translation>
    </message>
    <message>
        <source>Keep all events</source>
        <translation>احتفظ بكل الأحداث</translation>
    </message>
    <message>
        <source>%1 is not a valid failover time</source>
        <translation>%1 ليس زمنًا صالحًا لتجاوز الفشل</translation>
    </message>
    <message>
        <source>Enter a number from %1 to %2</source>
        <translation>أدخل رقمًا من %1 إلى %2</translation>
    </message>
    <message>
        <source>%1 is not a complete jar file</source>
        <translation>%1 ليس ملف jar كاملًا</translation>
    </message>
    <message>
        <source>The servers could not load it. Its download may have been interrupted.</source>
        <translation>لن تتمكن الخوادم من تحميله. ربما انقطع تنزيله.</translation>
    </message>
    <message>
        <source>Remove this value</source>
        <translation>أزل هذه القيمة</translation>
    </message>
    <message>
        <source>%1 is not a number from %2 to %3</source>
        <translation>%1 ليس رقمًا من %2 إلى %3</translation>
    </message>
    <message>
        <source>Send the Subversion password over plain HTTP, without encryption?</source>
        <translation>هل تُرسل كلمة مرور Subversion عبر HTTP دون تشفير؟</translation>
    </message>
    <message>
        <source>The answer could not be saved: %1</source>
        <translation>تعذّر حفظ الإجابة: %1</translation>
    </message>
    <message>
        <source>The cluster password was saved in %1.</source>
        <translation>حُفظت كلمة مرور العنقود في %1.</translation>
    </message>
    <message>
        <source>Fetches the keystore, its password and the cluster password from a node over SSH, and saves them beside the plan</source>
        <translation>يجلب مخزن المفاتيح وكلمة مروره وكلمة مرور العنقود من عقدة عبر SSH، ويحفظها بجانب الخطة</translation>
    </message>
    <message>
        <source>First enters in the plan the safe values that an older or imported cluster lacks</source>
        <translation>يُدخل أولًا في الخطة القيم الآمنة التي تنقص عنقودًا قديمًا أو مستوردًا</translation>
    </message>
    <message>
        <source>The plan&apos;s keystore does not exist. If the cluster is deployed, fetch it with --from-nodes. Otherwise, set security/keystore to &quot;new&quot; to create a new key pair</source>
        <translation>مخزن مفاتيح الخطة غير موجود. إذا كان العنقود منشورًا فاجلبه باستخدام --from-nodes. وإلا فاضبط security/keystore على &quot;new&quot; لإنشاء زوج مفاتيح جديد</translation>
    </message>
    <message>
        <source>Created a key pair, and entered its keystore in the plan. Keep %1 and %2 private, and back them up.</source>
        <translation>أُنشئ زوج مفاتيح وأُدخل مخزنه في الخطة. حافظ على سرية %1 و%2، وانسخهما احتياطيًا.</translation>
    </message>
    <message>
        <source>Run `das-setup keys` first, and use its files for each node. With --node, no key pair is created, because all nodes need the same one</source>
        <translation>شغّل `das-setup keys` أولًا، واستخدم ملفاته لكل عقدة. مع --node لا يُنشأ زوج مفاتيح، لأن كل العقد تحتاج إلى الزوج نفسه</translation>
    </message>
    <message>
        <source>Creates a keystore, its signing key and the certificate file for clients beside the plan, and enters the keystore in the plan. The first `bundle` or `deploy` does that too. Without a password for it, one is generated. If the plan has a keystore, its key is never replaced, but a PKCS12 file is copied into the JKS format. That and the renewal of a self-signed certificate need Java&apos;s keytool.</source>
        <translation>ينشئ بجانب الخطة مخزن مفاتيح ومفتاح توقيعه وملف الشهادة للعملاء، ويُدخل المخزن في الخطة. أول `bundle` أو `deploy` يفعل ذلك أيضًا. إن لم تكن له كلمة مرور تُولَّد واحدة. إذا كان للخطة مخزن مفاتيح فلا يُستبدل مفتاحه أبدًا، لكن ملف PKCS12 يُنسخ إلى صيغة JKS. يحتاج ذلك وتجديد شهادة موقّعة ذاتيًا إلى keytool من Java.</translation>
    </message>
    <message>
        <source>It has the same defaults as a new cluster in the window. Replace its addresses and hosts with your own.</source>
        <translation>لها القيم الافتراضية نفسها لعنقود جديد في النافذة. استبدل عناوينها ومضيفيها بما لديك.</translation>
    </message>
    <message>
        <source>The plan now records which passwords exist. Give your colleagues this version, so that they get no second ones.</source>
        <translation>تسجّل الخطة الآن كلمات المرور الموجودة. أعطِ زملاءك هذه النسخة كي لا يحصلوا على كلمات أخرى.</translation>
    </message>
    <message>
        <source>The certificate could not be created: %1</source>
        <translation>تعذّر إنشاء الشهادة: %1</translation>
    </message>
    <message>
        <source>The signing key is damaged. Restore it from your backup</source>
        <translation>مفتاح التوقيع تالف. استعده من نسختك الاحتياطية</translation>
    </message>
    <message>
        <source>Admit only nodes with the cluster password</source>
        <translation>اقبل فقط العقد التي تملك كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. Otherwise any host can join the cluster. All nodes must restart together.</source>
        <translation>يضبط groupPassword في axis2.xml وspark.authenticate في spark-defaults.conf. وإلا أمكن لأي مضيف الانضمام إلى العنقود. يجب إعادة تشغيل كل العقد معًا.</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>Close the page of Spark&apos;s application</source>
        <translation>أغلق صفحة تطبيق Spark</translation>
    </message>
    <message>
        <source>Sets spark.ui.enabled in spark-defaults.conf. The page has no sign-in, and shows the keystore password.</source>
        <translation>يضبط spark.ui.enabled في spark-defaults.conf. الصفحة بلا تسجيل دخول، وتعرض كلمة مرور مخزن المفاتيح.</translation>
    </message>
    <message>
        <source>Closing of Spark&apos;s page</source>
        <translation>إغلاق صفحة Spark</translation>
    </message>
    <message>
        <source>Close the servers that the cluster does not use</source>
        <translation>أغلق الخوادم التي لا يستخدمها العنقود</translation>
    </message>
    <message>
        <source>Turns off Spark&apos;s REST server, and Hazelcast&apos;s HTTP and memcache interfaces. They have no sign-in.</source>
        <translation>يوقف خادم REST في Spark وواجهتي HTTP وmemcache في Hazelcast. فهي بلا تسجيل دخول.</translation>
    </message>
    <message>
        <source>Closing of unused servers</source>
        <translation>إغلاق الخوادم غير المستخدمة</translation>
    </message>
    <message>
        <source>Close remote JMX</source>
        <translation>أغلق JMX البعيد</translation>
    </message>
    <message>
        <source>Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX.</source>
        <translation>يضبط StartRMIServer في jmx.xml. ألغِ تحديد هذا المربع إذا كانت مراقبتك تستخدم JMX.</translation>
    </message>
    <message>
        <source>Closing of remote JMX</source>
        <translation>إغلاق JMX البعيد</translation>
    </message>
    <message>
        <source>Close plain HTTP to other hosts</source>
        <translation>أغلق HTTP غير المشفّر أمام المضيفين الآخرين</translation>
    </message>
    <message>
        <source>Sets the address of the HTTP connector in catalina-server.xml. Clear this box if a sender of events cannot use HTTPS.</source>
        <translation>يضبط عنوان موصل HTTP في catalina-server.xml. ألغِ تحديد هذا المربع إذا تعذّر على مرسل أحداث استخدام HTTPS.</translation>
    </message>
    <message>
        <source>Closing of plain HTTP</source>
        <translation>إغلاق HTTP غير المشفّر</translation>
    </message>
    <message>
        <source>Hide logs and data from other users of the hosts</source>
        <translation>أخفِ السجلات والبيانات عن مستخدمي المضيفين الآخرين</translation>
    </message>
    <message>
        <source>Starts the servers with the umask 027. A program that collects the logs must then be in the group of the server&apos;s user.</source>
        <translation>يشغّل الخوادم بقيمة umask هي 027. عندئذ يجب أن يكون البرنامج الذي يجمع السجلات في مجموعة مستخدم الخادم.</translation>
    </message>
    <message>
        <source>Private logs and data</source>
        <translation>سجلات وبيانات خاصة</translation>
    </message>
    <message>
        <source>%1 must have at least %2 characters</source>
        <translation>يجب ألا يقل طول %1 عن %2 أحرف</translation>
    </message>
    <message>
        <source>The cluster&apos;s key pair is not created yet. Open the Review page, or run `das-setup keys`. If some nodes have it already, add --from-nodes</source>
        <translation>لم يُنشأ زوج مفاتيح العنقود بعد. افتح صفحة المراجعة، أو شغّل `das-setup keys`. إذا كان لدى بعض العقد بالفعل فأضف --from-nodes</translation>
    </message>
    <message>
        <source>The cluster password changes.</source>
        <translation>تتغير كلمة مرور العنقود.</translation>
    </message>
    <message>
        <source>These bundles have another cluster password than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept cluster-password. Otherwise, create the bundles again with the cluster&apos;s password.</source>
        <translation>لهذه الرزم كلمة مرور عنقود تختلف عن ملفات أو رزم سابقة تخص: %1. إذا كنت تقصد ذلك فاطلب من مسؤوليها التثبيت مع --accept cluster-password. وإلا فأنشئ الرزم مجددًا بكلمة مرور العنقود.</translation>
    </message>
    <message>
        <source>Change the cluster password, which needs a stop of all nodes?</source>
        <translation>هل تُغيَّر كلمة مرور العنقود، وهو ما يتطلب إيقاف كل العقد؟</translation>
    </message>
    <message>
        <source>The nodes have another cluster password than this computer, and keep theirs.</source>
        <translation>لدى العقد كلمة مرور عنقود تختلف عمّا في هذا الحاسوب، وستحتفظ بها.</translation>
    </message>
    <message>
        <source>%1 cannot encrypt on the nodes</source>
        <translation>لا يستطيع %1 التشفير على العقد</translation>
    </message>
    <message>
        <source>It offers the node&apos;s key, which the server refuses. To keep this driver, remove sslMode from the URL parameters.</source>
        <translation>يقدّم مفتاح العقدة الذي يرفضه الخادم. للاحتفاظ بهذا المشغّل احذف sslMode من معاملات URL.</translation>
    </message>
    <message>
        <source>This needs the keystore password.</source>
        <translation>يحتاج هذا إلى كلمة مرور مخزن المفاتيح.</translation>
    </message>
    <message>
        <source>Spark&apos;s page shows the keystore password.</source>
        <translation>تعرض صفحة Spark كلمة مرور مخزن المفاتيح.</translation>
    </message>
    <message>
        <source>Unused servers answer without a sign-in.</source>
        <translation>تستجيب خوادم غير مستخدمة دون تسجيل دخول.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark have no cluster password.</source>
        <translation>ليس لدى Hazelcast وSpark كلمة مرور للعنقود.</translation>
    </message>
    <message>
        <source>JMX is open to other hosts.</source>
        <translation>JMX مفتوح للمضيفين الآخرين.</translation>
    </message>
    <message>
        <source>Plain HTTP is open to other hosts.</source>
        <translation>HTTP غير المشفّر مفتوح للمضيفين الآخرين.</translation>
    </message>
    <message>
        <source>Other users of a host can read the logs and the data.</source>
        <translation>يستطيع مستخدمو المضيف الآخرون قراءة السجلات والبيانات.</translation>
    </message>
    <message>
        <source>A receiver that systemd starts loses events.</source>
        <translation>المستقبِل الذي يشغّله systemd يفقد أحداثًا.</translation>
    </message>
    <message>
        <source>The nodes have WSO2&apos;s published key.</source>
        <translation>لدى العقد مفتاح WSO2 المنشور.</translation>
    </message>
    <message>
        <source>The cluster lacks safe values that a new one has</source>
        <translation>تنقص العنقودَ قيمٌ آمنة يملكها العنقود الجديد</translation>
    </message>
    <message>
        <source>Take all safe values</source>
        <translation>طبّق كل القيم الآمنة</translation>
    </message>
    <message>
        <source>Add https://</source>
        <translation>أضف https://</translation>
    </message>
    <message>
        <source>The Subversion password would be sent without encryption</source>
        <translation>ستُرسل كلمة مرور Subversion دون تشفير</translation>
    </message>
    <message>
        <source>%1 is too old for Connector/J 8. Without encryption, the nodes can use %2 and the URL parameters %3</source>
        <translation>%1 أقدم من أن يعمل مع Connector/J 8. دون تشفير يمكن للعقد استخدام %2 ومعاملات URL التالية %3</translation>
    </message>
    <message>
        <source>Not tested: the plan does not allow a password over plain HTTP</source>
        <translation>لم يُختبر: لا تسمح الخطة بكلمة مرور عبر HTTP غير المشفّر</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>أدخل كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>The password with which the nodes sign in to each other</source>
        <translation>كلمة المرور التي تسجّل بها العقد الدخول بعضها إلى بعض</translation>
    </message>
    <message>
        <source>The plan was changed. Its next deployment corrects these faults:</source>
        <translation>تغيّرت الخطة. نشرها التالي يعالج هذه العيوب:</translation>
    </message>
    <message>
        <source>%1 was missing, so another signing key was created. Back it up, or restore the earlier one and renew again, which spares the clients an import.</source>
        <translation>كان %1 مفقودًا، فأُنشئ مفتاح توقيع آخر. انسخه احتياطيًا، أو استعد المفتاح السابق وجدّد مرة أخرى، فيُغني ذلك العملاء عن الاستيراد.</translation>
    </message>
    <message>
        <source>These bundles have another key or signer than the files or the earlier bundles of: %1. If you intend that, tell their administrators to install with --accept key-change. Otherwise, create the bundles again with the cluster&apos;s keystore and signing key.</source>
        <translation>يختلف المفتاح أو الموقِّع في هذه الرزم عن الموجود في الملفات أو الرزم السابقة للعقد: %1. إذا كنت تقصد ذلك، فاطلب من مسؤوليها التثبيت باستخدام --accept key-change. وإلا فأنشئ الرزم مرة أخرى بمخزن مفاتيح العنقود ومفتاح توقيعه.</translation>
    </message>
    <message>
        <source>The connection to MySQL is never encrypted. Connector/J 8 encrypts it.</source>
        <translation>الاتصال بـ MySQL لا يُشفَّر أبدًا. يشفّره Connector/J 8.</translation>
    </message>
    <message>
        <source>Correcting all of this needs one full stop. To enter the values in the plan file, run `das-setup check --make-safe`.</source>
        <translation>تتطلب معالجة كل ذلك إيقافًا كاملًا واحدًا. لإدخال القيم في ملف الخطة شغّل `das-setup check --make-safe`.</translation>
    </message>
    <message>
        <source>The plan has no password %1. Did you mean %2?</source>
        <translation>لا توجد في الخطة كلمة المرور %1. هل تقصد %2؟</translation>
    </message>
    <message>
        <source>remove the comment</source>
        <translation>أزل التعليق</translation>
    </message>
    <message>
        <source>remove the comma before %1</source>
        <translation>أزل الفاصلة التي قبل %1</translation>
    </message>
    <message>
        <source>replace %1 with a straight quotation mark</source>
        <translation>استبدل %1 بعلامة اقتباس مستقيمة</translation>
    </message>
    <message>
        <source>save the file as UTF-8</source>
        <translation>احفظ الملف بترميز UTF-8</translation>
    </message>
    <message>
        <source>%1 is written as in SQL</source>
        <translation>%1 مكتوب بصيغة SQL</translation>
    </message>
    <message>
        <source>A comma does not separate URL parameters</source>
        <translation>الفاصلة لا تفصل بين معاملات URL</translation>
    </message>
    <message>
        <source>A value contains the invisible character U+%1</source>
        <translation>تحتوي قيمة على المحرف غير المرئي U+%1</translation>
    </message>
    <message>
        <source>%1 is a program, not the folder of a JDK</source>
        <translation>%1 برنامج وليس مجلد JDK</translation>
    </message>
    <message>
        <source>Check the server&apos;s certificate and tls_version, or replace sslMode with useSSL=false in the JDBC URL</source>
        <translation>تحقق من شهادة الخادم ومن tls_version، أو استبدل sslMode بـ useSSL=false في عنوان JDBC URL</translation>
    </message>
    <message>
        <source>The files name no ZooKeeper quorum. Add hbase-site.xml.</source>
        <translation>لا تذكر الملفات نصاب ZooKeeper. أضف hbase-site.xml.</translation>
    </message>
    <message>
        <source>Takes the event store from Hadoop&apos;s site files, their folder or their zip</source>
        <translation>يأخذ مخزن الأحداث من ملفات site الخاصة بـ Hadoop أو مجلدها أو ملفها المضغوط</translation>
    </message>
    <message>
        <source>The file is a certificate or a key, and not a keystore. Put both into one with openssl pkcs12 -export</source>
        <translation>الملف شهادة أو مفتاح، وليس مخزن مفاتيح. اجمعهما في مخزن واحد باستخدام openssl pkcs12 -export</translation>
    </message>
    <message>
        <source>has more than %L1 characters</source>
        <translation>يحتوي على أكثر من %L1 حرف</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a pool setting.</source>
        <translation>&quot;%1&quot; ليس من إعدادات مجمّع الاتصالات.</translation>
    </message>
    <message>
        <source>The value &quot;%1&quot; of %2 is not valid.</source>
        <translation>القيمة &quot;%1&quot; لـ %2 غير صالحة.</translation>
    </message>
    <message>
        <source>The URL has no host, or no place for the name of a database</source>
        <translation>لا يحتوي عنوان URL على مضيف، أو على موضع لاسم قاعدة بيانات</translation>
    </message>
    <message>
        <source>Driver class</source>
        <translation>صنف برنامج التشغيل</translation>
    </message>
    <message>
        <source>Sets driverClassName in every datasource of this connection.</source>
        <translation>يعيّن driverClassName في كل مصدر بيانات لهذا الاتصال.</translation>
    </message>
    <message>
        <source>Sets these elements in every datasource of this connection. Enter each as name=value, separated by commas.</source>
        <translation>يعيّن هذه العناصر في كل مصدر بيانات لهذا الاتصال. أدخل كلًّا منها بالصيغة name=value، وافصل بينها بفواصل.</translation>
    </message>
    <message>
        <source>Decides what happens to the dashboards and settings that a node has in its local registry.</source>
        <translation>يحدد ما يحدث للوحات المعلومات والإعدادات الموجودة في السجل المحلي للعقدة.</translation>
    </message>
    <message>
        <source>&amp;ZooKeeper quorum</source>
        <translation>نصاب ZooKeeper(&amp;Z)</translation>
    </message>
    <message>
        <source>Sets hbase.zookeeper.quorum in analytics-datasources.xml. Separate the hosts with commas. Each may have a port.</source>
        <translation>يعيّن hbase.zookeeper.quorum في analytics-datasources.xml. افصل بين المضيفين بفواصل. يمكن أن يكون لكل منها منفذ.</translation>
    </message>
    <message>
        <source>ZooKeeper path</source>
        <translation>مسار ZooKeeper</translation>
    </message>
    <message>
        <source>Where HBase keeps its state in ZooKeeper, usually /hbase. Sets zookeeper.znode.parent in analytics-datasources.xml.</source>
        <translation>الموضع الذي يحفظ فيه HBase حالته في ZooKeeper، وهو عادة /hbase. يعيّن zookeeper.znode.parent في analytics-datasources.xml.</translation>
    </message>
    <message>
        <source>Send the password without encryption</source>
        <translation>إرسال كلمة المرور دون تشفير</translation>
    </message>
    <message>
        <source>With an http:// URL, anybody on the network can read the password.</source>
        <translation>مع عنوان http:// يمكن لأي شخص على الشبكة قراءة كلمة المرور.</translation>
    </message>
    <message>
        <source>is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml</source>
        <translation>غير مكتمل، أو لا يحتوي على core-site.xml أو hdfs-site.xml أو hbase-site.xml</translation>
    </message>
    <message>
        <source>has more than %1 site files; choose those of one cluster</source>
        <translation>يحتوي على أكثر من %1 من ملفات site؛ اختر ملفات عنقود واحد</translation>
    </message>
    <message>
        <source>The text has more than %L1 characters.</source>
        <translation>يحتوي النص على أكثر من %L1 حرف.</translation>
    </message>
    <message>
        <source>A &lt;property&gt; in the text is incomplete. Copy the whole file.</source>
        <translation>أحد عناصر &lt;property&gt; في النص غير مكتمل. انسخ الملف كاملًا.</translation>
    </message>
    <message>
        <source>another %1 has a different %2; choose the files of one cluster</source>
        <translation>يحتوي ملف %1 آخر على قيمة مختلفة لـ %2؛ اختر ملفات عنقود واحد</translation>
    </message>
    <message>
        <source>%1 uses %2, which these files do not define</source>
        <translation>تستخدم %1 المتغير %2 الذي لا تعرّفه هذه الملفات</translation>
    </message>
    <message>
        <source>%1 has too many variables, or refers to itself</source>
        <translation>تحتوي %1 على متغيرات كثيرة جدًا، أو تشير إلى نفسها</translation>
    </message>
    <message>
        <source>is larger than 1 MB, so it is not a site file of Hadoop</source>
        <translation>أكبر من 1 ميغابايت، فهو ليس ملف site لـ Hadoop</translation>
    </message>
    <message>
        <source>is not a site file of Hadoop, such as hbase-site.xml</source>
        <translation>ليس ملف site لـ Hadoop مثل hbase-site.xml</translation>
    </message>
    <message>
        <source>The files name neither a ZooKeeper quorum nor an HDFS. Ask for hbase-site.xml, core-site.xml and hdfs-site.xml.</source>
        <translation>لا تذكر الملفات نصاب ZooKeeper ولا HDFS. اطلب hbase-site.xml و core-site.xml و hdfs-site.xml.</translation>
    </message>
    <message>
        <source>The files include %1, which was not read.</source>
        <translation>تضمّن الملفات %1 الذي لم يُقرأ.</translation>
    </message>
    <message>
        <source>The quorum of these files is localhost, which works only on the host of HBase. Enter the name of that host.</source>
        <translation>النصاب في هذه الملفات هو localhost، ولا يعمل إلا على مضيف HBase. أدخل اسم ذلك المضيف.</translation>
    </message>
    <message>
        <source>If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.</source>
        <translation>إذا كان %1 خدمة أسماء، فأضف hdfs-site.xml الذي يذكر خوادم NameNode التابعة لها.</translation>
    </message>
    <message>
        <source>The text has no row with the name and the IP address of a host.</source>
        <translation>لا يحتوي النص على صف فيه اسم مضيف وعنوان IP الخاص به.</translation>
    </message>
    <message>
        <source>The text has no column with the names, addresses or roles of nodes.</source>
        <translation>لا يحتوي النص على عمود بأسماء العقد أو عناوينها أو أدوارها.</translation>
    </message>
    <message>
        <source>The table has several columns of addresses. Copy only the one at which the nodes reach each other, or give it the heading &quot;Address&quot;.</source>
        <translation>يحتوي الجدول على عدة أعمدة للعناوين. انسخ فقط العمود الذي تتواصل العقد عبره، أو اجعل عنوانه &quot;Address&quot;.</translation>
    </message>
    <message>
        <source>The table has more than %L1 rows.</source>
        <translation>يحتوي الجدول على أكثر من %L1 صف.</translation>
    </message>
    <message>
        <source>The table has more than %L1 columns.</source>
        <translation>يحتوي الجدول على أكثر من %L1 عمود.</translation>
    </message>
    <message>
        <source>is not a text file. Save it as CSV, or copy its cells</source>
        <translation>ليس ملفًا نصيًا. احفظه بصيغة CSV، أو انسخ خلاياه</translation>
    </message>
    <message numerus="yes">
        <source>%n other rows were not taken.</source>
        <translation>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
            <numerusform>الصفوف الأخرى التي لم تؤخذ: %n.</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan replaces the local registries with the shared one. A server that has run without the shared registry then deletes its dashboards and settings, and no undo restores them. To keep them, change the registry mount on the Databases page (registry/mount).</source>
        <translation>تستبدل الخطة السجلات المحلية بالسجل المشترك. عندئذ يحذف الخادم الذي عمل دون السجل المشترك لوحات معلوماته وإعداداته، ولا يستعيدها أي تراجع. للاحتفاظ بها، غيّر طريقة ربط السجل في صفحة قواعد البيانات (registry/mount).</translation>
    </message>
    <message>
        <source>Enter each server as host or host:port</source>
        <translation>أدخل كل خادم بالصيغة host أو host:port</translation>
    </message>
    <message>
        <source>Use %1 as the ZooKeeper path</source>
        <translation>استخدام %1 مسارًا لـ ZooKeeper</translation>
    </message>
    <message>
        <source>The URL contains a password</source>
        <translation>يحتوي عنوان URL على كلمة مرور</translation>
    </message>
    <message>
        <source>Move it to the field User</source>
        <translation>نقله إلى حقل المستخدم</translation>
    </message>
    <message>
        <source>Use an https URL, or agree to plain HTTP (deploymentSync/allowPlainHttp).</source>
        <translation>استخدم عنوان https، أو وافق على HTTP غير المشفر (deploymentSync/allowPlainHttp).</translation>
    </message>
    <message>
        <source>Enter the ZooKeeper path that HBase uses</source>
        <translation>أدخل مسار ZooKeeper الذي يستخدمه HBase</translation>
    </message>
    <message>
        <source>complete URL</source>
        <translation>عنوان URL الكامل</translation>
    </message>
    <message>
        <source>parameters</source>
        <translation>المعاملات</translation>
    </message>
    <message>
        <source>server</source>
        <translation>الخادم</translation>
    </message>
    <message>
        <source>Read from the pasted properties</source>
        <translation>قُرئ من الخصائص الملصقة</translation>
    </message>
    <message>
        <source>Read from %1</source>
        <translation>قُرئ من %1</translation>
    </message>
    <message>
        <source>The files name no HDFS. Add core-site.xml.</source>
        <translation>لا تذكر الملفات HDFS. أضف core-site.xml.</translation>
    </message>
    <message numerus="yes">
        <source>%n host names taken</source>
        <translation>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
            <numerusform>أسماء المضيفين المأخوذة: %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows taken</source>
        <translation>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
            <numerusform>الصفوف المأخوذة: %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Allow HTTP</source>
        <translation>السماح بـ HTTP</translation>
    </message>
    <message>
        <source>Select the cell for this value.</source>
        <translation>حدد الخلية لهذه القيمة.</translation>
    </message>
    <message>
        <source>The text has no URL for this page.</source>
        <translation>لا يحتوي النص على عنوان URL لهذه الصفحة.</translation>
    </message>
    <message>
        <source>The text has several URLs. Copy only one of them.</source>
        <translation>يحتوي النص على عدة عناوين URL. انسخ واحدًا منها فقط.</translation>
    </message>
    <message>
        <source>These are no roles: %1.</source>
        <translation>هذه ليست أدوارًا: %1.</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>العمود %1</translation>
    </message>
    <message>
        <source>Not taken: %1.</source>
        <translation>لم يؤخذ: %1.</translation>
    </message>
    <message>
        <source>The database %1 was not taken, because the cluster needs several.</source>
        <translation>لم تؤخذ قاعدة البيانات %1 لأن العنقود يحتاج إلى عدة قواعد.</translation>
    </message>
    <message>
        <source>The user %1 was not taken, because the cluster needs several.</source>
        <translation>لم يؤخذ المستخدم %1 لأن العنقود يحتاج إلى عدة مستخدمين.</translation>
    </message>
    <message numerus="yes">
        <source>The quorum has %n servers, and the ZooKeeper path is %1.</source>
        <translation>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
            <numerusform>عدد خوادم النصاب: %n، ومسار ZooKeeper هو %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Taken: %1</source>
        <translation>أُخذ: %1</translation>
    </message>
    <message>
        <source>The active master is %1, but the plan has %2</source>
        <translation>الخادم الرئيسي النشط هو %1، لكن الخطة تذكر %2</translation>
    </message>
    <message>
        <source>To enter the found values into the empty keys of the plan, repeat the command with --save.</source>
        <translation>لإدخال القيم التي عُثر عليها في مفاتيح الخطة الفارغة، كرّر الأمر مع --save.</translation>
    </message>
    <message>
        <source>To use a found value, enter it under its key in the plan.</source>
        <translation>لاستخدام قيمة عُثر عليها، أدخلها تحت مفتاحها في الخطة.</translation>
    </message>
    <message>
        <source>Enters what the tests find, such as the servers of HBase, into the empty keys of a plan without bundles or a deployment</source>
        <translation>يُدخل ما تجده الاختبارات، مثل خوادم HBase، في المفاتيح الفارغة لخطة بلا رزم ولا نشر</translation>
    </message>
    <message>
        <source>Maven has failed: %1</source>
        <translation>فشل Maven: %1</translation>
    </message>
    <message>
        <source>The connection test finds these servers. The firewall rules and the host check use them, and no file of the product.</source>
        <translation>يجد اختبار الاتصال هذه الخوادم. تستخدمها قواعد جدار الحماية وفحص المضيفات، ولا يستخدمها أي ملف من ملفات المنتج.</translation>
    </message>
    <message>
        <source>Backup masters</source>
        <translation>الخوادم الرئيسية الاحتياطية</translation>
    </message>
    <message>
        <source>The servers were restarted once, because they had created the same tables in HBase at the same time.</source>
        <translation>أُعيد تشغيل الخوادم مرة واحدة، لأنها أنشأت الجداول نفسها في HBase في الوقت نفسه.</translation>
    </message>
    <message>
        <source>Master not known yet</source>
        <translation>الخادم الرئيسي غير معروف بعد</translation>
    </message>
    <message>
        <source>The files ask for Kerberos, which DAS Setup does not set up or test.</source>
        <translation>تطلب الملفات Kerberos، وهو ما لا يُعدّه DAS Setup ولا يختبره.</translation>
    </message>
    <message>
        <source>The nodes run on several hosts and must share this server.</source>
        <translation>تعمل العقد على عدة مضيفات ويجب أن تتشارك هذا الخادم.</translation>
    </message>
    <message>
        <source>Enter the IP address, or a name without an underscore</source>
        <translation>أدخل عنوان IP، أو اسمًا بلا شرطة سفلية</translation>
    </message>
    <message>
        <source>The client of HDFS refuses the underscore in %1</source>
        <translation>يرفض عميل HDFS الشرطة السفلية في %1</translation>
    </message>
    <message>
        <source>%1 has the host name %2, which leads to %3</source>
        <translation>لدى %1 اسم المضيف %2، وهو يؤدي إلى %3</translation>
    </message>
    <message>
        <source>That is its address under Host names. A name can have only one address.</source>
        <translation>هذا هو عنوانه في أسماء المضيفات. لا يمكن أن يكون للاسم إلا عنوان واحد.</translation>
    </message>
    <message>
        <source>Write {database} in place of the name in the URL</source>
        <translation>اكتب {database} بدل الاسم في عنوان URL</translation>
    </message>
    <message>
        <source>The name %1 is too long for some versions of %2</source>
        <translation>الاسم %1 أطول مما تقبله بعض إصدارات %2</translation>
    </message>
    <message>
        <source>The name %1 is too long for %2</source>
        <translation>الاسم %1 أطول مما يقبله %2</translation>
    </message>
    <message>
        <source>The limit is %1 characters.</source>
        <translation>الحد الأقصى لعدد الأحرف هو %1.</translation>
    </message>
    <message>
        <source>Enter a shorter name</source>
        <translation>أدخل اسمًا أقصر</translation>
    </message>
    <message>
        <source>Use only letters, digits, underscores, hyphens and $.</source>
        <translation>استخدم الأحرف والأرقام والشرطات السفلية والشرطات و$ فقط.</translation>
    </message>
    <message>
        <source>Use only letters, digits, dots, underscores and hyphens. Start with a letter or digit.</source>
        <translation>استخدم الأحرف والأرقام والنقاط والشرطات السفلية والشرطات فقط. ابدأ بحرف أو رقم.</translation>
    </message>
    <message>
        <source>ZooKeeper refuses the path %1</source>
        <translation>يرفض ZooKeeper المسار %1</translation>
    </message>
    <message>
        <source>Only the driver finds the port of a named instance</source>
        <translation>برنامج التشغيل وحده يجد منفذ المثيل المسمّى</translation>
    </message>
    <message>
        <source>Check the name of the instance, and that SQL Server Browser responds at the UDP port 1434</source>
        <translation>تحقق من اسم المثيل، ومن أن SQL Server Browser يستجيب على منفذ UDP رقم 1434</translation>
    </message>
    <message>
        <source>These databases are missing, or closed to this user: %1</source>
        <translation>قواعد البيانات هذه مفقودة أو مغلقة أمام هذا المستخدم: %1</translation>
    </message>
    <message>
        <source>An administrator must create them with SQL</source>
        <translation>يجب أن ينشئها مسؤول باستخدام SQL</translation>
    </message>
    <message>
        <source>The plan lacks these servers: %1</source>
        <translation>تنقص الخطة هذه الخوادم: %1</translation>
    </message>
    <message>
        <source>The firewall rules come from the plan</source>
        <translation>تأتي قواعد جدار الحماية من الخطة</translation>
    </message>
    <message>
        <source>Enter in the plan</source>
        <translation>إدخال في الخطة</translation>
    </message>
    <message>
        <source>Require TLS</source>
        <translation>اشتراط TLS</translation>
    </message>
    <message>
        <source>The driver has used TLS, but would also connect without it.</source>
        <translation>استخدم برنامج التشغيل TLS، لكنه سيتصل بدونه أيضًا.</translation>
    </message>
    <message>
        <source>User who runs the servers</source>
        <translation>المستخدم الذي يشغّل الخوادم</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>DAS Setup does not set up or test Kerberos</source>
        <translation>لا يُعدّ DAS Setup نظام Kerberos ولا يختبره</translation>
    </message>
    <message>
        <source>DAS is known to work with HBase 1.1.2 to 2.6</source>
        <translation>من المعروف أن DAS يعمل مع HBase من 1.1.2 إلى 2.6</translation>
    </message>
    <message>
        <source>DAS is known to work with Hadoop 2.6.0 to 3</source>
        <translation>من المعروف أن DAS يعمل مع Hadoop من 2.6.0 إلى 3</translation>
    </message>
    <message>
        <source>Every user can write to %1</source>
        <translation>يستطيع كل مستخدم الكتابة في %1</translation>
    </message>
    <message>
        <source>As the superuser of HDFS, give the folder to the user who runs the servers: %1</source>
        <translation>بصفتك المستخدم الخارق في HDFS، امنح المجلد للمستخدم الذي يشغّل الخوادم: %1</translation>
    </message>
    <message>
        <source>The ZooKeeper server %1 is read-only, because it has no quorum</source>
        <translation>خادم ZooKeeper %1 للقراءة فقط، لأنه بلا نصاب</translation>
    </message>
    <message>
        <source>The time zone of the nodes&apos; hosts was not tried</source>
        <translation>لم تُجرَّب المنطقة الزمنية لمضيفات العقد</translation>
    </message>
    <message>
        <source>The password has expired. Ask the database administrator for a new one</source>
        <translation>انتهت صلاحية كلمة المرور. اطلب كلمة جديدة من مسؤول قاعدة البيانات</translation>
    </message>
    <message>
        <source>Check the service name or the SID. `lsnrctl services` lists them on the server</source>
        <translation>تحقق من اسم الخدمة أو SID. يسردها الأمر `lsnrctl services` على الخادم</translation>
    </message>
    <message>
        <source>Install tzdata-legacy on the database server, or give the nodes a time zone with a current name</source>
        <translation>ثبّت tzdata-legacy على خادم قاعدة البيانات، أو امنح العقد منطقة زمنية باسم حالي</translation>
    </message>
    <message>
        <source>These names lead to a loopback address on this computer: %1</source>
        <translation>تؤدي هذه الأسماء إلى عنوان استرجاع على هذا الحاسوب: %1</translation>
    </message>
    <message>
        <source>A node on another host cannot reach a server that listens only there. Give that host its real address in its own /etc/hosts, and under Host names</source>
        <translation>لا تستطيع عقدة على مضيف آخر الوصول إلى خادم يستمع هناك فقط. أعط ذلك المضيف عنوانه الحقيقي في ملف /etc/hosts الخاص به وفي أسماء المضيفات</translation>
    </message>
    <message>
        <source>These names come from the hosts file of this computer: %1</source>
        <translation>تأتي هذه الأسماء من ملف hosts على هذا الحاسوب: %1</translation>
    </message>
    <message>
        <source>The nodes do not have that file, so the plan needs the addresses</source>
        <translation>ليس لدى العقد ذلك الملف، لذا تحتاج الخطة إلى العناوين</translation>
    </message>
    <message>
        <source>The user may commit. The repository&apos;s hooks were not tried</source>
        <translation>يُسمح للمستخدم بالإيداع. لم تُجرَّب خطافات المستودع</translation>
    </message>
    <message>
        <source>Region server</source>
        <translation>خادم المناطق</translation>
    </message>
    <message>
        <source>Restart all nodes together, before publishers connect</source>
        <translation>أعد تشغيل كل العقد معًا قبل أن يتصل الناشرون</translation>
    </message>
    <message>
        <source>The events of %1 are not stored, because two nodes have created its table at the same time</source>
        <translation>لا تُخزَّن أحداث %1، لأن عقدتين أنشأتا جدوله في الوقت نفسه</translation>
    </message>
    <message>
        <source>Shows the change and its steps, and creates nothing</source>
        <translation>يعرض التغيير وخطواته، ولا ينشئ شيئًا</translation>
    </message>
    <message>
        <source>Adds the new rules now, and removes the old ones after the last step.</source>
        <translation>يضيف القواعد الجديدة الآن، ويزيل القديمة بعد الخطوة الأخيرة.</translation>
    </message>
    <message>
        <source>Stop sending, and let the publishers empty their queues.</source>
        <translation>أوقفوا الإرسال، ودعوا الناشرين يفرغون طوابيرهم.</translation>
    </message>
    <message>
        <source>The receivers get other addresses, so queued events would never arrive.</source>
        <translation>ستحصل المستقبِلات على عناوين أخرى، لذا لن تصل الأحداث المنتظرة أبدًا.</translation>
    </message>
    <message>
        <source>The copy can take longer than those queues last.</source>
        <translation>قد يستغرق النسخ أطول مما تتحمله تلك الطوابير.</translation>
    </message>
    <message>
        <source>Save the events and results</source>
        <translation>حفظ الأحداث والنتائج</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh with the previous files of one node, as &quot;From one server to a cluster&quot; in the guide shows.</source>
        <translation>شغّل bin/analytics-backup.sh بالملفات السابقة لإحدى العقد، كما يبيّن «From one server to a cluster» في الدليل.</translation>
    </message>
    <message>
        <source>Restore the events and results</source>
        <translation>استعادة الأحداث والنتائج</translation>
    </message>
    <message>
        <source>Run bin/analytics-backup.sh again. Without that, the new store is empty.</source>
        <translation>شغّل bin/analytics-backup.sh مرة أخرى. من دون ذلك يبقى المخزن الجديد فارغًا.</translation>
    </message>
    <message>
        <source>Resume sending.</source>
        <translation>استأنفوا الإرسال.</translation>
    </message>
    <message>
        <source>Copies all tables of %1 to %2.</source>
        <translation>ينسخ كل جداول %1 إلى %2.</translation>
    </message>
    <message>
        <source>Without a copy, the nodes start with empty databases.</source>
        <translation>من دون نسخة، تبدأ العقد بقواعد بيانات فارغة.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password.</source>
        <translation>يمنح مستخدم العقد كلمة المرور الجديدة.</translation>
    </message>
    <message>
        <source>Copies all tables of the cluster to the new HBase. Most begin with ANX or IDX.</source>
        <translation>ينسخ كل جداول العنقود إلى HBase الجديد. يبدأ معظمها بـ ANX أو IDX.</translation>
    </message>
    <message>
        <source>Copies the folder /_data to the new HDFS.</source>
        <translation>ينسخ المجلد /_data إلى HDFS الجديد.</translation>
    </message>
    <message>
        <source>Pause before the event ports close. Afterwards, enter the previous receiver URL.</source>
        <translation>توقفوا مؤقتًا قبل إغلاق منافذ الأحداث. بعد ذلك أدخلوا عنوان URL السابق للمستقبِلات.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the previous password, while all nodes are stopped.</source>
        <translation>يمنح مستخدم العقد كلمة المرور السابقة، بينما كل العقد متوقفة.</translation>
    </message>
    <message>
        <source>Nothing is copied back</source>
        <translation>لا يُعاد نسخ أي شيء</translation>
    </message>
    <message>
        <source>The old stores are untouched, and lack what was written since the change.</source>
        <translation>المخازن القديمة لم تُمس، وينقصها ما كُتب منذ التغيير.</translation>
    </message>
    <message>
        <source>The server gets the new password in the pause.</source>
        <translation>يحصل الخادم على كلمة المرور الجديدة أثناء التوقف.</translation>
    </message>
    <message>
        <source>The bundles in this folder are for %1, and their nodes would refuse those for %2. Another version is a new cluster, so choose another folder</source>
        <translation>الرزم في هذا المجلد مخصصة لـ %1، وسترفض عقدها رزم %2. الإصدار الآخر عنقود جديد، لذا اختر مجلدًا آخر</translation>
    </message>
    <message>
        <source>To restart a running node, follow its das-setup-backup/UNDO.txt.</source>
        <translation>لإعادة تشغيل عقدة عاملة، اتبع ملفها das-setup-backup/UNDO.txt.</translation>
    </message>
    <message>
        <source>%1 does not take the new password yet</source>
        <translation>لا يقبل %1 كلمة المرور الجديدة بعد</translation>
    </message>
    <message>
        <source>Have it changed there only when all nodes have stopped.</source>
        <translation>لا تطلب تغييرها هناك إلا بعد توقف كل العقد.</translation>
    </message>
    <message>
        <source>Copies the moved databases with %1, while all nodes are stopped.</source>
        <translation>ينسخ قواعد البيانات المنقولة باستخدام %1، بينما كل العقد متوقفة.</translation>
    </message>
    <message>
        <source>Gives the nodes&apos; user the new password, while all nodes are stopped. A running node would accept events and lose them.</source>
        <translation>يمنح مستخدم العقد كلمة المرور الجديدة، بينما كل العقد متوقفة. العقدة العاملة ستقبل الأحداث ثم تفقدها.</translation>
    </message>
    <message>
        <source>The old databases stay untouched. Their data is missing until somebody copies it.</source>
        <translation>تبقى قواعد البيانات القديمة كما هي. تظل بياناتها ناقصة إلى أن ينسخها أحد.</translation>
    </message>
    <message>
        <source>To name the change and its steps, pass any zip of the last set with --previous.</source>
        <translation>لمعرفة التغيير وخطواته، مرّر أي ملف zip من المجموعة الأخيرة عبر --previous.</translation>
    </message>
    <message>
        <source>Any zip of the last set, if the output folder does not have that set</source>
        <translation>أي ملف zip من المجموعة الأخيرة، إن لم تكن في مجلد الإخراج</translation>
    </message>
    <message>
        <source>Why the change is made, such as a ticket. The history keeps it</source>
        <translation>سبب التغيير، مثل رقم تذكرة. يحتفظ به السجل</translation>
    </message>
    <message>
        <source>--reason: use at most %1 characters</source>
        <translation>--reason: استخدم %1 حرفًا على الأكثر</translation>
    </message>
    <message>
        <source>Set %1 in the plan, so that your colleagues do not take the cluster for a new one. The plan could not be saved: %2</source>
        <translation>اضبط %1 في الخطة حتى لا يحسب زملاؤك العنقود جديدًا. تعذّر حفظ الخطة: %2</translation>
    </message>
    <message>
        <source>Node name</source>
        <translation>اسم العقدة</translation>
    </message>
    <message>
        <source>All servers have stopped. The publishers queue their events until this is done:</source>
        <translation>توقفت كل الخوادم. يضع الناشرون أحداثهم في الطابور حتى يُنجز ما يلي:</translation>
    </message>
    <message>
        <source>The nodes need the previous password again. Does the server have it now?</source>
        <translation>تحتاج العقد إلى كلمة المرور السابقة مجددًا. هل صارت على الخادم الآن؟</translation>
    </message>
    <message>
        <source>waits for the password</source>
        <translation>تنتظر كلمة المرور</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the servers start anyway, and may fail.</source>
        <translation>هل أُنجز ذلك؟ وإلا فستبدأ الخوادم على أي حال وقد تفشل.</translation>
    </message>
    <message>
        <source>Is it done? Otherwise the nodes start with their previous files.</source>
        <translation>هل أُنجز ذلك؟ وإلا فستبدأ العقد بملفاتها السابقة.</translation>
    </message>
    <message>
        <source>The new password was not set on its server</source>
        <translation>لم تُضبط كلمة المرور الجديدة على خادمها</translation>
    </message>
    <message>
        <source>Do not change the password on its server yet. The run waits for that when all servers have stopped.</source>
        <translation>لا تغيّر كلمة المرور على خادمها بعد. ينتظر التشغيل ذلك بعد توقف كل الخوادم.</translation>
    </message>
    <message>
        <source>New</source>
        <translation>جديد</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>مُغيَّر</translation>
    </message>
    <message>
        <source>Whole cluster</source>
        <translation>العنقود كله</translation>
    </message>
    <message>
        <source>The last set of bundles was not known, so any setting may change.</source>
        <translation>لم تكن مجموعة الرزم الأخيرة معروفة، لذا قد يتغير أي إعداد.</translation>
    </message>
    <message>
        <source>%1.zip goes to the folder of %2, whose service keeps its name.</source>
        <translation>يُثبَّت %1.zip في مجلد %2، وتحتفظ خدمته باسمها.</translation>
    </message>
    <message>
        <source>A node may ask for %1.</source>
        <translation>قد تطلب إحدى العقد %1.</translation>
    </message>
    <message>
        <source>Find out what changes</source>
        <translation>معرفة ما يتغير</translation>
    </message>
    <message>
        <source>One administrator runs &quot;install --check&quot; with the new zip. If it names a password, a certificate, a database, an address or a port, these steps can lose events or data. Then create the bundles again, with a zip of the last set.</source>
        <translation>يشغّل أحد المسؤولين &quot;install --check&quot; بملف zip الجديد. إذا ذكر كلمة مرور أو شهادة أو قاعدة بيانات أو عنوانًا أو منفذًا، فقد تضيّع هذه الخطوات أحداثًا أو بيانات. عندئذ أنشئ الرزم مجددًا بملف zip من المجموعة الأخيرة.</translation>
    </message>
    <message>
        <source>The pause begins.</source>
        <translation>يبدأ التوقف المؤقت.</translation>
    </message>
    <message>
        <source>The pause ends.</source>
        <translation>ينتهي التوقف المؤقت.</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>السبب: %1</translation>
    </message>
    <message>
        <source>This is no node bundle. Choose one of the zips that the nodes last got</source>
        <translation>هذه ليست رزمة عقدة. اختر أحد ملفات zip التي تلقتها العقد آخر مرة</translation>
    </message>
    <message>
        <source>This is a bundle of another cluster. Choose one of the zips that the nodes last got</source>
        <translation>هذه رزمة لعنقود آخر. اختر أحد ملفات zip التي تلقتها العقد آخر مرة</translation>
    </message>
    <message>
        <source>This bundle fits no node of the plan. Choose that of another node</source>
        <translation>لا تناسب هذه الرزمة أي عقدة في الخطة. اختر رزمة عقدة أخرى</translation>
    </message>
    <message>
        <source>Running nodes lose events once their password changes on the server. Check the password. To change it in the pause, deploy on a terminal or in the window, and without a new node</source>
        <translation>تفقد العقد العاملة أحداثًا فور تغيّر كلمة مرورها على الخادم. تحقق من كلمة المرور. لتغييرها أثناء التوقف المؤقت، انشر من طرفية أو من النافذة، ومن دون عقدة جديدة</translation>
    </message>
    <message>
        <source>No</source>
        <translation>لا</translation>
    </message>
    <message>
        <source>Until you answer, the script is on this computer: %1</source>
        <translation>إلى أن تجيب، يبقى البرنامج النصي على هذا الحاسوب: %1</translation>
    </message>
    <message>
        <source>waits for the copy</source>
        <translation>ينتظر النسخ</translation>
    </message>
    <message>
        <source>Are the publishers paused?</source>
        <translation>هل الناشرون متوقفون مؤقتًا؟</translation>
    </message>
    <message>
        <source>Before you confirm. %1</source>
        <translation>قبل التأكيد. %1</translation>
    </message>
    <message>
        <source>In the pause. %1</source>
        <translation>أثناء التوقف. %1</translation>
    </message>
    <message>
        <source>The publishers are paused.</source>
        <translation>الناشرون متوقفون مؤقتًا.</translation>
    </message>
    <message>
        <source>A server that has run gets other databases, and shows only the events, users and dashboards that are copied there. The section &quot;Move a database&quot; of the guide has the steps.</source>
        <translation>يحصل خادم سبق تشغيله على قواعد بيانات أخرى، ولا يعرض إلا الأحداث والمستخدمين ولوحات المعلومات المنسوخة إليها. تجد الخطوات في قسم &quot;Move a database&quot; من الدليل.</translation>
    </message>
    <message>
        <source>Switch to the other databases?</source>
        <translation>أتريد الانتقال إلى قواعد البيانات الأخرى؟</translation>
    </message>
    <message>
        <source>Switch to the other databases</source>
        <translation>الانتقال إلى قواعد البيانات الأخرى</translation>
    </message>
    <message>
        <source>Gets the new password later</source>
        <translation>كلمة المرور الجديدة لاحقًا</translation>
    </message>
    <message>
        <source>--view: use roles or network</source>
        <translation>--view: استخدم roles أو network</translation>
    </message>
    <message>
        <source>--out: this command cannot create a .%1 file. Use a name that ends in .svg or .html. The window can export PNG too</source>
        <translation>--out: لا يستطيع هذا الأمر إنشاء ملف .%1. استخدم اسمًا ينتهي بـ .svg أو .html. تستطيع النافذة تصدير PNG أيضًا</translation>
    </message>
    <message>
        <source>--previous: use a name that ends in .html for --out. Only that page shows a change</source>
        <translation>--previous: استخدم مع --out اسمًا ينتهي بـ .html. تلك الصفحة وحدها تعرض التغيير</translation>
    </message>
    <message>
        <source>Draws the cluster as an SVG file, or exports a page for a review</source>
        <translation>يرسم العنقود في ملف SVG، أو يصدّر صفحة للمراجعة</translation>
    </message>
    <message>
        <source>The page has both drawings, the connections, the failures of hosts, the protection, the open issues and the change. It needs no password, pack or key, and contains none.</source>
        <translation>تضم الصفحة الرسمين والاتصالات وأعطال المضيفين والحماية والمشكلات المفتوحة والتغيير. لا تحتاج إلى كلمة مرور أو حزمة أو مفتاح، ولا تحتوي على أي منها.</translation>
    </message>
    <message>
        <source>The file to create, whose name ends in .svg or .html</source>
        <translation>الملف المراد إنشاؤه، وينتهي اسمه بـ .svg أو .html</translation>
    </message>
    <message>
        <source>The drawing in an SVG file: roles or network</source>
        <translation>الرسم في ملف SVG: roles أو network</translation>
    </message>
    <message>
        <source>Any zip of the last set, so that the page shows the change</source>
        <translation>أي ملف zip من المجموعة الأخيرة، لتعرض الصفحة التغيير</translation>
    </message>
    <message>
        <source>Other addresses</source>
        <translation>عناوين أخرى</translation>
    </message>
    <message>
        <source>Hosts: %1</source>
        <translation>المضيفون: %1</translation>
    </message>
    <message>
        <source>to all nodes</source>
        <translation>إلى كل العقد</translation>
    </message>
    <message>
        <source>to the receivers</source>
        <translation>إلى المستقبِلات</translation>
    </message>
    <message>
        <source>Among the nodes, not encrypted</source>
        <translation>بين العقد، غير مشفر</translation>
    </message>
    <message>
        <source>Keep closed</source>
        <translation>أبقِها مغلقة</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>غير معروف</translation>
    </message>
    <message>
        <source>encryption not known</source>
        <translation>التشفير غير معروف</translation>
    </message>
    <message>
        <source>All nodes run on %1</source>
        <translation>تعمل كل العقد على %1</translation>
    </message>
    <message>
        <source>That suits a trial. The whole cluster stops with this host.</source>
        <translation>هذا مناسب للتجربة. يتوقف العنقود كله مع هذا المضيف.</translation>
    </message>
    <message>
        <source>For production, give each node its own host</source>
        <translation>للإنتاج، أعطِ كل عقدة مضيفًا خاصًا بها</translation>
    </message>
    <message>
        <source>%1 share one host</source>
        <translation>تشترك %1 في مضيف واحد</translation>
    </message>
    <message>
        <source>No other node has their role, so none can take over if %1 fails.</source>
        <translation>لا توجد عقدة أخرى بدورها، فلن تحل أي عقدة محلها إذا تعطل %1.</translation>
    </message>
    <message>
        <source>Give %1 another host</source>
        <translation>أعطِ %1 مضيفًا آخر</translation>
    </message>
    <message>
        <source>%1 is on the host of %2</source>
        <translation>يوجد %1 على مضيف %2</translation>
    </message>
    <message>
        <source>If %1 fails, the other nodes lose this server too.</source>
        <translation>إذا تعطل %1، تفقد العقد الأخرى هذا الخادم أيضًا.</translation>
    </message>
    <message>
        <source>Check the address, or give the server its own host</source>
        <translation>تحقق من العنوان، أو أعطِ الخادم مضيفًا خاصًا به</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address</source>
        <translation>لدى %1 و%2 العنوان نفسه</translation>
    </message>
    <message>
        <source>If they are two hosts, the nodes never reach one of them. Otherwise both stop together.</source>
        <translation>إن كانا مضيفين فلن تصل العقد إلى أحدهما أبدًا. وإلا فسيتوقفان معًا.</translation>
    </message>
    <message>
        <source>Check the address of %1</source>
        <translation>تحقق من عنوان %1</translation>
    </message>
    <message>
        <source>%1 has %2, and %3 has %4.</source>
        <translation>لدى %1 القيمة %2، ولدى %3 القيمة %4.</translation>
    </message>
    <message>
        <source>Check both values</source>
        <translation>تحقق من القيمتين</translation>
    </message>
    <message>
        <source>No event is received.</source>
        <translation>لا يُستقبل أي حدث.</translation>
    </message>
    <message>
        <source>No event is stored or read.</source>
        <translation>لا يُخزَّن أي حدث ولا يُقرأ.</translation>
    </message>
    <message>
        <source>Searches do not work.</source>
        <translation>لا يعمل البحث.</translation>
    </message>
    <message>
        <source>Searches can miss events, without an error.</source>
        <translation>قد يغفل البحث أحداثًا دون أي خطأ.</translation>
    </message>
    <message>
        <source>Spark computes no summaries.</source>
        <translation>لا يحسب Spark أي ملخصات.</translation>
    </message>
    <message>
        <source>Nobody can open the dashboards.</source>
        <translation>لا يستطيع أحد فتح لوحات المعلومات.</translation>
    </message>
    <message>
        <source>Nobody can sign in, and no node can start.</source>
        <translation>لا يستطيع أحد تسجيل الدخول، ولا يمكن تشغيل أي عقدة.</translation>
    </message>
    <message>
        <source>No summary is stored or shown.</source>
        <translation>لا يُخزَّن أي ملخص ولا يُعرض.</translation>
    </message>
    <message>
        <source>Its databases are unavailable, and the nodes may fail to start.</source>
        <translation>قواعد بياناته غير متاحة، وقد يفشل تشغيل العقد.</translation>
    </message>
    <message>
        <source>HBase creates no table, and replaces no region server.</source>
        <translation>لا ينشئ HBase أي جدول، ولا يستبدل أي خادم مناطق.</translation>
    </message>
    <message>
        <source>HDFS opens no file, which soon stops the event store and the index.</source>
        <translation>لا يفتح HDFS أي ملف، فيتوقف مخزن الأحداث والفهرس بعد قليل.</translation>
    </message>
    <message>
        <source>Changed artifacts are not distributed.</source>
        <translation>لا تُوزَّع العناصر المعدَّلة.</translation>
    </message>
    <message>
        <source>Any host</source>
        <translation>أي مضيف</translation>
    </message>
    <message>
        <source>Any other host</source>
        <translation>أي مضيف آخر</translation>
    </message>
    <message>
        <source>Its peers take over. Some events can be lost, or be missing from searches.</source>
        <translation>يحل نظراؤه محله. قد تُفقد بعض الأحداث أو تغيب عن البحث.</translation>
    </message>
    <message>
        <source>The nodes keep their key</source>
        <translation>تحتفظ العقد بمفتاحها</translation>
    </message>
    <message>
        <source>The plan does not show which key that is.</source>
        <translation>لا تبيّن الخطة أي مفتاح هو.</translation>
    </message>
    <message>
        <source>WSO2&apos;s published key</source>
        <translation>مفتاح WSO2 المنشور</translation>
    </message>
    <message>
        <source>Anyone can pose as a node.</source>
        <translation>يستطيع أي شخص انتحال صفة عقدة.</translation>
    </message>
    <message>
        <source>Create an own key</source>
        <translation>إنشاء مفتاح خاص</translation>
    </message>
    <message>
        <source>Own key</source>
        <translation>مفتاح خاص</translation>
    </message>
    <message>
        <source>Its expiry is not known without the keystore.</source>
        <translation>لا يُعرف موعد انتهائه دون مخزن المفاتيح.</translation>
    </message>
    <message>
        <source>It is still to be created, so its expiry is not known.</source>
        <translation>لم يُنشأ بعد، لذا لا يُعرف موعد انتهائه.</translation>
    </message>
    <message>
        <source>Its certificate ends on %1.</source>
        <translation>تنتهي شهادته في %1.</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>تجديد الشهادة</translation>
    </message>
    <message>
        <source>Own administrator&apos;s password</source>
        <translation>كلمة مرور خاصة للمسؤول</translation>
    </message>
    <message>
        <source>The nodes keep their administrator&apos;s password</source>
        <translation>تحتفظ العقد بكلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>The plan does not show whether it is WSO2&apos;s.</source>
        <translation>لا تبيّن الخطة إن كانت كلمة مرور WSO2.</translation>
    </message>
    <message>
        <source>The administrator&apos;s password is &quot;admin&quot;</source>
        <translation>كلمة مرور المسؤول هي &quot;admin&quot;</translation>
    </message>
    <message>
        <source>Use an own password</source>
        <translation>استخدام كلمة مرور خاصة</translation>
    </message>
    <message>
        <source>%1 is not encrypted</source>
        <translation>%1 غير مشفر</translation>
    </message>
    <message>
        <source>%1 may be unencrypted</source>
        <translation>قد يكون %1 غير مشفر</translation>
    </message>
    <message>
        <source>Enter an HTTPS URL</source>
        <translation>إدخال عنوان HTTPS</translation>
    </message>
    <message>
        <source>Events are not encrypted</source>
        <translation>الأحداث غير مشفرة</translation>
    </message>
    <message>
        <source>Only the publishers&apos; sign-in is.</source>
        <translation>لا يُشفَّر إلا تسجيل دخول الناشرين.</translation>
    </message>
    <message>
        <source>Unused ports are open</source>
        <translation>توجد منافذ غير مستخدمة مفتوحة</translation>
    </message>
    <message>
        <source>A firewall must keep them closed.</source>
        <translation>يجب أن يبقيها جدار حماية مغلقة.</translation>
    </message>
    <message>
        <source>Review the safe values</source>
        <translation>مراجعة القيم الآمنة</translation>
    </message>
    <message>
        <source>Traffic among the nodes is not encrypted</source>
        <translation>البيانات بين العقد غير مشفرة</translation>
    </message>
    <message>
        <source>The plan sets no cluster password.</source>
        <translation>لا تحدد الخطة كلمة مرور للعنقود.</translation>
    </message>
    <message>
        <source>Zips and backups have those files too. The sender has the passwords in a keyring or a secrets file.</source>
        <translation>تحتوي ملفات zip والنسخ الاحتياطية على تلك الملفات أيضًا. يحتفظ المرسل بكلمات المرور في حلقة مفاتيح أو ملف أسرار.</translation>
    </message>
    <message>
        <source>The nodes have Secure Vault</source>
        <translation>لدى العقد Secure Vault</translation>
    </message>
    <message>
        <source>A password that is not in it is plain text in their files.</source>
        <translation>كلمة المرور غير الموجودة فيه تُحفظ نصًا صريحًا في ملفاتها.</translation>
    </message>
    <message>
        <source>Passwords are plain text in the files of each node</source>
        <translation>كلمات المرور نص صريح في ملفات كل عقدة</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>مشفر</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>غير مشفر</translation>
    </message>
    <message>
        <source>to the dashboards through %1:%2</source>
        <translation>إلى لوحات المعلومات عبر %1:%2</translation>
    </message>
    <message>
        <source>An arrow points from the side that connects.</source>
        <translation>يبدأ السهم من الطرف الذي يتصل.</translation>
    </message>
    <message>
        <source>%1 and %2 seem to have swapped a value</source>
        <translation>يبدو أن %1 و%2 تبادلا قيمة</translation>
    </message>
    <message>
        <source>Spark stops if all its masters happen to run here.</source>
        <translation>يتوقف Spark إذا صادف أن كل خوادمه الرئيسية تعمل هنا.</translation>
    </message>
    <message>
        <source>The plan lacks the hosts of some servers.</source>
        <translation>تفتقر الخطة إلى مضيفي بعض الخوادم.</translation>
    </message>
    <message>
        <source>The plan does not show whether the database hosts replicate.</source>
        <translation>لا تبيّن الخطة إن كان مضيفو قاعدة البيانات ينسخون بياناتهم.</translation>
    </message>
    <message>
        <source>Its server or its driver decides that.</source>
        <translation>يحدد ذلك خادمه أو برنامج تشغيله.</translation>
    </message>
    <message>
        <source>Hazelcast and Spark ask for a password, but the HA mode has none.</source>
        <translation>يطلب Hazelcast وSpark كلمة مرور، أما وضع HA فليست له كلمة مرور.</translation>
    </message>
    <message>
        <source>The copy of the data was not confirmed</source>
        <translation>لم يُؤكَّد نسخ البيانات</translation>
    </message>
    <message>
        <source>Enter your own addresses in that plan.</source>
        <translation>أدخل عناوينك في تلك الخطة.</translation>
    </message>
    <message>
        <source>--like: add --name with the name of the new cluster</source>
        <translation>--like: أضف --name مع اسم العنقود الجديد</translation>
    </message>
    <message>
        <source>--name: choose another name, because both clusters would have %1</source>
        <translation>--name: اختر اسمًا آخر، لأن العنقودين سيشتركان في %1</translation>
    </message>
    <message>
        <source>Enter the ip of each node in the new plan. Its first bundles or deployment create its own passwords and key.</source>
        <translation>أدخل ip لكل عقدة في الخطة الجديدة. أول رزم أو أول نشر ينشئ كلمات المرور والمفتاح الخاصة بها.</translation>
    </message>
    <message>
        <source>Keeps the product, the roles, the services and the tuning of this plan, for a second cluster that shares no data or secret with it</source>
        <translation>يحتفظ بمنتج هذه الخطة وأدوارها وخدماتها وضبطها، لعنقود ثانٍ لا يشاركها أي بيانات أو أسرار</translation>
    </message>
    <message>
        <source>%1 is missing, and the cluster has one already. Ask whoever has created it, and use --secrets FILE or %3, or restore %2. For a new cluster, make its plan with the option --like of the command sample</source>
        <translation>%1 مفقودة، وللعنقود واحدة بالفعل. اسأل من أنشأها، واستخدم --secrets FILE أو %3، أو استعد %2. لعنقود جديد، أنشئ خطته بالخيار --like للأمر sample</translation>
    </message>
    <message>
        <source>No bundle carries these files, which were added to the unpacked product pack or edited there: %1. Give them to the nodes&apos; administrators yourself.</source>
        <translation>لا تحمل أي رزمة هذه الملفات التي أُضيفت إلى حزمة المنتج المفكوكة أو عُدّلت فيها: %1. سلّمها بنفسك إلى مسؤولي العقد.</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the database %2 too</source>
        <translation>لعنقود آخر، هو %1، قاعدة البيانات %2 أيضًا</translation>
    </message>
    <message>
        <source>Each cluster would read and change the data of the other.</source>
        <translation>سيقرأ كل عنقود بيانات الآخر ويغيّرها.</translation>
    </message>
    <message>
        <source>Enter another name for this database</source>
        <translation>أدخل اسمًا آخر لقاعدة البيانات هذه</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the user database %2 too</source>
        <translation>لعنقود آخر، هو %1، قاعدة بيانات المستخدمين %2 أيضًا</translation>
    </message>
    <message>
        <source>Both clusters have the same users, and the administrator password of the one that starts first.</source>
        <translation>للعنقودين المستخدمون أنفسهم، وكلمة مرور مسؤول العنقود الذي يبدأ أولًا.</translation>
    </message>
    <message>
        <source>Unless you intend that, enter another name for this database</source>
        <translation>إن لم تقصد ذلك فأدخل اسمًا آخر لقاعدة البيانات هذه</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the HBase of %2 too</source>
        <translation>لعنقود آخر، هو %1، HBase الخاص بـ %2 أيضًا</translation>
    </message>
    <message>
        <source>The names of the tables are fixed, so the events of both clusters would mix.</source>
        <translation>أسماء الجداول ثابتة، لذا ستختلط أحداث العنقودين.</translation>
    </message>
    <message>
        <source>Enter another HBase, or store the events in a database</source>
        <translation>أدخل HBase آخر، أو خزّن الأحداث في قاعدة بيانات</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the file system %2 too</source>
        <translation>لعنقود آخر، هو %1، نظام الملفات %2 أيضًا</translation>
    </message>
    <message>
        <source>Both clusters would write their search index into the same folder.</source>
        <translation>سيكتب العنقودان فهرس البحث في المجلد نفسه.</translation>
    </message>
    <message>
        <source>Enter another HDFS, or store the events in a database</source>
        <translation>أدخل HDFS آخر، أو خزّن الأحداث في قاعدة بيانات</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the Subversion folder %2 too</source>
        <translation>لعنقود آخر، هو %1، مجلد Subversion %2 أيضًا</translation>
    </message>
    <message>
        <source>Each cluster would run the artifacts of the other.</source>
        <translation>سيشغّل كل عنقود عناصر الآخر.</translation>
    </message>
    <message>
        <source>Enter another folder of the repository</source>
        <translation>أدخل مجلدًا آخر في المستودع</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the domain %2 too</source>
        <translation>لعنقود آخر، هو %1، النطاق %2 أيضًا</translation>
    </message>
    <message>
        <source>The nodes and the bundles of the two clusters could be taken for each other.</source>
        <translation>قد تلتبس عقد العنقودين ورزمهما.</translation>
    </message>
    <message>
        <source>Enter another cluster domain</source>
        <translation>أدخل نطاقًا آخر للعنقود</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the keystore %2 too</source>
        <translation>لعنقود آخر، هو %1، مخزن المفاتيح %2 أيضًا</translation>
    </message>
    <message>
        <source>Whoever has a node of one cluster could impersonate the other.</source>
        <translation>من يملك عقدة من أحد العنقودين يستطيع انتحال الآخر.</translation>
    </message>
    <message>
        <source>Click New key pair on the Security page, or set security/keystore to &quot;new&quot;</source>
        <translation>انقر على زوج مفاتيح جديد في صفحة الأمان، أو اضبط security/keystore على &quot;new&quot;</translation>
    </message>
    <message>
        <source>Another cluster, %1, has the folder %2 too</source>
        <translation>لعنقود آخر، هو %1، المجلد %2 أيضًا</translation>
    </message>
    <message>
        <source>A deployment would replace that node of the other cluster.</source>
        <translation>سيستبدل النشر تلك العقدة من العنقود الآخر.</translation>
    </message>
    <message>
        <source>Enter another address or another folder</source>
        <translation>أدخل عنوانًا آخر أو مجلدًا آخر</translation>
    </message>
    <message>
        <source>The other plan is %1.</source>
        <translation>الخطة الأخرى هي %1.</translation>
    </message>
    <message>
        <source>One HBase cannot keep the events of two clusters apart. Enter another HBase as the event store, or store the events in a database.</source>
        <translation>لا يستطيع HBase واحد فصل أحداث عنقودين. أدخل HBase آخر مخزنًا للأحداث، أو خزّن الأحداث في قاعدة بيانات.</translation>
    </message>
    <message>
        <source>The plan is saved in its new place. Delete this file yourself, because it could not be removed: %1</source>
        <translation>حُفظت الخطة في مكانها الجديد. احذف هذا الملف بنفسك، لأنه تعذّرت إزالته: %1</translation>
    </message>
    <message>
        <source>The cluster of %1 has this keystore too, so it was not changed</source>
        <translation>لعنقود %1 مخزن المفاتيح هذا أيضًا، لذا لم يُغيَّر</translation>
    </message>
    <message>
        <source>If this plan is a copy for a new cluster, delete it instead, because it also keeps the other one&apos;s passwords. Then click New cluster like this one, or use the option --like of the command sample</source>
        <translation>إذا كانت هذه الخطة نسخة لعنقود جديد فاحذفها بدلًا من ذلك، لأنها تحتفظ أيضًا بكلمات مرور العنقود الآخر. ثم انقر على عنقود جديد مثل هذا، أو استخدم الخيار --like للأمر sample</translation>
    </message>
    <message>
        <source>The cluster gets its first key pair, and the generated passwords that it lacks.</source>
        <translation>يحصل العنقود على أول زوج مفاتيح له، وعلى كلمات المرور المولَّدة التي تنقصه.</translation>
    </message>
    <message>
        <source>restarts to join the group of indexers</source>
        <translation>يعاد تشغيلها لتنضم إلى مجموعة المفهرسات</translation>
    </message>
    <message>
        <source>The server runs, but has failed to join the group of indexers</source>
        <translation>الخادم يعمل، لكنه أخفق في الانضمام إلى مجموعة المفهرسات</translation>
    </message>
    <message>
        <source>Searches through this node find nothing, and the events that it stores are not indexed</source>
        <translation>لا تجد عمليات البحث عبر هذه العقدة شيئًا، ولا تُفهرس الأحداث التي تخزنها</translation>
    </message>
</context>
<context>
    <name>das::AccessPanel</name>
    <message>
        <source>Host check</source>
        <translation>فحص المضيف</translation>
    </message>
    <message>
        <source>from your SSH configuration</source>
        <translation>من تكوين SSH لديك</translation>
    </message>
    <message>
        <source>owner of the folder</source>
        <translation>مالك المجلد</translation>
    </message>
    <message>
        <source>Chec&amp;k hosts</source>
        <translation>فحص المضيفات(&amp;K)</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>غير معيَّن</translation>
    </message>
    <message>
        <source>Checked at %1</source>
        <translation>فُحص في %1</translation>
    </message>
    <message>
        <source>Deploy over SSH</source>
        <translation>النشر عبر SSH</translation>
    </message>
</context>
<context>
    <name>das::AddressView</name>
    <message>
        <source>Addresses</source>
        <translation>العناوين</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>الدخول إلى العقد(&amp;I)</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>تغيير إعدادات SSH(&amp;H)</translation>
    </message>
</context>
<context>
    <name>das::BundlesTarget</name>
    <message>
        <source>Folder for the bundles</source>
        <translation>مجلد الرزم</translation>
    </message>
    <message>
        <source>Node bund&amp;les</source>
        <translation>رزم العقد(&amp;L)</translation>
    </message>
    <message>
        <source>The bundles were not created</source>
        <translation>لم تُنشأ الرزم</translation>
    </message>
    <message>
        <source>Creating bundle %1 of %2: %3</source>
        <translation>جارٍ إنشاء الرزمة %1 من %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles</source>
        <translation>
            <numerusform>إنشاء الرزم(&amp;C)</numerusform>
            <numerusform>إنشاء رزمة واحدة(&amp;C)</numerusform>
            <numerusform>إنشاء رزمتين(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزم(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزمة(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزمة(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة منتج</translation>
    </message>
    <message>
        <source>The bundles cannot be created yet</source>
        <translation>لا يمكن إنشاء الرزم بعد</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>اختر مجلدًا</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>أدخل المسار الكامل للمجلد</translation>
    </message>
    <message>
        <source>Replace files that this plan did not create?</source>
        <translation>هل تريد استبدال ملفات لم تنشئها هذه الخطة؟</translation>
    </message>
    <message>
        <source>%1 already contains such files. To keep them in place, choose another folder.</source>
        <translation>يحتوي %1 على ملفات كهذه بالفعل. لإبقائها في مكانها، اختر مجلدًا آخر.</translation>
    </message>
    <message>
        <source>Replaced files are kept, with ~ at the end of their names.</source>
        <translation>يُحتفظ بالملفات المستبدلة، مع إضافة ~ إلى نهاية أسمائها.</translation>
    </message>
    <message>
        <source>&amp;Replace files</source>
        <translation>استبدال الملفات(&amp;R)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>The files are created here, on this computer. They are not copied to the nodes.</source>
        <translation>تُنشأ الملفات هنا، على هذا الحاسوب، ولا تُنسخ إلى العقد.</translation>
    </message>
    <message>
        <source>Stopped. Nothing was created</source>
        <translation>تم الإيقاف. لم يُنشأ شيء</translation>
    </message>
    <message>
        <source>The folder has not changed.</source>
        <translation>لم يتغير المجلد.</translation>
    </message>
    <message>
        <source>One zip for each administrator.</source>
        <translation>ملف zip لكل مسؤول.</translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles for %1?</source>
        <translation>
            <numerusform>هل تريد إنشاء %n رزمة للعنقود %1؟</numerusform>
            <numerusform>هل تريد إنشاء رزمة واحدة للعنقود %1؟</numerusform>
            <numerusform>هل تريد إنشاء رزمتين للعنقود %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزم للعنقود %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزمة للعنقود %1؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزمة للعنقود %1؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles of %1 will be replaced</source>
        <translation>
            <numerusform>ستُستبدل %n رزمة بتاريخ %1</numerusform>
            <numerusform>ستُستبدل رزمة واحدة بتاريخ %1</numerusform>
            <numerusform>ستُستبدل رزمتان بتاريخ %1</numerusform>
            <numerusform>ستُستبدل %n رزم بتاريخ %1</numerusform>
            <numerusform>ستُستبدل %n رزمة بتاريخ %1</numerusform>
            <numerusform>ستُستبدل %n رزمة بتاريخ %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n bundles are ready to hand over</source>
        <translation>
            <numerusform>%n رزمة جاهزة للتسليم</numerusform>
            <numerusform>رزمة واحدة جاهزة للتسليم</numerusform>
            <numerusform>رزمتان جاهزتان للتسليم</numerusform>
            <numerusform>%n رزم جاهزة للتسليم</numerusform>
            <numerusform>%n رزمة جاهزة للتسليم</numerusform>
            <numerusform>%n رزمة جاهزة للتسليم</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Create %n bundles with %1 for %2?</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>هل تريد إنشاء %n رزمة مع %1 للعنقود %2؟</numerusform>
            <numerusform>هل تريد إنشاء رزمة واحدة مع %1 للعنقود %2؟</numerusform>
            <numerusform>هل تريد إنشاء رزمتين مع %1 للعنقود %2؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزم مع %1 للعنقود %2؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزمة مع %1 للعنقود %2؟</numerusform>
            <numerusform>هل تريد إنشاء %n رزمة مع %1 للعنقود %2؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n تغيير</numerusform>
            <numerusform>تغيير واحد</numerusform>
            <numerusform>تغييرين</numerusform>
            <numerusform>%n تغييرات</numerusform>
            <numerusform>%n تغييرًا</numerusform>
            <numerusform>%n تغيير</numerusform>
        </translation>
    </message>
    <message>
        <source>The bundles replace a password or the key</source>
        <translation>تستبدل الرزم كلمة مرور أو المفتاح</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n bundles anyway</source>
        <translation>
            <numerusform>إنشاء %n رزمة على أي حال(&amp;C)</numerusform>
            <numerusform>إنشاء رزمة واحدة على أي حال(&amp;C)</numerusform>
            <numerusform>إنشاء رزمتين على أي حال(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزم على أي حال(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزمة على أي حال(&amp;C)</numerusform>
            <numerusform>إنشاء %n رزمة على أي حال(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>اختر مجلدًا آخر</translation>
    </message>
    <message numerus="yes">
        <source>%n bundles with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n رزمة مع %1</numerusform>
            <numerusform>رزمة واحدة مع %1</numerusform>
            <numerusform>رزمتان مع %1</numerusform>
            <numerusform>%n رزم مع %1</numerusform>
            <numerusform>%n رزمة مع %1</numerusform>
            <numerusform>%n رزمة مع %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The folder contains the bundles of another plan</source>
        <translation>يحتوي المجلد على رزم خطة أخرى</translation>
    </message>
    <message>
        <source>In %1. They contain passwords, so send them over a secure channel.</source>
        <translation>في %1. تحتوي على كلمات مرور، لذا أرسلها عبر قناة آمنة.</translation>
    </message>
</context>
<context>
    <name>das::ChangeList</name>
    <message>
        <source>Changes</source>
        <translation>التغييرات</translation>
    </message>
    <message>
        <source>Discard this change</source>
        <translation>تجاهل هذا التغيير</translation>
    </message>
    <message>
        <source>return to the deployed value</source>
        <translation>العودة إلى القيمة المنشورة</translation>
    </message>
</context>
<context>
    <name>das::ChangeTree</name>
    <message>
        <source>Changes</source>
        <translation>التغييرات</translation>
    </message>
</context>
<context>
    <name>das::ChangeTreeModel</name>
    <message numerus="yes">
        <source>%n files</source>
        <translation>
            <numerusform>لا ملفات</numerusform>
            <numerusform>ملف واحد</numerusform>
            <numerusform>ملفان</numerusform>
            <numerusform>%n ملفات</numerusform>
            <numerusform>%n ملفًا</numerusform>
            <numerusform>%n ملف</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>لا عقد</numerusform>
            <numerusform>عقدة واحدة</numerusform>
            <numerusform>عقدتان</numerusform>
            <numerusform>%n عقد</numerusform>
            <numerusform>%n عقدة</numerusform>
            <numerusform>%n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>new</source>
        <translation>جديد</translation>
    </message>
    <message>
        <source>replaced</source>
        <translation>مستبدل</translation>
    </message>
    <message>
        <source>%1
before: %2</source>
        <translation>%1
سابقًا: %2</translation>
    </message>
    <message>
        <source>JDBC URL</source>
        <translation>عنوان JDBC URL</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>مُزال</translation>
    </message>
</context>
<context>
    <name>das::ChangesView</name>
    <message>
        <source>Changes</source>
        <translation>التغييرات</translation>
    </message>
    <message>
        <source>Find node, file, or value</source>
        <translation>ابحث عن عقدة أو ملف أو قيمة</translation>
    </message>
    <message>
        <source>Filters the tree. Press Enter to go to the tree, or Escape to clear the filter.</source>
        <translation>يصفّي الشجرة. اضغط Enter للانتقال إلى الشجرة، أو Escape لمسح التصفية.</translation>
    </message>
    <message>
        <source>Group by</source>
        <translation>تجميع حسب</translation>
    </message>
    <message>
        <source>Groups the changes by node or by file.</source>
        <translation>يجمّع التغييرات حسب العقدة أو حسب الملف.</translation>
    </message>
    <message>
        <source>Group by node</source>
        <translation>تجميع حسب العقدة</translation>
    </message>
    <message>
        <source>Group by file</source>
        <translation>تجميع حسب الملف</translation>
    </message>
    <message>
        <source>Passwords are hidden again when you leave the page.</source>
        <translation>تُخفى كلمات المرور من جديد عند مغادرة الصفحة.</translation>
    </message>
    <message>
        <source>Previous change (Shift+F8)</source>
        <translation>التغيير السابق (Shift+F8)</translation>
    </message>
    <message>
        <source>Next change (F8)</source>
        <translation>التغيير التالي (F8)</translation>
    </message>
    <message>
        <source>Copy the changes in this file</source>
        <translation>نسخ التغييرات في هذا الملف</translation>
    </message>
    <message>
        <source>Changes in the file</source>
        <translation>التغييرات في الملف</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>لا أسطر</numerusform>
            <numerusform>سطر واحد</numerusform>
            <numerusform>سطران</numerusform>
            <numerusform>%n أسطر</numerusform>
            <numerusform>%n سطرًا</numerusform>
            <numerusform>%n سطر</numerusform>
        </translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>على %1</translation>
    </message>
    <message>
        <source>This file is added. It is not text: %1.</source>
        <translation>يضاف هذا الملف. وهو ليس نصيًا: %1.</translation>
    </message>
    <message>
        <source>This file is replaced. It is not text.</source>
        <translation>يُستبدل هذا الملف. وهو ليس نصيًا.</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>التغيير %1 من %2</translation>
    </message>
    <message>
        <source>This file is moved into the backup.</source>
        <translation>يُنقل هذا الملف إلى النسخة الاحتياطية.</translation>
    </message>
    <message>
        <source>Show passw&amp;ords</source>
        <translation>إظهار كلمات المرور(&amp;V)</translation>
    </message>
    <message>
        <source>This file is copied from %1 without a change.</source>
        <translation>يُنسخ هذا الملف من %1 دون تغيير.</translation>
    </message>
</context>
<context>
    <name>das::CheckList</name>
    <message>
        <source>Warning: %1</source>
        <translation>تحذير: %1</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>خطأ: %1</translation>
    </message>
</context>
<context>
    <name>das::CheckedNodesPage</name>
    <message numerus="yes">
        <source>%n hosts are not ready</source>
        <translation>
            <numerusform>لا مضيفات غير جاهزة</numerusform>
            <numerusform>مضيف واحد غير جاهز</numerusform>
            <numerusform>مضيفان غير جاهزين</numerusform>
            <numerusform>%n مضيفات غير جاهزة</numerusform>
            <numerusform>%n مضيفًا غير جاهز</numerusform>
            <numerusform>%n مضيف غير جاهز</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts have warnings</source>
        <translation>
            <numerusform>لا مضيفات بها تحذيرات</numerusform>
            <numerusform>مضيف واحد به تحذيرات</numerusform>
            <numerusform>مضيفان بهما تحذيرات</numerusform>
            <numerusform>%n مضيفات بها تحذيرات</numerusform>
            <numerusform>%n مضيفًا بها تحذيرات</numerusform>
            <numerusform>%n مضيف بها تحذيرات</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>جارٍ الفحص...</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>جاهز</translation>
    </message>
    <message>
        <source>Only a deployment over SSH needs the settings under &quot;Deploy over SSH&quot;. Check hosts signs in and checks Java, folders, ports and connections. It changes nothing.</source>
        <translation>لا يحتاج إلى الإعدادات تحت «النشر عبر SSH» إلا النشر عبر SSH. يسجّل «فحص المضيفات» الدخول ويفحص Java والمجلدات والمنافذ والاتصالات. ولا يغيّر شيئًا.</translation>
    </message>
</context>
<context>
    <name>das::ChipRow</name>
    <message>
        <source>Cannot open %1</source>
        <translation>يتعذّر فتح %1</translation>
    </message>
</context>
<context>
    <name>das::ClusterKeys</name>
    <message>
        <source>Preparing the key pair...</source>
        <translation>جارٍ تحضير زوج المفاتيح...</translation>
    </message>
    <message>
        <source>The key pair is not created: %1</source>
        <translation>لم يُنشأ زوج المفاتيح: %1</translation>
    </message>
    <message>
        <source>Save the plan, so that its key pair can be created beside it</source>
        <translation>احفظ الخطة، كي يمكن إنشاء زوج مفاتيحها بجوارها</translation>
    </message>
    <message>
        <source>Complete the nodes, so that the key pair can be created</source>
        <translation>أكمل بيانات العقد، كي يمكن إنشاء زوج المفاتيح</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>تغيير مخزن المفاتيح</translation>
    </message>
</context>
<context>
    <name>das::ClusterPage</name>
    <message>
        <source>The live state of the nodes.</source>
        <translation>الحالة المباشرة للعقد.</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>تعمل %1 من %2</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 عند %2</translation>
    </message>
    <message>
        <source>Send test event sends one event to each receiver, and reads it back from the event store and the index. The arrows show how far it has come.</source>
        <translation>يرسل الزر &quot;إرسال حدث اختبار&quot; حدثًا واحدًا إلى كل مستقبِل، ثم يعيد قراءته من مخزن الأحداث ومن الفهرس. تبيّن الأسهم إلى أين وصل.</translation>
    </message>
    <message>
        <source>Send &amp;test event</source>
        <translation>إرسال حدث اختبار(&amp;T)</translation>
    </message>
    <message>
        <source>Open &amp;dashboard</source>
        <translation>فتح لوحة المعلومات(&amp;D)</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>أدخل أولًا عنوان كل عقدة ومجلدها.</translation>
    </message>
    <message>
        <source>Checking the nodes...</source>
        <translation>جارٍ فحص العقد...</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>قيد البدء</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>قيد إعادة التشغيل</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>قيد الإيقاف</translation>
    </message>
    <message>
        <source>A start is in progress.</source>
        <translation>جارٍ التشغيل.</translation>
    </message>
    <message>
        <source>A stop is in progress.</source>
        <translation>جارٍ الإيقاف.</translation>
    </message>
    <message>
        <source>A restart is in progress.</source>
        <translation>جارٍ إعادة التشغيل.</translation>
    </message>
    <message>
        <source>No servers</source>
        <translation>لا خوادم</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>غير مرصود</translation>
    </message>
    <message>
        <source>Start &amp;and stop</source>
        <translation>تشغيل وإيقاف(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>تشغيل الكل(&amp;S)</translation>
    </message>
    <message>
        <source>St&amp;op all...</source>
        <translation>إيقاف الكل(&amp;O)...</translation>
    </message>
    <message>
        <source>With a product pack from WSO2, this page shows whether the cluster works.</source>
        <translation>مع حزمة منتج من WSO2، تبيّن هذه الصفحة ما إذا كان العنقود يعمل.</translation>
    </message>
    <message>
        <source>Checking changes nothing on the nodes.</source>
        <translation>لا يغيّر الفحص شيئًا على العقد.</translation>
    </message>
    <message>
        <source>Checked at %1.</source>
        <translation>فُحص عند %1.</translation>
    </message>
    <message>
        <source>Cancel after this step</source>
        <translation>إلغاء بعد هذه الخطوة</translation>
    </message>
    <message>
        <source>While this page is open, DAS Setup asks each node for its state every few seconds. It uses the SSH settings of the Nodes page, and changes nothing.</source>
        <translation>ما دامت هذه الصفحة مفتوحة، يسأل DAS Setup كل عقدة عن حالتها كل بضع ثوانٍ. يستخدم إعدادات SSH في صفحة العقد ولا يغيّر شيئًا.</translation>
    </message>
    <message>
        <source>Select a node with the mouse or the arrow keys to see its issues, to read its log, or to start it. F8 selects the next node with an issue.</source>
        <translation>حدد عقدة بالفأرة أو بمفاتيح الأسهم لرؤية مشكلاتها أو قراءة سجلها أو تشغيلها. يحدد F8 العقدة التالية التي بها مشكلة.</translation>
    </message>
    <message>
        <source>The events are being indexed again.</source>
        <translation>تجري إعادة فهرسة الأحداث.</translation>
    </message>
    <message>
        <source>&amp;Restart all...</source>
        <translation>إعادة تشغيل الكل(&amp;R)...</translation>
    </message>
    <message>
        <source>Restart one server at a &amp;time...</source>
        <translation>إعادة تشغيل الخوادم واحدًا تلو الآخر(&amp;T)...</translation>
    </message>
    <message>
        <source>These addresses are from the plan. Sign in over SSH to see whether the cluster works.</source>
        <translation>هذه العناوين من الخطة. سجّل الدخول عبر SSH لمعرفة هل يعمل العنقود.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and the nodes may have other settings.</source>
        <translation>يعرض الرسم الخطة، وقد تكون للعقد إعدادات أخرى.</translation>
    </message>
</context>
<context>
    <name>das::ClusterPanel</name>
    <message>
        <source>Details</source>
        <translation>التفاصيل</translation>
    </message>
    <message>
        <source>%1 (%2): %3</source>
        <translation>%1 (%2): %3</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>تشغيل(&amp;S)</translation>
    </message>
    <message>
        <source>Re&amp;start...</source>
        <translation>إعادة التشغيل(&amp;S)...</translation>
    </message>
    <message>
        <source>Show &amp;log</source>
        <translation>عرض السجل(&amp;L)</translation>
    </message>
    <message>
        <source>Sending a test event...</source>
        <translation>جارٍ إرسال حدث اختبار...</translation>
    </message>
    <message>
        <source>Test event at %1: %2</source>
        <translation>حدث الاختبار عند %1: %2</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
    <message>
        <source>Show the whole cluster</source>
        <translation>عرض العنقود كله</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>الخوادم</translation>
    </message>
    <message>
        <source>St&amp;op...</source>
        <translation>إيقاف(&amp;O)...</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>الدخول إلى العقد(&amp;I)</translation>
    </message>
    <message>
        <source>Change SS&amp;H settings</source>
        <translation>تغيير إعدادات SSH(&amp;H)</translation>
    </message>
    <message>
        <source>I&amp;ndex again</source>
        <translation>إعادة ال&amp;فهرسة</translation>
    </message>
    <message>
        <source>Has the events indexed again that searches can miss.</source>
        <translation>يعيد فهرسة الأحداث التي قد يغفلها البحث.</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>نظرة عامة</translation>
    </message>
</context>
<context>
    <name>das::ConnectionPanel</name>
    <message>
        <source>Test connect&amp;ion</source>
        <translation>اختبار الاتصال(&amp;I)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Sto&amp;p test</source>
        <translation>إيقاف الاختبار(&amp;P)</translation>
    </message>
    <message>
        <source>Test aga&amp;in</source>
        <translation>إعادة الاختبار(&amp;I)</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>تم النسخ: %1</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>الاتصال</translation>
    </message>
    <message>
        <source>Stopped at %1</source>
        <translation>أُوقف في %1</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>اختُبر في %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (وواحدة أخرى)</numerusform>
            <numerusform>%1 (واثنتان أخريان)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>الانتقال إلى الحقل</translation>
    </message>
    <message>
        <source>Copy setting</source>
        <translation>نسخ الإعداد</translation>
    </message>
    <message>
        <source>The test changes nothing on the server.</source>
        <translation>لا يغيّر الاختبار شيئًا على الخادم.</translation>
    </message>
    <message>
        <source>Enter the server to test the connection.</source>
        <translation>أدخل الخادم لاختبار الاتصال.</translation>
    </message>
    <message>
        <source>The values have changed since the last test.</source>
        <translation>تغيّرت القيم منذ آخر اختبار.</translation>
    </message>
    <message>
        <source>Sign &amp;in</source>
        <translation>تسجيل الدخول(&amp;I)</translation>
    </message>
    <message>
        <source>Create tables</source>
        <translation>إنشاء الجداول</translation>
    </message>
    <message>
        <source>Found, and entered in the plan</source>
        <translation>عُثر عليه وأُدخل في الخطة</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>تراجع</translation>
    </message>
    <message>
        <source>Found by the test</source>
        <translation>وجده الاختبار</translation>
    </message>
</context>
<context>
    <name>das::ConsequencesView</name>
    <message>
        <source>All servers stop, and then start in this order.</source>
        <translation>تتوقف كل الخوادم، ثم تبدأ بهذا الترتيب.</translation>
    </message>
    <message>
        <source>The servers start in this order.</source>
        <translation>تبدأ الخوادم بهذا الترتيب.</translation>
    </message>
    <message>
        <source>The nodes change one at a time, in this order. If one does not join again, it gets its old files back and the deployment stops.</source>
        <translation>تتغير العقد واحدة تلو الأخرى بهذا الترتيب. إذا لم تنضم إحداها من جديد، تُعاد إليها ملفاتها القديمة ويتوقف النشر.</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>ما سيحدث</translation>
    </message>
    <message>
        <source>What will have to be done</source>
        <translation>ما سيلزم فعله</translation>
    </message>
</context>
<context>
    <name>das::CostView</name>
    <message>
        <source>The whole cluster pauses</source>
        <translation>يتوقف العنقود كله مؤقتًا</translation>
    </message>
    <message>
        <source>No server restarts</source>
        <translation>لا يُعاد تشغيل أي خادم</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>إعادة التشغيل: %1</translation>
    </message>
    <message>
        <source>Other costs are not known</source>
        <translation>التكاليف الأخرى غير معروفة</translation>
    </message>
    <message>
        <source>The publishers must pause</source>
        <translation>يجب أن يتوقف الناشرون مؤقتًا</translation>
    </message>
    <message>
        <source>Data must be copied</source>
        <translation>يجب نسخ البيانات</translation>
    </message>
    <message>
        <source>The publishers need the new certificate</source>
        <translation>يحتاج الناشرون إلى الشهادة الجديدة</translation>
    </message>
    <message>
        <source>The firewall&apos;s rules change</source>
        <translation>تتغير قواعد جدار الحماية</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>ما يكلّفه</translation>
    </message>
    <message>
        <source>Reason or ticket</source>
        <translation>السبب أو التذكرة</translation>
    </message>
    <message>
        <source>History and the runbook keep this text.</source>
        <translation>يحتفظ السجل ودليل التشغيل بهذا النص.</translation>
    </message>
</context>
<context>
    <name>das::DatabaseCreation</name>
    <message>
        <source>Creating the databases...</source>
        <translation>جارٍ إنشاء قواعد البيانات...</translation>
    </message>
    <message>
        <source>Creating the tables of %1...</source>
        <translation>جارٍ إنشاء جداول %1...</translation>
    </message>
</context>
<context>
    <name>das::DatabaseModel</name>
    <message>
        <source>change of a database name</source>
        <translation>تغيير اسم قاعدة بيانات</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>قاعدة البيانات</translation>
    </message>
    <message>
        <source>The name of the database in the JDBC URL. Use a separate database for each purpose.</source>
        <translation>اسم قاعدة البيانات في عنوان JDBC URL. استخدم قاعدة بيانات منفصلة لكل غرض.</translation>
    </message>
    <message>
        <source>H2 file on each node</source>
        <translation>ملف H2 على كل عقدة</translation>
    </message>
    <message>
        <source>Purpose</source>
        <translation>الغرض</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>الاتصال</translation>
    </message>
    <message>
        <source>The server that hosts the database. Press Alt+Down to choose.</source>
        <translation>الخادم الذي يستضيف قاعدة البيانات. اضغط Alt+Down للاختيار.</translation>
    </message>
    <message>
        <source>User</source>
        <translation>المستخدم</translation>
    </message>
    <message>
        <source>The database user. In Oracle, this is the schema that contains the tables.</source>
        <translation>مستخدم قاعدة البيانات. في Oracle، هو المخطط الذي يحتوي على الجداول.</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>كلمة المرور</translation>
    </message>
    <message>
        <source>The password of this user. Leave it empty to use the one above. It is not saved in the plan.</source>
        <translation>كلمة مرور هذا المستخدم. اتركها فارغة لاستخدام كلمة المرور أعلاه. لا تُحفظ في الخطة.</translation>
    </message>
    <message>
        <source>State</source>
        <translation>الحالة</translation>
    </message>
    <message>
        <source>change of a database user</source>
        <translation>تغيير مستخدم قاعدة بيانات</translation>
    </message>
    <message>
        <source>same as above</source>
        <translation>كما في الأعلى</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>واحدة لكل عقدة</translation>
    </message>
    <message>
        <source>move of a database</source>
        <translation>نقل قاعدة بيانات</translation>
    </message>
    <message>
        <source>Needs no setup</source>
        <translation>لا تحتاج إلى إعداد</translation>
    </message>
    <message>
        <source>Local registry of each node</source>
        <translation>سجل الموارد المحلي لكل عقدة</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>المخطط</translation>
    </message>
    <message>
        <source>The schema with the tables, on PostgreSQL. Leave it empty for the default.</source>
        <translation>المخطط الذي يحتوي على الجداول في PostgreSQL. اتركه فارغًا لاستخدام الافتراضي.</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>The complete JDBC URL of this database. Leave it empty to use the connection.</source>
        <translation>عنوان JDBC URL الكامل لقاعدة البيانات هذه. اتركه فارغًا لاستخدام الاتصال.</translation>
    </message>
    <message>
        <source>change of a database</source>
        <translation>تغيير قاعدة بيانات</translation>
    </message>
</context>
<context>
    <name>das::DatabasesPage</name>
    <message>
        <source>Databases</source>
        <translation>قواعد البيانات</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>كلمة المرور(&amp;W)</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>الاتصالات</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n servers</source>
        <translation>
            <numerusform>%1، لا خوادم</numerusform>
            <numerusform>%1، خادم واحد</numerusform>
            <numerusform>%1، خادمان</numerusform>
            <numerusform>%1، %n خوادم</numerusform>
            <numerusform>%1، %n خادمًا</numerusform>
            <numerusform>%1، %n خادم</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 و%2</translation>
    </message>
    <message>
        <source>Re&amp;move connection</source>
        <translation>إزالة الاتصال(&amp;M)</translation>
    </message>
    <message>
        <source>Its databases move to the first connection</source>
        <translation>تنتقل قواعد بياناته إلى الاتصال الأول</translation>
    </message>
    <message>
        <source>&amp;Add connection</source>
        <translation>إضافة اتصال(&amp;A)</translation>
    </message>
    <message>
        <source>For databases on another server</source>
        <translation>لقواعد البيانات الموجودة على خادم آخر</translation>
    </message>
    <message>
        <source>Separate user &amp;for each database</source>
        <translation>مستخدم منفصل لكل قاعدة بيانات(&amp;F)</translation>
    </message>
    <message>
        <source>Each database gets its own user. Rows without a password use the one above.</source>
        <translation>يكون لكل قاعدة بيانات مستخدم خاص بها. الصفوف التي بلا كلمة مرور تستخدم كلمة المرور أعلاه.</translation>
    </message>
    <message>
        <source>separate database users</source>
        <translation>مستخدمون منفصلون لقواعد البيانات</translation>
    </message>
    <message>
        <source>one user for all databases</source>
        <translation>مستخدم واحد لكل قواعد البيانات</translation>
    </message>
    <message>
        <source>Show S&amp;QL</source>
        <translation>عرض SQL(&amp;Q)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>عبارات SQL التي تنشئ قواعد البيانات</translation>
    </message>
    <message>
        <source>In Oracle, each database is a user (schema)</source>
        <translation>في Oracle، كل قاعدة بيانات هي مستخدم (مخطط)</translation>
    </message>
    <message>
        <source>new connection</source>
        <translation>اتصال جديد</translation>
    </message>
    <message>
        <source>removal of a connection</source>
        <translation>إزالة اتصال</translation>
    </message>
    <message numerus="yes">
        <source>%n databases created.</source>
        <translation>
            <numerusform>لم تُنشأ أي قاعدة بيانات.</numerusform>
            <numerusform>أُنشئت قاعدة بيانات واحدة.</numerusform>
            <numerusform>أُنشئت قاعدتا بيانات.</numerusform>
            <numerusform>أُنشئت %n قواعد بيانات.</numerusform>
            <numerusform>أُنشئت %n قاعدة بيانات.</numerusform>
            <numerusform>أُنشئت %n قاعدة بيانات.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each node has its own registry database, such as %1. Change the names on the Nodes page.</source>
        <translation>لكل عقدة قاعدة بيانات خاصة لسجل مواردها، مثل %1. غيّر الأسماء في صفحة العقد.</translation>
    </message>
    <message>
        <source>The server that all nodes share.</source>
        <translation>الخادم الذي تتشاركه كل العقد.</translation>
    </message>
    <message numerus="yes">
        <source>%n databases</source>
        <translation>
            <numerusform>لا قواعد بيانات</numerusform>
            <numerusform>قاعدة بيانات واحدة</numerusform>
            <numerusform>قاعدتا بيانات</numerusform>
            <numerusform>%n قواعد بيانات</numerusform>
            <numerusform>%n قاعدة بيانات</numerusform>
            <numerusform>%n قاعدة بيانات</numerusform>
        </translation>
    </message>
    <message>
        <source>The databases are not complete</source>
        <translation>قواعد البيانات غير مكتملة</translation>
    </message>
    <message>
        <source>Create the tables with %1 from the bundles.</source>
        <translation>أنشئ الجداول باستخدام %1 من الرزم.</translation>
    </message>
    <message>
        <source>Hide tabl&amp;e</source>
        <translation>إخفاء الجدول(&amp;E)</translation>
    </message>
    <message>
        <source>Show tabl&amp;e</source>
        <translation>عرض الجدول(&amp;E)</translation>
    </message>
    <message numerus="yes">
        <source>%n databases exist</source>
        <translation>
            <numerusform>لا توجد قواعد بيانات</numerusform>
            <numerusform>توجد قاعدة بيانات واحدة</numerusform>
            <numerusform>توجد قاعدتا بيانات</numerusform>
            <numerusform>توجد %n قواعد بيانات</numerusform>
            <numerusform>توجد %n قاعدة بيانات</numerusform>
            <numerusform>توجد %n قاعدة بيانات</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Create %n databases</source>
        <translation>
            <numerusform>إنشاء %n قاعدة بيانات(&amp;C)</numerusform>
            <numerusform>إنشاء قاعدة بيانات واحدة(&amp;C)</numerusform>
            <numerusform>إنشاء قاعدتي بيانات(&amp;C)</numerusform>
            <numerusform>إنشاء %n قواعد بيانات(&amp;C)</numerusform>
            <numerusform>إنشاء %n قاعدة بيانات(&amp;C)</numerusform>
            <numerusform>إنشاء %n قاعدة بيانات(&amp;C)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Create tables</source>
        <translation>إنشاء الجداول(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Create databases</source>
        <translation>إنشاء قواعد البيانات(&amp;C)</translation>
    </message>
    <message>
        <source>Most clusters need only one database server. Enter its host, user and password, or paste its JDBC URL into any field. The connection is tested when you leave a field, and the test changes nothing. A changed address gets the password only when you click &quot;Sign in&quot;.

&quot;Create&quot; adds the missing databases and their tables, and changes nothing else.

If the databases are on several servers, add connections under &quot;More options&quot;.</source>
        <translation>تحتاج معظم العناقيد إلى خادم قواعد بيانات واحد فقط. أدخل المضيف والمستخدم وكلمة المرور. يُختبر الاتصال عند مغادرة حقل، ولا يغيّر الاختبار شيئًا. لا تُرسل كلمة المرور إلى عنوان تغيّر إلا عندما تنقر «تسجيل الدخول». يمكنك أيضًا لصق عنوان JDBC URL في أي حقل.

يضيف «إنشاء» قواعد البيانات الناقصة وجداولها، ولا يغيّر شيئًا آخر.

إذا كانت قواعد البيانات على عدة خوادم، فأضف اتصالات تحت «خيارات إضافية».</translation>
    </message>
    <message>
        <source>Hide the local registries</source>
        <translation>إخفاء السجلات المحلية</translation>
    </message>
    <message>
        <source>Delete the local registries</source>
        <translation>حذف السجلات المحلية</translation>
    </message>
</context>
<context>
    <name>das::DeployMethodChooser</name>
    <message>
        <source>Way to deploy</source>
        <translation>طريقة النشر</translation>
    </message>
</context>
<context>
    <name>das::DeployPage</name>
    <message>
        <source>Failed</source>
        <translation>فشل</translation>
    </message>
    <message>
        <source>Deployment in progress</source>
        <translation>النشر قيد التنفيذ</translation>
    </message>
    <message>
        <source>Comparing the files...</source>
        <translation>جارٍ مقارنة الملفات...</translation>
    </message>
    <message>
        <source>The generated passwords are not saved, so nothing was deployed</source>
        <translation>لم تُحفظ كلمات المرور المولَّدة، لذا لم يُنشر شيء</translation>
    </message>
    <message numerus="yes">
        <source>%n files will change</source>
        <translation>
            <numerusform>لن يتغير أي ملف</numerusform>
            <numerusform>سيتغير ملف واحد</numerusform>
            <numerusform>سيتغير ملفان</numerusform>
            <numerusform>ستتغير %n ملفات</numerusform>
            <numerusform>سيتغير %n ملفًا</numerusform>
            <numerusform>سيتغير %n ملف</numerusform>
        </translation>
    </message>
    <message>
        <source>Check what the next deployment will change.</source>
        <translation>راجع ما ستغيّره عملية النشر التالية.</translation>
    </message>
    <message>
        <source>Show &amp;cluster</source>
        <translation>عرض العنقود(&amp;C)</translation>
    </message>
    <message>
        <source>Fix this first: %1</source>
        <translation>أصلح هذا أولًا: %1</translation>
    </message>
    <message>
        <source>The changed files show every line that will change, with the reason. Press F8 for the next change, Shift+F8 for the previous one, and Ctrl+F to search.</source>
        <translation>تعرض الملفات المتغيرة كل سطر سيتغير، مع السبب. اضغط F8 للتغيير التالي، وShift+F8 للسابق، وCtrl+F للبحث.</translation>
    </message>
    <message>
        <source>Over SSH, DAS Setup configures all nodes or none, and starts them in order. You can stop and resume at any time.</source>
        <translation>عبر SSH، يهيّئ DAS Setup كل العقد أو لا يهيّئ أيًا منها، ويشغّلها بالترتيب. يمكنك الإيقاف والاستئناف في أي وقت.</translation>
    </message>
    <message>
        <source>Into DAS_HOME folders, DAS Setup writes directly on this computer, and keeps a backup. Either all nodes change or none.</source>
        <translation>مع الخيار &quot;في مجلدات DAS_HOME&quot;، يكتب DAS Setup مباشرة على هذا الحاسوب، ويحتفظ بنسخة احتياطية. إما أن تتغير كل العقد أو لا يتغير أي منها.</translation>
    </message>
    <message>
        <source>A node bundle is a zip with the changed files and the instructions for its node. Bundles contain passwords, so only you can read them.</source>
        <translation>رزمة العقدة ملف zip فيه الملفات المتغيرة والتعليمات الخاصة بعقدتها. تحتوي الرزم على كلمات مرور، لذا لا يستطيع غيرك قراءتها.</translation>
    </message>
    <message>
        <source>&amp;Open folder</source>
        <translation>فتح المجلد(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>إعادة الفحص(&amp;K)</translation>
    </message>
    <message>
        <source>&quot;Is this intended?&quot; lists values that differ from those of the other nodes. They do not prevent a deployment. Click one to go to its field.</source>
        <translation>تسرد قائمة &quot;هل هذا مقصود؟&quot; القيم التي تختلف عن قيم العقد الأخرى. وهي لا تمنع النشر. انقر قيمة للانتقال إلى حقلها.</translation>
    </message>
    <message>
        <source>The drawing shows the plan, and its arrows show the flow of events. Double-click a card to change its values, and click a range of nodes to unfold it.</source>
        <translation>يعرض الرسم الخطة، وتبيّن أسهمه مسار الأحداث. انقر بطاقة نقرًا مزدوجًا لتغيير قيمها، وانقر نطاق عقد لعرض عقده.</translation>
    </message>
    <message numerus="yes">
        <source>The files were written, but %n errors remain</source>
        <translation>
            <numerusform>كُتبت الملفات، ولم يبقَ أي خطأ</numerusform>
            <numerusform>كُتبت الملفات، لكن بقي خطأ واحد</numerusform>
            <numerusform>كُتبت الملفات، لكن بقي خطآن</numerusform>
            <numerusform>كُتبت الملفات، لكن بقيت %n أخطاء</numerusform>
            <numerusform>كُتبت الملفات، لكن بقي %n خطأً</numerusform>
            <numerusform>كُتبت الملفات، لكن بقي %n خطأ</numerusform>
        </translation>
    </message>
    <message>
        <source>Undo in progress</source>
        <translation>جارٍ التراجع</translation>
    </message>
    <message>
        <source>&amp;Show history</source>
        <translation>عرض المحفوظات(&amp;Y)</translation>
    </message>
    <message>
        <source>Last deployment: %1.</source>
        <translation>آخر عملية نشر: %1.</translation>
    </message>
    <message>
        <source>Review this again before you deploy</source>
        <translation>راجع هذا مجددًا قبل النشر</translation>
    </message>
    <message>
        <source>The deployment has found something that the review did not show, and waits for you.</source>
        <translation>وجدت عملية النشر أمرًا لم تُظهره المراجعة، وهي بانتظارك.</translation>
    </message>
    <message>
        <source>The tab &quot;Missing&quot; lists what this computer lacks, such as passwords and jars.</source>
        <translation>يسرد التبويب «الناقص» ما ينقص هذا الحاسوب، مثل كلمات المرور وملفات jar.</translation>
    </message>
    <message>
        <source>The panel has a line for each test result and issue, which leads to its cause. Testing changes nothing.</source>
        <translation>في اللوحة سطر لكل نتيجة اختبار ولكل مشكلة، يقود إلى سببها. لا يغيّر الاختبار شيئًا.</translation>
    </message>
    <message>
        <source>Nothing was started, because the review has changed. Check it, and click the button again.</source>
        <translation>لم يبدأ شيء، لأن المراجعة تغيّرت. تحقق منها، ثم انقر الزر مرة أخرى.</translation>
    </message>
    <message numerus="yes">
        <source>This computer lacks %n things that the nodes need.</source>
        <translation>
            <numerusform>لا ينقص هذا الحاسوب شيء مما تحتاج إليه العقد.</numerusform>
            <numerusform>ينقص هذا الحاسوب عنصر واحد تحتاج إليه العقد.</numerusform>
            <numerusform>ينقص هذا الحاسوب عنصران تحتاج إليهما العقد.</numerusform>
            <numerusform>تنقص هذا الحاسوب %n عناصر تحتاج إليها العقد.</numerusform>
            <numerusform>ينقص هذا الحاسوب %n عنصرًا تحتاج إليها العقد.</numerusform>
            <numerusform>ينقص هذا الحاسوب %n عنصر تحتاج إليها العقد.</numerusform>
        </translation>
    </message>
    <message>
        <source>The servers do not start until each administrator has added the database driver.</source>
        <translation>لا تبدأ الخوادم حتى يضيف كل مسؤول برنامج تشغيل قاعدة البيانات.</translation>
    </message>
    <message>
        <source>Continue without the database driver?</source>
        <translation>هل تريد المتابعة من دون برنامج تشغيل قاعدة البيانات؟</translation>
    </message>
</context>
<context>
    <name>das::DeployPanel</name>
    <message>
        <source>&amp;Stop</source>
        <translation>إيقاف(&amp;S)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>التقدم</translation>
    </message>
</context>
<context>
    <name>das::DeployRisks</name>
    <message>
        <source>Select &quot;%1&quot; to continue</source>
        <translation>حدد &quot;%1&quot; للمتابعة</translation>
    </message>
    <message>
        <source>The summary names the nodes and files.</source>
        <translation>يذكر الملخص العقد والملفات.</translation>
    </message>
    <message>
        <source>Your consent is needed</source>
        <translation>موافقتك مطلوبة</translation>
    </message>
</context>
<context>
    <name>das::DeployRun</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 للعقدة %2</translation>
    </message>
</context>
<context>
    <name>das::DeployTarget</name>
    <message>
        <source>If you stop, no incomplete files remain.</source>
        <translation>إذا أوقفت العملية، فلن تبقى ملفات غير مكتملة.</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>انتقال إلى %1</translation>
    </message>
    <message>
        <source>Open &amp;runbook</source>
        <translation>فتح دليل التشغيل(&amp;R)</translation>
    </message>
    <message>
        <source>Compared with the nodes at %1.</source>
        <translation>تمت المقارنة بالعقد عند %1.</translation>
    </message>
    <message>
        <source>Undo the change on each node</source>
        <translation>التراجع عن التغيير على كل عقدة</translation>
    </message>
    <message>
        <source>UPDATE.txt has the command under &quot;TO TAKE THE CHANGE BACK&quot;. The nodes then restart as they did for the change.</source>
        <translation>تجد الأمر في UPDATE.txt تحت &quot;TO TAKE THE CHANGE BACK&quot;. ثم يعاد تشغيل العقد كما جرى عند التغيير.</translation>
    </message>
    <message>
        <source>Restore the values in the plan</source>
        <translation>استعادة القيم في الخطة</translation>
    </message>
    <message>
        <source>Otherwise the next deployment brings the change back.</source>
        <translation>وإلا أعاد النشر التالي التغيير.</translation>
    </message>
    <message>
        <source>The nodes are not installed yet</source>
        <translation>لم تُثبَّت العقد بعد</translation>
    </message>
    <message>
        <source>How to take this change back</source>
        <translation>كيفية التراجع عن هذا التغيير</translation>
    </message>
</context>
<context>
    <name>das::DeploymentState</name>
    <message>
        <source>DAS Setup closed during a deployment</source>
        <translation>أُغلق DAS Setup أثناء عملية نشر</translation>
    </message>
    <message>
        <source>The current step finishes by itself, which can take some minutes. Then deploy again to resume.</source>
        <translation>تكتمل الخطوة الحالية تلقائيًا، وقد يستغرق ذلك بضع دقائق. بعدها انشر مرة أخرى للاستئناف.</translation>
    </message>
    <message>
        <source>&amp;Open %1</source>
        <translation>فتح %1(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>لاحقًا(&amp;L)</translation>
    </message>
</context>
<context>
    <name>das::DeploymentSyncPage</name>
    <message>
        <source>Keeps deployed artifacts in sync on all nodes, through a Subversion (SVN) repository.</source>
        <translation>يُبقي العناصر البرمجية المنشورة متزامنة على كل العقد، عبر مستودع Subversion (SVN).</translation>
    </message>
    <message>
        <source>None</source>
        <translation>بلا</translation>
    </message>
    <message>
        <source>SVN</source>
        <translation>SVN</translation>
    </message>
    <message>
        <source>SVN, %1 commits</source>
        <translation>SVN، الإيداع من %1</translation>
    </message>
    <message>
        <source>Deploy your artifacts on one node. It commits them to Subversion, and the others check them out every minute. The password is not saved in the plan, but you can save it in the keyring.</source>
        <translation>انشر عناصرك البرمجية على عقدة واحدة. تودعها تلك العقدة في Subversion، وتسحبها العقد الأخرى كل دقيقة. لا تُحفظ كلمة المرور في الخطة، لكن يمكنك حفظها في حلقة المفاتيح.</translation>
    </message>
    <message>
        <source>&amp;Subversion</source>
        <translation>Subversion(&amp;S)</translation>
    </message>
    <message>
        <source>One node commits, all others update every minute.</source>
        <translation>تودع عقدة واحدة، وتسحب البقية التحديثات كل دقيقة.</translation>
    </message>
    <message>
        <source>N&amp;one</source>
        <translation>بلا(&amp;O)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>كلمة المرور(&amp;W)</translation>
    </message>
    <message>
        <source>SVN client &amp;libraries</source>
        <translation>مكتبات عميل SVN(&amp;L)</translation>
    </message>
    <message>
        <source>Deploy artifacts on this node. It is usually a receiver.</source>
        <translation>انشر العناصر البرمجية على هذه العقدة. وتكون عادةً مستقبِلًا.</translation>
    </message>
    <message>
        <source>change of the deployment synchronizer</source>
        <translation>تغيير مُزامِن النشر</translation>
    </message>
    <message>
        <source>Choose an SVN client library</source>
        <translation>اختيار مكتبة عميل SVN</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>أرشيفات Java (*.jar)</translation>
    </message>
    <message>
        <source>new SVN client library</source>
        <translation>مكتبة عميل SVN جديدة</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>اختيار(&amp;C)...</translation>
    </message>
    <message>
        <source>Choose an SVN client library to add</source>
        <translation>اختر مكتبة عميل SVN لإضافتها</translation>
    </message>
    <message>
        <source>SVNKit and Trilead (jar files). Product packs do not include them.</source>
        <translation>SVNKit وTrilead (ملفات jar). لا تتضمنهما حزم المنتج.</translation>
    </message>
    <message>
        <source>Simplest option. You deploy each artifact on every node.</source>
        <translation>أبسط خيار. تنشر بنفسك كل عنصر برمجي على كل عقدة.</translation>
    </message>
    <message>
        <source>Tenant folders, client libraries</source>
        <translation>مجلدات المستأجرين، مكتبات العميل</translation>
    </message>
    <message>
        <source>change of the SVN client libraries</source>
        <translation>تغيير مكتبات عميل SVN</translation>
    </message>
    <message>
        <source>repository</source>
        <translation>المستودع</translation>
    </message>
</context>
<context>
    <name>das::DeviationList</name>
    <message>
        <source>Is this intended?</source>
        <translation>هل هذا مقصود؟</translation>
    </message>
    <message numerus="yes">
        <source>The drawing marks %n more values.</source>
        <translation>
            <numerusform>يميّز الرسم %n قيمة أخرى.</numerusform>
            <numerusform>يميّز الرسم قيمة أخرى.</numerusform>
            <numerusform>يميّز الرسم قيمتين أخريين.</numerusform>
            <numerusform>يميّز الرسم %n قيم أخرى.</numerusform>
            <numerusform>يميّز الرسم %n قيمة أخرى.</numerusform>
            <numerusform>يميّز الرسم %n قيمة أخرى.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::DiagramView</name>
    <message>
        <source>Drawing of the cluster</source>
        <translation>رسم العنقود</translation>
    </message>
    <message>
        <source>Use the arrow keys to select a node or a service.</source>
        <translation>استخدم مفاتيح الأسهم لتحديد عقدة أو خدمة.</translation>
    </message>
    <message>
        <source>Fold equal nodes (Backspace)</source>
        <translation>طيّ العقد المتماثلة (Backspace)</translation>
    </message>
    <message>
        <source>Zoom out (-)</source>
        <translation>تصغير (-)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>تكبير (+)</translation>
    </message>
    <message>
        <source>Fill the window (F11)</source>
        <translation>ملء النافذة (F11)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>إغلاق (Esc)</translation>
    </message>
</context>
<context>
    <name>das::Dialogs</name>
    <message>
        <source>Save changes to %1 before closing?</source>
        <translation>هل تريد حفظ التغييرات في %1 قبل الإغلاق؟</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>حفظ(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close without saving</source>
        <translation>إغلاق دون حفظ(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>متابعة التحرير(&amp;K)</translation>
    </message>
    <message>
        <source>User&apos;s guide</source>
        <translation>دليل المستخدم</translation>
    </message>
    <message>
        <source>Cannot open the page</source>
        <translation>يتعذر فتح الصفحة</translation>
    </message>
    <message>
        <source>The file no longer exists</source>
        <translation>لم يعد الملف موجودًا</translation>
    </message>
    <message>
        <source>Open this file in a browser yourself</source>
        <translation>افتح هذا الملف في متصفح بنفسك</translation>
    </message>
    <message>
        <source>If something has failed, send the newest log in this folder:</source>
        <translation>إذا فشل شيء ما، فأرسل أحدث سجل في هذا المجلد:</translation>
    </message>
    <message>
        <source>Move %1 to another file?</source>
        <translation>هل تريد نقل %1 إلى ملف آخر؟</translation>
    </message>
    <message>
        <source>It stays the same cluster, and takes its passwords along. The old file is removed, and its keystore and bundles stay where they are. A second cluster needs its own databases and secrets.</source>
        <translation>يبقى العنقود نفسه، وتنتقل معه كلمات مروره. يُزال الملف القديم، ويبقى مخزن المفاتيح والرزم في مكانها. يحتاج العنقود الثاني إلى قواعد بيانات وأسرار خاصة به.</translation>
    </message>
    <message>
        <source>&amp;Move...</source>
        <translation>نقل(&amp;M)...</translation>
    </message>
    <message>
        <source>&amp;New cluster like this one</source>
        <translation>عنقود جديد مثل هذا(&amp;N)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
</context>
<context>
    <name>das::DiffView</name>
    <message>
        <source>Lines %1 to %2</source>
        <translation>الأسطر من %1 إلى %2</translation>
    </message>
</context>
<context>
    <name>das::EventStorePage</name>
    <message>
        <source>Where the cluster stores events.</source>
        <translation>المكان الذي يخزّن فيه العنقود الأحداث.</translation>
    </message>
    <message numerus="yes">
        <source>HBase, %n ZooKeepers</source>
        <translation>
            <numerusform>HBase، بلا ZooKeeper</numerusform>
            <numerusform>HBase، خادم ZooKeeper واحد</numerusform>
            <numerusform>HBase، خادما ZooKeeper</numerusform>
            <numerusform>HBase، %n خوادم ZooKeeper</numerusform>
            <numerusform>HBase، %n خادم ZooKeeper</numerusform>
            <numerusform>HBase، %n خادم ZooKeeper</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;HBase, with index files in HDFS</source>
        <translation>HBase، مع ملفات الفهرس في HDFS(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;HBase</source>
        <translation>HBase(&amp;H)</translation>
    </message>
    <message>
        <source>For large event volumes. Needs a running Hadoop cluster.</source>
        <translation>للكميات الكبيرة من الأحداث. يحتاج إلى عنقود Hadoop عامل.</translation>
    </message>
    <message>
        <source>Uses the server from the Databases page.</source>
        <translation>يستخدم الخادم المحدد في صفحة قواعد البيانات.</translation>
    </message>
    <message>
        <source>change of the event store</source>
        <translation>تغيير مخزن الأحداث</translation>
    </message>
    <message>
        <source>Use HBase for large event volumes. It needs a running Hadoop cluster whose host names every node can resolve. %1 is sufficient for tests and few events.</source>
        <translation>استخدم HBase للكميات الكبيرة من الأحداث. يحتاج إلى عنقود Hadoop عامل تستطيع كل عقدة حل أسماء مضيفاته. يكفي %1 للاختبارات وللأحداث القليلة.</translation>
    </message>
    <message>
        <source>All nodes share it. The servers create its tables at the first start.</source>
        <translation>تتشاركها كل العقد. تنشئ الخوادم جداولها عند أول تشغيل.</translation>
    </message>
    <message>
        <source>The folder where the Hadoop hosts keep HDFS data.</source>
        <translation>المجلد الذي تحفظ فيه مضيفات Hadoop بيانات HDFS.</translation>
    </message>
    <message>
        <source>optional: host:port, host:port</source>
        <translation>اختياري: host:port, host:port</translation>
    </message>
    <message>
        <source>Forever</source>
        <translation>إلى الأبد</translation>
    </message>
    <message>
        <source>Older events and Spark results are permanently deleted every day.</source>
        <translation>تُحذف الأحداث ونتائج Spark الأقدم نهائيًا كل يوم.</translation>
    </message>
    <message>
        <source>Drop or paste Hadoop&apos;s files</source>
        <translation>أفلت ملفات Hadoop أو الصقها</translation>
    </message>
    <message>
        <source>hbase-site.xml, core-site.xml and hdfs-site.xml, or their zip</source>
        <translation>hbase-site.xml و core-site.xml و hdfs-site.xml، أو ملفها المضغوط</translation>
    </message>
    <message>
        <source>Choose Hadoop&apos;s files</source>
        <translation>اختيار ملفات Hadoop</translation>
    </message>
    <message>
        <source>Site files and their archives (*.xml *.zip *.tar.gz *.tgz)</source>
        <translation>ملفات site وأرشيفاتها (*.xml *.zip *.tar.gz *.tgz)</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>اختياري: %1</translation>
    </message>
    <message>
        <source>ZooKeeper port and path, Hadoop&apos;s servers, host names</source>
        <translation>منفذ ZooKeeper ومساره، خوادم Hadoop، أسماء المضيفات</translation>
    </message>
    <message>
        <source>found by the test</source>
        <translation>يجده الاختبار</translation>
    </message>
</context>
<context>
    <name>das::ExportLinks</name>
    <message>
        <source>E&amp;xport drawing...</source>
        <translation>تصدير الرسم(&amp;X)...</translation>
    </message>
    <message>
        <source>Export for review...</source>
        <translation>تصدير للمراجعة...</translation>
    </message>
    <message>
        <source>&amp;SVG, for web pages and editors...</source>
        <translation>SVG، لصفحات الويب والمحررات(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;PNG, for documents and mail...</source>
        <translation>PNG، للمستندات والبريد(&amp;P)...</translation>
    </message>
    <message>
        <source>Made by %1 %2, %3</source>
        <translation>أُنشئ باستخدام %1 %2، %3</translation>
    </message>
    <message>
        <source>Export for review</source>
        <translation>تصدير للمراجعة</translation>
    </message>
    <message>
        <source>Export drawing</source>
        <translation>تصدير الرسم</translation>
    </message>
    <message>
        <source>%1 file (*.%2)</source>
        <translation>ملف %1 (*.%2)</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>تتعذر كتابة %1</translation>
    </message>
    <message>
        <source>Exported as %1</source>
        <translation>تم التصدير باسم %1</translation>
    </message>
</context>
<context>
    <name>das::FieldIssue</name>
    <message>
        <source>Solved: %1</source>
        <translation>تم الحل: %1</translation>
    </message>
</context>
<context>
    <name>das::FolderChoice</name>
    <message>
        <source>in these very folders</source>
        <translation>في هذه المجلدات نفسها</translation>
    </message>
    <message>
        <source>Look &amp;for unpacked packs in</source>
        <translation>البحث عن الحزم المفكوكة في(&amp;F)</translation>
    </message>
    <message>
        <source>Gives each node one of the unpacked packs in that folder, or a new folder there.</source>
        <translation>يخصص لكل عقدة إحدى الحزم المفكوكة في ذلك المجلد، أو مجلدًا جديدًا فيه.</translation>
    </message>
    <message>
        <source>Parent folder of the installation folders</source>
        <translation>المجلد الأب لمجلدات التثبيت</translation>
    </message>
    <message>
        <source>You copy each folder to the host of its node.</source>
        <translation>تنسخ أنت كل مجلد إلى مضيف عقدته.</translation>
    </message>
    <message>
        <source>Makes these folders the installation folders of the nodes.</source>
        <translation>يجعل هذه المجلدات مجلدات التثبيت للعقد.</translation>
    </message>
    <message>
        <source>The servers run</source>
        <translation>تعمل الخوادم</translation>
    </message>
    <message>
        <source>Installation folder (DAS_HOME) of %1</source>
        <translation>مجلد تثبيت %1 (DAS_HOME)</translation>
    </message>
    <message numerus="yes">
        <source>Use all %n marked folders</source>
        <translation>
            <numerusform>استخدام %n مجلد معلَّم</numerusform>
            <numerusform>استخدام المجلد المعلَّم</numerusform>
            <numerusform>استخدام المجلدين المعلَّمين</numerusform>
            <numerusform>استخدام كل المجلدات المعلَّمة (%n)</numerusform>
            <numerusform>استخدام كل المجلدات المعلَّمة (%n)</numerusform>
            <numerusform>استخدام كل المجلدات المعلَّمة (%n)</numerusform>
        </translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>تغيير %1</translation>
    </message>
    <message>
        <source>change of the folders</source>
        <translation>تغيير المجلدات</translation>
    </message>
    <message>
        <source>Enter the full path</source>
        <translation>أدخل المسار الكامل</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>جارٍ البحث...</translation>
    </message>
    <message numerus="yes">
        <source>%n found</source>
        <translation>
            <numerusform>لم يُعثر على شيء</numerusform>
            <numerusform>عُثر على واحدة</numerusform>
            <numerusform>عُثر على اثنتين</numerusform>
            <numerusform>عُثر على %n</numerusform>
            <numerusform>عُثر على %n</numerusform>
            <numerusform>عُثر على %n</numerusform>
        </translation>
    </message>
    <message>
        <source>in copies of these folders, on their hosts</source>
        <translation>في نسخ من هذه المجلدات، على مضيفاتها</translation>
    </message>
    <message>
        <source>in copies of these folders, at %1 on each host</source>
        <translation>في نسخ من هذه المجلدات، في %1 على كل مضيف</translation>
    </message>
    <message>
        <source>in copies of these folders, at the paths on the Nodes page</source>
        <translation>في نسخ من هذه المجلدات، في المسارات المذكورة في صفحة العقد</translation>
    </message>
</context>
<context>
    <name>das::FolderField</name>
    <message>
        <source>Choose a folder (Alt+Down)</source>
        <translation>اختيار مجلد (Alt+Down)</translation>
    </message>
</context>
<context>
    <name>das::FolderTable</name>
    <message>
        <source>Node</source>
        <translation>العقدة</translation>
    </message>
    <message>
        <source>Folder on this computer</source>
        <translation>المجلد على هذا الحاسوب</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>ما يحدث</translation>
    </message>
    <message>
        <source>The unpacked product pack that gets the files of this node. A missing or empty folder gets the product pack first.</source>
        <translation>حزمة المنتج المفكوكة التي تتلقى ملفات هذه العقدة. المجلد المفقود أو الفارغ يتلقى حزمة المنتج أولًا.</translation>
    </message>
    <message>
        <source>Folder of %1</source>
        <translation>مجلد %1</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>العنوان</translation>
    </message>
    <message>
        <source>Use this folder</source>
        <translation>استخدام هذا المجلد</translation>
    </message>
</context>
<context>
    <name>das::Form</name>
    <message>
        <source>Advanced</source>
        <translation>متقدم</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>خيارات إضافية</translation>
    </message>
</context>
<context>
    <name>das::FormRow</name>
    <message>
        <source>change of %1</source>
        <translation>تغيير %1</translation>
    </message>
</context>
<context>
    <name>das::FoundValueEntry</name>
    <message>
        <source>removal of the found values</source>
        <translation>إزالة القيم التي عُثر عليها</translation>
    </message>
    <message>
        <source>found values</source>
        <translation>القيم التي عُثر عليها</translation>
    </message>
</context>
<context>
    <name>das::GeneratedPasswords</name>
    <message>
        <source>Save the plan first. Its passwords are saved when the plan is.</source>
        <translation>احفظ الخطة أولًا. تُحفظ كلمات مرورها عند حفظها.</translation>
    </message>
    <message>
        <source>This password does not open the keystore, so it is not saved.</source>
        <translation>لا تفتح كلمة المرور هذه مخزن المفاتيح، لذا لم تُحفظ.</translation>
    </message>
    <message>
        <source>The password will be saved in the keyring, or else in a private file beside the plan.</source>
        <translation>ستُحفظ كلمة المرور في حلقة المفاتيح، وإلا ففي ملف خاص بجوار الخطة.</translation>
    </message>
    <message>
        <source>No password is saved for this plan. Enter the one that the cluster has, or generate one for a new cluster.</source>
        <translation>لا توجد كلمة مرور محفوظة لهذه الخطة. أدخل كلمة مرور العنقود الحالية، أو ولّد واحدة لعنقود جديد.</translation>
    </message>
    <message>
        <source>The administrator password is saved in the keyring.</source>
        <translation>كلمة مرور المسؤول محفوظة في حلقة المفاتيح.</translation>
    </message>
    <message>
        <source>The keystore password is saved in the keyring.</source>
        <translation>كلمة مرور مخزن المفاتيح محفوظة في حلقة المفاتيح.</translation>
    </message>
    <message>
        <source>The administrator password is saved in %1.</source>
        <translation>كلمة مرور المسؤول محفوظة في %1.</translation>
    </message>
    <message>
        <source>The keystore password is saved in %1.</source>
        <translation>كلمة مرور مخزن المفاتيح محفوظة في %1.</translation>
    </message>
    <message>
        <source>Enter 5 to 30 characters without spaces. The servers refuse any other password.</source>
        <translation>أدخل من 5 إلى 30 حرفًا دون مسافات. ترفض الخوادم أي كلمة مرور أخرى.</translation>
    </message>
    <message>
        <source>Enter the password that the cluster has.</source>
        <translation>أدخل كلمة المرور الحالية للعنقود.</translation>
    </message>
    <message>
        <source>The cluster password is saved in the keyring.</source>
        <translation>كلمة مرور العنقود محفوظة في حلقة المفاتيح.</translation>
    </message>
    <message>
        <source>The cluster password is saved in %1.</source>
        <translation>كلمة مرور العنقود محفوظة في %1.</translation>
    </message>
</context>
<context>
    <name>das::HelpPanel</name>
    <message>
        <source>User&apos;s guide</source>
        <translation>دليل المستخدم</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>مساعدة</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>رجوع</translation>
    </message>
    <message>
        <source>Close help</source>
        <translation>إغلاق المساعدة</translation>
    </message>
</context>
<context>
    <name>das::HistoryPage</name>
    <message>
        <source>Nodes: %1</source>
        <translation>العقد: %1</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>أدخل أولًا عنوان كل عقدة ومجلدها.</translation>
    </message>
    <message>
        <source>S&amp;ign in to the nodes</source>
        <translation>الدخول إلى العقد(&amp;I)</translation>
    </message>
    <message>
        <source>Re&amp;fresh</source>
        <translation>تحديث(&amp;F)</translation>
    </message>
    <message>
        <source>Reading the backups</source>
        <translation>جارٍ قراءة النسخ الاحتياطية</translation>
    </message>
    <message>
        <source>No deployment to undo</source>
        <translation>لا عملية نشر للتراجع عنها</translation>
    </message>
    <message>
        <source>The list was read from the installation folders on this computer.</source>
        <translation>قُرئت القائمة من مجلدات التثبيت على هذا الحاسوب.</translation>
    </message>
    <message>
        <source>The list was read from the nodes.</source>
        <translation>قُرئت القائمة من العقد.</translation>
    </message>
    <message>
        <source>The last undo is not finished</source>
        <translation>لم يكتمل التراجع الأخير</translation>
    </message>
    <message>
        <source>Each node keeps the backups of its last five deployments. An undo shows what it will do, and asks first. Repeat it to undo earlier deployments.</source>
        <translation>تحتفظ كل عقدة بالنسخ الاحتياطية لآخر خمس عمليات نشر. يعرض التراجع ما سيفعله ويسأل أولًا. كرّره للتراجع عن عمليات نشر أقدم.</translation>
    </message>
    <message>
        <source>Folders on this computer: %1</source>
        <translation>المجلدات على هذا الحاسوب: %1</translation>
    </message>
    <message>
        <source>Bundles of %1</source>
        <translation>الرزم: %1</translation>
    </message>
    <message>
        <source>The first installation of: %1</source>
        <translation>التثبيت الأول لـ: %1</translation>
    </message>
    <message>
        <source>They were created in %1.</source>
        <translation>أُنشئت في %1.</translation>
    </message>
    <message>
        <source>No node was seen to have installed them.</source>
        <translation>لم يُرصد أن أي عقدة ثبّتتها.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>التفاصيل</translation>
    </message>
    <message>
        <source>The nodes were not asked, so only sets of bundles are listed.</source>
        <translation>لم يُستعلم من العقد، لذا لا تُعرض إلا مجموعات الرزم.</translation>
    </message>
    <message>
        <source>No bundles were found</source>
        <translation>لم يُعثر على رزم</translation>
    </message>
    <message>
        <source>&amp;Undo...</source>
        <translation>تراجع(&amp;U)...</translation>
    </message>
    <message>
        <source>To take them back, run this in the folder of each node, and restart as das-setup-backup/UNDO.txt then describes: %1</source>
        <translation>للتراجع عنها، شغّل هذا في مجلد كل عقدة، ثم أعد التشغيل كما يصف das-setup-backup/UNDO.txt: %1</translation>
    </message>
</context>
<context>
    <name>das::HostAccess</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>قارن البصمات ببصمات المضيفات.</translation>
    </message>
    <message numerus="yes">
        <source>Trust %n unknown host keys?</source>
        <translation>
            <numerusform>هل تثق بـ %n مفتاح مضيف غير معروف؟</numerusform>
            <numerusform>هل تثق بمفتاح مضيف غير معروف؟</numerusform>
            <numerusform>هل تثق بمفتاحي مضيف غير معروفين؟</numerusform>
            <numerusform>هل تثق بـ %n مفاتيح مضيفات غير معروفة؟</numerusform>
            <numerusform>هل تثق بـ %n مفتاح مضيف غير معروف؟</numerusform>
            <numerusform>هل تثق بـ %n مفتاح مضيف غير معروف؟</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation>وثوق(&amp;T)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>تسجيل الدخول(&amp;S)</translation>
    </message>
</context>
<context>
    <name>das::HostsModel</name>
    <message>
        <source>change of a host</source>
        <translation>تغيير مضيف</translation>
    </message>
    <message numerus="yes">
        <source>%n new hosts</source>
        <translation>
            <numerusform>لا مضيفات جديدة</numerusform>
            <numerusform>مضيف جديد</numerusform>
            <numerusform>مضيفان جديدان</numerusform>
            <numerusform>%n مضيفات جديدة</numerusform>
            <numerusform>%n مضيفًا جديدًا</numerusform>
            <numerusform>%n مضيف جديد</numerusform>
        </translation>
    </message>
    <message>
        <source>pasted hosts</source>
        <translation>لصق مضيفات</translation>
    </message>
    <message>
        <source>removal of a host</source>
        <translation>إزالة مضيف</translation>
    </message>
    <message>
        <source>removal of hosts</source>
        <translation>إزالة مضيفات</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>الاسم</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>العنوان</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>الخدمات</translation>
    </message>
    <message>
        <source>The host name that Hadoop uses. Every node gets it in its hosts file.</source>
        <translation>اسم المضيف الذي يستخدمه Hadoop. يضاف إلى ملف hosts على كل عقدة.</translation>
    </message>
    <message>
        <source>The host&apos;s IP address, as seen from the nodes.</source>
        <translation>عنوان IP للمضيف، كما تراه العقد.</translation>
    </message>
</context>
<context>
    <name>das::HostsPanel</name>
    <message>
        <source>Host names</source>
        <translation>أسماء المضيفات</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>إضافة مضيف(&amp;A)</translation>
    </message>
    <message>
        <source>Pas&amp;te</source>
        <translation>لصق(&amp;T)</translation>
    </message>
    <message>
        <source>Paste lines of a hosts file, or names and addresses from a spreadsheet</source>
        <translation>الصق أسطرًا من ملف hosts، أو أسماء وعناوين من جدول بيانات</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>إزالة(&amp;R)</translation>
    </message>
    <message>
        <source>Enter the addresses that DNS lacks, or a range: %1</source>
        <translation>أدخل العناوين غير الموجودة في DNS، أو نطاقًا: ⁦%1⁩</translation>
    </message>
</context>
<context>
    <name>das::ImportCard</name>
    <message>
        <source>&amp;Import existing cluster</source>
        <translation>استيراد عنقود موجود(&amp;I)</translation>
    </message>
    <message>
        <source>Read a cluster over SSH or from its folders. Nothing on it is changed.</source>
        <translation>اقرأ عنقودًا عبر SSH أو من مجلداته. لا يتغير فيه شيء.</translation>
    </message>
    <message>
        <source>Add the installation folder of a node</source>
        <translation>إضافة مجلد تثبيت عقدة</translation>
    </message>
</context>
<context>
    <name>das::ImportIssues</name>
    <message numerus="yes">
        <source>%n hints</source>
        <translation>
            <numerusform>لا تلميحات</numerusform>
            <numerusform>تلميح واحد</numerusform>
            <numerusform>تلميحان</numerusform>
            <numerusform>%n تلميحات</numerusform>
            <numerusform>%n تلميحًا</numerusform>
            <numerusform>%n تلميح</numerusform>
        </translation>
    </message>
    <message>
        <source>no issues</source>
        <translation>لا مشكلات</translation>
    </message>
    <message>
        <source>Import results</source>
        <translation>نتائج الاستيراد</translation>
    </message>
    <message>
        <source>C&amp;opy all</source>
        <translation>نسخ الكل(&amp;O)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>إغلاق</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes imported</source>
        <translation>
            <numerusform>لم تُستورد أي عقدة</numerusform>
            <numerusform>استُوردت عقدة واحدة</numerusform>
            <numerusform>استُوردت عقدتان</numerusform>
            <numerusform>استُوردت %n عقد</numerusform>
            <numerusform>استُوردت %n عقدة</numerusform>
            <numerusform>استُوردت %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Check the plan, then save it.</source>
        <translation>%1. راجع الخطة، ثم احفظها.</translation>
    </message>
    <message>
        <source>DAS Setup does not manage these settings and never changes them.</source>
        <translation>لا يدير DAS Setup هذه الإعدادات ولا يغيّرها أبدًا.</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>الإعداد</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>القيمة</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>الموضع</translation>
    </message>
    <message>
        <source>File</source>
        <translation>الملف</translation>
    </message>
    <message>
        <source>Settings that are not managed</source>
        <translation>إعدادات غير مُدارة</translation>
    </message>
    <message>
        <source>&amp;Review</source>
        <translation>مراجعة(&amp;R)</translation>
    </message>
</context>
<context>
    <name>das::ImportPanel</name>
    <message>
        <source>S&amp;how issues</source>
        <translation>عرض المشكلات(&amp;H)</translation>
    </message>
    <message numerus="yes">
        <source>This cluster was imported from %n installation folders: %1.</source>
        <translation>
            <numerusform>استُورد هذا العنقود من %n مجلد تثبيت: %1.</numerusform>
            <numerusform>استُورد هذا العنقود من مجلد تثبيت واحد: %1.</numerusform>
            <numerusform>استُورد هذا العنقود من مجلدي تثبيت: %1.</numerusform>
            <numerusform>استُورد هذا العنقود من %n مجلدات تثبيت: %1.</numerusform>
            <numerusform>استُورد هذا العنقود من %n مجلد تثبيت: %1.</numerusform>
            <numerusform>استُورد هذا العنقود من %n مجلد تثبيت: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::InputBar</name>
    <message>
        <source>user</source>
        <translation>المستخدم</translation>
    </message>
    <message>
        <source>password</source>
        <translation>كلمة المرور</translation>
    </message>
    <message>
        <source>Taken from the URL: %1</source>
        <translation>أُخذ من عنوان URL: %1</translation>
    </message>
    <message>
        <source>Not taken, because a plan contains no secrets: %1.</source>
        <translation>لم يؤخذ لأن الخطة لا تحتوي على أسرار: %1.</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>اختيار...</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>تراجع</translation>
    </message>
    <message>
        <source>pasted values</source>
        <translation>القيم الملصقة</translation>
    </message>
    <message>
        <source>Nothing was taken</source>
        <translation>لم يؤخذ شيء</translation>
    </message>
    <message>
        <source>The URL has no password, so check the user and the password.</source>
        <translation>لا يحتوي عنوان URL على كلمة مرور، فتحقق من المستخدم وكلمة المرور.</translation>
    </message>
</context>
<context>
    <name>das::KeyPairRows</name>
    <message>
        <source>Give the cluster its own ke&amp;y pair</source>
        <translation>منح العنقود زوج مفاتيح خاصًا به(&amp;Y)</translation>
    </message>
    <message>
        <source>Otherwise each node keeps the key that it has. Every product pack contains the same one.</source>
        <translation>وإلا احتفظت كل عقدة بمفتاحها الحالي. تحتوي كل حزم المنتج على المفتاح نفسه.</translation>
    </message>
    <message>
        <source>Optional: your own JKS or PKCS12 file</source>
        <translation>اختياري: ملف JKS أو PKCS12 خاص بك</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>اختيار...</translation>
    </message>
    <message>
        <source>Uses a keystore that you already have.</source>
        <translation>يستخدم مخزن مفاتيح موجودًا لديك.</translation>
    </message>
    <message>
        <source>Choose a keystore</source>
        <translation>اختيار مخزن مفاتيح</translation>
    </message>
    <message>
        <source>Keystores (*.jks *.p12 *.pfx *.keystore);;All files (*)</source>
        <translation>مخازن المفاتيح (*.jks *.p12 *.pfx *.keystore);;كل الملفات (*)</translation>
    </message>
    <message>
        <source>Renew certificate</source>
        <translation>تجديد الشهادة</translation>
    </message>
    <message>
        <source>Writes the certificate file for publishers beside the keystore. A PKCS12 keystore is first copied into the JKS format.</source>
        <translation>يكتب ملف الشهادة للناشرين بجوار مخزن المفاتيح. يُنسخ مخزن مفاتيح PKCS12 أولًا بتنسيق JKS.</translation>
    </message>
    <message>
        <source>change of the keystore</source>
        <translation>تغيير مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Convert to JKS</source>
        <translation>تحويل إلى JKS</translation>
    </message>
    <message>
        <source>Export certificate</source>
        <translation>تصدير الشهادة</translation>
    </message>
    <message>
        <source>Copy %1 to each publisher, and import it there:</source>
        <translation>انسخ %1 إلى كل ناشر، واستورده هناك:</translation>
    </message>
    <message>
        <source>Creates a new certificate for the same key, with the names of all nodes. The next deployment or bundle installs it.</source>
        <translation>ينشئ شهادة جديدة للمفتاح نفسه، بأسماء كل العقد. تثبّتها عملية النشر أو الرزمة التالية.</translation>
    </message>
    <message>
        <source>Key pair</source>
        <translation>زوج المفاتيح</translation>
    </message>
    <message>
        <source>Each node keeps the key that it has</source>
        <translation>تحتفظ كل عقدة بمفتاحها الحالي</translation>
    </message>
    <message>
        <source>It is created on the Review page</source>
        <translation>يُنشأ في صفحة المراجعة</translation>
    </message>
    <message>
        <source>Valid until %1</source>
        <translation>صالح حتى %1</translation>
    </message>
    <message>
        <source>Its certificate has not been read</source>
        <translation>لم تُقرأ شهادته</translation>
    </message>
    <message>
        <source>New key pair...</source>
        <translation>زوج مفاتيح جديد...</translation>
    </message>
    <message>
        <source>Creates another key pair in new files. The present keystore is not changed.</source>
        <translation>ينشئ زوج مفاتيح آخر في ملفات جديدة. لا يتغيّر مخزن المفاتيح الحالي.</translation>
    </message>
    <message>
        <source>Create a new key pair?</source>
        <translation>هل تريد إنشاء زوج مفاتيح جديد؟</translation>
    </message>
    <message>
        <source>If the cluster runs, its publishers must import the new certificate before you deploy it, and the passwords that its servers have encrypted must be entered again.</source>
        <translation>إذا كان العنقود يعمل فيجب أن يستورد ناشروه الشهادة الجديدة قبل نشرها، وأن يُعاد إدخال كلمات المرور التي شفّرتها خوادمه.</translation>
    </message>
    <message>
        <source>&amp;Create key pair</source>
        <translation>إنشاء زوج مفاتيح(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
</context>
<context>
    <name>das::LiveCluster</name>
    <message>
        <source>Password of the DAS user %1</source>
        <translation>كلمة مرور مستخدم DAS المسمى %1</translation>
    </message>
    <message>
        <source>Send a test event?</source>
        <translation>هل تريد إرسال حدث اختبار؟</translation>
    </message>
    <message>
        <source>&amp;Send test event</source>
        <translation>إرسال حدث اختبار(&amp;S)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>&amp;Sign in</source>
        <translation>تسجيل الدخول(&amp;S)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Stop %n nodes</source>
        <translation>
            <numerusform>إيقاف(&amp;S)</numerusform>
            <numerusform>إيقاف عقدة واحدة(&amp;S)</numerusform>
            <numerusform>إيقاف عقدتين(&amp;S)</numerusform>
            <numerusform>إيقاف %n عقد(&amp;S)</numerusform>
            <numerusform>إيقاف %n عقدة(&amp;S)</numerusform>
            <numerusform>إيقاف %n عقدة(&amp;S)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Restart %n nodes</source>
        <translation>
            <numerusform>إعادة التشغيل(&amp;R)</numerusform>
            <numerusform>إعادة تشغيل عقدة واحدة(&amp;R)</numerusform>
            <numerusform>إعادة تشغيل عقدتين(&amp;R)</numerusform>
            <numerusform>إعادة تشغيل %n عقد(&amp;R)</numerusform>
            <numerusform>إعادة تشغيل %n عقدة(&amp;R)</numerusform>
            <numerusform>إعادة تشغيل %n عقدة(&amp;R)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Continue anyway</source>
        <translation>متابعة على أي حال(&amp;C)</translation>
    </message>
</context>
<context>
    <name>das::LocalDeployTarget</name>
    <message>
        <source>Reading the installation folders</source>
        <translation>جارٍ قراءة مجلدات التثبيت</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes cannot be changed</source>
        <translation>
            <numerusform>لا عقد يتعذر تغييرها</numerusform>
            <numerusform>يتعذر تغيير عقدة واحدة</numerusform>
            <numerusform>يتعذر تغيير عقدتين</numerusform>
            <numerusform>يتعذر تغيير %n عقد</numerusform>
            <numerusform>يتعذر تغيير %n عقدة</numerusform>
            <numerusform>يتعذر تغيير %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a folder that contains the configuration of this node</source>
        <translation>اختر مجلدًا يحتوي على تكوين هذه العقدة</translation>
    </message>
    <message>
        <source>Choose the folders</source>
        <translation>اختر المجلدات</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Create bundles</source>
        <translation>إنشاء الرزم</translation>
    </message>
    <message>
        <source>&amp;Into DAS_HOME folders</source>
        <translation>في مجلدات DAS_HOME(&amp;I)</translation>
    </message>
    <message>
        <source>The changes cannot be computed yet</source>
        <translation>لا يمكن حساب التغييرات بعد</translation>
    </message>
    <message>
        <source>Choose the product pack, which is needed to fill this folder</source>
        <translation>اختر حزمة المنتج، فهي لازمة لملء هذا المجلد</translation>
    </message>
    <message>
        <source>Write to folders on this computer.</source>
        <translation>الكتابة في مجلدات على هذا الحاسوب.</translation>
    </message>
    <message>
        <source>Cannot change %1</source>
        <translation>يتعذر تغيير %1</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have no folder and are skipped</source>
        <translation>
            <numerusform>لا توجد عقد بلا مجلد</numerusform>
            <numerusform>عقدة واحدة بلا مجلد وسيتم تخطيها</numerusform>
            <numerusform>عقدتان بلا مجلد وسيتم تخطيهما</numerusform>
            <numerusform>%n عقد بلا مجلد وسيتم تخطيها</numerusform>
            <numerusform>%n عقدة بلا مجلد وسيتم تخطيها</numerusform>
            <numerusform>%n عقدة بلا مجلد وسيتم تخطيها</numerusform>
        </translation>
    </message>
    <message>
        <source>Write the folders of %1?</source>
        <translation>هل تريد كتابة مجلدات %1؟</translation>
    </message>
    <message>
        <source>Enter the full path of the folder</source>
        <translation>أدخل المسار الكامل للمجلد</translation>
    </message>
    <message>
        <source>Choose another folder, because you cannot write into %1</source>
        <translation>اختر مجلدًا آخر، إذ لا يمكنك الكتابة في %1</translation>
    </message>
    <message>
        <source>No folder is chosen</source>
        <translation>لم يُختر مجلد</translation>
    </message>
    <message>
        <source>Only a copy; create bundles</source>
        <translation>مجرد نسخة؛ أنشئ رزمًا</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>جارٍ القراءة...</translation>
    </message>
    <message>
        <source>Not compared</source>
        <translation>لم تُقارَن</translation>
    </message>
    <message numerus="yes">
        <source>%n files change</source>
        <translation>
            <numerusform>لن يتغير أي ملف</numerusform>
            <numerusform>سيتغير ملف واحد</numerusform>
            <numerusform>سيتغير ملفان</numerusform>
            <numerusform>ستتغير %n ملفات</numerusform>
            <numerusform>سيتغير %n ملفًا</numerusform>
            <numerusform>سيتغير %n ملف</numerusform>
        </translation>
    </message>
    <message>
        <source>The start command changes</source>
        <translation>سيتغير أمر التشغيل</translation>
    </message>
    <message>
        <source>Only its record changes</source>
        <translation>سيتغير سجلها فقط</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>محدَّثة</translation>
    </message>
    <message numerus="yes">
        <source>Write %n changes into the folders of %1?</source>
        <translation>
            <numerusform>هل تريد كتابة %n تغيير في مجلدات %1؟</numerusform>
            <numerusform>هل تريد كتابة تغيير واحد في مجلدات %1؟</numerusform>
            <numerusform>هل تريد كتابة تغييرين في مجلدات %1؟</numerusform>
            <numerusform>هل تريد كتابة %n تغييرات في مجلدات %1؟</numerusform>
            <numerusform>هل تريد كتابة %n تغييرًا في مجلدات %1؟</numerusform>
            <numerusform>هل تريد كتابة %n تغيير في مجلدات %1؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to the folder</source>
        <translation>الانتقال إلى المجلد</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders anyway</source>
        <translation>
            <numerusform>كتابة %n مجلد على أي حال(&amp;W)</numerusform>
            <numerusform>كتابة مجلد واحد على أي حال(&amp;W)</numerusform>
            <numerusform>كتابة مجلدين على أي حال(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلدات على أي حال(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلدًا على أي حال(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلد على أي حال(&amp;W)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Write folders</source>
        <translation>كتابة المجلدات(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Write %n folders</source>
        <translation>
            <numerusform>كتابة %n مجلد(&amp;W)</numerusform>
            <numerusform>كتابة مجلد واحد(&amp;W)</numerusform>
            <numerusform>كتابة مجلدين(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلدات(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلدًا(&amp;W)</numerusform>
            <numerusform>كتابة %n مجلد(&amp;W)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n folders written</source>
        <translation>
            <numerusform>تمت كتابة %1 من %n مجلد</numerusform>
            <numerusform>تمت كتابة %1 من مجلد واحد</numerusform>
            <numerusform>تمت كتابة %1 من مجلدين</numerusform>
            <numerusform>تمت كتابة %1 من %n مجلدات</numerusform>
            <numerusform>تمت كتابة %1 من %n مجلدًا</numerusform>
            <numerusform>تمت كتابة %1 من %n مجلد</numerusform>
        </translation>
    </message>
    <message>
        <source>Only these folders change, and each keeps a backup. To bring the change to a node that already runs in a copy, create node bundles.</source>
        <translation>تتغير هذه المجلدات فقط، ويحتفظ كل منها بنسخة احتياطية. لإيصال التغيير إلى عقدة تعمل بالفعل في نسخة، أنشئ رزم العقد.</translation>
    </message>
    <message>
        <source>Each folder keeps a backup.</source>
        <translation>يحتفظ كل مجلد بنسخة احتياطية.</translation>
    </message>
    <message>
        <source>Compared with the folders, which were last written on %1.</source>
        <translation>تمت المقارنة بالمجلدات التي كُتبت آخر مرة في %1.</translation>
    </message>
    <message>
        <source>New folder</source>
        <translation>مجلد جديد</translation>
    </message>
    <message>
        <source>Is &quot;%1&quot; meant for %2?</source>
        <translation>هل «%1» مخصص لـ %2؟</translation>
    </message>
    <message numerus="yes">
        <source>Confirm or change the %n marked folders</source>
        <translation>
            <numerusform>أكّد %n مجلد معلَّم أو غيّره</numerusform>
            <numerusform>أكّد المجلد المعلَّم أو غيّره</numerusform>
            <numerusform>أكّد المجلدين المعلَّمين أو غيّرهما</numerusform>
            <numerusform>أكّد المجلدات المعلَّمة (%n) أو غيّرها</numerusform>
            <numerusform>أكّد المجلدات المعلَّمة (%n) أو غيّرها</numerusform>
            <numerusform>أكّد المجلدات المعلَّمة (%n) أو غيّرها</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Write %n folders for %1?</source>
        <translation>
            <numerusform>هل تريد كتابة %n مجلد لـ %1؟</numerusform>
            <numerusform>هل تريد كتابة مجلد واحد لـ %1؟</numerusform>
            <numerusform>هل تريد كتابة مجلدين لـ %1؟</numerusform>
            <numerusform>هل تريد كتابة %n مجلدات لـ %1؟</numerusform>
            <numerusform>هل تريد كتابة %n مجلدًا لـ %1؟</numerusform>
            <numerusform>هل تريد كتابة %n مجلد لـ %1؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Each folder keeps a backup. No server is started.</source>
        <translation>يحتفظ كل مجلد بنسخة احتياطية. لا يُشغَّل أي خادم.</translation>
    </message>
    <message numerus="yes">
        <source>Are the %n marked folders meant for their nodes?</source>
        <translation>
            <numerusform>هل المجلدات المعلَّمة (%n) مخصصة لعقدها؟</numerusform>
            <numerusform>هل المجلد المعلَّم مخصص لعقدته؟</numerusform>
            <numerusform>هل المجلدان المعلَّمان مخصصان لعقدتيهما؟</numerusform>
            <numerusform>هل المجلدات المعلَّمة (%n) مخصصة لعقدها؟</numerusform>
            <numerusform>هل المجلدات المعلَّمة (%n) مخصصة لعقدها؟</numerusform>
            <numerusform>هل المجلدات المعلَّمة (%n) مخصصة لعقدها؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n folders are written</source>
        <translation>
            <numerusform>لم يُكتب أي مجلد</numerusform>
            <numerusform>كُتب مجلد واحد</numerusform>
            <numerusform>كُتب مجلدان</numerusform>
            <numerusform>كُتبت %n مجلدات</numerusform>
            <numerusform>كُتب %n مجلدًا</numerusform>
            <numerusform>كُتب %n مجلد</numerusform>
        </translation>
    </message>
    <message>
        <source>The sample pack contains no server, so there is nothing to start.</source>
        <translation>لا تحتوي الحزمة النموذجية على خادم، لذا لا يوجد ما يمكن تشغيله.</translation>
    </message>
    <message>
        <source>In %1.</source>
        <translation>في %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n folders with %1</source>
        <comment>with 3 changes</comment>
        <translation>
            <numerusform>%n مجلد مع %1</numerusform>
            <numerusform>مجلد واحد مع %1</numerusform>
            <numerusform>مجلدان مع %1</numerusform>
            <numerusform>%n مجلدات مع %1</numerusform>
            <numerusform>%n مجلدًا مع %1</numerusform>
            <numerusform>%n مجلد مع %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changes</source>
        <translation>
            <numerusform>%n تغيير</numerusform>
            <numerusform>تغيير واحد</numerusform>
            <numerusform>تغييرين</numerusform>
            <numerusform>%n تغييرات</numerusform>
            <numerusform>%n تغييرًا</numerusform>
            <numerusform>%n تغيير</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::LogDialog</name>
    <message>
        <source>Reading the log...</source>
        <translation>جارٍ قراءة السجل...</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>سجل %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>إغلاق</translation>
    </message>
    <message>
        <source>The log cannot be read: %1</source>
        <translation>تتعذر قراءة السجل: %1</translation>
    </message>
    <message>
        <source>Paused. Press Ctrl+End to follow the log again.</source>
        <translation>متوقف مؤقتًا. اضغط Ctrl+End لمتابعة السجل من جديد.</translation>
    </message>
    <message>
        <source>The server has not written a log.</source>
        <translation>لم يكتب الخادم أي سجل.</translation>
    </message>
    <message>
        <source>New lines appear as the server writes them.</source>
        <translation>تظهر الأسطر الجديدة عندما يكتبها الخادم.</translation>
    </message>
</context>
<context>
    <name>das::LossBox</name>
    <message>
        <source>What may be lost</source>
        <translation>ما قد يُفقد</translation>
    </message>
</context>
<context>
    <name>das::MissingJars</name>
    <message>
        <source>Downloading the jars: %1 %</source>
        <translation>جارٍ تنزيل ملفات jar: %1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>No jar is missing</source>
        <translation>لا ينقص أي ملف jar</translation>
    </message>
    <message>
        <source>Without the database driver, the servers do not start.</source>
        <translation>لا تبدأ الخوادم من دون برنامج تشغيل قاعدة البيانات.</translation>
    </message>
    <message>
        <source>Without them, the nodes do not share their applications.</source>
        <translation>من دونها، لا تتشارك العقد تطبيقاتها.</translation>
    </message>
    <message>
        <source>Download</source>
        <translation>تنزيل</translation>
    </message>
    <message>
        <source>Choose files...</source>
        <translation>اختيار الملفات...</translation>
    </message>
    <message>
        <source>Maven, which downloads jars, is not installed</source>
        <translation>Maven، الذي ينزّل ملفات jar، غير مثبّت</translation>
    </message>
    <message>
        <source>Open download pages</source>
        <translation>فتح صفحات التنزيل</translation>
    </message>
    <message>
        <source>Jar files (*.jar)</source>
        <translation>ملفات jar (*.jar)</translation>
    </message>
    <message>
        <source>addition of jars</source>
        <translation>إضافة ملفات jar</translation>
    </message>
    <message>
        <source>These files are none of the missing jars: %1</source>
        <translation>هذه الملفات ليست من ملفات jar الناقصة: %1</translation>
    </message>
    <message>
        <source>Choose %1</source>
        <translation>اختر %1</translation>
    </message>
</context>
<context>
    <name>das::MissingView</name>
    <message>
        <source>Administrator password</source>
        <translation>كلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>%1 password</source>
        <translation>كلمة مرور %1</translation>
    </message>
    <message>
        <source>For %1 at %2.</source>
        <comment>user, host</comment>
        <translation>للمستخدم %1 على %2.</translation>
    </message>
    <message>
        <source>Subversion client</source>
        <translation>عميل Subversion</translation>
    </message>
    <message>
        <source>Database driver</source>
        <translation>برنامج تشغيل قاعدة البيانات</translation>
    </message>
    <message>
        <source>Database driver and Subversion client</source>
        <translation>برنامج تشغيل قاعدة البيانات وعميل Subversion</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s existing administrator password</source>
        <translation>أدخل كلمة مرور المسؤول الحالية للعنقود</translation>
    </message>
    <message>
        <source>Enter or generate the administrator password</source>
        <translation>أدخل كلمة مرور المسؤول أو ولّدها</translation>
    </message>
    <message>
        <source>Enter the keystore password</source>
        <translation>أدخل كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Enter the %1 password</source>
        <translation>أدخل كلمة مرور %1</translation>
    </message>
    <message>
        <source>What this computer lacks</source>
        <translation>ما ينقص هذا الحاسوب</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة منتج</translation>
    </message>
    <message>
        <source>Add the cluster&apos;s key and passwords</source>
        <translation>أضف مفتاح العنقود وكلمات مروره</translation>
    </message>
    <message>
        <source>The database driver is missing</source>
        <translation>برنامج تشغيل قاعدة البيانات ناقص</translation>
    </message>
    <message>
        <source>The servers do not start without it.</source>
        <translation>لا تبدأ الخوادم من دونه.</translation>
    </message>
    <message>
        <source>The Subversion client is missing</source>
        <translation>عميل Subversion ناقص</translation>
    </message>
    <message>
        <source>The nodes do not share their applications without it.</source>
        <translation>لا تتشارك العقد تطبيقاتها من دونه.</translation>
    </message>
    <message>
        <source>Product pack</source>
        <translation>حزمة المنتج</translation>
    </message>
    <message>
        <source>Choose the zip of %1 from WSO2.</source>
        <translation>اختر ملف zip الخاص بـ %1 من WSO2.</translation>
    </message>
    <message>
        <source>Choose the zip...</source>
        <translation>اختيار ملف zip...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>اختيار حزمة المنتج</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>ملفات Zip (*.zip);;كل الملفات (*)</translation>
    </message>
    <message>
        <source>It is entered, but not tested.</source>
        <translation>أُدخلت، لكنها لم تُختبر.</translation>
    </message>
    <message>
        <source>The server has refused it.</source>
        <translation>رفضها الخادم.</translation>
    </message>
    <message>
        <source>The server accepts it.</source>
        <translation>يقبلها الخادم.</translation>
    </message>
    <message>
        <source>The cluster&apos;s key and passwords</source>
        <translation>مفتاح العنقود وكلمات مروره</translation>
    </message>
    <message>
        <source>Enter them</source>
        <translation>إدخالها</translation>
    </message>
    <message>
        <source>Choose the files...</source>
        <translation>اختيار الملفات...</translation>
    </message>
    <message>
        <source>Choose the keystore and the secrets file</source>
        <translation>اختيار مخزن المفاتيح وملف الأسرار</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>كل الملفات (*)</translation>
    </message>
    <message>
        <source>Jars that the plan names</source>
        <translation>ملفات jar المذكورة في الخطة</translation>
    </message>
    <message>
        <source>This computer cannot read %1.</source>
        <translation>يتعذّر على هذا الحاسوب قراءة %1.</translation>
    </message>
    <message>
        <source>Get them again</source>
        <translation>جلبها من جديد</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>اختيار حزمة المنتج</translation>
    </message>
    <message>
        <source>Choose another zip, because %1 contains %2.</source>
        <translation>اختر ملف zip آخر، لأن %1 يحتوي على %2.</translation>
    </message>
    <message>
        <source>removal of jars</source>
        <translation>إزالة ملفات jar</translation>
    </message>
    <message>
        <source>Make it private</source>
        <translation>اجعله خاصًا</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>Enter the cluster password</source>
        <translation>أدخل كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>A zip of the last set</source>
        <translation>ملف zip من المجموعة الأخيرة</translation>
    </message>
    <message>
        <source>Any zip that a node has last got shows what changes. Without one, the steps are those of an unknown change.</source>
        <translation>أي ملف zip تلقته عقدة آخر مرة يبيّن ما يتغير. ومن دونه تكون الخطوات خطوات تغيير غير معروف.</translation>
    </message>
    <message>
        <source>Choose a zip of the last set</source>
        <translation>اختيار ملف zip من المجموعة الأخيرة</translation>
    </message>
</context>
<context>
    <name>das::NetworkPanel</name>
    <message>
        <source>If one host fails</source>
        <translation>إذا تعطل مضيف واحد</translation>
    </message>
    <message>
        <source>Protection</source>
        <translation>الحماية</translation>
    </message>
</context>
<context>
    <name>das::NodeActions</name>
    <message>
        <source>&amp;Add node</source>
        <translation>إضافة عقدة(&amp;A)</translation>
    </message>
    <message>
        <source>Duplicate the selected nodes</source>
        <translation>تكرار العقد المحددة</translation>
    </message>
    <message>
        <source>Remove the selected nodes</source>
        <translation>إزالة العقد المحددة</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>نقل لأعلى</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>نقل لأسفل</translation>
    </message>
    <message>
        <source>Fill series</source>
        <translation>تعبئة سلسلة</translation>
    </message>
    <message>
        <source>Copy the selected cells</source>
        <translation>نسخ الخلايا المحددة</translation>
    </message>
    <message>
        <source>add node</source>
        <translation>إضافة عقدة</translation>
    </message>
    <message numerus="yes">
        <source>duplicate %n nodes</source>
        <translation>
            <numerusform>تكرار العقد</numerusform>
            <numerusform>تكرار عقدة</numerusform>
            <numerusform>تكرار عقدتين</numerusform>
            <numerusform>تكرار %n عقد</numerusform>
            <numerusform>تكرار %n عقدة</numerusform>
            <numerusform>تكرار %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>remove %1</source>
        <translation>إزالة %1</translation>
    </message>
    <message numerus="yes">
        <source>remove %n nodes</source>
        <translation>
            <numerusform>إزالة العقد</numerusform>
            <numerusform>إزالة عقدة</numerusform>
            <numerusform>إزالة عقدتين</numerusform>
            <numerusform>إزالة %n عقد</numerusform>
            <numerusform>إزالة %n عقدة</numerusform>
            <numerusform>إزالة %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>نقل %1</translation>
    </message>
    <message numerus="yes">
        <source>move %n nodes</source>
        <translation>
            <numerusform>نقل العقد</numerusform>
            <numerusform>نقل عقدة</numerusform>
            <numerusform>نقل عقدتين</numerusform>
            <numerusform>نقل %n عقد</numerusform>
            <numerusform>نقل %n عقدة</numerusform>
            <numerusform>نقل %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>fill series</source>
        <translation>تعبئة سلسلة</translation>
    </message>
    <message>
        <source>change of %1</source>
        <translation>تغيير %1</translation>
    </message>
    <message numerus="yes">
        <source>change of %n nodes</source>
        <translation>
            <numerusform>تغيير العقد</numerusform>
            <numerusform>تغيير عقدة</numerusform>
            <numerusform>تغيير عقدتين</numerusform>
            <numerusform>تغيير %n عقد</numerusform>
            <numerusform>تغيير %n عقدة</numerusform>
            <numerusform>تغيير %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove the selected nodes, or clear the selected cells</source>
        <translation>إزالة العقد المحددة أو مسح الخلايا المحددة</translation>
    </message>
</context>
<context>
    <name>das::NodeCheck</name>
    <message>
        <source>Compare the fingerprints with those of the hosts.</source>
        <translation>قارن البصمات ببصمات المضيفات.</translation>
    </message>
    <message>
        <source>The nodes could not be checked</source>
        <translation>تعذر فحص العقد</translation>
    </message>
    <message>
        <source>change of the Java folder</source>
        <translation>تغيير مجلد Java</translation>
    </message>
    <message>
        <source>Trust the keys</source>
        <translation>الوثوق بالمفاتيح</translation>
    </message>
    <message>
        <source>Use that JDK</source>
        <translation>استخدام JDK هذا</translation>
    </message>
    <message>
        <source>Edit &quot;%1&quot;</source>
        <translation>تحرير &quot;%1&quot;</translation>
    </message>
    <message numerus="yes">
        <source>All %n hosts</source>
        <translation>
            <numerusform>لا مضيفات</numerusform>
            <numerusform>المضيف</numerusform>
            <numerusform>المضيفان</numerusform>
            <numerusform>كل المضيفات (%n)</numerusform>
            <numerusform>كل المضيفات (%n)</numerusform>
            <numerusform>كل المضيفات (%n)</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>فحص المضيفات</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts are ready</source>
        <translation>
            <numerusform>لا مضيفات جاهزة</numerusform>
            <numerusform>مضيف واحد جاهز</numerusform>
            <numerusform>مضيفان جاهزان</numerusform>
            <numerusform>%n مضيفات جاهزة</numerusform>
            <numerusform>%n مضيفًا جاهزًا</numerusform>
            <numerusform>%n مضيف جاهز</numerusform>
        </translation>
    </message>
    <message>
        <source>The hosts were not checked</source>
        <translation>لم تُفحص المضيفات</translation>
    </message>
    <message>
        <source>The hosts were not checked after your change</source>
        <translation>لم تُفحص المضيفات بعد تغييرك</translation>
    </message>
    <message>
        <source>The check at %1 found the following issues.</source>
        <translation>وجد الفحص عند %1 المشكلات التالية.</translation>
    </message>
    <message numerus="yes">
        <source>%n hosts were not checked</source>
        <translation>
            <numerusform>لم يُفحص %n مضيف</numerusform>
            <numerusform>لم يُفحص مضيف واحد</numerusform>
            <numerusform>لم يُفحص مضيفان</numerusform>
            <numerusform>لم تُفحص %n مضيفات</numerusform>
            <numerusform>لم يُفحص %n مضيفًا</numerusform>
            <numerusform>لم يُفحص %n مضيف</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::NodeTable</name>
    <message>
        <source>Nodes</source>
        <translation>العقد</translation>
    </message>
    <message>
        <source>Drag here to move the row</source>
        <translation>اسحب من هنا لنقل الصف</translation>
    </message>
</context>
<context>
    <name>das::NodeTableModel</name>
    <message>
        <source>change of %1</source>
        <translation>تغيير %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 للعقدة %2</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>لم يُفحص</translation>
    </message>
</context>
<context>
    <name>das::NodesPage</name>
    <message>
        <source>No nodes</source>
        <translation>لا عقد</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>لا عقد</numerusform>
            <numerusform>عقدة واحدة</numerusform>
            <numerusform>عقدتان</numerusform>
            <numerusform>%n عقد</numerusform>
            <numerusform>%n عقدة</numerusform>
            <numerusform>%n عقدة</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>of %n analyzers</source>
        <translation>
            <numerusform>من %n محلل</numerusform>
            <numerusform>من محلل واحد</numerusform>
            <numerusform>من محللين</numerusform>
            <numerusform>من %n محللات</numerusform>
            <numerusform>من %n محللًا</numerusform>
            <numerusform>من %n محلل</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes with the same domain form one cluster.</source>
        <translation>تشكّل العقد ذات النطاق نفسه عنقودًا واحدًا.</translation>
    </message>
    <message>
        <source>One master is active, the others are on standby. Use at most one per analyzer.</source>
        <translation>خادم رئيسي واحد نشط، والبقية احتياطية. استخدم واحدًا على الأكثر لكل محلل.</translation>
    </message>
    <message>
        <source>On every node, this link leads to the installation folder.</source>
        <translation>على كل عقدة، يؤدي هذا الرابط إلى مجلد التثبيت.</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>بلا موازن أحمال</translation>
    </message>
    <message>
        <source>The host name of a load balancer in front of the dashboards.</source>
        <translation>اسم مضيف موازن الأحمال الذي أمام لوحات المعلومات.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>ثانية</translation>
    </message>
    <message>
        <source>If a host stops responding, the other nodes take over after this time.</source>
        <translation>إذا توقف مضيف عن الاستجابة، تتولى العقد الأخرى عمله بعد هذه المهلة.</translation>
    </message>
    <message>
        <source>Repeat the first value</source>
        <translation>تكرار القيمة الأولى</translation>
    </message>
    <message>
        <source>Edit rows</source>
        <translation>تحرير الصفوف</translation>
    </message>
    <message>
        <source>The table has one row for each server. Enter addresses that all nodes can reach, not localhost. The installation folder (DAS_HOME) contains the unpacked product pack.</source>
        <translation>في الجدول صف لكل خادم. أدخل عناوين تستطيع كل العقد الوصول إليها، لا localhost. يحتوي مجلد التثبيت (DAS_HOME) على حزمة المنتج بعد فك ضغطها.</translation>
    </message>
    <message>
        <source>Nodes on one host need different cluster ports and port offsets. The offset is added to the server&apos;s ports, such as HTTPS 9443.</source>
        <translation>تحتاج العقد التي على مضيف واحد إلى منافذ عنقود وإزاحات منافذ مختلفة. تضاف الإزاحة إلى منافذ الخادم، مثل HTTPS 9443.</translation>
    </message>
    <message>
        <source>Show roles and folders</source>
        <translation>عرض الأدوار والمجلدات</translation>
    </message>
    <message>
        <source>To change several nodes at once, select their rows and type.</source>
        <translation>لتغيير عدة عقد دفعة واحدة، حدد صفوفها واكتب.</translation>
    </message>
    <message>
        <source>Add a node for each server of the cluster.</source>
        <translation>أضف عقدة لكل خادم في العنقود.</translation>
    </message>
    <message>
        <source>Same as each host</source>
        <translation>حسب كل مضيف</translation>
    </message>
    <message>
        <source>Daily sums and logs use this zone. Type a city to see its name.</source>
        <translation>تستخدم المجاميع اليومية والسجلات هذه المنطقة. اكتب مدينة لترى اسم منطقتها.</translation>
    </message>
    <message>
        <source>The Java of the server&apos;s user</source>
        <translation>Java الخاصة بمستخدم الخادم</translation>
    </message>
    <message>
        <source>The active receiver saves its state every 15 minutes. A restart can bring back an old state.</source>
        <translation>يحفظ المستقبِل النشط حالته كل 15 دقيقة. قد تعيد إعادة التشغيل حالة قديمة.</translation>
    </message>
    <message>
        <source>Show ports, names and heap</source>
        <translation>عرض المنافذ والأسماء والكومة</translation>
    </message>
    <message>
        <source>One row per node. Paste a spreadsheet, or type a range such as 192.0.2.[21-27] to fill the rows.</source>
        <translation>صف لكل عقدة. الصق جدول بيانات، أو اكتب نطاقًا مثل 192.0.2.[21-27] لملء الصفوف.</translation>
    </message>
</context>
<context>
    <name>das::PackChoice</name>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة منتج</translation>
    </message>
    <message>
        <source>Wrong pack version</source>
        <translation>إصدار الحزمة خاطئ</translation>
    </message>
    <message>
        <source>Choose a pack of the planned version</source>
        <translation>اختر حزمة بالإصدار المحدد في الخطة</translation>
    </message>
    <message>
        <source>The product pack as downloaded, in the version that runs on the nodes.</source>
        <translation>حزمة المنتج كما نُزّلت، بالإصدار الذي يعمل على العقد.</translation>
    </message>
    <message>
        <source>The zip or folder from WSO2</source>
        <translation>ملف zip أو المجلد من WSO2</translation>
    </message>
    <message>
        <source>Product &amp;pack</source>
        <translation>حزمة المنتج(&amp;P)</translation>
    </message>
    <message>
        <source>Choose &amp;zip...</source>
        <translation>اختيار ملف zip(&amp;Z)...</translation>
    </message>
    <message>
        <source>Choose folder...</source>
        <translation>اختيار مجلد...</translation>
    </message>
    <message>
        <source>Choose the product pack</source>
        <translation>اختيار حزمة المنتج</translation>
    </message>
    <message>
        <source>Zip files (*.zip);;All files (*)</source>
        <translation>ملفات Zip (*.zip);;كل الملفات (*)</translation>
    </message>
    <message>
        <source>Choose the folder of the product pack</source>
        <translation>اختيار مجلد حزمة المنتج</translation>
    </message>
    <message>
        <source>choice of the product pack</source>
        <translation>اختيار حزمة المنتج</translation>
    </message>
    <message>
        <source>Detected pack</source>
        <translation>الحزمة المكتشفة</translation>
    </message>
</context>
<context>
    <name>das::PackView</name>
    <message>
        <source>Reading %1</source>
        <translation>جارٍ قراءة %1</translation>
    </message>
    <message>
        <source>%1 detected</source>
        <translation>اكتُشف %1</translation>
    </message>
    <message>
        <source>The plan is for %1, but the pack is %2</source>
        <translation>الخطة لـ %1، لكن الحزمة هي %2</translation>
    </message>
    <message>
        <source>Choose another pack, or change the version in the plan.</source>
        <translation>اختر حزمة أخرى، أو غيّر الإصدار في الخطة.</translation>
    </message>
    <message>
        <source>&amp;Use %1</source>
        <translation>استخدام %1(&amp;U)</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
</context>
<context>
    <name>das::PasswordChange</name>
    <message>
        <source>Service</source>
        <translation>الخدمة</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>كلمة المرور الجديدة</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Change password</source>
        <translation>تغيير كلمة المرور</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>تحل محل كلمة المرور المحفوظة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>Use password</source>
        <translation>استخدام كلمة المرور</translation>
    </message>
    <message>
        <source>The service that gets another password.</source>
        <translation>الخدمة التي تحصل على كلمة مرور أخرى.</translation>
    </message>
    <message>
        <source>Do not change it on its server yet, or the running nodes lose events. The steps of the change say when.</source>
        <translation>لا تغيّرها على خادمها الآن، وإلا فقدت العقد العاملة أحداثًا. تحدد خطوات التغيير الوقت المناسب.</translation>
    </message>
</context>
<context>
    <name>das::PasswordField</name>
    <message>
        <source>Hide the password</source>
        <translation>إخفاء كلمة المرور</translation>
    </message>
    <message>
        <source>Show the password</source>
        <translation>إظهار كلمة المرور</translation>
    </message>
    <message>
        <source>The password of the keystore and of its key. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>كلمة مرور مخزن المفاتيح ومفتاحه. لا تُحفظ في الخطة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>Generate a password</source>
        <translation>توليد كلمة مرور</translation>
    </message>
    <message>
        <source>Enter it, or click + to generate one</source>
        <translation>أدخلها، أو انقر على + لتوليدها</translation>
    </message>
    <message>
        <source>Sets SvnPassword in carbon.xml. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>يعيّن SvnPassword في carbon.xml. لا تُحفظ كلمة المرور في الخطة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>The password in every datasource. It is not saved in the plan. Press Ctrl+E to show it.</source>
        <translation>كلمة المرور في كل مصدر بيانات. لا تُحفظ في الخطة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to show it. To replace it, click Change on the Security page.</source>
        <translation>يعيّن كلمة مرور AdminUser في user-mgt.xml. اضغط Ctrl+E لإظهارها. لاستبدالها، انقر «تغيير» في صفحة الأمان.</translation>
    </message>
    <message>
        <source>The nodes need this password to join Hazelcast and Spark. Press Ctrl+E to show it.</source>
        <translation>تحتاج العقد إلى كلمة المرور هذه للانضمام إلى Hazelcast وSpark. اضغط Ctrl+E لإظهارها.</translation>
    </message>
</context>
<context>
    <name>das::PathList</name>
    <message>
        <source>One path per line</source>
        <translation>مسار واحد في كل سطر</translation>
    </message>
</context>
<context>
    <name>das::PendingBar</name>
    <message>
        <source>Review a&amp;nd deploy</source>
        <translation>المراجعة والنشر(&amp;N)</translation>
    </message>
    <message numerus="yes">
        <source>%n changes are not deployed yet.</source>
        <translation>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
            <numerusform>التغييرات التي لم تُنشر بعد: %n.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The nodes differ from this plan in %n settings.</source>
        <translation>
            <numerusform>تختلف العقد عن هذه الخطة في %n إعداد.</numerusform>
            <numerusform>تختلف العقد عن هذه الخطة في إعداد واحد.</numerusform>
            <numerusform>تختلف العقد عن هذه الخطة في إعدادين.</numerusform>
            <numerusform>تختلف العقد عن هذه الخطة في %n إعدادات.</numerusform>
            <numerusform>تختلف العقد عن هذه الخطة في %n إعدادًا.</numerusform>
            <numerusform>تختلف العقد عن هذه الخطة في %n إعداد.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>das::PlanFiles</name>
    <message>
        <source>Plans (*.dasplan)</source>
        <translation>الخطط (*.dasplan)</translation>
    </message>
    <message>
        <source>Cannot open the plan</source>
        <translation>يتعذر فتح الخطة</translation>
    </message>
    <message>
        <source>Cannot save the plan</source>
        <translation>يتعذر حفظ الخطة</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>حفظ الخطة</translation>
    </message>
    <message>
        <source>%1 has unsaved changes</source>
        <translation>في %1 تغييرات غير محفوظة</translation>
    </message>
    <message>
        <source>DAS Setup closed before you saved them.</source>
        <translation>أُغلق DAS Setup قبل أن تحفظها.</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>استرداد(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>تجاهل(&amp;D)</translation>
    </message>
    <message>
        <source>%1 has changed on disk</source>
        <translation>تغيّر %1 على القرص</translation>
    </message>
    <message>
        <source>&amp;Overwrite</source>
        <translation>استبدال(&amp;O)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Saving overwrites these changes. To keep both versions, use &quot;Save plan as&quot;.</source>
        <translation>سيكتب الحفظ فوق هذه التغييرات. للاحتفاظ بالنسختين، استخدم &quot;حفظ الخطة باسم&quot;.</translation>
    </message>
    <message>
        <source>Open cluster</source>
        <translation>فتح عنقود</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>عنقود جديد</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes in this window.</source>
        <translation>إعادة التحميل تتجاهل تغييراتك غير المحفوظة في هذه النافذة.</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>إعادة التحميل(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Keep my changes</source>
        <translation>الاحتفاظ بتغييراتي(&amp;K)</translation>
    </message>
    <message>
        <source>Cannot reload the plan</source>
        <translation>تعذّرت إعادة تحميل الخطة</translation>
    </message>
    <message>
        <source>Cannot move the plan</source>
        <translation>تعذّر نقل الخطة</translation>
    </message>
</context>
<context>
    <name>das::PlanIssueList</name>
    <message>
        <source>Why?</source>
        <translation>لماذا؟</translation>
    </message>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>لا مزيد</numerusform>
            <numerusform>مشكلة أخرى</numerusform>
            <numerusform>مشكلتان أخريان</numerusform>
            <numerusform>%n أخرى</numerusform>
            <numerusform>%n أخرى</numerusform>
            <numerusform>%n أخرى</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to field</source>
        <translation>الانتقال إلى الحقل</translation>
    </message>
    <message>
        <source>%1, the first of %2</source>
        <comment>file and line, number of times</comment>
        <translation>%1، المرة الأولى من %2</translation>
    </message>
</context>
<context>
    <name>das::PlanSession</name>
    <message>
        <source>domain named after the plan</source>
        <translation>تسمية النطاق باسم الخطة</translation>
    </message>
    <message>
        <source>change of the cluster name</source>
        <translation>تغيير اسم العنقود</translation>
    </message>
    <message>
        <source>change to full paths</source>
        <translation>التغيير إلى المسارات الكاملة</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>عنقود جديد</translation>
    </message>
</context>
<context>
    <name>das::PlannedChanges</name>
    <message>
        <source>Choose a supported product</source>
        <translation>اختر منتجًا مدعومًا</translation>
    </message>
    <message>
        <source>Choose a product pack</source>
        <translation>اختر حزمة منتج</translation>
    </message>
    <message>
        <source>Add nodes to the plan</source>
        <translation>أضف عقدًا إلى الخطة</translation>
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
        <translation>تحليلات مستقلة</translation>
    </message>
    <message>
        <source>API Manager Analytics</source>
        <translation>API Manager Analytics</translation>
    </message>
    <message>
        <source>Analytics of another product</source>
        <translation>تحليلات منتج آخر</translation>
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
        <translation>جزء من Enterprise Integrator</translation>
    </message>
    <message>
        <source>Pro&amp;duct</source>
        <translation>المنتج(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Version</source>
        <translation>الإصدار(&amp;V)</translation>
    </message>
    <message>
        <source>The product on the nodes. It determines which files change and which deployment patterns are available.</source>
        <translation>المنتج الموجود على العقد. يحدد الملفات التي تتغير وأنماط النشر المتاحة.</translation>
    </message>
    <message>
        <source>The version that is installed on the nodes.</source>
        <translation>الإصدار المثبت على العقد.</translation>
    </message>
    <message>
        <source>choice of the product</source>
        <translation>اختيار المنتج</translation>
    </message>
</context>
<context>
    <name>das::ProductPage</name>
    <message>
        <source>&amp;Fully distributed</source>
        <translation>موزَّع بالكامل(&amp;F)</translation>
    </message>
    <message>
        <source>Separate nodes for receiving, analysis, indexing and dashboards.</source>
        <translation>عقد منفصلة للاستقبال والتحليل والفهرسة ولوحات المعلومات.</translation>
    </message>
    <message>
        <source>&amp;Minimum high availability</source>
        <translation>الحد الأدنى من التوافر العالي(&amp;M)</translation>
    </message>
    <message>
        <source>Two identical nodes. If one fails, the other takes over.</source>
        <translation>عقدتان متطابقتان. إذا تعطلت إحداهما، حلّت الأخرى محلها.</translation>
    </message>
    <message>
        <source>&amp;Custom</source>
        <translation>مخصص(&amp;C)</translation>
    </message>
    <message>
        <source>Any number of nodes with any mix of roles.</source>
        <translation>أي عدد من العقد بأي مزيج من الأدوار.</translation>
    </message>
    <message>
        <source>choice of the pattern</source>
        <translation>اختيار النمط</translation>
    </message>
    <message>
        <source>%1 does not support this deployment pattern.</source>
        <translation>لا يدعم %1 نمط النشر هذا.</translation>
    </message>
    <message>
        <source>Enter a name for the cluster</source>
        <translation>أدخل اسمًا للعنقود</translation>
    </message>
    <message>
        <source>such as Orders</source>
        <translation>مثل Orders</translation>
    </message>
    <message>
        <source>Enter a name for the cluster. The plan then saves itself in the folder ~/das-setup.</source>
        <translation>أدخل اسمًا للعنقود. عندئذ تُحفظ الخطة تلقائيًا في المجلد ~/das-setup.</translation>
    </message>
    <message>
        <source>Name the cluster, and choose its product and its deployment pattern.</source>
        <translation>سمِّ العنقود واختر منتجه ونمط نشره.</translation>
    </message>
    <message>
        <source>Choose the product on the nodes and how the roles are spread over them. You can change everything later. A plan is one file without passwords. Another pattern does not overwrite the values that you have entered.</source>
        <translation>اختر المنتج الموجود على العقد وكيفية توزيع الأدوار عليها. يمكنك تغيير كل شيء لاحقًا. الخطة ملف واحد بلا كلمات مرور. اختيار نمط آخر لا يستبدل القيم التي أدخلتها.</translation>
    </message>
    <message>
        <source>If the network between them fails, both become active.</source>
        <translation>إذا انقطعت الشبكة بينهما أصبحتا نشطتين معًا.</translation>
    </message>
    <message>
        <source>Choose the product pack: the zip that you downloaded from WSO2, or the folder it was unpacked to. DAS Setup only reads it. The version in bin/version.txt determines which files change.</source>
        <translation>اختر حزمة المنتج: ملف zip الذي نزّلته من WSO2، أو المجلد الذي فُك ضغطه فيه. يكتفي DAS Setup بقراءتها. يحدد الإصدار في bin/version.txt الملفات التي تتغير.</translation>
    </message>
    <message>
        <source>Do not use a pack that has been started: all nodes would share its node ID. You can plan without a pack, but not create bundles.</source>
        <translation>لا تستخدم حزمة سبق تشغيلها: فستتشارك كل العقد معرّف العقدة الخاص بها. يمكنك التخطيط دون حزمة، لكن لا يمكنك إنشاء الرزم.</translation>
    </message>
    <message>
        <source>Choose a deployment pattern</source>
        <translation>اختر نمط نشر</translation>
    </message>
    <message>
        <source>With this product, a pair counts active sessions twice in their chart. One receiver counts right, but has no failover; for that, choose Custom.</source>
        <translation>مع هذا المنتج يعدّ الزوج الجلسات النشطة مرتين في مخططها. المستقبِل الواحد يعدّ عدًّا صحيحًا لكنه بلا تجاوز للفشل؛ لذلك اختر &quot;مخصص&quot;.</translation>
    </message>
    <message>
        <source>Name the new cluster, and then enter the addresses of its nodes. It has the roles, services and tuning of %1, and its own databases and secrets.</source>
        <translation>سمِّ العنقود الجديد، ثم أدخل عناوين عقده. له أدوار %1 وخدماته وضبطه، وقواعد بيانات وأسرار خاصة به.</translation>
    </message>
</context>
<context>
    <name>das::ReadClusterPopover</name>
    <message>
        <source>Import existing cluster</source>
        <translation>استيراد عنقود موجود</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>The plan takes the value that most nodes have. Differences are listed for review.</source>
        <translation>تأخذ الخطة القيمة الموجودة في معظم العقد. تُسرد الفروق لمراجعتها.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>استيراد</translation>
    </message>
    <message numerus="yes">
        <source>Import %n nodes</source>
        <translation>
            <numerusform>استيراد العقد</numerusform>
            <numerusform>استيراد عقدة واحدة</numerusform>
            <numerusform>استيراد عقدتين</numerusform>
            <numerusform>استيراد %n عقد</numerusform>
            <numerusform>استيراد %n عقدة</numerusform>
            <numerusform>استيراد %n عقدة</numerusform>
        </translation>
    </message>
    <message>
        <source>Installation folders</source>
        <translation>مجلدات التثبيت</translation>
    </message>
    <message>
        <source>&amp;Add folder...</source>
        <translation>إضافة مجلد(&amp;A)...</translation>
    </message>
    <message>
        <source>DAS Setup changes nothing on the nodes and does not import passwords.</source>
        <translation>لا يغيّر DAS Setup شيئًا على العقد ولا يستورد كلمات المرور.</translation>
    </message>
    <message>
        <source>The SSH user and the address of one node. DAS Setup finds the others. If its server is stopped, add the folder: admin@192.0.2.11:/opt/das</source>
        <translation>مستخدم SSH وعنوان عقدة واحدة. يعثر DAS Setup على البقية. إذا كان خادمها متوقفًا، فأضف المجلد: admin@192.0.2.11:/opt/das</translation>
    </message>
    <message>
        <source>Password for sudo</source>
        <translation>كلمة مرور sudo</translation>
    </message>
    <message>
        <source>The sudo password on the nodes. It is not saved.</source>
        <translation>كلمة مرور sudo على العقد. لا تُحفظ.</translation>
    </message>
    <message>
        <source>One &amp;node, over SSH</source>
        <translation>عقدة واحدة، عبر SSH(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Skip</source>
        <translation>تخطي(&amp;S)</translation>
    </message>
    <message>
        <source>Enter the password for sudo on %1.</source>
        <translation>أدخل كلمة مرور sudo على %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n unknown host keys. Trust them?</source>
        <translation>
            <numerusform>لا توجد مفاتيح مضيفات غير معروفة. هل تريد الوثوق؟</numerusform>
            <numerusform>مفتاح مضيف واحد غير معروف. هل تثق به؟</numerusform>
            <numerusform>مفتاحا مضيف غير معروفين. هل تثق بهما؟</numerusform>
            <numerusform>%n مفاتيح مضيفات غير معروفة. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف غير معروف. هل تثق بها؟</numerusform>
            <numerusform>%n مفتاح مضيف غير معروف. هل تثق بها؟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sign in to %n more hosts of the cluster?</source>
        <translation>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيف آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى مضيفين آخرين في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفات أخرى في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيفًا آخر في العنقود؟</numerusform>
            <numerusform>هل تريد تسجيل الدخول إلى %n مضيف آخر في العنقود؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter USER@HOST, or add one installation folder per node.</source>
        <translation>أدخل USER@HOST، أو أضف مجلد تثبيت لكل عقدة.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>وثوق</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>تسجيل الدخول</translation>
    </message>
    <message>
        <source>SSH password</source>
        <translation>كلمة مرور SSH</translation>
    </message>
    <message>
        <source>The password of the SSH user. It is not saved.</source>
        <translation>كلمة مرور مستخدم SSH. لا تُحفظ.</translation>
    </message>
    <message>
        <source>Enter the SSH password for %1.</source>
        <translation>أدخل كلمة مرور SSH لـ %1.</translation>
    </message>
    <message>
        <source>Importing...</source>
        <translation>جارٍ الاستيراد...</translation>
    </message>
    <message>
        <source>Or add the installation folder of each node, or an unpacked copy of its configuration. You can also drop folders here.</source>
        <translation>أو أضف مجلد تثبيت كل عقدة، أو نسخة مفكوكة الضغط من إعداداتها. يمكنك أيضًا إفلات مجلدات هنا.</translation>
    </message>
</context>
<context>
    <name>das::ReadinessPanel</name>
    <message>
        <source>Test the connections of the whole plan (Ctrl+T)</source>
        <translation>اختبار اتصالات الخطة كلها (Ctrl+T)</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>إدخال كلمة مروره</translation>
    </message>
    <message>
        <source>The nodes keep another %1 password than the one on this computer</source>
        <translation>تحتفظ العقد بكلمة مرور %1 غير التي على هذا الحاسوب</translation>
    </message>
    <message>
        <source>The server accepts yours, so it may refuse theirs.</source>
        <translation>يقبل الخادم كلمة مرورك، لذا قد يرفض كلمة مرور العقد.</translation>
    </message>
    <message>
        <source>Give the nodes this password</source>
        <translation>منح العقد كلمة المرور هذه</translation>
    </message>
    <message>
        <source>The nodes get the new %1 password</source>
        <translation>تحصل العقد على كلمة مرور %1 الجديدة</translation>
    </message>
    <message>
        <source>Keep old &amp;password</source>
        <translation>إبقاء كلمة المرور القديمة(&amp;P)</translation>
    </message>
    <message>
        <source>The nodes keep their passwords</source>
        <translation>تحتفظ العقد بكلمات مرورها</translation>
    </message>
    <message>
        <source>Change &amp;password...</source>
        <translation>تغيير كلمة المرور(&amp;P)...</translation>
    </message>
    <message>
        <source>This plan lacks a deployed change</source>
        <translation>ينقص هذه الخطة تغيير منشور</translation>
    </message>
    <message>
        <source>Deploying it would revert that change. Last deployment: %1.</source>
        <translation>سيؤدي نشرها إلى إلغاء ذلك التغيير. آخر نشر: %1.</translation>
    </message>
    <message>
        <source>Take over the change</source>
        <translation>اعتماد التغيير</translation>
    </message>
    <message>
        <source>change of the last deployment</source>
        <translation>تغيير آخر نشر</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows follow when those above are resolved</source>
        <translation>
            <numerusform>يظهر %n صف آخر بعد حل ما ورد أعلاه</numerusform>
            <numerusform>يظهر صف واحد آخر بعد حل ما ورد أعلاه</numerusform>
            <numerusform>يظهر صفان آخران بعد حل ما ورد أعلاه</numerusform>
            <numerusform>يظهر %n صفوف أخرى بعد حل ما ورد أعلاه</numerusform>
            <numerusform>يظهر %n صفًا آخر بعد حل ما ورد أعلاه</numerusform>
            <numerusform>يظهر %n صف آخر بعد حل ما ورد أعلاه</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing %1 of %2</source>
        <translation>جارٍ اختبار %1 من %2</translation>
    </message>
    <message>
        <source>Tested at %1</source>
        <translation>اختُبر في %1</translation>
    </message>
    <message>
        <source>S&amp;top test</source>
        <translation>إيقاف الاختبار(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test again</source>
        <translation>إعادة الاختبار(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Test all</source>
        <translation>اختبار الكل(&amp;T)</translation>
    </message>
    <message>
        <source>Not everything was tested</source>
        <translation>لم يُختبر كل شيء</translation>
    </message>
    <message>
        <source>Test results</source>
        <translation>نتائج الاختبارات</translation>
    </message>
    <message>
        <source>Hide the results</source>
        <translation>إخفاء النتائج</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>عرض النتائج</translation>
    </message>
    <message numerus="yes">
        <source>%n services respond</source>
        <translation>
            <numerusform>%n خدمة تستجيب</numerusform>
            <numerusform>خدمة واحدة تستجيب</numerusform>
            <numerusform>خدمتان تستجيبان</numerusform>
            <numerusform>%n خدمات تستجيب</numerusform>
            <numerusform>%n خدمة تستجيب</numerusform>
            <numerusform>%n خدمة تستجيب</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other services respond</source>
        <translation>
            <numerusform>%n خدمة أخرى تستجيب</numerusform>
            <numerusform>خدمة أخرى تستجيب</numerusform>
            <numerusform>خدمتان أخريان تستجيبان</numerusform>
            <numerusform>%n خدمات أخرى تستجيب</numerusform>
            <numerusform>%n خدمة أخرى تستجيب</numerusform>
            <numerusform>%n خدمة أخرى تستجيب</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n tests failed</source>
        <translation>
            <numerusform>فشل %n اختبارًا</numerusform>
            <numerusform>فشل اختبار واحد</numerusform>
            <numerusform>فشل اختباران</numerusform>
            <numerusform>فشلت %n اختبارات</numerusform>
            <numerusform>فشل %n اختبارًا</numerusform>
            <numerusform>فشل %n اختبارًا</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The plan has %n errors</source>
        <translation>
            <numerusform>في الخطة %n خطأ</numerusform>
            <numerusform>في الخطة خطأ واحد</numerusform>
            <numerusform>في الخطة خطآن</numerusform>
            <numerusform>في الخطة %n أخطاء</numerusform>
            <numerusform>في الخطة %n خطأ</numerusform>
            <numerusform>في الخطة %n خطأ</numerusform>
        </translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>جارٍ الاختبار...</translation>
    </message>
    <message>
        <source>Nothing was tested</source>
        <translation>لم يُختبر شيء</translation>
    </message>
    <message>
        <source>All tests passed</source>
        <translation>نجحت كل الاختبارات</translation>
    </message>
    <message numerus="yes">
        <source>%n questions</source>
        <translation>
            <numerusform>لا أسئلة</numerusform>
            <numerusform>سؤال واحد</numerusform>
            <numerusform>سؤالان</numerusform>
            <numerusform>%n أسئلة</numerusform>
            <numerusform>%n سؤالًا</numerusform>
            <numerusform>%n سؤال</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (وواحدة أخرى)</numerusform>
            <numerusform>%1 (واثنتان أخريان)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
            <numerusform>%1 (و%n أخرى)</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the details</source>
        <translation>عرض التفاصيل</translation>
    </message>
    <message>
        <source>No test has failed</source>
        <translation>لم يفشل أي اختبار</translation>
    </message>
</context>
<context>
    <name>das::RememberPasswordCheckBox</name>
    <message>
        <source>Saved for this user and server.</source>
        <translation>محفوظة لهذا المستخدم وهذا الخادم.</translation>
    </message>
    <message>
        <source>The keyring is locked or unavailable. The password was not saved.</source>
        <translation>حلقة المفاتيح مقفلة أو غير متاحة. لم تُحفظ كلمة المرور.</translation>
    </message>
    <message>
        <source>The password is saved in the keyring, not in the plan.</source>
        <translation>كلمة المرور محفوظة في حلقة المفاتيح، لا في الخطة.</translation>
    </message>
    <message>
        <source>Save the password in the &amp;keyring</source>
        <translation>حفظ كلمة المرور في حلقة المفاتيح(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::ResultView</name>
    <message>
        <source>Issues</source>
        <translation>المشكلات</translation>
    </message>
    <message>
        <source>Copy &amp;password</source>
        <translation>نسخ كلمة المرور(&amp;P)</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>تم النسخ</translation>
    </message>
    <message>
        <source>What you keep</source>
        <translation>ما تحتفظ به</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>التغييرات</translation>
    </message>
    <message>
        <source>Return to the revie&amp;w</source>
        <translation>العودة إلى المراجعة(&amp;W)</translation>
    </message>
    <message>
        <source>Done at %1</source>
        <translation>اكتمل في %1</translation>
    </message>
    <message>
        <source>Administrator password</source>
        <translation>كلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>The cluster&apos;s key</source>
        <translation>مفتاح العنقود</translation>
    </message>
    <message>
        <source>Back up %1.</source>
        <translation>احفظ نسخة احتياطية من %1.</translation>
    </message>
    <message>
        <source>Back up %1 and %2.</source>
        <translation>انسخ %1 و%2 احتياطيًا.</translation>
    </message>
</context>
<context>
    <name>das::ReviewArea</name>
    <message>
        <source>Details</source>
        <translation>التفاصيل</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>التأكيدات</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>ملاحظة</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>الناقص: %1</translation>
    </message>
    <message>
        <source>Folders</source>
        <translation>المجلدات</translation>
    </message>
    <message>
        <source>Downloading the jars...</source>
        <translation>جارٍ تنزيل ملفات jar...</translation>
    </message>
    <message>
        <source>Testing the connections...</source>
        <translation>جارٍ اختبار الاتصالات...</translation>
    </message>
    <message>
        <source>Comparing</source>
        <translation>جارٍ المقارنة</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>تغييرات معلّقة</translation>
    </message>
    <message numerus="yes">
        <source>%n things are missing</source>
        <translation>
            <numerusform>لا ينقص شيء</numerusform>
            <numerusform>ينقص عنصر واحد</numerusform>
            <numerusform>ينقص عنصران</numerusform>
            <numerusform>تنقص %n عناصر</numerusform>
            <numerusform>ينقص %n عنصرًا</numerusform>
            <numerusform>ينقص %n عنصر</numerusform>
        </translation>
    </message>
    <message>
        <source>Drawing of the network</source>
        <translation>رسم الشبكة</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>الشبكة</translation>
    </message>
</context>
<context>
    <name>das::ReviewTabs</name>
    <message>
        <source>Parts of the review</source>
        <translation>أقسام المراجعة</translation>
    </message>
</context>
<context>
    <name>das::ReviewView</name>
    <message>
        <source>Drawing</source>
        <translation>الرسم</translation>
    </message>
    <message numerus="yes">
        <source>%n changed files</source>
        <translation>
            <numerusform>لا ملفات متغيرة</numerusform>
            <numerusform>ملف واحد متغير</numerusform>
            <numerusform>ملفان متغيران</numerusform>
            <numerusform>%n ملفات متغيرة</numerusform>
            <numerusform>%n ملفًا متغيرًا</numerusform>
            <numerusform>%n ملف متغير</numerusform>
        </translation>
    </message>
    <message>
        <source>Change</source>
        <comment>noun</comment>
        <translation>التغيير</translation>
    </message>
</context>
<context>
    <name>das::RunTarget</name>
    <message>
        <source>Stopping after the current step</source>
        <translation>سيتم التوقف بعد الخطوة الحالية</translation>
    </message>
    <message>
        <source>Changing %1: %2 of %3</source>
        <translation>جارٍ تغيير %1: %2 من %3</translation>
    </message>
    <message>
        <source>Starting the servers</source>
        <translation>جارٍ تشغيل الخوادم</translation>
    </message>
    <message>
        <source>Starting group %1 of %2</source>
        <translation>جارٍ تشغيل المجموعة %1 من %2</translation>
    </message>
</context>
<context>
    <name>das::SandboxBanner</name>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>إغلاق</translation>
    </message>
    <message>
        <source>The sandbox is ready.</source>
        <translation>البيئة التجريبية جاهزة.</translation>
    </message>
    <message>
        <source>Open the sandbox</source>
        <translation>فتح البيئة التجريبية</translation>
    </message>
    <message>
        <source>This sandbox runs MariaDB and Subversion on this computer. Its sample pack contains no server, so the nodes need no jars and cannot start.</source>
        <translation>تشغّل هذه البيئة التجريبية MariaDB وSubversion على هذا الحاسوب. لا تحتوي حزمتها النموذجية على خادم، لذا لا تحتاج العقد إلى ملفات jar ولا يمكن تشغيلها.</translation>
    </message>
    <message>
        <source>Set up my own cluster</source>
        <translation>إعداد عنقودي الخاص</translation>
    </message>
    <message>
        <source>This sandbox runs on this computer. Deploy the plan, then start the nodes on the Cluster page.</source>
        <translation>تعمل بيئة التجربة هذه على هذا الحاسوب. انشر الخطة ثم شغّل العقد من صفحة العنقود.</translation>
    </message>
</context>
<context>
    <name>das::SandboxRun</name>
    <message>
        <source>Starting the sandbox...</source>
        <translation>جارٍ تشغيل البيئة التجريبية...</translation>
    </message>
</context>
<context>
    <name>das::SavedPasswordChange</name>
    <message>
        <source>Save password</source>
        <translation>حفظ كلمة المرور</translation>
    </message>
    <message>
        <source>Takes the place of the saved password. Press Ctrl+E to show it.</source>
        <translation>تحل محل كلمة المرور المحفوظة. اضغط Ctrl+E لإظهارها.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>إلغاء</translation>
    </message>
    <message>
        <source>Change the administrator password</source>
        <translation>تغيير كلمة مرور المسؤول</translation>
    </message>
    <message>
        <source>Change the saved keystore password</source>
        <translation>تغيير كلمة المرور المحفوظة لمخزن المفاتيح</translation>
    </message>
    <message>
        <source>New password</source>
        <translation>كلمة المرور الجديدة</translation>
    </message>
    <message>
        <source>If the cluster has been started, change the password in its management console first. The previous password is kept with today&apos;s date.</source>
        <translation>إذا سبق تشغيل العنقود، فغيّر كلمة المرور أولًا في وحدة تحكم الإدارة الخاصة به. تبقى كلمة المرور السابقة محفوظة بتاريخ اليوم.</translation>
    </message>
    <message>
        <source>Enter the password that the keystore has now. The keystore is not changed, and the previous password is kept with today&apos;s date.</source>
        <translation>أدخل كلمة المرور الحالية لمخزن المفاتيح. لا يتغير مخزن المفاتيح، وتبقى كلمة المرور السابقة محفوظة بتاريخ اليوم.</translation>
    </message>
    <message>
        <source>Change the cluster password</source>
        <translation>تغيير كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>The nodes get it with the next change, for which all of them must stop together. The previous password is kept with today&apos;s date.</source>
        <translation>تحصل عليها العقد مع التغيير التالي، ويجب أن تتوقف كلها معًا من أجله. تُحفظ كلمة المرور السابقة مع تاريخ اليوم.</translation>
    </message>
</context>
<context>
    <name>das::SecurityForm</name>
    <message>
        <source>Keystore password</source>
        <translation>كلمة مرور مخزن المفاتيح</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>نسخ</translation>
    </message>
    <message>
        <source>Copies the password to the clipboard.</source>
        <translation>ينسخ كلمة المرور إلى الحافظة.</translation>
    </message>
    <message>
        <source>Administrator &amp;password</source>
        <translation>كلمة مرور المسؤول(&amp;P)</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>تغيير...</translation>
    </message>
    <message>
        <source>Replaces the saved password. The previous one is kept.</source>
        <translation>يستبدل كلمة المرور المحفوظة. تبقى السابقة محفوظة.</translation>
    </message>
    <message>
        <source>Your own keystore, the cluster password, and JMX or other ports</source>
        <translation>مخزن مفاتيحك، وكلمة مرور العنقود، وJMX أو منافذ أخرى</translation>
    </message>
    <message>
        <source>Cluster password</source>
        <translation>كلمة مرور العنقود</translation>
    </message>
    <message>
        <source>It is generated on the Review page.</source>
        <translation>تُولَّد في صفحة المراجعة.</translation>
    </message>
</context>
<context>
    <name>das::SecurityPage</name>
    <message>
        <source>Replace the password and the key that are the same in every download.</source>
        <translation>استبدل كلمة المرور والمفتاح اللذين يتكرران في كل تنزيل.</translation>
    </message>
    <message>
        <source>Every download from WSO2 has the same administrator password and the same private key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed nodes keep theirs until you ask for a change.</source>
        <translation>يحتوي كل تنزيل من WSO2 على كلمة مرور المسؤول نفسها والمفتاح الخاص نفسه، لذا يمكن لأي شخص معرفتهما. يولّد DAS Setup كليهما للعنقود الجديد. وتحتفظ العقد المنشورة بما لديها إلى أن تطلب تغييره.</translation>
    </message>
    <message>
        <source>Needs a password</source>
        <translation>يحتاج إلى كلمة مرور</translation>
    </message>
</context>
<context>
    <name>das::ServerRows</name>
    <message>
        <source>MySQL or MariaDB</source>
        <translation>MySQL أو MariaDB</translation>
    </message>
    <message>
        <source>{database} is replaced by each name in the table below.</source>
        <translation>يحل كل اسم في الجدول أدناه محل {database}.</translation>
    </message>
    <message>
        <source>&lt;host&gt;</source>
        <translation>&lt;host&gt;</translation>
    </message>
    <message>
        <source>&lt;service&gt;</source>
        <translation>&lt;service&gt;</translation>
    </message>
    <message>
        <source>&lt;database&gt;</source>
        <translation>&lt;database&gt;</translation>
    </message>
    <message>
        <source>Choose &amp;driver...</source>
        <translation>اختيار برنامج التشغيل(&amp;D)...</translation>
    </message>
    <message>
        <source>The JDBC driver (a jar file). Product packs do not include it.</source>
        <translation>برنامج تشغيل JDBC (ملف jar). لا تتضمنه حزم المنتج.</translation>
    </message>
    <message>
        <source>Use host and po&amp;rt</source>
        <translation>استخدام المضيف والمنفذ(&amp;R)</translation>
    </message>
    <message>
        <source>for all users</source>
        <translation>لكل المستخدمين</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Edit UR&amp;L</source>
        <translation>تحرير URL(&amp;L)</translation>
    </message>
    <message>
        <source>change to host and port</source>
        <translation>التبديل إلى المضيف والمنفذ</translation>
    </message>
    <message>
        <source>Choose the JDBC driver</source>
        <translation>اختيار برنامج تشغيل JDBC</translation>
    </message>
    <message>
        <source>Java archives (*.jar)</source>
        <translation>أرشيفات Java (*.jar)</translation>
    </message>
    <message>
        <source>change of the JDBC driver</source>
        <translation>تغيير برنامج تشغيل JDBC</translation>
    </message>
    <message>
        <source>Driver: %1</source>
        <translation>برنامج التشغيل: %1</translation>
    </message>
    <message>
        <source>The deployment can download the JDBC driver</source>
        <translation>يمكن تنزيل مشغّل JDBC عند النشر</translation>
    </message>
    <message>
        <source>Driver, URL, separate users, another server</source>
        <translation>برنامج التشغيل، URL، مستخدمون منفصلون، خادم آخر</translation>
    </message>
    <message>
        <source>optional: %1</source>
        <translation>اختياري: %1</translation>
    </message>
    <message>
        <source>A host, or a JDBC URL</source>
        <translation>مضيف أو عنوان JDBC URL</translation>
    </message>
    <message>
        <source>Add URL parameters</source>
        <translation>إضافة معاملات URL</translation>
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
        <translation>يُعدّ عناقيد WSO2 DAS وEI Analytics.</translation>
    </message>
    <message>
        <source>Save plan &amp;as...</source>
        <translation>حفظ الخطة باسم(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>مساعدة(&amp;H)</translation>
    </message>
    <message>
        <source>A&amp;bout DAS Setup</source>
        <translation>حول DAS Setup(&amp;B)</translation>
    </message>
    <message>
        <source>Same as &amp;system</source>
        <translation>حسب النظام(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>اللغة(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>فاتح(&amp;L)</translation>
    </message>
    <message>
        <source>Da&amp;rk</source>
        <translation>داكن(&amp;R)</translation>
    </message>
    <message>
        <source>A&amp;ppearance</source>
        <translation>المظهر(&amp;P)</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>تراجع</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>إعادة</translation>
    </message>
    <message>
        <source>Not saved</source>
        <translation>غير محفوظة</translation>
    </message>
    <message>
        <source>%1 - DAS Setup</source>
        <translation>%1 - DAS Setup</translation>
    </message>
    <message>
        <source>Stop after this node?</source>
        <translation>هل تريد التوقف بعد هذه العقدة؟</translation>
    </message>
    <message>
        <source>DAS Setup finishes the current step, and then closes. Running servers keep running.</source>
        <translation>ينهي DAS Setup الخطوة الحالية، ثم يُغلق. تواصل الخوادم العاملة عملها.</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>إيقاف وإغلاق(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Continue</source>
        <translation>متابعة(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>عنقود جديد(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Open cluster...</source>
        <translation>فتح عنقود(&amp;O)...</translation>
    </message>
    <message>
        <source>Open &amp;recent cluster</source>
        <translation>فتح عنقود حديث(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>إنهاء(&amp;Q)</translation>
    </message>
    <message>
        <source>New cluster li&amp;ke this one</source>
        <translation>عنقود جديد مثل هذا(&amp;K)</translation>
    </message>
</context>
<context>
    <name>das::SidePanel</name>
    <message>
        <source>All clusters</source>
        <translation>كل العناقيد</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>مساعدة</translation>
    </message>
    <message>
        <source>Cluster %1</source>
        <translation>العنقود %1</translation>
    </message>
</context>
<context>
    <name>das::SqlView</name>
    <message>
        <source>Cop&amp;y</source>
        <translation>نسخ(&amp;Y)</translation>
    </message>
    <message>
        <source>SQL that creates the databases</source>
        <translation>عبارات SQL التي تنشئ قواعد البيانات</translation>
    </message>
    <message>
        <source>Choose a product to see the SQL.</source>
        <translation>اختر منتجًا لرؤية عبارات SQL.</translation>
    </message>
    <message>
        <source>Run it once, as a user who can create databases. It contains no password.</source>
        <translation>نفّذها مرة واحدة، بصفة مستخدم يستطيع إنشاء قواعد البيانات. لا تحتوي على أي كلمة مرور.</translation>
    </message>
    <message>
        <source>Copied to the clipboard.</source>
        <translation>تم النسخ إلى الحافظة.</translation>
    </message>
</context>
<context>
    <name>das::SshDeployTarget</name>
    <message>
        <source>Over SSH</source>
        <translation>عبر SSH</translation>
    </message>
    <message>
        <source>This plan cannot be deployed over SSH</source>
        <translation>لا يمكن نشر هذه الخطة عبر SSH</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes</source>
        <translation>
            <numerusform>نشر(&amp;D)</numerusform>
            <numerusform>نشر على عقدة واحدة(&amp;D)</numerusform>
            <numerusform>نشر على عقدتين(&amp;D)</numerusform>
            <numerusform>نشر على %n عقد(&amp;D)</numerusform>
            <numerusform>نشر على %n عقدة(&amp;D)</numerusform>
            <numerusform>نشر على %n عقدة(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Resume from %1</source>
        <translation>استئناف من %1(&amp;R)</translation>
    </message>
    <message>
        <source>Servers may fail to start or to join.</source>
        <translation>قد يفشل تشغيل الخوادم أو انضمامها.</translation>
    </message>
    <message>
        <source>Creates missing databases and tables before the first start. This computer must reach the database server.</source>
        <translation>ينشئ قواعد البيانات والجداول المفقودة قبل أول تشغيل. يجب أن يصل هذا الحاسوب إلى خادم قاعدة البيانات.</translation>
    </message>
    <message numerus="yes">
        <source>About %n minutes left.</source>
        <translation>
            <numerusform>بقي أقل من دقيقة.</numerusform>
            <numerusform>بقي نحو دقيقة.</numerusform>
            <numerusform>بقي نحو دقيقتين.</numerusform>
            <numerusform>بقي نحو %n دقائق.</numerusform>
            <numerusform>بقي نحو %n دقيقة.</numerusform>
            <numerusform>بقي نحو %n دقيقة.</numerusform>
        </translation>
    </message>
    <message>
        <source>Create d&amp;atabases and tables</source>
        <translation>إنشاء قواعد البيانات والجداول(&amp;A)</translation>
    </message>
    <message>
        <source>Show lo&amp;g</source>
        <translation>عرض السجل(&amp;G)</translation>
    </message>
    <message>
        <source>The sample pack contains no server to start.</source>
        <translation>لا تحتوي الحزمة النموذجية على خادم يمكن تشغيله.</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>تغيير إعدادات SSH</translation>
    </message>
    <message>
        <source>Enter the address and folder of each node first.</source>
        <translation>أدخل أولًا عنوان كل عقدة ومجلدها.</translation>
    </message>
    <message>
        <source>Skip th&amp;ose nodes</source>
        <translation>تخطي تلك العقد(&amp;O)</translation>
    </message>
    <message>
        <source>Skip the host check</source>
        <translation>تخطي فحص المضيفات</translation>
    </message>
    <message>
        <source>The host check is skipped</source>
        <translation>تم تخطي فحص المضيفات</translation>
    </message>
    <message>
        <source>Give up the removed nodes that cannot be reached</source>
        <translation>التخلي عن العقد المُزالة التي يتعذر الوصول إليها</translation>
    </message>
    <message>
        <source>Select this if their hosts are gone for good. Otherwise, each deployment tries to remove them.</source>
        <translation>حدد هذا إذا زال مضيفوها نهائيًا. وإلا فستحاول كل عملية نشر إزالتها.</translation>
    </message>
    <message>
        <source>Configure and start the nodes.</source>
        <translation>تهيئة العقد وتشغيلها.</translation>
    </message>
    <message>
        <source>The hosts are not ready</source>
        <translation>المضيفات غير جاهزة</translation>
    </message>
    <message>
        <source>Checking the hosts</source>
        <translation>فحص المضيفات</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %1 to %n nodes?</source>
        <translation>
            <numerusform>هل تريد نشر %1 على %n عقدة؟</numerusform>
            <numerusform>هل تريد نشر %1 على عقدة واحدة؟</numerusform>
            <numerusform>هل تريد نشر %1 على عقدتين؟</numerusform>
            <numerusform>هل تريد نشر %1 على %n عقد؟</numerusform>
            <numerusform>هل تريد نشر %1 على %n عقدة؟</numerusform>
            <numerusform>هل تريد نشر %1 على %n عقدة؟</numerusform>
        </translation>
    </message>
    <message>
        <source>These nodes are skipped: %1</source>
        <translation>سيتم تخطي هذه العقد: %1</translation>
    </message>
    <message>
        <source>Missing names of the cluster are added to /etc/hosts.</source>
        <translation>تُضاف أسماء العنقود الناقصة إلى /etc/hosts.</translation>
    </message>
    <message>
        <source>Each server becomes a systemd service.</source>
        <translation>يصبح كل خادم خدمة systemd.</translation>
    </message>
    <message>
        <source>What was done, and what comes next</source>
        <translation>ما تم إنجازه، وما يليه</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes have the settings of the plan</source>
        <translation>
            <numerusform>لدى %n عقدة إعدادات الخطة</numerusform>
            <numerusform>لدى عقدة واحدة إعدادات الخطة</numerusform>
            <numerusform>لدى عقدتين إعدادات الخطة</numerusform>
            <numerusform>لدى %n عقد إعدادات الخطة</numerusform>
            <numerusform>لدى %n عقدة إعدادات الخطة</numerusform>
            <numerusform>لدى %n عقدة إعدادات الخطة</numerusform>
        </translation>
    </message>
    <message>
        <source>Read the issues and their remedies on the Cluster page</source>
        <translation>اقرأ المشكلات وحلولها في صفحة العنقود</translation>
    </message>
    <message>
        <source>Send a test event on the Cluster page</source>
        <translation>أرسل حدث اختبار من صفحة العنقود</translation>
    </message>
    <message>
        <source>With root or sudo, the deployment also changes the hosts</source>
        <translation>باستخدام root أو sudo، يغيّر النشر المضيفات أيضًا</translation>
    </message>
    <message>
        <source>Some removed nodes cannot be reached</source>
        <translation>يتعذر الوصول إلى بعض العقد المزالة</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy to %n nodes anyway</source>
        <translation>
            <numerusform>نشر على %n عقدة رغم ذلك(&amp;D)</numerusform>
            <numerusform>نشر على عقدة واحدة رغم ذلك(&amp;D)</numerusform>
            <numerusform>نشر على عقدتين رغم ذلك(&amp;D)</numerusform>
            <numerusform>نشر على %n عقد رغم ذلك(&amp;D)</numerusform>
            <numerusform>نشر على %n عقدة رغم ذلك(&amp;D)</numerusform>
            <numerusform>نشر على %n عقدة رغم ذلك(&amp;D)</numerusform>
        </translation>
    </message>
    <message>
        <source>Deploy the changes to %1?</source>
        <translation>هل تريد نشر التغييرات على %1؟</translation>
    </message>
    <message numerus="yes">
        <source>Deploy %n changes to %1?</source>
        <translation>
            <numerusform>هل تريد نشر %n تغيير على %1؟</numerusform>
            <numerusform>هل تريد نشر تغيير واحد على %1؟</numerusform>
            <numerusform>هل تريد نشر تغييرين على %1؟</numerusform>
            <numerusform>هل تريد نشر %n تغييرات على %1؟</numerusform>
            <numerusform>هل تريد نشر %n تغييرًا على %1؟</numerusform>
            <numerusform>هل تريد نشر %n تغيير على %1؟</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart one server at a time</source>
        <translation>إعادة تشغيل الخوادم واحدًا تلو الآخر</translation>
    </message>
    <message>
        <source>Select this only if the cluster cannot pause. It can damage Spark and the search index.</source>
        <translation>حدّد هذا الخيار فقط إذا كان العنقود لا يمكنه التوقف مؤقتًا. فقد يضر بـ Spark وبفهرس البحث.</translation>
    </message>
    <message>
        <source>The cluster keeps running</source>
        <translation>يبقى العنقود قيد التشغيل</translation>
    </message>
    <message>
        <source>The cluster pauses for some minutes</source>
        <translation>يتوقف العنقود لبضع دقائق</translation>
    </message>
    <message>
        <source>Stops after the current step. Servers that have stopped for a restart start again first.</source>
        <translation>يتوقف بعد الخطوة الحالية. وقبل ذلك تبدأ من جديد الخوادم التي توقفت لإعادة التشغيل.</translation>
    </message>
</context>
<context>
    <name>das::StartPage</name>
    <message>
        <source>All clusters</source>
        <translation>كل العناقيد</translation>
    </message>
    <message>
        <source>Set up a WSO2 analytics cluster, change it safely, and see that it works.</source>
        <translation>جهّز عنقود تحليلات WSO2، وعدّله بأمان، وتأكد من أنه يعمل.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>مساعدة</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>عنقود جديد(&amp;N)</translation>
    </message>
    <message>
        <source>Enter the hosts and databases, test them, and deploy.</source>
        <translation>أدخل المضيفات وقواعد البيانات، واختبرها، ثم انشر.</translation>
    </message>
    <message>
        <source>&amp;Try it on this computer</source>
        <translation>تجربة على هذا الحاسوب(&amp;T)</translation>
    </message>
    <message>
        <source>Explore a sample cluster. No other host is needed.</source>
        <translation>استكشف عنقودًا نموذجيًا. لا حاجة إلى مضيف آخر.</translation>
    </message>
    <message>
        <source>Your clusters</source>
        <translation>عناقيدك</translation>
    </message>
    <message>
        <source>&amp;Return to the open cluster</source>
        <translation>العودة إلى العنقود المفتوح(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Open a saved cluster...</source>
        <translation>فتح عنقود محفوظ(&amp;O)...</translation>
    </message>
    <message>
        <source>Stopped at step %1</source>
        <translation>توقف عند الخطوة %1</translation>
    </message>
    <message>
        <source>New cluster like this one</source>
        <translation>عنقود جديد مثل هذا</translation>
    </message>
    <message>
        <source>New cluster like %1</source>
        <translation>عنقود جديد مثل %1</translation>
    </message>
</context>
<context>
    <name>das::StepList</name>
    <message>
        <source>Steps</source>
        <translation>الخطوات</translation>
    </message>
</context>
<context>
    <name>das::StepModel</name>
    <message>
        <source>current</source>
        <translation>الحالية</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>تغييرات معلّقة</translation>
    </message>
</context>
<context>
    <name>das::StepNames</name>
    <message>
        <source>Databases</source>
        <translation>قواعد البيانات</translation>
    </message>
    <message>
        <source>Event store</source>
        <translation>مخزن الأحداث</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>المنتج</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>العقد</translation>
    </message>
    <message>
        <source>Synchronizer</source>
        <translation>المُزامِن</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>العنقود</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>الأمان</translation>
    </message>
    <message>
        <source>Review and deploy</source>
        <translation>المراجعة والنشر</translation>
    </message>
    <message>
        <source>History</source>
        <translation>المحفوظات</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>كل العناقيد</translation>
    </message>
</context>
<context>
    <name>das::UndoTarget</name>
    <message>
        <source>Undo the last deployment</source>
        <translation>التراجع عن آخر عملية نشر</translation>
    </message>
    <message>
        <source>Undo the last deployment of %1?</source>
        <translation>هل تريد التراجع عن آخر عملية نشر للعنقود %1؟</translation>
    </message>
    <message>
        <source>&amp;Undo deployment</source>
        <translation>التراجع عن النشر(&amp;U)</translation>
    </message>
</context>
<context>
    <name>das::WhyButton</name>
    <message>
        <source>Why?</source>
        <translation>لماذا؟</translation>
    </message>
</context>
<context>
    <name>das::WizardFooter</name>
    <message>
        <source>%1 (you can continue)</source>
        <translation>%1 (يمكنك المتابعة)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>رجوع(&amp;B)</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n errors to continue</source>
        <translation>
            <numerusform>لا أخطاء تمنع المتابعة</numerusform>
            <numerusform>أصلح خطأً واحدًا للمتابعة</numerusform>
            <numerusform>أصلح خطأين للمتابعة</numerusform>
            <numerusform>أصلح %n أخطاء للمتابعة</numerusform>
            <numerusform>أصلح %n خطأً للمتابعة</numerusform>
            <numerusform>أصلح %n خطأ للمتابعة</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>التالي(&amp;N): %1</translation>
    </message>
</context>
<context>
    <name>das::WizardPages</name>
    <message>
        <source>Incomplete</source>
        <translation>غير مكتملة</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>الإعدادات</translation>
    </message>
</context>
<context>
    <name>node.sh</name>
    <message>
        <source>%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: &apos;%1&apos;</source>
        <translation>%1 مملوك للمستخدم %2، لكن الخادم يعمل بصفة %3. لتغيير المالك، شغّل: chown -R %3: &apos;%1&apos;</translation>
    </message>
    <message>
        <source>%1 belongs to root, so the server will run as root: give the folder to another user with chown -R</source>
        <translation>%1 مملوك للمستخدم root، لذا سيعمل الخادم بصفة root: انقل ملكية المجلد إلى مستخدم آخر باستخدام chown -R</translation>
    </message>
    <message>
        <source>%1 cannot be run by %2</source>
        <translation>يتعذر على %2 تشغيل %1</translation>
    </message>
    <message>
        <source>%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan</source>
        <translation>تتعذر الكتابة في %1: اجعله قابلًا للكتابة، أو أضف الأسماء إلى DNS واضبط ssh.manageHostsFile على false في الخطة</translation>
    </message>
    <message>
        <source>%1 does not resolve</source>
        <translation>يتعذر تحليل الاسم %1</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place</source>
        <translation>%1 موجود، لكن Spark يحتاج هناك إلى رابط رمزي إلى %2: انقله إلى مكان آخر</translation>
    </message>
    <message>
        <source>%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder</source>
        <translation>%1 موجود، لكن Spark يحتاج هناك إلى رابط رمزي إلى %2: انقله إلى مكان آخر، أو استخدم مجلد التثبيت نفسه لجميع المحللات</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but %3 MB are needed: free some disk space</source>
        <translation>المساحة الفارغة في %1 هي %2 MB، لكن المطلوب %3 MB: حرّر مساحة على القرص</translation>
    </message>
    <message>
        <source>%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts</source>
        <translation>اسم %1 على هذا المضيف هو %2، لكنه %3 في الخطة: صحّح البحث العكسي عنه في DNS أو /etc/hosts</translation>
    </message>
    <message>
        <source>%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan</source>
        <translation>الوحدة %1 معطّلة، والنشر يفعّلها. لإبقائها معطّلة، اضبط ssh.service على false في الخطة</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>%1 مفقود</translation>
    </message>
    <message>
        <source>%1 is on a read-only file system: make it writable</source>
        <translation>%1 على نظام ملفات للقراءة فقط: اجعله قابلًا للكتابة</translation>
    </message>
    <message>
        <source>%1 is version %2, but the server needs %3</source>
        <translation>إصدار %1 هو %2، لكن الخادم يحتاج إلى %3</translation>
    </message>
    <message>
        <source>%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan</source>
        <translation>يؤدي %1 إلى خادم آخر في %2 قد يحتاج إلى هذا الرابط: اختر رابطًا رمزيًا آخر لـ Spark في الخطة</translation>
    </message>
    <message>
        <source>%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used</source>
        <translation>لا يحق للمستخدم %1 إنشاء %2: اختر مجلد تثبيت آخر، أو أدخل المستخدم الذي يشغّل الخوادم لكي يُستخدم sudo</translation>
    </message>
    <message>
        <source>%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that</source>
        <translation>لا يحق للمستخدم %1 استخدام %2، لذا لا يمكنه تشغيل هذا الخادم أو إيقافه أو إعادة تشغيله: استخدم sudo لذلك</translation>
    </message>
    <message>
        <source>%1 may not write in %2: make this user the owner of that folder</source>
        <translation>لا يحق للمستخدم %1 الكتابة في %2: اجعل هذا المستخدم مالك ذلك المجلد</translation>
    </message>
    <message>
        <source>%1 names, such as %2, do not resolve</source>
        <translation>يتعذر تحليل أسماء عددها %1، مثل %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 أو %2</translation>
    </message>
    <message>
        <source>%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts</source>
        <translation>يُحلَّل %1 إلى %2 على هذا المضيف، لكنه %3 في الخطة: صحّح /etc/hosts</translation>
    </message>
    <message>
        <source>%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit</source>
        <translation>تشغّل الوحدة %1 هذا الخادم وتبقى دون تغيير، لكنها لا تحتوي على خيارات العقدة هذه: %2. أضفها إلى الوحدة</translation>
    </message>
    <message>
        <source>%1 will belong to root, so the server will run as root: choose another user with --owner, or with &quot;Run servers as&quot;</source>
        <translation>سيكون %1 مملوكًا للمستخدم root، لذا سيعمل الخادم بصفة root: اختر مستخدمًا آخر باستخدام --owner أو &quot;تشغيل الخوادم بصفة&quot;</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, and that the host is running</source>
        <translation>%1:%2 لا يستجيب (%3): تحقق من جدار الحماية ومن أن المضيف يعمل</translation>
    </message>
    <message>
        <source>%1:%2 refuses connections (%3): start that service, or correct the plan</source>
        <translation>%1:%2 يرفض الاتصالات (%3): شغّل تلك الخدمة أو صحّح الخطة</translation>
    </message>
    <message>
        <source>Java is missing</source>
        <translation>Java غير موجودة</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first</source>
        <translation>يحتاج Spark إلى الرابط الرمزي %1، لكن يتعذر على %2 فتح %3 كمجلد: صحّح ذلك أولًا</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable</source>
        <translation>يحتاج Spark إلى الرابط الرمزي %1، لكن يتعذر على root الكتابة في %2: اجعل ذلك المجلد قابلًا للكتابة</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1: run as root first: %2</source>
        <translation>يحتاج Spark إلى الرابط الرمزي %1: شغّل أولًا بصفة root: %2</translation>
    </message>
    <message>
        <source>add each name to DNS or /etc/hosts, for example with the line &quot;%1&quot;</source>
        <translation>أضف كل اسم إلى DNS أو /etc/hosts، مثلًا بالسطر &quot;%1&quot;</translation>
    </message>
    <message>
        <source>connections to other hosts were not tested: install bash or nc</source>
        <translation>لم تُختبر الاتصالات بالمضيفات الأخرى: ثبّت bash أو nc</translation>
    </message>
    <message>
        <source>create the user %1: it does not exist on this host</source>
        <translation>أنشئ المستخدم %1: فهو غير موجود على هذا المضيف</translation>
    </message>
    <message>
        <source>deploy with sudo and without &quot;ssh.service&quot;: false, or add %1 to KillExcludeUsers in logind.conf</source>
        <translation>انشر باستخدام sudo ومن دون &quot;ssh.service&quot;: false، أو أضف %1 إلى KillExcludeUsers في logind.conf</translation>
    </message>
    <message>
        <source>getent is missing: names and addresses, including the name of this host, were not looked up</source>
        <translation>getent مفقود: لم يُبحث عن الأسماء والعناوين، ومنها اسم هذا المضيف</translation>
    </message>
    <message>
        <source>install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan</source>
        <translation>ثبّت JDK مناسبة، واضبط JAVA_HOME لهذا المستخدم أو javaHome في الخطة</translation>
    </message>
    <message>
        <source>ps is missing: install procps. Otherwise the launcher may start a second server</source>
        <translation>ps مفقود: ثبّت procps. وإلا فقد يشغّل سكربت التشغيل خادمًا ثانيًا</translation>
    </message>
    <message>
        <source>set javaHome in the plan to %1, which has a suitable version</source>
        <translation>اضبط javaHome في الخطة على %1، فإصداره مناسب</translation>
    </message>
    <message>
        <source>systemd-logind kills the processes of this user at logout, and the server has no systemd unit</source>
        <translation>ينهي systemd-logind عمليات هذا المستخدم عند تسجيل الخروج، وليس للخادم وحدة systemd</translation>
    </message>
    <message>
        <source>the SVN client needs %1/.subversion, which %2 cannot create: create it for this user</source>
        <translation>يحتاج عميل SVN إلى %1/.subversion، ويتعذر على %2 إنشاؤه: أنشئه لهذا المستخدم</translation>
    </message>
    <message>
        <source>the Subversion URL changes, but the server would go on using the old repository. Stop all servers, and copy the repository to its new place with svnadmin dump and load. Then run &quot;svn relocate OLD-URL %1&quot; as %2 in %3, and deploy again. For a new path in the same repository, use svn move and svn switch instead</source>
        <translation>يتغير عنوان URL لـ Subversion، لكن الخادم سيستمر في استخدام المستودع القديم. أوقف جميع الخوادم، وانسخ المستودع إلى مكانه الجديد باستخدام svnadmin dump وload. ثم شغّل &quot;svn relocate OLD-URL %1&quot; بصفة %2 في %3، وانشر مجددًا. أما لمسار جديد في المستودع نفسه فاستخدم svn move وsvn switch</translation>
    </message>
    <message>
        <source>the checks could not be run as %1</source>
        <translation>تعذر تشغيل الفحوص بصفة %1</translation>
    </message>
    <message>
        <source>the clock differs by %1 s from that of the deploying computer: use one time server for all hosts</source>
        <translation>تختلف الساعة بمقدار %1 ث عن ساعة الحاسوب الذي يجري النشر: استخدم خادم وقت واحدًا لجميع المضيفات</translation>
    </message>
    <message>
        <source>the clock is not synchronized: run an NTP client on this host and on all other nodes</source>
        <translation>الساعة غير متزامنة: شغّل عميل NTP على هذا المضيف وعلى جميع العقد الأخرى</translation>
    </message>
    <message>
        <source>the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile</source>
        <translation>تبقى منافذ الأحداث مفتوحة عندما تشغّل %1 الخادم من تلقاء نفسها: لا تغلقها إلا وحدة DAS Setup، مع systemd 231 أو أحدث ومن دون EnvironmentFile</translation>
    </message>
    <message>
        <source>the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan</source>
        <translation>حجم الكومة %1 MB، لكن لدى هذا المضيف %2 MB: أضف ذاكرة، أو اضبط حجم كومة أصغر في الخطة</translation>
    </message>
    <message>
        <source>this host cannot resolve its own name: add the line &quot;%1&quot; to /etc/hosts</source>
        <translation>يتعذر على هذا المضيف تحليل اسمه: أضف السطر &quot;%1&quot; إلى /etc/hosts</translation>
    </message>
    <message>
        <source>this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment</source>
        <translation>سبق تشغيل هذا الخادم، ولن تظهر لوحات معلوماته في سجل الموارد المشترك: احفظ ما تحتاج إليه منها، وأضفه مجددًا بعد النشر</translation>
    </message>
    <message>
        <source>this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf</source>
        <translation>الحد الأقصى للملفات التي يمكن لهذا المستخدم فتحها هو %1: ارفع nofile إلى 4096 أو أكثر في /etc/security/limits.conf</translation>
    </message>
    <message>
        <source>Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself</source>
        <translation>يحتاج Spark إلى الرابط الرمزي %1، لكن يمكن لمستخدم آخر تغيير وجهة %2: أنشئ الرابط بنفسك</translation>
    </message>
    <message>
        <source>root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself</source>
        <translation>لا يمنح root ملكية %1 إلى %2، لأن مستخدمًا آخر يمكنه تغيير هذا المسار: احذف المجلد الفارغ أو غيّر مالكه بنفسك</translation>
    </message>
    <message>
        <source>%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts</source>
        <translation>%1 هو عنوان هذه العقدة في الخطة، لكن يتعذر تحليله على هذا المضيف: أضفه إلى DNS أو /etc/hosts</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): %4. Check the address and the network</source>
        <translation>يتعذر الوصول إلى %1:%2 (%3): %4. تحقق من العنوان والشبكة</translation>
    </message>
    <message>
        <source>%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts</source>
        <translation>يتعذر الوصول إلى %1:%2 (%3): يتعذر تحليل اسمه إلى عنوان IPv4. أضفه إلى DNS أو /etc/hosts</translation>
    </message>
    <message>
        <source>port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan</source>
        <translation>المنفذ %1 يستخدمه برنامج آخر: وهو مطلوب من أجل %2. أوقف ذلك البرنامج أو اختر منفذًا آخر في الخطة</translation>
    </message>
    <message>
        <source>the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan</source>
        <translation>المنافذ %1 تستخدمها برامج أخرى: أوقفها أو امنح هذه العقدة إزاحة منافذ أخرى في الخطة</translation>
    </message>
    <message>
        <source>%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space</source>
        <translation>في %1 مساحة خالية قدرها %2 ميغابايت، لكن أدوار هذه العقدة تحتاج إلى %3 ميغابايت: حرّر مساحة على القرص</translation>
    </message>
    <message>
        <source>the heap needs %1 MB and Spark&apos;s executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf</source>
        <translation>تحتاج الكومة إلى %1 ميغابايت ومنفّذات Spark إلى %2 ميغابايت، لكن لدى هذا المضيف %3 ميغابايت: أضف ذاكرة أو قلّل spark.worker.memory وspark.executor.memory في spark-defaults.conf</translation>
    </message>
    <message>
        <source>the server may use %1 MB of this host&apos;s %2 MB: leave 1 GB for Java itself and the system</source>
        <translation>قد يستخدم الخادم %1 ميغابايت من أصل %2 ميغابايت لدى هذا المضيف: اترك 1 غيغابايت لـ Java نفسها وللنظام</translation>
    </message>
    <message>
        <source>this host does not have the address %1: correct the address of this node in the plan</source>
        <translation>ليس لهذا المضيف العنوان %1: صحّح عنوان هذه العقدة في الخطة</translation>
    </message>
    <message>
        <source>%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan</source>
        <translation>لن يغلق %1 منافذ الأحداث أثناء بدء الخادم بعد الآن: للإبقاء على ذلك اضبط cluster/closeEventPorts في الخطة</translation>
    </message>
    <message>
        <source>%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan</source>
        <translation>%1:%2 لا يستجيب (%3): تحقق من جدار الحماية، أو اختبر الاتصال لتحديث الخطة</translation>
    </message>
</context>
<context>
    <name>profile</name>
    <message>
        <source>0.0.0.0 would be announced to the other nodes</source>
        <translation>وإلا أُعلن العنوان 0.0.0.0 للعقد الأخرى</translation>
    </message>
    <message>
        <source>A dashboard node runs no receivers, analyzers or indexers</source>
        <translation>لا تشغّل عقدة لوحة المعلومات أي مستقبِلات أو محللات أو مفهرسات</translation>
    </message>
    <message>
        <source>SVN client library</source>
        <translation>مكتبة عميل SVN</translation>
    </message>
    <message>
        <source>All nodes share one config registry</source>
        <translation>تتشارك كل العقد سجل موارد تكوين واحدًا</translation>
    </message>
    <message>
        <source>All nodes share one governance registry</source>
        <translation>تتشارك كل العقد سجل موارد حوكمة واحدًا</translation>
    </message>
    <message>
        <source>Binary events</source>
        <translation>الأحداث الثنائية</translation>
    </message>
    <message>
        <source>Binary events, unused here</source>
        <translation>الأحداث الثنائية، غير مستخدمة هنا</translation>
    </message>
    <message>
        <source>Both nodes, as in WSO2&apos;s guide</source>
        <translation>كلتا العقدتين، كما في دليل WSO2</translation>
    </message>
    <message>
        <source>EVENT_STORE is in HBase</source>
        <translation>يوجد EVENT_STORE في HBase</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in HBase</source>
        <translation>يوجد EVENT_STORE_WO في HBase</translation>
    </message>
    <message>
        <source>Separate folder for each tenant</source>
        <translation>مجلد منفصل لكل مستأجر</translation>
    </message>
    <message>
        <source>Embedded Kerberos, if enabled</source>
        <translation>Kerberos المضمَّن، إن كان مفعّلًا</translation>
    </message>
    <message>
        <source>Embedded LDAP, if enabled</source>
        <translation>LDAP المضمَّن، إن كان مفعّلًا</translation>
    </message>
    <message>
        <source>Every node checks out the artifacts</source>
        <translation>تسحب كل عقدة العناصر البرمجية</translation>
    </message>
    <message>
        <source>Every other node of the cluster</source>
        <translation>كل عقد العنقود الأخرى</translation>
    </message>
    <message>
        <source>Only one node commits</source>
        <translation>تتولى الإيداع عقدة واحدة فقط</translation>
    </message>
    <message>
        <source>HA event synchronisation</source>
        <translation>مزامنة أحداث HA</translation>
    </message>
    <message>
        <source>HA management</source>
        <translation>إدارة HA</translation>
    </message>
    <message>
        <source>HBase, through its ZooKeeper quorum</source>
        <translation>HBase، عبر نصاب ZooKeeper الخاص به</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in HBase</source>
        <translation>يوجد INDEX_STAGING_STORE في HBase</translation>
    </message>
    <message>
        <source>Requires a Storm cluster</source>
        <translation>يتطلب عنقود Storm</translation>
    </message>
    <message>
        <source>The first enabled mode wins, and HA comes later</source>
        <translation>يُعتمد أول وضع مفعَّل، ووضع HA يأتي لاحقًا</translation>
    </message>
    <message>
        <source>JMX registry</source>
        <translation>سجل خدمات JMX</translation>
    </message>
    <message>
        <source>JMX server</source>
        <translation>خادم JMX</translation>
    </message>
    <message>
        <source>Port offset, for several nodes on one host</source>
        <translation>إزاحة المنافذ، لعدة عقد على مضيف واحد</translation>
    </message>
    <message>
        <source>One receiver is active, the other is on standby</source>
        <translation>أحد المستقبِلين نشط، والآخر احتياطي</translation>
    </message>
    <message>
        <source>One mode must be enabled</source>
        <translation>يجب تفعيل وضع واحد</translation>
    </message>
    <message>
        <source>Same path to the installation folder on every node</source>
        <translation>المسار نفسه إلى مجلد التثبيت على كل عقدة</translation>
    </message>
    <message>
        <source>HA mode supports two receivers</source>
        <translation>يدعم وضع HA مستقبِلين اثنين</translation>
    </message>
    <message>
        <source>Loads the HBase datasource</source>
        <translation>يحمّل مصدر بيانات HBase</translation>
    </message>
    <message>
        <source>Loads the HDFS datasource</source>
        <translation>يحمّل مصدر بيانات HDFS</translation>
    </message>
    <message>
        <source>Spark application page</source>
        <translation>صفحة تطبيق Spark</translation>
    </message>
    <message>
        <source>Spark blocks</source>
        <translation>كتل Spark</translation>
    </message>
    <message>
        <source>Spark broadcast</source>
        <translation>بث Spark</translation>
    </message>
    <message>
        <source>Spark classes</source>
        <translation>فئات Spark</translation>
    </message>
    <message>
        <source>Spark driver</source>
        <translation>مشغّل Spark (driver)</translation>
    </message>
    <message>
        <source>Spark executor</source>
        <translation>منفِّذ Spark</translation>
    </message>
    <message>
        <source>Spark files</source>
        <translation>ملفات Spark</translation>
    </message>
    <message>
        <source>JDBC driver, through the symbolic link</source>
        <translation>برنامج تشغيل JDBC، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>Added OSGi bundles, through the symbolic link</source>
        <translation>وحدات OSGi المضافة، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>Data folder, through the symbolic link</source>
        <translation>مجلد البيانات، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>The server&apos;s OSGi bundles, through the symbolic link</source>
        <translation>وحدات OSGi للخادم، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>The server&apos;s libraries, through the symbolic link</source>
        <translation>مكتبات الخادم، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>Spark history page</source>
        <translation>صفحة محفوظات Spark</translation>
    </message>
    <message>
        <source>Spark master (REST)</source>
        <translation>خادم Spark الرئيسي (REST)</translation>
    </message>
    <message>
        <source>Spark master page</source>
        <translation>صفحة خادم Spark الرئيسي</translation>
    </message>
    <message>
        <source>Spark master</source>
        <translation>خادم Spark الرئيسي</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link</source>
        <translation>التكوين، عبر الرابط الرمزي</translation>
    </message>
    <message>
        <source>Configuration, through the symbolic link. The launcher overrides load-spark-env-vars.sh</source>
        <translation>التكوين، عبر الرابط الرمزي. يتجاوز المشغّل load-spark-env-vars.sh</translation>
    </message>
    <message>
        <source>Spark starts when this many masters are running</source>
        <translation>يبدأ Spark عندما يعمل هذا العدد من الخوادم الرئيسية</translation>
    </message>
    <message>
        <source>Spark worker page</source>
        <translation>صفحة عامل Spark</translation>
    </message>
    <message>
        <source>Spark worker</source>
        <translation>عامل Spark</translation>
    </message>
    <message>
        <source>The HBase datasource</source>
        <translation>مصدر بيانات HBase</translation>
    </message>
    <message>
        <source>The HDFS datasource</source>
        <translation>مصدر بيانات HDFS</translation>
    </message>
    <message>
        <source>SVN client library (SVNKit)</source>
        <translation>مكتبة عميل SVN (SVNKit)</translation>
    </message>
    <message>
        <source>The Subversion password</source>
        <translation>كلمة مرور Subversion</translation>
    </message>
    <message>
        <source>The address that this node announces to the others</source>
        <translation>العنوان الذي تعلنه هذه العقدة للعقد الأخرى</translation>
    </message>
    <message>
        <source>The analyzers create their own Spark cluster</source>
        <translation>تنشئ المحللات عنقود Spark خاصًا بها</translation>
    </message>
    <message>
        <source>Artifacts are in Subversion</source>
        <translation>العناصر البرمجية في Subversion</translation>
    </message>
    <message>
        <source>The event store&apos;s datasource</source>
        <translation>مصدر بيانات مخزن الأحداث</translation>
    </message>
    <message>
        <source>The index data in HDFS</source>
        <translation>بيانات الفهرس في HDFS</translation>
    </message>
    <message>
        <source>The index data&apos;s datasource</source>
        <translation>مصدر البيانات الخاص ببيانات الفهرس</translation>
    </message>
    <message>
        <source>The member list requires wka</source>
        <translation>تتطلب قائمة الأعضاء wka</translation>
    </message>
    <message>
        <source>Host name of the management console</source>
        <translation>اسم مضيف وحدة تحكم الإدارة</translation>
    </message>
    <message>
        <source>Host name for users and clients</source>
        <translation>اسم المضيف للمستخدمين والعملاء</translation>
    </message>
    <message>
        <source>Port for cluster members, without port offset</source>
        <translation>منفذ أعضاء العنقود، دون إزاحة المنافذ</translation>
    </message>
    <message>
        <source>The shared registry</source>
        <translation>سجل الموارد المشترك</translation>
    </message>
    <message>
        <source>The shared registry. Its cacheId is user@URL of the database</source>
        <translation>سجل الموارد المشترك. قيمة cacheId له هي user@URL لقاعدة البيانات</translation>
    </message>
    <message>
        <source>The original 11000 is also the port of the Spark worker</source>
        <translation>المنفذ الأصلي 11000 هو أيضًا منفذ عامل Spark</translation>
    </message>
    <message>
        <source>Shared users and roles</source>
        <translation>المستخدمون والأدوار المشتركة</translation>
    </message>
    <message>
        <source>Thrift authentication, if enabled</source>
        <translation>مصادقة Thrift، إن كانت مفعّلة</translation>
    </message>
    <message>
        <source>Thrift events</source>
        <translation>أحداث Thrift</translation>
    </message>
    <message>
        <source>Thrift events, unused here</source>
        <translation>أحداث Thrift، غير مستخدمة هنا</translation>
    </message>
    <message>
        <source>Turns clustering on</source>
        <translation>يفعّل وضع العنقود</translation>
    </message>
    <message>
        <source>Users and roles are in the shared database</source>
        <translation>المستخدمون والأدوار في قاعدة البيانات المشتركة</translation>
    </message>
    <message>
        <source>Web console and services (HTTP)</source>
        <translation>وحدة تحكم الويب والخدمات (HTTP)</translation>
    </message>
    <message>
        <source>Web console and services (HTTPS)</source>
        <translation>وحدة تحكم الويب والخدمات (HTTPS)</translation>
    </message>
    <message>
        <source>Address for state requests of the other receiver</source>
        <translation>عنوان طلبات الحالة من المستقبِل الآخر</translation>
    </message>
    <message>
        <source>Address for event sync with the other receiver</source>
        <translation>عنوان مزامنة الأحداث مع المستقبِل الآخر</translation>
    </message>
    <message>
        <source>Turns the deployment synchronizer on or off</source>
        <translation>يفعّل مُزامِن النشر أو يعطّله</translation>
    </message>
    <message>
        <source>Persists event-processing state</source>
        <translation>يحفظ حالة معالجة الأحداث</translation>
    </message>
    <message>
        <source>The server waits for this many nodes</source>
        <translation>ينتظر الخادم هذا العدد من العقد</translation>
    </message>
    <message>
        <source>EVENT_STORE is in a database</source>
        <translation>يوجد EVENT_STORE في قاعدة بيانات</translation>
    </message>
    <message>
        <source>EVENT_STORE_WO is in a database</source>
        <translation>يوجد EVENT_STORE_WO في قاعدة بيانات</translation>
    </message>
    <message>
        <source>The ZooKeeper quorum of HBase</source>
        <translation>نصاب ZooKeeper الخاص بـ HBase</translation>
    </message>
    <message>
        <source>INDEX_STAGING_STORE is in a database</source>
        <translation>يوجد INDEX_STAGING_STORE في قاعدة بيانات</translation>
    </message>
    <message>
        <source>Consists of the database&apos;s user and URL</source>
        <translation>يتكون من مستخدم قاعدة البيانات وعنوان URL الخاص بها</translation>
    </message>
    <message>
        <source>The HBase master</source>
        <translation>خادم HBase الرئيسي</translation>
    </message>
    <message>
        <source>The NameNode of HDFS</source>
        <translation>خادم NameNode في HDFS</translation>
    </message>
    <message>
        <source>The shared config registry</source>
        <translation>سجل موارد التكوين المشترك</translation>
    </message>
    <message>
        <source>The database of the config registry</source>
        <translation>قاعدة بيانات سجل موارد التكوين</translation>
    </message>
    <message>
        <source>The class of the JDBC driver</source>
        <translation>فئة برنامج تشغيل JDBC</translation>
    </message>
    <message>
        <source>The JDBC driver</source>
        <translation>برنامج تشغيل JDBC</translation>
    </message>
    <message>
        <source>The data folder</source>
        <translation>مجلد البيانات</translation>
    </message>
    <message>
        <source>The index data is in a database</source>
        <translation>توجد بيانات الفهرس في قاعدة بيانات</translation>
    </message>
    <message>
        <source>The password of the database</source>
        <translation>كلمة مرور قاعدة البيانات</translation>
    </message>
    <message>
        <source>The port of the ZooKeeper quorum</source>
        <translation>منفذ نصاب ZooKeeper</translation>
    </message>
    <message>
        <source>The user of the database</source>
        <translation>مستخدم قاعدة البيانات</translation>
    </message>
    <message>
        <source>How the local config registry is replaced</source>
        <translation>كيفية استبدال سجل موارد التكوين المحلي</translation>
    </message>
    <message>
        <source>How the local governance registry is replaced</source>
        <translation>كيفية استبدال سجل موارد الحوكمة المحلي</translation>
    </message>
    <message>
        <source>Test query for this type of database</source>
        <translation>استعلام الاختبار لهذا النوع من قواعد البيانات</translation>
    </message>
    <message>
        <source>HBase&apos;s znode in ZooKeeper</source>
        <translation>عقدة znode لـ HBase في ZooKeeper</translation>
    </message>
    <message>
        <source>The path of the config registry</source>
        <translation>مسار سجل موارد التكوين</translation>
    </message>
    <message>
        <source>The JDBC URL</source>
        <translation>عنوان JDBC URL</translation>
    </message>
    <message>
        <source>SQL Server supports only one clustered index for each table</source>
        <translation>لا يدعم SQL Server إلا فهرسًا مجمَّعًا واحدًا لكل جدول</translation>
    </message>
    <message>
        <source>Faster updates from PostgreSQL 9.5 on</source>
        <translation>تحديثات أسرع بدءًا من PostgreSQL 9.5</translation>
    </message>
    <message>
        <source>The most memory that the server may use</source>
        <translation>أقصى ذاكرة يجوز للخادم استخدامها</translation>
    </message>
    <message>
        <source>the HBase master</source>
        <translation>خادم HBase الرئيسي</translation>
    </message>
    <message>
        <source>the HDFS address</source>
        <translation>عنوان HDFS</translation>
    </message>
    <message>
        <source>the HDFS data folder</source>
        <translation>مجلد بيانات HDFS</translation>
    </message>
    <message>
        <source>the Subversion repository</source>
        <translation>مستودع Subversion</translation>
    </message>
    <message>
        <source>the Subversion user</source>
        <translation>مستخدم Subversion</translation>
    </message>
    <message>
        <source>the ZooKeeper node of HBase</source>
        <translation>عقدة HBase في ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper port</source>
        <translation>منفذ ZooKeeper</translation>
    </message>
    <message>
        <source>the ZooKeeper quorum</source>
        <translation>نصاب ZooKeeper</translation>
    </message>
    <message>
        <source>the administrator</source>
        <translation>المسؤول</translation>
    </message>
    <message>
        <source>the cluster domain</source>
        <translation>نطاق العنقود</translation>
    </message>
    <message>
        <source>the keystore</source>
        <translation>مخزن المفاتيح</translation>
    </message>
    <message>
        <source>the mail server</source>
        <translation>خادم البريد</translation>
    </message>
    <message>
        <source>the membership scheme</source>
        <translation>نظام العضوية</translation>
    </message>
    <message>
        <source>the number of Spark masters</source>
        <translation>عدد خوادم Spark الرئيسية</translation>
    </message>
    <message>
        <source>the persistence of HA mode</source>
        <translation>حفظ الحالة في وضع HA</translation>
    </message>
    <message>
        <source>the symbolic link</source>
        <translation>الرابط الرمزي</translation>
    </message>
    <message>
        <source>the truststore</source>
        <translation>مخزن الثقة</translation>
    </message>
    <message>
        <source>the use of a folder for each tenant</source>
        <translation>استخدام مجلد لكل مستأجر</translation>
    </message>
    <message>
        <source>the user store</source>
        <translation>مخزن المستخدمين</translation>
    </message>
    <message>
        <source>the use of Storm</source>
        <translation>استخدام Storm</translation>
    </message>
    <message>
        <source>the kind of store</source>
        <translation>نوع المخزن</translation>
    </message>
    <message>
        <source>the number of replicas</source>
        <translation>عدد النسخ المتماثلة</translation>
    </message>
    <message>
        <source>the number of shards</source>
        <translation>عدد أجزاء الفهرس</translation>
    </message>
    <message>
        <source>the target of the mount</source>
        <translation>هدف نقطة التركيب</translation>
    </message>
    <message>
        <source>the use of the deployment synchronizer</source>
        <translation>استخدام مُزامِن النشر</translation>
    </message>
    <message>
        <source>Clients stay with the other receiver while this one starts</source>
        <translation>يبقى العملاء مع المستقبِل الآخر أثناء بدء هذا المستقبِل</translation>
    </message>
    <message>
        <source>Deletes old events at midnight</source>
        <translation>يحذف الأحداث القديمة عند منتصف الليل</translation>
    </message>
    <message>
        <source>Deletes old events</source>
        <translation>يحذف الأحداث القديمة</translation>
    </message>
    <message>
        <source>In the mode REMOTE, the data API signs in as the administrator</source>
        <translation>في الوضع REMOTE، تسجّل واجهة API للبيانات الدخول بصفة المسؤول</translation>
    </message>
    <message>
        <source>Links use the port of the load balancer</source>
        <translation>تستخدم الروابط منفذ موازن الأحمال</translation>
    </message>
    <message>
        <source>Purges all tables</source>
        <translation>يطهّر كل الجداول</translation>
    </message>
    <message>
        <source>Purges only raw events, and keeps the summaries</source>
        <translation>يطهّر الأحداث الخام فقط، ويُبقي الملخصات</translation>
    </message>
    <message>
        <source>The administrator&apos;s password for the first start. After that, only the management console can change it</source>
        <translation>كلمة مرور المسؤول لأول تشغيل. بعد ذلك لا يمكن تغييرها إلا من وحدة تحكم الإدارة</translation>
    </message>
    <message>
        <source>The alias of the cluster&apos;s key</source>
        <translation>الاسم المستعار لمفتاح العنقود</translation>
    </message>
    <message>
        <source>The cluster&apos;s keystore</source>
        <translation>مخزن مفاتيح العنقود</translation>
    </message>
    <message>
        <source>The number of days for which events are kept</source>
        <translation>عدد أيام الاحتفاظ بالأحداث</translation>
    </message>
    <message>
        <source>The password of the cluster&apos;s keystore</source>
        <translation>كلمة مرور مخزن مفاتيح العنقود</translation>
    </message>
    <message>
        <source>The portal calls itself through the load balancer</source>
        <translation>تستدعي البوابة نفسها عبر موازن الأحمال</translation>
    </message>
    <message>
        <source>The store creates InnoDB tables</source>
        <translation>ينشئ المخزن جداول InnoDB</translation>
    </message>
    <message>
        <source>the failover time</source>
        <translation>مهلة تجاوز الفشل</translation>
    </message>
    <message>
        <source>The BPMN dashboards call their own server</source>
        <translation>تستدعي لوحات معلومات BPMN خادمها نفسه</translation>
    </message>
    <message>
        <source>The BPMN dashboards sign in as the administrator</source>
        <translation>تسجّل لوحات معلومات BPMN الدخول بصفة المسؤول</translation>
    </message>
    <message>
        <source>The configuration folder, for Spark&apos;s executors</source>
        <translation>مجلد التكوين، لمنفِّذات Spark</translation>
    </message>
    <message>
        <source>With fewer threads, Spark&apos;s driver can hang</source>
        <translation>مع خيوط تنفيذ أقل، قد يتجمد مشغّل Spark</translation>
    </message>
    <message>
        <source>Statistics of API Manager</source>
        <translation>إحصاءات API Manager</translation>
    </message>
    <message>
        <source>The nodes follow a failover of the NameNode</source>
        <translation>تتبع العقد تجاوز فشل NameNode</translation>
    </message>
    <message>
        <source>The pool replaces connections that a failure of the database has broken</source>
        <translation>يستبدل المجمّع الاتصالات التي قطعها عطل في قاعدة البيانات</translation>
    </message>
    <message>
        <source>Machine learner (H2O), if enabled</source>
        <translation>متعلّم الآلة (H2O)، إن كان مفعّلًا</translation>
    </message>
    <message>
        <source>A port for event sync that is free on this host</source>
        <translation>منفذ لمزامنة الأحداث متاح على هذا المضيف</translation>
    </message>
    <message>
        <source>A port for state requests that is free on this host</source>
        <translation>منفذ لطلبات الحالة متاح على هذا المضيف</translation>
    </message>
    <message>
        <source>All nodes must have one time zone</source>
        <translation>يجب أن تكون لكل العقد منطقة زمنية واحدة</translation>
    </message>
    <message>
        <source>Spark&apos;s executors must have the time zone of the servers</source>
        <translation>يجب أن تكون لمنفِّذات Spark المنطقة الزمنية للخوادم</translation>
    </message>
    <message>
        <source>A setting of the connection pool</source>
        <translation>أحد إعدادات مجمع الاتصالات</translation>
    </message>
    <message>
        <source>Spark&apos;s default codec fails if /tmp is mounted with noexec</source>
        <translation>يفشل برنامج الترميز الافتراضي في Spark إذا كان /tmp مركَّبًا بالخيار noexec</translation>
    </message>
    <message>
        <source>H2O reads and writes files without a sign-in. Only deep learning needs it</source>
        <translation>يقرأ H2O الملفات ويكتبها دون تسجيل دخول. ولا يحتاج إليه إلا التعلم العميق</translation>
    </message>
    <message>
        <source>Hazelcast&apos;s HTTP and memcache interfaces have no sign-in</source>
        <translation>واجهتا HTTP وmemcache في Hazelcast بلا تسجيل دخول</translation>
    </message>
    <message>
        <source>Only nodes with this password can join the cluster</source>
        <translation>لا تنضم إلى العنقود إلا العقد التي تملك كلمة المرور هذه</translation>
    </message>
    <message>
        <source>Only nodes with this password can use Spark</source>
        <translation>لا تستخدم Spark إلا العقد التي تملك كلمة المرور هذه</translation>
    </message>
    <message>
        <source>Passwords from other hosts must not travel over plain HTTP</source>
        <translation>يجب ألا تنتقل كلمات المرور من مضيفين آخرين عبر HTTP غير المشفّر</translation>
    </message>
    <message>
        <source>Spark&apos;s REST server runs programs without a sign-in</source>
        <translation>يشغّل خادم REST في Spark البرامج دون تسجيل دخول</translation>
    </message>
    <message>
        <source>Spark&apos;s other pages answer only this host</source>
        <translation>صفحات Spark الأخرى لا تستجيب إلا لهذا المضيف</translation>
    </message>
    <message>
        <source>The cluster does not use remote JMX</source>
        <translation>لا يستخدم العنقود JMX البعيد</translation>
    </message>
    <message>
        <source>The cluster password, from which a new node gets its own</source>
        <translation>كلمة مرور العنقود، ومنها تحصل العقدة الجديدة على كلماتها</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s application shows the keystore password to everyone</source>
        <translation>تعرض صفحة تطبيق Spark كلمة مرور مخزن المفاتيح للجميع</translation>
    </message>
    <message>
        <source>The page of Spark&apos;s master could end the application without a sign-in</source>
        <translation>يمكن لصفحة Spark الرئيسية إنهاء التطبيق دون تسجيل دخول</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS)</source>
        <translation>تسجيل دخول ثنائي (TLS)</translation>
    </message>
    <message>
        <source>Binary sign-in (TLS), unused here</source>
        <translation>تسجيل دخول ثنائي (TLS)، غير مستخدم هنا</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS)</source>
        <translation>تسجيل دخول Thrift (TLS)</translation>
    </message>
    <message>
        <source>Thrift sign-in (TLS), unused here</source>
        <translation>تسجيل دخول Thrift (TLS)، غير مستخدم هنا</translation>
    </message>
</context>
</TS>
